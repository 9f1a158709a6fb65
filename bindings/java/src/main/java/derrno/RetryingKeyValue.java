package derrno;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nats.client.Connection;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamOptions;
import io.nats.client.KeyValue;
import io.nats.client.Message;
import io.nats.client.api.KeyValueEntry;
import io.nats.client.api.KeyValueOperation;
import io.nats.client.api.MessageInfo;
import io.nats.client.impl.NatsMessage;
import io.nats.client.support.Validator;
import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;

/**
 * Creates keys in a NATS bucket exactly once. {@link RetryingJetStream#keyValue} returns one, and
 * describes the outcomes.
 */
public final class RetryingKeyValue {
    private static final String EXPECTED_REVISION = "Nats-Expected-Last-Subject-Sequence";
    private static final int NO_MESSAGE_FOUND = 10037;
    private static final int WRONG_LAST_SEQUENCE = 10071;
    private static final Duration FOREVER = ChronoUnit.FOREVER.getDuration();

    /** jnats returns null for a request that times out or has no responders. */
    private static final class NoResponse extends IOException implements Classified {
        private static final long serialVersionUID = 1;

        NoResponse() { super("the bucket's leader did not respond to a read"); }

        @Override
        public Status status() { return Status.of(Kind.UNAVAILABLE); }
    }

    /** The rejection that the server would send, for a key that the first read finds taken. */
    private static final class Taken extends JetStreamApiException implements Classified {
        private static final long serialVersionUID = 1;

        Taken(long revision) { super(rejection(revision).getErrorObject()); }

        /** jnats creates its errors only from responses. */
        private static MessageInfo rejection(long revision) {
            String json = "{\"error\":{\"code\":400,\"err_code\":" + WRONG_LAST_SEQUENCE
                    + ",\"description\":\"wrong last sequence: " + revision + "\"}}";
            return new MessageInfo(new NatsMessage("reply", null, json.getBytes(UTF_8)), "", false);
        }

        @Override
        public Status status() {
            return Exceptions.jetStream(getApiErrorCode(), getErrorCode(), getErrorDescription())
                    .withFacts(Fact.NOT_SENT);
        }
    }

    private final Connection connection;
    private final JetStreamOptions options;
    private final KeyValue bucket;
    private final Retry retry;

    RetryingKeyValue(Connection connection, JetStreamOptions options, KeyValue bucket,
            Retry settings) {
        this.connection = connection;
        this.options = options;
        this.bucket = bucket;
        retry = Calls.as(settings, Operation.UNIQUE).with(copy -> {
            copy.window = Options.UNSTATED; // a stated window describes message IDs
            copy.windowSource = timeout -> Calls.read(timeout, this::ttl);
        });
    }

    /**
     * Continues a call that ended in doubt. Repeat it on the result, with the same arguments.
     *
     * @return a copy whose calls start in doubt
     */
    public RetryingKeyValue resumed() {
        // The earlier call may have sent its write at any time.
        return new RetryingKeyValue(connection, options, bucket, retry.resumed(FOREVER));
    }

    /**
     * Creates a key that is missing or deleted, or finds that it already has this value. The call
     * first reads the key from the bucket's leader, which needs the permission for {@code
     * $JS.API.STREAM.MSG.GET}.
     *
     * <p>If another client holds the key, the call fails, even after a lost response. It stays in
     * doubt if that client may have overwritten or deleted this value. A resumed call never
     * creates a deleted key. A key that is removed without a marker, as by a purge of the stream,
     * looks as if it had never been created.
     *
     * <p>A write in doubt reads the bucket's TTL from {@code $JS.API.STREAM.INFO}. Once half of the
     * TTL has passed, nothing is resent, and the call stays in doubt unless it finds its value. In
     * a bucket with a TTL, that is true of a resumed call from the start.
     *
     * @param key the key
     * @param data a value that identifies the caller, and is therefore not empty
     * @return the value's revision
     * @throws IOException if the value was not stored, and the bucket did not respond
     * @throws JetStreamApiException if the bucket rejected it, as it does if the key is taken
     * @throws InDoubtException if it may have been stored
     * @throws InterruptedException if the thread was interrupted, and nothing was stored
     */
    public long create(String key, byte[] data)
            throws IOException, JetStreamApiException, InDoubtException, InterruptedException {
        Calls.prepare(retry, () -> {
            RetryingJetStream.requireLiteral(key, "key");
            Calls.requireIdentity(data);
            return Validator.validateNonWildcardKvKeyRequired(key);
        });
        Backoff clock = new Backoff();
        Duration timeout = Duration.ofMillis(retry.options.timeout);
        // What a resumed call reads now may already be the result of the earlier call.
        MessageInfo before = retry.options.isResumed ? null : Calls.read(timeout, () -> last(key));
        if (before != null && isValue(before)) {
            if (Arrays.equals(before.getData(), data)) {
                return before.getSeq();
            }
            // A write would be stored if the key disappeared in the meantime.
            throw Stopped.note(new Taken(before.getSeq()), StopReason.CONFLICT, 0);
        }
        // Unlike the client's create(), every copy expects one revision, so at most one is stored.
        long expected = before == null ? 0 : before.getSeq();
        long readAt = clock.elapsed();
        Retry rest = retry.with(copy -> copy.timeout = Math.max(0, copy.timeout - readAt));
        return Calls.run(rest, () -> {
            RetryingJetStream.requireConnected(connection);
            return bucket.update(key, data, expected);
        }, () -> {
            MessageInfo now = last(key);
            if (now != null && isValue(now) && Arrays.equals(now.getData(), data)) {
                return Verification.found(now.getSeq());
            }
            if (now == null || !followed(now, expected)) {
                return Verification.notFound();
            }
            // A rival can also create the key after our value has expired.
            Duration ttl = ttl();
            boolean hasLost = ttl.equals(FOREVER)
                    || !retry.options.isResumed && clock.elapsed() - readAt < ttl.toMillis() / 2;
            return hasLost ? Verification.ruledOut() : Verification.notFound();
        });
    }

    /** Returns how long the bucket keeps a value, which is how long it rejects a second copy. */
    private Duration ttl() throws IOException, JetStreamApiException, InterruptedException {
        RetryingJetStream.requireConnected(connection);
        Duration ttl = bucket.getStatus().getTtl();
        return ttl == null || ttl.isZero() ? FOREVER : ttl;
    }

    private static boolean isValue(MessageInfo message) {
        return new KeyValueEntry(message).getOperation() == KeyValueOperation.PUT;
    }

    /** Returns whether the server checked that a message directly follows this revision. */
    private static boolean followed(MessageInfo message, long revision) {
        return message.getHeaders() != null
                && Long.toString(revision).equals(message.getHeaders().getFirst(EXPECTED_REVISION));
    }

    /**
     * Returns the key's last message, or null. The client's get() hides deletions, and may ask a
     * stale replica, which would still show a value of ours that has since been replaced.
     */
    private MessageInfo last(String key)
            throws IOException, JetStreamApiException, InterruptedException {
        RetryingJetStream.requireConnected(connection);
        String name = bucket.getBucketName();
        // Valid keys and bucket names need no escaping.
        byte[] request = ("{\"last_by_subj\":\"$KV." + name + "." + key + "\"}").getBytes(UTF_8);
        String subject = options.getPrefix() + "STREAM.MSG.GET.KV_" + name;
        Duration timeout = options.getRequestTimeout() != null
                ? options.getRequestTimeout()
                : connection.getOptions().getConnectionTimeout();
        Message reply = connection.request(subject, request, timeout);
        if (reply == null || reply.isStatusMessage()) {
            throw new NoResponse();
        }
        MessageInfo message = new MessageInfo(reply, "KV_" + name, false);
        return message.getApiErrorCode() == NO_MESSAGE_FOUND ? null : message.throwOnHasError();
    }
}
