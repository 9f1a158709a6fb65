// Tests derrno/nats.h against nats-server. Argument: the server's port.
#include <derrno/client/nats.h>
#include <stdlib.h>

#include "process.h"
#include "show.h"

static natsConnection *nc;
static jsCtx *js;
static volatile int stored_late;

static void must(natsStatus status) {
    if (status != NATS_OK) {
        fprintf(stderr, "%s: %s\n", natsStatus_GetText(status), nats_GetLastError(NULL));
        exit(1);
    }
}

static struct derrno_status publish(const char *what, const char *subject, jsPubOptions *options) {
    jsErrCode why = 0;
    jsPubAck *ack = NULL;
    const natsStatus status = js_Publish(&ack, js, subject, "", 0, options, &why);
    const struct derrno_status code = derrno_from_nats_publish(status, &ack, &why);
    jsPubAck_Destroy(ack);
    advise(what, code);
    return code;
}

static void not_stored(jsCtx *context, jsPubAckErr *error, void *closure) {
    (void)context, (void)closure;
    advise("an asynchronous publish to a full stream", derrno_from_nats_async(error));
    stored_late = 1;
}

static void reply(natsConnection *connection, natsSubscription *subscription, natsMsg *request,
                  void *text) {
    (void)subscription;
    must(natsConnection_PublishString(connection, natsMsg_GetReply(request), text));
    natsMsg_Destroy(request);
}

static void stream(const char *name, const char *subject, int64_t messages) {
    jsStreamConfig config;
    must(jsStreamConfig_Init(&config));
    config.Name = name;
    config.Subjects = &subject;
    config.SubjectsLen = 1;
    config.Storage = js_MemoryStorage;
    config.MaxMsgs = messages;
    config.Discard = js_DiscardNew;
    must(js_AddStream(NULL, js, &config, NULL, NULL));
}

int main(int count, char **arguments) {
    char address[100];
    natsMsg *message = NULL;
    jsOptions options;
    snprintf(address, sizeof address, "nats://store:store@127.0.0.1:%s",
             count > 1 ? arguments[1] : "");
    advise_in("connection refused",
              derrno_from_nats_connect(natsConnection_ConnectTo(&nc, "nats://127.0.0.1:1")),
              DERRNO_OP_NEW_SESSION);
    advise("a timeout while connecting", derrno_from_nats_connect(NATS_TIMEOUT));
    natsStatus status;
    UNTIL("the server answers", (status = natsConnection_ConnectTo(&nc, address)) != NATS_TIMEOUT);
    advise("a connection", derrno_from_nats_connect(status));
    must(jsOptions_Init(&options));
    options.Wait = 60000;
    options.PublishAsync.ErrHandler = not_stored;
    must(natsConnection_JetStream(&js, nc, &options));
    stream("FULL", "full", 1);
    stream("GUARDED", "guarded", -1);

    publish("the only message of a stream", "full", NULL);
    publish("a publish to a full stream", "full", NULL);
    printf("nats.c error text prefix: %.4s\n", nats_GetLastError(NULL));
    must(js_PublishAsync(js, "full", "", 0, NULL));
    UNTIL("the error handler is called", stored_late);

    publish("a first message", "guarded", &(jsPubOptions){.ExpectStream = "GUARDED"});
    const struct derrno_status conflict =
        publish("unexpected last sequence", "guarded", &(jsPubOptions){.ExpectLastSeq = 9});
    advise("the same on a single server", derrno_with_facts(conflict, DERRNO_FACT_UNREPLICATED));
    // This call sets no error text, so the text from the previous call is still present.
    publish("a publish to no stream", "nowhere", NULL);
    advise("no responders",
           derrno_from_nats(natsConnection_RequestString(&message, nc, "nobody", "", 60000), NULL));
    natsSubscription *responder;
    must(natsConnection_Subscribe(&responder, nc, "odd", reply, (char[]){"{\"error\":1}"}));
    publish("a response with a field of the wrong type", "odd", NULL);
    publish("an invalid argument", "odd", &(jsPubOptions){.MaxWait = -1});
    natsSubscription_Destroy(responder);
    must(natsConnection_Subscribe(&responder, nc, "plain", reply, (char[]){"{\"ok\":true}"}));
    publish("a response from a plain subscriber", "plain", NULL);
    natsSubscription_Destroy(responder);
    jsCtx_Destroy(js);
    natsConnection_Destroy(nc);
    nats_Close();
    return 0;
}
