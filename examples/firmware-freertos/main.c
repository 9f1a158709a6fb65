// A FreeRTOS device in which two tasks and an interrupt log errors, and a third task saves them to
// flash. The device fails an assertion, faults, hangs, and finally loses power. Once power is
// restored, the device uploads its log.
#include <derrno/port/freertos.h>

#include <derrno/errno.h>
#include <derrno/log.h>
#include <derrno/retry.h>
#include <derrno/store.h>
#include <errno.h>
#include <string.h>

#include "board.h"
#include "flash.h"

enum { VERSION = 7, SENSOR_ADDRESS = 0x48 };

DERRNO_LOG_DEFINE(16);
DERRNO_FAULT_HANDLER(HardFault_Handler);
DERRNO_WATCHDOG_HANDLER(NMI_Handler);
DERRNO_STACK_OVERFLOW_HANDLER(vApplicationStackOverflowHook);

// Stub drivers that return a negative errno value. The network is reachable only if the command
// line is "online".
static int read_sensor(int address) { return address == SENSOR_ADDRESS ? -ETIMEDOUT : 0; }

static int connect_to_server(void) {
    char line[8];
    uint32_t buffer[] = {(uint32_t)line, sizeof line};
    return board_semihost(0x15, buffer) == 0 && strcmp(line, "online") == 0
               ? 0
               : -ENETUNREACH; // SYS_GET_CMDLINE
}

static volatile bool connected;

void TIMER0_Handler(void) {
    board_clear_timer();
    DERRNO_LOG(derrno_from_errno(ENOBUFS));
}

// Each boot ends differently. A function of its own gives the backtraces a caller to show.
__attribute__((noinline)) static void fail(void) {
    configASSERT(board_resets() != 0);
    if (board_resets() == 1) *(volatile uint32_t *)0xf0000000 = 1;
    while (board_resets() == 2) {}
}

static void sensor_task(void *unused) {
    (void)unused;
    for (int sample = 0; sample < 6 || connected; sample++) {
        board_feed_watchdog(1000);
        const int rc = read_sensor(SENSOR_ADDRESS);
        if (rc < 0) DERRNO_LOG(derrno_from_errno(rc), SENSOR_ADDRESS);
        vTaskDelay(pdMS_TO_TICKS(100));
    }

    fail();
    board_power_off(0);
}

static void network_task(void *unused) {
    (void)unused;
    struct derrno_retry retry;
    DERRNO_RETRY(&retry, .timeout_ms = DERRNO_FOREVER, .operation = DERRNO_OP_IDEMPOTENT) {
        const int rc = connect_to_server();
        const struct derrno_status code = rc < 0 ? derrno_from_errno(rc) : derrno_ok();
        if (rc < 0) DERRNO_LOG(code);
        derrno_retry_report(&retry, code);
    }
    connected = derrno_retry_outcome(&retry) == DERRNO_DONE;
    for (;;) vTaskDelay(portMAX_DELAY);
}

static void storage_task(void *unused) {
    (void)unused;
    struct derrno_store store;
    struct derrno_frame frame;
    int rc = derrno_store_open(&store, &board_flash);
    configASSERT(rc == 0);
    for (;;) {
        // Repeated events are merged while they are in the journal, so saving less often reduces
        // flash wear.
        vTaskDelay(pdMS_TO_TICKS(550));
        rc = derrno_store_save(&store); // if this fails, the records are sent from RAM

        // board_send() returns only after the last byte has left the UART.
        while (connected && derrno_store_peek(&store, &frame) &&
               board_send(frame.bytes, frame.size))
            derrno_store_confirm(&store, &frame);
        if (connected) board_power_off(rc); // the end of the example
    }
}

int main(void) {
    derrno_log_boot(board_resets() == 0 ? DERRNO_BOOT_RESET_POWER_ON : DERRNO_BOOT_RESET_SOFTWARE,
                    VERSION, board_build_id);
    board_start_timer(40, 0);
    xTaskCreate(sensor_task, "sensor", 256, NULL, 3, NULL);
    xTaskCreate(network_task, "network", 256, NULL, 2, NULL);
    xTaskCreate(storage_task, "storage", 1024, NULL, 1, NULL);
    vTaskStartScheduler();
    return 1;
}
