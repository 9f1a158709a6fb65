//! ESP-IDF: startup, crashes, resets and drivers.

use crate::clients::uninformative::{doubt, harmless, notice};
use crate::finding::UninformativeText;

const NULL: &str = "the program used a bad pointer, mostly a null one, and the board restarts; decode the line Backtrace: monitor_filters = esp32_exception_decoder, or idf.py monitor";
const JUMPED: &str = "the program jumped to where no code is: a null callback, a full stack, or a task that returned; end tasks with vTaskDelete(NULL), and decode the line Backtrace";
const FLASH_OFF: &str = "an interrupt ran code from the flash while that was written; mark it and what it calls IRAM_ATTR, its data DRAM_ATTR, and print nothing there";
const HEAP: &str = "the heap is damaged: the program wrote beyond a buffer, or freed it twice; switch CONFIG_HEAP_POISONING_COMPREHENSIVE on, and decode the line Backtrace";
const HANGS: &str = "a watchdog restarted the board while it started: it cannot read its flash, or the supply breaks in; free GPIO12, choose flash mode DIO, and upload all parts anew";
const UNREADABLE: &str = "the ESP32 cannot start what is in its flash; free GPIO12, choose flash mode DIO, and upload bootloader, partition table and program anew";
const TABLE: &str = "the partition table is missing, damaged, or made for a larger flash; choose the flash size of the board, and upload with bootloader and table";
const CHIP: &str = "the program was built for another revision of the chip; lower its least revision in menuconfig (ESP32_REV_MIN), or take another board";
const PSRAM: &str = "the external RAM does not answer; choose its mode as the module has it (quad or octal), or switch it off; on some boards GPIO16 and 17, or 35 to 37, belong to it";
const OLD_DRIVER: &str = "the program has the old and the new driver of this device at once; take one for all, as by an update of the library that has the old one";
const I2C: &str = "the I2C device does not answer; check address, wiring, its supply, and pull-ups of 4.7 kOhm on SDA and SCL";
const I2C_LOW: &str = "something holds an I2C line low; check wiring and supply, put pull-ups of 4.7 kOhm on SDA and SCL, and power the device off and on";
const CARD: &str = "the SD card does not answer; check wiring, supply and pull-ups of 10 kOhm, take short wires, and a slower clock";
const CARD_FORMAT: &str =
    "the SD card has no FAT; copy what is on it on a computer, then format it as FAT32 there";
const PHY: &str = "the Ethernet chip does not answer; check its address, MDC and MDIO, its reset or power pin, and the clock on GPIO0 or 17";
const BLE: &str =
    "the Bluetooth device did not answer or went away; go nearer, connect again, and stop the scan before it";
const UPDATE_BROKE: &str =
    "the update broke off, and the old firmware runs on; go nearer to the access point, and try again";
const TWO_THREADS: &str = "lwIP was called from two threads or an interrupt at once, or a buffer was freed twice; call its raw API under LOCK_TCPIP_CORE(), and use a socket from one task";
const NO_PEER: &str = "the ESP-NOW peer did not confirm; correct its MAC address, put both on one channel (the router's, if one is in a Wi-Fi), and keep it awake";

#[rustfmt::skip]
pub(in crate::clients) const TEXTS: &[UninformativeText] = &[
    // Crashes of ESP-IDF
    notice("Guru Meditation Error: Core",
        "the program crashed, and the board restarts; decode the line Backtrace: monitor_filters = esp32_exception_decoder, or idf.py monitor"),
    notice("Guru Meditation Error: {core}(LoadProhibited)", NULL),
    notice("Guru Meditation Error: {core}(StoreProhibited)", NULL),
    notice("Guru Meditation Error: {core}(Load access fault)", NULL),
    notice("Guru Meditation Error: {core}(Store access fault)", NULL),
    notice("Guru Meditation Error: {core}(LoadStoreError)", NULL),
    notice("Guru Meditation Error of type", NULL),
    notice("Guru Meditation Error: {core}(LoadStoreAlignment)",
        "the program read a number at an odd address; copy it with memcpy() in place of a cast, and decode the line Backtrace"),
    notice("Guru Meditation Error: {core}(InstrFetchProhibited)", JUMPED),
    notice("Guru Meditation Error: {core}(Instruction access fault)", JUMPED),
    notice("Guru Meditation Error: {core}(IllegalInstruction)", JUMPED),
    notice("Guru Meditation Error: {core}(Illegal instruction)", JUMPED),
    notice("Guru Meditation Error: {core}(Double exception)", JUMPED),
    notice("Guru Meditation Error: {core}(IntegerDivideByZero)", "the program divided by zero, and the board restarts; decode the line Backtrace"),
    notice("Guru Meditation Error: {core}(Coprocessor exception)", "an interrupt calculated with float, which it may not; use whole numbers there"),
    notice("Guru Meditation Error: {core}(Cache", FLASH_OFF),
    notice("Cache disabled but cached memory region accessed", FLASH_OFF),
    notice("Guru Meditation Error: {core}(Interrupt wdt timeout", "interrupts were off for too long; keep interrupt routines short, without printing, delays and locks"),
    notice("Guru Meditation Error: {core}(Unhandled debug exception)",
        "a task has used up its stack; give it more at xTaskCreate, and take large arrays off the stack; the line below names the task"),
    notice("Stack protection fault", "a task has used up its stack; give it more at xTaskCreate, and take large arrays off the stack"),
    notice("Stack smashing protect failure", "the program wrote beyond an array on the stack; decode the line Backtrace, and look at its lengths"),
    notice("abort() was called at PC",
        "the program ended itself: an assert, or no memory for new; the line before says which; decode the line Backtrace"),
    notice("assert failed: xQueue", "a queue or semaphore is used before it was made, or after it was deleted; make it first, and look what its creation returns"),
    notice("assert failed: xTaskPriorityDisinherit", "one task took a mutex, and another gave it back; let the same task do both, or take a binary semaphore"),
    notice("assert failed: heap_caps_free", "the program frees what is no memory of the heap; decode the line Backtrace"),
    notice("assert failed: multi_heap", HEAP),
    notice("assert failed: block_", HEAP),
    notice("assert failed: remove_free_block", HEAP),
    notice("assert failed: insert_free_block", HEAP),
    notice("assert failed: tlsf_", HEAP),
    notice("assert failed: spinlock_acquire", "a lock was used before it was made, or memory is damaged; look at static mutexes, and decode the line Backtrace"),
    notice("assert failed: tcpip_", "the program uses the network before it has begun; call WiFi.begin() or mode() before servers and clients"),
    notice("assert failed: udp_new_ip_type", "a library calls lwIP from a wrong task; update AsyncUDP, AsyncTCP and ESPAsyncWebServer"),
    notice("Task watchdog got triggered",
        "a task keeps the processor for seconds; call delay(1) or vTaskDelay(1) in its long loops; the lines below name the task and its core")
        .or(&["did not reset the watchdog in time"]),
    notice("did not reset the watchdog in time{line} - async_tcp",
        "a handler of the async server takes seconds, or calls delay(); set a flag there, answer at once, and do the work in loop()"),
    notice("esp_task_wdt_reset({n}): task not found", "this task feeds a watchdog that does not watch it; call esp_task_wdt_add(NULL) in it first, or leave the reset out"),
    notice("should not return, Aborting now", "the function of a task has ended; let it loop, or end it with vTaskDelete(NULL)"),
    notice("ISR not in IRAM!", "the function of an interrupt lies in the flash; write IRAM_ATTR before its name"),
    notice("Brownout detector was triggered",
        "the supply voltage dropped, mostly as Wi-Fi began to send; take a short cable and a supply with 1 A, and put 470 uF near the module")
        .or(&["rst:0xf ("]),
    // Why it restarted
    notice("rst:0x10 (", HANGS),
    notice("rst:0x7 (", HANGS),
    notice("rst:0x9 (", HANGS),
    notice("rst:0x8 (", "interrupts were off for too long, or the start hangs; the lines above say which; keep interrupt routines short"),
    notice("rst:0xc (", "the program restarted the board: a crash, or ESP.restart(); the lines above say which"),
    notice("rst:0x3 (", "the program restarted the board: a crash, or ESP.restart(); the lines above say which"),
    harmless("rst:0x1 (", "the board was switched on, or its reset pressed; nothing to do; if it comes by itself, check the supply"),
    harmless("rst:0x5 (", "the board woke from deep sleep; nothing to do"),
    harmless("rst:0x15 (", "the upload tool or the monitor has reset the board by USB; nothing to do"),
    notice("(DOWNLOAD_BOOT", "the chip waits for an upload, since GPIO0 was low at its start; let BOOT go, free that pin, and press reset"),
    notice("ets_main.c", UNREADABLE),
    notice("csum err:", UNREADABLE),
    notice("ets_loader.c", UNREADABLE),
    notice("Checksum failed. Calculated", UNREADABLE),
    notice("flash_parts: partition {n} invalid", TABLE),
    notice("Failed to verify partition table", TABLE),
    notice("Partition table MD5 mismatch", TABLE),
    notice("exceeds flash chip size", TABLE),
    notice("Factory app partition is not bootable", UNREADABLE),
    // The chip and its memory
    notice("but app is built with multi-core support", "this chip has one core; set CONFIG_FREERTOS_UNICORE, or choose a board with -solo1"),
    notice("chip revision check failed", CHIP),
    notice("Image requires chip rev", CHIP),
    notice("PSRAM chip not found or not supported", PSRAM),
    notice("PSRAM chip is not connected", PSRAM),
    notice("Failed to init external RAM", PSRAM),
    notice("SPI SRAM memory test fail", PSRAM),
    notice("External RAM failed memory test", PSRAM),
    notice("driver_ng is not allowed to be used with", OLD_DRIVER),
    notice("CONFLICT! The new", OLD_DRIVER),
    notice("Call nvs_flash_init before starting WiFi/BT", "NVS was not begun; call nvs_flash_init() at the beginning of app_main()"),
    notice("Running app has not confirmed state", "the last update still waits for its confirmation; call esp_ota_mark_app_valid_cancel_rollback() once all runs, then update"),
    notice("XMC startup flow failed", UNREADABLE),
    // I2C, cards, camera, pins
    notice("I2C hardware timeout detected", I2C),
    notice("I2C software timeout", I2C),
    notice("I2C transaction timeout detected", I2C),
    notice("I2C transaction failed", I2C),
    notice("I2C hardware NACK detected", I2C),
    notice("i2cRead(): ", I2C),
    notice("i2cWriteReadNonStop returned Error", I2C),
    notice("i2cWriteReadNonStop(): ", I2C),
    notice("clear bus failed", I2C_LOW),
    notice("Bus already started in Slave Mode", "Wire was begun with an address, which makes a slave; write Wire.begin(SDA, SCL), both as int"),
    notice("Wire.cpp:{line}requestFrom()", I2C),
    notice("send_op_cond (1) returned", CARD),
    notice("send_if_cond (1) returned", CARD),
    notice("sdmmc_card_init failed", CARD),
    notice("sdmmc_send_cmd returned", CARD),
    notice("failed to mount card (13)", CARD_FORMAT),
    notice("There is no valid FAT volume", CARD_FORMAT),
    notice("failed to mount card (", CARD),
    notice("f_mount failed: (3)", CARD),
    notice("f_mount failed: (1)", CARD),
    harmless("GPIO isr service already installed", "two libraries asked for the same thing; nothing to do"),
    notice("GPIO number error", "this pin does not exist, or cannot be an output: on the ESP32 34 to 39 read alone, and have no pull-ups; take another"),
    notice("requested frequency and duty resolution can not be achieved", "PWM so fast has no room for so many steps; take fewer bits or a lower frequency: 10 bits at 5 kHz"),
    notice("uart driver error", "the serial port was not begun; call Serial1.begin() or uart_driver_install() first"),
    notice("UART driver already installed", "the serial port was begun twice; begin it once"),
    notice("UART buffer full", "more came than the program reads; read it more often, or raise the buffer: Serial1.setRxBufferSize(1024) before begin()"),
    notice("Camera init failed with error 0x20001", "the camera does not answer; press its flat cable in again, and choose the right CAMERA_MODEL"),
    notice("Camera init failed with error 0x20002", "the camera does not take this frame size; choose a smaller one"),
    notice("Camera init failed with error 0x20003", "the camera does not take this format; choose PIXFORMAT_JPEG, or RGB565 for one without JPEG"),
    notice("failed with error 0x20004", "the camera is another than the program was built for; press its flat cable in again, and choose the right sensor"),
    notice("Camera init failed with error 0xffffffff", "the camera's driver did not start, mostly for want of memory; switch PSRAM on, or take a smaller frame size and fb_count = 1"),
    notice("LEDC is not initialized", "PWM is used before it is set up; call ledcAttach() first, in Arduino 2 ledcSetup(), in ESP-IDF ledc_timer_config()"),
    notice("i2c driver install error", "the I2C driver is started twice; begin Wire or the bus once"),
    harmless("SPI bus already initialized", "two libraries start the same SPI bus; nothing to do, if they have the same pins; else give each its own bus"),
    notice("gpio_num error", "this pin does not exist, or cannot be an output: on the ESP32 34 to 39 read alone; take another"),
    notice("esp_tls_conn_read error, errno=No more processes", "nothing came within the time; raise timeout_ms, and read again: the connection still stands"),
    notice("esp_transport_read returned:-26880", "nothing came within the time; raise timeout_ms, and read again: the connection still stands"),
    doubt("Send Status: Delivery Fail", NO_PEER), doubt("Send Status: Fail", NO_PEER),
    // Ethernet
    notice("No PHY device detected", PHY),
    notice("Detect PHY address failed", PHY),
    notice("emac_esp32_init{line}reset timeout", PHY),
    notice("esp.emac: {call}reset timeout", PHY),
    notice("auto negotiation timeout", "the Ethernet chip found no partner; plug the cable in, and check the switch"),
    // Servers and clients of ESP-IDF
    notice("httpd_server_init: error in", "the HTTP server does not start: its port or control port is taken; stop the first one, or set server_port and ctrl_port"),
    harmless("httpd_sock_err: error in recv", "the browser closed the connection; nothing to do"),
    doubt("httpd_sock_err: error in send", "the browser closed the connection before it had the answer; nothing to do, unless it stays: then answers are too slow"),
    doubt("httpd_sock_err: error in send : 11", "the client took no data in time; raise send_wait_timeout, send less at once, and look at the Wi-Fi signal"),
    notice("_handleRequest(): request handler not found", "a client asked for a path that has no server.on(); harmless, if it is /favicon.ico or onNotFound() serves it"),
    notice("Websocket client is not connected", "nothing was sent; send after WEBSOCKET_EVENT_CONNECTED; the lines before say why it broke"),
    notice("Config option max_open_sockets is too large", "the HTTP server wants more sockets than there are; raise CONFIG_LWIP_MAX_SOCKETS, or lower max_open_sockets"),
    notice("no slots left for registering handler", "the HTTP server has no room for this address; raise max_uri_handlers"),
    notice("reach max_redirection_count", "the server sends this client on and on; ask for the last address itself, and raise max_redirection_count"),
    notice("This authentication method is not supported", "the server wants another login than Basic or Digest; send the token as a header yourself"),
    notice("URL redirection Failed", "the file was moved, and the new address fails; give that address itself"),
    notice("Writing Partition Failed", UPDATE_BROKE),
    notice("Received incorrect http status", "the server gave no file; open the address with curl -v, and correct it"),
    // Bluetooth
    notice("esp_bluedroid_init", "Bluetooth does not start; begin it once, and give it memory: a partition scheme with more room, or NimBLE"),
    notice("lld_pdu_get_tx_flush_nb HCI packet count mismatch", "the Bluetooth connection broke; connect again; if it stays, update ESP-IDF"),
    notice("BT_HCI: hci cmd timeout", "the Bluetooth part hangs; restart the board, and update ESP-IDF"),
    notice("BT_APPL: gattc_conn_cb: if={n}reason", BLE),
    notice("GATT_INTERNAL_ERROR", BLE),
    notice("Disconnected, reason: 0x08", BLE),
    notice("disconnect; reason=520", BLE),
    harmless("disconnect; reason=531", "the other end has finished; nothing to do; connect again when you need it"),
    harmless("disconnect; reason=534", "this end has closed the Bluetooth connection; nothing to do"),
    notice("disconnect; reason=574", BLE),
    // ESPHome
     
    // ESP8266's updates, HTTP and TLS
     
    notice("response code: -2", "the connection was closed before the request; call http.end(), and begin() anew"),
    notice("response code: -4", "no connection to the server was made; look whether Wi-Fi has an address, then at host and port"),
    doubt("response code: -5", "the server closed the connection without an answer; read back before you repeat a POST; call http.end() after each request"),
    // MicroPython, CircuitPython
    notice("MQTT socket: OSError(-1", "the board did not reach the broker; wait until wlan.isconnected(), then check address and port"),
    notice("Repeated connect failures", "the board did not reach the broker; check Wi-Fi, address and port; for 8883 give ssl_context"),
    doubt("PINGRESP not returned from broker", "the broker is gone or too slow; connect again, and call loop() more often than keep_alive"),
     
     
    // lwIP, Zephyr's network
    notice("pbuf_free: p->ref > 0", TWO_THREADS), notice("recv for wrong pcb!", TWO_THREADS), notice("Function called without core lock", TWO_THREADS),
    notice("tcp_receive: valid queue length", TWO_THREADS), notice("pcb->snd_queuelen >= pbuf_clen", TWO_THREADS),
     
];
