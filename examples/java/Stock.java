import derrno.*;
import org.apache.curator.framework.*;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.apache.zookeeper.*;
import org.apache.zookeeper.data.Stat;

public class Stock {
    public static void main(String[] args) throws Exception {
        var policy = new ExponentialBackoffRetry(1000, 3);
        try (var curator = CuratorFrameworkFactory.newClient(args[0], policy)) {
            curator.start();
            var zk = RetryingCurator.of(curator, "/receipts");
            zk.create("/stock", "1".getBytes(), CreateMode.PERSISTENT);
            System.out.println(sell(curator, zk) + " " + sell(curator, zk)); // true false
        }
    }

    static boolean sell(CuratorFramework curator, RetryingCurator zk) throws Exception {
        while (true) {
            Stat stat = new Stat();
            byte[] data = curator.getData().storingStatIn(stat).forPath("/stock");
            int left = Integer.parseInt(new String(data));
            if (left == 0) {
                return false;
            }
            try {
                zk.setData("/stock", ("" + (left - 1)).getBytes(), stat.getVersion());
                return true;
            } catch (KeeperException.BadVersionException anotherSaleWasFaster) {
                // Read the node again.
            }
        }
    }
}
