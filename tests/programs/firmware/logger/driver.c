// Two callers of one driver fault, the second of them twice, and then another calls abort().
// Nothing is sent until the end. tests/suites/verify/firmware/stacks.rs checks the decoded log, and
// rust/src/bin/driver.rs has the same faults in Rust.
#define DERRNO_NOW_MS() 0u
#include <derrno/port/cortex_m.h>

#include <stdlib.h>

#include "board.h"

DERRNO_LOG_DEFINE(16);
DERRNO_FAULT_HANDLER(HardFault_Handler);

// The empty assembly prevents a tail call.
#define CALLER(caller, call) \
    __attribute__((noipa)) static void caller(void) { \
        call; \
        __asm__ volatile("" : : : "memory"); \
    }
CALLER(chip_select, (void)0)
CALLER(spi_write, (chip_select(), (void)*(const volatile char *)0x9f000000))
CALLER(save_settings, spi_write())
CALLER(draw, spi_write())
CALLER(parse_reply, abort())

__attribute__((noipa)) int main(void) {
    struct derrno_frame frame;
    derrno_log_boot(DERRNO_BOOT_RESET_POWER_ON, 7, board_build_id);
    if (board_resets() < 1) save_settings();
    if (board_resets() < 3) draw();
    if (board_resets() < 4) parse_reply();
    while (derrno_log_peek(&frame) && board_send(frame.bytes, frame.size))
        derrno_log_confirm(&frame);
    return 0;
}
