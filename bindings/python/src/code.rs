//! The `Status` class and the functions that return codes.

use derrno::{Advice, Domain, Doubt, Effect, Facts, Kind, Lost, Origin, Severity, Status, Table};
use pyo3::exceptions::PyTypeError;
use pyo3::prelude::*;
use pyo3::pyclass::CompareOp;
use pyo3::sync::PyOnceLock;
use pyo3::types::PyType;

use crate::arguments::{DomainArg, Native};
use crate::identity::{PyCode, compare, hash};
use crate::{operation, value_error, words};

/// The result of a call, and its classification. A status consists of a `Code`, a context, and facts
/// about the call.
///
/// Statuses and codes are equal if they have the same code, so the result of `from_error()` can be
/// compared with `Code("zookeeper", "NONODE")`. Equal statuses can still differ in their context and
/// facts, and therefore in their verdicts. `str(status)` shows every part, as in
/// "errno:111@1+not_sent ECONNREFUSED".
#[pyclass(frozen, name = "Status", module = "derrno")]
#[derive(Clone)]
pub(crate) struct PyStatus {
    pub(crate) status: Status,
    note: String,
}

impl PyStatus {
    fn verdict(&self) -> derrno::Verdict {
        self.status.verdict()
    }

    fn row(&self) -> Option<derrno::Row> {
        self.status.row()
    }
}

impl From<Status> for PyStatus {
    fn from(status: Status) -> PyStatus {
        PyStatus {
            status,
            note: String::new(),
        }
    }
}

/// Returns the class `derrno.Facts`, which is defined in Python because it is an `enum.Flag`.
fn fact_class(py: Python<'_>) -> PyResult<&Bound<'_, PyType>> {
    static CLASS: PyOnceLock<Py<PyType>> = PyOnceLock::new();
    CLASS.import(py, "derrno._facts", "Facts")
}

fn doubt_class(py: Python<'_>) -> PyResult<&Bound<'_, PyType>> {
    static CLASS: PyOnceLock<Py<PyType>> = PyOnceLock::new();
    CLASS.import(py, "derrno._facts", "Doubt")
}

impl From<&derrno_codes::Cause> for Cause {
    fn from(cause: &derrno_codes::Cause) -> Cause {
        let derrno_codes::Cause {
            summary,
            check,
            fix,
            source,
            conclusive,
            ..
        } = *cause;
        Cause {
            summary,
            check,
            fix,
            source,
            conclusive,
        }
    }
}

/// The arguments that pickle uses to restore a code: the domain, the native number, the
/// context and facts, and the note.
type Parts = (u8, i32, u32, String);

/// An argument of which only the code matters.
#[derive(FromPyObject)]
enum AnyCode<'py> {
    Code(PyRef<'py, PyCode>),
    Status(PyRef<'py, PyStatus>),
}

impl AnyCode<'_> {
    fn code(&self) -> derrno::Code {
        match self {
            AnyCode::Code(code) => code.0,
            AnyCode::Status(status) => status.status.code(),
        }
    }
}

/// A context, given by name or by number.
#[derive(FromPyObject)]
pub(crate) enum ContextArg {
    Number(u16),
    Name(String),
}

impl ContextArg {
    /// Replaces the context of `status`.
    fn apply(self, status: Status) -> PyResult<Status> {
        let domain = status.table_domain();
        let number = match self {
            ContextArg::Number(number) => number,
            ContextArg::Name(name) => {
                match contexts(domain).iter().find(|each| each.name == name) {
                    Some(context) => context.number,
                    None => return value_error(format!("{domain} has no context named {name:?}")),
                }
            }
        };
        let changed = status.with_context_number(number);
        if changed.context_number() == number {
            Ok(changed)
        } else {
            value_error(format!("{domain} cannot have the context {number}"))
        }
    }
}

fn contexts(domain: Domain) -> &'static [derrno_codes::Context] {
    derrno_codes::domain(domain.name()).map_or(&[], |domain| domain.contexts)
}

#[pymethods]
impl PyStatus {
    #[new]
    #[pyo3(
        signature = (domain, native, context = ContextArg::Number(0), *, note = ""),
        text_signature = "(domain, native, context=0, *, note='')"
    )]
    fn new(
        domain: DomainArg,
        native: Native,
        context: ContextArg,
        note: &str,
    ) -> PyResult<PyStatus> {
        let status = native.in_domain(domain.domain()?)?;
        let status = match context {
            // A name may denote a variant, which already has a context.
            ContextArg::Number(0) => status,
            context => context.apply(status)?,
        };
        Ok(PyStatus {
            status,
            note: note.to_owned(),
        })
    }

    /// Parses a code such as "zookeeper:-101", "zookeeper:NONODE+read", "fauna:time_out@503" or
    /// "zookeeper:-101 NONODE".
    ///
    /// Raises ValueError for any other text.
    #[classmethod]
    fn parse(_class: &Bound<'_, PyType>, text: &str) -> PyResult<PyStatus> {
        match text.parse::<Status>() {
            Ok(code) => Ok(code.into()),
            Err(error) => value_error(format!("{text:?} is not a valid code: {error}")),
        }
    }

    /// Returns a copy of the status with these facts added to the ones that it has.
    fn with_facts(&self, facts: &Bound<'_, PyAny>) -> PyResult<PyStatus> {
        if !facts.is_instance(fact_class(facts.py())?)? {
            return Err(PyTypeError::new_err(format!(
                "facts must be a derrno.Facts, such as Facts.READ, not {facts:?}"
            )));
        }
        Ok(self.with_bits(facts.getattr("value")?.extract()?))
    }

    // The package classifies with plain bits, because `enum.Flag` is slow.
    #[pyo3(name = "_with")]
    fn with_bits(&self, facts: u16) -> PyStatus {
        PyStatus {
            status: self.status.with_facts(Facts::from_bits(facts)),
            note: self.note.clone(),
        }
    }

    #[getter(_facts)]
    fn fact_bits(&self) -> u16 {
        self.status.facts().bits()
    }

    /// The bits of the doubt, where any effect but "not_applied" has some.
    #[getter(_risk)]
    fn risk(&self) -> u8 {
        let verdict = self.verdict();
        match verdict.doubt() {
            Doubt::NONE if verdict.effect() != Effect::NOT_APPLIED => Doubt::UNKNOWN.bits(),
            doubt => doubt.bits(),
        }
    }

    /// Returns a copy of the status in another context, with the same facts.
    ///
    /// `context` is the name of one of the domain's contexts, the `context` of another status of
    /// the domain, or an HTTP status for Fauna and JetStream. Raises ValueError for a context that
    /// the domain cannot have.
    fn with_context(&self, context: ContextArg) -> PyResult<PyStatus> {
        Ok(PyStatus {
            status: context.apply(self.status)?,
            note: self.note.clone(),
        })
    }

    /// The identity of the error, without the context and the facts.
    #[getter]
    fn code(&self) -> PyCode {
        PyCode(self.status.code())
    }

    /// Whether a failed write may have been applied, that is, whether `effect` is "maybe_applied".
    #[getter]
    fn in_doubt(&self) -> bool {
        self.verdict().in_doubt()
    }

    fn __richcmp__(&self, other: &Bound<'_, PyAny>, op: CompareOp) -> Py<PyAny> {
        let code = other.extract::<AnyCode<'_>>().ok().map(|any| any.code());
        compare(other.py(), self.status.code(), code, op)
    }

    fn __hash__(&self) -> u64 {
        hash(self.status.code())
    }

    /// What is known about the call.
    #[getter]
    fn facts<'py>(&self, py: Python<'py>) -> PyResult<Bound<'py, PyAny>> {
        fact_class(py)?.call1((self.status.facts().bits(),))
    }

    /// Why the write may have been applied. It is empty unless `effect` is "maybe_applied".
    #[getter]
    fn doubt<'py>(&self, py: Python<'py>) -> PyResult<Bound<'py, PyAny>> {
        doubt_class(py)?.call1((self.verdict().doubt().bits(),))
    }

    /// One sentence that states the `doubt`, or "" if there is none.
    #[getter]
    fn reason(&self) -> String {
        self.verdict().doubt().to_string()
    }

    fn __reduce__<'py>(slf: &Bound<'py, PyStatus>) -> PyResult<(Bound<'py, PyAny>, Parts)> {
        let this = slf.get();
        let parts = (
            this.status.table_domain().number(),
            this.status.native(),
            this.status.details(),
            this.note.clone(),
        );
        Ok((slf.get_type().getattr("_restore")?, parts))
    }

    #[staticmethod]
    fn _restore(domain: u8, native: i32, details: u32, note: String) -> PyStatus {
        PyStatus {
            status: Status::from_parts(Domain::new(domain), details, native),
            note,
        }
    }

    fn __str__(&self) -> String {
        if self.status.table_domain().number() == 0 {
            "unknown".into()
        } else {
            self.status.to_string()
        }
    }

    fn __repr__(&self) -> String {
        format!("<derrno.Status {}>", self.__str__())
    }

    /// The same as `code.domain`.
    #[getter]
    fn domain(&self) -> String {
        self.code().domain()
    }

    /// The domain to pass to the constructor, together with `native` and `context`, to get this
    /// status again. It differs from `domain` where dqlite reports one of SQLite's numbers.
    #[getter]
    fn table_domain(&self) -> String {
        PyCode(derrno::Code::new(self.status.table_domain(), 0)).domain()
    }

    /// The system's error number. Symbolic codes are numbered from 1, and 0 means an unknown name.
    #[getter]
    fn native(&self) -> i32 {
        self.status.native()
    }

    /// The context that refines the code, such as Fauna's HTTP status, or 0 if there is none.
    #[getter]
    fn context(&self) -> u16 {
        self.status.context_number()
    }

    /// Explains why `from_error()` could not identify the error, or names the earlier exception
    /// that leaves it in doubt. Otherwise, it is "".
    #[getter]
    fn note(&self) -> &str {
        &self.note
    }

    /// The system's own name for the code, or "" for an unlisted code.
    #[getter]
    fn name(&self) -> &'static str {
        self.status.name().unwrap_or("")
    }

    /// What happened and what to do. An unlisted code has a generic message.
    /// It describes the code, and not the outcome of a request.
    #[getter]
    fn message(&self) -> &'static str {
        self.status.message().unwrap_or(
            "derrno does not know this code; treat the outcome as unknown and look it up upstream",
        )
    }

    /// The evidence level for `effect`: "inferred", "reviewed" or "tested" ("inferred" if
    /// unlisted).
    #[getter]
    fn evidence(&self) -> &'static str {
        self.row()
            .map_or(derrno_codes::Evidence::Inferred, |row| {
                derrno_codes::evidence(&row)
            })
            .name()
    }

    /// Describes when the verdict is wrong (for example, in certain releases). None if there is no
    /// caveat.
    #[getter]
    fn caveat(&self) -> Option<&'static str> {
        self.row()
            .map(|row| derrno_codes::caveat(&row))
            .filter(|caveat| !caveat.is_empty())
    }

    /// The known causes of the error, most common first. The list may be empty.
    #[getter]
    fn causes(&self) -> Vec<Cause> {
        let causes = self.row().map_or(&[][..], |row| derrno_codes::causes(&row));
        causes.iter().map(Cause::from).collect()
    }

    /// Returns the cause that best matches an error message, or None if no cause matches.
    fn cause_in(&self, text: &str) -> Option<Cause> {
        derrno_codes::cause_in(&self.row()?, text).map(Cause::from)
    }

    /// The system's own error message for the code, or "" if there is none.
    #[getter]
    fn text(&self) -> &'static str {
        self.row().map_or("", |row| row.text())
    }

    /// Alternative names for the code.
    #[getter]
    fn aliases(&self) -> Vec<&'static str> {
        self.row().map_or(Vec::new(), |row| row.aliases().collect())
    }

    /// The 32-bit verdict, which packs the kind, advice, effect, severity, origin, lost and
    /// unlisted fields.
    #[getter]
    #[pyo3(name = "verdict")]
    fn word(&self) -> u32 {
        self.verdict().bits()
    }

    /// What happened.
    #[getter]
    fn kind(&self) -> &'static str {
        self.verdict().kind().name()
    }

    /// The family that the kind belongs to, or "none" for the "ok" and "unknown" kinds.
    #[getter]
    fn family(&self) -> &'static str {
        self.verdict().kind().family().name()
    }

    /// What to do.
    #[getter]
    fn advice(&self) -> &'static str {
        self.verdict().advice().name()
    }

    /// Whether a write that failed with this code was applied.
    #[getter]
    fn effect(&self) -> &'static str {
        self.verdict().effect().name()
    }

    /// How severe the error is.
    #[getter]
    fn severity(&self) -> &'static str {
        self.verdict().severity().name()
    }

    /// Which component reported the error.
    #[getter]
    fn origin(&self) -> &'static str {
        self.verdict().origin().name()
    }

    /// The largest resource invalidated by the error. It must be replaced before the next attempt.
    #[getter]
    fn lost(&self) -> &'static str {
        self.verdict().lost().name()
    }

    /// Whether the code is missing from the table. The verdict is then the domain's fallback.
    #[getter]
    fn unlisted(&self) -> bool {
        self.verdict().is_unlisted()
    }

    /// Whether the code is a success.
    #[getter]
    fn ok(&self) -> bool {
        self.verdict().is_ok()
    }

    /// Whether the peer closes the connection after this error.
    #[getter]
    fn closes(&self) -> bool {
        self.row().is_some_and(|row| row.closes())
    }

    /// Whether the code is obsolete: no current release sends it.
    #[getter]
    fn retired(&self) -> bool {
        self.row().is_some_and(|row| row.is_retired())
    }

    /// The HTTP-like status that accompanies the code, or 0 if there is none.
    #[getter]
    fn http_status(&self) -> u16 {
        self.row().map_or(0, |row| row.http_status())
    }

    /// The name of the closest errno, "EIO" if that could hide a write, or "OK" on success.
    #[getter]
    fn errno(&self) -> &'static str {
        self.status.errno().name()
    }

    /// The name of the closest gRPC status, or "UNKNOWN" if that could hide a write.
    #[getter]
    fn grpc(&self) -> &'static str {
        self.verdict().grpc().name()
    }

    /// The closest HTTP status, or 500 if that could hide a write.
    #[getter]
    fn http(&self) -> u16 {
        self.verdict().to_http()
    }

    /// The direct base classes of an exception class. There are at most two.
    #[getter]
    fn parents(&self) -> Vec<PyStatus> {
        let row = self.row();
        let parents = row
            .map(|row| [row.parent(), row.second_parent()])
            .into_iter()
            .flatten();
        parents.flatten().map(|row| row.status().into()).collect()
    }

    /// The exception class that the system's client raises for this code, or None.
    #[getter]
    fn raised_as(&self) -> Option<PyStatus> {
        self.status
            .raised_as()
            .map(|class| Status::from_code(class).into())
    }

    /// Whether this code, or the exception class raised for it, is `ancestor` or a subclass of
    /// `ancestor`. Always False for an unlisted code.
    fn is_a(&self, ancestor: AnyCode<'_>) -> bool {
        self.status.is_a(ancestor.code())
    }

    /// Whether `retry`, given the same arguments, would make another attempt if the first one
    /// failed with this code.
    ///
    /// Pass `new_session=True` only if a lost session is replaced, and the request does not depend
    /// on the old one, as it would on a lock. Raises ValueError for contradictory arguments.
    #[pyo3(signature = (
        operation, *, transaction = false, rereads = false, new_session = false
    ))]
    fn may_retry(
        &self,
        operation: &str,
        transaction: bool,
        rereads: bool,
        new_session: bool,
    ) -> PyResult<bool> {
        let operation = operation::parse(operation, transaction, rereads, new_session)?;
        Ok(self.verdict().may_retry(operation))
    }
}

/// A common cause of an error.
#[pyclass(module = "derrno", frozen, get_all)]
pub(crate) struct Cause {
    /// A short description that distinguishes this cause from the others.
    summary: &'static str,
    /// A command or check that can confirm the cause, or "" if none is needed.
    check: &'static str,
    /// How to fix the problem, such as which setting to change.
    fix: &'static str,
    /// The URL of the document that describes the cause.
    source: &'static str,
    /// Whether a match by `Status.cause_in` is conclusive evidence of this cause, rather than a hint.
    conclusive: bool,
}

#[pymethods]
impl Cause {
    fn __repr__(&self) -> String {
        format!("<derrno.Cause {}: {}>", self.summary, self.fix)
    }
}

/// Returns the names of all domains.
#[pyfunction]
pub(crate) fn domains() -> Vec<&'static str> {
    Domain::ALL
        .iter()
        .map(|domain| domain.name())
        .chain(Table::registered().map(Table::name))
        .collect()
}

/// Loads custom codes from a CSV file, as `derrno --table` does, and returns the names of its
/// domains.
///
/// The codes then work like built-in ones: `from_error("pump", 7)`, `from_error("pump:NO_ANSWER")`.
/// A table cannot be unloaded, but loading the same file again is harmless.
///
/// Raises ValueError, with the file name and line number, if the file is invalid.
#[pyfunction]
pub(crate) fn load_table(path: std::path::PathBuf) -> PyResult<Vec<&'static str>> {
    match derrno_codes::custom::load(&path) {
        Ok(tables) => Ok(tables.into_iter().map(Table::name).collect()),
        Err(refused) => value_error(refused.to_string()),
    }
}

/// Returns every code in a domain, including variants. The list is empty for an unknown domain
/// number.
///
/// Raises ValueError for an unknown domain name.
#[pyfunction]
pub(crate) fn rows(domain: DomainArg) -> PyResult<Vec<PyStatus>> {
    let table = Table::for_domain(domain.domain()?);
    Ok(table.map_or(Vec::new(), |table| {
        table.rows().map(|row| row.status().into()).collect()
    }))
}

/// Returns the code that a server's own wording selects, or `None` if the text selects no row.
#[pyfunction]
pub(crate) fn by_text(
    domain: DomainArg,
    native: Option<i32>,
    text: &[u8],
) -> PyResult<Option<PyStatus>> {
    let plain = Status::new(domain.domain()?, native.unwrap_or(0));
    let refined = plain.with_text(text);
    Ok((refined != plain).then(|| refined.into()))
}

#[pyfunction]
pub(crate) fn from_sqlstate(characters: &str, severity: &str, text: &str) -> PyStatus {
    // The adapter has its own rule for a FATAL error, because it can tell a login from a request.
    let status = derrno::codes::sqlstate::from_error(characters, severity, text);
    status.without_facts().into()
}

#[pyfunction]
pub(crate) fn from_fluss(error_code: i32, text: &[u8]) -> PyStatus {
    derrno::codes::fluss::from_client(error_code, text).into()
}

/// Returns the names of the contexts of all domains.
#[pyfunction]
pub(crate) fn context_names() -> Vec<&'static str> {
    let all = Domain::ALL.iter().flat_map(|domain| contexts(*domain));
    all.map(|context| context.name).collect()
}

/// Returns the names of the domains whose context can be an HTTP status.
#[pyfunction]
pub(crate) fn status_domains() -> Vec<&'static str> {
    let all = Domain::ALL
        .iter()
        .filter_map(|domain| derrno_codes::domain(domain.name()));
    all.filter(|domain| domain.status_is_context)
        .map(|domain| domain.name)
        .collect()
}

#[pyfunction]
pub(crate) fn doubt_message(doubt: u8) -> String {
    Doubt::from_bits(doubt).to_string()
}

#[pyfunction]
pub(crate) fn vocabulary() -> Vec<(&'static str, Vec<&'static str>)> {
    use derrno::retry::StopReason;
    let mut families: Vec<_> = (0..Kind::COUNT)
        .map(|number| Kind::from_number(number).family().name())
        .collect();
    families.sort_unstable();
    families.dedup();
    vec![
        ("Family", families),
        (
            "Kind",
            (0..Kind::COUNT)
                .map(|number| Kind::from_number(number).name())
                .collect(),
        ),
        ("Advice", words!(Advice)),
        ("Effect", words!(Effect)),
        ("Severity", words!(Severity)),
        ("Origin", words!(Origin)),
        ("Lost", words!(Lost)),
        (
            "StopReason",
            (0..=u8::MAX)
                .filter_map(StopReason::from_number)
                .map(StopReason::name)
                .collect(),
        ),
    ]
}
