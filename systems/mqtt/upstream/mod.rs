//! Compares the tables with libmosquitto, Paho and lwIP.

use derrno::Domain;

use crate::check::check;
use crate::clients::ask;
use crate::headers::members_of;
use crate::texts::texts_of;

#[test]
fn matches_upstream() {
    let mqtt = [
        ("mqtt_protocol.h", "MQTT_RC_SUCCESS"),
        ("mqtt_protocol.h", "CONNACK_ACCEPTED"),
        ("lwip/lwip/apps/mqtt.h", "MQTT_CONNECT_ACCEPTED"), // from liblwip-dev
    ];
    let paho = [
        ("MQTTClient.h", "MQTTCLIENT_"),
        ("MQTTAsync.h", "MQTTASYNC_"),
    ];
    let compared = [
        members_of(Domain::MQTT, "mqtt_protocol.h", "libmosquitto-dev", &mqtt),
        members_of(
            Domain::MQTT,
            "MQTTReasonCodes.h",
            "libpaho-mqtt-dev",
            &[("MQTTReasonCodes.h", "MQTTREASONCODE_SUCCESS")],
        ),
        members_of(
            Domain::MOSQUITTO,
            "mosquitto.h",
            "libmosquitto-dev",
            &[("mosquitto.h", "MOSQ_ERR_AUTH_CONTINUE")],
        ),
        members_of(
            Domain::PAHO,
            "MQTTClient.h and MQTTAsync.h",
            "libpaho-mqtt-dev",
            &paho,
        ),
    ];
    let texts = texts_of(&mut ask("mqtt", "mqtt_texts"));
    check("mqtt", &compared, &texts);
}
