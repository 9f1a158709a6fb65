//! Compares the tables with nghttp3, ngtcp2, aioquic and quinn.

use derrno::Domain;

use crate::check::check;
use crate::clients::{ask, crate_source, python_enum};
use crate::fact::{Compared, Fact};
use crate::headers::{header, parsed, version};
use crate::texts::texts_of;

#[test]
fn matches_upstream() {
    let compared = [
        from_defines(Domain::HTTP3, "nghttp3.h", "nghttp3", "NGHTTP3_"),
        python_enum(
            Domain::HTTP3,
            "aioquic",
            "aioquic",
            "aioquic.h3.connection.ErrorCode",
        ),
        from_defines(Domain::QUIC, "ngtcp2.h", "ngtcp2", ""),
        quinn(),
        python_enum(
            Domain::QUIC,
            "aioquic",
            "aioquic",
            "aioquic.quic.packet.QuicErrorCode",
        ),
    ];
    let texts = texts_of(ask("quic", "quinn_texts").arg(crate_source("quinn-proto", QUINN)));
    check("quic", &compared, &texts);
}

/// The version of quinn-proto to compare with.
const QUINN: &str = "0.11.19";

/// Compares the `#define`s in the header from `lib<library>-dev`, after stripping `prefix` from
/// their names.
fn from_defines(domain: Domain, upstream: &'static str, library: &str, prefix: &str) -> Compared {
    let package = format!("lib{library}-dev");
    let header = header(&format!("{library}/{library}.h"), &package);
    let codes = header.lines().filter_map(|line| {
        let (name, number) = line.trim().strip_prefix("#define ")?.split_once(' ')?;
        let name = name.strip_prefix(prefix)?;
        let number = parsed(number.trim())?;
        let known = match domain {
            Domain::HTTP3 => {
                !name.contains("_FLAG_") && (name.starts_with("H3_") || name.starts_with("QPACK_"))
            }
            // ngtcp2's other constants are sizes, versions and library-internal errors.
            _ => !name.contains("_ERR_") && has_error_suffix(name),
        };
        known.then(|| Fact::name(domain, number, name))
    });
    Compared::new(
        domain,
        upstream,
        &version(&package),
        &codes.collect::<Vec<_>>(),
    )
}

/// Returns whether a name has the same suffix as one of the error code names in RFC 9000.
fn has_error_suffix(name: &str) -> bool {
    let ends = [
        "ERROR",
        "REFUSED",
        "VIOLATION",
        "TOKEN",
        "EXCEEDED",
        "REACHED",
        "PATH",
    ];
    ends.iter().any(|end| name.ends_with(&format!("_{end}")))
}

/// Compares quinn-proto's list, whose entries look like `NO_ERROR(0x0) "the text";`.
fn quinn() -> Compared {
    let source = crate_source("quinn-proto", QUINN).join("src/transport_error.rs");
    let source = std::fs::read_to_string(source).expect("the source of the crate quinn-proto");
    let codes = source.lines().filter_map(|line| {
        let (name, rest) = line.trim().split_once("(0x")?;
        let (number, text) = rest.split_once(") \"")?;
        let number = i64::from_str_radix(number, 16)
            .ok()
            .filter(|_| text.ends_with("\";"))?;
        Some(Fact::name(Domain::QUIC, number, name))
    });
    Compared::new(
        Domain::QUIC,
        "quinn-proto",
        QUINN,
        &codes.collect::<Vec<_>>(),
    )
}
