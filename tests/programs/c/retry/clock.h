// A port with a virtual clock, which is about to wrap. With -DBOARD, the port also supplies the
// lock, as firmware does, and checks that the lock is not held during a sleep or a callback.
#include <stdbool.h>
#include <stdint.h>

#include "../check.h"

// These names are deliberately generic: the local variables in retry.h must not shadow them.
static uint32_t now = UINT32_MAX - 2000, sleeps, locks, draws;
static bool locked;

static uint32_t draw(void) {
    static uint32_t state = 7;
    state = state * 1664525u + 1013904223u;
    return state >> 17; // 15 bits, like the weakest rand() implementations
}

static void virtual_sleep(uint32_t ms) {
    CHECK(ms > 0 && !locked);
    sleeps++;
    now += ms;
}

#define DERRNO_NOW_MS() now
#define DERRNO_SLEEP_MS(ms) virtual_sleep(ms)
#define DERRNO_RANDOM() (draws++, draw())

#ifdef BOARD
static uint32_t lock(void) {
    CHECK(!locked);
    locked = true;
    return ++locks;
}

static void unlock(uint32_t state) {
    CHECK(locked && state == locks);
    locked = false;
}

#define DERRNO_LOCK() lock()
#define DERRNO_UNLOCK(state) unlock(state)
#endif

#include <derrno/errno.h>
#include <derrno/retry.h>
#include <errno.h>

#define OK derrno_ok()
#define LOST derrno_no_response()
#define REFUSED derrno_from_connect(ECONNREFUSED)
#define INVALID derrno_from_errno(EISDIR)
#define EXISTS derrno_with_facts(derrno_from_errno(EEXIST), DERRNO_FACT_SENT_ONCE)

static int finish(void) {
#ifdef BOARD
    CHECK(locks > 0 && !locked);
#else
    CHECK(locks == 0);
#endif
    printf("%d failures\n", failures);
    return failures != 0;
}
