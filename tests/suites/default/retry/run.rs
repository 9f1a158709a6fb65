//! Tests the blocking and async retry loops against a real socket and on a virtual clock.

use std::cell::Cell;
use std::collections::BTreeSet;
use std::io::{self, BufRead, BufReader, Read, Write};
use std::net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream};
use std::pin::pin;
use std::sync::atomic::{AtomicBool, AtomicU32, Ordering};
use std::sync::{Arc, Mutex};
use std::task::{Context, Poll, Waker};
use std::time::Duration;

use derrno::codes::zookeeper;
use derrno::retry::{Budget, Clock, DelayClock, Failure, Retry, StopReason, Verification};
use derrno::{Advice, Doubt, Facts, Lost, Operation, Status, ToStatus, retry};

const LOST: Status = zookeeper::from_client(zookeeper::CONNECTIONLOSS.native(), 0);
const MINUTE: Duration = Duration::from_secs(60);

/// A clock that advances only when the loop sleeps.
#[derive(Default)]
struct Virtual {
    now: Cell<u32>,
    draws: Cell<u32>,
}

impl Clock for &Virtual {
    fn now_ms(&mut self) -> u32 {
        self.now.get()
    }

    async fn sleep_ms(&mut self, ms: u32) {
        self.now.set(self.now.get() + ms);
    }

    fn random(&mut self) -> u32 {
        self.draws.replace(self.draws.get() + 1)
    }
}

impl embedded_hal_async::delay::DelayNs for &Virtual {
    async fn delay_ns(&mut self, ns: u32) {
        self.now.set(self.now.get() + ns.div_ceil(1_000_000));
    }
}

/// Polls a future once, and drops it.
fn poll_once<T>(future: impl Future<Output = T>) -> Option<T> {
    match pin!(future).poll(&mut Context::from_waker(Waker::noop())) {
        Poll::Ready(value) => Some(value),
        Poll::Pending => None,
    }
}

/// Starts a server that stores one line per connection and rejects duplicates. In every group of
/// three connections, the server closes one before storing the line and another before responding.
/// The request "?LINE" asks whether a line is stored.
fn server() -> (SocketAddr, Arc<Mutex<Vec<String>>>) {
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).expect("a free port");
    let (address, written) = (
        listener.local_addr().expect("bound"),
        Arc::new(Mutex::new(Vec::new())),
    );
    let seen = Arc::clone(&written);
    std::thread::spawn(move || {
        for (number, stream) in listener.incoming().enumerate() {
            let mut stream = stream.expect("a connection");
            let mut line = String::new();
            BufReader::new(&stream)
                .read_line(&mut line)
                .expect("a line");
            let mut written = seen.lock().expect("no thread panicked");
            if let Some(query) = line.strip_prefix('?') {
                stream
                    .write_all(if written.iter().any(|line| line == query) {
                        b"y"
                    } else {
                        b"n"
                    })
                    .expect("the client is connected");
                continue;
            }
            if number % 3 != 0 {
                if written.contains(&line) {
                    stream.write_all(b"x").expect("the client is connected");
                    continue;
                }
                written.push(line);
            }
            if number % 3 == 2 {
                stream.write_all(b"k").expect("the client is connected");
            }
        }
    });
    (address, written)
}

fn request(address: SocketAddr, line: &str) -> io::Result<u8> {
    let mut stream = TcpStream::connect(address)?;
    stream.write_all(format!("{line}\n").as_bytes())?;
    let mut response = [0];
    match stream.read(&mut response)? {
        0 => Err(io::ErrorKind::ConnectionReset.into()), // the server closed the connection
        _ if response == *b"x" => Err(io::ErrorKind::AlreadyExists.into()),
        _ => Ok(response[0]),
    }
}

#[test]
fn threads_write_each_line_once() {
    let (address, written) = server();
    std::thread::scope(|scope| {
        for thread in 0..4 {
            scope.spawn(move || {
                let line = format!("line {thread}");
                let verify = |_| match request(address, &format!("?{line}"))? {
                    b'y' => Ok(Verification::Found(b'k')),
                    _ => Ok(Verification::NotFound),
                };
                let retry = Retry::new(MINUTE, Operation::UNIQUE);
                let response = retry.verify_with(verify).run(|_| request(address, &line));
                assert_eq!(response.unwrap_or_else(|error| panic!("{error}")), b'k');
            });
        }
    });
    let mut written = written.lock().expect("no thread panicked").clone();
    written.sort();
    assert_eq!(
        written,
        (0..4)
            .map(|thread| format!("line {thread}\n"))
            .collect::<Vec<_>>()
    );
}

#[test]
fn requests_that_share_a_budget_stop_retrying_together() {
    let (budget, clock) = (Budget::new(), Virtual::default());
    let retry = Retry::new(MINUTE, Operation::READ).budget(&budget);
    for attempts in [5, 1] {
        let result = poll_once(retry.run_async(&clock, async |_| Err::<(), _>(LOST)));
        let error = result.expect("it does not yield").unwrap_err();
        assert_eq!(
            (error.stop_reason, error.attempts),
            (StopReason::Budget, attempts)
        );
    }
}

#[test]
fn an_attempt_that_overruns_the_deadline_is_verified() {
    let clock = Virtual::default();
    let send = async |_| {
        clock.now.set(90_000);
        Err(LOST)
    };
    let retry = Retry::new(MINUTE, Operation::UNIQUE);
    let retry = retry.verify_with(|_| async { Ok(Verification::Found(7)) });
    assert_eq!(poll_once(retry.run_async_mut(&clock, send)), Some(Ok(7)));
}

#[test]
fn a_successful_first_attempt_neither_sleeps_nor_draws_a_random_number() {
    let (budget, clock) = (Budget::new(), Virtual::default());
    let retry = Retry::new(MINUTE, Operation::SINGLE_WRITE);
    for retry in [retry, retry.budget(&budget)] {
        assert_eq!(
            poll_once(retry.run_async(&clock, async |_| Ok::<_, Status>(7))),
            Some(Ok(7))
        );
    }
    assert_eq!((clock.now.get(), clock.draws.get()), (0, 0));
}

#[test]
fn a_device_retries_a_bus_timeout_with_a_hal_delay() {
    let time = Virtual::default();
    let clock = DelayClock::new(&time, || time.now.get().into(), 42);
    let mut reads = 0;
    let read = async |_| {
        reads += 1;
        time.now.set(time.now.get() + 25);
        Err::<(), _>(Status::from_code(derrno::codes::errno::ETIMEDOUT))
    };
    let result = poll_once(
        Retry::new(Duration::from_secs(2), Operation::IDEMPOTENT).run_async_mut(clock, read),
    );
    let error = result
        .expect("it does not yield")
        .expect_err("the bus is stuck");
    assert_eq!(
        (error.stop_reason, error.attempts),
        (StopReason::Deadline, reads)
    );
    assert!(
        reads >= 7 && (1_500..=2_025).contains(&time.now.get()),
        "{reads} reads in {} ms",
        time.now.get()
    );
}

#[test]
fn the_async_loop_can_be_spawned_on_tokio() {
    static BUDGET: Budget = Budget::new();
    async fn send(attempts: &AtomicU32, key: &str) -> Result<usize, Status> {
        tokio::task::yield_now().await;
        if attempts.fetch_add(1, Ordering::Relaxed) < 2 {
            Err(LOST)
        } else {
            Ok(key.len())
        }
    }
    let runtime = tokio::runtime::Builder::new_current_thread()
        .enable_all()
        .build()
        .expect("a runtime");
    let task = runtime.spawn(async {
        let (attempts, key) = (AtomicU32::new(0), String::from("key"));
        let retry = Retry::new(MINUTE, Operation::IDEMPOTENT).budget(&BUDGET);
        let verify = |_| async { Ok(Verification::Found(key.len())) };
        retry
            .run_async(tokio::time::sleep, |_| send(&attempts, &key))
            .await?;
        retry
            .verify_with(verify)
            .run_async(tokio::time::sleep, |_| send(&attempts, &key))
            .await
    });
    assert_eq!(runtime.block_on(task).expect("no thread panicked"), Ok(3));
}

#[test]
fn the_error_says_why_the_loop_stopped() {
    let clock = Virtual::default();
    let refused = || io::Error::from(derrno::codes::errno::from_connect(111));
    let options = Retry::new(Duration::from_millis(300), Operation::SINGLE_WRITE);
    let result = poll_once(options.run_async(&clock, async |_| Err::<(), _>(refused())));
    let error = result
        .expect("it does not yield")
        .expect_err("the server is down");
    assert_eq!(error.stop_reason, StopReason::Deadline);
    assert!(!error.in_doubt());
    assert_eq!(
        std::error::Error::source(&error).map(ToString::to_string),
        Some(refused().to_string())
    );
    assert!(error.attempts > 2);

    let error = retry(MINUTE, Operation::SINGLE_WRITE, || Err::<(), _>(LOST))
        .expect_err("the response is lost");
    assert!(error.in_doubt());
    assert_eq!(
        error.to_string(),
        "in doubt after 1 attempt (a retry could apply the request twice): zookeeper:-4 CONNECTIONLOSS"
    );
}

#[test]
fn an_io_error_without_a_number_is_not_a_success() {
    for error in [io::Error::from_raw_os_error(0), io::Error::other("custom")] {
        assert!(
            error.verdict().effect() == derrno::Effect::MAYBE_APPLIED,
            "{error}"
        );
    }
}

#[test]
fn the_error_states_a_known_reason_for_doubt_unless_an_earlier_attempt_had_none() {
    let conflict = derrno::codes::jetstream::from_error(10071, 400, "");
    let run = |operation, errors: &[Status]| {
        let mut errors = errors.iter();
        let attempt = || Err::<(), _>(*errors.next().expect("no more attempts"));
        derrno::retry(Duration::from_secs(60), operation, attempt).unwrap_err()
    };
    let error = run(Operation::SINGLE_WRITE, &[conflict]);
    assert_eq!(error.doubt, Doubt::OTHER_REPLICA);
    assert!(error.to_string().contains(&error.doubt.to_string()));
    assert!(error.to_string().ends_with("if true: unreplicated."));
    let error = run(Operation::UNIQUE, &[LOST, conflict]);
    assert_eq!(error.doubt, Doubt::UNKNOWN);

    let retry = Retry::new(Duration::from_secs(60), Operation::SINGLE_WRITE);
    let retry = retry.facts(Facts::UNREPLICATED | Facts::SENT_ONCE);
    let in_doubt = |status: Status| retry.run(|_| status.into_result()).unwrap_err().in_doubt();
    assert!(!in_doubt(conflict) && in_doubt(conflict.with_facts(Facts::RESENT)));
}

#[test]
fn a_stored_write_is_never_reported_as_failed() {
    let duplicate = Status::from_code(derrno::codes::fluss::DUPLICATE_SEQUENCE_EXCEPTION);
    let retry = Retry::new(MINUTE, Operation::UNIQUE);
    assert!(
        retry
            .run(|_| Err::<u32, _>(duplicate))
            .unwrap_err()
            .in_doubt()
    );
    let found = |_| Ok(Verification::Found(7));
    assert_eq!(retry.verify_with(found).run(|_| Err(duplicate)), Ok(7));
}

#[test]
fn a_doubtful_rejection_of_the_first_attempt_is_verified() {
    let exists = derrno::codes::jetstream::from_error(10071, 400, "");
    let retry = Retry::new(MINUTE, Operation::UNIQUE);
    let taken = |_| Ok(Verification::<()>::RuledOut);
    let error = retry.verify_with(taken).run(|_| Err(exists)).unwrap_err();
    assert!(!error.in_doubt());
    assert_eq!(error.last_error(), Some(&exists));
    assert_eq!(error.into_last_error(), Some(exists));
}

#[test]
fn each_attempt_learns_what_to_replace() {
    use derrno::codes::{dqlite, errno};
    let mut results = [
        Failure::new(&dqlite::from_failure(10250, "not leader")),
        Failure::new(&errno::from_connect(111).with_facts(Facts::NOT_SENT)),
        Failure::new(&dqlite::from_failure(5, "checkpoint in progress")),
    ]
    .into_iter();
    let (clock, mut seen) = (Virtual::default(), Vec::new());
    let retry = Retry::new(MINUTE, Operation::SINGLE_WRITE.new_session());
    let result = poll_once(retry.run_async_mut(&clock, async |attempt| {
        seen.push((attempt.lost, attempt.lost_leader));
        results.next().map_or(Ok(()), Err)
    }));
    assert_eq!(result, Some(Ok(())));
    let (nothing, everything) = ((Lost::NOTHING, false), (Lost::SESSION, true));
    assert_eq!(seen, [nothing, everything, everything, nothing]);
}

#[test]
fn a_flag_cancels_the_loop() {
    for (failure, in_doubt) in [
        (Failure::new(&LOST), true),
        (Failure::new(&LOST.with_facts(Facts::NOT_SENT)), false),
    ] {
        let stop = AtomicBool::new(false);
        let result = Retry::new(Duration::MAX, Operation::IDEMPOTENT)
            .cancel_on(&stop)
            .run(|_| {
                stop.store(true, Ordering::Relaxed);
                Err::<(), _>(failure)
            });
        let error = result.expect_err("it is cancelled");
        assert_eq!(
            (error.in_doubt(), error.stop_reason, error.attempts),
            (in_doubt, StopReason::Cancelled, 1)
        );
    }
}

#[test]
fn a_failure_can_override_the_advice_and_the_wait() {
    let missing = Status::from_code(zookeeper::NONODE);
    let patient = Failure::new(&missing).with_advice(Advice::BACKOFF);
    let clock = Virtual::default();
    let mut results = [Err(patient.retry_after(5_000)), Ok(7)].into_iter();
    let retry = Retry::new(MINUTE, Operation::READ);
    assert_eq!(
        poll_once(retry.run_async_mut(&clock, async |_| results.next().expect("two attempts"))),
        Some(Ok(7))
    );
    assert!(clock.now.get() >= 5_000);
}

#[test]
fn an_attempt_that_never_returns_is_abandoned_only_after_its_own_timeout() {
    let hang = |_| std::future::pending::<Result<(), Status>>();
    let (clock, retry) = (Virtual::default(), Retry::new(MINUTE, Operation::READ));
    assert_eq!(poll_once(retry.run_async(&clock, hang)), None);

    let retry = retry.attempt_timeout(MINUTE / 4);
    let error = poll_once(retry.run_async(&clock, hang)).and_then(Result::err);
    let error = error.expect("it stops");
    assert_eq!(
        (error.stop_reason, error.attempts),
        (StopReason::Deadline, 4)
    );
    let timeout = Status::from_code(derrno::codes::errno::CALLER_TIMEOUT);
    assert_eq!(error.status, Some(timeout));

    let write = Retry::new(MINUTE, Operation::SINGLE_WRITE).attempt_timeout(MINUTE / 4);
    let error = poll_once(write.run_async_mut(&clock, hang)).and_then(Result::err);
    assert!(error.is_some_and(|error| error.in_doubt() && error.attempts == 1));
    let blocking = write.run(|_| Ok::<_, Status>(())).unwrap_err();
    assert_eq!(blocking.stop_reason, StopReason::InvalidOptions);
}

#[test]
fn a_verification_that_never_returns_is_abandoned() {
    let (clock, retry) = (
        Virtual::default(),
        Retry::new(MINUTE, Operation::SINGLE_WRITE),
    );
    let retry = retry.verify_with(|_| std::future::pending());
    let result = poll_once(retry.run_async(&clock, async |_| Err::<(), _>(LOST)));
    assert!(result.expect("it stops").unwrap_err().in_doubt());
}

#[test]
fn the_hook_sees_each_resend_and_nothing_else() {
    let open = Status::from_code(derrno::codes::mbedtls::ERR_SSL_WANT_READ);
    let missing = Status::from_code(zookeeper::NONODE);
    let (seen, mut errors) = (
        Mutex::new(Vec::new()),
        [LOST, open, LOST, missing].into_iter(),
    );
    let hook = |attempts, status| seen.lock().unwrap().push((attempts, status));
    let retry = Retry::new(MINUTE, Operation::READ).on_retry(&hook);
    let error = retry.run(|_| Err::<(), _>(errors.next().expect("four calls")));
    assert_eq!(error.unwrap_err().attempts, 3);
    assert_eq!(*seen.lock().unwrap(), [(1, LOST), (2, LOST)]);
}

#[test]
fn an_error_type_can_state_the_delay_that_the_server_asked_for() {
    struct Throttled(Duration);
    impl ToStatus for Throttled {
        fn status(&self) -> Status {
            LOST
        }
        fn verdict(&self) -> derrno::Verdict {
            LOST.verdict()
        }
        fn retry_after(&self) -> Option<Duration> {
            Some(self.0)
        }
    }
    let (clock, mut delays) = (Virtual::default(), [MINUTE / 2, Duration::MAX].into_iter());
    let send = async |_| Err::<(), _>(Throttled(delays.next().expect("two attempts")));
    let result = poll_once(Retry::new(MINUTE, Operation::READ).run_async_mut(&clock, send));
    let reason = result.and_then(Result::err).map(|error| error.stop_reason);
    assert_eq!(reason, Some(StopReason::Pushback));
    assert!(clock.now.get() >= 30_000);
}

#[test]
fn only_the_maximum_duration_means_no_deadline() {
    let wait_49_days = Failure::new(&LOST).retry_after(u32::MAX - 1);
    for (timeout, expected) in [
        (Duration::MAX, Ok(())),
        (Duration::MAX / 2, Err(StopReason::Deadline)),
    ] {
        let (clock, mut results) = (Virtual::default(), [Err(wait_49_days), Ok(())].into_iter());
        let retry = Retry::new(timeout, Operation::IDEMPOTENT);
        let result =
            poll_once(retry.run_async_mut(&clock, async |_| results.next().expect("two attempts")));
        assert_eq!(
            result
                .expect("it does not yield")
                .map_err(|error| error.stop_reason),
            expected
        );
    }
}

#[test]
fn a_sleep_function_provides_jitter() {
    let mut clock = tokio::time::sleep;
    assert!(
        (0..100)
            .map(|_| clock.random())
            .collect::<BTreeSet<_>>()
            .len()
            > 90
    );
}

/// The state machine needs 15 random low bits.
#[test]
fn devices_that_fail_together_draw_different_jitter_whichever_bits_of_their_seeds_differ() {
    let time = Virtual::default();
    for shift in [0, 16] {
        let draws: Vec<_> = (0..1_000)
            .map(|serial| DelayClock::new(&time, || 5_000, serial << shift).random())
            .collect();
        for bit in 0..15 {
            let ones = draws.iter().filter(|draw| *draw >> bit & 1 == 1).count();
            assert!(
                (400..600).contains(&ones),
                "seeds << {shift}: bit {bit} is set in {ones} of 1000 draws"
            );
        }
    }
}
