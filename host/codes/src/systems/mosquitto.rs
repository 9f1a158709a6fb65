//! libmosquitto: what its functions and callbacks return; and Paho's Python, which began with the same numbers.
//!
//! `mosquitto_publish` returns that it is not connected (4) and keeps a message of QoS 1 or 2 all the same, which goes out
//! after the next connect: who publishes it again doubles it. Version 2.1 returns the reasons of MQTT 5 as well, from 128
//! on: those are codes of [`mqtt`](crate::mqtt), as is what the connect callback gets.

use crate::rows::*;

contexts! {
    /// Context: from Paho's Python, where some numbers mean something else.
    PYTHON = 1, "from Paho's Python";
}

const STRERROR: Client = Client::MOSQUITTO;

/// The connection is gone, and what has no answer is in doubt.
#[track_caller]
const fn link(native: i32, name: &'static str, kind: Kind, message: &'static str) -> RowDecl {
    row(native, name, kind, message).effect(Effect::MAYBE_APPLIED).lost(Lost::LINK).origin(Origin::TRANSPORT)
}

#[rustfmt::skip]
const ROWS: &[RowDecl] = &[
    row(-6, "MOSQ_ERR_QUOTA_EXCEEDED", Kind::QUOTA_EXCEEDED,
        "a limit of the broker is reached, says its plugin interface; raise it"),
    row(-5, "MOSQ_ERR_AUTH_DELAYED", Kind::BUSY,
        "the plugin decides on the login later, which is no failure; wait for that")
        .advice(Advice::NONE).severity(Severity::INFO),
    row(-4, "MOSQ_ERR_AUTH_CONTINUE", Kind::OK, "the login takes another step; go on with it")
        .prints(&[(STRERROR, "Continue with authentication.")]),
    row(-3, "MOSQ_ERR_NO_SUBSCRIBERS", Kind::OK, "nobody subscribes to the message; nothing to do")
        .prints(&[(STRERROR, "No subscribers.")]),
    row(-2, "MOSQ_ERR_SUB_EXISTS", Kind::OK, "the subscription is there already; nothing to do")
        .prints(&[(STRERROR, "Subscription already exists.")]),
    row(-1, "MOSQ_ERR_CONN_PENDING", Kind::BUSY,
        "the connection is being made, which is no failure; call the loop again")
        .severity(Severity::INFO).prints(&[(STRERROR, "Connection pending.")]),
    row(-1, "MQTT_ERR_AGAIN", Kind::BUSY,
        "the packet is not written yet, which the client does by itself; call the loop again")
        .context(PYTHON).severity(Severity::INFO).aliases(&["MQTT_ERR_AGAIN"]),
    row(0, "MOSQ_ERR_SUCCESS", Kind::OK,
        "the call is accepted; of a message with QoS 1 or 2 the callback tells the outcome")
        .aliases(&["MQTT_ERR_SUCCESS"]),
    row(1, "MOSQ_ERR_NOMEM", Kind::EXHAUSTED, "memory ran out in the client; free some, then call again")
        .errno(Errno::ENOMEM).aliases(&["MQTT_ERR_NOMEM"]).prints(&[(STRERROR, "Out of memory.")]),
    link(2, "MOSQ_ERR_PROTOCOL", Kind::PROTOCOL,
        "the broker sent what is no MQTT, or the call does not fit here; check port and version, and read back")
        .aliases(&["MQTT_ERR_PROTOCOL"])
        .prints(&[(STRERROR, "A network protocol error occurred when communicating with the broker.")]),
    row(3, "MOSQ_ERR_INVAL", Kind::MISUSE,
        "a parameter is not valid, such as a topic with a wildcard to publish to; correct the call")
        .advice(Advice::FIX_REQUEST).aliases(&["MQTT_ERR_INVAL"])
        .prints(&[(STRERROR, "Invalid function arguments provided.")]),
    row(4, "MOSQ_ERR_NO_CONN", Kind::CLOSED,
        "the client is not connected, and keeps a message of QoS 1 or 2 to send it later; connect, and do not publish it again")
        .effect(Effect::MAYBE_APPLIED).lost(Lost::LINK).aliases(&["MQTT_ERR_NO_CONN"])
        .prints(&[(STRERROR, "The client is not currently connected.")]),
    row(5, "MOSQ_ERR_CONN_REFUSED", Kind::UNAVAILABLE,
        "the broker refused the connection; read the reason in the connect callback, and its log")
        .lost(Lost::LINK).aliases(&["MQTT_ERR_CONN_REFUSED"]).prints(&[(STRERROR, "The connection was refused.")]),
    row(6, "MOSQ_ERR_NOT_FOUND", Kind::NOT_FOUND,
        "the client does not know that message or entry; nothing was lost, go on")
        .advice(Advice::NONE).aliases(&["MQTT_ERR_NOT_FOUND"])
        .prints(&[(STRERROR, "Message not found (internal error).")]),
    link(7, "MOSQ_ERR_CONN_LOST", Kind::CONNECTION_LOST,
        "the connection broke; connect again with the same client: it repeats open messages of QoS 1 and 2, but with a clean session they may be lost")
        .aliases(&["MQTT_ERR_CONN_LOST"]).prints(&[(STRERROR, "The connection was lost.")]),
    link(8, "MOSQ_ERR_TLS", Kind::TLS,
        "TLS failed, at its start or in use; read the log callback for the reason, often the CA file")
        .aliases(&["MQTT_ERR_TLS"]).prints(&[(STRERROR, "A TLS error occurred.")]),
    row(9, "MOSQ_ERR_PAYLOAD_SIZE", Kind::TOO_LARGE, "the message is larger than MQTT allows, 256 MB; send less")
        .aliases(&["MQTT_ERR_PAYLOAD_SIZE"]).prints(&[(STRERROR, "Payload too large.")]),
    row(10, "MOSQ_ERR_NOT_SUPPORTED", Kind::UNSUPPORTED,
        "the library was built without this, or the protocol version lacks it; build it in, or set the version")
        .aliases(&["MQTT_ERR_NOT_SUPPORTED"]).prints(&[(STRERROR, "This feature is not supported.")]),
    row(11, "MOSQ_ERR_AUTH", Kind::UNAUTHENTICATED, "the login failed; correct user name and password")
        .aliases(&["MQTT_ERR_AUTH"]).prints(&[(STRERROR, "Authorisation failed.")]),
    row(12, "MOSQ_ERR_ACL_DENIED", Kind::PERMISSION_DENIED,
        "the broker's access control forbids it; change acl_file or the role")
        .aliases(&["MQTT_ERR_ACL_DENIED"]).prints(&[(STRERROR, "Access denied by ACL.")]),
    row(13, "MOSQ_ERR_UNKNOWN", Kind::UNKNOWN,
        "it failed for a reason that the library does not know; look into its log callback, and read back")
        .aliases(&["MQTT_ERR_UNKNOWN"]),
    row(14, "MOSQ_ERR_ERRNO", Kind::IO, "a call of the system failed; errno says which way, look that up")
        .advice(Advice::STOP).aliases(&["MQTT_ERR_ERRNO"]),
    row(15, "MOSQ_ERR_EAI", Kind::UNAVAILABLE,
        "the name of the broker could not be looked up; check it, and that DNS is up")
        .lost(Lost::LINK).prints(&[(STRERROR, "Lookup error.")]),
    row(15, "MQTT_ERR_QUEUE_SIZE", Kind::EXHAUSTED,
        "the queue of the client is full and the message was not taken; wait until some are sent")
        .context(PYTHON).aliases(&["MQTT_ERR_QUEUE_SIZE"]),
    row(16, "MOSQ_ERR_PROXY", Kind::UNAVAILABLE,
        "the SOCKS proxy did not let the client through; check its address and login")
        .lost(Lost::LINK).prints(&[(STRERROR, "Proxy error.")]),
    link(16, "MQTT_ERR_KEEPALIVE", Kind::CONNECTION_LOST,
        "the broker did not answer a ping; connect again, and let the loop run more often")
        .context(PYTHON).aliases(&["MQTT_ERR_KEEPALIVE"]),
    row(17, "MOSQ_ERR_PLUGIN_DEFER", Kind::OK, "the plugin leaves the decision to others; nothing to do"),
    row(18, "MOSQ_ERR_MALFORMED_UTF8", Kind::INVALID_ARGUMENT,
        "a text is not valid UTF-8; correct topic, user or property").prints(&[(STRERROR, "Malformed UTF-8")]),
    link(19, "MOSQ_ERR_KEEPALIVE", Kind::CONNECTION_LOST,
        "the broker was silent for longer than the keep-alive; connect again, and call the loop more often"),
    row(20, "MOSQ_ERR_LOOKUP", Kind::UNAVAILABLE,
        "the broker could not be found by its DNS service record; check that, or give its address")
        .lost(Lost::LINK),
    link(21, "MOSQ_ERR_MALFORMED_PACKET", Kind::PROTOCOL,
        "a packet cannot be read; check whether the port speaks MQTT, and read back"),
    row(22, "MOSQ_ERR_DUPLICATE_PROPERTY", Kind::INVALID_ARGUMENT,
        "a property of MQTT 5 stands twice in the list; leave one out")
        .prints(&[(STRERROR, "Duplicate property in property list")]),
    row(23, "MOSQ_ERR_TLS_HANDSHAKE", Kind::TLS,
        "the TLS handshake failed; check the CA file, the broker's name and the clock")
        .lost(Lost::LINK).prints(&[(STRERROR, "TLS handshake failed.")]),
    row(24, "MOSQ_ERR_QOS_NOT_SUPPORTED", Kind::UNSUPPORTED,
        "the broker does not take this QoS, and nothing was sent; publish with a lower one")
        .prints(&[(STRERROR, "Requested QoS not supported on server.")]),
    row(25, "MOSQ_ERR_OVERSIZE_PACKET", Kind::TOO_LARGE,
        "the message is larger than the broker takes, and was not sent; send less, or raise max_packet_size there")
        .prints(&[(STRERROR, "Packet larger than supported by the server.")]),
    row(26, "MOSQ_ERR_OCSP", Kind::TLS,
        "the broker's certificate could not be checked by OCSP; switch stapling on there, or the check off")
        .lost(Lost::LINK).prints(&[(STRERROR, "OCSP error.")]),
    link(27, "MOSQ_ERR_TIMEOUT", Kind::TIMEOUT,
        "no answer came in time; connect again, and read back what was published")
        .advice(Advice::RECONNECT),
    row(28, "MOSQ_ERR_RETAIN_NOT_SUPPORTED", Kind::UNSUPPORTED,
        "the broker keeps no retained messages, and nothing was sent; publish without retain")
        .retired(),
    row(29, "MOSQ_ERR_TOPIC_ALIAS_INVALID", Kind::INVALID_ARGUMENT,
        "the topic alias is above what the broker allows, and nothing was sent; send the topic in full")
        .retired(),
    link(30, "MOSQ_ERR_ADMINISTRATIVE_ACTION", Kind::CONNECTION_LOST,
        "an operator has closed the connection; ask them before connecting again")
        .advice(Advice::STOP).retired(),
    row(31, "MOSQ_ERR_ALREADY_EXISTS", Kind::ALREADY_EXISTS,
        "it exists already, says the broker's plugin interface; take that one"),
    row(32, "MOSQ_ERR_PLUGIN_IGNORE", Kind::OK, "the plugin takes no part; nothing to do here"),
    row(33, "MOSQ_ERR_HTTP_BAD_ORIGIN", Kind::PERMISSION_DENIED,
        "the web page may not use this WebSocket; allow its origin in the listener"),
];

/// Version 2.1 returns the reasons of MQTT 5: each has the verdict that it has there.
fn reason_of_mqtt(native: i32, _context: u16) -> Verdict {
    let mqtt = &super::mqtt::DOMAIN.decl;
    let row = mqtt.rows.iter().find(|row| native >= 0x80 && row.native == native && row.context == 0);
    row.map_or(derrno::table::declare::unknown(0, 0), |row| row.verdict.or_by(mqtt.origin).unlisted())
}

pub(crate) const DOMAIN: Domain = Domain {
    number: 30,
    name: "mosquitto",
    system: "mqtt",
    space: "numbers",
    doc: "What libmosquitto returns, and Paho's Python.",
    decl: DomainDecl {
        source: "mosquitto.h 2.0.11, 2.1.2; paho-mqtt (PyPI) 2.1.0",
        origin: Origin::CLIENT,
        rows: ROWS,
        fallback: reason_of_mqtt,
        span: 128..=162,
        contexts: CONTEXTS,
        ..DomainDecl::EMPTY
    },
};
