//! Redis and Valkey: the word in capitals with which an error line begins, `-WRONGTYPE Operation against a key ...`.
//!
//! Numbers are derrno's own. [`Table::by_text`](crate::Table::by_text) finds the row of a line without its `-`, as hiredis has it in
//! `reply->str`; `ERR` stands for all that has no word of its own, and its frequent texts have rows.
//!
//! Nothing is rolled back. What a script or `EXEC` wrote before an error stays, and so an error that may come from within one says
//! maybe applied. Of a single command it says that nothing was done: [`COMMAND`].
//!
//! Worked example: `EVAL "redis.call('set','a',1); redis.call('lpush','a',2)" 0` answers `-WRONGTYPE ...`, and `a` is 1 afterwards:
//! `redis:2`, maybe applied. `LPUSH a 2` alone answers the same, and changed nothing: `redis:2@1`, not applied.
//!
//! `+OK` is no promise either: replicas get a write later, and a failover in between loses it. `WAIT` counts who has it.

use crate::rows::*;

contexts! {
    /// Context: of a single command, neither a script nor `EXEC`.
    COMMAND = 1, "of a single command";
}

/// One that can come from within a script or `EXEC`, after other commands have written.
#[track_caller]
const fn within(native: i32, name: &'static str, kind: Kind, message: &'static str) -> RowDecl {
    row(native, name, kind, message).effect(Effect::MAYBE_APPLIED)
}

/// The same, of a single command.
#[track_caller]
const fn alone(native: i32, name: &'static str, kind: Kind, message: &'static str) -> RowDecl {
    row(native, name, kind, message).context(COMMAND).effect(Effect::NOT_APPLIED)
}

/// A text after `ERR`.
#[track_caller]
const fn err(context: u16, text: &'static str, kind: Kind, message: &'static str) -> RowDecl {
    row(1, "ERR", kind, message).context(context).text(text).effect(Effect::NOT_APPLIED)
}

#[rustfmt::skip]
const ROWS: &[RowDecl] = &[
    within(1, "ERR", Kind::INVALID_ARGUMENT, "the server refuses it, and the text after ERR says why; of a script, earlier writes stay")
        .text("ERR {detail}"),
    alone(1, "ERR", Kind::INVALID_ARGUMENT, "the server refuses the command, and the text after ERR says why; correct it"),
    // An operator raises it, or others leave.
    err(16, "ERR max number of clients reached", Kind::THROTTLED, "the server has as many clients as it takes; connect later, close what you do not need, or raise maxclients")
        .closes().lost(Lost::LINK),
    // The commands in front of it in the pipeline have run.
    err(17, "ERR Protocol error: {detail}", Kind::PROTOCOL, "the server cannot read what was sent, and closes; check the client and the port, and read back")
        .effect(Effect::MAYBE_APPLIED).closes().lost(Lost::LINK),
    err(18, "ERR unknown command {name}, with args beginning with: {args}", Kind::UNSUPPORTED, "the server has no such command, or it was renamed; check its spelling and the server's version"),
    err(19, "ERR unknown subcommand {name}", Kind::UNSUPPORTED, "the command has no such part; see its HELP, and the server's version"),
    err(20, "ERR wrong number of arguments for {name} command", Kind::INVALID_ARGUMENT, "the command has too few or too many arguments; correct it"),
    err(21, "ERR syntax error", Kind::INVALID_ARGUMENT, "an option of the command is wrong or out of place; correct it"),
    err(22, "ERR value is not an integer or out of range", Kind::INVALID_ARGUMENT, "a number was expected, in the argument or in the key; correct it"),
    err(23, "ERR value is not a valid float", Kind::INVALID_ARGUMENT, "a decimal number was expected, in the argument or in the key; correct it"),
    err(24, "ERR increment or decrement would overflow", Kind::OUT_OF_RANGE, "the counter is at its limit and stays; begin a new one"),
    err(25, "ERR no such key", Kind::NOT_FOUND, "there is no such key, perhaps since it expired; create it, or go on without"),
    err(26, "ERR index out of range", Kind::OUT_OF_RANGE, "the list has no such place; ask for its length"),
    err(27, "ERR DB index is out of range", Kind::OUT_OF_RANGE, "there is no database of this number; take a lower one, or raise databases"),
    err(28, "ERR string exceeds maximum allowed size {detail}", Kind::TOO_LARGE, "the value would be too large; split it, or raise proto-max-bulk-len"),
    err(29, "ERR invalid expire time in {name} command", Kind::INVALID_ARGUMENT, "the time to expire is 0, negative or too large; correct it"),
    err(30, "ERR MULTI calls can not be nested", Kind::MISUSE, "a transaction is open already; send EXEC first"),
    // The connection was new: the transaction was on the old one.
    err(31, "ERR EXEC without MULTI", Kind::FAILED_PRECONDITION, "no transaction is open, as after a reconnect, and nothing ran; begin again with MULTI")
        .advice(Advice::REDO).lost(Lost::TRANSACTION),
    err(32, "ERR DISCARD without MULTI", Kind::FAILED_PRECONDITION, "no transaction is open to throw away; nothing to do").advice(Advice::NONE).severity(Severity::INFO),
    err(33, "ERR WATCH inside MULTI is not allowed", Kind::MISUSE, "WATCH came too late; send it before MULTI"),
    err(34, "ERR Background save already in progress", Kind::BUSY, "a save is under way; wait for its end"),
    err(35, "ERR Background append only file rewriting already in progress", Kind::BUSY, "the append-only file is rewritten; wait for its end"),
    err(36, "ERR Error running script{detail}", Kind::ABORTED, "the script failed, and what it wrote before stays; correct the script, and read back")
        .effect(Effect::MAYBE_APPLIED).advice(Advice::FIX_REQUEST),
    err(37, "ERR Script killed by user with SCRIPT KILL{detail}", Kind::CANCELLED, "somebody stopped the script, before its first write; find out why it took so long"),
    err(38, "ERR DUMP payload version or checksum are wrong", Kind::CORRUPT, "the data for RESTORE is damaged, or of a newer server; make the dump again")
        .severity(Severity::ERROR),
    err(39, "ERR FAILOVER already in progress.", Kind::BUSY, "a failover is under way; wait for its end"),
    err(40, "ERR Target instance replied with error: {detail}", Kind::ABORTED, "the other server refused the key, which stays here; the text says why")
        .advice(Advice::FIX_REQUEST),
    err(41, "ERR AUTH <password> called without any password configured for the default user. Are you sure your configuration is correct?", Kind::FAILED_PRECONDITION,
        "a password was given, and the server has none; leave it out, or set requirepass")
        .advice(Advice::FIX_CONFIG),
    err(42, "ERR Client sent AUTH, but no password is set", Kind::FAILED_PRECONDITION, "a password was given, and the old server has none; leave it out, or set requirepass there")
        .advice(Advice::FIX_CONFIG),
    err(43, "ERR invalid password", Kind::UNAUTHENTICATED, "the password is wrong, says a server before 6; correct it"),
    err(44, "ERR This instance has cluster support disabled", Kind::UNSUPPORTED, "this is no node of a cluster; use the plain client, or set cluster-enabled"),

    within(2, "WRONGTYPE", Kind::INVALID_ARGUMENT, "the key holds another type of value; take another key, or the command for that type; earlier writes of a script stay")
        .text("WRONGTYPE {detail}").prints(&[(Client::REDIS, "Operation against a key holding the wrong kind of value")]),
    alone(2, "WRONGTYPE", Kind::INVALID_ARGUMENT, "the key holds another type of value, and was not changed; take another key, or the command for that type"),
    row(3, "NOAUTH", Kind::UNAUTHENTICATED, "the server wants a login first; give the client its password").text("NOAUTH {detail}"),
    row(4, "WRONGPASS", Kind::UNAUTHENTICATED, "user or password is wrong, or the user is switched off; correct them")
        .text("WRONGPASS {detail}").prints(&[(Client::REDIS, "invalid username-password pair or user is disabled.")]).aliases(&["AuthenticationError"]),
    within(5, "NOPERM", Kind::PERMISSION_DENIED, "the user may not run this command or touch this key; change it with ACL SETUSER; earlier writes of a script stay")
        .text("NOPERM {detail}").aliases(&["NoPermissionError"]),
    alone(5, "NOPERM", Kind::PERMISSION_DENIED, "the user may not run this command or touch this key; change it with ACL SETUSER"),
    // EVALSHA after a restart or a failover. Clients do it by themselves.
    row(6, "NOSCRIPT", Kind::NOT_FOUND, "the server has forgotten the script, as after a restart, and nothing ran; send it with EVAL")
        .text("NOSCRIPT {detail}").prints(&[(Client::REDIS, "No matching script. Please use EVAL.")]).aliases(&["NoScriptError"]),
    row(7, "LOADING", Kind::UNAVAILABLE, "the server has started and reads its data; wait, then send it again")
        .text("LOADING {detail}").prints(&[(Client::REDIS, "Redis is loading the dataset in memory")]).aliases(&["BusyLoadingError"]),
    row(8, "BUSY", Kind::BUSY, "a script runs for too long and blocks all others; wait, or stop it with SCRIPT KILL")
        .text("BUSY {detail}"),
    row(9, "UNKILLABLE", Kind::FAILED_PRECONDITION, "the script has written already and cannot be stopped; wait for its end, or lose what is not saved with SHUTDOWN NOSAVE")
        .text("UNKILLABLE {detail}").advice(Advice::BACKOFF),
    row(10, "NOTBUSY", Kind::NOT_FOUND, "no script runs, so there is none to stop; nothing to do")
        .text("NOTBUSY {detail}").prints(&[(Client::REDIS, "No scripts in execution right now.")]).advice(Advice::NONE).severity(Severity::INFO),
    row(11, "MASTERDOWN", Kind::UNAVAILABLE, "the replica has lost its primary and answers nothing old; ask the primary, or wait")
        .text("MASTERDOWN {detail}").prints(&[(Client::REDIS, "Link with MASTER is down and replica-serve-stale-data is set to 'no'.")]).advice(Advice::REFRESH).aliases(&["MasterDownError"]),
    // The server goes on when a save succeeds: somebody has to free the disk.
    within(12, "MISCONF", Kind::READ_ONLY, "the server cannot save to disk and takes no writes; free its disk or correct the folder's rights, then see its log")
        .text("MISCONF {detail}").origin(Origin::STORAGE),
    alone(12, "MISCONF", Kind::READ_ONLY, "the server cannot save to disk and refused the write; free its disk or correct the folder's rights").origin(Origin::STORAGE),
    // After a failover the old primary is a replica. What it had acknowledged last may be lost.
    row(13, "READONLY", Kind::NOT_LEADER, "this server is a replica, as after a failover, and refused the write; find the primary, and read back the writes before")
        .text("READONLY {detail}").prints(&[(Client::REDIS, "You can't write against a read only replica.")]).aliases(&["ReadOnlyError"]),
    within(14, "OOM", Kind::EXHAUSTED, "the server is at maxmemory and may throw nothing away; delete keys, raise maxmemory, or set a maxmemory-policy")
        .text("OOM {detail}").prints(&[(Client::REDIS, "command not allowed when used memory > 'maxmemory'.")]).advice(Advice::FIX_CONFIG).errno(Errno::ENOMEM).aliases(&["OutOfMemoryError"]),
    alone(14, "OOM", Kind::EXHAUSTED, "the server is at maxmemory and refused the write; delete keys, raise maxmemory, or set a maxmemory-policy")
        .advice(Advice::FIX_CONFIG).errno(Errno::ENOMEM),
    row(15, "EXECABORT", Kind::ABORTED, "a command was refused while the transaction was filled, and nothing of it ran; correct that command, then begin again")
        .text("EXECABORT {detail}").prints(&[(Client::REDIS, "Transaction discarded because of previous errors.")]).advice(Advice::FIX_REQUEST).lost(Lost::TRANSACTION).aliases(&["ExecAbortError"]),
    row(16, "NOREPLICAS", Kind::NO_QUORUM, "fewer replicas are there than min-replicas-to-write, and the write was refused; wait, or bring them back")
        .text("NOREPLICAS {detail}").prints(&[(Client::REDIS, "Not enough good replicas to write.")]),
    // MIGRATE that is repeated meets its own first try.
    within(17, "BUSYKEY", Kind::ALREADY_EXISTS, "the key to restore is there already, after a repeat perhaps by your first try; compare it, or use REPLACE")
        .text("BUSYKEY {detail}").prints(&[(Client::REDIS, "Target key name already exists.")]),
    within(18, "BUSYGROUP", Kind::ALREADY_EXISTS, "the consumer group is there already; go on with it")
        .text("BUSYGROUP {detail}").prints(&[(Client::REDIS, "Consumer Group name already exists")]),
    row(19, "NOGROUP", Kind::NOT_FOUND, "the stream or its consumer group is not there; create it with XGROUP CREATE key group $ MKSTREAM")
        .text("NOGROUP {detail}"),
    row(20, "UNBLOCKED", Kind::CANCELLED, "a waiting command was ended, by CLIENT UNBLOCK or since the server is a replica now, and took nothing; wait again")
        .text("UNBLOCKED {detail}").effect(Effect::NOT_APPLIED).advice(Advice::BACKOFF),
    row(21, "NOPROTO", Kind::UNSUPPORTED, "the server does not speak this version of its protocol; connect with RESP2").text("NOPROTO {detail}"),
    row(22, "DENIED", Kind::PERMISSION_DENIED, "the server takes connections from its own machine alone; set a password or bind, and protected-mode no")
        .text("DENIED {detail}").closes().lost(Lost::LINK),
    // Seen: a target that froze had the key when it went on, and so had the source.
    within(23, "IOERR", Kind::TIMEOUT, "the way to the other server broke during MIGRATE, and the key may be on both; look at both before repeating")
        .text("IOERR {detail}").advice(Advice::STOP).origin(Origin::TRANSPORT),
    row(24, "NOMASTERLINK", Kind::UNAVAILABLE, "the replica has no primary to pass its data on from; wait until it has").text("NOMASTERLINK {detail}"),
    row(25, "CLUSTERDOWN", Kind::NO_QUORUM, "the cluster does not serve this key, since too many nodes are away; wait, then see CLUSTER INFO")
        .text("CLUSTERDOWN {detail}").prints(&[(Client::REDIS, "The cluster is down")]).aliases(&["ClusterDownError"]),
    row(26, "MOVED", Kind::STALE_METADATA, "the key lives on the node that the line names; learn the slots again, and send it there")
        .text("MOVED {slot} {address}").aliases(&["MovedError"]),
    row(27, "ASK", Kind::STALE_METADATA, "the key moves at the moment; send ASKING and the command to the node that the line names, this time only")
        .text("ASK {slot} {address}").advice(Advice::RETRY_NOW).aliases(&["AskError"]),
    row(28, "TRYAGAIN", Kind::BUSY, "the keys of the command are on two nodes while they move; send it again a little later")
        .text("TRYAGAIN {detail}").prints(&[(Client::REDIS, "Multiple keys request during rehashing of slot")]).aliases(&["TryAgainError"]),
    row(29, "CROSSSLOT", Kind::INVALID_ARGUMENT, "the keys of one command live on several nodes; give them a common {part} in braces, or send one at a time")
        .text("CROSSSLOT {detail}").prints(&[(Client::REDIS, "Keys in request don't hash to the same slot")]).aliases(&["ClusterCrossSlotError"]),
    row(30, "INVALIDOBJ", Kind::CORRUPT, "the HyperLogLog of the key is damaged; delete it, and count again").text("INVALIDOBJ {detail}").prints(&[(Client::REDIS, "Corrupted HLL object detected")]),
    row(31, "INPROG", Kind::BUSY, "Sentinel is at a failover already; wait for its end").text("INPROG {detail}").prints(&[(Client::REDIS, "Failover already in progress")]).origin(Origin::CLUSTER),
    row(32, "NOGOODSLAVE", Kind::UNAVAILABLE, "Sentinel finds no replica that could take over; bring one back").text("NOGOODSLAVE {detail}").prints(&[(Client::REDIS, "No suitable replica to promote")]).origin(Origin::CLUSTER),
    row(33, "NOQUORUM", Kind::NO_QUORUM, "too few Sentinels are there to decide on a failover; bring them back").text("NOQUORUM {detail}").origin(Origin::CLUSTER),
    row(34, "REDIRECT", Kind::NOT_LEADER, "Valkey names the primary, which takes the command; send it there").text("REDIRECT {address}"),
    row(35, "NOSUB", Kind::FAILED_PRECONDITION, "the connection has no subscription, which this command of Valkey needs; subscribe first").text("NOSUB {detail}"),
];

pub(crate) const DOMAIN: Domain = Domain {
    number: 37,
    name: "redis",
    system: "redis",
    space: "names",
    doc: "The word with which an error of Redis or Valkey begins.",
    decl: DomainDecl {
        source: "redis-server 7.0.15; redis/redis 4f8cdc2a1 (8.0), valkey-io/valkey 55bbbe09a (8.0)",
        origin: Origin::SERVER,
        rows: ROWS,
        contexts: CONTEXTS,
        ..DomainDecl::EMPTY
    },
};
