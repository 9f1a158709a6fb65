/* The STM32F401RE. */
MEMORY
{
  FLASH : ORIGIN = 0x08000000, LENGTH = 512K
  RAM : ORIGIN = 0x20000000, LENGTH = 92K
  JOURNAL : ORIGIN = 0x20017000, LENGTH = 4K
}

/* The journal is above the stack, at an address that an update does not change. */
SECTIONS { .journal (NOLOAD) : { *(.uninit.derrno) } > JOURNAL }

/* Only the first four sectors of flash are small. The first holds the vector table, the next two
   the store (`LOG_RANGE` in src/board.rs), and the code starts after them. */
_stext = ORIGIN(FLASH) + 48K;
