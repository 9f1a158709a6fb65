//! Causes of the errors of lwIP.

use super::{Cause, Known, cause, known};

const MEMP: &str = "https://github.com/stm32duino/LwIP/issues/9";

/// Of errno: lwIP says ECONNRESET where others say ECONNREFUSED.
#[rustfmt::skip]
pub(super) const REFUSED: Cause = cause("lwIP: \"delayed connect error\"", "",
    "nobody listens there: start the server, or correct the port; mosquitto 2 needs listener 1883", "lwip-tcpip/lwip: src/api/err.c").seen_in(&["socket error on fd", "socket unable to connect: errno", "esp-tls"]);
#[rustfmt::skip]
pub(super) const NO_ROUTE: Cause = cause("ESP32: \"errno: 118\"", "",
    "the board has no address yet: wait until Wi-Fi is connected; with a fixed one correct the gateway", "lwip-tcpip/lwip: src/api/err.c").seen_in(&["errno 118", "esp-tls"]);

#[rustfmt::skip]
pub(super) const CAUSES: &[Known] = &[
    known(&["ERR_MEM"], "connections are not closed, or the peer reads nothing", &[
        cause("tcp_write() says so now and then", "",
            "harmless: the send buffer is full; send the rest from the sent callback", "https://github.com/esp8266/Arduino/pull/4265"),
        cause("\"memp_malloc: out of memory in pool\"", "LWIP_STATS: which pool rises without end",
            "close each connection also after an error; then raise in lwipopts.h MEMP_NUM_TCP_PCB, NETCONN",
            "https://github.com/eziya/STM32F4_HAL_ETH_MQTT_CLIENT/issues/2"),
        cause("\"could not allocate memory for pbuf\"", "MEM_SIZE in lwipopts.h", "raise MEM_SIZE, and write again from the sent callback, not in a loop",
            "https://github.com/strags/pico-rmiieth/issues/2").seen_in(&["could not allocate new pbuf", "mem_malloc: could not allocate"]),
        cause("\"pool MEMP_SYS_TIMEOUT is empty\"", "", "SNTP, MQTT and mDNS need timers of their own: raise MEMP_NUM_SYS_TIMEOUT in lwipopts.h",
            "https://github.com/raspberrypi/pico-sdk/issues/1281"),
        cause("tcp_new() gives NULL, or connect says so", "LWIP_STATS: the err of MEM TCP_PCB rises",
            "close connections, or raise MEMP_NUM_TCP_PCB (ESP-IDF: CONFIG_LWIP_MAX_ACTIVE_TCP)", "https://github.com/espressif/esp-idf/issues/9670"),
    ]),
    known(&["ERR_RTE"], "the interface has no address", &[
        cause("the program connects before DHCP is done", "the log has no address of the board yet",
            "connect when netif_is_up() and an address is there (ESP-IDF: IP_EVENT_STA_GOT_IP)", "https://github.com/me-no-dev/ESPAsyncTCP/pull/138"),
        cause("the gateway is missing, or outside of the netmask", "netif->gw, netif->netmask",
            "correct the static address, netmask and gateway", "https://github.com/khoih-prog/WebSockets2_Generic/issues/39"),
    ]),
    known(&["ERR_ABRT"], "", &[
        cause("more connections are open than there is room for", "it comes when another one is opened",
            "lwIP ends the oldest: close connections, or raise MEMP_NUM_TCP_PCB", MEMP),
        cause("the peer or the link is away", "ping it from another machine", "connect again when it is back",
            "https://github.com/eziya/STM32F4_HAL_LWIP_LAB/issues/2"),
    ]),
    known(&["ERR_USE"], "", &[
        cause("the port was closed a moment ago", "", "bind to port 0, or build with SO_REUSE and set SOF_REUSEADDR",
            "https://github.com/esp8266/Arduino/issues/4213"),
    ]),
];
