//! The logger's macros. The `unsafe` attributes in their expansions do not trigger
//! `#![forbid(unsafe_code)]` in the caller.

/// Declares the program's [`Journal`](crate::log::Journal), which [`log!`](crate::log!) writes to.
///
/// ```standalone_crate
/// # fn now_ms() -> u32 { 0 }
/// derrno::journal!(JOURNAL, slots = 16, clock = now_ms);
/// ```
///
/// - `slots` is the number of records to keep, from 1 to 255. The journal uses `428 + 60 * slots`
///   bytes of RAM.
/// - `clock` is a `fn() -> u32` that returns the number of milliseconds since boot. It is called on
///   every log call, including those in interrupt handlers.
/// - An optional `section = ".name"` names a linker section that the startup code does not
///   initialize. The default on bare-metal targets is `.uninit.derrno`, which `cortex-m-rt` and
///   `riscv-rt` provide. That section moves when the size of the program's variables changes. To
///   keep records across a firmware update, use a section at a fixed address.
///
/// The program must provide a `critical-section` implementation, and must use this macro exactly
/// once. Otherwise linking fails with an undefined or duplicate symbol error for
/// `derrno_journal_is_not_declared`. In a debugger, the journal's memory is available under the
/// symbol `DERRNO_JOURNAL`.
#[macro_export]
macro_rules! journal {
    ($visibility:vis $name:ident, slots = $slots:expr, clock = $clock:expr $(,)?) => {
        $crate::journal!(@declare $visibility $name, $slots, $clock, cfg_attr(target_os = "none", unsafe(link_section = ".uninit.derrno")));
    };
    ($visibility:vis $name:ident, slots = $slots:expr, clock = $clock:expr, section = $section:literal $(,)?) => {
        $crate::journal!(@declare $visibility $name, $slots, $clock, unsafe(link_section = $section));
    };
    (@declare $visibility:vis $name:ident, $slots:expr, $clock:expr, $($placement:tt)+) => {
        /// The program's error log.
        $visibility static $name: $crate::log::Journal<'static> = {
            // SAFETY: the memory consists of atomic integers, so any contents are valid after a
            // reset. `used` prevents the compiler from assuming that the memory contains its
            // initial value.
            #[$($placement)+]
            #[unsafe(no_mangle)]
            #[used]
            static DERRNO_JOURNAL: $crate::log::Memory<{ $slots }> = $crate::log::Memory::new();

            // SAFETY: the signature matches the declaration in `derrno-rt`.
            #[unsafe(no_mangle)]
            fn derrno_journal_is_not_declared(place: u32, native: i32, site: u32, severity: u8, args: &[u32; 5]) {
                $crate::log::__private::dispatch(&$name, place, native, site, severity, args);
            }

            // SAFETY: the signature matches the declaration in `derrno-rt`.
            #[unsafe(no_mangle)]
            fn derrno_journal_is_not_declared_for_crashes(native: i32, site: u32, args: &[u32; 5], backtrace: &[u32]) -> u32 {
                $crate::log::__private::dispatch_crash(&$name, native, site, args, backtrace)
            }

            // SAFETY: the signature matches the declaration in `derrno-rt`.
            #[unsafe(no_mangle)]
            fn derrno_journal_is_not_declared_for_messages(crash: u32, text: &[u8]) {
                $name.log_message(crash, text);
            }

            // SAFETY: the signature matches the declaration in `derrno-rt`.
            #[unsafe(no_mangle)]
            fn derrno_journal_is_not_declared_for_hangs(task: u32, hang: &$crate::log::__private::rt::Fault) {
                $crate::log::__private::hang(&$name, task, hang);
            }

            $crate::log::Journal::new(&DERRNO_JOURNAL, $clock)
        };
    };
}

/// Logs an error with the current time, the call site and up to four arguments. It can be used in
/// any task or interrupt handler, and never waits for I/O.
///
/// The error can be any value that implements [`ToStatus`](crate::ToStatus); the macro only borrows it.
/// Each argument is an [integer of at most 32 bits](crate::log::Arg), and keeps its sign. The call
/// site is recorded on 32-bit Arm and RISC-V; elsewhere it is 0, and repeated errors are merged
/// based on their code alone.
///
/// ```standalone_crate
/// # derrno::journal!(JOURNAL, slots = 4, clock = || 0);
/// let (error, address, length) = (derrno::no_response(), 0x48u8, 2usize);
/// derrno::log!(error, address, length);
/// assert_eq!(*JOURNAL.peek().unwrap().args, [0x48, 2]);
/// ```
///
/// A fifth argument is a compile error:
///
/// ```compile_fail
/// # derrno::journal!(JOURNAL, slots = 4, clock = || 0);
/// derrno::log!(derrno::no_response(), 1, 2, 3, 4, 5);
/// ```
///
/// The fields of an enum that derives `ToStatus` are logged before the arguments. The variant is not
/// known at compile time, so the arguments must fit alongside the fields of the largest one:
///
/// ```compile_fail,E0080
/// # derrno::journal!(JOURNAL, slots = 4, clock = || 0);
/// # #[derive(derrno::ToStatus)]
/// # #[derrno(domain = 0x81, name = "pump")]
/// # #[repr(u8)]
/// # enum PumpError { #[derrno(kind = IO)] TooCold { celsius: i8 } = 1 }
/// derrno::log!(PumpError::TooCold { celsius: -40 }, 1, 2, 3, 4);
/// ```
#[macro_export]
macro_rules! log {
    ($error:expr $(, $arg:expr)* $(,)?) => {
        $crate::log::__private::log(
            &$error,
            $crate::log::__private::rt::site::<{ ::core::line!() }>(),
            [$($crate::log::__private::arg($arg)),*],
        )
    };
}

/// Defines a panic handler and a [fault handler](crate::fault_handler) that log the crash and then
/// call the given `fn() -> !`, which usually resets the device.
///
/// ```ignore
/// derrno::crash_handlers!(cortex_m::peripheral::SCB::sys_reset);
/// ```
///
/// With `message = 64` after the function, up to 64 bytes of a panic's message are kept too; see
/// [`log_panic_with_message`](crate::log::log_panic_with_message).
///
/// If the program already has a panic handler, such as `panic-probe`, use
/// [`fault_handler!`](crate::fault_handler) instead.
#[macro_export]
macro_rules! crash_handlers {
    ($reset:expr $(,)?) => {
        $crate::crash_handlers!($reset, message = 0);
    };
    ($reset:expr, message = $size:expr $(,)?) => {
        #[panic_handler]
        fn derrno_panic(info: &::core::panic::PanicInfo<'_>) -> ! {
            $crate::log::log_panic_with_message::<{ $size }>(info);
            ($reset)()
        }

        $crate::fault_handler!($reset);
    };
}

/// Defines a handler that logs a fault or a stack overflow with a backtrace, and then calls the
/// given `fn() -> !`, which usually resets the device.
///
/// ```ignore
/// derrno::fault_handler!(cortex_m::peripheral::SCB::sys_reset);
/// ```
///
/// It works with any panic handler. Your own can call [`log_panic`](crate::log::log_panic).
/// `panic-probe` ends a panic with a fault, which is logged with the callers of the panic.
///
/// A stack overflow can be logged only if it causes a fault before it overwrites anything, so put
/// the stack at the start of RAM, as `flip-link` does.
///
/// The handler is `HardFault` on Cortex-M, which requires `cortex-m-rt`. On RISC-V, it is
/// `ExceptionHandler` and `_start_trap`, which require `riscv-rt` and overwrite `mscratch`. The
/// handler reserves a stack of 768 bytes (4 KiB in a debug build), on which it also calls the
/// journal's clock. If you use another runtime, write your own handler and call
/// [`log_fault`](crate::log::log_fault).
#[macro_export]
macro_rules! fault_handler {
    ($reset:expr $(,)?) => {
        mod derrno_fault_handler {
            #[allow(unused_imports)]
            use super::*;

            extern "C" fn derrno_reset() -> ! {
                ($reset)()
            }

            $crate::log::__private::rt::fault_handler!($crate::log::__private::fault, derrno_reset);
        }
    };
}
