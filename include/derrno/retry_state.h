// SPDX-License-Identifier: Apache-2.0 OR MIT
//
// The retry loop's state machine, which has no clock, lock or sleep of its own. Programs use it
// through DERRNO_RETRY() or derrno_retry_poll(). Names that end in an underscore are private.
#ifndef DERRNO_RETRY_STATE_H
#define DERRNO_RETRY_STATE_H

#include <derrno.h>

#ifdef __cplusplus
extern "C" {
#endif

// The reason why a request stopped without succeeding.
enum derrno_stop_reason {
    DERRNO_STOP_NONE,           // The request succeeded, or the loop has not finished.
    DERRNO_STOP_NOT_RETRYABLE,  // Retrying would not fix the error.
    DERRNO_STOP_UNLISTED,       // The code is not in derrno's tables.
    DERRNO_STOP_NOT_IDEMPOTENT, // A retry could apply the request twice.
    DERRNO_STOP_DEADLINE,       // The timeout has expired, or would before the next attempt.
    DERRNO_STOP_PUSHBACK,       // The server asked the client not to retry.
    DERRNO_STOP_SESSION_LOST,   // The session or handle was lost; see DERRNO_OP_NEW_SESSION.
    DERRNO_STOP_CANCELLED,      // The application cancelled the request.
    DERRNO_STOP_MISUSE,         // A report was missing or unexpected, or the struct was reused.
    // The request met a conflict or was rolled back; see DERRNO_OP_TRANSACTION and _REREADS.
    DERRNO_STOP_CONFLICT,
    DERRNO_STOP_INVALID_OPTIONS, // An option is invalid or contradicts another. Nothing was sent.
    DERRNO_STOP_DEDUP_WINDOW // The timeout exceeds half of `dedup_window_ms`. Nothing was sent.
};

// The result of a `verify` callback. Any other value, such as `true` or an error number, counts as
// DERRNO_NOT_FOUND.
enum derrno_verification {
    // This request's write is there, as opposed to an identical one from another client.
    DERRNO_FOUND = 0x7001,
    // The write is not there now. This proves nothing, because it may still be in a buffer, a queue
    // or a Raft log. The loop asks again for about two seconds, and then stops in doubt.
    DERRNO_NOT_FOUND,
    // The write was not applied and never can be, for example because another client holds the key.
    DERRNO_RULED_OUT,
    // The check failed, and is worth repeating until the deadline. The loop treats this as a lost
    // connection.
    DERRNO_UNREACHABLE,
    // For event loops only: derrno_retry_report_verification() will deliver the result.
    DERRNO_PENDING
};

// --- Retry delays requested by the server --------------------------------------------------------
// Values for `retry_after_ms` in struct derrno_attempt. In a function's arguments, NULL, or a
// length above PTRDIFF_MAX, is treated as an empty string.

// The server asked the client not to retry.
#define DERRNO_RETRY_AFTER_NEVER UINT32_MAX

// Parses the value of the HTTP Retry-After header. Returns 0 for a date, or any other value that is
// not an integer.
uint32_t derrno_retry_after_http(const char *value, size_t len);

// Parses the value of grpc-retry-pushback-ms. Returns DERRNO_RETRY_AFTER_NEVER if it is negative or
// not a number.
uint32_t derrno_retry_after_grpc(const char *value, size_t len);

// Converts the `pressure` field of a Fluss put response, passed as the bit pattern of a float, to a
// delay of up to 3 s. Returns 0 if the pressure is negative or NaN.
uint32_t derrno_retry_after_fluss(uint32_t pressure);

// Returns 1000 if the body of a Fauna 429 response mentions a per-second rate limit, and
// otherwise 0. Library only.
uint32_t derrno_retry_after_fauna(const char *body, size_t len);

// --- Private -------------------------------------------------------------------------------------
// Every bit pattern is valid for the first two structs. Times are in milliseconds.

struct derrno_request_ {
    uint32_t created_at;
    uint32_t timeout_ms;
    uint32_t min_pause_ms;
    uint32_t max_pause_ms;
    uint32_t ready_at; // when the next step may start
    uint32_t resend_at; // when a retry with a token may start
    uint32_t free_at; // when a retry without a token may start
    uint32_t attempts;
    uint16_t round;
    uint8_t operation;
    uint8_t facts;
    uint8_t phase;
    uint8_t flags;
    uint8_t doubt;
    uint8_t reason;
    uint8_t lost;
    uint8_t follow_ups; // continuations or verifications since the latest attempt
    uint8_t not_found; // verifications that settled nothing, not counting outages
    uint8_t reserved;
};

struct derrno_budget_state_ {
    uint32_t tokens;
    uint32_t updated_at;
    uint16_t pause_ms;
    uint16_t round;
};

struct derrno_request_options_ {
    uint32_t timeout_ms;
    uint32_t min_pause_ms;
    uint32_t max_pause_ms;
    uint32_t dedup_window_ms;
    uint8_t operation; // without the bit of DERRNO_OP_WRITE
    uint8_t facts; // shifted right by DERRNO_FACT_SHIFT_
    bool can_verify;
};

struct derrno_request_failure_ {
    derrno_verdict verdict;
    uint32_t retry_after_ms;
    uint8_t facts; // shifted right by DERRNO_FACT_SHIFT_
    bool unsent;
};

#define DERRNO_FOREVER_ UINT32_MAX
#define DERRNO_PHASE_STOPPED_ 0

// The results of derrno_request_poll_(). Any other value is a delay in milliseconds.
#define DERRNO_POLL_FINISHED_ 0u
#define DERRNO_POLL_SEND_ 0xffffffffu
#define DERRNO_POLL_VERIFY_ 0xfffffffeu

// The results of derrno_request_outcome_(), which have the same values as enum derrno_outcome.
enum { DERRNO_OUTCOME_DONE_ = 1, DERRNO_OUTCOME_FAILED_, DERRNO_OUTCOME_IN_DOUBT_ };

void derrno_request_init_(struct derrno_request_ *request,
                          const struct derrno_request_options_ *options, uint32_t now);
uint32_t derrno_request_poll_(struct derrno_request_ *request, struct derrno_budget_state_ *budget,
                              uint32_t now);
void derrno_request_report_success_(struct derrno_request_ *request,
                                    struct derrno_budget_state_ *budget, uint32_t now);
void derrno_request_report_failure_(struct derrno_request_ *request,
                                    struct derrno_budget_state_ *budget,
                                    const struct derrno_request_failure_ *failure, uint32_t now,
                                    uint32_t random);
// `result` is an enum derrno_verification. For DERRNO_UNREACHABLE, `error` says why.
void derrno_request_report_verification_(struct derrno_request_ *request, uint32_t result,
                                         derrno_verdict error, uint32_t now, uint32_t random);
void derrno_request_cancel_(struct derrno_request_ *request);
uint8_t derrno_request_outcome_(const struct derrno_request_ *request);
uint8_t derrno_request_doubt_(const struct derrno_request_ *request);
uint8_t derrno_request_stop_reason_(const struct derrno_request_ *request);
bool derrno_request_lost_leader_(const struct derrno_request_ *request);
uint32_t derrno_request_remaining_ms_(const struct derrno_request_ *request, uint32_t now);

#ifdef __cplusplus
}
#endif

#endif
