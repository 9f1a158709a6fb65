//! Parses one CSV record into a row.

use derrno::internal::{Errno, packed_sqlstate};
use derrno::{Advice, Doubt, Effect, Kind, Lost, Operation, Origin, Severity, Verdict};

use crate::evidence::Evidence;
use crate::model::{Details, Domain, Mentions, RowDecl};

const REQUIRED: [&str; 6] = [
    "domain",
    "domain_number",
    "native",
    "name",
    "kind",
    "message",
];
#[rustfmt::skip]
const OPTIONAL: [&str; 29] = [
    "context", "advice", "effect", "severity", "origin", "lost", "text", "status", "aliases", "errno", "closes", "retired",
    "source", "note", "mentions", "summary", "addendum", "parent", "second_parent", "raised_as", "upstream_retry",
    "doubt", "match", "evidence", "review", "caveat", "reference", "rationale", "fields",
];

type Derive = fn(&str, &RowDecl) -> String;

/// The columns of `derrno export` that are derived from other columns. A file may include them as
/// long as their values are consistent with those columns.
const DERIVED: [(&str, Derive); 7] = [
    ("family", |_, row| {
        row.verdict.kind().family().name().to_owned()
    }),
    ("verdict", |_, row| row.verdict.bits().to_string()),
    ("may_retry", |_, row| {
        row.verdict.may_retry(Operation::SINGLE_WRITE).to_string()
    }),
    ("may_retry_idempotent", |_, row| {
        row.verdict.may_retry(Operation::IDEMPOTENT).to_string()
    }),
    ("grpc", |_, row| row.verdict.kind().grpc().name().to_owned()),
    ("http", |_, row| row.verdict.kind().to_http().to_string()),
    ("code", |domain, row| match row.context {
        0 => format!("{domain}:{} {}", row.native, row.name),
        context => format!("{domain}:{}@{context} {}", row.native, row.name),
    }),
];

/// Validates the header line and returns the errors.
pub(super) fn check_header(columns: &csv::StringRecord) -> Vec<String> {
    let mut errors = Vec::new();
    for (i, column) in columns.iter().enumerate() {
        let known = REQUIRED.into_iter().chain(OPTIONAL);
        if !known
            .clone()
            .chain(DERIVED.map(|(name, _)| name))
            .any(|name| name == column)
        {
            errors.push(format!(
                "unknown column `{column}`; use {}",
                known.collect::<Vec<_>>().join(", ")
            ));
        } else if columns.iter().take(i).any(|other| other == column) {
            errors.push(format!("duplicate column `{column}`; remove one"));
        }
    }
    let missing: Vec<_> = REQUIRED
        .into_iter()
        .filter(|name| columns.iter().all(|one| one != *name))
        .collect();
    if !missing.is_empty() {
        errors.push(format!("missing columns; add {}", missing.join(", ")));
    }
    errors
}

/// Returns `true` if `text` is printable ASCII, which is required of all strings in a table.
#[must_use]
pub fn printable(text: &[u8]) -> bool {
    text.iter().all(|byte| matches!(byte, b' '..=b'~'))
}

/// Validates the name and the message of a row. The format of the message is only enforced for
/// built-in rows.
fn check_texts(name: &str, message: &str, builtin: bool) -> Option<String> {
    let problem = if name.is_empty() {
        return Some("the name is missing; fill in the column `name`".to_owned());
    } else if message.is_empty() {
        "has no message; say what happened and what to do"
    } else if !printable(name.as_bytes()) || !printable(message.as_bytes()) {
        "has a character outside printable ASCII in its name or message"
    } else if message.len() > 200 {
        "has a message of more than 200 bytes; shorten it"
    } else if builtin && (message.ends_with('.') || message.find("; ").is_none_or(|at| at == 0)) {
        "needs a message of the form `what happened; what to do`, without a full stop"
    } else {
        return None;
    };
    Some(format!("`{name}` {problem}"))
}

/// Builds a verdict from the named fields that `get` returns. An empty field takes the default
/// value for the kind, and an empty `kind` keeps `base`.
///
/// # Errors
///
/// Returns a message for each field that has an unknown value.
pub fn verdict<'a>(base: Verdict, get: impl Fn(&str) -> &'a str) -> Result<Verdict, Vec<String>> {
    let mut errors = Vec::new();
    let mut verdict = word("kind", get("kind"), Kind::ALL, Kind::name, &mut errors)
        .map_or(base, Verdict::from_kind);
    macro_rules! apply {
        ($($column:literal $type:ident $with:ident;)*) => {$(
            if let Some(value) = word($column, get($column), $type::ALL, $type::name, &mut errors) {
                verdict = verdict.$with(value);
            }
        )*};
    }
    apply! {
        "advice" Advice with_advice;
        "effect" Effect with_effect;
        "severity" Severity with_severity;
        "origin" Origin with_origin;
        "lost" Lost with_lost;
    }
    let mut doubt = Doubt::NONE;
    for name in get("doubt").split_whitespace() {
        let reason = word("doubt", name, Doubt::ALL, |(_, name)| name, &mut errors);
        doubt |= reason.map_or(Doubt::NONE, |(reason, _)| reason);
    }
    if doubt != Doubt::NONE {
        if verdict.effect() != Effect::MAYBE_APPLIED {
            errors
                .push("`doubt` needs the effect `maybe_applied`; set it or remove `doubt`".into());
        }
        verdict = verdict.with_doubt(doubt);
    }
    if errors.is_empty() {
        Ok(verdict)
    } else {
        Err(errors)
    }
}

/// Parses a cell as the name of one of the values in `all`. Returns `None` if the cell is empty or
/// invalid.
fn word<T: Copy>(
    column: &str,
    cell: &str,
    all: &[T],
    name: impl Fn(T) -> &'static str,
    errors: &mut Vec<String>,
) -> Option<T> {
    let found = all
        .iter()
        .copied()
        .find(|value| !cell.is_empty() && name(*value) == cell);
    if found.is_none() && !cell.is_empty() {
        let names: Vec<_> = all.iter().map(|value| name(*value)).collect();
        errors.push(format!(
            "unknown {column} `{cell}`; use one of {}",
            names.join(", ")
        ));
    }
    found
}

/// The cells of one record, and the errors found in them so far.
pub(super) struct Cells<'a> {
    pub(super) columns: &'a csv::StringRecord,
    pub(super) record: &'a csv::StringRecord,
    pub(super) errors: Vec<String>,
}

impl<'a> Cells<'a> {
    /// Returns a cell, or `""` if the file has no such column.
    pub(super) fn get(&self, column: &str) -> &'a str {
        let at = self.columns.iter().position(|name| name == column);
        at.and_then(|at| self.record.get(at)).unwrap_or("")
    }

    /// Parses a decimal or `0x` hexadecimal number. Returns `None` if the cell is empty or invalid.
    pub(super) fn number<T: TryFrom<i64>>(&mut self, column: &str, range: &str) -> Option<T> {
        let cell = Some(self.get(column)).filter(|cell| !cell.is_empty())?;
        let hex = |digits| u32::from_str_radix(digits, 16).ok().map(i64::from);
        let value = match (cell.strip_prefix("0x"), cell.strip_prefix("-0x")) {
            (Some(digits), _) => hex(digits),
            (_, Some(digits)) => hex(digits).map(|value| -value),
            _ => cell.parse().ok(),
        };
        let value = value.and_then(|value| T::try_from(value).ok());
        if value.is_none() {
            self.errors.push(format!(
                "invalid {column} `{cell}`; use a number from {range}"
            ));
        }
        value
    }

    /// Parses the native code: a number, or five characters in single quotes such as `'40001'`.
    fn native(&mut self) -> Option<i32> {
        let cell = self.get("native");
        if cell.is_empty() {
            self.errors
                .push("the native code is missing; fill in the column `native`".to_owned());
        }
        let characters = cell
            .strip_prefix('\'')
            .and_then(|rest| rest.strip_suffix('\''));
        let packed = characters.and_then(|text| packed_sqlstate::pack(text.as_bytes()));
        packed.or_else(|| self.number("native", "-2147483648 to 2147483647"))
    }

    fn context(&mut self, domain: &Domain) -> u16 {
        let range = domain.context_range();
        let context = self.number("context", range).unwrap_or(0);
        if context != 0 && domain.context_byte(context) == 0 {
            self.errors.push(format!(
                "invalid context `{context}`; use a number from {range}"
            ));
        }
        context
    }

    fn flag(&mut self, column: &str) -> bool {
        let name = |value| if value { "true" } else { "false" };
        word(
            column,
            self.get(column),
            &[true, false],
            name,
            &mut self.errors,
        )
        .unwrap_or(false)
    }

    /// Validates a text cell and leaks it, because tables require `'static` strings.
    pub(super) fn text(&mut self, column: &str) -> &'static str {
        let cell = self.get(column);
        if !printable(cell.as_bytes()) {
            self.errors.push(format!(
                "invalid {column} {cell:?}; use only printable ASCII"
            ));
        }
        cell.to_owned().leak()
    }

    fn fields(&mut self) -> &'static str {
        let cell = self.text("fields");
        self.errors.extend(crate::Field::parse_all(cell).err());
        cell
    }

    fn is_error_with_cause(&self) -> bool {
        let fields = crate::Field::parse_all(self.get("fields")).unwrap_or_default();
        self.get("kind") != Kind::OK.name()
            && fields
                .iter()
                .any(|field| field.ty == crate::FieldType::Code)
    }

    /// Parses the row, or returns `None` if the row has no number. A built-in row may omit both its
    /// verdict and its message.
    pub(super) fn row(&mut self, domain: &Domain, line: usize, builtin: bool) -> Option<RowDecl> {
        let (name, message) = (self.get("name"), self.get("message"));
        let inherited = [
            "kind", "advice", "effect", "severity", "origin", "lost", "errno", "message",
        ];
        if !builtin || inherited.iter().any(|column| !self.get(column).is_empty()) {
            self.errors.extend(check_texts(name, message, builtin));
            if self.get("kind").is_empty() {
                self.errors
                    .push("the kind is missing; fill in the column `kind`".to_owned());
            }
        }
        let cell = |column: &str| match (column, self.get(column)) {
            // A code has one verdict, which must cover a cause that is in doubt.
            ("effect", "") if self.is_error_with_cause() => Effect::MAYBE_APPLIED.name(),
            (_, cell) => cell,
        };
        let verdict = verdict(Verdict::from_kind(Kind::UNKNOWN), cell);
        let verdict = verdict
            .map_err(|errors| self.errors.extend(errors))
            .unwrap_or(Verdict::from_kind(Kind::UNKNOWN));
        let errno = word(
            "errno",
            self.get("errno"),
            Errno::ALL,
            Errno::name,
            &mut self.errors,
        );
        let mentions = word(
            "mentions",
            self.get("mentions"),
            Mentions::ALL,
            Mentions::name,
            &mut self.errors,
        );
        let evidence = word(
            "evidence",
            self.get("evidence"),
            Evidence::ALL,
            Evidence::name,
            &mut self.errors,
        );
        let aliases = self
            .text("aliases")
            .split(',')
            .map(str::trim)
            .filter(|alias| !alias.is_empty());
        self.flag("upstream_retry"); // validated here, and compared with the verdict by a test
        let row = RowDecl {
            context: self.context(domain),
            name: name.to_owned().leak(),
            verdict,
            message: message.to_owned().leak(),
            text: self.text("text"),
            status: self.number("status", "0 to 65535").unwrap_or(0),
            errno: errno.unwrap_or(verdict.kind().errno()),
            parent: self.text("parent"),
            second_parent: self.text("second_parent"),
            raised_as: self.text("raised_as"),
            aliases: aliases.collect::<Vec<_>>().leak(),
            closes: self.flag("closes"),
            retired: self.flag("retired"),
            details: Details {
                outside_requests: false,
                only_reads: false,
                prints: &[],
                matches: self.text("match"),
                note: self.text("note"),
                mentions: mentions.unwrap_or(Mentions::Nothing),
                summary: self.text("summary"),
                addendum: self.text("addendum"),
                evidence: evidence.unwrap_or(Evidence::Inferred),
                review: self.text("review"),
                caveat: self.text("caveat"),
                has_release_bug: false,
                fields: self.fields(),
            },
            line,
            native: self.native()?,
        };
        for (column, derive) in DERIVED {
            let cell = self.get(column);
            if !cell.is_empty() && cell != derive(domain.name, &row) {
                let derived = derive(domain.name, &row);
                self.errors.push(format!(
                    "{column} is `{cell}`, but the other cells give `{derived}`; leave it empty"
                ));
            }
        }
        Some(row)
    }
}
