//! Kafka (three brokers), using the Java client, librdkafka, confluent-kafka and raw requests.
//!
//! librdkafka's mock cluster returns the codes that these scenarios do not provoke.

use std::process::Command;

use crate::harness::{assert_output, programs, script};

#[test]
fn kafka_errors_and_effects_match_the_table() {
    let producers = programs("kafka/producer.c", "kafka", &["-lrdkafka"]);
    assert_output(
        script("kafka/brokers.py").args(producers),
        "kafka/brokers.txt",
    );
}

#[test]
fn kafka_errors_from_the_mock_cluster_match_the_table() {
    for program in programs("kafka/mock.c", "kafka", &["-lrdkafka"]) {
        assert_output(&mut Command::new(program), "kafka/mock.txt");
    }
}
