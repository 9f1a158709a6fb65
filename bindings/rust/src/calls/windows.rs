//! Reads the deduplication windows of streams.

use std::collections::HashMap;
use std::time::{Duration, Instant};

use async_nats::jetstream::{Context, stream::Config};
use derrno::retry::StopReason;
use derrno::{Kind, Status};
use tokio::sync::Mutex;

use super::Setback;
use super::connection::check_connected;

/// Makes one lookup at a time. When many acknowledgments are lost at once, the server is in
/// trouble, and must not get two more requests for each of them.
#[derive(Debug, Default)]
pub(super) struct Windows(Mutex<Lookups>);

#[derive(Debug, Default)]
struct Lookups {
    by_stream: HashMap<String, Window>,
    last_failure: Option<Failure>,
}

#[derive(Debug)]
struct Window {
    length: Duration,
    subjects: Vec<String>,
    read_at: Instant,
}

#[derive(Debug)]
struct Failure {
    subject: String,
    status: Status,
    text: String,
    ended_at: Instant,
}

impl Windows {
    /// Returns a window that was read after `since`, so that a change is not missed.
    pub(super) async fn find(
        &self,
        context: &Context,
        subject: &str,
        since: Instant,
    ) -> Result<Duration, Setback> {
        let asked_at = Instant::now();
        let mut lookups = self.0.lock().await;
        let covers = |window: &&Window| {
            window.read_at >= since && window.subjects.iter().any(|it| matches(it, subject))
        };
        if let Some(window) = lookups.by_stream.values().find(covers) {
            return Ok(window.length);
        }
        if let Some(failure) = &lookups.last_failure
            && failure.ended_at >= asked_at
            && (failure.subject == subject || failure.status.verdict().kind() != Kind::NOT_FOUND)
        {
            return Err(failure.to_setback());
        }
        match read(context, subject).await {
            Ok(mut config) => {
                config.subjects.push(subject.to_owned());
                let window = Window {
                    length: config.duplicate_window,
                    subjects: config.subjects,
                    read_at: Instant::now(),
                };
                lookups.by_stream.insert(config.name, window);
                Ok(config.duplicate_window)
            }
            Err(setback) => {
                let failure = Failure {
                    subject: subject.to_owned(),
                    status: setback.status,
                    text: setback.source.to_string(),
                    ended_at: Instant::now(),
                };
                Err(lookups.last_failure.insert(failure).to_setback())
            }
        }
    }
}

impl Failure {
    fn to_setback(&self) -> Setback {
        let note = format!(
            "the message was not resent ({}): the stream's window could not be read; the server \
             may be down; if it was up, set `dedup_window`, or, unless the subject is mapped, \
             permit $JS.API.STREAM.NAMES and $JS.API.STREAM.INFO.*",
            self.text
        );
        let setback = Setback::new(self.status, self.text.clone()).unsent();
        setback.noting(note).ending_with(StopReason::DedupWindow)
    }
}

async fn read(context: &Context, subject: &str) -> Result<Config, Setback> {
    check_connected(context)?;
    let name = context.stream_by_subject(subject).await?;
    check_connected(context)?;
    let stream = context.get_stream(name).await?;
    Ok(stream.cached_info().config.clone())
}

fn matches(pattern: &str, subject: &str) -> bool {
    let mut tokens = subject.split('.');
    for expected in pattern.split('.') {
        match tokens.next() {
            Some(_) if expected == ">" => return true,
            Some(token) if expected == "*" || expected == token => {}
            _ => return false,
        }
    }
    tokens.next().is_none()
}

#[cfg(test)]
mod tests {
    use super::matches;

    #[test]
    fn a_wildcard_stands_for_at_least_one_token() {
        for pattern in ["a.b", "a.*", "*.b", "a.>", ">"] {
            assert!(matches(pattern, "a.b"), "{pattern}");
        }
        for pattern in ["a", "*", "a.c", "b.>", "a.b.>", "a.b.*"] {
            assert!(!matches(pattern, "a.b"), "{pattern}");
        }
    }
}
