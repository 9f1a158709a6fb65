//! Finds the SQLSTATE of a PostgreSQL message that is printed without its code, such as
//! `ERROR:  "v" is not a table`.
//!
//! `systems/sqlstate/sentences.tsv` lists the messages in the server's source code along with their
//! SQLSTATEs.

use std::sync::LazyLock;

use derrno::Status;

use crate::filter::Filter;
use crate::generated::sentences::SENTENCES;

/// The maximum number of bytes that a placeholder matches.
const MAX_PLACEHOLDER_LEN: usize = 200;
const PLACEHOLDER: &str = "{x}";

/// Returns the code of the message at the start of `rest`, and the length of the match in bytes.
pub(crate) fn find(rest: &[u8]) -> Option<(Status, usize)> {
    static BY_FIRST_BYTE: LazyLock<Vec<Vec<(&str, Status)>>> = LazyLock::new(|| {
        let mut table = vec![Vec::new(); 256];
        for (code, texts) in SENTENCES {
            for text in *texts {
                table[usize::from(text.bytes().next().unwrap_or(0))].push((*text, *code));
            }
        }
        table
    });
    let line = rest.get(..2 * MAX_PLACEHOLDER_LEN).unwrap_or(rest);
    let line = memchr::memchr2(b'\n', b'\r', line).map_or(line, |end| &line[..end]);
    let first = *line.first()?;
    let (filter, line) = (Filter::new(line), String::from_utf8_lossy(line));
    let candidates = [first, b'{']
        .into_iter()
        .flat_map(|first| &BY_FIRST_BYTE[usize::from(first)]);
    let matches = candidates
        .filter(|(text, _)| filter.may_match(text))
        .filter_map(|(text, code)| {
            Some((
                *code,
                match_end(text, &line)?,
                text.split(PLACEHOLDER).map(str::len).sum::<usize>(),
            ))
        });
    matches
        .max_by_key(|(.., literal_len)| *literal_len)
        .map(|(code, end, _)| (code, end.min(rest.len())))
}

/// If `line` starts with a match for the pattern `text`, returns the end offset of the pattern's
/// last literal part.
fn match_end(text: &str, line: &str) -> Option<usize> {
    let mut parts = text.split(PLACEHOLDER);
    let mut at = parts.next().filter(|first| line.starts_with(first))?.len();
    for part in parts {
        at += line
            .get(at..)?
            .find(part)
            .filter(|gap| *gap < MAX_PLACEHOLDER_LEN)?
            + part.len();
    }
    let continues = line.get(at..)?.starts_with(char::is_alphanumeric);
    (!continues || text.ends_with(PLACEHOLDER)).then_some(at)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn server_messages_map_to_their_sqlstate() {
        for (line, code) in [
            ("\"v\" is not a table", "sqlstate:42809"),
            (
                "cannot drop columns from view\nSTATEMENT:  ALTER",
                "sqlstate:42P16",
            ),
            (
                "column \"a\" cannot be cast automatically to type integer\"}",
                "sqlstate:42804",
            ),
            ("the pump is not a table", "-"),
            ("cannot drop columns from viewers", "-"),
        ] {
            let found = find(line.as_bytes()).map_or("-".to_owned(), |(code, _)| code.to_string());
            assert!(found.starts_with(code), "{line}: {found}");
        }
    }
}
