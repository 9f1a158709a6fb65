import static org.apache.zookeeper.CreateMode.*;
import static org.apache.zookeeper.ZooDefs.Ids.*;

import derrno.*;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.curator.framework.*;
import org.apache.curator.framework.imps.DefaultACLProvider;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.schema.*;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.*;
import org.apache.zookeeper.*;
import org.apache.zookeeper.KeeperException.*;
import org.apache.zookeeper.data.ACL;

/** What Curator adds to the ready-made calls. The client has a namespace, and compresses data. */
class CuratorCalls {
    private static final byte[] DATA = {1};
    private static final int SALES = 200;
    private static final int LARGE = 2 << 20;

    /** A latch that can be told to check its node, and to report a leadership that has ended. */
    private static class Latch extends LeaderLatch {
        volatile boolean isStale;

        Latch(CuratorFramework curator) {
            super(curator, "/latch");
        }

        void reconnect() {
            handleStateChange(ConnectionState.RECONNECTED);
        }

        @Override
        public boolean hasLeadership() {
            return isStale || super.hasLeadership();
        }
    }

    private final Driver test;
    private final String address;
    /** Another session, without the namespace. */
    private final ZooKeeper raw;

    private final CuratorFramework curator;
    private final RetryingCurator zk;

    CuratorCalls(Driver test, ZooKeeper raw, String address) {
        this.test = test;
        this.address = address;
        this.raw = raw;
        var provider = new DefaultACLProvider() {
            @Override
            public List<ACL> getAclForPath(String path) {
                return path.equals("/space/zip") ? READ_ACL_UNSAFE : getDefaultAcl();
            }
        };
        var schemas = List.of(Schema.builder("/kept")
                .ephemeral(Schema.Allowance.CANNOT)
                .canBeDeleted(false)
                .dataValidator((schema, path, data, acl) -> data.length != 1)
                .build());
        curator = CuratorDriver.builder(address)
                .namespace("space")
                .aclProvider(provider)
                .enableCompression()
                .schemaSet(new SchemaSet(schemas, true))
                .build();
        curator.start();
        zk = RetryingCurator.of(curator, "/receipts").withTimeout(Driver.PATIENCE);
    }

    void check(String nowhere) throws Exception {
        settings();
        examples();
        failedRelease();
        mutex();
        latch();
        foreignReceipt();
        betweenSessions(nowhere);
        curator.close();
        test.fails(IllegalStateException.class, () -> zk.delete("/config", -1));
        // Curator's own calls would wait forever to create the namespace.
        var down = CuratorDriver.builder(nowhere)
                .namespace("space")
                .retryPolicy(new RetryForever(1))
                .build();
        down.start();
        var hasty = RetryingCurator.of(down, "/receipts").withTimeout(Duration.ZERO);
        test.fails(ConnectionLossException.class, () -> hasty.create("/a", DATA, PERSISTENT));
    }

    private void foreignReceipt() throws Exception {
        var lossy = CuratorDriver.builder(address)
                .namespace("deep/space")
                .zookeeperFactory((to, timeout, watcher, readOnly) ->
                        ZooKeeperCalls.losingReplies(to, watcher))
                .build();
        lossy.start();
        var orphan = RetryingCurator.of(lossy, "/app/receipts");
        test.fails(IllegalArgumentException.class, () -> orphan.delete("/a", -1));
        var calls = RetryingCurator.of(lossy, "/twin");
        ZooKeeperCalls.settlesOnlyWithin("/deep/space", calls, test, raw);
    }

    /** In a long outage, Curator replaces its handle with one that has no session yet. */
    private void betweenSessions(String nowhere) throws Exception {
        var target = new AtomicReference<>(address);
        var client = CuratorDriver.builder(address)
                .zookeeperFactory((to, timeout, watcher, readOnly) ->
                        new ZooKeeper(target.get(), timeout, watcher))
                .build();
        client.start();
        client.blockUntilConnected();
        target.set(nowhere);
        client.getZookeeperClient().reset();
        var calls = RetryingCurator.of(client, "/receipts").withTimeout(Duration.ZERO);
        test.fails(SessionExpiredException.class, () -> calls.delete("/leader", 0));
    }

    private void settings() throws Exception {
        test.same(Optional.of("/zip"), zk.create("/zip", new byte[LARGE], PERSISTENT));
        test.same(LARGE, curator.getData().forPath("/zip").length);
        test.same(READ_ACL_UNSAFE, raw.getACL("/space/zip", null));
        test.same(0, raw.exists("/space/receipts", false).getDataLength());
        zk.create("/kept", DATA, PERSISTENT);
        test.same(Optional.of("/kept/0000000000"), zk.create("/kept/", DATA, EPHEMERAL_SEQUENTIAL));
        zk.setData("/kept", new byte[LARGE], 0);
        test.same(LARGE, curator.getData().forPath("/kept").length);

        var op = curator.transactionOp();
        var deletion = List.of(op.delete().forPath("/kept"));
        test.fails(SchemaViolation.class, () -> zk.create("/kept", DATA, EPHEMERAL));
        test.fails(SchemaViolation.class, () -> zk.setData("/kept", DATA, -1));
        test.fails(SchemaViolation.class, () -> zk.delete("/kept", -1));
        test.fails(SchemaViolation.class, () -> zk.multi(deletion));
        for (BadInput bad : BadInput.load(false)) {
            if (!bad.argument().equals("data")) { // that would be compressed
                test.throwsA(
                        IllegalArgumentException.class,
                        () -> RetryingCurator.of(curator, bad.text("receipts", "/receipts"))
                                .create(bad.text("path", "/valid"), DATA, PERSISTENT));
            }
        }
        var results = zk.multi(List.of(
                        op.setData().forPath("/kept", DATA),
                        op.create().withMode(PERSISTENT_SEQUENTIAL).forPath("/kept/n", DATA)))
                .orElseThrow();
        test.same(
                List.of(2, "/kept/n0000000001"),
                List.of(
                        results.get(0).getResultStat().getVersion(),
                        results.get(1).getResultPath()));
    }

    private void examples() throws Exception {
        zk.create("/stock", ("" + SALES).getBytes(), PERSISTENT);
        Callable<Boolean> sale = () -> Stock.sell(curator, zk);
        int sold = 0;
        var pool = Executors.newFixedThreadPool(4);
        for (var result : pool.invokeAll(Collections.nCopies(SALES + 1, sale))) {
            sold += result.get() ? 1 : 0;
        }
        test.same(SALES, sold);

        zk.create("/jobs", DATA, PERSISTENT);
        Jobs.submit(zk, "first".getBytes());
        Jobs.submit(zk, "second".getBytes());
        for (String job : List.of("first", "second", "none")) {
            test.same(job, Jobs.take(curator, zk).map(String::new).orElse("none"));
        }
        zk.create("/config", DATA, PERSISTENT);
        Jobs.configure(curator, zk, DATA);
        test.same(1, raw.exists("/space/config", false).getVersion());
        test.fails(BadVersionException.class, () -> zk.delete("/config", 0));
    }

    /** Each outcome of the example's write must survive each way in which a release fails. */
    private void failedRelease() throws Exception {
        var lossy = CuratorDriver.builder(address)
                .namespace("space")
                .zookeeperFactory((to, timeout, watcher, readOnly) ->
                        ZooKeeperCalls.losingReplies(to, watcher))
                .build();
        lossy.start();
        lossy.blockUntilConnected();
        var doubting = RetryingCurator.of(lossy, "/receipts");
        var closed = new IllegalStateException("Curator throws this once it has been closed");
        for (var failure :
                List.of(new InterruptedException(), new ConnectionLossException(), closed)) {
            int version = raw.exists("/space/config", false).getVersion();
            configure(zk, failure);
            test.same(version + 1, raw.exists("/space/config", false).getVersion());
            test.throwsA(InDoubtException.class, () -> configure(doubting, failure));
            zk.delete("/config", -1);
            test.fails(NoNodeException.class, () -> configure(zk, failure));
            zk.create("/config", DATA, PERSISTENT);
        }
        lossy.close();
    }

    /** Runs the example with a lock whose release throws {@code failure}. */
    private void configure(RetryingCurator calls, Exception failure) throws Exception {
        var pending = new AtomicReference<>(failure);
        var client = CuratorDriver.builder(address)
                .namespace("space")
                .retryPolicy(new RetryNTimes(0, 0))
                .zookeeperFactory(
                        (to, timeout, watcher, readOnly) -> failingDelete(to, watcher, pending))
                .build();
        client.start();
        client.blockUntilConnected();
        try {
            Jobs.configure(client, calls, DATA);
            test.same(failure instanceof InterruptedException, Thread.interrupted());
        } finally {
            Thread.interrupted();
            client.close();
            test.same(null, pending.get());
        }
    }

    /** Returns a handle whose blocking {@code delete} removes and throws the pending exception. */
    private static ZooKeeper failingDelete(
            String address, Watcher watcher, AtomicReference<Exception> pending) throws Exception {
        return new ZooKeeper(address, (int) Driver.PATIENCE.toMillis(), watcher) {
            @Override
            public void delete(String path, int version)
                    throws KeeperException, InterruptedException {
                Exception failure = pending.getAndSet(null);
                if (failure instanceof KeeperException error) {
                    throw error;
                } else if (failure instanceof InterruptedException error) {
                    throw error;
                }
                throw (RuntimeException) failure;
            }
        };
    }

    private void mutex() throws Exception {
        var mutex = new InterProcessMutex(curator, "/lock");
        var other = new InterProcessMutex(curator, "/other");
        test.throwsA(IllegalStateException.class, () -> zk.withLock(mutex));
        mutex.acquire();
        other.acquire();
        var locked = zk.withLock(mutex);
        var both = locked.withLock(other);
        both.setData("/config", DATA, -1);
        test.same(
                "/absent",
                test.fails(NoNodeException.class, () -> both.delete("/absent", -1))
                        .getPath());
        var check = List.of(curator.transactionOp().check().forPath("/absent"));
        var error = test.fails(NoNodeException.class, () -> both.multi(check));
        test.same(1, error.getResults().size());
        mutex.release();
        mutex.acquire();
        isLost(() -> locked.setData("/config", DATA, -1));
        isLost(() -> both.setData("/config", DATA, -1));
        Jobs.submit(zk, DATA);
        isLost(() -> Jobs.take(curator, locked));
    }

    private void latch() throws Exception {
        var former = new Latch(curator);
        var successor = new Latch(curator);
        isLost(() -> zk.withLock(former));
        former.start();
        Driver.await(former::hasLeadership);
        var term = zk.withLock(former);
        term.setData("/config", DATA, -1);
        successor.start();
        Driver.await(() -> successor.getOurPath() != null);
        String node = former.getOurPath();
        raw.delete("/space" + node, -1); // as the server does when the session expires
        Driver.await(successor::hasLeadership);
        isLost(() -> zk.withLock(former).setData("/config", DATA, -1));

        former.reconnect();
        Driver.await(() -> !node.equals(Objects.requireNonNullElse(former.getOurPath(), node)));
        isLost(() -> zk.withLock(former));
        former.isStale = true;
        isLost(() -> zk.withLock(former).setData("/config", DATA, -1));
        former.isStale = false;
        successor.close();
        Driver.await(former::hasLeadership);
        isLost(() -> term.setData("/config", DATA, -1));
        zk.withLock(former).setData("/config", DATA, -1);
    }

    private void isLost(Retry.Action<Exception> write) {
        test.same(
                Kind.FENCED,
                Derrno.fromError(test.fails(LockLostException.class, write)).kind());
    }
}
