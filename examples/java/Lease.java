import derrno.*;
import io.nats.client.Connection;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** A lease in a NATS bucket. docs/JAVA.md explains it. */
class Lease {
    static void hold(Connection nc, byte[] me, BooleanSupplier step) throws Exception {
        var js = RetryingJetStream.of(nc).withTimeout(Duration.ofSeconds(5));
        var leases = js.keyValue("leases"); // a bucket whose TTL is 30 seconds
        long revision = leases.create("leader", me); // throws if another client has the key
        while (step.getAsBoolean()) { // each step is much shorter than the TTL
            revision = leases.update("leader", me, revision); // throws if the lease is lost
        }
        leases.delete("leader", revision);
    }
}
