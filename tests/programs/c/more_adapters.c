// Like adapters.c, but for the clients that only `make verify` installs. The cases that need a real
// server are in systems/*/live.
#include <arpa/inet.h>
#include <derrno/client/curl.h>
#include <derrno/client/hiredis.h>
#include <derrno/client/libpq.h>
#include <derrno/client/rdkafka.h>
#include <pthread.h>
#include <unistd.h>

#include "check.h"

static uint8_t effect(struct derrno_status code) { return derrno_effect(derrno_classify(code)); }

// A scripted HTTP server that accepts one connection and reads one request for each response. An
// empty response closes the connection.
struct server {
    int listener;
    const char *responses[3];
};

static void *serve(void *arg) {
    const struct server *server = arg;
    char request[1000];
    const int fd = accept(server->listener, NULL, NULL);
    close(server->listener);
    for (const char *const *response = server->responses; *response; response++) {
        if (read(fd, request, sizeof request) <= 0 || write(fd, *response, strlen(*response)) < 0)
            break;
    }
    close(fd);
    return NULL;
}

// Sends the requests that the scripted server expects, and returns the code for the last request.
static struct derrno_status post(struct server server) {
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    socklen_t size = sizeof address;
    server.listener = socket(AF_INET, SOCK_STREAM, 0);
    CHECK(bind(server.listener, (struct sockaddr *)&address, size) == 0 &&
          listen(server.listener, 1) == 0);
    CHECK(getsockname(server.listener, (struct sockaddr *)&address, &size) == 0);
    pthread_t thread;
    pthread_create(&thread, NULL, serve, &server);
    char url[40];
    snprintf(url, sizeof url, "http://127.0.0.1:%d/", ntohs(address.sin_port));
    CURL *curl = curl_easy_init();
    curl_easy_setopt(curl, CURLOPT_URL, url);
    curl_easy_setopt(curl, CURLOPT_PROXY, "");
    curl_easy_setopt(curl, CURLOPT_POSTFIELDS, "write");
    curl_easy_setopt(curl, CURLOPT_FOLLOWLOCATION, 1L);
    struct derrno_status code = {0};
    for (long i = 0, redirects = 0; i < 2 && server.responses[i]; i += 1 + redirects) {
        code = derrno_from_curl(curl, curl_easy_perform(curl));
        curl_easy_getinfo(curl, CURLINFO_REDIRECT_COUNT, &redirects);
    }
    pthread_join(thread, NULL);
    CHECK(effect(derrno_from_curl(curl, curl_easy_perform(curl))) ==
          DERRNO_EFFECT_NOT_APPLIED); // the server is gone
    curl_easy_cleanup(curl);
    return code;
}

static void curl(void) {
    CHECK_IN_DOUBT(derrno_from_curl(NULL, CURLE_OPERATION_TIMEDOUT));
    CHECK_IN_DOUBT(derrno_from_curl(NULL, CURLE_OK));
    const char *done = "HTTP/1.1 204 No Content\r\n\r\n";
    CHECK(derrno_succeeded(post((struct server){.responses = {done}})));
    // The server dies after reading a request on a reused connection. libcurl silently retries, but
    // cannot reconnect.
    CHECK_IN_DOUBT(post((struct server){.responses = {done, ""}}));
    // The server applies the request and redirects to an unreachable result URL.
    CHECK_IN_DOUBT(post(
        (struct server){.responses = {"HTTP/1.1 303 See Other\r\nLocation: /result\r\nConnection: "
                                      "close\r\nContent-Length: 0\r\n\r\n"}}));
    // The server applies the request and redirects, but the request for the result is throttled.
    const char *throttled = "HTTP/1.1 429 Too Many Requests\r\nContent-Length: 0\r\n\r\n";
    const char *see_other =
        "HTTP/1.1 303 See Other\r\nLocation: /result\r\nContent-Length: 0\r\n\r\n";
    CHECK_IN_DOUBT(post((struct server){.responses = {see_other, throttled}}));
    CHECK(effect(post((struct server){.responses = {throttled}})) == DERRNO_EFFECT_NOT_APPLIED);
}

static redisReply *parse(const char *bytes) {
    redisReader *reader = redisReaderCreate();
    void *reply = NULL;
    CHECK(redisReaderFeed(reader, bytes, strlen(bytes)) == REDIS_OK &&
          redisReaderGetReply(reader, &reply) == REDIS_OK && reply);
    redisReaderFree(reader);
    return reply;
}

static void hiredis(void) {
    const redisContext healthy = {
        .flags = REDIS_CONNECTED}; // as in an asynchronous callback after a disconnect
    CHECK_IN_DOUBT(derrno_from_hiredis(&healthy, NULL));
    CHECK_IN_DOUBT(derrno_from_hiredis(NULL, NULL));
    CHECK_IN_DOUBT(derrno_from_hiredis(&healthy, parse("-\r\n")));
    CHECK_IN_DOUBT(derrno_from_hiredis(&healthy, parse("-OK\r\n")));
    CHECK(derrno_succeeded(derrno_from_hiredis(NULL, parse("*2\r\n:1\r\n+OK\r\n"))));
    CHECK(effect(derrno_from_hiredis(&healthy, parse("-LOADING Redis is loading\r\n"))) ==
          DERRNO_EFFECT_NOT_APPLIED);
    CHECK_IN_DOUBT(
        derrno_from_hiredis(&healthy, parse("*2\r\n:1\r\n-LOADING Redis is loading\r\n")));
    // Each of these errors can occur after a write was applied.
    CHECK_IN_DOUBT(derrno_from_hiredis(&healthy, parse("-ERR EXEC without MULTI\r\n")));
    CHECK_IN_DOUBT(derrno_from_hiredis(
        &healthy, parse("-ERR Target instance replied with error: BUSYKEY\r\n")));
    CHECK_IN_DOUBT(derrno_from_hiredis(
        &healthy, parse("-NOGROUP No such key 's' script: 1a, on @user_script:1.\r\n")));
    CHECK_IN_DOUBT(derrno_from_hiredis(
        &healthy,
        parse("-INVALIDOBJ Corrupted HLL object detected script: 1a, on @user_script:1.\r\n")));
    CHECK_IN_DOUBT(derrno_from_hiredis(
        &healthy, parse("-ERR string exceeds maximum allowed size (proto-max-bulk-len) script: 1a, "
                        "on @user_script:1.\r\n")));
}

static void libpq(void) {
    CHECK_IN_DOUBT(derrno_from_libpq(NULL, NULL));
    CHECK_IN_DOUBT(derrno_from_libpq_commit(NULL, NULL));
    // Inspect the results of earlier statements after a reconnect attempt has failed.
    PGconn *refused = PQconnectdb("host=127.0.0.1 port=1");
    PGresult *broken = PQmakeEmptyPGresult(NULL, PGRES_FATAL_ERROR),
             *done = PQmakeEmptyPGresult(NULL, PGRES_COMMAND_OK);
    CHECK(effect(derrno_from_libpq(refused, NULL)) == DERRNO_EFFECT_NOT_APPLIED);
    CHECK_IN_DOUBT(derrno_from_libpq(refused, broken));
    CHECK_IN_DOUBT(derrno_from_libpq(NULL, broken));
    CHECK(derrno_succeeded(derrno_from_libpq(refused, done)) &&
          derrno_succeeded(derrno_from_libpq(NULL, done)));
    CHECK(!derrno_succeeded(derrno_libpq_end(refused, done)));
}

static void rdkafka(void) {
    CHECK_IN_DOUBT(derrno_from_rdkafka(NULL));
    for (int32_t err = -200; err < 200; err++) {
        if (!derrno_succeeded(derrno_from_native(DERRNO_DOMAIN_KAFKA, err))) {
            CHECK(effect(derrno_from_kafka_delivery(err, RD_KAFKA_MSG_STATUS_POSSIBLY_PERSISTED)) >=
                  DERRNO_EFFECT_MAYBE_APPLIED);
            CHECK(!derrno_succeeded(
                derrno_from_kafka_delivery(err, RD_KAFKA_MSG_STATUS_NOT_PERSISTED)));
        }
    }
}

int main(void) {
    curl();
    hiredis();
    libpq();
    rdkafka();
    printf("%d checks, %d failures\n", checks, failures);
    return failures != 0;
}
