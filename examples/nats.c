// A publisher on NATS JetStream: each message is stored once, whatever happens to the server.
//
// Reads lines of a subject, a text and perhaps an id. Under an id a publish in doubt is repeated too, since the stream
// drops the second; without one only what surely was not stored.
//
//     cc nats.c $(pkg-config --cflags --libs derrno) -lnats
//     echo "orders.new message id" | ./a.out nats://127.0.0.1:4222
#include <derrno/client/nats.h>
#include <derrno_retry.h>
#include <stdio.h>

static struct derrno_server server; // what all requests know of it

static void say(const char *what, const struct derrno_try *t) {
    char text[200];
    derrno_print(text, sizeof text, t);
    printf("%s: %s\n", what, text);
}

// nats.c keeps the connection, and makes it again when it breaks.
static natsConnection *connect_to(const char *url) {
    natsConnection *nc = NULL;
    struct derrno_try t = derrno_try(30000, DERRNO_IDEMPOTENT);
    t.server = &server;
    while (derrno_next(&t)) {
        derrno_got(&t, derrno_from_nats(natsConnection_ConnectTo(&nc, url), NULL));
    }
    if (t.outcome != DERRNO_DONE) {
        printf("%s: %s\n", url, derrno_message(t.code));
    }
    return nc;
}

static void publish(jsCtx *js, const char *subject, const char *text, const char *id) {
    jsPubOptions options = {.MaxWait = 1000, .MsgId = id};
    jsErrCode why = 0;
    struct derrno_try t = derrno_try(30000, id == NULL ? 0 : DERRNO_DEDUP);
    t.server = &server;
    while (derrno_next(&t)) {
        derrno_got(&t, derrno_from_nats(js_Publish(NULL, js, subject, text, (int)strlen(text), &options, &why), &why));
        if (t.outcome >= DERRNO_WAIT) { // it goes on
            say(subject, &t);
        }
    }
    say(subject, &t);
}

int main(int argc, char **argv) {
    char line[1000], subject[200], text[600], id[200];
    setvbuf(stdout, NULL, _IOLBF, 0);
    natsConnection *nc = argc == 2 ? connect_to(argv[1]) : NULL;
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
