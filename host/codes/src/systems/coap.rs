//! CoAP: the code of an answer, `c.dd` as `100 * c + dd`, so that 4.04 is 404. On the wire it is a byte, `c << 5 | dd`:
//! libcoap has that in `COAP_RESPONSE_CODE_NOT_FOUND`, 0x84.
//!
//! A confirmable request is repeated by the library, four times within a minute and a half. A server that keeps no list of what it
//! has seen runs it again, and answers as to a second one: 4.04 to a delete, 4.09 and 4.12 to a change that is done. So these say
//! maybe applied; [`ONCE`] is for a request that was sent once.
//!
//! Worked example: a sensor sends `PUT /lamp` with `If-None-Match`. The answer 2.01 is lost, the library repeats, and the server says
//! 4.12: the lamp is there, by the first try. `coap:412`, maybe applied.
//!
//! An empty acknowledgement says that the request came, not what became of it. No answer at all is a time-out of the library: an
//! [`errno`](crate::errno::ETIMEDOUT).

use crate::rows::*;

contexts! {
    /// Context: of a request that was sent once, without an answer that was lost in between.
    ONCE = 1, "of a request sent once";
}

/// One that a repeated request can meet by its own first run.
#[track_caller]
const fn met(native: i32, name: &'static str, kind: Kind, message: &'static str) -> RowDecl {
    row(native, name, kind, message).effect(Effect::MAYBE_APPLIED)
}

/// The same, of a request that was sent once.
#[track_caller]
const fn once(native: i32, name: &'static str, kind: Kind, message: &'static str) -> RowDecl {
    row(native, name, kind, message).context(ONCE)
}

#[rustfmt::skip]
const ROWS: &[RowDecl] = &[
    row(201, "COAP_RESPONSE_CODE_CREATED", Kind::OK, "the resource was made; nothing to do"),
    row(202, "COAP_RESPONSE_CODE_DELETED", Kind::OK, "the resource is gone, or never was; nothing to do"),
    row(203, "COAP_RESPONSE_CODE_VALID", Kind::OK, "what you have is still valid; use it"),
    row(204, "COAP_RESPONSE_CODE_CHANGED", Kind::OK, "the resource was changed; nothing to do"),
    row(205, "COAP_RESPONSE_CODE_CONTENT", Kind::OK, "the answer has the content; read it"),
    row(231, "COAP_RESPONSE_CODE_CONTINUE", Kind::OK, "the block was taken; send the next"),
    row(400, "COAP_RESPONSE_CODE_BAD_REQUEST", Kind::INVALID_ARGUMENT, "the server cannot make sense of the request; compare its options and format with the documents; a gateway may want a new identity")
        .prints(&[(Client::LIBCOAP, "Bad Request")]),
    // With OSCORE also a security context that the server has forgotten.
    row(401, "COAP_RESPONSE_CODE_UNAUTHORIZED", Kind::UNAUTHENTICATED, "the server does not know who asks; give key and identity, with OSCORE a new context")
        .prints(&[(Client::LIBCOAP, "Unauthorized")]),
    row(402, "COAP_RESPONSE_CODE_BAD_OPTION", Kind::UNSUPPORTED, "the server does not know an option that it must not ignore; leave that out")
        .advice(Advice::FIX_REQUEST).prints(&[(Client::LIBCOAP, "Bad Option")]),
    row(403, "COAP_RESPONSE_CODE_FORBIDDEN", Kind::PERMISSION_DENIED, "the server does not allow it, whoever asks; change its rules").prints(&[(Client::LIBCOAP, "Forbidden")]),
    met(404, "COAP_RESPONSE_CODE_NOT_FOUND", Kind::NOT_FOUND, "there is no such resource, after a repeat perhaps by your own delete; see /.well-known/core")
        .prints(&[(Client::LIBCOAP, "Not Found")]),
    once(404, "COAP_RESPONSE_CODE_NOT_FOUND", Kind::NOT_FOUND, "there is no such resource; see /.well-known/core for what there is"),
    row(405, "COAP_RESPONSE_CODE_NOT_ALLOWED", Kind::UNSUPPORTED, "the resource does not know this method; use another").advice(Advice::FIX_REQUEST)
        .prints(&[(Client::LIBCOAP, "Method Not Allowed")]),
    row(406, "COAP_RESPONSE_CODE_NOT_ACCEPTABLE", Kind::UNSUPPORTED, "the server has no content in the format asked for; accept another")
        .advice(Advice::FIX_REQUEST).prints(&[(Client::LIBCOAP, "Not Acceptable")]),
    // Nothing is stored before the last block.
    row(408, "COAP_RESPONSE_CODE_INCOMPLETE", Kind::OUT_OF_SEQUENCE, "blocks of the request are missing, and it did not run; send it again from the first block")
        .advice(Advice::REDO).prints(&[(Client::LIBCOAP, "Request Entity Incomplete")]),
    met(409, "COAP_RESPONSE_CODE_CONFLICT", Kind::CONFLICT, "the state of the resource is against it, after a repeat perhaps by your own first run; read it, then decide")
        .prints(&[(Client::LIBCOAP, "Conflict")]),
    once(409, "COAP_RESPONSE_CODE_CONFLICT", Kind::CONFLICT, "the state of the resource is against it; read it, then send what fits"),
    met(412, "COAP_RESPONSE_CODE_PRECONDITION_FAILED", Kind::CONFLICT, "If-Match or If-None-Match does not hold, after a repeat perhaps by your own first run; read it, then decide")
        .prints(&[(Client::LIBCOAP, "Precondition Failed")]),
    once(412, "COAP_RESPONSE_CODE_PRECONDITION_FAILED", Kind::CONFLICT, "If-Match or If-None-Match does not hold; read the resource, then send it with the new tag"),
    row(413, "COAP_RESPONSE_CODE_REQUEST_TOO_LARGE", Kind::TOO_LARGE, "the content is too large for the server; send it in blocks of the size that the answer names")
        .prints(&[(Client::LIBCOAP, "Request Entity Too Large")]),
    row(415, "COAP_RESPONSE_CODE_UNSUPPORTED_CONTENT_FORMAT", Kind::UNSUPPORTED, "the server does not read this format; send another")
        .advice(Advice::FIX_REQUEST).prints(&[(Client::LIBCOAP, "Unsupported Content-Format")]),
    row(422, "COAP_RESPONSE_CODE_UNPROCESSABLE", Kind::INVALID_ARGUMENT, "the content can be read and makes no sense there; correct it")
        .prints(&[(Client::LIBCOAP, "Unprocessable")]),
    row(429, "COAP_RESPONSE_CODE_TOO_MANY_REQUESTS", Kind::THROTTLED, "the server gets too many requests; wait for the seconds of Max-Age, then send it again")
        .prints(&[(Client::LIBCOAP, "Too Many Requests")]),
    row(500, "COAP_RESPONSE_CODE_INTERNAL_ERROR", Kind::INTERNAL, "the server failed, perhaps after it had changed something; read back")
        .prints(&[(Client::LIBCOAP, "Internal Server Error")]),
    row(501, "COAP_RESPONSE_CODE_NOT_IMPLEMENTED", Kind::UNSUPPORTED, "the server does not know this method at all; use another").prints(&[(Client::LIBCOAP, "Not Implemented")]),
    row(502, "COAP_RESPONSE_CODE_BAD_GATEWAY", Kind::PROTOCOL, "the proxy cannot read the answer of the device, which may have done it; read back")
        .prints(&[(Client::LIBCOAP, "Bad Gateway")]),
    row(503, "COAP_RESPONSE_CODE_SERVICE_UNAVAILABLE", Kind::UNAVAILABLE, "the server does not serve now; wait for the seconds of Max-Age, then send it again")
        .prints(&[(Client::LIBCOAP, "Service Unavailable")]),
    row(504, "COAP_RESPONSE_CODE_GATEWAY_TIMEOUT", Kind::TIMEOUT, "the proxy got no answer from the device, which may have done it; read back")
        .prints(&[(Client::LIBCOAP, "Gateway Timeout")]),
    row(505, "COAP_RESPONSE_CODE_PROXYING_NOT_SUPPORTED", Kind::UNSUPPORTED, "the server passes nothing on; ask the device itself")
        .prints(&[(Client::LIBCOAP, "Proxying Not Supported")]),
    row(508, "COAP_RESPONSE_CODE_HOP_LIMIT_REACHED", Kind::FAILED_PRECONDITION, "the request went through too many proxies, perhaps in a ring; correct their addresses")
        .advice(Advice::FIX_CONFIG).prints(&[(Client::LIBCOAP, "Hop Limit Reached")]),
    row(701, "COAP_SIGNALING_CODE_CSM", Kind::OK, "over TCP the other side says what it can; nothing to do"),
    row(702, "COAP_SIGNALING_CODE_PING", Kind::OK, "over TCP the other side asks whether you are there; answer with 7.03"),
    row(703, "COAP_SIGNALING_CODE_PONG", Kind::OK, "over TCP the other side is there; nothing to do"),
    // What was sent is still answered.
    row(704, "COAP_SIGNALING_CODE_RELEASE", Kind::CONNECTION_LOST, "the other side will close the connection, after its answers; send new requests on another")
        .severity(Severity::INFO).lost(Lost::LINK).origin(Origin::TRANSPORT),
    row(705, "COAP_SIGNALING_CODE_ABORT", Kind::CONNECTION_LOST, "the other side closes the connection at once, and requests without an answer are in doubt; connect again, and read back")
        .lost(Lost::LINK).closes().origin(Origin::TRANSPORT),
];

/// An unlisted code answers by its class, as a status of HTTP does by its hundred.
const fn by_hundred(native: i32, _context: u16) -> Verdict {
    match native {
        100..=599 => status::class_of(native as u16),
        _ => Verdict::of(Kind::UNKNOWN).unlisted(),
    }
}

pub(crate) const DOMAIN: Domain = Domain {
    number: 36,
    name: "coap",
    system: "coap",
    space: "numbers",
    doc: "The code of an answer of CoAP: 4.04 is 404.",
    decl: DomainDecl {
        source: "RFC 7252, 7959, 8132, 8323, 8768, 9177; coap3/pdu.h 4.3.1",
        origin: Origin::SERVER,
        rows: ROWS,
        fallback: by_hundred,
        span: 100..=599,
        contexts: CONTEXTS,
        ..DomainDecl::EMPTY
    },
};
