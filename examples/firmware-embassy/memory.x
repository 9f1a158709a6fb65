/* A Cortex-M3 on QEMU's mps2-an385, limited to the memory of a small microcontroller. */
MEMORY
{
  FLASH : ORIGIN = 0x00000000, LENGTH = 64K
  RAM : ORIGIN = 0x20000000, LENGTH = 14K
  JOURNAL : ORIGIN = 0x20003800, LENGTH = 2K
}

/* The journal is above the stack, at an address that an update does not change. */
SECTIONS { .journal (NOLOAD) : { *(.uninit.derrno) } > JOURNAL }
