import static derrno.Fact.*;

import derrno.*;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.data.Stat;

/** Writes in the retry loop. The client must have the policy {@link RetryingCurator#policy}. */
class Counter {
    static void reset(CuratorFramework curator, String path, int version) throws Exception {
        Retry.of(Duration.ofSeconds(30), Operation.SINGLE_WRITE.newSession()).withFacts(SENT_ONCE)
                .run(() -> curator.setData().withVersion(version).forPath(path, "0".getBytes()));
    }

    static long increment(CuratorFramework curator, String path) throws Exception {
        var sent = new AtomicBoolean(); // an attempt that fails before its write is not in doubt
        var retry = Retry.of(Duration.ofSeconds(30), Operation.SINGLE_WRITE.rereads().newSession())
                .withClassifier(e -> Derrno.fromError(e, sent.get() ? SENT_ONCE : NOT_SENT));
        return retry.call(() -> {
            sent.set(false);
            Stat stat = new Stat();
            byte[] old = curator.getData().storingStatIn(stat).forPath(path);
            long next = Long.parseLong(new String(old)) + 1;
            sent.set(true);
            curator.setData().withVersion(stat.getVersion()).forPath(path, ("" + next).getBytes());
            return next;
        });
    }
}
