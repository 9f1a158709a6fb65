// SPDX-License-Identifier: Apache-2.0 OR MIT
//
// The adapter and the ready-made call for nats.c. If nats.h is not installed as <nats/nats.h>,
// include it before this header.
//
// To store a message exactly once, use derrno_jetstream_publish(). To classify a call yourself:
//
//     jsPubAck *ack = NULL;
//     jsErrCode js_err = 0;
//     natsStatus status = js_Publish(&ack, js, subject, data, length, NULL, &js_err);
//     struct derrno_status code = derrno_from_nats_publish(status, &ack, &js_err);
#ifndef DERRNO_CLIENT_NATS_H
#define DERRNO_CLIENT_NATS_H

#include <derrno/nats.h>
// vendor: if retry
#include <derrno/retry.h>
#include <limits.h>
#include <string.h>
// vendor: end

#ifndef NATS_H_
#include <nats/nats.h>
#endif

// Returns the code for the result of a call. `js_err` is the pointer that you passed to that call,
// or NULL if the call has no such parameter. Call this function on the same thread and before the
// next nats.c call, because nats.c stores the last error message per thread.
//
// NATS_OK from natsConnection_Publish() or js_PublishAsync() means only that the message was
// queued. It is not an acknowledgment, so do not report it to the retry loop.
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
// an acknowledgment, even from a plain subscriber, so NATS_OK is in doubt unless the acknowledgment
// has a sequence number. `ack` is the pointer that you passed to the call, and NULL is never a
// success.
static inline struct derrno_status derrno_from_nats_publish(natsStatus status, jsPubAck *const *ack,
                                                            const jsErrCode *js_err) {
    if (status == NATS_OK && (!ack || !*ack || (*ack)->Sequence == 0))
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

// vendor: if retry
// --- Publishing exactly once ---------------------------------------------------------------------

// A JetStream client with the settings of its deployment. Only the first two members are required.
// Threads may share it.
struct derrno_jetstream {
    natsConnection *connection;
    // A context of that connection. Its option `Wait` limits each attempt.
    jsCtx *context;
    // How long a call keeps retrying, or DERRNO_FOREVER. Zero means 30 seconds.
    int32_t timeout_ms;
    // The DERRNO_FACT_* values that hold for every request, such as DERRNO_FACT_UNREPLICATED.
    uint32_t facts;
    // The streams' shortest `duplicate_window`. If it is zero, a call reads the window from the
    // stream once a publish is in doubt, which requires the permission to publish to
    // $JS.API.STREAM.NAMES and $JS.API.STREAM.INFO.*. If that fails, the publish stays in doubt.
    int32_t dedup_window_ms;
    // See struct derrno_retry_options.
    void (*on_retry)(uint32_t attempts, struct derrno_status last, void *arg);
    void *arg;
};

// Internal: the arguments and the progress of a publish.
struct derrno_publish_ {
    const struct derrno_jetstream *js;
    const char *subject, *id;
    const void *data;
    size_t size;
    jsPubAck **ack;
    uint32_t started_at, sent_at;
    struct derrno_result result;
};

// Returns whether the subject has no empty token, wildcard, space or control character.
static inline bool derrno_nats_is_subject_(const char *subject) {
    for (const char *token = subject; token != DERRNO_NULL_; token++) {
        const size_t length = strcspn(token, ".");
        if (length == 0 || (length == 1 && (*token == '*' || *token == '>'))) return false;
        for (; *token != '.' && *token != '\0'; token++) {
            if (DERRNO_CAST(unsigned char, *token) <= ' ') return false;
        }
        if (*token == '\0') return true;
    }
    return false;
}

// A client or a server could ignore or change any other ID.
static inline bool derrno_nats_is_id_(const char *id) {
    if (id == DERRNO_NULL_ || *id == '\0') return false;
    while (*id >= '!' && *id <= '~') id++;
    return *id == '\0';
}

// Returns the options for a loop that has the rest of the call's timeout.
static inline struct derrno_retry_options derrno_publish_options_(
    const struct derrno_publish_ *call, int operation) {
    const int32_t timeout = derrno_call_timeout_(call->js->timeout_ms);
    const uint32_t elapsed = derrno_port_now_() - call->started_at;
    struct derrno_retry_options options;
    memset(&options, 0, sizeof options);
    options.operation = operation;
    if (timeout < 0 || timeout == DERRNO_FOREVER) {
        options.timeout_ms = timeout;
    } else if (elapsed < DERRNO_CAST(uint32_t, timeout)) {
        options.timeout_ms = timeout - DERRNO_CAST(int32_t, elapsed);
    }
    return options;
}

// Runs a loop that publishes the message, and adds it to the call's result.
static inline void derrno_publish_send_(struct derrno_publish_ *call,
                                        struct derrno_retry_options options) {
    const struct derrno_jetstream *const js = call->js;
    uint32_t attempts = call->result.attempts;
    struct derrno_status last = call->result.status;
    struct derrno_retry retry;
    jsPubOptions with_id;
    jsPubOptions_Init(&with_id);
    with_id.MsgId = call->id;
    options.facts = js->facts;
    DERRNO_RETRY_WITH(&retry, options) {
        if (js->on_retry && attempts > 0) js->on_retry(attempts, last, js->arg);
        attempts++;
        call->sent_at = derrno_port_now_();
        // nats.c would buffer the message, and could deliver it after the window.
        if (natsConnection_IsReconnecting(js->connection)) {
            derrno_retry_report_unsent(
                &retry, derrno_from_nats(NATS_CONNECTION_DISCONNECTED, DERRNO_NULL_));
        } else {
            jsPubAck *ack = DERRNO_NULL_;
            jsErrCode error = DERRNO_CAST(jsErrCode, 0);
            const natsStatus status = js_Publish(&ack, js->context, call->subject, call->data,
                                                 DERRNO_CAST(int, call->size), &with_id, &error);
            derrno_retry_report(&retry, derrno_from_nats_publish(status, &ack, &error));
            if (call->ack && derrno_retry_outcome(&retry) == DERRNO_DONE) {
                *call->ack = ack;
            } else {
                jsPubAck_Destroy(ack);
            }
        }
        last = derrno_retry_status(&retry);
    }
    call->result = derrno_retry_result(&retry);
    call->result.attempts = attempts;
    call->result.status = last;
}

// Returns the window of the subject's stream in milliseconds, or 0 if it cannot be read.
static inline int32_t derrno_publish_window_(const struct derrno_publish_ *call,
                                             struct derrno_status *last) {
    const int64_t ns_per_ms = 1000000;
    int64_t window = 0;
    struct derrno_retry retry;
    jsOptions filter;
    jsOptions_Init(&filter);
    filter.Stream.Info.SubjectsFilter = call->subject;
    // nats.c does not escape the filter, so the server could describe another subject's stream.
    if (strpbrk(call->subject, "\"\\")) return 0;
    DERRNO_RETRY_WITH(&retry, derrno_publish_options_(call, DERRNO_OP_READ)) {
        jsCtx *const context = call->js->context;
        jsStreamNamesList *names = DERRNO_NULL_;
        jsStreamInfo *info = DERRNO_NULL_;
        jsErrCode error = DERRNO_CAST(jsErrCode, 0);
        natsStatus status = js_StreamNames(&names, context, &filter, &error);
        if (status == NATS_OK && names->Count != 1) status = NATS_NOT_FOUND;
        if (status == NATS_OK)
            status = js_GetStreamInfo(&info, context, names->List[0], DERRNO_NULL_, &error);
        if (status == NATS_OK && info->Config) window = info->Config->Duplicates / ns_per_ms;
        derrno_retry_report(&retry, derrno_from_nats(status, &error));
        jsStreamInfo_Destroy(info);
        jsStreamNamesList_Destroy(names);
    }
    if (derrno_retry_outcome(&retry) != DERRNO_DONE) *last = derrno_retry_status(&retry);
    return window < DERRNO_FOREVER ? DERRNO_CAST(int32_t, window) : DERRNO_FOREVER - 1;
}

// Stores a message of `size` bytes in the subject's stream exactly once, even if replies are lost.
// It blocks until the stream has acknowledged the message, rejects it, or the timeout expires.
//
// `id` must identify the message, because the stream drops any later message with that ID. It
// consists of printable ASCII characters other than the space. If it or the subject is invalid, the
// call ends at once with NATS_INVALID_ARG or NATS_INVALID_SUBJECT.
//
// `first_sent_ms` is 0 for a new message. To resume a call that ended in doubt or was interrupted
// by a crash, pass the same ID and the value of nats_Now() from before the first call. A resumed
// call ends done or in doubt.
//
// Unless `ack` is NULL, it receives the acknowledgment, which you must destroy, or NULL if the
// outcome is not DERRNO_DONE.
//
// Limits:
//
// - The stream forgets an ID after its `duplicate_window`, so nothing is resent after half of the
//   window. An outage that lasts longer leaves the publish in doubt.
// - A copy that a partition holds up for longer than the window, in a socket or in nats.c's
//   reconnect buffer, is stored again.
// - After a restart, the server has forgotten the IDs of messages that were already removed, so a
//   publish to a work queue or an interest stream is not exactly-once.
// - Servers before 2.15.3 can remember the ID of a message that they did not store.
static inline struct derrno_result derrno_jetstream_publish(const struct derrno_jetstream *js,
                                                            const char *subject, const void *data,
                                                            size_t size, const char *id,
                                                            int64_t first_sent_ms, jsPubAck **ack) {
    const bool resumed = first_sent_ms != 0;
    const uint32_t now = derrno_port_now_();
    struct derrno_status lookup_error = derrno_from_native(0, 0);
    struct derrno_publish_ call = {
        js, subject, id, data, size, ack, now, now,
        derrno_not_started_(DERRNO_STOP_NOT_IDEMPOTENT, lookup_error, resumed)};
    struct derrno_retry_options options;
    int32_t window = js->dedup_window_ms;
    int64_t age = 0;
    if (ack) *ack = DERRNO_NULL_;
    if (!derrno_nats_is_subject_(subject) || !derrno_nats_is_id_(id) || size > INT_MAX ||
        (size > 0 && !data) || !js->connection || !js->context) {
        const int32_t error = derrno_nats_is_subject_(subject) ? DERRNO_NATS_INVALID_ARG
                                                               : DERRNO_NATS_INVALID_SUBJECT;
        const struct derrno_status status = derrno_from_native(DERRNO_DOMAIN_NATS, error);
        return derrno_not_started_(DERRNO_STOP_NOT_RETRYABLE,
                                   derrno_with_facts(status, DERRNO_FACT_NOT_SENT), resumed);
    }
    if (resumed) { // a time in the future shows that the clocks disagree, so the key may be old
        const int64_t wall_clock = nats_Now();
        const bool is_past = first_sent_ms > 0 && first_sent_ms <= wall_clock + 1;
        age = is_past ? wall_clock - first_sent_ms : INT32_MAX;
    } else if (window != 0) {
        options = derrno_publish_options_(&call, DERRNO_OP_UNIQUE);
        options.dedup_window_ms = window;
        derrno_publish_send_(&call, options);
        return call.result;
    } else { // the window matters only once an attempt is in doubt
        derrno_publish_send_(&call, derrno_publish_options_(&call, DERRNO_OP_SINGLE_WRITE));
        if (call.result.stop_reason != DERRNO_STOP_NOT_IDEMPOTENT) return call.result;
    }
    if (window == 0 && (resumed || derrno_publish_options_(&call, 0).timeout_ms > 0))
        window = derrno_publish_window_(&call, &lookup_error);
    options = derrno_publish_options_(&call, DERRNO_OP_UNIQUE);
    if (!resumed && options.timeout_ms == 0) {
        call.result.stop_reason = DERRNO_STOP_DEADLINE;
    } else if (window != 0) {
        age += derrno_port_now_() - call.sent_at;
        options.dedup_window_ms = window;
        options.key_age_ms = age < 1 ? 1 : age < INT32_MAX ? DERRNO_CAST(int32_t, age) : INT32_MAX;
        derrno_publish_send_(&call, options);
    } else if (resumed) {
        call.result.status = lookup_error;
    }
    return call.result;
}
// vendor: end

#endif
