//! Checks the recognizer's message texts against Debian's gettext catalogs and the C library.

use std::collections::{BTreeMap, BTreeSet};

use derrno::Domain;
use derrno_codes::Client;
use derrno_tests::catalog::rows;
use derrno_tests::workspace::{read, unpacked};

/// Client texts and notes are for the host tools only. The C library must not contain such a text
/// unless the text is also a name, a message, a protocol text or part of a text rule.
#[test]
fn c_library_contains_no_client_texts_or_notes() {
    let library = std::fs::read(derrno_tests::workspace::library().join("libderrno.so"))
        .expect("the library is built");
    let (mut linked, mut texts) = (Vec::new(), Vec::new());
    for row in rows() {
        linked.extend(row.aliases().chain([row.name(), row.message(), row.text()]));
        texts.extend(
            derrno_codes::prints(&row)
                .iter()
                .map(|(_, text)| *text)
                .chain([derrno_codes::note(&row)]),
        );
    }
    let wordings = derrno_codes::definitions()
        .iter()
        .flat_map(|domain| domain.wordings());
    linked.extend(wordings.map(|(wording, _)| wording));
    texts.retain(|text| text.len() >= 12 && !linked.iter().any(|linked| linked.contains(text)));
    assert!(texts.len() > 300, "only {} texts to look for", texts.len());
    let found: Vec<_> = texts
        .into_iter()
        .filter(|text| memchr::memmem::find(&library, text.as_bytes()).is_some())
        .collect();
    assert!(found.is_empty(), "in libderrno.so: {found:?}");
}

/// Reads a gettext catalog as a map from English texts to translations, with `{x}` for each
/// placeholder.
fn catalog(path: &str) -> BTreeMap<String, String> {
    let path = unpacked(path);
    let bytes = std::fs::read(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
    let number =
        |at: usize| u32::from_le_bytes(bytes[at..at + 4].try_into().expect("four bytes")) as usize;
    assert_eq!(
        number(0),
        0x9504_12de,
        "{} is not a catalog",
        path.display()
    );
    let text =
        |at: usize| std::str::from_utf8(&bytes[number(at + 4)..][..number(at)]).unwrap_or_default();
    let with_placeholders = |text: &str| {
        let mut parts = text.split('%');
        let mut filled = parts.next().unwrap_or_default().to_owned();
        for part in parts {
            // `%s`, `%zu`, `%1$s`
            let end = part
                .find(|c: char| c.is_ascii_alphabetic() && !"lzh".contains(c))
                .map_or(0, |end| end + 1);
            filled += "{x}";
            filled += &part[end..];
        }
        filled
    };
    (0..number(8))
        .map(|i| {
            (
                with_placeholders(text(number(12) + 8 * i)),
                with_placeholders(text(number(16) + 8 * i)),
            )
        })
        .collect()
}

/// Replaces each placeholder in a row's text with `{x}`, to match [`catalog`].
fn normalize_placeholders(text: &str) -> String {
    let (mut filled, mut rest) = (String::new(), text);
    while let Some((literal, tail)) = rest.split_once('{') {
        filled += literal;
        filled += "{x}";
        rest = tail.split_once('}').map_or("", |(_, after)| after);
    }
    filled + rest
}

/// Compares the translations of strerror messages with Debian's catalogs.
#[test]
fn translations_match_the_catalogs() {
    let mut table = BTreeSet::new();
    for language in ["de", "es", "fr", "ja", "ru", "zh_CN"] {
        let catalog = catalog(&format!("usr/share/locale/{language}/LC_MESSAGES/libc.mo"));
        for row in [Domain::ERRNO, Domain::GAI]
            .iter()
            .filter_map(|domain| domain.table())
        {
            for row in row.rows().filter(|row| !row.verdict().is_ok()) {
                let clients = [Client::STRERROR, Client::GAI_STRERROR];
                for (_, text) in derrno_codes::prints(&row)
                    .iter()
                    .filter(|(client, _)| clients.contains(client))
                {
                    let english = normalize_placeholders(text);
                    // A single word is too generic to be matched.
                    let translated = catalog.get(&english).filter(|text| **text != english);
                    if let Some(text) =
                        translated.filter(|text| text.contains(' ') || !text.is_ascii())
                    {
                        let code = row.status().to_string();
                        let code = code.split(' ').next().unwrap_or_default();
                        // The recognizer matches only the first line of a multi-line message.
                        table.insert(format!(
                            "{code}\t{}",
                            text.lines().next().unwrap_or_default()
                        ));
                    }
                }
            }
        }
    }
    // When upstream rewords a message, the old text stays in the file under "Earlier releases",
    // because older releases still print it.
    let file = read("systems/errno/translations.tsv");
    let current = file.split("# Earlier releases").next().unwrap_or_default();
    let listed: BTreeSet<_> = current
        .lines()
        .filter(|line| !line.starts_with('#'))
        .map(str::to_owned)
        .collect();
    let only = |a: &BTreeSet<String>, b| a.difference(b).cloned().collect::<Vec<_>>().join("\n");
    assert!(
        listed == table,
        "add to translations.tsv:\n{}\nmove below `# Earlier releases`:\n{}",
        only(&table, &listed),
        only(&listed, &table)
    );
}
