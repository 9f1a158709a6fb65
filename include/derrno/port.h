// SPDX-License-Identifier: Apache-2.0 OR MIT
//
// The platform layer, or port, provides the clock, sleep, randomness and lock that the retry loop
// and the logger use.
//
// POSIX and Windows programs need no configuration. Firmware must either include the header of
// its port before any other derrno header, or define these macros itself:
//
//     DERRNO_NOW_MS()       A monotonic clock in milliseconds (not ticks), as a uint32_t that wraps
//                           at 2^32.
//     DERRNO_SLEEP_MS(ms)   Sleeps for `ms` milliseconds (always at least 1). Round up to a whole
//                           tick. Waking early is harmless, because the caller checks the clock.
//     DERRNO_RANDOM()       A random number for jitter; 15 bits are enough. It should be cheap and
//                           differ between devices.
// vendor: if split
//     DERRNO_LOCK()         Enters a critical section, and returns a uint32_t for DERRNO_UNLOCK().
//     DERRNO_UNLOCK(state)  Leaves the critical section. derrno never sleeps or runs a callback
//                           while it holds the lock.
// vendor: end
//
// On POSIX and Windows, any macro that you leave undefined gets a default implementation. All
// source files that share a journal must use the same clock and the same lock.
#ifndef DERRNO_PORT_H
#define DERRNO_PORT_H

#if __STDC_HOSTED__ && !(defined DERRNO_NOW_MS && defined DERRNO_SLEEP_MS && \
                         defined DERRNO_RANDOM && defined DERRNO_LOCK)
#if defined _WIN32
#include <derrno/port/windows.h>
#elif defined __unix__ || defined __APPLE__
#include <derrno/port/posix.h>
#endif
#endif

#endif
