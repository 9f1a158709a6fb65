//! Counts the writes that are lost, duplicated, misreported or left in doubt when messages are lost
//! or delayed.

mod server;
mod writers;

pub use server::Target;
pub use writers::{WRITERS, Writer};

use fastrand::Rng;
use server::Server;

/// The outcome that is reported to the caller.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Reported {
    Applied,
    NotApplied,
    InDoubt,
}

/// The number of writes with each outcome.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Count {
    /// The total number of writes.
    pub writes: u32,
    /// Writes that were reported as applied but not stored.
    pub lost: u32,
    /// Writes that were stored more than once.
    pub doubled: u32,
    /// Writes that were stored but reported as not applied.
    pub wrong: u32,
    /// Writes that were reported as in doubt.
    pub doubt: u32,
    /// The total number of attempts and verification reads.
    pub sends: u64,
}

impl Count {
    /// Returns the percentage of writes with a definite and correct outcome.
    #[must_use]
    pub fn known(&self) -> f64 {
        100.0 - f64::from(self.lost + self.wrong + self.doubt) / f64::from(self.writes) * 100.0
    }
}

/// Runs `writes` independent writes.
#[must_use]
pub fn run(writer: &Writer, writes: u32, seed: u64) -> Count {
    let mut rng = Rng::with_seed(seed);
    let mut count = Count {
        writes,
        ..Count::default()
    };
    for _ in 0..writes {
        let mut server = Server::new(writer.target, rng.fork());
        let reported = writers::write(writer, &mut server, &mut rng);
        let applied = server.settle();
        count.sends += u64::from(server.asked);
        count.doubled += u32::from(applied > 1);
        match reported {
            Reported::Applied => count.lost += u32::from(applied == 0),
            Reported::NotApplied => count.wrong += u32::from(applied > 0),
            Reported::InDoubt => count.doubt += 1,
        }
    }
    count
}
