//! What servers, and the programs around them, log without a code: a file for each system.

pub(super) mod dqlite;
pub(super) mod drivers;
pub(super) mod esp;
pub(super) mod etcd;
pub(super) mod fauna;
pub(super) mod fluss;
pub(super) mod kafka;
pub(super) mod memcached;
pub(super) mod modem;
pub(super) mod mqtt;
pub(super) mod mysql;
pub(super) mod nats;
pub(super) mod network;
pub(super) mod postgres;
pub(super) mod probes;
pub(super) mod redis;
pub(super) mod sqlite;
pub(super) mod web;
pub(super) mod wifi;
pub(super) mod zookeeper;
