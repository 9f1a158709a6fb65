//! Writes the fuzzer's seed corpus to the given directory: the decoder samples, plus a selection of
//! codes in three forms (text, log line and frame).

use std::path::Path;

use derrno::Domain;
use derrno::log::{MAX_FRAME, Record};

fn main() -> std::io::Result<()> {
    let directory = std::env::args().nth(1).expect("usage: seeds DIRECTORY");
    let write = |target: &str, name: &str, bytes: &[u8]| {
        let directory = Path::new(&directory).join(target);
        std::fs::create_dir_all(&directory)?;
        std::fs::write(directory.join(name), bytes)
    };
    for (system, samples) in derrno_tests::samples::by_system() {
        for (i, sample) in samples.iter().enumerate() {
            write(system, &format!("sample-{i}"), &sample.bytes)?;
        }
    }
    // With a seed for every row, a short run would end before the fuzzer has mutated anything.
    let tables = Domain::ALL.iter().filter_map(|domain| domain.table());
    for row in tables.flat_map(|table| table.rows().step_by(32)) {
        let code = row.status();
        let name = format!(
            "{}-{}-{}",
            code.table_domain(),
            code.native(),
            code.context_number()
        );
        write("text", &name, code.to_string().as_bytes())?;
        // The first three bytes configure the fuzz target.
        write(
            "scan",
            &name,
            format!("   2026-11-26 00:05:35 CET ERROR token=x {code}\n").as_bytes(),
        )?;
        let mut bytes = [0; MAX_FRAME];
        let length = Record::new(code, 0, []).encode_frame(&mut bytes).len();
        write("log", &name, &bytes[..length])?;
    }
    Ok(())
}
