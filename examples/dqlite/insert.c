// Stores an order exactly once. Choose a new `id` for each order, before the first attempt.
#include "insert.h"

#include <derrno/dqlite.h>
#include <stdio.h>

const char SCHEMA[] = "CREATE TABLE IF NOT EXISTS orders (id INTEGER PRIMARY KEY);"
                      "CREATE TABLE IF NOT EXISTS totals AS SELECT 0 AS orders";

static struct derrno_status exec(struct client *client, const char *sql) {
    const int rv = client_exec(client, sql);
    if (rv != CLIENT_OK) client_close(client); // rolls back; the next attempt finds the leader
    return derrno_from_dqlite_client(rv, client->errcode, client->errmsg);
}

// A failing leader can send a code that advises against a retry, but only a resend ends the doubt.
static void report(struct derrno_retry *retry, struct derrno_status status) {
    struct derrno_attempt attempt = {.status = status};
    if (derrno_in_doubt(derrno_classify(status))) attempt.advice = DERRNO_ADVICE_RECONNECT;
    derrno_retry_report_attempt(retry, attempt);
}

enum derrno_outcome insert(struct client *client, int id, bool resumed) {
    char sql[80];
    snprintf(sql, sizeof sql, "INSERT INTO orders VALUES (%d) ON CONFLICT (id) DO NOTHING", id);
    struct derrno_retry retry;
    DERRNO_RETRY(&retry, .timeout_ms = 30000, .resumed = resumed, .dedup_window_ms = DERRNO_FOREVER,
                 .operation = DERRNO_OP_UNIQUE | DERRNO_OP_TRANSACTION | DERRNO_OP_NEW_SESSION) {
        if (client_connect(client) == CLIENT_OK) report(&retry, exec(client, sql));
        else derrno_retry_report_unsent(&retry, derrno_no_response());
    }
    return derrno_retry_outcome(&retry);
}

// The order's key also protects the update: changes() is 0 if the order was already stored.
enum derrno_outcome insert_and_count(struct client *client, int id, bool resumed) {
    char sql[80];
    snprintf(sql, sizeof sql, "INSERT INTO orders VALUES (%d) ON CONFLICT (id) DO NOTHING", id);
    const char *steps[] = {"BEGIN", sql, "UPDATE totals SET orders = orders + changes()", NULL};
    struct derrno_retry retry;
    DERRNO_RETRY(&retry, .timeout_ms = 30000, .resumed = resumed, .dedup_window_ms = DERRNO_FOREVER,
                 .operation = DERRNO_OP_UNIQUE | DERRNO_OP_TRANSACTION | DERRNO_OP_NEW_SESSION) {
        if (client_connect(client) != CLIENT_OK) {
            derrno_retry_report_unsent(&retry, derrno_no_response());
            continue;
        }
        struct derrno_status status = derrno_ok();
        for (int i = 0; steps[i] != NULL && derrno_succeeded(status); i++) {
            status = derrno_with_facts(exec(client, steps[i]), DERRNO_FACT_BEFORE_COMMIT);
        }
        report(&retry, derrno_succeeded(status) ? exec(client, "COMMIT") : status);
    }
    return derrno_retry_outcome(&retry);
}
