// SPDX-License-Identifier: Apache-2.0 OR MIT
//
// The adapter for librabbitmq.
//
//     amqp_queue_declare(rabbit, 1, amqp_cstring_bytes("jobs"), 0, 1, 0, 0, amqp_empty_table);
//     struct derrno_status code = derrno_from_rabbitmq(amqp_get_rpc_reply(rabbit));
#ifndef DERRNO_CLIENT_RABBITMQ_H
#define DERRNO_CLIENT_RABBITMQ_H

#include <derrno/amqp.h>

#ifndef RABBITMQ_C_RABBITMQ_C_H
#include <amqp.h>
#endif

// librabbitmq stores the class ID in the upper half of a method number.
#define DERRNO_RABBITMQ_CLASS_(method) ((method) >> 16)

static inline struct derrno_status derrno_rabbitmq_code_(int32_t native, amqp_bytes_t text) {
    return derrno_with_text(derrno_from_native(DERRNO_DOMAIN_AMQP, native),
                            DERRNO_CAST(const char *, text.bytes), text.len);
}

static inline struct derrno_status derrno_rabbitmq_connection_(const amqp_connection_close_t *end) {
    struct derrno_status code = derrno_rabbitmq_code_(end->reply_code, end->reply_text);
    const amqp_method_number_t method =
        DERRNO_CAST(amqp_method_number_t, end->class_id) << 16 | end->method_id;
    // An authentication failure names no method.
    const bool is_login = method == AMQP_CONNECTION_OPEN_METHOD ||
                          (method == 0 && code.native == AMQP_ACCESS_REFUSED);
    if (!is_login) return code;
    if (code.context == 0) code.context = DERRNO_AMQP_CONTEXT_LOGIN;
    return derrno_with_facts(code, DERRNO_FACT_NOT_SENT);
}

static inline struct derrno_status derrno_rabbitmq_channel_(const amqp_channel_close_t *end) {
    const struct derrno_status code = derrno_rabbitmq_code_(end->reply_code, end->reply_text);
    switch (end->class_id) {
    // A method of these classes is a single command, and does not commit a transaction.
    case DERRNO_RABBITMQ_CLASS_(AMQP_EXCHANGE_DECLARE_METHOD):
    case DERRNO_RABBITMQ_CLASS_(AMQP_QUEUE_DECLARE_METHOD):
        return derrno_with_facts(code, DERRNO_FACT_SINGLE_STEP | DERRNO_FACT_BEFORE_COMMIT);
    // RabbitMQ does not roll back a commit that fails partway through.
    case DERRNO_RABBITMQ_CLASS_(AMQP_TX_COMMIT_METHOD):
        return derrno_with_facts(code, DERRNO_FACT_SEVERAL_STEPS);
    default: return code;
    }
}

// Returns the status for a reply: either the reason why the server closed the channel or the
// connection, or the library's status. Only AMQP_RESPONSE_NORMAL is a success. If the server
// rejects a publish or an ack, the error arrives in the reply to a later call.
//
// If the server rejects an exchange or queue command, the code describes only that command. If the
// request also includes unconfirmed publishes, add DERRNO_FACT_SEVERAL_STEPS with
// derrno_with_facts().
//
// Calls that return a status, such as amqp_basic_publish(), leave the previous reply in place. For
// those, use derrno_from_native(DERRNO_DOMAIN_AMQP, status).
static inline struct derrno_status derrno_from_rabbitmq(amqp_rpc_reply_t reply) {
    struct derrno_status code = derrno_from_native(DERRNO_DOMAIN_AMQP, 0);
    const void *method =
        reply.reply_type == AMQP_RESPONSE_SERVER_EXCEPTION ? reply.reply.decoded : DERRNO_NULL_;
    if (reply.reply_type == AMQP_RESPONSE_NORMAL) return code;
    if (reply.reply_type == AMQP_RESPONSE_NONE) {
        code.native = AMQP_STATUS_SOCKET_CLOSED;
    } else if (reply.reply_type == AMQP_RESPONSE_LIBRARY_EXCEPTION) {
        code.native = reply.library_error;
    } else if (method != DERRNO_NULL_ && reply.reply.id == AMQP_CONNECTION_CLOSE_METHOD) {
        code = derrno_rabbitmq_connection_(DERRNO_CAST(const amqp_connection_close_t *, method));
    } else if (method != DERRNO_NULL_ && reply.reply.id == AMQP_CHANNEL_CLOSE_METHOD) {
        code = derrno_rabbitmq_channel_(DERRNO_CAST(const amqp_channel_close_t *, method));
    }
    return derrno_failure_(code);
}

// Returns the status for the status of amqp_socket_open(). After a failure, nothing was sent.
static inline struct derrno_status derrno_from_rabbitmq_open(int status) {
    struct derrno_status code = derrno_from_native(DERRNO_DOMAIN_AMQP, status);
    if (status == AMQP_STATUS_SOCKET_ERROR) code.context = DERRNO_AMQP_CONTEXT_LOGIN;
    return status == AMQP_STATUS_OK ? code : derrno_with_facts(code, DERRNO_FACT_NOT_SENT);
}

// Like derrno_from_rabbitmq(), but for the reply of amqp_login(). After a failure, nothing was
// published, even if the connection broke.
static inline struct derrno_status derrno_from_rabbitmq_login(amqp_rpc_reply_t reply) {
    const struct derrno_status code = derrno_from_rabbitmq(reply);
    return derrno_succeeded(code) ? code : derrno_with_facts(code, DERRNO_FACT_NOT_SENT);
}

// Like derrno_from_rabbitmq(), but for the reply of amqp_consume_message(), whose timeout only
// means that no message has arrived yet.
static inline struct derrno_status derrno_from_rabbitmq_consume(amqp_rpc_reply_t reply) {
    struct derrno_status code = derrno_from_rabbitmq(reply);
    if (code.native == AMQP_STATUS_TIMEOUT) code.context = DERRNO_AMQP_CONTEXT_CONSUME;
    return code;
}

#endif
