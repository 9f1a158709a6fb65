//! The hashes by which repeats are recognized. WIRE.md specifies them.

use super::args::PackedArgs;
use crate::status::Status;

/// A prime near 2^32 divided by the golden ratio, which spreads nearby addresses over all bits.
pub(super) const MULTIPLIER: u32 = 0x9e37_79b1;

/// Converts a native code to a slot's key, or a key back to the native code.
#[inline]
pub(super) fn key_of(place: u32, native: u32, site: u32) -> u32 {
    // The search for a repeated event compares only this word. XOR is its own inverse, so the
    // native code needs no word of its own.
    native ^ place.wrapping_add(site).wrapping_mul(MULTIPLIER)
}

/// Returns the site of a crash's attachments. They must be merged exactly when their crashes are,
/// so it is a hash of what distinguishes crashes.
#[inline]
pub(super) fn piece_site(code: Status, site: u32, args: &PackedArgs) -> u32 {
    key_of(code.place(), code.native() as u32, site) ^ args[1] ^ args[2].rotate_left(u16::BITS)
}
