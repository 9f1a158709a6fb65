//! ESP-IDF: `esp_err_t`, what its functions return, `esp-tls` and the HTTP client among them.
//!
//! A log has the number in hex (`0x1105`), in decimal (`4357`), or the name. Wi-Fi says why it left in numbers of its own:
//! [`wifi`](crate::wifi). A number below -1 in a line of esp-tls is one of [`mbedtls`](crate::mbedtls).
//!
//! Worked example: a device sends a measurement by `esp_http_client_perform()`, which returns 0x7004. The request is out, and
//! no header of the answer came: the server may have stored it, `esp:28676`, maybe applied. With 0x7002 no connection was made,
//! and nothing was sent: it can send again.

use crate::rows::*;

/// What is written to flash when this comes may be there in part.
#[track_caller]
const fn stored(native: i32, name: &'static str, message: &'static str) -> RowDecl {
    row(native, name, Kind::IO, message).origin(Origin::STORAGE)
}

/// No connection was made, and nothing was sent.
#[track_caller]
const fn dial(native: i32, name: &'static str, kind: Kind, message: &'static str) -> RowDecl {
    row(native, name, kind, message).effect(Effect::NOT_APPLIED).origin(Origin::TRANSPORT)
}

/// The connection is of no use any more, and what was sent is in doubt.
#[track_caller]
const fn link(native: i32, name: &'static str, kind: Kind, message: &'static str) -> RowDecl {
    row(native, name, kind, message)
        .advice(Advice::RECONNECT).effect(Effect::MAYBE_APPLIED).lost(Lost::LINK).origin(Origin::TRANSPORT)
}

/// A call that failed before anything was done.
#[track_caller]
const fn not_done(native: i32, name: &'static str, kind: Kind, message: &'static str) -> RowDecl {
    row(native, name, kind, message).effect(Effect::NOT_APPLIED)
}

#[rustfmt::skip]
const ROWS: &[RowDecl] = &[
    row(-1, "ESP_FAIL", Kind::UNKNOWN, "it failed without a reason; read the lines of the log before this one"),
    row(0, "ESP_OK", Kind::OK, "nothing failed; nothing to do"),

    // esp_err.h
    row(0x101, "ESP_ERR_NO_MEM", Kind::EXHAUSTED, "the heap has no block of this size; free some, or ask for less")
        .errno(Errno::ENOMEM),
    row(0x102, "ESP_ERR_INVALID_ARG", Kind::INVALID_ARGUMENT, "an argument is not allowed; correct the call"),
    row(0x103, "ESP_ERR_INVALID_STATE", Kind::FAILED_PRECONDITION,
        "the driver or module is in the wrong state for this call; start it first, or do not start it twice"),
    row(0x104, "ESP_ERR_INVALID_SIZE", Kind::INVALID_ARGUMENT, "a size is not allowed here; correct it"),
    row(0x105, "ESP_ERR_NOT_FOUND", Kind::NOT_FOUND, "what was asked for is not there; check its name or number"),
    row(0x106, "ESP_ERR_NOT_SUPPORTED", Kind::UNSUPPORTED,
        "this chip or this build cannot do it; switch it on in menuconfig, or do without"),
    row(0x107, "ESP_ERR_TIMEOUT", Kind::TIMEOUT, "it took too long; read back, and check the wiring or the other side"),
    row(0x108, "ESP_ERR_INVALID_RESPONSE", Kind::PROTOCOL, "the answer is none that was expected; check its model and the wiring"),
    row(0x109, "ESP_ERR_INVALID_CRC", Kind::CORRUPT, "a checksum is wrong; read again, and check the wiring or the data")
        .severity(Severity::ERROR),
    row(0x10a, "ESP_ERR_INVALID_VERSION", Kind::UNSUPPORTED, "the data or the chip has another version; take the software that fits"),
    row(0x10b, "ESP_ERR_INVALID_MAC", Kind::INVALID_ARGUMENT, "the MAC address is none that may be used; set a valid one"),
    row(0x10c, "ESP_ERR_NOT_FINISHED", Kind::BUSY, "an operation is not done yet; wait for its end"),
    row(0x10d, "ESP_ERR_NOT_ALLOWED", Kind::PERMISSION_DENIED, "this may not be done here; do without it, or change the configuration"),

    // nvs.h
    row(0x1101, "ESP_ERR_NVS_NOT_INITIALIZED", Kind::MISUSE, "NVS is not started; call nvs_flash_init() first"),
    row(0x1102, "ESP_ERR_NVS_NOT_FOUND", Kind::NOT_FOUND,
        "this key or namespace was never written; take a default value"),
    row(0x1103, "ESP_ERR_NVS_TYPE_MISMATCH", Kind::INVALID_ARGUMENT,
        "the value was stored with another type; read it as that, or erase the key"),
    row(0x1104, "ESP_ERR_NVS_READ_ONLY", Kind::READ_ONLY, "the handle was opened for reading; open it with NVS_READWRITE")
        .advice(Advice::FIX_REQUEST),
    row(0x1105, "ESP_ERR_NVS_NOT_ENOUGH_SPACE", Kind::EXHAUSTED,
        "the NVS partition is full, and the value was not stored; erase keys, or make the partition larger")
        .advice(Advice::FIX_CONFIG).errno(Errno::ENOSPC),
    row(0x1106, "ESP_ERR_NVS_INVALID_NAME", Kind::INVALID_ARGUMENT, "the name of the namespace is not allowed; take 1 to 15 characters"),
    row(0x1107, "ESP_ERR_NVS_INVALID_HANDLE", Kind::MISUSE, "the NVS handle is closed; open it, and close it once").lost(Lost::HANDLE),
    // Upstream: the value is written, and the old one goes at the next start.
    stored(0x1108, "ESP_ERR_NVS_REMOVE_FAILED", "the new value is stored, and the old one not yet removed; restart, then read it")
        .effect(Effect::APPLIED),
    row(0x1109, "ESP_ERR_NVS_KEY_TOO_LONG", Kind::TOO_LARGE, "the key is longer than 15 characters; shorten it"),
    row(0x110a, "ESP_ERR_NVS_PAGE_FULL", Kind::INTERNAL, "a page of NVS is full, which no call should say; report it"),
    row(0x110b, "ESP_ERR_NVS_INVALID_STATE", Kind::FAILED_PRECONDITION,
        "an earlier error left NVS unusable; call nvs_flash_init() again, open the handles again, and read back")
        .advice(Advice::RECONNECT).effect(Effect::MAYBE_APPLIED).lost(Lost::HANDLE),
    row(0x110c, "ESP_ERR_NVS_INVALID_LENGTH", Kind::TOO_LARGE, "the buffer is smaller than the value; ask for its length first"),
    row(0x110d, "ESP_ERR_NVS_NO_FREE_PAGES", Kind::CORRUPT,
        "the NVS partition has no free page, as after its size changed; erase it with nvs_flash_erase(), which forgets all values")
        .advice(Advice::FIX_CONFIG).severity(Severity::ERROR),
    row(0x110e, "ESP_ERR_NVS_VALUE_TOO_LONG", Kind::TOO_LARGE, "the value is longer than NVS takes; store it as a blob, or in a file"),
    row(0x110f, "ESP_ERR_NVS_PART_NOT_FOUND", Kind::NOT_FOUND, "the partition table has no such NVS partition; add it to partitions.csv")
        .advice(Advice::FIX_CONFIG),
    row(0x1110, "ESP_ERR_NVS_NEW_VERSION_FOUND", Kind::UNSUPPORTED,
        "a newer firmware has written NVS; take that one, or nvs_flash_erase(), and what is stored there is lost"),
    stored(0x1111, "ESP_ERR_NVS_XTS_ENCR_FAILED", "a value could not be encrypted, and was not stored; check the keys")
        .effect(Effect::NOT_APPLIED),
    row(0x1112, "ESP_ERR_NVS_XTS_DECR_FAILED", Kind::CORRUPT, "a value could not be decrypted; check that the keys are those it was written with"),
    row(0x1113, "ESP_ERR_NVS_XTS_CFG_FAILED", Kind::INVALID_ARGUMENT, "the keys of the encrypted NVS were not taken; check them"),
    row(0x1114, "ESP_ERR_NVS_XTS_CFG_NOT_FOUND", Kind::NOT_FOUND, "the encrypted NVS has no keys; give them to nvs_flash_secure_init()"),
    row(0x1115, "ESP_ERR_NVS_ENCR_NOT_SUPPORTED", Kind::UNSUPPORTED, "this build has no encrypted NVS; set CONFIG_NVS_ENCRYPTION"),
    row(0x1116, "ESP_ERR_NVS_KEYS_NOT_INITIALIZED", Kind::FAILED_PRECONDITION, "the key partition is empty; make keys with nvs_flash_generate_keys()"),
    row(0x1117, "ESP_ERR_NVS_CORRUPT_KEY_PART", Kind::CORRUPT, "the key partition is damaged; without its keys the values are lost"),
    row(0x1118, "ESP_ERR_NVS_CONTENT_DIFFERS", Kind::INTERNAL, "a comparison inside NVS, which no call should return; report it"),
    row(0x1119, "ESP_ERR_NVS_WRONG_ENCRYPTION", Kind::FAILED_PRECONDITION,
        "the NVS partition is marked for flash encryption; take the flag encrypted off it in partitions.csv")
        .advice(Advice::FIX_CONFIG),

    // ulp_fsm_common.h
    row(0x1201, "ESP_ERR_ULP_SIZE_TOO_BIG", Kind::TOO_LARGE, "the ULP program does not fit; raise CONFIG_ULP_COPROC_RESERVE_MEM"),
    row(0x1202, "ESP_ERR_ULP_INVALID_LOAD_ADDR", Kind::INVALID_ARGUMENT, "the ULP program would lie outside of its memory; correct the address"),
    row(0x1203, "ESP_ERR_ULP_DUPLICATE_LABEL", Kind::INVALID_ARGUMENT, "two labels of the ULP program have one number; change one"),
    row(0x1204, "ESP_ERR_ULP_UNDEFINED_LABEL", Kind::INVALID_ARGUMENT, "the ULP program jumps to a label that is not there; add it"),
    row(0x1205, "ESP_ERR_ULP_BRANCH_OUT_OF_RANGE", Kind::OUT_OF_RANGE, "a jump of the ULP program is too far; use BX"),

    // esp_ota_ops.h
    row(0x1501, "ESP_ERR_OTA_PARTITION_CONFLICT", Kind::FAILED_PRECONDITION,
        "the update would overwrite the firmware that runs; write to esp_ota_get_next_update_partition()"),
    row(0x1502, "ESP_ERR_OTA_SELECT_INFO_INVALID", Kind::CORRUPT, "the otadata partition is damaged; write it again over the serial port")
        .advice(Advice::FIX_CONFIG),
    row(0x1503, "ESP_ERR_OTA_VALIDATE_FAILED", Kind::CORRUPT,
        "the new firmware is damaged or not signed, and the old one stays; download it again, and check the key")
        .advice(Advice::FIX_CONFIG).severity(Severity::ERROR),
    row(0x1504, "ESP_ERR_OTA_SMALL_SEC_VER", Kind::FAILED_PRECONDITION,
        "the new firmware has a lower secure version than the chip demands; build it with a higher one"),
    row(0x1505, "ESP_ERR_OTA_ROLLBACK_FAILED", Kind::NOT_FOUND, "there is no other firmware to go back to; stay with this one, or flash one"),
    row(0x1506, "ESP_ERR_OTA_ROLLBACK_INVALID_STATE", Kind::FAILED_PRECONDITION,
        "the running firmware is not confirmed yet; call esp_ota_mark_app_valid_cancel_rollback() first"),
    row(0x1507, "ESP_ERR_OTA_ALREADY_IN_PROGRESS", Kind::BUSY, "another update writes to this partition; wait for its end"),
    row(0x1508, "ESP_ERR_OTA_SPI_MODE_MISMATCH", Kind::FAILED_PRECONDITION, "the new firmware is built for another SPI mode of the flash; build it for this one"),

    // esp_efuse.h
    row(0x1601, "ESP_OK_EFUSE_CNT", Kind::OK, "the eFuse counter has the number of bits that was asked for; nothing to do"),
    row(0x1602, "ESP_ERR_EFUSE_CNT_IS_FULL", Kind::QUOTA_EXCEEDED, "all bits of this eFuse field are burnt; none can be added")
        .advice(Advice::STOP),
    row(0x1603, "ESP_ERR_EFUSE_REPEATED_PROG", Kind::ALREADY_EXISTS, "these eFuse bits are burnt already; burn only bits that are 0"),
    not_done(0x1604, "ESP_ERR_CODING", Kind::INVALID_ARGUMENT, "the value does not fit the coding scheme of the eFuse block; write the whole block at once"),
    row(0x1605, "ESP_ERR_NOT_ENOUGH_UNUSED_KEY_BLOCKS", Kind::QUOTA_EXCEEDED, "too few eFuse blocks are free for the keys; use fewer keys"),
    row(0x1606, "ESP_ERR_DAMAGED_READING", Kind::CORRUPT, "an eFuse was burnt while it was read; read it again")
        .advice(Advice::RETRY_NOW).severity(Severity::WARNING),
    stored(0x1607, "ESP_ERR_BURN_WR_DIS", "the write protection of an eFuse was not burnt, the value may be; read both back"),

    // esp_image_format.h
    stored(0x2001, "ESP_ERR_IMAGE_FLASH_FAIL", "a firmware could not be read from flash; check the flash chip and its supply")
        .effect(Effect::NOT_APPLIED),
    row(0x2002, "ESP_ERR_IMAGE_INVALID", Kind::CORRUPT, "what lies in the partition is no valid firmware; flash it again"),

    // esp_wifi.h
    row(0x3001, "ESP_ERR_WIFI_NOT_INIT", Kind::MISUSE, "Wi-Fi is not set up; call esp_wifi_init() first"),
    row(0x3002, "ESP_ERR_WIFI_NOT_STARTED", Kind::MISUSE, "Wi-Fi is not started; call esp_wifi_start() first"),
    row(0x3003, "ESP_ERR_WIFI_NOT_STOPPED", Kind::MISUSE, "Wi-Fi still runs; call esp_wifi_stop() first"),
    row(0x3004, "ESP_ERR_WIFI_IF", Kind::INVALID_ARGUMENT, "this Wi-Fi interface is not there in this mode; set the mode, or take the other one"),
    row(0x3005, "ESP_ERR_WIFI_MODE", Kind::FAILED_PRECONDITION, "the Wi-Fi mode does not allow it; set another with esp_wifi_set_mode()"),
    row(0x3006, "ESP_ERR_WIFI_STATE", Kind::FAILED_PRECONDITION, "Wi-Fi is busy connecting or disconnecting; wait for the event, then call again")
        .advice(Advice::BACKOFF),
    row(0x3007, "ESP_ERR_WIFI_CONN", Kind::INTERNAL, "Wi-Fi cannot begin to connect, mostly since it still connects; wait for its event, or call esp_wifi_disconnect() first")
        .advice(Advice::RECONNECT).lost(Lost::LINK),
    stored(0x3008, "ESP_ERR_WIFI_NVS", "Wi-Fi cannot read or write its settings in NVS; call nvs_flash_init() before, and see its error"),
    row(0x3009, "ESP_ERR_WIFI_MAC", Kind::INVALID_ARGUMENT, "the MAC address is not allowed for Wi-Fi; its first byte must be even, and the two interfaces differ"),
    row(0x300a, "ESP_ERR_WIFI_SSID", Kind::INVALID_ARGUMENT, "the name of the network is empty or longer than 32 bytes; correct it"),
    row(0x300b, "ESP_ERR_WIFI_PASSWORD", Kind::INVALID_ARGUMENT, "the password of the network has not 8 to 64 characters; correct it"),
    row(0x300c, "ESP_ERR_WIFI_TIMEOUT", Kind::TIMEOUT, "the Wi-Fi task did not answer in time; call again"),
    row(0x300d, "ESP_ERR_WIFI_WAKE_FAIL", Kind::FAILED_PRECONDITION, "the radio sleeps and did not wake; call esp_wifi_force_wakeup_acquire() first"),
    row(0x300e, "ESP_ERR_WIFI_WOULD_BLOCK", Kind::THROTTLED, "Wi-Fi could do it only by waiting; call again a little later"),
    row(0x300f, "ESP_ERR_WIFI_NOT_CONNECT", Kind::CLOSED, "the station has no network; connect, and wait for the event").lost(Lost::LINK),
    row(0x3012, "ESP_ERR_WIFI_POST", Kind::EXHAUSTED, "the queue of the Wi-Fi task is full; call again a little later"),
    row(0x3013, "ESP_ERR_WIFI_INIT_STATE", Kind::FAILED_PRECONDITION, "Wi-Fi is between set up and torn down; wait for the end of the other call"),
    row(0x3014, "ESP_ERR_WIFI_STOP_STATE", Kind::FAILED_PRECONDITION, "Wi-Fi is stopping; wait for its end, then start it"),
    row(0x3015, "ESP_ERR_WIFI_NOT_ASSOC", Kind::CLOSED, "the station is not joined to an access point; connect first").lost(Lost::LINK),
    row(0x3016, "ESP_ERR_WIFI_TX_DISALLOW", Kind::FAILED_PRECONDITION, "frames may not be sent at this moment; send later")
        .advice(Advice::BACKOFF),
    row(0x3017, "ESP_ERR_WIFI_TWT_FULL", Kind::QUOTA_EXCEEDED, "all eight wake-up agreements (TWT) are in use; end one")
        .note("in ESP-IDF 4.4 this number is ESP_ERR_WIFI_DISCARD"),
    row(0x3018, "ESP_ERR_WIFI_TWT_SETUP_TIMEOUT", Kind::TIMEOUT, "the access point did not answer the wake-up agreement (TWT); ask again"),
    row(0x3019, "ESP_ERR_WIFI_TWT_SETUP_TXFAIL", Kind::IO, "the wish for a wake-up agreement (TWT) was not sent; ask again")
        .advice(Advice::BACKOFF).effect(Effect::NOT_APPLIED).origin(Origin::TRANSPORT),
    row(0x301a, "ESP_ERR_WIFI_TWT_SETUP_REJECT", Kind::PERMISSION_DENIED, "the access point refuses the wake-up agreement (TWT); ask for other times, or do without")
        .origin(Origin::SERVER),
    row(0x301b, "ESP_ERR_WIFI_DISCARD", Kind::ABORTED, "Wi-Fi dropped the frame; send it again"),
    row(0x301c, "ESP_ERR_WIFI_ROC_IN_PROGRESS", Kind::BUSY, "the radio stays on another channel for a while; wait for its event"),

    // esp_wps.h
    row(0x3033, "ESP_ERR_WIFI_REGISTRAR", Kind::UNSUPPORTED, "the access point offers no WPS; enter the password by hand"),
    row(0x3034, "ESP_ERR_WIFI_WPS_TYPE", Kind::INVALID_ARGUMENT, "this kind of WPS is not known; take the button or the PIN"),
    row(0x3035, "ESP_ERR_WIFI_WPS_SM", Kind::MISUSE, "WPS is not started; call esp_wifi_wps_enable() first"),

    // esp_now.h
    row(0x3065, "ESP_ERR_ESPNOW_NOT_INIT", Kind::MISUSE, "ESP-NOW is not started; call esp_now_init() after Wi-Fi is started"),
    row(0x3066, "ESP_ERR_ESPNOW_ARG", Kind::INVALID_ARGUMENT, "an argument of ESP-NOW is not allowed, such as more than 250 bytes; correct it"),
    row(0x3067, "ESP_ERR_ESPNOW_NO_MEM", Kind::EXHAUSTED, "ESP-NOW has no buffer left; wait for the send callback before the next frame")
        .errno(Errno::ENOMEM),
    row(0x3068, "ESP_ERR_ESPNOW_FULL", Kind::QUOTA_EXCEEDED, "ESP-NOW knows 20 peers already; delete one"),
    row(0x3069, "ESP_ERR_ESPNOW_NOT_FOUND", Kind::NOT_FOUND, "ESP-NOW does not know this peer; call esp_now_add_peer() first"),
    row(0x306a, "ESP_ERR_ESPNOW_INTERNAL", Kind::INTERNAL, "ESP-NOW failed inside; ask the peer what it has, then send again"),
    row(0x306b, "ESP_ERR_ESPNOW_EXIST", Kind::ALREADY_EXISTS, "ESP-NOW knows this peer already; go on, or change it with esp_now_mod_peer()"),
    row(0x306c, "ESP_ERR_ESPNOW_IF", Kind::FAILED_PRECONDITION, "the Wi-Fi interface of the ESP-NOW peer is not up; set ifidx to the one that runs"),
    row(0x306d, "ESP_ERR_ESPNOW_CHAN", Kind::FAILED_PRECONDITION, "the ESP-NOW peer is on another channel than Wi-Fi; set both to the same, or the peer's to 0"),

    // esp_dpp.h
    row(0x3097, "ESP_ERR_DPP_FAILURE", Kind::UNKNOWN, "Easy Connect (DPP) failed without a reason; begin again with a new QR code"),
    row(0x3098, "ESP_ERR_DPP_TX_FAILURE", Kind::TIMEOUT, "a frame of Easy Connect (DPP) was not acknowledged; go nearer, and begin again"),
    row(0x3099, "ESP_ERR_DPP_INVALID_ATTR", Kind::PROTOCOL, "the phone sent something that Easy Connect (DPP) does not know; try another"),
    row(0x309a, "ESP_ERR_DPP_AUTH_TIMEOUT", Kind::TIMEOUT, "the phone did not answer the first step of Easy Connect (DPP); begin again")
        .effect(Effect::NOT_APPLIED),
    row(0x309b, "ESP_ERR_DPP_INVALID_LIST", Kind::INVALID_ARGUMENT, "the list of channels for Easy Connect (DPP) is not valid; give at most five"),
    row(0x309c, "ESP_ERR_DPP_CONF_TIMEOUT", Kind::TIMEOUT, "the settings of Easy Connect (DPP) did not come in time; begin again")
        .effect(Effect::NOT_APPLIED),

    // esp_mesh.h
    row(0x4001, "ESP_ERR_MESH_WIFI_NOT_START", Kind::MISUSE, "the mesh needs Wi-Fi; start that first"),
    row(0x4002, "ESP_ERR_MESH_NOT_INIT", Kind::MISUSE, "the mesh is not set up; call esp_mesh_init() first"),
    row(0x4003, "ESP_ERR_MESH_NOT_CONFIG", Kind::MISUSE, "the mesh has no configuration; call esp_mesh_set_config() first"),
    row(0x4004, "ESP_ERR_MESH_NOT_START", Kind::MISUSE, "the mesh is not started; call esp_mesh_start() first"),
    row(0x4005, "ESP_ERR_MESH_NOT_SUPPORT", Kind::UNSUPPORTED, "the mesh cannot do this yet; do without"),
    row(0x4006, "ESP_ERR_MESH_NOT_ALLOWED", Kind::FAILED_PRECONDITION, "this node of the mesh may not do it in its role; ask the root, or another state"),
    row(0x4007, "ESP_ERR_MESH_NO_MEMORY", Kind::EXHAUSTED, "the mesh has no memory left, and nothing was sent; send later, or less").errno(Errno::ENOMEM),
    row(0x4008, "ESP_ERR_MESH_ARGUMENT", Kind::INVALID_ARGUMENT, "an argument of a mesh call is not allowed; correct it"),
    row(0x4009, "ESP_ERR_MESH_EXCEED_MTU", Kind::TOO_LARGE, "the packet is larger than MESH_MTU; divide it"),
    row(0x400a, "ESP_ERR_MESH_TIMEOUT", Kind::TIMEOUT, "the packet was not passed on in time; ask the receiver whether it has it"),
    link(0x400b, "ESP_ERR_MESH_DISCONNECTED", Kind::CONNECTION_LOST, "the node has lost its parent; wait until the mesh has found another, and read back"),
    row(0x400c, "ESP_ERR_MESH_QUEUE_FAIL", Kind::INTERNAL, "a queue of the mesh failed; read back, and restart the mesh if it stays"),
    row(0x400d, "ESP_ERR_MESH_QUEUE_FULL", Kind::THROTTLED, "the queue of the mesh is full, and the packet was not taken; send more slowly"),
    row(0x400e, "ESP_ERR_MESH_NO_PARENT_FOUND", Kind::UNAVAILABLE, "no node of the mesh or router is in reach; check the mesh id, the channel and the distance")
        .origin(Origin::TRANSPORT),
    row(0x400f, "ESP_ERR_MESH_NO_ROUTE_FOUND", Kind::NOT_FOUND, "the mesh knows no way to this node; wait until it has joined")
        .advice(Advice::BACKOFF),
    row(0x4010, "ESP_ERR_MESH_OPTION_NULL", Kind::NOT_FOUND, "the packet of the mesh has no option; go on without"),
    row(0x4011, "ESP_ERR_MESH_OPTION_UNKNOWN", Kind::INVALID_ARGUMENT, "this option of a mesh packet is not known; leave it out"),
    row(0x4012, "ESP_ERR_MESH_XON_NO_WINDOW", Kind::THROTTLED, "the parent takes nothing at the moment; send later"),
    row(0x4013, "ESP_ERR_MESH_INTERFACE", Kind::IO, "the Wi-Fi interface of the mesh failed; read back, and restart the mesh if it stays"),
    row(0x4014, "ESP_ERR_MESH_DISCARD_DUPLICATE", Kind::ALREADY_EXISTS, "this packet of the mesh came twice; harmless, go on")
        .advice(Advice::NONE).effect(Effect::APPLIED).severity(Severity::INFO),
    row(0x4015, "ESP_ERR_MESH_DISCARD", Kind::ABORTED, "the mesh dropped the packet; send it again"),
    row(0x4016, "ESP_ERR_MESH_VOTING", Kind::NO_LEADER, "the mesh elects its root; wait for the event, then send"),
    row(0x4017, "ESP_ERR_MESH_XMIT", Kind::IO, "the packet was sent and something went wrong; ask the receiver whether it has it")
        .origin(Origin::TRANSPORT),
    row(0x4018, "ESP_ERR_MESH_QUEUE_READ", Kind::INTERNAL, "a queue of the mesh cannot be read; restart the mesh if it stays")
        .effect(Effect::NOT_APPLIED),
    row(0x4019, "ESP_ERR_MESH_PS", Kind::FAILED_PRECONDITION, "the power saving of the mesh is neither on nor off; set it before esp_mesh_start()"),
    row(0x401a, "ESP_ERR_MESH_RECV_RELEASE", Kind::CANCELLED, "the wait for packets was ended by esp_mesh_recv_toDS(); nothing came")
        .effect(Effect::NOT_APPLIED),

    // esp_netif_types.h
    row(0x5001, "ESP_ERR_ESP_NETIF_INVALID_PARAMS", Kind::INVALID_ARGUMENT, "an argument of esp_netif is not allowed; correct it"),
    row(0x5002, "ESP_ERR_ESP_NETIF_IF_NOT_READY", Kind::FAILED_PRECONDITION, "the network interface is not up; wait for its event"),
    row(0x5003, "ESP_ERR_ESP_NETIF_DHCPC_START_FAILED", Kind::UNKNOWN, "the DHCP client did not start; take the interface down and up again")
        .effect(Effect::NOT_APPLIED),
    row(0x5004, "ESP_ERR_ESP_NETIF_DHCP_ALREADY_STARTED", Kind::ALREADY_EXISTS, "DHCP runs already; harmless, go on")
        .advice(Advice::NONE).effect(Effect::APPLIED).severity(Severity::INFO),
    row(0x5005, "ESP_ERR_ESP_NETIF_DHCP_ALREADY_STOPPED", Kind::ALREADY_EXISTS, "DHCP is stopped already; harmless, go on")
        .advice(Advice::NONE).effect(Effect::APPLIED).severity(Severity::INFO),
    row(0x5006, "ESP_ERR_ESP_NETIF_NO_MEM", Kind::EXHAUSTED, "there is no memory for a network interface; free some").errno(Errno::ENOMEM),
    row(0x5007, "ESP_ERR_ESP_NETIF_DHCP_NOT_STOPPED", Kind::FAILED_PRECONDITION, "DHCP runs, so no address can be set; call esp_netif_dhcpc_stop() first"),
    row(0x5008, "ESP_ERR_ESP_NETIF_DRIVER_ATTACH_FAILED", Kind::UNKNOWN, "the driver does not go with this network interface; attach the right one")
        .effect(Effect::NOT_APPLIED),
    row(0x5009, "ESP_ERR_ESP_NETIF_INIT_FAILED", Kind::UNKNOWN, "esp_netif did not start; read the lines before, and free memory")
        .effect(Effect::NOT_APPLIED),
    row(0x500a, "ESP_ERR_ESP_NETIF_DNS_NOT_CONFIGURED", Kind::FAILED_PRECONDITION, "no DNS server is set; take that of DHCP, or call esp_netif_set_dns_info()"),
    row(0x500b, "ESP_ERR_ESP_NETIF_MLD6_FAILED", Kind::UNKNOWN, "the interface could not join a group of IPv6; check that IPv6 is on")
        .effect(Effect::NOT_APPLIED),
    row(0x500c, "ESP_ERR_ESP_NETIF_IP6_ADDR_FAILED", Kind::UNKNOWN, "the address of IPv6 was not taken; check it, and how many there are")
        .effect(Effect::NOT_APPLIED),
    row(0x500d, "ESP_ERR_ESP_NETIF_DHCPS_START_FAILED", Kind::UNKNOWN, "the DHCP server did not start; set address and netmask of the interface first")
        .effect(Effect::NOT_APPLIED),
    row(0x500e, "ESP_ERR_ESP_NETIF_TX_FAILED", Kind::IO, "the driver did not send a packet; TCP sends it again by itself")
        .advice(Advice::BACKOFF).origin(Origin::TRANSPORT),

    // spi_flash_mmap.h, esp_flash_err.h
    stored(0x6001, "ESP_ERR_FLASH_OP_FAIL", "the flash chip failed, and the place may be half written; read it back"),
    row(0x6002, "ESP_ERR_FLASH_OP_TIMEOUT", Kind::TIMEOUT, "the flash chip did not finish in time; read the place back, and check its supply")
        .origin(Origin::STORAGE),
    row(0x6003, "ESP_ERR_FLASH_NOT_INITIALISED", Kind::MISUSE, "the flash chip is not set up; call esp_flash_init() first"),
    row(0x6004, "ESP_ERR_FLASH_UNSUPPORTED_HOST", Kind::UNSUPPORTED, "this SPI bus cannot do it with a flash chip; take another bus"),
    row(0x6005, "ESP_ERR_FLASH_UNSUPPORTED_CHIP", Kind::UNSUPPORTED, "this model of flash chip cannot do it; switch its driver on in menuconfig"),
    row(0x6006, "ESP_ERR_FLASH_PROTECTED", Kind::READ_ONLY, "the flash chip is protected against writing; call esp_flash_set_chip_write_protect() first"),

    // esp_http_client.h
    link(0x7001, "ESP_ERR_HTTP_MAX_REDIRECT", Kind::QUOTA_EXCEEDED, "the server sends from page to page; take the last address, or raise max_redirection_count")
        .advice(Advice::FIX_CONFIG).lost(Lost::NOTHING).origin(Origin::SERVER),
    dial(0x7002, "ESP_ERR_HTTP_CONNECT", Kind::UNAVAILABLE,
        "no connection to the server was made; the lines of esp-tls before say why: address, port, certificate or memory"),
    link(0x7003, "ESP_ERR_HTTP_WRITE_DATA", Kind::CONNECTION_LOST, "the request was not sent whole; connect again, and read back before repeating"),
    link(0x7004, "ESP_ERR_HTTP_FETCH_HEADER", Kind::CONNECTION_LOST,
        "the request was sent, and no header of an answer came; raise timeout_ms, and read back before repeating"),
    row(0x7005, "ESP_ERR_HTTP_INVALID_TRANSPORT", Kind::INVALID_ARGUMENT, "the address begins neither with http:// nor with https://; correct it, or switch TLS on"),
    row(0x7006, "ESP_ERR_HTTP_CONNECTING", Kind::BUSY, "the HTTP client still connects; call esp_http_client_perform() again"),
    link(0x7007, "ESP_ERR_HTTP_EAGAIN", Kind::TIMEOUT, "no answer has come yet; call esp_http_client_perform() again, or read back")
        .advice(Advice::BACKOFF).lost(Lost::NOTHING),
    link(0x7008, "ESP_ERR_HTTP_CONNECTION_CLOSED", Kind::CONNECTION_LOST, "the server closed the connection before its answer was whole; connect again, and read back"),
    row(0x7009, "ESP_ERR_HTTP_NOT_MODIFIED", Kind::OK, "the server has nothing newer (304); keep what you have"),
    row(0x700a, "ESP_ERR_HTTP_RANGE_NOT_SATISFIABLE", Kind::OUT_OF_RANGE, "the file has no such range (416); begin at 0").origin(Origin::SERVER),
    link(0x700b, "ESP_ERR_HTTP_READ_TIMEOUT", Kind::TIMEOUT, "the rest of the answer did not come in time; raise timeout_ms, and read back"),
    link(0x700c, "ESP_ERR_HTTP_INCOMPLETE_DATA", Kind::CONNECTION_LOST, "the answer ended too early; ask again, and read back what it was to change"),
    link(0x700d, "ESP_ERR_HTTP_REDIRECT_DOWNGRADE", Kind::TLS, "the server sends from https to http, which is refused; take the right address")
        .advice(Advice::FIX_CONFIG).lost(Lost::NOTHING),
    row(0x700e, "ESP_ERR_HTTP_HEADER_TOO_LONG", Kind::TOO_LARGE, "a header of the request is longer than buffer_size_tx; raise that"),

    // esp_tls_errors.h
    dial(0x8001, "ESP_ERR_ESP_TLS_CANNOT_RESOLVE_HOSTNAME", Kind::UNAVAILABLE,
        "the name of the server has no address; check the name, and that the network is up with a DNS server")
        .errno(Errno::EHOSTUNREACH),
    dial(0x8002, "ESP_ERR_ESP_TLS_CANNOT_CREATE_SOCKET", Kind::EXHAUSTED, "no socket is left; close some, or raise CONFIG_LWIP_MAX_SOCKETS")
        .origin(Origin::CLIENT).errno(Errno::EMFILE),
    dial(0x8003, "ESP_ERR_ESP_TLS_UNSUPPORTED_PROTOCOL_FAMILY", Kind::UNSUPPORTED, "the address is neither of IPv4 nor of IPv6; correct it")
        .origin(Origin::CLIENT),
    dial(0x8004, "ESP_ERR_ESP_TLS_FAILED_CONNECT_TO_HOST", Kind::UNAVAILABLE,
        "the server did not take the connection; check address and port, then connect again later"),
    dial(0x8005, "ESP_ERR_ESP_TLS_SOCKET_SETOPT_FAILED", Kind::UNKNOWN, "an option of the socket was not taken; leave it out: keep-alive, interface or timeout")
        .origin(Origin::CLIENT),
    dial(0x8006, "ESP_ERR_ESP_TLS_CONNECTION_TIMEOUT", Kind::TIMEOUT, "the server did not answer while esp-tls connected; check address, port and firewall, then connect again"),
    dial(0x8007, "ESP_ERR_ESP_TLS_SE_FAILED", Kind::TLS, "the secure element gave no key; check its wiring and its slot").origin(Origin::HOST),
    link(0x8008, "ESP_ERR_ESP_TLS_TCP_CLOSED_FIN", Kind::CONNECTION_LOST, "the server closed the connection; its log says why; connect again, and read back"),
    dial(0x8009, "ESP_ERR_ESP_TLS_SERVER_HANDSHAKE_TIMEOUT", Kind::TIMEOUT, "the client did not finish the TLS handshake in time; it may connect again"),
    dial(0x8010, "ESP_ERR_MBEDTLS_CERT_PARTLY_OK", Kind::TLS, "some of the CA certificates cannot be read; check the PEM text, and the memory")
        .origin(Origin::CLIENT),
    dial(0x8011, "ESP_ERR_MBEDTLS_CTR_DRBG_SEED_FAILED", Kind::TLS, "mbedTLS has no random numbers; check the entropy source of the build").origin(Origin::CLIENT),
    dial(0x8012, "ESP_ERR_MBEDTLS_SSL_SET_HOSTNAME_FAILED", Kind::TLS, "mbedTLS did not take the name of the server; shorten it, or free memory")
        .origin(Origin::CLIENT),
    dial(0x8013, "ESP_ERR_MBEDTLS_SSL_CONFIG_DEFAULTS_FAILED", Kind::TLS, "mbedTLS has no memory for its settings; free some").origin(Origin::CLIENT),
    dial(0x8014, "ESP_ERR_MBEDTLS_SSL_CONF_ALPN_PROTOCOLS_FAILED", Kind::TLS, "a name in the ALPN list is empty or too long; correct it").origin(Origin::CLIENT),
    dial(0x8015, "ESP_ERR_MBEDTLS_X509_CRT_PARSE_FAILED", Kind::TLS,
        "a certificate in the firmware cannot be read; check that it is PEM with its final NUL counted, or DER").origin(Origin::CLIENT),
    dial(0x8016, "ESP_ERR_MBEDTLS_SSL_CONF_OWN_CERT_FAILED", Kind::TLS, "the device's certificate and key were not taken; check that they belong together")
        .origin(Origin::CLIENT),
    dial(0x8017, "ESP_ERR_MBEDTLS_SSL_SETUP_FAILED", Kind::EXHAUSTED, "TLS was not set up: it has no CA to check the server by, or no 40 KB of heap; set crt_bundle_attach or cert_pem, or free heap, as the line before says")
        .origin(Origin::CLIENT).errno(Errno::ENOMEM),
    link(0x8018, "ESP_ERR_MBEDTLS_SSL_WRITE_FAILED", Kind::CONNECTION_LOST, "the data was not sent whole over TLS; connect again, and read back"),
    dial(0x8019, "ESP_ERR_MBEDTLS_PK_PARSE_KEY_FAILED", Kind::TLS, "the device's private key cannot be read; check its format and password").origin(Origin::CLIENT),
    dial(0x801a, "ESP_ERR_MBEDTLS_SSL_HANDSHAKE_FAILED", Kind::TLS,
        "the TLS handshake failed; the number of mbedTLS in the line before says why: certificate, clock or memory"),
    dial(0x801b, "ESP_ERR_MBEDTLS_SSL_CONF_PSK_FAILED", Kind::TLS, "the pre-shared key was not taken; check it, and that the build has PSK").origin(Origin::CLIENT),
    dial(0x801c, "ESP_ERR_MBEDTLS_SSL_TICKET_SETUP_FAILED", Kind::TLS, "session tickets could not be set up; free memory, or switch them off").origin(Origin::CLIENT),
    link(0x801d, "ESP_ERR_MBEDTLS_SSL_READ_FAILED", Kind::CONNECTION_LOST, "the answer could not be read over TLS; connect again, and read back"),
    // wolfSSL in place of mbedTLS, up to 5.x.
    dial(0x8031, "ESP_ERR_WOLFSSL_SSL_SET_HOSTNAME_FAILED", Kind::TLS, "wolfSSL did not take the name of the server; check it").origin(Origin::CLIENT).retired(),
    dial(0x8032, "ESP_ERR_WOLFSSL_SSL_CONF_ALPN_PROTOCOLS_FAILED", Kind::TLS, "wolfSSL did not take the ALPN list; correct it").origin(Origin::CLIENT).retired(),
    dial(0x8033, "ESP_ERR_WOLFSSL_CERT_VERIFY_SETUP_FAILED", Kind::TLS, "wolfSSL cannot read a certificate of the firmware; check its format").origin(Origin::CLIENT).retired(),
    dial(0x8034, "ESP_ERR_WOLFSSL_KEY_VERIFY_SETUP_FAILED", Kind::TLS, "wolfSSL cannot read the device's private key; check its format").origin(Origin::CLIENT).retired(),
    dial(0x8035, "ESP_ERR_WOLFSSL_SSL_HANDSHAKE_FAILED", Kind::TLS, "the TLS handshake of wolfSSL failed; check certificate, server name and clock").retired(),
    dial(0x8036, "ESP_ERR_WOLFSSL_CTX_SETUP_FAILED", Kind::TLS, "wolfSSL could not be set up; free memory").origin(Origin::CLIENT).retired(),
    dial(0x8037, "ESP_ERR_WOLFSSL_SSL_SETUP_FAILED", Kind::TLS, "wolfSSL has no memory for a connection; free some").origin(Origin::CLIENT).retired(),
    link(0x8038, "ESP_ERR_WOLFSSL_SSL_WRITE_FAILED", Kind::CONNECTION_LOST, "the data was not sent whole over wolfSSL; connect again, and read back").retired(),

    // esp_https_ota.h
    row(0x9001, "ESP_ERR_HTTPS_OTA_IN_PROGRESS", Kind::OK, "the update goes on; call esp_https_ota_perform() again"),

    // ping/ping.h, up to 5.x
    row(0xa001, "ESP_ERR_PING_INVALID_PARAMS", Kind::INVALID_ARGUMENT, "a parameter of ping is not allowed; correct it").retired(),
    row(0xa002, "ESP_ERR_PING_NO_MEM", Kind::EXHAUSTED, "ping found no memory; free some").errno(Errno::ENOMEM).retired(),

    // esp_http_server.h
    row(0xb001, "ESP_ERR_HTTPD_HANDLERS_FULL", Kind::QUOTA_EXCEEDED, "the web server has no room for another handler; raise max_uri_handlers"),
    row(0xb002, "ESP_ERR_HTTPD_HANDLER_EXISTS", Kind::ALREADY_EXISTS, "a handler for this method and path is there already; remove it first"),
    row(0xb003, "ESP_ERR_HTTPD_INVALID_REQ", Kind::MISUSE, "the request is over, or used outside of its handler; use httpd_req_async_handler_begin()"),
    row(0xb004, "ESP_ERR_HTTPD_RESULT_TRUNC", Kind::TOO_LARGE, "the value is longer than the buffer and was cut; ask for its length first"),
    row(0xb005, "ESP_ERR_HTTPD_RESP_HDR", Kind::TOO_LARGE, "the headers of the answer are too long; send fewer, or raise CONFIG_HTTPD_MAX_REQ_HDR_LEN"),
    link(0xb006, "ESP_ERR_HTTPD_RESP_SEND", Kind::CONNECTION_LOST, "the answer was not sent whole, as when the browser left; nothing to do")
        .advice(Advice::NONE),
    row(0xb007, "ESP_ERR_HTTPD_ALLOC_MEM", Kind::EXHAUSTED, "the web server found no memory; free some, or allow fewer sockets").errno(Errno::ENOMEM),
    row(0xb008, "ESP_ERR_HTTPD_TASK", Kind::EXHAUSTED, "the task of the web server did not start; free memory, or give it a smaller stack"),

    // esp_ds_err.h
    row(0xc001, "ESP_ERR_HW_CRYPTO_DS_HMAC_FAIL", Kind::INTERNAL, "the HMAC unit failed, so nothing was signed; check that its key is burnt")
        .effect(Effect::NOT_APPLIED).origin(Origin::HOST),
    row(0xc002, "ESP_ERR_HW_CRYPTO_DS_INVALID_KEY", Kind::FAILED_PRECONDITION, "the eFuse block has no HMAC key for signing; burn it with that purpose")
        .advice(Advice::FIX_CONFIG),
    row(0xc004, "ESP_ERR_HW_CRYPTO_DS_INVALID_DIGEST", Kind::CORRUPT, "the encrypted private key is damaged, or for another chip; make it again for this chip"),
    row(0xc005, "ESP_ERR_HW_CRYPTO_DS_INVALID_PADDING", Kind::INVALID_ARGUMENT, "the padding of the signing key is wrong, though it signed; make the key data again"),

    // esp_memprot_err.h
    row(0xd001, "ESP_ERR_MEMPROT_MEMORY_TYPE_INVALID", Kind::INVALID_ARGUMENT, "this kind of memory cannot be protected here; name another"),
    row(0xd002, "ESP_ERR_MEMPROT_SPLIT_ADDR_INVALID", Kind::INVALID_ARGUMENT, "the border between protected parts is not valid here; correct it"),
    row(0xd003, "ESP_ERR_MEMPROT_SPLIT_ADDR_OUT_OF_RANGE", Kind::OUT_OF_RANGE, "the border between protected parts lies outside of the memory; correct it"),
    row(0xd004, "ESP_ERR_MEMPROT_SPLIT_ADDR_UNALIGNED", Kind::INVALID_ARGUMENT, "the border between protected parts is not aligned; round it"),
    row(0xd005, "ESP_ERR_MEMPROT_UNIMGMT_BLOCK_INVALID", Kind::INVALID_ARGUMENT, "there is no such block of managed memory; correct its number"),
    row(0xd006, "ESP_ERR_MEMPROT_WORLD_INVALID", Kind::INVALID_ARGUMENT, "there is no such world of memory protection; take 0 or 1"),
    row(0xd007, "ESP_ERR_MEMPROT_AREA_INVALID", Kind::INVALID_ARGUMENT, "there is no such area of memory protection; correct it"),
    row(0xd008, "ESP_ERR_MEMPROT_CPUID_INVALID", Kind::INVALID_ARGUMENT, "there is no such core; correct its number"),

    // esp_transport.h
    link(0xe001, "ESP_ERR_TCP_TRANSPORT_CONNECTION_TIMEOUT", Kind::TIMEOUT, "the server did not answer in time; read back before repeating"),
    link(0xe002, "ESP_ERR_TCP_TRANSPORT_CONNECTION_CLOSED_BY_FIN", Kind::CONNECTION_LOST, "the server ended the connection in order; connect again, and read back"),
    link(0xe003, "ESP_ERR_TCP_TRANSPORT_CONNECTION_FAILED", Kind::CONNECTION_LOST, "the connection failed; look at errno, connect again, and read back"),
    row(0xe004, "ESP_ERR_TCP_TRANSPORT_NO_MEM", Kind::EXHAUSTED, "there is no memory for a connection; free some").errno(Errno::ENOMEM),

    // nvs_sec_provider.h
    row(0xf001, "ESP_ERR_NVS_SEC_HMAC_KEY_NOT_FOUND", Kind::NOT_FOUND, "no eFuse block has the HMAC key of the encrypted NVS; burn one, or let it be made"),
    row(0xf002, "ESP_ERR_NVS_SEC_HMAC_KEY_BLK_ALREADY_USED", Kind::ALREADY_EXISTS, "the eFuse block for the HMAC key of NVS has another key; name a free one"),
    row(0xf003, "ESP_ERR_NVS_SEC_HMAC_KEY_GENERATION_FAILED", Kind::IO, "the HMAC key of NVS was not made or not burnt; read the eFuse block back"),
    row(0xf004, "ESP_ERR_NVS_SEC_HMAC_XTS_KEYS_DERIV_FAILED", Kind::INTERNAL, "the keys of the encrypted NVS could not be made from the HMAC key; check its purpose")
        .effect(Effect::NOT_APPLIED),
];

pub(crate) const DOMAIN: Domain = Domain {
    number: 33,
    name: "esp",
    system: "esp",
    space: "numbers",
    doc: "What ESP-IDF returns, an `esp_err_t`, with esp-tls and its HTTP client.",
    decl: DomainDecl {
        source: "headers of ESP-IDF 5.5.5 and master (6.2) of 2026-07-23",
        origin: Origin::CLIENT,
        rows: ROWS,
        ..DomainDecl::EMPTY
    },
};
