//! The host side of tests/programs/firmware/rust/src/bin/peer.rs. It simulates a server, a network
//! that loses and delays messages, and a clock that advances only in response to messages from the
//! board.

use std::io::{Read as _, Write as _};
use std::process::{Child, ChildStdin, ChildStdout};

use derrno::Operation;
use derrno::retry::Outcome;
use derrno_tests::random::Random;

use derrno_tests::board::BOARDS;

/// The response timeout and the maximum delay of a request, in milliseconds.
const TIMEOUT: u32 = 300;
const MAX_DELAY: u32 = 10_000;
const WRITES: u32 = 400;

/// Totals over all writes.
#[derive(Debug, Default, PartialEq, Eq)]
struct Count {
    faults: u32,
    writes: u32,
    lost: u32,
    duplicated: u32,
    wrongly_failed: u32,
    in_doubt: u32,
    unique_in_doubt: u32,
    attempts: u32,
}

struct Peer {
    to_board: ChildStdin,
    from_board: ChildStdout,
    random: Random,
    now: u32,
    operation: Operation,
    effects: u32,
    /// The arrival times of delayed requests.
    late: Vec<u32>,
    /// The attempt whose delayed response is delivered before the next response.
    late_response: Option<u32>,
    count: Count,
}

impl Peer {
    fn message(&mut self) -> (u8, u32, u32) {
        let mut bytes = [0; 9];
        self.from_board
            .read_exact(&mut bytes)
            .expect("the board sends a message");
        let number =
            |at: usize| u32::from_le_bytes(bytes[at..at + 4].try_into().expect("four bytes"));
        (bytes[0], number(1), number(5))
    }

    fn respond(&mut self, letter: u8, number: u32) {
        let ([a, b, c, d], [e, f, g, h]) = (self.now.to_le_bytes(), number.to_le_bytes());
        self.to_board
            .write_all(&[letter, a, b, c, d, e, f, g, h])
            .expect("the board reads its input");
    }

    /// Delivers a request, and returns the response's type letter.
    fn deliver(&mut self) -> u8 {
        if self.effects > 0 && self.operation == Operation::UNIQUE {
            return b'x';
        }
        self.effects += 1;
        b'o'
    }

    fn advance(&mut self, ms: u32) {
        self.now += ms;
        for _ in 0..self.late.extract_if(.., |at| *at <= self.now).count() {
            self.deliver();
        }
    }

    /// Handles a write from the board.
    fn put(&mut self, number: u32) {
        if let Some(earlier) = self.late_response.take() {
            self.respond(b'o', earlier);
        }
        let roll = self.random.below(100);
        self.count.faults += u32::from(roll < 40);
        self.advance(1);
        let letter = match roll {
            0..8 => b'b',
            8..40 => {
                match roll {
                    8..16 => {} // the request is lost
                    16..28 => {
                        let at = self.now + self.random.below(MAX_DELAY);
                        self.late.push(at);
                    }
                    _ => {
                        self.deliver(); // the response is lost or delayed
                        self.late_response = (roll < 34).then_some(number);
                    }
                }
                self.advance(TIMEOUT);
                b't'
            }
            _ => self.deliver(),
        };
        self.respond(letter, number);
    }

    /// Delivers all delayed requests, and then checks the outcome reported by the board.
    fn check_outcome(&mut self, outcome: u32, attempts: u32) {
        self.advance(2 * MAX_DELAY);
        let count = &mut self.count;
        count.writes += 1;
        count.attempts += attempts;
        count.duplicated += u32::from(self.effects > 1);
        let applied = self.effects > 0;
        match outcome {
            done if done == Outcome::Done as u32 => count.lost += u32::from(!applied),
            doubt if doubt == Outcome::InDoubt as u32 => {
                count.in_doubt += 1;
                count.unique_in_doubt += u32::from(self.operation == Operation::UNIQUE);
            }
            _ => count.wrongly_failed += u32::from(applied),
        }
    }

    /// Sends the operation for the next write, or tells the board to exit.
    fn next(&mut self) {
        let operations = [
            (Operation::SINGLE_WRITE, true),
            (Operation::UNIQUE, true),
            (Operation::SINGLE_WRITE, false),
        ];
        let (operation, verify) = operations[self.count.writes as usize % operations.len()];
        self.operation = operation;
        (self.effects, self.late_response) = (0, None);
        let letter = if self.count.writes < WRITES {
            b'n'
        } else {
            b'e'
        };
        self.respond(letter, u32::from(operation.bits()) | u32::from(verify) << 8);
    }

    fn serve(mut self) -> Count {
        let mut started = false;
        while !started || self.count.writes < WRITES {
            match self.message() {
                (b'p', number, _) => self.put(number),
                (b's', ms, _) => {
                    self.advance(ms);
                    self.respond(b'w', 0);
                }
                (b'l', ..) => {
                    self.advance(1);
                    let letter = match self.random.below(10) {
                        0 => b't',
                        _ if self.effects > 0 => b'1',
                        _ => b'0',
                    };
                    self.respond(letter, 0);
                }
                (b'd', outcome, attempts) => {
                    if started {
                        self.check_outcome(outcome, attempts);
                    }
                    started = true;
                    self.next();
                }
                other => panic!("unexpected message from the board: {other:?}"),
            }
        }
        self.count
    }
}

#[test]
fn board_writes_once_over_a_lossy_link() {
    let mut counts = Vec::new();
    for board in &BOARDS {
        let count = board.interact(&board.build().join("peer"), |board: &mut Child| {
            let peer = Peer {
                to_board: board.stdin.take().expect("piped"),
                from_board: board.stdout.take().expect("piped"),
                random: Random(11),
                now: u32::MAX / 2 - 100_000, // the clock crosses 2^31 during the test
                operation: Operation::SINGLE_WRITE,
                effects: 0,
                late: Vec::new(),
                late_response: None,
                count: Count::default(),
            };
            peer.serve()
        });
        println!("{}: {count:?}", board.machine);
        assert_eq!(
            (count.lost, count.duplicated, count.wrongly_failed),
            (0, 0, 0),
            "{}: {count:?}",
            board.machine
        );
        assert!(
            count.faults >= 30 && count.attempts > count.writes,
            "{}: {count:?}",
            board.machine
        );
        // Only writes without a key may end in doubt.
        assert!(
            count.in_doubt > 0 && count.unique_in_doubt == 0,
            "{}: {count:?}",
            board.machine
        );
        counts.push(count);
    }
    assert!(
        counts.iter().all(|count| *count == counts[0]),
        "all boards must make the same decisions: {counts:?}"
    );
}
