//! derrno.hpp, and the headers in strict builds and in programs of several files.

use std::process::Command;

use derrno_tests::c::{check_cpp, write};
use derrno_tests::place::{root, run, scratch, stdout};

#[test]
fn the_error_categories_agree_with_the_library() {
    let out = scratch("cpp");
    check_cpp(&out, "g++", &["-std=c++11", "-fsanitize=undefined,address"]);
    check_cpp(&out, "clang++", &["-std=c++11", "-fno-rtti"]);
}

/// Names and messages of the inline header, in a program of two files: one copy.
#[test]
fn the_words_of_the_inline_header_can_be_in_a_program_once() {
    let out = scratch("adopt-words");
    let one = "#define DERRNO_INLINE_WORDS_DEFINE\n#include <derrno_inline.h>\nconst char *one(void);\nconst char \
               *one(void) { return derrno_inline_name(DERRNO_DOMAIN_ZOOKEEPER, -4); }\n";
    let two = "#define DERRNO_INLINE_WORDS_DECLARE\n#include <derrno_inline.h>\n#include <stdio.h>\nconst char \
               *one(void);\nint main(void) { printf(\"%s %s\\n\", one(), \
               derrno_inline_name(DERRNO_DOMAIN_ZOOKEEPER, -101)); }\n";
    write(&out, &[("one.c", one), ("two.c", two)]);
    let program = out.join("both");
    let mut compile = Command::new("gcc");
    compile.args(["-std=c99", "-Wall", "-Wextra", "-Wpedantic", "-Werror", "-I"]).arg(root("include"));
    run(compile.args([out.join("one.c"), out.join("two.c")]).arg("-o").arg(&program));
    assert_eq!(stdout(&mut Command::new(&program)), "CONNECTIONLOSS NONODE\n");
    let symbols = stdout(Command::new("nm").arg(&program));
    let lookups: Vec<&str> =
        symbols.lines().filter(|line| line.contains("derrno_inline_zookeeper_row")).collect();
    assert_eq!(lookups.len(), 1, "{lookups:?}");
}

/// What strict builds ask for. `inline` needs C99, and so do derrno's headers: there is no C89.
#[test]
fn the_headers_are_clean_where_every_warning_is_an_error() {
    let out = scratch("adopt-strict");
    let all = "#define DERRNO_INLINE_WORDS\n#include <derrno_inline.h>\n#include <derrno_retry.h>\n#include \
               <derrno_log.h>\nint main(void) { return 0; }\n";
    write(&out, &[("all.c", all), ("hpp.cpp", "#include <derrno.hpp>\nint main() { return 0; }\n")]);
    let everything = ["-Weverything", "-Wno-padded", "-Werror"];
    let in_cpp = [
        "-Wno-c++98-compat",
        "-Wno-c++98-compat-pedantic",
        "-Wno-weak-vtables",
        "-Wno-exit-time-destructors",
    ];
    let strict =
        ["-Wall", "-Wextra", "-Wpedantic", "-Wold-style-cast", "-Wshadow", "-Wconversion", "-Werror"];
    for (compiler, flags, file) in [
        ("clang", [&["-std=c99"][..], &everything].concat(), "all.c"),
        ("clang++", [&["-std=c++17"][..], &everything, &in_cpp].concat(), "hpp.cpp"),
        ("clang++", [&["-std=c++17", "-x", "c++"][..], &strict].concat(), "all.c"),
        ("g++", [&["-std=c++17", "-x", "c++"][..], &strict].concat(), "all.c"),
    ] {
        let mut command = Command::new(compiler);
        run(command.args(flags).args(["-fsyntax-only", "-I"]).arg(root("include")).arg(out.join(file)));
    }
}
