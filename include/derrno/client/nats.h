// SPDX-License-Identifier: Apache-2.0 OR MIT
//
// The adapter for nats.c. If nats.h is not installed as <nats/nats.h>, include it before this
// header.
//
//     jsPubAck *ack = NULL;
//     jsErrCode js_err = 0;
//     natsStatus status = js_Publish(&ack, js, subject, data, length, NULL, &js_err);
//     struct derrno_status code = derrno_from_nats_publish(status, ack, &js_err);
#ifndef DERRNO_CLIENT_NATS_H
#define DERRNO_CLIENT_NATS_H

#include <derrno/nats.h>

#ifndef NATS_H_
#include <nats/nats.h>
#endif

// Returns the code for the result of a call. `js_err` is the pointer that you passed to that call,
// or NULL if the call has no such parameter. Call this function on the same thread and before the
// next nats.c call, because nats.c stores the last error message per thread.
//
// NATS_TIMEOUT from natsSubscription_Fetch() or _NextMsg() only means that no message arrived. When
// publishing, NATS_TIMEOUT can also mean that the server denied permission; that error is reported
// only to the connection's error handler.
//
// Most JetStream rejections are in doubt, including a failed compare-and-set, because one server
// can reject a request that another one applies. If only one server and one stream can receive the
// request, add DERRNO_FACT_UNREPLICATED with derrno_with_facts(). A second stream behind a leaf
// node makes that false. kvStore_Create() and the object store send several requests and return the
// status of the last one, so they need DERRNO_FACT_SEVERAL_STEPS.
static inline struct derrno_status derrno_from_nats(natsStatus status, const jsErrCode *js_err) {
    natsStatus last = NATS_OK;
    const char *text = nats_GetLastError(&last);
    return derrno_from_nats_client(DERRNO_CAST(int32_t, status),
                             js_err ? DERRNO_CAST(int32_t, *js_err) : 0,
                             last == status ? text : DERRNO_NULL_);
}

// Like derrno_from_nats(), for js_Publish() and js_PublishMsg(). nats.c accepts any JSON object as
// an acknowledgment, even from a plain subscriber, so NATS_OK is in doubt unless `ack` has a
// sequence number. A NULL `ack` is never a success.
static inline struct derrno_status derrno_from_nats_publish(natsStatus status, const jsPubAck *ack,
                                                            const jsErrCode *js_err) {
    if (status == NATS_OK && (ack == DERRNO_NULL_ || ack->Sequence == 0))
        return derrno_from_nats_client(DERRNO_CAST(int32_t, NATS_ERR), 0, DERRNO_NULL_);
    return derrno_from_nats(status, js_err);
}

// Returns the status for the result of natsConnection_Connect() or natsConnection_ConnectTo(). No
// request was sent, so even a timeout or a broken socket leaves nothing in doubt.
static inline struct derrno_status derrno_from_nats_connect(natsStatus status) {
    const struct derrno_status code = derrno_from_nats(status, DERRNO_NULL_);
    return status == NATS_OK ? code : derrno_with_facts(code, DERRNO_FACT_NOT_SENT);
}

// Returns the status for a failed js_PublishAsync() call. Call this function from the publish error
// handler. The code is never a success, and is unknown if `error` is NULL.
static inline struct derrno_status derrno_from_nats_async(const jsPubAckErr *error) {
    if (error == DERRNO_NULL_) return derrno_from_native(0, 0);
    return derrno_failure_(derrno_from_nats_client(DERRNO_CAST(int32_t, error->Err),
                                             DERRNO_CAST(int32_t, error->ErrCode), error->ErrText));
}

#endif
