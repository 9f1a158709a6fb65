//! Causes of the errors of ESP-IDF.

use super::{Known, cause, known};

const NVS: &str =
    "https://docs.espressif.com/projects/esp-idf/en/stable/esp32/api-reference/storage/nvs_flash.html";
const TLS: &str =
    "https://docs.espressif.com/projects/esp-idf/en/stable/esp32/api-reference/protocols/esp_tls.html";
const OTA: &str = "https://docs.espressif.com/projects/esp-idf/en/stable/esp32/api-reference/system/ota.html";

#[rustfmt::skip]
pub(super) const CAUSES: &[Known] = &[
    known(&["ESP_ERR_NO_MEM"], "the heap shrinks: something is not freed", &[
        cause("there is memory, but no block of this size", "heap_caps_get_largest_free_block(MALLOC_CAP_8BIT)",
            "allocate large buffers once at the start, or use PSRAM", "https://docs.espressif.com/projects/esp-idf/en/stable/esp32/api-reference/system/heap_debug.html"),
        cause("the heap is used up", "esp_get_minimum_free_heap_size()", "free what is not needed; TLS takes some 40 KB a connection", TLS),
    ]),
    known(&["ESP_ERR_NOT_FOUND"], "", &[
        cause("the partition is missing", "the log of the boot: its partition table", "choose a partition scheme with this file system, and call begin() with its label in partitions.csv",
            "https://github.com/joltwallet/esp_littlefs/issues/176").seen_in(&["littlefs", "spiffs"]),
        cause("the camera does not answer", "its flat cable, and the pins of the board", "press the cable in again, and choose the right CAMERA_MODEL",
            "https://randomnerdtutorials.com/esp32-cam-troubleshooting-guide/").seen_in(&["camera"]),
    ]),
    known(&["ESP_ERR_NOT_SUPPORTED"], "", &[
        cause("the camera is not known, or not reached", "", "press its cable in, choose the right CAMERA_MODEL; one without JPEG needs PIXFORMAT_RGB565",
            "https://github.com/espressif/arduino-esp32/issues/11950").seen_in(&["camera"]),
    ]),
    known(&["ESP_ERR_WIFI_CONN"], "", &[
        cause("the station still connects", "", "call begin() or esp_wifi_connect() once, and wait for the event; or disconnect first",
            "https://docs.espressif.com/projects/esp-idf/en/stable/esp32/api-guides/wifi.html").seen_in(&["connect"]).perhaps(),
    ]),
    known(&["ESP_FAIL"], "", &[
        cause("the I2C device does not answer", "", "check its address, the pins, its supply, and pull-ups of SDA and SCL",
            "https://docs.espressif.com/projects/esp-idf/en/v4.4/esp32/api-reference/peripherals/i2c.html").seen_in(&["i2c_master_cmd_begin", "i2c_master_write", "i2c_master_read"]),
        cause("the flash has no file system yet", "", "call begin(true), which formats it and loses what was there, or upload the data folder", "https://github.com/espressif/arduino-esp32/issues/638").seen_in(&["mounting spiffs", "mounting littlefs"]),
    ]),
    known(&["ESP_ERR_WIFI_NOT_INIT", "ESP_ERR_WIFI_NOT_STARTED"], "", &[
        cause("a call comes before Wi-Fi is up", "", "call esp_wifi_init(), set_mode() and start() first, in this order",
            "https://docs.espressif.com/projects/esp-idf/en/stable/esp32/api-guides/wifi.html"),
    ]),
    known(&["ESP_ERR_INVALID_STATE"], "", &[
        cause("the I2C device does not answer", "the line before: unexpected nack", "check its address, the pins, its supply, and pull-ups of SDA and SCL",
            "https://github.com/espressif/esp-idf/issues/14852").seen_in(&["i2c_master_transmit", "i2c_master_receive", "i2c_master_multi"]),
        cause("\"esp_event_loop_create_default\": it is there already", "", "create it once; take this call out of ESP_ERROR_CHECK, which ends the program",
            "https://docs.espressif.com/projects/esp-idf/en/stable/esp32/api-reference/system/esp_event.html"),
        cause("\"esp_bt_controller_init\"", "", "start Bluetooth once, and do not give its memory back before: esp_bt_controller_mem_release()",
            "https://github.com/nkolban/esp32-snippets/issues/922"),
        cause("a driver or the event loop is started twice", "the line before names the function",
            "start it once; of esp_event_loop_create_default() this error is harmless",
            "https://docs.espressif.com/projects/esp-idf/en/stable/esp32/api-reference/system/esp_event.html"),
    ]),
    known(&["ESP_ERR_TIMEOUT"], "", &[
        cause("an I2C device does not answer", "an I2C scanner finds no address", "check wiring, address and pull-ups of SDA and SCL",
            "https://docs.espressif.com/projects/esp-idf/en/stable/esp32/api-reference/peripherals/i2c.html").seen_in(&["i2c"]),
        cause("the SD card does not answer", "", "check wiring, supply and pull-ups of 10 kOhm; take short wires, and a slower clock",
            "https://docs.espressif.com/projects/esp-idf/en/stable/esp32/api-reference/peripherals/sd_pullup_requirements.html").seen_in(&["sdmmc", "sdspi", "the card", "sd card"]),
        cause("\"ADC2\": Wi-Fi uses it", "", "take a pin of ADC1: on the ESP32 GPIO32 to 39",
            "https://docs.espressif.com/projects/esp-idf/en/v4.4/esp32/api-reference/peripherals/adc.html"),
    ]),
    known(&["ESP_ERR_NVS_NOT_INITIALIZED"], "", &[
        cause("Arduino: Preferences in a global constructor", "", "call preferences.begin() in setup(), not before it", "https://github.com/espressif/arduino-esp32/issues/3421").seen_in(&["preferences.cpp"]),
        cause("Wi-Fi or Bluetooth starts before NVS", "", "call nvs_flash_init() at the beginning of app_main()",
            "https://github.com/sankarcheppali/esp_idf_esp32_posts/issues/2"),
    ]),
    known(&["ESP_ERR_NVS_NOT_FOUND"], "", &[
        cause("Arduino: opened for reading before the first write", "", "nothing is stored yet: take defaults; begin(NAME, false) makes the namespace", "https://github.com/espressif/arduino-esp32/issues/5160").seen_in(&["nvs_open failed"]),
        cause("at the first start after flashing", "", "harmless: take the default value, and write it", NVS),
    ]),
    known(&["ESP_ERR_NVS_NOT_ENOUGH_SPACE"], "", &[
        cause("the partition is full of old keys", "nvs_get_stats(): free_entries", "erase keys, or nvs_flash_erase() once, which forgets Wi-Fi too",
            "https://github.com/esphome/esphome/issues/14116"),
        cause("a blob is replaced by one of its size", "it is larger than half of the partition",
            "make the partition larger in partitions.csv: the old value stays until the new one is written", "https://github.com/espressif/esp-idf/issues/12506"),
    ]),
    known(&["ESP_ERR_NVS_NO_FREE_PAGES", "ESP_ERR_NVS_NEW_VERSION_FOUND"], "", &[
        cause("the partition table or the IDF version has changed", "", "nvs_flash_erase(), then nvs_flash_init(), as Espressif's examples do; what was stored is lost", NVS),
    ]),
    known(&["ESP_ERR_OTA_VALIDATE_FAILED"], "", &[
        cause("the download was cut, or is a web page", "the log says: \"invalid magic byte\"", "check the address: it must give the .bin itself", OTA),
        cause("the firmware is for another chip", "the log says: \"mismatch chip ID\"", "build it for this chip", OTA),
    ]),
    known(&["ESP_ERR_HTTP_CONNECT"], "", &[
        cause("the certificate is not trusted", "the log says: \"returned -0x2700\"", "give cert_pem, or .crt_bundle_attach = esp_crt_bundle_attach",
            "https://github.com/espressif/esp-idf/issues/3029"),
        cause("Wi-Fi has no address yet", "no \"got ip\" before it", "wait for IP_EVENT_STA_GOT_IP", TLS),
    ]),
    known(&["ESP_ERR_HTTP_FETCH_HEADER"], "", &[
        cause("the server is slower than timeout_ms", "curl -w '%{time_total}' URL", "raise timeout_ms: 5000 is the default",
            "https://github.com/espressif/esp-idf/issues/10900"),
        cause("the server had closed a kept connection", "errno 104 in the line before", "open a new connection; send it again only if it may run twice",
            "https://github.com/espressif/esp-idf/issues/7036"),
    ]),
    known(&["ESP_ERR_ESP_TLS_CANNOT_RESOLVE_HOSTNAME"], "", &[
        cause("the name ends in .local", "", "ask mDNS: mdns_query_a(), or give the address",
            "https://docs.espressif.com/projects/esp-protocols/mdns/docs/latest/en/index.html"),
        cause("DHCP gave no DNS server", "esp_netif_get_dns_info()", "set one in the router, or esp_netif_set_dns_info()", TLS),
    ]),
    known(&["ESP_ERR_ESP_TLS_FAILED_CONNECT_TO_HOST"], "", &[
        cause("no server listens there, or a firewall is between", "from another machine: nc -vz HOST PORT", "start it, open the port, or correct the address", TLS),
        cause("a broker that serves its own machine alone", "ss -ltn there: 127.0.0.1:1883", "let it listen on the network, as \"listener 1883\" of mosquitto",
            "https://mosquitto.org/documentation/migrating-to-2-0/"),
    ]),
    known(&["ESP_ERR_ESP_TLS_CONNECTION_TIMEOUT"], "", &[
        cause("the address is wrong, or a firewall drops it", "from another machine: nc -vz HOST PORT", "correct the address, open the port, and put both into one network",
            TLS).seen_in(&["esp-tls", "esp_tls"]).perhaps(),
    ]),
    known(&["ESP_ERR_ESP_TLS_TCP_CLOSED_FIN"], "", &[
        cause("the broker refuses the client", "its log, at the same second", "correct what it names: login, client id, protocol version",
            "https://github.com/esphome/esphome/issues/11027"),
    ]),
    known(&["ESP_ERR_MBEDTLS_SSL_SETUP_FAILED"], "", &[
        cause("\"No server verification option\": no CA is given", "", "set crt_bundle_attach = esp_crt_bundle_attach, or give the server's root CA", TLS),
        cause("the heap has no block for TLS buffers", "heap_caps_get_largest_free_block(MALLOC_CAP_8BIT)",
            "CONFIG_MBEDTLS_DYNAMIC_BUFFER=y, or a smaller CONFIG_MBEDTLS_SSL_IN_CONTENT_LEN", TLS),
    ]),
];
