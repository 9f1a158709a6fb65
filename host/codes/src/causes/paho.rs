//! Causes of the errors of Paho's C, and of its Java where that means the same.

use super::{Known, cause, known};

#[rustfmt::skip]
pub(super) const CAUSES: &[Known] = &[
    known(&["MQTTCLIENT_MAX_MESSAGES_INFLIGHT"], "the broker acknowledges nothing", &[
        cause("Java: \"Too many publishes in progress\"", "", "wait for earlier ones, then publish it again; raise setMaxInflight(), which is 10",
            "https://github.com/openhab/openhab-core/pull/970"),
    ]),
];
