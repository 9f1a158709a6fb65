// Ways to insert one row. Each returns the outcome that it would report, by default within 30
// seconds.
#ifndef INSERT_H
#define INSERT_H

#include <derrno/retry.h>

#include "client.h"

// insert.c. Set `resumed` if an earlier call with this ID ended in doubt.
extern const char SCHEMA[];
enum derrno_outcome insert(struct client *client, int id, bool resumed);
enum derrno_outcome insert_and_count(struct client *client, int id, bool resumed);

// without_key.c
enum derrno_outcome exec_without_key(struct client *client, const char *sql, int32_t timeout_ms);
enum derrno_outcome insert_without_key(struct client *client, int id);

// without_derrno.c
enum derrno_outcome insert_naively(struct client *client, int id);
enum derrno_outcome insert_carefully(struct client *client, int id);
enum derrno_outcome insert_with_key_by_hand(struct client *client, int id);

// join.c. Makes one attempt to add a voter to the cluster, and returns whether it is one now.
bool join(struct client *client, int node);

#endif
