//! esptool.

use crate::clients::boards::HOLD_BOOT;
use crate::clients::uninformative::notice;
use crate::finding::UninformativeText;

const SERIAL: &str = "the serial port does not work; plug the board in anew, end other programs that use it, and install the driver of its chip: CP210x or CH340";
const GARBLED: &str =
    "the serial line garbles data; take a short cable without a hub, and a lower upload speed: 115200";
const FLASH_SILENT: &str = "the flash chip of the module does not answer; free the pins 6 to 11 (ESP32), check the supply; if it stays, the module is broken";
const WRONG_CHIP: &str =
    "the board has another chip than the program was built for; choose that board, or --chip auto";

#[rustfmt::skip]
pub(in crate::clients) const TEXTS: &[UninformativeText] = &[
    // esptool
    notice("the port is busy or doesn't exist", SERIAL),
    notice("Failed to connect to ESP32", HOLD_BOOT),
    notice("Failed to connect to ESP8266", HOLD_BOOT),
    notice("Failed to connect to Espressif device", HOLD_BOOT),
    notice("getting no sync reply", "the chip waits for an upload, and does not hear it; check the wire from the adapter's TX to the chip's RX"),
    notice("Failed to start stub flasher", "the upload broke off at its beginning; take a short cable, and --no-stub with 115200 baud"),
    notice("Failed to write to target RAM",
        "the upload broke off at its beginning; take the board's other USB socket and its port, or a short cable and 115200 baud"),
    notice("Failed to write compressed data to flash after seq", GARBLED),
    notice("Failed to enter flash download mode", GARBLED),
    notice("Failed to leave compressed flash mode", GARBLED),
    notice("MD5 of file does not match data in flash", "the flash does not keep what was written; take flash mode DIO and 40 MHz, check the supply, and free the pins 6 to 11"),
    notice("Possible serial noise or corruption", GARBLED),
    notice("The chip needs to be in download mode", HOLD_BOOT),
    notice("Failed to communicate with the flash chip", FLASH_SILENT),
    notice("Unable to verify flash chip connection", FLASH_SILENT),
    notice("Wrong chip argument?", WRONG_CHIP),
    notice("Wrong --chip argument?", WRONG_CHIP),
    notice("Unexpected chip id in image", WRONG_CHIP),
    notice("Is this image for a different chip model?", WRONG_CHIP),
    notice("requires chip revision", "the program was built for another revision of the chip; lower its least revision in menuconfig, or take another board"),
    notice("will not fit in {n} bytes of flash", "the program is larger than the flash; correct --flash_size, or take a smaller partition table"),
];
