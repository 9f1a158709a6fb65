// A NATS JetStream publisher that stores each message at most once, whatever happens to the server.
//
// Each input line contains a subject, a payload and optionally a message ID. A publish that is in
// doubt is retried only if it has an ID, because the stream then drops the duplicate.
//
// In a cluster, one server can reject a message that another one stores, so most rejections are in
// doubt. The option --single-server rules this out.
//
//     cc nats.c $(pkg-config --cflags --libs derrno) -lnats
//     echo "orders.new message id" | ./a.out nats://127.0.0.1:4222 --single-server
#include <derrno/client/nats.h>
#include <derrno/retry.h>
#include <stdio.h>
#include <string.h>

static struct derrno_throttle throttle;
static uint32_t facts; // what is true of every request to this server

static struct derrno_retry_options options_for(uint32_t flags) {
    return (struct derrno_retry_options){
        .timeout_ms = 30000, .flags = flags, .throttle = &throttle};
}

// Only the first connection needs a retry loop. After that, nats.c reconnects automatically.
static natsConnection *connect_to(const char *url) {
    natsConnection *nc = NULL;
    struct derrno_retry retry;
    derrno_retry_init(&retry, options_for(0));
    while (derrno_retry_next(&retry)) {
        derrno_retry_report(&retry, derrno_from_nats_connect(natsConnection_ConnectTo(&nc, url)));
    }
    if (derrno_retry_outcome(&retry) != DERRNO_DONE) {
        printf("%s: %s\n", url, derrno_message(derrno_retry_code(&retry)));
    }
    return nc;
}

static void publish(jsCtx *js, const char *subject, const char *text, const char *id) {
    jsPubOptions options = {.MaxWait = 1000, .MsgId = id};
    struct derrno_retry retry;
    derrno_retry_init(&retry, options_for(id ? DERRNO_DEDUP : 0));
    while (derrno_retry_next(&retry)) {
        jsErrCode js_error = 0;
        natsStatus status =
            js_Publish(NULL, js, subject, text, (int)strlen(text), &options, &js_error);
        struct derrno_code code = derrno_with_facts(derrno_from_nats(status, &js_error), facts);
        derrno_retry_report(&retry, code);
        if (status != NATS_OK) {
            printf("attempt failed: %s\n", derrno_name(code));
        }
    }
    char outcome[200];
    derrno_retry_format(outcome, sizeof outcome, &retry);
    printf("%s: %s\n", subject, outcome);
}

int main(int argc, char **argv) {
    char line[1000], subject[200], text[600], id[200];
    setvbuf(stdout, NULL, _IOLBF, 0);
    if (argc == 3 && strcmp(argv[2], "--single-server") == 0) {
        facts = DERRNO_FACT_UNREPLICATED;
    } else if (argc != 2) {
        return 2;
    }
    natsConnection *nc = connect_to(argv[1]);
    jsCtx *js = NULL;
    if (natsConnection_JetStream(&js, nc, NULL) != NATS_OK) {
        return 1;
    }
    while (fgets(line, sizeof line, stdin) != NULL) {
        int words = sscanf(line, "%199s %599s %199s", subject, text, id);
        if (words >= 2) {
            publish(js, subject, text, words > 2 ? id : NULL);
        }
    }
    jsCtx_Destroy(js);
    natsConnection_Destroy(nc);
    nats_Close();
    return 0;
}
