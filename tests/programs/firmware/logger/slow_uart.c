// A model of the board's UART, with its one-byte buffer and its shift register. QEMU's own UART
// transmits each byte at once. In this one, a clock cycle passes with each access to a register,
// and a byte that has not been shifted out when the program ends is lost.
#include <stdint.h>

enum { DATA, STATE, CTRL, INTSTATUS, BAUDDIV, REGISTERS };
enum { EMPTY = 0x100, BITS_PER_BYTE = 10 };

volatile uint32_t *slow_uart(uint32_t offset) {
    static uint32_t registers[REGISTERS] = {[DATA] = EMPTY}, shifting, cycles_left;
    volatile uint32_t *const qemu = (volatile uint32_t *)0x40004000u;
    if (cycles_left != 0 && --cycles_left == 0) {
        qemu[BAUDDIV] = registers[BAUDDIV];
        qemu[CTRL] = registers[CTRL];
        qemu[DATA] = shifting;
    }
    if (cycles_left == 0 && registers[DATA] != EMPTY) {
        shifting = registers[DATA];
        registers[DATA] = EMPTY;
        cycles_left = BITS_PER_BYTE * registers[BAUDDIV];
    }
    registers[STATE] = registers[DATA] != EMPTY;
    return &registers[offset / sizeof *registers];
}
