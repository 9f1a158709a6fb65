// SPDX-License-Identifier: Apache-2.0 OR MIT
//
// An error log for firmware. Events are recorded in a RAM journal that survives a reset, and are
// read out as binary frames for `derrno decode`.
//
//     #include <derrno/port/freertos.h>           // the lock and the clock; see <derrno/port.h>
//     #include <derrno/errno.h>
//     #include <derrno/log.h>
//     DERRNO_LOG_DEFINE(16);                      // once in the program
//
//     DERRNO_LOG(derrno_from_errno(rc), address); // in any task or interrupt
//
//     struct derrno_frame frame;                  // in the task that sends or stores the log
//     while (derrno_log_peek(&frame) && send_and_flush(frame.bytes, frame.size))
//         derrno_log_confirm(&frame);             // only after the frame has left the device
//
// Each function acquires the port's lock internally. The functions never block, allocate memory or
// fail. derrno's firmware guide has a tutorial.
#ifndef DERRNO_LOG_H
#define DERRNO_LOG_H

#include <derrno.h>
#include <derrno/boot.h>
#ifndef DERRNO_NO_PORT_
#include <derrno/port.h>
#endif

#ifdef __cplusplus
extern "C" {
#endif

// The size of the longest frame, in bytes.
#define DERRNO_MAX_FRAME 135

// The length of the longest text frame, without its terminating NUL.
#define DERRNO_MAX_TEXT 185

// The maximum number of stack words in one record. A deeper backtrace continues in other records.
#define DERRNO_MAX_BACKTRACE 12

// One record, encoded for a serial line, a message or a file. Frames are self-delimiting, so they
// can be concatenated. They can also share a serial line with text, as long as nothing is written
// in the middle of a frame.
struct derrno_frame {
    size_t size;
    uint32_t sequence_;
    uint8_t bytes[DERRNO_MAX_FRAME];
};

// Room for the result of derrno_log_text().
struct derrno_text_frame {
    char text[DERRNO_MAX_TEXT + 1];
};

// DERRNO_LOG(code, ...) logs a struct derrno_status with the time, the call site and up to four
// integers, each converted to int32_t if its type is signed, and otherwise to uint32_t. Every
// argument is evaluated once.
//
// If the journal already has a record with the same code and call site, the event is merged into
// that record. A merged record stores the first event's arguments, which of them varied, a count,
// and the first and last timestamps. When the journal is full, the oldest record with the lowest
// severity is evicted. If the new event's severity is lower still, the new event is discarded
// instead. The next frame reports how many events were discarded.
//
// To keep parts of one type apart, such as cells, use derrno_with_instance().
//
// Call sites are recorded on 32-bit targets with GCC and Clang. Elsewhere, all events with the same
// code are merged.
#define DERRNO_LOG(...) DERRNO_LOG_SELECT_(__VA_ARGS__)

// Logs boot:PANIC with the line number and the call site. Use this macro when an assertion fails,
// and then reset the processor. The Cortex-M port adds a backtrace, and runs on its crash stack, so
// the caller's stack may be nearly full.
#define DERRNO_LOG_PANIC() \
    do { \
        derrno_log_panic_(__LINE__, NULL); \
        DERRNO_KEEP_CALL_SITE_(); \
    } while (0)

// Like DERRNO_LOG_PANIC(), but also keeps up to `size` bytes of the string `text`, or 880 if that
// is less. Every 16 bytes take one slot of the journal. If `size` is the constant 0 or `text` is
// NULL, no message is kept, and an optimizing compiler drops the string.
#define DERRNO_LOG_PANIC_WITH_MESSAGE(text, size) DERRNO_LOG_PANIC_IN_(NULL, __LINE__, text, size)

// Logs the start of the firmware. `reason` is one of the DERRNO_BOOT_RESET_* constants; any other
// number is logged as DERRNO_BOOT_RESET_UNKNOWN. `version` is the application's version number.
// `build_id` points to the GNU build ID, or is NULL. The first four bytes of the ID are logged, so
// that `derrno decode --elf` can reject a mismatched ELF file.
//
// Call this function first: every later record contains the version and the ID. If the journal did
// not survive a pin, software, watchdog or lockup reset, it logs boot:JOURNAL_LOST too.
static inline void derrno_log_boot(int32_t reason, uint32_t version, const uint8_t *build_id);

// Logs the current time in seconds since 1970-01-01 UTC. Call it once per boot, when the time
// becomes known; `derrno decode` uses it to date the other records of that boot.
//
// The date occupies a slot for as long as one of those records does. It is dropped only if the
// journal has a single slot, or is full of fatal records and their dates.
static inline void derrno_log_wall_clock(uint32_t unix_seconds);

// Logs boot:FAULT with the address of the faulting instruction, the return address, the status
// (CFSR on Cortex-M, mcause on RISC-V) and the address that was accessed. Pass 0 for any unknown
// value. The ports provide fault handlers that also log a backtrace.
static inline void derrno_log_fault(uint32_t pc, uint32_t lr, uint32_t status, uint32_t address);

// Logs boot:WATCHDOG with the address at which the firmware hung and the task's identifier. Either
// argument may be 0.
static inline void derrno_log_watchdog(uint32_t pc, uint32_t task);

// Encodes the oldest record. Returns false, and sets `frame->size` to 0, if there is nothing to
// report. Until the frame is confirmed, its record can be neither changed nor discarded, and every
// call returns the same frame, even after a reset.
static inline bool derrno_log_peek(struct derrno_frame *frame);

// Converts a frame to printable ASCII without spaces, which can be written anywhere in a line of a
// text console. Returns `out->text`, which is NUL-terminated, and is empty if the frame is.
static inline const char *derrno_log_text(const struct derrno_frame *frame,
                                          struct derrno_text_frame *out);

// Removes the record of a frame that has been sent or stored. Does nothing if the frame is empty or
// was already confirmed.
//
// Flush the transport or wait for an acknowledgment first. If you confirm a frame that has only
// been queued, as in a UART, a socket or an RTOS queue, its record is lost in a reset.
static inline void derrno_log_confirm(const struct derrno_frame *frame);

// Places the journal in memory that the start-up code does not clear. Zephyr and ESP-IDF provide
// the section; other linker scripts need `.noinit (NOLOAD) : { *(.noinit*) } > RAM`. Define this
// macro to use another section or compiler.
#ifndef DERRNO_NOINIT
#if defined __ELF__ && defined __GNUC__
#define DERRNO_NOINIT __attribute__((section(".noinit")))
#elif defined _WIN32 || defined __APPLE__
#define DERRNO_NOINIT
#endif
#endif

// Defines the journal, `derrno_journal`, with room for 1 to 255 records. It occupies 428 bytes of
// RAM, plus 60 for each record. Use this macro once, at file scope, after including a port. Other
// source files can log without including a port.
#define DERRNO_LOG_DEFINE(slots) \
    DERRNO_NOINIT uint32_t derrno_journal[DERRNO_JOURNAL_WORDS_(slots)]; \
    const size_t derrno_log_slots_ = (slots); \
    uint32_t derrno_log_firmware_[2]; \
    uint32_t derrno_log_lock_(void) { \
        static bool recovered; \
        const uint32_t state = DERRNO_LOCK(); \
        if (!recovered) { \
            derrno_journal_recover(derrno_journal, (slots)); \
            recovered = true; \
        } \
        return state; \
    } \
    void derrno_log_unlock_(uint32_t state) { \
        (void)state; \
        DERRNO_UNLOCK(state); \
    } \
    void derrno_log_at_(struct derrno_status code, const uint32_t *args, uint32_t site) { \
        const uint32_t severity = derrno_severity(DERRNO_LOG_CLASSIFY_(code)); \
        const struct derrno_event_ event = DERRNO_EVENT_(code, severity, site, args); \
        const uint32_t state = derrno_log_lock_(); \
        derrno_journal_log(derrno_journal, (slots), &event); \
        (void)state; \
        DERRNO_UNLOCK(state); \
    } \
    void derrno_log_date_(const uint32_t *args) { \
        const struct derrno_event_ event = DERRNO_EVENT_( \
            derrno_from_native(DERRNO_DOMAIN_BOOT, DERRNO_BOOT_WALL_CLOCK), 0, 0, args); \
        const uint32_t state = derrno_log_lock_(); \
        derrno_journal_date(derrno_journal, (slots), &event); \
        derrno_log_unlock_(state); \
    } \
    uint32_t derrno_log_crash_(int32_t native, uint32_t site, const uint32_t *args, \
                               const uint32_t *backtrace, size_t length) { \
        const struct derrno_event_ event = DERRNO_EVENT_( \
            derrno_from_native(DERRNO_DOMAIN_BOOT, native), DERRNO_SEVERITY_FATAL, site, args); \
        const uint32_t state = derrno_log_lock_(); \
        const uint32_t crash = \
            derrno_journal_crash(derrno_journal, (slots), &event, backtrace, length); \
        derrno_log_unlock_(state); \
        return crash; \
    } \
    uint32_t derrno_log_now_(void) { return DERRNO_NOW_MS(); } \
    DERRNO_NOINLINE_ void derrno_log_here_(struct derrno_status code, const uint32_t *args) { \
        derrno_log_at_(code, args, DERRNO_CALL_SITE_()); \
    } \
    DERRNO_DEFINE_PANIC_() \
    typedef char derrno_a_journal_has_1_to_255_slots_[(slots) >= 1 && (slots) <= 255 ? 1 : -1]

// The rest of this file is internal. derrno's wire format specifies the journal and the frame.

// Without a port, DERRNO_LOG_DEFINE calls these constants instead of the macros, and fails to
// compile. This header cannot use #error, because FreeRTOSConfig.h may include it before the port.
enum { DERRNO_LOCK, DERRNO_UNLOCK, DERRNO_NOW_MS }; // include a header from <derrno/port/...>

// Facts do not change the severity, so a vendored copy uses a lookup that ignores them.
#ifndef DERRNO_LOG_CLASSIFY_
#define DERRNO_LOG_CLASSIFY_ derrno_classify
#endif

#define DERRNO_JOURNAL_WORDS_(slots) (107 + 15 * (slots))
#define DERRNO_JOURNAL_BOOT_ 5
#define DERRNO_JOURNAL_GUARD_ 42

// The level of a record decides what a full journal or store keeps. A crash outranks its own
// message, which is fatal. A date that other records depend on outranks all of them.
enum {
    DERRNO_LEVEL_INFO_ = DERRNO_SEVERITY_INFO + 1,
    DERRNO_LEVEL_WARNING_,
    DERRNO_LEVEL_ERROR_,
    DERRNO_LEVEL_FATAL_,
    DERRNO_LEVEL_CRASH_,
    DERRNO_LEVEL_DATE_
};
#define DERRNO_IS_FATAL_(level) ((level) == DERRNO_LEVEL_FATAL_ || (level) == DERRNO_LEVEL_CRASH_)

// An event's arguments are five words: their types, and then the values, padded with zeros. The
// types are this number, with bit i set if argument i is signed.
#define DERRNO_UNSIGNED_ARGS_(count) (1u << (count))

struct derrno_event_ {
    struct derrno_status status;
    uint32_t severity, site, time, version, image;
    const uint32_t *args;
};

#define DERRNO_EVENT_(code, severity, site, args) \
    {code, severity, site, DERRNO_NOW_MS(), derrno_log_firmware_[0], derrno_log_firmware_[1], args}

struct derrno_record_ {
    struct derrno_status status;
    uint32_t time, site, sequence, boot, count, last_time, last_boot, dropped;
    uint32_t args[5]; // the argument count, followed by the arguments
    uint32_t current_boot; // for the store
    uint32_t level;
    uint32_t signs, varied; // one bit for each argument
    uint32_t version, image;
    uint32_t backtrace_length;
    uint32_t backtrace[DERRNO_MAX_BACKTRACE]; // padded with zeros
};

// vendor: if library
#define derrno_journal_recover DERRNO_INTERNAL_(derrno_journal_recover)
#define derrno_journal_log DERRNO_INTERNAL_(derrno_journal_log)
#define derrno_journal_date DERRNO_INTERNAL_(derrno_journal_date)
#define derrno_journal_crash DERRNO_INTERNAL_(derrno_journal_crash)
#define derrno_journal_draft DERRNO_INTERNAL_(derrno_journal_draft)
#define derrno_journal_complete DERRNO_INTERNAL_(derrno_journal_complete)
#define derrno_journal_message DERRNO_INTERNAL_(derrno_journal_message)
#define derrno_journal_peek DERRNO_INTERNAL_(derrno_journal_peek)
#define derrno_journal_confirm DERRNO_INTERNAL_(derrno_journal_confirm)
#define derrno_journal_continue DERRNO_INTERNAL_(derrno_journal_continue)
#define derrno_log_encode DERRNO_INTERNAL_(derrno_log_encode)
// vendor: end

// Provided by libderrno or derrno.c for this header only, and free to change in any release. Each
// performs the operation of the same name in the wire format. They use neither the lock nor the
// clock, and accept any contents of `journal`. No pointer may be NULL, except an empty backtrace.
void derrno_journal_recover(uint32_t *journal, size_t slots);
void derrno_journal_log(uint32_t *journal, size_t slots, const struct derrno_event_ *event);
void derrno_journal_date(uint32_t *journal, size_t slots, const struct derrno_event_ *event);
uint32_t derrno_journal_crash(uint32_t *journal, size_t slots, const struct derrno_event_ *event,
                              const uint32_t *backtrace, size_t length);
uint32_t derrno_journal_draft(uint32_t *journal, size_t slots, const struct derrno_event_ *event);
void derrno_journal_complete(uint32_t *journal, size_t slots, const struct derrno_event_ *event,
                             const uint32_t *backtrace, size_t length, uint32_t draft);
void derrno_journal_message(uint32_t *journal, size_t slots, uint32_t crash, const char *text,
                            size_t limit);
bool derrno_journal_peek(uint32_t *journal, size_t slots, struct derrno_record_ *record);
void derrno_journal_confirm(uint32_t *journal, size_t slots, uint32_t sequence);
void derrno_journal_continue(uint32_t *journal, size_t slots, uint16_t boot, uint32_t sequence);
void derrno_log_encode(struct derrno_frame *frame, const struct derrno_record_ *record);

// Provided by DERRNO_LOG_DEFINE.
extern uint32_t derrno_journal[];
extern const size_t derrno_log_slots_;
// The version and the image ID. They are not in the journal, where they would outlive an update.
extern uint32_t derrno_log_firmware_[2];
uint32_t derrno_log_lock_(void);
void derrno_log_unlock_(uint32_t state);
uint32_t derrno_log_now_(void);
void derrno_log_at_(struct derrno_status code, const uint32_t *args, uint32_t site);
void derrno_log_here_(struct derrno_status code, const uint32_t *args);
uint32_t derrno_log_panic_(uint32_t line, const char *file);
// Attaches at most `limit` bytes of a string to a crash, unless that crash was merged into an
// earlier record. Every 16 bytes take one slot.
void derrno_log_message_(uint32_t crash, const char *text, size_t limit);
// Repairs the journal, and logs a fatal boot code. `backtrace` may be NULL if `length` is 0.
// Returns a handle for derrno_log_message_().
uint32_t derrno_log_crash_(int32_t native, uint32_t site, const uint32_t *args,
                           const uint32_t *backtrace, size_t length);
void derrno_log_date_(const uint32_t *args);

// The body of derrno_log_message_().
static inline void derrno_attach_message_(uint32_t crash, const char *text, size_t limit) {
    const uint32_t state = derrno_log_lock_();
    derrno_journal_message(derrno_journal, derrno_log_slots_, crash, text, limit);
    derrno_log_unlock_(state);
}

// The lowest tag of a backtrace's entries that hold an address in the code.
#define DERRNO_TAG_CODE_ 64u

// Defines derrno_log_panic_() and derrno_log_message_(). A port that can record a backtrace
// redefines this macro.
#define DERRNO_DEFINE_PANIC_() \
    DERRNO_NOINLINE_ uint32_t derrno_log_panic_(uint32_t line, const char *file) { \
        return derrno_log_exception_(DERRNO_BOOT_PANIC, DERRNO_CALL_SITE_(), line, \
                                     DERRNO_CAST(uint32_t, DERRNO_ADDRESS_(file)), 0, \
                                     DERRNO_ARCHITECTURE_, NULL, 0); \
    } \
    void derrno_log_message_(uint32_t crash, const char *text, size_t limit) { \
        derrno_attach_message_(crash, text, limit); \
    }

// The low bits of a crash's identity: whether the linker script lacks the symbols that a backtrace
// needs, and what the status of a fault means.
enum {
    DERRNO_LACKS_SYMBOLS_ = 1,
    DERRNO_STATUS_UNKNOWN_ = 0,
    DERRNO_STATUS_CFSR_ = 2,
    DERRNO_STATUS_MCAUSE_ = 4,
    DERRNO_STATUS_ZEPHYR_ = 6
};

#if defined __ARM_ARCH_PROFILE && __ARM_ARCH_PROFILE == 'M'
#define DERRNO_ARCHITECTURE_ DERRNO_STATUS_CFSR_
#elif defined __riscv
#define DERRNO_ARCHITECTURE_ DERRNO_STATUS_MCAUSE_
#else
#define DERRNO_ARCHITECTURE_ DERRNO_STATUS_UNKNOWN_
#endif

#ifdef __cplusplus
#define DERRNO_REINTERPRET_(type, value) reinterpret_cast<type>(value)
#else
#define DERRNO_REINTERPRET_(type, value) ((type)(value))
#endif
#define DERRNO_ADDRESS_(pointer) DERRNO_REINTERPRET_(uintptr_t, pointer)

#if defined __GNUC__ && UINTPTR_MAX == UINT32_MAX
#define DERRNO_NOINLINE_ __attribute__((noinline))
// Yields an even address that lies within the call instruction.
#define DERRNO_CALL_SITE_() ((DERRNO_ADDRESS_(__builtin_return_address(0)) - 2u) & ~1u)
// Placed after each call, so that the compiler can neither turn the call into a tail call nor merge
// it with a call on another line.
#define DERRNO_KEEP_CALL_SITE_() __asm__ volatile("" : : "i"(__LINE__))
#else
#define DERRNO_NOINLINE_
#define DERRNO_CALL_SITE_() 0u
#define DERRNO_KEEP_CALL_SITE_() (void)0
#endif

#define DERRNO_LOG_PANIC_IN_(file, line, text, size) \
    do { \
        const char *const derrno_text_ = (text); \
        const uint32_t derrno_crash_ = derrno_log_panic_(line, file); \
        if ((size) != 0 && derrno_text_) derrno_log_message_(derrno_crash_, derrno_text_, size); \
        DERRNO_KEEP_CALL_SITE_(); \
    } while (0)

#define DERRNO_ARG_(value) DERRNO_CAST(uint32_t, value)
// Yields `bit` if the promoted type of `value` is signed, without evaluating `value`.
#define DERRNO_SIGN_(value, bit) ((1 ? 0 : +(value)) - 1 < 1 ? (bit) : 0u)
#define DERRNO_LOG_CALL_(code, count, a, b, c, d) \
    do { \
        uint32_t derrno_args_[5]; /* an initializer would become a call to memset */ \
        derrno_args_[0] = DERRNO_UNSIGNED_ARGS_(count) | DERRNO_SIGN_(a, 1u) | \
                          DERRNO_SIGN_(b, 2u) | DERRNO_SIGN_(c, 4u) | DERRNO_SIGN_(d, 8u); \
        derrno_args_[1] = DERRNO_ARG_(a); \
        derrno_args_[2] = DERRNO_ARG_(b); \
        derrno_args_[3] = DERRNO_ARG_(c); \
        derrno_args_[4] = DERRNO_ARG_(d); \
        derrno_log_here_(code, derrno_args_); \
        DERRNO_KEEP_CALL_SITE_(); \
    } while (0)
#define DERRNO_LOG0_(code) DERRNO_LOG_CALL_(code, 0, 0u, 0u, 0u, 0u)
#define DERRNO_LOG1_(code, a) DERRNO_LOG_CALL_(code, 1, a, 0u, 0u, 0u)
#define DERRNO_LOG2_(code, a, b) DERRNO_LOG_CALL_(code, 2, a, b, 0u, 0u)
#define DERRNO_LOG3_(code, a, b, c) DERRNO_LOG_CALL_(code, 3, a, b, c, 0u)
#define DERRNO_LOG4_(code, a, b, c, d) DERRNO_LOG_CALL_(code, 4, a, b, c, d)
#define DERRNO_LOG5_(...) derrno_log_takes_at_most_four_arguments_
#define DERRNO_LOG_SEVENTH_(code, a, b, c, d, e, name, ...) name
#define DERRNO_LOG_SELECT_(...) \
    DERRNO_LOG_SEVENTH_(__VA_ARGS__, DERRNO_LOG5_, DERRNO_LOG4_, DERRNO_LOG3_, DERRNO_LOG2_, \
                        DERRNO_LOG1_, DERRNO_LOG0_, ~)(__VA_ARGS__)

// Logs a code of the boot domain without arguments or a call site.
static inline void derrno_log_notice_(int32_t native) {
    static const uint32_t no_args[5] = {DERRNO_UNSIGNED_ARGS_(0), 0, 0, 0, 0};
    derrno_log_at_(derrno_from_native(DERRNO_DOMAIN_BOOT, native), no_args, 0);
}

static inline void derrno_log_boot(int32_t reason, uint32_t version, const uint8_t *build_id) {
    const unsigned keeps_ram = 1u << DERRNO_BOOT_RESET_PIN | 1u << DERRNO_BOOT_RESET_SOFTWARE |
                               1u << DERRNO_BOOT_RESET_WATCHDOG | 1u << DERRNO_BOOT_RESET_LOCKUP;
    uint32_t state, boot, image = 0;
    unsigned i;
    if (reason < DERRNO_BOOT_RESET_UNKNOWN || reason > DERRNO_BOOT_RESET_LOCKUP)
        reason = DERRNO_BOOT_RESET_UNKNOWN;
    for (i = 0; build_id && i < 4; i++) image |= DERRNO_CAST(uint32_t, build_id[i]) << 8 * i;
    state = derrno_log_lock_();
    derrno_log_firmware_[0] = version;
    derrno_log_firmware_[1] = image;
    boot = derrno_journal[DERRNO_JOURNAL_BOOT_];
    derrno_log_unlock_(state);
    derrno_log_notice_(reason);
    if (boot == 1 && (keeps_ram >> reason & 1) != 0) derrno_log_notice_(DERRNO_BOOT_JOURNAL_LOST);
}

static inline void derrno_log_wall_clock(uint32_t unix_seconds) {
    const uint32_t args[] = {DERRNO_UNSIGNED_ARGS_(1), unix_seconds, 0, 0, 0};
    derrno_log_date_(args);
}

// Returns the hash that tells crashes apart. It covers `origin`, the stack pointer, which is the
// first entry, and the return addresses. Some of those are left over from finished calls, and can
// keep repeats from merging. Without them, a record would blame one caller of a driver for the
// faults of all.
static inline uint32_t derrno_identity_(uint32_t origin, const uint32_t *backtrace, size_t length) {
    const uint32_t multiplier = 0x9e3779b1u, hash_mask = ~0xfu;
    uint32_t hash = origin * multiplier;
    size_t i;
    for (i = 0; i < length && i < DERRNO_MAX_BACKTRACE; i++)
        if (i == 0 || backtrace[i] >> 20 >= DERRNO_TAG_CODE_)
            hash = (hash ^ backtrace[i]) * multiplier;
    return hash & hash_mask;
}

// Logs a crash. `what` is the line, the status or the task, and `origin` is the file name or the
// link register.
static inline uint32_t derrno_log_exception_(int32_t native, uint32_t site, uint32_t what,
                                             uint32_t origin, uint32_t address, uint32_t flags,
                                             const uint32_t *backtrace, size_t length) {
    const bool is_panic = native == DERRNO_BOOT_PANIC;
    uint32_t args[5];
    args[0] = DERRNO_UNSIGNED_ARGS_(native == DERRNO_BOOT_WATCHDOG ? 3 : 4);
    args[1] = derrno_identity_(is_panic ? origin ^ address : origin, backtrace, length) | flags;
    args[2] = what;
    args[3] = origin;
    args[4] = address;
    return derrno_log_crash_(native, site, args, backtrace, length);
}

static inline void derrno_log_fault(uint32_t pc, uint32_t lr, uint32_t status, uint32_t address) {
    derrno_log_exception_(DERRNO_BOOT_FAULT, pc, status, lr, address, DERRNO_ARCHITECTURE_, NULL,
                          0);
}

static inline void derrno_log_watchdog(uint32_t pc, uint32_t task) {
    derrno_log_exception_(DERRNO_BOOT_WATCHDOG, pc, task, 0, 0, DERRNO_ARCHITECTURE_, NULL, 0);
}

static inline bool derrno_log_peek(struct derrno_frame *frame) {
    struct derrno_record_ record;
    const uint32_t state = derrno_log_lock_();
    const bool found = derrno_journal_peek(derrno_journal, derrno_log_slots_, &record);
    derrno_log_unlock_(state);
    frame->size = 0;
    if (found) derrno_log_encode(frame, &record);
    return found;
}

static inline const char *derrno_log_text(const struct derrno_frame *frame,
                                          struct derrno_text_frame *out) {
    const char *const base64 = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    const char *opening = "[derrno:";
    char *next = out->text;
    size_t bit;
    if (frame->size != 0) {
        const size_t end = frame->size - 2; // the first byte and the last two are constant
        while (*opening) *next++ = *opening++;
        for (bit = 8; bit / 8 < end; bit += 6) {
            const unsigned high = frame->bytes[bit / 8];
            const unsigned low = bit / 8 + 1 < end ? frame->bytes[bit / 8 + 1] : 0u;
            *next++ = base64[(high << 8 | low) >> (10 - bit % 8) & 63];
        }
        *next++ = ']';
    }
    *next = 0;
    return out->text;
}

static inline void derrno_log_confirm(const struct derrno_frame *frame) {
    const uint32_t state = derrno_log_lock_();
    if (frame->size != 0)
        derrno_journal_confirm(derrno_journal, derrno_log_slots_, frame->sequence_);
    derrno_log_unlock_(state);
}

#ifdef __cplusplus
}
#endif

#endif
