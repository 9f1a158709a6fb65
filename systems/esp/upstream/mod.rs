//! Compares the table with the ESP-IDF error codes defined in Espressif's Wi-Fi crate.

use derrno::Domain;

use crate::check::check;
use crate::clients::crate_source;
use crate::fact::{Compared, Fact};

#[test]
fn matches_upstream() {
    let compared = [esp(
        Domain::ESP,
        "esp-wifi-sys-esp32",
        "",
        &["ESP_OK", "ESP_FAIL", "ESP_ERR_"],
    )];
    check("esp", &compared, &[]);
}

/// The name and version of the crate that contains ESP-IDF 5.x's Wi-Fi constants.
const ESP: [&str; 2] = ["esp-wifi-sys-esp32", "0.3.0"];

/// Compares the crate's constants from `esp_err.h`, `esp_wifi.h` and `esp_now.h`. The crate covers
/// only part of ESP-IDF, so codes that are missing from it are ignored.
pub(crate) fn esp(
    domain: Domain,
    upstream: &'static str,
    prefix: &str,
    marks: &[&str],
) -> Compared {
    let path = crate_source(ESP[0], ESP[1]).join("src/include.rs");
    let text = std::fs::read_to_string(&path)
        .unwrap_or_else(|error| panic!("{}: {error}", path.display()));
    let codes = text.lines().filter_map(|line| {
        let (name, rest) = line
            .trim()
            .strip_prefix("pub const ")?
            .strip_prefix(prefix)?
            .split_once(": ")?;
        let number = rest
            .split_once("= ")?
            .1
            .trim_end_matches(';')
            .parse()
            .ok()?;
        let is_code = marks.iter().any(|mark| name.starts_with(mark)) && !name.ends_with("_BASE");
        is_code.then(|| Fact::name(domain, number, name))
    });
    let mut compared = Compared::new(domain, upstream, ESP[1], &codes.collect::<Vec<_>>());
    compared.differences.retain(|[_, how]| how != "derrno only");
    compared
}
