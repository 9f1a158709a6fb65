//! Causes of the errors of MQTT, and of the states of PubSubClient.

use super::{Known, cause, known};

const MIGRATE: &str = "https://mosquitto.org/documentation/migrating-to-2-0/";
const SPEC: &str = "https://docs.oasis-open.org/mqtt/mqtt/v5.0/os/mqtt-v5.0-os.html";

#[rustfmt::skip]
pub(super) const CAUSES: &[Known] = &[
    known(&["MQTT_CONNECT_FAILED"], "the broker is not reached: MQTT has not begun yet", &[
        cause("address or port is wrong, or a firewall is between", "from another machine: mosquitto_sub -h HOST -t '#'",
            "correct them; 1883 is plain, 8883 is TLS: mqtts://, ssl://, WiFiClientSecure", "https://github.com/knolleary/pubsubclient/issues/203").seen_in(&["rc=-2", "rc -2", "state -2", "(32103)", "error transport connect", "tcp/tls connect failure"]).perhaps(),
        cause("a browser speaks WebSocket alone", "", "take the broker's port for that, not 1883; mosquitto: listener 9001, protocol websockets",
            "https://mosquitto.org/man/mosquitto-conf-5.html").seen_in(&["amqjs0007e", "amqjsc0001e"]).perhaps(),
        cause("mosquitto 2 listens on its own machine alone", "ss -ltn: 127.0.0.1:1883",
            "write \"listener 1883\" and a login into mosquitto.conf", MIGRATE),
        cause("the ESP8266 is also an access point", "",
            "WiFi.mode(WIFI_STA) before WiFi.begin", "https://github.com/knolleary/pubsubclient/issues/203"),
    ]),
    known(&["MQTT_CONNECTION_TIMEOUT"], "", &[
        cause("the port does not speak MQTT, or wants TLS", "mosquitto_sub -h HOST -p PORT -t '#' -d",
            "take the right port: 1883 is plain, 8883 is TLS: mqtts://, ssl://, WiFiClientSecure", "https://github.com/knolleary/pubsubclient/issues/585")
            .seen_in(&["rc=-4", "rc = -4", "rc -4", "state -4", "state=-4", "missing connection acknowledgement", "connack timeout", "esp_mqtt_connect", "error while authenticating"]).perhaps(),
        cause("Java: the answer to a ping is not read", "", "let messageArrived() return at once, and work in another thread; else the network broke",
            "https://github.com/eclipse-paho/paho.mqtt.java/issues/716").seen_in(&["checkforactivity", "no activity, keepalive"]).perhaps(),
        cause("the program is away for longer than the keep-alive", "delay() or a sensor between calls of loop()",
            "call client.loop() more often, or setKeepAlive(60)", "https://github.com/knolleary/pubsubclient/issues/433"),
    ]),
    known(&["MQTT_CONNECTION_LOST"], "", &[
        cause("another client has the same client id", "the broker's log: \"closing old connection\"",
            "give each client its own id", "https://github.com/mqttjs/MQTT.js/issues/1585").seen_in(&["closing old connection", "taken over", "takeover"]),
        cause("the program calls loop() too rarely", "the broker's log: \"has exceeded timeout\"",
            "call client.loop() in each turn, without delay()", "https://github.com/knolleary/pubsubclient/issues/480"),
        cause("coreMQTT: \"MQTTRecvFailed\"", "the policy of the device's certificate",
            "AWS IoT closes at what the policy lacks: allow iot:Connect with this id, Publish and Subscribe",
            "https://docs.aws.amazon.com/iot/latest/developerguide/iot-policy-actions.html").seen_in(&["mqttsendfailed"]).perhaps(),
        cause("Java: \"(32102)\"", "", "the client still disconnects: wait until that has ended, then connect",
            "https://github.com/aws-amplify/aws-sdk-android/issues/3036").perhaps(),
        cause("umqtt: \"in wait_msg\"", "", "the broker has closed: call ping() within each keepalive, and give each board its own client id",
            "micropython/micropython-lib: micropython/umqtt.simple/umqtt/simple.py").perhaps(),
    ]),
    known(&["MQTT_DISCONNECTED"], "", &[
        cause("the connection broke before, or is not made yet", "",
            "what this call had is not kept: send it again when connected",
            "espressif/esp-mqtt: mqtt_client.c").seen_in(&["not connected", "notconnected", "not_connected", "(32104)"]),
        cause("the broker closed before it answered CONNECT", "the broker's log, at the same second",
            "take TLS on both sides or on none; of AWS IoT let the policy allow iot:Connect with this id",
            "https://docs.aws.amazon.com/iot/latest/developerguide/iot-policy-actions.html").seen_in(&["failed, rc=-1", "failed with state -1", "failed to ... rc -1"]).perhaps(),
    ]),
    known(&["CONNACK_REFUSED_NOT_AUTHORIZED", "MQTT_RC_NOT_AUTHORIZED@1"], "", &[
        cause("mosquitto 2 lets nobody in without a login", "the broker's log: \"disconnected, not authorised\"",
            "make a user with mosquitto_passwd, and give it; allow_anonymous true lets everybody in", MIGRATE).seen_in(&["client <unknown>", "not authorised"]).perhaps(),
        cause("RabbitMQ", "its log", "make a user with rabbitmqctl: guest connects from the server's own machine alone",
            "https://www.rabbitmq.com/docs/mqtt").seen_in(&["mqtt login failed", "mqtt connection failed: access"]).perhaps(),
        cause("user name or password is wrong, or missing", "mosquitto_sub -h HOST -u USER -P PASSWORD -t x -E -d",
            "correct them in the client, or add the user to the broker; mosquitto 2 lets nobody in without", "https://github.com/eclipse-mosquitto/mosquitto/issues/2036")
            .seen_in(&["rc=5", "rc = 5", "rc 5", "state 5", "result code 5", "return code 5", "mqttexception: 5", "code not authorized", "code = 5",
                "refused: not authorized", "refused: not authorised", "refused, not authorized", "not_authorized", "to connect (5)", "returncode.notauthorized"]),
        cause("Azure IoT Hub", "the portal: the device is enabled, and its connection string", "copy the device's own connection string, not the hub's, and set the clock: the token has a date",
            "https://learn.microsoft.com/en-us/azure/iot-hub/iot-hub-troubleshoot-connectivity").seen_in(&["azure", "iothub", "refusednotauthorized", "connection not accepted", "session_present"]),
    ]),
    known(&["CONNACK_REFUSED_PROTOCOL_VERSION", "MQTT_RC_UNSUPPORTED_PROTOCOL_VERSION"], "", &[
        cause("a bridge of mosquitto to another broker", "", "write bridge_protocol_version mqttv311 and try_private false", "https://mosquitto.org/man/mosquitto-conf-5.html"),
        cause("the client speaks MQTT 5, and the broker does not", "", "set the client to 3.1.1: protocolVersion 4, MQTTv311", "https://mosquitto.org/documentation/"),
    ]),
    known(&["CONNACK_REFUSED_IDENTIFIER_REJECTED"], "", &[
        cause("umqtt: \"MQTTException: 2\"", "", "a mosquitto with max_keepalive refuses keepalive 0: write MQTTClient(ID, HOST, keepalive=60)",
            "https://mosquitto.org/man/mosquitto-conf-5.html").perhaps(),
        cause("the client id is empty, and the session is to stay", "", "give it an id, or a clean session", SPEC),
    ]),
    known(&["MQTT_RC_SESSION_TAKEN_OVER"], "two clients throw each other out, again and again", &[
        cause("another client has the same client id", "the broker's log: \"closing old connection\"",
            "give each client its own id, as with its MAC address in it", "https://github.com/mqttjs/MQTT.js/issues/684"),
    ]),
    known(&["MQTT_RC_KEEP_ALIVE_TIMEOUT"], "", &[
        cause("\"Client <unknown> has exceeded timeout\"", "", "it opened the port and sent no CONNECT: a probe, a weak link, or TLS on one side alone",
            "https://github.com/knolleary/pubsubclient/issues/445"),
        cause("the client's loop does not run, or its Wi-Fi is weak", "",
            "call loop() often, without delay(); in Python loop_start(), and short callbacks; check the signal", "https://github.com/eclipse-paho/paho.mqtt.python/issues/174").seen_in(&["exceeded timeout"]).perhaps(),
        cause("the device slept or lost its network", "", "harmless: connect again with the same session", SPEC),
    ]),
    known(&["MQTT_RC_PROTOCOL_ERROR", "MQTT_RC_MALFORMED_PACKET"], "the client's library sends broken packets", &[
        cause("a client that others make, as in a device or a plugin", "the broker's log: \"disconnected due to protocol error\"",
            "upgrade its firmware or library; send less at once: a message larger than its buffer does this, too",
            "https://github.com/openshwprojects/OpenBK7231T_App/issues/204").seen_in(&["protocol error", "malformed packet"]).perhaps(),
        cause("several threads write to one connection", "", "publish from one thread or task alone", "https://github.com/eclipse-mosquitto/mosquitto/issues/2633"),
    ]),
    known(&["MQTT_RC_PACKET_TOO_LARGE"], "", &[
        cause("the broker's limit", "max_packet_size in the broker's settings", "raise it, or send less at once", "https://mosquitto.org/man/mosquitto-conf-5.html"),
    ]),
    known(&["CONNACK_REFUSED_BAD_USERNAME_PASSWORD", "MQTT_RC_BAD_USERNAME_OR_PASSWORD"], "", &[
        cause("user name or password is wrong", "mosquitto_sub -h HOST -u USER -P PASSWORD -t x -E -d",
            "correct them; with Home Assistant's add-on take a user of Home Assistant", "https://github.com/home-assistant/addons/blob/master/mosquitto/DOCS.md"),
    ]),
    known(&["MQTT_RC_NOT_AUTHORIZED"], "", &[
        cause("user name or password is wrong, or missing", "mosquitto_sub -h HOST -u USER -P PASSWORD -t x -E -d",
            "correct user name and password; mosquitto 2 lets nobody in without", MIGRATE).seen_in(&["connack", " connect", "connecting"]).perhaps(),
    ]),
    known(&["MQTT_RC_NOT_AUTHORIZED@2"], "", &[
        cause("AWS IoT: \"AUTHORIZATION_FAILURE\"", "the policy of the device's certificate",
            "let the policy allow iot:Connect with this id, and iot:Publish, Subscribe, Receive on these topics",
            "https://docs.aws.amazon.com/iot/latest/developerguide/cwl-format.html").seen_in(&["forbidden_access"]),
        cause("the ACL does not name this topic: \"Denied PUBLISH\"", "acl_file of mosquitto",
            "add: topic readwrite NAME/#; with version 3.1.1 the broker says nothing and drops it", "https://mosquitto.org/man/mosquitto-conf-5.html"),
    ]),
];
