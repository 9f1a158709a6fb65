//! dqlite and what stands on it: MicroK8s, kine, LXD, Incus, MicroCloud.

use crate::clients::uninformative::{doubt, harmless, notice};
use crate::finding::UninformativeText;

const RELEASES: &str = "the members have different releases, and this one waits; upgrade all: snap refresh \
    NAME --cohort=\"+\" on each, also on one that is off";
const SLOW: &str = "the database of Kubernetes is too slow, and grows if it is not compacted; give it a \
    faster disk, or move other work away";
const NOT_READY: &str = "the daemon of LXD or Incus ended, or does not get ready; journalctl -u \
    snap.lxd.daemon, or -u incus, tells why: often its database";
const NO_DATABASE: &str = "the member has no database yet; wait; if it stays, start a majority of the \
    members, all of one release and at their old addresses";
const NOT_JOINED: &str = "no member took the new one; the text behind says why; open the members' ports \
    (MicroCeph: 7443), and join with a new token";
const TAKEN: &str = "the cluster still has a member of this name or address; only if that one is gone for \
    good: lxc cluster remove NAME --force; the cluster forgets its instances";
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
    notice("failed to read list of dqlite nodes",
        "the node that you ask still starts, or has no dqlite; wait a minute, then join again")
        .or(&["Failed to retrieve dqlite cluster nodes"]),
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
    notice("Connection failed. Invalid token",
        "a token of MicroK8s is good for one node; run microk8s add-node again, and join with the new line"),
    notice("of the joining node does not resolve to the IP",
        "the cluster does not know the new node by its name; put name and address into /etc/hosts of the members, then join with a new token"),
    notice("The joining node has the same IP",
        "join was run on the member itself, or both are behind one NAT; run it on the new node, with an address of the member that it reaches directly"),
    notice("This is not an HA MicroK8s cluster",
        "one node has ha-cluster and the other not; make it equal on the new node: microk8s disable ha-cluster resets it, and its data are lost"),
    harmless("{dir}/localnode.yaml': No such file or directory",
        "microk8s inspect looks for a file that newer releases lack; nothing to do; a fault is elsewhere: journalctl -u snap.microk8s.daemon-kubelite"),
    notice("FAIL:  Service snap.microk8s.daemon-",
        "this service of MicroK8s ends at its start; read journalctl -u with its name, and that of snap.microk8s.daemon-k8s-dqlite"),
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
    notice("Member is out-of-date with respect to other cluster members", RELEASES),
    notice("Wait for other cluster members to", RELEASES),
    notice("Wait for other cluster nodes to upgrade", RELEASES),
    notice("This node's version is behind, please upgrade", RELEASES),
    notice("This node's API extensions are behind, please upgrade", RELEASES),
    notice("some nodes are behind this node's version", RELEASES),
    notice("cluster members have not yet received the update", RELEASES),
    notice("failed to begin transaction: not an error",
        "the cluster has just lost its leader; it is tried again; if it stays, bring up a majority, all of one release"),
    notice("The incus daemon doesn't appear to be started",
        "Incus does not run; systemctl start incus; if it ends again, journalctl -u incus tells the cause: often its database"),
    notice("needed permissions to talk to the incus daemon",
        "this user may not speak with Incus; join the group incus-admin, which is as good as root, and log in again"),
    doubt("table: sql: transaction has already been committed or rolled back",
        "the database of LXD was too slow, and the transaction ran out of time; look at what is there, then run it again; if it stays, look at the leader's disk"),
    notice("Dqlite: aborting (fd=",
        "LXD and its libdqlite do not understand each other; install the release of dqlite that this LXD was made for"),
    notice("Failed to initialize global database: Failed to prepare statements",
        "the database has other tables than this release expects, as after a broken upgrade or lxd-to-incus; copy the directory database, then restore the one of before"),
    notice("LXD unix socket not accessible",
        "LXD does not run, or you may not speak with it; look at journalctl -u snap.lxd.daemon; a user needs the group lxd, which gives the power of root"),
    doubt("Get \"http://unix.socket/1.0\": EOF", NOT_READY),
    doubt("Get http://unix.socket/1.0: EOF", NOT_READY),
    doubt("http://control.socket/{path}: context deadline exceeded",
        "the daemon did not answer in time, and may still be at work; look at its status and snap logs before you repeat it: mostly a slow disk, or members that are down"),
    notice("Database is not ready yet: Database is", NO_DATABASE),
    notice("start: database not ready, waiting", NO_DATABASE),
    notice("Database is still starting", NO_DATABASE),
    notice("failed to establish network connection: 503", NO_DATABASE),
    notice("join attempts were unsuccessful", NOT_JOINED),
    notice("Failed to join cluster with the given join token", NOT_JOINED),
    notice("The node is not part of a Kubernetes cluster",
        "this node has no cluster yet; run k8s bootstrap on the first node, and k8s join-cluster on the others"),
    notice("Failed to start dqlite server: failed to start task",
        "dqlite cannot load its directory, mostly after a full disk or a loss of power; copy database/ away; lxd --debug names the damaged file"),
    doubt("Transaction timed out. Retrying once",
        "LXD's database answers too slowly, and is asked again; if it stays, look whether a majority of the members is up, then at the leader's disk"),
    notice("Heartbeat request failed with status",
        "that member starts or ends; nothing to do then; if it stays, look at its log"),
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
    notice("Heartbeat round duration greater than heartbeat interval",
        "a member answers too slowly; lxc cluster list shows which; look at its disk and network"),
    notice("Time skew detected between leader and local",
        "the clocks of the members differ; let chrony or ntpd run on each"),
    notice("Failed updating cluster heartbeats",
        "the database is too slow, or has no leader; look at the disks of the members that have the role database"),
    notice("No heartbeat for {time} (",
        "this member does not answer, and counts as offline; start it, and open port 8443"),
    notice("Cannot use wildcard core.https_address",
        "members need an address of their own; lxc config set core.https_address ADDRESS:8443"),
    notice("found leftover entries in raft_nodes",
        "an earlier try to join has left traces; let this server leave: lxc cluster remove --force on another, or install it anew; its instances are lost with it")
        .or(&["Inconsistent state: found leftover cluster certificate"]),
    notice("cluster already has node with name", TAKEN),
    notice("cluster already has a member with", TAKEN),
    notice("This server is already clustered",
        "the server is a member already; lxc cluster list shows of which cluster"),
    notice("Cluster certificate token does not match that of cluster member",
        "the token is of another cluster, or old; make a new one on a member: lxc cluster add NAME, or microcloud add"),
    notice("Joining server certificate SAN does not contain join token name",
        "the token was made for another name; make one for this server's own host name"),
    notice("Daemon not yet initialized",
        "the cluster was not made yet; run bootstrap on the first member, or join with a token")
        .or(&["Database is not yet initialized"]),
    notice("InternalTokenRecord not found",
        "the token was used already, has run out, or is for another name; make a new one on a member: cluster add NAME, with the new machine's own name")
        .or(&["CoreTokenRecord not found"]),
    notice("Ready dqlite: context deadline exceeded",
        "the new member does not reach the others in time; open their ports, and look at names, clocks and MTU; then remove it there, and join with a new token"),
    notice("Join token has expired",
        "the token has run out; make a new one on a member"),
    notice("Failed to join cluster: ",
        "the member did not join; the text behind it says why; remove what is left of it on the others, then join with a new token"),
    notice("dial: 503 Service Unavailable", NO_DATABASE),
    harmless("swap limits will be ignored",
        "limits for swap have no effect; nothing to do, or boot with swapaccount=1"),
    notice("schema: failed to apply update",
        "LXD could not change its database for this release, and does not start; the text behind says why; back up its directory database, then take the newest release"),
];
