// SPDX-License-Identifier: Apache-2.0 OR MIT
//
// The port for ESP-IDF 5.3 and later. Include it before any other derrno header. It uses the
// esp_timer component.
//
// The lock is a critical section that covers both cores. Tasks and interrupt handlers may log,
// except for handlers registered with ESP_INTR_FLAG_IRAM: those handlers run while the flash cache
// is disabled, and the logger is in flash.
//
// This port logs no crashes. Use ESP-IDF's core dump for those.
#ifndef DERRNO_PORT_ESP_IDF_H
#define DERRNO_PORT_ESP_IDF_H

#include <derrno.h>
#include <esp_random.h>
#include <esp_timer.h>
#include <freertos/FreeRTOS.h>
#include <freertos/task.h>

#ifndef DERRNO_LOCK
// This is a weak symbol, so that all source files share one lock.
__attribute__((weak)) portMUX_TYPE derrno_esp_mux_ = portMUX_INITIALIZER_UNLOCKED;

static inline uint32_t derrno_esp_lock_(void) {
    portENTER_CRITICAL_SAFE(&derrno_esp_mux_);
    return 0;
}

static inline void derrno_esp_unlock_(uint32_t state) {
    (void)state;
    portEXIT_CRITICAL_SAFE(&derrno_esp_mux_);
}

#define DERRNO_LOCK() derrno_esp_lock_()
#define DERRNO_UNLOCK(state) derrno_esp_unlock_(state)
#endif

#ifndef DERRNO_NOW_MS
#define DERRNO_NOW_MS() DERRNO_CAST(uint32_t, esp_timer_get_time() / 1000)
#endif

#ifndef DERRNO_SLEEP_MS
// Unlike pdMS_TO_TICKS(), this rounds up. Otherwise, at the default 100 Hz, a delay of 1 to 9 ms
// would not sleep at all.
#define DERRNO_SLEEP_MS(ms) \
    vTaskDelay( \
        DERRNO_CAST(TickType_t, (DERRNO_CAST(uint64_t, ms) * configTICK_RATE_HZ + 999u) / 1000u))
#endif

#ifndef DERRNO_RANDOM
#define DERRNO_RANDOM() esp_random()
#endif

#if __has_include(<derrno/log.h>)
#include <derrno/log.h>
#include <esp_system.h>
#include <esp_task_wdt.h>

// Returns the reason for the last reset, for derrno_log_boot(). A reset after a panic counts as a
// software reset.
static inline int32_t derrno_reset_reason(void) {
    const esp_reset_reason_t reason = esp_reset_reason();
    if (reason == ESP_RST_PANIC || reason == ESP_RST_SW) return DERRNO_BOOT_RESET_SOFTWARE;
    if (reason == ESP_RST_INT_WDT || reason == ESP_RST_TASK_WDT || reason == ESP_RST_WDT)
        return DERRNO_BOOT_RESET_WATCHDOG;
    if (reason == ESP_RST_POWERON) return DERRNO_BOOT_RESET_POWER_ON;
    if (reason == ESP_RST_BROWNOUT) return DERRNO_BOOT_RESET_BROWNOUT;
    if (reason == ESP_RST_DEEPSLEEP) return DERRNO_BOOT_RESET_WAKE;
    return reason == ESP_RST_EXT ? DERRNO_BOOT_RESET_PIN : DERRNO_BOOT_RESET_UNKNOWN;
}

// Defines the task watchdog's hook, which logs each timeout. `name` must be
// esp_task_wdt_isr_user_handler.
#define DERRNO_WATCHDOG_HANDLER(name) \
    void name(void) { derrno_log_watchdog(0, 0); } \
    struct derrno_semicolon_
#endif

#endif
