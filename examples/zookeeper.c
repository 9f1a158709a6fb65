// Creates nodes in ZooKeeper, each once, whatever happens to the server.
//
// Reads lines of a path and a value. A create whose answer was lost may have been applied: then the node is read back.
//
//     cc -DTHREADED zookeeper.c $(pkg-config --cflags --libs derrno) -lzookeeper_mt
//     echo /path value | ./a.out 127.0.0.1:2181
#include <derrno/client/zookeeper.h>
#include <derrno_retry.h>
#include <stdio.h>
#include <string.h>

static struct derrno_server server; // what all requests know of it
static const char *servers;
static zhandle_t *zh;

static void say(const char *what, const struct derrno_try *t) {
    char text[200];
    derrno_print(text, sizeof text, t);
    printf("%s: %s\n", what, text);
}

static void synced(int result, const char *path, const void *data) { (void)result, (void)path, (void)data; }

// Whether the node is there with our value. What follows a sync is not overtaken by an earlier create.
static uint32_t read_back(const char *path, const char *value) {
    char found[256];
    int length = sizeof found, result = derrno_zookeeper_ready(zh);
    if (result == ZOK) {
        zoo_async(zh, path, synced, NULL);
        result = zoo_get(zh, path, 0, found, &length, NULL);
    }
    if (result != ZOK && result != ZNONODE) {
        return DERRNO_UNKNOWN;
    }
    const int ours = result == ZOK && length == (int)strlen(value) && memcmp(found, value, strlen(value)) == 0;
    return ours ? DERRNO_THERE : DERRNO_ABSENT;
}

static void create(const char *path, const char *value) {
    struct derrno_try t = derrno_try(30000, DERRNO_GUARDED | DERRNO_CAN_LOOK | DERRNO_CAN_RENEW);
    t.server = &server;
    while (derrno_next_or_look(&t)) {
        if (t.lost >= DERRNO_LOST_SESSION) { // less, and libzookeeper itself connects again
            zookeeper_close(zh);
            zh = zookeeper_init(servers, NULL, 6000, NULL, NULL, 0);
        }
        if (t.outcome == DERRNO_LOOK) {
            derrno_found(&t, read_back(path, value));
        } else {
            derrno_got(&t, DERRNO_ZOOKEEPER_CALL(zh, zoo_create(zh, path, value, (int)strlen(value), &ZOO_OPEN_ACL_UNSAFE, 0, NULL, 0)));
        }
        if (t.outcome >= DERRNO_WAIT) { // it goes on
            say(path, &t);
        }
    }
    say(path, &t);
}

int main(int count, char **arguments) {
    char path[200], value[200];
    setvbuf(stdout, NULL, _IOLBF, 0);
    zoo_set_debug_level((ZooLogLevel)0); // the lines above say it
    servers = count == 2 ? arguments[1] : "";
    zh = zookeeper_init(servers, NULL, 6000, NULL, NULL, 0);
    while (count == 2 && scanf("%199s %199s", path, value) == 2) {
        create(path, value);
    }
    return zookeeper_close(zh);
}
