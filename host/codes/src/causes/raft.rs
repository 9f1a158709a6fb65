//! Causes of the codes of raft, the library under dqlite.

use super::dqlite::{ASSERTION, DAMAGED, LEADER};
use super::{Known, cause, known};

#[rustfmt::skip]
pub(super) const CAUSES: &[Known] = &[
    known(&["RAFT_CORRUPT", "RAFT_IOERR", "RAFT_MALFORMED"], "the node cannot read its data: no restart helps", DAMAGED),
    known(&["RAFT_NOTLEADER", "RAFT_LEADERSHIPLOST"], "no node has a majority, or a disk is too slow to lead", LEADER),
    known(&["RAFT_NOCONNECTION"], "the other node is down or cannot be reached", &[
        cause("the address in cluster.yaml is old, or a firewall is between", "cat DIR/cluster.yaml; nc -vz HOST PORT",
            "open the port, or let the node join again with its new address", "https://github.com/canonical/microk8s/issues/5524"),
    ]),
    known(&["RAFT_NOSPACE"], "the node stops until there is room", &[
        cause("the disk is full", "df DIR", "make room, then restart the node; delete no file of DIR",
            "https://github.com/canonical/dqlite/issues/309").seen_in(&["space"]),
    ]),
    known(&["RAFT_ERROR"], "", &[ASSERTION]),
    known(&["RAFT_TOOMANY"], "", &[
        cause("\"AIO events\"", "cat /proc/sys/fs/aio-nr /proc/sys/fs/aio-max-nr", "raise the kernel's fs.aio-max-nr with sysctl, on the host",
            "canonical/dqlite: src/raft/uv_writer.c"),
    ]),
];
