/* nRF51822, Cortex-M0. */
MEMORY
{
  /* The real board has 256K of flash, too little for every system's code names, so QEMU is configured with 4M. */
  FLASH : ORIGIN = 0x00000000, LENGTH = 4M
  RAM : ORIGIN = 0x20000000, LENGTH = 16K
}
