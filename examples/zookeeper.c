// Creates each ZooKeeper node exactly once, even if a response is lost.
//
// Each input line contains a path and a value. The value must identify the request, and nobody may
// change or delete the node while the request is running.
//
//     cc -DTHREADED zookeeper.c $(pkg-config --cflags --libs derrno) -lzookeeper_mt
//     echo /path value | ./a.out 127.0.0.1:2181
#include <derrno/client/zookeeper.h>
#include <derrno/retry.h>
#include <stdio.h>
#include <string.h>

struct node {
    char path[200], value[200];
};

static const char *servers;
static zhandle_t *zh;

// libzookeeper reconnects automatically, but an expired session requires a new handle.
static void renew_session(void) {
    if (zh != NULL && is_unrecoverable(zh) != ZOK) {
        zookeeper_close(zh);
        zh = NULL;
    }
    if (zh == NULL) {
        zh = zookeeper_init(servers, NULL, 6000, NULL, NULL, 0);
    }
}

static void ignore(int result, const char *path, const void *data) {
    (void)result, (void)path, (void)data;
}

// The loop calls this if a create is rejected, or if the last attempt got no response.
static enum derrno_verification has_our_value(const struct derrno_retry *retry, void *arg) {
    const struct node *node = arg;
    char found[256];
    int length = sizeof found;
    (void)retry;
    renew_session();
    // Sync first, so that the read sees every committed write.
    struct derrno_status code = DERRNO_ZOOKEEPER_CALL(zh, zoo_async(zh, node->path, ignore, NULL));
    if (derrno_succeeded(code)) {
        code = DERRNO_ZOOKEEPER_CALL(zh, zoo_get(zh, node->path, 0, found, &length, NULL));
    }
    if (!derrno_succeeded(code)) {
        const bool is_outage =
            derrno_may_retry(derrno_classify(code), DERRNO_OP_READ | DERRNO_OP_NEW_SESSION);
        return is_outage ? DERRNO_UNREACHABLE : DERRNO_NOT_FOUND;
    }
    // If another client holds the path, no attempt of ours can succeed.
    const bool ours =
        length == (int)strlen(node->value) && memcmp(found, node->value, (size_t)length) == 0;
    return ours ? DERRNO_FOUND : DERRNO_RULED_OUT;
}

static void create(struct node *node) {
    struct derrno_retry retry;
    DERRNO_RETRY(&retry, .timeout_ms = 30000, .operation = DERRNO_OP_UNIQUE | DERRNO_OP_NEW_SESSION,
                 .verify = has_our_value, .arg = node) {
        renew_session();
        struct derrno_status code = DERRNO_ZOOKEEPER_CALL(
            zh, zoo_create(zh, node->path, node->value, (int)strlen(node->value),
                           &ZOO_OPEN_ACL_UNSAFE, 0, NULL, 0));
        derrno_retry_report(&retry, code);
        if (!derrno_succeeded(code)) {
            printf("attempt failed: %s\n", derrno_name(code));
        }
    }
    char outcome[200];
    derrno_retry_format(outcome, sizeof outcome, &retry);
    printf("%s: %s\n", node->path, outcome);
}

int main(int argc, char **argv) {
    if (argc != 2) {
        return 2;
    }
    setvbuf(stdout, NULL, _IOLBF, 0);
    zoo_set_debug_level((ZooLogLevel)0);
    servers = argv[1];
    renew_session();
    struct node node;
    while (scanf("%199s %199s", node.path, node.value) == 2) {
        create(&node);
    }
    return zookeeper_close(zh);
}
