//! Runs the documented installation commands and the firmware example outside the repository.

use std::fs;
use std::path::PathBuf;
use std::process::Command;

use derrno_tests::workspace::{read, root, stdout, target_path, tool};

use super::{C, CPP, EXPECTED_OUTPUT, write};

/// Makes Cargo reuse what `make setup-verify` compiled, without replacing the programs and the wheel
/// that other tests are using.
const REUSE_BUILD: &str = "CARGO_BUILD_BUILD_DIR=$CARGO_TARGET_DIR CARGO_TARGET_DIR=$PWD/target";
/// Runs a new Rust project with the cheapest possible build.
const CARGO_RUN: &str =
    "CARGO_TARGET_DIR=target CARGO_INCREMENTAL=0 CARGO_PROFILE_DEV_DEBUG=0 cargo run -q";

/// A temporary directory outside the repository, which is removed when dropped.
struct TempDir(PathBuf);

impl TempDir {
    fn new(name: &str) -> TempDir {
        let directory = std::env::temp_dir().join(format!("derrno-{name}-{}", std::process::id()));
        fs::create_dir_all(&directory).expect("the directory can be created");
        TempDir(directory)
    }

    /// Runs a shell command in a subdirectory, as a new user would, and returns its output.
    fn shell(&self, directory: &str, line: &str) -> String {
        let mut shell = Command::new("sh");
        shell
            .args(["-ec", line])
            .current_dir(self.0.join(directory));
        shell.env("DERRNO", root("").canonicalize().expect("the path exists"));
        // Reuse the repository's build artifacts, and install into the temporary directory.
        shell
            .env("CARGO_TARGET_DIR", target_path(""))
            .env("CARGO_INSTALL_ROOT", self.0.join("tool"));
        let programs = [
            self.0.join("venv/bin"),
            self.0.join("tool/bin"),
            PathBuf::from(env!("CARGO")).with_file_name(""),
        ];
        let path = std::env::var_os("PATH").unwrap_or_default();
        let path = std::env::join_paths(programs.into_iter().chain(std::env::split_paths(&path)));
        stdout(shell.env("PATH", path.expect("a path")))
    }
}

impl Drop for TempDir {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.0);
    }
}

/// Returns the command that installs from this checkout, because the version that a command would
/// take from a registry is not the one under test.
fn from_checkout(command: &str) -> String {
    if command.contains("$DERRNO") {
        return command.to_owned();
    }
    command
        .replace("add derrno", r#"add derrno --path "$DERRNO/core""#)
        .replace("derrno-cli", r#"--path "$DERRNO/tools/cli""#)
        .replace("install derrno", r#"install "$DERRNO/bindings/python""#)
}

/// Runs each command in a new project directory, and then builds and runs that project.
#[test]
fn each_installation_command_works_in_an_empty_directory() {
    let page = read("docs/INSTALL.md");
    let table = page
        .split_once("<!-- front -->\n")
        .and_then(|(_, rest)| rest.split_once("<!-- /front -->"));
    let temp = TempDir::new("front");
    let (mut kinds, rust) = (
        Vec::new(),
        "use derrno::codes::zookeeper;\nfn main() {\n    let v = zookeeper::classify(-4);\n    \
         println!(\"{}, {}\", v.kind(), v.effect());\n}\n",
    );
    let manifest = "[package]\nname = \"user\"\nversion = \"0.0.0\"\nedition = \"2024\"\n";
    let lists = "cmake_minimum_required(VERSION 3.14)\nproject(user C)\nfind_package(derrno CONFIG REQUIRED)\n\
                 add_executable(prog prog.c)\ntarget_link_libraries(prog PRIVATE derrno::derrno)\n";
    for row in table
        .expect("the page has the installation table")
        .0
        .lines()
        .skip(2)
    {
        let cells: Vec<&str> = row.split(" | ").collect();
        let [kind, command_cell, _] = cells[..] else {
            panic!("{row}")
        };
        let kind = kind.trim_start_matches("| ");
        let command = command_cell
            .split('`')
            .nth(1)
            .unwrap_or_else(|| panic!("no command: {row}"));
        let command = &from_checkout(command);
        kinds.push(kind.to_owned());
        let output = match kind {
            "Rust" => {
                write(
                    &temp.0,
                    &[("rust/Cargo.toml", manifest), ("rust/src/main.rs", rust)],
                );
                temp.shell("rust", command);
                for page in ["README.md", "docs/RETRY.md"] {
                    for block in read(page).split("```rust\n").skip(1) {
                        let (source, _) = block.split_once("```").expect("the block ends");
                        let program = match source.contains("fn main") {
                            true => source.to_owned(),
                            false => format!("fn main() {{\n{source}}}\n"),
                        };
                        write(&temp.0, &[("rust/examples/snippet.rs", &program)]);
                        temp.shell("rust", &format!("{CARGO_RUN} --example snippet"));
                    }
                }
                temp.shell("rust", CARGO_RUN)
            }
            "C, vendored (recommended)" => {
                // `the_c_tutorial_prints_the_documented_output` runs it.
                assert!(read("docs/C.md").contains(&format!("\n{command}\n")));
                continue;
            }
            "C" => {
                write(&temp.0, &[("c/prog.c", C)]);
                temp.shell("c", command);
                let flags =
                    "$(PKG_CONFIG_PATH=local/lib/pkgconfig pkg-config --cflags --libs derrno)";
                temp.shell(
                    "c",
                    &format!("cc prog.c {flags} -Wl,-rpath,$PWD/local/lib && ./a.out"),
                )
            }
            "C++" => {
                write(&temp.0, &[("c/prog.cpp", CPP)]);
                temp.shell("c", command);
                temp.shell("c", "./a.out")
            }
            "CMake" => {
                write(&temp.0, &[("c/CMakeLists.txt", lists)]);
                temp.shell("c", command);
                temp.shell("c", "cmake --build build > build.log && build/prog")
            }
            "Python" => {
                temp.shell("", "python3 -m venv venv");
                let profile = "MATURIN_PEP517_ARGS='--profile dev'";
                temp.shell("", &format!("{REUSE_BUILD} {profile} {command} -q"));
                let program = "import derrno; c = derrno.from_error('zookeeper', -4); print(f'{c.kind}, {c.effect}')";
                temp.shell("", &format!("python -c \"{program}\""))
            }
            "firmware in C" => {
                let prog = "#include <derrno/zookeeper.h>\nint test(void);\nint test(void) { return \
                            derrno_effect(derrno_zookeeper_classify(-4)); }\n";
                write(&temp.0, &[("board/prog.c", prog)]);
                temp.shell(
                    "board",
                    &command.replacen("derrno", &tool().display().to_string(), 1),
                );
                let cc = "arm-none-eabi-gcc -mcpu=cortex-m0 -mthumb -std=c99 -Os -ffreestanding -Iderrno";
                temp.shell("board", &format!("{cc} -c prog.c derrno/derrno.c"));
                EXPECTED_OUTPUT.to_owned()
            }
            "firmware in Rust" => {
                write(
                    &temp.0,
                    &[
                        ("device/Cargo.toml", manifest),
                        ("device/src/main.rs", rust),
                    ],
                );
                temp.shell("device", command);
                temp.shell("device", CARGO_RUN)
            }
            "the host tool" => {
                // `the_crates_can_be_published` builds the tool with its default features.
                let options = "-q --profile dev --all-features";
                temp.shell("", &format!("{REUSE_BUILD} {command} {options}"));
                let output = temp.shell("", "derrno explain zookeeper:-4");
                assert!(
                    output.starts_with("zookeeper:-4 CONNECTIONLOSS\n"),
                    "{output}"
                );
                EXPECTED_OUTPUT.to_owned()
            }
            other => panic!("no test exists for {other}"),
        };
        assert_eq!(output, EXPECTED_OUTPUT, "{kind}");
    }
    assert_eq!(kinds.len(), 9, "{kinds:?}");
}

/// The build is unoptimized, and shares nothing with the repository's.
#[test]
fn the_python_source_distribution_installs_outside_the_repository() {
    let temp = TempDir::new("sdist");
    let maturin = target_path("python/bin/maturin");
    let manifest = r#""$DERRNO/bindings/python/Cargo.toml""#;
    let unoptimized = ["", ".package.derrno", ".package.memchr"]
        .map(|package| format!(" --config profile.dev{package}.opt-level=0"))
        .concat();
    let script = format!(
        "{} sdist -m {manifest} -o .\n\
         unset CARGO_TARGET_DIR\n\
         python3 -m venv venv\n\
         MATURIN_PEP517_ARGS='--profile dev{unoptimized}' venv/bin/pip install -q --no-cache-dir derrno-*.tar.gz",
        maturin.display()
    );
    temp.shell("", &script);
    let program = "import derrno; print(derrno.from_error('zookeeper', -4).name)";
    let output = temp.shell("", &format!("python -c \"{program}\""));
    assert_eq!(output, "CONNECTIONLOSS\n");
}

/// Runs the commands in an example's README, which copy the example out of the repository, and
/// returns their output. The build output goes to a directory under `target/`, so that earlier
/// artifacts are reused.
fn run_readme_commands(example: &str, program: &str, target: &str) -> String {
    let temp = TempDir::new(example);
    let readme = read(&format!("examples/{example}/README.md"));
    let blocks: Vec<&str> = readme
        .split("```sh\n")
        .skip(1)
        .filter_map(|rest| rest.split("```").next())
        .collect();
    // Fail the test if the board hangs.
    let commands = blocks
        .concat()
        .replace(program, &format!("timeout 600 {program}"));
    temp.shell(
        "",
        &format!(
            "alias derrno={}\nexport CARGO_TARGET_DIR={} PATH=$PATH:{} RENODE_PREFIX={}\n{commands}",
            tool().display(),
            target_path(target).display(),
            target_path("tools/bin").display(), // for flip-link
            target_path("renode").display(),
        ),
    )
}

#[test]
fn rust_firmware_builds_outside_the_repository_as_its_readme_describes() {
    // This shares the build of the HAL with `make firmware`, and overwrites its program.
    std::sync::LazyLock::force(&crate::firmware::embassy::RUN);
    let output = run_readme_commands("firmware-embassy", "renode/run", "firmware/embassy");
    // Cargo cannot tell the copy from the original, so the next `make firmware` would reuse a
    // program whose source paths are those of the copy.
    let mut clean = Command::new(env!("CARGO"));
    clean
        .args(["clean", "--release", "--package=pump"])
        .current_dir(root("examples/firmware-embassy"))
        .env("CARGO_TARGET_DIR", target_path("firmware/embassy"));
    stdout(&mut clean);
    assert!(
        output
            .lines()
            .any(|line| line.contains("PANIC version 7") && line.contains("src/main.rs:"))
            && output.contains("-- boot 4"),
        "{output}"
    );
}
