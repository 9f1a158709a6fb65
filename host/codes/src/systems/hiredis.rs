//! hiredis: `err` of a `redisContext`, after a call gave NULL. What the server itself refuses is a reply of type
//! `REDIS_REPLY_ERROR`, a code of [`redis`](crate::redis).
//!
//! After any of them the context is of no use: free it and connect again. A late answer would be taken for that of the next command.

use crate::rows::*;

contexts! {
    /// Context: from `redisConnect`, or of a command on what it gave then. Nothing was sent.
    CONNECT = 1, "from redisConnect";
}

/// The context is spent, and the command may have run.
#[track_caller]
const fn over(native: i32, name: &'static str, kind: Kind, message: &'static str) -> RowDecl {
    row(native, name, kind, message)
        .advice(Advice::RECONNECT)
        .effect(Effect::MAYBE_APPLIED)
        .lost(Lost::HANDLE)
        .origin(Origin::TRANSPORT)
}

#[rustfmt::skip]
const ROWS: &[RowDecl] = &[
    over(-1, "REDIS_ERR", Kind::UNKNOWN, "the call failed, and err of the context says why; read that")
        .advice(Advice::STOP).origin(Origin::CLIENT),
    row(0, "REDIS_OK", Kind::OK, "the call went well; whether the command did, the type of the reply says"),
    over(1, "REDIS_ERR_IO", Kind::CONNECTION_LOST, "the connection failed, and errno says how; free the context, connect again, and read back"),
    over(1, "REDIS_ERR_IO", Kind::UNAVAILABLE, "no server answers there, and nothing was sent; free the context and connect again later, or correct the address")
        .context(CONNECT).effect(Effect::NOT_APPLIED),
    // A name without an address, an option that is not there: before anything was sent.
    row(2, "REDIS_ERR_OTHER", Kind::UNKNOWN, "errstr says what it is, mostly a server name without an address; correct that")
        .effect(Effect::NOT_APPLIED).advice(Advice::BACKOFF).lost(Lost::HANDLE),
    over(3, "REDIS_ERR_EOF", Kind::CONNECTION_LOST, "the server closed the connection, and its log says why; free the context, connect again, and read back")
        .prints(&[(Client::HIREDIS, "Server closed the connection")]),
    over(4, "REDIS_ERR_PROTOCOL", Kind::PROTOCOL, "the answer cannot be read; check that the port is that of Redis, and free the context")
        .advice(Advice::STOP).prints(&[(Client::HIREDIS, "Protocol error, got {detail} as reply type byte")]),
    over(5, "REDIS_ERR_OOM", Kind::EXHAUSTED, "there is no memory for the answer; free some, then connect again and read back")
        .errno(Errno::ENOMEM).origin(Origin::CLIENT).prints(&[(Client::HIREDIS, "Out of memory")]),
    // Since 1.0. Before, it is IO with EAGAIN in errno.
    over(6, "REDIS_ERR_TIMEOUT", Kind::TIMEOUT, "no answer came in time; free the context, connect again, and read back"),
    over(6, "REDIS_ERR_TIMEOUT", Kind::TIMEOUT, "no connection was made in time, and nothing was sent; free the context, and connect again later")
        .context(CONNECT).effect(Effect::NOT_APPLIED),
];

pub(crate) const DOMAIN: Domain = Domain {
    number: 38,
    name: "hiredis",
    system: "redis",
    space: "numbers",
    doc: "What hiredis has in `err` after a call that gave nothing.",
    decl: DomainDecl {
        source: "hiredis/read.h 0.14.1, and of 1.4",
        origin: Origin::CLIENT,
        rows: ROWS,
        contexts: CONTEXTS,
        ..DomainDecl::EMPTY
    },
};
