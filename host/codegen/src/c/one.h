// derrno @VERSION@ for @SYSTEMS@: what an error code means. C99 and C++, without a library.
// Written by `@COMMAND@`.
//
//     derrno_verdict v = derrno_classify(@DOMAIN@, rc); // what the client returned
//     if (derrno_may_retry(v, 0)) ...                          // 0 is a plain write; or DERRNO_IDEMPOTENT, ...
//     if (derrno_effect(v) == DERRNO_EFFECT_MAYBE_APPLIED) ... // read back before you repeat it
//
// The answers are those of <derrno.h>: a program that needs more includes that instead, and stays as it is.
#if defined DERRNO_H && !(@HAS@)
#error "Two headers of derrno meet here. Write one that has the systems of both: derrno header zookeeper nats"
#endif
#ifndef DERRNO_H
#define DERRNO_H
#define DERRNO_ONE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
@ERRNO@
#define DERRNO_VERSION "@VERSION@"
@WORDS@

typedef uint32_t derrno_verdict;

struct derrno_code {
    uint16_t domain, context;
    int32_t native;
};

