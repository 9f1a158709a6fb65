import derrno.*;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.apache.zookeeper.KeeperException;

public class Visits {
    public static void main(String[] args) throws Exception {
        var policy = RetryingCurator.policy(new ExponentialBackoffRetry(1000, 3));
        try (var curator = CuratorFrameworkFactory.newClient(args[0], policy)) {
            curator.start();
            try {
                curator.create().forPath("/visits", "0".getBytes());
            } catch (KeeperException error) {
                Status status = Derrno.fromError(error);
                System.out.println(status + ": " + status.kind() + ", " + status.doubt());
            }
        }
    }
}
