// A client of MQTT over TLS, as lwIP and mbedTLS have it, that loses its link, its broker and the broker's certificate, and
// comes back each time. What failed is kept in a few bytes, and published when there is a broker again.
#include "board.h"

#include <derrno_inline.h>
#include <derrno_log.h>
#include <lwip/altcp_tls.h>
#include <lwip/apps/mqtt_priv.h>
#include <lwip/sys.h>
#include <mbedtls/ssl.h>
#include <stdio.h>
#include <stdlib.h>

#define DERRNO_NOW() sys_now()
#define DERRNO_SLEEP(ms) board_run(ms)
#define DERRNO_RANDOM() (uint32_t)rand()
#include <derrno_retry.h>

enum { SLOTS = 16 };
static uint32_t journal[DERRNO_JOURNAL_WORDS(SLOTS)];

static mqtt_client_t client;
static enum { CONNECTING, CONNECTED, ENDED } state;
static struct derrno_code cause; // why the connection ended: what the lowest layer said, which speaks first

static void blame(uint16_t domain, uint16_t context, int32_t native) {
    if (cause.domain == 0) cause = (struct derrno_code){domain, context, native};
}

// lwIP drops what mbedTLS says, so the linker puts this between the two: -Wl,--wrap=mbedtls_ssl_handshake.
int __real_mbedtls_ssl_handshake(mbedtls_ssl_context *tls);
int __wrap_mbedtls_ssl_handshake(mbedtls_ssl_context *tls) {
    const int error = __real_mbedtls_ssl_handshake(tls);
    if (error == MBEDTLS_ERR_X509_CERT_VERIFY_FAILED) {
        const uint32_t flags = mbedtls_ssl_get_verify_result(tls);
        blame(DERRNO_DOMAIN_X509, 0,
              flags & MBEDTLS_X509_BADCERT_EXPIRED       ? DERRNO_X509_V_ERR_CERT_HAS_EXPIRED
              : flags & MBEDTLS_X509_BADCERT_NOT_TRUSTED ? DERRNO_X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY
                                                         : DERRNO_X509_V_ERR_UNSPECIFIED);
    } else if (error != 0 && error != MBEDTLS_ERR_SSL_WANT_READ && error != MBEDTLS_ERR_SSL_WANT_WRITE) {
        blame(DERRNO_DOMAIN_MBEDTLS, DERRNO_MBEDTLS_CONTEXT_NOT_SENT, error);
    }
    return error;
}

// lwIP's client of MQTT drops what TCP says: this is called before it.
static altcp_err_fn mqtt_fails;
static void tcp_fails(void *arg, err_t error) {
    blame(DERRNO_DOMAIN_LWIP, state == CONNECTING ? DERRNO_LWIP_CONTEXT_CONNECT : 0, error);
    mqtt_fails(arg, error);
}

static void changed(mqtt_client_t *unused, void *arg, mqtt_connection_status_t status) {
    (void)unused, (void)arg;
    if (status != MQTT_CONNECT_ACCEPTED) blame(DERRNO_DOMAIN_MQTT, 0, status);
    state = status == MQTT_CONNECT_ACCEPTED ? CONNECTED : ENDED;
}

static derrno_verdict verdict(struct derrno_code code) {
    switch (code.domain) {
    case DERRNO_DOMAIN_LWIP: return derrno_lwip_classify(code.native);
    case DERRNO_DOMAIN_MBEDTLS: return derrno_mbedtls_classify(code.native);
    case DERRNO_DOMAIN_X509: return derrno_x509_classify(code.native);
    default: return derrno_mqtt_classify(code.native);
    }
}

// Keeps why the connection ended.
static void keep(void) {
    struct derrno_record record = derrno_record_of(cause.domain, cause.native);
    record.code = cause;
    record.time = sys_now() / 1000;
    record.has_time = 1;
    derrno_inline_journal_push(journal, SLOTS, &record, sizeof record, derrno_kind(verdict(cause)));
    printf("lost %u:%ld\n", cause.domain, (long)cause.native);
}

static void connects(uint16_t port, const struct mqtt_connect_client_info_t *info) {
    static const ip_addr_t broker = IPADDR4_INIT_BYTES(10, 0, 2, 2); // QEMU's name for the host
    cause = (struct derrno_code){0, {0}, 0};
    state = CONNECTING;
    const err_t error = mqtt_client_connect(&client, &broker, port, changed, NULL, info);
    if (error != ERR_OK) {
        blame(DERRNO_DOMAIN_LWIP, 0, error);
        state = ENDED;
        return;
    }
    mqtt_fails = client.conn->err;
    altcp_err(client.conn, tcp_fails);
    mbedtls_ssl_set_hostname(altcp_tls_context(client.conn), "broker");
    while (state == CONNECTING) board_run(1);
}

static void answered(void *answer, err_t error) { *(int *)answer = error == ERR_OK ? 1 : -1; }

// Publishes what is in the journal as one message that the broker keeps, and empties it when the broker has that.
static void publish(void) {
    static uint8_t frames[SLOTS * DERRNO_MAX_FRAME];
    struct derrno_record record;
    size_t length = 0, records = 0;
    int answer = 0;
    while (derrno_inline_journal_peek(journal, SLOTS, records, &record, sizeof record)) {
        length += derrno_inline_frame_encode(&record, sizeof record, frames + length, sizeof frames - length);
        records++;
    }
    if (records == 0 || mqtt_publish(&client, "errors/pump", frames, length, 1, 1, answered, &answer) != ERR_OK) return;
    while (answer == 0 && state == CONNECTED) board_run(1);
    while (answer == 1 && records-- > 0) derrno_inline_journal_pop(journal, SLOTS, &record, sizeof record);
}

// The port of the broker, and the file with the certificate of its CA.
int main(int argc, char **argv) {
    static unsigned char ca[2000];
    FILE *file = argc == 3 ? fopen(argv[2], "r") : NULL;
    if (file == NULL) return 1;
    struct altcp_tls_config *tls = altcp_tls_create_config_client(ca, fread(ca, 1, sizeof ca - 1, file) + 1);
    if (tls == NULL) return 1;
    mbedtls_ssl_conf_authmode((mbedtls_ssl_config *)tls, MBEDTLS_SSL_VERIFY_REQUIRED); // lwIP 2.1 takes any certificate
    const struct mqtt_connect_client_info_t info = {.client_id = "pump", .keep_alive = 60, .tls_config = tls};

    derrno_inline_journal_resume(journal, SLOTS);
    board_start();
    for (;;) {
        struct derrno_try t = derrno_try(UINT32_MAX, DERRNO_IDEMPOTENT | DERRNO_CAN_RENEW | DERRNO_CAN_WAIT);
        while (derrno_next(&t)) {
            connects(atoi(argv[1]), &info);
            if (state == ENDED) keep();
            derrno_got_as(&t, cause, verdict(cause), 0); // without a cause it is 0 of MQTT, a success
        }
        if (t.outcome != DERRNO_DONE) return 1; // nobody can mend that from outside
        publish();
        puts("connected");
        while (state == CONNECTED) board_run(1);
        keep();
        board_run(rand() % 1000); // a broker that ends loses all its devices at once
    }
}
