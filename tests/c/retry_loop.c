// The loop of derrno_retry.h as a program uses it, and bad input.
#include <derrno_retry.h>

#include "check.h"

static struct derrno_code zookeeper(int32_t number) {
    struct derrno_code code = {DERRNO_DOMAIN_ZOOKEEPER, 0, 0};
    code.native = number;
    return code;
}

// Ends as the answers say: the last one is repeated.
static struct derrno_try loop(uint32_t ms, uint32_t situation, const int32_t *answers, struct derrno_server *server) {
    struct derrno_try t = derrno_try(ms, situation);
    t.server = server;
    while (derrno_next_or_look(&t)) {
        if (t.outcome == DERRNO_LOOK) {
            derrno_found(&t, DERRNO_THERE);
        } else {
            derrno_got(&t, zookeeper(*answers));
            answers += answers[1] != 1;
        }
    }
    return t;
}

static void results(void) {
    static const int32_t lost[] = {DERRNO_ZOOKEEPER_CONNECTIONLOSS, 0, 1}, missing[] = {DERRNO_ZOOKEEPER_NONODE, 1};
    static const int32_t never[] = {DERRNO_ZOOKEEPER_CONNECTIONLOSS, 1}, expired[] = {DERRNO_ZOOKEEPER_SESSIONEXPIRED, 1};
    struct derrno_server server = {0, 0, 0, 0, 0, 0};
    char text[200];
    struct derrno_try t = loop(30000, DERRNO_IDEMPOTENT, lost, NULL);
    CHECK(t.outcome == DERRNO_DONE && t.request.sent == 2);
    t = loop(30000, 0, lost, NULL);
    CHECK(t.outcome == DERRNO_IN_DOUBT && t.why == DERRNO_WHY_TWICE && t.request.sent == 1);
    derrno_print(text, sizeof text, &t);
    CHECK(strcmp(text, "in doubt, it may have been applied: a repeat could do it twice; zookeeper:-4 CONNECTIONLOSS, "
                       "tried 1 times") == 0);
    t = loop(30000, DERRNO_IDEMPOTENT, missing, &server);
    CHECK(t.outcome == DERRNO_FAILED && t.why == DERRNO_WHY_ANSWER && t.code.native == DERRNO_ZOOKEEPER_NONODE);
    t = loop(300, DERRNO_IDEMPOTENT, never, &server);
    CHECK(t.outcome == DERRNO_IN_DOUBT && t.why == DERRNO_WHY_DEADLINE && t.request.sent > 2);
    t = loop(30000, DERRNO_IDEMPOTENT, expired, NULL);
    CHECK(t.outcome == DERRNO_IN_DOUBT && t.why == DERRNO_WHY_LOST && t.lost == DERRNO_LOST_SESSION);
    t = loop(0, DERRNO_IDEMPOTENT, lost, NULL);
    CHECK(t.outcome == DERRNO_FAILED && t.why == DERRNO_WHY_DEADLINE && t.request.sent == 0);
    t = loop(30000, DERRNO_CAN_LOOK, lost, NULL);
    CHECK(t.outcome == DERRNO_DONE && t.request.sent == 1);
}

// The two-line loop cannot read back, so DERRNO_CAN_LOOK must not make it send again.
static void no_second_write(void) {
    const struct derrno_code lost = zookeeper(DERRNO_ZOOKEEPER_CONNECTIONLOSS);
    struct derrno_server server = {0, 0, 0, 0, 0, 0};
    struct derrno_try t = derrno_try(30000, DERRNO_CAN_LOOK);
    int writes = 0;
    t.server = &server;
    while (derrno_next(&t)) {
        derrno_got(&t, writes++ ? zookeeper(0) : lost);
    }
    CHECK(writes == 1 && t.outcome == DERRNO_IN_DOUBT && t.why == DERRNO_WHY_TWICE && server.out == 0);

    // The first attempt was made before the loop.
    t = derrno_try(30000, DERRNO_CAN_LOOK);
    derrno_got(&t, lost);
    CHECK(derrno_next(&t) == 0 && t.outcome == DERRNO_IN_DOUBT);
}

// What is known after each try, and what it was not sent by.
static void meanwhile(void) {
    struct derrno_try t = derrno_try(30000, DERRNO_CAN_LOOK);
    int stop = 0;
    char text[200];
    t.stop = &stop;
    CHECK(derrno_next_or_look(&t) == DERRNO_SEND);
    derrno_unsent(&t, zookeeper(DERRNO_ZOOKEEPER_CONNECTIONLOSS));
    CHECK(t.outcome == DERRNO_SEND && t.ms <= 25 && !(t.request.flags & DERRNO_DOUBT_));
    derrno_print(text, sizeof text, &t);
    CHECK(strncmp(text, "goes on in ", 11) == 0 && strstr(text, " ms; zookeeper:-4 CONNECTIONLOSS, tried 1 times") != NULL);
    derrno_unsent(&t, zookeeper(0)); // no success, since nothing was sent
    CHECK(t.outcome == DERRNO_SEND);
    CHECK(derrno_next_or_look(&t) == DERRNO_SEND);
    derrno_got(&t, zookeeper(DERRNO_ZOOKEEPER_CONNECTIONLOSS));
    CHECK(t.outcome == DERRNO_LOOK && t.lost == DERRNO_LOST_LINK);
    stop = 1;
    CHECK(derrno_next_or_look(&t) == 0 && t.outcome == DERRNO_IN_DOUBT && t.why == DERRNO_WHY_STOPPED);

    // Nobody may write, until somebody gives the right.
    t = derrno_try(30000, DERRNO_CAN_WAIT);
    CHECK(derrno_next(&t) == DERRNO_SEND);
    derrno_got(&t, zookeeper(DERRNO_ZOOKEEPER_NOAUTH));
    CHECK(t.outcome == DERRNO_SEND && derrno_next(&t) == DERRNO_SEND);
    derrno_got(&t, zookeeper(0));
    CHECK(t.outcome == DERRNO_DONE);
}

// An event loop, another verdict, and a loop that is left.
static void parts(void) {
    struct derrno_server server = {0, 0, 0, 0, 0, 0};
    struct derrno_try t = derrno_try(UINT32_MAX, 0);
    t.server = &server;
    CHECK(derrno_poll(&t) == DERRNO_SEND && server.out == 1);
    derrno_got_as(&t, zookeeper(DERRNO_ZOOKEEPER_NONODE), DERRNO_VERDICT_BUSY, 5000);
    CHECK(derrno_poll(&t) == DERRNO_WAIT && t.ms >= 4000 && t.ms <= 5700);
    t = derrno_try(1000, 0);
    t.server = &server;
    CHECK(derrno_next(&t) == DERRNO_SEND && server.out == 1);
    derrno_leave(&t);
    CHECK(server.out == 0);
}

// rand() of 15 bits, as on Windows and in newlib: the waits lie all over the pause.
static void chance(void) {
    uint32_t least = UINT32_MAX, most = 0, sum = 0;
    for (uint32_t random = 0; random <= 32767; random += 7) {
        struct derrno_server server = {0, 0, 0, 0, 0, 0};
        struct derrno_request r = derrno_request(0, UINT32_MAX, DERRNO_IDEMPOTENT);
        uint32_t wait;
        derrno_request_next(&r, &server, 0, random);
        derrno_request_got(&r, &server, DERRNO_VERDICT_TIMEOUT, 0, 0, random);
        wait = derrno_server_pause(&server, 0);
        least = wait < least ? wait : least;
        most = wait > most ? wait : most;
        sum += wait / 4;
    }
    CHECK(least >= 3200 && least < 3210 && most > 6390 && most <= 6400);
    CHECK(sum / (32767 / 7 + 1) > 1180 && sum / (32767 / 7 + 1) < 1220); // 4800 on the mean
}

int main(void) {
    results();
    no_second_write();
    meanwhile();
    parts();
    chance();
    printf("%d checks, %d failures\n", checks, failures);
    return failures != 0;
}
