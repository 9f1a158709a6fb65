//! Answers [`Verdict::may_retry`] from small tables, because branches on the verdict would be
//! mispredicted. A test in `safety.rs` compares every answer with that of the safety function.
//!
//! A retry *needs* some things from the operation, depending on the verdict. It is allowed if the
//! operation *lacks* none of them.

use super::Operation;
use crate::{Advice, Effect, Kind, Lost, Verdict};

/// No operation has this.
const IMPOSSIBLE: u8 = 1;
/// The whole request can be sent again.
const RESEND: u8 = 2;
/// A second copy of the request is harmless.
const SECOND_COPY: u8 = 4;
/// Each attempt starts from the current data.
const REDO: u8 = 8;
/// The request may continue in a new session.
const NEW_SESSION: u8 = 16;
/// Each attempt runs a whole transaction.
const TRANSACTION: u8 = 32;
/// The request is a single call, which can be continued.
const ONE_CALL: u8 = 64;
/// The caller replaces the client, or connects to another node.
const NEW_HANDLE: u8 = 128;

/// Builds an array of bytes from a function of the index.
macro_rules! table {
    ($len:expr, |$index:ident| $byte:expr) => {{
        let (mut bytes, mut i) = ([0; $len], 0);
        while i < $len {
            let $index = i as u8;
            bytes[i] = $byte;
            i += 1;
        }
        bytes
    }};
}

const ADVICES: usize = Advice::MASK as usize + 1;
const ADVICES_AND_EFFECTS: usize = ADVICES * (Effect::MASK as usize + 1);
const LOSSES: usize = Lost::MASK as usize + 1;

/// The needs of each advice and effect, if everything is lost.
const BY_ADVICE: [u8; ADVICES_AND_EFFECTS] = table!(ADVICES_AND_EFFECTS, |index| {
    let in_doubt = index / ADVICES as u8 != Effect::NOT_APPLIED.number();
    let resend = RESEND | NEW_SESSION | NEW_HANDLE | TRANSACTION | when(in_doubt, SECOND_COPY);
    match Advice::from_number(index) {
        Advice::RETRY_NOW | Advice::BACKOFF | Advice::REFRESH | Advice::RECONNECT => resend,
        Advice::REDO => resend | REDO,
        Advice::CONTINUE => ONE_CALL,
        _ => IMPOSSIBLE,
    }
});

/// A mask that removes the needs that do not apply to what is lost.
const BY_LOST: [u8; LOSSES] = table!(LOSSES, |number| {
    let lost = Lost::from_number(number);
    !when(!lost.includes(Lost::SESSION), NEW_SESSION)
        & !when(!lost.includes(Lost::HANDLE), NEW_HANDLE)
        & !when(!matches!(lost, Lost::TRANSACTION), TRANSACTION)
});

/// What each operation lacks. The entry for zero is that of an invalid operation.
const LACKS: [u8; 1 << u8::BITS] = table!(1 << u8::BITS, |bits| {
    let operation = Operation::from_bits(bits as u16);
    let is_repeatable = operation.copy_is_harmless() || operation.is(Operation::READ);
    IMPOSSIBLE
        | when(!operation.is_valid(), RESEND | ONE_CALL)
        | when(operation.is(Operation::SEVERAL_STEPS), RESEND)
        | when(!is_repeatable, SECOND_COPY)
        | when(!operation.retries_conflicts(), REDO)
        | when(!operation.accepts_new_session(), NEW_SESSION)
        | when(!operation.accepts_new_handle(), NEW_HANDLE)
        | when(!operation.is_transaction(), TRANSACTION)
        | when(!operation.is_one_call(), ONE_CALL)
});

#[inline]
const fn when(condition: bool, bits: u8) -> u8 {
    condition as u8 * bits
}

impl Verdict {
    #[inline]
    pub(super) const fn retries_without_branches(self, operation: Operation) -> bool {
        let index = self.advice().number() as usize + self.effect().number() as usize * ADVICES;
        // A transaction that only has to wait for a lock is still open.
        let needs = BY_ADVICE[index]
            & BY_LOST[self.lost().number() as usize]
            & !when(matches!(self.kind(), Kind::BUSY), TRANSACTION);
        let bits = operation.bits() as usize;
        let lacks = LACKS[if bits < LACKS.len() { bits } else { 0 }];
        // `&` rather than `&&`, which would be a branch.
        (needs & lacks == 0) & !self.is_unlisted() & !self.is_ok()
    }
}
