import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;

import derrno.*;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.apache.zookeeper.*;

/** Exactly-once writes with ZooKeeper's own client, which never resends a request. */
class ZooKeeperWrites {
    static final Retry RETRY = Retry.of(Duration.ofSeconds(30), Operation.IDEMPOTENT.newSession())
            .withFacts(Fact.SENT_ONCE);

    private final String address;
    private final int sessionTimeoutMs;
    private ZooKeeper handle;

    ZooKeeperWrites(String address, int sessionTimeoutMs) {
        this.address = address;
        this.sessionTimeoutMs = sessionTimeoutMs;
    }

    /** A handle reconnects by itself, but must be replaced once its session has expired. */
    synchronized ZooKeeper handle() throws IOException {
        if (handle == null || !handle.getState().isAlive()) {
            handle = new ZooKeeper(address, sessionTimeoutMs, event -> {});
        }
        return handle;
    }

    void create(String parent, String id, byte[] data, Fact... facts) throws Exception {
        String path = parent + "/" + Objects.requireNonNull(id);
        RETRY.withFacts(facts).run(() -> {
            try {
                handle().create(path, data, OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            } catch (KeeperException.NodeExistsException earlierCopy) {
                // Only this request uses the ID, so it is done.
            }
        });
    }

    /** Writes only while {@code lock}, the holder's ephemeral sequential node, exists. */
    void setLocked(String lock, String path, byte[] data, Fact... facts) throws Exception {
        RETRY.withFacts(facts)
                .run(() -> handle().multi(List.of(Op.check(lock, -1), Op.setData(path, data, -1))));
    }
}
