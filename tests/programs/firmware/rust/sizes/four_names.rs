//! Looks up the name of any code, with only lwIP, mbedTLS, MQTT and ESP-IDF enabled.
#![no_std]
#![no_main]
use derrno_firmware::any_code;
derrno_firmware::measured!(|bits| any_code(bits).name().map_or(0, |name| name.as_ptr() as u32));
