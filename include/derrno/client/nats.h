// SPDX-License-Identifier: Apache-2.0 OR MIT
//
// The adapter for nats.c. If your nats.h is not <nats/nats.h>, include it first.
//
//     jsErrCode js_err = 0;
//     struct derrno_code code = derrno_from_nats(js_Publish(&ack, js, subject, data, length, NULL, &js_err), &js_err);
#ifndef DERRNO_CLIENT_NATS_H
#define DERRNO_CLIENT_NATS_H

#include <derrno/nats.h>
#include <string.h>

#ifndef NATS_H_
#include <nats/nats.h>
#endif

// The text distinguishes the causes of one JetStream number.
static inline struct derrno_code derrno_nats_result_(natsStatus status, int32_t js_err, const char *text) {
    const struct derrno_code code = derrno_nats_code_(DERRNO_CAST(int32_t, status), js_err);
    return code.domain == DERRNO_DOMAIN_JETSTREAM && text ? derrno_with_text(code, text, strlen(text)) : code;
}

// Returns the code for the result of a call. `js_err` is the pointer that you gave to that call, or NULL if it takes none.
// Call this in the same thread and before the next call, because nats.c keeps the last error text for each thread.
//
// NATS_TIMEOUT from natsSubscription_Fetch() or _NextMsg() only means that no message arrived. From a publish it can also
// mean that the server denied permission, which it reports only to the connection's error handler.
//
// kvStore_Create() and the object store send several requests and return the status of the last, so declare them
// NON_ATOMIC. A failed compare-and-set is in doubt, because a former leader can refuse what its successor stores; for a
// stream with one replica, add the context DERRNO_JETSTREAM_CONTEXT_SINGLE_REPLICA.
static inline struct derrno_code derrno_from_nats(natsStatus status, const jsErrCode *js_err) {
    natsStatus last = NATS_OK;
    const char *text = nats_GetLastError(&last);
    return derrno_nats_result_(status, js_err ? DERRNO_CAST(int32_t, *js_err) : 0, last == status ? text : DERRNO_NULL_);
}

// Returns the code for a failed js_PublishAsync(), in its error handler. It is never a success, and unknown for NULL.
static inline struct derrno_code derrno_from_nats_async(const jsPubAckErr *error) {
    if (error == DERRNO_NULL_) return derrno_from_native(0, 0);
    return derrno_failure_(derrno_nats_result_(error->Err, DERRNO_CAST(int32_t, error->ErrCode), error->ErrText));
}

#endif
