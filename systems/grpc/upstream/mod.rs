//! Compares the table with grpcio and tonic.

use derrno::Domain;

use crate::check::check;
use crate::clients::{ask, crate_source, python_client};
use crate::fact::{Compared, Fact};
use crate::texts::texts_of;

#[test]
fn matches_upstream() {
    let tonic = crate_source("tonic", TONIC);
    let status = std::fs::read_to_string(tonic.join("src/status.rs")).expect("the source of tonic");
    let mut compared = Vec::from([Compared::new(
        Domain::GRPC,
        "tonic",
        TONIC,
        &numbered(&status, Domain::GRPC),
    )]);
    compared.extend(python_client(
        "grpc",
        "grpcio",
        "grpcio",
        Domain::GRPC,
        [Domain::GRPC],
    ));
    let texts = texts_of(ask("grpc", "tonic_texts").arg(tonic));
    check("grpc", &compared, &texts);
}

/// The version of tonic to compare with.
const TONIC: &str = "0.14.9";

/// Parses the Rust enum variants that have a discriminant, such as `NotFound = 5,`.
fn numbered(source: &str, domain: Domain) -> Vec<Fact> {
    let members = source.lines().filter_map(|line| {
        let (name, number) = line.trim().strip_suffix(',')?.split_once(" = ")?;
        Some(Fact::name(domain, number.parse().ok()?, name))
    });
    members.collect()
}
