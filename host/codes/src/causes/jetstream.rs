//! Causes of the error codes of JetStream.

use super::{Cause, Known, cause, gone, known};

const STREAMS: &str = "https://docs.nats.io/nats-concepts/jetstream/streams";
const CONSUMERS: &str = "https://docs.nats.io/nats-concepts/jetstream/consumers";
const CONFIG: &str = "https://docs.nats.io/running-a-nats-service/configuration/resource_management";
const CLUSTER: &str =
    "https://docs.nats.io/running-a-nats-service/configuration/clustering/jetstream_clustering";

#[rustfmt::skip]
const NO_LEADER: &[Cause] = &[
    cause("most servers are down, or do not see each other", "curl HOST:8222/jsz shows meta_cluster without a leader",
        "bring up a majority; check routes and cluster names", "https://github.com/nats-io/natscli/pull/1666")
        .seen_in(&["no quorum", "temporarily unavailable", "meta leader", "metadata leader"]).perhaps(),
    cause("one stream has no quorum, and the others work", "nats stream info NAME shows no leader",
        "nats stream update NAME --replicas 1 -f, then back to 3: what that one replica lacks is lost", "https://github.com/nats-io/nats-server/issues/4044"),
    cause("servers were renamed or replaced", "",
        "take the old ones out: nats server raft peer-remove", "https://github.com/nats-io/nats-site/pull/907"),
];

#[rustfmt::skip]
const NO_ROOM: &[Cause] = &[
    cause("max_bytes of all streams together is reserved at once", "curl HOST:8222/jsz shows reserved_storage",
        "lower max_bytes of streams, or raise max_file_store and max_memory_store of the server",
        "https://github.com/nats-io/nats-server/issues/6993").seen_in(&["insufficient storage", "insufficient memory"]).perhaps(),
    cause("\"will be DISABLED\": it could not write", "df STORE_DIR",
        "make room in store_dir, or mend what the line before names; then restart this server", "https://github.com/kyma-project/kyma/issues/14964"),
    cause("the disk is smaller than the server thinks", "df STORE_DIR",
        "set max_file_store in the block jetstream; without it the server takes a share of the free disk", CONFIG),
    cause("old messages are never deleted", "curl 'HOST:8222/jsz?streams=1'",
        "set max_age or max_bytes of the stream, or raise max_file_store, or the account's limit", "https://github.com/nats-io/nats-server/issues/2599").seen_in(&["limits exceeded for"]).perhaps(),
];

pub(super) const GONE: Cause = gone(
    "https://github.com/ConnectEverything/nats-by-example/pull/189",
    &[
        "_delete_response",
        "could not remove Stream: stream not found",
        "manager.py\", line {} in delete_",
        "NatsJetStreamManagement.delete",
        "delete stream: nats:",
        "delete stream {}: nats:",
        "deleting stream: nats:",
        "deleting stream {}: nats:",
        "delete stream {}: stream not found",
        "delete consumer: nats:",
        "delete consumer {}: nats:",
        "deleting consumer: nats:",
        "deleting consumer {}: nats:",
        "delete consumer {}: consumer not found",
    ],
);

#[rustfmt::skip]
pub(super) const CAUSES: &[Known] = &[
    known(&["JSClusterNotAvailErr", "JSClusterNotLeaderErr", "JSClusterNotAssignedErr"], "there is no leader, and none is elected", NO_LEADER),
    known(&["JSClusterNoPeersErrF"], "", &[
        cause("the stream wants more replicas than there are servers", "curl HOST:8222/jsz shows cluster_size",
            "lower replicas, or start more servers with JetStream; each needs room for max_bytes", CLUSTER).seen_in(&["suitable peers"]).perhaps(),
        cause("no server has the room or the tags", "the text of the error says which",
            "lower max_bytes, raise max_file_store of the servers, or correct the placement", "https://github.com/nats-io/nats-server/issues/2800")
            .seen_in(&["insufficient storage", "tags not matched"]),
    ]),
    known(&["JSInsufficientResourcesErr", "JSStorageResourcesExceededErr", "JSMemoryResourcesExceededErr",
        "JSAccountResourcesExceededErr"], "no stream can be made until there is room", NO_ROOM),
    known(&["JSNotEnabledErr", "JSNotEnabledForAccountErr"], "", &[
        cause("the server runs without JetStream", "curl HOST:8222/jsz says \"disabled\": true",
            "start it with -js, or a block jetstream", "https://github.com/nats-io/nats.go/issues/866").seen_in(&["not enabled"]).perhaps(),
        cause("the account has none, as the system account", "",
            "add jetstream: enabled to the account, or log in as a user of another",
            "https://github.com/nats-io/nats-server/pull/4910").seen_in(&["not enabled for account"]).perhaps(),
    ]),
    known(&["JSStreamNotFoundErr"], "", &[
        cause("it is in another account or domain", "curl 'HOST:8222/jsz?accounts=1&streams=1'",
            "log in to that account, or set the domain in the client", STREAMS),
        cause("after a restart everything is gone", "curl HOST:8222/jsz shows store_dir",
            "store_dir was on no lasting volume: set it, and create the streams again", CONFIG),
        GONE,
    ]),
    known(&["JSConsumerNotFoundErr", "JSConsumerDoesNotExist"], "", &[
        cause("it was ephemeral, or idle for too long", "", "give it a durable name, or raise inactive_threshold", CONSUMERS),
        GONE,
    ]),
    known(&["JSStreamNameExistErr"], "", &[
        cause("the stream is there with other settings", "curl 'HOST:8222/jsz?streams=1&config=1'",
            "update it in place of creating it; the same settings again are no error", "https://github.com/nats-io/nats.c/issues/561"),
    ]),
    known(&["JSStreamSubjectOverlapErr"], "", &[
        cause("another stream has a subject that covers this one", "curl 'HOST:8222/jsz?streams=1&config=1'",
            "give each subject to one stream, or add it there", "https://github.com/nats-io/nats-server/issues/2144"),
        cause("the subject begins with wildcards, as *.*.>", "",
            "it covers $JS.API, which is the server's own: begin with a word", "https://github.com/nats-io/nats-server/issues/6846"),
    ]),
    known(&["JSMaximumConsumersLimitErr"], "", &[
        cause("old consumers were never deleted", "curl 'HOST:8222/jsz?consumers=1'",
            "delete them, or raise max_consumers of stream or account", CONSUMERS),
        cause("an existing consumer was to be changed", "nats-server --version",
            "a fault of old servers: upgrade", "https://github.com/nats-io/nats-server/pull/5489"),
    ]),
    known(&["JSMaximumStreamsLimitErr"], "", &[
        cause("the account may have no more streams", "", "put several subjects into one stream, or raise max_streams of the account", CONFIG),
    ]),
    known(&["JSConsumerNameExistErr", "JSConsumerExistingActiveErr"], "", &[
        cause("\"configuration requests\", \"does not match\"", "nats consumer info STREAM NAME",
            "the consumer has other settings: take those, or delete it and create it anew: its place is lost", CONSUMERS),
        cause("two programs use one durable name", "curl 'HOST:8222/jsz?consumers=1'",
            "give each its own; to share the work use a pull consumer or a queue group", CONSUMERS).seen_in(&["already bound", "duplicate subscription"]),
        cause("the consumer has another queue group, or none", "", "subscribe with the group that it was made with, or take a new durable name", CONSUMERS)
            .seen_in(&["cannot create a queue subscription", "cannot create queue subscription", "cannot create a subscription for"]),
    ]),
    known(&["JSStreamStoreFailedF"], "the server cannot write this stream: read the text", &[
        cause("\"message authentication failed\"", "",
            "the key or cipher is not that of before: give the old one, or restore a backup",
            "https://docs.nats.io/running-a-nats-service/nats_admin/jetstream_admin/encryption_at_rest"),
        cause("\"partial cache\", after the server was killed", "",
            "a fault of old servers: upgrade nats-server, then restart it", "https://github.com/nats-io/nats-server/issues/2732"),
        cause("\"maximum messages exceeded\" or \"maximum bytes exceeded\"", "",
            "the stream is full, and discard is new: read messages, or raise its limit", STREAMS),
        cause("\"no space left on device\"", "df STORE_DIR", "make room, then restart this server", CONFIG),
        cause("\"error opening msg block file\"", "", "a fault of the server: upgrade nats-server, then restart it; in a cluster it copies what it lacks",
            "https://github.com/nats-io/nats-server/issues/3652"),
        cause("\"Critical write error\"", "df STORE_DIR; dmesg", "JetStream stops on this server: copy store_dir, mend the disk, upgrade nats-server, then restart it",
            "https://github.com/nats-io/nats-server/issues/5382").perhaps(),
        cause("\"bad pending entry\", after the server was killed", "", "upgrade nats-server; else make the consumer anew with a start sequence: its place is lost",
            "https://github.com/nats-io/nats-server/issues/4286"),
        cause("\"failed to store a msg\"", "df STORE_DIR; dmesg", "the server cannot write its disk: make room or replace it, then restart it", CONFIG),
    ]),
    known(&["JSStreamWrongLastSequenceErrF", "JSStreamWrongLastMsgIDErrF"], "two programs write the same key in turn", &[
        cause("somebody else wrote first", "", "read again and repeat the change", STREAMS),
        cause("\"key exists\"", "", "create takes only a new key: read it, and update it with its revision", STREAMS),
    ]),
    known(&["JSStreamMessageExceedsMaximumErr"], "", &[
        cause("the stream has a limit of its own", "curl 'HOST:8222/jsz?streams=1&config=1' shows max_msg_size",
            "send less, or raise max_msg_size of the stream", STREAMS),
    ]),
    known(&["JSConsumerWQMultipleUnfilteredErr", "JSConsumerWQConsumerNotUniqueErr"], "", &[
        cause("the stream is a work queue: one consumer for each subject", "",
            "share the consumer, or give each a filter of its own; limits retention allows many", STREAMS),
    ]),
    known(&["JSStreamInvalidConfigF", "JSStreamUpdateErrF", "JSStreamCreateErrF"], "the settings do not fit: no repeat helps", &[
        cause("\"can not change storage type\"", "", "make a new stream, and let it copy the old: nats stream add NEW --source OLD", STREAMS)
            .seen_in(&["can not change retention policy", "name must match original"]),
        cause("\"duplicate window can\", \"duplicates window\"", "", "set the window for duplicates no longer than max_age: --dupe-window", STREAMS),
        cause("\"capturing all subjects\", \"require no-ack\"", "", "take subjects that do not cover the server's own; or --no-ack, and one replica", STREAMS)
            .seen_in(&["overlap with jetstream api", "overlap with system api"]),
        cause("\"roll-ups require the purge permission\"", "", "allow purges in the stream's settings: deny_purge=false", STREAMS),
        cause("\"maximum replicas is\"", "", "a stream has five replicas at most, and no more than there are servers", STREAMS),
        cause("\"name is required and can not contain\"", "", "leave . * > / and spaces out of the stream's name", STREAMS),
    ]),
    known(&["JSInvalidJSONErr"], "", &[
        cause("\"unknown field\"", "nats-server --version", "client and server are of different releases: upgrade the older one, or leave that setting out", STREAMS),
    ]),
    known(&["JSNoMessageFoundErr"], "", &[
        cause("the message was read and deleted, or is too old", "", "harmless, if nobody needs it; else raise max_age", STREAMS),
    ]),
];
