// Reads the files in tests/data/cases.
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static char case_line[200], case_cells[200];
static char *cell[12]; // the cells of the current row

static inline bool is(const char *word, const char *expected) {
    return strcmp(word, expected) == 0;
}

// Opens a file and skips its heading.
static inline FILE *open_cases(const char *directory, const char *name) {
    char path[1000];
    snprintf(path, sizeof path, "%s/%s", directory, name);
    FILE *file = fopen(path, "r");
    if (file == NULL || fgets(case_line, sizeof case_line, file) == NULL) abort();
    return file;
}

// Reads and percent-decodes a row. At the end, closes the file and returns false.
static inline bool next_case(FILE *file) {
    if (fgets(case_line, sizeof case_line, file) == NULL) return fclose(file), false;
    char *to = case_cells, **next = cell;
    *next++ = to;
    for (const char *from = case_line; *from != '\n'; from++, to++) {
        unsigned byte = (unsigned char)*from;
        if (*from == ',') byte = 0, *next++ = to + 1;
        if (*from == '%' && sscanf(from + 1, "%2x", &byte) == 1) from += 2;
        *to = (char)byte;
    }
    *to = '\0';
    return true;
}

// Like CHECK(), but also prints the current row.
#define CHECK_CASE(condition) \
    do { \
        const int failures_before = failures; \
        CHECK(condition); \
        if (failures != failures_before) fputs(case_line, stderr); \
    } while (0)

static inline void unknown_case(void) {
    fprintf(stderr, "unknown case: %s", case_line);
    exit(1);
}
