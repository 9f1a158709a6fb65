// SPDX-License-Identifier: Apache-2.0 OR MIT
//
// Finds return addresses on a stack, without frame pointers or unwinding tables. This header is
// internal to the ports, and supports Thumb and 32-bit RISC-V code.
//
// The port first defines `bool derrno_is_in_code_(uintptr_t address)`, which returns whether the
// four bytes before `address` are readable code.
#ifndef DERRNO_PORT_BACKTRACE_H
#define DERRNO_PORT_BACKTRACE_H

#include <derrno/log.h>

static inline bool derrno_is_return_address_(uint32_t word) {
    const uint16_t *next = DERRNO_REINTERPRET_(const uint16_t *, word & ~1u);
    if (!derrno_is_in_code_(word & ~1u)) return false;
#ifdef __riscv
    return !(word & 1) && ((next[-2] & 0x0ff7) == 0x00e7 || // JAL or JALR that writes ra
                           (next[-1] & 0xe003) == 0x2001 || // C.JAL
                           (next[-1] & 0xf07f) == 0x9002);  // C.JALR
#else
    return (word & 1) && ((next[-2] >> 11 == 0x1e && (next[-1] & 0xd000) == 0xd000) || // BL
                          next[-1] >> 7 == 0x8f);                                      // BLX
#endif
}

// Appends the possible return addresses among the words from `start` up to `end`. `last` is the
// link register, or 0. Consecutive duplicates are dropped, so that a recursion does not hide its
// caller.
static inline void derrno_scan_(struct derrno_backtrace_ *backtrace, uint32_t last, uintptr_t start,
                                uintptr_t end) {
    for (; start < end && backtrace->length < DERRNO_MAX_BACKTRACE; start += sizeof(uint32_t)) {
        const uint32_t word = *DERRNO_REINTERPRET_(const volatile uint32_t *, start);
        if (word != last && derrno_is_return_address_(word))
            backtrace->addresses[backtrace->length++] = last = word;
    }
}

#endif
