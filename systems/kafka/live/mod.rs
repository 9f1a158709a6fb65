//! The mock cluster of librdkafka, no broker of Kafka, by librdkafka.
//!
//! In the process of the client. No broker of Kafka is in the public registries.

use std::process::Command;

use crate::harness::{agrees, programs};

#[test]
fn what_became_of_messages_transactions_and_commits() {
    for program in programs("kafka/mock.c", "kafka", &["-lrdkafka"]) {
        agrees(&mut Command::new(program), "kafka/mock.txt");
    }
}
