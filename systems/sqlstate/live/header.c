// Tests derrno/libpq.h against PostgreSQL. Argument: the port of the server that header.py starts.
#include <derrno/client/libpq.h>
#include <derrno/retry.h>
#include <stdlib.h>
#include <sys/socket.h>

#include "show.h"

static char port[20];
static PGconn *admin;

// Prints the retry decision for a client that reconnects after it loses its session.
static void report(const char *what, struct derrno_status code) {
    advise_in(what, code, DERRNO_OP_NEW_SESSION);
}

static PGconn *connect_as(const char *user, const char *database, const char *password) {
    const char *names[] = {"host", "port", "user", "dbname", "password", NULL};
    const char *values[] = {"127.0.0.1", port, user, database, password, NULL};
    return PQconnectdbParams(names, values, 0);
}

static void refused(const char *what, PGconn *conn) {
    report(what, derrno_from_libpq(conn, NULL));
    PQfinish(conn);
}

static PGresult *run(PGconn *conn, const char *sql) {
    PGresult *result = PQexec(conn, sql);
    if (!derrno_succeeded(derrno_from_libpq(conn, result))) {
        fprintf(stderr, "%s: %s", sql, PQerrorMessage(conn));
        exit(1);
    }
    return result;
}

static void fails(const char *what, PGconn *conn, const char *sql) {
    PGresult *result = PQexec(conn, sql);
    report(what, derrno_from_libpq(conn, result));
    PQclear(result);
}

// Returns a connection whose session has been terminated, although the client has not noticed yet.
static PGconn *ended(const char *first) {
    char sql[100];
    PGconn *conn = connect_as("derrno", "postgres", NULL);
    PQclear(run(conn, first));
    snprintf(sql, sizeof sql, "SELECT pg_terminate_backend(%d, 60000)", PQbackendPID(conn));
    PGresult *result = run(admin, sql);
    if (strcmp(PQgetvalue(result, 0, 0), "t") != 0) {
        fprintf(stderr, "the session was not terminated\n");
        exit(1);
    }
    PQclear(result);
    return conn;
}

int main(int count, char **arguments) {
    snprintf(port, sizeof port, "%s", count > 1 ? arguments[1] : "");
    admin = connect_as("derrno", "postgres", NULL);
    report("a connection", derrno_from_libpq(admin, NULL));
    report("no connection at all", derrno_from_libpq(NULL, NULL));
    refused("connection refused", PQconnectdb("host=127.0.0.1 port=1"));
    refused("a wrong password", connect_as("secret", "postgres", "wrong"));
    refused("no password", connect_as("secret", "postgres", NULL));
    refused("a user who may not connect", connect_as("stranger", "postgres", NULL));
    refused("a missing database", connect_as("derrno", "nothing", NULL));

    fails("a row", admin, "CREATE TABLE log (n int UNIQUE); INSERT INTO log VALUES (1)");
    fails("a duplicate key", admin, "INSERT INTO log VALUES (1)");
    fails("a syntax error", admin, "SELEC 1");

    // Errors for which libpq provides no SQLSTATE.
    PGconn *conn = ended("SELECT 1");
    PGresult *result = PQexec(conn, "SELECT 1");
    printf("its SQLSTATE: %s\n",
           PQresultErrorField(result, PG_DIAG_SQLSTATE) == NULL ? "NULL" : "given");
    report("a session terminated while idle", derrno_from_libpq(conn, result));
    PQclear(result);
    fails("the next statement", conn, "SELECT 1");
    PQfinish(conn);
    conn = connect_as("derrno", "postgres", NULL);
    fails("a session that terminates itself during a SELECT", conn,
          "SELECT pg_terminate_backend(pg_backend_pid())");
    PQfinish(conn);

    // The row is committed, and the connection's message then quotes libpq's own words.
    conn = connect_as("derrno", "postgres", NULL);
    PQsendQuery(conn, "BEGIN; INSERT INTO log VALUES (8); COMMIT;"
                      "SELECT 'no connection to the server'::int");
    while ((result = PQgetResult(conn)) != NULL) PQclear(result);
    shutdown(PQsocket(conn), SHUT_RDWR);
    PQconsumeInput(conn);
    refused("a lost connection after an error that quotes user data", conn);

    conn = ended("BEGIN; INSERT INTO log VALUES (2)");
    result = PQexec(conn, "INSERT INTO log VALUES (3)");
    report("a session terminated in a transaction", derrno_from_libpq(conn, result));
    report("the same, known to be before COMMIT", derrno_from_libpq_before_commit(conn, result));
    PQclear(result);
    result = PQexec(conn, "INSERT INTO log VALUES (3)");
    report("the next statement, before COMMIT", derrno_from_libpq_before_commit(conn, result));
    PQclear(result);
    PQfinish(conn);

    PQclear(run(admin, "BEGIN"));
    result = PQexec(admin, "INSERT INTO log VALUES (1)");
    report("a duplicate key, before COMMIT", derrno_from_libpq_before_commit(admin, result));
    PQclear(result);
    result = PQexec(admin, "COMMIT");
    report("COMMIT of a failed transaction, as a statement", derrno_from_libpq(admin, result));
    report("COMMIT of a failed transaction", derrno_from_libpq_commit(admin, result));
    PQclear(result);
    PQclear(run(admin, "BEGIN"));
    result = PQexec(admin, "COMMIT");
    report("COMMIT", derrno_from_libpq_commit(admin, result));
    PQclear(result);

    for (int i = 0; i < 2; i++) {
        static const char *const sql[] = {"BEGIN; INSERT INTO log VALUES (7)",
                                          "BEGIN; INSERT INTO log VALUES (1)"};
        result = PQexec(admin, sql[i]);
        report(i ? "a whole transaction with a duplicate key" : "a whole transaction",
               derrno_libpq_end(admin, result));
        printf("the transaction has ended: %s\n",
               PQtransactionStatus(admin) == PQTRANS_IDLE ? "yes" : "no");
        PQclear(result);
    }
    for (int i = 0; i < 3; i++) {
        static const char *const what[] = {"a timeout before COMMIT", "a cancel before COMMIT",
                                           "a timeout without a transaction"};
        static const char *const sql[] = {
            "BEGIN; SET LOCAL statement_timeout = 20; SELECT pg_sleep(60)",
            "BEGIN; SELECT pg_cancel_backend(pg_backend_pid()), pg_sleep(60)",
            "SET LOCAL statement_timeout = 20; SELECT pg_sleep(60)"};
        result = PQexec(admin, sql[i]);
        report(what[i], derrno_libpq_end(admin, result));
        PQclear(result);
    }
    conn = ended("SELECT 1");
    fails("a terminated session", conn, "SELECT 1");
    struct derrno_retry retry;
    derrno_retry_init(&retry, (struct derrno_retry_options){.operation = DERRNO_OP_WRITE});
    printf("reconnects by default: %s\n", derrno_libpq_ready(conn, &retry) ? "yes" : "no");
    derrno_retry_init(&retry, (struct derrno_retry_options){.operation = DERRNO_OP_NEW_SESSION});
    printf("reconnects if a new session is acceptable: %s\n",
           derrno_libpq_ready(conn, &retry) ? "yes" : "no");
    fails("its statement", conn, "SELECT 1");
    fails("ROLLBACK TO SAVEPOINT", conn, "BEGIN; SAVEPOINT s; ROLLBACK TO s");
    fails("the start of a COPY", conn, "COPY log FROM STDIN");
    PQfinish(conn);
    conn = connect_as("secret", "postgres", "wrong");
    result = derrno_libpq_ready(conn, &retry) ? PQexec(conn, "SELECT 1") : NULL;
    refused("a statement when reconnecting fails", conn);

    PQenterPipelineMode(admin);
    PQsendQueryParams(admin, "SELEC 1", 0, NULL, NULL, NULL, NULL, 0);
    PQsendQueryParams(admin, "SELECT 1", 0, NULL, NULL, NULL, NULL, 0);
    PQpipelineSync(admin);
    for (int i = 0; i < 3; i++) {
        static const char *const what[] = {"a syntax error in a pipeline", "what comes after it",
                                           "the end of the pipeline"};
        while ((result = PQgetResult(admin)) != NULL) {
            report(what[i], derrno_from_libpq(admin, result));
            PQclear(result);
            if (i == 2) {
                break;
            }
        }
    }
    PQfinish(admin);
    return 0;
}
