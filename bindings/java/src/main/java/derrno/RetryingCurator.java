package derrno;

import static java.util.Objects.requireNonNull;

import java.util.List;
import org.apache.curator.RetryLoop;
import org.apache.curator.RetryPolicy;
import org.apache.curator.RetrySleeper;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.proto.CreateRequest;

/** Exactly-once writes with Curator, and a retry policy for using Curator inside {@link Retry}. */
public final class RetryingCurator {
    private RetryingCurator() {}

    /**
     * Wraps a client, with a timeout of 30 seconds. The calls work with any retry policy, because
     * they bypass it. They use the client's namespace, ACL provider, compression and schemas, and
     * continue in a new session.
     *
     * @param curator a client that has been started, and remains yours to use and to close
     * @return the wrapper
     */
    public static RetryingZooKeeper of(CuratorFramework curator) {
        return RetryingZooKeeper.of(new Client(curator), true);
    }

    /**
     * Turns a retry policy off for the writes that {@link Retry} runs, which makes {@link
     * Fact#SENT_ONCE} true for them. Otherwise, Curator can store a write twice and report success.
     * Reads, locks and other calls outside the loop keep their retries.
     *
     * <p>Call Curator on the attempt's own thread. Curator does not say who started a background
     * operation, so none is retried that may belong to an attempt: one that started after a running
     * attempt did, or before an attempt failed.
     *
     * <p>Keep {@code withProtection()} outside the loop: it needs Curator's retries, and deletes
     * its node without them. {@code inBackground()} returns before the server has responded, so the
     * attempt must wait for the callback, and throw if its code is an error.
     *
     * @param usual the policy for everything else
     * @return the policy to build the client with
     */
    public static RetryPolicy policy(RetryPolicy usual) {
        requireNonNull(usual, "usual");
        return new RetryPolicy() {
            @Override
            public boolean allowRetry(int retries, long elapsedMs, RetrySleeper sleeper) {
                // A background operation is its own sleeper.
                boolean isOff = sleeper == RetryLoop.getDefaultRetrySleeper()
                        ? RunningWrites.includeThisThread()
                        : RunningWrites.mayHaveStarted(elapsedMs);
                return !isOff && usual.allowRetry(retries, elapsedMs, sleeper);
            }

            @Override
            public boolean allowRetry(Throwable error) {
                return usual.allowRetry(error);
            }
        };
    }

    /** Curator's mutex, which also reveals its node, for {@link RetryingZooKeeper#setLocked}. */
    public static final class Mutex extends InterProcessMutex {
        /**
         * Creates a mutex that is not yet acquired.
         *
         * @param curator the client
         * @param path the lock's directory
         */
        public Mutex(CuratorFramework curator, String path) {
            super(curator, path);
        }

        /**
         * Returns the node with which this thread acquired the lock.
         *
         * @return its path; the node is gone if the session has since expired
         * @throws IllegalStateException if this thread has not acquired the lock
         */
        public String node() {
            String node = getLockPath();
            if (node == null) {
                throw new IllegalStateException("this thread has not acquired the lock");
            }
            return node;
        }
    }

    private static final class Client extends RetryingZooKeeper.Client {
        private final CuratorFramework curator;

        Client(CuratorFramework curator) {
            super(curator.getZookeeperClient()::getZooKeeper);
            this.curator = curator;
        }

        @Override
        Op create(String path, byte[] data, List<ACL> acl, CreateMode mode) throws Exception {
            var request = request(curator, path, data);
            // Outside a transaction, Curator gives its ACL provider the path with the namespace.
            List<ACL> effective = acl != null || curator.getNamespace().isEmpty()
                    ? acl
                    : request(curator.usingNamespace(null), request.getPath(), data).getAcl();
            effective = effective == null ? request.getAcl() : effective;
            curator.getSchemaSet().getSchema(path).validateCreate(mode, path, data, effective);
            return Op.create(request.getPath(), request.getData(), effective, mode);
        }

        private static CreateRequest request(CuratorFramework curator, String path, byte[] data)
                throws Exception {
            Op op = curator.transactionOp().create().forPath(path, data).get();
            return (CreateRequest) op.toRequestRecord();
        }

        @Override
        Op setData(String path, byte[] data) throws Exception {
            curator.getSchemaSet().getSchema(path).validateGeneral(path, data, null);
            return curator.transactionOp().setData().forPath(path, data).get();
        }

        @Override
        Op check(String path) throws Exception {
            return curator.transactionOp().check().forPath(path).get();
        }

        @Override
        byte[] read(ZooKeeper handle, String path, Stat stat) throws Exception {
            return curator.getData().storingStatIn(stat).forPath(path);
        }
    }
}
