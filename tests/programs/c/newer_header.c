// Plays a program that was compiled against a later derrno.h, but runs with this library. Its
// structs have new fields in the reserved bytes and at the end, all of which must read as zero.
#include <derrno/dqlite.h>

#include "check.h"

struct newer_decoded {
    size_t length;
    struct derrno_status status;
    const uint8_t *message;
    size_t message_len;
    const uint8_t *detail;
    size_t detail_len;
    bool closes;
    uint8_t added_byte;
    uint16_t added_half;
    uint32_t added_word;
    uint64_t appended;
};

struct newer_row {
    struct derrno_row known;
    uint64_t appended;
};

// Padding that the library copied from its stack would have this value.
static __attribute__((noinline)) void soil_the_stack(void) {
    volatile uint8_t bytes[4096];
    for (size_t i = 0; i < sizeof bytes; i++) bytes[i] = 0xaa;
}

int main(void) {
    const uint8_t failure[24] = {2, 0, 0, 0, 0, 0, 0, 0, 12}; // with the code 12
    for (size_t len = sizeof failure - 1; len <= sizeof failure; len++) {
        union {
            struct derrno_decoded known;
            struct newer_decoded newer;
        } out;
        memset(&out, 0x55, sizeof out);
        soil_the_stack();
        const int result = derrno_decode_dqlite(failure, len, &out.known, sizeof out.newer);
        CHECK(result == (len < sizeof failure ? DERRNO_DECODED_INCOMPLETE : DERRNO_DECODED_FAILED));
        CHECK(out.newer.status.native == (len < sizeof failure ? 0 : 12));
        CHECK(out.newer.added_byte == 0 && out.newer.added_half == 0 && out.newer.added_word == 0);
        CHECK(out.newer.appended == 0);
    }

    struct newer_row row;
    memset(&row, 0x55, sizeof row);
    CHECK(derrno_row_at(DERRNO_DOMAIN_DQLITE, 0, &row.known, sizeof row) && row.appended == 0);
    printf("%d checks, %d failures\n", checks, failures);
    return failures != 0;
}
