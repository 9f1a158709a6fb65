// The recipes as a shared object for soak.py. Each reported code is also passed to `observe`.
#include <derrno/retry.h>

static void (*observe)(const char *code);

static struct derrno_status observed(struct derrno_status code) {
    char text[128];
    if (!derrno_succeeded(code)) {
        derrno_format(text, sizeof text, code);
        observe(text);
    }
    return code;
}

#define derrno_retry_report_attempt(retry, attempt) \
    (observed((attempt).status), derrno_retry_report_attempt(retry, attempt))
#define derrno_retry_report_unsent(retry, code) derrno_retry_report_unsent(retry, observed(code))

#include "../../../examples/dqlite/client.c"
#include "../../../examples/dqlite/insert.c"
#include "../../../examples/dqlite/join.c"

void set_observer(void (*observer)(const char *code)) { observe = observer; }

const char *schema(void) { return SCHEMA; }

// Each lane is a thread, and keeps its connection from one write to the next.
const char *write_order(const int ports[NODES], const char *database, bool is_transaction, int id) {
    static _Thread_local struct client client = {.fd = -1};
    memcpy(client.ports, ports, sizeof client.ports);
    client.database = database;
    const enum derrno_outcome outcome =
        (is_transaction ? insert_and_count : insert)(&client, id, 0);
    return outcome == DERRNO_DONE ? "done" : outcome == DERRNO_FAILED ? "failed" : "in doubt";
}

int join_once(const int ports[NODES], int node) {
    struct client client = {.database = "db", .fd = -1};
    memcpy(client.ports, ports, sizeof client.ports);
    const bool joined = join(&client, node);
    client_close(&client);
    return joined;
}
