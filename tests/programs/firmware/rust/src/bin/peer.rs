//! Uses the retry engine to send writes over the serial port to a peer that rejects, loses and
//! delays messages. The peer is tests/suites/verify/firmware/peer.rs, which also controls the
//! clock.
//!
//! Each message is nine bytes: a letter and two 32-bit numbers. The board sends `p` (write, with
//! the attempt number), `l` (verify), `s` (sleep, with the duration in milliseconds) or `d` (done,
//! with the outcome and the number of attempts). The peer responds with a letter, the current time
//! and, for `p`, the attempt number.

#![no_std]
#![no_main]

use derrno::retry::{Options, Outcome, Request, Step, Verification};
use derrno::{Kind, Operation, Verdict};
use derrno_firmware::board::{receive, send};
use derrno_firmware::{done, entry, failure};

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

/// The low byte of `options` holds the operation, and bit 8 enables verification.
fn write(peer: &mut Peer, options: u32) -> (Outcome, u32) {
    let can_verify = options & 0x100 != 0;
    let mut options = Options::new(TIMEOUT, Operation::from_bits(options as u16 & 0xff));
    options.can_verify = can_verify;
    let mut request = Request::new(&options, peer.now);
    loop {
        match request.poll(peer.now) {
            Step::Send => {
                let number = request.attempts();
                let mut response = peer.message(b'p', number, 0);
                while response.1 != number {
                    response = peer.response(); // skip a late response to an earlier attempt
                }
                let kind = match response.0 {
                    b'o' => {
                        request.report_success(None);
                        continue;
                    }
                    b'b' => Kind::BUSY,
                    b'x' => Kind::ALREADY_EXISTS,
                    _ => Kind::TIMEOUT,
                };
                let failure = failure(Verdict::from_kind(kind));
                request.report_failure(&failure, None, peer.now, peer.random());
            }
            Step::Verify => {
                let verification = match peer.message(b'l', 0, 0).0 {
                    b'1' => Ok(Verification::Found(())),
                    b'0' => Ok(Verification::NotFound),
                    _ => Err(Verdict::from_kind(Kind::TIMEOUT)),
                };
                request.report_verification(verification, peer.now, peer.random());
            }
            Step::Wait(ms) => drop(peer.message(b's', ms, 0)),
            Step::Finished(outcome) => return (outcome, request.attempts()),
            _ => request.cancel(),
        }
    }
}

#[entry]
fn main() -> ! {
    let mut peer = Peer { now: 0, random: 1 };
    let (mut letter, mut operation) = peer.message(b'd', 0, 0);
    while letter != b'e' {
        let (outcome, attempts) = write(&mut peer, operation);
        (letter, operation) = peer.message(b'd', outcome as u32, attempts);
    }
    done()
}
