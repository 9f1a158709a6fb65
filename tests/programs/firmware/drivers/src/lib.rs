//! Instantiates the flash store with each flash driver of an nRF52840.

#![no_std]

use derrno::log::{AsyncStore, Journal, Store};
use embassy_nrf::{nvmc::Nvmc, qspi::Qspi};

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

use_store!(internal, Store<Nvmc<'_>>);
use_store!(qspi, Store<Qspi<'_>>);
use_store!(qspi_async, AsyncStore<Qspi<'_>>, async, await);
