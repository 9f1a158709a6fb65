// Uses every part of the logger, so that its code size can be measured. The test defines HEADER (a
// system's header) and CODE (one of its codes), and STORE to add the flash store.
#include <derrno/port/cortex_m.h>

#include <derrno/log.h>
#include <derrno/store.h>
#include HEADER

#include "board.h"

DERRNO_LOG_DEFINE(16);
DERRNO_TICK_HANDLER(SysTick_Handler, 1000);
DERRNO_FAULT_HANDLER(HardFault_Handler);
DERRNO_WATCHDOG_HANDLER(NMI_Handler);

static volatile int32_t input;
struct derrno_flash flash;

int main(void) {
    struct derrno_frame frame;
    derrno_log_boot(input, 1, board_build_id);
    DERRNO_LOG(CODE, input);
    if (input == 0) DERRNO_LOG_PANIC();
    while (derrno_log_peek(&frame) && board_send(frame.bytes, frame.size))
        derrno_log_confirm(&frame);
#ifdef STORE
    struct derrno_store store;
    derrno_store_open(&store, &flash);
    derrno_store_save(&store);
    while (derrno_store_peek(&store, &frame)) derrno_store_confirm(&store, &frame);
#endif
    return 0;
}
