package derrno;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A blocking loop that sends a request until it succeeds, or until another attempt would be
 * pointless, unsafe or too late. A {@code Retry} is immutable, and can run many requests.
 *
 * <p>A request that is <em>done</em> returns. One that <em>failed</em> was not applied and never
 * will be, and throws the exception of its last attempt. Any other throws {@link InDoubtException}.
 * For {@link Operation#SINGLE_WRITE}, this holds only if the attempt makes one write, builds it
 * inside the attempt, and waits for its acknowledgment, and that write is the last thing that can
 * fail, including cleanup.
 *
 * <p>An interrupt stops the loop at once. It throws {@link InterruptedException} if nothing was
 * applied, and otherwise {@link InDoubtException} with the thread's interrupt status set. Settings
 * that contradict each other throw {@link IllegalArgumentException} before the first attempt,
 * except that a resumed request stays in doubt.
 */
public final class Retry {
    /**
     * One attempt that returns a value.
     *
     * @param <T> the value
     * @param <E> the checked exception; for several, Java infers their common superclass
     */
    @FunctionalInterface
    public interface Attempt<T, E extends Exception> {
        /**
         * Sends the request and waits for its response.
         *
         * @return the request's value; a {@link Future} leaves a write in doubt
         * @throws E if the attempt failed
         * @throws InterruptedException if the thread was interrupted
         */
        T call() throws E, InterruptedException;
    }

    /**
     * One attempt that returns nothing.
     *
     * @param <E> the checked exception; for several, Java infers their common superclass
     */
    @FunctionalInterface
    public interface Action<E extends Exception> {
        /**
         * Sends the request and waits for its response.
         *
         * @throws E if the attempt failed
         * @throws InterruptedException if the thread was interrupted
         */
        void run() throws E, InterruptedException;
    }

    final Options options;

    private Retry(Options options) {
        this.options = options;
    }

    /**
     * Creates a loop.
     *
     * @param timeout how long to keep retrying; zero allows one attempt, and less is invalid. It
     *     never interrupts an attempt, so give the client a timeout too. One verification can
     *     follow it.
     * @param operation what an attempt does
     * @return the loop
     */
    public static Retry of(Duration timeout, Operation operation) {
        Options options = new Options();
        options.setTimeout(timeout);
        options.operation = requireNonNull(operation, "operation");
        return new Retry(options);
    }

    /**
     * States more facts.
     *
     * @param facts what is true of every attempt
     * @return a copy with these facts and the earlier ones
     */
    public Retry withFacts(Fact... facts) {
        return with(copy -> copy.facts |= Status.bits(facts));
    }

    /**
     * States how long the server remembers the key of a unique request. A write in doubt is resent
     * only during the first half of that time, which leaves the last copy time to arrive.
     *
     * @param window at least 1 ms, or {@code ChronoUnit.FOREVER.getDuration()} for a path or a
     *     primary key. The default is two minutes.
     * @return a copy with this window
     */
    public Retry withDedupWindow(Duration window) {
        return with(copy -> copy.window = millis(window));
    }

    /**
     * Classifies exceptions with a function, such as those of another library. Only a {@link Fact}
     * removes doubt, so its status keeps the doubt of every exception that {@link Derrno#fromError}
     * recognizes, including the causes.
     *
     * @param classifier if it throws, or returns null or a success, the error is unlisted and in
     *     doubt
     * @return a copy with this classifier
     */
    public Retry withClassifier(Function<Exception, Status> classifier) {
        return with(copy -> copy.classifier = requireNonNull(classifier, "classifier"));
    }

    /**
     * Reports each retry just before it is sent, for logging or counting.
     *
     * @param listener receives the number of attempts so far, and the last one's exception. If it
     *     throws, the request stops with that exception, or in doubt.
     * @return a copy with this listener instead of any earlier one
     */
    public Retry onRetry(BiConsumer<Integer, Exception> listener) {
        return with(copy -> copy.onRetry = requireNonNull(listener, "listener"));
    }

    /**
     * Continues an idempotent request that ended in doubt, or a unique one whose window is forever.
     *
     * @return a copy whose requests start in doubt
     */
    public Retry resumed() {
        return with(copy -> copy.isResumed = true);
    }

    /**
     * Continues a unique request that ended in doubt. Nothing is sent once its key has used up half
     * of the {@linkplain #withDedupWindow window}.
     *
     * @param keyAge the time since the key was first sent; a negative age counts as too old
     * @return a copy whose requests start in doubt
     */
    public Retry resumed(Duration keyAge) {
        boolean hasFraction = !keyAge.minusMillis(millis(keyAge)).isZero();
        long age = Math.min(millis(keyAge), Options.FOREVER - 1) + (hasFraction ? 1 : 0);
        return resumed().with(copy -> copy.keyAge = keyAge.isNegative() ? Options.FOREVER : age);
    }

    /**
     * Runs a request.
     *
     * @param <T> the request's value
     * @param <E> the attempt's checked exception
     * @param attempt sends the request once
     * @return the attempt's value, or null if its error says that the write is a duplicate
     * @throws E if the request failed
     * @throws InDoubtException if it may have been applied
     * @throws InterruptedException if the thread was interrupted, and nothing was applied
     */
    public <T, E extends Exception> T call(Attempt<T, E> attempt)
            throws E, InDoubtException, InterruptedException {
        return new Request<T>(options, attempt, null, new Backoff()).<E>run();
    }

    /**
     * Runs a write, and reads it back if it is in doubt or its key is rejected.
     *
     * @param <T> the request's value
     * @param <E> the attempt's checked exception
     * @param attempt sends the request once
     * @param verify looks for the write. After a retryable error, it is repeated until the timeout.
     *     A "not found" error counts as that answer. Any other error, or null, leaves the request
     *     in doubt.
     * @return the value of the attempt, or of {@link Verification#found(Object)}
     * @throws E if the request failed
     * @throws InDoubtException if it may have been applied
     * @throws InterruptedException if the thread was interrupted, and nothing was applied
     */
    public <T, E extends Exception> T call(Attempt<T, E> attempt, Callable<Verification<T>> verify)
            throws E, InDoubtException, InterruptedException {
        requireNonNull(verify, "verify");
        return new Request<T>(options, attempt, verify, new Backoff()).<E>run();
    }

    /**
     * Runs a request and discards its value.
     *
     * @param <E> the attempt's checked exception
     * @param attempt sends the request once
     * @throws E if the request failed
     * @throws InDoubtException if it may have been applied
     * @throws InterruptedException if the thread was interrupted, and nothing was applied
     */
    public <E extends Exception> void run(Attempt<?, E> attempt)
            throws E, InDoubtException, InterruptedException {
        call(attempt);
    }

    /**
     * Runs a request that returns nothing.
     *
     * @param <E> the attempt's checked exception
     * @param attempt sends the request once
     * @throws E if the request failed
     * @throws InDoubtException if it may have been applied
     * @throws InterruptedException if the thread was interrupted, and nothing was applied
     */
    public <E extends Exception> void run(Action<E> attempt)
            throws E, InDoubtException, InterruptedException {
        call(withoutValue(attempt));
    }

    /**
     * Like {@link #call(Attempt, Callable)}, but discards the value.
     *
     * @param <E> the attempt's checked exception
     * @param attempt sends the request once
     * @param verify looks for the write
     * @throws E if the request failed
     * @throws InDoubtException if it may have been applied
     * @throws InterruptedException if the thread was interrupted, and nothing was applied
     */
    public <E extends Exception> void run(Attempt<?, E> attempt, Callable<Verification<?>> verify)
            throws E, InDoubtException, InterruptedException {
        requireNonNull(verify, "verify");
        new Request<Object>(options, attempt, verify, new Backoff()).<E>run();
    }

    /**
     * Like {@link #call(Attempt, Callable)}, for a write that returns nothing.
     *
     * @param <E> the attempt's checked exception
     * @param attempt sends the request once
     * @param verify looks for the write
     * @throws E if the request failed
     * @throws InDoubtException if it may have been applied
     * @throws InterruptedException if the thread was interrupted, and nothing was applied
     */
    public <E extends Exception> void run(Action<E> attempt, Callable<Verification<?>> verify)
            throws E, InDoubtException, InterruptedException {
        run(withoutValue(attempt), verify);
    }

    /**
     * Returns why a request stopped. For a request that failed, the loop records this as a
     * suppressed exception, so that a stack trace shows it too.
     *
     * @param thrown what the loop or a ready-made call threw
     * @return the reason, or empty for any other exception
     */
    public static Optional<StopReason> stopReason(Throwable thrown) {
        return Stopped.of(thrown).map(stopped -> stopped.reason);
    }

    /**
     * Returns how often a request was attempted.
     *
     * @param thrown what the loop or a ready-made call threw
     * @return the number of attempts, or 0 for any other exception
     */
    public static int attempts(Throwable thrown) {
        return Stopped.of(thrown).map(stopped -> stopped.attempts).orElse(0);
    }

    Retry with(Consumer<Options> change) {
        Options copy = options.copy();
        change.accept(copy);
        return new Retry(copy);
    }

    /** Rounds down, to between zero and {@link Options#FOREVER}. */
    static long millis(Duration duration) {
        return Math.max(0, MILLISECONDS.convert(duration));
    }

    private static <E extends Exception> Attempt<Void, E> withoutValue(Action<E> attempt) {
        requireNonNull(attempt, "attempt");
        return () -> {
            attempt.run();
            return null;
        };
    }
}
