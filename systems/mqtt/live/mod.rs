//! mosquitto, by raw packets and libmosquitto.

use derrno_tests::place::scratch;

use crate::harness::{agrees, free_port, script};

#[test]
fn what_a_broker_of_mqtt_refuses() {
    let mut broker = script("mqtt/broker.py");
    agrees(broker.arg(scratch("live-mqtt")).arg(free_port().to_string()), "mqtt/broker.txt");
}
