import derrno.*;
import java.time.Duration;
import java.util.Objects;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.NodeExistsException;

/** Exactly-once writes with Curator. docs/JAVA.md explains them. */
class CuratorWrites {
    static final Retry RETRY = Retry.of(Duration.ofSeconds(30), Operation.IDEMPOTENT.newSession())
            .withFacts(Fact.SENT_ONCE); // the client has the policy RetryNTimes(0, 0)

    static void enqueue(CuratorFramework curator, String queue, String id, byte[] data,
            Fact... facts) throws Exception {
        String token = queue + "-tokens/" + Objects.requireNonNull(id);
        RETRY.withFacts(facts).run(() -> {
            try {
                curator.transaction().forOperations(
                        curator.transactionOp().create().forPath(token),
                        curator.transactionOp().create().withMode(CreateMode.PERSISTENT_SEQUENTIAL)
                                .forPath(queue + "/" + id + "-", data));
            } catch (NodeExistsException earlierCopy) {
                // Only this request uses the ID, so it is done.
            }
        });
    }

    static class FencedMutex extends InterProcessMutex {
        private final CuratorFramework curator;

        FencedMutex(CuratorFramework curator, String path) {
            super(curator, path);
            this.curator = curator;
        }

        void setData(String path, byte[] data, Fact... facts) throws Exception {
            String lock = Objects.requireNonNull(getLockPath(), "acquire the lock first");
            RETRY.withFacts(facts).run(() -> curator.transaction().forOperations(
                    curator.transactionOp().check().forPath(lock),
                    curator.transactionOp().setData().forPath(path, data)));
        }
    }
}
