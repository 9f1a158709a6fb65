//! The decoders of received bytes.

use derrno::wire;
use derrno::wire::fluss::Numbering;
use pyo3::prelude::*;
use pyo3::types::PyBytes;

use crate::code::Code;
use crate::refuse;

/// What received bytes are.
#[pyclass(frozen, get_all, module = "derrno.wire")]
pub(crate) struct Decoded {
    /// "not_an_error": a whole message, no error. "failed": an error. "incomplete": bytes are missing. "malformed":
    /// this is not the format.
    answer: &'static str,
    /// Of a whole message its length. Incomplete: how many bytes are missing, at least. Malformed:
    /// the offset of the first byte that does not fit.
    length: usize,
    /// Failed: the code, with its context.
    code: Option<Code>,
    /// Failed: whether the peer closes the link after this error.
    closes: bool,
    /// Failed: what the peer said, as it is: it may be no text.
    message: Py<PyBytes>,
    /// Failed: what else it sent: rows before a mis-framed FAILURE, the results of a multi, header lines, the
    /// code text of a service, the JSON error object.
    detail: Py<PyBytes>,
}

impl Decoded {
    fn of(py: Python<'_>, decoded: wire::Decoded<'_>) -> Decoded {
        let (answer, length, failure) = match decoded {
            wire::Decoded::NotAnError(length) => ("not_an_error", length, None),
            wire::Decoded::Failed(failure) => ("failed", failure.length, Some(failure)),
            wire::Decoded::Incomplete(missing) => ("incomplete", missing, None),
            wire::Decoded::Malformed(at) => ("malformed", at, None),
        };
        let nothing: &[u8] = &[];
        let (message, detail) =
            failure.map_or((nothing, nothing), |failure| (failure.message, failure.detail));
        Decoded {
            answer,
            length,
            code: failure.map(|failure| failure.code.into()),
            closes: failure.is_some_and(|failure| failure.closes),
            message: PyBytes::new(py, message).unbind(),
            detail: PyBytes::new(py, detail).unbind(),
        }
    }
}

fn no_part<T>(part: &str, parts: &str) -> PyResult<T> {
    refuse(format!("{part:?} is no part; the parts are {parts}"))
}

/// A response of Fluss: "frame" is a whole frame; "item_1", "item_2", "item_3" the protobuf message of an item
/// with its code in that field. ValueError for any other part.
#[pyfunction]
pub(crate) fn fluss(py: Python<'_>, part: &str, data: &[u8]) -> PyResult<Decoded> {
    let decoded = match part {
        "frame" => wire::fluss::frame(data),
        "item_1" => wire::fluss::item(data, Numbering::First),
        "item_2" => wire::fluss::item(data, Numbering::Second),
        "item_3" => wire::fluss::item(data, Numbering::Third),
        _ => return no_part(part, "frame, item_1, item_2, item_3"),
    };
    Ok(Decoded::of(py, decoded))
}

/// A response message of dqlite: "wire", or "legacy" for a server older than 1.6. ValueError otherwise.
#[pyfunction]
pub(crate) fn dqlite(py: Python<'_>, part: &str, data: &[u8]) -> PyResult<Decoded> {
    let context = match part {
        "wire" => derrno::dqlite::WIRE,
        "legacy" => derrno::dqlite::LEGACY,
        _ => return no_part(part, "wire, legacy"),
    };
    Ok(Decoded::of(py, wire::dqlite::message(data, context)))
}

/// A reply of ZooKeeper: "reply", "connect", "multi", "multi_read". ValueError for any other part.
#[pyfunction]
pub(crate) fn zookeeper(py: Python<'_>, part: &str, data: &[u8]) -> PyResult<Decoded> {
    let decoded = match part {
        "reply" => wire::zookeeper::reply(data),
        "connect" => wire::zookeeper::connect(data),
        "multi" => wire::zookeeper::multi(data),
        "multi_read" => wire::zookeeper::multi_read(data),
        _ => return no_part(part, "reply, connect, multi, multi_read"),
    };
    Ok(Decoded::of(py, decoded))
}

/// The results in the `detail` of a failed "multi" or "multi_read". ValueError for any other part.
#[pyfunction]
pub(crate) fn zookeeper_results(part: &str, detail: &[u8]) -> PyResult<Vec<Code>> {
    let transaction = match part {
        "multi" => true,
        "multi_read" => false,
        _ => return no_part(part, "multi, multi_read"),
    };
    Ok(wire::zookeeper::results(detail, transaction).map(|result| result.code.into()).collect())
}

/// What NATS sends: "line" is a control line, "headers" the header block of a message, "jetstream" the JSON body
/// of a JetStream reply. ValueError for any other part.
#[pyfunction]
pub(crate) fn nats(py: Python<'_>, part: &str, data: &[u8]) -> PyResult<Decoded> {
    let decoded = match part {
        "line" => wire::nats::line(data),
        "headers" => wire::nats::headers(data),
        "jetstream" => wire::nats::jetstream(data),
        _ => return no_part(part, "line, headers, jetstream"),
    };
    Ok(Decoded::of(py, decoded))
}

/// The end of a gRPC call: "trailers" are lines `name: value`, "web" is a frame of gRPC-Web. ValueError for any other
/// part.
#[pyfunction]
pub(crate) fn grpc(py: Python<'_>, part: &str, data: &[u8]) -> PyResult<Decoded> {
    let decoded = match part {
        "trailers" => wire::grpc::trailers(data),
        "web" => wire::grpc::web(data),
        _ => return no_part(part, "trailers, web"),
    };
    Ok(Decoded::of(py, decoded))
}

/// The head of a response of HTTP/1.
#[pyfunction]
pub(crate) fn http(py: Python<'_>, data: &[u8]) -> Decoded {
    Decoded::of(py, wire::http::response(data))
}

/// A message of PostgreSQL: "message" any, "commit" the end of a COMMIT, where the tag ROLLBACK is a failure too.
/// ValueError for any other part.
#[pyfunction]
pub(crate) fn sqlstate(py: Python<'_>, part: &str, data: &[u8]) -> PyResult<Decoded> {
    let decoded = match part {
        "message" => wire::sqlstate::message(data),
        "commit" => wire::sqlstate::commit(data),
        _ => return no_part(part, "message, commit"),
    };
    Ok(Decoded::of(py, decoded))
}

/// A response of Fauna: its HTTP status and whole body. With the status 0 an event of a stream, a line.
#[pyfunction]
pub(crate) fn fauna(py: Python<'_>, status: u16, data: &[u8]) -> Decoded {
    Decoded::of(py, if status == 0 { wire::fauna::event(data) } else { wire::fauna::response(status, data) })
}

/// One record of TLS: an alert in the clear is an error.
#[pyfunction]
pub(crate) fn tls(py: Python<'_>, data: &[u8]) -> Decoded {
    Decoded::of(py, wire::tls::record(data))
}

/// One frame of HTTP/2 for the request of a stream: its RST_STREAM and GOAWAY are errors. With stream 0 a frame of the
/// connection.
#[pyfunction]
pub(crate) fn http2(py: Python<'_>, stream: u32, data: &[u8]) -> Decoded {
    Decoded::of(py, wire::http2::frame(data, stream))
}

/// One packet of an MQTT broker that speaks this version, 5 or 4 (3.1.1): what it refuses, and its DISCONNECT.
#[pyfunction]
pub(crate) fn mqtt(py: Python<'_>, version: u8, data: &[u8]) -> Decoded {
    Decoded::of(py, wire::mqtt::packet(data, version))
}

/// One decrypted frame of QUIC: CONNECTION_CLOSE, RESET_STREAM and STOP_SENDING are errors.
#[pyfunction]
pub(crate) fn quic(py: Python<'_>, data: &[u8]) -> Decoded {
    Decoded::of(py, wire::quic::frame(data))
}
