//! Works out which firmware ran in each boot of a device, and what time it was.

use std::collections::BTreeMap;

use derrno::Status;
use derrno::codes::boot;
use derrno::log::{Firmware, Record};

/// The number of boots that are remembered.
pub(super) const MAX_BOOTS: usize = 4096;

/// The period of a device's clock, in milliseconds.
const CLOCK_PERIOD: u64 = 1 << 32;

/// A task can be preempted between reading the clock and logging, so time may go back by this many
/// milliseconds without having wrapped.
const MAX_DISORDER: u32 = 60_000;

/// Whether a code reports a reset. The arguments of a reset record are the firmware version and the
/// image ID.
pub(super) fn is_reset(code: Status) -> bool {
    (boot::RESET_UNKNOWN..=boot::RESET_LOCKUP).contains(&code.code())
}

/// When the first event of a record occurred.
#[derive(Clone, Copy, Default)]
pub(super) struct Moment {
    /// The boot number, continued beyond 16 bits.
    boot: i64,
    /// Milliseconds since boot, including the clock wraps that were seen.
    pub(super) uptime: u64,
    /// Whether the clock wrapped since the previous record.
    pub(super) has_wrapped: bool,
    /// The Unix time of the boot in milliseconds, according to the latest wall-clock record.
    epoch: Option<i64>,
}

impl Moment {
    /// Returns the uptime at the record's last event.
    pub(super) fn last_uptime(&self, record: &Record) -> u64 {
        if record.last_boot != record.boot {
            return record.last_time.into();
        }
        continue_clock(self.uptime, record.last_time)
    }
}

/// Returns the uptime at which the clock next showed `time`.
fn continue_clock(uptime: u64, time: u32) -> u64 {
    // A record has the time 0 if the clock could not be read.
    if time == 0 {
        return 0;
    }
    let previous = uptime as u32;
    let unwrapped = uptime - u64::from(previous) + u64::from(time);
    match previous.wrapping_sub(time) {
        back @ ..=MAX_DISORDER => uptime.checked_sub(back.into()).unwrap_or(unwrapped),
        _ if time < previous => unwrapped.saturating_add(CLOCK_PERIOD),
        _ => unwrapped,
    }
}

#[derive(Default)]
struct Boot {
    firmware: Option<Firmware>,
    uptime: u64,
    /// The epoch according to the first and the latest wall-clock record.
    epochs: Option<(i64, i64)>,
}

/// Merged reset records of one firmware, whose ranges of boots overlap.
struct Run {
    last: i64,
    resets: u64,
    firmware: Firmware,
}

/// What the records since the device last restarted its numbering say about its boots.
#[derive(Default)]
pub(super) struct Boots {
    current: i64,
    boots: BTreeMap<i64, Boot>,
    /// Indexed by the first boot.
    runs: BTreeMap<i64, Run>,
}

impl Boots {
    fn number(&self, record: &Record) -> i64 {
        self.current + i64::from(record.boot.wrapping_sub(self.current as u16).cast_signed())
    }

    /// Whether a record names other firmware for its boot than an earlier record did, which means
    /// that the boot number has been reused.
    pub(super) fn contradicts(&self, record: &Record) -> bool {
        let differs = |stated| {
            self.firmware_in(self.number(record))
                .is_some_and(|known| known != stated)
        };
        stated_firmware(record).is_some_and(differs)
    }

    /// Learns from the next record.
    pub(super) fn add(&mut self, record: &Record) -> Moment {
        self.current = self.number(record);
        while self.boots.len() > MAX_BOOTS {
            self.boots.pop_first();
        }
        if let Some(firmware) = stated_firmware(record) {
            let last = self.current + i64::from(record.last_boot.wrapping_sub(record.boot));
            for number in [self.current, last] {
                self.boots.entry(number).or_default().firmware = Some(firmware);
            }
            if is_reset(record.status) {
                self.add_run(Run {
                    last,
                    resets: record.count.into(),
                    firmware,
                });
            }
        }
        let boot = self.boots.entry(self.current).or_default();
        // Only records from a journal are known to be in order.
        let previous = if record.is_numbered() { boot.uptime } else { 0 };
        let uptime = continue_clock(previous, record.time);
        boot.uptime = previous.max(uptime);
        if let (boot::WALL_CLOCK, &[seconds]) = (record.status.code(), &record.args[..]) {
            let epoch = (i64::from(seconds) * 1000).saturating_sub_unsigned(uptime);
            boot.epochs.get_or_insert((epoch, epoch)).1 = epoch;
        }
        Moment {
            boot: self.current,
            uptime,
            has_wrapped: uptime / CLOCK_PERIOD > previous / CLOCK_PERIOD,
            epoch: boot.epochs.map(|(_, latest)| latest),
        }
    }

    fn add_run(&mut self, new: Run) {
        match self.runs.range_mut(..=self.current).next_back() {
            Some((_, run)) if run.firmware == new.firmware && self.current <= run.last => {
                run.last = run.last.max(new.last);
                run.resets = run.resets.saturating_add(new.resets);
            }
            _ => drop(self.runs.insert(self.current, new)),
        }
        if self.runs.len() > MAX_BOOTS {
            self.runs.pop_first();
        }
    }

    fn firmware_in(&self, number: i64) -> Option<Firmware> {
        let stated = self.boots.get(&number).and_then(|boot| boot.firmware);
        stated.or_else(|| {
            // Unless the resets account for every boot of the run, other firmware may have run in
            // between.
            let (first, run) = self.runs.range(..=number).next_back()?;
            (number <= run.last && run.resets == run.last.abs_diff(*first) + 1)
                .then_some(run.firmware)
        })
    }

    /// Returns the firmware that logged the first event of a record, if the log proves it.
    pub(super) fn firmware(&self, record: &Record, moment: &Moment) -> Option<Firmware> {
        stated_firmware(record).or_else(|| self.firmware_in(moment.boot))
    }

    /// Returns the Unix time in milliseconds, if the boot logged the wall-clock time.
    pub(super) fn unix_time(&self, moment: &Moment) -> Option<i64> {
        let first = || Some(self.boots.get(&moment.boot)?.epochs?.0);
        moment
            .epoch
            .or_else(first)?
            .checked_add_unsigned(moment.uptime)
    }
}

/// Returns the firmware that a reset record or a fatal record names.
fn stated_firmware(record: &Record) -> Option<Firmware> {
    match record.args[..] {
        [version, image] if is_reset(record.status) => Some(Firmware { version, image }),
        _ => record
            .firmware
            .filter(|firmware| (firmware.version, firmware.image) != (0, 0)),
    }
}
