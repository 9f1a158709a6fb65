// SPDX-License-Identifier: Apache-2.0 OR MIT
//
// The default port on POSIX systems. Its lock requires GCC, Clang or a compatible compiler.
#ifndef DERRNO_PORT_POSIX_H
#define DERRNO_PORT_POSIX_H

#include <derrno.h>
#include <poll.h>
#include <time.h>

#if defined CLOCK_MONOTONIC
#define DERRNO_OS_CLOCK_ CLOCK_MONOTONIC
#elif defined __linux__
// Strict modes such as -std=c99 hide clock_gettime(), and a header cannot change that. Declare the
// function here, so that files compiled in different modes read the same clock.
#include <sched.h> // struct timespec
#define DERRNO_OS_CLOCK_ 1
#if (defined __USE_TIME_BITS64 && __TIMESIZE == 32) || (defined _REDIR_TIME64 && _REDIR_TIME64)
int clock_gettime(int, struct timespec *) __asm__(
    "__clock_gettime64"); // 32-bit glibc or musl with a 64-bit time_t
#else
int clock_gettime(int, struct timespec *);
#endif
#endif

// On other systems, a strict mode has no port unless you add -D_POSIX_C_SOURCE=200809L.
#ifdef DERRNO_OS_CLOCK_
#define DERRNO_OS_PORT_

static inline struct timespec derrno_os_clock_(void) {
    struct timespec now;
    clock_gettime(DERRNO_OS_CLOCK_, &now);
    return now;
}

static inline uint32_t derrno_os_now_ms_(void) {
    const struct timespec now = derrno_os_clock_();
    return DERRNO_CAST(uint32_t, now.tv_sec) * 1000u +
           DERRNO_CAST(uint32_t, now.tv_nsec) / 1000000u;
}

static inline uint32_t derrno_os_entropy_(void) {
    return DERRNO_CAST(uint32_t, derrno_os_clock_().tv_nsec);
}

// Returns early if a signal arrives.
static inline void derrno_os_sleep_ms_(uint32_t ms) {
    struct pollfd none = {-1, 0, 0};
    poll(&none, 0, ms > INT32_MAX ? INT32_MAX : DERRNO_CAST(int, ms));
}

// vendor: if split
static inline uint32_t derrno_os_load_(const uint32_t *word) {
    return __atomic_load_n(word, __ATOMIC_RELAXED);
}
static inline void derrno_os_store_(uint32_t *word, uint32_t value) {
    __atomic_store_n(word, value, __ATOMIC_RELEASE);
}
static inline uint32_t derrno_os_exchange_(uint32_t *word, uint32_t value) {
    return __atomic_exchange_n(word, value, __ATOMIC_ACQUIRE);
}

// Marks a variable that is defined in every source file and merged by the linker.
#define DERRNO_OS_SINGLETON_ __attribute__((weak, visibility("hidden")))
// vendor: end

#include <derrno/port/hosted.h>
#endif // DERRNO_OS_CLOCK_

#endif
