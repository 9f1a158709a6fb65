//! Tests the texts that the Rust library prints for an outcome, as a log would contain them.

use std::time::Duration;

use derrno::retry::{Retry, RetryError, StopReason};
use derrno::{Domain, Doubt, Effect, Facts, Operation, Status};
use derrno_tests::catalog::rows;
use derrno_tests::logged::scanned;
use derrno_tests::workspace::read;

/// Returns the error of a request whose only attempt was not sent. It is in doubt if it is resumed.
fn unsent(code: Status, is_resumed: bool) -> RetryError<Status> {
    let retry = Retry::new(Duration::ZERO, Operation::IDEMPOTENT);
    let retry = if is_resumed { retry.resumed() } else { retry };
    let send = |_| Err::<(), _>(code.with_facts(Facts::NOT_SENT));
    retry.run(send).unwrap_err()
}

#[test]
fn scan_finds_a_retry_error_in_doubt_exactly_if_it_is() {
    let rejections = [Effect::NOT_APPLIED, Effect::MAYBE_APPLIED];
    // Beside one of lwIP's codes, "the timeout expired" is read as its `ERR_TIMEOUT`.
    let rows = rows().filter(|row| row.status().table_domain() != Domain::LWIP);
    for row in rows.filter(|row| rejections.contains(&row.verdict().effect())) {
        for error in [true, false].map(|is_resumed| unsent(row.status(), is_resumed)) {
            for text in [
                format!("{error}"),
                format!("{error:?}"),
                format!("{error:#?}"),
            ] {
                let verdict = scanned(&text).expect(&text);
                assert_eq!(verdict.doubt(), error.doubt, "{text}");
            }
        }
    }
}

#[test]
fn scan_finds_a_verdict_in_doubt_exactly_if_it_is() {
    for verdict in rows().map(|row| row.verdict()) {
        for text in [format!("{verdict}"), format!("{verdict:?}")] {
            let in_doubt = scanned(&text).is_some_and(|found| found.in_doubt());
            assert_eq!(in_doubt, verdict.in_doubt(), "{text}");
        }
    }
}

#[test]
fn scan_keeps_the_reasons_that_a_sentence_states() {
    for doubt in (1..=Doubt::UNKNOWN.bits()).map(Doubt::from_bits) {
        let text = format!("nats:34+not_sent NATS_NO_RESPONDERS. {doubt}");
        assert_eq!(scanned(&text).map(|found| found.doubt()), Some(doubt));
    }
}

#[test]
fn the_buffers_of_the_c_examples_hold_the_longest_text() {
    // C prints the same text as Rust, and a ready-made call can add a note.
    const MAX_NOTE_LEN: usize = 200;
    let all = (Facts::ALL.iter()).fold(Facts::NONE, |all, (fact, _)| all | *fact);
    let codes = rows().map(|row| row.status().with_facts(all));
    let reasons = (1..).map_while(StopReason::from_number);
    let mut error = unsent(Status::from_code(derrno::codes::errno::EIO), true);
    error.status = codes.max_by_key(|code| code.to_string().len());
    error.stop_reason = reasons.max_by_key(|it| it.to_string().len()).unwrap();
    error.attempts = u32::MAX;
    error.doubt = Doubt::EARLIER_COPY | Doubt::EARLIER_STEP | Doubt::OTHER_REPLICA | Doubt::COMMIT;
    error.missing_facts =
        Facts::SENT_ONCE | Facts::SINGLE_STEP | Facts::UNREPLICATED | Facts::BEFORE_COMMIT;
    let longest = error.to_string().len();
    for (file, buffer, note) in [
        ("docs/C.md", "char reason[", 0),
        ("examples/event-loop.c", "char text[", 0),
        ("examples/nats.c", "char line[", MAX_NOTE_LEN),
        ("examples/zookeeper.c", "char line[", MAX_NOTE_LEN),
    ] {
        let source = read(file);
        let (_, rest) = source.split_once(buffer).expect(file);
        let size: usize = rest.split(']').next().unwrap().parse().expect(file);
        assert!(size > longest + note, "{file}: {size} bytes for {longest}");
    }
}
