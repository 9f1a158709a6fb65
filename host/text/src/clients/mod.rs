//! The clients of each system, as tables of what they print.
//!
//! A system without a table is named by its own name, and its texts and names count by the rules of [`general`].

mod around;
mod boards;
mod general;
mod notices;
pub(crate) mod uninformative;

// <files . const SYSTEMS:> mod %;
mod amqp;
mod browsers;
mod certificates;
mod coap;
mod connections;
mod curl;
mod dqlite;
mod errno;
mod esp;
mod etcd;
mod fauna;
mod fluss;
mod http;
mod kafka;
mod littlefs;
mod lwip;
mod mbedtls;
mod memcached;
mod modem;
mod mqtt;
mod mysql;
mod nats;
mod proxies;
mod quic;
mod redis;
mod sqlite;
mod sqlstate;
mod tls;
mod wrong_port;
mod zookeeper;
// </files>

use derrno::Domain;

use crate::finding::{Evidence, Layer};
use crate::form::{NameForm, Names, System};

const SYSTEMS: &[&[System]] = &[
    // <files . const SYSTEMS:> %::SYSTEMS,
    amqp::SYSTEMS,
    browsers::SYSTEMS,
    certificates::SYSTEMS,
    coap::SYSTEMS,
    connections::SYSTEMS,
    curl::SYSTEMS,
    dqlite::SYSTEMS,
    errno::SYSTEMS,
    esp::SYSTEMS,
    etcd::SYSTEMS,
    fauna::SYSTEMS,
    fluss::SYSTEMS,
    http::SYSTEMS,
    kafka::SYSTEMS,
    littlefs::SYSTEMS,
    lwip::SYSTEMS,
    mbedtls::SYSTEMS,
    memcached::SYSTEMS,
    modem::SYSTEMS,
    mqtt::SYSTEMS,
    mysql::SYSTEMS,
    nats::SYSTEMS,
    proxies::SYSTEMS,
    quic::SYSTEMS,
    redis::SYSTEMS,
    sqlite::SYSTEMS,
    sqlstate::SYSTEMS,
    tls::SYSTEMS,
    wrong_port::SYSTEMS,
    zookeeper::SYSTEMS,
    // </files>
];

/// A class that a client prints as its text.
pub(crate) const CLASS: NameForm = NameForm::new(&[], Names::All, Evidence::Class, &[general::CLASS]);

/// Of a text that belongs to no system.
pub(crate) const NONE: &System = &general::SYSTEM;
/// Of a text that tells the cause of codes.
const AROUND: &System = &System { layer: Layer::Around, ..general::SYSTEM };

/// All that have a table.
pub(crate) fn systems() -> impl Iterator<Item = &'static System> {
    SYSTEMS.iter().copied().flatten()
}

/// The system of a domain.
pub(crate) fn system(domain: Domain) -> &'static System {
    systems().find(|system| system.domains.contains(&domain)).unwrap_or(NONE)
}

/// Whether a domain has a system with a table.
pub(crate) fn has_table(domain: Domain) -> bool {
    systems().any(|system| system.domains.contains(&domain))
}

/// Words of systems that are none of derrno's: a line that has one, and names none of ours, is taken for theirs.
pub(crate) const OTHERS: &[&str] = &[
    "mongo",
    "mongod",
    "mongodb",
    "cassandra",
    "elasticsearch",
    "opensearch",
    "consul",
    "nomad",
    "vault",
    "discord",
    "activemq",
    "pulsar",
    "nginx",
    "httpd",
    "apache2",
    "haproxy",
    "envoy",
    "docker",
    "dockerd",
    "containerd",
    "kubelet",
    "kubectl",
    "systemd",
    "kernel",
    "bash",
    "sh",
    "ssh",
    "sshd",
    "wget",
    "git",
    "fatal",
    "npm",
    "cargo",
    "rustc",
    "gcc",
    "apt",
    "apt-get",
    "dpkg",
    "rpm",
    "python3",
    "ffmpeg",
    "hbase",
    "s3",
    "aws",
];
