//! Errors, colors and phrases shared by several subcommands.

use std::fmt;
use std::io::Write;

use anstyle::{AnsiColor, Style};
use derrno::{Domain, Lost, Operation, Severity, Status, Table, Verdict};
use indicatif::{ProgressBar, ProgressStyle};

/// The reason why a subcommand failed.
pub(crate) enum Failure {
    /// The code is unknown: exit status 1.
    Unknown(String),
    /// An argument is invalid: exit status 2.
    Usage(String),
    /// Input or output failed: exit status 2.
    Io(String, std::io::Error),
}

impl Failure {
    /// The command requires a Cargo feature that is not enabled in this build.
    #[cfg(not(feature = "parquet"))]
    pub(crate) fn missing_feature(feature: &str) -> Failure {
        Failure::Usage(format!(
            "this build lacks the `{feature}` feature; install derrno-cli again, and pass \
             `--features {feature}` to `cargo install --locked`"
        ))
    }

    /// Returns the exit status and a message that is safe to print.
    pub(crate) fn into_parts(self) -> (u8, String) {
        let (status, message) = match self {
            Failure::Unknown(message) => (1, message),
            Failure::Usage(message) => (2, message),
            Failure::Io(what, error) => (
                2,
                format!("{}: {error}", derrno_text::report::printable(&what)),
            ),
        };
        let lines: Vec<_> = message
            .lines()
            .map(|line| derrno_text::report::redact(line.as_bytes(), false).0)
            .collect();
        (status, lines.join("\n"))
    }
}

/// Prints one line on standard error, with its control characters escaped.
pub(crate) fn warn(message: impl fmt::Display) {
    // A failure to write to standard error cannot be reported.
    let _ = writeln!(
        std::io::stderr(),
        "derrno: {}",
        derrno_text::report::printable(&message.to_string())
    );
}

impl From<std::io::Error> for Failure {
    fn from(error: std::io::Error) -> Failure {
        Failure::Io("the output".to_owned(), error)
    }
}

/// The exit status of a subcommand that completed, or the reason why it failed.
pub(crate) type Outcome = Result<u8, Failure>;

/// Returns the color of a severity.
pub(crate) const fn severity_style(severity: Severity) -> Style {
    match severity {
        Severity::INFO => Style::new(),
        Severity::WARNING => AnsiColor::Yellow.on_default(),
        Severity::ERROR => AnsiColor::Red.on_default(),
        _ => AnsiColor::Red.on_default().bold(),
    }
}

/// Returns a progress bar for reading `len` bytes.
pub(crate) fn progress_bar(len: u64) -> ProgressBar {
    let style =
        ProgressStyle::with_template("{bar:40} {bytes}/{total_bytes} {bytes_per_sec} {eta}");
    ProgressBar::new(len).with_style(style.unwrap_or_else(|_| ProgressStyle::default_bar()))
}

/// The style of a label.
pub(crate) const LABEL: Style = AnsiColor::Cyan.on_default();

/// Styled text. `anstream` removes the style if colors are disabled.
pub(crate) struct Styled<T>(pub(crate) Style, pub(crate) T);

impl<T: fmt::Display> fmt::Display for Styled<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.0)?;
        self.1.fmt(f)?;
        write!(f, "{:#}", self.0)
    }
}

/// Returns the table of one domain, or all tables: the built-in tables, followed by those loaded
/// with `--table`.
pub(crate) fn tables(domain: Option<Domain>) -> impl Iterator<Item = &'static Table> {
    let all = Domain::ALL
        .iter()
        .filter_map(|domain| domain.table())
        .chain(Table::registered());
    all.filter(move |table| domain.is_none_or(|domain| domain == table.domain()))
}

/// Returns `true` if the table contains the exception classes for the codes of another domain.
pub(crate) fn holds_classes(table: &Table) -> bool {
    tables(None)
        .filter_map(Table::classes)
        .any(|classes| std::ptr::eq(classes, table))
}

/// Describes whether the request may be retried.
pub(crate) fn retry(verdict: Verdict) -> &'static str {
    let may_retry = |operation: Operation| verdict.may_retry(operation.new_session());
    let loses_transaction = verdict.lost().includes(Lost::TRANSACTION);
    if may_retry(Operation::SINGLE_WRITE) {
        match verdict.lost() {
            Lost::NOTHING | Lost::STATEMENT => "yes",
            Lost::TRANSACTION | Lost::LINK => "yes; in a transaction, rerun the whole transaction",
            _ => "yes, in a new session; in a transaction, rerun the whole transaction",
        }
    } else if verdict.may_retry(Operation::IDEMPOTENT) {
        "only if the request is idempotent"
    } else if may_retry(Operation::IDEMPOTENT) {
        "only if the request is idempotent and can run in a new session"
    } else if !may_retry(Operation::SINGLE_WRITE.transaction()) {
        "not unchanged"
    } else if loses_transaction {
        "not this statement; run the whole transaction again"
    } else {
        "not unchanged; read the current state first"
    }
}

/// Returns the URL in `DERRNO_SITE`, at which the pages generated by `make site` are served, or an
/// empty string.
pub(crate) fn site() -> String {
    std::env::var("DERRNO_SITE")
        .unwrap_or_default()
        .trim_end_matches('/')
        .to_owned()
}

/// Returns the URL of a code's page, if it has one.
pub(crate) fn page(code: Status) -> Option<String> {
    let page = derrno_codes::words::page(&code.row()?)?;
    Some(site())
        .filter(|site| !site.is_empty())
        .map(|site| format!("{site}/{page}"))
}
