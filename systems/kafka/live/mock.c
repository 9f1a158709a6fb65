// Runs librdkafka against its mock cluster, to cover the errors that the scenarios with real
// brokers cannot provoke.
//
// This shows how librdkafka and the adapter report a code. The mock cannot show whether a real
// broker stores the record, so this program prints no `effect` lines.
#include <derrno/kafka.h>
#include <librdkafka/rdkafka.h>
#include <librdkafka/rdkafka_mock.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#include "process.h"
#include "show.h"

enum { PRODUCE = 0, BROKER = 1 };

static rd_kafka_mock_cluster_t *cluster;

static void fail(const char *what, const char *why) {
    fprintf(stderr, "%s: %s\n", what, why);
    exit(1);
}

static void must(const char *what, bool good) {
    if (!good) {
        fail(what, "unexpected failure");
    }
}

// A delivery report.
struct report {
    bool done;
    rd_kafka_resp_err_t err;
    int status;
};

static void delivered(rd_kafka_t *rk, const rd_kafka_message_t *message, void *opaque) {
    (void)rk, (void)opaque;
    struct report *report = message->_private;
    report->err = message->err;
    report->status = rd_kafka_message_status(message);
    report->done = true;
#ifndef DERRNO_VENDORED // the vendored source does not include derrno_find()
    // If this librdkafka version has a name for the code, derrno must resolve that name to the same
    // code.
    const char *name = rd_kafka_err2name(message->err);
    struct derrno_status code;
    must(name, strchr(name, '?') || (derrno_find(DERRNO_DOMAIN_KAFKA, name, &code) == 1 &&
                                     code.native == message->err));
#endif
}

// Creates a producer from a NULL-terminated list of setting names and values.
static rd_kafka_t *producer(const char *name, ...) {
    char why[512];
    rd_kafka_conf_t *conf = rd_kafka_conf_new();
    rd_kafka_conf_set_dr_msg_cb(conf, delivered);
    rd_kafka_conf_set_log_cb(conf, NULL);
    const char *brokers = rd_kafka_mock_cluster_bootstraps(cluster);
    const char *common[] = {
        "bootstrap.servers",
        brokers,
        "reconnect.backoff.ms",
        "10",
        "reconnect.backoff.max.ms",
        "50",
        NULL,
    };
    for (const char **pair = common; *pair; pair += 2) {
        must(pair[0],
             rd_kafka_conf_set(conf, pair[0], pair[1], why, sizeof why) == RD_KAFKA_CONF_OK);
    }
    va_list rest;
    va_start(rest, name);
    for (; name; name = va_arg(rest, const char *)) {
        must(name, rd_kafka_conf_set(conf, name, va_arg(rest, const char *), why, sizeof why) ==
                       RD_KAFKA_CONF_OK);
    }
    va_end(rest);
    rd_kafka_t *rk = rd_kafka_new(RD_KAFKA_PRODUCER, conf, why, sizeof why);
    must(why, rk != NULL);
    return rk;
}

#define PRODUCER(...) \
    producer("linger.ms", "0", "retry.backoff.ms", "10", __VA_ARGS__, (char *)NULL)

static void end(rd_kafka_t *rk) {
    rd_kafka_purge(rk, RD_KAFKA_PURGE_F_QUEUE | RD_KAFKA_PURGE_F_INFLIGHT);
    rd_kafka_flush(rk, 60000);
    rd_kafka_destroy(rk);
}

// Creates a new topic and returns its name.
static const char *topic(void) {
    static char name[16];
    static int count;
    snprintf(name, sizeof name, "t%d", ++count);
    must(name, rd_kafka_mock_topic_create(cluster, name, 1, 1) == 0);
    return name;
}

static int put(rd_kafka_t *rk, const char *topic, int partition, const char *text,
               struct report *report) {
    *report = (struct report){0};
    return rd_kafka_producev(rk, RD_KAFKA_V_TOPIC(topic), RD_KAFKA_V_PARTITION(partition),
                             RD_KAFKA_V_VALUE((void *)text, strlen(text)),
                             RD_KAFKA_V_MSGFLAGS(RD_KAFKA_MSG_F_COPY), RD_KAFKA_V_OPAQUE(report),
                             RD_KAFKA_V_END);
}

static void wait_for(const char *what, rd_kafka_t *rk, struct report *report) {
    UNTIL(what, (rd_kafka_poll(rk, 20), report->done));
}

// Makes the mock respond to the next produce request with `err`.
static void inject_response(int err) {
    must("injecting an error",
         rd_kafka_mock_broker_push_request_error_rtts(cluster, BROKER, PRODUCE, 1, err, 0) == 0);
}

// Checks and prints the result of a produce call or delivery report.
static void expect_error(const char *what, int err, int status, int expected, int expected_status) {
    if (err != expected || status != expected_status) {
        fprintf(stderr, "%s: got %d (%s) with status %d, expected %d with status %d\n", what, err,
                rd_kafka_err2name(err), status, expected, expected_status);
        exit(1);
    }
    show(what, derrno_from_kafka_delivery(err, status));
}

// Checks and prints an error that has no message status.
static void expect_call_error(const char *what, int err, int expected) {
    if (err != expected) {
        fprintf(stderr, "%s: got %d (%s), expected %d\n", what, err, rd_kafka_err2name(err),
                expected);
        exit(1);
    }
    show(what, derrno_from_native(DERRNO_DOMAIN_KAFKA, (rd_kafka_resp_err_t)err));
}

// Checks that each injected code reaches the application unchanged.
static void refusals(void) {
    static const int codes[] = {-1, 13, 20, 31, 35, 42, 43, 44, 46, 48,  49,
                                51, 52, 54, 56, 59, 74, 75, 76, 89, 100, 103};
    rd_kafka_t *rk = PRODUCER("retries", "0", "acks", "all");
    const char *name = topic();
    for (size_t i = 0; i < sizeof codes / sizeof codes[0]; i++) {
        inject_response(codes[i]);
        struct report report;
        must("put", put(rk, name, 0, "x", &report) == 0);
        wait_for("a refusal", rk, &report);
        char what[100];
        snprintf(what, sizeof what, "refused, status %d", report.status);
        expect_error(what, report.err, report.status, codes[i], report.status);
    }
    end(rk);
}

// An idempotent producer treats a duplicate as success, and a sequence gap as fatal.
static void idempotent(void) {
    rd_kafka_t *rk = PRODUCER("enable.idempotence", "true");
    const char *name = topic();
    struct report report;
    inject_response(RD_KAFKA_RESP_ERR_DUPLICATE_SEQUENCE_NUMBER);
    must("put", put(rk, name, 0, "x", &report) == 0);
    wait_for("the duplicate", rk, &report);
    expect_error("a duplicate, from an idempotent producer", report.err, report.status, 0,
                 RD_KAFKA_MSG_STATUS_PERSISTED);
    end(rk);

    rk = PRODUCER("enable.idempotence", "true");
    inject_response(RD_KAFKA_RESP_ERR_OUT_OF_ORDER_SEQUENCE_NUMBER);
    must("put", put(rk, name, 0, "x", &report) == 0);
    wait_for("the gap", rk, &report);
    expect_error("a gap, from an idempotent producer", report.err, report.status,
                 RD_KAFKA_RESP_ERR_OUT_OF_ORDER_SEQUENCE_NUMBER,
                 RD_KAFKA_MSG_STATUS_POSSIBLY_PERSISTED);
    expect_call_error("the next message", put(rk, name, 0, "y", &report), RD_KAFKA_RESP_ERR__FATAL);
    char why[512];
    expect_call_error("the cause of the fatal error", rd_kafka_fatal_error(rk, why, sizeof why),
                      RD_KAFKA_RESP_ERR_OUT_OF_ORDER_SEQUENCE_NUMBER);
    end(rk);
}

int main(void) {
    char why[512];
    rd_kafka_conf_t *conf = rd_kafka_conf_new();
    rd_kafka_conf_set_log_cb(conf, NULL);
    rd_kafka_t *owner = rd_kafka_new(RD_KAFKA_PRODUCER, conf, why, sizeof why);
    must(why, owner != NULL);
    cluster = rd_kafka_mock_cluster_new(owner, 1);
    must("a mock cluster", cluster != NULL);

    refusals();
    idempotent();

    rd_kafka_mock_cluster_destroy(cluster);
    rd_kafka_destroy(owner);
    return 0;
}
