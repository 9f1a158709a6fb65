//! mbedTLS and PSA: what their functions return, negative.
//!
//! A number is one code, or the sum of a high and a low one: -0x2562 is `X509_INVALID_EXTENSIONS`, -0x2500, because of
//! `ASN1_UNEXPECTED_TAG`, -0x62. A sum has no row and answers as its high part. Programs print it as `-0x2562`, `-9570`,
//! `0x2562` or `9570`. Version 4 returns numbers of PSA from TLS as well.
//!
//! What a code means is that of version 3.6 and later. Fifteen numbers meant something else in 2.28, which ESP-IDF 4 and
//! Debian 12 have: [`VERSION_2`].
//!
//! Effect and loss: what a call for TLS returns on a connection in use leaves a request without an answer in doubt. From
//! `mbedtls_ssl_handshake` the same number says that nothing was sent: [`NOT_SENT`]. After all but those that say "call
//! again" the connection must be closed and the context reset, says ssl.h. A failure of cryptography alone may come out of
//! `mbedtls_ssl_read` while an answer is decrypted: where memory or an accelerator is at fault, the write may be done.

use crate::rows::*;

contexts! {
    /// Context: no data of the program was on its way yet, as from `mbedtls_ssl_handshake`.
    NOT_SENT = 1, "before anything was sent", signs ["handshake", "start_ssl_client", "failed to open new connection", "mbedtls_ssl_setup", "pk verify failed"];
    /// Context: the number is of mbedTLS 2.28 or older, where it meant something else.
    VERSION_2 = 2, "from mbedTLS 2";
}

const STRERROR: Client = Client::MBEDTLS;

/// Of TLS: the connection is over. Its kind's effect is that of a handshake.
#[track_caller]
const fn tls(native: i32, name: &'static str, kind: Kind, message: &'static str) -> RowDecl {
    row(native, name, kind, message).origin(Origin::TRANSPORT).lost(Lost::LINK)
}

/// One that also comes on a connection in use.
#[track_caller]
const fn mid(native: i32, name: &'static str, kind: Kind, message: &'static str) -> RowDecl {
    tls(native, name, kind, message).effect(Effect::MAYBE_APPLIED)
}

/// The same from the handshake.
#[track_caller]
const fn first(native: i32, name: &'static str, kind: Kind, message: &'static str) -> RowDecl {
    tls(native, name, kind, message).effect(Effect::NOT_APPLIED).context(NOT_SENT)
}

/// No failure: the same call, with the same arguments, goes on where it was. It comes out of `mbedtls_ssl_read` too, when
/// the request is sent and its answer due: who sends that again doubles it.
#[track_caller]
const fn again(native: i32, name: &'static str, message: &'static str) -> RowDecl {
    row(native, name, Kind::THROTTLED, message)
        .origin(Origin::TRANSPORT)
        .severity(Severity::INFO)
        .effect(Effect::MAYBE_APPLIED)
}

#[rustfmt::skip]
const ROWS: &[RowDecl] = &[
    tls(-0x7F80, "MBEDTLS_ERR_SSL_HW_ACCEL_FAILED", Kind::INTERNAL,
        "the accelerator for TLS failed, perhaps with a record in hand; connect again, and read back")
        .prints(&[(STRERROR, "SSL - Hardware acceleration function returned with error")]),
    mid(-0x7F00, "MBEDTLS_ERR_SSL_ALLOC_FAILED", Kind::EXHAUSTED,
        "memory ran out in TLS, perhaps while an answer came in; free some, connect again, and read back")
        .advice(Advice::RECONNECT).errno(Errno::ENOMEM).prints(&[(STRERROR, "SSL - Memory allocation failed")]),
    first(-0x7F00, "MBEDTLS_ERR_SSL_ALLOC_FAILED", Kind::EXHAUSTED,
        "memory ran out for the handshake; free some, or make the record buffers smaller, then connect again")
        .errno(Errno::ENOMEM),
    row(-0x7E80, "MBEDTLS_ERR_SSL_CACHE_ENTRY_NOT_FOUND", Kind::NOT_FOUND,
        "the session is not in the cache; go on, a full handshake follows")
        .advice(Advice::NONE).severity(Severity::INFO).prints(&[(STRERROR, "SSL - Cache entry not found")])
        .note("mbedTLS 2.28.5 and its later releases of 2.28 have -0x5E00 for it"),
    tls(-0x7E80, "MBEDTLS_ERR_SSL_BAD_HS_FINISHED", Kind::PROTOCOL,
        "the Finished message was not right; connect again, and if it stays look for who changes the handshake")
        .effect(Effect::NOT_APPLIED).context(VERSION_2).aliases(&["MBEDTLS_ERR_SSL_BAD_HS_FINISHED"])
        .prints(&[(STRERROR, "SSL - Processing of the Finished handshake message failed")]),
    tls(-0x7E00, "MBEDTLS_ERR_SSL_BAD_HS_CHANGE_CIPHER_SPEC", Kind::PROTOCOL,
        "the ChangeCipherSpec message was malformed; check the library of the other end")
        .effect(Effect::NOT_APPLIED).retired()
        .prints(&[(STRERROR, "SSL - Processing of the ChangeCipherSpec handshake message failed")]),
    tls(-0x7D80, "MBEDTLS_ERR_SSL_BAD_HS_CERTIFICATE_VERIFY", Kind::TLS,
        "the client did not prove that it has the key of its certificate; compare key and certificate")
        .retired().prints(&[(STRERROR, "SSL - Processing of the CertificateVerify handshake message failed")]),
    tls(-0x7D00, "MBEDTLS_ERR_SSL_BAD_HS_CLIENT_KEY_EXCHANGE_CS", Kind::PROTOCOL,
        "no shared secret came out of the client's key; check the library of the other end for its key exchange")
        .effect(Effect::NOT_APPLIED).retired()
        .prints(&[(STRERROR, "SSL - Processing of the ClientKeyExchange handshake message failed in DHM / ECDH Calculate Secret")]),
    row(-0x7C80, "MBEDTLS_ERR_SSL_CANNOT_WRITE_EARLY_DATA", Kind::FAILED_PRECONDITION,
        "early data cannot be sent now; end the handshake, then send it as usual")
        .prints(&[(STRERROR, "SSL - Not possible to write early data")]),
    tls(-0x7C80, "MBEDTLS_ERR_SSL_BAD_HS_CLIENT_KEY_EXCHANGE_RP", Kind::PROTOCOL,
        "the public value of the client's key could not be read; check the library of the other end")
        .effect(Effect::NOT_APPLIED).context(VERSION_2).aliases(&["MBEDTLS_ERR_SSL_BAD_HS_CLIENT_KEY_EXCHANGE_RP"])
        .prints(&[(STRERROR, "SSL - Processing of the ClientKeyExchange handshake message failed in DHM / ECDH Read Public")]),
    again(-0x7C00, "MBEDTLS_ERR_SSL_RECEIVED_EARLY_DATA",
        "early data has come within the handshake, which is no failure; read it with mbedtls_ssl_read_early_data, then go on"),
    tls(-0x7C00, "MBEDTLS_ERR_SSL_BAD_HS_CLIENT_KEY_EXCHANGE", Kind::PROTOCOL,
        "the ClientKeyExchange message was malformed; check the library of the other end for it")
        .effect(Effect::NOT_APPLIED).context(VERSION_2).aliases(&["MBEDTLS_ERR_SSL_BAD_HS_CLIENT_KEY_EXCHANGE"])
        .prints(&[(STRERROR, "SSL - Processing of the ClientKeyExchange handshake message failed")]),
    row(-0x7B80, "MBEDTLS_ERR_SSL_CANNOT_READ_EARLY_DATA", Kind::FAILED_PRECONDITION,
        "there is no early data to read; go on with the handshake")
        .prints(&[(STRERROR, "SSL - Not possible to read early data")]),
    tls(-0x7B80, "MBEDTLS_ERR_SSL_BAD_HS_SERVER_HELLO_DONE", Kind::PROTOCOL,
        "the ServerHelloDone message was malformed; check the server's library")
        .effect(Effect::NOT_APPLIED).context(VERSION_2).aliases(&["MBEDTLS_ERR_SSL_BAD_HS_SERVER_HELLO_DONE"])
        .prints(&[(STRERROR, "SSL - Processing of the ServerHelloDone handshake message failed")]),
    again(-0x7B00, "MBEDTLS_ERR_SSL_RECEIVED_NEW_SESSION_TICKET",
        "a ticket for the next connection has come, which is no failure; call again, and do not close")
        .prints(&[(STRERROR, "SSL - A TLS 1.3 NewSessionTicket message has been received")]),
    tls(-0x7B00, "MBEDTLS_ERR_SSL_BAD_HS_SERVER_KEY_EXCHANGE", Kind::PROTOCOL,
        "the ServerKeyExchange message was malformed or its signature wrong; check the server's key and library")
        .effect(Effect::NOT_APPLIED).context(VERSION_2).aliases(&["MBEDTLS_ERR_SSL_BAD_HS_SERVER_KEY_EXCHANGE"])
        .prints(&[(STRERROR, "SSL - Processing of the ServerKeyExchange handshake message failed")]),
    tls(-0x7A80, "MBEDTLS_ERR_SSL_BAD_HS_CERTIFICATE_REQUEST", Kind::PROTOCOL,
        "the server's request for a certificate was malformed; check the server's library for it")
        .effect(Effect::NOT_APPLIED).retired()
        .prints(&[(STRERROR, "SSL - Processing of the CertificateRequest handshake message failed")]),
    tls(-0x7A00, "MBEDTLS_ERR_SSL_BAD_CERTIFICATE", Kind::PROTOCOL,
        "the certificate that came cannot be read; look at it with openssl s_client, and renew it in a usual form")
        .effect(Effect::NOT_APPLIED).advice(Advice::FIX_CONFIG)
        .prints(&[(STRERROR, "SSL - Processing of the Certificate handshake message failed")]),
    tls(-0x7A00, "MBEDTLS_ERR_SSL_BAD_HS_CERTIFICATE", Kind::PROTOCOL,
        "the message with the certificate was malformed; look at it with openssl s_client")
        .effect(Effect::NOT_APPLIED).context(VERSION_2).aliases(&["MBEDTLS_ERR_SSL_BAD_HS_CERTIFICATE"]),
    tls(-0x7980, "MBEDTLS_ERR_SSL_BAD_HS_SERVER_HELLO", Kind::PROTOCOL,
        "the ServerHello was malformed, or names what was not offered; check whether the port speaks TLS, and which version")
        .effect(Effect::NOT_APPLIED).retired()
        .prints(&[(STRERROR, "SSL - Processing of the ServerHello handshake message failed")]),
    tls(-0x7900, "MBEDTLS_ERR_SSL_BAD_HS_CLIENT_HELLO", Kind::PROTOCOL,
        "the ClientHello was malformed; check the client's library, and whether it speaks TLS")
        .effect(Effect::NOT_APPLIED).retired()
        .prints(&[(STRERROR, "SSL - Processing of the ClientHello handshake message failed")]),
    mid(-0x7880, "MBEDTLS_ERR_SSL_PEER_CLOSE_NOTIFY", Kind::CONNECTION_LOST,
        "the other end closes in good order; connect again, and ask what became of a request without an answer")
        .severity(Severity::INFO)
        .prints(&[(STRERROR, "SSL - The peer notified us that the connection is going to be closed")]),
    first(-0x7880, "MBEDTLS_ERR_SSL_PEER_CLOSE_NOTIFY", Kind::CONNECTION_LOST,
        "the other end closed within the handshake; look into its log, then connect again"),
    tls(-0x7800, "MBEDTLS_ERR_SSL_UNRECOGNIZED_NAME", Kind::NOT_FOUND,
        "the server does not know the name that was asked for; set the right one with mbedtls_ssl_set_hostname")
        .prints(&[(STRERROR, "SSL - No server could be identified matching the client's SNI")]),
    tls(-0x7800, "MBEDTLS_ERR_SSL_PEER_VERIFY_FAILED", Kind::TLS,
        "the other end did not pass verification; ask mbedtls_ssl_get_verify_result for the reason")
        .context(VERSION_2).aliases(&["MBEDTLS_ERR_SSL_PEER_VERIFY_FAILED"])
        .prints(&[(STRERROR, "SSL - Verification of our peer failed")]),
    mid(-0x7780, "MBEDTLS_ERR_SSL_FATAL_ALERT_MESSAGE", Kind::TLS,
        "the other end gave up with an alert, whose number the debug log has; look that up as tls_alert, and read back")
        .prints(&[(STRERROR, "SSL - A fatal alert message was received from our peer")]),
    first(-0x7780, "MBEDTLS_ERR_SSL_FATAL_ALERT_MESSAGE", Kind::TLS,
        "the other end refused the handshake with an alert; find its number in the debug log, and look it up as tls_alert"),
    mid(-0x7700, "MBEDTLS_ERR_SSL_UNEXPECTED_MESSAGE", Kind::PROTOCOL,
        "a message came out of turn; connect again, read back, and if it stays check both libraries")
        .advice(Advice::RECONNECT).prints(&[(STRERROR, "SSL - An unexpected message was received from our peer")]),
    first(-0x7700, "MBEDTLS_ERR_SSL_UNEXPECTED_MESSAGE", Kind::PROTOCOL,
        "a message of the handshake came out of turn; check the versions and ciphers that both sides allow"),
    row(-0x7680, "MBEDTLS_ERR_SSL_CA_CHAIN_REQUIRED", Kind::TLS,
        "no trusted certificates are set; give them with mbedtls_ssl_conf_ca_chain")
        .advice(Advice::FIX_REQUEST).prints(&[(STRERROR, "SSL - No CA Chain is set, but required to operate")]),
    row(-0x7600, "MBEDTLS_ERR_SSL_PRIVATE_KEY_REQUIRED", Kind::UNAUTHENTICATED,
        "the own key, or the shared key, is not set; give it with the certificate")
        .prints(&[(STRERROR, "SSL - The own private key or pre-shared key is not set, but needed")]),
    tls(-0x7580, "MBEDTLS_ERR_SSL_NO_APPLICATION_PROTOCOL", Kind::UNSUPPORTED,
        "both sides share no protocol of ALPN; offer one that the other end has")
        .prints(&[(STRERROR, "SSL - No ALPN protocols supported that the client advertises")]),
    tls(-0x7580, "MBEDTLS_ERR_SSL_CERTIFICATE_REQUIRED", Kind::UNAUTHENTICATED,
        "the own certificate is not set, and a server needs one; give it with its key")
        .context(VERSION_2).aliases(&["MBEDTLS_ERR_SSL_CERTIFICATE_REQUIRED"])
        .prints(&[(STRERROR, "SSL - The own certificate is not set, but needed by the server")]),
    tls(-0x7500, "MBEDTLS_ERR_SSL_UNSUPPORTED_EXTENSION", Kind::PROTOCOL,
        "an extension came that was not asked for; check the other end's library")
        .effect(Effect::NOT_APPLIED)
        .prints(&[(STRERROR, "SSL - Client received an extended server hello containing an unsupported extension")]),
    tls(-0x7500, "MBEDTLS_ERR_SSL_CERTIFICATE_TOO_LARGE", Kind::TOO_LARGE,
        "the own certificates do not fit into a record; send fewer of them, or enlarge MBEDTLS_SSL_OUT_CONTENT_LEN")
        .context(VERSION_2).aliases(&["MBEDTLS_ERR_SSL_CERTIFICATE_TOO_LARGE"])
        .prints(&[(STRERROR, "SSL - Our own certificate(s) is/are too large to send in an SSL message")]),
    tls(-0x7480, "MBEDTLS_ERR_SSL_NO_CLIENT_CERTIFICATE", Kind::UNAUTHENTICATED,
        "the client showed no certificate, and this server wants one; give the client its certificate and key")
        .prints(&[(STRERROR, "SSL - No client certification received from the client, but required by the authentication mode")]),
    row(-0x7400, "MBEDTLS_ERR_SSL_NO_RNG", Kind::MISUSE,
        "no random generator is set; call mbedtls_ssl_conf_rng before the handshake")
        .prints(&[(STRERROR, "SSL - No RNG was provided to the SSL module")]),
    tls(-0x7380, "MBEDTLS_ERR_SSL_NO_CIPHER_CHOSEN", Kind::TLS,
        "both sides share no cipher suite; compare their lists, and the kind of the server's key")
        .retired().prints(&[(STRERROR, "SSL - The server has no ciphersuites in common with the client")]),
    tls(-0x7300, "MBEDTLS_ERR_SSL_DECODE_ERROR", Kind::PROTOCOL,
        "a message of the handshake cannot be parsed; check the other end's library, and whether the port speaks TLS")
        .effect(Effect::NOT_APPLIED)
        .prints(&[(STRERROR, "SSL - A message could not be parsed due to a syntactic error")]),
    tls(-0x7300, "MBEDTLS_ERR_SSL_UNKNOWN_CIPHER", Kind::PROTOCOL,
        "the server chose a cipher suite that this library does not know; allow one that both have")
        .effect(Effect::NOT_APPLIED).context(VERSION_2).aliases(&["MBEDTLS_ERR_SSL_UNKNOWN_CIPHER"])
        .prints(&[(STRERROR, "SSL - An unknown cipher was received")]),
    mid(-0x7280, "MBEDTLS_ERR_SSL_CONN_EOF", Kind::CONNECTION_LOST,
        "the connection ended without a goodbye; connect again, and read back what got no answer")
        .prints(&[(STRERROR, "SSL - The connection indicated an EOF")]),
    first(-0x7280, "MBEDTLS_ERR_SSL_CONN_EOF", Kind::CONNECTION_LOST,
        "the other end closed the connection within the handshake; check the port and whether it speaks TLS, then connect again"),
    mid(-0x7200, "MBEDTLS_ERR_SSL_INVALID_RECORD", Kind::PROTOCOL,
        "bytes came that are no record of TLS; connect again, read back, and make the input buffer 16 KB if it stays")
        .advice(Advice::RECONNECT).prints(&[(STRERROR, "SSL - An invalid SSL record was received")]),
    first(-0x7200, "MBEDTLS_ERR_SSL_INVALID_RECORD", Kind::PROTOCOL,
        "the first bytes were no record of TLS, or too long; check that the port speaks TLS, or enlarge the input buffer"),
    mid(-0x7180, "MBEDTLS_ERR_SSL_INVALID_MAC", Kind::CORRUPT,
        "a record was changed on its way, or the keys differ; connect again, and read back what was sent")
        .advice(Advice::RECONNECT).severity(Severity::ERROR)
        .prints(&[(STRERROR, "SSL - Verification of the message MAC failed")]),
    first(-0x7180, "MBEDTLS_ERR_SSL_INVALID_MAC", Kind::CORRUPT,
        "a record of the handshake does not fit the keys; compare the shared key if there is one, then connect again")
        .advice(Advice::RECONNECT).severity(Severity::ERROR),
    row(-0x7100, "MBEDTLS_ERR_SSL_BAD_INPUT_DATA", Kind::MISUSE,
        "a call of TLS got a wrong parameter, or came too early; correct the program")
        .prints(&[(STRERROR, "SSL - Bad input parameters to function")]),
    row(-0x7080, "MBEDTLS_ERR_SSL_FEATURE_UNAVAILABLE", Kind::UNSUPPORTED,
        "the TLS library was built without this feature; switch it on in mbedtls_config.h")
        .prints(&[(STRERROR, "SSL - The requested feature is not available")]),
    again(-0x7000, "MBEDTLS_ERR_SSL_CRYPTO_IN_PROGRESS",
        "a long calculation goes on, which is no failure; call the same function again")
        .prints(&[(STRERROR, "SSL - A cryptographic operation is in progress. Try again later")]),
    row(-0x6F80, "MBEDTLS_ERR_SSL_HW_ACCEL_FALLTHROUGH", Kind::OK,
        "the accelerator left the record to the software; nothing to do")
        .prints(&[(STRERROR, "SSL - Hardware acceleration function skipped / left alone data")]),
    tls(-0x6F00, "MBEDTLS_ERR_SSL_COMPRESSION_FAILED", Kind::PROTOCOL,
        "a record could not be packed or unpacked; switch compression off, and read back")
        .effect(Effect::MAYBE_APPLIED).retired()
        .prints(&[(STRERROR, "SSL - Processing of the compression / decompression failed")]),
    tls(-0x6E80, "MBEDTLS_ERR_SSL_BAD_PROTOCOL_VERSION", Kind::UNSUPPORTED,
        "the versions of TLS do not meet; allow one that both sides have")
        .prints(&[(STRERROR, "SSL - Handshake protocol not within min/max boundaries")]),
    tls(-0x6E80, "MBEDTLS_ERR_SSL_BAD_HS_PROTOCOL_VERSION", Kind::UNSUPPORTED,
        "the other end's version of TLS is outside of what is allowed; widen the range, or upgrade the older side")
        .context(VERSION_2).aliases(&["MBEDTLS_ERR_SSL_BAD_HS_PROTOCOL_VERSION"]),
    tls(-0x6E00, "MBEDTLS_ERR_SSL_HANDSHAKE_FAILURE", Kind::TLS,
        "both sides share no cipher suite, curve or signature; compare what each was built with")
        .prints(&[(STRERROR, "SSL - The handshake negotiation failed")]),
    tls(-0x6E00, "MBEDTLS_ERR_SSL_BAD_HS_NEW_SESSION_TICKET", Kind::PROTOCOL,
        "the message with the session ticket was malformed; switch tickets off")
        .effect(Effect::NOT_APPLIED).context(VERSION_2).aliases(&["MBEDTLS_ERR_SSL_BAD_HS_NEW_SESSION_TICKET"])
        .prints(&[(STRERROR, "SSL - Processing of the NewSessionTicket handshake message failed")]),
    tls(-0x6D80, "MBEDTLS_ERR_SSL_SESSION_TICKET_EXPIRED", Kind::SESSION_EXPIRED,
        "the ticket of the last session is too old; go on, a full handshake follows")
        .advice(Advice::NONE).severity(Severity::INFO).lost(Lost::NOTHING)
        .prints(&[(STRERROR, "SSL - Session ticket has expired")]),
    tls(-0x6D00, "MBEDTLS_ERR_SSL_PK_TYPE_MISMATCH", Kind::TLS,
        "the key is of another kind than the cipher suite needs; allow suites for that key, or take another key")
        .prints(&[(STRERROR, "SSL - Public key type mismatch (eg, asked for RSA key exchange and presented EC key)")]),
    tls(-0x6C80, "MBEDTLS_ERR_SSL_UNKNOWN_IDENTITY", Kind::UNAUTHENTICATED,
        "the name of the shared key is not known here; correct it at the client")
        .prints(&[(STRERROR, "SSL - Unknown identity received (eg, PSK identity)")]),
    tls(-0x6C00, "MBEDTLS_ERR_SSL_INTERNAL_ERROR", Kind::INTERNAL,
        "the library failed inside of TLS, often for want of memory or a module; look into its debug log, and read back")
        .prints(&[(STRERROR, "SSL - Internal error (eg, unexpected failure in lower-level module)")]),
    mid(-0x6B80, "MBEDTLS_ERR_SSL_COUNTER_WRAPPING", Kind::CONNECTION_LOST,
        "the connection has carried all the records that its keys are good for; connect again, and read back")
        .prints(&[(STRERROR, "SSL - A counter would wrap (eg, too many messages exchanged)")]),
    row(-0x6B00, "MBEDTLS_ERR_SSL_WAITING_SERVER_HELLO_RENEGO", Kind::BUSY,
        "a record came while a new handshake was due, which the library handles; report where it came out")
        .origin(Origin::TRANSPORT).advice(Advice::STOP).severity(Severity::INFO).effect(Effect::MAYBE_APPLIED)
        .prints(&[(STRERROR, "SSL - Unexpected message at ServerHello in renegotiation")]),
    tls(-0x6A80, "MBEDTLS_ERR_SSL_HELLO_VERIFY_REQUIRED", Kind::BUSY,
        "the client must show first that its address is its own, as DTLS wants; reset the context and wait for its next hello")
        .advice(Advice::RECONNECT).severity(Severity::INFO)
        .prints(&[(STRERROR, "SSL - DTLS client must retry for hello verification")]),
    tls(-0x6A00, "MBEDTLS_ERR_SSL_BUFFER_TOO_SMALL", Kind::TOO_LARGE,
        "a message does not fit into a buffer of TLS; enlarge the content lengths, or send fewer certificates")
        .advice(Advice::FIX_CONFIG)
        .prints(&[(STRERROR, "SSL - A buffer is too small to receive or write a message")]),
    tls(-0x6980, "MBEDTLS_ERR_SSL_NO_USABLE_CIPHERSUITE", Kind::TLS,
        "none of the shared cipher suites can be used, perhaps for want of a fitting certificate; read the debug log")
        .retired()
        .prints(&[(STRERROR, "SSL - None of the common ciphersuites is usable (eg, no suitable certificate, see debug messages)")]),
    again(-0x6900, "MBEDTLS_ERR_SSL_WANT_READ",
        "no data is there yet, which is no failure; call the same function again when the socket can be read")
        .prints(&[(STRERROR, "SSL - No data of requested type currently available on underlying transport")]),
    again(-0x6880, "MBEDTLS_ERR_SSL_WANT_WRITE",
        "the socket takes no more data now, which is no failure; call again with the same arguments when it can be written")
        .effect(Effect::NOT_APPLIED).prints(&[(STRERROR, "SSL - Connection requires a write call")]),
    mid(-0x6800, "MBEDTLS_ERR_SSL_TIMEOUT", Kind::TIMEOUT,
        "no record came in time; read again where none was due, and where one was connect again, and read back")
        .advice(Advice::RECONNECT).prints(&[(STRERROR, "SSL - The operation timed out")]),
    first(-0x6800, "MBEDTLS_ERR_SSL_TIMEOUT", Kind::TIMEOUT,
        "the handshake was not done in time; check address and port, then connect again later"),
    mid(-0x6780, "MBEDTLS_ERR_SSL_CLIENT_RECONNECT", Kind::CONNECTION_LOST,
        "the client begins a new connection from the same port, in DTLS; treat it as a new one, and check who it is again")
        .prints(&[(STRERROR, "SSL - The client initiated a reconnect from the same port")]),
    row(-0x6700, "MBEDTLS_ERR_SSL_UNEXPECTED_RECORD", Kind::PROTOCOL,
        "a record came that does not belong here, and the library leaves it out; report where it came out")
        .origin(Origin::TRANSPORT).severity(Severity::INFO)
        .prints(&[(STRERROR, "SSL - Record header looks valid but is not expected")]),
    row(-0x6680, "MBEDTLS_ERR_SSL_NON_FATAL", Kind::OK, "an alert came that ends nothing; go on")
        .severity(Severity::INFO)
        .prints(&[(STRERROR, "SSL - The alert message received indicates a non-fatal error")]),
    tls(-0x6600, "MBEDTLS_ERR_SSL_ILLEGAL_PARAMETER", Kind::PROTOCOL,
        "a field of the handshake contradicts the others; check the other end's library")
        .effect(Effect::NOT_APPLIED)
        .prints(&[(STRERROR, "SSL - A field in a message was incorrect or inconsistent with other fields")]),
    tls(-0x6600, "MBEDTLS_ERR_SSL_INVALID_VERIFY_HASH", Kind::UNSUPPORTED,
        "the hash that the client's proof needs is not there; build it in")
        .context(VERSION_2).aliases(&["MBEDTLS_ERR_SSL_INVALID_VERIFY_HASH"])
        .prints(&[(STRERROR, "SSL - Couldn't set the hash for verifying CertificateVerify")]),
    again(-0x6580, "MBEDTLS_ERR_SSL_CONTINUE_PROCESSING",
        "more of the same record waits, which the library handles; call again")
        .prints(&[(STRERROR, "SSL - Internal-only message signaling that further message-processing should be done")]),
    again(-0x6500, "MBEDTLS_ERR_SSL_ASYNC_IN_PROGRESS",
        "the private key is being used elsewhere, which is no failure; call the same function again when that is done")
        .prints(&[(STRERROR, "SSL - The asynchronous operation is not completed yet")]),
    row(-0x6480, "MBEDTLS_ERR_SSL_EARLY_MESSAGE", Kind::OUT_OF_SEQUENCE,
        "a message of DTLS came before its turn, which the library keeps; report where it came out")
        .origin(Origin::TRANSPORT).advice(Advice::STOP).severity(Severity::INFO).effect(Effect::MAYBE_APPLIED)
        .prints(&[(STRERROR, "SSL - Internal-only message signaling that a message arrived early")]),
    row(-0x6400, "MBEDTLS_ERR_CIPHER_HW_ACCEL_FAILED", Kind::INTERNAL,
        "the accelerator for ciphers failed; read back, and reset the hardware")
        .effect(Effect::MAYBE_APPLIED).retired()
        .prints(&[(STRERROR, "CIPHER - Cipher hardware accelerator failed")]),
    row(-0x6380, "MBEDTLS_ERR_CIPHER_INVALID_CONTEXT", Kind::MISUSE,
        "the cipher's context is not set up, or was freed; set it up first")
        .prints(&[(STRERROR, "CIPHER - The context is invalid. For example, because it was freed")]),
    row(-0x6300, "MBEDTLS_ERR_CIPHER_AUTH_FAILED", Kind::CORRUPT,
        "the tag of the encrypted data does not match; check key, nonce and data")
        .severity(Severity::ERROR).prints(&[(STRERROR, "CIPHER - Authentication failed (for AEAD modes)")]),
    row(-0x6280, "MBEDTLS_ERR_CIPHER_FULL_BLOCK_EXPECTED", Kind::INVALID_ARGUMENT,
        "the data to decrypt is no whole number of blocks; pass all of it")
        .prints(&[(STRERROR, "CIPHER - Decryption of block requires a full block")]),
    row(-0x6200, "MBEDTLS_ERR_CIPHER_INVALID_PADDING", Kind::CORRUPT,
        "the padding of decrypted data is wrong; check the key and the data")
        .severity(Severity::ERROR)
        .prints(&[(STRERROR, "CIPHER - Input data contains invalid padding and is rejected")]),
    row(-0x6180, "MBEDTLS_ERR_CIPHER_ALLOC_FAILED", Kind::EXHAUSTED,
        "memory ran out for a cipher; free some, then call again")
        .effect(Effect::MAYBE_APPLIED).errno(Errno::ENOMEM)
        .prints(&[(STRERROR, "CIPHER - Failed to allocate memory")]),
    row(-0x6100, "MBEDTLS_ERR_CIPHER_BAD_INPUT_DATA", Kind::MISUSE,
        "a cipher was called with a wrong parameter; correct the call")
        .prints(&[(STRERROR, "CIPHER - Bad input parameters")]),
    row(-0x6080, "MBEDTLS_ERR_CIPHER_FEATURE_UNAVAILABLE", Kind::UNSUPPORTED,
        "this cipher was not built in; switch it on in the configuration of the library")
        .prints(&[(STRERROR, "CIPHER - The selected feature is not available")]),
    tls(-0x6000, "MBEDTLS_ERR_SSL_UNEXPECTED_CID", Kind::PROTOCOL,
        "a record of DTLS bears another connection id than was agreed; compare the ids of both sides")
        .prints(&[(STRERROR, "SSL - An encrypted DTLS-frame with an unexpected CID was received")]),
    row(-0x5F80, "MBEDTLS_ERR_HKDF_BAD_INPUT_DATA", Kind::MISUSE,
        "a key derivation by HKDF got a wrong parameter; correct the lengths")
        .prints(&[(STRERROR, "HKDF - Bad input parameters to function")]),
    row(-0x5F00, "MBEDTLS_ERR_SSL_VERSION_MISMATCH", Kind::FAILED_PRECONDITION,
        "a saved session is of another version or build of the library; drop it, and make a full handshake")
        .prints(&[(STRERROR, "SSL - An operation failed due to an unexpected version or configuration")]),
    row(-0x5E80, "MBEDTLS_ERR_SSL_BAD_CONFIG", Kind::MISUSE,
        "the configuration of TLS contradicts itself, often in the range of versions; correct it")
        .prints(&[(STRERROR, "SSL - Invalid value in SSL config")]),
    tls(-0x5D80, "MBEDTLS_ERR_SSL_CERTIFICATE_VERIFICATION_WITHOUT_HOSTNAME", Kind::MISUSE,
        "the client did not say which name the certificate must have; call mbedtls_ssl_set_hostname before the handshake")
        .prints(&[(STRERROR, "SSL - Attempt to verify a certificate without an expected hostname")]),
    row(-0x5880, "MBEDTLS_ERR_PKCS7_CERT_DATE_INVALID", Kind::INVALID_ARGUMENT,
        "the dates of a signed message are not valid; check the signer's certificate, and the clock")
        .prints(&[(STRERROR, "PKCS7 - The PKCS #7 date issued/expired dates are invalid")]),
    row(-0x5800, "MBEDTLS_ERR_PKCS7_VERIFY_FAIL", Kind::CORRUPT,
        "the signature of a signed message does not match; check the signer's certificate and the data")
        .severity(Severity::ERROR).prints(&[(STRERROR, "PKCS7 - Verification Failed")]),
    row(-0x5780, "MBEDTLS_ERR_PKCS7_ALLOC_FAILED", Kind::EXHAUSTED,
        "memory ran out for a signed message; free some, then parse it again")
        .errno(Errno::ENOMEM).prints(&[(STRERROR, "PKCS7 - Allocation of memory failed")]),
    row(-0x5700, "MBEDTLS_ERR_PKCS7_BAD_INPUT_DATA", Kind::MISUSE,
        "a call for signed messages got a wrong parameter; correct it")
        .prints(&[(STRERROR, "PKCS7 - Input invalid")]),
    row(-0x5680, "MBEDTLS_ERR_PKCS7_INVALID_SIGNER_INFO", Kind::INVALID_ARGUMENT,
        "the signer's part of a signed message cannot be read; sign it again in a usual form")
        .prints(&[(STRERROR, "PKCS7 - Error parsing the signer's info")]),
    row(-0x5600, "MBEDTLS_ERR_PKCS7_INVALID_SIGNATURE", Kind::INVALID_ARGUMENT,
        "the signature of a signed message cannot be read; sign it again")
        .prints(&[(STRERROR, "PKCS7 - Error parsing the signature")]),
    row(-0x5580, "MBEDTLS_ERR_PKCS7_INVALID_CERT", Kind::INVALID_ARGUMENT,
        "the certificate in a signed message cannot be read; sign it with another one")
        .prints(&[(STRERROR, "PKCS7 - The certificate tag or value is invalid or cannot be parsed")]),
    row(-0x5500, "MBEDTLS_ERR_PKCS7_INVALID_ALG", Kind::INVALID_ARGUMENT,
        "the algorithm of a signed message cannot be read; sign it with a usual one")
        .prints(&[(STRERROR, "PKCS7 - The algorithm tag or value is invalid or cannot be parsed")]),
    row(-0x5480, "MBEDTLS_ERR_PKCS7_INVALID_CONTENT_INFO", Kind::INVALID_ARGUMENT,
        "the content of a signed message cannot be read; pass signed data of PKCS 7")
        .prints(&[(STRERROR, "PKCS7 - The PKCS #7 content info is invalid or cannot be parsed")]),
    row(-0x5400, "MBEDTLS_ERR_PKCS7_INVALID_VERSION", Kind::INVALID_ARGUMENT,
        "the version of a signed message cannot be read or is not 1; make it again")
        .prints(&[(STRERROR, "PKCS7 - The PKCS #7 version element is invalid or cannot be parsed")]),
    row(-0x5380, "MBEDTLS_ERR_PKCS7_FEATURE_UNAVAILABLE", Kind::UNSUPPORTED,
        "the message is of PKCS 7 and not plainly signed data, which is all that the library reads; sign without encryption")
        .prints(&[(STRERROR, "PKCS7 - Unavailable feature, e.g. anything other than signed data")]),
    row(-0x5300, "MBEDTLS_ERR_PKCS7_INVALID_FORMAT", Kind::INVALID_ARGUMENT,
        "the signed message is not of PKCS 7; convert it to DER")
        .prints(&[(STRERROR, "PKCS7 - The format is invalid, e.g. different type expected")]),
    row(-0x5280, "MBEDTLS_ERR_MD_HW_ACCEL_FAILED", Kind::INTERNAL,
        "the accelerator for hashes failed; read back, and reset the hardware")
        .effect(Effect::MAYBE_APPLIED).retired().prints(&[(STRERROR, "MD - MD hardware accelerator failed")]),
    row(-0x5200, "MBEDTLS_ERR_MD_FILE_IO_ERROR", Kind::IO, "a file to hash could not be read; check path and rights")
        .effect(Effect::NOT_APPLIED).advice(Advice::FIX_REQUEST)
        .prints(&[(STRERROR, "MD - Opening or reading of file failed")]),
    row(-0x5180, "MBEDTLS_ERR_MD_ALLOC_FAILED", Kind::EXHAUSTED,
        "memory ran out for a hash; free some, then call again")
        .effect(Effect::MAYBE_APPLIED).errno(Errno::ENOMEM).prints(&[(STRERROR, "MD - Failed to allocate memory")]),
    row(-0x5100, "MBEDTLS_ERR_MD_BAD_INPUT_DATA", Kind::MISUSE,
        "a hash was called with a wrong parameter; correct the call")
        .prints(&[(STRERROR, "MD - Bad input parameters to function")]),
    row(-0x5080, "MBEDTLS_ERR_MD_FEATURE_UNAVAILABLE", Kind::UNSUPPORTED,
        "this hash was not built in; switch it on in the configuration of the library")
        .prints(&[(STRERROR, "MD - The selected feature is not available")]),
    row(-0x4F80, "MBEDTLS_ERR_ECP_BAD_INPUT_DATA", Kind::MISUSE,
        "a call for elliptic curves got a wrong parameter; correct it")
        .prints(&[(STRERROR, "ECP - Bad input parameters to function")]),
    row(-0x4F00, "MBEDTLS_ERR_ECP_BUFFER_TOO_SMALL", Kind::MISUSE,
        "a buffer for a point of a curve is too small; enlarge it")
        .prints(&[(STRERROR, "ECP - The buffer is too small to write to")]),
    row(-0x4E80, "MBEDTLS_ERR_ECP_FEATURE_UNAVAILABLE", Kind::UNSUPPORTED,
        "this curve was not built in; switch it on, or take a key of another curve")
        .prints(&[(STRERROR, "ECP - The requested feature is not available, for example, the requested curve is not supported")]),
    row(-0x4E00, "MBEDTLS_ERR_ECP_VERIFY_FAILED", Kind::CORRUPT,
        "a signature by a curve does not match; check the key and the data")
        .severity(Severity::ERROR).prints(&[(STRERROR, "ECP - The signature is not valid")]),
    row(-0x4D80, "MBEDTLS_ERR_ECP_ALLOC_FAILED", Kind::EXHAUSTED,
        "memory ran out for a calculation on a curve; free some, then call again")
        .effect(Effect::MAYBE_APPLIED).errno(Errno::ENOMEM).prints(&[(STRERROR, "ECP - Memory allocation failed")]),
    row(-0x4D00, "MBEDTLS_ERR_ECP_RANDOM_FAILED", Kind::INTERNAL,
        "no random key could be made; check the random generator and its seed")
        .effect(Effect::NOT_APPLIED)
        .prints(&[(STRERROR, "ECP - Generation of random value, such as ephemeral key, failed")]),
    row(-0x4C80, "MBEDTLS_ERR_ECP_INVALID_KEY", Kind::INVALID_ARGUMENT,
        "the key is not one of this curve; check which curve it is of")
        .prints(&[(STRERROR, "ECP - Invalid private or public key")]),
    row(-0x4C00, "MBEDTLS_ERR_ECP_SIG_LEN_MISMATCH", Kind::INVALID_ARGUMENT,
        "a valid signature by a curve has more bytes after it; pass its length alone")
        .prints(&[(STRERROR, "ECP - The buffer contains a valid signature followed by more data")]),
    row(-0x4B80, "MBEDTLS_ERR_ECP_HW_ACCEL_FAILED", Kind::INTERNAL,
        "the accelerator for curves failed; read back, and reset the hardware")
        .effect(Effect::MAYBE_APPLIED).retired().prints(&[(STRERROR, "ECP - The ECP hardware accelerator failed")]),
    again(-0x4B00, "MBEDTLS_ERR_ECP_IN_PROGRESS",
        "a calculation on a curve goes on, which is no failure; call again with the same arguments")
        .prints(&[(STRERROR, "ECP - Operation in progress, call again with the same parameters to continue")]),
    row(-0x4580, "MBEDTLS_ERR_RSA_HW_ACCEL_FAILED", Kind::INTERNAL,
        "the accelerator for RSA failed; read back, and reset the hardware")
        .effect(Effect::MAYBE_APPLIED).retired().prints(&[(STRERROR, "RSA - RSA hardware accelerator failed")]),
    row(-0x4500, "MBEDTLS_ERR_RSA_UNSUPPORTED_OPERATION", Kind::UNSUPPORTED,
        "RSA was not built to do this; use another operation or key")
        .retired()
        .prints(&[(STRERROR, "RSA - The implementation does not offer the requested operation, for example, because of security violations or lack of functionality")]),
    row(-0x4480, "MBEDTLS_ERR_RSA_RNG_FAILED", Kind::INTERNAL,
        "RSA got no random bytes; check the random generator and its seed")
        .effect(Effect::NOT_APPLIED)
        .prints(&[(STRERROR, "RSA - The random generator failed to generate non-zeros")]),
    row(-0x4400, "MBEDTLS_ERR_RSA_OUTPUT_TOO_LARGE", Kind::MISUSE,
        "the buffer for what RSA decrypts is too small; enlarge it to the size of the key")
        .prints(&[(STRERROR, "RSA - The output buffer for decryption is not large enough")]),
    row(-0x4380, "MBEDTLS_ERR_RSA_VERIFY_FAILED", Kind::CORRUPT,
        "a signature by RSA does not match; check the key and the data")
        .severity(Severity::ERROR).prints(&[(STRERROR, "RSA - The PKCS#1 verification failed")]),
    row(-0x4300, "MBEDTLS_ERR_RSA_PRIVATE_FAILED", Kind::INTERNAL,
        "a calculation with a private RSA key failed, most often for want of memory; free some, and read back")
        .prints(&[(STRERROR, "RSA - The private key operation failed")]),
    row(-0x4280, "MBEDTLS_ERR_RSA_PUBLIC_FAILED", Kind::INTERNAL,
        "a calculation with a public RSA key failed, most often for want of memory; free some, and read back")
        .prints(&[(STRERROR, "RSA - The public key operation failed")]),
    row(-0x4200, "MBEDTLS_ERR_RSA_KEY_CHECK_FAILED", Kind::INVALID_ARGUMENT,
        "the RSA key contradicts itself, or its halves are no pair; take a good one")
        .prints(&[(STRERROR, "RSA - Key failed to pass the validity check of the library")]),
    row(-0x4180, "MBEDTLS_ERR_RSA_KEY_GEN_FAILED", Kind::INTERNAL,
        "no RSA key could be made; check memory and the random generator")
        .effect(Effect::NOT_APPLIED).prints(&[(STRERROR, "RSA - Something failed during generation of a key")]),
    row(-0x4100, "MBEDTLS_ERR_RSA_INVALID_PADDING", Kind::CORRUPT,
        "the padding under RSA is wrong; check the key, and that both sides pad alike")
        .severity(Severity::ERROR)
        .prints(&[(STRERROR, "RSA - Input data contains invalid padding and is rejected")]),
    row(-0x4080, "MBEDTLS_ERR_RSA_BAD_INPUT_DATA", Kind::MISUSE,
        "a call of RSA got a wrong parameter; correct it, and the size of the data")
        .prints(&[(STRERROR, "RSA - Bad input parameters to function")]),
    row(-0x3F80, "MBEDTLS_ERR_PK_ALLOC_FAILED", Kind::EXHAUSTED,
        "memory ran out for a key; free some, then read it again")
        .errno(Errno::ENOMEM).prints(&[(STRERROR, "PK - Memory allocation failed")]),
    row(-0x3F00, "MBEDTLS_ERR_PK_TYPE_MISMATCH", Kind::MISUSE,
        "the key is of another kind than the operation wants; pass a key that can do it")
        .prints(&[(STRERROR, "PK - Type mismatch, eg attempt to encrypt with an ECDSA key")]),
    row(-0x3E80, "MBEDTLS_ERR_PK_BAD_INPUT_DATA", Kind::MISUSE, "a call for keys got a wrong parameter; correct it")
        .prints(&[(STRERROR, "PK - Bad input parameters to function")]),
    row(-0x3E00, "MBEDTLS_ERR_PK_FILE_IO_ERROR", Kind::IO,
        "the file of the key could not be read; check path and rights")
        .effect(Effect::NOT_APPLIED).advice(Advice::FIX_CONFIG)
        .prints(&[(STRERROR, "PK - Read/write of file failed")]),
    row(-0x3D80, "MBEDTLS_ERR_PK_KEY_INVALID_VERSION", Kind::UNSUPPORTED,
        "the version of the key's format is not known; convert the key with openssl pkey")
        .prints(&[(STRERROR, "PK - Unsupported key version")]),
    row(-0x3D00, "MBEDTLS_ERR_PK_KEY_INVALID_FORMAT", Kind::INVALID_ARGUMENT,
        "the private key cannot be read; pass all of it, for PEM with the NUL at its end in the length")
        .advice(Advice::FIX_CONFIG).prints(&[(STRERROR, "PK - Invalid key tag or value")]),
    row(-0x3C80, "MBEDTLS_ERR_PK_UNKNOWN_PK_ALG", Kind::UNSUPPORTED,
        "the key is neither of RSA nor of a curve, or its kind was not built in; take another key, or build it in")
        .prints(&[(STRERROR, "PK - Key algorithm is unsupported (only RSA and EC are supported)")]),
    row(-0x3C00, "MBEDTLS_ERR_PK_PASSWORD_REQUIRED", Kind::UNAUTHENTICATED,
        "the private key is locked and no password came; give it")
        .prints(&[(STRERROR, "PK - Private key password can't be empty")]),
    row(-0x3B80, "MBEDTLS_ERR_PK_PASSWORD_MISMATCH", Kind::UNAUTHENTICATED,
        "the password does not open the private key; correct it")
        .prints(&[(STRERROR, "PK - Given private key password does not allow for correct decryption")]),
    row(-0x3B00, "MBEDTLS_ERR_PK_INVALID_PUBKEY", Kind::INVALID_ARGUMENT,
        "the public key cannot be read; pass one of RSA or of a curve")
        .prints(&[(STRERROR, "PK - The pubkey tag or value is invalid (only RSA and EC are supported)")]),
    row(-0x3A80, "MBEDTLS_ERR_PK_INVALID_ALG", Kind::INVALID_ARGUMENT,
        "the algorithm named in the key cannot be read; make the key again")
        .prints(&[(STRERROR, "PK - The algorithm tag or value is invalid")]),
    row(-0x3A00, "MBEDTLS_ERR_PK_UNKNOWN_NAMED_CURVE", Kind::UNSUPPORTED,
        "the curve of the key is not known, or was not built in; take a key of P-256, or build it in")
        .prints(&[(STRERROR, "PK - Elliptic curve is unsupported (only NIST curves are supported)")]),
    row(-0x3980, "MBEDTLS_ERR_PK_FEATURE_UNAVAILABLE", Kind::UNSUPPORTED,
        "this kind of key was not built in; switch it on in the configuration of the library")
        .prints(&[(STRERROR, "PK - Unavailable feature, e.g. RSA disabled for RSA key")]),
    row(-0x3900, "MBEDTLS_ERR_PK_SIG_LEN_MISMATCH", Kind::INVALID_ARGUMENT,
        "a valid signature has more bytes after it; pass its length alone")
        .prints(&[(STRERROR, "PK - The buffer contains a valid signature followed by more data")]),
    row(-0x3880, "MBEDTLS_ERR_PK_BUFFER_TOO_SMALL", Kind::MISUSE,
        "the buffer for a signature or key is too small; enlarge it")
        .prints(&[(STRERROR, "PK - The output buffer is too small")]),
    row(-0x3880, "MBEDTLS_ERR_PK_HW_ACCEL_FAILED", Kind::INTERNAL,
        "the accelerator for keys failed; read back, and reset the hardware")
        .effect(Effect::MAYBE_APPLIED).context(VERSION_2).aliases(&["MBEDTLS_ERR_PK_HW_ACCEL_FAILED"])
        .prints(&[(STRERROR, "PK - PK hardware accelerator failed")]),
    row(-0x3580, "MBEDTLS_ERR_DHM_SET_GROUP_FAILED", Kind::EXHAUSTED,
        "the group of Diffie-Hellman could not be set; free memory, then connect again")
        .errno(Errno::ENOMEM).prints(&[(STRERROR, "DHM - Setting the modulus and generator failed")]),
    row(-0x3500, "MBEDTLS_ERR_DHM_HW_ACCEL_FAILED", Kind::INTERNAL,
        "the accelerator for Diffie-Hellman failed; reset the hardware, then connect again")
        .effect(Effect::NOT_APPLIED).retired().prints(&[(STRERROR, "DHM - DHM hardware accelerator failed")]),
    row(-0x3480, "MBEDTLS_ERR_DHM_FILE_IO_ERROR", Kind::IO,
        "the file with the group of Diffie-Hellman could not be read; check path and rights")
        .effect(Effect::NOT_APPLIED).advice(Advice::FIX_CONFIG)
        .prints(&[(STRERROR, "DHM - Read or write of file failed")]),
    row(-0x3400, "MBEDTLS_ERR_DHM_ALLOC_FAILED", Kind::EXHAUSTED,
        "memory ran out for Diffie-Hellman; free some, then connect again")
        .errno(Errno::ENOMEM).prints(&[(STRERROR, "DHM - Allocation of memory failed")]),
    row(-0x3380, "MBEDTLS_ERR_DHM_INVALID_FORMAT", Kind::INVALID_ARGUMENT,
        "the group of Diffie-Hellman cannot be read; make it again")
        .advice(Advice::FIX_CONFIG).prints(&[(STRERROR, "DHM - The ASN.1 data is not formatted correctly")]),
    row(-0x3300, "MBEDTLS_ERR_DHM_CALC_SECRET_FAILED", Kind::INTERNAL,
        "the secret of Diffie-Hellman could not be calculated; check memory, then connect again")
        .effect(Effect::NOT_APPLIED).prints(&[(STRERROR, "DHM - Calculation of the DHM secret failed")]),
    row(-0x3280, "MBEDTLS_ERR_DHM_MAKE_PUBLIC_FAILED", Kind::INTERNAL,
        "the own value of Diffie-Hellman could not be made; check memory and the random generator")
        .effect(Effect::NOT_APPLIED).prints(&[(STRERROR, "DHM - Making of the public value failed")]),
    row(-0x3200, "MBEDTLS_ERR_DHM_READ_PUBLIC_FAILED", Kind::PROTOCOL,
        "the other end's value of Diffie-Hellman cannot be read; check its library")
        .effect(Effect::NOT_APPLIED).prints(&[(STRERROR, "DHM - Reading of the public values failed")]),
    row(-0x3180, "MBEDTLS_ERR_DHM_MAKE_PARAMS_FAILED", Kind::INTERNAL,
        "the parameters of Diffie-Hellman could not be made; check memory and random bytes")
        .effect(Effect::NOT_APPLIED).prints(&[(STRERROR, "DHM - Making of the DHM parameters failed")]),
    row(-0x3100, "MBEDTLS_ERR_DHM_READ_PARAMS_FAILED", Kind::PROTOCOL,
        "the server's parameters of Diffie-Hellman cannot be read; check its library, or use a curve")
        .effect(Effect::NOT_APPLIED).prints(&[(STRERROR, "DHM - Reading of the DHM parameters failed")]),
    row(-0x3080, "MBEDTLS_ERR_DHM_BAD_INPUT_DATA", Kind::MISUSE,
        "a call of Diffie-Hellman got a wrong parameter; correct it")
        .prints(&[(STRERROR, "DHM - Bad input parameters")]),
    row(-0x3000, "MBEDTLS_ERR_X509_FATAL_ERROR", Kind::TLS,
        "the certificates could not be checked to the end, as when the chain is too long; shorten it, or see what the own callback says")
        .prints(&[(STRERROR, "X509 - A fatal error occurred, eg the chain is too long or the vrfy callback failed")]),
    row(-0x2F80, "MBEDTLS_ERR_PKCS5_BAD_INPUT_DATA", Kind::MISUSE,
        "a call for passwords of PKCS 5 got a wrong parameter; correct it")
        .prints(&[(STRERROR, "PKCS5 - Bad input parameters to function")]),
    row(-0x2F00, "MBEDTLS_ERR_PKCS5_INVALID_FORMAT", Kind::INVALID_ARGUMENT,
        "the lock of a key by PKCS 5 cannot be read; lock it again with openssl pkcs8")
        .prints(&[(STRERROR, "PKCS5 - Unexpected ASN.1 data")]),
    row(-0x2E80, "MBEDTLS_ERR_PKCS5_FEATURE_UNAVAILABLE", Kind::UNSUPPORTED,
        "the key is locked by a cipher or hash that was not built in; lock it with another, or build it in")
        .prints(&[(STRERROR, "PKCS5 - Requested encryption or digest alg not available")]),
    row(-0x2E00, "MBEDTLS_ERR_PKCS5_PASSWORD_MISMATCH", Kind::UNAUTHENTICATED,
        "the password does not open the lock by PKCS 5; correct it")
        .prints(&[(STRERROR, "PKCS5 - Given private key password does not allow for correct decryption")]),
    row(-0x2980, "MBEDTLS_ERR_X509_BUFFER_TOO_SMALL", Kind::MISUSE,
        "the buffer for a name or certificate is too small; enlarge it")
        .prints(&[(STRERROR, "X509 - Destination buffer is too small")]),
    row(-0x2900, "MBEDTLS_ERR_X509_FILE_IO_ERROR", Kind::IO,
        "the file of the certificate could not be read; check path and rights")
        .effect(Effect::NOT_APPLIED).advice(Advice::FIX_CONFIG)
        .prints(&[(STRERROR, "X509 - Read/write of file failed")]),
    row(-0x2880, "MBEDTLS_ERR_X509_ALLOC_FAILED", Kind::EXHAUSTED,
        "memory ran out for a certificate; free some, or trust fewer of them")
        .errno(Errno::ENOMEM).prints(&[(STRERROR, "X509 - Allocation of memory failed")]),
    row(-0x2800, "MBEDTLS_ERR_X509_BAD_INPUT_DATA", Kind::MISUSE,
        "a call for certificates got a wrong parameter; correct it")
        .prints(&[(STRERROR, "X509 - Input invalid")]),
    row(-0x2780, "MBEDTLS_ERR_X509_CERT_UNKNOWN_FORMAT", Kind::INVALID_ARGUMENT,
        "what was passed as a certificate is neither PEM nor DER; check the file, and that it is whole")
        .advice(Advice::FIX_CONFIG).prints(&[(STRERROR, "X509 - Format not recognized as DER or PEM")]),
    tls(-0x2700, "MBEDTLS_ERR_X509_CERT_VERIFY_FAILED", Kind::TLS,
        "the certificate of the other end was refused; set the clock of the device, give it the root CA of that server, and connect by the name in the certificate")
        .prints(&[(STRERROR, "X509 - Certificate verification failed, e.g. CRL, CA or signature check failed")]),
    row(-0x2680, "MBEDTLS_ERR_X509_SIG_MISMATCH", Kind::INVALID_ARGUMENT,
        "a certificate names two algorithms for one signature; have it issued again")
        .advice(Advice::FIX_CONFIG)
        .prints(&[(STRERROR, "X509 - Signature algorithms do not match. (see \\c ::mbedtls_x509_crt sig_oid)")]),
    row(-0x2600, "MBEDTLS_ERR_X509_UNKNOWN_SIG_ALG", Kind::UNSUPPORTED,
        "the certificate is signed in a way that was not built in; build it in, or have it signed with SHA-256")
        .prints(&[(STRERROR, "X509 - Signature algorithm (oid) is unsupported")]),
    row(-0x2580, "MBEDTLS_ERR_X509_UNKNOWN_VERSION", Kind::UNSUPPORTED,
        "the certificate has a version that is not known; have it issued as version 3")
        .prints(&[(STRERROR, "X509 - CRT/CRL/CSR has an unsupported version number")]),
    row(-0x2500, "MBEDTLS_ERR_X509_INVALID_EXTENSIONS", Kind::INVALID_ARGUMENT,
        "an extension of the certificate cannot be read; the low part of the number says where, have it issued again")
        .advice(Advice::FIX_CONFIG).prints(&[(STRERROR, "X509 - The extension tag or value is invalid")]),
    row(-0x2480, "MBEDTLS_ERR_X509_INVALID_SIGNATURE", Kind::INVALID_ARGUMENT,
        "the signature field of the certificate cannot be read; have it issued again")
        .advice(Advice::FIX_CONFIG).prints(&[(STRERROR, "X509 - The signature tag or value invalid")]),
    row(-0x2400, "MBEDTLS_ERR_X509_INVALID_DATE", Kind::INVALID_ARGUMENT,
        "a date in the certificate cannot be read; issue it with dates as RFC 5280 has them")
        .advice(Advice::FIX_CONFIG).prints(&[(STRERROR, "X509 - The date tag or value is invalid")]),
    row(-0x2380, "MBEDTLS_ERR_X509_INVALID_NAME", Kind::INVALID_ARGUMENT,
        "a name in the certificate cannot be read; issue it with a plain one")
        .advice(Advice::FIX_CONFIG).prints(&[(STRERROR, "X509 - The name tag or value is invalid")]),
    row(-0x2300, "MBEDTLS_ERR_X509_INVALID_ALG", Kind::INVALID_ARGUMENT,
        "the algorithm field of the certificate cannot be read; issue it with a usual one")
        .advice(Advice::FIX_CONFIG).prints(&[(STRERROR, "X509 - The algorithm tag or value is invalid")]),
    row(-0x2280, "MBEDTLS_ERR_X509_INVALID_SERIAL", Kind::INVALID_ARGUMENT,
        "the serial number of the certificate cannot be read; issue it with a positive one")
        .advice(Advice::FIX_CONFIG).prints(&[(STRERROR, "X509 - The serial tag or value is invalid")]),
    row(-0x2200, "MBEDTLS_ERR_X509_INVALID_VERSION", Kind::INVALID_ARGUMENT,
        "the version field of the certificate cannot be read; issue it again")
        .advice(Advice::FIX_CONFIG).prints(&[(STRERROR, "X509 - The CRT/CRL/CSR version element is invalid")]),
    row(-0x2180, "MBEDTLS_ERR_X509_INVALID_FORMAT", Kind::INVALID_ARGUMENT,
        "what was passed as a certificate is none, or cut off; pass all of it, for PEM with the NUL at its end in the length")
        .advice(Advice::FIX_CONFIG)
        .prints(&[(STRERROR, "X509 - The CRT/CRL/CSR format is invalid, e.g. different type expected")]),
    row(-0x2100, "MBEDTLS_ERR_X509_UNKNOWN_OID", Kind::UNSUPPORTED,
        "the certificate has a field that this library does not know; issue it without that")
        .prints(&[(STRERROR, "X509 - Requested OID is unknown")]),
    row(-0x2080, "MBEDTLS_ERR_X509_FEATURE_UNAVAILABLE", Kind::UNSUPPORTED,
        "the certificate needs a hash or cipher that was not built in; build it in")
        .prints(&[(STRERROR, "X509 - Unavailable feature, e.g. RSA hashing/encryption combination")]),
    row(-0x1F80, "MBEDTLS_ERR_PKCS12_BAD_INPUT_DATA", Kind::MISUSE,
        "a call for PKCS 12 got a wrong parameter; correct it")
        .prints(&[(STRERROR, "PKCS12 - Bad input parameters to function")]),
    row(-0x1F00, "MBEDTLS_ERR_PKCS12_FEATURE_UNAVAILABLE", Kind::UNSUPPORTED,
        "the key is locked in a way of PKCS 12 that was not built in; convert it with openssl pkcs8")
        .prints(&[(STRERROR, "PKCS12 - Feature not available, e.g. unsupported encryption scheme")]),
    row(-0x1E80, "MBEDTLS_ERR_PKCS12_PBE_INVALID_FORMAT", Kind::INVALID_ARGUMENT,
        "the lock of a key by PKCS 12 cannot be read; lock it again")
        .prints(&[(STRERROR, "PKCS12 - PBE ASN.1 data not as expected")]),
    row(-0x1E00, "MBEDTLS_ERR_PKCS12_PASSWORD_MISMATCH", Kind::UNAUTHENTICATED,
        "the password does not open the lock by PKCS 12; correct it")
        .prints(&[(STRERROR, "PKCS12 - Given private key password does not allow for correct decryption")]),
    row(-0x1480, "MBEDTLS_ERR_PEM_BAD_INPUT_DATA", Kind::MISUSE, "a call for PEM got a wrong parameter; correct it")
        .prints(&[(STRERROR, "PEM - Bad input parameters to function")]),
    row(-0x1400, "MBEDTLS_ERR_PEM_FEATURE_UNAVAILABLE", Kind::UNSUPPORTED,
        "the PEM is encrypted in a way that was not built in; decrypt it before, or build it in")
        .prints(&[(STRERROR, "PEM - Unavailable feature, e.g. hashing/encryption combination")]),
    row(-0x1380, "MBEDTLS_ERR_PEM_PASSWORD_MISMATCH", Kind::UNAUTHENTICATED,
        "the password does not open the PEM; correct it")
        .prints(&[(STRERROR, "PEM - Given private key password does not allow for correct decryption")]),
    row(-0x1300, "MBEDTLS_ERR_PEM_PASSWORD_REQUIRED", Kind::UNAUTHENTICATED,
        "the PEM is encrypted and no password came; give it")
        .prints(&[(STRERROR, "PEM - Private key password can't be empty")]),
    row(-0x1280, "MBEDTLS_ERR_PEM_UNKNOWN_ENC_ALG", Kind::UNSUPPORTED,
        "the PEM is encrypted by a cipher that is not known; convert it with openssl pkey")
        .prints(&[(STRERROR, "PEM - Unsupported key encryption algorithm")]),
    row(-0x1200, "MBEDTLS_ERR_PEM_INVALID_ENC_IV", Kind::INVALID_ARGUMENT,
        "the head of the encrypted PEM is not in hexadecimal; export the key again")
        .prints(&[(STRERROR, "PEM - RSA IV is not in hex-format")]),
    row(-0x1180, "MBEDTLS_ERR_PEM_ALLOC_FAILED", Kind::EXHAUSTED,
        "memory ran out for a PEM; free some, or pass DER, which is smaller")
        .errno(Errno::ENOMEM).prints(&[(STRERROR, "PEM - Failed to allocate memory")]),
    row(-0x1100, "MBEDTLS_ERR_PEM_INVALID_DATA", Kind::INVALID_ARGUMENT,
        "the text between the lines of the PEM is no Base64; copy it again, line ends included")
        .advice(Advice::FIX_CONFIG).prints(&[(STRERROR, "PEM - PEM string is not as expected")]),
    row(-0x1080, "MBEDTLS_ERR_PEM_NO_HEADER_FOOTER_PRESENT", Kind::INVALID_ARGUMENT,
        "there is no BEGIN or END line; pass the whole PEM, line ends and the NUL at its end included")
        .advice(Advice::FIX_CONFIG).prints(&[(STRERROR, "PEM - No PEM header or footer found")]),
    row(-0x99, "PSA_ERROR_DATA_INVALID", Kind::CORRUPT,
        "stored data is not what it should be; restore it, or make the key again"),
    row(-0x98, "PSA_ERROR_DATA_CORRUPT", Kind::CORRUPT, "stored data was changed; restore it, or make the key again"),
    row(-0x97, "PSA_ERROR_CORRUPTION_DETECTED", Kind::INTERNAL,
        "memory or the hardware was tampered with, or the library has a fault; reset the device, and look into it")
        .severity(Severity::FATAL).aliases(&["PSA_ERROR_TAMPERING_DETECTED"]),
    row(-0x96, "PSA_ERROR_INVALID_PADDING", Kind::CORRUPT,
        "the padding of what was decrypted is wrong; check key and data")
        .severity(Severity::ERROR),
    row(-0x95, "PSA_ERROR_INVALID_SIGNATURE", Kind::CORRUPT,
        "a signature, a MAC or a tag does not match; do not trust the data, and check the key")
        .severity(Severity::ERROR),
    row(-0x94, "PSA_ERROR_INSUFFICIENT_ENTROPY", Kind::EXHAUSTED,
        "there are not enough random bytes; wait for the source, or give it a seed"),
    row(-0x93, "PSA_ERROR_HARDWARE_FAILURE", Kind::INTERNAL,
        "the cryptographic hardware failed; reset it, and read back"),
    row(-0x92, "PSA_ERROR_STORAGE_FAILURE", Kind::IO,
        "the store of keys failed, and a key may be stored in part; look which keys are there"),
    row(-0x91, "PSA_ERROR_COMMUNICATION_FAILURE", Kind::CONNECTION_LOST,
        "the link to the secure element failed, and the operation may be done; look before repeating it")
        .advice(Advice::STOP).lost(Lost::NOTHING),
    row(-0x90, "PSA_ERROR_SERVICE_FAILURE", Kind::INTERNAL,
        "the secure service failed; look into its log, and read back"),
    row(-0x8F, "PSA_ERROR_INSUFFICIENT_DATA", Kind::OUT_OF_RANGE,
        "there is less data than was asked for; ask for what is there")
        .aliases(&["PSA_ERROR_INSUFFICIENT_CAPACITY"]),
    row(-0x8E, "PSA_ERROR_INSUFFICIENT_STORAGE", Kind::EXHAUSTED,
        "the store of keys is full; destroy some that nobody needs")
        .errno(Errno::ENOSPC),
    row(-0x8D, "PSA_ERROR_INSUFFICIENT_MEMORY", Kind::EXHAUSTED,
        "memory ran out for cryptography or TLS; free some, then call again")
        .effect(Effect::MAYBE_APPLIED).errno(Errno::ENOMEM),
    row(-0x8C, "PSA_ERROR_DOES_NOT_EXIST", Kind::NOT_FOUND,
        "there is no such key or item; create it, or correct its id")
        .aliases(&["PSA_ERROR_EMPTY_SLOT"]),
    row(-0x8B, "PSA_ERROR_ALREADY_EXISTS", Kind::ALREADY_EXISTS,
        "a key or item with this id exists, after a repeat perhaps your own; compare it, or take another id")
        .aliases(&["PSA_ERROR_OCCUPIED_SLOT"]),
    row(-0x8A, "PSA_ERROR_BUFFER_TOO_SMALL", Kind::MISUSE, "the buffer for the result is too small; enlarge it"),
    row(-0x89, "PSA_ERROR_BAD_STATE", Kind::MISUSE,
        "the call came out of order, or psa_crypto_init was not called; call that first"),
    row(-0x88, "PSA_ERROR_INVALID_HANDLE", Kind::MISUSE, "the key handle or id is not valid; pass one that is open"),
    row(-0x87, "PSA_ERROR_INVALID_ARGUMENT", Kind::MISUSE,
        "a parameter is not valid, for TLS of version 4 too; correct the call"),
    row(-0x86, "PSA_ERROR_NOT_SUPPORTED", Kind::UNSUPPORTED,
        "the operation or key is not supported, or was not built in; build it in, or take another"),
    row(-0x85, "PSA_ERROR_NOT_PERMITTED", Kind::PERMISSION_DENIED,
        "the policy of the key forbids this use; import it with that use allowed")
        .advice(Advice::FIX_REQUEST),
    row(-0x84, "PSA_ERROR_GENERIC_ERROR", Kind::UNKNOWN,
        "it failed for a reason that PSA does not tell; look into the log of the driver, and read back")
        .aliases(&["PSA_ERROR_UNKNOWN_ERROR"]),
    row(-0x7A, "MBEDTLS_ERR_CMAC_HW_ACCEL_FAILED", Kind::INTERNAL,
        "the accelerator for CMAC failed; read back, and reset the hardware")
        .effect(Effect::MAYBE_APPLIED).retired().prints(&[(STRERROR, "CMAC - CMAC hardware accelerator failed")]),
    row(-0x76, "MBEDTLS_ERR_SHA3_BAD_INPUT_DATA", Kind::MISUSE,
        "SHA-3 was called with a wrong parameter; correct the call")
        .prints(&[(STRERROR, "SHA3 - SHA-3 input data was malformed")]),
    row(-0x75, "MBEDTLS_ERR_SHA512_BAD_INPUT_DATA", Kind::MISUSE,
        "SHA-512 was called with a wrong parameter; correct the call")
        .prints(&[(STRERROR, "SHA512 - SHA-512 input data was malformed")]),
    row(-0x74, "MBEDTLS_ERR_SHA256_BAD_INPUT_DATA", Kind::MISUSE,
        "SHA-256 was called with a wrong parameter; correct the call")
        .prints(&[(STRERROR, "SHA256 - SHA-256 input data was malformed")]),
    row(-0x73, "MBEDTLS_ERR_SHA1_BAD_INPUT_DATA", Kind::MISUSE,
        "SHA-1 was called with a wrong parameter; correct the call")
        .prints(&[(STRERROR, "SHA1 - SHA-1 input data was malformed")]),
    row(-0x72, "MBEDTLS_ERR_PLATFORM_FEATURE_UNSUPPORTED", Kind::UNSUPPORTED,
        "the platform has no such feature; do without, or build it in")
        .prints(&[(STRERROR, "PLATFORM - The requested feature is not supported by the platform")]),
    row(-0x70, "MBEDTLS_ERR_PLATFORM_HW_ACCEL_FAILED", Kind::INTERNAL,
        "an accelerator of the platform failed; read back, and reset the hardware")
        .prints(&[(STRERROR, "PLATFORM - Hardware accelerator failed")]),
    row(-0x6E, "MBEDTLS_ERR_ERROR_CORRUPTION_DETECTED", Kind::INTERNAL,
        "the library found itself in a state that cannot be; read back, and report it")
        .severity(Severity::FATAL).prints(&[(STRERROR, "ERROR - This is a bug in the library")]),
    row(-0x6C, "MBEDTLS_ERR_ASN1_BUF_TOO_SMALL", Kind::MISUSE,
        "the buffer to write ASN.1 into is too small; enlarge it")
        .prints(&[(STRERROR, "ASN1 - Buffer too small when writing ASN.1 data structure")]),
    row(-0x6A, "MBEDTLS_ERR_ASN1_ALLOC_FAILED", Kind::EXHAUSTED,
        "memory ran out for ASN.1; free some, then parse again")
        .errno(Errno::ENOMEM).prints(&[(STRERROR, "ASN1 - Memory allocation failed")]),
    row(-0x68, "MBEDTLS_ERR_ASN1_INVALID_DATA", Kind::INVALID_ARGUMENT,
        "a value of ASN.1 is not valid; make the certificate or key again")
        .advice(Advice::FIX_CONFIG).prints(&[(STRERROR, "ASN1 - Data is invalid")]),
    row(-0x66, "MBEDTLS_ERR_ASN1_LENGTH_MISMATCH", Kind::INVALID_ARGUMENT,
        "a length in ASN.1 is not that of its content; copy the certificate or key again")
        .advice(Advice::FIX_CONFIG).prints(&[(STRERROR, "ASN1 - Actual length differs from expected length")]),
    row(-0x64, "MBEDTLS_ERR_ASN1_INVALID_LENGTH", Kind::INVALID_ARGUMENT,
        "a length in ASN.1 cannot be read; copy the file again")
        .advice(Advice::FIX_CONFIG)
        .prints(&[(STRERROR, "ASN1 - Error when trying to determine the length or invalid length")]),
    row(-0x62, "MBEDTLS_ERR_ASN1_UNEXPECTED_TAG", Kind::INVALID_ARGUMENT,
        "ASN.1 holds another thing than expected; check that a certificate is passed where one is due, and a key where that is")
        .advice(Advice::FIX_CONFIG).prints(&[(STRERROR, "ASN1 - ASN1 tag was of an unexpected value")]),
    row(-0x60, "MBEDTLS_ERR_ASN1_OUT_OF_DATA", Kind::INVALID_ARGUMENT,
        "ASN.1 ends too early; pass all of the certificate or key")
        .advice(Advice::FIX_CONFIG).prints(&[(STRERROR, "ASN1 - Out of data when parsing an ASN1 data structure")]),
    row(-0x5E, "MBEDTLS_ERR_ARIA_INVALID_INPUT_LENGTH", Kind::MISUSE,
        "the data for ARIA has a wrong length; pass whole blocks")
        .prints(&[(STRERROR, "ARIA - Invalid data input length")]),
    row(-0x5C, "MBEDTLS_ERR_ARIA_BAD_INPUT_DATA", Kind::MISUSE,
        "ARIA was called with a wrong parameter; correct the call")
        .aliases(&["MBEDTLS_ERR_ARIA_INVALID_KEY_LENGTH"]).prints(&[(STRERROR, "ARIA - Bad input data")]),
    row(-0x5B, "MBEDTLS_ERR_POLY1305_HW_ACCEL_FAILED", Kind::INTERNAL,
        "the accelerator for Poly1305 failed; read back, and reset the hardware")
        .effect(Effect::MAYBE_APPLIED).retired()
        .prints(&[(STRERROR, "POLY1305 - Poly1305 hardware accelerator failed")]),
    row(-0x5A, "MBEDTLS_ERR_ARIA_FEATURE_UNAVAILABLE", Kind::UNSUPPORTED,
        "ARIA cannot do this here, as with this size of key; take another size")
        .retired().prints(&[(STRERROR, "ARIA - Feature not available. For example, an unsupported ARIA key size")]),
    row(-0x59, "MBEDTLS_ERR_POLY1305_FEATURE_UNAVAILABLE", Kind::UNSUPPORTED,
        "Poly1305 cannot do this here; do without, or build it in")
        .retired()
        .prints(&[(STRERROR, "POLY1305 - Feature not available. For example, s part of the API is not implemented")]),
    row(-0x58, "MBEDTLS_ERR_ARIA_HW_ACCEL_FAILED", Kind::INTERNAL,
        "the accelerator for ARIA failed; read back, and reset the hardware")
        .effect(Effect::MAYBE_APPLIED).retired().prints(&[(STRERROR, "ARIA - ARIA hardware accelerator failed")]),
    row(-0x57, "MBEDTLS_ERR_POLY1305_BAD_INPUT_DATA", Kind::MISUSE,
        "Poly1305 was called with a wrong parameter; correct the call")
        .prints(&[(STRERROR, "POLY1305 - Invalid input parameter(s)")]),
    row(-0x56, "MBEDTLS_ERR_CHACHAPOLY_AUTH_FAILED", Kind::CORRUPT,
        "the tag of ChaCha20-Poly1305 does not match; check key, nonce and data")
        .severity(Severity::ERROR)
        .prints(&[(STRERROR, "CHACHAPOLY - Authenticated decryption failed: data was not authentic")]),
    row(-0x55, "MBEDTLS_ERR_CHACHA20_HW_ACCEL_FAILED", Kind::INTERNAL,
        "the accelerator for ChaCha20 failed; read back, and reset the hardware")
        .effect(Effect::MAYBE_APPLIED).retired()
        .prints(&[(STRERROR, "CHACHA20 - Chacha20 hardware accelerator failed")]),
    row(-0x54, "MBEDTLS_ERR_CHACHAPOLY_BAD_STATE", Kind::MISUSE,
        "ChaCha20-Poly1305 was called out of order; start it first")
        .prints(&[(STRERROR, "CHACHAPOLY - The requested operation is not permitted in the current state")]),
    row(-0x53, "MBEDTLS_ERR_CHACHA20_FEATURE_UNAVAILABLE", Kind::UNSUPPORTED,
        "ChaCha20 cannot do this here; do without, or build it in")
        .retired()
        .prints(&[(STRERROR, "CHACHA20 - Feature not available. For example, s part of the API is not implemented")]),
    row(-0x52, "MBEDTLS_ERR_NET_UNKNOWN_HOST", Kind::NOT_FOUND,
        "the name of the host has no address; check the name, and that DNS is up")
        .origin(Origin::TRANSPORT).advice(Advice::BACKOFF)
        .prints(&[(STRERROR, "NET - Failed to get an IP address for the given hostname")]),
    row(-0x51, "MBEDTLS_ERR_CHACHA20_BAD_INPUT_DATA", Kind::MISUSE,
        "ChaCha20 was called with a wrong parameter; correct the call")
        .prints(&[(STRERROR, "CHACHA20 - Invalid input parameter(s)")]),
    mid(-0x50, "MBEDTLS_ERR_NET_CONN_RESET", Kind::CONNECTION_LOST,
        "the other end reset the connection; connect again, and read back what got no answer")
        .prints(&[(STRERROR, "NET - Connection was reset by peer")]),
    first(-0x50, "MBEDTLS_ERR_NET_CONN_RESET", Kind::CONNECTION_LOST,
        "the other end reset the connection within the handshake; check the port and its log, then connect again"),
    mid(-0x4E, "MBEDTLS_ERR_NET_SEND_FAILED", Kind::CONNECTION_LOST,
        "the socket failed while sending, and a part may have arrived; connect again, and read back")
        .prints(&[(STRERROR, "NET - Sending information through the socket failed")]),
    first(-0x4E, "MBEDTLS_ERR_NET_SEND_FAILED", Kind::CONNECTION_LOST,
        "the socket failed while the handshake was sent; connect again"),
    mid(-0x4C, "MBEDTLS_ERR_NET_RECV_FAILED", Kind::CONNECTION_LOST,
        "the socket failed while an answer was due; connect again, and read back what was sent")
        .prints(&[(STRERROR, "NET - Reading information from the socket failed")]),
    first(-0x4C, "MBEDTLS_ERR_NET_RECV_FAILED", Kind::CONNECTION_LOST,
        "the socket failed while the handshake was received; connect again; if it stays, check the signal, and that the port speaks TLS"),
    row(-0x4A, "MBEDTLS_ERR_NET_ACCEPT_FAILED", Kind::EXHAUSTED,
        "a client could not be let in, perhaps for want of sockets; close some, then wait for the next")
        .origin(Origin::TRANSPORT).prints(&[(STRERROR, "NET - Could not accept the incoming connection")]),
    row(-0x49, "MBEDTLS_ERR_NET_BAD_INPUT_DATA", Kind::MISUSE, "a call for sockets got a wrong parameter; correct it")
        .prints(&[(STRERROR, "NET - Input invalid")]),
    row(-0x48, "MBEDTLS_ERR_NET_LISTEN_FAILED", Kind::EXHAUSTED,
        "the socket does not listen; look whether another one does on this port")
        .advice(Advice::FIX_CONFIG).prints(&[(STRERROR, "NET - Could not listen on the socket")]),
    row(-0x47, "MBEDTLS_ERR_NET_POLL_FAILED", Kind::UNKNOWN,
        "waiting for the socket failed; look at errno, and read back")
        .prints(&[(STRERROR, "NET - Polling the net context failed")]),
    row(-0x46, "MBEDTLS_ERR_NET_BIND_FAILED", Kind::BUSY,
        "the port could not be taken, most often since another program has it; take another port, or end that program")
        .advice(Advice::FIX_CONFIG).errno(Errno::EADDRINUSE)
        .prints(&[(STRERROR, "NET - Binding of the socket failed")]),
    row(-0x45, "MBEDTLS_ERR_NET_INVALID_CONTEXT", Kind::CLOSED,
        "the socket is closed or was never open; connect first")
        .lost(Lost::HANDLE).prints(&[(STRERROR, "NET - The context is invalid, eg because it was free()ed")]),
    row(-0x44, "MBEDTLS_ERR_NET_CONNECT_FAILED", Kind::UNAVAILABLE,
        "no connection could be made; check address, port and network, and try again later")
        .origin(Origin::TRANSPORT).lost(Lost::LINK)
        .prints(&[(STRERROR, "NET - The connection to the given server / port failed")]),
    row(-0x43, "MBEDTLS_ERR_NET_BUFFER_TOO_SMALL", Kind::MISUSE, "the buffer for an address is too small; enlarge it")
        .prints(&[(STRERROR, "NET - Buffer is too small to hold the data")]),
    row(-0x42, "MBEDTLS_ERR_NET_SOCKET_FAILED", Kind::EXHAUSTED,
        "no socket could be opened; close some, or allow more")
        .prints(&[(STRERROR, "NET - Failed to open a socket")]),
    row(-0x40, "MBEDTLS_ERR_ENTROPY_NO_SOURCES_DEFINED", Kind::MISUSE,
        "no source of random bytes was added; add one before the seed is made")
        .prints(&[(STRERROR, "ENTROPY - No sources have been added to poll")]),
    row(-0x3F, "MBEDTLS_ERR_ENTROPY_FILE_IO_ERROR", Kind::IO,
        "the file with the seed could not be read or written; check path and rights")
        .effect(Effect::NOT_APPLIED).advice(Advice::FIX_CONFIG)
        .prints(&[(STRERROR, "ENTROPY - Read/write error in file")]),
    row(-0x3E, "MBEDTLS_ERR_ENTROPY_MAX_SOURCES", Kind::QUOTA_EXCEEDED,
        "there are as many sources of random bytes as the library takes; raise MBEDTLS_ENTROPY_MAX_SOURCES")
        .prints(&[(STRERROR, "ENTROPY - No more sources can be added")]),
    row(-0x3D, "MBEDTLS_ERR_ENTROPY_NO_STRONG_SOURCE", Kind::FAILED_PRECONDITION,
        "no source of random bytes is called strong; add the hardware generator")
        .advice(Advice::FIX_CONFIG).prints(&[(STRERROR, "ENTROPY - No strong sources have been added to poll")]),
    row(-0x3C, "MBEDTLS_ERR_ENTROPY_SOURCE_FAILED", Kind::INTERNAL,
        "a source of random bytes failed; check the hardware generator, as whether its clock is on")
        .effect(Effect::NOT_APPLIED).prints(&[(STRERROR, "ENTROPY - Critical entropy source failure")]),
    row(-0x3A, "MBEDTLS_ERR_CTR_DRBG_FILE_IO_ERROR", Kind::IO,
        "the seed of the CTR generator could not be read or written; check its file")
        .effect(Effect::NOT_APPLIED).advice(Advice::FIX_CONFIG)
        .prints(&[(STRERROR, "CTR_DRBG - Read or write error in file")]),
    row(-0x39, "MBEDTLS_ERR_SHA512_HW_ACCEL_FAILED", Kind::INTERNAL,
        "the accelerator for SHA-512 failed; read back, and reset the hardware")
        .effect(Effect::MAYBE_APPLIED).retired()
        .prints(&[(STRERROR, "SHA512 - SHA-512 hardware accelerator failed")]),
    row(-0x38, "MBEDTLS_ERR_CTR_DRBG_INPUT_TOO_BIG", Kind::TOO_LARGE,
        "the seed for the CTR generator is too long; pass less")
        .prints(&[(STRERROR, "CTR_DRBG - The input (entropy + additional data) is too large")]),
    row(-0x37, "MBEDTLS_ERR_SHA256_HW_ACCEL_FAILED", Kind::INTERNAL,
        "the accelerator for SHA-256 failed; read back, and reset the hardware")
        .effect(Effect::MAYBE_APPLIED).retired()
        .prints(&[(STRERROR, "SHA256 - SHA-256 hardware accelerator failed")]),
    row(-0x36, "MBEDTLS_ERR_CTR_DRBG_REQUEST_TOO_BIG", Kind::TOO_LARGE,
        "more random bytes were asked for than the CTR generator gives at once; ask in parts")
        .prints(&[(STRERROR, "CTR_DRBG - The requested random buffer length is too big")]),
    row(-0x35, "MBEDTLS_ERR_SHA1_HW_ACCEL_FAILED", Kind::INTERNAL,
        "the accelerator for SHA-1 failed; read back, and reset the hardware")
        .effect(Effect::MAYBE_APPLIED).retired().prints(&[(STRERROR, "SHA1 - SHA-1 hardware accelerator failed")]),
    row(-0x34, "MBEDTLS_ERR_CTR_DRBG_ENTROPY_SOURCE_FAILED", Kind::INTERNAL,
        "the CTR generator got no seed; check the source of random bytes")
        .effect(Effect::NOT_APPLIED).prints(&[(STRERROR, "CTR_DRBG - The entropy source failed")]),
    row(-0x33, "MBEDTLS_ERR_DES_HW_ACCEL_FAILED", Kind::INTERNAL,
        "the accelerator for DES failed; read back, and reset the hardware")
        .effect(Effect::MAYBE_APPLIED).retired().prints(&[(STRERROR, "DES - DES hardware accelerator failed")]),
    row(-0x32, "MBEDTLS_ERR_DES_INVALID_INPUT_LENGTH", Kind::MISUSE,
        "the data for DES has a wrong length; pass whole blocks")
        .prints(&[(STRERROR, "DES - The data input has an invalid length")]),
    row(-0x31, "MBEDTLS_ERR_RIPEMD160_HW_ACCEL_FAILED", Kind::INTERNAL,
        "the accelerator for RIPEMD-160 failed; reset the hardware, and read back")
        .effect(Effect::MAYBE_APPLIED).retired()
        .prints(&[(STRERROR, "RIPEMD160 - RIPEMD160 hardware accelerator failed")]),
    row(-0x30, "MBEDTLS_ERR_PADLOCK_DATA_MISALIGNED", Kind::MISUSE,
        "data for the PadLock of VIA is not aligned; align it to 16 bytes")
        .retired().prints(&[(STRERROR, "PADLOCK - Input data should be aligned")]),
    row(-0x2F, "MBEDTLS_ERR_MD5_HW_ACCEL_FAILED", Kind::INTERNAL,
        "the accelerator for MD5 failed; read back, and reset the hardware")
        .effect(Effect::MAYBE_APPLIED).retired().prints(&[(STRERROR, "MD5 - MD5 hardware accelerator failed")]),
    row(-0x2E, "MBEDTLS_ERR_OID_NOT_FOUND", Kind::UNSUPPORTED,
        "an object identifier is not known to the library; use a usual algorithm or field")
        .prints(&[(STRERROR, "OID - OID is not found")]),
    row(-0x2D, "MBEDTLS_ERR_MD4_HW_ACCEL_FAILED", Kind::INTERNAL,
        "the accelerator for MD4 failed; reset the hardware, and read back")
        .effect(Effect::MAYBE_APPLIED).retired().prints(&[(STRERROR, "MD4 - MD4 hardware accelerator failed")]),
    row(-0x2C, "MBEDTLS_ERR_BASE64_INVALID_CHARACTER", Kind::INVALID_ARGUMENT,
        "a character does not belong to Base64; copy the text again")
        .prints(&[(STRERROR, "BASE64 - Invalid character in input")]),
    row(-0x2B, "MBEDTLS_ERR_MD2_HW_ACCEL_FAILED", Kind::INTERNAL,
        "the accelerator for MD2 failed; reset the hardware, and read back")
        .effect(Effect::MAYBE_APPLIED).retired().prints(&[(STRERROR, "MD2 - MD2 hardware accelerator failed")]),
    row(-0x2A, "MBEDTLS_ERR_BASE64_BUFFER_TOO_SMALL", Kind::MISUSE, "the buffer for Base64 is too small; enlarge it")
        .prints(&[(STRERROR, "BASE64 - Output buffer too small")]),
    row(-0x29, "MBEDTLS_ERR_XTEA_HW_ACCEL_FAILED", Kind::INTERNAL,
        "the accelerator for XTEA failed; reset the hardware, and read back")
        .effect(Effect::MAYBE_APPLIED).retired().prints(&[(STRERROR, "XTEA - XTEA hardware accelerator failed")]),
    row(-0x28, "MBEDTLS_ERR_XTEA_INVALID_INPUT_LENGTH", Kind::MISUSE,
        "the data for XTEA has a wrong length; pass whole blocks")
        .retired().prints(&[(STRERROR, "XTEA - The data input has an invalid length")]),
    row(-0x27, "MBEDTLS_ERR_CAMELLIA_HW_ACCEL_FAILED", Kind::INTERNAL,
        "the accelerator for Camellia failed; reset the hardware, and read back")
        .effect(Effect::MAYBE_APPLIED).retired()
        .prints(&[(STRERROR, "CAMELLIA - Camellia hardware accelerator failed")]),
    row(-0x26, "MBEDTLS_ERR_CAMELLIA_INVALID_INPUT_LENGTH", Kind::MISUSE,
        "the data for Camellia has a wrong length; pass whole blocks")
        .prints(&[(STRERROR, "CAMELLIA - Invalid data input length")]),
    row(-0x25, "MBEDTLS_ERR_AES_HW_ACCEL_FAILED", Kind::INTERNAL,
        "the accelerator for AES failed; read back, and reset the hardware")
        .effect(Effect::MAYBE_APPLIED).retired().prints(&[(STRERROR, "AES - AES hardware accelerator failed")]),
    row(-0x24, "MBEDTLS_ERR_CAMELLIA_BAD_INPUT_DATA", Kind::MISUSE,
        "Camellia was called with a wrong parameter; correct the call")
        .aliases(&["MBEDTLS_ERR_CAMELLIA_INVALID_KEY_LENGTH"]).prints(&[(STRERROR, "CAMELLIA - Bad input data")]),
    row(-0x23, "MBEDTLS_ERR_AES_FEATURE_UNAVAILABLE", Kind::UNSUPPORTED,
        "AES cannot do this here, as with this size of key; take another size")
        .retired().prints(&[(STRERROR, "AES - Feature not available. For example, an unsupported AES key size")]),
    row(-0x22, "MBEDTLS_ERR_AES_INVALID_INPUT_LENGTH", Kind::MISUSE,
        "the data for AES has a wrong length; pass whole blocks")
        .prints(&[(STRERROR, "AES - Invalid data input length")]),
    row(-0x21, "MBEDTLS_ERR_AES_BAD_INPUT_DATA", Kind::MISUSE,
        "AES was called with a wrong parameter; correct the call")
        .prints(&[(STRERROR, "AES - Invalid input data")]),
    row(-0x20, "MBEDTLS_ERR_AES_INVALID_KEY_LENGTH", Kind::MISUSE,
        "the key for AES has a wrong length; pass 128, 192 or 256 bits")
        .prints(&[(STRERROR, "AES - Invalid key length")]),
    row(-0x1E, "MBEDTLS_ERR_THREADING_MUTEX_ERROR", Kind::INTERNAL,
        "a lock of the library failed; check how mutexes are set up for it, and read back")
        .prints(&[(STRERROR, "THREADING - Locking / unlocking / free failed with error code")]),
    row(-0x1C, "MBEDTLS_ERR_THREADING_BAD_INPUT_DATA", Kind::MISUSE,
        "a lock of the library was not set up; call mbedtls_threading_set_alt first")
        .prints(&[(STRERROR, "THREADING - Bad input parameters to function")]),
    row(-0x1A, "MBEDTLS_ERR_THREADING_FEATURE_UNAVAILABLE", Kind::UNSUPPORTED,
        "the library was built without locks; build them in")
        .retired().prints(&[(STRERROR, "THREADING - The selected feature is not available")]),
    row(-0x19, "MBEDTLS_ERR_LMS_BUFFER_TOO_SMALL", Kind::MISUSE, "a buffer for LMS is too small; enlarge it")
        .prints(&[(STRERROR, "LMS - Input/output buffer is too small to contain requited data")]),
    row(-0x19, "MBEDTLS_ERR_ARC4_HW_ACCEL_FAILED", Kind::INTERNAL,
        "the accelerator for ARC4 failed; reset the hardware, and read back")
        .effect(Effect::MAYBE_APPLIED).context(VERSION_2).aliases(&["MBEDTLS_ERR_ARC4_HW_ACCEL_FAILED"])
        .prints(&[(STRERROR, "ARC4 - ARC4 hardware accelerator failed")]),
    row(-0x18, "MBEDTLS_ERR_BLOWFISH_INVALID_INPUT_LENGTH", Kind::MISUSE,
        "the data for Blowfish has a wrong length; pass whole blocks")
        .retired().prints(&[(STRERROR, "BLOWFISH - Invalid data input length")]),
    row(-0x17, "MBEDTLS_ERR_LMS_ALLOC_FAILED", Kind::EXHAUSTED,
        "memory ran out for a key of LMS; free some, then call again")
        .errno(Errno::ENOMEM).prints(&[(STRERROR, "LMS - LMS failed to allocate space for a private key")]),
    row(-0x17, "MBEDTLS_ERR_BLOWFISH_HW_ACCEL_FAILED", Kind::INTERNAL,
        "the accelerator for Blowfish failed; reset the hardware, and read back")
        .effect(Effect::MAYBE_APPLIED).context(VERSION_2).aliases(&["MBEDTLS_ERR_BLOWFISH_HW_ACCEL_FAILED"])
        .prints(&[(STRERROR, "BLOWFISH - Blowfish hardware accelerator failed")]),
    row(-0x16, "MBEDTLS_ERR_GCM_BUFFER_TOO_SMALL", Kind::MISUSE, "a buffer for GCM is too small; enlarge it")
        .prints(&[(STRERROR, "GCM - An output buffer is too small")]),
    row(-0x16, "MBEDTLS_ERR_BLOWFISH_BAD_INPUT_DATA", Kind::MISUSE,
        "Blowfish was called with a wrong parameter; correct the call")
        .context(VERSION_2)
        .aliases(&["MBEDTLS_ERR_BLOWFISH_BAD_INPUT_DATA", "MBEDTLS_ERR_BLOWFISH_INVALID_KEY_LENGTH"])
        .prints(&[(STRERROR, "BLOWFISH - Bad input data")]),
    row(-0x15, "MBEDTLS_ERR_LMS_VERIFY_FAILED", Kind::CORRUPT,
        "a signature by LMS does not match; check the key and the data")
        .severity(Severity::ERROR).prints(&[(STRERROR, "LMS - LMS signature verification failed")]),
    row(-0x14, "MBEDTLS_ERR_GCM_BAD_INPUT", Kind::MISUSE, "GCM was called with a wrong parameter; correct the call")
        .prints(&[(STRERROR, "GCM - Bad input parameters to function")]),
    row(-0x13, "MBEDTLS_ERR_LMS_OUT_OF_PRIVATE_KEYS", Kind::EXHAUSTED,
        "the key of LMS has signed as often as it can; make a new one")
        .advice(Advice::FIX_CONFIG)
        .prints(&[(STRERROR, "LMS - Specified LMS key has utilised all of its private keys")]),
    row(-0x13, "MBEDTLS_ERR_GCM_HW_ACCEL_FAILED", Kind::INTERNAL,
        "the accelerator for GCM failed; read back, and reset the hardware")
        .effect(Effect::MAYBE_APPLIED).context(VERSION_2).aliases(&["MBEDTLS_ERR_GCM_HW_ACCEL_FAILED"])
        .prints(&[(STRERROR, "GCM - GCM hardware accelerator failed")]),
    row(-0x12, "MBEDTLS_ERR_GCM_AUTH_FAILED", Kind::CORRUPT,
        "the tag of GCM does not match; check key, nonce and data")
        .severity(Severity::ERROR).prints(&[(STRERROR, "GCM - Authenticated decryption failed")]),
    row(-0x11, "MBEDTLS_ERR_LMS_BAD_INPUT_DATA", Kind::MISUSE,
        "LMS was called with a wrong parameter; correct the call")
        .prints(&[(STRERROR, "LMS - Bad data has been input to an LMS function")]),
    row(-0x11, "MBEDTLS_ERR_CCM_HW_ACCEL_FAILED", Kind::INTERNAL,
        "the accelerator for CCM failed; read back, and reset the hardware")
        .effect(Effect::MAYBE_APPLIED).context(VERSION_2).aliases(&["MBEDTLS_ERR_CCM_HW_ACCEL_FAILED"])
        .prints(&[(STRERROR, "CCM - CCM hardware accelerator failed")]),
    row(-0x10, "MBEDTLS_ERR_MPI_ALLOC_FAILED", Kind::EXHAUSTED,
        "memory ran out for a big number; free some, then call again")
        .effect(Effect::MAYBE_APPLIED).errno(Errno::ENOMEM)
        .prints(&[(STRERROR, "BIGNUM - Memory allocation failed")]),
    row(-0xF, "MBEDTLS_ERR_CCM_AUTH_FAILED", Kind::CORRUPT,
        "the tag of CCM does not match; check key, nonce and data")
        .severity(Severity::ERROR).prints(&[(STRERROR, "CCM - Authenticated decryption failed")]),
    row(-0xE, "MBEDTLS_ERR_MPI_NOT_ACCEPTABLE", Kind::INVALID_ARGUMENT,
        "a big number cannot be used here, as a composite where a prime is due; make the key again")
        .prints(&[(STRERROR, "BIGNUM - The input arguments are not acceptable")]),
    row(-0xD, "MBEDTLS_ERR_CCM_BAD_INPUT", Kind::MISUSE, "CCM was called with a wrong parameter; correct the call")
        .prints(&[(STRERROR, "CCM - Bad input parameters to the function")]),
    row(-0xC, "MBEDTLS_ERR_MPI_DIVISION_BY_ZERO", Kind::MISUSE,
        "a big number was divided by zero; correct the call, or the key")
        .prints(&[(STRERROR, "BIGNUM - The input argument for division is zero, which is not allowed")]),
    row(-0xB, "MBEDTLS_ERR_OID_BUF_TOO_SMALL", Kind::MISUSE,
        "the buffer for an object identifier is too small; enlarge it")
        .prints(&[(STRERROR, "OID - output buffer is too small")]),
    row(-0xA, "MBEDTLS_ERR_MPI_NEGATIVE_VALUE", Kind::MISUSE,
        "a big number is negative where it must not be; correct the call")
        .prints(&[(STRERROR, "BIGNUM - The input arguments are negative or result in illegal output")]),
    row(-0x9, "MBEDTLS_ERR_HMAC_DRBG_ENTROPY_SOURCE_FAILED", Kind::INTERNAL,
        "the HMAC generator got no seed; check the source of random bytes")
        .effect(Effect::NOT_APPLIED).prints(&[(STRERROR, "HMAC_DRBG - The entropy source failed")]),
    row(-0x8, "MBEDTLS_ERR_MPI_BUFFER_TOO_SMALL", Kind::MISUSE,
        "the buffer for a big number is too small; enlarge it")
        .prints(&[(STRERROR, "BIGNUM - The buffer is too small to write to")]),
    row(-0x7, "MBEDTLS_ERR_HMAC_DRBG_FILE_IO_ERROR", Kind::IO,
        "the seed of the HMAC generator could not be read or written; check its file")
        .effect(Effect::NOT_APPLIED).advice(Advice::FIX_CONFIG)
        .prints(&[(STRERROR, "HMAC_DRBG - Read/write error in file")]),
    row(-0x6, "MBEDTLS_ERR_MPI_INVALID_CHARACTER", Kind::INVALID_ARGUMENT,
        "a character is no digit of a big number; correct the text")
        .prints(&[(STRERROR, "BIGNUM - There is an invalid character in the digit string")]),
    row(-0x5, "MBEDTLS_ERR_HMAC_DRBG_INPUT_TOO_BIG", Kind::TOO_LARGE,
        "the seed for the HMAC generator is too long; pass less")
        .prints(&[(STRERROR, "HMAC_DRBG - Input too large (Entropy + additional)")]),
    row(-0x4, "MBEDTLS_ERR_MPI_BAD_INPUT_DATA", Kind::MISUSE,
        "a big number was used with a wrong parameter; correct the call")
        .prints(&[(STRERROR, "BIGNUM - Bad input parameters to function")]),
    row(-0x3, "MBEDTLS_ERR_HMAC_DRBG_REQUEST_TOO_BIG", Kind::TOO_LARGE,
        "more random bytes were asked for than the HMAC generator gives at once; ask in parts")
        .prints(&[(STRERROR, "HMAC_DRBG - Too many random requested in single call")]),
    row(-0x2, "MBEDTLS_ERR_MPI_FILE_IO_ERROR", Kind::IO,
        "a file with a big number could not be read or written; check path and rights")
        .effect(Effect::NOT_APPLIED).advice(Advice::FIX_REQUEST)
        .prints(&[(STRERROR, "BIGNUM - An error occurred while reading from or writing to a file")]),
    row(-0x1, "MBEDTLS_ERR_ERROR_GENERIC_ERROR", Kind::UNKNOWN,
        "it failed for a reason that mbedTLS does not tell, or a callback returned -1; look at errno and the debug log, and read back")
        .prints(&[(STRERROR, "ERROR - Generic error")]),
    row(0, "PSA_SUCCESS", Kind::OK, "nothing failed; nothing to do"),
];

pub(crate) const DOMAIN: Domain = Domain {
    number: 27,
    name: "mbedtls",
    system: "mbedtls",
    space: "numbers",
    doc: "mbedTLS and PSA: a code, or the sum of a high and a low one.",
    decl: DomainDecl {
        source: "mbedTLS 3.6.6, 4.1.0 and 2.28.9: include/mbedtls/*.h, psa/crypto_values.h",
        origin: Origin::CLIENT,
        rows: ROWS,
        primary: -0x80,
        contexts: CONTEXTS,
        ..DomainDecl::EMPTY
    },
};
