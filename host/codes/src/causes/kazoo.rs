//! Causes of kazoo's own classes; one that stands for a code of ZooKeeper has that code's.

use super::{Known, cause, known};

const CLIENT: &str = "https://kazoo.readthedocs.io/en/latest/api/client.html";

#[rustfmt::skip]
pub(super) const CAUSES: &[Known] = &[
    known(&["ConnectionClosedError"], "the client was stopped and is never started again: no repeat helps", &[
        cause("every call fails at once", "", "make a new client, or restart the program; after stop() comes start()",
            "https://github.com/python-zk/kazoo/issues/428").seen_in(&["connection has been closed"]).perhaps(),
    ]),
    known(&["KazooTimeoutError"], "no server answers", &[
        cause("at start(): no server can be reached", "echo srvr | nc HOST 2181",
            "start it, or correct the address; start(timeout=...) is how long it waits", CLIENT).seen_in(&["connection time-out"]).perhaps(),
        cause("at a call: the servers answer too slowly", "echo srvr | nc HOST 2181",
            "give dataLogDir of the servers a disk of its own, or wait longer", "https://github.com/patroni/patroni/issues/2295").seen_in(&[".get(timeout="]).perhaps(),
    ]),
    known(&["ConnectionDropped"], "no server keeps the connection", &[
        cause("the server has no majority, is full, or wants TLS", "echo srvr | nc HOST 2181",
            "kazoo connects again; if it stays, bring a majority up, raise maxClientCnxns, or set use_ssl", "https://github.com/patroni/patroni/issues/1981")
            .seen_in(&["socket connection broken"]).perhaps(),
    ]),
    known(&["LockTimeout"], "", &[
        cause("another process holds the lock", "zkCli.sh -server HOST:2181 ls PATH",
            "wait for it; after a crash the lock is free when the session times out", "https://kazoo.readthedocs.io/en/latest/api/recipe/lock.html"),
    ]),
];
