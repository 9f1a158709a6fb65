
// The verdict of a native number of a domain given by its number. On a machine of 64 bits by one table of the codes
// of all domains, so that no branch depends on which domain it is, or on the number. On a smaller one, or where
// DERRNO_INLINE_SMALL is defined, by the lookups of the domains: their tables together take less room.
#if SIZE_MAX > 0xffffffffu && !defined(DERRNO_INLINE_SMALL)
// A number, and its verdict xor that of the numbers of its domain without a slot.
struct derrno_inline_code {
    int32_t number;
    uint32_t word;
};
// Where the codes of a domain are: factor and mask make the slot of a number, counted from the first. All numbers without a slot
// have the verdict `unlisted`; where that has all bits, the lookup of the domain is asked.
struct derrno_inline_region {
    uint64_t factor;
    uint32_t mask, first, unlisted;
};
@ARRAYS@
#ifdef __GNUC__
__attribute__((cold)) // so that it is not inlined with the rest
#endif
static inline derrno_verdict derrno_inline_any_ask(uint32_t domain, int32_t native) {
    switch (domain) {
@ASKED@
    default: return @UNKNOWN@;
    }
}
// Of a domain below @DOMAINS@.
static inline derrno_verdict derrno_inline_any_known(uint32_t domain, int32_t native) {
    const struct derrno_inline_region *region = &derrno_inline_any_domains[domain];
    const uint32_t number = DERRNO_CAST(uint32_t, native), hash = DERRNO_CAST(uint32_t, number * region->factor >> 32);
    const struct derrno_inline_code *code = &derrno_inline_any_codes[region->first + (hash & region->mask)];
    // All bits when the numbers are the same. A condition would become a branch.
    const uint64_t same = (DERRNO_CAST(uint64_t, number ^ DERRNO_CAST(uint32_t, code->number)) - 1u) >> 32;
    const derrno_verdict verdict = region->unlisted ^ (code->word & DERRNO_CAST(uint32_t, same));
    return verdict == 0xffffffffu ? derrno_inline_any_ask(domain, native) : verdict;
}
static inline derrno_verdict derrno_inline_classify(uint16_t domain, int32_t native) {
    return domain < @DOMAINS@ ? derrno_inline_any_known(domain, native) : derrno_inline_any_ask(domain, native);
}
#else
static inline derrno_verdict derrno_inline_classify(uint16_t domain, int32_t native) {
    switch (domain) {
@CASES@
    default: return @UNKNOWN@;
    }
}
#endif
