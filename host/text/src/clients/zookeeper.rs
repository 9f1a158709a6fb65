//! ZooKeeper: its server and Java client, its C client, and kazoo, go-zookeeper, node-zookeeper-client.

use derrno::Domain;
use derrno::zookeeper::{
    AUTHFAILED, BADARGUMENTS, BADVERSION, CONNECTIONLOSS, DATAINCONSISTENCY, NEWCONFIGNOQUORUM, NOAUTH,
    NODEEXISTS, NONODE, NOTEMPTY, OPERATIONTIMEOUT, SESSIONEXPIRED,
};

use super::general::{self, *};
use crate::codes::Client;
use crate::finding::Evidence;
use crate::form::{Sign::*, *};

pub(super) const SYSTEMS: &[System] = &[
    System {
        domains: ZOOKEEPER,
        inside: &[Domain::KAZOO],
        words: &[
            "zookeeper*",
            "zookeepererror*",
            "org.apache.jute",
            "keeperexception*",
            "coordination::exception",
            "curator*",
            "znode*",
            "zhandle*",
            "zoo_*",
            "zk",
            "zkclient*",
            "keeper_exception",
            "clientcnxn*",
            "nioservercnxn*",
            "zookeeperservermain*",
            "quorumpeer*",
        ],
        prefixes: &["zk: "],
        codes: &[
            CodeForm::new(Domain::ZOOKEEPER, CODE, NEGATIVE),
            CodeForm::new(Domain::ZOOKEEPER, ERROR_CODE, NEGATIVE),
            CodeForm::new(Domain::ZOOKEEPER, RETCODE, NEGATIVE),
            // The log of the Java client: `replyHeader:: 1,2,-110`
            CodeForm::new(Domain::ZOOKEEPER, &["replyheader::{*},{*},{number}"], &[(&[], SURE)]),
        ],
        texts: &[
            TextForm::new(ZOOKEEPER, &[Client::KEEPER], "KeeperErrorCode = {text}", &[&[(&[], SURE)]]),
            // `Exception: NO_NODE[-101]`
            TextForm::new(ZOOKEEPER, &[Client::NODE_ZOOKEEPER], "{text}", &[ANY_CASE]),
            TextForm::new(ZOOKEEPER, &[], "{text}", &[NUMBER, PREFIXED, TEXT]),
        ],
        names: &[
            NameForm::new(&[Domain::ZOOKEEPER], Names::Prefixed(&["Z"]), Evidence::Name, &[OWN_NAME]),
            NameForm::new(&[Domain::ZOOKEEPER], Names::Others, Evidence::Name, &[ANY_CASE]),
        ],
        messages: &[
            means(
                CONNECTIONLOSS,
                &[OWN_MESSAGE],
                &[
                    // The server, which then closes the connection.
                    "Too many connections from {address} - max is {n}",
                    "Too many connections max allowed is {n}",
                    "ZooKeeperServer not running",
                    "instance is not currently serving requests",
                    "Refusing session request for not-read-only client",
                    "Refusing session request for client {address} as it has seen zxid",
                    "Xid out of order. Got Xid",
                    "Unable to read additional data from client",
                    "Exception causing close of session {id} Len error",
                    "Len error. A message from",
                    "unexpected error, closing socket connection and attempting reconnect",
                    "Attempting reconnect except it is a SessionExpiredException",
                    "Exception when following the leader",
                    "Unexpected exception in LearnerHandler",
                    "Unexpected exception causing shutdown while sock still open",
                    // zkServer.sh status
                    "Error contacting service. It is probably not running",
                    // The Java client, ClientCnxnSocket.java; the same of the server since 3.6.
                    "Packet len{n} is out of range",
                    "Packet len {n} is out of range",
                    // The servers among themselves, QuorumCnxManager.java
                    "Cannot open channel to {n} at election address {address}",
                    // Kafka, Solr, zkclient
                    "Timed out waiting for connection while in state: CONNECTING",
                    "Could not connect to ZooKeeper {address} within {n} ms",
                    "Unable to connect to zookeeper server",
                    "failed to connect to zookeeper server",
                    "zookeeper not connected", // Dubbo
                    "Timed out waiting for connection to Zookeeper server",
                    "WatchedEvent state:Disconnected",
                    "zookeeper state changed (Disconnected)",
                    // Curator
                    "Connection timed out for connection string",
                    "Background operation retry gave up",
                    "Background retry gave up",
                    "Lost connection while trying to acquire lock: /",
                    // Pulsar, HBase
                    "zoo keeper disconnected, waiting to reconnect",
                    "ZooKeeper client is disconnected",
                    "ZooKeeper {call} failed after {n} attempts",
                    ".ConnectionStateManager - State change: SUSPENDED",
                    // ClickHouse
                    "All connection tries failed while connecting to ZooKeeper",
                    "Cannot use any of provided ZooKeeper nodes",
                    "Keeper server rejected the connection during the handshake",
                    "Table is in readonly mode",
                    "Ignoring user request, because the server is not active yet",
                ],
            ),
            means(
                CONNECTIONLOSS,
                &[MESSAGE_IF_NAMED],
                &["Rejecting large request", "Unreasonable length = {n}"],
            ),
            // Curator, in a layout of its own
            means(
                CONNECTIONLOSS,
                &[MESSAGE],
                &["{path}ConnectionStateManager{place}State change: SUSPENDED"],
            ),
            means(SESSIONEXPIRED, &[MESSAGE], &["{path}ConnectionStateManager{place}State change: LOST"]),
            // kazoo's log
            means(
                CONNECTIONLOSS,
                &[OWN_MESSAGE],
                &[
                    "Connection dropped: socket connection",
                    "Connection dropped: outstanding heartbeat ping not received",
                    "Zookeeper connection lost",
                    "Connection to ZooKeeper suspended", // Flink
                    "Failed connecting to Zookeeper within the connection retry policy",
                ],
            ),
            means(
                DATAINCONSISTENCY,
                &[OWN_MESSAGE],
                &[
                    "No snapshot found, but there are log entries",
                    "Unable to load database on disk",
                    "The current epoch, {n}, is older than the last zxid",
                    "The accepted epoch, {n} is less than the current epoch",
                    "Failed to process transaction type: {n} error: KeeperErrorCode",
                    "has invalid magic number {n} != 1514884167",
                    "(highestZxid) > {n}(next log) for type",
                ],
            ),
            means(
                BADARGUMENTS,
                &[OWN_MESSAGE],
                &[
                    "Invalid config, exiting abnormally",
                    "not in the peer list",
                    "myid file is missing",
                    "/myid file is missing",
                    "$ConfigException: Address unresolved",
                    "$ConfigException: Error processing",
                ],
            ),
            means(
                BADARGUMENTS,
                &[SYSTEMS_MESSAGE],
                &[
                    "/zoo.cfg file is missing",
                    "does not have the form server_config",
                    "does not have the form host:port",
                    "Path must start with / character",
                    "Path must not end with / character",
                    "Invalid path string \"{path}\" caused by",
                    "A HostProvider may not be empty",
                ],
            ),
            means(BADARGUMENTS, &[MESSAGE_IF_NAMED], &["Path cannot be null"]),
            // Curator
            means(AUTHFAILED, &[MESSAGE], &["ConnectionState{place}Authentication failed"]),
            means(
                AUTHFAILED,
                &[OWN_MESSAGE],
                &["WatchedEvent state:AuthFailed", "quorum member's saslToken is null"],
            ),
            // ClickHouse
            means(NONODE, &[MESSAGE_IF_NAMED], &["Can't get data for node {path}: node doesn't exist"]),
            // A log of transactions without a header
            means(
                DATAINCONSISTENCY,
                &[&[(&[Mentions(&["java.io.eofexception"])], SURE)]],
                &[".persistence.FileHeader.deserialize", "Unexpected exception, exiting abnormally"],
            ),
            means(
                SESSIONEXPIRED,
                &[OWN_MESSAGE],
                &[
                    "Invalid session {id} for client {address}, probably expired",
                    ".ConnectionStateManager - State change: LOST",
                    // HBase, Pulsar, Solr
                    "received expired from ZooKeeper, aborting",
                    "zoo keeper session expired, invoking shutdown service",
                    "Our previous ZooKeeper session was expired",
                    "kazoo.client: Session has expired",
                    "Zookeeper session lost, state: EXPIRED_SESSION",
                    "Connection to ZooKeeper lost. The contender", // Flink
                    "WatchedEvent state:Expired",
                    "Session expired event received",
                    "Session expired either before or while waiting for connection",
                ],
            ),
            // The Ruby client
            means(NONODE, &[MESSAGE], &["ZK::Exceptions::NoNode"]),
            means(NODEEXISTS, &[MESSAGE], &["ZK::Exceptions::NodeExists"]),
            means(BADVERSION, &[MESSAGE], &["ZK::Exceptions::BadVersion"]),
            means(NOAUTH, &[MESSAGE], &["ZK::Exceptions::NoAuth"]),
            means(NOTEMPTY, &[MESSAGE], &["ZK::Exceptions::NotEmpty"]),
            means(SESSIONEXPIRED, &[MESSAGE], &["ZK::Exceptions::SessionExpired"]),
            means(CONNECTIONLOSS, &[MESSAGE], &["ZK::Exceptions::ConnectionLoss"]),
            means(OPERATIONTIMEOUT, &[MESSAGE], &["ZK::Exceptions::OperationTimeOut"]),
            // HBase
            means(
                NONODE,
                &[OWN_MESSAGE],
                &["is not in ZooKeeper. It should have been written by the master"],
            ),
            // zkCli.sh
            means(NONODE, &[MESSAGE], &["Node does not exist: /"]),
            means(NODEEXISTS, &[MESSAGE], &["Node already exists: /"]),
            means(NOTEMPTY, &[MESSAGE], &["Node not empty: /"]),
            means(NOAUTH, &[MESSAGE], &["Authentication is not valid : /", "Insufficient permission : /"]),
            means(
                NEWCONFIGNOQUORUM,
                &[OWN_MESSAGE],
                &["No quorum of new config is connected and up-to-date with the leader"],
            ),
            means(OPERATIONTIMEOUT, &[OWN_MESSAGE], &["fsync-ing the write ahead log in"]),
            means(
                AUTHFAILED,
                &[MESSAGE_IF_NAMED],
                &[
                    "SASL configuration failed",
                    "SASL authentication failed using login context '{name}'",
                    "SASL authentication with Zookeeper Quorum member failed",
                    "Authentication failed for scheme: {scheme}",
                    "[ZooKeeperClient{name} Auth failed", // Kafka
                    "state changed (AuthFailed)",
                    "Error occurred while connecting to Zookeeper server[{address}]. Authentication failed",
                ],
            ),
        ],
        ..general::SYSTEM
    },
    System {
        domains: &[Domain::KAZOO],
        inside: ZOOKEEPER,
        words: &["kazoo*"],
        names: &[NameForm::new(&[], Names::All, Evidence::Class, &[RAISED, CLASS])],
        ..general::SYSTEM
    },
];

const ZOOKEEPER: &[Domain] = &[Domain::ZOOKEEPER];

const fn means(native: i32, rules: &'static [&'static [Rule]], texts: &'static [&'static str]) -> Messages {
    Messages::new(Domain::ZOOKEEPER, native, rules, texts)
}

/// Python 2 prints the class without its path; the frames above it name kazoo.
const RAISED: &[Rule] = &[(&[Exact, PartBegins, Earlier("/kazoo/")], SURE)];

/// Numbers below zero that the line calls ZooKeeper's; those alone may be of Linux too.
const NEGATIVE: &[Rule] =
    &[(&[Between(i32::MIN, -1), Named], SURE), (&[Between(i32::MIN, -1), Alone], POSSIBLE)];

/// Names in any case beside their numbers.
const ANY_CASE: &[Rule] = &[
    (&[Numbered, Between(i32::MIN, -1)], SURE),
    (&[Exact, Named, TwoWordConstant], SURE),
    (&[Exact, Named, LongConstant], LIKELY),
];
