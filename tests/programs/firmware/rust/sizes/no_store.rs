//! A journal that is drained directly. The sizes of the stores are relative to this program.
#![no_std]
#![no_main]
include!("flash.rs");

fn drain() -> Option<()> {
    loop {
        let record = JOURNAL.peek()?;
        black_box(&record.to_frame());
        JOURNAL.confirm(&record);
    }
}
