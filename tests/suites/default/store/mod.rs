//! Tests the flash store, in Rust and in C, on a simulated chip.

mod chip;
mod defects;
mod device;
mod outages;
mod power;

use std::cell::Cell;

use derrno::codes::boot;
use derrno::log::{Args, Arrival, Journal, Record, ResetReason, Store, StoreError, Tracker, dump};
use derrno::{Domain, Severity, Status, ToStatus};
use derrno_tests::block;
use derrno_tests::random::Random;

use chip::{Chip, Driver, START, Tear};
use device::{Device, SLOTS};

/// The sizes of the smallest store and of a typical one.
const SMALL: usize = 2 << 10;
const TYPICAL: usize = 16 << 10;

const STORE_FAILED: Status = Status::from_code(boot::STORE_FAILED);

thread_local!(static NOW: Cell<u32> = const { Cell::new(0) });

fn boot(device: &Device) -> Journal<'_> {
    Journal::new(device.memory(), || NOW.get())
}

fn error(native: i32) -> Status {
    Status::new(Domain::ERRNO, native)
}

/// Logs a typical event, with a call site and one argument.
fn log(journal: &Journal<'_>, native: i32, severity: Severity) {
    journal.log(error(native), severity, 0x0800_4321, Args::new([0x48]));
}

/// Removes duplicates, and checks that the sequence numbers have no gaps and never restart.
fn in_order(mut records: Vec<Record>, case: &str) -> Vec<Record> {
    let mut tracker = Tracker::new();
    records.retain(|record| match tracker.track(record) {
        Arrival::InOrder => true,
        Arrival::Duplicate => false,
        arrival => panic!("{case}: {arrival:?} at {record:?}"),
    });
    records
}

/// Cuts the power, and returns the records that the device then sends.
fn upload(device: &Device) -> Vec<Record> {
    device.clear_ram();
    let records = device.open(&boot(device)).unwrap().drain();
    in_order(records, &format!("{:?}", device.kind))
}

fn count(records: &[Record], status: impl Into<Status>) -> u32 {
    let status = status.into();
    records
        .iter()
        .filter(|record| record.status == status)
        .map(|record| record.count)
        .sum()
}

fn most_erases(device: &Device) -> usize {
    *device.chip.borrow().erases.iter().max().unwrap()
}

/// Logs a warning a minute for 30 days, and one error and one watchdog reset halfway through and at
/// the end. Returns the wear.
fn noisy_month(device: &Device, minutes_per_save: u32, is_online: bool) -> usize {
    const MINUTES: u32 = 30 * 24 * 60;
    let mut records = Vec::new();
    for half in 1..=2 {
        let journal = boot(device);
        let mut store = device.open(&journal).unwrap();
        for minute in 1..=MINUTES / 2 {
            log(&journal, 110, Severity::WARNING);
            if minute % minutes_per_save == 0 {
                store.save().unwrap();
                if is_online {
                    records.extend(store.drain());
                }
            }
        }
        log(&journal, half, Severity::ERROR);
        let journal = boot(device);
        journal.log_boot(ResetReason::Watchdog, 7);
        device.open(&journal).unwrap().save().unwrap();
    }
    let wear = most_erases(device);
    records.extend(upload(device));
    let causes = [
        error(110),
        error(1),
        error(2),
        Status::from_code(boot::RESET_WATCHDOG),
    ];
    assert_eq!(
        causes.map(|cause| count(&records, cause)),
        [MINUTES, 1, 1, 2]
    );
    wear
}

/// Crashes 1,000 times at `sites` different addresses, with one error and one watchdog reset
/// halfway through. The second half runs a new version. Returns the records.
fn crash_loop(device: &Device, sites: u32) -> Vec<Record> {
    for n in 0..1000 {
        let journal = boot(device);
        let reason = match n {
            0 => ResetReason::PowerOn,
            500 => ResetReason::Watchdog,
            _ => ResetReason::Software,
        };
        journal.log_boot(reason, 7 + n / 500);
        if n == 500 {
            log(&journal, 5, Severity::ERROR);
        }
        device.open(&journal).unwrap().save().unwrap();
        journal.log_crash(
            Status::from_code(boot::FAULT),
            n % sites,
            Args::new([1, 2, 3, 1]),
            &[0x4321; 12],
        );
    }
    device.open(&boot(device)).unwrap().save().unwrap();
    let records = upload(device);
    let causes = [
        error(5),
        Status::from_code(boot::RESET_WATCHDOG),
        Status::from_code(boot::RESET_SOFTWARE),
    ];
    assert_eq!(causes.map(|cause| count(&records, cause)), [1, 1, 998]);
    let dropped: u32 = records.iter().map(|record| record.dropped).sum();
    assert_eq!(
        count(&records, Status::from_code(boot::FAULT)) + dropped,
        1000
    );
    records
}

#[test]
fn repeats_are_counted_and_displace_nothing_at_the_documented_wear() {
    let mut table = String::from("| a store of 16 KiB | erases of each page |\n| --- | --- |\n");
    let mut row = |label: &str, scenario: fn(&Device) -> usize| {
        let wear = Device::all(TYPICAL).each_ref().map(scenario);
        assert_eq!(wear, [wear[0]; 3]);
        table += &format!("| {label} | {} |\n", wear[0]);
    };
    row(
        "a warning a minute for 30 days, saved every minute",
        |device| noisy_month(device, 1, false),
    );
    row("the same, saved every 15 minutes", |device| {
        noisy_month(device, 15, false)
    });
    row("the same, saved and sent every 15 minutes", |device| {
        noisy_month(device, 15, true)
    });
    row("1,000 crashes, saved at each boot", |device| {
        let records = crash_loop(device, 1);
        for version in [7, 8] {
            let mut records = records.clone();
            records.retain(|record| record.firmware.version == version);
            assert_eq!(count(&records, Status::from_code(boot::FAULT)), 500);
        }
        most_erases(device)
    });
    println!("{table}");
    block::check(
        "docs/FIRMWARE-REFERENCE.md",
        "flash-wear",
        &table,
        |shown, now| shown == now,
    );
}

#[test]
fn crashes_at_ever_changing_addresses_leave_room_for_other_records() {
    for device in &Device::all(SMALL) {
        let records = crash_loop(device, 1000);
        assert_eq!(records.last().unwrap().site, 999);
    }
}

#[derive(ToStatus)]
#[derrno(domain = 0xe3, name = "battery")]
#[repr(u8)]
enum BatteryError {
    #[derrno(kind = IO)]
    CellLow(#[derrno(instance)] u8) = 1,
}

#[test]
fn instances_keep_their_counts_and_values_across_compactions() {
    const ROUNDS: u32 = 200;
    // There are more cells than slots, and their numbers differ in each bit.
    const CELLS: [u8; 10] = [0, 1, 2, 4, 8, 16, 32, 64, 128, 255];
    let low = |cell| BatteryError::CellLow(cell).status();
    for device in &Device::all(TYPICAL) {
        let journal = boot(device);
        let mut store = device.open(&journal).unwrap();
        for _ in 0..ROUNDS {
            for cells in CELLS.chunks(SLOTS) {
                for &cell in cells {
                    let args = Args::new([cell.into()]);
                    journal.log(low(cell), Severity::ERROR, 0x0800_4321, args);
                }
                store.save().unwrap();
            }
        }
        assert!(most_erases(device) > 1, "the store was not compacted");
        let records = upload(device);
        for cell in CELLS {
            assert_eq!(count(&records, low(cell)), ROUNDS, "{:?}", device.kind);
            for record in records.iter().filter(|record| record.status == low(cell)) {
                assert_eq!((record.args, record.varied), (Args::new([cell.into()]), 0));
            }
        }
    }
}

#[test]
fn records_of_different_versions_and_panics_on_different_lines_are_not_merged() {
    for device in &Device::all(TYPICAL) {
        for version in [1 << 24, 2 << 24] {
            let journal = boot(device);
            journal.log_boot(ResetReason::PowerOn, version);
            let mut store = device.open(&journal).unwrap();
            for n in 0..100 {
                log(&journal, 5, Severity::ERROR);
                journal.log_crash(Status::from_code(boot::PANIC), 0, Args::new([n % 2]), &[]);
                store.save().unwrap();
            }
        }
        for record in upload(device) {
            assert_eq!((record.last_boot, record.varied), (record.boot, 0));
        }
    }
}

#[test]
fn too_many_causes_displace_the_least_severe_and_least_recent() {
    for (size, kept) in [(SMALL, 8), (TYPICAL, 64), (2 * TYPICAL, 64)] {
        for device in &Device::all(size) {
            let journal = boot(device);
            let mut store = device.open(&journal).unwrap();
            log(&journal, -1, Severity::INFO);
            log(&journal, -2, Severity::ERROR);
            for native in 0..300 {
                log(&journal, -3, Severity::WARNING);
                log(&journal, native, Severity::WARNING);
                store.save().unwrap();
            }
            // A failed write forces a last compaction.
            log(&journal, -4, Severity::INFO);
            device.chip.borrow_mut().cut = Some((0, Tear::RandomBits));
            assert!(store.save().is_err() && store.save().is_ok());

            let records = upload(device);
            let natives: Vec<_> = records
                .iter()
                .map(|record| record.status.native())
                .collect();
            let last = [-4, STORE_FAILED.native()];
            let expected = [-1, -2, -3].into_iter().chain(302 - kept..300).chain(last);
            assert_eq!(natives, expected.collect::<Vec<_>>(), "{:?}", device.kind);
            assert_eq!(count(&records, error(-3)), 300);
            assert_eq!(records.last().unwrap().next_sequence(), 604);
        }
    }
}

#[test]
fn numbering_continues_across_power_losses_without_extra_wear() {
    for erased_value in [0xff, 0] {
        for device in &Device::all(SMALL) {
            device.chip.borrow_mut().erased_value = erased_value;
            let mut records = Vec::new();
            for _ in 0..50 {
                device.clear_ram();
                let journal = boot(device);
                log(&journal, 5, Severity::INFO);
                let mut store = device.open(&journal).unwrap();
                store.save().unwrap();
                if let Some(already_confirmed) = records.last() {
                    store.confirm(already_confirmed);
                }
                records.extend(store.drain());
            }
            let numbers = records.iter().map(|record| (record.sequence, record.boot));
            assert!(numbers.eq((0..50).zip(1..)), "{records:?}");
            assert_eq!(most_erases(device), 3);
        }
    }
}

#[test]
fn a_range_with_other_data_needs_no_erasing_and_one_save_empties_the_journal() {
    let mut random = Random(3);
    for device in &Device::all(SMALL) {
        device
            .chip
            .borrow_mut()
            .bytes
            .fill_with(|| random.next() as u8);
        // The last cell claims to start an entry that extends past the range.
        device.chip.borrow_mut().bytes[SMALL - 28..][..4].copy_from_slice(&[4, 0, 0, 1]);
        assert_eq!(dump::stored(&device.chip.borrow().bytes), None);
        let journal = boot(device);
        let mut store = device.open(&journal).unwrap();
        assert_eq!(
            (store.save(), store.peek(), most_erases(device)),
            (Ok(()), None, 0)
        );
        for native in 0..=SLOTS {
            log(&journal, native as i32, Severity::ERROR);
            assert!(journal.peek().is_some());
        }
        store.save().unwrap();
        assert_eq!(upload(device).len(), SLOTS + 1);
    }
}

#[test]
fn a_flipped_bit_loses_at_most_one_record_on_the_device_and_in_an_image() {
    for device in &Device::all(SMALL) {
        let journal = boot(device);
        (0..3).for_each(|native| log(&journal, native, Severity::ERROR));
        device.open(&journal).unwrap().save().unwrap();
        let image = device.chip.borrow().bytes.clone();
        let records = dump::stored(&image).unwrap();
        // The bank holds a mark of 32 bytes and three records of 64 bytes.
        let crc = crc::Crc::<u32>::new(&crc::CRC_32_ISO_HDLC).checksum(&image[36..96]);
        assert_eq!((&image[32..36], records.len()), (&crc.to_le_bytes()[..], 3));
        for byte in 0..256 {
            let mut image = image.clone();
            image[byte] ^= 1 << (byte % 8);
            image[SMALL / 2 - 1] = 0; // the store must erase this new chip before it writes
            let mut expected = records.clone();
            if (32..224).contains(&byte) {
                expected.remove((byte - 32) / 64);
            }
            assert_eq!(dump::stored(&image).unwrap(), expected);
            device.chip.replace(Chip::new(SMALL));
            device.chip.borrow_mut().bytes = image;
            device.clear_ram();
            let journal = boot(device);
            let sent = device.open(&journal).unwrap().drain();
            assert!(
                sent.iter()
                    .map(|it| it.status)
                    .eq(expected.iter().map(|it| it.status))
            );
        }
    }
}

#[test]
fn every_record_keeps_its_firmware_and_its_date_while_the_device_is_offline() {
    for (size, seed) in [SMALL, TYPICAL]
        .into_iter()
        .flat_map(|size| (1..=4).map(move |n| (size, n)))
    {
        let logs = Device::all(size).each_ref().map(|device| {
            let mut random = Random(seed);
            for day in 1..=120 {
                device.clear_ram();
                let journal = boot(device);
                journal.log_boot(ResetReason::PowerOn, 1 + day / 50);
                let mut store = device.open(&journal).unwrap();
                let known_after = random.below(3);
                for step in 0..3 {
                    if step == known_after {
                        journal.log_wall_clock(day);
                    }
                    log(&journal, 100 + random.below(60) as i32, Severity::WARNING);
                    if (day, step) == (30, 1) {
                        log(&journal, 5, Severity::ERROR);
                    }
                    store.save().unwrap();
                }
            }
            upload(device)
        });
        let records = &logs[0];
        assert!(logs.iter().all(|log| log == records) && count(records, error(5)) == 1);
        assert!(
            2 * count(records, Status::from_code(boot::WALL_CLOCK)) as usize <= records.len() + 1
        );
        for record in records {
            let is_date = |it: &Record| it.status.is(boot::WALL_CLOCK) && it.boot == record.boot;
            assert!(records.iter().any(is_date), "{size}, {seed}: {record:?}");
            assert_eq!(record.firmware.version, 1 + u32::from(record.boot) / 50);
        }
    }
}

#[test]
fn a_crash_loop_keeps_its_first_message_if_it_fits_and_is_never_displaced_by_it() {
    for size in [SMALL, 2 * SMALL] {
        for device in &Device::all(size) {
            for n in 0..300 {
                device.clear_ram();
                let journal = boot(device);
                log(&journal, n, Severity::ERROR);
                let letters = if n == 0 { b"abc" } else { b"xyz" };
                let crash =
                    journal.log_crash(Status::from_code(boot::PANIC), 1, Args::new([]), &[1; 12]);
                journal.log_message(crash, letters.map(|letter| [letter; 16]).as_flattened());
                device.open(&journal).unwrap().save().unwrap();
            }
            let records = upload(device);
            assert_eq!(count(&records, Status::from_code(boot::PANIC)), 300);
            let first = records.iter().filter(|record| record.boot == 1);
            let pieces = first.filter_map(Record::message_piece);
            let kept = String::from_iter(pieces.map(|(_, bytes)| char::from(bytes[0])));
            assert!(kept == "cba" || size == SMALL, "{kept}");
        }
    }
}

#[test]
fn a_store_of_another_version_is_recognized_but_not_read() {
    for device in &Device::all(SMALL) {
        let journal = boot(device);
        log(&journal, 5, Severity::ERROR);
        device.open(&journal).unwrap().save().unwrap();
        let mut image = device.chip.borrow().bytes.clone();
        assert_eq!(dump::other_version(&image), None);
        for range in [0..32, 32..96] {
            let entry = &mut image[range];
            entry[7] += 1;
            let crc = crc::Crc::<u32>::new(&crc::CRC_32_ISO_HDLC).checksum(&entry[4..]);
            entry[..4].copy_from_slice(&crc.to_le_bytes());
        }
        assert_eq!(
            (dump::stored(&image), dump::other_version(&image)),
            (None, Some(2))
        );
        device.chip.borrow_mut().bytes = image;
        assert_eq!(upload(device), []);
    }
}

#[test]
fn a_bad_range_is_an_error() {
    for size in [0, 1024, 2049, 2560, (1 << 20) + 1024] {
        for device in &Device::all(size) {
            assert_eq!(
                device.open(&boot(device)).err(),
                Some(StoreError::InvalidRange)
            );
        }
    }
    let [device, ..] = &Device::all(2 * SMALL);
    let journal = boot(device);
    for (start, end) in [(32, 2080), (3072, 5120), (2048, 0)] {
        let store = Store::open(Driver(&device.chip), START + start..START + end, &journal);
        assert_eq!(store.err(), Some(StoreError::InvalidRange));
    }
    let (invalid_range, not_open) = (-2, -4);
    for page_size in [0, 16, 96, 4096, 1 << 31] {
        assert_eq!(device.open_in_c(4096, page_size), invalid_range);
        assert_eq!(device.save_in_c(), not_open);
        let mut store = device::AnyStore::C(device);
        assert_eq!(count(&store.drain(), STORE_FAILED), 1);
    }
}

#[test]
fn new_records_are_kept_after_an_update_moves_the_start_of_the_range() {
    /// Enough records to move the head into the second bank.
    const OLD: i32 = 90;
    for device in Device::all(TYPICAL) {
        let journal = boot(&device);
        let mut store = device.open(&journal).unwrap();
        for native in 0..OLD {
            log(&journal, native, Severity::ERROR);
            store.save().unwrap();
            store.drain();
        }
        device.chip.borrow_mut().remove_first_half();
        log(&journal, OLD, Severity::ERROR);
        device.open(&journal).unwrap().save().unwrap();
        assert_eq!(count(&upload(&device), error(OLD)), 1, "{:?}", device.kind);
    }
}
