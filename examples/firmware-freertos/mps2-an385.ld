/* Arm's MPS2 board with a Cortex-M3. */
MEMORY
{
  FLASH (rx) : ORIGIN = 0x00000000, LENGTH = 4M
  RAM (rw) : ORIGIN = 0x20000000, LENGTH = 14K
  JOURNAL (rw) : ORIGIN = 0x20003800, LENGTH = 2K
}
ASSERT(ORIGIN(JOURNAL) >= ORIGIN(RAM) + LENGTH(RAM) || ORIGIN(JOURNAL) + LENGTH(JOURNAL) <= ORIGIN(RAM),
  "derrno's journal overlaps RAM; shorten RAM so that it ends where JOURNAL starts")
ENTRY(Reset_Handler)
SECTIONS
{
  .text : { KEEP(*(.vectors)) *(.text .text.*) *(.rodata .rodata.*) } > FLASH
  .note.gnu.build-id : { board_build_id = . + 16; KEEP(*(.note.gnu.build-id)) } > FLASH
  /DISCARD/ : { *(.ARM.exidx .ARM.exidx.* .ARM.extab .ARM.extab.*) }
  /* The stack comes first, so that an overflow leaves RAM and faults. */
  .stack (NOLOAD) : { derrno_stack_bottom = .; . += 3K; derrno_stack_top = .; } > RAM
  /* The journal is above every stack, at an address that an update does not change. */
  .noinit (NOLOAD) : { *(.noinit*) } > JOURNAL
  derrno_code_start = ADDR(.text);
  derrno_code_end = ADDR(.text) + SIZEOF(.text);
  derrno_ram_end = ORIGIN(RAM) + LENGTH(RAM);
  .data : ALIGN(4) { *(.data .data.*) . = ALIGN(4); } > RAM AT > FLASH
  .bss : { *(.bss .bss.* COMMON) . = ALIGN(4); } > RAM
  end = .;
  data_start = ADDR(.data);
  data_end = ADDR(.data) + SIZEOF(.data);
  data_load = LOADADDR(.data);
  bss_start = ADDR(.bss);
  bss_end = ADDR(.bss) + SIZEOF(.bss);
  stack_top = derrno_stack_top;
}
