// A retry loop around dqlite's client, as an application would write it. The size tests link it
// with each provider.
#include <derrno/dqlite.h>
#include <derrno/retry.h>
#include <stdio.h>

static struct derrno_budget budget;

// The client's simulated results: the database is locked, the connection breaks, and then the
// statement succeeds.
static const struct {
    int rv;
    uint64_t code;
    const char *message;
} results[] = {{1, 5, "database is locked"}, {2, 0, NULL}, {0, 0, NULL}};

#ifdef WITHOUT_ADAPTER // for measuring the loop and the verdicts without dqlite's text rules
#define CODE(result) (result.rv ? derrno_no_response() : derrno_ok())
#else
#define CODE(result) derrno_from_dqlite_client(result.rv, result.code, result.message)
#endif

int main(void) {
    struct derrno_retry retry;
    unsigned sent = 0;
    DERRNO_RETRY(&retry, .timeout_ms = 30000, .operation = DERRNO_OP_IDEMPOTENT,
                 .budget = &budget) {
        derrno_retry_report(&retry, CODE(results[sent]));
        if (++sent == 3) break;
    }
    printf("%s after %u attempts\n",
           derrno_retry_outcome(&retry) == DERRNO_DONE ? "done" : "not done", sent);
    return 0;
}
