// Stores an order exactly once. Choose a new `id` for each order, before the first attempt.
#include "insert.h"

#include <derrno/dqlite.h>
#include <stdio.h>

// The primary key rejects a second copy. The trigger rejects a copy that arrives after settle().
const char SCHEMA[] = "CREATE TABLE IF NOT EXISTS orders (id INTEGER PRIMARY KEY);"
                      "CREATE TABLE IF NOT EXISTS totals AS SELECT 0 AS orders;"
                      "CREATE TABLE IF NOT EXISTS settled (id INTEGER PRIMARY KEY);"
                      "CREATE TRIGGER IF NOT EXISTS too_late BEFORE INSERT ON orders"
                      " WHEN NEW.id IN settled BEGIN SELECT RAISE(ABORT, 'too late'); END";

struct order {
    struct client *client;
    int id;
};

static bool connect_to_leader(struct client *client, const struct derrno_retry *retry) {
    if (derrno_retry_lost_leader(retry) ||
        derrno_lost_includes(derrno_retry_lost(retry), DERRNO_LOST_LINK)) {
        client_close(client);
    }
    return client_connect(client) == CLIENT_OK; // looks for the leader unless it is connected
}

static struct derrno_status exec(struct client *client, const char *sql) {
    const int rv = client_exec(client, sql);
    return derrno_from_dqlite_client(rv, client->errcode, client->errmsg);
}

// Blocks any copy that is still on its way, and then checks whether one was stored. Writing first
// also keeps a deposed leader from answering with stale data.
static enum derrno_verification settle(const struct derrno_retry *retry, void *arg) {
    const struct order *order = arg;
    char block[64], count[64];
    int64_t rows;
    snprintf(block, sizeof block, "INSERT OR IGNORE INTO settled VALUES (%d)", order->id);
    snprintf(count, sizeof count, "SELECT count(*) FROM orders WHERE id = %d", order->id);
    if (connect_to_leader(order->client, retry) && client_exec(order->client, block) == CLIENT_OK &&
        client_query(order->client, count, &rows) == CLIENT_OK) {
        return rows > 0 ? DERRNO_FOUND : DERRNO_RULED_OUT;
    }
    client_close(order->client);
    return DERRNO_UNREACHABLE;
}

enum derrno_outcome insert(struct client *client, int id, bool resent) {
    struct order order = {client, id};
    struct derrno_retry retry;
    char sql[64];
    snprintf(sql, sizeof sql, "INSERT INTO orders VALUES (%d)", id);
    DERRNO_RETRY(&retry, .timeout_ms = 30000, .verify = settle, .arg = &order,
                 .facts = resent ? DERRNO_FACT_RESENT : 0,
                 .operation = DERRNO_OP_UNIQUE | DERRNO_OP_NEW_SESSION) {
        if (connect_to_leader(client, &retry)) {
            derrno_retry_report(&retry, exec(client, sql));
        } else {
            derrno_retry_report_unsent(&retry, derrno_no_response());
        }
    }
    return derrno_retry_outcome(&retry);
}

// The order's key protects the whole transaction, including the update, which has no key.
enum derrno_outcome insert_and_count(struct client *client, int id, bool resent) {
    struct order order = {client, id};
    struct derrno_retry retry;
    char sql[64];
    snprintf(sql, sizeof sql, "INSERT INTO orders VALUES (%d)", id);
    const char *steps[] = {"BEGIN", sql, "UPDATE totals SET orders = orders + 1", NULL};
    DERRNO_RETRY(&retry, .timeout_ms = 30000, .verify = settle, .arg = &order,
                 .facts = resent ? DERRNO_FACT_RESENT : 0,
                 .operation = DERRNO_OP_UNIQUE | DERRNO_OP_TRANSACTION | DERRNO_OP_NEW_SESSION) {
        if (!connect_to_leader(client, &retry)) {
            derrno_retry_report_unsent(&retry, derrno_no_response());
            continue;
        }
        struct derrno_status code = derrno_ok();
        for (int i = 0; steps[i] != NULL && derrno_succeeded(code); i++) {
            code = derrno_with_facts(exec(client, steps[i]), DERRNO_FACT_BEFORE_COMMIT);
        }
        if (derrno_succeeded(code)) {
            code = exec(client, "COMMIT");
        }
        if (!derrno_succeeded(code)) {
            client_close(client); // rolls back, and unlike ROLLBACK, cannot fail
        }
        derrno_retry_report(&retry, code);
    }
    return derrno_retry_outcome(&retry);
}
