//! Compares the table with libcoap's header and error messages.

use derrno::Domain;

use crate::check::check;
use crate::clients::ask;
use crate::fact::{Compared, Fact};
use crate::headers::{header, version};
use crate::texts::texts_of;

#[test]
fn matches_upstream() {
    let compared = [coap()];
    let texts = texts_of(&mut ask("coap", "coap_texts"));
    check("coap", &compared, &texts);
}

/// Parses enum members such as `COAP_RESPONSE_CODE_NOT_FOUND =
/// COAP_RESPONSE_CODE(404)` and `COAP_SIGNALING_CSM = COAP_SIGNALING_CODE(701)`.
fn coap() -> Compared {
    let text = header("coap3/pdu.h", "libcoap3-dev");
    let codes = text.lines().filter_map(|line| {
        let (name, value) = line.trim().split_once('=')?;
        let (kind, value) = value.trim().split_once('(')?;
        let name = name
            .trim()
            .strip_prefix(kind)
            .or(name.trim().strip_prefix("COAP_SIGNALING"))?;
        let number = value.split(')').next()?.parse().ok()?;
        Some(Fact::name(Domain::COAP, number, &format!("{kind}{name}")))
    });
    Compared::new(
        Domain::COAP,
        "coap3/pdu.h",
        &version("libcoap3-dev"),
        &codes.collect::<Vec<_>>(),
    )
}
