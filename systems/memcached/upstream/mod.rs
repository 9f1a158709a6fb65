//! Compares the table with the headers of libmemcached and memcached, and with libmemcached's error
//! messages.

use derrno::Domain;

use crate::check::check;
use crate::clients::ask;
use crate::fact::Compared;
use crate::headers::{header, members, named, version};
use crate::texts::texts_of;

#[test]
fn matches_upstream() {
    let mut codes = members(
        &header("libmemcached-1.0/types/return.h", "libmemcached-dev"),
        "MEMCACHED_SUCCESS",
    );
    codes.extend(members(
        &header("memcached/protocol_binary.h", "memcached"),
        "PROTOCOL_BINARY_RESPONSE_SUCCESS",
    ));
    codes.retain(|name, _| !name.contains("_MAX")); // the enum's sentinel, not a code
    let compared = [Compared::new(
        Domain::MEMCACHED,
        "return.h and protocol_binary.h",
        &version("libmemcached-dev"),
        &named(Domain::MEMCACHED, codes),
    )];
    let texts = texts_of(&mut ask("memcached", "memcached_texts"));
    check("memcached", &compared, &texts);
}
