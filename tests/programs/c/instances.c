// Logs the failures of several cells from one line, and writes the frames to standard output.
#include <derrno/battery.h>
#include <derrno/errno.h>
#include <derrno/log.h>
#include <errno.h>
#include <stdio.h>

DERRNO_LOG_DEFINE(16);

int main(void) {
    const uint8_t cells[] = {0, 7, 255, 7};
    const struct derrno_status low = derrno_from_native(BATTERY_DOMAIN, BATTERY_CELL_LOW);
    const struct derrno_status stopped = derrno_from_native(BATTERY_DOMAIN, BATTERY_STOPPED);
    for (size_t i = 0; i < sizeof cells; i++) {
        const struct derrno_status cause = derrno_with_instance(low, cells[i]);
        if (derrno_classify(cause).bits != derrno_classify(low).bits) return 1;
        DERRNO_LOG(cause, 2400);
        DERRNO_LOG(derrno_with_instance(stopped, cause.context), cause.table_domain, cause.native);
        DERRNO_LOG(derrno_with_instance(derrno_from_errno(EIO), cells[i]));
    }

    struct derrno_frame frame;
    while (derrno_log_peek(&frame)) {
        fwrite(frame.bytes, 1, frame.size, stdout);
        derrno_log_confirm(&frame);
    }
    return 0;
}
