//! The catalog as a static site, which `make site` generates. The start page runs this crate as
//! WebAssembly, so an explanation of a log line looks the same as a code's reference page.

mod answer;
pub mod browser;
mod code;
mod frame;
mod lists;
mod start;

use std::collections::BTreeMap;

use derrno::{Domain, Kind, Row, Table};

/// Returns the tables in order of their domain numbers.
fn tables() -> impl Iterator<Item = &'static Table> {
    Domain::ALL.iter().filter_map(|domain| domain.table())
}

/// Groups the rows by number. Each group becomes one page and consists of the first row and its
/// context variants.
fn codes(table: &'static Table) -> impl Iterator<Item = (Row, Vec<Row>)> {
    let mut codes: BTreeMap<i32, Vec<Row>> = BTreeMap::new();
    for row in table.rows() {
        codes.entry(row.native()).or_default().push(row);
    }
    codes.into_values().map(|mut rows| (rows.remove(0), rows))
}

/// Returns the relative path and the contents of every page.
#[must_use]
pub fn pages() -> Vec<(String, String)> {
    let mut pages = vec![
        ("index.html".to_owned(), start::page()),
        ("names.js".to_owned(), start::names()),
    ];
    let mut page = |path: String, text: String| pages.push((format!("{path}/index.html"), text));
    for table in tables() {
        for (row, variants) in codes(table) {
            let path = derrno_codes::words::page(&row).unwrap_or_default();
            page(
                path.split('#').next().unwrap_or_default().to_owned(),
                code::page(row, &variants),
            );
        }
        page(table.name().to_owned(), lists::domain(table));
    }
    for system in lists::systems().filter(|system| Domain::by_name(system).is_none()) {
        page(system.to_owned(), lists::system(system));
    }
    for kind in (0..Kind::COUNT).map(Kind::from_number) {
        page(format!("kind/{kind}"), lists::kind(kind));
    }
    pages
}

#[cfg(test)]
mod tests {
    use std::collections::HashMap;
    use std::path::{Component, Path, PathBuf};

    /// Resolves `..`, so that `fluss/NONE/../../kind/ok` becomes `kind/ok`.
    fn plain(path: &Path) -> PathBuf {
        let mut plain = PathBuf::new();
        for part in path.components() {
            match part {
                Component::ParentDir => assert!(plain.pop(), "{path:?} leaves the site"),
                part => plain.push(part),
            }
        }
        plain
    }

    /// The codes are spelled as `page/start.js` spells them.
    #[test]
    fn the_search_warns_if_the_matching_domains_disagree_about_the_write() {
        use derrno::Status;
        use derrno::codes::errno::Platform;

        let mut matches: HashMap<String, Vec<_>> = HashMap::new();
        for (row, _) in super::tables().flat_map(super::codes) {
            let number = crate::code::number(row.status());
            let id = if number.is_empty() {
                row.name()
            } else {
                &number
            };
            let code = format!("{}:{id}", row.table().name());
            for key in row
                .aliases()
                .chain([row.name()])
                .map(str::to_owned)
                .chain([id.to_owned()])
            {
                matches
                    .entry(key.to_lowercase())
                    .or_default()
                    .push((row, code.clone()));
            }
        }
        let outcome = |row: &derrno::Row| (row.verdict().effect(), row.verdict().doubt());
        for (key, found) in matches {
            let (rows, codes): (Vec<_>, Vec<_>) = found.into_iter().unzip();
            let negated = |platform: &Platform| {
                Status::from_code(platform.code(key.strip_prefix('-')?.parse().ok()?)?).row()
            };
            let linux = negated(&Platform::LINUX);
            let newlib = negated(&Platform::NEWLIB)
                .filter(|row| row.verdict().in_doubt() && !rows[0].verdict().in_doubt());
            let disagrees = rows.iter().chain(&linux).chain(&newlib).any(|row| {
                row.table().domain() != rows[0].table().domain()
                    && outcome(row) != outcome(&rows[0])
            });
            let html = crate::browser::explain_matches(&format!("{key}\n{}", codes.join("\n")));
            assert_eq!(html.contains("\"write guess\""), disagrees, "{key}: {html}");
        }
    }

    #[test]
    fn the_next_step_is_shown_only_for_the_verdict_of_the_code() {
        let has_steps = |input| crate::browser::explain(input).contains("class=\"steps\"");
        for (event, code) in [
            ("database is locked", "sqlite:5"),
            ("ERROR:  deadlock detected", "sqlstate:40P01"),
        ] {
            let found = derrno_text::recognize(event.as_bytes());
            assert_eq!(found[0].code(), Some(code.parse().unwrap()));
            assert!(!has_steps(event), "{event}");
            assert!(has_steps(code), "{code}");
        }
        assert!(has_steps("KeeperErrorCode = ConnectionLoss for /a"));
    }

    #[test]
    fn page_paths_are_unique_and_no_link_is_broken() {
        let all = super::pages();
        let mut pages: HashMap<_, _> = all
            .iter()
            .map(|(path, text)| (PathBuf::from(path), text.as_str()))
            .collect();
        assert_eq!(pages.len(), all.len(), "two pages have the same path");
        // Some file systems are case-insensitive.
        let lower: HashMap<_, _> = all
            .iter()
            .map(|(path, _)| (path.to_lowercase(), path))
            .collect();
        assert_eq!(lower.len(), all.len(), "two paths differ only in case");
        pages.insert("site.css".into(), "");
        pages.insert("book/index.html".into(), "");
        for (path, text) in &all {
            for link in text
                .split(" href=\"")
                .skip(1)
                .filter_map(|rest| rest.split('"').next())
            {
                if ["#", "data:", "https://"]
                    .iter()
                    .any(|start| link.starts_with(start))
                {
                    continue;
                }
                let (file, place) = link.split_once('#').unwrap_or((link, ""));
                let to = plain(&Path::new(path).parent().expect("a directory").join(file));
                let there = pages
                    .get(&to)
                    .unwrap_or_else(|| panic!("{path}: {link} is broken"));
                assert!(
                    place.is_empty() || there.contains(&format!("id=\"{place}\"")),
                    "{path}: {link}"
                );
            }
        }
    }
}
