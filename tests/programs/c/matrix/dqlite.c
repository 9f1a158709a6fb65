// The demo's client, which has the return values of dqlite's own.
#include "../../../../examples/dqlite/insert.h"
#include "client.h"

static struct client client = {.database = name, .fd = -1};

static bool open_client(void) {
    int *ports = client.ports;
    client.timeout_ms = timeout_ms;
    return sscanf(addresses, "%*[^:]:%d%*[^:]:%d%*[^:]:%d", ports, ports + 1, ports + 2) == NODES &&
           client_connect(&client) == CLIENT_OK;
}

static void close_client(void) { client_close(&client); }

static enum derrno_outcome perform(const char *write, const char *key) {
    if (is(write, "recipe")) return insert(&client, atoi(key), resumed);
    if (is(write, "transaction")) return insert_and_count(&client, atoi(key), resumed);
    char sql[80];
    snprintf(sql, sizeof sql, "INSERT INTO log VALUES (%s)", key);
    return exec_without_key(&client, sql, loop_timeout_ms);
}
