// Stores derrno's frames in LittleFS, so that they survive a power loss. Copy store.h and store.c
// into your firmware.
//
// Call these functions from one task. Each returns 0 or a negative LittleFS error, and may be
// called again after an error.
#ifndef STORE_H
#define STORE_H

#include <lfs.h>
#include <stdbool.h>
#include <stddef.h>

// The size of each file. Set LittleFS's cache_size to this value, so that LittleFS stores the files
// inline in their directory instead of erasing a block for every record.
#define STORE_FILE_SIZE 256

// Opens the `errors` directory on a mounted file system, and resumes the journal's sequence
// numbering. This call must succeed before any of the other functions is called.
int store_open(lfs_t *lfs);

// Moves records from the journal to flash. A record leaves the journal only after LittleFS has
// committed it. Nothing is ever overwritten: the last quarter of the store is reserved for fatal
// records, and records that do not fit stay in the journal.
int store_save(void);

// Passes the stored frames to `send`, oldest first, and deletes them once `send` has returned true.
// Stops when `send` returns false. If power fails between sending and deleting, those frames are
// sent again.
int store_upload(bool (*send)(const void *bytes, size_t size));

#endif
