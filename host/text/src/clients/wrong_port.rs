//! A server of another protocol answered, or a client of one called.
//!
//! Libraries of TLS have words for it. Others read its first bytes as a length.

use derrno::{Domain, errno, signs};

use super::general::{self, *};
use crate::finding::Layer;
use crate::form::{Sign::*, *};

pub(super) const SYSTEMS: &[System] = &[System {
    layer: Layer::Peer,
    messages: &[
        Messages::new(
            Domain::ERRNO,
            errno::EPROTO,
            &[OWN_MESSAGE],
            &[
                // OpenSSL and what stands on it
                "SSL routines::wrong version number",
                "WRONG_VERSION_NUMBER(tls_record.cc",    // Dart
                "First received frame was not SETTINGS", // grpc-java
                "SSL routines::http request",
                "SSL routines::https proxy request",
                "SSL routines::unknown protocol",
                "SSL routines::packet length too long",
                // grpc-go and grpc-java, of an HTTP/1 client, or of TLS
                "received bogus greeting from client",
                "HTTP/2 client preface string missing or corrupt",
                // Go
                "first record does not look like a TLS handshake",
                "tls: oversized record received with length 20527", // `HTTP/`
                "server gave HTTP response to HTTPS client",
                "client sent an HTTP request to an HTTPS server",
                "malformed HTTP response \"\\x15\\x03",
                "malformed HTTP response \"\\x00\\x00",
                "note that the frame header looked like an HTTP/1.1 header",
                // Python: Django, and pip with a proxy
                "accessing the development server over HTTPS, but it only supports HTTP",
                "'Cannot connect to proxy.', OSError(0, 'Error')",
                // Netty
                "not an SSL/TLS record",
                // node
                "Parse Error: Expected HTTP/",
                // nats-server: `Client parser ERROR, state=0, i=0: proto='"GET / HTTP/1.1\r\n`
                "proto='\"GET /",
                "proto='\"POST /",
                "proto='\"\\x16\\x03",
                // nats.go
                "expected connection 'INFO' protocol, got 'HTTP/",
                // Java
                "Unsupported or unrecognized SSL message",
                "Unrecognized SSL message, plaintext connection?",
                // .NET
                "Cannot determine the frame size or a corrupted frame was received",
                // rustls
                "received corrupt message of type InvalidContentType",
                // GnuTLS, Schannel
                "gnutls_handshake() failed: An unexpected TLS packet was received",
                "SEC_E_INVALID_TOKEN",
                "(0x80090308)",
                "tls: unsupported SSLv2 handshake received",
                "http2: server: error reading preface from client {address}: bogus greeting",
                // libpq
                "received invalid response to SSL negotiation",
            ],
        )
        .in_context(errno::WRONG_PORT),
        Messages::new(
            Domain::ERRNO,
            errno::EPROTO,
            &[&[(&[Near(signs::OF_LENGTH)], SURE)]],
            signs::FOREIGN_LENGTHS,
        )
        .in_context(errno::WRONG_PORT),
    ],
    ..general::SYSTEM
}];
