// Tests derrno/client/sqlite.h against libsqlite3. Argument: the path of a database.
#include <derrno/client/sqlite.h>
#include <stdlib.h>
#include <sys/resource.h>

#include "show.h"

static sqlite3 *open_file(const char *path) {
    sqlite3 *db;
    if (sqlite3_open(path, &db) != SQLITE_OK) {
        fprintf(stderr, "%s: %s\n", path, sqlite3_errmsg(db));
        exit(1);
    }
    return db;
}

static void run(const char *what, sqlite3 *db, const char *sql) {
    struct derrno_status code = derrno_from_sqlite(db, sqlite3_exec(db, sql, NULL, NULL, NULL));
    advise(what, code);
}

// Runs a statement that fails, and reports whether COMMIT then stores any of its rows.
static void keep_rows(const char *what, sqlite3 *db, const char *sql, bool may_open_files) {
    struct rlimit usual, limit;
    sqlite3_exec(db, "DELETE FROM kept; BEGIN; DELETE FROM exact", NULL, NULL, NULL);
    getrlimit(RLIMIT_NOFILE, &usual);
    limit = usual;
    if (!may_open_files) limit.rlim_cur = 0;
    setrlimit(RLIMIT_NOFILE, &limit);
    run(what, db, sql);
    setrlimit(RLIMIT_NOFILE, &usual);
    sqlite3_exec(db, "COMMIT; DELETE FROM kept", NULL, NULL, NULL);
    puts(sqlite3_changes(db) > 0 ? "its first rows are stored" : "nothing is stored");
}

static void fail_without_a_statement_journal(sqlite3 *db) {
    run("full-text tables", db,
        "CREATE TABLE kept (a); PRAGMA temp_store = FILE;"
        "CREATE VIRTUAL TABLE f USING fts5(a); INSERT INTO f VALUES ('x');"
        "CREATE VIRTUAL TABLE orphan USING fts5(a, content = dropped)");
#define AFTER_A_ROW "INSERT INTO kept SELECT 1 UNION ALL SELECT "
    keep_rows("a missing column in the SQL", db, AFTER_A_ROW "due FROM f", true);
    keep_rows("a missing column in a full-text query", db, AFTER_A_ROW "a FROM f('due:x')", true);
    keep_rows("a missing rank function", db, AFTER_A_ROW "rank FROM f('x', 'nope()')", true);
    keep_rows("a missing content table", db, AFTER_A_ROW "a FROM orphan", true);
    keep_rows("a temporary file that cannot be opened", db,
              AFTER_A_ROW "* FROM (WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n "
                          "WHERE i < 99999) SELECT DISTINCT i || '................................"
                          "................................' FROM n)",
              false);
    run("a database that cannot be opened", db, "ATTACH '/no/such/directory' AS none");
}

int main(int count, char **arguments) {
    const char *path = count > 1 ? arguments[1] : "";
    sqlite3 *db = open_file(path), *other = open_file(path);
    sqlite3_stmt *reader;
    run("a table", db, "CREATE TABLE t (a UNIQUE); INSERT INTO t VALUES (1)");
    run("a duplicate key, with extended codes disabled", db, "INSERT INTO t VALUES (1)");
    run("a syntax error", db, "SELEC 1");
    run("a duplicate key, with OR FAIL", db, "INSERT OR FAIL INTO t VALUES (9), (1)");
    run("that statement's first row", db, "INSERT INTO t VALUES (9)");
    run("its removal", db, "DELETE FROM t WHERE a = 9");

    const char *wrong_type = "INSERT INTO exact VALUES (1), ('x')";
    run("a STRICT table", db, "CREATE TABLE exact (n INTEGER) STRICT");
    run("a wrong type", db, wrong_type);
    run("a transaction", db, "BEGIN");
    run("a wrong type in it", db, wrong_type);
    run("a syntax error in it", db, "SELEC 1");
    run("a missing table in it", db, "INSERT INTO missing VALUES (1)");
    run("malformed JSON in it", db, "INSERT INTO exact SELECT value FROM json_each('{')");
    run("a page limit", db, "PRAGMA max_page_count = 1");
    run("a full database in it", db, "INSERT INTO t VALUES (8), (zeroblob(100000))");
    run("its end", db, "ROLLBACK; PRAGMA max_page_count = 1000");

    fail_without_a_statement_journal(db);

    sqlite3_prepare_v2(other, "SELECT a FROM t", -1, &reader, NULL);
    advise("a row", derrno_from_sqlite(other, sqlite3_step(reader)));
    run("a transaction with a concurrent reader", db, "BEGIN; INSERT INTO t VALUES (2)");
    run("its COMMIT", db, "COMMIT");
    run("and again", db, "COMMIT");
    advise("the last row", derrno_from_sqlite(other, sqlite3_step(reader)));
    sqlite3_finalize(reader);
    run("COMMIT alone, when the reader is gone", db, "COMMIT");

    run("a lock", other, "BEGIN IMMEDIATE");
    run("a statement blocked by the lock", db, "INSERT INTO t VALUES (3)");
    run("a transaction", db, "BEGIN; SELECT * FROM t");
    run("its statement, blocked by the lock", db, "INSERT INTO t VALUES (3)");
    run("its end", db, "COMMIT");
    run("no lock", other, "COMMIT");

    // With a second database attached, a statement can hit a lock while it already holds a lock on
    // the first database.
    char attach[400];
    snprintf(attach, sizeof attach, "ATTACH '%s-2' AS two", path);
    run("a second database", db, attach);
    run("the same", other, attach);
    run("its lock", other, "CREATE TABLE two.t (a); BEGIN; INSERT INTO two.t VALUES (1)");
    run("a transaction", db, "BEGIN; INSERT INTO t VALUES (4)");
    run("its statement, blocked by the lock", db, "INSERT INTO two.t VALUES (4)");
    run("its end", db, "ROLLBACK");
    sqlite3_close(other);
    return sqlite3_close(db);
}
