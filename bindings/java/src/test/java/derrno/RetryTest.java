package derrno;

import static derrno.Kind.*;
import static derrno.Operation.*;
import static org.junit.jupiter.api.Assertions.*;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.*;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The loop around the safety function, whose decisions the test vectors check. */
class RetryTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    static final class Failure extends Exception implements Classified {
        private final Kind kind;

        Failure(Kind kind) { this.kind = kind; }

        public Status status() { return Status.of(kind); }
    }

    private final List<Long> pauses = new ArrayList<>();
    private long now;
    private int attempts;
    private int reads;

    /** Runs attempts of these kinds, repeating the last, on a simulated clock. */
    private String run(Operation operation, Callable<Verification> verify, Kind... kinds) {
        now = attempts = reads = 0;
        pauses.clear();
        var clock = new Backoff(MINUTE.toMillis()) {
            long elapsed() { return now; }

            void sleep(long pause) {
                pauses.add(pause);
                now += pause;
            }
        };
        try {
            Retry.of(MINUTE, operation).loop(() -> {
                Kind kind = kinds[Math.min(attempts++, kinds.length - 1)];
                now += kind == TIMEOUT ? 2 * MINUTE.toMillis() : 0;
                return kind == OK ? null : raise(new Failure(kind));
            }, verify == null ? null : () -> ++reads > 0 ? verify.call() : null, clock);
            return "done " + attempts + " " + reads;
        } catch (Failure | InDoubtException | InterruptedException error) {
            return (error instanceof Failure ? "failed " : "doubt ") + attempts + " " + reads;
        }
    }

    private static <T, E extends Exception> T raise(E error) throws E {
        throw error;
    }

    @Test
    void theOutcomeDependsOnAllAttempts() {
        assertEquals("done 2 0", run(WRITE, null, UNAVAILABLE, OK));
        assertEquals("failed 2 0", run(WRITE, null, UNAVAILABLE, ALREADY_EXISTS));
        assertEquals("doubt 1 0", run(WRITE, null, CONNECTION_LOST, OK));
        assertEquals("doubt 2 0", run(UNIQUE, null, CONNECTION_LOST, ALREADY_EXISTS));
        assertEquals("failed 1 0", run(READ, null, TIMEOUT, OK));
    }

    @Test
    void onlyFoundAndRuledOutEndTheDoubt() {
        assertEquals("done 1 1", run(UNIQUE, () -> Verification.FOUND, ALREADY_EXISTS));
        assertEquals("failed 1 1", run(UNIQUE, () -> Verification.NOT_FOUND, ALREADY_EXISTS));
        assertEquals("done 2 1", run(WRITE, () -> Verification.RULED_OUT, CONNECTION_LOST, OK));
        assertEquals("doubt 1 10", run(WRITE, () -> Verification.NOT_FOUND, CONNECTION_LOST, OK));
        assertEquals("doubt 1 10", run(UNIQUE, () -> null, ALREADY_EXISTS));
        assertEquals("done 1 20", run(WRITE,
                () -> reads < 20 ? raise(new Failure(BUSY)) : Verification.FOUND, CONNECTION_LOST));
    }

    @Test
    void oneVerificationFollowsTheDeadline() {
        for (Operation operation : List.of(WRITE, UNIQUE)) {
            assertEquals("done 1 1", run(operation, () -> Verification.FOUND, TIMEOUT));
            assertEquals("doubt 1 1", run(operation, () -> Verification.NOT_FOUND, TIMEOUT));
            assertEquals("failed 1 1", run(operation, () -> Verification.RULED_OUT, TIMEOUT));
        }
    }

    @Test
    void pausesGrowToTheirCapAndEndJustBeforeTheDeadline() {
        Map.of(BUSY, 100, UNAVAILABLE, 1_000, THROTTLED, 10_000).forEach((kind, cap) -> {
            run(WRITE, null, kind);
            long elapsed = 0;
            for (int i = 0; i < pauses.size(); elapsed += pauses.get(i++)) {
                assertTrue(pauses.get(i) <= Math.min(cap, 10 << Math.min(i, 10)));
                assertTrue(kind == THROTTLED || pauses.get(i) <= Math.max(100, elapsed / 4));
            }
            assertTrue(Collections.max(pauses) > cap / 5);
            assertTrue(now >= MINUTE.toMillis() - 20 && now < MINUTE.toMillis());
        });
    }

    @Test
    void theClientsExceptionIsThrownOrIsTheCause() throws Exception {
        var lost = new Failure(CONNECTION_LOST);
        Retry read = Retry.of(Duration.ZERO, READ);
        assertEquals(7, read.call(() -> 7));
        assertSame(lost, assertThrows(Failure.class, () -> read.run(() -> raise(lost))));
        assertSame(lost, inDoubt(Retry.of(MINUTE, WRITE), lost).getCause());
    }

    @Test
    void aForgottenFutureIsNotDone() {
        Retry retry = Retry.of(MINUTE, WRITE);
        assertThrows(InDoubtException.class, () -> retry.run(() -> new CompletableFuture<Long>()));
    }

    private static InDoubtException inDoubt(Retry retry, Exception error) {
        return assertThrows(InDoubtException.class, () -> retry.run(() -> raise(error)));
    }

    @Test
    void anOuterLoopKeepsTheDoubtOfAnInnerOne() {
        Retry resumed = Retry.of(Duration.ZERO, UNIQUE).withFacts(Fact.RESENT);
        var inner = inDoubt(resumed, new Failure(ALREADY_EXISTS));
        inDoubt(Retry.of(MINUTE, WRITE).withFacts(Fact.SENT_ONCE), new RuntimeException(inner));
        inDoubt(Retry.of(MINUTE, WRITE).withClassifier(error -> Status.of(NOT_FOUND)), inner);
        assertSame(inner, inDoubt(Retry.of(MINUTE, READ), new RuntimeException(inner)));
        for (Exception cause : List.of(inner, new java.util.concurrent.TimeoutException())) {
            var own = (Exception) new Failure(NOT_FOUND).initCause(cause);
            inDoubt(Retry.of(MINUTE, WRITE).withFacts(Fact.SENT_ONCE), own);
        }
        assertFalse(Derrno.classify(new Failure(BUSY).initCause(new Exception())).isInDoubt());
    }

    @Test
    void aClassifierCanAddFactsButCannotHideAFailure() throws Exception {
        Retry retry = Retry.of(MINUTE, WRITE.transaction());
        retry.withClassifier(error -> Derrno.classify(error, Fact.BEFORE_COMMIT))
                .call(() -> attempts++ == 0 ? raise(new Failure(CONNECTION_LOST)) : null);
        inDoubt(retry.withClassifier(error -> null), new Failure(BUSY));
        inDoubt(retry.withClassifier(error -> raise(new RuntimeException())), new Failure(BUSY));
    }

    @Test
    void anInterruptIsNeverLostAndNeverHidesDoubt() {
        Retry retry = Retry.of(MINUTE, IDEMPOTENT);
        Thread.currentThread().interrupt();
        assertThrows(InterruptedException.class, () -> retry.run(() -> fail("sent")));
        assertThrows(InterruptedException.class, () -> retry.run(() -> interruptAfter(BUSY)));
        assertFalse(Thread.interrupted());
        assertThrows(InDoubtException.class,
                () -> retry.run(() -> interruptAfter(INTERNAL), () -> fail("verified")));
        assertTrue(Thread.interrupted());
        assertThrows(InDoubtException.class, () -> retry.run(
                () -> raise(new Failure(INTERNAL)), () -> raise(new InterruptedException())));
        assertTrue(Thread.interrupted());
        inDoubt(retry, new InterruptedException());
        assertTrue(Thread.interrupted());
    }

    private static void interruptAfter(Kind kind) throws Failure {
        Thread.currentThread().interrupt();
        throw new Failure(kind);
    }

    @Test
    void aUniqueRequestMustEndWellWithinTheWindow() throws Exception {
        Duration forever = ChronoUnit.FOREVER.getDuration();
        Retry.of(forever, UNIQUE).withDedupWindow(forever).run(() -> {});
        for (Retry invalid : List.of(Retry.of(MINUTE.plusMillis(1), UNIQUE),
                Retry.of(MINUTE, UNIQUE).withDedupWindow(MINUTE))) {
            assertThrows(IllegalArgumentException.class, () -> invalid.run(() -> fail("sent")));
        }
        Retry plain = Retry.of(MINUTE, WRITE);
        assertThrows(IllegalArgumentException.class, () -> plain.withDedupWindow(forever));
    }
}
