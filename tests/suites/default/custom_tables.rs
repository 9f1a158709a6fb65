//! Tests custom domains declared with `#[derive(ToStatus)]`. The macro's error messages are tested in
//! its own crate.
#![forbid(unsafe_code)]

use derrno::internal::Errno;
use derrno::internal::declare;
use derrno::{
    Advice, Domain, Effect, Kind, Lost, Origin, RegisterError, Severity, Status, Table, ToStatus,
    Verdict,
};
use derrno_codes::{csv, custom};

#[derive(ToStatus)]
#[derrno(domain = 0xff, name = "valve", origin = HOST)]
#[repr(i32)]
#[allow(dead_code)]
enum ValveError<E> {
    /// The "outer" valve {1} is stuck, or \ leaks;
    /// free it.
    ///
    /// This paragraph is not part of the message, so it may mention 80 °C.
    #[derrno(kind = IO, advice = RECONNECT, effect = NOT_APPLIED, severity = FATAL, origin = CLIENT, lost = HANDLE)]
    Stuck { position: u8 } = 2147483647,
    #[derrno(kind = TIMEOUT)]
    BusTimeout(#[derrno(skip)] E) = -2147483648,
    #[derrno(kind = OK)]
    Idle = 0,
}

type Error = ValveError<()>;

fn rows(table: &'static Table) -> Vec<(Status, Verdict, &'static str, &'static str)> {
    table
        .rows()
        .map(|row| (row.status(), row.verdict(), row.name(), row.message()))
        .collect()
}

#[test]
fn variant_has_its_declared_code_and_verdict() {
    let stuck = Error::Stuck { position: 3 };
    let verdict = Verdict::from_kind(Kind::IO)
        .with_advice(Advice::RECONNECT)
        .with_effect(Effect::NOT_APPLIED)
        .with_severity(Severity::FATAL)
        .with_origin(Origin::CLIENT)
        .with_lost(Lost::HANDLE);
    assert_eq!((stuck.verdict(), stuck.name()), (verdict, "Stuck"));
    assert_eq!(
        stuck.message(),
        r#"The "outer" valve {1} is stuck, or \ leaks; free it"#
    );
    assert_eq!(stuck.status(), Status::new(Domain::new(0xff), i32::MAX));

    let timeout = Error::BusTimeout(());
    assert_eq!(
        (timeout.code().native(), timeout.message()),
        (i32::MIN, "bus timeout")
    );
    assert_eq!(
        timeout.verdict(),
        Verdict::from_kind(Kind::TIMEOUT).with_origin(Origin::HOST)
    );
    assert_eq!(Error::Idle.verdict(), Verdict::OK);

    for error in [Error::Stuck { position: 0 }, timeout, Error::Idle] {
        let row = Error::table()
            .row(error.code().native())
            .expect("every variant has a row");
        assert_eq!(
            (row.verdict(), row.name(), row.message()),
            (error.verdict(), error.name(), error.message())
        );
    }
    assert!(Error::table().verdict_in(1, 0).is_unlisted());
}

#[test]
fn the_export_describes_the_same_table() {
    let domains =
        csv::read("valve.csv", Error::CSV.as_bytes()).unwrap_or_else(|error| panic!("{error}"));
    assert_eq!(rows(custom::table(&domains[0])), rows(Error::table()));
}

#[cfg(target_os = "linux")]
#[test]
fn the_host_reads_the_tables_from_a_section_that_is_not_loaded() {
    use object::{Object, ObjectSection, SectionFlags};

    let elf = std::fs::read("/proc/self/exe").expect("this program");
    let file = object::File::parse(&*elf).expect("an ELF file");
    let section = file.section_by_name(".derrno").expect("the section");
    assert_eq!(section.flags(), SectionFlags::Elf { sh_flags: 0 });

    // Read the tables without registering them, because registration would affect the other tests
    // in this process.
    let domains = custom::read("program", &elf).unwrap_or_else(|error| panic!("{error}"));
    let find = |name| domains.iter().find(|domain| domain.name == name);
    assert_eq!(
        rows(custom::table(find("valve").expect("this file's enum"))),
        rows(Error::table())
    );
    assert!(
        find("in_library").is_some(),
        "the enum of a library is missing; see tests/src/lib.rs"
    );

    for len in [4, 20, 64, 4096] {
        assert!(
            custom::read("truncated", &elf[..len]).is_err(),
            "{len} bytes"
        );
    }
}

/// Declares a table in which the codes 1 and 2 have the same text.
fn declared(number: u8, name: &'static str) -> &'static Table {
    let row = |native, name| {
        declare::row(
            native,
            name,
            Verdict::from_kind(Kind::TIMEOUT),
            "it is late",
        )
        .text("a beat late")
    };
    let rows = Vec::leak(vec![row(1, "FIRST"), row(2, "SECOND")]);
    Box::leak(Box::new(declare::table(
        Domain::new(number),
        name,
        "\0",
        rows,
    )))
}

#[test]
fn a_declared_row_has_the_errno_of_its_kind() {
    let row = declared(0x80, "timer").row(2).expect("a listed number");
    assert_eq!((row.name(), row.errno()), ("SECOND", Errno::ETIMEDOUT));
}

#[test]
fn only_the_exact_name_of_a_domain_is_built_in() {
    assert!(
        Domain::ALL
            .iter()
            .all(|domain| declare::is_builtin(domain.name()))
    );
    for name in ["", "mqt", "mqtts", "mqtx"] {
        assert!(!declare::is_builtin(name), "{name}");
    }
}

#[test]
fn a_table_is_registered_only_with_a_free_number_and_a_valid_name() {
    let table = declared(0x80, "timer_2");
    assert_eq!((table.register(), table.register()), (Ok(()), Ok(())));
    assert_eq!(Status::new(table.domain(), 2).name(), Some("SECOND"));
    for (number, name, error) in [
        (0x7f, "metronome", RegisterError::Reserved),
        (0xfd, "2timer", RegisterError::BadName),
        (0xfd, "ti-mer", RegisterError::BadName),
        (0xfd, "mqtt", RegisterError::BadName),
        (0xfd, "timer_2", RegisterError::Taken("timer_2")),
        (0x80, "metronome", RegisterError::Taken("timer_2")),
    ] {
        assert_eq!(
            declared(number, name).register(),
            Err(error),
            "{number:#x} {name}"
        );
    }
    assert_eq!(declared(0xfd, "metronome").register(), Ok(()));
    assert!(
        RegisterError::Taken("timer_2")
            .to_string()
            .contains("timer_2")
    );
}
