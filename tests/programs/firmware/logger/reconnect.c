// A test harness for the reconnect loop in docs/FIRMWARE.md.
#include <reconnect.c>

#include "board.h"

DERRNO_LOG_DEFINE(4);
DERRNO_STACK_OVERFLOW_HANDLER(vApplicationStackOverflowHook);

int mqtt_connect(void) {
    static const int connacks[] = {3, 3, 5, 0}; // server unavailable, not authorized, accepted
    static unsigned attempts;
    return connacks[attempts++];
}

static void task(void *unused) {
    struct derrno_frame frame;
    (void)unused;
    const bool connected = reconnect();
    while (derrno_log_peek(&frame) && board_send(frame.bytes, frame.size))
        derrno_log_confirm(&frame);
    board_power_off(!connected);
}

int main(void) {
    xTaskCreate(task, "task", 512, NULL, 1, NULL);
    vTaskStartScheduler();
    return 1;
}
