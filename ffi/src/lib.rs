//! The C ABI of derrno.
//!
//! cbindgen generates `include/derrno.h` from the top-level modules, and the declarations in
//! `include/derrno/<system>.h` from [`systems`]. The doc comments become the headers' comments, so
//! they are written for C programmers. The last paragraph for an `unsafe` function is its safety
//! contract.

#![no_std]
#![allow(non_camel_case_types)] // the types use their C names
#![allow(clippy::missing_safety_doc)] // a Markdown heading would be copied into the C headers

/// Returns the symbol of a function that only derrno's own headers call. `DERRNO_INTERNAL_()` in
/// ffi/templates/constants.h must agree.
macro_rules! internal {
    ($name:literal) => {
        concat!($name, "_internal1")
    };
}

pub mod catalog;
pub mod code;
pub mod generic;
#[cfg(feature = "log")]
mod log;
pub mod names;
#[allow(dead_code)] // some helpers are unused unless certain systems are enabled
mod pointer;
pub mod retry;
pub mod systems;
pub mod verdict;
pub mod wire;

// With `std`, a panic that reaches an `extern "C"` function aborts the process instead of unwinding
// into C.
#[cfg(feature = "std")]
extern crate std;

#[cfg(not(any(feature = "std", panic = "abort")))]
compile_error!(
    "without the `std` feature, libderrno requires `panic = \"abort\"`: use `--profile clib`"
);

/// This handler is never called, because no code path in the core crate panics.
#[cfg(all(feature = "panic-handler", not(feature = "std")))]
#[panic_handler]
fn never(_: &::core::panic::PanicInfo) -> ! {
    loop {
        ::core::hint::spin_loop();
    }
}
