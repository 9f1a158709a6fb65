// Fails a different assertion in each boot, and sends nothing until the first four have failed.
// tests/suites/verify/firmware/assertions.rs checks the decoded log.
#define DERRNO_NOW_MS() 0u
#include <derrno/port/cortex_m.h>

#include <assert.h>
#include <derrno/log.h>

#include "board.h"

DERRNO_LOG_DEFINE(24);
DERRNO_ASSERT_HANDLER(__assert_func, 32);

#define FUNCTION __attribute__((noipa)) static void

static volatile uint32_t boot;

FUNCTION read_sensor(void) {
    assert(boot != 1 && boot != 4);
    assert(boot != 2);
}

FUNCTION start_radio(void) { assert(boot != 3 && "a message that is too long"); }

// Vendors' libraries report every error through one function.
__attribute__((noreturn)) FUNCTION error_handler(void) {
    DERRNO_LOG_PANIC_WITH_MESSAGE("the HAL failed", 16);
    board_reset();
}

FUNCTION mount_disk(void) {
    if (boot == 5) error_handler();
}

FUNCTION open_valve(void) {
    if (boot == 6) error_handler();
}

int main(void) {
    struct derrno_frame frame;
    boot = board_resets() + 1;
    derrno_log_boot(DERRNO_BOOT_RESET_POWER_ON, 7, board_build_id);
    read_sensor();
    start_radio();
    while (derrno_log_peek(&frame) && board_send(frame.bytes, frame.size))
        derrno_log_confirm(&frame);
    mount_disk();
    open_valve();
    return 0;
}
