//! A board that does not answer: debug probes, programmers and boot loaders, and what their chips say of a crash.

use crate::clients::boards::HOLD_BOOT;
use crate::clients::uninformative::{harmless, notice};
use crate::finding::UninformativeText;

const NO_TARGET: &str = "the probe is there, and the chip does not answer; check SWDIO, SWCLK, GND and the chip's supply; if its program switches SWD off, connect under reset, with NRST wired";
const UNDER_RESET: &str = "the chip does not stop; wire NRST, and connect under reset: reset_config srst_only srst_nogate connect_assert_srst, or hold RESET while it connects";
const NO_PROBE: &str = "the debug probe is not found or not allowed; plug it in, on Linux install its udev rules, on Windows its driver (Zadig: WinUSB), and name the right interface";
const PROBE_IN_USE: &str = "another program has the debug probe; end the IDE's debugger, st-util, OpenOCD or J-Link's GDB server, then plug the probe in anew";
const OTHER_CHIP: &str = "the chip is another than the settings say, or a clone; choose the right target file; for a clone of the STM32F1: set CPUTAPID 0x2ba01477";
const LOCKED: &str = "the chip does not let its flash be read: check wiring and supply; if it is locked, unlocking erases all of it: stm32f1x unlock 0, nrfjprog --recover, or Option bytes in STM32CubeProgrammer";
const NO_POWER: &str = "the chip has no supply, or the probe does not see it; power the board, and connect VTref of the probe with the chip's 3.3 V";
const WRITE_FAILED: &str = "the flash was not written; look for write protection, supply and clock of SWD; try adapter speed 1000, then a full erase, which loses all on it";
const NOT_IN_SYNC: &str = "the board's boot loader does not answer; choose the right board, port and processor (old boot loader for a Nano), free pins 0 and 1, and press reset as the upload begins";
const NO_AVR: &str = "the AVR does not answer the programmer; check MOSI, MISO, SCK, RESET and supply, and take a slower clock: -B 10; its fuses may want a crystal";
const NO_DFU: &str = "no board waits in DFU mode; hold BOOT0 (or press reset twice), plug it in with a cable for data, and see dfu-util -l; on Windows install WinUSB with Zadig";
const USB_RIGHTS: &str = "this user may not open the USB device; install the tool's udev rules, plug it in anew; on Windows install WinUSB with Zadig";
const SERIAL: &str = "the serial port does not work; plug the board in anew, end other programs that use it, and install the driver of its chip: CP210x or CH340";
const GARBLED: &str =
    "the serial line garbles data; take a short cable without a hub, and a lower upload speed: 115200";
const FLASH_SILENT: &str = "the flash chip of the module does not answer; free the pins 6 to 11 (ESP32), check the supply; if it stays, the module is broken";
const WRONG_CHIP: &str =
    "the board has another chip than the program was built for; choose that board, or --chip auto";
const I2C: &str = "no I2C device has this address; check wiring and supply, switch I2C on (raspi-config), and see i2cdetect -y 1 for the right address";
const DHT: &str = "what came from the sensor was damaged or nothing; ask again after 2 seconds; if it stays, put 10 kOhm from its data pin to 3.3 V, and check its pin";
const MODBUS: &str = "the Modbus device did not answer; check its number, baud rate and parity, swap A and B, and ask one after the other";
const JOIN: &str = "the LoRaWAN network did not let the device in; check AppEUI, DevEUI (byte order) and AppKey, the region's band, and whether a gateway is near";
const FAULT: &str = "the program crashed, mostly by a bad pointer or a full stack; look the faulting address up: addr2line -e zephyr.elf ADDRESS";
const STACK: &str = "a thread has used up its stack; raise CONFIG_MAIN_STACK_SIZE or that thread's own; CONFIG_THREAD_ANALYZER shows how much each takes";

#[rustfmt::skip]
pub(in crate::clients) const TEXTS: &[UninformativeText] = &[
    // OpenOCD
    notice("init mode failed (unable to connect to the target)", NO_TARGET),
    notice("unable to open ftdi device", NO_PROBE),
    notice("No J-Link device found", NO_PROBE),
    notice("unable to find a matching CMSIS-DAP device", NO_PROBE),
    notice("Debug Adapter has to be specified", "OpenOCD was given no probe; add -f interface/stlink.cfg, or that of yours"),
    notice("Can't find interface/", "OpenOCD does not find this file; look into its folder scripts/interface for the right name, and give -s SCRIPTS"),
    notice("Can't find target/", "OpenOCD does not find this file; look into its folder scripts/target for the right name, and give -s SCRIPTS"),
    notice("Can't find board/", "OpenOCD does not find this file; look into its folder scripts/board for the right name, and give -s SCRIPTS"),
    notice("Target not examined yet", NO_TARGET),
    notice("Examination failed, GDB will be halted", NO_TARGET),
    notice(".cpu examination failed", NO_TARGET),
    notice("Error connecting DP: cannot read IDR", NO_TARGET),
    notice("DP initialisation failed", NO_TARGET),
    notice("Could not find MEM-AP to control the core", LOCKED),
    notice("JTAG scan chain interrogation failed", NO_TARGET),
    notice("UNEXPECTED idcode:", OTHER_CHIP),
    notice("Cannot identify target as a", OTHER_CHIP),
    notice("auto_probe failed", OTHER_CHIP),
    notice("timed out while waiting for target halted", UNDER_RESET),
    notice("Target not halted", UNDER_RESET),
    notice("Polling target {name} failed, trying to reexamine", NO_TARGET),
    notice("Polling failed, trying to reexamine", NO_TARGET),
    notice("flash write failed", WRITE_FAILED),
    notice("failed erasing sectors", WRITE_FAILED),
    notice("stm32x device protected", LOCKED),
    notice("STM32 flash size failed, probe inaccurate", LOCKED),
    notice("couldn't bind gdb to socket on port", PROBE_IN_USE),
    notice("couldn't bind tcl to socket on port", PROBE_IN_USE),
    notice("couldn't bind telnet to socket on port", PROBE_IN_USE),
    notice("** Verify Failed **", WRITE_FAILED),
    notice("LIBUSB_ERROR_ACCESS", USB_RIGHTS),
    notice("LIBUSB_ERROR_NOT_SUPPORTED", "Windows has no fitting driver for this USB device; install WinUSB for it with Zadig"),
    notice("LIBUSB_ERROR_BUSY", PROBE_IN_USE),
    notice("LIBUSB_ERROR_PIPE", "the USB device broke off; plug it in anew, without a hub, and update its firmware"),
    notice("The firmware in the ST-Link adapter only supports deprecated HLA", "the ST-Link has old firmware; update it with ST's STLinkUpgrade (STSW-LINK007)"),
    // stlink, STM32CubeProgrammer, J-Link
    notice("Couldn't find any ST-Link devices", NO_PROBE),
    notice("Unable to locate an stlink", NO_PROBE),
    notice("Could not open stlink device", NO_PROBE),
    notice("but unable to claim (probably already in use?)", PROBE_IN_USE),
    notice("Please use 'connect under reset' and try again", UNDER_RESET),
    notice("NRST is not connected", "the ST-Link cannot reset the chip; wire NRST, or press RESET as the tool connects"),
    notice("unknown chip id!", NO_TARGET),
    notice("too low for flash writes", NO_POWER),
    notice("Flash memory is write protected", LOCKED),
    notice("No STM32 target found", NO_TARGET),
    notice("No debug probe detected", NO_PROBE),
    notice("Unable to get core ID", NO_TARGET),
    notice("ST-LINK error (", NO_TARGET),
    notice("DEV_CONNECT_ERR", NO_TARGET),
    notice("DEV_USB_COMM_ERR", PROBE_IN_USE),
    notice("Data mismatch found at address", WRITE_FAILED),
    notice("failed to download Segment", WRITE_FAILED),
    notice("failed to erase memory", WRITE_FAILED),
    notice("Connecting to J-Link via USB...FAILED", NO_PROBE),
    notice("No emulators connected via USB", NO_PROBE),
    notice("There is no debugger connected to the PC", NO_PROBE),
    notice("Could not find core in Coresight setup", NO_TARGET),
    notice("VTref=0.000V", NO_POWER),
    notice("Target voltage too low", NO_POWER),
    notice("Access protection is enabled, can't read device", LOCKED),
    notice("UnavailableBecauseOfProtection", LOCKED),
    notice("NOT_AVAILABLE_BECAUSE_PROTECTION", LOCKED),
    // probe-rs
    notice("No connected probes were found", NO_PROBE),
    notice("Failed to open the debug probe", NO_PROBE),
    notice("Probe not found", NO_PROBE),
    notice("Probe is already in use", PROBE_IN_USE),
    notice("Connecting to the chip was unsuccessful", NO_TARGET),
    notice("Target device did not respond to request", NO_TARGET),
    notice("Target device responded with a FAULT response", LOCKED),
    notice("The core did not acknowledge a request for reset, resume or halt", UNDER_RESET),
    notice("Target power-up failed", NO_TARGET),
    notice("was not found in the database", "probe-rs does not know a chip of this name; see probe-rs chip list"),
    notice("Failed to erase flash sector at address", WRITE_FAILED),
    notice("The flashing procedure failed for", WRITE_FAILED),
    notice("Flash content verification failed", WRITE_FAILED),
    notice("No flash memory contains the entire requested memory range", "the program lies where the chip has no flash; correct memory.x, and --chip"),
    // avrdude, boot loaders
    notice("programmer is not responding", NOT_IN_SYNC),
    notice("stk500_getsync()", NOT_IN_SYNC),
    notice("not in sync: resp=", NOT_IN_SYNC),
    notice("cannot get into sync", NOT_IN_SYNC),
    notice("stk500v2_ReceiveMessage(): timeout", NOT_IN_SYNC),
    notice("stk500v2_getsync(): timeout", NOT_IN_SYNC),
    notice("avrdude{what}initialization failed", NO_AVR),
    notice("Yikes!  Invalid device signature", NO_AVR),
    notice("Expected signature for", "the chip is another than the settings say, or does not answer; choose its own name with -p; 000000 or ffffff mean wiring"),
    notice("double check connections and try again, or use -F", NO_AVR),
    notice("verification error, first mismatch at byte", GARBLED),
    notice("avrdude{what}can't open device", SERIAL),
    notice("avrdude{what}cannot open port", SERIAL),
    notice("could not find USB device with vid=", "the programmer is not found; plug it in; on Linux install its udev rules, on Windows its driver with Zadig"),
    notice("cannot find USB device with vid=", "the programmer is not found; plug it in; on Linux install its udev rules, on Windows its driver with Zadig"),
    harmless("cannot set sck period", "the USBasp has old firmware, and all works; nothing to do; -B needs new firmware"),
    notice("No DFU capable USB device available", NO_DFU),
    notice("Cannot open DFU device", USB_RIGHTS),
    harmless("Error during download get_status", "the board restarted before it had answered; nothing to do, if dfu-util said File downloaded successfully"),
    notice("devices in BOOTSEL mode were found", "no Pico waits for an upload; hold BOOTSEL while you plug it in, with a cable for data"),
    notice("SAM-BA operation failed", "the board's boot loader does not answer; press reset twice, and choose the port that comes then"),
    notice("No device found on", "the board's boot loader is not at this port; press reset twice, and choose the port that comes then"),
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
    notice("Could not exclusively lock port", "another program has the serial port open; close the serial monitor"),
    notice("Cannot configure port, something went wrong", SERIAL),
    notice("SerialTimeoutException: Write timeout", SERIAL),
    notice("device reports readiness to read but returned no data", "the board has gone, or a second program reads this port; close the other monitor, and check cable and supply"),
    notice("A device attached to the system is not functioning", SERIAL),
    // PlatformIO, Arduino's tools
    notice("UnknownBoard", "PlatformIO has no board of this name; see pio boards NAME, and update the platform: pio pkg update"),
    notice("Unknown board ID", "PlatformIO has no board of this name; see pio boards NAME, and update the platform: pio pkg update"),
    notice("Unknown development platform", "PlatformIO has no platform of this name; correct platform in platformio.ini"),
    notice("Could not automatically find serial port for", "no board was found; plug it in with a cable for data, and write upload_port"),
    notice("Board at {port} is not available", "the board is not at this port; plug it in, choose its port, and close the serial monitor"),
    notice("Error opening serial port", SERIAL),
    notice("could not enter raw repl", "the board does not answer as MicroPython; press Ctrl-C twice and reset, close other programs at this port, or flash the firmware again"),
    notice("No pull up found on SDA or SCL", "the I2C lines have no pull-ups; put 4.7 kOhm from each to 3.3 V, and check wiring"),
    notice("You are in safe mode because", "CircuitPython did not run your program; the next line says why; correct that, and press reset"),
    // Sensors and pins on a Raspberry Pi
    notice("No I2C device at address", I2C),
    notice("A full buffer was not returned", DHT),
    notice("Checksum did not validate. Try again", DHT),
    notice("DHT sensor not found, check wiring", DHT),
    notice("No access to /dev/mem. Try running as root", "this user may not use the pins; add it to the group gpio, or take sudo"),
    notice("Cannot determine SOC peripheral base address", "RPi.GPIO does not know this board, as the Pi 5; run pip install rpi-lgpio in its place"),
    notice("Failed to add edge detection", "the kernel refuses this pin for RPi.GPIO; end other programs that use it, or pip install rpi-lgpio in its place"),
    notice("'GPIO busy'", "another program has this pin; end it: gpioinfo shows which"),
    notice("whilst initialising SD card", "the SD card does not answer; take another, and check the supply"),
    notice("device descriptor read/64, error", "the USB device does not answer; take another cable and socket, no hub, and a stronger supply"),
    harmless("not a ISO3166 code", "the Wi-Fi driver got no country; nothing to do; raspi-config sets it"),
    // Modbus, LoRaWAN
    notice("No Response received from the remote unit", MODBUS),
    notice("Modbus Error: [Input/Output]", MODBUS),
    notice("Modbus Error: [Connection]", "no connection to the Modbus device was made; correct address and port (502), or the serial port"),
    notice("IllegalAddress", "the Modbus device does not have this register; see its list, and whether that counts from 0 or 1"),
    notice("Illegal data address", "the Modbus device does not have this register; see its list, and whether that counts from 0 or 1"),
    notice("EV_JOIN_TXCOMPLETE: no JoinAccept", JOIN),
    notice("EV_JOIN_FAILED", JOIN),
    // Zephyr, FreeRTOS, STM32's HAL
    notice("***** USAGE FAULT *****", FAULT),
    notice("***** BUS FAULT *****", FAULT),
    notice("***** MPU FAULT *****", FAULT),
    notice("***** HARD FAULT *****", FAULT),
    notice("ZEPHYR FATAL ERROR {n}:", FAULT),
    notice("ZEPHYR FATAL ERROR {n}: Stack overflow", STACK),
    notice("ZEPHYR FATAL ERROR {n}: Kernel oops", "the program ended this thread: an assertion or k_oops(); the line before says where"),
    notice("ZEPHYR FATAL ERROR {n}: Kernel panic", "the program ended itself: an assertion or k_panic(); the line before says where"),
    notice("Stacking error (context area might be not valid)", STACK),
    notice("Unable to find bootable image", "MCUboot found no signed program; build with CONFIG_BOOTLOADER_MCUBOOT, sign it with the boot loader's key, and flash both"),
    notice("Image in the primary slot is not valid", "MCUboot refuses the program: another key, or a broken upload; sign it with the boot loader's key, and flash it anew"),
    notice("HCI driver open failed", "the Bluetooth chip does not answer; check its firmware, supply and pins"),
    notice("required program nrfjprog not found", "Nordic's tools are missing; install nRF Command Line Tools, or west flash --runner openocd"),
    notice("does not define this extension command", "west runs outside of its workspace; go into the folder with .west, or run west init and west update"),
    notice("HAL_ETH_Transmit failed", "the Ethernet driver did not send; look at the cable, at the clock from the PHY, and whether its descriptors lie in memory without cache"),
    notice("HAL_ETH_Init failed", "the Ethernet chip does not answer; check REF_CLK (50 MHz), MDIO and the PHY's address and reset"),
];
