// The mps2-an385 board as emulated by QEMU. Interrupt handlers use their CMSIS names.
#ifndef BOARD_H
#define BOARD_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define BOARD_CLOCK_HZ 25000000u

// The GNU build ID. Link with -Wl,--build-id.
extern const uint8_t board_build_id[];

// Writes to the serial port. Always returns true.
bool board_send(const void *bytes, size_t size);

// Calls SysTick_Handler() `hz` times a second. FreeRTOS does this itself.
void board_start_systick(uint32_t hz);

// Calls TIMER0_Handler() `hz` times a second, at the given NVIC priority (0 is highest). The
// handler must clear the interrupt.
void board_start_timer(uint32_t hz, uint8_t priority);
void board_clear_timer(void);

// Starts or restarts the watchdog, which calls NMI_Handler() after `ms` milliseconds.
void board_feed_watchdog(uint32_t ms);

// Returns the number of resets since power-on.
uint32_t board_resets(void);

__attribute__((noreturn)) void board_reset(void);

// Exits QEMU, which discards the contents of RAM. Returning from main() does the same.
__attribute__((noreturn)) void board_power_off(int status);

// Makes a semihosting call.
int32_t board_semihost(uint32_t operation, const void *arguments);

#endif
