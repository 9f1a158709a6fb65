//! The start: one field, a place to drop logs, and the way to every code.

use derrno::Kind;
use maud::html;

use crate::answer::told;
use crate::code::number;
use crate::frame::{Page, link};
use crate::{codes, lists, tables};

const ABOUT: &str = "What an error of a database, a queue or a lock service means, whether your write was applied, and what to do.";

pub(crate) fn page() -> String {
    let kinds = || (1..Kind::COUNT).map(Kind::from_number);
    let mut families: Vec<&str> = kinds().map(|kind| kind.family().name()).collect();
    families.dedup();
    families.remove(0); // that of the kind "unknown"
    Page { title: "derrno: errno for distributed systems", about: ABOUT, up: "" }.with(html! {
        section #ask {
            h1 { label for="line" { "What does this error mean?" } }
            textarea #line rows="2" autocomplete="off" spellcheck="false" autofocus
                placeholder="A line of a log, an exception, a name or a number" {}
            p #drop {
                label.button for="files" { "Open a log" }
                input #files type="file" multiple;
                " or drop it here. Nothing leaves this machine."
            }
            noscript { p { "The field needs JavaScript. The codes below do not." } }
        }
        div #reading role="status" hidden { progress #progress max="1" aria-label="Read so far" {} span #read {} button #stop { "Stop" } }
        section #answer aria-live="polite" aria-label="Answer" {}
        nav #names aria-label="Codes by name" {}
        section #log aria-label="Report" hidden {
            p { button #save { "Save this report" } " One file, to attach to a ticket." }
            div #report {}
        }
        section #systems {
            h2 { "Systems" }
            dl.groups {
                @for system in lists::systems() {
                    dt { a href=(link("", system)) { (system) } }
                    dd { @for domain in derrno_codes::ALL.iter().filter(|domain| domain.system == system) { (told(domain.summary)) } }
                }
            }
        }
        section #kinds {
            h2 { "Kinds, over all systems" }
            dl.groups {
                @for family in families {
                    dt { (family) }
                    dd {
                        @for kind in kinds().filter(|kind| kind.family().name() == family) {
                            a href=(link("", &format!("kind/{kind}"))) { (kind.name().replace('_', " ")) } " "
                        }
                    }
                }
            }
        }
        script src="names.js" defer {}
        script src="start.js" defer {}
        script #tool src="tool.js" defer {}
    })
}

/// What the search looks through, a code a line: its page, its number, its names.
pub(crate) fn names() -> String {
    let mut text = String::new();
    for (row, _) in tables().flat_map(codes) {
        let names: Vec<_> = [row.name()].into_iter().chain(row.aliases()).collect();
        let page = derrno_codes::words::page(&row).unwrap_or_default();
        text += &format!("{page}\t{}\t{}\n", number(row.code()), names.join("\t"));
    }
    format!("const codes = {};\n", serde_json::Value::from(text.trim_end()))
}
