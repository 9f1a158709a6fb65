//! What PostgreSQL's server says, for lines with its words and no SQLSTATE: `ERROR:  "v" is not a table`.
//!
//! `systems/sqlstate/sentences.tsv` has the texts of its source, each with the SQLSTATE that stands beside it there.

use std::collections::BTreeMap;
use std::sync::OnceLock;

use derrno::Code;

use crate::generated::sentences::SENTENCES;

/// How far a variable part reaches.
const REACH: usize = 200;

/// The literal parts of a text, and its code.
type Sentence = (Vec<&'static str>, Code);

/// The code of the text that a line goes on with, and how many bytes of the line it takes.
pub(crate) fn find(rest: &[u8]) -> Option<(Code, usize)> {
    static TABLE: OnceLock<BTreeMap<Option<u8>, Vec<Sentence>>> = OnceLock::new();
    let table = TABLE.get_or_init(|| {
        let mut table = BTreeMap::<_, Vec<_>>::new();
        for (code, text) in SENTENCES.iter().flat_map(|(code, texts)| texts.iter().map(|text| (*code, text)))
        {
            let parts: Vec<_> = text.split("{x}").collect();
            let first = parts.first().and_then(|part| part.bytes().next());
            table.entry(first).or_default().push((parts, code));
        }
        table
    });
    let line = rest.split(|b| matches!(b, b'\n' | b'\r')).next()?;
    let line = String::from_utf8_lossy(line.get(..2 * REACH).unwrap_or(line));
    let near = [line.bytes().next(), None].into_iter().filter_map(|first| table.get(&first)).flatten();
    let fits = near.filter_map(|(parts, code)| Some((*code, end(parts, &line)?, parts.concat().len())));
    fits.max_by_key(|(.., letters)| *letters).map(|(code, end, _)| (code, end.min(rest.len())))
}

/// Where a line that begins with these parts has the last of them behind it.
fn end(parts: &[&str], line: &str) -> Option<usize> {
    let (first, others) = parts.split_first()?;
    let mut at = line.starts_with(first).then_some(first.len())?;
    for part in others {
        let hole = line.get(at..)?.find(part).filter(|hole| *hole < REACH)?;
        at += hole + part.len();
    }
    let goes_on = line.get(at..)?.starts_with(|c: char| c.is_alphanumeric());
    (!goes_on || parts.last() == Some(&"")).then_some(at)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_of_the_server_has_its_code() {
        for (said, code) in [
            ("\"v\" is not a table", "sqlstate:42809"),
            ("cannot drop columns from view\nSTATEMENT:  ALTER", "sqlstate:42P16"),
            ("column \"a\" cannot be cast automatically to type integer\"}", "sqlstate:42804"),
            ("the pump is not a table", "-"),
            ("cannot drop columns from viewers", "-"),
        ] {
            let found = find(said.as_bytes()).map_or("-".to_owned(), |(code, _)| code.to_string());
            assert!(found.starts_with(code), "{said}: {found}");
        }
    }
}
