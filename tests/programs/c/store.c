// Exports <derrno/store.h> from a shared library for tests/suites/default/store, which logs to this
// journal and provides the flash.
#define DERRNO_NO_PORT_
#include <derrno/store.h>
#include <string.h>

uint32_t derrno_journal[DERRNO_JOURNAL_WORDS_(SLOTS)];
const size_t derrno_log_slots_ = SLOTS;
uint32_t derrno_log_lock_(void) { return 0; }
void derrno_log_unlock_(uint32_t state) { (void)state; }

static struct derrno_flash flash;
static struct derrno_store store;

int store_open(const struct derrno_flash *driver) {
    flash = *driver;
    memset(&store, 0xa5, sizeof store);
    return derrno_store_open(&store, &flash);
}

int store_save(void) { return derrno_store_save(&store); }

// Returns the size of the frame, or an error.
int store_peek(uint8_t *bytes) {
    struct derrno_frame frame;
    const int rc = derrno_store_peek(&store, &frame);
    memcpy(bytes, frame.bytes, frame.size);
    return rc == 1 ? (int)frame.size : rc;
}

int store_confirm(uint32_t sequence) {
    const struct derrno_frame frame = {.size = 1, .sequence_ = sequence};
    return derrno_store_confirm(&store, &frame);
}
