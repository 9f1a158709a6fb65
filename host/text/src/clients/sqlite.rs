//! SQLite: its library and shell, and the drivers that hand its texts and numbers on.

use derrno::{Code, Domain, sqlite};

use super::general::{self, *};
use crate::codes::{self, Client, Row};
use crate::finding::Evidence;
use crate::form::{Sign::*, *};

pub(super) const SYSTEMS: &[System] = &[System {
    domains: &[Domain::SQLITE],
    words: &[
        "sqlite*",
        "sqlite3*",
        "nssqliteerrordomain",
        // How its shell begins.
        "error: in prepare",
        "error: stepping",
        "parse error near line",
        "runtime error near line",
        "rusqlite*",
        "better-sqlite3*",
        "libsql*",
        "apsw",
        "d1_error",
        "d1_exec_error",
    ],
    codes: &[
        CodeForm::new(
            Domain::SQLITE,
            &[
                "extendedcode={number}",
                "extended_code={number}",
                "extended code={number}",
                "extendederrorcode={number}",
                "extendedresultcode={number}",
                "extended result code={number}",
                "sqlite_errorcode={number}",
            ],
            &[(&[], SURE)],
        )
        .read_by(read),
        // PRAGMA integrity_check: `Tree 5 page 7: btreeInitPage() returns error code 11`
        CodeForm::new(Domain::SQLITE, &["() returns error code={number}"], &[(&[], SURE)]).read_by(read),
        // Microsoft.Data.Sqlite and GRDB: `SQLite Error 5: 'database is locked'`
        CodeForm::new(Domain::SQLITE, &["sqlite error={number}"], &[(&[], SURE)]).read_by(read),
        CodeForm::new(
            Domain::SQLITE,
            &["android.database.sqlexception: error code={number}"],
            &[(&[], SURE)],
        )
        .read_by(read),
        // Dart: `SqliteException(2067)`. In .NET an HRESULT stands there.
        CodeForm::new(Domain::SQLITE, &["sqliteexception={number}"], &[(&[Between(1, 0xffff)], SURE)])
            .read_by(read),
        // Core Data
        CodeForm::new(Domain::SQLITE, &["nssqliteerrordomain={number}"], &[(&[], SURE)]).read_by(read),
        // Android's log: `E/SQLiteLog(23574): (14) cannot open file`
        CodeForm::new(Domain::SQLITE, &["sqlitelog{*}: ({number})"], &[(&[], SURE)]).read_by(read),
        CodeForm::new(Domain::SQLITE, CODE, IF_NAMED).read_by(read),
        CodeForm::new(Domain::SQLITE, ERROR_CODE, IF_NAMED).read_by(read),
        CodeForm::new(Domain::SQLITE, RETCODE, IF_NAMED).read_by(read),
    ],
    texts: &[
        TextForm::new(&[], &[Client::SQLITE3_ERRMSG], "{text}", &[NUMBERED, PREFIXED, TEXT, GUESS])
            .numbered_by(primary),
        TextForm::new(&[], &[], "{text}", &[NUMBERED, PREFIXED, TEXT, GUESS]).numbered_by(extended),
    ],
    names: &[
        NameForm::new(&[Domain::SQLITE], Names::Prefixed(&["SQLITE_"]), Evidence::Name, &[GENERAL, OWN_NAME])
            .numbered_by(of_name),
        NameForm::new(&[Domain::SQLITE], Names::Others, Evidence::Name, &[NAME]).numbered_by(of_name),
    ],
    derived,
    messages: MESSAGES,
    ..general::SYSTEM
}];

#[rustfmt::skip]
const MESSAGES: &[Messages] = &[
    // What bindings refuse themselves: Python, Android, better-sqlite3.
    Messages::new(Domain::SQLITE, sqlite::MISUSE, &[SYSTEMS_MESSAGE], &[
        "SQLite objects created in a thread can only be used in that same thread",
        "sqlite3.ProgrammingError: Cannot operate on a closed",
        "You can only execute one statement at a time",
        "Recursive use of cursors not allowed",
        "Cannot perform this operation because the connection pool has been closed",
        "attempt to re-open an already-closed object: SQLite",
        "The database connection is not open",
    ]),
    Messages::new(Domain::SQLITE, sqlite::ERROR, &[OWN_MESSAGE], &[
        ".OperationalError: no such table: {name}",
        ".OperationalError: no such column: {name}",
        ".OperationalError: too many SQL variables",
        ".OperationalError: near \"{word}\": syntax error",
        ".OperationalError: table {name} already exists",
        ".OperationalError: table \"{name}\" already exists",
        ".OperationalError: table {name} has no column named",
        ".OperationalError: duplicate column name",
        ".OperationalError: ambiguous column name",
        ".OperationalError: no such function",
        ".OperationalError: no such module",
        ".OperationalError: no such index",
        ".OperationalError: foreign key mismatch",
        ".OperationalError: unrecognized token",
        ".OperationalError: incomplete input",
        ".OperationalError: cannot {what} transaction is active",
        ".OperationalError: cannot start a transaction within a transaction",
        ".OperationalError: Cannot add a NOT NULL column",
        ".OperationalError: Expression tree is too large",
        ".OperationalError: unsupported file format",
    ]),
    Messages::new(Domain::SQLITE, sqlite::ERROR, &[SYSTEMS_MESSAGE], &[
        "ON CONFLICT clause does not match any PRIMARY KEY or UNIQUE constraint",
        "Cannot add a column with non-constant default",
        "Cannot add a NOT NULL column with default value NULL",
        "Cannot add a UNIQUE column",
        "too many terms in compound SELECT",
        "too many SQL variables",
        "fts5: syntax error near",
        "cannot VACUUM from within a transaction",
        "cannot change into wal mode from within a transaction",
        "Safety level may not be changed inside a transaction",
        "index associated with UNIQUE or PRIMARY KEY constraint cannot be dropped",
        "at most 64 tables in a join",
    ]),
    // Go's drivers, the shell and many wrappers print the text alone.
    Messages::new(Domain::SQLITE, sqlite::ERROR, &[ALONE],
        &["no such table: {name}", "no such column: {name}", "near \"{word}\": syntax error", "SQL logic error",
            "Result: no such function: {name}", "no such module: Virtual{name}", "no such module: fts{n}"]),
    Messages::new(Domain::SQLITE, sqlite::FULL, &[ALONE], &["database or disk is full"]),
    Messages::new(Domain::SQLITE, sqlite::CANTOPEN, &[ALONE], &["unable to open database file"]),
    Messages::new(Domain::SQLITE, sqlite::CONSTRAINT_CHECK, &[ALONE], &["CHECK constraint failed: {name}"]),
    Messages::new(Domain::SQLITE, sqlite::CORRUPT, &[SYSTEMS_MESSAGE], &["malformed database schema ("]),
    Messages::new(Domain::SQLITE, sqlite::AUTH, &[MESSAGE_IF_NAMED], &["authorization denied"]),
    Messages::new(Domain::SQLITE, sqlite::ERROR, &[MESSAGE_IF_NAMED], &["unknown database", "parser stack overflow", "too many columns on"]),
    Messages::new(Domain::SQLITE, sqlite::READONLY, &[SYSTEMS_MESSAGE], &["Can't upgrade read-only database from version"]),
    // sqlite-net prints the name of its enum.
    Messages::new(Domain::SQLITE, sqlite::BUSY, &[OWN_MESSAGE], &["SQLite.SQLiteException: Busy"]),
    Messages::new(Domain::SQLITE, sqlite::CORRUPT, &[OWN_MESSAGE], &["SQLite.SQLiteException: Corrupt"]),
    Messages::new(Domain::SQLITE, sqlite::READONLY, &[OWN_MESSAGE], &["SQLite.SQLiteException: ReadOnly"]),
    Messages::new(Domain::SQLITE, sqlite::CANTOPEN, &[OWN_MESSAGE], &["SQLite.SQLiteException: Could not open database file"]),
    // Every other code of these classes has a text that is sure.
    Messages::new(Domain::SQLITE, sqlite::ERROR, &[OTHER_TEXT], &["sqlite3.OperationalError", "SQLite3::SQLException"]),
    Messages::new(Domain::SQLITE, sqlite::AUTH, &[OWN_MESSAGE], &["sqlite3.OperationalError: not authorized", "sqlite3.DatabaseError: not authorized"]),
    Messages::new(Domain::SQLITE, sqlite::BUSY, &[SYSTEMS_MESSAGE], &["SQLite database '{file}' is busy", "(Exqlite.Error) Database busy",
        "https://pris.ly/d/sqlite-connector",
        "user_facing_error: None, kind: ConnectionError(Timed out during query execution", "transaction - SQL statements in progress"]),
    Messages::new(Domain::SQLITE, sqlite::CONSTRAINT_NOTNULL, &[SYSTEMS_MESSAGE], &["NOT NULL constraint failed: "]),
    Messages::new(Domain::SQLITE, sqlite::CONSTRAINT_FOREIGNKEY, &[MESSAGE], &["that does not have a corresponding value in"]),
    Messages::new(Domain::SQLITE, sqlite::CANTOPEN, &[OWN_MESSAGE], &["unable to open database file: {cause}",
        "14: Unable to open the database file", "14) unable to open database file", "cannot open file at line {n} of [",
        "does not exist. Ensure this is an absolute path to the database"]),
    Messages::new(Domain::SQLITE, sqlite::CANTOPEN, &[&[(&[Named], SURE)]], &["java.sql.SQLException: path to"]),
    Messages::new(Domain::SQLITE, sqlite::NOMEM, &[OWN_MESSAGE],
        &["Cursor window allocation of {n} kb failed", "android.database.CursorWindowAllocationException"]),
    Messages::new(Domain::SQLITE, sqlite::RANGE, &[SYSTEMS_MESSAGE], &["Incorrect number of bindings supplied. The current statement uses",
        "Cannot bind argument at index {n} because the index is out of range",
        "You did not supply a value for binding", "sqlite3.ProgrammingError: parameters are of unsupported type"]),
    Messages::new(Domain::SQLITE, sqlite::MISMATCH, &[SYSTEMS_MESSAGE], &[
        "Error binding parameter {n} - probably unsupported type",
        "Error binding parameter {n}: type '{name}' is not supported",
        "SQLite3 can only bind numbers, strings, bigints, buffers, and null",
        "Python int too large to convert to SQLite INTEGER",
    ]),
    Messages::new(Domain::SQLITE, sqlite::TOOBIG, &[SYSTEMS_MESSAGE], &["Row too big to fit into CursorWindow"]),
    // The last two words alone are musl's for EIO.
    Messages::new(Domain::SQLITE, sqlite::IOERR, &[&[(&[Not(&Exact)], NO), (&[After(&["desc = "])], SURE)], ALONE], &["disk I/O error"]),
    Messages::new(Domain::SQLITE, sqlite::IOERR, &[MESSAGE], &[".OperationalError: disk I/O error", "OperationalError: disk I/O error"]),
    // The library's own log, as Apple's systems print it: `misuse at line 147939 of [2b0954060f]`
    Messages::new(Domain::SQLITE, sqlite::MISUSE, &[OWN_MESSAGE], &["misuse at line {n} of ["]),
    // That log again, and what PRAGMA integrity_check finds.
    Messages::new(Domain::SQLITE, sqlite::CORRUPT, &[OWN_MESSAGE], &[
        "database corruption at line {n} of [",
        "*** in database main ***",
        "row {n} missing from index {name}",
        "wrong # of entries in index {name}",
        "non-unique entry in index {name}",
        "2nd reference to page {n}",
        "Rowid {n} out of order",
    ]),
];

/// Node's driver names the primary code alone; the text beside it tells which constraint.
const GENERAL: &[Rule] = &[(&[Exact, Is(&["sqlite_constraint"]), Mentions(&[" constraint failed"])], LIKELY)];
const ALONE: &[Rule] =
    &[(&[Mentions(&["mysql", "postgres", "clickhouse"])], NO), (&[PartBegins, Not(&OtherNamed)], LIKELY)];
const OTHER_TEXT: &[Rule] = &[
    (
        &[Mentions(&[
            "interrupted",
            "i/o error",
            "locked",
            "locking",
            "abort",
            "unable to open",
            "readonly",
            "is full",
        ])],
        NO,
    ),
    (&[Before(&[": ", ") "])], LIKELY),
];

const IF_NAMED: &[Rule] = &[(&[Itself], SURE), (&[Named], LIKELY)];

/// A number beside a text, primary or extended.
pub(super) const NUMBERED: &[Rule] = &[
    // PDO: `General error: 10 disk I/O error`
    (&[Numbered, Near(&["general error: "])], SURE),
    (&[Extended, Not(&OneWord)], SURE),
    (&[Numbered, Named, Not(&OneWord)], SURE),
    (&[Numbered, Telling], SURE),
];

/// Words of any program, beside a number that agrees.
pub(super) const GUESS: &[Rule] = &[(&[Numbered, Not(&OneWord), Not(&OtherNamed)], POSSIBLE)];

/// An extended number holds the primary one in its low byte.
fn kind(number: i32) -> Evidence {
    if number > 0xff { Evidence::ExtendedNumber } else { Evidence::Number }
}

fn read(domain: Domain, number: i32) -> Option<(Code, Evidence)> {
    listed(domain, number).map(|(code, _)| (code, kind(number)))
}

/// The code's own number, or an extended one of it; dqlite has some above 1000.
pub(super) fn extended(code: Code, number: i32) -> Option<(Code, Evidence)> {
    if number > 0xff && number & 0xff == code.native() & 0xff {
        let dqlites = listed(Domain::DQLITE, number).filter(|_| number > 1000);
        return dqlites.or_else(|| listed(Domain::SQLITE, number)).map(|(code, _)| (code, kind(number)));
    }
    (number > 0 && number == code.native()).then_some((code, Evidence::Number))
}

/// The number behind a name: the name tells whose code it is.
pub(super) fn of_name(code: Code, number: i32) -> Option<(Code, Evidence)> {
    same(code, number).or_else(|| extended(code, number))
}

/// An extended code with a text of its own may come with the number of its primary one.
fn primary(code: Code, number: i32) -> Option<(Code, Evidence)> {
    let is_primary = number > 0 && number == code.native() & 0xff;
    if is_primary { Some((code, Evidence::ExtendedNumber)) } else { extended(code, number) }
}

/// `sqlite3_errstr` of an extended code is the text of the primary one. It counts where it says something else.
fn derived(row: &Row) -> Vec<(Client, String)> {
    let Some(primary) = row.table().row(row.native() & 0xff).filter(|_| row.native() > 0xff) else {
        return Vec::new();
    };
    codes::prints(&primary)
        .iter()
        .filter(|(client, _)| *client == Client::SQLITE3_ERRSTR)
        .filter(|_| row.verdict().kind() != primary.verdict().kind())
        .map(|(client, text)| (*client, (*text).to_owned()))
        .collect()
}
