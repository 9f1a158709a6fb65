// SPDX-License-Identifier: Apache-2.0 OR MIT
//
// The retry loop for C++11 and later.
//
//     auto result = derrno::retry({30s, DERRNO_OP_IDEMPOTENT}, [&] {
//         return derrno_from_sqlite(db, run_query(db));
//     });
//     if (result.outcome() != DERRNO_DONE) std::cerr << result.to_string() << '\n';
#ifndef DERRNO_RETRY_HPP
#define DERRNO_RETRY_HPP

#include <derrno/retry.h>

#include <atomic>
#include <chrono>
#include <string>

#if __cplusplus >= 201703L
#define DERRNO_NODISCARD_ [[nodiscard]]
#else
#define DERRNO_NODISCARD_
#endif

namespace derrno {

// See struct derrno_budget. Threads may share a budget.
class budget {
public:
    budget() = default;
    budget(const budget &) = delete;
    budget &operator=(const budget &) = delete;

    // Returns the C budget, so that it can be shared with C code or an event loop.
    ::derrno_budget *get() noexcept { return &budget_; }

private:
    ::derrno_budget budget_{};
};

namespace detail {

// Any std::chrono::duration, converted to a time in struct derrno_retry_options.
struct milliseconds {
    template <class Rep, class Period>
    milliseconds(std::chrono::duration<Rep, Period> time) noexcept {
        const double ms = std::chrono::duration<double, std::milli>(time).count();
        count = !(ms >= 0)                 ? -1 // also NaN
                : time >= (time.max)()     ? DERRNO_FOREVER
                : ms >= DERRNO_FOREVER - 1 ? DERRNO_FOREVER - 1
                                           : static_cast<std::int32_t>(ms);
    }
    // For members where zero would select the default.
    std::int32_t nonzero() const noexcept { return count == 0 ? 1 : count; }

    std::int32_t count;
};

} // namespace detail

// The options for one request; see struct derrno_retry_options. Each time is a
// std::chrono::duration. Its max() never expires, and a negative one is an invalid option. The
// setters return a modified copy.
class DERRNO_NODISCARD_ retry_options {
public:
    retry_options(detail::milliseconds timeout, int operation) noexcept {
        options_.timeout_ms = timeout.count;
        options_.operation = operation;
    }
    retry_options(detail::milliseconds timeout, int operation, budget &shared) noexcept
        : retry_options(timeout, operation) {
        options_.budget = shared.get();
    }

    // Adds DERRNO_FACT_* or derrno::fact values that hold for every attempt.
    template <class Facts> retry_options facts(Facts more) const noexcept {
        retry_options copy = *this;
        copy.options_.facts |= static_cast<std::uint32_t>(more);
        return copy;
    }

    // Sets the shortest and the longest pause before a retry.
    retry_options pause(detail::milliseconds shortest,
                        detail::milliseconds longest) const noexcept {
        retry_options copy = *this;
        copy.options_.min_pause_ms = shortest.count;
        copy.options_.max_pause_ms = longest.nonzero();
        return copy;
    }

    // States how long the server remembers the key of a DERRNO_OP_UNIQUE request.
    retry_options dedup_window(detail::milliseconds window) const noexcept {
        retry_options copy = *this;
        copy.options_.dedup_window_ms = window.nonzero();
        return copy;
    }

    // Sets a flag that cancels the request when it becomes nonzero.
    retry_options cancel_on(const std::atomic<int> &flag) const noexcept {
        static_assert(sizeof flag == sizeof(int), "the C loop reads the flag as an int");
        retry_options copy = *this;
        copy.options_.cancel_on = reinterpret_cast<const volatile int *>(&flag);
        return copy;
    }
    // A temporary would never change.
    retry_options cancel_on(const std::atomic<int> &&) const = delete;

    // Returns the C options.
    const ::derrno_retry_options &get() const noexcept { return options_; }

private:
    ::derrno_retry_options options_{};
};

// The result of an attempt; see struct derrno_attempt. A request normally returns a derrno_status,
// which converts implicitly to this type. The setters return a modified copy.
class DERRNO_NODISCARD_ attempt {
public:
    attempt(::derrno_status status) noexcept : attempt_{status, 0, false, DERRNO_ADVICE_NONE} {}

    attempt unsent() const noexcept {
        attempt copy = *this;
        copy.attempt_.unsent = true;
        return copy;
    }
    attempt retry_after_ms(std::uint32_t ms) const noexcept {
        attempt copy = *this;
        copy.attempt_.retry_after_ms = ms;
        return copy;
    }
    attempt advice(enum ::derrno_advice replacement) const noexcept {
        attempt copy = *this;
        copy.attempt_.advice = replacement;
        return copy;
    }

    // Returns the C struct.
    const ::derrno_attempt &get() const noexcept { return attempt_; }

private:
    ::derrno_attempt attempt_;
};

// A snapshot of a request. derrno::retry() returns the final one, and passes the current one to a
// callback that takes it. Each member function corresponds to the derrno_retry_ function of the
// same name.
class DERRNO_NODISCARD_ retry_state {
public:
    explicit retry_state(const ::derrno_retry &state) noexcept : state_(state) {}

    enum ::derrno_lost lost() const noexcept { return ::derrno_retry_lost(&state_); }
    bool lost_leader() const noexcept { return ::derrno_retry_lost_leader(&state_); }
    std::uint32_t attempts() const noexcept { return ::derrno_retry_attempts(&state_); }

    ::derrno_outcome outcome() const noexcept { return ::derrno_retry_outcome(&state_); }
    ::derrno_stop_reason stop_reason() const noexcept {
        return ::derrno_retry_stop_reason(&state_);
    }
    ::derrno_status status() const noexcept { return ::derrno_retry_status(&state_); }

    // See derrno_retry_format().
    std::string to_string() const {
        std::string text(::derrno_retry_format(nullptr, 0, &state_) + 1, '\0');
        text.resize(::derrno_retry_format(&text[0], text.size(), &state_));
        return text;
    }

private:
    ::derrno_retry state_;
};

namespace detail {

// Calls `f` with the state if it accepts one. The last argument makes that the better overload.
template <class F>
auto call(F &f, const ::derrno_retry &state, int) -> decltype(f(retry_state(state))) {
    return f(retry_state(state));
}
template <class F> auto call(F &f, const ::derrno_retry &, long) -> decltype(f()) { return f(); }

template <class Request> retry_state run(::derrno_retry_options options, Request &request) {
    ::derrno_retry state;
    DERRNO_RETRY_WITH(&state, options) {
        const attempt result = detail::call(request, state, 0);
        ::derrno_retry_report_attempt(&state, result.get());
    }
    return retry_state(state);
}

} // namespace detail

// Calls `request` until it succeeds, a retry would be pointless or unsafe, or the timeout expires.
// `request` takes no argument or a `const derrno::retry_state &`, and must return a derrno_status
// or a derrno::attempt, even on success. derrno::to_status() in <derrno.hpp> converts a
// std::error_code to a derrno_status.
//
// If `request` throws, the exception propagates and no further attempt is made. In that case, the
// request may have been applied.
template <class Request> retry_state retry(const retry_options &options, Request &&request) {
    return detail::run(options.get(), request);
}

// As above, but calls `verify` as described in struct derrno_retry_options. `verify` takes the same
// arguments as `request`, and returns an enum derrno_verification. Its exceptions also propagate.
template <class Request, class Verify>
retry_state retry(const retry_options &options, Request &&request, Verify &&verify) {
    auto check = [&verify](const ::derrno_retry &state) -> ::derrno_verification {
        return detail::call(verify, state, 0);
    };
    ::derrno_retry_options with_verify = options.get();
    with_verify.verify = [](const ::derrno_retry *state, void *arg) {
        return (*static_cast<decltype(check) *>(arg))(*state);
    };
    with_verify.arg = &check;
    return detail::run(with_verify, request);
}

} // namespace derrno

#endif
