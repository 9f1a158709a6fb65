// The C part of the logger benchmark. It uses the same event and the same measurement method as
// ../rust/src/bin/log_cost.rs.
#include <derrno/port/cortex_m.h>

#include <derrno/log.h>
#include <derrno/zookeeper.h>
#include <string.h>

#include "board.h"

DERRNO_LOG_DEFINE(16);
DERRNO_TICK_HANDLER(SysTick_Handler, 1000);

static volatile int32_t native;
static volatile uint32_t argument = 1000;
static struct derrno_frame frame;
static struct derrno_record_ record = {
    .status = {DERRNO_DOMAIN_ZOOKEEPER, 0, 0, -101}, .time = 100000, .count = 1, .args = {1, 1000}};

__attribute__((noipa)) void bench_start(void) {}
__attribute__((noipa)) void bench_stop(void) {}

__attribute__((noipa)) static void measure(const char *name, void (*work)(void)) {
    const int32_t out =
        board_semihost(1, (const uint32_t[]){(uint32_t)":tt", 4, 3}); // SYS_OPEN of standard output
    board_semihost(5, (const uint32_t[]){out, (uint32_t)name, strlen(name)}); // SYS_WRITE
    bench_start();
    work();
    bench_stop();
}

static void nothing(void) {}
static void encode(void) { derrno_log_encode(&frame, &record); }
__attribute__((noipa)) static void log_event(void) {
    DERRNO_LOG(derrno_from_native(DERRNO_DOMAIN_ZOOKEEPER, native), argument);
}
static void log_fatal(void) {
    DERRNO_LOG(derrno_from_native(DERRNO_DOMAIN_BOOT, DERRNO_BOOT_PANIC), argument);
}
static void peek(void) { derrno_log_peek(&frame); }
static void confirm(void) { derrno_log_confirm(&frame); }
static void recover(void) {
    const uint32_t state = DERRNO_LOCK();
    derrno_journal_recover(derrno_journal, 16);
    DERRNO_UNLOCK(state);
}

int main(void) {
    derrno_tick_handler_ms_ = 100000;
    measure("nothing\n", nothing);
    measure("frame\n", encode);
    record.site = 0x4321;
    record.sequence = 1000;
    record.boot = 3;
    record.version = 7;
    record.image = 0xfeedc0de;
    measure("frame from a journal\n", encode);

    measure("recover\n", recover);
    for (native = -1000; native > -1016; native--) log_event();
    for (native = -1016; native > -1032; native--) measure("log new\n", log_event);
    for (native = -1016; native > -1032; native--) measure("log repeat\n", log_event);
    measure("recover\n", recover);
    for (int i = 0; i < 16; i++) {
        measure("peek\n", peek);
        measure("confirm\n", confirm);
    }
    for (native = -1000; native > -1017; native--) log_event();
    measure("log fatal\n", log_fatal);
    return 0;
}
