//! Support for `include/derrno/client/rdkafka.h`.

use crate::code::derrno_code;

/// Internal: use derrno_from_rdkafka().
#[unsafe(no_mangle)]
pub extern "C" fn derrno_kafka_code_(err: i32, status: i32) -> derrno_code {
    derrno::codes::kafka::from_delivery(err, status).into()
}
