"""Commands that run Java programs with the jars listed in tests/setup/java/pom.xml."""

import fcntl
import hashlib
import subprocess
import sys

from process import ROOT, SERVERS, child, refusing

# These options reduce the startup time, which matters more in a test than peak performance.
OPTIONS = [
    "-XX:TieredStopAtLevel=1",
    "-XX:+UseSerialGC",
    "-XX:-UsePerfData",
    "-XX:+UnlockDiagnosticVMOptions",
    "-XX:-BytecodeVerificationRemote",
]


def jars(name):
    """Returns the directory of a set of jars, such as "kafka"."""
    directory = SERVERS.parent / "jars" / name
    if not directory.is_dir():
        sys.exit(f"{directory} is missing; run `make setup-verify`")
    return directory


def java(name, *arguments, heap="512m", classes=None):
    """Returns a Java command whose class path contains a set of jars and, optionally, the `classes`
    directory.

    `arguments` consists of any additional JVM options, followed by a main class or a single source
    file, followed by the program's arguments.
    """
    path = f"{jars(name)}/*" + (f":{classes}" if classes else "")
    return ["java", f"-Xmx{heap}", *OPTIONS, "-cp", path, *map(str, arguments)]


def compile_to(classes, names, *sources):
    """Compiles source files against sets of jars, whose names are separated by spaces. This saves
    time if a program is started more than once.
    """
    options = [f"-J{option}" for option in OPTIONS]
    path = ":".join(f"{jars(name)}/*" for name in names.split())
    subprocess.run(
        ["javac", *options, "-proc:none", "-cp", path, "-d", classes, *sources],
        check=True,
    )


def program(name, main, *arguments):
    """Returns the command for a class of tests/programs/java, examples/java or the Java library.
    They are compiled once, and only the named set of jars is on the class path.
    """
    patterns = "bindings/java/src/main/java/derrno", "examples/java", "tests/programs/java"
    sources = sorted(file for pattern in patterns for file in ROOT.glob(f"{pattern}/*.java"))
    digest = hashlib.sha256(b"".join(file.read_bytes() for file in sources)).hexdigest()
    classes = SERVERS.parent / "tmp/java" / digest[:16]
    classes.mkdir(parents=True, exist_ok=True)
    with open(classes / "lock", "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not (classes / "done").exists():
            compile_to(classes, "curator nats fluss-client kafka", *sources)
            (classes / "done").touch()
    for_fluss = "--add-opens=java.base/java.nio=ALL-UNNAMED"
    cases = f"-Dderrno.cases={ROOT}/tests/data/cases"
    return java(name, for_fluss, cases, main, *arguments, classes=classes)


def everyday(name, driver, address):
    """Checks how the Java library classifies a client's everyday errors on a healthy server."""
    with refusing() as nowhere:
        command = program(name, driver, address, f"127.0.0.1:{nowhere}")
        assert child(command).wait() == 0, f"{driver} failed"


def load(name, *options):
    """Starts a JVM in this process with JPype. Afterwards,
    `from org.apache.kafka.common import Uuid` imports a Java class.
    """
    import jpype.config
    import jpype.imports

    jpype.config.destroy_jvm = False  # do not wait for a client's threads on exit
    jpype.startJVM(
        "-Xmx512m",
        "-Xrs",
        *OPTIONS,
        *options,
        classpath=f"{jars(name)}/*",
        convertStrings=True,
        interrupt=False,
    )
