//! Prints the literals of the `derrno scan` prefilter, one per line, so that benchmarks can pass
//! them to ripgrep.
use std::io::Write;

fn main() -> std::io::Result<()> {
    let mut out = std::io::stdout().lock();
    derrno_text::Recognizer::shared()
        .literals()
        .try_for_each(|literal| writeln!(out, "{literal}"))
}
