// Tests derrno::retry().
#include "clock.h"

#include <derrno/retry.hpp>
#include <stdexcept>

using std::chrono::duration;
using std::chrono::hours;
using std::chrono::seconds;

static void callbacks_can_ask_what_was_lost() {
    int sent = 0;
    const auto result = derrno::retry(
        {seconds(30), DERRNO_OP_SINGLE_WRITE},
        [&](const derrno::retry_state &state) {
            CHECK(state.lost_leader() == (sent > 0));
            return sent++ ? derrno::attempt(LOST) : derrno::attempt(LOST).unsent();
        },
        [](const derrno::retry_state &state) {
            return state.lost() == DERRNO_LOST_LINK ? DERRNO_FOUND : DERRNO_NOT_FOUND;
        });
    CHECK(sent == 2 && result.to_string() == "done after 2 attempts");
}

static void an_exception_propagates() {
    derrno::budget budget;
    const derrno::retry_options options(seconds(30), DERRNO_OP_SINGLE_WRITE, budget);
    try {
        (void)derrno::retry(
            options, [] { return LOST; },
            []() -> derrno_verification { throw std::runtime_error("verify"); });
        CHECK(false);
    } catch (const std::runtime_error &) {}
    CHECK(derrno::retry(options, [] { return OK; }).outcome() == DERRNO_DONE);
}

static derrno_stop_reason reason(const derrno::retry_options &options,
                                 derrno::attempt result = OK) {
    return derrno::retry(options, [&] { return result; }).stop_reason();
}

template <class Duration> static derrno::retry_options reading(Duration timeout) {
    return {timeout, DERRNO_OP_READ};
}

static void attempts_and_options() {
    const derrno::retry_options plain(seconds(30), DERRNO_OP_SINGLE_WRITE);
    const derrno::retry_options unique(hours(1), DERRNO_OP_UNIQUE);
    const derrno::attempt invalid(INVALID);
    const std::atomic<int> stop{1};
    const derrno::attempt retryable = invalid.advice(DERRNO_ADVICE_BACKOFF);
    CHECK(reason(plain, retryable.retry_after_ms(DERRNO_RETRY_AFTER_NEVER)) ==
          DERRNO_STOP_PUSHBACK);
    CHECK(reason(plain, invalid) == DERRNO_STOP_NOT_RETRYABLE);
    CHECK(reason(plain.cancel_on(stop)) == DERRNO_STOP_CANCELLED);
    CHECK(reason(unique.dedup_window(duration<double>(0.001)), LOST) == DERRNO_STOP_DEDUP_WINDOW);
    CHECK(reason(reading(seconds(-1))) == DERRNO_STOP_INVALID_OPTIONS);
    CHECK(reason(reading(duration<double>(-1e-9))) == DERRNO_STOP_INVALID_OPTIONS);
    CHECK(reason(plain.pause(seconds(2), seconds(1))) == DERRNO_STOP_INVALID_OPTIONS);
    CHECK(reason(plain.facts(DERRNO_OP_READ)) == DERRNO_STOP_INVALID_OPTIONS);

    CHECK(reading(hours::max()).get().timeout_ms == DERRNO_FOREVER);
    CHECK(reading(hours(1000)).get().timeout_ms == DERRNO_FOREVER - 1);
    CHECK(reading(duration<double>(1.5)).get().timeout_ms == 1500);
}

static void a_value_comes_from_the_request_or_from_verify() {
    const derrno::retry_options options(seconds(30), DERRNO_OP_SINGLE_WRITE);
    derrno_status status = OK;
    derrno_verification answer = DERRNO_FOUND;
    const auto request = [&] { return std::make_pair(status, std::string("sent")); };
    const auto verify = [&] { return std::make_pair(answer, "read"); };
    CHECK(derrno::retry_value(options, request).value() == "sent");
    CHECK(derrno::retry_value(options, request, verify).value() == "sent");
    status = LOST;
    CHECK(derrno::retry_value(options, request, verify).value() == "read");
    answer = DERRNO_NOT_FOUND;
    const auto result = derrno::retry_value(options, request, verify);
    CHECK(result.outcome() == DERRNO_IN_DOUBT && result.value().empty());
}

static void a_resumed_request_reports_its_retries() {
    std::string log;
    const auto options = derrno::retry_options(seconds(30), DERRNO_OP_UNIQUE)
                             .on_retry([&](std::uint32_t attempts, derrno_status last) {
                                 log += std::to_string(attempts) + derrno_name(last);
                             });
    const auto result =
        derrno::retry(options.resumed(seconds(0)), [&] { return log.empty() ? REFUSED : INVALID; });
    CHECK(result.outcome() == DERRNO_IN_DOUBT && result.attempts() == 2 && log == "1ECONNREFUSED");
    CHECK(reason(options.resumed()) == DERRNO_STOP_INVALID_OPTIONS);
    CHECK(reason(options.resumed(seconds(60))) == DERRNO_STOP_DEDUP_WINDOW);
}

int main() {
    a_value_comes_from_the_request_or_from_verify();
    a_resumed_request_reports_its_retries();
    callbacks_can_ask_what_was_lost();
    an_exception_propagates();
    attempts_and_options();
    return finish();
}
