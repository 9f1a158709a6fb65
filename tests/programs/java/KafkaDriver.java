import derrno.*;
import java.util.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.*;

class KafkaDriver extends Driver {
    private Producer<String, String> producer;
    private String address;
    private int timeoutMs;

    public static void main(String[] args) {
        new KafkaDriver().run(args);
    }

    private static Producer<String, String> producer(String address, Map<String, Object> more) {
        var settings = new HashMap<>(more);
        settings.put("bootstrap.servers", address);
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    void open(String address, String name, int timeoutMs) {
        this.address = address;
        this.timeoutMs = timeoutMs;
    }

    /** The writes differ only in whether the delivery timeout ends before the fault does. */
    Object write(String write, String key, How how) throws Exception {
        if (client == null) {
            int deliveryMs = timeoutMs + (write.equals("plain") ? 100 : (int) PATIENCE.toMillis());
            client = producer = producer(
                    address,
                    Map.of("request.timeout.ms", timeoutMs, "delivery.timeout.ms", deliveryMs));
        }
        KafkaWrites.send(producer, new ProducerRecord<>(write, key, key));
        return null;
    }

    private static void send(Producer<String, String> to, String topic, int size) throws Exception {
        to.send(new ProducerRecord<>(topic, "x".repeat(size))).get();
    }

    /** systems/kafka/live/brokers.py has created the topic. */
    void everyday(String address, String nowhere) throws Exception {
        String topic = "everyday";
        Map<String, Object> config =
                Map.of("bootstrap.servers", address, "auto.offset.reset", "none");
        Admin admin = Admin.create(config);
        rejected(
                "TOPIC_ALREADY_EXISTS",
                () -> admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1)))
                        .all()
                        .get());
        inDoubt(
                "INVALID_REPLICATION_FACTOR",
                () -> admin.createTopics(List.of(new NewTopic("wide", 1, (short) 9)))
                        .all()
                        .get());
        inDoubt(
                "UNKNOWN_TOPIC_OR_PARTITION",
                () -> admin.deleteTopics(List.of("none")).all().get());

        producer = producer(address, Map.of());
        send(producer, topic, 1);
        rejected("MESSAGE_TOO_LARGE", () -> send(producer, topic, 9000));
        same(
                false,
                Derrno.fromError(thrown(() -> send(producer, topic, 2 << 20))).isInDoubt());
        rejected("INVALID_TOPIC_EXCEPTION", () -> send(producer, "a b", 1));
        for (String to : List.of(address, nowhere)) {
            try (var hasty = producer(to, Map.of("max.block.ms", 100))) {
                rejected("_TIMED_OUT", () -> send(hasty, "none", 1));
            }
        }
        producer.close();
        inDoubt("_DESTROY", () -> send(producer, topic, 1));

        var consumer = new KafkaConsumer<>(config, new LongDeserializer(), new LongDeserializer());
        var partition = new TopicPartition(topic, 0);
        consumer.assign(List.of(partition));
        same(1L, consumer.endOffsets(List.of(partition)).get(partition));
        rejected("_AUTO_OFFSET_RESET", () -> consumer.poll(PATIENCE));
        consumer.seek(partition, 999);
        rejected("OFFSET_OUT_OF_RANGE", () -> consumer.poll(PATIENCE));
        consumer.seek(partition, 0);
        rejected("_VALUE_DESERIALIZATION", () -> consumer.poll(PATIENCE));
        consumer.wakeup();
        inDoubt("ECANCELED", () -> consumer.poll(PATIENCE));
    }
}
