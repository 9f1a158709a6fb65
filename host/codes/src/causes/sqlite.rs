//! Causes of SQLite's codes. A number of SQLite's on dqlite's wire has them too.

use super::{Cause, Known, cause, known};

const CODES: &str = "https://sqlite.org/rescode.html";
const TRANSACTION: &str = "https://sqlite.org/lang_transaction.html";
const WAL: &str = "https://sqlite.org/wal.html";
const CORRUPT: &str = "https://sqlite.org/howtocorrupt.html";
const LIMITS: &str = "https://sqlite.org/limits.html";
const PYTHON: &str = "https://docs.python.org/3/library/sqlite3.html";
const ALTER: &str = "https://sqlite.org/lang_altertable.html";
const FOREIGN_KEYS: &str = "https://sqlite.org/foreignkeys.html";

const NETWORK: Cause = cause(
    "the file is on a network, union or shared file system",
    "df -T FILE",
    "move the database to a local disk or a named volume",
    "https://github.com/stephengpope/thepopebot/issues/135",
)
.seen_in(&["sqlite_ioerr_shm", "locking protocol"])
.perhaps();
const FULL: Cause = cause("the disk or the user's quota is full", "df FILE", "make room", CODES)
    .seen_in(&[
        "sqlite_ioerr_shmsize",
        "sqlite_ioerr_write",
        "SQLiteDiskIOException",
        "i/o error: no space left",
    ])
    .perhaps();
const STORAGE: Cause = cause(
    "the disk is full, or is a network or shared one",
    "df -T FILE",
    "make room; keep the database on a local disk or a named volume",
    "https://github.com/jellyfin/jellyfin/issues/4430",
)
.seen_in(&["disk i/o error"])
.perhaps();
const PROTECTED: Cause = cause(
    "Apple: the device is locked, or the sandbox forbids it",
    "",
    "keep the file in the app's own directory; open it only while isProtectedDataAvailable is true",
    "https://github.com/groue/GRDB.swift/issues/571",
)
.seen_in(&["authorization denied", "disk i/o error ... .swift", "/var/mobile/containers"])
.perhaps();
const DISK: Cause = cause(
    "the disk itself fails",
    "dmesg | grep -i error",
    "copy the database away, then replace the disk",
    CODES,
);
const MIGRATION: Cause = cause(
    "after an upgrade, at the program's start",
    "",
    "the program's own migration fails: copy the data, then install the fixed release or go back one",
    "https://github.com/canonical/lxd/issues/5128",
)
.seen_in(&[
    "failed to ensure schema",
    "failed to apply update",
    "migration failed",
    "failed to migrate",
    "dieselmig",
    "failed to run migration",
    "error running migration",
    "error executing migration",
]);

#[rustfmt::skip]
pub(super) const CAUSES: &[Known] = &[
    known(&["SQLITE_BUSY", "SQLITE_BUSY_TIMEOUT"], "one connection keeps the lock: end its transaction", &[
        cause("another connection writes, and this one does not wait", "",
            "set PRAGMA busy_timeout = 5000 on each connection, and journal_mode = WAL; close other programs", "https://sqlite.org/c3ref/busy_timeout.html")
            .seen_in(&["lock", "busy"]).perhaps(),
        cause("\"statements in progress\"", "", "a statement of this connection still runs: read RETURNING to its end, or reset it, then COMMIT", TRANSACTION),
        cause("it fails at once in spite of busy_timeout", "",
            "the transaction read before it wrote: start it with BEGIN IMMEDIATE", TRANSACTION),
        cause("it fails after the whole timeout", "lsof FILE",
            "another program, a backup or an open cursor holds it: let that commit, or end it", CODES),
        NETWORK,
        cause("the store of Kubernetes: \"query (try\"", "cat /proc/pressure/io",
            "Kubernetes tries again by itself; if it stays, give the store a faster disk, or move other work away",
            "https://github.com/canonical/microk8s/issues/4374")
            .seen_in(&["(try: ", "desc = database is locked", "compact failed", "microk8s"]),
        cause("LXD or Incus", "cat /proc/pressure/io", "its database is busy: run the command again; if it stays, look at the leader's disk, then restart it",
            "https://github.com/canonical/lxd/issues/6439").seen_in(&["lxd.daemon", "incusd", "global database", "cluster database"]).perhaps(),
        cause("Prisma writes over several connections at once", "", "add ?connection_limit=1 to its URL, or write one after the other; raise socket_timeout",
            "https://github.com/prisma/orm/issues/10306").seen_in(&["sqlite-connector", "Timed out during query execution"]).perhaps(),
        cause("a migration at the start: a share, or a second instance", "df -T FILE", "keep the database on a local disk, not on SMB or NFS, and run one instance alone", CORRUPT)
            .seen_in(&["migration failed ... locked", "failed to start ... locked"]).perhaps(),
    ]),
    known(&["SQLITE_BUSY@1"], "a reader keeps its lock", &[
        cause("a long SELECT, a backup or an open cursor reads", "",
            "let it end; with PRAGMA journal_mode = WAL readers hold no COMMIT up", WAL),
    ]),
    known(&["SQLITE_BUSY_SNAPSHOT"], "", &[
        cause("the transaction read, and somebody else wrote since", "",
            "run it again from BEGIN; start it with BEGIN IMMEDIATE", TRANSACTION),
    ]),
    known(&["SQLITE_BUSY_RECOVERY"], "", &[
        cause("after a crash the first connection repairs the WAL", "",
            "harmless: wait until that is done", CODES),
    ]),
    known(&["SQLITE_LOCKED"], "a statement of your own is still open", &[
        cause("DROP or ALTER, while a SELECT of this connection runs", "",
            "read it to its end, or reset it, before the table is changed", CODES),
        cause("a SELECT is still open, or connections share a cache", "", "read it to its end; leave cache=shared out, and use WAL: busy_timeout does not help here",
            "https://sqlite.org/sharedcache.html").seen_in(&["table is locked"]).perhaps(),
    ]),
    known(&["SQLITE_LOCKED_SHAREDCACHE"], "", &[
        cause("the database is opened with cache=shared", "",
            "leave that out, and use WAL; busy_timeout does not wait for these locks", "https://sqlite.org/sharedcache.html"),
    ]),
    known(&["SQLITE_READONLY", "SQLITE_READONLY_DIRECTORY", "SQLITE_READONLY_CANTINIT", "SQLITE_READONLY_RECOVERY"],
        "the program's user may not write there", &[
        cause("file or directory belong to another user", "ls -ld FILE $(dirname FILE)",
            "give the file, its -wal and -shm, and the directory to the program's user: chown",
            "https://github.com/louislam/uptime-kuma/issues/4196").seen_in(&["readonly", "read-only"]).perhaps(),
        cause("Android: \"upgrade read-only database\"", "", "open it with getWritableDatabase() first; if that fails, the storage is full",
            "https://github.com/mtotschnig/MyExpenses/issues/1178").perhaps(),
        cause("it wrote before: the file was deleted while it was open", "lsof -p PID", "restart the program or notebook; close the database before its directory is removed",
            "https://github.com/chroma-core/chroma/issues/3292"),
        cause("the volume is mounted read-only", "findmnt -T FILE", "mount it for writing", CODES),
        cause("only reads are wanted, and the database is in WAL mode", "od -An -tu1 -j18 -N1 FILE prints 2",
            "even a reader writes FILE-shm: let it write in the directory", WAL),
    ]),
    known(&["SQLITE_READONLY_DBMOVED"], "", &[
        cause("the file was replaced or deleted while it was open", "lsof FILE",
            "restart the program; copy databases with .backup, not with mv or cp", CODES),
    ]),
    known(&["SQLITE_IOERR", "SQLITE_IOERR_READ", "SQLITE_IOERR_WRITE", "SQLITE_IOERR_FSYNC", "SQLITE_IOERR_LOCK",
        "SQLITE_IOERR_RDLOCK", "SQLITE_IOERR_UNLOCK", "SQLITE_IOERR_TRUNCATE", "SQLITE_IOERR_DELETE", "SQLITE_IOERR_FSTAT"],
        "the storage below the file does not do what a disk does", &[
        STORAGE, FULL, DISK, PROTECTED,
        cause("the file or its directory was deleted while it was open", "lsof -p PID", "restart the program; keep cleaners away from that directory", CORRUPT)
            .seen_in(&["disk i/o error: no such file", "SQLiteDiskIOException ... errno 2)"]).perhaps(),
        cause("dqlite says so for much else: ATTACH, a very large row", "", "look at the leader's log and free space; upgrade dqlite",
            "https://github.com/canonical/dqlite/issues/432").seen_in(&["dqlite ... disk i/o error"]).perhaps(),
    ]),
    known(&["SQLITE_IOERR_SHMOPEN", "SQLITE_IOERR_SHMSIZE", "SQLITE_IOERR_SHMLOCK", "SQLITE_IOERR_SHMMAP"],
        "WAL needs shared memory, which this file system lacks", &[
        NETWORK.seen_in(&["disk i/o error", "sqlite_ioerr_shm"]),
        FULL,
        cause("the file has to stay there", "", "leave WAL: PRAGMA journal_mode = DELETE, from a single program", WAL),
    ]),
    known(&["SQLITE_IOERR_SHORT_READ"], "", &[
        cause("the file was cut short: a copy that broke off, a full disk", "sqlite3 -readonly FILE 'PRAGMA integrity_check'",
            "restore a backup", CORRUPT),
    ]),
    known(&["SQLITE_CORRUPT", "SQLITE_IOERR_CORRUPTFS"], "the file is damaged: stop writing, and copy it first", &[
        cause("only an index is damaged", "sqlite3 -readonly FILE 'PRAGMA integrity_check': an index",
            "copy the file, then run REINDEX", "https://sqlite.org/lang_reindex.html").seen_in(&["missing from index", "entries in index"]).perhaps(),
        cause("it is the database of dqlite", "", "sqlite3 cannot mend it: copy DIR away, and restore this node from another or a backup",
            "https://github.com/canonical/microk8s/issues/1578").seen_in(&["dqlite ... malformed", "cowsql ... malformed", "(try: ... malformed"]),
        cause("tables are damaged", "sqlite3 -readonly FILE 'PRAGMA integrity_check'",
            "copy it with its -wal; restore a backup, or save what is left: sqlite3 COPY .recover | sqlite3 NEW", "https://sqlite.org/recovery.html")
            .seen_in(&["malformed"]).perhaps(),
        cause("\"malformed database schema ... syntax error\"", "SELECT sqlite_version(), in the program's own connection",
            "mostly the file is sound and this SQLite too old for it: try a newer one before you restore anything",
            "https://github.com/n8henrie/pycookiecheat/issues/10"),
        cause(".recover fails with an SQL logic error", "", "this sqlite3 lacks sqlite_dbpage, as that of Debian 12 does: take the one from sqlite.org", "https://sqlite.org/recovery.html"),
        cause("it is a replica of libSQL", "", "move the replica's files away, and let it sync again; never open it with another SQLite",
            "https://github.com/tursodatabase/libsql/issues/1607").seen_in(&["replicator sync error ... malformed"]).perhaps(),
        cause("copied while in use, or its -wal or -journal was deleted", "",
            "copy with .backup or VACUUM INTO, and never delete these files", CORRUPT),
        NETWORK,
    ]),
    known(&["SQLITE_CORRUPT_INDEX"], "", &[
        cause("an index does not fit its table", "sqlite3 -readonly FILE 'PRAGMA integrity_check'", "run REINDEX", CODES),
    ]),
    known(&["SQLITE_FULL"], "no write succeeds until there is room", &[
        cause("the disk is full", "df FILE", "make room; VACUUM needs twice the database's size", "https://sqlite.org/lang_vacuum.html"),
        cause("only VACUUM, sorting or an index fail", "df /tmp /var/tmp",
            "the directory for temporary files is full: set SQLITE_TMPDIR", "https://sqlite.org/tempfiles.html").seen_in(&["vacuum", "while selecting"]).perhaps(),
        cause("the disk has room", "PRAGMA max_page_count, in the program's own connection", "the program has set a limit: raise max_page_count", CODES),
    ]),
    known(&["SQLITE_CANTOPEN"], "", &[
        cause("its directory is missing, or not this user's", "ls -ld $(dirname FILE)",
            "create the directory, and let the program's user write in it; write the whole path", "https://github.com/vavallee/bindery/issues/5")
            .seen_in(&["open", "path to", "out of memory"]).perhaps(),
        cause("Laravel: \"Ensure this is an absolute path\"", "", "write the whole path into DB_DATABASE; php artisan migrate makes a new, empty file",
            "https://laravel.com/docs/database"),
        cause("the program may not read there", "", "give its user the file and the directory; Android: keep it in getDatabasePath(), not in /storage", CODES)
            .seen_in(&["(13) open(", "database file: permission denied"]),
        cause("Android: the file or its directory is not there yet", "", "take the path from getDatabasePath(); make its directory before you copy a file there", CODES)
            .seen_in(&["SQLiteCantOpenDatabaseException"]).perhaps(),
        cause("in a container: the volume belongs to another user", "id; ls -ln $(dirname FILE)",
            "give the directory to the container's user, not only the file",
            "https://github.com/cloudflare/cfssl/issues/670").seen_in(&["docker", "container", "/data/", "/config", "/app/"]).perhaps(),
        cause("it worked for hours before", "ls /proc/PID/fd | wc -l",
            "the process has too many files open: find the leak, or raise its limit", CODES).seen_in(&["too many open files"]),
    ]),
    known(&["SQLITE_CANTOPEN_ISDIR"], "", &[
        cause("Docker made a directory in place of a missing file", "ls -ld FILE",
            "remove it, and mount the directory above, not the file", "https://docs.docker.com/engine/storage/bind-mounts/"),
    ]),
    known(&["SQLITE_PROTOCOL"], "", &[
        cause("very many connections open a WAL database at once", "",
            "keep connections open, or open them one after the other", CODES),
        NETWORK,
    ]),
    known(&["SQLITE_SCHEMA"], "", &[
        cause("another connection changed the tables all the time", "",
            "prepare the statement again; make the tables once, at the start", CODES),
    ]),
    known(&["SQLITE_TOOBIG"], "", &[
        cause("a text or blob is over 1,000,000,000 bytes, the default", "",
            "store it in pieces, or as a file; the limit is SQLITE_LIMIT_LENGTH", LIMITS),
        cause("\"statement too long\"", "", "pass values as parameters, and fewer rows at once; the limit is SQLITE_LIMIT_SQL_LENGTH", LIMITS),
        cause("Android: \"CursorWindow\"", "", "a row is over 2 MB: keep large data in files, or read it in pieces with substr()",
            "https://developer.android.com/reference/android/database/CursorWindow"),
    ]),
    known(&["SQLITE_CONSTRAINT_UNIQUE", "SQLITE_CONSTRAINT_PRIMARYKEY", "SQLITE_CONSTRAINT_ROWID"], "", &[
        cause("\"create unique index\": the table has a value twice", "", "copy the data; find them with GROUP BY ... HAVING count(*) > 1, and decide which row stays",
            "https://github.com/Ko-Insight/KoInsight/issues/34"),
        cause("the request came twice, or the first try had succeeded", "",
            "harmless, if the row is the same: use INSERT ... ON CONFLICT DO NOTHING", "https://sqlite.org/lang_upsert.html"),
        MIGRATION,
    ]),
    known(&["SQLITE_CONSTRAINT", "SQLITE_CONSTRAINT_NOTNULL", "SQLITE_CONSTRAINT_CHECK"], "", &[
        cause("\"NOT NULL\"", "", "give this column a value before the row is saved, or a DEFAULT; or allow NULL by a migration",
            "https://sqlite.org/lang_createtable.html").perhaps(),
        cause("the statement gives no value, or one that a rule forbids", "sqlite3 -readonly FILE .schema",
            "correct the value", "https://sqlite.org/lang_createtable.html"),
        MIGRATION,
    ]),
    known(&["SQLITE_CONSTRAINT_FOREIGNKEY"], "", &[
        cause("the row it points to is missing, or comes later", "sqlite3 -readonly FILE 'PRAGMA foreign_key_list(TABLE)'",
            "insert that row first, or set PRAGMA defer_foreign_keys = ON in the transaction", FOREIGN_KEYS),
        cause("on DELETE or REPLACE: other rows point to it", "sqlite3 -readonly FILE .schema",
            "delete those first, or declare ON DELETE CASCADE", FOREIGN_KEYS),
        MIGRATION,
    ]),
    known(&["SQLITE_MISMATCH"], "", &[
        cause("a text was put into an INTEGER PRIMARY KEY", "sqlite3 -readonly FILE .schema", "give a whole number, or NULL for the next", CODES),
        cause("a value is a list, object, boolean or too large a number", "", "convert it before you bind it: to JSON, a text, or 0 and 1", PYTHON)
            .seen_in(&["binding parameter", "can only bind", "int too large"]),
    ]),
    known(&["SQLITE_MISUSE"], "", &[
        cause("\"misuse at line\", in the log of an Apple system", "",
            "harmless, if the call succeeds; else look for a connection that is closed, or was never opened", "https://sqlite.org/errlog.html"),
        cause("the connection or statement was closed before", "", "find the close; it is often in another thread", CODES).seen_in(&["cannot operate on a closed", "prepared statement has been finalized",
            "has been closed", "already-closed", "is not open", "is closed"]),
        cause("\"out of memory\": the connection is not open", "", "memory is not the cause: look at the error of open, at its flags, and for an early close",
            "https://github.com/TryGhost/node-sqlite3/issues/674").perhaps(),
        cause("Python: \"can only be used in that same thread\"", "",
            "open a connection in each thread; or connect(..., check_same_thread=False) with a lock of your own", PYTHON).seen_in(&["recursive use of cursors"]),
        cause("Python: \"one statement at a time\"", "", "call execute() once for each, or executescript(), which commits first", PYTHON),
    ]),
    known(&["SQLITE_AUTH"], "", &[
        cause("an extension was to be loaded", "",
            "switch loading on: sqlite3_enable_load_extension, or enable_load_extension(True) in Python",
            "https://sqlite.org/c3ref/load_extension.html").seen_in(&["OperationalError: not authorized", "load_extension"]).perhaps(),
        PROTECTED,
        cause("a hosted database forbids the statement", "", "not yours: its authorizer decides; read the host's list", CODES),
    ]),
    known(&["SQLITE_RANGE"], "", &[
        cause("more values were bound than the statement has places", "",
            "count the question marks; one inside of quotes is no place", CODES),
        cause("Android: \"Cannot bind argument at index\"", "", "write one ? for each value, without quotes around it; for LIKE put the % into the value", CODES),
        cause("Python: \"statement uses 1, and\"", "", "a text counts as its letters: pass a tuple with a comma, (value,)", PYTHON).perhaps(),
        cause("Python: \"number of bindings\"", "", "pass a tuple or dict with a value for each ? or :name; many rows with executemany()", PYTHON)
            .seen_in(&["did not supply a value", "parameters are of unsupported type"]),
    ]),
    known(&["SQLITE_NOTADB"], "no repeat helps: the file is something else, or encrypted", &[
        cause("the file is encrypted, and the key missing or wrong", "head -c 15 FILE prints no \"SQLite format 3\"",
            "give the key, and open it with the program that made it (SQLCipher)",
            "https://github.com/sqlcipher/android-database-sqlcipher/issues/621").seen_in(&["sqlcipher", "sqlite_schema"]).perhaps(),
        cause("it is encrypted, damaged, or no database at all", "head -c 15 FILE prints no \"SQLite format 3\"",
            "give its key, if it has one; else copy it away with its -wal, and restore a backup", CORRUPT).seen_in(&["database"]).perhaps(),
        cause("it is another file: a web page, a pointer of git lfs", "head -c 100 FILE", "fetch the real one", CODES),
    ]),
    known(&["SQLITE_NOMEM"], "", &[
        cause("Android: \"Cursor window\"", "", "cursors are never closed, or a row is over 2 MB: close them, and keep large data in files",
            "https://developer.android.com/reference/android/database/CursorWindow"),
    ]),
    known(&["SQLITE_ERROR"], "", &[
        cause("\"too many SQL variables\"", "", "pass fewer values at once: 999 before version 3.32, 32,766 since, 100 in Cloudflare's D1", LIMITS),
        cause("a program's own migration passes too many values", "", "copy the data, then install the fixed release, or go back one", "https://github.com/grafana/grafana/issues/124016")
            .seen_in(&["migration failed ... too many SQL variables"]),
        cause("\"tables in a join\", \"too many columns\"", "", "split the query or table: a join takes 64 tables, a table 2000 columns", LIMITS),
        cause("\"parser stack overflow\"", "", "the SQL is nested too deeply: split it with WITH, or upgrade SQLite to 3.46", "https://sqlite.org/changes.html"),
        cause("\"error in view\": a view names a table that is gone", "", "drop the view before the table is renamed or made anew, then create it again", ALTER)
            .seen_in(&["error in view ... no such table", "error in view ... no such column"]),
        cause("an extension, or a library that it needs, is not found", "", "give its whole path; put its own DLLs on PATH; both must be for 64 bits, or both for 32", "https://sqlite.org/loadext.html")
            .seen_in(&["specified module could not be found"]),
        cause("\"terms in compound SELECT\"", "", "insert at most 500 rows with one statement", LIMITS),
        cause("\"ON CONFLICT clause does not match\"", "", "make a UNIQUE index on exactly these columns", "https://sqlite.org/lang_upsert.html"),
        cause("\"fts5: syntax error\"", "", "put each word of the search into double quotes", "https://sqlite.org/fts5.html"),
        cause("\"no such module: vec\": an extension is not loaded", "", "load it in each connection, before the first query", "https://sqlite.org/loadext.html")
            .seen_in(&["no such module: vss", "no such function: vec_", "no such module: Virtual", "no such function: spatialite", "no such function: AsGeoJSON"]),
        cause("the place for a value is written %s", "", "SQLite takes ? or :name", PYTHON).seen_in(&["near \"%\": syntax error"]),
        cause("this SQLite is too old for the statement", "", "upgrade the program's own: RETURNING and DROP COLUMN need 3.35, ON CONFLICT 3.24", "https://sqlite.org/changes.html")
            .seen_in(&["no such column: false", "no such column: true", "syntax error ... pragma_table_", "OUTER JOINs are not currently", "near \"returning\": syntax", "near \"drop\": syntax", "near \"on\": syntax"]).perhaps(),
        cause("the SQL is that of MySQL or PostgreSQL", "", "write INTEGER PRIMARY KEY for a counter, CURRENT_TIMESTAMP for now(), and no schema before a table", "https://sqlite.org/lang.html")
            .seen_in(&["near \"auto_increment\": syntax", "autoincrement is only allowed", "no such function: now", "unknown database ... public"]),
        cause("a ? stands for a name", "", "only values can be bound: write table and column into the text, out of a fixed list", "https://sqlite.org/lang_expr.html")
            .seen_in(&["near \"?\": syntax error"]).perhaps(),
        cause("a keyword is used as a name, or a comma is too many", "", "put the name into double quotes; look at what stands before it", "https://sqlite.org/lang_keywords.html")
            .seen_in(&["near \"order\": syntax", "near \"group\": syntax", "near \"index\": syntax", "near \"transaction\": syntax"]).perhaps(),
        cause("\"unrecognized token\": a value is pasted into the SQL", "", "write ? in its place, and pass the value as a parameter", PYTHON).perhaps(),
        cause("\"no such function: regexp\"", "", "SQLite has none: register one in each connection, as with create_function(), or take GLOB", "https://sqlite.org/lang_expr.html"),
        cause("ALTER TABLE is to change a column or constraint", "", "make a new table, and copy the rows; Alembic does so with render_as_batch=True", ALTER)
            .seen_in(&["near \"alter\": syntax ... alter column", "near \"modify\": syntax", "near \"constraint\": syntax", "constraint cannot be dropped"]),
        cause("\"Cannot add a UNIQUE\", \"non-constant default\"", "", "add the column without that; then fill it by UPDATE, or CREATE UNIQUE INDEX", ALTER),
        cause("Go: \"out of memory (1)\"", "ls -ld FILE",
            "the file cannot be opened: Docker made a directory of it, or it is read-only; mount its directory",
            "https://github.com/the-open-agent/openagent/issues/969"),
        cause("\"no such index\", \"already exists\"", "",
            "a migration ran twice: skip what is there; if it is not yours, copy the data, take the fixed release", CODES).seen_in(&["duplicate column name"]).perhaps(),
        cause("Django makes a table that is there already", "python manage.py showmigrations",
            "run python manage.py migrate --fake-initial", "https://docs.djangoproject.com/en/stable/ref/django-admin/#cmdoption-migrate-fake-initial")
            .seen_in(&["django.db.utils.OperationalError: table ... already exists"]).perhaps(),
        cause("Django's migrations have not run", "python manage.py showmigrations", "run python manage.py makemigrations, then migrate", "https://docs.djangoproject.com/en/stable/topics/migrations/")
            .seen_in(&["django.db ... no such table", "django.db ... no such column"]).perhaps(),
        cause("Django: \"no such table: main. ... __old\"", "",
            "this Django is too old for SQLite 3.26: upgrade it, and take the data from before the migration",
            "https://code.djangoproject.com/ticket/29182").seen_in(&["django.db ... no such table: main. ... __old"]),
        cause("\"no such table\"", "sqlite3 -readonly FILE .tables",
            "run the program's migration; or a new, empty database was opened: give the whole path, not :memory:",
            "https://sqlite.org/c3ref/open.html"),
        cause("\"no such column\", \"has no column named\"", "sqlite3 -readonly FILE .schema",
            "schema and program differ: run its migration; after a downgrade take the newer release; or a typo",
            "https://github.com/canonical/lxd/issues/5128"),
        cause("\"cannot start a transaction within a transaction\"", "",
            "a BEGIN is open: share no connection; nest by SAVEPOINT; cut BEGIN and COMMIT out of a dump", TRANSACTION),
        cause("LXD has lost a ROLLBACK", "", "run the command again; if it stays, restart LXD, and upgrade it", "https://github.com/canonical/lxd/issues/5251")
            .seen_in(&["failed to begin transaction: cannot start a transaction within"]).perhaps(),
        cause("\"no such function\", \"no such module\"", "SELECT sqlite_version(), in the program's own connection",
            "this SQLite lacks it: upgrade the program's own, load the extension, or correct the name", "https://sqlite.org/changes.html").seen_in(&["no such tokenizer"]),
        cause("\"no such collation sequence\"", "", "the program that made the file has its own: use that program, or register one of this name",
            "https://sqlite.org/c3ref/create_collation.html"),
        cause("\"syntax error\", in SQL that works elsewhere", "SELECT sqlite_version(), in the program's own connection",
            "correct the SQL at that word; if it is not yours, upgrade SQLite, or take the fixed release", CODES),
        cause("\"string literal in single-quotes\"", "",
            "a text stands in double quotes, which are for names: write it in single quotes", "https://sqlite.org/quirks.html"),
        cause("Room: \"room_table_modification_log\"", "", "the app closed or replaced its database: open it once, and never delete the open file",
            "https://developer.android.com/training/data-storage/room"),
        cause("\"no transaction is active\"", "", "the transaction had ended: an error rolled it back, or COMMIT came twice; look at the first error",
            "https://sqlite.org/lang_transaction.html"),
        cause("\"from within a transaction\"", "", "commit first, then run it by itself; Python: a connection of its own with isolation_level=None",
            "https://sqlite.org/lang_vacuum.html").seen_in(&["changed inside a transaction"]),
        cause("\"cannot add a not null column\"", "", "give the new column a DEFAULT", ALTER),
        cause("\"maximum depth\"", "", "the condition is too long: pass fewer values, or IN (...) in place of OR",
            "https://sqlite.org/limits.html"),
        cause("\"foreign key mismatch\"", "sqlite3 -readonly FILE .schema", "the column that it points to needs PRIMARY KEY or UNIQUE",
            "https://sqlite.org/foreignkeys.html"),
        cause("\"ambiguous column name\"", "", "two tables have it: write table.column",
            "https://sqlite.org/lang_select.html"),
        cause("\"values for ... columns\", \"values were supplied\"", "sqlite3 -readonly FILE .schema", "name the columns in the INSERT, one for each value",
            "https://sqlite.org/lang_insert.html"),
        cause("\"incomplete input\"", "", "the statement ends too early, mostly a ) is missing; D1's exec() takes each line as a statement",
            "https://developers.cloudflare.com/d1/worker-api/d1-database/"),
        super::sqlstate::DROPPED,
    ]),
    known(&["SQLITE_INTERRUPT"], "", &[
        cause("the program's own deadline or cancel ended the statement", "",
            "give it more time, or an index: see EXPLAIN QUERY PLAN", "https://sqlite.org/c3ref/interrupt.html"),
    ]),
    known(&["SQLITE_IOERR_NOT_LEADER", "SQLITE_IOERR_LEADERSHIP_LOST"], "no node has a majority, or a disk is too slow to lead", super::dqlite::LEADER),
];
