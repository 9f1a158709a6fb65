// Stands in for ESP-IDF's headers. It declares only what the port uses.
#pragma once
#include <stdbool.h>
#include <stdint.h>

#define configTICK_RATE_HZ 100
#define portMUX_INITIALIZER_UNLOCKED {0}
#define ETS_ASSIST_DEBUG_INUM 27

typedef uint32_t TickType_t;
typedef struct { uint32_t owner; } portMUX_TYPE;
typedef struct { long mepc, ra, sp, mcause, mtval; } RvExcFrame;
typedef struct { long pc, a0, a1, exccause, excvaddr; } XtExcFrame;
typedef struct { uint32_t pc, sp, next_pc; const void *exc_frame; } esp_backtrace_frame_t;
typedef enum { PANIC_EXCEPTION_DEBUG, PANIC_EXCEPTION_IWDT } panic_exception_t;
typedef struct {
    panic_exception_t exception;
    const void *frame;
    bool pseudo_excause;
} panic_info_t;
typedef enum {
    ESP_RST_POWERON = 1, ESP_RST_EXT, ESP_RST_SW, ESP_RST_PANIC, ESP_RST_INT_WDT, ESP_RST_TASK_WDT,
    ESP_RST_WDT, ESP_RST_DEEPSLEEP, ESP_RST_BROWNOUT
} esp_reset_reason_t;

extern bool g_panic_abort;
extern char *g_panic_abort_details;

void portENTER_CRITICAL_SAFE(portMUX_TYPE *mux);
void portEXIT_CRITICAL_SAFE(portMUX_TYPE *mux);
void vTaskDelay(TickType_t ticks);
int64_t esp_timer_get_time(void);
uint32_t esp_random(void);
esp_reset_reason_t esp_reset_reason(void);
bool esp_stack_ptr_is_sane(uint32_t sp);
bool esp_backtrace_get_next_frame(esp_backtrace_frame_t *frame);
void esp_task_wdt_isr_user_handler(void);
char *strstr(const char *text, const char *part);
