package derrno;

import static java.util.Objects.requireNonNull;

import io.nats.client.Connection;
import io.nats.client.JetStream;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamOptions;
import io.nats.client.KeyValueOptions;
import io.nats.client.PublishOptions;
import io.nats.client.api.PublishAck;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.BiConsumer;

/**
 * Publishes to JetStream exactly once, with jnats. Create one for each connection, and share it.
 *
 * <p>A call returns if its write is stored, throws the client's own exception if it is not, and
 * otherwise throws {@link InDoubtException}. An invalid argument throws {@link
 * IllegalArgumentException} before anything is sent, except that a resumed call stays in doubt.
 */
public final class RetryingJetStream {
    /** The time for which a clock may appear to stand still, or a stored time may be rounded. */
    private static final Duration CLOCK_RESOLUTION = Duration.ofMillis(16);

    /** Nothing is sent while the client reconnects. */
    private static final class NotConnected extends IOException implements Classified {
        private static final long serialVersionUID = 1;

        private final Kind kind;

        NotConnected(Connection.Status state) {
            super("nothing was sent, because the connection's status is " + state.name());
            kind = state == Connection.Status.CLOSED ? Kind.CLOSED : Kind.UNAVAILABLE;
        }

        @Override
        public Status status() { return Status.of(kind).withFacts(Fact.NOT_SENT); }
    }

    private final Connection connection;
    private final JetStreamOptions options;
    private final JetStream js;
    private final Retry settings;

    private RetryingJetStream(Connection connection, JetStreamOptions options, JetStream js,
            Retry settings) {
        this.connection = connection;
        this.options = options;
        this.js = js;
        this.settings = settings;
    }

    /**
     * Wraps a connection, with a timeout of 30 seconds.
     *
     * @param connection a connection, which remains yours to use and to close
     * @return the wrapper
     * @throws IOException if the connection is closed
     */
    public static RetryingJetStream of(Connection connection) throws IOException {
        return of(connection, JetStreamOptions.defaultOptions());
    }

    /**
     * Wraps a connection, with a timeout of 30 seconds.
     *
     * @param connection a connection, which remains yours to use and to close
     * @param options the domain or prefix, and the timeout of one attempt
     * @return the wrapper
     * @throws IOException if the connection is closed
     * @throws IllegalArgumentException if the options turn acknowledgments off
     */
    public static RetryingJetStream of(Connection connection, JetStreamOptions options)
            throws IOException {
        Calls.require(!options.isPublishNoAck(), "a publish must wait for its acknowledgment");
        JetStream js = connection.jetStream(options);
        Retry settings = Calls.as(Calls.DEFAULTS, Operation.UNIQUE);
        return new RetryingJetStream(connection, options, js, settings);
    }

    /**
     * Sets how long a call keeps retrying.
     *
     * @param timeout zero allows one attempt, and less is invalid. It never interrupts one.
     * @return a copy with this timeout
     */
    public RetryingJetStream withTimeout(Duration timeout) {
        return with(Calls.withTimeout(settings, timeout));
    }

    /**
     * States facts about the deployment. Without {@link Fact#UNREPLICATED}, most of a stream's
     * rejections are in doubt, because another server may have stored the message.
     *
     * @param facts what is true of every call
     * @return a copy with these facts and the earlier ones
     */
    public RetryingJetStream withFacts(Fact... facts) {
        return with(settings.withFacts(facts));
    }

    /**
     * States the streams' {@code duplicate_window}. Otherwise, a publish in doubt reads it from its
     * stream, and stays in doubt if the user lacks the permission to do so.
     *
     * @param window the shortest window of the streams that you publish to; at least 1 ms
     * @return a copy with this window
     */
    public RetryingJetStream withDedupWindow(Duration window) {
        return with(settings.withDedupWindow(window));
    }

    /**
     * Reports each retry of a write, as {@link Retry#onRetry} does.
     *
     * @param listener receives the number of attempts so far, and the last one's exception
     * @return a copy with this listener
     */
    public RetryingJetStream onRetry(BiConsumer<Integer, Exception> listener) {
        return with(settings.onRetry(listener));
    }

    /**
     * Opens a key-value bucket.
     *
     * @param bucket the name of a bucket that exists
     * @return a wrapper with this one's timeout, facts and listener
     * @throws IOException if the bucket is missing, or JetStream does not respond
     * @throws InterruptedException if the thread was interrupted
     */
    public RetryingKeyValue keyValue(String bucket) throws IOException, InterruptedException {
        var bucketOptions = KeyValueOptions.builder(options).build();
        var client = Calls.read(Duration.ofMillis(settings.options.timeout), () -> {
            requireConnected(connection);
            return connection.keyValue(bucket, bucketOptions);
        });
        return new RetryingKeyValue(connection, options, client, settings);
    }

    /**
     * Publishes a message under a random ID, as {@link #publish(String, byte[], String)} does.
     *
     * @param subject a subject of a stream, without wildcards
     * @param data the payload
     * @return the stream's acknowledgment
     * @throws IOException if the message was not stored, and no stream responded
     * @throws JetStreamApiException if the stream rejected it
     * @throws InDoubtException if it may be stored; the exception has what is needed to resume
     * @throws InterruptedException if the thread was interrupted, and nothing was stored
     */
    public PublishAck publish(String subject, byte[] data)
            throws IOException, JetStreamApiException, InDoubtException, InterruptedException {
        return publish(subject, data, UUID.randomUUID().toString());
    }

    /**
     * Publishes a message exactly once. The stream drops a second copy of an ID within its {@code
     * duplicate_window}, so a message in doubt is resent during the first half of that time.
     *
     * <p>A message can still be stored twice in two cases. After a restart, a work-queue or
     * interest stream has forgotten the IDs of the messages that were removed. And a copy that is
     * queued just as the connection breaks can be delivered after a partition that outlasts the
     * window.
     *
     * @param subject a subject of a stream, without wildcards
     * @param data the payload
     * @param id identifies the message within its stream: printable ASCII without spaces
     * @return the stream's acknowledgment, which may be that of a duplicate
     * @throws IOException if the message was not stored, and no stream responded
     * @throws JetStreamApiException if the stream rejected it
     * @throws InDoubtException if it may be stored; the exception has what is needed to resume
     * @throws InterruptedException if the thread was interrupted, and nothing was stored
     */
    public PublishAck publish(String subject, byte[] data, String id)
            throws IOException, JetStreamApiException, InDoubtException, InterruptedException {
        return publish(settings, subject, data, id);
    }

    /**
     * Continues a publish that ended in doubt. Nothing is sent after half of the window, or if the
     * time of the first send is in the future.
     *
     * @param subject the same subject
     * @param data the same payload
     * @param resume the result of {@link InDoubtException#resume}
     * @return the stream's acknowledgment, which may be that of a duplicate
     * @throws InDoubtException after any failure, because the earlier call may have stored it
     * @throws InterruptedException never, because an interrupt also leaves the message in doubt
     */
    public PublishAck publish(String subject, byte[] data, Resume resume)
            throws InDoubtException, InterruptedException {
        Duration age = Duration.between(resume.firstSent(), Instant.now());
        boolean isNow = age.isNegative() && !age.plus(CLOCK_RESOLUTION).isNegative();
        Retry resumed = settings.resumed(isNow ? Duration.ZERO : age);
        return publish(resumed.with(copy -> copy.resume = resume), subject, data, resume.id());
    }

    private PublishAck publish(Retry retry, String subject, byte[] data, String id)
            throws InDoubtException, InterruptedException {
        PublishOptions withId = Calls.prepare(retry, () -> {
            requireLiteral(subject, "subject");
            requireNonNull(data, "data");
            Calls.requireSafeId(id);
            return PublishOptions.builder().messageId(id).build();
        });
        Retry keyed = retry.with(copy -> {
            copy.id = id;
            copy.windowSource = timeout -> Calls.read(timeout, () -> window(subject));
        });
        return Calls.run(keyed, () -> {
            requireConnected(connection);
            return js.publish(subject, data, withId);
        }, null);
    }

    private Duration window(String subject) throws IOException, JetStreamApiException {
        requireConnected(connection);
        var streams = connection.jetStreamManagement(options);
        List<String> names = streams.getStreamNames(subject);
        if (names.size() != 1) {
            throw new IOException("the window is unknown: " + subject + " is in " + names);
        }
        var window = streams.getStreamInfo(names.get(0)).getConfiguration().getDuplicateWindow();
        return window == null ? Duration.ZERO : window;
    }

    /** A copy in the client's reconnect buffer could arrive after the server has forgotten it. */
    static void requireConnected(Connection connection) throws IOException {
        Connection.Status state = connection.getStatus();
        if (state != Connection.Status.CONNECTED) {
            throw new NotConnected(state);
        }
    }

    static void requireLiteral(String subject, String name) {
        boolean isValid = requireNonNull(subject, name).chars().allMatch(c -> c > ' ');
        for (String token : subject.split("\\.", -1)) {
            isValid &= !token.isEmpty() && !token.equals("*") && !token.equals(">");
        }
        Calls.require(isValid, "the " + name + " has an empty token, a wildcard or whitespace");
    }

    private RetryingJetStream with(Retry newSettings) {
        return new RetryingJetStream(connection, options, js, newSettings);
    }
}
