//! The library functions that `derrno/log.h` declares and calls while holding the lock.
//! `ffi/vendor/log.c` implements the same functions in C.
//!
//! # Safety
//! Only the header calls these functions. It passes a journal of `41 + 13 * slots` words, holds the
//! journal's lock, and passes valid pointers to the structures below.

use core::mem::MaybeUninit;
use core::slice;

use derrno::log::{Args, Header, MAX_ARGS, MAX_FRAME, RawJournal, Record};
use derrno::{Domain, Severity, Status};

/// `struct derrno_code`, duplicated here so that the fuzz target can compile this file on its own.
#[derive(Clone, Copy)]
#[repr(C)]
struct PlainCode {
    domain: u16,
    context: u8,
    facts: u8,
    native: i32,
}

impl PlainCode {
    fn status(self) -> Status {
        let details = u16::from_le_bytes([self.context, self.facts]);
        Status::from_parts(Domain::new(self.domain), details, self.native)
    }
}

/// `struct derrno_event_`.
#[repr(C)]
struct Event {
    code: PlainCode,
    severity: u32,
    site: u32,
    time: u32,
    /// The argument count, followed by the arguments.
    args: *const u32,
}

/// `struct derrno_record_`.
#[repr(C)]
struct PlainRecord {
    code: PlainCode,
    time: u32,
    site: u32,
    sequence: u32,
    boot: u32,
    count: u32,
    last_time: u32,
    last_boot: u32,
    dropped: u32,
    args_len: u32,
    args: [u32; MAX_ARGS],
    current_boot: u32,
}

/// `struct derrno_frame`.
#[repr(C)]
struct Frame {
    size: usize,
    sequence: u32,
    bookmark: [u8; 6],
    bytes: [u8; MAX_FRAME],
}

/// Interprets the memory at `words` as a journal with `slots` slots.
///
/// # Safety
/// See the module documentation.
unsafe fn open<'a>(words: *mut u32, slots: usize) -> RawJournal<'a> {
    let header = words.cast::<Header>();
    // SAFETY: the caller provides exactly enough words for a header and `slots` slots. Both types
    // consist of `AtomicU32`s, so they are word-aligned, any contents are valid, and they may be
    // changed through shared references.
    unsafe { RawJournal::new(&*header, slice::from_raw_parts(header.add(1).cast(), slots)) }
}

#[unsafe(no_mangle)]
unsafe extern "C" fn derrno_journal_recover_(words: *mut u32, slots: usize) {
    // SAFETY: the caller upholds the module's safety contract.
    unsafe { open(words, slots) }.recover();
}

#[unsafe(no_mangle)]
unsafe extern "C" fn derrno_journal_log_(words: *mut u32, slots: usize, event: &Event) {
    // SAFETY: the caller upholds the module's safety contract; `args` points to a length followed
    // by that many words.
    let (journal, args) = unsafe {
        (
            open(words, slots),
            slice::from_raw_parts(event.args.add(1), *event.args as usize),
        )
    };
    journal.log(
        event.code.status(),
        Severity::from_number(event.severity as u8),
        event.site,
        event.time,
        args,
    );
}

#[unsafe(no_mangle)]
unsafe extern "C" fn derrno_journal_peek_(
    words: *mut u32,
    slots: usize,
    min_severity: u32,
    out: &mut MaybeUninit<PlainRecord>,
) -> bool {
    // SAFETY: the caller upholds the module's safety contract.
    let journal = unsafe { open(words, slots) };
    let Some(record) = journal.peek(Severity::from_number(min_severity as u8)) else {
        return false;
    };
    let [context, facts] = record.status.details().to_le_bytes();
    out.write(PlainRecord {
        code: PlainCode {
            domain: record.status.domain().number(),
            context,
            facts,
            native: record.status.native(),
        },
        time: record.time,
        site: record.site,
        sequence: record.sequence,
        boot: record.boot.into(),
        count: record.count,
        last_time: record.last_time,
        last_boot: record.last_boot.into(),
        dropped: record.dropped,
        args_len: record.args.len() as u32,
        args: core::array::from_fn(|i| record.args.get(i).copied().unwrap_or(0)),
        current_boot: journal.boot().into(),
    });
    true
}

#[unsafe(no_mangle)]
unsafe extern "C" fn derrno_journal_confirm_(words: *mut u32, slots: usize, sequence: u32) {
    // SAFETY: the caller upholds the module's safety contract.
    unsafe { open(words, slots) }.confirm(sequence);
}

#[unsafe(no_mangle)]
unsafe extern "C" fn derrno_journal_continue_(words: *mut u32, slots: usize, bookmark: &[u8; 6]) {
    let [low, high, sequence @ ..] = *bookmark;
    // SAFETY: the caller upholds the module's safety contract.
    unsafe { open(words, slots) }.continue_from(
        u16::from_le_bytes([low, high]),
        u32::from_le_bytes(sequence),
    );
}

#[unsafe(no_mangle)]
extern "C" fn derrno_log_encode_(out: &mut MaybeUninit<Frame>, plain: &PlainRecord) {
    let args = plain
        .args
        .get(..plain.args_len as usize)
        .unwrap_or(&plain.args);
    let record = Record {
        status: plain.code.status(),
        args: Args::from_slice(args).unwrap_or_default(),
        site: plain.site,
        time: plain.time,
        boot: plain.boot as u16,
        count: plain.count,
        last_time: plain.last_time,
        last_boot: plain.last_boot as u16,
        sequence: plain.sequence,
        dropped: plain.dropped,
    };
    let ([low, high, ..], [a, b, c, d]) = (
        plain.current_boot.to_le_bytes(),
        record.next_sequence().to_le_bytes(),
    );
    let frame = out.write(Frame {
        size: 0,
        sequence: record.sequence,
        bookmark: [low, high, a, b, c, d],
        bytes: [0; MAX_FRAME],
    });
    frame.size = record.encode_frame(&mut frame.bytes).len();
}
