//! The errors of JetStream's consumers.

use async_nats::jetstream::consumer::{self, pull, push};
use async_nats::jetstream::{context, stream};
use derrno::Status;
use derrno::codes::{jetstream, nats, nats_client, nats_status};

use super::{cause, header_status, source_text};

map_errors! {
    |error|
    impl stream::ConsumerError => {
        match (error.kind()) in stream::ConsumerErrorKind;
        InvalidName | InvalidConsumerType => nats::INVALID_ARG,
        TimedOut => nats::TIMEOUT,
        JetStream(inner) => inner.to_status(),
        Request | Other => cause(error),
    }
    impl stream::ConsumerCreateStrictError => {
        match (error.kind()) in stream::ConsumerCreateStrictErrorKind;
        AlreadyExists => jetstream::CONSUMER_ALREADY_EXISTS,
        InvalidName | InvalidConsumerType => nats::INVALID_ARG,
        TimedOut => nats::TIMEOUT,
        JetStream(inner) => inner.to_status(),
        Request | Other => cause(error),
    }
    impl stream::ConsumerUpdateError => {
        match (error.kind()) in stream::ConsumerUpdateErrorKind;
        DoesNotExist => jetstream::CONSUMER_DOES_NOT_EXIST,
        InvalidName | InvalidConsumerType => nats::INVALID_ARG,
        TimedOut => nats::TIMEOUT,
        JetStream(inner) => inner.to_status(),
        Request | Other => cause(error),
    }
    impl stream::ConsumerResetError => {
        match (error.kind()) in stream::ConsumerResetErrorKind;
        // The stream or the consumer is missing, or nothing responded.
        NotFound => nats_client::NOT_FOUND_ERROR,
        InvalidReset => jetstream::CONSUMER_INVALID_RESET,
        TimedOut => nats::TIMEOUT,
        JetStream(inner) => inner.to_status(),
        Request => cause(error),
    }
    impl context::ConsumerInfoError => {
        match (error.kind()) in context::ConsumerInfoErrorKind;
        InvalidName => nats::INVALID_ARG,
        Offline => jetstream::CONSUMER_OFFLINE,
        NotFound => jetstream::CONSUMER_NOT_FOUND,
        StreamNotFound => jetstream::STREAM_NOT_FOUND,
        NoResponders => nats::NO_RESPONDERS,
        TimedOut => nats::TIMEOUT,
        JetStream(inner) => inner.to_status(),
        Request => cause(error),
    }
    impl consumer::StreamError => {
        match (error.kind()) in consumer::StreamErrorKind;
        TimedOut => nats::TIMEOUT,
        Other => cause(error),
    }
    impl pull::MessagesError => {
        match (error.kind()) in pull::MessagesErrorKind;
        MissingHeartbeat => nats::MISSED_HEARTBEAT,
        ConsumerDeleted => conflict("Consumer Deleted"),
        PushBasedConsumer => conflict("Consumer is push based"),
        RequestLimitExceeded => conflict(&source_text(error)),
        NoResponders => nats::NO_RESPONDERS,
        Pull | Other => cause(error),
    }
    impl pull::OrderedError => {
        match (error.kind()) in pull::OrderedErrorKind;
        MissingHeartbeat => nats::MISSED_HEARTBEAT,
        ConsumerDeleted => conflict("Consumer Deleted"),
        PushBasedConsumer => conflict("Consumer is push based"),
        RequestLimitExceeded => conflict(&source_text(error)),
        NoResponders => nats::NO_RESPONDERS,
        Pull | Recreate | Other => cause(error),
    }
    impl pull::BatchRequestError => {
        match (error.kind()) in pull::BatchRequestErrorKind;
        Serialize => nats::INVALID_ARG,
        Publish | Flush => cause(error),
    }
    impl pull::BatchError => {
        match (error.kind()) in pull::BatchErrorKind;
        Serialize => nats::INVALID_ARG,
        PinnedClient => nats::ILLEGAL_STATE,
        Subscribe | Pull | Flush => cause(error),
    }
    impl pull::ConsumerRecreateError => {
        match (error.kind()) in pull::ConsumerRecreateErrorKind;
        TimedOut => nats::TIMEOUT,
        GetStream | Recreate => cause(error),
    }
    impl push::MessagesError => {
        match (error.kind()) in push::MessagesErrorKind;
        MissingHeartbeat => nats::MISSED_HEARTBEAT,
        ConsumerDeleted => conflict("Consumer Deleted"),
        PullBasedConsumer => nats::ILLEGAL_STATE,
        Other => cause(error),
    }
    impl push::OrderedError => {
        match (error.kind()) in push::OrderedErrorKind;
        MissingHeartbeat => nats::MISSED_HEARTBEAT,
        ConsumerDeleted => conflict("Consumer Deleted"),
        PullBasedConsumer => nats::ILLEGAL_STATE,
        Recreate | Other => cause(error),
    }
    impl push::ConsumerRecreateError => {
        match (error.kind()) in push::ConsumerRecreateErrorKind;
        TimedOut => nats::TIMEOUT,
        GetStream | Subscription | Recreate => cause(error),
    }
}

/// Returns the status that the server sent, which the client replaced with a kind.
fn conflict(description: &str) -> Status {
    header_status(nats_status::CONFLICT.native(), description)
}
