// SPDX-License-Identifier: Apache-2.0 OR MIT
//
// The default port on Windows.
#ifndef DERRNO_PORT_WINDOWS_H
#define DERRNO_PORT_WINDOWS_H

#include <derrno.h>

#define DERRNO_OS_PORT_

// Declared here because <windows.h> would add thousands of macros to the application, and must be
// included after <winsock2.h>.
#ifdef __cplusplus
extern "C" {
#endif
__declspec(dllimport) unsigned long __stdcall GetTickCount(void);
__declspec(dllimport) unsigned long __stdcall GetCurrentThreadId(void);
__declspec(dllimport) void __stdcall Sleep(unsigned long);
// vendor: if split
#ifndef __GNUC__
long _InterlockedExchange(long volatile *, long);
#endif
// vendor: end
#ifdef __cplusplus
}
#endif

static inline uint32_t derrno_os_now_ms_(void) { return GetTickCount(); }
static inline uint32_t derrno_os_entropy_(void) {
    return GetTickCount() ^ GetCurrentThreadId() << 16;
}
static inline void derrno_os_sleep_ms_(uint32_t ms) { Sleep(ms); }

// vendor: if split
#ifdef __GNUC__
static inline uint32_t derrno_os_load_(const uint32_t *word) {
    return __atomic_load_n(word, __ATOMIC_RELAXED);
}
static inline void derrno_os_store_(uint32_t *word, uint32_t value) {
    __atomic_store_n(word, value, __ATOMIC_RELEASE);
}
static inline uint32_t derrno_os_exchange_(uint32_t *word, uint32_t value) {
    return __atomic_exchange_n(word, value, __ATOMIC_ACQUIRE);
}
#else
static inline uint32_t derrno_os_load_(const volatile uint32_t *word) { return *word; }
static inline uint32_t derrno_os_exchange_(uint32_t *word, uint32_t value) {
    return (uint32_t)_InterlockedExchange((long volatile *)word, (long)value);
}
static inline void derrno_os_store_(uint32_t *word, uint32_t value) {
    derrno_os_exchange_(word, value);
}
#endif

// Marks a variable that is defined in every source file and merged by the linker.
#define DERRNO_OS_SINGLETON_ __declspec(selectany)
// vendor: end

#include <derrno/port/hosted.h>

#endif
