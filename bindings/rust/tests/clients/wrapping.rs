//! Checks that the usual ways to wrap an error keep its verdict, or at least its doubt.

use std::error::Error as StdError;
use std::io;
use std::time::Duration;

use async_nats::RequestError;
use async_nats::RequestErrorKind::{MaxPayloadExceeded, NoResponders, TimedOut};
use derrno::codes::{errno, zookeeper};
use derrno::retry::{Failure, Retry};
use derrno::{Advice, Domain, Facts, Kind, Lost, Operation, Status, ToStatus, Verdict};
use derrno_clients::{Error, from_error};

#[derive(Debug, thiserror::Error)]
enum Wrapper<E> {
    // Text that resembles derrno's own must not matter.
    #[error("in doubt after 1 attempt")]
    Source(#[source] E),
    #[error(transparent)]
    Transparent(E),
}

fn from_dyn(error: impl StdError + Send + Sync + 'static) -> Failure {
    let error = anyhow::Error::new(error);
    let status = from_error(&error);
    let failure = Failure::new(&Error::from(error));
    assert!(status.verdict().doubt().contains(failure.verdict().doubt()));
    failure
}

/// Classifies the error in each wrapper that leaves it in the chain of sources.
fn wrapped<E: StdError + Send + Sync + 'static>(error: impl Fn() -> E) -> Vec<Failure> {
    let boxed = || Box::<dyn StdError + Send + Sync>::from(error());
    vec![
        from_dyn(error()),
        from_dyn(Wrapper::Source(Wrapper::Source(error()))),
        Failure::new(&Error::from(
            anyhow::Error::new(error()).context("cannot publish"),
        )),
        from_dyn(io::Error::new(io::ErrorKind::ResourceBusy, error())),
        from_dyn(Wrapper::Transparent(Error::from(boxed()))),
        from_dyn(std::sync::Arc::new(Error::from(boxed()))),
        Failure::new(&Error::from(io::Error::other(io::Error::other(error())))),
    ]
}

#[track_caller]
fn assert_kept<E: StdError + Send + Sync + 'static>(class: impl ToStatus, error: impl Fn() -> E) {
    for (index, failure) in wrapped(error).into_iter().enumerate() {
        assert_eq!(failure, Failure::new(&class), "wrapper {index}");
    }
}

#[test]
fn a_client_error_or_a_status_keeps_its_verdict() {
    let error = || RequestError::new(NoResponders);
    assert_kept(from_error(&error()), error);
    assert_kept(from_error(&error()), || Error::from(error()));
    let status = Status::from_code(zookeeper::NODEEXISTS).with_facts(Facts::RESENT);
    assert_kept(status, || status);
    assert_kept(status, || Error::new(status, error()));
    let error = io::Error::other(Wrapper::Source(io::Error::from(status)));
    assert_eq!(Failure::new(&error), Failure::new(&status));
}

#[test]
fn an_error_of_your_own_keeps_its_verdict_and_delay() {
    #[derive(Debug, thiserror::Error)]
    #[error("the pump is busy")]
    struct Busy;

    impl ToStatus for Busy {
        fn status(&self) -> Status {
            Status::new(Domain::FIRST_CUSTOM, 1)
        }
        fn verdict(&self) -> Verdict {
            Verdict::from_kind(Kind::BUSY)
        }
        fn retry_after(&self) -> Option<Duration> {
            Some(Duration::from_secs(3))
        }
    }

    assert_kept(Busy, || Error::new(Busy, Busy));
    assert!(Error::from(anyhow::anyhow!(Busy)).get_ref().is::<Busy>());
}

#[test]
fn only_a_fact_removes_the_doubt_of_a_cause() {
    let busy = Status::from_code(errno::EBUSY);
    let verdict =
        |status, kind| Error::new(status, Wrapper::Source(RequestError::new(kind))).verdict();
    assert!(!verdict(busy, NoResponders).in_doubt());
    assert!(!verdict(busy.with_facts(Facts::NOT_SENT), TimedOut).in_doubt());
    for status in [busy, Status::from_code(errno::ENOENT)] {
        assert_eq!(verdict(status, TimedOut).doubt(), derrno::Doubt::UNKNOWN);
    }
    let inner = derrno::retry(Duration::ZERO, Operation::SINGLE_WRITE, || {
        derrno::no_response().into_result()
    });
    let outer = Error::new(busy, inner.unwrap_err()).verdict();
    assert!(outer.in_doubt() && !outer.may_retry(Operation::READ));
}

#[test]
fn the_shared_cases_keep_their_doubt() {
    type Boxed = Box<dyn StdError + Send + Sync>;
    #[derive(Debug, thiserror::Error)]
    #[error("the order was not stored")]
    struct Own(#[source] Boxed);

    let unavailable = Status::from_code(zookeeper::THROTTLEDOP);
    let error = |name: &str| -> Boxed {
        match name {
            "lost_reply" => zookeeper_client::Error::ConnectionLoss.into(),
            "timeout" => io::Error::from(io::ErrorKind::TimedOut).into(),
            "unknown" => std::fmt::Error.into(),
            "refused" => zookeeper_client::Error::Throttled.into(),
            _ => panic!("unknown error {name}"),
        }
    };
    let wrap = |error: Boxed| Boxed::from(Own(error));
    let advise = |error: Boxed, advice| {
        let error = Error::from(error);
        Error::new(Failure::new(&error).with_advice(advice), error)
    };
    for case in crate::cases("keeps-doubt.csv") {
        let (name, treatment) = (&*case[0], &*case[1]);
        // A Rust error has one source, cannot be serialized, and is absent from a success.
        if treatment.starts_with("joined") || treatment == "copy" || name == "success" {
            continue;
        }
        let treated = || match treatment {
            "none" => error(name).into(),
            "wrapper" => wrap(error(name)).into(),
            "label" | "classifier_of_wrapper" => Error::new(unavailable, wrap(error(name))),
            "classifier" => Error::new(unavailable, error(name)),
            "advice_backoff" => advise(error(name), Advice::BACKOFF),
            "advice_continue" => advise(error(name), Advice::CONTINUE),
            "advice_none" => advise(error(name), Advice::NONE),
            "not_sent" => Error::from(error(name)).with_facts(Facts::NOT_SENT),
            _ => panic!("unknown treatment {treatment}"),
        };
        let mut calls = 0;
        let result = derrno::retry(Duration::MAX, Operation::SINGLE_WRITE, || {
            calls += 1;
            if calls == 1 { Err(treated()) } else { Ok(()) }
        });
        let outcome = match result {
            Ok(()) => "done",
            Err(error) if error.in_doubt() => "in_doubt",
            Err(_) => "failed",
        };
        assert_eq!(case[2..], [outcome, &calls.to_string()], "{case:?}");
    }
}

#[tokio::test]
async fn a_tokio_timeout_is_not_a_lost_connection() {
    let never = std::future::pending::<()>;
    let elapsed = async || (tokio::time::timeout(Duration::ZERO, never()).await).unwrap_err();
    for verdict in [
        Error::from(elapsed().await).verdict(),
        from_dyn(Wrapper::Source(elapsed().await)).verdict(),
        io::Error::from(elapsed().await).verdict(),
    ] {
        assert_eq!(verdict.kind(), Kind::TIMEOUT);
        assert_eq!(verdict.lost(), Lost::NOTHING);
        assert!(verdict.may_retry(Operation::READ) && !verdict.may_retry(Operation::SINGLE_WRITE));
    }
}

#[test]
fn a_retry_error_keeps_the_doubt_of_earlier_attempts() {
    for (first, in_doubt) in [(TimedOut, true), (NoResponders, false)] {
        let error = || {
            let mut kinds = [first, MaxPayloadExceeded].into_iter();
            let attempt = || Err::<(), Error>(RequestError::new(kinds.next().unwrap()).into());
            derrno::retry(Duration::MAX, Operation::IDEMPOTENT, attempt).unwrap_err()
        };
        assert_eq!(error().attempts, 2);
        for failure in [wrapped(error), wrapped(|| Wrapper::Transparent(error()))].concat() {
            assert_eq!(failure.verdict().in_doubt(), in_doubt, "{failure:?}");
            assert_eq!(failure.verdict().is_unlisted(), in_doubt, "{failure:?}");
        }
        let as_io = io::Error::new(io::ErrorKind::ResourceBusy, error());
        assert_eq!(as_io.verdict().is_unlisted(), in_doubt);
        let report = format!("{:#}", anyhow::Error::new(error()));
        assert!(report.contains(&MaxPayloadExceeded.to_string()), "{report}");
    }
}

#[test]
fn a_transparent_wrapper_does_not_hide_an_earlier_write() {
    use async_nats::jetstream::kv::{CreateError, CreateErrorKind};
    use async_nats::jetstream::object_store::{DeleteError, DeleteErrorKind};
    use async_nats::jetstream::object_store::{PutError, PutErrorKind};
    fn hidden(error: impl StdError + Send + Sync + 'static) -> Status {
        from_dyn(Wrapper::Transparent(error)).status()
    }
    let cause = || RequestError::new(NoResponders);
    crate::assert_in_doubt(&[
        hidden(CreateError::with_source(CreateErrorKind::Other, cause())),
        hidden(PutError::with_source(PutErrorKind::PurgeOldChunks, cause())),
        hidden(DeleteError::with_source(DeleteErrorKind::Chunks, cause())),
    ]);
}

/// A client without an adapter may have delivered the request before it failed to reconnect.
#[test]
fn an_os_error_does_not_prove_that_nothing_was_sent() {
    for number in 0..=255 {
        let error = || io::Error::from_raw_os_error(number);
        assert!(error().verdict().in_doubt(), "{number}");
        assert_kept(error(), error);
    }
    let no_socket = errno::Platform::CURRENT.number(errno::EMFILE).unwrap();
    let once = Retry::new(Duration::ZERO, Operation::SINGLE_WRITE).facts(Facts::SENT_ONCE);
    let result = once.run(|_| Err::<(), _>(io::Error::from_raw_os_error(no_socket)));
    assert!(!result.unwrap_err().in_doubt());
    let stated = io::Error::from(errno::from_connect(no_socket));
    assert!(!stated.verdict().in_doubt());
}
