/* Takes the place of derrno.x with esp-hal on RISC-V chips. */

/* The names that riscv-rt gives to the code and the main stack. */
__stext = ADDR(.text);
__etext = ADDR(.text) + SIZEOF(.text);
__estack = _stack_end;
__sstack = _stack_start;

/* espflash leaves a GNU build ID out of the image, but writes the SHA-256 of the ELF file to this
   offset in the application descriptor. */
derrno_build_id = ADDR(.flash.appdesc) + 144;

ASSERT(SIZEOF(.flash.appdesc) >= 148, "derrno-esp.x needs esp_bootloader_esp_idf::esp_app_desc!()");
