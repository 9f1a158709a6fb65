// SPDX-License-Identifier: Apache-2.0 OR MIT
//
// Error codes for lwip. Generated from its table; do not edit.
#ifndef DERRNO_SYSTEM_LWIP_H
#define DERRNO_SYSTEM_LWIP_H

#include <derrno.h>
// vendor: if split
#if defined(DERRNO_VENDORED) && !defined(DERRNO_VENDORED_LWIP)
#error "lwip is not vendored; add it to `derrno vendor`"
#endif
// vendor: end

#define DERRNO_DOMAIN_LWIP 32

// Contexts in the lwip domain, for use with derrno_with_context().
// from lwIP 1
#define DERRNO_LWIP_CONTEXT_LWIP_1 DERRNO_CONTEXT_(DERRNO_DOMAIN_LWIP, 1)
// while connecting
#define DERRNO_LWIP_CONTEXT_CONNECT DERRNO_CONTEXT_(DERRNO_DOMAIN_LWIP, 2)

// Codes of lwip: lwip/err.h 2.1.3, 2.2.1, 1.4.1.
#define DERRNO_LWIP_ERR_ARG (-16)
#define DERRNO_LWIP_ERR_CLSD (-15)
#define DERRNO_LWIP_ERR_RST (-14)
#define DERRNO_LWIP_ERR_ABRT (-13)
#define DERRNO_LWIP_ERR_IF (-12)
#define DERRNO_LWIP_ERR_CONN (-11)
#define DERRNO_LWIP_ERR_ISCONN (-10)
#define DERRNO_LWIP_ERR_ALREADY (-9)
#define DERRNO_LWIP_ERR_USE (-8)
#define DERRNO_LWIP_ERR_WOULDBLOCK (-7)
#define DERRNO_LWIP_ERR_VAL (-6)
#define DERRNO_LWIP_ERR_INPROGRESS (-5)
#define DERRNO_LWIP_ERR_RTE (-4)
#define DERRNO_LWIP_ERR_TIMEOUT (-3)
#define DERRNO_LWIP_ERR_BUF (-2)
#define DERRNO_LWIP_ERR_MEM (-1)
#define DERRNO_LWIP_ERR_OK 0

// BEGIN lookup
#include <derrno/lookup.h>

// Returns the verdict for a number in the lwip domain, using an inline lookup.
static inline derrno_verdict derrno_lwip_classify(int32_t native) {
    static const uint32_t dense[18] = {
        0x00019805u, 0x0032641bu, 0x0032641bu, 0x0032641bu, 0x0007a222u, 0x0031641cu, 0x0001560cu,
        0x00012810u, 0x00015210u, 0x0001621fu, 0x00019602u, 0x00012810u, 0x0002621au, 0x0001621du,
        0x0001a221u, 0x0001621fu, 0x00000000u, 0x8000a801u,
    };
    static const struct derrno_index_ table = {
        dense, DERRNO_NULL_, -16, -1, 0x00000000u, 17, 0, 0};
    return derrno_dense_(&table, native);
}
// END lookup

#endif
