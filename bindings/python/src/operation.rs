//! Parses the description of a request.

use derrno::Operation;
use pyo3::prelude::*;

use crate::value_error;

/// Builds an operation from the arguments of `retry` or `may_retry`.
pub(crate) fn parse(
    name: &str,
    transaction: bool,
    rereads: bool,
    new_session: bool,
) -> PyResult<Operation> {
    let plain = match name {
        "read" => Operation::READ,
        "single_write" => Operation::SINGLE_WRITE,
        "idempotent" => Operation::IDEMPOTENT,
        "unique" => Operation::UNIQUE,
        "transaction" => Operation::TRANSACTION,
        "several_steps" => Operation::SEVERAL_STEPS,
        _ => {
            return value_error(format!(
                "unknown operation {name:?}; use \"read\", \"single_write\", \"idempotent\", \
                 \"unique\", \"transaction\" or \"several_steps\""
            ));
        }
    };
    let mut all = plain;
    all = if transaction { all.transaction() } else { all };
    all = if rereads { all.rereads() } else { all };
    all = if new_session { all.new_session() } else { all };
    if all.is_valid() {
        return Ok(all);
    }
    value_error(if plain == Operation::UNIQUE {
        "\"unique\" contradicts rereads=True, because the server cannot recognize an attempt with \
         a new version as a second copy; use \"single_write\" with rereads=True"
            .to_owned()
    } else {
        "\"several_steps\" contradicts transaction=True and rereads=True, because it is never \
         resent; use \"transaction\" if the steps are rolled back together, or \"single_write\" if \
         only the last one writes"
            .to_owned()
    })
}
