//! Causes of the status codes of nats.c. The same causes have the classes of nats-py and the lines of the server.

use super::{Cause, Known, cause, known};

const SLOW: &str = "https://docs.nats.io/learn/resilient-clients/slow-consumers.md";
const CONFIG: &str = "https://docs.nats.io/running-a-nats-service/configuration";
const CONSUMERS: &str = "https://docs.nats.io/nats-concepts/jetstream/consumers";
const MONITORING: &str = "https://docs.nats.io/running-a-nats-service/nats_admin/monitoring";

#[rustfmt::skip]
pub(super) const NO_SERVER: &[Cause] = &[
    cause("no server listens there", "nc HOST 4222 prints INFO at once",
        "start it, or correct the URL; in a container give the service's name, not localhost",
        "https://github.com/nats-io/natscli/issues/386").seen_in(&["no servers", "connection_refused", "unable to connect to nats"]).perhaps(),
    cause("the port is that of the cluster, leaf nodes or monitoring", "nc -w 2 HOST PORT | grep client_id",
        "give the client port, 4222 by default", CONFIG),
    cause("\"nats://0.0.0.0\"", "", "0.0.0.0 is an address to listen on: give that of the server", CONFIG).seen_in(&["unable to connect to nats...nats://0.0.0.0"]),
    cause("the client gave up while the server was away", "",
        "raise the number of reconnects in the client (-1 is for ever), and let it retry the first connect",
        "https://docs.nats.io/using-nats/developer/connecting/reconnect"),
];

#[rustfmt::skip]
pub(super) const LOGIN: &[Cause] = &[
    cause("the client gives no login, or a wrong one", "the server's log says \"authentication error\"",
        "give user and password, token, or the .creds file; in a URL write @ as %40", CONFIG).seen_in(&["authorization violation", "authorization_violation"]).perhaps(),
    cause("a leaf node has no login of its hub", "the hub's log", "give url or credentials in leafnodes.remotes a user that the hub's block leafnodes takes",
        "https://github.com/nats-io/nats-server/issues/7441").seen_in(&["- lid:...authorization violation", "- lid:...authentication error"]).perhaps(),
    cause("the server's file has a bcrypt hash", "",
        "give the client the password itself, not the hash", "https://github.com/nats-io/nats.py/issues/518"),
    cause("an old client tries again and again", "the server's log names its address",
        "correct that client, or stop it", MONITORING),
];

#[rustfmt::skip]
pub(super) const TLS_WANTED: &[Cause] = &[
    cause("the server offers no TLS", "nc HOST 4222 shows no \"tls_required\":true",
        "add a block tls to the server's configuration, or leave TLS out in the client", CONFIG),
    cause("the configuration has it, and the server not", "nc HOST 4222",
        "in Kubernetes: the chart's values did not reach the server; correct them, and restart it", CONFIG),
];

#[rustfmt::skip]
pub(super) const NO_RESPONDERS: &[Cause] = &[
    cause("no stream has the subject of this publish", "curl 'HOST:8222/jsz?streams=1&config=1'",
        "create the stream, or correct the subject", "https://github.com/dotnetcore/CAP/issues/1364").seen_in(&["error publishing: 503", "no response from stream", "nostreamresponse", "failed to publish", "publish failed", "jetstreamclientimpl.publish", "no stream found for"]).perhaps(),
    cause("JetStream is off", "curl HOST:8222/jsz says \"disabled\": true",
        "start the server with -js, or a block jetstream", "https://github.com/nats-io/nats.go/issues/866").seen_in(&["jerr=10076", "could not list streams", "could not create stream", "could not pick a stream", "jetstream not enabled", "js.api", "account info", "jetstreammanager", "check if stream exists"]).perhaps(),
    cause("a request: the service is not running, or in another account", "curl 'HOST:8222/subsz?subs=1'",
        "start it, or export its subject to your account",
        "https://docs.nats.io/running-a-nats-service/configuration/securing_nats/accounts").seen_in(&["no subscribers listening"]).perhaps(),
    cause("NATS Streaming is not up, or has another cluster id", "", "start the streaming server, or correct the cluster id in the client",
        "https://github.com/argoproj/argo-events/issues/1611").seen_in(&["nats streaming"]).perhaps(),
    cause("for moments, while a server restarts", "", "harmless: the stream elects a leader; send again",
        "https://github.com/nats-io/nats.net.v1/issues/572"),
];

#[rustfmt::skip]
pub(super) const TIMEOUT: &[Cause] = &[
    cause("the service answers too late, or not at all", "", "let it answer every request; give the request more time, or start more of the service", MONITORING),
    cause("a fetch found no message", "nats consumer info STREAM NAME",
        "that is no failure: fetch again; if messages wait, look at the filter and at max_ack_pending", CONSUMERS)
        .seen_in(&["in _fetch_", "in next_msg", "fetch...nats: timeout", "nextmsg...nats: timeout", "fetch...deadline exceeded"]).perhaps(),
    cause("JetStream has no leader, is too busy, or is off", "curl HOST:8222/jsz shows meta_cluster without a leader",
        "bring a majority of the servers up, on fast disks; look at the domain and the rights on $JS.API.>", "https://github.com/nats-io/k8s/issues/541")
        .seen_in(&["stream...deadline exceeded", "consumer...deadline exceeded", "bucket...deadline exceeded", "nats: error: context deadline", "no api response", "no response from jetstream", "jetstream request timed out", "waiting for nats jetstream server"]).perhaps(),
    cause("at connect: no NATS server answers there", "nc HOST 4222 prints INFO at once",
        "correct address and port; let proxy or mesh pass plain TCP; with handshake_first set TLS first", CONFIG)
        .seen_in(&[":4222: i/o timeout", "protocolhandler.dial", "connection_timeout", "natsconnectionexception", "in _select_next_server"]).perhaps(),
    cause("NATS Streaming: \"stan: connect request timeout\"", "", "give the cluster id of the streaming server; a plain nats-server has no streaming",
        "https://github.com/nats-io/stan.go"),
    cause("the client may not read its inbox", "the server's log says \"Subscription Violation\"",
        "allow subscribe on _INBOX.>, or on the prefix of the client", "https://github.com/nats-io/nats.py/issues/530"),
    cause("the client may not publish on the subject", "the server's log says \"Publish Violation\"",
        "grant the right: permissions of the user, in the server's configuration",
        "https://docs.nats.io/running-a-nats-service/configuration/securing_nats/authorization"),
    cause("a publish to JetStream got no answer", "nats stream ls --subject SUBJECT",
        "see that a stream has the subject and a leader, and no_ack is off; repeat with the same Nats-Msg-Id", "https://github.com/nats-io/nats.node/issues/628")
        .seen_in(&["publish...nats: timeout", "NatsJSPublishNoResponse", "js/client.py...in publish", "jetstreamclientimpl.publish", "waiting for nats jetstream server...publish"]).perhaps(),
];

#[rustfmt::skip]
pub(super) const SLOW_CONSUMER: &[Cause] = &[
    cause("the handler of messages is slower than they come", "curl HOST:8222/varz shows slow_consumers",
        "hand the work to other threads, or share it in a queue group", SLOW).seen_in(&["dropped messages", "messages dropped"]).perhaps(),
    cause("only bursts are lost", "", "raise the pending limits of the subscription in the client", SLOW),
    cause("the server closes the connection: \"Write Deadline Exceeded\"", "",
        "read faster; write_deadline and max_pending of the server are the limits",
        "https://docs.nats.io/reference/config/write_deadline.md").seen_in(&["writedeadline of", "max_pending", "maxpending of"]),
    cause("the slow reader is another server", "", "the link between the servers is too slow: send less over it, or raise write_deadline", SLOW)
        .seen_in(&["- rid:...slow consumer detected", "- lid:...slow consumer detected", "- gid:...slow consumer detected", "router connection closed", "leafnode connection closed"]),
];

#[rustfmt::skip]
pub(super) const STALE: &[Cause] = &[
    cause("the program was blocked, or the machine asleep", "",
        "keep long work off the thread or loop of the client", "https://github.com/mysteriumnetwork/node/issues/4343"),
    cause("a firewall drops idle connections", "",
        "let the client ping more often: a ping interval below the firewall's timeout", "https://github.com/nats-io/nats.py/issues/522"),
    cause("another server does not answer pings", "", "the link is down or full, and they connect again; on a slow link raise ping_interval and ping_max", CONFIG)
        .seen_in(&["- lid:", "- rid:", "- gid:"]).perhaps(),
];

#[rustfmt::skip]
pub(super) const MAX_PAYLOAD: &[Cause] = &[
    cause("the message is over 1 MB, the default", "nc HOST 4222 shows max_payload",
        "send less, or an object store; or raise max_payload of every server", CONFIG).seen_in(&["payload"]).perhaps(),
];

#[rustfmt::skip]
pub(super) const CAUSES: &[Known] = &[
    known(&["NATS_NO_SERVER"], "no server of the list answers", NO_SERVER),
    known(&["NATS_CONNECTION_AUTH_FAILED"], "the login is wrong: no repeat helps", LOGIN),
    known(&["NATS_CONNECTION_CLOSED"], "", &[
        cause("\"connection closed\"", "", "the client was closed, or gave up reconnecting: make a new one, with MaxReconnects(-1)",
            "https://docs.nats.io/using-nats/developer/connecting/reconnect").perhaps(),
    ]),
    known(&["NATS_SECURE_CONNECTION_WANTED"], "", TLS_WANTED),
    known(&["NATS_NO_RESPONDERS"], "nobody listens on the subject", NO_RESPONDERS),
    known(&["NATS_TIMEOUT"], "no answer can come", TIMEOUT),
    known(&["NATS_SLOW_CONSUMER"], "the program loses messages all the time", SLOW_CONSUMER),
    known(&["NATS_STALE_CONNECTION"], "", STALE),
    known(&["NATS_MAX_PAYLOAD"], "", MAX_PAYLOAD),
    known(&["NATS_INVALID_ARG"], "", &[
        cause("\"Existing consumer\"", "nats consumer info STREAM NAME", "the stored consumer has other options: ask with the same; deleting it loses its place", CONSUMERS),
        cause("\"is already bound\"", "", "a push consumer has one reader: give each its own durable name, or share a pull consumer", CONSUMERS),
        cause("push and pull are mixed up", "", "read the consumer the way it was made, or take a new durable name: the kind cannot change", CONSUMERS)
            .seen_in(&["pull based consumer", "push based consumer", "already configured as a pu", "not a pull consumer", "not a push consumer"]),
        cause("the name has forbidden letters", "", "leave . * > / and spaces out of it", CONSUMERS)
            .seen_in(&["invalid consumer name", "invalid stream name", "invalid durable name"]),
        cause("\"for an ordered consumer\", \"with an ordered consumer\"", "", "the library sets that itself: leave the option out, or take a plain consumer", CONSUMERS),
    ]),
    known(&["NATS_MISSED_HEARTBEAT"], "the consumer is gone, or has no leader", &[
        cause("the consumer was deleted, or its server restarted", "nats consumer info STREAM NAME",
            "if it is gone, make it anew, durable and on a lasting store_dir; else let no handler block for long", CONSUMERS)
            .seen_in(&["heartbeat", "consumer not active"]).perhaps(),
    ]),
    known(&["NATS_NO_SERVER_SUPPORT"], "", &[
        cause("nats.js: \"SERVER_OPT_NA\"", "nc HOST 4222", "mostly the client wants TLS, and the server has none: leave tls out, or set it up there", CONFIG),
        cause("\"nkeys not supported\"", "", "the server has no users with nkeys: add the user's public key there, or leave the seed out", CONFIG),
        cause("\"headers not supported\"", "nc HOST 4222 shows \"headers\":true", "the client is not connected yet: wait for that; else the server is older than 2.2", "nats-io/nats.go: nats.go").perhaps(),
    ]),
    known(&["NATS_PROTOCOL_ERROR"], "", &[
        cause("\"invalid jetstream publish response\"", "", "a plain subscriber answers on the stream's subject: let it not reply, or part the subjects",
            "nats-io/nats.go: js.go").perhaps(),
    ]),
    known(&["NATS_INSUFFICIENT_BUFFER"], "the server is away, or the link too slow", &[
        cause("Java: \"Output queue is full\"", "", "the link is down or too slow: publish slower, or raise maxMessagesInOutgoingQueue",
            "https://github.com/nats-io/nats.java/issues/644"),
        cause("\"outbound buffer limit\", \"during reconnect\"", "nc HOST 4222 prints INFO at once",
            "the server is away: bring it back, and publish this again; ReconnectBufSize is the client's limit", "https://docs.nats.io/using-nats/developer/connecting/reconnect"),
    ]),
];
