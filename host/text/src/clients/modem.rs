//! Cellular modems: what they answer themselves, ModemManager, Gammu, python-gsmmodem.

use derrno::{Code, Domain, modem};

use super::general::{self, *};
use crate::finding::Evidence;
use crate::form::{Sign::*, *};

pub(super) const SYSTEMS: &[System] = &[System {
    domains: &[Domain::MODEM],
    words: &["modem*", "mmcli", "gammu*", "smsd", "at+c*", "+cme", "+cms"],
    codes: &[
        // `+CME ERROR: 10`, `gsmmodem.exceptions.CmeError: CME 10`; TinyGSM puts its clock there: `+CME ERROR:[32167] `
        CodeForm::new(
            Domain::MODEM,
            &["cme error={number}", "cmeerror: cme={number}"],
            &[(&[Before(&["] "]), Between(1000, i32::MAX)], NO), (&[], SURE)],
        ),
        // `+CMS ERROR: 38`, Gammu's `CMS Error 38: "Network out of order"`
        CodeForm::new(Domain::MODEM, &["cms error={number}", "cmserror: cms={number}"], &[(&[], SURE)])
            .read_by(of_sms),
        // ModemManager: `operation failure: 30 (No network service)`
        CodeForm::new(Domain::MODEM, &["operation failure: {number}"], &[(&[Itself, Before(&[" ("])], SURE)]),
        // gammu-smsd: `SMS sent on device: "/dev/ttyUSB0" status=38, reference=-1`
        CodeForm::new(
            Domain::MODEM,
            &["sms sent on device: {*} status={number}", "for network answer..error {number}"],
            &[(&[Between(1, 600)], SURE)],
        )
        .read_by(of_sms),
    ],
    texts: &[TextForm::new(&[], &[], "{text}", &[SAID])],
    names: &[NameForm::new(&[], Names::All, Evidence::Name, &[OWN_NAME])],
    messages: &[
        Messages::new(Domain::MODEM, modem::CME_UNKNOWN, &[OWN_MESSAGE], &["+CME ERROR: unknown"]),
        Messages::new(
            Domain::MODEM,
            modem::CME_NO_NETWORK,
            &[OWN_MESSAGE],
            &["operator name: No network service"],
        ),
    ],
    ..general::SYSTEM
}];

/// Below 256 the number has another meaning than after `+CME ERROR:`.
fn of_sms(domain: Domain, number: i32) -> Option<(Code, Evidence)> {
    let row = domain.table()?.row_in(number, modem::SMS)?;
    Some((row.code(), Evidence::Number))
}

/// Both kinds of error share texts, such as `SIM not inserted`: the words in front decide.
const SAID: &[Rule] = &[
    (&[After(&["cms error: "]), OfVariant], SURE),
    (&[After(&["cms error: "]), Between(300, 500)], SURE),
    (&[Earlier("Error.Message."), Between(300, 500)], SURE),
    (&[OfVariant], NO),
    (&[Between(300, 500)], NO),
    (&[After(&["cms error: "])], NO),
    (&[After(&["cme error: ", "cme error "])], SURE),
    (&[Earlier("Error.MobileEquipment.")], SURE),
    (&[Named, Telling, Part], LIKELY),
];
