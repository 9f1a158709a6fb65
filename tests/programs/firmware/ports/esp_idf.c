// Uses everything in the ESP-IDF port.
#include <derrno/port/esp_idf.h>

DERRNO_LOG_DEFINE(16);
DERRNO_WATCHDOG_HANDLER(esp_task_wdt_isr_user_handler);

void start(void) {
    const uint32_t delay = DERRNO_RANDOM();
    derrno_log_boot(derrno_reset_reason(), 7, NULL);
    DERRNO_SLEEP_MS(delay);
}
