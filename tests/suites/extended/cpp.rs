//! Tests derrno.hpp, and compiles the headers with strict warning flags.

use std::process::Command;

use derrno_tests::c::{SANITIZE, archive, check_cpp, check_shared_library, linked, vendor, write};
use derrno_tests::headers::includes;
use derrno_tests::workspace::{root, run, scratch};

#[test]
fn the_error_categories_agree_with_the_library() {
    let out = scratch("cpp");
    check_cpp(&out, "g++", &[&["-std=c++11"], SANITIZE].concat());
    check_cpp(&out, "clang++", &["-std=c++11", "-fno-rtti"]);
}

#[test]
fn an_error_from_a_shared_library_keeps_its_status() {
    let provider = linked(&archive()[0]);
    check_shared_library(&scratch("cpp-shared"), &provider, &provider);
}

#[test]
fn only_identical_vendored_copies_share_their_categories() {
    let out = scratch("cpp-shared-copies");
    let [first, second] = ["lwip", "grpc"].map(|system| {
        let copy = vendor(
            &out.join(system),
            &format!("dqlite {system} --cpp --messages"),
        );
        run(Command::new("gcc")
            .current_dir(&copy)
            .args(["-c", "-fPIC", "derrno.c"]));
        let copy = copy.display();
        [format!("-I{copy}"), format!("{copy}/derrno.o")]
    });
    check_shared_library(&out, &first, &first);
    check_shared_library(&out, &first, &second);
}

#[test]
fn headers_compile_without_warnings_under_strict_flags() {
    let out = scratch("adopt-strict");
    let all = includes(|header| !header.contains("/client/") && !header.contains("/port/"))
        + "int main(void) { return 0; }\n";
    write(
        &out,
        &[
            ("all.c", &all),
            (
                "hpp.cpp",
                "#include <derrno.hpp>\nint main() { return 0; }\n",
            ),
        ],
    );
    let everything = [
        "-Weverything",
        "-Wno-padded",
        // Clang 19 warns about all pointer arithmetic, and Clang 14 does not know that warning.
        "-Wno-unsafe-buffer-usage",
        "-Wno-unknown-warning-option",
        "-Werror",
    ];
    let in_cpp = [
        "-Wno-c++98-compat",
        "-Wno-c++98-compat-pedantic",
        "-Wno-weak-vtables",
        "-Wno-exit-time-destructors",
    ];
    let strict = [
        "-Wall",
        "-Wextra",
        "-Wpedantic",
        "-Wold-style-cast",
        "-Wshadow",
        "-Wconversion",
        "-Werror",
    ];
    for (compiler, flags, file) in [
        ("clang", [&["-std=c99"][..], &everything].concat(), "all.c"),
        (
            "clang++",
            [&["-std=c++17"][..], &everything, &in_cpp].concat(),
            "hpp.cpp",
        ),
        (
            "clang++",
            [&["-std=c++17", "-x", "c++"][..], &strict].concat(),
            "all.c",
        ),
        (
            "g++",
            [&["-std=c++17", "-x", "c++"][..], &strict].concat(),
            "all.c",
        ),
    ] {
        let mut command = Command::new(compiler);
        run(command
            .args(flags)
            .args(["-fsyntax-only", "-I"])
            .arg(root("include"))
            .arg(out.join(file)));
    }
}
