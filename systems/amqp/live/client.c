// Tests derrno/rabbitmq.h against RabbitMQ, and checks whether each failed publish or declaration
// was applied. Arguments: the server's port and process ID.
#include <amqp_tcp_socket.h>
#include <derrno/client/rabbitmq.h>

#include "process.h"
#include "show.h"

static int port;
static pid_t server;

static amqp_bytes_t text(const char *string) { return amqp_cstring_bytes(string); }

// Connects and stores the login result in `code`.
static amqp_connection_state_t login(const char *host, const char *password,
                                     struct derrno_status *code) {
    amqp_connection_state_t rabbit = amqp_new_connection();
    amqp_socket_t *tcp = amqp_tcp_socket_new(rabbit);
    int status = amqp_socket_open(tcp, "127.0.0.1", port);
    *code = derrno_from_rabbitmq_open(status);
    if (status == AMQP_STATUS_OK) {
        *code = derrno_from_rabbitmq_login(
            amqp_login(rabbit, host, 0, 131072, 0, AMQP_SASL_METHOD_PLAIN, "guest", password));
    }
    return rabbit;
}

// Returns whether the server accepts logins. There is a short delay between when it starts
// listening and when it accepts them.
static int answers(void) {
    struct derrno_status code;
    amqp_destroy_connection(login("/", "guest", &code));
    return code.native == AMQP_STATUS_OK;
}

// Returns a connection with channel 1 open.
static amqp_connection_state_t connected(void) {
    struct derrno_status code;
    amqp_connection_state_t rabbit = login("/", "guest", &code);
    amqp_channel_open(rabbit, 1);
    if (code.native != AMQP_STATUS_OK ||
        amqp_get_rpc_reply(rabbit).reply_type != AMQP_RESPONSE_NORMAL) {
        show("no connection to the server", code);
        exit(1);
    }
    return rabbit;
}

static struct derrno_status reply(amqp_connection_state_t rabbit) {
    return derrno_from_rabbitmq(amqp_get_rpc_reply(rabbit));
}

static void declare(amqp_connection_state_t rabbit, const char *queue, int passive, int exclusive) {
    amqp_queue_declare(rabbit, 1, text(queue), passive, 0, exclusive, 0, amqp_empty_table);
}

// The default exchange routes a message to the queue named by its routing key.
static void publish(amqp_connection_state_t rabbit, const char *exchange, const char *key,
                    const char *message) {
    amqp_basic_publish(rabbit, 1, text(exchange), text(key), 0, 0, NULL, text(message));
}

// Returns the number of messages in a queue, or -1 if it does not exist. Uses a new connection.
static int messages(const char *queue) {
    amqp_connection_state_t rabbit = connected();
    amqp_queue_declare_ok_t *has =
        amqp_queue_declare(rabbit, 1, text(queue), 1, 0, 0, 0, amqp_empty_table);
    int count = has == NULL ? -1 : (int)has->message_count;
    amqp_destroy_connection(rabbit);
    return count;
}

static void connections(void) {
    struct derrno_status code;
    int open = port;
    port = 1;
    amqp_destroy_connection(login("/", "guest", &code));
    port = open;
    show("connection refused", code);
    amqp_destroy_connection(login("/", "wrong", &code));
    show("a wrong password", code);
    amqp_destroy_connection(login("none", "guest", &code));
    show("a missing virtual host", code);
}

// Each of these errors closes the channel.
static void commands(void) {
    amqp_connection_state_t rabbit = connected(), other = connected();
    declare(rabbit, "none", 1, 0);
    struct derrno_status code = reply(rabbit);
    show("a missing queue", code);
    effect_seen(code, messages("none") >= 0);
    amqp_destroy_connection(rabbit);

    rabbit = connected();
    declare(rabbit, "jobs", 0, 0);
    amqp_queue_declare(rabbit, 1, text("jobs"), 0, 1, 0, 0, amqp_empty_table);
    show("a queue that exists with other arguments", reply(rabbit));
    amqp_destroy_connection(rabbit);

    rabbit = connected();
    declare(other, "own", 0, 1);
    declare(rabbit, "own", 0, 0);
    show("another connection's exclusive queue", reply(rabbit));
    amqp_destroy_connection(rabbit);

    rabbit = connected();
    amqp_basic_consume(other, 1, text("jobs"), amqp_empty_bytes, 0, 1, 1, amqp_empty_table);
    amqp_basic_consume(rabbit, 1, text("jobs"), amqp_empty_bytes, 0, 1, 0, amqp_empty_table);
    show("a queue with an exclusive consumer", reply(rabbit));
    amqp_destroy_connection(rabbit);

    amqp_envelope_t envelope;
    struct timeval soon = {0, 1000};
    code = derrno_from_rabbitmq_consume(amqp_consume_message(other, &envelope, &soon, 0));
    show("no message yet", code);
    amqp_destroy_connection(other);
}

// A failed publish or ack is reported by the next call, so the code does not indicate which earlier
// publishes were applied.
static void publishes(void) {
    amqp_connection_state_t rabbit = connected();
    declare(rabbit, "before", 0, 0);
    declare(rabbit, "after", 0, 0);
    publish(rabbit, "", "before", "1");
    publish(rabbit, "none", "x", "2");
    publish(rabbit, "", "after", "3");
    declare(rabbit, "before", 1, 0);
    struct derrno_status code = reply(rabbit);
    show("a missing exchange", code);
    UNTIL("the earlier message is stored", messages("before") == 1);
    effect_seen(code, 1);
    effect_seen(code, messages("after") == 1);
    amqp_destroy_connection(rabbit);

    rabbit = connected();
    publish(rabbit, "", "before", "4");
    amqp_basic_ack(rabbit, 1, 99, 0);
    declare(rabbit, "before", 1, 0);
    code = reply(rabbit);
    show("an ack with an unknown delivery tag", code);
    UNTIL("the earlier message is stored", messages("before") == 2);
    effect_seen(code, 1);
    amqp_destroy_connection(rabbit);

    rabbit = connected();
    static char large[2000];
    memset(large, 'x', sizeof large - 1);
    publish(rabbit, "", "after", large);
    declare(rabbit, "after", 1, 0);
    code = reply(rabbit);
    show("a message over max_message_size", code);
    effect_seen(code, messages("after") == 1);
    amqp_destroy_connection(rabbit);

    rabbit = connected();
    amqp_basic_get(rabbit, 1, text("before"), 0);
    amqp_frame_t frame;
    int status = amqp_simple_wait_frame(rabbit, &frame); // the content header
    while (status == AMQP_STATUS_OK && frame.frame_type != AMQP_FRAME_METHOD)
        status = amqp_simple_wait_frame(rabbit, &frame);
    amqp_rpc_reply_t closed = {AMQP_RESPONSE_SERVER_EXCEPTION, frame.payload.method, 0};
    show("an ack that takes too long", derrno_from_rabbitmq(closed));
    amqp_destroy_connection(rabbit);
    UNTIL("the message is back in its queue", messages("before") == 2);

    rabbit = connected();
    amqp_basic_publish(rabbit, 1, text(""), text("nowhere"), 1, 0, NULL, text("5"));
    amqp_simple_wait_frame(rabbit, &frame);
    code = derrno_from_native(DERRNO_DOMAIN_AMQP,
                              ((amqp_basic_return_t *)frame.payload.method.decoded)->reply_code);
    show("a mandatory message without a queue", code);
    effect_seen(code, messages("nowhere") == 1);
    amqp_destroy_connection(rabbit);
}

// A transaction publishes to two queues, one of which rejects every message.
static void a_partial_commit(void) {
    amqp_connection_state_t rabbit = connected();
    amqp_table_entry_t limits[] = {
        {text("x-max-length"), {.kind = AMQP_FIELD_KIND_I32, .value.i32 = 0}},
        {text("x-overflow"), {.kind = AMQP_FIELD_KIND_UTF8, .value.bytes = text("reject-publish")}},
    };
    amqp_queue_declare(rabbit, 1, text("full"), 0, 0, 0, 0, (amqp_table_t){2, limits});
    declare(rabbit, "roomy", 0, 0);
    amqp_tx_select(rabbit, 1);
    publish(rabbit, "", "roomy", "1");
    publish(rabbit, "", "full", "2");
    amqp_tx_commit(rabbit, 1);
    struct derrno_status code = reply(rabbit);
    show("a commit that one queue rejects", code);
    UNTIL("the other message is stored", messages("roomy") == 1);
    // Neither the adapter's facts nor the text are needed to keep the commit in doubt.
    code.facts = 0;
    effect_seen(code, 1);
    code = derrno_from_native(DERRNO_DOMAIN_AMQP, code.native);
    effect_seen(derrno_with_facts(code, DERRNO_FACT_SINGLE_STEP), 1);
    amqp_destroy_connection(rabbit);

    rabbit = connected();
    amqp_queue_delete(rabbit, 1, text("roomy"), 0, 1);
    code = reply(rabbit);
    show("deleting a queue that must be empty", code);
    effect_seen(code, messages("roomy") < 0);
    amqp_destroy_connection(rabbit);
}

// Each of these errors closes the connection.
static void mistakes(void) {
    amqp_connection_state_t rabbit = connected();
    amqp_exchange_declare(rabbit, 1, text("late"), text("x-delayed-message"), 0, 0, 0, 0,
                          amqp_empty_table);
    show("an exchange type whose plugin is missing", reply(rabbit));
    amqp_destroy_connection(rabbit);

    rabbit = connected();
    amqp_basic_publish(rabbit, 1, text(""), text("after"), 0, 1, NULL, text("6"));
    declare(rabbit, "after", 1, 0);
    struct derrno_status code = reply(rabbit);
    show("the immediate flag", code);
    effect_seen(code, messages("after") == 1);
    amqp_destroy_connection(rabbit);

    rabbit = connected();
    amqp_queue_declare(rabbit, 7, text("after"), 1, 0, 0, 0, amqp_empty_table);
    show("a channel that is not open", reply(rabbit));
    amqp_destroy_connection(rabbit);

    rabbit = connected();
    amqp_basic_publish_t half = {0};
    half.routing_key = text("after");
    amqp_send_method(rabbit, 1, AMQP_BASIC_PUBLISH_METHOD, &half);
    declare(rabbit, "after", 1, 0);
    show("a command in the middle of a publish", reply(rabbit));
    amqp_destroy_connection(rabbit);

    rabbit = connected();
    if (write(amqp_get_sockfd(rabbit), "\1\0\1\0\0\0\4oops!", 12) != 12) exit(1);
    declare(rabbit, "after", 1, 0);
    show("a frame with a bad end marker", reply(rabbit));
    amqp_destroy_connection(rabbit);
}

static void a_frozen_server(void) {
    amqp_connection_state_t rabbit = connected();
    struct timeval time = {0, 200000};
    amqp_set_rpc_timeout(rabbit, &time);
    // rabbitmq-c closes its socket on a timeout, and RabbitMQ may then discard the request. A
    // second descriptor keeps the connection open, as if the FIN had been delayed.
    const int held = dup(amqp_get_sockfd(rabbit));
    freeze(server);
    declare(rabbit, "slow", 0, 0);
    struct derrno_status code = reply(rabbit);
    thaw(server);
    show("response timeout", code);
    UNTIL("the queue exists", messages("slow") == 0);
    close(held);
    effect_seen(code, 1);
    amqp_destroy_connection(rabbit);
}

static void a_server_that_stops(void) {
    amqp_connection_state_t rabbit = connected();
    amqp_frame_t frame;
    kill(server, SIGTERM);
    amqp_simple_wait_frame(rabbit, &frame);
    amqp_rpc_reply_t closed = {AMQP_RESPONSE_SERVER_EXCEPTION, frame.payload.method, 0};
    show("the server shuts down", derrno_from_rabbitmq(closed));
    amqp_destroy_connection(rabbit);
}

int main(int count, char **arguments) {
    port = atoi(count > 2 ? arguments[1] : "0");
    server = atoi(count > 2 ? arguments[2] : "0");
    UNTIL("the server accepts logins", answers());
    connections();
    commands();
    publishes();
    a_partial_commit();
    mistakes();
    a_frozen_server();
    a_server_that_stops();
    return 0;
}
