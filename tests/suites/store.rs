//! Tests the flash store on a simulated NOR flash chip whose power can be cut during any write or
//! erase.

use std::pin::pin;
use std::task::{Context, Poll, Waker};

use derrno::log::{Arrival, Journal, Memory, Record, Store, StoreError, Tracker};
use derrno::{Domain, Severity, Status};
use derrno_tests::block;
use embedded_storage_async::nor_flash::{
    ErrorType, MultiwriteNorFlash, NorFlash, NorFlashErrorKind, ReadNorFlash,
};

/// Flash with pages of `PAGE` bytes. As on real NOR flash, a write can only clear bits.
struct Flash<const PAGE: usize> {
    bytes: Vec<u8>,
    /// The number of bytes that can be written or erased before the power fails.
    power: usize,
    erases: usize,
}

impl<const PAGE: usize> Flash<PAGE> {
    fn new(pages: usize) -> Self {
        Flash {
            bytes: vec![0xff; pages * PAGE],
            power: usize::MAX,
            erases: 0,
        }
    }

    fn change(&mut self, at: usize, value: u8) -> Result<(), NorFlashErrorKind> {
        let Some(power) = self.power.checked_sub(1) else {
            // Only half of the bits in the interrupted byte change.
            self.bytes[at] = self.bytes[at] & 0xaa | value & 0x55;
            return Err(NorFlashErrorKind::Other);
        };
        (self.bytes[at], self.power) = (value, power);
        Ok(())
    }
}

impl<const PAGE: usize> ErrorType for Flash<PAGE> {
    type Error = NorFlashErrorKind;
}

impl<const PAGE: usize> ReadNorFlash for Flash<PAGE> {
    const READ_SIZE: usize = 4;

    async fn read(&mut self, offset: u32, bytes: &mut [u8]) -> Result<(), NorFlashErrorKind> {
        bytes.copy_from_slice(&self.bytes[offset as usize..][..bytes.len()]);
        Ok(())
    }

    fn capacity(&self) -> usize {
        self.bytes.len()
    }
}

impl<const PAGE: usize> NorFlash for Flash<PAGE> {
    const WRITE_SIZE: usize = 4;
    const ERASE_SIZE: usize = PAGE;

    async fn erase(&mut self, from: u32, to: u32) -> Result<(), NorFlashErrorKind> {
        self.erases += (to - from) as usize / PAGE;
        (from..to).try_for_each(|at| self.change(at as usize, 0xff))
    }

    async fn write(&mut self, offset: u32, bytes: &[u8]) -> Result<(), NorFlashErrorKind> {
        assert!(offset.is_multiple_of(4) && bytes.len().is_multiple_of(4));
        (offset as usize..)
            .zip(bytes)
            .try_for_each(|(at, byte)| self.change(at, self.bytes[at] & byte))
    }
}

impl<const PAGE: usize> MultiwriteNorFlash for &mut Flash<PAGE> {}

type Error = StoreError<NorFlashErrorKind>;

fn block_on<T>(future: impl Future<Output = T>) -> T {
    match pin!(future).poll(&mut Context::from_waker(Waker::noop())) {
        Poll::Ready(output) => output,
        Poll::Pending => unreachable!("the simulated flash never waits"),
    }
}

fn open<'a, const PAGE: usize>(
    flash: &'a mut Flash<PAGE>,
    journal: &'a Journal<'a>,
) -> Result<Store<'a, &'a mut Flash<PAGE>>, Error> {
    let end = flash.bytes.len() as u32;
    block_on(Store::open(flash, 0..end, journal))
}

/// Logs a typical event, with a call site and one argument.
fn log(journal: &Journal<'_>, native: i32, severity: Severity, arg: u32) {
    journal.log(
        Status::new(Domain::ERRNO, native),
        severity,
        0x0800_4321,
        derrno::log::Args::new([arg]),
    );
}

fn drain(
    store: &mut Store<'_, impl MultiwriteNorFlash<Error = NorFlashErrorKind>>,
    host: &mut Vec<Record>,
) -> Result<(), Error> {
    while let Some(record) = block_on(store.peek())? {
        host.push(record);
        block_on(store.confirm(&record))?;
    }
    Ok(())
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

#[test]
fn no_stored_record_is_lost_wherever_the_power_is_cut() {
    const EVENTS: u32 = 30;
    for power in 0.. {
        for ram_survives in [false, true] {
            let case = format!("cut after {power} bytes, RAM survives: {ram_survives}");
            let (mut flash, mut host) = (
                Flash {
                    power,
                    ..Flash::<128>::new(4)
                },
                Vec::new(),
            );
            let (memory, blank, mut logged, mut stored) = (Memory::<4>::new(), Memory::new(), 0, 0);
            let journal = Journal::new(&memory, || 0);
            let result = open(&mut flash, &journal).and_then(|mut store| {
                (0..EVENTS).try_for_each(|n| {
                    log(&journal, n as i32, Severity::Error, n);
                    logged += 1;
                    stored += block_on(store.save())?.min(1);
                    assert_eq!(stored, logged, "the flash has room");
                    if n % 5 == 4 {
                        drain(&mut store, &mut host)
                    } else {
                        Ok(())
                    }
                })
            });
            if result.is_ok() {
                assert!(flash.erases > 4, "every page was reused");
                println!("the power was cut at {power} points");
                return;
            }
            assert_eq!(
                result,
                Err(StoreError::Flash(NorFlashErrorKind::Other)),
                "{case}"
            );

            flash.power = usize::MAX;
            let journal = Journal::new(if ram_survives { &memory } else { &blank }, || 0);
            log(&journal, -1, Severity::Error, 0);
            let mut store = open(&mut flash, &journal).expect(&case);
            for _ in 0..2 {
                block_on(store.save())
                    .and_then(|_| drain(&mut store, &mut host))
                    .expect(&case);
            }
            let host = in_order(host, &case);
            let (last, earlier) = host.split_last().expect(&case);
            assert!(
                earlier
                    .iter()
                    .map(|record| record.status.native())
                    .eq(0..earlier.len() as i32),
                "{case}: {host:?}"
            );
            assert!(
                earlier.len() >= if ram_survives { logged } else { stored },
                "{case}: {host:?}"
            );
            assert_eq!(
                (last.status.native(), last.boot),
                (-1, if earlier.is_empty() { 1 } else { 2 }),
                "{case}"
            );
        }
    }
}

#[test]
fn boots_are_counted_across_power_losses_even_if_the_store_is_drained() {
    let (mut flash, mut host) = (Flash::<128>::new(2), Vec::new());
    for boot in 1..=50 {
        let memory = Memory::<1>::new();
        let journal = Journal::new(&memory, || 0);
        log(&journal, 5, Severity::Info, 0);
        let mut store = open(&mut flash, &journal).unwrap();
        assert_eq!(
            (journal.boot_count(), block_on(store.save())),
            (boot, Ok(1))
        );
        drain(&mut store, &mut host).unwrap();
        block_on(store.confirm(&host[0])).unwrap();
    }
    assert!(
        host.iter()
            .map(|record| (record.sequence, record.boot))
            .eq((0..50).zip(1..))
    );
}

#[test]
fn a_store_full_of_lesser_errors_still_accepts_a_fatal_record_and_overwrites_nothing() {
    let (mut flash, memory, mut host) = (Flash::<256>::new(4), Memory::<4>::new(), Vec::new());
    let journal = Journal::new(&memory, || 0);
    let mut store = open(&mut flash, &journal).unwrap();
    let mut save = |native, severity| {
        log(&journal, native, severity, 0);
        block_on(store.save()).unwrap()
    };
    assert!((0..100).map(|_| save(104, Severity::Error)).sum::<usize>() < 30);
    assert_eq!(save(5, Severity::Fatal), 1);
    assert!((0..100).map(|_| save(6, Severity::Fatal)).sum::<usize>() < 10);
    for _ in 0..2 {
        drain(&mut store, &mut host)
            .and_then(|()| block_on(store.save()))
            .unwrap();
    }
    assert_eq!(
        in_order(host, "full")
            .iter()
            .map(|record| record.count)
            .sum::<u32>(),
        201
    );
}

#[test]
fn a_bad_range_or_foreign_data_is_an_error() {
    let (mut flash, memory) = (Flash::<128>::new(4), Memory::<1>::new());
    let journal = Journal::new(&memory, || 0);
    #[allow(clippy::reversed_empty_ranges)]
    for range in [0..0, 0..128, 4..260, 0..300, 256..640, 256..0] {
        assert_eq!(
            block_on(Store::open(&mut flash, range, &journal)).err(),
            Some(StoreError::InvalidRange)
        );
    }
    flash.bytes.fill(0);
    let mut store = open(&mut flash, &journal).unwrap();
    log(&journal, 5, Severity::Error, 0);
    assert_eq!(
        (block_on(store.save()), block_on(store.peek())),
        (Err(StoreError::Corrupt), Err(StoreError::Corrupt))
    );
    assert_ne!(Error::Corrupt.to_string(), Error::InvalidRange.to_string());
    assert!(format!("{store:?}").contains("0..512"), "{store:?}");
    assert_eq!(
        (block_on(store.erase()), block_on(store.save())),
        (Ok(()), Ok(1))
    );
}

#[test]
fn one_save_moves_every_slot_and_the_record_that_is_being_sent() {
    let (mut flash, memory) = (Flash::<128>::new(4), Memory::<1>::new());
    let journal = Journal::new(&memory, || 0);
    log(&journal, 1, Severity::Error, 0);
    assert!(journal.peek().is_some());
    log(&journal, 2, Severity::Error, 0);
    assert_eq!(block_on(open(&mut flash, &journal).unwrap().save()), Ok(2));
}

#[test]
fn a_record_that_is_larger_than_a_page_is_an_error_and_stays_in_the_journal() {
    let (mut flash, memory) = (Flash::<32>::new(4), Memory::<1>::new());
    let journal = Journal::new(&memory, || 0);
    log(&journal, 5, Severity::Fatal, u32::MAX);
    assert_eq!(
        block_on(open(&mut flash, &journal).unwrap().save()),
        Err(StoreError::InvalidRange)
    );
    assert!(journal.peek().is_some());
}

#[test]
fn the_flash_wear_matches_the_documentation() {
    const RECORDS: u32 = 2000;
    let mut table =
        String::from("| the store is drained | page erases per 1000 records |\n| --- | --- |\n");
    for (label, batch) in [("after each record", 1), ("after 100 records", 100)] {
        let (mut flash, memory) = (Flash::<4096>::new(4), Memory::<4>::new());
        let journal = Journal::new(&memory, || 100_000);
        let mut store = open(&mut flash, &journal).unwrap();
        for n in 1..=RECORDS {
            log(&journal, 110, Severity::Warning, 1000);
            assert_eq!(block_on(store.save()), Ok(1));
            if n % batch == 0 {
                drain(&mut store, &mut Vec::new()).unwrap();
            }
        }
        table += &format!(
            "| {label} | {} |\n",
            (flash.erases * 1000).div_ceil(RECORDS as usize)
        );
    }
    println!("{table}");
    block::check(
        "docs/FIRMWARE.md",
        "flash-wear",
        &table,
        |shown, measured| shown == measured,
    );
}
