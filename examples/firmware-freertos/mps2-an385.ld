/* Arm's MPS2 board with a Cortex-M3. */
MEMORY
{
  FLASH (rx) : ORIGIN = 0x00000000, LENGTH = 4M
  RAM (rw) : ORIGIN = 0x20000000, LENGTH = 16K
}
ENTRY(Reset_Handler)
SECTIONS
{
  .text : { KEEP(*(.vectors)) *(.text .text.*) *(.rodata .rodata.*) } > FLASH
  .note.gnu.build-id : { board_build_id = . + 16; KEEP(*(.note.gnu.build-id)) } > FLASH
  /DISCARD/ : { *(.ARM.exidx .ARM.exidx.* .ARM.extab .ARM.extab.*) }
  /* The journal, which the start-up code does not clear.
     It is at the start of RAM, so that firmware updates do not move it and a stack overflow reaches it last. */
  .noinit (NOLOAD) : { *(.noinit*) } > RAM
  .data : ALIGN(4) { *(.data .data.*) . = ALIGN(4); } > RAM AT > FLASH
  .bss : { *(.bss .bss.* COMMON) . = ALIGN(4); } > RAM
  end = .;
  data_start = ADDR(.data);
  data_end = ADDR(.data) + SIZEOF(.data);
  data_load = LOADADDR(.data);
  bss_start = ADDR(.bss);
  bss_end = ADDR(.bss) + SIZEOF(.bss);
  stack_top = ORIGIN(RAM) + LENGTH(RAM);
}
