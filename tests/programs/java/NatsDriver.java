import derrno.*;
import io.nats.client.*;
import io.nats.client.api.*;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

class NatsDriver extends Driver {
    private Connection connection;
    private JetStream js;
    private RetryingJetStream calls;
    private RetryingKeyValue keys;
    private String name;
    private int timeoutMs;

    public static void main(String[] args) {
        new NatsDriver().run(args);
    }

    private static Options.Builder options(String address) {
        return Options.builder().server(address).connectionTimeout(PATIENCE)
                .requestCleanupInterval(PATIENCE); // also the timeout of publishAsync
    }

    void open(String address, String name, int timeoutMs) throws Exception {
        this.name = name;
        this.timeoutMs = timeoutMs;
        var options = options(address).connectionTimeout(timeoutMs); // also that of a request
        client = connection = Nats.connect(options.build());
        js = connection.jetStream();
        calls = RetryingJetStream.of(connection);
        keys = calls.keyValue(name);
    }

    void write(String write, String key, How how) throws Exception {
        String subject = name + "." + key;
        byte[] data = key.getBytes();
        switch (write) {
            case "recipe" -> {
                if (how.isResumed()) {
                    Instant firstSent = Instant.now().minus(how.keyAge());
                    calls.publish(subject, data, new Resume(key, firstSent));
                } else {
                    calls.publish(subject, data, key);
                }
            }
            case "create" -> (how.isResumed() ? keys.resumed() : keys).create(key, data);
            case "async" -> how.plain().run(
                    () -> js.publishAsync(subject, data).get(timeoutMs, TimeUnit.MILLISECONDS));
            default -> how.plain().run(() -> js.publish(subject, data));
        }
    }

    private void publishes(Connection nc) throws Exception {
        var streams = nc.jetStreamManagement();
        streams.addStream(
                StreamConfiguration.builder().name("orders").subjects("orders.>").build());
        nc.keyValueManagement().create(KeyValueConfiguration.builder().name("owners").build());
        byte[] x = {1};
        Orders.run(nc, x, x);
        long sent = connection.getStatistics().getRequestsSent();
        for (BadInput bad : BadInput.load(true)) {
            String subject = bad.text("subject", "orders.a");
            var resume = new Resume(bad.text("id", "a"), Instant.now());
            if (bad.call().equals("publish")) {
                throwsA(IllegalArgumentException.class,
                        () -> calls.publish(subject, bad.data(), resume.id()));
                throwsA(InDoubtException.class, () -> calls.publish(subject, bad.data(), resume));
            } else {
                String key = bad.text("key", "a");
                throwsA(IllegalArgumentException.class, () -> keys.create(key, bad.data()));
                throwsA(InDoubtException.class, () -> keys.resumed().create(key, bad.data()));
            }
        }
        same(4L, calls.publish("orders.a", x, "a").getSeqno());
        same(sent + 1, connection.getStatistics().getRequestsSent()); // and no lookup
        same(4L, calls.publish("orders.a", x, new Resume("a", Instant.now())).getSeqno());
        for (int seconds : new int[] {-61, 5}) {
            var resume = new Resume("b", Instant.now().plusSeconds(seconds));
            var doubt = throwsA(InDoubtException.class, () -> calls.publish("orders.a", x, resume));
            same(List.of(StopReason.DEDUP_WINDOW, 0, resume),
                    List.of(doubt.stopReason(), doubt.attempts(), doubt.resume().orElseThrow()));
        }
        var unknown = throwsA(InDoubtException.class,
                () -> calls.publish("nobody", x, new Resume("b", Instant.now())));
        same(0, unknown.attempts());
        same(4L, streams.getStreamInfo("orders").getStreamState().getLastSequence());

        Instant start = Instant.now().minusMillis(1);
        var rejection = throwsA(InDoubtException.class, () -> calls.publish("full", new byte[200]));
        same(true, rejection.getMessage().endsWith(" if true: unreplicated."));
        same(true, rejection.resume().orElseThrow().firstSent().isAfter(start));
        throwsA(JetStreamApiException.class,
                () -> calls.withFacts(Fact.UNREPLICATED).publish("full", new byte[200]));
        var noAck = JetStreamOptions.builder().publishNoAck(true).build();
        throwsA(IllegalArgumentException.class, () -> RetryingJetStream.of(nc, noAck));
        throwsA(IOException.class, () -> calls.keyValue("absent"));
    }

    private void creates(KeyValue bucket) throws Exception {
        byte[] mine = {1};
        byte[] theirs = {2};
        long revision = keys.create("owner", mine);
        same(revision, keys.create("owner", mine));
        same(revision, keys.resumed().create("owner", mine));
        long sent = connection.getStatistics().getRequestsSent();
        var taken = throwsA(JetStreamApiException.class, () -> keys.create("owner", theirs));
        same(sent + 1, connection.getStatistics().getRequestsSent()); // only the read
        same(List.of(10071, false),
                List.of(taken.getApiErrorCode(), Derrno.fromError(taken).isInDoubt()));
        throwsA(JetStreamApiException.class, () -> keys.resumed().create("owner", theirs));
        bucket.put("owner", theirs); // this hides who created it
        throwsA(JetStreamApiException.class, () -> keys.create("owner", mine));
        throwsA(InDoubtException.class, () -> keys.resumed().create("owner", mine));
        bucket.delete("owner");
        throwsA(InDoubtException.class, () -> keys.resumed().create("owner", mine));
        same(revision + 3, keys.create("owner", mine));
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    /** Returns a wrapper whose first write runs the action instead, and then times out. */
    private RetryingKeyValue timingOut(KeyValue bucket, Duration timeout,
            Retry.Action<Exception> action) throws Exception {
        var isFirst = new AtomicBoolean(true);
        KeyValue faulty = proxy(KeyValue.class, (self, method, arguments) -> {
            if (method.getName().equals("update") && isFirst.getAndSet(false)) {
                action.run();
                throw new IOException("Timeout or no response waiting for NATS JetStream server");
            }
            try {
                return method.invoke(bucket, arguments);
            } catch (ReflectiveOperationException wrapper) {
                throw wrapper.getCause();
            }
        });
        Connection nc = proxy(Connection.class, (self, method, arguments) -> {
            boolean opensBucket = method.getName().equals("keyValue");
            return opensBucket ? faulty : method.invoke(connection, arguments);
        });
        return RetryingJetStream.of(nc).withTimeout(timeout).keyValue(bucket.getBucketName());
    }

    private void createsWithTtl(Connection nc) throws Exception {
        byte[] mine = {1};
        byte[] theirs = {2};
        var buckets = nc.keyValueManagement();
        buckets.create(KeyValueConfiguration.builder("lasting").ttl(Duration.ofHours(1)).build());
        KeyValue lasting = nc.keyValue("lasting");
        same(1L, timingOut(lasting, PATIENCE, () -> {}).create("resent", mine));
        var loser = timingOut(lasting, PATIENCE, () -> lasting.create("lost", theirs));
        throwsA(JetStreamApiException.class, () -> loser.create("lost", mine));

        buckets.create(KeyValueConfiguration.builder("brief").ttl(Duration.ofMillis(100)).build());
        KeyValue brief = nc.keyValue("brief");
        for (String key : List.of("expired", "taken")) {
            var late = timingOut(brief, Duration.ofMillis(800), () -> {
                brief.create(key, mine);
                for (var end = Instant.now().plus(PATIENCE); brief.get(key) != null; ) {
                    if (Instant.now().isAfter(end)) {
                        throw new AssertionError("the key does not expire");
                    }
                }
                if (key.equals("taken")) {
                    brief.create(key, theirs);
                }
            });
            throwsA(InDoubtException.class, () -> late.create(key, mine));
        }
        var resumed = calls.withTimeout(Duration.ZERO).keyValue("brief").resumed();
        throwsA(InDoubtException.class, () -> resumed.create("expired", mine));
        same(3L, brief.getStatus().getBackingStreamInfo().getStreamState().getLastSequence());
    }

    void everyday(String address, String nowhere) throws Exception {
        Connection nc = Nats.connect(options(address).build());
        var streams = nc.jetStreamManagement();
        var stream = StreamConfiguration.builder().name("full").subjects("full").maxMessages(1)
                .maximumMessageSize(100).discardPolicy(DiscardPolicy.New);
        streams.addStream(stream.build());
        nc.keyValueManagement().create(KeyValueConfiguration.builder().name("b").build());
        open(address, "b", (int) PATIENCE.toMillis());
        KeyValue bucket = nc.keyValue("b");
        byte[] x = {1};
        bucket.put("key", x);
        js.publish("full", x);
        var ninth = PublishOptions.builder().expectedLastSequence(9).build();
        var other = PublishOptions.builder().expectedStream("other").build();
        String conflict = "JSStreamWrongLastSequenceErrF";
        rejected("NATS_NO_RESPONDERS", () -> js.publish("nobody", x));
        rejected("NATS_NO_RESPONDERS", () -> js.publishAsync("nobody", x).get());
        rejected(conflict, () -> js.publish("full", x, ninth));
        rejected(conflict, () -> js.publishAsync("full", x, ninth).join());
        rejected(conflict, () -> bucket.create("key", x));
        rejected("JSStreamNotMatchErr", () -> js.publish("full", x, other));
        rejected("JSStreamStoreFailedF", () -> js.publish("full", x));
        rejected("JSStreamMessageExceedsMaximumErr", () -> js.publish("full", new byte[200]));
        rejected("NATS_MAX_PAYLOAD", () -> js.publish("full", new byte[2 << 20]));
        rejected("NATS_INVALID_SUBJECT", () -> js.publish("a b", x));
        rejected("InvalidKeyError", () -> bucket.put("a b", x));
        rejected("JSStreamNotFoundErr", () -> streams.getStreamInfo("none"));
        rejected("JSStreamNameExistErr", () -> streams.addStream(stream.subjects("y").build()));
        rejected("JSConsumerNotFoundErr", () -> streams.getConsumerInfo("full", "none"));
        rejected("NATS_NOT_FOUND", () -> js.subscribe("nobody"));
        rejected("NATS_NO_SERVER", () -> Nats.connect(nowhere));
        URI refusing = URI.create("http://" + nowhere);
        inDoubt("ECONNREFUSED", () -> new Socket(refusing.getHost(), refusing.getPort()).close());
        same(1L, streams.getStreamInfo("full").getStreamState().getLastSequence());
        same(1L, bucket.get("key").getRevision());
        publishes(nc);
        creates(bucket);
        createsWithTtl(nc);

        // By default, jnats cancels the future without saying that there were no responders.
        inDoubt("ECANCELED", () -> nc.request("nobody", x).get());
        Duration brief = Duration.ofMillis(50);
        var tuned = Nats.connect(
                options(address).reportNoResponders().requestCleanupInterval(brief).build());
        rejected("No Responders", () -> tuned.requestWithTimeout("nobody", x, PATIENCE).get());
        nc.subscribe("silent");
        nc.flush(PATIENCE);
        var hasty = nc.jetStream(JetStreamOptions.builder().requestTimeout(brief).build());
        inDoubt("NATS_TIMEOUT", () -> hasty.publish("silent", x));
        inDoubt("NATS_TIMEOUT", () -> tuned.request("silent", x).get());
        inDoubt("NATS_TIMEOUT", () -> tuned.jetStream().publishAsync("silent", x).join());
        var pending = nc.request("silent", x);
        inDoubt("CALLER_TIMEOUT", () -> pending.get(1, TimeUnit.MILLISECONDS));
        nc.close();
        inDoubt("NATS_CONNECTION_CLOSED", pending::get);
        inDoubt("NATS_CONNECTION_CLOSED", () -> hasty.publish("full", x));
        connection.close();
        rejected("CLOSED", () -> calls.publish("orders.a", x));
    }
}
