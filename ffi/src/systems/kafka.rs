//! Support for `include/derrno/client/rdkafka.h`.

use crate::code::derrno_status;

/// Returns the status for a delivery report's `err` and its rd_kafka_message_status(). With
/// librdkafka's header at hand, use derrno_from_rdkafka().
#[unsafe(no_mangle)]
pub extern "C" fn derrno_from_kafka_delivery(err: i32, status: i32) -> derrno_status {
    derrno::codes::kafka::from_delivery(err, status).into()
}
