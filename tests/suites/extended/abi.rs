//! Compares the C ABI with two snapshots. The error codes are in codes.txt.
//!
//! abi.txt lists what is stable: exported and inline functions, and the structs and constants that
//! they take or return. abi-internal.txt lists the functions that only derrno's headers call.
//!
//! Clang reads the headers, and a C program prints the layouts and values for x86-64. Additions are
//! recorded with `DERRNO_GENERATE=write`. Any other change to the stable ABI is rejected. One to the
//! internal ABI needs a new soname, because the dynamic linker binds functions lazily: a program
//! whose symbol is gone would start, and then die in its first retry loop.

use std::collections::BTreeSet;
use std::process::Command;

use derrno_tests::block::write_mode;
use derrno_tests::c::{archive, compile, write};
use derrno_tests::headers;
use derrno_tests::workspace::{library, read, root, scratch, stdout};
use serde_json::Value;

const STABLE: &str = "tests/data/snapshots/abi.txt";
const INTERNAL: &str = "tests/data/snapshots/abi-internal.txt";

/// The structs that may grow, because every function that takes one also takes its size.
const EXTENSIBLE: [&str; 2] = ["derrno_decoded", "derrno_row"];

/// The macros whose values cross the boundary to the library, by the word after `DERRNO_`.
const SHARED_MACROS: &str = "KIND ADVICE EFFECT SEVERITY ORIGIN LOST DOUBT UNLISTED FACT OP DOMAIN \
                             ROW DECODED POLL RETRY JOURNAL";

fn children<'a>(node: &'a Value, kind: &'a str) -> impl Iterator<Item = &'a Value> {
    let all = node["inner"].as_array().into_iter().flatten();
    all.filter(move |child| child["kind"] == kind)
}

fn name_of(node: &Value) -> &str {
    node["name"].as_str().unwrap_or_default()
}

fn type_of(node: &Value) -> String {
    let spelling = node["type"]["qualType"].as_str().expect("it has a type");
    spelling.replace("_Bool", "bool") // depends on the version of Clang
}

/// Returns the C statements that print the layout of a struct.
fn layout(record: &Value) -> String {
    let name = name_of(record);
    let rule = if EXTENSIBLE.contains(&name) {
        "grows"
    } else {
        "fixed"
    };
    let mut code = format!(
        "printf(\"struct {name} {rule} size %zu align %zu\\n\",
                sizeof(struct {name}), _Alignof(struct {name}));\n"
    );
    for field in children(record, "FieldDecl") {
        let (kind, field) = (type_of(field), name_of(field));
        code += &format!(
            "printf(\"field {name} at %zu size %zu: {kind} {field}\\n\",
                    offsetof(struct {name}, {field}), sizeof(((struct {name} *)0)->{field}));\n"
        );
    }
    code
}

/// Returns the expression to pin for a line of `clang -dM`, if the library depends on that macro.
fn shared_macro(line: &str) -> Option<String> {
    let (name, value) = line.strip_prefix("#define ")?.split_once(' ')?;
    let group = name.strip_prefix("DERRNO_")?.split('_').next()?;
    let is_shared =
        SHARED_MACROS.split(' ').any(|word| word == group) || name == "DERRNO_HTTP_STATUS_OFFSET";
    if value.starts_with("DERRNO_CONTEXT_(") {
        return Some(format!("{name}.number"));
    }
    (is_shared && !value.is_empty()).then(|| name.replace("(slots)", "(16)"))
}

/// Returns a line for each adapter in `include/derrno/client`. Clang could read those headers only
/// if every client library were installed.
fn client_adapters() -> Vec<String> {
    let mut lines = Vec::new();
    for header in headers::all().iter().filter(|it| it.contains("/client/")) {
        let text = read(&format!("include/{header}"));
        let start = "\nstatic inline struct derrno_status derrno_from_";
        for definition in text.split(start).skip(1) {
            let mut parts = definition.split(['(', ')']);
            let (name, parameters) = (parts.next().expect("a name"), parts.next().expect("a list"));
            let is_in_name = |c: char| c.is_ascii_alphanumeric() || c == '_';
            let types = parameters.split(',');
            let types = Vec::from_iter(types.map(|it| it.trim_end_matches(is_in_name).trim()));
            let types = types.join(", ");
            lines.push(format!(
                "inline derrno_from_{name}: struct derrno_status ({types})"
            ));
        }
    }
    lines
}

/// Returns whether only the internal functions depend on a constant.
fn is_internal(constant: &str) -> bool {
    let prefixes = "STOP_ POLL_ JOURNAL_ FOUND NOT_FOUND RULED_OUT UNREACHABLE PENDING";
    let mut prefixes = prefixes.split(' ');
    prefixes.any(|prefix| constant.starts_with(&format!("DERRNO_{prefix}")))
}

/// Returns the lines of the stable and of the internal snapshot.
fn snapshot_lines() -> [Vec<String>; 2] {
    let out = scratch("abi");
    let systems = derrno_codes::codegen::c::systems(derrno_codes::definitions());
    let headers = systems.into_iter().chain(["log", "retry_state"]);
    let includes = String::from_iter(headers.map(|name| format!("#include <derrno/{name}.h>\n")));
    write(&out, &[("all.h", &includes)]);
    let clang = |flags: &[&str]| {
        let mut clang = Command::new("clang");
        stdout(
            clang
                .args(flags)
                .arg("-I")
                .arg(root("include"))
                .arg(out.join("all.h")),
        )
    };
    let tree = clang(&["-fsyntax-only", "-Xclang", "-ast-dump=json"]);
    let tree: Value = serde_json::from_str(&tree).expect("Clang prints JSON");
    let own = |kind| children(&tree, kind).filter(|node| name_of(node).starts_with("derrno_"));

    let exported = crate::c::exported_functions();
    let suffix = format!("_internal{}", headers::internal_revision());
    let (mut stable, mut internal) = (BTreeSet::from_iter(client_adapters()), BTreeSet::new());
    for node in own("FunctionDecl") {
        let (name, signature) = (name_of(node), type_of(node));
        if let Some(name) = name.strip_suffix(&suffix) {
            internal.insert(format!("function {name}: {signature}"));
        } else if exported.contains(name) {
            stable.insert(format!("function {name}: {signature}"));
        } else if !name.ends_with('_') && !name.starts_with("derrno_log_") {
            stable.insert(format!("inline {name}: {signature}"));
        }
    }
    let linked = stable
        .union(&internal)
        .filter(|line| line.starts_with("function "));
    assert_eq!(linked.count(), exported.len());

    let variants = own("EnumDecl").flat_map(|node| children(node, "EnumConstantDecl"));
    let mut constants = BTreeSet::from_iter(variants.map(|node| name_of(node).to_owned()));
    constants.extend(clang(&["-dM", "-E"]).lines().filter_map(shared_macro));

    let mut structs = Vec::from_iter(own("RecordDecl"));
    structs.retain(|node| node["completeDefinition"] == true);
    let revision = headers::internal_revision().to_string();
    let parts = [
        (stable, "DERRNO_ABI_VERSION", false),
        (internal, &revision, true),
    ];
    parts.map(|(functions, version, wants_internal)| {
        // A struct that both kinds of function use is stable.
        let prototypes = String::from_iter(functions.iter().map(String::as_str));
        let used = structs.extract_if(.., |node| prototypes.contains(name_of(node)));
        let mut code = String::from_iter(used.map(layout));
        for name in constants
            .iter()
            .filter(|it| is_internal(it) == wants_internal)
        {
            code += &format!("printf(\"constant {name} %lld\\n\", (long long){name});\n");
        }
        let program = format!(
            "{includes}#include <stdio.h>
            int main(void) {{ printf(\"abi %d\\n\", {version});\n{code}}}\n"
        );
        write(&out, &[("abi.c", &program)]);
        let program = compile(&out, &out.join("abi.c"), "c11", "clang", &["-std=c11"], &[]);
        let printed = stdout(&mut Command::new(program));
        printed.lines().map(String::from).chain(functions).collect()
    })
}

/// Returns the struct's name if the line describes a struct that may grow.
fn growing(line: &str) -> Option<&str> {
    let (name, rest) = line.strip_prefix("struct ")?.split_once(' ')?;
    rest.starts_with("grows ").then_some(name)
}

/// Returns whether the line describes an array of reserved bytes.
fn is_reserved(line: &str) -> bool {
    line.starts_with("field ") && line.ends_with("] reserved")
}

/// Returns the number after `word`, as in `size 8` or `at 16`.
fn number(line: &str, word: &str) -> usize {
    let number = line
        .split(&format!(" {word} "))
        .nth(1)
        .and_then(|rest| rest.split([' ', ':']).next());
    number.and_then(|number| number.parse().ok()).unwrap_or(0)
}

/// Returns the changes that would break an existing binary, unless the number in the first line
/// has increased.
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
fn the_abi_only_grows() {
    let [stable, internal] = snapshot_lines();
    assert_eq!(stable[0], "abi 1", "the stable ABI has no other version");
    let mut readelf = Command::new("readelf");
    let dynamic = stdout(readelf.arg("-d").arg(library().join("libderrno.so")));
    assert!(
        dynamic.contains(&format!(
            "[libderrno.so.{}]",
            headers::internal_revision() - 1
        )),
        "the soname must change together with the number in DERRNO_INTERNAL_()"
    );
    let new_revision = "keep the old function and add one with a new name, or increase the soname \
                        and the number in DERRNO_INTERNAL_() and in ffi/src/lib.rs";
    let revert = "revert the change, unless the soname or an adapter's library has changed";
    check(STABLE, &stable, revert);
    check(INTERNAL, &internal, new_revision);
}

fn check(file: &str, current: &[String], advice: &str) {
    let snapshot = read(file);
    let snapshot: Vec<&str> = snapshot.lines().collect();
    let breaking_changes = breaking_changes(&snapshot, current);
    assert!(
        breaking_changes.is_empty(),
        "existing binaries would break; {advice}:\n{}",
        breaking_changes.join("\n")
    );
    if write_mode() {
        let text = current.join("\n") + "\n";
        return std::fs::write(root(file), text).expect("the snapshot can be written");
    }
    let new = Vec::from_iter(
        current
            .iter()
            .filter(|line| !snapshot.contains(&line.as_str())),
    );
    assert!(
        new.is_empty(),
        "record these with DERRNO_GENERATE=write: {new:#?}"
    );
}

#[test]
fn with_headers_of_another_revision_only_the_stable_functions_link() {
    let out = scratch("abi-revision");
    let other = read("include/derrno.h").replace("##_internal", "##_internal9");
    let retry = "struct derrno_retry r; DERRNO_RETRY(&r, .operation = DERRNO_OP_READ) break;";
    let log = "struct derrno_frame frame; derrno_log_peek(&frame);";
    for (body, is_stable) in [
        ("derrno_classify(derrno_ok());", true),
        (retry, false),
        (log, false),
    ] {
        let program = format!(
            "#include <derrno/log.h>\n#include <derrno/retry.h>\nDERRNO_LOG_DEFINE(4);\n\
             int main(void) {{ {body} }}\n"
        );
        write(&out, &[("other/derrno.h", &other), ("main.c", &program)]);
        let links = |first: &str| {
            let mut cc = Command::new("cc");
            cc.current_dir(&out)
                .args(["-O1", "-fwhole-program", first, "-I"]);
            let output = cc
                .arg(root("include"))
                .arg("main.c")
                .args(archive())
                .output();
            output.expect("cc runs").status.success()
        };
        assert!(links("-I."), "{body}");
        assert_eq!(links("-Iother"), is_stable, "{body}");
    }
}

/// The library copies such a struct as bytes, so a field that later took the place of padding would
/// receive uninitialized memory from an older library.
#[test]
fn a_struct_that_may_grow_has_no_padding() {
    let snapshot = read(STABLE);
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
        "field derrno_row at 4 size 4: uint8_t[4] reserved",
    ];
    for (at, changes) in [(4, 0), (0, 1)] {
        let added = format!("field derrno_row at {at} size 4: int32_t added");
        let new = [start[0].to_owned(), start[1].to_owned(), added];
        assert_eq!(breaking_changes(&old, &new).len(), changes);
    }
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
