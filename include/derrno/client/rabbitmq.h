// SPDX-License-Identifier: Apache-2.0 OR MIT
//
// The adapter for librabbitmq.
//
//     amqp_queue_declare(rabbit, 1, amqp_cstring_bytes("jobs"), 0, 1, 0, 0, amqp_empty_table);
//     struct derrno_code code = derrno_from_rabbitmq(amqp_get_rpc_reply(rabbit));
#ifndef DERRNO_CLIENT_RABBITMQ_H
#define DERRNO_CLIENT_RABBITMQ_H

#include <derrno/amqp.h>

#ifndef RABBITMQ_C_RABBITMQ_C_H
#include <amqp.h>
#endif

// Returns the code for a reply: either the reason why the server closed the channel or the
// connection, or the library's status. Only AMQP_RESPONSE_NORMAL is a success. If the server
// rejects a publish or an ack, the error arrives in the reply to a later call.
//
// Calls that return a status, such as amqp_basic_publish(), leave the previous reply in place. For
// those, use derrno_from_native(DERRNO_DOMAIN_AMQP, status).
static inline struct derrno_code derrno_from_rabbitmq(amqp_rpc_reply_t reply) {
    struct derrno_code code = derrno_from_native(DERRNO_DOMAIN_AMQP, 0);
    const bool closed =
        reply.reply_type == AMQP_RESPONSE_SERVER_EXCEPTION && reply.reply.decoded != DERRNO_NULL_;
    if (reply.reply_type == AMQP_RESPONSE_NORMAL) return code;
    if (reply.reply_type == AMQP_RESPONSE_NONE) {
        code.native = AMQP_STATUS_SOCKET_CLOSED;
    } else if (reply.reply_type == AMQP_RESPONSE_LIBRARY_EXCEPTION) {
        code.native = reply.library_error;
    } else if (closed && reply.reply.id == AMQP_CONNECTION_CLOSE_METHOD) {
        const amqp_connection_close_t *end =
            DERRNO_CAST(const amqp_connection_close_t *, reply.reply.decoded);
        code.native = end->reply_code;
        // Class 10 is AMQP's connection class. An authentication failure has no class ID.
        if (end->class_id == 10 || end->reply_code == AMQP_ACCESS_REFUSED)
            code.context = DERRNO_AMQP_CONTEXT_LOGIN;
        code = derrno_with_text(code, DERRNO_CAST(const char *, end->reply_text.bytes),
                                end->reply_text.len);
    } else if (closed && reply.reply.id == AMQP_CHANNEL_CLOSE_METHOD) {
        const amqp_channel_close_t *end =
            DERRNO_CAST(const amqp_channel_close_t *, reply.reply.decoded);
        code.native = end->reply_code;
        // A rejected command of class 40 (exchange) or 50 (queue) had no effect.
        if (end->class_id == 40 || end->class_id == 50) code.context = DERRNO_AMQP_CONTEXT_COMMAND;
        code = derrno_with_text(code, DERRNO_CAST(const char *, end->reply_text.bytes),
                                end->reply_text.len);
    }
    return derrno_failure_(code);
}

#endif
