#ifndef FREERTOS_CONFIG_H
#define FREERTOS_CONFIG_H

#include "board.h"
#include <derrno/log.h>

// A failed assertion in the kernel or the application is logged before the device resets.
#define configASSERT(condition) \
    do { \
        if (!(condition)) { \
            DERRNO_LOG_PANIC(); \
            board_reset(); \
        } \
    } while (0)

// The tests override these values.
#ifndef configTICK_RATE_HZ
#define configTICK_RATE_HZ 100
#endif
#ifndef configTICK_TYPE_WIDTH_IN_BITS
#define configTICK_TYPE_WIDTH_IN_BITS TICK_TYPE_WIDTH_32_BITS
#endif

#define configCPU_CLOCK_HZ BOARD_CLOCK_HZ
#define configUSE_PREEMPTION 1
#define configMAX_PRIORITIES 4
#define configMAX_SYSCALL_INTERRUPT_PRIORITY 0x40
#define configMINIMAL_STACK_SIZE 128
#define configTOTAL_HEAP_SIZE 9000
#define configCHECK_FOR_STACK_OVERFLOW 2
#define configUSE_IDLE_HOOK 0
#define configUSE_TICK_HOOK 0
#define INCLUDE_vTaskDelay 1

#define vPortSVCHandler SVC_Handler
#define xPortPendSVHandler PendSV_Handler
#define xPortSysTickHandler SysTick_Handler

#endif
