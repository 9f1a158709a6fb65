// Calls the inline lookup of every domain. The test writes domains.h, which defines
// FOR_EACH_DOMAIN(X) as X(number, lookup)...
//
// By default, the program compares the lookups with the library for the numbers close to each
// listed code. With -DEXHAUSTIVE, it compares all 2^32 numbers of the domain named on the command
// line. With -DCHECKSUMS, it does not need the library, and its output is the same on every
// machine.
#include <stdlib.h>

#include "check.h"
#include "domains.h"

#ifdef CHECKSUMS
static void test(uint8_t domain, derrno_verdict lookup(int32_t)) {
    uint32_t sum = 0;
    for (int32_t native = -70000; native <= 70000; native++)
        sum = (sum ^ lookup(native).bits) * 16777619u + 1;
    CHECK(printf("domain %d: %08lx\n", (int)domain, (unsigned long)sum) > 0);
}
#else
static uint32_t expected(uint8_t domain, int32_t native) {
    const struct derrno_status code = {domain, 0, 0, native};
    return derrno_classify(code).bits;
}

#ifdef EXHAUSTIVE
// Most listed codes are close to 0. Far from 0, the verdict for an unlisted number depends only on
// its low 12 bits, so the library is called once per 12-bit pattern.
// tests/suites/verify/exhaustive.rs checks the library for all numbers.
#define NEAR 0x20000
// Inlining lets Clang see that most lookups are constant for large numbers, and eliminate the loop.
#define INLINED static inline __attribute__((always_inline))

// Counts the numbers in [first, last) whose verdict differs from that of the first number with the
// same low bits.
INLINED uint64_t outliers(uint8_t domain, derrno_verdict lookup(int32_t), int32_t first,
                          int32_t last) {
    uint64_t count = 0;
    for (int32_t low = 0; low < 4096; low++) {
        const uint32_t bits = expected(domain, first + low);
        for (int32_t native = first; native < last; native += 4096)
            count += lookup(native + low).bits != bits;
    }
    return count;
}

INLINED uint64_t differences(uint8_t domain, derrno_verdict lookup(int32_t), int64_t first,
                             int64_t last) {
    uint64_t count = 0;
    for (int64_t native = first; native <= last; native++)
        count += lookup((int32_t)native).bits != expected(domain, (int32_t)native);
    return count;
}

INLINED void test(uint8_t domain, derrno_verdict lookup(int32_t)) {
    uint64_t far_rows = 0;
    struct derrno_row row;
    for (size_t i = 0; derrno_row_at(domain, i, &row, sizeof row); i++) {
        far_rows +=
            row.status.context == 0 && (row.status.native < -NEAR || row.status.native >= NEAR);
    }
    const uint64_t far = outliers(domain, lookup, INT32_MIN, -NEAR) +
                         outliers(domain, lookup, NEAR, INT32_MAX - 4095);
    const uint64_t wrong = (far != far_rows) + differences(domain, lookup, -NEAR, NEAR) +
                           differences(domain, lookup, INT32_MAX - 4095, INT32_MAX);
    CHECK(wrong == 0);
    printf("%d: %llu wrong\n", domain, (unsigned long long)wrong);
}
#else
static void test(uint8_t domain, derrno_verdict lookup(int32_t)) {
    struct derrno_row row;
    for (size_t i = 0; derrno_row_at(domain, i, &row, sizeof row); i++) {
        for (int32_t near = row.status.native - 1; near <= row.status.native + 1; near++)
            CHECK(lookup(near).bits == expected(domain, near));
    }
    for (int32_t native = -5000; native <= 5000; native++) {
        const derrno_verdict verdict = lookup(native);
        CHECK(verdict.bits == expected(domain, native));
        CHECK(derrno_is_ok(verdict) == (derrno_kind(verdict) == DERRNO_KIND_OK));
    }
    CHECK(lookup(INT32_MIN).bits == expected(domain, INT32_MIN) &&
          lookup(INT32_MAX).bits == expected(domain, INT32_MAX));
}
#endif
#endif

int main(int count, char **arguments) {
#define TEST(number, lookup) \
    if (count < 2 || atoi(arguments[1]) == number) test(number, lookup);
    FOR_EACH_DOMAIN(TEST)
    return checks == 0 || failures != 0;
}
