//! dqlite: its server, go-dqlite, dqlitepy; and the raft library under it.

use derrno::{Code, Domain, dqlite, raft};

use super::general::{self, *};
use super::sqlite;
use crate::finding::Evidence;
use crate::form::{Sign::*, *};

pub(super) const SYSTEMS: &[System] = &[
    System {
        domains: &[Domain::DQLITE, Domain::DQLITEPY],
        inside: &[Domain::SQLITE, Domain::RAFT],
        words: &["dqlite*", "go-dqlite*", "k8s-dqlite*", "cowsql*"],
        hosts: &[
            "lxd",
            "lxc",
            "incus",
            "incusd",
            "microk8s",
            "kubelite",
            "microceph",
            "microcloud",
            "k3s",
            "kine",
        ],
        codes: &[
            CodeForm::new(Domain::DQLITE, CODE, OVER_1000),
            CodeForm::new(Domain::DQLITE, ERROR_CODE, OVER_1000),
            CodeForm::new(Domain::DQLITE, RETCODE, OVER_1000),
        ],
        texts: &[
            TextForm::new(
                &[Domain::DQLITE],
                &[],
                "{text}",
                &[sqlite::NUMBERED, PREFIXED, TEXT, sqlite::GUESS],
            )
            .numbered_by(sqlite::extended),
            general::TEXTS,
        ],
        messages: &[
            // k8s-dqlite, which has tried many times: a lock, and no stale snapshot
            Messages::new(Domain::DQLITE, BUSY, &[&[(&[Itself], SURE)]], &["(try: {n}): database is locked"])
                .in_context(16),
            // go-dqlite has asked each node. Python's class is for Python's lines.
            Messages::new(Domain::DQLITE, NOT_LEADER, &[OWN_MESSAGE], NO_LEADER),
            Messages::new(Domain::DQLITE, NOT_LEADER, &[MESSAGE_IF_NAMED], &["no known leader"]),
            Messages::new(Domain::DQLITE, dqlite::ERROR, &[OWN_MESSAGE], &["dqlite server: run failed with"]),
            Messages::new(Domain::RAFT, raft::ERROR, &[ASSERTED], SOURCES),
        ],
        names: &[
            NameForm::new(
                &[Domain::DQLITE],
                Names::Prefixed(&["DQLITE_", "SQLITE_", "RAFT_"]),
                Evidence::Name,
                &[OWN_NAME],
            ),
            NameForm::new(&[Domain::DQLITE], Names::Others, Evidence::Name, &[NAME]),
            NameForm::new(&[Domain::DQLITEPY], Names::All, Evidence::Class, &[CLASS]),
        ],
        ..general::SYSTEM
    },
    System {
        domains: &[Domain::RAFT],
        words: &["raft", "libraft", "raft_start"],
        texts: &[
            TextForm::new(&[], &[], "{text}", &[NUMBER, PREFIXED, TEXT, sqlite::GUESS]).numbered_by(positive)
        ],
        messages: &[
            // A node that stops on a damaged snapshot names its own source.
            Messages::new(
                Domain::RAFT,
                raft::CORRUPT,
                &[OWN_MESSAGE],
                &["vfsWalRestore: Assertion", "vfsDatabaseRestore: Assertion", "vfsDatabaseWrite: Assertion"],
            ),
            Messages::new(Domain::RAFT, raft::IOERR, START, &["short write: {n} only bytes written"]),
            Messages::new(
                Domain::RAFT,
                raft::CORRUPT,
                START,
                &[
                    "{file} has size {n} instead of {n}",
                    "read {file}: checksum mismatch",
                    "file is empty",
                    // raft returns RAFT_IOERR for these, and it is the file that is damaged.
                    "LZ4F_decompress {error}",
                    "short read: {n} bytes instead of {n}",
                    "file has only {n} bytes",
                    "entries count in preamble is zero",
                    "entries count {n} in preamble is too high",
                    "data checksum mismatch",
                    "header checksum mismatch",
                    "found closed segment past last snapshot",
                    "unexpected closed segment {file}: first index should",
                    "last entry on disk has index",
                    "metadata1 and metadata2 are both at version",
                ],
            ),
            Messages::new(Domain::RAFT, raft::TOOMANY, &[OWN_MESSAGE], &["AIO events user limit exceeded"]),
            Messages::new(Domain::RAFT, raft::NOSPACE, START, &["not enough space to allocate {n} bytes"]),
            Messages::new(Domain::RAFT, raft::MALFORMED, START, &["bad format version {n}"]),
            Messages::new(Domain::RAFT, raft::CANTBOOTSTRAP, START, &["metadata contains term {n}"]),
            Messages::new(Domain::RAFT, raft::NAMETOOLONG, START, &["directory path too long"]),
            Messages::new(Domain::RAFT, raft::SHUTDOWN, START, &["No log entries found at index {n}"]),
            Messages::new(
                Domain::RAFT,
                raft::INVALID,
                START,
                &[
                    "path '{path}' is not a directory",
                    "directory '{path}' is not writable",
                    "LZ4 not available",
                    "compressed file is too short",
                ],
            ),
        ],
        names: &[
            NameForm::new(&[Domain::RAFT], Names::Prefixed(&["RAFT_"]), Evidence::Name, &[NOT_KEEPERS]),
            NameForm::new(&[Domain::RAFT], Names::Others, Evidence::Name, &[NAME]),
        ],
        ..general::SYSTEM
    },
];

/// A node that does not start says why after `raft_start(): io: `, with what it was doing in front.
const START: &[&[Rule]] = &[&[
    (&[Mentions(&["raft_start", "start node"])], SURE),
    (&[Named], SURE),
    (&[Hosted, Part], LIKELY),
    (&[Telling, Part], POSSIBLE),
]];

/// SQLITE_BUSY
const BUSY: i32 = 5;
/// SQLITE_IOERR_NOT_LEADER
const NOT_LEADER: i32 = 10250;
const NO_LEADER: &[&str] =
    &["no available dqlite leader server found", "no available cowsql leader server found"];

/// An assertion names its file.
#[rustfmt::skip]
const SOURCES: &[&str] = &["src/vfs.c:", "src/leader.c:", "src/gateway.c:", "src/fsm.c:", "src/db.c:", "src/raft/",
    "src/replication.c:", "src/membership.c:", "src/progress.c:", "src/uv_truncate.c:", "src/uv_append.c:",
    "src/uv_segment.c:", "src/uv_snapshot.c:", "src/uv_prepare.c:"];
const ASSERTED: &[Rule] = &[
    (&[Not(&Mentions(&["assertion"]))], NO),
    (&[Named], LIKELY),
    (&[Hosted], LIKELY),
    (&[Mentions(&[": vfs", "leader__", "gateway__", "db__open"])], LIKELY),
    (&[Mentions(&["src/uv_", "membershiprollback", "progressshould"])], LIKELY),
];

const OVER_1000: &[Rule] = &[(&[Itself, Between(1001, i32::MAX)], SURE)];

fn positive(code: Code, number: i32) -> Option<(Code, Evidence)> {
    (number > 0 && number == code.native()).then_some((code, Evidence::Number))
}

/// ClickHouse has a `RAFT_ERROR` of its own.
const NOT_KEEPERS: &[Rule] =
    &[(&[Not(&Exact)], NO), (&[Mentions(&["db::exception"])], NO), (&[Numbered], SURE), (&[], SURE)];
