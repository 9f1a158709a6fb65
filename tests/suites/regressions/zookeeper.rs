//! Regression tests for ZooKeeper and kazoo.

use derrno::codes::zookeeper::{code, state};

#[test]
fn states_map_to_codes_and_an_errno_is_not_a_success() {
    assert_eq!(state(-113), "zookeeper:-115".parse().unwrap());
    assert_eq!(state(-112), "zookeeper:-112".parse().unwrap());
    assert!(state(-4).verdict().is_unlisted() && state(3).verdict().is_ok());
    assert_eq!(code(-4, -112), "zookeeper:-112".parse().unwrap());
    assert_eq!(code(-101, -112), "zookeeper:-101".parse().unwrap());
    assert!(!code(22, 0).verdict().is_ok());
    assert!(code(0, -112).verdict().is_ok(), "the call itself succeeded");
}
