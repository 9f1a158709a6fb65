//! memcached: what libmemcached returns, a `memcached_return_t`, which PHP, pylibmc and Ruby hand on. What the server answers in
//! the text protocol is the text of such a code. The binary protocol has numbers of its own: [`BINARY`].
//!
//! A cache forgets: that a key is missing is no failure, and a write that was applied may be gone a moment later. What counts or adds
//! is harmed by a second try: `incr`, `append`. Worked example: `incr hits 1` ends with 31 while the server stands still. It counts
//! when it goes on, and a second `incr` counts twice; `gets` and `cas` would see it.
//!
//! Trap: a `set` that is refused for its size, or for want of memory, deletes the value that was there.
//!
//! Trap: a `set` that is refused for its key or length leaves its value on the connection, and the server reads it as the next
//! command. From then on each answer is that of the request before: `get b` gives the value of `a`. Close the connection.

use crate::rows::*;

contexts! {
    /// Context: a status of the binary protocol.
    BINARY = 1, "as a status of the binary protocol";
    /// Context: no connection was made, and nothing was sent.
    CONNECT = 2, "while it connects", signs ["connection refused", "econnrefused"];
}

const LIB: Client = Client::new("memcached_strerror");

/// libmemcached: before anything was sent.
#[track_caller]
const fn own(native: i32, name: &'static str, kind: Kind, message: &'static str) -> RowDecl {
    row(native, name, kind, message).effect(Effect::NOT_APPLIED)
}

/// libmemcached closes the connection, and opens another one for the next request.
#[track_caller]
const fn link(native: i32, name: &'static str, kind: Kind, message: &'static str) -> RowDecl {
    row(native, name, kind, message)
        .advice(Advice::RECONNECT)
        .effect(Effect::MAYBE_APPLIED)
        .lost(Lost::LINK)
        .origin(Origin::TRANSPORT)
}

/// The server says so, and has changed nothing.
#[track_caller]
const fn server(native: i32, name: &'static str, kind: Kind, message: &'static str) -> RowDecl {
    own(native, name, kind, message).origin(Origin::SERVER)
}

/// The server says so after it has deleted the old value: it shall not outlive a newer one that did not fit.
#[track_caller]
const fn dropped(native: i32, name: &'static str, kind: Kind, message: &'static str) -> RowDecl {
    server(native, name, kind, message).effect(Effect::MAYBE_APPLIED)
}

// Only the first name of a number is found; so a status has its name as an alias too.
#[rustfmt::skip]
const ROWS: &[RowDecl] = &[
    row(0, "MEMCACHED_SUCCESS", Kind::OK, "the call went well; nothing to do"),
    row(0, "PROTOCOL_BINARY_RESPONSE_SUCCESS", Kind::OK, "the server has done it; nothing to do")
        .context(BINARY).aliases(&["PROTOCOL_BINARY_RESPONSE_SUCCESS"]),
    row(1, "MEMCACHED_FAILURE", Kind::UNKNOWN, "the call failed, and memcached_last_error_message() may say why; read that, and read back")
        .prints(&[(LIB, "FAILURE")]),
    server(1, "PROTOCOL_BINARY_RESPONSE_KEY_ENOENT", Kind::NOT_FOUND, "the key is not there, or no longer; store the value again")
        .context(BINARY).aliases(&["PROTOCOL_BINARY_RESPONSE_KEY_ENOENT"]).text("Not found"),
    own(2, "MEMCACHED_HOST_LOOKUP_FAILURE", Kind::UNAVAILABLE, "the name of the server has no address now; check the name and DNS, then try again")
        .prints(&[(LIB, "getaddrinfo() or getnameinfo() HOSTNAME LOOKUP FAILURE")]),
    server(2, "PROTOCOL_BINARY_RESPONSE_KEY_EEXISTS", Kind::CONFLICT, "the key is there, or was changed since it was read; read it again before you decide")
        .context(BINARY).aliases(&["PROTOCOL_BINARY_RESPONSE_KEY_EEXISTS"]).text("Data exists for key."),
    link(3, "MEMCACHED_CONNECTION_FAILURE", Kind::CONNECTION_LOST, "the server has closed the connection, or does not run; see whether it was restarted, and read back before you repeat what counts or adds")
        .prints(&[(LIB, "CONNECTION FAILURE")]),
    dropped(3, "PROTOCOL_BINARY_RESPONSE_E2BIG", Kind::TOO_LARGE, "the value is larger than the server takes, and the old one is deleted; make it smaller, or raise -I of the server")
        .context(BINARY).aliases(&["PROTOCOL_BINARY_RESPONSE_E2BIG"]).text("Too large."),
    own(3, "MEMCACHED_CONNECTION_FAILURE", Kind::UNAVAILABLE, "nobody listens there; start the server, or correct its address")
        .context(CONNECT).origin(Origin::TRANSPORT),
    own(4, "MEMCACHED_CONNECTION_BIND_FAILURE", Kind::UNAVAILABLE, "the local address could not be taken; check the addresses of this machine")
        .prints(&[(LIB, "CONNECTION BIND FAILURE")]).retired(),
    server(4, "PROTOCOL_BINARY_RESPONSE_EINVAL", Kind::INVALID_ARGUMENT, "the request is malformed, and the server may close the connection; correct key, lengths and extras")
        .context(BINARY).aliases(&["PROTOCOL_BINARY_RESPONSE_EINVAL"]).lost(Lost::LINK).text("Invalid arguments"),
    link(5, "MEMCACHED_WRITE_FAILURE", Kind::CONNECTION_LOST, "the request was not sent whole; send it again, after a look at what counts or adds")
        .prints(&[(LIB, "WRITE FAILURE")]),
    server(5, "PROTOCOL_BINARY_RESPONSE_NOT_STORED", Kind::FAILED_PRECONDITION, "append or prepend found no value; store one with add first")
        .context(BINARY).aliases(&["PROTOCOL_BINARY_RESPONSE_NOT_STORED"]).text("Not stored."),
    link(6, "MEMCACHED_READ_FAILURE", Kind::CONNECTION_LOST, "the answer could not be read; read back before you repeat what counts or adds")
        .prints(&[(LIB, "READ FAILURE")]),
    server(6, "PROTOCOL_BINARY_RESPONSE_DELTA_BADVAL", Kind::INVALID_ARGUMENT, "the value is no number that could be counted up; store it as digits, without a serializer")
        .context(BINARY).aliases(&["PROTOCOL_BINARY_RESPONSE_DELTA_BADVAL"]).text("Non-numeric server-side value for incr or decr"),
    // Also of a status of the binary protocol that the library has no code for, such as 4, 6 and 0x81.
    link(7, "MEMCACHED_UNKNOWN_READ_FAILURE", Kind::PROTOCOL, "the answer is none that the library knows; check that the port is that of memcached, and the key and value")
        .advice(Advice::STOP).prints(&[(LIB, "UNKNOWN READ FAILURE")]),
    link(8, "MEMCACHED_PROTOCOL_ERROR", Kind::PROTOCOL, "the answer does not follow the protocol; check that both ends speak the same, text or binary")
        .advice(Advice::STOP).prints(&[(LIB, "PROTOCOL ERROR")]),
    // Of a set its value is still to be read, and is read as the next command.
    server(9, "MEMCACHED_CLIENT_ERROR", Kind::INVALID_ARGUMENT, "the server refuses the command, and takes a value after it for the next one; close the connection with memcached_quit(), then correct the key: no spaces, 250 bytes at most")
        .lost(Lost::LINK).text("CLIENT_ERROR {reason}").prints(&[(LIB, "CLIENT ERROR")]),
    server(9, "MEMCACHED_CLIENT_ERROR", Kind::INVALID_ARGUMENT, "the value is no number, so it is not counted; store it as digits, without a serializer")
        .context(16).text("CLIENT_ERROR cannot increment or decrement non-numeric value"),
    server(9, "MEMCACHED_CLIENT_ERROR", Kind::UNAUTHENTICATED, "the server wants a login first; send user and password as the value of a first set, as its file for -Y has them")
        .context(17).text("CLIENT_ERROR unauthenticated"),
    server(9, "MEMCACHED_CLIENT_ERROR", Kind::UNAUTHENTICATED, "user or password are not those in the server's file; correct them")
        .context(18).text("CLIENT_ERROR authentication failure"),
    server(10, "MEMCACHED_SERVER_ERROR", Kind::INTERNAL, "the server could not do it, and says why; read that, and read back")
        .effect(Effect::MAYBE_APPLIED).text("SERVER_ERROR {reason}").prints(&[(LIB, "SERVER ERROR")]),
    server(11, "MEMCACHED_ERROR", Kind::UNSUPPORTED, "the server does not know the command, or an earlier value was taken for one; close the connection, and see which version the server has")
        .lost(Lost::LINK).text("ERROR").aliases(&["MEMCACHED_CONNECTION_SOCKET_CREATE_FAILURE"]).prints(&[(LIB, "ERROR was returned by server")]),
    server(11, "MEMCACHED_ERROR", Kind::THROTTLED, "the server has as many connections as it may; use fewer, or raise -c of the server")
        .context(16).text("ERROR Too many open connections").lost(Lost::LINK).closes(),
    server(12, "MEMCACHED_DATA_EXISTS", Kind::CONFLICT, "another client changed the value since it was read; read it with its cas again, then write")
        .text("EXISTS").prints(&[(LIB, "CONNECTION DATA EXISTS")]),
    server(13, "MEMCACHED_DATA_DOES_NOT_EXIST", Kind::NOT_FOUND, "there is no such value; store it first")
        .prints(&[(LIB, "CONNECTION DATA DOES NOT EXIST")]),
    server(14, "MEMCACHED_NOTSTORED", Kind::FAILED_PRECONDITION, "add found a value there, or replace, append or prepend found none; take that for the answer: who has a lock by add has not got it")
        .severity(Severity::INFO).text("NOT_STORED").prints(&[(LIB, "NOT STORED")]),
    row(15, "MEMCACHED_STORED", Kind::OK, "the value is stored; nothing to do").text("STORED").prints(&[(LIB, "STORED")]),
    server(16, "MEMCACHED_NOTFOUND", Kind::NOT_FOUND, "the cache has no such key, or no longer; compute the value, and store it")
        .severity(Severity::INFO).text("NOT_FOUND").prints(&[(LIB, "NOT FOUND")]),
    // Also of the server, in the binary protocol: 0x82.
    dropped(17, "MEMCACHED_MEMORY_ALLOCATION_FAILURE", Kind::EXHAUSTED, "the program has no memory left, or in the binary protocol the server has none for the value; free some, and try later")
        .errno(Errno::ENOMEM).prints(&[(LIB, "MEMORY ALLOCATION FAILURE")]),
    link(18, "MEMCACHED_PARTIAL_READ", Kind::CONNECTION_LOST, "the answer ended early; ask again")
        .prints(&[(LIB, "PARTIAL READ")]),
    row(19, "MEMCACHED_SOME_ERRORS", Kind::UNKNOWN, "some of several keys or servers failed; take those that are missing for not found, and read back what was written")
        .advice(Advice::BACKOFF).prints(&[(LIB, "SOME ERRORS WERE REPORTED")]),
    own(20, "MEMCACHED_NO_SERVERS", Kind::MISUSE, "the client was given no server; add one before the first request")
        .advice(Advice::FIX_CONFIG).prints(&[(LIB, "NO SERVERS DEFINED")]),
    row(21, "MEMCACHED_END", Kind::OK, "there are no more values; nothing to do").text("END").prints(&[(LIB, "SERVER END")]),
    row(22, "MEMCACHED_DELETED", Kind::OK, "the value is deleted; nothing to do").text("DELETED").prints(&[(LIB, "SERVER DELETE")]),
    row(23, "MEMCACHED_VALUE", Kind::OK, "a value follows; read it").prints(&[(LIB, "SERVER VALUE")]),
    row(24, "MEMCACHED_STAT", Kind::OK, "a figure of the server follows; read it").prints(&[(LIB, "STAT VALUE")]),
    row(25, "MEMCACHED_ITEM", Kind::OK, "an item follows; read it").prints(&[(LIB, "ITEM VALUE")]),
    link(26, "MEMCACHED_ERRNO", Kind::CONNECTION_LOST, "a call of the system failed, mostly since the server was restarted, and errno says how; send it again, after a look at what counts or adds")
        .prints(&[(LIB, "SYSTEM ERROR")]),
    own(27, "MEMCACHED_FAIL_UNIX_SOCKET", Kind::INVALID_ARGUMENT, "the path of the socket is too long; take a shorter one")
        .prints(&[(LIB, "COULD NOT OPEN UNIX SOCKET")]),
    own(28, "MEMCACHED_NOT_SUPPORTED", Kind::UNSUPPORTED, "this cannot be done with the settings of the client, such as UDP or encryption; change them")
        .prints(&[(LIB, "ACTION NOT SUPPORTED")]),
    own(29, "MEMCACHED_NO_KEY_PROVIDED", Kind::INVALID_ARGUMENT, "the key is empty; give one")
        .prints(&[(LIB, "A KEY LENGTH OF ZERO WAS PROVIDED")]).retired(),
    own(30, "MEMCACHED_FETCH_NOTFINISHED", Kind::FAILED_PRECONDITION, "values of an earlier request are still to be fetched; fetch them to the end first")
        .prints(&[(LIB, "FETCH WAS NOT COMPLETED")]),
    // Also while it connects; which of both, the number does not say.
    row(31, "MEMCACHED_TIMEOUT", Kind::TIMEOUT, "no answer came in time, and the server may do it yet; read back before you repeat what counts or adds")
        .origin(Origin::TRANSPORT).prints(&[(LIB, "A TIMEOUT OCCURRED")]),
    row(32, "MEMCACHED_BUFFERED", Kind::OK, "the request waits in the client, and may still fail; memcached_flush_buffers() sends it")
        .prints(&[(LIB, "ACTION QUEUED")]),
    server(32, "PROTOCOL_BINARY_RESPONSE_AUTH_ERROR", Kind::UNAUTHENTICATED, "the login failed; correct user and password, and the way to log in")
        .context(BINARY).aliases(&["PROTOCOL_BINARY_RESPONSE_AUTH_ERROR"]).text("Auth failure."),
    own(33, "MEMCACHED_BAD_KEY_PROVIDED", Kind::INVALID_ARGUMENT, "the key is empty, longer than 250 bytes, or has a space or control character; hash it")
        .prints(&[(LIB, "A BAD KEY WAS PROVIDED/CHARACTERS OUT OF RANGE")]),
    row(33, "PROTOCOL_BINARY_RESPONSE_AUTH_CONTINUE", Kind::OK, "the login wants another step; take it")
        .context(BINARY).aliases(&["PROTOCOL_BINARY_RESPONSE_AUTH_CONTINUE"]),
    own(34, "MEMCACHED_INVALID_HOST_PROTOCOL", Kind::MISUSE, "one client has servers of UDP and of TCP; make one for each")
        .prints(&[(LIB, "THE HOST TRANSPORT PROTOCOL DOES NOT MATCH THAT OF THE CLIENT")]),
    own(35, "MEMCACHED_SERVER_MARKED_DEAD", Kind::UNAVAILABLE, "the server failed too often, and the client leaves it out for a time; see why it failed first")
        .prints(&[(LIB, "SERVER IS MARKED DEAD")]),
    own(36, "MEMCACHED_UNKNOWN_STAT_KEY", Kind::INVALID_ARGUMENT, "there is no such figure; correct its name")
        .prints(&[(LIB, "ENCOUNTERED AN UNKNOWN STAT KEY")]),
    dropped(37, "MEMCACHED_E2BIG", Kind::TOO_LARGE, "the value is larger than the server takes, 1 MB by default, and the old one is deleted; make it smaller, or raise -I of the server")
        .text("SERVER_ERROR object too large for cache").prints(&[(LIB, "ITEM TOO BIG")]),
    own(38, "MEMCACHED_INVALID_ARGUMENTS", Kind::INVALID_ARGUMENT, "an argument of the call is wrong; correct it")
        .prints(&[(LIB, "INVALID ARGUMENTS")]),
    link(39, "MEMCACHED_KEY_TOO_BIG", Kind::PROTOCOL, "the server sent a key that is too long; check that the port is that of memcached")
        .advice(Advice::STOP).prints(&[(LIB, "KEY RETURNED FROM SERVER WAS TOO LARGE")]),
    own(40, "MEMCACHED_AUTH_PROBLEM", Kind::UNAUTHENTICATED, "the login could not be sent, mostly for want of a mechanism; install the modules of libsasl2, and use the binary protocol")
        .prints(&[(LIB, "FAILED TO SEND AUTHENTICATION TO SERVER")]),
    server(41, "MEMCACHED_AUTH_FAILURE", Kind::UNAUTHENTICATED, "user or password are wrong; correct them")
        .prints(&[(LIB, "AUTHENTICATION FAILURE")]),
    row(42, "MEMCACHED_AUTH_CONTINUE", Kind::OK, "the server wants another step of the login; the library takes it").prints(&[(LIB, "CONTINUE AUTHENTICATION")]),
    own(43, "MEMCACHED_PARSE_ERROR", Kind::INVALID_ARGUMENT, "the text with the settings cannot be read; correct it, as in --SERVER=host:port")
        .prints(&[(LIB, "ERROR OCCURED WHILE PARSING")]),
    own(44, "MEMCACHED_PARSE_USER_ERROR", Kind::INVALID_ARGUMENT, "the text with the settings has an ERROR in it, which ends there; take it out")
        .prints(&[(LIB, "USER INITIATED ERROR OCCURED WHILE PARSING")]),
    own(45, "MEMCACHED_DEPRECATED", Kind::UNSUPPORTED, "the library no longer has this function; use the one that its manual names")
        .prints(&[(LIB, "DEPRECATED")]),
    link(46, "MEMCACHED_IN_PROGRESS", Kind::CONNECTION_LOST, "the value did not come whole; ask again")
        .prints(&[(LIB, "OPERATION IN PROCESS")]),
    own(47, "MEMCACHED_SERVER_TEMPORARILY_DISABLED", Kind::UNAVAILABLE, "the server failed a moment ago, and the client does not try it for retry_timeout, 2 s; go on without the cache, and see why it failed first")
        .prints(&[(LIB, "SERVER HAS FAILED AND IS DISABLED UNTIL TIMED RETRY")]),
    dropped(48, "MEMCACHED_SERVER_MEMORY_ALLOCATION_FAILURE", Kind::EXHAUSTED, "the server found no room for the value, and the old one is deleted; try later, or give the server more with -m")
        .text("SERVER_ERROR out of memory {doing}").prints(&[(LIB, "SERVER FAILED TO ALLOCATE OBJECT")]),
    server(0x81, "PROTOCOL_BINARY_RESPONSE_UNKNOWN_COMMAND", Kind::UNSUPPORTED, "the server does not know the command, or has no SASL; see its version, and whether it runs with -S")
        .context(BINARY).text("Unknown command"),
    dropped(0x82, "PROTOCOL_BINARY_RESPONSE_ENOMEM", Kind::EXHAUSTED, "the server has no memory for the value, and the old one is deleted; try later, or give it more with -m")
        .context(BINARY).errno(Errno::ENOMEM).text("Out of memory"),
];

pub(crate) const DOMAIN: Domain = Domain {
    number: 44,
    name: "memcached",
    system: "memcached",
    space: "numbers",
    doc: "What libmemcached returns, and (in a context) the status of memcached's binary protocol.",
    decl: DomainDecl {
        source: "libmemcached-1.0/types/return.h 1.1.4; memcached/protocol_binary.h, proto_text.c 1.6.18",
        origin: Origin::CLIENT,
        rows: ROWS,
        contexts: CONTEXTS,
        ..DomainDecl::EMPTY
    },
};
