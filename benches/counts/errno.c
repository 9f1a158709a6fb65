// Classifies errno values, as numbered by newlib, in code for a Cortex-M3. It runs without a C
// library in QEMU's user mode, whose trace shows the instructions between the calls from _start().
#include <derrno/errno.h>

// The functions are never inlined or specialized for their arguments.
#define MEASURED __attribute__((noipa)) static derrno_verdict

MEASURED measured_inline(int error) { return derrno_errno_classify(error); }
MEASURED measured_call(int error) { return derrno_classify(derrno_from_errno(error)); }

// Makes Linux's exit system call.
__attribute__((naked)) static void leave(__attribute__((unused)) int status) {
    __asm__("movs r7, #1; svc 0");
}

void _start(void) {
    int wrong = derrno_kind(derrno_errno_classify(ETIMEDOUT)) != DERRNO_KIND_TIMEOUT;
    for (int error = -200; error <= 200; error++) {
        wrong |= measured_inline(error).bits != measured_call(error).bits;
    }
    leave(wrong);
}
