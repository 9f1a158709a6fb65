//! A journal that is drained through the blocking store.
#![no_std]
#![no_main]
include!("flash.rs");

fn drain() -> Option<()> {
    let mut store = derrno::log::Store::open(Flash, black_box(0..0), &JOURNAL).ok()?;
    loop {
        store.save().ok();
        while let Some(record) = &store.peek() {
            black_box(&record.to_frame());
            store.confirm(record);
        }
    }
}
