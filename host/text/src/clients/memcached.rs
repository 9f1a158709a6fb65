//! memcached: what the server answers, and libmemcached, PHP, pylibmc, pymemcache, python-memcached, Dalli, gomemcache,
//! spymemcached, xmemcached and node's clients print.

use derrno::{Domain, memcached};

use super::general::{self, *};
use crate::codes::Client;
use crate::finding::Evidence;
use crate::form::{Sign::*, *};

pub(super) const SYSTEMS: &[System] = &[System {
    domains: &[Domain::MEMCACHED],
    words: &[
        "memcache*",
        "libmemcached*",
        "pylibmc*",
        "pymemcache*",
        "dalli*",
        "spymemcached*",
        "xmemcached*",
        "memjs*",
    ],
    codes: &[
        // `pylibmc.ServerDown: error 47 from memcached_get(a): (0x3) SERVER HAS FAILED`, `error 37 from memcached_set: SUCCESS`
        CodeForm::new(Domain::MEMCACHED, &["error {number} from memcached"], NAMED),
        // `Error 31 interacting with memcached : A TIMEOUT OCCURRED`
        CodeForm::new(Domain::MEMCACHED, &["error {number} interacting with memcached"], NAMED),
        // `DalliError: Response error 130: Out of memory`
        CodeForm::new(Domain::MEMCACHED, &["response error {number}:"], DALLI).read_by(status),
        CodeForm::new(Domain::MEMCACHED, CODE, OF_MEMCACHED),
    ],
    texts: &[
        TextForm::new(&[], &[Client::SERVER], "{text}", &[ANSWER]),
        TextForm::new(&[], &[], "{text}", &[MESSAGE_IF_NAMED]),
    ],
    names: &[NameForm::new(
        &[],
        Names::Prefixed(&["MEMCACHED_", "PROTOCOL_BINARY_RESPONSE_"]),
        Evidence::Name,
        &[OWN_NAME],
    )],
    messages: &[
        said(
            memcached::E2BIG,
            &[
                "object too large for cache",
                "Dalli::ValueOverMaxSize",
                "Value too large, memcached can only store ",
            ],
        ),
        said(
            memcached::SERVER_MEMORY_ALLOCATION_FAILURE,
            &["out of memory storing object", "Out of memory during read"],
        ),
        said(
            memcached::CLIENT_ERROR,
            &[
                "{path}MemcacheIllegalInputError",
                "CLIENT_ERROR bad command line format",
                "memcache: malformed: key is too long or contains invalid characters",
            ],
        ),
        said(
            memcached::BAD_KEY_PROVIDED,
            &[
                "{path}MemcachedKeyCharacterError",
                "{path}MemcachedKeyLengthError",
                "Key contains invalid characters",
                "will cause errors if used with memcached",
            ],
        ),
        said(memcached::CLIENT_ERROR, &["cannot increment or decrement non-numeric value"]).in_context(16),
        said(memcached::NOTFOUND, &["memcache: cache miss"]),
        said(memcached::NOTSTORED, &["memcache: item not stored"]),
        said(memcached::DATA_EXISTS, &["memcache: compare-and-swap conflict"]),
        said(memcached::NO_SERVERS, &["memcache: no servers configured or available"]),
        said(
            memcached::TIMEOUT,
            &[
                "net.spy.memcached.OperationTimeoutException",
                "net.spy.memcached.internal.CheckedOperationTimeoutException",
                "socket timed out waiting on response",
                "udp 0) failed with: Network timeout",
            ],
        ),
        said(
            memcached::SERVER_TEMPORARILY_DISABLED,
            &["Dalli::RingError: No server available", "DalliError: No server available"],
        ),
        said(memcached::CONNECTION_FAILURE, &["pymemcache.exceptions.MemcacheUnexpectedCloseError"]),
    ],
    ..general::SYSTEM
}];

const OF_MEMCACHED: &[Rule] = &[(&[Itself, Between(1, 48)], POSSIBLE)];
const NAMED: &[Rule] = &[(&[Itself], SURE)];
const DALLI: &[Rule] = &[(&[Itself], SURE), (&[], POSSIBLE)];

/// `SERVER_ERROR out of memory storing object`; the words alone are everybody's: `ERROR`, `EXISTS`, `Not found`.
const ANSWER: &[Rule] = &[
    (&[Not(&Exact), OneWord], NO),
    (&[OneWord, Not(&TwoWordConstant)], NO),
    (&[Success], NO),
    (&[Telling, PartBegins, Named], SURE),
    (&[Named, Part], LIKELY),
];

/// A status of the binary protocol.
fn status(domain: Domain, number: i32) -> Option<(derrno::Code, Evidence)> {
    let code = derrno::Code::new(domain, number).in_context(memcached::BINARY);
    code.row().filter(|row| row.context() == memcached::BINARY).map(|_| (code, Evidence::Number))
}

const fn said(native: i32, texts: &'static [&'static str]) -> Messages {
    Messages::new(Domain::MEMCACHED, native, &[OWN_MESSAGE], texts)
}
