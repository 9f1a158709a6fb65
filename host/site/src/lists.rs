//! Pages that list codes: of a domain, of a system, of a kind.

use derrno::{Kind, Row, Table};
use derrno_codes::{Answer, words};
use maud::{Markup, html};

use crate::answer::told;
use crate::code::number;
use crate::frame::{Page, link};
use crate::{codes, tables};

const UP: &str = "../";

/// The systems, in the order of their first domain.
pub(crate) fn systems() -> impl Iterator<Item = &'static str> {
    let mut seen = Vec::new();
    tables().map(|table| table.domain().system()).filter(move |system| {
        let new = !seen.contains(system);
        seen.push(*system);
        new
    })
}

/// A system's page is that of its domain of the same name, and lists its other domains too.
pub(crate) fn domain(table: &'static Table) -> String {
    if table.name() == table.domain().system() {
        return system(table.name());
    }
    of(table.name(), &[table])
}

pub(crate) fn system(name: &str) -> String {
    let mut all: Vec<_> = tables().filter(|table| table.domain().system() == name).collect();
    all.sort_by_key(|table| table.name() != name);
    of(name, &all)
}

fn of(title: &str, tables: &[&'static Table]) -> String {
    let about = format!("What each error code of {title} means, and what to do.");
    Page { title: &format!("Error codes of {title}"), about: &about, up: UP }.with(html! {
        h1 { (title) }
        @for table in tables {
            @let doc = derrno_codes::domain(table.name()).map_or("", |domain| domain.summary.trim());
            section {
                @if tables.len() > 1 { h2 id=(table.name()) { (table.name()) } }
                p.about { (told(doc)) " Read in " (table.source()) "." }
                (list(UP, codes(table).map(|(row, _)| row), false))
            }
        }
    })
}

/// A kind over all systems.
pub(crate) fn kind(kind: Kind) -> String {
    let title = kind.name().replace('_', " ");
    let about = format!("The error codes of all systems that mean: {title}.");
    let rows = || tables().flat_map(codes).map(|(row, _)| row).filter(|row| row.verdict().kind() == kind);
    Page { title: &format!("{title}, in every system"), about: &about, up: "../../" }.with(html! {
        h1 { (title) }
        p.about { "For programs: gRPC " (kind.grpc().name()) ", HTTP " (kind.http()) ", errno " (kind.errno().name()) "." }
        (list("../../", rows(), true))
    })
}

/// Codes, each with what it says.
fn list(up: &str, rows: impl Iterator<Item = Row>, with_domain: bool) -> Markup {
    html! {
        ul.codes {
            @for row in rows {
                li {
                    div {
                        a href=(link(up, &words::page(&row).unwrap_or_default())) { (row.name()) } " "
                        span.number { @if with_domain { (row.table().name()) " " } (number(row.code())) }
                    }
                    span.what { (told(&Answer::of(row.code()).what)) @if row.is_retired() { " No current release sends it." } }
                }
            }
        }
    }
}
