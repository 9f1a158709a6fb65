// The C counterpart of count.rs. It covers the library calls and the inline lookups, each in a
// separate function.
#include <derrno/dqlite.h>
#include <derrno/fluss.h>
#include <derrno/nats.h>
#include <derrno/zookeeper.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define MEASURED __attribute__((noipa)) static // never inlined or specialized for its arguments

#define CLASSIFY(domain) \
    MEASURED derrno_verdict inline_##domain(int32_t native) { \
        return derrno_##domain##_classify(native); \
    }
#define CASE(domain) \
    case DOMAIN_##domain: return inline_##domain;
#define FOR_EACH(what) \
    what(fluss) what(dqlite) what(sqlite) what(raft) what(nats) what(jetstream) what(nats_status) \
        what(zookeeper)
enum {
    DOMAIN_fluss = DERRNO_DOMAIN_FLUSS,
    DOMAIN_dqlite = DERRNO_DOMAIN_DQLITE,
    DOMAIN_sqlite = DERRNO_DOMAIN_SQLITE,
    DOMAIN_raft = DERRNO_DOMAIN_RAFT,
    DOMAIN_nats = DERRNO_DOMAIN_NATS,
    DOMAIN_jetstream = DERRNO_DOMAIN_JETSTREAM,
    DOMAIN_nats_status = DERRNO_DOMAIN_NATS_STATUS,
    DOMAIN_zookeeper = DERRNO_DOMAIN_ZOOKEEPER,
};
FOR_EACH(CLASSIFY)

static derrno_verdict (*classifier_for(uint8_t domain))(int32_t) {
    switch (domain) { FOR_EACH(CASE) }
    return NULL;
}

// The baseline: an array load with a clamped index, which is the cheapest possible lookup.
uint32_t floor_words[256];
MEASURED uint32_t inline_floor(int32_t native) {
    return floor_words[(uint32_t)native < 255 ? (uint32_t)native : 255];
}

MEASURED derrno_verdict call_classify(struct derrno_status code) { return derrno_classify(code); }
MEASURED const char *call_name(struct derrno_status code) { return derrno_name(code); }
MEASURED const char *call_message(struct derrno_status code) { return derrno_message(code); }
MEASURED bool call_by_name(uint8_t domain, const char *name, struct derrno_status *out) {
    return derrno_find(domain, name, out);
}
MEASURED size_t call_format(char *buffer, size_t size, struct derrno_status code) {
    return derrno_format(buffer, size, code);
}

// Returns the combined length of a code's name and message. An unlisted code has a message in C but
// not in Rust, so this returns 0 for it to make both programs print the same checksum.
static uint32_t bytes(const char *name, const char *message) {
    return *name ? (uint32_t)(strlen(name) + strlen(message)) : 0;
}

int main(void) {
    uint32_t sum = 0;
    uint8_t domain;
    int32_t native;
    char name[128], buffer[256];
    while (scanf("%" SCNu8 " %" SCNd32 " %127[^\n]", &domain, &native, name) == 3) {
        derrno_verdict (*const classify)(int32_t) = classifier_for(domain);
        const struct derrno_status code = {.table_domain = domain, .native = native};
        struct derrno_status found = {0};
        call_by_name(domain, name, &found);
        sum += (uint32_t)call_format(buffer, sizeof buffer, code) + (uint32_t)found.native +
               (classify ? classify(native).bits : 0);
        sum += call_classify(code).bits + inline_floor(native) +
               bytes(call_name(code), call_message(code));
    }
    printf("%" PRIu32 "\n", sum);
    return 0;
}
