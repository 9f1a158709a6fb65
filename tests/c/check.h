// Assertions for the C tests. A failed one is printed and counted, and the test continues.
#ifndef CHECK_H
#define CHECK_H

#include <stdio.h>
#include <string.h>

static int checks, failures;

#define CHECK(holds)                                                        \
    do {                                                                    \
        checks++;                                                           \
        if (!(holds)) {                                                     \
            failures++;                                                     \
            fprintf(stderr, "%s:%d: not true: %s\n", __FILE__, __LINE__, #holds); \
        }                                                                   \
    } while (0)

#define CHECK_STR(text, expected)                                           \
    do {                                                                    \
        const char *said = (text);                                          \
        checks++;                                                           \
        if (said == NULL || strcmp(said, expected) != 0) {                  \
            failures++;                                                     \
            fprintf(stderr, "%s:%d: %s is \"%s\", not \"%s\"\n", __FILE__, __LINE__, #text, said ? said : "NULL", expected); \
        }                                                                   \
    } while (0)

// Compares a code with the text that derrno_format() must give.
#define CHECK_CODE(code, expected)                                          \
    do {                                                                    \
        char formatted[128];                                                \
        derrno_format(formatted, sizeof formatted, code);                   \
        CHECK_STR(formatted, expected);                                     \
    } while (0)

// A code that is neither a success nor a certain failure.
#define CHECK_IN_DOUBT(code)                                                \
    do {                                                                    \
        const derrno_verdict doubt = derrno_classify(code);                 \
        CHECK(derrno_effect(doubt) == DERRNO_EFFECT_MAYBE_APPLIED);         \
    } while (0)

#endif
