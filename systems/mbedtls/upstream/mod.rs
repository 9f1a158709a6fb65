//! mbedTLS 2, from Debian, and mbedTLS 3, from a crate.

use std::path::Path;

use derrno::Domain;
use derrno_codes::Client;

use crate::check::check;
use crate::clients::{ask, asked, crate_source, heard};
use crate::fact::{Compared, Fact};
use crate::headers::{header, symbols, version};
use crate::texts::{texts_in, texts_of};

#[test]
fn matches_upstream() {
    let compared = [mbedtls()];
    let texts = [
        texts_in(Client::MBEDTLS, &heard(&mut ask("mbedtls", "library"), &asked(Domain::MBEDTLS))),
        texts_of(ask("mbedtls", "mbedtls_texts").arg(crate_source(MBEDTLS_3[0], MBEDTLS_3[1]))),
    ]
    .concat();
    check("mbedtls", &compared, &texts);
}

/// The crate that has the source of mbedTLS 3.5.1, and its release.
pub(crate) const MBEDTLS_3: [&str; 2] = ["psa-crypto-sys", "0.13.0"];

/// The headers of a folder, one after the other and without comments.
fn headers(folder: &Path, package: &str) -> String {
    let entries = std::fs::read_dir(folder)
        .unwrap_or_else(|error| panic!("{}: {error}; run `make setup-verify`", folder.display()));
    let mut paths: Vec<_> = entries.map(|entry| entry.expect("an entry").path()).collect();
    paths.sort();
    let texts =
        paths.iter().filter(|path| path.is_file()).map(|path| path.to_str().expect("a name in ASCII"));
    texts.map(|path| header(path, package)).collect()
}

/// Both releases together: each has codes that the other lacks.
fn mbedtls() -> Compared {
    let [name, release] = MBEDTLS_3;
    let both = [Path::new("/usr/include").to_owned(), crate_source(name, release).join("vendor/include")];
    let facts = both.iter().flat_map(|include| {
        let text = ["mbedtls", "psa"].map(|folder| headers(&include.join(folder), "libmbedtls-dev")).concat();
        let codes =
            symbols(&text, &["MBEDTLS_ERR_", "PSA_ERROR_", "PSA_OPERATION_INCOMPLETE", "PSA_SUCCESS"]);
        codes.into_iter().map(|(name, number)| Fact::name(Domain::MBEDTLS, number, &name))
    });
    let versions = format!("{} and 3.5.1", version("libmbedtls-dev"));
    Compared::new(Domain::MBEDTLS, "mbedtls/*.h", &versions, &facts.collect::<Vec<_>>())
}
