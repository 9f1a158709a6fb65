//! The decoders of `derrno.wire`.

use derrno::wire;
use derrno::wire::fluss::CodeField;
use pyo3::prelude::*;
use pyo3::types::PyBytes;

use crate::code::PyStatus;
use crate::value_error;

/// The result of a decoder.
#[pyclass(frozen, get_all, module = "derrno.wire")]
pub(crate) struct Decoded {
    /// Either "not_an_error" or "failed" for a complete message, "incomplete" if more bytes are
    /// needed, or "malformed" if the input is invalid.
    result: &'static str,
    /// The length of a complete message, the minimum number of missing bytes if "incomplete", or
    /// the offset of the first invalid byte if "malformed".
    length: usize,
    /// If "failed", the status of the error.
    status: Option<PyStatus>,
    /// If "failed", whether the peer closes the connection after this error.
    closes: bool,
    /// If "failed", the peer's error message as raw bytes, which may not be valid UTF-8.
    message: Py<PyBytes>,
    /// If "failed", any additional data: the rows before a mis-framed FAILURE, the results of a
    /// multi request, header lines, a service's error code, or the JSON error object.
    detail: Py<PyBytes>,
}

impl Decoded {
    fn of(py: Python<'_>, decoded: wire::Decoded<'_>) -> Decoded {
        let (result, length, failure) = match decoded {
            wire::Decoded::NotAnError(length) => ("not_an_error", length, None),
            wire::Decoded::Failed(failure) => ("failed", failure.length, Some(failure)),
            wire::Decoded::Incomplete(missing) => ("incomplete", missing, None),
            wire::Decoded::Malformed(at) => ("malformed", at, None),
        };
        let nothing: &[u8] = &[];
        let (message, detail) = failure.map_or((nothing, nothing), |failure| {
            (failure.message, failure.detail)
        });
        Decoded {
            result,
            length,
            status: failure.map(|failure| failure.status.into()),
            closes: failure.is_some_and(|failure| failure.closes),
            message: PyBytes::new(py, message).unbind(),
            detail: PyBytes::new(py, detail).unbind(),
        }
    }
}

fn unknown_part<T>(part: &str, parts: &str) -> PyResult<T> {
    value_error(format!("unknown part {part:?}; expected one of {parts}"))
}

/// Decodes a Fluss response.
///
/// `part` is "frame" for a complete frame, or "item_1", "item_2" or "item_3" for the protobuf
/// message of an item whose code is in that field. Any other value raises ValueError.
#[pyfunction]
pub(crate) fn fluss(py: Python<'_>, part: &str, data: &[u8]) -> PyResult<Decoded> {
    let decoded = match part {
        "frame" => wire::fluss::frame(data),
        "item_1" => wire::fluss::item(data, CodeField::First),
        "item_2" => wire::fluss::item(data, CodeField::Second),
        "item_3" => wire::fluss::item(data, CodeField::Third),
        _ => return unknown_part(part, "frame, item_1, item_2, item_3"),
    };
    Ok(Decoded::of(py, decoded))
}

/// Decodes a dqlite response.
#[pyfunction]
pub(crate) fn dqlite(py: Python<'_>, data: &[u8]) -> Decoded {
    Decoded::of(py, wire::dqlite::message(data))
}

/// Decodes a ZooKeeper reply.
///
/// `part` is "reply", "connect", "multi" or "multi_read". Any other value raises ValueError.
#[pyfunction]
pub(crate) fn zookeeper(py: Python<'_>, part: &str, data: &[u8]) -> PyResult<Decoded> {
    let decoded = match part {
        "reply" => wire::zookeeper::reply(data),
        "connect" => wire::zookeeper::connect(data),
        "multi" => wire::zookeeper::multi(data),
        "multi_read" => wire::zookeeper::multi_read(data),
        _ => return unknown_part(part, "reply, connect, multi, multi_read"),
    };
    Ok(Decoded::of(py, decoded))
}

/// Returns the code for each operation in the `detail` of a failed multi request.
///
/// `part` is "multi" or "multi_read". Any other value raises ValueError.
#[pyfunction]
pub(crate) fn zookeeper_results(part: &str, detail: &[u8]) -> PyResult<Vec<PyStatus>> {
    let transaction = match part {
        "multi" => true,
        "multi_read" => false,
        _ => return unknown_part(part, "multi, multi_read"),
    };
    Ok(wire::zookeeper::results(detail, transaction)
        .map(|result| result.status.into())
        .collect())
}

/// Decodes data from a NATS server.
///
/// `part` is "line" for a control line, "headers" for the header block of a message, or "jetstream"
/// for the JSON body of a JetStream reply. Any other value raises ValueError.
#[pyfunction]
pub(crate) fn nats(py: Python<'_>, part: &str, data: &[u8]) -> PyResult<Decoded> {
    let decoded = match part {
        "line" => wire::nats::line(data),
        "headers" => wire::nats::headers(data),
        "jetstream" => wire::nats::jetstream(data),
        _ => return unknown_part(part, "line, headers, jetstream"),
    };
    Ok(Decoded::of(py, decoded))
}

/// Decodes the head of an HTTP/1 response.
#[pyfunction]
pub(crate) fn http(py: Python<'_>, data: &[u8]) -> Decoded {
    Decoded::of(py, wire::http::response(data))
}

/// Decodes the HTTP status and complete body of a Fauna response, or one line of an event stream if
/// `status` is 0.
#[pyfunction]
pub(crate) fn fauna(py: Python<'_>, status: u16, data: &[u8]) -> Decoded {
    Decoded::of(
        py,
        if status == 0 {
            wire::fauna::event(data)
        } else {
            wire::fauna::response(status, data)
        },
    )
}

/// Decodes one packet from an MQTT broker. `version` is 5, or 4 for MQTT 3.1.1.
///
/// Negative acknowledgements, and DISCONNECT packets with an error reason code, are treated as
/// errors.
#[pyfunction]
pub(crate) fn mqtt(py: Python<'_>, version: u8, data: &[u8]) -> Decoded {
    Decoded::of(py, wire::mqtt::packet(data, version))
}
