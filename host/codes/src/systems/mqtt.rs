//! MQTT: the reason codes of version 5, the answers of 3.1.1 to CONNECT, and the states of PubSubClient and of lwIP.
//!
//! The same number means several things by the packet that it came in, and a program that prints `rc=5` does not say
//! which. 1 to 5 are first what refuses a connection in 3.1.1, and in [`CONNACK`] too; that is what devices meet. In
//! a SUBACK 1 and 2 are the QoS that was granted: [`ACK`]. PubSubClient's `state()` has the same numbers and four below 0,
//! and the callback of lwIP's client has them and two above 255.
//!
//! A code from 0x80 on in a DISCONNECT ends the connection, and messages with QoS 1 or 2 that have no answer yet are in
//! doubt; the client's library sends them again when it comes back with the same session. In answer to CONNECT nothing
//! was published yet ([`CONNACK`]). In a PUBACK, a SUBACK and their kin the code is about that one message or
//! subscription, and the connection goes on ([`ACK`]).
//!
//! Worked example: a sensor publishes with QoS 1 to a topic that its ACL forbids. Version 5 answers PUBACK with 135, and
//! the message is dropped: `mqtt:135@2`. Version 3.1.1 has no word for that: its PUBACK says success, and the message is
//! dropped all the same.
//!
//! With QoS 0 there is no answer at all. An unlisted number is unknown: below 0x80 version 5 means success, but a device
//! that prints `rc=6` has failed to connect.

use crate::rows::*;

contexts! {
    /// Context: in a CONNACK, the answer to CONNECT. Nothing was published yet.
    CONNACK = 1, "in answer to CONNECT", signs ["connack", "failed to connect", "connection failed"];
    /// Context: in PUBACK, PUBREC, PUBREL, PUBCOMP, SUBACK or UNSUBACK: about that message or subscription alone.
    ACK = 2, "in answer to PUBLISH or SUBSCRIBE";
    /// Context: in the DISCONNECT of a client.
    LEFT = 3, "in a client's DISCONNECT";
}

const MOSQUITTO: Client = Client::MOSQUITTO;
const PAHO: Client = Client::PAHO;

/// It ends the connection. Messages without an answer are in doubt.
#[track_caller]
const fn over(native: i32, name: &'static str, kind: Kind, message: &'static str) -> RowDecl {
    row(native, name, kind, message).effect(Effect::MAYBE_APPLIED).lost(Lost::LINK).closes()
}

/// It refuses a connection, and comes in a CONNACK alone.
#[track_caller]
const fn refused(native: i32, name: &'static str, kind: Kind, message: &'static str) -> RowDecl {
    row(native, name, kind, message).effect(Effect::NOT_APPLIED).lost(Lost::LINK).closes()
}

/// One that also ends a connection in use, in a CONNACK.
#[track_caller]
const fn connack(native: i32, name: &'static str, kind: Kind, message: &'static str) -> RowDecl {
    refused(native, name, kind, message).context(CONNACK)
}

/// One that also ends a connection, in an acknowledgement: of one message or subscription, which was not taken.
#[track_caller]
const fn acked(native: i32, name: &'static str, kind: Kind, message: &'static str) -> RowDecl {
    row(native, name, kind, message).context(ACK).effect(Effect::NOT_APPLIED)
}

/// In an acknowledgement: no failure.
#[track_caller]
const fn granted(native: i32, name: &'static str, kind: Kind, message: &'static str) -> RowDecl {
    row(native, name, kind, message).context(ACK)
}

/// In an acknowledgement alone: the two sides remember different messages.
#[track_caller]
const fn acks(native: i32, name: &'static str, kind: Kind, message: &'static str) -> RowDecl {
    row(native, name, kind, message).effect(Effect::MAYBE_APPLIED)
}

/// In a client's DISCONNECT.
#[track_caller]
const fn left(native: i32, name: &'static str, kind: Kind, message: &'static str) -> RowDecl {
    row(native, name, kind, message).context(LEFT)
}

#[rustfmt::skip]
const ROWS: &[RowDecl] = &[
    row(-4, "MQTT_CONNECTION_TIMEOUT", Kind::TIMEOUT,
        "the broker did not answer in time; connect again, and count what was published last as lost")
        .advice(Advice::RECONNECT).lost(Lost::LINK),
    row(-3, "MQTT_CONNECTION_LOST", Kind::CONNECTION_LOST,
        "the connection to the broker broke; connect again, and count what was published last as lost")
        .lost(Lost::LINK),
    row(-2, "MQTT_CONNECT_FAILED", Kind::UNAVAILABLE,
        "no connection to the broker could be made; check its address and port and the network, then connect again")
        .lost(Lost::LINK),
    row(-1, "MQTT_DISCONNECTED", Kind::CLOSED, "the client is not connected; connect first").lost(Lost::LINK),
    row(0, "MQTT_RC_SUCCESS", Kind::OK, "nothing failed; nothing to do")
        .aliases(&["MQTT_RC_NORMAL_DISCONNECTION", "MQTT_RC_GRANTED_QOS0", "CONNACK_ACCEPTED", "MQTTREASONCODE_SUCCESS", "MQTTREASONCODE_NORMAL_DISCONNECTION", "MQTTREASONCODE_GRANTED_QOS_0", "MQTT_CONNECT_ACCEPTED"]),
    refused(1, "CONNACK_REFUSED_PROTOCOL_VERSION", Kind::UNSUPPORTED,
        "the broker does not speak this version of MQTT; connect with another one")
        .aliases(&["MQTT_CONNECT_BAD_PROTOCOL", "MQTT_CONNECT_REFUSED_PROTOCOL_VERSION"])
        .prints(&[(MOSQUITTO, "Connection Refused: unacceptable protocol version.")]),
    granted(1, "MQTT_RC_GRANTED_QOS1", Kind::OK, "the subscription is there with QoS 1; nothing to do")
        .aliases(&["MQTT_RC_GRANTED_QOS1", "MQTTREASONCODE_GRANTED_QOS_1"]).prints(&[(MOSQUITTO, "Granted QoS 1")]),
    refused(2, "CONNACK_REFUSED_IDENTIFIER_REJECTED", Kind::INVALID_ARGUMENT,
        "the broker does not take this client id; use a short one of letters and digits, that no other client has")
        .aliases(&["MQTT_CONNECT_BAD_CLIENT_ID", "MQTT_CONNECT_REFUSED_IDENTIFIER"]).prints(&[(MOSQUITTO, "Connection Refused: identifier rejected.")]),
    granted(2, "MQTT_RC_GRANTED_QOS2", Kind::OK, "the subscription is there with QoS 2; nothing to do")
        .aliases(&["MQTT_RC_GRANTED_QOS2", "MQTTREASONCODE_GRANTED_QOS_2"]).prints(&[(MOSQUITTO, "Granted QoS 2")]),
    refused(3, "CONNACK_REFUSED_SERVER_UNAVAILABLE", Kind::UNAVAILABLE,
        "the broker is there and does not serve now; connect again later")
        .aliases(&["MQTT_CONNECT_UNAVAILABLE", "MQTT_CONNECT_REFUSED_SERVER"]).prints(&[(MOSQUITTO, "Connection Refused: broker unavailable.")]),
    refused(4, "CONNACK_REFUSED_BAD_USERNAME_PASSWORD", Kind::UNAUTHENTICATED,
        "user name or password is wrong; correct them")
        .aliases(&["MQTT_CONNECT_BAD_CREDENTIALS", "MQTT_CONNECT_REFUSED_USERNAME_PASS"])
        .prints(&[(MOSQUITTO, "Connection Refused: bad user name or password.")]),
    left(4, "MQTT_RC_DISCONNECT_WITH_WILL_MSG", Kind::OK,
        "the client leaves and wants its will to be published; nothing to do")
        .aliases(&["MQTT_RC_DISCONNECT_WITH_WILL_MSG", "MQTTREASONCODE_DISCONNECT_WITH_WILL_MESSAGE"])
        .prints(&[(MOSQUITTO, "Disconnect with Will Message")]),
    refused(5, "CONNACK_REFUSED_NOT_AUTHORIZED", Kind::PERMISSION_DENIED,
        "this client may not connect, or gave no password where one is due; give it, or allow the client")
        .aliases(&["MQTT_CONNECT_UNAUTHORIZED", "MQTT_CONNECT_REFUSED_NOT_AUTHORIZED_"]).prints(&[(MOSQUITTO, "Connection Refused: not authorised.")]),
    row(16, "MQTT_RC_NO_MATCHING_SUBSCRIBERS", Kind::OK,
        "the broker took the message and nobody subscribes to it; nothing to do")
        .aliases(&["MQTTREASONCODE_NO_MATCHING_SUBSCRIBERS"]).prints(&[(MOSQUITTO, "No matching subscribers")]),
    connack(16, "QoS2WillRejected", Kind::UNSUPPORTED, "nats-server takes no will with QoS 2; give it QoS 0 or 1"),
    row(17, "MQTT_RC_NO_SUBSCRIPTION_EXISTED", Kind::OK, "there was no such subscription to end; nothing to do")
        .aliases(&["MQTTREASONCODE_NO_SUBSCRIPTION_FOUND"])
        .prints(&[(MOSQUITTO, "No subscription existed"), (PAHO, "No subscription found")]),
    row(24, "MQTT_RC_CONTINUE_AUTHENTICATION", Kind::OK, "the login takes another step; send the next AUTH")
        .aliases(&["MQTTREASONCODE_CONTINUE_AUTHENTICATION"]).prints(&[(MOSQUITTO, "Continue authentication")]),
    row(25, "MQTT_RC_REAUTHENTICATE", Kind::OK, "the client logs in once more; answer with AUTH")
        .aliases(&["MQTTREASONCODE_RE_AUTHENTICATE"]).prints(&[(MOSQUITTO, "Re-authenticate")]),
    over(128, "MQTT_RC_UNSPECIFIED", Kind::UNKNOWN,
        "the broker gives no reason, and unacknowledged messages are in doubt; read its log")
        .aliases(&["MQTTREASONCODE_UNSPECIFIED_ERROR"]).prints(&[(MOSQUITTO, "Unspecified error")]),
    connack(128, "MQTT_RC_UNSPECIFIED", Kind::UNKNOWN,
        "the broker refuses the connection without a reason; read its log"),
    acked(128, "MQTT_RC_UNSPECIFIED", Kind::UNKNOWN,
        "the broker refuses this message or subscription without a reason; read its log, and whether an ACL forbids it"),
    over(129, "MQTT_RC_MALFORMED_PACKET", Kind::PROTOCOL,
        "a packet could not be read, says the broker; check both libraries, and what was published")
        .aliases(&["MQTTREASONCODE_MALFORMED_PACKET"]).prints(&[(MOSQUITTO, "Malformed Packet")]),
    connack(129, "MQTT_RC_MALFORMED_PACKET", Kind::PROTOCOL,
        "the broker could not read CONNECT; check the client's library"),
    over(130, "MQTT_RC_PROTOCOL_ERROR", Kind::PROTOCOL,
        "a packet was out of order, says the broker; check both libraries, and read back what was published")
        .aliases(&["MQTTREASONCODE_PROTOCOL_ERROR"])
        .prints(&[(MOSQUITTO, "Protocol Error"), (PAHO, "Protocol error")]),
    connack(130, "MQTT_RC_PROTOCOL_ERROR", Kind::PROTOCOL,
        "CONNECT breaks a rule of MQTT; check the client's options"),
    over(131, "MQTT_RC_IMPLEMENTATION_SPECIFIC", Kind::UNKNOWN,
        "the broker does not take a packet that is valid, and others are in doubt; read its log for the reason")
        .aliases(&["MQTTREASONCODE_IMPLEMENTATION_SPECIFIC_ERROR"])
        .prints(&[(MOSQUITTO, "Implementation specific error")]),
    connack(131, "MQTT_RC_IMPLEMENTATION_SPECIFIC", Kind::UNKNOWN,
        "the broker does not take a CONNECT that is valid; read its log for the reason"),
    acked(131, "MQTT_RC_IMPLEMENTATION_SPECIFIC", Kind::UNKNOWN,
        "the broker does not take this message or subscription, though it is valid; read its log"),
    refused(132, "MQTT_RC_UNSUPPORTED_PROTOCOL_VERSION", Kind::UNSUPPORTED,
        "the broker does not speak version 5 as it was asked to; connect with 3.1.1")
        .aliases(&["MQTTREASONCODE_UNSUPPORTED_PROTOCOL_VERSION"])
        .prints(&[(MOSQUITTO, "Unsupported Protocol Version")]),
    refused(133, "MQTT_RC_CLIENTID_NOT_VALID", Kind::INVALID_ARGUMENT,
        "the client id is not allowed; take another, as the broker's rules have it")
        .aliases(&["MQTTREASONCODE_CLIENT_IDENTIFIER_NOT_VALID"])
        .prints(&[(MOSQUITTO, "Client Identifier not valid")]),
    refused(134, "MQTT_RC_BAD_USERNAME_OR_PASSWORD", Kind::UNAUTHENTICATED,
        "the broker refuses user name or password; correct them, or add the user there")
        .aliases(&["MQTTREASONCODE_BAD_USER_NAME_OR_PASSWORD"]).prints(&[(MOSQUITTO, "Bad User Name or Password")]),
    over(135, "MQTT_RC_NOT_AUTHORIZED", Kind::PERMISSION_DENIED,
        "the broker does not allow it and leaves, with unacknowledged messages in doubt; change its ACL")
        .aliases(&["MQTTREASONCODE_NOT_AUTHORIZED"]).prints(&[(MOSQUITTO, "Not authorized")]),
    connack(135, "MQTT_RC_NOT_AUTHORIZED", Kind::PERMISSION_DENIED,
        "the broker does not let this client in; give a user and password, or allow the client"),
    acked(135, "MQTT_RC_NOT_AUTHORIZED", Kind::PERMISSION_DENIED,
        "the broker's ACL forbids this topic, and the message was dropped; change the ACL, or the topic"),
    refused(136, "MQTT_RC_SERVER_UNAVAILABLE", Kind::UNAVAILABLE,
        "the broker does not serve now; connect again later, or elsewhere")
        .aliases(&["MQTTREASONCODE_SERVER_UNAVAILABLE"]).prints(&[(MOSQUITTO, "Server unavailable")]),
    over(137, "MQTT_RC_SERVER_BUSY", Kind::THROTTLED,
        "the broker has too much to do and closes, with unacknowledged messages in doubt; wait, then connect again")
        .aliases(&["MQTTREASONCODE_SERVER_BUSY"]).prints(&[(MOSQUITTO, "Server busy")]),
    connack(137, "MQTT_RC_SERVER_BUSY", Kind::THROTTLED,
        "the broker has too much to do to let anybody in; wait, then connect again"),
    refused(138, "MQTT_RC_BANNED", Kind::PERMISSION_DENIED, "an operator has banned this client; ask them")
        .aliases(&["MQTTREASONCODE_BANNED"]).prints(&[(MOSQUITTO, "Banned")]),
    over(139, "MQTT_RC_SERVER_SHUTTING_DOWN", Kind::UNAVAILABLE,
        "the broker shuts down, with unacknowledged messages in doubt; connect again later with the same session")
        .aliases(&["MQTTREASONCODE_SERVER_SHUTTING_DOWN"]).prints(&[(MOSQUITTO, "Server shutting down")]),
    over(140, "MQTT_RC_BAD_AUTHENTICATION_METHOD", Kind::UNAUTHENTICATED,
        "the login was changed to a way that the broker does not take, and messages are in doubt; log in as before")
        .aliases(&["MQTTREASONCODE_BAD_AUTHENTICATION_METHOD"]).prints(&[(MOSQUITTO, "Bad authentication method")]),
    connack(140, "MQTT_RC_BAD_AUTHENTICATION_METHOD", Kind::UNAUTHENTICATED,
        "the broker does not know this way to log in; use another"),
    over(141, "MQTT_RC_KEEP_ALIVE_TIMEOUT", Kind::CONNECTION_LOST,
        "the broker heard nothing for one and a half keep-alives; call the client's loop more often, and connect again")
        .aliases(&["MQTTREASONCODE_KEEP_ALIVE_TIMEOUT"]).prints(&[(MOSQUITTO, "Keep Alive timeout")]),
    over(142, "MQTT_RC_SESSION_TAKEN_OVER", Kind::FENCED,
        "another client has connected with this client id; give each its own, or both throw each other out for ever")
        .aliases(&["MQTTREASONCODE_SESSION_TAKEN_OVER"]).lost(Lost::SESSION)
        .prints(&[(MOSQUITTO, "Session taken over")]),
    over(143, "MQTT_RC_TOPIC_FILTER_INVALID", Kind::INVALID_ARGUMENT,
        "the broker does not take a topic filter and leaves; correct it, and connect again")
        .aliases(&["MQTTREASONCODE_TOPIC_FILTER_INVALID"])
        .prints(&[(MOSQUITTO, "Topic Filter invalid"), (PAHO, "Topic filter invalid")]),
    acked(143, "MQTT_RC_TOPIC_FILTER_INVALID", Kind::INVALID_ARGUMENT,
        "the broker does not take this topic filter; correct it"),
    over(144, "MQTT_RC_TOPIC_NAME_INVALID", Kind::INVALID_ARGUMENT,
        "the broker does not take a topic and leaves, with other messages in doubt; correct the topic")
        .aliases(&["MQTTREASONCODE_TOPIC_NAME_INVALID"])
        .prints(&[(MOSQUITTO, "Topic Name invalid"), (PAHO, "Topic name invalid")]),
    connack(144, "MQTT_RC_TOPIC_NAME_INVALID", Kind::INVALID_ARGUMENT,
        "the broker does not take the topic of the will; correct it"),
    acked(144, "MQTT_RC_TOPIC_NAME_INVALID", Kind::INVALID_ARGUMENT,
        "the broker does not take this topic, and the message was dropped; correct the topic"),
    acks(145, "MQTT_RC_PACKET_ID_IN_USE", Kind::OUT_OF_SEQUENCE,
        "a message with this number is still open, so both sides remember another session; connect with a clean start, and read back")
        .aliases(&["MQTTREASONCODE_PACKET_IDENTIFIER_IN_USE"]).prints(&[(MOSQUITTO, "Packet Identifier in use")]),
    acks(146, "MQTT_RC_PACKET_ID_NOT_FOUND", Kind::OUT_OF_SEQUENCE,
        "the other side has forgotten this message of QoS 2, which may be there once, twice or not; read back")
        .aliases(&["MQTTREASONCODE_PACKET_IDENTIFIER_NOT_FOUND"]).advice(Advice::STOP)
        .prints(&[(MOSQUITTO, "Packet Identifier not found")]),
    over(147, "MQTT_RC_RECEIVE_MAXIMUM_EXCEEDED", Kind::THROTTLED,
        "more messages were open at once than the broker takes; send fewer at a time, as its Receive Maximum says")
        .aliases(&["MQTTREASONCODE_RECEIVE_MAXIMUM_EXCEEDED"]).prints(&[(MOSQUITTO, "Receive Maximum exceeded")]),
    over(148, "MQTT_RC_TOPIC_ALIAS_INVALID", Kind::INVALID_ARGUMENT,
        "a topic alias is 0 or above the broker's maximum; send topics in full, or smaller aliases")
        .aliases(&["MQTTREASONCODE_TOPIC_ALIAS_INVALID"]).prints(&[(MOSQUITTO, "Topic Alias invalid")]),
    over(149, "MQTT_RC_PACKET_TOO_LARGE", Kind::TOO_LARGE,
        "a packet was larger than the broker takes, and others are in doubt; send less at once, or raise its limit")
        .aliases(&["MQTTREASONCODE_PACKET_TOO_LARGE"]).prints(&[(MOSQUITTO, "Packet too large")]),
    connack(149, "MQTT_RC_PACKET_TOO_LARGE", Kind::TOO_LARGE,
        "CONNECT is larger than the broker takes; shorten the will"),
    over(150, "MQTT_RC_MESSAGE_RATE_TOO_HIGH", Kind::THROTTLED,
        "messages came too fast for the broker, and those without an answer are in doubt; connect again, and send more slowly")
        .aliases(&["MQTTREASONCODE_MESSAGE_RATE_TOO_HIGH"]).prints(&[(MOSQUITTO, "Message rate too high")]),
    over(151, "MQTT_RC_QUOTA_EXCEEDED", Kind::QUOTA_EXCEEDED,
        "a limit of the broker is reached and it leaves, with other messages in doubt; raise it")
        .aliases(&["MQTTREASONCODE_QUOTA_EXCEEDED"]).prints(&[(MOSQUITTO, "Quota exceeded")]),
    connack(151, "MQTT_RC_QUOTA_EXCEEDED", Kind::QUOTA_EXCEEDED,
        "the broker has as many clients as it may; raise its limit, or close some"),
    acked(151, "MQTT_RC_QUOTA_EXCEEDED", Kind::QUOTA_EXCEEDED,
        "a limit of the broker keeps this message or subscription out; raise it, or free room"),
    over(152, "MQTT_RC_ADMINISTRATIVE_ACTION", Kind::CONNECTION_LOST,
        "an operator has closed the connection, and messages without an answer are in doubt; ask them before connecting again")
        .aliases(&["MQTTREASONCODE_ADMINISTRATIVE_ACTION"]).advice(Advice::STOP)
        .prints(&[(MOSQUITTO, "Administrative action")]),
    over(153, "MQTT_RC_PAYLOAD_FORMAT_INVALID", Kind::INVALID_ARGUMENT,
        "a message is not text as it claims to be, and others are in doubt; correct its format indicator")
        .aliases(&["MQTTREASONCODE_PAYLOAD_FORMAT_INVALID"]).prints(&[(MOSQUITTO, "Payload format invalid")]),
    connack(153, "MQTT_RC_PAYLOAD_FORMAT_INVALID", Kind::INVALID_ARGUMENT,
        "the will is not text as it claims to be; correct its format indicator"),
    acked(153, "MQTT_RC_PAYLOAD_FORMAT_INVALID", Kind::INVALID_ARGUMENT,
        "this message is not text as it claims to be, and was dropped; correct its format indicator"),
    over(154, "MQTT_RC_RETAIN_NOT_SUPPORTED", Kind::UNSUPPORTED,
        "the broker keeps no retained messages, and others are in doubt; publish without retain")
        .aliases(&["MQTTREASONCODE_RETAIN_NOT_SUPPORTED"]).prints(&[(MOSQUITTO, "Retain not supported")]),
    connack(154, "MQTT_RC_RETAIN_NOT_SUPPORTED", Kind::UNSUPPORTED,
        "the broker keeps no retained will; set it without retain"),
    over(155, "MQTT_RC_QOS_NOT_SUPPORTED", Kind::UNSUPPORTED,
        "the broker does not take this QoS, and other messages are in doubt; publish with a lower one")
        .aliases(&["MQTTREASONCODE_QOS_NOT_SUPPORTED"]).prints(&[(MOSQUITTO, "QoS not supported")]),
    connack(155, "MQTT_RC_QOS_NOT_SUPPORTED", Kind::UNSUPPORTED,
        "the broker does not take a will of this QoS; set a lower one"),
    over(156, "MQTT_RC_USE_ANOTHER_SERVER", Kind::UNAVAILABLE,
        "the broker sends its clients to another one for now; connect to the one that it names")
        .aliases(&["MQTTREASONCODE_USE_ANOTHER_SERVER"]).advice(Advice::REFRESH)
        .prints(&[(MOSQUITTO, "Use another server")]),
    connack(156, "MQTT_RC_USE_ANOTHER_SERVER", Kind::UNAVAILABLE,
        "the broker lets nobody in for now and names another one; connect there")
        .advice(Advice::REFRESH),
    over(157, "MQTT_RC_SERVER_MOVED", Kind::UNAVAILABLE,
        "the broker has moved for good; change the address to the one that it names")
        .aliases(&["MQTTREASONCODE_SERVER_MOVED"]).advice(Advice::FIX_CONFIG).prints(&[(MOSQUITTO, "Server moved")]),
    connack(157, "MQTT_RC_SERVER_MOVED", Kind::UNAVAILABLE,
        "the broker has moved for good and lets nobody in; change the address")
        .advice(Advice::FIX_CONFIG),
    over(158, "MQTT_RC_SHARED_SUBS_NOT_SUPPORTED", Kind::UNSUPPORTED,
        "the broker has no shared subscriptions and leaves; subscribe without $share")
        .aliases(&["MQTTREASONCODE_SHARED_SUBSCRIPTIONS_NOT_SUPPORTED"])
        .prints(&[(MOSQUITTO, "Shared Subscriptions not supported"), (PAHO, "Shared subscriptions not supported")]),
    acked(158, "MQTT_RC_SHARED_SUBS_NOT_SUPPORTED", Kind::UNSUPPORTED,
        "the broker has no shared subscriptions; subscribe without $share"),
    over(159, "MQTT_RC_CONNECTION_RATE_EXCEEDED", Kind::THROTTLED,
        "too many connections came at once and this one is closed, with messages in doubt; wait, then connect again")
        .aliases(&["MQTTREASONCODE_CONNECTION_RATE_EXCEEDED"]).prints(&[(MOSQUITTO, "Connection rate exceeded")]),
    connack(159, "MQTT_RC_CONNECTION_RATE_EXCEEDED", Kind::THROTTLED,
        "too many connections came at once; wait a while, then connect again"),
    over(160, "MQTT_RC_MAXIMUM_CONNECT_TIME", Kind::CONNECTION_LOST,
        "the connection was open as long as the broker allows; connect again")
        .aliases(&["MQTTREASONCODE_MAXIMUM_CONNECT_TIME"]).prints(&[(MOSQUITTO, "Maximum connect time")]),
    over(161, "MQTT_RC_SUBSCRIPTION_IDS_NOT_SUPPORTED", Kind::UNSUPPORTED,
        "the broker has no subscription identifiers and leaves; subscribe without one")
        .aliases(&["MQTTREASONCODE_SUBSCRIPTION_IDENTIFIERS_NOT_SUPPORTED"])
        .prints(&[(MOSQUITTO, "Subscription identifiers not supported"), (PAHO, "Subscription Identifiers not supported")]),
    acked(161, "MQTT_RC_SUBSCRIPTION_IDS_NOT_SUPPORTED", Kind::UNSUPPORTED,
        "the broker has no subscription identifiers; subscribe without one"),
    over(162, "MQTT_RC_WILDCARD_SUBS_NOT_SUPPORTED", Kind::UNSUPPORTED,
        "the broker has no wildcards and leaves; subscribe to each topic")
        .aliases(&["MQTTREASONCODE_WILDCARD_SUBSCRIPTIONS_NOT_SUPPORTED"])
        .prints(&[(MOSQUITTO, "Wildcard Subscriptions not supported")]),
    acked(162, "MQTT_RC_WILDCARD_SUBS_NOT_SUPPORTED", Kind::UNSUPPORTED,
        "the broker has no wildcards; subscribe to each topic"),
    row(256, "MQTT_CONNECT_DISCONNECTED", Kind::CONNECTION_LOST,
        "lwIP's client has no connection to the broker any more, or got none; connect again, and publish what had no answer")
        .lost(Lost::LINK),
    row(257, "MQTT_CONNECT_TIMEOUT", Kind::TIMEOUT,
        "lwIP's client heard nothing from the broker for too long; connect again, and publish what had no answer")
        .advice(Advice::RECONNECT).lost(Lost::LINK),
];

pub(crate) const DOMAIN: Domain = Domain {
    number: 29,
    name: "mqtt",
    system: "mqtt",
    space: "numbers",
    doc: "Reason codes of MQTT 5, answers of 3.1.1 to CONNECT, and the states of PubSubClient.",
    decl: DomainDecl {
        source: "MQTT 5.0, 2.4; MQTT 3.1.1, 3.2.2.3; mosquitto 2.0.11, Paho C 1.3.12, PubSubClient 2.8, lwIP 2.1.3",
        origin: Origin::SERVER,
        rows: ROWS,
        contexts: CONTEXTS,
        ..DomainDecl::EMPTY
    },
};
