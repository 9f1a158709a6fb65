//! The `Code` class, and the comparison that it shares with `Status`.

use derrno::{Code, Domain};
use pyo3::prelude::*;
use pyo3::pyclass::CompareOp;
use pyo3::types::{PyBool, PyType};

use crate::arguments::{DomainArg, Native};

/// The identity of an error: a domain and a native number. It equals every `Status` that has it.
///
/// A code lacks the context and the facts of a call, so it has no verdict.
#[pyclass(frozen, name = "Code", module = "derrno")]
pub(crate) struct PyCode(pub(crate) Code);

#[pymethods]
impl PyCode {
    #[new]
    fn new(domain: DomainArg, native: Native) -> PyResult<PyCode> {
        Ok(PyCode(native.in_domain(domain.domain()?)?.code()))
    }

    /// The domain's name, a number such as "0x0081" for an unnamed custom domain, or "" if the
    /// domain is unknown.
    #[getter]
    pub(crate) fn domain(&self) -> String {
        match self.0.domain() {
            Domain::NONE => String::new(),
            domain => domain.to_string(),
        }
    }

    /// The system's error number. Symbolic codes are numbered from 1, and 0 means an unknown name.
    #[getter]
    fn native(&self) -> i32 {
        self.0.native()
    }

    /// The system's own name for the code, or "" for an unlisted code.
    #[getter]
    fn name(&self) -> &'static str {
        self.0.name().unwrap_or("")
    }

    fn __richcmp__(&self, other: &Bound<'_, PyAny>, op: CompareOp) -> Py<PyAny> {
        // For a `Status`, Python goes on to ask that class, with the operands swapped.
        let code = other.extract::<PyRef<'_, PyCode>>().ok().map(|code| code.0);
        compare(other.py(), self.0, code, op)
    }

    fn __hash__(&self) -> u64 {
        hash(self.0)
    }

    fn __reduce__<'py>(slf: &Bound<'py, PyCode>) -> (Bound<'py, PyType>, (u8, i32)) {
        let code = slf.get().0;
        (slf.get_type(), (code.domain().number(), code.native()))
    }

    fn __str__(&self) -> String {
        self.0.to_string()
    }

    fn __repr__(&self) -> String {
        format!("<derrno.Code {}>", self.0)
    }
}

/// Python cannot reject `status == code` before it runs, so it must give the expected answer. Every
/// comparison then has to look at the code alone, or equality would not be transitive.
pub(crate) fn compare(py: Python<'_>, code: Code, other: Option<Code>, op: CompareOp) -> Py<PyAny> {
    match other {
        Some(other) => {
            let holds = op.matches(code.cmp(&other));
            PyBool::new(py, holds).to_owned().into_any().unbind()
        }
        None => py.NotImplemented(),
    }
}

pub(crate) fn hash(code: Code) -> u64 {
    u64::from(code.domain().number()) << 32 | u64::from(code.native() as u32)
}
