//! Compares the table with ModemManager and Gammu.

use derrno::Domain;

use crate::check::check;
use crate::clients::ask;
use crate::fact::{Compared, Fact};
use crate::headers::{header, members, version};
use crate::texts::texts_of;

#[test]
fn matches_upstream() {
    let compared = [modem()];
    let texts = texts_of(&mut ask("modem", "modem_texts"));
    check("modem", &compared, &texts);
}

/// Compares the `+CME ERROR:` codes and the `+CMS ERROR:` codes from 300 upwards. No header defines
/// the lower CMS codes, so they are compared with Gammu's error messages instead.
fn modem() -> Compared {
    let text = header("ModemManager/ModemManager-errors.h", "modemmanager-dev");
    let codes = ["MM_MOBILE_EQUIPMENT_ERROR_", "MM_MESSAGE_ERROR_"]
        .into_iter()
        .zip(["CME_", "CMS_"]);
    let facts = codes.flat_map(|(theirs, ours)| {
        let first = if ours == "CME_" {
            "PHONE_FAILURE"
        } else {
            "ME_FAILURE"
        };
        let codes = members(&text, &[theirs, first].concat()).into_iter();
        codes.map(move |(name, number)| {
            Fact::name(Domain::MODEM, number, &name.replace(theirs, ours))
        })
    });
    Compared::new(
        Domain::MODEM,
        "ModemManager-errors.h",
        &version("modemmanager-dev"),
        &facts.collect::<Vec<_>>(),
    )
}
