//! Generates `include/derrno.hpp` by filling in derrno.hpp.in with the names and numbers of the
//! taxonomy.

use std::fmt::Write;

use derrno::{Advice, Doubt, Effect, Facts, Kind, Lost, Origin, Severity};

/// The path of the header, relative to the workspace root.
pub(crate) const PATH: &str = "include/derrno.hpp";

const TEMPLATE: &str = include_str!("../../../ffi/templates/derrno.hpp.in");

/// Returns the contents of the header.
pub(crate) fn generate() -> String {
    let mut text = TEMPLATE.to_owned();
    macro_rules! list {
        ($place:literal, $all:expr) => {
            let escape = |name| {
                if name == "continue" {
                    "continue_"
                } else {
                    name
                }
            }; // a C++ keyword
            let items = $all.map(|item| format!("{} = {}", escape(item.name()), item.number()));
            text = text.replace($place, &lines(items));
        };
    }
    list!("@KINDS@", (0..Kind::COUNT).map(Kind::from_number));
    list!("@ADVICES@", Advice::ALL.iter());
    list!("@EFFECTS@", Effect::ALL.iter());
    list!("@SEVERITIES@", Severity::ALL.iter());
    list!("@ORIGINS@", Origin::ALL.iter());
    list!("@LOSSES@", Lost::ALL.iter());
    let flag = |prefix: &str, name: &str| {
        format!("{name} = DERRNO_{prefix}_{}", name.to_ascii_uppercase())
    };
    let facts = Facts::ALL.iter().map(|(_, name)| flag("FACT", name));
    let reasons = Doubt::ALL.iter().map(|(_, name)| flag("DOUBT", name));
    let reasons = ["none = 0".to_owned()].into_iter().chain(reasons);
    let text = text.replace("@FACTS@", &lines(facts));
    text.replace("@REASONS@", &lines(reasons))
}

/// Formats the items of a braced list in lines of at most 100 columns.
fn lines(items: impl Iterator<Item = String>) -> String {
    let mut text = String::new();
    let mut line = String::new();
    for item in items {
        if line.len() + item.len() > 95 {
            write!(text, "\n   {line}").expect("writing to a String cannot fail");
            line.clear();
        }
        write!(line, " {item},").expect("writing to a String cannot fail");
    }
    text + &format!("\n   {line}\n")
}
