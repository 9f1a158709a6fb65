// SPDX-License-Identifier: Apache-2.0 OR MIT
//
// The part of the retry loop that needs no clock, lock or sleep.
#ifndef DERRNO_RETRY_STATE_H
#define DERRNO_RETRY_STATE_H

#include <derrno.h>

#ifdef __cplusplus
extern "C" {
#endif

// The reason why a request stopped without succeeding.
enum derrno_stop_reason {
    DERRNO_STOP_NONE, // The request succeeded, or the loop has not finished.
    DERRNO_STOP_NOT_RETRYABLE, // Retrying would not fix the error.
    DERRNO_STOP_UNLISTED, // The code is not in derrno's tables.
    DERRNO_STOP_NOT_IDEMPOTENT, // A retry could apply the request twice.
    DERRNO_STOP_DEADLINE, // The timeout has expired, or would before the next attempt.
    DERRNO_STOP_PUSHBACK, // The server asked the client not to retry.
    DERRNO_STOP_SESSION_LOST, // The session or handle was lost; see DERRNO_OP_NEW_SESSION.
    DERRNO_STOP_CANCELLED, // The application cancelled the request.
    DERRNO_STOP_MISUSE, // A report was missing or unexpected, or the struct was reused.
    // The request met a conflict or was rolled back; see DERRNO_OP_TRANSACTION and _REREADS.
    DERRNO_STOP_CONFLICT,
    DERRNO_STOP_INVALID_OPTIONS, // An option is invalid or contradicts another. Nothing was sent.
    // A write is in doubt, and the server might not recognize a resend, for example because its key
    // has used up half of `dedup_window_ms`, or because the window could not be read.
    DERRNO_STOP_DEDUP_WINDOW,
    DERRNO_STOP_BUDGET // The budget denied a retry.
};

// The result of a `verify` callback. Any other value, such as `true` or an error number, settles
// nothing: the loop asks again for about two seconds, and then stops in doubt.
enum derrno_verification {
    // This request's write is there, as opposed to an identical one from another client.
    DERRNO_FOUND = 0x7001,
    // The write is not there now. This proves nothing, because it may still be in a buffer, a queue
    // or a Raft log. The loop asks again for about two seconds, and then stops in doubt. If no
    // attempt was in doubt, and only the key was rejected, the request fails at once.
    DERRNO_NOT_FOUND,
    // The write was not applied and never can be, for example because another client holds the key.
    DERRNO_RULED_OUT,
    // The check failed, and is worth repeating until the deadline. The loop treats this as a lost
    // connection.
    DERRNO_UNREACHABLE,
    // For event loops only: derrno_retry_report_verification() will deliver the result.
    DERRNO_PENDING
};

// Stops retries while a server fails more than about one request in ten, so that a crowd of clients
// cannot keep it overloaded. A budget also makes requests give up during an outage, so use one only
// if the server has many clients. This is gRPC's retry throttle.
//
// A zero-initialized budget is ready to use, and threads may share it.
struct derrno_budget {
    uint32_t opaque_[4];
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

// Converts the `pressure` field of a Fluss put response, from 0 to 1, to a delay of up to 3 s.
// Returns 0 if the pressure is negative or NaN.
uint32_t derrno_retry_after_fluss(float pressure);

// Returns 1000 if the body of a Fauna 429 response mentions a per-second rate limit, and
// otherwise 0. Library only.
uint32_t derrno_retry_after_fauna(const char *body, size_t len);

// --- Internal: the state machine -----------------------------------------------------------------
// Use DERRNO_RETRY() or derrno_retry_poll() instead. This section can change in any release.
//
// Call derrno_request_poll() for the next step, and report each result exactly once. `now` is a
// monotonic time in milliseconds, which may wrap around, and the low 15 bits of `random` must be
// random. Only `budget` may be NULL. The derrno_retry_ functions of the same names document the
// rest.

// The state of one request. Do not copy it: a failure that is reported to a copy is lost.
struct derrno_request {
    uint32_t opaque_[16];
};

// See struct derrno_retry_options. Here, a time that never expires is UINT32_MAX.
struct derrno_request_options {
    uint32_t timeout_ms;
    uint32_t min_pause_ms;
    uint32_t max_pause_ms;
    uint32_t dedup_window_ms;
    uint32_t key_age_ms;
    uint16_t facts; // as in struct derrno_status
    uint16_t operation;
    bool can_verify;
    bool resumed;
    uint16_t reserved[3]; // must be zero
};

// The results of derrno_request_poll(). Any other value is a delay in milliseconds.
#define DERRNO_POLL_FINISHED 0u
#define DERRNO_POLL_SEND 0xffffffffu
#define DERRNO_POLL_VERIFY 0xfffffffeu

// vendor: if library
#define derrno_request_init DERRNO_INTERNAL_(derrno_request_init)
#define derrno_request_poll DERRNO_INTERNAL_(derrno_request_poll)
#define derrno_request_report_success DERRNO_INTERNAL_(derrno_request_report_success)
#define derrno_request_report_failure DERRNO_INTERNAL_(derrno_request_report_failure)
#define derrno_request_report_verification DERRNO_INTERNAL_(derrno_request_report_verification)
#define derrno_request_report_misuse DERRNO_INTERNAL_(derrno_request_report_misuse)
#define derrno_request_cancel DERRNO_INTERNAL_(derrno_request_cancel)
#define derrno_request_outcome DERRNO_INTERNAL_(derrno_request_outcome)
#define derrno_request_doubt DERRNO_INTERNAL_(derrno_request_doubt)
#define derrno_request_stop_reason DERRNO_INTERNAL_(derrno_request_stop_reason)
#define derrno_request_attempts DERRNO_INTERNAL_(derrno_request_attempts)
#define derrno_request_lost DERRNO_INTERNAL_(derrno_request_lost)
#define derrno_request_lost_leader DERRNO_INTERNAL_(derrno_request_lost_leader)
#define derrno_request_missing_facts DERRNO_INTERNAL_(derrno_request_missing_facts)
// vendor: end

void derrno_request_init(struct derrno_request *request,
                         const struct derrno_request_options *options, uint32_t now);
uint32_t derrno_request_poll(struct derrno_request *request, uint32_t now);
void derrno_request_report_success(struct derrno_request *request, struct derrno_budget *budget);
// `facts` is the member of struct derrno_status; see struct derrno_attempt for the others.
void derrno_request_report_failure(struct derrno_request *request, derrno_verdict verdict,
                                   uint16_t facts, uint32_t retry_after_ms, bool unsent,
                                   struct derrno_budget *budget, uint32_t now, uint32_t random);
// `result` is an enum derrno_verification. For DERRNO_UNREACHABLE, `error` says why.
void derrno_request_report_verification(struct derrno_request *request, uint32_t result,
                                        derrno_verdict error, uint32_t now, uint32_t random);
// Stops the request in doubt with DERRNO_STOP_MISUSE, even if it has already succeeded.
void derrno_request_report_misuse(struct derrno_request *request);
void derrno_request_cancel(struct derrno_request *request);
// Returns an enum derrno_outcome.
uint8_t derrno_request_outcome(const struct derrno_request *request);
// Returns the DERRNO_DOUBT_* reasons of all attempts.
uint8_t derrno_request_doubt(const struct derrno_request *request);
uint8_t derrno_request_stop_reason(const struct derrno_request *request);
uint32_t derrno_request_attempts(const struct derrno_request *request);
uint8_t derrno_request_lost(const struct derrno_request *request);
bool derrno_request_lost_leader(const struct derrno_request *request);
// Returns the facts that would have kept the request out of doubt, as in struct derrno_status.
uint16_t derrno_request_missing_facts(const struct derrno_request *request);

#ifdef __cplusplus
}
#endif

#endif
