// SPDX-License-Identifier: Apache-2.0 OR MIT
//
// A retry loop that resends a write only when it is safe to do so, and reports whether the write
// was applied.
//
//     struct derrno_retry retry;
//     derrno_retry_init(&retry, (struct derrno_retry_options){.timeout_ms = 30000});
//     while (derrno_retry_next(&retry)) {
//         int rc = sqlite3_exec(db, "INSERT INTO jobs VALUES ('backup')", NULL, NULL, NULL);
//         derrno_retry_report(&retry, derrno_from_sqlite(db, rc));
//     }
//     switch (derrno_retry_outcome(&retry)) {
//     case DERRNO_DONE:     // it was applied
//     case DERRNO_FAILED:   // it was not applied
//     case DERRNO_IN_DOUBT: // it may have been applied
//     }
//
// See docs/C.md for a guide. The loop does not allocate and needs no cleanup. Firmware must supply
// a port: see <derrno/port.h>. Only one thread at a time may use a struct derrno_retry. No pointer
// argument may be NULL unless its description says so.
#ifndef DERRNO_RETRY_H
#define DERRNO_RETRY_H

#include <derrno/port.h>
#include <derrno/retry_state.h>

#if !defined DERRNO_NOW_MS || !defined DERRNO_SLEEP_MS || \
    !(defined DERRNO_RANDOM || defined DERRNO_SERIAL) || !defined DERRNO_LOCK || \
    !defined DERRNO_UNLOCK
#error "derrno has no port for this platform: include one first; see <derrno/port.h>"
#endif

#ifdef DERRNO_HOSTED_LOCK_
#include <string.h>
#endif

// Whether a request was applied. Always compare an outcome with one of these constants, because
// none of them is zero.
#ifdef __cplusplus
enum class derrno_outcome { done = 1, failed, in_doubt };
constexpr derrno_outcome DERRNO_DONE = derrno_outcome::done;
constexpr derrno_outcome DERRNO_FAILED = derrno_outcome::failed;
constexpr derrno_outcome DERRNO_IN_DOUBT = derrno_outcome::in_doubt;
#else
enum derrno_outcome {
    DERRNO_DONE = 1, // The request was applied.
    DERRNO_FAILED,   // The request was not applied.
    DERRNO_IN_DOUBT  // The request may have been applied.
};
#endif

// The result of a `verify` callback. Any other value, such as `true` or an error number, is treated
// as unknown.
enum derrno_verification {
    DERRNO_VERIFY_UNKNOWN = 0,      // The check failed. It is retried until the timeout expires.
    DERRNO_VERIFY_APPLIED = 0x7001, // The whole request was applied.
    DERRNO_VERIFY_NOT_APPLIED,      // The request was not applied.
    // For derrno_retry_poll(): derrno_retry_report_verification() will deliver the result.
    DERRNO_VERIFY_PENDING
};

// Tracks the health of one server. Requests that share a throttle back off and recover together.
//
// A zero-initialized throttle is ready to use. Threads may share it, and a child process may keep
// using it after fork().
struct derrno_throttle {
    uint32_t lock_;
    union {
        uint32_t words[sizeof(struct derrno_throttle_state_) / sizeof(uint32_t)];
        struct derrno_throttle_state_ state;
    } shared_;
};

// The retry options for one request. All members are optional. Any objects that they point to must
// outlive the loop.
struct derrno_retry_options {
    // How long to keep retrying, or DERRNO_NO_TIMEOUT. A timeout of zero allows a single attempt.
    // The timeout does not interrupt an attempt, so set a timeout in your client too.
    uint32_t timeout_ms;
    // Properties of the request: DERRNO_IDEMPOTENT and the other request flags in <derrno.h>.
    // Without flags, a request is retried only if it is known not to have been applied. If any
    // other bit is set, such as a fact, the request fails with DERRNO_STOP_MISUSE before anything
    // is sent. Add facts to each code with derrno_with_facts().
    uint32_t flags;
    // The throttle shared by all requests to the same server.
    struct derrno_throttle *throttle;
    // A callback that checks whether an in-doubt attempt was applied, usually by reading the data
    // back. It receives `arg`, and may be called several times. A request can reach the server
    // late, so a "not applied" result is not trusted until 3 s after the attempt was reported. The
    // callback is never called for a DERRNO_NON_ATOMIC request.
    enum derrno_verification (*verify)(void *arg);
    void *arg;
    // A cancellation flag. When it becomes nonzero, the request is cancelled within 100 ms, or as
    // soon as the attempt in flight is reported. A signal handler can set the flag directly;
    // another thread must use an atomic store.
    const volatile int *cancel_on;
};

// The state of one request. A zeroed struct represents a request that failed before its first
// attempt.
struct derrno_retry {
    struct derrno_retry_options options_;
    struct derrno_request_ request_;
    // The request's private throttle, or its working copy of the shared one.
    struct derrno_throttle_state_ throttle_;
    struct derrno_code code_;
    uint8_t doubt_; // the DERRNO_DOUBT_* bits of all attempts
    bool awaiting_report_;
    bool loop_ended_; // derrno_retry_next() has returned false
};

// What an event loop should do next; see derrno_retry_poll().
enum derrno_retry_action {
    DERRNO_FINISHED, // Read derrno_retry_outcome().
    DERRNO_WAIT, // Poll again after `wait_ms`, or after the next report if that comes first.
    DERRNO_SEND // Start an attempt, and report its result when it arrives.
};

struct derrno_retry_step {
    enum derrno_retry_action action;
    uint32_t wait_ms; // at least 1 for DERRNO_WAIT, and otherwise 0
};

// --- Private helpers -----------------------------------------------------------------------------

#define DERRNO_CANCEL_CHECK_MS_ 100u

// The port's macros expand only here, where no local variable can shadow a name that they use.
static inline uint32_t derrno_port_now_(void) { return DERRNO_NOW_MS(); }
static inline void derrno_port_sleep_(uint32_t derrno_ms_) { DERRNO_SLEEP_MS(derrno_ms_); }
#ifdef DERRNO_SERIAL
static inline uint32_t derrno_port_serial_(void) { return DERRNO_SERIAL(); }
#else
static inline uint32_t derrno_port_random_(void) { return DERRNO_RANDOM(); }
#endif
static inline uint32_t derrno_port_lock_(void) { return DERRNO_LOCK(); }
static inline void derrno_port_unlock_(uint32_t derrno_state_) {
    (void)derrno_state_; // a port may ignore it
    DERRNO_UNLOCK(derrno_state_);
}

#ifdef DERRNO_HOSTED_LOCK_
// fork() can copy a throttle while another thread holds its lock, in which case the child's copy of
// the lock is never released. A lock that remains held for 100 ms is therefore stolen. If its
// holder was merely slow, one update is lost, which the throttle tolerates. The state is copied in
// and out with atomic accesses, so there is no data race even in that case.
static inline struct derrno_throttle_state_ *derrno_retry_lock_(struct derrno_retry *retry,
                                                                uint32_t *lock_state) {
    struct derrno_throttle *throttle = retry->options_.throttle;
    *lock_state = 0;
    if (throttle) {
        uint32_t words[sizeof retry->throttle_ / sizeof(uint32_t)];
        (void)derrno_hosted_try_lock_(&throttle->lock_, 100);
        for (size_t i = 0; i < sizeof words / sizeof *words; i++) {
            words[i] = derrno_os_load_(&throttle->shared_.words[i]);
        }
        memcpy(&retry->throttle_, words, sizeof words);
    }
    return &retry->throttle_;
}

static inline void derrno_retry_unlock_(struct derrno_retry *retry, uint32_t lock_state) {
    struct derrno_throttle *throttle = retry->options_.throttle;
    if (throttle) {
        uint32_t words[sizeof retry->throttle_ / sizeof(uint32_t)];
        memcpy(words, &retry->throttle_, sizeof words);
        for (size_t i = 0; i < sizeof words / sizeof *words; i++) {
            derrno_os_store_(&throttle->shared_.words[i], words[i]);
        }
        derrno_os_store_(&throttle->lock_, lock_state);
    }
}
#else
static inline struct derrno_throttle_state_ *derrno_retry_lock_(struct derrno_retry *retry,
                                                                uint32_t *lock_state) {
    if (!retry->options_.throttle) {
        *lock_state = 0;
        return &retry->throttle_;
    }
    *lock_state = derrno_port_lock_();
    return &retry->options_.throttle->shared_.state;
}

static inline void derrno_retry_unlock_(struct derrno_retry *retry, uint32_t lock_state) {
    if (retry->options_.throttle) {
        derrno_port_unlock_(lock_state);
    }
}
#endif

static inline uint32_t derrno_retry_random_(const struct derrno_retry *retry, uint32_t now) {
#ifdef DERRNO_SERIAL
    return derrno_request_spread_(&retry->request_, derrno_port_serial_(), now);
#else
    (void)retry, (void)now;
    return derrno_port_random_();
#endif
}

static inline bool derrno_retry_is_cancelled_(const struct derrno_retry *retry) {
#if defined __GCC_ATOMIC_INT_LOCK_FREE && \
    __GCC_ATOMIC_INT_LOCK_FREE == 2 // otherwise the load would need libatomic
    return retry->options_.cancel_on &&
           __atomic_load_n(retry->options_.cancel_on, __ATOMIC_RELAXED);
#else
    return retry->options_.cancel_on && *retry->options_.cancel_on;
#endif
}

static inline void derrno_retry_record_(struct derrno_retry *retry, struct derrno_code code,
                                        derrno_verdict verdict, bool sent,
                                        uint32_t retry_after_ms) {
    const uint32_t now = derrno_port_now_();
    const uint32_t jitter = sent && derrno_is_ok(verdict) ? 0 : derrno_retry_random_(retry, now);
    uint32_t lock_state;
    struct derrno_throttle_state_ *throttle = derrno_retry_lock_(retry, &lock_state);
    derrno_request_report_(&retry->request_, throttle, verdict, sent, retry_after_ms, now, jitter);
    derrno_retry_unlock_(retry, lock_state);
    if (sent) retry->doubt_ |= derrno_doubt(verdict);
    retry->code_ = code;
    retry->awaiting_report_ = false;
}

// Runs the state machine, and returns a delay in milliseconds or a DERRNO_POLL_ value.
static inline uint32_t derrno_retry_advance_(struct derrno_retry *retry) {
    const bool cancelled = !retry->awaiting_report_ && derrno_retry_is_cancelled_(retry);
    const uint32_t now = derrno_port_now_();
    uint32_t lock_state, next;
    struct derrno_throttle_state_ *throttle = derrno_retry_lock_(retry, &lock_state);
    if (cancelled) {
        derrno_request_cancel_(&retry->request_, throttle);
    }
    next = derrno_request_poll_(&retry->request_, throttle, now);
    derrno_retry_unlock_(retry, lock_state);
    if (next == DERRNO_POLL_SEND_ || next == DERRNO_POLL_VERIFY_) {
        retry->awaiting_report_ = true;
    }
    return next;
}

// Records "no response" for an attempt or verification that was never reported, for example because
// of a `continue` statement.
static inline void derrno_retry_abandon_(struct derrno_retry *retry) {
    if (retry->awaiting_report_) {
        const uint32_t now = derrno_port_now_(), jitter = derrno_retry_random_(retry, now);
        uint32_t lock_state;
        struct derrno_throttle_state_ *throttle = derrno_retry_lock_(retry, &lock_state);
        derrno_request_abandon_(&retry->request_, throttle, now, jitter);
        derrno_retry_unlock_(retry, lock_state);
        retry->doubt_ |= DERRNO_DOUBT_UNKNOWN;
        retry->awaiting_report_ = false;
    }
}

// Returns the sentence that says why a request is in doubt, or "" if the reason is unknown.
static inline const char *derrno_retry_doubt_message_(const struct derrno_retry *retry) {
    const bool has_steps = (retry->options_.flags & DERRNO_NON_ATOMIC) != 0;
    const uint32_t doubt = retry->doubt_ | (has_steps ? DERRNO_DOUBT_EARLIER_STEP : 0u);
    if (doubt == 0 || (doubt & DERRNO_DOUBT_UNKNOWN) || retry->awaiting_report_ ||
        retry->request_.stop_reason == DERRNO_STOP_MISUSE) {
        return "";
    }
    return derrno_doubt_message(DERRNO_SET_(DERRNO_VERDICT_UNKNOWN, DERRNO_DOUBT_BITS_, doubt));
}

// Appends as much of `text` as fits, and returns the length that the string would have without
// truncation.
static inline size_t derrno_retry_append_(char *buffer, size_t size, size_t length,
                                          const char *text) {
    for (; *text != '\0'; text++, length++) {
        if (length + 1 < size) {
            buffer[length] = *text;
            buffer[length + 1] = '\0';
        }
    }
    return length;
}

// --- Starting a request and reporting results ----------------------------------------------------

// Starts a request and its timeout. `retry` need not be initialized, and may be reused.
static inline void derrno_retry_init(struct derrno_retry *retry,
                                     struct derrno_retry_options options) {
#ifdef __cplusplus
    *retry = derrno_retry();
#else
    *retry = (struct derrno_retry){.awaiting_report_ = false};
#endif
    retry->options_ = options;
    if (options.flags & ~DERRNO_ALL_FLAGS_) { // a fact, or a timeout assigned to the wrong member
        retry->request_.stop_reason = DERRNO_STOP_MISUSE;
        return;
    }
    derrno_request_init_(&retry->request_, derrno_port_now_(), options.timeout_ms,
                         DERRNO_CAST(uint8_t, options.flags), !!options.verify, !!options.throttle);
}

// Records the result of an attempt. Call it exactly once for each attempt, including a successful
// one. Calling it with no attempt in flight stops the request with DERRNO_STOP_MISUSE and the
// outcome DERRNO_IN_DOUBT.
static inline void derrno_retry_report(struct derrno_retry *retry, struct derrno_code code) {
    derrno_retry_record_(retry, code, derrno_classify(code), true, 0);
}

// Like derrno_retry_report(), but for an attempt that failed before the request was sent, for
// example while connecting. The attempt is treated as not applied, regardless of the code.
static inline void derrno_retry_report_unsent(struct derrno_retry *retry, struct derrno_code code) {
    derrno_retry_record_(retry, code, derrno_classify(code), false, 0);
}

// Like derrno_retry_report(), but uses `verdict` instead of classifying the code. `retry_after_ms`
// is the delay requested by the server, 0 if there is none, or DERRNO_RETRY_AFTER_NEVER.
static inline void derrno_retry_report_as(struct derrno_retry *retry, struct derrno_code code,
                                          derrno_verdict verdict, uint32_t retry_after_ms) {
    derrno_retry_record_(retry, code, verdict, true, retry_after_ms);
}

// Delivers the result of a `verify` callback that returned DERRNO_VERIFY_PENDING. Does nothing if
// no verification is pending.
static inline void derrno_retry_report_verification(struct derrno_retry *retry,
                                                    enum derrno_verification result) {
    const uint32_t now = derrno_port_now_();
    const bool applied = result == DERRNO_VERIFY_APPLIED,
               conclusive = applied || result == DERRNO_VERIFY_NOT_APPLIED;
    if (derrno_request_verified_(&retry->request_, conclusive, applied, now,
                                 derrno_retry_random_(retry, now))) {
        retry->awaiting_report_ = false;
    }
}

// Stops a request that has not finished. If an attempt is in flight, the outcome is in doubt, even
// if the attempt is reported later. It is safe to leave a loop without calling this function, but
// an unreported attempt then occupies a slot in the throttle for up to 3 s.
static inline void derrno_retry_cancel(struct derrno_retry *retry) {
    uint32_t lock_state;
    struct derrno_throttle_state_ *throttle = derrno_retry_lock_(retry, &lock_state);
    derrno_request_cancel_(&retry->request_, throttle);
    derrno_retry_unlock_(retry, lock_state);
    if (retry->awaiting_report_) retry->doubt_ |= DERRNO_DOUBT_UNKNOWN;
    retry->awaiting_report_ = false;
}

// --- Running the loop ----------------------------------------------------------------------------

// Returns the next step for an event loop, and calls `verify` if a verification is due. This
// function does not sleep between attempts.
//
// It returns DERRNO_WAIT until the current attempt or pending verification has been reported, even
// after the timeout expires. DERRNO_FINISHED therefore means that none of your callbacks still
// needs `retry`, unless you called derrno_retry_cancel().
static inline struct derrno_retry_step derrno_retry_poll(struct derrno_retry *retry) {
    struct derrno_retry_step step = {DERRNO_FINISHED, 0};
    uint32_t next;
    while ((next = derrno_retry_advance_(retry)) == DERRNO_POLL_VERIFY_) {
        const enum derrno_verification result = retry->options_.verify(retry->options_.arg);
        if (result != DERRNO_VERIFY_PENDING) {
            derrno_retry_report_verification(retry, result);
        }
    }
    if (next == DERRNO_POLL_SEND_) {
        step.action = DERRNO_SEND;
    } else if (next != DERRNO_POLL_FINISHED_) {
        step.action = DERRNO_WAIT;
        step.wait_ms = retry->options_.cancel_on && next > DERRNO_CANCEL_CHECK_MS_
                           ? DERRNO_CANCEL_CHECK_MS_
                           : next;
    }
    return step;
}

// Sleeps until the next attempt is due and returns true, which always means "send the request".
// Returns false when the request has finished. Calls `verify` when a verification is due. If the
// previous attempt was not reported, it is treated as in doubt.
//
// After this function has returned false, call derrno_retry_init() before the next loop. Otherwise,
// nothing is sent, and the request stops with DERRNO_STOP_MISUSE and an in-doubt outcome. This
// prevents the previous request's success from being attributed to the new request.
//
// Do not call this function from an event loop or from a client's callback thread; use
// derrno_retry_poll() there.
static inline bool derrno_retry_next(struct derrno_retry *retry) {
    if (retry->loop_ended_) { // the state machine treats this as a stray report
        derrno_request_report_(&retry->request_, &retry->throttle_, DERRNO_VERDICT_UNKNOWN, true, 0,
                               0, 0);
    }
    derrno_retry_abandon_(retry);
    for (;;) {
        const struct derrno_retry_step step = derrno_retry_poll(retry);
        if (step.action != DERRNO_WAIT) {
            retry->loop_ended_ = step.action == DERRNO_FINISHED;
            return !retry->loop_ended_;
        }
        if (retry->awaiting_report_) {
            // `verify` returned DERRNO_VERIFY_PENDING, but a blocking loop cannot wait for it.
            derrno_retry_abandon_(retry);
        } else {
            derrno_port_sleep_(step.wait_ms);
        }
    }
}

// --- Reading the result --------------------------------------------------------------------------

// Returns whether the request was applied. The result is valid at any time, including after
// `break`: an unreported attempt counts as in doubt, and a request that was never sent counts as
// failed.
static inline enum derrno_outcome derrno_retry_outcome(const struct derrno_retry *retry) {
    return DERRNO_CAST(enum derrno_outcome, derrno_request_outcome_(&retry->request_));
}
#if defined __GNUC__ && !defined __clang__ && !defined __cplusplus
// An outcome is not a boolean. The multiplication makes `gcc -Wall` warn about
// `if (derrno_retry_outcome(...))`.
#define derrno_retry_outcome(retry) \
    ((enum derrno_outcome)(1u * derrno_retry_outcome(retry))) // compare it with DERRNO_DONE
#endif

// Returns the reason why the request stopped without succeeding.
static inline enum derrno_stop_reason derrno_retry_stop_reason(const struct derrno_retry *retry) {
    return DERRNO_CAST(enum derrno_stop_reason, retry->request_.stop_reason);
}

// Returns the most recently reported code, or an all-zero code if there is none. Use
// derrno_retry_outcome() to determine whether the request was applied, because the last attempt can
// fail even though an earlier attempt was applied.
static inline struct derrno_code derrno_retry_code(const struct derrno_retry *retry) {
    return retry->code_;
}

// Returns the number of attempts that have been started.
static inline uint32_t derrno_retry_attempts(const struct derrno_retry *retry) {
    return retry->request_.attempts;
}

// Returns the number of milliseconds until the timeout expires: 0 if it has expired, or
// DERRNO_NO_TIMEOUT if there is none.
static inline uint32_t derrno_retry_remaining_ms(const struct derrno_retry *retry) {
    return derrno_request_remaining_ms_(&retry->request_, derrno_port_now_());
}

// Formats the outcome for use in a log message, for example "done after 2 attempts" or "in doubt
// after 1 attempt: a retry could apply the request twice (zookeeper:-4 CONNECTIONLOSS)". If the
// reasons for doubt are known, the sentence of derrno_doubt_message() follows.
//
// Like snprintf(), this function truncates its output to `size` bytes including the NUL and returns
// the full length. `buffer` may be NULL. Using this function links in the names of
// all codes, so a vendored copy must be generated with --names.
static inline size_t derrno_retry_format(char *buffer, size_t size,
                                         const struct derrno_retry *retry) {
    static const char *const reasons[] = {
        "",
        ": the error is not retryable",
        ": the error code is unknown",
        ": a retry could apply the request twice",
        ": the timeout expired",
        ": the server asked not to retry",
        ": the session or handle was lost",
        ": cancelled",
        ": the retry API was misused",
    };
    const enum derrno_outcome outcome = derrno_retry_outcome(retry);
    const char *word = outcome == DERRNO_DONE     ? "done"
                       : outcome == DERRNO_FAILED ? "failed"
                                                  : "in doubt";
    const char *sentence = derrno_retry_doubt_message_(retry);
    const size_t reason = retry->request_.stop_reason;
    char digits[11] = {0}, *first = &digits[10];
    size_t length, written;
    uint32_t rest = retry->request_.attempts;
    do {
        *--first = DERRNO_CAST(char, '0' + rest % 10);
    } while ((rest /= 10) != 0);

    if (!buffer || size > DERRNO_CAST(size_t, PTRDIFF_MAX)) {
        size = 0;
    }
    if (size > 0) {
        buffer[0] = '\0';
    }
    length = derrno_retry_append_(buffer, size, 0, word);
    length = derrno_retry_append_(buffer, size, length, " after ");
    length = derrno_retry_append_(buffer, size, length, first);
    length = derrno_retry_append_(buffer, size, length,
                                  retry->request_.attempts == 1 ? " attempt" : " attempts");
    length = derrno_retry_append_(buffer, size, length,
                                  reasons[reason < sizeof reasons / sizeof *reasons ? reason : 0]);
    if (outcome != DERRNO_DONE && (retry->code_.domain != 0 || retry->code_.native != 0)) {
        length = derrno_retry_append_(buffer, size, length, " (");
        written = length < size ? length : size;
        length += derrno_format(size > 0 ? buffer + written : buffer, size - written, retry->code_);
        length = derrno_retry_append_(buffer, size, length, ")");
    }
    if (outcome == DERRNO_IN_DOUBT && *sentence != '\0') {
        length = derrno_retry_append_(buffer, size, length, ". ");
        length = derrno_retry_append_(buffer, size, length, sentence);
    }
    return length;
}

#endif
