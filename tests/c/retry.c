// The engine in C against a recorded trace of that in Rust, which comes on standard input: see tests/extended/retry_c.rs.
#include "retry.h"

int main(void) {
    static struct record r;
    struct world world = begin();
    unsigned long count = 0, failures = 0;
    while (fread(&r, sizeof r, 1, stdin) == 1) {
        count++;
        if (!goes(&world, &r) && failures++ < 5) {
            printf("call %lu (what %d, word %08x, ms %u) goes another way\n", count, r.what, (unsigned)r.word, (unsigned)r.ms);
        }
    }
    printf("%lu calls, %lu failures\n", count, failures);
    return failures != 0;
}
