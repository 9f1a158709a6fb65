"""Tests the setup scripts and `make install` against stubs for id, sudo, apt-get and Rust's tools.
Nothing is installed on the machine.
"""

import os
import pathlib
import pty
import shutil
import subprocess
import tempfile
import unittest

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parent.parent


class Sandbox(unittest.TestCase):
    """Sets up a PATH that contains only basic tools and the stubs."""

    def setUp(self):
        self.home = pathlib.Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.home)
        for tool in "awk", "dirname", "env", "ls", "realpath", "tr":
            (self.home / tool).symlink_to(shutil.which(tool))
        self.environment = {"PATH": str(self.home)}

    def stub(self, name, body=""):
        path = self.home / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(f'#!/bin/sh\necho "{name} $*" >> {self.home}/calls\n{body}\n')
        path.chmod(0o755)

    def calls(self, name):
        log = self.home / "calls"
        return [
            line
            for line in (log.read_text() if log.exists() else "").splitlines()
            if line.startswith(name + " ")
        ]

    def script(self, name, *arguments, stdin=subprocess.DEVNULL):
        return subprocess.run(
            [HERE / name, *arguments],
            env=self.environment,
            stdin=stdin,
            capture_output=True,
            text=True,
            timeout=60,
        )

    def terminal(self, typed):
        keyboard, terminal = pty.openpty()
        self.addCleanup(os.close, keyboard)
        self.addCleanup(os.close, terminal)
        os.write(keyboard, typed)
        return terminal


class Consent(Sandbox):
    def setUp(self):
        super().setUp()
        (self.home / "list").write_text(
            "demo,test install frob libfrob-dev\n"
            "test install ls coreutils\nverify install nix other\n"
        )
        self.environment["DERRNO_PACKAGES"] = str(self.home / "list")
        self.stub("apt-get")
        self.stub("sudo", 'exec "$@"')
        self.stub("id", "echo 1000")

    def reply(self, text):
        return self.script("debian", "test", stdin=self.terminal(text))

    def assert_installed(self, result):
        self.assertEqual(result.returncode, 0, result.stderr)
        (install,) = (call for call in self.calls("apt-get") if " install " in call)
        self.assertEqual(
            {"libfrob-dev", "coreutils", "other"} & set(install.split()), {"libfrob-dev"}
        )

    def assert_refused(self, result):
        self.assertNotEqual(result.returncode, 0)
        self.assertIn("libfrob-dev", result.stderr)
        self.assertEqual(self.calls("apt-get") + self.calls("sudo"), [])

    def test_root_installs_without_asking(self):
        self.stub("id", "echo 0")
        self.assert_installed(self.script("debian", "test"))
        self.assertEqual(self.calls("sudo"), [])

    def test_a_user_without_a_terminal_gets_the_command(self):
        (self.home / "yes").write_text("y\n")
        with open(self.home / "yes") as redirected:
            result = self.script("debian", "test", stdin=redirected)
        self.assert_refused(result)
        self.assertIn("sudo apt-get install --no-install-recommends libfrob-dev", result.stderr)

    def test_yes_installs_with_sudo(self):
        self.assert_installed(self.reply(b"y\n"))
        self.assertTrue(self.calls("sudo"))

    def test_no_and_an_empty_reply_install_nothing(self):
        self.assert_refused(self.reply(b"n\n"))
        self.assert_refused(self.reply(b"\n"))

    def test_another_distribution_is_told_what_is_missing(self):
        (self.home / "apt-get").unlink()
        self.stub("id", "echo 0")
        self.assert_refused(self.script("debian", "test"))

    def test_pinned_packages_stop_another_system_before_it_installs_anything(self):
        self.stub("id", "echo 0")
        with open(self.home / "list", "a") as packages:
            packages.write("test unpack 1.0 frobd\n")
        release = self.home / "os-release"
        self.environment["DERRNO_OS_RELEASE"] = str(release)
        readme = (ROOT / "README.md").read_text().splitlines()
        (docker,) = (line for line in readme if line.startswith("docker run"))
        for system in None, "ID=debian", 'ID=debian\nVERSION_ID="13"', "ID=other\nVERSION_ID=12":
            if system:
                release.write_text(system)
            result = self.script("debian", "test")
            self.assertNotEqual(result.returncode, 0)
            self.assertEqual(self.calls("apt-get"), [])
            self.assertIn(docker, result.stderr)
        self.assert_installed(self.script("debian", "demo"))

    def test_nothing_happens_if_nothing_is_missing(self):
        self.stub("frob")
        self.assertEqual(self.script("debian", "test").returncode, 0)
        self.assertEqual(self.calls("apt-get"), [])


class CrossToolchain(Sandbox):
    def setUp(self):
        super().setUp()
        self.stub("rustc", f'echo "{self.home}/$4"')
        self.stub("thumbv7m-none-eabi/libcore-0.rlib")
        self.stub("cargo")
        self.stub("usr/bin/cargo")
        self.environment["DERRNO_DEBIAN_RUST"] = str(self.home / "usr")

    def test_the_default_toolchain_is_used_if_it_has_the_target(self):
        self.assertEqual(self.script("cross-cargo", "--has", "thumbv7m-none-eabi").returncode, 0)
        self.script("cross-cargo", "thumbv7m-none-eabi", "build", "-q")
        self.assertEqual(self.calls("cargo"), ["cargo build --target thumbv7m-none-eabi -q"])

    def test_otherwise_debians_toolchain_builds_core(self):
        self.assertEqual(
            self.script(
                "cross-cargo", "--has", "thumbv6m-none-eabi", "thumbv7m-none-eabi"
            ).returncode,
            1,
        )
        self.assertIn(
            "rustup target add", self.script("cross-cargo", "thumbv6m-none-eabi", "build").stderr
        )
        (self.home / "usr/lib/rustlib/src/rust/library").mkdir(parents=True)
        self.script("cross-cargo", "thumbv6m-none-eabi", "build")
        self.assertEqual(
            self.calls("usr/bin/cargo"),
            ["usr/bin/cargo build -Zbuild-std=core --target thumbv6m-none-eabi"],
        )
        self.assertEqual(self.calls("cargo"), [])

    def add(self, target="thumbv6m-none-eabi", **options):
        """Returns whether the setup can do without Debian's toolchain."""
        result = self.script("cross-cargo", "--add", target, **options)
        self.assertEqual(result.stdout, "", "make would take this for a package group")
        return result.returncode == 0

    def stub_rustup(self, user):
        self.stub("id", f"echo {user}")
        (self.home / "thumbv6m-none-eabi").mkdir()
        self.stub("rustup", f'echo added; : > "{self.home}/$3/libcore-0.rlib"')

    def test_root_adds_a_missing_target_without_asking(self):
        self.stub_rustup(user=0)
        self.assertTrue(self.add("thumbv7m-none-eabi"))
        self.assertTrue(self.add())
        self.assertEqual(self.calls("rustup"), ["rustup target add thumbv6m-none-eabi"])

    def test_another_user_must_confirm_a_target(self):
        self.stub_rustup(user=1000)
        (self.home / "yes").write_text("y\n")
        with open(self.home / "yes") as redirected:
            for stdin in redirected, self.terminal(b"n\n"), self.terminal(b"\n"):
                self.assertFalse(self.add(stdin=stdin))
        self.assertEqual(self.calls("rustup"), [])
        self.assertTrue(self.add(stdin=self.terminal(b"y\n")))

    def test_debians_toolchain_is_needed_if_rustup_does_not_provide_the_target(self):
        self.stub("id", "echo 0")
        self.assertFalse(self.add())
        # rustup also succeeds if the default compiler is not one of its own.
        for status in 1, 0:
            self.stub("rustup", f"exit {status}")
            self.assertFalse(self.add())


class Installation(Sandbox):
    """Runs the real makefiles in a tree that has one file of each kind."""

    LIBRARY_SOURCES = "Cargo.lock", "core/src/log/a.rs", "ffi/src/a.rs", "include/derrno/a.h"
    TOOL_SOURCE = "tools/text/src/a.rs"

    def setUp(self):
        super().setUp()
        for tool in "find", "install", "ln", "make", "mkdir", "rm", "sed", "touch":
            (self.home / tool).symlink_to(shutil.which(tool))
        shutil.copytree(ROOT / "ffi/pkg", self.home / "ffi/pkg")
        for name in "Makefile", "Cargo.toml", "LICENSE", "README.md", "CHANGELOG.md":
            shutil.copy(ROOT / name, self.home)
        for name in *self.LIBRARY_SOURCES, self.TOOL_SOURCE, "ffi/pkg/split-archive":
            self.stub(name)
        for name in "clib/libderrno.a", "clib/libderrno.so", "release/derrno":
            self.stub(f"target/{name}")
        self.stub("ffi/pkg/list-headers", "echo derrno/a.h")
        self.stub("ffi/pkg/third-party-licenses", 'cargo metadata && touch "$1"')
        self.stub("cargo")
        self.prefix = self.home / "prefix"

    def make(self, *arguments, succeeds=True):
        command = ["make", "-C", self.home, "-I", ROOT, f"DESTDIR={self.prefix}", *arguments]
        result = subprocess.run(command, env=self.environment, capture_output=True, text=True)
        self.assertEqual(result.returncode == 0, succeeds, f"{arguments}: {result.stderr}")

    def assert_refused(self, *arguments):
        self.make(*arguments, succeeds=False)
        self.assertFalse(self.prefix.exists())

    def test_a_build_is_installed_without_cargo_and_left_unchanged(self):
        def times():
            return {path: path.stat().st_mtime_ns for path in self.home.glob("target/**/*")}

        self.make("lib", "SYSTEMS=nats errno")
        self.make("install-lib", "SYSTEMS=errno nats", "CARGO=missing")
        self.make("lib", "tool")
        (self.home / "cargo").unlink()
        before = times()
        self.make("install")
        self.assertEqual(times(), before)
        self.assertTrue((self.prefix / "usr/local/bin/derrno").exists())

    def test_a_stale_build_is_refused_or_rebuilt(self):
        self.make("lib", "tool")
        for source in self.LIBRARY_SOURCES:
            self.assert_refused("install-lib", "CARGO=missing", f"--assume-new={source}")
        self.assert_refused("install", "CARGO=missing", f"--assume-new={self.TOOL_SOURCE}")
        self.make("lib", "SYSTEMS=nats")
        self.assert_refused("install-lib", "CARGO=missing")
        self.make("lib", "CARGO=false", succeeds=False)
        self.assert_refused("install-lib", "CARGO=missing", "SYSTEMS=nats")
        self.make("install-lib", "SYSTEMS=dqlite")
        self.assertIn("dqlite", self.calls("cargo")[-1])

    def test_nothing_is_built_in_the_directory_of_another_user(self):
        foreign = "/"
        if os.getuid() == 0:
            foreign = self.home / "target"
            shutil.chown(foreign, "nobody")
        self.assert_refused("install-lib", f"BUILD={foreign}", "CLIB=target/clib")
        self.assertEqual(self.calls("cargo"), [])

    def test_uninstall_needs_no_build(self):
        self.make("install")
        shutil.rmtree(self.home / "target")
        for _ in range(2):
            self.make("uninstall", "CARGO=missing")
        self.assertEqual([path for path in self.prefix.rglob("*") if not path.is_dir()], [])


unittest.main()
