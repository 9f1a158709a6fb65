//! Compares the table with nghttp2, the `h2` crate and the `h2` Python package.

use derrno::Domain;

use crate::check::check;
use crate::clients::{ask, crate_source, printed, python_enum};
use crate::fact::{Compared, Fact};
use crate::headers::{header, parsed, version};
use crate::texts::texts_of;

#[test]
fn matches_upstream() {
    let compared = [
        nghttp2(),
        h2(),
        python_enum(Domain::HTTP2, "h2 (PyPI)", "h2", "h2.errors.ErrorCodes"),
    ];
    let texts = texts_of(ask("http2", "h2_texts").arg(crate_source("h2", H2)));
    check("http2", &compared, &texts);
}

/// The version of h2 to compare with.
const H2: &str = "0.4.20";

/// Compares the enum in nghttp2's header and the library's name for each number.
fn nghttp2() -> Compared {
    let header = header("nghttp2/nghttp2.h", "libnghttp2-dev");
    let body = header
        .split("NGHTTP2_NO_ERROR")
        .nth(1)
        .and_then(|rest| rest.split('}').next());
    let body = format!("NGHTTP2_NO_ERROR{}", body.expect("the codes"));
    let mut facts: Vec<Fact> = body
        .split(',')
        .filter_map(|member| member.trim().split_once(" = "))
        .filter_map(|(name, number)| Some(Fact::name(Domain::HTTP2, parsed(number.trim())?, name)))
        .collect();
    let ask = "import ctypes\nsay = ctypes.CDLL('libnghttp2.so.14').nghttp2_http2_strerror\n\
               say.restype, say.argtypes = ctypes.c_char_p, [ctypes.c_uint32]\n\
               for n in range(256):\n    if (text := say(n).decode()) != 'unknown': print(n, text)";
    facts.extend(printed(Domain::HTTP2, ask));
    assert!(
        facts.len() > 26,
        "too few codes in the header and the library"
    );
    Compared::new(Domain::HTTP2, "nghttp2", &version("libnghttp2-dev"), &facts)
}

/// Compares the `h2` crate's constants, such as `pub const CANCEL: Reason = Reason(8);`.
fn h2() -> Compared {
    let source = crate_source("h2", H2).join("src/frame/reason.rs");
    let source = std::fs::read_to_string(source).expect("the source of the crate h2");
    let codes = source.lines().filter_map(|line| {
        let (name, number) = line
            .trim()
            .strip_prefix("pub const ")?
            .split_once(": Reason = Reason(")?;
        Some(Fact::name(
            Domain::HTTP2,
            parsed(number.strip_suffix(");")?)?,
            name,
        ))
    });
    Compared::new(
        Domain::HTTP2,
        "h2 (crates.io)",
        H2,
        &codes.collect::<Vec<_>>(),
    )
}
