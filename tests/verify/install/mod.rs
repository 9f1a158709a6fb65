//! derrno as programs outside of this tree use it: installed, as a Debian package, and from a release.

mod front;
mod installed;
mod release;

use std::path::Path;
use std::process::Command;

use derrno_tests::c::write;
use derrno_tests::place::{run, stdout};

/// What the programs of [`project`] print.
const SAID: &str = "connection_lost, maybe_applied\n";

const C: &str = "#include <derrno/zookeeper.h>\n#include <stdio.h>\nint main(void) {\n    derrno_verdict v = \
    derrno_classify(derrno_from_native(DERRNO_DOMAIN_ZOOKEEPER, DERRNO_ZOOKEEPER_CONNECTIONLOSS));\n    \
    printf(\"%s, %s\\n\", derrno_kind_name(derrno_kind(v)), derrno_effect_name(derrno_effect(v)));\n}\n";
const CPP: &str = "#include <derrno.hpp>\n#include <cstdio>\nint main() {\n    auto v = \
    derrno::classify(derrno::make_error_code(derrno_no_response()));\n    \
    std::printf(\"%s, %s\\n\", derrno::name(v.kind()), derrno::name(v.effect()));\n}\n";
/// A shared library that embeds derrno.
const PLUGIN: &str = "#include <derrno/errno.h>\nint plugin(int rc) { return derrno_kind(derrno_classify(derrno_from_errno(rc))); }\n";

/// A CMake project whose programs use every target of derrno; `how` brings derrno in.
fn project(folder: &Path, how: &str) {
    let lists = format!(
        "cmake_minimum_required(VERSION 3.14)\nproject(user C CXX)\n{how}\n\
         add_executable(shared main.c)\ntarget_link_libraries(shared PRIVATE derrno::derrno)\n\
         add_executable(archive main.c)\ntarget_link_libraries(archive PRIVATE derrno::static)\n\
         add_executable(cpp main.cpp)\ntarget_link_libraries(cpp PRIVATE derrno::derrno)\n\
         add_library(plugin MODULE plugin.c)\ntarget_link_libraries(plugin PRIVATE derrno::static)\n"
    );
    let files = [("CMakeLists.txt", lists.as_str()), ("main.c", C), ("main.cpp", CPP), ("plugin.c", PLUGIN)];
    write(folder, &files);
}

/// Configures, builds and runs a project of [`project`].
fn build(folder: &Path, options: &[String]) {
    let out = folder.join("build");
    let mut cmake = Command::new("cmake");
    run(cmake.arg("-S").arg(folder).arg("-B").arg(&out).args(options));
    run(Command::new("cmake").arg("--build").arg(&out));
    for program in ["shared", "archive", "cpp"] {
        assert_eq!(stdout(&mut Command::new(out.join(program))), SAID, "{program}");
    }
    let linked = stdout(Command::new("readelf").args(["-d", "-W"]).arg(out.join("shared")));
    assert!(linked.contains("libderrno.so.0"), "{linked}");
    exports_only_itself(&out.join("libplugin.so"));
}

/// A library that links the archive does not export its functions again.
fn exports_only_itself(plugin: &Path) {
    let exported = stdout(Command::new("nm").args(["-D", "--defined-only"]).arg(plugin));
    assert!(exported.contains(" plugin") && !exported.contains("derrno_"), "{exported}");
}
