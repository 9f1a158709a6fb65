/* Arm's MPS2 board with a Cortex-M33, in the secure state. */
MEMORY
{
  FLASH (rx) : ORIGIN = 0x10000000, LENGTH = 4M
  BANK (rw) : ORIGIN = 0x30000000, LENGTH = 32K
  RAM (rw) : ORIGIN = 0x38000000, LENGTH = 62K
  JOURNAL (rw) : ORIGIN = 0x3800f800, LENGTH = 2K
}
ENTRY(Reset_Handler)
SECTIONS
{
  .text : { KEEP(*(.vectors)) *(.text .text.*) *(.rodata .rodata.*) } > FLASH
  .note.gnu.build-id : { board_build_id = . + 16; KEEP(*(.note.gnu.build-id)) } > FLASH
  /DISCARD/ : { *(.ARM.exidx .ARM.exidx.* .ARM.extab .ARM.extab.*) }
  .stack (NOLOAD) : { derrno_stack_bottom = .; . += 3K; derrno_stack_top = .; } > RAM
  .noinit (NOLOAD) : { *(.noinit*) } > JOURNAL
  derrno_code_start = ADDR(.text);
  derrno_code_end = ADDR(.text) + SIZEOF(.text);
  derrno_ram_end = ORIGIN(RAM) + LENGTH(RAM);
  derrno_bank_start = ORIGIN(BANK);
  derrno_bank_end = ORIGIN(BANK) + LENGTH(BANK);
  .data : ALIGN(4) { *(.data .data.*) . = ALIGN(4); } > RAM AT > FLASH
  .bss : { *(.bss .bss.* COMMON) . = ALIGN(4); } > RAM
  data_start = ADDR(.data);
  data_end = ADDR(.data) + SIZEOF(.data);
  data_load = LOADADDR(.data);
  bss_start = ADDR(.bss);
  bss_end = ADDR(.bss) + SIZEOF(.bss);
}
