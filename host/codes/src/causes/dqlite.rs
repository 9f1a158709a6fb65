//! Causes of dqlite's codes; those of a lost leader and of damaged data are raft's and SQLite's as well.

use super::{Cause, Known, cause, known};

const QUORUM: &str = "https://documentation.ubuntu.com/canonical-kubernetes/latest/_sources/src/snap/howto/restore-quorum.md.txt";

#[rustfmt::skip]
pub(super) const LEADER: &[Cause] = &[
    cause("none leads: most nodes are down, or are cut off", "cat DIR/cluster.yaml; for LXD: lxd cluster list-database",
        "bring up a majority; if they are gone for good, restore the quorum as the product's manual says", QUORUM).seen_in(&["no available dqlite leader", "no available cowsql leader", "no available leader", "no known leader"]).perhaps(),
    cause("the leader changes again and again", "cat /proc/pressure/io",
        "the disk is too slow: take a faster one, or move other work away",
        "https://github.com/canonical/microk8s/issues/2285"),
    cause("since the host got another name or address", "cat DIR/info.yaml",
        "give it the old one back, or let the node join again", "https://github.com/canonical/microk8s/issues/5524"),
];

#[rustfmt::skip]
pub(super) const DAMAGED: &[Cause] = &[
    cause("the cluster has other nodes", "", "only if the others have a leader: copy DIR away, remove this node there, and let it join again",
        "https://github.com/canonical/microk8s/issues/1578"),
    cause("the node cannot load its directory", "the log of LXD, before this line", "copy DIR away; upgrade LXD; else restore this node from another or a backup",
        "https://github.com/canonical/lxd/issues/6038").seen_in(&["run failed with"]).perhaps(),
    cause("it is the only node, and a snapshot is damaged", "ls -l DIR/snapshot-*",
        "copy DIR; then move the newest snapshot and its .meta away, if there is an older one",
        "https://github.com/canonical/microk8s/issues/3485"),
    cause("a segment was cut short, as by a loss of power", "",
        "only on a lone node: copy DIR, move this segment and all later ones away; what they hold is lost",
        "https://github.com/canonical/lxd/issues/6298").seen_in(&["load closed segment", "load open segment"]).perhaps(),
    cause("the disk was full before", "df DIR", "make room before anything else",
        "https://github.com/canonical/dqlite/issues/309"),
];

pub(super) const ASSERTION: Cause = cause(
    "a fault of dqlite itself has ended the process",
    "",
    "restart and upgrade it; if it stays, copy DIR away, and restore this node from another or a backup",
    "https://github.com/canonical/dqlite/issues/194",
)
.seen_in(&["assertion"]);

#[rustfmt::skip]
pub(super) const CAUSES: &[Known] = &[
    known(&["DQLITE_ERROR"], "the node cannot start: no repeat helps", DAMAGED),
    known(&["SQLITE_IOERR_NOT_LEADER", "SQLITE_IOERR_LEADERSHIP_LOST"], "no node has a majority, or a disk is too slow to lead", LEADER),
    known(&["SQLITE_BUSY_SNAPSHOT@1", "SQLITE_BUSY@16"], "the database has more to do than its disk can", &[
        cause("the API server: \"query (try\"", "cat /proc/pressure/io",
            "it is tried again by itself; if it stays, give dqlite a faster disk, or move other work away",
            "https://github.com/canonical/microk8s/issues/4374").seen_in(&["(try:"]),
    ]),
    known(&["SQLITE_ERROR@29"], "", &[
        cause("a dump is restored", "", "cut BEGIN TRANSACTION and COMMIT out of it: the server opens one itself",
            "https://sqlite.org/cli.html"),
        cause("a pool gave the connection back with a transaction open", "", "commit or roll back before it goes back",
            "https://sqlite.org/lang_transaction.html"),
    ]),
];
