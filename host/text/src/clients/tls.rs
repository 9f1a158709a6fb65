//! TLS: OpenSSL and what stands on it, crypto/tls of Go, rustls, Java.

use derrno::Domain;

use super::general;
use crate::codes::{self, Client, Row};
use crate::finding::Layer;
use crate::form::*;

pub(super) const SYSTEMS: &[System] = &[System {
    domains: &[Domain::TLS_ALERT],
    words: &["tls", "ssl"],
    layer: Layer::Protocol,
    // `SSL alert number 48`, `received fatal alert: HandshakeFailure`
    codes: &[CodeForm::new(
        Domain::TLS_ALERT,
        &[
            "is a fatal alert message (msg={name}",
            "ssl alert number={name}",
            "received fatal alert={name}",
            "handshake alert={name}",
            "remote party sent a tls alert={name}", // .NET
            // Schannel, in the event log of Windows
            "protocol defined fatal alert code is={name}",
            "protocol defined fatal error code is={name}",
        ],
        &[(&[], SURE)],
    )],
    names: &[], // `bad_certificate` is everybody's word; the texts tell
    derived,
    ..general::SYSTEM
}];

/// OpenSSL says `ssl/tls alert` for `sslv3 alert` from 3.2 on.
fn derived(row: &Row) -> Vec<(Client, String)> {
    codes::prints(row)
        .iter()
        .filter(|(client, _)| *client == Client::OPENSSL)
        .filter_map(|(client, text)| Some((*client, text.strip_prefix("sslv3 alert ")?)))
        .map(|(client, alert)| (client, format!("ssl/tls alert {alert}")))
        .collect()
}
