//! The arguments that identify a code.

use derrno::{Domain, Status};
use pyo3::prelude::*;

use crate::value_error;

/// A domain, given by name or by number.
#[derive(FromPyObject)]
pub(crate) enum DomainArg {
    Name(String),
    Number(u8),
}

impl DomainArg {
    pub(crate) fn domain(self) -> PyResult<Domain> {
        match self {
            DomainArg::Number(number) => Ok(Domain::new(number)),
            DomainArg::Name(name) => match Domain::by_name(&name) {
                Some(domain) => Ok(domain),
                None => value_error(format!("unknown domain {name:?}; see derrno.domains()")),
            },
        }
    }
}

/// A native number, or a name.
#[derive(FromPyObject)]
pub(crate) enum Native {
    Number(i32),
    Name(String),
}

impl Native {
    pub(crate) fn in_domain(self, domain: Domain) -> PyResult<Status> {
        let name = match self {
            Native::Number(native) => return Ok(Status::new(domain, native)),
            Native::Name(name) => name,
        };
        match (domain.status_by_name(&name), domain.parse_native(&name)) {
            (Some(status), _) => Ok(status),
            // A valid SQLSTATE is accepted even if it is unlisted.
            (None, Some(native)) if domain.is_sqlstate() => Ok(Status::new(domain, native)),
            _ => value_error(format!("{domain} has no code named {name:?}")),
        }
    }
}
