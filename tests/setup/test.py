"""Tests the setup scripts against stubs for id, sudo, apt-get, rustc and cargo. Nothing is
installed.
"""

import os
import pathlib
import pty
import shutil
import subprocess
import tempfile
import unittest

HERE = pathlib.Path(__file__).resolve().parent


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
        keyboard, terminal = pty.openpty()
        self.addCleanup(os.close, keyboard)
        self.addCleanup(os.close, terminal)
        os.write(keyboard, text)
        return self.script("debian", "test", stdin=terminal)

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


unittest.main()
