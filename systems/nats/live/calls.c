// Tests derrno_jetstream_publish(). Arguments: the server's port and the directory of the cases.
#include <derrno/client/nats.h>

#include "../../../tests/programs/c/cases.h"
#include "../../../tests/programs/c/check.h"
#include "process.h"

static struct derrno_jetstream js;
static uint32_t retries;

static void count_retry(uint32_t attempts, struct derrno_status last, void *arg) {
    CHECK(attempts == ++retries && !derrno_succeeded(last) && arg == &js);
}

static void add_stream(const char *name, int64_t window_ms, bool acknowledges) {
    jsStreamConfig config = {.Name = name, .Storage = js_MemoryStorage, .NoAck = !acknowledges};
    config.Duplicates = window_ms * 1000000;
    CHECK(js_AddStream(NULL, js.context, &config, NULL, NULL) == NATS_OK);
}

static uint64_t stored(const char *stream) {
    jsStreamInfo *info = NULL;
    if (js_GetStreamInfo(&info, js.context, stream, NULL, NULL) != NATS_OK) abort();
    const uint64_t count = info->State.Msgs;
    jsStreamInfo_Destroy(info);
    return count;
}

// Returns the number of messages that the client has sent since the previous call.
static uint64_t sent(void) {
    static uint64_t before;
    uint64_t now = 0;
    natsStatistics *statistics = NULL;
    natsStatistics_Create(&statistics);
    natsConnection_GetStats(js.connection, statistics);
    natsStatistics_GetCounts(statistics, NULL, NULL, &now, NULL, NULL);
    natsStatistics_Destroy(statistics);
    const uint64_t count = now - before;
    before = now;
    return count;
}

static void bad_input(void) {
    if (!is(cell[0], "publish")) {
        // The ZooKeeper test has the other calls, and C has no call for the key-value store.
        if (!strstr(" create create_once create_sequential_once claim set_locked ", cell[0]))
            unknown_case();
        return;
    }
    if (!is(cell[1], "id") && !is(cell[1], "subject") && !is(cell[2], "<wrong_type>"))
        unknown_case();
    const char *id = is(cell[1], "id") ? cell[2] : "id";
    const char *subject = is(cell[1], "subject") ? cell[2] : "long";
    const char *data = is(cell[1], "data") ? NULL : "x"; // in C, text is bytes, but NULL is not
    struct derrno_result result = derrno_jetstream_publish(&js, subject, data, 1, id, 0, NULL);
    CHECK_CASE(result.outcome == DERRNO_FAILED && result.attempts == 0);
    result = derrno_jetstream_publish(&js, subject, data, 1, id, nats_Now(), NULL);
    CHECK_CASE(result.outcome == DERRNO_IN_DOUBT && sent() == 0);
}

static struct derrno_result resume(const char *subject, int64_t age_ms) {
    return derrno_jetstream_publish(&js, subject, "x", 1, "id", nats_Now() - age_ms, NULL);
}

static bool has_expired(struct derrno_result result) {
    return result.outcome == DERRNO_IN_DOUBT && result.stop_reason == DERRNO_STOP_DEDUP_WINDOW;
}

static void the_window_is_read_only_when_needed(void) {
    jsPubAck *ack = NULL;
    CHECK(derrno_jetstream_publish(&js, "long", "x", 1, "id", 0, &ack).outcome == DERRNO_DONE);
    CHECK(ack->Sequence == 1 && sent() == 1);
    jsPubAck_Destroy(ack);
    CHECK(resume("long", 200000).outcome == DERRNO_DONE && stored("long") == 1);
    CHECK(has_expired(resume("long", 300000)) && has_expired(resume("long", -60000)));
    CHECK(has_expired(resume("short", 10000)) && stored("short") == 0);
    const struct derrno_result unknown = resume("no_stream", 1);
    CHECK(unknown.outcome == DERRNO_IN_DOUBT && unknown.attempts == 0);

    js.dedup_window_ms = 100000;
    sent();
    CHECK(has_expired(resume("long", 50000)) && sent() == 0);
    CHECK(resume("long", 1).outcome == DERRNO_DONE && sent() == 1);
    js.dedup_window_ms = 0;
}

static void an_unanswered_publish_is_resent_within_the_window(void) {
    struct derrno_jetstream impatient = js;
    jsPubAck *ack = NULL;
    natsConnection_JetStream(&impatient.context, js.connection, &(jsOptions){.Wait = 200});
    const struct derrno_result result =
        derrno_jetstream_publish(&impatient, "silent", NULL, 0, "id", 0, &ack);
    CHECK(has_expired(result) && DERRNO_IS(result.status, NATS, TIMEOUT) && ack == NULL);
    CHECK(result.attempts == retries + 1 && stored("silent") == 1);
    jsCtx_Destroy(impatient.context);
}

int main(int count, char **arguments) {
    char url[100];
    if (count != 3) return 2;
    snprintf(url, sizeof url, "nats://store:store@127.0.0.1:%s", arguments[1]);
    UNTIL("the server answers", natsConnection_ConnectTo(&js.connection, url) == NATS_OK);
    natsConnection_JetStream(&js.context, js.connection, &(jsOptions){.Wait = 60000});
    js.on_retry = count_retry, js.arg = &js;
    add_stream("long", 600000, true);
    add_stream("short", 20000, true);
    add_stream("silent", 2000, false);
    sent();
    for (FILE *file = open_cases(arguments[2], "bad-input.csv"); next_case(file);) bad_input();
    the_window_is_read_only_when_needed();
    an_unanswered_publish_is_resent_within_the_window();
    jsCtx_Destroy(js.context);
    natsConnection_Destroy(js.connection);
    return failures != 0;
}
