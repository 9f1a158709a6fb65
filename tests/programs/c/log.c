// Uses <derrno/log.h> as an application would, in both C and C++, and writes the frames to standard
// output, and their text form to standard error.
#include <stdio.h>

static unsigned uptime;
#define DERRNO_NOW_MS() uptime++
#include <derrno/errno.h>
#include <derrno/log.h>
#include <errno.h>

DERRNO_LOG_DEFINE(8);

static void drain(void) {
    struct derrno_frame frame, again;
    struct derrno_text_frame text;
    while (derrno_log_peek(&frame) && derrno_log_peek(&again)) {
        fwrite(again.bytes, 1, again.size, stdout);
        fprintf(stderr, "%s\n", derrno_log_text(&frame, &text));
        derrno_log_confirm(&frame);
        derrno_log_confirm(&again); // does not remove the next record
    }
    derrno_log_confirm(&frame); // does nothing, because the journal is empty
    fputs(derrno_log_text(&frame, &text), stderr);
}

int main(void) {
    const uint8_t build_id[] = {1, 2, 3, 4};
    int calls = 0, i;

    derrno_log_boot(DERRNO_BOOT_RESET_PIN, 7, build_id);
    derrno_log_boot(DERRNO_BOOT_PANIC, 7, NULL);
    DERRNO_LOG(derrno_from_errno(EIO + calls++), -1, 'a', sizeof build_id, true);
    DERRNO_LOG(derrno_from_connect(-ENOENT), calls++);
    derrno_log_wall_clock(4000000000u);
    derrno_log_watchdog(0x100, 3);
    drain();

    // A flood of less severe errors does not evict the fault.
    derrno_log_fault(0x200, 0x300, 4, 5);
    for (i = 0; i < 1000; i++) DERRNO_LOG(derrno_from_errno(100000 + i));
    drain();
    return calls == 2 ? 0 : 1;
}
