// Prints the lines that are compared with a scenario's expected output.
#include <derrno.h>
#include <stdio.h>
#include <stdlib.h>

static inline void show(const char *what, struct derrno_status code) {
    char text[200];
    derrno_verdict v = derrno_classify(code);
    derrno_format(text, sizeof text, code);
    printf("%s | %s | %s | %s\n", what, text, derrno_kind_name(derrno_kind(v)),
           derrno_effect_name(derrno_effect(v)));
    fflush(stdout);
}

// Prints whether a failed write was applied. Exits if that contradicts the code's effect.
static inline void effect_seen(struct derrno_status code, int applied) {
    char text[200];
    derrno_verdict v = derrno_classify(code);
    derrno_format(text, sizeof text, code);
    printf("effect | %s | %s | %s\n", text, derrno_effect_name(derrno_effect(v)),
           applied                                           ? "seen applied"
           : derrno_effect(v) == DERRNO_EFFECT_MAYBE_APPLIED ? "seen not applied"
                                                             : "never seen applied");
    if (derrno_effect(v) == (applied ? DERRNO_EFFECT_NOT_APPLIED : DERRNO_EFFECT_APPLIED)) {
        fprintf(stderr, "%s: the effect is wrong, because applied is %d\n", text, applied);
        exit(1);
    }
}

// Prints the code, its effect and the retry decision for a write with these DERRNO_OP_* options.
static inline void advise_in(const char *what, struct derrno_status code, int options) {
    const int plain = options | DERRNO_OP_SINGLE_WRITE;
    char text[200];
    derrno_verdict v = derrno_classify(code);
    derrno_format(text, sizeof text, code);
    printf("%s | %s | %s | %s\n", what, text, derrno_effect_name(derrno_effect(v)),
           derrno_is_ok(v)                                        ? "done"
           : derrno_may_retry(v, plain)                           ? "retry"
           : derrno_may_retry(v, options | DERRNO_OP_IDEMPOTENT)  ? "retry if idempotent"
           : derrno_may_retry(v, options | DERRNO_OP_TRANSACTION) ? "redo from the start"
                                                                  : "do not retry");
    fflush(stdout);
}

// Like advise_in(), but for a plain write.
static inline void advise(const char *what, struct derrno_status code) { advise_in(what, code, 0); }
