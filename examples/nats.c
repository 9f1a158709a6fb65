// A NATS JetStream publisher that stores each message with an ID exactly once.
//
// Each input line contains a subject, a payload and optionally a message ID. A publish that is in
// doubt is retried only if it has an ID, because the stream then drops a second copy that arrives
// within its `duplicate_window`. Without an ID, the publish stays in doubt: even if a read finds
// nothing, the message may still be on its way. docs/systems/nats.md lists the limits, including
// the oldest server whose "duplicate" acknowledgment can be trusted.
//
// In a cluster, one server can reject a message that another one stores, so most rejections are in
// doubt. Pass --single-server if only one server and one stream can receive the message.
//
//     cc nats.c $(pkg-config --cflags --libs derrno) -lnats
//     echo "orders.new message id" | ./a.out nats://127.0.0.1:4222 --single-server
#include <derrno/client/nats.h>
#include <derrno/retry.h>
#include <stdio.h>
#include <string.h>

enum { TIMEOUT_MS = 30000 };
enum { DUPLICATE_WINDOW_MS = 120000 }; // must match the stream; this is the server's default

// Only the first connection needs a retry loop. After that, nats.c reconnects automatically.
static natsConnection *connect_to(const char *url) {
    natsConnection *nc = NULL;
    struct derrno_retry retry;
    DERRNO_RETRY(&retry, .timeout_ms = TIMEOUT_MS,
                 .operation = DERRNO_OP_READ | DERRNO_OP_NEW_SESSION) {
        derrno_retry_report(&retry, derrno_from_nats_connect(natsConnection_ConnectTo(&nc, url)));
    }
    if (derrno_retry_outcome(&retry) != DERRNO_DONE) {
        printf("%s: %s\n", url, derrno_message(derrno_retry_status(&retry)));
    }
    return nc;
}

// Pass DERRNO_FACT_RESENT if an earlier call with this ID ended in doubt.
static enum derrno_outcome publish(natsConnection *nc, jsCtx *js, const char *subject,
                                   const char *text, const char *id, uint32_t facts) {
    jsPubOptions options = {.MsgId = id};
    const bool has_id = id != NULL && id[strspn(id, " \t\r\n")] != '\0'; // a blank ID is no key
    struct derrno_retry retry;
    DERRNO_RETRY(&retry, .timeout_ms = TIMEOUT_MS, .facts = facts,
                 .operation = has_id ? DERRNO_OP_UNIQUE : DERRNO_OP_SINGLE_WRITE,
                 .dedup_window_ms = has_id ? DUPLICATE_WINDOW_MS : 0) {
        // nats.c would buffer the message, and could deliver it after the duplicate window.
        if (natsConnection_IsReconnecting(nc)) {
            derrno_retry_report_unsent(&retry,
                                       derrno_from_nats(NATS_CONNECTION_DISCONNECTED, NULL));
            continue;
        }
        jsPubAck *ack = NULL;
        jsErrCode js_error = 0;
        natsStatus status =
            js_Publish(&ack, js, subject, text, (int)strlen(text), &options, &js_error);
        struct derrno_status code = derrno_from_nats_publish(status, ack, &js_error);
        jsPubAck_Destroy(ack);
        derrno_retry_report(&retry, code);
        if (!derrno_succeeded(code)) {
            printf("attempt failed: %s\n", derrno_name(code));
        }
    }
    char outcome[200];
    derrno_retry_format(outcome, sizeof outcome, &retry);
    printf("%s: %s\n", subject, outcome);
    return derrno_retry_outcome(&retry);
}

int main(int argc, char **argv) {
    char line[1000], subject[200], text[600], id[200];
    uint32_t facts = 0;
    setvbuf(stdout, NULL, _IOLBF, 0);
    if (argc == 3 && strcmp(argv[2], "--single-server") == 0) {
        facts = DERRNO_FACT_UNREPLICATED;
    } else if (argc != 2) {
        return 2;
    }
    natsConnection *nc = connect_to(argv[1]);
    jsCtx *js = NULL;
    if (natsConnection_JetStream(&js, nc, &(jsOptions){.Wait = 1000}) != NATS_OK) {
        return 1;
    }
    while (fgets(line, sizeof line, stdin) != NULL) {
        int words = sscanf(line, "%199s %599s %199s", subject, text, id);
        if (words >= 2) {
            publish(nc, js, subject, text, words > 2 ? id : NULL, facts);
        }
    }
    jsCtx_Destroy(js);
    natsConnection_Destroy(nc);
    nats_Close();
    return 0;
}
