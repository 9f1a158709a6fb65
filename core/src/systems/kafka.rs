//! From what a client gives to the code.

use super::*;
use crate::Effect;

/// The code that decides, of what librdkafka says of a message: its `err`, and `rd_kafka_message_status`.
///
/// Status 1, possibly persisted, makes every code one in doubt, since an earlier try may be stored. Status 0 makes -195
/// not applied. It does not do so for -192, which can follow an attempt that was stored. librdkafka gives status 2 to
/// success alone; with an error it counts as 1. A code that does not end messages, with a doubt, is kept in no domain:
/// unknown, maybe applied.
///
/// ```
/// use derrno::Effect;
/// use derrno::kafka::code;
/// assert_eq!(code(-192, 0).to_string(), "kafka:-192@3 _MSG_TIMED_OUT");
/// assert_eq!(code(-192, 0).verdict().effect(), Effect::MAYBE_APPLIED);
/// assert_eq!(code(10, 0).verdict().effect(), Effect::NOT_APPLIED);
/// assert_eq!(code(10, 1).verdict().effect(), Effect::MAYBE_APPLIED); // an earlier try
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
