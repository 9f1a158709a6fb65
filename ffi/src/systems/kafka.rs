//! Kafka delivery reports.

use crate::code::derrno_status;

/// Returns the status for a delivery report's `err` and its rd_kafka_message_status(). Never add
/// DERRNO_FACT_SENT_ONCE: librdkafka resends after a leader change even with `retries=0`.
#[unsafe(no_mangle)]
pub extern "C" fn derrno_from_kafka_delivery(err: i32, status: i32) -> derrno_status {
    derrno::codes::kafka::from_delivery(err, status).into()
}
