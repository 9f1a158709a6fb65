// Creates each ZooKeeper node exactly once, even if a response is lost, and writes under a lock.
//
// Each input line contains a path and a value, which must identify the request. If the line also
// names a lock node, the program sets the value instead.
//
//     cc -DTHREADED zookeeper.c $(pkg-config --cflags --libs derrno) -lzookeeper_mt
//     echo /path value | ./a.out 127.0.0.1:2181
#include <derrno/client/zookeeper.h>
#include <stdio.h>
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

int main(int argc, char **argv) {
    if (argc != 2) return 2;
    setvbuf(stdout, NULL, _IOLBF, 0);
    zoo_set_debug_level((ZooLogLevel)0);
    const struct derrno_zookeeper zk = {.get_handle = get_handle, .arg = argv[1]};

    char line[700], path[200], value[200], lock[200];
    while (fgets(line, sizeof line, stdin) != NULL) {
        const int words = sscanf(line, "%199s %199s %199s", path, value, lock);
        if (words < 2) continue;
        const struct derrno_result result =
            words == 2 ? derrno_zookeeper_create_once(&zk, path, value, strlen(value), false)
                       : derrno_zookeeper_set_locked(&zk, lock, path, value, strlen(value), false);
        derrno_result_format(line, sizeof line, result);
        printf("%s: %s\n", path, line);
    }
    return zh != NULL && zookeeper_close(zh) != ZOK;
}
