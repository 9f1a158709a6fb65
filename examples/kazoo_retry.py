"""Import this module to make kazoo use derrno's retries for `client.retry`, the recipes, and the
connection itself.
"""

import derrno
from kazoo.retry import InterruptedError, KazooRetry, RetryFailedError

# Reads are idempotent, as are recipes that check for their own earlier writes.
IDEMPOTENT = """get get_children exists sync ensure_path _connect_loop
    _inner_acquire _inner_release _inner_join _inner_leave _inner_enter""".split()


def call(self, function, *args, **kwargs):
    def retry_after(error):  # uses the delay and backoff configured in KazooRetry
        self._attempts += 1
        if derrno.from_error(error).kind == "closed":  # the application has stopped the client
            raise error
        delay = self._cur_delay
        self._cur_delay = min(delay * self.backoff, self.max_delay)
        return delay

    def check_attempts(attempt=None):
        if self._attempts == self.max_tries:
            raise RetryFailedError("Too many retry attempts")

    def sleep(seconds):
        while seconds > 0:
            self.sleep_func(min(0.1, seconds))
            seconds -= 0.1
            if self.interrupt and self.interrupt():
                raise InterruptedError

    self.reset()
    idempotent = getattr(function, "__name__", "") in IDEMPOTENT
    # kazoo opens a new session by itself, so the callback only has to permit it.
    may_renew = self.EXPIRED_EXCEPTIONS[0] in self.retry_exceptions
    retry = derrno.retry(
        self.deadline,
        idempotent=idempotent,
        reconnect=(lambda lost: None) if may_renew else None,
        retry_after=retry_after,
        on_retry=check_attempts,
        sleep=sleep,
    )
    try:
        return retry(function)(*args, **kwargs)
    except derrno.RetryError as error:
        if error.reason == "not_idempotent":
            check_attempts()
        late = error.reason == "deadline" and isinstance(error.__cause__, self.retry_exceptions)
        raise (RetryFailedError("Exceeded retry deadline") if late else error.__cause__) from None


KazooRetry.__call__ = call
