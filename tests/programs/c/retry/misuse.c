// Tests correct and incorrect uses of <derrno/retry.h>. The safety rules have tests of their own.
#include "clock.h"

#define WRITE .operation = DERRNO_OP_SINGLE_WRITE
#define START(...) derrno_retry_init(&retry, (struct derrno_retry_options){__VA_ARGS__})
// Runs a loop whose first attempt returns `first`, and whose later attempts return `rest`.
#define RUN(first, rest, ...) \
    DERRNO_RETRY(&retry, __VA_ARGS__) \
    derrno_retry_report(&retry, derrno_retry_attempts(&retry) == 1 ? first : rest)
#define ENDED(outcome, reason, attempts) \
    CHECK(derrno_retry_outcome(&retry) == DERRNO_##outcome && \
          derrno_retry_attempts(&retry) == (attempts) && \
          derrno_retry_stop_reason(&retry) == DERRNO_STOP_##reason)

static struct derrno_retry retry;
static int verifications;

// A `verify` callback that returns the value that `arg` points to.
static enum derrno_verification fixed_result(const struct derrno_retry *given, void *arg) {
    CHECK(given == &retry);
    verifications++;
    return (enum derrno_verification)(*(const int *)arg);
}

// Polls and waits until the next step is not a wait, or a verification has started.
static enum derrno_retry_action advance(void) {
    const int before = verifications;
    struct derrno_retry_step step;
    while ((step = derrno_retry_poll(&retry)).action == DERRNO_WAIT && verifications == before) {
        virtual_sleep(step.wait_ms);
    }
    return step.action;
}

static void outcomes(void) {
    RUN(OK, OK, WRITE, .timeout_ms = 30000);
    ENDED(DONE, NONE, 1);
    CHECK(sleeps == 0 && draws == 0);
    RUN(INVALID, OK, WRITE, .timeout_ms = 30000);
    ENDED(FAILED, NOT_RETRYABLE, 1);
    CHECK(derrno_retry_status(&retry).native == INVALID.native);
    RUN(LOST, OK, .timeout_ms = 30000, .operation = DERRNO_OP_SINGLE_WRITE);
    ENDED(IN_DOUBT, NOT_IDEMPOTENT, 1);
    RUN(REFUSED, OK, .operation = DERRNO_OP_READ);
    ENDED(FAILED, DEADLINE, 1);
    RUN(derrno_from_errno(EEXIST), OK, WRITE, .facts = DERRNO_FACT_SENT_ONCE);
    ENDED(FAILED, NOT_RETRYABLE, 1);

    const uint32_t start = now;
    RUN(REFUSED, OK, WRITE, .timeout_ms = 5000, .min_pause_ms = 700, .max_pause_ms = 700);
    CHECK(now - start == 700);

    DERRNO_RETRY(&retry, .timeout_ms = DERRNO_FOREVER, .operation = DERRNO_OP_READ) {
        const bool is_retry = derrno_retry_attempts(&retry) > 1;
        CHECK(derrno_retry_lost_leader(&retry) == is_retry);
        CHECK(derrno_retry_lost(&retry) == (is_retry ? DERRNO_LOST_LINK : DERRNO_LOST_NOTHING));
        derrno_retry_report(&retry, is_retry ? OK : LOST);
    }
    ENDED(DONE, NONE, 2);
}

static void verify(void) {
    int result = DERRNO_FOUND;
    const struct derrno_retry_options options = {WRITE, .timeout_ms = 30000, .verify = fixed_result,
                                                 .arg = &result};
#define VERIFY(value) \
    result = value; \
    DERRNO_RETRY_WITH(&retry, options) \
    derrno_retry_report(&retry, derrno_retry_attempts(&retry) == 1 ? LOST : OK)
    VERIFY(DERRNO_FOUND);
    ENDED(DONE, NONE, 1);
    VERIFY(DERRNO_RULED_OUT);
    ENDED(DONE, NONE, 2);
    VERIFY(DERRNO_UNREACHABLE);
    ENDED(IN_DOUBT, DEADLINE, 1);
    VERIFY(DERRNO_PENDING);
    ENDED(IN_DOUBT, MISUSE, 1);
    static const int not_found[] = {DERRNO_NOT_FOUND, false, true, 2, 3, -1};
    for (size_t i = 0; i < sizeof not_found / sizeof *not_found; i++) {
        VERIFY(not_found[i]);
        ENDED(IN_DOUBT, NOT_IDEMPOTENT, 1);
    }
}

static void invalid_options(void) {
    static const struct derrno_retry_options invalid[] = {
        {.timeout_ms = 30000},
        {WRITE, .timeout_ms = -1},
        {WRITE, .min_pause_ms = -1},
        {WRITE, .max_pause_ms = -1},
        {.operation = DERRNO_OP_UNIQUE, .dedup_window_ms = -1},
        {.timeout_ms = DERRNO_OP_READ, .operation = 30000},
        {.operation = DERRNO_OP_READ | DERRNO_OP_SINGLE_WRITE},
        {.operation = DERRNO_OP_UNIQUE | DERRNO_OP_IDEMPOTENT},
        {.operation = DERRNO_OP_UNIQUE | DERRNO_OP_REREADS},
        {.operation = DERRNO_FACT_READ},
        {WRITE, .facts = DERRNO_OP_SINGLE_WRITE},
        {.operation = DERRNO_OP_TRANSACTION, .facts = DERRNO_FACT_BEFORE_COMMIT},
        {.operation = DERRNO_OP_SEVERAL_STEPS, .verify = fixed_result},
    };
    for (size_t i = 0; i < sizeof invalid / sizeof *invalid; i++) {
        DERRNO_RETRY_WITH(&retry, invalid[i]) CHECK(false);
        ENDED(FAILED, INVALID_OPTIONS, 0);
    }
}

static void only_a_successful_code_is_a_success(void) {
    const struct derrno_attempt attempts[] = {
        {.unsent = false},
        {.status = derrno_from_errno(0)},
        {.status = LOST, .advice = (enum derrno_advice)0x30}, // would reach into the effect
        {.status = OK, .unsent = true},
    };
    for (size_t i = 0; i < sizeof attempts / sizeof *attempts; i++) {
        DERRNO_RETRY(&retry, WRITE, .timeout_ms = 30000)
            derrno_retry_report_attempt(&retry, attempts[i]);
        CHECK(derrno_retry_outcome(&retry) ==
              (attempts[i].unsent ? DERRNO_FAILED : DERRNO_IN_DOUBT));
    }
}

static void only_facts_clear_the_doubt_of_a_listed_code(void) {
    struct derrno_attempt attempt = {.status = LOST, .advice = DERRNO_ADVICE_BACKOFF};
    DERRNO_RETRY(&retry, WRITE, .timeout_ms = 30000) derrno_retry_report_attempt(&retry, attempt);
    ENDED(IN_DOUBT, NOT_IDEMPOTENT, 1);
    attempt.status = derrno_with_facts(LOST, DERRNO_FACT_NOT_SENT);
    DERRNO_RETRY(&retry, WRITE, .timeout_ms = 30000) derrno_retry_report_attempt(&retry, attempt);
    CHECK(derrno_retry_outcome(&retry) == DERRNO_FAILED);
}

// Without warnings, a comparison of an effect with an outcome still gives the right answer.
static void outcomes_have_the_numbers_of_effects(void) {
    CHECK((int)DERRNO_DONE == (int)DERRNO_EFFECT_APPLIED);
    CHECK((int)DERRNO_FAILED == (int)DERRNO_EFFECT_NOT_APPLIED);
    CHECK((int)DERRNO_IN_DOUBT == (int)DERRNO_EFFECT_MAYBE_APPLIED);
}

static void missing_and_extra_reports(void) {
    DERRNO_RETRY(&retry, .timeout_ms = 30000, .operation = DERRNO_OP_IDEMPOTENT) continue;
    ENDED(IN_DOUBT, MISUSE, 1);
    DERRNO_RETRY(&retry, WRITE, .timeout_ms = 30000) break;
    ENDED(IN_DOUBT, NONE, 1);
    DERRNO_RETRY(&retry, WRITE, .timeout_ms = 30000)
        derrno_retry_report_verification(&retry, DERRNO_FOUND);
    ENDED(IN_DOUBT, MISUSE, 1);
    for (int i = 0; i < 4; i++) {
        DERRNO_RETRY(&retry, WRITE, .timeout_ms = 30000) {
            derrno_retry_report(&retry, i / 2 ? OK : REFUSED);
            derrno_retry_report(&retry, i % 2 ? OK : REFUSED);
        }
        ENDED(IN_DOUBT, MISUSE, 1);
    }
}

static void reuse(void) {
    int sent = 0;
    struct derrno_retry inner[2], *next = inner;
    for (int i = 0; i < 2; i++) {
        DERRNO_RETRY(&retry, WRITE, .timeout_ms = 30000) {
            DERRNO_RETRY(next++, WRITE, .timeout_ms = 30000) derrno_retry_report(&inner[i], OK);
            sent++;
            derrno_retry_report(&retry, OK);
            break;
        }
    }
    CHECK(sent == 2 && next == inner + 2);

    CHECK(advance() == DERRNO_FINISHED);
    ENDED(DONE, NONE, 1);
    CHECK(advance() == DERRNO_FINISHED);
    ENDED(IN_DOUBT, MISUSE, 1);
    memset(&retry, 0, sizeof retry);
    CHECK(advance() == DERRNO_FINISHED);
    ENDED(IN_DOUBT, MISUSE, 0);
}

static void retry_after(void) {
    const uint32_t start = now;
    struct derrno_attempt attempt = {.status = INVALID, .advice = DERRNO_ADVICE_BACKOFF};
    attempt.retry_after_ms = derrno_retry_after_http(" 5 ", 3);
    DERRNO_RETRY(&retry, WRITE, .timeout_ms = DERRNO_FOREVER) {
        derrno_retry_report_attempt(&retry, attempt);
        attempt.retry_after_ms = derrno_retry_after_grpc("-1", 2);
    }
    ENDED(FAILED, PUSHBACK, 2);
    CHECK(now - start >= 5000 && now - start <= 5625);
    CHECK(derrno_retry_after_http(NULL, 3) == 0 &&
          derrno_retry_after_grpc(NULL, 3) == DERRNO_RETRY_AFTER_NEVER);
}

static void event_loop(void) {
    int found = DERRNO_PENDING, stop = 0;
    START(WRITE, .timeout_ms = 30000, .verify = fixed_result, .arg = &found);
    CHECK(advance() == DERRNO_SEND && derrno_retry_poll(&retry).action == DERRNO_WAIT);
    verifications = 0;
    derrno_retry_report(&retry, LOST);
    CHECK(advance() == DERRNO_WAIT && derrno_retry_poll(&retry).action == DERRNO_WAIT);
    derrno_retry_report_verification(&retry, DERRNO_NOT_FOUND);
    CHECK(advance() == DERRNO_WAIT && verifications == 2);
    derrno_retry_report_verification(&retry, DERRNO_FOUND);
    CHECK(advance() == DERRNO_FINISHED);
    ENDED(DONE, NONE, 1);

    // Neither the timeout nor the cancel flag finishes a request whose attempt is in flight.
    START(WRITE, .timeout_ms = 1000, .cancel_on = &stop);
    CHECK(advance() == DERRNO_SEND);
    now += 5000, stop = 1;
    CHECK(derrno_retry_poll(&retry).action == DERRNO_WAIT);
    derrno_retry_report(&retry, OK);
    CHECK(advance() == DERRNO_FINISHED);
    ENDED(DONE, NONE, 1);

    RUN(OK, OK, WRITE, .timeout_ms = 1000, .cancel_on = &stop);
    ENDED(FAILED, CANCELLED, 0);
    START(WRITE, .timeout_ms = 1000);
    CHECK(advance() == DERRNO_SEND);
    derrno_retry_cancel(&retry);
    derrno_retry_report(&retry, REFUSED);
    ENDED(IN_DOUBT, CANCELLED, 1);
}

static void format(void) {
    char whole[300];
    RUN(REFUSED, OK, WRITE, .timeout_ms = 30000);
    derrno_retry_format(whole, sizeof whole, &retry);
    CHECK_STR(whole, "done after 2 attempts");
    // An attempt that is in doubt for an unknown reason makes every sentence about doubt false.
    RUN(LOST, derrno_from_errno(EEXIST), .timeout_ms = 30000, .operation = DERRNO_OP_UNIQUE);
    derrno_retry_format(whole, sizeof whole, &retry);
    CHECK_STR(whole, "in doubt after 2 attempts (the error is not retryable): errno:17 EEXIST");
    RUN(INVALID, OK, .operation = DERRNO_OP_SEVERAL_STEPS);
    const size_t length = derrno_retry_format(whole, sizeof whole, &retry);
    CHECK(length == strlen(whole) &&
          strstr(whole, "EISDIR. Nothing was written, unless an earlier step"));

    char wanting[300];
    struct derrno_retry earlier = retry;
    RUN(derrno_from_errno(EEXIST), OK, WRITE);
    CHECK(derrno_retry_result(&retry).missing_facts == DERRNO_FACT_SENT_ONCE);
    struct derrno_result result = derrno_retry_result(&retry);
    result.missing_facts |= DERRNO_FACT_UNREPLICATED | DERRNO_FACT_BEFORE_COMMIT;
    derrno_result_format(wanting, sizeof wanting, result);
    CHECK_STR(strstr(wanting, ". Facts"), ". Facts that would settle this, if true: "
                                          "sent_once, unreplicated, before_commit.");
    CHECK(!strstr(whole, "Facts"));
    retry = earlier;

    CHECK(derrno_retry_format(NULL, 10, &retry) == length);
    char untouched[] = "x";
    CHECK(derrno_retry_format(untouched, SIZE_MAX, &retry) == length && untouched[0] == 'x');
    for (size_t size = 1; size <= length; size++) {
        char part[sizeof whole];
        memset(part, '#', sizeof part);
        CHECK(derrno_retry_format(part, size, &retry) == length);
        CHECK(memcmp(part, whole, size - 1) == 0 && part[size - 1] == '\0' && part[size] == '#');
    }
}

static void count_retry(uint32_t attempts, struct derrno_status last, void *arg) {
    CHECK(attempts == ++*(uint32_t *)arg && last.native == REFUSED.native);
}

static void on_retry_precedes_each_resend(void) {
    uint32_t calls = 0, bodies = 0;
    RUN(REFUSED, REFUSED, WRITE, .timeout_ms = 1000, .on_retry = count_retry, .arg = &calls);
    CHECK(calls > 1 && calls == derrno_retry_attempts(&retry) - 1);
    calls = 0;
    const struct derrno_status unfinished = derrno_from_gai(DERRNO_GAI_EAI_INPROGRESS);
    DERRNO_RETRY(&retry, WRITE, .timeout_ms = 1000, .on_retry = count_retry, .arg = &calls) {
        derrno_retry_report(&retry, bodies++ == 0 ? unfinished : OK);
    }
    CHECK(bodies == 2 && calls == 0);
}

static void budget(void) {
    struct derrno_budget shared = {{0}};
    RUN(REFUSED, REFUSED, WRITE, .timeout_ms = 30000, .budget = &shared);
    ENDED(FAILED, BUDGET, 5);
    for (int i = 0; i < 11; i++) RUN(OK, OK, WRITE, .budget = &shared);
    RUN(REFUSED, REFUSED, WRITE, .timeout_ms = 30000, .budget = &shared);
    ENDED(FAILED, BUDGET, 2);
}

static void a_rejected_key_is_verified(void) {
    int result = DERRNO_FOUND;
#define REJECTED(value) \
    result = value; \
    RUN(EXISTS, OK, .timeout_ms = 30000, .operation = DERRNO_OP_UNIQUE, .verify = fixed_result, \
        .arg = &result)
    REJECTED(DERRNO_FOUND);
    ENDED(DONE, NONE, 1);
    REJECTED(DERRNO_NOT_FOUND);
    ENDED(FAILED, NOT_RETRYABLE, 1);
    REJECTED(true);
    ENDED(IN_DOUBT, NOT_RETRYABLE, 1);
}

int main(void) {
    outcomes();
    verify();
    invalid_options();
    only_a_successful_code_is_a_success();
    only_facts_clear_the_doubt_of_a_listed_code();
    outcomes_have_the_numbers_of_effects();
    missing_and_extra_reports();
    reuse();
    retry_after();
    event_loop();
    format();
    on_retry_precedes_each_resend();
    budget();
    a_rejected_key_is_verified();
    return finish();
}
