//! Causes of a Wi-Fi that leaves or cannot be joined.

use super::{Known, cause, known};

const ESPRESSIF: &str = "https://docs.espressif.com/projects/esp-idf/en/stable/esp32/api-guides/wifi.html";

#[rustfmt::skip]
pub(super) const CAUSES: &[Known] = &[
    known(&["WIFI_REASON_AUTH_EXPIRE"], "", &[
        cause("it comes once, and the next try succeeds", "", "harmless: the access point had forgotten the device; connect again",
            "https://github.com/espressif/arduino-esp32/issues/4380"),
        cause("if it comes at each try, the signal is weak", "RSSI below -80", "go nearer, or check antenna and supply; a small ESP32-C3 may need less power: setTxPower()",
            "https://github.com/espressif/esp-idf/issues/4948").seen_in(&["auth_expire", "auth expired"]).perhaps(),
        cause("a small ESP32-C3 board with a bad antenna", "it comes at each try, with a good RSSI", "send with less power: WiFi.setTxPower(WIFI_POWER_8_5dBm); ESPHome: output_power: 8.5dB",
            "https://github.com/espressif/arduino-esp32/issues/6767"),
    ]),
    known(&["WIFI_REASON_4WAY_HANDSHAKE_TIMEOUT", "WIFI_REASON_HANDSHAKE_TIMEOUT"], "the password is wrong", &[
        cause("the password is wrong", "another device with the same password", "correct it; a space at its end counts",
            "https://github.com/tzapu/WiFiManager/issues/1714"),
        cause("the network is WPA3, or mixed", "the settings of the access point", "set it to WPA2 (AES), or update the device's software",
            "https://github.com/espressif/arduino-esp32/issues/4460"),
    ]),
    known(&["WIFI_REASON_NO_AP_FOUND"], "", &[
        cause("the name is misspelt", "capitals and spaces count", "correct it", "https://github.com/espressif/arduino-esp32/issues/547"),
        cause("the network is on 5 GHz alone", "the settings of the access point", "switch 2.4 GHz on: most ESP chips have no other", ESPRESSIF),
        cause("the channel is 12 to 14", "a scan from a telephone", "take channel 1 to 11, or set the country on the device", ESPRESSIF),
    ]),
    known(&["WIFI_REASON_AUTH_FAIL"], "", &[
        cause("the password is wrong", "", "correct it", ESPRESSIF),
        cause("the access point filters by MAC address", "its list of devices", "add the device there", ESPRESSIF),
    ]),
    known(&["WIFI_REASON_BEACON_TIMEOUT"], "the access point is off, or the signal too weak", &[
        cause("the signal is weak or disturbed", "esp_wifi_sta_get_ap_info(): rssi", "go nearer, or change the channel", ESPRESSIF),
        cause("the supply breaks in while it sends", "a capacitor of 100 uF or more ends it", "use a stronger supply and a short cable", ESPRESSIF),
    ]),
    known(&["WIFI_REASON_DISASSOC_DUE_TO_INACTIVITY"], "", &[
        cause("an ESP whose signal is weak, or that sleeps", "RSSI below -80", "go nearer, or check antenna and supply; ESPHome: power_save_mode: none",
            "https://github.com/esphome/issues/issues/1057").seen_in(&["assoc_expire", "association expired"]).perhaps(),
        cause("a machine with Linux that sleeps between packets", "iw dev wlan0 get power_save", "switch power saving off: iw dev wlan0 set power_save off; once it is harmless",
            "https://github.com/raspberrypi/bookworm-feedback/issues/33").seen_in(&["ctrl-event-disconnected", "wlan0: deauthenticated"]),
    ]),
    known(&["WIFI_REASON_GROUP_KEY_UPDATE_TIMEOUT"], "it comes as often as the access point changes its group key, mostly each hour", &[
        cause("a machine with Linux", "the times of the lines: always the same minute", "iw dev wlan0 set power_save off, and raise the access point's group key interval",
            "https://github.com/raspberrypi/bookworm-feedback/issues/286").seen_in(&["ctrl-event-disconnected", "wlan0: deauthenticated"]),
    ]),
    known(&["WIFI_REASON_CLASS2_FRAME_FROM_NONAUTH_STA", "WIFI_REASON_CLASS3_FRAME_FROM_NONASSOC_STA"], "two access points push the station to and fro, or the signal is weak", &[
        cause("once, as after a restart of the access point", "", "harmless: the station connects again by itself", "https://wireless.docs.kernel.org/en/latest/"),
        cause("again and again, in a house with several access points", "the addresses in the lines change", "switch band steering and client limits off, or bind the station to one access point",
            "https://wireless.docs.kernel.org/en/latest/"),
    ]),
    known(&["WIFI_REASON_ASSOC_LEAVE"], "", &[
        cause("the program calls disconnect() or begin() anew", "", "harmless; call WiFi.begin() once, and wait for the event", ESPRESSIF),
    ]),
    known(&["WIFI_REASON_AUTH_LEAVE"], "", &[
        cause("Linux: \"by local choice\"", "journalctl -u NetworkManager -u wpa_supplicant", "this machine left by itself: see who told it to",
            "https://wireless.docs.kernel.org/en/latest/").seen_in(&["locally_generated=1"]),
    ]),
];
