//! LittleFS: its own log, and ESP-IDF, Zephyr, Arduino and littlefs-python above it.

use derrno::{Domain, littlefs};

use super::general::{self, *};
use crate::finding::{Evidence, Layer};
use crate::form::{Sign::*, *};

pub(super) const SYSTEMS: &[System] = &[System {
    domains: &[Domain::LITTLEFS],
    words: &["littlefs*", "lfs*", "esp_littlefs*"],
    layer: Layer::Kernel,
    codes: &[
        // `can't mount (LFS -84); formatting`, `esp_littlefs: mount failed,  (-84)`, `LittleFSError -28: LFS_ERR_NOSPC`
        CodeForm::new(
            Domain::LITTLEFS,
            &["(lfs={number}", "littlefserror={number}", "mount failed,={number}"],
            OF_LITTLEFS,
        ),
        CodeForm::new(Domain::LITTLEFS, CODE, OF_LITTLEFS),
        // `lfs_mount -> -22`, `FAIL: open /lfs/bootcount: -5`
        CodeForm::new(
            Domain::LITTLEFS,
            &[
                "lfs_{*}> {number}",
                "lfs_{*}: {number}",
                "lfs_{*} returns {number}",
                "lfs_{*} return {number}",
                "/lfs{*}: {number}",
            ],
            OF_LITTLEFS,
        ),
    ],
    texts: &[],
    names: &[NameForm::new(&[], Names::All, Evidence::Name, &[OWN_NAME])],
    messages: &[
        log(littlefs::LFS_ERR_CORRUPT, &["Corrupted dir pair at ", "Cycle detected in tail list"]),
        log(littlefs::LFS_ERR_NOSPC, &["No more free space "]),
        log(littlefs::LFS_ERR_INVAL, &["Invalid block count (", "Invalid block size ("]),
    ],
    ..general::SYSTEM
}];

const OF_LITTLEFS: &[Rule] = &[(&[Itself, Between(-84, -1)], SURE)];

/// `lfs.c:1369:error: Corrupted dir pair at {0x0, 0x1}`
const fn log(native: i32, texts: &'static [&'static str]) -> Messages {
    Messages::new(Domain::LITTLEFS, native, &[SYSTEMS_MESSAGE], texts)
}
