"""Downloads and reads the packages listed in systems/packages.toml. `make setup-verify` runs this
file to download them.
"""

import glob
import gzip
import io
import json
import os
import re
import shutil
import subprocess
import sys
import tarfile
import tempfile
import tomllib
import zipfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
TARGET = ROOT / os.environ.get("CARGO_TARGET_DIR", "target")
DOWNLOADS = TARGET / "printers"
PACKAGES = tomllib.loads((ROOT / "systems/packages.toml").read_text())

# Skip tests and documentation, because they quote messages that the package does not print.
IGNORED = re.compile(
    r"(^|/)(tests?|testing|testdata|test_apps|host_test|__pycache__"
    r"|docs?|\.github|changelog[^/]*|release-notes|po|locale)/"
    r"|(_test\.go|_SUITE\.erl|\.(md|rst|adoc|html|map|pyc|png|jpg|svg|pdf|a|bin))$"
    r"|\.Tests?/|(^|/)change(log|s)[^/]*$"
    r"|/shaded/",
    re.IGNORECASE,
)


def output(*command, **options):
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, **options).stdout


def conda(pins, into):
    for pin in pins:
        output(
            "micromamba",
            "create",
            "-y",
            "-q",
            "--no-deps",
            "--always-copy",
            "-c",
            "conda-forge",
            "-p",
            into / pin,
            pin,
        )
    return [into / pin / "bin" for pin in pins]


def debian(pins, into):
    table = into / "packages.txt"
    table.write_text("".join("printers download {1} {0}\n".format(*pin.split("=")) for pin in pins))
    output(
        ROOT / "tests/setup/debian",
        "--into",
        into,
        "printers",
        env={**os.environ, "DERRNO_PACKAGES": str(table)},
    )
    return [next(into.glob(pin.split("=")[0] + "_*.deb")) for pin in pins]


def go(pins, into):
    environment = {**os.environ, "GOMODCACHE": str(into), "GOFLAGS": "-modcacherw"}
    modules = output("go", "mod", "download", "-json", *pins, cwd=into, env=environment)
    modules = json.loads(b"[%s]" % modules.replace(b"}\n{", b"},{"))
    archives = {"{Path}@{Version}".format(**module): module["Zip"] for module in modules}
    return [archives[pin] for pin in pins]


def maven(pins, into):
    pins = [pin.split(":") for pin in pins]
    item = (
        "<artifactItem><groupId>{}</groupId><artifactId>{}</artifactId>"
        "<version>{}</version></artifactItem>"
    )
    items = "".join(item.format(*pin) for pin in pins)
    (into / "pom.xml").write_text(
        "<project><modelVersion>4.0.0</modelVersion><groupId>derrno</groupId>"
        "<artifactId>printers</artifactId><version>0</version><build><plugins><plugin>"
        "<artifactId>maven-dependency-plugin</artifactId><version>3.6.1</version>"
        f"<configuration><artifactItems>{items}</artifactItems></configuration>"
        "</plugin></plugins></build></project>"
    )
    repository = f"-Dmaven.repo.local={TARGET}/jars/.repository"
    subprocess.run(
        ["mvn", "-q", "-B", repository, f"-DoutputDirectory={into}", "dependency:copy"],
        cwd=into,
        check=True,
    )
    return [into / f"{artifact}-{version}.jar" for _, artifact, version in pins]


def npm(pins, into):
    return [
        into / name
        for name in output(
            "npm", "pack", "--silent", "--ignore-scripts", *pins, cwd=into, text=True
        ).split()
    ]


def pypi(pins, into):
    options = ["-q", "--disable-pip-version-check", "--no-deps", "--only-binary=:all:"]
    output(sys.executable, "-m", "pip", "download", *options, *pins, cwd=into)
    wheels = {"==".join(wheel.name.lower().split("-")[:2]): wheel for wheel in into.glob("*.whl")}
    return [wheels[pin.lower().replace("-", "_")] for pin in pins]


# Each function downloads the pinned packages into a directory, and returns their archives or
# directories in the same order.
REGISTRIES = {registry.__name__: registry for registry in (conda, debian, go, maven, npm, pypi)}


def archive(source):
    return DOWNLOADS / re.sub("[/:]", "+", source)


def download(registry):
    sources = {
        source
        for sources in PACKAGES.values()
        for source in sources
        if source.startswith(registry + ":")
    }
    sources = sorted(source for source in sources if not archive(source).exists())
    if sources:
        with tempfile.TemporaryDirectory(dir=DOWNLOADS) as into:
            paths = REGISTRIES[registry](
                [source.partition(":")[2] for source in sources], Path(into)
            )
            for source, path in zip(sources, paths, strict=True):
                shutil.move(path, archive(source))


def expand(data):
    """Yields the contents of a file, or of each member if the file is an archive."""
    escript = data.find(b"\nPK\3\4", 0, 500) if data.startswith(b"#!") else -1
    if data.startswith(b"PK\3\4") or escript > 0:
        with zipfile.ZipFile(io.BytesIO(data[escript + 1 :])) as members:
            for name in members.namelist():
                if not IGNORED.search(name):
                    yield from expand(members.read(name))
    elif data.startswith(b"\x1f\x8b\x08"):
        yield from expand(gzip.decompress(data))
    elif data[257:262] == b"ustar":
        with tarfile.open(fileobj=io.BytesIO(data)) as members:
            for member in members:
                if member.isfile() and not IGNORED.search(member.name):
                    yield from expand(members.extractfile(member).read())
    else:
        yield data


def commit_files(pin, checkouts):
    repository, commit = pin.split("@")
    git = ["git", "-C", Path(checkouts, repository.replace("/", "+"))]
    entries = (
        entry.split("\t", 1)
        for entry in output(*git, "ls-tree", "-rz", commit, text=True).split("\0")[:-1]
    )
    blobs = [
        head.split()[2] for head, name in entries if " blob " in head and not IGNORED.search(name)
    ]
    return [output(*git, "cat-file", "--batch=", input="\n".join(blobs).encode())]


def local_files(pattern):
    if "$GOROOT" in pattern:
        pattern = pattern.replace("$GOROOT", output("go", "env", "GOROOT", text=True).strip())
    if "$JAVA_HOME" in pattern:
        pattern = pattern.replace(
            "$JAVA_HOME", str(Path(shutil.which("java")).resolve().parents[1])
        )
    paths = [Path(path) for path in glob.glob(str(TARGET / pattern))]
    if not paths:
        sys.exit(f"{TARGET / pattern} is missing; run `make setup-verify`")
    for path in paths:
        for file in path.rglob("*") if path.is_dir() else [path]:
            if file.is_file() and not IGNORED.search(str(file.relative_to(path.parent))):
                yield from expand(file.read_bytes())


def contents(source, checkouts):
    """Returns the contents of the files in one source."""
    kind, _, pin = source.partition(":")
    if kind == "github":
        return commit_files(pin, checkouts)
    if kind == "debian" and archive(source).exists():
        return expand(output("dpkg-deb", "--fsys-tarfile", archive(source)))
    return local_files(str(archive(source)) if kind in REGISTRIES else source)


if __name__ == "__main__":
    DOWNLOADS.mkdir(parents=True, exist_ok=True)
    with ThreadPoolExecutor(len(REGISTRIES)) as pool:
        list(pool.map(download, REGISTRIES))
