// Makes the same calls on the Rust state machine and on ffi/vendor/retry.c, and compares every
// result and every byte of state. The fuzz target `retry_c` builds this file with -DFUZZING.
#include <derrno/retry_state.h>
#include <stdio.h>
#include <string.h>

// Keep pointers to the Rust functions, and compile the C functions under different names.
#define KEEP(name) static __typeof__(name) *const rust_##name = name, c_##name
KEEP(derrno_request_init);
KEEP(derrno_request_poll);
KEEP(derrno_request_report_success);
KEEP(derrno_request_report_failure);
KEEP(derrno_request_report_verification);
KEEP(derrno_request_report_misuse);
KEEP(derrno_request_attempts);
KEEP(derrno_request_lost);
KEEP(derrno_request_cancel);
KEEP(derrno_request_outcome);
KEEP(derrno_request_doubt);
KEEP(derrno_request_stop_reason);
KEEP(derrno_request_lost_leader);
KEEP(derrno_request_missing_facts);
KEEP(derrno_retry_after_http);
KEEP(derrno_retry_after_grpc);
KEEP(derrno_retry_after_fluss);
#undef DERRNO_INTERNAL_
#define DERRNO_INTERNAL_(name) c_##name
#define derrno_retry_after_http c_derrno_retry_after_http
#define derrno_retry_after_grpc c_derrno_retry_after_grpc
#define derrno_retry_after_fluss c_derrno_retry_after_fluss
#include "../../../../ffi/vendor/facts.c"
#include "../../../../ffi/vendor/retry.c"

enum { REQUESTS = 8 };

static struct world {
    struct derrno_request requests[REQUESTS];
    struct derrno_budget budget;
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
    static const uint32_t limits[] = {0, 20, 50, 100, 400, 4000, 30000, 60000, 65536, 0x7fff0000};
    const uint32_t choice = word(),
                   limit = limits[(choice >> 8) % (sizeof limits / sizeof *limits)];
    return choice & 1 ? word() >> (choice >> 1 & 31) : limit + (choice >> 24) % 3 - 1;
}

static uint32_t rarely(uint32_t value) { return word() % 8 == 0 ? value : 0; }

static derrno_verdict any_verdict(void) {
    // The default verdicts of the kinds ok, unavailable, connection_lost, timeout, throttled,
    // no_leader, not_leader and busy.
    static const uint32_t common[] = {0, 0x521a, 0x30641b, 0x621d, 0x521f, 0x5317, 0x5316, 0x5210};
    const uint32_t choice = word();
    derrno_verdict verdict = {common[choice & 7]};
    if (choice >> 3 & 1) { // any kind, including unknown ones
        do {
            verdict.bits = word() & ~DERRNO_UNLISTED;
        } while (derrno_kind(verdict) > DERRNO_KIND_INTERNAL + 2 && input_left == 0);
    }
    switch (choice >> 4 & 7) {
    case 0: return (derrno_verdict){word()};
    case 1: return DERRNO_WITH_EFFECT_(verdict, (choice >> 8) % 4);
    case 2: return DERRNO_SET_(verdict, DERRNO_LOST_BITS_, (choice >> 8) % 8);
    case 3:
    case 4: return DERRNO_SET_(verdict, DERRNO_ADVICE_BITS_, (choice >> 8) % 11);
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
        struct derrno_request *request = &world.requests[i]; \
        struct derrno_budget *budget = i % 2 ? &world.budget : NULL; \
        (void)budget, function(__VA_ARGS__); \
    })
#define BOTH(name, ...) \
    (CALL(rust, rust_derrno_request_##name, __VA_ARGS__), \
     CALL(c, c_derrno_request_##name, __VA_ARGS__))
#define SAME(name, ...) \
    (CALL(rust, rust_derrno_request_##name, __VA_ARGS__) == \
     CALL(c, c_derrno_request_##name, __VA_ARGS__))

static bool parsers_agree(void) {
    char text[12];
    const size_t length = word() % (sizeof text + 1);
    for (size_t i = 0; i < length; i++) {
        const uint32_t choice = word();
        text[i] = choice & 7 ? (char)('0' + (choice >> 8) % 10)
                             : " \t\n\v\f\r-/:\x80"[(choice >> 8) % 11];
    }
    const uint32_t bits = word();
    float pressure;
    memcpy(&pressure, &bits, sizeof pressure);
    return rust_derrno_retry_after_http(text, length) == c_derrno_retry_after_http(text, length) &&
           rust_derrno_retry_after_grpc(text, length) == c_derrno_retry_after_grpc(text, length) &&
           rust_derrno_retry_after_fluss(pressure) == c_derrno_retry_after_fluss(pressure);
}

// Makes one call, usually the one that the request is waiting for. Returns whether the two
// implementations agree.
static bool step(void) {
    const uint32_t choice = word(), i = choice % REQUESTS, random = word();
    const uint32_t leap = choice >> 24;
    now += leap < 4 ? number() : leap == 4 ? 0 - (word() & 0x3ff) : leap < 100 ? word() & 0xff : 0;

    const retry_request *const state = retry_view(&c.requests[i]);
    enum { INIT, POLL, FAILURE, VERIFIED, SUCCESS, CANCEL, CORRUPT, PARSE } call = POLL;
    if ((choice >> 8 & 15) == 0) {
        call = choice >> 12 & 7;
    } else if (retry_is_finished(state)) {
        call = INIT;
    } else if (retry_has(state, RETRY_IN_FLIGHT)) {
        const bool fails = choice >> 20 & 1; // often enough to exhaust the budget
        call = state->phase == RETRY_VERIFY ? VERIFIED : fails ? FAILURE : SUCCESS;
    }

    bool same = true;
    const bool flag = (choice >> 16 & 3) == 0;
    const derrno_verdict verdict =
        call == FAILURE || call == VERIFIED ? any_verdict() : (derrno_verdict){0};
    switch (call) {
    case INIT: {
        struct derrno_request_options options = {.timeout_ms = number()};
        options.min_pause_ms = rarely(number());
        options.max_pause_ms = rarely(number());
        options.dedup_window_ms = rarely(number());
        options.key_age_ms = rarely(number());
        options.resumed = rarely(1);
        const uint32_t operation = 1u << random % 6 >> 1;
        options.operation = (uint16_t)((operation ? operation : DERRNO_OP_SINGLE_WRITE) |
                                       (random & random >> 8 & 0x70) | (rarely(word()) & 0x1ff));
        options.facts = (uint8_t)rarely(word());
        options.can_verify = choice >> 18 & 1;
        BOTH(init, request, &options, now);
        break;
    }
    case POLL: same = SAME(poll, request, now); break;
    case FAILURE: {
        const uint32_t delay = rarely(number());
        const uint16_t facts = (uint16_t)(rarely(word()) & 0x1ff);
        BOTH(report_failure, request, verdict, facts, delay, flag, budget, now, random);
        break;
    }
    case VERIFIED: {
        const uint32_t result = flag               ? DERRNO_FOUND + word() % 5
                                : choice >> 18 & 1 ? DERRNO_NOT_FOUND
                                                   : DERRNO_UNREACHABLE;
        BOTH(report_verification, request, result, verdict, now, random);
        break;
    }
    case SUCCESS: BOTH(report_success, request, budget); break;
    case CANCEL: flag ? BOTH(report_misuse, request) : BOTH(cancel, request); break;
    case CORRUPT:
        flag ? corrupt(&rust.budget, &c.budget, sizeof(uint32_t))
             : corrupt(&rust.requests[i], &c.requests[i], sizeof *state);
        break;
    case PARSE: same = parsers_agree(); break;
    }
    same = same && memcmp(&rust, &c, sizeof c) == 0 && SAME(missing_facts, request) &&
           SAME(outcome, request) && SAME(doubt, request) && SAME(stop_reason, request) &&
           SAME(attempts, request) && SAME(lost, request) && SAME(lost_leader, request);
    if (!same) {
        fprintf(
            stderr,
            "call %d with verdict %#x differs: update ffi/vendor/retry.c to match core/src/retry\n",
            call, verdict.bits);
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
