import derrno.*;
import io.nats.client.*;
import java.time.Duration;
import java.util.Arrays;

/** Exactly-once writes with jnats. docs/JAVA.md explains them. */
class NatsWrites {
    static void publish(Connection nc, String subject, byte[] data, String id, Duration window,
            Fact... facts) throws Exception {
        if (id.isBlank() || nc.getOptions().getReconnectBufferSize() != 0) {
            throw new IllegalArgumentException("an ID and reconnectBufferSize(0) are required");
        }
        JetStream js = nc.jetStream();
        var options = PublishOptions.builder().messageId(id).build();
        Retry.of(window.dividedBy(2), Operation.UNIQUE).withDedupWindow(window).withFacts(facts)
                .run(() -> js.publish(subject, data, options));
    }

    static void create(KeyValue bucket, String key, byte[] value, Fact... facts) throws Exception {
        Retry.of(Duration.ofSeconds(30), Operation.UNIQUE).withFacts(facts).run(
                () -> bucket.update(key, value, 0), // unlike create(), this never undoes a delete
                () -> {
                    var entry = bucket.get(key);
                    if (entry == null) {
                        throw new IllegalStateException("deleted, or not on this replica yet");
                    }
                    boolean isOurs = Arrays.equals(entry.getValue(), value);
                    return isOurs ? Verification.FOUND : Verification.NOT_FOUND;
                });
    }
}
