// A librdkafka producer that reports its results through derrno's adapter. The arguments are
// setting names and values.
//
// Each input line has the form `TOPIC PARTITION TIMESTAMP VALUE`. The program produces that record
// and prints the resulting code.
#include <derrno/kafka.h>
#include <librdkafka/rdkafka.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static void print_code(struct derrno_status code) {
    char text[200];
    derrno_format(text, sizeof text, code);
    puts(text);
    fflush(stdout);
}

static void delivered(rd_kafka_t *producer, const rd_kafka_message_t *message, void *opaque) {
    (void)producer, (void)opaque;
    print_code(derrno_from_kafka_delivery(message->err, rd_kafka_message_status(message)));
}

static int fail(const char *why) {
    fprintf(stderr, "%s\n", why);
    return 1;
}

int main(int argc, char **argv) {
    char why[512];
    rd_kafka_conf_t *conf = rd_kafka_conf_new();
    rd_kafka_conf_set_dr_msg_cb(conf, delivered);
    for (int i = 1; i + 1 < argc; i += 2) {
        if (rd_kafka_conf_set(conf, argv[i], argv[i + 1], why, sizeof why) != RD_KAFKA_CONF_OK)
            return fail(why);
    }
    rd_kafka_t *producer = rd_kafka_new(RD_KAFKA_PRODUCER, conf, why, sizeof why);
    if (producer == NULL) return fail(why);

    static char topic[256], value[2000000];
    int partition;
    long long timestamp;
    while (scanf("%255s %d %lld %1999999s", topic, &partition, &timestamp, value) == 4) {
        rd_kafka_resp_err_t err =
            rd_kafka_producev(producer, RD_KAFKA_V_TOPIC(topic), RD_KAFKA_V_PARTITION(partition),
                              RD_KAFKA_V_TIMESTAMP(timestamp),
                              RD_KAFKA_V_VALUE(value, strlen(value)), RD_KAFKA_V_END);
        if (err != RD_KAFKA_RESP_ERR_NO_ERROR) { // the record was not queued
            print_code(derrno_with_facts(derrno_from_native(DERRNO_DOMAIN_KAFKA, err),
                                         DERRNO_FACT_NOT_SENT));
        }
        rd_kafka_flush(producer, -1);
    }
    rd_kafka_destroy(producer);
    return 0;
}
