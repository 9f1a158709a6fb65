// include/derrno/without_library.h beside a header of all systems that `derrno header` wrote. Reads a call in each line, of
// fields between tabs, and prints the code that it gives: see tests/verify/c_header.rs.
#include HEADER

#include <derrno/without_library.h>
#include <stdio.h>
#include <stdlib.h>

static struct derrno_code call(const char *of, int32_t a, int32_t b, const char *state, const char *severity, const char *text) {
    struct derrno_code code = derrno_of(DERRNO_CAST(uint16_t, a), b);
    if (strcmp(of, "dqlite") == 0) return derrno_dqlite_code(a);
    if (strcmp(of, "nats") == 0) return derrno_nats_code(a, b);
    if (strcmp(of, "zookeeper") == 0) return derrno_zookeeper_code(a, b);
    if (strcmp(of, "state") == 0) return derrno_zookeeper_state(a);
    if (strcmp(of, "kafka") == 0) return derrno_kafka_code(a, b);
    if (strcmp(of, "mysql") == 0) return derrno_mysql_code(a, state, text);
    if (strcmp(of, "sqlstate") == 0) return derrno_sqlstate_code(state, severity, text);
    derrno_by_text(code.domain, b, text, strlen(text), &code);
    return code;
}

int main(void) {
    static char line[1000];
    while (fgets(line, sizeof line, stdin)) {
        char *fields[6], *at = line;
        int i;
        for (i = 0; i < 6; i++) {
            fields[i] = at;
            at += strcspn(at, "\t\n");
            *at++ = 0;
        }
        const struct derrno_code code = call(fields[0], atoi(fields[1]), atoi(fields[2]), fields[3], fields[4], fields[5]);
        printf("%u %d %u\n", code.domain + 0u, DERRNO_CAST(int, code.native), code.context + 0u);
    }
    return derrno_by_text(DERRNO_DOMAIN_REDIS, 0, NULL, 0, NULL);
}
