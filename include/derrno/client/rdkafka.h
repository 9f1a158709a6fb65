// SPDX-License-Identifier: Apache-2.0 OR MIT
//
// The adapter for librdkafka. If rdkafka.h is not installed as <librdkafka/rdkafka.h>, include it
// before this header.
//
//     struct derrno_status code = derrno_from_rdkafka(message); // in the delivery report callback
//
// For an rd_kafka_resp_err_t returned by a call, use derrno_from_native(DERRNO_DOMAIN_KAFKA, err).
// If rd_kafka_produce() itself fails, the message was never queued, so add DERRNO_FACT_NOT_SENT.
// Never state DERRNO_FACT_SENT_ONCE for a delivery report: librdkafka resends a message after a
// leader change even with `retries=0`.
#ifndef DERRNO_CLIENT_RDKAFKA_H
#define DERRNO_CLIENT_RDKAFKA_H

#include <derrno/kafka.h>

#ifndef _RDKAFKA_H_
#include <librdkafka/rdkafka.h>
#endif

// Returns the code for a delivery report. This function checks the message's status as well as its
// `err` field, because the broker may have stored the message during one of librdkafka's earlier
// attempts. An error with the status "possibly persisted" gets DERRNO_FACT_RESENT. The code is
// unknown if `message` is NULL.
static inline struct derrno_status derrno_from_rdkafka(const rd_kafka_message_t *message) {
    if (message == DERRNO_NULL_) return derrno_from_native(0, 0);
    return derrno_from_kafka_delivery(DERRNO_CAST(int32_t, message->err),
                              DERRNO_CAST(int32_t, rd_kafka_message_status(message)));
}

#endif
