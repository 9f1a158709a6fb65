// Runs keeps-doubt.csv and settings.csv. Argument: their directory.
#include "clock.h"

#include <derrno/zookeeper.h>

#include "../cases.h"

// Returns the index of `word` in a list of words that each end in a space.
static int position(const char *word, const char *list) {
    for (int i = 0; *list != '\0'; i++, list = strchr(list, ' ') + 1) {
        if (strncmp(list, word, strlen(word)) == 0 && list[strlen(word)] == ' ') return i;
    }
    return unknown_case(), 0;
}

static struct derrno_status error(const char *name) {
    const struct derrno_status expired =
        derrno_from_zookeeper_client(DERRNO_ZOOKEEPER_SESSIONEXPIRED, 0);
    const struct derrno_status errors[] = {
        derrno_from_zookeeper_client(DERRNO_ZOOKEEPER_CONNECTIONLOSS, 0),
        derrno_from_errno(ETIMEDOUT),
        derrno_from_errno(4711),
        REFUSED,
        OK,
        INVALID,
        derrno_with_facts(expired, DERRNO_FACT_NOT_SENT),
    };
    return errors[position(name,
                           "lost_reply timeout unknown refused success rejected expired_session ")];
}

static struct derrno_result run(struct derrno_retry_options options, struct derrno_attempt first,
                                const char *outcome, const char *attempts) {
    struct derrno_retry retry;
    uint32_t sent = 0; // unlike the attempts, this also counts continuations
    DERRNO_RETRY_WITH(&retry, options) {
        if (++sent > 1) first.status = OK;
        derrno_retry_report_attempt(&retry, first);
    }
    const struct derrno_result result = derrno_retry_result(&retry);
    const enum derrno_outcome outcomes[] = {DERRNO_DONE, DERRNO_FAILED, DERRNO_IN_DOUBT};
    CHECK_CASE(result.outcome == outcomes[position(outcome, "done failed in_doubt ")]);
    CHECK_CASE(result.attempts == sent && sent == (uint32_t)atoi(attempts));
    return result;
}

static void keeps_doubt(void) {
    const struct derrno_retry_options options = {.timeout_ms = 30000,
                                                 .operation = DERRNO_OP_SINGLE_WRITE};
    const char *const treatment = cell[1];
    struct derrno_attempt first = {.status = error(cell[0])};
    if (is(treatment, "copy")) {
        char text[100];
        derrno_format(text, sizeof text, first.status);
        CHECK_CASE(derrno_parse(text, &first.status));
    } else if (is(treatment, "advice_backoff")) {
        first.advice = DERRNO_ADVICE_BACKOFF;
    } else if (is(treatment, "advice_continue")) {
        first.advice = DERRNO_ADVICE_CONTINUE;
    } else if (is(treatment, "advice_none")) {
        first.advice = DERRNO_ADVICE_NONE;
    } else if (is(treatment, "not_sent")) {
        first.status = derrno_with_facts(first.status, DERRNO_FACT_NOT_SENT);
    } else if (!is(treatment, "none")) {
        // C cannot express these, because a status has no cause, and the loop has no classifier.
        position(treatment,
                 "wrapper label classifier classifier_of_wrapper joined_before joined_after ");
        return;
    }
    run(options, first, cell[2], cell[3]);
}

static void settings(void) {
    static const int operations[] = {0,
                                     DERRNO_OP_SINGLE_WRITE,
                                     DERRNO_OP_READ,
                                     DERRNO_OP_IDEMPOTENT,
                                     DERRNO_OP_UNIQUE,
                                     DERRNO_OP_SEVERAL_STEPS,
                                     DERRNO_OP_TRANSACTION};
    const struct derrno_retry_options options = {
        .operation = operations[position(
            cell[0], " single_write read idempotent unique several_steps transaction ")],
        .timeout_ms = atoi(cell[1]),
        .dedup_window_ms = is(cell[2], "forever") ? DERRNO_FOREVER : atoi(cell[2]),
        .resumed = is(cell[3], "true"),
        .key_age_ms = atoi(cell[4]),
    };
    const struct derrno_attempt first = {.status = error(cell[5])};
    const int reason = position(cell[7], " not_retryable unlisted not_idempotent deadline pushback "
                                         "session_lost cancelled misuse conflict invalid_options "
                                         "dedup_window budget ");
    CHECK_CASE((int)run(options, first, cell[6], cell[8]).stop_reason == reason);
}

int main(int count, char **arguments) {
    if (count != 2) return 2;
    for (FILE *file = open_cases(arguments[1], "keeps-doubt.csv"); next_case(file);) keeps_doubt();
    for (FILE *file = open_cases(arguments[1], "settings.csv"); next_case(file);) settings();
    return finish();
}
