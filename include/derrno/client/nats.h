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
#include <derrno/client/hosted.h>
#include <derrno/retry.h>
#include <stdlib.h>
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

// Like derrno_from_nats(), for js_Publish() and js_PublishMsg(). `ack` is the pointer that you
// passed to the call, and NULL is never a success.
//
// NATS_OK is in doubt unless the acknowledgment has a sequence number. nats.c accepts any JSON
// object, even from a plain subscriber. And nats-server 2.10 acknowledges a duplicate with the
// sequence 0 before the first copy is stored, which this function reports as the error 10158.
static inline struct derrno_status derrno_from_nats_publish(natsStatus status, jsPubAck *const *ack,
                                                            const jsErrCode *js_err) {
    if (status != NATS_OK || (ack && *ack && (*ack)->Sequence > 0))
        return derrno_from_nats(status, js_err);
    const bool is_from_stream = ack && *ack && (*ack)->Stream;
    return derrno_from_nats_client(
        DERRNO_CAST(int32_t, NATS_ERR),
        is_from_stream ? DERRNO_JETSTREAM_STREAM_DUPLICATE_MESSAGE_CONFLICT : 0, DERRNO_NULL_);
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
    return derrno_failure_(derrno_from_nats_client(
        DERRNO_CAST(int32_t, error->Err), DERRNO_CAST(int32_t, error->ErrCode), error->ErrText));
}

// vendor: if retry
// --- Publishing exactly once ---------------------------------------------------------------------

#if NATS_VERSION_NUMBER < 0x030401
#error "derrno needs nats.c 3.4.1 or later"
#endif

// A JetStream client with the settings of its deployment. Only the first two members are required.
// Threads may share it, and you may copy it.
struct derrno_jetstream {
    natsConnection *connection;
    // A context of that connection. Its option `Wait` limits each attempt.
    jsCtx *context;
    // How long a call keeps retrying, or DERRNO_FOREVER. Zero means 30 seconds.
    int32_t timeout_ms;
    // The DERRNO_FACT_* values that hold for every request, such as DERRNO_FACT_UNREPLICATED.
    uint32_t facts;
    // The streams' shortest `duplicate_window`. If it is zero, a call reads the window from the
    // stream before it resends a message. That requires the permission to publish to
    // $JS.API.STREAM.NAMES and $JS.API.STREAM.INFO.*, and a subject that is not mapped.
    int32_t dedup_window_ms;
    // See struct derrno_retry_options.
    void (*on_retry)(uint32_t attempts, struct derrno_status last, void *arg);
    void *arg;
};

// --- Internal: the message -----------------------------------------------------------------------

#define DERRNO_NATS_ID_HEADER_ "Nats-Msg-Id"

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

// Returns whether the name or value of another header contains the name of the ID's header.
// nats-server 2.10 looks only at the first occurrence of that text, and nats.c chooses the order.
static inline bool derrno_nats_may_hide_id_(const char *text) {
    return text && strstr(text, DERRNO_NATS_ID_HEADER_);
}

// Copies the values of a header. Those of the ID must agree with `*id`, which they replace if it is
// NULL.
static inline natsStatus derrno_nats_copy_header_(natsMsg *to, natsMsg *from, const char *key,
                                                  const char **id, bool *may_hide_id) {
    const char **values = DERRNO_NULL_;
    int count = 0;
    natsStatus status = natsMsgHeader_Values(from, key, &values, &count);
    for (int i = 0; status == NATS_OK && i < count; i++) {
        if (strcmp(key, DERRNO_NATS_ID_HEADER_) != 0) {
            status = natsMsgHeader_Add(to, key, values[i]);
            *may_hide_id |= derrno_nats_may_hide_id_(key) || derrno_nats_may_hide_id_(values[i]);
        } else if (*id && strcmp(*id, values[i]) != 0) {
            status = NATS_INVALID_ARG;
        } else {
            *id = values[i];
        }
    }
    free(values);
    return status;
}

// Copies a message, to which js_PublishMsg() would add headers, and gives the copy its ID.
static inline natsStatus derrno_nats_copy_(natsMsg **copy, natsMsg *message, const char *id,
                                           bool resumed, bool *may_hide_id, const char **note) {
    const char *const subject = natsMsg_GetSubject(message), **keys = DERRNO_NULL_;
    char random_id[DERRNO_ID_LENGTH_ + 1];
    int count = 0;
    if (!derrno_nats_is_subject_(subject)) return NATS_INVALID_SUBJECT;
    natsStatus status = natsMsgHeader_Keys(message, &keys, &count);
    if (status == NATS_OK || status == NATS_NOT_FOUND) {
        status = natsMsg_Create(copy, subject, DERRNO_NULL_, natsMsg_GetData(message),
                                natsMsg_GetDataLength(message));
    }
    for (int i = 0; status == NATS_OK && i < count; i++) {
        status = derrno_nats_copy_header_(*copy, message, keys[i], &id, may_hide_id);
    }
    free(keys);
    if (status == NATS_INVALID_ARG) *note = "the message has two different IDs";
    if (status != NATS_OK) return status;
    if (!id && !resumed) {
        if (!derrno_random_id_(random_id)) return *note = DERRNO_NO_ID_NOTE_, NATS_SYS_ERROR;
        id = random_id;
    }
    if (!derrno_nats_is_id_(id)) return *note = "the ID is missing or invalid", NATS_INVALID_ARG;
    return natsMsgHeader_Set(*copy, DERRNO_NATS_ID_HEADER_, id);
}

// Returns NATS_OK if a request can be sent now. While nats.c reconnects, it would buffer the
// request, and could deliver it after the window.
static inline natsStatus derrno_nats_ready_(natsConnection *connection) {
    const natsConnStatus state = natsConnection_Status(connection);
    if (state == NATS_CONN_STATUS_CLOSED) return NATS_CONNECTION_CLOSED;
    if (state == NATS_CONN_STATUS_DRAINING_PUBS) return NATS_DRAINING;
    const bool is_connected =
        state == NATS_CONN_STATUS_CONNECTED || state == NATS_CONN_STATUS_DRAINING_SUBS;
    return is_connected ? NATS_OK : NATS_CONNECTION_DISCONNECTED;
}

// --- Internal: the window ------------------------------------------------------------------------
// When many replies are lost at once, the server is in trouble, and must not get two more requests
// for each of them. So one call at a time reads a window, and gives it to all the running calls of
// the same context and stream. Nothing is kept for later calls, which could miss a change.

#define DERRNO_UNKNOWN_WINDOW_ (-1)

// What a call is doing to learn its window.
enum derrno_lookup_ {
    DERRNO_LOOKUP_IDLE_, // nothing: it does not need the window yet, or it has an answer
    DERRNO_LOOKUP_WAITING_, // for another call's answer, or for its own turn to read
    DERRNO_LOOKUP_READING_ // from the server; at most one call of a context does so
};

// A running call. It is on the heap, so that an exception from `on_retry` cannot corrupt the list.
struct derrno_publish_ {
    // These are set before the call joins the list. Other calls read the context and the subject.
    jsCtx *context;
    natsMsg *message;
    bool may_hide_id;
    // Other calls change the rest, so the list's lock guards it.
    struct derrno_publish_ *previous, *next;
    enum derrno_lookup_ lookup;
    int64_t window_ms;
    struct derrno_status error; // why the window is still unknown after a lookup
};

// The running calls of one source file, as a doubly linked list. A function that takes the lock
// also releases it, and makes no request in between.
struct derrno_publishes_ {
    struct derrno_monitor_ monitor;
    struct derrno_publish_ *first;
};

static inline struct derrno_publishes_ *derrno_publishes_of_file_(void) {
    static struct derrno_publishes_ all = {DERRNO_MONITOR_INITIALIZER_, DERRNO_NULL_};
    return &all;
}

static inline void derrno_publish_join_(struct derrno_publish_ *call) {
    struct derrno_publishes_ *const all = derrno_publishes_of_file_();
    derrno_monitor_lock_(&all->monitor);
    call->next = all->first;
    if (call->next) call->next->previous = call;
    all->first = call;
    derrno_monitor_unlock_(&all->monitor);
}

static inline void derrno_publish_leave_(struct derrno_publish_ *call) {
    struct derrno_publishes_ *const all = derrno_publishes_of_file_();
    derrno_monitor_lock_(&all->monitor);
    if (all->first == call) all->first = call->next;
    if (call->previous) call->previous->next = call->next;
    if (call->next) call->next->previous = call->previous;
    derrno_monitor_unlock_(&all->monitor);
}

static inline bool derrno_nats_matches_(const char *pattern, const char *subject) {
    while (strcmp(pattern, ">") != 0) {
        const size_t expected = strcspn(pattern, "."), length = strcspn(subject, ".");
        const bool is_wildcard = expected == 1 && *pattern == '*';
        if (!is_wildcard && (expected != length || memcmp(pattern, subject, length) != 0))
            return false;
        pattern += expected, subject += length;
        if (*pattern == '\0' || *subject == '\0') return *pattern == *subject;
        pattern++, subject++;
    }
    return true;
}

static inline bool derrno_nats_stores_(const jsStreamInfo *stream, const char *subject) {
    for (int i = 0; stream && stream->Config && i < stream->Config->SubjectsLen; i++) {
        if (derrno_nats_matches_(stream->Config->Subjects[i], subject)) return true;
    }
    return false;
}

static inline struct derrno_status derrno_nats_find_stream_(const struct derrno_jetstream *js,
                                                            const char *subject,
                                                            jsStreamInfo **stream) {
    jsStreamNamesList *names = DERRNO_NULL_;
    jsErrCode error = DERRNO_CAST(jsErrCode, 0);
    jsOptions filter;
    jsOptions_Init(&filter);
    filter.Stream.Info.SubjectsFilter = subject;
    natsStatus status = js_StreamNames(&names, js->context, &filter, &error);
    if (status == NATS_OK) status = derrno_nats_ready_(js->connection);
    if (status == NATS_OK)
        status = js_GetStreamInfo(stream, js->context, names->List[0], DERRNO_NULL_, &error);
    // nats.c does not escape the filter, so the server could describe another subject's stream.
    if (status == NATS_OK && !derrno_nats_stores_(*stream, subject)) status = NATS_NOT_FOUND;
    jsStreamNamesList_Destroy(names);
    return derrno_from_nats(status, &error);
}

// The caller must hold the lock.
static inline bool derrno_publishes_have_reader_(const struct derrno_publishes_ *all,
                                                 const jsCtx *context) {
    for (const struct derrno_publish_ *each = all->first; each; each = each->next) {
        if (each->context == context && each->lookup == DERRNO_LOOKUP_READING_) return true;
    }
    return false;
}

// Waits while another call of the context reads. Returns false if this call has an answer by then.
// Otherwise it is now the reader, and must call derrno_publish_share_().
static inline bool derrno_publish_become_reader_(struct derrno_publish_ *call) {
    struct derrno_publishes_ *const all = derrno_publishes_of_file_();
    derrno_monitor_lock_(&all->monitor);
    if (call->window_ms == DERRNO_UNKNOWN_WINDOW_) call->lookup = DERRNO_LOOKUP_WAITING_;
    while (call->lookup == DERRNO_LOOKUP_WAITING_ &&
           derrno_publishes_have_reader_(all, call->context)) {
        derrno_monitor_wait_(&all->monitor);
    }
    const bool is_reader = call->lookup == DERRNO_LOOKUP_WAITING_;
    if (is_reader) call->lookup = DERRNO_LOOKUP_READING_;
    derrno_monitor_unlock_(&all->monitor);
    return is_reader;
}

// Gives the result of a lookup to every call that it answers. That always includes the reader,
// whose turn thereby ends.
static inline void derrno_publish_share_(const struct derrno_publish_ *reader,
                                         struct derrno_status status, const jsStreamInfo *stream) {
    const int64_t ns_per_ms = 1000000;
    struct derrno_publishes_ *const all = derrno_publishes_of_file_();
    // A missing stream says nothing about other subjects, but a timeout does.
    const bool concerns_all = derrno_kind(derrno_classify(status)) != DERRNO_KIND_NOT_FOUND;
    derrno_monitor_lock_(&all->monitor);
    for (struct derrno_publish_ *each = all->first; each; each = each->next) {
        if (each->context != reader->context || each->window_ms != DERRNO_UNKNOWN_WINDOW_) continue;
        const char *const subject = natsMsg_GetSubject(each->message);
        const bool is_same_subject = strcmp(subject, natsMsg_GetSubject(reader->message)) == 0;
        if (derrno_nats_stores_(stream, subject)) {
            const int64_t window_ns = stream->Config->Duplicates;
            each->window_ms = window_ns > 0 ? window_ns / ns_per_ms : 0;
            each->lookup = DERRNO_LOOKUP_IDLE_;
        } else if (!derrno_succeeded(status) && (concerns_all || is_same_subject)) {
            each->error = status;
            each->lookup = DERRNO_LOOKUP_IDLE_;
        }
    }
    derrno_monitor_wake_(&all->monitor);
    derrno_monitor_unlock_(&all->monitor);
}

// Returns the window in milliseconds, or else DERRNO_UNKNOWN_WINDOW_ and an error.
static inline int64_t derrno_publish_window_(const struct derrno_jetstream *js,
                                             struct derrno_publish_ *call,
                                             struct derrno_status *error) {
    struct derrno_publishes_ *const all = derrno_publishes_of_file_();
    if (js->dedup_window_ms != 0)
        return js->dedup_window_ms == DERRNO_FOREVER ? INT64_MAX : js->dedup_window_ms;
    if (derrno_publish_become_reader_(call)) {
        jsStreamInfo *stream = DERRNO_NULL_;
        const struct derrno_status status =
            derrno_nats_find_stream_(js, natsMsg_GetSubject(call->message), &stream);
        derrno_publish_share_(call, status, stream);
        jsStreamInfo_Destroy(stream);
    }
    derrno_monitor_lock_(&all->monitor);
    const int64_t window_ms = call->window_ms;
    *error = call->error;
    derrno_monitor_unlock_(&all->monitor);
    return window_ms;
}

// --- Internal: the loop --------------------------------------------------------------------------

// Publishes a copy, and stores its acknowledgment if it succeeds and `ack` is not NULL.
static inline struct derrno_status derrno_publish_send_(const struct derrno_publish_ *call,
                                                        jsPubOptions *options, jsPubAck **ack) {
    jsPubAck *received = DERRNO_NULL_;
    jsErrCode error = DERRNO_CAST(jsErrCode, 0);
    const natsStatus sent = js_PublishMsg(&received, call->context, call->message, options, &error);
    const struct derrno_status status = derrno_from_nats_publish(sent, &received, &error);
    if (ack && derrno_succeeded(status)) {
        *ack = received;
    } else {
        jsPubAck_Destroy(received);
    }
    return status;
}

// `age_ms` is the time since the first copy that may have been stored, or negative if there is
// none.
static inline struct derrno_result derrno_publish_run_(const struct derrno_jetstream *js,
                                                       struct derrno_publish_ *call,
                                                       jsPubOptions *expected, int64_t age_ms,
                                                       jsPubAck **ack) {
    struct derrno_retry retry;
    struct derrno_retry_options options;
    struct derrno_result result =
        derrno_not_started_(DERRNO_STOP_DEDUP_WINDOW, derrno_from_native(0, 0), age_ms >= 0);
    uint32_t aged_at = derrno_port_now_();
    bool lacks_window = false;
    memset(&options, 0, sizeof options);
    options.timeout_ms = derrno_call_timeout_(js->timeout_ms);
    options.operation = DERRNO_OP_UNIQUE;
    options.facts = js->facts;
    // A healthy publish does not need the window, so each attempt checks it instead of the loop.
    options.dedup_window_ms = js->dedup_window_ms < 0 ? js->dedup_window_ms : DERRNO_FOREVER;
    options.resumed = age_ms >= 0;
    options.on_retry = js->on_retry, options.arg = js->arg;
    DERRNO_RETRY_WITH(&retry, options) {
        if (age_ms >= 0 && call->may_hide_id) {
            result.stop_reason = DERRNO_STOP_DEDUP_WINDOW;
            result.note = "another header contains the text " DERRNO_NATS_ID_HEADER_
                          ", so the server could miss the ID";
            return result; // as it was before this attempt
        }
        natsStatus ready = derrno_nats_ready_(js->connection);
        struct derrno_status error = result.status;
        int64_t window_ms = INT64_MAX;
        if (ready == NATS_OK && age_ms >= 0) {
            window_ms = derrno_publish_window_(js, call, &error);
            ready = derrno_nats_ready_(js->connection);
        }
        const uint32_t now = derrno_port_now_();
        if (age_ms >= 0) age_ms += now - aged_at;
        aged_at = now;
        lacks_window = window_ms == DERRNO_UNKNOWN_WINDOW_;
        if (lacks_window) {
            derrno_retry_report_unsent(&retry, error);
        } else if (age_ms >= window_ms / 2) {
            result.stop_reason = DERRNO_STOP_DEDUP_WINDOW;
            return result; // as it was before this attempt
        } else if (ready != NATS_OK) {
            derrno_retry_report(&retry, derrno_with_facts(derrno_from_nats(ready, DERRNO_NULL_),
                                                          DERRNO_FACT_NOT_SENT));
        } else {
            derrno_retry_report(&retry, derrno_publish_send_(call, expected, ack));
        }
        result = derrno_retry_result(&retry);
        if (age_ms < 0 && result.outcome == DERRNO_IN_DOUBT) age_ms = 0;
    }
    result = derrno_retry_result(&retry);
    if (lacks_window) {
        result.stop_reason = DERRNO_STOP_DEDUP_WINDOW;
        result.note = "the stream's window could not be read; the server may be down; if it was "
                      "up, set `dedup_window_ms`, or, unless the subject is mapped, permit "
                      "$JS.API.STREAM.NAMES and $JS.API.STREAM.INFO.*";
    }
    return result;
}

// Returns the age of a resumed message, or -1 for a new one. A time in the future shows that the
// clocks disagree, so the message may have any age.
static inline int64_t derrno_publish_age_(int64_t first_sent_ms) {
    if (first_sent_ms == 0) return -1;
    const int64_t now = nats_Now() + 1; // both times are rounded down
    const int64_t above_any_window = INT64_MAX / 4;
    return first_sent_ms > 0 && first_sent_ms <= now ? now - first_sent_ms : above_any_window;
}

// --- The call ------------------------------------------------------------------------------------

// Like js_PublishMsg(), but stores the message exactly once, even if replies are lost. It sends the
// message's headers and the expectations in `options`, which may be NULL, and changes neither.
//
// The stream drops a message whose ID it has seen within its `duplicate_window`. The ID is the
// option `MsgId` or the header Nats-Msg-Id, and is random if both are missing. It consists of
// printable ASCII characters other than the space. An invalid ID, two different IDs, or an invalid
// subject end the call at once with NATS_INVALID_ARG or NATS_INVALID_SUBJECT. It also ends with
// NATS_INVALID_ARG if `js`, one of its required members, or `message` is NULL.
//
// `first_sent_ms` is 0 for a new message. To resume a call that ended in doubt or was interrupted
// by a crash, pass the same ID, which must be your own, and the value of nats_Now() from before the
// first call. A resumed call ends done or in doubt. Never give two different messages the same ID,
// as by reusing `options`: the stream drops the second one, and its call is done.
//
// Unless `ack` is NULL, it receives the acknowledgment, which you must destroy, or NULL if the
// outcome is not DERRNO_DONE.
//
// A message in doubt is resent only during the first half of the window. After that, or if the
// window cannot be read, the call stops with DERRNO_STOP_DEDUP_WINDOW. Concurrent calls from one
// source file share the lookup of the window.
//
// The call also stops with that reason, instead of resending, if another header's name or value, or
// an expectation, contains the text Nats-Msg-Id, because nats-server 2.10 can then miss the ID. See
// docs/systems/nats.md for the other limits.
static inline struct derrno_result derrno_jetstream_publish(const struct derrno_jetstream *js,
                                                            natsMsg *message,
                                                            const jsPubOptions *options,
                                                            int64_t first_sent_ms, jsPubAck **ack) {
    const bool resumed = first_sent_ms != 0;
    struct derrno_publish_ *const call =
        DERRNO_CAST(struct derrno_publish_ *, calloc(1, sizeof *call));
    natsStatus status = NATS_NO_MEMORY;
    const char *note = DERRNO_NULL_;
    struct derrno_result result;
    jsPubOptions expected;
    jsPubOptions_Init(&expected);
    if (options) expected = *options;
    if (ack) *ack = DERRNO_NULL_;
    if (!js || !js->connection || !js->context || !message) {
        status = NATS_INVALID_ARG, note = "`js`, its connection or context, or `message` is NULL";
    } else if (call) {
        call->may_hide_id = derrno_nats_may_hide_id_(expected.ExpectStream) ||
                            derrno_nats_may_hide_id_(expected.ExpectLastMsgId);
        status = derrno_nats_copy_(&call->message, message, expected.MsgId, resumed,
                                   &call->may_hide_id, &note);
    }
    if (status == NATS_OK) {
        call->context = js->context, call->window_ms = DERRNO_UNKNOWN_WINDOW_;
        derrno_publish_join_(call);
        result = derrno_publish_run_(js, call, &expected, derrno_publish_age_(first_sent_ms), ack);
        derrno_publish_leave_(call);
    } else {
        const struct derrno_status error =
            derrno_from_native(DERRNO_DOMAIN_NATS, DERRNO_CAST(int32_t, status));
        result = derrno_not_started_(DERRNO_STOP_NOT_RETRYABLE,
                                     derrno_with_facts(error, DERRNO_FACT_NOT_SENT), resumed);
        result.note = note;
    }
    if (call) natsMsg_Destroy(call->message);
    free(call);
    return result;
}
// vendor: end

#endif
