#define main example_main
#include "../../../../examples/zookeeper.c"
#undef main
#include "client.h"

static char held[200]; // the path of the lock node

// The first write waits for the connection.
static bool open_client(void) {
    session_timeout_ms = timeout_ms;
    return get_handle(addresses) != NULL;
}

static void close_client(void) {
    if (zh != NULL) zookeeper_close(zh);
    zh = NULL;
}

static enum derrno_outcome create_sequential(const char *path, int mode) {
    struct derrno_retry retry;
    DERRNO_RETRY(&retry, .timeout_ms = loop_timeout_ms,
                 .operation = DERRNO_OP_SINGLE_WRITE | DERRNO_OP_NEW_SESSION) {
        get_handle(addresses);
        const struct derrno_status status = DERRNO_ZOOKEEPER_CALL(
            zh, zoo_create(zh, path, "", 0, &ZOO_OPEN_ACL_UNSAFE, mode, held, sizeof held));
        derrno_retry_report(&retry, status);
    }
    return logged(derrno_retry_result(&retry));
}

static enum derrno_outcome perform(const char *write, const char *key) {
    const struct derrno_zookeeper zk = {.get_handle = get_handle, .arg = addresses};
    char path[200];
    if (is(write, "lock")) {
        snprintf(path, sizeof path, "/%s/lock/lock-", name);
        return create_sequential(path, ZOO_EPHEMERAL_SEQUENTIAL);
    }
    if (is(write, "locked")) {
        snprintf(path, sizeof path, "/%s/data", name);
        return logged(derrno_zookeeper_set_locked(&zk, held, path, key, strlen(key), resumed));
    }
    snprintf(path, sizeof path, is(write, "recipe") ? "/%s/%s" : "/%s/%s-", name, key);
    if (!is(write, "recipe")) return create_sequential(path, ZOO_PERSISTENT_SEQUENTIAL);
    return logged(derrno_zookeeper_create_once(&zk, path, key, strlen(key), resumed));
}
