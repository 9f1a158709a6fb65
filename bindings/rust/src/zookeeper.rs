//! zookeeper-client.

use std::error::Error as StdError;
use std::sync::Arc;

use derrno::codes::zookeeper::*;
use derrno::{Code, Status};
use zookeeper_client::{CheckWriteError, Error, MultiWriteError};

map_errors! {
    |error|
    impl Error => {
        match (error) in Error;
        UnexpectedErrorCode(native) => Status::new(DOMAIN, *native),
        // `UnexpectedError` is a response that the client cannot interpret.
        UnmarshalError { .. } | MarshallingError | UnexpectedError(_) => MARSHALLINGERROR,
        BadArguments(_) => BADARGUMENTS,
        Unimplemented => UNIMPLEMENTED,
        // A lock's node is gone, so the check that precedes a guarded write failed.
        RuntimeInconsistent => Status::from_code(RUNTIMEINCONSISTENCY).with_context(IN_MULTI),
        NoHosts | ConnectionLoss => CONNECTIONLOSS,
        // The client treats its session as expired after any of these errors, and the handle
        // becomes unusable.
        Timeout | SessionMoved | SessionExpired => SESSIONEXPIRED,
        ClientClosed => CLOSING,
        NoNode => NONODE,
        NoAuth => NOAUTH,
        BadVersion => BADVERSION,
        NoChildrenForEphemerals => NOCHILDRENFOREPHEMERALS,
        NodeExists => NODEEXISTS,
        NotEmpty => NOTEMPTY,
        InvalidAcl => INVALIDACL,
        AuthFailed => AUTHFAILED,
        NotReadOnly => NOTREADONLY,
        NoWatcher => NOWATCHER,
        ReconfigDisabled => RECONFIGDISABLED,
        QuotaExceeded => QUOTAEXCEEDED,
        Throttled => THROTTLEDOP,
        Custom(inner) => custom(inner),
        _ => crate::UNKNOWN,
    }
    impl MultiWriteError => {
        match (error) in MultiWriteError;
        RequestFailed { source } | OperationFailed { source, .. } => source.to_status(),
    }
    impl CheckWriteError => {
        match (error) in CheckWriteError;
        RequestFailed { source } | CheckFailed { source } | OperationFailed { source, .. }
            => source.to_status(),
    }
}

/// Classifies a `CustomError`, which has only a message and a source.
fn custom(error: &dyn StdError) -> Code {
    const PREFIXES: [(&str, Code); 4] = [
        ("no response from connection", OPERATIONTIMEOUT),
        ("encounter writable server", CONNECTIONLOSS), // the client leaves a read-only server
        ("fail to read ", BADARGUMENTS),               // a certificate or a key
        ("invalid client private key", BADARGUMENTS),
    ];
    let text = error.to_string();
    if let Some((_, code)) = PREFIXES.iter().find(|(prefix, _)| text.starts_with(prefix)) {
        return *code;
    }
    let source = error
        .source()
        .and_then(|source| source.downcast_ref::<Arc<dyn StdError + Send + Sync>>());
    match source {
        // The client reconnects after any socket error, so its number does not matter.
        Some(source) if source.is::<std::io::Error>() => CONNECTIONLOSS,
        _ => SYSTEMERROR,
    }
}
