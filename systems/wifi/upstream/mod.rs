//! Compares the table with ESP-IDF's Wi-Fi disconnect reasons.

use derrno::Domain;

use crate::check::check;

#[test]
fn matches_upstream() {
    let compared = [super::esp::esp(
        Domain::WIFI,
        "esp-wifi-sys-esp32",
        "wifi_err_reason_t_",
        &["WIFI_REASON_"],
    )];
    check("wifi", &compared, &[]);
}
