//! Parses `systems/errno/platforms.toml`, which lists how each platform numbers its errors.

use derrno_codes::Definition;
use serde::Deserialize;
use toml::Spanned;

use crate::source::{Problems, Source};

/// A gap longer than this starts a new run, which takes less flash than storing the gap.
const MAX_GAP: i32 = 128;
/// The number of runs bounds the time that a translation takes.
const MAX_RUNS: usize = 4;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct File {
    platform: Vec<Platform>,
}

/// One platform's errno numbering.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Platform {
    pub(crate) id: u8,
    pub(crate) constant: Spanned<String>,
    pub(crate) name: String,
    pub(crate) summary: String,
    #[serde(default)]
    pub(crate) unchanged_below: i32,
    #[serde(default)]
    numbers: String,
    /// Ranges of the platform's numbers. Each has its first number, and the table's number for that
    /// and the following ones, or 0 for a gap.
    #[serde(skip)]
    pub(crate) runs: Vec<(i32, Vec<i32>)>,
}

pub(super) fn read(source: &Source, errno: &Definition, problems: &mut Problems) -> Vec<Platform> {
    let mut platforms = source
        .toml::<File>(problems)
        .map_or(Vec::new(), |file| file.platform);
    for platform in &mut platforms {
        match runs(&platform.numbers, errno) {
            Ok(runs) => platform.runs = runs,
            Err(message) => source.report(platform.constant.span().start, message, problems),
        }
    }
    platforms
}

fn runs(numbers: &str, errno: &Definition) -> Result<Vec<(i32, Vec<i32>)>, String> {
    let mut runs: Vec<(i32, Vec<i32>)> = Vec::new();
    let mut words = numbers.split_whitespace();
    let mut previous = 0;
    while let Some(word) = words.next() {
        let number = word.parse().ok().filter(|number| *number > previous);
        let number = number.ok_or(format!("`{word}` must be a number above {previous}"))?;
        let name = words.next().unwrap_or("");
        let row = errno.rows.iter().find(|row| row.name == name);
        let native = row
            .ok_or(format!("`{name}` has no row in codes.csv"))?
            .native;
        match runs.last_mut() {
            Some((first, natives)) if number - previous <= MAX_GAP => {
                natives.resize((number - *first) as usize, 0);
                natives.push(native);
            }
            _ => runs.push((number, vec![native])),
        }
        previous = number;
    }
    if runs.len() > MAX_RUNS {
        return Err(format!(
            "the numbers form more than {MAX_RUNS} separate ranges"
        ));
    }
    Ok(runs)
}
