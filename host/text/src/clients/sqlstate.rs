//! PostgreSQL and CockroachDB: the server, libpq, and the drivers.

use derrno::{Code, Domain, sqlstate};

use super::general::{self, *};
use crate::codes::{self, Client};
use crate::finding::Evidence;
use crate::form::{Sign::*, *};

pub(super) const SYSTEMS: &[System] = &[System {
    domains: &[Domain::SQLSTATE],
    words: &[
        "sqlstate",
        "postgres*",
        "psql",
        "psqlexception",
        "libpq",
        "psycopg*",
        "asyncpg*",
        "npgsql*",
        "postgrex*",
        "odyssey",
        "pgx",
        "pq:",
        "pg::*",
        "pgbouncer",
        "pg-protocol",
        "pg-pool",
        "supabase*",
        "cockroach*",
    ],
    codes: &[
        // A driver's error as an object: `code: '23505', severity: 'ERROR'`
        CodeForm::new(
            Domain::SQLSTATE,
            &["code={state}"],
            &[
                POOLERS,
                HOSTS,
                (&[Quoted, Named], SURE),
                (
                    &[
                        Quoted,
                        Mentions(&["severity", "routine:", "constraint:", "hint\":", "hint':", "hint: null"]),
                    ],
                    SURE,
                ),
            ],
        )
        .read_by(of_a_class),
        CodeForm::new(
            Domain::SQLSTATE,
            &[
                // Druid: `errorCode 0, state 53300`
                "errorcode 0, state={state}",
                // `SQLSTATE 40001`, `SQLSTATE[40001]`, `SQLState: 40001`
                "sqlstate={state}",
                "sql state={state}",
                "heartbeat action (error={state}", // Debezium
                // The log with %e: `40P01 ERROR:  deadlock detected`
                "{state} error:  ",
                "{state} fatal:  ",
                "{state} panic:  ",
                // psql when it is verbose: `ERROR:  40P01: deadlock detected`
                "error:  {state}:",
                "fatal:  {state}:",
                "panic:  {state}:",
                // Npgsql, whatever language follows: `PostgresException (0x80004005): 40001: ...`
                "postgresexception (0x80004005): {state}:",
                "postgresexception: {state}:",
                // The log as CSV, and as JSON
                ",error,{state},",
                ",fatal,{state},",
                ",panic,{state},",
                "state_code={state}",
                "sql_state_code={state}",           // CloudNativePG
                "raw query failed. code: `{state}", // Prisma
                "database error code: {state}",
                "sql error [{state}]: ", // DBeaver
                "error #{state} ",       // go-pg
                "fatal #{state} ",
            ],
            &[POOLERS, HOSTS, (&[Before(&["] [7] "])], NO), (&[Mentions(&["08s01"])], NO), (&[], SURE)],
        )
        .read_by(of_a_class),
        // PDO and libpq, for whatever fails before the login is done: the text behind it tells more.
        CodeForm::new(
            Domain::SQLSTATE,
            &["sqlstate[08006] [{number}] ", "connection to server at {*}, port {number} failed"],
            &[(&[], LIKELY)],
        )
        .read_by(|domain, _| Some((Code::new(domain, NOT_CONNECTED), Evidence::Status))),
        // Postgrex: `ERROR 42P01 (undefined_table) relation ...`; Odyssey: `(main) ERROR 57014 canceling statement`
        CodeForm::new(
            Domain::SQLSTATE,
            &[
                "error {state} (",
                "fatal {state} (",
                "errore {state} (",
                "erreur {state} (",
                "fehler {state} (",
                "(main) error {state} ",
            ],
            &[(&[Named], SURE), (&[], LIKELY)],
        )
        .read_by(of_a_class),
        // Its words alone: in its log, and as JDBC, lib/pq, sqlx, tokio-postgres and mappers hand them on
        CodeForm::new(
            Domain::SQLSTATE,
            &[
                "error:  {sentence}",
                "fatal:  {sentence}",
                "could not execute query: error: {sentence}",
                "panic:  {sentence}",
                "psqlexception: error: {sentence}",
                "redshiftexception: error: {sentence}",
                "pq: {sentence}",
                "error returned from database: {sentence}",
                "db error: error: {sentence}",
                "postgreserror: {sentence}",
                "queryfailederror: {sentence}",
                "sequelizedatabaseerror: {sentence}",
            ],
            &[(&[], LIKELY)],
        ),
        // Behind words that any program has: node-postgres, Django, SQLAlchemy, a log whose spaces were folded
        CodeForm::new(
            Domain::SQLSTATE,
            &[
                "error: {sentence}",
                "fatal: {sentence}",
                "programmingerror: {sentence}",
                "programmingerror) {sentence}",
                "operationalerror: {sentence}",
                "notsupportederror: {sentence}",
                "internalerror: {sentence}",
                "dataerror: {sentence}",
            ],
            SENTENCE,
        ),
    ],
    derived: |row| {
        codes::translations(row).iter().map(|text| (Client::POSTGRES, (*text).to_owned())).collect()
    },
    messages: &[
        // JDBC, Npgsql, Prisma: no connection was made
        own(
            NOT_CONNECTED,
            &[
                "Connection to {host} refused. Check that the hostname and port are correct",
                "Can't reach database server at",
                "Is the server running locally and accepting connections on",
                "connection to server on socket \"{path}\" failed: No such file or directory",
                "Is the server running on that host and accepting TCP/IP connections",
                "Is the server running on host",
                "There is an issue connecting with your hostname", // Rails
                "ENOTFOUND db.{project}.supabase.co",
                "translate host name \"db.{project}.supabase.co",
                "connect ENETUNREACH {address}:5432",
                "failed to connect to `{parameters}`: failed to receive message",
                "could not translate host name \"{password}@",
                "Couldn't connect to compute node", // Neon
                // libpq, before the login was done
                ", port {n} failed: server closed the connection unexpectedly",
                ", port {n} failed: could not receive data from server",
                ".ConnectionTimeout: connection timeout expired",
                ", port {n} failed: SSL SYSCALL error",
                ", port {n} failed: SSL error",
                ", port {n} failed: SSL connection has been closed unexpectedly",
            ],
        ),
        // Words that others have too
        with(
            NOT_CONNECTED,
            &[&[(&[Named], SURE), (&[AnyNamed], NO), (&[OtherNamed], NO), (&[Exact], LIKELY)]],
            &["could not connect to server: No such file or directory"],
        ),
        with(
            NOT_CONNECTED,
            &[MESSAGE_IF_NAMED],
            &[
                "could not connect to server: Connection refused",
                "could not connect to server: Connection timed out",
            ],
        ),
        with(
            NOT_CONNECTED,
            &[&[(&[Mentions(&["agroal", "hibernate", "hikari", "jdbc", "flyway"]), PartEnds], LIKELY)]],
            &["The connection attempt failed"],
        ),
        with(
            NOT_CONNECTED,
            &[&[(&[Mentions(&["no route to host", "network is unreachable"])], LIKELY)]],
            &["db.{project}.supabase.co"],
        ),
        // CockroachDB names this class also as the reason of a result in doubt.
        with(
            sqlstate::SERIALIZATION_FAILURE,
            &[&[(&[Mentions(&["ambiguous"])], NO), (&[], SURE)]],
            &["TransactionRetryWithProtoRefreshError"],
        ),
        // The connection broke.
        with(
            sqlstate::CONNECTION_FAILURE,
            &[MESSAGE_IF_NAMED],
            &[
                "An I/O error occurred while sending to the backend",
                "Exception while reading from stream",
                "the connection is lost",
                "could not receive data from server",
                "could not send data to server",
                "Exception while writing to stream",
            ],
        ),
        with(
            sqlstate::CONNECTION_FAILURE,
            &[OWN_MESSAGE],
            &["P1017: Server has closed the connection", "Server has closed the connection.{more}P1017"],
        ),
        with(
            sqlstate::CONNECTION_DOES_NOT_EXIST,
            &[MESSAGE_IF_NAMED],
            &[
                "General error: 7 no connection to the server",
                "This connection has been closed",
                ".InterfaceError: connection already closed",
                ".InterfaceError: cursor already closed",
                ".InterfaceError: connection is closed",
                ".OperationalError: the connection is closed",
            ],
        ),
        // Two tasks use one connection at a time.
        own(
            sqlstate::OBJECT_NOT_IN_PREREQUISITE_STATE,
            &[
                "This session is provisioning a new connection; concurrent operations",
                "cannot perform operation: another operation is in progress", // asyncpg
                "A command is already in progress",                           // Npgsql
                "another command is already in progress",
            ],
        ),
        own(
            sqlstate::CONNECTION_DOES_NOT_EXIST,
            &["connection was closed in the middle of operation", "PQsocket() can't get socket descriptor"],
        ),
        // pgx
        own(sqlstate::OBJECT_NOT_IN_PREREQUISITE_STATE, &[": conn busy"]),
        with(
            sqlstate::CONNECTION_DOES_NOT_EXIST,
            &[&[(&[Mentions(&["pgx", "cached statement"])], SURE)]],
            &["conn closed"],
        ),
        own(sqlstate::IN_FAILED_SQL_TRANSACTION, &["commit unexpectedly resulted in rollback"])
            .in_context(sqlstate::AT_COMMIT),
        own(
            sqlstate::IN_FAILED_SQL_TRANSACTION,
            &[
                "Can't reconnect until invalid transaction is rolled back",
                "pq: Could not complete operation in a failed transaction",
                "This Session's transaction has been rolled back due to a previous exception",
                "You can't execute queries until the end of the 'atomic' block",
            ],
        ),
        own(sqlstate::FEATURE_NOT_SUPPORTED, &["cached statement plan is invalid due to a database schema"]),
        // A pooler between, two threads on one connection, or a stranger at the port
        own(
            sqlstate::PROTOCOL_VIOLATION,
            &[
                "unexpected Parse response",
                "unexpected DataRow in simple query execution",
                "bind message has {n} parameter formats but",
                "PGRES_TUPLES_OK and no message from the libpq",
                "Received backend message {name} while expecting", // Npgsql
                "Received unexpected backend message",
                ".NpgsqlException (0x80004005): Unknown message code",
                "invalid length of startup packet",
                "unsupported startup parameter",
                "unsupported frontend protocol",
                // libpq
                "lost synchronization with server: got message type",
                "received invalid response to SSL negotiation",
                "expected authentication request from server, but received",
            ],
        ),
        own(sqlstate::PROTOCOL_VIOLATION, &["bind message supplies {n} parameters, but prepared statement"])
            .in_context(sqlstate::AS_ERROR),
        own(sqlstate::CHARACTER_NOT_IN_REPERTOIRE, &["cannot contain NUL (0x00)"]), // psycopg
        // What the protocol and the drivers cannot carry
        own(
            sqlstate::PROGRAM_LIMIT_EXCEEDED,
            &[
                "Tried to send an out-of-range integer as a 2-byte value",
                "the number of query arguments cannot exceed",
                "extended protocol limited to 65535 parameters",
                "PreparedStatement can have at most",
                "too many bind variables in prepared statement",
                "PostgreSQL only supports 65535 parameters",
                "MAX_PARAMETERS_EXCEEDED",
                "number of parameters must be between 0 and 65535",
                "index row size {n} exceeds",
                "database is not accepting commands to avoid wraparound",
                "database is not accepting commands that assign",
            ],
        ),
        own(sqlstate::DATATYPE_MISMATCH, &["Cannot write DateTime with Kind=", "can't adapt type '"]),
        // Prisma
        own(sqlstate::INVALID_SCHEMA_NAME, &["schema \"{name}\" does not exist"]),
        own(sqlstate::INVALID_CATALOG_NAME, &["database \"{name}\" does not exist"]),
        own(
            sqlstate::UNDEFINED_OBJECT,
            &["type \"{name}\" does not exist", "extension \"{name}\" does not exist"],
        ),
        own(sqlstate::UNDEFINED_TABLE, &["The table `{name}` does not exist in the current database"]),
        own(sqlstate::UNDEFINED_COLUMN, &["The column `{name}` does not exist in the current database"]),
        own(sqlstate::INVALID_CATALOG_NAME, &["Database `{name}` does not exist"]),
        own(sqlstate::INSUFFICIENT_PRIVILEGE, &["was denied access on the database `"]),
        own(
            sqlstate::FOREIGN_KEY_VIOLATION,
            &["Foreign key constraint failed on the field", "Foreign key constraint violated"],
        ),
        own(
            sqlstate::NO_DATA_FOUND,
            &[
                "An operation failed because it depends on one or more records that were required but not found",
            ],
        ),
        own(sqlstate::TRANSACTION_TIMEOUT, &["Transaction API error: Transaction {ended}"]),
        own(sqlstate::INVALID_CATALOG_NAME, &["ActiveRecord::NoDatabaseError"]),
        // PgBouncer
        own(
            sqlstate::INVALID_AUTHORIZATION_SPECIFICATION,
            &["server login failed: FATAL", "ERROR no such user", "pooler error: SASL authentication failed"],
        ),
        own(
            sqlstate::CONNECTION_FAILURE,
            &[
                "server conn crashed?",
                "client unexpected eof",
                // sqlx, Ecto, libpq, Supavisor, Prisma, the server's log
                "expected to read 5 bytes, got {n} bytes at EOF",
                "(DBConnection.ConnectionError) tcp recv: closed",
                "(DBConnection.ConnectionError) ssl recv: closed",
                "DBConnection.ConnectionError: {transport} recv: closed",
                "PQconsumeInput()",
                "SSL error: decryption failed or bad record mac",
                "server closed the connection unexpectedly",
                "SSL SYSCALL error: EOF detected",
                "SSL connection has been closed unexpectedly",
                "unexpected EOF on client connection with an open transaction",
                "Connection terminated unexpectedly", // node-postgres
                ":shutdown, :db_termination",
                "DbHandler exited",
                "PostgreSQL connection: Error {x} kind: Closed",
                "PostgreSQL connection: Error {x} kind: Io",
                "kind: Closed, cause: None",
                "Client has encountered a connection error and is not queryable",
                "could not receive data from client: {cause}",
                "could not send data to client: {cause}",
                "could not connect to the primary server: {cause}",
            ],
        ),
        own(
            sqlstate::INVALID_CATALOG_NAME,
            &[
                "ERROR:  no such database: ",
                "pooler error: no such database: ",
                "because: no such database: ",
            ],
        ),
        // Mappers of objects
        own(
            sqlstate::CONNECTION_DOES_NOT_EXIST,
            &[
                "django.db.utils.InterfaceError: connection already closed",
                "django.db.utils.OperationalError: the connection is closed",
            ],
        ),
        own(sqlstate::UNIQUE_VIOLATION, &["\" (unique_constraint)", "SequelizeUniqueConstraintError"]),
        own(
            sqlstate::FOREIGN_KEY_VIOLATION,
            &["\" (foreign_key_constraint)", "SequelizeForeignKeyConstraintError"],
        ),
        own(
            sqlstate::SERIALIZATION_FAILURE,
            &[
                "Transaction failed due to a write conflict or a deadlock. Please retry",
                "Serializable isolation violation on table", // Redshift
            ],
        ),
        own(sqlstate::INTERNAL_ERROR, &["PG::InternalError: "]),
        own(sqlstate::SQLSERVER_REJECTED_ESTABLISHMENT_OF_SQLCONNECTION, &["server refused TLS connection"]),
        // Replication, as Debezium needs it
        own(
            sqlstate::OBJECT_NOT_IN_PREREQUISITE_STATE,
            &["logical decoding requires wal_level", "wal_level property must be 'logical'"],
        ),
        own(sqlstate::INSUFFICIENT_PRIVILEGE, &["must be superuser or replication role"]),
        own(
            sqlstate::DUPLICATE_OBJECT,
            &[
                "replication slot \"{name}\" already exists",
                "constraint \"{name}\" for relation \"{table}\" already exists",
            ],
        ),
        // A pool without a free connection: nothing was sent
        own(
            NOT_CONNECTED,
            &[
                "Connection is not available, request timed out after", // HikariCP
                "couldn't get a connection after",                      // psycopg_pool
                "failed: timeout expired",                              // libpq
                "Connection terminated due to connection timeout",      // node-postgres
                ".PSQLException: The connection attempt failed",
                ".PSQLException: Connection attempt timed out",
                "Timeout during connection attempt", // Npgsql
                "request was dropped from queue after",
                "Could not create PG connection",
                "{path}NpgsqlException (0x80004005): Failed to connect to",
                "NeonDbError: Error connecting to database",
                "query_wait_timeout",                                        // PgBouncer
                "QueuePool limit of size {n} overflow {n} reached",          // SQLAlchemy
                "Timeout acquiring a connection. The pool is probably full", // knex
                "Timed out fetching a new connection from the connection pool", // Prisma
                "The connection pool has been exhausted",                    // Npgsql
                "could not obtain a connection from the pool within",        // Rails
                "timeout exceeded when trying to connect",                   // node-postgres
                ".PoolError: connection pool exhausted",
                "wait millis {n}, active {n}, maxActive",
                "Acquisition timeout while waiting for new connection",
                "Sorry, acquisition timeout!",
                "connection not available because of disconnection",
                "SequelizeConnectionAcquireTimeoutError",
                "pool timed out while waiting for an open connection", // sqlx
                "Unable to start a transaction in the given time",     // Prisma
                "Unable to check out process from the pool due to timeout", // Supavisor
                "(ECHECKOUTTIMEOUT) unable to check out connection from the pool",
                "server login has been failing", // PgBouncer
                "closing because: connect failed",
                "pgbouncer cannot connect to server",
            ],
        ),
        // PostgreSQL's own sentences, whoever wraps them
        own(
            sqlstate::INVALID_AUTHORIZATION_SPECIFICATION,
            &[
                "no pg_hba.conf entry for",
                "Peer authentication failed for user",
                "Ident authentication failed for user",
                "(ENOTFOUND) tenant/user",
                "PAM authentication failed for user",
                "IAM {user} authentication failed for user",
                "RDS Proxy requires TLS",
                "connection is insecure (try using",
                "Endpoint ID is not specified",
                "Circuit breaker open: Too many authentication errors",
                "Tenant or user not found",
            ],
        ),
        own(
            sqlstate::INVALID_PASSWORD,
            &[
                "password authentication failed for user",
                "SASL: SCRAM-SERVER-FIRST-MESSAGE: client password must be a",
                "SCRAM-SERVER-FINAL-MESSAGE: server signature is missing",
                "invalid SCRAM server-final-message received from server",
                "The server requested SCRAM-based authentication, but",
                "The server requested password-based authentication, but no password was provided",
                "FATAL:  SASL authentication failed",
                "FATAL: SASL authentication failed",
                "fe_sendauth: no password supplied",
                "issue connecting to your database with your username/password",
                "Authentication failed against database server",
            ],
        ),
        own(
            sqlstate::SQLSERVER_REJECTED_ESTABLISHMENT_OF_SQLCONNECTION,
            &[
                "The server does not support SSL",
                "pq: unknown authentication response: {n}",
                "TLS handshake: server does not support TLS",
                "No SSL enabled connection from this host is configured",
                "server does not support SSL, but SSL was required",
                "The authentication type {n} is not supported",
                "SCRAM authentication requires libpq version 10 or above",
                "authentication method {n} not supported",
                "none of the server's SASL authentication mechanisms are supported",
            ],
        ),
        own(
            sqlstate::TOO_MANY_CONNECTIONS,
            &[
                "sorry, too many clients already",
                "remaining connection slots are reserved for",
                "max clients reached - in Session mode", // Supabase's pooler
                "max clients reached in session mode",
                "Max client connections reached",
                "no more connections allowed (max_client_conn)", // PgBouncer
            ],
        ),
        own(
            sqlstate::INSUFFICIENT_PRIVILEGE,
            &[
                "permission denied for table",
                "permission denied for relation",
                "permission denied for schema",
                "permission denied for database",
                "permission denied for sequence",
                "permission denied for function",
                "permission denied for view",
                "permission denied to create",
                "must be owner of {name}",
            ],
        ),
        own(
            sqlstate::DISK_FULL,
            &[
                "could not resize shared memory segment",
                "could not extend file",
                "could not write to file \"pg_wal/{file}\": No space left on device",
            ],
        ),
        own(
            sqlstate::UNDEFINED_FILE,
            &[
                "could not open directory \"pg_{name}\": No such file or directory",
                "could not access file \"{file}\": No such file or directory",
                "could not open extension control file",
            ],
        ),
        own(
            sqlstate::DATA_CORRUPTED,
            &[
                "invalid page in block {n} of relation",
                "could not read block {n} in file",
                "missing chunk number {n} for toast value",
                "could not locate a valid checkpoint record",
                "from before relfrozenxid",
                "from before relminmxid",
                "has not been created yet -- apparent wraparound",
                "invalid primary checkpoint record",
            ],
        ),
        own(
            sqlstate::INVALID_PARAMETER_VALUE,
            &[
                "is not a valid data directory",
                "database files are incompatible with server",
                "The data directory was initialized by PostgreSQL version",
            ],
        ),
        own(
            sqlstate::OBJECT_NOT_IN_PREREQUISITE_STATE,
            &[
                "data directory \"{path}\" has wrong ownership",
                "data directory \"{path}\" has invalid permissions",
            ],
        ),
        with(
            sqlstate::UNDEFINED_TABLE,
            &[&[SKIPPED, (&[], LIKELY)]],
            &["relation \"{name}\" does not exist"],
        ),
        // What the server says of a statement, by itself or, where others say it too, after a severity
        own(
            sqlstate::UNDEFINED_COLUMN,
            &["column \"{name}\" does not exist", "column \"{name}\" of relation \"{table}\" does not exist"],
        ),
        own(sqlstate::SYNTAX_ERROR, &["syntax error at or near \""]),
        own(sqlstate::INVALID_AUTHORIZATION_SPECIFICATION, &["role \"{name}\" does not exist"]),
        // A login says FATAL.
        own(sqlstate::UNDEFINED_OBJECT, &["ERROR:  role \"{name}\" does not exist"]),
        // Of a DROP
        with(
            sqlstate::UNDEFINED_TABLE,
            &[&[SKIPPED, (&[Named], SURE), (&[After(&["error: ", "error:  "])], LIKELY)]],
            &["table \"{name}\" does not exist", "view \"{name}\" does not exist"],
        ),
        with(sqlstate::UNDEFINED_COLUMN, &[WRAPPED, MESSAGE], &["column {table}.{name} does not exist"]),
        with(sqlstate::DEADLOCK_DETECTED, &[AS_OF_NODE], &["deadlock detected"]),
        with(sqlstate::NUMERIC_VALUE_OUT_OF_RANGE, &[AS_OF_NODE], &["integer out of range"]),
        own(sqlstate::DUPLICATE_TABLE, &["relation \"{name}\" already exists"]),
        with(
            sqlstate::NUMERIC_VALUE_OUT_OF_RANGE,
            &[WRAPPED],
            &["numeric field overflow", "value \"{n}\" is out of range for type {type}"],
        ),
        own(sqlstate::AMBIGUOUS_COLUMN, &["column reference \"{name}\" is ambiguous"]),
        own(
            sqlstate::GROUPING_ERROR,
            &["must appear in the GROUP BY clause or be used in an aggregate function"],
        ),
        says(sqlstate::UNDEFINED_FUNCTION, &["function {name} does not exist"]),
        with(sqlstate::UNDEFINED_FUNCTION, &[WRAPPED], &["function {name}) does not exist"]),
        own(
            sqlstate::UNDEFINED_FUNCTION,
            &[
                "operator does not exist: {types}",
                "No function matches the given name and argument types",
                "No operator matches the given name and argument type",
            ],
        ),
        says(
            sqlstate::UNDEFINED_OBJECT,
            &[
                "constraint \"{name}\" of relation \"{table}\" does not exist",
                "replication slot \"{name}\" does not exist",
            ],
        ),
        own(
            sqlstate::UNDEFINED_OBJECT,
            &[
                "unrecognized configuration parameter \"{name}\"",
                "has no default operator class for access method",
                "does not exist for access method",
            ],
        ),
        own(sqlstate::INVALID_CURSOR_NAME, &["cursor \"{name}\" does not exist"]),
        own(sqlstate::UNDEFINED_TABLE, &["FROM-clause entry for table"]),
        // pgvector
        own(sqlstate::DATA_EXCEPTION, &["expected {n} dimensions, not {n}", "different vector dimensions"]),
        own(sqlstate::PROGRAM_LIMIT_EXCEEDED, &["column cannot have more than {n} dimensions for"]),
        says(
            sqlstate::SYNTAX_ERROR,
            &[
                "syntax error at end of input",
                "subquery in FROM must have an alias",
                "INSERT has more expressions than target columns",
            ],
        ),
        own(
            sqlstate::DATATYPE_MISMATCH,
            &[
                "structure of query does not match function result type",
                "is of type {type} but expression is of type",
            ],
        ),
        own(
            sqlstate::INVALID_COLUMN_REFERENCE,
            &["there is no unique or exclusion constraint matching the ON CONFLICT specification"],
        ),
        own(sqlstate::INDETERMINATE_DATATYPE, &["could not determine data type of parameter $"]),
        says(sqlstate::UNDEFINED_PARAMETER, &["there is no parameter $"]),
        says(sqlstate::CANNOT_COERCE, &["cannot cast type {type} to "]),
        own(
            sqlstate::CARDINALITY_VIOLATION,
            &[
                "command cannot affect row a second time",
                "more than one row returned by a subquery used as an expression",
            ],
        ),
        own(sqlstate::CHARACTER_NOT_IN_REPERTOIRE, &["invalid byte sequence for encoding \""]),
        own(
            sqlstate::UNTRANSLATABLE_CHARACTER,
            &["unsupported Unicode escape sequence", "character with byte sequence {bytes} in encoding"],
        ),
        own(
            sqlstate::INVALID_TEXT_REPRESENTATION,
            &[
                "invalid input syntax for type {type}",
                "invalid input syntax for integer: ",
                "invalid input syntax for uuid: ",
                "Inconsistent column data: Error creating UUID",
                "malformed array literal: ",
                "invalid input value for enum ",
            ],
        ),
        says(sqlstate::DATETIME_FIELD_OVERFLOW, &["date/time field value out of range"]),
        says(sqlstate::INVALID_REGULAR_EXPRESSION, &["invalid regular expression: "]),
        own(
            sqlstate::NOT_NULL_VIOLATION,
            &[
                "Null constraint violation on the",
                "null value in column \"{name}\" violates not-null constraint",
                "column \"{name}\" of relation \"{table}\" contains null values",
            ],
        ),
        own(sqlstate::GENERATED_ALWAYS, &["cannot insert a non-DEFAULT value into column \""]),
        says(sqlstate::DUPLICATE_DATABASE, &["database \"{name}\" already exists"]),
        own(sqlstate::DUPLICATE_COLUMN, &["column \"{name}\" of relation \"{table}\" already exists"]),
        says(sqlstate::DUPLICATE_SCHEMA, &["schema \"{name}\" already exists"]),
        with(
            sqlstate::DUPLICATE_OBJECT,
            &[WRAPPED, MESSAGE],
            &[
                "type \"{name}\" already exists",
                "extension \"{name}\" already exists",
                "role \"{name}\" already exists",
            ],
        ),
        own(
            sqlstate::OBJECT_IN_USE,
            &["is being accessed by other users", "because it has pending trigger events"],
        ),
        own(
            sqlstate::FEATURE_NOT_SUPPORTED,
            &["extension \"{name}\" is not available", "is not allow-listed for"],
        ),
        says(sqlstate::INSUFFICIENT_PRIVILEGE, &["must be superuser to "]),
        says(sqlstate::SERIALIZATION_FAILURE, &["terminating connection due to conflict with recovery"]),
        // The server's own log
        own(
            sqlstate::CANNOT_CONNECT_NOW,
            &[
                "the database system is not yet accepting connections",
                "the database system is shutting down",
                "the database system is in recovery mode",
            ],
        ),
        own(
            sqlstate::CRASH_SHUTDOWN,
            &[
                "process (PID {n}) was terminated by signal",
                "server process (PID {n}) was terminated by exception",
            ],
        ),
        says(sqlstate::INVALID_AUTHORIZATION_SPECIFICATION, &["pg_hba.conf rejects connection for host"]),
        says(
            sqlstate::CONFIG_FILE_ERROR,
            &[
                "has group or world access",
                "could not load server certificate file",
                "could not access private key file",
                "configuration file \"{file}\" contains errors",
            ],
        ),
        says(
            sqlstate::OUT_OF_MEMORY,
            &[
                "out of shared memory",
                "could not create shared memory segment",
                "could not map anonymous shared memory",
            ],
        ),
        says(
            sqlstate::INVALID_PARAMETER_VALUE,
            &[
                "invalid value for parameter \"{name}\"",
                "hot standby is not possible because",
                "recovery aborted because of insufficient parameter settings",
                "new encoding ({name}) is incompatible with the encoding of the template",
            ],
        ),
        own(
            sqlstate::OBJECT_NOT_IN_PREREQUISITE_STATE,
            &["must be loaded via shared_preload_libraries", "prepared transactions are disabled"],
        ),
        says(sqlstate::OBJECT_IN_USE, &["replication slot \"{name}\" is active for PID"]),
        says(sqlstate::INSUFFICIENT_PRIVILEGE, &["new row violates row-level security policy for table"]),
        says(
            sqlstate::DATA_CORRUPTED,
            &[
                "unexpected chunk number {n}",
                "missing chunk number {n}",
                "could not access status of transaction",
            ],
        ),
        own(
            sqlstate::SYNTAX_ERROR,
            &["unterminated quoted string at or near", "dollar-quoted string at or near"],
        ),
        says(sqlstate::CHECK_VIOLATION, &["no partition of relation \"{name}\" found for row"]),
        says(
            sqlstate::INVALID_FOREIGN_KEY,
            &["there is no unique constraint matching given keys for referenced table"],
        ),
        says(sqlstate::UNDEFINED_FUNCTION, &["could not find function \"{name}\" in file"]),
        // What a call of the system says to the server
        with(sqlstate::DISK_FULL, &[FILE_ACCESS], &["No space left on device"]),
        with(
            sqlstate::INSUFFICIENT_PRIVILEGE,
            &[FILE_ACCESS],
            &["Permission denied", "Operation not permitted"],
        ),
        with(sqlstate::UNDEFINED_FILE, &[FILE_ACCESS], &["No such file or directory"]),
        with(sqlstate::IO_ERROR, &[FILE_ACCESS], &["Input/output error"]),
        with(sqlstate::OUT_OF_MEMORY, &[SERVERS], &["out of memory"]),
        own(sqlstate::OUT_OF_MEMORY, &["memory budget exceeded: {n} bytes requested"]), // CockroachDB
        says(sqlstate::STATEMENT_TOO_COMPLEX, &["stack depth limit exceeded"]),
        says(sqlstate::UNDEFINED_FILE, &["requested WAL segment {name} has already been removed"]),
        says(
            sqlstate::INTERNAL_ERROR,
            &["cache lookup failed for ", "tuple concurrently updated", "invalid memory alloc request size"],
        ),
        with(
            sqlstate::STRING_DATA_RIGHT_TRUNCATION,
            &[general::MESSAGE],
            &["The provided value for the column is too long for the column's type"], // Prisma
        ),
        own(sqlstate::LOCK_FILE_EXISTS, &["lock file \"{file}\" already exists", "bogus data in lock file"]),
        own(sqlstate::UNIQUE_VIOLATION, &["Unique constraint failed on the"]), // Prisma
        // lib/pq
        with(NOT_CONNECTED, &[OWN_MESSAGE], &["pq: SSL is not enabled on the server"]),
        // libpq over TLS, fe-secure-openssl.c
        with(
            sqlstate::CONNECTION_FAILURE,
            &[&[(&[Named], SURE), (&[Mentions(&["operationalerror", "consuming input failed"])], SURE)]],
            &[
                "SSL error: {cause}",
                "SSL SYSCALL error: {cause}",
                "SSL connection has been closed unexpectedly",
            ],
        ),
    ],
    texts: &[TextForm::new(&[], &[], "{text}", &[PREFIXED, MESSAGE])],
    variants: &[
        variant(0, &[OF_PGBOUNCER]), // Its ERROR closes the connection, and is of no foreign server.
        variant(sqlstate::AS_FATAL, &[Mentions(&["fatal:  ", "severity: \"fatal\"", "severity: 'fatal'"])]),
        variant(
            sqlstate::AS_WARNING,
            &[Mentions(&["warning:  ", "severity: \"warning\"", "severity: 'warning'"])],
        ),
        variant(sqlstate::AS_ERROR, &[Mentions(&["error:  ", "severity: \"error\"", "severity: 'error'"])]),
    ],
    names: &[
        NameForm::new(&[Domain::SQLSTATE], Names::Classes, Evidence::Class, &[EXCEPTION]),
        NameForm::new(&[Domain::SQLSTATE], Names::Prefixed(&["ERRCODE_"]), Evidence::Name, &[OWN_NAME]),
    ],
    ..general::SYSTEM
}];

/// PgBouncer sends all that it says itself with the state of a broken protocol: its text tells more.
const POOLERS: Rule =
    (&[Between(sqlstate::PROTOCOL_VIOLATION, sqlstate::PROTOCOL_VIOLATION), OF_PGBOUNCER], NO);
const OF_PGBOUNCER: Sign = Mentions(&[
    "pgbouncer cannot connect",
    "no more connections allowed",
    "query_wait_timeout",
    "server login",
    "server conn crashed",
    "no such database",
    "no such user",
]);

/// Supabase's pooler and Neon's proxy send what they say themselves as an internal error.
#[rustfmt::skip]
const HOSTS: Rule = (&[Between(sqlstate::INTERNAL_ERROR, sqlstate::INTERNAL_ERROR), Mentions(&[
    "tenant or user", "tenant/user", "max client", "to check out", "circuit breaker", "db_termination", "dbhandler",
    "endpoint id", "endpoint has", "compute node", "upgrade your plan", "is insecure", "password authentication",
])], NO);

/// With IF EXISTS or IF NOT EXISTS it is no error.
const SKIPPED: Rule = (&[Before(&[", skipping"])], NO);

const NOT_CONNECTED: i32 = sqlstate::SQLCLIENT_UNABLE_TO_ESTABLISH_SQLCONNECTION;

/// A sentence of the server counts beside words of SQL, unless a shell or a language says it too.
#[rustfmt::skip]
const SENTENCE: &[Rule] = &[
    SKIPPED,
    (&[Mentions(&["sqlite", "mysql", "duckdb", "is not a function", "permission denied", "out of memory",
        "too many arguments", "assertion failed", " requires a", "missing name", "invalid query", "division by zero"])], NO),
    (&[Named], LIKELY),
    (&[Mentions(&["django.db", "column \"", "relation \"", " table \"", "constraint", "transaction", "select ", "jsonb",
        "prepared statement", "cannot extract elements", "enum type", "database \"", "schema \"", "role \"", "a column", "view \"",
        "index \"", "sequence \"", "trigger \"", "subquery", "aggregate function", "window function", "order by", "group by",
        "partitioned", "materialized view", "on conflict", "line 1: ", "detail: ", "sql state", "union query", "cannot be matched",
        "must be type ", "marked immutable", "operator for type", "result data", "trigger procedure", "expected column",
        "target columns", "set-returning", "existing function", "open database", "no schema has", "cannot cast type"])], LIKELY),
];

const fn with(native: i32, rules: &'static [&'static [Rule]], texts: &'static [&'static str]) -> Messages {
    Messages::new(Domain::SQLSTATE, native, rules, texts)
}

const fn own(native: i32, texts: &'static [&'static str]) -> Messages {
    with(native, &[&[SKIPPED, (&[Named], SURE), (&[], LIKELY)]], texts)
}

const fn says(native: i32, texts: &'static [&'static str]) -> Messages {
    with(native, &[MESSAGE], texts)
}

/// The severity says what else is lost, where it is surely the server's: with two spaces, or as a field.
const fn variant(context: u16, signs: &'static [Sign]) -> Variant {
    Variant { domain: Domain::SQLSTATE, context, signs }
}

/// As the server writes them, with two spaces.
const SEVERITIES: &[&str] = &[
    "error:  ",
    "fatal:  ",
    "panic:  ",
    "fehler:  ",
    "panik:  ",
    "erreur:  ",
    "错误:  ",
    "致命错误:  ",
    "ОШИБКА:  ",
    "ВАЖНО:  ",
];

/// Any database may print the words of PostgreSQL: they count beside a name of it, or after a severity.
const MESSAGE: &[Rule] = &[
    SKIPPED,
    (&[OneWord], NO),
    (&[Named, Part], SURE),
    (&[Named, After(SEVERITIES)], SURE),
    (&[After(SEVERITIES)], LIKELY),
    (&[Named, Telling], LIKELY),
    (&[PartBegins, Rich], LIKELY),
    (&[Is(&["password authentication failed for user \""])], LIKELY),
    (&[Earlier("ERROR: "), After(&["ERROR: "]), PartEnds, Telling], LIKELY), // not `ZeroDivisionError: `
    // node-postgres: `error: database "app" already exists`
    (&[Earlier("error: "), After(&["error: "]), PartEnds, Not(&OneWord)], POSSIBLE),
    (&[Part, Telling, Alone], POSSIBLE),
];

/// The server's words as it writes them, at the end of what a program or a mapper says.
const WRAPPED: &[Rule] = &[
    SKIPPED,
    (&[Named, Part], SURE),
    (&[OtherNamed], NO),
    (&[After(&[": ", " - ", ":\"", ": \""]), PartEnds], LIKELY),
    (&[Mentions(&["line 1: "])], LIKELY),
];

/// Everyday words, as node-postgres prints them: `error: deadlock detected`
const AS_OF_NODE: &[Rule] =
    &[(&[Exact, Earlier("error: "), After(&["error: "]), PartEnds, Not(&OtherNamed)], LIKELY)];

/// `FATAL:  could not create lock file "postmaster.pid": No space left on device`
const FILE_ACCESS: &[Rule] = &[
    (&[Earlier("FATAL:  could not "), Part], SURE),
    (&[Earlier("PANIC:  could not "), Part], SURE),
    (&[Earlier("ERROR:  could not "), Part], SURE),
    (&[Mentions(&["not open file \"base/", "not open file \"global/"]), Part], SURE),
];

/// Words that everybody uses: only after a severity.
const SERVERS: &[Rule] = &[(&[Named, After(SEVERITIES)], SURE), (&[After(SEVERITIES)], LIKELY)];

/// Only beside a name of PostgreSQL: many others have a `SyntaxError` and an `OutOfMemory`.
const EXCEPTION: &[Rule] = &[
    (&[Not(&Exact)], NO),
    (&[Not(&Named)], NO),
    (&[OneWord, Not(&AnyPath)], NO),
    (&[OwnPath], SURE),
    (&[AnyPath], NO),
    (&[NamedBefore], SURE),
    (&[Telling], LIKELY),
    (&[], POSSIBLE),
];

/// A code that has a row, or whose class has one: PostgreSQL's, and no other database's.
fn of_a_class(domain: Domain, number: i32) -> Option<(Code, Evidence)> {
    let code = Code::new(domain, number);
    let verdict = code.verdict();
    let is_known = !verdict.is_unlisted() || verdict != derrno::sqlstate::classify(-1);
    (is_known && !verdict.is_ok()).then_some((code, Evidence::Number))
}
