#define main example_main
#include "../../../../examples/zookeeper.c"
#undef main
#include "client.h"

static char held[200]; // the path of the lock node
static int64_t holder; // its session
static struct derrno_receipt receipt; // of the last write

static bool open_client(void) {
    zoo_set_debug_level(ZOO_LOG_LEVEL_ERROR);
    session_timeout_ms = timeout_ms;
    for (int waited_ms = 0; waited_ms < timeout_ms; waited_ms++, usleep(1000)) {
        if (derrno_zookeeper_ready(get_handle(addresses)) == ZOK) return true;
    }
    return false;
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
    char receipts[200], node[200], prefix[200], data[200], created[200] = "stale";
    snprintf(receipts, sizeof receipts, "/%s-receipts", name);
    snprintf(node, sizeof node, "/%s/%s", name, key);
    snprintf(prefix, sizeof prefix, "/%s/%s-", name, key);
    snprintf(data, sizeof data, "/%s/data", name);
    struct derrno_zookeeper zk = {.get_handle = get_handle, .arg = addresses};
    zk.receipts = receipts, zk.timeout_ms = loop_timeout_ms;
    if (is(write, "resume")) return logged(derrno_zookeeper_settle(&zk, receipt.path));
    if (is(write, "plain")) return create_sequential(prefix, ZOO_PERSISTENT_SEQUENTIAL);
    if (is(write, "lock")) {
        snprintf(prefix, sizeof prefix, "/%s/lock/lock-", name);
        const enum derrno_outcome outcome = create_sequential(prefix, ZOO_EPHEMERAL_SEQUENTIAL);
        if (outcome == DERRNO_DONE) holder = zoo_client_id(zh)->client_id;
        return outcome;
    }
    if (is(write, "locked")) zk.lock = held, zk.lock_session = holder;

    const int size = (int)strlen(key);
    const bool sets = strstr("update locked transaction mixed", write) != NULL;
    const bool is_sequential = is(write, "sequential") || is(write, "transaction");
    const bool is_ephemeral = is(write, "ephemeral") || is(write, "mixed");
    struct Stat stat = {0};
    zoo_op_t ops[2];
    zoo_op_result_t results[2];
    int count = 0;
    if (sets) zoo_set_op_init(&ops[count++], data, key, size, revision, &stat);
    if (is(write, "delete")) zoo_delete_op_init(&ops[count++], node, revision);
    if (is(write, "create") || is_sequential || is_ephemeral) {
        const int mode = is_sequential ? ZOO_SEQUENCE : is_ephemeral ? ZOO_EPHEMERAL : 0;
        zoo_create_op_init(&ops[count++], is_sequential ? prefix : node, key, size,
                           &ZOO_OPEN_ACL_UNSAFE, mode, created, sizeof created);
    }
    const struct derrno_result result = derrno_zookeeper_multi(&zk, count, ops, results, &receipt);
    if (results[0].stat) snprintf(detail, sizeof detail, "%d", results[0].stat->version);
    if (results[0].value) strcpy(detail, results[0].value);
    // A lost result must also be recognizable in the operation's own buffer.
    if (result.outcome == DERRNO_DONE) {
        if (sets && !results[0].stat && stat.version != -2) abort();
        if (is_sequential && !results[count - 1].value && created[0] != '\0') abort();
    }
    return logged(result);
}
