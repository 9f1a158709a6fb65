//! Runs every operation on each input line (`domain native name`) and prints a checksum. Each
//! operation is a separate function, so that callgrind reports its cost.

use std::hint::black_box;
use std::sync::atomic::{AtomicU32, Ordering::Relaxed};

use derrno::{Domain, Status, Verdict};

/// Defines the single-domain lookups.
macro_rules! one_domain {
    ($($domain:ident),*) => {
        $(#[inline(never)]
        fn $domain(native: i32) -> Verdict {
            derrno::codes::$domain::classify(native)
        })*

        fn classifier_for(domain: Domain) -> Option<fn(i32) -> Verdict> {
            [$((derrno::codes::$domain::DOMAIN, $domain as fn(i32) -> Verdict)),*]
                .into_iter()
                .find_map(|(known, classify)| (known == domain).then_some(black_box(classify)))
        }
    };
}
one_domain!(
    fluss,
    dqlite,
    sqlite,
    raft,
    nats,
    jetstream,
    nats_status,
    zookeeper
);

/// `main` passes this array to `black_box`, so the compiler cannot assume its contents.
static WORDS: [AtomicU32; 256] = [const { AtomicU32::new(0) }; 256];

/// The baseline: an array load with a clamped index, which is the cheapest possible lookup.
#[inline(never)]
fn floor(native: i32) -> u32 {
    WORDS[native.cast_unsigned().min(255) as usize].load(Relaxed)
}

#[inline(never)]
fn classify(domain: Domain, native: i32) -> Verdict {
    derrno::internal::classify(domain, native)
}

#[inline(never)]
fn by_name(domain: Domain, name: &str) -> Option<Status> {
    domain.status_by_name(name)
}

#[inline(never)]
fn name(code: Status) -> Option<&'static str> {
    code.name()
}

#[inline(never)]
fn message(code: Status) -> Option<&'static str> {
    code.message()
}

#[inline(never)]
fn format(code: Status, buffer: &mut [u8]) -> usize {
    code.write(buffer)
}

fn main() {
    black_box(&WORDS);
    let mut sum = 0_u32;
    for line in std::io::stdin().lines() {
        let line = line.expect("the input is text");
        let mut words = line.splitn(3, ' ');
        let mut word = || words.next().expect("a line has three fields");
        let domain = Domain::new(word().parse().expect("a domain"));
        let native = word().parse().expect("a number");
        let code = Status::new(domain, native);
        sum = sum.wrapping_add(floor(native));
        sum = sum.wrapping_add(classify(domain, native).bits());
        sum =
            sum.wrapping_add(classifier_for(domain).map_or(0, |classify| classify(native).bits()));
        sum = sum.wrapping_add(by_name(domain, word()).map_or(0, |code| code.native() as u32));
        let words = [name(code), message(code)].map(Option::unwrap_or_default);
        sum = sum.wrapping_add(words.map(|text| text.len() as u32).iter().sum());
        sum = sum.wrapping_add(format(code, &mut [0; 256]) as u32);
    }
    println!("{sum}");
}
