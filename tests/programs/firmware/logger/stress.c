// Three FreeRTOS tasks and an interrupt handler log 100,000 events, while a fourth task sends
// frames on the serial port.
#include <derrno/port/freertos.h>

#include <derrno/errno.h>
#include <derrno/log.h>

#include "board.h"

DERRNO_LOG_DEFINE(16);
DERRNO_STACK_OVERFLOW_HANDLER(vApplicationStackOverflowHook);

enum { SOURCES = 4, EVENTS = 25000 };
static volatile uint32_t logged[SOURCES];

// The host checks the relationship between the code and the arguments, which a torn record would
// break.
static void log_next(uint32_t source) {
    const uint32_t n = logged[source], native = 1 + 8 * source + n / 3 % 8;
    DERRNO_LOG(derrno_from_native(DERRNO_DOMAIN_ERRNO, native), source, n, ~n, native);
    logged[source] = n + 1;
}

void TIMER0_Handler(void) {
    board_clear_timer();
    if (logged[0] < EVENTS) log_next(0);
}

static void producer(void *argument) {
    const uint32_t source = (uint32_t)argument;
    while (logged[source] < EVENTS) log_next(source);
    for (;;) vTaskDelay(portMAX_DELAY);
}

static void sender(void *unused) {
    (void)unused;
    for (;;) {
        const bool finished = logged[0] + logged[1] + logged[2] + logged[3] == SOURCES * EVENTS;
        struct derrno_frame frame;
        while (derrno_log_peek(&frame) && board_send(frame.bytes, frame.size))
            derrno_log_confirm(&frame);
        if (finished) board_power_off(0);
    }
}

int main(void) {
    board_start_timer(7919, TIMER_PRIORITY);
    for (uint32_t source = 1; source < SOURCES; source++)
        xTaskCreate(producer, "producer", 256, (void *)source, 1, NULL);
    xTaskCreate(sender, "sender", 256, NULL, 1, NULL);
    vTaskStartScheduler();
    return 1;
}
