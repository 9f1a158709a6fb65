//! The Go types and constants that describe a verdict and a request.

use derrno::{Advice, Doubt, Effect, Facts, Kind, Lost, Operation, Origin, Severity, Verdict};
use derrno_codes::Definition;

use super::camel;
use crate::source::read;

/// The longest line of a constant's comment, without the indentation and the slashes.
const COMMENT_WIDTH: usize = 92;

/// The number, name and documentation of each constant.
type Values = Vec<(u16, String, String)>;

/// Takes the documentation from the first paragraph above each definition in a file of the core.
fn values<'a>(file: &str, of: &str, all: impl Iterator<Item = (u16, &'a str)>) -> Values {
    let source = read(&format!("core/src/{file}.rs"));
    let source = source.split_once(of).expect("the core defines the type").1;
    let value = |(number, name): (u16, &str)| {
        let upper = name.to_uppercase();
        let definitions = [
            format!(" {upper} {name:?}"),
            format!("pub const {upper}:"),
            format!("pub const fn {name}("),
        ];
        let at = definitions.iter().find_map(|each| source.find(each));
        let above = source[..at.expect("the core defines the constant")].rsplit('\n');
        let mut comment: Vec<_> = (above.skip(1).map(str::trim))
            .skip_while(|line| line.starts_with("#["))
            .map_while(|line| line.strip_prefix("///"))
            .collect();
        comment.reverse();
        let paragraph = comment.into_iter().take_while(|line| !line.is_empty());
        let text = without_links(&paragraph.collect::<String>());
        (number, name.to_owned(), text)
    };
    all.map(value).collect()
}

/// Replaces each rustdoc link with its text, and `Doubt::COMMIT` with `DoubtCommit`.
fn without_links(text: &str) -> String {
    let parts = text.split('[').map(|part| {
        let Some((label, mut rest)) = part.split_once(']') else {
            return part.to_owned();
        };
        if let (true, Some((_, after))) = (rest.starts_with('('), rest.split_once(')')) {
            rest = after;
        }
        if label.contains("::") {
            camel(&label.trim_matches('`').replace("::", "_")) + rest
        } else {
            label.to_owned() + rest
        }
    });
    parts.collect::<String>().replace('`', "")
}

fn doubts() -> Values {
    let all = Doubt::ALL.iter().map(|(x, name)| (x.bits().into(), *name));
    values("doubt", "flags! { Doubt", all)
}

fn domain_values(domains: &[&Definition]) -> Values {
    let value = |domain: &&Definition| {
        let (name, system) = (domain.name, domain.system);
        let text = format!("The codes that are printed as \"{name}:...\", of the system {system}.");
        (domain.number.into(), name.to_owned(), text)
    };
    domains.iter().map(value).collect()
}

/// Returns the declarations of the root package. vocabulary.go declares the types.
pub(super) fn public(domains: &[&Definition]) -> String {
    let mut text = String::new();
    macro_rules! field {
        ($type:ident, $get:ident, $file:literal, $start:literal) => {
            let all = $type::ALL.iter().map(|x| (x.number().into(), x.name()));
            let name = stringify!($type);
            text += &named(name, name, "enum", &values($file, $start, all));
            text += &position(stringify!($get), |bit| {
                Verdict::from_bits(bit).$get().number() != 0
            });
        };
    }
    field!(Kind, kind, "kind", "kinds! {");
    field!(Advice, advice, "vocabulary", "\n    Advice ");
    field!(Effect, effect, "vocabulary", "\n    Effect ");
    field!(Severity, severity, "vocabulary", "\n    Severity ");
    field!(Origin, origin, "vocabulary", "\n    Origin ");
    field!(Lost, lost, "vocabulary", "\n    Lost ");

    let default = |kind: &Kind| Verdict::from_kind(*kind).with_origin(Origin::APPLICATION);
    let defaults: Vec<_> = (Kind::ALL.iter())
        .map(|kind| format!("{}: {:#x}", kind.number(), default(kind).bits()))
        .collect();
    text += &format!(
        "\nvar kindVerdicts = [...]Verdict{{{}}}\n",
        defaults.join(", ")
    );

    text += &named("Doubt", "Doubt", "flags", &doubts());
    let in_doubt = Verdict::OK.with_effect(Effect::MAYBE_APPLIED).bits();
    text += &position("doubt", |bit| {
        !matches!(
            Verdict::from_bits(in_doubt | bit).doubt(),
            Doubt::NONE | Doubt::UNKNOWN
        )
    });

    let facts = Facts::ALL.iter().map(|(fact, name)| (fact.bits(), *name));
    text += &named(
        "Facts",
        "Fact",
        "flags",
        &values("doubt", "flags! { Facts", facts),
    );
    let operations = Operation::NAMES.iter().map(|&(x, name)| (x.bits(), name));
    let operations = values("retry/operation", "impl Operation", operations);
    text += &named("Operation", "Op", "flags", &operations);
    text + &named("Domain", "Domain", "enum", &domain_values(domains))
}

/// Returns the constants that the systems' packages share with the root package.
pub(super) fn internal(domains: &[&Definition]) -> String {
    let limit = domains.iter().map(|domain| domain.number + 1).max();
    let unknown = Verdict::from_kind(Kind::UNKNOWN);
    let unlisted = unknown.into_unlisted().bits();
    format!(
        "\nconst DomainErrno, DomainLimit = {}, {}\nconst UnknownVerdict = {unlisted:#x}\n\
         const UnlistedBit = {:#x}\n{}",
        derrno::Domain::ERRNO.number(),
        limit.unwrap_or(0),
        unlisted ^ unknown.bits(),
        constants("Doubt", "", &doubts())
    )
}

/// Declares the mask and shift of the verdict bits for which `belongs` is true.
fn position(name: &str, belongs: impl Fn(u32) -> bool) -> String {
    let mask: u32 = (0..u32::BITS)
        .map(|at| 1 << at)
        .filter(|bit| belongs(*bit))
        .sum();
    format!(
        "\nconst {name}Mask, {name}Shift = {mask:#x}, {}\n",
        mask.trailing_zeros()
    )
}

fn constants(prefix: &str, typed: &str, values: &Values) -> String {
    let mut text = "\nconst (".to_owned();
    for (number, name, comment) in values {
        let mut column = COMMENT_WIDTH;
        for word in comment.split_whitespace() {
            if column + word.len() > COMMENT_WIDTH {
                text += "\n\t//";
                column = 0;
            }
            text += &format!(" {word}");
            column += word.len() + 1;
        }
        text += &format!("\n\t{prefix}{}{typed} = {number}", camel(name));
    }
    text + "\n)\n"
}

/// Declares a type's constants and its conversions to and from text. `list` is the Go type that
/// holds the names.
fn named(name: &str, prefix: &str, list: &str, values: &Values) -> String {
    let names = format!("{}Names", name.to_lowercase());
    let pairs: Vec<_> = (values.iter())
        .map(|(number, name, _)| format!("{{{number}, {name:?}}}"))
        .collect();
    let format = match list {
        "flags" => "the names in snake case, separated by \"|\", or \"none\"",
        _ => "the name in snake case, or \"unknown\"",
    };
    format!(
        "{}
var {names} = {list}[{name}]{{{}}}

// String returns {format}.
func (x {name}) String() string {{ return {names}.format(x) }}

// MarshalText returns the same text as String.
func (x {name}) MarshalText() ([]byte, error) {{ return []byte(x.String()), nil }}

// UnmarshalText reverses MarshalText. It fails for a name that no constant has.
func (x *{name}) UnmarshalText(text []byte) error {{ return {names}.parse(x, text) }}
",
        constants(prefix, &format!(" {name}"), values),
        pairs.join(", ")
    )
}
