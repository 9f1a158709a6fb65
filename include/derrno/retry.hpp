// SPDX-License-Identifier: Apache-2.0 OR MIT
//
// The retry loop for C++11 and later.
//
// vendor: if library
//     #include <derrno/retry.hpp>
//     #include <derrno/client/sqlite.h>
//
// vendor: end
//     auto result = derrno::retry({30s, DERRNO_OP_IDEMPOTENT}, [&] {
//         return derrno_from_sqlite(db, run_query(db));
//     });
//     if (result.outcome() != DERRNO_DONE) std::cerr << result.to_string() << '\n';
//
// DERRNO_FAILED means "not applied" only if the operation describes the request correctly. For
// DERRNO_OP_SINGLE_WRITE, the request makes one write, builds it inside the attempt, waits for its
// acknowledgment, and that write is the last thing that can fail, including cleanup.
#ifndef DERRNO_RETRY_HPP
#define DERRNO_RETRY_HPP

#include <derrno/retry.h>

#include <atomic>
#include <chrono>
#include <cstdint>
#include <functional>
#include <string>
#include <type_traits>
#include <utility>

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

struct loop;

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
    template <class Facts> retry_options facts(Facts more) const {
        retry_options copy = *this;
        copy.options_.facts |= static_cast<std::uint32_t>(more);
        return copy;
    }

    // Sets the shortest and the longest pause before a retry.
    retry_options pause(detail::milliseconds shortest, detail::milliseconds longest) const {
        retry_options copy = *this;
        copy.options_.min_pause_ms = shortest.count;
        copy.options_.max_pause_ms = longest.nonzero();
        return copy;
    }

    // States how long the server remembers the key of a DERRNO_OP_UNIQUE request.
    retry_options dedup_window(detail::milliseconds window) const {
        retry_options copy = *this;
        copy.options_.dedup_window_ms = window.nonzero();
        return copy;
    }

    // Repeats a call that ended in doubt, or was interrupted by a crash. A key that expires
    // requires its age, counted from its first send.
    retry_options resumed() const {
        retry_options copy = *this;
        copy.options_.resumed = true;
        return copy;
    }
    retry_options resumed(detail::milliseconds key_age) const {
        retry_options copy = resumed();
        copy.options_.key_age_ms = key_age.nonzero();
        return copy;
    }

    // Sets a function that is called immediately before each resend, with the number of attempts so
    // far and the status of the last one.
    retry_options on_retry(std::function<void(std::uint32_t, ::derrno_status)> hook) const {
        retry_options copy = *this;
        copy.on_retry_ = std::move(hook);
        return copy;
    }

    // Sets a flag that cancels the request when it becomes nonzero.
    retry_options cancel_on(const std::atomic<int> &flag) const {
        static_assert(sizeof flag == sizeof(int), "the C loop reads the flag as an int");
        retry_options copy = *this;
        copy.options_.cancel_on = reinterpret_cast<const volatile int *>(&flag);
        return copy;
    }
    // A temporary would never change.
    retry_options cancel_on(const std::atomic<int> &&) const = delete;

    // Returns the C options, which lack `on_retry`.
    const ::derrno_retry_options &get() const noexcept { return options_; }

private:
    friend struct detail::loop;
    ::derrno_retry_options options_{};
    std::function<void(std::uint32_t, ::derrno_status)> on_retry_;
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
    // Only the last attempt's status, so returning or throwing it loses the doubt of earlier ones.
    // Pass result() to your caller, or convert it as in "Returning a result" in the C reference.
    ::derrno_status status() const noexcept { return ::derrno_retry_status(&state_); }
    ::derrno_result result() const noexcept { return ::derrno_retry_result(&state_); }

    // See derrno_retry_format().
    std::string to_string() const {
        std::string text(::derrno_retry_format(nullptr, 0, &state_) + 1, '\0');
        text.resize(::derrno_retry_format(&text[0], text.size(), &state_));
        return text;
    }

private:
    ::derrno_retry state_;
};

// The result of derrno::retry_value().
template <class T> class DERRNO_NODISCARD_ retry_value_state : public retry_state {
public:
    retry_value_state(const retry_state &state, T value)
        : retry_state(state), value_(state.outcome() == DERRNO_DONE ? std::move(value) : T()) {}

    // Returns the value of the attempt that succeeded, or of the verification that found the
    // write. Unless the outcome is DERRNO_DONE, it is T().
    T &value() noexcept { return value_; }
    const T &value() const noexcept { return value_; }

private:
    T value_;
};

namespace detail {

// Calls `f` with the state if it accepts one. The last argument makes that the better overload.
template <class F> auto call(F &f, const retry_state &state, int) -> decltype(f(state)) {
    return f(state);
}
template <class F> auto call(F &f, const retry_state &, long) -> decltype(f()) { return f(); }

struct loop {
    // `verify` may be null.
    template <class Request, class Verify>
    static retry_state run(const retry_options &options, Request &request, Verify *verify) {
        struct hooks {
            const retry_options &options;
            Verify *verify;
        } given = {options, verify};
        ::derrno_retry_options converted = options.options_;
        converted.arg = &given;
        if (verify) {
            converted.verify = [](const ::derrno_retry *state, void *arg) -> ::derrno_verification {
                return detail::call(*static_cast<hooks *>(arg)->verify, retry_state(*state), 0);
            };
        }
        if (options.on_retry_) {
            converted.on_retry = [](std::uint32_t attempts, ::derrno_status last, void *arg) {
                static_cast<hooks *>(arg)->options.on_retry_(attempts, last);
            };
        }
        ::derrno_retry state;
        DERRNO_RETRY_WITH(&state, converted) {
            const attempt result = detail::call(request, retry_state(state), 0);
            ::derrno_retry_report_attempt(&state, result.get());
        }
        return retry_state(state);
    }
};

// The type of the value in the pair that a request returns.
template <class Request>
using value_of = typename std::decay<decltype(detail::call(std::declval<Request &>(),
                                                           std::declval<const retry_state &>(), 0)
                                                  .second)>::type;

// Stores the second member of the pair that `f` returns, and returns the first.
template <class First, class F, class T> struct keep_value {
    First operator()(const retry_state &state) const {
        auto pair = detail::call(f, state, 0);
        value = std::move(pair.second);
        return pair.first;
    }

    F &f;
    T &value;
};

} // namespace detail

// Calls `request` until it succeeds, a retry would be pointless or unsafe, or the timeout expires.
// `request` takes no argument or a `const derrno::retry_state &`, and must return a derrno_status
// or a derrno::attempt, even on success. derrno::to_status() in <derrno.hpp> converts a
// std::error_code to a derrno_status.
//
// If `request` throws, the exception propagates and no further attempt is made. In that case, the
// request may have been applied.
template <class Request> retry_state retry(const retry_options &options, Request &&request) {
    ::derrno_verification (*const no_verify)() = nullptr;
    return detail::loop::run(options, request, no_verify);
}

// As above, but calls `verify` as described in struct derrno_retry_options. `verify` takes the same
// arguments as `request`, and returns an enum derrno_verification. Its exceptions also propagate.
template <class Request, class Verify>
retry_state retry(const retry_options &options, Request &&request, Verify &&verify) {
    return detail::loop::run(options, request, &verify);
}

// Like derrno::retry(), for a request that produces a value, such as the ID of a new row. `request`
// and `verify` each return a std::pair of their usual result and the value.
template <class Request, class T = detail::value_of<Request>>
retry_value_state<T> retry_value(const retry_options &options, Request &&request) {
    T value{};
    const retry_state state =
        derrno::retry(options, detail::keep_value<attempt, Request, T>{request, value});
    return {state, std::move(value)};
}
template <class Request, class Verify, class T = detail::value_of<Request>>
retry_value_state<T> retry_value(const retry_options &options, Request &&request, Verify &&verify) {
    T value{};
    const retry_state state =
        derrno::retry(options, detail::keep_value<attempt, Request, T>{request, value},
                      detail::keep_value<::derrno_verification, Verify, T>{verify, value});
    return {state, std::move(value)};
}

} // namespace derrno

#endif
