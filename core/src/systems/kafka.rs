//! Converts librdkafka results to statuses.

use super::*;

/// `RD_KAFKA_MSG_STATUS_NOT_PERSISTED`.
const STATUS_NOT_PERSISTED: i32 = 0;

/// Returns the status for a delivery report, given the message's `err` and its
/// `rd_kafka_message_status`.
///
/// Any message status other than "not persisted" means that an earlier attempt may have been
/// stored, and adds [`Facts::RESENT`] to an error. "Not persisted" is not taken as proof that the
/// write failed, because librdkafka also reports it after the leader has appended the message.
///
/// ```
/// use derrno::{Effect, codes::kafka};
/// let effect = |err, status| kafka::from_delivery(err, status).verdict().effect();
/// assert_eq!(effect(21, 0), Effect::NOT_APPLIED);
/// assert_eq!(effect(21, 1), Effect::MAYBE_APPLIED); // possibly persisted
/// assert_eq!(effect(6, 0), Effect::MAYBE_APPLIED); // librdkafka issue 4953
/// assert!(kafka::from_delivery(0, 2).is_ok());
/// ```
#[inline]
pub fn from_delivery(err: i32, message_status: i32) -> Status {
    let status = Status::new(DOMAIN, err);
    if classify(err).is_ok() {
        status
    } else if message_status != STATUS_NOT_PERSISTED {
        status.with_facts(Facts::RESENT)
    } else {
        VARIANTS.select(status, NOT_PERSISTED)
    }
}
