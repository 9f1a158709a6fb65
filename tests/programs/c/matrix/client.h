// The main program of a fault matrix client; see tests/suites/matrix/README.md.
#include <derrno/retry.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static char addresses[100], name[100]; // the arguments of `open`
static int timeout_ms; // for one request

// The options of `write`.
static int loop_timeout_ms;
static bool resumed;
static long long key_age_ms;

static bool open_client(void);
static void close_client(void); // may be called repeatedly
static enum derrno_outcome perform(const char *write, const char *key);

static bool is(const char *word, const char *expected) { return strcmp(word, expected) == 0; }

static inline enum derrno_outcome logged(struct derrno_result result) {
    char text[400];
    derrno_result_format(text, sizeof text, result);
    fprintf(stderr, "%s\n", text);
    return result.outcome;
}

int main(void) {
    // The examples print their progress, which must not be taken for an answer.
    FILE *answers = fdopen(dup(STDOUT_FILENO), "w");
    dup2(STDERR_FILENO, STDOUT_FILENO);
    setvbuf(stdout, NULL, _IOLBF, 0);
    char line[300], write[30], key[30];
    while (fgets(line, sizeof line, stdin) != NULL) {
        const char *answer = "ok";
        loop_timeout_ms = 30000;
        if (sscanf(line, "open %99s %99s %d", addresses, name, &timeout_ms) == 3) {
            close_client();
            if (!open_client()) answer = "error";
        } else if (sscanf(line, "write %29s %29s", write, key) == 2) {
            resumed = sscanf(line, "write %*s %*s resumed %lld", &key_age_ms) == 1;
            sscanf(line, "write %*s %*s timeout %d", &loop_timeout_ms);
            const enum derrno_outcome end = perform(write, key);
            answer = end == DERRNO_DONE ? "done" : end == DERRNO_FAILED ? "failed" : "doubt";
        } else if (is(line, "lock\n")) {
            if (perform("lock", "") != DERRNO_DONE) answer = "error";
        } else if (is(line, "close\n")) {
            close_client();
        } else {
            fprintf(stderr, "unknown command: %s", line);
            return 2;
        }
        fprintf(answers, "%s\n", answer);
        fflush(answers);
    }
    return 0;
}
