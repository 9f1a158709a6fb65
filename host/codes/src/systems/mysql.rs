//! MySQL and MariaDB: the numbers of their servers, and from 2000 on those of the client library, which no server sends.
//!
//! The two servers share the numbers up to 3060. From 3061 to 4001 and from 6000 on they are MySQL's alone, from 4193 to 4999
//! MariaDB's, and from 8000 to 9999 those of TiDB. From 4002 to 4192 each server has its own meaning, and from 5000 on MariaDB's
//! client library and MySQL's X Protocol: there the first row is MariaDB's, or the one that loses more, and the text tells the
//! other. [`failure`] takes what a server says as a whole.
//!
//! TiDB closes the connection after a COMMIT whose end it does not know, so that its numbers say: not applied.
//!
//! What an error undoes is less than one would think, and is said here of InnoDB:
//!
//! | after | is undone |
//! | --- | --- |
//! | nearly every error | the statement alone: the transaction is open, with all that was done before in it |
//! | 1213, 1205 with innodb_rollback_on_timeout, 1206, 1020 | the whole transaction |
//! | a DDL that fails | the DDL; the transaction before it was committed when it began |
//! | a bulk load (LOAD DATA with ALGORITHM=BULK) | all of it; the transaction before it was committed when it began |
//! | a statement on MyISAM, Aria or MEMORY | nothing: rows that it wrote before the bad one stay, whatever the code |
//!
//! BEGIN commits an open transaction, so that who begins again without ROLLBACK stores the first half twice.
//!
//! A connection is a session, with its transaction, its temporary tables, its locks of GET_LOCK and its settings. What broke while
//! a statement was under way is in doubt; a context says what only the caller or the text knows:
//!
//! | context | the code was |
//! | --- | --- |
//! | [`IN_BLOCK`] | that of a statement inside a transaction, before COMMIT was sent |
//! | [`CONNECTING`] | that of the login |
//! | [`STATEMENT`] | that of a statement, where the same number also refuses a login, and closes |
//! | [`STATEMENT_ONLY`] | 1205 of a server with innodb_rollback_on_timeout off, as it is by default |
//! | [`MARIADB`], [`ORACLE`], [`READ_ONLY`], [`UNKNOWN_COMMAND`], [`CONFLICT`] | sent with a text that says so |
//! | [`REFUSED`], [`ROLLED_BACK`], [`BROKEN`] | a number without a row, by the class of its SQLSTATE |

use crate::rows::*;

contexts! {
    /// Context: of a statement inside a transaction, before COMMIT was sent.
    IN_BLOCK = 1, "inside a transaction, before its COMMIT";
    /// Context: of a connection whose login was not done yet.
    CONNECTING = 2, "while connecting";
    /// Context: of a statement, where the same number also refuses a login. The session stays.
    STATEMENT = 3, "of a statement, not of the login";
    /// Context: of a server with innodb_rollback_on_timeout off, which undoes the statement alone.
    STATEMENT_ONLY = 4, "with innodb_rollback_on_timeout off";
    /// Context: its text is MariaDB's, and not that which MySQL has for the number.
    MARIADB = 5, "";
    /// Context: its text names the option read_only.
    READ_ONLY = 6, "";
    /// Context: its text says that the command is not known.
    UNKNOWN_COMMAND = 7, "";
    /// Context: a number without a row, whose SQLSTATE says that the statement was refused.
    REFUSED = 8, "refused, by its SQLSTATE";
    /// Context: a number without a row, whose SQLSTATE says that the transaction was rolled back.
    ROLLED_BACK = 9, "rolled back, by its SQLSTATE";
    /// Context: a number without a row, whose SQLSTATE says that the connection is over.
    BROKEN = 10, "a connection that is over, by its SQLSTATE";
    /// Context: of Oracle's MySQL, by its text, and not what MariaDB has for the number.
    ORACLE = 11, "by MySQL, not MariaDB";
    /// Context: its text says that a conflict has undone the whole transaction.
    CONFLICT = 12, "";
}

const MYSQL: Client = Client::MYSQL;

/// One with which the server closes the connection, which is the session.
#[track_caller]
const fn closing(native: i32, name: &'static str, kind: Kind, message: &'static str) -> RowDecl {
    row(native, name, kind, message).closes().lost(Lost::SESSION)
}

/// One of the client library.
#[track_caller]
const fn client(native: i32, name: &'static str, kind: Kind, message: &'static str) -> RowDecl {
    row(native, name, kind, message).origin(Origin::CLIENT)
}

/// What MySQL has for a number of MariaDB's, and the text that tells the two apart, where there is one.
#[track_caller]
const fn oracle(native: i32, name: &'static str, kind: Kind, message: &'static str, text: &'static str) -> RowDecl {
    row(native, name, kind, message).context(ORACLE).text(text)
}

/// Of a number without a row: what its SQLSTATE says.
const fn by_state(_: i32, context: u16) -> Verdict {
    match context {
        REFUSED => Verdict::of(Kind::INVALID_ARGUMENT),
        ROLLED_BACK => Verdict::of(Kind::ABORTED).with_lost(Lost::TRANSACTION),
        BROKEN => Verdict::of(Kind::CONNECTION_LOST).with_lost(Lost::SESSION),
        _ => Verdict::of(Kind::UNKNOWN),
    }
    .unlisted()
}

#[rustfmt::skip]
const ROWS: &[RowDecl] = &[
    row(0, "OK", Kind::OK, "the call succeeded; nothing to do"),
    row(1004, "ER_CANT_CREATE_FILE", Kind::IO, "the server cannot create a file, and the errno in the text says why; correct the folder's rights, or free its disk").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Can't create file '{x}' (errno: {x})")]),
    row(1005, "ER_CANT_CREATE_TABLE", Kind::FAILED_PRECONDITION, "the table cannot be created, and the errno in the text says why; 150 is a foreign key that does not fit")
        .prints(&[(MYSQL, "Can't create table '{x}' (errno: {x})"), (MYSQL, "Can't create table `{x}`.`{x}` (errno: {x})"), (MYSQL, "Can't create table {x}.{x} (errno: {x})")]),
    row(1006, "ER_CANT_CREATE_DB", Kind::IO, "the folder of the database cannot be created; correct the rights of datadir, or free its disk").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Can't create database '{x}' (errno: {x})")]),
    row(1007, "ER_DB_CREATE_EXISTS", Kind::ALREADY_EXISTS, "the database is there already; go on with it").prints(&[(MYSQL, "Can't create database '{x}'; database exists")]),
    row(1008, "ER_DB_DROP_EXISTS", Kind::NOT_FOUND, "the database is not there, so there is none to drop; nothing to do")
        .advice(Advice::NONE).severity(Severity::INFO).prints(&[(MYSQL, "Can't drop database '{x}'; database doesn't exist")]),
    row(1009, "ER_DB_DROP_DELETE", Kind::IO, "the folder of the database was deleted in part; see which tables are left, then delete the rest")
        .prints(&[(MYSQL, "Error dropping database (can't delete '{x}', errno: {x} - {x})"), (MYSQL, "Error dropping database (can't delete '{x}', errno: {x})")]),
    row(1010, "ER_DB_DROP_RMDIR", Kind::IO, "the tables are dropped, and the folder of the database is not empty; delete in it what is not the server's")
        .prints(&[(MYSQL, "Error dropping database (can't rmdir '{x}', errno: {x} - {x})"), (MYSQL, "Error dropping database (can't rmdir '{x}', errno: {x})")]),
    row(1011, "ER_CANT_DELETE_FILE", Kind::IO, "a file could not be deleted; see the errno in the text, and whether the table is gone")
        .prints(&[(MYSQL, "Error on delete of '{x}' (errno: {x})")]),
    row(1012, "ER_CANT_FIND_SYSTEM_REC", Kind::IO, "a row of a system table cannot be read; run mariadb-upgrade, or restore that table").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Can't read record in system table")]),
    row(1013, "ER_CANT_GET_STAT", Kind::IO, "the server cannot ask for the state of a file; correct the rights of datadir").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Can't get status of '{x}' (errno: {x})")]),
    row(1014, "ER_CANT_GET_WD", Kind::IO, "the server cannot find its working folder; see whether datadir was moved or deleted").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Can't get working directory (errno: {x})")]),
    row(1015, "ER_CANT_LOCK", Kind::IO, "a file cannot be locked; see the errno in the text, and whether another server runs on this datadir").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Can't lock file (errno: {x})")]),
    row(1016, "ER_CANT_OPEN_FILE", Kind::IO, "a file of the table cannot be opened; 24 in the text is open_files_limit, 13 are rights").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Can't open file: '{x}' (errno: {x})")]),
    row(1017, "ER_FILE_NOT_FOUND", Kind::IO, "a file of the table is missing; see the log of the server, then restore the table").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Can't find file: '{x}' (errno: {x})")]),
    row(1018, "ER_CANT_READ_DIR", Kind::IO, "a folder cannot be read; correct its rights").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Can't read dir of '{x}' (errno: {x})")]),
    row(1019, "ER_CANT_SET_WD", Kind::IO, "the server cannot go to a folder; correct its rights, or the path").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Can't change dir to '{x}' (errno: {x})")]),
    row(1020, "ER_CHECKREAD", Kind::CONFLICT, "another transaction has changed the row since yours read it, and all of yours is undone; run it again from BEGIN")
        .lost(Lost::TRANSACTION).prints(&[(MYSQL, "Record has changed since last read in table '{x}'"), (MYSQL, "Record has changed since last read in table '{x}'; try restarting transaction")]),
    row(1021, "ER_DISK_FULL", Kind::EXHAUSTED, "the disk is full, and the server waits for room before it goes on; free some, and read back")
        .effect(Effect::MAYBE_APPLIED).advice(Advice::FIX_CONFIG).prints(&[(MYSQL, "Disk full ({x}); waiting for someone to free some space... (errno: {x})")]),
    row(1022, "ER_DUP_KEY", Kind::CONSTRAINT, "a key of the table would stand twice; take another value, or go on with the row that is there")
        .prints(&[(MYSQL, "Can't write; duplicate key in table '{x}'")]),
    row(1023, "ER_ERROR_ON_CLOSE", Kind::IO, "a file could not be closed, and its last write may be missing; see the log of the server")
        .prints(&[(MYSQL, "Error on close of '{x}' (errno: {x})")]),
    row(1024, "ER_ERROR_ON_READ", Kind::IO, "a file could not be read; see the log of the server, and the disk").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Error reading file '{x}' (errno: {x})")]),
    row(1025, "ER_ERROR_ON_RENAME", Kind::IO, "a table could not be renamed, as by an ALTER; 150 and 152 in the text are a foreign key")
        .effect(Effect::NOT_APPLIED).prints(&[(MYSQL, "Error on rename of '{x}' to '{x}' (errno: {x})")]),
    row(1026, "ER_ERROR_ON_WRITE", Kind::IO, "a file could not be written; see the errno in the text, and whether the disk is full")
        .prints(&[(MYSQL, "Error writing file '{x}' (errno: {x})")]),
    row(1027, "ER_FILE_USED", Kind::BUSY, "the table is locked against change; wait, or find who locks it")
        .prints(&[(MYSQL, "'{x}' is locked against change")]),
    row(1028, "ER_FILSORT_ABORT", Kind::CANCELLED, "sorting was ended, by KILL or for want of room; see the log of the server").effect(Effect::NOT_APPLIED),
    row(1029, "ER_FORM_NOT_FOUND", Kind::NOT_FOUND, "the view of that table is not there; correct its name")
        .prints(&[(MYSQL, "View '{x}' doesn't exist for '{x}'")]),
    row(1030, "ER_GET_ERRNO", Kind::IO, "the storage engine failed with the errno of the text; 28 is a full disk, and what perror says of others decides")
        .prints(&[(MYSQL, "Got error {x} - '{x}' from storage engine"), (MYSQL, "Got error {x} from storage engine"), (MYSQL, "Got error {x} from storage engine {x}")]),
    row(1031, "ER_ILLEGAL_HA", Kind::UNSUPPORTED, "the storage engine of the table cannot do that; take another engine, or do without")
        .prints(&[(MYSQL, "Table storage engine for '{x}' doesn't have this option"), (MYSQL, "Storage engine {x} of the table `{x}`.`{x}` doesn't have this option")]),
    row(1032, "ER_KEY_NOT_FOUND", Kind::NOT_FOUND, "the row is not there, as on a replica that differs from its primary; compare the two").prints(&[(MYSQL, "Can't find record in '{x}'")]),
    row(1033, "ER_NOT_FORM_FILE", Kind::CORRUPT, "the definition file of the table makes no sense; restore the table, or correct innodb settings that were changed")
        .prints(&[(MYSQL, "Incorrect information in file: '{x}'")]),
    row(1034, "ER_NOT_KEYFILE", Kind::CORRUPT, "the index of the table is damaged; run REPAIR TABLE").prints(&[(MYSQL, "Incorrect key file for table '{x}'; try to repair it"), (MYSQL, "Index for table '{x}' is corrupt; try to repair it")]),
    row(1035, "ER_OLD_KEYFILE", Kind::FAILED_PRECONDITION, "the index is of an old format; run REPAIR TABLE")
        .prints(&[(MYSQL, "Old key file for table '{x}'; repair it!")]),
    row(1036, "ER_OPEN_AS_READONLY", Kind::READ_ONLY, "the table is read only, often by the rights of its files; chown them to the server's user")
        .prints(&[(MYSQL, "Table '{x}' is read only")]),
    row(1037, "ER_OUTOFMEMORY", Kind::EXHAUSTED, "the server has no memory left; wait, or give it more").prints(&[(MYSQL, "Out of memory; restart server and try again (needed {x} bytes)")]),
    row(1038, "ER_OUT_OF_SORTMEMORY", Kind::EXHAUSTED, "the rows do not fit into the sort buffer; raise sort_buffer_size, or sort less")
        .advice(Advice::FIX_CONFIG).prints(&[(MYSQL, "Out of sort memory, consider increasing server sort buffer size")]),
    row(1039, "ER_UNEXPECTED_EOF", Kind::IO, "a file ends too early; see the log of the server, then restore the table").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Unexpected EOF found when reading file '{x}' (errno: {x})")]),
    closing(1040, "ER_CON_COUNT_ERROR", Kind::THROTTLED, "the server has as many connections as max_connections allows; connect later, and close what you do not need")
        .prints(&[(MYSQL, "Too many connections")]),
    row(1041, "ER_OUT_OF_RESOURCES", Kind::EXHAUSTED, "the server or its machine has no memory left; wait, or give it more or swap")
        .prints(&[(MYSQL, "Out of memory; check if mysqld or some other process uses all available memory; if not, you may have to use 'ulimit' to allow mysqld to use more memory or you can add more swap space")]),
    closing(1042, "ER_BAD_HOST_ERROR", Kind::UNAVAILABLE, "the server cannot find a name for your address, and closes; correct its DNS, or set skip_name_resolve")
        .advice(Advice::FIX_CONFIG).prints(&[(MYSQL, "Can't get hostname for your address")]),
    closing(1043, "ER_HANDSHAKE_ERROR", Kind::PROTOCOL, "the handshake was not what the server expects, and it closes; check that a client of MySQL connects")
        .effect(Effect::NOT_APPLIED).prints(&[(MYSQL, "Bad handshake")]),
    closing(1044, "ER_DBACCESS_DENIED_ERROR", Kind::PERMISSION_DENIED, "the user has no rights on that database; grant them").prints(&[(MYSQL, "Access denied for user '{x}'@'{x}' to database '{x}'")]),
    row(1044, "ER_DBACCESS_DENIED_ERROR", Kind::PERMISSION_DENIED, "the user has no rights on that database, says a statement, and the session stays; grant them").context(STATEMENT),
    closing(1045, "ER_ACCESS_DENIED_ERROR", Kind::UNAUTHENTICATED, "user or password is wrong, or the user may not come from this host; correct them")
        .prints(&[(MYSQL, "Access denied for user '{x}'@'{x}' (using password: {x})")]),
    row(1046, "ER_NO_DB_ERROR", Kind::FAILED_PRECONDITION, "no database is chosen, as after a reconnect; send USE, or name the database in front of the table")
        .prints(&[(MYSQL, "No database selected")]),
    row(1047, "ER_UNKNOWN_COM_ERROR", Kind::NO_QUORUM, "the node has no quorum or is still joining, and ran nothing; wait, or send ROLLBACK and run the whole transaction on another node"),
    row(1047, "ER_UNKNOWN_COM_ERROR", Kind::UNSUPPORTED, "the server does not know this command of the protocol; check the versions of client and proxy")
        .context(UNKNOWN_COMMAND).text("Unknown command"),
    row(1048, "ER_BAD_NULL_ERROR", Kind::CONSTRAINT, "a column that needs a value was sent NULL; send a value").prints(&[(MYSQL, "Column '{x}' cannot be null")]),
    closing(1049, "ER_BAD_DB_ERROR", Kind::NOT_FOUND, "there is no database of this name; create it, or correct the name").prints(&[(MYSQL, "Unknown database '{x}'")]),
    row(1049, "ER_BAD_DB_ERROR", Kind::NOT_FOUND, "there is no database of this name, says a statement, and the session stays; create it, or correct the name").context(STATEMENT),
    row(1050, "ER_TABLE_EXISTS_ERROR", Kind::ALREADY_EXISTS, "a table of this name is there already; go on with it, or write IF NOT EXISTS").prints(&[(MYSQL, "Table '{x}' already exists")]),
    row(1051, "ER_BAD_TABLE_ERROR", Kind::NOT_FOUND, "a table to drop is not there, and the others of the statement are dropped; write IF EXISTS")
        .effect(Effect::MAYBE_APPLIED).prints(&[(MYSQL, "Unknown table '{x}'")]),
    row(1052, "ER_NON_UNIQ_ERROR", Kind::INVALID_ARGUMENT, "a column could be of two tables; put the name of its table in front").prints(&[(MYSQL, "Column '{x}' in {x} is ambiguous")]),
    closing(1053, "ER_SERVER_SHUTDOWN", Kind::UNAVAILABLE, "the server shuts down, and a commit under way may be stored; connect again, then read back")
        .effect(Effect::MAYBE_APPLIED).advice(Advice::RECONNECT).prints(&[(MYSQL, "Server shutdown in progress")]),
    closing(1053, "ER_SERVER_SHUTDOWN", Kind::UNAVAILABLE, "the server shut down before COMMIT was sent; connect again, and run the whole transaction").context(IN_BLOCK).advice(Advice::RECONNECT),
    row(1054, "ER_BAD_FIELD_ERROR", Kind::INVALID_ARGUMENT, "the table has no column of this name; correct it, or run the missing migration").prints(&[(MYSQL, "Unknown column '{x}' in '{x}'")]),
    row(1055, "ER_WRONG_FIELD_WITH_GROUP", Kind::INVALID_ARGUMENT, "a selected column is neither grouped nor summed up; add it to GROUP BY, or wrap it in ANY_VALUE or MAX")
        .prints(&[(MYSQL, "'{x}' isn't in GROUP BY")]),
    row(1056, "ER_WRONG_GROUP_FIELD", Kind::INVALID_ARGUMENT, "the statement groups by a sum; group by a column"),
    row(1057, "ER_WRONG_SUM_SELECT", Kind::INVALID_ARGUMENT, "sums and plain columns stand in one statement; add GROUP BY")
        .prints(&[(MYSQL, "Statement has sum functions and columns in same statement")]),
    row(1058, "ER_WRONG_VALUE_COUNT", Kind::INVALID_ARGUMENT, "the statement has more or fewer values than columns; correct it").prints(&[(MYSQL, "Column count doesn't match value count")]),
    row(1059, "ER_TOO_LONG_IDENT", Kind::TOO_LARGE, "a name is longer than 64 characters; shorten it")
        .prints(&[(MYSQL, "Identifier name '{x}' is too long")]),
    row(1060, "ER_DUP_FIELDNAME", Kind::ALREADY_EXISTS, "the table has a column of this name already, as after a migration that was repeated; go on with it")
        .prints(&[(MYSQL, "Duplicate column name '{x}'")]),
    row(1061, "ER_DUP_KEYNAME", Kind::ALREADY_EXISTS, "the table has an index of this name already, as after a migration that was repeated; go on with it")
        .prints(&[(MYSQL, "Duplicate key name '{x}'")]),
    row(1062, "ER_DUP_ENTRY", Kind::CONSTRAINT, "a row has this key already, after a repeat perhaps your own; go on with it, or take another value")
        .prints(&[(MYSQL, "Duplicate entry '{x}' for key {x}"), (MYSQL, "Duplicate entry '{x}' for key '{x}'")]),
    row(1063, "ER_WRONG_FIELD_SPEC", Kind::INVALID_ARGUMENT, "AUTO_INCREMENT or another option does not fit the type of the column; correct it")
        .prints(&[(MYSQL, "Incorrect column specifier for column '{x}'")]),
    row(1064, "ER_PARSE_ERROR", Kind::INVALID_ARGUMENT, "the server cannot read the statement from the place that the text names; correct it, a reserved word perhaps")
        .prints(&[(MYSQL, "You have an error in your SQL syntax; check the manual that corresponds to your {server} server version for the right syntax to use")]),
    row(1065, "ER_EMPTY_QUERY", Kind::INVALID_ARGUMENT, "the statement was empty; send one"),
    row(1066, "ER_NONUNIQ_TABLE", Kind::INVALID_ARGUMENT, "two tables of the statement have the same name; give one an alias").prints(&[(MYSQL, "Not unique table/alias: '{x}'")]),
    row(1067, "ER_INVALID_DEFAULT", Kind::INVALID_ARGUMENT, "the default value does not fit its column, a zero date perhaps; correct it, or sql_mode")
        .prints(&[(MYSQL, "Invalid default value for '{x}'")]),
    row(1068, "ER_MULTIPLE_PRI_KEY", Kind::INVALID_ARGUMENT, "the table would have two primary keys; remove one").prints(&[(MYSQL, "Multiple primary key defined")]),
    row(1069, "ER_TOO_MANY_KEYS", Kind::TOO_LARGE, "the table would have too many indexes; remove some").prints(&[(MYSQL, "Too many keys specified; max {x} keys allowed")]),
    row(1070, "ER_TOO_MANY_KEY_PARTS", Kind::TOO_LARGE, "the index would have too many columns; remove some")
        .prints(&[(MYSQL, "Too many key parts specified; max {x} parts allowed")]),
    row(1071, "ER_TOO_LONG_KEY", Kind::TOO_LARGE, "the index would be too long; index a part of the text, as in name(191), or take ROW_FORMAT=DYNAMIC")
        .prints(&[(MYSQL, "Specified key was too long; max key length is {x} bytes")]),
    row(1072, "ER_KEY_COLUMN_DOES_NOT_EXIST", Kind::INVALID_ARGUMENT, "an index names a column that the table has not; correct it")
        .aliases(&["ER_KEY_COLUMN_DOES_NOT_EXITS"]).prints(&[(MYSQL, "Key column '{x}' doesn't exist in table")]),
    row(1073, "ER_BLOB_USED_AS_KEY", Kind::INVALID_ARGUMENT, "a BLOB cannot stand in an index of this engine; index another column")
        .prints(&[(MYSQL, "BLOB column '{x}' can't be used in key specification with the used table type"), (MYSQL, "BLOB column `{x}` can't be used in key specification in the {x} table")]),
    row(1074, "ER_TOO_BIG_FIELDLENGTH", Kind::TOO_LARGE, "the column would be too long; take TEXT or BLOB")
        .prints(&[(MYSQL, "Column length too big for column '{x}' (max = {x}); use BLOB or TEXT instead")]),
    row(1075, "ER_WRONG_AUTO_KEY", Kind::INVALID_ARGUMENT, "AUTO_INCREMENT needs an index, and stands once in a table; add a key for that column")
        .prints(&[(MYSQL, "Incorrect table definition; there can be only one auto column and it must be defined as a key")]),
    row(1076, "ER_BINLOG_CANT_DELETE_GTID_DOMAIN", Kind::FAILED_PRECONDITION, "the GTID domain cannot be deleted, and the text says why; purge the logs that have it first")
        .prints(&[(MYSQL, "{x}: ready for connections.Version: '{x}'  socket: '{x}'  port: {x}"), (MYSQL, "Could not delete gtid domain. Reason: {x}")]),
    row(1077, "ER_NORMAL_SHUTDOWN", Kind::OK, "the server has shut down as asked; nothing to do"),
    row(1078, "ER_GOT_SIGNAL", Kind::CANCELLED, "the server got a signal and ends; see who sent it").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "{x}: Got signal {x}. Aborting!")]),
    row(1079, "ER_SHUTDOWN_COMPLETE", Kind::OK, "the shutdown is done; nothing to do"),
    closing(1080, "ER_FORCING_CLOSE", Kind::CONNECTION_LOST, "the server ends a connection that is open at its shutdown; connect again, then read back")
        .prints(&[(MYSQL, "{x}: Forcing close of thread {x}  user: '{x}'")]),
    row(1081, "ER_IPSOCK_ERROR", Kind::IO, "the server cannot open its port; see which program has it").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Can't create IP socket")]),
    row(1082, "ER_NO_SUCH_INDEX", Kind::NOT_FOUND, "the table has no such index; create the table again")
        .prints(&[(MYSQL, "Table '{x}' has no index like the one used in CREATE INDEX; recreate the table")]),
    row(1083, "ER_WRONG_FIELD_TERMINATORS", Kind::INVALID_ARGUMENT, "the separators of fields are not as they must be; correct FIELDS TERMINATED BY")
        .prints(&[(MYSQL, "Field separator argument is not what is expected; check the manual")]),
    row(1084, "ER_BLOBS_AND_NO_TERMINATED", Kind::INVALID_ARGUMENT, "rows of fixed length cannot hold a BLOB; write FIELDS TERMINATED BY")
        .prints(&[(MYSQL, "You can't use fixed rowlength with BLOBs; please use 'fields terminated by'")]),
    row(1085, "ER_TEXTFILE_NOT_READABLE", Kind::PERMISSION_DENIED, "the server may not read that file; put it into the folder of secure_file_priv, or load it with LOCAL")
        .prints(&[(MYSQL, "The file '{x}' must be in the database directory or be readable by all")]),
    row(1086, "ER_FILE_EXISTS_ERROR", Kind::ALREADY_EXISTS, "the file to write is there already, and stays; name another one").prints(&[(MYSQL, "File '{x}' already exists")]),
    row(1089, "ER_WRONG_SUB_KEY", Kind::INVALID_ARGUMENT, "the part of a column in an index is longer than the column, or the engine has no such parts; correct it")
        .prints(&[(MYSQL, "Incorrect prefix key; the used key part isn't a string, the used length is longer than the key part, or the storage engine doesn't support unique prefix keys")]),
    row(1090, "ER_CANT_REMOVE_ALL_FIELDS", Kind::INVALID_ARGUMENT, "a table needs one column at least; DROP the table instead")
        .prints(&[(MYSQL, "You can't delete all columns with ALTER TABLE; use DROP TABLE instead")]),
    row(1091, "ER_CANT_DROP_FIELD_OR_KEY", Kind::NOT_FOUND, "the column or index to drop is not there, as after a migration that was repeated; go on without")
        .prints(&[(MYSQL, "Can't DROP '{x}'; check that column/key exists"), (MYSQL, "Can't DROP {x} `{x}`; check that it exists"), (MYSQL, "Can't DROP {x} {x}; check that it exists")]),
    row(1093, "ER_UPDATE_TABLE_USED", Kind::INVALID_ARGUMENT, "the statement changes a table that it also reads; read from a derived table, (SELECT * FROM t) AS x")
        .prints(&[(MYSQL, "You can't specify target table '{x}' for update in FROM clause"), (MYSQL, "Table '{x}' is specified twice, both as a target for '{x}' and as a separate source for data")]),
    row(1094, "ER_NO_SUCH_THREAD", Kind::NOT_FOUND, "there is no connection of this number, so there is none to kill; nothing to do")
        .advice(Advice::NONE).severity(Severity::INFO).prints(&[(MYSQL, "Unknown thread id: {x}")]),
    row(1095, "ER_KILL_DENIED_ERROR", Kind::PERMISSION_DENIED, "the connection to kill is another user's; ask for CONNECTION ADMIN or SUPER")
        .prints(&[(MYSQL, "You are not owner of thread {x}")]),
    row(1096, "ER_NO_TABLES_USED", Kind::INVALID_ARGUMENT, "the statement names no table; add FROM"),
    row(1097, "ER_TOO_BIG_SET", Kind::TOO_LARGE, "a SET has too many members; a table of its own holds more")
        .prints(&[(MYSQL, "Too many strings for column {x} and SET")]),
    row(1098, "ER_NO_UNIQUE_LOGFILE", Kind::EXHAUSTED, "all numbers of a log are taken; delete old logs").advice(Advice::FIX_CONFIG)
        .prints(&[(MYSQL, "Can't generate a unique log-filename {x}.(1-999)")]),
    row(1099, "ER_TABLE_NOT_LOCKED_FOR_WRITE", Kind::FAILED_PRECONDITION, "this session has locked the table for reading only; lock it with WRITE")
        .prints(&[(MYSQL, "Table '{x}' was locked with a READ lock and can't be updated")]),
    row(1100, "ER_TABLE_NOT_LOCKED", Kind::FAILED_PRECONDITION, "this session has locked other tables, and not this one; name it in LOCK TABLES, by its alias too")
        .prints(&[(MYSQL, "Table '{x}' was not locked with LOCK TABLES")]),
    row(1101, "ER_BLOB_CANT_HAVE_DEFAULT", Kind::INVALID_ARGUMENT, "a BLOB, TEXT or JSON column takes no plain default value; leave it out")
        .prints(&[(MYSQL, "BLOB, TEXT, GEOMETRY or JSON column '{x}' can't have a default value"), (MYSQL, "You should never see it")]),
    row(1102, "ER_WRONG_DB_NAME", Kind::INVALID_ARGUMENT, "the name of the database is not allowed; take another")
        .prints(&[(MYSQL, "Incorrect database name '{x}'")]),
    row(1103, "ER_WRONG_TABLE_NAME", Kind::INVALID_ARGUMENT, "the name of the table is not allowed; take another")
        .prints(&[(MYSQL, "Incorrect table name '{x}'")]),
    row(1104, "ER_TOO_BIG_SELECT", Kind::TOO_LARGE, "the query would read more than max_join_size rows; narrow it with WHERE")
        .prints(&[(MYSQL, "The SELECT would examine more than MAX_JOIN_SIZE rows; check your WHERE and use SET SQL_BIG_SELECTS=1 or SET MAX_JOIN_SIZE=# if the SELECT is okay")]),
    row(1105, "ER_UNKNOWN_ERROR", Kind::UNKNOWN, "something failed that has no number of its own, often from a proxy; the text decides"),
    row(1105, "ER_UNKNOWN_ERROR", Kind::ABORTED, "in TiDB, TiKV has undone the transaction, mostly for a conflict; send ROLLBACK, and run it again from BEGIN")
        .context(CONFLICT).text("tikv aborts txn: {reason}").lost(Lost::TRANSACTION),
    row(1106, "ER_UNKNOWN_PROCEDURE", Kind::NOT_FOUND, "there is no such procedure for PROCEDURE; leave that clause out")
        .prints(&[(MYSQL, "Unknown procedure '{x}'")]),
    row(1107, "ER_WRONG_PARAMCOUNT_TO_PROCEDURE", Kind::INVALID_ARGUMENT, "the procedure after PROCEDURE takes another count of arguments; correct it")
        .prints(&[(MYSQL, "Incorrect parameter count to procedure '{x}'")]),
    row(1108, "ER_WRONG_PARAMETERS_TO_PROCEDURE", Kind::INVALID_ARGUMENT, "the procedure after PROCEDURE takes other arguments; correct them")
        .prints(&[(MYSQL, "Incorrect parameters to procedure '{x}'")]),
    row(1109, "ER_UNKNOWN_TABLE", Kind::NOT_FOUND, "a table is named that FROM does not list; add it, or correct the name")
        .prints(&[(MYSQL, "Unknown table '{x}' in {x}")]),
    row(1110, "ER_FIELD_SPECIFIED_TWICE", Kind::INVALID_ARGUMENT, "a column stands twice in the list; remove one")
        .prints(&[(MYSQL, "Column '{x}' specified twice")]),
    row(1111, "ER_INVALID_GROUP_FUNC_USE", Kind::INVALID_ARGUMENT, "a sum stands where none may, as in WHERE; put it into HAVING")
        .prints(&[(MYSQL, "Invalid use of group function")]),
    row(1112, "ER_UNSUPPORTED_EXTENSION", Kind::UNSUPPORTED, "the table uses something that this version has not; upgrade the server")
        .prints(&[(MYSQL, "Table '{x}' uses an extension that doesn't exist in this MySQL version"), (MYSQL, "Table '{x}' uses an extension that doesn't exist in this MariaDB version")]),
    row(1113, "ER_TABLE_MUST_HAVE_COLUMNS", Kind::INVALID_ARGUMENT, "the table would have no columns; name one")
        .prints(&[(MYSQL, "A table must have at least 1 column")]),
    row(1114, "ER_RECORD_FILE_FULL", Kind::EXHAUSTED, "the table or its disk is full; free room, or raise tmp_table_size or the tablespace")
        .advice(Advice::FIX_CONFIG).prints(&[(MYSQL, "The table '{x}' is full")]),
    row(1115, "ER_UNKNOWN_CHARACTER_SET", Kind::UNSUPPORTED, "the server does not know this character set; take utf8mb4, or upgrade it").prints(&[(MYSQL, "Unknown character set: '{x}'")]),
    row(1116, "ER_TOO_MANY_TABLES", Kind::TOO_LARGE, "the query joins too many tables; split it")
        .prints(&[(MYSQL, "Too many tables; MySQL can only use {x} tables in a join"), (MYSQL, "Too many tables; MariaDB can only use {x} tables in a join")]),
    row(1117, "ER_TOO_MANY_FIELDS", Kind::TOO_LARGE, "the table would have too many columns; split it"),
    row(1118, "ER_TOO_BIG_ROWSIZE", Kind::TOO_LARGE, "a row would be too large for its page; turn long VARCHAR columns into TEXT")
        .prints(&[(MYSQL, "Row size too large. The maximum row size for the used table type, not counting BLOBs, is {x}. This includes storage overhead, check the manual. You have to change some columns to TEXT or BLOBs")]),
    row(1119, "ER_STACK_OVERRUN", Kind::EXHAUSTED, "the stack of the server's thread is too small; raise thread_stack").advice(Advice::FIX_CONFIG)
        .prints(&[(MYSQL, "Thread stack overrun:  Used: {x} of a {x} stack.  Use 'mysqld --thread_stack=#' to specify a bigger stack if needed"), (MYSQL, "Thread stack overrun:  Used: {x} of a {x} stack.  Use 'mariadbd --thread_stack=#' to specify a bigger stack if needed")]),
    row(1120, "ER_WRONG_OUTER_JOIN", Kind::INVALID_ARGUMENT, "the conditions of two outer joins need each other; write ON in another way")
        .prints(&[(MYSQL, "Cross dependency found in OUTER JOIN; examine your ON conditions")]),
    row(1121, "ER_NULL_COLUMN_IN_INDEX", Kind::INVALID_ARGUMENT, "a column that may be NULL cannot be in this index; declare it NOT NULL")
        .prints(&[(MYSQL, "Table handler doesn't support NULL in given index. Please change column '{x}' to be NOT NULL or use another handler")]),
    row(1122, "ER_CANT_FIND_UDF", Kind::NOT_FOUND, "the function cannot be loaded; install its library in plugin_dir again")
        .prints(&[(MYSQL, "Can't load function '{x}'")]),
    row(1123, "ER_CANT_INITIALIZE_UDF", Kind::FAILED_PRECONDITION, "the loaded function refuses to start, and the text says why; correct its arguments")
        .prints(&[(MYSQL, "Can't initialize function '{x}'; {x}")]),
    row(1124, "ER_UDF_NO_PATHS", Kind::INVALID_ARGUMENT, "the library of a function was given with a path; give the name alone")
        .prints(&[(MYSQL, "No paths allowed for shared library")]),
    row(1125, "ER_UDF_EXISTS", Kind::ALREADY_EXISTS, "the function is there already; go on with it")
        .prints(&[(MYSQL, "Function '{x}' already exists")]),
    row(1126, "ER_CANT_OPEN_LIBRARY", Kind::UNSUPPORTED, "the shared library cannot be opened; put it into plugin_dir, for this version and machine")
        .prints(&[(MYSQL, "Can't open shared library '{x}' (errno: {x} {x})"), (MYSQL, "Can't open shared library '{x}' (errno: {x}, {x})")]),
    row(1127, "ER_CANT_FIND_DL_ENTRY", Kind::UNSUPPORTED, "the library lacks a symbol; take the one for this version")
        .prints(&[(MYSQL, "Can't find symbol '{x}' in library")]),
    row(1128, "ER_FUNCTION_NOT_DEFINED", Kind::NOT_FOUND, "there is no function of this name; create it, or correct the name")
        .prints(&[(MYSQL, "Function '{x}' is not defined")]),
    closing(1129, "ER_HOST_IS_BLOCKED", Kind::QUOTA_EXCEEDED, "the server blocks this host after too many connects that broke off; run FLUSH HOSTS, then find who broke them off")
        .prints(&[(MYSQL, "Host '{host}' is blocked because of many connection errors; unblock with '{command}'")]),
    closing(1130, "ER_HOST_NOT_PRIVILEGED", Kind::PERMISSION_DENIED, "no user may connect from this host; create one for it, as 'user'@'%'")
        .prints(&[(MYSQL, "Host '{x}' is not allowed to connect to this {x} server")]),
    row(1131, "ER_PASSWORD_ANONYMOUS_USER", Kind::UNAUTHENTICATED, "you came in without a name, and such a user may not change passwords; log in by name")
        .prints(&[(MYSQL, "You are using MySQL as an anonymous user and anonymous users are not allowed to change passwords"), (MYSQL, "You are using MariaDB as an anonymous user and anonymous users are not allowed to modify user settings")]),
    row(1132, "ER_PASSWORD_NOT_ALLOWED", Kind::PERMISSION_DENIED, "you may not change the passwords of others; log in as an administrator")
        .prints(&[(MYSQL, "You must have privileges to update tables in the mysql database to be able to change passwords for others")]),
    row(1133, "ER_PASSWORD_NO_MATCH", Kind::NOT_FOUND, "there is no user of this name and host; create it, or correct the host").prints(&[(MYSQL, "Can't find any matching row in the user table")]),
    closing(1135, "ER_CANT_CREATE_THREAD", Kind::EXHAUSTED, "the server cannot start a thread for you; raise its limit of processes, or give it memory")
        .prints(&[(MYSQL, "Can't create a new thread (errno {x}); if you are not out of available memory, you can consult the manual for a possible OS-dependent bug")]),
    row(1136, "ER_WRONG_VALUE_COUNT_ON_ROW", Kind::INVALID_ARGUMENT, "a row has more or fewer values than columns; correct that row")
        .prints(&[(MYSQL, "Column count doesn't match value count at row {x}")]),
    row(1137, "ER_CANT_REOPEN_TABLE", Kind::UNSUPPORTED, "a temporary table cannot stand twice in a statement; copy it")
        .prints(&[(MYSQL, "Can't reopen table: '{x}'")]),
    row(1138, "ER_INVALID_USE_OF_NULL", Kind::INVALID_ARGUMENT, "NULL stands where it may not; send a value")
        .prints(&[(MYSQL, "Invalid use of NULL value")]),
    row(1139, "ER_REGEXP_ERROR", Kind::INVALID_ARGUMENT, "the regular expression is wrong; correct it")
        .prints(&[(MYSQL, "Got error '{x}' from regexp")]),
    row(1140, "ER_MIX_OF_GROUP_FUNC_AND_FIELDS", Kind::INVALID_ARGUMENT, "sums and plain columns are mixed without GROUP BY; add it")
        .prints(&[(MYSQL, "Mixing of GROUP columns (MIN(),MAX(),COUNT(),...) with no GROUP columns is illegal if there is no GROUP BY clause")]),
    row(1141, "ER_NONEXISTING_GRANT", Kind::NOT_FOUND, "the user has no such right, so there is none to revoke; go on without")
        .prints(&[(MYSQL, "There is no such grant defined for user '{x}' on host '{x}'")]),
    row(1142, "ER_TABLEACCESS_DENIED_ERROR", Kind::PERMISSION_DENIED, "the user may not do this with the table; grant the right that the text names")
        .prints(&[(MYSQL, "{x} command denied to user '{x}'@'{x}' for table '{x}'"), (MYSQL, "{x} command denied to user '{x}'@'{x}' for table `{x}`.`{x}`"), (MYSQL, "{x} command denied to user '{x}'@'{x}' for table {x}.{x}")]),
    row(1143, "ER_COLUMNACCESS_DENIED_ERROR", Kind::PERMISSION_DENIED, "the user may not do this with the column; grant the right that the text names")
        .prints(&[(MYSQL, "{x} command denied to user '{x}'@'{x}' for column '{x}' in table '{x}'")]),
    row(1144, "ER_ILLEGAL_GRANT_FOR_TABLE", Kind::INVALID_ARGUMENT, "this right cannot be granted at this level; grant it on *.*")
        .prints(&[(MYSQL, "Illegal GRANT/REVOKE command; please consult the manual to see which privileges can be used")]),
    row(1145, "ER_GRANT_WRONG_HOST_OR_USER", Kind::TOO_LARGE, "the name of the user or host is too long; shorten it")
        .prints(&[(MYSQL, "The host or user argument to GRANT is too long")]),
    row(1146, "ER_NO_SUCH_TABLE", Kind::NOT_FOUND, "there is no such table; create it, run the missing migration, or correct the name").prints(&[(MYSQL, "Table '{x}.{x}' doesn't exist")]),
    row(1147, "ER_NONEXISTING_TABLE_GRANT", Kind::NOT_FOUND, "the user has no such right on the table, so there is none to revoke; go on without")
        .prints(&[(MYSQL, "There is no such grant defined for user '{x}' on host '{x}' on table '{x}'")]),
    row(1148, "ER_NOT_ALLOWED_COMMAND", Kind::UNSUPPORTED, "the server or client refuses this command, mostly LOAD DATA LOCAL; set local_infile on both")
        .prints(&[(MYSQL, "The used command is not allowed with this {x} version")]),
    row(1149, "ER_SYNTAX_ERROR", Kind::INVALID_ARGUMENT, "the statement makes no sense to the server; correct it"),
    row(1150, "ER_DELAYED_CANT_CHANGE_LOCK", Kind::BUSY, "the thread of INSERT DELAYED got no lock in time; use INSERT")
        .prints(&[(MYSQL, "Delayed insert thread couldn't get requested lock for table {x}")]),
    row(1151, "ER_TOO_MANY_DELAYED_THREADS", Kind::THROTTLED, "too many threads of INSERT DELAYED run; use INSERT")
        .prints(&[(MYSQL, "Too many delayed threads in use")]),
    closing(1152, "ER_ABORTING_CONNECTION", Kind::CONNECTION_LOST, "the server lost a client, or ended it; see the reason in its log, and read back"),
    closing(1153, "ER_NET_PACKET_TOO_LARGE", Kind::TOO_LARGE, "the statement is longer than max_allowed_packet, and the server closes; raise it there, or send less at a time")
        .prints(&[(MYSQL, "Got a packet bigger than 'max_allowed_packet' bytes")]),
    closing(1154, "ER_NET_READ_ERROR_FROM_PIPE", Kind::CONNECTION_LOST, "the server could not read from a pipe; connect again, then read back")
        .prints(&[(MYSQL, "Got a read error from the connection pipe")]),
    closing(1155, "ER_NET_FCNTL_ERROR", Kind::CONNECTION_LOST, "a setting of the socket failed at the server; connect again, then read back")
        .prints(&[(MYSQL, "Got an error from fcntl()")]),
    closing(1156, "ER_NET_PACKETS_OUT_OF_ORDER", Kind::PROTOCOL, "a packet came out of order, as when two threads share a connection; give each its own, and read back")
        .prints(&[(MYSQL, "Got packets out of order")]),
    closing(1157, "ER_NET_UNCOMPRESS_ERROR", Kind::PROTOCOL, "a compressed packet cannot be read; connect without compression, and read back")
        .prints(&[(MYSQL, "Couldn't uncompress communication packet")]),
    closing(1158, "ER_NET_READ_ERROR", Kind::CONNECTION_LOST, "the server could not read the rest of a request; connect again, then read back")
        .prints(&[(MYSQL, "Got an error reading communication packets")]),
    closing(1159, "ER_NET_READ_INTERRUPTED", Kind::CONNECTION_LOST, "the client was silent for longer than net_read_timeout; connect again, then read back")
        .prints(&[(MYSQL, "Got timeout reading communication packets")]),
    closing(1160, "ER_NET_ERROR_ON_WRITE", Kind::CONNECTION_LOST, "the server ran the statement and could not send its answer; connect again, then read back")
        .prints(&[(MYSQL, "Got an error writing communication packets")]),
    closing(1161, "ER_NET_WRITE_INTERRUPTED", Kind::CONNECTION_LOST, "the client did not take the answer within net_write_timeout, and the statement may have run; connect again, then read back")
        .prints(&[(MYSQL, "Got timeout writing communication packets")]),
    row(1162, "ER_TOO_LONG_STRING", Kind::TOO_LARGE, "a function would return more than max_allowed_packet; raise it, or return less")
        .prints(&[(MYSQL, "Result string is longer than 'max_allowed_packet' bytes")]),
    row(1163, "ER_TABLE_CANT_HANDLE_BLOB", Kind::UNSUPPORTED, "this storage engine has no BLOB and TEXT; take another engine, or VARCHAR")
        .prints(&[(MYSQL, "The used table type doesn't support BLOB/TEXT columns"), (MYSQL, "Storage engine {x} doesn't support BLOB/TEXT columns")]),
    row(1164, "ER_TABLE_CANT_HANDLE_AUTO_INCREMENT", Kind::UNSUPPORTED, "this storage engine has no AUTO_INCREMENT; take another engine")
        .prints(&[(MYSQL, "The used table type doesn't support AUTO_INCREMENT columns"), (MYSQL, "Storage engine {x} doesn't support AUTO_INCREMENT columns")]),
    row(1165, "ER_DELAYED_INSERT_TABLE_LOCKED", Kind::BUSY, "INSERT DELAYED met a table that is locked; use INSERT")
        .prints(&[(MYSQL, "INSERT DELAYED can't be used with table '{x}' because it is locked with LOCK TABLES")]),
    row(1166, "ER_WRONG_COLUMN_NAME", Kind::INVALID_ARGUMENT, "the name of a column is not allowed; take another")
        .prints(&[(MYSQL, "Incorrect column name '{x}'")]),
    row(1167, "ER_WRONG_KEY_COLUMN", Kind::UNSUPPORTED, "this storage engine cannot index that column; take another engine, or column")
        .prints(&[(MYSQL, "The used storage engine can't index column '{x}'"), (MYSQL, "The storage engine {x} can't index column `{x}`")]),
    row(1168, "ER_WRONG_MRG_TABLE", Kind::FAILED_PRECONDITION, "the tables under a MERGE table differ, or one is not of MyISAM; make them alike")
        .prints(&[(MYSQL, "Unable to open underlying table which is differently defined or of non-MyISAM type or doesn't exist")]),
    row(1169, "ER_DUP_UNIQUE", Kind::CONSTRAINT, "a value would stand twice where it must be unique; take another, or go on with the row that is there")
        .prints(&[(MYSQL, "Can't write, because of unique constraint, to table '{x}'")]),
    row(1170, "ER_BLOB_KEY_WITHOUT_LENGTH", Kind::INVALID_ARGUMENT, "an index on BLOB or TEXT needs a length, as in name(100); add it")
        .prints(&[(MYSQL, "BLOB/TEXT column '{x}' used in key specification without a key length")]),
    row(1171, "ER_PRIMARY_CANT_HAVE_NULL", Kind::INVALID_ARGUMENT, "a column of the primary key may be NULL; declare it NOT NULL")
        .prints(&[(MYSQL, "All parts of a PRIMARY KEY must be NOT NULL; if you need NULL in a key, use UNIQUE instead")]),
    row(1172, "ER_TOO_MANY_ROWS", Kind::INVALID_ARGUMENT, "SELECT INTO gave several rows; add LIMIT 1, or narrow it")
        .prints(&[(MYSQL, "Result consisted of more than one row")]),
    row(1173, "ER_REQUIRES_PRIMARY_KEY", Kind::INVALID_ARGUMENT, "this kind of table needs a primary key; add one")
        .prints(&[(MYSQL, "This table type requires a primary key")]),
    row(1174, "ER_NO_RAID_COMPILED", Kind::UNSUPPORTED, "this version has no RAID tables; leave the option out")
        .prints(&[(MYSQL, "This version of MySQL is not compiled with RAID support"), (MYSQL, "This version of MariaDB is not compiled with RAID support")]),
    row(1175, "ER_UPDATE_WITHOUT_KEY_IN_SAFE_MODE", Kind::FAILED_PRECONDITION, "safe updates are on, and WHERE uses no key; add one, or set sql_safe_updates = 0")
        .prints(&[(MYSQL, "You are using safe update mode and you tried to update a table without a WHERE that uses a KEY column")]),
    row(1176, "ER_KEY_DOES_NOT_EXISTS", Kind::NOT_FOUND, "the table has no index of this name; correct the hint").aliases(&["ER_KEY_DOES_NOT_EXITS"])
        .prints(&[(MYSQL, "Key '{x}' doesn't exist in table '{x}'")]),
    row(1177, "ER_CHECK_NO_SUCH_TABLE", Kind::NOT_FOUND, "the table cannot be opened for CHECK or REPAIR; correct its name"),
    row(1178, "ER_CHECK_NOT_IMPLEMENTED", Kind::UNSUPPORTED, "this storage engine cannot do that to a table; take what it has in its place")
        .prints(&[(MYSQL, "The storage engine for the table doesn't support {x}")]),
    row(1179, "ER_CANT_DO_THIS_DURING_AN_TRANSACTION", Kind::FAILED_PRECONDITION, "this cannot be done inside a transaction; COMMIT first")
        .prints(&[(MYSQL, "You are not allowed to execute this command in a transaction")]),
    row(1180, "ER_ERROR_DURING_COMMIT", Kind::ABORTED, "COMMIT failed with the error of the text, and may be stored; ROLLBACK, then read back before you run it again")
        .effect(Effect::MAYBE_APPLIED).lost(Lost::TRANSACTION)
        .prints(&[(MYSQL, "Got error {x} - '{x}' during COMMIT"), (MYSQL, "Got error {x} during COMMIT")]),
    row(1180, "ER_ERROR_DURING_COMMIT", Kind::ABORTED, "another node has changed the same rows, and the whole transaction is undone; run it again from BEGIN")
        .context(CONFLICT).text("Got error 149 {reason} during COMMIT").lost(Lost::TRANSACTION),
    row(1181, "ER_ERROR_DURING_ROLLBACK", Kind::IO, "ROLLBACK failed with the error of the text; close the connection, which rolls back too")
        .prints(&[(MYSQL, "Got error {x} - '{x}' during ROLLBACK"), (MYSQL, "Got error {x} during ROLLBACK")]),
    row(1182, "ER_ERROR_DURING_FLUSH_LOGS", Kind::IO, "the logs could not be flushed; see the log of the server, and its disk")
        .prints(&[(MYSQL, "Got error {x} during FLUSH_LOGS")]),
    row(1183, "ER_ERROR_DURING_CHECKPOINT", Kind::IO, "a checkpoint failed; see the log of the server, and its disk")
        .prints(&[(MYSQL, "Got error {x} during CHECKPOINT")]),
    closing(1184, "ER_NEW_ABORTING_CONNECTION", Kind::CONNECTION_LOST, "a connection ended without a goodbye, or within its login; see the reason at the end of the line, and read back")
        .prints(&[(MYSQL, "Aborted connection {x} to db: '{x}' user: '{x}' host: '{x}")]),
    row(1185, "ER_DUMP_NOT_IMPLEMENTED", Kind::UNSUPPORTED, "the storage engine cannot dump its table; use mysqldump").retired(),
    row(1186, "ER_FLUSH_MASTER_BINLOG_CLOSED", Kind::FAILED_PRECONDITION, "the binary log is closed, so it cannot be reset; set log_bin")
        .prints(&[(MYSQL, "Binlog closed, cannot RESET BINARY LOGS AND GTIDS"), (MYSQL, "Binlog closed, cannot RESET MASTER")]),
    row(1187, "ER_INDEX_REBUILD", Kind::IO, "an index could not be built again; run REPAIR TABLE")
        .prints(&[(MYSQL, "Failed rebuilding the index of  dumped table '{x}'")]),
    row(1188, "ER_MASTER", Kind::INTERNAL, "the primary answered its replica with an error; the text has it")
        .prints(&[(MYSQL, "Error from source: '{x}'"), (MYSQL, "Error from master: '{x}'")]),
    row(1189, "ER_MASTER_NET_READ", Kind::CONNECTION_LOST, "the replica could not read from its primary; it connects again by itself").origin(Origin::CLUSTER)
        .prints(&[(MYSQL, "Net error reading from source"), (MYSQL, "Net error reading from master")]),
    row(1190, "ER_MASTER_NET_WRITE", Kind::CONNECTION_LOST, "the replica could not write to its primary; it connects again by itself").origin(Origin::CLUSTER)
        .prints(&[(MYSQL, "Net error writing to source"), (MYSQL, "Net error writing to master")]),
    row(1191, "ER_FT_MATCHING_KEY_NOT_FOUND", Kind::INVALID_ARGUMENT, "no FULLTEXT index has just these columns; create one, or match the columns of one")
        .prints(&[(MYSQL, "Can't find FULLTEXT index matching the column list")]),
    row(1192, "ER_LOCK_OR_ACTIVE_TRANSACTION", Kind::FAILED_PRECONDITION, "this session holds locked tables or a transaction; end them first")
        .prints(&[(MYSQL, "Can't execute the given command because you have active locked tables or an active transaction")]),
    row(1193, "ER_UNKNOWN_SYSTEM_VARIABLE", Kind::INVALID_ARGUMENT, "the server has no such setting; correct the name, or leave it out for this version")
        .prints(&[(MYSQL, "Unknown system variable '{x}'")]),
    row(1194, "ER_CRASHED_ON_USAGE", Kind::CORRUPT, "the table is marked as crashed; run REPAIR TABLE").prints(&[(MYSQL, "Table '{x}' is marked as crashed and should be repaired")]),
    row(1195, "ER_CRASHED_ON_REPAIR", Kind::CORRUPT, "the table crashed, and its repair failed; restore it from a backup")
        .prints(&[(MYSQL, "Table '{x}' is marked as crashed and last (automatic?) repair failed")]),
    row(1196, "ER_WARNING_NOT_COMPLETE_ROLLBACK", Kind::FAILED_PRECONDITION, "ROLLBACK left changes of tables without transactions; undo them by hand, and turn the tables into InnoDB")
        .effect(Effect::APPLIED)
        .prints(&[(MYSQL, "Some non-transactional changed tables couldn't be rolled back")]),
    row(1197, "ER_TRANS_CACHE_FULL", Kind::TOO_LARGE, "the transaction is larger than max_binlog_cache_size; commit more often, or raise it")
        .prints(&[(MYSQL, "Multi-statement transaction required more than 'max_binlog_cache_size' bytes of storage; increase this mysqld variable and try again"), (MYSQL, "Multi-statement transaction required more than 'max_binlog_cache_size' bytes of storage; increase this mariadbd variable and try again")]),
    row(1198, "ER_SLAVE_MUST_STOP", Kind::FAILED_PRECONDITION, "the replica runs; send STOP SLAVE first")
        .prints(&[(MYSQL, "This operation cannot be performed with a running replica; run STOP REPLICA first"), (MYSQL, "This operation cannot be performed as you have a running slave '%2$*1$s'; run STOP SLAVE '%2$*1$s' first")]),
    row(1199, "ER_SLAVE_NOT_RUNNING", Kind::FAILED_PRECONDITION, "the replica does not run; send START SLAVE first")
        .prints(&[(MYSQL, "This operation requires a running replica; configure replica and do START REPLICA"), (MYSQL, "This operation requires a running slave; configure slave and do START SLAVE")]),
    row(1200, "ER_BAD_SLAVE", Kind::FAILED_PRECONDITION, "the server is no replica; set it up with CHANGE MASTER TO, and give it a server_id")
        .prints(&[(MYSQL, "The server is not configured as replica; fix in config file or with CHANGE REPLICATION SOURCE TO"), (MYSQL, "The server is not configured as slave; fix in config file or with CHANGE MASTER TO")]),
    row(1201, "ER_MASTER_INFO", Kind::IO, "the state of the replica cannot be read; see its log, then RESET SLAVE ALL and set it up again").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Could not initialize connection metadata structure; more error messages can be found in the MySQL error log"), (MYSQL, "Could not initialize master info structure for '{x}'; more error messages can be found in the MariaDB error log")]),
    row(1202, "ER_SLAVE_THREAD", Kind::EXHAUSTED, "no thread for the replica can be started; see the limits of processes and memory")
        .prints(&[(MYSQL, "Could not create replica thread; check system resources"), (MYSQL, "Could not create slave thread; check system resources")]),
    closing(1203, "ER_TOO_MANY_USER_CONNECTIONS", Kind::THROTTLED, "the user has as many connections as max_user_connections allows; connect later, and close what you do not need")
        .prints(&[(MYSQL, "User {x} already has more than 'max_user_connections' active connections")]),
    row(1204, "ER_SET_CONSTANTS_ONLY", Kind::INVALID_ARGUMENT, "only fixed values can stand here; compute it before")
        .prints(&[(MYSQL, "You may only use constant expressions with SET"), (MYSQL, "You may only use constant expressions in this statement")]),
    row(1205, "ER_LOCK_WAIT_TIMEOUT", Kind::BUSY, "a lock did not come within innodb_lock_wait_timeout; send ROLLBACK, then run the whole transaction again")
        .lost(Lost::TRANSACTION).prints(&[(MYSQL, "Lock wait timeout exceeded; try restarting transaction")]),
    row(1205, "ER_LOCK_WAIT_TIMEOUT", Kind::BUSY, "a lock did not come in time, and only the statement is undone; send it again, or give your own locks up with ROLLBACK").context(STATEMENT_ONLY),
    row(1206, "ER_LOCK_TABLE_FULL", Kind::EXHAUSTED, "the transaction held more locks than fit into memory, and is undone; change fewer rows at a time")
        .lost(Lost::TRANSACTION).advice(Advice::FIX_REQUEST).prints(&[(MYSQL, "The total number of locks exceeds the lock table size")]),
    row(1207, "ER_READ_ONLY_TRANSACTION", Kind::FAILED_PRECONDITION, "a transaction that reads uncommitted rows cannot lock them; take another isolation level")
        .prints(&[(MYSQL, "Update locks cannot be acquired during a READ UNCOMMITTED transaction")]),
    row(1208, "ER_DROP_DB_WITH_READ_LOCK", Kind::FAILED_PRECONDITION, "this session holds the global read lock, and cannot drop a database; UNLOCK TABLES first")
        .prints(&[(MYSQL, "DROP DATABASE not allowed while thread is holding global read lock")]),
    row(1209, "ER_CREATE_DB_WITH_READ_LOCK", Kind::FAILED_PRECONDITION, "this session holds the global read lock, and cannot create a database; UNLOCK TABLES first")
        .prints(&[(MYSQL, "CREATE DATABASE not allowed while thread is holding global read lock")]),
    row(1210, "ER_WRONG_ARGUMENTS", Kind::INVALID_ARGUMENT, "the arguments do not suit the function or statement; correct them")
        .prints(&[(MYSQL, "Incorrect arguments to {x}")]),
    row(1211, "ER_NO_PERMISSION_TO_CREATE_USER", Kind::PERMISSION_DENIED, "you may not create users; ask for CREATE USER")
        .prints(&[(MYSQL, "'{x}'@'{x}' is not allowed to create new users")]),
    row(1212, "ER_UNION_TABLES_IN_DIFFERENT_DIR", Kind::INVALID_ARGUMENT, "the tables of a MERGE table are of several databases; keep them in one")
        .prints(&[(MYSQL, "Incorrect table definition; all MERGE tables must be in the same database")]),
    row(1213, "ER_LOCK_DEADLOCK", Kind::ABORTED, "a deadlock, or a conflict between nodes, has undone the whole transaction; run it again from BEGIN")
        .lost(Lost::TRANSACTION).prints(&[(MYSQL, "Deadlock found when trying to get lock; try restarting transaction")]),
    row(1214, "ER_TABLE_CANT_HANDLE_FT", Kind::UNSUPPORTED, "this storage engine has no FULLTEXT index; take InnoDB")
        .prints(&[(MYSQL, "The used table type doesn't support FULLTEXT indexes"), (MYSQL, "The storage engine {x} doesn't support FULLTEXT indexes")]),
    row(1215, "ER_CANNOT_ADD_FOREIGN", Kind::INVALID_ARGUMENT, "the foreign key does not fit the key that it points to; give both columns the same type, and the other an index")
        .prints(&[(MYSQL, "Cannot add foreign key constraint"), (MYSQL, "Cannot add foreign key constraint for `{x}`")]),
    row(1216, "ER_NO_REFERENCED_ROW", Kind::CONSTRAINT, "the row points to a parent that is not there; insert the parent first")
        .prints(&[(MYSQL, "Cannot add or update a child row: a foreign key constraint fails")]),
    row(1217, "ER_ROW_IS_REFERENCED", Kind::CONSTRAINT, "other rows point to this one; delete them first").prints(&[(MYSQL, "Cannot delete or update a parent row: a foreign key constraint fails")]),
    row(1218, "ER_CONNECT_TO_MASTER", Kind::UNAVAILABLE, "the replica cannot reach its primary; it tries again by itself").origin(Origin::CLUSTER).prints(&[(MYSQL, "Error connecting to source: {x}"), (MYSQL, "Error connecting to master: {x}")]),
    row(1219, "ER_QUERY_ON_MASTER", Kind::INTERNAL, "a query of the replica failed on its primary; the text says why")
        .prints(&[(MYSQL, "Error running query on source: {x}"), (MYSQL, "Error running query on master: {x}")]),
    row(1220, "ER_ERROR_WHEN_EXECUTING_COMMAND", Kind::INTERNAL, "a command on the other server failed; the text says why")
        .prints(&[(MYSQL, "Error when executing command {x}: {x}")]),
    row(1221, "ER_WRONG_USAGE", Kind::INVALID_ARGUMENT, "two clauses do not go together; leave one out").prints(&[(MYSQL, "Incorrect usage of {x} and {x}")]),
    row(1222, "ER_WRONG_NUMBER_OF_COLUMNS_IN_SELECT", Kind::INVALID_ARGUMENT, "the parts of a UNION have different counts of columns; make them equal")
        .prints(&[(MYSQL, "The used SELECT statements have a different number of columns")]),
    row(1223, "ER_CANT_UPDATE_WITH_READLOCK", Kind::FAILED_PRECONDITION, "this session holds a read lock that forbids the change; UNLOCK TABLES first")
        .prints(&[(MYSQL, "Can't execute the query because you have a conflicting read lock")]),
    row(1224, "ER_MIXING_NOT_ALLOWED", Kind::UNSUPPORTED, "tables with and without transactions may not be mixed here; keep to one kind")
        .prints(&[(MYSQL, "Mixing of transactional and non-transactional tables is disabled")]),
    row(1225, "ER_DUP_ARGUMENT", Kind::INVALID_ARGUMENT, "an option stands twice; remove one")
        .prints(&[(MYSQL, "Option '{x}' used twice in statement")]),
    closing(1226, "ER_USER_LIMIT_REACHED", Kind::THROTTLED, "the user has reached a limit of his account, which the text names; close connections or wait for the next hour, or raise it")
        .prints(&[(MYSQL, "User '{x}' has exceeded the '{x}' resource (current value: {x})")]),
    row(1226, "ER_USER_LIMIT_REACHED", Kind::THROTTLED, "the user has used up his statements of this hour, and the session stays; wait, or raise the limit").context(STATEMENT),
    row(1227, "ER_SPECIFIC_ACCESS_DENIED_ERROR", Kind::PERMISSION_DENIED, "the user lacks a right that the text names; grant it, or log in as one who has it")
        .prints(&[(MYSQL, "Access denied; you need (at least one of) the {x} privilege(s) for this operation")]),
    row(1228, "ER_LOCAL_VARIABLE", Kind::INVALID_ARGUMENT, "the setting is one of the session; leave GLOBAL out")
        .prints(&[(MYSQL, "Variable '{x}' is a SESSION variable and can't be used with SET GLOBAL")]),
    row(1229, "ER_GLOBAL_VARIABLE", Kind::INVALID_ARGUMENT, "the setting is one of the whole server; write SET GLOBAL")
        .prints(&[(MYSQL, "Variable '{x}' is a GLOBAL variable and should be set with SET GLOBAL")]),
    row(1230, "ER_NO_DEFAULT", Kind::INVALID_ARGUMENT, "the setting has no default value; give a value")
        .prints(&[(MYSQL, "Variable '{x}' doesn't have a default value")]),
    row(1231, "ER_WRONG_VALUE_FOR_VAR", Kind::INVALID_ARGUMENT, "the setting does not take this value; correct it, or leave the mode out that this version dropped")
        .prints(&[(MYSQL, "Variable '{x}' can't be set to the value of '{x}'")]),
    row(1232, "ER_WRONG_TYPE_FOR_VAR", Kind::INVALID_ARGUMENT, "the setting takes another type of value; leave out the quotes, or add them")
        .prints(&[(MYSQL, "Incorrect argument type to variable '{x}'")]),
    row(1233, "ER_VAR_CANT_BE_READ", Kind::INVALID_ARGUMENT, "the setting can be set, and not read; do without")
        .prints(&[(MYSQL, "Variable '{x}' can only be set, not read")]),
    row(1234, "ER_CANT_USE_OPTION_HERE", Kind::INVALID_ARGUMENT, "an option stands where it may not; move or remove it")
        .prints(&[(MYSQL, "Incorrect usage/placement of '{x}'")]),
    row(1235, "ER_NOT_SUPPORTED_YET", Kind::UNSUPPORTED, "this version has no such feature; do without, or upgrade the server").prints(&[(MYSQL, "This version of {x} doesn't yet support '{x}'")]),
    row(1236, "ER_MASTER_FATAL_ERROR_READING_BINLOG", Kind::FAILED_PRECONDITION, "the replica cannot go on from where it stopped, often since the log there is purged; set it up again from a backup")
        .prints(&[(MYSQL, "Got fatal error {x} from source when reading data from binary log: '{x}'"), (MYSQL, "Got fatal error {x} from master when reading data from binary log: '{x}'")]),
    row(1237, "ER_SLAVE_IGNORED_TABLE", Kind::OK, "the replica left a query out by its own rules; nothing to do"),
    row(1238, "ER_INCORRECT_GLOBAL_LOCAL_VAR", Kind::FAILED_PRECONDITION, "the setting cannot be changed this way; write it into the configuration, and restart")
        .prints(&[(MYSQL, "Variable '{x}' is a {x} variable")]),
    row(1239, "ER_WRONG_FK_DEF", Kind::INVALID_ARGUMENT, "the foreign key names other columns or counts than its parent; correct it")
        .prints(&[(MYSQL, "Incorrect foreign key definition for '{x}': {x}")]),
    row(1240, "ER_KEY_REF_DO_NOT_MATCH_TABLE_REF", Kind::INVALID_ARGUMENT, "the columns of a foreign key and those that it points to are not as many; make them equal")
        .prints(&[(MYSQL, "Key reference and table reference don't match")]),
    row(1241, "ER_OPERAND_COLUMNS", Kind::INVALID_ARGUMENT, "a row of another count of columns was expected; correct the parentheses").prints(&[(MYSQL, "Operand should contain {x} column(s)")]),
    row(1242, "ER_SUBQUERY_NO_1_ROW", Kind::INVALID_ARGUMENT, "a subquery gave several rows where one belongs; add LIMIT 1, or write IN").prints(&[(MYSQL, "Subquery returns more than 1 row")]),
    row(1243, "ER_UNKNOWN_STMT_HANDLER", Kind::NOT_FOUND, "the prepared statement is not known, as after a reconnect, which ends the transaction too; prepare it again, and run the whole transaction")
        .advice(Advice::RECONNECT).lost(Lost::TRANSACTION).prints(&[(MYSQL, "Unknown prepared statement handler ({x}) given to {x}")]),
    row(1244, "ER_CORRUPT_HELP_DB", Kind::NOT_FOUND, "the tables of HELP are missing; load fill_help_tables.sql")
        .prints(&[(MYSQL, "Help database is corrupt or does not exist")]),
    row(1245, "ER_CYCLIC_REFERENCE", Kind::INVALID_ARGUMENT, "two subqueries refer to each other; write them in another way")
        .prints(&[(MYSQL, "Cyclic reference on subqueries")]),
    row(1246, "ER_AUTO_CONVERT", Kind::OK, "a column was stored as another type; see whether that suits you"),
    row(1247, "ER_ILLEGAL_REFERENCE", Kind::INVALID_ARGUMENT, "an alias cannot be used there; repeat its expression")
        .prints(&[(MYSQL, "Reference '{x}' not supported ({x})")]),
    row(1248, "ER_DERIVED_MUST_HAVE_ALIAS", Kind::INVALID_ARGUMENT, "a subquery in FROM has no name; add AS t").prints(&[(MYSQL, "Every derived table must have its own alias")]),
    row(1249, "ER_SELECT_REDUCED", Kind::OK, "the optimizer took a SELECT away; nothing to do"),
    row(1250, "ER_TABLENAME_NOT_ALLOWED_HERE", Kind::INVALID_ARGUMENT, "ORDER BY of a UNION names a table; name the column alone")
        .prints(&[(MYSQL, "Table '{x}' from one of the SELECTs cannot be used in {x}")]),
    closing(1251, "ER_NOT_SUPPORTED_AUTH_MODE", Kind::UNSUPPORTED, "the client is too old for the user's way of login; upgrade it, or give the user mysql_native_password")
        .prints(&[(MYSQL, "Client does not support authentication protocol requested by server; consider upgrading {x} client")]),
    row(1252, "ER_SPATIAL_CANT_HAVE_NULL", Kind::INVALID_ARGUMENT, "a column of a SPATIAL index may be NULL; declare it NOT NULL")
        .prints(&[(MYSQL, "All parts of a SPATIAL index must be NOT NULL")]),
    row(1253, "ER_COLLATION_CHARSET_MISMATCH", Kind::INVALID_ARGUMENT, "the collation belongs to another character set; take one whose name begins like the set")
        .prints(&[(MYSQL, "COLLATION '{x}' is not valid for CHARACTER SET '{x}'")]),
    row(1254, "ER_SLAVE_WAS_RUNNING", Kind::OK, "the replica runs already; nothing to do"),
    row(1255, "ER_SLAVE_WAS_NOT_RUNNING", Kind::OK, "the replica has stopped already; nothing to do"),
    row(1256, "ER_TOO_BIG_FOR_UNCOMPRESS", Kind::CORRUPT, "compressed data claim to be too large, so they are damaged; load them again")
        .prints(&[(MYSQL, "Uncompressed data size too large; the maximum size is {x} (probably, length of uncompressed data was corrupted)")]),
    row(1257, "ER_ZLIB_Z_MEM_ERROR", Kind::EXHAUSTED, "no memory is left to compress; send less")
        .prints(&[(MYSQL, "ZLIB: Not enough memory")]),
    row(1258, "ER_ZLIB_Z_BUF_ERROR", Kind::CORRUPT, "compressed data do not fit what they say of their length; load them again")
        .prints(&[(MYSQL, "ZLIB: Not enough room in the output buffer (probably, length of uncompressed data was corrupted)")]),
    row(1259, "ER_ZLIB_Z_DATA_ERROR", Kind::CORRUPT, "compressed data are damaged; load them from a backup")
        .prints(&[(MYSQL, "ZLIB: Input data corrupted")]),
    row(1260, "ER_CUT_VALUE_GROUP_CONCAT", Kind::OK, "GROUP_CONCAT cut its result; raise group_concat_max_len"),
    row(1261, "ER_WARN_TOO_FEW_RECORDS", Kind::INVALID_ARGUMENT, "a line of the file has too few fields; correct it, or the separators")
        .prints(&[(MYSQL, "Row {x} doesn't contain data for all columns")]),
    row(1262, "ER_WARN_TOO_MANY_RECORDS", Kind::INVALID_ARGUMENT, "a line of the file has too many fields; correct it, or the separators")
        .prints(&[(MYSQL, "Row {x} was truncated; it contained more data than there were input columns")]),
    row(1263, "ER_WARN_NULL_TO_NOTNULL", Kind::CONSTRAINT, "a column that needs a value was given NULL, and would take its default; send a value")
        .prints(&[(MYSQL, "Column set to default value; NULL supplied to NOT NULL column '{x}' at row {x}")]),
    row(1264, "ER_WARN_DATA_OUT_OF_RANGE", Kind::OUT_OF_RANGE, "a number does not fit into its column; send a smaller one, or widen the column")
        .prints(&[(MYSQL, "Out of range value for column '{x}' at row {x}")]),
    row(1265, "WARN_DATA_TRUNCATED", Kind::INVALID_ARGUMENT, "a value does not fit its column, as one that its ENUM has not; correct it")
        .prints(&[(MYSQL, "Data truncated for column '{x}' at row {x}")]),
    row(1266, "ER_WARN_USING_OTHER_HANDLER", Kind::OK, "the table was made with another storage engine; see whether the one asked for is there"),
    row(1267, "ER_CANT_AGGREGATE_2COLLATIONS", Kind::INVALID_ARGUMENT, "two texts with different collations are compared; add COLLATE, or convert one table")
        .prints(&[(MYSQL, "Illegal mix of collations ({x},{x}) and ({x},{x}) for operation '{x}'")]),
    row(1268, "ER_DROP_USER", Kind::NOT_FOUND, "a user to drop is not there; the others may be dropped")
        .prints(&[(MYSQL, "Cannot drop one or more of the requested users")]),
    row(1269, "ER_REVOKE_GRANTS", Kind::NOT_FOUND, "rights could not be taken from one of the users; see SHOW GRANTS")
        .prints(&[(MYSQL, "Can't revoke all privileges for one or more of the requested users")]),
    row(1270, "ER_CANT_AGGREGATE_3COLLATIONS", Kind::INVALID_ARGUMENT, "three texts with different collations are compared; add COLLATE")
        .prints(&[(MYSQL, "Illegal mix of collations ({x},{x}), ({x},{x}), ({x},{x}) for operation '{x}'")]),
    row(1271, "ER_CANT_AGGREGATE_NCOLLATIONS", Kind::INVALID_ARGUMENT, "several texts with different collations are compared; add COLLATE")
        .prints(&[(MYSQL, "Illegal mix of collations for operation '{x}'")]),
    row(1272, "ER_VARIABLE_IS_NOT_STRUCT", Kind::INVALID_ARGUMENT, "the setting has no parts; leave out the part after the dot")
        .prints(&[(MYSQL, "Variable '{x}' is not a variable component (can't be used as XXXX.variable_name)")]),
    row(1273, "ER_UNKNOWN_COLLATION", Kind::UNSUPPORTED, "the server does not know this collation, as utf8mb4_0900_ai_ci of MySQL 8; replace it in the dump")
        .prints(&[(MYSQL, "Unknown collation: '{x}'")]),
    row(1274, "ER_SLAVE_IGNORED_SSL_PARAMS", Kind::OK, "the replica was built without TLS and ignores its options; install one with it"),
    row(1275, "ER_SERVER_IS_IN_SECURE_AUTH_MODE", Kind::UNAUTHENTICATED, "the password of the user is stored in the old form; set it again")
        .prints(&[(MYSQL, "Server is running in --secure-auth mode, but '{x}'@'{x}' has a password in the old format; please change the password to the new format")]),
    row(1276, "ER_WARN_FIELD_RESOLVED", Kind::OK, "a name was found in an outer query; see whether you meant that"),
    row(1277, "ER_BAD_SLAVE_UNTIL_COND", Kind::INVALID_ARGUMENT, "the conditions of START SLAVE UNTIL do not go together; correct them")
        .prints(&[(MYSQL, "Incorrect parameter or combination of parameters for START REPLICA UNTIL"), (MYSQL, "Incorrect parameter or combination of parameters for START SLAVE UNTIL")]),
    row(1278, "ER_MISSING_SKIP_SLAVE", Kind::OK, "the replica may start by itself after a crash; set skip_slave_start"),
    row(1279, "ER_UNTIL_COND_IGNORED", Kind::OK, "UNTIL was ignored, since the thread for it does not start; nothing to do"),
    row(1280, "ER_WRONG_NAME_FOR_INDEX", Kind::INVALID_ARGUMENT, "the name of the index is not allowed; take another")
        .prints(&[(MYSQL, "Incorrect index name '{x}'")]),
    row(1281, "ER_WRONG_NAME_FOR_CATALOG", Kind::INVALID_ARGUMENT, "the name of the catalog is not allowed; take def")
        .prints(&[(MYSQL, "Incorrect catalog name '{x}'")]),
    row(1282, "ER_WARN_QC_RESIZE", Kind::OK, "the query cache has another size than asked for; nothing to do"),
    row(1283, "ER_BAD_FT_COLUMN", Kind::INVALID_ARGUMENT, "a column cannot be part of a FULLTEXT index; take a text column")
        .prints(&[(MYSQL, "Column '{x}' cannot be part of FULLTEXT index")]),
    row(1284, "ER_UNKNOWN_KEY_CACHE", Kind::NOT_FOUND, "there is no key cache of this name; set its size first")
        .prints(&[(MYSQL, "Unknown key cache '{x}'")]),
    row(1285, "ER_WARN_HOSTNAME_WONT_WORK", Kind::OK, "names of hosts have no effect with skip_name_resolve; grant to an address"),
    row(1286, "ER_UNKNOWN_STORAGE_ENGINE", Kind::UNSUPPORTED, "the server has no such storage engine; take InnoDB, or install its plugin").prints(&[(MYSQL, "Unknown storage engine '{x}'")]),
    row(1287, "ER_WARN_DEPRECATED_SYNTAX", Kind::OK, "the statement uses something old; replace it before the next major release"),
    row(1288, "ER_NON_UPDATABLE_TABLE", Kind::INVALID_ARGUMENT, "the view or derived table cannot be changed; change its base table")
        .prints(&[(MYSQL, "The target table {x} of the {x} is not updatable")]),
    row(1289, "ER_FEATURE_DISABLED", Kind::UNSUPPORTED, "the feature was left out of this build; install one that has it")
        .prints(&[(MYSQL, "The '{x}' feature is disabled; you need MySQL built with '{x}' to have it working"), (MYSQL, "The '{x}' feature is disabled; you need MariaDB built with '{x}' to have it working")]),
    row(1290, "ER_OPTION_PREVENTS_STATEMENT", Kind::UNSUPPORTED, "an option of the server forbids this statement, and the text names it; change it, or do without")
        .prints(&[(MYSQL, "The {server} server is running with the {option} option so it cannot execute this statement")]),
    row(1290, "ER_OPTION_PREVENTS_STATEMENT", Kind::NOT_LEADER, "the server takes no writes, as a replica after a failover; find the primary, and run the whole transaction there")
        .context(READ_ONLY).text("The {server} server is running with the {option}read-only option so it cannot execute this statement").lost(Lost::TRANSACTION),
    row(1291, "ER_DUPLICATED_VALUE_IN_TYPE", Kind::INVALID_ARGUMENT, "a member of an ENUM or SET stands twice; remove one")
        .prints(&[(MYSQL, "Column '{x}' has duplicated value '{x}' in {x}")]),
    row(1292, "ER_TRUNCATED_WRONG_VALUE", Kind::INVALID_ARGUMENT, "a text is no number, date or time; correct the value, or the type that it is compared with")
        .prints(&[(MYSQL, "Truncated incorrect {x} value: '{x}'")]),
    row(1293, "ER_TOO_MUCH_AUTO_TIMESTAMP_COLS", Kind::INVALID_ARGUMENT, "only one column may have CURRENT_TIMESTAMP here; use a trigger, or upgrade the server")
        .prints(&[(MYSQL, "Incorrect table definition; there can be only one TIMESTAMP column with CURRENT_TIMESTAMP in DEFAULT or ON UPDATE clause")]),
    row(1294, "ER_INVALID_ON_UPDATE", Kind::INVALID_ARGUMENT, "ON UPDATE does not fit this column; it is for TIMESTAMP and DATETIME")
        .prints(&[(MYSQL, "Invalid ON UPDATE clause for '{x}' column")]),
    row(1295, "ER_UNSUPPORTED_PS", Kind::UNSUPPORTED, "this statement cannot be prepared; send it as text")
        .prints(&[(MYSQL, "This command is not supported in the prepared statement protocol yet")]),
    row(1296, "ER_GET_ERRMSG", Kind::INTERNAL, "the storage engine failed, and the text has its own number; look that up"),
    row(1297, "ER_GET_TEMPORARY_ERRMSG", Kind::BUSY, "the storage engine failed for the moment; send ROLLBACK, then run the transaction again").lost(Lost::TRANSACTION)
        .prints(&[(MYSQL, "Got temporary error {x} '{x}' from {x}")]),
    row(1298, "ER_UNKNOWN_TIME_ZONE", Kind::UNSUPPORTED, "the server does not know this time zone; load the zones with mariadb-tzinfo-to-sql, or give an offset")
        .prints(&[(MYSQL, "Unknown or incorrect time zone: '{x}'")]),
    row(1299, "ER_WARN_INVALID_TIMESTAMP", Kind::INVALID_ARGUMENT, "the time does not exist, as in the hour that summer time leaves out; send UTC")
        .prints(&[(MYSQL, "Invalid TIMESTAMP value in column '{x}' at row {x}")]),
    row(1300, "ER_INVALID_CHARACTER_STRING", Kind::INVALID_ARGUMENT, "the bytes are no text of this character set; send them in that of the connection")
        .prints(&[(MYSQL, "Invalid {x} character string: '{x}'")]),
    row(1301, "ER_WARN_ALLOWED_PACKET_OVERFLOWED", Kind::OK, "a function gave more than max_allowed_packet, and so NULL; raise it"),
    row(1302, "ER_CONFLICTING_DECLARATIONS", Kind::INVALID_ARGUMENT, "two declarations contradict each other; remove one")
        .prints(&[(MYSQL, "Conflicting declarations: '{x}{x}' and '{x}{x}'")]),
    row(1303, "ER_SP_NO_RECURSIVE_CREATE", Kind::UNSUPPORTED, "a routine cannot create another; create it from outside")
        .prints(&[(MYSQL, "Can't create a {x} from within another stored routine")]),
    row(1304, "ER_SP_ALREADY_EXISTS", Kind::ALREADY_EXISTS, "the routine is there already; go on with it, or write CREATE OR REPLACE"),
    row(1305, "ER_SP_DOES_NOT_EXIST", Kind::NOT_FOUND, "there is no routine or savepoint of this name; correct it, or create it"),
    row(1306, "ER_SP_DROP_FAILED", Kind::INTERNAL, "the routine could not be dropped; see the log of the server"),
    row(1307, "ER_SP_STORE_FAILED", Kind::INTERNAL, "the routine could not be stored; run mariadb-upgrade"),
    row(1308, "ER_SP_LILABEL_MISMATCH", Kind::INVALID_ARGUMENT, "LEAVE or ITERATE names no label around it; correct it")
        .prints(&[(MYSQL, "{x} with no matching label: {x}")]),
    row(1309, "ER_SP_LABEL_REDEFINE", Kind::INVALID_ARGUMENT, "the label is there already; take another"),
    row(1310, "ER_SP_LABEL_MISMATCH", Kind::INVALID_ARGUMENT, "the label at the end has no beginning; correct it")
        .prints(&[(MYSQL, "End-label {x} without match")]),
    row(1311, "ER_SP_UNINIT_VAR", Kind::OK, "a variable was read before it was set; set it"),
    row(1312, "ER_SP_BADSELECT", Kind::UNSUPPORTED, "the procedure returns rows where none can be taken; call it with CALL, from a client that takes several results")
        .prints(&[(MYSQL, "PROCEDURE {x} can't return a result set in the given context")]),
    row(1313, "ER_SP_BADRETURN", Kind::INVALID_ARGUMENT, "RETURN stands outside a function; use LEAVE")
        .prints(&[(MYSQL, "RETURN is only allowed in a FUNCTION")]),
    row(1314, "ER_SP_BADSTATEMENT", Kind::UNSUPPORTED, "the statement is not allowed in a routine; send it from outside")
        .prints(&[(MYSQL, "{x} is not allowed in stored procedures")]),
    row(1315, "ER_UPDATE_LOG_DEPRECATED_IGNORED", Kind::OK, "the update log is gone; use the binary log"),
    row(1316, "ER_UPDATE_LOG_DEPRECATED_TRANSLATED", Kind::OK, "the update log is gone, and SQL_LOG_BIN was set in its place; set that yourself"),
    row(1317, "ER_QUERY_INTERRUPTED", Kind::CANCELLED, "the statement was ended, by KILL QUERY or a limit of time, and is undone on InnoDB; read back after a CALL or a DDL")
        .prints(&[(MYSQL, "Query execution was interrupted")]),
    row(1318, "ER_SP_WRONG_NO_OF_ARGS", Kind::INVALID_ARGUMENT, "the routine takes another count of arguments; correct the call")
        .prints(&[(MYSQL, "Incorrect number of arguments for {x} {x}; expected {x}, got {x}")]),
    row(1319, "ER_SP_COND_MISMATCH", Kind::INVALID_ARGUMENT, "there is no condition of this name; declare it")
        .prints(&[(MYSQL, "Undefined CONDITION: {x}")]),
    row(1320, "ER_SP_NORETURN", Kind::INVALID_ARGUMENT, "the function has no RETURN; add one")
        .prints(&[(MYSQL, "No RETURN found in FUNCTION {x}")]),
    row(1321, "ER_SP_NORETURNEND", Kind::INVALID_ARGUMENT, "the function came to its end without RETURN; add one to each way")
        .prints(&[(MYSQL, "FUNCTION {x} ended without RETURN")]),
    row(1322, "ER_SP_BAD_CURSOR_QUERY", Kind::INVALID_ARGUMENT, "a cursor needs a SELECT; correct it")
        .prints(&[(MYSQL, "Cursor statement must be a SELECT")]),
    row(1323, "ER_SP_BAD_CURSOR_SELECT", Kind::INVALID_ARGUMENT, "the SELECT of a cursor has INTO; move it to FETCH")
        .prints(&[(MYSQL, "Cursor SELECT must not have INTO")]),
    row(1324, "ER_SP_CURSOR_MISMATCH", Kind::NOT_FOUND, "there is no cursor of this name; declare it"),
    row(1325, "ER_SP_CURSOR_ALREADY_OPEN", Kind::INVALID_ARGUMENT, "the cursor is open already; close it first")
        .prints(&[(MYSQL, "Cursor is already open")]),
    row(1326, "ER_SP_CURSOR_NOT_OPEN", Kind::INVALID_ARGUMENT, "the cursor is not open; open it first"),
    row(1327, "ER_SP_UNDECLARED_VAR", Kind::INVALID_ARGUMENT, "the variable is not declared; declare it, or put @ in front")
        .prints(&[(MYSQL, "Undeclared variable: {x}")]),
    row(1328, "ER_SP_WRONG_NO_OF_FETCH_ARGS", Kind::INVALID_ARGUMENT, "FETCH has another count of variables than the cursor columns; make them equal")
        .prints(&[(MYSQL, "Incorrect number of FETCH variables")]),
    row(1329, "ER_SP_FETCH_NO_DATA", Kind::OK, "no row is left; go on without"),
    row(1330, "ER_SP_DUP_PARAM", Kind::INVALID_ARGUMENT, "a parameter stands twice; rename one")
        .prints(&[(MYSQL, "Duplicate parameter: {x}")]),
    row(1331, "ER_SP_DUP_VAR", Kind::INVALID_ARGUMENT, "a variable is declared twice; rename one")
        .prints(&[(MYSQL, "Duplicate variable: {x}")]),
    row(1332, "ER_SP_DUP_COND", Kind::INVALID_ARGUMENT, "a condition is declared twice; rename one")
        .prints(&[(MYSQL, "Duplicate condition: {x}")]),
    row(1333, "ER_SP_DUP_CURS", Kind::INVALID_ARGUMENT, "a cursor is declared twice; rename one"),
    row(1334, "ER_SP_CANT_ALTER", Kind::INTERNAL, "the routine could not be altered; see the log of the server"),
    row(1335, "ER_SP_SUBSELECT_NYI", Kind::UNSUPPORTED, "a subquery cannot stand there; set a variable first")
        .prints(&[(MYSQL, "Subquery value not supported")]),
    row(1336, "ER_STMT_NOT_ALLOWED_IN_SF_OR_TRG", Kind::UNSUPPORTED, "the statement is not allowed in a function or trigger, one that commits above all; do it outside")
        .prints(&[(MYSQL, "{x} is not allowed in stored function or trigger")]),
    row(1337, "ER_SP_VARCOND_AFTER_CURSHNDLR", Kind::INVALID_ARGUMENT, "variables must be declared before cursors and handlers; move them up")
        .prints(&[(MYSQL, "Variable or condition declaration after cursor or handler declaration")]),
    row(1338, "ER_SP_CURSOR_AFTER_HANDLER", Kind::INVALID_ARGUMENT, "cursors must be declared before handlers; move them up")
        .prints(&[(MYSQL, "Cursor declaration after handler declaration")]),
    row(1339, "ER_SP_CASE_NOT_FOUND", Kind::INVALID_ARGUMENT, "no branch of the CASE fits; add ELSE")
        .prints(&[(MYSQL, "Case not found for CASE statement")]),
    row(1340, "ER_FPARSER_TOO_BIG_FILE", Kind::TOO_LARGE, "a definition file of the server is too large; restore it")
        .prints(&[(MYSQL, "Configuration file '{x}' is too big")]),
    row(1341, "ER_FPARSER_BAD_HEADER", Kind::CORRUPT, "a definition file begins wrongly; restore it")
        .prints(&[(MYSQL, "Malformed file type header in file '{x}'")]),
    row(1342, "ER_FPARSER_EOF_IN_COMMENT", Kind::CORRUPT, "a definition file ends within a comment; restore it")
        .prints(&[(MYSQL, "Unexpected end of file while parsing comment '{x}'")]),
    row(1343, "ER_FPARSER_ERROR_IN_PARAMETER", Kind::CORRUPT, "a definition file has a wrong value; restore it")
        .prints(&[(MYSQL, "Error while parsing parameter '{x}' (line: '{x}')")]),
    row(1344, "ER_FPARSER_EOF_IN_UNKNOWN_PARAMETER", Kind::CORRUPT, "a definition file ends within a value that is not known; restore it")
        .prints(&[(MYSQL, "Unexpected end of file while skipping unknown parameter '{x}'")]),
    row(1345, "ER_VIEW_NO_EXPLAIN", Kind::PERMISSION_DENIED, "EXPLAIN of a view needs rights on its tables; ask for them")
        .prints(&[(MYSQL, "EXPLAIN/SHOW can not be issued; lacking privileges for underlying table"), (MYSQL, "ANALYZE/EXPLAIN/SHOW can not be issued; lacking privileges for underlying table")]),
    row(1346, "ER_FRM_UNKNOWN_TYPE", Kind::CORRUPT, "a definition file is of a type that is not known; restore it, or upgrade the server")
        .prints(&[(MYSQL, "File '{x}' has unknown type '{x}' in its header")]),
    row(1347, "ER_WRONG_OBJECT", Kind::INVALID_ARGUMENT, "the object is of another type, a view and no table perhaps; correct the statement")
        .prints(&[(MYSQL, "'{x}.{x}' is not of type '{x}'")]),
    row(1348, "ER_NONUPDATEABLE_COLUMN", Kind::INVALID_ARGUMENT, "the column is computed and cannot be set; leave it out")
        .prints(&[(MYSQL, "Column '{x}' is not updatable")]),
    row(1349, "ER_VIEW_SELECT_DERIVED", Kind::UNSUPPORTED, "a view cannot have a subquery in FROM in this version; make that a view of its own")
        .prints(&[(MYSQL, "View's SELECT contains a subquery in the FROM clause")]),
    row(1350, "ER_VIEW_SELECT_CLAUSE", Kind::INVALID_ARGUMENT, "the SELECT of a view has a clause that it may not have; remove it")
        .prints(&[(MYSQL, "View's SELECT contains a '{x}' clause")]),
    row(1351, "ER_VIEW_SELECT_VARIABLE", Kind::INVALID_ARGUMENT, "a view cannot use a variable or parameter; write the value")
        .prints(&[(MYSQL, "View's SELECT contains a variable or parameter")]),
    row(1352, "ER_VIEW_SELECT_TMPTABLE", Kind::INVALID_ARGUMENT, "a view cannot use a temporary table; use another")
        .prints(&[(MYSQL, "View's SELECT refers to a temporary table '{x}'")]),
    row(1353, "ER_VIEW_WRONG_LIST", Kind::INVALID_ARGUMENT, "the view has more or fewer names than columns; make them equal")
        .prints(&[(MYSQL, "In definition of view, derived table or common table expression, SELECT list and column names list have different column counts"), (MYSQL, "View's SELECT and view's field list have different column counts")]),
    row(1354, "ER_WARN_VIEW_MERGE", Kind::OK, "the view is not merged into its query; nothing to do, but it may be slow"),
    row(1355, "ER_WARN_VIEW_WITHOUT_KEY", Kind::OK, "the view does not show the whole key; see whether more rows changed than meant"),
    row(1356, "ER_VIEW_INVALID", Kind::FAILED_PRECONDITION, "the view needs a table, column or function that is gone, or its definer has no rights; create it again")
        .prints(&[(MYSQL, "View '{x}.{x}' references invalid table(s) or column(s) or function(s) or definer/invoker of view lack rights to use them")]),
    row(1357, "ER_SP_NO_DROP_SP", Kind::UNSUPPORTED, "a routine cannot drop or alter another; do it from outside")
        .prints(&[(MYSQL, "Can't drop or alter a {x} from within another stored routine")]),
    row(1358, "ER_SP_GOTO_IN_HNDLR", Kind::INVALID_ARGUMENT, "a handler cannot have GOTO; write it in another way")
        .prints(&[(MYSQL, "GOTO is not allowed in a stored procedure handler")]),
    row(1359, "ER_TRG_ALREADY_EXISTS", Kind::ALREADY_EXISTS, "the table has a trigger of this name already; drop it first").prints(&[(MYSQL, "Trigger already exists"), (MYSQL, "Trigger '{x}' already exists")]),
    row(1360, "ER_TRG_DOES_NOT_EXIST", Kind::NOT_FOUND, "there is no such trigger; go on without")
        .prints(&[(MYSQL, "Trigger does not exist")]),
    row(1361, "ER_TRG_ON_VIEW_OR_TEMP_TABLE", Kind::INVALID_ARGUMENT, "the table of the trigger is a view or temporary; take a base table")
        .prints(&[(MYSQL, "Trigger's '{x}' is view or temporary table"), (MYSQL, "Trigger's '{x}' is a view, temporary table or sequence")]),
    row(1362, "ER_TRG_CANT_CHANGE_ROW", Kind::INVALID_ARGUMENT, "a trigger cannot change this row; use BEFORE, and NEW")
        .prints(&[(MYSQL, "Updating of {x} row is not allowed in {x}trigger")]),
    row(1363, "ER_TRG_NO_SUCH_ROW_IN_TRG", Kind::INVALID_ARGUMENT, "INSERT has no OLD row, and DELETE no NEW one; correct the trigger")
        .prints(&[(MYSQL, "There is no {x} row in {x} trigger")]),
    row(1364, "ER_NO_DEFAULT_FOR_FIELD", Kind::CONSTRAINT, "a column without a default got no value; send one, or give it a default").prints(&[(MYSQL, "Field '{x}' doesn't have a default value")]),
    row(1365, "ER_DIVISION_BY_ZERO", Kind::INVALID_ARGUMENT, "a division by zero; check the divisor"),
    row(1366, "ER_TRUNCATED_WRONG_VALUE_FOR_FIELD", Kind::INVALID_ARGUMENT, "a value does not fit its column, as an emoji in utf8mb3 or '' for a number; correct it, or take utf8mb4")
        .prints(&[(MYSQL, "Incorrect {x} value: '{x}' for column '{x}' at row {x}"), (MYSQL, "Incorrect {x} value: '{x}' for column `{x}`.`{x}`.`{x}` at row {x}")]),
    row(1367, "ER_ILLEGAL_VALUE_FOR_TYPE", Kind::INVALID_ARGUMENT, "a number in the statement cannot be read; correct it")
        .prints(&[(MYSQL, "Illegal {x} '{x}' value found during parsing")]),
    row(1368, "ER_VIEW_NONUPD_CHECK", Kind::INVALID_ARGUMENT, "the view cannot be changed, so it has no CHECK OPTION; leave that out")
        .prints(&[(MYSQL, "CHECK OPTION on non-updatable view '{x}.{x}'"), (MYSQL, "CHECK OPTION on non-updatable view `{x}`.`{x}`")]),
    row(1369, "ER_VIEW_CHECK_FAILED", Kind::CONSTRAINT, "the row would not be seen through the view that it came through; correct the row")
        .prints(&[(MYSQL, "CHECK OPTION failed '{x}.{x}'"), (MYSQL, "CHECK OPTION failed `{x}`.`{x}`")]),
    row(1370, "ER_PROCACCESS_DENIED_ERROR", Kind::PERMISSION_DENIED, "the user may not run or change the routine; grant EXECUTE")
        .prints(&[(MYSQL, "{x} command denied to user '{x}'@'{x}' for routine '{x}'")]),
    row(1371, "ER_RELAY_LOG_FAIL", Kind::IO, "old relay logs could not be deleted; see the log of the replica")
        .prints(&[(MYSQL, "Failed purging old relay logs: {x}")]),
    row(1372, "ER_PASSWD_LENGTH", Kind::INVALID_ARGUMENT, "this is no hash of a password; send one of 41 characters, or the password itself")
        .prints(&[(MYSQL, "Password hash should be a {x}-digit hexadecimal number")]),
    row(1373, "ER_UNKNOWN_TARGET_BINLOG", Kind::NOT_FOUND, "there is no binary log of this name; see SHOW BINARY LOGS")
        .prints(&[(MYSQL, "Target log not found in binlog index")]),
    row(1374, "ER_IO_ERR_LOG_INDEX_READ", Kind::IO, "the list of the binary logs cannot be read; see the log of the server").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "I/O error reading log index file")]),
    row(1375, "ER_BINLOG_PURGE_PROHIBITED", Kind::UNSUPPORTED, "the configuration forbids to purge binary logs; change it")
        .prints(&[(MYSQL, "Server configuration does not permit binlog purge")]),
    row(1376, "ER_FSEEK_FAIL", Kind::IO, "a file could not be read from its place; see the log of the server").effect(Effect::NOT_APPLIED),
    row(1377, "ER_BINLOG_PURGE_FATAL_ERR", Kind::IO, "the binary logs were purged in part; see the log of the server")
        .prints(&[(MYSQL, "Fatal error during log purge")]),
    row(1378, "ER_LOG_IN_USE", Kind::BUSY, "a replica still reads the binary log to purge; wait until it is through")
        .prints(&[(MYSQL, "A purgeable log is in use, will not purge")]),
    row(1379, "ER_LOG_PURGE_UNKNOWN_ERR", Kind::INTERNAL, "purging the binary logs failed; see the log of the server")
        .prints(&[(MYSQL, "Unknown error during log purge")]),
    row(1380, "ER_RELAY_LOG_INIT", Kind::IO, "the place in the relay log cannot be found; set the replica up again").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Failed initializing relay log position: {x}")]),
    row(1381, "ER_NO_BINARY_LOGGING", Kind::UNSUPPORTED, "the server writes no binary log; set log_bin, and restart")
        .prints(&[(MYSQL, "You are not using binary logging")]),
    row(1382, "ER_RESERVED_SYNTAX", Kind::INVALID_ARGUMENT, "the name is kept for the server; take another")
        .prints(&[(MYSQL, "The '{x}' syntax is reserved for purposes internal to the MySQL server"), (MYSQL, "The '{x}' syntax is reserved for purposes internal to the MariaDB server")]),
    row(1383, "ER_WSAS_FAILED", Kind::INTERNAL, "the sockets of Windows did not start; restart the machine").effect(Effect::NOT_APPLIED),
    row(1384, "ER_DIFF_GROUPS_PROC", Kind::UNSUPPORTED, "procedures with other groups cannot be handled; leave PROCEDURE out")
        .prints(&[(MYSQL, "Can't handle procedures with different groups yet")]),
    row(1385, "ER_NO_GROUP_FOR_PROC", Kind::INVALID_ARGUMENT, "the SELECT needs a group for its PROCEDURE; add GROUP BY")
        .prints(&[(MYSQL, "Select must have a group with this procedure")]),
    row(1386, "ER_ORDER_WITH_PROC", Kind::INVALID_ARGUMENT, "ORDER BY does not go with PROCEDURE; leave one out")
        .prints(&[(MYSQL, "Can't use ORDER clause with this procedure")]),
    row(1387, "ER_LOGGING_PROHIBIT_CHANGING_OF", Kind::FAILED_PRECONDITION, "replication forbids this change of the server's settings; stop it first")
        .prints(&[(MYSQL, "Binary logging and replication forbid changing the global server {x}")]),
    row(1388, "ER_NO_FILE_MAPPING", Kind::IO, "a file cannot be mapped; see the errno in the text").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Can't map file: {x}, errno: {x}")]),
    row(1389, "ER_WRONG_MAGIC", Kind::CORRUPT, "a file does not begin as it must; restore it"),
    row(1390, "ER_PS_MANY_PARAM", Kind::TOO_LARGE, "the statement has more than 65,535 placeholders; send fewer rows at a time").prints(&[(MYSQL, "Prepared statement contains too many placeholders")]),
    row(1391, "ER_KEY_PART_0", Kind::INVALID_ARGUMENT, "a part of an index would have length 0; give it a length")
        .prints(&[(MYSQL, "Key part '{x}' length cannot be 0")]),
    row(1392, "ER_VIEW_CHECKSUM", Kind::CORRUPT, "the text of a view does not fit its checksum; create the view again")
        .prints(&[(MYSQL, "View text checksum failed")]),
    row(1393, "ER_VIEW_MULTIUPDATE", Kind::INVALID_ARGUMENT, "an update through a join view changes two tables; send two statements")
        .prints(&[(MYSQL, "Can not modify more than one base table through a join view '{x}.{x}'")]),
    row(1394, "ER_VIEW_NO_INSERT_FIELD_LIST", Kind::INVALID_ARGUMENT, "an INSERT into a join view needs a list of columns; add it")
        .prints(&[(MYSQL, "Can not insert into join view '{x}.{x}' without fields list")]),
    row(1395, "ER_VIEW_DELETE_MERGE_VIEW", Kind::INVALID_ARGUMENT, "a join view cannot be deleted from; delete from its table")
        .prints(&[(MYSQL, "Can not delete from join view '{x}.{x}'")]),
    row(1396, "ER_CANNOT_USER", Kind::FAILED_PRECONDITION, "the user is there already, or is not there, and the others of the statement are done; write IF EXISTS or IF NOT EXISTS")
        .effect(Effect::MAYBE_APPLIED)
        .prints(&[(MYSQL, "Operation {x} failed for {x}")]),
    row(1397, "ER_XAER_NOTA", Kind::NOT_FOUND, "no branch has this XID, since it was committed or rolled back, or its session still has it; ask XA RECOVER, and read back")
        .effect(Effect::MAYBE_APPLIED)
        .prints(&[(MYSQL, "XAER_NOTA: Unknown XID")]),
    row(1398, "ER_XAER_INVAL", Kind::INVALID_ARGUMENT, "the XA statement has wrong arguments; correct them")
        .prints(&[(MYSQL, "XAER_INVAL: Invalid arguments (or unsupported command)")]),
    row(1399, "ER_XAER_RMFAIL", Kind::FAILED_PRECONDITION, "the branch is in a state in which this cannot be done; finish the steps of XA in their order")
        .prints(&[(MYSQL, "XAER_RMFAIL: The command cannot be executed when global transaction is in the  {x} state")]),
    row(1400, "ER_XAER_OUTSIDE", Kind::FAILED_PRECONDITION, "the session has a transaction of its own; end it before XA START")
        .prints(&[(MYSQL, "XAER_OUTSIDE: Some work is done outside global transaction")]),
    row(1401, "ER_XAER_RMERR", Kind::INTERNAL, "the branch failed for good; compare the data of all members").lost(Lost::TRANSACTION)
        .prints(&[(MYSQL, "XAER_RMERR: Fatal error occurred in the transaction branch - check your data for consistency")]),
    row(1402, "ER_XA_RBROLLBACK", Kind::ABORTED, "the branch was rolled back; run the whole transaction again").lost(Lost::TRANSACTION)
        .prints(&[(MYSQL, "XA_RBROLLBACK: Transaction branch was rolled back")]),
    row(1403, "ER_NONEXISTING_PROC_GRANT", Kind::NOT_FOUND, "the user has no such right on the routine, so there is none to revoke; go on without")
        .prints(&[(MYSQL, "There is no such grant defined for user '{x}' on host '{x}' on routine '{x}'")]),
    row(1404, "ER_PROC_AUTO_GRANT_FAIL", Kind::PERMISSION_DENIED, "the creator of the routine did not get rights on it; grant EXECUTE and ALTER ROUTINE")
        .prints(&[(MYSQL, "Failed to grant EXECUTE and ALTER ROUTINE privileges")]),
    row(1405, "ER_PROC_AUTO_REVOKE_FAIL", Kind::INTERNAL, "rights on the dropped routine are still there; revoke them")
        .prints(&[(MYSQL, "Failed to revoke all privileges to dropped routine")]),
    row(1406, "ER_DATA_TOO_LONG", Kind::TOO_LARGE, "a text is longer than its column; shorten it, or widen the column").prints(&[(MYSQL, "Data too long for column '{x}' at row {x}")]),
    row(1407, "ER_SP_BAD_SQLSTATE", Kind::INVALID_ARGUMENT, "that is no SQLSTATE; it has five digits or capital letters"),
    row(1409, "ER_LOAD_FROM_FIXED_SIZE_ROWS_TO_VAR", Kind::INVALID_ARGUMENT, "a file with fields of fixed size cannot be read into a variable; use separators")
        .prints(&[(MYSQL, "Can't load value from file with fixed size rows to variable")]),
    row(1410, "ER_CANT_CREATE_USER_WITH_GRANT", Kind::PERMISSION_DENIED, "GRANT may not create a user here; send CREATE USER first")
        .prints(&[(MYSQL, "You are not allowed to create a user with GRANT")]),
    row(1411, "ER_WRONG_VALUE_FOR_TYPE", Kind::INVALID_ARGUMENT, "a text does not fit its format, as in STR_TO_DATE; correct one of them")
        .prints(&[(MYSQL, "Incorrect {x} value: '{x}' for function {x}")]),
    row(1412, "ER_TABLE_DEF_CHANGED", Kind::STALE_METADATA, "the table was altered after your transaction began; run it again from BEGIN")
        .lost(Lost::TRANSACTION).advice(Advice::REDO).prints(&[(MYSQL, "Table definition has changed, please retry transaction")]),
    row(1413, "ER_SP_DUP_HANDLER", Kind::INVALID_ARGUMENT, "two handlers of a block are for the same; remove one")
        .prints(&[(MYSQL, "Duplicate handler declared in the same block")]),
    row(1414, "ER_SP_NOT_VAR_ARG", Kind::INVALID_ARGUMENT, "the routine writes to this argument, so it must be a variable; pass @name")
        .prints(&[(MYSQL, "OUT or INOUT argument {x} for routine {x} is not a variable or NEW pseudo-variable in BEFORE trigger")]),
    row(1415, "ER_SP_NO_RETSET", Kind::UNSUPPORTED, "a function or trigger cannot return rows; select INTO a variable")
        .prints(&[(MYSQL, "Not allowed to return a result set from a {x}")]),
    row(1416, "ER_CANT_CREATE_GEOMETRY_OBJECT", Kind::INVALID_ARGUMENT, "the value is no geometry; make it with ST_GeomFromText")
        .prints(&[(MYSQL, "Cannot get geometry object from data you send to the GEOMETRY field")]),
    row(1417, "ER_FAILED_ROUTINE_BREAK_BINLOG", Kind::INTERNAL, "a function failed after it had written, and replicas may differ; compare them")
        .prints(&[(MYSQL, "A routine failed and has neither NO SQL nor READS SQL DATA in its declaration and binary logging is enabled; if non-transactional tables were updated, the binary log will miss their changes")]),
    row(1418, "ER_BINLOG_UNSAFE_ROUTINE", Kind::FAILED_PRECONDITION, "the function does not say what it reads, which the binary log wants; add DETERMINISTIC or READS SQL DATA, or set log_bin_trust_function_creators")
        .prints(&[(MYSQL, "This function has none of DETERMINISTIC, NO SQL, or READS SQL DATA in its declaration and binary logging is enabled (you *might* want to use the less safe log_bin_trust_function_creators variable)")]),
    row(1419, "ER_BINLOG_CREATE_ROUTINE_NEED_SUPER", Kind::PERMISSION_DENIED, "functions and triggers need SUPER while the binary log is on; set log_bin_trust_function_creators")
        .prints(&[(MYSQL, "You do not have the SUPER privilege and binary logging is enabled (you *might* want to use the less safe log_bin_trust_function_creators variable)")]),
    row(1420, "ER_EXEC_STMT_WITH_OPEN_CURSOR", Kind::FAILED_PRECONDITION, "the prepared statement has an open cursor; reset it first")
        .prints(&[(MYSQL, "You can't execute a prepared statement which has an open cursor associated with it. Reset the statement to re-execute it")]),
    row(1421, "ER_STMT_HAS_NO_OPEN_CURSOR", Kind::FAILED_PRECONDITION, "the prepared statement has no open cursor; execute it first")
        .prints(&[(MYSQL, "The statement ({x}) has no open cursor")]),
    row(1422, "ER_COMMIT_NOT_ALLOWED_IN_SF_OR_TRG", Kind::UNSUPPORTED, "a function or trigger cannot commit, also by a DDL; do it outside")
        .prints(&[(MYSQL, "Explicit or implicit commit is not allowed in stored function or trigger")]),
    row(1423, "ER_NO_DEFAULT_FOR_VIEW_FIELD", Kind::CONSTRAINT, "a column of the view's table has no default, and got no value; send one")
        .prints(&[(MYSQL, "Field of view '{x}.{x}' underlying table doesn't have a default value")]),
    row(1424, "ER_SP_NO_RECURSION", Kind::UNSUPPORTED, "functions and triggers cannot call themselves; use a procedure")
        .prints(&[(MYSQL, "Recursive stored functions and triggers are not allowed")]),
    row(1425, "ER_TOO_BIG_SCALE", Kind::INVALID_ARGUMENT, "a column has too many decimals; take fewer")
        .prints(&[(MYSQL, "Too big scale {x} specified for column '{x}'. Maximum is {x}"), (MYSQL, "Too big scale specified for '{x}'. Maximum is {x}")]),
    row(1426, "ER_TOO_BIG_PRECISION", Kind::INVALID_ARGUMENT, "a column has too many digits; take fewer")
        .prints(&[(MYSQL, "Too-big precision {x} specified for '{x}'. Maximum is {x}"), (MYSQL, "Too big precision specified for '{x}'. Maximum is {x}")]),
    row(1427, "ER_M_BIGGER_THAN_D", Kind::INVALID_ARGUMENT, "a column would have more decimals than digits; M in (M,D) is the larger one")
        .prints(&[(MYSQL, "For float(M,D), double(M,D) or decimal(M,D), M must be >= D (column '{x}')")]),
    row(1428, "ER_WRONG_LOCK_OF_SYSTEM_TABLE", Kind::FAILED_PRECONDITION, "tables of the system cannot be locked with others; lock them alone")
        .prints(&[(MYSQL, "You can't combine write-locking of system tables with other tables or lock types")]),
    row(1429, "ER_CONNECT_TO_FOREIGN_DATA_SOURCE", Kind::UNAVAILABLE, "the server cannot reach that of a FEDERATED table; see whether that runs")
        .prints(&[(MYSQL, "Unable to connect to foreign data source: {x}")]),
    row(1430, "ER_QUERY_ON_FOREIGN_DATA_SOURCE", Kind::INTERNAL, "the server of a FEDERATED table failed; the text says why")
        .prints(&[(MYSQL, "There was a problem processing the query on the foreign data source. Data source error: {x}")]),
    row(1431, "ER_FOREIGN_DATA_SOURCE_DOESNT_EXIST", Kind::NOT_FOUND, "the server of a FEDERATED table has no such table; correct CONNECTION")
        .prints(&[(MYSQL, "The foreign data source you are trying to reference does not exist. Data source error:  {x}")]),
    row(1432, "ER_FOREIGN_DATA_STRING_INVALID_CANT_CREATE", Kind::INVALID_ARGUMENT, "CONNECTION of a FEDERATED table has not the right form, and no table was made; correct it")
        .prints(&[(MYSQL, "Can't create federated table. The data source connection string '{x}' is not in the correct format")]),
    row(1433, "ER_FOREIGN_DATA_STRING_INVALID", Kind::INVALID_ARGUMENT, "the string of a connection has not the right form; write scheme://user@host/database/table")
        .prints(&[(MYSQL, "The data source connection string '{x}' is not in the correct format")]),
    row(1434, "ER_CANT_CREATE_FEDERATED_TABLE", Kind::FAILED_PRECONDITION, "the FEDERATED table cannot be made, and the text says why; correct that on the other server")
        .prints(&[(MYSQL, "Can't create federated table. Foreign data src error:  {x}")]),
    row(1435, "ER_TRG_IN_WRONG_SCHEMA", Kind::INVALID_ARGUMENT, "a trigger must be in the database of its table; create it there")
        .prints(&[(MYSQL, "Trigger in wrong schema")]),
    row(1436, "ER_STACK_OVERRUN_NEED_MORE", Kind::EXHAUSTED, "the stack of the server's thread does not suffice; raise thread_stack").advice(Advice::FIX_CONFIG)
        .prints(&[(MYSQL, "Thread stack overrun:  {x} bytes used of a {x} byte stack, and {x} bytes needed.  Use 'mysqld --thread_stack=#' to specify a bigger stack"), (MYSQL, "Thread stack overrun:  {x} bytes used of a {x} byte stack, and {x} bytes needed. Consider increasing the thread_stack system variable")]),
    row(1437, "ER_TOO_LONG_BODY", Kind::TOO_LARGE, "the text of the routine is too long; split it")
        .prints(&[(MYSQL, "Routine body for '{x}' is too long")]),
    row(1438, "ER_WARN_CANT_DROP_DEFAULT_KEYCACHE", Kind::OK, "the default key cache stays; nothing to do"),
    row(1439, "ER_TOO_BIG_DISPLAYWIDTH", Kind::INVALID_ARGUMENT, "the width of the column is too large; leave it out")
        .prints(&[(MYSQL, "Display width out of range for column '{x}' (max = {x})"), (MYSQL, "Display width out of range for '{x}' (max = {x})")]),
    row(1440, "ER_XAER_DUPID", Kind::ALREADY_EXISTS, "a branch with this XID is there already; take a new one, or finish that")
        .prints(&[(MYSQL, "XAER_DUPID: The XID already exists")]),
    row(1441, "ER_DATETIME_FUNCTION_OVERFLOW", Kind::OUT_OF_RANGE, "a date would leave the range of the calendar; compute it otherwise")
        .prints(&[(MYSQL, "Datetime function: {x} field overflow")]),
    row(1442, "ER_CANT_UPDATE_USED_TABLE_IN_SF_OR_TRG", Kind::INVALID_ARGUMENT, "a trigger or function changes the table whose statement called it; set NEW instead, or do it outside")
        .prints(&[(MYSQL, "Can't update table '{x}' in stored function/trigger because it is already used by statement which invoked this stored function/trigger")]),
    row(1443, "ER_VIEW_PREVENT_UPDATE", Kind::INVALID_ARGUMENT, "the view reads the table that the statement changes; change another way")
        .prints(&[(MYSQL, "The definition of table '{x}' prevents operation {x} on table '{x}'")]),
    row(1444, "ER_PS_NO_RECURSION", Kind::UNSUPPORTED, "a prepared statement cannot run itself; write it in another way")
        .prints(&[(MYSQL, "The prepared statement contains a stored routine call that refers to that same statement. It's not allowed to execute a prepared statement in such a recursive manner")]),
    row(1445, "ER_SP_CANT_SET_AUTOCOMMIT", Kind::UNSUPPORTED, "autocommit cannot be set in a function or trigger; set it outside")
        .prints(&[(MYSQL, "Not allowed to set autocommit from a stored function or trigger")]),
    row(1446, "ER_MALFORMED_DEFINER", Kind::INVALID_ARGUMENT, "the definer is no user of the form name@host; correct it")
        .prints(&[(MYSQL, "Definer is not fully qualified")]),
    row(1447, "ER_VIEW_FRM_NO_USER", Kind::OK, "the view has no definer, so yours is used; create it again"),
    row(1448, "ER_VIEW_OTHER_USER", Kind::PERMISSION_DENIED, "you may not make a view in another's name; leave DEFINER out, or ask for SET USER")
        .prints(&[(MYSQL, "You need the SUPER privilege for creation view with '{x}'@'{x}' definer")]),
    row(1449, "ER_NO_SUCH_USER", Kind::NOT_FOUND, "the definer of a view, routine or trigger is no user here; create him, or create it again with another DEFINER")
        .prints(&[(MYSQL, "The user specified as a definer ('{x}'@'{x}') does not exist")]),
    row(1450, "ER_FORBID_SCHEMA_CHANGE", Kind::UNSUPPORTED, "a view or trigger cannot move to another database; create it there")
        .prints(&[(MYSQL, "Changing schema from '{x}' to '{x}' is not allowed")]),
    row(1451, "ER_ROW_IS_REFERENCED_2", Kind::CONSTRAINT, "rows of another table point to this one; keep it, or delete those first if they may go")
        .prints(&[(MYSQL, "Cannot delete or update a parent row: a foreign key constraint fails{x}"), (MYSQL, "Cannot delete or update a parent row: a foreign key constraint fails ({x})")]),
    row(1452, "ER_NO_REFERENCED_ROW_2", Kind::CONSTRAINT, "the row points to a parent that is not there, or not committed yet; insert the parent first")
        .prints(&[(MYSQL, "Cannot add or update a child row: a foreign key constraint fails{x}"), (MYSQL, "Cannot add or update a child row: a foreign key constraint fails ({x})")]),
    row(1453, "ER_SP_BAD_VAR_SHADOW", Kind::INVALID_ARGUMENT, "the name of a variable is also a word of SQL; put it into backquotes")
        .prints(&[(MYSQL, "Variable '{x}' must be quoted with `...`, or renamed")]),
    row(1454, "ER_TRG_NO_DEFINER", Kind::OK, "the trigger has no definer, and runs with the rights of whoever fires it; create it again"),
    row(1455, "ER_OLD_FILE_FORMAT", Kind::FAILED_PRECONDITION, "the object is of an old format; create it again")
        .prints(&[(MYSQL, "'{x}' has an old format, you should re-create the '{x}' object(s)")]),
    row(1456, "ER_SP_RECURSION_LIMIT", Kind::FAILED_PRECONDITION, "the procedure calls itself more often than max_sp_recursion_depth; raise it")
        .prints(&[(MYSQL, "Recursive limit {x} (as set by the max_sp_recursion_depth variable) was exceeded for routine {x}")]),
    row(1457, "ER_SP_PROC_TABLE_CORRUPT", Kind::CORRUPT, "the routine cannot be loaded, since mysql.proc is damaged; run mariadb-upgrade")
        .prints(&[(MYSQL, "Failed to load routine {x}. The data dictionary table missing, corrupt, or contains bad data (internal code {x})"), (MYSQL, "Failed to load routine {x} (internal code {x}). For more details, run SHOW WARNINGS")]),
    row(1458, "ER_SP_WRONG_NAME", Kind::INVALID_ARGUMENT, "the name of the routine is not allowed; take another")
        .prints(&[(MYSQL, "Incorrect routine name '{x}'")]),
    row(1459, "ER_TABLE_NEEDS_UPGRADE", Kind::FAILED_PRECONDITION, "the table is of an older version; run mariadb-upgrade, or REPAIR TABLE")
        .prints(&[(MYSQL, "Table upgrade required. Please do \"REPAIR TABLE `{x}`\" or dump/reload to fix it!"), (MYSQL, "Upgrade required. Please do \"REPAIR {x} `{x}`\" or dump/reload to fix it!")]),
    row(1460, "ER_SP_NO_AGGREGATE", Kind::UNSUPPORTED, "a stored function cannot be AGGREGATE here; use a loaded one")
        .prints(&[(MYSQL, "AGGREGATE is not supported for stored functions")]),
    row(1461, "ER_MAX_PREPARED_STMT_COUNT_REACHED", Kind::QUOTA_EXCEEDED, "the server holds max_prepared_stmt_count statements; close those that you do not need, or raise it")
        .prints(&[(MYSQL, "Can't create more than max_prepared_stmt_count statements (current value: {x})")]),
    row(1462, "ER_VIEW_RECURSIVE", Kind::INVALID_ARGUMENT, "a view would contain itself; write it in another way")
        .prints(&[(MYSQL, "`{x}`.`{x}` contains view recursion")]),
    row(1463, "ER_NON_GROUPING_FIELD_USED", Kind::INVALID_ARGUMENT, "HAVING names a column that is not grouped; add it to GROUP BY")
        .prints(&[(MYSQL, "Non-grouping field '{x}' is used in {x} clause")]),
    row(1464, "ER_TABLE_CANT_HANDLE_SPKEYS", Kind::UNSUPPORTED, "this storage engine has no SPATIAL index; take InnoDB")
        .prints(&[(MYSQL, "The used table type doesn't support SPATIAL indexes"), (MYSQL, "The storage engine {x} doesn't support SPATIAL indexes")]),
    row(1465, "ER_NO_TRIGGERS_ON_SYSTEM_SCHEMA", Kind::UNSUPPORTED, "tables of the system take no triggers; use the binary log or the audit plugin")
        .prints(&[(MYSQL, "Triggers can not be created on system tables")]),
    row(1466, "ER_REMOVED_SPACES", Kind::OK, "spaces in front of a name were removed; nothing to do"),
    row(1467, "ER_AUTOINC_READ_FAILED", Kind::EXHAUSTED, "no further number for AUTO_INCREMENT can be had; widen the column to BIGINT")
        .advice(Advice::FIX_CONFIG).prints(&[(MYSQL, "Failed to read auto-increment value from storage engine")]),
    row(1470, "ER_WRONG_STRING_LENGTH", Kind::TOO_LARGE, "a text is longer than the field of the server for it; shorten it")
        .prints(&[(MYSQL, "String '{x}' is too long for {x} (should be no longer than {x})")]),
    row(1471, "ER_NON_INSERTABLE_TABLE", Kind::INVALID_ARGUMENT, "nothing can be inserted into this view; insert into its table")
        .prints(&[(MYSQL, "The target table {x} of the {x} is not insertable-into")]),
    row(1472, "ER_ADMIN_WRONG_MRG_TABLE", Kind::FAILED_PRECONDITION, "a table of a MERGE table differs, or is not there; make them alike")
        .prints(&[(MYSQL, "Table '{x}' is differently defined or of non-MyISAM type or doesn't exist")]),
    row(1473, "ER_TOO_HIGH_LEVEL_OF_NESTING_FOR_SELECT", Kind::TOO_LARGE, "SELECTs are nested too deep; write the query in another way")
        .prints(&[(MYSQL, "Too high level of nesting for select")]),
    row(1474, "ER_NAME_BECOMES_EMPTY", Kind::INVALID_ARGUMENT, "a name consists of spaces alone; take another")
        .prints(&[(MYSQL, "Name '{x}' has become ''")]),
    row(1475, "ER_AMBIGUOUS_FIELD_TERM", Kind::INVALID_ARGUMENT, "the separator of fields begins like a field; take another, and ENCLOSED BY")
        .prints(&[(MYSQL, "First character of the FIELDS TERMINATED string is ambiguous; please use non-optional and non-empty FIELDS ENCLOSED BY")]),
    row(1476, "ER_FOREIGN_SERVER_EXISTS", Kind::ALREADY_EXISTS, "the foreign server is defined already; go on with it")
        .prints(&[(MYSQL, "The foreign server, {x}, you are trying to create already exists"), (MYSQL, "Cannot create foreign server '{x}' as it already exists")]),
    row(1477, "ER_FOREIGN_SERVER_DOESNT_EXIST", Kind::NOT_FOUND, "no foreign server of this name is defined; send CREATE SERVER")
        .prints(&[(MYSQL, "The foreign server name you are trying to reference does not exist. Data source error:  {x}")]),
    row(1478, "ER_ILLEGAL_HA_CREATE_OPTION", Kind::UNSUPPORTED, "the storage engine has no such option, as ROW_FORMAT of the table; remove it, or set innodb_strict_mode = OFF")
        .prints(&[(MYSQL, "Table storage engine '{x}' does not support the create option '{x}'")]),
    row(1479, "ER_PARTITION_REQUIRES_VALUES_ERROR", Kind::INVALID_ARGUMENT, "partitions by RANGE or LIST need VALUES; add them")
        .prints(&[(MYSQL, "Syntax error: {x} PARTITIONING requires definition of VALUES {x} for each partition")]),
    row(1480, "ER_PARTITION_WRONG_VALUES_ERROR", Kind::INVALID_ARGUMENT, "partitions of this kind have no such VALUES; correct them")
        .prints(&[(MYSQL, "Only {x} PARTITIONING can use VALUES {x} in partition definition")]),
    row(1481, "ER_PARTITION_MAXVALUE_ERROR", Kind::INVALID_ARGUMENT, "MAXVALUE is for the last partition; move it there")
        .prints(&[(MYSQL, "MAXVALUE can only be used in last partition definition")]),
    row(1482, "ER_PARTITION_SUBPARTITION_ERROR", Kind::INVALID_ARGUMENT, "subpartitions are by HASH or KEY; correct them")
        .prints(&[(MYSQL, "Subpartitions can only be hash partitions and by key")]),
    row(1483, "ER_PARTITION_SUBPART_MIX_ERROR", Kind::INVALID_ARGUMENT, "some partitions have subpartitions and some have not; define them for all")
        .prints(&[(MYSQL, "Must define subpartitions on all partitions if on one partition")]),
    row(1484, "ER_PARTITION_WRONG_NO_PART_ERROR", Kind::INVALID_ARGUMENT, "the count of partitions is not that of the list; correct it")
        .prints(&[(MYSQL, "Wrong number of partitions defined, mismatch with previous setting")]),
    row(1485, "ER_PARTITION_WRONG_NO_SUBPART_ERROR", Kind::INVALID_ARGUMENT, "the count of subpartitions is not that of the list; correct it")
        .prints(&[(MYSQL, "Wrong number of subpartitions defined, mismatch with previous setting")]),
    row(1486, "ER_WRONG_EXPR_IN_PARTITION_FUNC_ERROR", Kind::INVALID_ARGUMENT, "the partitions depend on a value that changes, or none; take a column")
        .prints(&[(MYSQL, "Constant, random or timezone-dependent expressions in (sub)partitioning function are not allowed")]),
    row(1487, "ER_NOT_CONSTANT_EXPRESSION", Kind::INVALID_ARGUMENT, "the expression must be constant; write a value")
        .prints(&[(MYSQL, "Expression in RANGE/LIST VALUES must be constant"), (MYSQL, "Expression in {x} must be constant")]),
    row(1488, "ER_FIELD_NOT_FOUND_PART_ERROR", Kind::INVALID_ARGUMENT, "the partitions are by a column that the table has not; correct it")
        .prints(&[(MYSQL, "Field in list of fields for partition function not found in table")]),
    row(1489, "ER_LIST_OF_FIELDS_ONLY_IN_HASH_ERROR", Kind::INVALID_ARGUMENT, "a list of columns is for partitions by KEY; write an expression")
        .prints(&[(MYSQL, "List of fields is only allowed in KEY partitions")]),
    row(1490, "ER_INCONSISTENT_PARTITION_INFO_ERROR", Kind::CORRUPT, "what the table says of its partitions contradicts itself; restore it")
        .prints(&[(MYSQL, "The partition info in the frm file is not consistent with what can be written into the frm file")]),
    row(1491, "ER_PARTITION_FUNC_NOT_ALLOWED_ERROR", Kind::INVALID_ARGUMENT, "the function of the partitions must give a whole number; correct it")
        .prints(&[(MYSQL, "The {x} function returns the wrong type")]),
    row(1492, "ER_PARTITIONS_MUST_BE_DEFINED_ERROR", Kind::INVALID_ARGUMENT, "partitions of this kind must be listed; list them")
        .prints(&[(MYSQL, "For {x} partitions each partition must be defined")]),
    row(1493, "ER_RANGE_NOT_INCREASING_ERROR", Kind::INVALID_ARGUMENT, "the limits of the partitions do not rise; sort them")
        .prints(&[(MYSQL, "VALUES LESS THAN value must be strictly increasing for each partition")]),
    row(1494, "ER_INCONSISTENT_TYPE_OF_FUNCTIONS_ERROR", Kind::INVALID_ARGUMENT, "the VALUES have another type than the function of the partitions; make them equal")
        .prints(&[(MYSQL, "VALUES value must be of same type as partition function")]),
    row(1495, "ER_MULTIPLE_DEF_CONST_IN_LIST_PART_ERROR", Kind::INVALID_ARGUMENT, "a value stands in two partitions; remove one")
        .prints(&[(MYSQL, "Multiple definition of same constant in list partitioning")]),
    row(1496, "ER_PARTITION_ENTRY_ERROR", Kind::INVALID_ARGUMENT, "partitions stand where no table is made; remove them")
        .prints(&[(MYSQL, "Partitioning can not be used stand-alone in query")]),
    row(1497, "ER_MIX_HANDLER_ERROR", Kind::INVALID_ARGUMENT, "the partitions have different storage engines; take one")
        .prints(&[(MYSQL, "The mix of handlers in the partitions is not allowed in this version of MySQL"), (MYSQL, "The mix of handlers in the partitions is not allowed in this version of MariaDB")]),
    row(1498, "ER_PARTITION_NOT_DEFINED_ERROR", Kind::INVALID_ARGUMENT, "partitions of this engine need more definitions; add what the text names")
        .prints(&[(MYSQL, "For the partitioned engine it is necessary to define all {x}")]),
    row(1499, "ER_TOO_MANY_PARTITIONS_ERROR", Kind::TOO_LARGE, "the table would have too many partitions; take fewer")
        .prints(&[(MYSQL, "Too many partitions (including subpartitions) were defined")]),
    row(1500, "ER_SUBPARTITION_ERROR", Kind::INVALID_ARGUMENT, "subpartitions need partitions by RANGE or LIST; correct them")
        .prints(&[(MYSQL, "It is only possible to mix RANGE/LIST partitioning with HASH/KEY partitioning for subpartitioning")]),
    row(1501, "ER_CANT_CREATE_HANDLER_FILE", Kind::IO, "a file of the partitions cannot be created; see the disk").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Failed to create specific handler file")]),
    row(1502, "ER_BLOB_FIELD_IN_PART_FUNC_ERROR", Kind::INVALID_ARGUMENT, "partitions cannot be by a BLOB; take another column")
        .prints(&[(MYSQL, "A BLOB field is not allowed in partition function")]),
    row(1503, "ER_UNIQUE_KEY_NEED_ALL_FIELDS_IN_PF", Kind::INVALID_ARGUMENT, "the primary and each unique key must have the columns of the partitions; add them to the key")
        .prints(&[(MYSQL, "A {x} must include all columns in the table's partitioning function (prefixed columns are not considered)"), (MYSQL, "A {x} must include all columns in the table's partitioning function")]),
    row(1504, "ER_NO_PARTS_ERROR", Kind::INVALID_ARGUMENT, "there must be one partition at least; correct the count")
        .prints(&[(MYSQL, "Number of {x} = 0 is not an allowed value")]),
    row(1505, "ER_PARTITION_MGMT_ON_NONPARTITIONED", Kind::FAILED_PRECONDITION, "the table has no partitions; leave that clause out")
        .prints(&[(MYSQL, "Partition management on a not partitioned table is not possible")]),
    row(1506, "ER_FEATURE_NOT_SUPPORTED_WITH_PARTITIONING", Kind::UNSUPPORTED, "a table with partitions cannot have this, foreign keys above all; do without one of them")
        .aliases(&["ER_FOREIGN_KEY_ON_PARTITIONED"])
        .prints(&[(MYSQL, "Foreign keys are not yet supported in conjunction with partitioning"), (MYSQL, "Partitioned tables do not support {x}")]),
    row(1507, "ER_PARTITION_DOES_NOT_EXIST", Kind::NOT_FOUND, "there is no partition of this name; see information_schema.PARTITIONS").aliases(&["ER_DROP_PARTITION_NON_EXISTENT"])
        .prints(&[(MYSQL, "Error in list of partitions to {x}"), (MYSQL, "Wrong partition name or partition list")]),
    row(1508, "ER_DROP_LAST_PARTITION", Kind::INVALID_ARGUMENT, "the last partition cannot be dropped; drop the table")
        .prints(&[(MYSQL, "Cannot remove all partitions, use DROP TABLE instead")]),
    row(1509, "ER_COALESCE_ONLY_ON_HASH_PARTITION", Kind::INVALID_ARGUMENT, "COALESCE PARTITION is for HASH and KEY; use DROP PARTITION")
        .prints(&[(MYSQL, "COALESCE PARTITION can only be used on HASH/KEY partitions")]),
    row(1510, "ER_REORG_HASH_ONLY_ON_SAME_NO", Kind::INVALID_ARGUMENT, "REORGANIZE cannot change the count of these partitions; use ADD or COALESCE")
        .prints(&[(MYSQL, "REORGANIZE PARTITION can only be used to reorganize partitions not to change their numbers")]),
    row(1511, "ER_REORG_NO_PARAM_ERROR", Kind::INVALID_ARGUMENT, "REORGANIZE PARTITION needs names here; add them")
        .prints(&[(MYSQL, "REORGANIZE PARTITION without parameters can only be used on auto-partitioned tables using HASH PARTITIONs")]),
    row(1512, "ER_ONLY_ON_RANGE_LIST_PARTITION", Kind::INVALID_ARGUMENT, "this is for partitions by RANGE or LIST; use COALESCE PARTITION")
        .prints(&[(MYSQL, "{x} PARTITION can only be used on RANGE/LIST partitions")]),
    row(1513, "ER_ADD_PARTITION_SUBPART_ERROR", Kind::INVALID_ARGUMENT, "the new partitions have another count of subpartitions; make them equal")
        .prints(&[(MYSQL, "Trying to Add partition(s) with wrong number of subpartitions")]),
    row(1514, "ER_ADD_PARTITION_NO_NEW_PARTITION", Kind::INVALID_ARGUMENT, "ADD PARTITION names none; add one")
        .prints(&[(MYSQL, "At least one partition must be added")]),
    row(1515, "ER_COALESCE_PARTITION_NO_PARTITION", Kind::INVALID_ARGUMENT, "COALESCE PARTITION needs a count of one or more; correct it")
        .prints(&[(MYSQL, "At least one partition must be coalesced")]),
    row(1516, "ER_REORG_PARTITION_NOT_EXIST", Kind::INVALID_ARGUMENT, "there are fewer partitions than to reorganize; correct the list")
        .prints(&[(MYSQL, "More partitions to reorganize than there are partitions")]),
    row(1517, "ER_SAME_NAME_PARTITION", Kind::INVALID_ARGUMENT, "two partitions have the same name; rename one")
        .prints(&[(MYSQL, "Duplicate partition name {x}")]),
    row(1518, "ER_NO_BINLOG_ERROR", Kind::UNSUPPORTED, "the binary log cannot be left out here; leave NO_WRITE_TO_BINLOG out")
        .prints(&[(MYSQL, "It is not allowed to shut off binlog on this command")]),
    row(1519, "ER_CONSECUTIVE_REORG_PARTITIONS", Kind::INVALID_ARGUMENT, "partitions to reorganize must be neighbours; list them in order")
        .prints(&[(MYSQL, "When reorganizing a set of partitions they must be in consecutive order")]),
    row(1520, "ER_REORG_OUTSIDE_RANGE", Kind::INVALID_ARGUMENT, "REORGANIZE would change the range as a whole; keep its ends")
        .prints(&[(MYSQL, "Reorganize of range partitions cannot change total ranges except for last partition where it can extend the range")]),
    row(1521, "ER_PARTITION_FUNCTION_FAILURE", Kind::UNSUPPORTED, "the engine does not take this function for partitions; take another")
        .prints(&[(MYSQL, "Partition function not supported in this version for this handler")]),
    row(1522, "ER_PART_STATE_ERROR", Kind::INVALID_ARGUMENT, "the state of a partition cannot be given; leave it out")
        .prints(&[(MYSQL, "Partition state cannot be defined from CREATE/ALTER TABLE")]),
    row(1523, "ER_LIMITED_PART_RANGE", Kind::OUT_OF_RANGE, "the engine takes only numbers of 32 bits in VALUES; take smaller ones")
        .prints(&[(MYSQL, "The {x} handler only supports 32 bit integers in VALUES")]),
    row(1524, "ER_PLUGIN_IS_NOT_LOADED", Kind::UNSUPPORTED, "a plugin is not loaded, as mysql_native_password in MySQL 8.4; INSTALL it, or give the user another way of login")
        .prints(&[(MYSQL, "Plugin '{x}' is not loaded")]),
    row(1525, "ER_WRONG_VALUE", Kind::INVALID_ARGUMENT, "the value is none of this type; correct it")
        .prints(&[(MYSQL, "Incorrect {x} value: '{x}'")]),
    row(1526, "ER_NO_PARTITION_FOR_GIVEN_VALUE", Kind::CONSTRAINT, "no partition takes this value; add one").prints(&[(MYSQL, "Table has no partition for value {x}")]),
    row(1527, "ER_FILEGROUP_OPTION_ONLY_ONCE", Kind::INVALID_ARGUMENT, "an option of the tablespace stands twice; remove one")
        .prints(&[(MYSQL, "It is not allowed to specify {x} more than once")]),
    row(1528, "ER_CREATE_FILEGROUP_FAILED", Kind::IO, "the tablespace cannot be made; see the log of the server").effect(Effect::NOT_APPLIED),
    row(1529, "ER_DROP_FILEGROUP_FAILED", Kind::INTERNAL, "the tablespace cannot be dropped; see the log of the server"),
    row(1530, "ER_TABLESPACE_AUTO_EXTEND_ERROR", Kind::UNSUPPORTED, "the engine cannot extend this tablespace by itself; extend it by hand")
        .prints(&[(MYSQL, "The handler doesn't support autoextend of tablespaces")]),
    row(1531, "ER_WRONG_SIZE_NUMBER", Kind::INVALID_ARGUMENT, "a size is no number, or not of the form 10M; correct it")
        .prints(&[(MYSQL, "A size parameter was incorrectly specified, either number or on the form 10M")]),
    row(1532, "ER_SIZE_OVERFLOW_ERROR", Kind::OUT_OF_RANGE, "a size is over two billion; write it with M or G")
        .prints(&[(MYSQL, "The size number was correct but we don't allow the digit part to be more than 2 billion")]),
    row(1533, "ER_ALTER_FILEGROUP_FAILED", Kind::INTERNAL, "the tablespace cannot be altered; see the log of the server"),
    row(1534, "ER_BINLOG_ROW_LOGGING_FAILED", Kind::IO, "a row could not be written to the binary log, and replicas may lack it; see the disk, and compare them")
        .prints(&[(MYSQL, "Writing one row to the row-based binary log failed")]),
    row(1535, "ER_BINLOG_ROW_WRONG_TABLE_DEF", Kind::FAILED_PRECONDITION, "the table of the replica is not as that of the primary; make them alike")
        .prints(&[(MYSQL, "Table definition on source and replica does not match: {x}"), (MYSQL, "Table definition on master and slave does not match: {x}")]),
    row(1536, "ER_BINLOG_ROW_RBR_TO_SBR", Kind::FAILED_PRECONDITION, "the replica must log rows, since its primary does; set binlog_format = ROW")
        .prints(&[(MYSQL, "Replica running with --log-replica-updates must use row-based binary logging to be able to replicate row-based binary log events"), (MYSQL, "Slave running with --log-slave-updates must use row-based binary logging to be able to replicate row-based binary log events")]),
    row(1537, "ER_EVENT_ALREADY_EXISTS", Kind::ALREADY_EXISTS, "the event is there already; go on with it")
        .prints(&[(MYSQL, "Event '{x}' already exists")]),
    row(1538, "ER_EVENT_STORE_FAILED", Kind::INTERNAL, "the event cannot be stored; run mariadb-upgrade")
        .prints(&[(MYSQL, "Failed to store event {x}. Error code {x} from storage engine")]),
    row(1539, "ER_EVENT_DOES_NOT_EXIST", Kind::NOT_FOUND, "there is no event of this name; go on without"),
    row(1540, "ER_EVENT_CANT_ALTER", Kind::INTERNAL, "the event cannot be altered; run mariadb-upgrade")
        .prints(&[(MYSQL, "Failed to alter event '{x}'")]),
    row(1541, "ER_EVENT_DROP_FAILED", Kind::INTERNAL, "the event cannot be dropped; run mariadb-upgrade"),
    row(1542, "ER_EVENT_INTERVAL_NOT_POSITIVE_OR_TOO_BIG", Kind::OUT_OF_RANGE, "the interval of an event is not positive, or too long; correct it")
        .prints(&[(MYSQL, "INTERVAL is either not positive or too big")]),
    row(1543, "ER_EVENT_ENDS_BEFORE_STARTS", Kind::INVALID_ARGUMENT, "the event would end before it starts; correct ENDS")
        .prints(&[(MYSQL, "ENDS is either invalid or before STARTS")]),
    row(1544, "ER_EVENT_EXEC_TIME_IN_THE_PAST", Kind::OK, "the time of the event is over, and it is switched off; give it a new one"),
    row(1545, "ER_EVENT_OPEN_TABLE_FAILED", Kind::FAILED_PRECONDITION, "the table mysql.event cannot be opened; run mariadb-upgrade")
        .prints(&[(MYSQL, "Failed to open mysql.event")]),
    row(1546, "ER_EVENT_NEITHER_M_EXPR_NOR_M_AT", Kind::INVALID_ARGUMENT, "the event says not when; add AT or EVERY")
        .prints(&[(MYSQL, "No datetime expression provided")]),
    row(1547, "ER_COL_COUNT_DOESNT_MATCH_CORRUPTED", Kind::CORRUPT, "a table of the system has a wrong count of columns; run mysql_upgrade").retired(),
    row(1548, "ER_CANNOT_LOAD_FROM_TABLE", Kind::CORRUPT, "a table of the system cannot be read; run mysql_upgrade, or restore that table").retired(),
    row(1549, "ER_EVENT_CANNOT_DELETE", Kind::INTERNAL, "the event cannot be deleted from mysql.event; run mariadb-upgrade")
        .prints(&[(MYSQL, "Failed to delete the event from mysql.event")]),
    row(1550, "ER_EVENT_COMPILE_ERROR", Kind::INVALID_ARGUMENT, "the body of the event makes no sense; correct it")
        .prints(&[(MYSQL, "Error during compilation of event's body")]),
    row(1551, "ER_EVENT_SAME_NAME", Kind::INVALID_ARGUMENT, "the event has this name already; take another")
        .prints(&[(MYSQL, "Same old and new event name")]),
    row(1552, "ER_EVENT_DATA_TOO_LONG", Kind::TOO_LARGE, "a text of the event is too long; shorten it")
        .prints(&[(MYSQL, "Data for column '{x}' too long")]),
    row(1553, "ER_DROP_INDEX_FK", Kind::FAILED_PRECONDITION, "a foreign key needs this index; drop the foreign key first, or create another index for it")
        .prints(&[(MYSQL, "Cannot drop index '{x}': needed in a foreign key constraint")]),
    row(1554, "ER_WARN_DEPRECATED_SYNTAX_WITH_VER", Kind::OK, "this syntax will be removed; replace it before that version"),
    row(1555, "ER_CANT_WRITE_LOCK_LOG_TABLE", Kind::FAILED_PRECONDITION, "a table that is a log cannot be locked for writing; do without")
        .prints(&[(MYSQL, "You can't write-lock a log table. Only read access is possible")]),
    row(1556, "ER_CANT_LOCK_LOG_TABLE", Kind::FAILED_PRECONDITION, "a table that is a log cannot be locked; do without")
        .prints(&[(MYSQL, "You can't use locks with log tables")]),
    row(1558, "ER_COL_COUNT_DOESNT_MATCH_PLEASE_UPDATE", Kind::FAILED_PRECONDITION, "a table of the system has not the columns of this version; run mariadb-upgrade")
        .prints(&[(MYSQL, "The column count of mysql.{x} is wrong. Expected {x}, found {x}. Created with MySQL {x}, now running {x}. Please perform the MySQL upgrade procedure"), (MYSQL, "Column count of mysql.{x} is wrong. Expected {x}, found {x}. Created with {x} {x}, now running {x}. Please use mariadb-upgrade to fix this error")]),
    row(1559, "ER_TEMP_TABLE_PREVENTS_SWITCH_OUT_OF_RBR", Kind::FAILED_PRECONDITION, "the session has temporary tables, so the format of the binary log stays; drop them first")
        .prints(&[(MYSQL, "Cannot switch out of the row-based binary log format when the session has open temporary tables")]),
    row(1560, "ER_STORED_FUNCTION_PREVENTS_SWITCH_BINLOG_FORMAT", Kind::UNSUPPORTED, "a function or trigger cannot change the format of the binary log; set it outside")
        .prints(&[(MYSQL, "Cannot change the binary logging format inside a stored function or trigger")]),
    row(1561, "ER_NDB_CANT_SWITCH_BINLOG_FORMAT", Kind::UNSUPPORTED, "NDB cannot change the format of the binary log while it runs; set it at the start").retired(),
    row(1562, "ER_PARTITION_NO_TEMPORARY", Kind::UNSUPPORTED, "a temporary table cannot have partitions; leave them out")
        .prints(&[(MYSQL, "Cannot create temporary table with partitions")]),
    row(1563, "ER_PARTITION_CONST_DOMAIN_ERROR", Kind::OUT_OF_RANGE, "a value of a partition is outside what its function gives; correct it")
        .prints(&[(MYSQL, "Partition constant is out of partition function domain")]),
    row(1564, "ER_PARTITION_FUNCTION_IS_NOT_ALLOWED", Kind::INVALID_ARGUMENT, "this function is not allowed for partitions; take another")
        .prints(&[(MYSQL, "This partition function is not allowed")]),
    row(1565, "ER_DDL_LOG_ERROR", Kind::IO, "the log of the DDL failed; see the log of the server"),
    row(1566, "ER_NULL_IN_VALUES_LESS_THAN", Kind::INVALID_ARGUMENT, "VALUES LESS THAN cannot be NULL; give a value")
        .prints(&[(MYSQL, "Not allowed to use NULL value in VALUES LESS THAN")]),
    row(1567, "ER_WRONG_PARTITION_NAME", Kind::INVALID_ARGUMENT, "the name of the partition is not allowed; take another")
        .prints(&[(MYSQL, "Incorrect partition name")]),
    row(1568, "ER_CANT_CHANGE_TX_CHARACTERISTICS", Kind::FAILED_PRECONDITION, "the isolation level cannot change inside a transaction; set it before BEGIN")
        .prints(&[(MYSQL, "Transaction characteristics can't be changed while a transaction is in progress")]),
    row(1569, "ER_DUP_ENTRY_AUTOINCREMENT_CASE", Kind::CONSTRAINT, "numbering the rows again would make one number stand twice; remove zeros from the column first")
        .prints(&[(MYSQL, "ALTER TABLE causes auto_increment resequencing, resulting in duplicate entry '{x}' for key '{x}'")]),
    row(1570, "ER_EVENT_MODIFY_QUEUE_ERROR", Kind::INTERNAL, "the scheduler of events failed; see the log of the server")
        .prints(&[(MYSQL, "Internal scheduler error {x}")]),
    row(1571, "ER_EVENT_SET_VAR_ERROR", Kind::INTERNAL, "the scheduler of events cannot start or stop; see the log of the server")
        .prints(&[(MYSQL, "Error during starting/stopping of the scheduler. Error code {x}")]),
    row(1572, "ER_PARTITION_MERGE_ERROR", Kind::UNSUPPORTED, "this engine cannot be in partitions; take InnoDB")
        .prints(&[(MYSQL, "Engine cannot be used in partitioned tables")]),
    row(1573, "ER_CANT_ACTIVATE_LOG", Kind::IO, "the log cannot be switched on; see the rights of its file").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Cannot activate '{x}' log")]),
    row(1574, "ER_RBR_NOT_AVAILABLE", Kind::UNSUPPORTED, "the server was built without logging of rows; install another")
        .prints(&[(MYSQL, "The server was not built with row-based replication")]),
    row(1575, "ER_BASE64_DECODE_ERROR", Kind::INVALID_ARGUMENT, "the text is no base64; send it again")
        .prints(&[(MYSQL, "Decoding of base64 string failed")]),
    row(1576, "ER_EVENT_RECURSION_FORBIDDEN", Kind::UNSUPPORTED, "an event cannot define another; do it outside")
        .prints(&[(MYSQL, "Recursion of EVENT DDL statements is forbidden when body is present")]),
    row(1577, "ER_EVENTS_DB_ERROR", Kind::FAILED_PRECONDITION, "the scheduler of events is off; set event_scheduler = ON")
        .prints(&[(MYSQL, "Cannot proceed because system tables used by Event Scheduler were found damaged at server start"), (MYSQL, "Cannot proceed, because event scheduler is disabled")]),
    row(1578, "ER_ONLY_INTEGERS_ALLOWED", Kind::INVALID_ARGUMENT, "a whole number must stand here; correct it")
        .prints(&[(MYSQL, "Only integers allowed as number here")]),
    row(1579, "ER_UNSUPORTED_LOG_ENGINE", Kind::UNSUPPORTED, "this engine cannot hold a log; take CSV or MyISAM")
        .prints(&[(MYSQL, "This storage engine cannot be used for log tables"), (MYSQL, "Storage engine {x} cannot be used for log tables")]),
    row(1580, "ER_BAD_LOG_STATEMENT", Kind::FAILED_PRECONDITION, "the log is on, so its table stays; switch it off first")
        .prints(&[(MYSQL, "You cannot '{x}' a log table if logging is enabled")]),
    row(1581, "ER_CANT_RENAME_LOG_TABLE", Kind::FAILED_PRECONDITION, "a log that is on needs two renames in one statement; add the new table")
        .prints(&[(MYSQL, "Cannot rename '{x}'. When logging enabled, rename to/from log table must rename two tables: the log table to an archive table and another table back to '{x}'")]),
    row(1582, "ER_WRONG_PARAMCOUNT_TO_NATIVE_FCT", Kind::INVALID_ARGUMENT, "the function takes another count of arguments; correct the statement")
        .prints(&[(MYSQL, "Incorrect parameter count in the call to native function '{x}'")]),
    row(1583, "ER_WRONG_PARAMETERS_TO_NATIVE_FCT", Kind::INVALID_ARGUMENT, "the arguments of the function are wrong; correct the statement")
        .prints(&[(MYSQL, "Incorrect parameters in the call to native function '{x}'")]),
    row(1584, "ER_WRONG_PARAMETERS_TO_STORED_FCT", Kind::INVALID_ARGUMENT, "the arguments of the stored function are wrong; correct the statement")
        .prints(&[(MYSQL, "Incorrect parameters in the call to stored function {x}"), (MYSQL, "Incorrect parameters in the call to stored function '{x}'")]),
    row(1585, "ER_NATIVE_FCT_NAME_COLLISION", Kind::OK, "the function has the name of one of the server's; call it with its database in front"),
    row(1586, "ER_DUP_ENTRY_WITH_KEY_NAME", Kind::CONSTRAINT, "a row has the same value for the named key; take another, or go on with the row that is there"),
    row(1587, "ER_BINLOG_PURGE_EMFILE", Kind::EXHAUSTED, "the server has too many files open to purge logs; send it again, or raise open_files_limit")
        .prints(&[(MYSQL, "Too many files opened, please execute the command again")]),
    row(1588, "ER_EVENT_CANNOT_CREATE_IN_THE_PAST", Kind::OK, "the time of the event was over, and it was dropped at once; give a later one"),
    row(1589, "ER_EVENT_CANNOT_ALTER_IN_THE_PAST", Kind::OK, "the time of the event was over, and it was not changed; give a later one"),
    row(1590, "ER_SLAVE_INCIDENT", Kind::INTERNAL, "something went wrong on the primary, and its replicas may differ; compare them, then skip the event")
        .prints(&[(MYSQL, "The incident {x} occurred on the source. Message: {x}"), (MYSQL, "The incident {x} occurred on the master. Message: {x}")]),
    row(1591, "ER_NO_PARTITION_FOR_GIVEN_VALUE_SILENT", Kind::CONSTRAINT, "rows would have no partition; add one for them")
        .prints(&[(MYSQL, "Table has no partition for some existing values")]),
    row(1592, "ER_BINLOG_UNSAFE_STATEMENT", Kind::OK, "the statement may have another result on a replica; set binlog_format = ROW"),
    row(1593, "ER_SLAVE_FATAL_ERROR", Kind::INTERNAL, "the replica has stopped for good; the text says why").aliases(&["ER_BINLOG_FATAL_ERROR"]),
    row(1594, "ER_SLAVE_RELAY_LOG_READ_FAILURE", Kind::CORRUPT, "the relay log cannot be read; set the replica to its place in the primary's log again")
        .prints(&[(MYSQL, "Relay log read failure: {x}")]),
    row(1595, "ER_SLAVE_RELAY_LOG_WRITE_FAILURE", Kind::IO, "the relay log cannot be written; see the disk of the replica").prints(&[(MYSQL, "Relay log write failure: {x}")]),
    row(1596, "ER_SLAVE_CREATE_EVENT_FAILURE", Kind::INTERNAL, "the replica cannot make an event; see its memory"),
    row(1597, "ER_SLAVE_MASTER_COM_FAILURE", Kind::INTERNAL, "a command of the replica failed on the primary; the text says why")
        .prints(&[(MYSQL, "Source command {x} failed: {x}"), (MYSQL, "Master command {x} failed: {x}")]),
    row(1598, "ER_BINLOG_LOGGING_IMPOSSIBLE", Kind::FAILED_PRECONDITION, "the binary log cannot take this statement, and the text says why; often READ COMMITTED needs binlog_format = ROW")
        .prints(&[(MYSQL, "Binary logging not possible. Message: {x}")]),
    row(1599, "ER_VIEW_NO_CREATION_CTX", Kind::OK, "the view does not say in which character set it was made; create it again"),
    row(1600, "ER_VIEW_INVALID_CREATION_CTX", Kind::CORRUPT, "the character set of the view is none; create it again")
        .prints(&[(MYSQL, "Creation context of view `{x}`.`{x}' is invalid"), (MYSQL, "Creation context of view `{x}`.`{x}` is invalid")]),
    row(1601, "ER_SR_INVALID_CREATION_CTX", Kind::CORRUPT, "the character set of the routine is none; create it again")
        .prints(&[(MYSQL, "Creation context of stored routine `{x}`.`{x}` is invalid")]),
    row(1602, "ER_TRG_CORRUPTED_FILE", Kind::CORRUPT, "the file of the triggers is damaged; create them again")
        .prints(&[(MYSQL, "Corrupted TRG file for table `{x}`.`{x}`")]),
    row(1603, "ER_TRG_NO_CREATION_CTX", Kind::OK, "triggers do not say in which character set they were made; create them again"),
    row(1604, "ER_TRG_INVALID_CREATION_CTX", Kind::CORRUPT, "the character set of the triggers is none; create them again")
        .prints(&[(MYSQL, "Trigger creation context of table `{x}`.`{x}` is invalid")]),
    row(1605, "ER_EVENT_INVALID_CREATION_CTX", Kind::CORRUPT, "the character set of the event is none; create it again")
        .prints(&[(MYSQL, "Creation context of event `{x}`.`{x}` is invalid")]),
    row(1606, "ER_TRG_CANT_OPEN_TABLE", Kind::NOT_FOUND, "the table of the trigger cannot be opened; drop the trigger")
        .prints(&[(MYSQL, "Cannot open table for trigger `{x}`.`{x}`")]),
    row(1607, "ER_CANT_CREATE_SROUTINE", Kind::FAILED_PRECONDITION, "the routine cannot be created; see SHOW WARNINGS")
        .prints(&[(MYSQL, "Cannot create stored routine `{x}`. Check warnings")]),
    row(1608, "ER_NEVER_USED", Kind::INVALID_ARGUMENT, "two modes of the replica contradict each other; set one").retired(),
    row(1609, "ER_NO_FORMAT_DESCRIPTION_EVENT_BEFORE_BINLOG_STATEMENT", Kind::INVALID_ARGUMENT, "a BINLOG statement lacks the one that must come first; replay the log from its start")
        .prints(&[(MYSQL, "The BINLOG statement of type `{x}` was not preceded by a format description BINLOG statement"), (MYSQL, "The BINLOG statement of type {x} was not preceded by a format description BINLOG statement")]),
    row(1610, "ER_SLAVE_CORRUPT_EVENT", Kind::CORRUPT, "an event of the replication is damaged; fetch the log from the primary again")
        .prints(&[(MYSQL, "Corrupted replication event was detected")]),
    row(1611, "ER_LOAD_DATA_INVALID_COLUMN", Kind::INVALID_ARGUMENT, "LOAD DATA names a column that cannot be set; correct the list")
        .prints(&[(MYSQL, "Invalid column reference ({x}) in LOAD DATA")]),
    row(1612, "ER_LOG_PURGE_NO_FILE", Kind::NOT_FOUND, "a log to purge is not there; correct the index file of the logs")
        .prints(&[(MYSQL, "Being purged log {x} was not found")]),
    row(1613, "ER_XA_RBTIMEOUT", Kind::ABORTED, "the branch took too long and was rolled back; run the whole transaction again").lost(Lost::TRANSACTION)
        .prints(&[(MYSQL, "XA_RBTIMEOUT: Transaction branch was rolled back: took too long")]),
    row(1614, "ER_XA_RBDEADLOCK", Kind::ABORTED, "a deadlock rolled the branch back; run the whole transaction again").lost(Lost::TRANSACTION)
        .prints(&[(MYSQL, "XA_RBDEADLOCK: Transaction branch was rolled back: deadlock was detected")]),
    row(1615, "ER_NEED_REPREPARE", Kind::STALE_METADATA, "the prepared statement no longer fits its tables; prepare it again")
        .advice(Advice::RECONNECT).lost(Lost::STATEMENT).prints(&[(MYSQL, "Prepared statement needs to be re-prepared")]),
    row(1616, "ER_DELAYED_NOT_SUPPORTED", Kind::UNSUPPORTED, "this table takes no INSERT DELAYED; use INSERT")
        .prints(&[(MYSQL, "DELAYED option not supported for table '{x}'")]),
    row(1617, "WARN_NO_MASTER_INFO", Kind::NOT_FOUND, "there is no connection of this name to a primary; see SHOW ALL SLAVES STATUS")
        .prints(&[(MYSQL, "The connection metadata structure does not exist"), (MYSQL, "There is no master connection '{x}'")]),
    row(1618, "WARN_OPTION_IGNORED", Kind::OK, "an option was ignored; leave it out"),
    row(1619, "ER_PLUGIN_DELETE_BUILTIN", Kind::UNSUPPORTED, "a plugin that is built in cannot be removed; switch it off in the configuration")
        .prints(&[(MYSQL, "Built-in plugins cannot be deleted")]),
    row(1620, "WARN_PLUGIN_BUSY", Kind::OK, "the plugin is in use, and goes at the shutdown; nothing to do"),
    row(1621, "ER_VARIABLE_IS_READONLY", Kind::FAILED_PRECONDITION, "the setting can only be read this way; set it as the text says")
        .prints(&[(MYSQL, "{x} variable '{x}' is read-only. Use SET {x} to assign the value")]),
    row(1622, "ER_WARN_ENGINE_TRANSACTION_ROLLBACK", Kind::FAILED_PRECONDITION, "the storage engine cannot undo this statement, and the transaction is over; read back, and begin again")
        .effect(Effect::MAYBE_APPLIED).lost(Lost::TRANSACTION).advice(Advice::REDO)
        .prints(&[(MYSQL, "Storage engine {x} does not support rollback for this statement. Transaction rolled back and must be restarted")]),
    row(1623, "ER_SLAVE_HEARTBEAT_FAILURE", Kind::PROTOCOL, "the sign of life of the primary makes no sense; connect the replica again")
        .prints(&[(MYSQL, "Unexpected source's heartbeat data: {x}"), (MYSQL, "Unexpected master's heartbeat data: {x}")]),
    row(1624, "ER_SLAVE_HEARTBEAT_VALUE_OUT_OF_RANGE", Kind::OUT_OF_RANGE, "the interval between signs of life is too long; take a shorter one")
        .prints(&[(MYSQL, "The requested value for the heartbeat period is either negative or exceeds the maximum allowed ({x} seconds)")]),
    row(1625, "ER_NDB_REPLICATION_SCHEMA_ERROR", Kind::FAILED_PRECONDITION, "the table mysql.ndb_replication has a wrong form; create it as the manual has it")
        .prints(&[(MYSQL, "Bad schema for mysql.ndb_replication table. Message: {x}")]),
    row(1626, "ER_CONFLICT_FN_PARSE_ERROR", Kind::INVALID_ARGUMENT, "the function for conflicts cannot be read; correct it")
        .prints(&[(MYSQL, "Error in parsing conflict function. Message: {x}")]),
    row(1627, "ER_EXCEPTIONS_WRITE_ERROR", Kind::IO, "the table for exceptions cannot be written; see the text")
        .prints(&[(MYSQL, "Write to exceptions table failed. Message: {x}"), (MYSQL, "Write to exceptions table failed. Message: {x}\"")]),
    row(1628, "ER_TOO_LONG_TABLE_COMMENT", Kind::TOO_LARGE, "the comment of the table is too long; shorten it")
        .prints(&[(MYSQL, "Comment for table '{x}' is too long (max = {x})")]),
    row(1629, "ER_TOO_LONG_FIELD_COMMENT", Kind::TOO_LARGE, "the comment of the column is too long; shorten it")
        .prints(&[(MYSQL, "Comment for field '{x}' is too long (max = {x})")]),
    row(1630, "ER_FUNC_INEXISTENT_NAME_COLLISION", Kind::NOT_FOUND, "there is no function of this name, or a space stands in front of its parenthesis; correct it")
        .prints(&[(MYSQL, "FUNCTION {x} does not exist. Check the 'Function Name Parsing and Resolution' section in the Reference Manual")]),
    row(1637, "ER_TOO_MANY_CONCURRENT_TRXS", Kind::EXHAUSTED, "too many transactions are open; commit some, then send it again")
        .prints(&[(MYSQL, "Too many active concurrent transactions")]),
    row(1638, "WARN_NON_ASCII_SEPARATOR_NOT_IMPLEMENTED", Kind::OK, "separators outside ASCII are not fully supported; take others"),
    row(1641, "ER_DUP_SIGNAL_SET", Kind::INVALID_ARGUMENT, "an item of SIGNAL stands twice; remove one")
        .prints(&[(MYSQL, "Duplicate condition information item '{x}'")]),
    row(1642, "ER_SIGNAL_WARN", Kind::OK, "the program in the database gives a warning of its own; read its text"),
    row(1643, "ER_SIGNAL_NOT_FOUND", Kind::NOT_FOUND, "the program in the database says that it found nothing; read its text")
        .prints(&[(MYSQL, "Unhandled user-defined not found condition")]),
    row(1644, "ER_SIGNAL_EXCEPTION", Kind::FAILED_PRECONDITION, "the program in the database raised an error of its own; its text says what it wants")
        .prints(&[(MYSQL, "Unhandled user-defined exception condition")]),
    row(1645, "ER_RESIGNAL_WITHOUT_ACTIVE_HANDLER", Kind::INVALID_ARGUMENT, "RESIGNAL stands outside a handler; use SIGNAL")
        .prints(&[(MYSQL, "RESIGNAL when handler not active")]),
    row(1646, "ER_SIGNAL_BAD_CONDITION_TYPE", Kind::INVALID_ARGUMENT, "SIGNAL takes conditions with an SQLSTATE; declare it with one")
        .prints(&[(MYSQL, "SIGNAL/RESIGNAL can only use a CONDITION defined with SQLSTATE")]),
    row(1647, "WARN_COND_ITEM_TRUNCATED", Kind::OK, "an item of SIGNAL was cut; shorten it"),
    row(1648, "ER_COND_ITEM_TOO_LONG", Kind::TOO_LARGE, "an item of SIGNAL is too long; shorten it")
        .prints(&[(MYSQL, "Data too long for condition item '{x}'")]),
    row(1649, "ER_UNKNOWN_LOCALE", Kind::INVALID_ARGUMENT, "there is no locale of this name; write en_US, say"),
    row(1650, "ER_SLAVE_IGNORE_SERVER_IDS", Kind::FAILED_PRECONDITION, "two servers would have the same server_id; give each its own")
        .prints(&[(MYSQL, "The requested server id {x} clashes with the replica startup option --replicate-same-server-id"), (MYSQL, "The requested server id {x} clashes with the slave startup option --replicate-same-server-id")]),
    row(1651, "ER_QUERY_CACHE_DISABLED", Kind::FAILED_PRECONDITION, "the query cache is off; set query_cache_type, or do without")
        .prints(&[(MYSQL, "Query cache is disabled; restart the server with query_cache_type=1 to enable it"), (MYSQL, "Query cache is disabled; set query_cache_type to ON or DEMAND to enable it")]),
    row(1652, "ER_SAME_NAME_PARTITION_FIELD", Kind::INVALID_ARGUMENT, "a column stands twice among those of the partitions; remove one")
        .prints(&[(MYSQL, "Duplicate partition field name '{x}'")]),
    row(1653, "ER_PARTITION_COLUMN_LIST_ERROR", Kind::INVALID_ARGUMENT, "the values of a partition are not as many as its columns; make them equal")
        .prints(&[(MYSQL, "Inconsistency in usage of column lists for partitioning")]),
    row(1654, "ER_WRONG_TYPE_COLUMN_VALUE_ERROR", Kind::INVALID_ARGUMENT, "a value of a partition has another type than its column; correct it")
        .prints(&[(MYSQL, "Partition column values of incorrect type")]),
    row(1655, "ER_TOO_MANY_PARTITION_FUNC_FIELDS_ERROR", Kind::TOO_LARGE, "the partitions are by too many columns; take fewer")
        .prints(&[(MYSQL, "Too many fields in '{x}'")]),
    row(1656, "ER_MAXVALUE_IN_VALUES_IN", Kind::INVALID_ARGUMENT, "VALUES IN cannot have MAXVALUE; take a partition by RANGE")
        .prints(&[(MYSQL, "Cannot use MAXVALUE as value in VALUES IN")]),
    row(1657, "ER_TOO_MANY_VALUES_ERROR", Kind::INVALID_ARGUMENT, "a partition of this kind takes one value; write COLUMNS for more")
        .prints(&[(MYSQL, "Cannot have more than one value for this type of {x} partitioning")]),
    row(1658, "ER_ROW_SINGLE_PARTITION_FIELD_ERROR", Kind::INVALID_ARGUMENT, "rows in VALUES IN need partitions by several columns; correct them")
        .prints(&[(MYSQL, "Row expressions in VALUES IN only allowed for multi-field column partitioning")]),
    row(1659, "ER_FIELD_TYPE_NOT_ALLOWED_AS_PARTITION_FIELD", Kind::INVALID_ARGUMENT, "a column of this type cannot decide the partition; take a number or a date")
        .prints(&[(MYSQL, "Field '{x}' is of a not allowed type for this type of partitioning")]),
    row(1660, "ER_PARTITION_FIELDS_TOO_LONG", Kind::TOO_LARGE, "the columns of the partitions are too long together; take fewer")
        .prints(&[(MYSQL, "The total length of the partitioning fields is too large")]),
    row(1661, "ER_BINLOG_ROW_ENGINE_AND_STMT_ENGINE", Kind::FAILED_PRECONDITION, "the engines of the tables want different formats of the binary log; change them in two statements")
        .prints(&[(MYSQL, "Cannot execute statement: impossible to write to binary log since both row-incapable engines and statement-incapable engines are involved")]),
    row(1662, "ER_BINLOG_ROW_MODE_AND_STMT_ENGINE", Kind::FAILED_PRECONDITION, "an engine cannot log rows, and binlog_format is ROW; set it to MIXED")
        .prints(&[(MYSQL, "Cannot execute statement: impossible to write to binary log since BINLOG_FORMAT = ROW and at least one table uses a storage engine limited to statement-based logging")]),
    row(1663, "ER_BINLOG_UNSAFE_AND_STMT_ENGINE", Kind::FAILED_PRECONDITION, "the statement would differ on a replica, and its engine cannot log rows; turn the table into InnoDB")
        .prints(&[(MYSQL, "Cannot execute statement: impossible to write to binary log since statement is unsafe, storage engine is limited to statement-based logging, and BINLOG_FORMAT = MIXED. {x}")]),
    row(1664, "ER_BINLOG_ROW_INJECTION_AND_STMT_ENGINE", Kind::FAILED_PRECONDITION, "an event with rows cannot be logged for this engine; turn the table into InnoDB")
        .prints(&[(MYSQL, "Cannot execute statement: impossible to write to binary log since statement is in row format and at least one table uses a storage engine limited to statement-based logging")]),
    row(1665, "ER_BINLOG_STMT_MODE_AND_ROW_ENGINE", Kind::FAILED_PRECONDITION, "InnoDB at READ COMMITTED cannot be logged as statements; set binlog_format = ROW or MIXED")
        .prints(&[(MYSQL, "Cannot execute statement: impossible to write to binary log since BINLOG_FORMAT = STATEMENT and at least one table uses a storage engine limited to row-based logging.{x}")]),
    row(1666, "ER_BINLOG_ROW_INJECTION_AND_STMT_MODE", Kind::FAILED_PRECONDITION, "an event with rows came to a server that logs statements; set binlog_format = ROW")
        .prints(&[(MYSQL, "Cannot execute statement: impossible to write to binary log since statement is in row format and BINLOG_FORMAT = STATEMENT")]),
    row(1667, "ER_BINLOG_MULTIPLE_ENGINES_AND_SELF_LOGGING_ENGINE", Kind::FAILED_PRECONDITION, "an engine that logs by itself cannot be changed with others; send two statements")
        .prints(&[(MYSQL, "Cannot execute statement: impossible to write to binary log since more than one engine is involved and at least one engine is self-logging")]),
    row(1668, "ER_BINLOG_UNSAFE_LIMIT", Kind::OK, "a LIMIT without a full order may give other rows on a replica; add ORDER BY a key"),
    row(1669, "ER_BINLOG_UNSAFE_INSERT_DELAYED", Kind::OK, "INSERT DELAYED may come at another time on a replica; use INSERT"),
    row(1670, "ER_BINLOG_UNSAFE_SYSTEM_TABLE", Kind::OK, "a log or performance_schema differs on a replica; set binlog_format = MIXED"),
    row(1671, "ER_BINLOG_UNSAFE_AUTOINC_COLUMNS", Kind::OK, "a trigger or function numbers rows, and a replica may number them otherwise; set binlog_format = MIXED"),
    row(1672, "ER_BINLOG_UNSAFE_UDF", Kind::OK, "a loaded function may give another value on a replica; set binlog_format = MIXED"),
    row(1673, "ER_BINLOG_UNSAFE_SYSTEM_VARIABLE", Kind::OK, "a setting may have another value on a replica; set binlog_format = MIXED"),
    row(1674, "ER_BINLOG_UNSAFE_SYSTEM_FUNCTION", Kind::OK, "a function like UUID gives another value on a replica; set binlog_format = MIXED"),
    row(1675, "ER_BINLOG_UNSAFE_NONTRANS_AFTER_TRANS", Kind::OK, "a table without transactions was changed after one with them, and a replica may keep another half; change it first"),
    row(1677, "ER_SLAVE_CONVERSION_FAILED", Kind::FAILED_PRECONDITION, "the column of the replica is of another type; make it alike, or set slave_type_conversions")
        .prints(&[(MYSQL, "Column {x} of table '{x}.{x}' cannot be converted from type '{x}' to type '{x}'")]),
    row(1678, "ER_SLAVE_CANT_CREATE_CONVERSION", Kind::INTERNAL, "the replica cannot make the table that converts its rows; see its memory")
        .prints(&[(MYSQL, "Can't create conversion table for table '{x}.{x}'")]),
    row(1679, "ER_INSIDE_TRANSACTION_PREVENTS_SWITCH_BINLOG_FORMAT", Kind::FAILED_PRECONDITION, "the format of the binary log cannot change inside a transaction; set it before BEGIN")
        .prints(&[(MYSQL, "Cannot modify @@session.binlog_format inside a transaction")]),
    row(1680, "ER_PATH_LENGTH", Kind::TOO_LARGE, "the path is too long; shorten it")
        .prints(&[(MYSQL, "The path specified for {x} is too long")]),
    row(1681, "ER_WARN_DEPRECATED_SYNTAX_NO_REPLACEMENT", Kind::OK, "this will be removed, with nothing in its place; do without before that"),
    row(1682, "ER_WRONG_NATIVE_TABLE_STRUCTURE", Kind::FAILED_PRECONDITION, "a table of performance_schema has not the columns of this version; run mariadb-upgrade")
        .prints(&[(MYSQL, "Native table '{x}'.'{x}' has the wrong structure")]),
    row(1683, "ER_WRONG_PERFSCHEMA_USAGE", Kind::INVALID_ARGUMENT, "performance_schema cannot be used this way; correct the statement")
        .prints(&[(MYSQL, "Invalid performance_schema usage")]),
    row(1684, "ER_WARN_I_S_SKIPPED_TABLE", Kind::BUSY, "a table is being altered, and the list leaves it out; ask again later")
        .prints(&[(MYSQL, "Table '{x}'.'{x}' was skipped since its definition is being modified by concurrent DDL statement")]),
    row(1685, "ER_INSIDE_TRANSACTION_PREVENTS_SWITCH_BINLOG_DIRECT", Kind::FAILED_PRECONDITION, "how changes without transactions are logged cannot change inside one; set it before BEGIN")
        .prints(&[(MYSQL, "Cannot modify @@session.binlog_direct_non_transactional_updates inside a transaction")]),
    row(1686, "ER_STORED_FUNCTION_PREVENTS_SWITCH_BINLOG_DIRECT", Kind::UNSUPPORTED, "a function or trigger cannot change how tables without transactions are logged; set it outside")
        .prints(&[(MYSQL, "Cannot change the binlog direct flag inside a stored function or trigger")]),
    row(1687, "ER_SPATIAL_MUST_HAVE_GEOM_COL", Kind::INVALID_ARGUMENT, "a SPATIAL index is for geometries; take another index")
        .prints(&[(MYSQL, "A SPATIAL index may only contain a geometrical type column")]),
    row(1688, "ER_TOO_LONG_INDEX_COMMENT", Kind::TOO_LARGE, "the comment of the index is too long; shorten it")
        .prints(&[(MYSQL, "Comment for index '{x}' is too long (max = {x})")]),
    row(1689, "ER_LOCK_ABORTED", Kind::BUSY, "another session wants the whole table, and this wait for a lock was ended; send it again")
        .prints(&[(MYSQL, "Wait on a lock was aborted due to a pending exclusive lock")]),
    row(1690, "ER_DATA_OUT_OF_RANGE", Kind::OUT_OF_RANGE, "the result leaves the range of its type, as 1 - 2 without a sign; CAST it to SIGNED"),
    row(1691, "ER_WRONG_SPVAR_TYPE_IN_LIMIT", Kind::INVALID_ARGUMENT, "LIMIT takes whole numbers; give the variable such a type")
        .prints(&[(MYSQL, "A variable of a non-integer based type in LIMIT clause")]),
    row(1692, "ER_BINLOG_UNSAFE_MULTIPLE_ENGINES_AND_SELF_LOGGING_ENGINE", Kind::OK, "an engine that logs by itself is mixed with others, and a replica may differ; send two statements"),
    row(1693, "ER_BINLOG_UNSAFE_MIXED_STATEMENT", Kind::OK, "tables with and without transactions are mixed, and a replica may differ; send two statements"),
    row(1694, "ER_INSIDE_TRANSACTION_PREVENTS_SWITCH_SQL_LOG_BIN", Kind::FAILED_PRECONDITION, "sql_log_bin cannot change inside a transaction; set it before BEGIN")
        .prints(&[(MYSQL, "Cannot modify @@session.sql_log_bin inside a transaction")]),
    row(1695, "ER_STORED_FUNCTION_PREVENTS_SWITCH_SQL_LOG_BIN", Kind::UNSUPPORTED, "a function or trigger cannot change sql_log_bin; set it outside")
        .prints(&[(MYSQL, "Cannot change the sql_log_bin inside a stored function or trigger")]),
    row(1696, "ER_FAILED_READ_FROM_PAR_FILE", Kind::IO, "the file of the partitions cannot be read; restore the table").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Failed to read from the .par file")]),
    row(1697, "ER_VALUES_IS_NOT_INT_TYPE_ERROR", Kind::INVALID_ARGUMENT, "VALUES of this partition must be a whole number; correct it")
        .prints(&[(MYSQL, "VALUES value for partition '{x}' must have type INT")]),
    closing(1698, "ER_ACCESS_DENIED_NO_PASSWORD_ERROR", Kind::UNAUTHENTICATED, "the user logs in by his account of the machine, without a password; run it by sudo, or set a password for him")
        .prints(&[(MYSQL, "Access denied for user '{x}'@'{x}'")]),
    row(1699, "ER_SET_PASSWORD_AUTH_PLUGIN", Kind::UNSUPPORTED, "the password of this user is kept elsewhere; change it there, or give him another plugin")
        .prints(&[(MYSQL, "SET PASSWORD has no significance for users authenticating via plugins"), (MYSQL, "SET PASSWORD is not applicable for users authenticating via {x} plugin")]),
    row(1700, "ER_GRANT_PLUGIN_USER_EXISTS", Kind::ALREADY_EXISTS, "the user is there already, so GRANT cannot say how he logs in; send ALTER USER")
        .prints(&[(MYSQL, "GRANT with IDENTIFIED WITH is illegal because the user {x} already exists")]),
    row(1701, "ER_TRUNCATE_ILLEGAL_FK", Kind::FAILED_PRECONDITION, "a foreign key points to the table, so TRUNCATE is refused; use DELETE, or drop the key first")
        .prints(&[(MYSQL, "Cannot truncate a table referenced in a foreign key constraint ({x})")]),
    row(1702, "ER_PLUGIN_IS_PERMANENT", Kind::UNSUPPORTED, "the plugin stays until the server ends; change the configuration, and restart")
        .prints(&[(MYSQL, "Plugin '{x}' is force_plus_permanent and can not be unloaded")]),
    row(1703, "ER_SLAVE_HEARTBEAT_VALUE_OUT_OF_RANGE_MIN", Kind::OK, "signs of life are off, since the interval was under a millisecond; take a longer one"),
    row(1704, "ER_SLAVE_HEARTBEAT_VALUE_OUT_OF_RANGE_MAX", Kind::OK, "signs of life come later than slave_net_timeout; take a shorter interval"),
    row(1705, "ER_STMT_CACHE_FULL", Kind::TOO_LARGE, "the rows do not fit into max_binlog_stmt_cache_size, and tables without transactions keep some; read back, then raise it")
        .effect(Effect::MAYBE_APPLIED)
        .prints(&[(MYSQL, "Multi-row statements required more than 'max_binlog_stmt_cache_size' bytes of storage; increase this mysqld variable and try again"), (MYSQL, "Multi-row statements required more than 'max_binlog_stmt_cache_size' bytes of storage")]),
    row(1706, "ER_MULTI_UPDATE_KEY_CONFLICT", Kind::INVALID_ARGUMENT, "one update changes a key by two names of a table; send two statements")
        .prints(&[(MYSQL, "Primary key/partition key update is not allowed since the table is updated both as '{x}' and '{x}'")]),
    row(1707, "ER_TABLE_NEEDS_REBUILD", Kind::FAILED_PRECONDITION, "the table is of an older version; run ALTER TABLE name FORCE")
        .prints(&[(MYSQL, "Table rebuild required. Please do \"ALTER TABLE `{x}` FORCE\" or dump/reload to fix it!")]),
    row(1708, "WARN_OPTION_BELOW_LIMIT", Kind::OK, "a setting is lower than another that it should exceed; correct one"),
    row(1709, "ER_INDEX_COLUMN_TOO_LONG", Kind::TOO_LARGE, "a column of the index is too long; index a part, as in name(191), or take ROW_FORMAT=DYNAMIC")
        .prints(&[(MYSQL, "Index column size too large. The maximum column size is {x} bytes")]),
    row(1710, "ER_ERROR_IN_TRIGGER_BODY", Kind::FAILED_PRECONDITION, "the text of a trigger makes no sense to this version; drop it, and create it again")
        .prints(&[(MYSQL, "Trigger '{x}' has an error in its body: '{x}'")]),
    row(1711, "ER_ERROR_IN_UNKNOWN_TRIGGER_BODY", Kind::FAILED_PRECONDITION, "the text of a trigger without a name makes no sense to this version; drop the triggers of the table")
        .prints(&[(MYSQL, "Unknown trigger has an error in its body: '{x}'")]),
    row(1712, "ER_INDEX_CORRUPT", Kind::CORRUPT, "an index of the table is damaged; drop the index and create it again, or dump and load the table"),
    row(1713, "ER_UNDO_RECORD_TOO_BIG", Kind::TOO_LARGE, "the changes of a row are too large for the undo log; change fewer long columns at a time")
        .prints(&[(MYSQL, "Undo log record is too big")]),
    row(1714, "ER_BINLOG_UNSAFE_INSERT_IGNORE_SELECT", Kind::OK, "INSERT IGNORE SELECT may leave out other rows on a replica; add ORDER BY"),
    row(1715, "ER_BINLOG_UNSAFE_INSERT_SELECT_UPDATE", Kind::OK, "INSERT SELECT ON DUPLICATE KEY may change other rows on a replica; add ORDER BY"),
    row(1716, "ER_BINLOG_UNSAFE_REPLACE_SELECT", Kind::OK, "REPLACE SELECT may replace other rows on a replica; add ORDER BY"),
    row(1717, "ER_BINLOG_UNSAFE_CREATE_IGNORE_SELECT", Kind::OK, "CREATE IGNORE SELECT may leave out other rows on a replica; add ORDER BY"),
    row(1718, "ER_BINLOG_UNSAFE_CREATE_REPLACE_SELECT", Kind::OK, "CREATE REPLACE SELECT may replace other rows on a replica; add ORDER BY"),
    row(1719, "ER_BINLOG_UNSAFE_UPDATE_IGNORE", Kind::OK, "UPDATE IGNORE may leave out other rows on a replica; add ORDER BY"),
    row(1720, "ER_PLUGIN_NO_UNINSTALL", Kind::UNSUPPORTED, "the plugin cannot be removed while the server runs; change the configuration, and restart")
        .prints(&[(MYSQL, "Plugin '{x}' is marked as not dynamically uninstallable. You have to stop the server to uninstall it")]),
    row(1721, "ER_PLUGIN_NO_INSTALL", Kind::UNSUPPORTED, "the plugin cannot be installed while the server runs; write it into the configuration, and restart")
        .prints(&[(MYSQL, "Plugin '{x}' is marked as not dynamically installable. You have to stop the server to install it")]),
    row(1722, "ER_BINLOG_UNSAFE_WRITE_AUTOINC_SELECT", Kind::OK, "rows numbered in the order of a SELECT may be numbered otherwise on a replica; add ORDER BY"),
    row(1723, "ER_BINLOG_UNSAFE_CREATE_SELECT_AUTOINC", Kind::OK, "CREATE SELECT with AUTO_INCREMENT may number rows otherwise on a replica; create the table first"),
    row(1724, "ER_BINLOG_UNSAFE_INSERT_TWO_KEYS", Kind::OK, "ON DUPLICATE KEY with two unique keys may change another row on a replica; set binlog_format = MIXED"),
    row(1725, "ER_TABLE_IN_FK_CHECK", Kind::BUSY, "a foreign key of the table is being checked; send it again a little later")
        .prints(&[(MYSQL, "Table is being used in foreign key check")]),
    row(1726, "ER_VERS_NOT_ALLOWED", Kind::UNSUPPORTED, "a table with system versioning cannot do that; do without, or drop the versioning")
        .prints(&[(MYSQL, "Storage engine '{x}' does not support system tables. [{x}.{x}]"), (MYSQL, "Not allowed for system-versioned table `{x}`.`{x}`")]),
    row(1727, "ER_BINLOG_UNSAFE_AUTOINC_NOT_FIRST", Kind::OK, "AUTO_INCREMENT after another column of the key may number rows otherwise on a replica; set binlog_format = MIXED"),
    row(1728, "ER_CANNOT_LOAD_FROM_TABLE_V2", Kind::CORRUPT, "a table of the system cannot be read; run mariadb-upgrade, or restore it")
        .prints(&[(MYSQL, "Cannot load from {x}.{x}. The table is probably corrupted")]),
    row(1729, "ER_MASTER_DELAY_VALUE_OUT_OF_RANGE", Kind::OUT_OF_RANGE, "the delay of the replica is too long; take a shorter one")
        .prints(&[(MYSQL, "The requested value {x} for the source delay exceeds the maximum {x}"), (MYSQL, "The requested value {x} for the master delay exceeds the maximum {x}")]),
    row(1730, "ER_ONLY_FD_AND_RBR_EVENTS_ALLOWED_IN_BINLOG_STATEMENT", Kind::INVALID_ARGUMENT, "the statement BINLOG takes rows alone; replay a log of rows")
        .prints(&[(MYSQL, "Only Format_description_log_event and row events are allowed in BINLOG statements (but {x} was provided)")]),
    row(1731, "ER_PARTITION_EXCHANGE_DIFFERENT_OPTION", Kind::FAILED_PRECONDITION, "the partition and the table to exchange differ in an option; make them alike")
        .prints(&[(MYSQL, "Non matching attribute '{x}' between partition and table")]),
    row(1732, "ER_PARTITION_EXCHANGE_PART_TABLE", Kind::FAILED_PRECONDITION, "the table to exchange has partitions itself; take one without")
        .prints(&[(MYSQL, "Table to exchange with partition is partitioned: '{x}'")]),
    row(1733, "ER_PARTITION_EXCHANGE_TEMP_TABLE", Kind::FAILED_PRECONDITION, "the table to exchange is temporary; take another")
        .prints(&[(MYSQL, "Table to exchange with partition is temporary: '{x}'")]),
    row(1734, "ER_PARTITION_INSTEAD_OF_SUBPARTITION", Kind::INVALID_ARGUMENT, "the table has subpartitions; name one of these")
        .prints(&[(MYSQL, "Subpartitioned table, use subpartition instead of partition")]),
    row(1735, "ER_UNKNOWN_PARTITION", Kind::NOT_FOUND, "the table has no such partition; see information_schema.PARTITIONS, or create it")
        .prints(&[(MYSQL, "Unknown partition '{x}' in table '{x}'")]),
    row(1736, "ER_TABLES_DIFFERENT_METADATA", Kind::FAILED_PRECONDITION, "the tables have different columns or indexes; make them alike")
        .prints(&[(MYSQL, "Tables have different definitions")]),
    row(1737, "ER_ROW_DOES_NOT_MATCH_PARTITION", Kind::CONSTRAINT, "a row does not belong into that partition; move it first")
        .prints(&[(MYSQL, "Found a row that does not match the partition")]),
    row(1738, "ER_BINLOG_CACHE_SIZE_GREATER_THAN_MAX", Kind::OK, "binlog_cache_size was cut to its maximum; correct the settings"),
    row(1739, "ER_WARN_INDEX_NOT_APPLICABLE", Kind::OK, "the index is not used, since types or collations differ; compare like with like"),
    row(1740, "ER_PARTITION_EXCHANGE_FOREIGN_KEY", Kind::FAILED_PRECONDITION, "the table to exchange has foreign keys; drop them first")
        .prints(&[(MYSQL, "Table to exchange with partition has foreign key references: '{x}'")]),
    row(1741, "ER_NO_SUCH_KEY_VALUE", Kind::NOT_FOUND, "there is no such value in the key; correct it")
        .prints(&[(MYSQL, "Key value '{x}' was not found in table '{x}.{x}'")]),
    row(1742, "ER_VALUE_TOO_LONG", Kind::TOO_LARGE, "a value is too long for what it names; shorten it").aliases(&["ER_RPL_INFO_DATA_TOO_LONG"])
        .prints(&[(MYSQL, "Too long value for '{x}'")]),
    row(1743, "ER_NETWORK_READ_EVENT_CHECKSUM_FAILURE", Kind::CONNECTION_LOST, "a checksum of the replication was wrong, and the data came damaged; the replica fetches them again")
        .prints(&[(MYSQL, "Replication event checksum verification failed while reading from network")]),
    row(1744, "ER_BINLOG_READ_EVENT_CHECKSUM_FAILURE", Kind::CORRUPT, "a checksum in a log file is wrong; fetch the log from the primary again")
        .prints(&[(MYSQL, "Replication event checksum verification failed while reading from a log file")]),
    row(1745, "ER_BINLOG_STMT_CACHE_SIZE_GREATER_THAN_MAX", Kind::OK, "binlog_stmt_cache_size was cut to its maximum; correct the settings"),
    row(1746, "ER_CANT_UPDATE_TABLE_IN_CREATE_TABLE_SELECT", Kind::FAILED_PRECONDITION, "the statement creates a table, and would change another; send two statements")
        .prints(&[(MYSQL, "Can't update table '{x}' while '{x}' is being created")]),
    row(1747, "ER_PARTITION_CLAUSE_ON_NONPARTITIONED", Kind::INVALID_ARGUMENT, "PARTITION names one, and the table has none; leave that out")
        .prints(&[(MYSQL, "PARTITION () clause on non partitioned table")]),
    row(1748, "ER_ROW_DOES_NOT_MATCH_GIVEN_PARTITION_SET", Kind::CONSTRAINT, "a row does not belong to the partitions that were named; name its own, or none")
        .prints(&[(MYSQL, "Found a row not matching the given partition set")]),
    row(1749, "ER_NO_SUCH_PARTITION", Kind::NOT_FOUND, "the partition that is named is not there; see SHOW CREATE TABLE").aliases(&["ER_NO_SUCH_PARTITION__UNUSED"]).retired(),
    row(1750, "ER_CHANGE_RPL_INFO_REPOSITORY_FAILURE", Kind::IO, "the place where a replica keeps its state cannot change; see the log of the server")
        .prints(&[(MYSQL, "Failure while changing the type of replication repository: {x}")]),
    row(1751, "ER_WARNING_NOT_COMPLETE_ROLLBACK_WITH_CREATED_TEMP_TABLE", Kind::OK, "ROLLBACK left a temporary table that was created; drop it"),
    row(1752, "ER_WARNING_NOT_COMPLETE_ROLLBACK_WITH_DROPPED_TEMP_TABLE", Kind::OK, "ROLLBACK did not bring back a temporary table that was dropped; create it again"),
    row(1753, "ER_MTS_FEATURE_IS_NOT_SUPPORTED", Kind::UNSUPPORTED, "a replica with several threads cannot do that; set it to one")
        .prints(&[(MYSQL, "{x} is not supported in multi-threaded replica mode. {x}"), (MYSQL, "{x} is not supported in multi-threaded slave mode. {x}")]),
    row(1754, "ER_MTS_UPDATED_DBS_GREATER_MAX", Kind::OK, "the statement changes too many databases to list them for the replica; nothing to do"),
    row(1755, "ER_MTS_CANT_PARALLEL", Kind::FAILED_PRECONDITION, "the event cannot be applied by several threads; set the replica to one until it is through")
        .prints(&[(MYSQL, "Cannot execute the current event group in the parallel mode. Encountered event {x}, relay-log name {x}, position {x} which prevents execution of this event group in parallel mode. Reason: {x}")]),
    row(1756, "ER_MTS_INCONSISTENT_DATA", Kind::INTERNAL, "threads of the replica have stopped with holes between them; the text says how to fill them"),
    row(1757, "ER_FULLTEXT_NOT_SUPPORTED_WITH_PARTITIONING", Kind::UNSUPPORTED, "a table with partitions has no FULLTEXT index; do without one of them")
        .prints(&[(MYSQL, "FULLTEXT index is not supported for partitioned tables")]),
    row(1758, "ER_DA_INVALID_CONDITION_NUMBER", Kind::OUT_OF_RANGE, "there are fewer conditions than that; ask for their NUMBER first")
        .prints(&[(MYSQL, "Invalid condition number")]),
    row(1759, "ER_INSECURE_PLAIN_TEXT", Kind::OK, "a password goes over the network in plain text; connect with TLS"),
    row(1760, "ER_INSECURE_CHANGE_MASTER", Kind::OK, "the password of the replication is stored in plain text; give it with START SLAVE"),
    row(1761, "ER_FOREIGN_DUPLICATE_KEY_WITH_CHILD_INFO", Kind::CONSTRAINT, "the foreign key would change another table, where a key would stand twice; correct that row first")
        .prints(&[(MYSQL, "Foreign key constraint for table '{x}', record '{x}' would lead to a duplicate entry in table '{x}', key '{x}'")]),
    row(1762, "ER_FOREIGN_DUPLICATE_KEY_WITHOUT_CHILD_INFO", Kind::CONSTRAINT, "the foreign key would change a table that is not named, where a key would stand twice; look for it among the children")
        .prints(&[(MYSQL, "Foreign key constraint for table '{x}', record '{x}' would lead to a duplicate entry in a child table")]),
    row(1763, "ER_SQLTHREAD_WITH_SECURE_SLAVE", Kind::FAILED_PRECONDITION, "who applies the log needs no login; leave USER and PASSWORD out")
        .prints(&[(MYSQL, "Setting authentication options is not possible when only the Replica SQL Thread is being started"), (MYSQL, "Setting authentication options is not possible when only the Slave SQL Thread is being started")]),
    row(1764, "ER_TABLE_HAS_NO_FT", Kind::INVALID_ARGUMENT, "no FULLTEXT index fits the query; create one for its columns")
        .prints(&[(MYSQL, "The table does not have FULLTEXT index to support this query")]),
    row(1765, "ER_VARIABLE_NOT_SETTABLE_IN_SF_OR_TRIGGER", Kind::UNSUPPORTED, "a function or trigger cannot set this; set it outside")
        .prints(&[(MYSQL, "The system variable {x} cannot be set in stored functions or triggers")]),
    row(1766, "ER_VARIABLE_NOT_SETTABLE_IN_TRANSACTION", Kind::FAILED_PRECONDITION, "this cannot be set inside a transaction; set it before BEGIN")
        .prints(&[(MYSQL, "The system variable {x} cannot be set when there is an ongoing transaction")]),
    row(1767, "ER_GTID_NEXT_IS_NOT_IN_GTID_NEXT_LIST", Kind::FAILED_PRECONDITION, "GTID_NEXT is not in its list; correct the list")
        .prints(&[(MYSQL, "The system variable @@SESSION.GTID_NEXT has the value {x}, which is not listed in @@SESSION.GTID_NEXT_LIST")]),
    row(1768, "ER_CANT_CHANGE_GTID_NEXT_IN_TRANSACTION_WHEN_GTID_NEXT_LIST_IS_NULL", Kind::FAILED_PRECONDITION, "GTID_NEXT cannot change inside a transaction; commit first")
        .prints(&[(MYSQL, "The system variable @@SESSION.GTID_NEXT cannot change inside a transaction"), (MYSQL, "When @@SESSION.GTID_NEXT_LIST == NULL, the system variable @@SESSION.GTID_NEXT cannot change inside a transaction")]),
    row(1769, "ER_SET_STATEMENT_CANNOT_INVOKE_FUNCTION", Kind::UNSUPPORTED, "SET of this kind cannot call a function; put its value into a variable first")
        .prints(&[(MYSQL, "The statement 'SET {x}' cannot invoke a stored function")]),
    row(1770, "ER_GTID_NEXT_CANT_BE_AUTOMATIC_IF_GTID_NEXT_LIST_IS_NON_NULL", Kind::FAILED_PRECONDITION, "GTID_NEXT cannot be AUTOMATIC while there is a list; clear the list")
        .prints(&[(MYSQL, "The system variable @@SESSION.GTID_NEXT cannot be 'AUTOMATIC' when @@SESSION.GTID_NEXT_LIST is non-NULL")]),
    row(1771, "ER_SKIPPING_LOGGED_TRANSACTION", Kind::OK, "the transaction was applied before, and is skipped; nothing to do"),
    row(1772, "ER_MALFORMED_GTID_SET_SPECIFICATION", Kind::INVALID_ARGUMENT, "the set of GTIDs cannot be read; correct its form")
        .prints(&[(MYSQL, "Malformed GTID set specification '{x}'")]),
    row(1773, "ER_MALFORMED_GTID_SET_ENCODING", Kind::CORRUPT, "the encoded set of GTIDs is damaged; fetch it again")
        .prints(&[(MYSQL, "Malformed GTID set encoding")]),
    row(1774, "ER_MALFORMED_GTID_SPECIFICATION", Kind::INVALID_ARGUMENT, "the GTID cannot be read; write UUID:NUMBER")
        .prints(&[(MYSQL, "Malformed GTID specification '{x}'")]),
    row(1775, "ER_GNO_EXHAUSTED", Kind::EXHAUSTED, "all numbers for GTIDs are used up; give the server a new server_uuid").advice(Advice::FIX_CONFIG)
        .prints(&[(MYSQL, "Impossible to generate GTID: the integer component reached the maximum value. Restart the server with a new server_uuid"), (MYSQL, "Impossible to generate Global Transaction Identifier: the integer component reached the maximal value. Restart the server with a new server_uuid")]),
    row(1776, "ER_BAD_SLAVE_AUTO_POSITION", Kind::FAILED_PRECONDITION, "the place in a log cannot be given with MASTER_AUTO_POSITION; leave one out")
        .prints(&[(MYSQL, "Parameters SOURCE_LOG_FILE, SOURCE_LOG_POS, RELAY_LOG_FILE and RELAY_LOG_POS cannot be set when SOURCE_AUTO_POSITION is active"), (MYSQL, "Parameters MASTER_LOG_FILE, MASTER_LOG_POS, RELAY_LOG_FILE and RELAY_LOG_POS cannot be set when MASTER_AUTO_POSITION is active")]),
    row(1777, "ER_AUTO_POSITION_REQUIRES_GTID_MODE_ON", Kind::FAILED_PRECONDITION, "MASTER_AUTO_POSITION needs GTID_MODE = ON; set it first").aliases(&["ER_AUTO_POSITION_REQUIRES_GTID_MODE_NOT_OFF"])
        .prints(&[(MYSQL, "CHANGE REPLICATION SOURCE TO SOURCE_AUTO_POSITION = 1 cannot be executed because @@GLOBAL.GTID_MODE = OFF"), (MYSQL, "CHANGE MASTER TO MASTER_AUTO_POSITION = 1 can only be executed when GTID_MODE = ON")]),
    row(1778, "ER_CANT_DO_IMPLICIT_COMMIT_IN_TRX_WHEN_GTID_NEXT_IS_SET", Kind::FAILED_PRECONDITION, "a statement that commits cannot run within a GTID of your own; set GTID_NEXT = AUTOMATIC")
        .prints(&[(MYSQL, "Cannot execute statements with implicit commit inside a transaction when @@SESSION.GTID_NEXT == 'UUID:NUMBER'"), (MYSQL, "Cannot execute statements with implicit commit inside a transaction when GTID_NEXT != AUTOMATIC or GTID_NEXT_LIST != NULL")]),
    row(1779, "ER_GTID_MODE_2_OR_3_REQUIRES_ENFORCE_GTID_CONSISTENCY_ON", Kind::FAILED_PRECONDITION, "GTID_MODE = ON needs ENFORCE_GTID_CONSISTENCY; set it first")
        .aliases(&["ER_GTID_MODE_ON_REQUIRES_ENFORCE_GTID_CONSISTENCY_ON"])
        .prints(&[(MYSQL, "GTID_MODE = ON requires ENFORCE_GTID_CONSISTENCY = ON"), (MYSQL, "GTID_MODE = ON or GTID_MODE = UPGRADE_STEP_2 requires ENFORCE_GTID_CONSISTENCY = 1")]),
    row(1780, "ER_GTID_MODE_REQUIRES_BINLOG", Kind::FAILED_PRECONDITION, "GTID_MODE needs the binary log; set log_bin and log_slave_updates")
        .prints(&[(MYSQL, "@@GLOBAL.GTID_MODE = ON or ON_PERMISSIVE or OFF_PERMISSIVE requires --log-bin and --log-replica-updates"), (MYSQL, "GTID_MODE = ON or UPGRADE_STEP_1 or UPGRADE_STEP_2 requires --log-bin and --log-slave-updates")]),
    row(1781, "ER_CANT_SET_GTID_NEXT_TO_GTID_WHEN_GTID_MODE_IS_OFF", Kind::FAILED_PRECONDITION, "GTID_NEXT cannot be a GTID while GTID_MODE is OFF; leave SET GTID out of the dump, or switch it on")
        .prints(&[(MYSQL, "@@SESSION.GTID_NEXT cannot be set to UUID:NUMBER when @@GLOBAL.GTID_MODE = OFF"), (MYSQL, "GTID_NEXT cannot be set to UUID:NUMBER when GTID_MODE = OFF")]),
    row(1782, "ER_CANT_SET_GTID_NEXT_TO_ANONYMOUS_WHEN_GTID_MODE_IS_ON", Kind::FAILED_PRECONDITION, "GTID_NEXT cannot be ANONYMOUS while GTID_MODE is ON; set AUTOMATIC")
        .prints(&[(MYSQL, "@@SESSION.GTID_NEXT cannot be set to ANONYMOUS when @@GLOBAL.GTID_MODE = ON"), (MYSQL, "GTID_NEXT cannot be set to ANONYMOUS when GTID_MODE = ON")]),
    row(1783, "ER_CANT_SET_GTID_NEXT_LIST_TO_NON_NULL_WHEN_GTID_MODE_IS_OFF", Kind::FAILED_PRECONDITION, "GTID_NEXT_LIST cannot be set while GTID_MODE is OFF; switch that on")
        .prints(&[(MYSQL, "@@SESSION.GTID_NEXT_LIST cannot be set to a non-NULL value when @@GLOBAL.GTID_MODE = OFF"), (MYSQL, "GTID_NEXT_LIST cannot be set to a non-NULL value when GTID_MODE = OFF")]),
    row(1784, "ER_FOUND_GTID_EVENT_WHEN_GTID_MODE_IS_OFF", Kind::FAILED_PRECONDITION, "an event with a GTID came while GTID_MODE is OFF; switch it on")
        .prints(&[(MYSQL, "Found a Gtid_log_event when @@GLOBAL.GTID_MODE = OFF"), (MYSQL, "Found a Gtid_log_event or Previous_gtids_log_event when GTID_MODE = OFF")]),
    row(1785, "ER_GTID_UNSAFE_NON_TRANSACTIONAL_TABLE", Kind::FAILED_PRECONDITION, "a table without transactions would break the rules of GTIDs; change it alone, or turn it into InnoDB")
        .prints(&[(MYSQL, "Statement violates GTID consistency: Updates to non-transactional tables can only be done in either autocommitted statements or single-statement transactions, and never in the same statement as updates to transactional tables"), (MYSQL, "When ENFORCE_GTID_CONSISTENCY = 1, updates to non-transactional tables can only be done in either autocommitted statements or single-statement transactions, and never in the same statement as updates to transactional tables")]),
    row(1786, "ER_GTID_UNSAFE_CREATE_SELECT", Kind::UNSUPPORTED, "CREATE TABLE SELECT breaks the rules of GTIDs; create the table, then INSERT SELECT")
        .prints(&[(MYSQL, "Statement violates GTID consistency: CREATE TABLE ... SELECT"), (MYSQL, "CREATE TABLE ... SELECT is forbidden when ENFORCE_GTID_CONSISTENCY = 1")]),
    row(1787, "ER_GTID_UNSAFE_CREATE_DROP_TEMPORARY_TABLE_IN_TRANSACTION", Kind::UNSUPPORTED, "a temporary table cannot come or go inside a transaction with GTIDs; do it before BEGIN")
        .prints(&[(MYSQL, "Statement violates GTID consistency: CREATE TEMPORARY TABLE and DROP TEMPORARY TABLE can only be executed outside transactional context.  These statements are also not allowed in a function or trigger because functions and triggers are also considered to be multi-statement transactions"), (MYSQL, "When ENFORCE_GTID_CONSISTENCY = 1, the statements CREATE TEMPORARY TABLE and DROP TEMPORARY TABLE can be executed in a non-transactional context only, and require that AUTOCOMMIT = 1")]),
    row(1788, "ER_GTID_MODE_CAN_ONLY_CHANGE_ONE_STEP_AT_A_TIME", Kind::FAILED_PRECONDITION, "GTID_MODE goes one step at a time; take the next one")
        .prints(&[(MYSQL, "The value of @@GLOBAL.GTID_MODE can only be changed one step at a time: OFF <-> OFF_PERMISSIVE <-> ON_PERMISSIVE <-> ON. Also note that this value must be stepped up or down simultaneously on all servers. See the Manual for instructions"), (MYSQL, "The value of GTID_MODE can only change one step at a time: OFF <-> UPGRADE_STEP_1 <-> UPGRADE_STEP_2 <-> ON. Also note that this value must be stepped up or down simultaneously on all servers; see the Manual for instructions")]),
    row(1789, "ER_MASTER_HAS_PURGED_REQUIRED_GTIDS", Kind::FAILED_PRECONDITION, "the primary has purged logs that the replica needs; set the replica up from a backup")
        .prints(&[(MYSQL, "Cannot replicate because the source purged required binary logs. Replicate the missing transactions from elsewhere, or provision a new replica from backup. Consider increasing the source's binary log expiration period. {x}"), (MYSQL, "The slave is connecting using CHANGE MASTER TO MASTER_AUTO_POSITION = 1, but the master has purged binary logs containing GTIDs that the slave requires")]),
    row(1790, "ER_CANT_SET_GTID_NEXT_WHEN_OWNING_GTID", Kind::FAILED_PRECONDITION, "GTID_NEXT cannot change while a GTID is yours; commit or roll back first")
        .prints(&[(MYSQL, "@@SESSION.GTID_NEXT cannot be changed by a client that owns a GTID. The client owns {x}. Ownership is released on COMMIT or ROLLBACK"), (MYSQL, "GTID_NEXT cannot be changed by a client that owns a GTID. The client owns {x}. Ownership is released on COMMIT or ROLLBACK")]),
    row(1791, "ER_UNKNOWN_EXPLAIN_FORMAT", Kind::INVALID_ARGUMENT, "EXPLAIN has no such format; write JSON, or none")
        .prints(&[(MYSQL, "Unknown EXPLAIN format name: '{x}'"), (MYSQL, "Unknown {x} format name: '{x}'")]),
    row(1792, "ER_CANT_EXECUTE_IN_READ_ONLY_TRANSACTION", Kind::READ_ONLY, "the transaction was begun as READ ONLY, and refuses the write; begin it as READ WRITE")
        .advice(Advice::FIX_REQUEST).prints(&[(MYSQL, "Cannot execute statement in a READ ONLY transaction")]),
    row(1793, "ER_TOO_LONG_TABLE_PARTITION_COMMENT", Kind::TOO_LARGE, "the comment of the partition is too long; shorten it")
        .prints(&[(MYSQL, "Comment for table partition '{x}' is too long (max = {x})")]),
    row(1794, "ER_SLAVE_CONFIGURATION", Kind::FAILED_PRECONDITION, "the server is not set up as a replica; give it a server_id, then CHANGE MASTER TO")
        .prints(&[(MYSQL, "Replica is not configured or failed to initialize properly. You must at least set --server-id to enable either a source or a replica. Additional error messages can be found in the MySQL error log"), (MYSQL, "Slave is not configured or failed to initialize properly. You must at least set --server-id to enable either a master or a slave. Additional error messages can be found in the MariaDB error log")]),
    row(1795, "ER_INNODB_FT_LIMIT", Kind::UNSUPPORTED, "only one FULLTEXT index can be built at a time; send one statement for each")
        .prints(&[(MYSQL, "InnoDB presently supports one FULLTEXT index creation at a time")]),
    row(1796, "ER_INNODB_NO_FT_TEMP_TABLE", Kind::UNSUPPORTED, "a temporary InnoDB table has no FULLTEXT index; take a plain table")
        .prints(&[(MYSQL, "Cannot create FULLTEXT index on temporary InnoDB table")]),
    row(1797, "ER_INNODB_FT_WRONG_DOCID_COLUMN", Kind::INVALID_ARGUMENT, "the column FTS_DOC_ID has the wrong type; make it BIGINT UNSIGNED NOT NULL")
        .prints(&[(MYSQL, "Column '{x}' is of wrong type for an InnoDB FULLTEXT index")]),
    row(1798, "ER_INNODB_FT_WRONG_DOCID_INDEX", Kind::INVALID_ARGUMENT, "the index FTS_DOC_ID_INDEX is wrong; make it UNIQUE on FTS_DOC_ID")
        .prints(&[(MYSQL, "Index '{x}' is of wrong type for an InnoDB FULLTEXT index")]),
    row(1799, "ER_INNODB_ONLINE_LOG_TOO_BIG", Kind::EXHAUSTED, "too many changes came while the index was built, and it is undone; send it when less is written, or raise innodb_online_alter_log_max_size")
        .prints(&[(MYSQL, "Creating index '{x}' required more than 'innodb_online_alter_log_max_size' bytes of modification log. Please try again")]),
    row(1800, "ER_UNKNOWN_ALTER_ALGORITHM", Kind::INVALID_ARGUMENT, "ALTER has no such ALGORITHM; write INPLACE, COPY or leave it out")
        .prints(&[(MYSQL, "Unknown ALGORITHM '{x}'")]),
    row(1801, "ER_UNKNOWN_ALTER_LOCK", Kind::INVALID_ARGUMENT, "ALTER has no such LOCK; write NONE, SHARED, EXCLUSIVE or leave it out")
        .prints(&[(MYSQL, "Unknown LOCK type '{x}'")]),
    row(1802, "ER_MTS_CHANGE_MASTER_CANT_RUN_WITH_GAPS", Kind::FAILED_PRECONDITION, "the replica stopped with holes in what it applied; run START SLAVE UNTIL SQL_AFTER_MTS_GAPS first")
        .prints(&[(MYSQL, "CHANGE REPLICATION SOURCE cannot be executed when the replica was stopped with an error or killed in MTA mode. Consider using RESET REPLICA or START REPLICA UNTIL"), (MYSQL, "CHANGE MASTER cannot be executed when the slave was stopped with an error or killed in MTS mode. Consider using RESET SLAVE or START SLAVE UNTIL")]),
    row(1803, "ER_MTS_RECOVERY_FAILURE", Kind::INTERNAL, "the replica cannot find its place after an error of several threads; see its log")
        .prints(&[(MYSQL, "Cannot recover after REPLICA errored out in parallel execution mode. Additional error messages can be found in the MySQL error log"), (MYSQL, "Cannot recover after SLAVE errored out in parallel execution mode. Additional error messages can be found in the MariaDB error log")]),
    row(1804, "ER_MTS_RESET_WORKERS", Kind::INTERNAL, "the tables of the replica's threads cannot be cleared; see its log")
        .prints(&[(MYSQL, "Cannot clean up worker info tables. Additional error messages can be found in the MySQL error log"), (MYSQL, "Cannot clean up worker info tables. Additional error messages can be found in the MariaDB error log")]),
    row(1805, "ER_COL_COUNT_DOESNT_MATCH_CORRUPTED_V2", Kind::CORRUPT, "a table of the system has a wrong count of columns; run mariadb-upgrade")
        .prints(&[(MYSQL, "Column count of {x}.{x} is wrong. Expected {x}, found {x}. The table is probably corrupted")]),
    row(1806, "ER_SLAVE_SILENT_RETRY_TRANSACTION", Kind::ABORTED, "the replica repeats its transaction by itself; nothing to do").lost(Lost::TRANSACTION).advice(Advice::NONE).severity(Severity::INFO)
        .prints(&[(MYSQL, "Replica must silently retry current transaction"), (MYSQL, "Slave must silently retry current transaction")]),
    row(1807, "ER_DISCARD_FK_CHECKS_RUNNING", Kind::BUSY, "a foreign key is being checked, so the tablespace stays; send it again a little later")
        .prints(&[(MYSQL, "There is a foreign key check running on table '{x}'. Cannot discard the table")]),
    row(1808, "ER_TABLE_SCHEMA_MISMATCH", Kind::FAILED_PRECONDITION, "the file to import does not fit the table; create the table as it was when the file was made"),
    row(1809, "ER_TABLE_IN_SYSTEM_TABLESPACE", Kind::UNSUPPORTED, "the table lies in the tablespace of the system; turn innodb_file_per_table on, and ALTER TABLE name FORCE")
        .prints(&[(MYSQL, "Table '{x}' in system tablespace"), (MYSQL, "Table {x} in system tablespace")]),
    row(1810, "ER_IO_READ_ERROR", Kind::IO, "the tablespace could not be read; see the log of the server, and the disk").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "IO Read error: ({x}, {x}) {x}")]),
    row(1811, "ER_IO_WRITE_ERROR", Kind::IO, "the tablespace could not be written; see the log of the server, and the disk")
        .prints(&[(MYSQL, "IO Write error: ({x}, {x}) {x}")]),
    row(1812, "ER_TABLESPACE_MISSING", Kind::NOT_FOUND, "the file of the table is missing; restore it, or import its tablespace").prints(&[(MYSQL, "Tablespace is missing for table {x}"), (MYSQL, "Tablespace is missing for table '{x}'")]),
    row(1813, "ER_TABLESPACE_EXISTS", Kind::ALREADY_EXISTS, "a file of this table is there already; discard it first, or move it away")
        .prints(&[(MYSQL, "Tablespace '{x}' exists"), (MYSQL, "Tablespace '`{x}`' exists"), (MYSQL, "Tablespace for table '{x}' exists. Please DISCARD the tablespace before IMPORT")]),
    row(1814, "ER_TABLESPACE_DISCARDED", Kind::FAILED_PRECONDITION, "the file of the table was discarded; import one").prints(&[(MYSQL, "Tablespace has been discarded for table '{x}'"), (MYSQL, "Tablespace has been discarded for table `{x}`"), (MYSQL, "Tablespace has been discarded for table {x}")]),
    row(1815, "ER_INTERNAL_ERROR", Kind::INTERNAL, "the server failed within, and the text says where; see its log, and read back"),
    row(1816, "ER_INNODB_IMPORT_ERROR", Kind::INTERNAL, "the tablespace could not be imported; the text says why").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "ALTER TABLE {x} IMPORT TABLESPACE failed with error {x} : '{x}'"), (MYSQL, "ALTER TABLE '{x}' IMPORT TABLESPACE failed with error {x} : '{x}'")]),
    row(1817, "ER_INNODB_INDEX_CORRUPT", Kind::CORRUPT, "an index that was imported is damaged; copy the file again"),
    row(1818, "ER_INVALID_YEAR_COLUMN_LENGTH", Kind::OK, "YEAR has four digits now; write YEAR"),
    row(1819, "ER_NOT_VALID_PASSWORD", Kind::INVALID_ARGUMENT, "the password does not suffice for the rules; take a longer one with other characters")
        .prints(&[(MYSQL, "Your password does not satisfy the current policy requirements"), (MYSQL, "Your password does not satisfy the current policy requirements ({x})")]),
    row(1820, "ER_MUST_CHANGE_PASSWORD", Kind::FAILED_PRECONDITION, "the password must be changed first; send ALTER USER USER() IDENTIFIED BY a new one")
        .prints(&[(MYSQL, "You must reset your password using ALTER USER statement before executing this statement"), (MYSQL, "You must SET PASSWORD before executing this statement")]),
    row(1821, "ER_FK_NO_INDEX_CHILD", Kind::INVALID_ARGUMENT, "the columns of the foreign key have no index; add one")
        .prints(&[(MYSQL, "Failed to add the foreign key constraint. Missing index for constraint '{x}' in the foreign table '{x}'")]),
    row(1822, "ER_FK_NO_INDEX_PARENT", Kind::INVALID_ARGUMENT, "the columns that a foreign key points to have no index; add one in the parent")
        .prints(&[(MYSQL, "Failed to add the foreign key constraint. Missing index for constraint '{x}' in the referenced table '{x}'")]),
    row(1823, "ER_FK_FAIL_ADD_SYSTEM", Kind::UNSUPPORTED, "foreign keys cannot be added to tables of the system; use a table of your own")
        .prints(&[(MYSQL, "Failed to add the foreign key constraint '{x}' to system tables")]),
    row(1824, "ER_FK_CANNOT_OPEN_PARENT", Kind::NOT_FOUND, "the table that a foreign key points to is not there; create it first")
        .prints(&[(MYSQL, "Failed to open the referenced table '{x}'")]),
    row(1825, "ER_FK_INCORRECT_OPTION", Kind::INVALID_ARGUMENT, "the options of the foreign key contradict its columns, as SET NULL and NOT NULL; correct them")
        .prints(&[(MYSQL, "Failed to add the foreign key constraint on table '{x}'. Incorrect options in FOREIGN KEY constraint '{x}'")]),
    row(1826, "ER_DUP_CONSTRAINT_NAME", Kind::ALREADY_EXISTS, "a constraint has this name already; take another").aliases(&["ER_FK_DUP_NAME"]).prints(&[(MYSQL, "Duplicate {x} constraint name '{x}'")]),
    row(1827, "ER_PASSWORD_FORMAT", Kind::INVALID_ARGUMENT, "the hash of the password has not the form of its plugin; give the password itself")
        .prints(&[(MYSQL, "The password hash doesn't have the expected format"), (MYSQL, "The password hash doesn't have the expected format. Check if the correct password algorithm is being used with the PASSWORD() function")]),
    row(1828, "ER_FK_COLUMN_CANNOT_DROP", Kind::FAILED_PRECONDITION, "a foreign key needs the column; drop the key first")
        .prints(&[(MYSQL, "Cannot drop column '{x}': needed in a foreign key constraint '{x}'")]),
    row(1829, "ER_FK_COLUMN_CANNOT_DROP_CHILD", Kind::FAILED_PRECONDITION, "a foreign key of another table needs the column; drop that key first")
        .prints(&[(MYSQL, "Cannot drop column '{x}': needed in a foreign key constraint '{x}' of table '{x}'"), (MYSQL, "Cannot drop column '{x}': needed in a foreign key constraint '{x}' of table {x}")]),
    row(1830, "ER_FK_COLUMN_NOT_NULL", Kind::FAILED_PRECONDITION, "a foreign key may set the column to NULL, so it cannot be NOT NULL; change the key first")
        .prints(&[(MYSQL, "Column '{x}' cannot be NOT NULL: needed in a foreign key constraint '{x}' SET NULL")]),
    row(1831, "ER_DUP_INDEX", Kind::OK, "two indexes of the table are equal; drop one"),
    row(1832, "ER_FK_COLUMN_CANNOT_CHANGE", Kind::FAILED_PRECONDITION, "a foreign key holds the type of the column; drop the key, change both columns, and add it again")
        .prints(&[(MYSQL, "Cannot change column '{x}': used in a foreign key constraint '{x}'")]),
    row(1833, "ER_FK_COLUMN_CANNOT_CHANGE_CHILD", Kind::FAILED_PRECONDITION, "a foreign key of another table holds the type of the column; drop that key, change both columns, and add it again")
        .prints(&[(MYSQL, "Cannot change column '{x}': used in a foreign key constraint '{x}' of table '{x}'")]),
    row(1834, "ER_FK_CANNOT_DELETE_PARENT", Kind::CONSTRAINT, "rows of a child point to this table; delete them first")
        .prints(&[(MYSQL, "Cannot delete rows from table which is parent in a foreign key constraint '{x}' of table '{x}'")]),
    row(1835, "ER_MALFORMED_PACKET", Kind::PROTOCOL, "the server cannot read a packet; check the versions of client and proxy").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Malformed communication packet")]),
    row(1836, "ER_READ_ONLY_MODE", Kind::NOT_LEADER, "the server runs read-only, as a reader of a cluster does; find the writer, and run the whole transaction there")
        .lost(Lost::TRANSACTION).prints(&[(MYSQL, "Running in read-only mode")]),
    row(1837, "ER_GTID_NEXT_TYPE_UNDEFINED_GROUP", Kind::FAILED_PRECONDITION, "GTID_NEXT must be set again after a commit; set it, or AUTOMATIC").aliases(&["ER_GTID_NEXT_TYPE_UNDEFINED_GTID"])
        .prints(&[(MYSQL, "When @@SESSION.GTID_NEXT is set to a GTID, you must explicitly set it to a different value after a COMMIT or ROLLBACK. Please check GTID_NEXT variable manual page for detailed explanation. Current @@SESSION.GTID_NEXT is '{x}'"), (MYSQL, "When GTID_NEXT is set to a GTID, you must explicitly set it again after a COMMIT or ROLLBACK. If you see this error message in the slave SQL thread, it means that a table in the current transaction is transactional on the master and non-transactional on the slave. In a client connection, it means that you executed SET GTID_NEXT before a transaction and forgot to set GTID_NEXT to a different identifier or to 'AUTOMATIC' after COMMIT or ROLLBACK. Current GTID_NEXT is '{x}'")]),
    row(1838, "ER_VARIABLE_NOT_SETTABLE_IN_SP", Kind::UNSUPPORTED, "a procedure cannot set this; set it outside")
        .prints(&[(MYSQL, "The system variable {x} cannot be set in stored procedures")]),
    row(1839, "ER_CANT_SET_GTID_PURGED_WHEN_GTID_MODE_IS_OFF", Kind::FAILED_PRECONDITION, "GTID_PURGED needs GTID_MODE = ON; switch it on, or leave it out of the dump")
        .prints(&[(MYSQL, "@@GLOBAL.GTID_PURGED can only be set when @@GLOBAL.GTID_MODE = ON"), (MYSQL, "GTID_PURGED can only be set when GTID_MODE = ON")]),
    row(1840, "ER_CANT_SET_GTID_PURGED_WHEN_GTID_EXECUTED_IS_NOT_EMPTY", Kind::FAILED_PRECONDITION, "GTID_PURGED needs an empty GTID_EXECUTED; dump with --set-gtid-purged=OFF, or reset the new server")
        .prints(&[(MYSQL, "@@GLOBAL.GTID_PURGED can only be set when @@GLOBAL.GTID_EXECUTED is empty"), (MYSQL, "GTID_PURGED can only be set when GTID_EXECUTED is empty")]),
    row(1841, "ER_CANT_SET_GTID_PURGED_WHEN_OWNED_GTIDS_IS_NOT_EMPTY", Kind::BUSY, "GTID_PURGED cannot change while transactions are open; wait until they end")
        .prints(&[(MYSQL, "@@GLOBAL.GTID_PURGED can only be set when there are no ongoing transactions (not even in other clients)"), (MYSQL, "GTID_PURGED can only be set when there are no ongoing transactions (not even in other clients)")]),
    row(1842, "ER_GTID_PURGED_WAS_CHANGED", Kind::OK, "GTID_PURGED was changed; nothing to do"),
    row(1843, "ER_GTID_EXECUTED_WAS_CHANGED", Kind::OK, "GTID_EXECUTED was changed; nothing to do"),
    row(1844, "ER_BINLOG_STMT_MODE_AND_NO_REPL_TABLES", Kind::FAILED_PRECONDITION, "tables that are replicated and others are changed in one statement; set binlog_format = ROW")
        .prints(&[(MYSQL, "Cannot execute statement: impossible to write to binary log since BINLOG_FORMAT = STATEMENT, and both replicated and non replicated tables are written to")]),
    row(1845, "ER_ALTER_OPERATION_NOT_SUPPORTED", Kind::UNSUPPORTED, "the table cannot be altered this way, without a copy or a lock; take the one that the text names")
        .prints(&[(MYSQL, "{x} is not supported for this operation. Try {x}")]),
    row(1846, "ER_ALTER_OPERATION_NOT_SUPPORTED_REASON", Kind::UNSUPPORTED, "the table cannot be altered this way, and the text says why; take the way that it names")
        .prints(&[(MYSQL, "{x} is not supported. Reason: {x}. Try {x}")]),
    row(1847, "ER_ALTER_OPERATION_NOT_SUPPORTED_REASON_COPY", Kind::UNSUPPORTED, "a copy of the table needs a lock; leave LOCK=NONE out")
        .prints(&[(MYSQL, "COPY algorithm requires a lock")]),
    row(1848, "ER_ALTER_OPERATION_NOT_SUPPORTED_REASON_PARTITION", Kind::UNSUPPORTED, "partitions are not altered with ALGORITHM or LOCK; leave them out")
        .prints(&[(MYSQL, "Partition specific operations do not yet support LOCK/ALGORITHM")]),
    row(1849, "ER_ALTER_OPERATION_NOT_SUPPORTED_REASON_FK_RENAME", Kind::UNSUPPORTED, "a column of a foreign key is renamed, which needs a copy; take ALGORITHM=COPY")
        .prints(&[(MYSQL, "Columns participating in a foreign key are renamed")]),
    row(1850, "ER_ALTER_OPERATION_NOT_SUPPORTED_REASON_COLUMN_TYPE", Kind::UNSUPPORTED, "another type of a column needs a copy; take ALGORITHM=COPY")
        .prints(&[(MYSQL, "Cannot change column type INPLACE"), (MYSQL, "Cannot change column type")]),
    row(1851, "ER_ALTER_OPERATION_NOT_SUPPORTED_REASON_FK_CHECK", Kind::UNSUPPORTED, "a foreign key is added without a copy only unchecked; set foreign_key_checks = OFF for it")
        .prints(&[(MYSQL, "Adding foreign keys needs foreign_key_checks=OFF")]),
    row(1852, "ER_ALTER_OPERATION_NOT_SUPPORTED_REASON_IGNORE", Kind::UNSUPPORTED, "a unique index that drops rows needs a copy; take ALGORITHM=COPY")
        .prints(&[(MYSQL, "Creating unique indexes with IGNORE requires COPY algorithm to remove duplicate rows")]),
    row(1853, "ER_ALTER_OPERATION_NOT_SUPPORTED_REASON_NOPK", Kind::UNSUPPORTED, "a primary key cannot go without a new one; add one in the same statement")
        .prints(&[(MYSQL, "Dropping a primary key is not allowed without also adding a new primary key")]),
    row(1854, "ER_ALTER_OPERATION_NOT_SUPPORTED_REASON_AUTOINC", Kind::UNSUPPORTED, "a new AUTO_INCREMENT column needs a lock; take LOCK=SHARED")
        .prints(&[(MYSQL, "Adding an auto-increment column requires a lock")]),
    row(1855, "ER_ALTER_OPERATION_NOT_SUPPORTED_REASON_HIDDEN_FTS", Kind::UNSUPPORTED, "the hidden FTS_DOC_ID cannot be replaced in place; take ALGORITHM=COPY")
        .prints(&[(MYSQL, "Cannot replace hidden FTS_DOC_ID with a user-visible one")]),
    row(1856, "ER_ALTER_OPERATION_NOT_SUPPORTED_REASON_CHANGE_FTS", Kind::UNSUPPORTED, "the column FTS_DOC_ID cannot be changed in place; drop the FULLTEXT indexes first")
        .prints(&[(MYSQL, "Cannot drop or rename FTS_DOC_ID")]),
    row(1857, "ER_ALTER_OPERATION_NOT_SUPPORTED_REASON_FTS", Kind::UNSUPPORTED, "a FULLTEXT index needs a lock while it is built; take LOCK=SHARED")
        .prints(&[(MYSQL, "Fulltext index creation requires a lock")]),
    row(1858, "ER_SQL_SLAVE_SKIP_COUNTER_NOT_SETTABLE_IN_GTID_MODE", Kind::FAILED_PRECONDITION, "events cannot be skipped by count with GTIDs; commit an empty transaction with that GTID")
        .prints(&[(MYSQL, "sql_replica_skip_counter can not be set when the server is running with @@GLOBAL.GTID_MODE = ON. Instead, for each transaction that you want to skip, generate an empty transaction with the same GTID as the transaction"), (MYSQL, "sql_slave_skip_counter can not be set when the server is running with GTID_MODE = ON. Instead, for each transaction that you want to skip, generate an empty transaction with the same GTID as the transaction")]),
    row(1859, "ER_DUP_UNKNOWN_IN_INDEX", Kind::CONSTRAINT, "a value stands twice, so the index is not built; remove the double rows")
        .prints(&[(MYSQL, "Duplicate entry for key '{x}'")]),
    row(1860, "ER_IDENT_CAUSES_TOO_LONG_PATH", Kind::TOO_LARGE, "the names of database and table make too long a path; shorten one")
        .prints(&[(MYSQL, "Long database name and identifier for object resulted in path length exceeding {x} characters. Path: '{x}'")]),
    row(1861, "ER_ALTER_OPERATION_NOT_SUPPORTED_REASON_NOT_NULL", Kind::UNSUPPORTED, "NULL cannot turn into a default that is computed, without a copy; take ALGORITHM=COPY")
        .prints(&[(MYSQL, "cannot silently convert NULL values, as required in this SQL_MODE"), (MYSQL, "cannot convert NULL to non-constant DEFAULT")]),
    closing(1862, "ER_MUST_CHANGE_PASSWORD_LOGIN", Kind::UNAUTHENTICATED, "the password has expired, and this client cannot change it; change it with the mariadb program")
        .prints(&[(MYSQL, "Your password has expired. To log in you must change it using a client that supports expired passwords")]),
    row(1863, "ER_ROW_IN_WRONG_PARTITION", Kind::CORRUPT, "a row lies in a wrong partition; run ALTER TABLE name REBUILD PARTITION")
        .prints(&[(MYSQL, "Found a row in wrong partition {x}")]),
    row(1864, "ER_MTS_EVENT_BIGGER_PENDING_JOBS_SIZE_MAX", Kind::TOO_LARGE, "an event is larger than slave_pending_jobs_size_max; raise it on the replica")
        .prints(&[(MYSQL, "Cannot schedule event {x}, relay-log name {x}, position {x} to Worker thread because its size {x} exceeds {x} of replica_pending_jobs_size_max"), (MYSQL, "Cannot schedule event {x}, relay-log name {x}, position {x} to Worker thread because its size {x} exceeds {x} of slave_pending_jobs_size_max")]),
    row(1865, "ER_INNODB_NO_FT_USES_PARSER", Kind::UNSUPPORTED, "InnoDB takes no parser for FULLTEXT; leave WITH PARSER out")
        .prints(&[(MYSQL, "Cannot CREATE FULLTEXT INDEX WITH PARSER on InnoDB table")]),
    row(1866, "ER_BINLOG_LOGICAL_CORRUPTION", Kind::CORRUPT, "the binary log contradicts itself; set the replica up from a backup")
        .prints(&[(MYSQL, "The binary log file '{x}' is logically corrupted: {x}")]),
    row(1867, "ER_WARN_PURGE_LOG_IN_USE", Kind::OK, "a log was not purged, since a replica reads it; purge it later"),
    row(1868, "ER_WARN_PURGE_LOG_IS_ACTIVE", Kind::OK, "a log was not purged, since the server writes it; flush the logs first"),
    row(1869, "ER_AUTO_INCREMENT_CONFLICT", Kind::CONSTRAINT, "the number that an UPDATE gives is one that AUTO_INCREMENT has; take another")
        .prints(&[(MYSQL, "Auto-increment value in UPDATE conflicts with internally generated values")]),
    row(1870, "WARN_ON_BLOCKHOLE_IN_RBR", Kind::OK, "changes of a BLACKHOLE table are not logged as rows; nothing to do"),
    row(1871, "ER_SLAVE_MI_INIT_REPOSITORY", Kind::INTERNAL, "the state of the replica cannot be read from its table; see its log")
        .prints(&[(MYSQL, "Replica failed to initialize connection metadata structure from the repository"), (MYSQL, "Slave failed to initialize master info structure from the repository")]),
    row(1872, "ER_SLAVE_RLI_INIT_REPOSITORY", Kind::INTERNAL, "the place of the replica in its relay log cannot be read; see its log")
        .prints(&[(MYSQL, "Replica failed to initialize applier metadata structure from the repository"), (MYSQL, "Slave failed to initialize relay log info structure from the repository")]),
    closing(1873, "ER_ACCESS_DENIED_CHANGE_USER_ERROR", Kind::UNAUTHENTICATED, "the connection could not change to that user, and is closed; correct name and password")
        .prints(&[(MYSQL, "Access denied trying to change to user '{x}'@'{x}' (using password: {x}). Disconnecting")]),
    row(1874, "ER_INNODB_READ_ONLY", Kind::READ_ONLY, "InnoDB takes no writes, as with innodb_force_recovery; repair the data, then restart the server without it")
        .prints(&[(MYSQL, "InnoDB is in read only mode")]),
    row(1875, "ER_STOP_SLAVE_SQL_THREAD_TIMEOUT", Kind::TIMEOUT, "the replica will stop when its transaction is through; wait, and ask SHOW SLAVE STATUS").effect(Effect::MAYBE_APPLIED)
        .prints(&[(MYSQL, "STOP REPLICA command execution is incomplete: Replica SQL thread got the stop signal, thread is busy, SQL thread will stop once the current task is complete"), (MYSQL, "STOP SLAVE command execution is incomplete: Slave SQL thread got the stop signal, thread is busy, SQL thread will stop once the current task is complete")]),
    row(1876, "ER_STOP_SLAVE_IO_THREAD_TIMEOUT", Kind::TIMEOUT, "the replica will stop reading when its packet is through; wait, and ask SHOW SLAVE STATUS").effect(Effect::MAYBE_APPLIED)
        .prints(&[(MYSQL, "STOP REPLICA command execution is incomplete: Replica IO thread got the stop signal, thread is busy, IO thread will stop once the current task is complete"), (MYSQL, "STOP SLAVE command execution is incomplete: Slave IO thread got the stop signal, thread is busy, IO thread will stop once the current task is complete")]),
    row(1877, "ER_TABLE_CORRUPT", Kind::CORRUPT, "the table is missing or damaged; restore it, or see innodb_force_recovery")
        .prints(&[(MYSQL, "Operation cannot be performed. The table '{x}.{x}' is missing, corrupt or contains bad data")]),
    row(1878, "ER_TEMP_FILE_WRITE_FAILURE", Kind::EXHAUSTED, "a temporary file could not be written; free the disk of tmpdir").advice(Advice::FIX_CONFIG)
        .prints(&[(MYSQL, "Temporary file write failure")]),
    row(1879, "ER_INNODB_FT_AUX_NOT_HEX_ID", Kind::UNSUPPORTED, "names of an old FULLTEXT index cannot be changed in place; take ALGORITHM=COPY")
        .prints(&[(MYSQL, "Upgrade index name failed, please use create index(alter table) algorithm copy to rebuild index")]),
    row(1880, "ER_OLD_TEMPORALS_UPGRADED", Kind::OK, "columns for dates of an old form were rewritten; nothing to do"),
    row(1881, "ER_INNODB_FORCED_RECOVERY", Kind::READ_ONLY, "InnoDB runs with innodb_force_recovery and refuses this; restart the server without it")
        .prints(&[(MYSQL, "Operation not allowed when innodb_force_recovery > 0")]),
    row(1882, "ER_AES_INVALID_IV", Kind::INVALID_ARGUMENT, "the initialization vector of AES is too short; give 16 bytes")
        .prints(&[(MYSQL, "The initialization vector supplied to {x} is too short. Must be at least {x} bytes long")]),
    row(1883, "ER_PLUGIN_CANNOT_BE_UNINSTALLED", Kind::BUSY, "the plugin is in use, and stays; end what uses it, then uninstall it")
        .prints(&[(MYSQL, "Plugin '{x}' cannot be uninstalled now. {x}")]),
    row(1884, "ER_GTID_UNSAFE_BINLOG_SPLITTABLE_STATEMENT_AND_ASSIGNED_GTID", Kind::FAILED_PRECONDITION, "the statement would be logged as several, which one GTID cannot name; set GTID_NEXT = AUTOMATIC")
        .prints(&[(MYSQL, "Cannot execute statement because it needs to be written to the binary log as multiple statements, and this is not allowed when @@SESSION.GTID_NEXT == 'UUID:NUMBER'")]),
    row(1885, "ER_SLAVE_HAS_MORE_GTIDS_THAN_MASTER", Kind::FAILED_PRECONDITION, "the replica has transactions that its primary lacks; compare them, then set the replica up again")
        .prints(&[(MYSQL, "Replica has more GTIDs than the source has, using the source's SERVER_UUID. This may indicate that the the last binary log file was truncated or lost, e.g., after a power failure when sync_binlog != 1. The source may have rolled back transactions that were already replicated to the replica. Replicate any transactions that source has rolled back from replica to source, and/or commit empty transactions on source to account for transactions that have been committed on source but are not included in GTID_EXECUTED")]),
    row(1886, "ER_MISSING_KEY", Kind::UNAUTHENTICATED, "the key to decrypt is missing; install it in the keyring")
        .prints(&[(MYSQL, "The table '{x}.{x}' does not have the necessary key(s) defined on it. Please check the table definition and create index(s) accordingly")]),
    row(1887, "WARN_NAMED_PIPE_ACCESS_EVERYONE", Kind::OK, "everybody may use the named pipe; choose a smaller group of Windows"),
    row(1901, "ER_GENERATED_COLUMN_FUNCTION_IS_NOT_ALLOWED", Kind::INVALID_ARGUMENT, "the expression of a generated column, a default or a check has a function that it may not; replace it"),
    row(1903, "ER_PRIMARY_KEY_BASED_ON_GENERATED_COLUMN", Kind::UNSUPPORTED, "a generated column cannot be the primary key; take a plain one"),
    row(1904, "ER_KEY_BASED_ON_GENERATED_VIRTUAL_COLUMN", Kind::UNSUPPORTED, "this engine cannot index a virtual column; make it PERSISTENT"),
    row(1905, "ER_WRONG_FK_OPTION_FOR_GENERATED_COLUMN", Kind::INVALID_ARGUMENT, "a foreign key of a generated column cannot change it; leave that option out"),
    row(1906, "ER_WARNING_NON_DEFAULT_VALUE_FOR_GENERATED_COLUMN", Kind::OK, "a value for a generated column was ignored; leave it out"),
    row(1907, "ER_UNSUPPORTED_ACTION_ON_GENERATED_COLUMN", Kind::UNSUPPORTED, "a generated column cannot do that; take a plain one"),
    row(1910, "ER_UNSUPPORTED_ENGINE_FOR_GENERATED_COLUMNS", Kind::UNSUPPORTED, "this storage engine has no generated columns; take InnoDB"),
    row(1911, "ER_UNKNOWN_OPTION", Kind::INVALID_ARGUMENT, "there is no option of this name; correct it, or leave it out"),
    row(1912, "ER_BAD_OPTION_VALUE", Kind::INVALID_ARGUMENT, "the option does not take this value; correct it"),
    row(1916, "ER_DATA_OVERFLOW", Kind::OUT_OF_RANGE, "a number is too large for its new type; take a wider one"),
    row(1917, "ER_DATA_TRUNCATED", Kind::INVALID_ARGUMENT, "a text does not fit its new type and is cut; correct it"),
    row(1918, "ER_BAD_DATA", Kind::INVALID_ARGUMENT, "a value cannot be turned into that type; correct it"),
    row(1919, "ER_DYN_COL_WRONG_FORMAT", Kind::CORRUPT, "the value is no dynamic column; write it with COLUMN_CREATE"),
    row(1920, "ER_DYN_COL_IMPLEMENTATION_LIMIT", Kind::TOO_LARGE, "a dynamic column is too large; split it"),
    row(1921, "ER_DYN_COL_DATA", Kind::INVALID_ARGUMENT, "an argument for a dynamic column is wrong; correct it"),
    row(1922, "ER_DYN_COL_WRONG_CHARSET", Kind::INVALID_ARGUMENT, "a dynamic column has a character set that is not known; write it again"),
    row(1923, "ER_ILLEGAL_SUBQUERY_OPTIMIZER_SWITCHES", Kind::INVALID_ARGUMENT, "a switch of the optimizer needs one of two to be on; set one"),
    row(1924, "ER_QUERY_CACHE_IS_DISABLED", Kind::BUSY, "the query cache is being changed; send it again a little later"),
    row(1925, "ER_QUERY_CACHE_IS_GLOBALY_DISABLED", Kind::FAILED_PRECONDITION, "the query cache is off for the whole server; switch it on there, or do without"),
    row(1926, "ER_VIEW_ORDERBY_IGNORED", Kind::OK, "ORDER BY of the view was ignored; nothing to do"),
    closing(1927, "ER_CONNECTION_KILLED", Kind::CONNECTION_LOST, "the connection was ended by KILL, and a statement under way may be done; connect again, then read back")
        .prints(&[(MYSQL, "Connection was killed")]),
    closing(1927, "ER_CONNECTION_KILLED", Kind::CONNECTION_LOST, "the connection was ended by KILL before COMMIT was sent; connect again, and run the whole transaction")
        .context(IN_BLOCK).effect(Effect::NOT_APPLIED),
    row(1929, "ER_INSIDE_TRANSACTION_PREVENTS_SWITCH_SKIP_REPLICATION", Kind::FAILED_PRECONDITION, "skip_replication cannot change inside a transaction; set it before BEGIN"),
    row(1930, "ER_STORED_FUNCTION_PREVENTS_SWITCH_SKIP_REPLICATION", Kind::UNSUPPORTED, "a function or trigger cannot change skip_replication; set it outside"),
    row(1931, "ER_QUERY_RESULT_INCOMPLETE", Kind::CANCELLED, "the query reached a limit of rows, and its result may lack some; raise LIMIT ROWS EXAMINED").effect(Effect::NOT_APPLIED),
    row(1932, "ER_NO_SUCH_TABLE_IN_ENGINE", Kind::CORRUPT, "the server knows the table, and the storage engine does not; restore its files, or drop it and load it again")
        .prints(&[(MYSQL, "Table '{x}.{x}' doesn't exist in engine")]),
    row(1933, "ER_TARGET_NOT_EXPLAINABLE", Kind::FAILED_PRECONDITION, "the other connection runs nothing that has a plan; ask for one that runs a SELECT"),
    row(1934, "ER_CONNECTION_ALREADY_EXISTS", Kind::ALREADY_EXISTS, "a connection of the replica has this name already; take another"),
    row(1936, "ER_CANT_START_STOP_SLAVE", Kind::FAILED_PRECONDITION, "a connection of the replica cannot be started or stopped; see SHOW WARNINGS"),
    row(1937, "ER_SLAVE_STARTED", Kind::OK, "a connection of the replica was started; nothing to do"),
    row(1938, "ER_SLAVE_STOPPED", Kind::OK, "a connection of the replica was stopped; nothing to do"),
    row(1939, "ER_SQL_DISCOVER_ERROR", Kind::FAILED_PRECONDITION, "the storage engine cannot find out the columns of the table; write them"),
    row(1940, "ER_FAILED_GTID_STATE_INIT", Kind::INTERNAL, "the state of the GTIDs cannot be loaded; see the log of the server"),
    row(1941, "ER_INCORRECT_GTID_STATE", Kind::INVALID_ARGUMENT, "the list of GTIDs cannot be read; write 0-1-100, say"),
    row(1942, "ER_CANNOT_UPDATE_GTID_STATE", Kind::INTERNAL, "the place of the replica cannot be stored; see mysql.gtid_slave_pos"),
    row(1943, "ER_DUPLICATE_GTID_DOMAIN", Kind::INVALID_ARGUMENT, "two GTIDs of the list have the same domain; leave one out"),
    row(1944, "ER_GTID_OPEN_TABLE_FAILED", Kind::NOT_FOUND, "the table of the replica's place cannot be opened; run mariadb-upgrade"),
    row(1945, "ER_GTID_POSITION_NOT_FOUND_IN_BINLOG", Kind::FAILED_PRECONDITION, "the primary does not have the GTID where the replica stopped; compare the two, or set the replica up from a backup"),
    row(1946, "ER_CANNOT_LOAD_SLAVE_GTID_STATE", Kind::INTERNAL, "the place of the replica cannot be loaded; see mysql.gtid_slave_pos"),
    row(1947, "ER_MASTER_GTID_POS_CONFLICTS_WITH_BINLOG", Kind::FAILED_PRECONDITION, "the binary log has a later GTID than the one given; set gtid_slave_pos as the text says"),
    row(1948, "ER_MASTER_GTID_POS_MISSING_DOMAIN", Kind::FAILED_PRECONDITION, "the binary log has a domain that gtid_slave_pos lacks; add it"),
    row(1949, "ER_UNTIL_REQUIRES_USING_GTID", Kind::FAILED_PRECONDITION, "UNTIL with a GTID needs a replica that uses GTIDs; set MASTER_USE_GTID first"),
    row(1950, "ER_GTID_STRICT_OUT_OF_ORDER", Kind::FAILED_PRECONDITION, "a GTID would come out of order, and gtid_strict_mode is on; find who writes to the replica")
        .prints(&[(MYSQL, "An attempt was made to binlog GTID {x}-{x}-{x} which would create an out-of-order sequence number with existing GTID {x}-{x}-{x}, and gtid strict mode is enabled")]),
    row(1951, "ER_GTID_START_FROM_BINLOG_HOLE", Kind::FAILED_PRECONDITION, "the log of the primary has a hole where the replica would go on; set the replica up from a backup"),
    row(1952, "ER_SLAVE_UNEXPECTED_MASTER_SWITCH", Kind::FAILED_PRECONDITION, "the primary was replaced while the replica was away; send STOP SLAVE and START SLAVE"),
    row(1953, "ER_INSIDE_TRANSACTION_PREVENTS_SWITCH_GTID_DOMAIN_ID_SEQ_NO", Kind::FAILED_PRECONDITION, "the domain or number of GTIDs cannot change inside a transaction; set it before BEGIN"),
    row(1954, "ER_STORED_FUNCTION_PREVENTS_SWITCH_GTID_DOMAIN_ID_SEQ_NO", Kind::UNSUPPORTED, "a function or trigger cannot change the domain or number of GTIDs; set it outside"),
    row(1955, "ER_GTID_POSITION_NOT_FOUND_IN_BINLOG2", Kind::FAILED_PRECONDITION, "the GTID of the replica is older or newer than the log of the primary; compare the two, or set the replica up from a backup"),
    row(1956, "ER_BINLOG_MUST_BE_EMPTY", Kind::FAILED_PRECONDITION, "the binary log has GTIDs already; run RESET MASTER first, which deletes it"),
    row(1957, "ER_NO_SUCH_QUERY", Kind::NOT_FOUND, "there is no query of this number, so there is none to kill; nothing to do").advice(Advice::NONE).severity(Severity::INFO),
    row(1958, "ER_BAD_BASE64_DATA", Kind::INVALID_ARGUMENT, "the text has a character that base64 has not; send it again"),
    row(1959, "ER_INVALID_ROLE", Kind::NOT_FOUND, "there is no such role, or it is not yours; grant it"),
    row(1960, "ER_INVALID_CURRENT_USER", Kind::PERMISSION_DENIED, "the user of the session is gone; log in again"),
    row(1961, "ER_CANNOT_GRANT_ROLE", Kind::PERMISSION_DENIED, "the role could not be granted; see who may grant it"),
    row(1962, "ER_CANNOT_REVOKE_ROLE", Kind::PERMISSION_DENIED, "the role could not be revoked; see who holds it"),
    row(1963, "ER_CHANGE_SLAVE_PARALLEL_THREADS_ACTIVE", Kind::BUSY, "the count of threads of the replica is being changed; send it again a little later"),
    row(1964, "ER_PRIOR_COMMIT_FAILED", Kind::ABORTED, "a transaction that had to be stored first failed, and so did this one; run it again")
        .lost(Lost::TRANSACTION).prints(&[(MYSQL, "Commit failed due to failure of an earlier commit on which this one depends")]),
    row(1965, "ER_IT_IS_A_VIEW", Kind::INVALID_ARGUMENT, "the object is a view; take a table"),
    row(1966, "ER_SLAVE_SKIP_NOT_IN_GTID", Kind::FAILED_PRECONDITION, "events cannot be skipped by count with several domains; set gtid_slave_pos past them"),
    row(1967, "ER_TABLE_DEFINITION_TOO_BIG", Kind::TOO_LARGE, "the definition of the table is too long; shorten it"),
    row(1968, "ER_PLUGIN_INSTALLED", Kind::ALREADY_EXISTS, "the plugin is installed already; go on with it"),
    row(1969, "ER_STATEMENT_TIMEOUT", Kind::TIMEOUT, "the statement ran longer than max_statement_time, and is undone on InnoDB; make it faster, or raise the limit")
        .advice(Advice::FIX_REQUEST).prints(&[(MYSQL, "Query execution was interrupted (max_statement_time exceeded)")]),
    row(1970, "ER_SUBQUERIES_NOT_SUPPORTED", Kind::UNSUPPORTED, "this place takes no subquery or function; set a variable first"),
    row(1971, "ER_SET_STATEMENT_NOT_SUPPORTED", Kind::UNSUPPORTED, "SET STATEMENT cannot set this; set it for the session"),
    row(1973, "ER_USER_CREATE_EXISTS", Kind::ALREADY_EXISTS, "the user is there already; go on with him"),
    row(1974, "ER_USER_DROP_EXISTS", Kind::NOT_FOUND, "there is no such user to drop; go on without"),
    row(1975, "ER_ROLE_CREATE_EXISTS", Kind::ALREADY_EXISTS, "the role is there already; go on with it"),
    row(1976, "ER_ROLE_DROP_EXISTS", Kind::NOT_FOUND, "there is no such role to drop; go on without"),
    row(1977, "ER_CANNOT_CONVERT_CHARACTER", Kind::INVALID_ARGUMENT, "a character is not in the other character set; take utf8mb4"),
    row(1978, "ER_INVALID_DEFAULT_VALUE_FOR_FIELD", Kind::INVALID_ARGUMENT, "the default does not fit the type of its column; correct it"),
    row(1979, "ER_KILL_QUERY_DENIED_ERROR", Kind::PERMISSION_DENIED, "the query to kill is another user's; ask for CONNECTION ADMIN"),
    row(1980, "ER_NO_EIS_FOR_FIELD", Kind::OK, "no statistics are kept of that column; nothing to do"),
    row(1981, "ER_WARN_AGGFUNC_DEPENDENCE", Kind::OK, "a sum belongs to an outer query; see whether you meant that"),
    row(1982, "WARN_INNODB_PARTITION_OPTION_IGNORED", Kind::OK, "an option of the partition has no effect in InnoDB; leave it out"),
    client(2000, "CR_UNKNOWN_ERROR", Kind::UNKNOWN, "the client library does not know what failed; read back"),
    client(2001, "CR_SOCKET_CREATE_ERROR", Kind::IO, "the socket cannot be made; see the limits and rights of your process").effect(Effect::NOT_APPLIED),
    row(2002, "CR_CONNECTION_ERROR", Kind::UNAVAILABLE, "the server cannot be reached at the socket file or address that the text names, and nothing was sent; start it, or give -h 127.0.0.1 where it is in a container")
        .origin(Origin::TRANSPORT).lost(Lost::SESSION).prints(&[(MYSQL, "Can't connect to local MySQL server through socket '{path}' ({n})"), (MYSQL, "Can't connect to local server through socket '{path}' ({n})")]),
    row(2003, "CR_CONN_HOST_ERROR", Kind::UNAVAILABLE, "no server can be reached at this address, and nothing was sent; start it, or correct host, port and firewall")
        .origin(Origin::TRANSPORT).lost(Lost::SESSION).prints(&[(MYSQL, "Can't connect to MySQL server on '{host}' ({n})"), (MYSQL, "Can't connect to server on '{host}' ({n})")]),
    client(2004, "CR_IPSOCK_ERROR", Kind::IO, "no TCP socket can be made; see the limits of your process").effect(Effect::NOT_APPLIED),
    row(2005, "CR_UNKNOWN_HOST", Kind::UNAVAILABLE, "the name of the server is not known, and nothing was sent; correct it, or the DNS")
        .origin(Origin::TRANSPORT).lost(Lost::SESSION).prints(&[(MYSQL, "Unknown MySQL server host '{host}' ({n})"), (MYSQL, "Unknown server host '{host}' ({n})")]),
    row(2006, "CR_SERVER_GONE_ERROR", Kind::CONNECTION_LOST, "the connection was closed before or while the statement was sent; connect again, then read back")
        .origin(Origin::TRANSPORT).lost(Lost::SESSION).prints(&[(MYSQL, "MySQL server has gone away"), (MYSQL, "Server has gone away")]),
    row(2006, "CR_SERVER_GONE_ERROR", Kind::CONNECTION_LOST, "the connection was gone before COMMIT was sent; connect again, and run the whole transaction")
        .context(IN_BLOCK).origin(Origin::TRANSPORT).lost(Lost::SESSION).effect(Effect::NOT_APPLIED),
    client(2007, "CR_VERSION_ERROR", Kind::UNSUPPORTED, "client and server have no version of the protocol in common; upgrade the older one"),
    client(2008, "CR_OUT_OF_MEMORY", Kind::EXHAUSTED, "your process has no memory left for the result, and the statement may have run; fetch row by row, with mysql_use_result")
        .effect(Effect::MAYBE_APPLIED),
    client(2009, "CR_WRONG_HOST_INFO", Kind::INVALID_ARGUMENT, "the client library was given a wrong host; correct it"),
    row(2010, "CR_LOCALHOST_CONNECTION", Kind::OK, "the connection is over a socket file; nothing to do"),
    row(2011, "CR_TCP_CONNECTION", Kind::OK, "the connection is over TCP; nothing to do"),
    client(2012, "CR_SERVER_HANDSHAKE_ERR", Kind::PROTOCOL, "the handshake broke off, and nothing was sent; see whether a server of MySQL listens there")
        .lost(Lost::SESSION).effect(Effect::NOT_APPLIED).prints(&[(MYSQL, "Error in server handshake")]),
    row(2013, "CR_SERVER_LOST", Kind::CONNECTION_LOST, "the connection broke while the answer was awaited, and the statement may have run; connect again, then read back")
        .origin(Origin::TRANSPORT).lost(Lost::SESSION).prints(&[(MYSQL, "Lost connection to MySQL server during query"), (MYSQL, "Lost connection to server during query")]),
    row(2013, "CR_SERVER_LOST", Kind::CONNECTION_LOST, "the connection broke before COMMIT was sent; connect again, and run the whole transaction")
        .context(IN_BLOCK).origin(Origin::TRANSPORT).lost(Lost::SESSION).effect(Effect::NOT_APPLIED),
    row(2013, "CR_SERVER_LOST", Kind::UNAVAILABLE, "the connection broke before the login was done, and nothing was sent; wait, then connect again")
        .context(CONNECTING).text("Lost connection to {server} at '{phase}', system error: {errno}").origin(Origin::TRANSPORT).lost(Lost::SESSION),
    client(2014, "CR_COMMANDS_OUT_OF_SYNC", Kind::MISUSE, "an earlier result was not read to its end, or two threads share the connection; read it, and give each thread its own")
        .prints(&[(MYSQL, "Commands out of sync; you can't run this command now")]),
    row(2015, "CR_NAMEDPIPE_CONNECTION", Kind::OK, "the connection is over a named pipe; nothing to do"),
    client(2016, "CR_NAMEDPIPEWAIT_ERROR", Kind::UNAVAILABLE, "the named pipe was busy; try again later"),
    client(2017, "CR_NAMEDPIPEOPEN_ERROR", Kind::UNAVAILABLE, "the named pipe cannot be opened; see whether the server has one"),
    client(2018, "CR_NAMEDPIPESETSTATE_ERROR", Kind::UNAVAILABLE, "the named pipe cannot be set up; see the number in the text"),
    client(2019, "CR_CANT_READ_CHARSET", Kind::FAILED_PRECONDITION, "the client does not know this character set; correct its name, or install the library again"),
    client(2020, "CR_NET_PACKET_TOO_LARGE", Kind::TOO_LARGE, "the answer is longer than the client's max_allowed_packet, and the statement may have run; raise it, and read back")
        .effect(Effect::MAYBE_APPLIED).lost(Lost::SESSION).prints(&[(MYSQL, "Got packet bigger than 'max_allowed_packet' bytes")]),
    row(2021, "CR_EMBEDDED_CONNECTION", Kind::OK, "the server is part of this program; nothing to do"),
    client(2022, "CR_PROBE_SLAVE_STATUS", Kind::UNAVAILABLE, "the state of a replica could not be asked for; see the text"),
    client(2023, "CR_PROBE_SLAVE_HOSTS", Kind::UNAVAILABLE, "the list of replicas could not be asked for; see the text"),
    client(2024, "CR_PROBE_SLAVE_CONNECT", Kind::UNAVAILABLE, "a replica could not be reached; see the text"),
    client(2025, "CR_PROBE_MASTER_CONNECT", Kind::UNAVAILABLE, "the primary could not be reached; see the text"),
    client(2026, "CR_SSL_CONNECTION_ERROR", Kind::TLS, "TLS failed, and on a connection in use a statement may have run; correct certificates and versions, and read back")
        .effect(Effect::MAYBE_APPLIED).lost(Lost::SESSION).prints(&[(MYSQL, "SSL connection error: {why}"), (MYSQL, "TLS/SSL error: {why}")]),
    client(2026, "CR_SSL_CONNECTION_ERROR", Kind::TLS, "TLS failed before the login, and nothing was sent; correct certificates and versions, or ssl-mode").context(CONNECTING).lost(Lost::SESSION),
    client(2027, "CR_MALFORMED_PACKET", Kind::PROTOCOL, "the client cannot read what the server sent, and the statement may have run; see what stands between them, and read back").lost(Lost::SESSION),
    client(2027, "CR_MALFORMED_PACKET", Kind::PROTOCOL, "the client cannot read the greeting, and nothing was sent; see whether a server of MySQL listens there")
        .context(CONNECTING).lost(Lost::SESSION).effect(Effect::NOT_APPLIED),
    client(2028, "CR_WRONG_LICENSE", Kind::UNSUPPORTED, "the client library is licensed for other servers; take another"),
    client(2029, "CR_NULL_POINTER", Kind::MISUSE, "the client library was given a null pointer; correct the call"),
    client(2030, "CR_NO_PREPARE_STMT", Kind::MISUSE, "the statement was not prepared; call mysql_stmt_prepare first"),
    client(2031, "CR_PARAMS_NOT_BOUND", Kind::MISUSE, "a placeholder has no value; bind all of them"),
    row(2032, "CR_DATA_TRUNCATED", Kind::OK, "a value was cut to its buffer; fetch the column again with a larger one"),
    client(2033, "CR_NO_PARAMETERS_EXISTS", Kind::MISUSE, "the statement has no placeholders; bind nothing"),
    client(2034, "CR_INVALID_PARAMETER_NO", Kind::MISUSE, "there is no placeholder of this number; correct it"),
    client(2035, "CR_INVALID_BUFFER_USE", Kind::MISUSE, "long data can be sent for texts alone; bind this value"),
    client(2036, "CR_UNSUPPORTED_PARAM_TYPE", Kind::MISUSE, "the type of a bound buffer is not known; correct buffer_type"),
    row(2037, "CR_SHARED_MEMORY_CONNECTION", Kind::OK, "the connection is over shared memory; nothing to do"),
    client(2038, "CR_SHARED_MEMORY_CONNECT_REQUEST_ERROR", Kind::UNAVAILABLE, "shared memory: the request could not be made; connect by TCP").aliases(&["CR_SHARED_MEMORY_CONNECT_ERROR"]),
    client(2039, "CR_SHARED_MEMORY_CONNECT_ANSWER_ERROR", Kind::UNAVAILABLE, "shared memory: no answer came; connect by TCP"),
    client(2040, "CR_SHARED_MEMORY_CONNECT_FILE_MAP_ERROR", Kind::UNAVAILABLE, "shared memory: the server has no map; connect by TCP"),
    client(2041, "CR_SHARED_MEMORY_CONNECT_MAP_ERROR", Kind::UNAVAILABLE, "shared memory: the map has no address; connect by TCP"),
    client(2042, "CR_SHARED_MEMORY_FILE_MAP_ERROR", Kind::UNAVAILABLE, "shared memory: the client has no map; connect by TCP"),
    client(2043, "CR_SHARED_MEMORY_MAP_ERROR", Kind::UNAVAILABLE, "shared memory: the client's map has no address; connect by TCP"),
    client(2044, "CR_SHARED_MEMORY_EVENT_ERROR", Kind::UNAVAILABLE, "shared memory: an event could not be made; connect by TCP"),
    client(2045, "CR_SHARED_MEMORY_CONNECT_ABANDONED_ERROR", Kind::UNAVAILABLE, "shared memory: the server gave it up; connect by TCP"),
    client(2046, "CR_SHARED_MEMORY_CONNECT_SET_ERROR", Kind::UNAVAILABLE, "shared memory: the request could not be sent; connect by TCP"),
    client(2047, "CR_CONN_UNKNOW_PROTOCOL", Kind::INVALID_ARGUMENT, "the client does not know this way to connect; write TCP or SOCKET").aliases(&["CR_CONN_UNKNOWN_PROTOCOL"]),
    client(2048, "CR_INVALID_CONN_HANDLE", Kind::MISUSE, "the handle has no connection; connect first"),
    client(2049, "CR_SECURE_AUTH", Kind::UNAUTHENTICATED, "the server asks for a login of before 4.1, which the client refuses; set the password again"),
    client(2050, "CR_FETCH_CANCELED", Kind::CANCELLED, "another call closed the statement while its rows were read; fetch in one place").lost(Lost::STATEMENT),
    client(2051, "CR_NO_DATA", Kind::MISUSE, "a column is read before its row; fetch first"),
    client(2052, "CR_NO_STMT_METADATA", Kind::MISUSE, "the statement gives no rows, so it has no columns; do not ask for them"),
    client(2053, "CR_NO_RESULT_SET", Kind::MISUSE, "the statement gave no rows to read; do not fetch"),
    client(2054, "CR_NOT_IMPLEMENTED", Kind::UNSUPPORTED, "the client library has no such function yet; do without, or upgrade it"),
    row(2055, "CR_SERVER_LOST_EXTENDED", Kind::CONNECTION_LOST, "the connection broke at the point that the text names, and a statement may have run; connect again, then read back")
        .origin(Origin::TRANSPORT).lost(Lost::SESSION),
    row(2055, "CR_SERVER_LOST_EXTENDED", Kind::UNAVAILABLE, "the connection broke at a step of the login, and nothing was sent; wait, then connect again")
        .context(CONNECTING).origin(Origin::TRANSPORT).lost(Lost::SESSION),
    client(2056, "CR_STMT_CLOSED", Kind::CLOSED, "another call has closed the prepared statement, as a reconnect does, which ends the transaction too; prepare it again, and run the whole transaction")
        .lost(Lost::TRANSACTION),
    client(2057, "CR_NEW_STMT_METADATA", Kind::STALE_METADATA, "the table was altered, so the rows have other columns, and the statement has run; bind them again, and read back")
        .lost(Lost::STATEMENT).effect(Effect::APPLIED),
    client(2058, "CR_ALREADY_CONNECTED", Kind::MISUSE, "the handle is connected already; take one for each connection"),
    client(2059, "CR_AUTH_PLUGIN_CANNOT_LOAD", Kind::UNSUPPORTED, "the client lacks the plugin for this login, as caching_sha2_password; upgrade it, or install the plugin")
        .prints(&[(MYSQL, "Authentication plugin '{name}' cannot be loaded: {why}")]),
    client(2060, "CR_DUPLICATE_CONNECTION_ATTR", Kind::MISUSE, "an attribute of the connection is given twice; remove one"),
    client(2061, "CR_AUTH_PLUGIN_ERR", Kind::UNAUTHENTICATED, "the plugin for the login failed, and the text says why; caching_sha2_password wants TLS or the server's public key")
        .prints(&[(MYSQL, "Authentication plugin '{name}' reported error: {why}")]),
    client(2062, "CR_INSECURE_API_ERR", Kind::MISUSE, "a function of the library is not safe; call the one that the text names"),
    client(2063, "CR_FILE_NAME_TOO_LONG", Kind::TOO_LARGE, "the name of a file is too long; shorten the path"),
    client(2064, "CR_SSL_FIPS_MODE_ERR", Kind::UNSUPPORTED, "the TLS library has no FIPS mode; install one, or switch it off"),
    client(2065, "CR_DEPRECATED_COMPRESSION_NOT_SUPPORTED", Kind::UNSUPPORTED, "calls that do not wait cannot compress this way; name the algorithms in its place"),
    client(2066, "CR_COMPRESSION_WRONGLY_CONFIGURED", Kind::FAILED_PRECONDITION, "client and server have no compression in common; correct the list"),
    client(2067, "CR_KERBEROS_USER_NOT_FOUND", Kind::UNAUTHENTICATED, "there is no ticket of Kerberos; run kinit"),
    client(2068, "CR_LOAD_DATA_LOCAL_INFILE_REJECTED", Kind::PERMISSION_DENIED, "the client refuses to send that file; allow its folder, or local-infile"),
    client(2069, "CR_LOAD_DATA_LOCAL_INFILE_REALPATH_FAIL", Kind::NOT_FOUND, "the file to send is not there; correct its path"),
    client(2070, "CR_DNS_SRV_LOOKUP_FAILED", Kind::UNAVAILABLE, "the DNS has no SRV record of this name; correct it"),
    client(2071, "CR_MANDATORY_TRACKER_NOT_FOUND", Kind::UNSUPPORTED, "the server wants a newer client; upgrade it"),
    client(2072, "CR_INVALID_FACTOR_NO", Kind::MISUSE, "a password is given for a factor that there is not; take 1 to 3"),
    row(3000, "ER_FILE_CORRUPT", Kind::CORRUPT, "a file of the server is damaged; restore it"),
    row(3001, "ER_ERROR_ON_MASTER", Kind::INTERNAL, "the statement failed on the primary when it was half done, and replicas may differ; compare them, then skip the event")
        .prints(&[(MYSQL, "Query partially completed on the source (error on source: {x}) and was aborted. There is a chance that your source is inconsistent at this point. If you are sure that your source is ok, run this query manually on the replica and then restart the replica with SET GLOBAL SQL_REPLICA_SKIP_COUNTER=1; START REPLICA;. Query:'{x}'")]),
    row(3002, "ER_INCONSISTENT_ERROR", Kind::INTERNAL, "the statement failed otherwise on the replica than on its primary; compare their data")
        .prints(&[(MYSQL, "Query caused different errors on source and replica. Error on source: message (format)='{x}' error code={x}; Error on replica:actual message='{x}', error code={x}. Default database:'{x}'. Query:'{x}'")]),
    row(3003, "ER_STORAGE_ENGINE_NOT_LOADED", Kind::UNSUPPORTED, "the storage engine of the table is not loaded; install its plugin")
        .prints(&[(MYSQL, "Storage engine for table '{x}'.'{x}' is not loaded")]),
    row(3004, "ER_GET_STACKED_DA_WITHOUT_ACTIVE_HANDLER", Kind::INVALID_ARGUMENT, "GET STACKED DIAGNOSTICS stands outside a handler; move it into one")
        .prints(&[(MYSQL, "GET STACKED DIAGNOSTICS when handler not active")]),
    row(3005, "ER_WARN_LEGACY_SYNTAX_CONVERTED", Kind::OK, "an old way of writing was replaced; write the new one"),
    row(3006, "ER_BINLOG_UNSAFE_FULLTEXT_PLUGIN", Kind::OK, "a parser for FULLTEXT may read otherwise on a replica; set binlog_format = MIXED"),
    row(3007, "ER_CANNOT_DISCARD_TEMPORARY_TABLE", Kind::UNSUPPORTED, "a temporary table has no tablespace to discard; take a plain table")
        .prints(&[(MYSQL, "Cannot DISCARD/IMPORT tablespace associated with temporary table")]),
    row(3008, "ER_FK_DEPTH_EXCEEDED", Kind::FAILED_PRECONDITION, "foreign keys would delete or update too far down; delete the children first")
        .prints(&[(MYSQL, "Foreign key cascade delete/update exceeds max depth of {x}")]),
    row(3009, "ER_COL_COUNT_DOESNT_MATCH_PLEASE_UPDATE_V2", Kind::FAILED_PRECONDITION, "a table of the system is of another version of the server; run mariadb-upgrade")
        .prints(&[(MYSQL, "The column count of {x}.{x} is wrong. Expected {x}, found {x}. Created with MySQL {x}, now running {x}. Please perform the MySQL upgrade procedure")]),
    row(3010, "ER_WARN_TRIGGER_DOESNT_HAVE_CREATED", Kind::OK, "a trigger does not say when it was created; create it again"),
    row(3011, "ER_REFERENCED_TRG_DOES_NOT_EXIST_MYSQL", Kind::NOT_FOUND, "the trigger that this one should follow is not there; correct its name").aliases(&["ER_REFERENCED_TRG_DOES_NOT_EXIST"])
        .prints(&[(MYSQL, "Referenced trigger '{x}' for the given action time and event type does not exist")]),
    row(3012, "ER_EXPLAIN_NOT_SUPPORTED", Kind::UNSUPPORTED, "EXPLAIN FOR CONNECTION shows no such statement; wait for a SELECT")
        .prints(&[(MYSQL, "EXPLAIN FOR CONNECTION command is supported only for SELECT/UPDATE/INSERT/DELETE/REPLACE")]),
    row(3013, "ER_INVALID_FIELD_SIZE", Kind::INVALID_ARGUMENT, "the size of a column is wrong; correct it")
        .prints(&[(MYSQL, "Invalid size for column '{x}'")]),
    row(3014, "ER_MISSING_HA_CREATE_OPTION", Kind::INVALID_ARGUMENT, "the storage engine needs an option that is missing; add it")
        .prints(&[(MYSQL, "Table storage engine '{x}' found required create option missing")]),
    row(3015, "ER_ENGINE_OUT_OF_MEMORY", Kind::EXHAUSTED, "the storage engine has no memory left; wait, or give it more")
        .prints(&[(MYSQL, "Out of memory in storage engine '{x}'")]),
    row(3016, "ER_PASSWORD_EXPIRE_ANONYMOUS_USER", Kind::UNSUPPORTED, "the password of a user without a name cannot expire; drop that user")
        .prints(&[(MYSQL, "The password for anonymous user cannot be expired")]),
    row(3017, "ER_SLAVE_SQL_THREAD_MUST_STOP", Kind::FAILED_PRECONDITION, "the replica applies its log; send STOP SLAVE SQL_THREAD first")
        .prints(&[(MYSQL, "This operation cannot be performed with a running replica sql thread; run STOP REPLICA SQL_THREAD first")]),
    row(3018, "ER_NO_FT_MATERIALIZED_SUBQUERY", Kind::UNSUPPORTED, "a subquery that is stored has no FULLTEXT index; write it in another way")
        .prints(&[(MYSQL, "Cannot create FULLTEXT index on materialized subquery")]),
    row(3019, "ER_INNODB_UNDO_LOG_FULL", Kind::EXHAUSTED, "the undo log is full, often by a transaction that is open for long; end that, then send it again"),
    row(3020, "ER_INVALID_ARGUMENT_FOR_LOGARITHM", Kind::OUT_OF_RANGE, "a logarithm takes numbers over 0; check the argument")
        .prints(&[(MYSQL, "Invalid argument for logarithm")]),
    row(3021, "ER_SLAVE_CHANNEL_IO_THREAD_MUST_STOP", Kind::FAILED_PRECONDITION, "the replica reads from its primary; send STOP SLAVE IO_THREAD first")
        .prints(&[(MYSQL, "This operation cannot be performed with a running replica io thread; run STOP REPLICA IO_THREAD FOR CHANNEL '{x}' first")]),
    row(3022, "ER_WARN_OPEN_TEMP_TABLES_MUST_BE_ZERO", Kind::OK, "the replica has temporary tables, which may be lost by this; wait until they are gone"),
    row(3023, "ER_WARN_ONLY_MASTER_LOG_FILE_NO_POS", Kind::OK, "the place in the log was not given with its file; give both"),
    row(3024, "ER_QUERY_TIMEOUT", Kind::TIMEOUT, "the SELECT ran longer than max_execution_time; make it faster, or raise the limit").effect(Effect::NOT_APPLIED).advice(Advice::FIX_REQUEST)
        .prints(&[(MYSQL, "Query execution was interrupted, maximum statement execution time exceeded")]),
    row(3025, "ER_NON_RO_SELECT_DISABLE_TIMER", Kind::OK, "the SELECT writes, so its limit of time is off; nothing to do"),
    row(3026, "ER_DUP_LIST_ENTRY", Kind::INVALID_ARGUMENT, "an entry stands twice in the list; remove one"),
    row(3027, "ER_SQL_MODE_NO_EFFECT", Kind::OK, "a mode has no effect any more; set STRICT_TRANS_TABLES"),
    row(3028, "ER_AGGREGATE_ORDER_FOR_UNION", Kind::INVALID_ARGUMENT, "ORDER BY of a UNION has a sum; put the UNION into a subquery")
        .prints(&[(MYSQL, "Expression #{x} of ORDER BY contains aggregate function and applies to a UNION, EXCEPT or INTERSECT")]),
    row(3029, "ER_AGGREGATE_ORDER_NON_AGG_QUERY", Kind::INVALID_ARGUMENT, "ORDER BY has a sum, and the query has none; add GROUP BY")
        .prints(&[(MYSQL, "Expression #{x} of ORDER BY contains aggregate function and applies to the result of a non-aggregated query")]),
    row(3030, "ER_SLAVE_WORKER_STOPPED_PREVIOUS_THD_ERROR", Kind::INTERNAL, "a thread of the replica stopped after the failure of another; see that one's error")
        .prints(&[(MYSQL, "Replica worker has stopped after at least one previous worker encountered an error when replica-preserve-commit-order was enabled. To preserve commit order, the last transaction executed by this thread has not been committed. When restarting the replica after fixing any failed threads, you should fix this worker as well")]),
    row(3031, "ER_DONT_SUPPORT_SLAVE_PRESERVE_COMMIT_ORDER", Kind::UNSUPPORTED, "the replica cannot keep the order of commits this way; set log_slave_updates")
        .aliases(&["ER_DONT_SUPPORT_REPLICA_PRESERVE_COMMIT_ORDER"])
        .prints(&[(MYSQL, "replica_preserve_commit_order is not supported {x}")]),
    closing(3032, "ER_SERVER_OFFLINE_MODE", Kind::UNAVAILABLE, "the server is offline for all but administrators; take another server, or wait")
        .prints(&[(MYSQL, "The server is currently in offline mode")]),
    row(3033, "ER_GIS_DIFFERENT_SRIDS", Kind::INVALID_ARGUMENT, "two geometries have different SRIDs; turn one into the other's")
        .prints(&[(MYSQL, "Binary geometry function {x} given two geometries of different srids: {x} and {x}, which should have been identical")]),
    row(3034, "ER_GIS_UNSUPPORTED_ARGUMENT", Kind::INVALID_ARGUMENT, "the function does not take such a geometry; take another kind")
        .prints(&[(MYSQL, "Calling geometry function {x} with unsupported types of arguments")]),
    row(3035, "ER_GIS_UNKNOWN_ERROR", Kind::INTERNAL, "a function for geometries failed without saying why; check the geometry").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Unknown GIS error occurred in function {x}")]),
    row(3036, "ER_GIS_UNKNOWN_EXCEPTION", Kind::INTERNAL, "a function for geometries broke off; check the geometry").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Unknown exception caught in GIS function {x}")]),
    row(3037, "ER_GIS_INVALID_DATA", Kind::INVALID_ARGUMENT, "the value for the function is no geometry; check it with ST_IsValid")
        .prints(&[(MYSQL, "Invalid GIS data provided to function {x}")]),
    row(3038, "ER_BOOST_GEOMETRY_EMPTY_INPUT_EXCEPTION", Kind::INVALID_ARGUMENT, "the geometry is empty; check it with ST_IsEmpty")
        .prints(&[(MYSQL, "The geometry has no data in function {x}")]),
    row(3039, "ER_BOOST_GEOMETRY_CENTROID_EXCEPTION", Kind::INVALID_ARGUMENT, "an empty geometry has no centre; leave it out")
        .prints(&[(MYSQL, "Unable to calculate centroid because geometry is empty in function {x}")]),
    row(3040, "ER_BOOST_GEOMETRY_OVERLAY_INVALID_INPUT_EXCEPTION", Kind::INVALID_ARGUMENT, "one of the geometries to lay over another is not valid; check them with ST_IsValid")
        .prints(&[(MYSQL, "Geometry overlay calculation error: geometry data is invalid in function {x}")]),
    row(3041, "ER_BOOST_GEOMETRY_TURN_INFO_EXCEPTION", Kind::INVALID_ARGUMENT, "the turns of the geometries cannot be computed; check them with ST_IsValid")
        .prints(&[(MYSQL, "Geometry turn info calculation error: geometry data is invalid in function {x}")]),
    row(3042, "ER_BOOST_GEOMETRY_SELF_INTERSECTION_POINT_EXCEPTION", Kind::INVALID_ARGUMENT, "a geometry crosses itself; make it simple first")
        .prints(&[(MYSQL, "Analysis procedures of intersection points interrupted unexpectedly in function {x}")]),
    row(3043, "ER_BOOST_GEOMETRY_UNKNOWN_EXCEPTION", Kind::INTERNAL, "the library for geometries failed without saying why; check the geometries").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Unknown exception thrown in function {x}")]),
    row(3044, "ER_STD_BAD_ALLOC_ERROR", Kind::EXHAUSTED, "a function for geometries found no memory; send less, or wait"),
    row(3045, "ER_STD_DOMAIN_ERROR", Kind::OUT_OF_RANGE, "an argument is outside what the function for geometries takes; correct it")
        .prints(&[(MYSQL, "Domain error: {x} in function {x}")]),
    row(3046, "ER_STD_LENGTH_ERROR", Kind::TOO_LARGE, "a geometry became too long; make it simpler")
        .prints(&[(MYSQL, "Length error: {x} in function {x}")]),
    row(3047, "ER_STD_INVALID_ARGUMENT", Kind::INVALID_ARGUMENT, "an argument of a function for geometries is wrong; correct it")
        .prints(&[(MYSQL, "Invalid argument error: {x} in function {x}")]),
    row(3048, "ER_STD_OUT_OF_RANGE_ERROR", Kind::OUT_OF_RANGE, "a place outside the geometry was asked for; correct the number")
        .prints(&[(MYSQL, "Out of range error: {x} in function {x}")]),
    row(3049, "ER_STD_OVERFLOW_ERROR", Kind::OUT_OF_RANGE, "a number in a function for geometries became too large; scale it")
        .prints(&[(MYSQL, "Overflow error: {x} in function {x}")]),
    row(3050, "ER_STD_RANGE_ERROR", Kind::OUT_OF_RANGE, "a result of a function for geometries has no room; scale it")
        .prints(&[(MYSQL, "Range error: {x} in function {x}")]),
    row(3051, "ER_STD_UNDERFLOW_ERROR", Kind::OUT_OF_RANGE, "a number in a function for geometries became too small; scale it")
        .prints(&[(MYSQL, "Underflow error: {x} in function {x}")]),
    row(3052, "ER_STD_LOGIC_ERROR", Kind::INTERNAL, "a function for geometries contradicts itself; check the geometry").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Logic error: {x} in function {x}")]),
    row(3053, "ER_STD_RUNTIME_ERROR", Kind::INTERNAL, "a function for geometries failed while it ran; check the geometry").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Runtime error: {x} in function {x}")]),
    row(3054, "ER_STD_UNKNOWN_EXCEPTION", Kind::INTERNAL, "a function for geometries failed in a way that has no name; check the geometry").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Unknown exception: {x} in function {x}")]),
    row(3055, "ER_GIS_DATA_WRONG_ENDIANESS", Kind::INVALID_ARGUMENT, "the bytes of a geometry are in the wrong order; write them little-endian")
        .prints(&[(MYSQL, "Geometry byte string must be little endian")]),
    row(3056, "ER_CHANGE_MASTER_PASSWORD_LENGTH", Kind::TOO_LARGE, "the password of the replication has more than 32 characters; take a shorter one")
        .prints(&[(MYSQL, "The password provided for the replication user exceeds the maximum length of 32 characters")]),
    row(3057, "ER_USER_LOCK_WRONG_NAME", Kind::INVALID_ARGUMENT, "the name of the lock for GET_LOCK is wrong; take up to 64 characters")
        .prints(&[(MYSQL, "Incorrect user-level lock name '{x}'. The name is empty, NULL, or can not be expressed in the current character-set")]),
    row(3058, "ER_USER_LOCK_DEADLOCK", Kind::ABORTED, "a deadlock between locks of GET_LOCK; give yours up, then ask for them again in one order").advice(Advice::REDO)
        .prints(&[(MYSQL, "Deadlock found when trying to get user-level lock; try rolling back transaction/releasing locks and restarting lock acquisition")]),
    row(3059, "ER_REPLACE_INACCESSIBLE_ROWS", Kind::UNSUPPORTED, "REPLACE would delete rows that the view does not show; use the base table")
        .prints(&[(MYSQL, "REPLACE cannot be executed as it requires deleting rows that are not in the view")]),
    row(3060, "ER_ALTER_OPERATION_NOT_SUPPORTED_REASON_GIS", Kind::UNSUPPORTED, "a table with a SPATIAL index needs a lock to be altered; take LOCK=SHARED")
        .prints(&[(MYSQL, "Do not support online operation on table with GIS index")]),
    row(3061, "ER_ILLEGAL_USER_VAR", Kind::INVALID_ARGUMENT, "the name of a user variable is too long; take up to 64 characters")
        .prints(&[(MYSQL, "User variable name '{x}' is illegal")]),
    row(3062, "ER_GTID_MODE_OFF", Kind::FAILED_PRECONDITION, "GTID_MODE is OFF, and this needs GTIDs; switch them on first"),
    row(3063, "ER_UNSUPPORTED_BY_REPLICATION_THREAD", Kind::UNSUPPORTED, "a thread of the replication may not do this; do it in a session of your own").retired(),
    row(3064, "ER_INCORRECT_TYPE", Kind::INVALID_ARGUMENT, "an argument of the function is of the wrong type; convert it")
        .prints(&[(MYSQL, "Incorrect type for argument {x} in function {x}")]),
    row(3065, "ER_FIELD_IN_ORDER_NOT_SELECT", Kind::INVALID_ARGUMENT, "ORDER BY names a column that DISTINCT leaves out; add it to SELECT")
        .prints(&[(MYSQL, "Expression #{x} of ORDER BY clause is not in SELECT list, references column '{x}' which is not in SELECT list; this is incompatible with {x}")]),
    row(3066, "ER_AGGREGATE_IN_ORDER_NOT_SELECT", Kind::INVALID_ARGUMENT, "ORDER BY has a sum that DISTINCT leaves out; add it to SELECT")
        .prints(&[(MYSQL, "Expression #{x} of ORDER BY clause is not in SELECT list, contains aggregate function; this is incompatible with {x}")]),
    row(3067, "ER_INVALID_RPL_WILD_TABLE_FILTER_PATTERN", Kind::INVALID_ARGUMENT, "the filter is not of the form database.table; correct its patterns")
        .prints(&[(MYSQL, "Supplied filter list contains a value which is not in the required format 'db_pattern.table_pattern'")]),
    row(3068, "ER_NET_OK_PACKET_TOO_LARGE_MYSQL", Kind::TOO_LARGE, "the statement has run, and what MySQL would say of it is too long; read back").effect(Effect::MAYBE_APPLIED),
    row(3069, "ER_INVALID_JSON_DATA", Kind::INVALID_ARGUMENT, "the function was given JSON that does not suit it; check the value")
        .prints(&[(MYSQL, "Invalid JSON data provided to function {x}: {x}")]),
    row(3070, "ER_INVALID_GEOJSON_MISSING_MEMBER", Kind::INVALID_ARGUMENT, "the GeoJSON lacks a member that the text names; add it")
        .prints(&[(MYSQL, "Invalid GeoJSON data provided to function {x}: Missing required member '{x}'")]),
    row(3071, "ER_INVALID_GEOJSON_WRONG_TYPE", Kind::INVALID_ARGUMENT, "a member of the GeoJSON has the wrong type; make it the one that the text names")
        .prints(&[(MYSQL, "Invalid GeoJSON data provided to function {x}: Member '{x}' must be of type '{x}'")]),
    row(3072, "ER_INVALID_GEOJSON_UNSPECIFIED", Kind::INVALID_ARGUMENT, "the text is no GeoJSON; check it")
        .prints(&[(MYSQL, "Invalid GeoJSON data provided to function {x}")]),
    row(3073, "ER_DIMENSION_UNSUPPORTED", Kind::UNSUPPORTED, "the GeoJSON has more or fewer coordinates than the function takes; leave the height out")
        .prints(&[(MYSQL, "Unsupported number of coordinate dimensions in function {x}: Found {x}, expected {x}")]),
    row(3074, "ER_REPLICA_CHANNEL_DOES_NOT_EXIST", Kind::NOT_FOUND, "the replica has no channel of this name; see performance_schema.replication_connection_configuration").aliases(&["ER_SLAVE_CHANNEL_DOES_NOT_EXIST"])
        .prints(&[(MYSQL, "Replica channel '{x}' does not exist")]),
    row(3075, "ER_SLAVE_MULTIPLE_CHANNELS_HOST_PORT", Kind::ALREADY_EXISTS, "another channel of the replica has this host and port; use that one").retired(),
    row(3076, "ER_REPLICA_CHANNEL_NAME_INVALID_OR_TOO_LONG", Kind::INVALID_ARGUMENT, "the name of the channel is empty, wrong or longer than 64 characters; take another").aliases(&["ER_SLAVE_CHANNEL_NAME_INVALID_OR_TOO_LONG"])
        .prints(&[(MYSQL, "Couldn't create channel: Channel name is either invalid or too long")]),
    row(3077, "ER_REPLICA_NEW_CHANNEL_WRONG_REPOSITORY", Kind::FAILED_PRECONDITION, "several channels need their state in tables; set master_info_repository and relay_log_info_repository = TABLE").aliases(&["ER_SLAVE_NEW_CHANNEL_WRONG_REPOSITORY"])
        .prints(&[(MYSQL, "To have multiple channels, repository cannot be of type FILE; Please check the repository configuration and convert them to TABLE")]),
    row(3078, "ER_SLAVE_CHANNEL_DELETE", Kind::INTERNAL, "the state of a channel could not be deleted; see the log of the server").retired(),
    row(3079, "ER_REPLICA_MULTIPLE_CHANNELS_CMD", Kind::INVALID_ARGUMENT, "the replica has several channels, and the statement names none; add FOR CHANNEL").aliases(&["ER_SLAVE_MULTIPLE_CHANNELS_CMD"])
        .prints(&[(MYSQL, "Multiple channels exist on the replica. Please provide channel name as an argument")]),
    row(3080, "ER_REPLICA_MAX_CHANNELS_EXCEEDED", Kind::QUOTA_EXCEEDED, "the replica has as many channels as it can have; remove one").aliases(&["ER_SLAVE_MAX_CHANNELS_EXCEEDED"])
        .prints(&[(MYSQL, "Maximum number of replication channels allowed exceeded")]),
    row(3081, "ER_REPLICA_CHANNEL_MUST_STOP", Kind::FAILED_PRECONDITION, "the channel replicates; stop it first, with STOP REPLICA FOR CHANNEL").aliases(&["ER_SLAVE_CHANNEL_MUST_STOP"])
        .prints(&[(MYSQL, "This operation cannot be performed with running replication threads; run STOP REPLICA FOR CHANNEL '{x}' first")]),
    row(3082, "ER_REPLICA_CHANNEL_NOT_RUNNING", Kind::FAILED_PRECONDITION, "the channel does not replicate; set it up, and start it").aliases(&["ER_SLAVE_CHANNEL_NOT_RUNNING"])
        .prints(&[(MYSQL, "This operation requires running replication threads; configure replica and run START REPLICA FOR CHANNEL '{x}'")]),
    row(3083, "ER_REPLICA_CHANNEL_WAS_RUNNING", Kind::OK, "the channel replicates already; nothing to do").aliases(&["ER_SLAVE_CHANNEL_WAS_RUNNING"]),
    row(3084, "ER_REPLICA_CHANNEL_WAS_NOT_RUNNING", Kind::OK, "the channel was stopped already; nothing to do").aliases(&["ER_SLAVE_CHANNEL_WAS_NOT_RUNNING"]),
    row(3085, "ER_REPLICA_CHANNEL_SQL_THREAD_MUST_STOP", Kind::FAILED_PRECONDITION, "the channel applies its log; send STOP REPLICA SQL_THREAD FOR CHANNEL first").aliases(&["ER_SLAVE_CHANNEL_SQL_THREAD_MUST_STOP"])
        .prints(&[(MYSQL, "This operation cannot be performed with a running replica sql thread; run STOP REPLICA SQL_THREAD FOR CHANNEL '{x}' first")]),
    row(3086, "ER_REPLICA_CHANNEL_SQL_SKIP_COUNTER", Kind::INVALID_ARGUMENT, "events are to be skipped, and several channels would start; start one, with FOR CHANNEL").aliases(&["ER_SLAVE_CHANNEL_SQL_SKIP_COUNTER"])
        .prints(&[(MYSQL, "When sql_replica_skip_counter > 0, it is not allowed to start more than one SQL thread by using 'START REPLICA [SQL_THREAD]'. Value of sql_replica_skip_counter can only be used by one SQL thread at a time. Please use 'START REPLICA [SQL_THREAD] FOR CHANNEL' to start the SQL thread which will use the value of sql_replica_skip_counter")]),
    row(3087, "ER_WRONG_FIELD_WITH_GROUP_V2", Kind::INVALID_ARGUMENT, "a selected column is neither grouped nor decided by GROUP BY; add it there, or wrap it in ANY_VALUE or MAX")
        .prints(&[(MYSQL, "Expression #{x} of {x} is not in GROUP BY clause and contains nonaggregated column '{x}' which is not functionally dependent on columns in GROUP BY clause; this is incompatible with sql_mode=only_full_group_by")]),
    row(3088, "ER_MIX_OF_GROUP_FUNC_AND_FIELDS_V2", Kind::INVALID_ARGUMENT, "the query sums up without GROUP BY, and selects a plain column too; add GROUP BY, or wrap the column in ANY_VALUE")
        .prints(&[(MYSQL, "In aggregated query without GROUP BY, expression #{x} of {x} contains nonaggregated column '{x}'; this is incompatible with sql_mode=only_full_group_by")]),
    row(3089, "ER_WARN_DEPRECATED_SYSVAR_UPDATE", Kind::OK, "the setting will be fixed while the server runs; set it in its file"),
    row(3090, "ER_WARN_DEPRECATED_SQLMODE", Kind::OK, "an SQL mode will go; leave it out of sql_mode"),
    row(3091, "ER_CANNOT_LOG_PARTIAL_DROP_DATABASE_WITH_GTID", Kind::INTERNAL, "the database was dropped in part, and its folder stays; do the three steps that the text names")
        .prints(&[(MYSQL, "DROP DATABASE failed; some tables may have been dropped but the database directory remains. The GTID has not been added to GTID_EXECUTED and the statement was not written to the binary log. Fix this as follows: (1) remove all files from the database directory {x}; (2) SET GTID_NEXT='{x}'; (3) DROP DATABASE `{x}`")]),
    row(3092, "ER_GROUP_REPLICATION_CONFIGURATION", Kind::FAILED_PRECONDITION, "the server is not set up for its group; its error log names the setting")
        .prints(&[(MYSQL, "The server is not configured properly to be an active member of the group. Please see more details on error log")]),
    row(3093, "ER_GROUP_REPLICATION_RUNNING", Kind::OK, "the group replication runs already; nothing to do"),
    row(3094, "ER_GROUP_REPLICATION_APPLIER_INIT_ERROR", Kind::INTERNAL, "the member cannot start to apply the group's changes; see its error log").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "The START GROUP_REPLICATION command failed as the applier module failed to start")]),
    row(3095, "ER_GROUP_REPLICATION_STOP_APPLIER_THREAD_TIMEOUT", Kind::TIMEOUT, "the member will leave when it has applied what it has; wait, and see replication_group_members")
        .prints(&[(MYSQL, "The STOP GROUP_REPLICATION command execution is incomplete: The applier thread got the stop signal while it was busy. The applier thread will stop once the current task is complete")]),
    row(3096, "ER_GROUP_REPLICATION_COMMUNICATION_LAYER_SESSION_ERROR", Kind::FAILED_PRECONDITION, "the member cannot open its port for the group; see its error log and group_replication_local_address")
        .prints(&[(MYSQL, "The START GROUP_REPLICATION command failed as there was an error when initializing the group communication layer")]),
    row(3097, "ER_GROUP_REPLICATION_COMMUNICATION_LAYER_JOIN_ERROR", Kind::UNAVAILABLE, "the member could not join its group; see its error log, then group_replication_group_seeds, allow list and firewall")
        .prints(&[(MYSQL, "The START GROUP_REPLICATION command failed as there was an error when joining the communication group")]),
    row(3098, "ER_BEFORE_DML_VALIDATION_ERROR", Kind::FAILED_PRECONDITION, "group replication refuses the table, mostly since it has no primary key; add one")
        .prints(&[(MYSQL, "The table does not comply with the requirements by an external plugin")]),
    row(3099, "ER_PREVENTS_VARIABLE_WITHOUT_RBR", Kind::FAILED_PRECONDITION, "the setting needs binlog_format = ROW; set that first")
        .prints(&[(MYSQL, "Cannot change the value of variable {x} without binary log format as ROW")]),
    // Undone on this member alone: another that has heard of it stores it, as tests/live/mysql/group.py shows.
    row(3100, "ER_RUN_HOOK_ERROR", Kind::ABORTED, "a plugin refused the COMMIT, often since the member has lost its group, which may store it later; wait until the group is whole, then read back before you run it again")
        .effect(Effect::MAYBE_APPLIED).lost(Lost::TRANSACTION)
        .prints(&[(MYSQL, "Error on observer while running replication hook '{x}'")]),
    row(3101, "ER_TRANSACTION_ROLLBACK_DURING_COMMIT", Kind::ABORTED, "another member of the group changed the same rows first, and the transaction is undone; run it again").lost(Lost::TRANSACTION)
        .prints(&[(MYSQL, "Plugin instructed the server to rollback the current transaction")]),
    row(3102, "ER_GENERATED_COLUMN_FUNCTION_IS_NOT_ALLOWED_MYSQL", Kind::INVALID_ARGUMENT, "a generated column uses a function that it may not, such as NOW or RAND; take a trigger, or compute it in the query")
        .prints(&[(MYSQL, "Expression of generated column '{x}' contains a disallowed function")]),
    row(3103, "ER_UNSUPPORTED_ALTER_INPLACE_ON_VIRTUAL_COLUMN", Kind::UNSUPPORTED, "virtual columns cannot be added in place beside other changes; split the ALTER in two")
        .prints(&[(MYSQL, "INPLACE ADD or DROP of virtual columns cannot be combined with other ALTER TABLE actions")]),
    row(3104, "ER_WRONG_FK_OPTION_FOR_GENERATED_COLUMN_MYSQL", Kind::INVALID_ARGUMENT, "a foreign key on a generated column cannot change it; leave that ON DELETE or ON UPDATE out")
        .prints(&[(MYSQL, "Cannot define foreign key with {x} clause on a generated column")]),
    row(3105, "ER_NON_DEFAULT_VALUE_FOR_GENERATED_COLUMN", Kind::INVALID_ARGUMENT, "the server computes this column itself; leave it out of the INSERT or UPDATE, or write DEFAULT")
        .prints(&[(MYSQL, "The value specified for generated column '{x}' in table '{x}' is not allowed")]),
    row(3106, "ER_UNSUPPORTED_ACTION_ON_GENERATED_COLUMN_MYSQL", Kind::UNSUPPORTED, "a generated column cannot do that; drop it, and add it as you want it")
        .prints(&[(MYSQL, "'{x}' is not supported for generated columns")]),
    row(3107, "ER_GENERATED_COLUMN_NON_PRIOR", Kind::INVALID_ARGUMENT, "a generated column uses one that stands after it; change their order")
        .prints(&[(MYSQL, "Generated column can refer only to generated columns defined prior to it")]),
    row(3108, "ER_DEPENDENT_BY_GENERATED_COLUMN", Kind::FAILED_PRECONDITION, "a generated column needs this one; drop or change that first")
        .prints(&[(MYSQL, "Column '{x}' has a generated column dependency")]),
    row(3109, "ER_GENERATED_COLUMN_REF_AUTO_INC", Kind::INVALID_ARGUMENT, "a generated column cannot use one with AUTO_INCREMENT; take another")
        .prints(&[(MYSQL, "Generated column '{x}' cannot refer to auto-increment column")]),
    row(3110, "ER_FEATURE_NOT_AVAILABLE", Kind::UNSUPPORTED, "this server was built without the feature; do without, or install another build")
        .prints(&[(MYSQL, "The '{x}' feature is not available; you need to remove '{x}' or use MySQL built with '{x}'")]),
    row(3111, "ER_CANT_SET_GTID_MODE", Kind::FAILED_PRECONDITION, "GTID_MODE cannot change to this value now, and the text says why; go one step at a time: OFF, OFF_PERMISSIVE, ON_PERMISSIVE, ON")
        .prints(&[(MYSQL, "SET @@GLOBAL.GTID_MODE = {x} is not allowed because {x}")]),
    row(3112, "ER_CANT_USE_AUTO_POSITION_WITH_GTID_MODE_OFF", Kind::FAILED_PRECONDITION, "the replica finds its place by GTIDs, which are off here; set gtid_mode = ON")
        .prints(&[(MYSQL, "The replication receiver thread{x} cannot start in AUTO_POSITION mode: this server uses @@GLOBAL.GTID_MODE = OFF")]),
    row(3113, "ER_CANT_REPLICATE_ANONYMOUS_WITH_AUTO_POSITION", Kind::FAILED_PRECONDITION, "the primary sent a transaction without a GTID to a replica that goes by them; set gtid_mode = ON there").retired(),
    row(3114, "ER_CANT_REPLICATE_ANONYMOUS_WITH_GTID_MODE_ON", Kind::FAILED_PRECONDITION, "the primary sent a transaction without a GTID, and this replica asks for them; make gtid_mode equal on both").retired(),
    row(3115, "ER_CANT_REPLICATE_GTID_WITH_GTID_MODE_OFF", Kind::FAILED_PRECONDITION, "the primary sent a transaction with a GTID, and this replica has none; make the gtid_mode of both equal").retired(),
    row(3116, "ER_CANT_ENFORCE_GTID_CONSISTENCY_WITH_ONGOING_GTID_VIOLATING_TX", Kind::BUSY, "open transactions break the rules of GTIDs; wait until they end")
        .prints(&[(MYSQL, "Cannot set ENFORCE_GTID_CONSISTENCY = ON because there are ongoing transactions that violate GTID consistency")]),
    row(3117, "ER_ENFORCE_GTID_CONSISTENCY_WARN_WITH_ONGOING_GTID_VIOLATING_TX", Kind::OK, "open transactions break the rules of GTIDs, and are let through; see which programs do it"),
    closing(3118, "ER_ACCOUNT_HAS_BEEN_LOCKED_MYSQL", Kind::PERMISSION_DENIED, "the account is locked; run ALTER USER name ACCOUNT UNLOCK on it")
        .prints(&[(MYSQL, "Access denied for user '{x}'@'{x}'. Account is locked")]),
    row(3119, "ER_WRONG_TABLESPACE_NAME", Kind::INVALID_ARGUMENT, "the name of the tablespace is not allowed; take another")
        .prints(&[(MYSQL, "Incorrect tablespace name `{x}`")]),
    row(3120, "ER_TABLESPACE_IS_NOT_EMPTY", Kind::FAILED_PRECONDITION, "the tablespace has tables; drop or move them first"),
    row(3121, "ER_WRONG_FILE_NAME", Kind::INVALID_ARGUMENT, "the name of the file is not allowed; for InnoDB it ends in .ibd"),
    row(3122, "ER_BOOST_GEOMETRY_INCONSISTENT_TURNS_EXCEPTION", Kind::INVALID_ARGUMENT, "the lines of the geometries do not meet as they should; check them with ST_IsValid")
        .prints(&[(MYSQL, "Inconsistent intersection points")]),
    row(3123, "ER_WARN_OPTIMIZER_HINT_SYNTAX_ERROR", Kind::OK, "a hint for the optimizer is misspelled, and ignored; correct it"),
    row(3124, "ER_WARN_BAD_MAX_EXECUTION_TIME", Kind::OK, "MAX_EXECUTION_TIME has a value that cannot be; correct it"),
    row(3125, "ER_WARN_UNSUPPORTED_MAX_EXECUTION_TIME", Kind::OK, "MAX_EXECUTION_TIME holds for a plain SELECT alone; leave it out"),
    row(3126, "ER_WARN_CONFLICTING_HINT", Kind::OK, "two hints contradict each other, and one is ignored; remove it"),
    row(3127, "ER_WARN_UNKNOWN_QB_NAME", Kind::OK, "a hint names a part of the query that is not there; correct its name"),
    row(3128, "ER_UNRESOLVED_HINT_NAME", Kind::OK, "a hint names a table or index that is not there; correct the name"),
    row(3129, "ER_WARN_ON_MODIFYING_GTID_EXECUTED_TABLE", Kind::OK, "the table of the GTIDs was changed by hand; leave it to the server"),
    row(3130, "ER_PLUGGABLE_PROTOCOL_COMMAND_NOT_SUPPORTED", Kind::UNSUPPORTED, "this way to connect has no such command; use port 3306")
        .prints(&[(MYSQL, "Command not supported by pluggable protocols")]),
    row(3131, "ER_LOCKING_SERVICE_WRONG_NAME", Kind::INVALID_ARGUMENT, "the name of the lock for the locking service is wrong; take up to 64 characters")
        .prints(&[(MYSQL, "Incorrect locking service lock name '{x}'")]),
    row(3132, "ER_LOCKING_SERVICE_DEADLOCK", Kind::ABORTED, "a deadlock between locks of the locking service; give yours up, then ask for them again").advice(Advice::REDO)
        .prints(&[(MYSQL, "Deadlock found when trying to get locking service lock; try releasing locks and restarting lock acquisition")]),
    row(3133, "ER_LOCKING_SERVICE_TIMEOUT", Kind::BUSY, "a lock of the locking service did not come in time; ask for it again")
        .prints(&[(MYSQL, "Service lock wait timeout exceeded")]),
    row(3134, "ER_GIS_MAX_POINTS_IN_GEOMETRY_OVERFLOWED", Kind::TOO_LARGE, "the geometry would have more points than max_points_in_geometry; take fewer, or raise it")
        .prints(&[(MYSQL, "Parameter {x} exceeds the maximum number of points in a geometry ({x}) in function {x}")]),
    row(3135, "ER_SQL_MODE_MERGED", Kind::OK, "modes for zero dates go with strict mode alone; set both, or neither"),
    row(3136, "ER_VTOKEN_PLUGIN_TOKEN_MISMATCH", Kind::STALE_METADATA, "the version token is not the server's, so that this may be the wrong one; read again which server is meant")
        .prints(&[(MYSQL, "Version token mismatch for {x}. Correct value {x}")]),
    row(3137, "ER_VTOKEN_PLUGIN_TOKEN_NOT_FOUND", Kind::STALE_METADATA, "the server has no such version token, so that this may be the wrong one; ask again which server is meant"),
    row(3138, "ER_CANT_SET_VARIABLE_WHEN_OWNING_GTID", Kind::FAILED_PRECONDITION, "the session holds a GTID, so this cannot be set; COMMIT or ROLLBACK first")
        .prints(&[(MYSQL, "Variable {x} cannot be changed by a client that owns a GTID. The client owns {x}. Ownership is released on COMMIT or ROLLBACK")]),
    row(3139, "ER_REPLICA_CHANNEL_OPERATION_NOT_ALLOWED", Kind::UNSUPPORTED, "the channel belongs to the group replication, which does that itself; use START and STOP GROUP_REPLICATION").aliases(&["ER_SLAVE_CHANNEL_OPERATION_NOT_ALLOWED"])
        .prints(&[(MYSQL, "{x} cannot be performed on channel '{x}'")]),
    row(3140, "ER_INVALID_JSON_TEXT", Kind::INVALID_ARGUMENT, "the value for a JSON column is no JSON; correct it")
        .prints(&[(MYSQL, "Invalid JSON text: \"{x}\" at position {x} in value for column '{x}'")]),
    row(3141, "ER_INVALID_JSON_TEXT_IN_PARAM", Kind::INVALID_ARGUMENT, "an argument is no JSON; correct it from the place that the text names")
        .prints(&[(MYSQL, "Invalid JSON text in argument {x} to function {x}: \"{x}\" at position {x}.{x}")]),
    row(3142, "ER_INVALID_JSON_BINARY_DATA", Kind::CORRUPT, "the JSON column has bytes that are no JSON; restore the row")
        .prints(&[(MYSQL, "The JSON binary value contains invalid data")]),
    row(3143, "ER_INVALID_JSON_PATH", Kind::INVALID_ARGUMENT, "the path into the JSON cannot be read; write $.name, and quote other characters")
        .prints(&[(MYSQL, "Invalid JSON path expression. The error is around character position {x}.{x}")]),
    row(3144, "ER_INVALID_JSON_CHARSET", Kind::INVALID_ARGUMENT, "JSON cannot be made of a binary text; CONVERT it to utf8mb4")
        .prints(&[(MYSQL, "Cannot create a JSON value from a string with CHARACTER SET '{x}'")]),
    row(3145, "ER_INVALID_JSON_CHARSET_IN_FUNCTION", Kind::INVALID_ARGUMENT, "the function takes JSON in utf8 alone; CONVERT the text to utf8mb4")
        .prints(&[(MYSQL, "Invalid JSON character data provided to function {x}: '{x}'; utf8 is required")]),
    row(3146, "ER_INVALID_TYPE_FOR_JSON", Kind::INVALID_ARGUMENT, "the argument is neither JSON nor a text; CAST it AS JSON")
        .prints(&[(MYSQL, "Invalid data type for JSON data in argument {x} to function {x}; a JSON string or JSON type is required")]),
    row(3147, "ER_INVALID_CAST_TO_JSON", Kind::INVALID_ARGUMENT, "the value cannot become JSON; check its type"),
    row(3148, "ER_INVALID_JSON_PATH_CHARSET", Kind::INVALID_ARGUMENT, "the path into the JSON is not in utf8; CONVERT it to utf8mb4")
        .prints(&[(MYSQL, "A path expression must be encoded in the utf8 character set. The path expression '{x}' is encoded in character set '{x}'")]),
    row(3149, "ER_INVALID_JSON_PATH_WILDCARD", Kind::INVALID_ARGUMENT, "the path may have no * here; name one place")
        .prints(&[(MYSQL, "In this situation, path expressions may not contain the * and ** tokens or an array range")]),
    row(3150, "ER_JSON_VALUE_TOO_BIG", Kind::TOO_LARGE, "the JSON is too large for its column; split it, or raise max_allowed_packet")
        .prints(&[(MYSQL, "The JSON value is too big to be stored in a JSON column")]),
    row(3151, "ER_JSON_KEY_TOO_BIG", Kind::TOO_LARGE, "the JSON has a key of over 65535 bytes; shorten it")
        .prints(&[(MYSQL, "The JSON object contains a key name that is too long")]),
    row(3152, "ER_JSON_USED_AS_KEY", Kind::UNSUPPORTED, "JSON has no index of its own; index a generated column with the value, or CAST(... AS ... ARRAY)")
        .prints(&[(MYSQL, "JSON column '{x}' supports indexing only via generated columns on a specified JSON path")]),
    row(3153, "ER_JSON_VACUOUS_PATH", Kind::INVALID_ARGUMENT, "the path $ is the whole JSON, which may not be named here; name a part of it")
        .prints(&[(MYSQL, "The path expression '$' is not allowed in this context")]),
    row(3154, "ER_JSON_BAD_ONE_OR_ALL_ARG", Kind::INVALID_ARGUMENT, "the function takes 'one' or 'all' there; write one of them")
        .prints(&[(MYSQL, "The oneOrAll argument to {x} may take these values: 'one' or 'all'")]),
    row(3155, "ER_NUMERIC_JSON_VALUE_OUT_OF_RANGE", Kind::OUT_OF_RANGE, "a number in the JSON does not fit the type of the CAST; take a larger type")
        .prints(&[(MYSQL, "Out of range JSON value for CAST to {x}{x} from column {x} at row {x}")]),
    row(3156, "ER_INVALID_JSON_VALUE_FOR_CAST", Kind::INVALID_ARGUMENT, "the value in the JSON cannot become this type; correct it, or the CAST")
        .prints(&[(MYSQL, "Invalid JSON value for CAST to {x}{x} from column {x} at row {x}")]),
    row(3157, "ER_JSON_DOCUMENT_TOO_DEEP", Kind::TOO_LARGE, "the JSON document is nested deeper than 100 levels; make it flatter")
        .prints(&[(MYSQL, "The JSON document exceeds the maximum depth")]),
    row(3158, "ER_JSON_DOCUMENT_NULL_KEY", Kind::INVALID_ARGUMENT, "a key of the JSON would be NULL; give it a name")
        .prints(&[(MYSQL, "JSON documents may not contain NULL member names")]),
    closing(3159, "ER_SECURE_TRANSPORT_REQUIRED", Kind::TLS, "the server takes connections with TLS alone; switch it on in the client")
        .prints(&[(MYSQL, "Connections using insecure transport are prohibited while --require_secure_transport=ON")]),
    row(3160, "ER_NO_SECURE_TRANSPORTS_CONFIGURED_MYSQL", Kind::FAILED_PRECONDITION, "TLS cannot be demanded while the server has no certificate; set ssl_cert and ssl_key first")
        .prints(&[(MYSQL, "No secure transports (SSL or Shared Memory) are configured, unable to set --require_secure_transport=ON")]),
    row(3161, "ER_DISABLED_STORAGE_ENGINE", Kind::UNSUPPORTED, "the storage engine is forbidden here; take InnoDB")
        .prints(&[(MYSQL, "Storage engine {x} is disabled (Table creation is disallowed)")]),
    row(3162, "ER_USER_DOES_NOT_EXIST", Kind::NOT_FOUND, "there is no user of this name for the statement; create him")
        .prints(&[(MYSQL, "Authorization ID {x} does not exist")]),
    row(3163, "ER_USER_ALREADY_EXISTS", Kind::ALREADY_EXISTS, "there is a user of this name already; go on with him")
        .prints(&[(MYSQL, "Authorization ID {x} already exists")]),
    row(3164, "ER_AUDIT_API_ABORT", Kind::PERMISSION_DENIED, "the audit plugin or firewall refused the statement; change its rules")
        .prints(&[(MYSQL, "Aborted by Audit API ('{x}';{x})")]),
    row(3165, "ER_INVALID_JSON_PATH_ARRAY_CELL", Kind::INVALID_ARGUMENT, "the path must lead to a place of an array; write $.list[0]")
        .prints(&[(MYSQL, "A path expression is not a path to a cell in an array")]),
    row(3166, "ER_BUFPOOL_RESIZE_INPROGRESS", Kind::BUSY, "the buffer pool is being resized already; wait until Innodb_buffer_pool_resize_status says so")
        .prints(&[(MYSQL, "Another buffer pool resize is already in progress")]),
    row(3167, "ER_FEATURE_DISABLED_SEE_DOC", Kind::UNSUPPORTED, "the feature is switched off; see the page that the text names")
        .prints(&[(MYSQL, "The '{x}' feature is disabled; see the documentation for '{x}'")]),
    row(3168, "ER_SERVER_ISNT_AVAILABLE", Kind::UNAVAILABLE, "the server has started and is not ready yet; wait")
        .prints(&[(MYSQL, "Server isn't available")]),
    closing(3169, "ER_SESSION_WAS_KILLED", Kind::CONNECTION_LOST, "the session was ended by KILL, and a statement under way may be done; connect again, then read back"),
    closing(3169, "ER_SESSION_WAS_KILLED", Kind::CONNECTION_LOST, "the session was ended by KILL before COMMIT was sent; connect again, and run the whole transaction")
        .context(IN_BLOCK).effect(Effect::NOT_APPLIED),
    row(3170, "ER_CAPACITY_EXCEEDED", Kind::EXHAUSTED, "the statement needs more memory than its limit; make it smaller, or raise the limit").advice(Advice::FIX_CONFIG)
        .prints(&[(MYSQL, "Memory capacity of {x} bytes for '{x}' exceeded. {x}")]),
    row(3171, "ER_CAPACITY_EXCEEDED_IN_RANGE_OPTIMIZER", Kind::OK, "the optimizer gave an index up for want of memory; raise range_optimizer_max_mem_size"),
    row(3172, "ER_TABLE_NEEDS_UPG_PART", Kind::FAILED_PRECONDITION, "the table has partitions of an old form; run ALTER TABLE name UPGRADE PARTITIONING").retired(),
    row(3173, "ER_CANT_WAIT_FOR_EXECUTED_GTID_SET_WHILE_OWNING_A_GTID", Kind::FAILED_PRECONDITION, "the session holds the GTID for which it would wait; COMMIT or ROLLBACK first")
        .prints(&[(MYSQL, "The client holds ownership of the GTID {x}. Therefore, WAIT_FOR_EXECUTED_GTID_SET cannot wait for this GTID")]),
    row(3174, "ER_CANNOT_ADD_FOREIGN_BASE_COL_VIRTUAL", Kind::UNSUPPORTED, "an indexed virtual column needs this one, so it takes no such foreign key; use ON DELETE RESTRICT, or drop the index")
        .prints(&[(MYSQL, "Cannot add foreign key on the base column of indexed virtual column")]),
    row(3175, "ER_CANNOT_CREATE_VIRTUAL_INDEX_CONSTRAINT", Kind::UNSUPPORTED, "a virtual column of a foreign key's column takes no index; make it STORED")
        .prints(&[(MYSQL, "Cannot create index on virtual column whose base column has foreign constraint")]),
    row(3176, "ER_ERROR_ON_MODIFYING_GTID_EXECUTED_TABLE", Kind::FAILED_PRECONDITION, "an XA transaction may not change the table of the GTIDs; use a plain one")
        .prints(&[(MYSQL, "Please do not modify the {x} table with an XA transaction. This is an internal system table used to store GTIDs for committed transactions. Although modifying it can lead to an inconsistent GTID state, if necessary you can modify it with a non-XA transaction")]),
    row(3177, "ER_LOCK_REFUSED_BY_ENGINE", Kind::BUSY, "the storage engine refuses the lock for now; send it again later")
        .prints(&[(MYSQL, "Lock acquisition refused by storage engine")]),
    row(3178, "ER_UNSUPPORTED_ALTER_ONLINE_ON_VIRTUAL_COLUMN", Kind::UNSUPPORTED, "an index on a new virtual column cannot be built online; send the ALTER in two steps")
        .prints(&[(MYSQL, "ADD COLUMN col...VIRTUAL, ADD INDEX(col)")]),
    row(3179, "ER_MASTER_KEY_ROTATION_NOT_SUPPORTED_BY_SE", Kind::UNSUPPORTED, "the storage engine cannot change its master key; nothing is encrypted there by InnoDB")
        .prints(&[(MYSQL, "Master key rotation is not supported by storage engine")]),
    row(3180, "ER_MASTER_KEY_ROTATION_ERROR_BY_SE", Kind::INTERNAL, "the storage engine could not change its master key; see the log of the server").retired(),
    row(3181, "ER_MASTER_KEY_ROTATION_BINLOG_FAILED", Kind::INTERNAL, "the master key was changed, and the replicas were not told; change theirs by hand").effect(Effect::APPLIED)
        .prints(&[(MYSQL, "Write to binlog failed. However, master key rotation has been completed successfully")]),
    row(3182, "ER_MASTER_KEY_ROTATION_SE_UNAVAILABLE", Kind::UNAVAILABLE, "the storage engine is not there to change its master key; see the log of the server")
        .prints(&[(MYSQL, "Storage engine is not available")]),
    row(3183, "ER_TABLESPACE_CANNOT_ENCRYPT", Kind::UNSUPPORTED, "this tablespace cannot be encrypted; use one file per table")
        .prints(&[(MYSQL, "This tablespace can't be encrypted")]),
    row(3184, "ER_INVALID_ENCRYPTION_OPTION", Kind::INVALID_ARGUMENT, "ENCRYPTION takes 'Y' or 'N'; write one of them"),
    row(3185, "ER_CANNOT_FIND_KEY_IN_KEYRING", Kind::UNAUTHENTICATED, "the key of the encrypted table is missing; load the keyring of this server")
        .prints(&[(MYSQL, "Can't find master key from keyring, please check in the server log if a keyring is loaded and initialized successfully")]),
    row(3186, "ER_CAPACITY_EXCEEDED_IN_PARSER", Kind::EXHAUSTED, "the statement needs more memory to be read than parser_max_mem_size; send less at a time").advice(Advice::FIX_CONFIG)
        .prints(&[(MYSQL, "Parser bailed out for this query")]),
    row(3187, "ER_UNSUPPORTED_ALTER_ENCRYPTION_INPLACE", Kind::UNSUPPORTED, "encryption cannot be switched in place; take ALGORITHM=COPY")
        .prints(&[(MYSQL, "Cannot alter encryption attribute by inplace algorithm")]),
    row(3188, "ER_KEYRING_UDF_KEYRING_SERVICE_ERROR", Kind::UNSUPPORTED, "the server has no keyring that works, or the key is wrong; load a keyring component, and check the arguments")
        .prints(&[(MYSQL, "Function '{x}' failed because underlying keyring service returned an error. Please check if a keyring is installed and that provided arguments are valid for the keyring you are using")]),
    row(3189, "ER_USER_COLUMN_OLD_LENGTH", Kind::FAILED_PRECONDITION, "the system tables are of an older release; start the server with --upgrade=FORCE")
        .prints(&[(MYSQL, "It seems that your db schema is old. The {x} column is 77 characters long and should be 93 characters long. Please perform the MySQL upgrade procedure")]),
    row(3190, "ER_CANT_RESET_SOURCE", Kind::FAILED_PRECONDITION, "the binary logs cannot be deleted now, and the text says why; stop the group replication first").aliases(&["ER_CANT_RESET_MASTER"])
        .prints(&[(MYSQL, "RESET BINARY LOGS AND GTIDS is not allowed because {x}")]),
    row(3191, "ER_GROUP_REPLICATION_MAX_GROUP_SIZE", Kind::QUOTA_EXCEEDED, "the group has 9 members, which is the most; remove one")
        .prints(&[(MYSQL, "The START GROUP_REPLICATION command failed since the group already has 9 members")]),
    row(3192, "ER_CANNOT_ADD_FOREIGN_BASE_COL_STORED", Kind::UNSUPPORTED, "a stored generated column needs this one, so it takes no such foreign key; use ON DELETE RESTRICT")
        .prints(&[(MYSQL, "Cannot add foreign key on the base column of stored column")]),
    row(3193, "ER_TABLE_REFERENCED", Kind::BUSY, "another session uses the table; wait until it is done")
        .prints(&[(MYSQL, "Cannot complete the operation because table is referenced by another connection")]),
    row(3194, "ER_PARTITION_ENGINE_DEPRECATED_FOR_TABLE", Kind::OK, "the table is partitioned by an old engine; ALTER it to InnoDB").retired(),
    row(3195, "ER_WARN_USING_GEOMFROMWKB_TO_SET_SRID_ZERO", Kind::OK, "a function for geometries has a new name; write ST_SRID(x, 0)").retired(),
    row(3196, "ER_WARN_USING_GEOMFROMWKB_TO_SET_SRID", Kind::OK, "a function for geometries has another name now; write ST_SRID(x, srid)").retired(),
    row(3197, "ER_XA_RETRY", Kind::BUSY, "the storage engine cannot end the branch now; send it again a little later")
        .prints(&[(MYSQL, "The resource manager is not able to commit the transaction branch at this time. Please retry later")]),
    row(3198, "ER_KEYRING_AWS_UDF_AWS_KMS_ERROR", Kind::INTERNAL, "the key service of AWS failed, and the text says why; check region, rights and network"),
    row(3199, "ER_BINLOG_UNSAFE_XA", Kind::OK, "an XA transaction may deadlock on replicas that run statements; set binlog_format = ROW"),
    row(3200, "ER_UDF_ERROR", Kind::INTERNAL, "a loadable function failed, and the text says why; read back what it did"),
    row(3201, "ER_KEYRING_MIGRATION_FAILURE", Kind::INTERNAL, "the keys could not be moved to the other keyring; the text says why")
        .prints(&[(MYSQL, "Can not perform keyring migration : {x}")]),
    row(3202, "ER_KEYRING_ACCESS_DENIED_ERROR", Kind::PERMISSION_DENIED, "the user may not use the keyring; grant the right that the text names")
        .prints(&[(MYSQL, "Access denied; you need {x} privileges for this operation")]),
    row(3203, "ER_KEYRING_MIGRATION_STATUS", Kind::OK, "the text says how the move of the keys went; nothing to do if it succeeded"),
    row(3204, "ER_PLUGIN_FAILED_TO_OPEN_TABLES", Kind::INTERNAL, "the tables of the filters cannot be opened; install the audit log again").retired(),
    row(3205, "ER_PLUGIN_FAILED_TO_OPEN_TABLE", Kind::INTERNAL, "a table of the filters cannot be opened; see whether it is there").retired(),
    row(3206, "ER_AUDIT_LOG_NO_KEYRING_PLUGIN_INSTALLED", Kind::FAILED_PRECONDITION, "the audit log has no keyring for its password; install one").retired(),
    row(3207, "ER_AUDIT_LOG_ENCRYPTION_PASSWORD_HAS_NOT_BEEN_SET", Kind::OK, "the audit log made its own password; fetch it with audit_log_encryption_password_get").retired(),
    row(3208, "ER_AUDIT_LOG_COULD_NOT_CREATE_AES_KEY", Kind::INTERNAL, "the audit log could not make its key; see the log of the server").retired(),
    row(3209, "ER_AUDIT_LOG_ENCRYPTION_PASSWORD_CANNOT_BE_FETCHED", Kind::OK, "the password of the audit log is not in the keyring, and the old one stays; see the keyring").retired(),
    row(3210, "ER_AUDIT_LOG_JSON_FILTERING_NOT_ENABLED", Kind::FAILED_PRECONDITION, "the filters of the audit log are not installed; run their script").retired(),
    row(3211, "ER_AUDIT_LOG_UDF_INSUFFICIENT_PRIVILEGE", Kind::PERMISSION_DENIED, "the function of the audit log needs AUDIT_ADMIN; ask for it").retired(),
    row(3212, "ER_AUDIT_LOG_SUPER_PRIVILEGE_REQUIRED", Kind::PERMISSION_DENIED, "the user needs AUDIT_ADMIN for the audit log; grant it").retired(),
    row(3213, "ER_COULD_NOT_REINITIALIZE_AUDIT_LOG_FILTERS", Kind::INTERNAL, "the filters of the audit log could not be read again; see the log of the server").retired(),
    row(3214, "ER_AUDIT_LOG_UDF_INVALID_ARGUMENT_TYPE", Kind::INVALID_ARGUMENT, "an argument for the audit log is of the wrong type; correct it").retired(),
    row(3215, "ER_AUDIT_LOG_UDF_INVALID_ARGUMENT_COUNT", Kind::INVALID_ARGUMENT, "the function of the audit log takes another count of arguments; correct them").retired(),
    row(3216, "ER_AUDIT_LOG_HAS_NOT_BEEN_INSTALLED", Kind::FAILED_PRECONDITION, "the audit log is not installed; run INSTALL PLUGIN").retired(),
    row(3217, "ER_AUDIT_LOG_UDF_READ_INVALID_MAX_ARRAY_LENGTH_ARG_TYPE", Kind::INVALID_ARGUMENT, "max_array_length must be a number; correct it").retired(),
    row(3218, "ER_AUDIT_LOG_UDF_READ_INVALID_MAX_ARRAY_LENGTH_ARG_VALUE", Kind::INVALID_ARGUMENT, "max_array_length has a value that cannot be; correct the number")
        .prints(&[(MYSQL, "Invalid \"max_array_length\" argument value")]),
    row(3219, "ER_AUDIT_LOG_JSON_FILTER_PARSING_ERROR", Kind::INVALID_ARGUMENT, "the filter of the audit log cannot be read; correct its JSON").retired(),
    row(3220, "ER_AUDIT_LOG_JSON_FILTER_NAME_CANNOT_BE_EMPTY", Kind::INVALID_ARGUMENT, "the filter of the audit log has no name; give it one").retired(),
    row(3221, "ER_AUDIT_LOG_JSON_USER_NAME_CANNOT_BE_EMPTY", Kind::INVALID_ARGUMENT, "the user for a filter is empty; name one, or %").retired(),
    row(3222, "ER_AUDIT_LOG_JSON_FILTER_DOES_NOT_EXISTS", Kind::NOT_FOUND, "there is no such filter of the audit log; create it").retired(),
    row(3223, "ER_AUDIT_LOG_USER_FIRST_CHARACTER_MUST_BE_ALPHANUMERIC", Kind::INVALID_ARGUMENT, "the name of the user must begin with a letter or digit; correct that name").retired(),
    row(3224, "ER_AUDIT_LOG_USER_NAME_INVALID_CHARACTER", Kind::INVALID_ARGUMENT, "the name of the user has a character that it may not; correct this name").retired(),
    row(3225, "ER_AUDIT_LOG_HOST_NAME_INVALID_CHARACTER", Kind::INVALID_ARGUMENT, "the name of the host has a character that it may not; correct the host").retired(),
    row(3226, "WARN_DEPRECATED_MAXDB_SQL_MODE_FOR_TIMESTAMP", Kind::OK, "the mode MAXDB will go; leave it out").retired(),
    row(3227, "ER_XA_REPLICATION_FILTERS", Kind::FAILED_PRECONDITION, "filters of the replication and XA transactions do not go together; remove the filters").retired(),
    row(3228, "ER_CANT_OPEN_ERROR_LOG", Kind::IO, "the error log cannot be opened; see the errno in the text, and correct rights or path").effect(Effect::NOT_APPLIED).retired(),
    row(3229, "ER_GROUPING_ON_TIMESTAMP_IN_DST", Kind::OK, "groups by time are not the same where clocks change; use UTC").retired(),
    row(3230, "ER_CANT_START_SERVER_NAMED_PIPE", Kind::FAILED_PRECONDITION, "another server has this named pipe; stop it, or set another socket").retired(),
    row(3231, "ER_WRITE_SET_EXCEEDS_LIMIT", Kind::TOO_LARGE, "the transaction is larger than group_replication_transaction_size_limit; change fewer rows at a time, or raise it")
        .prints(&[(MYSQL, "The size of writeset data for the current transaction exceeds a limit imposed by an external component. If using Group Replication check 'group_replication_transaction_size_limit'")]),
    row(3232, "ER_DEPRECATED_TLS_VERSION_SESSION_57", Kind::OK, "a client connected with an old version of TLS; upgrade it").retired(),
    row(3233, "ER_WARN_DEPRECATED_TLS_VERSION_57", Kind::OK, "an old version of TLS is allowed; take it out of tls_version").retired(),
    row(3234, "ER_WARN_WRONG_NATIVE_TABLE_STRUCTURE", Kind::OK, "a table of the performance schema is missing or old; run mysql_upgrade").retired(),
    row(3235, "ER_AES_INVALID_KDF_NAME", Kind::INVALID_ARGUMENT, "the name of the key derivation is wrong; write hkdf or pbkdf2_hmac")
        .prints(&[(MYSQL, "KDF method name is not valid. Please use hkdf or pbkdf2_hmac method name")]),
    row(3236, "ER_AES_INVALID_KDF_ITERATIONS", Kind::INVALID_ARGUMENT, "the iterations of pbkdf2_hmac are too few or too many; take 1000 to 65535")
        .prints(&[(MYSQL, "For KDF method pbkdf2_hmac iterations value less than 1000 or more than 65535 is not allowed due to security reasons. Please provide iterations >= 1000 and iterations < 65535")]),
    row(3237, "WARN_AES_KEY_SIZE", Kind::OK, "the key for AES has a length of its own; give one that fits, or hkdf"),
    row(3238, "ER_AES_INVALID_KDF_OPTION_SIZE", Kind::TOO_LARGE, "an option of the key derivation is too long; shorten it")
        .prints(&[(MYSQL, "KDF option size is invalid, please provide valid size < {x} bytes and not NULL")]),
    row(3500, "ER_UNSUPPORT_COMPRESSED_TEMPORARY_TABLE", Kind::UNSUPPORTED, "a temporary table of InnoDB is never compressed; leave ROW_FORMAT out")
        .prints(&[(MYSQL, "CREATE TEMPORARY TABLE is not allowed with ROW_FORMAT=COMPRESSED or KEY_BLOCK_SIZE")]),
    row(3501, "ER_ACL_OPERATION_FAILED", Kind::INTERNAL, "the storage engine refused a change of users or rights, and the text says why; see SHOW GRANTS before you send it again")
        .prints(&[(MYSQL, "The ACL operation failed due to the following error from SE: errcode {x} - {x}")]),
    row(3502, "ER_UNSUPPORTED_INDEX_ALGORITHM", Kind::OK, "the engine has no index of this kind and took its own; nothing to do"),
    row(3503, "ER_NO_SUCH_DB", Kind::NOT_FOUND, "there is no such database in the dictionary; create it")
        .prints(&[(MYSQL, "Database '{x}' doesn't exist")]),
    row(3504, "ER_TOO_BIG_ENUM", Kind::TOO_LARGE, "an ENUM has too many members; a table of its own has room for more")
        .prints(&[(MYSQL, "Too many enumeration values for column {x}")]),
    row(3505, "ER_TOO_LONG_SET_ENUM_VALUE", Kind::TOO_LARGE, "a member of an ENUM or SET is longer than 255 characters; shorten it")
        .prints(&[(MYSQL, "Too long enumeration/set value for column {x}")]),
    row(3506, "ER_INVALID_DD_OBJECT", Kind::INTERNAL, "an object of the data dictionary is not valid; see the log of the server")
        .prints(&[(MYSQL, "{x} dictionary object is invalid. ({x})")]),
    row(3507, "ER_UPDATING_DD_TABLE", Kind::INTERNAL, "an object of the data dictionary could not be changed; see the log, and whether the change is there")
        .prints(&[(MYSQL, "Failed to update {x} dictionary object")]),
    row(3508, "ER_INVALID_DD_OBJECT_ID", Kind::NOT_FOUND, "the data dictionary has no object of this number; see the log of the server")
        .prints(&[(MYSQL, "Dictionary object id ({x}) does not exist")]),
    row(3509, "ER_INVALID_DD_OBJECT_NAME", Kind::INVALID_ARGUMENT, "the name does not suit an object of the data dictionary; correct it")
        .prints(&[(MYSQL, "Dictionary object name '{x}' is invalid. ({x})")]),
    row(3510, "ER_TABLESPACE_MISSING_WITH_NAME", Kind::NOT_FOUND, "there is no tablespace of this name; create it, or correct the name"),
    row(3511, "ER_TOO_LONG_ROUTINE_COMMENT", Kind::TOO_LARGE, "the comment of a procedure or function is too long; shorten it")
        .prints(&[(MYSQL, "Comment for routine '{x}' is too long (max = {x})")]),
    row(3512, "ER_SP_LOAD_FAILED", Kind::INTERNAL, "a procedure or function cannot be loaded; create it again").effect(Effect::NOT_APPLIED),
    row(3513, "ER_INVALID_BITWISE_OPERANDS_SIZE", Kind::INVALID_ARGUMENT, "two binary values of different length cannot be combined; make them equally long")
        .prints(&[(MYSQL, "Binary operands of bitwise operators must be of equal length")]),
    row(3514, "ER_INVALID_BITWISE_AGGREGATE_OPERANDS_SIZE", Kind::TOO_LARGE, "BIT_AND and the like take up to 511 bytes; use SUBSTRING")
        .prints(&[(MYSQL, "Aggregate bitwise functions cannot accept arguments longer than 511 bytes; consider using the SUBSTRING() function")]),
    row(3515, "ER_WARN_UNSUPPORTED_HINT", Kind::OK, "hints have no effect there; leave them out"),
    row(3516, "ER_UNEXPECTED_GEOMETRY_TYPE", Kind::INVALID_ARGUMENT, "the function does not take this kind of geometry; convert it")
        .prints(&[(MYSQL, "{x} value is a geometry of unexpected type {x} in {x}")]),
    row(3517, "ER_SRS_PARSE_ERROR", Kind::CORRUPT, "the definition of the coordinate system cannot be read; create it again")
        .prints(&[(MYSQL, "Can't parse the spatial reference system definition of SRID {x}")]),
    row(3518, "ER_SRS_PROJ_PARAMETER_MISSING", Kind::INVALID_ARGUMENT, "the definition of the coordinate system lacks a parameter, which the text names; add it")
        .prints(&[(MYSQL, "The spatial reference system definition for SRID {x} does not specify the mandatory {x} (EPSG {x}) projection parameter")]),
    row(3519, "ER_WARN_SRS_NOT_FOUND", Kind::OK, "there is no coordinate system of this SRID; see st_spatial_reference_systems"),
    row(3520, "ER_SRS_NOT_CARTESIAN", Kind::UNSUPPORTED, "the function works on a plane, and the SRID is on the globe; use SRID 0, or ST_Distance_Sphere")
        .prints(&[(MYSQL, "Function {x} is only defined for Cartesian spatial reference systems, but one of its arguments is in SRID {x}, which is not Cartesian")]),
    row(3521, "ER_SRS_NOT_CARTESIAN_UNDEFINED", Kind::INVALID_ARGUMENT, "the function works on a plane, and the SRID is not defined; create it, or use 0")
        .prints(&[(MYSQL, "Function {x} is only defined for Cartesian spatial reference systems, but one of its arguments is in SRID {x}, which has not been defined")]),
    row(3522, "ER_PK_INDEX_CANT_BE_INVISIBLE", Kind::UNSUPPORTED, "a primary key cannot be invisible; keep it visible")
        .prints(&[(MYSQL, "A primary key index cannot be invisible")]),
    row(3523, "ER_UNKNOWN_AUTHID", Kind::NOT_FOUND, "there is no such user or role; create it")
        .prints(&[(MYSQL, "Unknown authorization ID `{x}`@`{x}`")]),
    row(3524, "ER_FAILED_ROLE_GRANT", Kind::FAILED_PRECONDITION, "the role could not be granted; see that both accounts are there"),
    row(3525, "ER_OPEN_ROLE_TABLES", Kind::INTERNAL, "the tables of the rights cannot be opened; run the server with --upgrade=FORCE").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Failed to open the security system tables")]),
    row(3526, "ER_FAILED_DEFAULT_ROLES", Kind::INTERNAL, "the default roles could not be set; see that the user has them").effect(Effect::NOT_APPLIED),
    row(3527, "ER_COMPONENTS_NO_SCHEME", Kind::INVALID_ARGUMENT, "the name of the component has no schema; write file://component_name")
        .prints(&[(MYSQL, "Cannot find schema in specified URN: '{x}'")]),
    row(3528, "ER_COMPONENTS_NO_SCHEME_SERVICE", Kind::UNSUPPORTED, "components cannot be loaded by this schema; write file://")
        .prints(&[(MYSQL, "Cannot acquire scheme load service implementation for schema '{x}' in specified URN: '{x}'")]),
    row(3529, "ER_COMPONENTS_CANT_LOAD", Kind::NOT_FOUND, "the component is not there; check its name, and see whether its file is in plugin_dir")
        .prints(&[(MYSQL, "Cannot load component from specified URN: '{x}'")]),
    row(3530, "ER_ROLE_NOT_GRANTED", Kind::PERMISSION_DENIED, "the role was not granted to you; ask for it")
        .prints(&[(MYSQL, "`{x}`@`{x}` is not granted to `{x}`@`{x}`")]),
    row(3531, "ER_FAILED_REVOKE_ROLE", Kind::FAILED_PRECONDITION, "the role could not be revoked; see SHOW GRANTS")
        .prints(&[(MYSQL, "Could not revoke role from `{x}`@`{x}`")]),
    row(3532, "ER_RENAME_ROLE", Kind::UNSUPPORTED, "a role cannot be renamed; create another"),
    row(3533, "ER_COMPONENTS_CANT_ACQUIRE_SERVICE_IMPLEMENTATION", Kind::FAILED_PRECONDITION, "the service that a component offers is not there; load the component first")
        .prints(&[(MYSQL, "Cannot acquire specified service implementation: '{x}'")]),
    row(3534, "ER_COMPONENTS_CANT_SATISFY_DEPENDENCY", Kind::FAILED_PRECONDITION, "the component needs another one, which the text names; install that first")
        .prints(&[(MYSQL, "Cannot satisfy dependency for service '{x}' required by component '{x}'")]),
    row(3535, "ER_COMPONENTS_LOAD_CANT_REGISTER_SERVICE_IMPLEMENTATION", Kind::ALREADY_EXISTS, "another component offers this service already; remove that first")
        .prints(&[(MYSQL, "Cannot register service implementation '{x}' provided by component '{x}'")]),
    row(3536, "ER_COMPONENTS_LOAD_CANT_INITIALIZE", Kind::INTERNAL, "the component did not start; see the log of the server").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Initialization method provided by component '{x}' failed")]),
    row(3537, "ER_COMPONENTS_UNLOAD_NOT_LOADED", Kind::OK, "the component was not loaded; nothing to do"),
    row(3538, "ER_COMPONENTS_UNLOAD_CANT_DEINITIALIZE", Kind::BUSY, "the component did not end; end what uses it")
        .prints(&[(MYSQL, "De-initialization method provided by component '{x}' failed")]),
    row(3539, "ER_COMPONENTS_CANT_RELEASE_SERVICE", Kind::INTERNAL, "a service of a component could not be given back; see the log of the server").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Release of previously acquired service implementation failed")]),
    row(3540, "ER_COMPONENTS_UNLOAD_CANT_UNREGISTER_SERVICE", Kind::BUSY, "a service of the component is in use; end its users first")
        .prints(&[(MYSQL, "Unregistration of service implementation '{x}' provided by component '{x}' failed during unloading of the component")]),
    row(3541, "ER_COMPONENTS_CANT_UNLOAD", Kind::BUSY, "the component cannot be unloaded; remove those that need it first")
        .prints(&[(MYSQL, "Cannot unload component from specified URN: '{x}'")]),
    row(3542, "ER_WARN_UNLOAD_THE_NOT_PERSISTED", Kind::OK, "the component was loaded in another way; nothing to do"),
    row(3543, "ER_COMPONENT_TABLE_INCORRECT", Kind::FAILED_PRECONDITION, "the table mysql.component is missing or old; start the server with --upgrade=FORCE")
        .prints(&[(MYSQL, "The mysql.component table is missing or has an incorrect definition")]),
    row(3544, "ER_COMPONENT_MANIPULATE_ROW_FAILED", Kind::INTERNAL, "the list of components could not be changed; see the number in the text").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Failed to manipulate component '{x}' persistence data. Error code {x} from storage engine")]),
    row(3545, "ER_COMPONENTS_UNLOAD_DUPLICATE_IN_GROUP", Kind::INVALID_ARGUMENT, "a component stands twice in the statement; name it once")
        .prints(&[(MYSQL, "The component with specified URN: '{x}' was specified in group more than once")]),
    row(3546, "ER_CANT_SET_GTID_PURGED_DUE_SETS_CONSTRAINTS", Kind::FAILED_PRECONDITION, "GTID_PURGED cannot take this value, and the text says why; leave out of the dump what is there already: --set-gtid-purged=OFF")
        .prints(&[(MYSQL, "@@GLOBAL.GTID_PURGED cannot be changed: {x}")]),
    row(3547, "ER_CANNOT_LOCK_USER_MANAGEMENT_CACHES", Kind::BUSY, "the rights of users are being changed; send it again a little later")
        .prints(&[(MYSQL, "Can not lock user management caches for processing")]),
    row(3548, "ER_SRS_NOT_FOUND", Kind::NOT_FOUND, "there is no coordinate system with this SRID; create it, or correct the number")
        .prints(&[(MYSQL, "There's no spatial reference system with SRID {x}")]),
    row(3549, "ER_VARIABLE_NOT_PERSISTED", Kind::IO, "the setting holds, and could not be written into mysqld-auto.cnf; see rights and room of datadir, then SET PERSIST again")
        .prints(&[(MYSQL, "Variables cannot be persisted. Please retry")]),
    row(3550, "ER_IS_QUERY_INVALID_CLAUSE", Kind::INVALID_ARGUMENT, "queries of information_schema do not take this clause; leave it out")
        .prints(&[(MYSQL, "Information schema queries do not support the '{x}' clause")]),
    row(3551, "ER_UNABLE_TO_STORE_STATISTICS", Kind::INTERNAL, "the statistics could not be stored; see whether the server is read-only").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Unable to store dynamic {x} statistics into data dictionary")]),
    row(3552, "ER_NO_SYSTEM_SCHEMA_ACCESS", Kind::PERMISSION_DENIED, "the database belongs to the system; use another")
        .prints(&[(MYSQL, "Access to system schema '{x}' is rejected")]),
    row(3553, "ER_NO_SYSTEM_TABLESPACE_ACCESS", Kind::PERMISSION_DENIED, "the tablespace belongs to the system; use another one")
        .prints(&[(MYSQL, "Access to system tablespace '{x}' is rejected")]),
    row(3554, "ER_NO_SYSTEM_TABLE_ACCESS", Kind::PERMISSION_DENIED, "the table belongs to the system; ask information_schema")
        .prints(&[(MYSQL, "Access to {x} '{x}.{x}' is rejected")]),
    row(3555, "ER_NO_SYSTEM_TABLE_ACCESS_FOR_DICTIONARY_TABLE", Kind::PERMISSION_DENIED, "the table belongs to the data dictionary; ask information_schema for it"),
    row(3556, "ER_NO_SYSTEM_TABLE_ACCESS_FOR_SYSTEM_TABLE", Kind::PERMISSION_DENIED, "the table belongs to the server; ask for what it shows in information_schema"),
    row(3557, "ER_NO_SYSTEM_TABLE_ACCESS_FOR_TABLE", Kind::PERMISSION_DENIED, "the table is the server's own; use its views"),
    row(3558, "ER_INVALID_OPTION_KEY", Kind::INVALID_ARGUMENT, "the function has no such option; see its manual")
        .prints(&[(MYSQL, "Invalid option key '{x}' in function {x}")]),
    row(3559, "ER_INVALID_OPTION_VALUE", Kind::INVALID_ARGUMENT, "an option of the function has a wrong value; correct that value")
        .prints(&[(MYSQL, "Invalid value '{x}' for option '{x}' in function '{x}'")]),
    row(3560, "ER_INVALID_OPTION_KEY_VALUE_PAIR", Kind::INVALID_ARGUMENT, "an option is not written as key=value; correct the pair")
        .prints(&[(MYSQL, "The string '{x}' is not a valid key {x} value pair in function {x}")]),
    row(3561, "ER_INVALID_OPTION_START_CHARACTER", Kind::INVALID_ARGUMENT, "the list of options begins with a character too many; remove it")
        .prints(&[(MYSQL, "The options argument in function {x} starts with the invalid character '{x}'")]),
    row(3562, "ER_INVALID_OPTION_END_CHARACTER", Kind::INVALID_ARGUMENT, "the list of options ends with a character too many; remove the last one")
        .prints(&[(MYSQL, "The options argument in function {x} ends with the invalid character '{x}'")]),
    row(3563, "ER_INVALID_OPTION_CHARACTERS", Kind::INVALID_ARGUMENT, "the list of options has characters that it may not; correct the list")
        .prints(&[(MYSQL, "The options argument in function {x} contains the invalid character sequence '{x}'")]),
    row(3564, "ER_DUPLICATE_OPTION_KEY", Kind::INVALID_ARGUMENT, "an option stands twice; keep one of them")
        .prints(&[(MYSQL, "Duplicate option key '{x}' in funtion '{x}'")]),
    row(3565, "ER_WARN_SRS_NOT_FOUND_AXIS_ORDER", Kind::OK, "the SRID is not defined, so the order of its axes is not known; create the SRID"),
    row(3566, "ER_NO_ACCESS_TO_NATIVE_FCT", Kind::PERMISSION_DENIED, "the function is for the server itself; ask the views of information_schema")
        .prints(&[(MYSQL, "Access to native function '{x}' is rejected")]),
    row(3567, "ER_RESET_SOURCE_TO_VALUE_OUT_OF_RANGE", Kind::OUT_OF_RANGE, "the binary log cannot begin with this number; take one that the text allows").aliases(&["ER_RESET_MASTER_TO_VALUE_OUT_OF_RANGE"])
        .prints(&[(MYSQL, "The requested value '{x}' for the next binary log index is out of range. Please use a value between '1' and '{x}'")]),
    row(3568, "ER_UNRESOLVED_TABLE_LOCK", Kind::INVALID_ARGUMENT, "FOR UPDATE OF names a table that the query has not; write its alias")
        .prints(&[(MYSQL, "Unresolved table name {x} in locking clause")]),
    row(3569, "ER_DUPLICATE_TABLE_LOCK", Kind::INVALID_ARGUMENT, "FOR UPDATE names a table twice; name it once")
        .prints(&[(MYSQL, "Table {x} appears in multiple locking clauses")]),
    row(3570, "ER_BINLOG_UNSAFE_SKIP_LOCKED_MYSQL", Kind::OK, "SKIP LOCKED may store other rows on a replica; set binlog_format = ROW"),
    row(3571, "ER_BINLOG_UNSAFE_NOWAIT", Kind::OK, "NOWAIT may end otherwise on a replica; set binlog_format = ROW"),
    row(3572, "ER_LOCK_NOWAIT", Kind::BUSY, "the rows are locked, and NOWAIT asked not to wait; send it again later")
        .prints(&[(MYSQL, "Statement aborted because lock(s) could not be acquired immediately and NOWAIT is set")]),
    row(3573, "ER_CTE_RECURSIVE_REQUIRES_UNION", Kind::INVALID_ARGUMENT, "a recursive WITH needs a UNION; add it")
        .prints(&[(MYSQL, "Recursive Common Table Expression '{x}' should contain a UNION")]),
    row(3574, "ER_CTE_RECURSIVE_REQUIRES_NONRECURSIVE_FIRST", Kind::INVALID_ARGUMENT, "a recursive WITH must begin with a SELECT without itself; change the order")
        .prints(&[(MYSQL, "Recursive Common Table Expression '{x}' should have one or more non-recursive query blocks followed by one or more recursive ones")]),
    row(3575, "ER_CTE_RECURSIVE_FORBIDS_AGGREGATION", Kind::UNSUPPORTED, "the recursive part of a WITH can neither sum up nor have windows; do that outside")
        .prints(&[(MYSQL, "Recursive Common Table Expression '{x}' can contain neither aggregation nor window functions in recursive query block")]),
    row(3576, "ER_CTE_RECURSIVE_FORBIDDEN_JOIN_ORDER", Kind::UNSUPPORTED, "the recursive table stands on the wrong side of a LEFT JOIN; put it first")
        .prints(&[(MYSQL, "In recursive query block of Recursive Common Table Expression '{x}', the recursive table must neither be in the right argument of a LEFT JOIN, nor be forced to be non-first with join order hints")]),
    row(3577, "ER_CTE_RECURSIVE_REQUIRES_SINGLE_REFERENCE", Kind::UNSUPPORTED, "the recursive part of a WITH may name itself once, and in no subquery; write it in another way")
        .prints(&[(MYSQL, "In recursive query block of Recursive Common Table Expression '{x}', the recursive table must be referenced only once, and not in any subquery")]),
    row(3578, "ER_SWITCH_TMP_ENGINE", Kind::FAILED_PRECONDITION, "the statement needs internal_tmp_disk_storage_engine = InnoDB; set that")
        .prints(&[(MYSQL, "'{x}' requires @@internal_tmp_disk_storage_engine=InnoDB")]),
    row(3579, "ER_WINDOW_NO_SUCH_WINDOW", Kind::INVALID_ARGUMENT, "there is no window of that name; define it with WINDOW")
        .prints(&[(MYSQL, "Window name '{x}' is not defined")]),
    row(3580, "ER_WINDOW_CIRCULARITY_IN_WINDOW_GRAPH", Kind::INVALID_ARGUMENT, "windows need one another in a ring; define one by itself")
        .prints(&[(MYSQL, "There is a circularity in the window dependency graph")]),
    row(3581, "ER_WINDOW_NO_CHILD_PARTITIONING", Kind::INVALID_ARGUMENT, "a window that builds on another cannot have PARTITION BY; put it into the first")
        .prints(&[(MYSQL, "A window which depends on another cannot define partitioning")]),
    row(3582, "ER_WINDOW_NO_INHERIT_FRAME", Kind::INVALID_ARGUMENT, "a window with a frame cannot be built on; put the frame into the last one")
        .prints(&[(MYSQL, "Window '{x}' has a frame definition, so cannot be referenced by another window")]),
    row(3583, "ER_WINDOW_NO_REDEFINE_ORDER_BY", Kind::INVALID_ARGUMENT, "two windows that build on each other have an ORDER BY; keep one of these")
        .prints(&[(MYSQL, "Window '{x}' cannot inherit '{x}' since both contain an ORDER BY clause")]),
    row(3584, "ER_WINDOW_FRAME_START_ILLEGAL", Kind::INVALID_ARGUMENT, "a frame cannot begin at UNBOUNDED FOLLOWING; write PRECEDING")
        .prints(&[(MYSQL, "Window '{x}': frame start cannot be UNBOUNDED FOLLOWING")]),
    row(3585, "ER_WINDOW_FRAME_END_ILLEGAL", Kind::INVALID_ARGUMENT, "a frame cannot end at UNBOUNDED PRECEDING; write FOLLOWING")
        .prints(&[(MYSQL, "Window '{x}': frame end cannot be UNBOUNDED PRECEDING")]),
    row(3586, "ER_WINDOW_FRAME_ILLEGAL", Kind::INVALID_ARGUMENT, "the bound of a frame is negative, NULL or no whole number; correct that bound")
        .prints(&[(MYSQL, "Window '{x}': frame start or end is negative, NULL or of non-integral type")]),
    row(3587, "ER_WINDOW_RANGE_FRAME_ORDER_TYPE", Kind::INVALID_ARGUMENT, "RANGE with a distance needs one ORDER BY of a number or time; add it, or write ROWS")
        .prints(&[(MYSQL, "Window '{x}' with RANGE N PRECEDING/FOLLOWING frame requires exactly one ORDER BY expression, of numeric or temporal type")]),
    row(3588, "ER_WINDOW_RANGE_FRAME_TEMPORAL_TYPE", Kind::INVALID_ARGUMENT, "the window orders by time, so its bound is an INTERVAL; write INTERVAL 1 DAY")
        .prints(&[(MYSQL, "Window '{x}' with RANGE frame has ORDER BY expression of datetime type. Only INTERVAL bound value allowed")]),
    row(3589, "ER_WINDOW_RANGE_FRAME_NUMERIC_TYPE", Kind::INVALID_ARGUMENT, "the window orders by a number, so its bound is a number; leave INTERVAL out")
        .prints(&[(MYSQL, "Window '{x}' with RANGE frame has ORDER BY expression of numeric type, INTERVAL bound value not allowed")]),
    row(3590, "ER_WINDOW_RANGE_BOUND_NOT_CONSTANT", Kind::INVALID_ARGUMENT, "the bound of the frame must not change from row to row; write a constant")
        .prints(&[(MYSQL, "Window '{x}' has a non-constant frame bound")]),
    row(3591, "ER_WINDOW_DUPLICATE_NAME", Kind::INVALID_ARGUMENT, "a window is defined twice; rename or remove one"),
    row(3592, "ER_WINDOW_ILLEGAL_ORDER_BY", Kind::INVALID_ARGUMENT, "a window cannot order by the number of a column; write its name")
        .prints(&[(MYSQL, "Window '{x}': ORDER BY or PARTITION BY uses legacy position indication which is not supported, use expression")]),
    row(3593, "ER_WINDOW_INVALID_WINDOW_FUNC_USE", Kind::INVALID_ARGUMENT, "a window function cannot stand there, as in WHERE; compute it in a subquery first")
        .prints(&[(MYSQL, "You cannot use the window function '{x}' in this context.'")]),
    row(3594, "ER_WINDOW_INVALID_WINDOW_FUNC_ALIAS_USE", Kind::INVALID_ARGUMENT, "the alias is that of a window function, which cannot be used there; wrap the query in another")
        .prints(&[(MYSQL, "You cannot use the alias '{x}' of an expression containing a window function in this context.'")]),
    row(3595, "ER_WINDOW_NESTED_WINDOW_FUNC_USE_IN_WINDOW_SPEC", Kind::INVALID_ARGUMENT, "a window function stands inside the definition of a window; compute it before")
        .prints(&[(MYSQL, "You cannot nest a window function in the specification of window '{x}'")]),
    row(3596, "ER_WINDOW_ROWS_INTERVAL_USE", Kind::INVALID_ARGUMENT, "ROWS counts rows and takes no INTERVAL; write RANGE")
        .prints(&[(MYSQL, "Window '{x}': INTERVAL can only be used with RANGE frames")]),
    row(3598, "ER_WINDOW_EXPLAIN_JSON", Kind::OK, "plans with windows are shown as JSON; write EXPLAIN FORMAT=JSON"),
    row(3599, "ER_WINDOW_FUNCTION_IGNORES_FRAME", Kind::OK, "the function looks at the whole partition and not at its frame; nothing to do"),
    row(3601, "ER_INVALID_NO_OF_ARGS", Kind::INVALID_ARGUMENT, "the function was given too many arguments; leave some out")
        .prints(&[(MYSQL, "Too many arguments for function {x}: {x}; maximum allowed is {x}")]),
    row(3602, "ER_FIELD_IN_GROUPING_NOT_GROUP_BY", Kind::INVALID_ARGUMENT, "GROUPING names a column that GROUP BY has not; correct it")
        .prints(&[(MYSQL, "Argument #{x} of GROUPING function is not in GROUP BY")]),
    row(3603, "ER_TOO_LONG_TABLESPACE_COMMENT", Kind::TOO_LARGE, "the comment of the tablespace is too long; shorten it")
        .prints(&[(MYSQL, "Comment for tablespace '{x}' is too long (max = {x})")]),
    row(3604, "ER_ENGINE_CANT_DROP_TABLE", Kind::INTERNAL, "the storage engine could not drop the table; see the log of the server")
        .prints(&[(MYSQL, "Storage engine can't drop table '{x}'")]),
    row(3605, "ER_ENGINE_CANT_DROP_MISSING_TABLE", Kind::NOT_FOUND, "the engine has no such table, and the dictionary has; run DROP TABLE IF EXISTS")
        .prints(&[(MYSQL, "Storage engine can't drop table '{x}' because it is missing. Use DROP TABLE IF EXISTS to remove it from data-dictionary")]),
    row(3606, "ER_TABLESPACE_DUP_FILENAME", Kind::ALREADY_EXISTS, "another tablespace has a file of this name; take another name")
        .prints(&[(MYSQL, "Duplicate file name for tablespace '{x}'")]),
    row(3607, "ER_DB_DROP_RMDIR2", Kind::IO, "the tables are dropped, and their folder cannot be deleted; see what still lies in it, then remove that by hand")
        .prints(&[(MYSQL, "Problem while dropping database. Can't remove database directory ({x}). Please remove it manually")]),
    row(3608, "ER_IMP_NO_FILES_MATCHED", Kind::NOT_FOUND, "no file fits the pattern for IMPORT TABLE; check the path, and whether it is below datadir")
        .prints(&[(MYSQL, "No SDI files matched the pattern '{x}'")]),
    row(3609, "ER_IMP_SCHEMA_DOES_NOT_EXIST", Kind::NOT_FOUND, "the file to import is of a database that is not here; create that first")
        .prints(&[(MYSQL, "Schema '{x}', referenced in SDI, does not exist")]),
    row(3610, "ER_IMP_TABLE_ALREADY_EXISTS", Kind::ALREADY_EXISTS, "a table of this name is here already; drop or rename it before the import")
        .prints(&[(MYSQL, "Table '{x}.{x}', referenced in SDI, already exists")]),
    row(3611, "ER_IMP_INCOMPATIBLE_MYSQLD_VERSION", Kind::FAILED_PRECONDITION, "the file to import is of another release of MySQL; load a dump")
        .prints(&[(MYSQL, "Imported mysqld_version ({x}) is not compatible with current ({x})")]),
    row(3612, "ER_IMP_INCOMPATIBLE_DD_VERSION", Kind::FAILED_PRECONDITION, "the file to import has another version of the dictionary; load a dump instead")
        .prints(&[(MYSQL, "Imported dd version ({x}) is not compatible with current ({x})")]),
    row(3613, "ER_IMP_INCOMPATIBLE_SDI_VERSION", Kind::FAILED_PRECONDITION, "the file to import has another version of its description; take a dump")
        .prints(&[(MYSQL, "Imported sdi version ({x}) is not compatible with current ({x})")]),
    row(3614, "ER_WARN_INVALID_HINT", Kind::OK, "a hint has too few or too many arguments; correct its list"),
    row(3615, "ER_VAR_DOES_NOT_EXIST", Kind::NOT_FOUND, "mysqld-auto.cnf has no such setting; nothing to do")
        .prints(&[(MYSQL, "Variable {x} does not exist in persisted config file")]),
    row(3616, "ER_LONGITUDE_OUT_OF_RANGE", Kind::OUT_OF_RANGE, "a longitude is out of its range; see whether longitude and latitude are exchanged")
        .prints(&[(MYSQL, "Longitude {x} is out of range in function {x}. It must be within ({x}, {x}]")]),
    row(3617, "ER_LATITUDE_OUT_OF_RANGE", Kind::OUT_OF_RANGE, "a latitude is out of its range; see whether latitude and longitude are exchanged: SRID 4326 has the latitude first")
        .prints(&[(MYSQL, "Latitude {x} is out of range in function {x}. It must be within [{x}, {x}]")]),
    row(3618, "ER_NOT_IMPLEMENTED_FOR_GEOGRAPHIC_SRS", Kind::UNSUPPORTED, "the function does not work on the globe; use SRID 0, or another function")
        .prints(&[(MYSQL, "{x}({x}) has not been implemented for geographic spatial reference systems")]),
    row(3619, "ER_ILLEGAL_PRIVILEGE_LEVEL", Kind::INVALID_ARGUMENT, "the right cannot be granted for one table; grant it on *.*")
        .prints(&[(MYSQL, "Illegal privilege level specified for {x}")]),
    row(3620, "ER_NO_SYSTEM_VIEW_ACCESS", Kind::PERMISSION_DENIED, "the view is for the server itself; use another one")
        .prints(&[(MYSQL, "Access to system view INFORMATION_SCHEMA.'{x}' is rejected")]),
    row(3621, "ER_COMPONENT_FILTER_FLABBERGASTED", Kind::OK, "a filter of the error log cannot be read; correct log_error_filter_rules"),
    row(3622, "ER_PART_EXPR_TOO_LONG", Kind::TOO_LARGE, "the expression for the partitions is too long; shorten it")
        .prints(&[(MYSQL, "Partitioning expression is too long")]),
    row(3623, "ER_UDF_DROP_DYNAMICALLY_REGISTERED", Kind::FAILED_PRECONDITION, "the function belongs to a component; uninstall that instead")
        .prints(&[(MYSQL, "DROP FUNCTION can't drop a dynamically registered user defined function")]),
    row(3624, "ER_UNABLE_TO_STORE_COLUMN_STATISTICS", Kind::INTERNAL, "the statistics of a column could not be stored; run ANALYZE TABLE again later").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Unable to store column statistics for column '{x}' in table '{x}'.'{x}'")]),
    row(3625, "ER_UNABLE_TO_UPDATE_COLUMN_STATISTICS", Kind::INTERNAL, "the histogram of a column could not be updated; see whether the server is read-only").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Unable to update column statistics for column '{x}' in table '{x}'.'{x}'")]),
    row(3626, "ER_UNABLE_TO_DROP_COLUMN_STATISTICS", Kind::INTERNAL, "the histogram of a column could not be removed; see whether the table has one").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Unable to remove column statistics for column '{x}' in table '{x}'.'{x}'")]),
    row(3627, "ER_UNABLE_TO_BUILD_HISTOGRAM", Kind::INTERNAL, "the histogram of a column could not be built; see the warnings").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Unable to build histogram statistics for column '{x}' in table '{x}'.'{x}'")]),
    row(3628, "ER_MANDATORY_ROLE", Kind::FAILED_PRECONDITION, "the role is mandatory; take it out of mandatory_roles first")
        .prints(&[(MYSQL, "The role {x} is a mandatory role and can't be revoked or dropped. The restriction can be lifted by excluding the role identifier from the global variable mandatory_roles")]),
    row(3629, "ER_MISSING_TABLESPACE_FILE", Kind::NOT_FOUND, "the tablespace has no file of this name; see information_schema.FILES")
        .prints(&[(MYSQL, "Tablespace '{x}' does not have a file named '{x}'")]),
    row(3630, "ER_PERSIST_ONLY_ACCESS_DENIED_ERROR", Kind::PERMISSION_DENIED, "the user may not store this setting; grant what the text names, such as SYSTEM_VARIABLES_ADMIN"),
    row(3631, "ER_CMD_NEED_SUPER", Kind::PERMISSION_DENIED, "the command needs SUPER; log in as one who has it")
        .prints(&[(MYSQL, "You need the SUPER privilege for command '{x}'")]),
    row(3632, "ER_PATH_IN_DATADIR", Kind::INVALID_ARGUMENT, "the path leads into datadir, where it may not; choose another")
        .prints(&[(MYSQL, "Path is within the current data directory '{x}'")]),
    row(3633, "ER_CLONE_DDL_IN_PROGRESS", Kind::BUSY, "a table is being altered, so the clone cannot begin; try again when that is done")
        .prints(&[(MYSQL, "Concurrent DDL is performed during clone operation. Please try again")]),
    row(3634, "ER_CLONE_TOO_MANY_CONCURRENT_CLONES", Kind::BUSY, "as many clones run as may; wait until one is done")
        .prints(&[(MYSQL, "Too many concurrent clone operations. Maximum allowed - {x}")]),
    row(3635, "ER_APPLIER_LOG_EVENT_VALIDATION_ERROR", Kind::FAILED_PRECONDITION, "a table of the transaction does not suit the group, mostly since it has no primary key; add one on the source")
        .prints(&[(MYSQL, "The table in transaction {x} does not comply with the requirements by an external plugin")]),
    row(3636, "ER_CTE_MAX_RECURSION_DEPTH", Kind::TOO_LARGE, "a recursive WITH went too deep; see whether it ends, or raise cte_max_recursion_depth")
        .prints(&[(MYSQL, "Recursive query aborted after {x} iterations. Try increasing @@cte_max_recursion_depth to a larger value")]),
    row(3637, "ER_NOT_HINT_UPDATABLE_VARIABLE", Kind::INVALID_ARGUMENT, "the setting cannot be changed by SET_VAR; use SET SESSION")
        .prints(&[(MYSQL, "Variable {x} cannot be set using SET_VAR hint")]),
    row(3638, "ER_CREDENTIALS_CONTRADICT_TO_HISTORY", Kind::INVALID_ARGUMENT, "the password was used before; take a new one")
        .prints(&[(MYSQL, "Cannot use these credentials for '{x}@{x}' because they contradict the password history policy")]),
    row(3639, "ER_WARNING_PASSWORD_HISTORY_CLAUSES_VOID", Kind::OK, "passwords of this user are kept elsewhere, so that their history does not count; nothing to do"),
    row(3640, "ER_CLIENT_DOES_NOT_SUPPORT", Kind::UNSUPPORTED, "the client cannot do what the statement asks of it; upgrade its library"),
    row(3641, "ER_I_S_SKIPPED_TABLESPACE", Kind::OK, "a tablespace is being changed and was left out; ask again later"),
    row(3642, "ER_TABLESPACE_ENGINE_MISMATCH", Kind::FAILED_PRECONDITION, "the tablespace is of another engine; leave ENGINE out")
        .prints(&[(MYSQL, "Engine '{x}' does not match stored engine '{x}' for tablespace '{x}'")]),
    row(3643, "ER_WRONG_SRID_FOR_COLUMN", Kind::INVALID_ARGUMENT, "the geometry has another SRID than its column; set it with ST_SRID, or ST_GeomFromText(..., 4326)")
        .prints(&[(MYSQL, "The SRID of the geometry does not match the SRID of the column '{x}'. The SRID of the geometry is {x}, but the SRID of the column is {x}. Consider changing the SRID of the geometry or the SRID property of the column")]),
    row(3644, "ER_CANNOT_ALTER_SRID_DUE_TO_INDEX", Kind::FAILED_PRECONDITION, "an index holds the SRID of the column; drop the SPATIAL index first")
        .prints(&[(MYSQL, "The SRID specification on the column '{x}' cannot be changed because there is a spatial index on the column. Please remove the spatial index before altering the SRID specification")]),
    row(3645, "ER_WARN_BINLOG_PARTIAL_UPDATES_DISABLED", Kind::OK, "changes of JSON are logged whole; nothing to do"),
    row(3646, "ER_WARN_BINLOG_V1_ROW_EVENTS_DISABLED", Kind::OK, "row events are written in the new form; nothing to do").retired(),
    row(3647, "ER_WARN_BINLOG_PARTIAL_UPDATES_SUGGESTS_PARTIAL_IMAGES", Kind::OK, "changes of JSON save less room than they could; set binlog_row_image = MINIMAL"),
    row(3648, "ER_COULD_NOT_APPLY_JSON_DIFF", Kind::CORRUPT, "the replica's JSON is not the one that its source changed; set the replica up again from a backup")
        .prints(&[(MYSQL, "Could not apply JSON diff in table {x}, column {x}")]),
    row(3649, "ER_CORRUPTED_JSON_DIFF", Kind::CORRUPT, "a change of JSON in the binary log is damaged; set up the replica again from a backup")
        .prints(&[(MYSQL, "Corrupted JSON diff for table {x}, column {x}")]),
    row(3650, "ER_RESOURCE_GROUP_EXISTS", Kind::ALREADY_EXISTS, "there is a resource group of this name already; go on with it"),
    row(3651, "ER_RESOURCE_GROUP_NOT_EXISTS", Kind::NOT_FOUND, "there is no resource group of this name; create it")
        .prints(&[(MYSQL, "Resource Group '{x}' does not exist")]),
    row(3652, "ER_INVALID_VCPU_ID", Kind::OUT_OF_RANGE, "the machine has no processor of this number; see how many it has"),
    row(3653, "ER_INVALID_VCPU_RANGE", Kind::OUT_OF_RANGE, "the range of processors is wrong; begin with the lower number"),
    row(3654, "ER_INVALID_THREAD_PRIORITY", Kind::OUT_OF_RANGE, "the priority is out of the range for this group; user groups take 0 to 19")
        .prints(&[(MYSQL, "Invalid thread priority value {x} for {x} resource group {x}. Allowed range is [{x}, {x}]")]),
    row(3655, "ER_DISALLOWED_OPERATION", Kind::UNSUPPORTED, "the resource group belongs to the system; create one of your own")
        .prints(&[(MYSQL, "{x} operation is disallowed on {x}")]),
    row(3656, "ER_RESOURCE_GROUP_BUSY", Kind::BUSY, "threads run in the resource group; wait, or drop it with FORCE"),
    row(3657, "ER_RESOURCE_GROUP_DISABLED", Kind::FAILED_PRECONDITION, "the resource group is disabled; enable it first"),
    row(3658, "ER_FEATURE_UNSUPPORTED", Kind::UNSUPPORTED, "resource groups do not work on this system; give mysqld CAP_SYS_NICE, or do without"),
    row(3659, "ER_ATTRIBUTE_IGNORED", Kind::OK, "a part of the resource group has no effect here; nothing to do"),
    row(3660, "ER_INVALID_THREAD_ID", Kind::NOT_FOUND, "there is no thread of this number; see performance_schema.threads"),
    row(3661, "ER_RESOURCE_GROUP_BIND_FAILED", Kind::FAILED_PRECONDITION, "the thread cannot go into the resource group; see the reason in the text")
        .prints(&[(MYSQL, "Unable to bind resource group {x} with thread id ({x}).({x})")]),
    row(3662, "ER_INVALID_USE_OF_FORCE_OPTION", Kind::INVALID_ARGUMENT, "FORCE goes with DISABLE alone; leave it out")
        .prints(&[(MYSQL, "Option FORCE invalid as DISABLE option is not specified")]),
    row(3663, "ER_GROUP_REPLICATION_COMMAND_FAILURE", Kind::INTERNAL, "START or STOP of the group replication failed; the text and the error log say why")
        .prints(&[(MYSQL, "The {x} command encountered a failure. {x}")]),
    row(3664, "ER_SDI_OPERATION_FAILED", Kind::INTERNAL, "the description of a table could not be written into its tablespace; see the log of the server")
        .prints(&[(MYSQL, "Failed to {x} SDI '{x}.{x}' in tablespace '{x}'")]),
    row(3665, "ER_MISSING_JSON_TABLE_VALUE", Kind::INVALID_ARGUMENT, "a column of JSON_TABLE finds no value; add NULL ON EMPTY")
        .prints(&[(MYSQL, "Missing value for JSON_TABLE column '{x}'")]),
    row(3666, "ER_WRONG_JSON_TABLE_VALUE", Kind::INVALID_ARGUMENT, "a plain column of JSON_TABLE finds an array or object; give it the type JSON")
        .prints(&[(MYSQL, "Can't store an array or an object in the scalar JSON_TABLE column '{x}'")]),
    row(3667, "ER_TF_MUST_HAVE_ALIAS", Kind::INVALID_ARGUMENT, "a table function has no alias; write AS t after it")
        .prints(&[(MYSQL, "Every table function must have an alias")]),
    row(3668, "ER_TF_FORBIDDEN_JOIN_TYPE", Kind::UNSUPPORTED, "LATERAL goes with INNER and LEFT JOIN; change the join")
        .prints(&[(MYSQL, "INNER or LEFT JOIN must be used for LATERAL references made by '{x}'")]),
    row(3669, "ER_JT_VALUE_OUT_OF_RANGE", Kind::OUT_OF_RANGE, "a value is out of the range of JSON_TABLE's column; take a larger type there")
        .prints(&[(MYSQL, "Value is out of range for JSON_TABLE's column '{x}'")]),
    row(3670, "ER_JT_MAX_NESTED_PATH", Kind::TOO_LARGE, "JSON_TABLE has too many NESTED PATH; split it")
        .prints(&[(MYSQL, "More than supported {x} NESTED PATHs were found in JSON_TABLE '{x}'")]),
    row(3671, "ER_PASSWORD_EXPIRATION_NOT_SUPPORTED_BY_AUTH_METHOD", Kind::UNSUPPORTED, "passwords of this kind of login do not expire; leave PASSWORD EXPIRE out")
        .prints(&[(MYSQL, "The selected authentication method {x} does not support password expiration")]),
    row(3672, "ER_INVALID_GEOJSON_CRS_NOT_TOP_LEVEL", Kind::INVALID_ARGUMENT, "crs stands inside the GeoJSON, and belongs at its top; move it")
        .prints(&[(MYSQL, "Invalid GeoJSON data provided to function {x}: Member 'crs' must be specified in the top level object")]),
    row(3673, "ER_BAD_NULL_ERROR_NOT_IGNORED", Kind::CONSTRAINT, "a column that needs a value would be NULL, and IGNORE does not help; send a value"),
    row(3674, "WARN_USELESS_SPATIAL_INDEX", Kind::OK, "the spatial index is not used, since its column has no SRID; ALTER the column to SRID 4326 or 0"),
    row(3675, "ER_DISK_FULL_NOWAIT", Kind::EXHAUSTED, "the disk of the server is full, and the file was not extended; free some").advice(Advice::FIX_CONFIG)
        .prints(&[(MYSQL, "Create table/tablespace '{x}' failed, as disk is full")]),
    row(3676, "ER_PARSE_ERROR_IN_DIGEST_FN", Kind::INVALID_ARGUMENT, "STATEMENT_DIGEST was given no statement; correct its SQL")
        .prints(&[(MYSQL, "Could not parse argument to digest function: \"{x}\"")]),
    row(3677, "ER_UNDISCLOSED_PARSE_ERROR_IN_DIGEST_FN", Kind::INVALID_ARGUMENT, "STATEMENT_DIGEST cannot read the statement; correct the SQL")
        .prints(&[(MYSQL, "Could not parse argument to digest function")]),
    row(3678, "ER_SCHEMA_DIR_EXISTS", Kind::ALREADY_EXISTS, "a folder of this database's name lies in datadir; see what is in it, and move it away")
        .prints(&[(MYSQL, "Schema directory '{x}' already exists. This must be resolved manually (e.g. by moving the schema directory to another location)")]),
    row(3679, "ER_SCHEMA_DIR_MISSING", Kind::NOT_FOUND, "the folder of the database is missing; restore it from a backup")
        .prints(&[(MYSQL, "Schema directory '{x}' does not exist")]),
    row(3680, "ER_SCHEMA_DIR_CREATE_FAILED", Kind::IO, "the server cannot create the folder of the database; see the errno: rights, room or a name that is too long").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Failed to create schema directory '{x}' (errno: {x})")]),
    row(3681, "ER_SCHEMA_DIR_UNKNOWN", Kind::FAILED_PRECONDITION, "datadir has a folder that is no database; see what is in it, then move it away")
        .prints(&[(MYSQL, "Schema '{x}' does not exist, but schema directory '{x}' was found. This must be resolved manually (e.g. by moving the schema directory to another location)")]),
    row(3682, "ER_ONLY_IMPLEMENTED_FOR_SRID_0_AND_4326", Kind::UNSUPPORTED, "the function works with SRID 0 and 4326 alone; convert the geometry")
        .prints(&[(MYSQL, "Function {x} is only defined for SRID 0 and SRID 4326")]),
    row(3683, "ER_BINLOG_EXPIRE_LOG_DAYS_AND_SECS_USED_TOGETHER", Kind::INVALID_ARGUMENT, "two settings say how long binary logs are kept; keep binlog_expire_logs_seconds").retired(),
    row(3684, "ER_REGEXP_BUFFER_OVERFLOW", Kind::TOO_LARGE, "the result of the regular expression is too long; search in less text")
        .prints(&[(MYSQL, "The result string is larger than the result buffer")]),
    row(3685, "ER_REGEXP_ILLEGAL_ARGUMENT", Kind::INVALID_ARGUMENT, "an argument of the regular expression is wrong; check its position and flags")
        .prints(&[(MYSQL, "Illegal argument to a regular expression")]),
    row(3686, "ER_REGEXP_INDEX_OUTOFBOUNDS_ERROR", Kind::OUT_OF_RANGE, "the search would begin after the end of the text; correct the position")
        .prints(&[(MYSQL, "Index out of bounds in regular expression search")]),
    row(3687, "ER_REGEXP_INTERNAL_ERROR", Kind::INTERNAL, "the library for regular expressions failed; make the expression simpler").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Internal error in the regular expression library")]),
    row(3688, "ER_REGEXP_RULE_SYNTAX", Kind::INVALID_ARGUMENT, "the regular expression cannot be read, and the text says where; escape \\ as \\\\, and * or ? at its beginning")
        .prints(&[(MYSQL, "Syntax error in regular expression on line {x}, character {x}")]),
    row(3689, "ER_REGEXP_BAD_ESCAPE_SEQUENCE", Kind::INVALID_ARGUMENT, "a \\ in the regular expression stands before a wrong character; write \\\\ for it")
        .prints(&[(MYSQL, "Unrecognized escape sequence in regular expression")]),
    row(3690, "ER_REGEXP_UNIMPLEMENTED", Kind::UNSUPPORTED, "the regular expression uses what this library has not; write it in another way")
        .prints(&[(MYSQL, "The regular expression contains a feature that is not implemented in this library version")]),
    row(3691, "ER_REGEXP_MISMATCHED_PAREN", Kind::INVALID_ARGUMENT, "the regular expression has one parenthesis too many; close or escape it")
        .prints(&[(MYSQL, "Mismatched parenthesis in regular expression")]),
    row(3692, "ER_REGEXP_BAD_INTERVAL", Kind::INVALID_ARGUMENT, "{min,max} in the regular expression is wrong; write {1,3}"),
    row(3693, "ER_REGEXP_MAX_LT_MIN", Kind::INVALID_ARGUMENT, "in {min,max} the first number is the larger; exchange them"),
    row(3694, "ER_REGEXP_INVALID_BACK_REF", Kind::INVALID_ARGUMENT, "\\1 in the regular expression names a group that is not there; correct its number")
        .prints(&[(MYSQL, "Invalid back-reference in regular expression")]),
    row(3695, "ER_REGEXP_LOOK_BEHIND_LIMIT", Kind::INVALID_ARGUMENT, "a look-behind may match a text without a limit; give it one")
        .prints(&[(MYSQL, "The look-behind assertion exceeds the limit in regular expression")]),
    row(3696, "ER_REGEXP_MISSING_CLOSE_BRACKET", Kind::INVALID_ARGUMENT, "a [ of the regular expression is not closed; add ], or escape it")
        .prints(&[(MYSQL, "The regular expression contains an unclosed bracket expression")]),
    row(3697, "ER_REGEXP_INVALID_RANGE", Kind::INVALID_ARGUMENT, "a range of the regular expression is wrong; escape its minus")
        .prints(&[(MYSQL, "The regular expression contains an [x-y] character range where x comes after y")]),
    row(3698, "ER_REGEXP_STACK_OVERFLOW", Kind::EXHAUSTED, "the regular expression needs more stack than regexp_stack_limit; make it simpler").advice(Advice::FIX_CONFIG)
        .prints(&[(MYSQL, "Overflow in the regular expression backtrack stack")]),
    row(3699, "ER_REGEXP_TIME_OUT", Kind::TIMEOUT, "the regular expression took too long; make it simpler, or raise regexp_time_limit").effect(Effect::NOT_APPLIED).advice(Advice::FIX_REQUEST)
        .prints(&[(MYSQL, "Timeout exceeded in regular expression match")]),
    row(3700, "ER_REGEXP_PATTERN_TOO_BIG", Kind::TOO_LARGE, "the regular expression is too long; shorten or split it")
        .prints(&[(MYSQL, "The regular expression pattern exceeds limits on size or complexity")]),
    row(3701, "ER_CANT_SET_ERROR_LOG_SERVICE", Kind::INVALID_ARGUMENT, "log_error_services has a wrong value; install the component first, and check the name")
        .prints(&[(MYSQL, "Value for {x} got confusing at or around \"{x}\". Syntax may be wrong, component may not be INSTALLed, or a component that does not support instances may be listed more than once")]),
    row(3702, "ER_EMPTY_PIPELINE_FOR_ERROR_LOG_SERVICE", Kind::OK, "the server would write no error log at all; give log_error_services a value"),
    row(3703, "ER_COMPONENT_FILTER_DIAGNOSTICS", Kind::OK, "a filter of the error log says something; see the text"),
    row(3704, "ER_NOT_IMPLEMENTED_FOR_CARTESIAN_SRS", Kind::UNSUPPORTED, "the function needs a place on the globe; use SRID 4326")
        .prints(&[(MYSQL, "{x}({x}) has not been implemented for Cartesian spatial reference systems")]),
    row(3705, "ER_NOT_IMPLEMENTED_FOR_PROJECTED_SRS", Kind::UNSUPPORTED, "the function does not work with projected maps; use SRID 4326 or 0")
        .prints(&[(MYSQL, "{x}({x}) has not been implemented for projected spatial reference systems")]),
    row(3706, "ER_NONPOSITIVE_RADIUS", Kind::OUT_OF_RANGE, "the radius must be over 0; correct that number")
        .prints(&[(MYSQL, "Invalid radius provided to function {x}: Radius must be greater than zero")]),
    row(3707, "ER_RESTART_SERVER_FAILED", Kind::UNSUPPORTED, "nobody would start the server again, so RESTART is refused; restart it with systemctl or by hand"),
    row(3708, "ER_SRS_MISSING_MANDATORY_ATTRIBUTE", Kind::INVALID_ARGUMENT, "the coordinate system lacks an attribute; add the one that the text names")
        .prints(&[(MYSQL, "Missing mandatory attribute {x}")]),
    row(3709, "ER_SRS_MULTIPLE_ATTRIBUTE_DEFINITIONS", Kind::INVALID_ARGUMENT, "the coordinate system has an attribute twice; keep one of the two")
        .prints(&[(MYSQL, "Multiple definitions of attribute {x}")]),
    row(3710, "ER_SRS_NAME_CANT_BE_EMPTY_OR_WHITESPACE", Kind::INVALID_ARGUMENT, "the name of the coordinate system is empty or has spaces at its ends; give it another")
        .prints(&[(MYSQL, "The spatial reference system name can't be an empty string or start or end with whitespace")]),
    row(3711, "ER_SRS_ORGANIZATION_CANT_BE_EMPTY_OR_WHITESPACE", Kind::INVALID_ARGUMENT, "the organization of the coordinate system is empty or has spaces at its ends; correct that")
        .prints(&[(MYSQL, "The organization name can't be an empty string or start or end with whitespace")]),
    row(3712, "ER_SRS_ID_ALREADY_EXISTS", Kind::ALREADY_EXISTS, "there is a coordinate system with this SRID already; take another number, or go on with it")
        .prints(&[(MYSQL, "There is already a spatial reference system with SRID {x}")]),
    row(3713, "ER_WARN_SRS_ID_ALREADY_EXISTS", Kind::OK, "the coordinate system was there already; nothing to do"),
    row(3714, "ER_CANT_MODIFY_SRID_0", Kind::UNSUPPORTED, "SRID 0 cannot be changed; use another number"),
    row(3715, "ER_WARN_RESERVED_SRID_RANGE", Kind::OK, "SRIDs of this range may change with an upgrade; take a number outside it"),
    row(3716, "ER_CANT_MODIFY_SRS_USED_BY_COLUMN", Kind::FAILED_PRECONDITION, "a column uses the coordinate system; ALTER that column first")
        .prints(&[(MYSQL, "Can't modify SRID {x}. There is at least one column depending on it")]),
    row(3717, "ER_SRS_INVALID_CHARACTER_IN_ATTRIBUTE", Kind::INVALID_ARGUMENT, "an attribute of the coordinate system has a wrong character; leave that out")
        .prints(&[(MYSQL, "Invalid character in attribute {x}")]),
    row(3718, "ER_SRS_ATTRIBUTE_STRING_TOO_LONG", Kind::TOO_LARGE, "an attribute of the coordinate system is too long; shorten the text")
        .prints(&[(MYSQL, "Attribute {x} is too long. The maximum length is {x} characters")]),
    row(3719, "ER_DEPRECATED_UTF8_ALIAS", Kind::OK, "utf8 means utf8mb3 today, and later utf8mb4; write utf8mb4"),
    row(3720, "ER_DEPRECATED_NATIONAL", Kind::OK, "NCHAR means utf8mb3 today; write CHARACTER SET utf8mb4"),
    row(3721, "ER_INVALID_DEFAULT_UTF8MB4_COLLATION", Kind::INVALID_ARGUMENT, "the default collation of utf8mb4 is one of two; take utf8mb4_0900_ai_ci or utf8mb4_general_ci")
        .prints(&[(MYSQL, "Invalid default collation {x}: utf8mb4_0900_ai_ci or utf8mb4_general_ci expected")]),
    row(3722, "ER_UNABLE_TO_COLLECT_LOG_STATUS", Kind::OK, "a column of SHOW STATUS could not be filled; see the reason in the text"),
    row(3723, "ER_RESERVED_TABLESPACE_NAME", Kind::PERMISSION_DENIED, "the tablespace is kept for the server; choose another one")
        .prints(&[(MYSQL, "The table '{x}' may not be created in the reserved tablespace '{x}'")]),
    row(3724, "ER_UNABLE_TO_SET_OPTION", Kind::FAILED_PRECONDITION, "the option cannot be set now; the text says when"),
    row(3725, "ER_REPLICA_POSSIBLY_DIVERGED_AFTER_DDL", Kind::INTERNAL, "source and replica may have ended a CREATE, ALTER or DROP in different ways; compare their tables").aliases(&["ER_SLAVE_POSSIBLY_DIVERGED_AFTER_DDL"])
        .prints(&[(MYSQL, "A commit for an atomic DDL statement was unsuccessful on the source and the replica. The replica supports atomic DDL statements but the source does not, so the action taken by the replica and source might differ. Check that their states have not diverged before proceeding")]),
    row(3726, "ER_SRS_NOT_GEOGRAPHIC", Kind::UNSUPPORTED, "the function needs geometries on the globe; use SRID 4326 for them")
        .prints(&[(MYSQL, "Function {x} is only defined for geographic spatial reference systems, but one of its arguments is in SRID {x}, which is not geographic")]),
    row(3727, "ER_POLYGON_TOO_LARGE", Kind::TOO_LARGE, "the polygon covers more than half of the globe; see whether its points run the wrong way round")
        .prints(&[(MYSQL, "Function {x} encountered a polygon that was too large. Polygons must cover less than half the planet")]),
    row(3728, "ER_SPATIAL_UNIQUE_INDEX", Kind::UNSUPPORTED, "a SPATIAL index is never unique; leave UNIQUE out")
        .prints(&[(MYSQL, "Spatial indexes can't be primary or unique indexes")]),
    row(3729, "ER_INDEX_TYPE_NOT_SUPPORTED_FOR_SPATIAL_INDEX", Kind::UNSUPPORTED, "a SPATIAL index has no BTREE or HASH; leave USING out")
        .prints(&[(MYSQL, "The index type {x} is not supported for spatial indexes")]),
    row(3730, "ER_FK_CANNOT_DROP_PARENT", Kind::FAILED_PRECONDITION, "a foreign key of another table points to this one, so it stays; drop that key first")
        .prints(&[(MYSQL, "Cannot drop table '{x}' referenced by a foreign key constraint '{x}' on table '{x}'")]),
    row(3731, "ER_GEOMETRY_PARAM_LONGITUDE_OUT_OF_RANGE", Kind::OUT_OF_RANGE, "a geometry has a longitude that is out of range; see whether its axes are exchanged")
        .prints(&[(MYSQL, "A parameter of function {x} contains a geometry with longitude {x}, which is out of range. It must be within ({x}, {x}]")]),
    row(3732, "ER_GEOMETRY_PARAM_LATITUDE_OUT_OF_RANGE", Kind::OUT_OF_RANGE, "a geometry has a latitude that is out of range; see whether its axes are exchanged: ST_SwapXY")
        .prints(&[(MYSQL, "A parameter of function {x} contains a geometry with latitude {x}, which is out of range. It must be within [{x}, {x}]")]),
    row(3733, "ER_FK_CANNOT_USE_VIRTUAL_COLUMN", Kind::UNSUPPORTED, "a foreign key cannot use a virtual column; make it STORED")
        .prints(&[(MYSQL, "Foreign key '{x}' uses virtual column '{x}' which is not supported")]),
    row(3734, "ER_FK_NO_COLUMN_PARENT", Kind::INVALID_ARGUMENT, "the foreign key points to a column that is not there; correct it")
        .prints(&[(MYSQL, "Failed to add the foreign key constraint. Missing column '{x}' for constraint '{x}' in the referenced table '{x}'")]),
    row(3735, "ER_CANT_SET_ERROR_SUPPRESSION_LIST", Kind::INVALID_ARGUMENT, "the list of what the error log leaves out has a wrong or too many entries; write numbers such as MY-010914")
        .prints(&[(MYSQL, "{x}: Could not add suppression rule for code \"{x}\". Rule-set may be full, or code may not correspond to an error-log message")]),
    row(3736, "ER_SRS_GEOGCS_INVALID_AXES", Kind::INVALID_ARGUMENT, "the axes of the coordinate system are wrong; one goes north or south, the other east or west")
        .prints(&[(MYSQL, "The spatial reference system definition for SRID {x} specifies invalid geographic axes '{x}' and '{x}'. One axis must be NORTH or SOUTH and the other must be EAST or WEST")]),
    row(3737, "ER_SRS_INVALID_SEMI_MAJOR_AXIS", Kind::OUT_OF_RANGE, "the long half axis must be over 0; correct the definition")
        .prints(&[(MYSQL, "The length of the semi-major axis must be a positive number")]),
    row(3738, "ER_SRS_INVALID_INVERSE_FLATTENING", Kind::OUT_OF_RANGE, "the inverse flattening is over 1, or 0 for a ball; correct that value")
        .prints(&[(MYSQL, "The inverse flattening must be larger than 1.0, or 0.0 if the ellipsoid is a sphere")]),
    row(3739, "ER_SRS_INVALID_ANGULAR_UNIT", Kind::OUT_OF_RANGE, "the unit of angles must be over 0; correct it")
        .prints(&[(MYSQL, "The angular unit conversion factor must be a positive number")]),
    row(3740, "ER_SRS_INVALID_PRIME_MERIDIAN", Kind::OUT_OF_RANGE, "the prime meridian is out of its range; take -180 to 180 degrees")
        .prints(&[(MYSQL, "The prime meridian must be within (-180, 180] degrees, specified in the SRS angular unit")]),
    row(3741, "ER_TRANSFORM_SOURCE_SRS_NOT_SUPPORTED", Kind::UNSUPPORTED, "geometries cannot be transformed from this SRID; take SRID 4326 in between")
        .prints(&[(MYSQL, "Transformation from SRID {x} is not supported")]),
    row(3742, "ER_TRANSFORM_TARGET_SRS_NOT_SUPPORTED", Kind::UNSUPPORTED, "geometries cannot be transformed into this SRID; choose another")
        .prints(&[(MYSQL, "Transformation to SRID {x} is not supported")]),
    row(3743, "ER_TRANSFORM_SOURCE_SRS_MISSING_TOWGS84", Kind::UNSUPPORTED, "the SRID to transform from lacks TOWGS84; add it to its definition")
        .prints(&[(MYSQL, "Transformation from SRID {x} is not supported. The spatial reference system has no TOWGS84 clause")]),
    row(3744, "ER_TRANSFORM_TARGET_SRS_MISSING_TOWGS84", Kind::UNSUPPORTED, "the SRID to transform into lacks TOWGS84; add that to the definition")
        .prints(&[(MYSQL, "Transformation to SRID {x} is not supported. The spatial reference system has no TOWGS84 clause")]),
    row(3745, "ER_TEMP_TABLE_PREVENTS_SWITCH_SESSION_BINLOG_FORMAT", Kind::FAILED_PRECONDITION, "the session has temporary tables, so the format of its log stays; drop them first")
        .prints(&[(MYSQL, "Changing @@session.binlog_format is disallowed when the session has open temporary table(s). You could wait until these temporary table(s) are dropped and try again")]),
    row(3746, "ER_TEMP_TABLE_PREVENTS_SWITCH_GLOBAL_BINLOG_FORMAT", Kind::FAILED_PRECONDITION, "replicas have temporary tables, so the format of the log stays; wait until Replica_open_temp_tables is 0")
        .prints(&[(MYSQL, "Changing @@global.binlog_format or @@persist.binlog_format is disallowed when any replication channel has open temporary table(s). You could wait until Replica_open_temp_tables = 0 and try again")]),
    row(3747, "ER_RUNNING_APPLIER_PREVENTS_SWITCH_GLOBAL_BINLOG_FORMAT", Kind::FAILED_PRECONDITION, "the replica applies its log, so the format stays; send STOP REPLICA SQL_THREAD before")
        .prints(&[(MYSQL, "Changing @@global.binlog_format or @@persist.binlog_format is disallowed when any replication channel applier thread is running. You could execute STOP REPLICA SQL_THREAD and try again")]),
    row(3748, "ER_CLIENT_GTID_UNSAFE_CREATE_DROP_TEMP_TABLE_IN_TRX_IN_SBR", Kind::FAILED_PRECONDITION, "temporary tables may not be made inside a transaction here; make them before BEGIN, or set binlog_format = ROW")
        .prints(&[(MYSQL, "Statement violates GTID consistency: CREATE TEMPORARY TABLE and DROP TEMPORARY TABLE are not allowed inside a transaction or inside a procedure in a transactional context when @@session.binlog_format=STATEMENT")]),
    row(3749, "ER_XA_CANT_CREATE_MDL_BACKUP", Kind::INTERNAL, "a prepared XA transaction lost its locks when its client left; see XA RECOVER, then commit or roll it back").retired(),
    row(3750, "ER_TABLE_WITHOUT_PK", Kind::FAILED_PRECONDITION, "a table without a primary key is forbidden here; add one, or set sql_require_primary_key = OFF")
        .prints(&[(MYSQL, "Unable to create or change a table without a primary key, when the system variable 'sql_require_primary_key' is set. Add a primary key to the table or unset this variable to avoid this message. Note that tables without a primary key can cause performance problems in row-based replication, so please consult your DBA before changing this setting")]),
    row(3751, "ER_WARN_DATA_TRUNCATED_FUNCTIONAL_INDEX", Kind::OK, "a value was cut for a functional index; take a longer type in the index"),
    row(3752, "ER_WARN_DATA_OUT_OF_RANGE_FUNCTIONAL_INDEX", Kind::OUT_OF_RANGE, "a value does not fit its functional index; correct it, or the type in the index")
        .prints(&[(MYSQL, "Value is out of range for functional index '{x}' at row {x}")]),
    row(3753, "ER_FUNCTIONAL_INDEX_ON_JSON_OR_GEOMETRY_FUNCTION", Kind::UNSUPPORTED, "an index cannot be on an expression that gives JSON or a geometry; CAST it, or use JSON_UNQUOTE")
        .prints(&[(MYSQL, "Cannot create a functional index on a function that returns a JSON or GEOMETRY value")]),
    row(3754, "ER_FUNCTIONAL_INDEX_REF_AUTO_INCREMENT", Kind::UNSUPPORTED, "a functional index cannot use a column with AUTO_INCREMENT; take a plain index")
        .prints(&[(MYSQL, "Functional index '{x}' cannot refer to an auto-increment column")]),
    row(3755, "ER_CANNOT_DROP_COLUMN_FUNCTIONAL_INDEX", Kind::FAILED_PRECONDITION, "a functional index needs the column; drop the index first")
        .prints(&[(MYSQL, "Cannot drop column '{x}' because it is used by a functional index. In order to drop the column, you must remove the functional index")]),
    row(3756, "ER_FUNCTIONAL_INDEX_PRIMARY_KEY", Kind::UNSUPPORTED, "a primary key cannot be an expression; add a stored generated column")
        .prints(&[(MYSQL, "The primary key cannot be a functional index")]),
    row(3757, "ER_FUNCTIONAL_INDEX_ON_LOB", Kind::UNSUPPORTED, "the expression of the index gives a TEXT or BLOB; CAST it AS CHAR(64)")
        .prints(&[(MYSQL, "Cannot create a functional index on an expression that returns a BLOB or TEXT. Please consider using CAST")]),
    row(3758, "ER_FUNCTIONAL_INDEX_FUNCTION_IS_NOT_ALLOWED", Kind::INVALID_ARGUMENT, "the expression of the index uses a function that it may not; take one that always gives the same")
        .prints(&[(MYSQL, "Expression of functional index '{x}' contains a disallowed function")]),
    row(3759, "ER_FULLTEXT_FUNCTIONAL_INDEX", Kind::UNSUPPORTED, "a FULLTEXT index cannot be on an expression; add a stored generated column for it")
        .prints(&[(MYSQL, "Fulltext functional index is not supported")]),
    row(3760, "ER_SPATIAL_FUNCTIONAL_INDEX", Kind::UNSUPPORTED, "a SPATIAL index cannot be on an expression; store the geometry in a column")
        .prints(&[(MYSQL, "Spatial functional index is not supported")]),
    row(3761, "ER_WRONG_KEY_COLUMN_FUNCTIONAL_INDEX", Kind::UNSUPPORTED, "the storage engine cannot index this expression; take InnoDB")
        .prints(&[(MYSQL, "The used storage engine cannot index the expression '{x}'")]),
    row(3762, "ER_FUNCTIONAL_INDEX_ON_FIELD", Kind::INVALID_ARGUMENT, "the expression of the index is a plain column; leave the inner parentheses out")
        .prints(&[(MYSQL, "Functional index on a column is not supported. Consider using a regular index instead")]),
    row(3763, "ER_GENERATED_COLUMN_NAMED_FUNCTION_IS_NOT_ALLOWED", Kind::INVALID_ARGUMENT, "a generated column uses the function that the text names, and may not; take a trigger, or compute it in your query")
        .prints(&[(MYSQL, "Expression of generated column '{x}' contains a disallowed function: {x}")]),
    row(3764, "ER_GENERATED_COLUMN_ROW_VALUE", Kind::INVALID_ARGUMENT, "a generated column gives several values at once; return one")
        .prints(&[(MYSQL, "Expression of generated column '{x}' cannot refer to a row value")]),
    row(3765, "ER_GENERATED_COLUMN_VARIABLES", Kind::INVALID_ARGUMENT, "a generated column uses a variable; write the value itself")
        .prints(&[(MYSQL, "Expression of generated column '{x}' cannot refer user or system variables")]),
    row(3766, "ER_DEPENDENT_BY_DEFAULT_GENERATED_VALUE", Kind::FAILED_PRECONDITION, "the default of another column needs this one; change that default first")
        .prints(&[(MYSQL, "Column '{x}' of table '{x}' has a default value expression dependency and cannot be dropped or renamed")]),
    row(3767, "ER_DEFAULT_VAL_GENERATED_NON_PRIOR", Kind::INVALID_ARGUMENT, "the default of a column uses one that stands after it; change the order of the two")
        .prints(&[(MYSQL, "Default value expression of column '{x}' cannot refer to a column defined after it if that column is a generated column or has an expression as default value")]),
    row(3768, "ER_DEFAULT_VAL_GENERATED_REF_AUTO_INC", Kind::INVALID_ARGUMENT, "the default of a column cannot use one with AUTO_INCREMENT; choose another")
        .prints(&[(MYSQL, "Default value expression of column '{x}' cannot refer to an auto-increment column")]),
    row(3769, "ER_DEFAULT_VAL_GENERATED_FUNCTION_IS_NOT_ALLOWED", Kind::INVALID_ARGUMENT, "the default of a column uses a function that it may not; set it in the program or a trigger")
        .prints(&[(MYSQL, "Default value expression of column '{x}' contains a disallowed function")]),
    row(3770, "ER_DEFAULT_VAL_GENERATED_NAMED_FUNCTION_IS_NOT_ALLOWED", Kind::INVALID_ARGUMENT, "the default of a column uses the function that the text names, and may not; set the value in the program or a trigger")
        .prints(&[(MYSQL, "Default value expression of column '{x}' contains a disallowed function: {x}")]),
    row(3771, "ER_DEFAULT_VAL_GENERATED_ROW_VALUE", Kind::INVALID_ARGUMENT, "the default of a column gives several values; return one of them")
        .prints(&[(MYSQL, "Default value expression of column '{x}' cannot refer to a row value")]),
    row(3772, "ER_DEFAULT_VAL_GENERATED_VARIABLES", Kind::INVALID_ARGUMENT, "the default of a column uses a variable; write that value itself")
        .prints(&[(MYSQL, "Default value expression of column '{x}' cannot refer user or system variables")]),
    row(3773, "ER_DEFAULT_AS_VAL_GENERATED", Kind::INVALID_ARGUMENT, "DEFAULT() of a column whose default is computed is not known; write the expression")
        .prints(&[(MYSQL, "DEFAULT function cannot be used with default value expressions")]),
    row(3774, "ER_UNSUPPORTED_ACTION_ON_DEFAULT_VAL_GENERATED", Kind::UNSUPPORTED, "a default that is computed cannot do that; take a plain value")
        .prints(&[(MYSQL, "'{x}' is not supported for default value expressions")]),
    row(3775, "ER_GTID_UNSAFE_ALTER_ADD_COL_WITH_DEFAULT_EXPRESSION", Kind::FAILED_PRECONDITION, "a new column with a computed default cannot be replicated by GTIDs; add it with a plain default, then change that")
        .prints(&[(MYSQL, "Statement violates GTID consistency: ALTER TABLE ... ADD COLUMN .. with expression as DEFAULT")]),
    row(3776, "ER_FK_CANNOT_CHANGE_ENGINE", Kind::FAILED_PRECONDITION, "a foreign key holds the table's engine; drop the key first")
        .prints(&[(MYSQL, "Cannot change table's storage engine because the table participates in a foreign key constraint")]),
    row(3777, "ER_WARN_DEPRECATED_USER_SET_EXPR", Kind::OK, "variables will no longer be set inside a SELECT; use SET, or SELECT INTO"),
    row(3778, "ER_WARN_DEPRECATED_UTF8MB3_COLLATION", Kind::OK, "the collation is one of utf8mb3, which will go; use one of utf8mb4"),
    row(3779, "ER_WARN_DEPRECATED_NESTED_COMMENT_SYNTAX", Kind::OK, "comments inside comments will go; remove the inner one"),
    row(3780, "ER_FK_INCOMPATIBLE_COLUMNS", Kind::INVALID_ARGUMENT, "the column of the foreign key is of another type than its parent's; make them equal, sign and collation too")
        .prints(&[(MYSQL, "Referencing column '{x}' and referenced column '{x}' in foreign key constraint '{x}' are incompatible")]),
    row(3781, "ER_GR_HOLD_WAIT_TIMEOUT", Kind::TIMEOUT, "the new primary of the group still applies the old one's log, and the statement did not run; wait").effect(Effect::NOT_APPLIED).lost(Lost::TRANSACTION)
        .prints(&[(MYSQL, "Timeout exceeded for held statement while new Group Replication primary member is applying backlog")]),
    row(3782, "ER_GR_HOLD_KILLED", Kind::CANCELLED, "the statement was ended while it waited for the new primary of the group, and did not run; send it again").lost(Lost::TRANSACTION)
        .effect(Effect::NOT_APPLIED).advice(Advice::BACKOFF)
        .prints(&[(MYSQL, "Held statement aborted because Group Replication plugin got shut down or thread was killed while new primary member was applying backlog")]),
    row(3783, "ER_GR_HOLD_MEMBER_STATUS_ERROR", Kind::UNAVAILABLE, "the member fell out of its group while the statement waited, which did not run; run the transaction on another member")
        .advice(Advice::REFRESH).lost(Lost::TRANSACTION)
        .prints(&[(MYSQL, "Held statement was aborted due to member being in error state, while backlog is being applied during Group Replication primary election")]),
    row(3784, "ER_RPL_ENCRYPTION_FAILED_TO_FETCH_KEY", Kind::INTERNAL, "the key of the binary log cannot be fetched; load the keyring").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Failed to fetch key from keyring, please check if keyring is loaded")]),
    row(3785, "ER_RPL_ENCRYPTION_KEY_NOT_FOUND", Kind::NOT_FOUND, "the keyring has no key for this binary log; load the keyring that wrote it")
        .prints(&[(MYSQL, "Can't find key from keyring, please check in the server log if a keyring is loaded and initialized successfully")]),
    row(3786, "ER_RPL_ENCRYPTION_KEYRING_INVALID_KEY", Kind::CORRUPT, "the key of the binary log is damaged in the keyring; restore that keyring")
        .prints(&[(MYSQL, "Fetched an invalid key from keyring")]),
    row(3787, "ER_RPL_ENCRYPTION_HEADER_ERROR", Kind::CORRUPT, "the head of an encrypted binary log cannot be read; the text says why")
        .prints(&[(MYSQL, "Error reading a replication log encryption header: {x}")]),
    row(3788, "ER_RPL_ENCRYPTION_FAILED_TO_ROTATE_LOGS", Kind::INTERNAL, "the encryption was switched, and some logs were not changed; run FLUSH BINARY LOGS")
        .prints(&[(MYSQL, "Failed to rotate some logs after changing binlog encryption settings. Please fix the problem and rotate the logs manually")]),
    row(3789, "ER_RPL_ENCRYPTION_KEY_EXISTS_UNEXPECTED", Kind::ALREADY_EXISTS, "the keyring has a key of this name that should not be there; see the log of the server"),
    row(3790, "ER_RPL_ENCRYPTION_FAILED_TO_GENERATE_KEY", Kind::INTERNAL, "no key for the binary log could be made; see whether the keyring is loaded").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Failed to generate key, please check if keyring is loaded")]),
    row(3791, "ER_RPL_ENCRYPTION_FAILED_TO_STORE_KEY", Kind::INTERNAL, "the key of the binary log could not be stored; see whether the keyring may be written").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Failed to store key, please check if keyring is loaded")]),
    row(3792, "ER_RPL_ENCRYPTION_FAILED_TO_REMOVE_KEY", Kind::INTERNAL, "an old key of the binary log could not be removed; see whether the keyring is there").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Failed to remove key, please check if keyring is loaded")]),
    row(3793, "ER_RPL_ENCRYPTION_UNABLE_TO_CHANGE_OPTION", Kind::INTERNAL, "binlog_encryption could not be switched; see the reason in the text, mostly the keyring").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Failed to change binlog_encryption value. {x}")]),
    row(3794, "ER_RPL_ENCRYPTION_MASTER_KEY_RECOVERY_FAILED", Kind::INTERNAL, "the master key of the binary log cannot be found again; load the keyring, then restart").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Unable to recover binlog encryption master key, please check if keyring is loaded")]),
    row(3795, "ER_SLOW_LOG_MODE_IGNORED_WHEN_NOT_LOGGING_TO_FILE", Kind::OK, "the slow log goes to a table, where the format has no effect; nothing to do"),
    row(3796, "ER_GRP_TRX_CONSISTENCY_NOT_ALLOWED", Kind::UNAVAILABLE, "the member is not ONLINE, so it cannot promise to read what the group has stored; run the transaction on a member that is")
        .advice(Advice::REFRESH).lost(Lost::TRANSACTION)
        .prints(&[(MYSQL, "The option group_replication_consistency cannot be used on the current member state")]),
    row(3797, "ER_GRP_TRX_CONSISTENCY_BEFORE", Kind::UNAVAILABLE, "the member could not wait for the transactions before, and ran nothing; send ROLLBACK, then run it again").lost(Lost::TRANSACTION)
        .prints(&[(MYSQL, "Error while waiting for group transactions commit on group_replication_consistency= 'BEFORE'")]),
    row(3798, "ER_GRP_TRX_CONSISTENCY_AFTER_ON_TRX_BEGIN", Kind::UNAVAILABLE, "the member could not wait for an earlier transaction of the group, and ran nothing; send ROLLBACK, then run it again")
        .lost(Lost::TRANSACTION)
        .prints(&[(MYSQL, "Error while waiting for transactions with group_replication_consistency= 'AFTER' to commit")]),
    row(3799, "ER_GRP_TRX_CONSISTENCY_BEGIN_NOT_ALLOWED", Kind::UNAVAILABLE, "the member leaves its group and begins no transaction; run it on another member").advice(Advice::REFRESH).lost(Lost::TRANSACTION)
        .prints(&[(MYSQL, "The Group Replication plugin is stopping, therefore new transactions are not allowed to start")]),
    row(3800, "ER_FUNCTIONAL_INDEX_ROW_VALUE_IS_NOT_ALLOWED", Kind::INVALID_ARGUMENT, "the expression of an index gives several values; give one")
        .prints(&[(MYSQL, "Expression of functional index '{x}' cannot refer to a row value")]),
    row(3801, "ER_RPL_ENCRYPTION_FAILED_TO_ENCRYPT", Kind::IO, "the binary log could not be encrypted; see disk and keyring")
        .prints(&[(MYSQL, "Failed to encrypt content to write into binlog file: {x}")]),
    row(3802, "ER_PAGE_TRACKING_NOT_STARTED", Kind::FAILED_PRECONDITION, "pages are not tracked; run mysqlbackup_page_track_set(true) first")
        .prints(&[(MYSQL, "Page Tracking is not started yet")]),
    row(3803, "ER_PAGE_TRACKING_RANGE_NOT_TRACKED", Kind::OUT_OF_RANGE, "pages were not tracked so long ago; make a full backup")
        .prints(&[(MYSQL, "Tracking was not enabled for the LSN range specified")]),
    row(3804, "ER_PAGE_TRACKING_CANNOT_PURGE", Kind::BUSY, "a clone runs, so nothing is purged; wait until it is done")
        .prints(&[(MYSQL, "Cannot purge data when concurrent clone is in progress. Try later")]),
    row(3805, "ER_RPL_ENCRYPTION_CANNOT_ROTATE_BINLOG_MASTER_KEY", Kind::FAILED_PRECONDITION, "binlog_encryption is off, so there is no key to change; switch it on")
        .prints(&[(MYSQL, "Cannot rotate binary log master key when 'binlog-encryption' is off")]),
    row(3806, "ER_BINLOG_MASTER_KEY_RECOVERY_OUT_OF_COMBINATION", Kind::CORRUPT, "the numbers of the binary log's keys contradict each other; restore the keyring")
        .prints(&[(MYSQL, "Unable to recover binary log master key, the combination of new_master_key_seqno={x}, master_key_seqno={x} and old_master_key_seqno={x} are wrong")]),
    row(3807, "ER_BINLOG_MASTER_KEY_ROTATION_FAIL_TO_OPERATE_KEY", Kind::INTERNAL, "the keyring refused the new key of the binary log, and the old one stays; see whether it is loaded").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Failed to operate binary log master key on keyring, please check if keyring is loaded. The statement had no effect: the old binary log master key is still in use, the keyring, binary and relay log files are unchanged, and the server could not start using a new binary log master key for encrypting new binary and relay log files")]),
    row(3808, "ER_BINLOG_MASTER_KEY_ROTATION_FAIL_TO_ROTATE_LOGS", Kind::INTERNAL, "the new key is in use, and some logs still have the old one; run FLUSH BINARY LOGS, and keep both keys")
        .prints(&[(MYSQL, "Failed to rotate one or more binary or relay log files. A new binary log master key was generated and will be used to encrypt new binary and relay log files. There may still exist binary or relay log files using the previous binary log master key")]),
    row(3809, "ER_BINLOG_MASTER_KEY_ROTATION_FAIL_TO_REENCRYPT_LOG", Kind::INTERNAL, "the new key is in use, and an old log could not be encrypted with it; keep the old key until that log is purged")
        .prints(&[(MYSQL, "{x}. A new binary log master key was generated and will be used to encrypt new binary and relay log files. There may still exist binary or relay log files using the previous binary log master key")]),
    row(3810, "ER_BINLOG_MASTER_KEY_ROTATION_FAIL_TO_CLEANUP_UNUSED_KEYS", Kind::INTERNAL, "the key was changed, and old keys are left over in the keyring; nothing to do: the next change removes them").effect(Effect::APPLIED)
        .prints(&[(MYSQL, "Failed to remove unused binary log encryption keys from the keyring, please check if keyring is loaded. The unused binary log encryption keys may still exist in the keyring, and they will be removed upon server restart or next 'ALTER INSTANCE ROTATE BINLOG MASTER KEY' execution")]),
    row(3811, "ER_BINLOG_MASTER_KEY_ROTATION_FAIL_TO_CLEANUP_AUX_KEY", Kind::INTERNAL, "the key was changed, and a helper key is left over; nothing to do: the next change or restart removes it").effect(Effect::APPLIED)
        .prints(&[(MYSQL, "Failed to remove auxiliary binary log encryption key from keyring, please check if keyring is loaded. The cleanup of the binary log master key rotation process did not finish as expected and the cleanup will take place upon server restart or next 'ALTER INSTANCE ROTATE BINLOG MASTER KEY' execution")]),
    row(3812, "ER_NON_BOOLEAN_EXPR_FOR_CHECK_CONSTRAINT", Kind::INVALID_ARGUMENT, "a CHECK must be true or false; compare something in it")
        .prints(&[(MYSQL, "An expression of non-boolean type specified to a check constraint '{x}'")]),
    row(3813, "ER_COLUMN_CHECK_CONSTRAINT_REFERENCES_OTHER_COLUMN", Kind::INVALID_ARGUMENT, "a CHECK of one column names another; write it as a constraint of the table")
        .prints(&[(MYSQL, "Column check constraint '{x}' references other column")]),
    row(3814, "ER_CHECK_CONSTRAINT_NAMED_FUNCTION_IS_NOT_ALLOWED", Kind::INVALID_ARGUMENT, "a CHECK uses the function that the text names, and may not; use a trigger")
        .prints(&[(MYSQL, "An expression of a check constraint '{x}' contains disallowed function: {x}")]),
    row(3815, "ER_CHECK_CONSTRAINT_FUNCTION_IS_NOT_ALLOWED", Kind::INVALID_ARGUMENT, "a CHECK uses a function that it may not, such as NOW; do it in a trigger")
        .prints(&[(MYSQL, "An expression of a check constraint '{x}' contains disallowed function")]),
    row(3816, "ER_CHECK_CONSTRAINT_VARIABLES", Kind::INVALID_ARGUMENT, "a CHECK uses a variable; write a constant there")
        .prints(&[(MYSQL, "An expression of a check constraint '{x}' cannot refer to a user or system variable")]),
    row(3817, "ER_CHECK_CONSTRAINT_ROW_VALUE", Kind::INVALID_ARGUMENT, "a CHECK gives several values; compare one")
        .prints(&[(MYSQL, "Check constraint '{x}' cannot refer to a row value")]),
    row(3818, "ER_CHECK_CONSTRAINT_REFERS_AUTO_INCREMENT_COLUMN", Kind::INVALID_ARGUMENT, "a CHECK cannot use a column with AUTO_INCREMENT; leave that column out")
        .prints(&[(MYSQL, "Check constraint '{x}' cannot refer to an auto-increment column")]),
    row(3819, "ER_CHECK_CONSTRAINT_VIOLATED", Kind::CONSTRAINT, "a row breaks a CHECK, and the text names it; correct the row")
        .prints(&[(MYSQL, "Check constraint '{x}' is violated")]),
    row(3820, "ER_CHECK_CONSTRAINT_REFERS_UNKNOWN_COLUMN", Kind::INVALID_ARGUMENT, "a CHECK names a column that the table has not; correct its spelling")
        .prints(&[(MYSQL, "Check constraint '{x}' refers to non-existing column '{x}'")]),
    row(3821, "ER_CHECK_CONSTRAINT_NOT_FOUND", Kind::NOT_FOUND, "the table has no CHECK of this name; go on without")
        .prints(&[(MYSQL, "Check constraint '{x}' is not found in the table")]),
    row(3822, "ER_CHECK_CONSTRAINT_DUP_NAME", Kind::ALREADY_EXISTS, "a CHECK of this database has this name already; take another")
        .prints(&[(MYSQL, "Duplicate check constraint name '{x}'")]),
    row(3823, "ER_CHECK_CONSTRAINT_CLAUSE_USING_FK_REFER_ACTION_COLUMN", Kind::INVALID_ARGUMENT, "a foreign key changes the column by itself, so no CHECK can use it; leave CASCADE or SET NULL out")
        .prints(&[(MYSQL, "Column '{x}' cannot be used in a check constraint '{x}': needed in a foreign key constraint '{x}' referential action")]),
    row(3824, "WARN_UNENCRYPTED_TABLE_IN_ENCRYPTED_DB", Kind::OK, "the table is not encrypted, and its database is by default; add ENCRYPTION='Y' if it should be"),
    row(3825, "ER_INVALID_ENCRYPTION_REQUEST", Kind::INVALID_ARGUMENT, "table and tablespace must both be encrypted, or neither; make ENCRYPTION equal")
        .prints(&[(MYSQL, "Request to create {x} table while using an {x} tablespace")]),
    row(3826, "ER_CANNOT_SET_TABLE_ENCRYPTION", Kind::PERMISSION_DENIED, "only who has TABLE_ENCRYPTION_ADMIN may depart from the database's encryption; leave ENCRYPTION out")
        .prints(&[(MYSQL, "Table encryption differ from its database default encryption, and user doesn't have enough privilege")]),
    row(3827, "ER_CANNOT_SET_DATABASE_ENCRYPTION", Kind::PERMISSION_DENIED, "only who has TABLE_ENCRYPTION_ADMIN may depart from default_table_encryption; leave it out for the database")
        .prints(&[(MYSQL, "Database default encryption differ from 'default_table_encryption' setting, and user doesn't have enough privilege")]),
    row(3828, "ER_CANNOT_SET_TABLESPACE_ENCRYPTION", Kind::PERMISSION_DENIED, "only who has TABLE_ENCRYPTION_ADMIN may give a tablespace another encryption; ask for it")
        .prints(&[(MYSQL, "Tablespace encryption differ from 'default_table_encryption' setting, and user doesn't have enough privilege")]),
    row(3829, "ER_TABLESPACE_CANNOT_BE_ENCRYPTED", Kind::PERMISSION_DENIED, "a database with tables in this tablespace is not encrypted; ask for TABLE_ENCRYPTION_ADMIN")
        .prints(&[(MYSQL, "This tablespace can't be encrypted, because one of table's schema has default encryption OFF and user doesn't have enough privilege")]),
    row(3830, "ER_TABLESPACE_CANNOT_BE_DECRYPTED", Kind::PERMISSION_DENIED, "a database with tables in this tablespace is encrypted; ask for TABLE_ENCRYPTION_ADMIN first")
        .prints(&[(MYSQL, "This tablespace can't be decrypted, because one of table's schema has default encryption ON and user doesn't have enough privilege")]),
    row(3831, "ER_TABLESPACE_TYPE_UNKNOWN", Kind::NOT_FOUND, "the type of the tablespace is not known; correct its name")
        .prints(&[(MYSQL, "Cannot determine the type of the tablespace named '{x}'")]),
    row(3832, "ER_TARGET_TABLESPACE_UNENCRYPTED", Kind::FAILED_PRECONDITION, "the table is encrypted, and would move to a tablespace that is not; choose an encrypted one")
        .prints(&[(MYSQL, "Source tablespace is encrypted but target tablespace is not")]),
    row(3833, "ER_CANNOT_USE_ENCRYPTION_CLAUSE", Kind::INVALID_ARGUMENT, "this tablespace takes no ENCRYPTION; leave the clause out")
        .prints(&[(MYSQL, "ENCRYPTION clause is not valid for {x} tablespace")]),
    row(3834, "ER_INVALID_MULTIPLE_CLAUSES", Kind::INVALID_ARGUMENT, "a clause stands several times; keep one of them"),
    row(3835, "ER_UNSUPPORTED_USE_OF_GRANT_AS", Kind::UNSUPPORTED, "GRANT ... AS works for rights on *.* alone; leave AS out")
        .prints(&[(MYSQL, "GRANT ... AS is currently supported only for global privileges")]),
    row(3836, "ER_UKNOWN_AUTH_ID_OR_ACCESS_DENIED_FOR_GRANT_AS", Kind::PERMISSION_DENIED, "a role after AS is wrong, or yours to grant it is missing; correct the roles, or ask for the right")
        .prints(&[(MYSQL, "Either some of the authorization IDs in the AS clause are invalid or the current user lacks privileges to execute the statement")]),
    row(3837, "ER_DEPENDENT_BY_FUNCTIONAL_INDEX", Kind::FAILED_PRECONDITION, "a functional index needs this column, so it stays; drop that index before")
        .prints(&[(MYSQL, "Column '{x}' has a functional index dependency and cannot be dropped or renamed")]),
    row(3838, "ER_PLUGIN_NOT_EARLY", Kind::INVALID_ARGUMENT, "the plugin is not one that is loaded early; use --plugin-load-add")
        .prints(&[(MYSQL, "Plugin '{x}' is not to be used as an \"early\" plugin. Don't add it to --early-plugin-load, keyring migration etc")]),
    row(3839, "ER_INNODB_REDO_LOG_ARCHIVE_START_SUBDIR_PATH", Kind::INVALID_ARGUMENT, "subdir is the name of one folder, and no path; leave the slashes out")
        .prints(&[(MYSQL, "Redo log archiving start prohibits path name in 'subdir' argument")]),
    row(3840, "ER_INNODB_REDO_LOG_ARCHIVE_START_TIMEOUT", Kind::TIMEOUT, "the archive of the redo log did not begin in time; see whether the folder can be written, then start it again").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Redo log archiving start timed out")]),
    row(3841, "ER_INNODB_REDO_LOG_ARCHIVE_DIRS_INVALID", Kind::FAILED_PRECONDITION, "the redo log has no folder for its archive; set innodb_redo_log_archive_dirs")
        .prints(&[(MYSQL, "Server variable 'innodb_redo_log_archive_dirs' is NULL or empty")]),
    row(3842, "ER_INNODB_REDO_LOG_ARCHIVE_LABEL_NOT_FOUND", Kind::NOT_FOUND, "innodb_redo_log_archive_dirs has no such label; correct it")
        .prints(&[(MYSQL, "Label '{x}' not found in server variable 'innodb_redo_log_archive_dirs'")]),
    row(3843, "ER_INNODB_REDO_LOG_ARCHIVE_DIR_EMPTY", Kind::FAILED_PRECONDITION, "a label of innodb_redo_log_archive_dirs has no folder; add it")
        .prints(&[(MYSQL, "Directory is empty after label '{x}' in server variable 'innodb_redo_log_archive_dirs'")]),
    row(3844, "ER_INNODB_REDO_LOG_ARCHIVE_NO_SUCH_DIR", Kind::NOT_FOUND, "the folder for the redo log's archive is not there; create that")
        .prints(&[(MYSQL, "Redo log archive directory '{x}' does not exist or is not a directory")]),
    row(3845, "ER_INNODB_REDO_LOG_ARCHIVE_DIR_CLASH", Kind::INVALID_ARGUMENT, "the folder for the redo log's archive overlaps one of the server; choose another one")
        .prints(&[(MYSQL, "Redo log archive directory '{x}' is in, under, or over server directory '{x}' - '{x}'")]),
    row(3846, "ER_INNODB_REDO_LOG_ARCHIVE_DIR_PERMISSIONS", Kind::PERMISSION_DENIED, "everybody may read the folder for the redo log's archive; chmod 700")
        .prints(&[(MYSQL, "Redo log archive directory '{x}' is accessible to all OS users")]),
    row(3847, "ER_INNODB_REDO_LOG_ARCHIVE_FILE_CREATE", Kind::IO, "the archive of the redo log cannot be created; see the errno in the text").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Cannot create redo log archive file '{x}' (OS errno: {x} - {x})")]),
    row(3848, "ER_INNODB_REDO_LOG_ARCHIVE_ACTIVE", Kind::FAILED_PRECONDITION, "the redo log is archived already; stop that first")
        .prints(&[(MYSQL, "Redo log archiving has been started on '{x}' - Call innodb_redo_log_archive_stop() first")]),
    row(3849, "ER_INNODB_REDO_LOG_ARCHIVE_INACTIVE", Kind::FAILED_PRECONDITION, "the redo log is not archived; start that first")
        .prints(&[(MYSQL, "Redo log archiving is not active")]),
    row(3850, "ER_INNODB_REDO_LOG_ARCHIVE_FAILED", Kind::INTERNAL, "the archive of the redo log failed; the text says why").effect(Effect::NOT_APPLIED),
    row(3851, "ER_INNODB_REDO_LOG_ARCHIVE_SESSION", Kind::FAILED_PRECONDITION, "another session archives the redo log; stop it there")
        .prints(&[(MYSQL, "Redo log archiving has not been started by this session")]),
    row(3852, "ER_STD_REGEX_ERROR", Kind::INVALID_ARGUMENT, "the regular expression of the function is wrong; correct that expression"),
    row(3853, "ER_INVALID_JSON_TYPE", Kind::INVALID_ARGUMENT, "the argument has another JSON type than the function takes; give it an object or an array")
        .prints(&[(MYSQL, "Invalid JSON type in argument {x} to function {x}; an {x} is required")]),
    row(3854, "ER_CANNOT_CONVERT_STRING", Kind::INVALID_ARGUMENT, "the text cannot be converted to the other character set; use utf8mb4, or remove the character")
        .prints(&[(MYSQL, "Cannot convert string '{x}' from {x} to {x}")]),
    row(3855, "ER_DEPENDENT_BY_PARTITION_FUNC", Kind::FAILED_PRECONDITION, "the partitions go by this column; change them first")
        .prints(&[(MYSQL, "Column '{x}' has a partitioning function dependency and cannot be dropped or renamed")]),
    row(3856, "ER_WARN_DEPRECATED_FLOAT_AUTO_INCREMENT", Kind::OK, "AUTO_INCREMENT on FLOAT or DOUBLE will go; use BIGINT"),
    row(3857, "ER_RPL_CANT_STOP_REPLICA_WHILE_LOCKED_BACKUP", Kind::BUSY, "a backup holds the instance, so the replica cannot stop; wait, or run UNLOCK INSTANCE").aliases(&["ER_RPL_CANT_STOP_SLAVE_WHILE_LOCKED_BACKUP"])
        .prints(&[(MYSQL, "Cannot stop the replica SQL thread while the instance is locked for backup. Try running `UNLOCK INSTANCE` first")]),
    row(3858, "ER_WARN_DEPRECATED_FLOAT_DIGITS", Kind::OK, "FLOAT(7,4) will go; use DECIMAL(7,4), or plain FLOAT"),
    row(3859, "ER_WARN_DEPRECATED_FLOAT_UNSIGNED", Kind::OK, "UNSIGNED will go for numbers with a fraction; use a CHECK"),
    row(3860, "ER_WARN_DEPRECATED_INTEGER_DISPLAY_WIDTH", Kind::OK, "the width in INT(11) has no effect; write INT"),
    row(3861, "ER_WARN_DEPRECATED_ZEROFILL", Kind::OK, "ZEROFILL will go; use LPAD when you print"),
    row(3862, "ER_CLONE_DONOR", Kind::INTERNAL, "the clone broke off, by its donor or the way to it, and what this server had may be gone; see the text, then start the clone again"),
    row(3863, "ER_CLONE_PROTOCOL", Kind::PROTOCOL, "the donor sent what the clone does not understand; compare the releases of both")
        .prints(&[(MYSQL, "Clone received unexpected response from Donor : {x}")]),
    row(3864, "ER_CLONE_DONOR_VERSION", Kind::FAILED_PRECONDITION, "the two servers of the clone have different releases; make them equal")
        .prints(&[(MYSQL, "Clone Donor MySQL version: {x} is different from Recipient MySQL version {x}")]),
    row(3865, "ER_CLONE_OS", Kind::FAILED_PRECONDITION, "the two servers of the clone run on different systems; take a dump for it")
        .prints(&[(MYSQL, "Clone Donor OS: {x} is different from Recipient OS: {x}")]),
    row(3866, "ER_CLONE_PLATFORM", Kind::FAILED_PRECONDITION, "the two servers of the clone run on different processors; use a dump")
        .prints(&[(MYSQL, "Clone Donor platform: {x} is different from Recipient platform: {x}")]),
    row(3867, "ER_CLONE_CHARSET", Kind::FAILED_PRECONDITION, "this server lacks a collation of the donor; install it, or upgrade")
        .prints(&[(MYSQL, "Clone Donor collation: {x} is unavailable in Recipient")]),
    row(3868, "ER_CLONE_CONFIG", Kind::FAILED_PRECONDITION, "a setting of the two servers differs, and the text names it; make them equal first")
        .prints(&[(MYSQL, "Clone Configuration {x}: Donor value: {x} is different from Recipient value: {x}")]),
    row(3869, "ER_CLONE_SYS_CONFIG", Kind::FAILED_PRECONDITION, "the clone needs another setting of the system, which the text names; change it")
        .prints(&[(MYSQL, "Clone system configuration: {x}")]),
    row(3870, "ER_CLONE_PLUGIN_MATCH", Kind::FAILED_PRECONDITION, "a plugin of the donor is missing here; install it before the clone")
        .prints(&[(MYSQL, "Clone Donor plugin {x} is not active in Recipient")]),
    row(3871, "ER_CLONE_LOOPBACK", Kind::UNSUPPORTED, "a server cannot be cloned over itself; give DATA DIRECTORY")
        .prints(&[(MYSQL, "Clone cannot use loop back connection while cloning into current data directory")]),
    row(3872, "ER_CLONE_ENCRYPTION", Kind::TLS, "encrypted tables are cloned over TLS alone; add REQUIRE SSL")
        .prints(&[(MYSQL, "Clone needs SSL connection for encrypted table")]),
    row(3873, "ER_CLONE_DISK_SPACE", Kind::EXHAUSTED, "the disk has no room for the clone; free some, or take a larger one").advice(Advice::FIX_CONFIG)
        .prints(&[(MYSQL, "Clone estimated database size is {x}. Available space {x} is not enough")]),
    row(3874, "ER_CLONE_IN_PROGRESS", Kind::BUSY, "a clone runs already; wait until this is done")
        .prints(&[(MYSQL, "Concurrent clone in progress. Please try after clone is complete")]),
    row(3875, "ER_CLONE_DISALLOWED", Kind::FAILED_PRECONDITION, "the clone cannot run now; the text says what hinders it")
        .prints(&[(MYSQL, "The clone operation cannot be executed when {x}")]),
    row(3876, "ER_CANNOT_GRANT_ROLES_TO_ANONYMOUS_USER", Kind::UNSUPPORTED, "a user without a name takes no roles; create a user with one")
        .prints(&[(MYSQL, "Cannot grant roles to an anonymous user")]),
    row(3877, "ER_SECONDARY_ENGINE_PLUGIN", Kind::INTERNAL, "the engine for analysis says something; see the text"),
    row(3878, "ER_SECOND_PASSWORD_CANNOT_BE_EMPTY", Kind::INVALID_ARGUMENT, "the second password cannot be empty; give one, or leave RETAIN out")
        .prints(&[(MYSQL, "Empty password can not be retained as second password for user '{x}'@'{x}'")]),
    row(3879, "ER_DB_ACCESS_DENIED", Kind::PERMISSION_DENIED, "the user may not use the database, by a partial revoke; grant it")
        .prints(&[(MYSQL, "Access denied for AuthId `{x}`@`{x}` to database '{x}'")]),
    row(3880, "ER_DA_AUTH_ID_WITH_SYSTEM_USER_PRIV_IN_MANDATORY_ROLES", Kind::FAILED_PRECONDITION, "a mandatory role may not have SYSTEM_USER; revoke it there, or take another role")
        .prints(&[(MYSQL, "Cannot set mandatory_roles: AuthId `{x}`@`{x}` has '{x}' privilege")]),
    row(3881, "ER_DA_RPL_GTID_TABLE_CANNOT_OPEN", Kind::INTERNAL, "the table of the GTIDs is not there yet; wait until the server has started, or see its log").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Gtid table is not ready to be used. Table '{x}.{x}' cannot be opened")]),
    row(3882, "ER_GEOMETRY_IN_UNKNOWN_LENGTH_UNIT", Kind::INVALID_ARGUMENT, "SRID 0 has no unit of length; leave the unit out, or use SRID 4326")
        .prints(&[(MYSQL, "The geometry passed to function {x} is in SRID 0, which doesn't specify a length unit. Can't convert to '{x}'")]),
    row(3883, "ER_DA_PLUGIN_INSTALL_ERROR", Kind::INTERNAL, "the plugin could not be installed; see the reason in the text").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Error installing plugin '{x}': {x}")]),
    row(3884, "ER_NO_SESSION_TEMP", Kind::EXHAUSTED, "the session got no room for temporary tables; free the disk of innodb_temp_tablespaces_dir").advice(Advice::FIX_CONFIG)
        .prints(&[(MYSQL, "Storage engine could not allocate temporary tablespace for this session")]),
    row(3885, "ER_DA_UNKNOWN_ERROR_NUMBER", Kind::UNKNOWN, "something failed with a number that has no text; look it up with perror"),
    row(3886, "ER_COLUMN_CHANGE_SIZE", Kind::TOO_LARGE, "the column would make an index longer than 3072 bytes; index a part of it")
        .prints(&[(MYSQL, "Could not change column '{x}' of table '{x}'. The resulting size of index '{x}' would exceed the max key length of {x} bytes")]),
    row(3887, "ER_REGEXP_INVALID_CAPTURE_GROUP_NAME", Kind::INVALID_ARGUMENT, "a group of the regular expression has a wrong name; use letters and digits")
        .prints(&[(MYSQL, "A capture group has an invalid name")]),
    row(3888, "ER_DA_SSL_LIBRARY_ERROR", Kind::TLS, "the server could not set TLS up, and the text says why; check certificate, key and their rights")
        .prints(&[(MYSQL, "Failed to set up SSL because of the following SSL library error: {x}")]),
    row(3889, "ER_SECONDARY_ENGINE", Kind::INTERNAL, "the engine for analysis failed, and the text says why; set use_secondary_engine = OFF to go on without")
        .prints(&[(MYSQL, "Secondary engine operation failed. {x}")]),
    row(3890, "ER_SECONDARY_ENGINE_DDL", Kind::FAILED_PRECONDITION, "the table is also in the engine for analysis; ALTER it with SECONDARY_ENGINE = NULL first")
        .prints(&[(MYSQL, "DDLs on a table with a secondary engine defined are not allowed")]),
    row(3891, "ER_INCORRECT_CURRENT_PASSWORD", Kind::UNAUTHENTICATED, "the present password is wrong; correct REPLACE")
        .prints(&[(MYSQL, "Incorrect current password. Specify the correct password which has to be replaced")]),
    row(3892, "ER_MISSING_CURRENT_PASSWORD", Kind::FAILED_PRECONDITION, "the present password is asked for; add REPLACE 'old one'")
        .prints(&[(MYSQL, "Current password needs to be specified in the REPLACE clause in order to change it")]),
    row(3893, "ER_CURRENT_PASSWORD_NOT_REQUIRED", Kind::INVALID_ARGUMENT, "REPLACE is for one's own password; leave it out for other users")
        .prints(&[(MYSQL, "Do not specify the current password while changing it for other users")]),
    row(3894, "ER_PASSWORD_CANNOT_BE_RETAINED_ON_PLUGIN_CHANGE", Kind::UNSUPPORTED, "the old password cannot stay when the way of login changes; leave RETAIN CURRENT PASSWORD out")
        .prints(&[(MYSQL, "Current password can not be retained for user '{x}'@'{x}' because authentication plugin is being changed")]),
    row(3895, "ER_CURRENT_PASSWORD_CANNOT_BE_RETAINED", Kind::UNSUPPORTED, "the old password cannot stay when the new one is empty; give a new one")
        .prints(&[(MYSQL, "Current password can not be retained for user '{x}'@'{x}' because new password is empty")]),
    row(3896, "ER_PARTIAL_REVOKES_EXIST", Kind::FAILED_PRECONDITION, "rights were revoked for single databases; keep partial_revokes ON, or grant them again first")
        .prints(&[(MYSQL, "At least one partial revoke exists on a database. The system variable '@@partial_revokes' must be set to ON")]),
    row(3897, "ER_CANNOT_GRANT_SYSTEM_PRIV_TO_MANDATORY_ROLE", Kind::FAILED_PRECONDITION, "a mandatory role cannot be given this right; take the role out of mandatory_roles")
        .prints(&[(MYSQL, "AuthId `{x}`@`{x}` is set as mandatory_roles. Cannot grant the '{x}' privilege")]),
    row(3898, "ER_XA_REPLICATION_FILTERS_MYSQL", Kind::FAILED_PRECONDITION, "a replica with filters may fail on XA transactions; remove these filters")
        .prints(&[(MYSQL, "The use of replication filters with XA transactions is not supported, and can lead to an undefined state in the replica")]),
    row(3899, "ER_UNSUPPORTED_SQL_MODE", Kind::UNSUPPORTED, "a dump or the binary log has an SQL mode that this release has not; remove it from the dump, such as NO_AUTO_CREATE_USER")
        .prints(&[(MYSQL, "sql_mode=0x{x} is not supported")]),
    row(3900, "ER_REGEXP_INVALID_FLAG", Kind::INVALID_ARGUMENT, "the flags of the regular expression are wrong; write c, i, m, n or u")
        .prints(&[(MYSQL, "Invalid match mode flag in regular expression")]),
    row(3901, "ER_PARTIAL_REVOKE_AND_DB_GRANT_BOTH_EXISTS", Kind::CORRUPT, "a right is granted and revoked for the same database; run REVOKE and GRANT again")
        .prints(&[(MYSQL, "'{x}' privilege for database '{x}' exists both as partial revoke and mysql.db simultaneously. It could mean that the 'mysql' schema is corrupted")]),
    row(3902, "ER_UNIT_NOT_FOUND", Kind::NOT_FOUND, "there is no such unit of length; see information_schema.ST_UNITS_OF_MEASURE")
        .prints(&[(MYSQL, "There's no unit of measure named '{x}'")]),
    row(3903, "ER_INVALID_JSON_VALUE_FOR_FUNC_INDEX", Kind::INVALID_ARGUMENT, "a value in the JSON has another type than its index; correct the value")
        .prints(&[(MYSQL, "Invalid JSON value for CAST for functional index '{x}'")]),
    row(3904, "ER_JSON_VALUE_OUT_OF_RANGE_FOR_FUNC_INDEX", Kind::OUT_OF_RANGE, "a number in the JSON is out of the range of its index; correct that value")
        .prints(&[(MYSQL, "Out of range JSON value for CAST for functional index '{x}'")]),
    row(3905, "ER_EXCEEDED_MV_KEYS_NUM", Kind::TOO_LARGE, "an array has more values than its index takes; shorten it")
        .prints(&[(MYSQL, "Exceeded max number of values per record for multi-valued index '{x}' by {x} value(s)")]),
    row(3906, "ER_EXCEEDED_MV_KEYS_SPACE", Kind::TOO_LARGE, "the values of an array are too long for its index; shorten the array")
        .prints(&[(MYSQL, "Exceeded max total length of values per record for multi-valued index '{x}' by {x} bytes")]),
    row(3907, "ER_FUNCTIONAL_INDEX_DATA_IS_TOO_LONG", Kind::TOO_LARGE, "the value is too long for its functional index; shorten it, or lengthen the type in the index")
        .prints(&[(MYSQL, "Data too long for functional index '{x}'")]),
    row(3908, "ER_WRONG_MVI_VALUE", Kind::INVALID_ARGUMENT, "the index takes plain values, and the JSON has an array in the array; make that flat")
        .prints(&[(MYSQL, "Cannot store an array or an object in a scalar key part of the index '{x}'")]),
    row(3909, "ER_WARN_FUNC_INDEX_NOT_APPLICABLE", Kind::OK, "the index is not used, since type or collation differ; compare with the same CAST"),
    row(3910, "ER_GRP_RPL_UDF_ERROR", Kind::INTERNAL, "a function of the group replication failed; the text says why"),
    row(3911, "ER_UPDATE_GTID_PURGED_WITH_GR", Kind::FAILED_PRECONDITION, "GTID_PURGED stays while the group replication runs; send STOP GROUP_REPLICATION first")
        .prints(&[(MYSQL, "Cannot update GTID_PURGED with the Group Replication plugin running")]),
    row(3912, "ER_GROUPING_ON_TIMESTAMP_IN_DST_MYSQL", Kind::OK, "groups by time may differ where clocks change; SET time_zone = '+00:00'"),
    row(3913, "ER_TABLE_NAME_CAUSES_TOO_LONG_PATH", Kind::TOO_LARGE, "the names of database and table give too long a path; shorten one of them")
        .prints(&[(MYSQL, "Long database name and identifier for object resulted in a path length too long for table '{x}'. Please check the path limit for your OS")]),
    row(3914, "ER_AUDIT_LOG_INSUFFICIENT_PRIVILEGE", Kind::PERMISSION_DENIED, "the user needs a role for the audit log, which the text names; grant that")
        .prints(&[(MYSQL, "Request ignored for '{x}'@'{x}'. Role needed to perform operation: '{x}'")]),
    row(3915, "ER_AUDIT_LOG_PASSWORD_HAS_BEEN_COPIED", Kind::OK, "the password of the audit log was copied; nothing to do").retired(),
    row(3916, "ER_DA_GRP_RPL_STARTED_AUTO_REJOIN", Kind::OK, "the member tries to join its group again by itself; wait, and see its error log if it goes on"),
    row(3917, "ER_SYSVAR_CHANGE_DURING_QUERY", Kind::BUSY, "a plugin came or went while the settings were read; ask again")
        .prints(&[(MYSQL, "A plugin was loaded or unloaded during a query, a system variable table was changed")]),
    row(3918, "ER_GLOBSTAT_CHANGE_DURING_QUERY", Kind::BUSY, "a plugin came or went while the status was read; ask once more")
        .prints(&[(MYSQL, "A plugin was loaded or unloaded during a query, a global status variable was changed")]),
    row(3919, "ER_GRP_RPL_MESSAGE_SERVICE_INIT_FAILURE", Kind::INTERNAL, "the member cannot start its message service; see the error log of the server").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "The START GROUP_REPLICATION command failed to start its message service")]),
    row(3920, "ER_CHANGE_SOURCE_WRONG_COMPRESSION_ALGORITHM_CLIENT", Kind::INVALID_ARGUMENT, "SOURCE_COMPRESSION_ALGORITHMS has a wrong value; write zstd, zlib or uncompressed").aliases(&["ER_CHANGE_MASTER_WRONG_COMPRESSION_ALGORITHM_CLIENT"])
        .prints(&[(MYSQL, "Invalid SOURCE_COMPRESSION_ALGORITHMS '{x}' for channel '{x}'")]),
    row(3921, "ER_CHANGE_SOURCE_WRONG_COMPRESSION_LEVEL_CLIENT", Kind::OUT_OF_RANGE, "the level of zstd for the replica is out of range; take 1 to 22").aliases(&["ER_CHANGE_MASTER_WRONG_COMPRESSION_LEVEL_CLIENT"])
        .prints(&[(MYSQL, "Invalid SOURCE_ZSTD_COMPRESSION_LEVEL {x} for channel '{x}'")]),
    row(3922, "ER_WRONG_COMPRESSION_ALGORITHM_CLIENT", Kind::INVALID_ARGUMENT, "there is no such compression for connections; write zstd, zlib or uncompressed")
        .prints(&[(MYSQL, "Invalid compression algorithm '{x}'")]),
    row(3923, "ER_WRONG_COMPRESSION_LEVEL_CLIENT", Kind::OUT_OF_RANGE, "the level of zstd is out of range; take 1 to 22 for it")
        .prints(&[(MYSQL, "Invalid zstd compression level for algorithm '{x}'")]),
    row(3924, "ER_CHANGE_SOURCE_WRONG_COMPRESSION_ALGORITHM_LIST_CLIENT", Kind::INVALID_ARGUMENT, "a channel takes three kinds of compression at most; shorten that list").aliases(&["ER_CHANGE_MASTER_WRONG_COMPRESSION_ALGORITHM_LIST_CLIENT"])
        .prints(&[(MYSQL, "Specified compression algorithm list '{x}' exceeds total count of 3 for channel '{x}'")]),
    row(3925, "ER_CLIENT_PRIVILEGE_CHECKS_USER_CANNOT_BE_ANONYMOUS", Kind::INVALID_ARGUMENT, "PRIVILEGE_CHECKS_USER needs a name; give a user with one")
        .prints(&[(MYSQL, "PRIVILEGE_CHECKS_USER for replication channel '{x}' was set to ``@`{x}`, but anonymous users are disallowed for PRIVILEGE_CHECKS_USER")]),
    row(3926, "ER_CLIENT_PRIVILEGE_CHECKS_USER_DOES_NOT_EXIST", Kind::NOT_FOUND, "the user for the replica's checks is not there; create him, and grant REPLICATION_APPLIER")
        .prints(&[(MYSQL, "PRIVILEGE_CHECKS_USER for replication channel '{x}' was set to `{x}`@`{x}`, but this is not an existing user")]),
    row(3927, "ER_CLIENT_PRIVILEGE_CHECKS_USER_CORRUPT", Kind::CORRUPT, "the user for the replica's checks is damaged; set PRIVILEGE_CHECKS_USER again")
        .prints(&[(MYSQL, "Invalid, corrupted PRIVILEGE_CHECKS_USER was found in the replication configuration repository for channel '{x}'. Use CHANGE REPLICATION SOURCE TO PRIVILEGE_CHECKS_USER to correct the configuration")]),
    row(3928, "ER_CLIENT_PRIVILEGE_CHECKS_USER_NEEDS_RPL_APPLIER_PRIV", Kind::PERMISSION_DENIED, "the user for the replica's checks lacks a right; GRANT REPLICATION_APPLIER")
        .prints(&[(MYSQL, "PRIVILEGE_CHECKS_USER for replication channel '{x}' was set to `{x}`@`{x}`, but this user does not have REPLICATION_APPLIER privilege")]),
    row(3929, "ER_WARN_DA_PRIVILEGE_NOT_REGISTERED", Kind::OK, "nothing on this server uses the right yet; install its component, or leave it out"),
    row(3930, "ER_CLIENT_KEYRING_UDF_KEY_INVALID", Kind::INVALID_ARGUMENT, "the key for the keyring is wrong; check it")
        .prints(&[(MYSQL, "Function '{x}' failed because key is invalid")]),
    row(3931, "ER_CLIENT_KEYRING_UDF_KEY_TYPE_INVALID", Kind::INVALID_ARGUMENT, "the keyring has no such type of key; write AES, RSA or DSA")
        .prints(&[(MYSQL, "Function '{x}' failed because key type is invalid")]),
    row(3932, "ER_CLIENT_KEYRING_UDF_KEY_TOO_LONG", Kind::TOO_LARGE, "the key is too long for the keyring; take a shorter key")
        .prints(&[(MYSQL, "Function '{x}' failed because key length is too long")]),
    row(3933, "ER_CLIENT_KEYRING_UDF_KEY_TYPE_TOO_LONG", Kind::TOO_LARGE, "the type of the key is too long; correct it")
        .prints(&[(MYSQL, "Function '{x}' failed because key type is too long")]),
    row(3934, "ER_JSON_SCHEMA_VALIDATION_ERROR_WITH_DETAILED_REPORT", Kind::CONSTRAINT, "the JSON breaks its schema, and the text says where; correct the document"),
    row(3935, "ER_DA_UDF_INVALID_CHARSET_SPECIFIED", Kind::INVALID_ARGUMENT, "the function has no such character set or collation; see SHOW COLLATION")
        .prints(&[(MYSQL, "Invalid character set '{x}' was specified. It must be either character set name or collation name as supported by server")]),
    row(3936, "ER_DA_UDF_INVALID_CHARSET", Kind::INVALID_ARGUMENT, "the server has no such character set; see SHOW CHARACTER SET")
        .prints(&[(MYSQL, "Invalid character set '{x}' was specified. It must be a character set name as supported by server")]),
    row(3937, "ER_DA_UDF_INVALID_COLLATION", Kind::INVALID_ARGUMENT, "the server has no such collation; see SHOW COLLATION for it")
        .prints(&[(MYSQL, "Invalid collation '{x}' was specified. It must be a collation name as supported by server")]),
    row(3938, "ER_DA_UDF_INVALID_EXTENSION_ARGUMENT_TYPE", Kind::INVALID_ARGUMENT, "a loadable function has a wrong extension argument; see its manual page")
        .prints(&[(MYSQL, "Invalid extension argument type '{x}' was specified. Refer the MySQL manual for the valid UDF extension arguments type")]),
    row(3939, "ER_MULTIPLE_CONSTRAINTS_WITH_SAME_NAME", Kind::INVALID_ARGUMENT, "several constraints have this name; write DROP CHECK, DROP FOREIGN KEY or DROP INDEX")
        .prints(&[(MYSQL, "Table has multiple constraints with the name '{x}'. Please use constraint specific '{x}' clause")]),
    row(3940, "ER_CONSTRAINT_NOT_FOUND", Kind::NOT_FOUND, "the table has no constraint of this name; go on without")
        .prints(&[(MYSQL, "Constraint '{x}' does not exist")]),
    row(3941, "ER_ALTER_CONSTRAINT_ENFORCEMENT_NOT_SUPPORTED", Kind::UNSUPPORTED, "only a CHECK can be NOT ENFORCED; drop the key instead")
        .prints(&[(MYSQL, "Altering constraint enforcement is not supported for the constraint '{x}'. Enforcement state alter is not supported for the PRIMARY, UNIQUE and FOREIGN KEY type constraints")]),
    row(3942, "ER_TABLE_VALUE_CONSTRUCTOR_MUST_HAVE_COLUMNS", Kind::INVALID_ARGUMENT, "a row of VALUES has no column; give it one")
        .prints(&[(MYSQL, "Each row of a VALUES clause must have at least one column, unless when used as source in an INSERT statement")]),
    row(3943, "ER_TABLE_VALUE_CONSTRUCTOR_CANNOT_HAVE_DEFAULT", Kind::INVALID_ARGUMENT, "VALUES outside of INSERT has no DEFAULT; write the value there")
        .prints(&[(MYSQL, "A VALUES clause cannot use DEFAULT values, unless used as a source in an INSERT statement")]),
    row(3944, "ER_CLIENT_QUERY_FAILURE_INVALID_NON_ROW_FORMAT", Kind::FAILED_PRECONDITION, "the session takes changes by row alone; set require_row_format = OFF, or leave that statement out")
        .prints(&[(MYSQL, "The query does not comply with variable require_row_format restrictions")]),
    row(3945, "ER_REQUIRE_ROW_FORMAT_INVALID_VALUE", Kind::INVALID_ARGUMENT, "REQUIRE_ROW_FORMAT takes 0 or 1; write one")
        .prints(&[(MYSQL, "The requested value {x} is invalid for REQUIRE_ROW_FORMAT, must be either 0 or 1")]),
    row(3946, "ER_FAILED_TO_DETERMINE_IF_ROLE_IS_MANDATORY", Kind::BUSY, "the rights are being changed, so the role could not be checked; send it again soon")
        .prints(&[(MYSQL, "Failed to acquire lock on user management service, unable to determine if role `{x}`@`{x}` is mandatory")]),
    row(3947, "ER_FAILED_TO_FETCH_MANDATORY_ROLE_LIST", Kind::BUSY, "the rights are being changed, so mandatory roles could not be read; send it again")
        .prints(&[(MYSQL, "Failed to acquire lock on user management service, unable to fetch mandatory role list")]),
    row(3948, "ER_CLIENT_LOCAL_FILES_DISABLED", Kind::UNSUPPORTED, "MySQL refuses LOAD DATA LOCAL; set local_infile there and in the client")
        .prints(&[(MYSQL, "Loading local data is disabled; this must be enabled on both the client and server sides")]),
    row(3949, "ER_IMP_INCOMPATIBLE_CFG_VERSION", Kind::FAILED_PRECONDITION, "the file .cfg is of a newer release; export the table from an older one, or import without it")
        .prints(&[(MYSQL, "Failed to import {x} because the CFG file version ({x}) is not compatible with the current version ({x})")]),
    row(3950, "ER_DA_OOM", Kind::EXHAUSTED, "the server has no memory for this; wait, or give it some"),
    row(3951, "ER_DA_UDF_INVALID_ARGUMENT_TO_SET_CHARSET", Kind::INVALID_ARGUMENT, "the character set is for arguments that are texts; leave it out for others")
        .prints(&[(MYSQL, "Character set can be set only for the UDF argument type STRING")]),
    row(3952, "ER_DA_UDF_INVALID_RETURN_TYPE_TO_SET_CHARSET", Kind::INVALID_ARGUMENT, "the character set is for a function that returns a text; leave it out otherwise")
        .prints(&[(MYSQL, "Character set can be set only for the UDF RETURN type STRING")]),
    row(3953, "ER_MULTIPLE_INTO_CLAUSES", Kind::INVALID_ARGUMENT, "a query has several INTO; keep one of them")
        .prints(&[(MYSQL, "Multiple INTO clauses in one query block")]),
    row(3954, "ER_MISPLACED_INTO", Kind::INVALID_ARGUMENT, "INTO stands in the wrong place; put it at the end of the statement")
        .prints(&[(MYSQL, "Misplaced INTO clause, INTO is not allowed inside subqueries, and must be placed at end of UNION clauses")]),
    closing(3955, "ER_USER_ACCESS_DENIED_FOR_USER_ACCOUNT_BLOCKED_BY_PASSWORD_LOCK", Kind::QUOTA_EXCEEDED, "the account is locked after wrong passwords; wait as long as the text says, or unlock it")
        .prints(&[(MYSQL, "Access denied for user '{x}'@'{x}'. Account is blocked for {x} day(s) ({x} day(s) remaining) due to {x} consecutive failed logins")]),
    row(3956, "ER_WARN_DEPRECATED_YEAR_UNSIGNED", Kind::OK, "UNSIGNED has no effect on YEAR; leave it out"),
    row(3957, "ER_CLONE_NETWORK_PACKET", Kind::FAILED_PRECONDITION, "the clone needs a larger max_allowed_packet; raise it on both servers to 2M and more")
        .prints(&[(MYSQL, "Clone needs max_allowed_packet value to be {x} or more. Current value is {x}")]),
    row(3958, "ER_SDI_OPERATION_FAILED_MISSING_RECORD", Kind::INTERNAL, "the description of a table is missing in its tablespace; see the log of the server")
        .prints(&[(MYSQL, "Failed to {x} sdi for {x}.{x} in {x} due to missing record")]),
    row(3959, "ER_DEPENDENT_BY_CHECK_CONSTRAINT", Kind::FAILED_PRECONDITION, "a CHECK needs the column; drop that CHECK first")
        .prints(&[(MYSQL, "Check constraint '{x}' uses column '{x}', hence column cannot be dropped or renamed")]),
    row(3960, "ER_GRP_OPERATION_NOT_ALLOWED_GR_MUST_STOP", Kind::FAILED_PRECONDITION, "group replication runs; stop it first")
        .prints(&[(MYSQL, "This operation cannot be performed while Group Replication is running; run STOP GROUP_REPLICATION first")]),
    row(3961, "ER_WARN_DEPRECATED_JSON_TABLE_ON_ERROR_ON_EMPTY", Kind::OK, "ON EMPTY belongs before ON ERROR; change the order"),
    row(3962, "ER_WARN_DEPRECATED_INNER_INTO", Kind::OK, "INTO inside a query will go; put it last"),
    row(3963, "ER_WARN_DEPRECATED_VALUES_FUNCTION_ALWAYS_NULL", Kind::OK, "VALUES() gives NULL outside of an INSERT; write INSERT ... AS new, then new.name"),
    row(3964, "ER_WARN_DEPRECATED_SQL_CALC_FOUND_ROWS", Kind::OK, "SQL_CALC_FOUND_ROWS will go; send a second query with COUNT(*)"),
    row(3965, "ER_WARN_DEPRECATED_FOUND_ROWS", Kind::OK, "FOUND_ROWS() will go; use COUNT(*)"),
    row(3966, "ER_MISSING_JSON_VALUE", Kind::NOT_FOUND, "the path finds nothing in the JSON; add NULL ON EMPTY, or correct the path")
        .prints(&[(MYSQL, "No value was found by '{x}' on the specified path")]),
    row(3967, "ER_MULTIPLE_JSON_VALUES", Kind::INVALID_ARGUMENT, "the path finds several values in the JSON; name one place of it")
        .prints(&[(MYSQL, "More than one value was found by '{x}' on the specified path")]),
    row(3968, "ER_HOSTNAME_TOO_LONG", Kind::TOO_LARGE, "the name of the host is longer than 255 characters; shorten it")
        .prints(&[(MYSQL, "Hostname cannot be longer than {x} characters")]),
    row(3969, "ER_WARN_CLIENT_DEPRECATED_PARTITION_PREFIX_KEY", Kind::OK, "the partitions do not look at a column of which a part is indexed; index all of it").retired(),
    row(3970, "ER_GROUP_REPLICATION_USER_EMPTY_MSG", Kind::INVALID_ARGUMENT, "the user for the recovery of the group is empty; give USER")
        .prints(&[(MYSQL, "The START GROUP_REPLICATION command failed since the username provided for recovery channel is empty")]),
    row(3971, "ER_GROUP_REPLICATION_USER_MANDATORY_MSG", Kind::INVALID_ARGUMENT, "a password without a user was given for the group; add USER")
        .prints(&[(MYSQL, "The START GROUP_REPLICATION command failed since the USER option was not provided with PASSWORD for recovery channel")]),
    row(3972, "ER_GROUP_REPLICATION_PASSWORD_LENGTH", Kind::TOO_LARGE, "the password for the recovery of the group is longer than 32 characters; take a shorter one")
        .prints(&[(MYSQL, "The START GROUP_REPLICATION command failed since the password provided for the recovery channel exceeds the maximum length of 32 characters")]),
    row(3973, "ER_SUBQUERY_TRANSFORM_REJECTED", Kind::UNSUPPORTED, "the subquery cannot be rewritten as asked; SET optimizer_switch = 'subquery_to_derived=off'")
        .prints(&[(MYSQL, "Statement requires a transform of a subquery to a non-SET operation (like IN2EXISTS, or subquery-to-LATERAL-derived-table). This is not allowed with optimizer switch 'subquery_to_derived' on")]),
    row(3974, "ER_DA_GRP_RPL_RECOVERY_ENDPOINT_FORMAT", Kind::INVALID_ARGUMENT, "the endpoints for the recovery are not written right; write IP:port, with commas")
        .prints(&[(MYSQL, "Invalid input value for recovery socket endpoints '{x}'. Please, provide a valid, comma separated, list of endpoints (IP:port)")]),
    row(3975, "ER_DA_GRP_RPL_RECOVERY_ENDPOINT_INVALID", Kind::INVALID_ARGUMENT, "the server does not listen on that endpoint for the recovery; see bind_address and port")
        .prints(&[(MYSQL, "The server is not listening on endpoint '{x}'. Only endpoints that the server is listening on are valid recovery endpoints")]),
    row(3976, "ER_WRONG_VALUE_FOR_VAR_PLUS_ACTIONABLE_PART", Kind::INVALID_ARGUMENT, "the setting does not take this value; the text says what to do")
        .prints(&[(MYSQL, "Variable '{x}' cannot be set to the value of '{x}'. {x}")]),
    row(3977, "ER_STATEMENT_NOT_ALLOWED_AFTER_START_TRANSACTION", Kind::FAILED_PRECONDITION, "after CREATE TABLE ... START TRANSACTION come only rows; COMMIT or ROLLBACK it first")
        .prints(&[(MYSQL, "Only BINLOG INSERT, COMMIT and ROLLBACK statements are allowed after CREATE TABLE with START TRANSACTION statement")]),
    row(3978, "ER_FOREIGN_KEY_WITH_ATOMIC_CREATE_SELECT", Kind::UNSUPPORTED, "a table made with START TRANSACTION takes no foreign key; add it afterwards")
        .prints(&[(MYSQL, "Foreign key creation is not allowed with CREATE TABLE as SELECT and CREATE TABLE with START TRANSACTION statement")]),
    row(3979, "ER_NOT_ALLOWED_WITH_START_TRANSACTION", Kind::UNSUPPORTED, "START TRANSACTION does not go with this CREATE TABLE; leave it out")
        .prints(&[(MYSQL, "START TRANSACTION clause cannot be used {x}")]),
    row(3980, "ER_INVALID_JSON_ATTRIBUTE", Kind::INVALID_ARGUMENT, "the attribute is no JSON; correct it where the text says")
        .prints(&[(MYSQL, "Invalid json attribute, error: \"{x}\" at pos {x}: '{x}'")]),
    row(3981, "ER_ENGINE_ATTRIBUTE_NOT_SUPPORTED", Kind::UNSUPPORTED, "the storage engine takes no ENGINE_ATTRIBUTE; leave that out")
        .prints(&[(MYSQL, "Storage engine '{x}' does not support ENGINE_ATTRIBUTE")]),
    row(3982, "ER_INVALID_USER_ATTRIBUTE_JSON", Kind::INVALID_ARGUMENT, "the attribute of a user must be a JSON object; write '{\"key\": \"value\"}'")
        .prints(&[(MYSQL, "The user attribute must be a valid JSON object")]),
    row(3983, "ER_INNODB_REDO_DISABLED", Kind::FAILED_PRECONDITION, "the redo log of InnoDB is off; run ALTER INSTANCE ENABLE INNODB REDO_LOG first")
        .prints(&[(MYSQL, "Cannot perform operation as InnoDB redo logging is disabled. Please retry after enabling redo log with ALTER INSTANCE")]),
    row(3984, "ER_INNODB_REDO_ARCHIVING_ENABLED", Kind::FAILED_PRECONDITION, "InnoDB archives its redo log; run innodb_redo_log_archive_stop() first")
        .prints(&[(MYSQL, "Cannot perform operation as InnoDB is archiving redo log. Please retry after stopping redo archive by invoking innodb_redo_log_archive_stop()")]),
    row(3985, "ER_MDL_OUT_OF_RESOURCES", Kind::EXHAUSTED, "the server has no room for further locks on tables; wait")
        .prints(&[(MYSQL, "Not enough resources to complete lock request")]),
    row(3986, "ER_IMPLICIT_COMPARISON_FOR_JSON", Kind::OK, "JSON that is used as true or false is compared with 0; write JSON_VALUE ... RETURNING"),
    row(3987, "ER_FUNCTION_DOES_NOT_SUPPORT_CHARACTER_SET", Kind::UNSUPPORTED, "the function does not take this character set; CONVERT the text")
        .prints(&[(MYSQL, "The function {x} does not support the character set '{x}'")]),
    row(3988, "ER_IMPOSSIBLE_STRING_CONVERSION", Kind::INVALID_ARGUMENT, "the value has bytes or characters that the column's collation has not; send it as utf8mb4, and make the column utf8mb4")
        .prints(&[(MYSQL, "Conversion from collation {x} into {x} impossible for {x}")]),
    row(3989, "ER_SCHEMA_READ_ONLY", Kind::READ_ONLY, "the database is set to READ ONLY; ALTER it, or write elsewhere")
        .prints(&[(MYSQL, "Schema '{x}' is in read only mode")]),
    row(3990, "ER_RPL_ASYNC_RECONNECT_GTID_MODE_OFF", Kind::FAILED_PRECONDITION, "the replica can look for another source with GTIDs alone; set gtid_mode = ON first")
        .prints(&[(MYSQL, "Failed to enable Asynchronous Replication Connection Failover feature. The CHANGE REPLICATION SOURCE TO SOURCE_CONNECTION_AUTO_FAILOVER = 1 can only be set when @@GLOBAL.GTID_MODE = ON")]),
    row(3991, "ER_RPL_ASYNC_RECONNECT_AUTO_POSITION_OFF", Kind::FAILED_PRECONDITION, "the replica can look for another source with SOURCE_AUTO_POSITION alone; set it to 1")
        .prints(&[(MYSQL, "Failed to enable Asynchronous Replication Connection Failover feature. The CHANGE REPLICATION SOURCE TO SOURCE_CONNECTION_AUTO_FAILOVER = 1 can only be set when SOURCE_AUTO_POSITION option of CHANGE REPLICATION SOURCE TO is enabled")]),
    row(3992, "ER_DISABLE_GTID_MODE_REQUIRES_ASYNC_RECONNECT_OFF", Kind::FAILED_PRECONDITION, "the replica looks for another source by itself, which needs GTIDs; set SOURCE_CONNECTION_AUTO_FAILOVER = 0 first")
        .prints(&[(MYSQL, "The @@GLOBAL.GTID_MODE = {x} cannot be executed because Asynchronous Replication Connection Failover is enabled i.e. CHANGE REPLICATION SOURCE TO SOURCE_CONNECTION_AUTO_FAILOVER = 1")]),
    row(3993, "ER_DISABLE_AUTO_POSITION_REQUIRES_ASYNC_RECONNECT_OFF", Kind::FAILED_PRECONDITION, "the replica looks for another source by itself, which needs SOURCE_AUTO_POSITION; set SOURCE_CONNECTION_AUTO_FAILOVER = 0 before")
        .prints(&[(MYSQL, "CHANGE REPLICATION SOURCE TO SOURCE_AUTO_POSITION = 0 cannot be executed because Asynchronous Replication Connection Failover is enabled i.e. CHANGE REPLICATION SOURCE TO SOURCE_CONNECTION_AUTO_FAILOVER = 1")]),
    row(3994, "ER_INVALID_PARAMETER_USE", Kind::INVALID_ARGUMENT, "a ? stands where no parameter can be; write the value there")
        .prints(&[(MYSQL, "Invalid use of parameters in '{x}'")]),
    row(3995, "ER_CHARACTER_SET_MISMATCH", Kind::INVALID_ARGUMENT, "a binary text and one with a character set stand in one call; CONVERT(x USING utf8mb4), or leave BINARY out")
        .prints(&[(MYSQL, "Character set '{x}' cannot be used in conjunction with '{x}' in call to {x}")]),
    row(3996, "ER_WARN_VAR_VALUE_CHANGE_NOT_SUPPORTED", Kind::OK, "the setting cannot be changed on this system, and its default holds; nothing to do"),
    row(3997, "ER_INVALID_TIME_ZONE_INTERVAL", Kind::INVALID_ARGUMENT, "the offset of a time zone is wrong; write it as '+02:00'")
        .prints(&[(MYSQL, "Invalid time zone interval: '{x}'")]),
    row(3998, "ER_INVALID_CAST", Kind::INVALID_ARGUMENT, "the value cannot be cast to this type; correct it or the CAST"),
    row(3999, "ER_HYPERGRAPH_NOT_SUPPORTED_YET", Kind::UNSUPPORTED, "the new optimizer cannot do this yet; SET optimizer_switch = 'hypergraph_optimizer=off'")
        .prints(&[(MYSQL, "The hypergraph optimizer does not yet support '{x}'")]),
    row(4000, "ER_WARN_HYPERGRAPH_EXPERIMENTAL", Kind::OK, "the new optimizer is for tests; switch hypergraph_optimizer off"),
    row(4001, "ER_DA_NO_ERROR_LOG_PARSER_CONFIGURED", Kind::OK, "old error logs are not shown in performance_schema.error_log; add log_sink_json or log_sink_internal"),
    row(4002, "ER_WITH_COL_WRONG_LIST", Kind::INVALID_ARGUMENT, "in MariaDB, WITH has more or fewer names than its SELECT has columns; make them equal")
        .prints(&[(MYSQL, "WITH column list and SELECT field list have different column counts")]),
    oracle(4002, "ER_DA_ERROR_LOG_TABLE_DISABLED", Kind::OK, "the error log is not shown in performance_schema.error_log; add a sink that writes there, such as log_sink_internal", "None of the log-sinks selected in @@global.log_error_services supports writing to the performance schema. The server will not be able to make the current runs' error events available in performance_schema.error_log. To change this, add a log-sink that supports the performance schema to @@global.log_error_services"),
    row(4003, "ER_TOO_MANY_DEFINITIONS_IN_WITH_CLAUSE", Kind::TOO_LARGE, "in MariaDB, WITH has too many parts; split the query")
        .prints(&[(MYSQL, "Too many WITH elements in WITH clause")]),
    oracle(4003, "ER_DA_ERROR_LOG_MULTIPLE_FILTERS", Kind::OK, "several filters of the error log are set; keep one, to know which leaves a line out", "@@global.log_error_services lists more than one log-filter service. This is discouraged as it will make it hard to understand which rule in which filter affected a log-event"),
    row(4004, "ER_DUP_QUERY_NAME", Kind::INVALID_ARGUMENT, "in MariaDB, two parts of WITH have the same name; rename one")
        .prints(&[(MYSQL, "Duplicate query name `{x}` in WITH clause")]),
    oracle(4004, "ER_DA_CANT_OPEN_ERROR_LOG", Kind::IO, "the server cannot open its new error log; correct the path or its rights", "Could not open file '{x}' for error logging{x}{x}").effect(Effect::NOT_APPLIED),
    row(4005, "ER_RECURSIVE_WITHOUT_ANCHORS", Kind::INVALID_ARGUMENT, "in MariaDB, a recursive WITH has no part that begins it; add a SELECT without itself")
        .prints(&[(MYSQL, "No anchors for recursive WITH element '{x}'")]),
    oracle(4005, "ER_USER_REFERENCED_AS_DEFINER", Kind::OK, "views, procedures or events run with this user's rights; see them before you drop him", "User {x} is referenced as a definer account in {x}"),
    row(4006, "ER_UNACCEPTABLE_MUTUAL_RECURSION", Kind::INVALID_ARGUMENT, "in MariaDB, parts of WITH need each other in a way that has no end; write them in another way")
        .prints(&[(MYSQL, "Unacceptable mutual recursion with anchored table '{x}'")]),
    oracle(4006, "ER_CANNOT_USER_REFERENCED_AS_DEFINER", Kind::FAILED_PRECONDITION, "views, procedures or events run with this user's rights, so he stays; give them another DEFINER first", "Operation {x} failed for {x} as it is referenced as a definer account in {x}"),
    row(4007, "ER_REF_TO_RECURSIVE_WITH_TABLE_IN_DERIVED", Kind::UNSUPPORTED, "in MariaDB, a recursive WITH is used in a subquery that is stored; move it out")
        .prints(&[(MYSQL, "Reference to recursive WITH table '{x}' in materialized derived")]),
    oracle(4007, "ER_REGEX_NUMBER_TOO_BIG", Kind::OUT_OF_RANGE, "a number in the regular expression is too large; take a smaller one", "Decimal number in regular expression is too large"),
    row(4008, "ER_NOT_STANDARD_COMPLIANT_RECURSIVE", Kind::INVALID_ARGUMENT, "in MariaDB, a recursive WITH does what the standard forbids; correct it, or set standard_compliant_cte = OFF")
        .prints(&[(MYSQL, "Restrictions imposed on recursive definitions are violated for table '{x}'")]),
    oracle(4008, "ER_SPVAR_NONINTEGER_TYPE", Kind::INVALID_ARGUMENT, "the variable has no whole number, as LIMIT needs; declare it INT", "The variable \"{x}\" has a non-integer based type"),
    row(4009, "ER_WRONG_WINDOW_SPEC_NAME", Kind::INVALID_ARGUMENT, "in MariaDB, there is no window of this name; add WINDOW")
        .prints(&[(MYSQL, "Window specification with name '{x}' is not defined")]),
    oracle(4009, "WARN_UNSUPPORTED_ACL_TABLES_READ", Kind::OK, "the tables of rights are read without locks; nothing to do", "Reads with serializable isolation/SELECT FOR SHARE are not supported for ACL tables"),
    row(4010, "ER_DUP_WINDOW_NAME", Kind::INVALID_ARGUMENT, "in MariaDB, two windows have the same name; rename one")
        .prints(&[(MYSQL, "Multiple window specifications with the same name '{x}'")]),
    oracle(4010, "ER_BINLOG_UNSAFE_ACL_TABLE_READ_IN_DML_DDL", Kind::OK, "the statement reads tables of rights, and may do otherwise on a replica; set binlog_format = ROW", "The statement is unsafe because it updates a table depending on ACL table read operation. As storage engine row locks are skipped for ACL table, it may not have same effect on source and replica"),
    row(4011, "ER_PARTITION_LIST_IN_REFERENCING_WINDOW_SPEC", Kind::INVALID_ARGUMENT, "in MariaDB, a window that builds on another cannot have PARTITION BY; leave it out")
        .prints(&[(MYSQL, "Window specification referencing another one '{x}' cannot contain partition list")]),
    oracle(4011, "ER_STOP_REPLICA_MONITOR_IO_THREAD_TIMEOUT", Kind::TIMEOUT, "the replica will stop its watch over sources when its step is through; wait, then ask SHOW REPLICA STATUS", "STOP REPLICA command execution is incomplete: Replica Monitor thread got the stop signal, thread is busy, Monitor thread will stop once the current task is complete"),
    row(4012, "ER_ORDER_LIST_IN_REFERENCING_WINDOW_SPEC", Kind::INVALID_ARGUMENT, "in MariaDB, the window that it builds on has ORDER BY already; leave the second out")
        .prints(&[(MYSQL, "Referenced window specification '{x}' already contains order list")]),
    oracle(4012, "ER_STARTING_REPLICA_MONITOR_IO_THREAD", Kind::INTERNAL, "the replica cannot start its watch over sources; see its error log", "The Replica Monitor thread failed to start").effect(Effect::NOT_APPLIED),
    row(4013, "ER_WINDOW_FRAME_IN_REFERENCED_WINDOW_SPEC", Kind::INVALID_ARGUMENT, "in MariaDB, the window that it builds on has a frame; leave that out")
        .prints(&[(MYSQL, "Referenced window specification '{x}' cannot contain window frame")]),
    oracle(4013, "ER_CANT_USE_ANONYMOUS_TO_GTID_WITH_GTID_MODE_NOT_ON", Kind::FAILED_PRECONDITION, "the replica is to give GTIDs to transactions without, and has gtid_mode off; set gtid_mode = ON, then start it", "Replication cannot start{x} with ASSIGN_GTIDS_TO_ANONYMOUS_TRANSACTIONS = LOCAL|<UUID> as this server uses @@GLOBAL.GTID_MODE <> ON"),
    row(4014, "ER_BAD_COMBINATION_OF_WINDOW_FRAME_BOUND_SPECS", Kind::INVALID_ARGUMENT, "in MariaDB, the frame of a window ends before it begins; correct it")
        .prints(&[(MYSQL, "Unacceptable combination of window frame bound specifications")]),
    oracle(4014, "ER_CANT_COMBINE_ANONYMOUS_TO_GTID_AND_AUTOPOSITION", Kind::INVALID_ARGUMENT, "ASSIGN_GTIDS_TO_ANONYMOUS_TRANSACTIONS and SOURCE_AUTO_POSITION exclude each other; set one of them", "The options ASSIGN_GTIDS_TO_ANONYMOUS_TRANSACTIONS = LOCAL|<UUID> and SOURCE_AUTO_POSITION = 1 cannot be used together"),
    row(4015, "ER_WRONG_PLACEMENT_OF_WINDOW_FUNCTION", Kind::INVALID_ARGUMENT, "in MariaDB, a function over a window stands where it may not; put it into SELECT or ORDER BY")
        .prints(&[(MYSQL, "Window function is allowed only in SELECT list and ORDER BY clause")]),
    oracle(4015, "ER_ASSIGN_GTIDS_TO_ANONYMOUS_TRANSACTIONS_REQUIRES_GTID_MODE_ON", Kind::FAILED_PRECONDITION, "ASSIGN_GTIDS_TO_ANONYMOUS_TRANSACTIONS needs gtid_mode = ON; set that first", "CHANGE REPLICATION SOURCE TO ASSIGN_GTIDS_TO_ANONYMOUS_TRANSACTIONS = LOCAL|<UUID> cannot be executed because @@GLOBAL.GTID_MODE <> ON"),
    row(4016, "ER_WINDOW_FUNCTION_IN_WINDOW_SPEC", Kind::INVALID_ARGUMENT, "in MariaDB, a window is defined by a function over a window; use a subquery")
        .prints(&[(MYSQL, "Window function is not allowed in window specification")]),
    oracle(4016, "ER_SQL_REPLICA_SKIP_COUNTER_USED_WITH_GTID_MODE_ON", Kind::OK, "events are skipped for channels that assign GTIDs alone; commit an empty transaction for others", "The value of sql_replica_skip_counter will only take effect for channels running with ASSIGN_GTIDS_TO_ANONYMOUS_TRANSACTIONS <> OFF"),
    row(4017, "ER_NOT_ALLOWED_WINDOW_FRAME", Kind::INVALID_ARGUMENT, "in MariaDB, the function takes no frame; leave it out")
        .prints(&[(MYSQL, "Window frame is not allowed with '{x}'")]),
    oracle(4017, "ER_USING_ASSIGN_GTIDS_TO_ANONYMOUS_TRANSACTIONS_AS_LOCAL_OR_UUID", Kind::OK, "with GTIDs of its own a replica cannot take over from its source; switch GTIDs on at the source, if you can", "Using ASSIGN_GTIDS_TO_ANONYMOUS_TRANSACTIONS creates limitations on the replication topology - you cannot fail over between downstream and upstream servers. Only use this option if it is not possible to enable GTIDs on the source, for instance, because of lack of permissions. If possible, use the procedure for enabling GTID transactions online instead, as described in the documentation"),
    row(4018, "ER_NO_ORDER_LIST_IN_WINDOW_SPEC", Kind::INVALID_ARGUMENT, "the window needs ORDER BY; add it"),
    row(4019, "ER_RANGE_FRAME_NEEDS_SIMPLE_ORDERBY", Kind::INVALID_ARGUMENT, "in MariaDB, a frame by RANGE needs ORDER BY one column; correct it")
        .prints(&[(MYSQL, "RANGE-type frame requires ORDER BY clause with single sort key")]),
    oracle(4019, "ER_CANT_SET_SQL_AFTER_OR_BEFORE_GTIDS_WITH_ANONYMOUS_TO_GTID", Kind::INVALID_ARGUMENT, "START REPLICA UNTIL cannot name GTIDs on this channel; leave UNTIL out", "The SQL_AFTER_GTIDS or SQL_BEFORE_GTIDS clauses for START REPLICA cannot be used when the replication channel is configured with ASSIGN_GTIDS_TO_ANONYMOUS_TRANSACTIONS = LOCAL|<UUID>"),
    row(4020, "ER_WRONG_TYPE_FOR_ROWS_FRAME", Kind::INVALID_ARGUMENT, "in MariaDB, a frame by ROWS takes a whole number; correct it")
        .prints(&[(MYSQL, "Integer is required for ROWS-type frame")]),
    oracle(4020, "ER_ANONYMOUS_TO_GTID_UUID_SAME_AS_GROUP_NAME", Kind::FAILED_PRECONDITION, "the channel gives GTIDs the name of the group; choose another UUID", "Replication '{x}' is configured with ASSIGN_GTIDS_TO_ANONYMOUS_TRANSACTIONS = <UUID> where the UUID value is equal to the group_replication_group_name"),
    row(4021, "ER_WRONG_TYPE_FOR_RANGE_FRAME", Kind::INVALID_ARGUMENT, "in MariaDB, a frame by RANGE takes a number; correct it")
        .prints(&[(MYSQL, "Numeric datatype is required for RANGE-type frame")]),
    oracle(4021, "ER_CANT_USE_SAME_UUID_AS_GROUP_NAME", Kind::INVALID_ARGUMENT, "the UUID for GTIDs is the name of the group; take another one", "CHANGE REPLICATION SOURCE TO ASSIGN_GTIDS_TO_ANONYMOUS_TRANSACTIONS = <UUID> cannot be executed because the UUID value is equal to the group_replication_group_name"),
    row(4022, "ER_FRAME_EXCLUSION_NOT_SUPPORTED", Kind::UNSUPPORTED, "in MariaDB, a frame cannot leave rows out yet; do without EXCLUDE")
        .prints(&[(MYSQL, "Frame exclusion is not supported yet")]),
    oracle(4022, "ER_GRP_RPL_RECOVERY_CHANNEL_STILL_RUNNING", Kind::BUSY, "the recovery of the member waits for a lock, and does not stop; end the backup or transaction that has it", "The group_replication_recovery channel is still running, most likely it is waiting for a database/table lock, which is preventing the channel from stopping. Please check database/table locks, including the ones created by backup tools"),
    row(4023, "ER_WINDOW_FUNCTION_DONT_HAVE_FRAME", Kind::INVALID_ARGUMENT, "in MariaDB, the function over a window has no frame; remove it")
        .prints(&[(MYSQL, "This window function may not have a window frame")]),
    oracle(4023, "ER_INNODB_INVALID_AUTOEXTEND_SIZE_VALUE", Kind::INVALID_ARGUMENT, "AUTOEXTEND_SIZE is a multiple of 4M; correct that size", "AUTOEXTEND_SIZE should be a multiple of {x}M"),
    row(4024, "ER_INVALID_NTILE_ARGUMENT", Kind::OUT_OF_RANGE, "in MariaDB, NTILE takes numbers over 0; correct it")
        .prints(&[(MYSQL, "Argument of NTILE must be greater than 0")]),
    oracle(4024, "ER_INNODB_INCOMPATIBLE_WITH_TABLESPACE", Kind::UNSUPPORTED, "the option does not go with a shared tablespace; leave it out, or use one file per table", "InnoDB: \"{x}\" not allowed with general tablespaces"),
    row(4025, "ER_CONSTRAINT_FAILED", Kind::CONSTRAINT, "in MariaDB, a row breaks a CHECK of the table, which the text names; correct the row").prints(&[(MYSQL, "CONSTRAINT `{x}` failed for `{x}`.`{x}`"), (MYSQL, "CONSTRAINT {x} failed for {x}.{x}")]),
    oracle(4025, "ER_INNODB_AUTOEXTEND_SIZE_OUT_OF_RANGE", Kind::OUT_OF_RANGE, "AUTOEXTEND_SIZE is out of range; take 4M to 4G", "AUTOEXTEND_SIZE value should be between {x}M and {x}M"),
    row(4026, "ER_EXPRESSION_IS_TOO_BIG", Kind::TOO_LARGE, "in MariaDB, an expression of the table is too long; shorten it")
        .prints(&[(MYSQL, "Expression in the {x} clause is too big")]),
    oracle(4026, "ER_CANNOT_USE_AUTOEXTEND_SIZE_CLAUSE", Kind::INVALID_ARGUMENT, "this tablespace takes no AUTOEXTEND_SIZE; leave it out", "AUTOEXTEND_SIZE clause is not valid for {x} tablespace"),
    row(4027, "ER_ERROR_EVALUATING_EXPRESSION", Kind::INTERNAL, "in MariaDB, an expression of the table could not be computed; correct its definition").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Got an error evaluating stored expression {x}")]),
    oracle(4027, "ER_ROLE_GRANTED_TO_ITSELF", Kind::INVALID_ARGUMENT, "the role would be granted to itself in a ring; leave one GRANT out", "User account {x} is directly or indirectly granted to the role {x}. The GRANT would create a loop"),
    row(4028, "ER_CALCULATING_DEFAULT_VALUE", Kind::INTERNAL, "in MariaDB, the default of a column could not be computed; give a value").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Got an error when calculating default value for `{x}`")]),
    oracle(4028, "ER_TABLE_MUST_HAVE_A_VISIBLE_COLUMN", Kind::INVALID_ARGUMENT, "a table needs one column that is visible; make one VISIBLE", "A table must have at least one visible column"),
    row(4029, "ER_EXPRESSION_REFERS_TO_UNINIT_FIELD", Kind::OK, "in MariaDB, an expression reads a column that has no value yet; change their order"),
    oracle(4029, "ER_INNODB_COMPRESSION_FAILURE", Kind::INTERNAL, "the data could not be compressed; see the number in the text", "Compression failed with the following error : {x}").effect(Effect::NOT_APPLIED),
    row(4030, "ER_PARTITION_DEFAULT_ERROR", Kind::INVALID_ARGUMENT, "in MariaDB, only one partition can be the DEFAULT; remove one")
        .prints(&[(MYSQL, "Only one DEFAULT partition allowed")]),
    oracle(4030, "ER_WARN_ASYNC_CONN_FAILOVER_NETWORK_NAMESPACE", Kind::OK, "the network namespace is not used yet; set it with CHANGE REPLICATION SOURCE", "The parameter network_namespace is reserved for future use. Please use the CHANGE REPLICATION SOURCE command to set channel network_namespace parameter"),
    closing(4031, "ER_CLIENT_INTERACTION_TIMEOUT", Kind::CLOSED, "MySQL closed the idle connection, and undid an open transaction; connect again, then run all of it"),
    row(4031, "ER_REFERENCED_TRG_DOES_NOT_EXIST", Kind::NOT_FOUND, "the trigger that this one should follow or precede is not there; correct its name")
        .context(MARIADB).text("Referenced trigger '{name}' for the given action time and event type does not exist"),
    row(4032, "ER_INVALID_DEFAULT_PARAM", Kind::INVALID_ARGUMENT, "in MariaDB, DEFAULT and IGNORE cannot be sent there; send a value")
        .prints(&[(MYSQL, "Default/ignore value is not supported for such parameter usage")]),
    oracle(4032, "ER_INVALID_CAST_TO_GEOMETRY", Kind::INVALID_ARGUMENT, "the geometry cannot be cast to this type; convert it in another way", "Invalid cast from {x} to {x}"),
    row(4033, "ER_BINLOG_NON_SUPPORTED_BULK", Kind::UNSUPPORTED, "in MariaDB, sending many rows at once needs binlog_format = ROW; set it, or send them one by one")
        .prints(&[(MYSQL, "Only row based replication supported for bulk operations")]),
    oracle(4033, "ER_INVALID_CAST_POLYGON_RING_DIRECTION", Kind::INVALID_ARGUMENT, "a ring of the polygon runs the wrong way round; reverse its points", "Invalid cast from {x} to {x}. A polygon ring is in the wrong direction"),
    row(4034, "ER_BINLOG_UNCOMPRESS_ERROR", Kind::CORRUPT, "in MariaDB, a compressed part of the binary log is damaged; fetch it again")
        .prints(&[(MYSQL, "Uncompress the compressed binlog failed")]),
    oracle(4034, "ER_GIS_DIFFERENT_SRIDS_AGGREGATION", Kind::INVALID_ARGUMENT, "the geometries to collect have different SRIDs; make them all equal", "Arguments to function {x} contains geometries with different SRIDs: {x} and {x}. All geometries must have the same SRID"),
    row(4035, "ER_JSON_BAD_CHR", Kind::INVALID_ARGUMENT, "in MariaDB, the JSON has a broken character; correct the text")
        .prints(&[(MYSQL, "Broken JSON string in argument {x} to function '{x}' at position {x}")]),
    oracle(4035, "ER_RELOAD_KEYRING_FAILURE", Kind::INTERNAL, "the keyring could not be loaded again, and the old one is in use; see the error log", "Keyring reload failed. Please check error log for more details").effect(Effect::NOT_APPLIED),
    row(4036, "ER_JSON_NOT_JSON_CHR", Kind::INVALID_ARGUMENT, "in MariaDB, the JSON has a character that it may not; correct the text")
        .prints(&[(MYSQL, "Character disallowed in JSON in argument {x} to function '{x}' at position {x}")]),
    oracle(4036, "ER_SDI_GET_KEYS_INVALID_TABLESPACE", Kind::NOT_FOUND, "there is no such tablespace to describe; correct its number", "Tablespace '{x}' is invalid for SDI operations"),
    row(4037, "ER_JSON_EOS", Kind::INVALID_ARGUMENT, "in MariaDB, the JSON ends too early; see whether its column cut it")
        .prints(&[(MYSQL, "Unexpected end of JSON text in argument {x} to function '{x}'")]),
    oracle(4037, "ER_CHANGE_RPL_SRC_WRONG_COMPRESSION_ALGORITHM_SIZE", Kind::TOO_LARGE, "the list of compressions for the channel is too long; shorten it to three", "Value too long setting SOURCE_COMPRESSION_ALGORITHMS option to a {x} chars long string for channel '{x}'"),
    row(4038, "ER_JSON_SYNTAX", Kind::INVALID_ARGUMENT, "the text is no JSON; correct it from the place that the text names"),
    row(4039, "ER_JSON_ESCAPING", Kind::INVALID_ARGUMENT, "in MariaDB, the JSON has a wrong escape; correct the backslash")
        .prints(&[(MYSQL, "Incorrect escaping in JSON text in argument {x} to function '{x}' at position {x}")]),
    oracle(4039, "ER_CANT_USE_SAME_UUID_AS_VIEW_CHANGE_UUID", Kind::INVALID_ARGUMENT, "the UUID for GTIDs is that of the group's view changes; take a third one", "CHANGE REPLICATION SOURCE TO ASSIGN_GTIDS_TO_ANONYMOUS_TRANSACTIONS = <UUID> cannot be executed because the UUID value is equal to the group_replication_view_change_uuid"),
    row(4040, "ER_JSON_DEPTH", Kind::TOO_LARGE, "in MariaDB, the JSON is nested too deep; make it flatter")
        .prints(&[(MYSQL, "Limit of {x} on JSON nested structures depth is reached in argument {x} to function '{x}' at position {x}")]),
    oracle(4040, "ER_ANONYMOUS_TO_GTID_UUID_SAME_AS_VIEW_CHANGE_UUID", Kind::FAILED_PRECONDITION, "the channel gives GTIDs the UUID of the group's view changes; change it first", "Replication '{x}' is configured with ASSIGN_GTIDS_TO_ANONYMOUS_TRANSACTIONS = <UUID> where the UUID value is equal to the group_replication_view_change_uuid"),
    row(4041, "ER_JSON_PATH_EOS", Kind::INVALID_ARGUMENT, "in MariaDB, the path into the JSON ends too early; correct it")
        .prints(&[(MYSQL, "Unexpected end of JSON path in argument {x} to function '{x}'")]),
    oracle(4041, "ER_GRP_RPL_VIEW_CHANGE_UUID_FAIL_GET_VARIABLE", Kind::INTERNAL, "the server cannot read group_replication_view_change_uuid; see its log", "Unable to retrieve group_replication_view_change_uuid variable during server checks on replication operations").effect(Effect::NOT_APPLIED),
    row(4042, "ER_JSON_PATH_SYNTAX", Kind::INVALID_ARGUMENT, "in MariaDB, the path into the JSON is wrong; write $.name")
        .prints(&[(MYSQL, "Syntax error in JSON path in argument {x} to function '{x}' at position {x}")]),
    oracle(4042, "ER_WARN_ADUIT_LOG_MAX_SIZE_AND_PRUNE_SECONDS", Kind::OK, "audit_log_max_size decides, and audit_log_prune_seconds has no effect; keep one of them", "Both audit_log_max_size and audit_log_prune_seconds are set to non-zero. audit_log_max_size takes precedence and audit_log_prune_seconds is ignored"),
    row(4043, "ER_JSON_PATH_DEPTH", Kind::TOO_LARGE, "in MariaDB, the path into the JSON is too deep; make it shorter")
        .prints(&[(MYSQL, "Limit of {x} on JSON path depth is reached in argument {x} to function '{x}' at position {x}")]),
    oracle(4043, "ER_WARN_ADUIT_LOG_MAX_SIZE_CLOSE_TO_ROTATE_ON_SIZE", Kind::OK, "the audit log is cut in pieces that are too large for its limit; lower audit_log_rotate_on_size", "audit_log_rotate_on_size is not granular enough for the value of audit_log_max_size supplied. Should be at least {x} times smaller"),
    row(4044, "ER_JSON_PATH_NO_WILDCARD", Kind::INVALID_ARGUMENT, "in MariaDB, the path into the JSON cannot have * or a range here; name one place")
        .prints(&[(MYSQL, "Wildcards or range in JSON path not allowed in argument {x} to function '{x}'")]),
    oracle(4044, "ER_KERBEROS_CREATE_USER", Kind::INVALID_ARGUMENT, "the user for Kerberos has no realm; write IDENTIFIED WITH authentication_kerberos BY 'REALM'", "Create/Alter user has failed, Configured user realm as authentication string is empty, Please make sure to configure authentication string as user realm"),
    row(4045, "ER_JSON_PATH_ARRAY", Kind::INVALID_ARGUMENT, "in MariaDB, the path into the JSON must end with an array; add its place, as [0]")
        .prints(&[(MYSQL, "JSON path should end with an array identifier in argument {x} to function '{x}'")]),
    oracle(4045, "ER_INSTALL_PLUGIN_CONFLICT_CLIENT", Kind::FAILED_PRECONDITION, "two plugins exclude each other; uninstall the one that the text names", "Cannot install the {x} plugin when the {x} plugin is installed"),
    row(4046, "ER_JSON_ONE_OR_ALL", Kind::INVALID_ARGUMENT, "in MariaDB, the function takes 'one' or 'all'; correct it")
        .prints(&[(MYSQL, "Argument 2 to function '{x}' must be \"one\" or \"all\"")]),
    oracle(4046, "ER_DA_ERROR_LOG_COMPONENT_FLUSH_FAILED", Kind::OK, "an error log could not be opened again; see path and rights, for it may not rotate", "{x} error logging component(s) failed to flush. For file-based logs this can happen when the path or permissions of the log-file have changed. Failure to flush filed-based logs may affect log-rotation"),
    row(4047, "ER_UNSUPPORTED_COMPRESSED_TABLE", Kind::READ_ONLY, "in MariaDB, InnoDB writes no table with ROW_FORMAT=COMPRESSED here; set innodb_read_only_compressed = OFF, or take another format")
        .prints(&[(MYSQL, "InnoDB refuses to write tables with ROW_FORMAT=COMPRESSED or KEY_BLOCK_SIZE")]),
    oracle(4047, "ER_WARN_SQL_AFTER_MTS_GAPS_GAP_NOT_CALCULATED", Kind::OK, "the replica goes by GTIDs and looked for no gaps; use UNTIL SQL_AFTER_GTIDS", "The until clause SQL_AFTER_MTS_GAPS is being used for channel '{x}' when GTID_MODE = ON and SOURCE_AUTO_POSITION=1 meaning the server did not compute internally what gaps may exist in the relay log transaction execution. To close any execution gaps use either the SQL_BEFORE_GTIDS or SQL_AFTER_GTIDS until clause"),
    row(4048, "ER_GEOJSON_INCORRECT", Kind::INVALID_ARGUMENT, "in MariaDB, the text is no GeoJSON; correct it")
        .prints(&[(MYSQL, "Incorrect GeoJSON format specified for st_geomfromgeojson function")]),
    oracle(4048, "ER_INVALID_ASSIGNMENT_TARGET", Kind::INVALID_ARGUMENT, "INSERT or UPDATE cannot set this; name a column of the table", "Invalid target for assignment in INSERT or UPDATE statement '{x}'"),
    row(4049, "ER_GEOJSON_TOO_FEW_POINTS", Kind::INVALID_ARGUMENT, "in MariaDB, a line in the GeoJSON has too few points; give two")
        .prints(&[(MYSQL, "Incorrect GeoJSON format - too few points for linestring specified")]),
    oracle(4049, "ER_OPERATION_NOT_ALLOWED_ON_GR_SECONDARY", Kind::NOT_LEADER, "a secondary of the group cannot do this; do it on the primary", "This operation cannot be performed on a Group Replication secondary member, it must be done on the group primary"),
    row(4050, "ER_GEOJSON_NOT_CLOSED", Kind::INVALID_ARGUMENT, "in MariaDB, a polygon in the GeoJSON is not closed; end it where it begins")
        .prints(&[(MYSQL, "Incorrect GeoJSON format - polygon not closed")]),
    oracle(4050, "ER_GRP_RPL_FAILOVER_CHANNEL_STATUS_PROPAGATION", Kind::BUSY, "the members were not told of the source's failover; send it again", "Unable to propagate the SOURCE_CONNECTION_AUTO_FAILOVER value for channel '{x}' to group replication members. Please retry the operation"),
    row(4051, "ER_JSON_PATH_EMPTY", Kind::INVALID_ARGUMENT, "in MariaDB, the function does not take the path '$'; name a place in the JSON")
        .prints(&[(MYSQL, "Path expression '$' is not allowed in argument {x} to function '{x}'")]),
    oracle(4051, "ER_WARN_AUDIT_LOG_FORMAT_UNIX_TIMESTAMP_ONLY_WHEN_JSON", Kind::OK, "the time of the audit log as a number goes with JSON alone; set audit_log_format = JSON", "audit_log_format_unix_timestamp is applicable only when audit_log_format = JSON"),
    row(4052, "ER_SLAVE_SAME_ID", Kind::FAILED_PRECONDITION, "in MariaDB, another replica has the same server_id; give each its own")
        .prints(&[(MYSQL, "A slave with the same server_uuid/server_id as this slave has connected to the master")]),
    oracle(4052, "ER_INVALID_MFA_PLUGIN_SPECIFIED", Kind::INVALID_ARGUMENT, "the plugin does not suit this factor of the login; take another plugin, or another factor", "Invalid plugin \"{x}\" specified as {x} factor during \"{x}\""),
    row(4053, "ER_FLASHBACK_NOT_SUPPORTED", Kind::UNSUPPORTED, "in MariaDB, this cannot be flashed back; restore it from a backup")
        .prints(&[(MYSQL, "Flashback does not support {x} {x}")]),
    oracle(4053, "ER_IDENTIFIED_BY_UNSUPPORTED", Kind::UNSUPPORTED, "this way of login takes no password; leave IDENTIFIED BY out", "IDENTIFIED BY clause during \"{x}\" not supported for plugin \"{x}\""),
    row(4054, "ER_KEYS_OUT_OF_ORDER", Kind::INVALID_ARGUMENT, "in MariaDB, rows of a bulk load are not in the order of the key; sort them")
        .prints(&[(MYSQL, "Keys are out order during bulk load")]),
    oracle(4054, "ER_INVALID_PLUGIN_FOR_REGISTRATION", Kind::UNSUPPORTED, "a login of this plugin needs no registration; leave that out", "This operation is not supported for plugin \"{x}\""),
    row(4055, "ER_OVERLAPPING_KEYS", Kind::CONSTRAINT, "in MariaDB, rows of a bulk load would stand twice; load them into an empty range")
        .prints(&[(MYSQL, "Bulk load rows overlap existing rows")]),
    oracle(4055, "ER_PLUGIN_REQUIRES_REGISTRATION", Kind::UNAUTHENTICATED, "the second factor of the login is not registered yet; run the client with --register-factor", "Authentication plugin requires registration. Please refer ALTER USER syntax or set --register-factor command line option to do registration"),
    row(4056, "ER_REQUIRE_ROW_BINLOG_FORMAT", Kind::FAILED_PRECONDITION, "in MariaDB, this engine wants binlog_format = ROW; set it")
        .prints(&[(MYSQL, "Can't execute updates on master with binlog_format != ROW")]),
    oracle(4056, "ER_MFA_METHOD_EXISTS", Kind::ALREADY_EXISTS, "the user has this factor of the login already; write MODIFY, or DROP it first", "{x} factor authentication method exists. Please do ALTER USER... DROP {x} factor before doing this operation OR do ALTER USER... MODIFY {x} factor... to modify existing {x} factor authentication method"),
    row(4057, "ER_ISOLATION_MODE_NOT_SUPPORTED", Kind::UNSUPPORTED, "in MariaDB, MyRocks has READ COMMITTED and REPEATABLE READ alone; take one of them")
        .prints(&[(MYSQL, "MyRocks supports only READ COMMITTED and REPEATABLE READ isolation levels. Please change from current isolation level {x}")]),
    oracle(4057, "ER_MFA_METHOD_NOT_EXISTS", Kind::NOT_FOUND, "the user has no such factor of the login; write ADD first", "{x} factor authentication method doesn't exist. Please do ALTER USER... ADD {x} factor... before doing this operation"),
    row(4058, "ER_ON_DUPLICATE_DISABLED", Kind::UNSUPPORTED, "in MariaDB, with unique checks off MyRocks cannot replace rows; switch them on")
        .prints(&[(MYSQL, "When unique checking is disabled in MyRocks, INSERT,UPDATE,LOAD statements with clauses that update or replace the key (i.e. INSERT ON DUPLICATE KEY UPDATE, REPLACE) are not allowed. Query: {x}")]),
    oracle(4058, "ER_AUTHENTICATION_POLICY_MISMATCH", Kind::FAILED_PRECONDITION, "the factors do not suit authentication_policy; take those that it names", "{x} factor authentication method does not match against authentication policy. Please refer @@authentication_policy system variable"),
    row(4059, "ER_UPDATES_WITH_CONSISTENT_SNAPSHOT", Kind::FAILED_PRECONDITION, "in MariaDB, a transaction WITH CONSISTENT SNAPSHOT cannot write here; begin without")
        .prints(&[(MYSQL, "Can't execute updates when you started a transaction with START TRANSACTION WITH CONSISTENT [ROCKSDB] SNAPSHOT")]),
    oracle(4059, "ER_PLUGIN_REGISTRATION_DONE", Kind::OK, "the factor was registered already; nothing to do", "The registration for {x} factor authentication method is already completed. You cannot perform registration multiple times"),
    row(4060, "ER_ROLLBACK_ONLY", Kind::ABORTED, "in MariaDB, the transaction was rolled back, and can only be ended; send ROLLBACK, then run it again").lost(Lost::TRANSACTION)
        .prints(&[(MYSQL, "This transaction was rolled back and cannot be committed. Only supported operation is to roll it back, so all pending changes will be discarded. Please restart another transaction")]),
    oracle(4060, "ER_INVALID_USER_FOR_REGISTRATION", Kind::PERMISSION_DENIED, "a factor is registered by its own user alone; log in as him", "The registration operation is not allowed for user '{x}'@'{x}'. The operation can only be performed in user's own session"),
    row(4061, "ER_ROLLBACK_TO_SAVEPOINT", Kind::UNSUPPORTED, "in MariaDB, MyRocks cannot go back to a savepoint after changes; roll the whole transaction back")
        .prints(&[(MYSQL, "MyRocks currently does not support ROLLBACK TO SAVEPOINT if modifying rows")]),
    oracle(4061, "ER_USER_REGISTRATION_FAILED", Kind::UNAUTHENTICATED, "the device could not be registered; try it again, and see its log", "Authentication plugin's registration failed"),
    row(4062, "ER_ISOLATION_LEVEL_WITH_CONSISTENT_SNAPSHOT", Kind::UNSUPPORTED, "in MariaDB, a consistent snapshot needs REPEATABLE READ here; set it")
        .prints(&[(MYSQL, "Only REPEATABLE READ isolation level is supported for START TRANSACTION WITH CONSISTENT SNAPSHOT in RocksDB Storage Engine")]),
    oracle(4062, "ER_MFA_METHODS_INVALID_ORDER", Kind::INVALID_ARGUMENT, "factors of the login are added in their order; begin with the second", "{x} factor authentication method should be added before {x} factor authentication method"),
    row(4063, "ER_UNSUPPORTED_COLLATION", Kind::UNSUPPORTED, "in MariaDB, MyRocks cannot index that collation; take a binary one")
        .prints(&[(MYSQL, "Unsupported collation on string indexed column {x}.{x} Use binary collation ({x})")]),
    oracle(4063, "ER_MFA_METHODS_IDENTICAL", Kind::INVALID_ARGUMENT, "two factors of the login are the same; take different ones", "Authentication factor should be different"),
    row(4064, "ER_METADATA_INCONSISTENCY", Kind::CORRUPT, "in MariaDB, MyRocks knows a table that the server does not; the text says what to move")
        .prints(&[(MYSQL, "Table '{x}' does not exist, but metadata information exists inside MyRocks. This is a sign of data inconsistency. Please check if '{x}.frm' exists, and try to restore it if it does not exist")]),
    oracle(4064, "ER_INVALID_MFA_OPERATIONS_FOR_PASSWORDLESS_USER", Kind::UNSUPPORTED, "the user logs in without a password, so that his factors stay; set a password first", "The operation \"{x}\" cannot be performed for user '{x}'@'{x}' configured to connect without a password"),
    row(4065, "ER_CF_DIFFERENT", Kind::INVALID_ARGUMENT, "in MariaDB, a column family has other flags already; take a new one")
        .prints(&[(MYSQL, "Column family ('{x}') flag ({x}) is different from an existing flag ({x}). Assign a new CF flag, or do not change existing CF flag")]),
    oracle(4065, "ER_CHANGE_REPLICATION_SOURCE_NO_OPTIONS_FOR_GTID_ONLY", Kind::FAILED_PRECONDITION, "GTID_ONLY needs gtid_mode = ON, SOURCE_AUTO_POSITION = 1 and REQUIRE_ROW_FORMAT = 1; set these first", "GTID_ONLY cannot be enabled for replication channel '{x}'. You need GTID_MODE = ON, SOURCE_AUTO_POSITION = 1 and REQUIRE_ROW_FORMAT = 1"),
    row(4066, "ER_RDB_TTL_DURATION_FORMAT", Kind::INVALID_ARGUMENT, "in MariaDB, the time to live is no whole number; correct it")
        .prints(&[(MYSQL, "TTL duration ({x}) in MyRocks must be an unsigned non-null 64-bit integer")]),
    oracle(4066, "ER_CHANGE_REP_SOURCE_CANT_DISABLE_REQ_ROW_FORMAT_WITH_GTID_ONLY", Kind::FAILED_PRECONDITION, "the channel has GTID_ONLY, so REQUIRE_ROW_FORMAT stays; set GTID_ONLY = 0 first", "REQUIRE_ROW_FORMAT cannot be disabled for replication channel '{x}' when GTID_ONLY=1"),
    row(4067, "ER_RDB_STATUS_GENERAL", Kind::IO, "in MariaDB, RocksDB failed with the number of the text; see the log of the server")
        .prints(&[(MYSQL, "Status error {x} received from RocksDB: {x}")]),
    oracle(4067, "ER_CHANGE_REP_SOURCE_CANT_DISABLE_AUTO_POSITION_WITH_GTID_ONLY", Kind::FAILED_PRECONDITION, "the channel has GTID_ONLY, so SOURCE_AUTO_POSITION stays; set GTID_ONLY = 0 before", "SOURCE_AUTO_POSITION cannot be disabled for replication channel '{x}' when GTID_ONLY=1"),
    row(4068, "ER_RDB_STATUS_MSG", Kind::IO, "in MariaDB, RocksDB failed, and the text says where; see the log of the server")
        .prints(&[(MYSQL, "{x}, Status error {x} received from RocksDB: {x}")]),
    oracle(4068, "ER_CHANGE_REP_SOURCE_CANT_DISABLE_GTID_ONLY_WITHOUT_POSITIONS", Kind::INVALID_ARGUMENT, "without GTID_ONLY the channel needs its place again; give SOURCE_LOG_FILE and SOURCE_LOG_POS", "When disabling GTID_ONLY and SOURCE_AUTO_POSITION FOR CHANNEL '{x}' you must provide SOURCE_LOG_FILE and SOURCE_LOG_POS as source positions are invalid"),
    row(4069, "ER_RDB_TTL_UNSUPPORTED", Kind::UNSUPPORTED, "in MariaDB, a time to live needs a primary key; add one")
        .prints(&[(MYSQL, "TTL support is currently disabled when table has a hidden PK")]),
    oracle(4069, "ER_CHANGE_REP_SOURCE_CANT_DISABLE_AUTO_POS_WITHOUT_POSITIONS", Kind::INVALID_ARGUMENT, "without SOURCE_AUTO_POSITION the channel needs its place again; give SOURCE_LOG_FILE and SOURCE_LOG_POS too", "When disabling SOURCE_AUTO_POSITION FOR CHANNEL '{x}' you must provide SOURCE_LOG_FILE and SOURCE_LOG_POS as source positions are invalid"),
    row(4070, "ER_RDB_TTL_COL_FORMAT", Kind::INVALID_ARGUMENT, "in MariaDB, the column of the time to live is wrong; make it BIGINT UNSIGNED NOT NULL")
        .prints(&[(MYSQL, "TTL column ({x}) in MyRocks must be an unsigned non-null 64-bit integer, exist inside the table, and have an accompanying ttl duration")]),
    oracle(4070, "ER_CHANGE_REP_SOURCE_GR_CHANNEL_WITH_GTID_MODE_NOT_ON", Kind::FAILED_PRECONDITION, "a channel of a group needs GTIDs; set gtid_mode = ON before", "When configuring a group replication channel you must do it when GTID_MODE = ON"),
    row(4071, "ER_PER_INDEX_CF_DEPRECATED", Kind::OK, "in MariaDB, column families for each index are old; leave them out"),
    oracle(4071, "ER_CANT_USE_GTID_ONLY_WITH_GTID_MODE_NOT_ON", Kind::FAILED_PRECONDITION, "the channel has GTID_ONLY, and the server no GTIDs; set gtid_mode = ON, then start the replica", "Replication cannot start{x} with GTID_ONLY = 1 as this server uses @@GLOBAL.GTID_MODE <> ON"),
    row(4072, "ER_KEY_CREATE_DURING_ALTER", Kind::INTERNAL, "in MariaDB, MyRocks could not define the new keys; see the log of the server")
        .prints(&[(MYSQL, "MyRocks failed creating new key definitions during alter")]),
    oracle(4072, "ER_WARN_C_DISABLE_GTID_ONLY_WITH_SOURCE_AUTO_POS_INVALID_POS", Kind::OK, "the place of the channel may be old; start the replica, and let it apply one transaction", "The replication positions relative to the source may be out-of-date on channel '{x}', due to the use of GTID_ONLY=1. The out-of-date positions can still be used in some cases so, in order to update them, we suggest that you start the replication to receive and apply at least one transaction, which will set the positions to valid values"),
    row(4073, "ER_SK_POPULATE_DURING_ALTER", Kind::INTERNAL, "in MariaDB, MyRocks could not fill the new index; see the log of the server")
        .prints(&[(MYSQL, "MyRocks failed populating secondary key during alter")]),
    oracle(4073, "ER_DA_SSL_FIPS_MODE_ERROR", Kind::TLS, "FIPS mode cannot be set; see the OpenSSL of the machine", "SSL fips mode error: {x}"),
    row(4074, "ER_SUM_FUNC_WITH_WINDOW_FUNC_AS_ARG", Kind::INVALID_ARGUMENT, "in MariaDB, a function over a window cannot stand in a sum; use a subquery")
        .prints(&[(MYSQL, "Window functions can not be used as arguments to group functions")]),
    oracle(4074, "ER_VALUE_OUT_OF_RANGE", Kind::OK, "a setting was out of its range and moved into it; correct it", "{x}={x} is outside the valid range [{x},{x}]. {x} will be used"),
    row(4075, "ER_NET_OK_PACKET_TOO_LARGE", Kind::TOO_LARGE, "in MariaDB, the statement has run, and what the server would say of it is too long; read back").effect(Effect::MAYBE_APPLIED)
        .prints(&[(MYSQL, "OK packet too large")]),
    oracle(4075, "ER_FULLTEXT_WITH_ROLLUP", Kind::UNSUPPORTED, "MATCH does not take columns of ROLLUP; do the ROLLUP outside", "MATCH does not support ROLLUP columns"),
    row(4076, "ER_GEOJSON_EMPTY_COORDINATES", Kind::INVALID_ARGUMENT, "in MariaDB, the GeoJSON has no coordinates; add them")
        .prints(&[(MYSQL, "Incorrect GeoJSON format - empty 'coordinates' array")]),
    oracle(4076, "ER_REGEXP_MISSING_RESOURCE", Kind::INTERNAL, "the library for regular expressions lacks its data; install ICU's data files again", "Missing locale resource in regular expression library").effect(Effect::NOT_APPLIED),
    row(4077, "ER_MYROCKS_CANT_NOPAD_COLLATION", Kind::UNSUPPORTED, "in MariaDB, MyRocks has no collation with NOPAD; take another")
        .prints(&[(MYSQL, "MyRocks doesn't currently support collations with \"No pad\" attribute")]),
    oracle(4077, "ER_WARN_REGEXP_USING_DEFAULT", Kind::OK, "regular expressions go by no language of their own; nothing to do", "Regular expression library used default (root) locale"),
    row(4078, "ER_ILLEGAL_PARAMETER_DATA_TYPES2_FOR_OPERATION", Kind::INVALID_ARGUMENT, "in MariaDB, the operation does not take these two types; CAST one")
        .prints(&[(MYSQL, "Illegal parameter data types {x} and {x} for operation '{x}'")]),
    oracle(4078, "ER_REGEXP_MISSING_FILE", Kind::INTERNAL, "the library for regular expressions lacks a file; reinstall the server with its icudt folder", "Missing data file in regular expression library").effect(Effect::NOT_APPLIED),
    row(4079, "ER_ILLEGAL_PARAMETER_DATA_TYPE_FOR_OPERATION", Kind::INVALID_ARGUMENT, "in MariaDB, the operation does not take this type; CAST it")
        .prints(&[(MYSQL, "Illegal parameter data type {x} for operation '{x}'")]),
    oracle(4079, "ER_WARN_DEPRECATED_COLLATION", Kind::OK, "the character set of the collation will go; use one of utf8mb4", "'{x}' is a collation of the deprecated character set {x}. Please consider using {x} with an appropriate collation instead"),
    row(4080, "ER_WRONG_PARAMCOUNT_TO_CURSOR", Kind::INVALID_ARGUMENT, "in MariaDB, the cursor takes another count of parameters; correct OPEN")
        .prints(&[(MYSQL, "Incorrect parameter count to cursor '{x}'")]),
    oracle(4080, "ER_CONCURRENT_PROCEDURE_USAGE", Kind::BUSY, "the same function of the server runs already, and this call did nothing; wait, then call it again", "The {x} was called when there was already another concurrent call to this procedure. No action was taken. Wait for other calls to {x} to finish before retrying"),
    closing(4081, "ER_DA_GLOBAL_CONN_LIMIT", Kind::QUOTA_EXCEEDED, "all connections together needed more memory than global_connection_memory_limit, and MySQL closed this one; send less at a time or raise it, and read back").effect(Effect::MAYBE_APPLIED)
        .prints(&[(MYSQL, "Connection closed. Global connection memory limit {x} bytes exceeded. Consumed {x} bytes")]),
    row(4081, "ER_UNKNOWN_STRUCTURED_VARIABLE", Kind::INVALID_ARGUMENT, "there is no variable with parts of this name; declare it").aliases(&["ER_UNKNOWN_STRUCTURED_VARIABLE"]).context(MARIADB).text("Unknown structured system variable or ROW routine variable '{x}'"),
    closing(4082, "ER_DA_CONN_LIMIT", Kind::QUOTA_EXCEEDED, "the statement needed more memory than connection_memory_limit, and MySQL closed the connection; make it smaller or raise the limit, and read back").effect(Effect::MAYBE_APPLIED)
        .prints(&[(MYSQL, "Connection closed. Connection memory limit {x} bytes exceeded. Consumed {x} bytes")]),
    row(4082, "ER_ROW_VARIABLE_DOES_NOT_HAVE_FIELD", Kind::INVALID_ARGUMENT, "the row variable has no such field; correct the name").aliases(&["ER_ROW_VARIABLE_DOES_NOT_HAVE_FIELD"]).context(MARIADB).text("Row variable '{x}' does not have a field '{x}'"),
    row(4083, "ER_END_IDENTIFIER_DOES_NOT_MATCH", Kind::INVALID_ARGUMENT, "in MariaDB, the name after END is not that at the beginning; correct it")
        .prints(&[(MYSQL, "END identifier '{x}' does not match '{x}'")]),
    oracle(4083, "ER_ALTER_OPERATION_NOT_SUPPORTED_REASON_COLUMN_TYPE_INSTANT", Kind::UNSUPPORTED, "another type of a column needs the table to be built again; leave ALGORITHM=INSTANT out", "Need to rebuild the table to change column type"),
    row(4084, "ER_SEQUENCE_RUN_OUT", Kind::EXHAUSTED, "in MariaDB, the sequence has given its last number; ALTER it to a higher MAXVALUE, or let it CYCLE").advice(Advice::FIX_CONFIG)
        .prints(&[(MYSQL, "Sequence '{x}.{x}' has run out")]),
    oracle(4084, "ER_WARN_SF_UDF_NAME_COLLISION", Kind::OK, "a loadable function has this name too; put the database in front of yours", "This function '{x}' has the same name as a loadable function (UDF). To invoke the stored function, it is necessary to qualify it with the schema name"),
    row(4085, "ER_SEQUENCE_INVALID_DATA", Kind::OUT_OF_RANGE, "in MariaDB, an option of the sequence is out of range; correct it")
        .prints(&[(MYSQL, "Sequence '{x}.{x}' has out of range value for options")]),
    oracle(4085, "ER_CANNOT_PURGE_BINLOG_WITH_BACKUP_LOCK", Kind::BUSY, "a backup holds the instance, so no binary log is purged; wait until it is done", "Could not purge binary logs since another session is executing LOCK INSTANCE FOR BACKUP. Wait for that session to release the lock"),
    row(4086, "ER_SEQUENCE_INVALID_TABLE_STRUCTURE", Kind::CORRUPT, "in MariaDB, the table of the sequence has other columns; create it again")
        .prints(&[(MYSQL, "Sequence '{x}.{x}' table structure is invalid ({x})")]),
    oracle(4086, "ER_TOO_MANY_WINDOWS", Kind::TOO_LARGE, "the query has more windows than it may; define them once with WINDOW, and use their names", "Too many windows in SELECT: {x}. Maximum allowed is {x}. Use named windows to share windows between window functions"),
    row(4087, "ER_SEQUENCE_ACCESS_ERROR", Kind::IO, "in MariaDB, the sequence cannot be read; see the log of the server").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Sequence '{x}.{x}' access error")]),
    oracle(4087, "ER_MYSQLBACKUP_CLIENT_MSG", Kind::OK, "mysqlbackup says something; see the text", ""),
    row(4088, "ER_SEQUENCE_BINLOG_FORMAT", Kind::FAILED_PRECONDITION, "in MariaDB, sequences need binlog_format = ROW or MIXED; set it")
        .prints(&[(MYSQL, "Sequences requires binlog_format mixed or row")]),
    oracle(4088, "ER_COMMENT_CONTAINS_INVALID_STRING", Kind::INVALID_ARGUMENT, "the comment has bytes that are not in its character set; correct the comment", "Comment for {x} '{x}' contains an invalid {x} character string: '{x}'"),
    row(4089, "ER_NOT_SEQUENCE", Kind::INVALID_ARGUMENT, "in MariaDB, the object, named with its database, is no sequence; correct the name")
        .prints(&[(MYSQL, "'{x}.{x}' is not a SEQUENCE")]),
    oracle(4089, "ER_DEFINITION_CONTAINS_INVALID_STRING", Kind::INVALID_ARGUMENT, "the definition has bytes that are not in its character set; correct that text", "Definition of {x} '{x}.{x}' contains an invalid {x} character string: '{x}'"),
    row(4090, "ER_NOT_SEQUENCE2", Kind::INVALID_ARGUMENT, "in MariaDB, the object is no sequence; correct the name")
        .prints(&[(MYSQL, "'{x}' is not a SEQUENCE")]),
    oracle(4090, "ER_CANT_EXECUTE_COMMAND_WITH_ASSIGNED_GTID_NEXT", Kind::FAILED_PRECONDITION, "GTID_NEXT names a GTID, and this takes none; SET GTID_NEXT = 'AUTOMATIC' first", "Can't execute the given command when @@SESSION.GTID_NEXT == 'UUID:NUMBER'"),
    row(4091, "ER_UNKNOWN_SEQUENCES", Kind::NOT_FOUND, "in MariaDB, there is no such sequence; create it, or correct the name")
        .prints(&[(MYSQL, "Unknown SEQUENCE: '{x}'")]),
    oracle(4091, "ER_XA_TEMP_TABLE", Kind::UNSUPPORTED, "temporary tables do not go into an XA transaction here; set xa_detach_on_prepare = OFF", "XA: Temporary tables cannot be accessed inside XA transactions when xa_detach_on_prepare=ON"),
    row(4092, "ER_UNKNOWN_VIEW", Kind::NOT_FOUND, "in MariaDB, there is no such view; create it, or correct the name")
        .prints(&[(MYSQL, "Unknown VIEW: '{x}'")]),
    oracle(4092, "ER_INNODB_MAX_ROW_VERSION", Kind::UNSUPPORTED, "the table was changed instantly as often as it can be; use ALGORITHM=INPLACE or COPY, or OPTIMIZE TABLE first", "Maximum row versions reached for table {x}. No more columns can be added or dropped instantly. Please use COPY/INPLACE"),
    row(4093, "ER_WRONG_INSERT_INTO_SEQUENCE", Kind::INVALID_ARGUMENT, "a sequence takes one row of all its columns; use ALTER SEQUENCE or SETVAL"),
    row(4094, "ER_OPERATION_NOT_ALLOWED_WHILE_PRIMARY_CHANGE_IS_RUNNING", Kind::NOT_LEADER, "the group changes its primary, and the server begins no transaction; find the new one, and run the whole transaction there")
        .lost(Lost::TRANSACTION)
        .prints(&[(MYSQL, "All queries have been blocked while function 'group_replication_set_as_primary()' is executing. Please refer timeout parameter of function 'group_replication_set_as_primary()'")]),
    row(4095, "ER_PACKAGE_ROUTINE_IN_SPEC_NOT_DEFINED_IN_BODY", Kind::INVALID_ARGUMENT, "in MariaDB, the body of the package lacks a routine that it promises; add it")
        .prints(&[(MYSQL, "Subroutine '{x}' is declared in the package specification but is not defined in the package body")]),
    oracle(4095, "ER_WARN_DEPRECATED_DATETIME_DELIMITER", Kind::OK, "a date is written with an odd character between its parts; write 2026-01-31 10:00:00", "Delimiter '{x}' in position {x} in datetime value '{x}' at row {x} is deprecated. Prefer the standard '{x}'"),
    row(4096, "ER_PACKAGE_ROUTINE_FORWARD_DECLARATION_NOT_DEFINED", Kind::INVALID_ARGUMENT, "in MariaDB, a routine of the package is announced and never written; write it")
        .prints(&[(MYSQL, "Subroutine '{x}' has a forward declaration but is not defined")]),
    oracle(4096, "ER_WARN_DEPRECATED_SUPERFLUOUS_DELIMITER", Kind::OK, "a date has a character too many; remove it", "Delimiter '{x}' in position {x} in datetime value '{x}' at row {x} is superfluous and is deprecated. Please remove"),
    row(4097, "ER_COMPRESSED_COLUMN_USED_AS_KEY", Kind::UNSUPPORTED, "in MariaDB, a compressed column has no index; take a plain one")
        .prints(&[(MYSQL, "Compressed column '{x}' can't be used in key specification")]),
    oracle(4097, "ER_CANNOT_PERSIST_SENSITIVE_VARIABLES", Kind::FAILED_PRECONDITION, "a secret setting is stored with a keyring component alone; install one, or set it in the file", "Cannot persist SENSITIVE system variable '{x}' because keyring component support is unavailable"),
    row(4098, "ER_UNKNOWN_COMPRESSION_METHOD", Kind::UNSUPPORTED, "in MariaDB, the server does not know this compression; take zlib"),
    oracle(4098, "ER_WARN_CANNOT_SECURELY_PERSIST_SENSITIVE_VARIABLES", Kind::OK, "a secret setting was stored as plain text; install a keyring component, and set it again", "SENSITIVE system variable '{x}' was persisted without encryption. Consider restarting server with keyring component support to persist SENSITIVE variables securely"),
    row(4099, "ER_WRONG_NUMBER_OF_VALUES_IN_TVC", Kind::INVALID_ARGUMENT, "in MariaDB, the rows of VALUES have different lengths; make them equal")
        .prints(&[(MYSQL, "The used table value constructor has a different number of values")]),
    oracle(4099, "ER_WARN_TRG_ALREADY_EXISTS", Kind::OK, "the trigger was there already; nothing to do", "Trigger '{x}' already exists on the table '{x}'.'{x}'"),
    row(4100, "ER_FIELD_REFERENCE_IN_TVC", Kind::INVALID_ARGUMENT, "in MariaDB, VALUES cannot name a column; write values")
        .prints(&[(MYSQL, "Field reference '{x}' can't be used in table value constructor")]),
    oracle(4100, "ER_IF_NOT_EXISTS_UNSUPPORTED_TRG_EXISTS_ON_DIFFERENT_TABLE", Kind::ALREADY_EXISTS, "another table has a trigger of this name; choose another name", "Trigger '{x}'.'{x}' already exists on a different table. The 'IF NOT EXISTS' clause is only supported for triggers associated with the same table"),
    row(4101, "ER_WRONG_TYPE_FOR_PERCENTILE_FUNC", Kind::INVALID_ARGUMENT, "in MariaDB, the function takes numbers; correct its column")
        .prints(&[(MYSQL, "Numeric datatype is required for {x} function")]),
    oracle(4101, "ER_IF_NOT_EXISTS_UNSUPPORTED_UDF_NATIVE_FCT_NAME_COLLISION", Kind::UNSUPPORTED, "the server has a function of its own by this name; leave IF NOT EXISTS out, or rename yours", "This function '{x}' has the same name as a native function. The 'IF NOT EXISTS' clause is not supported while creating a loadable function with the same name as a native function"),
    row(4102, "ER_ARGUMENT_NOT_CONSTANT", Kind::INVALID_ARGUMENT, "in MariaDB, the argument must be the same for all rows of a group; write a value")
        .prints(&[(MYSQL, "Argument to the {x} function is not a constant for a partition")]),
    oracle(4102, "ER_SET_PASSWORD_AUTH_PLUGIN_ERROR", Kind::UNSUPPORTED, "the password of this user is kept elsewhere; use ALTER USER", "SET PASSWORD has no significance for user '{x}'@'{x}' as the authentication method used doesn't store authentication data in the MySQL server. Please consider using ALTER USER instead if you want to change authentication parameters"),
    row(4103, "ER_ARGUMENT_OUT_OF_RANGE", Kind::OUT_OF_RANGE, "the argument must lie between 0 and 1; correct it"),
    row(4104, "ER_WRONG_TYPE_OF_ARGUMENT", Kind::INVALID_ARGUMENT, "the argument cannot be turned into a number; correct it"),
    row(4105, "ER_NOT_AGGREGATE_FUNCTION", Kind::INVALID_ARGUMENT, "in MariaDB, FETCH GROUP NEXT ROW stands outside an aggregate function; remove it")
        .prints(&[(MYSQL, "Aggregate specific instruction (FETCH GROUP NEXT ROW) used in a wrong context")]),
    oracle(4105, "ER_SRS_INVALID_LATITUDE_OF_ORIGIN", Kind::OUT_OF_RANGE, "the latitude of origin is out of range; take -90 to 90 degrees", "Latitude of origin must be within [-90, 90] degrees, specified in the SRS angular unit"),
    row(4106, "ER_INVALID_AGGREGATE_FUNCTION", Kind::INVALID_ARGUMENT, "in MariaDB, an aggregate function lacks FETCH GROUP NEXT ROW; add it")
        .prints(&[(MYSQL, "Aggregate specific instruction(FETCH GROUP NEXT ROW) missing from the aggregate function")]),
    oracle(4106, "ER_SRS_INVALID_LONGITUDE_OF_ORIGIN", Kind::OUT_OF_RANGE, "the longitude of origin is out of range; take -180 to 180 degrees for it", "Longitude of origin must be within (-180, 180] degrees, specified in the SRS angular unit"),
    row(4107, "ER_INVALID_VALUE_TO_LIMIT", Kind::INVALID_ARGUMENT, "in MariaDB, LIMIT takes whole numbers alone; correct it")
        .prints(&[(MYSQL, "Limit only accepts integer values")]),
    oracle(4107, "ER_SRS_UNUSED_PROJ_PARAMETER_PRESENT", Kind::INVALID_ARGUMENT, "the coordinate system has a parameter that its projection does not know; leave the parameter out", "The spatial reference system definition for SRID {x} contains unused projection parameter \"{x}\""),
    row(4108, "ER_INVISIBLE_NOT_NULL_WITHOUT_DEFAULT", Kind::INVALID_ARGUMENT, "in MariaDB, an invisible column needs a default; add one")
        .prints(&[(MYSQL, "Invisible column `{x}` must have a default value")]),
    oracle(4108, "ER_GIPK_COLUMN_EXISTS", Kind::ALREADY_EXISTS, "the server would add my_row_id as primary key, and the table has a column of that name; rename that column", "Failed to generate invisible primary key. Column 'my_row_id' already exists"),
    row(4109, "ER_GIPK_FAILED_AUTOINC_COLUMN_EXISTS", Kind::FAILED_PRECONDITION, "the server would add a primary key, and the table has a column with AUTO_INCREMENT; make this the primary key")
        .prints(&[(MYSQL, "Failed to generate invisible primary key. Auto-increment column already exists")]),
    row(4110, "ER_VERS_FIELD_WRONG_TYPE", Kind::INVALID_ARGUMENT, "in MariaDB, the columns of the versioning have the wrong type; take the one that the text names")
        .prints(&[(MYSQL, "`{x}` must be of type {x} for system-versioned table `{x}`")]),
    oracle(4110, "ER_GIPK_COLUMN_ALTER_NOT_ALLOWED", Kind::UNSUPPORTED, "the server made my_row_id, which cannot be altered so; drop it, and add a primary key of your own", "Altering generated invisible primary key column 'my_row_id' is not allowed"),
    row(4111, "ER_VERS_ENGINE_UNSUPPORTED", Kind::UNSUPPORTED, "in MariaDB, this engine has no versions by transaction; take versions by time")
        .prints(&[(MYSQL, "Transaction-precise system versioning for `{x}` is not supported")]),
    oracle(4111, "ER_DROP_PK_COLUMN_TO_DROP_GIPK", Kind::FAILED_PRECONDITION, "my_row_id is part of the primary key that the server made; drop the key with the column", "Please drop primary key column to be able to drop generated invisible primary key"),
    row(4112, "ER_CREATE_SELECT_WITH_GIPK_DISALLOWED_IN_SBR", Kind::UNSUPPORTED, "CREATE TABLE ... SELECT without a primary key may differ on replicas; set binlog_format = ROW")
        .prints(&[(MYSQL, "Generating an invisible primary key for a table created using CREATE TABLE ... SELECT ... is disallowed when binlog_format=STATEMENT. It cannot be guaranteed that the SELECT retrieves rows in the same order on source and replica. Therefore, it cannot be guaranteed that the value generated for the generated implicit primary key column will be the same on source and replica for all rows. Use binlog_format=ROW or MIXED to execute this statement")]),
    row(4113, "ER_PARTITION_WRONG_TYPE", Kind::INVALID_ARGUMENT, "partitions of this type do not suit; take the one that the text names"),
    row(4114, "WARN_VERS_PART_FULL", Kind::OK, "in MariaDB, the last partition for history is full; add partitions"),
    oracle(4114, "ER_CTE_RECURSIVE_NOT_UNION", Kind::INVALID_ARGUMENT, "a recursive WITH cannot stand in EXCEPT or INTERSECT; use UNION", "Recursive table reference in EXCEPT or INTERSECT operand is not allowed"),
    row(4115, "WARN_VERS_PARAMETERS", Kind::OK, "in MariaDB, an option of the versioning may be missing; see the text"),
    oracle(4115, "ER_COMMAND_BACKEND_FAILED_TO_FETCH_SECURITY_CTX", Kind::INTERNAL, "the server cannot connect to itself as this user; see its error log", "Error when trying to fetch information from security context object, when trying to connect the server").effect(Effect::NOT_APPLIED),
    row(4116, "ER_VERS_DROP_PARTITION_INTERVAL", Kind::FAILED_PRECONDITION, "in MariaDB, only the oldest partitions of the history can be dropped; begin with them")
        .prints(&[(MYSQL, "Can only drop oldest partitions when rotating by INTERVAL")]),
    oracle(4116, "ER_COMMAND_SERVICE_BACKEND_FAILED", Kind::INTERNAL, "the server could not run a statement for a component; the text says why", "Error in command service backend interface, because of : \"{x}\""),
    row(4117, "ER_CLIENT_FILE_PRIVILEGE_FOR_REPLICATION_CHECKS", Kind::PERMISSION_DENIED, "the replica's user may not load the file of a LOAD DATA; set binlog_format = ROW on the source")
        .prints(&[(MYSQL, "The PRIVILEGE_CHECKS_USER for channel '{x}' would need FILE privilege to execute a LOAD DATA INFILE statement replicated in statement format. Consider using binlog_format=ROW on source. If the replicated events are trusted, recover from the failure by temporarily granting FILE to the PRIVILEGE_CHECKS_USER")]),
    row(4118, "WARN_VERS_PART_NON_HISTORICAL", Kind::OK, "in MariaDB, a partition to drop has current rows; see whether you need them"),
    oracle(4118, "ER_GROUP_REPLICATION_FORCE_MEMBERS_COMMAND_FAILURE", Kind::INTERNAL, "group_replication_force_members could not be set, and the text says why; see replication_group_members before the next try", "The 'SET GLOBAL group_replication_force_members={x}' command encountered a failure. {x}"),
    row(4119, "ER_VERS_ALTER_NOT_ALLOWED", Kind::FAILED_PRECONDITION, "in MariaDB, the table keeps its history, so it is not altered; set system_versioning_alter_history = KEEP")
        .prints(&[(MYSQL, "Not allowed for system-versioned `{x}`.`{x}`. Change @@system_versioning_alter_history to proceed with ALTER")]),
    oracle(4119, "ER_WARN_DEPRECATED_IDENT", Kind::OK, "the name will be a reserved word; put it in backticks", "Using {x} as unquoted identifier is deprecated, please use quotes or rename the identifier"),
    row(4120, "ER_VERS_ALTER_ENGINE_PROHIBITED", Kind::UNSUPPORTED, "in MariaDB, a table with versions cannot change its engine this way; drop the versioning first")
        .prints(&[(MYSQL, "Not allowed for system-versioned `{x}`.`{x}`. Change to/from native system versioning engine is not supported")]),
    oracle(4120, "ER_INTERSECT_ALL_MAX_DUPLICATES_EXCEEDED", Kind::TOO_LARGE, "INTERSECT ALL finds too many equal rows; leave ALL out", "Max number of duplicate rows in INTERSECT ALL exceeded"),
    row(4121, "ER_VERS_RANGE_PROHIBITED", Kind::INVALID_ARGUMENT, "in MariaDB, FOR SYSTEM_TIME cannot stand there; remove it")
        .prints(&[(MYSQL, "SYSTEM_TIME range selector is not allowed")]),
    oracle(4121, "ER_TP_QUERY_THRS_PER_GRP_EXCEEDS_TXN_THR_LIMIT", Kind::INVALID_ARGUMENT, "a setting of the thread pool is larger than the one above it; lower it", "Query threads count({x}) exceeds transaction threads limit({x}) per group. Please use query threads count per group smaller or equal to max transaction threads limit per group"),
    row(4122, "ER_CONFLICTING_FOR_SYSTEM_TIME", Kind::INVALID_ARGUMENT, "in MariaDB, a recursive WITH has two times; keep one")
        .prints(&[(MYSQL, "Conflicting FOR SYSTEM_TIME clauses in WITH RECURSIVE")]),
    oracle(4122, "ER_BAD_TIMESTAMP_FORMAT", Kind::INVALID_ARGUMENT, "the time for the audit log is not in its form; write 2026-01-31 10:00:00 for it", "Invalid timestamp format in {x} udf"),
    row(4123, "ER_VERS_TABLE_MUST_HAVE_COLUMNS", Kind::INVALID_ARGUMENT, "in MariaDB, a table with versions needs a column that has them; leave WITHOUT SYSTEM VERSIONING out of one")
        .prints(&[(MYSQL, "Table `{x}` must have at least one versioned column")]),
    oracle(4123, "ER_SHAPE_PRIDICTION_UDF", Kind::INTERNAL, "a function of the server's cloud failed; the text says why", "SHAPE_PREDICTION UDF {x} got error because of {x}").effect(Effect::NOT_APPLIED),
    row(4124, "ER_VERS_NOT_VERSIONED", Kind::FAILED_PRECONDITION, "in MariaDB, the table has no versions; add SYSTEM VERSIONING, or leave FOR SYSTEM_TIME out")
        .prints(&[(MYSQL, "Table `{x}` is not system-versioned")]),
    oracle(4124, "ER_SRS_INVALID_HEIGHT", Kind::OUT_OF_RANGE, "the height must not be negative; correct its sign", "Height parameter must be non negative"),
    row(4125, "ER_MISSING", Kind::INVALID_ARGUMENT, "in MariaDB, the definition lacks the part that the text names; add it")
        .prints(&[(MYSQL, "Wrong parameters for `{x}`: missing '{x}'")]),
    oracle(4125, "ER_SRS_INVALID_SCALING", Kind::OUT_OF_RANGE, "the scaling must not be negative; correct that sign", "Scaling parameter must be non negative"),
    row(4126, "ER_VERS_PERIOD_COLUMNS", Kind::INVALID_ARGUMENT, "in MariaDB, the PERIOD names other columns than the versioning; make them equal")
        .prints(&[(MYSQL, "PERIOD FOR SYSTEM_TIME must use columns `{x}` and `{x}`")]),
    oracle(4126, "ER_SRS_INVALID_ZONE_WIDTH", Kind::OUT_OF_RANGE, "the width of a zone is a whole number of 1 to 60; correct the width", "Zone width parameter must be an integer between 1-60"),
    row(4127, "ER_PART_WRONG_VALUE", Kind::INVALID_ARGUMENT, "in MariaDB, a value of the partitioning is wrong; correct the one that the text names")
        .prints(&[(MYSQL, "Wrong parameters for partitioned `{x}`: wrong value for '{x}'")]),
    oracle(4127, "ER_SRS_INVALID_LATITUDE_POLAR_STERE_VAR_A", Kind::OUT_OF_RANGE, "the latitude of origin must be 90 or -90 in this projection; correct it there", "Latitude of origin must be +-90 degrees, specified in the SRS angular unit, in Polar Stereographic (variant A) projection method (EPSG:9810)"),
    row(4128, "ER_VERS_WRONG_PARTS", Kind::INVALID_ARGUMENT, "in MariaDB, partitions by SYSTEM_TIME need one for history and a last one for CURRENT; add them")
        .prints(&[(MYSQL, "Wrong partitions for `{x}`: must have at least one HISTORY and exactly one last CURRENT")]),
    oracle(4128, "ER_WARN_DEPRECATED_CLIENT_NO_SCHEMA_OPTION", Kind::OK, "the client uses CLIENT_NO_SCHEMA, which will go; upgrade it", "The client is using a deprecated CLIENT_NO_SCHEMA client option. CLIENT_NO_SCHEMA will be removed in a future release"),
    row(4129, "ER_VERS_NO_TRX_ID", Kind::NOT_FOUND, "in MariaDB, there is no transaction of this number in the registry; ask by time")
        .prints(&[(MYSQL, "TRX_ID {x} not found in `mysql.transaction_registry`")]),
    oracle(4129, "ER_TABLE_NOT_EMPTY", Kind::FAILED_PRECONDITION, "the bulk load needs an empty table; load into a new one", "Table '{x}' is not empty"),
    row(4130, "ER_VERS_ALTER_SYSTEM_FIELD", Kind::FAILED_PRECONDITION, "in MariaDB, the columns of the versioning cannot be changed; drop the versioning first")
        .prints(&[(MYSQL, "Can not change system versioning field `{x}`")]),
    oracle(4130, "ER_TABLE_NO_PRIMARY_KEY", Kind::FAILED_PRECONDITION, "the bulk load needs a primary key; add that first", "Table '{x}' has no primary key"),
    row(4131, "ER_DROP_VERSIONING_SYSTEM_TIME_PARTITION", Kind::FAILED_PRECONDITION, "in MariaDB, the partitions are by SYSTEM_TIME, so the versioning stays; remove them first")
        .prints(&[(MYSQL, "Can not DROP SYSTEM VERSIONING for table `{x}` partitioned BY SYSTEM_TIME")]),
    oracle(4131, "ER_TABLE_IN_SHARED_TABLESPACE", Kind::FAILED_PRECONDITION, "the bulk load needs a table with a file of its own; ALTER TABLE name TABLESPACE innodb_file_per_table", "Table '{x}' is in a shared tablespace"),
    row(4132, "ER_VERS_DB_NOT_SUPPORTED", Kind::UNSUPPORTED, "in MariaDB, tables of this database have no versions; use another database")
        .prints(&[(MYSQL, "System-versioned tables in the `{x}` database are not supported")]),
    oracle(4132, "ER_INDEX_OTHER_THAN_PK", Kind::FAILED_PRECONDITION, "the bulk load takes no indexes but the primary key; add them afterwards", "Table '{x}' has indexes other than primary key"),
    row(4133, "ER_VERS_TRT_IS_DISABLED", Kind::FAILED_PRECONDITION, "in MariaDB, the registry of transactions is off; set system_versioning_transaction_registry")
        .prints(&[(MYSQL, "Transaction registry is disabled")]),
    oracle(4133, "ER_LOAD_BULK_DATA_UNSORTED", Kind::INVALID_ARGUMENT, "the rows are not sorted by the primary key; sort them, or leave IN PRIMARY KEY ORDER out", "[IN PRIMARY KEY ORDER] specified but data not sorted: '{x}'"),
    row(4134, "ER_VERS_DUPLICATE_ROW_START_END", Kind::INVALID_ARGUMENT, "in MariaDB, a column ROW START or ROW END stands twice; remove one")
        .prints(&[(MYSQL, "Duplicate ROW {x} column `{x}`")]),
    oracle(4134, "ER_BULK_EXECUTOR_ERROR", Kind::INTERNAL, "the bulk load failed, and stored nothing; the text says why", "Bulk executor error: {x}").effect(Effect::NOT_APPLIED),
    row(4135, "ER_VERS_ALREADY_VERSIONED", Kind::ALREADY_EXISTS, "in MariaDB, the table has versions already; go on with it")
        .prints(&[(MYSQL, "Table `{x}` is already system-versioned")]),
    oracle(4135, "ER_BULK_READER_LIBCURL_INIT_FAILED", Kind::INTERNAL, "the bulk load cannot begin to fetch; see the libcurl of the server", "Bulk reader failed to initialize libcurl").effect(Effect::NOT_APPLIED),
    row(4136, "ER_BULK_READER_LIBCURL_ERROR", Kind::UNAVAILABLE, "the bulk load cannot fetch its file; see the text, the URL and the network")
        .prints(&[(MYSQL, "Bulk reader got libcurl error: {x}")]),
    row(4137, "ER_VERS_NOT_SUPPORTED", Kind::UNSUPPORTED, "in MariaDB, tables with versions have not what the text names; do without")
        .prints(&[(MYSQL, "System-versioned tables do not support {x}")]),
    oracle(4137, "ER_BULK_READER_SERVER_ERROR", Kind::UNAVAILABLE, "the place of the file refuses the bulk load; see the status in the text, and the rights of the URL", "Bulk reader got error response from server: {x}"),
    row(4138, "ER_VERS_TRX_PART_HISTORIC_ROW_NOT_SUPPORTED", Kind::UNSUPPORTED, "in MariaDB, versions by transaction and partitions do not go together; take versions by time")
        .prints(&[(MYSQL, "Transaction-precise system-versioned tables do not support partitioning by ROW START or ROW END")]),
    oracle(4138, "ER_BULK_READER_COMMUNICATION_ERROR", Kind::UNAVAILABLE, "the bulk load lost the place of the file; see the error log, then load again", "Bulk reader got error in communication with source server, check the error log for additional details"),
    row(4139, "ER_INDEX_FILE_FULL", Kind::EXHAUSTED, "in MariaDB, the file of the index is full; turn the table into InnoDB").advice(Advice::FIX_CONFIG)
        .prints(&[(MYSQL, "The index file for table '{x}' is full")]),
    oracle(4139, "ER_BULK_LOAD_DATA_FAILED", Kind::INTERNAL, "the storage engine broke the bulk load off, and stored nothing; see the error log", "Bulk loader failed in Innodb storage engine, check the error log for additional details").effect(Effect::NOT_APPLIED),
    row(4140, "ER_UPDATED_COLUMN_ONLY_ONCE", Kind::INVALID_ARGUMENT, "in MariaDB, an UPDATE sets a column twice; remove one")
        .prints(&[(MYSQL, "The column `{x}`.`{x}` cannot be changed more than once in a single UPDATE statement")]),
    oracle(4140, "ER_BULK_LOADER_COLUMN_TOO_BIG_FOR_LEFTOVER_BUFFER", Kind::TOO_LARGE, "a column of the file is too long for the bulk load; split the file in another way", "CSV column too big for leftover buffer"),
    row(4141, "ER_EMPTY_ROW_IN_TVC", Kind::INVALID_ARGUMENT, "in MariaDB, a row of VALUES is empty; give it values")
        .prints(&[(MYSQL, "Row with no elements is not allowed in table value constructor in this context")]),
    oracle(4141, "ER_BULK_LOADER_COMPONENT_ERROR", Kind::INTERNAL, "a part of the bulk load failed; the text says why", "Bulk loader component error: {x}").effect(Effect::NOT_APPLIED),
    row(4142, "ER_VERS_QUERY_IN_PARTITION", Kind::UNSUPPORTED, "in MariaDB, partitions by SYSTEM_TIME have no AS OF; ask the whole table")
        .prints(&[(MYSQL, "SYSTEM_TIME partitions in table `{x}` does not support historical query")]),
    oracle(4142, "ER_BULK_LOADER_FILE_CONTAINS_LESS_LINES_THAN_IGNORE_CLAUSE", Kind::INVALID_ARGUMENT, "the first file has fewer lines than are to be left out; lower IGNORE", "The first file being loaded contained less lines than the ignore clause"),
    row(4143, "ER_KEY_DOESNT_SUPPORT", Kind::UNSUPPORTED, "in MariaDB, this kind of index cannot do that; take a BTREE")
        .prints(&[(MYSQL, "{x} index `{x}` does not support this operation")]),
    oracle(4143, "ER_BULK_PARSER_MISSING_ENCLOSED_BY", Kind::INVALID_ARGUMENT, "a value of the file lacks its quotes; write OPTIONALLY ENCLOSED BY", "Missing ENCLOSED BY character at row {x} in file '{x}'. Add OPTIONALLY to the ENCLOSED BY clause to allow this input"),
    row(4144, "ER_ALTER_OPERATION_TABLE_OPTIONS_NEED_REBUILD", Kind::UNSUPPORTED, "in MariaDB, other options need the table to be built again; take ALGORITHM=COPY")
        .prints(&[(MYSQL, "Changing table options requires the table to be rebuilt")]),
    oracle(4144, "ER_BULK_PARSER_ROW_BUFFER_MAX_TOTAL_COLS_EXCEEDED", Kind::TOO_LARGE, "a row of the file is too long for the bulk load; shorten it", "The number of input columns that need to be buffered for parsing exceeded predefined buffer max size for file '{x}'"),
    row(4145, "ER_BACKUP_LOCK_IS_ACTIVE", Kind::BUSY, "in MariaDB, this session holds a stage of a backup; end it first")
        .prints(&[(MYSQL, "Can't execute the command as you have a BACKUP STAGE active")]),
    oracle(4145, "ER_BULK_PARSER_COPY_BUFFER_SIZE_EXCEEDED", Kind::TOO_LARGE, "a row of the file has too many escapes for the bulk load; write it without them", "The column data that needed to be copied due to escaped characters exceeded the size of the internal copy buffer for file '{x}'"),
    row(4146, "ER_BACKUP_NOT_RUNNING", Kind::FAILED_PRECONDITION, "in MariaDB, no backup has begun; send BACKUP STAGE START first")
        .prints(&[(MYSQL, "You must start backup with \"BACKUP STAGE START\"")]),
    oracle(4146, "ER_BULK_PARSER_UNEXPECTED_END_OF_INPUT", Kind::INVALID_ARGUMENT, "the file ends inside a row; see whether it is whole", "Unexpected end of input found at row {x} in file '{x}'. Data for some columns is missing"),
    row(4147, "ER_BACKUP_WRONG_STAGE", Kind::FAILED_PRECONDITION, "in MariaDB, the backup is at that stage or past it; go on with the next")
        .prints(&[(MYSQL, "Backup stage '{x}' is same or before current backup stage '{x}'")]),
    oracle(4147, "ER_BULK_PARSER_UNEXPECTED_ROW_TERMINATOR", Kind::INVALID_ARGUMENT, "a row of the file has too few columns; correct the row or its separators", "Unexpected row terminator found at row {x} in file '{x}'. Data for some columns is missing"),
    row(4148, "ER_BACKUP_STAGE_FAILED", Kind::INTERNAL, "in MariaDB, a stage of the backup failed; end it, and begin again")
        .prints(&[(MYSQL, "Backup stage '{x}' failed")]),
    oracle(4148, "ER_BULK_PARSER_UNEXPECTED_CHAR_AFTER_ENDING_ENCLOSED_BY", Kind::INVALID_ARGUMENT, "something stands after the closing quote in the file; escape the quote, or correct the separators", "Unexpected characters after ending ENCLOSED BY character found at row {x} in file '{x}'"),
    row(4149, "ER_BACKUP_UNKNOWN_STAGE", Kind::INVALID_ARGUMENT, "in MariaDB, there is no stage of this name; write START, FLUSH, BLOCK_DDL, BLOCK_COMMIT or END")
        .prints(&[(MYSQL, "Unknown backup stage: '{x}'. Stage should be one of START, FLUSH, BLOCK_DDL, BLOCK_COMMIT or END")]),
    oracle(4149, "ER_BULK_PARSER_UNEXPECTED_CHAR_AFTER_NULL_ESCAPE", Kind::INVALID_ARGUMENT, "something stands after \\N in the file; write \\N alone", "Unexpected characters after NULL escape (\\N) found at row {x} in file '{x}'"),
    closing(4150, "ER_USER_IS_BLOCKED", Kind::QUOTA_EXCEEDED, "in MariaDB, the user is locked after too many wrong passwords; run FLUSH PRIVILEGES, then find who sends them")
        .prints(&[(MYSQL, "User is blocked because of too many credential errors; unblock with 'ALTER USER / FLUSH PRIVILEGES'")]),
    oracle(4150, "ER_BULK_PARSER_UNEXPECTED_CHAR_AFTER_COLUMN_TERMINATOR", Kind::INVALID_ARGUMENT, "a row of the file has too many columns; correct FIELDS TERMINATED BY there", "Unexpected characters after column terminator found at row {x} in file '{x}'"),
    closing(4151, "ER_ACCOUNT_HAS_BEEN_LOCKED", Kind::PERMISSION_DENIED, "in MariaDB, the account of the user is locked; run ALTER USER name ACCOUNT UNLOCK")
        .prints(&[(MYSQL, "Access denied, this account is locked")]),
    oracle(4151, "ER_BULK_PARSER_INCOMPLETE_ESCAPE_SEQUENCE", Kind::INVALID_ARGUMENT, "the file ends inside an escape; see whether all of it arrived", "Unexpected end of input found at row {x} in file '{x}' resulting in incomplete escape sequence"),
    row(4152, "ER_PERIOD_TEMPORARY_NOT_ALLOWED", Kind::UNSUPPORTED, "in MariaDB, a temporary table has no PERIOD; take a plain one")
        .prints(&[(MYSQL, "Application-time period table cannot be temporary")]),
    oracle(4152, "ER_LOAD_BULK_DATA_FAILED", Kind::INTERNAL, "LOAD DATA with ALGORITHM=BULK failed, and stored nothing; the text says why", "LOAD BULK DATA into table '{x}' failed: {x}").effect(Effect::NOT_APPLIED),
    row(4153, "ER_PERIOD_TYPES_MISMATCH", Kind::INVALID_ARGUMENT, "in MariaDB, the columns of the PERIOD have different types; make them equal")
        .prints(&[(MYSQL, "Fields of PERIOD FOR `{x}` have different types")]),
    oracle(4153, "ER_LOAD_BULK_DATA_WRONG_VALUE_FOR_FIELD", Kind::INVALID_ARGUMENT, "a value of the file does not fit its column; correct the line that the text names", "Incorrect {x} value: '{x}' for column '{x}' at row {x} in file '{x}'"),
    row(4154, "ER_MORE_THAN_ONE_PERIOD", Kind::INVALID_ARGUMENT, "in MariaDB, a table has one PERIOD of your own; remove one")
        .prints(&[(MYSQL, "Cannot specify more than one application-time period")]),
    oracle(4154, "ER_LOAD_BULK_DATA_WARN_NULL_TO_NOTNULL", Kind::OK, "a NULL of the file went into a column without; see the row that the text names", "NULL supplied to NOT NULL column '{x}' at row {x} in file '{x}'"),
    row(4155, "ER_PERIOD_FIELD_WRONG_ATTRIBUTES", Kind::INVALID_ARGUMENT, "in MariaDB, a column of the PERIOD has an attribute that it may not; remove it")
        .prints(&[(MYSQL, "Period field `{x}` cannot be {x}")]),
    oracle(4155, "ER_REQUIRE_TABLE_PRIMARY_KEY_CHECK_GENERATE_WITH_GR", Kind::UNSUPPORTED, "a channel of the group cannot add primary keys; leave GENERATE out", "On a Group Replication channel, setting REQUIRE_TABLE_PRIMARY_KEY_CHECK to 'GENERATE' is not allowed"),
    row(4156, "ER_PERIOD_NOT_FOUND", Kind::INVALID_ARGUMENT, "in MariaDB, the table has no PERIOD of this name; correct it")
        .prints(&[(MYSQL, "Period `{x}` is not found in table")]),
    oracle(4156, "ER_CANT_CHANGE_SYS_VAR_IN_READ_ONLY_MODE", Kind::READ_ONLY, "the server is read-only, so this setting stays; set read_only = OFF first, on the primary alone", "Cannot change the '{x}' system variable in read-only mode"),
    row(4157, "ER_PERIOD_COLUMNS_UPDATED", Kind::INVALID_ARGUMENT, "in MariaDB, UPDATE FOR PORTION sets the columns of the PERIOD; leave them out")
        .prints(&[(MYSQL, "Column `{x}` used in period `{x}` specified in update SET list")]),
    oracle(4157, "ER_INNODB_INSTANT_ADD_DROP_NOT_SUPPORTED_MAX_SIZE", Kind::UNSUPPORTED, "a row could grow too long by an instant change; use ALGORITHM=INPLACE or COPY", "Column can't be added or dropped with ALGORITHM=INSTANT as either max possible row size already crosses max permissible row size or may cross it after add. Try ALGORITHM=INPLACE/COPY"),
    row(4158, "ER_PERIOD_CONSTRAINT_DROP", Kind::INVALID_ARGUMENT, "in MariaDB, this constraint belongs to a PERIOD; write DROP PERIOD")
        .prints(&[(MYSQL, "Can't DROP CONSTRAINT `{x}`. Use DROP PERIOD `{x}` for this")]),
    oracle(4158, "ER_INNODB_INSTANT_ADD_NOT_SUPPORTED_MAX_FIELDS", Kind::UNSUPPORTED, "the table takes no further columns instantly; use ALGORITHM=INPLACE, or COPY", "Column can't be added to '{x}' with ALGORITHM=INSTANT anymore. Please try ALGORITHM=INPLACE/COPY"),
    row(4159, "ER_TOO_LONG_KEYPART", Kind::TOO_LARGE, "in MariaDB, a column is too long for the index; index a part of it")
        .prints(&[(MYSQL, "Specified key part was too long; max key part length is {x} bytes")]),
    oracle(4159, "ER_CANT_SET_PERSISTED", Kind::INTERNAL, "stored settings could not be applied at the start; see mysqld-auto.cnf and the error log", "Failed to set persisted options").effect(Effect::NOT_APPLIED),
    row(4160, "ER_TOO_LONG_DATABASE_COMMENT", Kind::TOO_LARGE, "in MariaDB, the comment of the database is too long; shorten it")
        .prints(&[(MYSQL, "Comment for database '{x}' is too long (max = {x})")]),
    oracle(4160, "ER_INSTALL_COMPONENT_SET_NULL_VALUE", Kind::INVALID_ARGUMENT, "a setting of INSTALL COMPONENT cannot be NULL; give it one", "The value supplied for {x} in the SET list cannot be null"),
    row(4161, "ER_UNKNOWN_DATA_TYPE", Kind::UNSUPPORTED, "in MariaDB, the server does not know this type; take another, or upgrade it"),
    oracle(4161, "ER_INSTALL_COMPONENT_SET_UNUSED_VALUE", Kind::INVALID_ARGUMENT, "no component has this setting of INSTALL COMPONENT; correct its name", "The assignment of {x} in SET doesn't match any of the variables registered by the component(s)"),
    row(4162, "ER_UNKNOWN_OPERATOR", Kind::INVALID_ARGUMENT, "in MariaDB, there is no such operator; correct it")
        .prints(&[(MYSQL, "Operator does not exist: '{x}'")]),
    oracle(4162, "ER_WARN_DEPRECATED_USER_DEFINED_COLLATIONS", Kind::OK, "collations of one's own will go; use one that the server has", "'{x}' is a user defined collation. User defined collations are deprecated and will be removed in a future release. Consider using a compiled collation instead"),
    row(4163, "ER_USER_LOCK_OVERLONG_NAME", Kind::TOO_LARGE, "the name for GET_LOCK is longer than 64 characters; shorten it")
        .prints(&[(MYSQL, "User-level lock name '{x}' should not exceed {x} characters")]),
    row(4164, "ER_PART_STARTS_BEYOND_INTERVAL", Kind::OK, "in MariaDB, the first partition for history may take more than its time; correct STARTS"),
    oracle(4164, "ER_WARN_NO_SPACE_VERSION_COMMENT", Kind::OK, "a comment such as /*!80000SELECT lacks a space; add it after the number", "Immediately starting the version comment after the version number is deprecated and may change behavior in a future release. Please insert a white-space character after the version number"),
    row(4165, "ER_GALERA_REPLICATION_NOT_SUPPORTED", Kind::UNSUPPORTED, "in MariaDB, the server cannot take part in Galera this way; see wsrep_provider")
        .prints(&[(MYSQL, "Galera replication not supported")]),
    oracle(4165, "ER_VALIDATE_PASSWORD_INSUFFICIENT_CHANGED_CHARACTERS", Kind::INVALID_ARGUMENT, "the new password differs in too few characters from the old one; change more of them", "The new password must have at least '{x}' characters that are different from the old password. It has only '{x}' character(s) different. For this comparison, uppercase letters and lowercase letters are considered to be equal"),
    row(4166, "ER_LOAD_INFILE_CAPABILITY_DISABLED", Kind::UNSUPPORTED, "in MariaDB, LOAD DATA LOCAL is switched off; set local_infile on the server and in the client")
        .prints(&[(MYSQL, "The used command is not allowed because the {x} server or client has disabled the local infile capability")]),
    oracle(4166, "ER_WARN_DEPRECATED_WITH_NOTE", Kind::OK, "the text names what will go; use what it proposes", "'{x}' is deprecated and will be removed in a future release. {x}"),
    row(4167, "ER_NO_SECURE_TRANSPORTS_CONFIGURED", Kind::FAILED_PRECONDITION, "TLS cannot be demanded, since the server has no certificate; set ssl_cert and ssl_key first"),
    row(4168, "ER_SLAVE_IGNORED_SHARED_TABLE", Kind::OK, "the replica left out a table that is shared; nothing to do"),
    row(4169, "ER_NO_AUTOINCREMENT_WITH_UNIQUE", Kind::INVALID_ARGUMENT, "AUTO_INCREMENT cannot stand in this unique index; take another"),
    row(4170, "ER_KEY_CONTAINS_PERIOD_FIELDS", Kind::INVALID_ARGUMENT, "the key names the columns of a PERIOD itself; leave them out"),
    row(4171, "ER_KEY_CANT_HAVE_WITHOUT_OVERLAPS", Kind::INVALID_ARGUMENT, "only a unique key can be WITHOUT OVERLAPS; correct it"),
    row(4172, "ER_NOT_ALLOWED_IN_THIS_CONTEXT", Kind::INVALID_ARGUMENT, "this cannot stand here; remove it"),
    row(4173, "ER_DATA_WAS_COMMITED_UNDER_ROLLBACK", Kind::FAILED_PRECONDITION, "the engine stored the changes in ROLLBACK, since it cannot undo them; undo them by hand").effect(Effect::APPLIED),
    row(4174, "ER_PK_INDEX_CANT_BE_IGNORED", Kind::INVALID_ARGUMENT, "a primary key cannot be IGNORED; use it"),
    row(4175, "ER_BINLOG_UNSAFE_SKIP_LOCKED", Kind::OK, "SKIP LOCKED may skip other rows on a replica; set binlog_format = MIXED"),
    row(4176, "ER_JSON_TABLE_ERROR_ON_FIELD", Kind::INVALID_ARGUMENT, "a column of JSON_TABLE cannot be set that way; correct it"),
    row(4177, "ER_JSON_TABLE_ALIAS_REQUIRED", Kind::INVALID_ARGUMENT, "JSON_TABLE has no name; add AS t"),
    row(4178, "ER_JSON_TABLE_SCALAR_EXPECTED", Kind::INVALID_ARGUMENT, "a column of JSON_TABLE would hold an array or an object; take type JSON"),
    row(4179, "ER_JSON_TABLE_MULTIPLE_MATCHES", Kind::INVALID_ARGUMENT, "a path of JSON_TABLE finds several values; narrow it"),
    row(4180, "ER_WITH_TIES_NEEDS_ORDER", Kind::INVALID_ARGUMENT, "WITH TIES needs ORDER BY; add it"),
    row(4181, "ER_REMOVED_ORPHAN_TRIGGER", Kind::OK, "a trigger without its table was dropped; nothing to do"),
    row(4182, "ER_STORAGE_ENGINE_DISABLED", Kind::UNSUPPORTED, "the storage engine is disabled; enable it, or take another"),
    row(4183, "WARN_SFORMAT_ERROR", Kind::OK, "SFORMAT could not use its format; correct it"),
    row(4184, "ER_PARTITION_CONVERT_SUBPARTITIONED", Kind::UNSUPPORTED, "a partition with subpartitions cannot become a table; take EXCHANGE"),
    row(4185, "ER_PROVIDER_NOT_LOADED", Kind::UNSUPPORTED, "the table is compressed by a library that is not loaded; install its provider"),
    row(4186, "ER_JSON_HISTOGRAM_PARSE_FAILED", Kind::CORRUPT, "statistics of a column are damaged; run ANALYZE TABLE name PERSISTENT FOR ALL"),
    row(4187, "ER_SF_OUT_INOUT_ARG_NOT_ALLOWED", Kind::INVALID_ARGUMENT, "a function with OUT arguments cannot stand in a query; call it with SET"),
    row(4188, "ER_INCONSISTENT_SLAVE_TEMP_TABLE", Kind::FAILED_PRECONDITION, "the replica has a temporary table where the primary has a plain one; drop it"),
    row(4189, "ER_VERS_HIST_PART_FAILED", Kind::INTERNAL, "a partition for history could not be added; see the log of the server"),
    row(4190, "WARN_OPTION_CHANGING", Kind::OK, "a setting changes another one; see whether you meant that"),
    row(4191, "ER_CM_OPTION_MISSING_REQUIREMENT", Kind::INVALID_ARGUMENT, "an option of CHANGE MASTER needs another; add it"),
    row(4192, "ER_SLAVE_STATEMENT_TIMEOUT", Kind::CANCELLED, "the replica gave a statement up after slave_max_statement_time; raise it").effect(Effect::NOT_APPLIED),
    row(4193, "ER_JSON_INVALID_VALUE_FOR_KEYWORD", Kind::INVALID_ARGUMENT, "a keyword of the JSON schema has a value that it does not take; correct the schema")
        .prints(&[(MYSQL, "Invalid value for keyword {x}")]),
    row(4194, "ER_JSON_SCHEMA_KEYWORD_UNSUPPORTED", Kind::UNSUPPORTED, "the JSON schema has a keyword that the server does not know; write it without"),
    row(4195, "ER_JSON_NO_VARIABLE_SCHEMA", Kind::UNSUPPORTED, "the JSON schema must be the same for all rows; write it into the statement")
        .prints(&[(MYSQL, "Variable schema is not supported")]),
    row(4200, "ER_VARIABLE_IGNORED", Kind::OK, "the setting has no effect any more; remove it from the options"),
    row(4201, "ER_INCORRECT_COLUMN_NAME_COUNT", Kind::INVALID_ARGUMENT, "the subquery has more or fewer columns than names; make their number equal")
        .prints(&[(MYSQL, "Incorrect column name count for derived table")]),
    row(4202, "WARN_SORTING_ON_TRUNCATED_LENGTH", Kind::OK, "long values were sorted by their beginning alone; raise max_sort_length if the rest counts"),
    row(4203, "ER_VECTOR_BINARY_FORMAT_INVALID", Kind::INVALID_ARGUMENT, "the bytes are no vector; make them with VEC_FromText")
        .prints(&[(MYSQL, "Invalid binary vector format. Must use IEEE standard float representation in little-endian format. Use VEC_FromText() to generate it")]),
    row(4204, "ER_VECTOR_FORMAT_INVALID", Kind::INVALID_ARGUMENT, "the text cannot be read as a vector; write a list of numbers, as [1,2,3]")
        .prints(&[(MYSQL, "Invalid vector format at offset: {x} for '{x}'. Must be a valid JSON array of numbers")]),
    row(4205, "ER_PSEUDO_THREAD_ID_OVERWRITE", Kind::OK, "the server sets pseudo_thread_id itself; leave it alone"),
    row(4206, "ER_VEC_DISTANCE_TYPE", Kind::FAILED_PRECONDITION, "VEC_DISTANCE finds no vector index that says how to measure; add one, or call VEC_DISTANCE_COSINE or VEC_DISTANCE_EUCLIDEAN")
        .prints(&[(MYSQL, "Cannot determine distance type for VEC_DISTANCE, index is not found")]),
    row(4207, "WARN_INDEX_HINTS_IGNORED", Kind::OK, "index hints do not go with RETURNING and are ignored; leave one of them out"),
    row(4209, "ER_TEMPORARY_TABLES_PREVENT_SWITCH_GTID_DOMAIN_ID", Kind::FAILED_PRECONDITION, "the session has temporary tables, so gtid_domain_id stays; drop these tables first")
        .prints(&[(MYSQL, "Cannot modify @@session.gtid_domain_id while there are open temporary tables being binlogged")]),
    row(4210, "ER_TOO_MANY_OPEN_CURSORS", Kind::QUOTA_EXCEEDED, "the session has as many cursors open as it may; close those that are done")
        .advice(Advice::FIX_REQUEST).prints(&[(MYSQL, "Too many open cursors; max {x} cursors allowed")]),
    client(5000, "CR_EVENT_CREATE_FAILED", Kind::IO, "in MariaDB, Connector/C cannot make an event; see the limits of your process").effect(Effect::NOT_APPLIED),
    oracle(5000, "ER_X_BAD_MESSAGE", Kind::PROTOCOL, "the X Protocol got what is no message of it; see whether port 33060 is for this client", ""),
    client(5001, "CR_BIND_ADDR_FAILED", Kind::IO, "in MariaDB, the client cannot take that address of its own; correct it").effect(Effect::NOT_APPLIED),
    oracle(5001, "ER_X_CAPABILITIES_PREPARE_FAILED", Kind::UNSUPPORTED, "the server cannot do what the client asks of the connection, mostly TLS; give it a certificate, or switch TLS off", "Capability prepare failed for '{x}'"),
    client(5002, "CR_ASYNC_NOT_SUPPORTED", Kind::MISUSE, "in MariaDB, the handle was not made for calls that do not wait; set MYSQL_OPT_NONBLOCK first"),
    oracle(5002, "ER_X_CAPABILITY_NOT_FOUND", Kind::UNSUPPORTED, "the server has no such capability for the connection; upgrade it, or leave that out", "Capability '{x}' doesn't exist"),
    client(5003, "CR_FUNCTION_NOT_SUPPORTED", Kind::UNSUPPORTED, "in MariaDB, the server has no such function; do without, or upgrade it"),
    oracle(5003, "ER_X_INVALID_PROTOCOL_DATA", Kind::PROTOCOL, "a message of the X Protocol has wrong fields; upgrade the client", ""),
    client(5004, "CR_FILE_NOT_FOUND", Kind::NOT_FOUND, "in MariaDB, a file of the client is not there; correct its path"),
    oracle(5004, "ER_X_BAD_CONNECTION_SESSION_ATTRIBUTE_VALUE_LENGTH", Kind::TOO_LARGE, "the value of a connection attribute is too long; shorten that value", ""),
    client(5005, "CR_FILE_READ", Kind::IO, "in MariaDB, a file of the client cannot be read; correct its rights").effect(Effect::NOT_APPLIED),
    oracle(5005, "ER_X_BAD_CONNECTION_SESSION_ATTRIBUTE_KEY_LENGTH", Kind::TOO_LARGE, "the name of a connection attribute is too long; shorten the name", ""),
    client(5006, "CR_BULK_WITHOUT_PARAMETERS", Kind::MISUSE, "in MariaDB, sending many rows needs placeholders; add them"),
    oracle(5006, "ER_X_BAD_CONNECTION_SESSION_ATTRIBUTE_EMPTY_KEY", Kind::INVALID_ARGUMENT, "a connection attribute has no name; give it its name", ""),
    client(5007, "CR_INVALID_STMT", Kind::MISUSE, "in MariaDB, the handle of the statement is not valid; make a new one"),
    oracle(5007, "ER_X_BAD_CONNECTION_SESSION_ATTRIBUTE_LENGTH", Kind::TOO_LARGE, "the connection attributes are too long together; send fewer", ""),
    client(5008, "CR_VERSION_MISMATCH", Kind::UNSUPPORTED, "in MariaDB, a plugin is for another version of Connector/C; install one that fits"),
    oracle(5008, "ER_X_BAD_CONNECTION_SESSION_ATTRIBUTE_TYPE", Kind::INVALID_ARGUMENT, "a connection attribute is no text; make it one", ""),
    client(5009, "CR_INVALID_PARAMETER", Kind::MISUSE, "in MariaDB, an argument of Connector/C is wrong; correct the call"),
    oracle(5009, "ER_X_CAPABILITY_SET_NOT_ALLOWED", Kind::FAILED_PRECONDITION, "the connection cannot be changed so late; set it before the login", ""),
    client(5010, "CR_PLUGIN_NOT_ALLOWED", Kind::PERMISSION_DENIED, "in MariaDB, the plugin is not among those that the client allows; add it to restricted_auth"),
    oracle(5010, "ER_X_SERVICE_ERROR", Kind::INTERNAL, "the X Plugin failed; see the error log of the server", ""),
    client(5011, "CR_CONNSTR_PARSE_ERROR", Kind::INVALID_ARGUMENT, "in MariaDB, the string of the connection cannot be read; correct it"),
    oracle(5011, "ER_X_SESSION", Kind::INTERNAL, "the X Plugin could not open a session; see the log of the server", "").effect(Effect::NOT_APPLIED),
    client(5012, "CR_ERR_LOAD_PLUGIN", Kind::UNSUPPORTED, "in MariaDB, a plugin cannot be loaded; install it, or set plugin_dir"),
    oracle(5012, "ER_X_INVALID_ARGUMENT", Kind::INVALID_ARGUMENT, "an argument of the request is wrong; correct the one that the text names", ""),
    row(5013, "CR_ERR_NET_READ", Kind::CONNECTION_LOST, "in MariaDB, the client could not read from the connection, and the statement may have run; connect again, then read back")
        .origin(Origin::TRANSPORT).lost(Lost::SESSION),
    oracle(5013, "ER_X_MISSING_ARGUMENT", Kind::INVALID_ARGUMENT, "an argument of the request is missing; add the one that the text names", ""),
    row(5014, "CR_ERR_NET_WRITE", Kind::CONNECTION_LOST, "in MariaDB, the client could not write all of the statement; connect again, then read back").origin(Origin::TRANSPORT).lost(Lost::SESSION),
    oracle(5014, "ER_X_BAD_INSERT_DATA", Kind::INVALID_ARGUMENT, "the rows have more or fewer values than the first one; make their number equal", "Wrong number of fields in row being inserted"),
    client(5015, "CR_ERR_NET_UNCOMPRESS", Kind::PROTOCOL, "in MariaDB, a compressed answer cannot be read, and the statement may have run; connect without compression, and read back").lost(Lost::SESSION),
    oracle(5015, "ER_X_CMD_NUM_ARGUMENTS", Kind::INVALID_ARGUMENT, "the command takes another count of arguments; correct their count", "Invalid number of arguments, expected value for '{x}'"),
    client(5016, "CR_ERR_STMT_PARAM_CALLBACK", Kind::ABORTED, "in MariaDB, your function for parameters broke the statement off, and nothing was sent; see why it did").advice(Advice::FIX_REQUEST),
    oracle(5016, "ER_X_CMD_ARGUMENT_TYPE", Kind::INVALID_ARGUMENT, "an argument of the command has the wrong type; make it the one that the text names", "Invalid data type for argument '{x}', expected '{x}' type"),
    client(5017, "CR_ERR_BINLOG_UNCOMPRESS", Kind::CORRUPT, "in MariaDB, an event of the binary log cannot be uncompressed; fetch it once more"),
    oracle(5017, "ER_X_CMD_ARGUMENT_VALUE", Kind::INVALID_ARGUMENT, "an argument of the command has a wrong value; correct what the text names", "Invalid value for argument '{x}'"),
    client(5018, "CR_ERR_CHECKSUM_VERIFICATION_ERROR", Kind::CORRUPT, "in MariaDB, an event of the binary log has a wrong checksum; fetch it once more"),
    oracle(5018, "ER_X_BAD_UPSERT_DATA", Kind::UNSUPPORTED, "replacing rows goes with documents alone; use SQL for tables", ""),
    client(5019, "CR_ERR_UNSUPPORTED_BINLOG_FORMAT", Kind::UNSUPPORTED, "in MariaDB, the binary log has a format that Connector/C does not know; upgrade it"),
    oracle(5019, "ER_X_DUPLICATED_CAPABILITIES", Kind::INVALID_ARGUMENT, "a capability stands twice in the request; name it once", ""),
    client(5020, "CR_UNKNOWN_BINLOG_EVENT", Kind::UNSUPPORTED, "in MariaDB, the binary log has an event that Connector/C does not know; upgrade it"),
    oracle(5020, "ER_X_CMD_ARGUMENT_OBJECT_EMPTY", Kind::INVALID_ARGUMENT, "an argument of the command is empty; fill it", ""),
    client(5021, "CR_BINLOG_ERROR", Kind::INTERNAL, "in MariaDB, reading the binary log failed; the text says why").effect(Effect::NOT_APPLIED),
    oracle(5021, "ER_X_CMD_INVALID_ARGUMENT", Kind::INVALID_ARGUMENT, "the command has an argument that it does not know; leave it out", ""),
    client(5022, "CR_BINLOG_INVALID_FILE", Kind::CORRUPT, "the file is no binary log; take another"),
    client(5023, "CR_BINLOG_SEMI_SYNC_ERROR", Kind::INTERNAL, "the server did not take the word that an event has arrived; connect again").effect(Effect::NOT_APPLIED),
    client(5024, "CR_INVALID_CLIENT_FLAG", Kind::MISUSE, "a flag of the client is not valid; correct it"),
    client(5026, "CR_ERR_MISSING_ERROR_INFO", Kind::UNKNOWN, "the server refused without saying why; read back"),
    row(5050, "ER_X_BAD_UPDATE_DATA", Kind::INVALID_ARGUMENT, "the change of a document names no place, or a wrong one; correct the operation"),
    row(5051, "ER_X_BAD_TYPE_OF_UPDATE", Kind::INVALID_ARGUMENT, "the document cannot be changed in this way; use set, unset, arrayInsert or arrayAppend"),
    row(5052, "ER_X_BAD_COLUMN_TO_UPDATE", Kind::INVALID_ARGUMENT, "the change names a column that it may not; correct its path"),
    row(5053, "ER_X_BAD_MEMBER_TO_UPDATE", Kind::INVALID_ARGUMENT, "the change names _id, which stays; leave that out"),
    row(5110, "ER_X_BAD_STATEMENT_ID", Kind::NOT_FOUND, "the prepared statement is not there any more, as after a reconnect, which ends the transaction too; prepare it again, and run all of that")
        .advice(Advice::RECONNECT).lost(Lost::TRANSACTION),
    row(5111, "ER_X_BAD_CURSOR_ID", Kind::NOT_FOUND, "the cursor is not open any more; run the query again").advice(Advice::RECONNECT).lost(Lost::STATEMENT),
    row(5112, "ER_X_BAD_SCHEMA", Kind::INVALID_ARGUMENT, "the name of the schema is wrong or empty; correct it"),
    row(5113, "ER_X_BAD_TABLE", Kind::INVALID_ARGUMENT, "the name of the collection is wrong or empty; correct it there"),
    row(5114, "ER_X_BAD_PROJECTION", Kind::INVALID_ARGUMENT, "the fields to return are not written right; correct the projection"),
    row(5115, "ER_X_DOC_ID_MISSING", Kind::CONSTRAINT, "the document has no _id, and the server made none; add an _id")
        .prints(&[(MYSQL, "Document is missing a required field")]),
    row(5116, "ER_X_DUPLICATE_ENTRY", Kind::CONSTRAINT, "a document with this value is there already, perhaps your own; go on with that, or use another")
        .prints(&[(MYSQL, "Document contains a field value that is not unique but required to be")]),
    row(5117, "ER_X_DOC_REQUIRED_FIELD_MISSING", Kind::INVALID_ARGUMENT, "the table is no collection of documents; use getTable, or another name")
        .prints(&[(MYSQL, "Table '{x}' is not a document collection")]),
    row(5120, "ER_X_PROJ_BAD_KEY_NAME", Kind::INVALID_ARGUMENT, "a field to return has no name; give it an alias"),
    row(5121, "ER_X_BAD_DOC_PATH", Kind::INVALID_ARGUMENT, "the path into the document is wrong or empty; write $.field"),
    row(5122, "ER_X_CURSOR_EXISTS", Kind::ALREADY_EXISTS, "a cursor of this number is open; close it first"),
    row(5123, "ER_X_CURSOR_REACHED_EOF", Kind::OK, "the cursor has no more rows; close it"),
    row(5131, "ER_X_PREPARED_STATMENT_CAN_HAVE_ONE_CURSOR", Kind::UNSUPPORTED, "a prepared statement has one cursor; close that first"),
    row(5133, "ER_X_PREPARED_EXECUTE_ARGUMENT_NOT_SUPPORTED", Kind::UNSUPPORTED, "a prepared statement does not take this kind of argument; send a plain value"),
    row(5134, "ER_X_PREPARED_EXECUTE_ARGUMENT_CONSISTENCY", Kind::INVALID_ARGUMENT, "the prepared statement needs other arguments; send one for each ?"),
    row(5150, "ER_X_EXPR_BAD_OPERATOR", Kind::INVALID_ARGUMENT, "the expression has an operator that is not there; correct its operator"),
    row(5151, "ER_X_EXPR_BAD_NUM_ARGS", Kind::INVALID_ARGUMENT, "an operator of the expression has too few or too many arguments; correct that part"),
    row(5152, "ER_X_EXPR_MISSING_ARG", Kind::INVALID_ARGUMENT, "an argument of the expression is missing; add that argument"),
    row(5153, "ER_X_EXPR_BAD_TYPE_VALUE", Kind::INVALID_ARGUMENT, "a value of the expression has the wrong type; change its type"),
    row(5154, "ER_X_EXPR_BAD_VALUE", Kind::INVALID_ARGUMENT, "a value of the expression is wrong; correct that part of it"),
    row(5156, "ER_X_INVALID_COLLECTION", Kind::NOT_FOUND, "there is no such collection; create it, or correct that name"),
    row(5157, "ER_X_INVALID_ADMIN_COMMAND", Kind::INVALID_ARGUMENT, "the X Plugin has no such command; upgrade the server, or correct the name"),
    row(5158, "ER_X_EXPECT_NOT_OPEN", Kind::FAILED_PRECONDITION, "no condition is open that could be closed; remove the call"),
    row(5159, "ER_X_EXPECT_NO_ERROR_FAILED", Kind::ABORTED, "an earlier statement of the block failed, so that this one did not run; decide by that first error").advice(Advice::FIX_REQUEST),
    row(5160, "ER_X_EXPECT_BAD_CONDITION", Kind::INVALID_ARGUMENT, "the condition of the block is not known; leave it out there"),
    row(5161, "ER_X_EXPECT_BAD_CONDITION_VALUE", Kind::INVALID_ARGUMENT, "the condition of the block has a wrong value; correct that one"),
    row(5162, "ER_X_INVALID_NAMESPACE", Kind::INVALID_ARGUMENT, "there is no such namespace of commands; write sql or mysqlx"),
    row(5163, "ER_X_BAD_NOTICE", Kind::NOT_FOUND, "the server has no such notice; see list_notices"),
    row(5164, "ER_X_CANNOT_DISABLE_NOTICE", Kind::UNSUPPORTED, "this notice cannot be switched off; leave it on"),
    row(5165, "ER_X_BAD_CONFIGURATION", Kind::FAILED_PRECONDITION, "the X Plugin is not set up right; see the error log"),
    row(5167, "ER_X_MYSQLX_ACCOUNT_MISSING_PERMISSIONS", Kind::FAILED_PRECONDITION, "the user mysqlx.session lacks its rights; reinstall the X Plugin"),
    row(5168, "ER_X_EXPECT_FIELD_EXISTS_FAILED", Kind::UNSUPPORTED, "the server does not know a field that the client needs; upgrade the server"),
    row(5169, "ER_X_BAD_LOCKING", Kind::INVALID_ARGUMENT, "the kind of lock for the rows is not known; use shared or exclusive"),
    row(5170, "ER_X_FRAME_COMPRESSION_DISABLED", Kind::FAILED_PRECONDITION, "a compressed message came, and none was agreed on; switch compression on at the login"),
    row(5171, "ER_X_DECOMPRESSION_FAILED", Kind::PROTOCOL, "a compressed message cannot be read; connect without compression"),
    row(5174, "ER_X_BAD_COMPRESSED_FRAME", Kind::PROTOCOL, "a compressed message holds what it may not; connect without compression to go on"),
    row(5175, "ER_X_CAPABILITY_COMPRESSION_INVALID_ALGORITHM", Kind::UNSUPPORTED, "the server has no such compression; choose one of mysqlx_compression_algorithms"),
    row(5176, "ER_X_CAPABILITY_COMPRESSION_INVALID_SERVER_STYLE", Kind::UNSUPPORTED, "the server does not compress in this way; upgrade the client, or leave it out"),
    row(5177, "ER_X_CAPABILITY_COMPRESSION_INVALID_CLIENT_STYLE", Kind::UNSUPPORTED, "the client may not compress in this way; leave that out"),
    row(5178, "ER_X_CAPABILITY_COMPRESSION_INVALID_OPTION", Kind::INVALID_ARGUMENT, "an option of the compression is not known; leave that option out"),
    row(5179, "ER_X_CAPABILITY_COMPRESSION_MISSING_REQUIRED_FIELDS", Kind::INVALID_ARGUMENT, "the request for compression lacks a field; upgrade that client"),
    row(5180, "ER_X_DOCUMENT_DOESNT_MATCH_EXPECTED_SCHEMA", Kind::CONSTRAINT, "the document breaks the schema of its collection, and the text says where; correct it there")
        .prints(&[(MYSQL, "Document is not valid according to the schema assigned to collection")]),
    row(5181, "ER_X_COLLECTION_OPTION_DOESNT_EXISTS", Kind::INVALID_ARGUMENT, "the collection has no such option; leave it away"),
    row(5182, "ER_X_INVALID_VALIDATION_SCHEMA", Kind::INVALID_ARGUMENT, "the schema for the documents is no valid JSON schema; correct that schema"),
    row(6000, "ER_LANGUAGE_COMPONENT", Kind::INTERNAL, "a stored program in another language failed; the text says why"),
    row(6001, "ER_LANGUAGE_COMPONENT_NOT_AVAILABLE", Kind::UNSUPPORTED, "stored programs in other languages are not available here; install the component")
        .prints(&[(MYSQL, "Language component: Not available")]),
    row(6002, "ER_LANGUAGE_COMPONENT_UNSUPPORTED_LANGUAGE", Kind::UNSUPPORTED, "stored programs have no such language; write SQL or JAVASCRIPT")
        .prints(&[(MYSQL, "Language component: Unsupported language '{x}'")]),
    row(6003, "ER_LANGUAGE_COMPONENT_CANNOT_UNINSTALL", Kind::BUSY, "sessions use the language, so it stays; end them first")
        .prints(&[(MYSQL, "Language component: Cannot uninstall due to connected sessions. Please disconnect all sessions and try again")]),
    row(6004, "ER_SP_NO_ALTER_LANGUAGE", Kind::UNSUPPORTED, "the language of a procedure cannot be changed; drop it, and create it again")
        .prints(&[(MYSQL, "Altering the language of an existing routine is not possible")]),
    row(6005, "ER_EXPLAIN_INTO_ANALYZE_NOT_SUPPORTED", Kind::UNSUPPORTED, "EXPLAIN ANALYZE takes no INTO; leave it out here")
        .prints(&[(MYSQL, "EXPLAIN ANALYZE does not support the INTO clause")]),
    row(6006, "ER_EXPLAIN_INTO_IMPLICIT_FORMAT_NOT_SUPPORTED", Kind::INVALID_ARGUMENT, "EXPLAIN INTO needs FORMAT=JSON; write it")
        .prints(&[(MYSQL, "EXPLAIN INTO does not support implicit FORMAT")]),
    row(6007, "ER_EXPLAIN_INTO_FORMAT_NOT_SUPPORTED", Kind::UNSUPPORTED, "EXPLAIN INTO takes JSON alone; write FORMAT=JSON")
        .prints(&[(MYSQL, "EXPLAIN INTO does not support FORMAT={x}")]),
    row(6008, "ER_NULL_CANT_BE_PERSISTED_FOR_READONLY", Kind::UNSUPPORTED, "NULL cannot be stored for a setting that is read at the start; set it in my.cnf")
        .prints(&[(MYSQL, "Trying to persist a NULL into a variable '{x}' that's settable only on command line is not supported")]),
    row(6009, "ER_EXPLAIN_INTO_FOR_CONNECTION_NOT_SUPPORTED", Kind::UNSUPPORTED, "EXPLAIN FOR CONNECTION takes no INTO; leave INTO away")
        .prints(&[(MYSQL, "EXPLAIN FOR CONNECTION does not support the INTO clause")]),
    row(6010, "ER_INNODB_IMPORT_WRONG_DROPPED_ENUM_LENGTH", Kind::CORRUPT, "the .cfg file has a wrong member of an ENUM; export the table again")
        .prints(&[(MYSQL, "Enum element name length {x}, is invalid for column {x}")]),
    row(6011, "ER_INNODB_IMPORT_WRONG_NUMBER_OF_INDEXES_ZERO", Kind::CORRUPT, "the .cfg file has no indexes; export that table again")
        .prints(&[(MYSQL, "Number of indexes in meta-data file is 0")]),
    row(6012, "ER_INNODB_IMPORT_WRONG_NUMBER_OF_INDEXES_TOO_HIGH", Kind::CORRUPT, "the .cfg file has too many indexes; make a new export of the table")
        .prints(&[(MYSQL, "Number of indexes in meta-data file is too high: {x}")]),
    row(6013, "ER_INNODB_IMPORT_DROP_COL_METADATA_MISMATCH", Kind::FAILED_PRECONDITION, "a column that was dropped instantly differs from the .cfg file; create the table as the other server has it")
        .prints(&[(MYSQL, "DD metadata for INSTANT DROP column {x} in target table doesn't match with CFG")]),
    row(6014, "ER_INNODB_IMPORT_ENUM_NULL_TERMINATOR_MISSING", Kind::CORRUPT, "the .cfg file ends inside a member of an ENUM; export it once more")
        .prints(&[(MYSQL, "Enum/Set element name missing null terminator for column '{x}'")]),
    row(6015, "ER_SIMULATED_INJECTION_ERROR", Kind::INTERNAL, "a failure was asked for in a test; nothing to do").retired(),
    row(6016, "ER_WARN_DEPRECATED_DYNAMIC_PRIV_IN_GRANT", Kind::OK, "the right will go; grant the new ones in its place"),
    row(6017, "ER_BULK_MULTI_READER_OPEN_FILE_FAILED", Kind::IO, "the bulk load cannot open its temporary file; see rights and room of tmpdir").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Bulk Multi Reader: Failed to open file")]),
    row(6018, "ER_BULK_MULTI_READER_READ_FILE_FAILED", Kind::IO, "the bulk load cannot read its temporary file; see the disk of tmpdir").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Bulk Multi Reader: Failed to read file")]),
    row(6019, "ER_BULK_MERGE_INVALID_CHUNK", Kind::INTERNAL, "the bulk load mixed its parts up, and stored nothing; load again").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Bulk Merge Loader: Invalid Chunk")]),
    row(6020, "ER_BULK_MERGE_NOT_ALL_CHUNKS_CONSUMED", Kind::INTERNAL, "the bulk load did not use all of its parts, and stored nothing; load it again").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Bulk Merge Loader: Not all chunks consumed")]),
    row(6021, "ER_BULK_WRITER_LIBCURL_INIT_FAILED", Kind::INTERNAL, "an export cannot begin to send; see the libcurl of the server").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Bulk writer failed to initialize libcurl")]),
    row(6022, "ER_BULK_WRITER_LIBCURL_ERROR", Kind::UNAVAILABLE, "an export cannot send its file; see the text, and what has arrived").effect(Effect::MAYBE_APPLIED)
        .prints(&[(MYSQL, "Bulk writer got libcurl error: {x}")]),
    row(6023, "ER_BULK_SORTING_LOADER_WRITE", Kind::IO, "the bulk load cannot write its temporary file; free the disk of tmpdir").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Bulk Sorting Loader: Failed to write data to temporary file")]),
    row(6024, "ER_BULK_SORTING_LOADER_WAIT", Kind::CANCELLED, "the bulk load was ended while it waited, and stored nothing; load once more").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Bulk Sorting Loader: Interrupted while waiting")]),
    row(6025, "ER_BULK_READER_OPEN_FILE_FAILED", Kind::NOT_FOUND, "the file for the bulk load cannot be opened; correct its path or rights")
        .prints(&[(MYSQL, "Bulk Reader: Failed to access file {x}")]),
    row(6026, "ER_BULK_LOAD_TABLE_HAS_INSTANT_COLS", Kind::FAILED_PRECONDITION, "the table has columns that were added instantly; TRUNCATE it before a bulk load, if its rows may go")
        .prints(&[(MYSQL, "Bulk Loader: Table '{x}' has instantly added/dropped columns. Please TRUNCATE TABLE and retry")]),
    row(6027, "ER_BULK_LOAD_RESOURCE", Kind::EXHAUSTED, "the bulk load needs more memory than it may take; raise bulk_loader.data_memory_size, or lower CONCURRENCY").advice(Advice::FIX_CONFIG)
        .prints(&[(MYSQL, "Bulk Loader: Not enough memory available. Memory needed for loading {x} data: {x} for {x} threads, {x} with minimal configuration. Total configured memory is {x}, Available memory is {x}")]),
    row(6028, "ER_BULK_LOAD_SECONDARY_ENGINE", Kind::UNSUPPORTED, "the table is in the engine for analysis too; load it without ALGORITHM=BULK")
        .prints(&[(MYSQL, "LOAD DATA with BULK Algorithm is not supported on a table with secondary engine")]),
    row(6029, "ER_BULK_READER_ERROR", Kind::INTERNAL, "the bulk load could not read its files, and stored nothing; the text says why").effect(Effect::NOT_APPLIED),
    row(6030, "ER_BULK_READER_FILE_DOESNT_EXIST", Kind::NOT_FOUND, "the file for the bulk load is not there; correct the path")
        .prints(&[(MYSQL, "File not found, check whether it exists: {x}")]),
    row(6031, "ER_BULK_READER_COULDNT_RESOLVE_HOST", Kind::UNAVAILABLE, "the host of the file for the bulk load is not found; correct the URL, or the server's DNS"),
    row(6032, "ER_START_REPLICA_CHANNEL_INVALID_CONFIGURATION", Kind::FAILED_PRECONDITION, "the channel cannot start with its settings; the text names the one to change")
        .prints(&[(MYSQL, "Cannot start replication channel '{x}' because {x}")]),
    row(6033, "ER_CANNOT_EXECUTE_IN_PRIMARY", Kind::UNSUPPORTED, "the main engine cannot do this; use the engine for analysis"),
    row(6034, "ER_TOO_MANY_GROUP_BY_MODIFIER_BRANCHES", Kind::TOO_LARGE, "ROLLUP or CUBE has too many columns; group by fewer")
        .prints(&[(MYSQL, "'{x}' is supported with maximum {x} elements in the GROUP BY list")]),
    row(6035, "ER_WARN_DEPRECATED_ENGINE_SYNTAX_NO_REPLACEMENT", Kind::OK, "what the text names will go for this engine; leave it out in time"),
    row(6036, "ER_QUALIFY_WITHOUT_WINDOW_FUNCTION", Kind::INVALID_ARGUMENT, "QUALIFY needs a window function; use WHERE or HAVING")
        .prints(&[(MYSQL, "QUALIFY clause cannot be used without a window function")]),
    row(6037, "ER_SUPPORTED_ONLY_WITH_HYPERGRAPH", Kind::UNSUPPORTED, "this needs the new optimizer, which is for tests; write the query in another way")
        .prints(&[(MYSQL, "'{x}' can be used only if the hypergraph optimizer is enabled")]),
    row(6038, "ER_SPECIFIC_ACCESS_DENIED", Kind::PERMISSION_DENIED, "the user lacks a right that the text names; GRANT it")
        .prints(&[(MYSQL, "Access denied; you need {x} privilege(s) for this operation")]),
    row(6039, "ER_CANT_SET_GTID_NEXT_TO_AUTOMATIC_TAGGED_WHEN_GTID_MODE_IS_OFF", Kind::FAILED_PRECONDITION, "a tag for GTIDs needs gtid_mode = ON; set that first, or leave the tag out")
        .prints(&[(MYSQL, "@@SESSION.GTID_NEXT cannot be set to AUTOMATIC:<TAG> when @@GLOBAL.GTID_MODE = OFF or OFF_PERMISSIVE")]),
    row(6040, "ER_GTID_NEXT_TAG_GTID_MODE_OFF", Kind::FAILED_PRECONDITION, "a GTID with a tag needs gtid_mode = ON; set it, or take a GTID without")
        .prints(&[(MYSQL, "@@SESSION.GTID_NEXT cannot be set to UUID:TAG:NUMBER when @@GLOBAL.GTID_MODE = OFF")]),
    row(6041, "ER_LH_COL_NOT_NULLABLE", Kind::CONSTRAINT, "a column of the file is NULL, and the table takes none; correct the file")
        .prints(&[(MYSQL, "Column {x} of {x} : Column contains null but it is not nullable")]),
    row(6042, "ER_LH_WARN_COL_MISSING_NOT_NULLABLE", Kind::OK, "a column is missing in the file, and needs a value; add it, or a DEFAULT"),
    row(6043, "ER_LH_COL_IS_EMPTY", Kind::INVALID_ARGUMENT, "a column of the file is empty; fill it")
        .prints(&[(MYSQL, "Column {x} of {x} : Column is empty")]),
    row(6044, "ER_LH_COL_IS_EMPTY_WARN", Kind::OK, "a column of the file is empty and got its default; see whether you meant that"),
    row(6045, "ER_LH_BAD_VALUE", Kind::INVALID_ARGUMENT, "a value of the file does not suit its type; correct that column")
        .prints(&[(MYSQL, "Column {x} of {x} : Invalid {x} value")]),
    row(6046, "ER_LH_DECIMAL_UNKNOWN_ERR", Kind::INVALID_ARGUMENT, "a decimal of the file cannot be read; correct its form")
        .prints(&[(MYSQL, "Column {x} of {x} : Unknown error while parsing decimal")]),
    row(6047, "ER_LH_DECIMAL_OOM_ERR", Kind::EXHAUSTED, "no memory was left while decimals were read; load fewer files at a time")
        .prints(&[(MYSQL, "Column {x} of {x} : Out of memory loading decimal")]),
    row(6048, "ER_LH_WARN_DECIMAL_ROUNDING", Kind::OK, "decimals of the file were rounded; take more places in the table, if they count"),
    row(6049, "ER_LH_DECIMAL_PRECISION_EXCEEDS_SCHEMA", Kind::OUT_OF_RANGE, "a decimal of the file has too many digits; take a wider DECIMAL")
        .prints(&[(MYSQL, "Column {x} of {x} : decimal precision exceeds schema")]),
    row(6050, "ER_LH_EXCEEDS_MIN", Kind::OUT_OF_RANGE, "a number of the file is too small for its column; take a larger type there"),
    row(6051, "ER_LH_EXCEEDS_MAX", Kind::OUT_OF_RANGE, "a number of the file is too large for its column; take a larger type here"),
    row(6052, "ER_LH_WARN_EXCEEDS_MIN_TRUNCATING", Kind::OK, "a number of the file was too small and was cut to the least; take a larger type"),
    row(6053, "ER_LH_WARN_EXCEEDS_MAX_TRUNCATING", Kind::OK, "a number of the file was too large and was cut to the most; take a type with more room"),
    row(6054, "ER_LH_REAL_IS_NAN", Kind::INVALID_ARGUMENT, "the file has a number that is none, NaN; correct the number")
        .prints(&[(MYSQL, "Column {x} of {x} : Real value is NaN")]),
    row(6055, "ER_LH_OUT_OF_RANGE", Kind::OUT_OF_RANGE, "a value of the file is out of range; correct that, or the type")
        .prints(&[(MYSQL, "Column {x} of {x} : {x} value is out of range")]),
    row(6056, "ER_LH_DATETIME_FORMAT", Kind::INVALID_ARGUMENT, "a date of the file has another form than is asked for; correct DATE_FORMAT")
        .prints(&[(MYSQL, "Column {x} of {x} : Error while applying {x} format")]),
    row(6057, "ER_LH_WARN_TRUNCATED", Kind::OK, "a value of the file was cut; lengthen the column"),
    row(6058, "ER_LH_CANNOT_CONVERT_STRING", Kind::INVALID_ARGUMENT, "a text of the file cannot be converted; correct its character set")
        .prints(&[(MYSQL, "Column {x} of {x} : Cannot convert string {x}")]),
    row(6059, "ER_LH_RESOURCE_PRINCIPAL_ERR", Kind::UNAUTHENTICATED, "the login of the machine at the cloud failed; see its dynamic group and policy"),
    row(6060, "ER_LH_AWS_AUTH_ERR", Kind::UNAUTHENTICATED, "AWS refused the login; correct key or role"),
    row(6061, "ER_LH_CSV_PARSING_ERR", Kind::INVALID_ARGUMENT, "the CSV file cannot be read at the line that the text names; correct it or its separators"),
    row(6062, "ER_LH_COLUMN_MISMATCH_ERR", Kind::INVALID_ARGUMENT, "the file has more or fewer columns than the table; correct one of them")
        .prints(&[(MYSQL, "{x}: Mismatch in the number of columns. Expected {x}, found {x}")]),
    row(6063, "ER_LH_COLUMN_MAX_ERR", Kind::TOO_LARGE, "the file has too many columns; split the table")
        .prints(&[(MYSQL, "{x}: More than {x} column(s) found")]),
    row(6064, "ER_LH_CHARSET_UNSUPPORTED", Kind::UNSUPPORTED, "the character set of the column cannot be loaded; use utf8mb4 there")
        .prints(&[(MYSQL, "Column {x} in {x}: Charset is not supported")]),
    row(6065, "ER_LH_PARQUET_DECIMAL_CONVERSION_ERR", Kind::INVALID_ARGUMENT, "a decimal of the Parquet file cannot be converted; choose another DECIMAL")
        .prints(&[(MYSQL, "Column {x} in {x}: Decimal conversion error")]),
    row(6066, "ER_LH_STRING_TOO_LONG", Kind::TOO_LARGE, "a text of the file is longer than its column; lengthen that")
        .prints(&[(MYSQL, "Column {x} in {x}: String is too long")]),
    row(6067, "ER_LH_RESOURCE_PRINCIPAL_BUCKET_ERR", Kind::FAILED_PRECONDITION, "the server has no login for the bucket; set the resource principal")
        .prints(&[(MYSQL, "Resource Principal endpoint is not configured. Cannot access following buckets: {x}")]),
    row(6068, "ER_LH_NO_FILES_FOUND", Kind::NOT_FOUND, "no file is at that place; correct the pattern or the bucket")
        .prints(&[(MYSQL, "No files found corresponding to the following data locations: {x}")]),
    row(6069, "ER_LH_EMPTY_FILE", Kind::OK, "a file is empty; see whether it should be"),
    row(6070, "ER_LH_DUPLICATE_FILE", Kind::OK, "a file was named twice and loaded once; nothing to do"),
    row(6071, "ER_LH_AVRO_SCHEMA_DEPTH_EXCEEDS_MAX", Kind::TOO_LARGE, "the schema of the Avro file is nested too deep; make that flatter")
        .prints(&[(MYSQL, "File {x}: Avro schema depth exceeds max allowed depth")]),
    row(6072, "ER_LH_AVRO_HEADER_MISMATCH", Kind::INVALID_ARGUMENT, "the Avro files have different heads; load them one by one")
        .prints(&[(MYSQL, "File {x}: Header does not match other files")]),
    row(6073, "ER_LH_AVRO_ENUM_CANNOT_CONVERT_CHARSET", Kind::INVALID_ARGUMENT, "a symbol of the Avro file has a character that the column has not; use utf8mb4 for it")
        .prints(&[(MYSQL, "File {x}: Enum symbol can't convert to column charset")]),
    row(6074, "ER_LH_AVRO_ENUM_MISMATCH", Kind::INVALID_ARGUMENT, "the members of the ENUM differ from those of the Avro file; make them equal, in the same order")
        .prints(&[(MYSQL, "File {x}: Enum symbols are not the same, or are not in the same order")]),
    row(6075, "ER_LH_AVRO_TYPE_CANNOT_CONVERT", Kind::INVALID_ARGUMENT, "a value of the Avro file cannot take the type of its column; change that type")
        .prints(&[(MYSQL, "Column {x} in {x}: Avro value of physical type {x} logical type {x} cannot be converted to mysql type {x}")]),
    row(6076, "ER_LH_AVRO_FILE_ENDS_UNEXPECTEDLY", Kind::CORRUPT, "the Avro file ends too early; copy it again"),
    row(6077, "ER_LH_AVRO_FILE_DATA_CORRUPT", Kind::CORRUPT, "the Avro file is damaged; copy that again")
        .prints(&[(MYSQL, "File {x}: File data might be corrupt")]),
    row(6078, "ER_LH_AVRO_INVALID_UNION", Kind::UNSUPPORTED, "the Avro file has a union that is more than a value or null; write it without")
        .prints(&[(MYSQL, "Column {x} in {x}: Invalid union encountered. Unions are only supported to represent nullable columns. One of the two types of the union must be null")]),
    row(6079, "ER_LH_AVRO_INVALID_BLOCK_SIZE", Kind::CORRUPT, "a block of the Avro file has a wrong size; write the file again")
        .prints(&[(MYSQL, "File {x}: Invalid avro block size")]),
    row(6080, "ER_LH_AVRO_INVALID_BLOCK_RECORD_COUNT", Kind::CORRUPT, "a block of the Avro file has a wrong count of rows; write it once more")
        .prints(&[(MYSQL, "File {x}: Invalid Avro block record count")]),
    row(6081, "ER_LH_FORMAT_HEADER_NO_MAGIC_BYTES", Kind::INVALID_ARGUMENT, "the file is of another format than is said; correct FORMAT")
        .prints(&[(MYSQL, "File {x}: Cannot locate {x} specific metadata. Either the file is corrupted or this is not an {x} file")]),
    row(6082, "ER_LH_AVRO_HEADER_METADATA_ERR", Kind::CORRUPT, "the head of the Avro file is damaged; write that file again")
        .prints(&[(MYSQL, "File {x}: Could not process Avro header metadata. The metadata is corrupted or invalid")]),
    row(6083, "ER_LH_AVRO_HEADER_NO_SCHEMA", Kind::CORRUPT, "the Avro file has no schema; write it again with one")
        .prints(&[(MYSQL, "File {x}: No schema in Avro header metadata")]),
    row(6084, "ER_LH_AVRO_NO_CODEC_IN_HEADER", Kind::CORRUPT, "the Avro file does not say how it is compressed; write it with a codec")
        .prints(&[(MYSQL, "File {x}: No codec in Avro header metadata")]),
    row(6085, "ER_LH_AVRO_INVALID_NAME_IN_SCHEMA", Kind::INVALID_ARGUMENT, "a name in the Avro schema is wrong; use letters, digits and _")
        .prints(&[(MYSQL, "File {x}: Invalid name in Avro schema")]),
    row(6086, "ER_LH_AVRO_DECODING_ERR", Kind::CORRUPT, "the Avro file cannot be decoded; the text says where")
        .prints(&[(MYSQL, "File {x}: Error decoding Avro {x}. {x}")]),
    row(6087, "ER_LH_PARQUET_NON_UTF8_FILE_ENC", Kind::UNSUPPORTED, "a text of the Parquet file is not in UTF-8; write the file in it")
        .prints(&[(MYSQL, "Column {x} in {x}: String with non-utf8 file encoding")]),
    row(6088, "ER_LH_PARQUET_SCHEMA_MISMATCH", Kind::INVALID_ARGUMENT, "the Parquet files have different schemas; load those one by one")
        .prints(&[(MYSQL, "Difference in schema among Parquet files")]),
    row(6089, "ER_LH_PARQUET_ROW_GROUP_SIZE_EXCEEDS_MAX", Kind::TOO_LARGE, "a row group of the Parquet file is too large; write smaller ones")
        .prints(&[(MYSQL, "File {x}: Size of row group {x} is larger than maximum allowed size ({x})")]),
    row(6090, "ER_LH_PARQUET_CANNOT_LOCATE_OFFSET", Kind::CORRUPT, "the Parquet file does not say where a row group begins; write the file once again")
        .prints(&[(MYSQL, "File {x}: Cannot locate offset of row group {x} in metadata")]),
    row(6091, "ER_LH_PARQUET_TYPE_CANNOT_CONVERT", Kind::UNSUPPORTED, "a column of the Parquet file has no type in MySQL; leave the column out")
        .prints(&[(MYSQL, "Column {x} in parquet table cannot be converted to mysql format")]),
    row(6092, "ER_LH_PARQUET_CANNOT_LOCATE_SCHEMA", Kind::CORRUPT, "the Parquet file has no schema; write it with one"),
    row(6093, "ER_LH_INFER_SCHEMA_MISMATCH", Kind::INVALID_ARGUMENT, "the files have different schemas; name one table for each kind")
        .prints(&[(MYSQL, "Found files with mismatched schemas")]),
    row(6094, "ER_LH_OOM", Kind::EXHAUSTED, "the engine has no memory left for the load; load fewer tables, or give it more"),
    row(6095, "ER_LH_WARN_INFER_SKIPPED_LINES", Kind::OK, "lines with another count of columns were left out; see whether they are needed"),
    row(6096, "ER_LH_WARN_INFER_SKIPPED_FILES", Kind::OK, "files with another count of columns were left out; see whether those are needed"),
    row(6097, "ER_LH_INFER_FILE_HAS_NO_DATA", Kind::OK, "a file without data was left out; nothing to do"),
    row(6098, "ER_LH_INFER_NO_DATA", Kind::NOT_FOUND, "no data were found in the files; check their format")
        .prints(&[(MYSQL, "No valid data found for processing")]),
    row(6099, "ER_LH_INFER_NO_FILES", Kind::NOT_FOUND, "none of the files can be used; check place and format")
        .prints(&[(MYSQL, "No valid files found for processing")]),
    row(6100, "ER_LH_WARN_INFER_USE_DEFAULT_COL_NAMES", Kind::OK, "columns without a name got one; nothing to do"),
    row(6101, "ER_LH_PARQUET_CANNOT_READ_HEADER", Kind::CORRUPT, "the head of the Parquet file cannot be read; copy the file again")
        .prints(&[(MYSQL, "File {x}: Unable to read Parquet header")]),
    row(6102, "ER_LH_INFER_WARN_GOT_EXCEPTION", Kind::OK, "a file could not be looked at; see the error log"),
    row(6103, "ER_LH_AVRO_CANNOT_PARSE_HEADER", Kind::CORRUPT, "the head of the Avro file cannot be read; copy that file again")
        .prints(&[(MYSQL, "File {x}: Could not parse avro header. Probably corrupted avro file")]),
    row(6104, "ER_LH_PARQUET_CANT_OPEN_FILE", Kind::IO, "the Parquet file cannot be opened; the text says why").effect(Effect::NOT_APPLIED)
        .prints(&[(MYSQL, "Parquet reader cannot open {x}. {x}")]),
    row(6105, "ER_LH_TOO_LARGE_VALUE_ERR", Kind::TOO_LARGE, "a value of the file is too large; see the text"),
    row(6106, "ER_LH_TOO_LARGE_ROW_ERR", Kind::TOO_LARGE, "a row of the file is too large; see that in the text"),
    row(6107, "ER_TABLESAMPLE_PERCENTAGE", Kind::OUT_OF_RANGE, "TABLESAMPLE takes 0 to 100 percent; correct the number there")
        .prints(&[(MYSQL, "Tablesample percentage should range between 0 and 100")]),
    row(6108, "ER_TABLESAMPLE_ONLY_ON_BASE_TABLES", Kind::UNSUPPORTED, "TABLESAMPLE goes with plain tables alone; leave it out of views")
        .prints(&[(MYSQL, "Tablesample can be applied only on base tables")]),
    row(6109, "ER_PARAMETER_INDEX_OUT_OF_RANGE", Kind::OUT_OF_RANGE, "the number of the parameter is out of range; correct the call").retired(),
    row(6110, "ER_RESULT_SIZE_LIMIT_EXCEEDED", Kind::TOO_LARGE, "the result is larger than it may be; add LIMIT"),
    row(6111, "ER_LANGUAGE_COMPONENT_INTERNAL", Kind::INTERNAL, "the component for languages failed within; see the error log, and read back")
        .prints(&[(MYSQL, "Language component: Internal error")]),
    row(6112, "ER_LANGUAGE_COMPONENT_CONCURRENCY_LIMIT", Kind::THROTTLED, "as many stored programs run as may; send it again later")
        .prints(&[(MYSQL, "Language component: Concurrency limit ({x}) has been reached")]),
    row(6113, "ER_LANGUAGE_COMPONENT_RUNTIME", Kind::INTERNAL, "a stored program in another language broke off; the text says where"),
    row(6114, "ER_LANGUAGE_COMPONENT_TIMEZONE", Kind::UNSUPPORTED, "a stored program uses a time zone that is not known; write it as '+00:00'")
        .prints(&[(MYSQL, "{x}> Time zone {x} is not supported")]),
    row(6115, "ER_LANGUAGE_COMPONENT_KEYWORD", Kind::INVALID_ARGUMENT, "a name of the stored program is a reserved word; take another name")
        .prints(&[(MYSQL, "{x}> The identifier '{x}' is a reserved word")]),
    row(6116, "ER_LANGUAGE_COMPONENT_SET_SYSTEM_VARIABLE", Kind::FAILED_PRECONDITION, "the setting stays while the component for languages is in use; set it before")
        .prints(&[(MYSQL, "Language component: System variable '{x}' cannot be configured when component is active")]),
    row(6117, "ER_LANGUAGE_COMPONENT_UNSUPPORTED_TYPE", Kind::UNSUPPORTED, "a stored program has an argument of a type that it cannot take; convert the argument"),
    row(6118, "ER_LANGUAGE_COMPONENT_CONVERSION", Kind::INVALID_ARGUMENT, "a value cannot be converted for the stored program; check its type there"),
    row(6119, "ER_WARN_SP_STATEMENT_PARTIALLY_EXECUTED", Kind::OK, "a stored program was ended before its last row; see whether rows are missing"),
    row(6120, "ER_STMT_EXECUTION_NOT_ALLOWED_WITHIN_SP_OR_TRG_OR_UDF", Kind::UNSUPPORTED, "a function or trigger may not run SQL in this way; use a procedure")
        .prints(&[(MYSQL, "Executing SQL statement using {x} Statement Handle Interface is not allowed within stored function, trigger or loadable function (UDF)")]),
    row(6121, "ER_LH_JSON_PARSING", Kind::INVALID_ARGUMENT, "the JSON of the file cannot be read; correct the column that the text names"),
    row(6122, "ER_ENGINE_CANNOT_BE_DEFAULT", Kind::INVALID_ARGUMENT, "this engine cannot be the default; take InnoDB for that")
        .prints(&[(MYSQL, "Engine {x} cannot be set as default_storage_engine")]),
    row(6123, "ER_PARTITION_PREFIX_KEY_NOT_SUPPORTED", Kind::UNSUPPORTED, "partitions cannot go by a part of a column; use the whole column")
        .prints(&[(MYSQL, "Column '{x}.{x}.{x}' having prefix key part '{x}({x})' in the PARTITION BY KEY() clause is not supported")]),
    row(6124, "ER_WARN_DEPRECATED_NON_STANDARD_KEY", Kind::OK, "the foreign key points to columns that are not unique, which will go; add a unique key to the parent"),
    row(6125, "ER_FK_NO_UNIQUE_INDEX_PARENT", Kind::FAILED_PRECONDITION, "the columns that the foreign key points to are not unique; add a UNIQUE key there, or set restrict_fk_on_non_standard_key = OFF")
        .prints(&[(MYSQL, "Failed to add the foreign key constraint. Missing unique key for constraint '{x}' in the referenced table '{x}'")]),
    row(6126, "ER_ACCESS_DENIED_NO_PROXY_GRANT", Kind::PERMISSION_DENIED, "the user may not act for the other one; GRANT PROXY")
        .prints(&[(MYSQL, "Access denied for user '{x}'@'{x}', missing proxy privilege")]),
    row(6127, "ER_ACCESS_DENIED_NO_PROXY", Kind::NOT_FOUND, "the user to act for is not there; create that user")
        .prints(&[(MYSQL, "Access denied for user '{x}'@'{x}', proxied user doesn't exist")]),
    row(6128, "ER_LH_USER_DATA_ACCESS_FAILED", Kind::PERMISSION_DENIED, "the files cannot be reached; see the URL, its rights and its end")
        .prints(&[(MYSQL, "Unable to access the following data locations: {x}")]),
    row(6129, "ER_BULK_READER_ZSTD_ERROR", Kind::CORRUPT, "the compressed file cannot be read; copy the file once more"),
    row(6130, "ER_BULK_PARSER_ERROR", Kind::INVALID_ARGUMENT, "the file for the bulk load cannot be read; the text says where"),
    row(6131, "ER_LH_INVALID_JSON_FILE_FORMAT_SCHEMA", Kind::INVALID_ARGUMENT, "the options of the JSON file are wrong; correct its FORMAT")
        .prints(&[(MYSQL, "Invalid json file format schema: {x}")]),
    row(6132, "ER_LH_INFER_JSON_INVALID_SCHEMA", Kind::INVALID_ARGUMENT, "a table on JSON files has one column of type JSON; define it so")
        .prints(&[(MYSQL, "Inferred invalid schema. A single column with JSON type is the only valid schema for JSON file format")]),
    row(6133, "ER_LH_JSON_FILE_FORMAT_WARN_INFER_SCHEMA", Kind::OK, "the table got one column of type JSON; nothing to do"),
    row(6134, "ER_NON_SCALAR_USED_AS_KEY", Kind::UNSUPPORTED, "a VECTOR cannot be a key; index another column")
        .prints(&[(MYSQL, "Non-scalar (e.g., vector) column '{x}' cannot be used as key")]),
    row(6135, "ER_INCOMPATIBLE_TYPE_AGG", Kind::INVALID_ARGUMENT, "texts or numbers and VECTOR are mixed in one column; cast them to one type")
        .prints(&[(MYSQL, "Columns aggregated with incompatible types: '{x}', '{x}'")]),
    row(6136, "ER_DATA_INCOMPATIBLE_WITH_VECTOR", Kind::INVALID_ARGUMENT, "the value is no VECTOR; use STRING_TO_VECTOR('[1,2]')")
        .prints(&[(MYSQL, "Value of type '{x}, size: {x}' cannot be converted to 'vector' type")]),
    row(6137, "ER_EXCEEDS_VECTOR_MAX_DIMENSIONS", Kind::TOO_LARGE, "the VECTOR has more dimensions than its column; declare VECTOR(n) larger")
        .prints(&[(MYSQL, "Data size ({x} Bytes, {x} dimensions) exceeds VECTOR max ({x} Bytes, {x} dimensions) for column: '{x}'")]),
    row(6138, "ER_TO_VECTOR_CONVERSION", Kind::INVALID_ARGUMENT, "the text is no VECTOR; write '[1,2,3]'")
        .prints(&[(MYSQL, "Data cannot be converted to a valid vector: '{x}'")]),
    row(6139, "ER_EXTERNAL_UNSUPPORTED_INDEX_ALGORITHM", Kind::OK, "the engine has no such index and ignores it; nothing to do"),
    row(6140, "ER_TP_CANNOT_DISABLE_MTL_WITH_DL", Kind::FAILED_PRECONDITION, "thread_pool_max_transactions_limit cannot be 0 with dedicated listeners; switch these off first")
        .prints(&[(MYSQL, "The variable thread_pool_max_transactions_limit cannot be set to 0 when thread_pool_dedicated_listernes is ON")]),
    row(8001, "ErrMemExceedThreshold", Kind::QUOTA_EXCEEDED, "in TiDB, the statement needed more memory than it may take, and was ended; change fewer rows at a time, or raise tidb_mem_quota_query")
        ,
    row(8002, "ErrForUpdateCantRetry", Kind::ABORTED, "in TiDB, a transaction with SELECT FOR UPDATE met a conflict at COMMIT, and is undone; run all of it again")
        .lost(Lost::TRANSACTION).prints(&[(MYSQL, "can not retry select for update statement")]),
    row(8003, "ErrAdminCheckTable", Kind::CORRUPT, "in TiDB, a table and its indexes do not agree; keep a backup of both before you repair them")
        .prints(&[(MYSQL, "TiDB admin check table failed")]),
    row(8004, "ErrTxnTooLarge", Kind::TOO_LARGE, "in TiDB, the transaction is too large, and nothing of it is stored; send ROLLBACK, and change fewer rows at a time")
        .lost(Lost::TRANSACTION).prints(&[(MYSQL, "Transaction is too large, size: {x}")]),
    row(8005, "ErrWriteConflictInTiDB", Kind::ABORTED, "in TiDB, another transaction wrote the same rows first, and yours is undone; run it again from BEGIN")
        .lost(Lost::TRANSACTION).prints(&[(MYSQL, "Write conflict, txnStartTS {x} is stale")]),
    row(8020, "ErrTableLocked", Kind::BUSY, "in TiDB, another session has locked the table; wait until it sends UNLOCK TABLES")
        .prints(&[(MYSQL, "Table '{x}' was locked in {x} by {x}")]),
    row(8022, "ErrTxnRetryable", Kind::ABORTED, "in TiDB, COMMIT met a conflict, and the transaction is undone; run it once more from BEGIN")
        .lost(Lost::TRANSACTION).prints(&[(MYSQL, "Error: KV error safe to retry {x}")]),
    row(8024, "ErrInvalidTxn", Kind::ABORTED, "in TiDB, the transaction is over already; send ROLLBACK, then run the whole transaction again").lost(Lost::TRANSACTION),
    row(8025, "ErrEntryTooLarge", Kind::TOO_LARGE, "in TiDB, a row is larger than txn-entry-size-limit; make it smaller")
        .prints(&[(MYSQL, "entry too large, the max entry size is {x}, the size of data is {x}")]),
    row(8027, "ErrInfoSchemaExpired", Kind::UNAVAILABLE, "in TiDB, the server has lost its cluster, and stored nothing; send ROLLBACK, and run the whole transaction on another server")
        .advice(Advice::REFRESH).lost(Lost::TRANSACTION).prints(&[(MYSQL, "Information schema is out of date: schema failed to update in 1 lease, please make sure TiDB can connect to TiKV")]),
    row(8028, "ErrInfoSchemaChanged", Kind::STALE_METADATA, "in TiDB, a table was altered meanwhile, and the transaction is undone; run all of it once more")
        .advice(Advice::REDO).lost(Lost::TRANSACTION).prints(&[(MYSQL, "Information schema is changed during the execution of the statement")]),
    row(8048, "ErrUnsupportedIsolationLevel", Kind::UNSUPPORTED, "in TiDB, there is no such isolation level; take REPEATABLE READ, or READ COMMITTED")
        .prints(&[(MYSQL, "The isolation level '{x}' is not supported. Set tidb_skip_isolation_level_check=1 to skip this error")]),
    row(8055, "ErrSnapshotTooOld", Kind::OUT_OF_RANGE, "in TiDB, the time to read at is older than what is kept; read a later one, or raise tidb_gc_life_time")
        .prints(&[(MYSQL, "snapshot is older than GC safe point {x}")]),
    row(8113, "ErrSchemaChanged", Kind::STALE_METADATA, "in TiDB, the prepared statement does not fit its tables any more; prepare it once more")
        .advice(Advice::RECONNECT).lost(Lost::STATEMENT),
    row(8119, "ErrBatchInsertFail", Kind::INTERNAL, "in TiDB, some of the rows are stored, and the others are not; see which, then insert the rest")
        .prints(&[(MYSQL, "Batch insert failed, please clean the table and try again")]),
    row(8120, "ErrGetStartTS", Kind::UNAVAILABLE, "in TiDB, no transaction can begin, since PD does not answer; wait, and see whether PD runs")
        .lost(Lost::TRANSACTION).prints(&[(MYSQL, "Can not get start ts")]),
    row(8130, "ErrMultiStatementDisabled", Kind::UNSUPPORTED, "in TiDB, the client has not asked to send several statements at once; send them one by one, or switch that on in the client")
        .prints(&[(MYSQL, "client has multi-statement capability disabled")]),
    row(8141, "ErrAssertionFailed", Kind::CORRUPT, "in TiDB, COMMIT found a row that contradicts the transaction, and stored nothing; run ADMIN CHECK TABLE before you write there again")
        .lost(Lost::TRANSACTION).prints(&[(MYSQL, "assertion failed: key: {x}, assertion: {x}, start_ts: {x}")]),
    row(8143, "ErrNonTransactionalJobFailure", Kind::INTERNAL, "in TiDB, a BATCH statement failed in the middle, and its first parts are stored; go on after the range that the text names")
        .prints(&[(MYSQL, "non-transactional job failed, job id: {x}, total jobs: {x}. job range: {x}")]),
    row(8147, "ErrLazyUniquenessCheckFailure", Kind::ABORTED, "in TiDB, a key that was to be checked later has undone the whole transaction; decide by the error in the text")
        .advice(Advice::FIX_REQUEST).lost(Lost::TRANSACTION).prints(&[(MYSQL, "transaction aborted because lazy uniqueness check is enabled and an error occurred: {x}")]),
    row(8175, "ErrMemoryExceedForQuery", Kind::QUOTA_EXCEEDED, "in TiDB, the statement was ended, since it needed more memory than tidb_mem_quota_query; make it smaller, or raise that")
        .prints(&[(MYSQL, "Your query has been cancelled due to exceeding the allowed memory limit for a single SQL query")]),
    row(8176, "ErrMemoryExceedForInstance", Kind::EXHAUSTED, "in TiDB, the server ran out of memory and ended its largest statement, which was yours; send it later, or make it smaller")
        .prints(&[(MYSQL, "Your query has been cancelled due to exceeding the allowed memory limit for the tidb-server instance")]),
    row(8200, "ErrUnsupportedDDLOperation", Kind::UNSUPPORTED, "in TiDB, a table cannot be altered in this way; the text says what, so do it in steps, or by a new table"),
    row(8214, "ErrCancelledDDLJob", Kind::CANCELLED, "in TiDB, the change of the table was cancelled, and is undone; see ADMIN SHOW DDL JOBS")
        .effect(Effect::NOT_APPLIED).prints(&[(MYSQL, "Cancelled DDL job")]),
    row(8223, "ErrDataInconsistent", Kind::CORRUPT, "in TiDB, a row and its index do not agree; run ADMIN CHECK TABLE, and keep a backup before you repair it")
        .prints(&[(MYSQL, "data inconsistency in table: {x}, index: {x}, handle: {x}")]),
    row(8229, "ErrLockExpire", Kind::ABORTED, "in TiDB, the transaction was open for too long, and others may have its locks; send ROLLBACK, and make it shorter")
        .advice(Advice::FIX_REQUEST).lost(Lost::TRANSACTION).prints(&[(MYSQL, "TTL manager has timed out, pessimistic locks may expire, please commit or rollback this transaction")]),
    row(8252, "ErrResourceGroupThrottled", Kind::THROTTLED, "in TiDB, the resource group has used up its share; send it again later")
        .prints(&[(MYSQL, "Exceeded resource group quota limitation")]),
    row(8253, "ErrResourceGroupQueryRunawayInterrupted", Kind::CANCELLED, "in TiDB, the statement ran longer than its resource group allows; make it faster, or raise QUERY_LIMIT")
        .effect(Effect::NOT_APPLIED).advice(Advice::FIX_REQUEST).prints(&[(MYSQL, "Query execution was interrupted, identified as runaway query [{x}]")]),
    row(8254, "ErrResourceGroupQueryRunawayQuarantine", Kind::QUOTA_EXCEEDED, "in TiDB, a statement like this one ran too long before, and is not let in for a time; make it faster")
        .advice(Advice::FIX_REQUEST).prints(&[(MYSQL, "Quarantined and interrupted because of being in runaway watch list")]),
    row(9001, "ErrPDServerTimeout", Kind::UNAVAILABLE, "in TiDB, PD does not answer, and nothing is stored; wait, then send ROLLBACK, then run the whole transaction again")
        .lost(Lost::TRANSACTION).prints(&[(MYSQL, "PD server timeout: {x}")]),
    row(9002, "ErrTiKVServerTimeout", Kind::UNAVAILABLE, "in TiDB, TiKV does not answer, and nothing is stored; wait, then send ROLLBACK, then run the whole transaction again")
        .lost(Lost::TRANSACTION).prints(&[(MYSQL, "TiKV server timeout")]),
    row(9003, "ErrTiKVServerBusy", Kind::THROTTLED, "in TiDB, TiKV has too much to do, and stored nothing; wait, then send ROLLBACK, then run the whole transaction again")
        .lost(Lost::TRANSACTION).prints(&[(MYSQL, "TiKV server is busy")]),
    row(9004, "ErrResolveLockTimeout", Kind::BUSY, "in TiDB, the locks of another transaction did not go in time; send ROLLBACK, then run the whole transaction again")
        .lost(Lost::TRANSACTION).prints(&[(MYSQL, "Resolve lock timeout")]),
    row(9005, "ErrRegionUnavailable", Kind::NO_QUORUM, "in TiDB, a part of the data has too few replicas or no leader, and nothing is stored; wait, then send ROLLBACK, then run the whole transaction again")
        .lost(Lost::TRANSACTION).prints(&[(MYSQL, "Region is unavailable")]),
    row(9006, "ErrTxnAbortedByGC", Kind::ABORTED, "in TiDB, the transaction ran longer than tidb_gc_life_time, and is undone; make it shorter")
        .advice(Advice::FIX_REQUEST).lost(Lost::TRANSACTION).prints(&[(MYSQL, "GC life time is shorter than transaction duration")]),
    row(9007, "ErrWriteConflict", Kind::ABORTED, "in TiDB, another transaction changed the same rows first, and yours is undone; run it again from BEGIN")
        .lost(Lost::TRANSACTION).prints(&[(MYSQL, "Write conflict, txnStartTS={x}, conflictStartTS={x}")]),
    row(9008, "ErrTiKVStoreLimit", Kind::THROTTLED, "in TiDB, too many requests go to one TiKV at a time, and nothing is stored; wait, then send ROLLBACK, then run the whole transaction again")
        .lost(Lost::TRANSACTION).prints(&[(MYSQL, "Store token is up to the limit, store id = {x}")]),
    row(9010, "ErrTiKVStaleCommand", Kind::UNAVAILABLE, "in TiDB, TiKV gave up a request that had waited for too long, and stored nothing; wait, then send ROLLBACK, then run the whole transaction again")
        .lost(Lost::TRANSACTION).prints(&[(MYSQL, "TiKV server reports stale command")]),
    row(9011, "ErrTiKVMaxTimestampNotSynced", Kind::UNAVAILABLE, "in TiDB, a part of the data has just changed its leader, and is not ready yet; send ROLLBACK, then run the whole transaction again")
        .lost(Lost::TRANSACTION).prints(&[(MYSQL, "TiKV max timestamp is not synced")]),
    row(9012, "ErrTiFlashServerTimeout", Kind::UNAVAILABLE, "in TiDB, TiFlash does not answer a query; send it again later, or read from TiKV by tidb_isolation_read_engines")
        .prints(&[(MYSQL, "TiFlash server timeout")]),
    row(9013, "ErrTiFlashServerBusy", Kind::THROTTLED, "in TiDB, TiFlash has too much to do; send the query again later").prints(&[(MYSQL, "TiFlash server is busy")]),
];

pub(crate) const DOMAIN: Domain = Domain {
    number: 41,
    name: "mysql",
    system: "mysql",
    space: "numbers",
    doc: "What the servers of MySQL, MariaDB and TiDB say, and from 2000 on the client libraries.",
    decl: DomainDecl {
        source: "mysqld_error.h and errmsg.h of MariaDB 10.11.19; mysqld_error.h of MySQL 8.4.2; mysql-connector-python (PyPI) 26.10.0; errmsg-utf8.txt of MariaDB 12 and errcode.go of TiDB, in part",
        origin: Origin::SERVER,
        rows: ROWS,
        fallback: by_state,
        ranges: &[(
            7000..=65535,
            "no server of MySQL or MariaDB has this number: a trigger or procedure made it with SIGNAL, or another server \
             did, as ProxySQL or TiDB; read the text beside it, and look there",
        )],
        contexts: CONTEXTS,
        ..DomainDecl::EMPTY
    },
};
