// SPDX-License-Identifier: Apache-2.0 OR MIT
//
// The adapter for SQLite. Its codes belong to the dqlite system.
//
//     struct derrno_code code = derrno_from_sqlite(db, sqlite3_step(statement));
#ifndef DERRNO_CLIENT_SQLITE_H
#define DERRNO_CLIENT_SQLITE_H

#include <derrno/dqlite.h>

#ifndef SQLITE3_H
#include <sqlite3.h>
#endif

// Returns the extended code for the result of a call. SQLITE_ROW and SQLITE_DONE count as
// successes. Call this function before the next call on `db`. If `db` is NULL, or its last error is
// not `rc`, only `rc` is used.
//
// Two kinds of result are in doubt, each with its own context:
//
// - DERRNO_SQLITE_CONTEXT_UNCOMMITTED (SQLite 3.34 or later): a success whose automatic commit has
//   not happened yet, such as SQLITE_ROW from INSERT ... RETURNING. Step until the result is not
//   SQLITE_ROW, and pass that result.
// - DERRNO_SQLITE_CONTEXT_ROWS_KEPT, with the primary code: a constraint error after which
//   sqlite3_changes() is not 0. OR FAIL, ON CONFLICT FAIL and RAISE(FAIL) keep the earlier rows.
//   The change count excludes rows written by triggers, so use DERRNO_NON_ATOMIC if a trigger
//   writes before such a failure. CREATE UNIQUE INDEX does not reset the count, so its failure can
//   be in doubt too.
//
// The code describes one statement. If sqlite3_exec() runs several statements, the earlier ones
// remain applied; use DERRNO_NON_ATOMIC.
//
// With SQLite 3.39 or later and no attached database, SQLITE_BUSY from COMMIT gets the context
// DERRNO_SQLITE_CONTEXT_AT_COMMIT: the transaction is still open, and only the COMMIT needs to be
// retried.
static inline struct derrno_code derrno_from_sqlite(sqlite3 *db, int rc) {
    const int last = db == DERRNO_NULL_ ? rc : sqlite3_extended_errcode(db);
    const struct derrno_code code =
        derrno_from_native(DERRNO_DOMAIN_SQLITE, rc == (last & 0xff) ? last : rc);
    // Foreign key and commit hook errors never leave rows behind. They can also occur at COMMIT,
    // when sqlite3_changes() still refers to an earlier statement.
    if (db != DERRNO_NULL_ && (rc & 0xff) == SQLITE_CONSTRAINT &&
        code.native != SQLITE_CONSTRAINT_FOREIGNKEY &&
        code.native != SQLITE_CONSTRAINT_COMMITHOOK && sqlite3_changes(db) != 0) {
        return derrno_with_context(derrno_from_native(DERRNO_DOMAIN_SQLITE, SQLITE_CONSTRAINT),
                                   DERRNO_SQLITE_CONTEXT_ROWS_KEPT);
    }
#if SQLITE_VERSION_NUMBER >= 3034000
    // Outside a transaction, the write lock is held only while a write statement is still running.
    if ((rc == SQLITE_OK || rc == SQLITE_ROW || rc == SQLITE_DONE) && db != DERRNO_NULL_ &&
        sqlite3_get_autocommit(db) && sqlite3_txn_state(db, DERRNO_NULL_) == SQLITE_TXN_WRITE) {
        return derrno_with_context(derrno_from_native(DERRNO_DOMAIN_SQLITE, rc),
                                   DERRNO_SQLITE_CONTEXT_UNCOMMITTED);
    }
#endif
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

#endif
