"""Import this module to make kazoo use derrno's retries for `client.retry` and the recipes."""

import math

import derrno
from kazoo.exceptions import ConnectionClosedError
from kazoo.retry import InterruptedError, KazooRetry, RetryFailedError

# Reads are idempotent, as are recipes that check for their own earlier writes.
IDEMPOTENT = """KazooClient.get KazooClient.get_children KazooClient.exists KazooClient.sync
    KazooClient.ensure_path Lock._inner_acquire Lock._inner_release Semaphore._inner_acquire
    Semaphore._inner_release BaseParty._inner_join BaseParty._inner_leave
    DoubleBarrier._inner_enter DoubleBarrier._inner_leave""".split()
kazoo_call = KazooRetry.__call__


def call(self, function, *args, **kwargs):
    name = getattr(function, "__qualname__", "")
    if name == "ConnectionHandler._connect_loop":  # not a request: it lasts as long as the client
        return kazoo_call(self, function, *args, **kwargs)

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
    operation = "idempotent" if name in IDEMPOTENT else "write"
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
