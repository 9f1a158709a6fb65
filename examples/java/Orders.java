import derrno.*;
import io.nats.client.Connection;

/** Exactly-once writes with jnats. docs/JAVA.md explains them. */
class Orders {
    static void run(Connection nc, byte[] order, byte[] me) throws Exception {
        var js = RetryingJetStream.of(nc);
        js.publish("orders.new", order); // under a random ID
        js.publish("orders.paid", order, "payment-17"); // under an ID of yours
        js.keyValue("owners").create("order-17", me); // fails if another client has the key

        try {
            js.publish("orders.shipped", order);
        } catch (InDoubtException doubt) {
            Resume resume = doubt.resume().orElseThrow(); // store id() and firstSent() if needed
            js.publish("orders.shipped", order, resume);
        }
    }
}
