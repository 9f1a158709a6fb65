// QEMU's board has no programmable flash, so it is emulated with the file flash.bin on the host,
// using semihosting.
#include "flash.h"

#include <string.h>

#include "board.h"

enum { PAGE_SIZE = 4096, SIZE = 2 * PAGE_SIZE };
enum { SYS_OPEN = 1, SYS_WRITE = 5, SYS_READ = 6, SYS_SEEK = 10, READ_WRITE = 3, CREATE = 7 };

static int32_t call(uint32_t operation, uint32_t a, uint32_t b, uint32_t c) {
    return board_semihost(operation, (const uint32_t[]){a, b, c});
}

static int transfer(uint32_t operation, uint32_t offset, const void *bytes, size_t size) {
    static const char name[] = "flash.bin";
    static int32_t file;
    if (file <= 0) file = call(SYS_OPEN, (uint32_t)name, READ_WRITE, sizeof name - 1);
    if (file <= 0) { // a new device; writing the last byte sets the size of the file
        file = call(SYS_OPEN, (uint32_t)name, CREATE, sizeof name - 1);
        if (file <= 0 || transfer(SYS_WRITE, SIZE - 1, "", 1) != 0) return -1;
    }
    if (call(SYS_SEEK, file, offset, 0) != 0) return -1;
    return call(operation, file, (uint32_t)bytes, size);
}

static int flash_read(void *context, uint32_t offset, void *bytes, size_t size) {
    (void)context;
    return transfer(SYS_READ, offset, bytes, size);
}

static int flash_write(void *context, uint32_t offset, const void *bytes, size_t size) {
    (void)context;
    return transfer(SYS_WRITE, offset, bytes, size);
}

static int flash_erase(void *context, uint32_t offset) {
    uint8_t erased[128];
    int rc = 0;
    memset(erased, 0xff, sizeof erased);
    for (uint32_t at = 0; at < PAGE_SIZE && rc == 0; at += sizeof erased)
        rc = flash_write(context, offset + at, erased, sizeof erased);
    return rc;
}

const struct derrno_flash board_flash = {
    .read = flash_read,
    .write = flash_write,
    .erase = flash_erase,
    .size = SIZE,
    .page_size = PAGE_SIZE,
};
