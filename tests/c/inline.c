// derrno_inline.h against the library. Compiles as C99, C11, C2x and C++17, with and without words.
//
// With -DEVERY='ONE(9, zookeeper) ..', the list of all domains, and the number of one as argument: all its 2^32 numbers. The
// library and derrno_inline_classify() are asked for each number near 0, where most rows are; beyond, for the first 4096,
// because what is said there of a number without a row depends on its low 12 bits at most (tests/verify/exhaustive.rs looks
// at each answer, and at the library's).
#include <derrno_inline.h> // first: a header needs no other before it
#include <derrno.h>
#include <derrno_inline.h>
#include <stdlib.h>

#include "check.h"

#define NEAR 0x20000

#ifdef EVERY
// Inlined for each domain, since Clang then sees that most say one thing so far from 0, and need not walk.
#define INLINED static inline __attribute__((always_inline))

// How many numbers of [first, last) the inline lookup answers otherwise than the library the first of the same low bits.
INLINED uint64_t others(uint16_t domain, derrno_verdict of_domain(int32_t), int32_t first, int32_t last) {
    uint64_t others = 0;
    for (int32_t low = 0; low < 4096; low++) {
        const derrno_verdict expected = derrno_classify(domain, first + low);
        for (int32_t native = first; native < last; native += 4096) {
            others += of_domain(native + low) != expected;
        }
    }
    return others;
}

INLINED uint64_t wrong_from(uint16_t domain, derrno_verdict of_domain(int32_t), int64_t first, int64_t last) {
    uint64_t wrong = 0;
    for (int64_t native = first; native <= last; native++) {
        const derrno_verdict expected = derrno_classify(domain, (int32_t)native);
        wrong += of_domain((int32_t)native) != expected || derrno_inline_classify(domain, (int32_t)native) != expected;
    }
    return wrong;
}

// Beyond, those that answer otherwise are the rows, which every_row() looks at.
INLINED uint64_t wrong_of(uint16_t domain, derrno_verdict of_domain(int32_t)) {
    uint64_t far = 0;
    struct derrno_row row;
    for (size_t i = 0; derrno_rows(domain, i, &row, 1, sizeof row) == 1; i++) {
        far += row.code.context == 0 && (row.code.native < -NEAR || row.code.native >= NEAR);
    }
    const uint64_t found = others(domain, of_domain, INT32_MIN, -NEAR) + others(domain, of_domain, NEAR, INT32_MAX - 4095);
    return (found != far) + wrong_from(domain, of_domain, -NEAR, NEAR) +
           wrong_from(domain, of_domain, INT32_MAX - 4095, INT32_MAX);
}

static void every_number_of(int domain) {
    uint64_t wrong = 1;
#define ONE(number, name) if (domain == number) wrong = wrong_of(number, derrno_inline_classify_##name);
    EVERY
    CHECK(wrong == 0);
    printf("%d: %llu wrong\n", domain, (unsigned long long)wrong);
}
#else
static void every_domain_number(void) {
    const int32_t natives[] = {INT32_MIN, -101, -4, -1, 0, 1, 5, 404, 2067, 10002, INT32_MAX};
    for (unsigned domain = 0; domain <= 0xffff; domain++) {
        for (size_t i = 0; i < sizeof natives / sizeof *natives; i++) {
            CHECK(derrno_inline_classify((uint16_t)domain, natives[i]) == derrno_classify((uint16_t)domain, natives[i]));
        }
    }
}
#endif

static void every_row(void) {
    size_t rows = 0;
    for (uint16_t domain = 1; domain < 0x100; domain++) { // one may be missing
        struct derrno_row row;
        for (size_t i = 0; derrno_rows(domain, i, &row, 1, sizeof row) == 1; i++, rows++) {
            const int32_t native = row.code.native;
            for (int32_t near = native - 1; near <= native + 1; near++) {
                CHECK(derrno_inline_classify(domain, near) == derrno_classify(domain, near));
#ifdef DERRNO_INLINE_WORDS
                CHECK_STR(derrno_inline_name(domain, near), derrno_name(domain, near, 0));
                CHECK_STR(derrno_inline_message(domain, near), derrno_message(domain, near, 0));
#endif
            }
        }
    }
    CHECK(rows > 1000);
}

#ifdef DERRNO_INLINE_WORDS
static void words_of_everything_else(void) {
    for (unsigned domain = 0; domain <= 0xffff; domain++) {
        CHECK_STR(derrno_inline_domain_name((uint16_t)domain), derrno_domain_name((uint16_t)domain));
        CHECK_STR(derrno_inline_name((uint16_t)domain, INT32_MIN), derrno_name((uint16_t)domain, INT32_MIN, 0));
        CHECK_STR(derrno_inline_message((uint16_t)domain, INT32_MAX), derrno_message((uint16_t)domain, INT32_MAX, 0));
    }
    for (unsigned n = 0; n <= 0xff; n++) {
        CHECK_STR(derrno_inline_kind_name((uint8_t)n), derrno_kind_name((uint8_t)n));
        CHECK_STR(derrno_inline_advice_name((uint8_t)n), derrno_advice_name((uint8_t)n));
        CHECK_STR(derrno_inline_effect_name((uint8_t)n), derrno_effect_name((uint8_t)n));
        CHECK_STR(derrno_inline_severity_name((uint8_t)n), derrno_severity_name((uint8_t)n));
        CHECK_STR(derrno_inline_origin_name((uint8_t)n), derrno_origin_name((uint8_t)n));
        CHECK_STR(derrno_inline_lost_name((uint8_t)n), derrno_lost_name((uint8_t)n));
    }
}
#endif

int main(int count, char **arguments) {
#ifdef EVERY
    every_number_of(count == 2 ? atoi(arguments[1]) : 0);
#else
    (void)count, (void)arguments;
    every_domain_number();
#endif
    every_row();
#ifdef DERRNO_INLINE_WORDS
    words_of_everything_else();
#endif
    printf("%d checks, %d failures\n", checks, failures);
    return failures != 0;
}
