"""Commands that run Java programs with the jars listed in tests/setup/java/pom.xml."""

import subprocess
import sys

from process import SERVERS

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


def compile_to(classes, name, *sources):
    """Compiles source files against a set of jars. This saves time if a program is started more
    than once.
    """
    options = [f"-J{option}" for option in OPTIONS]
    subprocess.run(
        ["javac", *options, "-proc:none", "-cp", f"{jars(name)}/*", "-d", classes, *sources],
        check=True,
    )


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
