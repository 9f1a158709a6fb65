// SPDX-License-Identifier: Apache-2.0 OR MIT
//
// Error codes for redis. Generated from its table; do not edit.
#ifndef DERRNO_SYSTEM_REDIS_H
#define DERRNO_SYSTEM_REDIS_H

#include <derrno.h>
// vendor: if split
#if defined(DERRNO_VENDORED) && !defined(DERRNO_VENDORED_REDIS)
#error "redis is not vendored; add it to `derrno vendor`"
#endif
// vendor: end
#include <derrno/errno.h>

#define DERRNO_DOMAIN_REDIS 37
#define DERRNO_DOMAIN_HIREDIS 38

// Contexts in the hiredis domain, for use with derrno_with_context().
// from redisConnect
#define DERRNO_HIREDIS_CONTEXT_CONNECT DERRNO_CONTEXT_(DERRNO_DOMAIN_HIREDIS, 1)

// Codes of hiredis: hiredis/read.h 0.14.1, and of 1.4.
#define DERRNO_HIREDIS_REDIS_ERR (-1)
#define DERRNO_HIREDIS_REDIS_OK 0
#define DERRNO_HIREDIS_REDIS_ERR_IO 1
#define DERRNO_HIREDIS_REDIS_ERR_OTHER 2
#define DERRNO_HIREDIS_REDIS_ERR_EOF 3
#define DERRNO_HIREDIS_REDIS_ERR_PROTOCOL 4
#define DERRNO_HIREDIS_REDIS_ERR_OOM 5
#define DERRNO_HIREDIS_REDIS_ERR_TIMEOUT 6

// BEGIN lookup
#include <derrno/lookup.h>

// Returns the verdict for a number in the redis domain, using an inline lookup.
static inline derrno_verdict derrno_redis_classify(int32_t native) {
    static const uint32_t dense[36] = {
        0x0303a602u, 0x0203a602u, 0x00039708u, 0x00039708u, 0x0203a709u, 0x0003560bu, 0x0003521au,
        0x00035210u, 0x0003920du, 0x0003100bu, 0x0003531au, 0x0204a70eu, 0x00035316u, 0x0203a721u,
        0x00235611u, 0x00039219u, 0x0303660cu, 0x0303660cu, 0x0203660bu, 0x0003121eu, 0x00039707u,
        0x00339709u, 0x0002681du, 0x0003521au, 0x00039219u, 0x00035315u, 0x00035115u, 0x00035210u,
        0x00039602u, 0x0203e823u, 0x00055210u, 0x0005521au, 0x00059219u, 0x00035316u, 0x0003960du,
        0x8000a801u,
    };
    static const struct derrno_index_ table = {
        dense, DERRNO_NULL_, 1, -1, 0x00000000u, 35, 0, 0};
    return derrno_dense_(&table, native);
}

// Returns the verdict for a number in the hiredis domain, using an inline lookup.
static inline derrno_verdict derrno_hiredis_classify(int32_t native) {
    static const uint32_t dense[9] = {
        0x0051a801u, 0x00000000u, 0x0052641bu, 0x00519201u, 0x0052641bu, 0x0052a824u, 0x0051a421u,
        0x0052641du, 0x8000a801u,
    };
    static const struct derrno_index_ table = {
        dense, DERRNO_NULL_, -1, -1, 0x00000000u, 8, 0, 0};
    return derrno_dense_(&table, native);
}
// END lookup

#endif
