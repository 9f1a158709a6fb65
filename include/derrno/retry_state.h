// SPDX-License-Identifier: Apache-2.0 OR MIT
//
// The part of <derrno/retry.h> that libderrno or the vendored derrno.c implements: the retry state
// machine, which has no clock, lock or sleep of its own. Include <derrno/retry.h> instead of this
// file. Names that end in an underscore are private.
#ifndef DERRNO_RETRY_STATE_H
#define DERRNO_RETRY_STATE_H

#include <derrno.h>

#ifdef __cplusplus
extern "C" {
#endif

// A timeout that never expires.
#define DERRNO_NO_TIMEOUT UINT32_MAX

// The reason why a request stopped without succeeding.
enum derrno_stop_reason {
    DERRNO_STOP_NONE,           // The request succeeded, or the loop has not finished.
    DERRNO_STOP_NOT_RETRYABLE,  // Retrying would not help.
    DERRNO_STOP_UNLISTED,       // The code is not in derrno's tables.
    DERRNO_STOP_NOT_IDEMPOTENT, // The request may have been applied, so a retry is not safe.
    DERRNO_STOP_DEADLINE,       // The timeout has expired, or would before the next attempt.
    DERRNO_STOP_PUSHBACK,       // The server asked the client not to retry.
    DERRNO_STOP_SESSION_LOST,   // The session or handle was lost, and DERRNO_CAN_RENEW is not set.
    DERRNO_STOP_CANCELLED,      // The application cancelled the request.
    // The caller reported with no attempt in flight, skipped init, or set an undefined flag.
    DERRNO_STOP_MISUSE
};

// --- Retry delays requested by the server --------------------------------------------------------
// Each function returns the `retry_after_ms` argument for derrno_retry_report_as(). NULL, or a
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
// These mirror derrno::retry::Request and derrno::retry::ThrottleState in the Rust crate. Every bit
// pattern is valid.

struct derrno_request_ {
    uint32_t created_at;
    uint32_t timeout_ms;
    uint32_t ready_at; // the earliest time for the next step
    uint32_t started_at; // when the latest attempt or verification started
    uint32_t first_doubt_at; // when the first attempt that is still in doubt started
    uint32_t last_doubt_at; // when the latest in-doubt attempt was reported
    uint32_t attempts;
    uint8_t phase;
    uint8_t flags;
    uint8_t situation; // DERRNO_IDEMPOTENT and the other request flags
    uint8_t stop_reason;
    uint8_t lost;
    uint8_t epoch; // the throttle's epoch when the latest attempt started
    uint8_t verifications; // how many verifications were inconclusive
    uint8_t continuations; // how many times the current attempt was continued
};

struct derrno_throttle_state_ {
    uint32_t paused_until;
    uint32_t updated_at; // when `in_flight` was last brought up to date
    uint32_t last_success_at;
    uint32_t last_failure_at;
    // When a result last arrived, or a delayed request last bypassed the full window.
    uint32_t last_progress_at;
    // The attempts that started in each of the last three periods, as of `updated_at`.
    uint16_t in_flight[3];
    uint16_t window; // the limit on attempts in flight, in units of 1/32; 0 means no limit
    uint16_t interval_ms; // the moving average of the time between successes
    uint16_t sequence; // the jitter seed for requests that the throttle delays
    uint8_t level; // the backoff level of the next pause
    uint8_t epoch; // incremented when a failure shrinks the window
    uint8_t responding; // whether the latest response was healthy
    uint8_t reserved;
};

// The results of derrno_request_poll_(). Any other value is a delay in milliseconds.
#define DERRNO_POLL_FINISHED_ 0u
#define DERRNO_POLL_SEND_ 0xffffffffu
#define DERRNO_POLL_VERIFY_ 0xfffffffeu

// The results of derrno_request_outcome_(), which have the same values as enum derrno_outcome.
enum { DERRNO_OUTCOME_DONE_ = 1, DERRNO_OUTCOME_FAILED_, DERRNO_OUTCOME_IN_DOUBT_ };

void derrno_request_init_(struct derrno_request_ *request, uint32_t now, uint32_t timeout_ms,
                          uint8_t situation, bool can_verify, bool shared);
uint32_t derrno_request_poll_(struct derrno_request_ *request,
                              struct derrno_throttle_state_ *throttle, uint32_t now);
void derrno_request_report_(struct derrno_request_ *request,
                            struct derrno_throttle_state_ *throttle, derrno_verdict verdict,
                            bool sent, uint32_t retry_after_ms, uint32_t now, uint32_t random);
// Returns false, and does nothing, if no verification is in flight.
bool derrno_request_verified_(struct derrno_request_ *request, bool conclusive, bool applied,
                              uint32_t now, uint32_t random);
void derrno_request_abandon_(struct derrno_request_ *request,
                             struct derrno_throttle_state_ *throttle, uint32_t now,
                             uint32_t random);
void derrno_request_cancel_(struct derrno_request_ *request,
                            struct derrno_throttle_state_ *throttle);
uint8_t derrno_request_outcome_(const struct derrno_request_ *request);
uint32_t derrno_request_remaining_ms_(const struct derrno_request_ *request, uint32_t now);
uint32_t derrno_request_spread_(const struct derrno_request_ *request, uint32_t serial,
                                uint32_t now);

#ifdef __cplusplus
}
#endif

#endif
