//! Fluss: its server and Java client, fluss-rs, pyfluss.

use derrno::{Domain, fluss};

use super::general::{self, *};
use crate::finding::Evidence;
use crate::form::{Sign::*, *};

pub(super) const SYSTEMS: &[System] = &[System {
    domains: &[Domain::FLUSS, Domain::FLUSS_JAVA],
    words: &["fluss*", "pyfluss*"],
    codes: &[
        CodeForm::new(Domain::FLUSS, CODE, IF_NAMED),
        CodeForm::new(Domain::FLUSS, ERROR_CODE, IF_NAMED),
    ],
    messages: MESSAGES,
    names: &[
        NameForm::new(&[Domain::FLUSS], Names::All, Evidence::Name, &[NAME]),
        NameForm::new(&[Domain::FLUSS_JAVA], Names::All, Evidence::Class, &[WRAPPER, CLASS]),
    ],
    ..general::SYSTEM
}];

const IF_NAMED: &[Rule] = &[(&[Named], SURE)];

/// A class that only wraps comes after whatever else the trace names.
const WRAPPER: &[Rule] = &[(&[Exact, OwnPath, Is(&["flussruntimeexception", "fetchexception"])], LIKELY)];

#[rustfmt::skip]
const MESSAGES: &[Messages] = &[
    Messages::new(Domain::FLUSS, fluss::NETWORK_EXCEPTION, &[OWN_MESSAGE],
        &["Failed to connect to any available tablet server", "no alive tablet server in cluster", "Alive tablet server is empty"]),
    // A refused login may stand below it.
    Messages::new(Domain::FLUSS, fluss::NETWORK_EXCEPTION, &[&[(&[Mentions(&["authenticat"])], NO), (&[], SURE)]],
        &["Failed to initialize fluss connection to server", "Failed to initialize fluss client connection to"]),
    Messages::new(Domain::FLUSS, fluss::NETWORK_EXCEPTION, &[MESSAGE_IF_NAMED], &["Coordinator server is not available",
        "Failed to get coordinator server", "Failed to establish connection to server", "no available tablet server"]),
    Messages::new(Domain::FLUSS, fluss::TABLE_NOT_EXIST, &[MESSAGE_IF_NAMED], &["table: {name} not found in cluster"]),
    Messages::new(Domain::FLUSS, fluss::UNKNOWN_TABLE_OR_BUCKET_EXCEPTION, &[OWN_MESSAGE],
        &["Received unknown table or bucket error in fetch"]),
    Messages::new(Domain::FLUSS, fluss::LEADER_NOT_AVAILABLE_EXCEPTION, &[OWN_MESSAGE],
        &["Leader not found for table bucket", "Leader not found after retry{n} times for table bucket"]),
    Messages::new(Domain::FLUSS, fluss::AUTHORIZATION_EXCEPTION, &[OWN_MESSAGE], &["Principal {name} have no authorization to operate"]),
    Messages::new(Domain::FLUSS, fluss::AUTHENTICATE_EXCEPTION, &[OWN_MESSAGE], &["Authentication failed when authenticating challenge"]),
    Messages::new(Domain::FLUSS, fluss::LOG_OFFSET_OUT_OF_RANGE_EXCEPTION, &[SYSTEMS_MESSAGE], &["The fetching offset {n} is out of range"]),
    Messages::new(Domain::FLUSS, fluss::KV_SNAPSHOT_NOT_EXIST, &[&[(&[Named, Mentions(&["/snap-", "/shared/"]), Later("/kv/")], SURE)]],
        &["java.io.FileNotFoundException"]),
    Messages::new(Domain::FLUSS_JAVA, BUFFER_EXHAUSTED, &[OWN_MESSAGE],
        &["Failed to allocate new segment within the configured max blocking time"]),
];

/// The class `BufferExhaustedException`
const BUFFER_EXHAUSTED: i32 = 2;
