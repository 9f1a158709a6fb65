//! Certificates that this side refuses, and handshakes that it ends: OpenSSL and what stands on it, Go, rustls, GnuTLS,
//! mbedTLS, Java, .NET, Windows.

use derrno::{Code, Domain, tls_alert, x509};

use super::general::{self, *};
use crate::codes::Client;
use crate::finding::{Evidence, Layer};
use crate::form::{Sign::*, *};

pub(super) const SYSTEMS: &[System] = &[System {
    domains: &[Domain::X509],
    words: &["x509*", "certificate*", "cert", "certs", "ssl", "tls", "openssl", "verify error"],
    layer: Layer::Protocol,
    codes: &[
        // openssl s_client and s_server: `verify error:num=20:unable to get local issuer certificate`
        CodeForm::new(
            Domain::X509,
            &[
                "verify error:num={number}",
                "verify return code={number}",
                "certificate verify error={number}",
            ],
            &[(&[], SURE)],
        ),
    ],
    texts: &[
        TextForm::new(&[], &[Client::OPENSSL_VERIFY], "{text}", &[NUMBER, VERIFY]),
        TextForm::new(&[], &[], "{text}", &[OWN_MESSAGE]),
    ],
    names: &[
        NameForm::new(&[], Names::Prefixed(&["X509_V_ERR_"]), Evidence::Name, &[OWN_NAME]),
        NameForm::new(&[], Names::Others, Evidence::Name, &[NODE]),
    ],
    messages: &[
        refused(
            x509::V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY,
            &[
                "unable to find valid certification path to requested target",
                "PKIX path building failed",
                "Trust anchor for certification path not found", // Android
                "x509: {name} certificate is not trusted",       // Go on a Mac
                "The certificate chain was issued by an authority that is not trusted",
                "server certificate verification failed. CAfile:", // git with GnuTLS
                "Path does not chain with any of the trust anchors",
                "Peer's Certificate issuer is not recognized", // NSS
                "terminated in a root certificate which is not trusted", // Windows
                "SEC_E_UNTRUSTED_ROOT",
                "(0x80090325)", // the same, beside words of any language
                "Could not establish trust relationship for the SSL/TLS secure channel",
                "errors in the certificate chain: UntrustedRoot",
                "errors in the certificate chain: PartialChain",
                "RemoteCertificateChainErrors",
                "invalid certificate: UnknownIssuer", // rustls of old
                "kCFStreamErrorDomainSSL, -9813",     // Apple
                "kCFStreamErrorDomainSSL, -9807",
                "The certificate is NOT trusted. The certificate issuer is unknown", // apt
                "BadSignature when verifying",
                "Unable to locally verify the issuer's authority", // wget
            ],
        ),
        // Before OpenSSL 3.
        openssl(x509::V_ERR_SELF_SIGNED_CERT_IN_CHAIN, &["self signed certificate in certificate chain"]),
        openssl(x509::V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT, &["self signed certificate"]),
        refused(x509::V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT, &["CaUsedAsEndEntity"]), // rustls
        openssl(x509::V_ERR_CERT_NOT_YET_VALID, &["certificate is not yet valid"]),
        openssl(x509::V_ERR_INVALID_PURPOSE, &["unsupported certificate purpose"]),
        refused(
            x509::V_ERR_CERT_HAS_EXPIRED,
            &[
                "java.security.cert.CertificateExpiredException",
                "PKIX path validation failed: java.security.cert.CertPathValidatorException: validity check failed",
                "invalid peer certificate: certificate expired",
                "SEC_E_CERT_EXPIRED",
                "certificate is not within its validity period when verifying",
                "(0x80090328)",
                "The certificate is NOT trusted. The certificate chain uses expired certificate",
                "errors in the certificate chain: NotTimeValid",
            ],
        ),
        refused(
            x509::V_ERR_CERT_NOT_YET_VALID,
            &[
                "java.security.cert.CertificateNotYetValidException",
                "The certificate is NOT trusted. The certificate chain uses not yet valid certificate",
                "certificate has expired or is not yet valid: current time {time} is before", // Go
                "invalid peer certificate: certificate not valid yet",
            ],
        ),
        refused(
            x509::V_ERR_INVALID_PURPOSE,
            &[
                "x509: certificate specifies an incompatible key usage",
                "Extended key usage does not permit use for TLS",
                "KeyUsage does not allow",
            ],
        ),
        refused(
            x509::V_ERR_HOSTNAME_MISMATCH,
            &[
                "No subject alternative DNS name matching {name} found",
                "x509: certificate relies on legacy Common Name field, use SANs or temporarily enable", // Go 1.15
                "javax.net.ssl.SSLPeerUnverifiedException: Hostname {name} not verified", // OkHttp
                "No subject alternative names present",
                "No name matching {name} found",
                "Hostname mismatch, certificate is not valid for",
                "no alternative certificate subject name matches target host name",
                "no alternative certificate subject name matches target hostname",
                "Hostname/IP does not match certificate's altnames",
                "invalid peer certificate: certificate not valid for name",
                "ERR_TLS_CERT_ALTNAME_INVALID",
                "RemoteCertificateNameMismatch",
                "doesn't match any of the subject alternative names",
                "SSLError: hostname '{name}' doesn't match",
                "CertificateError: hostname '{name}' doesn't match",
                "CertificateError(\"hostname '{name}' doesn't match",
                "certificate's CN name does not match the passed value", // Windows
                "\" does not match the server certificate",              // Ruby
                "hostname_check_failed",                                 // Erlang
                "match requested host name",                             // wget, whose quotes are no ASCII
                "CertNotValidForName",
                "The name in the certificate does not match the expected", // GnuTLS
                "did not match expected CN=",                              // PHP
                "SEC_E_WRONG_PRINCIPAL",
                "(0x80090322)",
            ],
        ),
        refused(
            x509::V_ERR_IP_ADDRESS_MISMATCH,
            &[
                "No subject alternative names matching IP address {address} found",
                "IP address mismatch, certificate is not valid for",
                "no alternative certificate subject name matches target ipv{n} address",
            ],
        ),
        refused(
            x509::V_ERR_CA_MD_TOO_WEAK,
            &[
                "SSL routines::ca md too weak",
                "x509: cannot verify signature: insecure algorithm",
                "Algorithm constraints check failed on signature algorithm", // Java
                "Certificates do not conform to algorithm constraints",
            ],
        ),
        refused(
            x509::V_ERR_EE_KEY_TOO_SMALL,
            &["SSL routines::ee key too small", "Algorithm constraints check failed on keysize limits"],
        ),
        refused(x509::V_ERR_OCSP_NO_RESPONSE, &["Could not verify stapled OCSP response"]),
        refused(
            x509::V_ERR_UNABLE_TO_GET_CRL,
            &[
                "unable to check revocation for the certificate",
                "CRYPT_E_NO_REVOCATION_CHECK",
                "(0x80092012)",
                "CRYPT_E_REVOCATION_OFFLINE",
                "(0x80092013)",
            ],
        ),
        // Without the reason, which another text of the line may have.
        Messages::new(
            Domain::X509,
            x509::V_ERR_UNSPECIFIED,
            &[WITHOUT_REASON],
            &[
                "SSL routines::certificate verify failed",
                "CERTIFICATE_VERIFY_FAILED",
                "PKIX path validation failed",
                "NSURLErrorDomain Code=-1202",
                "UnsupportedCertVersion", // rustls
                "certificate: BadDER",
                "reason: \"certificate verify failed\"", // Rust's openssl
                "x509: negative serial number",
                "certificate is not standards compliant", // Go on a Mac
                ".SSLPeerUnverifiedException: peer not authenticated",
                "Certificate pinning failure!", // OkHttp
                "CondaSSLError",
                "CertificateException: Chain validation failed", // Android
                "Could not validate certificate",
                "General OpenSslEngine problem",                      // Netty
                "General SSLEngine problem",                          // Java 8
                "There was a problem confirming the ssl certificate", // pip
                "The remote certificate is invalid according to the validation procedure",
                "The remote certificate was rejected by the provided RemoteCertificateValidationCallback",
            ],
        ),
        // What this side finds in the handshake: the code is the alert that the other end gets for it.
        ended(tls_alert::BAD_CERTIFICATE_STATUS_RESPONSE, &["SSL routines::invalid status response"]),
        ended(tls_alert::BAD_CERTIFICATE, &["remote error: bad certificate", "ERR_BAD_SSL_CLIENT_AUTH_CERT"]),
        ended(tls_alert::UNRECOGNIZED_NAME, &["remote error: tls: unrecognized name"]),
        ended(tls_alert::CLOSE_NOTIFY, &["TLS/SSL connection has been closed (EOF)"]),
        ended(
            tls_alert::BAD_RECORD_MAC,
            &[
                "local error: tls: bad record MAC",
                ".SSLException: Tag mismatch",
                "SSL routines::decryption failed or bad record mac",
            ],
        ),
        ended(tls_alert::INTERNAL_ERROR, &["TLSV1_ALERT_INTERNAL_ERROR(tls_record.cc"]), // Dart
        ended(tls_alert::NO_RENEGOTIATION, &["local error: tls: no renegotiation"]),
        ended(tls_alert::UNSUPPORTED_EXTENSION, &["extension ({n}) should not be presented in"]),
        // This side finds no common version or cipher, and ends the handshake.
        ended(
            tls_alert::PROTOCOL_VERSION,
            &[
                "SSL routines::unsupported protocol",
                "SSL routines::no protocols available",
                "SSL routines::version too low",
                "is not accepted by client preferences", // Java
                "is not enabled or supported in server context",
                "SSL routines::wrong ssl version",
                "A packet with illegal or unsupported version was received", // GnuTLS
                "tls: client offered only unsupported versions",
                "tls: server selected unsupported protocol version",
                "No appropriate protocol (protocol is disabled or cipher suites are inappropriate)",
                "Could not create SSL/TLS secure channel",
            ],
        ),
        ended(
            tls_alert::HANDSHAKE_FAILURE,
            &[
                "SSL routines::no shared cipher",
                "tls: no cipher suite supported by both client and server",
                "no cipher suites in common",
                ".SSLHandshakeException: No available authentication scheme",
                "SEC_E_ALGORITHM_MISMATCH",
                "because they do not possess a common algorithm",
                "tls: server chose an unconfigured cipher suite",
                "(0x80090331)",
                "SEC_E_ILLEGAL_MESSAGE", // an alert came
                "(0x80090326)",
                "gnutls_handshake() failed: Handshake failed",
                "gnutls_handshake() failed: A TLS fatal alert has been received",
                "SSL routines::unsafe legacy renegotiation disabled",
                "SSL_do_handshake() failed",
                "SSL routines::bad key share",
                "SSL routines::wrong signature type",
                "SSL routines::legacy sigalg disallowed or unsupported",
                "SSL routines::no suitable key share",
                "SSL routines::no suitable signature algorithm",
                "SSL routines::no shared signature algorithms",
                "SSL routines::no ciphers available",
            ],
        ),
        ended(tls_alert::INSUFFICIENT_SECURITY, &["SSL routines::dh key too small"]),
        ended(tls_alert::NO_APPLICATION_PROTOCOL, &["SSL routines::no application protocol"]),
        ended(
            tls_alert::CERTIFICATE_REQUIRED,
            &[
                "tls: client didn't provide a certificate",
                "remote error: tls: certificate required",
                "ERR_SSL_TLSV13_ALERT_CERTIFICATE_REQUIRED", // node
                ".SSLHandshakeException: Empty client certificate chain",
                "SSL routines::peer did not return a certificate",
            ],
        ),
    ],
    ..general::SYSTEM
}];

const fn refused(native: i32, texts: &'static [&'static str]) -> Messages {
    Messages::new(Domain::X509, native, &[OWN_MESSAGE], texts)
}

const fn openssl(native: i32, texts: &'static [&'static str]) -> Messages {
    Messages::new(Domain::X509, native, &[VERIFY], texts)
}

const fn ended(native: i32, texts: &'static [&'static str]) -> Messages {
    Messages { code: Code::new(Domain::TLS_ALERT, native), texts, rules: &[MESSAGE] }
}

/// `certificate verify failed: certificate has expired` of Python goes on with the reason.
const WITHOUT_REASON: &[Rule] = &[
    (&[Before(&[": ok("])], LIKELY), // Dart
    (&[Later("failed: ")], POSSIBLE),
    (&[Before(&[" (_ssl"])], LIKELY),
    (&[Before(&[": ", " (", ":self", ":unable"])], POSSIBLE), // Ruby in parentheses, ODBC without a space
    (&[], LIKELY),
];

/// What OpenSSL says of a certificate: some of it is everybody's, such as `out of memory`.
const VERIFY: &[Rule] = &[
    (&[Is(IN_CHAIN), Not(&Part)], LIKELY),
    (
        &[Near(&["verify failed", "verify_failed", "ssl certificate problem"]), Not(&OneWord), Not(&Part)],
        LIKELY,
    ),
    (&[Not(&Named), Whole], POSSIBLE),
    (&[Not(&Named)], NO),
    (&[OneWord], NO),
    (&[Telling, Part], SURE),
    (&[Part], LIKELY),
    (&[], POSSIBLE), // "generates a self-signed certificate"
];

/// Of those texts, what stands in no other sentence.
const IN_CHAIN: &[&str] = &[
    "self-signed certificate in certificate chain",
    "self signed certificate in certificate chain",
    "unable to get local issuer certificate",
    "unable to verify the first certificate",
];

/// `code: 'CERT_HAS_EXPIRED'` of node.
const NODE: &[Rule] = &[
    (&[Not(&Exact)], NO),
    (&[OneWord], NO),
    (&[Is(&["out_of_mem"]), Not(&Named)], NO), // macros of others have the name
    (&[], SURE),
];
