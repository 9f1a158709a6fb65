//! Tests flash that is worn out, and flash whose reads fault.

use std::panic::{AssertUnwindSafe, catch_unwind};

use super::chip::{FAULT, Stuck};
use super::*;

/// The number of resets within which a store must get past a torn word in each bank.
const MAX_RESETS: usize = 4;

/// Logs warnings and a final crash, with power cycles and a few uploads. Returns the number of
/// erases of the most worn page.
fn wear_out(device: &Device, stuck: Option<Stuck>, saves_per_boot: i32) -> usize {
    const SAVES: i32 = 60;
    let case = format!("{:?}, {stuck:?}", device.kind);
    device.chip.replace(Chip::new(SMALL));
    device.chip.borrow_mut().stuck = stuck;
    let mut records = Vec::new();
    for start in (0..SAVES).step_by(saves_per_boot as usize) {
        device.clear_ram();
        let journal = boot(device);
        let mut store = device.open(&journal).expect(&case);
        for n in start..start + saves_per_boot {
            log(&journal, n % 3, Severity::WARNING);
            if n == SAVES - 1 {
                journal.log_crash(
                    Status::from_code(boot::FAULT),
                    1,
                    Args::new([]),
                    &[0x4321; 12],
                );
            }
            store.save().expect(&case);
            if n % 25 == 24 {
                records.extend(store.drain());
                store.save().expect(&case);
            }
        }
    }
    let (erases, spoiled) = (most_erases(device), device.chip.borrow().spoiled);
    records.extend(upload(device));
    let records = in_order(records, &case);
    let warnings: u32 = (0..3).map(|native| count(&records, error(native))).sum();
    assert_eq!(
        (warnings, count(&records, Status::from_code(boot::FAULT))),
        (SAVES as u32, 1),
        "{case}"
    );
    let reports = records.iter().filter(|it| it.status.is(boot::FLASH_DEFECT));
    assert_eq!(reports.count(), spoiled.min(1), "{case}");
    erases
}

/// Sticks each of the bits at each value. The kinds of store take turns, which the other tests
/// justify by showing that they write the same bytes.
fn with_stuck_bits(bits: impl Iterator<Item = usize>) {
    let devices = Device::all(SMALL);
    let normal = wear_out(&devices[0], None, 1);
    let mut worst = 0;
    for (n, bit) in bits.enumerate() {
        for value in [false, true] {
            let stuck = Stuck {
                bit,
                value,
                is_noticed: n % 2 == 0,
            };
            let saves_per_boot = [1, 4, 60][n % 3];
            let erases = wear_out(&devices[n / 6 % 3], Some(stuck), saves_per_boot);
            assert!(erases <= 2 * normal, "{stuck:?}: {erases} erases");
            worst = worst.max(erases);
        }
    }
    println!("{normal} erases without a defect, and at most {worst} with one");
}

#[test]
fn a_stuck_bit_in_any_word_loses_nothing_is_reported_once_and_at_most_doubles_the_wear() {
    // The stride is odd, so that it reaches every position within a word.
    with_stuck_bits((0..8 * SMALL).step_by(31));
}

#[test]
#[ignore = "takes minutes; run `cargo test --test default any_position -- --ignored`"]
fn a_stuck_bit_at_any_position_is_harmless() {
    with_stuck_bits(0..8 * SMALL);
}

#[test]
fn flash_that_retains_nothing_is_an_error_and_the_record_stays_in_the_journal() {
    for device in &Device::all(SMALL) {
        let journal = boot(device);
        let mut store = device.open(&journal).unwrap();
        log(&journal, 5, Severity::ERROR);
        device.chip.borrow_mut().is_protected = true;
        assert_eq!(store.save(), Err(StoreError::Verify));
        device.chip.borrow_mut().is_protected = false;
        assert_eq!(store.save(), Ok(()));
        assert_eq!(count(&upload(device), error(5)), 1);
    }
}

/// Boots until `work` returns without a fault. Returns its result, and the number of resets.
fn until_no_fault<T>(device: &Device, work: impl Fn(&Journal<'_>) -> T) -> (T, usize) {
    for resets in 0..100 {
        match catch_unwind(AssertUnwindSafe(|| work(&boot(device)))) {
            Ok(result) => return (result, resets),
            Err(cause) => assert_eq!(cause.downcast_ref(), Some(&FAULT)),
        }
    }
    panic!("{:?} is in a boot loop", device.kind)
}

#[test]
fn a_torn_word_that_faults_when_read_costs_a_few_resets_and_no_saved_record() {
    const SAVES: u32 = 40;
    let (devices, mut all_resets) = (Device::all(SMALL), 0);
    // The second cut can interrupt the compaction that follows the first.
    for (first, second) in (0..50).flat_map(|first| [0, 2, 1000].map(|second| (first, second))) {
        for device in &devices {
            let case = format!("{:?}, cuts after {first} and {second}", device.kind);
            device.chip.replace(Chip::new(SMALL));
            device.chip.borrow_mut().has_ecc = true;
            device.chip.borrow_mut().cut = Some((first, Tear::RandomBits));
            let (mut saved, mut second, mut resets) = (0, Some((second, Tear::RandomBits)), 0);
            while saved < SAVES {
                device.clear_ram();
                log(&boot(device), 5, Severity::ERROR);
                let outcome;
                (outcome, resets) = until_no_fault(device, |journal| device.open(journal)?.save());
                assert!(resets <= MAX_RESETS, "{case}: {resets} resets");
                all_resets += resets;
                match outcome {
                    Ok(()) => saved += 1,
                    Err(_) => device.chip.borrow_mut().cut = second.take(),
                }
            }
            assert!(
                resets == 0 || first + 5 > SAVES as usize,
                "{case}: the fault was not erased"
            );
            device.chip.borrow_mut().cut = None;
            let drain = |journal: &Journal<'_>| device.open(journal).unwrap().drain();
            let records = in_order(until_no_fault(device, drain).0, &case);
            assert_eq!(count(&records, error(5)), SAVES, "{case}");
        }
    }
    assert!(all_resets > 1000, "{all_resets}");
}

#[test]
fn a_cell_that_always_faults_does_not_cause_a_boot_loop() {
    for device in &Device::all(SMALL) {
        for broken in (0..SMALL).step_by(32) {
            device.chip.replace(Chip::new(SMALL));
            device.chip.borrow_mut().broken = Some(broken);
            device.clear_ram();
            let (mut resets, mut last) = (0, Ok(()));
            // Each fault follows an erase, and the pause between erases doubles.
            let save = |journal: &Journal<'_>| {
                let mut store = device.open(journal)?;
                let mut outcomes = std::iter::repeat_with(|| store.save());
                outcomes
                    .find(|it| *it != Err(StoreError::Postponed))
                    .unwrap()
            };
            for _ in 0..40 {
                log(&boot(device), 5, Severity::ERROR);
                let (outcome, more) = until_no_fault(device, save);
                (resets, last) = (resets + more, outcome);
            }
            assert!(resets <= 16, "{:?}, {broken}: {resets} resets", device.kind);
            assert_eq!(last, Err(StoreError::Unreadable));
            let journal = boot(device);
            log(&journal, 6, Severity::ERROR);
            let records = device.open(&journal).unwrap().drain();
            assert!(count(&records, error(6)) == 1 && count(&records, STORE_FAILED) > 0);
        }
    }
}

#[test]
fn a_reset_that_only_happens_to_interrupt_a_read_loses_nothing() {
    for device in &Device::all(SMALL) {
        let journal = boot(device);
        log(&journal, 5, Severity::ERROR);
        device.open(&journal).unwrap().save().unwrap();
        for _ in 0..20 {
            device.chip.borrow_mut().broken = Some(32);
            assert!(catch_unwind(AssertUnwindSafe(|| device.open(&boot(device)).is_ok())).is_err());
            device.chip.borrow_mut().broken = None;
            assert!(device.open(&boot(device)).unwrap().peek().is_some());
        }
    }
}
