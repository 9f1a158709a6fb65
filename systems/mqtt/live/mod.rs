//! mosquitto, using raw packets and libmosquitto.

use derrno_tests::workspace::scratch;

use crate::harness::{assert_output, free_port, script};

#[test]
fn mqtt_errors_and_effects_match_the_table() {
    let mut broker = script("mqtt/broker.py");
    assert_output(
        broker
            .arg(scratch("live-mqtt"))
            .arg(free_port().to_string()),
        "mqtt/broker.txt",
    );
}
