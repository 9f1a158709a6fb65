//! Causes of the errors of etcd.

use super::{Known, cause, gone, known};

const TUNING: &str = "https://etcd.io/docs/v3.5/tuning/";
const HARDWARE: &str = "https://etcd.io/docs/v3.5/op-guide/hardware/";
const MAINTENANCE: &str = "https://etcd.io/docs/v3.5/op-guide/maintenance/";
const FAQ: &str = "https://etcd.io/docs/v3.5/faq/";
const MEMBERS: &str = "https://etcd.io/docs/v3.5/op-guide/runtime-configuration/";
const API: &str = "https://etcd.io/docs/v3.5/learning/api/";
const LIMITS: &str = "https://etcd.io/docs/v3.5/dev-guide/limit/";

#[rustfmt::skip]
pub(super) const CAUSES: &[Known] = &[
    known(&["ErrTimeout", "ErrTimeoutWaitAppliedIndex", "ErrTimeoutDueToConnectionLost"], "the disk is slow, or half of the members are away", &[
        cause("the disk is slow, and others write to it", "the log says \"slow fdatasync\" or \"took too long\"", "a disk of its own, an SSD, for the data directory", HARDWARE).seen_in(&["took too long", "apply request", "request timed out"]).perhaps(),
        cause("half of the members are away", "etcdctl endpoint status --cluster -w table", "start them again; three members bear the loss of one", FAQ),
    ]),
    known(&["ErrTimeoutDueToLeaderFail", "ErrLeaderChanged"], "leaders change again and again", &[
        cause("a slow disk or a busy machine holds heartbeats back", "the log says \"failed to send out heartbeat on time\"", "a disk of its own; then --heartbeat-interval and --election-timeout higher, on all members", TUNING),
        cause("the leader was restarted, as by an upgrade", "etcdctl endpoint status --cluster -w table: RAFT TERM", "harmless once: read back, then go on", FAQ),
    ]),
    known(&["ErrNoLeader"], "half of the members are away", &[
        cause("half of the members are away", "etcdctl endpoint health --cluster", "start them again; if they are lost, restore a snapshot", "https://etcd.io/docs/v3.5/op-guide/recovery/"),
    ]),
    known(&["ErrNoSpace"], "the alarm stands until somebody takes it back", &[
        cause("old revisions are never compacted", "etcdctl alarm list; etcdctl endpoint status -w table", "etcdctl compact REVISION, defrag on each member, alarm disarm; then --auto-compaction-retention=1", MAINTENANCE).seen_in(&["database space exceeded"]).perhaps(),
        cause("the quota is the 2 GiB of the default", "etcdctl endpoint status -w json: dbSizeInUse near 2 GiB", "--quota-backend-bytes=8589934592 on all members, then alarm disarm", LIMITS),
    ]),
    known(&["ErrCompacted"], "the same old revision is asked again", &[
        cause("Kubernetes: \"watcher.go\", \"reflector.go\"", "",
            "harmless: it reads all anew, and watches on", "https://kubernetes.io/docs/reference/using-api/api-concepts/#efficient-detection-of-changes").seen_in(&["kube-apiserver"]),
        cause("a watch begins where it stopped long ago", "", "read all keys anew, and watch from header.revision + 1 of that answer", API),
        cause("a list with a limit took longer than compaction waits", "", "begin the list again, without its old revision", API),
    ]),
    known(&["ErrLeaseNotFound"], "the client works with a lease that is over", &[
        cause("the program or its machine stood still longer than the TTL", "etcdctl lease timetolive ID", "a longer TTL, and a new lease when keeping it alive ends", API),
        gone(API, &[
            "revoke lease{} {}etcdserver:", "revoke lease {} {}etcdserver:", "Lease/LeaseRevoke",
        ]),
    ]),
    known(&["ErrTooManyRequests"], "", &[
        cause("the disk is slow", "etcd_disk_wal_fsync_duration_seconds: 99 % under 10 ms", "a faster disk, or fewer writes at a time", HARDWARE),
    ]),
    known(&["ErrRequestTooLarge"], "", &[
        cause("one value or transaction of more than 1.5 MiB", "", "keep large things elsewhere, and their address in etcd", LIMITS),
        cause("Helm keeps the whole chart in one secret", "", "leave large files out of the chart with .helmignore, or split it", LIMITS)
            .seen_in(&["upgrade failed", "installation failed", "create: failed to create"]).perhaps(),
    ]),
    known(&["ErrDeadlineExceeded"], "", &[
        cause("the server speaks TLS and the client does not", "etcdctl --endpoints=https://HOST:2379 endpoint health", "https in the address, with --cacert, --cert and --key", "https://etcd.io/docs/v3.5/op-guide/security/")
            .seen_in(&["retrying of unary invoker failed...server preface", "retrying of unary invoker failed...error: connection closed"]).perhaps(),
        cause("etcd does not answer in time", "etcdctl endpoint health --cluster",
            "start the members that are away; if all are up, their disk is too slow", FAQ).seen_in(&["retrying of unary invoker failed", "failed to commit proposal", "error syncing endpoints", "is not healthy"]).perhaps(),
        cause("\"Failed to defragment\"", "", "the member goes on with it, and serves nobody meanwhile: wait; next time give --command-timeout=5m", "https://github.com/etcd-io/etcd/issues/7551"),
        cause("\"failed to join discovery cluster\"", "", "the token was used before, or its service is not reached: make a new one, or use --initial-cluster", "https://github.com/etcd-io/etcd/issues/4820"),
        cause("the cluster has no leader, and the client waits for one", "etcdctl endpoint status --cluster -w table", "start the members that are away", FAQ),
    ]),
    known(&["ErrClusterIDMismatch"], "", &[
        cause("one member has begun a cluster of its own", "etcdctl member list",
            "only if the others have the data: move its data away, start it with --initial-cluster-state existing", "https://github.com/etcd-io/etcd/issues/3710")
            .seen_in(&["request cluster id mismatch", "ignored (cluster id mismatch", "due to cluster id mismatch"]).perhaps(),
    ]),
    known(&["ErrUnhealthy", "ErrMemberNotEnoughStarted"], "a member is away", &[
        cause("a dead member is still in the list", "etcdctl member list", "etcdctl member remove ID first, then add the new one", MEMBERS),
    ]),
    known(&["ErrCorrupt"], "no write succeeds until the odd member is gone", &[
        cause("a member's data differ, as after a loss of power", "etcdctl endpoint hashkv --cluster",
            "remove the odd member, move its data directory away, add it again, then alarm disarm", "https://etcd.io/docs/v3.5/op-guide/data_corruption/"),
    ]),
    known(&["ErrUserEmpty"], "", &[
        cause("the cluster wants a login, and the client gives none", "etcdctl get x says: user name is empty",
            "give the client a user: --user=NAME:PASSWORD", "https://etcd.io/docs/v3.5/op-guide/authentication/rbac/").seen_in(&["user name is empty"]).perhaps(),
    ]),
    known(&["ErrAuthFailed"], "the login is wrong: no repeat helps", &[
        cause("user or password is wrong", "etcdctl --user=NAME:PASSWORD get x",
            "correct them in the client", "https://etcd.io/docs/v3.5/op-guide/authentication/rbac/"),
    ]),
    known(&["ErrPermissionDenied"], "the user lacks the right: no repeat helps", &[
        cause("the user's role does not have this key", "etcdctl --user=root user get NAME --detail",
            "etcdctl role grant-permission ROLE readwrite PREFIX --prefix", "https://etcd.io/docs/v3.5/op-guide/authentication/rbac/"),
    ]),
    known(&["ErrInvalidAuthToken", "ErrAuthOldRevision"], "", &[
        cause("the member was restarted, or rights were changed", "",
            "harmless: most clients log in again by themselves; else restart the client", "https://etcd.io/docs/v3.5/op-guide/authentication/rbac/"),
    ]),
    known(&["ErrMemberLearnerNotReady"], "", &[
        cause("the new member still copies its data", "etcdctl endpoint status --cluster -w table",
            "harmless: wait, and promote it again", MEMBERS),
    ]),
    known(&["ErrMemberExist", "ErrPeerURLExist"], "", &[
        cause("an earlier try has added it", "etcdctl member list",
            "start that member; or etcdctl member remove ID, and add it again", MEMBERS),
    ]),
    known(&["ErrTooManyLearners"], "", &[
        cause("one new member is still no voter", "etcdctl member list",
            "promote it, or remove it, before the next is added", MEMBERS),
    ]),
    known(&["ErrNoAvailableEndpoints"], "no member answers", &[
        cause("the list of endpoints is empty or wrong", "etcdctl --endpoints=https://HOST:2379 endpoint health",
            "correct the endpoints in the client", FAQ),
    ]),
];
