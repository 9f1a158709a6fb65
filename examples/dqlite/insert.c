// Retries a non-idempotent INSERT across leader failures without ever applying it twice.
#include "insert.h"

#include <derrno/dqlite.h>
#include <stdio.h>

// A shared throttle lets all requests to the cluster back off and recover together.
static struct derrno_throttle throttle;

static enum derrno_outcome insert_with(struct client *client, int id,
                                       struct derrno_retry_options options) {
    char sql[64];
    snprintf(sql, sizeof sql, "INSERT INTO orders VALUES (%d)", id);

    struct derrno_retry retry;
    options.timeout_ms = 30000;
    options.throttle = &throttle;
    options.flags = DERRNO_CAN_RENEW; // the loop body reconnects
    derrno_retry_init(&retry, options);
    while (derrno_retry_next(&retry)) {
        if (client_connect(client) != CLIENT_OK) {
            derrno_retry_report_unsent(&retry, derrno_no_response());
            continue;
        }
        const int rv = client_exec(client, sql);
        derrno_retry_report(&retry, derrno_from_dqlite_client(rv, client->errcode, client->errmsg));
    }
    return derrno_retry_outcome(&retry);
}

// Returns DERRNO_IN_DOUBT if the leader fails while the write is in flight.
enum derrno_outcome insert(struct client *client, int id) {
    return insert_with(client, id, (struct derrno_retry_options){0});
}

struct order {
    struct client *client;
    int id;
};

// A deposed leader can still answer queries from stale data, so commit a write on the connection
// before reading.
static enum derrno_verification order_exists(void *arg) {
    const struct order *order = arg;
    char sql[64];
    int64_t rows;
    snprintf(sql, sizeof sql, "SELECT count(*) FROM orders WHERE id = %d", order->id);
    if (client_connect(order->client) != CLIENT_OK ||
        client_exec(order->client, "UPDATE fence SET n = n + 1") != CLIENT_OK ||
        client_query(order->client, sql, &rows) != CLIENT_OK) {
        return DERRNO_VERIFY_UNKNOWN;
    }
    return rows > 0 ? DERRNO_VERIFY_APPLIED : DERRNO_VERIFY_NOT_APPLIED;
}

// Verifies an in-doubt write by reading it back, and retries the write if the row is missing.
enum derrno_outcome insert_and_verify(struct client *client, int id) {
    struct order order = {client, id};
    return insert_with(client, id,
                       (struct derrno_retry_options){.verify = order_exists, .arg = &order});
}
