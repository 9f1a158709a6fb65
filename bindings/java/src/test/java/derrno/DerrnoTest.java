package derrno;

import static derrno.Derrno.classify;
import static org.junit.jupiter.api.Assertions.*;

import java.net.ConnectException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.zookeeper.KeeperException;
import org.junit.jupiter.api.Test;

class DerrnoTest {
    @Test
    void everyExceptionHasTheStatusOfItsNumber() {
        for (var code : KeeperException.Code.values()) {
            // These two have no exception.
            if (code != KeeperException.Code.OK && code != KeeperException.Code.UNKNOWNSESSION) {
                Status status = classify(KeeperException.create(code));
                assertEquals(classify(Domain.ZOOKEEPER, code.intValue()), status);
            }
        }
        for (Errors error : Errors.values()) {
            if (error != Errors.NONE) {
                assertEquals(classify(Domain.KAFKA, error.code()), classify(error.exception()));
            }
        }
        assertFalse(classify(Domain.ZOOKEEPER, 0).isInDoubt());
        assertTrue(classify(Domain.ZOOKEEPER, Integer.MAX_VALUE).isUnlisted());
    }

    @Test
    void aZooKeeperRejectionMayFollowAHiddenResend() {
        var exists = new KeeperException.NodeExistsException();
        assertEquals(Set.of(Doubt.EARLIER_COPY), classify(exists).doubt());
        assertEquals(Set.of(), classify(exists, Fact.SENT_ONCE).doubt());
        assertTrue(classify(exists, Fact.RESENT).given(Fact.SENT_ONCE).isInDoubt());
    }

    @Test
    void wrappersKeepTheStatusUnlessTheCauseMayBelongToAnotherRequest() {
        var cause = new InvalidTopicException("a b");
        var wrapped = new CompletionException(new RuntimeException("mine", cause));
        assertEquals(classify(cause), classify(new ExecutionException(wrapped)));
        assertFalse(classify(cause).isInDoubt());
        Status aborted = classify(new KafkaException("in an error state", cause), Fact.SENT_ONCE);
        assertEquals(Kind.INVALID_ARGUMENT, aborted.kind());
        assertTrue(aborted.isInDoubt());
    }

    @Test
    void anythingElseIsUnlistedAndInDoubt() {
        var cycle = new Exception();
        cycle.initCause(new Exception(cycle));
        for (Throwable error : List.of(cycle, new OutOfMemoryError(), new ExecutionException(null),
                new ConnectException("Connection refused"), // HttpURLConnection may have resent
                new AuthorizationException("its superclass has a code"),
                new IllegalStateException("note: Connection is Draining"),
                new RuntimeException("Connection is Draining"),
                new RetryTest.Failure(Kind.OK))) {
            Status status = classify(error, Fact.SENT_ONCE);
            assertTrue(status.isUnlisted() && status.isInDoubt(), error.getMessage());
            assertFalse(Derrno.mayRetry(error, Operation.READ));
        }
    }

    @Test
    void nullIsRejected() {
        var error = assertThrows(NullPointerException.class, () -> classify(null));
        assertTrue(error.getMessage().startsWith("error is null"));
    }

    @Test
    void theCallersTimeoutLosesNothing() {
        Status status = classify(new java.util.concurrent.TimeoutException());
        assertEquals(List.of(Kind.TIMEOUT, Lost.NOTHING), List.of(status.kind(), status.lost()));
        assertTrue(status.mayRetry(Operation.READ) && !status.mayRetry(Operation.WRITE));
    }
}
