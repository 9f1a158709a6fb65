//! Measures the run time and stack usage of derrno. The host converts the raw timer ticks to
//! instructions.
//!
//! The program sends these 32-bit numbers, in order:
//!
//! 1. [`LOOP`], [`CALLS`], and the ticks for a loop of `LOOP` instructions.
//!
//! 2. The stack usage of `classify`, in bytes.
//!
//! 3. The ticks for `CALLS` calls to `no_lookup`, to `floor`, to each domain's lookup, to `any`,
//!    and to `errno`.
//!
//! 4. [`DECISIONS`], the ticks for that many empty calls, and the stack usage of a retry decision.
//!
//! 5. The number of kinds, and for each kind the ticks for `DECISIONS` retry decisions.

#![no_std]
#![no_main]

use core::hint::black_box;
use core::sync::atomic::{AtomicU32, Ordering::Relaxed};

use derrno::retry::{Budget, Options, Request};
use derrno::{Domain, Kind, Operation, Status, Verdict};
use derrno_firmware::board::{start_clock, ticks};
use derrno_firmware::{done, entry, host};

const LOOP: u32 = 400_000;
const CALLS: i32 = 1000;
const PAINT: u32 = 0x5a5a_5a5a;

/// Executes exactly [`LOOP`] instructions, two per iteration.
fn calibration_loop() {
    // SAFETY: counts a register down and touches nothing else.
    unsafe {
        #[cfg(target_arch = "arm")]
        core::arch::asm!("2:", "subs {n}, #1", "bne 2b", n = inout(reg) LOOP / 2 => _);
        #[cfg(target_arch = "riscv32")]
        core::arch::asm!("2:", "addi {n}, {n}, -1", "bnez {n}, 2b", n = inout(reg) LOOP / 2 => _);
    }
}

fn time(work: impl FnOnce()) -> u32 {
    let start = ticks();
    work();
    ticks().wrapping_sub(start)
}

/// Returns [`CALLS`] codes from a domain, alternating between listed and unlisted ones.
fn codes(domain: Domain) -> impl Iterator<Item = Status> {
    let natives = domain
        .table()
        .into_iter()
        .flat_map(|table| table.rows())
        .map(|row| row.native());
    let both = natives.flat_map(|native| [native, native ^ 1 << 20]);
    both.cycle()
        .take(CALLS as usize)
        .map(move |native| Status::new(domain, native))
}

/// Returns the total number of ticks taken to look up each code once.
fn lookups(codes: impl Iterator<Item = Status>, classify: fn(Domain, i32) -> Verdict) -> u32 {
    let mut all = [Status::new(Domain::SQLITE, 0); CALLS as usize];
    all.iter_mut()
        .zip(codes)
        .for_each(|(slot, code)| *slot = code);
    let classify = black_box(classify);
    time(|| {
        all.iter()
            .for_each(|code| _ = black_box(classify(code.table_domain(), code.native())))
    })
}

/// Returns immediately, to measure the call overhead.
fn no_lookup(_: Domain, _: i32) -> Verdict {
    Verdict::OK
}

/// Defines a separate function for each domain's lookup, so that the test can count its
/// instructions.
macro_rules! domains {
    ($($domain:ident)*) => {
        $(#[inline(never)]
        fn $domain(_: Domain, native: i32) -> Verdict {
            derrno::codes::$domain::classify(native)
        })*
        const DOMAINS: &[(Domain, fn(Domain, i32) -> Verdict)] = &[$((derrno::codes::$domain::DOMAIN, $domain)),*];
    };
}
domains!(zookeeper jetstream nats fluss raft nats_status dqlite sqlite);

/// A table that is opaque to the optimizer, because `main` passes it to `black_box`.
static WORDS: [AtomicU32; 256] = [const { AtomicU32::new(0) }; 256];

/// The baseline for a lookup: an array load with a clamped index.
#[inline(never)]
fn floor(_: Domain, native: i32) -> Verdict {
    Verdict::from_bits(WORDS[native.cast_unsigned().min(255) as usize].load(Relaxed))
}

/// The path that an application takes: the translation of the C library's number, and the verdict.
#[inline(never)]
fn errno(_: Domain, number: i32) -> Verdict {
    derrno::codes::errno::from_errno(number).verdict()
}

#[inline(never)]
fn any(domain: Domain, native: i32) -> Verdict {
    derrno::internal::classify(domain, native)
}

/// Returns the stack usage of a function, in bytes.
#[inline(never)]
fn stack(work: fn(Domain, i32) -> Verdict, native: i32) -> u32 {
    let sp: usize;
    // SAFETY: reads the stack pointer.
    unsafe {
        #[cfg(target_arch = "arm")]
        core::arch::asm!("mov {}, sp", out(reg) sp);
        #[cfg(target_arch = "riscv32")]
        core::arch::asm!("mv {}, sp", out(reg) sp);
    }
    let word = |i: usize| (sp - 4 * i) as *mut u32;
    for i in 1..=256 {
        // SAFETY: the stack below the stack pointer is unused, and interrupts are disabled.
        unsafe { word(i).write_volatile(PAINT) }
    }
    black_box(black_box(work)(Domain::ZOOKEEPER, black_box(native)));
    // SAFETY: these are the words that were written above.
    (1..=256)
        .rev()
        .find(|i| unsafe { word(*i).read_volatile() } != PAINT)
        .unwrap_or(0) as u32
        * 4
}

/// The states are static so that they do not count toward the stack usage of a decision.
static mut REQUEST: Request = INITIAL;
static BUDGET: Budget = Budget::new();
const INITIAL: Request = Request::new(&Options::new(60_000, Operation::UNIQUE), 0);
/// The number of decisions that are timed for each kind.
const DECISIONS: u32 = 100;

/// Runs one attempt of a new request: a poll and a report.
#[inline(never)]
fn decide(_: Domain, native: i32) -> Verdict {
    // SAFETY: this program has one thread, and no interrupt handler accesses the states.
    let (request, budget) = (unsafe { &mut *(&raw mut REQUEST) }, Some(&BUDGET));
    *request = INITIAL;
    black_box(&mut *request);
    request.poll(black_box(4_711));
    let verdict = Verdict::from_bits(native.cast_unsigned());
    if verdict.is_ok() {
        request.report_success(budget);
    } else {
        let failure = derrno_firmware::failure(verdict);
        request.report_failure(&failure, budget, 4_711, native.cast_unsigned());
    }
    Verdict::from_bits(request.outcome() as u32)
}

fn decisions(kind: u8, decide: fn(Domain, i32) -> Verdict) -> u32 {
    let word = Verdict::from_kind(Kind::from_number(kind))
        .bits()
        .cast_signed();
    let decide = black_box(decide);
    time(|| (0..DECISIONS).for_each(|_| _ = black_box(decide(Domain::SQLITE, black_box(word)))))
}

#[entry]
fn main() -> ! {
    start_clock();
    black_box(&WORDS);
    let numbers = [
        LOOP,
        CALLS as u32,
        time(calibration_loop),
        stack(zookeeper, -101),
        lookups(codes(Domain::SQLITE), no_lookup),
        lookups(codes(Domain::SQLITE), floor),
    ];
    let send = |number: u32| host(&number.to_le_bytes());
    numbers.into_iter().for_each(send);
    DOMAINS
        .iter()
        .for_each(|(domain, classify)| send(lookups(codes(*domain), *classify)));
    let all = || DOMAINS.iter().map(|(domain, _)| codes(*domain));
    send(lookups(
        (0..).flat_map(|i| all().filter_map(move |mut codes| codes.nth(i))),
        any,
    ));
    send(lookups(codes(Domain::ERRNO), errno));
    send(DECISIONS);
    send(decisions(0, no_lookup));
    send(stack(
        decide,
        Verdict::from_kind(Kind::TIMEOUT).bits().cast_signed(),
    ));
    send(Kind::COUNT.into());
    (0..Kind::COUNT).for_each(|kind| send(decisions(kind, decide)));
    done()
}
