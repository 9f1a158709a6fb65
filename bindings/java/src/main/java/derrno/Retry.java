package derrno;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import derrno.Safety.Step;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.function.Function;

/**
 * A blocking loop that sends a request until it succeeds, or until another attempt would be
 * pointless, unsafe or too late. A {@code Retry} is immutable, and can run many requests.
 *
 * <p>A request that is <em>done</em> returns. One that <em>failed</em> was not applied and never
 * will be, and throws the exception of its last attempt. Any other throws {@link InDoubtException}.
 *
 * <p>An interrupt stops the loop at once. It throws {@link InterruptedException} if nothing was
 * applied, and otherwise {@link InDoubtException} with the thread's interrupt status set. Settings
 * that contradict each other throw {@link IllegalArgumentException} before the first attempt.
 */
public final class Retry {
    /** The shortest default deduplication window, JetStream's. */
    private static final long DEFAULT_WINDOW_MS = 120_000;
    /** How often a verification may find nothing. With the backoff, this is about two seconds. */
    private static final int MAX_NOT_FOUND = 10;

    /** One attempt that returns a value. */
    @FunctionalInterface
    public interface Attempt<T, E extends Exception> {
        /** Sends the request and waits. Returning a {@link Future} leaves a write in doubt. */
        T call() throws E, InterruptedException;
    }

    /** One attempt that returns nothing. */
    @FunctionalInterface
    public interface Action<E extends Exception> {
        /** Sends the request and waits for its response. */
        void run() throws E, InterruptedException;
    }

    private final long timeoutMs;
    private final Operation operation;
    private final int facts;
    private final long windowMs;
    private final Function<Exception, Status> classifier;

    private Retry(long timeoutMs, Operation operation, int facts, long windowMs,
            Function<Exception, Status> classifier) {
        this.timeoutMs = timeoutMs;
        this.operation = requireNonNull(operation, "operation");
        this.facts = facts;
        this.windowMs = windowMs;
        this.classifier = requireNonNull(classifier, "classifier");
    }

    /**
     * Creates a loop. No retry starts after the timeout, but one verification can. A timeout of
     * zero or less allows one attempt. Attempts are not interrupted, so give them a timeout too.
     */
    public static Retry of(Duration timeout, Operation operation) {
        long timeoutMs = Math.max(0, MILLISECONDS.convert(timeout));
        return new Retry(timeoutMs, operation, 0, DEFAULT_WINDOW_MS, Derrno::classify);
    }

    /** Returns a copy with more facts, which must hold for every attempt. */
    public Retry withFacts(Fact... more) {
        return new Retry(timeoutMs, operation, facts | Status.bits(more), windowMs, classifier);
    }

    /**
     * Returns a copy for a server that remembers the key of a unique request this long. The timeout
     * must be at most half of it. The default is two minutes; for a path or a primary key, pass
     * {@code ChronoUnit.FOREVER.getDuration()}.
     */
    public Retry withDedupWindow(Duration window) {
        refuse(!operation.is(Operation.UNIQUE), "only UNIQUE has a deduplication window");
        return new Retry(timeoutMs, operation, facts, MILLISECONDS.convert(window), classifier);
    }

    /**
     * Returns a copy that classifies exceptions with this function. If it throws, or returns null
     * or a success, the error is unlisted and in doubt.
     */
    public Retry withClassifier(Function<Exception, Status> function) {
        return new Retry(timeoutMs, operation, facts, windowMs, function);
    }

    /** Returns the attempt's value, or null if its error says that the write is a duplicate. */
    public <T, E extends Exception> T call(Attempt<T, E> attempt)
            throws E, InDoubtException, InterruptedException {
        return loop(attempt, null, new Backoff(timeoutMs));
    }

    /** Runs a request and discards its value. */
    public <E extends Exception> void run(Attempt<?, E> attempt)
            throws E, InDoubtException, InterruptedException {
        call(attempt);
    }

    /** Runs a request that returns nothing. */
    public <E extends Exception> void run(Action<E> attempt)
            throws E, InDoubtException, InterruptedException {
        call(withoutValue(attempt));
    }

    /**
     * Runs a write, and calls {@code verify} to read it back if it is in doubt or its key is
     * rejected. A read that throws a retryable error is repeated until the timeout. A "not found"
     * error counts as that answer. Any other error, or null, leaves the request in doubt.
     */
    public <E extends Exception> void run(Attempt<?, E> attempt, Callable<Verification> verify)
            throws E, InDoubtException, InterruptedException {
        loop(attempt, requireNonNull(verify, "verify"), new Backoff(timeoutMs));
    }

    /** Like {@link #run(Attempt, Callable)}, for a write that returns nothing. */
    public <E extends Exception> void run(Action<E> attempt, Callable<Verification> verify)
            throws E, InDoubtException, InterruptedException {
        run(withoutValue(attempt), verify);
    }

    @SuppressWarnings("unchecked") // an attempt throws only E and what the caller handles anyway
    <T, E extends Exception> T loop(Attempt<T, E> attempt, Callable<Verification> verify,
            Backoff backoff) throws E, InDoubtException, InterruptedException {
        requireNonNull(attempt, "attempt");
        refuse(operation.is(Operation.UNIQUE) && windowMs != Long.MAX_VALUE
                && timeoutMs > windowMs / 2, StopReason.DEDUP_WINDOW.message);
        Safety request = new Safety(operation, facts, verify != null);
        Status status = Status.of(Kind.CANCELLED);
        Exception error = null;
        Exception readError = null;
        try {
            checkInterrupt(null);
            for (long attempts = 1; sends(request); attempts++) {
                try {
                    T value = attempt.call();
                    refuse(value instanceof Future, "the attempt must wait for its Future");
                    return value;
                } catch (Exception thrown) {
                    error = thrown;
                }
                if (operation.is(Operation.READ) && Exceptions.innerDoubt(error) != null) {
                    throw Exceptions.innerDoubt(error); // it was not a read after all
                }
                status = classify(error);
                request.failed(status);
                if (request.step == Step.DONE) {
                    break;
                }
                checkInterrupt(error);
                readError = settle(request, verify, backoff);
                long failures = attempts == 1 && status.advice() == Advice.RETRY_NOW ? 0 : attempts;
                if (sends(request) && !backoff.pause(failures, backoff.cap(status))) {
                    request.deadline();
                    readError = settle(request, verify, backoff);
                }
            }
        } catch (InterruptedException interrupt) {
            if (request.doubt() == 0) {
                throw interrupt;
            }
            Thread.currentThread().interrupt();
            request.obstacle = StopReason.CANCELLED;
            error = error == null ? interrupt : error;
        }
        if (request.step == Step.DONE) {
            return null;
        } else if (request.doubt() == 0) {
            throw (E) error;
        }
        Status outcome = status.asOutcome(request.doubt());
        var doubt = new InDoubtException(outcome, request.obstacle, error);
        if (readError != null) {
            doubt.addSuppressed(readError);
        }
        throw doubt;
    }

    /** Verifies for as long as the request asks for it. Returns the last read error, or null. */
    private Exception settle(Safety request, Callable<Verification> verify, Backoff backoff)
            throws InterruptedException {
        Exception error = null;
        for (long reads = 1, notFound = 0; request.step == Step.VERIFY; reads++) {
            Status outage = null;
            try {
                request.verified(requireNonNull(verify.call(), "verify returned null"));
            } catch (Exception thrown) {
                checkInterrupt(thrown);
                error = thrown;
                Status status = classify(thrown);
                request.readFailed(status);
                outage = Safety.obstacle(operation.transaction(), status) == null ? status : null;
            }
            long cap = outage == null ? Backoff.OUTAGE_CAP : backoff.cap(outage);
            if (request.step != Step.VERIFY) {
                break;
            } else if (outage == null && ++notFound == MAX_NOT_FOUND) {
                request.stop();
            } else if (!backoff.pause(reads, cap)) {
                request.deadline();
            }
        }
        return error;
    }

    private Status classify(Exception error) {
        try {
            boolean isOurs = Exceptions.innerDoubt(error) != null;
            return isOurs ? Derrno.classify(error) : Status.asError(classifier.apply(error));
        } catch (RuntimeException bug) { // letting it escape would report the request as failed
            if (bug != error) {
                error.addSuppressed(bug);
            }
            return Status.UNRECOGNIZED;
        }
    }

    private static boolean sends(Safety request) {
        return request.step == Step.SEND || request.step == Step.CONTINUE;
    }

    private static void checkInterrupt(Exception error) throws InterruptedException {
        if (error instanceof InterruptedException) {
            throw (InterruptedException) error;
        } else if (Thread.interrupted()) {
            throw (InterruptedException) new InterruptedException().initCause(error);
        }
    }

    private static <E extends Exception> Attempt<Void, E> withoutValue(Action<E> attempt) {
        requireNonNull(attempt, "attempt");
        return () -> {
            attempt.run();
            return null;
        };
    }

    static void refuse(boolean isInvalid, String message) {
        if (isInvalid) {
            throw new IllegalArgumentException(message);
        }
    }
}
