//! The errors of connections, core NATS and services.

use async_nats::{client, header};
use derrno::codes::{nats, nats_client, nats_err};
use derrno::{Domain, Facts, Status};

use super::cause;

map_errors! {
    |error|
    impl async_nats::ConnectError => {
        match (error.kind()) in async_nats::ConnectErrorKind;
        ServerParse => nats::ADDRESS_MISSING,
        // The code alone is in doubt, because credentials can also be revoked later.
        Authentication | AuthorizationViolation => rejected_login(),
        Tls => nats::SSL_ERROR,
        Configuration => nats::INVALID_CONFIG,
        TimedOut | MaxReconnects | Dns | Io => nats::NO_SERVER,
    }
    impl client::PublishError => {
        match (error.kind()) in client::PublishErrorKind;
        MaxPayloadExceeded => nats::MAX_PAYLOAD,
        InvalidSubject => nats::INVALID_SUBJECT,
        Send => nats::CONNECTION_CLOSED,
    }
    impl client::RequestError => {
        match (error.kind()) in client::RequestErrorKind;
        TimedOut => nats::TIMEOUT,
        NoResponders => nats::NO_RESPONDERS,
        InvalidSubject => nats::INVALID_SUBJECT,
        MaxPayloadExceeded => nats::MAX_PAYLOAD,
        Other => cause(error),
    }
    impl client::SubscribeError => {
        match (error.kind()) in client::SubscribeErrorKind;
        InvalidSubject => nats::INVALID_SUBJECT,
        InvalidQueueName => nats::INVALID_QUEUE_NAME,
        Other => cause(error),
    }
    impl client::FlushError => {
        match (error.kind()) in client::FlushErrorKind;
        SendError => nats::CONNECTION_CLOSED,
        FlushError => nats::CONNECTION_DISCONNECTED,
    }
    impl client::SetServerPoolError => {
        match (error.kind()) in client::SetServerPoolErrorKind;
        Send => nats::CONNECTION_CLOSED,
        InvalidAddress | MixedSchemes | EmptyPool | Configuration => nats::INVALID_CONFIG,
    }
    impl client::ServerPoolError => {
        match (error.kind()) in client::ServerPoolErrorKind;
        Send => nats::CONNECTION_CLOSED,
    }
    impl async_nats::ServerError => {
        match (error) in async_nats::ServerError;
        AuthorizationViolation => nats::CONNECTION_AUTH_FAILED,
        SlowConsumer(_) => nats::SLOW_CONSUMER,
        Other(text) => nats_err::from_line(format!("-ERR '{text}'\r\n")),
    }
    impl async_nats::SubjectError => {
        match (error) in async_nats::SubjectError;
        InvalidFormat => nats::INVALID_SUBJECT,
    }
    impl client::DrainError => (nats::CONNECTION_CLOSED)
    impl client::ReconnectError => (nats::CONNECTION_CLOSED)
    impl async_nats::UnsubscribeError => (nats::CONNECTION_CLOSED)
    impl async_nats::AuthError => (rejected_login())
    impl header::ParseHeaderNameError => (nats_client::BAD_HEADER_ERROR)
    impl header::ParseHeaderValueError => (nats_client::BAD_HEADER_ERROR)
    impl async_nats::status::InvalidStatusCode => (nats::INVALID_ARG)
    impl async_nats::service::error::Error => (service(error.code))
    @values
    impl async_nats::ClientError => {
        match (error) in async_nats::ClientError;
        MaxReconnects => nats::NO_SERVER,
        ServerNotInPool => nats_client::SERVER_NOT_IN_POOL_ERROR,
        Other(_) => nats_client::ERROR,
    }
    impl async_nats::CallbackError => {
        match (error) in async_nats::CallbackError;
        Client(inner) => inner.to_status(),
        Server(inner) => inner.to_status(),
    }
}

fn rejected_login() -> Status {
    Status::from_code(nats::CONNECTION_AUTH_FAILED).with_facts(Facts::NOT_SENT)
}

/// A service chooses its own codes. Only those that look like HTTP errors have a common meaning.
fn service(code: usize) -> Status {
    match i32::try_from(code) {
        Ok(code @ 400..600) => Status::new(Domain::NATS_MICRO, code),
        _ => Status::from_code(nats_client::SERVICE_ERROR),
    }
}
