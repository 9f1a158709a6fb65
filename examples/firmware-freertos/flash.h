#ifndef FLASH_H
#define FLASH_H

#include <derrno/store.h>

// The part of the board's flash that is reserved for the log.
extern const struct derrno_flash board_flash;

#endif
