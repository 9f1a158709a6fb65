//! The headers on other C libraries, word sizes and byte orders, and the library on Windows.

use std::path::{Path, PathBuf};
use std::process::Command;

use derrno_tests::c::write;
use derrno_tests::place::{root, run, scratch, stdout};

/// Other libraries, widths and byte orders: the same answers from the headers that need no library. Says what ran.
#[test]
fn the_headers_answer_alike_on_other_machines() {
    let out = scratch("adopt-machines");
    let mut here = None;
    for (compiler, flags, runner) in [
        ("gcc", &[][..], None),
        ("musl-gcc", &["-static"], None),
        ("i686-linux-gnu-gcc", &["-static"], Some("qemu-i386")),
        ("s390x-linux-gnu-gcc", &["-static"], Some("qemu-s390x")),
    ] {
        let program = out.join(compiler);
        let mut compile = Command::new(compiler);
        compile.args(["-std=c99", "-O1", "-Wall", "-Wextra", "-Wpedantic", "-Werror"]).args(flags);
        run(compile.arg("-I").arg(root("include")).arg(root("tests/c/portable.c")).arg("-o").arg(&program));
        let said = match runner {
            Some(runner) => stdout(Command::new(runner).arg(&program)),
            None => stdout(&mut Command::new(&program)),
        };
        assert!(said.contains("\nretry: "), "{said}");
        assert_eq!(*here.get_or_insert_with(|| said.clone()), said, "{compiler}");
        println!("{compiler}: {} lines alike", said.lines().count());
    }
    // The headers for Microsoft's compiler, as far as clang goes without its library.
    let mut clang = Command::new("clang");
    clang.args([
        "--target=x86_64-pc-windows-msvc",
        "-ffreestanding",
        "-std=c11",
        "-fsyntax-only",
        "-Wall",
        "-Werror",
    ]);
    write(
        &out,
        &[("all.c", "#include <derrno_inline.h>\n#include <derrno_log.h>\n#include <derrno_retry.h>\n")],
    );
    run(clang.arg("-I").arg(root("include")).arg(out.join("all.c")));
    println!("clang, x86_64-pc-windows-msvc: compiled");
}

/// A Windows of Wine's, which goes with the test: it has half a gigabyte.
struct Windows(PathBuf);

impl Windows {
    /// A program that Wine's own files start.
    fn wine(&self, program: &str) -> Command {
        let mut wine = Command::new(format!("/usr/lib/wine/{program}"));
        wine.env("WINEPREFIX", self.0.join("wine")).env("WINEDEBUG", "-all");
        wine
    }

    /// What a program prints, with the line ends of this machine.
    fn said(&self, program: &Path, args: &[&str]) -> String {
        stdout(self.wine("wine64").arg(program).args(args)).replace("\r\n", "\n")
    }
}

impl Drop for Windows {
    fn drop(&mut self) {
        let _ = self.wine("wineserver64").arg("--kill").output();
        let _ = self.wine("wineserver64").arg("--wait").output();
        let _ = std::fs::remove_dir_all(&self.0);
    }
}

/// The library and all headers as programs of Windows, by mingw-w64 under Wine. The library is built by Debian's
/// compiler, as it is for boards.
#[test]
fn c_and_cpp_answer_on_windows_as_here() {
    let windows = Windows(scratch("adopt-windows"));
    let out = &windows.0;
    let library = derrno_tests::board::cross_library("x86_64-pc-windows-gnu");
    let said = |compiler: &str, standard: &str, source: &str, args: &[&str]| {
        let program = out.join(source).with_extension("exe");
        let mut compile = Command::new(format!("x86_64-w64-mingw32-{compiler}"));
        compile.args([standard, "-O1", "-Wall", "-Wextra", "-Wpedantic", "-Werror", "-static", "-I"]);
        compile.arg(root("include")).arg(root("tests/c").join(source)).arg(&library);
        run(compile.args(["-lws2_32", "-o"]).arg(&program));
        windows.said(&program, args)
    };

    let here = out.join("here");
    let mut compile = Command::new("gcc");
    compile.args(["-std=c99", "-O1", "-I"]).arg(root("include")).arg(root("tests/c/portable.c"));
    run(compile.arg("-o").arg(&here));
    let portable = said("gcc", "-std=c99", "portable.c", &[]);
    assert_eq!(portable, stdout(&mut Command::new(here)), "lookup and retry without a library");
    let log = said("gcc", "-std=c99", "log_inline.c", &["100000"]);
    assert!(log.starts_with("100000 steps, ") && log.ends_with(" resets, 0 failures\n"), "{log}");
    for (compiler, standard, source) in [
        ("gcc", "-std=c99", "api.c"),
        ("gcc", "-std=c99", "windows.c"),
        ("g++", "-std=c++11", "category.cpp"),
    ] {
        let said = said(compiler, standard, source, &[]);
        assert!(said.ends_with(" 0 failures\n") || said.ends_with("\n0 failures\n"), "{source}: {said}");
    }
}
