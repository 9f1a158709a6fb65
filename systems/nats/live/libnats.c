// Provokes libnats errors with a real nats-server, and checks whether each failed publish was
// stored.
//
// Arguments: the port, process ID and configuration file of the FULL server in mod.rs.
#include <derrno/nats.h>
#include <arpa/inet.h>
#include <nats/nats.h>
#include <pthread.h>
#include <sys/socket.h>

#include "process.h"
#include "show.h"

enum { TIMES = 3, TIMEOUT_MS = 60000 };

static char address[64];
static int port;
static pid_t server;
static const char *config;
static char password[20] =
    "store"; // the password of the user "store"; other users' passwords are their names
static natsConnection *volatile listened; // the connection whose asynchronous errors are recorded
static volatile natsStatus heard; // the most recent asynchronous error on that connection

static void must(natsStatus status) {
    if (status != NATS_OK) {
        fprintf(stderr, "%s: %s\n", natsStatus_GetText(status), nats_GetLastError(NULL));
        exit(1);
    }
}

static void status(const char *what, natsStatus status) {
    show(what, derrno_from_native(DERRNO_DOMAIN_NATS, status));
}

// Prints the status of a JetStream call and the jsErrCode that accompanies it.
static void jetstream(const char *what, natsStatus s, const jsErrCode *code) {
    char text[100];
    status(what, s);
    snprintf(text, sizeof text, "%s, jsErrCode", what);
    show(text, derrno_from_native(DERRNO_DOMAIN_JETSTREAM, *code));
}

static void on_error(natsConnection *nc, natsSubscription *sub, natsStatus err, void *closure) {
    (void)sub, (void)closure;
    if (nc == listened) {
        heard = err;
    }
}

static void listen_to(natsConnection *nc) {
    listened = nc;
    heard = NATS_OK;
}

static natsStatus next_heard(void) {
    UNTIL("the error callback is called", heard != NATS_OK);
    return heard;
}

static natsOptions *options(const char *user) {
    natsOptions *opts;
    must(natsOptions_Create(&opts));
    must(natsOptions_SetURL(opts, address));
    must(natsOptions_SetUserInfo(opts, user, strcmp(user, "store") == 0 ? password : user));
    must(natsOptions_SetErrorHandler(opts, on_error, NULL));
    return opts;
}

static natsConnection *connect_with(natsOptions *opts) {
    natsConnection *nc;
    UNTIL("the server accepts a connection",
          natsConnection_Connect(&nc, opts) == NATS_OK); // each attempt times out after two seconds
    natsOptions_Destroy(opts);
    return nc;
}

static jsCtx *jetstream_of(natsConnection *nc) {
    jsCtx *js;
    jsOptions options;
    must(jsOptions_Init(&options));
    options.Wait = TIMEOUT_MS;
    must(natsConnection_JetStream(&js, nc, &options));
    return js;
}

static void drop(natsConnection *nc, jsCtx *js) {
    jsCtx_Destroy(js);
    natsConnection_Destroy(nc);
}

// --- Connecting ------------------------------------------------------------------------------

static void ready(natsConnection *nc, void *closure) { (void)nc, (void)closure; }

static void connecting(void) {
    natsConnection *nc = NULL;
    natsOptions *opts = options("store");
    must(natsOptions_SetTimeout(opts, TIMEOUT_MS));
    status("connection refused", natsConnection_ConnectTo(&nc, "nats://127.0.0.1:1"));
    must(natsOptions_SetUserInfo(opts, "store", "wrong"));
    status("bad password", natsConnection_Connect(&nc, opts));
    must(natsOptions_SetSecure(opts, true));
    must(natsOptions_SetUserInfo(opts, "store", password));
    status("TLS to a plaintext server", natsConnection_Connect(&nc, opts));
    status("certificates that cannot be read",
           natsOptions_LoadCATrustedCertificates(opts, "/nonexistent"));
    natsOptions_Destroy(opts);
    opts = options("store");
    must(natsOptions_SetURL(opts, "nats://127.0.0.1:1"));
    must(natsOptions_SetRetryOnFailedConnect(opts, true, ready, NULL));
    status("connect in the background", natsConnection_Connect(&nc, opts));
    natsConnection_Destroy(nc);
    natsOptions_Destroy(opts);
}

// --- Calls -----------------------------------------------------------------------------------

static void ignore(natsConnection *nc, natsSubscription *sub, natsMsg *msg, void *closure) {
    (void)nc, (void)sub, (void)closure;
    natsMsg_Destroy(msg);
}

static volatile int released;

static void slow(natsConnection *nc, natsSubscription *sub, natsMsg *msg, void *closure) {
    UNTIL("the handler is released", released);
    ignore(nc, sub, msg, closure);
}

static void calls(void) {
    static char large[9000];
    natsConnection *nc = connect_with(options("store")), *narrow = connect_with(options("narrow"));
    natsSubscription *sub, *handled;
    natsMsg *msg;
    status("payload over the limit", natsConnection_Publish(nc, "a", large, sizeof large));
    status("empty subject", natsConnection_Publish(nc, "", NULL, 0));
    status("no handler", natsConnection_Subscribe(&sub, nc, "a", NULL, NULL));
    status("no responders", natsConnection_RequestString(&msg, nc, "nobody.home", "", TIMEOUT_MS));
    must(natsConnection_SubscribeSync(&sub, nc, "quiet"));
    status("service that stays silent", natsConnection_RequestString(&msg, nc, "quiet", "", 100));
    must(natsSubscription_SetPendingLimits(sub, 1, -1));
    listen_to(nc);
    for (int i = 0; i < 3; i++) {
        must(natsConnection_PublishString(nc, "quiet", ""));
    }
    status("slow consumer", next_heard());
    natsSubscription_Destroy(sub);
    must(natsConnection_SubscribeSync(&sub, nc, "quiet"));
    must(natsSubscription_AutoUnsubscribe(sub, 1));
    must(natsConnection_PublishString(nc, "quiet", ""));
    must(natsSubscription_NextMsg(&msg, sub, TIMEOUT_MS));
    natsMsg_Destroy(msg);
    status("more than the messages asked for", natsSubscription_NextMsg(&msg, sub, TIMEOUT_MS));
    natsSubscription_Destroy(sub);
    must(natsConnection_SubscribeSync(&sub, nc, "quiet"));
    must(natsSubscription_Unsubscribe(sub));
    status("closed subscription", natsSubscription_NextMsg(&msg, sub, TIMEOUT_MS));
    natsSubscription_Destroy(sub);
    must(natsConnection_Subscribe(&handled, nc, "quiet", ignore, NULL));
    status("next message of a subscription with a handler",
           natsSubscription_NextMsg(&msg, handled, TIMEOUT_MS));
    natsSubscription_Destroy(handled);

    listen_to(narrow);
    must(natsConnection_PublishString(narrow, "nope", ""));
    status("denied publish", next_heard());
    natsConnection_Destroy(narrow);
    must(natsConnection_Subscribe(&handled, nc, "slow", slow, NULL));
    must(natsConnection_PublishString(nc, "slow", ""));
    must(natsConnection_FlushTimeout(nc, TIMEOUT_MS));
    must(natsConnection_Drain(nc));
    status("subscription on a draining connection", natsConnection_SubscribeSync(&sub, nc, "a"));
    released = 1;
    natsSubscription_Destroy(handled);
    natsConnection_Close(nc);
    status("publish on a closed connection", natsConnection_PublishString(nc, "a", ""));
    natsConnection_Destroy(nc);
}

// --- JetStream -------------------------------------------------------------------------------

static void stream(jsCtx *js, const char *name, const char *subject, jsErrCode *code) {
    jsStreamConfig config;
    jsStreamConfig_Init(&config);
    config.Name = name;
    config.Subjects = &subject;
    config.SubjectsLen = 1;
    config.Storage = js_MemoryStorage;
    config.MaxMsgSize = 1000;
    natsStatus s = js_AddStream(NULL, js, &config, NULL, code);
    if (code == NULL) {
        must(s);
    }
}

static void api(void) {
    natsConnection *nc = connect_with(options("store")), *plain = connect_with(options("plain"));
    jsCtx *js = jetstream_of(nc), *none = jetstream_of(plain);
    jsErrCode code = 0;
    jsStreamInfo *info;
    jsConsumerInfo *consumer;
    jsAccountInfo *account;
    natsMsg *msg;
    kvStore *kv;
    stream(js, "S", "s.*", NULL);
    jetstream("missing stream", js_GetStreamInfo(&info, js, "NONE", NULL, &code), &code);
    jetstream("missing consumer", js_GetConsumerInfo(&consumer, js, "S", "none", NULL, &code),
              &code);
    jetstream("missing message", js_GetMsg(&msg, js, "S", 9, NULL, &code), &code);
    jetstream("unexpected last sequence",
              js_Publish(NULL, js, "s.a", "", 0, &(jsPubOptions){.ExpectLastSeq = 9}, &code),
              &code);
    jetstream("unexpected stream",
              js_Publish(NULL, js, "s.a", "", 0, &(jsPubOptions){.ExpectStream = "T"}, &code),
              &code);
    jetstream("no JetStream for the account", js_GetAccountInfo(&account, none, NULL, &code),
              &code);
    // libnats sets 10076 whenever there are no responders, whether or not JetStream is enabled.
    jetstream("publish to no stream", js_Publish(NULL, js, "nowhere", "", 0, NULL, &code), &code);
    status("missing bucket", js_KeyValue(&kv, js, "none"));
    status("malformed bucket name", js_KeyValue(&kv, js, "a.b"));
    drop(nc, js);
    drop(plain, none);
}

// --- Effects ---------------------------------------------------------------------------------

// The kernel buffers data sent to a frozen server, and the server reads the data when it resumes.
// Connections that expect a reply are destroyed before the server resumes, because libnats 3.4.1
// can crash if the reply arrives during destruction.
struct attempt {
    jsCtx *js;
    char subject[20];
    natsStatus status;
};

static void *publish(void *closure) {
    struct attempt *attempt = closure;
    attempt->status = js_Publish(NULL, attempt->js, attempt->subject, "", 0,
                                 &(jsPubOptions){.MaxWait = TIMEOUT_MS}, NULL);
    return NULL;
}

// Shuts down a connection's socket. The server can still read what was already sent.
static void sever(natsConnection *nc) {
    char *ip;
    int local;
    must(natsConnection_GetLocalIPAndPort(nc, &ip, &local));
    free(ip);
    for (int fd = 3; fd < 1024; fd++) {
        struct sockaddr_in end = {0};
        socklen_t length = sizeof end;
        if (getsockname(fd, (struct sockaddr *)&end, &length) == 0 &&
            ntohs(end.sin_port) == local) {
            shutdown(fd, SHUT_RDWR);
            return;
        }
    }
    fprintf(stderr, "the connection has no socket\n");
    exit(1);
}

// Publishes to a frozen server, and calls `meanwhile` while the publish is blocked.
static natsStatus frozen(struct attempt *attempt, natsOptions *opts,
                         void (*meanwhile)(natsConnection *)) {
    natsConnection *nc = connect_with(opts);
    pthread_t thread;
    attempt->js = jetstream_of(nc);
    freeze(server);
    long before = unread(port);
    pthread_create(&thread, NULL, publish, attempt);
    UNTIL("the publish is sent", unread(port) > before + 20);
    meanwhile(nc);
    pthread_join(thread, NULL);
    drop(nc, attempt->js);
    thaw(server);
    return attempt->status;
}

static natsStatus closed_meanwhile(struct attempt *attempt) {
    return frozen(attempt, options("store"), natsConnection_Close);
}

static natsStatus disconnected(struct attempt *attempt) {
    natsOptions *opts = options("store");
    must(natsOptions_SetFailRequestsOnDisconnect(opts, true));
    return frozen(attempt, opts, sever);
}

static natsStatus no_answer(struct attempt *attempt) {
    natsConnection *nc = connect_with(options("store"));
    jsCtx *js = jetstream_of(nc);
    freeze(server);
    natsStatus s =
        js_Publish(NULL, js, attempt->subject, "", 0, &(jsPubOptions){.MaxWait = 200}, NULL);
    drop(nc, js);
    thaw(server);
    return s;
}

// Freezes the server so that pings go unanswered, and returns the connection's error. Returns
// NATS_OK if the connection closed before the publish was sent.
static natsStatus stale_once(struct attempt *attempt) {
    natsOptions *opts = options("store");
    const char *text;
    must(natsOptions_SetPingInterval(opts, 300));
    must(natsOptions_SetMaxPingsOut(opts, 1));
    must(natsOptions_SetAllowReconnect(opts, false));
    natsConnection *nc = connect_with(opts);
    freeze(server);
    natsStatus sent = natsConnection_PublishString(nc, attempt->subject, "");
    UNTIL("the connection is closed", natsConnection_IsClosed(nc));
    thaw(server);
    natsStatus s = natsConnection_GetLastError(nc, &text);
    natsConnection_Destroy(nc);
    return sent == NATS_OK ? s : NATS_OK;
}

static natsStatus stale(struct attempt *attempt) {
    natsStatus s;
    UNTIL("a connection lives until the server is frozen", (s = stale_once(attempt)) != NATS_OK);
    return s;
}

// Overflows the reconnect buffer, then lets the client reconnect.
static natsStatus buffer_full(struct attempt *attempt) {
    static char body[500];
    natsOptions *opts = options("store");
    must(natsOptions_SetReconnectWait(opts, 100));
    must(natsOptions_SetReconnectBufSize(opts, 100));
    natsConnection *nc = connect_with(opts);
    freeze(server);
    sever(nc);
    UNTIL("the connection is dropped", natsConnection_IsReconnecting(nc));
    must(natsConnection_Publish(nc, "filler", body,
                                sizeof body)); // the last message that libnats accepts
    natsStatus s = natsConnection_Publish(nc, attempt->subject, body, sizeof body);
    thaw(server);
    UNTIL("the client reconnects", natsConnection_FlushTimeout(nc, TIMEOUT_MS) == NATS_OK);
    natsConnection_Destroy(nc);
    return s;
}

// Publishes a message, then changes the user's password while the connection is open.
static natsStatus password_revoked(struct attempt *attempt) {
    char command[300];
    natsConnection *nc = connect_with(options("store"));
    listen_to(nc);
    must(natsConnection_PublishString(nc, attempt->subject, ""));
    must(natsConnection_FlushTimeout(nc, TIMEOUT_MS));
    snprintf(password, sizeof password, "store%s", attempt->subject + 2);
    snprintf(command, sizeof command, "sed -i 's/password: store[0-9]*/password: %s/' '%s'",
             password, config);
    if (system(command) != 0 || kill(server, SIGHUP) != 0) {
        exit(1);
    }
    natsStatus s = next_heard();
    natsConnection_Destroy(nc);
    return s;
}

static natsStatus too_large(struct attempt *attempt) {
    static char body[9000];
    natsConnection *nc = connect_with(options("store"));
    natsStatus s = natsConnection_Publish(nc, attempt->subject, body, sizeof body);
    must(natsConnection_FlushTimeout(nc, TIMEOUT_MS));
    natsConnection_Destroy(nc);
    return s;
}

static natsStatus denied(struct attempt *attempt) {
    natsConnection *nc = connect_with(options("narrow"));
    listen_to(nc);
    must(natsConnection_PublishString(nc, attempt->subject, ""));
    natsStatus s = next_heard();
    natsConnection_Destroy(nc);
    return s;
}

// Provokes an error and returns its status. Sets `applied` if the message was stored.
static natsStatus provoked(jsCtx *reader, natsStatus (*provoke)(struct attempt *), int *applied) {
    static int number;
    struct attempt attempt;
    natsMsg *msg = NULL;
    snprintf(attempt.subject, sizeof attempt.subject, "e.%d", number++);
    natsStatus s = provoke(&attempt);
    // An applied message may take a moment to appear.
    int attempts = derrno_effect(derrno_classify(derrno_from_native(DERRNO_DOMAIN_NATS, (int)s))) ==
                           DERRNO_EFFECT_NOT_APPLIED
                       ? 5
                       : 100;
    while (attempts-- > 0 &&
           js_GetLastMsg(&msg, reader, "E", attempt.subject, NULL, NULL) != NATS_OK) {
        nats_Sleep(20);
    }
    *applied = msg != NULL;
    natsMsg_Destroy(msg);
    return s;
}

// Provokes an error at least TIMES times. A maybe_applied error is provoked repeatedly until the
// message is stored.
static void effect(jsCtx *reader, natsStatus (*provoke)(struct attempt *)) {
    int applied = 0, times = 0, seen;
    natsStatus first = provoked(reader, provoke, &applied), s = first;
    derrno_verdict v = derrno_classify(derrno_from_native(DERRNO_DOMAIN_NATS, (int)first));
    int maybe = derrno_effect(v) == DERRNO_EFFECT_MAYBE_APPLIED;
    UNTIL("the error recurs, and is applied at least once if it is maybe_applied",
          (s = provoked(reader, provoke, &seen), applied += seen, times++,
           s != first || (times + 1 >= TIMES && (applied || !maybe))));
    if (s != first) {
        fprintf(stderr, "got %s, but earlier got %s\n", natsStatus_GetText(s),
                natsStatus_GetText(first));
        exit(1);
    }
    effect_seen(derrno_from_native(DERRNO_DOMAIN_NATS, (int)first), applied);
}

static void effects(void) {
    natsConnection *nc = connect_with(options("reader"));
    jsCtx *reader = jetstream_of(nc);
    stream(reader, "E", "e.*", NULL);
    effect(reader, no_answer);
    effect(reader, disconnected);
    effect(reader, closed_meanwhile);
    effect(reader, stale);
    effect(reader, buffer_full);
    effect(reader, password_revoked);
    effect(reader, too_large);
    effect(reader, denied);
    drop(nc, reader);
}

int main(int argc, char **argv) {
    if (argc != 4) {
        return 2;
    }
    signal(SIGPIPE, SIG_IGN);
    setvbuf(stdout, NULL, _IOLBF, 0);
    snprintf(address, sizeof address, "nats://127.0.0.1:%s", argv[1]);
    port = atoi(argv[1]);
    server = (pid_t)atoi(argv[2]);
    config = argv[3];
    connecting();
    calls();
    api();
    effects();
    nats_Close();
}
