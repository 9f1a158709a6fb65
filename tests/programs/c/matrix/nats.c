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

static enum derrno_outcome perform(const char *write, const char *key, uint32_t facts) {
    char subject[200];
    snprintf(subject, sizeof subject, "%s.%s", name, key);
    return publish(connection, jetstream, subject, key, is(write, "recipe") ? key : NULL, facts);
}
