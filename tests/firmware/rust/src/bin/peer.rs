//! Uses the retry engine to send writes over the serial port to a peer that rejects, loses and
//! delays messages. The peer is tests/verify/firmware/peer.rs, which also controls the clock.
//!
//! Each message is nine bytes: a letter and two 32-bit numbers. The board sends `p` (write, with
//! the attempt number), `l` (verify), `s` (sleep, with the duration in milliseconds) or `d` (done,
//! with the outcome and the number of attempts). The peer responds with a letter, the current time
//! and, for `p`, the attempt number.

#![no_std]
#![no_main]

use derrno::retry::{Outcome, Request, Step, ThrottleState, Verification};
use derrno::{Kind, Situation, Verdict};
use derrno_firmware::board::{receive, send};
use derrno_firmware::{done, entry};

/// The timeout for each request, in milliseconds.
const TIMEOUT: u32 = 60_000;

struct Peer {
    now: u32,
    random: u32,
}

impl Peer {
    fn message(&mut self, letter: u8, number: u32, other: u32) -> (u8, u32) {
        let ([a, b, c, d], [e, f, g, h]) = (number.to_le_bytes(), other.to_le_bytes());
        send(&[letter, a, b, c, d, e, f, g, h]);
        self.response()
    }

    fn response(&mut self) -> (u8, u32) {
        let letter = receive();
        let number = || u32::from_le_bytes([receive(), receive(), receive(), receive()]);
        self.now = number();
        (letter, number())
    }

    fn random(&mut self) -> u32 {
        self.random = self
            .random
            .wrapping_mul(1_664_525)
            .wrapping_add(1_013_904_223);
        self.random
    }
}

/// The low byte of `options` holds the situation flags, and bit 8 enables verification.
fn write(peer: &mut Peer, throttle: &mut ThrottleState, options: u32) -> (Outcome, u32) {
    let request = Request::new(peer.now, TIMEOUT, Situation::from_bits(options as u8));
    let mut request = if options & 0x100 == 0 {
        request
    } else {
        request.with_verify()
    };
    loop {
        match request.poll(throttle, peer.now) {
            Step::Send | Step::Redo => {
                let number = request.attempts();
                let mut response = peer.message(b'p', number, 0);
                while response.1 != number {
                    response = peer.response(); // skip a late response to an earlier attempt
                }
                let kind = match response.0 {
                    b'o' => Kind::OK,
                    b'b' => Kind::BUSY,
                    b'x' => Kind::ALREADY_EXISTS,
                    _ => Kind::TIMEOUT,
                };
                request.report(
                    throttle,
                    Verdict::from_kind(kind),
                    0,
                    peer.now,
                    peer.random(),
                );
            }
            Step::Verify => {
                let verification = match peer.message(b'l', 0, 0).0 {
                    b'1' => Verification::Applied(()),
                    b'0' => Verification::NotApplied,
                    _ => Verification::Unknown,
                };
                request.report_verification(verification, peer.now, peer.random());
            }
            Step::Wait(ms) => drop(peer.message(b's', ms, 0)),
            Step::Finished(outcome) => return (outcome, request.attempts()),
        }
    }
}

#[entry]
fn main() -> ! {
    let mut peer = Peer { now: 0, random: 1 };
    let mut throttle = ThrottleState::new();
    let (mut letter, mut situation) = peer.message(b'd', 0, 0);
    while letter != b'e' {
        let (outcome, attempts) = write(&mut peer, &mut throttle, situation);
        (letter, situation) = peer.message(b'd', outcome as u32, attempts);
    }
    done()
}
