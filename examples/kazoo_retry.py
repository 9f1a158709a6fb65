"""Import this module to make kazoo use derrno's retries for `client.retry`, the recipes, and the
connection itself.
"""

import math

import derrno
from kazoo.exceptions import ConnectionClosedError
from kazoo.retry import InterruptedError, KazooRetry, RetryFailedError

# Reads are idempotent, as are recipes that check for their own earlier writes.
IDEMPOTENT = """get get_children exists sync ensure_path _connect_loop
    _inner_acquire _inner_release _inner_join _inner_leave _inner_enter""".split()


def call(self, function, *args, **kwargs):
    def retry_after(error):  # uses the delay and backoff configured in KazooRetry
        if isinstance(error, ConnectionClosedError):  # the application has stopped the client
            return math.inf
        delay = self._cur_delay
        self._cur_delay = min(delay * self.backoff, self.max_delay)
        return delay

    def count(attempt):
        self._attempts = attempt.number
        if self._attempts == self.max_tries:
            raise RetryFailedError("Too many retry attempts")

    def sleep(seconds):
        while seconds > 0:
            self.sleep_func(min(0.1, seconds))
            seconds -= 0.1
            if self.interrupt and self.interrupt():
                raise InterruptedError

    self.reset()
    operation = "idempotent" if getattr(function, "__name__", "") in IDEMPOTENT else "write"
    new_session = self.EXPIRED_EXCEPTIONS[0] in self.retry_exceptions  # kazoo opens it by itself
    retry = derrno.retry(
        self.deadline,
        operation,
        new_session=new_session,
        retry_after=retry_after,
        on_retry=count,
        sleep=sleep,
    )
    try:
        return retry(function)(*args, **kwargs)
    except derrno.InDoubt as doubt:
        error = doubt.__cause__  # kazoo's recipes catch only kazoo's exceptions
    except Exception as failure:
        error = failure
    if isinstance(error, self.retry_exceptions) and not isinstance(error, ConnectionClosedError):
        if self._attempts + 1 == self.max_tries:
            raise RetryFailedError("Too many retry attempts") from error
        if derrno.from_error(error).may_retry(operation, new_session=new_session):
            raise RetryFailedError("Exceeded retry deadline") from error
    raise error


KazooRetry.__call__ = call
