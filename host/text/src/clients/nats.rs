//! NATS: its server and JetStream, its CLI, and nats.c, nats.go, nats.rs, nats.js, nats.java, nats.net, nats-py.

use derrno::{Code, Domain, nats, nats_err};

use super::general::{self, *};
use crate::codes::{self, Client, Row};
use crate::finding::Evidence;
use crate::form::{Sign::*, *};

pub(super) const SYSTEMS: &[System] = &[System {
    domains: &[
        Domain::NATS,
        Domain::JETSTREAM,
        Domain::NATS_STATUS,
        Domain::NATS_ERR,
        Domain::NATS_PY,
        Domain::NATS_MICRO,
    ],
    words: &[
        "nats",
        "@nats-io*",
        "natserror*",
        "natsjs*",
        "natskv*",
        "natsobj*",
        "natsno*",
        "natsserver*",
        "natsstatus*",
        "natsexception*",
        "natsjetstream*",
        "jetstream*",
        "$js.api",
        "_inbox",
        // How nats-server names a connection in its log.
        "- cid:*",
        "- rid:*",
        "- gid:*",
        "- lid:*",
        "- wid:*",
    ],
    prefixes: &["nats: ", "natserror: "],
    codes: &[
        // `"code":404,"err_code":10059`: the pair is JetStream's. Many others have errors with such numbers.
        CodeForm::new(Domain::JETSTREAM, &["jerr={number}"], &[(JETSTREAMS, SURE)]),
        CodeForm::new(
            Domain::JETSTREAM,
            &["err_code={number}"],
            &[(&[Named, TEN], SURE), (&[Near(&["code"]), TEN], SURE), (JETSTREAMS, LIKELY)],
        ),
        CodeForm::new(
            Domain::JETSTREAM,
            ERROR_CODE,
            &[
                (&[Named, TEN], SURE),
                (&[Near(&["code"]), TEN], SURE),
                (&[Alone, TEN], POSSIBLE),
                (JETSTREAMS, NO),
            ],
        ),
        // How clients end what the server said: `no suitable peers for placement (10005)`, `[10059]`.
        CodeForm::new(Domain::JETSTREAM, &["(10{number})", "[10{number}]"], &[(&[Named, TEN], LIKELY)]),
        CodeForm::new(
            Domain::NATS_ERR,
            &["-err '{text}'", "route error '{text}'", "leafnode error '{text}'", "gateway error '{text}'"],
            &[(&[KnownText], SURE), (&[Named], SURE), (&[], LIKELY)],
        ),
        CodeForm::new(Domain::NATS_STATUS, &["nats/1.0 {number}{text}"], &[(&[], SURE)]),
        // nats.js has the status as a string: `{"name":"NatsError","code":"503"}`
        CodeForm::new(Domain::NATS_STATUS, CODE, OF_NATS_JS),
        CodeForm::new(Domain::NATS_STATUS, ERROR_CODE, OF_NATS_JS),
        CodeForm::new(Domain::NATS_STATUS, RETCODE, OF_NATS_JS),
    ],
    texts: &[
        TextForm::new(&[Domain::JETSTREAM], &[], "{text}", &[NUMBER, CAUSE, PREFIXED, TEXT])
            .numbered_by(of_jetstream),
        TextForm::new(&[Domain::NATS_STATUS], &[], "{text}", &[STATUS, PREFIXED, TEXT]),
        // `Error: 5 - Connection Closed`
        TextForm::new(&[Domain::NATS], &[], "{text}", &[NUMBER, PREFIXED, DASHED, TEXT]),
        general::TEXTS,
    ],
    names: &[
        NameForm::new(&[Domain::JETSTREAM], Names::Prefixed(&["JS"]), Evidence::Name, &[OWN_NAME]),
        NameForm::new(&[Domain::JETSTREAM], Names::Others, Evidence::Name, &[NAME]),
        NameForm::new(&[Domain::NATS], Names::Prefixed(&["NATS_"]), Evidence::Name, &[OWN_NAME]),
        NameForm::new(&[Domain::NATS], Names::Others, Evidence::Name, &[NAME]),
        // nats.js calls all its errors so.
        NameForm::new(&[Domain::NATS_PY], Names::Prefixed(&["NatsError"]), Evidence::Class, &[OF_PYTHON]),
        NameForm::new(&[Domain::NATS_PY], Names::Others, Evidence::Class, &[CLASS]),
        NameForm::new(&[Domain::NATS_MICRO], Names::All, Evidence::Name, &[NAME]),
    ],
    derived,
    messages: &[
        // server/errors.go, as the server logs it of a connection: `10.0.0.18:64737 - cid:171031 - authentication error`
        said(nats_err::AUTHORIZATION_VIOLATION, &["authentication error", "Authentication Failure"]),
        said(nats_err::AUTHENTICATION_TIMEOUT, &["authentication timeout"]),
        said(nats_err::USER_AUTHENTICATION_EXPIRED, &["authentication expired"]),
        said(nats_err::ACCOUNT_AUTHENTICATION_EXPIRED, &["account expired"]),
        said(nats_err::USER_AUTHENTICATION_REVOKED, &["credentials have been revoked"]),
        said(nats_err::MAXIMUM_CONNECTIONS_EXCEEDED, &["maximum connections exceeded"]),
        said(
            nats_err::MAXIMUM_ACCOUNT_ACTIVE_CONNECTIONS_EXCEEDED,
            &["maximum account active connections exceeded"],
        ),
        said(nats_err::STALE_CONNECTION, &["Stale Client Connection"]),
        said(nats_err::MAXIMUM_SUBSCRIPTIONS_EXCEEDED, &["maximum subscriptions exceeded"]),
        said(nats_err::MAXIMUM_PAYLOAD_VIOLATION, &["maximum payload exceeded"]),
        // nats.rs: the connection's number follows
        own(
            Domain::NATS_ERR,
            nats_err::MAXIMUM_PAYLOAD_VIOLATION,
            &["Maximum Payload Violation on connection"],
        ),
        said(nats_err::MAXIMUM_CONTROL_LINE_EXCEEDED, &["maximum control line exceeded"]),
        said(
            nats_err::PARSER_ERROR,
            &[
                "Client parser ERROR, state={n}",
                "Router parser ERROR, state={n}",
                "Leafnode parser ERROR, state={n}",
            ],
        ),
        said(nats_err::INVALID_CLIENT_PROTOCOL, &["invalid client protocol"]),
        said(nats_err::NO_RESPONDERS_REQUIRES_HEADERS_SUPPORT, &["no responders requires headers support"]),
        said(nats_err::ATTEMPTED_TO_CONNECT_TO_ROUTE_PORT, &["attempted to connect to route port"]),
        said(nats_err::ATTEMPTED_TO_CONNECT_TO_LEAF_NODE_PORT, &["attempted to connect to leaf node port"]),
        said(nats_err::ATTEMPTED_TO_CONNECT_TO_GATEWAY_PORT, &["attempted to connect to gateway port"]),
        said(nats_err::PERMISSIONS_VIOLATION_FOR_PUBLISH_TO_SUBJECT, &["Publish Violation - {what}"]),
        said(
            nats_err::PERMISSIONS_VIOLATION_FOR_SUBSCRIPTION_TO_SUBJECT,
            &["Subscription Violation - {what}"],
        ),
        // server/jetstream_cluster.go, server/jetstream.go
        own(
            Domain::JETSTREAM,
            NOT_AVAILABLE,
            &[
                "has NO quorum, stalled",
                "JetStream cluster no metadata leader",
                "JetStream has not established contact with a meta leader",
            ],
        ),
        own(
            Domain::JETSTREAM,
            NO_STORAGE,
            &[
                "JetStream out of resources, will be DISABLED",
                "JetStream out of space, will be DISABLED",
                "JetStream out of {kind} resources, will be DISABLED",
                "JetStream {kind} resource limits exceeded for server",
            ],
        ),
        Messages::new(
            Domain::JETSTREAM,
            STORE_FAILED,
            &[SYSTEMS_MESSAGE],
            &[
                "cipher: message authentication failed",
                "error looking up message for consumer: partial cache",
                "JetStream failed to store a msg on stream",
                "Critical write error: {cause}",
                "error on write store state from",
            ],
        ),
        // nats.go
        own(Domain::JETSTREAM, STILL_ACTIVE, &["consumer is already bound to a subscription"]),
        // nats.js, nats.java, nats.net
        named(
            Domain::JETSTREAM,
            STILL_ACTIVE,
            &["Error: duplicate subscription", "Error: consumer is already bound"],
        ),
        named(
            Domain::NATS,
            nats::INVALID_ARG,
            &[
                "not a pull consumer",
                "not a push consumer",
                "set for an ordered consumer",
                "invalid durable name",
            ],
        ),
        named(
            Domain::NATS,
            nats::NO_SERVER,
            &["NatsError: Could not connect to server", "can not start to connect nats server"],
        ),
        named(
            Domain::NATS,
            nats::TIMEOUT,
            &[
                ".NATSConnectionException: timeout",
                "Ack response timed out",
                "read tcp {address}:4222: i/o timeout",
            ],
        ),
        named(
            Domain::NATS,
            nats::INVALID_SUBSCRIPTION,
            &["This subscription is inactive", "This subscription became inactive"],
        ),
        named(
            Domain::NATS,
            nats::SECURE_CONNECTION_WANTED,
            &["server does not support 'tls'", "SSL connection wanted by client"],
        ),
        named(
            Domain::NATS,
            nats::SECURE_CONNECTION_REQUIRED,
            &["SSL required by server", "requires TLS but TlsMode is set to Disable"],
        ),
        named(Domain::NATS, nats::STALE_CONNECTION, &["Max outgoing Ping count exceeded"]),
        named(
            Domain::NATS,
            nats::CONNECTION_CLOSED,
            &[".NATSConnectionClosedException", "Attempted to flush while closed"],
        ),
        named(
            Domain::NATS,
            nats::SLOW_CONSUMER,
            &["Dropped message from {subject} with {n} pending messages", "slowConsumerDetected"],
        ),
        // nats.java, nats.rs
        own(Domain::NATS, nats::MAX_PAYLOAD, &["Message payload size exceed server configuration"]),
        own(
            Domain::NATS,
            nats::INSUFFICIENT_BUFFER,
            &[
                "java.lang.IllegalStateException: Output queue is full",
                "Unable to queue any more messages during reconnect",
            ],
        ),
        own(Domain::NATS, nats::MISSED_HEARTBEAT, &["heartbeatAlarm, Connection:"]),
        own(Domain::NATS, nats::CONNECTION_AUTH_FAILED, &["kind: AuthorizationViolation"]),
        Messages::new(Domain::NATS, nats::NO_SERVER, &[IN_CLIENT], &["ConnectionError: connection refused"]),
        Messages::new(
            Domain::NATS,
            nats::TIMEOUT,
            &[IN_CLIENT],
            &["TimeoutError: timeout", "asyncio.exceptions.TimeoutError"],
        ),
        // NestJS, nats.rs
        own(
            Domain::NATS,
            nats::NO_RESPONDERS,
            &[
                "There are no subscribers listening to that message",
                "no stream found for given subject",
                "kind: NoResponders",
            ],
        ),
        // nats.go with a context, as JetStream's calls and the command have one
        Messages::new(
            Domain::NATS,
            nats::TIMEOUT,
            &[&[
                (&[Mentions(&["http://", "https://", "rpc error", "dial tcp"])], NO),
                (&[Named, CALLED], LIKELY),
            ]],
            &["context deadline exceeded"],
        ),
        own(
            Domain::JETSTREAM,
            OTHER_CONSUMER,
            &[
                "nats: configuration requests {setting} to be",
                "nats: consumer's filter subject does not match",
                "nats: subject does not match consumer",
                "cannot create a queue subscription for a consumer",
                "cannot create queue subscription '{queue}' to consumer",
                "cannot create a queue subscription \"{queue}\" for a consumer",
                "cannot create a subscription for a consumer with a deliver group",
            ],
        ),
        own(
            Domain::JETSTREAM,
            NO_STREAM,
            &[
                "[SUB-90007] No matching streams for subject", // nats.java
                "nats: no stream matches subject",
                "async_nats::jetstream: failed to get stream: StreamNotFound",
            ],
        ),
        // nats.java, NatsConnection.java
        own(
            Domain::NATS,
            nats::NO_SERVER,
            &[
                "Unable to connect to NATS servers",
                "Unable to connect to NATS server",
                "NATS.Client.NATSNoServersException", // .NET
                "can not connect uris: nats://",
            ],
        ),
        own(
            Domain::NATS,
            nats::TIMEOUT,
            &[
                "stan: connect request timeout",
                "stan: publish ack timeout",
                "NATS.Client.NATSTimeoutException",
                "nats: draining connection timed out",
                "No response from JetStream server",
                "Future cancelled, response not registered in time",
            ],
        ),
        own(Domain::JETSTREAM, NO_STORAGE, &["JetStream resource limits exceeded for"]),
        own(Domain::NATS, nats::STALE_CONNECTION, &["stan: connection lost due to PING failure"]),
        Messages::new(
            Domain::NATS,
            nats::NO_SERVER,
            &[SYSTEMS_MESSAGE],
            &["no servers available for connection"],
        ),
        // nats.js 2, of a server without TLS
        own(Domain::NATS, nats::SECURE_CONNECTION_WANTED, &["code: 'SERVER_OPT_NA'"]),
    ],
    ..general::SYSTEM
}];

/// JSClusterNotAvailErr
const NOT_AVAILABLE: i32 = 10008;
/// JSConsumerExistingActiveErr
const STILL_ACTIVE: i32 = 10105;
/// JSConsumerNameExistErr
const OTHER_CONSUMER: i32 = 10013;
/// JSStreamNotFoundErr
const NO_STREAM: i32 = 10059;
/// JSStreamStoreFailedF
const STORE_FAILED: i32 = 10077;
/// JSStorageResourcesExceededErr
const NO_STORAGE: i32 = 10047;

/// What the server logs of a connection.
const fn said(native: i32, texts: &'static [&'static str]) -> Messages {
    Messages::new(Domain::NATS_ERR, native, &[&[(&[Named, Part], SURE)]], texts)
}

/// What no other program prints.
const fn own(domain: Domain, native: i32, texts: &'static [&'static str]) -> Messages {
    Messages::new(domain, native, &[OWN_MESSAGE], texts)
}

/// What counts where NATS is named.
const fn named(domain: Domain, native: i32, texts: &'static [&'static str]) -> Messages {
    Messages::new(domain, native, &[MESSAGE_IF_NAMED], texts)
}

/// The line names a call of NATS, and not only a program of that name.
const CALLED: Sign = Mentions(&["nats: ", "stream", "consumer", "bucket", "publish"]);
const TEN: Sign = Between(10_000, 10_999);
const JETSTREAMS: &[Sign] = &[TEN];

/// Anybody's words, in a trace through nats.js 3 or nats-py.
const IN_CLIENT: &[Rule] = &[(&[Mentions(&["/@nats-io/", "/nats/aio/"])], LIKELY)];
const OF_PYTHON: &[Rule] = &[(&[Exact, OwnPath], SURE), (&[Exact, Before(&["('"])], LIKELY)];
const OF_NATS_JS: &[Rule] = &[(&[Quoted, Mentions(&["natserror"])], LIKELY)];

/// Several codes wrap the same cause, and only the number tells which: without it the cause is no proof.
const CAUSE: &[Rule] = &[
    (&[OfVariant, Prefixed], LIKELY),
    (&[OfVariant, Part, NamedBefore], LIKELY),
    (&[OfVariant, Named, Telling], LIKELY),
];

/// What HTTP says with the same number is HTTP's.
const STATUS: &[Rule] = &[
    (&[Numbered, Named], SURE),
    (&[Numbered, Not(&Mentions(&["request timeout", "bad request", "too many requests"]))], SURE),
];

const DASHED: &[Rule] = &[
    (&[Numbered, Named, After(&[" - "])], SURE),
    (&[Numbered, After(&[" - "])], POSSIBLE),
    (&[Numbered, Not(&OneWord)], POSSIBLE),
];

/// A newer server has numbers that no row has, and rewords its descriptions: the number counts.
fn of_jetstream(_: Code, number: i32) -> Option<(Code, Evidence)> {
    listed(Domain::JETSTREAM, number).filter(|_| (10_000..11_000).contains(&number))
}

/// The names of `-ERR` lines are their texts.
fn derived(row: &Row) -> Vec<(Client, String)> {
    let is_text = row.code().domain() == Domain::NATS_ERR;
    let name = codes::names(row).last().filter(|_| is_text);
    name.map(|name| (Client::SERVER, name.to_owned())).into_iter().collect()
}
