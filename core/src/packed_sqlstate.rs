//! Packs the five characters of a SQLSTATE into a number, as PostgreSQL does. Each character takes
//! six bits and is stored as its offset from the character `0`. The first character is in the
//! lowest bits.
//!
//! For example, `40001` is 4 + (1 << 24), or 16777220.

/// Returns the packed number for a SQLSTATE, or `None` if `text` is not five digits or upper-case
/// letters.
#[must_use]
pub const fn pack(text: &[u8]) -> Option<i32> {
    let &[a, b, c, d, e] = text else { return None };
    let invalid = !(is_valid(a) & is_valid(b) & is_valid(c) & is_valid(d) & is_valid(e));
    if invalid {
        return None;
    }
    Some(bits(a) | bits(b) << 6 | bits(c) << 12 | bits(d) << 18 | bits(e) << 24)
}

const fn is_valid(character: u8) -> bool {
    character.is_ascii_digit() | character.is_ascii_uppercase()
}

const fn bits(character: u8) -> i32 {
    (character - b'0') as i32
}

/// Returns the SQLSTATE that a number encodes, or `None` if the number is not a valid packed
/// SQLSTATE.
#[must_use]
pub const fn unpack(native: i32) -> Option<[u8; 5]> {
    let (mut text, mut i) = ([0; 5], 0);
    while i < text.len() {
        text[i] = b'0' + (native >> (6 * i) & 0x3f) as u8;
        i += 1;
    }
    match pack(&text) {
        Some(packed) if packed == native => Some(text),
        _ => None,
    }
}
