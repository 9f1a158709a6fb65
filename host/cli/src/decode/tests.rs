//! Captures that are cut or damaged anywhere, without a process for each.

use derrno::Domain;
use derrno::log::{MAX_FRAME, Record};

use super::Decoder;
use crate::record::Printer;

/// One record for the first of each so many rows of the tables, and the capture of them.
fn every(step: usize) -> (Vec<Record>, Vec<u8>) {
    let rows = Domain::ALL.iter().flat_map(|domain| domain.table().expect("all features are on").rows());
    let records = (0..).zip(rows.step_by(step)).map(|(time, row)| Record::new(row.code(), time, []));
    let records: Vec<_> = records.collect();
    let mut bytes = [0; MAX_FRAME];
    let frames = records.iter().map(|record| {
        let len = record.encode_frame(&mut bytes).len();
        bytes[..len].to_vec()
    });
    let capture = frames.collect::<Vec<_>>().concat();
    (records, capture)
}

/// The lines, and how many bytes were lost. Every byte is accounted for.
fn decoded(json: bool, bytes: &[u8]) -> (Vec<String>, u64) {
    let (mut decoder, mut printer) = (Decoder::default(), Printer::new(json, None, false));
    for read in [bytes, &[]] {
        decoder.read(read, &mut printer).expect("nothing is written");
    }
    let (tally, (summary, has_lost)) = (&decoder.tally, decoder.tally.summary());
    assert_eq!(tally.position(), bytes.len() as u64, "{summary}: {bytes:02x?}");
    let lines: Vec<_> = String::from_utf8(printer.lines).expect("text").lines().map(str::to_owned).collect();
    assert!(tally.text > 0 || tally.records == lines.len() as u64, "{summary}: {lines:?}");
    let lost = tally.lost.iter().map(|(_, bytes)| bytes).sum();
    assert_eq!(has_lost, lost != 0, "{summary}");
    (lines, lost)
}

#[test]
fn a_cut_or_joined_capture_loses_only_the_frame_that_was_cut() {
    let (records, capture) = every(150);
    // Every other 0x00 ends a frame.
    let zeros = capture.iter().enumerate().filter(|(_, byte)| **byte == 0).map(|(i, _)| i + 1);
    let ends: Vec<_> = zeros.skip(1).step_by(2).collect();
    for cut in 1..capture.len() {
        let whole = ends.iter().filter(|end| **end <= cut).count();
        let at_end = cut == 1 || ends.contains(&cut) || ends.contains(&(cut - 1)); // before or after a 0x00 that begins
        let (lines, lost) = decoded(false, &capture[..cut]);
        assert_eq!((lines.len(), lost == 0), (whole, at_end), "the first {cut} bytes");
        // The rest alone, and another capture after the stump.
        let (lines, lost) = decoded(false, &capture[cut..]);
        assert_eq!(lines.len(), records.len() - whole - usize::from(!at_end), "from byte {cut}");
        // A rest that begins with the 0x00 of the cut frame holds nothing of it.
        assert_eq!(lost == 0, at_end || capture[cut] == 0, "from byte {cut}");
        let joined = [&capture[..cut], &capture].concat();
        let (lines, _) = decoded(false, &joined);
        // The 0x00 that begins the next frame also ends one that lacks its last byte.
        let mended = usize::from(!at_end && capture[cut] == 0);
        assert_eq!(lines.len(), whole + mended + records.len(), "{cut} bytes and all again");
    }
}

/// xorshift: the same captures every time.
struct Random(u64);

impl Random {
    fn below(&mut self, n: usize) -> usize {
        self.0 ^= self.0 << 13;
        self.0 ^= self.0 >> 7;
        self.0 ^= self.0 << 17;
        (self.0 % n as u64) as usize
    }
}

#[test]
fn damaged_and_random_bytes_are_accounted_for() {
    let (records, capture) = every(1);
    let mut random = Random(0x9e37_79b9_7f4a_7c15);
    for round in 0..150 {
        let start = random.below(capture.len() - 600);
        let mut bytes = match round % 3 {
            0 => (0..random.below(3000)).map(|_| random.below(256) as u8).collect(),
            _ => capture[start..start + 600].to_vec(),
        };
        for _ in 0..random.below(8) {
            match (random.below(3), random.below(bytes.len().max(1))) {
                (_, at) if at >= bytes.len() => bytes.push(0),
                (0, at) => bytes[at] ^= 1 << random.below(8),
                (1, at) => drop(bytes.remove(at)),
                (_, at) => bytes.insert(at, random.below(256) as u8),
            }
        }
        decoded(round % 2 == 0, &bytes);
    }
    // One damaged bit costs one frame, or two when it hits what ends them.
    let mut bytes = capture.clone();
    bytes[capture.len() / 2] ^= 1;
    let (lines, lost) = decoded(false, &bytes);
    assert!(lost != 0 && (records.len() - 2..records.len()).contains(&lines.len()), "{}", lines.len());
}
