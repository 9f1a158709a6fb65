//! Rules that most clients share.

use crate::finding::{Evidence, Layer};
use crate::form::{Sign::*, *};

/// Texts and names as they stand in the rows, and no word that names the system: what a table begins with, and all
/// there is of a system without one, and of your own tables.
pub(super) const SYSTEM: System = System {
    domains: &[],
    inside: &[],
    words: &[],
    hosts: &[],
    prefixes: &[],
    layer: Layer::System,
    codes: &[],
    texts: &[TEXTS],
    names: &[
        NameForm::new(&[], Names::TwoWords, Evidence::Name, &[OWN_NAME]),
        NameForm::new(&[], Names::Others, Evidence::Name, &[NAME]),
    ],
    derived: |_| Vec::new(),
    messages: &[],
    variants: &[],
};
pub(super) const TEXTS: TextForm = TextForm::new(&[], &[], "{text}", &[NUMBER_IF_NAMED, PREFIXED, TEXT]);

/// Words before the code that any program uses: they count where the line names the system.
pub(crate) const CODE: &[&str] = &[
    "code={number}",
    "rc={number}",
    "ret={number}",
    "error={number}",
    "err={number}",
    "result={number}",
    "returned={number}",
    "errordomain={number}",
];
/// Words that say more, and that several clients have.
pub(crate) const ERROR_CODE: &[&str] = &[
    "err_code={number}",
    "errcode={number}",
    "error code={number}",
    "error_code={number}",
    "errorcode={number}",
    "apierrorcode={number}",
];
/// Of the C client of ZooKeeper, and of those who took it over.
pub(crate) const RETCODE: &[&str] = &["retcode={number}"];

/// `nats: stream not found`: the client's name is part of the text.
pub(crate) const PREFIXED: &[Rule] = &[(&[Prefixed, PartEnds], SURE), (&[Prefixed], LIKELY)];

/// A number beside a text of more than a word, of a system whose numbers are small: `not leader (6)`.
pub(crate) const NUMBER_IF_NAMED: &[Rule] =
    &[(&[Numbered, Named, Not(&OneWord)], SURE), (&[Numbered, Named, Prefixed], SURE)];
/// A number that agrees with what the text says.
pub(crate) const NUMBER: &[Rule] = &[
    (&[Numbered, Named, Not(&OneWord)], SURE),
    (&[Numbered, Named, Prefixed], SURE),
    (&[Numbered, Telling], SURE),
];

/// A text: what it says by itself, or beside the name of its system.
pub(crate) const TEXT: &[Rule] = &[
    (&[Success, Whole], POSSIBLE),
    (&[Success], NO),
    (&[OneWord, Whole, Is(ANYBODYS)], POSSIBLE),
    (&[OneWord, Is(ANYBODYS)], NO),
    (&[OneWord, Part, NamedBefore], LIKELY),
    (&[OneWord, Whole], POSSIBLE),
    (&[OneWord], NO),
    (&[Part, NamedBefore], SURE),
    (&[Named, Telling, Part], SURE),
    (&[Named, Telling], LIKELY),
    (&[Named, Part], LIKELY),
    (&[Named], NO),
    (&[Whole, Telling, OfAnyLeader, Not(&Hosted)], POSSIBLE),
    (&[Whole, Telling], LIKELY),
    (&[Whole], POSSIBLE),
    (&[OtherNamed], NO),
    (&[Is(ANYBODYS)], NO),
    (&[Part, Telling, OfAnyLeader, Not(&Hosted)], POSSIBLE),
    (&[Part, Telling], LIKELY),
    (&[Telling, Rich], POSSIBLE),
];
const ANYBODYS: &[&str] =
    &["error", "ok", "timeout", "abort", "proxy error", "tls handshake failed", "tls handshake failed."];

/// A name that nobody else has: `SQLITE_BUSY`, `SQLITE_BUSY (517)`, `ZNONODE`.
pub(crate) const OWN_NAME: &[Rule] =
    &[(&[Not(&Exact)], NO), (&[Extended], SURE), (&[Numbered], SURE), (&[], SURE)];

/// A name that others may have: `NONODE` in a line of ZooKeeper's.
pub(crate) const NAME: &[Rule] = &[
    (&[Not(&Exact)], NO),
    (&[Numbered, Between(i32::MIN, -1)], SURE),
    (&[Numbered, Named], SURE),
    (&[Named, TwoWordConstant], SURE),
    (&[Named, LongConstant], LIKELY),
];

/// `kazoo.exceptions.NoNodeError`, `org.apache.zookeeper.KeeperException$NoNodeException`, `NoNodeError: ...`
pub(crate) const CLASS: &[Rule] = &[
    (&[Not(&Exact)], NO),
    (&[OneWord, Not(&AnyPath)], NO), // `Error` is every language's
    (&[OwnPath], SURE),
    (&[AnyPath], NO), // somebody else's: `org.apache.kafka.common.errors.`
    (&[NamedBefore], SURE),
    // Clients of one system in several languages use such a name; what stands beside it says more.
    (&[HasSystem], LIKELY),
    (&[Named, Telling], LIKELY),
    (&[Named], POSSIBLE),
    // Bare, as an interpreter prints its own classes.
    (&[OtherNamed], NO),
    (&[Telling, Alone], POSSIBLE),
    (&[Telling, Before(&[":", "("])], POSSIBLE),
    (&[Telling, After(&["["]), Before(&["]"])], POSSIBLE),
];

/// A sentence that no other program writes.
pub(crate) const OWN_MESSAGE: &[Rule] = &[(&[], SURE)];
/// A sentence of the system's own, which stands in libraries of others too.
pub(crate) const SYSTEMS_MESSAGE: &[Rule] = &[(&[Named], SURE), (&[], LIKELY)];
/// A sentence that several programs of a kind write.
pub(crate) const MESSAGE: &[Rule] = &[(&[], LIKELY)];
/// Words that count in the log of the system alone.
pub(crate) const MESSAGE_IF_NAMED: &[Rule] = &[(&[Named, Part], SURE), (&[Named], LIKELY)];
