// Uses everything in the Zephyr port.
#include <derrno/port/zephyr.h>

DERRNO_LOG_DEFINE(16);
DERRNO_FAULT_HANDLER(k_sys_fatal_error_handler);

void start(void) {
    const uint32_t delay = DERRNO_RANDOM();
    derrno_log_boot(derrno_reset_reason(), 7, derrno_build_id);
    DERRNO_SLEEP_MS(delay);
}
