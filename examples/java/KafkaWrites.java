import derrno.*;
import java.time.Duration;
import org.apache.kafka.clients.producer.*;

/** A write that is never duplicated. docs/JAVA.md explains it. */
class KafkaWrites {
    static <K, V> void send(Producer<K, V> producer, ProducerRecord<K, V> record) throws Exception {
        Retry.of(Duration.ofMinutes(2), Operation.SINGLE_WRITE)
                .run(() -> producer.send(record).get());
    }
}
