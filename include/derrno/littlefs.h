// SPDX-License-Identifier: Apache-2.0 OR MIT
//
// Error codes for littlefs. Generated from its table; do not edit.
#ifndef DERRNO_SYSTEM_LITTLEFS_H
#define DERRNO_SYSTEM_LITTLEFS_H

#include <derrno.h>
// vendor: if split
#if defined(DERRNO_VENDORED) && !defined(DERRNO_VENDORED_LITTLEFS)
#error "littlefs is not vendored; add it to `derrno vendor`"
#endif
// vendor: end

#define DERRNO_DOMAIN_LITTLEFS 43

// Codes of littlefs: lfs.h 2.9.
#define DERRNO_LITTLEFS_LFS_ERR_CORRUPT (-84)
#define DERRNO_LITTLEFS_LFS_ERR_NOATTR (-61)
#define DERRNO_LITTLEFS_LFS_ERR_NOTEMPTY (-39)
#define DERRNO_LITTLEFS_LFS_ERR_NAMETOOLONG (-36)
#define DERRNO_LITTLEFS_LFS_ERR_NOSPC (-28)
#define DERRNO_LITTLEFS_LFS_ERR_FBIG (-27)
#define DERRNO_LITTLEFS_LFS_ERR_INVAL (-22)
#define DERRNO_LITTLEFS_LFS_ERR_ISDIR (-21)
#define DERRNO_LITTLEFS_LFS_ERR_NOTDIR (-20)
#define DERRNO_LITTLEFS_LFS_ERR_EXIST (-17)
#define DERRNO_LITTLEFS_LFS_ERR_NOMEM (-12)
#define DERRNO_LITTLEFS_LFS_ERR_BADF (-9)
#define DERRNO_LITTLEFS_LFS_ERR_IO (-5)
#define DERRNO_LITTLEFS_LFS_ERR_NOENT (-2)
#define DERRNO_LITTLEFS_LFS_ERR_OK 0

// BEGIN lookup
#include <derrno/lookup.h>

// Returns the verdict for a number in the littlefs domain, using an inline lookup.
static inline derrno_verdict derrno_littlefs_classify(int32_t native) {
    static const uint32_t dense[2] = {
        0x0004e823u, 0x8000a801u,
    };
    static const uint64_t sparse[16] = {
        0x0000000000000000u, 0xffffffca00049604u, 0xffffffd600049602u, 0xffffffde0004560cu,
        0xffffffffffffffffu, 0xffffffee00049805u, 0xfffffff60027a522u, 0xffffffb800049604u,
        0xffffff860004560bu, 0xffffffc800249621u, 0xffffffd400049602u, 0xffffffd800049602u,
        0xffffffffffffffffu, 0xffffffe800049621u, 0xffffffb20004960du, 0xfffffffc0004560bu,
    };
    static const struct derrno_index_ table = {
        dense, sparse, -84, -1, 0x83f699bfu, 1, 28, 0};
    return derrno_sparse_(&table, native);
}
// END lookup

#endif
