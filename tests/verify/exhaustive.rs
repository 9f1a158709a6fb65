//! All 2^32 numbers of every domain: total, and unlisted exactly where there is no row.
//!
//! The expected answer comes by another path than the lookup: the rows, and for all other numbers
//! the rule of the domain, written out here. The lookup of any domain is compared with these.

use derrno::{Advice, Domain, Effect, Kind, Verdict};
use derrno_codegen::tables;

const UNKNOWN: Verdict = Verdict::of(Kind::UNKNOWN).unlisted();

/// The bits in which two verdicts differ, as a number: 0 when they are the same.
#[inline(always)]
fn apart(one: Verdict, other: Verdict) -> u64 {
    u64::from(one.bits() ^ other.bits())
}

/// Walks all numbers by the lookup of the domain. `fallback` gives the verdict of a number without a row, which is
/// unlisted; those of rows are not. How far the answers are apart from the fallback is added up. When each row has its
/// verdict, and the sum is that of the rows alone, all other numbers answer with the fallback: none can take from the sum.
fn walk(domain: Domain, classify: impl Fn(i32) -> Verdict, fallback: impl Fn(i32) -> Verdict) {
    let rows = domain.table().expect("all features are on").rows();
    let mut of_rows = 0;
    for row in rows.filter(|row| row.context() == 0) {
        let native = row.native();
        assert_eq!(classify(native), row.verdict(), "{domain}:{native}");
        assert!(
            !row.verdict().is_unlisted() && fallback(native).is_unlisted(),
            "{domain}:{native} has a row"
        );
        of_rows += apart(row.verdict(), fallback(native));
    }
    // Far from 0 a fallback asks for the low twelve bits at most, so it is asked once for all numbers that share them. Mostly
    // it asks for none: then the compiler sees that a lookup without scattered codes says one thing there, and need not walk.
    const FAR: i32 = 1 << 20;
    const LOW: i32 = 1 << 12;
    let mut of_all: u64 = (-FAR..FAR).map(|native| apart(classify(native), fallback(native))).sum();
    let one = fallback(FAR);
    if (FAR..FAR + LOW).all(|native| fallback(native) == one) {
        of_all += sum(i32::MIN, -FAR - 1, 1, one, &classify);
        of_all += sum(FAR, i32::MAX, 1, one, &classify);
    } else {
        for low in 0..LOW {
            let one = fallback(FAR + low);
            of_all += sum(i32::MIN + low, -FAR - LOW + low, LOW, one, &classify);
            of_all += sum(FAR + low, i32::MAX - LOW + 1 + low, LOW, one, &classify);
        }
    }
    assert_eq!(of_all, of_rows, "{domain}: a number without a row does not answer with the fallback");
    by_any(domain, classify);
}

/// How far the verdicts of the numbers from `first` to `last`, by `step`, are apart from this one, added up. This runs 2^32
/// times a domain, so nothing branches here, and no overflow is looked for: half of the numbers cannot reach 2^64.
#[inline(always)]
fn sum(first: i32, last: i32, step: i32, verdict: Verdict, classify: impl Fn(i32) -> Verdict) -> u64 {
    let (mut native, mut sum) = (first, 0_u64);
    loop {
        sum = sum.wrapping_add(apart(classify(native), verdict));
        if native == last {
            return sum;
        }
        native = native.wrapping_add(step);
    }
}

/// The lookup of any domain against that of the domain, which is walked above. A walk over all numbers would take
/// minutes, and fewer are enough: a number that no slot of the table holds gets the one verdict of the domain, or what the
/// domain's own lookup says; and a number that some slot holds, of whatever domain, is asked for in this one. Numbers
/// near 0 and from everywhere are asked for besides, without a look at the table.
fn by_any(domain: Domain, classify: impl Fn(i32) -> Verdict) {
    let check = |native: i32| {
        assert_eq!(derrno::classify(domain, native), classify(native), "{domain}:{native} of any domain");
    };
    static ALL: std::sync::LazyLock<tables::All> =
        std::sync::LazyLock::new(|| tables::all(derrno_codes::definitions()));
    (-(1 << 17)..1 << 17).for_each(check);
    for &(held, _) in &ALL.codes {
        [held.wrapping_sub(1), held, held.wrapping_add(1)].into_iter().for_each(check);
    }
    (i32::MIN..=i32::MAX).step_by(1021).for_each(check);
}

/// What the hundred of a status says, written out again.
fn hundred(native: i32) -> Verdict {
    if (100..600).contains(&native) { derrno::status::class_of(native as u16) } else { UNKNOWN }
}

/// The verdict of the primary code, marked as a guess: of SQLite the low byte, of a negative number too, as sqlite3_errstr()
/// reads it; of SQLSTATE the class, the first two characters, which are the low twelve bits.
fn primary<const CODES: usize>(table: &'static derrno::Table) -> impl Fn(i32) -> Verdict {
    let mut verdicts = [UNKNOWN; CODES];
    for row in table.rows().filter(|row| row.context() == 0) {
        if let Some(verdict) = verdicts.get_mut(row.native() as usize) {
            *verdict = row.verdict().unlisted();
        }
    }
    move |native| verdicts[native as usize % CODES]
}

/// The high part, the next lower hundred and twenty-eight towards zero, where the number has one.
fn high_part(native: i32) -> Verdict {
    static HIGH: std::sync::LazyLock<[Verdict; 256]> = std::sync::LazyLock::new(|| {
        let mut high = [UNKNOWN; 256];
        for row in derrno::mbedtls::TABLE.rows().filter(|row| row.context() == 0 && row.native() <= -0x1000) {
            high[(row.native() / -0x80) as usize] = row.verdict().unlisted();
        }
        high
    });
    if (-0x7fff..0).contains(&native) { HIGH[(native / -0x80) as usize] } else { UNKNOWN }
}

/// What a number without a row answers: the rules of the domains that have one.
macro_rules! fallback {
    (sqlite) => {
        primary::<256>(&derrno::sqlite::TABLE)
    };
    (sqlstate) => {
        primary::<4096>(&derrno::sqlstate::TABLE)
    };
    (mbedtls) => {
        high_part
    };
    (nats_status) => {
        hundred
    };
    (coap) => {
        hundred
    };
    (nats_micro) => {
        |native| {
            let verdict = if native >= 400 { hundred(native) } else { UNKNOWN };
            verdict.with_origin(derrno::Origin::APPLICATION)
        }
    };
    (zookeeper) => {
        |native| {
            let kind = if (-99..0).contains(&native) { Kind::INTERNAL } else { Kind::UNKNOWN };
            Verdict::of(kind).unlisted()
        }
    };
    (http) => {
        |native| {
            let redirect = Verdict::of(Kind::STALE_METADATA).with_effect(Effect::MAYBE_APPLIED);
            if native / 100 == 3 { redirect.with_advice(Advice::STOP).unlisted() } else { hundred(native) }
        }
    };
    (http2) => {
        |_| {
            let verdict = Verdict::of(Kind::INTERNAL).with_origin(derrno::Origin::TRANSPORT);
            verdict.with_lost(derrno::Lost::LINK).unlisted()
        }
    };
    (http3) => {
        |_| {
            let verdict = Verdict::of(Kind::CONNECTION_LOST).with_lost(derrno::Lost::LINK);
            verdict.with_severity(derrno::Severity::INFO).with_origin(derrno::Origin::TRANSPORT).unlisted()
        }
    };
    (quic) => {
        |_| UNKNOWN.with_origin(derrno::Origin::TRANSPORT).with_lost(derrno::Lost::LINK)
    };
    (mosquitto) => {
        |native| {
            let is_reason = (0x80..=0xa2).contains(&native);
            if is_reason { derrno::mqtt::classify(native).unlisted() } else { UNKNOWN }
        }
    };
    ($other:ident) => {
        |_| UNKNOWN
    };
}

macro_rules! every_number {
    ($($(#[$doc:meta])* $number:literal $domain:ident $name:ident $system:literal $space:ident;)*) => {
        $(mod $name {
            use super::*;

            #[test]
            fn every_number_answers() {
                walk(Domain::$domain, derrno::$name::classify, fallback!($name));
            }
        })*
    };
}

#[path = "../../core/src/generated/domains.rs"]
#[rustfmt::skip]
mod list;
list::domains! { every_number }

/// Number 0 is no domain's, and all above the last share what derrno says of them.
#[test]
fn every_number_of_an_unknown_domain_answers() {
    for domain in [0, Domain::LAST.number() + 1] {
        by_any(Domain::new(domain), |_| UNKNOWN);
    }
}

#[test]
fn every_domain_number_answers() {
    for number in 0..=u16::MAX {
        let domain = Domain::new(number);
        let known = Domain::ALL.contains(&domain);
        assert_eq!(domain.table().is_some(), known, "{domain}");
        for native in [i32::MIN, -101, -1, 0, 1, 10_002, i32::MAX] {
            let verdict = derrno::classify(domain, native);
            assert!(known || verdict == UNKNOWN, "{domain}:{native}");
        }
    }
}
