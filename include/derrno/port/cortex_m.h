// SPDX-License-Identifier: Apache-2.0 OR MIT
//
// The port for a single-core Cortex-M without an operating system. It requires GCC or Clang.
// Include it before any other derrno header.
//
// The lock masks interrupts with PRIMASK, so it works in privileged thread mode and in every
// interrupt handler. It cannot mask NMI or HardFault; those handlers may log only if they then
// reset the processor, as the handlers below do.
#ifndef DERRNO_PORT_CORTEX_M_H
#define DERRNO_PORT_CORTEX_M_H

#include <derrno.h>

#ifdef __cplusplus
#define DERRNO_REGISTER_(address) (*reinterpret_cast<volatile uint32_t *>(address))
#define DERRNO_HANDLER_LINKAGE_ extern "C"
extern "C" {
#else
#define DERRNO_REGISTER_(address) (*(volatile uint32_t *)(address))
#define DERRNO_HANDLER_LINKAGE_
#endif

#ifndef DERRNO_LOCK
static inline uint32_t derrno_mask_interrupts_(void) {
    uint32_t primask;
    __asm__ volatile("mrs %0, primask\n\tcpsid i" : "=r"(primask) : : "memory");
    return primask;
}

static inline void derrno_restore_interrupts_(uint32_t primask) {
    __asm__ volatile("msr primask, %0" : : "r"(primask) : "memory");
}

#define DERRNO_LOCK() derrno_mask_interrupts_()
#define DERRNO_UNLOCK(state) derrno_restore_interrupts_(state)
#endif

// If the firmware already has a millisecond clock, define DERRNO_NOW_MS() before including this
// header, for example as HAL_GetTick(). Otherwise use DERRNO_TICK_HANDLER once; the program does
// not link without it.
#ifndef DERRNO_NOW_MS
extern volatile uint32_t derrno_tick_handler_ms_;
#define DERRNO_NOW_MS() derrno_tick_handler_ms_

// Defines the clock and a function, `void name(void)`, that advances it. Install that function as
// the handler of a timer that fires `hz` times a second, or call it from that handler. `hz` is any
// constant from 1 to 2^31; the clock does not drift at any rate.
#define DERRNO_TICK_HANDLER(name, hz) \
    DERRNO_HANDLER_LINKAGE_ void name(void); \
    void name(void) { \
        static uint32_t fraction; /* in units of 1 / hz ms */ \
        uint32_t ms = 1000u / (hz); \
        fraction += 1000u % (hz); \
        if (fraction >= (hz)) { \
            fraction -= (hz); \
            ms++; \
        } \
        derrno_tick_handler_ms_ = derrno_tick_handler_ms_ + ms; \
    } \
    volatile uint32_t derrno_tick_handler_ms_
#endif

// Sleeping depends on the timer interrupt, so do not run a retry loop in an interrupt handler or
// while interrupts are masked.
#ifndef DERRNO_SLEEP_MS
static inline void derrno_wait_for_ms_(uint32_t ms) {
    const uint32_t start = DERRNO_NOW_MS();
    while (DERRNO_NOW_MS() - start < ms) __asm__ volatile("wfi");
}

#define DERRNO_SLEEP_MS(ms) derrno_wait_for_ms_(ms)
#endif

// The default implementation hashes the uptime and the SysTick counter. Devices that boot together
// and fail in the same cycle get the same jitter, so define DERRNO_RANDOM() if the chip has a
// random number generator.
#ifndef DERRNO_RANDOM
#define DERRNO_RANDOM() \
    ((DERRNO_NOW_MS() * 0x85ebca6bu + DERRNO_REGISTER_(0xe000e018u)) * 0x9e3779b1u >> 16)
#endif

#ifdef __cplusplus
}
#endif

// Defines the exception handler `name`, usually HardFault_Handler. It logs the address of the
// faulting instruction and the link register. On the Cortex-M3 and later, it also logs CFSR and the
// fault address. It then resets the processor. Requires <derrno/log.h>.
#define DERRNO_FAULT_HANDLER(name) \
    DERRNO_EXCEPTION_HANDLER_(name, { \
        const uint32_t status = derrno_fault_status_(); \
        const bool stacked = !(status & DERRNO_STACKING_FAILED_); \
        const uint32_t address = status & DERRNO_MMFAR_VALID_  ? DERRNO_REGISTER_(0xe000ed34u) \
                                 : status & DERRNO_BFAR_VALID_ ? DERRNO_REGISTER_(0xe000ed38u) \
                                                               : 0; \
        derrno_log_fault(stacked ? frame[6] : 0, stacked ? frame[5] : 0, status, address); \
    })

// Defines the handler `name` for a watchdog's early-warning interrupt. It logs the address of the
// interrupted instruction, which shows where the firmware hung, and then resets the processor.
// Requires <derrno/log.h>.
#define DERRNO_WATCHDOG_HANDLER(name) \
    DERRNO_EXCEPTION_HANDLER_(name, { derrno_log_watchdog(frame[6], 0); })

// Internals.

#define DERRNO_MMFAR_VALID_ 0x80u
#define DERRNO_BFAR_VALID_ 0x8000u
#define DERRNO_STACKING_FAILED_ \
    0x101010u // STKOF, STKERR or MSTKERR: reading the frame would fault again

static inline uint32_t derrno_fault_status_(void) {
#if __ARM_ARCH_ISA_THUMB == 2
    return DERRNO_REGISTER_(0xe000ed28u); // CFSR
#else
    return 0;
#endif
}

static inline __attribute__((noreturn)) void derrno_system_reset_(void) {
    __asm__ volatile("dsb" : : : "memory");
    DERRNO_REGISTER_(0xe000ed0cu) = 0x05fa0004u; // AIRCR.SYSRESETREQ
    for (;;) __asm__ volatile("dsb");
}

// Runs `body` with `frame` pointing to the stacked registers r0 to r3, r12, lr and pc. Bit 2 of
// EXC_RETURN selects the stack.
#define DERRNO_EXCEPTION_HANDLER_(name, body) \
    DERRNO_HANDLER_LINKAGE_ void derrno_##name##_(const uint32_t *frame); \
    DERRNO_HANDLER_LINKAGE_ void name(void); \
    __attribute__((used)) void derrno_##name##_(const uint32_t *frame) { \
        body derrno_system_reset_(); \
    } \
    __attribute__((naked)) void name(void) { \
        __asm__ volatile(".syntax unified\n\t" \
                         "movs r0, #4\n\t" \
                         "mov r1, lr\n\t" \
                         "tst r0, r1\n\t" \
                         "mrs r0, msp\n\t" \
                         "beq 1f\n\t" \
                         "mrs r0, psp\n" \
                         "1:\tbl derrno_" #name "_"); \
    } \
    struct derrno_semicolon_

#endif
