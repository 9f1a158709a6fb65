//! The errors of key-value and object stores.

use async_nats::jetstream::{context, kv, object_store};
use derrno::codes::{jetstream, nats, nats_client};
use derrno::{Facts, Status};

use super::{cause, publish_cause};

map_errors! {
    |error|
    impl context::KeyValueError => {
        match (error.kind()) in context::KeyValueErrorKind;
        InvalidStoreName => nats_client::INVALID_BUCKET_NAME_ERROR,
        GetBucket | JetStream => cause(error),
    }
    impl context::CreateKeyValueError => {
        match (error.kind()) in context::CreateKeyValueErrorKind;
        InvalidStoreName => nats_client::INVALID_BUCKET_NAME_ERROR,
        TooLongHistory => nats_client::KEY_HISTORY_TOO_LARGE_ERROR,
        LimitMarkersNotSupported => nats_client::KEY_VALUE_LIMIT_MARKER_TTL_NOT_SUPPORTED_ERROR,
        TimedOut => nats::TIMEOUT,
        BucketCreate | JetStream => cause(error),
    }
    impl context::UpdateKeyValueError => {
        match (error.kind()) in context::UpdateKeyValueErrorKind;
        InvalidStoreName => nats_client::INVALID_BUCKET_NAME_ERROR,
        TooLongHistory => nats_client::KEY_HISTORY_TOO_LARGE_ERROR,
        LimitMarkersNotSupported => nats_client::KEY_VALUE_LIMIT_MARKER_TTL_NOT_SUPPORTED_ERROR,
        TimedOut => nats::TIMEOUT,
        NotFound => jetstream::STREAM_NOT_FOUND,
        BucketUpdate | JetStream => cause(error),
    }
    impl context::ObjectStoreError => {
        match (error.kind()) in context::ObjectStoreErrorKind;
        InvalidBucketName => nats_client::INVALID_BUCKET_NAME_ERROR,
        GetStore => cause(error),
    }
    impl kv::StatusError => {
        match (error.kind()) in kv::StatusErrorKind;
        TimedOut => nats::TIMEOUT,
        JetStream(inner) => inner.to_status(),
    }
    // After any failure of its write, even a timeout, `create` reads the key. It then reports the
    // read's error, or "already exists" for what may be its own value.
    impl kv::CreateError => {
        match (error.kind()) in kv::CreateErrorKind;
        InvalidKey => nats_client::INVALID_KEY_ERROR,
        AlreadyExists => after_write(nats_client::KEY_EXISTS_ERROR),
        Publish | Ack | Other => after_write(cause(error)),
    }
    impl kv::PutError => {
        match (error.kind()) in kv::PutErrorKind;
        InvalidKey => nats_client::INVALID_KEY_ERROR,
        Publish | Ack => cause(error),
    }
    impl kv::UpdateError => {
        match (error.kind()) in kv::UpdateErrorKind;
        InvalidKey => nats_client::INVALID_KEY_ERROR,
        TimedOut => nats::TIMEOUT,
        WrongLastRevision => jetstream::STREAM_WRONG_LAST_SEQUENCE,
        Other => cause(error),
    }
    impl kv::EntryError => {
        match (error.kind()) in kv::EntryErrorKind;
        InvalidKey => nats_client::INVALID_KEY_ERROR,
        TimedOut => nats::TIMEOUT,
        Other => cause(error),
    }
    impl kv::WatchError => {
        match (error.kind()) in kv::WatchErrorKind;
        InvalidKey => nats_client::INVALID_KEY_ERROR,
        TimedOut => nats::TIMEOUT,
        ConsumerCreate | Other => cause(error),
    }
    impl kv::WatcherError => {
        match (error.kind()) in kv::WatcherErrorKind;
        Consumer | Other => cause(error),
    }
    impl kv::ParseOperationError => (nats::INVALID_ARG)
    // `put` writes the chunks, checks the name, writes the metadata and purges the old chunks.
    impl object_store::PutError => {
        match (error.kind()) in object_store::PutErrorKind;
        InvalidName => after_write(nats_client::INVALID_OBJECT_NAME_ERROR),
        TimedOut => nats::TIMEOUT,
        PublishChunks | PublishMetadata => after_write(publish_cause(error)),
        ReadChunks | PurgeOldChunks | Other => after_write(cause(error)),
    }
    // `delete` marks the object as deleted before it purges the chunks.
    impl object_store::DeleteError => {
        match (error.kind()) in object_store::DeleteErrorKind;
        InvalidName => nats_client::INVALID_OBJECT_NAME_ERROR,
        NotFound => nats_client::OBJECT_NOT_FOUND_ERROR,
        TimedOut => nats::TIMEOUT,
        Metadata | Chunks | Other => after_write(cause(error)),
    }
    // A rename purges the old metadata before it writes the new.
    impl object_store::UpdateMetadataError => {
        match (error.kind()) in object_store::UpdateMetadataErrorKind;
        InvalidName => nats_client::INVALID_OBJECT_NAME_ERROR,
        NotFound => nats_client::OBJECT_NOT_FOUND_ERROR,
        TimedOut => nats::TIMEOUT,
        NameAlreadyInUse => nats_client::OBJECT_ALREADY_EXISTS,
        PublishMetadata => after_write(publish_cause(error)),
        Purge | Other => cause(error),
    }
    impl object_store::InfoError => {
        match (error.kind()) in object_store::InfoErrorKind;
        InvalidName => nats_client::INVALID_OBJECT_NAME_ERROR,
        NotFound => nats_client::OBJECT_NOT_FOUND_ERROR,
        TimedOut => nats::TIMEOUT,
        Other => cause(error),
    }
    impl object_store::GetError => {
        match (error.kind()) in object_store::GetErrorKind;
        InvalidName => nats_client::INVALID_OBJECT_NAME_ERROR,
        NotFound => nats_client::OBJECT_NOT_FOUND_ERROR,
        TimedOut => nats::TIMEOUT,
        BucketLink => nats_client::LINK_IS_A_BUCKET_ERROR,
        ConsumerCreate | Other => cause(error),
    }
    impl object_store::AddLinkError => {
        match (error.kind()) in object_store::AddLinkErrorKind;
        EmptyName => nats_client::INVALID_OBJECT_NAME_ERROR,
        ObjectRequired | LinkToLink => nats::INVALID_ARG,
        Deleted => nats_client::OBJECT_DELETED_ERROR,
        AlreadyExists => nats_client::OBJECT_ALREADY_EXISTS,
        PublishMetadata | Other => cause(error),
    }
    impl object_store::SealError => {
        match (error.kind()) in object_store::SealErrorKind;
        TimedOut => nats::TIMEOUT,
        Info | Update | Other => cause(error),
    }
    impl object_store::WatchError => {
        match (error.kind()) in object_store::WatchErrorKind;
        TimedOut => nats::TIMEOUT,
        ConsumerCreate | Other => cause(error),
    }
    impl object_store::WatcherError => {
        match (error.kind()) in object_store::WatcherErrorKind;
        ConsumerError | Other => cause(error),
    }
}

/// Returns whether `error` prints like a call that failed after a write. A transparent wrapper or
/// an `Arc` hides that call's type but exposes its source, which describes only the last step. The
/// text can only add doubt.
pub(crate) fn hides_earlier_write(error: &dyn std::error::Error) -> bool {
    let kinds: [&dyn ToString; _] = [
        &kv::CreateErrorKind::AlreadyExists,
        &kv::CreateErrorKind::Publish,
        &kv::CreateErrorKind::Ack,
        &kv::CreateErrorKind::Other,
        &object_store::PutErrorKind::ReadChunks,
        &object_store::PutErrorKind::PurgeOldChunks,
        &object_store::DeleteErrorKind::Metadata,
        &object_store::DeleteErrorKind::Chunks,
    ];
    let text = error.to_string();
    kinds
        .iter()
        .any(|kind| text.starts_with(&(kind.to_string() + ": ")))
}

/// Marks the failure of a step that can follow a write by the same call.
pub(crate) fn after_write(status: impl crate::mapping::Arm) -> Status {
    status.into_status().with_facts(Facts::SEVERAL_STEPS)
}
