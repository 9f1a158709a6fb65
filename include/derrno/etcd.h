// SPDX-License-Identifier: Apache-2.0 OR MIT
//
// Error codes for etcd. Generated from its table; do not edit.
#ifndef DERRNO_SYSTEM_ETCD_H
#define DERRNO_SYSTEM_ETCD_H

#include <derrno.h>
// vendor: if split
#if defined(DERRNO_VENDORED) && !defined(DERRNO_VENDORED_ETCD)
#error "etcd is not vendored; add it to `derrno vendor`"
#endif
// vendor: end

#define DERRNO_DOMAIN_ETCD 39

// BEGIN lookup
#include <derrno/lookup.h>

// Returns the verdict for a number in the etcd domain, using an inline lookup.
static inline derrno_verdict derrno_etcd_classify(int32_t native) {
    static const uint32_t dense[75] = {
        0x00039602u, 0x0003560bu, 0x00039602u, 0x00039602u, 0x00039604u, 0x00039602u, 0x0213a603u,
        0x00039603u, 0x0003a720u, 0x0143640bu, 0x0003560cu, 0x00039602u, 0x0013141eu, 0x0003560cu,
        0x0003560cu, 0x00039719u, 0x00039602u, 0x0003560bu, 0x0003a60du, 0x00036210u, 0x00039720u,
        0x00039604u, 0x0003521fu, 0x0003970du, 0x0003970du, 0x0003560cu, 0x0203a602u, 0x0003560bu,
        0x0003560cu, 0x0003560bu, 0x00039602u, 0x00039708u, 0x0203a709u, 0x0003560bu, 0x0003560bu,
        0x00039707u, 0x0333a408u, 0x0003960du, 0x03336415u, 0x07036317u, 0x01036316u, 0x0003a318u,
        0x00039707u, 0x0003631au, 0x0005621du, 0x0005621du, 0x0005621du, 0x0005521du, 0x00039219u,
        0x0003d823u, 0x00039307u, 0x00039602u, 0x0003281eu, 0x0003621du, 0x0003970du, 0x0003920du,
        0x00039602u, 0x00039602u, 0x00035210u, 0x0003560bu, 0x00039602u, 0x00039602u, 0x00039602u,
        0x00019702u, 0x00019707u, 0x0051541cu, 0x0001621au, 0x00015210u, 0x0041a414u, 0x00019805u,
        0x00019812u, 0x00015317u, 0x00035317u, 0x00019702u, 0x8000a801u,
    };
    static const struct derrno_index_ table = {
        dense, DERRNO_NULL_, 1, -1, 0x00000000u, 74, 0, 0};
    return derrno_dense_(&table, native);
}
// END lookup

#endif
