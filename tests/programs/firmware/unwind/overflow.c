// A shell that calls its commands through pointers. shadow.py gives it too little stack, so that a
// buffer overflows while it still holds the frames of finished commands.
#define DERRNO_NOW_MS() 0u
#include <derrno/port/cortex_m.h>

#include <stdio.h>

#include "board.h"

DERRNO_LOG_DEFINE(16);
DERRNO_FAULT_HANDLER(HardFault_Handler);

#define FUNCTION __attribute__((noipa)) static void
// Keeps `value` alive, and prevents a tail call.
#define KEEP(value) __asm__ volatile("" : : "r"(value) : "memory")

FUNCTION print(int value) {
    char line[32];
    KEEP(snprintf(line, sizeof line, "%d", value));
}

FUNCTION status(void) {
    print(3300);
    KEEP(0);
}

FUNCTION upload(void) {
    char buffer[600];
    KEEP(buffer);
    print(sizeof buffer);
    KEEP(buffer);
}

static void (*const volatile commands[])(void) = {status, upload};

FUNCTION shell(unsigned command) {
    commands[command]();
    KEEP(0);
}

int main(void) {
    derrno_log_boot(DERRNO_BOOT_RESET_POWER_ON, 1, board_build_id);
    for (unsigned i = 0;; i++) shell(i % 2);
}
