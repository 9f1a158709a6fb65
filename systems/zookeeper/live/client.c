// Checks what libzookeeper_mt returns when the server freezes during a create request, and whether
// the request is applied after the server resumes.
#include <derrno/zookeeper.h>
#include <zookeeper/zookeeper.h>

#include "process.h"
#include "show.h"

static const char *host;
static int port;
static pid_t server;

static void ignore(zhandle_t *zh, int type, int state, const char *path, void *context) {
    (void)zh, (void)type, (void)state, (void)path, (void)context;
}

static zhandle_t *handle(int timeout) {
    zhandle_t *zh = zookeeper_init(host, ignore, timeout, NULL, NULL, 0);
    UNTIL("the handle connects", zh != NULL && zoo_state(zh) == ZOO_CONNECTED_STATE);
    return zh;
}

static struct derrno_status code(int result) {
    return derrno_from_native(DERRNO_DOMAIN_ZOOKEEPER, result);
}

static volatile int completed;

static void created(int result, const char *value, const void *data) {
    (void)value, (void)data;
    completed = result;
}

// Sends a create request to a frozen server, and either waits for the result or closes the handle.
// The error code is different if the handle had already disconnected.
static int freeze_under(const char *path, int closing) {
    zhandle_t *zh = handle(3000);
    int result;
    freeze(server);
    if (closing) {
        long before = unread(port);
        completed = 1;
        zoo_acreate(zh, path, "", 0, &ZOO_OPEN_ACL_UNSAFE, 0, created, NULL);
        UNTIL("the create is sent",
              unread(port) > before + (long)strlen(path) || zoo_state(zh) != ZOO_CONNECTED_STATE);
        zookeeper_close(zh);
        result = completed;
        thaw(server);
    } else {
        result = zoo_create(zh, path, "", 0, &ZOO_OPEN_ACL_UNSAFE, 0, NULL, 0);
        thaw(server);
        zookeeper_close(zh);
    }
    return result;
}

// Returns whether a create request fails with `expected` but is applied anyway. A resumed server
// may expire the session first.
static int applied_after(const char *name, int closing, int expected) {
    static int number;
    char path[40];
    int seen = 0;
    snprintf(path, sizeof path, "/%s-%d", name, number++);
    if (freeze_under(path, closing) != expected) {
        return 0;
    }
    zhandle_t *zh = handle(60000);
    for (int wait = 0; wait < 20 && !seen;
         wait++) { // the server may not have applied the request yet
        seen = zoo_exists(zh, path, 0, NULL) == ZOK;
        usleep(seen ? 0 : 100000);
    }
    zookeeper_close(zh);
    return seen;
}

static void maybe_applied(const char *what, const char *name, int closing, int expected) {
    UNTIL(what, applied_after(name, closing, expected));
    show(what, code(expected));
    effect_seen(code(expected), 1);
}

int main(int count, char **arguments) {
    if (count != 3) {
        return 2;
    }
    host = arguments[1];
    port = atoi(strchr(host, ':') + 1);
    server = atoi(arguments[2]);
    zoo_set_debug_level(ZOO_LOG_LEVEL_ERROR);
    zoo_set_log_stream(fopen("/dev/null", "w"));
    zhandle_t *zh = handle(60000);
    show("a relative path, found by the client",
         code(zoo_create(zh, "relative", "", 0, &ZOO_OPEN_ACL_UNSAFE, 0, NULL, 0)));
    zoo_add_auth(zh, "nope", "x", 1, NULL, NULL);
    UNTIL("the login fails", zoo_state(zh) == ZOO_AUTH_FAILED_STATE);
    show("any call after a login that failed", code(zoo_exists(zh, "/", 0, NULL)));
    zookeeper_close(zh);
    maybe_applied("create on a frozen server", "frozen", 0, ZOPERATIONTIMEOUT);
    maybe_applied("create, and close before the response", "closing", 1, ZCLOSING);
    return 0;
}
