//! Causes of the lines that the NATS server ends connections with.

use super::nats::{LOGIN, MAX_PAYLOAD, SLOW_CONSUMER, STALE};
use super::{Known, cause, known};

const AUTHORIZATION: &str =
    "https://docs.nats.io/running-a-nats-service/configuration/securing_nats/authorization";
const CONFIG: &str = "https://docs.nats.io/running-a-nats-service/configuration";

#[rustfmt::skip]
pub(super) const CAUSES: &[Known] = &[
    known(&["Authorization Violation"], "a client with wrong credentials tries on", LOGIN),
    known(&["Authentication Timeout", "Authorization Timeout"], "", &[
        cause("a probe or a port scan opens the port and says nothing", "the server's log names its address",
            "harmless; let the probe ask /healthz on the monitoring port",
            "https://docs.nats.io/running-a-nats-service/nats_admin/monitoring").seen_in(&["- cid:"]).perhaps(),
        cause("many clients log in at once, or far away", "", "raise timeout in the block authorization of the server", AUTHORIZATION)
            .seen_in(&["nats: 'authentication timeout", "nats: authentication timeout", "natserror: 'authentication timeout"]).perhaps(),
    ]),
    known(&["User Authentication Expired", "Account Authentication Expired"], "the credentials have run out: no repeat helps", &[
        cause("the JWT has an end", "nsc describe user", "make a new one, and put its .creds file in place of the old",
            "https://docs.nats.io/using-nats/nats-tools/nsc"),
    ]),
    known(&["Secure Connection - TLS Required"], "", &[
        cause("the client speaks without TLS", "nc HOST 4222 shows \"tls_required\":true",
            "write tls:// in the client's URL", "https://docs.nats.io/using-nats/developer/connecting/tls"),
    ]),
    known(&["Stale Connection"], "", STALE),
    known(&["Slow Consumer"], "the program loses messages all the time", SLOW_CONSUMER),
    known(&["Maximum Payload Violation"], "", MAX_PAYLOAD),
    known(&["maximum connections exceeded", "maximum account active connections exceeded"], "connections leak, or the limit is too low", &[
        cause("one program opens a connection for each call", "curl HOST:8222/connz lists them",
            "keep one connection for each process", "https://docs.nats.io/using-nats/developer/connecting"),
        cause("there are so many programs", "curl HOST:8222/varz shows max_connections",
            "raise max_connections of the server, or the account's limit", CONFIG),
    ]),
    known(&["Unknown Protocol Operation", "Parser Error"], "", &[
        cause("an HTTP client or a probe has the wrong port", "the server's log shows the bytes, such as GET",
            "harmless for others; send it to the monitoring port, 8222", "https://docs.nats.io/running-a-nats-service/nats_admin/monitoring").seen_in(&["proto='\"get ", "http/1.1"]),
        cause("the server's log says \"Client parser ERROR\"", "the bytes after proto=",
            "no NATS client calls here: GET is HTTP, *4 is Redis: correct its port, or the proxy between", "https://docs.nats.io/reference/reference-protocols/nats-protocol").seen_in(&["router parser error", "leafnode parser error"]),
    ]),
    known(&["attempted to connect to route port", "attempted to connect to leaf node port",
        "attempted to connect to gateway port"], "", &[
        cause("the URL has the port of the servers among themselves", "", "give the client port, 4222 by default", CONFIG),
    ]),
    known(&["Permissions Violation for Publish to \"{subject}\"", "Permissions Violation for Subscription to \"{subject}\""],
        "the user lacks the right: no repeat helps", &[
        cause("the subject begins with $JS.API or _INBOX", "",
            "the client needs these for JetStream and replies: allow them, too", "https://github.com/nats-io/nats.py/issues/530").seen_in(&["\"_INBOX.", "\"$JS.API."]),
        cause("another subject", "the server's log names user and subject",
            "allow it in permissions of the user; the server reloads with --signal reload", AUTHORIZATION),
    ]),
];
