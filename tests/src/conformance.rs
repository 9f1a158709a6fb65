//! The conformance suite for the C API: a list of calls for which both providers (the library and
//! the vendored source) must return the same results.
//!
//! `tests/c/conformance.c` makes the calls. Lookups and text rules are compared with the Rust API.
//! libderrno's adapters are themselves the Rust implementation, so adapters are checked by
//! comparing the providers with each other.

use std::collections::BTreeSet;
use std::fs::File;
use std::path::{Path, PathBuf};
use std::process::Command;

use derrno::{Domain, Status};
use derrno_codes::{Definition, Space};

use crate::c::{WARNINGS, write};
use crate::random::Random;
use crate::workspace::{root, run, stdout};

/// A string argument, or NULL.
type Text = Option<String>;

#[derive(Debug)]
struct Call {
    /// Selects a `case` in `call()` in the C program.
    operation: char,
    numbers: [i64; 3],
    strings: [Text; 3],
    /// The expected prefix of the output line.
    expected: String,
}

/// The list of calls for a set of domains.
pub struct Suite {
    directory: PathBuf,
    calls: Vec<Call>,
}

impl Suite {
    /// Prepares the calls in `directory`. Custom domains must be registered.
    #[must_use]
    pub fn new(directory: &Path, domains: &[&Definition]) -> Suite {
        let mut suite = Suite {
            directory: directory.to_owned(),
            calls: Vec::new(),
        };
        let has_text_rules = domains.iter().any(|domain| domain.name == "errno");
        for domain in domains {
            suite.lookups(domain);
            if has_text_rules {
                suite.text_rules(domain);
            }
            suite.adapters(domain);
        }
        for number in [0, 999, 0x8fff, u16::MAX] {
            let code = Status::new(Domain::new(number), -7).with_context_number(number);
            suite.lookup(code);
            if has_text_rules {
                let text = Some("size 1213486160".to_owned());
                suite.call_with_code('T', code, text, format!("{number}:-7@{number} "));
            }
        }
        (0..=255).for_each(|word| suite.call('W', [word, 0], []));

        let mut input = Vec::new();
        for call in &suite.calls {
            input.extend(i64::from(call.operation as u8).to_ne_bytes());
            call.numbers
                .iter()
                .for_each(|number| input.extend(number.to_ne_bytes()));
            for string in &call.strings {
                input.extend(
                    string
                        .as_ref()
                        .map_or(-1, |text| text.len() as i64)
                        .to_ne_bytes(),
                );
                input.extend_from_slice(string.as_deref().unwrap_or("").as_bytes());
            }
        }
        std::fs::write(directory.join("calls"), input).expect("the calls can be written");
        let header = |domain: &&Definition| {
            if domain.system.is_empty() {
                domain.name
            } else {
                domain.system
            }
        };
        let includes: String = domains
            .iter()
            .map(|domain| format!("#include <derrno/{}.h>\n", header(domain)))
            .collect();
        let list: String = domains
            .iter()
            .map(|domain| format!(" X({}, {})", domain.number, domain.name))
            .collect();
        write(
            directory,
            &[(
                "conformance_domains.h",
                &format!("{includes}#define DOMAINS(X){list}\n"),
            )],
        );
        suite
    }

    /// Builds the C program with `arguments`, which select the provider, and checks the program's
    /// output against the Rust API.
    #[must_use]
    pub fn run(&self, provider: &str, arguments: &[String]) -> String {
        let program = self.directory.join(provider);
        let mut cc = Command::new("cc");
        cc.arg("-std=c99")
            .args(WARNINGS)
            .arg("-I")
            .arg(&self.directory)
            .arg(root("tests/c/conformance.c"));
        run(cc.args(arguments).arg("-o").arg(&program));
        let output = stdout(
            Command::new(program)
                .stdin(File::open(self.directory.join("calls")).expect("the calls")),
        );
        assert_eq!(output.lines().count(), self.calls.len(), "{provider}");
        for (line, call) in output.lines().zip(&self.calls) {
            assert!(
                line.starts_with(&call.expected),
                "{provider} returned `{line}` for {call:?}"
            );
        }
        output
    }

    /// Checks that two providers produced the same output.
    pub fn compare(&self, library: &str, vendored: &str) {
        for ((library, vendored), call) in library.lines().zip(vendored.lines()).zip(&self.calls) {
            assert_eq!(
                library, vendored,
                "the library (left) and the vendored copy differ on {call:?}"
            );
        }
        println!("{} calls", self.calls.len());
    }

    fn call<const N: usize>(&mut self, operation: char, [a, b]: [i64; 2], strings: [&Text; N]) {
        let strings = std::array::from_fn(|i| strings.get(i).and_then(|text| (*text).clone()));
        self.calls.push(Call {
            operation,
            numbers: [a, b, 0],
            strings,
            expected: String::new(),
        });
    }

    fn call_with_code(&mut self, operation: char, code: Status, text: Text, expected: String) {
        let numbers = [
            code.domain().number().into(),
            code.native().into(),
            code.context_number().into(),
        ];
        self.calls.push(Call {
            operation,
            numbers,
            strings: [text, None, None],
            expected,
        });
    }

    fn lookup(&mut self, code: Status) {
        let (name, message, text) = (
            code.name().unwrap_or(""),
            code.message().unwrap_or(""),
            code.to_string(),
        );
        let expected = format!(
            "{:08x}|{name}|{text}|{}|{message}",
            code.verdict().bits(),
            text.len()
        );
        self.call_with_code('L', code, None, expected);
    }

    /// Adds lookups of every listed number in every context of its domain, and of unlisted numbers
    /// in a sample of contexts.
    fn lookups(&mut self, domain: &Definition) {
        let code = |native| Status::new(Domain::new(domain.number), native);
        let listed = natives(domain);
        let mut contexts: BTreeSet<u16> = domain.rows.iter().map(|row| row.context).collect();
        contexts.extend(domain.contexts.iter().map(|context| context.number).chain([
            0,
            274,
            404,
            999,
            u16::MAX,
        ]));
        for native in listed
            .iter()
            .copied()
            .chain([i32::MIN, -1, 0, 1, 100, 12_345, i32::MAX])
        {
            contexts
                .iter()
                .for_each(|context| self.lookup(code(native).with_context_number(*context)));
        }
        (0..700).for_each(|status| self.lookup(code(i32::MAX).with_context_number(status)));

        let mut random = Random(domain.number.into());
        let contexts: Vec<u16> = contexts.into_iter().collect();
        // Try adjacent numbers, extended codes of a primary code, and numbers that have the same
        // low 16 bits as a listed number.
        let near = listed
            .iter()
            .flat_map(|native| [1, -1, -127, 0x7f00, 0x10000].map(|by| native.wrapping_add(by)));
        let far: Vec<i32> = (0..200)
            .map(|_| random.next().cast_signed() >> random.below(32))
            .collect();
        for native in near.chain(far).chain(-300..700).collect::<BTreeSet<_>>() {
            self.lookup(code(native));
            self.lookup(code(native).with_context_number(contexts[random.roll(contexts.len())]));
            // derrno_errno_classify() expects the platform's errno values, so its result is not
            // compared with Rust.
            let bits = code(native).verdict().bits();
            let expected = if domain.name == "errno" {
                String::new()
            } else {
                format!("{bits:08x}")
            };
            self.call_with_code('D', code(native), None, expected);
        }
        let first = code(domain.rows[0].native).with_context_number(7);
        (0..first.to_string().len() + 3).for_each(|size| {
            self.call_with_code('F', first, Some(" ".repeat(size)), String::new())
        });
    }

    /// Adds lookups by error message: each row's text, near misses of that text, and the messages
    /// that identify a context or a wrong port.
    fn text_rules(&mut self, domain: &Definition) {
        let mut cases: Vec<(i32, Text)> = texts(domain);
        let hints = domain.contexts.iter().flat_map(|context| context.patterns);
        let with_variants: BTreeSet<i32> = domain
            .rows
            .iter()
            .filter(|row| row.context != 0)
            .map(|row| row.native)
            .chain([0, 12_345])
            .collect();
        for hint in hints {
            let forms = [
                format!("{hint}x"),
                format!("dial: {} x", hint.to_uppercase()),
                format!("dis{hint}x"),
                format!("{hint}a: b"),
            ];
            cases.extend(
                with_variants
                    .iter()
                    .flat_map(|native| forms.clone().map(|text| (*native, Some(text)))),
            );
        }
        for text in [
            "max (1213486160 vs. 4)",
            "LEN369295616",
            "at 1213486160",
            "size 01213486160",
            "size 121348616",
        ] {
            cases.push((8, Some(text.to_owned())));
        }
        cases.extend(
            [36, 37].map(|gap| (8, Some(format!("the size{}1195725856", " ".repeat(gap))))),
        );

        let number = Domain::new(domain.number);
        for (native, text) in cases {
            let code = Status::new(number, native).with_context_number(9);
            let bytes = text.as_deref().unwrap_or("").as_bytes();
            let found = number
                .by_text((domain.space != Space::Names).then_some(native), bytes)
                .unwrap_or(code);
            let expected = format!(
                "{}:{}@{} ",
                found.domain().number(),
                found.native(),
                found.context_number()
            );
            self.call_with_code('T', code, text, expected);
        }
    }

    /// Adds calls to the non-inline adapters, which convert a client's return value to a code.
    fn adapters(&mut self, domain: &Definition) {
        let text = |text: &str| Some(text.to_owned());
        let extremes = [i32::MIN, i32::MAX, 999, 10_022, 11_001];
        let numbers: Vec<i64> = natives(domain)
            .into_iter()
            .chain(-130..260)
            .chain(extremes)
            .map(i64::from)
            .collect();
        let mut with_numbers = |operation, seconds: &[i64]| {
            numbers.iter().for_each(|a| {
                seconds
                    .iter()
                    .for_each(|b| self.call(operation, [*a, *b], []))
            });
        };
        match domain.name {
            "errno" => "oe"
                .chars()
                .for_each(|operation| with_numbers(operation, &[0])),
            "gai" => with_numbers('g', &[0]),
            "dqlite" => with_numbers('n', &[0]),
            "kafka" => with_numbers('k', &[-1, 0, 1, 2, 3]),
            "nats" => with_numbers('j', &[0, 1, 10_003, 10_077, -1]),
            "zookeeper" => "zh"
                .chars()
                .for_each(|operation| with_numbers(operation, &[-113, -112, 0, 3, 999])),
            _ => {}
        }
        for (native, message) in texts(domain) {
            let number = i64::from(native);
            match domain.name {
                "dqlite" | "sqlite" | "raft" => {
                    let results = [
                        [1, number],
                        [1, 1],
                        [1, 0],
                        [1, number + (1 << 32)],
                        [0, number],
                        [2, number],
                        [3, 1],
                        [-1, 5],
                    ];
                    results
                        .into_iter()
                        .for_each(|result| self.call('c', result, [&message]));
                }
                "fluss" => self.call('f', [number, 0], [&message]),
                "nats_err" => {
                    let reason = message.as_deref().unwrap_or("");
                    self.call('r', [0, 0], [&message]);
                    for line in [
                        format!("-ERR '{reason}'\r\n"),
                        format!(" -err\t{reason}"),
                        format!("-ERR '{reason}"),
                    ] {
                        self.call('r', [0, 0], [&Some(line)]);
                    }
                }
                "mysql" => self.call('m', [number, 0], [&message, &text("42000")]),
                "sqlstate" => {
                    let state: String = (0..5)
                        .map(|i| char::from(b'0' + (native >> (6 * i) & 63) as u8))
                        .collect();
                    for severity in [
                        "ERROR", "FATAL", "PANIC", "WARNING", "NOTICE", "INFO", "LOG", "DEBUG",
                        "error", "",
                    ] {
                        self.call('s', [0, 0], [&message, &text(&state), &text(severity)]);
                    }
                }
                _ => {}
            }
        }
        let classes = (b'0'..=b'5').flat_map(|a| {
            b"0123456789AB".map(|b| format!("{}{}000", char::from(a), char::from(b)))
        });
        for state in classes
            .map(Some)
            .chain(["", "0", "08", "40p01", "4000", "400011"].map(text))
            .chain([None])
        {
            match domain.name {
                "mysql" => [0, 1290, 9999]
                    .into_iter()
                    .for_each(|number| self.call('m', [number, 0], [&None, &state])),
                "sqlstate" => [None, text("ERROR")]
                    .iter()
                    .for_each(|severity| self.call('s', [0, 0], [&None, &state, severity])),
                _ => {}
            }
        }
    }
}

fn natives(domain: &Definition) -> BTreeSet<i32> {
    domain.rows.iter().map(|row| row.native).collect()
}

/// Returns test cases as (number, text) pairs. For each row, the texts are NULL, the row's text or
/// name with its placeholders filled in, and near misses of that text.
fn texts(domain: &Definition) -> Vec<(i32, Text)> {
    let mut cases = vec![
        (12_345, Some("unknown".to_owned())),
        (0, Some(String::new())),
        (0, None),
    ];
    let has_texts = domain.rows.iter().any(|row| !row.text.is_empty());
    for row in &domain.rows {
        let pattern = if has_texts { row.text } else { row.name };
        let fill = |value: &str| {
            let part = |part: &str| {
                part.split_once('}')
                    .map_or(part.to_owned(), |(_, rest)| format!("{value}{rest}"))
            };
            pattern.split('{').map(part).collect::<String>()
        };
        let text = fill("x 1");
        let mut forms = vec![None, Some(format!("{text}!"))];
        if !pattern.is_empty() {
            let cut = text[..text.len() - 1].to_owned();
            let located =
                ["(js.c:535): ", "(js.h:535): "].map(|location| format!("{location}{text}"));
            forms.extend(
                [
                    fill(""),
                    fill(pattern),
                    text.to_uppercase(),
                    cut,
                    format!("!{text}"),
                ]
                .map(Some),
            );
            forms.extend(located.map(Some));
            cases.push((row.native.wrapping_add(1), Some(text)));
        }
        cases.extend(forms.into_iter().map(|text| (row.native, text)));
    }
    cases
}
