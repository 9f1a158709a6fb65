#define main example_main
#include "../../../../examples/zookeeper.c"
#undef main
#include "client.h"

static char held[200]; // the path of the lock node

// The first write waits for the connection.
static bool open_client(void) {
    servers = addresses, session_timeout_ms = timeout_ms;
    renew_session();
    return zh != NULL;
}

static void close_client(void) {
    if (zh != NULL) zookeeper_close(zh);
    zh = NULL;
}

static enum derrno_outcome create_sequential(const char *path, int mode) {
    struct derrno_retry retry;
    DERRNO_RETRY(&retry, .timeout_ms = 30000,
                 .operation = DERRNO_OP_SINGLE_WRITE | DERRNO_OP_NEW_SESSION) {
        renew_session();
        const struct derrno_status status = DERRNO_ZOOKEEPER_CALL(
            zh, zoo_create(zh, path, "", 0, &ZOO_OPEN_ACL_UNSAFE, mode, held, sizeof held));
        derrno_retry_report(&retry, status);
    }
    return print_outcome(path, &retry);
}

static enum derrno_outcome perform(const char *write, const char *key, uint32_t facts) {
    char path[200];
    if (is(write, "lock")) {
        snprintf(path, sizeof path, "/%s/lock/lock-", name);
        return create_sequential(path, ZOO_EPHEMERAL_SEQUENTIAL);
    }
    if (is(write, "locked")) {
        snprintf(path, sizeof path, "/%s/data", name);
        renew_session(); // as a call to create() would, so that only the server can stop the write
        return set_under_lock(held, path, key, facts);
    }
    snprintf(path, sizeof path, is(write, "recipe") ? "/%s/%s" : "/%s/%s-", name, key);
    return is(write, "recipe") ? create(path, key, facts)
                               : create_sequential(path, ZOO_PERSISTENT_SEQUENTIAL);
}
