// SPDX-License-Identifier: Apache-2.0 OR MIT
//
// The adapter for libzookeeper. If zookeeper.h is not installed as <zookeeper/zookeeper.h>, include
// it before this header.
//
//     struct derrno_status code = DERRNO_ZOOKEEPER_CALL(zh, zoo_delete(zh, path, -1));
#ifndef DERRNO_CLIENT_ZOOKEEPER_H
#define DERRNO_CLIENT_ZOOKEEPER_H

#include <derrno/zookeeper.h>
#include <errno.h>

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

#endif
