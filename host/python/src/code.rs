//! A code, and the ways to one.

use std::hash::{Hash, Hasher};

use derrno::{Advice, Domain, Effect, Kind, Lost, Origin, Severity, Situation, Table};
use derrno_text::Meaning;
use pyo3::prelude::*;
use pyo3::types::PyType;

use crate::{refuse, situation, words};

/// A code: domain, native number, context; and what derrno knows of it.
///
/// Two codes are equal when these three are. `str(code)` is such as "zookeeper:-101 NONODE".
#[pyclass(frozen, eq, ord, hash, module = "derrno")]
#[derive(Clone)]
pub(crate) struct Code {
    pub(crate) code: derrno::Code,
    why: String,
}

impl Code {
    fn verdict(&self) -> derrno::Verdict {
        self.code.verdict()
    }

    fn row(&self) -> Option<derrno::Row> {
        self.code.row()
    }
}

impl From<derrno::Code> for Code {
    fn from(code: derrno::Code) -> Code {
        Code { code, why: String::new() }
    }
}

impl From<&derrno_codes::Cause> for Cause {
    fn from(cause: &derrno_codes::Cause) -> Cause {
        Cause { sign: cause.summary, check: cause.check, fix: cause.fix }
    }
}

impl PartialEq for Code {
    fn eq(&self, other: &Code) -> bool {
        self.code == other.code
    }
}

impl PartialOrd for Code {
    fn partial_cmp(&self, other: &Code) -> Option<std::cmp::Ordering> {
        self.code.partial_cmp(&other.code)
    }
}

impl Hash for Code {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.code.hash(state);
    }
}

/// A domain by its name, or its number.
#[derive(FromPyObject)]
pub(crate) enum Which {
    Name(String),
    Number(u16),
}

impl Which {
    fn domain(self) -> PyResult<Domain> {
        match self {
            Which::Number(number) => Ok(Domain::new(number)),
            Which::Name(name) => match Domain::by_name(&name) {
                Some(domain) => Ok(domain),
                None => refuse(format!("no domain is called {name:?}; derrno.domains() has them all")),
            },
        }
    }
}

/// What a code is made of again.
type Parts = (u16, i32, u16, String);

/// A native number, or a name.
#[derive(FromPyObject)]
pub(crate) enum Native {
    Number(i32),
    Name(String),
}

#[pymethods]
impl Code {
    #[new]
    #[pyo3(signature = (domain, native, context = 0, *, why = ""))]
    fn new(domain: Which, native: Native, context: u16, why: &str) -> PyResult<Code> {
        let domain = domain.domain()?;
        let code = match native {
            Native::Number(native) => derrno::Code::new(domain, native),
            Native::Name(name) => match (domain.by_code_name(&name), domain.number_of(&name)) {
                (Some(code), _) => code,
                // Five characters need no row.
                (None, Some(native)) if domain.has_characters() => derrno::Code::new(domain, native),
                _ => return refuse(format!("no code of {domain} is called {name:?}")),
            },
        };
        // A name may stand for a variant: then its context is part of it.
        let code = if context == 0 { code } else { code.in_context(context) };
        Ok(Code { code, why: why.to_owned() })
    }

    /// The code of "zookeeper:-101", "zookeeper:NONODE", "fauna:time_out@503", "zookeeper:-101 NONODE".
    ///
    /// ValueError, which says what is wrong, for any other text.
    #[classmethod]
    fn parse(_class: &Bound<'_, PyType>, text: &str) -> PyResult<Code> {
        match text.parse::<derrno::Code>() {
            Ok(code) => Ok(code.into()),
            Err(error) => refuse(format!("{text:?} is no code: {error}")),
        }
    }

    fn __reduce__<'py>(slf: &Bound<'py, Code>) -> PyResult<(Bound<'py, PyAny>, Parts)> {
        let this = slf.get();
        let parts = (this.code.domain().number(), this.code.native(), this.code.context(), this.why.clone());
        Ok((slf.get_type().getattr("_again")?, parts))
    }

    #[staticmethod]
    fn _again(domain: u16, native: i32, context: u16, why: String) -> Code {
        Code { code: derrno::Code::new(Domain::new(domain), native).in_context(context), why }
    }

    fn __str__(&self) -> String {
        if self.code.domain().number() == 0 { "unknown".into() } else { self.code.to_string() }
    }

    fn __repr__(&self) -> String {
        format!("<derrno.Code {}>", self.__str__())
    }

    /// The name of the domain, "0x8001" for one of yours; "" where `from_error()` found no domain.
    #[getter]
    fn domain(&self) -> String {
        if self.code.domain().number() == 0 { String::new() } else { self.code.domain().to_string() }
    }

    /// The number of the system itself; a domain of names numbers its names from 1, and 0 is an unknown one.
    #[getter]
    fn native(&self) -> i32 {
        self.code.native()
    }

    /// What else decides, such as the HTTP status of Fauna; 0 for none.
    #[getter]
    fn context(&self) -> u16 {
        self.code.context()
    }

    /// How `from_error()` came to this code, where it had to guess, or what it could not know; otherwise "".
    #[getter]
    fn why(&self) -> &str {
        &self.why
    }

    /// Upstream's name; "" for an unlisted code.
    #[getter]
    fn name(&self) -> &'static str {
        self.code.name().unwrap_or("")
    }

    /// One sentence: what happened; what to do. For an unlisted code a sentence that says so.
    #[getter]
    fn message(&self) -> &'static str {
        self.code
            .message()
            .unwrap_or("derrno does not know this code; treat the outcome as unknown and look it up upstream")
    }

    /// What `effect` rests on: "inferred", "reviewed" or "tested". An unlisted code is "inferred".
    #[getter]
    fn evidence(&self) -> &'static str {
        self.row().map_or(derrno_codes::Evidence::Inferred, |row| derrno_codes::evidence(&row)).name()
    }

    /// When the verdict does not hold, for example in which releases, or None.
    #[getter]
    fn caveat(&self) -> Option<&'static str> {
        self.row().map(|row| derrno_codes::caveat(&row)).filter(|caveat| !caveat.is_empty())
    }

    /// Why people meet it, most frequent first; [] where derrno knows no cause.
    #[getter]
    fn causes(&self) -> Vec<Cause> {
        let causes = self.row().map_or(&[][..], |row| derrno_codes::causes(&row));
        causes.iter().map(Cause::from).collect()
    }

    /// The cause that a text shows, or the most likely one that it hints at; None where it tells none.
    fn cause_in(&self, text: &str) -> Option<Cause> {
        derrno_codes::cause_in(&self.row()?, text).map(Cause::from)
    }

    /// What upstream prints for it; "" where it prints nothing of its own.
    #[getter]
    fn text(&self) -> &'static str {
        self.row().map_or("", |row| row.text())
    }

    /// Other names.
    #[getter]
    fn aliases(&self) -> Vec<&'static str> {
        self.row().map_or(Vec::new(), |row| row.aliases().collect())
    }

    /// The 32-bit word that holds kind, advice, effect, severity, origin, lost and unlisted.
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

    /// The family of the kind; "none" for ok and unknown.
    #[getter]
    fn family(&self) -> &'static str {
        self.verdict().kind().family().name()
    }

    /// What to do.
    #[getter]
    fn advice(&self) -> &'static str {
        self.verdict().advice().name()
    }

    /// Whether a write that failed so was applied.
    #[getter]
    fn effect(&self) -> &'static str {
        self.verdict().effect().name()
    }

    /// How bad it is.
    #[getter]
    fn severity(&self) -> &'static str {
        self.verdict().severity().name()
    }

    /// Who says so.
    #[getter]
    fn origin(&self) -> &'static str {
        self.verdict().origin().name()
    }

    /// The largest thing of the caller's that is gone and must be replaced before the next try.
    #[getter]
    fn lost(&self) -> &'static str {
        self.verdict().lost().name()
    }

    /// Whether the code is not in the table: then the rest is the fallback of its domain.
    #[getter]
    fn unlisted(&self) -> bool {
        self.verdict().is_unlisted()
    }

    /// Whether nothing failed.
    #[getter]
    fn ok(&self) -> bool {
        self.verdict().is_ok()
    }

    /// Whether the peer closes the link after this error.
    #[getter]
    fn closes(&self) -> bool {
        self.row().is_some_and(|row| row.closes())
    }

    /// Whether upstream dropped it.
    #[getter]
    fn retired(&self) -> bool {
        self.row().is_some_and(|row| row.is_retired())
    }

    /// The HTTP status, or the like, that upstream sends with it; 0 for none.
    #[getter]
    fn status(&self) -> u16 {
        self.row().map_or(0, |row| row.status())
    }

    /// The name of the nearest errno, "OK" for none.
    #[getter]
    fn errno(&self) -> &'static str {
        self.code.errno().name()
    }

    /// The name of the nearest status of gRPC.
    #[getter]
    fn grpc(&self) -> &'static str {
        self.verdict().kind().grpc().name()
    }

    /// The nearest status of HTTP.
    #[getter]
    fn http(&self) -> u16 {
        self.verdict().kind().http()
    }

    /// Of a class: those above it, at most two.
    #[getter]
    fn parents(&self) -> Vec<Code> {
        let row = self.row();
        let parents = row.map(|row| [row.parent(), row.second_parent()]).into_iter().flatten();
        parents.flatten().map(|row| row.code().into()).collect()
    }

    /// The class that the published client raises for it.
    #[getter]
    fn raised_as(&self) -> Option<Code> {
        self.code.raised_as().map(Code::from)
    }

    /// Whether it is this class or below it, or is raised as such a class; False for an unlisted code.
    fn is_a(&self, ancestor: &Code) -> bool {
        self.code.is_a(ancestor.code)
    }

    /// Whether it is useful and safe to retry. False for an unlisted code. The flags are those of `retry`.
    #[pyo3(signature = (*, idempotent = false, guarded = false, dedup = false, in_transaction = false, non_atomic = false))]
    fn may_retry(
        &self,
        idempotent: bool,
        guarded: bool,
        dedup: bool,
        in_transaction: bool,
        non_atomic: bool,
    ) -> bool {
        self.verdict().may_retry(of_code(idempotent, guarded, dedup, in_transaction, non_atomic))
    }

    /// Whether the whole transaction may be run again from its start. False for an unlisted code.
    #[pyo3(signature = (*, idempotent = false, guarded = false, dedup = false, in_transaction = false, non_atomic = false))]
    fn may_redo(
        &self,
        idempotent: bool,
        guarded: bool,
        dedup: bool,
        in_transaction: bool,
        non_atomic: bool,
    ) -> bool {
        self.verdict().may_redo(of_code(idempotent, guarded, dedup, in_transaction, non_atomic))
    }
}

/// Why people meet a code.
#[pyclass(module = "derrno", frozen, get_all)]
pub(crate) struct Cause {
    /// How one tells this cause from the others.
    sign: &'static str,
    /// The command or the look that decides; "" where the sign does.
    check: &'static str,
    /// What ends it: the name of the setting, and whose it is.
    fix: &'static str,
}

#[pymethods]
impl Cause {
    fn __repr__(&self) -> String {
        format!("<derrno.Cause {}: {}>", self.sign, self.fix)
    }
}

fn of_code(
    idempotent: bool,
    guarded: bool,
    dedup: bool,
    in_transaction: bool,
    non_atomic: bool,
) -> Situation {
    situation(&[
        (idempotent, Situation::IDEMPOTENT),
        (guarded, Situation::GUARDED),
        (dedup, Situation::DEDUP),
        (in_transaction, Situation::IN_TRANSACTION),
        (non_atomic, Situation::NON_ATOMIC),
    ])
}

/// The names of all domains.
#[pyfunction]
pub(crate) fn domains() -> Vec<&'static str> {
    Domain::ALL.iter().map(|domain| domain.name()).chain(Table::registered().map(Table::name)).collect()
}

/// Makes the codes of a CSV file known, as `derrno --table` does; returns the names of its domains.
///
/// After that they are codes like any other: `from_error("pump", 7)`, `from_error("pump:NO_ANSWER")`. ValueError, with file and line,
/// for a file that is not as it must be. It cannot be undone; the same file may be loaded again. Lines of a log are
/// searched for its codes when it was loaded before the first line.
#[pyfunction]
pub(crate) fn load_table(path: std::path::PathBuf) -> PyResult<Vec<&'static str>> {
    match derrno_codes::custom::load(&path) {
        Ok(tables) => Ok(tables.into_iter().map(Table::name).collect()),
        Err(refused) => refuse(refused.to_string()),
    }
}

/// Every code of a domain, in all its contexts; empty for a number that derrno does not know.
///
/// ValueError for an unknown name.
#[pyfunction]
pub(crate) fn rows(domain: Which) -> PyResult<Vec<Code>> {
    let table = Table::of(domain.domain()?);
    Ok(table.map_or(Vec::new(), |table| table.rows().map(|row| row.code().into()).collect()))
}

#[pyfunction]
pub(crate) fn by_text(domain: Which, native: Option<i32>, text: &[u8]) -> PyResult<Option<Code>> {
    let row = Table::of(domain.domain()?).and_then(|table| table.by_text(native, text));
    Ok(row.map(|row| row.code().into()))
}

#[pyfunction]
pub(crate) fn from_sqlstate(characters: &str, severity: &str, text: &str) -> Code {
    derrno::sqlstate::failure(characters, severity, text).into()
}

#[pyfunction]
pub(crate) fn from_mysql(number: i32, state: &str, text: &str) -> Code {
    derrno::mysql::failure(number, state, text).into()
}

#[pyfunction]
pub(crate) fn from_fluss(error_code: i32, text: &[u8]) -> Code {
    derrno::fluss::code(error_code, text).into()
}

/// Of each finding: the code, or otherwise the sentence that says why the text names none; evidence; confidence.
#[pyfunction]
pub(crate) fn recognise(text: &[u8]) -> Vec<(Option<Code>, &'static str, &'static str, &'static str)> {
    let found = derrno_text::recognise(text).into_iter().map(|found| {
        let (code, why) = match found.meaning {
            Meaning::Code(code) => (Some(code.into()), ""),
            Meaning::Notice(text) => (None, text.message),
        };
        (code, why, found.evidence.name(), found.confidence.name())
    });
    found.collect()
}

#[pyfunction]
pub(crate) fn vocabulary() -> Vec<(&'static str, Vec<&'static str>)> {
    use derrno::retry::{Outcome, StopReason};
    let mut families: Vec<_> =
        (0..Kind::COUNT).map(|number| Kind::from_number(number).family().name()).collect();
    families.sort_unstable();
    families.dedup();
    vec![
        ("Family", families),
        ("Kind", (0..Kind::COUNT).map(|number| Kind::from_number(number).name()).collect()),
        ("Advice", words!(Advice)),
        ("Effect", words!(Effect)),
        ("Severity", words!(Severity)),
        ("Origin", words!(Origin)),
        ("Lost", words!(Lost)),
        ("Outcome", [Outcome::Done, Outcome::Failed, Outcome::InDoubt].map(Outcome::name).to_vec()),
        ("StopReason", (0..=u8::MAX).filter_map(StopReason::from_number).map(StopReason::name).collect()),
    ]
}
