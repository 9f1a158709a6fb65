//! AMQP 0-9-1, as RabbitMQ speaks it: the reply code with which a server closes a channel or the connection, and below 0 what
//! librabbitmq returns.
//!
//! Codes from 311 to 313 and 403 to 406 end the channel, and the connection goes on: open a new channel, with its consumers. The
//! others end the connection. A publish has no answer of its own. What was sent on the channel before the culprit is done, and
//! what was sent after it is dropped without a word; so a code says maybe applied, unless it answers a command that waited for it:
//! [`COMMAND`]. With confirms (`confirm.select`) a publish without its ack is in doubt, and is sent again with the same message id.
//!
//! Worked example: a program publishes three messages, the second one to an exchange that is missing, and gets
//! `404 NOT_FOUND - no exchange 'x' in vhost '/'`. The first message is in its queue, the third is lost: `amqp:404`, maybe applied.
//! `queue.declare` of a queue that exists with other arguments gets 406, and nothing has changed: `amqp:406@16`, not applied.
//!
//! Trap: the ack of a publish says that the server has dealt with it. A message that fits no queue is dropped, and acked; with
//! `mandatory` it comes back with 312 first. A `basic.nack` has no code: the queue is full or down, send it again later.

use crate::rows::*;

contexts! {
    /// Context: in answer to a command that waits for its answer, such as `queue.declare`. It did nothing.
    COMMAND = 1, "in answer to the command itself";
    /// Context: while the connection is made. Nothing was published yet.
    LOGIN = 2, "while it connects";
    /// Context: from a call of librabbitmq that waits for messages, such as `amqp_consume_message`.
    CONSUME = 3, "while it waits for messages";
}

const LIB: Client = Client::LIBRABBITMQ;

/// It ends the channel: its consumers, its unacknowledged deliveries, which come again, and its transaction.
#[track_caller]
const fn channel(native: i32, name: &'static str, kind: Kind, message: &'static str) -> RowDecl {
    row(native, name, kind, message).effect(Effect::MAYBE_APPLIED).lost(Lost::TRANSACTION)
}

/// The same, in answer to a command that did nothing.
#[track_caller]
const fn command(native: i32, name: &'static str, kind: Kind, message: &'static str) -> RowDecl {
    channel(native, name, kind, message).context(COMMAND).effect(Effect::NOT_APPLIED)
}

/// It ends the connection, with all channels, exclusive queues and consumers.
#[track_caller]
const fn connection(native: i32, name: &'static str, kind: Kind, message: &'static str) -> RowDecl {
    row(native, name, kind, message).effect(Effect::MAYBE_APPLIED).lost(Lost::SESSION).closes()
}

/// The server refuses the connection.
#[track_caller]
const fn login(native: i32, name: &'static str, kind: Kind, message: &'static str) -> RowDecl {
    connection(native, name, kind, message).context(LOGIN).effect(Effect::NOT_APPLIED)
}

/// librabbitmq: the connection is of no use any more.
#[track_caller]
const fn over(native: i32, name: &'static str, kind: Kind, message: &'static str) -> RowDecl {
    row(native, name, kind, message)
        .advice(Advice::RECONNECT)
        .effect(Effect::MAYBE_APPLIED)
        .lost(Lost::SESSION)
        .origin(Origin::TRANSPORT)
}

/// librabbitmq: before anything was sent.
#[track_caller]
const fn own(native: i32, name: &'static str, kind: Kind, message: &'static str) -> RowDecl {
    row(native, name, kind, message).effect(Effect::NOT_APPLIED).origin(Origin::CLIENT)
}

#[rustfmt::skip]
const ROWS: &[RowDecl] = &[
    own(-0x205, "AMQP_STATUS_SSL_UNIMPLEMENTED", Kind::UNSUPPORTED, "this library was built without that part of TLS; build it with, or do without"),
    own(-0x204, "AMQP_STATUS_SSL_SET_ENGINE_FAILED", Kind::TLS, "OpenSSL does not take this engine; see whether it is installed")
        .prints(&[(LIB, "SSL setting engine failed")]),
    own(-0x203, "AMQP_STATUS_SSL_CONNECTION_FAILED", Kind::TLS, "the TLS handshake failed; check that the port is that of TLS, 5671, and the certificates")
        .prints(&[(LIB, "SSL handshake failed")]),
    own(-0x202, "AMQP_STATUS_SSL_PEER_VERIFY_FAILED", Kind::TLS, "the server's certificate is not trusted; give its authority with amqp_ssl_socket_set_cacert()")
        .prints(&[(LIB, "SSL peer cert verification failed")]),
    own(-0x201, "AMQP_STATUS_SSL_HOSTNAME_VERIFY_FAILED", Kind::TLS, "the certificate is for another host name; connect by a name that it has")
        .prints(&[(LIB, "SSL hostname verification failed")]),
    over(-0x200, "AMQP_STATUS_SSL_ERROR", Kind::CONNECTION_LOST, "TLS failed on the connection; connect again, and publish again what has no ack")
        .prints(&[(LIB, "a SSL error occurred")]),
    own(-0x101, "AMQP_STATUS_TCP_SOCKETLIB_INIT_ERROR", Kind::INTERNAL, "the sockets of Windows could not be started; see WSAStartup")
        .prints(&[(LIB, "socket library initialization failed")]),
    over(-0x100, "AMQP_STATUS_TCP_ERROR", Kind::CONNECTION_LOST, "the TCP connection failed, and errno says how; connect again, and publish again what has no ack")
        .prints(&[(LIB, "a socket error occurred")]),
    own(-0x14, "AMQP_STATUS_UNSUPPORTED", Kind::UNSUPPORTED, "this version of the library does not know the value; take another one, or a newer library")
        .prints(&[(LIB, "parameter value is unsupported")]),
    own(-0x13, "AMQP_STATUS_BROKER_UNSUPPORTED_SASL_METHOD", Kind::UNAUTHENTICATED, "the server does not offer this way to log in; take PLAIN, or switch the way on there")
        .lost(Lost::SESSION).prints(&[(LIB, "unsupported sasl method requested")]),
    own(-0x12, "AMQP_STATUS_SOCKET_INUSE", Kind::MISUSE, "this socket is connected already; make a new one for each connection")
        .prints(&[(LIB, "socket already open")]),
    over(-0x11, "AMQP_STATUS_SOCKET_CLOSED", Kind::CONNECTION_LOST, "the connection is closed, by the server or after an earlier error; connect again, and publish again what has no ack")
        .prints(&[(LIB, "socket is closed")]),
    over(-0x10, "AMQP_STATUS_UNEXPECTED_STATE", Kind::OUT_OF_SEQUENCE, "a frame came that does not fit, as when threads share the connection; give each its own, and connect again")
        .prints(&[(LIB, "unexpected protocol state")]),
    over(-0xf, "AMQP_STATUS_HEARTBEAT_TIMEOUT", Kind::CONNECTION_LOST, "the other side was silent for two heartbeats; connect again, and publish again what has no ack")
        .prints(&[(LIB, "heartbeat timeout, connection closed")]),
    over(-0xe, "AMQP_STATUS_TIMER_FAILURE", Kind::INTERNAL, "the clock of this machine could not be read; connect again")
        .prints(&[(LIB, "system timer has failed")]),
    over(-0xd, "AMQP_STATUS_TIMEOUT", Kind::TIMEOUT, "no answer came in time, and the library has closed the connection; connect again, and look what was done")
        .prints(&[(LIB, "request timed out")]),
    row(-0xd, "AMQP_STATUS_TIMEOUT", Kind::TIMEOUT, "no message came in this time, which is no failure; wait again")
        .context(CONSUME).effect(Effect::NOT_APPLIED).advice(Advice::RETRY_NOW).severity(Severity::INFO),
    row(-0xc, "AMQP_STATUS_WRONG_METHOD", Kind::OUT_OF_SEQUENCE, "another answer came than was waited for; read it with amqp_simple_wait_frame(), it may close the channel and say why")
        .effect(Effect::MAYBE_APPLIED).advice(Advice::STOP).prints(&[(LIB, "unexpected method received")]),
    own(-0xb, "AMQP_STATUS_TABLE_TOO_BIG", Kind::TOO_LARGE, "the headers or arguments do not fit in a frame; shorten them, or raise frame_max")
        .prints(&[(LIB, "table too large for buffer")]),
    own(-0xa, "AMQP_STATUS_INVALID_PARAMETER", Kind::MISUSE, "an argument is not allowed; correct the call")
        .errno(Errno::EINVAL).prints(&[(LIB, "invalid parameter")]),
    over(-0x9, "AMQP_STATUS_SOCKET_ERROR", Kind::CONNECTION_LOST, "the socket failed, and errno says how; connect again, and publish again what has no ack")
        .prints(&[(LIB, "a socket error occurred")]),
    over(-0x9, "AMQP_STATUS_SOCKET_ERROR", Kind::UNAVAILABLE, "no server answers there, and nothing was sent; connect again later, or correct host and port")
        .context(LOGIN).effect(Effect::NOT_APPLIED),
    own(-0x8, "AMQP_STATUS_BAD_URL", Kind::INVALID_ARGUMENT, "the URL cannot be read; write amqp://user:password@host:5672/vhost, with %2f for a slash")
        .prints(&[(LIB, "could not parse AMQP URL")]),
    over(-0x7, "AMQP_STATUS_CONNECTION_CLOSED", Kind::CONNECTION_LOST, "the server ended the connection, and its log says why; connect again, and publish again what has no ack")
        .prints(&[(LIB, "connection closed unexpectedly")]),
    own(-0x6, "AMQP_STATUS_INCOMPATIBLE_AMQP_VERSION", Kind::UNSUPPORTED, "the server speaks another version of AMQP; check that this is the port of AMQP 0-9-1")
        .lost(Lost::SESSION).prints(&[(LIB, "incompatible AMQP version")]),
    // The name may be back in a minute, as that of a container that starts.
    own(-0x5, "AMQP_STATUS_HOSTNAME_RESOLUTION_FAILED", Kind::UNAVAILABLE, "the host name has no address; correct it, or connect again later")
        .prints(&[(LIB, "hostname lookup failed")]),
    over(-0x4, "AMQP_STATUS_UNKNOWN_METHOD", Kind::PROTOCOL, "the server sent a method that the library does not know; update the library, and connect again")
        .prints(&[(LIB, "unknown AMQP method id")]),
    over(-0x3, "AMQP_STATUS_UNKNOWN_CLASS", Kind::PROTOCOL, "the server sent a class that the library does not know; update the library, and connect again")
        .prints(&[(LIB, "unknown AMQP class id")]),
    over(-0x2, "AMQP_STATUS_BAD_AMQP_DATA", Kind::PROTOCOL, "what came is no AMQP; check the port, and that no two threads share the connection")
        .prints(&[(LIB, "invalid AMQP data")]),
    over(-0x1, "AMQP_STATUS_NO_MEMORY", Kind::EXHAUSTED, "there is no memory; free some, for one by amqp_maybe_release_buffers(), then connect again")
        .errno(Errno::ENOMEM).origin(Origin::CLIENT).prints(&[(LIB, "could not allocate memory")]),
    row(0, "AMQP_STATUS_OK", Kind::OK, "the call is done; of a publish it says that it was sent, no more"),
    row(200, "AMQP_REPLY_SUCCESS", Kind::OK, "one side has closed in good order; nothing to do").aliases(&["REPLY_SUCCESS"]),
    channel(311, "AMQP_CONTENT_TOO_LARGE", Kind::TOO_LARGE, "the message is too large for this server; split it, or put the data elsewhere").aliases(&["CONTENT_TOO_LARGE"]),
    row(312, "AMQP_NO_ROUTE", Kind::NOT_FOUND, "no queue takes this message, and it comes back; bind a queue, or correct exchange and routing key").aliases(&["NO_ROUTE"]),
    row(313, "AMQP_NO_CONSUMERS", Kind::UNAVAILABLE, "nobody consumes now, and the message comes back; send it later, or without immediate").aliases(&["NO_CONSUMERS"]),
    connection(320, "AMQP_CONNECTION_FORCED", Kind::CONNECTION_LOST, "the server shuts down, or somebody closed this connection; connect again, and publish again what has no ack").aliases(&["CONNECTION_FORCED"]),
    connection(402, "AMQP_INVALID_PATH", Kind::INVALID_ARGUMENT, "the virtual host is no path that the server knows; correct it").aliases(&["INVALID_PATH"]),
    channel(403, "AMQP_ACCESS_REFUSED", Kind::PERMISSION_DENIED, "the user may not do this with the exchange or queue, and the channel is closed; grant it with rabbitmqctl set_permissions").aliases(&["ACCESS_REFUSED"]),
    command(403, "AMQP_ACCESS_REFUSED", Kind::PERMISSION_DENIED, "the user may not do this; grant it with rabbitmqctl set_permissions, and open a new channel"),
    login(403, "AMQP_ACCESS_REFUSED", Kind::UNAUTHENTICATED, "the server refuses user and password, or guest from another machine; correct them, its log says more"),
    command(403, "AMQP_ACCESS_REFUSED", Kind::BUSY, "another consumer has this queue for itself; wait until it leaves, or consume without exclusive")
        .context(16).text("ACCESS_REFUSED - {queue} in exclusive use"),
    channel(404, "AMQP_NOT_FOUND", Kind::NOT_FOUND, "the exchange or queue is missing, and what was published after this is lost; declare it, then open a new channel").aliases(&["NOT_FOUND"]),
    command(404, "AMQP_NOT_FOUND", Kind::NOT_FOUND, "the exchange or queue of this command is missing; declare it, then open a new channel"),
    command(404, "AMQP_NOT_FOUND", Kind::UNAVAILABLE, "the queue is there, and the node that has it is down; wait until it is back, and never declare it again elsewhere")
        .context(16).text("NOT_FOUND - home node {node} of durable {queue} is down or inaccessible"),
    command(404, "AMQP_NOT_FOUND", Kind::TIMEOUT, "the queue did not answer in time; open a new channel, and ask again later")
        .context(17).text("NOT_FOUND - failed to perform operation on {queue} due to timeout").effect(Effect::MAYBE_APPLIED),
    // After a reconnect it may be the own old connection, which ends after two heartbeats.
    channel(405, "AMQP_RESOURCE_LOCKED", Kind::BUSY, "another connection has this queue for itself, perhaps your own old one; wait until that is gone").aliases(&["RESOURCE_LOCKED"]),
    command(405, "AMQP_RESOURCE_LOCKED", Kind::BUSY, "the queue belongs to another connection, perhaps to your own old one; open a new channel, and try again later"),
    channel(406, "AMQP_PRECONDITION_FAILED", Kind::FAILED_PRECONDITION, "the state does not allow it, as the text says, and the channel is closed; correct that, then open a new channel").aliases(&["PRECONDITION_FAILED"]),
    command(406, "AMQP_PRECONDITION_FAILED", Kind::FAILED_PRECONDITION, "the state does not allow this command, as the text says; correct that, then open a new channel"),
    command(406, "AMQP_PRECONDITION_FAILED", Kind::ALREADY_EXISTS, "the queue or exchange exists with other arguments; declare it as it is, or delete it first, which loses its messages")
        .context(16).text("PRECONDITION_FAILED - inequivalent arg {detail}").severity(Severity::ERROR),
    channel(406, "AMQP_PRECONDITION_FAILED", Kind::MISUSE, "a message was acked twice, or on another channel than it came by; correct that, its unacked messages come again")
        .context(17).text("PRECONDITION_FAILED - unknown delivery tag {tag}").advice(Advice::RECONNECT),
    channel(406, "AMQP_PRECONDITION_FAILED", Kind::TIMEOUT, "a consumer took too long for its ack, and the message comes again; consume again, ack sooner, or raise consumer_timeout")
        .context(18).text("PRECONDITION_FAILED - delivery acknowledgement on channel {n} timed out{detail}").advice(Advice::RECONNECT),
    channel(406, "AMQP_PRECONDITION_FAILED", Kind::TOO_LARGE, "the message is larger than max_message_size; split it, or raise that")
        .context(19).text("PRECONDITION_FAILED - message size {detail}"),
    // From here on the connection ends. A race in the client ends with a new connection, so each is one to connect again.
    connection(501, "AMQP_FRAME_ERROR", Kind::PROTOCOL, "the server cannot read a frame, as when threads share a connection or a frame is too large; connect again")
        .advice(Advice::RECONNECT).aliases(&["FRAME_ERROR"]),
    connection(502, "AMQP_SYNTAX_ERROR", Kind::PROTOCOL, "a field has a value that the server cannot read; look at what was sent last, and connect again")
        .advice(Advice::RECONNECT).aliases(&["SYNTAX_ERROR"]),
    connection(503, "AMQP_COMMAND_INVALID", Kind::MISUSE, "the command is not allowed here, as the text says; correct the program").aliases(&["COMMAND_INVALID"]),
    connection(503, "AMQP_COMMAND_INVALID", Kind::UNSUPPORTED, "the server does not know this type of exchange; enable its plugin, or take another type")
        .context(16).text("COMMAND_INVALID - unknown exchange type {type}").effect(Effect::NOT_APPLIED),
    connection(504, "AMQP_CHANNEL_ERROR", Kind::OUT_OF_SEQUENCE, "a channel was used that is not open, or opened twice; connect again, with a channel for each thread").aliases(&["CHANNEL_ERROR"]),
    connection(505, "AMQP_UNEXPECTED_FRAME", Kind::OUT_OF_SEQUENCE, "frames of two commands were mixed, as when threads share a channel; connect again, with a channel for each thread").aliases(&["UNEXPECTED_FRAME"]),
    connection(506, "AMQP_RESOURCE_ERROR", Kind::EXHAUSTED, "the server lacks something that it needs; look at its memory, disk and files, and connect again later")
        .advice(Advice::RECONNECT).aliases(&["RESOURCE_ERROR"]),
    connection(530, "AMQP_NOT_ALLOWED", Kind::PERMISSION_DENIED, "a rule forbids it, as the text says: a limit, or a name that is taken; correct that, and connect again").aliases(&["NOT_ALLOWED"]),
    login(530, "AMQP_NOT_ALLOWED", Kind::PERMISSION_DENIED, "the virtual host is missing, or this user may not use it; create it, or grant it with rabbitmqctl set_permissions"),
    login(530, "AMQP_NOT_ALLOWED", Kind::UNAVAILABLE, "the virtual host is down on this node; connect to another one, or later")
        .context(16).text("NOT_ALLOWED - {detail}: vhost {vhost} is down"),
    login(530, "AMQP_NOT_ALLOWED", Kind::THROTTLED, "there are as many connections as are allowed; close some, raise the limit, or connect later")
        .context(17).text("NOT_ALLOWED - {detail}connection limit ({n}) is reached"),
    connection(540, "AMQP_NOT_IMPLEMENTED", Kind::UNSUPPORTED, "the server does not have this, as the flag immediate; do without").aliases(&["NOT_IMPLEMENTED"]),
    connection(541, "AMQP_INTERNAL_ERROR", Kind::INTERNAL, "the server failed; connect again, publish again what has no ack, and read its log")
        .advice(Advice::RECONNECT).aliases(&["INTERNAL_ERROR"]),
];

pub(crate) const DOMAIN: Domain = Domain {
    number: 40,
    name: "amqp",
    system: "amqp",
    space: "numbers",
    doc: "Why AMQP 0-9-1 closed a channel or the connection, and below 0 what librabbitmq returns.",
    decl: DomainDecl {
        source: "amqp.h and amqp_framing.h of librabbitmq 0.11.0, RabbitMQ 3.10.8",
        origin: Origin::SERVER,
        rows: ROWS,
        contexts: CONTEXTS,
        ..DomainDecl::EMPTY
    },
};
