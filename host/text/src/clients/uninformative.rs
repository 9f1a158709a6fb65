//! Lines that have no code: texts that are printed for many failures, or for none; what servers log of their settings and
//! their state; and what only looks like an error.

use std::sync::LazyLock;

use derrno::{Effect, Kind, Severity, Verdict};

use super::general::OWN_MESSAGE;
use super::{amqp, around, boards, mqtt, notices, notices::postgres};
use crate::finding::UninformativeText;
use crate::form::{Sign::*, *};

/// In groups, each with how sure its places make us that the text is meant.
#[rustfmt::skip]
static TEXTS: &[(&[&[Rule]], &[UninformativeText])] = &[
    (&[RARE], &[
        doubt("not an error",
            "SQLite prints this where no error is recorded, as after a misuse or on a closed handle; take the outcome as in doubt, and read back before repeating a write"),
        doubt("driver: bad connection",
            "Go's database/sql hides the cause, dqlite's lost leadership among others; take the outcome as in doubt, and read back before repeating a write"),
        doubt("sql: transaction has already been committed or rolled back",
            "Go's database/sql tells that the transaction ended earlier, not how; look at the earlier error, and read back before repeating it"),
        notice("failed to migrate DB from sqlite: COUNT(*)",
            "kine names the statement and hides its error; look at the log of dqlite on every node, and copy the directory before anything else"),
        doubt("Field 'table_id' is not set",
            "Fluss hides the real error of a reply; look at the log of the coordinator, and upgrade"),
        notice("Failed to construct kafka producer",
            "Kafka's client did not start, and nothing was sent; the cause stands below it in the trace: mostly no name in bootstrap.servers is known"),
        notice("Failed to construct kafka consumer",
            "Kafka's client did not start, and nothing was read; the cause stands below it in the trace: mostly no name in bootstrap.servers is known"),
        doubt("AbortError: The operation was aborted",
            "the program ended the call itself, by its own timeout or abort(); raise that timeout, and read back before repeating a write"),
        notice("pg_ctl: could not start server",
            "PostgreSQL did not start; the reason is in its own log, in the data directory or /var/log/postgresql"),
    ]),
    (&[COMMON], &[
        doubt("context deadline exceeded",
            "Go's deadline passed while the call waited, whatever the server did; take the outcome as in doubt, and read back before repeating a write"),
        doubt("i/o timeout",
            "a deadline of Go's network calls passed: after `dial` nothing was sent, otherwise nobody knows whether the request was handled; read back before repeating a write"),
        doubt("context canceled",
            "the Go program gave up waiting, whatever the server did; take the outcome as in doubt, and read back before repeating a write"),
        doubt("AxiosError: Network Error",
            "no answer came that the page may read; look at the browser's console: mostly CORS, a certificate, or a server that is off"),
        notice("The SSL connection could not be established, see inner exception",
            "no TLS connection was made, and nothing was sent; the inner exception says why: mostly a CA that is not trusted, or another name"),
        notice("missing port in address",
            "an address in the settings has no port, and nothing was sent; write HOST:PORT; of a dqlite node correct it in its list of members"),
        notice("too many colons in address",
            "an address in the settings cannot be read, and nothing was sent; write HOST:PORT once, and IPv6 in brackets: [::1]:PORT"),
        doubt("TypeError: Failed to fetch",
            "the browser hides why: no connection, a certificate, or CORS; look at the browser's console"),
        doubt("invalid error code",
            "kazoo met a code of a newer server that it does not know, and its thread ended; take what was in flight as in doubt, and upgrade kazoo"),
    ]),
    (&[ANYWHERE], &[
        // NATS
        harmless("Duplicate Route",
            "two servers of the cluster had connected twice, and one connection is closed; nothing to do")
            .or(&["Detected duplicate remote route"]),
        harmless("Plaintext passwords detected, use nkeys or bcrypt",
            "the server's file has a password that anybody can read who may read the file; nats server passwd makes a hash"),
        notice("JetStream {kind} '{name}' is not current",
            "this replica has not caught up with its leader; wait, minutes after a restart; if it stays, look at its disk, and at nats server report jetstream"),
        notice("is not current with the meta leader",
            "this server has not caught up with the cluster's leader; wait, minutes after a restart; if it stays, restart this one server"),
        notice("Falling behind in health check, commit",
            "this replica has not caught up with its leader; wait; if it stays, its disk or processor is too slow"),
        harmless("Draining and resetting append entry queue",
            "a replica was behind and asks its leader again; nothing to do; if it comes all the time, disk or network are too slow"),
        // The server rebuilds the index from whatever messages remain, and does not report those that are missing.
        notice("Stream state encountered internal inconsistency on recover",
            "the stream's index is inconsistent after a crash or file corruption, and acknowledged messages may be lost; compare the last sequence in `nats stream info` with the replicas or the publisher"),
        notice("Readloop processing time:",
            "the server took seconds for what one client sent; look at its processor, and at the disk of JetStream"),
        notice("Internal subscription on \"{subject}\" took too long",
            "the server is too slow for its own requests; look at disk and processor, and ask less often for lists and infos"),
        notice("JetStream request queue has high pending count",
            "more requests to JetStream come than the server can do; make streams and consumers once, and not for each message"),
        notice("JetStream API queue limit reached, dropping",
            "more requests to JetStream come than the server can do, and some were dropped; make streams and consumers once, and not for each message"),
        notice("not a valid io.nats.jetstream.api.{type}",
            "the nats command and the server are of different releases, and the answer does not fit; upgrade the nats command"),
        notice("stan: clientID already registered",
            "another program, or your own last connection, has this client id; give each its own, or wait until the old one is found dead"),
        // ZooKeeper
        harmless("Have smaller server identifier, so dropping the connection",
            "of two servers only the one with the larger number keeps the connection; nothing to do"),
        harmless("Connection request from old client",
            "the client is older than 3.4, or written by others, as in Go and Python; nothing to do"),
        harmless("maxCnxns is not configured, using default value",
            "there is no limit of all connections; nothing to do"),
        harmless("Will not attempt to authenticate using SASL (unknown error)",
            "the client has no login configured, and needs none; nothing to do; what follows in the log is the error, if there is one"),
        harmless("EOF exception java.io.EOFException: Failed to read",
            "the end of the transaction log was reached while the server starts; nothing to do"),
        notice("is not executed because it is not in the whitelist",
            "the server does not allow this command; add it to 4lw.commands.whitelist in zoo.cfg, as srvr,ruok,mntr"),
        notice("zookeeper is not a recognized option",
            "Kafka's tools know no --zookeeper since version 3; write --bootstrap-server HOST:9092"),
        // Kafka
        notice("KRaft voter must be",
            "this controller is not in its own list; put its node.id with its address into controller.quorum.voters, equal on all"),
        notice("Shrinking ISR from",
            "a replica does not keep up, or its broker is down; bring it up; if it comes and goes, look at disk and network"),
        notice("Error processing append operation on partition",
            "a write was refused; the exception below says why: too few replicas, a record that is too large, or the disk"),
        notice("Abort sending since an error caught with a previous record",
            "Kafka Streams stopped at an earlier record; the Caused by below says why; a restart goes on from the committed offsets"),
        harmless("Preparing to rebalance group",
            "a consumer came, left or was silent, and the partitions are given out anew; if it comes all the time, look at what reason says"),
        notice("No readable meta.properties files found",
            "the broker's data directory was never formatted; run kafka-storage.sh format with the cluster's id, once"),
        notice("has failed, removing it from the group",
            "this consumer sent no heartbeat for session.timeout.ms, and its partitions go to others; harmless once; else look at its pauses and network"),
        notice("doesn't match stored broker.id",
            "the data directory belongs to a broker with another number; give it its own directory or volume, or set broker.id to the number stored there"),
        notice("advertised.listeners cannot use the nonroutable meta-address",
            "clients cannot connect to 0.0.0.0; put the broker's own name or address into advertised.listeners"),
        notice("in advertised listeners are already registered by broker",
            "two brokers tell clients the same address; give each its own port in advertised.listeners; after a crash wait for the old one's session"),
        notice("Could not find a 'KafkaClient' entry in the JAAS configuration",
            "the client has no login, though its protocol is SASL; set sasl.jaas.config, or java.security.auth.login.config"),
        notice("No LoginModules configured for KafkaClient",
            "the client has no login, though its protocol is SASL; set sasl.jaas.config, or correct the JAAS file"),
        notice("Invalid url in bootstrap.servers",
            "the address of a broker is malformed; write host:port, without http:// and without a path"),
        notice("still in queue or transit: use flush()",
            "the program ends before its messages are sent, and they are lost; call flush() before it ends"),
        notice("(Producer.Return.Successes must be true to be used in a SyncProducer)",
            "sarama refuses its configuration; set config.Producer.Return.Successes = true"),
        notice("JsonConverter with schemas.enable requires",
            "the messages are plain JSON, and the connector expects a schema in each; set value.converter.schemas.enable=false, key.converter too"),
        notice("Tolerance exceeded in error handler",
            "Connect stopped at a record that it cannot handle; the cause stands below in the trace; errors.tolerance=all with a dead letter queue skips such records"),
        notice("Failed to lock the state directory",
            "another thread or instance has this task's directory; wait while the group shares its tasks anew; if it stays, give each instance its own state.dir"),
        notice("may have migrated to another instance",
            "the state store is moving to another instance; wait, and ask for it again by metadata"),
        notice("has invalid partitions: expected",
            "an internal topic has another number of partitions than the program needs; kafka-streams-application-reset.sh makes it anew while the program is stopped; the program then reads all again, and what it had counted is lost"),
        notice("Libraries for {codec} compression codec not found",
            "the client lacks this codec; run pip install python-snappy, lz4 or zstandard"),
        // PostgreSQL: its log, its tools
        harmless("invalid record length at",
            "the end of the log was reached while the server recovers from a crash; nothing to do"),
        harmless("incomplete startup packet",
            "a probe opened the port and said nothing; nothing to do; let it use pg_isready"),
        harmless("no PostgreSQL user name specified in startup packet",
            "a probe speaks half of the protocol; nothing to do; let it use pg_isready"),
        harmless("database system was not properly shut down; automatic recovery in progress",
            "the server was killed before, and repairs itself; wait, and do not kill it"),
        harmless("could not bind IPv6 address \"::1\": Cannot assign requested address",
            "the machine has no IPv6, and the server listens on its other addresses; nothing to do"),
        harmless("canceling autovacuum task",
            "the automatic VACUUM gave way to a statement that needs the table; nothing to do, unless it comes for hours"),
        harmless("received fast shutdown request",
            "somebody stops the server; nothing to do, if that was wanted; else see who: systemd, Docker, a health check"),
        harmless("there is already a transaction in progress",
            "a second BEGIN was ignored; nothing to do, but look where the first is not ended"),
        harmless("there is no transaction in progress",
            "COMMIT or ROLLBACK had nothing to end; nothing to do, but what ran before was committed by itself"),
        notice("checkpoints are occurring too frequently",
            "more is written than the log has room for; raise max_wal_size"),
        notice("has a collation version mismatch",
            "the C library sorts otherwise than before, and indexes of texts may be wrong; run REINDEX DATABASE, then ALTER DATABASE name REFRESH COLLATION VERSION"),
        notice("startup process (PID {n}) was terminated by",
            "the server cannot start; the line with PANIC or FATAL before this one says why; copy the data directory before you try anything"),
        notice("requested timeline {n} is not a child of this server's history",
            "this standby has gone another way than the primary; first save what was written on it alone; then run pg_rewind, or copy it anew with pg_basebackup: both delete that"),
        notice("aborting because of server version mismatch",
            "pg_dump is older than the server; take the pg_dump of the server's version"),
        notice("unsupported version ({n}) in file header",
            "pg_restore is older than the pg_dump that made the file; take the newer one"),
        notice("input file appears to be a text format dump",
            "the file holds SQL; read it with psql -f"),
        doubt("likely due to a transient failure",
            ".NET hides the cause in the inner exception; read that one; EnableRetryOnFailure repeats by itself"),
        // SQLite and its drivers
        notice("Could not locate the bindings file",
            "better-sqlite3 or sqlite3 was not built, or for another Node; run npm rebuild; with pnpm: pnpm approve-builds"),
        notice("go-sqlite3 requires cgo to work",
            "the program was built without C; build it with CGO_ENABLED=1 and a C compiler"),
        notice("Unable to load DLL 'e_sqlite3'",
            "SQLite's own library is missing beside the program; add the package SQLitePCLRaw.bundle_e_sqlite3"),
        notice("could not find driver",
            "PHP has no driver for this database; install it, as php-sqlite3, php-pgsql or docker-php-ext-install pdo_pgsql"),
        // dqlite, LXD, MicroK8s
        notice("Failed to begin transaction: context deadline exceeded",
            "dqlite gave no answer in time, and nothing was begun; if it stays, look whether a majority of the members is up, then at the leader's disk"),
        doubt("query (try: {n}): context deadline exceeded",
            "dqlite is too slow for the API server; give it a faster disk, or move other work away; look which node leads"),
        doubt("query (try: {n}): context canceled",
            "the API server gave up waiting for dqlite; give dqlite a faster disk, or move other work away"),
        harmless("dqlite proxy copy",
            "a connection between two members has ended; nothing to do, unless the members lose each other")
            .or(&["dqlite: proxy:"]),
        // HTTP, its proxies and workers
        harmless("http2Server.HandleStreams failed to receive the preface from client: EOF",
            "a probe opened the port and closed it; nothing to do; let it use the gRPC health check"),
        notice("failed to sufficiently increase receive buffer size",
            "the kernel allows QUIC only small buffers, so it is slower; run sysctl -w net.core.rmem_max=7500000 and net.core.wmem_max"),
        // TLS: files and settings of this side
        harmless("http: TLS handshake error from {address}: EOF",
            "a probe or a browser opened the port and closed it; nothing to do"),
        harmless("http: TLS handshake error from {address}: i/o timeout",
            "a probe or a browser opened the port and said nothing; nothing to do"),
        harmless("http: TLS handshake error from {address}: read tcp",
            "the client went away before the handshake was done; nothing to do"),
        harmless("TLS handshake timeout - cid",
            "a probe opened the port and said nothing; nothing to do"),
        notice("private key does not match public key",
            "key and certificate are of two pairs; give the key that the certificate was made with"),
        notice("key values mismatch",
            "key and certificate are of two pairs; compare openssl x509 -noout -pubkey and openssl pkey -pubout"),
        notice("failed to find any PEM data",
            "the file is empty, or no PEM; look at its path, and at its first line: -----BEGIN")
            .or(&["PEM routines::no start line"]),
        notice("keystore password was incorrect",
            "Java cannot open its keystore; correct the password, or the file's type: JKS or PKCS12"),
        notice("digital envelope routines::bad decrypt",
            "the passphrase of the key is wrong; give the right one; openssl pkey -in KEY tries it"),
        notice("digital envelope routines::unsupported",
            "the program wants an algorithm that OpenSSL 3 has switched off; upgrade the program (webpack 5 in place of 4); NODE_OPTIONS=--openssl-legacy-provider until then"),
        notice("could not load PEM client certificate",
            "curl cannot read the client's certificate; correct path and rights of --cert and --key"),
        notice("the trustAnchors parameter must be non-empty",
            "Java's truststore is empty or missing; install ca-certificates-java, or correct javax.net.ssl.trustStore"),
        // MQTT: mosquitto's log, its clients
        harmless("disconnected: connection closed by client",
            "a client has gone without saying goodbye; nothing to do; of an unknown client it is a probe")
            .or(&["closed its connection"]),
        notice("Starting in local only mode",
            "mosquitto 2 has no listener in its file, and only this machine can connect; write \"listener 1883\" and a login: allow_anonymous true lets everybody in"),
        notice("Error: Unable to open config file",
            "mosquitto does not find its file or may not read it; mount it at that path, readable for user 1883"),
        notice("Error: Unable to open pwfile",
            "mosquitto does not find its password file or may not read it; chown it to mosquitto; if there is none: mosquitto_passwd -c, which empties one that is there"),
        notice("Error: Unable to open log file",
            "mosquitto may not write its log; chown the directory to mosquitto, or log_dest stdout"),
        notice("Error saving in-memory database",
            "mosquitto may not write there, and a restart forgets retained messages; chown the directory to mosquitto"),
        notice("Error: Unknown configuration variable",
            "mosquitto does not start; correct the word in that line of its file"),
        notice("Outgoing messages are being dropped for client",
            "a client takes messages more slowly than they come; let it read faster, or raise max_queued_messages"),
        harmless("has world readable permissions. Future versions will refuse",
            "others can read the passwords' hashes; chmod 0700 the file, and chown it to mosquitto"),
        notice("Unsupported callback API version",
            "the program was written for version 1 of Paho; write mqtt.Client(mqtt.CallbackAPIVersion.VERSION1, ...), or pip install 'paho-mqtt<2'"),
        notice("Problem setting TLS options: File not found",
            "the file after --cafile, --cert or --key is not there; correct its path"),
        // ESP-IDF, whose lines before say why
        doubt("Error transport connect",
            "no connection was made; the line before it says why, from esp-tls or mbedtls"),
        notice("No server verification option set in esp_tls_cfg_t",
            "the device has nothing to check the server by; set crt_bundle_attach = esp_crt_bundle_attach, or cert_pem"),
        notice("HTTP_CLIENT: Connection failed, sock < 0",
            "no connection was made; the line before it says why, from esp-tls or mbedtls")
            .or(&["esp-tls: Failed to open new connection", "Failed to open a new connection"]),
        // Poolers, nodes that start, other programs
        harmless(":client_termination",
            "the client went away before the pooler had its answer; nothing to do, unless your own client was cut off: then read back"),
        harmless("open servers store: stat",
            "the node has not joined the cluster yet; wait; if it stays, let it join again"),
        notice("is timeout, change it to PENDING",
            "the tiering of this table took too long, and begins again by itself; if it stays, look at the tiering job"),
        // Redis: its log, its clients
        notice("Memory overcommit must be enabled",
            "Redis may fail to save when memory is short; run sysctl vm.overcommit_memory=1, and write it into /etc/sysctl.conf"),
        notice("Transparent Huge Pages (THP) support enabled",
            "Redis may be slow and take more memory; run echo madvise > /sys/kernel/mm/transparent_hugepage/enabled"),
        notice("Bad file format reading the append only file",
            "the file was cut short, as by a crash or a full disk; copy it, then run redis-check-aof --fix FILE"),
        notice("Short read or OOM loading DB",
            "the dump is damaged, and Redis does not start; copy it, run redis-check-rdb, and restore a backup"),
        notice("Can't handle RDB format version",
            "the dump was written by a newer Redis; start that version"),
        harmless("The TCP backlog setting of {n} cannot be enforced",
            "Redis runs with a shorter queue of new connections; for many at once raise net.core.somaxconn"),
        notice("# Error accepting a client connection",
            "a client opened the port and no connection came of it, as by a probe or without TLS; give it the right port, or tls"),
        notice("+sdown master",
            "this Sentinel does not reach the primary; if a majority agrees, a replica takes over; look at that server"),
        notice("-failover-abort-no-good-slave",
            "no replica can take over: all are down, or too old; bring one up, or the primary itself"),
        notice("Possible SECURITY ATTACK detected",
            "something that speaks HTTP reaches the port of Redis; close the port to others, and set a password"),
        notice("Failed opening the RDB file",
            "Redis may not write into its directory; see CONFIG GET dir: chown it; /etc or /root means that a stranger has changed it, so set a password"),
        notice("Can't save in background: fork: Cannot allocate memory",
            "Redis cannot copy itself to save; run sysctl vm.overcommit_memory=1, or give it more memory"),
        notice("for overcoming of output buffer limits",
            "a client reads more slowly than Redis writes, and was cut off; let it read faster, or raise client-output-buffer-limit"),
        notice("MASTER aborted replication with an error: NOAUTH",
            "the replica has no password for its primary; set masterauth"),
        doubt("Reached the max retries per request limit",
            "ioredis lost Redis, and gave the command up; look whether Redis runs at this address; for BullMQ set maxRetriesPerRequest: null"),
        notice("It was not possible to connect to the redis server(s)",
            "nothing was sent; start Redis, or correct address, password and ssl=true; abortConnect=false tries on"),
        notice("Could not get a resource from the pool",
            "no connection could be made, or none came back, and nothing was sent; the last Caused by says which; close each Jedis, or raise maxTotal"),
        notice("redis: connection pool timeout",
            "all connections of go-redis are busy, and nothing was sent; raise PoolSize, and close each PubSub and Conn"),
        notice("redis.exceptions.WatchError",
            "somebody else changed a watched key, and nothing of the transaction ran; read again, and run the whole transaction again")
            .or(&["redis: transaction failed"]),
        // etcd's log
        notice("apply request took too long",
            "etcd answers slowly, mostly since its disk is slow; give it an SSD of its own, and ask for fewer keys at once")
            .or(&["took too long ({time}) to execute"]),
        notice("failed to send out heartbeat on time",
            "the leader of etcd is held up, mostly by its disk, and may lose its place; give it an SSD of its own, then raise --heartbeat-interval")
            .or(&["server is likely overloaded"]),
        notice("slow fdatasync",
            "the disk takes over a second to store a write; give etcd an SSD of its own")
            .or(&["sync duration of {time}, expected less than"]),
        notice("has already been bootstrapped",
            "the cluster knows this member, and its data directory is empty; etcdctl member remove it, add it again, and start it with --initial-cluster-state existing"),
        notice("Was the raft log corrupted, truncated, or lost?",
            "this member lacks entries that it had confirmed; only if the others have a majority: remove it from the cluster, move its data directory away, and add it again"),
        notice("the clock difference against peer",
            "the clocks of the members differ, which leases and certificates feel; let chrony or ntpd run on each"),
        doubt("etcd cluster is unavailable or misconfigured",
            "no member gave an answer, or there is no leader; start a majority of them, or correct the endpoints; with TLS give https:// and the certificates"),
        notice("error validating peerURLs",
            "the names or addresses in --initial-cluster are not those of the cluster; make them equal on every member"),
        // gRPC, HTTP
        notice("No functional channel service provider found",
            "the program has no transport for gRPC; add grpc-netty-shaded; in a fat jar merge META-INF/services"),
        // PostgreSQL
        notice("could not create unique index",
            "the table has the same value twice already; find them with GROUP BY ... HAVING count(*) > 1, and decide which row of each stays"),
        // Names, memory
        notice("Could not find a file system implementation for scheme",
            "the program has no plugin for this storage; put the jar, as fluss-fs-s3 or flink-s3-fs-hadoop, into the directory plugins"),
    ]),
    (&[postgres::SAID], postgres::SEVERITIES),
    (&[ANYWHERE], around::TEXTS),
    (&[LOGGED], notices::zookeeper::TEXTS),
    (&[LOGGED], notices::etcd::TEXTS),
    (&[LOGGED], notices::kafka::TEXTS),
    (&[LOGGED], notices::nats::TEXTS),
    (&[LOGGED], notices::fluss::TEXTS),
    (&[LOGGED], notices::dqlite::TEXTS),
    (&[LOGGED], notices::postgres::TEXTS),
    (&[LOGGED], notices::drivers::TEXTS),
    (&[LOGGED], notices::memcached::TEXTS),
    (&[LOGGED], notices::fauna::TEXTS),
    (&[LOGGED], notices::mysql::TEXTS),
    (&[LOGGED], notices::redis::TEXTS),
    (&[LOGGED], notices::sqlite::TEXTS),
    (&[ANYWHERE], boards::TEXTS),
    (&[boards::WITHOUT_TLS], boards::UNCONNECTED),
    (&[ANYWHERE], notices::esp::TEXTS),
    (&[ANYWHERE], notices::probes::TEXTS),
    (&[ANYWHERE], notices::modem::TEXTS),
    (&[ANYWHERE], notices::wifi::TEXTS),
    (&[ANYWHERE], notices::mqtt::TEXTS),
    (&[boards::EVERYDAY_RULES], boards::EVERYDAY),
    (&[boards::COAP], boards::COAP_GUESSES),
    (&[boards::MODEM], boards::MODEM_GUESSES),
    (&[boards::WIFI], boards::WIFI_GUESSES),
    (&[ANYWHERE], amqp::TEXTS),
    (&[amqp::EVERYDAY_RULES], amqp::EVERYDAY),
    (&[amqp::ANY], amqp::GUESSES),
    (&[ANYWHERE], mqtt::TEXTS),
    (&[mqtt::NOT_OF_TLS], mqtt::STRANGERS),
    (&[mqtt::EVERYDAY_RULES], mqtt::EVERYDAY),
    (&[mqtt::ANY], mqtt::GUESSES),
    (&[SUMMARY], notices::web::SUMMARIES),
];

/// What the programs around a system say. A code in the same line comes first, and this tells its cause.
#[rustfmt::skip]
static AROUND: &[(&[&[Rule]], &[UninformativeText])] = &[
    // Others say the last words of these as well.
    (&[OWN_MESSAGE], &[
        notice("websocket: bad handshake",
            "the server did not begin a WebSocket, but answered with a page or a redirect; look at its status with curl -v: mostly http:// for https://, a login before it, or a proxy that does not pass Upgrade on"),
    ]),
    (&[ANYWHERE], boards::CAUSES),
    (&[ANYWHERE], notices::network::TEXTS),
    (&[ANYWHERE], notices::web::TEXTS),
];

/// A text with the system that it counts for, and how sure its places make us.
type Listed = (&'static System, &'static [&'static [Rule]], UninformativeText);

/// All of them, each other text as one of its own: a finding names the text that stands in the line.
pub(crate) static ALL: LazyLock<Vec<Listed>> = LazyLock::new(|| {
    let mut all = Vec::new();
    for (system, groups) in [(super::NONE, TEXTS), (super::AROUND, AROUND)] {
        for (rules, first) in groups.iter().flat_map(|(rules, texts)| texts.iter().map(|text| (*rules, text)))
        {
            let texts = [first.text].into_iter().chain(first.others.iter().copied());
            all.extend(texts.map(|text| (system, rules, UninformativeText { text, others: &[], ..*first })));
        }
    }
    all
});

/// What was under way is in doubt.
pub(crate) const fn doubt(text: &'static str, message: &'static str) -> UninformativeText {
    UninformativeText { text, message, verdict: Verdict::of(Kind::UNKNOWN), others: &[] }
}

/// A setting or a state that somebody has to look at.
pub(crate) const fn notice(text: &'static str, message: &'static str) -> UninformativeText {
    let verdict = Verdict::of(Kind::UNKNOWN).with_effect(Effect::NONE).with_severity(Severity::WARNING);
    UninformativeText { verdict, ..doubt(text, message) }
}

/// It looks like an error, and is none.
pub(super) const fn harmless(text: &'static str, message: &'static str) -> UninformativeText {
    let verdict = Verdict::of(Kind::UNKNOWN).with_effect(Effect::NONE).with_severity(Severity::INFO);
    UninformativeText { verdict, ..doubt(text, message) }
}

/// Nobody else prints it.
const RARE: &[Rule] = &[(&[Part], LIKELY), (&[Whole], LIKELY)];

/// Any program of its language prints it: a guess, unless one of our systems is named.
const COMMON: &[Rule] =
    &[(&[AnyNamed], LIKELY), (&[OtherNamed], NO), (&[Part], POSSIBLE), (&[Whole], POSSIBLE)];

/// What else the line says tells more.
const SUMMARY: &[Rule] = &[(&[], POSSIBLE)];

/// A sentence of one program.
const ANYWHERE: &[Rule] = &[(&[], LIKELY)];

/// A sentence of one program's log: sure where its system is named.
const LOGGED: &[Rule] = &[(&[AnyNamed], SURE), (&[], LIKELY)];
