#include "board.h"

#define REGISTER(address) (*(volatile uint32_t *)(address))
#define TIMER(offset) REGISTER(0x40000000u + (offset))
#define UART(offset) REGISTER(0x40004000u + (offset))
#define WATCHDOG(offset) REGISTER(0x40008000u + (offset))

enum { TIMER_IRQ = 8, POWERED = 0x600db007 };

int main(void);
extern uint32_t data_start[], data_end[], data_load[], bss_start[], bss_end[], stack_top[];

// A real chip has a reset-reason register. QEMU's board does not, so the register is emulated in
// RAM.
__attribute__((section(".noinit"))) static uint32_t powered, resets;

void Reset_Handler(void) {
    for (volatile uint32_t *to = data_start, *from = data_load; to < data_end;) *to++ = *from++;
    for (volatile uint32_t *to = bss_start; to < bss_end;) *to++ = 0;
    resets = powered == POWERED ? resets + 1 : 0;
    powered = POWERED;
    board_power_off(main());
}

static void unexpected(void) { board_power_off(1); }

#define HANDLER(name) __attribute__((weak, alias("unexpected"))) void name(void)
HANDLER(NMI_Handler);
HANDLER(HardFault_Handler);
HANDLER(SVC_Handler);
HANDLER(PendSV_Handler);
HANDLER(SysTick_Handler);
HANDLER(TIMER0_Handler);

__attribute__((section(".vectors"), used)) static const struct {
    uint32_t *stack;
    void (*handlers[16 + TIMER_IRQ])(void);
} vectors = {stack_top,
             {Reset_Handler, NMI_Handler, HardFault_Handler, [10] = SVC_Handler,
              [13] = PendSV_Handler, SysTick_Handler, [15 + TIMER_IRQ] = TIMER0_Handler}};

bool board_send(const void *bytes, size_t size) {
    UART(0x10) = 16; // BAUDDIV
    UART(0x08) = 1;  // CTRL: enable the transmitter
    for (const uint8_t *byte = bytes; size != 0; size--) {
        while (UART(0x04) & 1) { // STATE: the buffer is full
        }
        UART(0x00) = *byte++;
    }
    return true;
}

void board_start_systick(uint32_t hz) {
    REGISTER(0xe000e014u) = BOARD_CLOCK_HZ / hz - 1; // RVR
    REGISTER(0xe000e010u) =
        7; // CSR: enable the counter and its interrupt, using the processor clock
}

void board_start_timer(uint32_t hz, uint8_t priority) {
    TIMER(0x08) = BOARD_CLOCK_HZ / hz - 1; // RELOAD
    TIMER(0x00) = 9; // CTRL: enable the timer and its interrupt
    REGISTER(0xe000e400u + TIMER_IRQ) = priority; // NVIC_IPR
    REGISTER(0xe000e100u) = 1u << TIMER_IRQ; // NVIC_ISER
}

void board_clear_timer(void) { TIMER(0x0c) = 1; }

void board_feed_watchdog(uint32_t ms) {
    WATCHDOG(0x00) = BOARD_CLOCK_HZ / 1000 * ms; // LOAD
    WATCHDOG(0x08) = 1; // CONTROL: enable the interrupt
}

uint32_t board_resets(void) { return resets; }

void board_reset(void) {
    for (;;) REGISTER(0xe000ed0cu) = 0x05fa0004u; // AIRCR.SYSRESETREQ
}

void board_power_off(int status) {
    for (;;) board_semihost(0x18, status == 0 ? (void *)0x20026 : (void *)0x20023); // SYS_EXIT
}

int32_t board_semihost(uint32_t operation, const void *arguments) {
    register uint32_t r0 __asm__("r0") = operation;
    register const void *r1 __asm__("r1") = arguments;
    __asm__ volatile("bkpt 0xab" : "+r"(r0) : "r"(r1) : "memory");
    return (int32_t)r0;
}
