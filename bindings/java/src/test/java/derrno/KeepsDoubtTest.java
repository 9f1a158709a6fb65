package derrno;

import static org.junit.jupiter.api.Assertions.*;

import derrno.RetryTest.Failure;
import java.io.*;
import java.net.SocketTimeoutException;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.apache.zookeeper.KeeperException;
import org.junit.jupiter.api.Test;

/** Only a fact removes doubt; see tests/data/cases/README.md. */
class KeepsDoubtTest {
    private static final Retry RETRY =
            Retry.of(Duration.ofMinutes(1), Operation.SINGLE_WRITE).withFacts(Fact.SENT_ONCE);
    private static final Status UNAVAILABLE = Status.of(Kind.UNAVAILABLE);
    private static final Status IN_PROGRESS =
            UNAVAILABLE.with(Advice.CONTINUE.into(UNAVAILABLE.verdict), 0);
    private static final Status DUPLICATE = Derrno.classify(Domain.KAFKA, 46);

    private int attempts;

    private String outcome(Retry retry, Exception first) throws Exception {
        attempts = 0;
        try {
            retry.run(() -> ++attempts == 1 ? RetryTest.raise(first) : null);
            return "done," + attempts;
        } catch (InDoubtException doubt) {
            return "in_doubt," + attempts;
        }
    }

    private static List<Exception> errors(String name) {
        switch (name) {
            case "lost_reply":
                return List.of(new KeeperException.ConnectionLossException());
            case "timeout":
                return List.of(
                        new TimeoutException(),
                        new SocketTimeoutException(),
                        new HttpTimeoutException("request timed out"));
            case "unknown":
                return List.of(new IOException("unheard of"));
            case "refused":
                return List.of(refused());
            default:
                return fail("unknown error: " + name);
        }
    }

    private static Exception refused() {
        return new KeeperException.ThrottledOpException();
    }

    private static Exception joined(Exception first, Exception second) {
        first.addSuppressed(second);
        return first;
    }

    private static Exception copy(Exception error) throws Exception {
        var bytes = new ByteArrayOutputStream();
        new ObjectOutputStream(bytes).writeObject(error);
        var input = new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray()));
        return (Exception) input.readObject();
    }

    private static Retry labeling(Status status) {
        return RETRY.withClassifier(error -> status);
    }

    private String outcome(String treatment, Exception error) throws Exception {
        switch (treatment) {
            case "none":
                return outcome(RETRY, error);
            case "wrapper":
                return outcome(RETRY, new Exception(error));
            case "label":
                return outcome(RETRY, new Failure(UNAVAILABLE, error));
            case "classifier":
                return outcome(labeling(UNAVAILABLE), error);
            case "classifier_of_wrapper":
                return outcome(labeling(UNAVAILABLE), new Exception(error));
            case "joined_before":
                return outcome(RETRY, joined(error, refused()));
            case "joined_after":
                return outcome(RETRY, joined(refused(), error));
            case "copy":
                return outcome(RETRY, copy(error));
            // Only a classifier can change the advice.
            case "advice_continue":
                return outcome(labeling(IN_PROGRESS), error);
            case "advice_none":
                return outcome(labeling(DUPLICATE), error);
            case "not_sent":
                return outcome(labeling(Derrno.fromError(error, Fact.NOT_SENT)), error);
            default:
                return fail("unknown treatment: " + treatment);
        }
    }

    @Test
    void theSharedCasesHold() throws Exception {
        assertEquals(Effect.APPLIED, DUPLICATE.effect());
        for (String line : RetryTest.cases("keeps-doubt.csv")) {
            String[] cells = line.split(",", 3);
            if (!cells[1].equals("advice_backoff")) { // Java has no override of the advice alone
                for (Exception error : errors(cells[0])) {
                    assertEquals(cells[2], outcome(cells[1], error), line + " " + error);
                }
            }
        }
    }

    @Test
    void aLabelCanStateAFact() throws Exception {
        Status unsent = UNAVAILABLE.withFacts(Fact.NOT_SENT);
        var refusal = new java.net.ConnectException();
        assertEquals("done,2", outcome(RETRY, new Failure(unsent, refusal)));
        var inner = new InDoubtException(refusal, null);
        assertEquals("in_doubt,1", outcome(RETRY, new Failure(unsent, inner)));
        assertEquals("in_doubt,1", outcome(labeling(unsent), copy(inner)));
    }

    @Test
    void aClassifierKeepsWhatItAgreesWith() throws Exception {
        Retry same = RETRY.withClassifier(Derrno::fromError);
        assertEquals("done,1", outcome(same, new Failure(DUPLICATE, null)));
        assertEquals("done,2", outcome(same, new Failure(IN_PROGRESS, null)));
        assertEquals("in_doubt,1", outcome(labeling(UNAVAILABLE), new Failure(DUPLICATE, null)));
    }

    @Test
    void aCycleKeepsTheCodeAndTheDoubt() throws Exception {
        Exception unwrapped = new TimeoutException();
        unwrapped.addSuppressed(new ExecutionException(unwrapped));
        Exception caused = new TimeoutException();
        caused.initCause(new ExecutionException(caused));
        for (Exception error : List.of(unwrapped, caused)) {
            assertEquals("done,2", outcome(Retry.of(Duration.ofMinutes(1), Operation.READ), error));
            assertEquals("in_doubt,1", outcome(labeling(UNAVAILABLE), error));
        }
    }

    @Test
    void doubtIsFoundAnywhereInTheTree() throws Exception {
        Exception deep = new TimeoutException();
        for (int i = 0; i < 200; i++) {
            deep = new Exception("", deep);
        }
        for (Exception error : List.of(
                deep,
                (Exception) refused().initCause(new TimeoutException()),
                new Exception(joined(new IOException(), new TimeoutException())),
                joined(new IOException(), copy(new InDoubtException(refused(), null))))) {
            assertEquals("in_doubt,1", outcome(labeling(UNAVAILABLE), error));
        }
    }
}
