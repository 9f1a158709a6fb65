//! C identifiers.

/// Returns the C constant for a code's name, such as `PUMP_DRY_RUN`.
pub(super) fn constant_name(domain: &str, name: &str) -> String {
    let plain = |c: char| {
        if c.is_ascii_alphanumeric() {
            c.to_ascii_uppercase()
        } else {
            '_'
        }
    };
    let name: String = name.chars().map(plain).collect();
    match name.strip_prefix(domain) {
        Some(rest) if rest.starts_with('_') => name,
        _ => format!("{domain}_{name}"),
    }
}
