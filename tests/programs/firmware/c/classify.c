// Classifies a code from each system and prints the verdicts on the serial port.
#include "board.h"
#include <derrno/dqlite.h>
#include <derrno/fluss.h>
#include <derrno/nats.h>
#include <derrno/zookeeper.h>
#include <string.h>

static void print(const char *text) { board_send(text, strlen(text)); }

int main(void) {
    const struct derrno_status seen[] = {
        derrno_from_native(DERRNO_DOMAIN_ZOOKEEPER, DERRNO_ZOOKEEPER_NONODE),
        derrno_from_native(DERRNO_DOMAIN_ZOOKEEPER, -9999),
        derrno_from_native(DERRNO_DOMAIN_NATS, 26),
        derrno_from_jetstream(10071, 400, NULL),
        derrno_with_facts(derrno_from_jetstream(10071, 400, NULL), DERRNO_FACT_UNREPLICATED),
        derrno_from_dqlite_client(1, 5, "database is locked"),
        derrno_from_native(DERRNO_DOMAIN_SQLITE, 2067),
        derrno_from_native(DERRNO_DOMAIN_RAFT, 1),
        derrno_from_native(DERRNO_DOMAIN_FLUSS, 43),
        derrno_from_native(0x81, 7),
    };
    for (size_t i = 0; i < sizeof seen / sizeof seen[0]; i++) {
        char text[80];
        derrno_format(text, sizeof text, seen[i]);
        derrno_verdict v = derrno_classify(seen[i]);
        const char *words[] = {text, derrno_kind_name(derrno_kind(v)),
                               derrno_advice_name(derrno_advice(v)),
                               derrno_effect_name(derrno_effect(v))};
        for (size_t w = 0; w < 4; w++) {
            print(w == 0 ? "" : " ");
            print(words[w]);
        }
        print("\n");
    }
    return 0;
}
