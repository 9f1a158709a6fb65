//! `derrno header`: one header of C for some systems says what the library says, and compiles everywhere.

use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use derrno::{Code, Domain as Number};
use derrno_codegen::c::{self, With, header, named};
use derrno_codes::{Definition, csv, definitions};
use derrno_tests::place::{root, run, scratch};
use derrno_tests::random::Random;

const EVERYTHING: With = With { names: true, retry: true };

/// Writes a header, and gives its path.
fn written(out: &Path, name: &str, domains: &[&Definition], with: With) -> PathBuf {
    let path = out.join(format!("{name}.h"));
    let text = header(name, domains, with, "derrno header").unwrap_or_else(|sentence| panic!("{sentence}"));
    std::fs::write(&path, text).expect("written");
    path
}

/// Compiles tests/c/header.c with a header.
fn compile(compiler: &str, header: &Path, flags: &[&str]) {
    let mut command = Command::new(compiler);
    command.args(["-Wall", "-Wextra", "-Wpedantic", "-Wconversion", "-Wshadow", "-Werror"]).args(flags);
    command.arg(format!("-DHEADER=\"{}\"", header.display()));
    run(command.args(if compiler == "g++" { &["-x", "c++"][..] } else { &[] }).arg(root("tests/c/header.c")));
}

/// Codes to ask for: all rows with their neighbours, in each context of the domain and in some that it does not have.
fn asked(domain: &Definition, random: &mut Random) -> Vec<Code> {
    let number = Number::new(domain.number);
    let rows = &domain.rows;
    let mut contexts: Vec<u16> = rows.iter().map(|row| row.context).collect();
    contexts.extend(domain.contexts.iter().map(|context| context.number).chain([404, 503, 999, u16::MAX]));
    contexts.sort_unstable();
    contexts.dedup();
    // What a number means on the wire of dqlite is known to its decoder, which a header does not have.
    contexts.retain(|context| domain.name != "dqlite" || *context == 0);
    let near =
        rows.iter().flat_map(|row| [row.native.wrapping_sub(1), row.native, row.native.wrapping_add(1)]);
    let mut natives: Vec<i32> = near.chain([i32::MIN, -1, 0, 1, 12_345, i32::MAX]).collect();
    natives.extend(rows.iter().flat_map(|row| [row.native ^ 0x55, row.native.wrapping_mul(3)])); // primary codes of others
    natives.extend((0..1000).map(|_| random.below(u32::MAX) as i32 >> random.below(32)));
    natives
        .iter()
        .flat_map(|native| {
            let code = Code::new(number, *native);
            contexts.iter().map(move |context| code.in_context(*context))
        })
        .collect()
}

/// What the library says of a code, as the program prints it.
fn line(code: Code) -> String {
    let (name, message) = (code.name().unwrap_or(""), code.message().unwrap_or(c::NO_ROW));
    format!("{:08x}|{name}|{message}|{code}|1", code.verdict().bits())
}

#[test]
fn a_header_says_of_every_code_what_the_library_says() {
    let out = scratch("header-answers");
    let all: Vec<&Definition> = definitions().iter().collect();
    let (header, program) = (written(&out, "all", &all, EVERYTHING), out.join("all"));
    compile("gcc", &header, &["-std=c99", "-O1", "-o", &program.display().to_string()]);
    let mut random = Random(7);
    let mut codes: Vec<Code> = all.iter().flat_map(|domain| asked(domain, &mut random)).collect();
    codes.extend([Code::new(Number::new(999), 5), Code::new(Number::new(0x8002), -7).in_context(3)]);
    let numbers = codes.iter().flat_map(|code| {
        [i32::from(code.domain().number()), code.native(), i32::from(code.context())].map(i32::to_ne_bytes)
    });
    let bytes: Vec<u8> = numbers.flatten().collect();
    let mut child =
        Command::new(program).stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().expect("it starts");
    let mut stdin = child.stdin.take().expect("piped");
    let output = std::thread::scope(|scope| {
        scope.spawn(move || stdin.write_all(&bytes).expect("it reads all"));
        child.wait_with_output().expect("it ends")
    });
    assert!(output.status.success(), "{}", output.status);
    let said = String::from_utf8(output.stdout).expect("text");
    assert_eq!(said.lines().count(), codes.len());
    for (said, code) in said.lines().zip(&codes) {
        assert_eq!(said, line(*code), "{code:?}");
    }
    assert!(codes.len() > 50_000, "{} codes", codes.len());
}

#[test]
fn each_system_has_one_that_compiles_in_every_standard_and_for_a_microcontroller() {
    let out = scratch("header-compiles");
    let compilers = [
        ("gcc", "-std=c99"),
        ("g++", "-std=c++17"),
        ("gcc", "-std=c11"),
        ("clang", "-std=c2x"),
        ("g++", "-std=c++11"),
    ];
    for (i, system) in c::systems(definitions()).into_iter().enumerate() {
        let domains = named(definitions(), system);
        assert!(!domains.is_empty(), "{system}");
        let (compiler, standard) = compilers[i % compilers.len()];
        compile(compiler, &written(&out, system, &domains, EVERYTHING), &[standard, "-fsyntax-only"]);
        // What docs/C.md says of its size. That of errno also has the numbers of other compilers.
        let text =
            header(system, &domains, With::default(), &format!("derrno header {system}")).expect("a header");
        let rows: usize = domains.iter().map(|domain| domain.rows.len()).sum();
        assert!(text.len() <= 6 * 1024 + 25 * rows || system == "errno", "{system}: {} bytes", text.len());
        let small = written(&out, &format!("{system}-small"), &domains, With { names: false, retry: true });
        let board = ["-std=c99", "-ffreestanding", "-mthumb", "-mcpu=cortex-m0", "-fsyntax-only", "-DSILENT"];
        compile("arm-none-eabi-gcc", &small, &board);
    }
    let all: Vec<&Definition> = definitions().iter().collect();
    let all = written(&out, "all", &all, EVERYTHING);
    compilers.iter().for_each(|(compiler, standard)| compile(compiler, &all, &[*standard, "-fsyntax-only"]));
}

/// `derrno header --table pump.csv pump`, and the loop.
#[test]
fn codes_of_ones_own_stand_beside_those_of_derrno_in_a_loop() {
    let out = scratch("header-own");
    let own =
        csv::read("pump.csv", &std::fs::read(root("examples/firmware-rust/pump.csv")).expect("it is there"));
    let own = own.unwrap_or_else(|refused| panic!("{refused}"));
    let domains: Vec<&Definition> = named(definitions(), "zookeeper").into_iter().chain(&own).collect();
    written(&out, "derrno", &domains, EVERYTHING);
    let program = "#include \"derrno.h\"\n#include <stdio.h>\n\
        static struct derrno_code call(int i) {\n    \
            struct derrno_code code = {PUMP_DOMAIN, 0, PUMP_DRY_RUN};\n    \
            if (i > 0) code.domain = DERRNO_DOMAIN_ZOOKEEPER, code.native = i > 1 ? 0 : DERRNO_ZOOKEEPER_CONNECTIONLOSS;\n    \
            return code;\n}\n\
        int main(void) {\n    char text[200];\n    int i = 1;\n    struct derrno_try t = derrno_try(30000, DERRNO_IDEMPOTENT);\n    \
            while (derrno_next(&t)) derrno_got(&t, call(i++));\n    derrno_print(text, sizeof text, &t);\n    \
            puts(text);\n    puts(derrno_name(PUMP_DOMAIN, PUMP_DRY_RUN, 0));\n    \
            return derrno_code_verdict(call(0)) == 0;\n}\n";
    std::fs::write(out.join("main.c"), program).expect("written");
    run(Command::new("gcc")
        .args(["-std=c99", "-Wall", "-Wextra", "-Werror", "main.c", "-o", "main"])
        .current_dir(&out));
    let said = run(&mut Command::new(out.join("main"))).stdout;
    assert_eq!(String::from_utf8_lossy(&said), "done; zookeeper:0 OK, tried 2 times\nDRY_RUN\n");
}

#[test]
fn two_headers_in_one_program_are_refused_with_what_to_write() {
    let out = scratch("header-two");
    written(&out, "nats", &named(definitions(), "nats"), With::default());
    written(&out, "zookeeper", &named(definitions(), "zookeeper"), With::default());
    std::fs::write(out.join("two.c"), "#include \"zookeeper.h\"\n#include \"nats.h\"\n").expect("written");
    let gcc = Command::new("gcc").args(["-fsyntax-only", "two.c"]).current_dir(&out).output().expect("gcc");
    let said = String::from_utf8_lossy(&gcc.stderr);
    assert!(!gcc.status.success() && said.contains("derrno header zookeeper nats"), "{said}");
    let library = format!("#include \"{}\"\n#include \"nats.h\"\n", root("include/derrno.h").display());
    std::fs::write(out.join("library.c"), library).expect("written");
    run(Command::new("gcc").args(["-fsyntax-only", "library.c"]).current_dir(&out));
}

/// What the headers over clients take from the library, a written header has from include/derrno/without_library.h. With the
/// clients themselves they run in tests/live.
#[test]
fn the_headers_of_clients_find_beside_it_what_the_library_finds() {
    let out = scratch("header-clients");
    let all: Vec<&Definition> = definitions().iter().collect();
    let header = written(&out, "all", &all, With::default());
    let mut calls: Vec<(String, Code)> = Vec::new();
    let mut call = |of: &str, a: i32, b: i32, [state, severity, text]: [&str; 3], code: Code| {
        calls.push((format!("{of}\t{a}\t{b}\t{state}\t{severity}\t{text}\n"), code));
    };
    let none = ["", "", ""];
    for rc in -130..140 {
        call("dqlite", rc, 0, none, derrno::dqlite::code(rc));
        call("state", rc, 0, none, derrno::zookeeper::state(rc));
        for state in [-113, -112, 0, 3, 999] {
            call("zookeeper", rc, state, none, derrno::zookeeper::code(rc, state));
        }
        for why in [0, 10_003, 10_077] {
            call("nats", rc, why, none, derrno::nats::code(rc, why));
        }
    }
    let rows = |name: &str| {
        &definitions().iter().find(|domain| domain.name == name).expect("a built-in domain").rows
    };
    for row in rows("kafka") {
        for status in 0..4 {
            call("kafka", row.native, status, none, derrno::kafka::code(row.native, status));
        }
    }
    // The variable parts of a text.
    let said = |text: &str| {
        text.split('{')
            .map(|part| part.split_once('}').map_or(part.to_owned(), |(_, rest)| format!("x 1{rest}")))
            .collect::<String>()
    };
    for row in rows("sqlstate") {
        let characters: String =
            (0..5).map(|i| char::from(b'0' + (row.native >> (6 * i) & 63) as u8)).collect();
        for characters in [&*characters, "40p01", "0800", "080061"] {
            for severity in ["", "ERROR", "FATAL", "PANIC", "WARNING", "LOG", "FEHLER"] {
                for text in ["", &said(row.text)] {
                    let code = derrno::sqlstate::failure(characters, severity, text);
                    call("sqlstate", 0, 0, [characters, severity, text], code);
                }
            }
        }
    }
    for row in rows("mysql") {
        for (number, text) in [(row.native, said(row.text)), (9_999, String::new())] {
            for state in
                ["", "0", "HY000", "08S01", "0A000", "20000", "21S01", "28000", "40001", "42000", "44000"]
            {
                call("mysql", number, 0, [state, "", &text], derrno::mysql::failure(number, state, &text));
            }
        }
    }
    for name in ["jetstream", "redis", "amqp"] {
        let domain = Number::by_name(name).expect("it is one of them");
        let table = domain.table().expect("all features are on");
        let texts: Vec<String> =
            rows(name).iter().map(|row| said(row.text)).filter(|text| !text.is_empty()).collect();
        for (row, text) in rows(name).iter().flat_map(|row| texts.iter().map(move |text| (row, text))) {
            for text in [text.clone(), format!("(js.c:535): {text}"), text.to_uppercase()] {
                let native = (!domain.has_names()).then_some(row.native);
                let found = table.by_text(native, text.as_bytes()).map(|row| row.code());
                call(
                    "text",
                    domain.number().into(),
                    row.native,
                    ["", "", &text],
                    found.unwrap_or(Code::new(domain, row.native)),
                );
            }
        }
    }
    std::fs::write(out.join("calls"), calls.iter().map(|(line, _)| &**line).collect::<String>())
        .expect("written");
    for (compiler, flags) in
        [("gcc", ["-std=c99", "-fsanitize=address,undefined"]), ("g++", ["-std=c++17", "-xc++"])]
    {
        let program = out.join(compiler);
        let mut cc = Command::new(compiler);
        cc.args(flags)
            .args(["-Wall", "-Wextra", "-Wpedantic", "-Wconversion", "-Werror", "-I"])
            .arg(root("include"));
        cc.arg(format!("-DHEADER=\"{}\"", header.display()))
            .arg(root("tests/c/without_library.c"))
            .arg("-o")
            .arg(&program);
        run(&mut cc);
        let file = std::fs::File::open(out.join("calls")).expect("just written");
        let said = String::from_utf8(run(Command::new(program).stdin(file)).stdout).expect("text");
        assert_eq!(said.lines().count(), calls.len());
        for (said, (line, code)) in said.lines().zip(&calls) {
            assert_eq!(
                said,
                format!("{} {} {}", code.domain().number(), code.native(), code.context()),
                "{line}"
            );
        }
    }
}

/// For a device without the client of NATS: the texts, and no table of them.
#[test]
fn the_text_of_an_err_line_has_the_number_that_rust_finds() {
    let out = scratch("header-err");
    written(&out, "nats_err", &named(definitions(), "nats_err"), With::default());
    let program = "#include \"nats_err.h\"\n#include <stdio.h>\n#include <string.h>\n\
        int main(void) {\n    char line[300];\n    while (fgets(line, sizeof line, stdin)) \
        printf(\"%d\\n\", (int)derrno_inline_nats_err(line, strlen(line)));\n    \
        return derrno_inline_nats_err(NULL, 3) != 0;\n}\n";
    std::fs::write(out.join("main.c"), program).expect("written");
    let mut gcc = Command::new("gcc");
    gcc.args([
        "-std=c99",
        "-g",
        "-Wall",
        "-Wextra",
        "-Werror",
        "-fsanitize=address,undefined",
        "main.c",
        "-o",
        "main",
    ]);
    run(gcc.current_dir(&out));
    let lines = derrno_tests::samples::err_lines();
    std::fs::write(out.join("lines"), lines.concat()).expect("written");
    let lines_file = std::fs::File::open(out.join("lines")).expect("there");
    let said = run(Command::new(out.join("main")).stdin(lines_file)).stdout;
    let expected: String =
        lines.iter().map(|line| format!("{}\n", derrno::nats_err::number(line.as_bytes()))).collect();
    assert_eq!(String::from_utf8_lossy(&said), expected);
}
