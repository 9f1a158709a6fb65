// SPDX-License-Identifier: Apache-2.0 OR MIT
//
// Error codes for boot. Generated from its table; do not edit.
#ifndef DERRNO_SYSTEM_BOOT_H
#define DERRNO_SYSTEM_BOOT_H

#include <derrno.h>
// vendor: if split
#if defined(DERRNO_VENDORED) && !defined(DERRNO_VENDORED_BOOT)
#error "boot is not vendored; add it to `derrno vendor`"
#endif
// vendor: end

#define DERRNO_DOMAIN_BOOT 45

// Codes of boot: derrno's firmware logger.
#define DERRNO_BOOT_RESET_UNKNOWN 1
#define DERRNO_BOOT_RESET_POWER_ON 2
#define DERRNO_BOOT_RESET_PIN 3
#define DERRNO_BOOT_RESET_SOFTWARE 4
#define DERRNO_BOOT_RESET_WAKE 5
#define DERRNO_BOOT_RESET_BROWNOUT 6
#define DERRNO_BOOT_RESET_WATCHDOG 7
#define DERRNO_BOOT_RESET_LOCKUP 8
#define DERRNO_BOOT_PANIC 16
#define DERRNO_BOOT_FAULT 17
#define DERRNO_BOOT_WATCHDOG 18
#define DERRNO_BOOT_DROPPED 19
#define DERRNO_BOOT_STACK_OVERFLOW 20
#define DERRNO_BOOT_JOURNAL_LOST 21
#define DERRNO_BOOT_WALL_CLOCK 22
#define DERRNO_BOOT_FLASH_DEFECT 23
#define DERRNO_BOOT_STORE_FAILED 24

// BEGIN lookup
#include <derrno/lookup.h>

// Returns the verdict for a number in the boot domain, using an inline lookup.
static inline derrno_verdict derrno_boot_classify(int32_t native) {
    static const uint32_t dense[25] = {
        0x00000000u, 0x00000000u, 0x00000000u, 0x00000000u, 0x00000000u, 0x0007a822u, 0x0007a825u,
        0x0007a825u, 0x8000a801u, 0x8000a801u, 0x8000a801u, 0x8000a801u, 0x8000a801u, 0x8000a801u,
        0x8000a801u, 0x0007e825u, 0x0007e825u, 0x0007e825u, 0x00075221u, 0x0007e825u, 0x0007a825u,
        0x00000000u, 0x0007a822u, 0x0007a822u, 0x8000a801u,
    };
    static const struct derrno_index_ table = {
        dense, DERRNO_NULL_, 1, -1, 0x00000000u, 24, 0, 0};
    return derrno_dense_(&table, native);
}
// END lookup

#endif
