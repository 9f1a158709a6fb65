//! The checks of the recogniser's texts that need more than Rust: Debian's gettext catalogues and the C library.

use std::collections::{BTreeMap, BTreeSet};

use derrno::Domain;
use derrno_codes::Client;
use derrno_tests::place::{read, unpacked};

/// The words stay on the host: what a client prints, or a note says, is not in the C library, unless it is also a
/// name, a message or a text of the wire, which are.
#[test]
fn the_c_library_has_none_of_the_clients_texts_and_no_note() {
    let library =
        std::fs::read(derrno_tests::place::library().join("libderrno.so")).expect("the library is built");
    let (mut own, mut texts) = (Vec::new(), Vec::new());
    for row in Domain::ALL.iter().filter_map(|domain| domain.table()).flat_map(|table| table.rows()) {
        own.extend(row.aliases().chain([row.name(), row.message(), row.text()]));
        texts.extend(
            derrno_codes::prints(&row).iter().map(|(_, text)| *text).chain([derrno_codes::note(&row)]),
        );
    }
    texts.retain(|text| text.len() >= 12 && !own.iter().any(|own| own.contains(text)));
    assert!(texts.len() > 300, "only {} texts to look for", texts.len());
    let there: Vec<_> =
        texts.into_iter().filter(|text| memchr::memmem::find(&library, text.as_bytes()).is_some()).collect();
    assert!(there.is_empty(), "in libderrno.so: {there:?}");
}

/// The texts of a gettext catalogue by their English ones, with `{x}` for variable parts in both.
fn catalogue(path: &str) -> BTreeMap<String, String> {
    let path = unpacked(path);
    let bytes = std::fs::read(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
    let number = |at: usize| u32::from_le_bytes(bytes[at..at + 4].try_into().expect("four bytes")) as usize;
    assert_eq!(number(0), 0x9504_12de, "{} is not a catalogue", path.display());
    let text = |at: usize| std::str::from_utf8(&bytes[number(at + 4)..][..number(at)]).unwrap_or_default();
    let holes = |text: &str| {
        let mut parts = text.split('%');
        let mut filled = parts.next().unwrap_or_default().to_owned();
        for part in parts {
            // `%s`, `%zu`, `%1$s`
            let end =
                part.find(|c: char| c.is_ascii_alphabetic() && !"lzh".contains(c)).map_or(0, |end| end + 1);
            filled += "{x}";
            filled += &part[end..];
        }
        filled
    };
    (0..number(8)).map(|i| (holes(text(number(12) + 8 * i)), holes(text(number(16) + 8 * i)))).collect()
}

/// A text of a row with `{x}` for each variable part, as a catalogue gives it.
fn filled_with_x(text: &str) -> String {
    let (mut filled, mut rest) = (String::new(), text);
    while let Some((literal, tail)) = rest.split_once('{') {
        filled += literal;
        filled += "{x}";
        rest = tail.split_once('}').map_or("", |(_, after)| after);
    }
    filled + rest
}

/// strerror and PostgreSQL in the languages that most logs are in, as Debian's catalogues have them.
#[test]
fn translations_are_those_of_the_catalogues() {
    let mut table = BTreeSet::new();
    for language in ["de", "es", "fr", "ja", "ru", "zh_CN"] {
        let of = |name: &str| catalogue(&format!("usr/share/locale/{language}/LC_MESSAGES/{name}.mo"));
        let (libc, postgres) = (of("libc"), of("postgres-15"));
        for row in [Domain::ERRNO, Domain::GAI, Domain::SQLSTATE].iter().filter_map(|domain| domain.table()) {
            for row in row.rows().filter(|row| !row.verdict().is_ok()) {
                let catalogue = if row.code().domain() == Domain::SQLSTATE { &postgres } else { &libc };
                let clients = [Client::STRERROR, Client::GAI_STRERROR, Client::POSTGRES];
                for (_, text) in
                    derrno_codes::prints(&row).iter().filter(|(client, _)| clients.contains(client))
                {
                    let english = filled_with_x(text);
                    // A word alone may be anybody's.
                    let translated = catalogue.get(&english).filter(|text| **text != english);
                    if let Some(text) = translated.filter(|text| text.contains(' ') || !text.is_ascii()) {
                        let code = row.code().to_string();
                        let code = code.split(' ').next().unwrap_or_default();
                        // The recogniser looks for the first line of a text that has several.
                        table.insert(format!("{code}\t{}", text.lines().next().unwrap_or_default()));
                    }
                }
            }
        }
    }
    // A text that upstream has reworded stays in the file, below this comment, because older servers still print it.
    let current = |path| read(path).split("# Earlier releases").next().unwrap_or_default().to_owned();
    let files = current("systems/errno/translations.tsv") + &current("systems/sqlstate/translations.tsv");
    let listed: BTreeSet<_> =
        files.lines().filter(|line| !line.starts_with('#')).map(str::to_owned).collect();
    let only = |a: &BTreeSet<String>, b| a.difference(b).cloned().collect::<Vec<_>>().join("\n");
    assert!(
        listed == table,
        "add to translations.tsv:\n{}\nmove below `# Earlier releases`:\n{}",
        only(&table, &listed),
        only(&listed, &table)
    );
}

/// What stands in the server's source stands in its catalogues, and the texts whose codes a real server gave have the same here.
#[test]
fn the_texts_of_postgresql_are_those_of_its_catalogues() {
    let of = |name: &str| catalogue(&format!("usr/share/locale/de/LC_MESSAGES/{name}.mo")).into_keys();
    // A text with a plural has both.
    let one = |text: String| text.split('\0').next().unwrap_or_default().to_owned();
    let known: BTreeSet<_> = of("postgres-15").chain(of("plpgsql-15")).map(one).collect();
    let table = read("systems/sqlstate/sentences.tsv");
    let table: BTreeMap<_, _> = table
        .lines()
        .filter_map(|line| line.strip_prefix("sqlstate:")?.split_once('\t'))
        .map(|(state, text)| (text, state))
        .collect();
    assert!(table.len() > 2000, "only {} texts", table.len());
    let unknown: Vec<_> = table.keys().filter(|text| !known.contains(**text)).collect();
    assert!(unknown.is_empty(), "PostgreSQL 15 does not say {unknown:#?}");
    let mut compared = 0;
    for row in Domain::SQLSTATE.table().into_iter().flat_map(|table| table.rows()) {
        for (_, text) in derrno_codes::prints(&row).iter().filter(|(client, _)| *client == Client::POSTGRES) {
            let Some(state) = table.get(filled_with_x(text).as_str()) else { continue };
            let code = row.code().in_context(0).to_string();
            assert!(
                code.contains(&format!(":{state} ")),
                "{text}: {code}, and {state} in systems/sqlstate/sentences.tsv"
            );
            compared += 1;
        }
    }
    assert!(compared > 20, "only {compared} texts were compared");
}
