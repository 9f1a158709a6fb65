//! What browsers say in place of a page: Chromium's `net::ERR_...` and Firefox's codes.

use derrno::{Code, Domain, errno, gai, http, http2, quic, tls_alert, x509};

use super::general::{self, *};
use crate::finding::Layer;
use crate::form::*;

pub(super) const SYSTEMS: &[System] = &[System {
    layer: Layer::Protocol,
    messages: &[
        said(
            Code::new(Domain::ERRNO, errno::ECONNREFUSED),
            &["ERR_CONNECTION_REFUSED", "ERR_PROXY_CONNECTION_FAILED"],
        ),
        connect(errno::ETIMEDOUT, &["ERR_CONNECTION_TIMED_OUT"]),
        connect(errno::EHOSTUNREACH, &["ERR_ADDRESS_UNREACHABLE"]),
        connect(errno::ENETUNREACH, &["ERR_INTERNET_DISCONNECTED"]),
        said(
            Code::new(Domain::ERRNO, errno::ECONNRESET),
            &[
                "ERR_CONNECTION_RESET",
                "ERR_CONNECTION_CLOSED",
                "ERR_EMPTY_RESPONSE",
                "ERR_INCOMPLETE_CHUNKED_ENCODING",
                "PR_CONNECT_RESET_ERROR",
                "PR_END_OF_FILE_ERROR",
                "NS_ERROR_NET_RESET",
                "ERR_HTTP2_PING_FAILED",
            ],
        ),
        said(Code::new(Domain::ERRNO, errno::ETIMEDOUT), &["net::ERR_TIMED_OUT"]),
        said(
            Code::new(Domain::ERRNO, errno::EPROTO).in_context(errno::WRONG_PORT),
            &["SSL_ERROR_RX_RECORD_TOO_LONG", "ERR_SSL_PROTOCOL_ERROR"],
        ),
        said(
            Code::new(Domain::GAI, gai::EAI_NONAME),
            &["ERR_NAME_NOT_RESOLVED", "DNS_PROBE_FINISHED_NXDOMAIN"],
        ),
        said(Code::new(Domain::HTTP2, http2::PROTOCOL_ERROR), &["ERR_HTTP2_PROTOCOL_ERROR"]),
        said(
            Code::new(Domain::QUIC, quic::PROTOCOL_VIOLATION),
            &["ERR_QUIC_PROTOCOL_ERROR", "ERR_QUIC_PROTOCOL_ERROR.{detail}"],
        ),
        said(Code::new(Domain::HTTP, http::BAD_GATEWAY), &["ERR_TUNNEL_CONNECTION_FAILED"]),
        said(
            Code::new(Domain::X509, x509::V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY),
            &["ERR_CERT_AUTHORITY_INVALID", "SEC_ERROR_UNKNOWN_ISSUER"],
        ),
        said(
            Code::new(Domain::X509, x509::V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT),
            &["MOZILLA_PKIX_ERROR_SELF_SIGNED_CERT"],
        ),
        said(
            Code::new(Domain::X509, x509::V_ERR_CERT_NOT_YET_VALID),
            &["MOZILLA_PKIX_ERROR_NOT_YET_VALID_CERTIFICATE"],
        ),
        said(
            Code::new(Domain::X509, x509::V_ERR_CERT_REVOKED),
            &["ERR_CERT_REVOKED", "SEC_ERROR_REVOKED_CERTIFICATE"],
        ),
        said(
            Code::new(Domain::X509, x509::V_ERR_CERT_HAS_EXPIRED),
            &["ERR_CERT_DATE_INVALID", "SEC_ERROR_EXPIRED_CERTIFICATE"],
        ),
        said(
            Code::new(Domain::X509, x509::V_ERR_HOSTNAME_MISMATCH),
            &["ERR_CERT_COMMON_NAME_INVALID", "SSL_ERROR_BAD_CERT_DOMAIN"],
        ),
        said(
            Code::new(Domain::TLS_ALERT, tls_alert::HANDSHAKE_FAILURE),
            &["ERR_SSL_VERSION_OR_CIPHER_MISMATCH", "SSL_ERROR_NO_CYPHER_OVERLAP"],
        ),
        said(Code::new(Domain::TLS_ALERT, tls_alert::PROTOCOL_VERSION), &["SSL_ERROR_UNSUPPORTED_VERSION"]),
    ],
    ..general::SYSTEM
}];

const fn said(code: Code, texts: &'static [&'static str]) -> Messages {
    Messages { code, texts, rules: &[OWN_MESSAGE] }
}

/// Nothing was sent.
const fn connect(native: i32, texts: &'static [&'static str]) -> Messages {
    said(Code::new(Domain::ERRNO, native).in_context(errno::CONNECT), texts)
}
