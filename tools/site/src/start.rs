//! The start page: an input field, a drop target for logs, and an index of systems and kinds.

use derrno::Kind;
use maud::html;

use crate::answer::prose;
use crate::code::number;
use crate::frame::{Page, link};
use crate::{codes, lists, tables};

const ABOUT: &str = "Find out what an error from a database, queue or lock service means, whether your write was applied, and what to do.";

pub(crate) fn page() -> String {
    let kinds = || (1..Kind::COUNT).map(Kind::from_number);
    let mut families: Vec<&str> = kinds().map(|kind| kind.family().name()).collect();
    families.dedup();
    families.remove(0); // the family of the kind "unknown"
    Page { title: "derrno: errno for distributed systems", about: ABOUT, up: "" }.with(html! {
        section #ask {
            h1 { label for="line" { "What does this error mean?" } }
            textarea #line rows="2" autocomplete="off" spellcheck="false" autofocus
                placeholder="Paste a log line, an exception, a name or a number" {}
            p #drop {
                label.button for="files" { "Open a log" }
                input #files type="file" multiple;
                " or drop it here. Nothing leaves this machine."
            }
            noscript { p { "The input field requires JavaScript. You can browse the codes below without it." } }
        }
        div #reading role="status" hidden { progress #progress max="1" aria-label="Progress" {} span #read {} button #stop { "Stop" } }
        section #answer aria-live="polite" aria-label="Answer" {}
        nav #names aria-label="Codes by name" {}
        section #log aria-label="Report" hidden {
            p { button #save { "Save this report" } " It is a single file that you can attach to a ticket." }
            div #report {}
        }
        section #systems {
            h2 { "Systems" }
            dl.groups {
                @for system in lists::systems() {
                    dt { a href=(link("", system)) { (system) } }
                    dd { @for domain in derrno_codes::ALL.iter().filter(|domain| domain.system == system) { (prose(domain.summary)) } }
                }
            }
        }
        section #kinds {
            h2 { "Error kinds" }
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

/// Returns the search index, with one line for each code: the code's page, number and names.
pub(crate) fn names() -> String {
    let mut text = String::new();
    for (row, _) in tables().flat_map(codes) {
        let names: Vec<_> = [row.name()].into_iter().chain(row.aliases()).collect();
        let page = derrno_codes::words::page(&row).unwrap_or_default();
        text += &format!("{page}\t{}\t{}\n", number(row.status()), names.join("\t"));
    }
    format!(
        "const codes = {};\n",
        serde_json::Value::from(text.trim_end())
    )
}
