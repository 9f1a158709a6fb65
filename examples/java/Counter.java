import static derrno.Fact.*;

import derrno.*;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.curator.framework.*;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.Stat;

public class Counter {
    public static void main(String[] args) throws Exception {
        // This policy turns Curator's hidden resends off, which makes SENT_ONCE true.
        try (var curator = CuratorFrameworkFactory.newClient(args[0], new RetryNTimes(0, 0))) {
            curator.start();
            try {
                curator.create().forPath("/visits", "0".getBytes());
            } catch (KeeperException error) {
                Status status = Derrno.classify(error, SENT_ONCE);
                System.out.println(status + ": " + status.kind() + ", " + status.effect());
            }
            try {
                System.out.println("visit " + increment(curator, "/visits"));
            } catch (InDoubtException error) {
                System.out.println("this visit may have been counted: " + error.getCause());
            }
        }
    }

    static long increment(CuratorFramework curator, String path) throws Exception {
        var sent = new AtomicBoolean(); // an attempt that fails before its write is not in doubt
        Retry retry = Retry.of(Duration.ofSeconds(30), Operation.WRITE.rereads().newSession())
                .withClassifier(e -> Derrno.classify(e, sent.get() ? SENT_ONCE : NOT_SENT));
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
