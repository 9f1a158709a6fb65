//! The Java enums. Their constants have the documentation of Rust's.

use derrno::retry::StopReason;
use derrno::{Advice, Doubt, Effect, Facts, Kind, Lost, Origin, Severity, Verdict};
use derrno_codes::Definition;

use crate::source::read;

/// A constant's name, documentation and constructor arguments.
type Constant = (&'static str, String, String);

/// Returns the name and declaration of each enum.
pub(super) fn enums(domains: &[&Definition]) -> Vec<(&'static str, String)> {
    let source = ["vocabulary", "kind", "doubt"].map(|name| read(&format!("core/src/{name}.rs")));
    let source = source.concat();
    let mut enums = Vec::new();
    let mut add = |name, summary, constants: Vec<Constant>, fields, methods: &str| {
        enums.push((
            name,
            declare(name, summary, &constants, fields) + methods + "}\n",
        ));
    };
    macro_rules! field {
        ($type:ident, $get:ident, $summary:literal) => {
            field!($type, $get, $summary, "", |_| String::new())
        };
        ($type:ident, $get:ident, $summary:literal, $fields:literal, $arguments:expr) => {
            let name = stringify!($type);
            let constants = (0..$type::ALL.len() as u8)
                .map($type::from_number)
                .map(|one| {
                    let doc = doc(&source, name, one.number().into(), one.name());
                    (one.name(), doc, $arguments(one))
                });
            let bits = (0..u32::BITS).map(|at| 1 << at);
            let mask = bits.filter(|bit| Verdict::from_bits(*bit).$get().number() != 0);
            add(
                name,
                $summary,
                constants.collect(),
                $fields,
                &accessors(name, mask.sum()),
            );
        };
    }
    let kind = |one: Kind| {
        format!(
            "{:#x}, {}",
            Verdict::from_kind(one).bits(),
            one.may_be_own_write()
        )
    };
    let lost = |one: Lost| one.includes(Lost::SESSION).to_string();
    field!(
        Kind,
        kind,
        "What happened.",
        "int verdict, boolean mayBeOwnWrite",
        kind
    );
    field!(
        Lost,
        lost,
        "The resource that an error invalidated.",
        "boolean endsSession",
        lost
    );
    field!(Advice, advice, "What the caller should do.");
    field!(Effect, effect, "Whether a write was applied.");
    field!(Severity, severity, "How severe an error is.");
    field!(Origin, origin, "The component that reported an error.");

    let flag = |of, bits: u16, name| (name, doc(&source, of, bits, name), bits.to_string());
    let is_in = "\n    boolean isIn(int set) { return (set & bits) != 0; }\n";
    let facts = Facts::ALL
        .iter()
        .map(|(one, name)| flag("Facts", one.bits(), *name));
    let summary = "What is known about a call. A false fact can make a retry duplicate a write.";
    add("Fact", summary, facts.collect(), "int bits", is_in);
    let doubts = Doubt::ALL
        .iter()
        .map(|(one, name)| flag("Doubt", one.bits().into(), *name));
    let summary = "Why a failed write may have been applied. A {@link Fact} can rule a reason out.";
    add("Doubt", summary, doubts.collect(), "int bits", is_in);

    let domains = domains.iter().map(|one| {
        (
            one.name,
            javadoc(one.summary),
            format!("{:?}, {}", one.name, one.number),
        )
    });
    let summary = "A namespace of error numbers.";
    add(
        "Domain",
        summary,
        domains.collect(),
        "String id, int number",
        "",
    );
    let reasons = (1..).map_while(StopReason::from_number);
    let reasons = reasons.map(|one| {
        let doc = format!("The request stopped because {one}.");
        (one.name(), doc, format!("\"{one}\""))
    });
    let (name, summary) = ("StopReason", "Why a request stopped without succeeding.");
    add(name, summary, reasons.collect(), "String message", "");
    enums
}

fn declare(name: &str, summary: &str, constants: &[Constant], fields: &str) -> String {
    let constants = constants.iter().map(|(name, doc, arguments)| {
        let text = format!("    /** {doc} */\n    {}({arguments})", name.to_uppercase());
        text.trim_end_matches("()").to_owned()
    });
    let mut text = format!(
        "/** {summary} */\npublic enum {name} {{\n{};\n",
        Vec::from_iter(constants).join(",\n")
    );
    if !fields.is_empty() {
        let mut body = String::new();
        for (of, field) in fields.split(", ").filter_map(|field| field.split_once(' ')) {
            text += &format!("\n    final {of} {field};");
            body += &format!("this.{field} = {field}; ");
        }
        text += &format!("\n\n    {name}({fields}) {{ {body}}}\n");
    }
    text
}

/// The constants of a verdict's field are declared in the order of their numbers.
fn accessors(name: &str, mask: u32) -> String {
    let shift = mask.trailing_zeros();
    format!(
        "\n    private static final {name}[] ALL = values();\n\n    \
         static {name} of(int bits) {{ return ALL[(bits & {mask:#x}) >> {shift}]; }}\n\n    \
         int into(int bits) {{ return bits & ~{mask:#x} | ordinal() << {shift}; }}\n"
    )
}

/// Returns the comment above a line such as `1 NOT_APPLIED "not_applied"`.
fn doc(source: &str, of: &str, number: u16, name: &str) -> String {
    // Two fields of the verdict can have the same line.
    let source = &source[source.find(&format!("\n    {of} ")).unwrap_or(0)..];
    let line = format!(" {number} {} {name:?}", name.to_uppercase());
    let (before, _) = source
        .split_once(&line)
        .expect("core declares the constant");
    let lines = before.trim_end().lines().rev();
    let mut lines: Vec<_> = lines
        .map_while(|line| line.trim().strip_prefix("///"))
        .collect();
    lines.reverse();
    javadoc(lines.concat().trim())
}

/// Removes the links from Markdown, and converts its code spans.
fn javadoc(markdown: &str) -> String {
    let mut text = markdown.to_owned();
    while let Some((before, rest)) = text.split_once("](") {
        text = format!("{before}{}", rest.split_once(')').unwrap_or_default().1);
    }
    let text = text
        .replace(['[', ']', '*'], "")
        .replace("Facts::", "Fact.")
        .replace("::", ".");
    let spans = text.split('`').zip([false, true].into_iter().cycle());
    spans
        .map(|(span, is_code)| {
            if is_code {
                format!("{{@code {span}}}")
            } else {
                span.to_owned()
            }
        })
        .collect()
}
