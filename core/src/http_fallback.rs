//! The fallback verdict for an unlisted code that is accompanied by an HTTP-like status.

use crate::kind::Kind;
use crate::verdict::Verdict;
use crate::vocabulary::{Advice, Effect};

/// Returns the verdict for an unlisted code that was accompanied by this HTTP-like status.
///
/// 4xx statuses map to `invalid_argument`, 5xx to `internal`, and any
/// other number to `unknown`. The exceptions are 401 (`unauthenticated`), 403
/// (`permission_denied`), 404 (`not_found`), 408, 440, 499 and 504 (`timeout`), 409 (`conflict`),
/// 412 (`failed_precondition`), 413 (`too_large`), 429 (`throttled`), 501 (`unsupported`), and 502
/// and 503 (`unavailable`).
///
/// The verdict is marked unlisted, and its effect is never "not applied".
#[must_use]
pub const fn http_fallback(status: u16) -> Verdict {
    match status {
        401 => const { guess(Kind::UNAUTHENTICATED) },
        403 => const { guess(Kind::PERMISSION_DENIED) },
        404 => const { guess(Kind::NOT_FOUND) },
        408 | 440 | 499 | 504 => const { guess(Kind::TIMEOUT) },
        409 => const { guess(Kind::CONFLICT) },
        412 => const { guess(Kind::FAILED_PRECONDITION) },
        413 => const { guess(Kind::TOO_LARGE) },
        429 => const { guess(Kind::THROTTLED) },
        400..=499 => const { guess(Kind::INVALID_ARGUMENT) },
        501 => const { guess(Kind::UNSUPPORTED) },
        502 | 503 => const { guess(Kind::UNAVAILABLE) },
        500..=599 => const { guess(Kind::INTERNAL) },
        _ => const { guess(Kind::UNKNOWN) },
    }
}

/// Returns a cautious verdict for a kind that was inferred from the status alone. The advice is
/// always to stop, because recommending a retry or a fix could be wrong.
const fn guess(kind: Kind) -> Verdict {
    Verdict::from_kind(kind)
        .with_effect(Effect::MAYBE_APPLIED)
        .with_advice(Advice::STOP)
        .into_unlisted()
}
