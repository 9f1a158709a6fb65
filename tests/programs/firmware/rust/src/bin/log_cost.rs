//! The logger's benchmark. For each measurement the program prints a line with its name, and then
//! runs the operation between calls to `bench_start` and `bench_stop`. The host counts the
//! instructions in QEMU's trace.

#![no_std]
#![no_main]

use core::hint::black_box;

use derrno::codes::zookeeper::DATAINCONSISTENCY;
use derrno::log::{Args, Journal, MAX_FRAME, Memory, Record};
use derrno::{Domain, Severity, Status};
use derrno_firmware::{done, entry, print};

/// The event that every measurement logs: a code, a time and one argument.
const NATIVE: i32 = -101;
const TIME: u32 = 100_000;
const ARGUMENT: u32 = 1000;

fn clock() -> u32 {
    black_box(TIME)
}

derrno::journal!(JOURNAL, slots = 16, clock = clock);
defmt::timestamp!("{=u32}", clock());

/// A minimal defmt logger: like `defmt-rtt`, it takes a critical section and copies the encoded
/// bytes to a ring buffer.
mod defmt_logger {
    use critical_section::RestoreState;

    static mut ENCODER: defmt::Encoder = defmt::Encoder::new();
    static mut RESTORE: RestoreState = RestoreState::invalid();
    #[used]
    static mut RING: [u8; 256] = [0; 256];
    static mut WRITTEN: usize = 0;

    #[defmt::global_logger]
    struct Logger;

    fn put(bytes: &[u8]) {
        for byte in bytes {
            // SAFETY: only the logger calls this, inside its critical section.
            unsafe {
                RING[WRITTEN % 256] = *byte;
                WRITTEN += 1;
            }
        }
    }

    // SAFETY: the statics are only used inside the critical section, and this program never nests
    // log calls.
    #[allow(static_mut_refs)]
    unsafe impl defmt::Logger for Logger {
        fn acquire() {
            unsafe {
                RESTORE = critical_section::acquire();
                ENCODER.start_frame(put);
            }
        }
        unsafe fn flush() {}
        unsafe fn release() {
            unsafe {
                ENCODER.end_frame(put);
                critical_section::release(RESTORE);
            }
        }
        unsafe fn write(bytes: &[u8]) {
            unsafe { ENCODER.write(bytes, put) }
        }
    }
}

#[inline(never)]
#[unsafe(no_mangle)]
extern "C" fn bench_start() {
    black_box(1);
}

#[inline(never)]
#[unsafe(no_mangle)]
extern "C" fn bench_stop() {
    black_box(2);
}

#[inline(never)]
fn measure(name: &str, work: &mut dyn FnMut()) {
    print(name);
    print("\n");
    let work = black_box(work);
    bench_start();
    work();
    bench_stop();
}

#[inline(never)]
fn log(native: i32) {
    derrno::log!(Status::new(Domain::ZOOKEEPER, native), black_box(ARGUMENT));
}

fn encoders() {
    defmt::error!("the first frame is longer");
    measure("defmt", &mut || {
        defmt::error!(
            "zookeeper {=i32} {=u32}",
            black_box(NATIVE),
            black_box(ARGUMENT)
        )
    });
    // The mbedTLS table uses a perfect hash, whose 64-bit multiplication is a function call on a
    // Cortex-M0.
    for (name, code) in [
        ("code through defmt", Status::new(Domain::ZOOKEEPER, NATIVE)),
        (
            "hashed code through defmt",
            Status::new(Domain::MBEDTLS, -0x7780),
        ),
    ] {
        measure(name, &mut || {
            defmt::error!("{} {=u32}", black_box(&code), black_box(ARGUMENT))
        });
    }
    let mut buffer = [0; MAX_FRAME];
    let fields = (Domain::ZOOKEEPER.number(), NATIVE, TIME, ARGUMENT);
    measure("postcard", &mut || {
        _ = black_box(postcard::to_slice_cobs(black_box(&fields), &mut buffer).is_ok())
    });
    let plain = Record::new(Status::new(Domain::ZOOKEEPER, NATIVE), TIME, [ARGUMENT]);
    measure("frame", &mut || {
        _ = black_box(&black_box(&plain).to_frame())
    });
    let full = Record {
        site: 0x4321,
        sequence: 1000,
        boot: 3,
        last_boot: 3,
        firmware: derrno::log::Firmware {
            version: 7,
            image: 0xfeed_c0de,
        },
        ..plain
    };
    measure("frame from a journal", &mut || {
        _ = black_box(&black_box(&full).to_frame())
    });
}

fn journal() {
    // Unlisted codes all have the same severity, so each one replaces the oldest record. Each slot
    // is therefore measured once.
    (0..16).for_each(|n| log(-1000 - n));
    for n in 16..32 {
        measure("log new", &mut || log(-1000 - n));
    }
    for n in 16..32 {
        measure("log repeat", &mut || log(-1000 - n));
    }
    for _ in 0..16 {
        let mut record = None;
        measure("peek", &mut || record = JOURNAL.peek());
        if let Some(record) = &record {
            measure("confirm", &mut || JOURNAL.confirm(record));
        }
    }
    (0..17).for_each(|n| log(-1000 - n));
    measure("log fatal", &mut || log(DATAINCONSISTENCY.native()));

    static MEMORY: Memory<16> = Memory::new();
    let recover = &mut || _ = black_box(Journal::new(&MEMORY, clock).boot_count());
    measure("recover", recover);
    let journal = Journal::new(&MEMORY, clock);
    (0..16).for_each(|n| {
        journal.log(
            Status::new(Domain::ZOOKEEPER, n),
            Severity::ERROR,
            0,
            Args::new([]),
        )
    });
    measure("recover", recover);
}

#[entry]
fn main() -> ! {
    measure("nothing", &mut || {});
    encoders();
    journal();
    done()
}
