#ifndef FLASH_H
#define FLASH_H

#include <lfs.h>

// Mounts LittleFS on the board's flash, which is formatted on first use. Returns 0 or a negative
// LittleFS error.
int flash_mount(lfs_t *lfs);

#endif
