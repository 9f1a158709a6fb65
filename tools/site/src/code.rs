//! Renders the reference page for an error code.

use std::collections::BTreeMap;

use derrno::{Doubt, Operation, Row, Status};
use derrno_codes::codegen::tables;
use derrno_codes::{Answer, Client, advice, words};
use maud::{Markup, html};

use crate::answer::{causes, prose, sentences, steps};
use crate::frame::{Page, link};

/// Renders the page of a code and its variants.
pub(crate) fn page(row: Row, variants: &[Row]) -> String {
    let (domain, answer) = (row.table().name(), Answer::for_code(row.status()));
    let title = format!(
        "{domain} {}: {}",
        row.name(),
        answer.what.trim_end_matches('.')
    );
    let up = "../../";
    Page { title: &title, about: &answer.to_string(), up }.with(html! {
        article.code data-effect=(row.verdict().effect()) {
            p.trail {
                a href=(link(up, domain)) { (domain) }
                a href=(link(up, &format!("kind/{}", row.verdict().kind()))) { (row.verdict().kind().name().replace('_', " ")) }
            }
            h1 id=[anchor(&row)] { (row.name()) " " span.number { (number(row.status())) } }
            @if let Some(when) = words::context(row.status(), Some(row)) { p.about { (prose(&when)) } }
            @if row.is_retired() { p.retired { "No current release returns this code." } }
            (sentences(&answer, None))
            (steps(row.verdict()))
            (causes(&row, &answer))
            (others(variants))
            (printed(&row))
            @if row.context_number() == 0 { (programs(&row)) }
            (fields(&row))
        }
    })
}

fn anchor(row: &Row) -> Option<String> {
    (row.context_number() != 0).then(|| format!("@{}", row.context_number()))
}

/// Formats the code's number in upstream's notation. Returns an empty string if the domain has only
/// names.
pub(crate) fn number(code: Status) -> String {
    match code.table_domain() {
        domain if domain.has_symbolic_codes() => String::new(),
        // Extract the number from the formatted code, such as `57P01` from
        // `sqlstate:57P01 admin_shutdown`.
        _ => code
            .to_string()
            .split([':', ' '])
            .nth(1)
            .unwrap_or_default()
            .to_owned(),
    }
}

/// Renders the meanings of the same code in other contexts.
fn others(variants: &[Row]) -> Markup {
    html! {
        @if !variants.is_empty() {
            section {
                h2 { "It may also mean" }
                @for row in variants {
                    section.variant id=[anchor(row)] data-effect=(row.verdict().effect()) {
                        h3 { (prose(&words::context(row.status(), Some(*row)).unwrap_or_default())) }
                        (sentences(&Answer::for_code(row.status()), None))
                        @for reason in words::doubt(row.status()).iter().filter(|_| row.verdict().doubt() != Doubt::UNKNOWN) { p.about { (reason) } }
                        (steps(row.verdict()))
                    }
                }
            }
        }
    }
}

/// Renders the messages that servers and clients print for the code.
fn printed(row: &Row) -> Markup {
    let mut prints: BTreeMap<Client, Vec<&str>> = BTreeMap::new();
    if row.context_number() == 0 && !row.text().is_empty() {
        prints.insert(Client::SERVER, vec![row.text()]);
    }
    for (client, text) in derrno_codes::prints(row) {
        prints.entry(*client).or_default().push(text);
    }
    html! {
        @if !prints.is_empty() {
            section {
                h2 { "Error messages" }
                table.prints {
                    @for (client, texts) in prints {
                        tr { th scope="row" { (client.name()) } td { @for text in texts { code { (text) } } } }
                    }
                }
            }
        }
    }
}

/// Renders code samples that show how to decide whether to retry.
fn programs(row: &Row) -> Markup {
    html! {
        section.programs {
            h2 { "Code samples" }
            @for (language, text) in lines(row) {
                h3 { (language) }
                pre { code { (text) } }
            }
        }
    }
}

/// Returns the code sample for each language.
pub(crate) fn lines(row: &Row) -> [(&'static str, String); 3] {
    let (name, domain) = (row.name(), row.table().domain());
    let retry = row.verdict().may_retry(Operation::IDEMPOTENT);
    let module = domain.name();
    let constant =
        derrno_codes::domain(module).map_or(String::new(), |one| tables::rust_constant(one, name));
    let upper = module.to_ascii_uppercase();
    let c = if domain.has_symbolic_codes() {
        format!(
            "struct derrno_status code;\nderrno_parse(\"{module}:{name}\", &code);\n\
             derrno_verdict failed = derrno_classify(code);"
        )
    } else {
        let constant = tables::constant(module, name);
        format!(
            "struct derrno_status code = derrno_from_native(DERRNO_DOMAIN_{upper}, DERRNO_{upper}_{constant});\n\
             derrno_verdict failed = derrno_classify(code);"
        )
    };
    let python = if retry { "True" } else { "False" };
    [
        (
            "Rust",
            format!(
                "let failed = derrno::Status::from_code(derrno::codes::{module}::{constant}).verdict();\n\
                 let retry = failed.may_retry(derrno::Operation::IDEMPOTENT); // {retry}"
            ),
        ),
        (
            "C",
            format!("{c}\nbool retry = derrno_may_retry(failed, DERRNO_OP_IDEMPOTENT); // {retry}"),
        ),
        (
            "Python",
            format!(
                "failed = derrno.from_error({module:?}, {name:?})\nretry = failed.may_retry(\"idempotent\")  # {python}"
            ),
        ),
    ]
}

/// Renders the fields of the verdict and their sources.
fn fields(row: &Row) -> Markup {
    let verdict = row.verdict();
    let field =
        |name: &str, text: &str| html! { @if !text.is_empty() { dt { (name) } dd { (text) } } };
    html! {
        section {
            h2 { "Details" }
            dl {
                (field("Advice", &format!("{}: {}", verdict.advice(), advice(verdict.advice()))))
                (field("Effect", &format!("{}: {}", verdict.effect(), words::effect(verdict))))
                (field("Doubt", &words::doubt(row.status()).join("; ")))
                (field("Evidence", &words::evidence(row)))
                (field("Lost", &format!("{}: {}", verdict.lost(), words::lost(verdict.lost()))))
                (field("Severity", verdict.severity().name()))
                (field("Reported by", verdict.origin().name()))
                (field("Maps to", &format!("gRPC {}, HTTP {}, errno {}", verdict.grpc().name(), verdict.to_http(), row.status().errno().name())))
                (field("Aliases", &row.aliases().collect::<Vec<_>>().join(", ")))
                (field("Raised as", &row.raised_as().map_or(String::new(), words::chain)))
                (field("Subclass of", &row.parent().map_or(String::new(), words::chain)))
                (field("Status", &if row.http_status() == 0 { String::new() } else { row.http_status().to_string() }))
                (field("Connection", if row.closes() { "the peer closes it" } else { "" }))
                (field("Note", derrno_codes::note(row)))
                (field("Source", row.table().source()))
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use std::collections::HashSet;

    use super::lines;

    #[test]
    fn code_samples_use_constants_that_exist() {
        let read = |path: &str| {
            std::fs::read_to_string(format!("../../{path}")).expect("the file is in the workspace")
        };
        let systems = derrno_codes::codegen::c::systems(derrno_codes::definitions());
        let headers = systems
            .iter()
            .map(|system| read(&format!("include/derrno/{system}.h")));
        let header: String = headers.chain([read("include/derrno.h")]).collect();
        let macros: HashSet<_> = header
            .lines()
            .filter_map(|line| line.strip_prefix("#define ")?.split(' ').next())
            .collect();
        for table in crate::tables() {
            let module = read(&format!("core/src/generated/{}.rs", table.name()));
            let constants: HashSet<_> = module
                .lines()
                .filter_map(|line| line.strip_prefix("pub const ")?.split(": Code").next())
                .collect();
            for (row, _) in crate::codes(table).filter(|(row, _)| row.context_number() == 0) {
                let [(_, rust), (_, c), _] = lines(&row);
                let name = rust
                    .split(')')
                    .next()
                    .and_then(|call| call.rsplit("::").next());
                assert!(
                    name.is_some_and(|name| constants.contains(name)),
                    "{}: {rust}",
                    row.status()
                );
                let names = c
                    .split(['(', ' ', ',', ')'])
                    .filter(|word| word.starts_with("DERRNO_"));
                for name in names {
                    assert!(macros.contains(name), "{}: {c}", row.status());
                }
            }
        }
    }
}
