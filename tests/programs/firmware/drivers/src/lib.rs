//! Instantiates the flash store with each flash driver of an STM32F401 and an nRF52840.

#![no_std]

macro_rules! use_store {
    ($name:ident, $Store:ident<$Flash:ty> $(, $async:ident, $await:ident)?) => {
        pub $($async)? fn $name(flash: $Flash, size: u32, journal: &Journal<'_>) -> Option<()> {
            let mut store = $Store::open(flash, 0..size, journal)$(.$await)?.ok()?;
            store.save()$(.$await)?.ok()?;
            let record = store.peek()$(.$await)??;
            store.confirm(&record)$(.$await)?;
            Some(())
        }
    };
}

#[cfg(feature = "embassy-stm32")]
pub mod stm32 {
    use derrno::log::{AsyncStore, Journal, Store};
    use embassy_stm32::flash::{Async, Bank1Region1, Blocking, Flash};

    use_store!(whole, Store<Flash<'_, Blocking>>);
    use_store!(region, Store<Bank1Region1<'_, Blocking>>);
    use_store!(whole_async, AsyncStore<Flash<'_, Async>>, async, await);
    use_store!(
        region_async,
        AsyncStore<Bank1Region1<'_, Async>>,
        async,
        await
    );
}

#[cfg(feature = "embassy-nrf")]
pub mod nrf {
    use derrno::log::{AsyncStore, Journal, Store};
    use embassy_nrf::{nvmc::Nvmc, qspi::Qspi};

    use_store!(internal, Store<Nvmc<'_>>);
    use_store!(qspi, Store<Qspi<'_>>);
    use_store!(qspi_async, AsyncStore<Qspi<'_>>, async, await);
}
