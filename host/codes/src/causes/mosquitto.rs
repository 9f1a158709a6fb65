//! Causes of the errors of libmosquitto, and of Paho's Python, which has the same numbers.

use super::{Known, cause, known};

#[rustfmt::skip]
pub(super) const CAUSES: &[Known] = &[
    known(&["MOSQ_ERR_CONN_REFUSED"], "", &[
        cause("user name or password is wrong, or missing", "the broker's log: \"not authorised\"",
            "give both: username_pw_set() before connect(); mosquitto 2 lets nobody in without",
            "https://mosquitto.org/documentation/migrating-to-2-0/").seen_in(&["the connection was refused"]).perhaps(),
    ]),
    known(&["MOSQ_ERR_CONN_LOST"], "the broker's log says why it closes", &[
        cause("another client has the same client id", "the broker's log: \"closing old connection\"",
            "give each client its own id", "https://github.com/mqttjs/MQTT.js/issues/684"),
        cause("in the broker's log: \"client <unknown>\"", "the line before it, from OpenSSL",
            "harmless, if it is a probe; else a client with the wrong port, or that does not trust the broker",
            "https://github.com/eclipse-mosquitto/mosquitto/issues/1607").seen_in(&["socket error on client <unknown>"]),
        cause("in the broker's log: \"Socket error on client\"", "",
            "harmless, if it comes back: it was asleep or out of reach; else the client's own log says why",
            "https://github.com/eclipse-mosquitto/mosquitto/issues/1667"),
        cause("mosquitto 2 wants a login", "the broker's log: \"not authorised\"",
            "give user and password; allow_anonymous true lets everybody in", "https://github.com/eclipse-mosquitto/mosquitto/issues/3514"),
        cause("if it comes every few seconds", "the broker's log names one client id twice",
            "give each client its own client id; two with the same throw each other out", "https://github.com/eclipse-paho/paho.mqtt.javascript/issues/96")
            .seen_in(&["amqjs0008i", "[code:7]", "result code 7", "rc 7", "rc: 7", "rc=7", "(7)", "unexpected disconnect", "unexpected mqtt disconnect", "(32109)", "without disconnect", "disconnected from mqtt server"]).perhaps(),
        cause("AWS IoT: \"AWS_ERROR_MQTT_UNEXPECTED_HANGUP\"", "the certificate's policy", "let the policy allow iot:Connect with this client id, and the topics; give each client its own id",
            "https://docs.aws.amazon.com/iot/latest/developerguide/mqtt.html").seen_in(&["libaws-c-mqtt"]),
        cause("\"transport_read()\": the broker has closed", "the broker's log, at the same second",
            "give each device its own client id; let the broker allow its topics; mqtts:// for a port with TLS",
            "https://github.com/espressif/esp-idf/issues/5448").seen_in(&["mqtt_message_receive()"]).perhaps(),
        cause("esp-mqtt: \"Writing didn't complete\"", "", "the link is slow or gone: publish less at once, or raise network.timeout_ms",
            "espressif/esp-mqtt: mqtt_client.c"),
        cause("the port wants TLS", "8883 instead of 1883", "tls_set with the CA file, or the plain port",
            "https://mosquitto.org/man/mosquitto-tls-7.html"),
    ]),
    known(&["MOSQ_ERR_NO_CONN"], "", &[
        cause("it publishes before the connection is made", "the connect callback was not called yet",
            "publish from the connect callback, or wait for it: loop_start, is_connected",
            "https://mosquitto.org/api/files/mosquitto-h.html"),
    ]),
    known(&["MOSQ_ERR_KEEPALIVE", "MQTT_ERR_KEEPALIVE@1"], "", &[
        cause("the client's loop does not run often enough", "a callback that takes long",
            "loop_start(), and no long work in callbacks", "https://github.com/eclipse-paho/paho.mqtt.python/issues/731"),
        cause("the network went away, as when Wi-Fi changes", "",
            "let the client connect again by itself: automaticReconnect, reconnectPeriod", "https://github.com/hivemq/hivemq-mqtt-client/issues/508").seen_in(&["pingresp", "ping timed out", "no activity, keepalive", "keepalive timeout"]).perhaps(),
        cause("Go: \"pingresp not received\"", "", "a handler blocks the client: SetOrderMatters(false), or work in a goroutine; else the network broke",
            "https://github.com/eclipse-paho/paho.mqtt.golang/issues/263").perhaps(),
        cause("esp-mqtt: \"No PING_RESP\"", "", "Wi-Fi is weak, or the event handler blocks: go nearer, and do long work in another task",
            "espressif/esp-mqtt: mqtt_client.c").perhaps(),
    ]),
    known(&["MOSQ_ERR_TLS"], "", &[
        cause("the CA file is missing, or of another CA", "openssl s_client -connect HOST:8883 -CAfile CA.pem",
            "give tls_set the CA that signed the broker's certificate", "https://mosquitto.org/man/mosquitto-tls-7.html"),
    ]),
];
