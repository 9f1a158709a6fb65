// Tests correct and incorrect uses of the retry loop.
#include "clock.h"

#define START(...) derrno_retry_init(&retry, (struct derrno_retry_options){__VA_ARGS__})
#define ENDED(outcome, reason, attempts) \
    CHECK(derrno_retry_outcome(&retry) == DERRNO_##outcome && \
          derrno_retry_attempts(&retry) == (attempts) && \
          derrno_retry_stop_reason(&retry) == DERRNO_STOP_##reason)

static struct derrno_retry retry;
static int verifications;

// A `verify` callback that returns the value that `arg` points to.
static enum derrno_verification fixed_result(void *arg) {
    CHECK(!locked);
    verifications++;
    return (enum derrno_verification)(*(const int *)arg);
}

// Runs the loop: the first attempt returns `first`, and every later attempt returns `rest`.
static void run(struct derrno_code first, struct derrno_code rest) {
    verifications = 0;
    while (derrno_retry_next(&retry)) {
        CHECK(!locked);
        derrno_retry_report(&retry, derrno_retry_attempts(&retry) == 1 ? first : rest);
    }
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
    sleeps = draws = 0;
    START(.timeout_ms = 30000), run(OK, OK);
    ENDED(DONE, NONE, 1);
    CHECK(sleeps == 0 && draws == 0);
    START(.timeout_ms = 30000), run(REFUSED, OK);
    ENDED(DONE, NONE, 2);
    START(.timeout_ms = 30000), run(INVALID, OK);
    ENDED(FAILED, NOT_RETRYABLE, 1);
    CHECK(derrno_retry_code(&retry).native == INVALID.native);
    START(.timeout_ms = 30000), run(LOST, OK);
    ENDED(IN_DOUBT, NOT_IDEMPOTENT, 1);
    START(.timeout_ms = 30000, .flags = DERRNO_IDEMPOTENT), run(LOST, OK);
    ENDED(DONE, NONE, 2);

    const uint32_t start = now;
    START(.timeout_ms = 5000, .flags = DERRNO_IDEMPOTENT),
        run(LOST, REFUSED); // later refusals leave the request in doubt
    CHECK(derrno_retry_outcome(&retry) == DERRNO_IN_DOUBT &&
          derrno_retry_stop_reason(&retry) == DERRNO_STOP_DEADLINE);
    CHECK(now - start <= 5000 && derrno_retry_remaining_ms(&retry) == 5000 - (now - start));
}

static void verify(void) {
    int found = DERRNO_VERIFY_APPLIED;
    START(.timeout_ms = 30000, .verify = fixed_result, .arg = &found), run(LOST, OK);
    ENDED(DONE, NONE, 1); // the body did not run a second time
    START(.timeout_ms = 30000, .flags = DERRNO_GUARDED), run(LOST, EXISTS);
    ENDED(IN_DOUBT, NOT_RETRYABLE, 2);
    START(.timeout_ms = 30000, .flags = DERRNO_GUARDED, .verify = fixed_result, .arg = &found),
        run(LOST, EXISTS);
    ENDED(DONE, NONE, 2);

    const uint32_t start = now;
    found = DERRNO_VERIFY_NOT_APPLIED;
    START(.timeout_ms = 30000, .verify = fixed_result, .arg = &found), run(LOST, OK);
    ENDED(DONE, NONE, 2);
    CHECK(verifications == 2 && now - start >= 3000);

    static const int mistakes[] = {false, true, 2, 3, -1, DERRNO_VERIFY_PENDING};
    for (size_t i = 0; i < sizeof mistakes / sizeof *mistakes; i++) {
        found = mistakes[i];
        START(.timeout_ms = 30000, .verify = fixed_result, .arg = &found), run(LOST, OK);
        ENDED(IN_DOUBT, DEADLINE, 1);
        CHECK(verifications > 1 && verifications < 100);
    }
}

static void several_statements(void) {
    int found = DERRNO_VERIFY_NOT_APPLIED; // the callback checks the last statement
    START(.timeout_ms = 30000, .flags = DERRNO_NON_ATOMIC, .verify = fixed_result, .arg = &found),
        run(derrno_from_errno(EBUSY), OK);
    ENDED(IN_DOUBT, NOT_IDEMPOTENT, 1);
    found = DERRNO_VERIFY_APPLIED; // the callback checks the first statement
    START(.timeout_ms = 30000, .flags = DERRNO_NON_ATOMIC, .verify = fixed_result, .arg = &found),
        run(derrno_from_errno(EBUSY), OK);
    ENDED(IN_DOUBT, NOT_IDEMPOTENT, 1);
    START(.timeout_ms = 30000, .flags = DERRNO_NON_ATOMIC), run(derrno_from_errno(EBUSY), OK);
    ENDED(IN_DOUBT, NOT_IDEMPOTENT, 1);
    START(.timeout_ms = 30000, .flags = DERRNO_NON_ATOMIC), run(INVALID, OK);
    ENDED(IN_DOUBT, NOT_RETRYABLE, 1);
    START(.timeout_ms = 30000, .flags = DERRNO_NON_ATOMIC);
    CHECK(derrno_retry_next(&retry));
    derrno_retry_report_unsent(&retry, LOST);
    run(OK, OK);
    ENDED(DONE, NONE, 2);
}

static void forgotten_and_swapped_arguments(void) {
    memset(&retry, 0, sizeof retry);
    CHECK(!derrno_retry_next(&retry));
    ENDED(FAILED, NONE, 0);
    START(.timeout_ms = 30000);
    ENDED(FAILED, NONE, 0);
    CHECK(DERRNO_DONE != 0 && DERRNO_FAILED != 0 && DERRNO_IN_DOUBT != 0);

    START(.flags = DERRNO_IDEMPOTENT);
    now += 50;
    run(OK, OK);
    ENDED(DONE, NONE, 1);
    START(.flags = DERRNO_IDEMPOTENT), run(REFUSED, OK);
    ENDED(FAILED, DEADLINE, 1);
    START(.timeout_ms = DERRNO_IDEMPOTENT, .flags = 30001), run(LOST, OK);
    ENDED(FAILED, MISUSE, 0);
    START(.timeout_ms = 30000, .flags = DERRNO_FACT_READ), run(LOST, OK);
    ENDED(FAILED, MISUSE, 0);
    START(.timeout_ms = 30000), run(derrno_with_facts(LOST, DERRNO_IDEMPOTENT), OK);
    ENDED(IN_DOUBT, UNLISTED, 1);
    START(.timeout_ms = 30000);
    CHECK(derrno_retry_next(&retry));
    derrno_retry_report_as(&retry, LOST, DERRNO_VERDICT_OK | DERRNO_UNLISTED, 0);
    ENDED(IN_DOUBT, UNLISTED, 1);

    START(.timeout_ms = 30000), run((struct derrno_code){0}, OK);
    ENDED(IN_DOUBT, UNLISTED, 1);
    START(.timeout_ms = 30000), run(derrno_from_errno(0), OK);
    ENDED(IN_DOUBT, NOT_IDEMPOTENT, 1);
    START(.timeout_ms = 30000);
    CHECK(derrno_retry_next(&retry));
    derrno_retry_report_unsent(&retry, OK);
    CHECK(derrno_retry_outcome(&retry) == DERRNO_FAILED && derrno_retry_next(&retry));
}

static void stray_reports(void) {
    const struct derrno_code codes[] = {OK, REFUSED};
    for (int i = 0; i < 4; i++) {
        START(.timeout_ms = 30000);
        while (derrno_retry_next(&retry)) {
            derrno_retry_report(&retry, codes[i / 2]);
            derrno_retry_report(&retry, codes[i % 2]);
        }
        ENDED(IN_DOUBT, MISUSE, 1);
        START(.timeout_ms = 30000);
        derrno_retry_report(&retry, codes[i % 2]);
        CHECK(!derrno_retry_next(&retry));
        ENDED(IN_DOUBT, MISUSE, 0);
    }
    START(.timeout_ms = 30000);
    CHECK(derrno_retry_next(&retry));
    derrno_retry_report_verification(&retry, DERRNO_VERIFY_APPLIED);
    CHECK(!derrno_retry_next(&retry));
    ENDED(IN_DOUBT, NOT_IDEMPOTENT, 1);
}

static void reuse_without_init(void) {
    START(.timeout_ms = 30000), run(OK, OK);
    CHECK(derrno_retry_poll(&retry).action == DERRNO_FINISHED); // an extra poll is harmless
    ENDED(DONE, NONE, 1);
    run(OK, OK);
    ENDED(IN_DOUBT, MISUSE, 1);
    START(.timeout_ms = 30000), run(OK, OK);
    ENDED(DONE, NONE, 1);
}

static void continue_without_a_report(void) {
    START(.timeout_ms = 10000);
    while (derrno_retry_next(&retry)) {}
    ENDED(IN_DOUBT, NOT_IDEMPOTENT, 1);
    START(.timeout_ms = 10000, .flags = DERRNO_IDEMPOTENT);
    while (derrno_retry_next(&retry) && derrno_retry_attempts(&retry) < 100) {}
    CHECK(derrno_retry_attempts(&retry) < 50 && derrno_retry_outcome(&retry) == DERRNO_IN_DOUBT);
}

// One overload response shrinks the window to a single slot. Leaving the loop with `break` never
// releases that slot.
static void break_does_not_block_the_server(void) {
    static struct derrno_throttle throttle;
    START(.timeout_ms = 30000, .throttle = &throttle);
    CHECK(derrno_retry_next(&retry));
    derrno_retry_report_as(&retry, REFUSED, DERRNO_VERDICT_THROTTLED, 0);
    run(OK, OK);
    for (int i = 0; i < 20; i++) {
        const uint32_t start = now;
        START(.timeout_ms = 1000, .throttle = &throttle);
        while (derrno_retry_next(&retry)) {
            break;
        }
        ENDED(IN_DOUBT, NONE, 1);
        START(.timeout_ms = 1000, .throttle = &throttle), run(OK, OK);
        ENDED(DONE, NONE, 1);
        CHECK(now - start <= 1000);
    }
}

static void retry_after(void) {
    const uint32_t start = now;
    START(.timeout_ms = DERRNO_NO_TIMEOUT);
    CHECK(derrno_retry_next(&retry));
    derrno_retry_report_as(&retry, INVALID, DERRNO_VERDICT_BUSY, derrno_retry_after_http(" 5 ", 3));
    CHECK(derrno_retry_next(&retry) && now - start >= 5000 && now - start <= 5625);
    derrno_retry_report_as(&retry, INVALID, DERRNO_VERDICT_BUSY, derrno_retry_after_grpc("-1", 2));
    ENDED(FAILED, PUSHBACK, 2);
    CHECK(derrno_retry_after_http(NULL, 3) == 0 &&
          derrno_retry_after_grpc(NULL, 3) == DERRNO_RETRY_AFTER_NEVER);
}

static void event_loop(void) {
    int found = DERRNO_VERIFY_PENDING, stop = 0;
    START(.timeout_ms = 30000, .verify = fixed_result, .arg = &found);
    CHECK(advance() == DERRNO_SEND && derrno_retry_poll(&retry).action == DERRNO_WAIT);
    verifications = 0;
    derrno_retry_report(&retry, LOST);
    CHECK(advance() == DERRNO_WAIT && derrno_retry_poll(&retry).action == DERRNO_WAIT &&
          verifications == 1);
    now += 5000; // this read started too early to prove anything, no matter when it completes
    derrno_retry_report_verification(&retry, DERRNO_VERIFY_NOT_APPLIED);
    CHECK(advance() == DERRNO_WAIT && verifications == 2);
    derrno_retry_report_verification(&retry, DERRNO_VERIFY_APPLIED);
    CHECK(advance() == DERRNO_FINISHED);
    ENDED(DONE, NONE, 1);

    // Neither the timeout nor the cancel flag finishes a request while its attempt is still in
    // flight.
    START(.timeout_ms = 1000, .cancel_on = &stop);
    CHECK(advance() == DERRNO_SEND);
    now += 5000, stop = 1;
    CHECK(derrno_retry_poll(&retry).action == DERRNO_WAIT);
    derrno_retry_report(&retry, OK);
    CHECK(advance() == DERRNO_FINISHED);
    ENDED(DONE, NONE, 1);

    START(.timeout_ms = 1000, .cancel_on = &stop), run(OK, OK);
    ENDED(FAILED, CANCELLED, 0);
    START(.timeout_ms = 1000);
    CHECK(advance() == DERRNO_SEND);
    derrno_retry_cancel(&retry);
    derrno_retry_report(&retry, REFUSED);
    ENDED(IN_DOUBT, CANCELLED, 1);
}

static void format(void) {
    char whole[200];
    START(.timeout_ms = 30000), run(REFUSED, OK);
    derrno_retry_format(whole, sizeof whole, &retry);
    CHECK_STR(whole, "done after 2 attempts");
    START(.timeout_ms = 30000), run(LOST, OK);
    const size_t length = derrno_retry_format(whole, sizeof whole, &retry);
    CHECK(strncmp(whole, "in doubt after 1 attempt: ", 26) == 0 && strstr(whole, "NO_RESPONSE)") &&
          length == strlen(whole));
    CHECK(derrno_retry_format(NULL, 0, &retry) == length);
    CHECK(derrno_retry_format(NULL, 10, &retry) == length);
    char untouched[] = "x";
    CHECK(derrno_retry_format(untouched, SIZE_MAX, &retry) == length && untouched[0] == 'x');
    for (size_t size = 1; size <= length; size++) {
        char part[200];
        memset(part, '#', sizeof part);
        CHECK(derrno_retry_format(part, size, &retry) == length);
        CHECK(memcmp(part, whole, size - 1) == 0 && part[size - 1] == '\0' && part[size] == '#');
    }
}

// Returns the text after the code in the formatted outcome.
static const char *sentence(void) {
    static char text[300];
    derrno_retry_format(text, sizeof text, &retry);
    return strchr(text, ')') + 1;
}

static void reasons_for_doubt(void) {
    const struct derrno_code resent = derrno_with_facts(REFUSED, DERRNO_FACT_RESENT);
    START(.timeout_ms = 30000), run(derrno_with_facts(LOST, DERRNO_FACT_READ), OK);
    ENDED(DONE, NONE, 2);
    START(.timeout_ms = 30000, .flags = DERRNO_IDEMPOTENT), run(resent, INVALID);
    CHECK_STR(sentence(),
              ". Nothing was written, unless a client or proxy sent the request twice.");
    START(.timeout_ms = 30000, .flags = DERRNO_NON_ATOMIC), run(INVALID, OK);
    CHECK_STR(sentence(),
              ". Nothing was written, unless an earlier step of the request was applied.");

    // An attempt that is in doubt for an unknown reason makes every sentence false.
    const struct derrno_code last = derrno_with_facts(INVALID, DERRNO_FACT_RESENT);
    START(.timeout_ms = 30000, .flags = DERRNO_IDEMPOTENT), run(LOST, last);
    CHECK_STR(sentence(), "");
    START(.timeout_ms = 30000, .flags = DERRNO_IDEMPOTENT);
    CHECK(derrno_retry_next(&retry));
    run(last, last);
    CHECK_STR(sentence(), "");
    START(.timeout_ms = 30000, .flags = DERRNO_IDEMPOTENT);
    CHECK(derrno_retry_next(&retry));
    derrno_retry_report(&retry, resent);
    CHECK(derrno_retry_next(&retry));
    CHECK_STR(sentence(), "");
    derrno_retry_cancel(&retry);
    CHECK_STR(sentence(), "");
}

int main(void) {
    outcomes();
    verify();
    several_statements();
    forgotten_and_swapped_arguments();
    stray_reports();
    reuse_without_init();
    continue_without_a_report();
    break_does_not_block_the_server();
    retry_after();
    event_loop();
    format();
    reasons_for_doubt();
    return finish();
}
