import derrno.*;
import io.nats.client.*;
import io.nats.client.api.*;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

class NatsDriver extends Driver {
    private static final Duration WINDOW = Duration.ofMinutes(2);

    private Connection connection;
    private JetStream js;
    private KeyValue bucket;
    private String address;
    private String name;
    private int timeoutMs;

    public static void main(String[] args) {
        new NatsDriver().run(args);
    }

    private static Options.Builder options(String address) {
        return Options.builder().server(address).connectionTimeout(PATIENCE)
                .requestCleanupInterval(PATIENCE); // also the timeout of publishAsync
    }

    void open(String address, String name, int timeoutMs) {
        this.address = address;
        this.name = name;
        this.timeoutMs = timeoutMs;
    }

    /** Connects at the first write, because only the recipe changes the default buffer. */
    private void connect(String write) throws Exception {
        var options = options(address).connectionTimeout(timeoutMs); // also that of a request
        if (write.equals("recipe")) {
            options.reconnectBufferSize(0);
        }
        client = connection = Nats.connect(options.build());
        js = connection.jetStream();
        bucket = connection.keyValue(name);
    }

    void write(String write, String key, Fact... facts) throws Exception {
        if (client == null) {
            connect(write);
        }
        String subject = name + "." + key;
        byte[] data = key.getBytes();
        switch (write) {
            case "recipe" -> NatsWrites.publish(connection, subject, data, key, WINDOW, facts);
            case "create" -> NatsWrites.create(bucket, key, data, facts);
            case "async" -> PLAIN.run(
                    () -> js.publishAsync(subject, data).get(timeoutMs, TimeUnit.MILLISECONDS));
            default -> PLAIN.run(() -> js.publish(subject, data));
        }
    }

    void everyday(String address, String nowhere) throws Exception {
        Connection nc = Nats.connect(options(address).build());
        var streams = nc.jetStreamManagement();
        var stream = StreamConfiguration.builder().name("full").subjects("full").maxMessages(1)
                .maximumMessageSize(100).discardPolicy(DiscardPolicy.New);
        streams.addStream(stream.build());
        nc.keyValueManagement().create(KeyValueConfiguration.builder().name("b").build());
        open(address, "b", (int) PATIENCE.toMillis());
        connect("recipe");
        byte[] x = {1};
        for (Exception refusal : new Exception[] {
                thrown(() -> NatsWrites.publish(nc, "full", x, "buffered", WINDOW)),
                thrown(() -> NatsWrites.publish(connection, "full", x, "", WINDOW))}) {
            same(true, refusal instanceof IllegalArgumentException);
        }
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
        rejected(conflict, () -> NatsWrites.create(bucket, "key", new byte[2], Fact.UNREPLICATED));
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
        same(1L, streams.getStreamInfo("full").getStreamState().getLastSequence());
        same(1L, bucket.get("key").getRevision());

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
    }
}
