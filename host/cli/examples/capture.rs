//! Writes frames of records of every code to standard output, as many bytes as asked for:
//! `cargo run --release -p derrno-cli --example capture -- 200000000 > capture`.

use std::io::{self, BufWriter, Write};

use derrno::Domain;
use derrno::log::{MAX_FRAME, Record};

fn main() -> io::Result<()> {
    let wanted: usize = std::env::args().nth(1).and_then(|n| n.parse().ok()).unwrap_or(1_000_000);
    let mut out = BufWriter::new(io::stdout().lock());
    let (mut written, mut time) = (0, 0);
    let codes: Vec<_> = Domain::ALL.iter().filter_map(|d| d.table()).flat_map(|t| t.rows()).collect();
    for row in codes.iter().cycle() {
        let mut record = Record::new(row.code(), time, []);
        if time % 8 == 0 {
            record = Record { count: time % 100 + 2, ..Record::new(record.code, time, [time, 7]) };
        }
        let mut bytes = [0; MAX_FRAME];
        let len = record.encode_frame(&mut bytes).len();
        out.write_all(&bytes[..len])?;
        time = time.wrapping_add(1);
        written += len;
        if written >= wanted {
            break;
        }
    }
    out.flush()
}
