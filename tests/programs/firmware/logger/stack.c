// Measures how much of its caller's stack the logger takes, and logs the results as the arguments
// of the last record. rust/src/bin/stack.rs does the same in Rust.
#define DERRNO_NOW_MS() 0u
#include <derrno/port/cortex_m.h>

#include <derrno/errno.h>

#include "board.h"

DERRNO_LOG_DEFINE(16);

enum { PAINT = 0x5a5a5a5a, PAINTED_WORDS = 512 };

extern uint32_t derrno_crash_stack_[];

static volatile int error = 5;

static void log_error(void) { DERRNO_LOG(derrno_from_errno(error), 1, 2, 3, 4); }
static void log_panic(void) { DERRNO_LOG_PANIC_WITH_MESSAGE("a message", 64); }

// Returns how many bytes below `top` `work` uses. If `top` is NULL, it is the stack pointer.
__attribute__((noipa)) static uint32_t measure(void (*work)(void), volatile uint32_t *top,
                                               int words) {
    if (!top) __asm__ volatile("mov %0, sp" : "=r"(top));
    for (int i = 1; i <= words; i++) top[-i] = PAINT;
    work();
    while (words != 0 && top[-words] == PAINT) words--;
    return 4 * words;
}

int main(void) {
    const int crash_words = DERRNO_CRASH_STACK / 4;
    struct derrno_frame frame;
    uint32_t errors = 0;
    // The first call also initializes the journal, and the second is merged.
    for (int i = 0; i < 2; i++) {
        const uint32_t used = measure(log_error, NULL, PAINTED_WORDS);
        if (used > errors) errors = used;
    }
    const uint32_t unused =
        DERRNO_CRASH_STACK - measure(log_panic, derrno_crash_stack_ + crash_words, crash_words);
    const uint32_t panics = measure(log_panic, NULL, PAINTED_WORDS);
    uint32_t is_masked;
    __asm__ volatile("mrs %0, primask" : "=r"(is_masked));
    DERRNO_LOG(derrno_from_errno(error), errors, panics, unused);
    while (derrno_log_peek(&frame) && board_send(frame.bytes, frame.size))
        derrno_log_confirm(&frame);
    return is_masked;
}
