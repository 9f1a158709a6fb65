package derrno;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.Callable;

/** What the ready-made calls share. */
final class Calls {
    /** The settings of a new wrapper. Each call replaces the operation. */
    static final Retry DEFAULTS = Retry.of(Duration.ofSeconds(30), Operation.SINGLE_WRITE)
            .with(options -> options.isReadyMade = true);

    private Calls() {}

    static Retry withTimeout(Retry settings, Duration timeout) {
        return settings.with(options -> options.setTimeout(timeout));
    }

    static Retry as(Retry settings, Operation operation) {
        return settings.with(options -> options.operation = operation);
    }

    /** For a key that is stored with the data, so that the server never forgets it. */
    static Retry withLastingKey(Retry settings, Operation operation) {
        return as(settings, operation).withDedupWindow(ChronoUnit.FOREVER.getDuration());
    }

    /** Runs a loop whose attempts throw only the checked exceptions that the caller declares. */
    static <T> T run(Retry retry, Retry.Attempt<T, Exception> attempt,
            Callable<Verification<T>> verify) throws InDoubtException, InterruptedException {
        return new Request<>(retry.options, attempt, verify, new Backoff()).<RuntimeException>run();
    }

    /** Like {@link #run}, for a read. */
    static <T> T read(Duration timeout, Retry.Attempt<T, Exception> attempt)
            throws InterruptedException {
        try {
            return run(Retry.of(timeout, Operation.READ), attempt, null);
        } catch (InDoubtException impossible) {
            throw new AssertionError(impossible);
        }
    }

    /** Checks the arguments. A resumed call stays in doubt if they are refused. */
    static <T> T prepare(Retry retry, Callable<T> check) throws InDoubtException {
        try {
            require(retry.options.timeout >= 0, "the timeout is negative");
            return check.call();
        } catch (Exception mistake) {
            Request.refuse(retry.options, mistake instanceof RuntimeException
                    ? (RuntimeException) mistake
                    : new IllegalArgumentException(mistake));
            throw new AssertionError("refuse() always throws");
        }
    }

    static void require(boolean isValid, String message) {
        if (!isValid) {
            throw new IllegalArgumentException(message);
        }
    }

    /** A server or client could ignore or change any other ID. */
    static void requireSafeId(String id) {
        boolean isSafe = !requireNonNull(id, "id").isEmpty();
        for (int i = 0; i < id.length(); i++) {
            isSafe &= id.charAt(i) >= '!' && id.charAt(i) <= '~';
        }
        require(isSafe, "the ID must be printable ASCII without spaces, and not be empty");
    }

    static void requireIdentity(byte[] data) {
        require(requireNonNull(data, "data").length > 0, "the data must identify the caller");
    }
}
