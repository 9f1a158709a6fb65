//! Messages of poolers, connectors and other programs that report an error of a supported system.

use super::uninformative::{doubt, harmless, notice};
use crate::finding::UninformativeText;

#[rustfmt::skip]
pub(super) const TEXTS: &[UninformativeText] = &[
    // PgBouncer
    notice("closing because: client_idle_timeout",
        "the program left its connection unused for too long; let its pool close idle ones earlier, or raise client_idle_timeout of PgBouncer"),
    notice("closing because: idle transaction timeout",
        "a transaction stood open without work, and was rolled back; end it earlier, or raise idle_transaction_timeout of PgBouncer"),
    doubt("closing because: query timeout",
        "a statement took longer than query_timeout of PgBouncer; make it faster, or raise that setting; read back before repeating a write"),
    // pgpool
    notice("pgpool is not accepting any new connections",
        "pgpool has marked all servers as down, and nothing was sent; start PostgreSQL, then run pcp_attach_node; after a failover the old primary must become a standby first")
        .or(&["all backend nodes are down, pgpool requires at least one valid node"]),
    doubt("kind mismatch among backends",
        "the servers behind pgpool gave different answers to one statement; see whether their data and settings are the same")
        .or(&["kind does not match between main"]),
    // Odyssey, and pgpool's health checks
    notice("odyssey: {id}: failed to get remote server connection",
        "Odyssey has no connection to PostgreSQL to give, and nothing was sent; look whether the server runs, and at pool_size and pool_timeout"),
    notice("too many active clients for user (pool_size for",
        "all connections of this user in Odyssey are taken, and nothing was sent; raise pool_size, or end transactions earlier"),
    notice("failed to make persistent db connection",
        "pgpool cannot reach the server for its health check; the line before says why: address, login or pg_hba.conf"),
    // Redis does not start
    notice("Fatal error loading the DB",
        "Redis does not start, since it may not read its dump, or the dump is damaged; chown it to redis; else restore a backup"),
    // ESP32
    notice("No option for server verification is enabled",
        "the device has nothing to check the server by; set crt_bundle_attach = esp_crt_bundle_attach, or cert_pem"),
    notice("start_ssl_client: -1",
        "no connection was made, or the handshake took too long; check host, port and the Wi-Fi signal"),
    notice("auth_failures={n} duration={n} reason=WRONG_KEY",
        "the password of the Wi-Fi is wrong; correct it")
        .or(&["4-Way Handshake failed - pre-shared key may be incorrect"]),
    notice("connect to the AP fail",
        "the station gave up; the lines before say why: a reason number of Wi-Fi, or its name"),
    // Ecto
    harmless("(DBConnection.ConnectionError) tcp recv (idle): closed",
        "the server, or a balancer between, closed an unused connection, and Ecto opens another; nothing to do")
        .or(&["(DBConnection.ConnectionError) ssl recv (idle): closed"]),
    doubt("timed out because it queued and checked out the connection for longer than",
        "the work took longer than Ecto's timeout, 15 s by default, and its connection was closed; make the query faster, or raise timeout:; read back a write"),
    doubt("disconnected: ** (DBConnection.ConnectionError) client {pid} exited",
        "the process that used the connection ended in the middle, as when a browser leaves or a test ends; read back, if it wrote"),
    // HikariCP, Hibernate, Spring
    notice("Unable to acquire JDBC Connection",
        "no connection was to be had, and nothing was sent; the last Caused by says why: an empty pool, the address or the login")
        .or(&["Failed to obtain JDBC Connection"]),
    notice("Unable to open JDBC Connection for DDL execution",
        "no connection was to be had, and nothing was sent; the last Caused by says why: the address or the login"),
    notice("Could not open JPA EntityManager for transaction",
        "no transaction was begun, and nothing was sent; the last Caused by says why: an empty pool, the address or the login"),
    // SQLAlchemy, Django, TypeORM
    notice("[TypeOrmModule] Unable to connect to the database. Retrying",
        "no connection was made, and it is tried again; the line below says why: address, login, or the database is not up yet"),
    // Debezium
    notice("but this is no longer available on the server",
        "the database has deleted the log from there on, and changes are missing; set snapshot.mode=when_needed, and restart the connector"),
    notice("Creation of replication slot failed",
        "Debezium got no slot; the last Caused by says why: wal_level, the right REPLICATION, or max_replication_slots"),
    // Kafka Connect
    notice("Task is being killed and will not recover until manually restarted",
        "the task has stopped; the last Caused by says why; mend that, then POST /connectors/NAME/tasks/0/restart"),
    notice("Cannot complete request momentarily due to stale configuration",
        "the workers are just taking a new configuration, and nothing was changed; wait some seconds, and send it again"),
    notice("Cannot complete request because of a conflicting operation",
        "the workers are just sharing out their tasks, and nothing was changed; wait some seconds, and send it again"),
    notice("Failed to find any class that implements Connector",
        "the plugin is not installed; unpack it into a directory of plugin.path on every worker, and restart them"),
    notice("is required to have 'cleanup.policy=compact'",
        "the topic was made with other settings; run kafka-configs.sh --alter --topic NAME --add-config cleanup.policy=compact"),
    notice("timed out while waiting for producer to flush outstanding",
        "the brokers take records more slowly than the task reads them; they stay queued; raise offset.flush.timeout.ms, or lower batch.size"),
    notice("Timed out while checking for or creating topic(s)",
        "Connect reached no broker, or there are fewer brokers than replicas; correct bootstrap.servers, or the replication.factor of its three topics"),
    notice("Failed to deserialize data for topic",
        "the records are not of the form that the connector expects; set value.converter and key.converter to what the producer writes"),
    notice("Commit of offsets timed out",
        "the sink was too slow to confirm its records, and reads them again after a restart; lower consumer.override.max.poll.records"),
    // Flink, Spark
    harmless("Failed to commit consumer offsets for checkpoint",
        "Flink has the offsets in its own checkpoint, and loses nothing; nothing to do"),
    notice("offset was changed from {n} to {n}, some data may have been missed",
        "records were deleted before Spark read them, or the topic was made anew; give the topic longer retention; failOnDataLoss=false goes on without them"),
    // HBase
    notice("Can't get master address from ZooKeeper; znode data == null",
        "HBase's master is not up, or is looked for elsewhere; start it: its log says why it ended; if it runs, give the client its zookeeper.znode.parent"),
    // dqlite below Kubernetes and LXD
    doubt("wait for dqlite ready: context deadline exceeded",
        "dqlite on this node found no leader in time; bring up a majority of the nodes; cluster.yaml lists them"),
    notice("sql: database is closed",
        "the program has closed its database, mostly since it stops, and nothing was sent; the lines before say why it stops"),
    notice("Check the value configured in 'zookeeper.znode.parent'",
        "HBase's master is not up, or the client looks in another place of ZooKeeper; give both the same zookeeper.znode.parent"),
    // Curator
    notice("You do not own the lock:",
        "another thread gives the lock back than took it, or the session has ended meanwhile; release it in the thread that acquired it"),
    // Solr, ClickHouse
    notice("Cannot talk to ZooKeeper - Updates are disabled",
        "Solr has lost ZooKeeper, and refuses writes; bring a majority of ZooKeeper up; Solr goes on by itself"),
    notice("A ZK chroot was specified in ZkHost but the znode doesn't exist",
        "the path after ZooKeeper's address is not there; run solr zk mkroot /solr -z HOST:2181"),
    doubt("(UNKNOWN_STATUS_OF_INSERT)",
        "ClickHouse lost Keeper during the insert; send the very same block again: ClickHouse drops it, if it was stored"),
    // Proxies
    doubt("https://127.0.0.1:16443/{path}: context deadline exceeded",
        "the API server of MicroK8s is too slow, mostly since dqlite is; give it a faster disk, or move other work away; look which node leads"),
    // NATS
    notice("ensure the account used has system privileges and appropriate permissions",
        "nats server commands need the system account; log in as a user of $SYS: --user, --creds or another context"),
    // MQTT
    notice("No ACK from MQTT server in 10 seconds",
        "the broker did not confirm a subscription or message; look whether it is overloaded, or its ACL drops it silently"),
    notice("Connection failed to broker: mqtt",
        "Node-RED cannot reach the broker, or is refused; correct address, user and password; the broker's log says which"),
    notice("Not connected to MQTT server!",
        "Zigbee2MQTT has lost the broker, and the message was not sent; look whether the broker runs, and at server, user and password in configuration.yaml"),
    harmless("Mosquitto should not be run as root/administrator",
        "the broker works all the same; let it run as user mosquitto"),
    notice("Got more than {n} bytes ({size}) when reading",
        "the answer has a longer header than aiohttp takes; raise max_field_size or max_line_size of ClientSession"),
];
