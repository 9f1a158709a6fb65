//! An error keeps its meaning when a program wraps it.

use std::io;
use std::time::Duration;

use derrno::{Effect, Operation, Status, ToStatus, no_response};
use derrno_codes::{csv, custom};

#[derive(Debug, ToStatus)]
#[derrno(domain = 0xe0, name = "meter")]
#[repr(u8)]
#[allow(dead_code)]
enum MeterError {
    #[derrno(kind = UNAVAILABLE)]
    Network(io::Error) = 1,
    #[derrno(kind = UNAVAILABLE)]
    Driver(#[derrno(skip)] Box<dyn std::error::Error>) = 2,
    #[derrno(kind = UNAVAILABLE, effect = NOT_APPLIED)]
    Connect(io::Error) = 3,
    #[derrno(kind = BUSY)]
    Warming(i8, #[derrno(skip)] &'static str, #[derrno(skip)] [f32; 1]) = 4,
    #[derrno(kind = OK)]
    Recovered(Status) = 5,
}

fn lost_reply() -> io::Error {
    io::ErrorKind::TimedOut.into()
}

/// Returns how often a single write is sent if its first attempt fails with `error`.
fn sends(error: impl ToStatus) -> u32 {
    let (mut error, mut sends) = (Some(error), 0);
    let _ = derrno::retry(Duration::from_secs(60), Operation::SINGLE_WRITE, || {
        sends += 1;
        error.take().map_or(Ok(()), Err)
    });
    sends
}

#[test]
fn a_variant_with_a_cause_is_in_doubt_unless_it_states_its_effect() {
    let domains = csv::read("meter.csv", MeterError::CSV.as_bytes()).expect("a valid table");
    for (error, effect, expected_sends) in [
        (MeterError::Network(lost_reply()), Effect::MAYBE_APPLIED, 1),
        (
            MeterError::Driver(lost_reply().into()),
            Effect::MAYBE_APPLIED,
            1,
        ),
        (MeterError::Connect(lost_reply()), Effect::NOT_APPLIED, 2),
        (
            MeterError::Warming(5, "inlet", [0.5]),
            Effect::NOT_APPLIED,
            2,
        ),
        (MeterError::Recovered(no_response()), Effect::NONE, 1),
    ] {
        assert_eq!(sends(&error), expected_sends, "{error:?}");
        assert_eq!(error.verdict().effect(), effect, "{error:?}");
        for table in [MeterError::table(), custom::table(&domains[0])] {
            assert_eq!(table.verdict_in(error.code().native(), 0), error.verdict());
        }
    }
}

#[test]
fn a_csv_row_with_a_cause_is_in_doubt_unless_it_states_its_effect() {
    for (cells, effect) in [
        ("unavailable,,port cause:code", Effect::MAYBE_APPLIED),
        ("unavailable,not_applied,cause:code", Effect::NOT_APPLIED),
        ("unavailable,,code", Effect::NOT_APPLIED),
        ("ok,,cause:code", Effect::NONE),
    ] {
        let header = "domain,domain_number,native,name,message,kind,effect,fields";
        let text = format!("{header}\nmeter,0x81,1,NETWORK,no reply,{cells}\n");
        let domains = csv::read("meter.csv", text.as_bytes()).expect("a valid table");
        assert_eq!(domains[0].rows[0].verdict.effect(), effect, "{cells}");
    }
}
