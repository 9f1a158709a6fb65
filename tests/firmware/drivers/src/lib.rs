//! Instantiates the flash store with each flash driver of an STM32F401 and an nRF52840.

#![no_std]

use derrno::log::{AsyncStore, Journal, Store};
use embassy_nrf::{nvmc::Nvmc, qspi::Qspi};
use embassy_stm32::flash::{Async, Bank1Region1, Blocking, Flash};

macro_rules! use_store {
    ($name:ident, $Store:ident<$Flash:ty> $(, $async:ident, $await:ident)?) => {
        pub $($async)? fn $name(flash: $Flash, size: u32, journal: &Journal<'_>) -> Option<()> {
            let mut store = $Store::open(flash, 0..size, journal)$(.$await)?.ok()?;
            store.save()$(.$await)?.ok()?;
            let record = store.peek()$(.$await)?.ok()??;
            store.confirm(&record)$(.$await)?.ok()
        }
    };
}

use_store!(stm32, Store<Flash<'_, Blocking>>);
use_store!(stm32_region, Store<Bank1Region1<'_, Blocking>>);
use_store!(stm32_async, AsyncStore<Flash<'_, Async>>, async, await);
use_store!(
    stm32_region_async,
    AsyncStore<Bank1Region1<'_, Async>>,
    async,
    await
);
use_store!(nrf, Store<Nvmc<'_>>);
use_store!(nrf_qspi, Store<Qspi<'_>>);
use_store!(nrf_qspi_async, AsyncStore<Qspi<'_>>, async, await);
