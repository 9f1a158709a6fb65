// Compares the accessors loaded with dlsym() with the inline accessors in the header, for every
// row's verdict and for arbitrary bit patterns.
#include <derrno.h>
#include <dlfcn.h>

#include "check.h"

static void *library;

// dlsym() returns a data pointer, which ISO C does not allow a program to cast to a function
// pointer.
static void find(const char *name, void *function) {
    void *found = dlsym(library, name);
    CHECK(found != NULL);
    memcpy(function, &found, sizeof found);
}

#define ENUMS(field) \
    unsigned (*field)(derrno_verdict); \
    find("derrno_" #field, &field)
#define BOOLS(field) \
    bool (*field)(derrno_verdict); \
    find("derrno_" #field, &field)

static void check_against_header(derrno_verdict v) {
    ENUMS(kind);
    ENUMS(advice);
    ENUMS(effect);
    uint8_t (*doubt)(derrno_verdict);
    find("derrno_doubt", &doubt);
    ENUMS(severity);
    ENUMS(origin);
    ENUMS(lost);
    BOOLS(is_unlisted);
    BOOLS(is_ok);
    BOOLS(in_doubt);
    if (failures) return; // a function is missing
    CHECK(kind(v) == derrno_kind(v) && advice(v) == derrno_advice(v) &&
          effect(v) == derrno_effect(v));
    CHECK(severity(v) == derrno_severity(v) && origin(v) == derrno_origin(v) &&
          lost(v) == derrno_lost(v));
    CHECK(doubt(v) == derrno_doubt(v) && in_doubt(v) == derrno_in_doubt(v));
    CHECK(is_unlisted(v) == derrno_is_unlisted(v) && is_ok(v) == derrno_is_ok(v));
}

int main(int argc, char **argv) {
    library = argc == 2 ? dlopen(argv[1], RTLD_NOW) : NULL;
    if (!library) {
        fprintf(stderr, "%s\n", argc == 2 ? dlerror() : "usage: loaded LIBRARY");
        return 1;
    }
    bool (*row_at)(uint8_t, size_t, struct derrno_row *, size_t);
    derrno_verdict (*classify)(struct derrno_status);
    find("derrno_row_at", &row_at);
    find("derrno_classify", &classify);
    bool (*succeeded)(struct derrno_status);
    find("derrno_succeeded", &succeeded);
    size_t words = 0;
    struct derrno_row row;
    for (uint8_t domain = 1; domain != 0 && !failures; domain++) {
        for (size_t i = 0; row_at(domain, i, &row, sizeof row); i++, words++) {
            CHECK(succeeded(row.status) == derrno_is_ok(classify(row.status)));
            check_against_header(classify(row.status));
            check_against_header((derrno_verdict){classify(row.status).bits | DERRNO_UNLISTED});
        }
    }
    CHECK(words > 1000);
    // Try arbitrary bit patterns, including the reserved bits.
    for (uint32_t i = 0; i < 100000 && !failures; i++) {
        check_against_header((derrno_verdict){i * 2654435761u});
    }
    printf("%d checks, %d failures\n", checks, failures);
    return failures != 0;
}
