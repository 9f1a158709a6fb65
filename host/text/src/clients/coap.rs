//! CoAP: libcoap, aiocoap, Californium.

use derrno::{Code, Domain, errno};

use super::general::{self, *};
use crate::finding::{Evidence, Layer};
use crate::form::{Sign::*, *};

pub(super) const SYSTEMS: &[System] = &[System {
    domains: &[Domain::COAP],
    words: &["coap*", "libcoap*", "aiocoap*", "californium*"],
    layer: Layer::Protocol,
    codes: &[
        // `response code 4.04`, `CoAP error code=5.03`
        CodeForm::new(Domain::COAP, &["code=4.{number}"], &[(&[Named], SURE)]).read_by(of_class_4),
        CodeForm::new(Domain::COAP, &["code=5.{number}"], &[(&[Named], SURE)]).read_by(of_class_5),
        // node-tradfri-client: `unexpected response (4.00) to observeScene`
        CodeForm::new(Domain::COAP, &["unexpected response (4.{number}"], &[(&[], SURE)]).read_by(of_class_4),
        CodeForm::new(Domain::COAP, &["unexpected response (5.{number}"], &[(&[], SURE)]).read_by(of_class_5),
        // aiocoap with tinydtls, as Home Assistant's Tradfri: `[coap] Fatal DTLS error: code 20`
        CodeForm::new(
            Domain::TLS_ALERT,
            &["fatal dtls error: code={number}"],
            &[(&[Between(10, 120)], SURE)],
        ),
        // libcoap with -v 7: `v:1 t:ACK c:4.05 i:7b1a {} [ ]`
        CodeForm::new(
            Domain::COAP,
            &["t:ack c:4.{number}", "t:non c:4.{number}", "t:con c:4.{number}"],
            &[(&[], SURE)],
        )
        .read_by(of_class_4),
        CodeForm::new(
            Domain::COAP,
            &["t:ack c:5.{number}", "t:non c:5.{number}", "t:con c:5.{number}"],
            &[(&[], SURE)],
        )
        .read_by(of_class_5),
        // Wakaama has the code as on the wire: `lwm2m_step() failed: 0xA3` is 5.03
        CodeForm::new(Domain::COAP, &["lwm2m_step() failed={number}"], &[(&[Between(0x80, 0xbf)], SURE)])
            .read_by(of_octet),
        // Leshan: `Received 'fatal alert/INTERNAL_ERROR'`
        CodeForm::new(Domain::TLS_ALERT, &["fatal alert/{name}"], &[(&[], SURE)]),
        // Californium: `Alert Protocol Level: FATAL Description: HANDSHAKE_FAILURE`
        CodeForm::new(Domain::TLS_ALERT, &["level: fatal description={name}"], &[(&[], SURE)]),
    ],
    // `4.04 Not Found`, as libcoap's client prints it
    texts: &[TextForm::new(&[], &[], "{text}", &[WITH_CLASS])],
    names: &[NameForm::new(&[], Names::Prefixed(&["COAP_RESPONSE_CODE_"]), Evidence::Name, &[OWN_NAME])],
    messages: &[Messages::new(
        Domain::ERRNO,
        errno::ETIMEDOUT,
        &[MESSAGE],
        &[
            "[coap.requester] Request timed out",
            "gateway: Request timed out",
            "No reply in {n}s", // node-coap
            "Retransmit counter exceeded",
            "[ERROR] Transaction Timed out",
            "('Request timed out.', TimeoutError())", // Home Assistant, of Tradfri
            "pytradfri.error.RequestTimeout",
            "mid={id}: give up after {n} attempts", // libcoap
            "give up after {n} attempts",
            "Error 28: ResponseTimeout", // OpenThread
        ],
    )],
    ..general::SYSTEM
}];

fn of_class_4(domain: Domain, detail: i32) -> Option<(Code, Evidence)> {
    listed(domain, 400 + detail)
}

fn of_class_5(domain: Domain, detail: i32) -> Option<(Code, Evidence)> {
    listed(domain, 500 + detail)
}

/// The class stands in the highest three bits.
fn of_octet(domain: Domain, octet: i32) -> Option<(Code, Evidence)> {
    listed(domain, (octet >> 5) * 100 + (octet & 31))
}

const WITH_CLASS: &[Rule] = &[
    (&[Named, Near(&["4.0", "4.1", "4.2", "5.0"])], SURE),
    (&[Near(&[" 4.0", " 5.0"]), Part], POSSIBLE),
    (&[After(&["4.00 ", "4.01 ", "4.03 ", "4.04 ", "4.05 ", "5.00 ", "5.03 "]), PartEnds], LIKELY),
];
