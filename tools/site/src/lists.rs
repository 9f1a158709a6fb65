//! The pages that list the codes of a domain, a system or a kind.

use derrno::{Kind, Row, Table};
use derrno_codes::{Answer, words};
use maud::{Markup, html};

use crate::answer::prose;
use crate::code::number;
use crate::frame::{Page, link};
use crate::{codes, tables};

const UP: &str = "../";

/// Returns the systems in the order of their first domain.
pub(crate) fn systems() -> impl Iterator<Item = &'static str> {
    let mut seen = Vec::new();
    tables()
        .map(|table| table.domain().system())
        .filter(move |system| {
            let new = !seen.contains(system);
            seen.push(*system);
            new
        })
}

/// Renders a domain. A domain that is named after its system shares the system's page.
pub(crate) fn domain(table: &'static Table) -> String {
    if table.name() == table.domain().system() {
        return system(table.name());
    }
    of(table.name(), &[table])
}

pub(crate) fn system(name: &str) -> String {
    let mut all: Vec<_> = tables()
        .filter(|table| table.domain().system() == name)
        .collect();
    all.sort_by_key(|table| table.name() != name);
    of(name, &all)
}

fn of(title: &str, tables: &[&'static Table]) -> String {
    let about = format!("What each {title} error code means and how to handle it.");
    Page { title: &format!("{title} error codes"), about: &about, up: UP }.with(html! {
        h1 { (title) }
        @for table in tables {
            @let doc = derrno_codes::domain(table.name()).map_or("", |domain| domain.summary.trim());
            section {
                @if tables.len() > 1 { h2 id=(table.name()) { (table.name()) } }
                p.about { (prose(doc)) " Source: " (table.source()) "." }
                (list(UP, codes(table).map(|(row, _)| row), false))
            }
        }
    })
}

/// Renders the codes of one kind across all systems.
pub(crate) fn kind(kind: Kind) -> String {
    let title = kind.name().replace('_', " ");
    let about = format!("The error codes of every system that are classified as {title}.");
    let rows = || {
        tables()
            .flat_map(codes)
            .map(|(row, _)| row)
            .filter(|row| row.verdict().kind() == kind)
    };
    Page { title: &format!("{title}, in every system"), about: &about, up: "../../" }.with(html! {
        h1 { (title) }
        p.about { "Ignoring doubt, this kind maps to gRPC " (kind.grpc().name()) ", HTTP " (kind.to_http()) ", errno " (kind.errno().name()) "." }
        (list("../../", rows(), true))
    })
}

/// Renders a list of codes with their meanings.
fn list(up: &str, rows: impl Iterator<Item = Row>, with_domain: bool) -> Markup {
    html! {
        ul.codes {
            @for row in rows {
                li {
                    div {
                        a href=(link(up, &words::page(&row).unwrap_or_default())) { (row.name()) } " "
                        span.number { @if with_domain { (row.table().name()) " " } (number(row.status())) }
                    }
                    span.what { (prose(&Answer::for_code(row.status()).what)) @if row.is_retired() { " No current release returns this code." } }
                }
            }
        }
    }
}
