#include "../../../../examples/recipes/postgresql_orders.c"
#include "client.h"

static PGconn *conn;

static bool open_client(void) {
    char url[300];
    snprintf(url, sizeof url, "postgresql://%s@%s/postgres", name, addresses);
    conn = PQconnectdb(url);
    return PQstatus(conn) == CONNECTION_OK;
}

static void close_client(void) {
    PQfinish(conn);
    conn = NULL;
}

static int start(const char *sql) {
    return PQsendQueryParams(conn, sql, 0, NULL, NULL, NULL, NULL, 0);
}

static struct derrno_status finish(int sent) {
    return derrno_libpq_wait(conn, sent, timeout_ms, NULL);
}

static struct derrno_status attempt(const char *write, const char *sql) {
    struct derrno_status status;
    PGresult *result = NULL;
    if (is(write, "async")) {
        status = finish(start(sql));
    } else if (is(write, "pipeline")) {
        status = finish(PQenterPipelineMode(conn) && start(sql) && start("SELECT 1") &&
                        PQpipelineSync(conn));
    } else if (is(write, "async_transaction")) {
        status = finish(start("BEGIN"));
        if (derrno_succeeded(status)) status = finish(start(sql));
        status = derrno_succeeded(status) ? finish(start("COMMIT"))
                                          : derrno_with_facts(status, DERRNO_FACT_BEFORE_COMMIT);
    } else if (is(write, "transaction")) {
        char begin[100];
        snprintf(begin, sizeof begin, "BEGIN; %s", sql);
        status = derrno_libpq_end(conn, result = PQexec(conn, begin));
    } else {
        status = derrno_from_libpq(conn, result = PQexec(conn, sql));
    }
    PQclear(result);
    return status;
}

static enum derrno_outcome perform(const char *write, const char *key) {
    if (is(write, "recipe")) return insert_order(conn, key, key, timeout_ms, resumed);
    char sql[80];
    snprintf(sql, sizeof sql, "INSERT INTO orders (item) VALUES (%s)", key);
    struct derrno_retry retry;
    DERRNO_RETRY(&retry, .timeout_ms = loop_timeout_ms,
                 .operation = DERRNO_OP_TRANSACTION | DERRNO_OP_NEW_SESSION) {
        if (derrno_libpq_ready(conn, &retry)) {
            derrno_retry_report(&retry, attempt(write, sql));
        } else {
            derrno_retry_report_unsent(&retry, derrno_from_libpq(conn, NULL));
        }
    }
    return derrno_retry_outcome(&retry);
}
