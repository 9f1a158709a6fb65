// Compares the FreeRTOS port's clock with a hardware timer. The tick count overflows shortly after
// startup. A failed check sends a panic record with its line number.
#include <derrno/port/freertos.h>

#include <derrno/errno.h>
#include <derrno/log.h>
#include <derrno/retry.h>
#include <errno.h>

#include "board.h"

DERRNO_LOG_DEFINE(1);
DERRNO_STACK_OVERFLOW_HANDLER(vApplicationStackOverflowHook);

#define TIMER1(offset) (*(volatile uint32_t *)(0x40001000u + (offset)))
#define TICK_MS ((999 + configTICK_RATE_HZ) / configTICK_RATE_HZ)

static uint32_t real_ms(void) { return ~TIMER1(0x04) / (BOARD_CLOCK_HZ / 1000); }

static void task(void *unused) {
    (void)unused;
    TIMER1(0x08) = UINT32_MAX;
    TIMER1(0x00) = 1;
    const TickType_t first_tick = xTaskGetTickCount();
    const uint32_t start = DERRNO_NOW_MS();

    for (uint32_t ms = 1; ms < 40; ms++) {
        vTaskDelay(1); // start on a tick boundary
        const uint32_t before = real_ms();
        DERRNO_SLEEP_MS(ms);
        const uint32_t slept = real_ms() - before;
        configASSERT(slept + 1 >= ms && slept <= ms + TICK_MS);
        configASSERT(DERRNO_NOW_MS() - start - real_ms() + 2 <= 4);
    }
    configASSERT(xTaskGetTickCount() < first_tick);

    // No sleep is shorter than a tick.
    const TickType_t tick = xTaskGetTickCount();
    DERRNO_SLEEP_MS(1);
    configASSERT(xTaskGetTickCount() != tick);

    // A request with a 2 s deadline runs for about 2 s and makes several attempts.
    struct derrno_retry retry;
    const uint32_t before = real_ms();
    DERRNO_RETRY(&retry, .timeout_ms = 2000, .operation = DERRNO_OP_READ) {
        derrno_retry_report(&retry, derrno_from_errno(-ETIMEDOUT));
    }
    configASSERT(real_ms() - before >= 1500 && real_ms() - before <= 2001 + TICK_MS);
    configASSERT(derrno_retry_attempts(&retry) >= 4 && derrno_retry_attempts(&retry) <= 100);
    board_power_off(0);
}

int main(void) {
    struct derrno_frame frame;
    if (board_resets() != 0) return derrno_log_peek(&frame) && !board_send(frame.bytes, frame.size);
    xTaskCreate(task, "task", 512, NULL, 1, NULL);
    vTaskStartScheduler();
    return 1;
}
