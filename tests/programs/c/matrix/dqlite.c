// The demo's client, which has the return values of dqlite's own.
#include <derrno/dqlite.h>

#include "../../../../examples/dqlite/insert.h"
#include "client.h"

static struct client client = {.database = name, .fd = -1};

static bool open_client(void) {
    int *ports = client.ports;
    client.timeout_ms = timeout_ms;
    return sscanf(addresses, "%*[^:]:%d%*[^:]:%d%*[^:]:%d", ports, ports + 1, ports + 2) == NODES &&
           client_connect(&client) == CLIENT_OK;
}

static void close_client(void) { client_close(&client); }

// The tutorial's loop, around a write that dqlite accepts only as a query.
static enum derrno_outcome insert_returning(const char *key) {
    char sql[80];
    snprintf(sql, sizeof sql, "INSERT INTO log VALUES (%s) RETURNING n, n, n, n, n", key);
    struct derrno_retry retry;
    DERRNO_RETRY(&retry, .timeout_ms = loop_timeout_ms,
                 .operation = DERRNO_OP_SINGLE_WRITE | DERRNO_OP_NEW_SESSION) {
        if (client_connect(&client) != CLIENT_OK) {
            derrno_retry_report_unsent(&retry, derrno_no_response());
            continue;
        }
        int64_t unused;
        const int rv = client_query(&client, sql, &unused);
        derrno_retry_report(&retry, derrno_from_dqlite_client(rv, client.errcode, client.errmsg));
        if (rv != CLIENT_OK) client_close(&client);
    }
    return derrno_retry_outcome(&retry);
}

static enum derrno_outcome perform(const char *write, const char *key) {
    if (is(write, "returning")) return insert_returning(key);
    if (is(write, "recipe")) return insert(&client, atoi(key), resumed);
    if (is(write, "transaction")) return insert_and_count(&client, atoi(key), resumed);
    char sql[80];
    snprintf(sql, sizeof sql, "INSERT INTO log VALUES (%s)", key);
    return exec_without_key(&client, sql, loop_timeout_ms);
}
