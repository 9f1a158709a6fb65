//! A TCP proxy that loses chosen messages.

use std::io;
use std::sync::{Arc, Mutex};

use tokio::io::{AsyncBufReadExt, AsyncReadExt, AsyncWriteExt, BufReader};
use tokio::net::tcp::{ReadHalf, WriteHalf};
use tokio::net::{TcpListener, TcpStream};

pub(crate) const NATS: &str = "DERRNO_NATS";
pub(crate) const ZOOKEEPER: &str = "DERRNO_ZOOKEEPER";

/// Text that only the acknowledgment of a JetStream publish contains.
pub(crate) const ACK: &str = r#"{"stream":"#;
pub(crate) const ALWAYS: usize = usize::MAX;
/// The length of the line break that follows a NATS payload.
const CRLF: u64 = 2;

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Fault {
    LoseRequest,
    LoseResponse,
    /// Closes the connection instead of delivering a response.
    Close,
    /// Like `Close`, but with a TCP reset.
    Reset,
}

#[derive(Clone)]
pub(crate) struct Proxy {
    pub(crate) address: String,
    server: &'static str,
    rule: Arc<Mutex<(Fault, &'static str, usize)>>,
}

impl Proxy {
    /// Starts a proxy for [`NATS`] or [`ZOOKEEPER`].
    pub(crate) async fn start(server: &'static str) -> Proxy {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let proxy = Proxy {
            address: listener.local_addr().unwrap().to_string(),
            server,
            rule: Arc::new(Mutex::new((Fault::Close, "", 0))),
        };
        let shared = proxy.clone();
        tokio::spawn(async move {
            while let Ok((client, _)) = listener.accept().await {
                tokio::spawn(shared.clone().serve(client));
            }
        });
        proxy
    }

    /// Applies `fault` to the next `count` messages that contain `marker`.
    pub(crate) fn inject(&self, fault: Fault, marker: &'static str, count: usize) {
        *self.rule.lock().unwrap() = (fault, marker, count);
    }

    pub(crate) fn remaining_faults(&self) -> usize {
        self.rule.lock().unwrap().2
    }

    async fn serve(self, mut client: TcpStream) -> io::Result<()> {
        let mut server = TcpStream::connect(crate::address(self.server)).await?;
        let ((requests, to_client), (responses, to_server)) = (client.split(), server.split());
        tokio::select! {
            end = self.copy(requests, to_server, true) => end,
            end = self.copy(responses, to_client, false) => end,
        }
    }

    async fn copy(
        &self,
        from: ReadHalf<'_>,
        mut to: WriteHalf<'_>,
        is_request: bool,
    ) -> io::Result<()> {
        let mut from = BufReader::new(from);
        loop {
            let message = self.read(&mut from).await?;
            match self.fault(&message, is_request) {
                None => to.write_all(&message).await?,
                Some(Fault::LoseRequest | Fault::LoseResponse) => {}
                Some(Fault::Close) => return Ok(()),
                Some(Fault::Reset) => return to.as_ref().set_zero_linger(),
            }
        }
    }

    fn fault(&self, message: &[u8], is_request: bool) -> Option<Fault> {
        let (fault, marker, count) = &mut *self.rule.lock().unwrap();
        if is_request != (*fault == Fault::LoseRequest)
            || !String::from_utf8_lossy(message).contains(*marker)
        {
            return None;
        }
        *count = count.checked_sub(1)?;
        Some(*fault)
    }

    async fn read(&self, from: &mut BufReader<ReadHalf<'_>>) -> io::Result<Vec<u8>> {
        let (mut message, length) = if self.server == ZOOKEEPER {
            let length = from.read_u32().await?;
            (length.to_be_bytes().to_vec(), u64::from(length))
        } else {
            let mut line = String::new();
            from.read_line(&mut line).await?;
            let length = match line.split_whitespace().collect::<Vec<_>>()[..] {
                [] => return Err(io::ErrorKind::UnexpectedEof.into()),
                ["PUB" | "HPUB" | "MSG" | "HMSG", .., size] => size.parse::<u64>().unwrap() + CRLF,
                _ => 0,
            };
            (line.into_bytes(), length)
        };
        from.take(length).read_to_end(&mut message).await?;
        Ok(message)
    }
}
