//! Compares the table with libcurl's header and error messages.

use derrno::Domain;

use crate::check::check;
use crate::clients::ask;
use crate::fact::{Compared, Fact};
use crate::headers::{header, members, version};
use crate::texts::texts_of;

#[test]
fn matches_upstream() {
    let compared = [curl()];
    let texts = texts_of(&mut ask("curl", "curl_texts"));
    check("curl", &compared, &texts);
}

/// Compares the enum in curl.h, excluding the legacy aliases.
fn curl() -> Compared {
    let text = header(
        &format!("{}-linux-gnu/curl/curl.h", std::env::consts::ARCH),
        "libcurl4-openssl-dev",
    );
    let codes = members(&text, "CURLE_OK")
        .into_iter()
        .filter(|(name, _)| name.starts_with("CURLE_"));
    let facts = codes.map(|(name, number)| Fact::name(Domain::CURL, number, &name));
    Compared::new(
        Domain::CURL,
        "curl.h",
        &version("libcurl4-openssl-dev"),
        &facts.collect::<Vec<_>>(),
    )
}
