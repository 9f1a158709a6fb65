// SPDX-License-Identifier: Apache-2.0 OR MIT
//
// The port for ESP-IDF 5.3 and later. Include it before any other derrno header. It uses the
// esp_timer component.
//
// The lock is a critical section that covers both cores. Tasks and interrupt handlers may log,
// except for handlers registered with ESP_INTR_FLAG_IRAM: those handlers run while the flash cache
// is disabled, and the logger is in flash.
#ifndef DERRNO_PORT_ESP_IDF_H
#define DERRNO_PORT_ESP_IDF_H

#include <derrno.h>
#include <esp_random.h>
#include <esp_timer.h>
#include <freertos/FreeRTOS.h>
#include <freertos/task.h>

// Set by the panic handler, which must not wait for the lock: the other core may have been stopped
// while it held it.
__attribute__((weak)) bool derrno_esp_has_crashed_ = false;

#ifndef DERRNO_LOCK
// This is a weak symbol, so that all source files share one lock.
__attribute__((weak)) portMUX_TYPE derrno_esp_mux_ = portMUX_INITIALIZER_UNLOCKED;

static inline uint32_t derrno_esp_lock_(void) {
    if (!derrno_esp_has_crashed_) portENTER_CRITICAL_SAFE(&derrno_esp_mux_);
    return 0;
}

static inline void derrno_esp_unlock_(uint32_t state) {
    (void)state;
    if (!derrno_esp_has_crashed_) portEXIT_CRITICAL_SAFE(&derrno_esp_mux_);
}

#define DERRNO_LOCK() derrno_esp_lock_()
#define DERRNO_UNLOCK(state) derrno_esp_unlock_(state)
#endif

#ifndef DERRNO_NOW_MS
#define DERRNO_NOW_MS() DERRNO_CAST(uint32_t, esp_timer_get_time() / 1000)
#endif

#ifndef DERRNO_SLEEP_MS
// Unlike pdMS_TO_TICKS(), this rounds up. Otherwise, at the default 100 Hz, a delay of 1 to 9 ms
// would not sleep at all.
#define DERRNO_SLEEP_MS(ms) \
    vTaskDelay( \
        DERRNO_CAST(TickType_t, (DERRNO_CAST(uint64_t, ms) * configTICK_RATE_HZ + 999u) / 1000u))
#endif

#ifndef DERRNO_RANDOM
#define DERRNO_RANDOM() esp_random()
#endif

#if __has_include(<derrno/log.h>)
#include <derrno/log.h>
#include <esp_system.h>
#include <esp_task_wdt.h>

#ifndef CONFIG_IDF_TARGET_LINUX
#include <esp_memory_utils.h>
#include <esp_private/panic_internal.h>
#include <string.h>

// Wraps ESP-IDF's panic handler, which has no public hook. `name` must be esp_panic_handler, and
// your component's CMakeLists.txt needs this line:
//
//     target_link_libraries(${COMPONENT_LIB} INTERFACE "-Wl,--wrap=esp_panic_handler")
//
// The wrapper logs an exception, a stack overflow, a fatal watchdog timeout, or a call to abort(),
// with its address and a backtrace. ESP-IDF then handles the panic as usual.
#define DERRNO_FAULT_HANDLER(name) \
    void __wrap_##name(panic_info_t *info) { \
        DERRNO_LOG_ESP_PANIC(info); \
        __real_##name(info); \
    } \
    struct derrno_semicolon_

// If the firmware already wraps esp_panic_handler, use this macro in that wrapper instead.
#define DERRNO_LOG_ESP_PANIC(info) derrno_esp_panic_(info)

#ifdef __cplusplus
extern "C" {
#endif
void __real_esp_panic_handler(panic_info_t *info);
void __wrap_esp_panic_handler(panic_info_t *info);
__attribute__((weak)) extern bool g_twdt_isr; // absent if the task watchdog is disabled
#ifdef __cplusplus
}
#endif

#ifdef CONFIG_IDF_TARGET_ARCH_XTENSA
#include <esp_debug_helpers.h>
#include <xtensa_context.h>

// The register windows link the frames, so the stack can be walked exactly.
static inline void derrno_esp_log_(int32_t code, const panic_info_t *info) {
    const XtExcFrame *frame = DERRNO_CAST(const XtExcFrame *, info->frame);
    const uint32_t pc = DERRNO_CAST(uint32_t, frame->pc), lr = DERRNO_CAST(uint32_t, frame->a0);
    esp_backtrace_frame_t walk = {pc, DERRNO_CAST(uint32_t, frame->a1), lr, frame};
    struct derrno_backtrace_ backtrace = {0, {0}};
    bool is_sane = esp_stack_ptr_is_sane(walk.sp);
    while (is_sane && walk.next_pc != 0 && backtrace.length < DERRNO_MAX_BACKTRACE) {
        // The top two bits hold the size of the window. All code is in the second gigabyte.
        backtrace.addresses[backtrace.length++] = (walk.next_pc & 0x3fffffffu) | 0x40000000u;
        is_sane = esp_backtrace_get_next_frame(&walk);
    }
#ifdef CONFIG_FREERTOS_WATCHPOINT_END_OF_STACK
    // Without a debugger, a debug exception normally comes from this watchpoint.
    if (info->exception == PANIC_EXCEPTION_DEBUG) code = DERRNO_BOOT_STACK_OVERFLOW;
#endif
    derrno_log_exception_(code, pc, backtrace.addresses[0], DERRNO_CAST(uint32_t, frame->exccause),
                          DERRNO_CAST(uint32_t, frame->excvaddr),
                          info->pseudo_excause ? DERRNO_STATUS_UNKNOWN_ : DERRNO_STATUS_EXCCAUSE_,
                          &backtrace);
}
#else
#include <riscv/rvruntime-frames.h>

#define DERRNO_ESP_SCANNED_BYTES_ 4096u
#define DERRNO_ESP_STACK_ALIGNMENT_ 16u

// These names avoid a conflict with the types that ESP-IDF declares the symbols with.
extern const char derrno_flash_start_[] __asm__("_stext");
extern const char derrno_flash_end_[] __asm__("_etext");
extern const char derrno_iram_start_[] __asm__("_iram_text_start");
extern const char derrno_iram_end_[] __asm__("_iram_text_end");

static inline bool derrno_is_in_code_(uintptr_t address) {
    return (address >= DERRNO_ADDRESS_(derrno_flash_start_) + 4 &&
            address <= DERRNO_ADDRESS_(derrno_flash_end_)) ||
           (address >= DERRNO_ADDRESS_(derrno_iram_start_) + 4 &&
            address <= DERRNO_ADDRESS_(derrno_iram_end_));
}

#include <derrno/port/backtrace.h>

static inline void derrno_esp_log_(int32_t code, const panic_info_t *info) {
    const RvExcFrame *frame = DERRNO_CAST(const RvExcFrame *, info->frame);
    const uint32_t sp = DERRNO_CAST(uint32_t, frame->sp), lr = DERRNO_CAST(uint32_t, frame->ra);
    struct derrno_backtrace_ backtrace;
    uint32_t end = sp;
    // The kernel cannot be asked where the stack ends, because its state may be corrupt.
    while (end - sp < DERRNO_ESP_SCANNED_BYTES_ && esp_stack_ptr_is_sane(end))
        end += DERRNO_ESP_STACK_ALIGNMENT_;
    derrno_scan_link_register_(&backtrace, lr);
    derrno_scan_(&backtrace, sp, end);
#ifdef CONFIG_ESP_SYSTEM_HW_STACK_GUARD
    if (info->pseudo_excause && frame->mcause == ETS_ASSIST_DEBUG_INUM)
        code = DERRNO_BOOT_STACK_OVERFLOW;
#endif
    derrno_log_exception_(code, DERRNO_CAST(uint32_t, frame->mepc), lr,
                          DERRNO_CAST(uint32_t, frame->mcause), DERRNO_CAST(uint32_t, frame->mtval),
                          info->pseudo_excause ? DERRNO_STATUS_UNKNOWN_ : DERRNO_STATUS_MCAUSE_,
                          &backtrace);
}
#endif

static inline void derrno_esp_panic_(const panic_info_t *info) {
    int32_t code = DERRNO_BOOT_FAULT;
    if (derrno_esp_has_crashed_) return; // logging the first crash caused another
    derrno_esp_has_crashed_ = true;
    if (info->exception == PANIC_EXCEPTION_IWDT || (&g_twdt_isr && g_twdt_isr)) {
        code = DERRNO_BOOT_WATCHDOG;
    } else if (g_panic_abort) {
        // The kernel's stack check aborts, and only its message tells it from other aborts.
        const char *message = g_panic_abort_details;
        code = message && strstr(message, "A stack overflow in task") ? DERRNO_BOOT_STACK_OVERFLOW
                                                                      : DERRNO_BOOT_PANIC;
    }
    derrno_esp_log_(code, info);
}
#endif

// Returns the reason for the last reset, for derrno_log_boot(). A reset after a panic counts as a
// software reset. So that no panic goes unreported, a program that calls this function does not
// link unless it wraps the panic handler; see DERRNO_FAULT_HANDLER.
static inline int32_t derrno_reset_reason(void) {
    const esp_reset_reason_t reason = esp_reset_reason();
#ifndef CONFIG_IDF_TARGET_LINUX
    __asm__ volatile("" : : "r"(__wrap_esp_panic_handler));
#endif
    if (reason == ESP_RST_PANIC || reason == ESP_RST_SW) return DERRNO_BOOT_RESET_SOFTWARE;
    if (reason == ESP_RST_INT_WDT || reason == ESP_RST_TASK_WDT || reason == ESP_RST_WDT)
        return DERRNO_BOOT_RESET_WATCHDOG;
    if (reason == ESP_RST_POWERON) return DERRNO_BOOT_RESET_POWER_ON;
    if (reason == ESP_RST_BROWNOUT) return DERRNO_BOOT_RESET_BROWNOUT;
    if (reason == ESP_RST_DEEPSLEEP) return DERRNO_BOOT_RESET_WAKE;
    return reason == ESP_RST_EXT ? DERRNO_BOOT_RESET_PIN : DERRNO_BOOT_RESET_UNKNOWN;
}

// Defines the task watchdog's hook, which logs each timeout. `name` must be
// esp_task_wdt_isr_user_handler.
#define DERRNO_WATCHDOG_HANDLER(name) \
    void name(void) { derrno_log_watchdog(0, 0); } \
    struct derrno_semicolon_
#endif

#endif
