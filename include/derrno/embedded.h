// SPDX-License-Identifier: Apache-2.0 OR MIT
//
// Error codes for embedded. Generated from its table; do not edit.
#ifndef DERRNO_SYSTEM_EMBEDDED_H
#define DERRNO_SYSTEM_EMBEDDED_H

#include <derrno.h>
// vendor: if split
#if defined(DERRNO_VENDORED) && !defined(DERRNO_VENDORED_EMBEDDED)
#error "embedded is not vendored; add it to `derrno vendor`"
#endif
// vendor: end

#define DERRNO_DOMAIN_EMBEDDED 46

// BEGIN lookup
#include <derrno/lookup.h>

// Returns the verdict for a number in the embedded domain, using an inline lookup.
static inline derrno_verdict derrno_embedded_classify(int32_t native) {
    static const uint32_t dense[58] = {
        0x00026222u, 0x00026210u, 0x0202621au, 0x00036210u, 0x0002621au, 0x00076222u, 0x0002a201u,
        0x00076222u, 0x00026210u, 0x0002a724u, 0x0007a822u, 0x0002a201u, 0x0007a801u, 0x0007a801u,
        0x0002a801u, 0x0107660bu, 0x0007a709u, 0x0002621au, 0x0032641bu, 0x0032641bu, 0x0032641bu,
        0x00075210u, 0x0007621au, 0x0032641bu, 0x0107660cu, 0x0001a602u, 0x0002a824u, 0x0002621du,
        0x0007211eu, 0x0007a707u, 0x0007a221u, 0x0007a821u, 0x0032641bu, 0x0006a825u, 0x00049602u,
        0x00049603u, 0x0004a822u, 0x0032641bu, 0x0002a801u, 0x0002291fu, 0x0032641bu, 0x00019805u,
        0x0002521au, 0x0002521du, 0x0007521au, 0x00019805u, 0x00019602u, 0x0002511bu, 0x00019805u,
        0x00019602u, 0x0007521au, 0x00019805u, 0x00019604u, 0x0001a604u, 0x00019602u, 0x00019604u,
        0x0002521au, 0x8000a801u,
    };
    static const struct derrno_index_ table = {
        dense, DERRNO_NULL_, 1, -1, 0x00000000u, 57, 0, 0};
    return derrno_dense_(&table, native);
}
// END lookup

#endif
