// A cast of numbers that neither C nor C++ compilers warn of.
#ifdef __cplusplus
#define DERRNO_CAST(type, value) static_cast<type>(value)
extern "C" {
#else
#define DERRNO_CAST(type, value) ((type)(value))
#endif

// Accessors of a verdict.

// What happened: DERRNO_KIND_...
static inline uint8_t derrno_kind(derrno_verdict v) { return DERRNO_CAST(uint8_t, v & 0xffu); }

// What the caller should do: DERRNO_ADVICE_...
static inline uint8_t derrno_advice(derrno_verdict v) { return DERRNO_CAST(uint8_t, v >> 8 & 15u); }

// Whether a mutating request was applied: DERRNO_EFFECT_...
static inline uint8_t derrno_effect(derrno_verdict v) { return DERRNO_CAST(uint8_t, v >> 12 & 3u); }

// How bad it is: DERRNO_SEVERITY_...
static inline uint8_t derrno_severity(derrno_verdict v) { return DERRNO_CAST(uint8_t, v >> 14 & 3u); }

// Who says so: DERRNO_ORIGIN_...
static inline uint8_t derrno_origin(derrno_verdict v) { return DERRNO_CAST(uint8_t, v >> 16 & 15u); }

// What is gone with the error and must be replaced before the next try: DERRNO_LOST_...
static inline uint8_t derrno_lost(derrno_verdict v) { return DERRNO_CAST(uint8_t, v >> 20 & 7u); }

// Whether the code is not in the table, so that the rest is the fallback of its domain.
static inline bool derrno_is_unlisted(derrno_verdict v) { return (v & DERRNO_UNLISTED) != 0; }

// Whether nothing failed.
static inline bool derrno_is_ok(derrno_verdict v) { return (v & (DERRNO_UNLISTED | 0xffu)) == 0; }

// Whether the same request may be sent again, in a situation: DERRNO_IDEMPOTENT | ..., or 0 for a plain request. That is
// so when the advice is retry_now, backoff, refresh or reconnect, or fix_config for who is DERRNO_CAN_WAIT; and the
// request surely did not take effect or is DERRNO_IDEMPOTENT, DERRNO_GUARDED or DERRNO_DEDUP, and not DERRNO_IN_TRANSACTION while the
// transaction is gone (lost is transaction or more). An unlisted code: no. Bits of a situation that are not known
// are ignored. Also true for the advice continue, which repeats nothing.
static inline bool derrno_may_retry(derrno_verdict v, uint32_t situation) {
    bool gone = (situation & DERRNO_IN_TRANSACTION) && derrno_lost(v) >= DERRNO_LOST_TRANSACTION;
    bool waits = (situation & DERRNO_CAN_WAIT) && derrno_advice(v) == DERRNO_ADVICE_FIX_CONFIG;
    bool again = derrno_advice(v) >= DERRNO_ADVICE_RETRY_NOW && derrno_advice(v) <= DERRNO_ADVICE_RECONNECT;
    if (derrno_advice(v) == DERRNO_ADVICE_CONTINUE) return !derrno_is_unlisted(v);
    return (again || waits) && !derrno_is_unlisted(v) && !gone &&
           ((situation & (DERRNO_IDEMPOTENT | DERRNO_GUARDED | DERRNO_DEDUP)) || derrno_effect(v) == DERRNO_EFFECT_NOT_APPLIED);
}

// Whether the whole transaction may be run again from its start. That is so when the advice is redo, or the request was
// DERRNO_IN_TRANSACTION, its transaction is gone and the advice is one of those of derrno_may_retry(); and the
// request surely did not take effect, or the whole transaction is DERRNO_IDEMPOTENT, DERRNO_GUARDED or DERRNO_DEDUP. An
// unlisted code: no.
static inline bool derrno_may_redo(derrno_verdict v, uint32_t situation) {
    bool gone = (situation & DERRNO_IN_TRANSACTION) && derrno_lost(v) >= DERRNO_LOST_TRANSACTION;
    bool redo = derrno_advice(v) == DERRNO_ADVICE_REDO;
    uint32_t later = (v & ~0xf00u) | DERRNO_ADVICE_BACKOFF << 8;
    if (derrno_advice(v) == DERRNO_ADVICE_CONTINUE) return false;
    return (redo || gone) && derrno_may_retry(redo ? later : v, situation & ~DERRNO_IN_TRANSACTION);
}

// For own rows: DERRNO_WITH_ADVICE(DERRNO_VERDICT_BUSY, DERRNO_ADVICE_STOP), and so on.
#define DERRNO_WITH_ADVICE(v, advice) (((v) & ~0xf00u) | DERRNO_CAST(uint32_t, advice) << 8)
#define DERRNO_WITH_EFFECT(v, effect) (((v) & ~0x3000u) | DERRNO_CAST(uint32_t, effect) << 12)
#define DERRNO_WITH_SEVERITY(v, severity) (((v) & ~0xc000u) | DERRNO_CAST(uint32_t, severity) << 14)
#define DERRNO_WITH_ORIGIN(v, origin) (((v) & ~0xf0000u) | DERRNO_CAST(uint32_t, origin) << 16)
#define DERRNO_WITH_LOST(v, lost) (((v) & ~0x700000u) | DERRNO_CAST(uint32_t, lost) << 20)
