//! Kafka: its brokers and Java client, librdkafka and what stands on it, kafka-python.

use derrno::{Domain, kafka};

use super::general::{self, *};
use crate::codes::{self, Client, Row};
use crate::finding::Evidence;
use crate::form::{Sign::*, *};

pub(super) const SYSTEMS: &[System] = &[System {
    domains: &[Domain::KAFKA],
    words: &[
        "kafka*",
        "kafkaerror*",
        "kafkaexception*",
        "rdkafka*",
        "librdkafka*",
        "rd_kafka*",
        "confluent_kafka*",
    ],
    prefixes: &["[error ", "kafka server: ", "kafka::"],
    codes: &[
        CodeForm::new(Domain::KAFKA, ERROR_CODE, &[(&[Named], SURE)]),
        // kafka-python, by names old and new: `[Error 15] GroupCoordinatorNotAvailableError`
        CodeForm::new(Domain::KAFKA, &["[error {number}"], &[(&[Named], SURE)]),
        // librdkafka's own; a small number after `code=` may be anything in a log of a consumer.
        CodeForm::new(Domain::KAFKA, CODE, &[(&[Named, Between(i32::MIN, -101)], SURE)]),
    ],
    texts: &[TextForm::new(&[], &[Client::RDKAFKA], "{text}", &[NUMBER_IF_NAMED, OF_RDKAFKA, TEXT]), TEXTS],
    names: &[
        NameForm::new(&[Domain::KAFKA], Names::Classes, Evidence::Class, &[AT_START, CLASS]),
        NameForm::new(&[Domain::KAFKA], Names::Others, Evidence::Name, &[CONSTANT]),
        NameForm::new(&[Domain::KAFKA], Names::Others, Evidence::Name, &[OWN_NAME])
            .printed("RD_KAFKA_RESP_ERR_{name}"),
    ],
    derived,
    messages: &[
        said(
            kafka::TRANSPORT,
            &[
                // librdkafka, rdkafka_broker.c; with a time when the connection was idle.
                "Disconnected (after {ms}ms in state {state})",
                "Disconnected: {cause} (after {ms}ms in state {state})",
                "{n} request(s) timed out: disconnect",
                "Receive failed: {cause} (after {ms}ms",
                "Send failed: {cause} (after {ms}ms",
                "Receive failed: Disconnected",
                "/bootstrap: Disconnected",
                // The Java client, NetworkClient.java
                "Bootstrap broker {address} (id: {id} rack: {rack}) disconnected",
                "could not be established. Broker may not be available",
                "could not be established. Node may not be available",
                "Node {id} disconnected. (org.apache.kafka.clients.NetworkClient)",
                "] Node {id} disconnected.",
                "(id: {id} rack: {rack}) failed.", // a follower's fetch
                // kafka-python, kafkajs
                "returned error {n}. Disconnecting",
                "KafkaJSConnectionClosedError",
                // sarama
                "kafka: broker not connected",
                ".common.errors.DisconnectException",
                "terminated during authentication. This may happen due to any of the following reasons",
                "Connection setup timed out in state",
                "due to socket connection setup timeout",
                "] Disconnecting from node {id} due to request timeout",
                "Cancelled in-flight {request} request with correlation id",
                "KafkaJSConnectionError",
                "{path}KafkaConnectionError: Connection at {address} closed",
                "was disconnected before the response was read",
                "broker closed the connection immediately",
                "the broker connection has died",
                "Unable connect to node with id",
                "Unable to request metadata from",
                "Kafka::ConnectionError",
                "kafka.(*Client).{call}: unexpected EOF",
                "kafka.(*Client).{call}: EOF",
                "got error from broker {id} while fetching metadata",
                "<BrokerConnection {broker}>: socket disconnected",
                "Attempt to send a request to node which is not ready",
                "SaslAuthenticateRequest failed: Local: Broker",
            ],
        ),
        said(
            kafka::ALL_BROKERS_DOWN,
            &[
                "{n}/{n} brokers are down",
                "kafka: client has run out of available brokers to talk to",
                "KafkaJSBrokerNotFound",
                "Timed out waiting for a node assignment",
                "Unable to update metadata from [",
                "topic(s): no usable brokers",
                "Could not connect to any of the seed brokers",
                "Expected {n} brokers but found only",
                "Unable to find available brokers to try",
                "Rebootstrapping with [",
                "no available broker to send metadata request to",
            ],
        ),
        said(
            kafka::ALL_BROKERS_DOWN,
            &[
                "kafka.errors.NoBrokersAvailable",
                "NoBrokersAvailable: NoBrokersAvailable",
                "{path}KafkaConnectionError: Unable to bootstrap from",
            ],
        )
        .in_context(kafka::CONNECT),
        said(
            kafka::INVALID_REPLICATION_FACTOR,
            &[
                "replication factor: {n} larger than available brokers",
                "does not meet the required replication factor",
            ],
        ),
        // Before 2.8, and kafkajs
        said(kafka::NOT_LEADER_OR_FOLLOWER, &["This server is not the leader for that topic-partition"]),
        said(
            kafka::LEADER_NOT_AVAILABLE,
            &["failed to elect leader", "as we are in the middle of a leadership election"],
        ),
        said(
            kafka::NOT_ENOUGH_REPLICAS,
            &["is insufficient to satisfy the min.isr requirement", "is under min ISR"],
        ),
        said(
            kafka::REBALANCE_IN_PROGRESS,
            &[
                "Attempt to heartbeat failed since group is rebalancing",
                "The group is rebalancing, re-joining",
                "Consumer group '{name}' is rebalancing",
                "Heartbeat failed for group {name} because it is rebalancing",
            ],
        ),
        said(
            kafka::COORDINATOR_NOT_AVAILABLE,
            &[
                "Group coordinator {address} is unavailable or invalid",
                "Broker: Group coordinator not available", // librdkafka before 1.0
                "KafkaJSGroupCoordinatorNotFound",
                "Marking the coordinator {address} dead",
                "Heartbeat session expired{more}marking coordinator dead",
                "Consumer group session timed out (in join-state",
                "Offset's topic has not yet been created",
                "coordinator for consumer group {name} is not available",
            ],
        ),
        said(kafka::NOT_COORDINATOR, &["Broker: Not coordinator for group"]),
        said(kafka::COORDINATOR_LOAD_IN_PROGRESS, &["Broker: Group coordinator load in progress"]),
        Messages::new(
            Domain::KAFKA,
            kafka::COORDINATOR_NOT_AVAILABLE,
            &[MESSAGE],
            &["The group coordinator is not available"],
        ),
        said(
            kafka::OFFSET_OUT_OF_RANGE,
            &[
                "Fetch offset {n} is out of range for partition {name}",
                "Fetch position {n} is out of range for partition {name}",
            ],
        ),
        said(
            kafka::RESOLVE,
            &[
                "No resolvable bootstrap urls given in bootstrap.servers",
                "from bootstrap.servers as DNS resolution failed",
                "Failed to resolve '{address}': ",
                "Error connecting to node {address} (id: ",
                "Is your advertised.listeners (called advertised.host.name",
            ],
        ),
        said(kafka::UNKNOWN_TOPIC_OR_PARTITION, &["Topic {topic} not present in metadata after {ms} ms"])
            .in_context(REFUSED),
        said(
            kafka::UNKNOWN_TOPIC_OR_PARTITION,
            &[
                "Received unknown topic or partition error in",
                "Topic {name} not found in cluster metadata",
                "Topic '{name}' does not exist as expected",
                "The following subscribed topics are not assigned to any members",
                "One or more source topics were missing during rebalance", // Streams
            ],
        ),
        said(
            kafka::AUTO_OFFSET_RESET,
            &["Undefined offset with no reset policy for partition", "with no reset policy for partitions"],
        ),
        said(
            kafka::VALUE_DESERIALIZATION,
            &[
                "Error deserializing key/value for partition",
                "Error deserializing VALUE for partition",
                "Error deserializing Avro message for id",
                "{path}SerializationException: Unknown magic byte",
                "Unknown magic byte. This message was not produced",
                "Confluent Schema Registry framing. Magic byte was",
                "Message encoded with magic byte",
                ".SerializationException: Can't deserialize data",
                "Size of data received by {type}Deserializer is not",
            ],
        ),
        said(kafka::KEY_DESERIALIZATION, &["Error deserializing KEY for partition"]),
        said(
            kafka::SSL,
            &[
                "Failed authentication with {address} (SSL handshake failed)",
                "failed authentication due to: SSL handshake failed",
                "broker certificate could not be verified",
                "org.apache.kafka.common.errors.SslAuthenticationException",
                "/bootstrap: SSL handshake failed",
            ],
        )
        .in_context(kafka::CONNECT),
        said(
            kafka::SASL_AUTHENTICATION_FAILED,
            &[
                "failed authentication due to: Authentication failed",
                "invalid credentials with SASL mechanism",
                "SASL authentication error: Authentication failed",
                "SASL PLAIN authentication failed", // kafkajs
                "SASL SCRAM-SHA-256 authentication failed",
                "SASL SCRAM-SHA-512 authentication failed",
                ") failed authentication due to: [",
                "Kafka Client will go to AUTHENTICATION_FAILED state",
                "Kafka::FailedScramAuthentication",
                "KafkaJSSASLAuthenticationError",
            ],
        ),
        said(
            kafka::TIMED_OUT,
            &[
                "Timed out {request} in flight (after {ms}ms",
                "Timed out {n} in-flight",
                "KafkaJSRequestTimeoutError",
            ],
        ),
        said(
            kafka::QUEUE_FULL,
            &[
                "within the configured max blocking time {ms} ms",
                "Kafka::BufferOverflow",
                "records are buffered, cannot buffer more",
            ],
        ),
        said(
            kafka::REQUEST_TIMED_OUT,
            &["at offset {n}: The request timed out", "Timeout expired while fetching topic metadata"],
        ),
        // A client that is closed, or used by two threads
        said(
            kafka::STATE,
            &[
                "Cannot perform operation after producer has been closed",
                "This consumer has already been closed",
                "KafkaConsumer is not safe for multi-threaded access",
                "No current assignment for partition",
                "Invalid transition attempted from state",
                "Subscription to topics, partitions and pattern are mutually exclusive",
                "Transaction state exception: Cannot call",
            ],
        ),
        // sarama, of an answer in another version, or from no broker
        said(kafka::BAD_MSG, &["kafka: error decoding packet", "kafka: insufficient data to decode packet"]),
        said(
            kafka::ILLEGAL_SASL_STATE,
            &[
                "Unexpected handshake request with client mechanism",
                "Unexpected Kafka request of type {name} during SASL handshake",
                "Invalid SASL mechanism response, server may be expecting",
            ],
        ),
        said(kafka::LISTENER_NOT_FOUND, &["partitions have leader brokers without a matching listener"]),
        // franz-go, rdkafka-ruby
        said(
            kafka::MSG_TIMED_OUT,
            &[
                "records have timed out before they were able to be produced",
                "WaitTimeoutError: Waiting for delivery timed out",
            ],
        ),
        // sarama, Beats
        said(
            kafka::MESSAGE_TOO_LARGE,
            &["larger than configured Producer.MaxMessageBytes", "dropping too large message of size"],
        ),
        said(kafka::CORRUPT_MESSAGE, &["Corrupt message when writing to"]),
        said(kafka::GROUP_ID_NOT_FOUND, &["Error: Consumer group '{name}' does not exist"]),
        said(kafka::TOPIC_AUTHORIZATION_FAILED, &["is Denied Operation = {what} on resource = Topic"]),
        said(kafka::GROUP_AUTHORIZATION_FAILED, &["is Denied Operation = {what} on resource = Group"]),
        said(kafka::CLUSTER_AUTHORIZATION_FAILED, &["is Denied Operation = {what} on resource = Cluster"]),
        said(
            kafka::INVALID_ARG,
            &[
                "No such configuration property: ",
                "in order to use the idempotent producer",
                "should be equal to or larger than linger.ms",
                "sasl.username and sasl.password must be set",
                "should be greater than session.timeout.ms",
            ],
        ),
        // The broker's own disk
        said(
            kafka::STORAGE_ERROR,
            &[
                "because all log dirs in {path} have failed",
                "Error while renaming dir for {name} in log dir",
                "Failed to acquire lock on file .lock in",
                ".timeindex: The process cannot access the file",
                "Error while writing to checkpoint file",
                "(kafka.server.LogDirFailureChannel)",
            ],
        ),
        Messages::new(
            Domain::KAFKA,
            kafka::MAX_POLL_EXCEEDED,
            &[SYSTEMS_MESSAGE],
            &["Application maximum poll interval ({ms}ms) exceeded by"],
        ),
        // The member polled too late and is out of the group.
        said(
            kafka::UNKNOWN_MEMBER_ID,
            &[
                "Offset commit cannot be completed since the consumer is not part of an active group",
                "Commit cannot be completed since the group has already rebalanced",
                "consumer poll timeout has expired",
                "Lost previously assigned partitions",
                ".consumer.CommitFailedException",
                "Commit cannot be completed due to group rebalance",
                "kafka.errors.CommitFailedError",
                "Resetting generation and member id due to: encountered",
                ".streams.errors.TaskMigratedException",
                "Heartbeat poll expired, leaving group",
            ],
        ),
    ],
    ..general::SYSTEM
}];

const fn said(native: i32, texts: &'static [&'static str]) -> Messages {
    Messages::new(Domain::KAFKA, native, &[OWN_MESSAGE], texts)
}

/// The record was not taken: here it was never sent.
const REFUSED: u16 = kafka::ACKS_LEADER;

/// kafka-python: `[Error 6] NotLeaderForPartitionError`; kafka-go: `[6] Not Leader For Partition`; ruby-kafka:
/// `Kafka::UnknownMemberId`
fn derived(row: &Row) -> Vec<(Client, String)> {
    let classes = codes::prints(row).iter().filter(|(client, _)| *client == Client::KAFKA_PYTHON);
    let classes = classes.map(|(client, class)| (*client, format!("[Error {}] {class}", row.native())));
    let titles = codes::names(row).filter(|name| row.native() > 0 && name.contains('_')).map(|name| {
        let title = name.replace('_', " ").to_lowercase();
        (Client::LOG, format!("[{}] {title}", row.native()))
    });
    let sarama = SARAMA.iter().filter(|(number, _)| *number == row.native());
    let sarama = sarama.map(|(_, text)| (Client::LOG, format!("kafka server: {text}")));
    let ruby = codes::names(row).filter(|name| row.native() > 0 && name.contains('_'));
    let ruby = ruby.map(|name| (Client::LOG, format!("Kafka::{}", name.replace('_', ""))));
    let others = OTHERWISE.iter().filter(|(number, _)| *number == row.native());
    let others = others.map(|(_, text)| (Client::LOG, (*text).to_owned()));
    let of_base = titles.chain(sarama).chain(ruby).chain(others).filter(|_| row.context() == 0);
    classes.chain(of_base).collect()
}

/// Where kafkajs has an older text than the rows (protocol/error.js), and ruby-kafka another name (protocol.rb).
const OTHERWISE: &[(i32, &str)] = &[
    (2, "This message has failed its CRC checksum, exceeds the valid size, or is otherwise corrupt"),
    (9, "The replica is not available for the requested topic-partition"),
    (10, "Kafka::MessageSizeTooLarge"),
    (15, "Kafka::GroupCoordinatorNotAvailable"),
    (16, "Kafka::NotCoordinatorForGroup"),
    (17, "Kafka::InvalidTopic"),
    (23, "The group member's supported protocols are incompatible with those of existing members"),
    (47, "Producer attempted an operation with an old epoch"),
    (50, "The transaction timeout is larger than the maximum value allowed by the broker"),
    (69, "The group id was not found"),
    (82, "The broker rejected this static consumer since {reason}"),
    (87, "This record has failed the validation on broker and hence be rejected"),
];

/// How sarama begins what it says of a broker's answer, after `kafka server: `: errors.go.
#[rustfmt::skip]
const SARAMA: &[(i32, &str)] = &[
    (1, "The requested offset is outside the range of offsets"),
    (2, "Message contents does not match its CRC"),
    (3, "Request was for a topic or partition that does not exist"),
    (4, "The message has a negative size"),
    (5, "In the middle of a leadership election"),
    (6, "Tried to send a message to a replica that is not the leader"),
    (7, "Request exceeded the user-specified time limit"),
    (9, "Replica information not available"),
    (9, "Replica not available"),
    (10, "Message was too large, server rejected it"),
    (13, "The server disconnected before a response was received"),
    (14, "The coordinator is still loading offsets"),
    (14, "The broker is still loading offsets"),
    (15, "The coordinator is not available"),
    (16, "Request was for a consumer group that is not coordinated by this broker"),
    (17, "The request attempted to perform an operation on an invalid topic"),
    (18, "The request included message batch larger than the configured segment size"),
    (19, "Messages are rejected since there are fewer in-sync replicas"),
    (20, "Messages are written to the log, but to fewer in-sync replicas"),
    (22, "The provided generation id is not the current generation"),
    (23, "The provider group protocol type is incompatible"),
    (25, "The provided member is not known in the current generation"),
    (26, "The provided session timeout is outside the allowed range"),
    (27, "A rebalance for the group is in progress"),
    (29, "The client is not authorized to access this topic"),
    (30, "The client is not authorized to access this group"),
    (31, "The client is not authorized to send this request type"),
    (33, "The broker does not support the requested SASL mechanism"),
    (34, "Request is not valid given the current SASL state"),
    (35, "The version of API is not supported"),
    (36, "Topic with this name already exists"),
    (37, "Number of partitions is invalid"),
    (38, "Replication-factor is invalid"),
    (40, "Configuration is invalid"),
    (41, "This is not the correct controller for this cluster"),
    (42, "This most likely occurs because of a request being malformed"),
    (44, "Request parameters do not satisfy the configured policy"),
    (45, "The broker received an out of order sequence number"),
    (47, "Producer attempted an operation with an old epoch"),
    (56, "Disk error when trying to access log file on the disk"),
    (58, "SASL Authentication failed"),
    (74, "The leader epoch in the request is older"),
    (79, "The group member needs to have a valid member id"),
    (82, "The broker rejected this static consumer"),
    (87, "This record has failed the validation on broker"),
];

/// The broker's own exception at its start has the name of an error of the protocol, and is none.
const AT_START: &[Rule] = &[(&[Is(&["InconsistentClusterIdException"]), After(&["kafka.common."])], NO)];

/// `Local: ` or `Broker: ` before everyday words: `MessageTimedOut (Local: Message timed out)`.
const OF_RDKAFKA: &[Rule] =
    &[(&[Exact, Not(&Success), Part, Named], SURE), (&[Exact, Not(&Success), Part], LIKELY)];

/// Of one word a name says nothing: `UNKNOWN`.
const CONSTANT: &[Rule] = &[
    (&[Not(&Exact)], NO),
    (&[Not(&TwoWordConstant)], NO),
    (&[Rich, Before(&["{", "[", ": ", "'", "\""])], LIKELY), // franz-go: `UNKNOWN_TOPIC_OR_PARTITION{orders}`
    (&[Numbered, Between(i32::MIN, -1)], SURE),
    (&[Numbered, Named], SURE),
    (&[Named], SURE),
    (
        &[Mentions(&["with correlation id", "(sessionid=", "[consumer clientid=", "[producer clientid="])],
        SURE,
    ),
];
