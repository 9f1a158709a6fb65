//! Causes of the errors of mbedTLS.

use super::{Cause, Known, cause, known};

const HEAP: &str =
    "https://docs.espressif.com/projects/esp-idf/en/latest/esp32/api-reference/protocols/mbedtls.html";
const PARSE: &str = "https://github.com/Mbed-TLS/mbedtls/issues/8555";
#[rustfmt::skip]
const NO_TLS: Cause = cause("the port speaks no TLS, or another version", "openssl s_client -connect HOST:PORT -tls1_2",
    "correct the port; build in the version that the server wants", "https://github.com/espressif/arduino-esp32/issues/8689");

#[rustfmt::skip]
pub(super) const CAUSES: &[Known] = &[
    known(&["MBEDTLS_ERR_X509_CERT_VERIFY_FAILED"], "the certificate or what the device trusts has to change", &[
        cause("the device's clock was never set", "print time(NULL): it says 1970",
            "set it by SNTP before the first connection", "https://github.com/espressif/esp-idf/issues/2296").seen_in(&["expired or not yet valid"]),
        cause("ESP8266: \"could not be linked to a trust anchor\"", "openssl s_client -connect HOST:443 -showcerts",
            "give setTrustAnchors() the root of that chain, and set the clock by configTime()",
            "https://arduino-esp8266.readthedocs.io/en/latest/esp8266wifi/bearssl-client-secure-class.html"),
        cause("ESP8266: \"server name was not found in the chain\"", "", "connect by the name in the certificate, not by address",
            "https://arduino-esp8266.readthedocs.io/en/latest/esp8266wifi/bearssl-client-secure-class.html"),
        cause("the CA of the server is not on the device", "openssl s_client -connect HOST:443 -showcerts",
            "embed the root of that chain, not the server's certificate; or esp_crt_bundle_attach",
            "https://github.com/espressif/arduino-esp32/issues/10728"),
        cause("the name is not that of the certificate", "mbedtls_ssl_get_verify_result has the bit 0x04",
            "connect by the name, not by address; mbedtls_ssl_set_hostname, common_name",
            "https://github.com/espressif/esp-idf/issues/12311"),
    ]),
    known(&["MBEDTLS_ERR_X509_FATAL_ERROR"], "", &[
        cause("ESP-IDF's bundle of certificates cannot check this one", "the line before it says why",
            "update the bundle, or give the server's root CA; after \"PK verify failed\" free memory", "https://github.com/espressif/esp-idf/issues/14470").seen_in(&["esp-tls", "crt-bundle"]),
    ]),
    known(&["MBEDTLS_ERR_SSL_ALLOC_FAILED", "MBEDTLS_ERR_SSL_ALLOC_FAILED@1", "MBEDTLS_ERR_MPI_ALLOC_FAILED",
        "MBEDTLS_ERR_X509_ALLOC_FAILED", "PSA_ERROR_INSUFFICIENT_MEMORY"], "a handshake needs about 40 KB of heap at once", &[
        cause("little heap is free, or in small pieces", "heap_caps_get_largest_free_block(MALLOC_CAP_8BIT)",
            "end other TLS connections first; CONFIG_MBEDTLS_DYNAMIC_BUFFER, or external RAM", HEAP),
        cause("\"esp-aes\": internal RAM for DMA is used up", "", "move large buffers to PSRAM, and raise CONFIG_SPIRAM_MALLOC_RESERVE_INTERNAL",
            "https://docs.espressif.com/projects/esp-idf/en/stable/esp32/api-guides/external-ram.html"),
        cause("it fails after hours", "the free heap falls with each connection",
            "free what each try took: mbedtls_ssl_free, esp_http_client_cleanup", "https://github.com/espressif/esp-idf/issues/9078"),
    ]),
    known(&["MBEDTLS_ERR_SSL_INVALID_RECORD", "MBEDTLS_ERR_SSL_INVALID_RECORD@1"], "no repeat helps", &[
        cause("the port speaks no TLS", "openssl s_client -connect HOST:PORT",
            "take the port for TLS (443, 8883), or leave TLS out", "https://github.com/78/xiaozhi-esp32/issues/7"),
        cause("\"bad message length\"", "MBEDTLS_SSL_MAX_CONTENT_LEN, or IN_CONTENT_LEN, below 16384", "the record does not fit into the input buffer: set it to 16384",
            "https://github.com/eziya/STM32F4_HAL_LWIP_LAB/issues/3"),
        cause("the record does not fit into the input buffer", "MBEDTLS_SSL_IN_CONTENT_LEN below 16384",
            "set it to 16384, or let the server send smaller records",
            "https://github.com/SuperHouse/esp-open-rtos/issues/729"),
    ]),
    known(&["MBEDTLS_ERR_SSL_FATAL_ALERT_MESSAGE", "MBEDTLS_ERR_SSL_FATAL_ALERT_MESSAGE@1"],
        "the server refuses: its log says why", &[
        cause("\"is a fatal alert message (msg 40)\"", "openssl s_client -connect HOST:443 -tls1_2",
            "build in a cipher and curve that the server has; set the host name (SNI)",
            "https://github.com/Mbed-TLS/mbedtls/issues/503"),
        cause("the server is asked by address, or has other ciphers", "openssl s_client -connect HOST:443 -tls1_2",
            "connect by name (SNI), and build in a cipher and curve that the server has: ECDHE with AES-GCM", "https://github.com/espressif/esp-idf/issues/15423").seen_in(&["-0x7780", "-30592", "0x7780"]).perhaps(),
        cause("this device is the server: \"esp_https_server\"", "which client calls: a browser, an app",
            "the client refuses its certificate: accept it there, or install the CA that signed it",
            "https://github.com/hoeken/PsychicHttp/issues/39").seen_in(&["esp_tls_create_server_session failed", "esp_https_server"]),
        cause("the server wants a client certificate", "the server's log",
            "give the certificate and key that belong together: clientcert, clientkey", "https://github.com/espressif/arduino-esp32/issues/5710")
            .seen_in(&["data_to_read() ... -30592", "read error ... -0x7780"]).perhaps(),
    ]),
    known(&["MBEDTLS_ERR_SSL_BAD_INPUT_DATA"], "", &[
        cause("a record is too large, or the connection was closed", "the debug log of mbedTLS",
            "set CONFIG_MBEDTLS_SSL_IN_CONTENT_LEN to 16384; let no task read while another closes",
            "https://github.com/espressif/esp-protocols/issues/858").seen_in(&["esp-tls"]).perhaps(),
    ]),
    known(&["MBEDTLS_ERR_SSL_CONN_EOF@1", "MBEDTLS_ERR_NET_CONN_RESET@1"], "the other end, or something between, does not want this connection", &[
        NO_TLS,
        cause("AWS IoT does not know the device's certificate", "its state in the console", "activate it, and take the endpoint of the same account and region",
            "https://docs.aws.amazon.com/iot/latest/developerguide/diagnosing-connectivity-issues.html"),
    ]),
    known(&["MBEDTLS_ERR_SSL_CONN_EOF", "MBEDTLS_ERR_NET_CONN_RESET"], "the other end, or something between, does not want this connection", &[
        NO_TLS,
        cause("the connection was idle", "",
            "harmless: connect again when you need it; or a keep-alive shorter than the server's limit", HEAP),
    ]),
    known(&["MBEDTLS_ERR_NET_RECV_FAILED", "MBEDTLS_ERR_NET_SEND_FAILED", "MBEDTLS_ERR_NET_RECV_FAILED@1", "MBEDTLS_ERR_NET_SEND_FAILED@1"],
        "the link below TLS breaks", &[
        cause("the other end has closed it, or Wi-Fi broke", "the line before, with errno; RSSI below -75",
            "connect again; if it stays: a better signal, and a keep-alive shorter than the server's limit",
            "https://github.com/espressif/arduino-esp32/issues/6165").seen_in(&["write", "read", "send", "recv", "fetch_input"]),
    ]),
    known(&["MBEDTLS_ERR_NET_CONNECT_FAILED"], "the server is not reached: TLS has not begun yet", &[
        cause("address or port is wrong, or a firewall is between", "from another machine: nc -vz HOST PORT", "correct them; wait until Wi-Fi has an address",
            "https://github.com/espressif/esp-idf/issues/3192"),
    ]),
    known(&["MBEDTLS_ERR_RSA_PUBLIC_FAILED", "MBEDTLS_ERR_RSA_PRIVATE_FAILED"], "", &[
        cause("memory ran out in the calculation", "free heap below 40 KB", "free heap before the connection: end other TLS connections, smaller buffers, PSRAM, gc.collect()",
            "https://github.com/micropython/micropython/issues/5543").seen_in(&["-4290", "-4310", "0x4290", "0x4310", "-17040", "-17168", "alloc"]),
    ]),
    known(&["MBEDTLS_ERR_PEM_INVALID_DATA"], "", &[
        cause("the text has lost its line ends", "print it: each line must end", "write \\n at the end of each line of the string",
            "https://github.com/espressif/esp-idf/issues/5177").seen_in(&["parse"]),
    ]),
    known(&["MBEDTLS_ERR_SSL_PEER_CLOSE_NOTIFY"], "", &[
        cause("the other end has finished", "", "harmless: connect again when you need it",
            "https://github.com/Mbed-TLS/mbedtls/issues/5103"),
    ]),
    known(&["MBEDTLS_ERR_X509_INVALID_FORMAT", "MBEDTLS_ERR_PEM_NO_HEADER_FOOTER_PRESENT", "MBEDTLS_ERR_PK_KEY_INVALID_FORMAT",
        "MBEDTLS_ERR_X509_CERT_UNKNOWN_FORMAT"], "", &[
        cause("the length leaves the NUL at the end out", "", "pass strlen(pem) + 1, or sizeof of the array", PARSE),
        cause("the text has lost its line ends", "print it: each line must end", "write \\n at the end of each line of the string",
            "https://github.com/espressif/esp-idf/issues/5177"),
    ]),
    known(&["MBEDTLS_ERR_SSL_WANT_READ", "MBEDTLS_ERR_SSL_WANT_WRITE"], "", &[
        cause("the socket does not block", "", "harmless: wait for the socket, then make the same call again",
            "https://github.com/Mbed-TLS/mbedtls/blob/v3.6.6/include/mbedtls/ssl.h"),
    ]),
    // Within the handshake nobody has finished.
    known(&["MBEDTLS_ERR_SSL_PEER_CLOSE_NOTIFY@1"], "", &[]),
];
