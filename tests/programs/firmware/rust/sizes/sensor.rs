//! Classifies the codes that a typical sensor encounters: mbedTLS, MQTT, lwIP and ESP-IDF.
#![no_std]
#![no_main]
derrno_firmware::measured!(|native| {
    let here =
        derrno::codes::lwip::classify(native).bits() ^ derrno::codes::esp::classify(native).bits();
    here ^ derrno::codes::mbedtls::classify(native).bits()
        ^ derrno::codes::mqtt::classify(native).bits()
});
