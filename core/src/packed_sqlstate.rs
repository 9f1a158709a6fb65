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
    let packed = bits(a) | bits(b) << 6 | bits(c) << 12 | bits(d) << 18 | bits(e) << 24;
    // An invalid character is -1, which sets the sign bit after any of these shifts.
    if packed < 0 { None } else { Some(packed) }
}

/// Returns the six bits of a character, or -1 if it is invalid, which makes the number negative.
const fn bits(character: u8) -> i32 {
    const BITS: &[i8; 256] = &{
        let (mut bits, mut character) = ([-1; 256], b'0');
        while character <= b'Z' {
            if character.is_ascii_alphanumeric() {
                bits[character as usize] = (character - b'0') as i8;
            }
            character += 1;
        }
        bits
    };
    BITS[character as usize] as i32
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
    // Packing again rejects both invalid characters and bits above the fifth one.
    match pack(&text) {
        Some(packed) if packed == native => Some(text),
        _ => None,
    }
}
