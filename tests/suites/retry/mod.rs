//! The retry engine: what it must never do, on every input and in every order.

mod golden;
mod input;
mod model;
mod once;
mod run;
mod server;
#[allow(dead_code, unreachable_pub)] // the fuzzer and the traces for C use the rest
#[path = "../../fuzz/src/retry.rs"]
mod walk;
mod walks;

use derrno::retry::{Act, Found, Request, Server, Step};
use derrno::{Kind, Situation, Verdict};

/// A caller with a clock of its own, and a server.
#[derive(Clone)]
struct Caller {
    server: Server,
    request: Request,
    now: u32,
    random: u32,
}

impl Caller {
    /// Without a deadline.
    fn new(situation: Situation) -> Caller {
        let now = 1_000;
        let request = Request::new(now, u32::MAX, situation);
        Caller { server: Server::NEW, request, now, random: 1 }
    }

    fn again(&mut self) {
        self.request = Request::new(self.now, u32::MAX, self.request.situation());
    }

    /// What is to be done now.
    fn next(&mut self) -> Step {
        self.request.next(&mut self.server, self.now, self.random)
    }

    /// Waits as long as it says; the step after that.
    fn wait(&mut self) -> Step {
        loop {
            let step = self.next();
            if step.act() != Act::WAIT {
                return step;
            }
            self.now = self.now.wrapping_add(step.ms());
        }
    }

    /// The send is told so; what follows.
    fn hinted(&mut self, verdict: Verdict, hint: u32) -> Step {
        self.request.got(&mut self.server, verdict, hint, self.now, self.random);
        self.request.step()
    }

    /// Sends once it may, and is told this; what follows.
    fn got(&mut self, verdict: Verdict) -> Step {
        let step = self.wait();
        assert!(matches!(step.act(), Act::SEND | Act::REDO), "{step}");
        self.hinted(verdict, 0)
    }

    fn fails(&mut self, kind: Kind) -> Step {
        self.got(Verdict::of(kind))
    }

    fn looked(&mut self, found: Found) -> Step {
        assert_eq!(self.wait().act(), Act::LOOK);
        self.request.looked(&mut self.server, found, self.now, self.random);
        self.request.step()
    }

    /// Looks until it counts that it is not there; what follows.
    fn absent(&mut self) -> Step {
        while self.looked(Found::ABSENT).act() == Act::LOOK {}
        self.request.step()
    }
}
