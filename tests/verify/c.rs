//! The C tests that need other libraries' headers, a cross compiler, or minutes.

use std::path::Path;
use std::process::Command;
use std::sync::Mutex;

use derrno::Domain;
use derrno_tests::c::{STANDARDS, WARNINGS, archive, check_cpp, compile};
use derrno_tests::catalog::codes;
use derrno_tests::place::{root, run, scratch, stdout};

#[test]
fn the_error_categories_work_with_boost() {
    let out = scratch("cpp-boost");
    check_cpp(&out, "g++", &["-std=c++20", "-DDERRNO_BOOST", "-fsanitize=undefined,address"]);
    check_cpp(&out, "clang++", &["-std=c++17", "-DDERRNO_BOOST"]);
}

/// The headers over clients' own, also with what warns of each conversion.
#[test]
fn the_headers_of_clients_compile_alone_in_every_standard() {
    let out = scratch("c-clients");
    let headers = std::fs::read_dir(root("include/derrno"))
        .expect("include/derrno")
        .map(|file| file.expect("a file").file_name().into_string().expect("UTF-8"));
    for name in headers {
        let source = out.join(&name).with_extension("c");
        let text =
            format!("#include <derrno/{name}>\n#include <derrno/{name}>\nint main(void) {{ return 0; }}\n");
        std::fs::write(&source, text).expect("the program can be written");
        for (compiler, standard) in STANDARDS {
            let mut command = Command::new(compiler);
            command.args(WARNINGS).args(["-Wconversion", "-Wsign-conversion", standard, "-fsyntax-only"]);
            command
                .arg("-I")
                .arg(root("include"))
                .args(["-I/usr/include/postgresql", "-I/usr/include/mariadb"]);
            run(command.args(if compiler == "g++" { &["-x", "c++"][..] } else { &[] }).arg(&source));
        }
    }
}

/// Here, and as newlib numbers them for a board.
#[test]
fn the_inline_lookup_takes_errno_as_the_compiler_has_it() {
    let out = scratch("c-errno");
    for (compiler, flag, runs) in
        [("gcc", "-O1", vec![]), ("arm-none-eabi-gcc", "--specs=rdimon.specs", vec!["qemu-arm"])]
    {
        let program = compile(&out, &root("tests/c/errno.c"), compiler, compiler, &["-std=c99", flag], &[]);
        let mut words = runs.iter().map(std::ffi::OsStr::new).chain([program.as_os_str()]);
        let said = stdout(Command::new(words.next().expect("the program")).args(words));
        assert!(said.ends_with(": 0 wrong\n") && said.contains("128") == (compiler != "gcc"), "{said}");
    }
}

#[test]
fn the_inline_lookup_answers_every_number_as_the_library() {
    let out = scratch("c-inline-every");
    let every = Domain::ALL.iter().map(|domain| format!("ONE({}, {domain})", domain.number()));
    let flags = ["-std=c11", "-O2", &format!("-DEVERY={}", every.collect::<String>())];
    let program = compile(&out, &root("tests/c/inline.c"), "every", "clang", &flags, &archive());
    let domains = Mutex::new(Domain::ALL.iter());
    let walk = || {
        loop {
            let Some(domain) = domains.lock().expect("no other walk failed").next() else { break };
            let number = domain.number().to_string();
            let said = stdout(Command::new(&program).arg(&number));
            assert!(said.starts_with(&format!("{number}: 0 wrong\n")), "{domain}: {said}");
        }
    };
    std::thread::scope(|scope| {
        scope.spawn(walk);
        walk();
    });
}

/// The bytes of code and constants of one function, compiled for a Cortex-M0 without a library.
fn flash(out: &Path, name: &str, function: &str) -> u32 {
    let (source, object) = (out.join(format!("{name}.c")), out.join(format!("{name}.o")));
    std::fs::write(&source, format!("#include <derrno_inline.h>\n{function}\n"))
        .expect("the program can be written");
    run(Command::new("arm-none-eabi-gcc")
        .args(WARNINGS)
        .args(["-std=c99", "-ffreestanding", "-mthumb", "-mcpu=cortex-m0", "-Os", "-c", "-o"])
        .args([&object, &source])
        .arg("-I")
        .arg(root("include")));
    let said = stdout(Command::new("arm-none-eabi-size").arg(&object));
    let mut numbers = said.lines().nth(1).expect("a line of numbers").split_whitespace();
    let (text, data) = (numbers.next(), numbers.next());
    println!("{name}: {} bytes of flash", text.expect("the size of text"));
    assert_eq!(data, Some("0"), "{name}: nothing is in RAM");
    text.and_then(|text| text.parse().ok()).expect("a number")
}

#[test]
fn the_inline_lookup_is_small_on_a_cortex_m0() {
    let out = scratch("c-inline-flash");
    let one = "derrno_verdict f(int32_t n) { return derrno_inline_classify_zookeeper(n); }";
    let all = "derrno_verdict f(uint16_t d, int32_t n) { return derrno_inline_classify(d, n); }";
    let words = "const char *f(int32_t n) { return derrno_inline_zookeeper_row(n)->message; }";
    assert!((130 * 4..=1024).contains(&flash(&out, "zookeeper", one)));
    let line = "int32_t f(const char *line, size_t len) { return derrno_inline_nats_err(line, len); }";
    assert!((2048..=3072).contains(&flash(&out, "nats_err", line)), "the texts of -ERR lines, and no more");
    let numbers: Vec<String> = Domain::ALL
        .iter()
        .filter(|domain| !domain.has_names())
        .map(|domain| {
            format!("derrno_verdict of_{domain}(int32_t n) {{ return derrno_inline_classify_{domain}(n); }}")
        })
        .collect();
    let (least, most) = (4096, 10 * codes() as u32);
    for (name, functions) in [("numbers", numbers.join("\n")), ("all", all.to_owned())] {
        let bytes = flash(&out, name, &functions);
        assert!((least..=most).contains(&bytes), "{name}: {bytes} bytes, and {most} are 10 for each code");
    }
    let words = format!("#define DERRNO_INLINE_WORDS\n#include <derrno_inline.h>\n{words}");
    assert!((2048..=8192).contains(&flash(&out, "words", &words)), "names and messages of one domain");
}
