//! The rows of derrno: what it knows of each code, and the generator that makes tables of them.
//!
//! A host crate. Programs use the crate `derrno`, whose tables this one has written: there are no rows to compile, only
//! constant arrays. What people need beside a code, but no program does, is here alone: what clients print for it
//! ([`RowDecl::prints`]), and notes ([`RowDecl::note`]).
//!
//! A table of your own error codes comes from a CSV file, see [`csv`].
#![forbid(unsafe_code)]

mod answer;
pub mod c;
mod causes;
pub mod check;
mod client;
pub mod csv;
pub mod rows;
pub mod tables;
mod unescape;
pub mod words;

pub use answer::{Answer, advice};
pub use causes::{Cause, cause_in, causes, causes_beside, stays};
pub use client::Client;
pub use rows::{Context, DomainDecl, RowDecl};
pub use unescape::Unescaped;

/// A domain of derrno's.
pub struct Domain {
    /// The number, which is on the wire, never changes, and is never used again.
    pub number: u16,
    /// The name, such as `"zookeeper"`: that of the file with its rows, and of its module.
    pub name: &'static str,
    /// The system it belongs to, which is also its cargo feature.
    pub system: &'static str,
    /// What a code is: `"numbers"`, `"names"` that derrno numbers, or five `"characters"`.
    pub space: &'static str,
    /// What its codes are, in a sentence.
    pub doc: &'static str,
    /// Its rows.
    pub decl: DomainDecl,
}

macro_rules! domains {
    ($($name:ident)*) => {
        mod systems {
            $(pub(crate) mod $name;)*
        }

        /// Every domain, by number.
        pub static ALL: &[Domain] = &by_number([$(systems::$name::DOMAIN),*]);
    };
}

domains! {
    // <files systems> %
    amqp
    coap
    curl
    dqlite
    dqlitepy
    errno
    esp
    etcd
    fauna
    fauna_driver
    fluss
    fluss_java
    gai
    grpc
    hiredis
    http
    http2
    http3
    jetstream
    kafka
    kazoo
    littlefs
    lwip
    mbedtls
    memcached
    modem
    mosquitto
    mqtt
    mysql
    nats
    nats_err
    nats_micro
    nats_py
    nats_status
    paho
    quic
    raft
    redis
    sqlite
    sqlstate
    tls_alert
    wifi
    x509
    zookeeper
    // </files>
}

const fn by_number<const N: usize>(mut all: [Domain; N]) -> [Domain; N] {
    let mut sorted = 1;
    while sorted < N {
        let mut at = sorted;
        while at > 0 && all[at - 1].number > all[at].number {
            all.swap(at - 1, at);
            at -= 1;
        }
        sorted += 1;
    }
    all
}

/// The domain with this name.
#[must_use]
pub fn domain(name: &str) -> Option<&'static Domain> {
    ALL.iter().find(|domain| domain.name == name)
}

/// The declaration of a row of derrno's tables; `None` for a row of a table of your own.
#[must_use]
pub fn decl(row: &derrno::Row) -> Option<&'static RowDecl> {
    domain(row.table().name())?.decl.rows.get(usize::from(row.place()))
}

/// What libraries and clients print for a code, by client: `{x}` stands for any text. Empty for a row of a table of your
/// own.
#[must_use]
pub fn prints(row: &derrno::Row) -> &'static [(Client, &'static str)] {
    decl(row).map_or(&[], |decl| decl.prints)
}

/// What else the number stands for: in an older release, in another number space, in another system. "" for nothing, and
/// for a row of a table of your own.
#[must_use]
pub fn note(row: &derrno::Row) -> &'static str {
    decl(row).map_or("", |decl| decl.note)
}
