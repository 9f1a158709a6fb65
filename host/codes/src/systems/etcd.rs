//! etcd: the errors of its server and of its client for Go, by the names that this client has for them.
//!
//! Numbers are derrno's own. The server sends a status of gRPC and a text, `etcdserver: request timed out`, and the text is
//! the code: [`Table::by_text`](crate::Table::by_text) finds its row, for clients in any language. A text without a row has
//! the verdict of its status, in the domain `grpc`. The status of a row is that of HTTP, as the gateway of etcd gives it.
//!
//! UNAVAILABLE is no promise that nothing was done. Worked example: the leader loses both followers, and answers a put with
//! `etcdserver: request timed out` and status 14. When the followers are back, the key is there: `etcd:ErrTimeout`, maybe applied.
//! A retry by status alone writes twice. The client for Go repeats a write only when no server had it.
//!
//! A transaction whose comparison fails is no error: `succeeded` is false.
//!
//! Lost: watches end with an error, and begin again from the revision after the last one seen. A lease that is over took its
//! keys along, and so the session that stood on it. After a refused token the client logs in again, on a new connection.

use crate::rows::*;

/// The service says it with this status.
#[track_caller]
const fn said(status: u16, native: i32, name: &'static str, text: &'static str, kind: Kind, message: &'static str) -> RowDecl {
    row(native, name, kind, message).status(status).text(text)
}

/// The client for Go says it.
#[track_caller]
const fn client(native: i32, name: &'static str, text: &'static str, kind: Kind, message: &'static str) -> RowDecl {
    row(native, name, kind, message).text(text).origin(Origin::CLIENT)
}

#[rustfmt::skip]
const ROWS: &[RowDecl] = &[
    said(400, 1, "ErrEmptyKey", "etcdserver: key is not provided", Kind::INVALID_ARGUMENT, "the request names no key; give it one"),
    said(400, 2, "ErrKeyNotFound", "etcdserver: key not found", Kind::NOT_FOUND, "the key is not there, so its value or lease cannot be kept; put it with both"),
    said(400, 3, "ErrValueProvided", "etcdserver: value is provided", Kind::INVALID_ARGUMENT, "the old value is to stay, and a new one is given; leave one of them out"),
    said(400, 4, "ErrLeaseProvided", "etcdserver: lease is provided", Kind::INVALID_ARGUMENT, "the old lease is to stay, and a new one is given; leave one of them out"),
    said(400, 5, "ErrTooManyOps", "etcdserver: too many operations in txn request", Kind::TOO_LARGE, "the transaction has too many operations; split it, or raise --max-txn-ops from 128"),
    said(400, 6, "ErrDuplicateKey", "etcdserver: duplicate key given in txn request", Kind::INVALID_ARGUMENT, "the transaction writes a key twice; write it once"),
    // It ends a watch.
    said(400, 7, "ErrCompacted", "etcdserver: mvcc: required revision has been compacted", Kind::OUT_OF_RANGE, "this old revision is gone; read the present state, and watch from its revision on")
        .lost(Lost::STATEMENT).prints(&[(Client::LOG, "mvcc: required revision has been compacted")]),
    said(400, 8, "ErrFutureRev", "etcdserver: mvcc: required revision is a future revision", Kind::OUT_OF_RANGE, "this revision does not exist yet, as after a restore from a backup; read the present state, and go on from there")
        .prints(&[(Client::LOG, "mvcc: required revision is a future revision")]),
    // Seen: of writes under way together, the one that finds the quota reached is done, and answered so. Later ones are refused.
    said(429, 9, "ErrNoSpace", "etcdserver: mvcc: database space exceeded", Kind::QUOTA_EXCEEDED, "the database has reached its quota, and the write may be done all the same; compact, defragment, then etcdctl alarm disarm")
        .effect(Effect::MAYBE_APPLIED).prints(&[(Client::LOG, "etcdserver: no space")]),
    said(404, 10, "ErrLeaseNotFound", "etcdserver: requested lease not found", Kind::NOT_FOUND, "the lease is over or revoked, and its keys are gone; grant a new one, and put them again")
        .advice(Advice::RECONNECT).lost(Lost::SESSION),
    said(400, 11, "ErrLeaseExist", "etcdserver: lease already exists", Kind::ALREADY_EXISTS, "there is a lease with this number, after a repeat perhaps your own; let the server choose one"),
    said(400, 12, "ErrLeaseTTLTooLarge", "etcdserver: too large lease TTL", Kind::INVALID_ARGUMENT, "the lease is to last over 9000000000 seconds; shorten it"),
    said(499, 13, "ErrWatchCanceled", "etcdserver: watch canceled", Kind::CANCELLED, "the server ended the watch; watch again, from the revision after the last one seen")
        .effect(Effect::NOT_APPLIED).advice(Advice::RECONNECT).lost(Lost::STATEMENT),
    said(400, 14, "ErrMemberExist", "etcdserver: member ID already exist", Kind::ALREADY_EXISTS, "the member is in the cluster already, after a repeat perhaps by your first try; see etcdctl member list"),
    said(400, 15, "ErrPeerURLExist", "etcdserver: Peer URLs already exists", Kind::ALREADY_EXISTS, "a member has this peer address, after a repeat perhaps by your first try; see etcdctl member list"),
    said(400, 16, "ErrMemberNotEnoughStarted", "etcdserver: re-configuration failed due to not enough started members", Kind::NO_QUORUM, "the change would leave too few members that run; start the others first, or remove a dead one")
        .advice(Advice::FIX_CONFIG),
    said(400, 17, "ErrMemberBadURLs", "etcdserver: given member URLs are invalid", Kind::INVALID_ARGUMENT, "an address of the member is malformed; write it as http://10.0.0.1:2380"),
    said(404, 18, "ErrMemberNotFound", "etcdserver: member not found", Kind::NOT_FOUND, "the cluster has no such member, after a repeat perhaps since your first try removed it; see etcdctl member list"),
    said(400, 19, "ErrMemberNotLearner", "etcdserver: can only promote a learner member", Kind::FAILED_PRECONDITION, "the member votes already, after a repeat perhaps by your first try; nothing to do"),
    said(400, 20, "ErrMemberLearnerNotReady", "etcdserver: can only promote a learner member which is in sync with leader", Kind::BUSY, "the learner has not caught up with the leader yet; promote it later"),
    said(400, 21, "ErrTooManyLearners", "etcdserver: too many learner members in cluster", Kind::QUOTA_EXCEEDED, "the cluster has as many learners as it takes; promote or remove one first"),
    said(400, 22, "ErrRequestTooLarge", "etcdserver: request is too large", Kind::TOO_LARGE, "the request is over the limit; make it smaller, or raise --max-request-bytes from 1.5 MiB"),
    // The leader has more than 5000 entries that are agreed on and not applied.
    said(429, 23, "ErrTooManyRequests", "etcdserver: too many requests", Kind::THROTTLED, "too many writes wait for the server, mostly for a slow disk; send it later, and fewer at a time"),
    said(400, 24, "ErrRootUserNotExist", "etcdserver: root user does not exist", Kind::FAILED_PRECONDITION, "authentication needs a user root; add it first")
        .advice(Advice::FIX_CONFIG),
    said(400, 25, "ErrRootRoleNotExist", "etcdserver: root user does not have root role", Kind::FAILED_PRECONDITION, "authentication needs a user root with the role root; grant it first")
        .advice(Advice::FIX_CONFIG),
    said(400, 26, "ErrUserAlreadyExist", "etcdserver: user name already exists", Kind::ALREADY_EXISTS, "there is a user of this name, after a repeat perhaps by your first try; go on with it, or take another name"),
    said(400, 27, "ErrUserEmpty", "etcdserver: user name is empty", Kind::INVALID_ARGUMENT, "the user has no name; give one"),
    said(400, 28, "ErrUserNotFound", "etcdserver: user name not found", Kind::NOT_FOUND, "there is no such user; add it, or correct the name"),
    said(400, 29, "ErrRoleAlreadyExist", "etcdserver: role name already exists", Kind::ALREADY_EXISTS, "there is a role of this name, after a repeat perhaps by your first try; go on with it, or take another name"),
    said(400, 30, "ErrRoleNotFound", "etcdserver: role name not found", Kind::NOT_FOUND, "there is no such role; add it, or correct the name"),
    said(400, 31, "ErrRoleEmpty", "etcdserver: role name is empty", Kind::INVALID_ARGUMENT, "the role has no name; give one"),
    said(400, 32, "ErrAuthFailed", "etcdserver: authentication failed, invalid user ID or password", Kind::UNAUTHENTICATED, "user or password is wrong; correct them"),
    said(403, 33, "ErrPermissionDenied", "etcdserver: permission denied", Kind::PERMISSION_DENIED, "the user may not do this with this key; grant it to a role of the user"),
    said(400, 34, "ErrRoleNotGranted", "etcdserver: role is not granted to the user", Kind::NOT_FOUND, "the user does not have the role that is to be taken away; see etcdctl user get"),
    said(400, 35, "ErrPermissionNotGranted", "etcdserver: permission is not granted to the role", Kind::NOT_FOUND, "the role does not have the permission that is to be taken away; see etcdctl role get"),
    said(400, 36, "ErrAuthNotEnabled", "etcdserver: authentication is not enabled", Kind::UNSUPPORTED, "a login was tried, and authentication is off; leave user and password out, or switch it on"),
    // The member that gave the token was started again, or its time is over.
    said(401, 37, "ErrInvalidAuthToken", "etcdserver: invalid auth token", Kind::UNAUTHENTICATED, "the token is over, or of a member that was restarted; log in again, then send it again")
        .advice(Advice::RECONNECT).lost(Lost::LINK),
    said(400, 38, "ErrInvalidAuthMgmt", "etcdserver: invalid auth management", Kind::FAILED_PRECONDITION, "user and role root must stay while authentication is on; switch it off first"),
    said(400, 39, "ErrAuthOldRevision", "etcdserver: revision of auth store is old", Kind::STALE_METADATA, "users or roles were changed after the login; log in again, then send it again")
        .advice(Advice::RECONNECT).lost(Lost::LINK),
    // Asked of a member before it does anything; it also ends watches that ask for a leader.
    said(503, 40, "ErrNoLeader", "etcdserver: no leader", Kind::NO_LEADER, "the member knows no leader, and did nothing; wait, or ask another one"),
    said(400, 41, "ErrNotLeader", "etcdserver: not leader", Kind::NOT_LEADER, "this member does not lead; ask the leader, whom etcdctl endpoint status shows"),
    // Of a read that has to see the newest state: a write waits for its end.
    said(503, 42, "ErrLeaderChanged", "etcdserver: leader changed", Kind::LEADERSHIP_LOST, "the leader changed during a read; read again")
        .effect(Effect::NOT_APPLIED),
    said(400, 43, "ErrNotCapable", "etcdserver: not capable", Kind::UNSUPPORTED, "a member is too old for this, or the cluster has just started; wait a little, then upgrade all members"),
    said(503, 44, "ErrStopped", "etcdserver: server stopped", Kind::UNAVAILABLE, "the member stops, and others may still do the write; ask another one, and read back")
        .effect(Effect::MAYBE_APPLIED).advice(Advice::REFRESH),
    said(503, 45, "ErrTimeout", "etcdserver: request timed out", Kind::TIMEOUT, "too few members answered in time, and the write may be done later; read back before repeating")
        .origin(Origin::CLUSTER),
    said(503, 46, "ErrTimeoutDueToLeaderFail", "etcdserver: request timed out, possibly due to previous leader failure", Kind::TIMEOUT, "the leader changed while the write was under way, and it may be done; read back before repeating")
        .origin(Origin::CLUSTER),
    said(503, 47, "ErrTimeoutDueToConnectionLost", "etcdserver: request timed out, possibly due to connection lost", Kind::TIMEOUT, "the member has lost the others, and the write may be done; ask another one, and read back")
        .origin(Origin::CLUSTER),
    // Of a read that has to see the newest state.
    said(503, 48, "ErrTimeoutWaitAppliedIndex", "etcdserver: request timed out, waiting for the applied index took too long", Kind::TIMEOUT, "the member has not caught up in time for this read; read again, or ask another one")
        .effect(Effect::NOT_APPLIED).origin(Origin::CLUSTER),
    said(503, 49, "ErrUnhealthy", "etcdserver: unhealthy cluster", Kind::NO_QUORUM, "a member is away, so the cluster refuses to change its members; bring it back, then repeat"),
    said(500, 50, "ErrCorrupt", "etcdserver: corrupt cluster", Kind::CORRUPT, "the members do not have the same data, and take no requests; find out which one is wrong, and replace it"),
    said(400, 51, "ErrNotSupportedForLearner", "etcdserver: rpc not supported for learner", Kind::UNSUPPORTED, "the member is a learner, which does not serve this; ask one that votes")
        .advice(Advice::REFRESH),
    said(400, 52, "ErrBadLeaderTransferee", "etcdserver: bad leader transferee", Kind::INVALID_ARGUMENT, "the member that is to lead does not vote; name another one"),
    // Since 3.5 and later.
    said(499, 53, "ErrCanceled", "etcdserver: request canceled", Kind::CANCELLED, "the caller gave up, and the write may be done all the same; read back before repeating")
        .prints(&[(Client::LOG, "etcdserver: request cancelled")]),
    said(504, 54, "ErrDeadlineExceeded", "etcdserver: context deadline exceeded", Kind::TIMEOUT, "the caller's time was over, and the write may be done all the same; read back before repeating"),
    said(400, 55, "ErrClusterIDMismatch", "etcdserver: cluster ID mismatch", Kind::FAILED_PRECONDITION, "the request is for another cluster, perhaps one that stood here before; correct the address, or the data directory")
        .advice(Advice::FIX_CONFIG),
    said(400, 56, "ErrClusterVersionUnavailable", "etcdserver: cluster version not found during downgrade", Kind::FAILED_PRECONDITION, "the cluster has not agreed on its version yet; try again in a moment")
        .advice(Advice::BACKOFF),
    said(400, 57, "ErrWrongDowngradeVersionFormat", "etcdserver: wrong downgrade target version format", Kind::INVALID_ARGUMENT, "the version to go back to is malformed; write it as 3.5"),
    said(400, 58, "ErrInvalidDowngradeTargetVersion", "etcdserver: invalid downgrade target version", Kind::INVALID_ARGUMENT, "only one minor version at a time can be gone back; name the one below"),
    said(400, 59, "ErrDowngradeInProcess", "etcdserver: cluster has a downgrade job in progress", Kind::BUSY, "a downgrade is under way; wait for its end, or cancel it"),
    said(400, 60, "ErrNoInflightDowngrade", "etcdserver: no inflight downgrade job", Kind::NOT_FOUND, "no downgrade is under way, so there is none to cancel; nothing to do"),
    said(400, 61, "ErrInvalidClientAPIVersion", "etcdserver: invalid client api version", Kind::INVALID_ARGUMENT, "the client names its version wrongly; correct the metadata of the call"),
    said(400, 62, "ErrInvalidSortOption", "etcdserver: invalid sort option", Kind::INVALID_ARGUMENT, "there is no such order or field to sort by; correct it"),
    said(400, 63, "ErrPermissionNotGiven", "etcdserver: permission not given", Kind::INVALID_ARGUMENT, "the request to grant a permission has none in it; name key and kind"),

    client(64, "ErrNoAvailableEndpoints", "etcdclient: no available endpoints", Kind::INVALID_ARGUMENT, "the client was given no address of a server; add one")
        .advice(Advice::FIX_CONFIG),
    client(65, "ErrOldCluster", "etcdclient: old cluster version", Kind::UNSUPPORTED, "the cluster is too old for this client; upgrade it, or take an older client"),
    // Its keys live on until the lease is over, and a lock with them.
    client(66, "ErrKeepAliveHalted", "etcdclient: leases keep alive halted{reason}", Kind::CLOSED, "the client no longer keeps leases alive, and their keys will go; close it, make a new one, and put them again"),
    client(67, "ErrNoGreaterRev", "etcdclient: no cluster members have a revision higher than the previously received revision", Kind::UNAVAILABLE, "no member that answers has the state that was read before; wait until one has caught up"),
    client(68, "ErrLocked", "mutex: Locked by another session", Kind::BUSY, "another session holds the lock; try again later, or wait for it with Lock"),
    // Whoever got the lock next may have worked at the same time.
    client(69, "ErrSessionExpired", "mutex: session is expired", Kind::SESSION_EXPIRED, "the lease under the lock ran out, and others may hold it; look at what was written, then lock again in a new session")
        .effect(Effect::MAYBE_APPLIED).lost(Lost::SESSION),
    client(70, "ErrLockReleased", "mutex: lock has already been released", Kind::MISUSE, "the lock was given back before; unlock once"),
    client(71, "ErrElectionNotLeader", "election: not leader", Kind::FENCED, "this program is not elected, or no longer; stop what only the elected one may do, then campaign again"),
    client(72, "ErrElectionNoLeader", "election: no leader", Kind::NO_LEADER, "nobody is elected yet; ask again later, or campaign"),
];

pub(crate) const DOMAIN: Domain = Domain {
    number: 39,
    name: "etcd",
    system: "etcd",
    space: "names",
    doc: "What etcd and its client for Go say, by the names of that client.",
    decl: DomainDecl {
        source: "etcd-server 3.4.23; etcd-io/etcd c34dc7ee0 (3.8-dev)",
        origin: Origin::SERVER,
        rows: ROWS,
        ..DomainDecl::EMPTY
    },
};
