//! Invariants of `derrno scan` for any input. The fuzz target and a property test of the CLI share
//! this file.

use std::io::Read;
use std::sync::LazyLock;

use derrno_text::Scanner;
use derrno_text::report::{Log, Options, decode, printable};
use serde_json::Value;

const MAX_DECODED_LEN: u64 = 8 << 20;

static SCANNER: LazyLock<Scanner> = LazyLock::new(Scanner::new);

/// Checks that scanning never panics, that every byte is counted once, and that a report contains
/// only printable text.
///
/// The first three bytes select the read size and the padding, which creates a very long line.
pub(crate) fn scan(bytes: &[u8]) {
    let [mode, shift, piece, bytes @ ..] = bytes else {
        return;
    };
    // The padding moves the input across the end of the first or second 1 MiB buffer.
    let (filler, buffers) = match mode % 64 {
        0 => (b'x', 1),
        1 => (0, 1),
        2 => (b' ', 2),
        _ => (0, 0),
    };
    let padding = (buffers * (1_usize << 20)).saturating_sub(usize::from(*shift));
    let input = [&vec![filler; padding], bytes].concat();

    // Scan the input as a file, which may be compressed. The limit guards against a decompression
    // bomb.
    let mut file = Log::new(&SCANNER, Options::default());
    if let Ok(text) = decode(&input[..]) {
        let mut text = text.take(MAX_DECODED_LEN);
        file.begin("fuzz");
        while let Ok(1..) = file.read(&mut text) {}
        file.end();
    }

    // Scan the input in pieces, as it arrives from a pipe.
    let mut piped = Log::new(&SCANNER, Options::default());
    piped.begin("fuzz");
    piped.push(&input[..padding]);
    for piece in bytes.chunks(usize::from(*piece) + 1) {
        piped.push(piece);
    }
    piped.end();
    assert_eq!(piped.bytes(), input.len() as u64);

    file.add(piped);
    assert_printable(&serde_json::from_str(&file.json()).expect("valid JSON"));
}

fn assert_printable(value: &Value) {
    match value {
        Value::String(text) => assert_eq!(*text, printable(text)),
        Value::Array(values) => values.iter().for_each(assert_printable),
        Value::Object(members) => members.values().for_each(assert_printable),
        _ => {}
    }
}
