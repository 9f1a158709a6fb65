//! The errors of JetStream's publish and stream calls.

use async_nats::jetstream::{context, message, stream};
use derrno::codes::{jetstream, nats, nats_client};

use super::{api_error, cause, header_status};

map_errors! {
    |error|
    // The description has no accessor.
    impl async_nats::jetstream::Error => (api_error(&error.to_string()).unwrap_or(crate::UNKNOWN))
    impl context::PublishError => {
        match (error.kind()) in context::PublishErrorKind;
        // No stream listens on the subject, or JetStream is still starting.
        StreamNotFound => nats::NO_RESPONDERS,
        TimedOut => nats::TIMEOUT,
        BrokenPipe => nats::CONNECTION_CLOSED,
        MaxPayloadExceeded => nats::MAX_PAYLOAD,
        MaxAckPending => nats_client::TOO_MANY_STALLED_MSGS_ERROR,
        WrongLastMessageId => jetstream::STREAM_WRONG_LAST_MSG_ID,
        WrongLastSequence => jetstream::STREAM_WRONG_LAST_SEQUENCE,
        Other => cause(error),
    }
    impl context::RequestError => {
        match (error.kind()) in context::RequestErrorKind;
        TimedOut => nats::TIMEOUT,
        NoResponders => nats::NO_RESPONDERS,
        InvalidSubject => nats::INVALID_SUBJECT,
        Other => cause(error),
    }
    impl context::AccountError => {
        match (error.kind()) in context::AccountErrorKind;
        TimedOut => nats::TIMEOUT,
        JetStreamUnavailable => nats::NO_RESPONDERS,
        JetStream(inner) => inner.to_status(),
        Other => cause(error),
    }
    impl context::CreateStreamError => {
        match (error.kind()) in context::CreateStreamErrorKind;
        EmptyStreamName | InvalidStreamName => nats::INVALID_ARG,
        DomainAndExternalSet => nats::INVALID_CONFIG,
        TimedOut => nats::TIMEOUT,
        JetStreamUnavailable => nats::NO_RESPONDERS,
        NotFound => jetstream::STREAM_NOT_FOUND,
        JetStream(inner) => inner.to_status(),
        Response | ResponseParse => cause(error),
    }
    impl context::GetStreamError => {
        match (error.kind()) in context::GetStreamErrorKind;
        EmptyName | InvalidStreamName => nats::INVALID_ARG,
        JetStream(inner) => inner.to_status(),
        Request => cause(error),
    }
    impl context::GetStreamByNameError => {
        match (error.kind()) in context::GetStreamByNameErrorKind;
        InvalidSubject => nats::INVALID_SUBJECT,
        NotFound => jetstream::STREAM_NOT_FOUND,
        JetStream(inner) => inner.to_status(),
        Request => cause(error),
    }
    impl stream::DirectGetError => {
        match (error.kind()) in stream::DirectGetErrorKind;
        InvalidSubject => nats::INVALID_SUBJECT,
        TimedOut => nats::TIMEOUT,
        NotFound => jetstream::NO_MESSAGE_FOUND,
        ErrorResponse(status, text) => header_status(status.as_u16().into(), &text),
        Request | Other => cause(error),
    }
    impl stream::LastRawMessageError => {
        match (error.kind()) in stream::LastRawMessageErrorKind;
        InvalidSubject => nats::INVALID_SUBJECT,
        NoMessageFound => jetstream::NO_MESSAGE_FOUND,
        JetStream(inner) => inner.to_status(),
        Other => cause(error),
    }
    impl stream::DeleteMessageError => {
        match (error.kind()) in stream::DeleteMessageErrorKind;
        TimedOut => nats::TIMEOUT,
        JetStream(inner) => inner.to_status(),
        Request => cause(error),
    }
    impl stream::PurgeError => {
        match (error.kind()) in stream::PurgeErrorKind;
        TimedOut => nats::TIMEOUT,
        JetStream(inner) => inner.to_status(),
        Request => cause(error),
    }
    impl message::StreamMessageError => {
        match (error.kind()) in message::StreamMessageErrorKind;
        MissingHeader | ParseError => nats_client::NOT_JS_MESSAGE_ERROR,
    }
}
