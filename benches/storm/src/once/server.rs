//! A server that receives one client's write over a network that drops and delays messages.

use fastrand::Rng;

/// The kind of write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target {
    /// An append that can be read back. A duplicate request appends a second copy of the data.
    Append,
    /// A write with an ID, which the server deduplicates for 2 minutes.
    Id,
    /// The creation of a unique item. In 5 % of cases, another client has already created the item.
    Create,
}

/// The result of an attempt, as the client sees it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Response {
    Ok,
    /// The write was rejected and definitely not applied.
    Busy,
    /// The item already exists. The response does not indicate which client created it.
    Exists,
    Timeout,
}

/// The per-attempt timeout, in milliseconds.
const TIMEOUT: u32 = 300;
/// The maximum request delay, in milliseconds.
const MAX_DELAY: u32 = 2_500;
/// The deduplication window that `Situation::DEDUP` assumes, in milliseconds.
pub(super) const DEDUP_WINDOW: u32 = 120_000;

pub(super) struct Server {
    target: Target,
    rng: Rng,
    /// The client's clock, in milliseconds.
    pub(super) now: u32,
    /// The number of attempts and verification reads.
    pub(super) asked: u32,
    /// The arrival times of delayed requests.
    late: Vec<u32>,
    applied: u32,
    /// The time at which the ID was stored.
    stored: Option<u32>,
    others: bool,
}

impl Server {
    pub(super) fn new(target: Target, mut rng: Rng) -> Self {
        let others = target == Target::Create && rng.u32(0..20) == 0;
        Self {
            target,
            rng,
            now: 0,
            asked: 0,
            late: Vec::new(),
            applied: 0,
            stored: None,
            others,
        }
    }

    pub(super) fn sleep(&mut self, ms: u32) {
        self.now += ms;
    }

    /// Sends the write. Of all attempts, 8 % are rejected as busy, 5 % are dropped, 12 % are
    /// delayed, and 10 % reach the server but get no response.
    pub(super) fn send(&mut self) -> Response {
        self.asked += 1;
        match self.rng.u32(0..100) {
            0..8 => {
                self.now += 2;
                Response::Busy
            }
            8..13 => self.silence(),
            13..25 => {
                let delay = self.rng.u32(1..=MAX_DELAY);
                if delay >= TIMEOUT {
                    self.late.push(self.now + delay);
                    return self.silence();
                }
                self.now += delay;
                self.arrive(self.now)
            }
            25..35 => {
                self.arrive(self.now + 1);
                self.silence()
            }
            _ => {
                self.now += 2;
                self.arrive(self.now)
            }
        }
    }

    /// Returns whether this client's write was stored. One read in 20 fails and returns `None`.
    pub(super) fn verify(&mut self) -> Option<bool> {
        self.asked += 1;
        self.now += 2;
        self.catch_up(self.now);
        (self.rng.u32(0..20) > 0).then_some(self.applied > 0)
    }

    /// Delivers all delayed requests, and returns how many times the write was applied.
    pub(super) fn settle(&mut self) -> u32 {
        self.catch_up(u32::MAX);
        self.applied
    }

    fn silence(&mut self) -> Response {
        self.now += TIMEOUT;
        Response::Timeout
    }

    /// Delivers any delayed requests that are due by `time`, and then this request.
    fn arrive(&mut self, time: u32) -> Response {
        self.catch_up(time);
        self.apply(time)
    }

    fn catch_up(&mut self, time: u32) {
        self.late.sort_unstable();
        while self.late.first().is_some_and(|late| *late <= time) {
            let late = self.late.remove(0);
            self.apply(late);
        }
    }

    fn apply(&mut self, time: u32) -> Response {
        match self.target {
            Target::Id
                if self
                    .stored
                    .is_some_and(|stored| time < stored + DEDUP_WINDOW) =>
            {
                return Response::Ok;
            }
            Target::Create if self.others || self.applied > 0 => return Response::Exists,
            _ => {}
        }
        self.applied += 1;
        self.stored = Some(time);
        Response::Ok
    }
}
