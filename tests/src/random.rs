//! Deterministic pseudorandom numbers and records.

use derrno::log::{Args, Backtrace, Firmware, Record};
use derrno::{Domain, Status};

/// An xorshift64 generator. The seed must not be 0.
pub struct Random(pub u64);

impl Random {
    /// Returns the next 32 bits.
    #[allow(clippy::should_implement_trait)] // the sequence is infinite
    pub fn next(&mut self) -> u32 {
        self.0 ^= self.0 << 13;
        self.0 ^= self.0 >> 7;
        self.0 ^= self.0 << 17;
        (self.0 >> 16) as u32
    }

    /// Returns a number less than `n`.
    pub fn below(&mut self, n: u32) -> u32 {
        self.next() % n
    }

    /// Returns an index less than `n`.
    pub fn roll(&mut self, n: usize) -> usize {
        self.below(n as u32) as usize
    }

    /// Returns a number with a random bit length.
    pub fn number(&mut self) -> u32 {
        let bits = self.below(33);
        self.next().checked_shr(bits).unwrap_or(0)
    }

    /// Returns an arbitrary record.
    pub fn record(&mut self) -> Record {
        let context = self.number() as u16 * self.below(2) as u16;
        let code = Status::new(Domain::new(self.number() as u8), self.number() as i32);
        let mut record = Record::new(code.with_context_number(context), self.number(), []);
        if self.below(2) == 0 {
            record.site = self.number();
        }
        if self.below(2) == 0 {
            (record.sequence, record.boot) = (self.number(), self.number() as u16);
            record.last_boot = record.boot;
        }
        if self.below(2) == 0 {
            record.count = self.number() & !1;
            record.varied = self.below(16) as u8;
            (record.last_time, record.last_boot) = (self.number(), self.number() as u16);
        }
        if self.below(2) == 0 {
            record.dropped = self.number();
        }
        if self.below(2) == 0 {
            let (version, image) = (self.number(), self.number());
            record.firmware = Firmware { version, image };
        }
        if self.below(4) == 0 {
            record.is_fatal = true;
            let entries: Vec<_> = (0..self.below(15)).map(|_| self.number()).collect();
            record.backtrace = Backtrace::new(&entries);
        }
        let args: Vec<_> = (0..self.below(5)).map(|_| self.number()).collect();
        Record {
            args: Args::from_slice(&args)
                .expect("at most four")
                .with_signed(self.number() as u8),
            ..record
        }
    }
}
