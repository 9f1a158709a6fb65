//! MySQL and MariaDB.

use super::{Cause, Known, cause, known};

const GONE: &str = "https://dev.mysql.com/doc/refman/8.4/en/gone-away.html";
const LOST: &str = "https://dev.mysql.com/doc/refman/8.4/en/error-lost-connection.html";
const ABORTED: &str = "https://dev.mysql.com/doc/refman/8.4/en/communication-errors.html";
const CONNECT: &str = "https://dev.mysql.com/doc/refman/8.4/en/can-not-connect-to-server.html";
const DENIED: &str = "https://dev.mysql.com/doc/refman/8.4/en/problems-connecting.html";
const INNODB: &str = "https://dev.mysql.com/doc/refman/8.4/en/innodb-error-handling.html";
const DEADLOCKS: &str = "https://dev.mysql.com/doc/refman/8.4/en/innodb-deadlocks-handling.html";
const KEYS: &str = "https://dev.mysql.com/doc/refman/8.4/en/create-table-foreign-keys.html";
const MODE: &str = "https://dev.mysql.com/doc/refman/8.4/en/sql-mode.html";
const LOGIN: &str = "https://dev.mysql.com/doc/refman/8.4/en/caching-sha2-pluggable-authentication.html";
const GALERA: &str = "https://galeracluster.com/library/documentation/quorum-reset.html";

const ISO_DATE: Cause = cause(
    "a time in the form of JavaScript",
    "",
    "pass a date object, or write 'YYYY-MM-DD HH:MM:SS' without Z",
    "https://dev.mysql.com/doc/refman/8.4/en/date-and-time-literals.html",
)
.seen_in(&["value: '{}z' for column"]);

/// What a line has that comes from the thread of a replica.
const REPLICA: &[&str] = &[
    "the event's master log",
    "the event's source log",
    "last_error:",
    "last_sql_error:",
    "failed executing transaction",
    "slave sql",
    "replica sql",
];

#[rustfmt::skip]
pub(super) const CAUSES: &[Known] = &[
    // --- Transactions and locks
    known(&["ER_LOCK_DEADLOCK"], "two programs lock the same rows in another order", &[
        cause("\"Slave SQL\", \"Replica SQL\": a replica", "SHOW REPLICA STATUS", "START REPLICA, if it gave up; see what else locks there", DEADLOCKS).seen_in(REPLICA),
        cause("two transactions lock the same rows in another order", "SHOW ENGINE INNODB STATUS: LATEST DETECTED DEADLOCK",
            "change rows in one order, and keep transactions short; a rare one is normal: run it again", DEADLOCKS).seen_in(&["deadlock"]).perhaps(),
        cause("an UPDATE without an index locks the whole table", "EXPLAIN UPDATE ...", "add an index for its WHERE", DEADLOCKS),
        cause("Galera: at COMMIT, since another node changed the row", "SHOW STATUS LIKE 'wsrep_local_cert_failures'",
            "let one node take the writes", "https://galeracluster.com/library/kb/deadlock-found.html"),
    ]),
    known(&["ER_LOCK_WAIT_TIMEOUT"], "somebody holds a transaction open", &[
        cause("a transaction was never ended, or waits for something else", "SELECT * FROM information_schema.INNODB_TRX",
            "let that program commit sooner; KILL of its trx_mysql_thread_id ends it, and undoes its work", INNODB).seen_in(&["lock wait timeout exceeded"]).perhaps(),
        cause("an ALTER or DROP waits for an open transaction", "SHOW PROCESSLIST: Waiting for table metadata lock",
            "end the transaction that has read the table", "https://dev.mysql.com/doc/refman/8.4/en/metadata-locking.html"),
        cause("a large UPDATE or DELETE holds the rows", "SHOW PROCESSLIST", "do it in parts of some thousand rows, with LIMIT", INNODB),
    ]),
    known(&["ER_CANT_EXECUTE_IN_READ_ONLY_TRANSACTION"], "", &[
        cause("Spring or Hibernate: the method is read-only", "@Transactional(readOnly = true) above it",
            "take readOnly away where it writes", "https://dev.mysql.com/doc/refman/8.4/en/commit.html"),
        cause("the session was set to READ ONLY", "SHOW VARIABLES LIKE 't%_read_only', in the program's session", "SET SESSION TRANSACTION READ WRITE",
            "https://dev.mysql.com/doc/refman/8.4/en/set-transaction.html"),
    ]),
    known(&["ER_OPTION_PREVENTS_STATEMENT"], "", &[
        cause("\"secure-file-priv\", \"secure_file_priv\"", "SELECT @@secure_file_priv", "use the folder that SELECT @@secure_file_priv shows, or write LOAD DATA LOCAL",
            "https://dev.mysql.com/doc/refman/8.4/en/server-system-variables.html"),
        cause("\"skip-grant-tables\"", "", "run FLUSH PRIVILEGES first", "https://dev.mysql.com/doc/refman/8.4/en/resetting-permissions.html"),
    ]),
    known(&["ER_OPTION_PREVENTS_STATEMENT@6", "ER_READ_ONLY_MODE"], "the program still writes to the old primary", &[
        cause("after a failover the name still leads to the old primary", "SELECT @@hostname, @@read_only",
            "close the connections of the pool, and lower the DNS time to live", "https://dev.mysql.com/doc/refman/8.4/en/replication-problems.html").seen_in(&["read-only option", "read-only mode"]).perhaps(),
        cause("the program uses the address for readers", "", "write to the address of the writer or of the cluster",
            "https://docs.aws.amazon.com/AmazonRDS/latest/AuroraUserGuide/Aurora.Overview.Endpoints.html"),
        cause("the server was left in read_only", "SHOW GLOBAL VARIABLES LIKE '%read_only'", "SET GLOBAL read_only = OFF on the primary alone",
            "https://dev.mysql.com/doc/refman/8.4/en/server-system-variables.html"),
    ]),
    known(&["ER_UNKNOWN_COM_ERROR"], "the node is cut off from the others", &[
        cause("Galera: most nodes are away, or the network between them", "SHOW STATUS LIKE 'wsrep_cluster_status'",
            "start the others; only if they are gone for good, SET GLOBAL wsrep_provider_options='pc.bootstrap=1'", GALERA),
        cause("Galera: the node is copying its data", "SHOW STATUS LIKE 'wsrep_local_state_comment'", "wait until it says Synced, and keep it out of the balancer",
            "https://galeracluster.com/library/documentation/monitoring-cluster.html"),
    ]),
    known(&["ER_RUN_HOOK_ERROR"], "the member is not ONLINE", &[
        cause("the member has lost most of its group", "SELECT * FROM performance_schema.replication_group_members",
            "write to a member that is ONLINE; start the others", "https://dev.mysql.com/doc/refman/8.4/en/group-replication-network-partitioning.html"),
        cause("the transaction is too large for the group", "SELECT @@group_replication_transaction_size_limit", "change fewer rows at a time",
            "https://dev.mysql.com/doc/refman/8.4/en/group-replication-limitations.html"),
    ]),
    known(&["ER_TRANSACTION_ROLLBACK_DURING_COMMIT", "ER_ERROR_DURING_COMMIT@12"], "several nodes take writes", &[
        cause("several members of the group take writes", "SELECT @@group_replication_single_primary_mode", "let one member take the writes",
            "https://dev.mysql.com/doc/refman/8.4/en/group-replication-multi-primary-mode.html"),
    ]),
    known(&["ErrWriteConflict", "ErrWriteConflictInTiDB", "ErrTxnRetryable"], "several programs write the same rows", &[
        cause("transactions wait for no lock", "SELECT @@tidb_txn_mode", "SET GLOBAL tidb_txn_mode = 'pessimistic'",
            "https://docs.pingcap.com/tidb/stable/troubleshoot-write-conflicts"),
    ]),
    known(&["ErrInfoSchemaChanged"], "a table was altered beside it", &[
        cause("an ALTER does not wait for open transactions", "SELECT @@tidb_enable_metadata_lock", "SET GLOBAL tidb_enable_metadata_lock = ON",
            "https://docs.pingcap.com/tidb/stable/metadata-lock"),
    ]),
    known(&["ER_DUP_ENTRY"], "", &[
        cause("\"entry '0' for key ... PRIMARY'\"", "SHOW CREATE TABLE name", "the id lost its AUTO_INCREMENT: ALTER TABLE name MODIFY id BIGINT AUTO_INCREMENT",
            "https://dev.mysql.com/doc/refman/8.4/en/example-auto-increment.html"),
        cause("\"entry '' for key\"", "", "two rows have an empty text where each needs its own: send NULL", INNODB),
        cause("the program sent it again after a time-out", "SELECT the row", "it is there: go on; INSERT ... ON DUPLICATE KEY UPDATE says it in one step", INNODB),
        cause("two requests look first, and then both insert", "", "insert at once, and take this error as \"it is there\"", INNODB),
        cause("several rows on MyISAM or Aria: those before it stay", "SHOW TABLE STATUS LIKE 'name'", "ALTER TABLE name ENGINE=InnoDB",
            "https://dev.mysql.com/doc/refman/8.4/en/insert.html"),
        cause("AUTO_INCREMENT has reached the end of its type", "SHOW CREATE TABLE: AUTO_INCREMENT", "widen the column, as from TINYINT or INT to BIGINT",
            "https://dev.mysql.com/doc/refman/8.4/en/integer-types.html").seen_in(&["entry '127' for", "entry '255' for", "entry '32767' for", "entry '65535' for", "entry '2147483647' for", "entry '4294967295' for"]).perhaps(),
        cause("a replica: \"Last_SQL_Error\"", "SHOW REPLICA STATUS: Last_SQL_Error",
            "somebody wrote to the replica: set super_read_only there, and set it up again from a backup", "https://dev.mysql.com/doc/refman/8.4/en/replication-problems.html").seen_in(REPLICA),
        cause("\") at line\": a dump meets rows that are there", "", "load it into an empty database", "https://dev.mysql.com/doc/refman/8.4/en/reloading-sql-format-dumps.html").perhaps(),
    ]),
    // --- Connections
    known(&["ER_CON_COUNT_ERROR", "ER_TOO_MANY_USER_CONNECTIONS"], "programs open more than they close", &[
        cause("programs do not give connections back", "SHOW PROCESSLIST: many in Sleep", "close each; let one pool serve the whole program",
            "https://dev.mysql.com/doc/refman/8.4/en/too-many-connections.html"),
        cause("pools together are larger than max_connections", "pool size x processes, and SELECT @@max_connections",
            "make the pools smaller, or raise max_connections", "https://dev.mysql.com/doc/refman/8.4/en/too-many-connections.html").seen_in(&["too many connections", "max_user_connections"]).perhaps(),
        cause("slow queries pile up", "SHOW FULL PROCESSLIST: the same query many times", "KILL the first, and give it an index",
            "https://dev.mysql.com/doc/refman/8.4/en/too-many-connections.html"),
    ]),
    known(&["CR_SERVER_GONE_ERROR"], "a pool hands out dead connections", &[
        cause("the connection was idle for longer than wait_timeout", "SELECT @@global.wait_timeout",
            "let the pool drop it earlier: SQLAlchemy pool_recycle, Django CONN_MAX_AGE, HikariCP maxLifetime", GONE).seen_in(&["gone away", "bad idle connection", "shorter maxlifetime", "after connection closed"]).perhaps(),
        cause("the statement is longer than max_allowed_packet", "SELECT @@max_allowed_packet", "raise max_allowed_packet of the server, or send less at a time", GONE).seen_in(&["at line...gone away"]).perhaps(),
        cause("the server was restarted or has crashed", "SHOW STATUS LIKE 'Uptime'; its log", "see what its log says before the start", GONE),
        cause("threads or processes share it, or it was closed before", "", "give each its own from a pool, and open them after fork", GONE).seen_in(&["(0, '')"]).perhaps(),
    ]),
    known(&["CR_SERVER_LOST"], "", &[
        cause("\"when dumping table\": mysqldump fetches too slowly", "", "--max-allowed-packet=1G, SET GLOBAL net_write_timeout=600; the file is not whole: dump again", LOST),
        cause("the statement takes longer than the client waits", "read_timeout of the client", "raise its read timeout, or make the statement faster; it may still run: SHOW PROCESSLIST", LOST).seen_in(&["last packet successfully received...read timed out", "(timed out)", "read timed out", "timeout waiting for a response", "error code: 2013"]).perhaps(),
        cause("the server crashed or was killed for its memory", "its log; dmesg | grep -i oom", "lower innodb_buffer_pool_size, or give it memory", LOST),
        cause("a firewall or balancer cuts what is silent", "it breaks after the same time each time", "raise its idle time-out above that of the longest query", LOST),
        cause("a large BLOB is sent", "SELECT @@max_allowed_packet", "raise it on the server and in the client", LOST),
        cause("it was idle for longer than wait_timeout", "SELECT @@global.wait_timeout", "take a pool that drops it earlier: maxLifetime, pool_recycle, SetConnMaxLifetime", GONE).seen_in(&["'wait_timeout'", "last packet successfully received", "protocol_connection_lost", "the server closed the connection", "invalid connection", "unexpected eof", "reset by peer"]).perhaps(),
    ]),
    known(&["CR_SERVER_LOST@2"], "", &[
        cause("\"reading initial communication packet\"", "telnet HOST 3306", "another program listens there, or the server refuses: see its log", LOST),
        cause("the login takes longer than connect_timeout", "SELECT @@connect_timeout", "raise it; set skip_name_resolve", LOST),
    ]),
    known(&["CR_CONNECTION_ERROR"], "", &[
        cause("no socket file: localhost means that file", "systemctl status mariadb mysql", "start the server; if it is in a container or elsewhere, give 127.0.0.1 or its name as the host", CONNECT).seen_in(&["no such file", "through socket"]).perhaps(),
        cause("\"Connection refused\": nobody listens at that address", "ss -ltn | grep 3306", "start the server; in a container write the service's name as the host, not localhost", CONNECT).seen_in(&["(111", "(61)", "(10061", "actively refused"]),
        cause("\"getaddrinfo\": the host's name is not known here", "", "run the program in the network where that name is, or write the address", CONNECT),
        cause("\"No route to host\", \"unreachable\": a firewall", "firewall-cmd --list-all", "open port 3306 on the server's machine; a container on a network of its own cannot reach its host", CONNECT),
        cause("\"timed out\": a firewall drops it", "", "open port 3306 in the firewall or security group", CONNECT).seen_in(&["(110)", "(60)", "(10060"]),
        cause("\"(99)\": the client has no free port left", "ss -s", "keep connections in a pool, instead of a new one for each statement", CONNECT).seen_in(&["address not available", "cannot assign requested"]).perhaps(),
        cause("\"Permission denied\": SELinux, or the rights of the socket", "ausearch -m avc", "let the user into the folder of the socket; SELinux: setsebool -P httpd_can_network_connect_db 1", CONNECT).seen_in(&["through socket...(13)"]),
        cause("the server is not up yet, or has another address", "its log", "wait for it (depends_on: condition: service_healthy); in a container its port is 3306", CONNECT).seen_in(&["(115)", "(36)"]).perhaps(),
        cause("PHP: \"using SSL\"", "", "TLS failed: correct the path in MYSQL_ATTR_SSL_CA, and connect by the name in the certificate", "https://dev.mysql.com/doc/refman/8.4/en/using-encrypted-connections.html"),
    ]),
    known(&["CR_CONN_HOST_ERROR"], "", &[
        cause("nobody listens at that address", "ss -ltn | grep 3306", "start it; in Docker give the service's name, not localhost; for other machines set bind_address", CONNECT).seen_in(&["(111", "connection refused", "10061", "(61)", "errno 61", "errno 99", "not received any packets"]).perhaps(),
        cause("the host's name is not known here", "getent hosts HOST", "correct it, without a port in it; a service's name is known only inside its Docker network", CONNECT).seen_in(&["service not known", "name resolution", "getaddrinfo failed", "nodename nor servname", "not received any packets...unknownhost", "unknownhostexception"]),
        cause("Java: \"No appropriate protocol\"", "SELECT @@tls_version", "Java has switched TLS 1.1 off: add enabledTLSProtocols=TLSv1.2, or upgrade Connector/J", "https://dev.mysql.com/doc/refman/8.4/en/encrypted-connection-protocols-ciphers.html").seen_in(&["sslhandshakeexception: no appropriate protocol"]),
        cause("\"(110\", \"timed out\"", "", "a firewall or security group drops it: open port 3306 for this client", CONNECT).seen_in(&["not received any packets...timed out", "(10060"]),
        cause("MySqlConnector: \"Connect Timeout expired\"", "", "if it never connects, correct host and firewall; if under load alone, give connections back sooner", "https://github.com/PomeloFoundation/Pomelo.EntityFrameworkCore.MySql/issues/485"),
        cause("\"(113\", \"No route to host\"", "", "a firewall on the server's machine: open port 3306 there", CONNECT),
        cause("the program starts before the database", "", "wait for a healthy server, as with depends_on: condition: service_healthy", CONNECT),
        cause("Connector/J 5.1 meets MySQL 8", "the Caused by below it", "upgrade the driver to mysql-connector-j 8; else the cause below says why", "https://dev.mysql.com/doc/connector-j/en/connector-j-versions.html").seen_in(&["jdbc4...could not create connection"]).perhaps(),
        cause("\"Attempted reconnect\": autoReconnect hides the cause", "", "read the last Caused by: often password, serverTimezone or allowPublicKeyRetrieval, not the network", "https://github.com/nacos-group/nacos-docker/issues/142").perhaps(),
    ]),
    known(&["ER_ACCESS_DENIED_ERROR", "ER_ACCESS_DENIED_NO_PASSWORD_ERROR"], "", &[
        cause("\"for user ''@\"", "", "the program sends no user name: its variable or file is not read", DENIED).seen_in(&["for user ''@...using password"]),
        cause("\"using password: NO\"", "", "the program sends no password: its variable or file is not read", DENIED),
        cause("every few seconds: a health check without a password", "", "give the check a user and its password; MariaDB's image has healthcheck.sh --connect", "https://github.com/RotherOSS/otobo-docker/issues/101").seen_in(&["[warning] access denied for user...using password: no"]).perhaps(),
        cause("its plugin is auth_socket or unix_socket", "SELECT user, host, plugin FROM mysql.user", "run sudo mysql, and create a user with a password for the program", DENIED).seen_in(&["error 1698", "[1698]", "(1698,", "/1698)", "no_password_error"]),
        cause("the server has another password", "log in by hand with the program's own settings", "correct it, or ALTER USER; in Docker MYSQL_PASSWORD and its like count only for an empty volume", DENIED).seen_in(&["password: yes"]).perhaps(),
        cause("the user exists for another host", "SELECT user, host FROM mysql.user", "CREATE USER 'name'@'%' or for that address", DENIED),
        cause("\"for user 'healthcheck'@\": the image's own check", "", "remove .my-healthcheck.cnf from datadir, and start once with MARIADB_AUTO_UPGRADE=1", "https://github.com/MariaDB/mariadb-docker/issues/557").perhaps(),
    ]),
    known(&["ER_HOST_NOT_PRIVILEGED"], "", &[
        cause("users are for localhost alone", "SELECT user, host FROM mysql.user", "CREATE USER 'name'@'%', and GRANT", DENIED),
    ]),
    known(&["ER_HOST_IS_BLOCKED"], "something connects again and again without a login", &[
        cause("a health check opens the port and says nothing", "SELECT * FROM performance_schema.host_cache",
            "let it log in, as mysqladmin ping does; then FLUSH HOSTS", "https://dev.mysql.com/doc/refman/8.4/en/blocked-host.html"),
    ]),
    known(&["ER_NEW_ABORTING_CONNECTION", "ER_ABORTING_CONNECTION"], "", &[
        cause("\"Got timeout reading communication packets\"", "SELECT @@global.wait_timeout", "the client was idle: harmless, if its pool connects again", ABORTED),
        cause("\"Got an error reading communication packets\"", "", "the program ended without closing, or a health check opened the port: mostly harmless", ABORTED),
        cause("\"This connection closed normally without authentication\"", "", "harmless: a health check opened the port", ABORTED),
        cause("\"Got an error writing communication packets\"", "SELECT @@net_write_timeout", "the client reads too slowly, or is gone: fetch faster, or raise net_write_timeout", ABORTED),
        cause("\"unauthenticated\"", "", "a wrong password or no login at all: see who comes from that host", ABORTED),
    ]),
    known(&["CR_COMMANDS_OUT_OF_SYNC"], "", &[
        cause("a result was not read to its end, or CALL gave two", "", "fetch all rows, and ask for the next result until there is none",
            "https://dev.mysql.com/doc/refman/8.4/en/commands-out-of-sync.html"),
        cause("threads share a connection", "", "give each thread its own, from a pool", "https://dev.mysql.com/doc/refman/8.4/en/commands-out-of-sync.html"),
    ]),
    known(&["ER_NET_PACKETS_OUT_OF_ORDER"], "", &[
        cause("threads or processes share a connection", "", "give each its own, from a pool; open it after fork", "https://github.com/PyMySQL/PyMySQL/issues/422"),
    ]),
    known(&["CR_AUTH_PLUGIN_CANNOT_LOAD", "CR_AUTH_PLUGIN_ERR", "ER_NOT_SUPPORTED_AUTH_MODE"], "", &[
        cause("\"error loading shared library\": a missing file", "", "apk add mariadb-connector-c, or apt install libmariadb3; or another plugin for the user", LOGIN)
            .seen_in(&["error loading shared library", "cannot open shared object file", "no such file", "specified module could not be found"]),
        cause("\"caching_sha2_password\": the client is older than MySQL 8", "SELECT user, plugin FROM mysql.user", "upgrade the client's driver; in node take mysql2 in place of mysql", LOGIN).seen_in(&["unable to load authentication", "does not support authentication protocol", "method unknown to the client"]),
        cause("\"requires secure connection\", \"Public Key Retrieval\"", "", "connect with TLS; in a network that you trust allowPublicKeyRetrieval=true, --get-server-public-key", LOGIN).seen_in(&["rsa public key", "caching_sha2_password...requires secure connection"]),
        cause("PyMySQL: \"package is required for\"", "", "pip install cryptography", "https://pymysql.readthedocs.io/en/latest/user/installation.html").seen_in(&["package is required for sha256_password"]),
        cause("\"auth_gssapi_client\", \"plugin `sha256_password\"", "SELECT user, host, plugin FROM mysql.user", "user or password is wrong, and the server tries its next plugin: correct them", LOGIN).perhaps(),
        cause("the client of MySQL 9 has no mysql_native_password", "mysql --version", "take the client of 8.4, or give the user caching_sha2_password", "https://dev.mysql.com/doc/refman/8.4/en/native-pluggable-authentication.html").seen_in(&["'mysql_native_password' cannot be loaded"]),
    ]),
    known(&["ER_PLUGIN_IS_NOT_LOADED"], "", &[
        cause("\"mysql_native_password\": this plugin is off since MySQL 8.4", "SELECT user, plugin FROM mysql.user",
            "ALTER USER name IDENTIFIED WITH caching_sha2_password BY ...; 9.0 has no other way", "https://dev.mysql.com/doc/refman/8.4/en/native-pluggable-authentication.html"),
    ]),
    known(&["CR_SSL_CONNECTION_ERROR"], "", &[
        cause("\"unsupported protocol\", \"wrong version number\"", "SELECT @@tls_version", "the older side has no TLS 1.2: upgrade it", "https://dev.mysql.com/doc/refman/8.4/en/encrypted-connection-protocols-ciphers.html").perhaps(),
        cause("\"certificate verify failed\", \"self-signed\"", "", "give the client the server's CA: --ssl-ca; --skip-ssl-verify-server-cert would trust any server", "https://dev.mysql.com/doc/refman/8.4/en/using-encrypted-connections.html").seen_in(&["not trusted", "verification failure"]),
        cause("\"SSL is required\", \"does not support SSL\"", "SHOW STATUS LIKE 'Ssl_server_not_after' has no date", "switch TLS on in the server; in a network that you trust switch it off in the client: --skip-ssl", "https://mariadb.com/kb/en/securing-connections-for-client-and-server/").seen_in(&["not support secure", "not support tls"]),
    ]),
    known(&["ER_NET_PACKET_TOO_LARGE", "CR_NET_PACKET_TOO_LARGE"], "", &[
        cause("a large BLOB, or an INSERT of many rows", "SELECT @@max_allowed_packet", "raise max_allowed_packet on the server and in the client, or send less at a time",
            "https://dev.mysql.com/doc/refman/8.4/en/packet-too-large.html").seen_in(&["max_allowed_packet"]).perhaps(),
        cause("the length spells HTT or SSH: no MySQL answers there", "", "correct the port, mostly to 3306; do not raise the limit", "https://dev.mysql.com/doc/refman/8.4/en/packet-too-large.html").seen_in(&["too large (5,526,600", "too large (5526600", "too large (4,739,923", "too large (4739923", "too large (5.526.600", "too large (4.739.923"]),
    ]),
    // --- Tables and values
    known(&["ER_NO_SUCH_TABLE", "ER_BAD_FIELD_ERROR"], "", &[
        cause("\"table 'mysql.\": a table of the server's own", "", "run mariadb-upgrade; on MySQL 8 restart with --upgrade=FORCE",
            "https://dev.mysql.com/doc/refman/8.4/en/upgrading-what-is-upgraded.html").seen_in(&["table 'mysql.", "table 'performance_schema."]),
        cause("a replica: \"Last_SQL_Error\"", "SHOW CREATE TABLE on both", "give it the tables of the primary, then START REPLICA",
            "https://dev.mysql.com/doc/refman/8.4/en/replication-problems.html").seen_in(REPLICA),
        cause("\"column 'NaN'\", \"column 'undefined'\"", "the statement in the line", "a missing value was written into the SQL: see where it comes from, and send it as a parameter",
            "https://dev.mysql.com/doc/refman/8.4/en/cannot-find-table.html").seen_in(&["column 'nan'", "column 'undefined'", "column 'none'", "column 'null'"]),
        cause("\"illuminate\", \"(connection: mysql\": Laravel", "php artisan migrate:status", "php artisan migrate, with the .env of this program", "https://laravel.com/docs/migrations").seen_in(&["illuminate", "(sql: ", "(connection: mysql"]).perhaps(),
        cause("\"django\"", "manage.py showmigrations", "python manage.py migrate", "https://docs.djangoproject.com/en/stable/topics/migrations/").seen_in(&["django"]).perhaps(),
        cause("\"activerecord\": Rails", "rails db:migrate:status", "rails db:migrate", "https://guides.rubyonrails.org/active_record_migrations.html").seen_in(&["activerecord", "mysql2::error"]).perhaps(),
        cause("a migration did not run on this database", "SELECT DATABASE(); SHOW TABLES", "run the migrations, with the program's own settings",
            "https://dev.mysql.com/doc/refman/8.4/en/cannot-find-table.html"),
        cause("the case of the name differs, on Linux", "SELECT @@lower_case_table_names", "write the name as it was created",
            "https://dev.mysql.com/doc/refman/8.4/en/identifier-case-sensitivity.html"),
        cause("\"0_.\", \"1_.\": Hibernate", "SHOW CREATE TABLE name", "add the column by a migration; where it has another name, write @Column(name = ...)", "https://docs.spring.io/spring-boot/how-to/data-initialization.html").seen_in(&["1_0."]).perhaps(),
        cause("a text in double quotes is read as a name", "SELECT @@sql_mode", "put texts into single quotes", MODE),
    ]),
    known(&["ER_CANNOT_ADD_FOREIGN", "ER_CANT_CREATE_TABLE", "ER_FK_INCOMPATIBLE_COLUMNS"], "", &[
        cause("the types differ: INT and BIGINT, UNSIGNED, collation", "SHOW ENGINE INNODB STATUS: LATEST FOREIGN KEY ERROR", "make both columns equal, and create the parent first", KEYS).seen_in(&["errno: 150", "cannot add foreign key"]).perhaps(),
        cause("\"errno: 121\": the name of the key is taken", "", "names of keys are unique in a database: take another", KEYS),
        cause("the parent has no index on that column, or is not there yet", "SHOW CREATE TABLE parent", "create the parent first, with its key", KEYS),
    ]),
    known(&["ER_ROW_IS_REFERENCED_2", "ER_NO_REFERENCED_ROW_2"], "", &[
        cause("rows are loaded or deleted in the wrong order", "the text names the key and its tables", "parents first in, last out; for a dump SET foreign_key_checks = 0", KEYS),
        cause("\"`#sql-\": a new key meets rows without parent", "", "find them with LEFT JOIN ... IS NULL, and give them a parent or NULL; then add the key", KEYS),
    ]),
    known(&["ER_WRONG_FIELD_WITH_GROUP", "ER_WRONG_FIELD_WITH_GROUP_V2", "ER_MIX_OF_GROUP_FUNC_AND_FIELDS_V2"], "", &[
        cause("\"only_full_group_by\": this mode is on since MySQL 5.7", "SELECT @@sql_mode", "name all plain columns in GROUP BY, or wrap them in ANY_VALUE",
            "https://dev.mysql.com/doc/refman/8.4/en/group-by-handling.html"),
    ]),
    known(&["ER_UNKNOWN_COLLATION"], "", &[
        cause("\"utf8mb4_0900_\": a dump of MySQL 8 in MariaDB or 5.7", "", "replace it in the dump by utf8mb4_unicode_ci",
            "https://mariadb.com/kb/en/supported-character-sets-and-collations/"),
        cause("\"_uca1400_\": a dump of a newer MariaDB", "", "replace it in the dump by utf8mb4_unicode_ci",
            "https://mariadb.com/kb/en/supported-character-sets-and-collations/"),
    ]),
    known(&["ER_TRUNCATED_WRONG_VALUE_FOR_FIELD"], "", &[
        cause("\"\\xF0\\x9F\": an emoji in a column of utf8mb3", "SHOW CREATE TABLE name", "ALTER TABLE name CONVERT TO CHARACTER SET utf8mb4, which blocks writes while it runs",
            "https://dev.mysql.com/doc/refman/8.4/en/charset-unicode-conversion.html").seen_in(&["string value: ...xf0"]),
        cause("\"Incorrect integer value: ''\"", "SELECT @@sql_mode", "send NULL or a number in place of an empty text", MODE),
        cause("the column has another character set", "SHOW CREATE TABLE name", "ALTER TABLE name CONVERT TO CHARACTER SET utf8mb4 (blocks writes); connect with it; bytes: BLOB", "https://dev.mysql.com/doc/refman/8.4/en/charset-conversion.html").seen_in(&["string value"]).perhaps(),
        ISO_DATE,
    ]),
    known(&["ER_NO_DEFAULT_FOR_FIELD"], "", &[
        cause("strict mode is on since 5.7", "SELECT @@sql_mode", "send a value, or give the column a DEFAULT", MODE),
        cause("\"Field 'id' doesn't\"", "SHOW CREATE TABLE name", "the id has no AUTO_INCREMENT, as after an import: add it with ALTER TABLE name MODIFY", "https://dev.mysql.com/doc/refman/8.4/en/example-auto-increment.html").perhaps(),
    ]),
    known(&["ER_INVALID_DEFAULT", "ER_TRUNCATED_WRONG_VALUE"], "", &[
        cause("\"0000-00-00\": a zero date in strict mode", "SELECT @@sql_mode", "take NULL; for an old dump leave NO_ZERO_DATE out of sql_mode", MODE).seen_in(&["value: '0000-00-00"]),
        ISO_DATE,
        cause("\"incorrect DOUBLE value\"", "", "a text meets a number: quote the value; in UPDATE write commas between the columns, not AND", "https://dev.mysql.com/doc/refman/8.4/en/type-conversion.html").perhaps(),
        cause("a column has a zero date as its default", "SHOW CREATE TABLE name", "give all TIMESTAMP and DATE columns DEFAULT NULL or CURRENT_TIMESTAMP, in one ALTER", MODE).seen_in(&["invalid default value for {}_at", "invalid default value for {}date", "invalid default value for {}time"]).perhaps(),
    ]),
    known(&["ER_WRONG_VALUE_FOR_VAR"], "", &[
        cause("\"NO_AUTO_CREATE_USER\": this mode is gone since MySQL 8.0", "", "take it out of sql_mode, or out of the dump", MODE),
        cause("\"to the value of 'NULL'\": a dump broke off before", "", "the last lines of a dump fail after an earlier error, or a lost connection: mend that one", "https://dev.mysql.com/doc/refman/8.4/en/mysqldump.html").perhaps(),
    ]),
    known(&["ER_RECORD_FILE_FULL"], "", &[
        cause("the disk is full", "df -h of datadir and tmpdir", "free some", "https://dev.mysql.com/doc/refman/8.4/en/full-table.html"),
        cause("a temporary table in memory, as \"/tmp/#sql\"", "SELECT @@tmp_table_size, @@max_heap_table_size", "raise tmp_table_size and max_heap_table_size, or make room in tmpdir",
            "https://dev.mysql.com/doc/refman/8.4/en/full-table.html"),
        cause("ibdata1 has a limit", "SELECT @@innodb_data_file_path", "add :autoextend", "https://dev.mysql.com/doc/refman/8.4/en/full-table.html"),
    ]),
    known(&["ER_TOO_LONG_KEY", "ER_INDEX_COLUMN_TOO_LONG"], "", &[
        cause("\"767 bytes\": VARCHAR(255) in utf8mb4, on an old server", "SELECT VERSION()", "index name(191), or upgrade to MySQL 5.7 or MariaDB 10.2 and later",
            "https://dev.mysql.com/doc/refman/8.4/en/innodb-limits.html"),
        cause("\"1000 bytes\": the table is MyISAM", "SELECT @@default_storage_engine", "take ENGINE=InnoDB; Laravel: engine in config/database.php, or Schema::defaultStringLength(191)", "https://dev.mysql.com/doc/refman/8.4/en/myisam-storage-engine.html"),
    ]),
    known(&["ER_BINLOG_UNSAFE_ROUTINE", "ER_BINLOG_CREATE_ROUTINE_NEED_SUPER"], "", &[
        cause("a dump with functions or triggers, as on RDS", "SELECT @@log_bin", "SET GLOBAL log_bin_trust_function_creators = 1, on RDS in the parameter group",
            "https://dev.mysql.com/doc/refman/8.4/en/stored-programs-logging.html"),
    ]),
    known(&["ER_NO_SUCH_USER", "ER_SPECIFIC_ACCESS_DENIED_ERROR"], "", &[
        cause("a dump names a DEFINER of another server", "grep DEFINER dump.sql", "remove DEFINER=... from the dump, or create that user", "https://dev.mysql.com/doc/refman/8.4/en/stored-objects-security.html").seen_in(&["set_user_id", "set user privilege", "set_any_definer", "specified as a definer", "at line...the super privilege"]).perhaps(),
        cause("\"definer ('mysql.\": a user of the server itself", "", "the system tables are old or replaced: restart once with --upgrade=FORCE", "https://dev.mysql.com/doc/refman/8.4/en/upgrading-what-is-upgraded.html").seen_in(&["specified as a definer ('mysql."]),
        cause("\"REPLICATION CLIENT\", \"REPLICATION SLAVE\", \"BINLOG MONITOR\"", "SHOW GRANTS", "GRANT that right ON *.* to the user: it needs no SUPER; REPLICATION SLAVE shows it all changes", "https://dev.mysql.com/doc/refman/8.4/en/privileges-provided.html"),
        cause("\"PROCESS privilege\": mysqldump asks for tablespaces", "", "add --no-tablespaces, or GRANT PROCESS ON *.* to the user",
            "https://dev.mysql.com/doc/refman/8.4/en/mysqldump.html"),
        cause("\"the RELOAD\", \"FLUSH_TABLES\"", "", "GRANT RELOAD ON *.*; or dump with --single-transaction --set-gtid-purged=OFF, without --source-data",
            "https://dev.mysql.com/doc/refman/8.4/en/mysqldump.html"),
        cause("\"SYSTEM_USER\": the account is an administrator's", "", "log in as one with SYSTEM_USER, or revoke it there",
            "https://dev.mysql.com/doc/refman/8.4/en/account-categories.html"),
        cause("a dump with GTIDs, on a managed server", "grep -n -m3 'SET @@' dump.sql", "dump with --set-gtid-purged=OFF; or delete its lines with SQL_LOG_BIN and GTID_PURGED", "https://dev.mysql.com/doc/refman/8.4/en/mysqldump.html").seen_in(&["at line...session_variables_admin", "at line...system_variables_admin"]).perhaps(),
    ]),
    known(&["ER_NOT_ALLOWED_COMMAND", "ER_LOAD_INFILE_CAPABILITY_DISABLED", "ER_CLIENT_LOCAL_FILES_DISABLED"], "", &[
        cause("LOAD DATA LOCAL is off on one of the two sides", "SELECT @@local_infile", "SET GLOBAL local_infile = 1, and allow it in the client (--local-infile=1)",
            "https://dev.mysql.com/doc/refman/8.4/en/load-data-local-security.html"),
    ]),
    known(&["ER_KEY_NOT_FOUND"], "", &[
        cause("a replica: \"Last_SQL_Error\"", "SHOW REPLICA STATUS: Last_SQL_Error", "set super_read_only there; set it up again from a backup",
            "https://dev.mysql.com/doc/refman/8.4/en/replication-problems.html").seen_in(REPLICA),
    ]),
    known(&["ER_MASTER_FATAL_ERROR_READING_BINLOG"], "", &[
        cause("\"position > file size\": the primary had crashed", "SHOW BINARY LOGS", "go on at position 4 of the next log file, then compare the data; set sync_binlog=1",
            "https://dev.mysql.com/doc/refman/8.4/en/replication-problems.html"),
        cause("\"max_allowed_packet\"", "", "raise max_allowed_packet on both, and replica_max_allowed_packet; if it stays, its place is wrong",
            "https://dev.mysql.com/doc/refman/8.4/en/replication-features-max-allowed-packet.html"),
        cause("\"has more GTIDs than\": somebody wrote to the replica", "SELECT @@gtid_executed on both", "save what the primary lacks, then set the replica up again",
            "https://dev.mysql.com/doc/refman/8.4/en/replication-gtids-failover.html"),
        cause("\"requested to start from GTID\", \"missing the GTID\"", "SELECT @@gtid_binlog_pos on the primary", "set the replica up again from a backup",
            "https://mariadb.com/kb/en/gtid/"),
        cause("\"Could not find first log file name\", \"purged\"", "SHOW BINARY LOGS on the primary", "set the replica up again; raise binlog_expire_logs_seconds",
            "https://dev.mysql.com/doc/refman/8.4/en/replication-problems.html"),
        cause("\"server_uuid\", \"server_id\"", "SHOW VARIABLES LIKE 'server%id' on both", "give each server its own server_id; delete auto.cnf of a copied server",
            "https://dev.mysql.com/doc/refman/8.4/en/replication-options.html"),
    ]),
    known(&["ER_CANT_LOCK"], "the server does not start", &[
        cause("another server or container uses the same directory", "fuser DATADIR/ibdata1",
            "end the other one; folders of Windows or NFS cannot lock: take a named volume", "https://dev.mysql.com/doc/refman/8.4/en/innodb-troubleshooting.html").seen_in(&["unable to lock", "another mysqld process"]).perhaps(),
    ]),
    known(&["ER_IPSOCK_ERROR"], "the server does not start", &[
        cause("another program has the port", "ss -ltnp | grep 3306",
            "stop it, or set another port; the line before has the reason", CONNECT),
    ]),
    known(&["ER_TABLE_CORRUPT"], "the data are damaged: copy the directory before anything else", &[
        cause("the disk, or a loss of power", "dmesg | grep -i error",
            "restore a backup; innodb_force_recovery=1 and higher saves a dump", "https://dev.mysql.com/doc/refman/8.4/en/innodb-troubleshooting.html"),
    ]),
    known(&["ER_COL_COUNT_DOESNT_MATCH_PLEASE_UPDATE"], "", &[
        cause("the server is newer than its system tables", "",
            "run mariadb-upgrade (MARIADB_AUTO_UPGRADE=1 in Docker)", "https://mariadb.com/kb/en/mariadb-upgrade/"),
    ]),
    known(&["ER_PARSE_ERROR"], "", &[
        cause("\"near 'json\": the server is too old for JSON", "SELECT VERSION()",
            "upgrade to MySQL 5.7.8 or MariaDB 10.2.7; MariaDB has no CAST(x AS JSON) at all", "https://dev.mysql.com/doc/refman/8.4/en/json.html").perhaps(),
        cause("\"near 'after\": AFTER stands in CREATE TABLE", "",
            "it is for ALTER TABLE alone: leave it out", "https://dev.mysql.com/doc/refman/8.4/en/alter-table.html"),
        cause("a name is a word of SQL, as rank and groups since MySQL 8", "",
            "write it in backticks, or give it another name", "https://dev.mysql.com/doc/refman/8.4/en/keywords.html").seen_in(&["near 'rank", "near 'groups", "near 'system", "near 'order", "near 'group", "near 'key", "near 'desc", "near 'condition", "near 'option", "near 'usage", "near 'lead", "near 'match", "near 'row", "near 'window", "near 'read"]).perhaps(),
        cause("the mistake stands right before the place", "", "look for a comma too many, a missing bracket, or an empty list or value", "https://dev.mysql.com/doc/refman/8.4/en/sql-statements.html").seen_in(&["near 'order by", "near 'group by", "near 'where", "near 'from", "near 'limit", "near ')", "near '' at"]).perhaps(),
        cause("\"near 'identified by\": GRANT makes no users since 8.0", "", "CREATE USER name IDENTIFIED BY ..., then GRANT without it", "https://dev.mysql.com/doc/refman/8.4/en/grant.html"),
        cause("MySQL 8.4 has other words for MASTER and SLAVE", "SELECT VERSION()", "upgrade the tool; by hand: SHOW BINARY LOG STATUS, REPLICA, CHANGE REPLICATION SOURCE TO", "https://dev.mysql.com/doc/refman/8.4/en/mysql-nutshell.html").seen_in(&["near 'master status", "near 'master to", "near 'master logs", "near 'master'", "near 'slave status", "near 'slave hosts", "near 'slave'"]),
        cause("\"near 'if not exists\", \"near 'if exists\"", "SELECT VERSION()", "for columns and indexes MariaDB alone knows that: leave it out", "https://dev.mysql.com/doc/refman/8.4/en/alter-table.html").perhaps(),
        cause("a placeholder was not filled, or stands for a name", "", "pass the values with the statement; Python's drivers want %s; names belong into the text", "https://dev.mysql.com/doc/refman/8.4/en/prepare.html").seen_in(&["near '?", "near '%s", "near ':", "near '$1"]).perhaps(),
        cause("several statements were sent as one", "", "send them one by one, or allow it: multiStatements, multipleStatements, allowMultiQueries", "https://dev.mysql.com/doc/refman/8.4/en/sql-statements.html").seen_in(&["near 'create table", "near 'insert into", "near 'alter table", "near 'drop table", "near ';"]).perhaps(),
        cause("\"near 'delimiter\": only the program mysql knows it", "", "leave DELIMITER out, and send the whole routine as one statement", "https://dev.mysql.com/doc/refman/8.4/en/stored-programs-defining.html"),
        cause("\"near 'mysqldump: \": a warning got into the dump", "head -2 FILE", "delete that line; dump without 2>&1, and without docker exec -t", "https://dev.mysql.com/doc/refman/8.4/en/mysqldump.html"),
        cause("\"near 'returning\", \"near '::\": other SQL", "SELECT VERSION()",
            "quote names with backticks, and leave out what only PostgreSQL or MariaDB knows", "https://dev.mysql.com/doc/refman/8.4/en/keywords.html").seen_in(&["near '\"", "near 'returning", "near '::", "near 'serial"]).perhaps(),
        cause("\"near '*/\": a cut comment", "", "dump with the mysqldump of that server; or without triggers: --skip-triggers",
            "https://dev.mysql.com/doc/refman/8.4/en/comments.html").seen_in(&["near '*/", "near '/*!"]),
        cause("\") at line\": a dump", "sed -n 'LINEp' FILE", "a text without its escapes, or a file that was edited or cut: dump it again",
            "https://dev.mysql.com/doc/refman/8.4/en/mysql-batch-commands.html").perhaps(),
    ]),
    // --- What MySQL 8 and dumps bring
    known(&["ER_GET_ERRNO"], "", &[
        cause("\"error 28\": the disk is full", "df -h of datadir and tmpdir", "make room in tmpdir and datadir; PURGE BINARY LOGS that no replica or backup needs", "https://dev.mysql.com/doc/refman/8.4/en/error-creating-innodb.html"),
        cause("\"error 13\": the server may not use the file", "ls -l in datadir", "chown -R datadir to mysql", "https://dev.mysql.com/doc/refman/8.4/en/file-permissions.html"),
        cause("\"error 24\": too many open files", "SELECT @@open_files_limit", "raise open_files_limit, and LimitNOFILE of the service", "https://dev.mysql.com/doc/refman/8.4/en/not-enough-file-handles.html"),
        cause("\"error 127\", \"error 144\", \"error 145\": a damaged table", "the error log names the table", "REPAIR TABLE name; InnoDB: restore it from a backup", "https://dev.mysql.com/doc/refman/8.4/en/myisam-crash-recovery.html"),
        cause("\"error 194\", \"error 155\": the table's file is missing", "the error log", "restore it from a backup, or drop the table", "https://dev.mysql.com/doc/refman/8.4/en/innodb-troubleshooting-datadict.html"),
        cause("\"error 168\", \"error 1877\": the engine says more in the log", "the error log", "do what its line says; copy the directory before repairs", "https://dev.mysql.com/doc/refman/8.4/en/innodb-troubleshooting.html"),
    ]),
    known(&["ER_TABLEACCESS_DENIED_ERROR"], "", &[
        cause("\"LOCK TABLES\": mysqldump locks what it reads", "SHOW GRANTS", "add --single-transaction, or GRANT LOCK TABLES; leave performance_schema out", "https://dev.mysql.com/doc/refman/8.4/en/mysqldump.html"),
        cause("\"SHOW VIEW\"", "SHOW GRANTS", "GRANT SHOW VIEW on the database", "https://dev.mysql.com/doc/refman/8.4/en/mysqldump.html"),
    ]),
    known(&["ER_VIEW_INVALID"], "", &[
        cause("\"'sys.\": the views of the server are of another release", "", "run mysql_upgrade, on 8.0 restart with --upgrade=FORCE; or leave sys out of the dump", "https://dev.mysql.com/doc/refman/8.4/en/sys-schema-usage.html"),
        cause("the view's definer was dropped or lacks rights", "SHOW CREATE VIEW name", "create it again with a DEFINER that exists", "https://dev.mysql.com/doc/refman/8.4/en/stored-objects-security.html"),
        cause("\"'mysql.user'\": a view since MariaDB 10.4", "", "do not UPDATE it: write ALTER USER name IDENTIFIED BY ...; if SELECT fails too, run mariadb-upgrade", "https://mariadb.com/kb/en/mysql-user-table/"),
    ]),
    known(&["ER_UNKNOWN_SYSTEM_VARIABLE"], "", &[
        cause("\"tx_isolation\", \"query_cache\": an old driver, MySQL 8", "", "upgrade the driver: Connector/J 8", "https://dev.mysql.com/doc/refman/8.4/en/added-deprecated-removed.html").seen_in(&["tx_read_only"]),
        cause("\"transaction_isolation\": MariaDB before 11.1", "", "upgrade the server, or take MariaDB's own driver", "https://mariadb.com/kb/en/server-system-variables/"),
        cause("\"GTID_PURGED\", \"MYSQLDUMP_TEMP_LOG_BIN\": a dump of MySQL", "", "dump with --set-gtid-purged=OFF, or delete these lines", "https://dev.mysql.com/doc/refman/8.4/en/mysqldump.html"),
    ]),
    known(&["ER_SP_DOES_NOT_EXIST"], "", &[
        cause("\"SAVEPOINT ... does not exist\": the transaction has ended", "", "CREATE and ALTER commit, a deadlock undoes: see what is stored; run migrations without a transaction",
            "https://dev.mysql.com/doc/refman/8.4/en/implicit-commit.html"),
        cause("\"BIN_TO_UUID\", \"UUID_TO_BIN\": MariaDB has none", "SELECT VERSION()", "use MySQL 8, or the release of the program that is for MariaDB", "https://dev.mysql.com/doc/refman/8.4/en/miscellaneous-functions.html"),
        cause("a space stands between the name and its (", "", "write COUNT(*) without a space", "https://dev.mysql.com/doc/refman/8.4/en/function-resolution.html"),
        cause("a dump without its functions", "SHOW FUNCTION STATUS", "dump with --routines", "https://dev.mysql.com/doc/refman/8.4/en/mysqldump.html"),
    ]),
    known(&["ER_CANNOT_USER"], "", &[
        cause("\"CREATE USER\": the user is there already", "SELECT user, host FROM mysql.user", "ALTER USER; after rows were deleted by hand FLUSH PRIVILEGES, then DROP USER", "https://dev.mysql.com/doc/refman/8.4/en/create-user.html"),
        cause("\"ALTER USER\", \"DROP USER\": there is no user for that host", "SELECT user, host FROM mysql.user", "name its host as well: 'name'@'%'", "https://dev.mysql.com/doc/refman/8.4/en/alter-user.html"),
    ]),
    known(&["ER_CANT_CREATE_USER_WITH_GRANT"], "", &[
        cause("since MySQL 8.0 GRANT makes no users", "", "CREATE USER first, then GRANT without IDENTIFIED BY", "https://dev.mysql.com/doc/refman/8.4/en/grant.html"),
    ]),
    known(&["ER_TABLESPACE_EXISTS"], "", &[
        cause("the file of a table that was dropped is left", "ls DATADIR/DATABASE/NAME.ibd", "move that file out of datadir, then create the table", "https://dev.mysql.com/doc/refman/8.4/en/innodb-troubleshooting-datadict.html"),
    ]),
    known(&["ER_TOO_BIG_ROWSIZE"], "", &[
        cause("many long VARCHARs in one table", "SHOW CREATE TABLE name", "turn some into TEXT, and take ROW_FORMAT=DYNAMIC", "https://dev.mysql.com/doc/refman/8.4/en/column-count-limit.html").seen_in(&["row size"]).perhaps(),
    ]),
    known(&["ER_LOCK_TABLE_FULL"], "", &[
        cause("one statement locks too many rows", "SELECT @@innodb_buffer_pool_size", "raise the buffer pool, or change some thousand rows at a time", INNODB),
    ]),
    known(&["ER_QUERY_INTERRUPTED"], "", &[
        cause("somebody or a time-out of the program sent KILL QUERY", "the program's statement time-out", "make the statement faster, or raise that time-out", "https://dev.mysql.com/doc/refman/8.4/en/kill.html").seen_in(&["cancelled due to timeout"]).perhaps(),
    ]),
    known(&["ER_PS_MANY_PARAM"], "", &[
        cause("one INSERT has too many rows", "", "send at most 65535 values at a time: fewer rows", "https://dev.mysql.com/doc/refman/8.4/en/mysql-stmt-prepare.html"),
    ]),
    known(&["ER_MAX_PREPARED_STMT_COUNT_REACHED"], "statements are never closed", &[
        cause("the program prepares, and does not close", "SHOW STATUS LIKE 'Prepared_stmt_count'", "close each; in Go interpolateParams=true spares them; or raise the limit", "https://dev.mysql.com/doc/refman/8.4/en/server-system-variables.html").seen_in(&["max_prepared_stmt_count"]).perhaps(),
    ]),
    known(&["ER_NEED_REPREPARE"], "", &[
        cause("the cache of tables is too small", "SHOW GLOBAL STATUS LIKE 'Opened_tables'", "raise table_definition_cache and table_open_cache", "https://dev.mysql.com/doc/refman/8.4/en/statement-caching.html").seen_in(&["re-prepared"]).perhaps(),
    ]),
    known(&["ER_CANT_CREATE_THREAD"], "", &[
        cause("\"errno 11\", \"errno: 11\": a limit of processes or memory", "systemctl show mariadb -p TasksMax", "raise TasksMax and ulimit -u, or lower max_connections", "https://dev.mysql.com/doc/refman/8.4/en/can-not-create-new-thread.html"),
    ]),
    known(&["ER_DATA_TOO_LONG"], "", &[
        cause("the value is longer than its column", "SHOW CREATE TABLE name", "shorten it, or widen the column: TEXT, BIGINT; a DOUBLE needs its digits", MODE),
    ]),
    known(&["WARN_DATA_TRUNCATED"], "", &[
        cause("the value is none of the ENUM, or has another type", "SHOW CREATE TABLE name", "send one that the column knows, or add it to the ENUM", MODE),
    ]),
    known(&["ER_UNKNOWN_TIME_ZONE"], "", &[
        cause("the server has no names of time zones yet", "SELECT COUNT(*) FROM mysql.time_zone_name", "mysql_tzinfo_to_sql /usr/share/zoneinfo | mysql mysql; or write '+00:00'", "https://dev.mysql.com/doc/refman/8.4/en/time-zone-support.html"),
    ]),
    known(&["ER_SECURE_TRANSPORT_REQUIRED"], "", &[
        cause("the client connects without TLS, as to Azure and RDS", "SELECT @@require_secure_transport", "--ssl-mode=REQUIRED; JDBC sslMode=REQUIRED; PDO MYSQL_ATTR_SSL_CA", "https://dev.mysql.com/doc/refman/8.4/en/using-encrypted-connections.html").seen_in(&["insecure connections", "insecure transport"]),
    ]),
    known(&["ER_CLIENT_INTERACTION_TIMEOUT"], "a pool hands out dead connections", &[
        cause("the connection was idle for longer than wait_timeout", "SELECT @@global.wait_timeout", "let the pool drop it earlier: HikariCP maxLifetime, SQLAlchemy pool_recycle, Go SetConnMaxLifetime", GONE).seen_in(&["because of inactivity"]),
    ]),
    known(&["ER_NON_DEFAULT_VALUE_FOR_GENERATED_COLUMN"], "", &[
        cause("a dump of MariaDB, or of an old mysqldump", "SHOW CREATE TABLE name", "dump with the mysqldump of the server that reads it, or with --complete-insert", "https://dev.mysql.com/doc/refman/8.4/en/create-table-generated-columns.html"),
    ]),
    known(&["ER_CANT_SET_GTID_PURGED_DUE_SETS_CONSTRAINTS", "ER_CANT_SET_GTID_PURGED_WHEN_GTID_EXECUTED_IS_NOT_EMPTY"], "", &[
        cause("a dump of another server with its GTIDs", "SELECT @@gtid_executed", "dump with --set-gtid-purged=OFF, or delete the SET @@GLOBAL.GTID_PURGED of the file", "https://dev.mysql.com/doc/refman/8.4/en/mysqldump.html").seen_in(&["at line"]).perhaps(),
    ]),
    known(&["ER_FK_NO_UNIQUE_INDEX_PARENT"], "", &[
        cause("MySQL 8.4 wants a unique key in the parent", "SHOW CREATE TABLE parent", "add it: ALTER TABLE parent ADD UNIQUE (column); until then restrict_fk_on_non_standard_key=OFF", KEYS),
    ]),
    known(&["ER_CHARACTER_SET_MISMATCH"], "", &[
        cause("\"regexp\": MySQL 8 compares no BINARY with text", "", "leave BINARY out, or CONVERT(x USING utf8mb4); upgrade the program", "https://dev.mysql.com/doc/refman/8.4/en/regexp.html"),
    ]),
    known(&["ER_TABLE_WITHOUT_PK"], "", &[
        cause("managed and clustered servers ask for it", "SELECT @@sql_require_primary_key", "add a primary key; for a migration SET SESSION sql_require_primary_key = 0, if you may", "https://dev.mysql.com/doc/refman/8.4/en/server-system-variables.html"),
    ]),
    known(&["ER_TABLE_EXISTS_ERROR", "ER_DB_CREATE_EXISTS", "ER_DUP_FIELDNAME", "ER_DUP_KEYNAME", "ER_CANT_DROP_FIELD_OR_KEY", "ER_BAD_TABLE_ERROR"], "", &[
        cause("a replica: \"Last_SQL_Error\"", "SHOW CREATE TABLE on both", "if the tables are equal, skip it: an empty transaction with its GTID; set super_read_only",
            "https://dev.mysql.com/doc/refman/8.4/en/replication-administration-skip.html").seen_in(REPLICA),
        cause("a migration broke off half-way, or ran before", "SHOW CREATE TABLE name", "if all that it makes is there, mark it as done; else take its steps back by hand, and run it again",
            "https://dev.mysql.com/doc/refman/8.4/en/implicit-commit.html").seen_in(&["exists (sql", "(connection: ", "migrate", "migration"]).perhaps(),
    ]),
    known(&["ER_WRONG_ARGUMENTS"], "", &[
        cause("\"mysqld_stmt_execute\": LIMIT ? got a DOUBLE", "", "node's mysql2 sends each number so: pass String(n), or take query() in place of execute()", "https://github.com/sidorares/node-mysql2/issues/1239").perhaps(),
    ]),
    known(&["CR_UNKNOWN_HOST"], "", &[
        cause("a service of Docker, from another network or the host", "docker network inspect", "put both into one network; from the host use 127.0.0.1 and the open port", CONNECT).seen_in(&["server host"]).perhaps(),
        cause("the name has a port or jdbc: in it", "", "give the host alone, and the port by itself", CONNECT),
    ]),
    known(&["ER_CANT_AGGREGATE_2COLLATIONS", "ER_CANT_AGGREGATE_3COLLATIONS", "ER_CANT_AGGREGATE_NCOLLATIONS"], "", &[
        cause("tables of different age have different collations", "SHOW TABLE STATUS", "ALTER TABLE name CONVERT TO CHARACTER SET utf8mb4 COLLATE that of the other; or COLLATE in the query",
            "https://dev.mysql.com/doc/refman/8.4/en/charset-collation-coercibility.html").seen_in(&["mix of collations"]).perhaps(),
    ]),
    known(&["ER_NOT_KEYFILE"], "", &[
        cause("\"#sql\": a temporary table, and tmpdir is full", "df -h of tmpdir", "nothing is to be repaired: make room in tmpdir, or let the query sort less", "https://dev.mysql.com/doc/refman/8.4/en/temporary-files.html"),
    ]),
    known(&["ER_TOO_MANY_KEYS"], "", &[
        cause("Sequelize: \"sequelize\"", "SHOW INDEX FROM name", "sync({ alter: true }) adds each unique index again: drop the doubles, and name the indexes", "https://dev.mysql.com/doc/refman/8.4/en/innodb-limits.html").perhaps(),
    ]),
    known(&["ER_CHECKREAD"], "", &[
        cause("MariaDB 11.6.2 and later check snapshots", "SELECT @@innodb_snapshot_isolation", "let the program repeat it; READ COMMITTED or innodb_snapshot_isolation=OFF allow lost updates", "https://mariadb.com/kb/en/innodb-system-variables/").seen_in(&["since last read"]).perhaps(),
    ]),
    known(&["ER_BAD_DB_ERROR", "ER_DBACCESS_DENIED_ERROR"], "", &[
        cause("in Docker: the volume was not empty", "SHOW DATABASES", "MYSQL_DATABASE counts only for an empty volume: CREATE DATABASE and GRANT by hand", "https://dev.mysql.com/doc/refman/8.4/en/creating-database.html").seen_in(&["@'%' to database"]).perhaps(),
        cause("\"when using LOCK TABLES\"", "", "add --single-transaction to mysqldump, or GRANT LOCK TABLES", "https://dev.mysql.com/doc/refman/8.4/en/mysqldump.html"),
    ]),
    known(&["ER_DISK_FULL", "ER_DISK_FULL_NOWAIT"], "", &[
        cause("\"disk is full\", \"disk full\"", "df -h of datadir and tmpdir", "make room; delete no file of datadir by hand: PURGE BINARY LOGS that no replica or backup needs", "https://dev.mysql.com/doc/refman/8.4/en/full-disk.html"),
    ]),
    known(&["ER_NO_DB_ERROR"], "", &[
        cause("\"at line\": the dump names no database", "", "name it: mysql NAME < dump.sql", "https://dev.mysql.com/doc/refman/8.4/en/reloading-sql-format-dumps.html"),
    ]),
    known(&["ER_UNKNOWN_ERROR"], "", &[
        cause("Vitess: \"is not serving\", \"no healthy tablet\"", "SHOW VITESS_TABLETS", "the shard has no primary, as in a failover: wait; if it stays, read the log of its vttablet", "https://github.com/vitessio/vitess/issues/12611"),
    ]),
    known(&["ER_INVALID_USE_OF_NULL"], "", &[
        cause("ALTER TABLE meets rows with NULL", "", "UPDATE those rows first, then make the column NOT NULL", "https://dev.mysql.com/doc/refman/8.4/en/alter-table.html").seen_in(&["invalid use of null"]).perhaps(),
    ]),
    known(&["ER_SLAVE_RLI_INIT_REPOSITORY"], "", &[
        cause("\"from the repository\": relay logs are gone or renamed", "SHOW REPLICA STATUS", "copy that output first; then RESET REPLICA, and start it from the place that it had executed", "https://dev.mysql.com/doc/refman/8.4/en/reset-replica.html"),
    ]),
];
