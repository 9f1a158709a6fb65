//! Causes of the classes of nats-py.

use super::nats::{LOGIN, MAX_PAYLOAD, NO_RESPONDERS, NO_SERVER, SLOW_CONSUMER, STALE, TIMEOUT, TLS_WANTED};
use super::{Known, cause, known};

#[rustfmt::skip]
pub(super) const CAUSES: &[Known] = &[
    known(&["NoServersError"], "no server of the list answers", NO_SERVER),
    known(&["AuthorizationError"], "the login is wrong: no repeat helps", LOGIN),
    known(&["SecureConnWantedError"], "", TLS_WANTED),
    known(&["NoRespondersError", "NoStreamResponseError"], "nobody listens on the subject", NO_RESPONDERS),
    known(&["TimeoutError"], "no answer can come", TIMEOUT),
    known(&["SlowConsumerError"], "the program loses messages all the time", SLOW_CONSUMER),
    known(&["StaleConnectionError"], "", STALE),
    known(&["MaxPayloadError"], "", MAX_PAYLOAD),
    known(&["NatsError"], "", &[
        cause("the server closed it at once: \"expecting INFO message\"", "nc HOST 4222 prints INFO at once",
            "it is starting: the client tries again; if it stays, correct the port, or let the proxy pass TCP",
            "https://docs.nats.io/reference/reference-protocols/nats-protocol"),
    ]),
    known(&["FetchTimeoutError"], "", &[
        cause("there are no new messages", "", "harmless: fetch again",
            "https://docs.nats.io/nats-concepts/jetstream/consumers"),
    ]),
    known(&["ServiceUnavailableError"], "", &[
        cause("nobody answers for JetStream: \"code=None\"", "curl HOST:8222/jsz says \"disabled\": true",
            "start the server with -js, and enable JetStream for the account", "https://github.com/nats-io/nats.go/issues/866").perhaps(),
    ]),
    known(&["NotFoundError"], "", &[
        super::jetstream::GONE,
    ]),
];
