//! The event queue.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

use super::Time;
use crate::policy::Failure;

/// An event in the life cycle of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Event {
    /// The request's next attempt is due.
    Send,
    Good,
    Missing,
    Bad(u8),
    /// The deadline expired while the request was waiting.
    Deadline,
}

const FAILURES: [Failure; 5] = [
    Failure::Refused,
    Failure::Shed,
    Failure::NoLeader,
    Failure::Timeout,
    Failure::Lost,
];

impl Event {
    pub(crate) fn bad(failure: Failure) -> Self {
        Self::Bad(
            FAILURES
                .iter()
                .position(|known| *known == failure)
                .unwrap_or(0) as u8,
        )
    }

    pub(crate) fn failure(number: u8) -> Failure {
        FAILURES[usize::from(number)]
    }
}

/// Events ordered by time, then by insertion order. Each request has at most one pending event.
#[derive(Default)]
pub(crate) struct Queue {
    /// The time, sequence number and request are packed into one integer because comparisons
    /// dominate the run time.
    heap: BinaryHeap<Reverse<u128>>,
    number: u32,
    /// The pending event of each request.
    what: Vec<Event>,
}

impl Queue {
    pub(crate) fn put(&mut self, time: Time, request: u32, what: Event) {
        self.number += 1;
        let event = u128::from(time) << 64 | u128::from(self.number) << 32 | u128::from(request);
        self.heap.push(Reverse(event));
        let index = request as usize;
        if index >= self.what.len() {
            self.what.resize(index + 1, what);
        }
        self.what[index] = what;
    }

    pub(crate) fn next(&self) -> Option<Time> {
        self.heap.peek().map(|Reverse(event)| (event >> 64) as Time)
    }

    pub(crate) fn take(&mut self) -> Option<(Time, u32, Event)> {
        let Reverse(event) = self.heap.pop()?;
        let request = event as u32;
        Some(((event >> 64) as Time, request, self.what[request as usize]))
    }
}
