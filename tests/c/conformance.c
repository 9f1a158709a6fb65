// The C side of the conformance suite, tests/src/conformance.rs. It is built unchanged against each
// provider.
//
// Reads calls from standard input and prints one line for each. A call consists of four int64_t
// values (the operation and three numbers) and three strings. Each string is encoded as an int64_t
// length (-1 for NULL) followed by that many bytes.
#include "conformance_domains.h" // includes the systems under test, and defines DOMAINS(X)

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct string {
    char *bytes; // not NUL-terminated, so that AddressSanitizer detects a read past the end
    char *terminated;
    size_t len;
};

static void read_exactly(void *to, size_t size) {
    if (size > 0 && fread(to, size, 1, stdin) != 1) abort();
}

static struct string read_string(void) {
    struct string string = {NULL, NULL, 7}; // the length must be ignored if the pointer is NULL
    int64_t len;
    read_exactly(&len, sizeof len);
    if (len < 0) return string;
    string.len = (size_t)len;
    string.bytes = malloc(string.len + (len == 0));
    string.terminated = calloc(string.len + 1, 1);
    read_exactly(string.bytes, string.len);
    memcpy(string.terminated, string.bytes, string.len);
    return string;
}

static inline void print_code(struct derrno_code code) {
    printf("%u:%" PRId32 "@%u %08" PRIx32, code.domain, code.native, code.context.number,
           derrno_classify(code));
}

static void print_lookup(struct derrno_code code) {
    char text[400];
    const size_t len = derrno_format(text, sizeof text, code);
    printf("%08" PRIx32 "|%s|%s|%zu|%s", derrno_classify(code), derrno_name(code), text, len,
           derrno_message(code));
}

static void print_truncated(struct derrno_code code, size_t size) {
    char text[400];
    memset(text, '#', sizeof text);
    text[size + 2] = '\0';
    printf("%zu %zu ", derrno_format(NULL, size, code), derrno_format(text, size, code));
    printf("%s %s", text, text + size);
}

static derrno_verdict classify_in_domain(uint16_t domain, int32_t native) {
#define X(number, name) \
    if (domain == number) return derrno_##name##_classify(native);
    DOMAINS(X)
    abort();
}

static void call(const int64_t number[4], const struct string string[3]) {
    const int32_t a = (int32_t)number[1], b = (int32_t)number[2];
    const struct derrno_code code = {(uint16_t)number[1], {(uint16_t)number[3]}, b};
    const uint8_t word = (uint8_t)a;
    switch (number[0]) {
    case 'L': print_lookup(code); break;
    case 'F': print_truncated(code, string[0].len); break;
    case 'D': printf("%08" PRIx32, classify_in_domain(code.domain, b)); break;
    case 'W':
        printf("%s %s %s %s %s %s %s %s", derrno_kind_name(word), derrno_advice_name(word),
               derrno_effect_name(word), derrno_severity_name(word), derrno_origin_name(word),
               derrno_lost_name(word), derrno_domain_name(code.domain), derrno_version());
        break;
#ifdef DERRNO_DOMAIN_ERRNO
    case 'T': print_code(derrno_with_text(code, string[0].bytes, string[0].len)); break;
    case 'o': print_code(a ? derrno_ok() : derrno_no_response()); break;
    case 'e': print_code(derrno_from_errno(a)); break;
    case 'g': print_code(derrno_from_gai(a)); break;
#endif
#ifdef DERRNO_DOMAIN_DQLITE
    case 'c':
        print_code(derrno_from_dqlite_client(a, (uint64_t)number[2], string[0].terminated));
        break;
    case 'n': print_code(derrno_from_dqlite_node(a)); break;
#endif
#ifdef DERRNO_DOMAIN_FLUSS
    case 'f': print_code(derrno_from_fluss(a, string[0].bytes, string[0].len)); break;
#endif
#ifdef DERRNO_DOMAIN_KAFKA
    case 'k': print_code(derrno_kafka_code_(a, b)); break;
#endif
#ifdef DERRNO_DOMAIN_MYSQL
    case 'm': print_code(derrno_mysql_code_(a, string[1].terminated, string[0].terminated)); break;
#endif
#ifdef DERRNO_DOMAIN_NATS
    case 'j': print_code(derrno_nats_code_(a, b)); break;
    case 'r': print_code(derrno_from_nats_err(string[0].bytes, string[0].len)); break;
#endif
#ifdef DERRNO_DOMAIN_SQLSTATE
    case 's':
        print_code(
            derrno_from_sqlstate(string[1].terminated, string[2].terminated, string[0].terminated));
        break;
#endif
#ifdef DERRNO_DOMAIN_ZOOKEEPER
    case 'z': print_code(derrno_zookeeper_code_(a, b)); break;
    case 'h': print_code(derrno_from_zookeeper_state(a)); break;
#endif
    default: abort();
    }
    putchar('\n');
}

int main(void) {
    int64_t numbers[4];
    while (fread(numbers, sizeof numbers, 1, stdin) == 1) {
        struct string strings[3];
        for (int i = 0; i < 3; i++) strings[i] = read_string();
        call(numbers, strings);
        for (int i = 0; i < 3; i++) {
            free(strings[i].bytes);
            free(strings[i].terminated);
        }
    }
    return 0;
}
