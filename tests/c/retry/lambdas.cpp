// Tests derrno::retry().
#include "clock.h"

#include <derrno/retry.hpp>
#include <stdexcept>

using std::chrono::seconds;

static void verify_never_runs_the_request() {
    int counter = 40;
    const auto increment = [&] { return counter++, LOST; };
    const auto plain = derrno::retry(seconds(30), increment);
    CHECK(counter == 41 && plain.outcome() == DERRNO_IN_DOUBT &&
          plain.stop_reason() == DERRNO_STOP_NOT_IDEMPOTENT);
    CHECK(plain.code().native == LOST.native);

    counter = 40;
    const auto read_back = [&] {
        return counter == 41 ? DERRNO_VERIFY_APPLIED : DERRNO_VERIFY_NOT_APPLIED;
    };
    const auto verified = derrno::retry(seconds(30), increment, read_back);
    CHECK(counter == 41 && verified.outcome() == DERRNO_DONE &&
          verified.to_string() == "done after 1 attempt");
}

template <class Call> static bool throws(Call call) {
    try {
        (void)call();
    } catch (const std::runtime_error &) {
        return true;
    }
    return false;
}

static void an_exception_frees_the_slot() {
    derrno::throttle throttle;
    const derrno::retry_options options(seconds(30), 0, throttle);
    int attempts = 0;
    CHECK(derrno::retry(options, [&] { return attempts++ ? OK : REFUSED; }).attempts() ==
          2); // the window is now one attempt

    const uint32_t start = now;
    CHECK(throws([&] {
        return derrno::retry(options, []() -> derrno_code { throw std::runtime_error("request"); });
    }));
    CHECK(derrno::retry(options, [] { return OK; }).outcome() == DERRNO_DONE && now == start);
    CHECK(throws([&] {
        return derrno::retry(
            options, [] { return LOST; },
            []() -> derrno_verification { throw std::runtime_error("verify"); });
    }));
    CHECK(!locked && derrno::retry(options, [] { return OK; }).outcome() == DERRNO_DONE);
}

static void attempts_and_options() {
    int n = 0;
    const auto unsent = derrno::retry(
        seconds(30), [&] { return n++ ? derrno::attempt(OK) : derrno::attempt::unsent(LOST); });
    CHECK(unsent.outcome() == DERRNO_DONE && unsent.attempts() == 2);
    const auto never = derrno::retry({seconds(30), DERRNO_IDEMPOTENT}, [] {
        return derrno::attempt(INVALID, DERRNO_VERDICT_BUSY, DERRNO_RETRY_AFTER_NEVER);
    });
    CHECK(never.outcome() == DERRNO_FAILED && never.stop_reason() == DERRNO_STOP_PUSHBACK);

    std::atomic<int> stop{0};
    const auto cancelled = derrno::retry(derrno::retry_options(seconds(30)).cancel_on(stop),
                                         [&] { return stop = 1, REFUSED; });
    CHECK(cancelled.stop_reason() == DERRNO_STOP_CANCELLED && cancelled.attempts() == 1);

    CHECK(derrno::retry_options(std::chrono::hours::max()).get().timeout_ms == DERRNO_NO_TIMEOUT);
    CHECK(derrno::retry_options(std::chrono::duration<double>(1.5)).get().timeout_ms == 1500);
    CHECK(derrno::retry(seconds(-1), [] { return OK; }).outcome() == DERRNO_DONE);
}

int main() {
    verify_never_runs_the_request();
    an_exception_frees_the_slot();
    attempts_and_options();
    return finish();
}
