//! The C tests that are slow, or that need client libraries or a cross compiler.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::Mutex;

use derrno::Domain;
use derrno_tests::c::{
    SANITIZE, STANDARDS, WARNINGS, archive, check_cpp, check_shared_library, compile,
    inline_lookups, linked, vendor, vendor_exactly, write,
};
use derrno_tests::catalog::code_count;
use derrno_tests::workspace::{prepared, root, run, scratch, stdout};

/// GCC 12's standard headers happen to include `<cstdint>`, and GCC 14's do not. Each header is
/// compiled alone, because an earlier one could also hide a missing include.
#[test]
fn each_cpp_header_compiles_alone_with_gcc_14() {
    let out = scratch("cpp-alone");
    let arguments = "dqlite --cpp --retry";
    let split = vendor(&out.join("split"), arguments);
    // This copy has both headers in one file.
    let amalgamated = vendor_exactly(&out.join("amalgamated"), arguments);
    for (directory, header) in [
        (&root("include"), "derrno.hpp"),
        (&root("include"), "derrno/retry.hpp"),
        (&split, "derrno.hpp"),
        (&split, "derrno/retry.hpp"),
        (&amalgamated, "derrno.hpp"),
    ] {
        write(&out, &[("alone.cpp", &format!("#include <{header}>\n"))]);
        for standard in ["-std=c++11", "-std=c++17"] {
            run(Command::new(prepared("gxx/bin/g++", "setup-verify"))
                .args(WARNINGS)
                .args([standard, "-fsyntax-only", "-I"])
                .arg(directory)
                .arg(out.join("alone.cpp")));
        }
    }
}

#[test]
fn the_error_categories_work_with_boost() {
    let out = scratch("cpp-boost");
    check_cpp(
        &out,
        "g++",
        &[&["-std=c++20", "-DDERRNO_BOOST"], SANITIZE].concat(),
    );
    check_cpp(&out, "clang++", &["-std=c++17", "-DDERRNO_BOOST"]);
}

#[test]
fn a_boost_error_from_a_shared_library_keeps_its_status() {
    let mut provider = linked(&archive()[0]);
    provider.push("-DDERRNO_BOOST".to_owned());
    check_shared_library(&scratch("cpp-shared-boost"), &provider, &provider);
}

#[test]
fn adapters_never_turn_a_failure_into_a_success() {
    let out = scratch("c-more-adapters");
    let clients = ["-lhiredis", "-lpq"];
    let libraries = [archive(), clients.map(PathBuf::from).into()].concat();
    let flags = ["-std=gnu11", "-I/usr/include/postgresql"];
    run(&mut Command::new(compile(
        &out,
        &root("tests/programs/c/more_adapters.c"),
        "a",
        "gcc",
        &flags,
        &libraries,
    )));
}

#[test]
fn client_headers_compile_alone_in_every_standard() {
    let out = scratch("c-clients");
    let headers = std::fs::read_dir(root("include/derrno/client"))
        .expect("the directory exists")
        .map(|file| {
            file.expect("a file")
                .file_name()
                .into_string()
                .expect("UTF-8")
        });
    for name in headers {
        let source = out.join(&name).with_extension("c");
        let text = format!(
            "#include <derrno/client/{name}>\n#include <derrno/client/{name}>\nint main(void) {{ return 0; }}\n"
        );
        std::fs::write(&source, text).expect("the program can be written");
        for (compiler, standard) in STANDARDS {
            let mut command = Command::new(compiler);
            command.args(WARNINGS).args([
                "-Wconversion",
                "-Wsign-conversion",
                standard,
                "-fsyntax-only",
            ]);
            command
                .arg("-I")
                .arg(root("include"))
                .args(["-I/usr/include/postgresql", "-DTHREADED"]);
            run(command
                .args(if compiler == "g++" {
                    &["-x", "c++"][..]
                } else {
                    &[]
                })
                .arg(&source));
        }
    }
}

#[test]
fn the_calls_do_not_compile_with_an_old_client() {
    let source = scratch("c-old-clients").join("old.c");
    let old_nats = "#undef NATS_VERSION_NUMBER\n#define NATS_VERSION_NUMBER 0x030400";
    for (name, downgrade, needed) in [
        ("nats", old_nats, "3.4.1"),
        ("zookeeper", "#undef ZOO_VERSION", "3.8.0"),
    ] {
        let text =
            format!("#include <{name}/{name}.h>\n{downgrade}\n#include <derrno/client/{name}.h>\n");
        std::fs::write(&source, text).expect("the program can be written");
        let output = Command::new("gcc")
            .args(["-E", "-DTHREADED", "-I"])
            .args([&root("include"), &source])
            .output()
            .expect("gcc runs");
        let errors = String::from_utf8_lossy(&output.stderr);
        assert!(!output.status.success(), "{name}");
        assert!(errors.contains(needed), "{errors}");
    }
}

/// Covers the errno values of both Linux and newlib.
#[test]
fn errno_is_translated_from_the_numbers_of_the_c_library() {
    let out = scratch("c-errno");
    for (compiler, flag, runner) in [
        ("gcc", "-O1", vec![]),
        (
            "arm-none-eabi-gcc",
            "--specs=rdimon.specs",
            vec!["qemu-arm"],
        ),
    ] {
        let program = compile(
            &out,
            &root("tests/programs/c/errno.c"),
            compiler,
            compiler,
            &["-std=c99", flag],
            &[],
        );
        let mut words = runner
            .iter()
            .map(std::ffi::OsStr::new)
            .chain([program.as_os_str()]);
        let output = stdout(Command::new(words.next().expect("the program")).args(words));
        assert!(
            output.ends_with(": 0 wrong\n") && output.contains("128") == (compiler != "gcc"),
            "{output}"
        );
    }
}

#[test]
fn inline_lookup_agrees_with_the_library_for_every_number() {
    let out = scratch("c-inline-every");
    let program = inline_lookups(
        &out,
        "clang",
        &["-std=c11", "-O2", "-DEXHAUSTIVE"],
        &archive(),
    );
    let domains = Mutex::new(Domain::ALL.iter());
    let walk = || {
        loop {
            let Some(domain) = domains.lock().expect("no thread panicked").next() else {
                break;
            };
            let number = domain.number().to_string();
            let output = stdout(Command::new(&program).arg(&number));
            assert!(
                output.starts_with(&format!("{number}: 0 wrong\n")),
                "{domain}: {output}"
            );
        }
    };
    std::thread::scope(|scope| {
        scope.spawn(walk);
        walk();
    });
}

/// Compiles a function for a Cortex-M0, and returns the size of its code and constants in bytes.
fn flash(out: &Path, name: &str, function: &str) -> u32 {
    let (source, object) = (out.join(format!("{name}.c")), out.join(format!("{name}.o")));
    std::fs::write(&source, format!("{function}\n")).expect("the program can be written");
    run(Command::new("arm-none-eabi-gcc")
        .args(WARNINGS)
        .args([
            "-std=c99",
            "-ffreestanding",
            "-mthumb",
            "-mcpu=cortex-m0",
            "-Os",
            "-c",
            "-o",
        ])
        .args([&object, &source])
        .arg("-I")
        .arg(root("include")));
    let output = stdout(Command::new("arm-none-eabi-size").arg(&object));
    let mut numbers = output
        .lines()
        .nth(1)
        .expect("a line of numbers")
        .split_whitespace();
    let (text, data) = (numbers.next(), numbers.next());
    println!("{name}: {} bytes of flash", text.expect("the size of text"));
    assert_eq!(data, Some("0"), "{name}: the lookup must not use RAM");
    text.and_then(|text| text.parse().ok()).expect("a number")
}

#[test]
fn the_inline_lookup_is_small_on_a_cortex_m0() {
    let out = scratch("c-inline-flash");
    let one = "#include <derrno/zookeeper.h>\nderrno_verdict f(int32_t n) { return derrno_zookeeper_classify(n); }";
    assert!((130 * 4..=1024).contains(&flash(&out, "zookeeper", one)));
    let mut all = String::new();
    for domain in derrno_codes::definitions() {
        let (system, name) = (domain.system, domain.name);
        all += &format!(
            "#include <derrno/{system}.h>\nderrno_verdict f_{name}(int32_t n) {{ return derrno_{name}_classify(n); }}\n"
        );
    }
    let (bytes, limit) = (flash(&out, "all", &all), 10 * code_count() as u32);
    assert!(
        (4096..=limit).contains(&bytes),
        "{bytes} bytes; the limit is 10 for each code, or {limit}"
    );
}
