//! Messages without a code from ESP-IDF, Arduino, esptool, littlefs, lwIP, Wi-Fi, modems and CoAP.

use super::uninformative::{doubt, harmless, notice};
use crate::finding::UninformativeText;
use crate::form::{Sign::*, *};

const WRONG_FIRMWARE_URL: &str = "what came is no firmware, or was cut off; open the address with curl -v: it must give the .bin itself, with its length";
pub(super) const HOLD_BOOT: &str = "the chip is not in download mode; hold BOOT (GPIO0 to GND) while the upload begins; else another cable or port";
const UNFORMATTED: &str = "the flash has no file system yet, or another one; call begin(true), which formats it and loses what was there, or upload the data folder";
const ACCESS_POINT: &str = "the Wi-Fi device is in use, or cannot be an access point; end wpa_supplicant and NetworkManager on it, rfkill unblock wifi, and see iw list: AP";
const SEARCHING: &str = "the modem finds no network yet; wait some minutes; if it stays: antenna, the APN before it registers, and the kind of network that the SIM may use";
const REFUSED: &str = "the network refuses this SIM; activate it, and look at its contract: the APN, and whether it may use this kind of network";
const NOT_SEARCHING: &str =
    "the modem has no network and looks for none; check SIM and antenna, then AT+COPS=0 lets it search";
const WRONG_KEY: &str =
    "the other end refuses the key; make a new identity and key with the security code under the gateway";
const NO_SERVER: &str = "no connection to the server was made; look whether Wi-Fi has an address, then at host and port; for https give the server's root CA, and set the clock";
const SLOW_SERVER: &str = "the server did not answer in time; raise the timeout: http.setTimeout(15000)";
const NO_ROOM: &str = "the firmware is larger than its place; make it smaller, or flash by cable a partition table with larger apps: the files on the flash may be lost";
const NO_OTA: &str = "the partition table has no second place for firmware; flash by cable one with otadata, \
    ota_0 and ota_1: the files on the flash may be lost";
const TWICE: &str = "the network interface is made a second time; call esp_netif_create_default_wifi_sta() once, and not beside Arduino's WiFi";
const NOT_OPEN: &str = "a file of LittleFS is used though it is not open, or is opened twice; look at what lfs_file_open() returns, and close it once";
const CUT_OFF: &str = "the connection broke within the request; call http.end(), and begin() anew; read back before you repeat a POST";
const NO_WEBSOCKET: &str = "the server began no WebSocket; correct path and port, and ws:// or wss://: an answer 301 asks for wss://";

/// A program speaks of CoAP, a modem or Wi-Fi and of a failure in words of its own: guesses.
pub(super) const COAP: &[Rule] = &[(&[Mentions(&["coap", "lwm2m", "tradfri"])], POSSIBLE)];
pub(super) const MODEM: &[Rule] = &[(&[Mentions(&["modem", "gprs", "gsm", "lte"])], POSSIBLE)];
pub(super) const WIFI: &[Rule] = &[(&[Mentions(&["wifi", "wi-fi", "ssid"])], POSSIBLE)];

const NO_ANSWER: &str = "the CoAP device or server is silent; look whether it runs, at its address, and let UDP 5683 or 5684 pass; with DTLS check identity and key";
const NO_DATA: &str = "the modem has no data connection; check APN, signal (AT+CSQ), registration (AT+CREG?) and the SIM's contract";
const NO_WIFI: &str = "the device is not in the Wi-Fi; check name and password, that it is 2.4 GHz, and the distance; try WPA2 in place of WPA3";

#[rustfmt::skip]
pub(super) const COAP_GUESSES: &[UninformativeText] = &[
    doubt("timed out", NO_ANSWER), doubt("timeout", NO_ANSWER), doubt("no response", NO_ANSWER), doubt("no reply", NO_ANSWER),
    notice("failed to connect", NO_ANSWER), notice("unable to connect", NO_ANSWER), notice("could not connect", NO_ANSWER),
];
#[rustfmt::skip]
pub(super) const MODEM_GUESSES: &[UninformativeText] = &[
    notice("failed to connect", NO_DATA), notice("unable to connect", NO_DATA), notice("could not connect", NO_DATA),
    notice("connection failed", NO_DATA), notice("connect failed", NO_DATA), notice("not connected", NO_DATA),
    notice("device is not enabled", "the modem is off; switch it on: mmcli -m any --enable"), notice("call-failed", REFUSED),
];
#[rustfmt::skip]
pub(super) const WIFI_GUESSES: &[UninformativeText] = &[
    notice("failed to connect", NO_WIFI), notice("unable to connect", NO_WIFI), notice("could not connect", NO_WIFI),
    notice("connection failed", NO_WIFI), notice("connect failed", NO_WIFI), notice("not connected", NO_WIFI),
    doubt("connection lost", NO_WIFI), doubt("lost connection", NO_WIFI), doubt("disconnected", NO_WIFI),
];

#[rustfmt::skip]
pub(super) const TEXTS: &[UninformativeText] = &[
    // File systems on ESP32 and ESP8266
    notice("SPIFFS: mount failed", UNFORMATTED),
    notice("Mounting SPIFFS failed! Error: -1", UNFORMATTED),
    notice("Mounting LITTLEFS failed! Error: -1", UNFORMATTED),
    notice("esp_littlefs: Failed to initialize LittleFS", "the file system was not mounted; the line before it says why: a blank flash, or no such partition"),
    notice("] open(): /{file} does not exist",
        "there is no such file on the flash; upload the data folder (pio run -t uploadfs), and begin the path with /"),
    // Updates over the air
    notice("Failed to get image length from http response", WRONG_FIRMWARE_URL),
    notice("Verify Bin Header Failed", WRONG_FIRMWARE_URL),
    notice("Magic byte is not 0xE9", WRONG_FIRMWARE_URL),
    notice("Magic byte is wrong, not 0xE9", WRONG_FIRMWARE_URL),
    notice("Wrong Magic Byte", WRONG_FIRMWARE_URL),
    notice("New Binary Does Not Fit Flash Size", "the firmware was built for another flash size; choose the size that the board has"),
    notice("Passive OTA partition not found", NO_OTA), notice("esp_ota_ops: not found ota data", NO_OTA), notice("esp_ota_ops: not found otadata", NO_OTA),
    notice("suitable Passive OTA partition could not be found", NO_OTA),
    notice("doesn't fit in partition length", NO_ROOM), notice("begin(): Bad Size Given", NO_ROOM), notice("ERROR[4]: Not Enough Space", NO_ROOM),
    notice("Could Not Activate The Firmware", WRONG_FIRMWARE_URL),
    notice("Update end failed! Error: ", "the update did not fit or was cut off; flash once by cable, with a partition table that has two places for firmware"),
    notice("Preparing OTA partition failed!", "the partition table has no second place for firmware, or one too small; flash once by cable"),
    // HTTP and WebSocket of ESP-IDF
    notice("HTTP_CLIENT: Out of buffer", "the answer's head or the request is larger than the buffer; raise buffer_size and buffer_size_tx"),
    notice("Buffer length is small to fit all the headers", "the request's head is larger than the buffer; raise buffer_size_tx"),
    notice("Header fields are too long for server to interpret", "the browser sends more than the server reads; raise CONFIG_HTTPD_MAX_REQ_HDR_LEN"),
    harmless("URI '/favicon.ico' not found", "the browser asks for an icon that the device does not have; nothing to do"),
    notice("esp_transport_connect() failed", "no connection was made; the line before it says why; its errno 119 means nothing"),
    notice("esp_transport_connect() failed with -1, transport_error=ESP_OK", NO_WEBSOCKET),
    doubt("Error transport_poll_write", "the link took no data in time, and the WebSocket is closed; give the send call a longer timeout, send less at once, and look at the Wi-Fi signal"),
    doubt("connected(): Disconnected: RES:", "the other end has closed the connection, as is normal after an HTTP answer; else its log has the reason; connect again"),
    notice("esp-tls: create_ssl_handle failed", "TLS was not set up; the line before it says why: memory, or a certificate that is missing or cannot be read"),
    notice("_poll(): rx timeout", "a client of the async server sent nothing in time, and was closed; harmless, if it is a browser's spare connection; else look at the Wi-Fi signal"),
    doubt("_poll(): ack timeout", "the other end did not confirm what was sent; look at the Wi-Fi signal, and switch its sleep off: WiFi.setSleep(false), unless Bluetooth runs"),
    notice("Server certificate not found in esp_http_client config",
        "the device has nothing to check the server by; set crt_bundle_attach = esp_crt_bundle_attach, or cert_pem"),
    // The chip
    notice("lfs_mlist_isopen(", NOT_OPEN), notice("file->flags & LFS_F_OPENED", NOT_OPEN),
    notice("Superblock {n} has become unwritable", "the flash does not keep what is written; check the driver's erase and block size, and whether the chip is write-protected"),
    // Arduino's HTTPClient
    notice("Error on sending POST: -1", NO_SERVER),
    doubt("error(-11): read Timeout", SLOW_SERVER), doubt("Error on sending POST: -11", SLOW_SERVER),
    doubt("error(-3): send payload failed", CUT_OFF), doubt("error(-5): connection lost", CUT_OFF), notice("error(-2): send header failed", CUT_OFF),
    notice("nvs_flash/src/nvs_", "what is stored in NVS is damaged; esptool.py erase_flash, then upload anew: all that the device stored is lost"),
    notice("flash read err, 1000", "the chip cannot read its flash; keep GPIO12 free or low at the start, check the supply, then upload bootloader, partition table and program anew"),
    harmless("No core dump partition found", "the flash has no place for crash reports; nothing to do"),
    notice("Stack canary watchpoint triggered", "a task has used up its stack; give it more at xTaskCreate, and take large arrays off the stack"),
    notice("A stack overflow in task", "a task has used up its stack; give it more at xTaskCreate, and take large arrays off the stack"),
    notice("CORRUPT HEAP:", "the program writes beyond a buffer, or frees it twice; switch heap poisoning on: CONFIG_HEAP_POISONING_COMPREHENSIVE"),
    notice("Interrupt wdt timeout on CPU", "interrupts were off for too long; keep interrupt routines short, without printing"),
    notice("invalid header: 0xffffffff", "the flash has no program; upload one; for ESP32 with its bootloader and partition table"),
    notice("No bootable app partitions in the partition table", "no program was found in the flash; upload it anew, with its partition table"),
    notice("PSRAM ID read error", "the board has no external RAM, or of another kind; switch it off, or choose quad or octal as the module has"),
    harmless("larger than the size in the binary image header", "the program was built for a smaller flash; nothing to do, unless it needs all of it"),
    notice("smaller than the size in the binary image header", "the program was built for a larger flash than there is; choose the size that the board has"),
    notice("i2cCheckLineState(): Bus Invalid State", "the I2C lines are held low; check wiring, pull-ups and the device's supply"),
    notice("i2cRead returned Error", "the I2C device does not answer; check address, wiring and pull-ups"),
    notice("I2C transaction unexpected nack detected", "the I2C device does not answer; check address, wiring and pull-ups"),
    // Uploads: esptool, PlatformIO
    notice("Timed out waiting for packet header", HOLD_BOOT),
    notice("No serial data received", HOLD_BOOT),
    notice("Changing baud rate to {line}No serial data received", "the serial line does not work at the higher speed; take upload_speed 115200, or a short cable"),
    notice("Could not open {port}, the port doesn't exist", "the serial port is not there, in use or not allowed; choose the board's port, close the serial monitor; on Linux: usermod -a -G dialout USER, then log in again"),
    notice("Wrong boot mode detected", HOLD_BOOT),
    notice("Invalid head of packet", "the serial line garbles data; take a short cable, and a lower upload_speed: 115200"),
    notice("Packet content transfer stopped", "the serial line garbles data; take a short cable, and a lower upload_speed: 115200"),
    notice("The chip stopped responding", "the board was reset in the middle; take another cable or supply, and a lower upload_speed"),
    // Wi-Fi of ESP-IDF
    notice("sta is connecting, return error", "the station still connects; wait for its event before you call connect() again"),
    notice("wifi: alloc eb", "Wi-Fi gets no memory; free heap before it starts, or make its buffers fewer: CONFIG_ESP_WIFI_DYNAMIC_TX_BUFFER_NUM"),
    notice("wifi:alloc eb", "Wi-Fi gets no memory; free heap before it starts, or make its buffers fewer: CONFIG_ESP_WIFI_DYNAMIC_TX_BUFFER_NUM"),
    notice("wifi: mem fail", "Wi-Fi gets no memory; free heap before it starts, or make its buffers fewer: CONFIG_ESP_WIFI_DYNAMIC_TX_BUFFER_NUM"),
    notice("wifi:mem fail", "Wi-Fi gets no memory; free heap before it starts, or make its buffers fewer: CONFIG_ESP_WIFI_DYNAMIC_TX_BUFFER_NUM"),
    notice("wifi:Expected to init {n} rx buffer", "Wi-Fi gets no memory; start it before Bluetooth and large buffers, or with fewer buffers"),
    notice("Association refused temporarily", "the access point lets the station in a little later; wait; if it stays, switch its protected management frames (PMF) to optional"),
    harmless("wifi:<ba-add>idx", "station and access point agree to acknowledge frames in blocks; nothing to do"),
    notice("Should enable WiFi modem sleep when both", "Wi-Fi and Bluetooth share one radio, and Wi-Fi has to sleep; take WiFi.setSleep(false) or WIFI_PS_NONE out"),
    notice("if_key is NULL or duplicate key", TWICE), notice("assert failed: esp_netif_create_default_wifi", TWICE),
    notice("STA is connected, disconnect before connecting to new ap", "the station is connected already; call disconnect() first"),
    harmless("authmode threshold changes from OPEN to WPA2", "with a password the station joins no weaker network than WPA2; nothing to do"),
    harmless("failed to validate PHY data partition", "at the first start the radio is calibrated anew; nothing to do"),
    harmless("failed to load RF calibration data", "at the first start the radio is calibrated anew; nothing to do"),
    notice("(Invalid mbox)", "the program uses the network before it has begun; call WiFi.begin() or mode() before servers and clients"),
    notice("Required to lock TCPIP core functionality", "a library calls lwIP from a wrong task; update AsyncTCP and ESPAsyncWebServer to ESP32Async's releases"),
    notice("start_ssl_client(): Connect to Server failed", "the server is not reached, and TLS has not begun; correct address and port, and wait until Wi-Fi has an address"),
    // Wi-Fi on Linux
    notice("CTRL-EVENT-ASSOC-REJECT {detail}status_code=16",
        "the access point broke the login off, mostly over WPA3 or the driver; set it to WPA2 alone, and update firmware-brcm80211"),
    notice("CTRL-EVENT-ASSOC-REJECT {detail}status_code=17", "the access point has as many stations as it takes; raise its limit, or choose another"),
    notice("auth_failures={n} duration={n} reason=CONN_FAILED", "the station waits after failed tries; the lines before say why"),
    notice("auth_failures={n} duration={n} reason=AUTH_FAILED", "the password of the Wi-Fi is wrong, or the user of a company's network; correct it"),
    harmless("CTRL-EVENT-SCAN-FAILED", "the driver was busy, and the station looks for networks again; nothing to do, unless it comes all the time"),
    notice("Could not configure driver mode", ACCESS_POINT),
    notice("nl80211 driver initialization failed", ACCESS_POINT),
    notice("Could not connect to kernel driver", ACCESS_POINT),
    notice("ctrl_iface exists and seems to be in use", "another wpa_supplicant has this interface; end it: NetworkManager or dhcpcd starts one, too"),
    notice("Failed to connect to non-global ctrl_ifname", "no wpa_supplicant runs for this interface; start it: systemctl start wpa_supplicant@wlan0"),
    notice("Secrets were required, but not provided", "the password of the Wi-Fi is missing or wrong; run nmcli device wifi connect NAME password PASSWORD"),
    notice("The Wi-Fi network could not be found", "no network of this name is in reach; check the name, and nmcli device wifi rescan"),
    notice("not found from the channel list of the current mode", "the channel is not allowed here; set country_code and another channel in hostapd.conf"),
    harmless("Registration to specific type not supported", "the driver lacks something that nobody needs; nothing to do"),
    harmless("ignore list count incremented", "this access point has failed, and others are tried first; nothing to do; the lines before say why"),
    // Modems
    doubt("(UNKNOWN[27])", "the modem gave no reason, and the message may have gone out; check credit and service centre before you repeat it"),
    notice("operator-determined-barring", "the network does not let this SIM have data; ask the operator"),
    notice("unknown-apn", "the network does not know this APN; correct it"),
    notice("option-unsubscribed", "the SIM's contract has no data with this APN; correct the APN, or ask the operator"),
    notice("user-authentication-failed", "the network refuses user or password of the APN; correct them"),
    notice("QMI protocol error (14): 'CallFailed'", "the network refused the data connection; correct the APN: mmcli -m any --simple-connect=apn=NAME"),
    notice("QMI protocol error (3): 'Internal'", "the modem's firmware failed; restart it: mmcli -m any --reset, or unplug it"),
    notice("QMI protocol error ({n}): '", "the modem refuses the request, as the word in quotes says; restart it, and correct APN and SIM if it stays"),
    harmless("Missing +CRSM prefix", "the SIM was not ready yet, and ModemManager asks again; nothing to do"),
    notice("QMI protocol error (26): 'NoEffect'", "the data connection is there already, or left over; disconnect first, then connect"),
    harmless("Network is already opened", "the modem has its data connection already; go on"),
    notice("+NETOPEN: 1", "the modem got no data connection, or has it already; set the APN with AT+CGDCONT, then AT+NETCLOSE and AT+NETOPEN"),
    notice("\"pdpdeact\"", "the network has ended the data connection; activate it again: AT+QIDEACT=1, AT+QIACT=1"),
    notice("+QMTOPEN: {n},-1", "the modem got no connection to the broker; correct address and port; with TLS the three certificates of AT+QSSLCFG and the clock"),
    notice("+QMTOPEN: {n},3", "the modem has no data connection; activate it: AT+QIACT=1"),
    notice("+QMTCONN: {n},0,5", "the broker refuses this client; correct client id, user name and password"),
    notice("+QMTCONN: {n},0,4", "the broker refuses user name or password; correct them"),
    notice("+QMTSTAT: {n},1", "the broker has closed the connection; open it again, and give each device its own client id"),
    notice("+QIOPEN: {n},565", "the modem finds no address for the name; correct it, or set a name server with AT+QIDNSCFG"),
    notice("+QIOPEN: {n},566", "the server does not answer the modem; correct address and port"),
    notice("+CMQTTCONNLOST", "the broker has closed the connection; open it again, and give each device its own client id"),
    notice("+PDP: DEACT", "the network has ended the data connection; begin again: AT+CIPSHUT, then the APN"),
    notice("+CSQ: 99,99", "the modem hears no network; connect the antenna, at the socket named MAIN"),
    notice("+CREG: {n},0", NOT_SEARCHING),
    notice("+CREG: {n},2", SEARCHING),
    notice("+CREG: {n},3", REFUSED),
    notice("+CREG: {n},4", SEARCHING),
    notice("+CGREG: {n},0", NOT_SEARCHING),
    notice("+CGREG: {n},2", SEARCHING),
    notice("+CGREG: {n},3", REFUSED),
    notice("+CGREG: {n},4", SEARCHING),
    notice("+CEREG: {n},0", NOT_SEARCHING),
    notice("+CEREG: {n},2", SEARCHING),
    notice("+CEREG: {n},3", REFUSED),
    notice("+CEREG: {n},4", SEARCHING),
    notice("+CGATT: 0", "the modem is not attached to the network's data; wait until AT+CREG? says 1 or 5, then AT+CGATT=1"),
    notice("unable to register with the network", SEARCHING),
    notice("modem_chat_script_abort", "the modem does not answer Zephyr; check its supply, the pins of the serial line and the baud rate"),
    notice("+CPIN: SIM PIN", "the SIM wants its PIN; give its own with AT+CPIN, or switch the PIN off in a telephone; three wrong ones lock the SIM"),
    notice("+CPIN: NOT READY", "the SIM does not answer; turn it, clean its contacts, then restart the modem"),
    notice("UNDER-VOLTAGE {what}WN", "the modem's supply breaks down; give it 4 V with 2 A and a capacitor of 1000 uF"),
    notice("+HTTPACTION: {n},601", "the modem has no network; activate the data connection first: AT+SAPBR=1,1"),
    notice("+HTTPACTION: {n},603", "the modem finds no address for the name; correct the URL, or set a name server with AT+CDNSCFG"),
    notice("Probably phone not connected", "the modem does not answer at this port; take its other ttyUSB, connection = at115200, and end ModemManager"),
    notice("Error opening device. Unknown, busy or no permissions", "the port is in use or not allowed; stop ModemManager, and add the user to dialout"),
    notice("Error opening device, you don't have permissions", "the user may not use this port; run usermod -a -G dialout USER, then log in again"),
    notice("Error opening device, it doesn't exist", "the modem is not at this port; see ls /dev/serial/by-id, and correct device in gammurc"),
    notice("Can not access SIM card", "the modem sees no SIM; put one in the right way round, then restart the modem"),
    harmless("not supported by any plugin", "ModemManager looked at a device that is no modem; nothing to do"),
    harmless("cannot connect to proxy: Could not connect", "ModemManager starts the proxy itself next; nothing to do"),
    notice("No modems were found", "no modem is there yet; wait half a minute after plugging in, then see lsusb: some need usb_modeswitch"),
    notice("couldn't find modem", "there is no modem of this number; see mmcli -L: the number rises with each restart"),
    doubt("transaction {n} aborted, but message is not abortable", "the modem does not answer; restart it, and see whether its firmware is known to stop"),
    // CoAP: libcoap, aiocoap, Tradfri
    notice("received alert, peer has been invalidated", WRONG_KEY),
    notice("no PSK identity for given realm", "the program gave libcoap no identity and key; give both: coap-client -u IDENTITY -k KEY"),
    notice("Identity (PSK) not defined", "the program gave libcoap no identity; give it: coap-client -u IDENTITY -k KEY"),
    notice("Pre-shared key (PSK) not defined", "the program gave libcoap no key; give it: coap-client -u IDENTITY -k KEY"),
    notice("DTLS retransmit timeout", "the other end does not answer the handshake; correct address, port 5684, identity and key: a wrong key gets no answer"),
    harmless("Insufficient space for broadcast addresses", "the machine has more addresses than libcoap looks at; nothing to do"),
    harmless("can not be represented as errno, setting -1", "aiocoap gave a request up that had timed out; look at the lines before"),
    notice("receiving CoAP response message: 28", "the device did not answer in time; look whether it runs, and at its address"),
    harmless("recent handshakes, left", "the server tidies up after a handshake that failed; nothing to do"),
    doubt(".RuntimeException: Evicted!", "the server had no room for this connection; raise DTLS.MAX_CONNECTIONS, or let old ones end earlier"),
    notice("Processing new CLIENT_HELLO from peer", "a client sent a broken greeting, and the server dropped it; harmless, if it is a stranger; else look at its DTLS library"),
    notice("doesn't match data {n}", "a part of the handshake is broken or missing; the other DTLS library splits it wrongly: upgrade that"),
];

/// HTTPClient says so of each connection that fails. Where TLS has given its own number, that says more.
pub(super) const WITHOUT_TLS: &[Rule] = &[(&[Mentions(&["_handle_error()"])], POSSIBLE), (&[], LIKELY)];
pub(super) const UNCONNECTED: &[UninformativeText] =
    &[notice("error(-1): connection refused", NO_SERVER), notice("error(-1): connection failed", NO_SERVER)];

const NO_NAME: &str = "the board has no network yet, or no name server; wait until Wi-Fi has an address, give a fixed address its DNS server, and write the host alone, without http://";
const NO_ADDRESS: &str = "the board has no address, or no way there; wait until Wi-Fi is connected; with a fixed address correct the gateway";
const NO_SOCKET: &str =
    "the board has no socket left; close each response and connection: close(), stop(), http.end()";
const AXTLS: &str = "the ESP8266's axTLS lacks the ciphers that this server wants (ECDHE); take an ESP32, or Arduino with BearSSL";
const RUNS: &str = "mosquitto runs already, mostly as a service; use that one, or stop it first: systemctl stop mosquitto, net stop mosquitto";
const LOCAL: &str = "the broker is off, or serves its own machine alone; start it; mosquitto 2 needs listener 1883 and a login in its file";
const NO_BUFFER: &str = "the Wi-Fi has no buffer left, or the receiver is away; wait some milliseconds, then send again, and send more slowly";

/// What an errno means on a board or at a broker, where the causes of Linux do not fit.
#[rustfmt::skip]
pub(super) const CAUSES: &[UninformativeText] = &[
    // MicroPython, CircuitPython
    notice("[Errno 12] ENOMEM", "the board has no memory or socket left; close() each response and socket, and call gc.collect(); TLS needs some 40 KB"),
    notice("[Errno 19] ENODEV", "the I2C device does not answer; see i2c.scan(), then correct address, pins and pull-ups; of an SD card check wiring and FAT"),
    notice("[Errno {n}] ETIMEDOUT", "a sensor or a server is silent; of a sensor check pins, supply and pull-ups (i2c.scan()); of a server Wi-Fi, address and port"),
    notice("in measure{line}] ETIMEDOUT", "the DHT sensor is silent; check its pin, supply and pull-up, and wait 2 seconds between calls of measure()"),
    notice("in connect{line}[Errno 104] ECONNRESET", "lwIP says so of a port where nobody listens; start the server, or correct address and port; mosquitto 2 needs listener 1883"),
    notice("in connect{line}[Errno 113] ECONNABORTED", "the server is silent, or Wi-Fi is not up; correct address and port, open its firewall, and wait for isconnected()"),
    notice("[Errno {n}] EHOSTUNREACH", NO_ADDRESS), notice("OSError: 118", NO_ADDRESS),
    notice("OSError: -202", NO_NAME), notice("OSError: -2", NO_NAME), notice("OSError: -6", NO_NAME),
    notice("[Errno 30] Read-only filesystem", "CircuitPython leaves the flash to the computer; write storage.remount(\"/\", readonly=False) into boot.py, behind a test of a pin: then the computer cannot write"),
    notice("OSError: 28", "the board's flash is full; see os.statvfs('/'), and remove files that you have copied or do not need"),
    notice("OSError: -40", AXTLS), notice("Error: SSL error 40", AXTLS),
    notice("OSError: 23", NO_SOCKET), notice("connect(): socket: 23", NO_SOCKET),
    // ESP-IDF, Arduino
    notice("hostByName(): DNS Failed", NO_NAME), notice("getaddrinfo() returns 202", NO_NAME), notice("DNS lookup failed err=202", NO_NAME),
    notice("could not send data: 118", NO_ADDRESS),
    notice("could not send data: 12", NO_BUFFER), notice("Error occurred during sending: errno 12", NO_BUFFER),
    notice("write(): fail on fd {n}, errno: 11,", "the other end reads no more, or is gone, and earlier parts may be out; call stop(), connect again, and look at the Wi-Fi signal"),
    harmless("flush(): fail on fd {n}, errno: 11,", "harmless, there was no more to read; nothing to do"),
    notice("setSocketOption(): fail on", "an option was set before the socket was open; call setTimeout() and setNoDelay() after connect(); mostly it is harmless"),
    notice("connect(): Setsockopt '", "the socket did not take its timeout, and the connection goes on without; update Arduino's core"),
    notice("Sec-WebSocket-Accept not found", NO_WEBSOCKET), notice("Error read response for Upgrade header", NO_WEBSOCKET),
    notice("HTTP Request failed; URL: {url}; Error: connection refused",
        "Arduino says so of each connection that fails, in DNS and TLS too; check host and port; https needs some 40 KB of free heap"),
    // CoAP, MQTT
    notice("No reply in {n}s", NO_ANSWER), notice("Retransmit counter exceeded", NO_ANSWER),
    notice("listen socket on port {line}Error: Address already in use", RUNS), notice("listen socket on port {line}Error: Only one usage", RUNS),
    notice("ipv6 listen socket on port {line}Error: Address not available",
        "mosquitto has no listener in its file, and tries ::1, which the container lacks; write listener 1883 and a login into mosquitto.conf"),
    notice("mosquitto_sub {line}Error: Connection refused", LOCAL), notice("mosquitto_pub {line}Error: Connection refused", LOCAL),
    notice("WebSocket connection to {url}:1883/{path} failed", "port 1883 speaks no WebSocket; take the broker's port for that; mosquitto: listener 9001, and protocol websockets below it"),
    // Zephyr
    notice("<err> {module}getaddrinfo", "the board has no network yet, or no name server; wait for its address or the LTE link; without DHCP set CONFIG_DNS_SERVER1"),
];

/// What other programs could print, too: sure enough only where the line speaks of a board, a modem, Wi-Fi or CoAP.
pub(super) const EVERYDAY_RULES: &[Rule] = &[
    (
        &[Mentions(&[
            "esp32",
            "esp8266",
            "esp_",
            "esp-",
            "esphome",
            "arduino",
            ".cpp:",
            "wlan",
            "wpa_",
            "net_config",
            "coap",
            "tradfri",
            "[http",
            "ota",
            "modem",
            "at+",
            "sim800",
            "pppd",
            "httpd",
            "littlefs",
            "spiffs",
            "vfs_api",
            "upload",
            "openocd",
            "in procedure",
        ])],
        LIKELY,
    ),
    (&[AnyNamed], NO),
    (&[OtherNamed], NO),
    (&[Part], POSSIBLE),
    (&[Whole], POSSIBLE),
];

#[rustfmt::skip]
pub(super) const EVERYDAY: &[UninformativeText] = &[
    notice("error has occurred while mounting", UNFORMATTED),
    notice("File system is not mounted", "the program reads before begin() has succeeded; look what begin() returns, and call it first"),
    notice("Complete headers were not received", WRONG_FIRMWARE_URL),
    notice("Connection closed before complete data was received!", WRONG_FIRMWARE_URL),
    notice("Server Did Not Report Size", "the server sends no Content-Length; let it send the file itself, not in chunks"),
    notice("Complete data was not received", WRONG_FIRMWARE_URL),
     
    notice("Partition Could Not be Found", "the partition table has no second place for firmware; choose a scheme with OTA"),
    notice("Firmware upgrade failed", "the update was not taken, and the old firmware runs on; the line before it says why"),
    notice("failed, error: connection refused", NO_SERVER),
    notice("failed, error: connection failed", NO_SERVER),
    notice("failed, error: not connected", "no connection to the server was made; look whether Wi-Fi has an address, then at host and port"),
    doubt("failed, error: read Timeout", SLOW_SERVER),
    doubt("failed, error: connection lost", "the server closed the connection without an answer; read back before you repeat a POST; call http.end() after each request"),
    doubt("failed, error: send payload failed", CUT_OFF),
    notice("failed, error: send header failed", "the connection was closed before the request; call http.end(), and begin() anew"),
    notice("failed, error: no HTTP server", "what answers there speaks no HTTP; correct port and http:// or https://"),
    notice("response code: -1", NO_SERVER), notice("HTTP Response code: -1", NO_SERVER),
    doubt("response code: -11", SLOW_SERVER), doubt("HTTP Response code: -11", SLOW_SERVER),
    notice("waiting for download", "the chip waits for an upload, since GPIO0 was low at its start; let BOOT go, free that pin, and press reset"),
    notice("DNS Fail", "the module finds no address for the name; correct it, or set a name server"),
    notice("link is not valid", "the module has no connection of this number; open it first: AT+CIPSTART"),
    notice("request URI/header too long", "the browser sends more than the server reads; raise CONFIG_HTTPD_MAX_REQ_HDR_LEN and CONFIG_HTTPD_MAX_URI_LEN"),
    notice("Authentication with {ap} timed out", "the access point did not answer the login; check the password, set it to WPA2 alone, or go nearer"),
    notice("NO CARRIER", "the modem's connection has ended or was not made; check APN, signal and contract"),
    notice("CONNECT FAIL", "the modem got no connection to the server; check address and port, the APN, and the signal with AT+CSQ"),
    notice("invalidate peer", WRONG_KEY),
    notice("retransmission #", "no answer came yet, and libcoap sends it again; if it stays: start the device, correct its address, and let UDP 5683 pass"),
    notice("Registration Failed! 504", "the LwM2M server did not answer; correct its address and port: 5683, with DTLS 5684"),
];
