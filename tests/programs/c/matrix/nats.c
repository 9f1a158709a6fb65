#define main example_main
#include "../../../../examples/nats.c"
#undef main
#include "client.h"

static natsConnection *connection;
static jsCtx *jetstream;

static bool open_client(void) {
    connection = connect_to(addresses);
    return natsConnection_JetStream(&jetstream, connection, &(jsOptions){.Wait = timeout_ms}) ==
           NATS_OK;
}

static void close_client(void) {
    jsCtx_Destroy(jetstream);
    natsConnection_Destroy(connection);
    jetstream = NULL, connection = NULL;
}

static struct derrno_result publish_without_id(const char *subject, const char *text) {
    struct derrno_retry retry;
    DERRNO_RETRY(&retry, .timeout_ms = loop_timeout_ms, .operation = DERRNO_OP_SINGLE_WRITE) {
        if (natsConnection_IsReconnecting(connection)) { // nats.c would buffer the message
            derrno_retry_report_unsent(&retry,
                                       derrno_from_nats(NATS_CONNECTION_DISCONNECTED, NULL));
            continue;
        }
        jsPubAck *ack = NULL;
        jsErrCode error = 0;
        const natsStatus status =
            js_Publish(&ack, jetstream, subject, text, (int)strlen(text), NULL, &error);
        derrno_retry_report(&retry, derrno_from_nats_publish(status, &ack, &error));
        jsPubAck_Destroy(ack);
    }
    return derrno_retry_result(&retry);
}

static enum derrno_outcome perform(const char *write, const char *key) {
    char subject[200];
    snprintf(subject, sizeof subject, "%s.%s", name, key);
    if (is(write, "plain")) return logged(publish_without_id(subject, key));
    static int64_t first_sent_ms;
    const bool is_resumed = resumed || is(write, "resume");
    if (!is(write, "resume")) first_sent_ms = nats_Now() - key_age_ms;
    const struct derrno_jetstream js = {connection, jetstream, loop_timeout_ms,
                                        .on_retry = log_retry};
    natsMsg *message = NULL;
    jsPubAck *ack = NULL;
    natsMsg_Create(&message, subject, NULL, key, (int)strlen(key));
    const struct derrno_result result = derrno_jetstream_publish(
        &js, message, &(jsPubOptions){.MsgId = key}, is_resumed ? first_sent_ms : 0, &ack);
    if (ack) snprintf(detail, sizeof detail, "%" PRIu64, ack->Sequence);
    jsPubAck_Destroy(ack);
    natsMsg_Destroy(message);
    return logged(result);
}
