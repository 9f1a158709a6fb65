// Applies each ZooKeeper write exactly once, even if a response is lost.
//
// Each input line is a command:
//
//     create PATH DATA   creates a node
//     add PATH NUMBER    adds to the number in a node
//     lead PATH NAME     becomes the leader; later writes are applied only while it still is
//
//     cc -DTHREADED zookeeper.c $(pkg-config --cflags --libs derrno) -lzookeeper_mt
//     echo create /stock 10 | ./a.out 127.0.0.1:2181
#include <derrno/client/zookeeper.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static int session_timeout_ms = 6000;
static zhandle_t *zh;

// libzookeeper reconnects automatically, but an expired session requires a new handle.
static zhandle_t *get_handle(void *servers) {
    if (zh != NULL && is_unrecoverable(zh) != ZOK) {
        zookeeper_close(zh);
        zh = NULL;
    }
    if (zh == NULL) zh = zookeeper_init(servers, NULL, session_timeout_ms, NULL, NULL, 0);
    return zh;
}

static struct derrno_result create(const struct derrno_zookeeper *zk, const char *path,
                                   const char *data, int mode) {
    zoo_op_t op;
    zoo_create_op_init(&op, path, data, (int)strlen(data), &ZOO_OPEN_ACL_UNSAFE, mode, NULL, 0);
    return derrno_zookeeper_multi(zk, 1, &op, NULL, NULL);
}

static struct derrno_result read_number(const struct derrno_zookeeper *zk, const char *path,
                                        long *number, struct Stat *stat) {
    struct derrno_retry retry;
    DERRNO_RETRY(&retry, .timeout_ms = 30000, .operation = DERRNO_OP_READ | DERRNO_OP_NEW_SESSION) {
        char text[30] = "";
        int size = sizeof text - 1;
        get_handle(zk->arg);
        derrno_retry_report(&retry,
                            DERRNO_ZOOKEEPER_CALL(zh, zoo_get(zh, path, 0, text, &size, stat)));
        *number = atol(text);
    }
    return derrno_retry_result(&retry);
}

// Starts over if another client has changed the node since it was read.
static struct derrno_result add(const struct derrno_zookeeper *zk, const char *path, long amount) {
    struct derrno_result result;
    do {
        long number = 0;
        struct Stat stat;
        result = read_number(zk, path, &number, &stat);
        if (result.outcome != DERRNO_DONE) break;
        char text[30];
        zoo_op_t op;
        zoo_set_op_init(&op, path, text, sprintf(text, "%ld", number + amount), stat.version, NULL);
        result = derrno_zookeeper_multi(zk, 1, &op, NULL, NULL);
    } while (result.outcome == DERRNO_FAILED && DERRNO_IS(result.status, ZOOKEEPER, BADVERSION));
    return result;
}

// The node is a lease, which libzookeeper renews for as long as the session lasts.
static struct derrno_result lead(struct derrno_zookeeper *zk, const char *path, const char *name) {
    static char lock[200];
    struct derrno_zookeeper candidate = *zk;
    candidate.lock = NULL;
    const struct derrno_result result = create(&candidate, path, name, ZOO_EPHEMERAL);
    if (result.outcome == DERRNO_DONE) {
        snprintf(lock, sizeof lock, "%s", path);
        zk->lock = lock;
        zk->lock_session = zoo_client_id(zh)->client_id;
    }
    return result;
}

int main(int argc, char **argv) {
    if (argc != 2) return 2;
    setvbuf(stdout, NULL, _IOLBF, 0);
    zoo_set_debug_level((ZooLogLevel)0);
    struct derrno_zookeeper zk = {.get_handle = get_handle, .arg = argv[1]};
    zk.receipts = "/receipts";

    char line[1000], command[10], path[200], value[200];
    while (fgets(line, sizeof line, stdin) != NULL) {
        if (sscanf(line, "%9s %199s %199s", command, path, value) != 3) continue;
        struct derrno_result result;
        if (strcmp(command, "create") == 0) result = create(&zk, path, value, ZOO_PERSISTENT);
        else if (strcmp(command, "add") == 0) result = add(&zk, path, atol(value));
        else if (strcmp(command, "lead") == 0) result = lead(&zk, path, value);
        else continue;
        derrno_result_format(line, sizeof line, result);
        printf("%s %s: %s\n", command, path, line);
        const bool has_lost_lock =
            derrno_kind(derrno_classify(result.status)) == DERRNO_KIND_FENCED;
        if (has_lost_lock) puts("no longer the leader");
    }
    return zh != NULL && zookeeper_close(zh) != ZOK;
}
