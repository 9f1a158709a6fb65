// The mps2-an385 board. It also provides lwIP's sys_now().
#ifndef BOARD_H
#define BOARD_H

#include <stdint.h>

// Starts the clock and the network.
void board_start(void);

// Runs the network stack and its callbacks for `ms` milliseconds.
void board_run(uint32_t ms);

#endif
