// Ways to insert one row. Each has a 30-second timeout and returns the outcome that it would
// report.
#ifndef INSERT_H
#define INSERT_H

#include <derrno/retry.h>

#include "client.h"

// insert.c. Set `resent` if an earlier call with this ID ended in doubt.
extern const char SCHEMA[];
enum derrno_outcome insert(struct client *client, int id, bool resent);
enum derrno_outcome insert_and_count(struct client *client, int id, bool resent); // a transaction

// without_key.c
enum derrno_outcome insert_without_key(struct client *client, int id);

// without_derrno.c
enum derrno_outcome insert_naively(struct client *client, int id);
enum derrno_outcome insert_carefully(struct client *client, int id);

#endif
