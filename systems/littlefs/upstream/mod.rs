//! Compares the table with LittleFS's header.

use derrno::Domain;

use crate::check::check;
use crate::clients::crate_source;
use crate::fact::{Compared, Fact};
use crate::headers::{header, members};

#[test]
fn matches_upstream() {
    let compared = [littlefs()];
    check("littlefs", &compared, &[]);
}

/// The name and version of the crate that bundles LittleFS 2.9.
const LITTLEFS: [&str; 2] = ["littlefs2-sys", "0.4.0"];

fn littlefs() -> Compared {
    let path = crate_source(LITTLEFS[0], LITTLEFS[1]).join("littlefs/lfs.h");
    let codes = members(
        &header(path.to_str().expect("a UTF-8 path"), LITTLEFS[0]),
        "LFS_ERR_OK",
    );
    let facts = codes
        .into_iter()
        .map(|(name, number)| Fact::name(Domain::LITTLEFS, number, &name));
    Compared::new(Domain::LITTLEFS, "lfs.h", "2.9", &facts.collect::<Vec<_>>())
}
