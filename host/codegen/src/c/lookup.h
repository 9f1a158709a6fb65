// How the numbers of a domain are looked up. A dense range has a verdict for each 1 << block numbers from `low` on, and
// after these one for all other numbers. Where the bits of `mask` are not the whole number, the verdict is that of its
// primary code. A number that has another verdict than the range says has a sparse entry. Where the range is not that of
// the primary codes, a number without a row is looked up again by its primary code.
struct derrno_inline_index {
    const derrno_verdict *dense;
    const uint64_t *sparse; // by a hash, each number << 33 | its verdict
    int32_t low, mask;
    uint32_t factor;
    uint16_t outside; // where in `dense` the verdict of all other numbers is
    uint8_t shift, block;
};

// No branch depends on a number: the condition is a comparison that compilers make a minimum of.
static inline derrno_verdict derrno_inline_dense(const struct derrno_inline_index *index, int32_t native) {
    const uint32_t from = DERRNO_CAST(uint32_t, native) - DERRNO_CAST(uint32_t, index->low);
    const uint32_t place = (from & DERRNO_CAST(uint32_t, index->mask)) >> index->block, outside = index->outside;
    const uint32_t least = place < outside ? place : outside;
    return index->dense[least] | DERRNO_CAST(uint32_t, (native & index->mask) != native) << 31;
}

// The verdict of a sparse entry if it is that of the number, else that of the dense range: the less of what is left of the
// entry and `dense` + 2^32.
static inline derrno_verdict derrno_inline_choose(uint64_t entry, int32_t native, derrno_verdict dense) {
    const uint64_t left = entry ^ DERRNO_CAST(uint64_t, native) << 33, other = dense | DERRNO_CAST(uint64_t, 1) << 32;
    return DERRNO_CAST(derrno_verdict, left < other ? left : other);
}

static inline derrno_verdict derrno_inline_sparse(const struct derrno_inline_index *index, int32_t native) {
    const uint32_t slot = DERRNO_CAST(uint32_t, native) * index->factor >> index->shift;
    return derrno_inline_choose(index->sparse[slot], native, derrno_inline_dense(index, native));
}

// The hash of the sparse entries where one multiplication is not enough: each bucket of numbers is moved by its own
// distance.
struct derrno_inline_hash {
    const uint16_t *displacements;
    uint64_t factor;
    uint32_t slots;
    uint16_t homes;
    uint8_t shift;
};

static inline derrno_verdict derrno_inline_hashed(const struct derrno_inline_hash *hash,
                                                  const struct derrno_inline_index *index, int32_t native) {
    const uint32_t number = DERRNO_CAST(uint32_t, native);
    const uint64_t product = number * hash->factor;
    const uint64_t moved = (product >> 32 & hash->homes) + hash->displacements[product >> hash->shift];
    const uint16_t slot = DERRNO_CAST(uint16_t, moved & 0xffffu);
    const uint64_t entry = slot < hash->slots ? index->sparse[slot] : UINT64_MAX;
    return derrno_inline_choose(entry, native, derrno_inline_dense(index, native));
}

