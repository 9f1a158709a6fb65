//! Compares the vendored C source with the library. `tests/suites/verify/vendor.rs` adds other
//! compilers, sanitizers and size limits.

use std::fmt::Write;
use std::fs;
use std::path::Path;
use std::process::Command;

use derrno::Kind;
use derrno_codes::codegen::vendor::{Options, Sources, generate};
use derrno_codes::{Definition, csv, custom, definitions};
use derrno_tests::c::{WARNINGS, vendor, vendor_exactly, vendored, write};
use derrno_tests::cargo::link_args;
use derrno_tests::conformance::Suite;
use derrno_tests::workspace::{read, root, run, scratch, stdout, tool};

fn library() -> Vec<String> {
    [format!("-I{}", root("include").display())]
        .into_iter()
        .chain(link_args())
        .collect()
}

#[test]
fn both_providers_conform() {
    let out = scratch("vendor-conformance");
    let suite = Suite::new(&out, &definitions().iter().collect::<Vec<_>>());
    let copy = vendored(&vendor_exactly(&out, "all --names --messages"));
    suite.compare(&suite.run("library", &library()), &suite.run("copy", &copy));
}

#[test]
fn a_bug_in_one_release_is_stated_in_the_header_and_beside_the_vendored_row() {
    let out = scratch("vendor-bug");
    let copy = vendor_exactly(&out, "dqlite");
    let source = fs::read_to_string(copy.join("derrno.c")).unwrap();
    let header = read("include/derrno/dqlite.h");
    for (text, line) in [
        (&header, "#define DERRNO_SQLITE_IOERR_NOT_LEADER "),
        (&source, "    DERRNO_ROW_(10250, ANY,"),
    ] {
        let before = text.split_once(line).expect(line).0.lines().rev();
        let mut comment = before.take_while(|line| line.starts_with("//"));
        assert!(comment.any(|line| line.contains("1.18.2")), "{line}");
    }
}

/// CSV cells that try to break out of a C string or comment. Each `#error` would fail the build if
/// it were treated as code.
const HOSTILE: [&str; 6] = [
    "*/ #error",
    "/* \"; #error \\",
    "??/",
    "a ??) \\\" {x} %s\\0",
    "{a}{b} }{",
    "\\",
];

#[test]
fn custom_tables_conform_whatever_their_cells_and_numbers() {
    let out = scratch("vendor-custom");
    let mut table =
        "domain,domain_number,native,context,name,kind,message,text,source\n".to_owned();
    for (i, cell) in HOSTILE
        .map(|cell| cell.replace('"', "\"\""))
        .iter()
        .enumerate()
    {
        let (native, source) = (i32::MIN + i as i32, if i == 0 { "*/ ??/ \\" } else { "" });
        let _ = writeln!(
            table,
            "hostile,0xe1,{native},0,\"A{i} {cell}\",busy,\"{cell}; {cell}\",,\"{source}\""
        );
        let _ = writeln!(
            table,
            ",,{native},255,\"A{i} {cell}\",io,it broke; fix it,\"{cell}\","
        );
    }
    // Add a table with a single row, a table that exactly fills an 8-bit index, and a table with
    // scattered numbers.
    for (domain, number, rows, step) in [
        ("single", 0xe2, 1, 1),
        ("full", 0xe3, 256, 1),
        ("wide", 0xe4, 1000, 0x3e37_79b1),
    ] {
        for i in 0..rows {
            let (native, kind) = (
                i32::wrapping_mul(i, step),
                Kind::from_number(2 + (i % 30) as u8),
            );
            let _ = writeln!(
                table,
                "{domain},{number},{native},0,E{i},{kind},it broke; fix it,text {i},"
            );
        }
    }
    write(&out, &[("codes*.csv", &table)]);
    let arguments = format!(
        "--table={} hostile single full wide --names --messages",
        out.join("codes*.csv").display()
    );
    let mut copy = vendored(&vendor_exactly(&out, &arguments));
    copy.push("-Wconversion".to_owned());
    let custom = custom::definitions();
    let domains = custom.iter().filter(|domain| domain.number >> 4 == 0xe);
    let domains: Vec<_> = domains.collect();
    assert_eq!(domains.len(), 4);
    let _ = Suite::new(&out, &domains).run("copy", &copy);
}

#[test]
fn custom_domain_cannot_use_a_path_or_a_reserved_name() {
    let sources = Sources::read(&root("")).expect("the C files");
    let attempt = |domain: &str, names: [&str; 2]| {
        let rows = format!(
            "{domain},0x81,1,{},io,it broke; fix it\n,,2,{},io,it broke; fix it\n",
            names[0], names[1]
        );
        let table = format!("domain,domain_number,native,name,kind,message\n{rows}");
        let custom: Vec<Definition> =
            csv::read("codes.csv", table.as_bytes()).map_err(|error| error.to_string())?;
        let options = Options {
            systems: vec![domain.to_owned()],
            ..Options::default()
        };
        generate(&options, &sources, definitions(), &custom)
    };
    assert!(attempt("pump", ["A", "B"]).is_ok());
    for domain in [
        "../pump",
        "a b",
        "Pump",
        "port",
        "tls",
        "sqlite",
        "all",
        "names",
        "derrno_kind",
    ] {
        assert!(
            attempt(domain, ["A", "B"]).is_err_and(|error| error.contains(domain)),
            "{domain}"
        );
    }
    assert!(attempt("pump", ["DRY_RUN", "dry-run"]).is_err_and(|error| error.contains("dry-run")));
}

/// Builds a program that includes `header` and evaluates `expression`, and returns the errors.
fn errors(out: &Path, header: &str, expression: &str, arguments: &[String]) -> String {
    let main = format!(
        "#include <derrno/{header}.h>\nstruct derrno_status c;\n\
         int main(void) {{ return !{expression}; }}\n"
    );
    write(out, &[("main.c", &main)]);
    let mut cc = Command::new("cc");
    cc.current_dir(out).arg("main.c").args(WARNINGS);
    let output = cc.args(arguments).output().expect("cc");
    assert_eq!(output.status.success(), output.stderr.is_empty());
    String::from_utf8_lossy(&output.stderr).into_owned()
}

#[test]
fn the_preprocessor_can_test_the_version() {
    let out = scratch("vendor-version");
    let program = format!(
        "#include <derrno.h>\n\
         #if DERRNO_VERSION_MAJOR != {} || DERRNO_VERSION_MINOR != {} || DERRNO_VERSION_PATCH != {}\n\
         #error the crate has another version\n\
         #endif\n",
        env!("CARGO_PKG_VERSION_MAJOR"),
        env!("CARGO_PKG_VERSION_MINOR"),
        env!("CARGO_PKG_VERSION_PATCH"),
    );
    write(&out, &[("version.c", &program)]);
    for headers in [root("include"), vendor_exactly(&out, "lwip")] {
        // Without -Wundef, a missing macro would count as 0.
        run(Command::new("cc")
            .args(["-fsyntax-only", "-Werror=undef", "-I"])
            .args([headers, out.join("version.c")]));
    }
}

#[test]
fn using_an_omitted_feature_fails_to_build() {
    let out = scratch("vendor-omissions");
    let copy = vendored(&vendor(&out, "lwip"));
    assert_eq!(
        errors(&out, "lwip", "derrno_lwip_classify(1).bits", &copy),
        ""
    );
    // The headers of an installed library may be on the include path too.
    let mixed = [&copy[..], &library()[..1]].concat();
    for (header, expression, missing) in [
        ("wifi", "DERRNO_DOMAIN_WIFI", "not vendored"),
        ("lwip", "derrno_name(c)", "derrno_name"),
        ("lwip", "derrno_message(c)", "derrno_message"),
        ("lwip", "derrno_ok().native", "derrno_ok"),
    ] {
        let errors = errors(&out, header, expression, &mixed);
        assert!(errors.contains(missing), "{expression}: {errors}");
    }
}

#[test]
fn the_header_of_a_custom_domain_does_not_build_with_the_library() {
    let out = scratch("vendor-custom-library");
    write(
        &out,
        &[(
            "valve.csv",
            "domain,domain_number,native,name,kind,message\nlone,0xd1,1,STUCK,io,it is stuck; free it\n",
        )],
    );
    let directory = vendor(
        &out,
        &format!("--table={} lone", out.join("valve.csv").display()),
    );
    let copy = vendored(&directory);
    assert_eq!(errors(&out, "lone", "derrno_classify(c).bits", &copy), "");
    let mixed = [&library(), &copy[..1]].concat();
    assert!(errors(&out, "lone", "derrno_classify(c).bits", &mixed).contains("derrno_classify"));
}

#[test]
fn a_complete_copy_defines_every_function_that_is_not_marked_library_only() {
    let copy = vendor_exactly(
        &scratch("vendor-complete"),
        "all --names --messages --retry",
    );
    let header = fs::read_to_string(copy.join("derrno.h")).expect("derrno.h");
    let systems = derrno_codes::codegen::c::systems(definitions());
    let names = systems.into_iter().chain(["../derrno", "retry_state"]);
    let library: String = names
        .map(|name| read(&format!("include/derrno/{name}.h")))
        .collect();
    let mut count = 0;
    for paragraph in library.split("\n\n") {
        let is_library_only = paragraph.replace("\n//", "").contains("Library only");
        let functions = paragraph
            .lines()
            .filter(|line| line.starts_with(char::is_alphabetic) && !line.starts_with("static"))
            .filter_map(|line| line.split_once('(')?.0.rsplit([' ', '*']).next());
        for name in functions.filter(|name| name.starts_with("derrno_")) {
            let declares =
                |line: &str| line.starts_with("DERRNO_API_") && line.contains(&format!("{name}("));
            assert_ne!(
                header.lines().any(declares),
                is_library_only,
                "{name}: define it in ffi/vendor, or mark it \"Library only\""
            );
            count += 1;
        }
    }
    assert!(count > 50, "only {count} declarations were found");
}

#[test]
fn the_default_copy_is_two_self_contained_files() {
    const MAX_LINES: usize = 3450;
    let out = scratch("vendor-default");
    vendor(&out, "lwip --cpp --log"); // none of this may remain
    let copy = vendor_exactly(&out, "dqlite --retry");
    assert_eq!(fs::read_dir(&copy).expect("the copy").count(), 2);
    let files =
        ["derrno.h", "derrno.c"].map(|name| fs::read_to_string(copy.join(name)).expect(name));
    let license = read("LICENSE");
    let copyright = license
        .lines()
        .find(|line| line.starts_with("Copyright"))
        .expect("a notice");
    assert!(files.iter().all(|text| text.contains(copyright)));
    let text = files.concat();
    for foreign in [
        "WSA",
        "ECONNRESET",
        "EAI_",
        "dqlitepy",
        "GetTickCount",
        "sqlite3_errmsg",
        "Library only",
        ".rs",
        ".md",
        "<derrno/",
        "core/",
    ] {
        assert!(!text.contains(foreign), "{foreign}");
    }
    let lines = text.lines().count();
    println!(
        "dqlite with the retry loop: {lines} lines, {} bytes",
        text.len()
    );
    assert!(lines <= MAX_LINES, "{lines} lines");
}

/// The generator writes the committed copy from the data files, and the tool from compiled tables.
#[test]
fn the_committed_copy_is_what_the_tool_writes() {
    let copy = vendor_exactly(
        &scratch("vendor-committed"),
        "dqlite --port=posix --port=windows --names --retry",
    );
    for name in ["derrno.h", "derrno.c"] {
        let written = fs::read_to_string(copy.join(name)).expect(name);
        let is_same = written == read(&format!("ffi/amalgamation/{name}"));
        assert!(is_same, "{name} is stale; run `cargo xtask generate`");
    }
}

/// Prints the kind of a custom code, and whether Kafka's success ends a request as done.
const COPY_USER: &str = r#"
#include <stdio.h>
void USER(void) {
    const struct derrno_status ok = derrno_from_native(KAFKA, 0);
    struct derrno_retry retry;
    DERRNO_RETRY(&retry, .operation = DERRNO_OP_READ) derrno_retry_report(&retry, ok);
    printf("%d %d\n", derrno_kind(derrno_classify(derrno_from_native(0x81, 1))),
           derrno_retry_outcome(&retry) == DERRNO_DONE);
}
"#;

#[test]
fn copies_and_the_library_link_together_and_give_their_own_answers() {
    let out = scratch("vendor-copies");
    let command = |program: &str, arguments: &str| {
        let mut command = Command::new(program);
        command.current_dir(&out).args(arguments.split(' '));
        command
    };
    let kafka = definitions()
        .iter()
        .find(|it| it.name == "kafka")
        .expect("a domain")
        .number;
    let user = |name: &str, header: &str| {
        let text =
            format!("#include {header}\n#define USER {name}\n#define KAFKA {kafka}{COPY_USER}");
        write(&out, &[(&format!("{name}.c"), &text)]);
    };
    // Like two versions, a and b differ only in one verdict. b and c are identical.
    let mut expected = String::new();
    for (name, system, kind) in [
        ("a", "pump", Kind::IO),
        ("b", "pump", Kind::BUSY),
        ("c", "pump", Kind::BUSY),
        ("d", "kafka", Kind::UNKNOWN),
    ] {
        let table = format!(
            "domain,domain_number,native,name,kind,message\npump,0x81,1,DRY,{kind},it is dry; fill it\n"
        );
        write(&out, &[("pump.csv", &table)]);
        let arguments = format!("vendor {system} --table pump.csv --retry --out {name}");
        run(&mut command(&tool().to_string_lossy(), &arguments));
        user(name, &format!("\"{name}/derrno.h\""));
        run(&mut command("cc", &format!("-c {name}.c {name}/derrno.c")));
        run(&mut command(
            "ar",
            &format!("rcs {name}.a {name}.o derrno.o"),
        ));
        let _ = writeln!(
            expected,
            "{} {}",
            kind.number(),
            u8::from(system == "kafka")
        );
    }
    user("e", "<derrno/retry.h>");
    let _ = writeln!(expected, "{} 1", Kind::UNKNOWN.number());
    let main = "void a(void), b(void), c(void), d(void), e(void);\n\
                int main(void) { a(), b(), c(), d(), e(); }\n";
    let mixed = "#include \"a/derrno.h\"\n#include \"b/derrno.h\"\n";
    write(&out, &[("main.c", main), ("mixed.c", mixed)]);
    for archives in [
        "a.a b.a c.a d.a",
        #[cfg(target_os = "linux")] // for GNU ld
        "-Wl,--whole-archive d.a c.a b.a a.a -Wl,--no-whole-archive",
    ] {
        run(command("cc", &format!("main.c e.c {archives}")).args(library()));
        assert_eq!(stdout(&mut Command::new(out.join("a.out"))), expected);
    }
    fs::copy(out.join("a/derrno.c"), out.join("b/stale.c")).expect("a copy");
    for arguments in ["-c mixed.c", "-c b/stale.c"] {
        let errors = command("cc", arguments).output().expect("cc").stderr;
        assert!(String::from_utf8_lossy(&errors).contains("another copy"));
    }
}

#[test]
#[cfg(target_os = "linux")] // for ELF
fn shared_library_does_not_export_vendored_symbols() {
    use object::{Object, ObjectSymbol};

    let out = scratch("vendor-exports");
    let copy = vendored(&vendor(&out, "dqlite --names --messages --retry --log"));
    write(
        &out,
        &[(
            "user.c",
            "#include <derrno.h>\nconst char *user(void) { return derrno_version(); }\n",
        )],
    );
    run(Command::new("cc")
        .current_dir(&out)
        .args(["-shared", "-fPIC", "user.c", "-o", "user.so"])
        .args(copy));
    let bytes = fs::read(out.join("user.so")).expect("the library");
    let file = object::File::parse(&*bytes).expect("an ELF file");
    let exports = file
        .dynamic_symbols()
        .filter(|symbol| symbol.is_definition())
        .filter_map(|symbol| symbol.name().ok());
    assert_eq!(
        exports
            .filter(|name| !name.starts_with('_'))
            .collect::<Vec<_>>(),
        ["user"]
    );
}
