//! Wi-Fi: why a station lost its network or never had it, by the reason codes of IEEE 802.11 and Espressif's from 200 on.
//!
//! ESP-IDF and Arduino print them as `reason 201` or `Reason: 15 - 4WAY_HANDSHAKE_TIMEOUT`, Linux as
//! `deauthenticated from 02:00:00:00:00:01 (Reason: 6=CLASS2_FRAME_FROM_NONAUTH_STA)`.
//!
//! A lost network does not end a TCP connection: it goes on when the station is back with the same address. So a write that was
//! out is in doubt, and the connection above says how it ended. Where the station was not joined yet, nothing was sent.
//!
//! Worked example: a sensor gets 15 after each try. The key exchange did not end, nearly always since the password is wrong; but a
//! weak signal does it too, and so it tries again, slower and slower: `wifi:15`, timeout, backoff.

use crate::rows::*;

const ESPHOME: Client = Client::ESPHOME;

/// The station was joined, and is not any more.
#[track_caller]
const fn left(native: i32, name: &'static str, message: &'static str) -> RowDecl {
    row(native, name, Kind::CONNECTION_LOST, message).lost(Lost::LINK)
}

/// The station could not join. Nothing was sent.
#[track_caller]
const fn join(native: i32, name: &'static str, kind: Kind, message: &'static str) -> RowDecl {
    row(native, name, kind, message).effect(Effect::NOT_APPLIED)
}

/// Of a link between two stations, a mesh or a stream; the network stays.
#[track_caller]
const fn part(native: i32, name: &'static str, kind: Kind, message: &'static str) -> RowDecl {
    row(native, name, kind, message).effect(Effect::MAYBE_APPLIED)
}

#[rustfmt::skip]
const ROWS: &[RowDecl] = &[
    left(1, "WIFI_REASON_UNSPECIFIED", "the access point gives no reason; connect again, and read its log if it stays")
        .aliases(&["WLAN_REASON_UNSPECIFIED"]).prints(&[(ESPHOME, "Unspecified")]),
    left(2, "WIFI_REASON_AUTH_EXPIRE", "the login at the access point is no longer valid, or it did not answer; connect again")
        .aliases(&["WLAN_REASON_PREV_AUTH_NOT_VALID"]).prints(&[(ESPHOME, "Auth Expired")]),
    left(3, "WIFI_REASON_AUTH_LEAVE", "one side has left, as when an access point restarts or the program disconnects; connect again")
        .aliases(&["WLAN_REASON_DEAUTH_LEAVING"]).prints(&[(ESPHOME, "Auth Leave")]),
    left(4, "WIFI_REASON_DISASSOC_DUE_TO_INACTIVITY", "the access point heard nothing for too long; connect again, and send something now and then")
        .aliases(&["WIFI_REASON_ASSOC_EXPIRE", "WLAN_REASON_DISASSOC_DUE_TO_INACTIVITY"])
        .prints(&[(ESPHOME, "Disassociated Due to Inactivity"), (ESPHOME, "Association Expired")]),
    join(5, "WIFI_REASON_ASSOC_TOOMANY", Kind::QUOTA_EXCEEDED, "the access point has as many stations as it takes; raise its limit, or add another")
        .advice(Advice::BACKOFF).aliases(&["WLAN_REASON_DISASSOC_AP_BUSY"]).prints(&[(ESPHOME, "Too Many Associations")]),
    left(6, "WIFI_REASON_CLASS2_FRAME_FROM_NONAUTH_STA", "the access point has forgotten this station, as after its restart; connect again")
        .aliases(&["WIFI_REASON_NOT_AUTHED", "WLAN_REASON_CLASS2_FRAME_FROM_NONAUTH_STA"])
        .prints(&[(ESPHOME, "Class 2 Frame from Non-Authenticated STA"), (ESPHOME, "Not Authenticated")]),
    left(7, "WIFI_REASON_CLASS3_FRAME_FROM_NONASSOC_STA", "the access point no longer counts this station as joined; connect again")
        .aliases(&["WIFI_REASON_NOT_ASSOCED", "WLAN_REASON_CLASS3_FRAME_FROM_NONASSOC_STA"])
        .prints(&[(ESPHOME, "Class 3 Frame from Non-Associated STA"), (ESPHOME, "Not Associated")]),
    left(8, "WIFI_REASON_ASSOC_LEAVE", "the program itself has disconnected, or the access point sends the station away; connect again if you want")
        .aliases(&["WLAN_REASON_DISASSOC_STA_HAS_LEFT"]).prints(&[(ESPHOME, "Association Leave")]),
    join(9, "WIFI_REASON_ASSOC_NOT_AUTHED", Kind::OUT_OF_SEQUENCE, "the station asked to join before its login; connect again from the beginning")
        .aliases(&["WLAN_REASON_STA_REQ_ASSOC_WITHOUT_AUTH"]).prints(&[(ESPHOME, "Association not Authenticated")]),
    join(10, "WIFI_REASON_DISASSOC_PWRCAP_BAD", Kind::UNSUPPORTED, "the access point does not allow the station's transmit power; set the right country on both")
        .aliases(&["WLAN_REASON_DISASSOC_BAD_POWER"]).prints(&[(ESPHOME, "Disassociate Power Cap Bad")]),
    join(11, "WIFI_REASON_DISASSOC_SUPCHAN_BAD", Kind::UNSUPPORTED, "the station cannot use the channels of this network; set the right country, or another channel")
        .aliases(&["WLAN_REASON_DISASSOC_BAD_SUPP_CHAN"]).prints(&[(ESPHOME, "Disassociate Supported Channel Bad")]),
    left(12, "WIFI_REASON_BSS_TRANSITION_DISASSOC", "the access point sends the station to a better one; connect again, to any of this network")
        .severity(Severity::INFO),
    join(13, "WIFI_REASON_IE_INVALID", Kind::PROTOCOL, "a frame had a part that the other side cannot read; update the access point and the device")
        .aliases(&["WLAN_REASON_INVALID_IE"]).prints(&[(ESPHOME, "IE Invalid")]),
    left(14, "WIFI_REASON_MIC_FAILURE", "frames were changed on the way, or an old TKIP network is attacked; switch the network to WPA2 with AES")
        .severity(Severity::ERROR).aliases(&["WLAN_REASON_MIC_FAILURE"]).prints(&[(ESPHOME, "Mic Failure")]),
    // Nearly always a wrong password, but a weak signal does it too: who tries again is right in both cases.
    join(15, "WIFI_REASON_4WAY_HANDSHAKE_TIMEOUT", Kind::TIMEOUT, "the key exchange did not end, mostly since the password is wrong; check it, then the signal")
        .aliases(&["WLAN_REASON_4WAY_HANDSHAKE_TIMEOUT"]).prints(&[(ESPHOME, "4-Way Handshake Timeout")]),
    left(16, "WIFI_REASON_GROUP_KEY_UPDATE_TIMEOUT", "the station did not answer to a new group key, as when it sleeps; connect again, and let it sleep less")
        .aliases(&["WLAN_REASON_GROUP_KEY_HANDSHAKE_TIMEOUT"]).prints(&[(ESPHOME, "Group Key Update Timeout")]),
    join(17, "WIFI_REASON_IE_IN_4WAY_DIFFERS", Kind::PROTOCOL, "the access point promised other security than it uses; restart or update it, or it is not yours")
        .aliases(&["WLAN_REASON_IE_DIFFERENT"]).prints(&[(ESPHOME, "IE In 4-Way Handshake Differs")]),
    join(18, "WIFI_REASON_GROUP_CIPHER_INVALID", Kind::UNSUPPORTED, "the group cipher is not taken; set the network to WPA2 with AES")
        .aliases(&["WLAN_REASON_INVALID_GROUP_CIPHER"]).prints(&[(ESPHOME, "Group Cipher Invalid")]),
    join(19, "WIFI_REASON_PAIRWISE_CIPHER_INVALID", Kind::UNSUPPORTED, "the cipher of the station is not taken; allow AES on both sides")
        .aliases(&["WLAN_REASON_INVALID_PAIRWISE_CIPHER"]).prints(&[(ESPHOME, "Pairwise Cipher Invalid")]),
    join(20, "WIFI_REASON_AKMP_INVALID", Kind::UNSUPPORTED, "the kind of login is not taken; set both sides to WPA2 or both to WPA3")
        .aliases(&["WLAN_REASON_INVALID_AKMP"]).prints(&[(ESPHOME, "AKMP Invalid")]),
    join(21, "WIFI_REASON_UNSUPP_RSN_IE_VERSION", Kind::UNSUPPORTED, "the version of WPA2 is not known to the other side; update it")
        .aliases(&["WLAN_REASON_UNSUPP_RSN_VERSION"]).prints(&[(ESPHOME, "Unsupported RSN IE version")]),
    join(22, "WIFI_REASON_INVALID_RSN_IE_CAP", Kind::UNSUPPORTED, "the two sides differ in a feature of WPA2, such as protected management frames; make these optional")
        .aliases(&["WLAN_REASON_INVALID_RSN_IE_CAP"]).prints(&[(ESPHOME, "Invalid RSN IE Cap")]),
    join(23, "WIFI_REASON_802_1X_AUTH_FAILED", Kind::UNAUTHENTICATED, "the login of an enterprise network failed; check user, password and certificate, and the RADIUS log")
        .aliases(&["WLAN_REASON_IEEE8021X_FAILED"]).prints(&[(ESPHOME, "802.1x Authentication Failed")]),
    join(24, "WIFI_REASON_CIPHER_SUITE_REJECTED", Kind::UNSUPPORTED, "a rule of the network forbids the cipher; allow it, or use another")
        .aliases(&["WLAN_REASON_CIPHER_SUITE_REJECTED"]).prints(&[(ESPHOME, "Cipher Suite Rejected")]),
    part(25, "WIFI_REASON_TDLS_PEER_UNREACHABLE", Kind::CONNECTION_LOST, "the direct link to another station is gone; frames go by the access point again")
        .advice(Advice::RETRY_NOW).aliases(&["WLAN_REASON_TDLS_TEARDOWN_UNREACHABLE"]),
    part(26, "WIFI_REASON_TDLS_UNSPECIFIED", Kind::CONNECTION_LOST, "the direct link to another station was ended without a reason; go on by the access point")
        .advice(Advice::RETRY_NOW).aliases(&["WLAN_REASON_TDLS_TEARDOWN_UNSPECIFIED"]),
    left(27, "WIFI_REASON_SSP_REQUESTED_DISASSOC", "the provider of the network has ended the session; ask them"),
    join(28, "WIFI_REASON_NO_SSP_ROAMING_AGREEMENT", Kind::PERMISSION_DENIED, "your provider has no agreement with this network; take another network"),
    join(29, "WIFI_REASON_BAD_CIPHER_OR_AKM", Kind::UNSUPPORTED, "the provider does not allow this cipher or login; change the settings"),
    join(30, "WIFI_REASON_NOT_AUTHORIZED_THIS_LOCATION", Kind::PERMISSION_DENIED, "the station may not use the network at this place; ask the provider"),
    part(31, "WIFI_REASON_SERVICE_CHANGE_PERCLUDES_TS", Kind::ABORTED, "the service has changed, and a reserved stream ended; reserve it again"),
    left(32, "WIFI_REASON_UNSPECIFIED_QOS", "the station was sent away for a reason of quality of service; connect again")
        .aliases(&["WLAN_REASON_DISASSOC_UNSPECIFIED_QOS"]),
    left(33, "WIFI_REASON_NOT_ENOUGH_BANDWIDTH", "the access point has too little bandwidth for this station; connect again later, or to another")
        .aliases(&["WLAN_REASON_DISASSOC_QAP_NO_BANDWIDTH"]),
    left(34, "WIFI_REASON_MISSING_ACKS", "too many frames were not acknowledged; go nearer to the access point, or change the channel")
        .aliases(&["WLAN_REASON_DISASSOC_LOW_ACK"]),
    left(35, "WIFI_REASON_EXCEEDED_TXOP", "the station sent for longer than it may; update its driver, and connect again")
        .aliases(&["WLAN_REASON_DISASSOC_QAP_EXCEED_TXOP"]),
    left(36, "WIFI_REASON_STA_LEAVING", "the other station leaves; connect again when it is back").aliases(&["WLAN_REASON_QSTA_LEAVE_QBSS"]),
    part(37, "WIFI_REASON_END_BA", Kind::ABORTED, "the other side ended a stream or a block acknowledgement; nothing to do")
        .advice(Advice::NONE).severity(Severity::INFO).aliases(&["WLAN_REASON_QSTA_NOT_USE"]),
    part(38, "WIFI_REASON_UNKNOWN_BA", Kind::FAILED_PRECONDITION, "frames came for a stream that was not set up; the driver sets it up again")
        .advice(Advice::RETRY_NOW).aliases(&["WLAN_REASON_QSTA_REQUIRE_SETUP"]),
    part(39, "WIFI_REASON_TIMEOUT", Kind::TIMEOUT, "the other station did not answer in time; try again").aliases(&["WLAN_REASON_QSTA_TIMEOUT"]),
    join(45, "WLAN_REASON_QSTA_CIPHER_NOT_SUPP", Kind::UNSUPPORTED, "the other station does not know the cipher; use AES"),
    // ESP-IDF has the names of an older draft; by the standard the limit of the access is reached.
    left(46, "WIFI_REASON_PEER_INITIATED", "the access point has ended the session, as when a limit of time or stations is reached; connect again later"),
    left(47, "WIFI_REASON_AP_INITIATED", "a service outside of the network wants the station to leave; connect again later"),
    join(48, "WIFI_REASON_INVALID_FT_ACTION_FRAME_COUNT", Kind::PROTOCOL, "fast roaming failed on a frame out of place; connect again, or switch 802.11r off"),
    join(49, "WIFI_REASON_INVALID_PMKID", Kind::SESSION_EXPIRED, "the access point does not know the remembered key; connect again with the password")
        .lost(Lost::NOTHING),
    join(50, "WIFI_REASON_INVALID_MDE", Kind::PROTOCOL, "the two access points are in different roaming domains; give them the same, or switch 802.11r off"),
    join(51, "WIFI_REASON_INVALID_FTE", Kind::PROTOCOL, "the keys for fast roaming do not fit; connect again, or switch 802.11r off"),
    part(52, "WLAN_REASON_MESH_PEER_CANCELED", Kind::CANCELLED, "a node of the mesh has ended the link; others take over"),
    join(53, "WLAN_REASON_MESH_MAX_PEERS", Kind::QUOTA_EXCEEDED, "the node has as many mesh links as it takes; join by another"),
    join(54, "WLAN_REASON_MESH_CONFIG", Kind::FAILED_PRECONDITION, "the settings of the mesh differ between the nodes; make them equal"),
    part(55, "WLAN_REASON_MESH_CLOSE", Kind::CONNECTION_LOST, "the other node has closed the mesh link; wait for a new one").advice(Advice::BACKOFF),
    join(56, "WLAN_REASON_MESH_MAX_RETRIES", Kind::TIMEOUT, "the other node did not answer to the mesh link; go nearer"),
    join(57, "WLAN_REASON_MESH_CONFIRM_TIMEOUT", Kind::TIMEOUT, "the mesh link was not confirmed in time; it is tried again by itself"),
    join(58, "WLAN_REASON_MESH_INVALID_GTK", Kind::TLS, "the group key of the mesh is wrong; check the password of all nodes"),
    join(59, "WLAN_REASON_MESH_INCONSISTENT_PARAM", Kind::FAILED_PRECONDITION, "parameters of the mesh contradict each other; correct them"),
    join(60, "WLAN_REASON_MESH_INVALID_SECURITY", Kind::UNSUPPORTED, "the node lacks the security of this mesh; switch it on"),
    part(61, "WLAN_REASON_MESH_PATH_ERROR", Kind::NOT_FOUND, "the mesh has no proxy for this address; wait until it is known").advice(Advice::BACKOFF),
    part(62, "WLAN_REASON_MESH_PATH_NOFORWARD", Kind::NOT_FOUND, "the node knows no way to pass the frame on; the mesh looks for one").advice(Advice::BACKOFF),
    part(63, "WLAN_REASON_MESH_PATH_DEST_UNREACHABLE", Kind::UNAVAILABLE, "the next node on the way is gone; the mesh looks for another way"),
    join(64, "WLAN_REASON_MAC_EXISTS_IN_MBSS", Kind::ALREADY_EXISTS, "another node of the mesh has this MAC address; change one"),
    left(65, "WLAN_REASON_MESH_CHAN_REGULATORY", "the mesh moves to another channel, as the law demands; it comes back by itself"),
    left(66, "WLAN_REASON_MESH_CHAN", "the mesh moves to another channel for a reason of its own; it comes back"),
    join(67, "WIFI_REASON_TRANSMISSION_LINK_ESTABLISH_FAILED", Kind::UNAVAILABLE, "the link could not be set up on the other channel; connect again"),
    join(68, "WIFI_REASON_ALTERATIVE_CHANNEL_OCCUPIED", Kind::BUSY, "the other channel is in use; connect again later"),

    left(200, "WIFI_REASON_BEACON_TIMEOUT", "the access point is not heard any more: off, too far, or drowned out; connect again")
        .prints(&[(ESPHOME, "Beacon Timeout")]),
    join(201, "WIFI_REASON_NO_AP_FOUND", Kind::UNAVAILABLE, "no network of this name is in reach on a band of the chip; check the name, 2.4 GHz, and the distance")
        .prints(&[(ESPHOME, "AP Not Found"), (ESPHOME, "Probe Request Unsuccessful")]),
    // Also for a moment, as when an access point restarts: a device that stops here would stay away for ever.
    join(202, "WIFI_REASON_AUTH_FAIL", Kind::UNAUTHENTICATED, "the access point refuses the login; check the password and whether it wants WPA3, then connect again")
        .advice(Advice::BACKOFF).prints(&[(ESPHOME, "Authentication Failed")]),
    join(203, "WIFI_REASON_ASSOC_FAIL", Kind::UNAVAILABLE, "the access point did not take the station, though its login was right; connect again, and restart that if it stays")
        .prints(&[(ESPHOME, "Association Failed")]),
    join(204, "WIFI_REASON_HANDSHAKE_TIMEOUT", Kind::TIMEOUT, "the handshake of the keys took too long; check the password, then the distance")
        .prints(&[(ESPHOME, "Handshake Failed")]),
    join(205, "WIFI_REASON_CONNECTION_FAIL", Kind::UNAVAILABLE, "the connection was not made, for a reason that the driver does not tell; connect again")
        .prints(&[(ESPHOME, "Connection Failed")]),
    left(206, "WIFI_REASON_AP_TSF_RESET", "the access point has restarted; connect again").prints(&[(ESPHOME, "AP TSF reset")]),
    left(207, "WIFI_REASON_ROAMING", "the station moves to a better access point; harmless, it connects by itself")
        .severity(Severity::INFO).prints(&[(ESPHOME, "Station Roaming")]),
    join(208, "WIFI_REASON_ASSOC_COMEBACK_TIME_TOO_LONG", Kind::BUSY, "the access point says to come back much later; connect again then")
        .prints(&[(ESPHOME, "Association comeback time too long")]),
    left(209, "WIFI_REASON_SA_QUERY_TIMEOUT", "the access point did not answer whether the session is still valid; connect again")
        .prints(&[(ESPHOME, "SA query timeout")]),
    join(210, "WIFI_REASON_NO_AP_FOUND_W_COMPATIBLE_SECURITY", Kind::UNSUPPORTED, "the network is there with other security than the device can; set it to WPA2, or give a password")
        .prints(&[(ESPHOME, "No AP found with compatible security")]),
    join(211, "WIFI_REASON_NO_AP_FOUND_IN_AUTHMODE_THRESHOLD", Kind::FAILED_PRECONDITION, "the network is less secure than the device demands; lower threshold.authmode, or raise the network's")
        .advice(Advice::FIX_CONFIG).prints(&[(ESPHOME, "No AP found in auth mode threshold")]),
    join(212, "WIFI_REASON_NO_AP_FOUND_IN_RSSI_THRESHOLD", Kind::UNAVAILABLE, "the network is heard too weakly; go nearer, or lower threshold.rssi")
        .prints(&[(ESPHOME, "No AP found in RSSI threshold")]),
];

pub(crate) const DOMAIN: Domain = Domain {
    number: 34,
    name: "wifi",
    system: "wifi",
    space: "numbers",
    doc: "Why a station lost its Wi-Fi or did not join: reason codes of IEEE 802.11, and Espressif's.",
    decl: DomainDecl {
        source: "IEEE 802.11-2020 table 9-49; include/linux/ieee80211.h 6.1; esp_wifi_types_generic.h of ESP-IDF master (6.2)",
        origin: Origin::TRANSPORT,
        rows: ROWS,
        ..DomainDecl::EMPTY
    },
};
