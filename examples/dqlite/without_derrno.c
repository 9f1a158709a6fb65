// The same INSERT with hand-written loops, for comparison.
#include <stdio.h>
#include <time.h>
#include <unistd.h>

#include "insert.h"

enum { PAUSE_US = 50000, SQLITE_BUSY = 5, SQLITE_IOERR_NOT_LEADER = 10250 };

// Retries on every error.
enum derrno_outcome insert_naively(struct client *client, int id) {
    char sql[64];
    snprintf(sql, sizeof sql, "INSERT INTO orders VALUES (%d)", id);
    for (const time_t deadline = time(NULL) + 30; time(NULL) < deadline; usleep(PAUSE_US)) {
        if (client_connect(client) == CLIENT_OK && client_exec(client, sql) == CLIENT_OK) {
            return DERRNO_DONE;
        }
        client_close(client);
    }
    return DERRNO_FAILED;
}

// Retries only on the two codes that its author knows are safe to retry.
enum derrno_outcome insert_carefully(struct client *client, int id) {
    char sql[64];
    snprintf(sql, sizeof sql, "INSERT INTO orders VALUES (%d)", id);
    for (const time_t deadline = time(NULL) + 30; time(NULL) < deadline; usleep(PAUSE_US)) {
        if (client_connect(client) != CLIENT_OK) {
            continue;
        }
        const int rv = client_exec(client, sql);
        if (rv == CLIENT_OK) {
            return DERRNO_DONE;
        }
        client_close(client);
        if (rv != CLIENT_RECEIVED_FAILURE ||
            (client->errcode != SQLITE_BUSY && client->errcode != SQLITE_IOERR_NOT_LEADER)) {
            return DERRNO_IN_DOUBT;
        }
    }
    return DERRNO_FAILED;
}

// Retries on every error, which the key makes safe. It reads no codes, so it also retries an error
// that cannot go away, and cannot say that a write failed.
enum derrno_outcome insert_with_key_by_hand(struct client *client, int id) {
    char sql[80];
    snprintf(sql, sizeof sql, "INSERT INTO orders VALUES (%d) ON CONFLICT (id) DO NOTHING", id);
    for (const time_t deadline = time(NULL) + 30; time(NULL) < deadline; usleep(PAUSE_US)) {
        if (client_connect(client) == CLIENT_OK && client_exec(client, sql) == CLIENT_OK) {
            return DERRNO_DONE;
        }
        client_close(client);
    }
    return DERRNO_IN_DOUBT;
}
