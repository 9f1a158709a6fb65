//! mosquitto, using raw packets and libmosquitto.

use crate::harness::{assert_output, script_with};

#[test]
fn mqtt_errors_and_effects_match_the_table() {
    let mut script = script_with("mqtt/broker.py", 1);
    assert_output(&mut script, "mqtt/broker.txt");
}
