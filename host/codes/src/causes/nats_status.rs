//! Causes of the statuses of NATS.

use super::nats::NO_RESPONDERS;
use super::{Known, cause, known};

const CONSUMERS: &str = "https://docs.nats.io/nats-concepts/jetstream/consumers";

#[rustfmt::skip]
pub(super) const CAUSES: &[Known] = &[
    known(&["No Responders"], "nobody listens on the subject", NO_RESPONDERS),
    known(&["Conflict@2"], "", &[
        cause("it was idle for too long, or its stream was deleted", "", "give it a durable name, or raise inactive_threshold", CONSUMERS),
    ]),
    known(&["Conflict@6"], "", &[
        cause("many readers, or pulls that nobody waits for", "nats consumer info STREAM NAME",
            "let pulls expire, and send fewer at once; max_waiting is set when the consumer is made", CONSUMERS).seen_in(&["maxwaiting"]).perhaps(),
    ]),
];
