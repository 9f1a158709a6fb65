//! Compares the C ABI with tests/data/snapshots/abi.txt. The ABI consists of the layout of every
//! struct, and the prototypes and constants that the headers share with the library. The error code
//! constants are in codes.txt.
//!
//! A C program for x86-64 prints the layouts. `cargo xtask generate` appends new lines; any other
//! change is rejected unless `DERRNO_ABI_VERSION` in ffi/src/names.rs increases.

use std::collections::BTreeMap;
use std::process::Command;

use derrno_tests::block::write_mode;
use derrno_tests::workspace::{read, root, run, scratch, stdout};

const FILE: &str = "tests/data/snapshots/abi.txt";

/// Returns the headers that declare linked functions, without the inline lookups and multi-line
/// macros.
fn headers() -> String {
    let mut text = read("include/derrno.h").replace("\\\n", "");
    text += &read("include/derrno/retry_state.h");
    // Most of log.h is inline code. Only its structs, its sizes and the journal's functions are
    // shared with the library.
    let (mut in_struct, mut in_prototype) = (false, false);
    for line in read("include/derrno/log.h").lines() {
        in_struct |= line.starts_with("struct ") && line.ends_with('{');
        let is_linked = [
            "void derrno_journal_",
            "bool derrno_journal_",
            "uint32_t derrno_journal_",
            "void derrno_log_encode",
            "#define DERRNO_JOURNAL_",
        ];
        in_prototype |= is_linked.iter().any(|start| line.starts_with(start));
        if in_struct || in_prototype {
            text += &format!("{line}\n");
        }
        in_prototype &= line.ends_with(',');
        in_struct &= line != "};";
    }
    for system in derrno_codes::codegen::c::systems(derrno_codes::definitions()) {
        let header = read(&format!("include/derrno/{system}.h")).replace("\\\n", "");
        let (constants, rest) = header
            .split_once("// BEGIN lookup")
            .expect("the header has lookups");
        text += constants;
        text += rest.split_once("// END lookup").expect("the lookups end").1;
    }
    text
}

/// The fields of a C struct.
struct Struct {
    fields: Vec<Declaration>,
}

/// A field or parameter, split into its type, name and array suffix.
struct Declaration {
    kind: String,
    name: String,
    array: String,
}

/// Parses a declaration such as `const uint8_t *data` or `uint32_t args[4]`.
fn declared(text: &str) -> Declaration {
    let (text, array) = match text.find('[') {
        Some(at) => text.split_at(at),
        None => (text, ""),
    };
    let at = text.rfind([' ', '*']).map_or(0, |at| at + 1);
    Declaration {
        kind: text[..at].trim().into(),
        name: text[at..].into(),
        array: array.into(),
    }
}

/// The declarations in a header.
#[derive(Default)]
struct Header {
    structs: BTreeMap<String, Struct>,
    /// The prototype of each linked function, by name.
    functions: BTreeMap<String, String>,
    inlines: BTreeMap<String, String>,
    defines: Vec<String>,
}

fn header(text: &str) -> Header {
    let mut header = Header::default();
    let mut open = String::new();
    let mut in_codes = false;
    let mut lines = text.lines();
    while let Some(line) = lines.next() {
        let code = line.split("//").next().unwrap_or_default().trim();
        in_codes = line.starts_with("// Codes of ") || in_codes && !line.is_empty();
        if let Some(define) = line.strip_prefix("#define DERRNO_") {
            // The version changes with each release, and verdicts may be corrected.
            if !in_codes
                && !define.ends_with("_H")
                && define != "H"
                && !["SYSTEM_", "VERSION ", "VERDICT_"]
                    .iter()
                    .any(|not| define.starts_with(not))
            {
                let words: Vec<&str> = code.split_whitespace().skip(1).collect();
                header.defines.push(words.join(" "));
            }
        } else if let Some(inline) = code.strip_prefix("static inline ") {
            let mut inline = inline.to_owned();
            while !inline.contains('{') {
                inline = format!("{inline} {}", lines.next().expect("a body").trim());
            }
            let prototype = inline.split(" {").next().expect("a body");
            header
                .inlines
                .insert(function_name(prototype).into(), prototype.into());
            if !inline.ends_with('}') {
                lines.by_ref().find(|line| *line == "}");
            }
        } else if line.starts_with("//") || line.starts_with("__attribute__") {
            continue;
        } else if code.starts_with(['#', '}']) && open.is_empty() || code.starts_with("extern") {
            // Not a declaration.
        } else {
            open += &format!(" {code}");
            let (whole, is_struct) = (
                open.trim(),
                open.trim().starts_with("struct") && open.contains('{'),
            );
            if is_struct && whole.ends_with("};") {
                let (name, rest) = whole["struct ".len()..]
                    .split_once(" {")
                    .expect("a struct has a body");
                let fields = rest.trim_end_matches("};").split(';').map(str::trim);
                let fields = fields
                    .filter(|field| !field.is_empty())
                    .map(declared)
                    .collect();
                header.structs.insert(name.into(), Struct { fields });
            } else if !is_struct && whole.ends_with(';') {
                let prototype = whole
                    .trim_end_matches(';')
                    .split_whitespace()
                    .collect::<Vec<_>>()
                    .join(" ");
                if prototype.contains('(') {
                    header
                        .functions
                        .insert(function_name(&prototype).into(), prototype);
                }
            } else if !whole.is_empty() {
                continue;
            }
            open.clear();
        }
    }
    header
}

/// Returns the function name in a prototype.
fn function_name(prototype: &str) -> &str {
    let before = prototype.split('(').next().unwrap_or_default();
    before.rsplit([' ', '*']).next().unwrap_or_default()
}

/// Returns the parameters of a prototype.
fn parameters(prototype: &str) -> Vec<Declaration> {
    let inside = prototype
        .split_once('(')
        .map_or("", |(_, rest)| rest.trim_end_matches(')'));
    inside.split(", ").map(declared).collect()
}

/// Returns the reason why a struct can never grow, or `None` if every function that takes the
/// struct also takes its size.
///
/// The size of a parameter `out` is passed as `size_t out_size`, and the size of an array element
/// as `size_t stride`.
fn fixed(name: &str, header: &Header) -> Option<String> {
    let pointer = |kind: &str| kind.trim_start_matches("const ") == format!("struct {name} *");
    for (function, prototype) in &header.functions {
        let parameters = parameters(prototype);
        for one in parameters.iter().filter(|one| pointer(&one.kind)) {
            let size = format!("{}_size", one.name);
            if !parameters
                .iter()
                .any(|other| other.name == size || other.name == "stride")
            {
                return Some(format!("{function}() does not take its size"));
            }
        }
        let value = |kind: &str| kind == format!("struct {name}");
        let returned = prototype
            .split(function.as_str())
            .next()
            .unwrap_or_default()
            .trim();
        if value(returned) || parameters.iter().any(|one| value(&one.kind)) {
            return Some(format!("{function}() passes it by value"));
        }
    }
    let holds = |other: &&Struct| {
        other
            .fields
            .iter()
            .any(|field| field.kind == format!("struct {name}"))
    };
    header
        .structs
        .values()
        .find(holds)
        .map(|_| "another struct contains it".to_owned())
}

/// Returns the lines of the snapshot.
fn snapshot_lines(header: &Header, version: u32) -> Vec<String> {
    let mut program = String::from(
        "#include <derrno/log.h>\n#include <derrno/retry_state.h>\n#include <stdio.h>\n#define S struct\nint main(void) {\n",
    );
    for (name, one) in &header.structs {
        let rule = if fixed(name, header).is_some() {
            "fixed"
        } else {
            "grows"
        };
        program += &format!(
            "    printf(\"struct {name} {rule} size %zu align %zu\\n\", sizeof(S {name}), _Alignof(S {name}));\n"
        );
        for Declaration {
            kind,
            name: field,
            array,
        } in &one.fields
        {
            program += &format!(
                "    printf(\"field {name} at %zu size %zu: {kind} {field}{array}\\n\", offsetof(S {name}, {field}), \
                 sizeof(((S {name} *)0)->{field}));\n"
            );
        }
    }
    program += "    return 0;\n}\n";
    let out = scratch("lock-abi");
    std::fs::write(out.join("abi.c"), program).expect("the program can be written");
    let mut compile = Command::new("cc");
    compile
        .args(["-std=c11", "-Wall", "-Wextra", "-Werror", "-o"])
        .arg(out.join("abi"))
        .arg(out.join("abi.c"));
    run(compile.arg("-I").arg(root("include")));
    let mut lines = vec![format!("abi {version}")];
    lines.extend(
        stdout(&mut Command::new(out.join("abi")))
            .lines()
            .map(str::to_owned),
    );
    lines.extend(
        header
            .functions
            .values()
            .map(|prototype| format!("function {prototype}")),
    );
    lines.extend(
        header
            .inlines
            .values()
            .map(|prototype| format!("inline {prototype}")),
    );
    lines.extend(
        header
            .defines
            .iter()
            .map(|define| format!("constant {define}")),
    );
    lines
}

/// Returns the struct's name if the line describes a struct that may grow.
fn growing(line: &str) -> Option<&str> {
    let (name, rest) = line.strip_prefix("struct ")?.split_once(' ')?;
    rest.starts_with("grows ").then_some(name)
}

/// Returns whether the line describes an array of reserved bytes.
fn is_reserved(line: &str) -> bool {
    line.starts_with("field ") && line.contains(" reserved[")
}

/// Returns the number after `word`, as in `size 8` or `at 16`.
fn number(line: &str, word: &str) -> usize {
    let number = line
        .split(&format!(" {word} "))
        .nth(1)
        .and_then(|rest| rest.split([' ', ':']).next());
    number.and_then(|number| number.parse().ok()).unwrap_or(0)
}

/// Returns the changes that would break an existing binary, unless the ABI version has increased.
///
/// An extensible struct may get larger and may gain fields after its previous end, or in place of
/// its final `reserved` bytes.
fn breaking_changes(snapshot: &[&str], current: &[String]) -> Vec<String> {
    let current: Vec<&str> = current.iter().map(String::as_str).collect();
    let known = |lines: &[&str], line: &str| lines.contains(&line);
    let version = |lines: &[&str]| {
        lines
            .iter()
            .find_map(|line| line.strip_prefix("abi ")?.parse::<u32>().ok())
            .unwrap_or(0)
    };
    if version(&current) > version(snapshot) {
        return Vec::new();
    }
    let grown = |line: &str| {
        let same = |other: &&str| {
            growing(other) == growing(line) && number(other, "size") >= number(line, "size")
        };
        growing(line).is_some() && current.iter().any(same)
    };
    let gone = snapshot
        .iter()
        .filter(|line| !known(&current, line) && !grown(line) && !is_reserved(line));
    let gone = gone.map(|line| format!("no longer true: {line}"));
    let inside = |line: &str| {
        let name = line
            .strip_prefix("field ")
            .and_then(|rest| rest.split(' ').next());
        let before = snapshot.iter().find(|line| {
            name.is_some()
                && line
                    .strip_prefix("struct ")
                    .and_then(|rest| rest.split(' ').next())
                    == name
        });
        let reserved = snapshot
            .iter()
            .find(|line| is_reserved(line) && line.split(' ').nth(1) == name);
        before.is_some_and(|before| {
            let free = reserved.map_or(number(before, "size"), |line| number(line, "at"));
            growing(before).is_none() || number(line, "at") < free
        })
    };
    let new = current
        .iter()
        .filter(|line| !known(snapshot, line) && inside(line));
    gone.chain(new.map(|line| format!("not at the end: {line}")))
        .collect()
}

#[test]
fn generated_abi_snapshot_only_grows() {
    let header = header(&headers());
    let version = header
        .defines
        .iter()
        .find_map(|define| define.strip_prefix("DERRNO_ABI_VERSION "));
    let version = version
        .and_then(|number| number.parse().ok())
        .expect("derrno.h has DERRNO_ABI_VERSION");
    let current = snapshot_lines(&header, version);
    let snapshot = if root(FILE).exists() {
        read(FILE)
    } else {
        String::new()
    };
    let snapshot: Vec<&str> = snapshot.lines().collect();
    let breaking_changes = breaking_changes(&snapshot, &current);
    assert!(
        breaking_changes.is_empty(),
        "existing binaries would break, and DERRNO_ABI_VERSION in ffi/src/names.rs is still {version}. \
         Revert the change, or increase the version and run `cargo xtask generate`:\n{}",
        breaking_changes.join("\n")
    );
    if write_mode() {
        // Existing lines keep their order, so that a diff shows only the additions.
        let kept = snapshot
            .iter()
            .copied()
            .filter(|line| current.iter().any(|one| one == line));
        let new = current
            .iter()
            .map(String::as_str)
            .filter(|line| !snapshot.contains(line));
        let text = kept
            .chain(new)
            .map(|line| format!("{line}\n"))
            .collect::<String>();
        std::fs::write(root(FILE), text).expect("the snapshot can be written");
        return;
    }
    let new: Vec<&String> = current
        .iter()
        .filter(|line| !snapshot.contains(&line.as_str()))
        .collect();
    assert!(
        new.is_empty(),
        "{} new lines in the ABI, such as `{}`: pin them with `cargo xtask generate`",
        new.len(),
        new[0]
    );
    assert!(
        header.structs.len() >= 4 && header.functions.len() > 40,
        "too few declarations were found"
    );
}

/// The library copies such a struct as bytes, so a field that later took the place of padding would
/// receive uninitialized memory from an older library.
#[test]
fn a_struct_that_may_grow_has_no_padding() {
    let snapshot = read(FILE);
    let structs: Vec<_> = snapshot
        .lines()
        .filter_map(|line| Some((growing(line)?, line)))
        .collect();
    assert!(structs.len() >= 2, "{structs:?}");
    for (name, line) in structs {
        let fields = snapshot
            .lines()
            .filter(|line| line.starts_with(&format!("field {name} ")));
        let bytes: usize = fields.map(|line| number(line, "size")).sum();
        assert_eq!(bytes, number(line, "size"), "{name}");
    }
}

#[test]
fn a_new_field_may_take_the_place_of_reserved_bytes() {
    let start = ["abi 1", "struct derrno_row grows size 8 align 4"];
    let old = [
        start[0],
        start[1],
        "field derrno_row at 4 size 4: uint8_t reserved[4]",
    ];
    for (at, changes) in [(4, 0), (0, 1)] {
        let added = format!("field derrno_row at {at} size 4: int32_t added");
        let new = [start[0].to_owned(), start[1].to_owned(), added];
        assert_eq!(breaking_changes(&old, &new).len(), changes);
    }
}

const SMALL: &str = "\
#define DERRNO_ABI_VERSION 1
// May grow at its end.
struct derrno_row {
  // The number.
  int32_t native;
};
// Never grows.
struct derrno_state {
  uint32_t words[4];
  const char *name;
};
size_t derrno_rows(struct derrno_row *out, // a comment
                   size_t stride);
void derrno_state_step(struct derrno_state *state);
";

#[test]
fn header_parser_finds_every_declaration() {
    let small = header(SMALL);
    assert_eq!(
        small.functions["derrno_rows"],
        "size_t derrno_rows(struct derrno_row *out, size_t stride)"
    );
    assert_eq!(small.structs["derrno_state"].fields[0].array, "[4]");
    assert_eq!(small.structs["derrno_state"].fields[1].kind, "const char *");
    assert!(fixed("derrno_row", &small).is_none());
    assert_eq!(
        fixed("derrno_state", &small).as_deref(),
        Some("derrno_state_step() does not take its size")
    );
    // tests/suites/extended/c.rs compares the declared functions with the library's symbols.
    let whole = header(&headers());
    let text = headers();
    for name in whole.functions.keys().chain(whole.inlines.keys()) {
        assert!(
            name.starts_with("derrno_") && text.contains(&format!("{name}(")),
            "{name}"
        );
    }
    // A function that returns a struct also starts with `struct`, but its line does not open a
    // body.
    let declared = text
        .lines()
        .filter(|line| line.starts_with("struct derrno_") && line.ends_with('{'));
    assert_eq!(declared.count(), whole.structs.len());
}

#[test]
fn breaking_change_is_rejected_unless_the_abi_version_increases() {
    let old = [
        "abi 1",
        "struct derrno_row grows size 8 align 4",
        "field derrno_row at 0 size 4: int32_t native",
        "struct derrno_state fixed size 16 align 4",
        "function int f(int a)",
        "constant DERRNO_A 1",
    ];
    let with = |line: usize, text: &str| {
        let mut lines = old.map(str::to_owned).to_vec();
        lines[line] = text.to_owned();
        lines
    };
    assert_eq!(breaking_changes(&old, &old.map(str::to_owned)), [""; 0]);
    assert_eq!(
        breaking_changes(
            &old,
            &[
                &old.map(str::to_owned)[..],
                &["function int g(void)".to_owned()]
            ]
            .concat()
        ),
        [""; 0]
    );
    assert_eq!(
        breaking_changes(&old, &with(1, "struct derrno_row grows size 12 align 4")),
        [""; 0],
        "a field at the end"
    );
    let and = |new: &str| [&old.map(str::to_owned)[..], &[new.to_owned()]].concat();
    assert_eq!(
        breaking_changes(&old, &and("function int g(void)")),
        [""; 0]
    );
    assert_eq!(
        breaking_changes(&old, &and("field derrno_row at 8 size 4: int32_t b")),
        [""; 0]
    );
    for inside in [
        "field derrno_row at 4 size 4: int32_t b",
        "field derrno_state at 16 size 4: int32_t b",
    ] {
        assert_eq!(
            breaking_changes(&old, &and(inside)),
            [format!("not at the end: {inside}")]
        );
    }
    for (line, text) in [
        (1, "struct derrno_row grows size 4 align 4"),
        (1, "struct derrno_row fixed size 12 align 4"),
        (2, "field derrno_row at 4 size 4: int32_t native"),
        (2, "field derrno_row at 0 size 4: uint32_t native"),
        (3, "struct derrno_state fixed size 20 align 4"),
        (4, "function int f(int a, int b)"),
        (5, "constant DERRNO_A 2"),
    ] {
        assert!(
            breaking_changes(&old, &with(line, text))
                .contains(&format!("no longer true: {}", old[line])),
            "{text}"
        );
        let mut raised = with(line, text);
        raised[0] = "abi 2".to_owned();
        assert_eq!(breaking_changes(&old, &raised), [""; 0], "{text}");
    }
}
