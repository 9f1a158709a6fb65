//! Compares the tables with the alerts and certificate errors of OpenSSL, rustls, GnuTLS and
//! mbedTLS.

use derrno::Domain;

use super::mbedtls::MBEDTLS_3;
use crate::check::check;
use crate::clients::{ask, crate_source};
use crate::fact::{Compared, Fact};
use crate::headers::{header, symbols, version};
use crate::texts::texts_of;

#[test]
fn matches_upstream() {
    let compared = [openssl(), rustls(), x509()];
    let texts = [
        texts_of(&mut ask("tls", "openssl_texts")),
        texts_of(&mut ask("tls", "gnutls_texts")),
        texts_of(ask("tls", "openssl_verify_texts").arg(crate_source(OPENSSL[0], OPENSSL[1]))),
        texts_of(ask("tls", "mbedtls_verify_texts").arg(crate_source(MBEDTLS_3[0], MBEDTLS_3[1]))),
    ]
    .concat();
    check("tls", &compared, &texts);
}

/// The version of rustls to compare with.
const RUSTLS: &str = "0.23.46";

/// Compares the alert constants in OpenSSL's headers.
fn openssl() -> Compared {
    let both = ["ssl3.h", "tls1.h"]
        .map(|name| header(&format!("openssl/{name}"), "libssl-dev"))
        .join("\n");
    let alerts = both.lines().filter_map(|line| {
        let mut words = line.split_whitespace();
        let (Some("#define" | "#"), Some(name), Some(number)) = (
            words.next(),
            words.find(|word| word.contains("_AD_")),
            words.next(),
        ) else {
            return None;
        };
        Some(Fact::name(Domain::TLS_ALERT, number.parse().ok()?, name))
    });
    Compared::new(
        Domain::TLS_ALERT,
        "ssl3.h, tls1.h",
        &version("libssl-dev"),
        &alerts.collect::<Vec<_>>(),
    )
}

/// Compares rustls's enum, whose variants look like `HandshakeFailure => 0x28,`.
fn rustls() -> Compared {
    let source = std::fs::read_to_string(crate_source("rustls", RUSTLS).join("src/enums.rs"))
        .expect("the source");
    let (_, body) = source
        .split_once("pub enum AlertDescription {")
        .expect("the alerts");
    let alerts = body
        .split('}')
        .next()
        .unwrap_or("")
        .lines()
        .filter_map(|line| {
            let (name, number) = line.split(',').next()?.trim().split_once(" => 0x")?;
            Some(Fact::name(
                Domain::TLS_ALERT,
                i64::from_str_radix(number, 16).ok()?,
                name,
            ))
        });
    Compared::new(
        Domain::TLS_ALERT,
        "rustls",
        RUSTLS,
        &alerts.collect::<Vec<_>>(),
    )
}

/// The name and version of the crate that bundles OpenSSL 4.1.0.
const OPENSSL: [&str; 2] = ["openssl-src", "400.1.0+4.1.0"];

/// Compares OpenSSL's certificate verification errors.
fn x509() -> Compared {
    let [name, release] = OPENSSL;
    let path = crate_source(name, release).join("openssl/include/openssl/x509_vfy.h.in");
    let text = header(path.to_str().expect("a UTF-8 path"), name).replace("# define", "#define");
    let codes = symbols(&text, &["X509_V_ERR_", "X509_V_OK"]);
    let facts = codes
        .into_iter()
        .map(|(name, number)| Fact::name(Domain::X509, number, &name));
    Compared::new(
        Domain::X509,
        "x509_vfy.h",
        "4.1.0",
        &facts.collect::<Vec<_>>(),
    )
}
