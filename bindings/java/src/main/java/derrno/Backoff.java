package derrno;

import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** Capped exponential backoff with full jitter, for one request. Times are in milliseconds. */
class Backoff {
    private static final long FIRST_LIMIT = 10;
    /** Enough to exceed every cap. */
    private static final int MAX_DOUBLINGS = 10;
    private static final long MIN_CAP = 100;
    static final long OUTAGE_CAP = 1_000;
    private static final long OVERLOAD_CAP = 10_000;
    /** How long before the deadline the last attempt starts. It allows for a late wakeup. */
    private static final long LAST_ATTEMPT = 20;

    private final long start = System.nanoTime();
    private final long timeout;
    private boolean wasShortened;

    Backoff(long timeout) {
        this.timeout = timeout;
    }

    long elapsed() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
    }

    void sleep(long pause) throws InterruptedException {
        Thread.sleep(pause);
    }

    long cap(Status failure) {
        if (failure.kind() == Kind.THROTTLED || failure.kind() == Kind.EXHAUSTED) {
            return OVERLOAD_CAP;
        } else if (failure.advice() == Advice.REDO || failure.kind() == Kind.BUSY) {
            return MIN_CAP;
        }
        return Math.max(MIN_CAP, Math.min(elapsed() / 4, OUTAGE_CAP));
    }

    /** Pauses after this many failures, if any. Returns whether the deadline is still ahead. */
    boolean pause(long failures, long cap) throws InterruptedException {
        long remaining = timeout - elapsed();
        if (failures > 0) {
            long limit = Math.min(cap, FIRST_LIMIT << Math.min(failures - 1, MAX_DOUBLINGS));
            long pause = ThreadLocalRandom.current().nextLong(limit + 1);
            if (pause > remaining - LAST_ATTEMPT && !wasShortened) {
                wasShortened = true;
                pause = remaining - LAST_ATTEMPT;
            }
            if (Math.max(1, pause) >= remaining) {
                return false;
            }
            sleep(Math.max(1, pause));
        }
        return elapsed() < timeout;
    }
}
