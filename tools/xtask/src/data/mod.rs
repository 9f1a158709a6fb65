//! Loads and validates the rows, client texts and causes of all systems. `systems/README.md`
//! describes the files.

mod causes;
mod caveats;
mod platforms;
mod reviews;
mod rows;
mod system;

use std::collections::BTreeMap;
use std::path::Path;

use derrno_codes::{CauseGroup, Definition, Review};

pub(crate) use platforms::Platform;

use crate::source::{Problems, Source, systems};

/// All the input data from which the tables are generated.
#[derive(Default)]
pub(crate) struct Data {
    /// The domains, sorted by number.
    pub(crate) domains: Vec<Definition>,
    /// The module documentation of each domain, keyed by domain name.
    pub(crate) descriptions: BTreeMap<&'static str, String>,
    /// The causes of each domain, keyed by domain name.
    pub(crate) causes: BTreeMap<&'static str, Vec<CauseGroup>>,
    /// The reviews of all systems.
    pub(crate) reviews: Vec<Review>,
    /// The errno numbering of each platform.
    pub(crate) platforms: Vec<Platform>,
}

/// Loads all valid data, and records a problem for each invalid entry.
pub(crate) fn load(root: &Path, problems: &mut Problems) -> Data {
    let mut data = Data::default();
    for name in systems(root) {
        let files = [
            "codes.csv",
            "system.toml",
            "texts.csv",
            "causes.toml",
            "reviews.toml",
        ];
        let [codes, settings, texts, causes, reviews] =
            files.map(|file| Source::read(root, &format!("systems/{name}/{file}"), problems));
        let (Some(codes), Some(settings)) = (codes, settings) else {
            let message = "a system needs both codes.csv and system.toml; see systems/README.md";
            problems.add(&format!("systems/{name}/system.toml"), 1, message);
            continue;
        };
        let read_back = crate::documents::read_back(&root.join("systems").join(&name));
        let mut domains = rows::read(&codes, name.leak(), problems);
        system::apply(&settings, &mut domains, &mut data.descriptions, problems);
        rows::complete(&codes, &mut domains, problems);
        let reviews = reviews.map_or(Vec::new(), |source| {
            reviews::read(&source, &domains, problems)
        });
        caveats::resolve(&codes, &mut domains, &reviews, problems);
        reviews::check(&codes, &domains, &reviews, &read_back, problems);
        data.reviews.extend(reviews);
        if let Some(texts) = texts {
            rows::add_texts(&texts, &mut domains, problems);
        }
        if let Some(causes) = causes {
            causes::read(&causes, &domains, &mut data.causes, problems);
        }
        data.domains.extend(domains);
    }
    let errno = data.domains.iter().find(|domain| domain.name == "errno");
    if let (Some(errno), Some(source)) = (
        errno,
        Source::read(root, "systems/errno/platforms.toml", problems),
    ) {
        data.platforms = platforms::read(&source, errno, problems);
    }
    check_identities(&data.domains, problems);
    data.domains.sort_by_key(|domain| domain.number);
    data
}

/// The numbers of removed domains. Old logs may contain them, so they are never assigned again.
const RESERVED_DOMAINS: [u8; 6] = [24, 25, 26, 40, 41, 44];

/// Reports domains that have a reserved number, or the same number or name.
fn check_identities(domains: &[Definition], problems: &mut Problems) {
    let free = 1 + domains
        .iter()
        .map(|domain| domain.number)
        .max()
        .unwrap_or(0);
    for domain in domains {
        let path = format!("systems/{}/codes.csv", domain.system);
        let line = domain.rows.iter().map(|row| row.line).min().unwrap_or(1);
        if RESERVED_DOMAINS.contains(&domain.number) {
            let message = format!(
                "domain number {} is reserved; {free} is free",
                domain.number
            );
            problems.add(&path, line, message);
        }
        for other in domains.iter().filter(|other| other.system != domain.system) {
            if other.number == domain.number {
                problems.add(
                    &path,
                    line,
                    format!(
                        "`{}` has the same domain number; {free} is free",
                        other.name
                    ),
                );
            }
            if other.name == domain.name {
                problems.add(
                    &path,
                    line,
                    format!(
                        "systems/{} has the same domain name; rename one",
                        other.system
                    ),
                );
            }
        }
    }
}
