package derrno;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The attempts of writes that are running, for {@link RetryingCurator#policy}. Times are those of
 * {@link System#currentTimeMillis}, which Curator uses.
 */
final class RunningWrites {
    private static final Set<RunningWrites> RUNNING = ConcurrentHashMap.newKeySet();
    private static final AtomicLong LAST_FAILURE = new AtomicLong(Long.MIN_VALUE);

    private final Thread thread = Thread.currentThread();
    private final long start = System.currentTimeMillis();

    private RunningWrites() {}

    static <T> T run(Retry.Attempt<T, ?> attempt) throws Exception {
        RunningWrites write = new RunningWrites();
        RUNNING.add(write);
        try {
            return attempt.call();
        } catch (Exception error) { // it may have given up on a request that is still pending
            LAST_FAILURE.accumulateAndGet(System.currentTimeMillis(), Math::max);
            throw error;
        } finally {
            RUNNING.remove(write);
        }
    }

    static boolean includeThisThread() {
        return RUNNING.stream().anyMatch(write -> write.thread == Thread.currentThread());
    }

    /** Returns whether an attempt may have started a pending request that is this old. */
    static boolean mayHaveStarted(long age) {
        long started = System.currentTimeMillis() - age;
        // An attempt records its failure before it leaves the set, so the set is read first.
        return RUNNING.stream().anyMatch(write -> write.start <= started)
                || started <= LAST_FAILURE.get();
    }
}
