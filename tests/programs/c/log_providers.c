// Runs the same operations on two journals, one using ffi/vendor/log.c and the other using the Rust
// functions in ffi/src/log.rs. Aborts if their memory contents or frames ever differ.
//
// Some operations on the C journal are interrupted by a simulated reset during a memory write.
// Until a word is deliberately corrupted, every event must still be either received or reported as
// dropped.
//
// The fuzz target `log_c` compiles this file with FUZZING defined, and calls compare_loggers()
// itself.
#include <setjmp.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define DERRNO_NO_PORT_
#include <derrno/log.h>

static jmp_buf reset;
static unsigned stores_until_reset; // 0 disables the reset

static volatile uint32_t *last_word;
static uint32_t last_old_value;

static volatile uint32_t *before_store(volatile uint32_t *word) {
    if (stores_until_reset != 0 && --stores_until_reset == 0) longjmp(reset, 1);
    last_word = word;
    last_old_value = *word;
    return word;
}

#define LOG_STORE(word, value) (*before_store(&(word)) = (value))
#define c_derrno_journal_recover c_recover
#define c_derrno_journal_log c_log
#define c_derrno_journal_crash c_crash
#define c_derrno_journal_draft c_draft
#define c_derrno_journal_complete c_complete
#define c_derrno_journal_message c_message
#define c_derrno_journal_date c_date
#define c_derrno_journal_peek c_peek
#define c_derrno_journal_confirm c_confirm
#define c_derrno_journal_continue c_continue
#define c_derrno_log_encode c_encode
#pragma push_macro("DERRNO_INTERNAL_")
#undef DERRNO_INTERNAL_
#define DERRNO_INTERNAL_(name) c_##name
#include "../../../ffi/vendor/log.c"
#pragma pop_macro("DERRNO_INTERNAL_")

#define CHECK(condition) \
    ((condition) ? (void)0 : (fprintf(stderr, "line %d: %s\n", __LINE__, #condition), abort()))

static const uint8_t *input, *input_end;
static uint32_t *in_c, *in_rust;
static size_t slots, bytes;
static struct events {
    uint32_t completed, begun; // number of logging calls
    uint32_t confirmed; // events accounted for by confirmed frames
    bool corrupted;
} events;
static unsigned long operations, resets, frames;
static enum { OTHER, CRASH, DATE, MESSAGE } kind; // of the current operation
static uint32_t last_crash;

static uint8_t next_byte(void) { return input < input_end ? *input++ : 0; }

// Usually returns a small number, so that events repeat. Otherwise returns a number of any bit
// length.
static uint32_t next_number(void) {
    const uint8_t choice = next_byte();
    uint32_t number = 0;
    if (choice < 208) return choice % 2;
    if (choice < 216) return UINT32_MAX - choice % 2;
    for (int i = 0; i < 4; i++) number = number << 8 | next_byte();
    return number >> choice % 32;
}

static void log_event(void) {
    uint32_t args[5] = {1u + next_byte() % 31}, backtrace[64];
    for (int i = 1; args[0] >> i != 0; i++) args[i] = next_number();
    struct derrno_event_ event = {.args = args};
    event.status.table_domain = (uint8_t)(DERRNO_DOMAIN_BOOT + next_number());
    const uint32_t details = next_number();
    event.status.context = (uint8_t)details;
    event.status.facts = (uint16_t)(details >> 8);
    event.status.native = (int32_t)next_number();
    event.severity = next_byte() % 4;
    event.site = next_number();
    event.time = next_number();
    event.version = next_byte() < 16 ? next_number() : 7;
    event.image = next_byte() < 16 ? next_number() : 8;
    events.begun++;
    if (event.severity == DERRNO_SEVERITY_INFO && next_byte() < 64) {
        kind = DATE;
        event.status = derrno_from_native(DERRNO_DOMAIN_BOOT, DERRNO_BOOT_WALL_CLOCK);
        event.site = 0;
        c_date(in_c, slots, &event);
        derrno_journal_date(in_rust, slots, &event);
    } else if (event.severity == DERRNO_SEVERITY_FATAL && next_byte() < 128) {
        const uint8_t choice = next_byte();
        const size_t length = choice < 192 ? choice % (DERRNO_MAX_BACKTRACE + 1) : choice % 64;
        size_t pieces = (length + 3) / LOG_STACK_PIECE;
        if (pieces > LOG_MAX_STACK_PIECES) pieces = LOG_MAX_STACK_PIECES;
        kind = pieces == 0 ? CRASH : MESSAGE;
        for (size_t i = 0; i < length; i++) backtrace[i] = next_number();
        events.begun += (uint32_t)pieces;
        if (next_byte() < 64) {
            kind = MESSAGE;
            const uint32_t draft = c_draft(in_c, slots, &event);
            CHECK(draft == derrno_journal_draft(in_rust, slots, &event));
            if (args[0] > 1) args[1] = next_number();
            events.begun++; // a reset can leave both a draft and the record that it was merged into
            c_complete(in_c, slots, &event, backtrace, length, draft);
            derrno_journal_complete(in_rust, slots, &event, backtrace, length, draft);
            events.begun--;
            if (draft == 0) pieces = 0;
        } else {
            last_crash = c_crash(in_c, slots, &event, backtrace, length);
            CHECK(last_crash ==
                  derrno_journal_crash(in_rust, slots, &event, length ? backtrace : NULL, length));
        }
        events.completed += (uint32_t)pieces;
    } else {
        c_log(in_c, slots, &event);
        derrno_journal_log(in_rust, slots, &event);
    }
    events.completed++;
}

static void log_message(void) {
    const size_t limit = next_byte() % 64;
    const uint32_t before = log_get(in_c + LOG_LOGGED);
    char text[64];
    for (size_t i = 0; i < limit; i++) text[i] = (char)(next_byte() & 0xf8);
    kind = MESSAGE;
    events.begun += sizeof text / LOG_PIECE;
    c_message(in_c, slots, last_crash, text, limit);
    derrno_journal_message(in_rust, slots, last_crash, text, limit);
    events.begun += log_get(in_c + LOG_LOGGED) - before - (uint32_t)(sizeof text / LOG_PIECE);
    events.completed += log_get(in_c + LOG_LOGGED) - before;
}

// Peeks at the next frame in both journals and optionally confirms it. Returns whether there was a
// frame.
static bool send(bool confirm) {
    struct derrno_record_ records[2];
    struct derrno_frame c, rust;
    const bool found = c_peek(in_c, slots, &records[0]);
    CHECK(derrno_journal_peek(in_rust, slots, &records[1]) == found);
    if (!found) return false;
    CHECK(memcmp(&records[0], &records[1], sizeof records[0]) == 0);
    c_encode(&c, &records[0]);
    derrno_log_encode(&rust, &records[1]);
    CHECK(c.size == rust.size && c.size <= DERRNO_MAX_FRAME &&
          memcmp(c.bytes, rust.bytes, c.size) == 0);
    CHECK(c.sequence_ == rust.sequence_);
    frames++;

    // A receiver counts a frame when it arrives, and ignores any duplicates.
    const uint32_t sequence = records[0].sequence - log_get(in_c + LOG_SEQUENCE_BASE),
                   span = records[0].dropped + records[0].count;
    CHECK(events.corrupted || sequence == events.confirmed || sequence + span == events.confirmed);
    events.confirmed = sequence + span;

    c_confirm(in_c, slots, c.sequence_ + !confirm);
    derrno_journal_confirm(in_rust, slots, c.sequence_ + !confirm);
    return true;
}

static void recover(void) {
    c_recover(in_c, slots);
    derrno_journal_recover(in_rust, slots);
}

static void operate(uint8_t choice) {
    last_word = NULL;
    if (choice < 8) {
        log_message();
    } else if (choice < 170) {
        log_event();
    } else if (choice < 240) {
        send(choice % 3 != 0);
    } else if (choice < 248) {
        recover();
    } else if (choice < 255) {
        const uint16_t boot = (uint16_t)next_number();
        const uint32_t sequence = next_number();
        c_continue(in_c, slots, boot, sequence);
        derrno_journal_continue(in_rust, slots, boot, sequence);
    } else {
        const size_t word = (next_byte() + 256u * (next_byte() % 2)) % (bytes / 4);
        in_rust[word] = in_c[word] = next_number();
        events.corrupted = true;
    }
    // RAM with ECC can lose the last store.
    CHECK(events.corrupted || !last_word || *last_word == last_old_value);
}

// Returns the number of events in the slots and the outbox.
static uint32_t kept(void) {
    uint32_t in_slots;
    log_oldest(in_c + LOG_SLOTS, in_c + bytes / 4, 0, &in_slots);
    return in_slots + (log_outbox_is_occupied(in_c) ? LOG_COUNT(in_c + LOG_OUTBOX) : 0);
}

static void operate_until_reset(uint8_t choice) {
    static uint32_t kept_before, kept_if_completed;
    const uint8_t *const start = input;
    uint32_t *const saved = memcpy(malloc(bytes), in_c, bytes);

    // Do a trial run to find out what state the journal would be in if the operation completed.
    const struct events events_before = events;
    kind = OTHER;
    kept_before = kept();
    operate(choice);
    kept_if_completed = kept();
    events = events_before;
    memcpy(in_c, saved, bytes);
    memcpy(in_rust, saved, bytes);
    free(saved);
    input = start;

    stores_until_reset = 1 + operations % (kind == OTHER ? 23 : 73);
    if (setjmp(reset) == 0) {
        operate(choice);
        stores_until_reset = 0;
        return;
    }
    resets++;
    memcpy(in_rust, in_c, bytes);
    recover();
    // The old record is evicted before the new one is fully written, so one event may be missing.
    // A date or an attachment means several records, so only the final count is checked for them.
    CHECK(events.corrupted || kind == DATE || kind == MESSAGE || kept() == kept_before ||
          kept() == kept_if_completed || kept() + 1 == kept_if_completed);
}

void compare_loggers(const uint8_t *data, size_t size);
void compare_loggers(const uint8_t *data, size_t size) {
    input = data;
    input_end = data + size;
    slots = 1 + next_byte() % 16;
    bytes = 4 * DERRNO_JOURNAL_WORDS_(slots);
    in_c = memset(malloc(bytes), next_byte(), bytes);
    in_rust = memcpy(malloc(bytes), in_c, bytes);
    memset(&events, 0, sizeof events);
    recover();
    while (input < input_end) {
        const uint8_t choice = next_byte();
        operations++;
        (next_byte() < 32 && choice != 255 ? operate_until_reset : operate)(choice);
        CHECK(memcmp(in_c, in_rust, bytes) == 0);
    }
    for (size_t i = 0; send(true); i++) CHECK(i < slots + 2);
    CHECK(events.corrupted ||
          (events.confirmed >= events.completed && events.confirmed <= events.begun));
    free(in_c);
    free(in_rust);
}

#ifndef FUZZING
int main(void) {
    uint64_t state = 1;
    while (operations < 1000000) {
        uint8_t data[4000];
        for (size_t i = 0; i < sizeof data; i++)
            data[i] = (uint8_t)((state = state * 6364136223846793005u + 1) >> 56);
        compare_loggers(data, sizeof data);
    }
    CHECK(resets > 10000 && frames > 100000);
    printf("%lu operations, %lu resets, %lu frames\n", operations, resets, frames);
    return 0;
}
#endif
