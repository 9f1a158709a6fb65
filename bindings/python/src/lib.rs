//! The extension module of the Python package: codes, decoders and the retry engine as Python
//! objects.
//!
//! The Python API is documented in `derrno/_native.pyi`. The only unsafe code is PyO3's.
#![forbid(unsafe_code)]

mod arguments;
mod code;
mod identity;
mod operation;
mod retry;
mod wire;

use pyo3::prelude::*;

#[pymodule]
mod _native {
    #[pymodule_export]
    use crate::code::{
        Cause, PyStatus, by_text, context_names, domains, doubt_message, from_fluss, from_sqlstate,
        load_table, rows, status_domains, vocabulary,
    };
    #[pymodule_export]
    use crate::identity::PyCode;
    #[pymodule_export]
    use crate::retry::{Budget, Options, Request, now};
    #[pymodule_export]
    use crate::wire::{
        Decoded, dqlite, fauna, fluss, http, mqtt, nats, zookeeper, zookeeper_results,
    };

    use pyo3::prelude::*;

    #[pymodule_init]
    fn init(module: &Bound<'_, PyModule>) -> PyResult<()> {
        module.add("__version__", env!("CARGO_PKG_VERSION"))
    }
}

/// Lists the names of a verdict field's values.
macro_rules! words {
    ($type:ty) => {
        <$type>::ALL
            .iter()
            .map(|word| word.name())
            .collect::<Vec<_>>()
    };
}

pub(crate) use words;

/// Fails with a ValueError.
pub(crate) fn value_error<T>(what: String) -> PyResult<T> {
    Err(pyo3::exceptions::PyValueError::new_err(what))
}
