//! Works out what time it was in each boot of a device.

use std::collections::BTreeMap;

use derrno::Status;
use derrno::codes::boot;
use derrno::log::Record;

/// The number of boots that are remembered.
pub(super) const MAX_BOOTS: usize = 4096;

/// The period of a device's clock, in milliseconds.
const CLOCK_PERIOD: u64 = 1 << 32;

/// A task can be preempted between reading the clock and logging, so time may go back by this many
/// milliseconds without having wrapped.
const MAX_DISORDER: u32 = 60_000;

/// Whether a code reports a reset.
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
    uptime: u64,
    /// The epoch according to the first and the latest wall-clock record.
    epochs: Option<(i64, i64)>,
}

/// What the records since the device last restarted its numbering say about its boots.
#[derive(Default)]
pub(super) struct Boots {
    current: i64,
    boots: BTreeMap<i64, Boot>,
}

impl Boots {
    fn number(&self, record: &Record) -> i64 {
        self.current + i64::from(record.boot.wrapping_sub(self.current as u16).cast_signed())
    }

    /// Learns from the next record. A late one is from before the latest time of its boot.
    pub(super) fn add(&mut self, record: &Record, is_late: bool) -> Moment {
        self.current = self.number(record);
        while self.boots.len() > MAX_BOOTS {
            self.boots.pop_first();
        }
        let boot = self.boots.entry(self.current).or_default();
        // Only records from a journal are known to be in order.
        let previous = if record.is_numbered() { boot.uptime } else { 0 };
        let back = (previous as u32).wrapping_sub(record.time);
        let earlier = previous
            .checked_sub(back.into())
            .filter(|_| is_late && back.cast_signed() > 0);
        let uptime = earlier.unwrap_or_else(|| continue_clock(previous, record.time));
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

    /// Returns the Unix time in milliseconds, if the boot logged the wall-clock time.
    pub(super) fn unix_time(&self, moment: &Moment) -> Option<i64> {
        let first = || Some(self.boots.get(&moment.boot)?.epochs?.0);
        moment
            .epoch
            .or_else(first)?
            .checked_add_unsigned(moment.uptime)
    }
}
