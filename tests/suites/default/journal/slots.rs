//! Tests which slot an event goes to, and which slot is sent next.

use super::*;

fn event(native: i32, site: u32) -> Event {
    Event::new(code(native), Severity::ERROR, site, 0, Args::new([]))
}

#[test]
fn events_from_different_images_are_not_merged() {
    let memory = Memory::<4>::new();
    let journal = booted(&memory);
    for image in [1, 2] {
        let firmware = Firmware { version: 7, image };
        journal.log(&Event {
            firmware,
            ..event(1, 0)
        });
    }
    assert_eq!(drain(journal).len(), 2);
}

#[test]
fn events_with_the_same_key_but_different_sites_are_not_merged() {
    let key = |event| {
        let memory = Memory::<1>::new();
        booted(&memory).log(&event);
        image(&memory)[HEADER + 1]
    };
    let twin = event((key(event(1, 4)) ^ key(event(0, 8))) as i32, 8);
    assert_eq!(key(twin), key(event(1, 4)));
    let memory = Memory::<4>::new();
    let journal = booted(&memory);
    journal.log(&event(1, 4));
    journal.log(&twin);
    assert_eq!(drain(journal).len(), 2);
}

#[test]
fn records_stay_in_order_when_their_ordinals_wrap_around() {
    /// The words of the counters `logged` and `sent`.
    const COUNTERS: std::ops::Range<usize> = 8..14;
    let memory = Memory::<8>::new();
    let journal = booted(&memory);
    for word in &words(&memory)[COUNTERS] {
        word.store(u32::MAX - 2, Relaxed);
    }
    (0..6).for_each(|native| journal.log(&event(native, 0)));
    let expected = Vec::from_iter((0..6).map(|native| (native, 1, 0)));
    assert_eq!(summary(&drain(journal)), expected);
}

#[test]
fn a_journal_reports_its_boot_its_capacity_and_the_level_of_the_next_record() {
    let memory = Memory::<4>::new();
    booted(&memory).log(&event(1, 0));
    let journal = booted(&memory);
    assert!(journal.peek().is_some());
    assert_eq!(
        (journal.boot(), journal.capacity(), journal.peeked_level()),
        (2, 4, 3)
    );
}
