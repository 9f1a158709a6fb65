import derrno.*;
import dev.failsafe.Failsafe;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.*;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.curator.framework.*;
import org.apache.curator.framework.imps.DefaultACLProvider;
import org.apache.curator.retry.*;
import org.apache.zookeeper.*;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.data.ACL;

class CuratorDriver extends Driver {
    private static final int INCREMENTS = 200;

    private CuratorFramework curator;
    private RetryingCurator.Mutex mutex;
    private String root;

    public static void main(String[] args) {
        new CuratorDriver().run(args);
    }

    /** The ready-made calls run with the usual policy, because this one leaves it on for them. */
    private static CuratorFrameworkFactory.Builder builder(String address) {
        var usual = new ExponentialBackoffRetry(1000, 3);
        boolean resends = System.getenv("MATRIX_DEFAULTS") != null;
        return CuratorFrameworkFactory.builder().connectString(address)
                .retryPolicy(resends ? usual : RetryingCurator.policy(usual))
                .ensembleTracker(false); // it could bypass the relay
    }

    void open(String address, String name, int timeoutMs) throws Exception {
        client = curator = builder(address).sessionTimeoutMs(timeoutMs).build();
        root = "/" + name;
        curator.start();
        READ.run(() -> curator.checkExists().forPath("/"));
    }

    void lock() throws Exception {
        mutex = new RetryingCurator.Mutex(curator, root + "/lock");
        mutex.acquire();
    }

    void write(String write, String key, How how) throws Exception {
        var calls = RetryingCurator.of(curator).withTimeout(PATIENCE);
        var zk = how.isResumed() ? calls.resumed() : calls;
        Retry plain = how.plain().withFacts(Fact.SENT_ONCE);
        var mode = CreateMode.PERSISTENT_SEQUENTIAL;
        String path = root + "/" + key + "-";
        switch (write) {
            case "recipe" -> zk.createOnce(root + "/" + key, key.getBytes());
            case "sequential" -> zk.createSequentialOnce(root, key.getBytes(), key);
            case "claim" -> zk.claim(root + "/" + key, key.getBytes());
            case "locked" -> zk.setLocked(mutex.node(), root + "/data", key.getBytes());
            case "background" -> plain.run(() -> createInBackground(path, mode));
            default -> plain.run(() -> curator.create().withMode(mode).forPath(path));
        }
    }

    private void createInBackground(String path, CreateMode mode) throws Exception {
        var code = new CompletableFuture<Integer>();
        curator.create().withMode(mode)
                .inBackground((unused, event) ->
                        code.complete(event.getResultCode())).forPath(path);
        if (code.get() != 0) {
            throw KeeperException.create(Code.get(code.get()));
        }
    }

    void everyday(String address, String nowhere) throws Exception {
        open(address, "", (int) PATIENCE.toMillis());
        curator.create().forPath("/count", "0".getBytes());
        Callable<Long> increment = () -> Counter.increment(curator, "/count");
        var pool = Executors.newFixedThreadPool(4);
        for (var result : pool.invokeAll(Collections.nCopies(INCREMENTS, increment))) {
            result.get();
        }
        rejected("NODEEXISTS", () -> curator.create().forPath("/count"));
        rejected("NODEEXISTS", () -> createInBackground("/count", CreateMode.PERSISTENT));
        rejected("NONODE", () -> pool.submit(() -> curator.delete().forPath("/none")).get());
        curator.create().forPath("/text", "a".getBytes());
        throwsA(NumberFormatException.class, () -> Counter.increment(curator, "/text"));
        rejected("BADVERSION", () -> Counter.reset(curator, "/count", 0));
        same("" + INCREMENTS, new String(curator.getData().forPath("/count")));
        calls(address);
        var calls = RetryingCurator.of(curator);
        curator.close();
        throwsA(IllegalStateException.class, () -> calls.createOnce("/late", new byte[0]));
        inDoubt("CLOSING", () -> curator.create().forPath("/late"));

        var failsafe = Failsafe.with(Libraries.FAILSAFE);
        var resilience4j = io.github.resilience4j.retry.Retry.of("", Libraries.RESILIENCE4J);
        rejected("THROTTLEDOP", () -> failsafe.run(() -> fail(Code.THROTTLEDOP)));
        same(3, attempts.getAndSet(0));
        inDoubt("CONNECTIONLOSS", () -> failsafe.run(() -> fail(Code.CONNECTIONLOSS)));
        same(1, attempts.getAndSet(0));
        same("done", failsafe.get(() -> "done"));
        thrown(() -> resilience4j.executeCallable(() -> fail(Code.CONNECTIONLOSS)));
        same(3, attempts.getAndSet(0));
        rejected("NONODE", () -> resilience4j.executeCallable(() -> fail(Code.NONODE)));
        same(1, attempts.getAndSet(0));
        same(Effect.NOT_APPLIED, Derrno.fromError(new Libraries.SoldOutException()).effect());
    }

    private void calls(String address) throws Exception {
        ZooKeeper raw = curator.getZookeeperClient().getZooKeeper();
        try (var spaced = builder(address).namespace("space").build()) {
            spaced.start();
            spaced.create().forPath("/queue");
            ZooKeeperCalls.check(this, RetryingCurator.of(spaced), raw, "/space");
            spaced.delete().forPath("/leader");
            Jobs.run(spaced, new byte[] {1}, new byte[] {2});
            same(1, raw.exists("/space/job-17", false).getVersion());
            same(1, raw.getChildren("/space/queue", false).size());
        }
        var provider = new DefaultACLProvider() {
            @Override
            public List<ACL> getAclForPath(String path) {
                return path.equals("/space/zip") ? ZooDefs.Ids.READ_ACL_UNSAFE : getDefaultAcl();
            }
        };
        var custom = builder(address).namespace("space").aclProvider(provider).enableCompression();
        try (var compressing = custom.build()) {
            compressing.start();
            var zk = RetryingCurator.of(compressing);
            zk.createOnce("/zip", new byte[2 << 20]);
            zk.createOnce("/zip", new byte[2 << 20]);
            same(2 << 20, compressing.getData().forPath("/zip").length);
            same(ZooDefs.Ids.READ_ACL_UNSAFE, raw.getACL("/space/zip", null));
        }
    }

    private final AtomicInteger attempts = new AtomicInteger();

    private Void fail(Code code) throws KeeperException {
        attempts.incrementAndGet();
        throw KeeperException.create(code);
    }
}
