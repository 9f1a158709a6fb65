// The same INSERT into a table without a key. It is never stored twice, but it ends in doubt if the
// leader fails while it is in flight.
#include <derrno/dqlite.h>
#include <stdio.h>

#include "insert.h"

enum derrno_outcome exec_without_key(struct client *client, const char *sql, int32_t timeout_ms) {
    struct derrno_retry retry;
    DERRNO_RETRY(&retry, .timeout_ms = timeout_ms,
                 .operation = DERRNO_OP_SINGLE_WRITE | DERRNO_OP_NEW_SESSION) {
        if (derrno_retry_lost_leader(&retry) ||
            derrno_lost_includes(derrno_retry_lost(&retry), DERRNO_LOST_LINK)) {
            client_close(client);
        }
        if (client_connect(client) != CLIENT_OK) {
            derrno_retry_report_unsent(&retry, derrno_no_response());
            continue;
        }
        const int rv = client_exec(client, sql);
        derrno_retry_report(&retry, derrno_from_dqlite_client(rv, client->errcode, client->errmsg));
    }
    return derrno_retry_outcome(&retry);
}

enum derrno_outcome insert_without_key(struct client *client, int id) {
    char sql[64];
    snprintf(sql, sizeof sql, "INSERT INTO orders VALUES (%d)", id);
    return exec_without_key(client, sql, 30000);
}
