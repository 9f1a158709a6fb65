// Creates each ZooKeeper node exactly once, even if a response is lost, and writes under a lock.
//
// Each input line contains a path and a value. The value must identify the request, and nobody may
// delete the node while the request is running. If the line also names a lock node, the program
// sets the value instead. Pass DERRNO_FACT_RESENT to either function to resume a call in doubt.
//
//     cc -DTHREADED zookeeper.c $(pkg-config --cflags --libs derrno) -lzookeeper_mt
//     echo /path value | ./a.out 127.0.0.1:2181
#include <derrno/client/zookeeper.h>
#include <derrno/retry.h>
#include <stdio.h>
#include <string.h>

struct node {
    const char *path, *value;
};

static const char *servers;
static int session_timeout_ms = 6000;
static zhandle_t *zh;

// libzookeeper reconnects automatically, but an expired session requires a new handle.
static void renew_session(void) {
    if (zh != NULL && is_unrecoverable(zh) != ZOK) {
        zookeeper_close(zh);
        zh = NULL;
    }
    if (zh == NULL) {
        zh = zookeeper_init(servers, NULL, session_timeout_ms, NULL, NULL, 0);
    }
}

static void ignore(int result, const char *path, const void *data) {
    (void)result, (void)path, (void)data;
}

// The loop calls this if a create is rejected, or if the last attempt got no response.
static enum derrno_verification has_our_value(const struct derrno_retry *retry, void *arg) {
    const struct node *node = arg;
    static char found[1 << 20]; // the default limit of a node's data
    int length = sizeof found;
    struct Stat stat;
    (void)retry;
    renew_session();
    // Sync first, so that the read sees every committed write.
    struct derrno_status code = DERRNO_ZOOKEEPER_CALL(zh, zoo_async(zh, node->path, ignore, NULL));
    if (derrno_succeeded(code)) {
        code = DERRNO_ZOOKEEPER_CALL(zh, zoo_get(zh, node->path, 0, found, &length, &stat));
    }
    if (!derrno_succeeded(code)) {
        const bool is_outage =
            derrno_may_retry(derrno_classify(code), DERRNO_OP_READ | DERRNO_OP_NEW_SESSION);
        return is_outage ? DERRNO_UNREACHABLE : DERRNO_NOT_FOUND;
    }
    if (length == (int)strlen(node->value) && memcmp(found, node->value, (size_t)length) == 0) {
        return DERRNO_FOUND;
    }
    // Other data shows that another client created the node only if nobody has updated it.
    return stat.version == 0 ? DERRNO_RULED_OUT : DERRNO_NOT_FOUND;
}

static enum derrno_outcome print_outcome(const char *path, const struct derrno_retry *retry) {
    char outcome[200];
    derrno_retry_format(outcome, sizeof outcome, retry);
    printf("%s: %s\n", path, outcome);
    return derrno_retry_outcome(retry);
}

static enum derrno_outcome create(const char *path, const char *value, uint32_t facts) {
    struct node node = {path, value};
    struct derrno_retry retry;
    DERRNO_RETRY(&retry, .timeout_ms = 30000, .operation = DERRNO_OP_UNIQUE | DERRNO_OP_NEW_SESSION,
                 .facts = facts, .verify = has_our_value, .arg = &node) {
        renew_session();
        struct derrno_status code = DERRNO_ZOOKEEPER_CALL(
            zh, zoo_create(zh, path, value, (int)strlen(value), &ZOO_OPEN_ACL_UNSAFE, 0, NULL, 0));
        derrno_retry_report(&retry, code);
    }
    return print_outcome(path, &retry);
}

// `lock` is the full path of the ephemeral sequential node with which the caller won the lock. The
// server checks it in the same transaction, so a former holder cannot write, in any session.
static enum derrno_outcome set_under_lock(const char *lock, const char *path, const char *value,
                                          uint32_t facts) {
    zoo_op_t steps[2];
    zoo_op_result_t results[2];
    zoo_check_op_init(&steps[0], lock, -1);
    zoo_set_op_init(&steps[1], path, value, (int)strlen(value), -1, NULL);
    struct derrno_retry retry;
    DERRNO_RETRY(&retry, .timeout_ms = 30000, .operation = DERRNO_OP_IDEMPOTENT, .facts = facts) {
        derrno_retry_report(&retry, DERRNO_ZOOKEEPER_CALL(zh, zoo_multi(zh, 2, steps, results)));
    }
    return print_outcome(path, &retry);
}

int main(int argc, char **argv) {
    if (argc != 2) {
        return 2;
    }
    setvbuf(stdout, NULL, _IOLBF, 0);
    zoo_set_debug_level((ZooLogLevel)0);
    servers = argv[1];
    renew_session();
    char line[700], path[200], value[200], lock[200];
    while (fgets(line, sizeof line, stdin) != NULL) {
        const int words = sscanf(line, "%199s %199s %199s", path, value, lock);
        if (words == 2) create(path, value, 0);
        if (words == 3) set_under_lock(lock, path, value, 0);
    }
    return zookeeper_close(zh);
}
