// SPDX-License-Identifier: Apache-2.0 OR MIT
//
// The port for Zephyr 3.1 and later. Include it before any other derrno header.
//
// The lock is irq_lock(), which also excludes the other CPUs of an SMP system. Supervisor threads
// and interrupts may log; user threads and zero-latency interrupts may not.
#ifndef DERRNO_PORT_ZEPHYR_H
#define DERRNO_PORT_ZEPHYR_H

#include <derrno.h>
#include <zephyr/kernel.h>

#ifndef DERRNO_LOCK
#define DERRNO_LOCK() irq_lock()
#define DERRNO_UNLOCK(state) irq_unlock(state)
#endif

#ifndef DERRNO_NOW_MS
#define DERRNO_NOW_MS() k_uptime_get_32()
#endif

#ifndef DERRNO_SLEEP_MS
// k_msleep() rounds up to a tick. The one-hour limit keeps the tick count within 32 bits.
#define DERRNO_SLEEP_MS(ms) k_msleep(DERRNO_CAST(int32_t, MIN(ms, 3600000u)))
#endif

// The default implementation hashes the cycle counter. Devices that boot together and fail in the
// same cycle get the same jitter, so define DERRNO_RANDOM() as sys_rand32_get() if the board has an
// entropy source.
#ifndef DERRNO_RANDOM
#define DERRNO_RANDOM() (k_cycle_get_32() * 0x9e3779b1u >> 16)
#endif

#if __has_include(<derrno/log.h>)
#include <derrno/log.h>
#include <zephyr/drivers/hwinfo.h>
#include <zephyr/sys/reboot.h>

// Returns the reason for the last reset, for derrno_log_boot(), and clears the hardware's flags.
// The reason is DERRNO_BOOT_RESET_UNKNOWN if CONFIG_HWINFO is not set or the driver does not report
// a reason.
static inline int32_t derrno_reset_reason(void) {
    uint32_t cause = 0;
#ifdef CONFIG_HWINFO
    if (hwinfo_get_reset_cause(&cause) != 0) cause = 0;
    (void)hwinfo_clear_reset_cause();
#endif
    // Many chips also set the brownout flag at power-on, and the pin flag for every reset.
    if (cause & RESET_POR) return DERRNO_BOOT_RESET_POWER_ON;
    if (cause & RESET_BROWNOUT) return DERRNO_BOOT_RESET_BROWNOUT;
    if (cause & RESET_WATCHDOG) return DERRNO_BOOT_RESET_WATCHDOG;
    if (cause & RESET_CPU_LOCKUP) return DERRNO_BOOT_RESET_LOCKUP;
    if (cause & RESET_SOFTWARE) return DERRNO_BOOT_RESET_SOFTWARE;
    if (cause & RESET_LOW_POWER_WAKE) return DERRNO_BOOT_RESET_WAKE;
    return cause & RESET_PIN ? DERRNO_BOOT_RESET_PIN : DERRNO_BOOT_RESET_UNKNOWN;
}

// Defines Zephyr's fatal error handler. `name` must be k_sys_fatal_error_handler. The handler logs
// failed assertions, k_panic() and k_oops() as panics, and everything else as a fault whose status
// is Zephyr's K_ERR_* reason. Addresses are recorded on 32-bit Arm and RISC-V. The handler then
// reboots, or halts if CONFIG_REBOOT is not set.
#define DERRNO_FAULT_HANDLER(name) \
    void name(unsigned int reason, const DERRNO_ZEPHYR_ESF_ *esf) { \
        derrno_zephyr_fatal_(reason, esf); \
    } \
    struct derrno_semicolon_

// Zephyr 3.7 renamed the type and moved this header.
#if __has_include(<zephyr/version.h>)
#define DERRNO_ZEPHYR_ESF_ struct arch_esf
#else
#define DERRNO_ZEPHYR_ESF_ z_arch_esf_t
#endif

static inline void derrno_zephyr_fatal_(unsigned int reason, const DERRNO_ZEPHYR_ESF_ *esf) {
#if defined CONFIG_ARM
    const uint32_t pc = esf ? esf->basic.pc : 0, lr = esf ? esf->basic.lr : 0;
#elif defined CONFIG_RISCV && !defined CONFIG_64BIT
    const uint32_t pc = esf ? esf->mepc : 0, lr = esf ? esf->ra : 0;
#else
    const uint32_t pc = 0, lr = 0;
    (void)esf;
#endif
    if (reason == K_ERR_KERNEL_PANIC || reason == K_ERR_KERNEL_OOPS) {
        // These calls trap into the kernel, so pc points to the instruction after the call site.
        const uint32_t no_args[5] = {DERRNO_UNSIGNED_ARGS_(0)};
        derrno_log_at_(derrno_from_native(DERRNO_DOMAIN_BOOT, DERRNO_BOOT_PANIC), no_args,
                       pc ? pc - 2 : 0);
    } else {
        derrno_log_fault(pc, lr, reason, 0);
    }
#ifdef CONFIG_REBOOT
    sys_reboot(SYS_REBOOT_WARM);
#else
    k_fatal_halt(reason);
#endif
}
#endif

#endif
