// SPDX-License-Identifier: Apache-2.0 OR MIT
//
// The retry loop of <derrno/retry.h> for C++11 and later.
//
//     auto result = derrno::retry({30s, DERRNO_IDEMPOTENT}, [&] {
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

// Tracks the health of one server across all requests to that server. Threads may share a throttle.
class throttle {
public:
    throttle() = default;
    throttle(const throttle &) = delete;
    throttle &operator=(const throttle &) = delete;

    // Returns the C throttle, so that it can be shared with C code or an event loop.
    ::derrno_throttle *get() noexcept { return &throttle_; }

private:
    ::derrno_throttle throttle_{};
};

// The retry options for one request; see struct derrno_retry_options.
class retry_options {
public:
    // A timeout of zero or less allows one attempt. A timeout of 2^32 - 1 ms or more, such as
    // `hours::max()`, never expires.
    template <class Rep, class Period>
    retry_options(std::chrono::duration<Rep, Period> timeout, std::uint32_t flags = 0) noexcept {
        const double ms = std::chrono::duration<double, std::milli>(timeout).count();
        options_.timeout_ms = ms >= DERRNO_NO_TIMEOUT ? DERRNO_NO_TIMEOUT
                              : ms > 0                ? static_cast<std::uint32_t>(ms)
                                                      : 0;
        options_.flags = flags;
    }

    // As above, but with a throttle shared by all requests to the same server.
    template <class Rep, class Period>
    retry_options(std::chrono::duration<Rep, Period> timeout, std::uint32_t flags,
                  throttle &shared) noexcept
        : retry_options(timeout, flags) {
        options_.throttle = shared.get();
    }

    // Returns a copy of these options with a flag that cancels the request when it becomes nonzero.
    DERRNO_NODISCARD_ retry_options cancel_on(const std::atomic<int> &flag) const noexcept {
        static_assert(sizeof flag == sizeof(int), "the C loop reads the flag as an int");
        retry_options copy = *this;
        copy.options_.cancel_on = reinterpret_cast<const volatile int *>(&flag);
        return copy;
    }
    retry_options
    cancel_on(const std::atomic<int> &&) const = delete; // a temporary would never change

    // Returns the C options.
    const ::derrno_retry_options &get() const noexcept { return options_; }

private:
    ::derrno_retry_options options_{};
};

// The result of an attempt. A request normally returns a derrno_code, which converts implicitly to
// this type.
class attempt {
public:
    // See derrno_retry_report().
    attempt(::derrno_code code) noexcept : attempt(code, ::derrno_classify(code), 0) {}
    // See derrno_retry_report_as().
    attempt(::derrno_code code, ::derrno_verdict classified, std::uint32_t retry_after_ms) noexcept
        : code_(code), verdict_(classified), retry_after_ms_(retry_after_ms) {}
    // See derrno_retry_report_unsent().
    static attempt unsent(::derrno_code code) noexcept {
        attempt result(code);
        result.sent_ = false;
        return result;
    }

    // Reports this result to a request.
    void report_to(::derrno_retry &state) const {
        ::derrno_retry_record_(&state, code_, verdict_, sent_, retry_after_ms_);
    }

private:
    ::derrno_code code_;
    ::derrno_verdict verdict_;
    std::uint32_t retry_after_ms_;
    bool sent_ = true;
};

// The final result of a request. Each member function corresponds to the derrno_retry_ function of
// the same name.
class DERRNO_NODISCARD_ retry_result {
public:
    explicit retry_result(const ::derrno_retry &state) noexcept : state_(state) {}

    ::derrno_outcome outcome() const noexcept { return ::derrno_retry_outcome(&state_); }
    ::derrno_stop_reason stop_reason() const noexcept {
        return ::derrno_retry_stop_reason(&state_);
    }
    ::derrno_code code() const noexcept { return ::derrno_retry_code(&state_); }
    std::uint32_t attempts() const noexcept { return ::derrno_retry_attempts(&state_); }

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

template <class Request> retry_result run(::derrno_retry_options options, Request &request) {
    struct scope { // frees the throttle's slot if the request throws
        ::derrno_retry state;
        ~scope() { ::derrno_retry_cancel(&state); }
    } loop;
    ::derrno_retry_init(&loop.state, options);
    while (::derrno_retry_next(&loop.state)) {
        const attempt result = request();
        result.report_to(loop.state);
    }
    return retry_result(loop.state);
}

} // namespace detail

// Calls `request` until it succeeds, a retry would be pointless or unsafe, or the timeout expires.
// `request` must return a derrno_code or a derrno::attempt, even on success. derrno::to_code() in
// <derrno.hpp> converts a std::error_code to a derrno_code.
//
// If `request` throws, the exception propagates and no further attempt is made. In that case, the
// request may have been applied.
template <class Request> retry_result retry(const retry_options &options, Request &&request) {
    return detail::run(options.get(), request);
}

// As above, but calls `verify` to check whether an in-doubt attempt was applied. `verify` returns
// DERRNO_VERIFY_APPLIED, DERRNO_VERIFY_NOT_APPLIED or DERRNO_VERIFY_UNKNOWN. Exceptions from
// `verify` also propagate.
template <class Request, class Verify>
retry_result retry(const retry_options &options, Request &&request, Verify &&verify) {
    auto call = [&verify]() -> ::derrno_verification { return verify(); };
    ::derrno_retry_options with_verify = options.get();
    with_verify.verify = [](void *arg) { return (*static_cast<decltype(call) *>(arg))(); };
    with_verify.arg = &call;
    return detail::run(with_verify, request);
}

} // namespace derrno

#endif
