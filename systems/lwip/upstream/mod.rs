//! Compares the table with lwIP's header.

use derrno::Domain;

use crate::check::check;
use crate::headers::members_of;

#[test]
fn matches_upstream() {
    let compared = [members_of(
        Domain::LWIP,
        "lwip/err.h",
        "liblwip-dev",
        &[("lwip/lwip/err.h", "ERR_OK")],
    )];
    check("lwip", &compared, &[]);
}
