//! The loop, blocking and async, against a server on this machine that answers, refuses, and says nothing.

use std::io::{self, BufRead, BufReader, Read, Write};
use std::net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use derrno::retry::{Act, GaveUp, Got, Retry, Server, Try, Why};
use derrno::{Code, Situation, retry, zookeeper};

/// A server that writes the line of each connection once, of each three connections breaks one before it writes and one
/// before it answers, and tells by a line "?..." whether another is there.
fn server() -> (SocketAddr, Arc<Mutex<Vec<String>>>) {
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).expect("a free port");
    let (address, written) = (listener.local_addr().expect("bound"), Arc::new(Mutex::new(Vec::new())));
    let seen = Arc::clone(&written);
    std::thread::spawn(move || {
        for (number, stream) in listener.incoming().enumerate() {
            let mut stream = stream.expect("a connection");
            let mut line = String::new();
            BufReader::new(&stream).read_line(&mut line).expect("a line");
            let mut written = seen.lock().expect("nobody panicked");
            if let Some(asked) = line.strip_prefix('?') {
                stream
                    .write_all(if written.iter().any(|line| line == asked) { b"y" } else { b"n" })
                    .expect("it listens");
                continue;
            }
            if number % 3 != 0 {
                written.push(line);
            }
            if number % 3 == 2 {
                stream.write_all(b"k").expect("it listens");
            }
        }
    });
    (address, written)
}

fn ask(address: SocketAddr, line: &str) -> io::Result<u8> {
    let mut stream = TcpStream::connect(address)?;
    stream.write_all(format!("{line}\n").as_bytes())?;
    let mut answer = [0];
    match stream.read(&mut answer)? {
        0 => Err(io::Error::from_raw_os_error(104)), // ECONNRESET, as a broken link may be seen too
        _ => Ok(answer[0]),
    }
}

#[test]
fn threads_that_share_a_server_write_each_line_once() {
    static SERVER: Mutex<Server> = Mutex::new(Server::NEW);
    let (address, written) = server();
    std::thread::scope(|scope| {
        for thread in 0..4 {
            scope.spawn(move || {
                let line = format!("line {thread}");
                let look = || ask(address, &format!("?{line}")).map(|there| (there == b'y').then_some(b'k'));
                let how = Retry::new(Duration::from_secs(60), Situation::CAN_LOOK).server(&SERVER);
                let done = how.run_or_look(|| ask(address, &line), look);
                assert_eq!(done.unwrap_or_else(|gave_up| panic!("{gave_up}")), b'k');
            });
        }
    });
    let mut written = written.lock().expect("nobody panicked").clone();
    written.sort();
    assert_eq!(written, (0..4).map(|thread| format!("line {thread}\n")).collect::<Vec<_>>());
}

#[test]
fn the_read_back_flag_without_a_callback_does_not_send_again() {
    let mut sends = 0;
    let result = retry(Duration::from_millis(300), Situation::CAN_LOOK, || {
        sends += 1;
        Err::<(), _>(Code::new(zookeeper::DOMAIN, zookeeper::CONNECTIONLOSS))
    });
    assert_eq!((result.expect_err("in doubt").step.act(), sends), (Act::IN_DOUBT, 1));
}

#[test]
fn a_future_that_is_dropped_in_a_send_frees_its_place() {
    let server = Mutex::new(Server::NEW);
    let how = Retry::new(Duration::MAX, Situation::IDEMPOTENT).server(&server);
    let fresh = *server.lock().expect("nobody panicked");
    {
        let never = how.run_async(tokio::time::sleep, std::future::pending::<Result<(), Code>>);
        let mut never = std::pin::pin!(never);
        let mut context = std::task::Context::from_waker(std::task::Waker::noop());
        assert!(never.as_mut().poll(&mut context).is_pending());
        assert_ne!(
            server.lock().expect("nobody panicked").to_bytes()[6..8],
            fresh.to_bytes()[6..8],
            "one is out"
        );
    }
    assert_eq!(server.lock().expect("nobody panicked").to_bytes()[6..8], fresh.to_bytes()[6..8]);
}

#[test]
fn a_task_of_tokio_repeats_until_it_is_done() {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().start_paused(true).build();
    runtime.expect("a runtime").block_on(async {
        let task = tokio::spawn(async {
            let mut sends = 0;
            let how = Retry::new(Duration::from_secs(30), Situation::IDEMPOTENT);
            let done = how.run_async(tokio::time::sleep, || {
                sends += 1;
                let lost = Code::new(zookeeper::DOMAIN, zookeeper::CONNECTIONLOSS);
                std::future::ready(if sends < 3 { Err(lost) } else { Ok(sends) })
            });
            done.await
        });
        assert_eq!(task.await.expect("nobody panicked"), Ok(3));
    });
}

#[test]
fn who_gives_up_says_why_and_from_what() {
    let seen = Mutex::new(Vec::new());
    let log = |each: &Try| seen.lock().expect("nobody panicked").push(*each);
    let gone = || Err::<(), _>(io::Error::from_raw_os_error(111));
    let how = Retry::new(Duration::from_millis(300), Situation::PLAIN).each(&log);
    let gave_up = how.run(gone).expect_err("nobody is there");
    assert_eq!((gave_up.step.act(), gave_up.step.why()), (Act::FAILED, Why::DEADLINE), "{gave_up}");
    assert!(!gave_up.in_doubt() && gave_up.sends > 2);
    let source = std::error::Error::source(&gave_up).map(ToString::to_string);
    assert_eq!(source, Some(io::Error::from_raw_os_error(111).to_string()));
    let seen = seen.into_inner().expect("nobody panicked");
    assert_eq!(seen.len(), usize::from(gave_up.sends));
    assert!(
        seen.iter().all(|each| each.code.to_string() == "errno:111 ECONNREFUSED" && each.ms <= 800),
        "{seen:?}"
    );
    let gave_up: GaveUp<Code> = retry(Duration::from_secs(30), Situation::PLAIN, || {
        Err::<(), _>(Code::new(zookeeper::DOMAIN, zookeeper::CONNECTIONLOSS))
    })
    .expect_err("it is in doubt");
    assert_eq!(
        gave_up.to_string(),
        "in doubt: it may have been applied; a repeat could do it twice, link lost (tried 1 times): zookeeper:-4 CONNECTIONLOSS"
    );
}

#[test]
fn a_program_that_is_told_to_end_leaves_the_loop() {
    let stop = AtomicBool::new(false);
    let lost = Code::new(zookeeper::DOMAIN, zookeeper::CONNECTIONLOSS);
    let told = |of: fn(Code) -> Got| {
        stop.store(false, Ordering::Relaxed);
        let how =
            Retry::new(Duration::MAX, Situation::IDEMPOTENT).of(move |code: &Code| of(*code)).stop(&stop);
        let gave_up = how.run(|| {
            stop.store(true, Ordering::Relaxed);
            Err::<(), _>(lost)
        });
        let gave_up = gave_up.expect_err("it stops");
        assert_eq!((gave_up.step.why(), gave_up.sends), (Why::STOPPED, 1));
        gave_up.step.act()
    };
    assert_eq!(told(Got::from), Act::IN_DOUBT);
    assert_eq!(told(|code| Got::from(code).unsent()), Act::FAILED);
}

#[test]
fn a_program_that_knows_better_hands_in_another_verdict() {
    let full = |code: &Code| Got { verdict: derrno::Verdict::of(derrno::Kind::BUSY), ..Got::from(*code) };
    let mut sends = 0;
    let done = Retry::new(Duration::from_secs(30), Situation::PLAIN).of(full).run(|| {
        sends += 1;
        if sends < 3 { Err(Code::new(zookeeper::DOMAIN, zookeeper::NONODE)) } else { Ok(()) }
    });
    assert_eq!((done, sends), (Ok(()), 3));
}
