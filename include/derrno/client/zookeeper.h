// SPDX-License-Identifier: Apache-2.0 OR MIT
//
// The adapter and the ready-made calls for libzookeeper. If zookeeper.h is not installed as
// <zookeeper/zookeeper.h>, include it before this header.
//
// To write exactly once, use derrno_zookeeper_create_once() or derrno_zookeeper_set_locked(). Like
// libzookeeper's blocking calls, they require -DTHREADED. To classify a call yourself:
//
//     struct derrno_status code = DERRNO_ZOOKEEPER_CALL(zh, zoo_delete(zh, path, -1));
#ifndef DERRNO_CLIENT_ZOOKEEPER_H
#define DERRNO_CLIENT_ZOOKEEPER_H

#include <derrno/zookeeper.h>
#include <errno.h>
// vendor: if retry
#include <derrno/retry.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
// vendor: end

#ifndef ZOOKEEPER_H_
#include <zookeeper/zookeeper.h>
#endif

// Returns ZOK if a request can be sent now. Otherwise it returns an error to pass to
// derrno_from_zookeeper(): ENOTCONN while libzookeeper is connecting, or ZINVALIDSTATE if the
// session has ended or `zh` is NULL. After ZINVALIDSTATE, you must open a new handle.
static inline int derrno_zookeeper_ready(zhandle_t *zh) {
    const int state = zh == DERRNO_NULL_ ? ZOO_EXPIRED_SESSION_STATE : zoo_state(zh);
    if (state == ZOO_EXPIRED_SESSION_STATE || state == ZOO_AUTH_FAILED_STATE) return ZINVALIDSTATE;
    return derrno_succeeded(derrno_from_zookeeper_state(state)) ? ZOK : ENOTCONN;
}

// Returns the code for the result of a call or a completion callback: ZOK, a ZooKeeper error, or a
// positive errno value. If the session has expired in the meantime, the code reports the expiry.
// `zh` may be NULL. An errno value without a handle means that zookeeper_init() failed, so nothing
// was sent.
//
// Pass only the result of a whole zoo_multi(), not the `err` of one of its operations, which is
// also 0 if the operation was rolled back. ZOK from an asynchronous call, such as zoo_acreate(),
// means only that the request was queued; pass the result that its completion receives.
static inline struct derrno_status derrno_from_zookeeper(zhandle_t *zh, int rc) {
    if (rc == ENOTCONN && derrno_zookeeper_ready(zh) == ZINVALIDSTATE) rc = ZINVALIDSTATE;
    if (rc == ENOTCONN || (rc > 0 && zh == DERRNO_NULL_)) return derrno_from_connect(rc);
    return rc > 0 ? derrno_from_errno(rc)
                  : derrno_from_zookeeper_client(rc, zh == DERRNO_NULL_ ? 0 : zoo_state(zh));
}

// Makes the call only if the handle is connected, and returns the resulting code. A request on a
// disconnected handle can keep libzookeeper from connecting for many seconds. `zh` is evaluated
// more than once.
#define DERRNO_ZOOKEEPER_CALL(zh, call) \
    derrno_from_zookeeper(zh, derrno_zookeeper_ready(zh) == ZOK ? (call) : ENOTCONN)

// vendor: if retry
#ifdef THREADED
// --- Writing exactly once ------------------------------------------------------------------------

// A ZooKeeper client with the settings of its deployment. Only `handle` or `get_handle` is
// required. Threads may share it. Do not make its calls in a watcher or a completion callback.
struct derrno_zookeeper {
    // With a fixed handle, a call stops when the session expires.
    zhandle_t *handle;
    // If this is set, it is called before each request, and returns the handle to use instead. By
    // replacing a handle for which is_unrecoverable() is not ZOK, it lets a call continue in a new
    // session. Do not close a handle that another thread's call may still be using.
    zhandle_t *(*get_handle)(void *arg);
    // The ACL of new nodes. NULL means ZOO_OPEN_ACL_UNSAFE.
    const struct ACL_vector *acl;
    // How long a call keeps retrying, or DERRNO_FOREVER. Zero means 30 seconds.
    int32_t timeout_ms;
    // The DERRNO_FACT_* values that hold for every request.
    uint32_t facts;
    // The servers' `jute.maxbuffer`. Zero means its default of 0xfffff bytes. A server drops the
    // connection after a larger request, so the calls reject one. They count the paths, the ACL and
    // the framing, but cannot see a chroot: subtract twice its length.
    size_t max_request_size;
    // See struct derrno_retry_options.
    void (*on_retry)(uint32_t attempts, struct derrno_status last, void *arg);
    // Passed to `get_handle` and `on_retry`.
    void *arg;
};

// Internal: the arguments of a call.
struct derrno_zookeeper_write_ {
    const struct derrno_zookeeper *zk;
    const char *path, *data;
    size_t size;
};

static inline struct derrno_zookeeper_write_ derrno_zookeeper_arguments_(
    const struct derrno_zookeeper *zk, const char *path, const void *data, size_t size) {
    const struct derrno_zookeeper_write_ call = {
        zk, path, size == 0 ? "" : DERRNO_CAST(const char *, data), size};
    return call;
}

static inline zhandle_t *derrno_zookeeper_handle_(const struct derrno_zookeeper *zk) {
    return zk->get_handle ? zk->get_handle(zk->arg) : zk->handle;
}

// Returns whether a path is absolute and has no empty name. libzookeeper checks its characters.
static inline bool derrno_zookeeper_is_path_(const char *path) {
    return path && *path == '/' && path[strlen(path) - 1] != '/' && !strstr(path, "//");
}

// `other_bytes` is the size of the request without its header, the path and the data.
static inline bool derrno_zookeeper_is_valid_(const struct derrno_zookeeper_write_ *call,
                                              size_t other_bytes) {
    const size_t header = 8, lengths = 2 * 4, default_limit = 0xfffff;
    const size_t limit = call->zk->max_request_size ? call->zk->max_request_size : default_limit;
    return derrno_zookeeper_is_path_(call->path) && call->data && call->size <= INT_MAX &&
           header + lengths + strlen(call->path) + call->size + other_bytes <= limit;
}

static inline struct derrno_result derrno_zookeeper_bad_input_(bool resumed) {
    const struct derrno_status status = derrno_from_zookeeper(DERRNO_NULL_, ZBADARGUMENTS);
    return derrno_not_started_(DERRNO_STOP_NOT_RETRYABLE,
                               derrno_with_facts(status, DERRNO_FACT_NOT_SENT), resumed);
}

static inline struct derrno_retry_options derrno_zookeeper_options_(
    const struct derrno_zookeeper *zk, int operation, bool resumed) {
    struct derrno_retry_options options;
    memset(&options, 0, sizeof options);
    options.timeout_ms = derrno_call_timeout_(zk->timeout_ms);
    options.operation = operation;
    options.facts = zk->facts;
    options.resumed = resumed;
    return options;
}

// Starts an attempt. Returns a connected handle, or reports the attempt and returns NULL.
static inline zhandle_t *derrno_zookeeper_start_(const struct derrno_zookeeper *zk,
                                                 struct derrno_retry *retry) {
    const uint32_t earlier = derrno_retry_attempts(retry) - 1;
    if (zk->on_retry && earlier > 0) zk->on_retry(earlier, derrno_retry_status(retry), zk->arg);
    zhandle_t *const zh = derrno_zookeeper_handle_(zk);
    const int ready = derrno_zookeeper_ready(zh);
    if (ready == ZOK) return zh;
    derrno_retry_report_unsent(retry, derrno_from_zookeeper(zh, ready));
    return DERRNO_NULL_;
}

static inline void derrno_zookeeper_ignore_(int result, const char *path, const void *data) {
    (void)result, (void)path, (void)data;
}

// Reads the node to find out who created it.
static inline enum derrno_verification derrno_zookeeper_find_node_(const struct derrno_retry *retry,
                                                                   void *arg) {
    const struct derrno_zookeeper_write_ *const call =
        DERRNO_CAST(const struct derrno_zookeeper_write_ *, arg);
    zhandle_t *const zh = derrno_zookeeper_handle_(call->zk);
    char *const stored = DERRNO_CAST(char *, malloc(call->size + 1));
    int length = DERRNO_CAST(int, call->size);
    struct Stat node;
    if (!stored) return DERRNO_UNREACHABLE;
    // Sync first, so that the read sees every committed write.
    struct derrno_status status = DERRNO_ZOOKEEPER_CALL(
        zh, zoo_async(zh, call->path, derrno_zookeeper_ignore_, DERRNO_NULL_));
    memset(&node, 0, sizeof node);
    if (derrno_succeeded(status))
        status = DERRNO_ZOOKEEPER_CALL(zh, zoo_get(zh, call->path, 0, stored, &length, &node));
    const bool is_ours = derrno_succeeded(status) && node.ephemeralOwner == 0 &&
                         DERRNO_CAST(size_t, node.dataLength) == call->size &&
                         memcmp(stored, call->data, call->size) == 0;
    free(stored);
    if (is_ours) return DERRNO_FOUND;
    // Other data shows that another client created the node only if nobody has changed it.
    if (derrno_succeeded(status)) return node.version == 0 ? DERRNO_RULED_OUT : DERRNO_NOT_FOUND;
    if (DERRNO_IS(status, ZOOKEEPER, NONODE)) return DERRNO_NOT_FOUND;
    const int reading = DERRNO_OP_READ | (retry->operation_ & DERRNO_OP_NEW_SESSION);
    if (derrno_may_retry(derrno_classify(status), reading)) return DERRNO_UNREACHABLE;
    return DERRNO_CAST(enum derrno_verification, 0); // any other value settles nothing
}

// Creates a persistent node with `size` bytes of data exactly once, even if replies are lost. Its
// parent must exist. The data should identify the request: if the node exists, the call is done if
// it has the same data, and otherwise fails with ZNODEEXISTS.
//
// Set `resumed` to repeat a call that ended in doubt or was interrupted by a crash. If the path is
// relative or has an empty name, or the request is too large, the call ends at once with
// ZBADARGUMENTS.
//
// Limits:
//
// - A node that is deleted before a resend is created again.
// - If the node exists, the call ends in doubt if it may not read the node, or if a reply was lost
//   and the data has been changed since.
static inline struct derrno_result derrno_zookeeper_create_once(const struct derrno_zookeeper *zk,
                                                                const char *path, const void *data,
                                                                size_t size, bool resumed) {
    struct derrno_zookeeper_write_ call = derrno_zookeeper_arguments_(zk, path, data, size);
    const struct ACL_vector *const acl = zk->acl ? zk->acl : &ZOO_OPEN_ACL_UNSAFE;
    struct derrno_retry_options options = derrno_zookeeper_options_(
        zk, DERRNO_OP_UNIQUE | (zk->get_handle ? DERRNO_OP_NEW_SESSION : 0), resumed);
    struct derrno_retry retry;
    size_t other_bytes = 2 * 4; // the ACL's length and the flags
    for (int32_t i = 0; i < acl->count; i++) { // the permissions, and two strings with lengths
        other_bytes += 3 * 4 + strlen(acl->data[i].id.scheme) + strlen(acl->data[i].id.id);
    }
    if (!derrno_zookeeper_is_valid_(&call, other_bytes))
        return derrno_zookeeper_bad_input_(resumed);
    options.dedup_window_ms = DERRNO_FOREVER;
    options.verify = derrno_zookeeper_find_node_;
    options.arg = &call;
    DERRNO_RETRY_WITH(&retry, options) {
        zhandle_t *const zh = derrno_zookeeper_start_(zk, &retry);
        if (!zh) continue;
        const int rc =
            zoo_create(zh, path, call.data, DERRNO_CAST(int, size), acl, 0, DERRNO_NULL_, 0);
        derrno_retry_report(&retry, derrno_from_zookeeper(zh, rc));
    }
    return derrno_retry_result(&retry);
}

// Sets a node's data only while a lock is held. `lock` is the full path of the ephemeral sequential
// node with which the caller won the lock. The server checks it in the same transaction, so a
// former holder cannot write. If either node is missing, the call fails with ZNONODE.
//
// The other arguments are those of derrno_zookeeper_create_once().
//
// Limits:
//
// - If a reply is lost and the lock is then lost too, the call ends in doubt: the data may have
//   been set, but only while the lock was held.
// - A resend sets the data again, so make one call at a time for each node.
static inline struct derrno_result derrno_zookeeper_set_locked(const struct derrno_zookeeper *zk,
                                                               const char *lock, const char *path,
                                                               const void *data, size_t size,
                                                               bool resumed) {
    const struct derrno_zookeeper_write_ call = derrno_zookeeper_arguments_(zk, path, data, size);
    const size_t framing = 3 * 9 + 3 * 4; // three step headers, two versions and the lock's length
    struct derrno_retry retry;
    zoo_op_t steps[2];
    zoo_op_result_t results[2];
    if (!derrno_zookeeper_is_path_(lock) ||
        !derrno_zookeeper_is_valid_(&call, framing + strlen(lock)))
        return derrno_zookeeper_bad_input_(resumed);
    zoo_check_op_init(&steps[0], lock, -1);
    zoo_set_op_init(&steps[1], path, call.data, DERRNO_CAST(int, size), -1, DERRNO_NULL_);
    DERRNO_RETRY_WITH(&retry, derrno_zookeeper_options_(zk, DERRNO_OP_IDEMPOTENT, resumed)) {
        zhandle_t *const zh = derrno_zookeeper_start_(zk, &retry);
        if (!zh) continue;
        derrno_retry_report(&retry, derrno_from_zookeeper(zh, zoo_multi(zh, 2, steps, results)));
    }
    return derrno_retry_result(&retry);
}
#endif // THREADED
// vendor: end

#endif
