//! The ready-made calls, and the settings that they share.

use std::fmt;
use std::sync::Arc;
use std::time::Duration;

use derrno::retry::{Retry, RetryError};
use derrno::{Facts, Operation, Status};

use crate::Error;

const DEFAULT_TIMEOUT: Duration = Duration::from_secs(30);

/// What holds for every call of one client.
#[derive(Clone)]
struct Settings {
    timeout: Duration,
    facts: Facts,
    on_retry: Arc<dyn Fn(u32, Status) + Send + Sync>,
}

impl Default for Settings {
    fn default() -> Settings {
        Settings {
            timeout: DEFAULT_TIMEOUT,
            facts: Facts::NONE,
            on_retry: Arc::new(|_, _| {}),
        }
    }
}

impl fmt::Debug for Settings {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Settings")
            .field("timeout", &self.timeout)
            .field("facts", &self.facts)
            .finish_non_exhaustive()
    }
}

/// Defines the methods that change `self.settings`.
macro_rules! setters {
    () => {
        /// Sets how long a call keeps retrying. The default is 30 s, and zero allows one attempt.
        /// The timeout never interrupts an attempt, which the client's own timeout limits.
        #[must_use]
        pub fn timeout(mut self, timeout: Duration) -> Self {
            self.settings.timeout = timeout;
            self
        }

        /// States facts that hold for this deployment, such as
        /// [`Facts::UNREPLICATED`](derrno::Facts::UNREPLICATED). A false one can duplicate a write.
        #[must_use]
        pub fn facts(mut self, facts: derrno::Facts) -> Self {
            self.settings.facts |= facts;
            self
        }

        /// Sets a function to call before each resend, with the number of attempts so far and the
        /// status of the last one.
        #[must_use]
        pub fn on_retry(
            mut self,
            hook: impl Fn(u32, derrno::Status) + Send + Sync + 'static,
        ) -> Self {
            self.settings.on_retry = std::sync::Arc::new(hook);
            self
        }
    };
}

#[cfg(feature = "async-nats")]
pub(crate) mod jetstream;
#[cfg(feature = "zookeeper-client")]
pub(crate) mod zookeeper;

/// Ends a call that cannot be sent. It has failed, unless it resumes one that is in doubt.
fn refuse(error: Error, is_resumed: bool) -> RetryError<Error> {
    let retry = Retry::new(Duration::ZERO, Operation::IDEMPOTENT);
    let retry = if is_resumed { retry.resumed() } else { retry };
    let mut error = Some(error.with_facts(Facts::NOT_SENT));
    let result = retry.run(|_| Err::<(), _>(error.take().expect("there is one attempt")));
    let mut refusal = result.expect_err("the attempt fails");
    refusal.attempts = 0;
    refusal
}
