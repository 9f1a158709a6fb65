// SPDX-License-Identifier: Apache-2.0 OR MIT
//
// The adapter for SQLite. Its codes belong to the dqlite system.
//
//     struct derrno_status code = derrno_from_sqlite(db, sqlite3_step(statement));
#ifndef DERRNO_CLIENT_SQLITE_H
#define DERRNO_CLIENT_SQLITE_H

#include <derrno/dqlite.h>
#include <string.h>

#ifndef SQLITE3_H
#include <sqlite3.h>
#endif

// Returns whether `native` has a row in the context UNDONE.
static inline bool derrno_sqlite_can_keep_rows_(int32_t native) {
    return native == DERRNO_SQLITE_ERROR || native == DERRNO_SQLITE_CANTOPEN ||
           native == DERRNO_SQLITE_TOOBIG || native == DERRNO_SQLITE_MISMATCH ||
           native == DERRNO_SQLITE_CONSTRAINT_DATATYPE || native == DERRNO_SQLITE_CORRUPT_INDEX ||
           native == DERRNO_SQLITE_CORRUPT_VTAB;
}

// Returns the extended code for the result of a call. SQLITE_ROW and SQLITE_DONE count as
// successes. Call this function before the next call on `db`. If `db` is NULL, or its last error is
// not `rc`, only `rc` is used.
//
// Three kinds of result are in doubt:
//
// - A success whose automatic commit has not happened yet, such as SQLITE_ROW from INSERT ...
//   RETURNING, gets DERRNO_SQLITE_CONTEXT_UNCOMMITTED (SQLite 3.34 or later). Step until the result
//   is not SQLITE_ROW, and pass that result.
// - A constraint error after which sqlite3_changes() is not 0 gets DERRNO_FACT_SEVERAL_STEPS,
//   because OR FAIL, ON CONFLICT FAIL and RAISE(FAIL) keep the earlier rows. The change count
//   excludes rows written by triggers, so add that fact yourself if a trigger writes before such a
//   failure. CREATE UNIQUE INDEX does not reset the count, so its failure can be in doubt too.
// - Inside a transaction, a few errors, such as SQLITE_MISMATCH, can keep the statement's earlier
//   rows. They get DERRNO_SQLITE_CONTEXT_UNDONE, and are not in doubt, if the connection has no
//   uncommitted changes (SQLite 3.34 or later) or the statement could not be compiled.
//
// The code describes one statement. If sqlite3_exec() runs several statements, the earlier ones
// remain applied; add DERRNO_FACT_SEVERAL_STEPS.
//
// With SQLite 3.39 or later and no attached database, SQLITE_BUSY from COMMIT gets the context
// DERRNO_SQLITE_CONTEXT_AT_COMMIT: the transaction is still open, and only the COMMIT needs to be
// retried.
//
// In the following cases, an error can be reported as not applied although rows are stored, because
// the connection does not reveal it:
//
// - A hook of sqlite3_wal_hook() runs after the commit, but its result becomes the statement's. It
//   must always return SQLITE_OK, even if its checkpoint fails, or else a retry duplicates rows.
// - In WAL mode, or without a journal on disk, attached databases are committed one by one. Add
//   DERRNO_FACT_SEVERAL_STEPS if a transaction writes to several.
// - A virtual table that runs its own SQL can report a mistake such as "no such table" after the
//   statement has changed rows. Inside a transaction, roll back after SQLITE_ERROR.
// - Only the Unix VFS was reviewed. Another one may return any code after the commit.
static inline struct derrno_status derrno_from_sqlite(sqlite3 *db, int rc) {
    const int last = db == DERRNO_NULL_ ? rc : sqlite3_extended_errcode(db);
    const struct derrno_status code =
        derrno_from_native(DERRNO_DOMAIN_SQLITE, rc == (last & 0xff) ? last : rc);
    // Foreign key and commit hook errors never leave rows behind. They can also occur at COMMIT,
    // when sqlite3_changes() still refers to an earlier statement.
    if (db != DERRNO_NULL_ && (rc & 0xff) == SQLITE_CONSTRAINT &&
        code.native != SQLITE_CONSTRAINT_FOREIGNKEY &&
        code.native != SQLITE_CONSTRAINT_COMMITHOOK && sqlite3_changes(db) != 0) {
        return derrno_with_facts(code, DERRNO_FACT_SEVERAL_STEPS);
    }
    // A COMMIT that fails with SQLITE_FULL ends the transaction.
    if (code.native == SQLITE_FULL && db != DERRNO_NULL_ && !sqlite3_get_autocommit(db)) {
        return derrno_with_facts(code, DERRNO_FACT_BEFORE_COMMIT);
    }
#if SQLITE_VERSION_NUMBER >= 3034000
    // Outside a transaction, the write lock is held only while a write statement is still running.
    if ((rc == SQLITE_OK || rc == SQLITE_ROW || rc == SQLITE_DONE) && db != DERRNO_NULL_ &&
        sqlite3_get_autocommit(db) && sqlite3_txn_state(db, DERRNO_NULL_) == SQLITE_TXN_WRITE) {
        return derrno_with_context(derrno_from_native(DERRNO_DOMAIN_SQLITE, rc),
                                   DERRNO_SQLITE_CONTEXT_UNCOMMITTED);
    }
    if (derrno_sqlite_can_keep_rows_(code.native) && db != DERRNO_NULL_ &&
        sqlite3_txn_state(db, DERRNO_NULL_) != SQLITE_TXN_WRITE) {
        return derrno_with_context(code, DERRNO_SQLITE_CONTEXT_UNDONE);
    }
#endif
    if (code.native == SQLITE_ERROR && db != DERRNO_NULL_ && last == SQLITE_ERROR) {
#if SQLITE_VERSION_NUMBER >= 3038000
        // Only the compiler reports a position. The text "no such column" can also come from FTS5.
        if (sqlite3_error_offset(db) >= 0)
            return derrno_with_context(code, DERRNO_SQLITE_CONTEXT_UNDONE);
#endif
        const char *message = sqlite3_errmsg(db);
        return derrno_with_text(code, message, strlen(message));
    }
#if SQLITE_VERSION_NUMBER >= 3039000
    // A connection that holds the write lock can only be blocked by readers, and only during
    // COMMIT.
    if (code.native == SQLITE_BUSY && db != DERRNO_NULL_ &&
        sqlite3_txn_state(db, DERRNO_NULL_) == SQLITE_TXN_WRITE &&
        sqlite3_db_name(db, 2) == DERRNO_NULL_) {
        return derrno_with_context(code, DERRNO_SQLITE_CONTEXT_AT_COMMIT);
    }
#endif
    return code;
}

// C evaluates arguments in an unspecified order. This macro ensures that a nested call, such as
// sqlite3_open(path, &db), finishes before `db` is read.
#ifdef __GNUC__
#define derrno_from_sqlite(db, rc) \
    __extension__({ \
        const int derrno_rc_ = (rc); \
        (derrno_from_sqlite)(db, derrno_rc_); \
    })
#endif

#endif
