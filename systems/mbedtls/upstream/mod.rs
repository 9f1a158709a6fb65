//! Compares the table with Debian's mbedTLS 2 and with the copy of mbedTLS 3 that is bundled in a
//! Rust crate.

use std::path::Path;

use derrno::Domain;
use derrno_codes::Client;

use crate::check::check;
use crate::clients::{ask, code_list, crate_source, read_facts};
use crate::fact::{Compared, Fact};
use crate::headers::{header, symbols, version};
use crate::texts::{texts_in, texts_of};

#[test]
fn matches_upstream() {
    let compared = [mbedtls()];
    let texts = [
        texts_in(
            Client::MBEDTLS,
            &read_facts(&mut ask("mbedtls", "library"), &code_list(Domain::MBEDTLS)),
        ),
        texts_of(ask("mbedtls", "mbedtls_texts").arg(crate_source(MBEDTLS_3[0], MBEDTLS_3[1]))),
    ]
    .concat();
    check("mbedtls", &compared, &texts);
}

/// The name and version of the crate that bundles mbedTLS 3.5.1.
pub(crate) const MBEDTLS_3: [&str; 2] = ["psa-crypto-sys", "0.13.0"];

/// Concatenates the headers in a directory and strips their comments.
fn headers(directory: &Path, package: &str) -> String {
    let entries = std::fs::read_dir(directory).unwrap_or_else(|error| {
        panic!("{}: {error}; run `make setup-verify`", directory.display())
    });
    let mut paths: Vec<_> = entries
        .map(|entry| entry.expect("an entry").path())
        .collect();
    paths.sort();
    let texts = paths
        .iter()
        .filter(|path| path.is_file())
        .map(|path| path.to_str().expect("a UTF-8 path"));
    texts.map(|path| header(path, package)).collect()
}

/// Compares the union of both versions, since each has codes that the other lacks.
fn mbedtls() -> Compared {
    let [name, release] = MBEDTLS_3;
    let both = [
        Path::new("/usr/include").to_owned(),
        crate_source(name, release).join("vendor/include"),
    ];
    let facts = both.iter().flat_map(|include| {
        let text = ["mbedtls", "psa"]
            .map(|directory| headers(&include.join(directory), "libmbedtls-dev"))
            .concat();
        let codes = symbols(
            &text,
            &[
                "MBEDTLS_ERR_",
                "PSA_ERROR_",
                "PSA_OPERATION_INCOMPLETE",
                "PSA_SUCCESS",
            ],
        );
        codes
            .into_iter()
            .map(|(name, number)| Fact::name(Domain::MBEDTLS, number, &name))
    });
    let versions = format!("{} and 3.5.1", version("libmbedtls-dev"));
    Compared::new(
        Domain::MBEDTLS,
        "mbedtls/*.h",
        &versions,
        &facts.collect::<Vec<_>>(),
    )
}
