//! Logs errors and panics on an ESP32-C3, and sends them on its console as text frames. This
//! program is only linked; it has never run.

#![no_std]
#![no_main]

use derrno::log::{MAX_TEXT, ResetReason};
use esp_hal::time::Instant;
use esp_hal::uart::Uart;

// In your program, write `esp_bootloader_esp_idf::esp_app_desc!();` instead. This placeholder of
// the same size saves the tests from building 28 more crates.
#[unsafe(link_section = ".flash.appdesc")]
#[used]
static APP_DESCRIPTOR: [u32; 64] = [0; 64];

derrno::journal! { JOURNAL, slots = 16, clock = now_ms }

fn now_ms() -> u32 {
    Instant::now().duration_since_epoch().as_millis() as u32
}

#[panic_handler]
fn panic(info: &core::panic::PanicInfo<'_>) -> ! {
    derrno::log::log_panic(info);
    esp_hal::system::software_reset()
}

#[esp_hal::main]
fn main() -> ! {
    let chip = esp_hal::init(esp_hal::Config::default());
    JOURNAL.log_boot(ResetReason::Unknown, 1);
    let console = Uart::new(chip.UART0, Default::default()).unwrap();
    let mut console = console.with_tx(chip.GPIO21);
    derrno::log!(derrno::codes::errno::from_errno(5));
    loop {
        let Some(record) = JOURNAL.peek() else {
            continue;
        };
        let text = &mut [0; MAX_TEXT];
        let mut line = record.encode_text(text).bytes().chain([b'\n']);
        // Without the flush, a reset would lose the bytes that are still in the UART.
        if line.all(|byte| console.write(&[byte]) == Ok(1)) && console.flush().is_ok() {
            JOURNAL.confirm(&record);
        }
    }
}
