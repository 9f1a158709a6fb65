//! The first example of docs/RUST.md.

use async_nats::{RequestError, RequestErrorKind};
use derrno::Kind;
use derrno_clients::{Operation, from_error, may_retry};

#[test]
fn a_timeout_is_in_doubt() {
    let error = RequestError::new(RequestErrorKind::TimedOut);
    let verdict = from_error(&error).verdict();
    assert!(verdict.kind() == Kind::TIMEOUT && verdict.in_doubt());
    assert!(may_retry(&error, Operation::READ) && !may_retry(&error, Operation::SINGLE_WRITE));
}
