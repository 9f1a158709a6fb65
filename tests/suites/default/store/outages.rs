//! Makes each operation of the driver fail once, sometimes or always, and checks what the host
//! receives.

use std::collections::HashSet;

use super::chip::{Frequency, Operation, Outage, PAGE};
use super::*;

const MINUTES: usize = 120;
const CRASHES: [usize; 2] = [30, 60];

/// How the device is used. It logs a warning and saves every minute, and crashes twice.
#[derive(Clone, Copy, Debug)]
struct Life {
    minutes_per_upload: usize,
    minutes_per_reset: usize,
}

const LIVES: [Life; 3] = [
    Life {
        minutes_per_upload: 1,
        minutes_per_reset: 30,
    },
    Life {
        minutes_per_upload: 1,
        minutes_per_reset: 1,
    },
    Life {
        minutes_per_upload: 7,
        minutes_per_reset: 10,
    },
];

#[derive(Debug, Default, PartialEq)]
struct Observed {
    /// The records that arrived during the outage, and then those that arrived after it.
    during: Vec<Record>,
    after: Vec<Record>,
    failed_saves: usize,
    /// The number of saves and confirmations during the outage.
    calls: usize,
    /// The erases of the most worn page during the outage.
    erases: usize,
}

fn live(device: &Device, life: Life, outage: Option<Outage>, first_minute: usize) -> Observed {
    device.chip.replace(Chip::new(SMALL));
    device.clear_ram();
    let mut seen = Observed::default();
    for start in (0..MINUTES).step_by(life.minutes_per_reset) {
        let begin = |minute| {
            NOW.set(minute as u32);
            if minute == first_minute {
                device.chip.borrow_mut().outage = outage;
                device.chip.borrow_mut().erases.fill(0);
            }
        };
        begin(start);
        if CRASHES.contains(&start) {
            let fault = Status::from_code(boot::FAULT);
            boot(device).log_crash(fault, start as u32, Args::new([]), &[0x4321; 12]);
        }
        let journal = boot(device);
        let mut store = device.open(&journal).unwrap();
        for minute in start..start + life.minutes_per_reset {
            if minute != start {
                begin(minute);
            }
            log(&journal, minute as i32 % 2, Severity::WARNING);
            seen.failed_saves += usize::from(store.save().is_err());
            if minute % life.minutes_per_upload == 0 {
                seen.during.extend(store.drain());
            }
        }
    }
    (seen.calls, seen.erases) = (MINUTES + seen.during.len(), most_erases(device));

    // The store waits for at most as many calls as the outage has lasted.
    device.chip.borrow_mut().outage = None;
    let journal = boot(device);
    let mut store = device.open(&journal).unwrap();
    log(&journal, 5, Severity::ERROR);
    for _ in 0..seen.calls {
        if store.save() != Err(StoreError::Postponed) {
            break;
        }
    }
    seen.after.extend(store.drain());
    log(&journal, 6, Severity::ERROR);
    assert_eq!(store.save(), Ok(()), "{life:?}, {outage:?}");
    device.clear_ram();
    seen.after
        .extend(device.open(&boot(device)).unwrap().drain());
    seen
}

fn check(devices: &[Device], life: Life, outage: Outage, first_minute: usize, normal: usize) {
    let case = format!("{life:?}, {outage:?} from minute {first_minute}");
    let seen = live(&devices[0], life, Some(outage), first_minute);
    for other in &devices[1..] {
        let same = live(other, life, Some(outage), first_minute) == seen;
        assert!(same, "{:?} differs: {case}", other.kind);
    }

    for site in CRASHES {
        let is_crash = |it: &Record| it.site == site as u32 && it.backtrace.len() == 12;
        assert!(seen.during.iter().any(is_crash), "no crash {site}: {case}");
    }
    let limit = match outage.frequency {
        Frequency::Always => seen.calls.ilog2() as usize + 1,
        // If half of the writes fail, the store steps over half of the cells.
        _ => 2 * normal + seen.calls.ilog2() as usize + 1,
    };
    assert!(seen.erases <= limit, "{} erases: {case}", seen.erases);

    let is_reported = count(&seen.during, STORE_FAILED) > 0;
    let mut records = [seen.during, seen.after].concat();
    let must_be_reported = match outage.frequency {
        Frequency::Always => !is_reported,
        _ => seen.failed_saves > 0 && count(&records, STORE_FAILED) == 0,
    };
    assert!(!must_be_reported, "no report: {case}");
    assert_eq!(count(&records, error(6)), 1, "{case}");

    // Only unreadable flash can put records out of order, or repeat them.
    if outage.operation == Operation::Read {
        let mut known = HashSet::new();
        records.retain(|record| known.insert(record.to_frame()));
        records.sort_by_key(|record| record.sequence);
    }
    let records = in_order(records, &case);
    let warnings = count(&records, error(0)) + count(&records, error(1));
    assert_eq!(warnings, MINUTES as u32, "{case}");
}

#[test]
fn a_crash_arrives_and_erases_stay_bounded_however_the_driver_fails() {
    let devices = Device::all(SMALL);
    let once = [0, 1, 2, 3, 5, 20, 64, 65, 66, 67].map(Frequency::OnceAfter);
    let sometimes = [2, 5, 50, 500].map(Frequency::OneIn);
    let places = [0, PAGE + 64, SMALL - 32].map(Frequency::At);
    let frequencies = [&once[..], &sometimes, &places, &[Frequency::Always]].concat();
    let operations = [
        Operation::Read,
        Operation::Write { has_effect: false },
        Operation::Write { has_effect: true },
        Operation::Erase { has_effect: false },
        Operation::Erase { has_effect: true },
    ];
    let mut cases = 0;
    for life in LIVES {
        let normal = live(&devices[0], life, None, 0);
        assert_eq!(count(&normal.during, STORE_FAILED), 0);
        for (operation, frequency) in operations
            .iter()
            .flat_map(|operation| frequencies.iter().map(move |it| (*operation, *it)))
        {
            // From the first boot, with unsent records in flash, and from the first crash.
            for first_minute in [0, 12, CRASHES[0]] {
                let outage = Outage {
                    operation,
                    frequency,
                };
                // To save time, the other two stores take turns at being compared with the C one.
                let devices = &devices[cases % 2..];
                check(devices, life, outage, first_minute, normal.erases);
                cases += 1;
            }
        }
    }
}

/// docs/FIRMWARE-REFERENCE.md quotes these figures.
#[test]
fn a_page_that_cannot_be_erased_does_not_wear_out_the_others() {
    for device in &Device::all(TYPICAL) {
        device.chip.borrow_mut().outage = Some(Outage {
            operation: Operation::Erase { has_effect: true },
            frequency: Frequency::At(TYPICAL - 1),
        });
        let (journal, mut warnings) = (boot(device), 0);
        let mut store = device.open(&journal).unwrap();
        for _ in 0..30 * 24 * 60 {
            log(&journal, 110, Severity::WARNING);
            store.save().ok();
            warnings += count(&store.drain(), error(110));
        }
        assert_eq!((warnings, most_erases(device)), (30 * 24 * 60, 16));
    }
}

#[test]
fn the_numbering_continues_if_the_flash_is_readable_only_after_the_store_has_opened() {
    for device in &Device::all(SMALL) {
        for good_reads in [usize::MAX, 0] {
            device.clear_ram();
            device.chip.borrow_mut().good_reads = good_reads;
            let journal = boot(device);
            log(&journal, 5, Severity::ERROR);
            device.open(&journal).unwrap().save().unwrap();
        }
        let numbers = upload(device).into_iter().map(|it| (it.sequence, it.boot));
        assert!(numbers.eq([(0, 1), (1, 2), (2, 2)]));
    }
}

#[test]
fn after_a_power_loss_a_failed_store_restarts_its_numbering_without_a_false_gap() {
    for device in &Device::all(SMALL) {
        let (mut tracker, mut restarts) = (Tracker::new(), 0);
        for day in 0..3 {
            device.clear_ram();
            let journal = boot(device);
            let mut store = device.open(&journal).unwrap();
            for native in 0..100 {
                if native == 50 {
                    device.chip.borrow_mut().is_protected = true;
                }
                log(&journal, 100 * day + native, Severity::ERROR);
                store.save().ok();
                for record in store.drain() {
                    match tracker.track(&record) {
                        Arrival::InOrder => {}
                        Arrival::Restart { missing: 0 } => restarts += 1,
                        arrival => panic!("{arrival:?} at {record:?}"),
                    }
                }
            }
        }
        assert_eq!(restarts, 2);
    }
}
