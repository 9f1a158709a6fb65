// Fails in a different way on each boot. tests/suites/verify/firmware/crashes.rs checks the decoded
// log, and rust/src/bin/failures.rs is the same program in Rust. With WITH_FREERTOS, a task fails.
#ifdef WITH_FREERTOS
#include <derrno/port/freertos.h>
#else
#define DERRNO_NOW_MS() 0u
#include <derrno/port/cortex_m.h>
#endif

#include <derrno/errno.h>
#include <derrno/log.h>
#include <errno.h>
#include <string.h>

#include "board.h"

DERRNO_LOG_DEFINE(16);
DERRNO_FAULT_HANDLER(HardFault_Handler);
DERRNO_WATCHDOG_HANDLER(NMI_Handler);

#define FUNCTION __attribute__((noipa)) static void
// Keeps `value` alive, and prevents a tail call.
#define KEEP(value) __asm__ volatile("" : : "r"(value) : "memory")

static volatile bool yes = true;

FUNCTION recurse(void) {
    volatile uint32_t buffer[5];
    for (int i = 0; i < 5; i++) buffer[i] = 0;
#ifdef WITH_FREERTOS
    taskYIELD(); // the kernel checks the stack when it switches tasks
#endif
    if (yes) recurse();
    KEEP(buffer);
}

FUNCTION call_null(void) {
    void (*volatile callback)(void) = NULL;
    callback();
    KEEP(0);
}

FUNCTION copy_packet(void) {
    char packet[4];
    volatile size_t size = sizeof packet;
    memcpy(packet, (const void *)0x9f000000, size);
    KEEP(packet);
}

FUNCTION check_level(void) {
    DERRNO_LOG_PANIC();
    board_reset();
}

FUNCTION use_large_buffer(void) {
    volatile char buffer[1 << 16];
    buffer[0] = 0;
    KEEP(buffer);
}

FUNCTION hang(void) {
    board_feed_watchdog(1);
    while (yes) {}
}

FUNCTION cut_power(void) { board_power_off(0); }

static void (*const failures[])(void) = {call_null, copy_packet, check_level, use_large_buffer,
                                         recurse,   hang,        cut_power};

FUNCTION level_1(void) {
    // These words point into the code but follow no call, so they must not fill the backtrace.
    static const uint32_t zeros[8] = {0};
    uintptr_t decoys[28];
    for (unsigned i = 0; i < 28; i++) decoys[i] = (uintptr_t)zeros + 4 + i;
    KEEP(decoys);
    failures[board_resets()]();
    KEEP(decoys);
}

#define CALLER(caller, callee) \
    FUNCTION caller(void) { \
        callee(); \
        KEEP(0); \
    }
CALLER(level_2, level_1)
CALLER(level_3, level_2)
CALLER(level_4, level_3)
CALLER(level_5, level_4)

#ifdef WITH_FREERTOS
DERRNO_STACK_OVERFLOW_HANDLER(vApplicationStackOverflowHook);

static void task(void *unused) {
    (void)unused;
    level_5();
}
#endif

int main(void) {
    struct derrno_frame frame;
    const uint32_t resets = board_resets();
    derrno_log_boot(resets == 0                    ? DERRNO_BOOT_RESET_POWER_ON
                    : failures[resets - 1] == hang ? DERRNO_BOOT_RESET_WATCHDOG
                                                   : DERRNO_BOOT_RESET_SOFTWARE,
                    7, board_build_id);
    while (derrno_log_peek(&frame) && board_send(frame.bytes, frame.size))
        derrno_log_confirm(&frame);
    DERRNO_LOG(derrno_from_errno(EIO)); // must survive the crash
#ifdef WITH_FREERTOS
    KEEP(pvPortMalloc(256)); // the overflow overwrites this before the kernel notices it
    xTaskCreate(task, "task", 256, NULL, 1, NULL);
    vTaskStartScheduler();
#else
    level_5();
#endif
    return 1;
}
