//! The platform on which an error occurs.

/// The operating system that a log line comes from, or that a cause is specific to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Platform {
    /// Linux, including containers.
    Linux,
    /// macOS or BSD.
    MacOs,
    /// Linux, macOS or BSD.
    Unix,
    /// Windows.
    Windows,
    /// Espressif's ESP-IDF.
    EspIdf,
    /// The Zephyr RTOS.
    Zephyr,
}

impl Platform {
    /// All platforms.
    pub const ALL: &[Platform] = &[
        Platform::Linux,
        Platform::MacOs,
        Platform::Unix,
        Platform::Windows,
        Platform::EspIdf,
        Platform::Zephyr,
    ];

    /// Returns the name used in messages and data files.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Platform::Linux => "Linux",
            Platform::MacOs => "macOS",
            Platform::Unix => "Unix",
            Platform::Windows => "Windows",
            Platform::EspIdf => "ESP-IDF",
            Platform::Zephyr => "Zephyr",
        }
    }

    /// Returns `true` if `other` is this platform or a member of this family of platforms.
    #[must_use]
    pub fn includes(self, other: Platform) -> bool {
        self == other
            || self == Platform::Unix && matches!(other, Platform::Linux | Platform::MacOs)
    }
}
