"""Checks the Java library. tests/suites/verify/java.rs and tests/suites/live/java.rs call this."""

import os
import re
import subprocess
import sys
import tempfile
import tomllib
import zipfile

import jvm
from process import ROOT

GUIDE = (ROOT / "docs/JAVA.md").read_text()
REFERENCE = (ROOT / "docs/LANGUAGE-REFERENCE.md").read_text()
# A placeholder, or what is inserted at run time.
VARIABLE = r"\{\w+\}|^Subject|^Key|fluss(?=.? does)| \(?503[ )]|(?:Caused by: )?(?:org|java)\.\S+ "


def blocks(language, page=GUIDE):
    found = re.findall(rf"```{language}\n(.*?)```", page, re.S)
    assert found, language
    return found


def vectors(tool):
    export = subprocess.Popen([tool, "export", "--format", "vectors"], stdout=subprocess.PIPE)
    subprocess.run(jvm.program("nats", "derrno.Vectors"), stdin=export.stdout, check=True)
    assert export.wait() == 0


def guide():
    sources = "".join(file.read_text() for file in ROOT.glob("examples/java/*.java"))
    for block in blocks("java") + blocks("java", REFERENCE):
        assert "".join(block.split()) in "".join(sources.split()), f"not in examples/java:\n{block}"


def rules():
    """Every class and message in systems/clients.toml must be in upstream's jars."""
    names, code = "", b""
    for name in "curator", "nats", "fluss-client", "fluss-server", "kafka":
        for path in jvm.jars(name).glob("*.jar"):
            if re.match("curator|jnats|fluss|kafka-clients", path.name):
                with zipfile.ZipFile(path) as jar:
                    files = list(filter(re.compile(r"(?!.*shaded).*class$").match, jar.namelist()))
                    names += "\n".join(files)
                    code += b"".join(map(jar.read, files))
    for rule in tomllib.loads((ROOT / "systems/clients.toml").read_text())["java"]:
        assert rule["class"].startswith("java.") or re.search(rule["class"] + ".class", names), rule
        if rule["class"].startswith("java.net."):  # the message comes from the system
            continue
        for part in re.split(VARIABLE, rule.get("message", "")):
            assert part.encode() in code, (part, rule)


def live(nats, zookeeper):
    jvm.everyday("nats", "NatsDriver", nats)
    jvm.everyday("zookeeper", "ZooKeeperDriver", zookeeper)
    jvm.everyday("curator", "CuratorDriver", zookeeper)
    for expected in "", *blocks("text"):
        output = subprocess.check_output(jvm.program("curator", "Visits", zookeeper), text=True)
        assert output == expected, output
    output = subprocess.check_output(jvm.program("curator", "Stock", zookeeper), text=True)
    assert output == "true false\n", output


def oldest():
    """`make release-check` runs this. Compiling covers the calls that the explorer never makes."""
    java, *arguments = jvm.program("too-old", "TooOld")
    # The verifier loads classes early, which could fail before the library's own check.
    verified = [each for each in arguments if "BytecodeVerification" not in each]
    subprocess.run([java, *verified], check=True)
    with tempfile.TemporaryDirectory() as classes:
        jvm.compile_to(classes, "oldest", *ROOT.glob("bindings/java/src/main/java/derrno/*.java"))
    explore = sys.executable, ROOT / "tests/suites/explore", "java", "--events", "1"
    subprocess.run(explore, env=os.environ | {"DERRNO_JARS": "oldest"}, check=True)


globals()[sys.argv[1]](*sys.argv[2:])
