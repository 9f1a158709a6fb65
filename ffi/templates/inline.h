#ifdef __cplusplus
#define DERRNO_CAST(type, value) static_cast<type>(value)
#define DERRNO_CONTEXT_(domain, number) (derrno_context{domain, number})
#define DERRNO_VERDICT_(bits) (derrno_verdict{bits})
#define DERRNO_NULL_ nullptr
extern "C" {
#else
#define DERRNO_CAST(type, value) ((type)(value))
#define DERRNO_CONTEXT_(domain, number) ((struct derrno_context){domain, number})
#define DERRNO_VERDICT_(bits) ((derrno_verdict){bits})
#define DERRNO_NULL_ NULL
#endif

// Creates a status from a domain and a native error number. Prefer an adapter if one exists for
// your client library. For (DERRNO_DOMAIN_ERRNO, 0), the result is derrno_no_response(), because
// errno is often 0 after a timeout. Use derrno_from_errno() for errno values.
//
// For a response from dqlite, use derrno_from_dqlite_client(). A number that looks like SQLITE_BUSY
// may be the column count of a write that was stored.
static inline struct derrno_status derrno_from_native(uint8_t domain, int32_t native) {
    const bool no_response = domain == DERRNO_DOMAIN_ERRNO_ && native == 0;
    const struct derrno_status status = {domain, 0, 0, no_response ? DERRNO_NO_RESPONSE_ : native};
    return status;
}

// Returns whether a status has a code, whatever its context and facts. The last two arguments are
// the parts of the code's constant. For DERRNO_SQLITE_BUSY, from SQLite or from dqlite, write:
//
//     DERRNO_IS(status, SQLITE, BUSY)
#define DERRNO_IS(status, domain, name) \
    derrno_is(status, DERRNO_DOMAIN_##domain, DERRNO_##domain##_##name)

// Returns a copy of `status` with these DERRNO_FACT_* values added to its facts. Facts change only
// whether a failed write is in doubt. A false fact can make a retry duplicate a write.
//
//     derrno_with_facts(status, DERRNO_FACT_SENT_ONCE | DERRNO_FACT_UNREPLICATED)
//
// If any other bit is set, such as the operation DERRNO_OP_READ, the result is an unlisted code
// in domain 0, even for a success. It is in doubt and is never retried.
static inline struct derrno_status derrno_with_facts(struct derrno_status status, uint32_t facts) {
    if (facts & ~DERRNO_ALL_FACTS_) return derrno_from_native(0, status.native);
    status.facts = DERRNO_CAST(uint16_t, status.facts | facts >> DERRNO_FACT_SHIFT_);
    return status;
}

// Returns whether a status has all of these DERRNO_FACT_* values.
static inline bool derrno_has_facts(struct derrno_status status, uint32_t facts) {
    return (DERRNO_CAST(uint32_t, status.facts) << DERRNO_FACT_SHIFT_ & facts) == facts;
}

// A circumstance that changes what an error number of one domain means, such as the call that
// failed. Each system's header names its contexts.
struct derrno_context {
    uint8_t domain;
    uint8_t number; // as in `struct derrno_status`
};

// Returns a copy of `status`, with the same facts, in a context that only the caller can know:
//
//     derrno_with_context(derrno_from_errno(errno), DERRNO_ERRNO_CONTEXT_FSYNC)
//
// If the context belongs to another domain, the result is an unlisted code in domain 0, even for a
// success. It is never retried.
static inline struct derrno_status derrno_with_context(struct derrno_status status,
                                                       struct derrno_context context) {
    const bool belongs = context.domain == status.table_domain;
    status.table_domain = belongs ? status.table_domain : 0;
    status.context = belongs ? context.number : 0;
    return status;
}

// Returns a copy of a custom status that says which of several like parts failed, such as a cell.
// The log keeps each instance in its own record. A built-in status is returned unchanged.
//
// The instance replaces `status.context`, from which you can read it back. Name it in the `fields`
// of the code's table, as in `cell:instance`; such a code cannot have rows for contexts.
static inline struct derrno_status derrno_with_instance(struct derrno_status status,
                                                        uint8_t instance) {
    if (status.table_domain >= DERRNO_DOMAIN_FIRST_CUSTOM) status.context = instance;
    return status;
}

// Returns the context of a domain whose number follows the `@` in a formatted status. That is a
// number from 1 to 255 or, for JetStream and Fauna, one from 1 to 55 or an HTTP status from 400 to
// 599. Any other number results in no context. Programs rarely need this: adapters set the context,
// and each system's header names its contexts.
static inline struct derrno_context derrno_context_of(uint8_t domain, int32_t number) {
    struct derrno_context context = {domain, 0};
    if (!DERRNO_HAS_HTTP_CONTEXTS_(domain)) {
        if (number > 0 && number <= 0xff) context.number = DERRNO_CAST(uint8_t, number);
    } else if (number >= DERRNO_FIRST_HTTP_STATUS_ && number <= DERRNO_HTTP_STATUS_OFFSET + 0xff) {
        context.number = DERRNO_CAST(uint8_t, number - DERRNO_HTTP_STATUS_OFFSET);
    } else if (number > 0 && number < DERRNO_FIRST_HTTP_STATUS_ - DERRNO_HTTP_STATUS_OFFSET) {
        context.number = DERRNO_CAST(uint8_t, number);
    }
    return context;
}

// Internal: the bits of each field of a verdict. Dividing by the lowest bit of a mask is a shift.
#define DERRNO_KIND_BITS_ 0x000000ffu
#define DERRNO_ADVICE_BITS_ 0x00000f00u
#define DERRNO_EFFECT_BITS_ 0x00003000u
#define DERRNO_SEVERITY_BITS_ 0x0000c000u
#define DERRNO_ORIGIN_BITS_ 0x000f0000u
#define DERRNO_LOST_BITS_ 0x00f00000u
#define DERRNO_DOUBT_BITS_ 0x0f000000u
#define DERRNO_LOWEST_(mask) ((mask) & (~(mask) + 1u))
#define DERRNO_GET_(v, mask) DERRNO_CAST(uint8_t, ((v).bits & (mask)) / DERRNO_LOWEST_(mask))
#define DERRNO_SET_(v, mask, value) \
    DERRNO_VERDICT_(((v).bits & ~DERRNO_CAST(uint32_t, mask)) | \
                    DERRNO_CAST(uint32_t, value) * DERRNO_LOWEST_(mask))
// This also forgets the reasons for doubt.
#define DERRNO_WITH_EFFECT_(v, effect) \
    DERRNO_SET_(v, DERRNO_EFFECT_BITS_ | DERRNO_DOUBT_BITS_, effect)

// Accessors for the fields of a verdict.
static inline enum derrno_kind derrno_kind(derrno_verdict v) {
    return DERRNO_CAST(enum derrno_kind, DERRNO_GET_(v, DERRNO_KIND_BITS_));
}
static inline enum derrno_advice derrno_advice(derrno_verdict v) {
    return DERRNO_CAST(enum derrno_advice, DERRNO_GET_(v, DERRNO_ADVICE_BITS_));
}
static inline enum derrno_effect derrno_effect(derrno_verdict v) {
    return DERRNO_CAST(enum derrno_effect, DERRNO_GET_(v, DERRNO_EFFECT_BITS_));
}
static inline enum derrno_severity derrno_severity(derrno_verdict v) {
    return DERRNO_CAST(enum derrno_severity, DERRNO_GET_(v, DERRNO_SEVERITY_BITS_));
}
static inline enum derrno_origin derrno_origin(derrno_verdict v) {
    return DERRNO_CAST(enum derrno_origin, DERRNO_GET_(v, DERRNO_ORIGIN_BITS_));
}
static inline enum derrno_lost derrno_lost(derrno_verdict v) {
    return DERRNO_CAST(enum derrno_lost, DERRNO_GET_(v, DERRNO_LOST_BITS_));
}

// Returns whether a failed write may have been applied. This describes one attempt; after several,
// an earlier one may still be in doubt.
static inline bool derrno_in_doubt(derrno_verdict v) {
    return derrno_effect(v) == DERRNO_EFFECT_MAYBE_APPLIED;
}

// Returns the DERRNO_DOUBT_* bits that say why a write may have been applied, or 0 unless the
// effect is DERRNO_EFFECT_MAYBE_APPLIED. derrno_doubt_message() states them in a sentence.
static inline uint8_t derrno_doubt(derrno_verdict v) {
    if (!derrno_in_doubt(v)) return 0;
    if (!(v.bits & DERRNO_DOUBT_BITS_)) return DERRNO_DOUBT_UNKNOWN;
    return DERRNO_GET_(v, DERRNO_DOUBT_BITS_);
}

// Returns whether the code is unlisted, that is, missing from derrno's tables. The other fields
// then contain the domain's fallback verdict, whose kind is never DERRNO_KIND_OK.
#define DERRNO_UNLISTED 0x80000000u
static inline bool derrno_is_unlisted(derrno_verdict v) { return (v.bits & DERRNO_UNLISTED) != 0; }

// Returns whether the code is a success. An unlisted code is never a success.
static inline bool derrno_is_ok(derrno_verdict v) {
    return (v.bits & (DERRNO_UNLISTED | DERRNO_KIND_BITS_)) == 0;
}

// Returns whether the call succeeded.
static inline bool derrno_succeeded(struct derrno_status status) {
    return derrno_is_ok(derrno_classify(status));
}

// Internal, for lookups: marks a verdict as the fallback for an unlisted code, which is never a
// success.
static inline derrno_verdict derrno_into_unlisted_(derrno_verdict v) {
    v.bits = (derrno_kind(v) == DERRNO_KIND_OK ? DERRNO_UNKNOWN_BITS_ : v.bits) | DERRNO_UNLISTED;
    return v;
}

// Internal, for adapters: returns the status of a call that is known to have failed. If `status`
// denotes success, its number is moved to domain 0, where every number is classified as unknown and
// in doubt.
static inline struct derrno_status derrno_failure_(struct derrno_status status) {
    return derrno_succeeded(status) ? derrno_from_native(0, status.native) : status;
}

#ifdef __cplusplus
}
#endif

// In C, an enumerator is an int, and Clang warns about a mix-up only if both sides are enums.
#if defined __clang__ && !defined __cplusplus
@TYPED_CONSTANTS@
#endif

#endif
