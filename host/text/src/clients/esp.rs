//! ESP-IDF, Arduino on ESP32 and ESP8266, ESPHome, and Linux of its Wi-Fi.

use derrno::{Code, Domain, errno, esp, gai, wifi};

use super::errno::of_newlib;
use super::general::{self, *};
use crate::codes::Client;
use crate::finding::Evidence;
use crate::form::{Sign::*, *};

pub(super) const SYSTEMS: &[System] = &[
    System {
        domains: &[Domain::ESP],
        words: &[
            "esp_*",
            "esp32*",
            "esp8266*",
            "esp-idf",
            "esp-tls*",
            "nvs*",
            "http_client",
            "httpd*",
            "ota",
            "transport_base",
            "mqtt_client",
            "trans_ssl",
            "trans_tcp",
            "wifi_init*",
        ],
        codes: &[
            // `ESP_ERROR_CHECK failed: esp_err_t 0x1105 (ESP_ERR_NVS_NOT_ENOUGH_SPACE) at 0x400d2a3c`
            CodeForm::new(Domain::ESP, &["esp_err_t={number}"], &[(&[], SURE)]),
            // The camera of many examples: `Camera init failed with error 0x105`; Arduino: `Mounting SPIFFS failed! Error: 261`
            CodeForm::new(
                Domain::ESP,
                &[
                    "init failed with error={number}",
                    "probe failed with error={number}",
                    "failed! error={number}",
                ],
                &[(&[Between(0x101, 0xffff)], SURE)],
            ),
            // Arduino: `wifiLowLevelInit(): esp_wifi_init 4353`
            CodeForm::new(
                Domain::ESP,
                &[
                    "esp_wifi_init {number}",
                    "esp_wifi_start {number}",
                    "esp_wifi_set_mode {number}",
                    "esp_wifi_connect {number}",
                    "connect failed! {number}",
                ],
                &[(&[Between(0x1101, 0xffff)], SURE), (&[Between(0x101, 0x103), Earlier("(): ")], SURE)],
            ),
            // Arduino: `connect(): lwip_connect_r: 113`, `FreeRTOS: Socket status: -116.`
            CodeForm::new(
                Domain::ERRNO,
                &[
                    "lwip_connect_r={number}",
                    "socket unable to connect: errno {number}",
                    "connnect to host (errno {number}",
                ],
                &[(&[], SURE)],
            )
            .read_by(of_newlib)
            .in_context(errno::CONNECT),
            // Zephyr: `mqtt_connect: -116 <ERROR>`, `<err> app: Failed to connect: -111`
            CodeForm::new(
                Domain::ERRNO,
                &[
                    "mqtt_connect={number}",
                    "mqtt_connect {number}",
                    "failed to connect={number}",
                    "cannot connect {*}({number}",
                ],
                &[(&[Mentions(&["<err>", "<wrn>", "<inf>", "<error>"]), Between(-200, -1)], LIKELY)],
            )
            .read_by(of_newlib)
            .in_context(errno::CONNECT),
            // `net_mqtt_publisher_sample: poll error: 116`, wolfMQTT on Zephyr: `NetRead: Error 116`
            CodeForm::new(
                Domain::ERRNO,
                &[
                    "poll error={number}",
                    "netread: error {number}",
                    "endpacket(): could not send data={number}",
                    "connect(): socket={number}",
                ],
                &[(&[], LIKELY)],
            )
            .read_by(of_newlib),
            // Zephyr: `<err> app: getaddrinfo() failed, err -11` is no errno
            CodeForm::new(
                Domain::GAI,
                &["failed, err={number}", "failed, error={number}", "failed: {number}"],
                &[(&[Mentions(&["<err>"]), Near(&["getaddrinfo"]), Between(-101, -1)], SURE)],
            ),
            CodeForm::new(
                Domain::ERRNO,
                &[": -{number}"],
                &[(
                    &[
                        Mentions(&["<err> "]),
                        Near(&["fail", "cannot", "unable", "could not"]),
                        Between(2, 140),
                    ],
                    LIKELY,
                )],
            )
            .read_by(of_newlib),
            // MicroPython, CircuitPython: `OSError: -104`, `OSError: 118`
            CodeForm::new(Domain::ERRNO, &["oserror={number}"], &[(&[], LIKELY)]).read_by(of_micropython),
            CodeForm::new(Domain::ESP, CODE, OF_ESP),
            CodeForm::new(
                Domain::ESP,
                // `Failed to open a new connection: 32772`, `error (0x1105)`, `last esp error code: 0x8001`
                &["new connection={number}", "error code={number}", "esp-tls={number}", "failed={number}"],
                OF_ESP,
            ),
        ],
        texts: &[],
        names: &[NameForm::new(&[], Names::Prefixed(&["ESP_"]), Evidence::Name, &[AFTER_TLS, OWN_NAME])],
        messages: &[
            // Arduino's Preferences leaves ESP_ERR_NVS_ out: `nvs_get_str len fail: ssid NOT_FOUND`
            said(esp::ERR_NVS_NOT_FOUND, &["nvs_open failed: NOT_FOUND", "nvs_{call} fail: {key} NOT_FOUND"]),
            said(esp::ERR_NVS_NOT_INITIALIZED, &["nvs_open failed: NOT_INITIALIZED"]),
            said(
                esp::ERR_NVS_NOT_ENOUGH_SPACE,
                &["nvs_open failed: NOT_ENOUGH_SPACE", "nvs_{call} fail: {key} NOT_ENOUGH_SPACE"],
            ),
            said(esp::ERR_NVS_KEY_TOO_LONG, &["nvs_{call} fail: {key} KEY_TOO_LONG"]),
            said(esp::ERR_NVS_INVALID_NAME, &["nvs_open failed: INVALID_NAME"]),
            said(esp::ERR_NVS_INVALID_HANDLE, &["nvs_{call} fail: {key} INVALID_HANDLE"]),
            said(esp::ERR_NVS_READ_ONLY, &["nvs_{call} fail: {key} READ_ONLY"]),
            said(
                esp::ERR_NOT_FOUND,
                &[
                    "esp_littlefs: partition \"{label}\" could not be found",
                    "SPIFFS: spiffs partition could not be found",
                    "Failed to find SPIFFS partition",
                    "Failed to find LittleFS partition",
                ],
            ),
            said(
                esp::ERR_OTA_VALIDATE_FAILED,
                &[
                    "OTA image has invalid magic byte",
                    "New image failed verification",
                    "Image hash failed - image is corrupt",
                    "esp_image: invalid segment length",
                    "esp_image: Checksum failed",
                    "esp_image: image at {address} has invalid magic byte",
                    "mismatch chip ID, expected",
                ],
            ),
            Messages::new(
                Domain::ERRNO,
                errno::ETIMEDOUT,
                &[OWN_MESSAGE],
                &[
                    "esp-tls: Failed to open new connection in specified timeout",
                    "connect(): select returned due to timeout",
                ],
            )
            .in_context(errno::CONNECT),
            Messages::new(
                Domain::ERRNO,
                errno::EHOSTUNREACH,
                &[OWN_MESSAGE],
                &["connect() error: Host is unreachable", "connect() error: No route to host"],
            )
            .in_context(errno::CONNECT),
            said(esp::ERR_ESP_TLS_CANNOT_CREATE_SOCKET, &["Failed to create socket (family"]),
            said(esp::ERR_ESP_TLS_TCP_CLOSED_FIN, &["tcp_read error, errno=Socket is not connected"]),
            said(esp::ERR_HTTP_INVALID_TRANSPORT, &["HTTP_CLIENT: Error parse url"]),
            said(esp::ERR_WIFI_STATE, &["sta is connecting, cannot set config"]),
            said(esp::ERR_ESPNOW_CHAN, &["Peer channel is not equal to the home channel"]),
            said(esp::ERR_ESPNOW_IF, &["ESPNOW: Peer interface is invalid"]),
            said(esp::ERR_WIFI_NOT_INIT, &["wifi is not init"]),
            said(esp::ERR_WIFI_NOT_STARTED, &["wifi not start", "WiFi not started"]),
            Messages::new(
                Domain::GAI,
                gai::EAI_NONAME,
                &[OWN_MESSAGE],
                &[
                    "OSError: -202",
                    "getaddrinfo() returns 202",
                    "DNS lookup failed err=202",
                    "hostByName(): DNS Failed",
                    "Couldn't resolve IP address for '", // ESPHome
                ],
            ),
            said(esp::ERR_HTTP_READ_TIMEOUT, &["Connection timed out before data was ready!"]),
            said(
                esp::ERR_NO_MEM,
                &["Couldn't allocate memory to upgrade data buffer", "No mem for receive buffer"],
            ),
        ],
        ..general::SYSTEM
    },
    System {
        domains: &[Domain::WIFI],
        words: &[
            "wifi*",
            "wi-fi*",
            "wlan*",
            "wl0*",
            "sta_disconnected",
            "ssid*",
            "bssid*",
            "hostapd",
            "wpa_supplicant",
        ],
        codes: &[
            CodeForm::new(
                Domain::WIFI,
                // `Reason: 15 - 4WAY_HANDSHAKE_TIMEOUT`, `disconnect from ssid x, reason 201`, `(Reason: 6=CLASS2_FRAME...)`
                &["reason={number}", "reason code={number}", "wifi_reason={number}"],
                &[
                    (&[Before(&["-Way"])], NO), // `reason='4-Way Handshake Timeout'`
                    (
                        &[Mentions(&[
                            "ssid",
                            "ctrl-event",
                            "deauthenticat",
                            "disassociat",
                            "_eventcallback",
                            "wifi_reason",
                            "_onstaarduinoevent",
                            "no_ap_found",
                        ])],
                        SURE,
                    ),
                    (&[Mentions(&["softap", "station: ", "sta_", "access point"])], LIKELY),
                    (&[Itself], LIKELY),
                ],
            ),
            // CircuitPython: `ConnectionError: Unknown failure 205`
            CodeForm::new(
                Domain::WIFI,
                &["connectionerror: unknown failure {number}"],
                &[(&[Between(1, 255)], SURE)],
            ),
            // The log of Espressif's driver has the reason in front: `wifi:state: run -> init (0xc800)`
            // ESP8266: `state: 3 -> 0 (400)`
            CodeForm::new(
                Domain::WIFI,
                &["-> init ({hex}", "-> init (0x{hex}", "-> 0 ({hex}"],
                &[(&[Itself], LIKELY), (&[Earlier("state: ")], LIKELY)],
            )
            .read_by(of_state),
        ],
        texts: &[TextForm::new(&[], &[Client::ESPHOME], "reason='{text}'", &[OWN_MESSAGE])],
        names: &[NameForm::new(
            &[],
            Names::Prefixed(&["WIFI_REASON_", "WLAN_REASON_"]),
            Evidence::Name,
            &[OWN_NAME],
        )],
        messages: &[
            // Arduino's WiFi.status()
            joined(
                wifi::REASON_NO_AP_FOUND,
                &[
                    "WL_NO_SSID_AVAIL",
                    "Haven't to connect to a suitable AP now",
                    "WIF: Connect failed as AP cannot be reached",
                    "found, reconnect after 1s",                  // ESP8266
                    "ConnectionError: No network with that ssid", // CircuitPython
                ],
            ),
            joined(
                wifi::REASON_AUTH_FAIL,
                &["WL_CONNECT_FAILED", "WL_WRONG_PASSWORD", "WIF: Connect failed with AP incorrect password"],
            ),
            joined(
                wifi::REASON_BEACON_TIMEOUT,
                &[
                    "WL_CONNECTION_LOST",
                    "bcn_timout,ap_probe_send_start",
                    "bcn_timeout,ap_probe_send_start",
                    "ap_probe_send over",
                ],
            ),
            joined(wifi::REASON_4WAY_HANDSHAKE_TIMEOUT, &["WIF: Connect failed with AP timeout"]),
        ],
        ..general::SYSTEM
    },
];

const fn said(native: i32, texts: &'static [&'static str]) -> Messages {
    Messages::new(Domain::ESP, native, &[OWN_MESSAGE], texts)
}

const fn joined(native: i32, texts: &'static [&'static str]) -> Messages {
    Messages::new(Domain::WIFI, native, &[MESSAGE], texts)
}

/// The numbers of newlib, and those of Linux where it has none.
fn of_micropython(domain: Domain, number: i32) -> Option<(Code, Evidence)> {
    // A driver says -1 of anything.
    if number == -1 {
        return None;
    }
    // lwIP's own numbers, which getaddrinfo passes on.
    if matches!(number, -2 | -6) {
        return listed(Domain::GAI, gai::EAI_NONAME);
    }
    of_newlib(domain, number).or_else(|| listed(domain, number.checked_abs()?))
}

/// The reason stands in the higher byte; 0 is the program's own wish.
fn of_state(domain: Domain, number: i32) -> Option<(Code, Evidence)> {
    listed(domain, number >> 8 & 0xff)
}

/// Where mbedTLS has said why, the layers above it only repeat that it failed.
pub(super) const AFTER_TLS: &[Rule] = &[(&[Mentions(OF_TLS)], POSSIBLE)];
const OF_TLS: &[&str] =
    &["mbedtls_ssl_handshake returned -", "mbedtls_ssl_setup returned -", "_parse returned -"];

/// Most numbers of ESP-IDF are above those of anybody else.
const OF_ESP: &[Rule] = &[
    (&[Itself, Between(0x7000, 0x80ff), Mentions(OF_TLS)], POSSIBLE),
    (&[Itself, Between(0x101, 0xffff)], SURE),
    (&[Itself, Between(-1, -1)], POSSIBLE),
];
