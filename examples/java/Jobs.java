import derrno.*;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.CreateMode;

/** Exactly-once writes with Curator. docs/JAVA.md explains them. */
class Jobs {
    static void run(CuratorFramework curator, byte[] job, byte[] me) throws Exception {
        var zk = RetryingCurator.of(curator);
        zk.createOnce("/job-17", job); // fails if the node exists with other data
        zk.createSequentialOnce("/queue", job); // consumers may delete it at any time
        zk.claim("/leader", me, CreateMode.EPHEMERAL); // fails if another session has the name

        var mutex = new RetryingCurator.Mutex(curator, "/lock");
        mutex.acquire();
        try {
            zk.setLocked(mutex.node(), "/job-17", me); // fails if the lock has been lost
        } finally {
            mutex.release();
        }
    }
}
