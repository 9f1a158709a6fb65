//! Tests derrno as external projects use it: installed, from a Debian package, and from a release
//! archive.

mod installed;
mod readme;
mod rehearsal;
mod release;

use std::path::Path;
use std::process::Command;

use derrno_tests::c::write;
use derrno_tests::workspace::{run, stdout};

/// The output of the programs in [`project`].
const EXPECTED_OUTPUT: &str = "connection_lost, maybe_applied\n";

const C: &str = "#include <derrno/zookeeper.h>\n#include <stdio.h>\nint main(void) {\n    derrno_verdict v = \
    derrno_classify(derrno_from_native(DERRNO_DOMAIN_ZOOKEEPER, DERRNO_ZOOKEEPER_CONNECTIONLOSS));\n    \
    printf(\"%s, %s\\n\", derrno_kind_name(derrno_kind(v)), derrno_effect_name(derrno_effect(v)));\n}\n";
const CPP: &str = "#include <derrno.hpp>\n#include <cstdio>\nint main() {\n    auto v = \
    derrno::classify(derrno::make_error_code(derrno_no_response()));\n    \
    std::printf(\"%s, %s\\n\", derrno::name(v.kind()), derrno::name(v.effect()));\n}\n";
/// A shared library that embeds derrno.
const PLUGIN: &str = "#include <derrno/errno.h>\nint plugin(int rc) { return derrno_kind(derrno_classify(derrno_from_errno(rc))); }\n";

/// Writes a CMake project that uses every derrno target. `import` is the command that finds derrno.
fn project(directory: &Path, import: &str) {
    let lists = format!(
        "cmake_minimum_required(VERSION 3.14)\nproject(user C CXX)\n{import}\n\
         add_executable(shared main.c)\ntarget_link_libraries(shared PRIVATE derrno::derrno)\n\
         add_executable(archive main.c)\ntarget_link_libraries(archive PRIVATE derrno::static)\n\
         add_executable(cpp main.cpp)\ntarget_link_libraries(cpp PRIVATE derrno::derrno)\n\
         add_library(plugin MODULE plugin.c)\ntarget_link_libraries(plugin PRIVATE derrno::static)\n"
    );
    let files = [
        ("CMakeLists.txt", lists.as_str()),
        ("main.c", C),
        ("main.cpp", CPP),
        ("plugin.c", PLUGIN),
    ];
    write(directory, &files);
}

/// Configures, builds and runs a project that [`project`] wrote.
fn build(directory: &Path, options: &[String]) {
    let out = directory.join("build");
    let mut cmake = Command::new("cmake");
    run(cmake
        .arg("-S")
        .arg(directory)
        .arg("-B")
        .arg(&out)
        .args(options));
    run(Command::new("cmake").arg("--build").arg(&out));
    for program in ["shared", "archive", "cpp"] {
        assert_eq!(
            stdout(&mut Command::new(out.join(program))),
            EXPECTED_OUTPUT,
            "{program}"
        );
    }
    let linked = stdout(
        Command::new("readelf")
            .args(["-d", "-W"])
            .arg(out.join("shared")),
    );
    assert!(linked.contains("libderrno.so.0"), "{linked}");
    assert_no_derrno_exports(&out.join("libplugin.so"));
}

/// Checks that a shared library linked with libderrno.a does not re-export derrno's functions.
fn assert_no_derrno_exports(plugin: &Path) {
    let exported = stdout(
        Command::new("nm")
            .args(["-D", "--defined-only"])
            .arg(plugin),
    );
    assert!(
        exported.contains(" plugin") && !exported.contains("derrno_"),
        "{exported}"
    );
}
