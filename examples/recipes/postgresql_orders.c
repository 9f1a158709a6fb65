// Stores an order in PostgreSQL exactly once, with libpq. Each order keeps one `request` ID for all
// calls; set `resumed` if an earlier call ended in doubt. `wait_ms` limits each attempt.
//
//     CREATE TABLE orders (request text UNIQUE, item bigint)
#include <derrno/client/libpq.h>
#include <derrno/retry.h>

enum derrno_outcome insert_order(PGconn *conn, const char *request, const char *item, int wait_ms,
                                 bool resumed) {
    // Unlike DO NOTHING, the update makes a second copy wait for a synchronous standby too.
    const char *sql = "INSERT INTO orders (request, item) VALUES ($1, $2)"
                      " ON CONFLICT (request) DO UPDATE SET request = $1";
    const char *values[] = {request, item};
    struct derrno_retry retry;
    if (request == NULL) return resumed ? DERRNO_IN_DOUBT : DERRNO_FAILED; // NULL never conflicts
    DERRNO_RETRY(&retry, .timeout_ms = 30000, .resumed = resumed, .dedup_window_ms = DERRNO_FOREVER,
                 .operation = DERRNO_OP_UNIQUE | DERRNO_OP_TRANSACTION | DERRNO_OP_NEW_SESSION) {
        if (derrno_libpq_ready(conn, &retry)) {
            int sent = PQsendQueryParams(conn, sql, 2, NULL, values, NULL, NULL, 0);
            derrno_retry_report(&retry, derrno_libpq_wait(conn, sent, wait_ms, NULL));
        } else {
            derrno_retry_report_unsent(&retry, derrno_from_libpq(conn, NULL));
        }
    }
    return derrno_retry_outcome(&retry);
}
