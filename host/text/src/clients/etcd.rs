//! etcd: what its server answers, and etcdctl, kube-apiserver and the clients for Go, Java and Python print.

use derrno::{Domain, etcd, grpc};

use super::general::{self, *};
use crate::form::{Sign::*, *};

pub(super) const SYSTEMS: &[System] = &[System {
    domains: &[Domain::ETCD],
    words: &["etcd*", "jetcd*"],
    prefixes: &["etcdserver: ", "etcdclient: ", "mutex: ", "election: ", "mvcc: "],
    // `ErrTimeout` is a name of many packages of Go, and no log has it.
    names: &[],
    messages: &[
        Messages::new(
            Domain::ETCD,
            etcd::ERR_DEADLINE_EXCEEDED,
            &[MESSAGE_IF_NAMED],
            &["context deadline exceeded"],
        ),
        Messages::new(
            Domain::ETCD,
            etcd::ERR_DEADLINE_EXCEEDED,
            &[OWN_MESSAGE],
            &[
                "etcd3.exceptions.ConnectionTimeoutError",
                "failed to commit proposal: context deadline exceeded",
            ],
        ),
        // etcdctl without TLS at a port with it
        Messages::new(
            Domain::ETCD,
            etcd::ERR_DEADLINE_EXCEEDED,
            &[&[(&[Earlier("retrying of unary invoker failed"), Earlier("DeadlineExceeded")], SURE)]],
            &["error reading server preface", "connection error: connection closed"],
        ),
        // For every text with this status: python-etcd3 leaves the text out.
        Messages::new(
            Domain::GRPC,
            grpc::UNAVAILABLE,
            &[OWN_MESSAGE],
            &["etcd3.exceptions.ConnectionFailedError"],
        ),
        Messages::new(Domain::ETCD, etcd::ERR_LEASE_NOT_FOUND, &[MESSAGE_IF_NAMED], &["lease not found"]),
        Messages::new(
            Domain::ETCD,
            etcd::ERR_INVALID_AUTH_TOKEN,
            &[MESSAGE_IF_NAMED],
            &["auth: invalid auth token"],
        ),
        Messages::new(Domain::ETCD, etcd::ERR_COMPACTED, &[MESSAGE], &["RevisionCompactedError"]),
        Messages::new(
            Domain::ETCD,
            etcd::ERR_CLUSTER_ID_MISMATCH,
            &[OWN_MESSAGE],
            &[
                "request cluster ID mismatch",
                "ignored (cluster ID mismatch",
                "ignored due to cluster ID mismatch",
                "ignored by remote peer due to cluster ID mismatch",
            ],
        ),
        // kube-apiserver, of a watch or a list that goes on from there
        Messages::new(
            Domain::ETCD,
            etcd::ERR_COMPACTED,
            &[MESSAGE],
            &["too old resource version: {n} ({n})"],
        ),
    ],
    ..general::SYSTEM
}];
