//! Tests finding text frames in console output.

use derrno::log::{MAX_TEXT, Record};

use super::{Style, decode, event, frame, in_chunks};

pub(super) fn text(record: &Record) -> String {
    record.encode_text(&mut [0; MAX_TEXT]).to_owned()
}

#[test]
fn frames_are_found_in_a_pasted_log() {
    let [a, b, c, d] = [0, 1, 2, 4].map(|sequence| text(&event(1, sequence)));
    let lines = format!("It fails:\r\n> \x1b[31mE (7) app: {a}\x1b[0m\r\n{b}{c}\r\n");
    let bytes = [lines.as_bytes(), &frame(&event(1, 3)), d.as_bytes()].concat();
    for size in [1, 7, usize::MAX] {
        let decoded = in_chunks(Style::Plain, &bytes, size);
        assert!(
            decoded
                .output()
                .starts_with("It fails:\n> E (7) app: \n-- boot 1\n")
        );
        assert_eq!(decoded.output().lines().count(), 8, "{}", decoded.output());
        assert_eq!(decoded.decoder.totals.records, 5);
        assert!(!decoded.has_losses(), "{:?}", decoded.summary());
    }
}

#[test]
fn frames_are_found_in_noise_and_anywhere_in_a_long_line() {
    for filler in [b'x', b'[', 0xfe] {
        let padded = |n| {
            [
                vec![filler; n as usize % 7],
                text(&event(1, n)).into_bytes(),
            ]
            .concat()
        };
        let bytes: Vec<_> = (0..600).flat_map(padded).collect();
        for size in [61, usize::MAX] {
            let decoded = in_chunks(Style::Plain, &bytes, size);
            assert_eq!(decoded.decoder.totals.records, 600);
        }
    }
}

#[test]
fn a_frame_that_was_wrapped_onto_two_lines_is_reported() {
    let mut line = text(&event(1, 0));
    line.insert(12, '\n');
    assert_eq!(decode(line.as_bytes()).counts.corrupt_frames, 1);
}
