import derrno.*;
import java.util.*;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.zookeeper.*;

/** A job queue with Curator. docs/JAVA.md explains it. */
class Jobs {
    static void submit(RetryingCurator zk, byte[] job) throws Exception {
        Optional<String> path = zk.create("/jobs/job-", job, CreateMode.PERSISTENT_SEQUENTIAL);
        System.out.println("queued " + path.orElse("under an unknown name"));
    }

    static Optional<byte[]> take(CuratorFramework curator, RetryingCurator zk) throws Exception {
        for (String name : new TreeSet<>(curator.getChildren().forPath("/jobs"))) {
            try {
                byte[] job = curator.getData().forPath("/jobs/" + name);
                zk.delete("/jobs/" + name, -1);
                return Optional.of(job);
            } catch (KeeperException.NoNodeException anotherConsumerWasFaster) {
                // Try the next job.
            }
        }
        return Optional.empty();
    }

    static void configure(CuratorFramework curator, RetryingCurator zk, byte[] config)
            throws Exception {
        var mutex = new InterProcessMutex(curator, "/lock");
        mutex.acquire();
        try {
            zk.withLock(mutex).setData("/config", config, -1);
        } finally {
            try {
                mutex.release();
            } catch (Exception error) { // it must not replace the write's outcome
                System.err.println("releasing the lock failed: " + error);
            }
        }
    }
}
