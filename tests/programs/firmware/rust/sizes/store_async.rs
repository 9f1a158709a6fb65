//! A journal that is drained through the async store.
#![no_std]
#![no_main]
include!("flash.rs");

async fn task() -> Option<()> {
    let mut store = derrno::log::AsyncStore::open(Flash, black_box(0..0), &JOURNAL)
        .await
        .ok()?;
    loop {
        store.save().await.ok();
        while let Some(record) = &store.peek().await {
            black_box(&record.to_frame());
            store.confirm(record).await;
        }
    }
}

fn drain() -> Option<()> {
    let mut task = core::pin::pin!(task());
    let mut context = core::task::Context::from_waker(core::task::Waker::noop());
    while black_box(task.as_mut()).poll(&mut context).is_pending() {}
    None
}
