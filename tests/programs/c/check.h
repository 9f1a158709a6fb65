// Assertions for the C tests. A failed assertion is printed and counted, and the test continues.
#ifndef CHECK_H
#define CHECK_H

#include <stdio.h>
#include <string.h>

static int checks, failures;

#define CHECK(condition) \
    do { \
        checks++; \
        if (!(condition)) { \
            failures++; \
            fprintf(stderr, "%s:%d: check failed: %s\n", __FILE__, __LINE__, #condition); \
        } \
    } while (0)

#define CHECK_STR(text, expected) \
    do { \
        const char *actual = (text); \
        checks++; \
        if (actual == NULL || strcmp(actual, expected) != 0) { \
            failures++; \
            fprintf(stderr, "%s:%d: %s is \"%s\", not \"%s\"\n", __FILE__, __LINE__, #text, \
                    actual ? actual : "NULL", expected); \
        } \
    } while (0)

// Checks that derrno_format() produces the expected text for a code.
#define CHECK_CODE(code, expected) \
    do { \
        char formatted[128]; \
        derrno_format(formatted, sizeof formatted, code); \
        CHECK_STR(formatted, expected); \
    } while (0)

// Checks that a code is neither a success nor a definite failure.
#define CHECK_IN_DOUBT(code) \
    do { \
        const derrno_verdict doubt = derrno_classify(code); \
        CHECK(derrno_effect(doubt) == DERRNO_EFFECT_MAYBE_APPLIED); \
    } while (0)

#endif
