//! Tests loading custom code tables from CSV files.

use std::collections::BTreeSet;
use std::fmt::Write;
use std::process::Command;

use derrno::internal::Errno;
use derrno::{Advice, Effect, Kind, Lost, Origin, Severity};
use derrno_codes::{csv, custom};
use derrno_tests::random::Random;
use derrno_tests::workspace::{root, run, scratch, stdout};

const HEAD: &str = "domain,domain_number,native,name,kind,message\n";
const DRY: &str = "pump,0x81,1,DRY_RUN,busy,the pump runs dry; open the inlet\n";

/// Returns the error message for a file, or "nothing" if the file is accepted.
fn rejection(text: &[u8]) -> String {
    match csv::read("pump.csv", text) {
        Ok(_) => "nothing".to_owned(),
        Err(error) => error.to_string(),
    }
}

#[test]
fn an_invalid_row_is_rejected_at_its_line() {
    for (row, expected) in [
        (
            ",,1,OVERHEAT,busy,the motor is hot\n",
            "`OVERHEAT` has the same number as `DRY_RUN`",
        ),
        (",,2,OVERHEAT,busy,\n", "`OVERHEAT` has no message"),
        (",,2,,busy,the motor is hot\n", "the name is missing"),
        (
            ",,2,OVERHEAT,busy,above 80 \u{b0}C\n",
            "`OVERHEAT` has a character outside printable ASCII",
        ),
        (
            &format!(",,2,OVERHEAT,busy,{}\n", "x".repeat(201)),
            "`OVERHEAT` has a message of more than 200",
        ),
        (
            "pomp,17,1,DRY_RUN,busy,the pump runs dry\n",
            "domain number 17 is reserved",
        ),
    ] {
        let message = rejection(format!("{HEAD}{DRY}{row}").as_bytes());
        assert!(
            message.starts_with(&format!("pump.csv:3: {expected}")),
            "{row}: {message}"
        );
    }
    let long = format!("{HEAD}{}", DRY.replace("DRY_RUN", &"A".repeat(65_536)));
    assert_eq!(
        rejection(long.as_bytes()),
        "pump.csv:2: a name is longer than 65535 bytes; shorten it"
    );
    let twice = format!("{HEAD}{DRY},,2,DRY_RUN,busy,the motor is hot; let it cool down\n");
    let message = rejection(twice.as_bytes());
    assert_eq!(
        message,
        "pump.csv:3: the name `DRY_RUN` is already used in line 2; rename one"
    );
}

#[test]
fn a_code_cannot_have_both_an_instance_and_a_context() {
    let table = |first: &str, second: &str| {
        let text = format!(
            "domain,domain_number,name,kind,message,native,context,fields\n\
             pump,0x81,A,io,it failed,{first}\n,,B,io,it failed,{second}\n"
        );
        rejection(text.as_bytes())
    };
    for (first, second) in [("1,,n:instance", "1,3,"), ("1,,", "1,3,n:instance")] {
        let message = table(first, second);
        assert!(message.starts_with("pump.csv:3: `B` has both"), "{message}");
    }
    assert_eq!(table("1,,a b c d n:instance", "2,3,"), "nothing");
}

#[test]
fn an_invalid_cell_is_rejected_at_its_line() {
    let with = |columns: &str, cells: &str| {
        format!(
            "{},{columns}\npump,0x81,1,DRY_RUN,busy,the pump runs dry; open the inlet,{cells}\n",
            HEAD.trim()
        )
    };
    for (file, expected) in [
        (
            String::new(),
            "1: missing columns; add domain, domain_number, native, name, kind, message",
        ),
        (HEAD.to_owned(), "1: the file has no rows"),
        (
            with("color", "red"),
            "1: unknown column `color`; use domain, domain_number,",
        ),
        (with("effect,effect", ","), "1: duplicate column `effect`"),
        (
            with("effect", "perhaps"),
            "2: unknown effect `perhaps`; use one of none, not_applied, maybe_applied, applied",
        ),
        (
            with("origin", "moon"),
            "2: unknown origin `moon`; use one of ",
        ),
        (
            with("errno", "EMOON"),
            "2: unknown errno `EMOON`; use one of ",
        ),
        (
            with("status", "70000"),
            "2: invalid status `70000`; use a number from 0 to 65535",
        ),
        (
            with("status", "-1"),
            "2: invalid status `-1`; use a number from 0 to 65535",
        ),
        (with("closes", "perhaps"), "2: unknown closes `perhaps`"),
        (with("text", "z\u{fc}"), "2: invalid text \"z\u{fc}\""),
        (
            with("http", "404"),
            "2: http is `404`, but the other cells give `423`",
        ),
        (
            with("parent", "PumpError"),
            "2: custom codes cannot have exception classes",
        ),
        (
            with("raised_as", "PumpError"),
            "2: custom codes cannot have exception classes",
        ),
        (with("mentions", "all"), "2: unknown mentions `all`"),
        (
            with("effect", "none,more"),
            "2: the line has 8 cells, but the header has 7",
        ),
        (
            HEAD.to_owned() + &DRY.replace(",1,", ",0x1_,"),
            "2: invalid native `0x1_`; use a number from -2147483648 to",
        ),
        (
            HEAD.to_owned() + &DRY.replace(",1,", ",2147483648,"),
            "2: invalid native `2147483648`; use a number from",
        ),
        (
            HEAD.to_owned() + &DRY.replace(",1,", ",,"),
            "2: the native code is missing",
        ),
        (
            HEAD.to_owned() + &DRY.replace("busy", "bizzy"),
            "2: unknown kind `bizzy`; use one of ok, ",
        ),
        (
            HEAD.to_owned() + &DRY.replace("busy", ""),
            "2: the kind is missing",
        ),
        (
            HEAD.to_owned() + &DRY.replace("0x81", ""),
            "2: `pump` has no number",
        ),
        (
            HEAD.to_owned() + &DRY.replace("0x81", "256"),
            "2: invalid domain_number `256`; use a number from 128",
        ),
        (
            HEAD.to_owned() + &DRY.replace("pump,", ","),
            "2: the first row has no domain",
        ),
        (
            HEAD.to_owned() + DRY + &DRY.replace("0x81", "0x82"),
            "3: `pump` already has the number 129",
        ),
        (
            HEAD.to_owned() + DRY + &DRY.replace("pump,", "valve,"),
            "3: `pump` already has this domain number",
        ),
        (
            HEAD.to_owned() + DRY + &DRY.replace("pump,0x81", "valve,0x82") + DRY,
            "4: the rows of `pump` are not adjacent",
        ),
        (
            format!("{HEAD}\n\n{}", DRY.replace("busy", "bizzy")),
            "4: unknown kind `bizzy`",
        ),
    ] {
        let error = rejection(file.as_bytes());
        assert!(
            error.starts_with(&format!("pump.csv:{expected}")),
            "{file}: {error}\nexpected {expected}"
        );
    }
    // Spreadsheets on Windows write a byte order mark and CRLF line endings.
    let text = format!(
        "\u{feff}{HEAD}{DRY},,2,OVERHEAT,busy,the motor is hot; let it cool down\n,,3,DRY_RUN,busy,a; b\n"
    );
    let message = rejection(text.replace('\n', "\r\n").as_bytes());
    assert_eq!(
        message,
        "pump.csv:4: the name `DRY_RUN` is already used in line 2; rename one"
    );
    let latin = [HEAD.as_bytes(), b"p\xfcmp,0x81,1,DRY_RUN,busy,a; b\n"].concat();
    assert_eq!(
        rejection(&latin),
        "pump.csv:2: the line is not valid UTF-8; save the file as UTF-8"
    );
}

/// Returns a table that uses every verdict field value, extreme numbers, and strings that need
/// escaping in C.
fn exhaustive_table() -> String {
    let mut random = Random(17);
    let kinds: Vec<Kind> = (0..Kind::COUNT).map(Kind::from_number).collect();
    let mut file = "domain,domain_number,source,native,context,name,kind,message,advice,effect,severity,origin,lost,errno,\
                    status,aliases,text,closes,retired\n"
        .to_owned();
    let mut numbers: BTreeSet<i32> = (0..400)
        .map(|_| random.next() as i32 >> random.below(24))
        .collect();
    numbers.extend([i32::MIN, -1, 0, 1, i32::MAX]);
    for (i, native) in numbers.into_iter().enumerate() {
        let domain = if i == 0 {
            "every,0xfe,\"a \"\"test\"\" of \\ it\""
        } else {
            ",,"
        };
        let mut word = |names: Vec<&'static str>, at: usize| match random.below(3) {
            0 => String::new(),
            _ => names[at % names.len()].to_owned(),
        };
        let advice = word(Advice::ALL.iter().map(|one| one.name()).collect(), i);
        let effect = word(Effect::ALL.iter().map(|one| one.name()).collect(), i / 2);
        let severity = word(Severity::ALL.iter().map(|one| one.name()).collect(), i / 3);
        let origin = word(Origin::ALL.iter().map(|one| one.name()).collect(), i / 5);
        let lost = word(Lost::ALL.iter().map(|one| one.name()).collect(), i / 7);
        let errno = word(Errno::ALL.iter().map(|one| one.name()).collect(), i / 2);
        let rest = word(
            vec!["404,\"A {i}, B\",,,", ",,\"gone {x} \"\"y\"\"\",true,false"],
            i,
        )
        .replace("A {i}, B", &format!("ALSO {i}, TOO_{i}"));
        let rest = if rest.is_empty() {
            ",,,,".to_owned()
        } else {
            rest
        };
        let (kind, name) = (kinds[i % kinds.len()].name(), format!("N{i} \\ \"\"?\"\""));
        let message = "what \\ \"\"happened\"\" ??/ it's; do {this}";
        let _ = writeln!(
            file,
            "{domain},{native},,\"{name}\",{kind},\"{message}\",{advice},{effect},{severity},{origin},{lost},{errno},{rest}"
        );
    }
    file
}

#[test]
fn csv_table_and_its_c_header_return_the_same_verdicts() {
    let out = scratch("table-file");
    let domains = csv::read("every.csv", exhaustive_table().as_bytes())
        .unwrap_or_else(|error| panic!("{error}"));
    let [domain] = domains.as_slice() else {
        panic!("one domain")
    };
    let table = custom::table(domain);
    assert!(table.rows().len() > 300);
    let natives: Vec<i32> = table.rows().map(|row| row.native()).collect();
    let near = natives
        .iter()
        .flat_map(|native| (-2..3).map(move |by: i32| native.wrapping_add(by)));
    let near: BTreeSet<i32> = near.collect();
    let mut expected = String::new();
    for native in &near {
        let _ = writeln!(
            expected,
            "{native} {:#x}",
            table.verdict_in(*native, 0).bits()
        );
        assert_eq!(
            table.row(*native).is_some(),
            natives.contains(native),
            "{native}"
        );
    }
    for row in table.rows() {
        for name in row.aliases().chain([row.name()]) {
            assert_eq!(table.by_name(name), Some(row), "{name}");
            assert_eq!(table.by_name(format!("{name}_")), None);
        }
    }

    let lookup = format!(
        "#include <derrno/lookup.h>\n{}",
        derrno_codes::codegen::c::lookup(&derrno_tests::c::sources(), domain)
    );
    let header = derrno_codes::codegen::c::system_header(
        &derrno_tests::c::sources(),
        domain.name,
        &[domain],
        "",
        &lookup,
    )
    .expect("distinct names");
    std::fs::write(out.join("every.h"), header).expect("the file can be written");
    let numbers: Vec<String> = near.iter().map(|native| format!("{native}ll")).collect();
    let program = format!(
        "#include \"every.h\"\n#include <stdio.h>\nint main(void) {{\n    static const long long near[] = {{{}}};\n    \
         for (size_t i = 0; i < sizeof near / sizeof *near; i++)\n        \
         printf(\"%ld 0x%lx\\n\", (long)near[i], (unsigned long){}((int32_t)near[i]).bits);\n}}\n",
        numbers.join(", "),
        derrno_codes::codegen::c::lookup_name(domain)
    );
    std::fs::write(out.join("every.c"), program).expect("the file can be written");
    let mut gcc = Command::new("cc");
    gcc.args([
        "-std=c99",
        "-trigraphs",
        "-DDERRNO_VENDORED_EVERY",
        "-Wall",
        "-Wextra",
        "-Wpedantic",
        "-Werror",
        "-I",
    ])
    .arg(root("include"));
    run(gcc
        .arg(out.join("every.c"))
        .arg("-o")
        .arg(out.join("every")));
    assert_eq!(stdout(&mut Command::new(out.join("every"))), expected, "C");
}
