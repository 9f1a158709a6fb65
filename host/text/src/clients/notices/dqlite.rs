//! dqlite and what stands on it: MicroK8s, kine, LXD, Incus, MicroCloud.

use crate::clients::uninformative::{doubt, harmless, notice};
use crate::finding::UninformativeText;

const RELEASES: &str = "the members have different releases, and this one waits; upgrade all: snap refresh \
    NAME --cohort=\"+\" on each, also on one that is off";
const SLOW: &str = "the database of Kubernetes is too slow, and grows if it is not compacted; give it a \
    faster disk, or move other work away";
const NO_DATABASE: &str = "the member has no database yet; wait; if it stays, start a majority of the \
    members, all of one release and at their old addresses";
const NO_AIO: &str = "dqlite needs the kernel's asynchronous I/O; take a kernel with CONFIG_AIO, and a \
    local file system such as ext4";

#[rustfmt::skip]
pub(in crate::clients) const TEXTS: &[UninformativeText] = &[
    // go-dqlite, k8s-dqlite, MicroK8s
    notice("is already known to dqlite",
        "the cluster still has a member at this address; if that is this node of before, run microk8s remove-node ADDRESS --force on a member, then join again"),
    doubt("(budget {time}): receive: ",
        "the leader of dqlite closed the connection, or did not answer in time; read back before you repeat a write; if it stays, look at the leader's log and disk"),
    notice("failed to set bind address \"@",
        "another process has the socket of this node, mostly one that was left over; find it by ss -xlp, and end it; the data is not damaged"),
    notice("failed to set bind address",
        "the node cannot listen at this address; give one that this machine has, with a port that is free"),
    notice("bootstrap node can't join a cluster",
        "this node was the first of a cluster before, and joins no other; run microk8s leave, or reset it, then join again; what only its old cluster knows is lost"),
    notice("in info.yaml does not match",
        "the address of this node has changed; give it the old one back, or write Address: NEW:19001 into update.yaml of its directory, and restart it")
        .or(&["listen to {address}:19001: bind: cannot assign requested address"]),
    notice("inconsistent info.yaml and cluster.yaml",
        "one of the two files is missing, as after a full disk; copy the directory; let the node leave, and join again"),
    notice("dqlite: server list empty",
        "this node's cluster.yaml is empty, as after a loss of power; stop the node, and copy the file from another member or a backup"),
    notice("data directory seems to have existing state",
        "the directory of the new node is not empty; only if this node is to be a new one: move its content away, then start it again"),
    notice("is below minimum required ({n} bytes)",
        "the disk is nearly full, and the node hands its role over; make room, then restart k8s-dqlite")
        .or(&["failed available disk storage check"]),
    notice("couldn't lock the raft directory",
        "another process of dqlite uses this directory; end it, then start this one"),
    notice("raft_start():",
        "dqlite cannot load its directory; the text behind says why; without one it is mostly damaged: copy it away, then restore this node from another or a backup"),
    notice("create I/O capabilities probe file",
        "dqlite cannot write a test file into its directory; look at its room and owner, then start again"),
    notice("unsupported protocol 1, attempt with legacy",
        "what answers at that address is no dqlite, or expects TLS; correct the address, without @ between machines, and give all nodes the certificate"),
    notice("io_setup: function not implemented", NO_AIO),
    notice("probe I/O capabilities: ", NO_AIO),
    notice("microk8s.daemon-kubelite[{n}]: Error: context deadline exceeded",
        "the API server waits in vain for dqlite; start a majority of the nodes, at the addresses in cluster.yaml; then look at the disk"),
    // kine
    notice("Slow SQL (started: ", SLOW),
    notice("Compact failed: failed to record compact revision", SLOW),
    doubt("exec (try: {n}): context ", SLOW),
    harmless("msg=\"GAP {n}, revision=",
        "kine fills a number that was never used; nothing to do"),
    notice("starting kine backend: ",
        "kine does not reach its database; the text behind it says why: address, login or rights")
        .or(&["building kine: "]),
    // LXD, Incus, MicroCloud
    notice("Unaccounted raft node(s) not found in 'nodes' table",
        "the database still has a member that was removed; lxd cluster list-database shows it; lxd cluster remove-raft-node ADDRESS, if it is gone for good"),
    notice("some nodes are behind this node's version", RELEASES),
    notice("failed to begin transaction: not an error",
        "the cluster has just lost its leader; it is tried again; if it stays, bring up a majority, all of one release"),
    doubt("table: sql: transaction has already been committed or rolled back",
        "the database of LXD was too slow, and the transaction ran out of time; look at what is there, then run it again; if it stays, look at the leader's disk"),
    notice("Dqlite: aborting (fd=",
        "LXD and its libdqlite do not understand each other; install the release of dqlite that this LXD was made for"),
    notice("Failed to initialize global database: Failed to prepare statements",
        "the database has other tables than this release expects, as after a broken upgrade or lxd-to-incus; copy the directory database, then restore the one of before"),
    notice("Database is not ready yet: Database is", NO_DATABASE),
    notice("start: database not ready, waiting", NO_DATABASE),
    notice("Database is still starting", NO_DATABASE),
    notice("failed to establish network connection: 503", NO_DATABASE),
    notice("Failed to start dqlite server: failed to start task",
        "dqlite cannot load its directory, mostly after a full disk or a loss of power; copy database/ away; lxd --debug names the damaged file"),
    doubt("Transaction timed out. Retrying once",
        "LXD's database answers too slowly, and is asked again; if it stays, look whether a majority of the members is up, then at the leader's disk"),
    notice("Dqlite proxy failed",
        "a connection between two members broke; harmless when one restarts; if it comes often, look at the network and its MTU"),
    notice("no online voter found",
        "no other member can take the lead; start the other members before you stop this one"),
    notice("unable to reconcile current controller and Dqlite cluster status",
        "this controller of Juju finds no leader, and tries again; start a majority of the controllers, and open port 17666")
        .or(&["ensuring Dqlite is ready to process changes"]),
    notice("Loading local instances from disk as database is not available",
        "LXD does not reach its database; start the other members: a majority must be up; lxd cluster list-database shows them")
        .or(&["RAFT cluster is unavailable", "Failed connecting to global database"]),
    notice("Failed updating cluster heartbeats",
        "the database is too slow, or has no leader; look at the disks of the members that have the role database"),
    notice("found leftover entries in raft_nodes",
        "an earlier try to join has left traces; let this server leave: lxc cluster remove --force on another, or install it anew; its instances are lost with it")
        .or(&["Inconsistent state: found leftover cluster certificate"]),
    notice("Ready dqlite: context deadline exceeded",
        "the new member does not reach the others in time; open their ports, and look at names, clocks and MTU; then remove it there, and join with a new token"),
    notice("dial: 503 Service Unavailable", NO_DATABASE),
];
