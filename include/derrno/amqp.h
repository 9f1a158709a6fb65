// SPDX-License-Identifier: Apache-2.0 OR MIT
//
// Error codes for amqp. Generated from its table; do not edit.
#ifndef DERRNO_SYSTEM_AMQP_H
#define DERRNO_SYSTEM_AMQP_H

#include <derrno.h>
#if defined(DERRNO_VENDORED) && !defined(DERRNO_VENDORED_AMQP)
#error "amqp is not vendored; add it to `derrno vendor`"
#endif
#include <derrno/errno.h>

#define DERRNO_DOMAIN_AMQP 40

// Contexts in the amqp domain, for use with derrno_with_context().
// while connecting
#define DERRNO_AMQP_CONTEXT_LOGIN DERRNO_CONTEXT_(DERRNO_DOMAIN_AMQP, 2)
// while waiting for messages
#define DERRNO_AMQP_CONTEXT_CONSUME DERRNO_CONTEXT_(DERRNO_DOMAIN_AMQP, 3)

// Codes of amqp: amqp.h and amqp_framing.h of librabbitmq 0.11.0, RabbitMQ 3.10.8.
#define DERRNO_AMQP_STATUS_SSL_UNIMPLEMENTED (-517)
#define DERRNO_AMQP_STATUS_SSL_SET_ENGINE_FAILED (-516)
#define DERRNO_AMQP_STATUS_SSL_CONNECTION_FAILED (-515)
#define DERRNO_AMQP_STATUS_SSL_PEER_VERIFY_FAILED (-514)
#define DERRNO_AMQP_STATUS_SSL_HOSTNAME_VERIFY_FAILED (-513)
#define DERRNO_AMQP_STATUS_SSL_ERROR (-512)
#define DERRNO_AMQP_STATUS_TCP_SOCKETLIB_INIT_ERROR (-257)
#define DERRNO_AMQP_STATUS_TCP_ERROR (-256)
#define DERRNO_AMQP_STATUS_UNSUPPORTED (-20)
#define DERRNO_AMQP_STATUS_BROKER_UNSUPPORTED_SASL_METHOD (-19)
#define DERRNO_AMQP_STATUS_SOCKET_INUSE (-18)
#define DERRNO_AMQP_STATUS_SOCKET_CLOSED (-17)
#define DERRNO_AMQP_STATUS_UNEXPECTED_STATE (-16)
#define DERRNO_AMQP_STATUS_HEARTBEAT_TIMEOUT (-15)
#define DERRNO_AMQP_STATUS_TIMER_FAILURE (-14)
#define DERRNO_AMQP_STATUS_TIMEOUT (-13)
#define DERRNO_AMQP_STATUS_WRONG_METHOD (-12)
#define DERRNO_AMQP_STATUS_TABLE_TOO_BIG (-11)
#define DERRNO_AMQP_STATUS_INVALID_PARAMETER (-10)
#define DERRNO_AMQP_STATUS_SOCKET_ERROR (-9)
#define DERRNO_AMQP_STATUS_BAD_URL (-8)
#define DERRNO_AMQP_STATUS_CONNECTION_CLOSED (-7)
#define DERRNO_AMQP_STATUS_INCOMPATIBLE_AMQP_VERSION (-6)
#define DERRNO_AMQP_STATUS_HOSTNAME_RESOLUTION_FAILED (-5)
#define DERRNO_AMQP_STATUS_UNKNOWN_METHOD (-4)
#define DERRNO_AMQP_STATUS_UNKNOWN_CLASS (-3)
#define DERRNO_AMQP_STATUS_BAD_AMQP_DATA (-2)
#define DERRNO_AMQP_STATUS_NO_MEMORY (-1)
#define DERRNO_AMQP_STATUS_OK 0
#define DERRNO_AMQP_REPLY_SUCCESS 200
#define DERRNO_AMQP_CONTENT_TOO_LARGE 311
#define DERRNO_AMQP_NO_ROUTE 312
#define DERRNO_AMQP_NO_CONSUMERS 313
#define DERRNO_AMQP_CONNECTION_FORCED 320
#define DERRNO_AMQP_INVALID_PATH 402
#define DERRNO_AMQP_ACCESS_REFUSED 403
#define DERRNO_AMQP_NOT_FOUND 404
#define DERRNO_AMQP_RESOURCE_LOCKED 405
#define DERRNO_AMQP_PRECONDITION_FAILED 406
#define DERRNO_AMQP_FRAME_ERROR 501
#define DERRNO_AMQP_SYNTAX_ERROR 502
#define DERRNO_AMQP_COMMAND_INVALID 503
#define DERRNO_AMQP_CHANNEL_ERROR 504
#define DERRNO_AMQP_UNEXPECTED_FRAME 505
#define DERRNO_AMQP_RESOURCE_ERROR 506
#define DERRNO_AMQP_NOT_ALLOWED 530
#define DERRNO_AMQP_NOT_IMPLEMENTED 540
#define DERRNO_AMQP_INTERNAL_ERROR 541

// BEGIN lookup
#include <derrno/lookup.h>

// Returns the verdict for a number in the amqp domain, using an inline lookup.
static inline derrno_verdict derrno_amqp_classify(int32_t native) {
    static const derrno_verdict dense[2] = {
        0x00019707u, 0x8000a801u,
    };
    static const uint64_t sparse[128] = {
        0x0000000000000000u, 0x000003240043a602u, 0xffffffffffffffffu, 0xffffffffffffffffu,
        0xffffffffffffffffu, 0xffffffffffffffffu, 0xffffffffffffffffu, 0xffffffec00019805u,
        0xffffffffffffffffu, 0xffffffffffffffffu, 0xffffffffffffffffu, 0x0000032a02236210u,
        0x000002800043641bu, 0xffffffffffffffffu, 0x000003ee0043a805u, 0xffffffd800019707u,
        0xffffffffffffffffu, 0xffffffffffffffffu, 0xfffffff20042641bu, 0xffffffffffffffffu,
        0xffffffffffffffffu, 0xffffffffffffffffu, 0xffffffffffffffffu, 0xffffffffffffffffu,
        0x000003f40043a421u, 0xffffffde0042641bu, 0xffffffffffffffffu, 0xffffffffffffffffu,
        0xfffffff80042a424u, 0xffffffffffffffffu, 0x000002720003621au, 0xffffffffffffffffu,
        0xfffffbfc0001970au, 0xffffffffffffffffu, 0xffffffffffffffffu, 0xffffffffffffffffu,
        0xffffffe40042a425u, 0xffffffffffffffffu, 0xffffffffffffffffu, 0xfffffffe0041a421u,
        0xffffffffffffffffu, 0xfffffe000042641bu, 0xffffffffffffffffu, 0xffffffffffffffffu,
        0xffffffffffffffffu, 0xffffffffffffffffu, 0xffffffea00019604u, 0xffffffffffffffffu,
        0xffffffffffffffffu, 0xffffffffffffffffu, 0xffffffffffffffffu, 0x000003280223660bu,
        0xffffffffffffffffu, 0x000003ec0043a424u, 0xffffffffffffffffu, 0xffffffffffffffffu,
        0xffffffffffffffffu, 0xfffffff000019602u, 0xffffffffffffffffu, 0xffffffffffffffffu,
        0xffffffffffffffffu, 0xffffffffffffffffu, 0x0000043a0043a425u, 0x000003f20043a413u,
        0xffffffdc00019805u, 0xffffffffffffffffu, 0xffffffffffffffffu, 0xfffffff60001521au,
        0xffffffffffffffffu, 0x000002700003560bu, 0xffffffffffffffffu, 0xfffffbfa0001970au,
        0xffffffffffffffffu, 0xffffffffffffffffu, 0xffffffffffffffffu, 0xffffffe20042641bu,
        0xffffffffffffffffu, 0xffffffffffffffffu, 0xfffffffc0042a424u, 0xffffffffffffffffu,
        0xfffffdfe00019825u, 0xffffffffffffffffu, 0xfffffc000042641bu, 0xffffffffffffffffu,
        0xffffffffffffffffu, 0xffffffe80003a813u, 0xffffffffffffffffu, 0xffffffffffffffffu,
        0xffffffffffffffffu, 0xffffffffffffffffu, 0x000003260223a709u, 0xffffffffffffffffu,
        0x000003ea0043a424u, 0xffffffffffffffffu, 0xffffffffffffffffu, 0xffffffffffffffffu,
        0xffffffee0042641bu, 0xffffffffffffffffu, 0xffffffffffffffffu, 0xffffffffffffffffu,
        0x0000032c0a23a60du, 0x000004380243a707u, 0x000003f00043a413u, 0x0000019000000000u,
        0xffffffda00419708u, 0xffffffffffffffffu, 0xfffffff400419707u, 0xffffffffffffffffu,
        0x000004240043a709u, 0x0000026e0023a604u, 0xfffffbf80001970au, 0xffffffffffffffffu,
        0xffffffffffffffffu, 0xffffffffffffffffu, 0xffffffe00042a413u, 0xffffffffffffffffu,
        0xffffffffffffffffu, 0xfffffffa0042a424u, 0xffffffffffffffffu, 0xffffffffffffffffu,
        0xffffffffffffffffu, 0xfffffbfe0001970au, 0xffffffffffffffffu, 0xffffffffffffffffu,
        0xffffffffffffffffu, 0xffffffe60042641du, 0xffffffffffffffffu, 0xffffffffffffffffu,
    };
    static const struct derrno_index_ table = {
        dense, sparse, -517, -1, 0xb1adb4b5u, 1, 25, 0};
    return derrno_sparse_(&table, native);
}
// END lookup

#endif
