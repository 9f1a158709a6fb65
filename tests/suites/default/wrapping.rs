//! An error keeps its meaning when a program wraps it.

use std::io;
use std::time::Duration;

use derrno::log::Args;
use derrno::retry::Failure;
use derrno::{Code, Effect, Facts, Operation, Status, ToStatus, no_response};
use derrno_codes::{csv, custom};
use derrno_tests::catalog::rows;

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
    #[derrno(kind = BUSY)]
    Full(#[derrno(skip)] Option<Duration>, #[derrno(skip)] Vec<u8>) = 6,
    #[derrno(kind = UNAVAILABLE)]
    Pool(#[derrno(skip)] Vec<io::Error>) = 7,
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
        (MeterError::Full(None, vec![]), Effect::NOT_APPLIED, 2),
        (
            MeterError::Pool(vec![lost_reply()]),
            Effect::MAYBE_APPLIED,
            1,
        ),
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

#[derive(Debug, thiserror::Error, ToStatus)]
#[derrno(domain = 0xe1, name = "service")]
#[repr(u8)]
enum ServiceError<E> {
    #[error("stopped")]
    #[derrno(kind = CLOSED)]
    Stopped { pending: u8 } = 1,
    #[error("the backend failed")]
    #[derrno(transparent)]
    Backend { error: E } = 2,
}

#[derive(Debug, thiserror::Error, ToStatus)]
enum AppError<E> {
    #[error(transparent)]
    #[derrno(transparent)]
    Service(#[from] ServiceError<E>),
    #[error(transparent)]
    #[derrno(transparent)]
    Io(#[from] io::Error),
}

/// Returns everything that the logger and the retry loop learn from an error.
fn meaning(error: impl ToStatus) -> (Code, Failure, Args) {
    let fields = error.append_fields(Args::new([]));
    (error.code(), Failure::new(&error), fields)
}

fn assert_passes_up(error: &impl ToStatus) {
    let wrapped = AppError::from(ServiceError::Backend { error });
    assert_eq!(meaning(wrapped), meaning(error));
}

#[test]
fn a_transparent_variant_means_what_its_field_does() {
    for row in rows() {
        assert_passes_up(&row.status().with_facts(Facts::SENT_ONCE));
        assert_passes_up(&io::Error::from_raw_os_error(row.native()));
    }
    assert_passes_up(&Failure::new(&no_response()).retry_after(500));
    assert_passes_up(&MeterError::Warming(-40, "inlet", [0.5]));
    assert_passes_up(&MeterError::Network(lost_reply()));
    assert_eq!(sends(AppError::<Status>::from(lost_reply())), 1);
    // `log!` relies on this to reject arguments that do not fit.
    assert_eq!(AppError::<MeterError>::FIELD_WORDS, MeterError::FIELD_WORDS);
}

#[test]
fn a_mixed_enum_has_rows_only_for_its_own_codes() {
    type Service = ServiceError<Status>;
    let (code, _, fields) = meaning(AppError::from(Service::Stopped { pending: 3 }));
    assert_eq!((code, &*fields), (Code::new(Service::DOMAIN, 1), &[3][..]));
    assert!(
        Service::table()
            .rows()
            .map(|row| row.name())
            .eq(["Stopped"])
    );
}

#[derive(ToStatus)]
#[derrno(domain = 0xe2, name = "latch")]
#[repr(u8)]
enum LatchError {
    #[derrno(kind = BUSY)]
    Jammed(u64, #[derrno(instance)] u8, u64) = 1,
    #[derrno(kind = IO)]
    Unpowered(u8) = 2,
}

#[test]
fn an_instance_travels_with_the_status_and_takes_no_argument() {
    let domains = csv::read("latch.csv", LatchError::CSV.as_bytes()).expect("a valid table");
    let table = custom::table(&domains[0]);
    for door in 0..=u8::MAX {
        let error = LatchError::Jammed(7, door, 9);
        let (code, _, fields) = meaning(&error);
        assert_eq!(code, Code::new(LatchError::DOMAIN, 1));
        assert_eq!(*fields, [7, 0, 9, 0]);
        assert_eq!(error.status().context_number(), u16::from(door));
        assert_eq!(error.verdict().effect(), Effect::NOT_APPLIED);
        assert_eq!(table.verdict_in(1, door.into()), error.verdict());
        assert_passes_up(&error);
        assert_eq!(LatchError::Unpowered(door).status().context(), None);
    }
}
