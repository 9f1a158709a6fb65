//! What the subcommands share: the words for a retry, the address of a code's page; colours; errors.

use std::fmt;

use anstyle::{AnsiColor, Style};
use derrno::{Code, Domain, Lost, Severity, Situation, Table, Verdict};

/// Why a subcommand did not do what it was asked for.
pub(crate) enum Failure {
    /// The code asked for is not there: exit status 1.
    Unknown(String),
    /// An argument is not understood: exit status 2.
    Usage(String),
    /// Input or output failed: exit status 2.
    Io(String, std::io::Error),
}

impl Failure {
    /// The command requires a Cargo feature that this build lacks.
    #[cfg(not(all(feature = "mcp", feature = "parquet")))]
    pub(crate) fn missing_feature(feature: &str) -> Failure {
        Failure::Usage(format!(
            "this build lacks the `{feature}` feature; in the derrno source tree, run \
             `cargo install --path host/cli --features {feature}`"
        ))
    }

    /// The exit status, and what to say.
    pub(crate) fn told(self) -> (u8, String) {
        match self {
            Failure::Unknown(message) => (1, message),
            Failure::Usage(message) => (2, message),
            Failure::Io(what, error) => (2, format!("{what}: {error}")),
        }
    }
}

impl From<std::io::Error> for Failure {
    fn from(error: std::io::Error) -> Failure {
        Failure::Io("the output".to_owned(), error)
    }
}

/// What goes well with an exit status, and what does not.
pub(crate) type Outcome = Result<u8, Failure>;

/// The style of a severity: nothing, yellow, red, bold red.
pub(crate) const fn severity_style(severity: Severity) -> Style {
    match severity {
        Severity::INFO => Style::new(),
        Severity::WARNING => AnsiColor::Yellow.on_default(),
        Severity::ERROR => AnsiColor::Red.on_default(),
        _ => AnsiColor::Red.on_default().bold(),
    }
}

/// The style of a label.
pub(crate) const LABEL: Style = AnsiColor::Cyan.on_default();

/// A text in a style; `anstream` takes the style away where colours are not wanted.
pub(crate) struct Styled<T>(pub(crate) Style, pub(crate) T);

impl<T: fmt::Display> fmt::Display for Styled<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.0)?;
        self.1.fmt(f)?;
        write!(f, "{:#}", self.0)
    }
}

/// The tables of one domain, or of all: derrno's, then those of `--table`.
pub(crate) fn tables(domain: Option<Domain>) -> impl Iterator<Item = &'static Table> {
    let all = Domain::ALL.iter().filter_map(|domain| domain.table()).chain(Table::registered());
    all.filter(move |table| domain.is_none_or(|domain| domain == table.domain()))
}

/// Whether the domain holds the classes that a client raises for the codes of another domain.
pub(crate) fn holds_classes(table: &Table) -> bool {
    tables(None).filter_map(Table::classes).any(|classes| std::ptr::eq(classes, table))
}

/// Whether the same request may be sent again, in words.
pub(crate) fn retry(verdict: Verdict) -> &'static str {
    let redo = verdict.may_redo(Situation::IN_TRANSACTION);
    match (verdict.may_retry(Situation::PLAIN), verdict.may_retry(Situation::IDEMPOTENT)) {
        (true, _) if redo => "yes; in a transaction run all of it again",
        (true, _) => "yes",
        (false, true) => "only if the request is idempotent",
        (false, false) if redo && verdict.lost() >= Lost::TRANSACTION => {
            "not this statement; run the whole transaction again"
        }
        (false, false) if redo => "not as it is; read again first",
        (false, false) => "not as it is",
    }
}

/// Where the pages of `make site` are, as the variable `DERRNO_SITE` says; "" for nowhere.
pub(crate) fn site() -> String {
    std::env::var("DERRNO_SITE").unwrap_or_default().trim_end_matches('/').to_owned()
}

/// The address of a code's page, where there is one.
pub(crate) fn page(code: Code) -> Option<String> {
    let page = derrno_codes::words::page(&code.row()?)?;
    Some(site()).filter(|site| !site.is_empty()).map(|site| format!("{site}/{page}"))
}
