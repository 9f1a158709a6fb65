// Exports <derrno/store.h> from a shared library for tests/suites/default/store, which logs to this
// journal and provides the flash.
#define DERRNO_NO_PORT_
#include <derrno/store.h>
#include <setjmp.h>
#include <string.h>

uint32_t derrno_journal[DERRNO_JOURNAL_WORDS_(SLOTS)];
const size_t derrno_log_slots_ = SLOTS;
uint32_t derrno_log_lock_(void) { return 0; }
void derrno_log_unlock_(uint32_t state) { (void)state; }

static uint32_t (*now)(void);

void derrno_log_at_(struct derrno_status code, const uint32_t *args, uint32_t site) {
    const struct derrno_event_ event = {code, DERRNO_SEVERITY_ERROR, site, now(), 0, 0, args};
    derrno_journal_log(derrno_journal, SLOTS, &event);
}

static struct derrno_flash driver, flash;
static struct derrno_store store;

// A read that returns this number never returns to the store. The exported function does instead.
enum { FAULT = -100 };
static jmp_buf reset;

static int read_or_reset(void *context, uint32_t offset, void *bytes, size_t size) {
    const int rc = driver.read(context, offset, bytes, size);
    if (rc == FAULT) longjmp(reset, 1);
    return rc;
}

int store_open(const struct derrno_flash *chip, uint32_t (*clock)(void)) {
    now = clock;
    flash = driver = *chip;
    flash.read = read_or_reset;
    memset(&store, 0xa5, sizeof store);
    if (setjmp(reset) != 0) return FAULT;
    return derrno_store_open(&store, &flash);
}

int store_save(void) {
    if (setjmp(reset) != 0) return FAULT;
    return derrno_store_save(&store);
}

// Returns the size of the frame, or FAULT.
int store_peek(uint8_t *bytes) {
    struct derrno_frame frame;
    if (setjmp(reset) != 0) return FAULT;
    const bool found = derrno_store_peek(&store, &frame);
    memcpy(bytes, frame.bytes, frame.size);
    return found ? (int)frame.size : 0;
}

int store_confirm(uint32_t sequence) {
    const struct derrno_frame frame = {.size = 1, .sequence_ = sequence};
    if (setjmp(reset) != 0) return FAULT;
    return derrno_store_confirm(&store, &frame);
}
