//! Regression tests for ZooKeeper and kazoo.

use derrno::Operation;
use derrno::codes::zookeeper::{self, from_client, from_state};

#[test]
fn states_map_to_codes_and_an_errno_is_not_a_success() {
    assert_eq!(from_state(-113).code(), zookeeper::AUTHFAILED);
    assert_eq!(from_state(-112).code(), zookeeper::SESSIONEXPIRED);
    assert!(from_state(-4).verdict().is_unlisted() && from_state(3).is_ok());
    assert_eq!(from_client(-4, -112).code(), zookeeper::SESSIONEXPIRED);
    assert_eq!(from_client(-101, -112).code(), zookeeper::NONODE);
    assert!(!from_client(22, 0).is_ok());
    assert!(from_client(0, -112).is_ok(), "the call itself succeeded");
}

/// A client that had lost its lock with its session once overwrote the new holder's data.
#[test]
fn an_expired_session_permits_a_retry_only_if_the_caller_opens_a_new_one() {
    let expired = from_state(-112).verdict();
    assert!(!expired.may_retry(Operation::IDEMPOTENT));
    assert!(expired.may_retry(Operation::IDEMPOTENT.new_session()));
}
