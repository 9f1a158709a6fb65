//! Comparing statuses with codes, and reading the values that a later release may add.

use derrno::codes::{dqlite, sqlite};
use derrno::{Advice, Code, Domain, Facts, Kind, Lost, Operation, Status, Table, Verdict};

/// Every row of the domains that share numbers, with and without a fact, and unlisted neighbors.
fn statuses() -> Vec<Status> {
    let tables = [Domain::DQLITE, Domain::SQLITE, Domain::RAFT].map(Table::for_domain);
    let rows = tables.into_iter().flatten().flat_map(Table::rows);
    let variations = |status: Status| {
        let unlisted = Status::from_place(status.place(), status.native() + 77);
        [status, status.with_facts(Facts::RESENT), unlisted]
    };
    rows.flat_map(|row| variations(row.status())).collect()
}

/// Every way to compare must agree with `==` on the codes, which is transitive by construction.
#[test]
fn comparisons_are_transitive() {
    let statuses = statuses();
    for a in &statuses {
        for b in &statuses {
            let same_code = a.code() == b.code();
            assert_eq!(a.is(b.code()), same_code, "{a} and {b}");
            let same_details = a.context() == b.context() && a.facts() == b.facts();
            assert!(a != b || same_code && same_details, "{a} and {b}");
        }
    }
}

#[test]
fn a_status_has_the_code_that_it_was_made_from() {
    let constants = [sqlite::IOERR_NOT_LEADER, dqlite::SQLITE_IOERR_NOT_LEADER];
    let codes = statuses().into_iter().map(Status::code);
    for code in codes.chain(constants) {
        assert_eq!(Status::from_code(code).code(), code);
    }
    assert!(Status::new(Domain::SQLITE, 10250).is(sqlite::IOERR_NOT_LEADER));
}

#[test]
fn dqlite_reports_the_codes_of_sqlite_in_one_domain() {
    for (number, message) in [
        (5, "database is locked"),
        (2067, "UNIQUE constraint failed"),
    ] {
        let code = dqlite::from_failure(number, message).code();
        assert_eq!(code, Code::new(Domain::SQLITE, number));
    }
}

#[test]
fn an_unknown_error_is_printed_as_unknown() {
    let status = Status::new(Domain::NONE, 7);
    assert_eq!(status.to_string(), "unknown:7");
    assert_eq!("unknown:7".parse(), Ok(status));
}

#[test]
fn a_fact_from_a_later_release_survives_printing_as_doubt() {
    let busy = Status::from_code(sqlite::BUSY).with_facts(Facts::NOT_SENT);
    assert!(!busy.verdict().in_doubt());
    for bit in Facts::ALL.len()..16 {
        let newer = busy.with_facts(Facts::from_bits(1 << bit));
        let parsed: Status = newer.to_string().parse().expect("a printed status");
        assert!(newer.is(sqlite::BUSY) && newer.verdict().in_doubt());
        assert_eq!(parsed.verdict(), newer.verdict());
    }
}

#[test]
fn advice_and_resources_from_a_later_release_are_treated_with_caution() {
    let busy = Verdict::from_kind(Kind::BUSY);
    let widest = Operation::READ.transaction().new_session();
    for advice in (0..=Advice::MASK).map(Advice::from_number) {
        assert!(Advice::ALL.contains(&advice) || !busy.with_advice(advice).may_retry(widest));
    }
    let all = (0..=Lost::MASK).map(Lost::from_number);
    let later: Vec<_> = all.filter(|lost| !Lost::ALL.contains(lost)).collect();
    assert!(later.len() > 1);
    for lost in later {
        assert_eq!(busy.with_lost(lost).lost(), lost);
        assert!(!busy.with_lost(lost).may_retry(Operation::READ));
        assert!(Lost::ALL.iter().all(|known| lost.includes(*known)));
    }
}
