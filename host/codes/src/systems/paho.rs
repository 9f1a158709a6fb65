//! Paho's C client: what MQTTClient and MQTTAsync return, below 0. Two numbers differ between them: [`ASYNC`].
//!
//! A number above 0 from a connect is the broker's: a code of [`mqtt`](crate::mqtt).

use crate::rows::*;

contexts! {
    /// Context: from MQTTAsync, where two numbers mean something else than from MQTTClient.
    ASYNC = 1, "from MQTTAsync";
}

const STRERROR: Client = Client::PAHO;

/// The connection is gone, and what has no answer is in doubt.
#[track_caller]
const fn link(native: i32, name: &'static str, kind: Kind, message: &'static str) -> RowDecl {
    row(native, name, kind, message).effect(Effect::MAYBE_APPLIED).lost(Lost::LINK).origin(Origin::TRANSPORT)
}

#[rustfmt::skip]
const ROWS: &[RowDecl] = &[
    row(-19, "MQTTASYNC_MAX_BUFFERED", Kind::MISUSE,
        "the number of buffered messages is negative; correct the connect options")
        .prints(&[(STRERROR, "maxBufferedMessages in the connect options must be >= 0")]),
    row(-18, "MQTTASYNC_COMMAND_IGNORED", Kind::BUSY,
        "a connect or disconnect is under way already; wait for its callback")
        .prints(&[(STRERROR, "Connect or disconnect command ignored")]),
    row(-17, "MQTTCLIENT_0_LEN_WILL_TOPIC", Kind::MISUSE, "the will has no topic; set one")
        .aliases(&["MQTTASYNC_0_LEN_WILL_TOPIC"]).prints(&[(STRERROR, "Zero length will topic on connect")]),
    row(-16, "MQTTCLIENT_WRONG_MQTT_VERSION", Kind::MISUSE,
        "the client was created for another version of MQTT than the call; create it with the right one")
        .aliases(&["MQTTASYNC_WRONG_MQTT_VERSION"])
        .prints(&[(STRERROR, "Client created for another version of MQTT")]),
    row(-15, "MQTTCLIENT_BAD_MQTT_OPTION", Kind::MISUSE,
        "an option does not belong to this version of MQTT; leave it out")
        .aliases(&["MQTTASYNC_BAD_MQTT_OPTION"]).prints(&[(STRERROR, "Options for wrong MQTT version")]),
    row(-14, "MQTTCLIENT_BAD_PROTOCOL", Kind::MISUSE,
        "the address begins with a word that Paho does not know; write tcp://, ssl:// or ws://")
        .aliases(&["MQTTASYNC_BAD_PROTOCOL"]).prints(&[(STRERROR, "Invalid protocol scheme")]),
    row(-13, "MQTTASYNC_SSL_NOT_SUPPORTED", Kind::UNSUPPORTED,
        "this build of MQTTAsync has no TLS; link paho-mqtt3as").prints(&[(STRERROR, "SSL is not supported")]),
    row(-12, "MQTTASYNC_MAX_BUFFERED_MESSAGES", Kind::EXHAUSTED,
        "the buffer of unsent messages is full, and this one was not taken; wait, or enlarge it")
        .prints(&[(STRERROR, "No more messages can be buffered")]),
    row(-11, "MQTTCLIENT_BAD_MQTT_VERSION", Kind::MISUSE,
        "the version of MQTT in the options is not one; set 3, 4 or 5")
        .prints(&[(STRERROR, "Unrecognized MQTT version")]),
    link(-11, "MQTTASYNC_OPERATION_INCOMPLETE", Kind::CANCELLED,
        "the call was given up before it was done, as by a disconnect, and its message may be out; read back")
        .context(ASYNC).aliases(&["MQTTASYNC_OPERATION_INCOMPLETE"]).lost(Lost::NOTHING)
        .prints(&[(STRERROR, "Operation discarded before completion")]),
    row(-10, "MQTTCLIENT_SSL_NOT_SUPPORTED", Kind::UNSUPPORTED,
        "this build of MQTTClient has no TLS; link paho-mqtt3cs").prints(&[(STRERROR, "SSL is not supported")]),
    row(-10, "MQTTASYNC_NO_MORE_MSGIDS", Kind::THROTTLED,
        "all numbers of messages are in use; wait until some are acknowledged")
        .context(ASYNC).aliases(&["MQTTASYNC_NO_MORE_MSGIDS"]).prints(&[(STRERROR, "Too many pending commands")]),
    row(-9, "MQTTCLIENT_BAD_QOS", Kind::MISUSE, "the QoS is none of 0, 1 and 2; correct it")
        .aliases(&["MQTTASYNC_BAD_QOS"]).prints(&[(STRERROR, "Invalid QoS value")]),
    row(-8, "MQTTCLIENT_BAD_STRUCTURE", Kind::MISUSE,
        "a structure has no valid id or version; begin it with its initializer")
        .aliases(&["MQTTASYNC_BAD_STRUCTURE"]).prints(&[(STRERROR, "Bad structure")]),
    row(-7, "MQTTCLIENT_TOPICNAME_TRUNCATED", Kind::OK,
        "the topic of a message that came has a NUL within; read it by its length")
        .aliases(&["MQTTASYNC_TOPICNAME_TRUNCATED"])
        .prints(&[(STRERROR, "Topic containing NULL characters has been truncated")]),
    row(-6, "MQTTCLIENT_NULL_PARAMETER", Kind::MISUSE, "a parameter is NULL where it must not be; correct the call")
        .aliases(&["MQTTASYNC_NULL_PARAMETER"]).prints(&[(STRERROR, "Invalid (NULL) parameter")]),
    row(-5, "MQTTCLIENT_BAD_UTF8_STRING", Kind::INVALID_ARGUMENT,
        "a text is not valid UTF-8; correct topic, client id or user")
        .aliases(&["MQTTASYNC_BAD_UTF8_STRING"]).prints(&[(STRERROR, "Invalid UTF8 string")]),
    row(-4, "MQTTCLIENT_MAX_MESSAGES_INFLIGHT", Kind::THROTTLED,
        "as many messages are open as allowed, and this one was not taken; wait for an acknowledgement")
        .aliases(&["MQTTASYNC_MAX_MESSAGES_INFLIGHT"])
        .prints(&[(STRERROR, "Maximum in-flight messages amount reached")]),
    link(-3, "MQTTCLIENT_DISCONNECTED", Kind::CLOSED,
        "the client is not connected, and sends what it had accepted after the next connect; connect, and do not repeat that")
        .aliases(&["MQTTASYNC_DISCONNECTED"]).prints(&[(STRERROR, "Disconnected")]),
    row(-2, "MQTTASYNC_PERSISTENCE_ERROR", Kind::IO,
        "the store of open messages failed; check its folder, and read back")
        .aliases(&["MQTTCLIENT_PERSISTENCE_ERROR"]).prints(&[(STRERROR, "Persistence error")]),
    link(-1, "MQTTCLIENT_FAILURE", Kind::UNKNOWN,
        "it failed without a reason, often since the broker cannot be reached or TLS failed; set MQTT_C_CLIENT_TRACE=ON, and read back")
        .aliases(&["MQTTASYNC_FAILURE"]).prints(&[(STRERROR, "Failure")]),
    row(0, "MQTTCLIENT_SUCCESS", Kind::OK,
        "the call is accepted; of a message its delivery token tells the outcome")
        .aliases(&["MQTTASYNC_SUCCESS"]),
];

pub(crate) const DOMAIN: Domain = Domain {
    number: 31,
    name: "paho",
    system: "mqtt",
    space: "numbers",
    doc: "What Paho's C client returns.",
    decl: DomainDecl {
        source: "MQTTClient.h and MQTTAsync.h 1.3.12",
        origin: Origin::CLIENT,
        rows: ROWS,
        contexts: CONTEXTS,
        ..DomainDecl::EMPTY
    },
};
