//! Finds the lines in which a server reports a change of leader. These lines are often logged at
//! INFO and carry no error code, but they explain the errors around them.

use std::ops::Range;
use std::sync::LazyLock;

use aho_corasick::AhoCorasick;
use derrno_text::Time;

use crate::example::line_at;
use crate::level::{level, searcher};

/// A change of leadership, from the point of view of the server that logged it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Change {
    /// This follower lost contact with the leader.
    Lost,
    /// This server became the leader.
    Elected,
    /// This server was the leader but found that it no longer had a quorum.
    SteppedDown,
}

const MESSAGES: &[(&str, Change)] = &[
    // ZooKeeper
    ("Exception when following the leader", Change::Lost),
    ("LEADING - LEADER ELECTION TOOK", Change::Elected),
    ("Not sufficient followers synced", Change::SteppedDown),
    // etcd
    (" lost leader ", Change::Lost),
    ("became leader at term", Change::Elected),
    (
        "stepped down to follower since quorum is not active",
        Change::SteppedDown,
    ),
    // NATS JetStream
    ("JetStream cluster no metadata leader", Change::Lost),
    (
        "Self is new JetStream cluster metadata leader",
        Change::Elected,
    ),
];

/// A change that was reported in the file with index `file`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Report {
    pub(crate) change: Change,
    pub(crate) file: usize,
    pub(crate) time: Time,
}

/// Returns the lines in a block that report a leadership change. Only lines with a log level are
/// considered, which excludes access logs.
pub(crate) fn changes(block: &[u8]) -> impl Iterator<Item = (Range<usize>, Change)> {
    static SEARCH: LazyLock<AhoCorasick> =
        LazyLock::new(|| searcher(MESSAGES.iter().map(|(text, _)| text)));
    let mut from = 0;
    std::iter::from_fn(move || {
        loop {
            let found = SEARCH.find(&block[from..])?;
            let line = line_at(block, from + found.start());
            from = line.end;
            if level(&block[line.clone()]).is_some() {
                return Some((line, MESSAGES[found.pattern().as_usize()].1));
            }
        }
    })
}
