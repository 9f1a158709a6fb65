//! The C ABI of derrno. The header `include/derrno.h` is generated from this crate; the rules that
//! hold for every function stand at its top.
//!
//! The only crate of the workspace with `unsafe`: C pointers are turned into slices and strings
//! here, and nowhere else.

#![no_std]
#![allow(non_camel_case_types)] // types are named as C sees them

pub mod code;
pub mod coded;
#[cfg(feature = "log")]
pub mod log;
pub mod names;
pub mod own;
#[cfg(feature = "errno")]
pub mod platform;
mod pointer;
pub mod retry;
pub mod verdict;
#[cfg(any(
    feature = "fluss",
    feature = "dqlite",
    feature = "nats",
    feature = "zookeeper",
    feature = "fauna"
))]
pub mod wire;

// With `std`, a panic that reaches an `extern "C"` function aborts the process instead of unwinding into C.
#[cfg(feature = "std")]
extern crate std;

#[cfg(not(any(feature = "std", panic = "abort")))]
compile_error!("without the `std` feature, libderrno requires `panic = \"abort\"`: use `--profile clib`");

/// Never called: the core has no code path that panics.
#[cfg(all(feature = "panic-handler", not(feature = "std")))]
#[panic_handler]
fn never(_: &::core::panic::PanicInfo) -> ! {
    loop {
        ::core::hint::spin_loop();
    }
}
