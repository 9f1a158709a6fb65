// SPDX-License-Identifier: Apache-2.0 OR MIT
//
// The adapter for the MariaDB and MySQL C client libraries.
//
//     struct derrno_status code = derrno_from_mysql(mysql, mysql_query(mysql, "UPDATE ..."));
//
// Most errors roll back only the failed statement, and BEGIN implicitly commits any open
// transaction, so send ROLLBACK before you retry a transaction.
//
// The client does not report that a request was partially applied. Add DERRNO_FACT_SEVERAL_STEPS
// with derrno_with_facts() for CALL, multi-statement queries, CREATE OR REPLACE TABLE, DDL that
// lists several names, and writes to non-transactional tables (MyISAM, Aria, MEMORY).
#ifndef DERRNO_CLIENT_MYSQL_H
#define DERRNO_CLIENT_MYSQL_H

#include <derrno/mysql.h>

#ifndef _mysql_h
#include <mysql.h>
#endif

// If the return value and the handle disagree, the handle's error belongs to another call, so the
// result is unknown.
static inline struct derrno_status derrno_mysql_result_(int rc, unsigned number, const char *state,
                                                      const char *text) {
    if ((rc == 0) != (number == 0))
        return derrno_from_native(0, rc != 0 ? rc : DERRNO_CAST(int32_t, number));
    return derrno_mysql_code_(DERRNO_CAST(int32_t, number), state, text);
}

// Returns the status for an error that occurred before the login completed.
static inline struct derrno_status derrno_mysql_not_connected_(struct derrno_status code) {
    if (code.native == DERRNO_MYSQL_CR_SERVER_LOST ||
        code.native == DERRNO_MYSQL_CR_SERVER_LOST_EXTENDED ||
        code.native == DERRNO_MYSQL_CR_SSL_CONNECTION_ERROR) {
        code.context = DERRNO_MYSQL_CONTEXT_CONNECTING;
    }
    return derrno_with_facts(code, DERRNO_FACT_NOT_SENT);
}

// Returns the status for the last call on a connection. `rc` is nonzero if the call failed; for a
// call that returns a pointer, pass `pointer == NULL`. The code is unknown if `mysql` is NULL, or
// if its error state contradicts `rc`. If mysql_real_connect() failed, the code reports that
// nothing was sent.
static inline struct derrno_status derrno_from_mysql(MYSQL *mysql, int rc) {
    if (mysql == DERRNO_NULL_) return derrno_from_native(0, rc);
    const struct derrno_status code =
        derrno_mysql_result_(rc, mysql_errno(mysql), mysql_sqlstate(mysql), mysql_error(mysql));
    // A failed connect clears the host information, but a lost connection keeps it.
    const bool never_connected = mysql_get_host_info(mysql) == DERRNO_NULL_;
    return rc != 0 && never_connected ? derrno_mysql_not_connected_(code) : code;
}

// Like derrno_from_mysql(), but for the last call on a prepared statement.
static inline struct derrno_status derrno_from_mysql_stmt(MYSQL_STMT *stmt, int rc) {
    if (stmt == DERRNO_NULL_) return derrno_from_native(0, rc);
    return derrno_mysql_result_(rc, mysql_stmt_errno(stmt), mysql_stmt_sqlstate(stmt),
                                mysql_stmt_error(stmt));
}

// Like derrno_from_mysql(), but for a statement that was sent after BEGIN and before COMMIT. If the
// connection broke, the transaction was not applied and can be retried as a whole. Do not use it
// for DDL or other statements that commit implicitly.
static inline struct derrno_status derrno_from_mysql_before_commit(MYSQL *mysql, int rc) {
    return derrno_with_facts(derrno_from_mysql(mysql, rc), DERRNO_FACT_BEFORE_COMMIT);
}

#endif
