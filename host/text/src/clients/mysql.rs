//! MySQL and MariaDB: their servers, client libraries and drivers.

use derrno::{Domain, mysql};

use super::general::{self, *};
use crate::finding::Evidence;
use crate::form::{Sign::*, *};

pub(super) const SYSTEMS: &[System] = &[System {
    domains: &[Domain::MYSQL],
    words: &[
        "mysql*",
        "mariadb*",
        "pymysql*",
        "aiomysql*",
        "asyncmy*",
        "libmysql*",
        "innodb",
        "galera",
        "wsrep",
        "percona*",
        "proxysql",
        "maxscale",
        "tidb*",
        "tikv",
        "tiflash",
        "trilogy*",
        "xtrabackup*",
        "mariabackup*",
        "last_io_error",
        "last_sql_error",
    ],
    codes: &[
        // mysql: `ERROR 1213 (40001): Deadlock found`; Connector/Python: `InternalError: 1213 (40001): `; sqlx of Rust
        CodeForm::new(
            Domain::MYSQL,
            &[
                "error {number}",
                "operationalerror: {number}",
                "integrityerror: {number}",
                "programmingerror: {number}",
                "internalerror: {number}",
                "databaseerror: {number}",
                "dataerror: {number}",
                "returned from database: {number}",
            ],
            &[
                (&[Mentions(&["snowflake", "error: 00"])], NO), // `ProgrammingError: 001003 (42000): SQL compilation error`
                (&[Mentions(&["windows could not", "process terminated unexpectedly"])], NO), // of a service
                (&[Between(0, 999)], NO), // of the files: the errno in the text tells more
                (&[Between(1045, 1045), Later("could not be loaded")], NO),
                (&[Between(1000, 4001), Before(STATES)], SURE),
                // From here on MySQL and MariaDB mean different things, and the text behind it tells which.
                (&[Between(4002, 5999), Before(STATES)], LIKELY),
                (&[Before(STATES)], SURE),
                // The Go driver before 1.7: `Error 1040: Too many connections`
                (&[Between(1000, 1999), First, Before(&[": "])], POSSIBLE),
            ],
        ),
        // PyMySQL and mysqlclient, also through Django and SQLAlchemy: `(2006, 'MySQL server has gone away')`
        CodeForm::new(
            Domain::MYSQL,
            &[
                "operationalerror: ({number}",
                "integrityerror: ({number}",
                "programmingerror: ({number}",
                "internalerror: ({number}",
                "dataerror: ({number}",
                "operationalerror) ({number}",
                "integrityerror) ({number}",
                "programmingerror) ({number}",
                "internalerror) ({number}",
                "dataerror) ({number}",
            ],
            &[(&[Between(1000, 9999), Before(&[", '", ", \""])], SURE)],
        ),
        // PDO: `SQLSTATE[HY000] [2002] Connection refused`, `SQLSTATE[23000]: Integrity constraint violation: 1062 Duplicate
        // entry`; Hibernate: `SQL Error: 1205, SQLState: 40001`. The number says more than the state beside it.
        CodeForm::new(
            Domain::MYSQL,
            &[
                "(hy000/{number}",
                "(28000/{number}",
                "(42000/{number}",
                "(08004/{number}",
                "sqlstate[{*}] [{number}",
                "sqlstate[{*}]: {*}: {number}",
            ],
            // PHP has the number of another error for a plugin that it lacks.
            &[(&[Between(2054, 2054)], NO), (&[Between(1000, 5999)], SURE)],
        )
        .read_by(beside_a_state),
        CodeForm::new(
            Domain::MYSQL,
            &["sql error: {number}"],
            &[(&[Between(1000, 5999), Before(&[", sqlstate", ", SQLState"])], SURE)],
        )
        .read_by(beside_a_state),
        // InnoDB's log: `Operating system error number 28 in a file operation.`
        CodeForm::new(Domain::ERRNO, &["operating system error number {number}"], &[(&[], SURE)]),
        // mysqldump: `Got error: 1142: "SELECT command denied ...`, `Error 2013: Lost connection`; the log of a replica:
        // `Error_code: 1062`, `Last_SQL_Errno: 1062`; ProxySQL; Prisma; trilogy of Rails
        CodeForm::new(
            Domain::MYSQL,
            &[
                "mysqldump: got error: {number}",
                "mysqldump: error {number}",
                "mysqlcheck: got error: {number}",
                "mysqlimport: error: {number}",
                "error_code: my-00{number}",
                "error_code: {number}",
                "last_errno: {number}",
                "last_sql_errno: {number}",
                "last_io_errno: {number}",
                "error during query on ({*}): {number}",
                "myds:{*}) , {number}",
                "myds:{*}) : {number}",
                "failed to mysql_real_connect() on {*} , {number}",
                "raw query failed. code: `{number}",
                "database error code: {number}",
                "trilogy::protocolerror: {number}",
                "internal mariadb error code: {number}",
            ],
            &[(&[Between(1000, 6199)], SURE)],
        ),
        // The log of MySQL 8: `[ERROR] [MY-001045] [Server] Access denied`; from 10000 on its numbers are those of sentences
        CodeForm::new(Domain::MYSQL, &["[my-00{number}"], &[(&[Between(1000, 6199)], SURE)]),
        // DBeaver: `SQL Error [1045] [28000]: Access denied`; Druid: `errorCode 1045, state 28000`; Spring: `SQL state [HY000];
        // error code [3105]`; Flyway: `Error Code : 1064` below its SQL State
        CodeForm::new(
            Domain::MYSQL,
            &[
                "sql error [{number}",
                "errorcode {number}",
                "error code [{number}",
                "error code : {number}",
                "[failed sql: ({number}",
            ],
            &[
                (&[Mentions(&["ora-", "sqlserver", "db2"])], NO),
                (
                    &[
                        Between(1000, 6199),
                        Before(&["] [HY", "] [42", "] [23", "] [28", "] [08", "] [40", "] [22"]),
                    ],
                    SURE,
                ),
                (&[Between(1000, 6199), Before(&[", state", "]; ", ") "])], SURE),
                (&[Between(1000, 6199), Mentions(&["sql state"])], SURE),
            ],
        ),
        // HikariCP: `marked as broken because of SQLSTATE(08S01), ErrorCode(0)`: 08S01 is MySQL's, and 0 a link that broke
        CodeForm::new(
            Domain::MYSQL,
            &["sqlstate(08s01), errorcode({number}", "sql error: {number}, sqlstate: 08s01"],
            &[(&[], SURE)],
        )
        .read_by(broken),
        // mysql2 and mariadb of node: `errno: 1213, sqlState: '40001'`
        CodeForm::new(
            Domain::MYSQL,
            &[
                "errno: {number}",
                "error: (conn{*} no: {number}",
                "sqlerror: (conn{*} no: {number}",
                "(errno {number}) (sqlstate",
                "error code: {number}; sqlstate",
            ],
            &[(&[Between(1000, 5999), Mentions(&["sqlstate"])], SURE)],
        )
        .read_by(beside_a_state),
    ],
    texts: &[TextForm::new(&[], &[], "{text}", &[NUMBER, RAISED, OWN_WORDS, OF_ANY_PROGRAM, TEXT])],
    names: &[
        // `code: 'ER_LOCK_DEADLOCK', errno: 1213`
        NameForm::new(&[], Names::Prefixed(&["ER_", "CR_"]), Evidence::Name, &[OWN_NAME]),
        NameForm::new(&[], Names::Others, Evidence::Name, &[NAME]),
    ],
    messages: &[
        // Connector/J, mysql2 and mysql of node, the Go driver, Laravel
        own(
            mysql::CR_SERVER_LOST,
            &[
                "Communications link failure",
                "The last packet successfully received from the server was {n} milliseconds ago",
                "PROTOCOL_CONNECTION_LOST",
                "Connection lost: The server closed the connection",
                "[mysql] {place}: unexpected EOF",
                "[mysql] {place}: invalid connection",
                "mysql.connector.errors.ReadTimeoutError",
                "2055: Lost connection to MySQL server at '{host}', system error: {n}",
                "Lost connection to server during query",
                "Can not read response from server. Expected to read",
                "Timeout waiting for a response from the last query",
                "TRILOGY_CLOSED_CONNECTION",
                "Reading from the stream has failed",
                "(conn={n}) Socket error",
                "Error while sending QUERY packet",
                "Expected to read {n} header bytes but only received {n}",
                "unexpected end of stream, read {n} bytes from {n}",
                "expected to read 4 bytes, got {n} bytes at EOF",
            ],
        ),
        own(
            mysql::CR_CONN_HOST_ERROR,
            &[
                "The driver has not received any packets from the server",
                "Could not create connection to database server",
                "Unable to connect to any of the specified MySQL hosts",
                "Handshake inactivity timeout",
                ".MySqlException (0x80004005): Connect Timeout expired",
                "Socket fail to connect to",
            ],
        ),
        own(
            mysql::CR_SERVER_GONE_ERROR,
            &[
                "No operations allowed after connection closed",
                "Cannot enqueue {what} after fatal error",
                "Cannot enqueue {what} after invoking quit",
                "Can't add new command when connection is in closed state",
                ".InterfaceError: (0, '')",
                ".InterfaceError) (0, '')",
                "MySQL client is not connected",
                "MySQL Connection not available",
                "closed MySQL connection",
                "[mysql] {place}: closing bad idle connection: EOF",
                "Connection must be valid and open",
            ],
        ),
        own(
            mysql::CR_COMMANDS_OUT_OF_SYNC,
            &[
                "No statements may be issued when any streaming result sets are open",
                "Cannot execute queries while other unbuffered queries are active",
                "mysql.connector.errors.InternalError: Unread result found",
                "commands out of sync. You can't run this command now",
                "commands out of sync. Did you run multiple statements at once",
                "This MySqlConnection is already in use",
                "There is already an open DataReader associated with this Connection",
                "ResultsetRowsStreaming@{n} is still active",
                "This connection is still waiting for a result, try again once you have the result",
            ],
        ),
        own(
            mysql::ER_NET_PACKETS_OUT_OF_ORDER,
            &[
                "Packet sequence number wrong - got {n} expected {n}",
                "Packets out of order. Got: {n} Expected: {n}",
                "Packets out of order. Expected {n} received {n}",
                "Packet received out-of-order. Expected {n}; got {n}",
            ],
        ),
        own(
            mysql::CR_CONNECTION_ERROR,
            &[
                "mysqli_sql_exception: No such file or directory",
                "mysqli_sql_exception: Connection refused",
                "mysqli_sql_exception: Connection timed out",
                "mysqli_sql_exception: No connection could be made",
                "mysqli_sql_exception: php_network_getaddresses",
            ],
        ),
        own(
            mysql::ER_CLIENT_INTERACTION_TIMEOUT,
            &["The client was disconnected by the server because of inactivity"],
        ),
        with(mysql::ER_LOCK_WAIT_TIMEOUT, &[SYSTEMS_MESSAGE], &[": Lock wait timeout exceeded"]),
        own(mysql::ER_NET_PACKET_TOO_LARGE, &["Packet for query is too large"]),
        own(
            mysql::CR_AUTH_PLUGIN_ERR,
            &[
                "RSA public key is not available client side",
                "Public Key Retrieval is not allowed",
                "Retrieval of the RSA public key is not enabled for insecure connections",
                "specify the server's RSA public key with ServerRSAPublicKeyFile",
                "package is required for sha256_password or caching_sha2_password auth methods",
            ],
        ),
        own(
            mysql::CR_AUTH_PLUGIN_CANNOT_LOAD,
            &[
                "Plugin caching_sha2_password could not be loaded",
                "Unable to load authentication plugin '{name}'",
                "Authentication plugin '{name}' is not supported",
                "The server requested authentication method unknown to the client",
                "Server requests authentication using unknown plugin",
                "Unknown authentication plugin `",
                "this authentication plugin is not supported",
                "this user requires mysql native password authentication",
            ],
        ),
        own(mysql::CR_SERVER_LOST, &["Lost connection to server at 'handshake: "])
            .in_context(mysql::CONNECTING),
        with(mysql::CR_CONN_HOST_ERROR, &[NEVER_MADE], &[": Communications link failure"]),
        // The Go driver: its bare words, as an error that others have wrapped
        with(
            mysql::CR_SERVER_LOST,
            &[&[(&[Part, Named], SURE), (&[Part, Not(&OtherNamed)], POSSIBLE)]],
            &["invalid connection"],
        ),
        with(mysql::ER_BAD_NULL_ERROR, &[MESSAGE], &["Column '{name}' cannot be null"]),
        own(mysql::ER_ACCESS_DENIED_ERROR, &["Access denied for user ''@'{host}' (using password"]),
        own(
            mysql::ER_TOO_BIG_ROWSIZE,
            &["Row size too large (> {n})", "because after adding it, the row size is"],
        ),
        own(mysql::ER_CON_COUNT_ERROR, &["message from server: \"Too many connections"]),
        own(mysql::ER_SECURE_TRANSPORT_REQUIRED, &["server does not allow insecure connections"]),
        own(mysql::ER_DISK_FULL, &["Disk is full writing '"]),
        // The log of the server
        own(
            mysql::ER_TABLE_CORRUPT,
            &[
                "InnoDB: Database page corruption on disk or a failed",
                "InnoDB: Failed to read page {n} from file '{file}': Page read from tablespace is corrupted",
            ],
        ),
        own(
            mysql::ER_CANT_LOCK,
            &[
                "InnoDB: Unable to lock {file} error: {n}",
                "Check that you do not already have another mysqld process",
            ],
        ),
        own(mysql::ER_CANT_LOCK, &["[InnoDB] Unable to lock {file} error: {n}"]),
        own(
            mysql::ER_IPSOCK_ERROR,
            &[
                "Can't start server: Bind on TCP/IP port",
                "Do you already have another server running on port",
                "Do you already have another mysqld server running on port",
            ],
        ),
        own(
            mysql::ER_COL_COUNT_DOESNT_MATCH_PLEASE_UPDATE,
            &["Incorrect definition of table mysql.{name}: expected column"],
        ),
        own(mysql::ER_UNKNOWN_COM_ERROR, &["WSREP has not yet prepared node for application use"]),
        own(mysql::ER_QUERY_INTERRUPTED, &["Statement cancelled due to timeout or client request"]),
        own(
            mysql::ER_CANT_EXECUTE_IN_READ_ONLY_TRANSACTION,
            &["Connection is read-only. Queries leading to data modification are not allowed"],
        ),
        own(
            mysql::CR_SSL_CONNECTION_ERROR,
            &[
                "The host {host} does not support SSL connections",
                "Server does not support secure connection",
                "TLS requested but server does not support TLS",
            ],
        )
        .in_context(mysql::CONNECTING),
    ],
    variants: &[Variant {
        domain: Domain::MYSQL,
        context: mysql::CONNECTING,
        signs: &[Mentions(BEFORE_LOGIN)],
    }],
    ..general::SYSTEM
}];

const fn with(native: i32, rules: &'static [&'static [Rule]], texts: &'static [&'static str]) -> Messages {
    Messages::new(Domain::MYSQL, native, rules, texts)
}

const fn own(native: i32, texts: &'static [&'static str]) -> Messages {
    with(native, &[OWN_MESSAGE], texts)
}

/// A text of the server after the class that a driver raises, of which some are those of every database.
const RAISED: &[Rule] = &[(
    &[After(&[
        "java.sql.sqlexception: ",
        "java.sql.sqlsyntaxerrorexception: ",
        "java.sql.sqlintegrityconstraintviolationexception: ",
        "java.sql.sqlnontransientconnectionexception: ",
        "java.sql.batchupdateexception: ",
        "mysqldatatruncation: ",
        "mysqli_sql_exception: ",
        "mysql2::error: ",
        "mysqlexception: ",
        "mysqlexception (0x80004005): ",
        "wordpress database error ",
        "dbd::mysql::st execute failed: ",
    ])],
    SURE,
)];

/// Everyday words that are MySQL's all the same: by their number, a mapper's class, or their quotes.
#[rustfmt::skip]
const OWN_WORDS: &[Rule] = &[
    (&[OneWord], NO),
    (&[Numbered], SURE),
    (&[Named], NO),
    (&[Mentions(&["sqlite", "postgres", "mssql", "sqlserver", "clickhouse"])], NO),
    (&[Near(&["queryfailederror: ", "sequelizedatabaseerror: ", "(conn="]), PartBegins], LIKELY),
    (&[Near(&["error code: 1", "general error: 1", "(conn="]), Telling], LIKELY),
    (&[Is(&["unknown column '", "data too long for column '", "out of range value for column '",
        "access denied for user '", "duplicate key name '", "duplicate column name '", "unknown database '"])], LIKELY),
    (&[Mentions(&["value: '"]), Mentions(&[" at row "])], LIKELY),
];

/// Connector/J has one text for a link that broke and for one that was never made.
#[rustfmt::skip]
const NEVER_MADE: &[Rule] = &[
    (&[Mentions(&["successfully received"])], NO),
    (&[Mentions(&["connectexception", "unknownhostexception", "sslhandshakeexception", "connect timed out"])], SURE),
];

/// What fails in the handshake alone.
const BEFORE_LOGIN: &[&str] =
    &["when trying to connect", "-signed cert", "certificate verif", "ssl is required"];

/// What any program with commands says.
const OF_ANY_PROGRAM: &[Rule] = &[(&[Is(&["unknown command"]), Not(&Named)], POSSIBLE)];

/// How an SQLSTATE of these servers begins, in parentheses behind the number.
const STATES: &[&str] = &[
    " (HY", " (42", " (SR", " (SU", " (23", " (40", " (08", " (22", " (28", " (70", " (3D", " (0A", " (21",
    " (25", " (XA", " (24", " (20", " (44", " (45", " (01", " (02",
];

/// A number that stands beside its SQLSTATE, and says more than that.
fn beside_a_state(domain: Domain, number: i32) -> Option<(derrno::Code, Evidence)> {
    listed(domain, number).map(|(code, _)| (code, Evidence::ExtendedNumber))
}

/// Connector/J has no number for a link that broke.
fn broken(domain: Domain, number: i32) -> Option<(derrno::Code, Evidence)> {
    beside_a_state(domain, if number == 0 { mysql::CR_SERVER_LOST } else { number })
}
