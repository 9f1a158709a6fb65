//! ZooKeeper's adapters.

use crate::code::derrno_status;

/// Returns the status for a libzookeeper connection state, from zoo_state() or a session event.
/// Returns an unlisted code for an unknown state.
#[unsafe(no_mangle)]
pub extern "C" fn derrno_from_zookeeper_state(state: i32) -> derrno_status {
    derrno::codes::zookeeper::from_state(state).into()
}

/// Returns the status for a libzookeeper result and the handle's zoo_state(), or 0 if that is
/// unknown. With libzookeeper's header at hand, use derrno_from_zookeeper().
#[unsafe(no_mangle)]
pub extern "C" fn derrno_from_zookeeper_client(rc: i32, state: i32) -> derrno_status {
    derrno::codes::zookeeper::from_client(rc, state).into()
}
