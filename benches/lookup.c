// Benchmarks ZooKeeper code lookups from C against bsearch() and libzookeeper's zerror(). Run it
// with `make bench-c`.
#include <derrno/zookeeper.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>
#include <zookeeper/zookeeper.h>

// KEYS is large enough that the branch predictor cannot learn the key sequence.
enum { KEYS = 262144, ROUNDS = 21, LOWEST = -200 };
static int32_t keys[KEYS];
static struct entry {
    int32_t native;
    uint32_t verdict;
} entries[1 - LOWEST];
static size_t count;

static int by_native(const void *key, const void *entry) {
    return *(const int32_t *)key - ((const struct entry *)entry)->native;
}

static int by_value(const void *a, const void *b) {
    return (*(const double *)a > *(const double *)b) - (*(const double *)a < *(const double *)b);
}

#define PASS(name, lookup) \
    static __attribute__((noinline)) uint32_t name(void) { \
        uint32_t sum = 0; \
        for (size_t i = 0; i < KEYS; i++) { \
            const int32_t key = keys[i]; \
            sum += (uint32_t)(lookup); \
        } \
        return sum; \
    }
PASS(inline_verdict, derrno_zookeeper_classify(key).bits)
PASS(library_verdict, derrno_classify(derrno_from_native(DERRNO_DOMAIN_ZOOKEEPER, key)).bits)
PASS(searched_verdict,
     ((const struct entry *)bsearch(&key, entries, count, sizeof *entries, by_native))->verdict)
PASS(library_message, *derrno_message(derrno_from_native(DERRNO_DOMAIN_ZOOKEEPER, key)))
PASS(zookeeper_message, *zerror(key))

static struct {
    const char *name;
    uint32_t (*pass)(void);
    double ns[ROUNDS];
} cases[] = {
    {"verdict: inline lookup", inline_verdict, {0}},
    {"verdict: libderrno.a", library_verdict, {0}},
    {"verdict: bsearch()", searched_verdict, {0}},
    {"message: libderrno.a", library_message, {0}},
    {"message: zerror() of libzookeeper", zookeeper_message, {0}},
};

static double now(void) {
    struct timespec time;
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
    return (double)time.tv_sec * 1e9 + (double)time.tv_nsec;
}

int main(void) {
    for (int32_t native = LOWEST; native <= 0; native++) {
        const derrno_verdict verdict =
            derrno_classify(derrno_from_native(DERRNO_DOMAIN_ZOOKEEPER, native));
        if (!derrno_is_unlisted(verdict)) entries[count++] = (struct entry){native, verdict.bits};
    }
    for (size_t i = 0; i < KEYS; i++) keys[i] = entries[(size_t)rand() % count].native;
    if (inline_verdict() != searched_verdict() || library_verdict() != searched_verdict()) {
        fputs("the verdicts differ\n", stderr);
        return 1;
    }
    const size_t n = sizeof cases / sizeof *cases;
    for (size_t round = 0; round < ROUNDS; round++) {
        for (size_t i = 0; i < n; i++) {
            const double start = now();
            volatile uint32_t sum = cases[i].pass();
            (void)sum;
            cases[i].ns[round] = (now() - start) / KEYS;
        }
    }
    printf("| %-33s | %6s |\n| %-33s | %6s |\n", "ns per lookup, zookeeper", "C", "---", "---:");
    for (size_t i = 0; i < n; i++) {
        qsort(cases[i].ns, ROUNDS, sizeof(double), by_value);
        printf("| %-33s | %6.2f |\n", cases[i].name, cases[i].ns[ROUNDS / 2]);
    }
}
