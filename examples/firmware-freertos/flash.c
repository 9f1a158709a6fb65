// QEMU's board has no programmable flash, so it is emulated with the file flash.bin on the host,
// using semihosting.
#include "flash.h"

#include "board.h"
#include "store.h"

enum { BLOCK_SIZE = 4096, BLOCKS = 32 };
enum { SYS_OPEN = 1, SYS_WRITE = 5, SYS_READ = 6, SYS_SEEK = 10, READ_WRITE = 3, CREATE = 7 };

static int32_t file;

static int32_t call(uint32_t operation, uint32_t a, uint32_t b, uint32_t c) {
    return board_semihost(operation, (const uint32_t[]){a, b, c});
}

static int transfer(uint32_t operation, lfs_block_t block, lfs_off_t offset, const void *bytes,
                    lfs_size_t size) {
    if (call(SYS_SEEK, file, block * BLOCK_SIZE + offset, 0) != 0) return LFS_ERR_IO;
    return call(operation, file, (uint32_t)bytes, size) == 0 ? 0 : LFS_ERR_IO;
}

static int flash_read(const struct lfs_config *config, lfs_block_t block, lfs_off_t offset,
                      void *bytes, lfs_size_t size) {
    (void)config;
    return transfer(SYS_READ, block, offset, bytes, size);
}

static int flash_program(const struct lfs_config *config, lfs_block_t block, lfs_off_t offset,
                         const void *bytes, lfs_size_t size) {
    (void)config;
    return transfer(SYS_WRITE, block, offset, bytes, size);
}

static int flash_erase(const struct lfs_config *config, lfs_block_t block) {
    uint8_t erased[128];
    int rc = 0;
    memset(erased, 0xff, sizeof erased);
    for (lfs_off_t at = 0; at < BLOCK_SIZE && rc == 0; at += sizeof erased)
        rc = flash_program(config, block, at, erased, sizeof erased);
    return rc;
}

static int flash_sync(const struct lfs_config *config) {
    (void)config;
    return 0;
}

int flash_mount(lfs_t *lfs) {
    static const char name[] = "flash.bin";
    static uint8_t read_cache[STORE_FILE_SIZE], program_cache[STORE_FILE_SIZE], lookahead[8];
    static const struct lfs_config config = {
        .read = flash_read,
        .prog = flash_program,
        .erase = flash_erase,
        .sync = flash_sync,
        .read_size = 16,
        .prog_size = 16,
        .block_size = BLOCK_SIZE,
        .block_count = BLOCKS,
        .block_cycles = 500,
        .cache_size = STORE_FILE_SIZE,
        .read_buffer = read_cache,
        .prog_buffer = program_cache,
        .lookahead_size = sizeof lookahead,
        .lookahead_buffer = lookahead,
    };
    file = call(SYS_OPEN, (uint32_t)name, READ_WRITE, sizeof name - 1);
    if (file < 0) { // a new device
        int rc = 0;
        file = call(SYS_OPEN, (uint32_t)name, CREATE, sizeof name - 1);
        for (lfs_block_t block = 0; block < BLOCKS && rc == 0; block++)
            rc = flash_erase(&config, block);
        if (rc == 0) rc = lfs_format(lfs, &config);
        if (rc < 0) return rc;
    }
    return lfs_mount(lfs, &config);
}
