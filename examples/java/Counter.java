import derrno.*;
import java.time.Duration;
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
                Status status = Derrno.classify(error, Fact.SENT_ONCE);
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
        Retry retry = Retry.of(Duration.ofSeconds(30), Operation.WRITE.rereads().newSession());
        Retry read = Retry.of(Duration.ofSeconds(30), Operation.READ.newSession());
        return retry.withFacts(Fact.SENT_ONCE).call(() -> {
            Stat stat = new Stat();
            byte[] old = read.call(() -> curator.getData().storingStatIn(stat).forPath(path));
            long next = Long.parseLong(new String(old)) + 1;
            curator.setData().withVersion(stat.getVersion()).forPath(path, ("" + next).getBytes());
            return next;
        });
    }
}
