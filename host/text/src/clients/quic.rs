//! QUIC and HTTP/3: quic-go, aioquic, quinn, ngtcp2.

use derrno::{Code, Domain, quic};

use super::general::{self, *};
use crate::finding::{Evidence, Layer};
use crate::form::{Sign::*, *};

pub(super) const SYSTEMS: &[System] = &[System {
    domains: &[Domain::QUIC, Domain::HTTP3],
    words: &["quic", "aioquic", "quinn"],
    layer: Layer::Transport,
    codes: &[
        // quic-go: `CRYPTO_ERROR 0x178 (remote)`
        CodeForm::new(Domain::TLS_ALERT, &["crypto_error 0x{hex}", "crypto_error (0x{hex}"], &[(&[], SURE)])
            .read_by(alert),
        // quic-go: `Application error 0x100 (remote)`
        CodeForm::new(Domain::HTTP3, &["application error 0x{hex}"], &[(&[], SURE)]),
        // quinn
        CodeForm::new(
            Domain::TLS_ALERT,
            &["the cryptographic handshake failed: error={number}"],
            &[(&[], SURE)],
        ),
        // aioquic: an alert of TLS, or the application's, which is HTTP/3. Where both have the number, the frame tells.
        CodeForm::new(Domain::TLS_ALERT, AIOQUIC, &[(&[Later(", frame_type: ")], LIKELY)]).read_by(alert),
        CodeForm::new(Domain::HTTP3, AIOQUIC, &[(&[], LIKELY)]).read_by(of_http3),
        CodeForm::new(Domain::QUIC, AIOQUIC, &[(&[], LIKELY)]),
    ],
    messages: &[Messages::new(
        Domain::QUIC,
        quic::CRYPTO_ERROR,
        &[OWN_MESSAGE],
        &["QUICHE_ERR_CRYPTO_FAIL", "QUICHE_ERR_TLS_FAIL"],
    )],
    names: &[
        NameForm::new(&[Domain::QUIC], Names::Prefixed(&["NGTCP2_"]), Evidence::Name, &[OWN_NAME]),
        NameForm::new(&[Domain::QUIC], Names::Others, Evidence::Name, &[FAULT]),
        NameForm::new(&[Domain::HTTP3], Names::Prefixed(&["H3_", "QPACK_"]), Evidence::Name, &[OWN_NAME]),
        NameForm::new(&[Domain::HTTP3], Names::Others, Evidence::Name, &[NAME]),
    ],
    ..general::SYSTEM
}];

/// As of HTTP/2. `INTERNAL_ERROR: read udp [::]:38343: ...` tells of a call on this machine, and of no other end.
const FAULT: &[Rule] = &[
    (&[Not(&Exact)], NO),
    (&[Before(&[": read ", ": write ", ": dial ", ": lookup "])], NO),
    (&[TwoWordConstant, Before(&[" (local)", " (remote)"])], SURE), // quic-go
    (&[Named, TwoWordConstant], SURE),
];

const AIOQUIC: &[&str] = &["quicconnectionerror: error={number}"];

fn alert(_: Domain, number: i32) -> Option<(Code, Evidence)> {
    quic::alert(number).map(|code| (code, Evidence::Number))
}

fn of_http3(domain: Domain, number: i32) -> Option<(Code, Evidence)> {
    quic::alert(number)?;
    listed(domain, number).map(|(code, evidence)| (code.in_context(derrno::http3::CLOSE), evidence))
}
