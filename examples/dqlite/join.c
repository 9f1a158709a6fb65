#include <derrno/dqlite.h>

#include "insert.h"

// An attempt that timed out may have been applied, and the next one then finds the role assigned.
bool join(struct client *client, int node) {
    if (client_connect(client) != CLIENT_OK) return false;
    const int rv = client_add_voter(client, node);
    const struct derrno_status code =
        derrno_from_dqlite_client(rv, client->errcode, client->errmsg);
    return rv == CLIENT_OK || derrno_kind(derrno_classify(code)) == DERRNO_KIND_ALREADY_EXISTS;
}
