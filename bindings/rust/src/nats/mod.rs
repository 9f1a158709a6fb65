//! async-nats.
//!
//! Most calls have their own error type, with a kind and an optional source. Some kinds name the
//! failure. The others name only the step that failed, and are classified by their [`cause`].

mod client;
mod consumers;
mod stores;
mod streams;

use std::error::Error;

use async_nats::jetstream::context::{PublishError, PublishErrorKind};
use derrno::codes::{jetstream, nats, nats_client};
use derrno::{Domain, Status};

use crate::{ClientError, find};
pub(crate) use stores::{after_write, hides_earlier_write};

pub(crate) fn recognize(error: &(dyn Error + 'static)) -> Option<Status> {
    client::recognize(error)
        .or_else(|| streams::recognize(error))
        .or_else(|| consumers::recognize(error))
        .or_else(|| stores::recognize(error))
        // `fetch` and `batch` report the server's status as the text of an I/O error.
        .or_else(|| {
            pull_status(
                &error
                    .downcast_ref::<std::io::Error>()?
                    .get_ref()?
                    .to_string(),
            )
        })
}

#[cfg(test)]
pub(crate) fn mapped() -> Vec<crate::upstream::Mapped> {
    [
        client::mapped(),
        streams::mapped(),
        consumers::mapped(),
        stores::mapped(),
    ]
    .concat()
}

/// Returns the status of the error's source, or a general error that is in doubt.
fn cause(error: &dyn Error) -> Status {
    let status = error.source().and_then(find).map(|class| class.status);
    let status = status.or_else(|| match source_text(error).as_str() {
        // The task that owns the connection has ended. The error's type is private.
        "channel closed" | "broken pipe" => Some(Status::from_code(nats::CONNECTION_CLOSED)),
        "invalid stream name" => Some(Status::from_code(nats::INVALID_ARG)),
        text => pull_status(text),
    });
    status.unwrap_or(Status::from_code(nats_client::ERROR))
}

/// Like [`cause`], for the object store, which formats a `PublishError` as `step: kind: source`.
fn publish_cause(error: &dyn Error) -> Status {
    use PublishErrorKind::*;
    let text = source_text(error);
    let text = text.split_once(": ").map_or("", |(_step, rest)| rest);
    if let Some(source) = text.strip_prefix(&format!("{Other}: ")) {
        return api_error(source)
            .unwrap_or_else(|| cause(&PublishError::with_source(Other, source)));
    }
    let kinds = [
        StreamNotFound,
        TimedOut,
        BrokenPipe,
        MaxAckPending,
        MaxPayloadExceeded,
    ];
    let kind = kinds
        .into_iter()
        .find(|kind| text.starts_with(&kind.to_string()));
    PublishError::new(kind.unwrap_or(Other)).to_status()
}

fn source_text(error: &dyn Error) -> String {
    error.source().map(ToString::to_string).unwrap_or_default()
}

/// Parses a JetStream error, such as `stream not found (code 404, error code 10059)`.
fn api_error(text: &str) -> Option<Status> {
    let (description, numbers) = text.strip_suffix(')')?.rsplit_once(" (code ")?;
    let (status, code) = numbers.split_once(", error code ")?;
    Some(jetstream::from_error(
        code.parse().ok()?,
        status.parse().unwrap_or(0),
        description,
    ))
}

/// Parses the status that ended a pull request, such as `...: 409, Some("Consumer Deleted")`.
fn pull_status(text: &str) -> Option<Status> {
    let text = text.strip_prefix("error while processing messages from the stream: ")?;
    let (number, description) = text.split_once(", ")?;
    let description = description
        .strip_prefix("Some(\"")
        .and_then(|rest| rest.strip_suffix("\")"));
    Some(header_status(
        number.parse().ok()?,
        description.unwrap_or(""),
    ))
}

fn header_status(number: i32, description: &str) -> Status {
    Status::new(Domain::NATS_STATUS, number).with_text(description)
}
