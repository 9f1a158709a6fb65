// Runs the example's log store using the real LittleFS on simulated NOR flash. The power is cut
// before, halfway through and after every program and erase operation. Each cut happens in a forked
// process, which then boots again with empty RAM.
#include <setjmp.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/wait.h>
#include <unistd.h>

static unsigned now;
#define DERRNO_NOW_MS() (now += 1000)
#include <derrno/errno.h>
#include <derrno/log.h>

#include "store.h"

DERRNO_LOG_DEFINE(16);

#define CHECK(condition) \
    ((condition) ? (void)0 : (fprintf(stderr, "line %d: %s\n", __LINE__, #condition), exit(1)))

enum { BLOCK_SIZE = 4096, BLOCKS = 32, RECORDS = 2000 };
static uint8_t flash[BLOCKS][BLOCK_SIZE];
static unsigned long cuts, erases, programmed;
static bool cutting;
static jmp_buf power_on;

// Writes to a range of flash memory, or erases the range if `bytes` is NULL.
static int write_flash(uint8_t *at, const uint8_t *bytes, size_t size) {
    size_t written = size;
    bool cut = false;
    for (int halves = 0; cutting && halves <= 2; halves++) {
        int status;
        const pid_t child = fork();
        if (child == 0) {
            written = size * halves / 2;
            cut = true;
            cutting = false;
        } else {
            CHECK(waitpid(child, &status, 0) == child && status == 0);
            cuts++;
        }
    }
    for (size_t i = 0; i < written; i++) at[i] = bytes ? at[i] & bytes[i] : 0xff;
    if (cut) longjmp(power_on, 1);
    return 0;
}

static int flash_read(const struct lfs_config *config, lfs_block_t block, lfs_off_t offset,
                      void *bytes, lfs_size_t size) {
    (void)config;
    memcpy(bytes, &flash[block][offset], size);
    return 0;
}

static int flash_program(const struct lfs_config *config, lfs_block_t block, lfs_off_t offset,
                         const void *bytes, lfs_size_t size) {
    (void)config;
    programmed += size;
    return write_flash(&flash[block][offset], bytes, size);
}

static int flash_erase(const struct lfs_config *config, lfs_block_t block) {
    (void)config;
    erases++;
    return write_flash(flash[block], NULL, BLOCK_SIZE);
}

static int flash_sync(const struct lfs_config *config) {
    (void)config;
    return 0;
}

static const struct lfs_config config = {
    .read = flash_read,
    .prog = flash_program,
    .erase = flash_erase,
    .sync = flash_sync,
    .read_size = 16,
    .prog_size = 16,
    .block_size = BLOCK_SIZE,
    .block_count = BLOCKS,
    .block_cycles = 500,
    .cache_size = STORE_FILE_SIZE,
    .lookahead_size = 8,
};
static lfs_t lfs;

// The frames that were logged, and the frames that were received.
static uint8_t expected[RECORDS * DERRNO_MAX_FRAME], received[sizeof expected];
static size_t expected_size, confirmed_size, received_size, repeatable_size;
static uint32_t confirmed_records;

static bool receive(const void *bytes, size_t size) {
    // After a power cut, the last delivery may be repeated.
    if (size == repeatable_size && memcmp(received + received_size - size, bytes, size) == 0)
        return true;
    memcpy(received + received_size, bytes, size);
    received_size += repeatable_size = size;
    return true;
}

static bool refuse(const void *bytes, size_t size) {
    (void)bytes, (void)size;
    return false;
}

static void boot(void) {
    derrno_log_unlock_(
        derrno_log_lock_()); // so that the logger does not count another boot on first use
    memset(derrno_journal, 0x5a, sizeof derrno_journal);
    derrno_journal_recover_(derrno_journal, 16);
    CHECK(lfs_mount(&lfs, &config) == 0 && store_open(&lfs) == 0);
}

static void start_with_empty_flash(void) {
    CHECK(lfs_format(&lfs, &config) == 0);
    boot();
    erases = programmed = expected_size = confirmed_size = received_size = repeatable_size =
        confirmed_records = 0;
}

// Logs a record of typical size, with a call site.
static void log_one(uint32_t argument) {
    derrno_log_at_(derrno_from_native(DERRNO_DOMAIN_ERRNO, 110), (const uint32_t[]){1, argument},
                   0x8001234);
}

static void save_one(void) {
    struct derrno_frame frame;
    log_one(confirmed_records);
    CHECK(derrno_log_peek(&frame));
    memcpy(expected + expected_size, frame.bytes, frame.size);
    expected_size += frame.size;
    CHECK(store_save() == 0 && !derrno_log_peek(&frame));
    confirmed_size = expected_size;
    confirmed_records++;
}

static void check_after_power_cut(void) {
    struct derrno_frame frame;
    boot();
    CHECK(store_upload(receive) == 0);
    // Every confirmed record has arrived. The record that was being written has arrived either
    // completely or not at all.
    CHECK(received_size == confirmed_size || received_size == expected_size);
    CHECK(memcmp(received, expected, received_size) == 0);

    // The sequence numbers continue, even after another power cut, and the store still works.
    const uint32_t records = confirmed_records + (received_size != confirmed_size);
    boot();
    DERRNO_LOG_PANIC();
    CHECK(derrno_log_peek(&frame) && frame.sequence_ == records &&
          frame.bookmark.bytes[0] == (records == 0 ? 1 : 2));
    CHECK(store_save() == 0 && store_upload(receive) == 0);
    CHECK(memcmp(received + received_size - frame.size, frame.bytes, frame.size) == 0);
}

static void run(unsigned records) {
    for (unsigned n = 1; n <= records; n++) {
        save_one();
        if (n % 50 == 0) CHECK(store_upload(n % 200 == 0 ? receive : refuse) == 0);
    }
}

int main(void) {
    start_with_empty_flash();
    if (setjmp(power_on) != 0) {
        check_after_power_cut();
        _exit(0);
    }
    cutting = true;
    run(250);
    cutting = false;

    // Non-fatal records cannot fill the store, so a fatal record still fits.
    start_with_empty_flash();
    struct derrno_frame frame;
    uint32_t capacity = 0;
    for (log_one(capacity); store_save() == 0 && !derrno_log_peek(&frame); log_one(capacity))
        CHECK(++capacity < RECORDS);
    derrno_log_confirm(&frame); // the peeked record would otherwise be sent before the fatal record
    log_one(0);
    DERRNO_LOG_PANIC();
    CHECK(store_save() == 0 && !derrno_log_peek_fatal(&frame) && derrno_log_peek(&frame));

    start_with_empty_flash();
    run(RECORDS);
    CHECK(received_size == expected_size);
    printf("| power cuts without a lost record | %lu |\n", cuts);
    printf("| capacity for non-fatal records | %u |\n", (unsigned)capacity);
    printf("| bytes programmed per record | %lu |\n", programmed / RECORDS);
    printf("| 4 KiB blocks erased per 1,000 records | %lu |\n", erases * 1000 / RECORDS);
    return 0;
}
