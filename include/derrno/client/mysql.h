// SPDX-License-Identifier: Apache-2.0 OR MIT
//
// The adapter for the MariaDB and MySQL C client libraries.
//
//     struct derrno_code code = derrno_from_mysql(mysql, mysql_query(mysql, "UPDATE ..."));
//
// Most errors roll back only the failed statement, and BEGIN implicitly commits any open
// transaction, so send ROLLBACK before you retry a transaction.
//
// The client does not report that a request was partially applied. Use DERRNO_NON_ATOMIC for CALL,
// multi-statement queries, CREATE OR REPLACE TABLE, and writes to non-transactional tables (MyISAM,
// Aria, MEMORY).
#ifndef DERRNO_CLIENT_MYSQL_H
#define DERRNO_CLIENT_MYSQL_H

#include <derrno/mysql.h>

#ifndef _mysql_h
#include <mysql.h>
#endif

// If the return value and the handle disagree, the handle's error belongs to another call, so the
// result is unknown.
static inline struct derrno_code derrno_mysql_result_(int rc, unsigned number, const char *state,
                                                      const char *text) {
    if ((rc == 0) != (number == 0))
        return derrno_from_native(0, rc != 0 ? rc : DERRNO_CAST(int32_t, number));
    return derrno_mysql_code_(DERRNO_CAST(int32_t, number), state, text);
}

// Returns the code for the last call on a connection. `rc` is nonzero if the call failed; for a
// call that returns a pointer, pass `pointer == NULL`. The code is unknown if `mysql` is NULL, or
// if its error state contradicts `rc`.
static inline struct derrno_code derrno_from_mysql(MYSQL *mysql, int rc) {
    if (mysql == DERRNO_NULL_) return derrno_from_native(0, rc);
    return derrno_mysql_result_(rc, mysql_errno(mysql), mysql_sqlstate(mysql), mysql_error(mysql));
}

// Like derrno_from_mysql(), but for the last call on a prepared statement.
static inline struct derrno_code derrno_from_mysql_stmt(MYSQL_STMT *stmt, int rc) {
    if (stmt == DERRNO_NULL_) return derrno_from_native(0, rc);
    return derrno_mysql_result_(rc, mysql_stmt_errno(stmt), mysql_stmt_sqlstate(stmt),
                                mysql_stmt_error(stmt));
}

// Like derrno_from_mysql(), but for a statement that was sent after BEGIN and before COMMIT. If the
// connection broke, the transaction was not applied and can be retried as a whole.
static inline struct derrno_code derrno_from_mysql_before_commit(MYSQL *mysql, int rc) {
    const struct derrno_code code = derrno_from_mysql(mysql, rc);
    const struct derrno_code in_block = derrno_with_context(code, DERRNO_MYSQL_CONTEXT_IN_BLOCK);
    const bool resolved = derrno_effect(derrno_classify(code)) == DERRNO_EFFECT_MAYBE_APPLIED &&
                          derrno_effect(derrno_classify(in_block)) == DERRNO_EFFECT_NOT_APPLIED;
    return resolved ? in_block : code;
}

#endif
