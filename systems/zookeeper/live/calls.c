// Tests the ready-made calls. Arguments: the server's address and the directory of the cases.
#include <derrno/client/zookeeper.h>

#include "../../../tests/programs/c/cases.h"
#include "../../../tests/programs/c/check.h"
#include "process.h"

static char large[1 << 20];
static struct derrno_zookeeper zk;

static zhandle_t *no_request_expected(void *arg) {
    CHECK_CASE(arg != NULL);
    return NULL;
}

static void bad_input(void) {
    const struct derrno_zookeeper unused = {.get_handle = no_request_expected, .timeout_ms = 1};
    if (!is(cell[0], "create_once") && !is(cell[0], "set_locked")) {
        // The NATS test has `publish`, and C does not have the other calls.
        if (!strstr(" publish create create_sequential_once claim ", cell[0])) unknown_case();
        return;
    }
    const bool is_large = is(cell[2], "<over_limit>");
    const bool is_null = is(cell[2], "<wrong_type>"); // in C, text is bytes, but NULL is not
    if (!is(cell[1], "path") && !is_large && !is_null) unknown_case();
    const char *path = is(cell[1], "path") ? cell[2] : "/node", *data = is_null ? NULL : large;
    const size_t size = is_large ? sizeof large : 1;
    for (int resumed = 0; resumed <= 1; resumed++) {
        const struct derrno_result result =
            is(cell[0], "create_once")
                ? derrno_zookeeper_create_once(&unused, path, data, size, resumed)
                : derrno_zookeeper_set_locked(&unused, "/lock", path, data, size, resumed);
        CHECK_CASE(result.outcome == (resumed ? DERRNO_IN_DOUBT : DERRNO_FAILED));
        CHECK_CASE(DERRNO_IS(result.status, ZOOKEEPER, BADARGUMENTS));
    }
}

static enum derrno_outcome create(const char *path, const char *data, bool resumed) {
    return derrno_zookeeper_create_once(&zk, path, data, strlen(data), resumed).outcome;
}

static void only_our_own_node_is_done(void) {
    CHECK(create("/node", "ours", false) == DERRNO_DONE);
    CHECK(create("/node", "ours", true) == DERRNO_DONE);
    CHECK(create("/node", "our", false) == DERRNO_FAILED);
    CHECK(create("/node", "", false) == DERRNO_FAILED);
    CHECK(create("/node", "mine", true) == DERRNO_FAILED);
    CHECK(zoo_create(zk.handle, "/lock", "ours", 4, &ZOO_OPEN_ACL_UNSAFE, ZOO_EPHEMERAL, NULL, 0) ==
          ZOK);
    CHECK(create("/lock", "ours", false) == DERRNO_FAILED);
    CHECK(derrno_zookeeper_set_locked(&zk, "/lock", "/node", "new", 3, false).outcome ==
          DERRNO_DONE);
    CHECK(derrno_zookeeper_set_locked(&zk, "/gone", "/node", "old", 3, false).outcome ==
          DERRNO_FAILED);
    zk.timeout_ms = 100;
    CHECK(create("/node", "ours", true) == DERRNO_IN_DOUBT); // the change hides its creator
    zk.timeout_ms = 0;
    CHECK(create("/node", "new", false) == DERRNO_DONE);
}

static struct derrno_result write_large(const struct derrno_zookeeper *with, bool sets, size_t n) {
    return sets ? derrno_zookeeper_set_locked(with, "/lock", "/node", large, n, false)
                : derrno_zookeeper_create_once(with, "/large", large, n, false);
}

static void the_size_limit_is_that_of_the_server(bool sets) {
    size_t size = sizeof large;
    struct derrno_result result;
    while ((result = write_large(&zk, sets, size)).attempts == 0) size--;
    CHECK(result.outcome == DERRNO_DONE);

    struct derrno_zookeeper raised = zk;
    raised.max_request_size = 0xfffff + 1, raised.timeout_ms = 1;
    result = write_large(&raised, sets, size + 1);
    CHECK(result.attempts > 0 && result.outcome != DERRNO_DONE);
    CHECK(derrno_lost(derrno_classify(result.status)) == DERRNO_LOST_LINK);
    UNTIL("the handle reconnects", zoo_exists(zk.handle, "/", 0, NULL) == ZOK);
}

int main(int count, char **arguments) {
    if (count != 3) return 2;
    zoo_set_debug_level((ZooLogLevel)0);
    for (FILE *file = open_cases(arguments[2], "bad-input.csv"); next_case(file);) bad_input();
    zk.handle = zookeeper_init(arguments[1], NULL, 60000, NULL, NULL, 0);
    only_our_own_node_is_done();
    the_size_limit_is_that_of_the_server(false);
    the_size_limit_is_that_of_the_server(true);
    zookeeper_close(zk.handle);
    return failures != 0;
}
