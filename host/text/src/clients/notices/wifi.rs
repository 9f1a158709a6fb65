//! Wi-Fi on Linux: wpa_supplicant, hostapd, NetworkManager and the kernel.

use crate::clients::uninformative::{harmless, notice};
use crate::finding::UninformativeText;

const PASSWORD: &str = "the password of the Wi-Fi is wrong; correct it: nmcli device wifi connect NAME password PASSWORD; if it is right, set the access point to WPA2 alone";
const NO_ANSWER: &str = "the access point did not answer; go nearer, restart it, or choose 2.4 GHz; a list of allowed devices or too many stations do this, too";
const WEAK: &str = "this machine heard the access point no more; go nearer, switch power saving off: iw dev wlan0 set power_save off; it connects again by itself";
const NO_DEVICE: &str = "there is no Wi-Fi device of this name, or it is off; see ip link and rfkill list, and correct the name: wlan0, wlp2s0";
const CHANNEL: &str = "the driver does not take this channel here; set country_code in hostapd.conf, and channel 1, 6 or 11 with hw_mode=g";
const ENTERPRISE: &str = "the network refuses this user, or its certificate is not trusted; correct identity, password and ca_cert, and set the clock";

#[rustfmt::skip]
pub(in crate::clients) const TEXTS: &[UninformativeText] = &[
    // wpa_supplicant
    notice("reason=0 locally_generated=1", WEAK),
    notice("reason=WRONG_KEY", PASSWORD),
    notice("pre-shared key may be incorrect", PASSWORD),
    notice("AP-STA-POSSIBLE-PSK-MISMATCH", "a station has another password than this access point; correct it on the station"),
    notice("CTRL-EVENT-AUTH-REJECT", NO_ANSWER),
    notice("CTRL-EVENT-ASSOC-REJECT", NO_ANSWER),
    notice("CTRL-EVENT-NETWORK-NOT-FOUND", "no network of this name is in reach; check name and distance, and for a hidden one write scan_ssid=1"),
    notice("CTRL-EVENT-EAP-FAILURE", ENTERPRISE),
    notice("CTRL-EVENT-EAP-TLS-CERT-ERROR", ENTERPRISE),
    harmless("CTRL-EVENT-BEACON-LOSS", "some signals of the access point were lost; nothing to do; if it comes often, go nearer"),
    harmless("CTRL-EVENT-REGDOM-CHANGE", "the driver took the rules of a country; nothing to do"),
    harmless("CTRL-EVENT-SIGNAL-CHANGE", "the signal became stronger or weaker; nothing to do"),
    notice("No network configuration found for the current AP", "the station met a network that is not in its file, and leaves it; add it, or take bssid out"),
    notice("Failed to read or parse configuration", "wpa_supplicant does not start; correct the line that it names: text in double quotes, each bracket closed"),
    notice("Invalid passphrase length", "a WPA password has 8 to 63 characters; correct it"),
    notice("Could not read interface {name} flags: No such device", NO_DEVICE),
    notice("Could not set interface {name} flags (UP)", "the Wi-Fi device does not go on; run rfkill unblock wifi, then see what ip link set wlan0 up says"),
    notice("Failed to initialize driver interface", NO_DEVICE),
    // hostapd
    notice("Could not set channel for kernel driver", CHANNEL),
    notice("Hardware does not support configured channel", CHANNEL),
    notice("Hardware does not support configured mode", CHANNEL),
    notice("Interface initialization failed", "the access point did not start; the lines above say why: mostly channel, country_code or a device in use"),
    notice("interface state COUNTRY_UPDATE->DISABLED", CHANNEL),
    harmless("deauthenticated due to inactivity", "a station was silent for long, as one that left; nothing to do"),
    harmless("deauthenticated due to local deauth request", "this access point has sent the station away, as after its disassociation; nothing to do"),
    notice("did not acknowledge authentication response", "the station is too far away, or left; go nearer"),
    notice("did not acknowledge association response", "the station is too far away, or left; go nearer"),
    notice("Could not open configuration file '/etc/hostapd", "hostapd does not know its file; write DAEMON_CONF=\"/etc/hostapd/hostapd.conf\" into /etc/default/hostapd"),
    notice("interface state UNINITIALIZED->DISABLED", "the access point did not start; the lines above say why: mostly a device in use; end wpa_supplicant on it, and rfkill unblock wifi"),
    // The kernel
    harmless("link is not ready", "the interface has no partner yet; nothing to do; if it stays, the lines of hostapd or wpa_supplicant say why"),
    notice("Connection to AP {address} lost", WEAK),
    notice("association with {address} timed out", NO_ANSWER),
    notice("denied association (code=17)", "the access point has as many stations as it takes; raise its limit, or choose another"),
    notice("denied association (code=", NO_ANSWER),
    notice("denied authentication (status", NO_ANSWER),
    notice("aborting authentication with {address} by local choice", "this machine broke off by itself; see who told it to: journalctl -u NetworkManager -u wpa_supplicant"),
    // NetworkManager
    notice("association took too long", PASSWORD),
    notice("asking for new secrets", PASSWORD),
    notice("(reason 'no-secrets'", PASSWORD),
    notice("(reason 'supplicant-disconnect'", PASSWORD),
    notice("(reason 'supplicant-timeout'", PASSWORD),
    notice("(reason 'supplicant-failed'", "wpa_supplicant does not take the network; see journalctl -u wpa_supplicant; for WPA3 it may be too old"),
    notice("(reason 'ssid-not-found'", "no network of this name is in reach; check the name, and nmcli device wifi rescan"),
    notice("No network with SSID", "no network of this name is in reach; check the name, and nmcli device wifi rescan"),
];
