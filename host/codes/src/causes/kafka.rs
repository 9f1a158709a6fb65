//! Causes of Kafka's codes, and of those that librdkafka makes itself.

use super::{Cause, Known, cause, gone, known};

const BROKER: &str = "https://kafka.apache.org/documentation/#brokerconfigs";
const TOPIC: &str = "https://kafka.apache.org/documentation/#topicconfigs";
const CONSUMER: &str = "https://kafka.apache.org/documentation/#consumerconfigs";
const PRODUCER: &str = "https://kafka.apache.org/documentation/#producerconfigs";
const SECURITY: &str = "https://kafka.apache.org/documentation/#security";
const RDKAFKA: &str = "https://github.com/confluentinc/librdkafka/blob/master/CONFIGURATION.md";
const LISTENERS: &str =
    "https://www.confluent.io/blog/kafka-client-cannot-connect-to-broker-on-aws-on-docker-etc/";
const SARAMA: &str = "https://pkg.go.dev/github.com/IBM/sarama#Config";

const DESCRIBE: &str = "kafka-topics.sh --bootstrap-server HOST:9092 --describe";
const SARAMA_LOGIN: &str =
    "the listener wants TLS or a login: set Net.TLS and Net.SASL; else correct Version";
const ADVERTISED: Cause = cause(
    "the broker names an address that the client cannot reach",
    "kcat -L -b HOST:9092 lists the addresses",
    "set advertised.listeners of the broker to one that this client can reach, not localhost",
    LISTENERS,
);
const PROTOCOL: Cause = cause(
    "the listener wants TLS or a login",
    "openssl s_client -connect HOST:PORT",
    "give security.protocol of the client as the listener has it: PLAINTEXT, SSL, SASL_SSL",
    "https://github.com/confluentinc/librdkafka/issues/3711",
)
.seen_in(&["security.protocol", "closed the connection immediately", "apiversion_query"]);
const DOWN: Cause = cause(
    "no broker listens there",
    "nc -vz HOST 9092",
    "start it, or correct bootstrap.servers; if it runs, look at security.protocol, advertised.listeners",
    "https://github.com/wurstmeister/kafka-docker/issues/400",
)
.seen_in(&[
    "connection refused",
    "nobrokersavailable",
    "waiting for a node assignment",
    "brokers are down",
    "broker connections are down",
    "usable brokers",
    "seed brokers",
    "found only",
    "bootstrap from",
    "rebootstrapping",
])
.perhaps();

#[rustfmt::skip]
const SLOW_POLL: &[Cause] = &[
    cause("slow work between polls: \"poll timeout\", \"max.poll.interval\"", "",
        "raise max.poll.interval.ms, or lower max.poll.records; then poll again: the records come once more",
        "https://github.com/confluentinc/librdkafka/issues/3732").seen_in(&["commitfailederror", ".commitfailed", "kicked out of the group", "already rebalanced", "not part of an active group", "maximum poll interval", "poll timeout has expired", "heartbeat poll expired", "due to group rebalance"]),
    cause("the program was paused, or the network away", "",
        "raise session.timeout.ms of the consumer (45 s by default)", CONSUMER),
    cause("a consumer came or left", "",
        "harmless once; if it comes often, raise max.poll.interval.ms and session.timeout.ms", CONSUMER).seen_in(&["rebalanc"]).perhaps(),
    cause("the work between two polls or heartbeats took too long", "",
        "raise max.poll.interval.ms and session.timeout.ms, or take fewer records at once", CONSUMER).seen_in(&["member", "generation", "migrated"]).perhaps(),
];

#[rustfmt::skip]
const TOO_FEW: &[Cause] = &[
    cause("brokers are down", "kafka-topics.sh ... --describe --under-min-isr-partitions", "bring them up; a topic with fewer replicas than min.insync.replicas needs more", TOPIC).seen_in(&["replicas", "isr"]).perhaps(),
    cause("the topic has fewer replicas than min.insync.replicas", DESCRIBE,
        "add replicas with kafka-reassign-partitions.sh; a lower min.insync.replicas risks confirmed records",
        "https://github.com/Yolean/kubernetes-kafka/issues/139"),
];

#[rustfmt::skip]
pub(super) const CAUSES: &[Known] = &[
    known(&["_TRANSPORT", "NETWORK_EXCEPTION"], "", &[
        PROTOCOL,
        cause("\"in state UP\", and the client goes on: it was idle", "",
            "harmless after minutes: the broker closes idle connections; after milliseconds it wants a login",
            "https://github.com/confluentinc/librdkafka/issues/437").perhaps(),
        DOWN,
        cause("the broker is down, or names an address that is not reached", "kcat -L -b HOST:9092 lists the addresses",
            "start it, or set its advertised.listeners to an address that this client reaches", LISTENERS)
            .seen_in(&["be established", "unable connect to node", "setup timeout", "setup timed out", "nodenotready"]).perhaps(),
        cause("\"to node -1\", \"Bootstrap broker\"", "nc -vz HOST 9092",
            "start the broker, or correct bootstrap.servers and security.protocol", CONSUMER)
            .seen_in(&["to node -{} (localhost/", "to node -{} (/127.0.0.1", "to node -...be established", "node -...setup timeout", "get metadata", "acquire metadata", "request metadata", "fetching metadata"]).perhaps(),
        cause("\"a PLAINTEXT broker listener\"", "openssl s_client -connect HOST:PORT", "the port has no TLS: take the one with it, or correct security.protocol; else a firewall cuts TLS", SECURITY).perhaps(),
        cause("the link ends during the login", "the broker's log at that time",
            "harmless, if it is seldom; else correct security.protocol and sasl.mechanism, or the firewall", "https://github.com/confluentinc/confluent-kafka-dotnet/issues/2284")
            .seen_in(&["terminated during authentication", "saslauthenticaterequest failed", "mechanism handshake failed", "in state auth"]).perhaps(),
        cause("Sarama: \"while fetching metadata: EOF\"", "openssl s_client -connect HOST:PORT", SARAMA_LOGIN, SARAMA).perhaps(),
        cause("Java: \"] Node ... disconnected.\"", "", "harmless, if no warning follows: brokers close idle connections after connections.max.idle.ms", BROKER).perhaps(),
        cause("\"request(s) timed out\", \"due to request timeout\"", "the broker's log at that time",
            "the broker is overloaded, or a balancer drops idle connections: lower connections.max.idle.ms", PRODUCER).perhaps(),
        cause("the broker was restarted, or a balancer cut the connection", "the broker's log at that time",
            "the client connects again; if it comes often, lower its connections.max.idle.ms", PRODUCER)
            .seen_in(&["network_exception", "networkexception", "disconnectexception", "consumeexception", "error: not connected", "closed connection", "before the response was read"]).perhaps(),
        cause("kafka-go: \"(*Client)...EOF\"", "openssl s_client -connect HOST:PORT",
            "the listener wants TLS or a login: set TLS and SASL in the Transport of the Writer", "https://pkg.go.dev/github.com/segmentio/kafka-go").perhaps(),
        cause("a broker does not reach its controller", "nc -vz CONTROLLER 9093",
            "start the controllers; give both the same controller.quorum.voters and listener security", BROKER).seen_in(&["nodetocontrollerchannelmanager", "broker-to-controller", "[raftmanager id=...to node"]),
        cause("\"to node ... (localhost/\"", "kcat -L -b HOST:9092 lists the addresses",
            "set advertised.listeners of the broker to an address that this client can reach, or start it", LISTENERS)
            .seen_in(&["to node {} (/127.0.0.1"]),
    ]),
    known(&["_ALL_BROKERS_DOWN", "BROKER_NOT_AVAILABLE"], "no broker can be reached", &[
        DOWN, ADVERTISED, PROTOCOL,
        cause("Sarama: no broker answers at its addresses", "nc -vz HOST 9092",
            "correct address and port, Net.TLS and Net.SASL; with an old Kafka set Version to its release", "https://github.com/IBM/sarama/issues/2891").seen_in(&["has run out of"]).perhaps(),
        cause("Sarama: \"to talk to: EOF\"", "openssl s_client -connect HOST:PORT", SARAMA_LOGIN, SARAMA).seen_in(&["to talk to: unexpected eof"]).perhaps(),
    ]),
    known(&["_ALL_BROKERS_DOWN@5"], "no broker can be reached", &[DOWN, ADVERTISED, PROTOCOL]),
    known(&["_RESOLVE"], "the broker's name is not known here", &[
        cause("the name is that of a container", "getent ahosts NAME",
            "set advertised.listeners of the broker to a name that this client knows", LISTENERS).seen_in(&["advertised.listeners", "connecting to node"]).perhaps(),
        cause("\"in bootstrap.servers\", \"from bootstrap.servers\"", "getent ahosts NAME", "correct that name; a container's name is known only within its network", LISTENERS),
    ]),
    known(&["_SSL"], "", &[
        cause("\"certificate verify failed\"", "openssl s_client -connect HOST:PORT -showcerts",
            "set ssl.ca.location of the client to the CA of the brokers, or install ca-certificates",
            "https://github.com/confluentinc/librdkafka/wiki/Using-SSL-with-librdkafka").seen_in(&["broker certificate could not be verified"]),
        PROTOCOL,
        cause("the port has no TLS, or wants a certificate of the client", "openssl s_client -connect HOST:PORT",
            "correct security.protocol; with ssl.client.auth=required give the client its certificate and key", SECURITY)
            .seen_in(&["ssl handshake failed", "sslauthenticationexception...fatal alert"]).perhaps(),
        cause("\"No subject alternative\"", "openssl s_client -connect HOST:PORT -showcerts",
            "call the broker by a name in its certificate, or add that name", "https://kafka.apache.org/documentation/#security_ssl")
            .seen_in(&["no name matching", "SslAuthenticationException...no name matching", "SslAuthenticationException...no subject alternative"]),
        cause("a broker logs it: \"SocketServer...SSL handshake failed\"", "",
            "the client at that address speaks no TLS, or distrusts the broker: set its security.protocol, CA", SECURITY),
        cause("Java: \"SslAuthenticationException\"", "the last Caused by of the trace",
            "put the brokers' CA into the file of ssl.truststore.location; both sides need the same protocol", SECURITY)
            .seen_in(&["(ssl handshake failed)", "due to: ssl handshake failed"]).perhaps(),
    ]),
    known(&["_AUTHENTICATION", "SASL_AUTHENTICATION_FAILED"], "", &[
        cause("user or password are wrong", "the broker's log", "correct them: sasl.username, or sasl.jaas.config in Java", SECURITY).seen_in(&["invalid credentials", "authentication failed"]).perhaps(),
        cause("MSK: \"]: Access denied\"", "aws sts get-caller-identity",
            "allow kafka-cluster:Connect on this cluster to the IAM role that the program really has", "https://github.com/aws/aws-msk-iam-auth/issues/25"),
        cause("MSK: \"Too many connects\"", "",
            "the login is right: raise reconnect.backoff.ms to 1000, share clients, or take larger brokers", "https://github.com/aws/aws-msk-iam-auth/issues/28"),
        cause("\"Server not found in Kerberos\"", "",
            "call the broker by the full name in its principal, and correct sasl.kerberos.service.name", SECURITY),
        cause("\"Failed to configure SaslClientAuthenticator\"", "the last Caused by of the trace",
            "the password was not tried: correct sasl.mechanism, sasl.jaas.config, and the callback handler's jar", "https://github.com/confluentinc/examples/issues/1043"),
        cause("the user was made for another mechanism", "kafka-configs.sh --describe --entity-type users",
            "make it for this one: SCRAM-SHA-256 and -512 are two", SECURITY),
    ]),
    known(&["UNSUPPORTED_SASL_MECHANISM"], "", &[
        cause("the listener has other mechanisms", "the text of the error lists them",
            "set sasl.mechanism of the client to one of them", SECURITY).seen_in(&["mechanism"]),
    ]),
    known(&["ILLEGAL_SASL_STATE"], "", &[
        cause("\"during SASL handshake\": a client does not log in", "",
            "set its security.protocol to SASL_PLAINTEXT or SASL_SSL, with sasl.mechanism and its login", SECURITY),
        cause("\"Invalid SASL mechanism response\"", "", "correct sasl.mechanism and the login; for Event Hubs the password is the whole connection string",
            "https://github.com/Azure/azure-event-hubs-for-kafka/issues/99").perhaps(),
        cause("the listener has no login", "", "set security.protocol of the client to PLAINTEXT or SSL, or take the port with SASL", SECURITY)
            .seen_in(&["mechanisms are []", "current sasl state"]).perhaps(),
    ]),
    known(&["_TIMED_OUT", "_TIMED_OUT_QUEUE", "REQUEST_TIMED_OUT"], "", &[
        cause("\"not present in metadata\": the topic does not exist", DESCRIBE,
            "create the topic", "https://issues.apache.org/jira/browse/KAFKA-16965"),
        ADVERTISED,
        cause("with acks=all: replicas are slow or away", DESCRIBE, "bring them up; raise request.timeout.ms of the producer", PRODUCER),
        cause("no coordinator of transactions: \"InitProducerId\"", DESCRIBE,
            "with under 3 brokers lower transaction.state.log.replication.factor, transaction.state.log.min.isr", BROKER)
            .seen_in(&["initializing transactional state", "initialize producer id"]).perhaps(),
        cause("kafka-go: \"no messages received from kafka\"", "", "harmless: the partition has no new records, and the reader asks again", "segmentio/kafka-go: reader.go"),
        cause("\"Request in flight\": the broker is slow or cut off", "the broker's log at that time",
            "look at its load; behind a balancer set socket.keepalive.enable, lower connections.max.idle.ms", RDKAFKA).seen_in(&[" in-flight, "]).perhaps(),
        cause("an admin client: \"callName=\"", "openssl s_client -connect HOST:PORT",
            "no broker answers: correct bootstrap.servers and security.protocol, or advertised.listeners", LISTENERS),
        cause("a consumer: \"before the position for partition\"", "kafka-consumer-groups.sh --describe --group NAME",
            "the coordinator or leader does not answer: start all brokers, correct advertised.listeners", CONSUMER).seen_in(&["committing offsets", "offset commit failed", "last committed offset", "offsets by times"]).perhaps(),
        cause("\"since batch creation\", \"has passed since last append\"", "kcat -L -b HOST:9092 lists the addresses",
            "the broker is not reached, or slow: correct advertised.listeners; else raise delivery.timeout.ms", PRODUCER).seen_in(&["containing...expired"]),
        cause("\"Failed to update metadata after\", \"topic metadata\"", "kcat -L -b HOST:9092",
            "start the brokers, or correct bootstrap.servers and security.protocol; else the topic is missing", LISTENERS).seen_in(&["waiting to send the call", "fetching topic metadata", "failed to get metadata", "waiting for a node"]),
        cause("\"AdminClient thread has exited\"", "", "it was closed too early; after an OutOfMemoryError the port wants TLS: set security.protocol", SECURITY),
    ]),
    known(&["_MSG_TIMED_OUT"], "records are not acknowledged within message.timeout.ms", &[
        cause("the partition's leader is not reached", "kcat -L -b HOST:9092 lists the addresses",
            "correct bootstrap.servers and security.protocol, or advertised.listeners of the broker", LISTENERS).seen_in(&["timed out", "timed_out"]).perhaps(),
        cause("more is produced than the brokers take", "", "produce less, or raise message.timeout.ms and linger.ms", RDKAFKA),
    ]),
    known(&["_STATE"], "", &[
        cause("\"not safe for multi-threaded access\"", "", "use each consumer from one thread; wakeup() alone may come from another", CONSUMER),
        cause("\"has been closed\", \"already been closed\"", "", "make a new one; close it only when the program ends", PRODUCER),
        cause("\"No current assignment\"", "", "the consumer does not have this partition now: seek in onPartitionsAssigned, or after assign()", CONSUMER),
        cause("\"Invalid transition attempted\"", "", "end each transaction before the next, in one thread; after a failed commit make a new producer",
            "https://github.com/spring-projects/spring-kafka/issues/661"),
        cause("kafkajs: \"Transaction state exception\"", "", "end each transaction before the next; if abort() failed, make a new producer", "https://github.com/tulios/kafkajs/issues/1355"),
        cause("\"are mutually exclusive\"", "", "call either subscribe() or assign(), not both", CONSUMER),
        cause("the partition went to another consumer", "", "harmless at a rebalance: catch it, the record comes again there", RDKAFKA).seen_in(&["storeoffset", "store_offset"]).perhaps(),
    ]),
    known(&["_BAD_MSG"], "", &[
        cause("\"insufficient data to decode\", \"error decoding packet\"", "",
            "set sarama's config.Version to the version of the broker, and look at the port",
            "https://github.com/IBM/sarama/issues/1696"),
    ]),
    known(&["_QUEUE_FULL"], "more is produced than the brokers take", &[
        cause("\"max blocking time\"", "kafka-topics.sh ... --describe",
            "the brokers do not take what waits: look at them, then at buffer.memory of the producer", PRODUCER),
        cause("the program never calls poll", "", "call poll(0) after each produce: it empties the queue",
            "https://github.com/confluentinc/librdkafka/blob/master/INTRODUCTION.md"),
        cause("only bursts fail", "", "wait and produce again, or raise queue.buffering.max.messages", RDKAFKA),
    ]),
    known(&["_MAX_POLL_EXCEEDED"], "the program works longer on its records than it may", SLOW_POLL),
    known(&["ILLEGAL_GENERATION", "UNKNOWN_MEMBER_ID", "REBALANCE_IN_PROGRESS"],
        "the group never comes to rest: a consumer leaves it again and again", SLOW_POLL),
    known(&["UNKNOWN_TOPIC_OR_PARTITION", "_UNKNOWN_TOPIC", "_UNKNOWN_PARTITION"], "the topic does not exist, or not for this user", &[
        cause("\"while fetching metadata\"", DESCRIBE,
            "create the topic, or correct its name; harmless for seconds after it was made", BROKER).seen_in(&["reported a recoverable issue"]),
        cause("the topic is missing", DESCRIBE, "create it, or correct its name", BROKER).seen_in(&["does not host this topic", "unknown_topic", "unknown topic", "unknowntopic", "does not exist", "not found in"]).perhaps(),
        cause("right after it was made", "", "harmless: wait some seconds", "https://kafka.apache.org/protocol.html"),
        cause("it is there, for another user", "kafka-acls.sh --list --topic NAME", "grant Describe on it", SECURITY),
        gone("https://github.com/redpanda-data/openmessaging-benchmark/pull/119", &[
            "delete topic{}: kafka server: request was for", "delete topic {}: kafka server: request was for",
            "delete topic{}: {}UnknownTopicOrPartition", "delete topic {}: {}UnknownTopicOrPartition",
            "delete topic{}: {}UNKNOWN_TOPIC_OR_PART", "delete topic {}: {}UNKNOWN_TOPIC_OR_PART",
            "deleting topic{}: kafka server: request was for", "deleting topic {}: kafka server: request was for",
            "deleting topic{}: {}UnknownTopicOrPartition", "deleting topic {}: {}UnknownTopicOrPartition",
            "deleting topic{}: {}UNKNOWN_TOPIC_OR_PART", "deleting topic {}: {}UNKNOWN_TOPIC_OR_PART",
        ]),
        cause("\"not present in metadata\"", "",
            "create the topic; if it is there, no broker is reached: correct bootstrap.servers, security.protocol", PRODUCER),
        cause("\"with partition count ... is not present\"", DESCRIBE, "the record names a partition that the topic lacks: leave the partition out", PRODUCER),
    ]),
    known(&["LEADER_NOT_AVAILABLE"], "a partition has no leader", &[
        cause("right after the topic was made: \"while fetching metadata\"", "",
            "harmless for some seconds; if it stays, start its brokers, or correct advertised.listeners", "https://kafka.apache.org/protocol.html").seen_in(&["leadership election"]).perhaps(),
        cause("its brokers are down", "kafka-topics.sh ... --describe --unavailable-partitions", "bring them up", TOPIC),
        ADVERTISED,
    ]),
    known(&["NOT_LEADER_OR_FOLLOWER"], "leaders move all the time: brokers fail, or lose their controller", &[
        cause("a broker was restarted: \"attempts left\"", "", "harmless once: the client asks for the new leader; let it retry", "https://kafka.apache.org/protocol.html").seen_in(&["not leader", "not the leader", "notleader", "not_leader"]).perhaps(),
    ]),
    known(&["NOT_ENOUGH_REPLICAS", "NOT_ENOUGH_REPLICAS_AFTER_APPEND", "_ISR_INSUFF"], "no write with acks=all succeeds", TOO_FEW),
    known(&["COORDINATOR_NOT_AVAILABLE", "NOT_COORDINATOR", "COORDINATOR_LOAD_IN_PROGRESS"], "no group can work: look at __consumer_offsets", &[
        cause("a single broker, and the offsets want three replicas", "kafka-topics.sh ... --describe --topic __consumer_offsets",
            "harmless at the first use; else start all brokers; with only one: offsets.topic.replication.factor=1",
            "https://github.com/wurstmeister/kafka-docker/pull/104").seen_in(&["replication factor: 3", "not available", "not_available", "notavailable", "coordinatornotfound", "not yet been created"]).perhaps(),
        cause("the group's broker was silent, or the program paused", "kcat -L -b HOST:9092 lists the addresses",
            "the client looks for it again; if it stays, correct advertised.listeners, raise session.timeout.ms", CONSUMER)
            .seen_in(&["session timed out", "marking...dead", "unavailable or invalid"]).perhaps(),
        cause("brokers are down", "kafka-topics.sh ... --describe --unavailable-partitions", "bring them up",
            "https://github.com/confluentinc/librdkafka/issues/2136"),
        cause("the group has moved to another broker", "", "harmless once: the client finds the new one", CONSUMER)
            .seen_in(&["not the correct coordinator", "response not_coordinator", "not coordinator"]).perhaps(),
        cause("after a restart", "", "harmless: it reads its log, for seconds to minutes", "https://kafka.apache.org/protocol.html").seen_in(&["load in progress", "load_in_progress", "is loading"]).perhaps(),
    ]),
    known(&["MESSAGE_TOO_LARGE", "RECORD_LIST_TOO_LARGE"], "the same record fails for ever", &[
        cause("the record is over 1 MB, the default", "kafka-configs.sh --describe --topic NAME",
            "raise max.message.bytes of the topic, and max.request.size of the producer", TOPIC).seen_in(&["larger than", "too large"]).perhaps(),
        cause("librdkafka: \"Message size too large\"", "kafka-configs.sh --describe --topic NAME",
            "raise message.max.bytes of the producer, and max.message.bytes of the topic", RDKAFKA).perhaps(),
        cause("sarama: \"Producer.MaxMessageBytes\"", "", "raise that, in Beats max_message_bytes, and max.message.bytes of the topic", SARAMA)
            .seen_in(&["dropping too large message"]),
        cause("a consumer: \"larger than the fetch size\"", "", "raise max.partition.fetch.bytes of the consumer", CONSUMER),
        cause("each record is small", "", "the whole batch counts: lower batch.size, or compress",
            "https://github.com/confluentinc/librdkafka/issues/1716"),
    ]),
    known(&["OFFSET_OUT_OF_RANGE", "_AUTO_OFFSET_RESET"], "", &[
        cause("\"no reset policy\"", "", "set auto.offset.reset of the consumer: earliest may read records again, latest skips those that wait", CONSUMER).seen_in(&["no configured reset policy"]),
        cause("deleted before they were read: \"offset reset (at\"", "kafka-consumer-groups.sh --describe --group NAME",
            "read faster, or raise retention.ms of the topic; auto.offset.reset says where it goes on", CONSUMER).seen_in(&["resetting offset", "range"]).perhaps(),
    ]),
    known(&["TOPIC_AUTHORIZATION_FAILED", "GROUP_AUTHORIZATION_FAILED",
        "TRANSACTIONAL_ID_AUTHORIZATION_FAILED"], "the user lacks the right: no repeat helps", &[
        cause("no ACL allows it: \"not authorized to access\"", "kafka-acls.sh --list", "add one with kafka-acls.sh --add, for the topic, group or transactional id", SECURITY).seen_in(&["is denied", "authorization failed"]),
    ]),
    known(&["INVALID_REPLICATION_FACTOR"], "", &[
        cause("the brokers' own topics need more brokers than are up", "kcat -L -b HOST:9092",
            "harmless while they start; with fewer than three set offsets.topic.replication.factor=1", BROKER).seen_in(&["does not meet the required replication factor"]),
        cause("there are fewer brokers than replicas", "kcat -L -b HOST:9092", "ask for fewer, or start more; for __consumer_offsets set offsets.topic.replication.factor", TOPIC).seen_in(&["larger than available brokers", "broker(s) are registered"]),
    ]),
    known(&["TOPIC_ALREADY_EXISTS"], "", &[
        cause("the topic was to be made if it is missing", "", "harmless: it is there", "https://kafka.apache.org/protocol.html"),
        cause("\"marked for deletion\"", "", "the old topic is still being deleted: wait; that ends only when all its brokers are up", BROKER),
    ]),
    known(&["PRODUCER_FENCED", "INVALID_PRODUCER_EPOCH", "_FENCED"], "two programs have one transactional.id", &[
        cause("a second instance started with the same transactional.id", "", "give each instance its own", PRODUCER),
        cause("the transaction took too long", "", "raise transaction.timeout.ms of the producer", PRODUCER).seen_in(&["old epoch"]).perhaps(),
    ]),
    known(&["INCONSISTENT_CLUSTER_ID"], "", &[
        cause("the data directory belongs to another cluster", "cat LOG_DIR/meta.properties",
            "correct the address of the controllers; format it anew only if its data may go", BROKER),
        cause("the nodes were formatted with different ids", "cat LOG_DIR/meta.properties",
            "give all one cluster id; format the odd node anew only if its data may go", BROKER).seen_in(&["vote", "raft"]).perhaps(),
    ]),
    known(&["UNSUPPORTED_VERSION"], "", &[
        cause("the client is much older or newer than the broker", "kafka-broker-api-versions.sh --bootstrap-server HOST:9092",
            "upgrade the older: version 4 speaks with 2.1 and newer", "https://kafka.apache.org/documentation/#upgrade"),
    ]),
    known(&["KAFKA_STORAGE_ERROR"], "the broker cannot write its disk", &[
        cause("\"Failed to acquire lock on file\"", "fuser LOG_DIR/.lock",
            "another broker process has the directory: end it, or set log.dirs to one of its own",
            "https://github.com/thoth-station/thoth-application/issues/2566"),
        cause("Windows: \"AccessDeniedException...:\\\"", "",
            "Windows keeps the file open: run Kafka in WSL or a container; delete no topics on Windows",
            "https://issues.apache.org/jira/browse/KAFKA-1194").seen_in(&["cannot access the file", "renaming dir...:\\", "log dirs in {}:\\"]),
        cause("the disk is full, fails, or is not writable", "df LOG_DIR on the broker", "make room, correct its owner, or replace it; then restart the broker; delete no segments by hand", BROKER)
            .seen_in(&["disk error when", "have failed (kafka"]).perhaps(),
    ]),
    known(&["_VALUE_DESERIALIZATION", "_KEY_DESERIALIZATION"], "the same record fails for ever", &[
        cause("\"Unknown magic byte\"", "kafka-console-consumer.sh ... --max-messages 1",
            "it was not written with the schema registry: read it as String or JSON, or correct the producer",
            "https://docs.confluent.io/platform/current/schema-registry/fundamentals/serdes-develop/index.html").seen_in(&["avro message for id -1", "with magic byte", "magic byte was"]),
        cause("Spring: \"not in the trusted packages\"", "", "add the class's package to spring.json.trusted.packages", "https://docs.spring.io/spring-kafka/reference/kafka/serdes.html"),
        cause("the schema registry did not give the record's schema", "the last Caused by of the trace", "correct schema.registry.url and its login: it must be the producer's registry",
            "https://docs.confluent.io/platform/current/schema-registry/fundamentals/serdes-develop/index.html").seen_in(&["message for id"]).perhaps(),
        cause("a record has another format than the consumer reads", "kafka-console-consumer.sh ... --partition P --offset N",
            "correct the deserializer, or the producer; to seek past the record leaves it out",
            "https://docs.spring.io/spring-kafka/reference/kafka/serdes.html").seen_in(&["deserializ"]).perhaps(),
    ]),
    known(&["_WAIT_COORD"], "", &[
        cause("the broker is not reached at the address that it names", "kcat -L -b HOST:9092 lists the addresses",
            "harmless at the start; if it stays, correct advertised.listeners of the broker", LISTENERS).seen_in(&["notready", "waiting for"]).perhaps(),
    ]),
    known(&["_BAD_COMPRESSION"], "", &[
        cause("\"compression codec not found\"", "", "install its package: pip install python-snappy, lz4 or zstandard; for aiokafka cramjam", "aio-libs/aiokafka: aiokafka/codec.py"),
    ]),
    known(&["INVALID_REQUEST"], "", &[
        cause("\"Error parsing request header\"", "", "what connects is no client of Kafka, as a scanner or a probe: look at its address", SECURITY).perhaps(),
    ]),
    known(&["_PARTITION_EOF"], "", &[
        cause("all records are read", "", "harmless: wait for more; enable.partition.eof=false hides it", RDKAFKA),
    ]),
    known(&["LISTENER_NOT_FOUND"], "", &[
        cause("the leader is down, or lacks the listener that you use", "kafka-topics.sh --bootstrap-server HOST:9092 --describe",
            "start that broker; give all brokers listeners of the same names", LISTENERS).seen_in(&["without a matching listener"]),
    ]),
    known(&["FETCH_SESSION_ID_NOT_FOUND", "INVALID_FETCH_SESSION_EPOCH", "FETCH_SESSION_TOPIC_ID_ERROR"], "", &[
        cause("the broker has forgotten the client's session", "",
            "harmless: the client begins another; if it is often, raise max.incremental.fetch.session.cache.slots", BROKER).seen_in(&["session"]),
    ]),
    known(&["MEMBER_ID_REQUIRED"], "", &[
        cause("a consumer joins for the first time", "",
            "harmless: it joins again with the number that it got", "https://kafka.apache.org/protocol.html").seen_in(&["member"]),
    ]),
    known(&["FENCED_LEADER_EPOCH", "UNKNOWN_LEADER_EPOCH"], "the partition changes its leader all the time", &[
        cause("the partition has just got another leader", "",
            "harmless: the client asks for the new one", "https://kafka.apache.org/protocol.html"),
    ]),
    known(&["OUT_OF_ORDER_SEQUENCE_NUMBER", "UNKNOWN_PRODUCER_ID"], "", &[
        cause("kafkajs: sends run side by side", "", "with idempotent set maxInFlightRequests: 1, await each send, and upgrade kafkajs", "https://github.com/tulios/kafkajs/issues/598").seen_in(&["kafkajs"]).perhaps(),
        cause("the broker has lost records, or deleted old ones", "kafka-topics.sh --bootstrap-server HOST:9092 --describe",
            "close the producer and make another; unclean.leader.election.enable=false keeps records", PRODUCER),
    ]),
    known(&["CONCURRENT_TRANSACTIONS"], "an earlier transaction never ends", &[
        cause("the last transaction is still being written", "",
            "harmless: the client tries again by itself", "https://kafka.apache.org/protocol.html"),
    ]),
    known(&["INVALID_PRODUCER_ID_MAPPING"], "", &[
        cause("the producer wrote nothing for a week", "",
            "make a new producer; transactional.id.expiration.ms of the brokers is how long they remember", BROKER).seen_in(&["producer"]).perhaps(),
    ]),
    known(&["INCONSISTENT_GROUP_PROTOCOL"], "", &[
        cause("two kinds of programs have one group", "kafka-consumer-groups.sh --describe --group NAME",
            "give each program its own group.id, or all the same partition.assignment.strategy", CONSUMER).seen_in(&["protocol"]).perhaps(),
    ]),
    known(&["FENCED_INSTANCE_ID"], "two programs push each other out", &[
        cause("two consumers have one group.instance.id", "",
            "give each instance its own", CONSUMER),
    ]),
    known(&["NON_EMPTY_GROUP"], "", &[
        cause("its consumers still run", "kafka-consumer-groups.sh --describe --group NAME",
            "stop them first, and wait until the group is empty", CONSUMER),
    ]),
    known(&["INVALID_RECORD", "CORRUPT_MESSAGE"], "", &[
        cause("the topic is compacted, and the record has no key", "kafka-configs.sh --describe --topic NAME",
            "give each record a key; with cleanup.policy=delete instead, the topic loses its old records", TOPIC).seen_in(&["compacted topic cannot accept", "without key in topic"]),
    ]),
    known(&["POLICY_VIOLATION"], "", &[
        cause("a hosted cluster fixes the number of replicas", "", "ask for replication factor 3, or -1 for the default; else for fewer partitions",
            "https://github.com/twmb/franz-go/issues/751").seen_in(&["configured policy", "replication factor"]).perhaps(),
    ]),
    known(&["INVALID_TOPIC_EXCEPTION"], "", &[
        cause("the name has a space, a quote or a comma", "", "take only letters, digits, dot, _ and -, and at most 249 of them", TOPIC).seen_in(&["invalid topic", "is illegal"]).perhaps(),
    ]),
    known(&["INVALID_GROUP_ID"], "", &[
        cause("\"provide a valid group.id\"", "", "set group.id of the consumer; in Spring spring.kafka.consumer.group-id", CONSUMER),
    ]),
    known(&["SECURITY_DISABLED"], "", &[
        cause("the brokers have no ACLs", "",
            "set authorizer.class.name of every broker, and restart them", SECURITY),
    ]),
    known(&["DUPLICATE_BROKER_REGISTRATION"], "", &[
        cause("two brokers have one node.id, or the old one just ended", "cat LOG_DIR/meta.properties",
            "give each its own node.id; after a restart wait some seconds", BROKER),
    ]),
    known(&["_NO_OFFSET"], "", &[
        cause("nothing was read since the last commit", "",
            "harmless: there is nothing to store yet", "https://github.com/confluentinc/librdkafka/blob/master/INTRODUCTION.md"),
    ]),
    known(&["_UNSUPPORTED_FEATURE"], "", &[
        cause("the broker is too old for what the client wants", "kafka-broker-api-versions.sh --bootstrap-server HOST:9092",
            "upgrade the brokers, or switch the feature off, as enable.idempotence", "https://github.com/confluentinc/librdkafka/blob/master/INTRODUCTION.md"),
    ]),
    known(&["_FATAL"], "the client does nothing more: make a new one", &[
        cause("the producer cannot keep its promise of no duplicates", "the cause in the same text",
            "make a new producer, and find out what of the last records was stored", "https://github.com/confluentinc/librdkafka/blob/master/INTRODUCTION.md"),
        cause("another consumer has the same group.instance.id", "", "give each its own, and make a new consumer", "https://github.com/confluentinc/librdkafka/pull/2635")
            .seen_in(&["consumption error", "consumeexception"]).perhaps(),
    ]),
    known(&["_INVALID_ARG"], "", &[
        cause("\"Invalid argument or configuration\"", "the log of librdkafka",
            "the topic's name is empty, or group.id is missing; a wrong setting stands in the log", "https://github.com/confluentinc/confluent-kafka-dotnet/issues/1968"),
        cause("\"No such configuration property\"", "", "librdkafka has other names than Java: sasl.username, ssl.ca.location, and no serializers", RDKAFKA),
        cause("\"not available at build time\"", "", "install the headers, as libssl-dev and libsasl2-dev, and build the client again", "confluentinc/librdkafka: src/rdkafka_conf.c"),
        cause("\"should be greater than session.timeout.ms\"", "", "raise request.timeout.ms above it", CONSUMER),
        cause("\"the idempotent producer\"", "", "set acks=all, and leave retries and max.in.flight.requests.per.connection at their defaults", PRODUCER),
        cause("\"larger than linger.ms\"", "", "raise delivery.timeout.ms, or lower request.timeout.ms", PRODUCER),
        cause("\"No provider for SASL mechanism\"", "the text lists what this build has",
            "take a sasl.mechanism that the text lists, or install librdkafka with libsasl2", "https://github.com/confluentinc/confluent-kafka-python#install"),
    ]),
    // The client has given the message up: nothing here is harmless.
    known(&["_TRANSPORT@3", "LEADER_NOT_AVAILABLE@4", "COORDINATOR_LOAD_IN_PROGRESS@4", "FENCED_LEADER_EPOCH@4", "UNKNOWN_LEADER_EPOCH@4"], "", &[]),
    known(&["CLUSTER_AUTHORIZATION_FAILED"], "the user lacks the right: no repeat helps", &[
        cause("a producer, idempotent by default since 3.0", "kafka-acls.sh --list --cluster",
            "grant IdempotentWrite on the cluster: brokers before 2.8 ask for it", "https://github.com/provectus/kafka-ui/issues/3414")
            .seen_in(&["producer", "transactional method"]).perhaps(),
        cause("a tool or a broker acts on the whole cluster", "kafka-acls.sh --list --cluster",
            "grant that operation with kafka-acls.sh --add --cluster", SECURITY),
    ]),
];
