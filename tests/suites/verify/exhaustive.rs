//! Checks that all 2^32 numbers in every domain have a verdict, and that the verdict is marked as
//! unlisted if and only if the number has no row.
//!
//! The expected verdicts are computed independently of the lookup, from the rows and from a copy of
//! each domain's fallback rule. The generic `classify` is then compared with each domain's lookup.

use derrno::{Advice, Domain, Effect, Kind, Verdict};
use derrno_codes::codegen::tables;

const UNKNOWN: Verdict = Verdict::from_kind(Kind::UNKNOWN).into_unlisted();

/// Returns the XOR of two verdicts, which is 0 if they are equal.
#[inline(always)]
fn difference(verdict: Verdict, other: Verdict) -> u64 {
    u64::from(verdict.bits() ^ other.bits())
}

/// Checks a domain's lookup for every number. `fallback` returns the expected verdict for a number
/// without a row.
///
/// The function sums the differences between the lookup and the fallback. No difference is
/// negative, so if the total equals the sum over the rows alone, every other number must have the
/// fallback verdict.
fn check_domain(
    domain: Domain,
    classify: impl Fn(i32) -> Verdict,
    fallback: impl Fn(i32) -> Verdict,
) {
    let rows = domain.table().expect("every system is enabled").rows();
    let mut row_total = 0;
    for row in rows.filter(|row| row.context_number() == 0) {
        let native = row.native();
        assert_eq!(classify(native), row.verdict(), "{domain}:{native}");
        assert!(
            !row.verdict().is_unlisted() && fallback(native).is_unlisted(),
            "{domain}:{native} has a row"
        );
        row_total += difference(row.verdict(), fallback(native));
    }
    // For native codes of large magnitude, the fallback depends only on the low 12 bits, so the
    // test calls it once per 12-bit pattern. The fallback is usually constant, which lets the
    // compiler eliminate the loop for a domain without sparse codes.
    const FAR: i32 = 1 << 20;
    const LOW: i32 = 1 << 12;
    let mut total: u64 = (-FAR..FAR)
        .map(|native| difference(classify(native), fallback(native)))
        .sum();
    let verdict = fallback(FAR);
    if (FAR..FAR + LOW).all(|native| fallback(native) == verdict) {
        total += sum(i32::MIN, -FAR - 1, 1, verdict, &classify);
        total += sum(FAR, i32::MAX, 1, verdict, &classify);
    } else {
        for low in 0..LOW {
            let verdict = fallback(FAR + low);
            total += sum(i32::MIN + low, -FAR - LOW + low, LOW, verdict, &classify);
            total += sum(FAR + low, i32::MAX - LOW + 1 + low, LOW, verdict, &classify);
        }
    }
    assert_eq!(
        total, row_total,
        "{domain}: a number without a row does not have the fallback verdict"
    );
    check_generic_lookup(domain, classify);
}

/// Sums the differences from `verdict` over `first..=last` in increments of `step`. This loop runs
/// 2^32 times per domain, so it avoids overflow checks: 2^31 differences of 32 bits cannot reach
/// 2^64.
#[inline(always)]
fn sum(
    first: i32,
    last: i32,
    step: i32,
    verdict: Verdict,
    classify: impl Fn(i32) -> Verdict,
) -> u64 {
    let (mut native, mut sum) = (first, 0_u64);
    loop {
        sum = sum.wrapping_add(difference(classify(native), verdict));
        if native == last {
            return sum;
        }
        native = native.wrapping_add(step);
    }
}

/// Compares the generic `classify` with a domain's own lookup.
///
/// Checking every number would take minutes and is unnecessary. A number that is not in the
/// combined table gets either the domain's constant fallback or the result of the domain's own
/// lookup. It is therefore enough to check the numbers that any domain has in that table. Numbers
/// near 0 and a sample of the whole range are checked as well.
fn check_generic_lookup(domain: Domain, classify: impl Fn(i32) -> Verdict) {
    let check = |native: i32| {
        assert_eq!(
            derrno::internal::classify(domain, native),
            classify(native),
            "{domain}:{native} through the generic lookup"
        );
    };
    static ALL: std::sync::LazyLock<tables::All> =
        std::sync::LazyLock::new(|| tables::all(derrno_codes::definitions()));
    (-(1 << 17)..1 << 17).for_each(check);
    for &(stored, _) in &ALL.codes {
        [stored.wrapping_sub(1), stored, stored.wrapping_add(1)]
            .into_iter()
            .for_each(check);
    }
    (i32::MIN..=i32::MAX).step_by(1021).for_each(check);
}

/// Returns the fallback verdict for an HTTP status class.
fn status_class(native: i32) -> Verdict {
    if (100..600).contains(&native) {
        derrno::internal::http_fallback(native as u16)
    } else {
        UNKNOWN
    }
}

/// Returns a fallback function that yields the verdict of the primary code, marked as unlisted. For
/// SQLite, the primary code is the low byte, even if the number is negative, as in
/// `sqlite3_errstr()`. For SQLSTATE, the primary code is the class, which is stored in the low 12
/// bits.
fn primary<const CODES: usize>(table: &'static derrno::Table) -> impl Fn(i32) -> Verdict {
    let mut verdicts = [UNKNOWN; CODES];
    for row in table.rows().filter(|row| row.context_number() == 0) {
        if let Some(verdict) = verdicts.get_mut(row.native() as usize) {
            *verdict = row.verdict().into_unlisted();
        }
    }
    move |native| verdicts[native as usize % CODES]
}

/// Returns the fallback for mbedTLS: the verdict of the high-level part, which is the code rounded
/// toward zero to a multiple of 128.
fn high_part(native: i32) -> Verdict {
    static HIGH: std::sync::LazyLock<[Verdict; 256]> = std::sync::LazyLock::new(|| {
        let mut high = [UNKNOWN; 256];
        for row in derrno::codes::mbedtls::TABLE
            .rows()
            .filter(|row| row.context_number() == 0 && row.native() <= -0x1000)
        {
            high[(row.native() / -0x80) as usize] = row.verdict().into_unlisted();
        }
        high
    });
    if (-0x7fff..0).contains(&native) {
        HIGH[(native / -0x80) as usize]
    } else {
        UNKNOWN
    }
}

/// Expands to a domain's fallback for numbers without a row.
macro_rules! fallback {
    (sqlite) => {
        primary::<256>(&derrno::codes::sqlite::TABLE)
    };
    (sqlstate) => {
        primary::<4096>(&derrno::codes::sqlstate::TABLE)
    };
    (mbedtls) => {
        high_part
    };
    (nats_status) => {
        status_class
    };
    (coap) => {
        status_class
    };
    (nats_micro) => {
        |native| {
            let verdict = if native >= 400 {
                status_class(native)
            } else {
                UNKNOWN
            };
            verdict.with_origin(derrno::Origin::APPLICATION)
        }
    };
    (zookeeper) => {
        |native| {
            let kind = if (-99..0).contains(&native) {
                Kind::INTERNAL
            } else {
                Kind::UNKNOWN
            };
            Verdict::from_kind(kind).into_unlisted()
        }
    };
    (http) => {
        |native| {
            let redirect =
                Verdict::from_kind(Kind::STALE_METADATA).with_effect(Effect::MAYBE_APPLIED);
            if native / 100 == 3 {
                redirect.with_advice(Advice::STOP).into_unlisted()
            } else {
                status_class(native)
            }
        }
    };
    (mosquitto) => {
        |native| {
            let is_reason = (0x80..=0xa2).contains(&native);
            if is_reason {
                derrno::codes::mqtt::classify(native).into_unlisted()
            } else {
                UNKNOWN
            }
        }
    };
    ($other:ident) => {
        |_| UNKNOWN
    };
}

/// Expands to a domain's lookup for the numbers in its table.
macro_rules! lookup {
    // `errno::classify` takes the C library's numbers, and treats 0 and -n as failures.
    (errno) => {
        |native| derrno::internal::classify(Domain::ERRNO, native)
    };
    ($other:ident) => {
        derrno::codes::$other::classify
    };
}

macro_rules! every_number {
    ($($(#[$doc:meta])* $number:literal $domain:ident $name:ident $system:literal $space:ident;)*) => {
        $(mod $name {
            use super::*;

            #[test]
            fn every_number_has_a_verdict() {
                check_domain(Domain::$domain, lookup!($name), fallback!($name));
            }
        })*
    };
}

#[path = "../../../core/src/generated/domains.rs"]
#[rustfmt::skip]
mod list;
list::domains! { every_number }

/// Domain 0 is unassigned, and all domains above the last assigned one share the same code path.
#[test]
fn every_number_of_an_unknown_domain_is_unknown() {
    for domain in [0, Domain::LAST.number() + 1] {
        check_generic_lookup(Domain::new(domain), |_| UNKNOWN);
    }
}

#[test]
fn every_domain_number_can_be_classified() {
    for number in 0..=u8::MAX {
        let domain = Domain::new(number);
        let known = Domain::ALL.contains(&domain);
        assert_eq!(domain.table().is_some(), known, "{domain}");
        for native in [i32::MIN, -101, -1, 0, 1, 10_002, i32::MAX] {
            let verdict = derrno::internal::classify(domain, native);
            assert!(known || verdict == UNKNOWN, "{domain}:{native}");
        }
    }
}
