//! lwIP: what its functions return and its callbacks are given, an `err_t`.
//!
//! Version 1, which many ESP8266 and older boards have, numbers the codes from -9 on otherwise: [`LWIP_1`]. Its -11 is a
//! reset; that of version 2 says "not connected".
//!
//! Worked example: a board calls `tcp_write()` in a loop, and the fourth call returns -1. The send buffer is full, nothing of
//! this call is queued, and the three before are: `lwip:-1`, throttled. It goes on in the `sent` callback. Then the error
//! callback comes with -14: the peer reset the connection, and what no `sent` callback has told of is in doubt. The `pcb` is
//! freed by then; a call with it breaks the heap.
//!
//! The socket functions return -1 and have the fault in `errno`, with the numbers of newlib: `errno` 118 on an ESP32 is
//! [`EHOSTUNREACH`](crate::errno::EHOSTUNREACH), see [`Platform::NEWLIB`](crate::errno::Platform::NEWLIB).

use crate::rows::*;

contexts! {
    /// Context: from lwIP 1, whose numbers from -9 on mean something else.
    LWIP_1 = 1, "from lwIP 1";
    /// Context: of a connection that was not made yet. Nothing was sent.
    CONNECT = 2, "while it connects", signs ["tcp_connect", "netconn_connect", "lwip_connect", "failed to connect"];
}

const STRERR: Client = Client::LWIP;

/// The connection is gone, and what was written to it is in doubt.
#[track_caller]
const fn over(native: i32, name: &'static str, message: &'static str) -> RowDecl {
    row(native, name, Kind::CONNECTION_LOST, message).origin(Origin::TRANSPORT).lost(Lost::LINK)
}

/// A code of lwIP 1, with the verdict that its name has in lwIP 2.
#[track_caller]
const fn one(native: i32, now: RowDecl, message: &'static str) -> RowDecl {
    RowDecl { native, message, context: LWIP_1, aliases: &[], prints: &[], at: row(native, "", Kind::OK, "").at, ..now }
}

const ISCONN: RowDecl = row(-10, "ERR_ISCONN", Kind::ALREADY_EXISTS, "this pcb is connected already; use it, or take a new one")
    .errno(Errno::EISCONN).prints(&[(STRERR, "Already connected.")]);
const CONN: RowDecl = row(-11, "ERR_CONN", Kind::CLOSED, "it is not connected, and nothing was sent; connect first")
    .lost(Lost::LINK).prints(&[(STRERR, "Not connected.")]);
// The driver may have sent some frames of a segment; lwIP sends that again by itself, as with any loss.
const IF: RowDecl = row(-12, "ERR_IF", Kind::IO, "the driver of the network interface failed; look whether the link is up, and read back")
    .advice(Advice::BACKOFF).origin(Origin::HOST).prints(&[(STRERR, "Low-level netif error.")]);
const ABRT: RowDecl = over(-13, "ERR_ABRT",
    "lwIP gave the connection up: no answer, no memory, or the address of its interface is gone; take a new pcb, connect, and read back")
    .errno(Errno::ECONNABORTED).prints(&[(STRERR, "Connection aborted.")]);
const RST: RowDecl = over(-14, "ERR_RST",
    "the peer reset the connection, or refused it; the pcb is freed: take a new one, connect, and read back")
    .prints(&[(STRERR, "Connection reset.")]);
const CLSD: RowDecl = over(-15, "ERR_CLSD", "the peer closed the connection; close your side, connect again, and read back")
    .prints(&[(STRERR, "Connection closed.")]);
const ARG: RowDecl = row(-16, "ERR_ARG", Kind::MISUSE, "an argument is not allowed in this call or state; correct the program")
    .errno(Errno::EINVAL).prints(&[(STRERR, "Illegal argument.")]);

#[rustfmt::skip]
const ROWS: &[RowDecl] = &[
    ARG,
    CLSD,
    one(-15, IF, "lwIP 1: the driver of the interface failed; look whether the link is up, and read back"),
    RST,
    one(-14, ARG, "lwIP 1: an argument is not allowed; correct the program"),
    row(-14, "ERR_RST", Kind::UNAVAILABLE, "nobody listens at this port; check address and port, then connect again with a new pcb")
        .context(CONNECT).errno(Errno::ECONNREFUSED).origin(Origin::TRANSPORT),
    ABRT,
    one(-13, CONN, "lwIP 1: it is not connected, and nothing was sent; connect first"),
    row(-13, "ERR_ABRT", Kind::TIMEOUT, "the peer did not answer, and nothing was sent; check address and link, then connect again with a new pcb")
        .context(CONNECT).effect(Effect::NOT_APPLIED).origin(Origin::TRANSPORT),
    IF,
    one(-12, CLSD, "lwIP 1: the peer closed the connection; close your side, connect again, and read back"),
    CONN,
    one(-11, RST, "lwIP 1: the peer reset the connection; take a new pcb, connect, and read back"),
    ISCONN,
    one(-10, ABRT, "lwIP 1: it gave the connection up; take a new pcb, connect, and read back"),
    row(-9, "ERR_ALREADY", Kind::BUSY, "a connect is under way already; wait for its outcome")
        .advice(Advice::STOP).severity(Severity::INFO).errno(Errno::EALREADY).prints(&[(STRERR, "Already connecting.")]),
    one(-9, ISCONN, "lwIP 1: this pcb is connected; use it, or take a new one"),
    row(-8, "ERR_USE", Kind::BUSY, "another pcb has this port, perhaps one that was just closed; wait, or take another port")
        .errno(Errno::EADDRINUSE).prints(&[(STRERR, "Address in use.")]),
    row(-7, "ERR_WOULDBLOCK", Kind::THROTTLED, "the call would wait, and nothing was taken; call again when the stack is ready")
        .prints(&[(STRERR, "Operation would block.")]),
    // dns_gethostbyname() and netconn_gethostbyname() say so of a name without an address.
    row(-6, "ERR_VAL", Kind::INVALID_ARGUMENT, "a value is not allowed, or a name has no address; correct it")
        .prints(&[(STRERR, "Illegal value.")]),
    // As EINPROGRESS of errno: to call again does not help.
    row(-5, "ERR_INPROGRESS", Kind::BUSY, "a connect or a DNS question has begun, which is no failure; wait for its callback")
        .advice(Advice::STOP).effect(Effect::MAYBE_APPLIED).severity(Severity::INFO).errno(Errno::EINPROGRESS).prints(&[(STRERR, "Operation in progress.")]),
    row(-4, "ERR_RTE", Kind::UNAVAILABLE, "no interface leads to this address, and nothing was sent; wait until the link is up and has an address")
        .errno(Errno::EHOSTUNREACH).origin(Origin::TRANSPORT).prints(&[(STRERR, "Routing problem.")]),
    // netconn_recv() with a timeout: the connection is as it was.
    row(-3, "ERR_TIMEOUT", Kind::TIMEOUT, "nothing came in time, and the connection stays; read again, and read back before repeating a write")
        .prints(&[(STRERR, "Timeout.")]),
    row(-2, "ERR_BUF", Kind::EXHAUSTED, "no buffer or no free port is left, and nothing was sent; free some, or enlarge PBUF_POOL_SIZE")
        .errno(Errno::ENOBUFS).prints(&[(STRERR, "Buffer error.")]),
    // tcp_write() says so of a full send buffer too, which is no shortage: it empties as the peer acknowledges.
    row(-1, "ERR_MEM", Kind::THROTTLED, "memory or the send buffer is full, and nothing of this call was taken; go on in the sent callback")
        .errno(Errno::ENOMEM).prints(&[(STRERR, "Out of memory error.")]),
    row(0, "ERR_OK", Kind::OK, "it is accepted; of tcp_write() the sent callback tells what the peer has"),
];

pub(crate) const DOMAIN: Domain = Domain {
    number: 32,
    name: "lwip",
    system: "lwip",
    space: "numbers",
    doc: "What lwIP returns, an `err_t`.",
    decl: DomainDecl {
        source: "lwip/err.h 2.1.3, 2.2.1, 1.4.1",
        origin: Origin::CLIENT,
        rows: ROWS,
        contexts: CONTEXTS,
        ..DomainDecl::EMPTY
    },
};
