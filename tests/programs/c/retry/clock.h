// A port with a virtual clock, which is about to wrap.
#include <stdbool.h>
#include <stdint.h>

#include "../check.h"

// These names are deliberately generic: the local variables in retry.h must not shadow them.
static uint32_t now = UINT32_MAX - 2000, sleeps, draws;

static uint32_t draw(void) {
    static uint32_t state = 7;
    state = state * 1664525u + 1013904223u;
    return state >> 17; // 15 bits, like the weakest rand() implementations
}

static void virtual_sleep(uint32_t ms) {
    CHECK(ms > 0);
    sleeps++;
    now += ms;
}

#define DERRNO_NOW_MS() now
#define DERRNO_SLEEP_MS(ms) virtual_sleep(ms)
#define DERRNO_RANDOM() (draws++, draw())

#include <derrno/errno.h>
#include <derrno/retry.h>
#include <errno.h>

#define OK derrno_ok()
#define LOST derrno_no_response()
#define REFUSED derrno_from_connect(ECONNREFUSED)
#define INVALID derrno_from_errno(EISDIR)
#define EXISTS derrno_with_facts(derrno_from_errno(EEXIST), DERRNO_FACT_SENT_ONCE)

static int finish(void) {
    printf("%d failures\n", failures);
    return failures != 0;
}
