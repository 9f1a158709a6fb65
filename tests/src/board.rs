//! Builds programs for the emulated boards and runs them in QEMU.

use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::Mutex;
use std::time::{Duration, Instant};

use derrno::log::Record;

use crate::block;
use crate::elf::Elf;
use crate::workspace::{missing, prepared, read, root, run, scratch, stdout, tool};

/// A QEMU machine and its compilation target.
pub struct Board {
    /// The name of the machine in QEMU.
    pub machine: &'static str,
    /// The Rust target.
    pub target: &'static str,
    qemu: &'static str,
    flags: &'static [&'static str],
}

const ARM: &str = "qemu-system-arm";

/// The boards that the tests use.
pub static BOARDS: [Board; 4] = [
    Board {
        machine: "microbit",
        target: "thumbv6m-none-eabi",
        qemu: ARM,
        flags: &["-global", "nrf51-soc.flash-size=4194304"],
    },
    Board {
        machine: "mps2-an385",
        target: "thumbv7m-none-eabi",
        qemu: ARM,
        flags: &[],
    },
    Board {
        machine: "mps2-an386",
        target: "thumbv7em-none-eabihf",
        qemu: ARM,
        flags: &[],
    },
    Board {
        machine: "virt",
        target: "riscv32imac-unknown-none-elf",
        qemu: "qemu-system-riscv32",
        flags: &["-bios", "none"],
    },
];

/// A Cortex-M33, which only runs a C program.
pub static M33_BOARD: Board = Board {
    machine: "mps2-an505",
    target: "thumbv8m.main-none-eabi",
    qemu: ARM,
    flags: &[],
};

/// The time limit for a program. Each program normally exits within a second.
const TIMEOUT: Duration = Duration::from_secs(120);

/// The output of a program.
pub struct BoardOutput {
    /// The semihosting output: either text or defmt frames.
    pub host: Vec<u8>,
    /// The serial port output.
    pub serial: Vec<u8>,
}

impl BoardOutput {
    /// Returns the output as text. A defmt log is decoded using `program`. Serial output that
    /// contains a zero byte is treated as frames and decoded with `derrno decode`.
    pub fn text(&self, program: &Path) -> String {
        let host = if Elf::read(program).has_section(".defmt") {
            defmt(&self.host, program)
        } else {
            String::from_utf8(self.host.clone()).expect("programs print UTF-8")
        };
        if self.serial.contains(&0) {
            return host + &decode(&self.serial);
        }
        host + &String::from_utf8_lossy(&self.serial)
    }
}

/// Runs `derrno decode` on `frames`, and returns the decoded lines followed by the summary.
pub fn decode(frames: &[u8]) -> String {
    let mut tool = Command::new(tool());
    tool.arg("decode")
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped());
    let mut tool = tool.spawn().expect("just built");
    let mut input = tool.stdin.take().expect("piped");
    // The exit status is ignored, because the summary reports the same losses.
    let output = std::thread::scope(|scope| {
        scope.spawn(move || input.write_all(frames).expect("the tool reads its input"));
        tool.wait_with_output().expect("the tool exits")
    });
    [output.stdout, output.stderr]
        .map(|text| String::from_utf8(text).expect("UTF-8"))
        .concat()
}

/// Decodes the records in a serial capture. Panics if the capture contains anything other than
/// valid frames.
pub fn records(frames: &[u8]) -> Vec<Record> {
    let pieces = frames
        .split(|byte| *byte == 0)
        .filter(|piece| !piece.is_empty());
    pieces
        .map(|piece| {
            Record::from_frame(piece).unwrap_or_else(|error| panic!("{piece:02x?}: {error}"))
        })
        .collect()
}

/// The directory with the startup code and the linker script for C programs.
pub const C_BOARD: &str = "examples/firmware-freertos";

/// Returns a command that links a C program for mps2-an385. A Cortex-M0 build also runs on the
/// micro:bit.
pub fn c_compiler(cpu: &str) -> Command {
    let flags = "-mthumb -std=c11 -Os -g -Wall -Wextra -Werror -ffunction-sections -fdata-sections --specs=nano.specs \
                 -nostartfiles -Wl,--gc-sections,--build-id,-z,noexecstack";
    let (mut gcc, board) = (Command::new("arm-none-eabi-gcc"), root(C_BOARD));
    gcc.arg(format!("-mcpu={cpu}"))
        .args(flags.split_whitespace());
    gcc.arg("-I")
        .arg(&board)
        .arg("-T")
        .arg(board.join("mps2-an385.ld"))
        .arg(board.join("board.c"));
    gcc
}

/// Decodes a defmt log with `defmt-print`.
pub fn defmt(log: &[u8], program: &Path) -> String {
    let file = scratch(&format!("defmt-{:?}", std::thread::current().id())).join("log");
    std::fs::write(&file, log).expect("the log can be written");
    let mut print = Command::new(prepared("tools/bin/defmt-print", "setup-verify"));
    print
        .arg("-e")
        .arg(program)
        .args(["--log-format", "{L} {s}"]);
    stdout(print.stdin(std::fs::File::open(&file).expect("just written")))
}

/// Returns Cargo's target directory.
pub fn target() -> PathBuf {
    std::env::var_os("CARGO_TARGET_DIR").map_or_else(|| root("target"), PathBuf::from)
}

/// Returns a cargo command for another target, with the settings from examples/firmware.mk.
pub fn cross_cargo(triple: &str, subcommand: &str) -> Command {
    let mut cargo = Command::new(root("tests/setup/cross-cargo"));
    cargo
        .args([triple, subcommand, "--locked"])
        .env("CARGO_TARGET_DIR", target().join("firmware"));
    cargo
        .env("CARGO_PROFILE_RELEASE_OPT_LEVEL", "s")
        .env("CARGO_PROFILE_CLIB_OPT_LEVEL", "s");
    cargo.env("DEFMT_LOG", "info");
    cargo
}

/// Like [`block::check`], for a table that depends on the Rust compiler. The guides give the figures
/// for the workspace's `rust-version` with rustup's targets. With another version, or with the
/// fallback in tests/setup/cross-cargo, this only prints a note.
pub fn check_measured(path: &str, name: &str, table: &str, matches: impl Fn(&str, &str) -> bool) {
    const GUIDE_VERSION: &str = env!("CARGO_PKG_RUST_VERSION");
    let compiler = stdout(Command::new("rustc").arg("--version"));
    let mut has_targets = Command::new(root("tests/setup/cross-cargo"));
    has_targets
        .arg("--has")
        .args(BOARDS.iter().map(|board| board.target));
    let reason = if !compiler.starts_with(&format!("rustc {GUIDE_VERSION}")) {
        &format!("its figures are for Rust {GUIDE_VERSION}")
    } else if !has_targets.status().expect("the script runs").success() {
        "rustup's targets are missing"
    } else {
        return block::check(path, name, table, matches);
    };
    let note = format!("{path}, {name}: not compared, because {reason}\n");
    // The test harness would hide the output of `eprintln!`.
    let written = std::io::stderr().write_all(note.as_bytes());
    written.expect("stderr is writable");
}

/// Builds libderrno.a for another target and returns its path.
#[must_use]
pub fn cross_library(triple: &str) -> PathBuf {
    let mut cargo = cross_cargo(triple, "rustc");
    cargo.current_dir(root("")).args([
        "-p",
        "derrno-ffi",
        "--crate-type",
        "staticlib",
        "--profile",
        "clib",
    ]);
    run(cargo.args([
        "--no-default-features",
        "--features",
        "all,log,panic-handler",
    ]));
    target()
        .join("firmware")
        .join(triple)
        .join("clib/libderrno.a")
}

impl Board {
    /// Returns the start of a shell command that emulates this board.
    pub fn emulator(&self) -> String {
        format!("{} -M {} {}", self.qemu, self.machine, self.flags.join(" "))
    }

    /// Builds the programs in tests/programs/firmware/rust on the first call, and returns the
    /// directory that contains them.
    pub fn build(&self) -> PathBuf {
        static BUILT: Mutex<Vec<&str>> = Mutex::new(Vec::new());
        let mut built = BUILT
            .lock()
            .unwrap_or_else(std::sync::PoisonError::into_inner);
        if !built.contains(&self.target) {
            let mut cargo = cross_cargo(self.target, "build");
            run(cargo
                .current_dir(root("tests/programs/firmware/rust"))
                .arg("--release"));
            built.push(self.target);
        }
        target().join("firmware").join(self.target).join("release")
    }

    /// Builds only one of those programs, and returns its path.
    pub fn build_one(&self, name: &str) -> PathBuf {
        let mut cargo = cross_cargo(self.target, "build");
        cargo.current_dir(root("tests/programs/firmware/rust"));
        run(cargo.args(["--release", "--bin", name]));
        target().join(format!("firmware/{}/release/{name}", self.target))
    }

    /// Builds a C program and returns its path.
    pub fn build_c(&self, source: &str) -> PathBuf {
        assert_eq!(
            self.target, "thumbv7m-none-eabi",
            "the example has startup code only for this board"
        );
        let directory = target().join("firmware/c");
        std::fs::create_dir_all(&directory).expect("the directory can be created");
        let program = directory.join(Path::new(source).file_stem().expect("a name"));
        let mut gcc = c_compiler("cortex-m3");
        gcc.arg("-I").arg(root("include")).arg(root(source));
        run(gcc.arg(cross_library(self.target)).arg("-o").arg(&program));
        program
    }

    /// Runs a program with its serial port connected to QEMU's standard input and output, and calls
    /// `peer` to communicate with it. Returns when both have finished.
    pub fn interact<T>(&self, program: &Path, peer: impl FnOnce(&mut Child) -> T) -> T {
        let name = format!(
            "{} on {}",
            program.file_name().expect("a name").display(),
            self.machine
        );
        let mut qemu = Command::new(self.qemu);
        qemu.args(["-M", self.machine, "-display", "none", "-monitor", "none"])
            .args(self.flags);
        qemu.args([
            "-chardev",
            "stdio,id=peer,signal=off",
            "-serial",
            "chardev:peer",
        ]);
        qemu.args(["-semihosting-config", "enable=on,target=native"])
            .arg("-kernel")
            .arg(program);
        qemu.stdin(Stdio::piped()).stdout(Stdio::piped());
        let mut child = qemu.spawn().unwrap_or_else(|error| missing(&qemu, &error));
        let (finished, is_finished) = std::sync::mpsc::channel::<()>();
        let id = child.id().to_string();
        // Kill the board if it hangs. This closes its pipes, which unblocks `peer`.
        let watchdog = std::thread::spawn(move || {
            if is_finished.recv_timeout(TIMEOUT) == Err(std::sync::mpsc::RecvTimeoutError::Timeout)
            {
                run(Command::new("kill").arg(&id));
            }
        });
        let result = peer(&mut child);
        wait(child, &name);
        drop(finished);
        watchdog.join().expect("the watchdog does not panic");
        result
    }

    /// Runs a program until it exits. The board's clock advances by one nanosecond per instruction.
    pub fn run(&self, program: &Path) -> BoardOutput {
        self.run_with(program, &["-icount", "shift=0"])
    }

    /// Runs a program until it exits, with additional options for QEMU.
    pub fn run_with(&self, program: &Path, options: &[&str]) -> BoardOutput {
        let name = program.file_name().expect("a name").to_string_lossy();
        let serial = scratch(&format!("firmware-{}-{name}", self.machine)).join("serial");
        let mut qemu = Command::new(self.qemu);
        qemu.args(["-M", self.machine, "-nographic", "-monitor", "none"])
            .args(options);
        qemu.args(["-semihosting-config", "enable=on,target=native"])
            .args(self.flags);
        qemu.arg("-serial")
            .arg(format!("file:{}", serial.display()))
            .arg("-kernel")
            .arg(program);
        let log = serial.with_file_name("host");
        qemu.stdin(Stdio::null())
            .stdout(std::fs::File::create(&log).expect("a scratch file"));
        let child = qemu.spawn().unwrap_or_else(|error| missing(&qemu, &error));
        wait(child, &format!("{name} on {}", self.machine));
        let bytes = |path: &Path| std::fs::read(path).expect("QEMU created the file");
        BoardOutput {
            host: bytes(&log),
            serial: bytes(&serial),
        }
    }
}

/// Waits for a program to exit, and panics if it fails or times out.
fn wait(mut child: Child, what: &str) {
    let start = Instant::now();
    loop {
        match child.try_wait().expect("QEMU can be waited for") {
            Some(status) => return assert!(status.success(), "{what}: {status}"),
            None if start.elapsed() > TIMEOUT => {
                let _ = child.kill();
                let _ = child.wait();
                panic!("{what}: timed out after {TIMEOUT:?}");
            }
            None => std::thread::sleep(Duration::from_millis(10)),
        }
    }
}

/// Returns the names of the programs in a directory that have a `.txt` file with their expected
/// output.
pub fn programs(directory: &str) -> Vec<String> {
    let mut names = Vec::new();
    for file in std::fs::read_dir(root(directory)).expect("the directory exists") {
        let path = file.expect("the directory is readable").path();
        if path.extension().is_some_and(|extension| extension == "txt") {
            names.push(
                path.file_stem()
                    .expect("a name")
                    .to_string_lossy()
                    .into_owned(),
            );
        }
    }
    names.sort();
    assert!(!names.is_empty(), "{directory}: no programs");
    names
}

/// Runs a program and compares its output with the text file next to its source.
pub fn assert_expected_output(board: &Board, directory: &str, name: &str, program: &Path) {
    let text = format!("{directory}/{name}.txt");
    let output = board.run(program).text(program);
    if block::write_mode() && output != read(&text) {
        std::fs::write(root(&text), &output).expect("the file is writable");
    }
    assert_eq!(
        output,
        read(&text),
        "{text} on {}; DERRNO_GENERATE=write updates it",
        board.machine
    );
}

/// Checks that a program links no panic, formatting or heap code. A program without defmt must also
/// have no writable statics. defmt's encoder needs such statics, so for a program that uses defmt,
/// the function checks for kind names in flash instead.
pub fn assert_no_panic_heap_or_state(name: &str, program: &Path) {
    let elf = Elf::read(program);
    // The panic handler is linked only if something calls it. `4core3fmt` is the mangled form of
    // `core::fmt`.
    for part in ["panic", "4core3fmt", "alloc", "malloc", "sbrk"] {
        let found = elf
            .symbols()
            .find(|symbol| symbol.contains(part) && !symbol.contains("allow"));
        assert_eq!(
            found,
            None,
            "{name} on {}: unexpected symbol containing `{part}`",
            program.display()
        );
    }
    if elf.has_section(".defmt") {
        assert!(
            !elf.flash_contains("not_found"),
            "{name}: kind names are in flash in {}",
            program.display()
        );
    } else {
        assert_eq!(
            elf.writable_bytes(),
            0,
            "{name}: unexpected writable static in {}",
            program.display()
        );
    }
}
