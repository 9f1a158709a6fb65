// SPDX-License-Identifier: Apache-2.0 OR MIT
//
// Internal: the implementation of the inline derrno_<domain>_classify() functions. Include a
// system's header instead.
#ifndef DERRNO_LOOKUP_H
#define DERRNO_LOOKUP_H

#include <derrno.h>

// A domain's lookup table. `dense` has one verdict per block of (1 << block) numbers, starting at
// `low`, followed by the verdict for all other numbers. Only the bits in `mask` select the entry.
// If a number's verdict differs from its entry in `dense`, the verdict is stored in `sparse`.
struct derrno_index_ {
    const uint32_t *dense;
    const uint64_t *sparse; // a hash table of number << 33 | verdict
    int32_t low, mask;
    uint32_t factor;
    uint16_t outside; // the last index of `dense`
    uint8_t shift, block;
};

// A perfect hash for `sparse`, used when a single multiplicative hash would have collisions. Each
// bucket has its own displacement.
struct derrno_hash_ {
    const uint16_t *displacements;
    uint64_t factor;
    uint32_t slots;
    uint16_t homes;
    uint8_t shift;
};

// Compilers turn the conditions in this file into min operations, so no branch depends on the
// number.
static inline derrno_verdict derrno_dense_(const struct derrno_index_ *table, int32_t native) {
    const uint32_t offset = DERRNO_CAST(uint32_t, native) - DERRNO_CAST(uint32_t, table->low);
    const uint32_t slot = (offset & DERRNO_CAST(uint32_t, table->mask)) >> table->block,
                   outside = table->outside;
    const uint32_t clamped =
        slot < outside ? slot : outside; // GCC needs two more instructions without this variable
    const uint32_t is_unlisted = (native & table->mask) != native;
    return DERRNO_VERDICT_(table->dense[clamped] | is_unlisted << 31);
}

// Returns the entry's verdict if the entry belongs to `native`, and otherwise `dense`. The xor
// clears the high bits of a matching entry, which makes it the smaller of the two.
static inline derrno_verdict derrno_choose_(uint64_t entry, int32_t native, derrno_verdict dense) {
    const uint64_t sparse = entry ^ DERRNO_CAST(uint64_t, native) << 33,
                   other = dense.bits | DERRNO_CAST(uint64_t, 1) << 32;
    return DERRNO_VERDICT_(DERRNO_CAST(uint32_t, sparse < other ? sparse : other));
}

static inline derrno_verdict derrno_sparse_(const struct derrno_index_ *table, int32_t native) {
    const uint32_t slot = DERRNO_CAST(uint32_t, native) * table->factor >> table->shift;
    return derrno_choose_(table->sparse[slot], native, derrno_dense_(table, native));
}

static inline derrno_verdict derrno_hashed_(const struct derrno_hash_ *hash,
                                            const struct derrno_index_ *table, int32_t native) {
    const uint64_t product = DERRNO_CAST(uint32_t, native) * hash->factor;
    const uint64_t moved =
        (product >> 32 & hash->homes) + hash->displacements[product >> hash->shift];
    const uint16_t slot = DERRNO_CAST(uint16_t, moved & 0xffffu);
    const uint64_t entry = slot < hash->slots ? table->sparse[slot] : UINT64_MAX;
    return derrno_choose_(entry, native, derrno_dense_(table, native));
}

#endif
