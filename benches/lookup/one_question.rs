//! What a careful programmer would write without derrno to answer one question: may an idempotent
//! request be retried, in a new session if necessary?
//!
//! The benchmark checks that these functions agree with derrno, so a change to a verdict may need a
//! change here. `derrno explain DOMAIN:NUMBER` describes each number.

use crate::full_verdict::is_sqlite_message;

#[inline(always)]
pub(crate) fn dqlite(number: i32, message: &str) -> bool {
    match number {
        10250 | 10506 => true, // not the leader, or leadership lost
        // Each of the following numbers can be a column count, so the message must confirm it.
        6 | 15 | 261 | 262 | 518 => is_sqlite_message(number, message), // locked
        17 | 513 => is_sqlite_message(number, message),                 // prepare it again
        9 => message == "interrupted",
        5 => {
            is_sqlite_message(number, message)
                || message == "checkpoint in progress"
                || message == "a configuration change is already in progress"
        }
        1 => matches!(
            message,
            "leadership transfer failed"
                | "no connection to remote server available"
                | "server is shutting down"
                | "barrier error"
                | "no more rows available"
                | "out of memory"
                | "server is not the leader"
                | "server has lost leadership"
                | "a configuration change is already in progress"
                | "operation can't be performed at this time"
        ),
        3 => message == "failed to encode server" || message.starts_with("failed to dump "),
        4 => message == "abort",
        7 => matches!(
            message,
            "stmt registry add failed" | "no more rows available"
        ),
        12 => matches!(
            message,
            "no database opened" | "no statement with the given id"
        ),
        8202 => message == "not leader",
        _ => false,
    }
}

#[inline(always)]
pub(crate) fn jetstream(err_code: i32, description: &str) -> bool {
    match err_code {
        10004 | 10007 | 10008 | 10009 | 10023 | 10042 | 10063 | 10064 | 10072 | 10105 | 10118
        | 10119 | 10124 | 10158 | 10163 | 10167 | 10180 | 10202 | 10208 | 10210 | 10211 | 10225
        | 10226 => true,
        10005 => {
            description == "no replacement peer connected"
                || description == "no suitable peers for placement"
                || description == "no suitable peers for placement, miscellaneous issue"
                || description.starts_with("no suitable peers for placement, peer offline")
        }
        0 | 10041 => matches!(
            description,
            "raft: not leader" | "raft: membership change in progress"
        ),
        _ => false,
    }
}

#[inline(always)]
pub(crate) fn zookeeper(rc: i32, state: i32) -> bool {
    const EXPIRED_SESSION: i32 = -112;
    const AUTH_FAILED: i32 = -113;
    match rc {
        -9 | -12 | -13 | -14 | -112 | -116 | -119 | -127 => true,
        // The connection failed, and the state of the handle says why.
        -2 | -4 | -7 | -118 | -122 => state != AUTH_FAILED,
        -1 | -15 => state == EXPIRED_SESSION,
        _ => false,
    }
}

#[inline(always)]
pub(crate) fn fluss(error_code: i32, message: &str) -> bool {
    match error_code {
        1 | 3 | 9 | 10 | 11 | 12 | 14 | 21 | 24 | 25 | 26 | 28 | 29 | 31 | 33 | 44 | 51 | 65
        | 69 | 70 | 72 | 73 | 74 => true,
        // The client reports all of its own errors with this number.
        -2 => {
            message.starts_with("Fluss writer closed: ")
                || message.starts_with("Fluss buffer exhausted: ")
                || message.starts_with("Invalid server type: ")
                || message.starts_with("Fluss hitting unexpected rpc error ")
                || message
                    .starts_with("Fluss hitting unexpected error Coordinator server not found")
                || message.starts_with("Fluss hitting unexpected error No leader found for table")
                || message.starts_with("Fluss hitting illegal argument error Unable to initialize ")
                    && message.contains("failed to lookup address")
        }
        -1 => {
            message.starts_with("java.lang.IllegalStateException: CoordinatorEventProcessor ")
                || message.starts_with(
                    "org.apache.fluss.exception.FlussRuntimeException: Fail to register ",
                )
        }
        4 => matches!(
            message,
            "Database fluss does not exist." | "Database 'fluss' does not exist."
        ),
        7 => message.starts_with("Table not found: "),
        15 => message.starts_with("Table info not found for "),
        17 => message.starts_with("Replication factor: "),
        _ => false,
    }
}

#[inline(always)]
pub(crate) fn fauna(code: &str, http_status: u16) -> bool {
    const QUERY_TIMEOUT: u16 = 440;
    match code {
        "time_out" | "time out" | "processing time limit exceeded" => http_status != QUERY_TIMEOUT,
        "bad_gateway"
        | "gateway_timeout"
        | "invalid_index_invocation"
        | "limit_exceeded"
        | "stream_overflow"
        | "too many requests"
        | "request timeout"
        | "hello timeout" => true,
        _ => false,
    }
}
