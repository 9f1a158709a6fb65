//! Tests `make install`, a relocated installation, and the Debian packages.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use derrno_tests::workspace::{
    install, library, make, root, run, scratch, stdout, target_path, tool,
};

use super::{C, EXPECTED_OUTPUT, build, project, write};

#[test]
fn cmake_finds_an_installed_derrno_after_it_was_moved() {
    let out = scratch("adopt-cmake");
    install(&out.join("first"), &["PREFIX=/opt/derrno"]);
    let prefix = out.join("moved");
    fs::rename(out.join("first/opt/derrno"), &prefix).expect("the directory can be moved");
    project(
        &out.join("user"),
        "find_package(derrno 0.1 CONFIG REQUIRED)",
    );
    build(
        &out.join("user"),
        &[format!("-DCMAKE_PREFIX_PATH={}", prefix.display())],
    );

    // An incompatible version is rejected.
    project(
        &out.join("other"),
        "find_package(derrno 0.2 CONFIG REQUIRED)",
    );
    let mut cmake = Command::new("cmake");
    cmake
        .arg("-S")
        .arg(out.join("other"))
        .arg("-B")
        .arg(out.join("other/build"));
    let result = cmake
        .arg(format!("-DCMAKE_PREFIX_PATH={}", prefix.display()))
        .output()
        .expect("cmake runs");
    let stderr = String::from_utf8_lossy(&result.stderr).into_owned();
    assert!(
        !result.status.success() && stderr.contains("version"),
        "{stderr}"
    );
}

#[test]
fn pkg_config_works_with_a_custom_layout() {
    let out = scratch("adopt-layout");
    let layout = [
        "PREFIX=/usr",
        "LIBDIR=/usr/lib/x86_64-linux-gnu",
        "INCLUDEDIR=/usr/include/derrno-0",
    ];
    install(&out, &layout);
    write(&out, &[("main.c", C)]);
    let mut flags = Command::new("pkg-config");
    flags.env(
        "PKG_CONFIG_PATH",
        out.join("usr/lib/x86_64-linux-gnu/pkgconfig"),
    );
    let flags = stdout(flags.args(["--cflags", "--libs", "derrno"]));
    let program = out.join("main");
    let mut compile = Command::new("cc");
    run(compile
        .arg(out.join("main.c"))
        .arg("-o")
        .arg(&program)
        .args(flags.split_whitespace()));
    let path = out.join("usr/lib/x86_64-linux-gnu");
    assert_eq!(
        stdout(Command::new(&program).env("LD_LIBRARY_PATH", path)),
        EXPECTED_OUTPUT
    );

    // The static library depends only on libc.
    let mut compile = Command::new("cc");
    compile
        .arg(out.join("main.c"))
        .arg("-o")
        .arg(&program)
        .arg("-static");
    run(compile.args(flags.split_whitespace()));
    assert_eq!(stdout(&mut Command::new(&program)), EXPECTED_OUTPUT);
}

#[test]
fn library_for_selected_systems_omits_the_others() {
    let out = scratch("adopt-systems");
    let mut make = Command::new("make");
    make.current_dir(root(""))
        .args(["-s", "install-lib", "SYSTEMS=dqlite", "PREFIX=/"]);
    make.arg(format!("DESTDIR={}", out.display()));
    run(make.env("CARGO_TARGET_DIR", target_path("clib-dqlite")));
    for (header, is_installed) in [
        ("dqlite.h", true),
        ("errno.h", true),
        ("client/sqlite.h", true),
        ("nats.h", false),
        ("client/nats.h", false),
    ] {
        assert_eq!(
            out.join("include/derrno").join(header).exists(),
            is_installed,
            "{header}"
        );
    }
    let symbols = stdout(
        Command::new("nm")
            .args(["-D", "--defined-only"])
            .arg(out.join("lib/libderrno.so")),
    );
    assert!(
        symbols.contains("derrno_from_dqlite_client") && !symbols.contains("nats"),
        "{symbols}"
    );
    let program = "#include <derrno/dqlite.h>\nint main(void) {\n    \
                   return derrno_is_unlisted(derrno_classify(derrno_from_dqlite_client(2, 0, NULL)));\n}\n";
    write(&out, &[("main.c", program)]);
    run(Command::new("cc")
        .args(["-Iinclude", "main.c", "lib/libderrno.a"])
        .current_dir(&out));
    run(&mut Command::new(out.join("a.out")));
}

#[test]
fn uninstall_removes_every_file_that_install_wrote() {
    let out = scratch("adopt-uninstall");
    let files = |out: &Path| stdout(Command::new("find").arg(out).args(["!", "-type", "d"]));
    install(&out, &["PREFIX=/usr/local"]);
    let installed = files(&out);
    for file in [
        "bin/derrno",
        "include/derrno.hpp",
        "include/derrno/zookeeper.h",
        "man3/derrno.3",
        "lib/libderrno.so.0",
        "LICENSE",
        "THIRD-PARTY-LICENSES",
    ] {
        assert!(installed.contains(file), "{file} is not in\n{installed}");
    }
    write(&out, &[("usr/local/include/other.h", "")]);
    make("uninstall", &out, &["PREFIX=/usr/local"]);
    assert_eq!(
        files(&out).trim(),
        out.join("usr/local/include/other.h").to_string_lossy()
    );
}

#[test]
fn the_manual_pages_are_well_formed_and_name_every_subcommand() {
    let out = scratch("adopt-man");
    let page = stdout(Command::new(tool()).arg("man"));
    write(&out, &[("derrno.1", &page)]);
    for page in [out.join("derrno.1"), root("ffi/pkg/derrno.3")] {
        run(Command::new("mandoc")
            .args(["-W", "error", "-T", "ascii"])
            .arg(page));
    }
    let help = stdout(Command::new(tool()).arg("--help"));
    let commands = help
        .split_once("Commands:\n")
        .expect("a list of subcommands")
        .1;
    let lines = commands.lines().take_while(|line| !line.is_empty());
    for line in lines.filter(|line| !line.starts_with("   ")) {
        let name = line.split_whitespace().next().expect("a name");
        assert!(
            name == "help" || page.contains(&format!(".SH \"derrno {name}\"")),
            "{name}"
        );
    }
}

#[test]
fn a_debian_package_is_built_installed_and_used() {
    let out = scratch("adopt-deb");
    run(Command::new("cp")
        .arg("-r")
        .arg(root("ffi/pkg/debian"))
        .arg(&out));
    let mut build = Command::new("dpkg-buildpackage");
    build
        .args(["-b", "-uc", "-us", "-d"])
        .current_dir(out.join("debian").parent().expect("a parent directory"));
    build.env("DERRNO", root("").canonicalize().expect("the path exists"));
    build
        .env("DERRNO_OUT", library())
        .env("DERRNO_TOOL", tool())
        .env("DEB_BUILD_OPTIONS", "noautodbgsym")
        .env("DPKG_DEB_COMPRESSOR_TYPE", "none");
    // The packages are written next to the source directory, so move the source down one level.
    let source = out.join("source");
    fs::create_dir(&source)
        .and_then(|()| fs::rename(out.join("debian"), source.join("debian")))
        .expect("moved");
    run(build.current_dir(&source));

    // Install into an empty root directory, so that the host is not modified.
    let system = out.join("system");
    write(
        &system,
        &[
            ("var/lib/dpkg/status", ""),
            ("var/lib/dpkg/updates/.keep", ""),
            ("var/lib/dpkg/info/.keep", ""),
        ],
    );
    fs::create_dir_all(system.join("tmp")).expect("the directory can be created");
    fs::remove_file(system.join("var/lib/dpkg/updates/.keep")).expect("removed");
    let debs = stdout(
        Command::new("sh")
            .args(["-c", "ls *.deb"])
            .current_dir(&out),
    );
    let debs: Vec<PathBuf> = debs
        .lines()
        .filter(|deb| !deb.contains("dbgsym"))
        .map(|deb| out.join(deb))
        .collect();
    assert_eq!(debs.len(), 3, "{debs:?}");
    let mut dpkg = Command::new("dpkg");
    dpkg.arg(format!("--root={}", system.display())).args([
        "--force-not-root",
        "--force-depends",
        "--force-bad-path",
    ]);
    run(dpkg.arg("--log=/dev/null").arg("-i").args(&debs));

    let explained =
        stdout(Command::new(system.join("usr/bin/derrno")).args(["explain", "zookeeper:-4"]));
    assert!(
        explained.starts_with("zookeeper:-4 CONNECTIONLOSS\n"),
        "{explained}"
    );
    let lib = stdout(Command::new("dpkg-architecture").arg("-qDEB_HOST_MULTIARCH"));
    let lib = system.join("usr/lib").join(lib.trim());
    write(&out, &[("main.c", C)]);
    let mut flags = Command::new("pkg-config");
    let flags = stdout(
        flags
            .env("PKG_CONFIG_PATH", lib.join("pkgconfig"))
            .args(["--cflags", "--libs", "derrno"]),
    );
    let program = out.join("main");
    run(Command::new("cc")
        .arg(out.join("main.c"))
        .arg("-o")
        .arg(&program)
        .args(flags.split_whitespace()));
    assert_eq!(
        stdout(Command::new(&program).env("LD_LIBRARY_PATH", &lib)),
        EXPECTED_OUTPUT
    );
}
