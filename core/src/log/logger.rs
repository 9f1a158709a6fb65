//! The journal shared by tasks and interrupt handlers.

use core::sync::atomic::Ordering::Relaxed;
use core::sync::atomic::{AtomicBool, AtomicU32};

use super::args::{Args, PackedArgs};
use super::boot::{self, ResetReason};
use super::journal::memory::place_of;
use super::journal::{Event, Memory, RawJournal};
use super::record::{Firmware, Record};
use crate::ToStatus;
use crate::status::Status;
use crate::vocabulary::Severity;

/// Set by a crash that occurs while another is being logged, which the clock may have caused.
pub(super) static SKIP_CLOCK: AtomicBool = AtomicBool::new(false);

/// A log of recent errors in RAM. Declare it with [`journal!`](crate::journal).
///
/// - A repeated error from the same call site is merged into the existing record, which keeps the
///   arguments of the first event, which of them [varied](Record::varied), and the timestamps of
///   the first and last events.
/// - Every record contains the firmware version and the image ID. At least the three crashes whose
///   records were created last also keep their first callers.
/// - When every slot is in use, the oldest of the least severe records is dropped. The next record
///   that is sent reports how many events were dropped. The count is exact while fewer than
///   2<sup>32</sup> events are waiting to be sent, and the records stay in order while fewer than
///   2<sup>24</sup> are.
/// - An update that reduces the number of slots drops the records in the last slots.
/// - The records survive a reset, even one in the middle of a write. A corrupt word causes the loss
///   of at most one record.
///
/// Every method may be called from any task or interrupt handler. Each call holds a [critical
/// section] for a time that is proportional to the number of slots. The first call after a reset
/// takes longer, because it verifies the records.
///
/// [critical section]: https://docs.rs/critical-section
///
/// # Examples
///
/// Log errors, and send them over a UART. To keep them across a power loss, send them through a
/// `Store` instead.
///
/// ```standalone_crate
/// use derrno::codes::dqlite;
/// use derrno::log::{Record, ResetReason};
/// # fn now_ms() -> u32 { 7 }
/// # use std::io::Write;
/// # let mut uart = std::io::BufWriter::new(Vec::new());
///
/// derrno::journal!(JOURNAL, slots = 16, clock = now_ms);
/// JOURNAL.log_boot(ResetReason::PowerOn, 0x0102);
///
/// let locked = dqlite::from_failure(5, "database is locked");
/// derrno::log!(locked);
///
/// while let Some(record) = JOURNAL.peek() {
///     uart.write_all(&record.to_frame())?; // after an error, the record stays in the journal
///     uart.flush()?; // a frame that is only queued would be lost in a reset
///     JOURNAL.confirm(&record);
/// }
///
/// // The host receives one record for the boot, and one for the error.
/// // This ignores corrupt frames; see `FrameError` for how to count them.
/// # let received = uart.get_ref();
/// let records: Vec<_> = received.split(|byte| *byte == 0).flat_map(Record::from_frame).collect();
/// assert_eq!(records[1].status, locked);
/// # Ok::<(), std::io::Error>(())
/// ```
#[derive(Debug)]
pub struct Journal<'a> {
    pub(super) raw: RawJournal<'a>,
    clock: fn() -> u32,
    recovered: AtomicBool,
    // These are not in the journal's memory, where they would outlive a firmware update.
    version: AtomicU32,
    image: AtomicU32,
}

impl<'a> Journal<'a> {
    /// Creates a journal backed by `memory`, preserving any records that are already there. `clock`
    /// returns the number of milliseconds since boot.
    ///
    /// [`log!`](crate::log!) only writes to the journal that [`journal!`](crate::journal) declares.
    /// This function is intended for tests.
    #[must_use]
    pub const fn new<const N: usize>(memory: &'a Memory<N>, clock: fn() -> u32) -> Journal<'a> {
        Journal {
            raw: memory.raw(),
            clock,
            recovered: AtomicBool::new(false),
            version: AtomicU32::new(0),
            image: AtomicU32::new(0),
        }
    }

    /// Logs the reset reason and the firmware version. Call it once at startup, as soon as the
    /// clock is running; an event before this call is logged without a version. If the journal did
    /// not survive a pin, software, watchdog or lockup reset, this also logs `boot:JOURNAL_LOST`.
    ///
    /// Every record contains the image ID, which `derrno decode` uses to find the matching ELF
    /// file. Link with `--build-id -Tderrno.x`; otherwise the ID is unknown.
    pub fn log_boot(&self, reason: ResetReason, version: u32) {
        let is_new = self.lock(|raw| {
            self.version.store(version, Relaxed);
            raw.is_new()
        });
        self.log(reason.status(), reason.severity(), 0, Args::new([]));
        if is_new && reason.keeps_ram() {
            self.log(boot::JOURNAL_LOST, Severity::ERROR, 0, Args::new([]));
        }
    }

    /// Logs the current time in seconds since 1970-01-01 UTC. Call it once per boot, when the time
    /// becomes known; `derrno decode` uses it to date the other records of that boot.
    ///
    /// The date occupies a slot for as long as one of those records does. It is dropped only if the
    /// journal has a single slot, or is full of fatal records and their dates. This call takes time
    /// proportional to the number of slots times the number of dates in them.
    pub fn log_wall_clock(&self, unix_seconds: u32) {
        let (time, args) = ((self.clock)(), Args::new([unix_seconds]));
        self.lock(|raw| {
            raw.log_date(&Event {
                firmware: self.firmware(),
                ..Event::new(boot::WALL_CLOCK, Severity::INFO, 0, time, args)
            });
        });
    }

    /// Logs an event with an explicit severity and call site (0 for none).
    ///
    /// [`log!`](crate::log!) supplies the severity and the site for you.
    #[inline(always)]
    pub fn log(&self, code: Status, severity: Severity, site: u32, args: Args) {
        self.write(code, severity, site, &args.pack(), None);
    }

    /// Repairs the journal, and logs a fatal event with up to 60 entries of a
    /// [backtrace](super#backtrace).
    ///
    /// [`crash_handlers!`](crate::crash_handlers) calls this for you. The result is a handle for
    /// [`log_message`](Self::log_message).
    #[inline]
    pub fn log_crash(&self, code: Status, site: u32, args: Args, backtrace: &[u32]) -> u32 {
        self.write(code, Severity::FATAL, site, &args.pack(), Some(&backtrace))
    }

    /// Attaches a message to the crash that [`log_crash`](Self::log_crash) has just logged. Does
    /// nothing if that crash was merged into an earlier record, which keeps its own message.
    ///
    /// The message ends at the first NUL. If there is none, or after 880 bytes, it is marked as cut
    /// off. Every 16 bytes take one slot, and are kept in preference to errors but not to crashes.
    /// The message of a `boot:STACK_OVERFLOW` must be the name of the task.
    #[inline]
    pub fn log_message(&self, crash: u32, text: &[u8]) {
        self.lock(|raw| raw.log_message(crash, text));
    }

    #[inline]
    pub(super) fn now(&self) -> u32 {
        if SKIP_CLOCK.load(Relaxed) {
            0
        } else {
            (self.clock)()
        }
    }

    #[inline]
    pub(super) fn firmware(&self) -> Firmware {
        Firmware {
            version: self.version.load(Relaxed),
            image: self.image.load(Relaxed),
        }
    }

    #[inline(never)]
    fn write(
        &self,
        code: Status,
        severity: Severity,
        site: u32,
        args: &PackedArgs,
        crash: Option<&&[u32]>,
    ) -> u32 {
        let time = self.now();
        let mut event = Event {
            code,
            severity,
            site,
            time,
            firmware: Firmware::default(),
            args: *args,
        };
        self.lock(|raw| {
            // The image ID is known only once the journal has been recovered.
            event.firmware = self.firmware();
            match crash {
                None => {
                    raw.log(&event);
                    0
                }
                Some(backtrace) => raw.log_crash(&event, backtrace),
            }
        })
    }

    /// Returns the oldest record without removing it, or `None` if there is nothing to send.
    ///
    /// Every call returns the same record until you [`confirm`](Self::confirm) it, so nothing is
    /// lost if a send fails, is cancelled or is interrupted by a reset. Later events go into a new
    /// record.
    #[must_use]
    #[inline(never)]
    pub fn peek(&self) -> Option<Record> {
        // With neither function inlined, the compiler builds the record in the caller's memory
        // instead of linking in `memcpy` to move it there.
        #[inline(never)]
        fn fill(journal: &Journal<'_>, out: &mut Option<Record>) {
            let record = out.insert(Record::new(boot::DROPPED, 0, []));
            if !journal.lock(|raw| raw.peek_into(record)) {
                *out = None;
            }
        }
        let mut record = None;
        fill(self, &mut record);
        record
    }

    /// Removes a record that [`peek`](Self::peek) returned, after it has been sent. Does nothing if
    /// the record was already removed.
    ///
    /// Flush the transport or wait for an acknowledgment first. If you confirm a record that has
    /// only been queued, as in a UART, an RTT buffer or a channel, it is lost in a reset.
    pub fn confirm(&self, record: &Record) {
        self.lock(|raw| raw.confirm(record.sequence));
    }

    /// Returns the current boot number, starting at 1. The count restarts after a power loss,
    /// unless a `Store` restores it from flash.
    #[must_use]
    pub fn boot_count(&self) -> u16 {
        self.lock(RawJournal::boot)
    }

    #[inline(always)]
    pub(super) fn lock<T>(&self, operation: impl FnOnce(&RawJournal<'a>) -> T) -> T {
        critical_section::with(|_| {
            if !self.recovered.load(Relaxed) {
                self.recover();
            }
            operation(&self.raw)
        })
    }

    #[cold]
    #[inline(never)]
    fn recover(&self) {
        self.raw.recover();
        self.image.store(derrno_rt::image_id(), Relaxed);
        self.recovered.store(true, Relaxed);
    }
}

/// Adds [`log_err`](LogErr::log_err) to `Result`.
pub trait LogErr: Sized {
    /// Logs the error, if there is one, along with the current call site. Returns the result
    /// unchanged.
    ///
    /// ```standalone_crate
    /// use derrno::log::LogErr;
    /// # derrno::journal!(JOURNAL, slots = 4, clock = || 0);
    /// # fn read_sensor() -> Result<u16, derrno::Status> { Err(derrno::codes::errno::from_errno(5)) }
    /// let level = read_sensor().log_err().unwrap_or(0);
    /// assert!(JOURNAL.peek().is_some());
    /// ```
    #[must_use = "logging an error does not handle it; use `.ok()` to ignore it"]
    fn log_err(self) -> Self;
}

impl<T, E: ToStatus> LogErr for Result<T, E> {
    #[inline(always)]
    fn log_err(self) -> Self {
        if let Err(error) = &self {
            private::log(error, derrno_rt::site::<0>(), []);
        }
        self
    }
}

/// Implementation details of the macros. This module is not part of the public API.
pub(super) mod private {
    pub use derrno_rt as rt;

    use super::{Journal, Severity, ToStatus, place_of};
    use crate::log::args::{Arg, Args, MAX_ARGS, PackedArgs};
    use crate::log::journal::memory::code_of;
    use crate::{Domain, Status};

    /// Returns the word of an argument, and whether it is signed.
    #[inline]
    pub fn arg<T: Arg>(value: T) -> (u32, bool) {
        (value.to_word(), T::SIGNED)
    }

    /// The body of `log!`.
    #[inline(always)]
    pub fn log<E: ToStatus + ?Sized, const N: usize>(error: &E, site: u32, args: [(u32, bool); N]) {
        const {
            assert!(
                E::FIELD_WORDS + N <= MAX_ARGS,
                "`log!` takes at most 4 arguments, including the fields of the largest variant"
            )
        };
        let mut all = error.append_fields(Args::new([]));
        // A loop is not unrolled when optimizing for size.
        macro_rules! unrolled {
            ($($index:literal)*) => {$(
                if let Some(&(word, is_signed)) = args.get($index) {
                    all = all.with_word(word, is_signed);
                }
            )*};
        }
        unrolled!(0 1 2 3);
        let code = error.status();
        rt::log(
            place_of(code),
            code.native(),
            site,
            error.verdict().severity().number(),
            &all.pack(),
        );
    }

    /// The body of the function that `journal!` exports.
    #[inline]
    pub fn dispatch(
        journal: &Journal<'_>,
        place: u32,
        native: i32,
        site: u32,
        severity: u8,
        args: &PackedArgs,
    ) {
        let code = code_of(place, native as u32);
        journal.write(code, Severity::from_number(severity), site, args, None);
    }

    /// The body of the function that `journal!` exports for crashes.
    #[inline]
    pub fn dispatch_crash(
        journal: &Journal<'_>,
        native: i32,
        site: u32,
        args: &PackedArgs,
        backtrace: &[u32],
    ) -> u32 {
        let code = Status::new(Domain::BOOT, native);
        journal.write(code, Severity::FATAL, site, args, Some(&backtrace))
    }
}
