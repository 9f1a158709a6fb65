// DERRNO_CONTEXT() creates a context from a number, such as an HTTP status for Fauna or JetStream.
// Named contexts are defined in each system's header.
#ifdef __cplusplus
#define DERRNO_CAST(type, value) static_cast<type>(value)
#define DERRNO_CONTEXT(number) (derrno_context{number})
#define DERRNO_NULL_ nullptr
extern "C" {
#else
#define DERRNO_CAST(type, value) ((type)(value))
#define DERRNO_CONTEXT(number) ((struct derrno_context){number})
#define DERRNO_NULL_ NULL
#endif

// Creates a code from a domain and a native error number. Prefer an adapter if one exists for your
// client library. For (DERRNO_DOMAIN_ERRNO, 0), the result is derrno_no_response(), because errno
// is often 0 after a timeout. Use derrno_from_errno() for errno values.
static inline struct derrno_code derrno_from_native(uint16_t domain, int32_t native) {
    const struct derrno_code code = {domain, {0}, domain == @ERRNO@ && native == 0 ? @NO_RESPONSE@ : native};
    return code;
}

// Returns a copy of `code` with the given context. For example:
//
//     derrno_with_context(derrno_from_errno(errno), DERRNO_ERRNO_CONTEXT_CONNECT)
static inline struct derrno_code derrno_with_context(struct derrno_code code, struct derrno_context context) {
    code.context = context;
    return code;
}

// Accessors for the fields of a verdict. Each returns one of the constants above, such as a
// DERRNO_KIND_* value.
static inline uint8_t derrno_kind(derrno_verdict v) { return DERRNO_CAST(uint8_t, v & 0xffu); }
static inline uint8_t derrno_advice(derrno_verdict v) { return DERRNO_CAST(uint8_t, v >> 8 & 15u); }
static inline uint8_t derrno_effect(derrno_verdict v) { return DERRNO_CAST(uint8_t, v >> 12 & 3u); }
static inline uint8_t derrno_severity(derrno_verdict v) { return DERRNO_CAST(uint8_t, v >> 14 & 3u); }
static inline uint8_t derrno_origin(derrno_verdict v) { return DERRNO_CAST(uint8_t, v >> 16 & 15u); }
static inline uint8_t derrno_lost(derrno_verdict v) { return DERRNO_CAST(uint8_t, v >> 20 & 7u); }

// These macros return a copy of a verdict with one field replaced. Use them when you have more
// information than the code provides.
#define DERRNO_WITH_ADVICE(v, advice) (((v) & ~0xf00u) | DERRNO_CAST(uint32_t, advice) << 8)
#define DERRNO_WITH_EFFECT(v, effect) (((v) & ~0x3000u) | DERRNO_CAST(uint32_t, effect) << 12)
#define DERRNO_WITH_SEVERITY(v, severity) (((v) & ~0xc000u) | DERRNO_CAST(uint32_t, severity) << 14)
#define DERRNO_WITH_ORIGIN(v, origin) (((v) & ~0xf0000u) | DERRNO_CAST(uint32_t, origin) << 16)
#define DERRNO_WITH_LOST(v, lost) (((v) & ~0x700000u) | DERRNO_CAST(uint32_t, lost) << 20)

// Returns whether the code is unlisted, that is, missing from derrno's tables. The other fields
// then contain the domain's fallback verdict.
#define DERRNO_UNLISTED 0x80000000u
static inline bool derrno_is_unlisted(derrno_verdict v) { return (v & DERRNO_UNLISTED) != 0; }

// Returns whether the code is a success. An unlisted code is never a success.
static inline bool derrno_is_ok(derrno_verdict v) { return (v & (DERRNO_UNLISTED | 0xffu)) == 0; }

// Returns whether retrying a request with these flags is safe and could succeed. A retry is safe if
// the request was not applied, or if a duplicate is harmless. Returns false for an unlisted code,
// and for a statement whose transaction was aborted by the error.
static inline bool derrno_may_retry(derrno_verdict v, uint32_t flags) {
    const uint8_t advice = derrno_advice(v);
    const bool continues = advice == DERRNO_ADVICE_CONTINUE; // the next call resumes the request instead of sending it again
    const bool helps = (advice >= DERRNO_ADVICE_RETRY_NOW && advice <= DERRNO_ADVICE_RECONNECT) ||
                       (advice == DERRNO_ADVICE_FIX_CONFIG && (flags & DERRNO_CAN_WAIT));
    const bool safe = (flags & (DERRNO_IDEMPOTENT | DERRNO_GUARDED | DERRNO_DEDUP)) ||
                      (!(flags & DERRNO_NON_ATOMIC) && (continues || derrno_effect(v) == DERRNO_EFFECT_NOT_APPLIED));
    const bool ended = (flags & DERRNO_IN_TRANSACTION) && derrno_lost(v) >= DERRNO_LOST_TRANSACTION;
    return !derrno_is_unlisted(v) && safe && (continues || (helps && !ended));
}

// Returns whether retrying the whole transaction is safe and could succeed. A retry could succeed
// if the advice is DERRNO_ADVICE_REDO, or if a retryable error aborted the transaction of a
// DERRNO_IN_TRANSACTION request. The other flags describe the transaction as a whole.
static inline bool derrno_may_redo(derrno_verdict v, uint32_t flags) {
    const bool redo = derrno_advice(v) == DERRNO_ADVICE_REDO;
    const bool ended = (flags & DERRNO_IN_TRANSACTION) && derrno_lost(v) >= DERRNO_LOST_TRANSACTION;
    const derrno_verdict whole = redo ? DERRNO_WITH_ADVICE(v, DERRNO_ADVICE_BACKOFF) : v;
    return (redo || ended) && derrno_advice(v) != DERRNO_ADVICE_CONTINUE &&
           derrno_may_retry(whole, flags & ~DERRNO_IN_TRANSACTION);
}

// Internal, for adapters: returns the code for a call that is known to have failed. If `code`
// denotes success, its number is moved to domain 0, where every number is classified as unknown and
// in doubt.
static inline struct derrno_code derrno_failure_(struct derrno_code code) {
    return derrno_kind(derrno_classify(code)) == DERRNO_KIND_OK ? derrno_from_native(0, code.native) : code;
}

#ifdef __cplusplus
}
#endif

#endif
