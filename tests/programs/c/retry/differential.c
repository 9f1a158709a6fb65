// Makes the same calls on the Rust state machine and on ffi/vendor/retry.c, and compares every
// result and every byte of state. The fuzz target `retry_c` builds this file with -DFUZZING.
#include <derrno/retry_state.h>
#include <stdio.h>
#include <string.h>

// Keep pointers to the Rust functions, and compile the C functions under different names.
#define KEEP(name) static __typeof__(name) *const rust_##name = name, c_##name
KEEP(derrno_request_init_);
KEEP(derrno_request_poll_);
KEEP(derrno_request_report_success_);
KEEP(derrno_request_report_failure_);
KEEP(derrno_request_report_verification_);
KEEP(derrno_request_cancel_);
KEEP(derrno_request_outcome_);
KEEP(derrno_request_doubt_);
KEEP(derrno_request_stop_reason_);
KEEP(derrno_request_lost_leader_);
KEEP(derrno_request_remaining_ms_);
KEEP(derrno_retry_after_http);
KEEP(derrno_retry_after_grpc);
KEEP(derrno_retry_after_fluss);
#define derrno_request_init_ c_derrno_request_init_
#define derrno_request_poll_ c_derrno_request_poll_
#define derrno_request_report_success_ c_derrno_request_report_success_
#define derrno_request_report_failure_ c_derrno_request_report_failure_
#define derrno_request_report_verification_ c_derrno_request_report_verification_
#define derrno_request_cancel_ c_derrno_request_cancel_
#define derrno_request_outcome_ c_derrno_request_outcome_
#define derrno_request_doubt_ c_derrno_request_doubt_
#define derrno_request_stop_reason_ c_derrno_request_stop_reason_
#define derrno_request_lost_leader_ c_derrno_request_lost_leader_
#define derrno_request_remaining_ms_ c_derrno_request_remaining_ms_
#define derrno_retry_after_http c_derrno_retry_after_http
#define derrno_retry_after_grpc c_derrno_retry_after_grpc
#define derrno_retry_after_fluss c_derrno_retry_after_fluss
#include "../../../../ffi/vendor/retry.c"

enum { REQUESTS = 8 };

static struct world {
    struct derrno_request_ requests[REQUESTS];
    struct derrno_budget_state_ budget;
} rust, c;

static const uint8_t *input;
static size_t input_left;
static uint64_t generator;
static uint32_t now;

// Returns the next 32 bits of the input, or a pseudorandom number once the input is exhausted.
static uint32_t word(void) {
    generator = generator * 6364136223846793005u + 1442695040888963407u;
    uint32_t next = (uint32_t)(generator >> 32);
    if (input_left >= sizeof next) {
        memcpy(&next, input, sizeof next);
        input += sizeof next, input_left -= sizeof next;
    }
    return next;
}

// Returns a number of any magnitude, or a number close to a threshold of the state machine.
static uint32_t number(void) {
    static const uint32_t limits[] = {0,     100,   800,   1024,  4000,      6400,
                                      10000, 30000, 60000, 65536, 0x7fff0000};
    const uint32_t choice = word(),
                   limit = limits[(choice >> 8) % (sizeof limits / sizeof *limits)];
    return choice & 1 ? word() >> (choice >> 1 & 31) : limit + (choice >> 24) % 3 - 1;
}

static uint32_t rarely(uint32_t value) { return word() % 8 == 0 ? value : 0; }

static derrno_verdict any_verdict(void) {
    static const derrno_verdict common[] = {
        DERRNO_VERDICT_OK,         DERRNO_VERDICT_UNAVAILABLE, DERRNO_VERDICT_CONNECTION_LOST,
        DERRNO_VERDICT_TIMEOUT,    DERRNO_VERDICT_THROTTLED,   DERRNO_VERDICT_NO_LEADER,
        DERRNO_VERDICT_NOT_LEADER, DERRNO_VERDICT_BUSY,
    };
    const uint32_t choice = word();
    derrno_verdict verdict = common[choice & 7];
    if (choice >> 3 & 1) { // any kind, including unknown ones
        while (derrno_kind(verdict = word() & ~DERRNO_UNLISTED) > DERRNO_KIND_INTERNAL + 2 &&
               input_left == 0) {}
    }
    switch (choice >> 4 & 7) {
    case 0: return word();
    case 1: return DERRNO_WITH_EFFECT(verdict, (choice >> 8) % 4);
    case 2: return DERRNO_WITH_LOST(verdict, (choice >> 8) % 8);
    case 3:
    case 4: return DERRNO_WITH_ADVICE(verdict, (choice >> 8) % 11);
    default: return verdict;
    }
}

static void corrupt(void *in_rust, void *in_c, size_t size) {
    const size_t at = word() % size & ~(size_t)1;
    const uint16_t value = (uint16_t)number();
    memcpy((uint8_t *)in_rust + at, &value, sizeof value);
    memcpy((uint8_t *)in_c + at, &value, sizeof value);
}

// `request` and `budget` stand for each implementation's own state.
#define CALL(world, function, ...) \
    __extension__({ \
        struct derrno_request_ *request = &world.requests[i]; \
        struct derrno_budget_state_ *budget = &world.budget; \
        (void)budget, function(__VA_ARGS__); \
    })
#define BOTH(name, ...) \
    (CALL(rust, rust_derrno_request_##name##_, __VA_ARGS__), \
     CALL(c, c_derrno_request_##name##_, __VA_ARGS__))
#define SAME(name, ...) \
    (CALL(rust, rust_derrno_request_##name##_, __VA_ARGS__) == \
     CALL(c, c_derrno_request_##name##_, __VA_ARGS__))

static bool parsers_agree(void) {
    char text[12];
    const size_t length = word() % (sizeof text + 1);
    for (size_t i = 0; i < length; i++) {
        const uint32_t choice = word();
        text[i] = choice & 7 ? (char)('0' + (choice >> 8) % 10)
                             : " \t\n\v\f\r-/:\x80"[(choice >> 8) % 11];
    }
    const uint32_t bits = word();
    return rust_derrno_retry_after_http(text, length) == c_derrno_retry_after_http(text, length) &&
           rust_derrno_retry_after_grpc(text, length) == c_derrno_retry_after_grpc(text, length) &&
           rust_derrno_retry_after_fluss(bits) == c_derrno_retry_after_fluss(bits);
}

// Makes one call, usually the one that the request is waiting for. Returns whether the two
// implementations agree.
static bool step(void) {
    const uint32_t choice = word(), i = choice % REQUESTS, random = word();
    const uint32_t leap = choice >> 24;
    now += leap < 4 ? number() : leap == 4 ? 0 - (word() & 0x3ff) : leap < 100 ? word() & 0xff : 0;

    enum { INIT, POLL, FAILURE, VERIFIED, SUCCESS, CANCEL, CORRUPT, PARSE } call = POLL;
    if ((choice >> 8 & 15) == 0) {
        call = choice >> 12 & 7;
    } else if (retry_is_finished(&c.requests[i])) {
        call = INIT;
    } else if (retry_has(&c.requests[i], RETRY_IN_FLIGHT)) {
        call = c.requests[i].phase == RETRY_VERIFY ? VERIFIED
               : choice >> 20 & 7                  ? FAILURE
                                                   : SUCCESS;
    }

    bool same = true;
    const bool flag = (choice >> 16 & 3) == 0;
    const derrno_verdict verdict = call == FAILURE || call == VERIFIED ? any_verdict() : 0;
    switch (call) {
    case INIT: {
        struct derrno_request_options_ options = {.timeout_ms = number()};
        options.min_pause_ms = rarely(number());
        options.max_pause_ms = rarely(number());
        options.dedup_window_ms = rarely(number());
        options.operation =
            (uint8_t)((1u << random % 5 >> 1) | (random & random >> 8 & 0x70) | rarely(word()));
        options.facts = (uint8_t)rarely(word());
        options.can_verify = choice >> 18 & 1;
        BOTH(init, request, &options, now);
        break;
    }
    case POLL: same = SAME(poll, request, budget, now); break;
    case FAILURE: {
        struct derrno_request_failure_ failure = {verdict, rarely(number()), 0, flag};
        failure.facts = (uint8_t)rarely(word());
        BOTH(report_failure, request, budget, &failure, now, random);
        break;
    }
    case VERIFIED: {
        const uint32_t result = flag               ? DERRNO_FOUND + word() % 5
                                : choice >> 18 & 1 ? DERRNO_NOT_FOUND
                                                   : DERRNO_UNREACHABLE;
        BOTH(report_verification, request, result, verdict, now, random);
        break;
    }
    case SUCCESS: BOTH(report_success, request, budget, now); break;
    case CANCEL: BOTH(cancel, request); break;
    case CORRUPT:
        flag ? corrupt(&rust.budget, &c.budget, sizeof c.budget)
             : corrupt(&rust.requests[i], &c.requests[i], sizeof *c.requests);
        break;
    case PARSE: same = parsers_agree(); break;
    }
    same = same && memcmp(&rust, &c, sizeof c) == 0 && SAME(remaining_ms, request, now) &&
           SAME(outcome, request) && SAME(doubt, request) && SAME(stop_reason, request) &&
           SAME(lost_leader, request);
    if (!same) {
        fprintf(
            stderr,
            "call %d with verdict %#x differs: update ffi/vendor/retry.c to match core/src/retry\n",
            call, verdict);
        for (size_t at = 0; at < sizeof c; at++) {
            const uint8_t in_rust = ((uint8_t *)&rust)[at], in_c = ((uint8_t *)&c)[at];
            if (in_rust != in_c) {
                fprintf(stderr, "byte %zu of struct world: Rust %u, C %u\n", at, in_rust, in_c);
            }
        }
    }
    return same;
}

// Makes at least `steps` calls, using `bytes` to select each one until the input runs out.
bool derrno_retry_agrees(const uint8_t *bytes, size_t length, uint32_t steps) {
    memset(&rust, 0, sizeof rust);
    c = rust;
    input = bytes, input_left = length, generator = length, now = 0;
    for (uint32_t done = 0; done < steps || input_left >= sizeof(uint32_t); done++) {
        if (!step()) {
            return false;
        }
    }
    return true;
}

#ifndef FUZZING
int main(void) { return !derrno_retry_agrees(NULL, 0, 3000000); }
#endif
