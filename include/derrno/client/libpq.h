// SPDX-License-Identifier: Apache-2.0 OR MIT
//
// The adapter for libpq.
//
//     PGresult *result = derrno_libpq_ready(conn, &retry) ? PQexec(conn, "UPDATE ...") : NULL;
//     struct derrno_status code = derrno_from_libpq(conn, result);
//     PQclear(result);
//
// A whole transaction can be treated as one request, with the option DERRNO_OP_TRANSACTION:
//
//     const char *sql = "BEGIN; UPDATE ...; UPDATE ...";
//     PGresult *result = derrno_libpq_ready(conn, &retry) ? PQexec(conn, sql) : NULL;
//     struct derrno_status code = derrno_libpq_end(conn, result);
//     PQclear(result);
//
// If you send COMMIT yourself, use derrno_from_libpq_commit() for the COMMIT and
// derrno_from_libpq_before_commit() for the preceding statements.
//
// CALL, DO, statements with CONCURRENTLY and queries that contain a COMMIT keep what they have
// already committed. For those, add DERRNO_FACT_SEVERAL_STEPS with derrno_with_facts().
#ifndef DERRNO_CLIENT_LIBPQ_H
#define DERRNO_CLIENT_LIBPQ_H

#include <derrno/sqlstate.h>
#include <string.h>

#ifndef LIBPQ_FE_H
#include <libpq-fe.h>
#endif

static inline struct derrno_status derrno_libpq_code_(int32_t native) {
    return derrno_from_native(DERRNO_DOMAIN_SQLSTATE, native);
}

// Returns the status for a failed connection attempt. libpq provides no SQLSTATE in this case, so
// this function matches the server's English error message. An unrecognized message maps to 08001.
// The message quotes the user and database names, so it must only choose among codes that have the
// same effect.
static inline struct derrno_status derrno_libpq_refused_(const PGconn *conn) {
    const char *text = PQerrorMessage(conn);
    if (strstr(text, "authentication failed") || PQconnectionNeedsPassword(conn)) {
        return derrno_libpq_code_(DERRNO_SQLSTATE_INVALID_PASSWORD);
    }
    if (strstr(text, "pg_hba.conf"))
        return derrno_libpq_code_(DERRNO_SQLSTATE_INVALID_AUTHORIZATION_SPECIFICATION);
    if (strstr(text, "FATAL:  database ") && strstr(text, "does not exist")) {
        return derrno_with_context(derrno_libpq_code_(DERRNO_SQLSTATE_INVALID_CATALOG_NAME),
                                   DERRNO_SQLSTATE_CONTEXT_AS_FATAL);
    }
    return derrno_libpq_code_(DERRNO_SQLSTATE_SQLCLIENT_UNABLE_TO_ESTABLISH_SQLCONNECTION);
}

// Returns a code that describes the connection's state after a call that returned no PGresult.
static inline struct derrno_status derrno_libpq_connection_(const PGconn *conn) {
    if (conn == DERRNO_NULL_) return derrno_libpq_code_(-1);
    if (PQstatus(conn) == CONNECTION_OK) {
        const bool idle =
            PQtransactionStatus(conn) != PQTRANS_ACTIVE && *PQerrorMessage(conn) == '\0';
        return derrno_libpq_code_(idle ? DERRNO_SQLSTATE_SUCCESSFUL_COMPLETION : -1);
    }
    // The server reports its version when it accepts a connection.
    if (PQparameterStatus(conn, "server_version") == DERRNO_NULL_)
        return derrno_with_facts(derrno_libpq_refused_(conn), DERRNO_FACT_NOT_SENT);
    // Compare the whole message, because it can also contain a server error that quotes user data.
    if (strcmp(PQerrorMessage(conn), "no connection to the server\n") == 0) {
        return derrno_with_facts(derrno_libpq_code_(DERRNO_SQLSTATE_CONNECTION_DOES_NOT_EXIST),
                                 DERRNO_FACT_NOT_SENT);
    }
    return derrno_libpq_code_(DERRNO_SQLSTATE_CONNECTION_FAILURE);
}

static inline bool derrno_libpq_rolled_back_(PGresult *result) {
    return PQresultStatus(result) == PGRES_COMMAND_OK &&
           strcmp(PQcmdStatus(result), "ROLLBACK") == 0;
}

static inline struct derrno_status derrno_libpq_not_committed_(void) {
    return derrno_with_context(derrno_libpq_code_(DERRNO_SQLSTATE_IN_FAILED_SQL_TRANSACTION),
                               DERRNO_SQLSTATE_CONTEXT_AT_COMMIT);
}

// Returns the status for a result. If the connection broke during the statement, the code is 08006,
// which is in doubt.
//
// A transaction that ended with the command tag ROLLBACK maps to 25P02, because the server also
// responds with that tag to a COMMIT of a failed transaction.
//
// Intermediate results (the start of a COPY, or a row in single-row mode) are classified as in
// doubt. Pass the statement's final result instead.
//
// If `result` is NULL, the code describes the state of the connection, so call this function before
// using `conn` again. The code is then a success only if the connection is open, has no error and
// has no query in progress.
static inline struct derrno_status derrno_from_libpq(const PGconn *conn, PGresult *result) {
    const char *state = PQresultErrorField(result, PG_DIAG_SQLSTATE);
    const ExecStatusType status = PQresultStatus(result);
    if (result == DERRNO_NULL_) return derrno_libpq_connection_(conn);
    if (state != DERRNO_NULL_) {
        const struct derrno_status code =
            derrno_from_sqlstate(state, PQresultErrorField(result, PG_DIAG_SEVERITY_NONLOCALIZED),
                                 PQresultErrorField(result, PG_DIAG_MESSAGE_PRIMARY));
        return status == PGRES_FATAL_ERROR ? derrno_failure_(code) : code;
    }
    if (status == PGRES_FATAL_ERROR || status == PGRES_BAD_RESPONSE) {
        return derrno_libpq_code_(
            PQstatus(conn) == CONNECTION_OK ? -1 : DERRNO_SQLSTATE_CONNECTION_FAILURE);
    }
    // An aborted command in a pipeline did not run, because an earlier one failed.
    if (status == PGRES_PIPELINE_ABORTED)
        return derrno_libpq_code_(DERRNO_SQLSTATE_IN_FAILED_SQL_TRANSACTION);
    // ROLLBACK TO SAVEPOINT has the same tag, but leaves the transaction open.
    if (derrno_libpq_rolled_back_(result) && PQtransactionStatus(conn) != PQTRANS_INTRANS)
        return derrno_libpq_not_committed_();
    const bool finished = status == PGRES_COMMAND_OK || status == PGRES_TUPLES_OK ||
                          status == PGRES_EMPTY_QUERY || status == PGRES_PIPELINE_SYNC ||
                          status == PGRES_NONFATAL_ERROR;
    return derrno_libpq_code_(finished ? DERRNO_SQLSTATE_SUCCESSFUL_COMPLETION : -1);
}

// Returns the status for the result of COMMIT or COMMIT AND CHAIN. The command tag ROLLBACK always
// maps to 25P02, and a NULL result is never a success.
static inline struct derrno_status derrno_from_libpq_commit(const PGconn *conn, PGresult *result) {
    const struct derrno_status code = derrno_from_libpq(conn, result);
    if (derrno_libpq_rolled_back_(result)) return derrno_libpq_not_committed_();
    return result == DERRNO_NULL_ ? derrno_failure_(code) : code;
}

// Returns the status for a statement that was sent after BEGIN but before any COMMIT or PREPARE
// TRANSACTION. If the connection broke or the statement was cancelled or timed out, the code
// reports that the transaction was not applied.
static inline struct derrno_status derrno_from_libpq_before_commit(const PGconn *conn,
                                                                 PGresult *result) {
    const struct derrno_status code = derrno_from_libpq(conn, result);
    const bool is_open = PQstatus(conn) == CONNECTION_OK;
    if (result == DERRNO_NULL_ && is_open) return derrno_failure_(code);
    // An error leaves a transaction block aborted. If the session is idle instead, the statement
    // ran outside a block and may have committed.
    return !is_open || PQtransactionStatus(conn) == PQTRANS_INERROR
               ? derrno_with_facts(code, DERRNO_FACT_BEFORE_COMMIT)
               : code;
}

static inline bool derrno_libpq_ready_(PGconn *conn, int operation) {
    if (PQstatus(conn) != CONNECTION_OK && (operation & DERRNO_OP_NEW_SESSION)) PQreset(conn);
    return PQstatus(conn) == CONNECTION_OK;
}

// Reconnects if necessary, and returns whether the connection is open. A new session does not
// inherit the old session's settings, LISTEN registrations or prepared statements. If the result is
// false, derrno_from_libpq(conn, NULL) returns the reason.
//
// `retry` points to the request's struct derrno_retry. The macro reconnects only if the operation
// has DERRNO_OP_NEW_SESSION, so that a statement never runs outside its transaction or without its
// locks. This is a macro so that the rest of this header works without the retry loop.
#define derrno_libpq_ready(conn, retry) derrno_libpq_ready_(conn, (retry)->operation_)

// Ends a transaction, given the `result` of its last statement. Sends COMMIT if that statement
// succeeded, and ROLLBACK otherwise. Returns the code of the failed statement or of the COMMIT. Do
// not send COMMIT yourself: if its response were lost, this function would wrongly report that the
// transaction was not applied.
static inline struct derrno_status derrno_libpq_end(PGconn *conn, PGresult *result) {
    struct derrno_status code = derrno_from_libpq_before_commit(conn, result);
    const bool commits = derrno_succeeded(code);
    PGresult *end = PQstatus(conn) == CONNECTION_OK ? PQexec(conn, commits ? "COMMIT" : "ROLLBACK")
                                                    : DERRNO_NULL_;
    if (commits) code = derrno_from_libpq_commit(conn, end);
    PQclear(end);
    return code;
}

#endif
