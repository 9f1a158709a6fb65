//! Converts librdkafka results to codes.

use super::*;
use crate::Effect;

/// Returns the code for a message's `err` and its `rd_kafka_message_status`.
///
/// Status 1 (possibly persisted) puts every error in doubt, because an earlier attempt may have
/// been stored. Status 2 combined with an error is treated as status 1. Status 0 (not persisted) is
/// not taken as proof that the write failed, because librdkafka also reports it after the leader
/// has appended the message. If an error is in doubt but the table has no variant for that case,
/// the result is the same number in domain 0, which is classified as unknown and possibly applied.
///
/// ```
/// use derrno::Effect;
/// use derrno::kafka::code;
/// assert_eq!(code(-192, 0).to_string(), "kafka:-192@3 _MSG_TIMED_OUT");
/// assert_eq!(code(-192, 0).verdict().effect(), Effect::MAYBE_APPLIED);
/// assert_eq!(code(21, 0).verdict().effect(), Effect::NOT_APPLIED);
/// assert_eq!(code(21, 1).verdict().effect(), Effect::MAYBE_APPLIED); // an earlier attempt may have been stored
/// assert_eq!(code(6, 0).verdict().effect(), Effect::MAYBE_APPLIED); // librdkafka issue 4953
/// assert_eq!(code(0, 2).to_string(), "kafka:0 NONE");
/// ```
#[must_use]
pub fn code(err: i32, status: i32) -> Code {
    let code = Code::new(DOMAIN, err);
    let effect = classify(err).effect();
    let (context, needed) = match status {
        0 => (NOT_PERSISTED, false),
        _ => (POSSIBLY_PERSISTED, effect == Effect::NOT_APPLIED),
    };
    match VARIANTS.find(err, context) {
        Some(_) => code.in_context(context),
        _ if needed => Code::new(Domain::new(0), err),
        _ => code,
    }
}
