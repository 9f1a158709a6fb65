//! mbedTLS, and who prints its numbers: ESP-IDF, Arduino, Zephyr, MicroPython, Godot.

use derrno::{Code, Domain, mbedtls, tls_alert};

use super::general::{self, *};
use crate::finding::{Evidence, Layer};
use crate::form::{Sign::*, *};

pub(super) const SYSTEMS: &[System] = &[System {
    domains: &[Domain::MBEDTLS],
    words: &["mbedtls*", "mbed", "esp-tls*", "tls stack", "tls handshake error", "ssl_client*", "psa*"],
    layer: Layer::Protocol,
    codes: &[
        // `mbedtls_ssl_handshake returned -0x2700`, `Last error reported from tls stack: 0x2700`
        CodeForm::new(
            Domain::MBEDTLS,
            &["tls stack={number}", "tls handshake error={number}"],
            &[(&[], SURE)],
        )
        .read_by(of_either_sign),
        // ESP-IDF prints this one without 0x: -52 is -0x52
        CodeForm::new(
            Domain::MBEDTLS,
            &["mbedtls_net_connect returned={number}"],
            &[(&[Between(-99, -10), Not(&Mentions(&["returned -0x"]))], SURE)],
        )
        .read_by(of_hex_digits),
        // ESP-IDF's bundle of certificates: `PK verify failed with error 0x4290`
        CodeForm::new(Domain::MBEDTLS, &["pk verify failed with error 0x{hex}"], &[(&[], SURE)])
            .read_by(of_either_sign),
        // Its debug log: `got an alert message, type: [2:40]`
        CodeForm::new(Domain::TLS_ALERT, &["got an alert message, type: [2:{number}"], &[(&[], SURE)]),
        // `psa_import_key() failed -133`, `psa_crypto_init: status = -137`
        CodeForm::new(
            Domain::MBEDTLS,
            &["failed {number}", "failed={number}", "status={number}"],
            &[(&[Mentions(&["psa_", "psa "]), Between(-153, -129)], SURE)],
        ),
        // Arduino, lwIP
        CodeForm::new(
            Domain::MBEDTLS,
            &[
                "start_ssl_client: {number}",
                "mbedtls_ssl_handshake failed: {number}",
                "_handle_error(): {*}: ({number}",
                "mbedtls_ssl_handshake{*}: {number}",
                "mbedtls_ssl_read{*}: {number}",
                "mbedtls_ssl_write{*}: {number}",
            ],
            &[(&[Between(i32::MIN, -2)], SURE)],
        )
        .read_by(of_either_sign),
        // `(-0x7780)`, `ERROR: -0x2700` of any program that speaks of TLS
        CodeForm::new(
            Domain::MBEDTLS,
            &["-0x{hex}"],
            &[
                (&[Mentions(&["(-0xffff"])], NO), // of what succeeded: `f_recv(_timeout)() returned 5 (-0xfffffffb)`
                (&[Itself], SURE),
                (&[Mentions(&["ssl", "tls", "x509", "certificate", "handshake", "https", "psa_"])], LIKELY),
            ],
        )
        .read_by(of_either_sign),
        // `(0XFFFFFFB2)`, and without 0x: `mbedtls_x509_crt_parse_der failed ffffde1e`
        CodeForm::new(
            Domain::MBEDTLS,
            &["0xffff{hex}", " ffff{hex}"],
            &[(&[Itself], SURE), (&[Mentions(&["ssl", "tls", "x509"])], LIKELY)],
        )
        .read_by(of_low_half),
        CodeForm::new(Domain::MBEDTLS, &["oserror={number}"], &[(&[Between(-0x7fff, -0x1000)], LIKELY)])
            .read_by(of_either_sign),
        // MicroPython: `mbedtls_ssl_handshake error: -4310`; what mbedtls_strerror has no text for: `(004E)`
        CodeForm::new(
            Domain::MBEDTLS,
            &["mbedtls_ssl_handshake error: -{hex}", "unknown error code ({hex}"],
            &[(&[], SURE)],
        )
        .read_by(of_either_sign),
        CodeForm::new(Domain::MBEDTLS, CODE, OF_MBEDTLS).read_by(of_either_sign),
        CodeForm::new(Domain::MBEDTLS, &["error number={number}", "returns {number}"], OF_MBEDTLS)
            .read_by(of_either_sign),
        // `Handshake failed with error code -29312`; no sums, since Apple and NSS have such numbers too
        CodeForm::new(
            Domain::MBEDTLS,
            CODE,
            &[(&[Between(-0x7fff, -0x1000), Mentions(&["handshake", "tls"])], LIKELY)],
        ),
    ],
    texts: &[TextForm::new(&[], &[], "{text}", &[NUMBER, OWN_MESSAGE]).numbered_by(part_of)],
    names: &[NameForm::new(
        &[],
        Names::Prefixed(&["MBEDTLS_ERR_", "PSA_ERROR_"]),
        Evidence::Name,
        &[OWN_NAME],
    )
    .numbered_by(part_of)],
    messages: &[
        // axTLS of older ESP8266: `Alert: handshake failure`
        Messages::new(
            Domain::TLS_ALERT,
            tls_alert::HANDSHAKE_FAILURE,
            &[OWN_MESSAGE],
            &["Alert: handshake failure", "Error: SSL error 40", "OSError: -40"],
        ),
        Messages::new(
            Domain::MBEDTLS,
            mbedtls::ERR_X509_CERT_VERIFY_FAILED,
            &[OWN_MESSAGE],
            &[
                "esp-tls-mbedtls: Failed to verify peer certificate",
                "esp-x509-crt-bundle: Failed to verify certificate",
                "No matching trusted root certificate found",
                // BearSSL of the ESP8266
                "Chain could not be linked to a trust anchor",
                "Expected server name was not found in the chain",
                "Certificate is expired or not yet valid.",
            ],
        ),
        Messages::new(
            Domain::MBEDTLS,
            mbedtls::ERR_SSL_INVALID_RECORD,
            &[OWN_MESSAGE],
            &["ssl_tls.c:{line}: bad message length", "ssl_msg.c:{line}: bad message length"],
        ),
        Messages::new(
            Domain::MBEDTLS,
            mbedtls::ERR_SSL_ALLOC_FAILED,
            &[OWN_MESSAGE],
            &[
                "impl: alloc({n} bytes) failed",
                "esp-aes: Failed to allocate memory",
                "Unable to allocate memory for SSL structures and buffers", // BearSSL
            ],
        ),
    ],
    ..general::SYSTEM
}];

/// `returned 0` and lengths are no errors, and `UNKNOWN ERROR CODE (0050)` is hexadecimal.
const OF_MBEDTLS: &[Rule] = &[
    (&[After(&["unknown error "])], NO),
    (&[Between(-11, -1), Mentions(&["httpclient", "returnerror"])], NO), // Arduino's own: `error(-1)`
    (&[Mentions(&["handshake error: -", "(-0xffff"])], NO),
    (&[Itself], SURE),
    (&[Named], LIKELY),
];

/// The code of a number as logs have it, with its sign or without. A sum has the code of its high part.
fn of_either_sign(domain: Domain, number: i32) -> Option<(Code, Evidence)> {
    let native = if number > 0 { -number } else { number };
    listed(domain, native).or_else(|| listed(domain, mbedtls::parts(native)[0]))
}

/// The code whose last two digits in hexadecimal look like this number.
fn of_hex_digits(domain: Domain, number: i32) -> Option<(Code, Evidence)> {
    listed(domain, number / 10 * 16 + number % 10)
}

/// The code of the last four digits of a number below 0.
fn of_low_half(domain: Domain, digits: i32) -> Option<(Code, Evidence)> {
    of_either_sign(domain, (digits | !0xffff).wrapping_neg())
}

/// The number has the code as one of its parts.
fn part_of(code: Code, number: i32) -> Option<(Code, Evidence)> {
    mbedtls::parts(number).contains(&code.native()).then_some((code, Evidence::Number))
}
