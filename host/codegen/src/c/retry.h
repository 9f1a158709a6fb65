// Sends a request until it is done, until no repeat helps or is safe, or until the time is up.
//
//     struct derrno_try t = derrno_try(30000, DERRNO_IDEMPOTENT);     // ms; what only you know of the request
//     while (derrno_next(&t))                                         // waits, and says whether to send
//         derrno_got(&t, derrno_zookeeper(zh, zoo_delete(zh, path, -1)));
//     if (t.outcome == DERRNO_IN_DOUBT) ...                           // or DERRNO_DONE, DERRNO_FAILED
//
// Three results: *done*; *failed*, it surely was not applied; *in doubt*, it may have been applied all the same.
// `derrno_print(text, sizeof text, &t)` says it in a line.
//
// What the request is, as flags; 0 is a plain one, which is never sent twice unless the first surely was not applied:
//
//     DERRNO_IDEMPOTENT      any number of runs equals one; reads too
//     DERRNO_GUARDED         a second run cannot take effect twice: a create, an expected version, a unique key
//     DERRNO_DEDUP           it has an id that the server remembers for 2 minutes at least
//     DERRNO_IN_TRANSACTION  it is part of an open transaction: where that is gone, the loop ends
//     DERRNO_CAN_REDO        the body of the loop is a whole transaction, or reads again what the request depends on
//     DERRNO_CAN_RENEW       the body replaces a session or handle that is lost, as one does who takes each from a pool
//     DERRNO_CAN_LOOK        the body can find out whether the request was applied; requires derrno_next_or_look()
//     DERRNO_CAN_WAIT        others will put it right: a full queue is emptied, a right is given
//
// What is a success, the body says: a node that is already gone is deleted, and a fetch that timed out found no message.
//
//     derrno_got(&t, derrno_zookeeper(zh, (rc = zoo_delete(zh, path, -1)) == ZNONODE ? ZOK : rc));
//
// Optional:
//
// - Many requests to one server share what they know of it: `static struct derrno_server server;` and
//   `t.server = &server;` after derrno_try(). It has no lock: one for each thread, or all within a lock of yours. Without
//   it each request learns for itself, and thousands of such clients can keep a server from coming back.
// - `t.stop = &flag;` ends the loop soon after the flag, an int, is no longer 0: for programs that are told to end.
// - derrno_unsent() takes the code of what failed before the request was sent, a connect for example.
// - derrno_got_as() takes another verdict than the code's, and how long the server asked to wait.
// - An event loop calls derrno_poll() instead of derrno_next(), and a timer for `t.ms`.
//
// Do not call derrno_next() in a callback or watcher: it sleeps, and what the client does in that thread stands still.
//
// The clock, the sleep and the random numbers are those of POSIX and Windows. A board defines, before this header:
//
//     #define DERRNO_NOW() xTaskGetTickCount()          // milliseconds, uint32_t; they may wrap
//     #define DERRNO_SLEEP(ms) vTaskDelay(ms)           // it may come back early
//     #define DERRNO_RANDOM() esp_random()              // rand() will do, if its seed is not the same on every device
//
// Or, instead of the last one, `#define DERRNO_SERIAL() number` where devices are numbered one after the other: a fleet whose
// server was away then comes back more evenly than by chance.
//
// C99 and up, C++, freestanding too: no heap, no division, no float, and no call but that of derrno_code_verdict().
#ifndef DERRNO_RETRY_H
#define DERRNO_RETRY_H

#include "derrno.h"

#ifdef __cplusplus
#define DERRNO_NULL_ nullptr
#ifdef __GNUC__
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wshadow" // a struct and the function that begins it have one name
#endif
extern "C" {
#else
#define DERRNO_NULL_ NULL
#endif

// What to do now, or how it ended.
#define DERRNO_DONE 0u // the end: it is applied
#define DERRNO_FAILED 1u // the end: it surely was not applied
#define DERRNO_IN_DOUBT 2u // the end: it failed, and it may have been applied all the same
#define DERRNO_WAIT 3u // wait, then ask again
#define DERRNO_SEND 4u // send the request
#define DERRNO_REDO 5u // run the whole transaction from its start
#define DERRNO_LOOK 6u // find out whether it is applied, and tell it to derrno_found()

// Why it ended without success.
#define DERRNO_WHY_NONE 0u // it did not
#define DERRNO_WHY_ANSWER 1u // the answer says that no repeat helps
#define DERRNO_WHY_UNLISTED 2u // nothing is known of the code
#define DERRNO_WHY_TWICE 3u // a second run could do it twice
#define DERRNO_WHY_DEADLINE 4u // time is up, or would be before the next try
#define DERRNO_WHY_PUSHBACK 5u // the server asked not to be tried again
#define DERRNO_WHY_LOST 6u // a session or handle is lost, and DERRNO_CAN_RENEW was not given
#define DERRNO_WHY_STOPPED 7u // the program wanted it to end

// What a look found.
#define DERRNO_ABSENT 0u
#define DERRNO_THERE 1u
#define DERRNO_UNKNOWN 2u

// --- The engine: two states, and no clock ----------------------------------------------------------------------------
// For event loops, firmware, and all who want every state in their own hands. `now` is monotonic milliseconds that may
// wrap, `random` the result of any rand(). What it does stands in the documentation of the crate, derrno::retry: the
// engine in Rust goes the same way, to the last bit of the states. The members are private.

// What a client knows of a server: one for each. All-zero is a server of which nothing is known.
struct derrno_server {
    uint32_t until;
    uint16_t window, out;
    uint8_t doublings, epoch;
    uint16_t answers;
};

// One operation from its first send to its end. Begin with derrno_request().
struct derrno_request {
    uint32_t deadline, until, first, last;
    uint8_t act, why, lost, sent, situation, flags, epoch, spare;
};

// What to do, in one word.
static inline uint32_t derrno_step_act(uint32_t step) { return step >> 23 & 7; }
static inline uint32_t derrno_step_why(uint32_t step) { return step >> 26 & 7; }
// DERRNO_LOST_...: what the last failure has cost, and is to be replaced before the request is sent again.
static inline uint32_t derrno_step_lost(uint32_t step) { return step >> 29; }
// How long to wait; 0 for any other act.
static inline uint32_t derrno_step_ms(uint32_t step) { return step & 0x7fffff; }

// Of each kind: what it says of the server in three bits, and whether a doubt makes it ambiguous. (As in the core.)
static const uint8_t derrno_manners_[] = {
    0, 1, 0, 0, 0, 1, 8, 0, 0, 0, 1, 8, 8, 8, 0, 8, 0, 8, 8, 8, 0, 0, 0, 4, 4, 4, 2, 2, 1, 5, 1, 3, 0, 3, 2, 1, 2, 2,
};

#define DERRNO_LONGEST_ 29900u
#define DERRNO_LONGEST_TIMEOUT_ 0x7fff0000u
#define DERRNO_SETTLE_ 3000u
#define DERRNO_REMEMBERED_ 117000u
#define DERRNO_PARTS_ 32u
#define DERRNO_WELL_ 0u
#define DERRNO_NOTHING_ 1u
#define DERRNO_ELECTS_ 4u
#define DERRNO_SILENT_ 5u
#define DERRNO_DOUBT_ 1u
#define DERRNO_DEADLINE_ 2u
#define DERRNO_OUT_ 4u
#define DERRNO_AT_ONCE_ 8u
#define DERRNO_ALONE_ 16u

static inline uint32_t derrno_min_(uint32_t a, uint32_t b) { return a < b ? a : b; }
static inline uint32_t derrno_max_(uint32_t a, uint32_t b) { return a > b ? a : b; }
// The time from now to then; 0 if that is over.
static inline uint32_t derrno_until_(uint32_t then, uint32_t now) { return then - now > INT32_MAX ? 0 : then - now; }
// A number below n, by any rand(), even one of 15 bits.
static inline uint32_t derrno_part_(uint32_t random, uint32_t n) {
    const uint32_t chance = DERRNO_CAST(uint32_t, random * 0x9e3779b1u) >> 16;
    return (n >> 16) * chance + ((n & 0xffffu) * chance >> 16);
}

// How long the server is left alone, in milliseconds.
static inline uint32_t derrno_server_pause(const struct derrno_server *s, uint32_t now) {
    return s->doublings == 0 || s->until - now > DERRNO_LONGEST_ ? 0 : s->until - now;
}

static inline uint32_t derrno_enter_(struct derrno_server *s, int first, uint32_t now, uint32_t random) {
    const uint32_t left = derrno_server_pause(s, now);
    if (derrno_until_(now, s->until) > 60000) { // nothing was heard for so long
        s->out = s->window = 0;
    }
    if (!((left == 0 && (s->window == 0 || s->out < s->window / DERRNO_PARTS_)) || (first && s->out == 0))) {
        return derrno_min_(left, 500) + 1 + derrno_part_(random, 100);
    }
    if (left == 0) {
        s->until = now;
    }
    s->out = DERRNO_CAST(uint16_t, s->out + (s->out < 0xffff));
    return 0;
}

static inline void derrno_tell_(struct derrno_server *s, uint32_t says, uint8_t epoch, uint32_t now, uint32_t random) {
    static const uint8_t least[] = {0, 0, 0, 5, 6, 8, 8, 8}; // doublings, by what was said of the server
    uint32_t window, doublings, longest, shortest, known;
    if (says == DERRNO_WELL_) {
        if (s->window != 0 && ++s->window > 1000 * DERRNO_PARTS_) {
            s->window = 0;
        }
        s->answers = DERRNO_CAST(uint16_t, s->answers + (s->answers < 0xffff));
        s->doublings = DERRNO_CAST(uint8_t, s->doublings - (s->doublings > 0));
        s->until = now + derrno_server_pause(s, now) / 2;
    }
    if (says <= DERRNO_NOTHING_ || epoch != s->epoch) {
        return;
    }
    s->epoch++;
    known = says == DERRNO_SILENT_ ? s->answers / 16u : 0;
    s->answers /= 2;
    window = (s->window == 0 ? (s->out + 1u) * DERRNO_PARTS_ : s->window) / 2;
    window = derrno_min_(derrno_max_(window, DERRNO_PARTS_), 1000 * DERRNO_PARTS_);
    s->window = DERRNO_CAST(uint16_t, window);
    if (window >= 2 * DERRNO_PARTS_) {
        return;
    }
    doublings = derrno_min_(derrno_max_(s->doublings, least[says] > known ? least[says] - known : 0), 12);
    s->doublings = DERRNO_CAST(uint8_t, doublings + 1);
    longest = derrno_min_(25u << doublings, DERRNO_LONGEST_);
    shortest = doublings < 8 || doublings == 11 ? 0 : doublings < 11 ? longest / 2 : longest;
    s->until = now + shortest + derrno_part_(random, longest - shortest + 1);
}

// A request that is to be done within `timeout` ms; UINT32_MAX means without a deadline.
static inline struct derrno_request derrno_request(uint32_t now, uint32_t timeout, uint32_t situation) {
    struct derrno_request r;
    r.deadline = now + derrno_min_(timeout, DERRNO_LONGEST_TIMEOUT_);
    r.until = r.first = r.last = now;
    r.act = DERRNO_SEND;
    r.why = r.lost = r.sent = r.epoch = r.spare = 0;
    r.situation = DERRNO_CAST(uint8_t, situation);
    r.flags = DERRNO_CAST(uint8_t, timeout == UINT32_MAX ? 0 : DERRNO_DEADLINE_);
    return r;
}

// The milliseconds to the deadline; UINT32_MAX without one.
static inline uint32_t derrno_request_left(const struct derrno_request *r, uint32_t now) {
    return r->flags & DERRNO_DEADLINE_ ? derrno_until_(r->deadline, now) : UINT32_MAX;
}

// What a device gives as `random` that has a serial number: its place in each half minute since the request began.
static inline uint32_t derrno_request_spread(const struct derrno_request *r, uint32_t serial, uint32_t now) {
    return serial + 0x66165224u * (now - r->deadline);
}

// What follows next, without a wait: for a log.
static inline uint32_t derrno_request_step(const struct derrno_request *r) {
    return DERRNO_CAST(uint32_t, r->act) << 23 | DERRNO_CAST(uint32_t, r->why) << 26 | DERRNO_CAST(uint32_t, r->lost) << 29;
}

// Now it is sure what became of it; and what follows.
static inline void derrno_sure_(struct derrno_request *r, uint32_t act) {
    r->flags &= DERRNO_CAST(uint8_t, ~DERRNO_DOUBT_);
    r->act = DERRNO_CAST(uint8_t, act);
    r->why = r->lost = 0;
}

static inline void derrno_end_(struct derrno_request *r, uint32_t why) {
    r->act = r->flags & DERRNO_DOUBT_ ? DERRNO_IN_DOUBT : DERRNO_FAILED;
    r->why = DERRNO_CAST(uint8_t, why);
}

// Whether a send or a look was out; it is no longer.
static inline int derrno_is_back_(struct derrno_request *r, struct derrno_server *s) {
    if (!(r->flags & DERRNO_OUT_)) {
        return 0;
    }
    r->flags &= DERRNO_CAST(uint8_t, ~DERRNO_OUT_);
    s->out = DERRNO_CAST(uint16_t, s->out - (s->out > 0));
    return 1;
}

static inline void derrno_count_(struct derrno_request *r, uint32_t now) {
    r->sent = DERRNO_CAST(uint8_t, r->sent + (r->sent < 255));
    r->last = now;
    if (!(r->flags & DERRNO_DOUBT_)) {
        r->first = now; // the first that the server can have kept
    }
}

// Whether the next turn may be done now without a look.
static inline int derrno_harmless_(const struct derrno_request *r, uint32_t now) {
    const uint32_t asked = r->act == DERRNO_REDO ? DERRNO_IDEMPOTENT : DERRNO_IDEMPOTENT | DERRNO_GUARDED | DERRNO_DEDUP;
    const uint32_t situation = r->situation & asked;
    return !(r->flags & DERRNO_DOUBT_) || (situation & (DERRNO_IDEMPOTENT | DERRNO_GUARDED)) != 0 ||
           (situation != 0 && derrno_until_(now, r->first) < DERRNO_REMEMBERED_);
}

// The next turn, after so long a wait, is a look where another one could do it twice. Where it cannot be, it ends.
static inline void derrno_settle_(struct derrno_request *r, uint32_t wait, uint32_t now) {
    if (r->act != DERRNO_LOOK && !derrno_harmless_(r, now)) {
        r->act = DERRNO_LOOK;
        if (!(r->situation & DERRNO_CAN_LOOK)) {
            derrno_end_(r, DERRNO_WHY_TWICE);
            return;
        }
    }
    if (wait >= derrno_request_left(r, now)) {
        derrno_end_(r, DERRNO_WHY_DEADLINE);
    }
}

// Nobody waits for the send any more: it may still be applied.
static inline void derrno_request_dropped(struct derrno_request *r, struct derrno_server *s) {
    if (derrno_is_back_(r, s)) {
        r->flags |= DERRNO_DOUBT_;
    }
}

// Ends it, since the program wants to: as failed, or in doubt.
static inline void derrno_request_stop(struct derrno_request *r, struct derrno_server *s) {
    if (r->act >= DERRNO_WAIT) {
        derrno_request_dropped(r, s);
        derrno_end_(r, DERRNO_WHY_STOPPED);
    }
}

// What to do now. After a send or a redo it wants derrno_request_got(), after a look derrno_request_found().
static inline uint32_t derrno_request_next(struct derrno_request *r, struct derrno_server *s, uint32_t now, uint32_t random) {
    uint32_t wait = 0;
    if (r->act >= DERRNO_WAIT) {
        derrno_request_dropped(r, s);
        wait = derrno_max_(derrno_until_(r->until, now), r->flags & DERRNO_ALONE_ ? derrno_server_pause(s, now) : 0);
        derrno_settle_(r, wait, now);
    }
    if (r->act >= DERRNO_WAIT) {
        if (wait == 0) {
            wait = derrno_enter_(s, r->sent == 0, now, random);
        }
        if (wait > 0) {
            wait = derrno_min_(wait, derrno_request_left(r, now));
            return DERRNO_WAIT << 23 | derrno_min_(wait, 0x7fffff);
        }
        r->flags |= DERRNO_OUT_;
        r->epoch = s->epoch;
        if (r->act != DERRNO_LOOK) {
            derrno_count_(r, now);
        }
    }
    return derrno_request_step(r);
}

// The act that the verdict advises; DERRNO_FAILED where nothing helps. `ours`: it can be about our own earlier try.
static inline uint32_t derrno_advised_(uint32_t situation, derrno_verdict v, int ours) {
    // The advices that another turn follows, as bits. Those that depend on the situation have the bit of its flag.
    const int again = ((0x1eu | (situation & (DERRNO_CAN_REDO | DERRNO_CAN_WAIT))) >> derrno_advice(v) & 1) != 0;
    const int redo = derrno_advice(v) == DERRNO_ADVICE_REDO, inside = (situation & DERRNO_IN_TRANSACTION) != 0;
    const int gone = derrno_lost(v) >= DERRNO_LOST_TRANSACTION;
    if (derrno_effect(v) == DERRNO_EFFECT_APPLIED ||
        (ours && (situation & DERRNO_CAN_LOOK) && !(again && !redo && (situation & DERRNO_IDEMPOTENT)))) {
        return DERRNO_LOOK;
    }
    if (again && (situation & DERRNO_CAN_REDO) && !(inside && !gone && !redo)) {
        return DERRNO_REDO;
    }
    return again && !(inside && gone) ? DERRNO_SEND : DERRNO_FAILED;
}

// What came of the send: 0 for a success, otherwise the verdict on the failure. `hint` is how long the server asked to
// wait, in ms: 0 when it did not, UINT32_MAX when it asked not to be tried again (derrno_hint_...() read it).
static inline void derrno_request_got(struct derrno_request *r, struct derrno_server *s, derrno_verdict v, uint32_t hint,
                                      uint32_t now, uint32_t random) {
    const uint32_t kind = derrno_kind(v), manner = derrno_manners_[kind < sizeof derrno_manners_ ? kind : DERRNO_KIND_UNKNOWN];
    const int before = (r->flags & DERRNO_DOUBT_) != 0;
    uint32_t act, wait = derrno_min_(hint, DERRNO_LONGEST_TIMEOUT_);
    if (!derrno_is_back_(r, s)) {
        r->epoch = s->epoch;
        derrno_count_(r, now);
    }
    derrno_tell_(s, manner & 7, r->epoch, now, random);
    if (kind == DERRNO_KIND_OK ||
        (derrno_effect(v) == DERRNO_EFFECT_APPLIED && // a "duplicate" after nothing but refusals is looked for
         !(!before && r->sent > 1 && (r->situation & DERRNO_CAN_LOOK) && (r->situation & DERRNO_DEDUP)))) {
        derrno_sure_(r, DERRNO_DONE);
        return;
    }
    if (r->act < DERRNO_WAIT) {
        return;
    }
    if (derrno_effect(v) != DERRNO_EFFECT_NOT_APPLIED) {
        r->flags |= DERRNO_DOUBT_;
    }
    r->lost = DERRNO_CAST(uint8_t, derrno_lost(v));
    act = derrno_advised_(r->situation, v, before && (manner & 8));
    if (v & DERRNO_UNLISTED) {
        derrno_end_(r, DERRNO_WHY_UNLISTED);
    } else if (act == DERRNO_FAILED) {
        derrno_end_(r, DERRNO_WHY_ANSWER);
    } else if (derrno_advice(v) == DERRNO_ADVICE_RECONNECT && r->lost >= DERRNO_LOST_SESSION &&
               !(r->situation & DERRNO_CAN_RENEW)) {
        derrno_end_(r, DERRNO_WHY_LOST);
    } else if (hint == UINT32_MAX) {
        derrno_end_(r, DERRNO_WHY_PUSHBACK);
    } else {
        if (hint > 0) {
            wait = derrno_min_(wait + derrno_part_(random, hint / 8), DERRNO_LONGEST_TIMEOUT_);
        } else if (derrno_advice(v) == DERRNO_ADVICE_RETRY_NOW && !(r->flags & DERRNO_AT_ONCE_)) {
            r->flags |= DERRNO_AT_ONCE_;
        } else if ((manner & 7) <= DERRNO_NOTHING_) { // somebody else is in the way, and ends soon; 7 doublings, or 11
            wait = 1 + derrno_part_(random, 5u << derrno_min_(r->sent, r->situation & DERRNO_CAN_WAIT ? 12 : 8));
        }
        r->until = now + wait;
        r->act = DERRNO_CAST(uint8_t, act);
        derrno_settle_(r, wait, now);
    }
}

// What a look found: DERRNO_THERE, DERRNO_ABSENT, or DERRNO_UNKNOWN like any other number.
static inline void derrno_request_found(struct derrno_request *r, struct derrno_server *s, uint32_t found, uint32_t now,
                                        uint32_t random) {
    const uint32_t settled = r->last + DERRNO_SETTLE_;
    if (r->act != DERRNO_LOOK || !derrno_is_back_(r, s)) {
        return;
    }
    derrno_tell_(s, found > DERRNO_THERE ? DERRNO_ELECTS_ : DERRNO_WELL_, r->epoch, now, random);
    if (found == DERRNO_ABSENT && derrno_until_(settled, now) > 0) { // it may still arrive
        r->until = settled;
    } else if (found <= DERRNO_THERE) {
        derrno_sure_(r, found == DERRNO_THERE ? DERRNO_DONE : r->situation & DERRNO_CAN_REDO ? DERRNO_REDO : DERRNO_SEND);
    }
}

// --- The loop ---------------------------------------------------------------------------------------------------------

#if !defined DERRNO_NOW && __STDC_HOSTED__ && defined _WIN32
#include <process.h>
#ifdef __cplusplus
#define DERRNO_IMPORT_ extern "C" __declspec(dllimport)
#else
#define DERRNO_IMPORT_ __declspec(dllimport)
#endif
DERRNO_IMPORT_ unsigned long __stdcall GetTickCount(void); // <windows.h> would bring its macros
DERRNO_IMPORT_ void __stdcall Sleep(unsigned long);
#define DERRNO_NOW() DERRNO_CAST(uint32_t, GetTickCount())
#define DERRNO_SLEEP(ms) Sleep(ms)
#define DERRNO_PROCESS_() DERRNO_CAST(uint32_t, _getpid())
#elif !defined DERRNO_NOW && __STDC_HOSTED__ && (defined __unix__ || defined __APPLE__)
#include <poll.h>
#include <sys/times.h>
#include <time.h>
#include <unistd.h>
#ifdef CLOCK_MONOTONIC
static inline uint32_t derrno_now_(void) {
    struct timespec time;
    clock_gettime(CLOCK_MONOTONIC, &time);
    return DERRNO_CAST(uint32_t, time.tv_sec) * 1000u + DERRNO_CAST(uint32_t, time.tv_nsec / 1000000);
}
#else // -std=c99 hides it: a coarser clock, in hundredths of a second
static inline uint32_t derrno_now_(void) {
    struct tms unused;
    return DERRNO_CAST(uint32_t, times(&unused)) * 10u;
}
#endif
#define DERRNO_NOW() derrno_now_()
#define DERRNO_SLEEP(ms) poll(NULL, 0, DERRNO_CAST(int, ms))
#define DERRNO_PROCESS_() DERRNO_CAST(uint32_t, getpid())
#endif

#ifdef DERRNO_NOW
#include <stdio.h>

#if !defined DERRNO_RANDOM && defined DERRNO_SERIAL
#define DERRNO_RANDOM() derrno_request_spread(&t->request, DERRNO_SERIAL(), DERRNO_NOW())
#elif !defined DERRNO_RANDOM
#include <time.h>
// Other numbers in each process, thread and call: of the process, the time and the place of the stack.
static inline uint32_t derrno_random_(const void *place) {
#ifdef __cplusplus
    uint32_t mixed = static_cast<uint32_t>(reinterpret_cast<uintptr_t>(place) >> 4) * 0x85ebca6bu;
#else
    uint32_t mixed = (uint32_t)((uintptr_t)place >> 4) * 0x85ebca6bu;
#endif
    mixed = (mixed ^ DERRNO_PROCESS_() ^ mixed >> 15) * 0xc2b2ae35u;
    mixed = (mixed ^ DERRNO_NOW() ^ mixed >> 13) * 0x27d4eb2fu;
    mixed = (mixed ^ DERRNO_CAST(uint32_t, clock()) ^ mixed >> 16) * 0x85ebca6bu;
    return mixed ^ mixed >> 15;
}
#define DERRNO_RANDOM() derrno_random_(t)
#endif

// A request in a loop.
struct derrno_try {
    uint32_t outcome;             // DERRNO_DONE, DERRNO_FAILED, DERRNO_IN_DOUBT; before the end what is next, DERRNO_SEND, ...
    uint32_t why;                 // DERRNO_WHY_...
    uint32_t lost;                // DERRNO_LOST_...: what the last failure has cost
    uint32_t ms;                  // after so long
    struct derrno_code code;      // of the last try
    struct derrno_server *server; // what requests to one server share, or NULL
    const volatile int *stop;     // ends the loop when it points to something else than 0, or NULL
    struct derrno_request request;
    struct derrno_server own;
};

// A request that is to be done within `timeout_ms`, all tries and waits together; UINT32_MAX means without a deadline.
// It does not cut a try short: give the request a timeout of its own.
static inline struct derrno_try derrno_try(uint32_t timeout_ms, uint32_t situation) {
    const struct derrno_server fresh = {0, 0, 0, 0, 0, 0};
    const struct derrno_code none = {0, 0, 0};
    struct derrno_try t;
    t.outcome = DERRNO_SEND;
    t.why = t.lost = t.ms = 0;
    t.code = none;
    t.server = DERRNO_NULL_;
    t.stop = DERRNO_NULL_;
    t.request = derrno_request(DERRNO_NOW(), timeout_ms, situation);
    t.own = fresh;
    return t;
}

static inline struct derrno_server *derrno_server_(struct derrno_try *t) {
    t->request.flags = DERRNO_CAST(uint8_t, t->server ? t->request.flags & ~DERRNO_ALONE_ : t->request.flags | DERRNO_ALONE_);
    return t->server ? t->server : &t->own;
}

static inline uint32_t derrno_told_(struct derrno_try *t, uint32_t step, uint32_t ms) {
    t->outcome = derrno_step_act(step);
    t->why = derrno_step_why(step);
    t->lost = derrno_step_lost(step);
    t->ms = ms;
    return t->outcome;
}

// What to do now, DERRNO_SEND and so on, without a sleep: for an event loop. DERRNO_WAIT says to call again after `t->ms`.
static inline uint32_t derrno_poll(struct derrno_try *t) {
    uint32_t step;
    if (t->stop && *t->stop) {
        derrno_request_stop(&t->request, derrno_server_(t));
    }
    step = derrno_request_next(&t->request, derrno_server_(t), DERRNO_NOW(), DERRNO_RANDOM());
    return derrno_told_(t, step, derrno_step_ms(step));
}

// Like derrno_next(), for a loop that can read back. With DERRNO_CAN_LOOK it also returns DERRNO_LOOK: the body must then
// call derrno_found() and must not send the request.
static inline uint32_t derrno_next_or_look(struct derrno_try *t) {
    while (derrno_poll(t) == DERRNO_WAIT) {
        DERRNO_SLEEP(t->stop ? derrno_min_(t->ms, 100) : t->ms);
    }
    return t->outcome < DERRNO_WAIT ? 0 : t->outcome;
}

// Waits until the next attempt is due and returns DERRNO_SEND (DERRNO_REDO with DERRNO_CAN_REDO), or 0 at the end.
// It is always safe to send after a nonzero result: DERRNO_CAN_LOOK is ignored, so a request that would have to be read
// back ends in doubt.
static inline uint32_t derrno_next(struct derrno_try *t) {
    t->request.situation = DERRNO_CAST(uint8_t, t->request.situation & ~DERRNO_CAN_LOOK);
    if (t->request.act == DERRNO_LOOK) { // a result was reported before the first call
        derrno_end_(&t->request, DERRNO_WHY_TWICE);
    }
    return derrno_next_or_look(t);
}

// What follows, and about when.
static inline void derrno_follows_(struct derrno_try *t) {
    const uint32_t now = DERRNO_NOW(), pause = derrno_server_pause(derrno_server_(t), now);
    derrno_told_(t, derrno_request_step(&t->request), derrno_max_(derrno_until_(t->request.until, now), pause));
}

// What came of the try, as another verdict than the code's own, such as DERRNO_WITH_ADVICE(verdict, ...), and how long
// the server asked to wait: see derrno_request_got().
static inline void derrno_got_as(struct derrno_try *t, struct derrno_code code, derrno_verdict verdict, uint32_t hint) {
    t->code = code;
    derrno_request_got(&t->request, derrno_server_(t), verdict, hint, DERRNO_NOW(), DERRNO_RANDOM());
    derrno_follows_(t);
}

// What came of the try: the code of the client's answer, success as well.
static inline void derrno_got(struct derrno_try *t, struct derrno_code code) {
    derrno_got_as(t, code, derrno_code_verdict(code), 0);
}

// The try ended before the request was sent, with this code: a connect that failed. So it was not applied by this one.
static inline void derrno_unsent(struct derrno_try *t, struct derrno_code code) {
    const derrno_verdict v = derrno_code_verdict(code);
    derrno_got_as(t, code, DERRNO_WITH_EFFECT(derrno_is_ok(v) ? DERRNO_VERDICT_UNAVAILABLE : v, DERRNO_EFFECT_NOT_APPLIED), 0);
}

// What a look found: DERRNO_THERE, DERRNO_ABSENT or DERRNO_UNKNOWN.
//
//     while (derrno_next_or_look(&t))
//         if (t.outcome == DERRNO_LOOK) derrno_found(&t, read_back(path));
//         else derrno_got(&t, derrno_zookeeper(zh, create(path)));
static inline void derrno_found(struct derrno_try *t, uint32_t found) {
    derrno_request_found(&t->request, derrno_server_(t), found, DERRNO_NOW(), DERRNO_RANDOM());
    derrno_follows_(t);
}

// How it stands, in a line: "in doubt, it may have been applied: time is up; zookeeper:-4 CONNECTIONLOSS, tried 4 times".
// In the loop, after derrno_got(): "goes on in 3412 ms; nats:26 NATS_TIMEOUT, tried 1 times".
// Returns the length of the whole line, of which `size` - 1 bytes and a NUL are written.
static inline size_t derrno_print(char *text, size_t size, const struct derrno_try *t) {
    static const char *const ends[] = {"done", "failed", "in doubt, it may have been applied"};
    static const char *const whys[] = {"", ": no repeat helps", ": the code is not known", ": a repeat could do it twice",
                                       ": time is up", ": the server asked not to be tried again",
                                       ": its session or handle is lost", ": the program wanted it to end"};
    char code[96];
    int length;
    derrno_code_format(code, sizeof code, t->code);
    length = t->outcome < DERRNO_WAIT
                 ? snprintf(text, size, "%s%s; %s, tried %u times", ends[t->outcome], whys[t->why & 7], code, t->request.sent + 0u)
                 : snprintf(text, size, "goes on in %u ms; %s, tried %u times", DERRNO_CAST(unsigned, t->ms), code, t->request.sent + 0u);
    return length < 0 ? 0 : DERRNO_CAST(size_t, length);
}

// A loop that is left early says so, where it has a `server`: its place is free at once, and not after a minute.
static inline void derrno_leave(struct derrno_try *t) { derrno_request_dropped(&t->request, derrno_server_(t)); }

#endif

#ifdef __cplusplus
}
#ifdef __GNUC__
#pragma GCC diagnostic pop
#endif
#endif

#endif
