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
//     while (derrno_store_peek(&store, &frame) > 0 && send(frame.bytes, frame.size) &&
//            derrno_store_confirm(&store, &frame) == 0) {}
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
// Call these functions from one task, and do not also call derrno_log_confirm(). No pointer may be
// NULL. The functions are defined in this header, so each source file that calls them gets its own
// copy. derrno's firmware guide gives the wear and the stack usage.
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

// The errors of a store. The call may be retried. No record is lost, unless the store holds more
// distinct records than it promises to keep.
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
    // not open until the power has been cycled.
    DERRNO_STORE_UNREADABLE = -5
};

// What the newest entry says about the store. Positions are cells from the start of the region.
struct derrno_store_state_ {
    uint32_t generation;
    uint32_t head; // the records before this position have been confirmed
    uint32_t end;  // the position after the newest entry and any failed writes, or else 0
    uint32_t room; // the number of cells after `end` that may be written
    uint32_t next_sequence, boot;
    uint32_t reported; // DERRNO_DEFECT_IS_REPORTED_ or 0
};

// A queue of records in flash. The fields are private.
struct derrno_store {
    const struct derrno_flash *flash_;
    struct derrno_store_state_ state_;
    uint32_t bank_cells_; // 0 if the store is not open
    uint32_t defects_;    // the number of writes that have failed during the current call
    uint32_t entry_[32];  // the entry that was read last, or that is about to be written
};

// Opens the store, and restores the journal's boot count and sequence numbers after a power loss.
// Call it before anything else reads the journal. `flash` must outlive the store. The region needs
// no preparation: any other data in it is erased when the space is needed. If an update moves or
// resizes it, earlier records may be lost or sent again. Returns 0 or an error.
static inline int derrno_store_open(struct derrno_store *store, const struct derrno_flash *flash);

// Moves the journal's records to flash. A record leaves the journal only after it has been written
// and read back. The call does not access the flash if the journal is empty, and otherwise may
// erase half of the region. Returns 0 or an error.
static inline int derrno_store_save(struct derrno_store *store);

// Encodes the oldest stored record, which does not change until it is confirmed. Returns 1, 0 if
// there is no record, or an error. Unless it returns 1, it sets `frame->size` to 0.
static inline int derrno_store_peek(struct derrno_store *store, struct derrno_frame *frame);

// Removes the record of a frame that has been sent. Does nothing if the frame is empty or was
// already confirmed. The call may erase half of the region. Returns 0 or an error. After an error
// or a power loss, the frame may be returned again; `derrno decode` ignores the duplicate.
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
    static const uint32_t table[16] = {
        0x00000000, 0x1db71064, 0x3b6e20c8, 0x26d930ac, 0x76dc4190, 0x6b6b51f4,
        0x4db26158, 0x5005713c, 0xedb88320, 0xf00f9344, 0xd6d6a3e8, 0xcb61b38c,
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

// The words of the read guard, which remembers across resets which part of the store faults when it
// is read. They are in the journal's memory, but only the store uses them, so they need no lock.
enum {
    DERRNO_GUARD_READING_, // the cell that is being read, XORed with the tag
    DERRNO_GUARD_SUSPECT_, // that word at the last reset, until the cell has been read
    DERRNO_GUARD_LIMITS_,  // 16 bits for each bank: the number of cells at its end to skip
    DERRNO_GUARD_FAULTS_,
    DERRNO_GUARD_CHECK_
};
#define DERRNO_GUARD_TAG_ 0xecc05afeu
#define DERRNO_GUARD_MAX_FAULTS_ 8u

// Keeps an inlined driver's loads between the stores to the guard.
#ifdef __GNUC__
#define DERRNO_BARRIER_() __asm__ volatile("" : : : "memory")
#else
#define DERRNO_BARRIER_() (void)0
#endif

static inline volatile uint32_t *derrno_guard_(void) {
    return derrno_journal + DERRNO_JOURNAL_GUARD_;
}

// Returns the limits or the number of faults.
static inline uint32_t derrno_guard_get_(unsigned word) {
    const volatile uint32_t *const guard = derrno_guard_();
    const uint32_t check = guard[DERRNO_GUARD_LIMITS_] ^ guard[DERRNO_GUARD_FAULTS_];
    return guard[DERRNO_GUARD_CHECK_] == (check ^ DERRNO_GUARD_TAG_) ? guard[word] : 0;
}

// Counts a fault and skips its bank from `cell` on, or else allows that whole bank to be read.
static inline void derrno_guard_set_(uint32_t cell, uint32_t bank_cells, bool is_fault) {
    volatile uint32_t *const guard = derrno_guard_();
    const uint32_t faults = derrno_guard_get_(DERRNO_GUARD_FAULTS_) + is_fault;
    const unsigned shift = cell < bank_cells ? 0 : 16;
    uint32_t limits = derrno_guard_get_(DERRNO_GUARD_LIMITS_) & ~(UINT32_C(0xffff) << shift);
    if (is_fault) limits |= ((cell < bank_cells ? bank_cells : 2 * bank_cells) - cell) << shift;
    guard[DERRNO_GUARD_LIMITS_] = limits;
    guard[DERRNO_GUARD_FAULTS_] = faults;
    guard[DERRNO_GUARD_CHECK_] = limits ^ faults ^ DERRNO_GUARD_TAG_;
}

// Reads a cell. Returns 1, 0 if it is outside the store or must not be read, or an error.
static inline int derrno_store_read_cell_(const struct derrno_store *store, uint32_t cell,
                                          uint32_t *words) {
    volatile uint32_t *const guard = derrno_guard_();
    const uint32_t limits = derrno_guard_get_(DERRNO_GUARD_LIMITS_), bank = store->bank_cells_;
    int rc;
    if (cell < bank ? cell + (limits & 0xffffu) >= bank : cell + (limits >> 16) >= 2 * bank)
        return 0;
    guard[DERRNO_GUARD_READING_] = cell ^ DERRNO_GUARD_TAG_;
    DERRNO_BARRIER_();
    rc = store->flash_->read(store->flash_->context, cell * DERRNO_CELL_, words, DERRNO_CELL_);
    DERRNO_BARRIER_();
    guard[DERRNO_GUARD_READING_] = 0;
    if (rc != 0) return DERRNO_STORE_FLASH;
    if (guard[DERRNO_GUARD_SUSPECT_] == (cell ^ DERRNO_GUARD_TAG_))
        guard[DERRNO_GUARD_SUSPECT_] = 0;
    return 1;
}

// Reads the entry at `*at`, and advances past it, or by one cell if it is not intact. Returns its
// length, 0 if it is not intact, or an error.
static inline int derrno_store_read_(struct derrno_store *store, uint32_t *at) {
    uint32_t *const entry = store->entry_, cells = 0;
    const uint32_t start = (*at)++;
    derrno_entry_clear_(entry);
    do {
        const int rc = derrno_store_read_cell_(store, start + cells,
                                               entry + cells * DERRNO_CELL_WORDS_);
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
    // Some drivers report a defective cell as an error, and some do not notice it.
    has_failed = store->flash_->write(store->flash_->context, at * DERRNO_CELL_, entry,
                                      cells * DERRNO_CELL_) != 0;
    if ((rc = derrno_store_read_(store, &at)) < 0) return rc;
    if (rc != 0 && entry[DERRNO_ENTRY_CHECK_] == check) {
        if (has_failed) return DERRNO_STORE_FLASH;
        if (head != DERRNO_ENTRY_NO_HEAD_) derrno_store_adopt_(store, at, state);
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
    struct derrno_store_state_ state = {0, 0, 0, 0, 0, 0, 0};
    uint32_t at = 0;
    while (at < 2 * store->bank_cells_) {
        const bool must_be_blank = at < state.end + state.room;
        const int cells = derrno_store_read_(store, &at);
        if (cells < 0) return cells;
        if (cells != 0 && DERRNO_HEAD_OF_(store->entry_) != DERRNO_ENTRY_NO_HEAD_ &&
            store->entry_[DERRNO_ENTRY_GENERATION_] >= state.generation)
            derrno_store_adopt_(store, at, &state);
        else if (must_be_blank && !derrno_entry_is_blank_(store->entry_))
            state.room = 0;
    }
    // A compaction leaves a bank with unreadable cells, or erases it.
    if (derrno_guard_get_(DERRNO_GUARD_LIMITS_) != 0) state.room = 0;
    store->state_ = state;
    return 0;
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
    // A write that reported a failure may have succeeded, and switched banks.
    int rc = derrno_store_load_(store);
    if (rc < 0) return rc;
    state->room = 0;
    bank = state->end != 0 && state->end <= store->bank_cells_ ? store->bank_cells_ : 0;
    for (i = 0; i < flash->size / 2; i += flash->page_size)
        if (flash->erase(flash->context, bank * DERRNO_CELL_ + i) != 0) return DERRNO_STORE_FLASH;
    derrno_guard_set_(bank, store->bank_cells_, false);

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

static inline int derrno_store_open(struct derrno_store *store, const struct derrno_flash *flash) {
    const uint32_t size = flash->size, page = flash->page_size;
    volatile uint32_t *const guard = derrno_guard_();
    const uint32_t reading = guard[DERRNO_GUARD_READING_], bank_cells = size / (2 * DERRNO_CELL_);
    uint32_t lock;
    store->flash_ = flash;
    store->bank_cells_ = 0;
    if (size < DERRNO_STORE_MIN_SIZE_ || size > DERRNO_STORE_MAX_SIZE_ || page < DERRNO_CELL_ ||
        (page & (page - 1)) != 0 || (size & (2 * page - 1)) != 0)
        return DERRNO_STORE_INVALID_RANGE;
    guard[DERRNO_GUARD_READING_] = 0;
    if ((reading ^ DERRNO_GUARD_TAG_) < 2 * bank_cells) {
        // The last reset interrupted a read. Once can be a coincidence.
        if (reading == guard[DERRNO_GUARD_SUSPECT_])
            derrno_guard_set_(reading ^ DERRNO_GUARD_TAG_, bank_cells, true);
        guard[DERRNO_GUARD_SUSPECT_] = reading;
    }
    // A fault that an erase does not cure must not cause a boot loop either.
    if (derrno_guard_get_(DERRNO_GUARD_FAULTS_) >= DERRNO_GUARD_MAX_FAULTS_)
        return DERRNO_STORE_UNREADABLE;
    store->bank_cells_ = bank_cells;
    if (derrno_store_load_(store) < 0) {
        store->bank_cells_ = 0;
        return DERRNO_STORE_FLASH;
    }
    lock = derrno_log_lock_();
    derrno_journal_continue(derrno_journal, derrno_log_slots_,
                            DERRNO_CAST(uint16_t, store->state_.boot), store->state_.next_sequence);
    derrno_log_unlock_(lock);
    return 0;
}

static inline int derrno_store_save(struct derrno_store *store) {
    const struct derrno_store_state_ *const state = &store->state_;
    uint32_t *const entry = store->entry_, boot;
    size_t saved = 0;
    if (store->bank_cells_ == 0) return DERRNO_STORE_NOT_OPEN;
    store->defects_ = 0;
    // The limit covers every record that is currently in the journal. Without it, an error storm
    // could prevent the call from returning.
    while (saved <= derrno_log_slots_ && derrno_entry_from_journal_(entry, &boot)) {
        int rc = 1; // after a reset between the write and the confirmation, it is already in flash
        if (state->room < DERRNO_MAX_CELLS_)
            rc = derrno_store_compact_(store);
        else if (entry[DERRNO_ENTRY_SEQUENCE_] + DERRNO_SPAN_OF_(entry) != state->next_sequence)
            rc = derrno_store_write_(store, state->end, state->generation, state->head, boot);
        if (rc < 0) return rc;
        if (rc > 0) {
            const uint32_t lock = derrno_log_lock_();
            derrno_journal_confirm(derrno_journal, derrno_log_slots_,
                                   entry[DERRNO_ENTRY_SEQUENCE_]);
            derrno_log_unlock_(lock);
            saved++;
        }
    }
    return 0;
}

static inline int derrno_store_peek(struct derrno_store *store, struct derrno_frame *frame) {
    struct derrno_record_ record;
    uint32_t at;
    int rc;
    frame->size = 0;
    if (store->bank_cells_ == 0) return DERRNO_STORE_NOT_OPEN;
    at = store->state_.head;
    if ((rc = derrno_store_next_(store, &at, store->state_.end)) <= 0) return rc;
    derrno_entry_to_record_(store->entry_, &record);
    derrno_log_encode(frame, &record);
    return 1;
}

static inline int derrno_store_confirm(struct derrno_store *store,
                                       const struct derrno_frame *frame) {
    const struct derrno_store_state_ *const state = &store->state_;
    uint32_t at;
    int rc;
    if (store->bank_cells_ == 0) return DERRNO_STORE_NOT_OPEN;
    if (frame->size == 0) return 0;
    store->defects_ = 0;
    do {
        if (state->room < DERRNO_MAX_CELLS_ && (rc = derrno_store_compact_(store)) < 0) return rc;
        at = state->head;
        if ((rc = derrno_store_next_(store, &at, state->end)) <= 0) return rc;
        if (store->entry_[DERRNO_ENTRY_SEQUENCE_] != frame->sequence_) return 0;
        derrno_store_mark_(store);
        rc = derrno_store_write_(store, state->end, state->generation, at, state->boot);
    } while (rc == 0);
    return rc < 0 ? rc : 0;
}

#ifdef __cplusplus
}
#endif

#endif
