// SPDX-License-Identifier: Apache-2.0 OR MIT
//
// Keeps the records of <derrno/log.h> in NOR flash, so that they survive a power loss.
//
//     static const struct derrno_flash flash = {
//         .read = flash_read, .write = flash_write, .erase = flash_erase,
//         .size = 16384, .page_size = 2048};
//     struct derrno_store store;
//     derrno_store_open(&store, &flash); // at startup
//
//     derrno_store_save(&store);         // at startup, and then every few minutes
//     struct derrno_frame frame;
//     while (derrno_store_peek(&store, &frame) && send_and_flush(frame.bytes, frame.size))
//         derrno_store_confirm(&store, &frame); // only after the frame has left the device
//
// The store is never full. When it runs out of space, it merges repeats as the journal does, and
// keeps as many distinct records as fit in a quarter of its size, up to 4 KiB. A record takes 64 to
// 128 bytes. Beyond that, the least severe records are dropped and counted, except that fatal
// records can claim only half of the space. A date is kept for as long as a record of its boot is.
//
// The store steps over cells that do not retain a write, and logs boot:FLASH_DEFECT the first time.
// If reading a cell resets the device twice in a row, as a torn word can on flash with ECC, the
// store ignores the rest of that half until it has erased it.
//
// If it cannot save at all, for example because an erase fails, it logs boot:STORE_FAILED, and
// derrno_store_peek() returns the journal's records too. They still survive a reset, but not a
// power loss. Of the calls that need an erase, only the 1st, 2nd, 4th, 8th and so on try it, at
// most 65,536 calls apart, until the erased half has been put to use. That count also survives a
// reset.
//
// Call these functions from one task, and do not also call derrno_log_confirm(). No pointer may be
// NULL. The functions are defined in this header, so each source file that calls them gets its own
// copy. derrno's firmware reference gives the wear and the stack usage.
#ifndef DERRNO_STORE_H
#define DERRNO_STORE_H

#include <derrno/log.h>

#ifdef __cplusplus
extern "C" {
#endif

// A region of flash and its driver. Each function returns 0 when the operation is complete, or any
// other number if it failed. Offsets are in bytes from the start of the region. Offsets and sizes
// are multiples of 32, and buffers are aligned like a uint32_t.
struct derrno_flash {
    int (*read)(void *context, uint32_t offset, void *bytes, size_t size);
    // No byte is written twice between erases. A write may cross a page boundary.
    int (*write)(void *context, uint32_t offset, const void *bytes, size_t size);
    // Erases the one page that starts at `offset`.
    int (*erase)(void *context, uint32_t offset);
    // Passed to the functions. It may be NULL.
    void *context;
    // The size of the region in bytes: an even number of pages, from 2 KiB to 1 MiB.
    uint32_t size;
    // The number of bytes that `erase` erases: a power of two, at least 32.
    uint32_t page_size;
};

// The errors of a store. It remains usable after any of them, and no record is lost unless it holds
// more distinct records than it promises to keep.
enum {
    // A function of the driver failed.
    DERRNO_STORE_FLASH = -1,
    // The region's `size` or `page_size` is invalid.
    DERRNO_STORE_INVALID_RANGE = -2,
    // The flash did not retain what was written, even at other positions. If this persists, it is
    // protected or worn out.
    DERRNO_STORE_VERIFY = -3,
    // derrno_store_open() has not succeeded.
    DERRNO_STORE_NOT_OPEN = -4,
    // Reading the flash has reset the device again and again, even after an erase. The store does
    // not use the flash until the power has been cycled.
    DERRNO_STORE_UNREADABLE = -5,
    // The store did not try to write, because of earlier failures. It is pausing between erases, or
    // must first deliver records that it could not read for a time.
    DERRNO_STORE_POSTPONED = -6
};

// What the newest entry says about the store. Positions are cells from the start of the region.
struct derrno_store_state_ {
    uint32_t generation;
    uint32_t head; // the records before this position have been confirmed
    uint32_t end; // the position after the newest entry and any failed writes, or else 0
    uint32_t room; // the number of cells after `end` that may be written
    uint32_t next_sequence, boot;
    uint32_t reported; // DERRNO_DEFECT_IS_REPORTED_ or 0
    // Whether these fields describe the active bank. They do not before the flash has been read, or
    // after a write that may have switched banks.
    uint32_t is_known;
    // The sequence number of the first unconfirmed record and the position after it, or 0 if that
    // record has not been read.
    uint32_t first_sequence, first_end;
};

// A queue of records in flash. The fields are private.
struct derrno_store {
    const struct derrno_flash *flash_;
    struct derrno_store_state_ state_;
    uint32_t bank_cells_; // 0 if the store is not open
    uint32_t defects_; // the number of writes that have failed during the current call
    uint32_t is_failing_; // whether an operation has failed since the last successful write
    uint32_t is_logged_; // whether boot:STORE_FAILED was logged since then and the last erase
    uint32_t entry_[32]; // the entry that was read last, or that is about to be written
};

// Opens the store, and restores the journal's boot count and sequence numbers after a power loss.
// Call it before anything else reads the journal. `flash` must outlive the store. The region needs
// no preparation: any other data in it is erased when the space is needed. If an update moves or
// resizes it, earlier records may be lost or sent again.
//
// Returns 0 or DERRNO_STORE_INVALID_RANGE. If the flash cannot be read, the store still opens, and
// works without it.
static inline int derrno_store_open(struct derrno_store *store, const struct derrno_flash *flash);

// Moves the journal's records to flash. A record leaves the journal only after it has been written
// and read back. The call does not write to the flash if the journal is empty, and otherwise may
// erase half of the region. Returns 0, or an error if some records are still only in RAM. The store
// has then logged the failure, and derrno_store_peek() returns those records too, so keep sending.
static inline int derrno_store_save(struct derrno_store *store);

// Encodes the oldest stored record, which does not change until it is confirmed. While the store
// cannot save, the records in the journal follow the stored ones. Returns false, and sets
// `frame->size` to 0, if there is no record.
static inline bool derrno_store_peek(struct derrno_store *store, struct derrno_frame *frame);

// Removes the record of a frame that has been sent. Does nothing if the frame is empty or was
// already confirmed. The call may erase half of the region. Returns 0 or an error, which you may
// ignore: the record is removed nevertheless, but a power loss can bring it back.
//
// Flush the transport or wait for an acknowledgment first. If you confirm a frame that has only
// been queued, as in a UART, a socket or an RTOS queue, its record is lost in a reset.
static inline int derrno_store_confirm(struct derrno_store *store,
                                       const struct derrno_frame *frame);

// The rest of this file is internal. derrno's wire format specifies the entries and each operation.

#define DERRNO_CELL_ 32u
#define DERRNO_CELL_WORDS_ 8u
#define DERRNO_ENTRY_FORMAT_ UINT32_C(1) // the version of the layout
#define DERRNO_ENTRY_NO_HEAD_ 0xffffu
#define DERRNO_STORE_MIN_SIZE_ 0x800u
#define DERRNO_STORE_MAX_SIZE_ 0x100000u
#define DERRNO_STORE_MAX_BUDGET_ 128u
#define DERRNO_STORE_MAX_DEFECTS_ 8u // the number of failed writes that one call steps over

// The lengths of entries, in cells.
enum { DERRNO_MARK_CELLS_ = 1, DERRNO_MIN_RECORD_CELLS_ = 2, DERRNO_MAX_CELLS_ = 4 };

// Word offsets in an entry.
enum {
    DERRNO_ENTRY_CHECK_,
    DERRNO_ENTRY_SHAPE_,
    DERRNO_ENTRY_GENERATION_,
    DERRNO_ENTRY_HEAD_AND_BOOT_,
    DERRNO_ENTRY_SEQUENCE_,
    DERRNO_ENTRY_DROPPED_,
    DERRNO_ENTRY_COUNT_,
    DERRNO_ENTRY_LAST_TIME_,
    DERRNO_ENTRY_BOOTS_,
    DERRNO_ENTRY_TIME_,
    DERRNO_ENTRY_PLACE_,
    DERRNO_ENTRY_NATIVE_,
    DERRNO_ENTRY_SITE_,
    DERRNO_ENTRY_VERSION_,
    DERRNO_ENTRY_IMAGE_,
    DERRNO_ENTRY_ARGS_,
    DERRNO_ENTRY_BACKTRACE_ = DERRNO_ENTRY_ARGS_ + 4,
    DERRNO_ENTRY_WORDS_ = DERRNO_MAX_CELLS_ * DERRNO_CELL_WORDS_
};

// The positions of the four-bit fields in an entry's shape, and of its top byte.
enum {
    DERRNO_SHIFT_CELLS_ = 0,
    DERRNO_SHIFT_ARGS_ = 4,
    DERRNO_SHIFT_LEVEL_ = 8,
    DERRNO_SHIFT_SIGNED_ = 12,
    DERRNO_SHIFT_VARIED_ = 16,
    DERRNO_SHIFT_BACKTRACE_ = 20,
    DERRNO_SHIFT_FORMAT_ = 24
};

// The bit above the level, which is set once boot:FLASH_DEFECT has been saved.
#define DERRNO_DEFECT_IS_REPORTED_ 0x800u

#define DERRNO_SHAPE_OF_(entry, shift) ((entry)[DERRNO_ENTRY_SHAPE_] >> (shift) & 15u)
#define DERRNO_LEVEL_OF_(entry) ((entry)[DERRNO_ENTRY_SHAPE_] >> DERRNO_SHIFT_LEVEL_ & 7u)
#define DERRNO_HEAD_OF_(entry) ((entry)[DERRNO_ENTRY_HEAD_AND_BOOT_] & 0xffffu)
#define DERRNO_SPAN_OF_(entry) ((entry)[DERRNO_ENTRY_DROPPED_] + (entry)[DERRNO_ENTRY_COUNT_])

// Continues a CRC-32/ISO-HDLC over the words from `word` to `end`, four bits at a time.
static inline uint32_t derrno_entry_crc_(uint32_t crc, const uint32_t *word, const uint32_t *end) {
    static const uint32_t table[16] = {0x00000000, 0x1db71064, 0x3b6e20c8, 0x26d930ac,
                                       0x76dc4190, 0x6b6b51f4, 0x4db26158, 0x5005713c,
                                       0xedb88320, 0xf00f9344, 0xd6d6a3e8, 0xcb61b38c,
                                       0x9b64c2b0, 0x86d3d2d4, 0xa00ae278, 0xbdbdf21c};
    unsigned i;
    for (crc = ~crc; word < end; word++)
        for (crc ^= *word, i = 0; i < 8; i++) crc = crc >> 4 ^ table[crc & 15];
    return ~crc;
}

// Returns the length that the first cell states, or 0 if that cell does not start an entry.
static inline uint32_t derrno_entry_cells_(const uint32_t *entry) {
    const uint32_t cells = DERRNO_SHAPE_OF_(entry, DERRNO_SHIFT_CELLS_);
    return cells <= DERRNO_MAX_CELLS_ ? cells : 0;
}

static inline uint32_t derrno_entry_check_(const uint32_t *entry) {
    return derrno_entry_crc_(0, entry + DERRNO_ENTRY_SHAPE_,
                             entry + derrno_entry_cells_(entry) * DERRNO_CELL_WORDS_);
}

// Returns a hash of the fields that a repeat has in common with the first event.
static inline uint32_t derrno_entry_cause_(const uint32_t *entry) {
    const unsigned args = entry[DERRNO_ENTRY_PLACE_] == DERRNO_DOMAIN_BOOT ? 2 : 0;
    return derrno_entry_crc_(0, entry + DERRNO_ENTRY_PLACE_, entry + DERRNO_ENTRY_ARGS_ + args);
}

// Returns whether the first cell is erased. Some chips, such as the STM32L0, erase to zeros.
static inline bool derrno_entry_is_blank_(const uint32_t *entry) {
    unsigned i;
    for (i = 1; i < DERRNO_CELL_WORDS_; i++)
        if (entry[i] != entry[0]) return false;
    return entry[0] == 0 || entry[0] == UINT32_MAX;
}

static inline void derrno_entry_clear_(uint32_t *entry) {
    unsigned i;
    for (i = 0; i < DERRNO_ENTRY_WORDS_; i++) entry[i] = 0;
}

static inline void derrno_entry_copy_(uint32_t *to, const uint32_t *from, uint32_t words) {
    while (words-- != 0) *to++ = *from++;
}

// Adds the events of a later record with the same cause.
static inline void derrno_entry_merge_(uint32_t *entry, const uint32_t *later) {
    uint32_t varied = DERRNO_SHAPE_OF_(later, DERRNO_SHIFT_VARIED_), i;
    for (i = 0; i < 4; i++)
        if (entry[DERRNO_ENTRY_ARGS_ + i] != later[DERRNO_ENTRY_ARGS_ + i]) varied |= 1u << i;
    varied &= (1u << DERRNO_SHAPE_OF_(entry, DERRNO_SHIFT_ARGS_)) - 1;
    entry[DERRNO_ENTRY_SHAPE_] |= varied << DERRNO_SHIFT_VARIED_;
    entry[DERRNO_ENTRY_DROPPED_] += later[DERRNO_ENTRY_DROPPED_];
    entry[DERRNO_ENTRY_COUNT_] += later[DERRNO_ENTRY_COUNT_];
    entry[DERRNO_ENTRY_LAST_TIME_] = later[DERRNO_ENTRY_LAST_TIME_];
    entry[DERRNO_ENTRY_BOOTS_] =
        (entry[DERRNO_ENTRY_BOOTS_] & 0xffffu) | (later[DERRNO_ENTRY_BOOTS_] & 0xffff0000u);
}

// Copies the journal's next record and the current boot number. Returns false if there is none.
static inline bool derrno_entry_from_journal_(uint32_t *entry, uint32_t *boot) {
    struct derrno_record_ record;
    const uint32_t lock = derrno_log_lock_();
    const bool found = derrno_journal_peek(derrno_journal, derrno_log_slots_, &record);
    uint32_t last, shape;
    derrno_log_unlock_(lock);
    if (!found) return false;
    *boot = record.current_boot;
    derrno_entry_clear_(entry);
    entry[DERRNO_ENTRY_SEQUENCE_] = record.sequence;
    entry[DERRNO_ENTRY_DROPPED_] = record.dropped;
    entry[DERRNO_ENTRY_COUNT_] = record.count;
    entry[DERRNO_ENTRY_LAST_TIME_] = record.last_time;
    entry[DERRNO_ENTRY_BOOTS_] = record.boot | record.last_boot << 16;
    entry[DERRNO_ENTRY_TIME_] = record.time;
    entry[DERRNO_ENTRY_PLACE_] = record.status.table_domain |
                                 DERRNO_CAST(uint32_t, record.status.context) << 8 |
                                 DERRNO_CAST(uint32_t, record.status.facts) << 16;
    entry[DERRNO_ENTRY_NATIVE_] = DERRNO_CAST(uint32_t, record.status.native);
    entry[DERRNO_ENTRY_SITE_] = record.site;
    entry[DERRNO_ENTRY_VERSION_] = record.version;
    entry[DERRNO_ENTRY_IMAGE_] = record.image;
    derrno_entry_copy_(entry + DERRNO_ENTRY_ARGS_, record.args + 1, record.args[0]);
    derrno_entry_copy_(entry + DERRNO_ENTRY_BACKTRACE_, record.backtrace, record.backtrace_length);
    last = record.backtrace_length != 0 ? DERRNO_ENTRY_BACKTRACE_ + record.backtrace_length - 1
                                        : DERRNO_ENTRY_ARGS_ + record.args[0] - 1;
    shape = DERRNO_ENTRY_FORMAT_ << DERRNO_SHIFT_FORMAT_ | (last / DERRNO_CELL_WORDS_ + 1) |
            record.args[0] << DERRNO_SHIFT_ARGS_ | record.signs << DERRNO_SHIFT_SIGNED_ |
            record.varied << DERRNO_SHIFT_VARIED_ |
            record.backtrace_length << DERRNO_SHIFT_BACKTRACE_;
    if (entry[DERRNO_ENTRY_PLACE_] == DERRNO_DOMAIN_BOOT) {
        // The journal does not know whether a stored record depends on a date.
        if (record.status.native == DERRNO_BOOT_WALL_CLOCK) record.level = DERRNO_LEVEL_DATE_;
        if (record.status.native == DERRNO_BOOT_FLASH_DEFECT) shape |= DERRNO_DEFECT_IS_REPORTED_;
    }
    entry[DERRNO_ENTRY_SHAPE_] = shape | record.level << DERRNO_SHIFT_LEVEL_;
    return true;
}

static inline void derrno_entry_to_record_(const uint32_t *entry, struct derrno_record_ *record) {
    const uint32_t args = DERRNO_SHAPE_OF_(entry, DERRNO_SHIFT_ARGS_);
    const uint32_t addresses = DERRNO_SHAPE_OF_(entry, DERRNO_SHIFT_BACKTRACE_);
    record->status.table_domain = DERRNO_CAST(uint8_t, entry[DERRNO_ENTRY_PLACE_]);
    record->status.context = DERRNO_CAST(uint8_t, entry[DERRNO_ENTRY_PLACE_] >> 8);
    record->status.facts = DERRNO_CAST(uint16_t, entry[DERRNO_ENTRY_PLACE_] >> 16);
    record->status.native = DERRNO_CAST(int32_t, entry[DERRNO_ENTRY_NATIVE_]);
    record->level = DERRNO_LEVEL_OF_(entry);
    record->time = entry[DERRNO_ENTRY_TIME_];
    record->site = entry[DERRNO_ENTRY_SITE_];
    record->sequence = entry[DERRNO_ENTRY_SEQUENCE_];
    record->boot = entry[DERRNO_ENTRY_BOOTS_] & 0xffffu;
    record->count = entry[DERRNO_ENTRY_COUNT_];
    record->last_time = entry[DERRNO_ENTRY_LAST_TIME_];
    record->last_boot = entry[DERRNO_ENTRY_BOOTS_] >> 16;
    record->dropped = entry[DERRNO_ENTRY_DROPPED_];
    record->args[0] = args <= 4 ? args : 0;
    derrno_entry_copy_(record->args + 1, entry + DERRNO_ENTRY_ARGS_, 4);
    record->signs = DERRNO_SHAPE_OF_(entry, DERRNO_SHIFT_SIGNED_);
    record->varied = DERRNO_SHAPE_OF_(entry, DERRNO_SHIFT_VARIED_);
    record->version = entry[DERRNO_ENTRY_VERSION_];
    record->image = entry[DERRNO_ENTRY_IMAGE_];
    record->backtrace_length = addresses <= DERRNO_MAX_BACKTRACE ? addresses : 0;
    derrno_entry_copy_(record->backtrace, entry + DERRNO_ENTRY_BACKTRACE_, DERRNO_MAX_BACKTRACE);
}

// The guard remembers across resets how the flash fails. Its words are in the journal's memory, but
// only the store uses them, so they need no lock. The three between these two hold the fields.
enum {
    DERRNO_GUARD_READING_, // the cell that is being read, XORed with the tag
    DERRNO_GUARD_CHECK_ = 4
};

// The fields of the guard, each as the position of its first bit and its width.
#define DERRNO_FIELD_(start, width) ((start) << 8 | (width))
enum {
    // For each bank, the number of cells at its end that must not be read.
    DERRNO_GUARD_FIRST_LIMIT_ = DERRNO_FIELD_(32, 16),
    DERRNO_GUARD_SECOND_LIMIT_ = DERRNO_FIELD_(48, 16),
    // One more than the cell whose read the last reset interrupted, until that cell has been read.
    DERRNO_GUARD_SUSPECT_ = DERRNO_FIELD_(64, 16),
    // The store's head, which is ahead of the one in flash if a confirmation could not be written.
    DERRNO_GUARD_HEAD_ = DERRNO_FIELD_(80, 16),
    // The number of erases to refuse before the next one. The pause after that is 2^level - 1.
    DERRNO_GUARD_WAIT_ = DERRNO_FIELD_(96, 16),
    DERRNO_GUARD_LEVEL_ = DERRNO_FIELD_(112, 5),
    DERRNO_GUARD_FAULTS_ = DERRNO_FIELD_(120, 4),
    // Set if a record has been confirmed in the journal since the store last saved one.
    DERRNO_GUARD_BYPASSED_ = DERRNO_FIELD_(124, 1)
};
#define DERRNO_GUARD_TAG_ 0xecc05afeu
#define DERRNO_GUARD_MAX_FAULTS_ 8u
#define DERRNO_GUARD_MAX_LEVEL_ 16u
// The head if every record in flash has been confirmed, including one whose write seemed to fail.
#define DERRNO_GUARD_ALL_CONFIRMED_ 0xffffu

// Keeps an inlined driver's loads between the stores to the guard.
#ifdef __GNUC__
#define DERRNO_BARRIER_() __asm__ volatile("" : : : "memory")
#else
#define DERRNO_BARRIER_() (void)0
#endif

// RAM with ECC may hold back a store until another word is written, and lose it in a reset. This
// makes the last store one that changes nothing.
static inline void derrno_guard_flush_(void) {
    volatile uint32_t *const magic = derrno_journal;
    const uint32_t value = *magic;
    *magic = value;
}

static inline volatile uint32_t *derrno_guard_(void) {
    return derrno_journal + DERRNO_JOURNAL_GUARD_;
}

// Returns a field. All of them are 0 after a power loss.
static inline uint32_t derrno_guard_get_(unsigned field) {
    volatile uint32_t *const guard = derrno_guard_();
    const unsigned start = field >> 8, width = field & 0xff;
    uint32_t check = DERRNO_GUARD_TAG_, i;
    for (i = 1; i <= DERRNO_GUARD_CHECK_; i++) check ^= guard[i];
    if (check != 0) {
        for (i = 1; i < DERRNO_GUARD_CHECK_; i++) guard[i] = 0;
        guard[DERRNO_GUARD_CHECK_] = DERRNO_GUARD_TAG_;
    }
    return guard[start / 32] >> start % 32 & ((UINT32_C(1) << width) - 1);
}

// Sets a field to a value that fits in it.
static inline void derrno_guard_set_(unsigned field, uint32_t value) {
    volatile uint32_t *const guard = derrno_guard_();
    const unsigned start = field >> 8;
    const uint32_t change = (derrno_guard_get_(field) ^ value) << start % 32;
    guard[start / 32] = guard[start / 32] ^ change;
    guard[DERRNO_GUARD_CHECK_] = guard[DERRNO_GUARD_CHECK_] ^ change;
    derrno_guard_flush_();
}

// Returns the field that limits the bank of a cell.
static inline unsigned derrno_guard_limit_(uint32_t cell, uint32_t bank_cells) {
    return cell < bank_cells ? DERRNO_GUARD_FIRST_LIMIT_ : DERRNO_GUARD_SECOND_LIMIT_;
}

// Counts a request to erase a bank. Only the 1st, 2nd, 4th, 8th and so on are allowed, and
// eventually every 65,536th.
static inline bool derrno_guard_may_erase_(void) {
    const uint32_t wait = derrno_guard_get_(DERRNO_GUARD_WAIT_);
    const uint32_t level = derrno_guard_get_(DERRNO_GUARD_LEVEL_);
    derrno_guard_set_(DERRNO_GUARD_WAIT_, (wait != 0 ? wait : UINT32_C(1) << level) - 1);
    if (wait == 0 && level < DERRNO_GUARD_MAX_LEVEL_)
        derrno_guard_set_(DERRNO_GUARD_LEVEL_, level + 1);
    return wait == 0;
}

// Reads a cell. Returns 1, 0 if it is outside the store or must not be read, or an error.
static inline int derrno_store_read_cell_(const struct derrno_store *store, uint32_t cell,
                                          uint32_t *words) {
    volatile uint32_t *const guard = derrno_guard_();
    const uint32_t bank = store->bank_cells_;
    int rc;
    if (cell + derrno_guard_get_(derrno_guard_limit_(cell, bank)) >= (cell < bank ? 1 : 2) * bank)
        return 0;
    guard[DERRNO_GUARD_READING_] = cell ^ DERRNO_GUARD_TAG_;
    derrno_guard_flush_();
    DERRNO_BARRIER_();
    rc = store->flash_->read(store->flash_->context, cell * DERRNO_CELL_, words, DERRNO_CELL_);
    DERRNO_BARRIER_();
    guard[DERRNO_GUARD_READING_] = 0;
    derrno_guard_flush_();
    if (rc != 0) return DERRNO_STORE_FLASH;
    if (derrno_guard_get_(DERRNO_GUARD_SUSPECT_) == cell + 1)
        derrno_guard_set_(DERRNO_GUARD_SUSPECT_, 0);
    return 1;
}

// Reads the entry at `*at`, and advances past it, or by one cell if it is not intact. Returns its
// length, 0 if it is not intact, or an error.
static inline int derrno_store_read_(struct derrno_store *store, uint32_t *at) {
    uint32_t *const entry = store->entry_, cells = 0;
    const uint32_t start = (*at)++;
    derrno_entry_clear_(entry);
    do {
        const int rc =
            derrno_store_read_cell_(store, start + cells, entry + cells * DERRNO_CELL_WORDS_);
        if (rc <= 0) return rc;
    } while (++cells < derrno_entry_cells_(entry));
    if (entry[DERRNO_ENTRY_SHAPE_] >> DERRNO_SHIFT_FORMAT_ != DERRNO_ENTRY_FORMAT_ ||
        derrno_entry_cells_(entry) == 0 || entry[DERRNO_ENTRY_CHECK_] != derrno_entry_check_(entry))
        return 0;
    *at = start + cells;
    return DERRNO_CAST(int, cells);
}

// Reads the first record that starts before `end`, and advances past it. Returns 1, 0 if there is
// none, or an error.
static inline int derrno_store_next_(struct derrno_store *store, uint32_t *at, uint32_t end) {
    while (*at < end) {
        const int cells = derrno_store_read_(store, at);
        if (cells < 0) return cells;
        if (cells >= DERRNO_MIN_RECORD_CELLS_) return 1;
    }
    return 0;
}

// Sets the state from the current entry, which ends at `end`.
static inline void derrno_store_adopt_(const struct derrno_store *store, uint32_t end,
                                       struct derrno_store_state_ *state) {
    const uint32_t *const entry = store->entry_;
    const uint32_t bank = end > store->bank_cells_ ? store->bank_cells_ : 0;
    state->generation = entry[DERRNO_ENTRY_GENERATION_];
    state->head = DERRNO_HEAD_OF_(entry);
    // The head is outside these bounds only if an update has moved or resized the region.
    if (state->head < bank || state->head > end) state->head = bank;
    state->end = end;
    state->room = bank + store->bank_cells_ - end;
    state->next_sequence = entry[DERRNO_ENTRY_SEQUENCE_] + DERRNO_SPAN_OF_(entry);
    state->boot = entry[DERRNO_ENTRY_HEAD_AND_BOOT_] >> 16;
    state->reported = entry[DERRNO_ENTRY_SHAPE_] & DERRNO_DEFECT_IS_REPORTED_;
    state->is_known = true;
    state->first_end = 0;
}

// Completes the current entry, writes it and reads it back. Returns 1, an error, or 0 if the cells
// are defective, in which case the caller tries again after them.
static inline int derrno_store_write_(struct derrno_store *store, uint32_t at, uint32_t generation,
                                      uint32_t head, uint32_t boot) {
    struct derrno_store_state_ *const state = &store->state_;
    uint32_t *const entry = store->entry_, check;
    const uint32_t cells = derrno_entry_cells_(entry), room = state->room;
    bool has_failed;
    int rc;
    entry[DERRNO_ENTRY_SHAPE_] |= state->reported;
    entry[DERRNO_ENTRY_GENERATION_] = generation;
    entry[DERRNO_ENTRY_HEAD_AND_BOOT_] = head | boot << 16;
    entry[DERRNO_ENTRY_CHECK_] = check = derrno_entry_check_(entry);
    state->room = 0; // if this call fails, the next write starts with a compaction
    derrno_guard_set_(DERRNO_GUARD_HEAD_, state->head); // ALL_CONFIRMED must not cover this entry
    // Some drivers report a defective cell as an error, and some do not notice it.
    has_failed = store->flash_->write(store->flash_->context, at * DERRNO_CELL_, entry,
                                      cells * DERRNO_CELL_) != 0;
    if ((rc = derrno_store_read_(store, &at)) < 0) return rc;
    if (rc != 0 && entry[DERRNO_ENTRY_CHECK_] == check) {
        if (has_failed) return DERRNO_STORE_FLASH;
        if (head == DERRNO_ENTRY_NO_HEAD_) return 1;
        derrno_store_adopt_(store, at, state);
        store->is_failing_ = store->is_logged_ = false;
        // A bank that gets this full was worth its erase. A compaction alone fills less.
        if (state->room < store->bank_cells_ / 4) {
            derrno_guard_set_(DERRNO_GUARD_WAIT_, 0);
            derrno_guard_set_(DERRNO_GUARD_LEVEL_, 0);
        }
        return 1;
    }
    if (store->defects_++ >= DERRNO_STORE_MAX_DEFECTS_)
        return has_failed ? DERRNO_STORE_FLASH : DERRNO_STORE_VERIFY;
    // A compaction has no room in the active bank, and keeps its own position.
    if (room >= cells) {
        state->end += cells;
        state->room = room - cells;
    }
    if (!state->reported) derrno_log_notice_(DERRNO_BOOT_FLASH_DEFECT);
    return 0;
}

// Makes the current entry a mark.
static inline void derrno_store_mark_(struct derrno_store *store) {
    uint32_t *const entry = store->entry_;
    derrno_entry_clear_(entry);
    entry[DERRNO_ENTRY_SHAPE_] = DERRNO_ENTRY_FORMAT_ << DERRNO_SHIFT_FORMAT_ | DERRNO_MARK_CELLS_;
    entry[DERRNO_ENTRY_SEQUENCE_] = store->state_.next_sequence;
}

// Reads the state from the newest entry.
static inline int derrno_store_load_(struct derrno_store *store) {
    struct derrno_store_state_ state = {0, 0, 0, 0, 0, 0, 0, true, 0, 0};
    uint32_t at = 0, head, lock;
    if (store->bank_cells_ == 0) return DERRNO_STORE_NOT_OPEN;
    // A fault that an erase does not cure must not cause a boot loop either.
    if (derrno_guard_get_(DERRNO_GUARD_FAULTS_) >= DERRNO_GUARD_MAX_FAULTS_)
        return DERRNO_STORE_UNREADABLE;
    while (at < 2 * store->bank_cells_) {
        const bool must_be_blank = at < state.end + state.room;
        const int cells = derrno_store_read_(store, &at);
        if (cells < 0) return cells;
        if (cells != 0 && DERRNO_HEAD_OF_(store->entry_) != DERRNO_ENTRY_NO_HEAD_ &&
            store->entry_[DERRNO_ENTRY_GENERATION_] >= state.generation)
            derrno_store_adopt_(store, at, &state);
        else if (must_be_blank && !derrno_entry_is_blank_(store->entry_)) state.room = 0;
    }
    // A compaction leaves a bank with unreadable cells, or erases it.
    if (derrno_guard_get_(DERRNO_GUARD_FIRST_LIMIT_) != 0 ||
        derrno_guard_get_(DERRNO_GUARD_SECOND_LIMIT_) != 0)
        state.room = 0;
    head = derrno_guard_get_(DERRNO_GUARD_HEAD_);
    if (head == DERRNO_GUARD_ALL_CONFIRMED_) head = state.end;
    if (head > state.head && head <= state.end) state.head = head;
    store->state_ = state;
    lock = derrno_log_lock_();
    derrno_journal_continue(derrno_journal, derrno_log_slots_, DERRNO_CAST(uint16_t, state.boot),
                            state.next_sequence);
    derrno_log_unlock_(lock);
    return 0;
}

// Reads the first unconfirmed record. Returns 1, 0 if there is none, or an error.
static inline int derrno_store_first_(struct derrno_store *store) {
    struct derrno_store_state_ *const state = &store->state_;
    uint32_t at;
    int rc;
    if (!state->is_known && (rc = derrno_store_load_(store)) < 0) return rc;
    at = state->head;
    if ((rc = derrno_store_next_(store, &at, state->end)) < 0) return rc;
    state->first_sequence = store->entry_[DERRNO_ENTRY_SEQUENCE_];
    state->first_end = rc == 0 ? 0 : at;
    return rc;
}

// The records that a compaction merges into one. `first` and `last` are their positions.
struct derrno_cause_ {
    uint32_t hash;
    uint16_t first, last, boot;
    uint8_t level, cells;
};

static inline bool derrno_cause_depends_(const struct derrno_cause_ *cause,
                                         const struct derrno_cause_ *date) {
    return cause->level != DERRNO_LEVEL_DATE_ && cause->boot == date->boot;
}

// Returns the index of the cause to evict.
static inline uint32_t derrno_store_victim_(const struct derrno_cause_ *causes, uint32_t count,
                                            bool evicts_fatal) {
    uint32_t victim = 0, lowest = UINT32_MAX, i;
    bool is_newest_date = true;
    for (i = 0; i < count; i++) {
        const struct derrno_cause_ *const cause = &causes[i];
        uint32_t rank = cause->level;
        if (rank == DERRNO_LEVEL_DATE_) {
            // Records that are not yet saved may depend on the newest date, and those that are not
            // yet added on the oldest.
            if (!is_newest_date && i + 1 < count && !derrno_cause_depends_(cause + 1, cause) &&
                !derrno_cause_depends_(cause - 1, cause))
                rank = DERRNO_LEVEL_INFO_;
            is_newest_date = false;
        }
        if (!evicts_fatal || !DERRNO_IS_FATAL_(rank)) rank += DERRNO_LEVEL_DATE_;
        if ((rank << 16 | cause->last) < lowest) {
            victim = i;
            lowest = rank << 16 | cause->last;
        }
    }
    return victim;
}

// Adds the record at `at` to the causes to keep, which are in reverse order of their first records,
// and returns their new number. The very first record is neither merged nor evicted, because it may
// have been sent already.
static inline uint32_t derrno_store_plan_(const struct derrno_store *store, uint32_t at,
                                          bool is_first, struct derrno_cause_ *causes,
                                          uint32_t count) {
    const uint32_t *const entry = store->entry_, half = store->bank_cells_ / 2;
    const uint32_t budget = half < DERRNO_STORE_MAX_BUDGET_ ? half : DERRNO_STORE_MAX_BUDGET_;
    struct derrno_cause_ *const added = &causes[count++];
    uint32_t victim = 0, i;
    added->hash = derrno_entry_cause_(entry);
    added->first = added->last = DERRNO_CAST(uint16_t, at);
    added->boot = DERRNO_CAST(uint16_t, entry[DERRNO_ENTRY_BOOTS_]);
    added->level = DERRNO_CAST(uint8_t, DERRNO_LEVEL_OF_(entry));
    added->cells = DERRNO_CAST(uint8_t, derrno_entry_cells_(entry));
    if (is_first) return count;
    while (causes[victim].hash != added->hash) victim++;
    added->last = causes[victim].last;
    if (&causes[victim] == added) victim = count; // there is no later repeat to replace
    for (;;) {
        uint32_t total = 0, fatal = 0;
        if (victim < count) count--;
        for (i = 0; i < count; i++) {
            if (i >= victim) causes[i] = causes[i + 1];
            total += causes[i].cells;
            if (DERRNO_IS_FATAL_(causes[i].level)) fatal += causes[i].cells;
        }
        if (total <= budget) return count;
        // A crash loop with ever-changing addresses must not displace everything else.
        victim = derrno_store_victim_(causes, count, fatal > budget / 2);
    }
}

// Makes the current entry the sum of the records of a cause.
static inline int derrno_store_merge_(struct derrno_store *store,
                                      const struct derrno_cause_ *cause) {
    uint32_t merged[DERRNO_ENTRY_WORDS_], *const entry = store->entry_, at = cause->first;
    int rc = derrno_store_next_(store, &at, at + 1);
    if (rc < 0) return rc;
    if (rc == 0 || derrno_entry_cause_(entry) != cause->hash) return DERRNO_STORE_VERIFY;
    derrno_entry_copy_(merged, entry, DERRNO_ENTRY_WORDS_);
    while ((rc = derrno_store_next_(store, &at, cause->last + 1u)) > 0)
        if (derrno_entry_cause_(entry) == cause->hash) derrno_entry_merge_(merged, entry);
    derrno_entry_copy_(entry, merged, DERRNO_ENTRY_WORDS_);
    return rc;
}

// Moves the unconfirmed records to the other bank, merging the repeats.
static inline int derrno_store_compact_(struct derrno_store *store) {
    // The extra place is for a new cause before another is evicted, and then for the first record.
    struct derrno_cause_ causes[DERRNO_STORE_MAX_BUDGET_ / DERRNO_MIN_RECORD_CELLS_ + 1];
    struct derrno_store_state_ *const state = &store->state_;
    const struct derrno_flash *const flash = store->flash_;
    uint32_t *const entry = store->entry_, count = 0, sequence = 0, events = 0, bank, first, at, i;
    int rc;
    if (!derrno_guard_may_erase_()) return DERRNO_STORE_POSTPONED;
    // Each attempt is reported, in case the journal has dropped the earlier report.
    store->is_logged_ = false;
    // A write that reported a failure may have succeeded.
    if ((rc = derrno_store_load_(store)) < 0) return rc;
    state->room = 0;
    bank = state->end != 0 && state->end <= store->bank_cells_ ? store->bank_cells_ : 0;
    for (i = 0; i < flash->size / 2; i += flash->page_size)
        if (flash->erase(flash->context, bank * DERRNO_CELL_ + i) != 0) return DERRNO_STORE_FLASH;
    derrno_guard_set_(derrno_guard_limit_(bank, store->bank_cells_), 0);

    at = state->head;
    if ((rc = derrno_store_next_(store, &at, state->end)) < 0) return rc;
    first = rc == 0 ? state->end : at - derrno_entry_cells_(entry);
    // Going backward, a cause is never evicted before its latest repeat has been seen.
    for (i = state->end; i-- > first;) {
        at = i;
        if ((rc = derrno_store_read_(store, &at)) < 0) return rc;
        if (rc < DERRNO_MIN_RECORD_CELLS_) continue;
        sequence = entry[DERRNO_ENTRY_SEQUENCE_];
        events += DERRNO_SPAN_OF_(entry);
        count = derrno_store_plan_(store, i, i == first, causes, count);
    }

    for (at = bank;; at += i) {
        if (count == 0) {
            derrno_store_mark_(store);
            state->is_known = false;
        } else {
            if ((rc = derrno_store_merge_(store, &causes[count - 1])) < 0) return rc;
            // The last record reports the evicted events as dropped.
            if (count == 1) entry[DERRNO_ENTRY_DROPPED_] = events - entry[DERRNO_ENTRY_COUNT_];
            entry[DERRNO_ENTRY_SEQUENCE_] = sequence;
        }
        i = derrno_entry_cells_(entry);
        // Defects may have used up the room for the write that follows the compaction.
        if (at + i + DERRNO_MAX_CELLS_ > bank + store->bank_cells_) return DERRNO_STORE_VERIFY;
        rc = derrno_store_write_(store, at, state->generation + 1,
                                 count == 0 ? bank : DERRNO_ENTRY_NO_HEAD_, state->boot);
        if (rc < 0) return rc;
        if (rc == 0) continue;
        if (count-- == 0) return 0;
        sequence += DERRNO_SPAN_OF_(entry);
        events -= DERRNO_SPAN_OF_(entry);
    }
}

// If `rc` is an error, makes derrno_store_peek() fall back to the journal, and reports that.
// Returns the error, or else 0.
static inline int derrno_store_report_(struct derrno_store *store, int rc) {
    if (rc >= 0) return 0;
    if (!store->is_logged_) derrno_log_notice_(DERRNO_BOOT_STORE_FAILED);
    store->is_failing_ = store->is_logged_ = true;
    return rc;
}

// Removes the current entry's record from the journal.
static inline void derrno_store_confirm_journal_(const struct derrno_store *store) {
    const uint32_t lock = derrno_log_lock_();
    derrno_journal_confirm(derrno_journal, derrno_log_slots_,
                           store->entry_[DERRNO_ENTRY_SEQUENCE_]);
    derrno_log_unlock_(lock);
}

// Copies the journal's next unsaved record and the current boot number. Returns false if there is
// no such record.
static inline bool derrno_store_peek_journal_(struct derrno_store *store, uint32_t *boot) {
    uint32_t *const entry = store->entry_;
    while (derrno_entry_from_journal_(entry, boot)) {
        // A reset or an error after the write leaves a saved record in the journal.
        if (entry[DERRNO_ENTRY_SEQUENCE_] + DERRNO_SPAN_OF_(entry) != store->state_.next_sequence ||
            derrno_guard_get_(DERRNO_GUARD_BYPASSED_))
            return true;
        derrno_store_confirm_journal_(store);
    }
    return false;
}

static inline int derrno_store_open(struct derrno_store *store, const struct derrno_flash *flash) {
    const uint32_t size = flash->size, page = flash->page_size;
    volatile uint32_t *const guard = derrno_guard_();
    const uint32_t cell = guard[DERRNO_GUARD_READING_] ^ DERRNO_GUARD_TAG_;
    const uint32_t bank_cells = size / (2 * DERRNO_CELL_);
    store->flash_ = flash;
    store->bank_cells_ = store->state_.next_sequence = store->state_.first_end = 0;
    store->state_.is_known = store->is_failing_ = store->is_logged_ = false;
    if (size < DERRNO_STORE_MIN_SIZE_ || size > DERRNO_STORE_MAX_SIZE_ || page < DERRNO_CELL_ ||
        (page & (page - 1)) != 0 || (size & (2 * page - 1)) != 0)
        return derrno_store_report_(store, DERRNO_STORE_INVALID_RANGE);
    store->bank_cells_ = bank_cells;
    guard[DERRNO_GUARD_READING_] = 0;
    if (cell < 2 * bank_cells) {
        // The last reset interrupted a read. Once can be a coincidence.
        if (derrno_guard_get_(DERRNO_GUARD_SUSPECT_) == cell + 1) {
            derrno_guard_set_(derrno_guard_limit_(cell, bank_cells),
                              (cell < bank_cells ? 1 : 2) * bank_cells - cell);
            derrno_guard_set_(DERRNO_GUARD_FAULTS_, derrno_guard_get_(DERRNO_GUARD_FAULTS_) + 1);
        }
        derrno_guard_set_(DERRNO_GUARD_SUSPECT_, cell + 1);
    }
    derrno_store_report_(store, derrno_store_load_(store));
    return 0;
}

static inline int derrno_store_save(struct derrno_store *store) {
    const struct derrno_store_state_ *const state = &store->state_;
    uint32_t boot;
    size_t saved = 0;
    // The journal can continue the store's numbering only until it is first read.
    int rc = state->is_known ? 0 : derrno_store_load_(store);
    store->defects_ = 0;
    // The limit covers every record that is currently in the journal. Without it, an error storm
    // could prevent the call from returning.
    while (rc >= 0 && saved <= derrno_log_slots_ && derrno_store_peek_journal_(store, &boot)) {
        if (state->room < DERRNO_MAX_CELLS_) {
            rc = derrno_store_compact_(store);
        } else if (derrno_guard_get_(DERRNO_GUARD_BYPASSED_)) {
            // A compaction numbers the records consecutively, so none may be saved behind the gap
            // that those sent from the journal have left.
            if ((rc = derrno_store_first_(store)) > 0) rc = DERRNO_STORE_POSTPONED;
            if (rc == 0) derrno_guard_set_(DERRNO_GUARD_BYPASSED_, 0);
        } else {
            rc = derrno_store_write_(store, state->end, state->generation, state->head, boot);
            if (rc <= 0) continue;
            derrno_store_confirm_journal_(store);
            saved++;
        }
    }
    return derrno_store_report_(store, rc);
}

static inline bool derrno_store_peek(struct derrno_store *store, struct derrno_frame *frame) {
    struct derrno_record_ record;
    const bool was_failing = store->is_failing_;
    const int rc = derrno_store_first_(store);
    uint32_t boot;
    frame->size = 0;
    // No record may be saved behind one that cannot be read.
    if (derrno_store_report_(store, rc) < 0) store->state_.room = 0;
    // A single failed read is no reason to send records out of order.
    if (rc <= 0 && !(was_failing && derrno_store_peek_journal_(store, &boot))) return false;
    derrno_entry_to_record_(store->entry_, &record);
    derrno_log_encode(frame, &record);
    return true;
}

static inline int derrno_store_confirm(struct derrno_store *store,
                                       const struct derrno_frame *frame) {
    struct derrno_store_state_ *const state = &store->state_;
    uint32_t boot;
    int rc;
    if (frame->size == 0) return 0;
    rc = state->first_end != 0 ? 1 : derrno_store_first_(store);
    if (rc > 0 && state->first_sequence == frame->sequence_) {
        state->head = state->first_end;
        state->first_end = store->defects_ = 0;
        derrno_guard_set_(DERRNO_GUARD_HEAD_, state->head);
        for (rc = 0; rc == 0 && state->room >= DERRNO_MAX_CELLS_;) {
            derrno_store_mark_(store);
            rc =
                derrno_store_write_(store, state->end, state->generation, state->head, state->boot);
        }
        return derrno_store_report_(store, rc != 0 ? rc : derrno_store_compact_(store));
    }
    if (store->is_failing_ && derrno_entry_from_journal_(store->entry_, &boot) &&
        store->entry_[DERRNO_ENTRY_SEQUENCE_] == frame->sequence_) {
        derrno_store_confirm_journal_(store);
        derrno_guard_set_(DERRNO_GUARD_BYPASSED_, 1);
        if (rc == 0) derrno_guard_set_(DERRNO_GUARD_HEAD_, DERRNO_GUARD_ALL_CONFIRMED_);
    }
    return 0;
}

#ifdef __cplusplus
}
#endif

#endif
