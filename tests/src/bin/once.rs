//! Performs one write for each line of standard input, using the retry engine and plain sockets.
//! Usage: `once SYSTEM PORT...`
//!
//! The live tests run this program while they inject faults into the servers. For each failed
//! attempt, the program prints the verdict and the engine's next step. After each write it prints
//! `NAME: done`, `NAME: failed` or `NAME: in doubt`.

use std::hash::{BuildHasher, RandomState};
use std::io::{ErrorKind, Read, Write};
use std::net::TcpStream;
use std::sync::OnceLock;
use std::time::{Duration, Instant};

use derrno::retry::{Outcome, Request, Step, ThrottleState, Verification};
use derrno::wire::{self, Decoded};
use derrno::{Effect, Kind, Lost, Situation, Verdict};

const DEADLINE: u32 = 30_000;
/// The timeout for connecting and for each read.
const TIMEOUT: Duration = Duration::from_secs(1);

/// A client for one system. `line` contains the fields of an input line, the first of which is the
/// name of the write.
trait Client {
    /// Returns the situation flags of the request.
    fn situation(&self, line: &[&str]) -> Situation;
    /// Sends the request and waits for the response.
    fn write(&mut self, line: &[&str]) -> Result<(), Verdict>;
    /// Returns whether this write has been applied.
    fn verify(&mut self, line: &[&str]) -> Result<bool, Verdict>;
    /// Discards the lost connection, if any, so that the next request reconnects.
    fn replace(&mut self, lost: Lost);
}

/// Runs the retry loop for one write and returns the outcome.
fn once(client: &mut dyn Client, throttle: &mut ThrottleState, line: &[&str]) -> Outcome {
    let mut request = Request::new(
        now(),
        DEADLINE,
        client.situation(line) | Situation::CAN_RENEW,
    )
    .with_verify();
    loop {
        match request.poll(throttle, now()) {
            Step::Send | Step::Redo => {
                client.replace(request.lost());
                let verdict = client.write(line).err().unwrap_or(Verdict::OK);
                request.report(throttle, verdict, 0, now(), random());
                if !verdict.is_ok() {
                    println!(
                        "{}, {}: {:?}",
                        verdict.kind(),
                        verdict.effect(),
                        request.planned_step()
                    );
                }
            }
            Step::Verify => {
                client.replace(request.lost());
                let applied = client.verify(line);
                println!("verify: {applied:?}");
                let verification = match applied {
                    Ok(true) => Verification::Applied(()),
                    Ok(false) => Verification::NotApplied,
                    Err(_) => Verification::Unknown,
                };
                request.report_verification(verification, now(), random());
            }
            Step::Wait(ms) => std::thread::sleep(Duration::from_millis(ms.into())),
            Step::Finished(outcome) => return outcome,
        }
    }
}

fn now() -> u32 {
    static START: OnceLock<Instant> = OnceLock::new();
    START.get_or_init(Instant::now).elapsed().as_millis() as u32
}

fn random() -> u32 {
    RandomState::new().hash_one(0) as u32
}

/// A connection to one of the servers. The connection is opened on demand, and each reconnect uses
/// the next server.
struct Link {
    ports: Vec<u16>,
    next: usize,
    socket: Option<TcpStream>,
    /// Bytes that have been received but not consumed.
    bytes: Vec<u8>,
}

impl Link {
    fn new(ports: &[u16]) -> Link {
        Link {
            ports: ports.to_vec(),
            next: 0,
            socket: None,
            bytes: Vec::new(),
        }
    }

    fn is_open(&self) -> bool {
        self.socket.is_some()
    }

    fn close(&mut self) {
        self.socket = None;
        self.bytes.clear();
    }

    /// Connects to the next server.
    fn open(&mut self) -> Result<(), Verdict> {
        let port = self.ports[self.next % self.ports.len()];
        self.next += 1;
        self.open_to(port)
    }

    fn open_to(&mut self, port: u16) -> Result<(), Verdict> {
        self.close();
        let socket = TcpStream::connect_timeout(&([127, 0, 0, 1], port).into(), TIMEOUT);
        let socket = socket.map_err(|_| Verdict::from_kind(Kind::UNAVAILABLE))?;
        socket
            .set_read_timeout(Some(TIMEOUT))
            .expect("the timeout can be set");
        self.socket = Some(socket);
        Ok(())
    }

    fn send(&mut self, bytes: &[u8]) -> Result<(), Verdict> {
        let sent = self.socket.as_mut().map(|socket| socket.write_all(bytes));
        if matches!(sent, Some(Ok(()))) {
            Ok(())
        } else {
            self.lost(Kind::CONNECTION_LOST)
        }
    }

    /// Reads more bytes. A timeout closes the connection, because a late response would be mistaken
    /// for the response to the next request.
    fn fill(&mut self) -> Result<(), Verdict> {
        let mut part = [0; 65536];
        match self.socket.as_mut().map(|socket| socket.read(&mut part)) {
            Some(Ok(len)) if len > 0 => {
                self.bytes.extend(&part[..len]);
                Ok(())
            }
            Some(Err(error))
                if matches!(error.kind(), ErrorKind::WouldBlock | ErrorKind::TimedOut) =>
            {
                self.lost(Kind::TIMEOUT)
            }
            _ => self.lost(Kind::CONNECTION_LOST),
        }
    }

    fn lost(&mut self, kind: Kind) -> Result<(), Verdict> {
        self.close();
        Err(Verdict::from_kind(kind))
    }

    fn take(&mut self, length: usize) -> Result<Vec<u8>, Verdict> {
        while self.bytes.len() < length {
            self.fill()?;
        }
        Ok(self.bytes.drain(..length).collect())
    }

    /// Returns the next complete message, or, if the message is an error, the verdict for that
    /// error.
    fn read(&mut self, decode: impl Fn(&[u8]) -> Decoded<'_>) -> Result<Vec<u8>, Verdict> {
        loop {
            match decode(&self.bytes) {
                Decoded::NotAnError(length) => return self.take(length),
                Decoded::Failed(failure) => {
                    let (verdict, length) = (failure.status.verdict(), failure.length);
                    self.take(length)?;
                    return Err(verdict);
                }
                Decoded::Incomplete(_) => self.fill()?,
                Decoded::Malformed(_) => return Err(Verdict::from_kind(Kind::PROTOCOL)),
            }
        }
    }
}

/// Marks a failure as not applied, because it occurred before the request was sent.
fn unsent(verdict: Verdict) -> Verdict {
    verdict.with_effect(Effect::NotApplied)
}

/// A client for the JetStream stream "once". An input line consists of a subject, a payload and an
/// optional message ID. Without an ID, the message must be the first on its subject.
struct Nats {
    link: Link,
    request_id: u32,
}

impl Nats {
    fn handshake(&mut self) -> Result<(), Verdict> {
        self.link.open()?;
        self.link.read(wire::nats::line)?; // INFO
        self.link
            .send(b"CONNECT {\"verbose\":false,\"headers\":true,\"no_responders\":true}\r\n")
    }

    /// Sends a request and waits for the response.
    fn call(&mut self, subject: &str, header: &str, body: &str) -> Result<(), Verdict> {
        if !self.link.is_open()
            && let Err(verdict) = self.handshake()
        {
            self.link.close();
            return Err(unsent(verdict));
        }
        self.request_id += 1;
        let (id, inbox) = (
            self.request_id,
            format!("_INBOX.{}.{}", std::process::id(), self.request_id),
        );
        let head = format!("NATS/1.0\r\n{header}\r\n");
        let (header_len, total_len) = (head.len(), head.len() + body.len());
        self.link.send(
            format!(
                "SUB {inbox} {id}\r\nUNSUB {id} 1\r\nHPUB {subject} {inbox} {header_len} {total_len}\r\n{head}{body}\r\n"
            )
            .as_bytes(),
        )?;
        loop {
            let line = self.link.read(wire::nats::line)?;
            let line = String::from_utf8(line).map_err(|_| Verdict::from_kind(Kind::PROTOCOL))?;
            let words: Vec<&str> = line.split_whitespace().collect();
            let number = |word: Option<&&str>| word.and_then(|word| word.parse().ok()).unwrap_or(0);
            match words.first().copied() {
                Some("PING") => self.link.send(b"PONG\r\n")?,
                Some(what @ ("MSG" | "HMSG")) => {
                    let mut message = self.link.take(number(words.last()) + 2)?;
                    message.truncate(message.len() - 2);
                    if number(words.get(2)) != id as usize {
                        continue;
                    }
                    let decode = if what == "MSG" {
                        wire::nats::jetstream
                    } else {
                        wire::nats::headers
                    };
                    return match decode(&message) {
                        Decoded::NotAnError(_) => Ok(()),
                        Decoded::Failed(failure) => Err(failure.status.verdict()),
                        _ => Err(Verdict::from_kind(Kind::PROTOCOL)),
                    };
                }
                _ => {}
            }
        }
    }
}

impl Client for Nats {
    fn situation(&self, line: &[&str]) -> Situation {
        if line.len() > 2 {
            Situation::DEDUP
        } else {
            Situation::GUARDED
        }
    }

    fn write(&mut self, line: &[&str]) -> Result<(), Verdict> {
        let header = match line.get(2) {
            Some(id) => format!("Nats-Msg-Id: {id}\r\n"),
            None => "Nats-Expected-Last-Subject-Sequence: 0\r\n".to_owned(),
        };
        self.call(line[0], &header, line[1])
    }

    fn verify(&mut self, line: &[&str]) -> Result<bool, Verdict> {
        let last = format!("{{\"last_by_subj\":\"{}\"}}", line[0]);
        found(self.call("$JS.API.STREAM.MSG.GET.once", "", &last))
    }

    fn replace(&mut self, lost: Lost) {
        if lost >= Lost::LINK {
            self.link.close();
        }
    }
}

/// Returns whether the item exists, given the result of reading it.
fn found<T>(read: Result<T, Verdict>) -> Result<bool, Verdict> {
    match read {
        Ok(_) => Ok(true),
        Err(verdict) if verdict.kind() == Kind::NOT_FOUND => Ok(false),
        Err(verdict) => Err(verdict),
    }
}

/// A ZooKeeper client. An input line consists of a path and a value. A path that ends with "-"
/// creates a sequential node.
struct ZooKeeper {
    link: Link,
    session: i64,
    password: Vec<u8>,
    request_id: i32,
}

impl ZooKeeper {
    const CREATE: i32 = 1;
    const GET: i32 = 4;
    const CHILDREN: i32 = 8;
    const SYNC: i32 = 9;

    /// Resumes the session, or starts a new one.
    fn handshake(&mut self) -> Result<(), Verdict> {
        self.link.open()?;
        let [version, zxid, timeout] = [&[0; 4][..], &[0; 8], &6000_i32.to_be_bytes()];
        let session = self.session.to_be_bytes();
        let body = [
            version,
            zxid,
            timeout,
            &session,
            &text(&self.password),
            &[0],
        ]
        .concat();
        self.link.send(&text(&body))?;
        let response = self
            .link
            .read(wire::zookeeper::connect)
            .inspect_err(|verdict| {
                if verdict.kind() == Kind::SESSION_EXPIRED {
                    self.session = 0;
                    self.password = vec![0; 16];
                }
            })?;
        self.session = i64::from_be_bytes(response[12..20].try_into().expect("eight bytes"));
        self.password = response[24..40].to_vec();
        Ok(())
    }

    /// Sends a request and returns the body of the response.
    fn call(&mut self, number: i32, body: &[u8]) -> Result<Vec<u8>, Verdict> {
        if !self.link.is_open()
            && let Err(verdict) = self.handshake()
        {
            self.link.close();
            return Err(unsent(verdict));
        }
        self.request_id += 1;
        let head = [self.request_id.to_be_bytes(), number.to_be_bytes()].concat();
        self.link.send(&text(&[&head, body].concat()))?;
        Ok(self.link.read(wire::zookeeper::reply)?.split_off(20))
    }
}

/// Encodes bytes with a length prefix.
fn text(bytes: &[u8]) -> Vec<u8> {
    [&(bytes.len() as i32).to_be_bytes(), bytes].concat()
}

impl Client for ZooKeeper {
    fn situation(&self, line: &[&str]) -> Situation {
        if line[0].ends_with('-') {
            Situation::PLAIN
        } else {
            Situation::GUARDED
        }
    }

    fn write(&mut self, line: &[&str]) -> Result<(), Verdict> {
        let acl = [
            &1_i32.to_be_bytes()[..],
            &31_i32.to_be_bytes(),
            &text(b"world"),
            &text(b"anyone"),
        ]
        .concat();
        let flags = if line[0].ends_with('-') { 2_i32 } else { 0 };
        let node = [
            &text(line[0].as_bytes())[..],
            &text(line[1].as_bytes()),
            &acl,
            &flags.to_be_bytes(),
        ]
        .concat();
        self.call(ZooKeeper::CREATE, &node).map(|_| ())
    }

    /// This connection was opened after the in-doubt attempt, and a session can write through only
    /// one connection. Therefore, no delayed write can arrive after the sync.
    fn verify(&mut self, line: &[&str]) -> Result<bool, Verdict> {
        let (path, value) = (line[0].as_bytes(), line[1].as_bytes());
        let (parent, name) = line[0].rsplit_once('/').expect("a path");
        self.call(ZooKeeper::SYNC, &text(path))?;
        let contains =
            |bytes: &[u8], part: &[u8]| bytes.windows(part.len()).any(|window| window == part);
        if line[0].ends_with('-') {
            let children = self.call(
                ZooKeeper::CHILDREN,
                &[text(parent.as_bytes()), vec![0]].concat(),
            )?;
            return Ok(contains(&children, name.as_bytes()));
        }
        match self.call(ZooKeeper::GET, &[text(path), vec![0]].concat()) {
            Ok(data) => Ok(data.starts_with(&text(value))),
            absent => found(absent),
        }
    }

    fn replace(&mut self, lost: Lost) {
        if lost >= Lost::LINK {
            self.link.close();
        }
    }
}

/// A dqlite client for the table `once (name TEXT PRIMARY KEY)`. An input line is the name to
/// insert.
struct Dqlite {
    link: Link,
}

impl Dqlite {
    const LEADER: u8 = 0;
    const OPEN: u8 = 3;
    const EXEC_SQL: u8 = 8;
    const QUERY_SQL: u8 = 9;

    /// Asks the next server which node is the leader, and connects to that node.
    fn handshake(&mut self) -> Result<(), Verdict> {
        self.link.open()?;
        self.link.send(&word(1))?;
        let response = self.request(Dqlite::LEADER, &word(0))?;
        let address = response[8..]
            .split(|byte| *byte == 0)
            .next()
            .and_then(|text| str::from_utf8(text).ok());
        let port = address.and_then(|address| address.rsplit_once(':')?.1.parse().ok());
        self.link.close();
        self.link
            .open_to(port.ok_or(Verdict::from_kind(Kind::NO_LEADER))?)?;
        self.link.send(&word(1))?;
        let database = [&padded("db")[..], &word(0), &padded("")].concat();
        self.request(Dqlite::OPEN, &database).map(|_| ())
    }

    fn request(&mut self, kind: u8, body: &[u8]) -> Result<Vec<u8>, Verdict> {
        let head = [(body.len() as u32 / 8).to_le_bytes(), [kind, 0, 0, 0]].concat();
        self.link.send(&[&head, body].concat())?;
        Ok(self.link.read(wire::dqlite::message)?.split_off(8))
    }

    fn sql(&mut self, kind: u8, statement: &str) -> Result<Vec<u8>, Verdict> {
        if !self.link.is_open()
            && let Err(verdict) = self.handshake()
        {
            self.link.close();
            return Err(unsent(verdict));
        }
        self.request(kind, &[&word(0)[..], &padded(statement)].concat())
    }
}

fn word(value: u64) -> [u8; 8] {
    value.to_le_bytes()
}

/// Encodes a NUL-terminated string, padded to a multiple of eight bytes.
fn padded(text: &str) -> Vec<u8> {
    let mut bytes = text.as_bytes().to_vec();
    bytes.resize((text.len() / 8 + 1) * 8, 0);
    bytes
}

impl Client for Dqlite {
    fn situation(&self, _: &[&str]) -> Situation {
        Situation::GUARDED
    }

    fn write(&mut self, line: &[&str]) -> Result<(), Verdict> {
        self.sql(
            Dqlite::EXEC_SQL,
            &format!("INSERT INTO once VALUES ('{}')", line[0]),
        )
        .map(|_| ())
    }

    fn verify(&mut self, line: &[&str]) -> Result<bool, Verdict> {
        let query = format!("SELECT count(*) FROM once WHERE name = '{}'", line[0]);
        let rows = self
            .sql(Dqlite::QUERY_SQL, &query)
            .inspect_err(|_| self.link.close())?;
        // The value follows the column count, the column name (two words) and the type.
        Ok(rows[32..40] == word(1))
    }

    fn replace(&mut self, lost: Lost) {
        if lost >= Lost::LINK {
            self.link.close();
        }
    }
}

fn main() {
    let mut words = std::env::args().skip(1);
    let system = words.next().expect("a system");
    let ports: Vec<u16> = words.map(|port| port.parse().expect("a port")).collect();
    let link = Link::new(&ports);
    let mut client: Box<dyn Client> = match system.as_str() {
        "nats" => Box::new(Nats {
            link,
            request_id: 0,
        }),
        "zookeeper" => Box::new(ZooKeeper {
            link,
            session: 0,
            password: vec![0; 16],
            request_id: 0,
        }),
        "dqlite" => Box::new(Dqlite { link }),
        other => panic!("unknown system: {other}"),
    };
    let mut throttle = ThrottleState::new();
    for line in std::io::stdin().lines().map_while(Result::ok) {
        let line: Vec<&str> = line.split_whitespace().collect();
        let end = once(client.as_mut(), &mut throttle, &line);
        println!("{}: {end}", line[0]);
    }
}
