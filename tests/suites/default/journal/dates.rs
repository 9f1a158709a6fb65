//! Tests that a journal keeps the dates of its records.

use super::*;

#[test]
fn every_record_that_is_kept_keeps_its_date() {
    for seed in 1..=200 {
        let (memory, mut random) = (Memory::<8>::new(), Random(seed));
        for day in 0..40 {
            let journal = Journal::new(&memory, || 0);
            journal.log_boot(ResetReason::Software, 7);
            let events = random.below(4) * random.below(4);
            let known_after = random.below(events + 1);
            for n in 0..=events {
                if n == known_after {
                    journal.log_wall_clock(day);
                }
                let severity = Severity::from_number(random.below(3) as u8);
                journal.log(code(random.below(20) as i32), severity, 0, Args::new([]));
            }
            if random.below(10) == 0 {
                assert!(journal.peek().is_some());
            }
        }
        let (dates, others): (Vec<_>, Vec<_>) = drain(memory.raw())
            .into_iter()
            .partition(|record| record.status.is(boot::WALL_CLOCK));
        assert!(
            others.len() >= 3,
            "seed {seed}: dates have taken over: {dates:?}"
        );
        for record in others {
            assert!(
                dates.iter().any(|date| date.boot == record.boot),
                "seed {seed}: {record:?}"
            );
        }
    }
}

#[test]
fn dates_without_records_are_evicted_first() {
    let memory = Memory::<6>::new();
    for day in 0..100 {
        let journal = Journal::new(&memory, || 0);
        journal.log_wall_clock(day);
        if day == 30 {
            journal.log(code(5), Severity::WARNING, 0, Args::new([]));
        }
    }
    let kept = Vec::from_iter(
        drain(memory.raw())
            .iter()
            .map(|it| it.args.first().copied()),
    );
    assert_eq!(
        kept,
        [Some(30), None, Some(96), Some(97), Some(98), Some(99)]
    );
}

#[test]
fn dates_never_keep_a_crash_out() {
    fn check<const N: usize>() {
        let memory = Memory::<N>::new();
        let journal = Journal::new(&memory, || 0);
        journal.log(code(5), Severity::ERROR, 0, Args::new([]));
        assert!(journal.peek().is_some());
        (0..5).for_each(|seconds| journal.log_wall_clock(seconds));
        assert_ne!(
            journal.log_crash(Status::from_code(boot::FAULT), 0, Args::new([]), &[]),
            0
        );
    }
    check::<1>();
    check::<2>();
}
