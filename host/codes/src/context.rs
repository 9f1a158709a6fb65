//! The circumstances of an error: the program that logged it, the failed operation and the
//! platform.

use derrno::{Domain, Status};

/// Returns `true` if a code only occurs in requests between servers, and never in response to a
/// client's write.
#[must_use]
pub fn is_between_servers(code: Status) -> bool {
    // Fluss's responses to AdjustIsr and to the coordinator's requests.
    const FLUSS: &[&str] = &[
        "INVALID_UPDATE_VERSION_EXCEPTION",
        "InvalidUpdateVersionException",
        "INVALID_COORDINATOR_EXCEPTION",
        "InvalidCoordinatorException",
        "FENCED_LEADER_EPOCH_EXCEPTION",
        "FencedLeaderEpochException",
        "INELIGIBLE_REPLICA_EXCEPTION",
        "IneligibleReplicaException",
    ];
    code.domain().system() == Domain::FLUSS.system()
        && code.name().is_some_and(|name| FLUSS.contains(&name))
}

/// The program that wrote a log line.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Author {
    /// A client library, or an application that uses one.
    Client,
    /// A server or a proxy, in its own log.
    Server,
    /// The line does not identify the program.
    #[default]
    Unknown,
}

impl Author {
    /// Returns the name used in JSON output.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Author::Client => "client",
            Author::Server => "server",
            Author::Unknown => "unknown",
        }
    }
}

/// The operation that failed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Operation {
    /// A request that changes data.
    Write,
    /// A request that only reads data.
    Read,
    /// An attempt to connect or to authenticate.
    Connect,
    /// The line does not identify the operation.
    #[default]
    Unknown,
}

impl Operation {
    /// Returns the name used in JSON output.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Operation::Write => "write",
            Operation::Read => "read",
            Operation::Connect => "connect",
            Operation::Unknown => "unknown",
        }
    }
}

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
