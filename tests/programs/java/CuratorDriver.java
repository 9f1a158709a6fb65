import derrno.*;
import dev.failsafe.Failsafe;
import java.util.Collections;
import java.util.concurrent.*;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.curator.framework.*;
import org.apache.curator.retry.*;
import org.apache.zookeeper.*;
import org.apache.zookeeper.KeeperException.Code;

class CuratorDriver extends Driver {
    private static final int INCREMENTS = 200;

    private CuratorFramework curator;
    private CuratorWrites.FencedMutex mutex;
    private String root;

    public static void main(String[] args) {
        new CuratorDriver().run(args);
    }

    void open(String address, String name, int timeoutMs) throws Exception {
        boolean resends = System.getenv("MATRIX_DEFAULTS") != null;
        client = curator = CuratorFrameworkFactory.builder().connectString(address)
                .retryPolicy(resends ? new ExponentialBackoffRetry(1000, 3) : new RetryNTimes(0, 0))
                .ensembleTracker(false) // it could bypass the relay
                .sessionTimeoutMs(timeoutMs).build();
        root = "/" + name;
        curator.start();
        READ.run(() -> curator.checkExists().forPath("/"));
    }

    void lock() throws Exception {
        mutex = new CuratorWrites.FencedMutex(curator, root + "/lock");
        mutex.acquire();
    }

    void write(String write, String key, Fact... facts) throws Exception {
        Retry plain = PLAIN.withFacts(Fact.SENT_ONCE);
        var mode = CreateMode.PERSISTENT_SEQUENTIAL;
        String path = root + "/" + key + "-";
        switch (write) {
            case "recipe" -> CuratorWrites.enqueue(curator, root, key, key.getBytes(), facts);
            case "locked" -> mutex.setData(root + "/data", key.getBytes(), facts);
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
        rejected("NONODE", () -> CuratorWrites.enqueue(curator, "/no", "1", null));
        same(NumberFormatException.class, thrown(() -> Counter.increment(curator, "/")).getClass());
        rejected("BADVERSION", () -> curator.setData().withVersion(0).forPath("/count"));
        same("" + INCREMENTS, new String(curator.getData().forPath("/count")));
        curator.close();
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
        same(Effect.NOT_APPLIED, Derrno.classify(new Libraries.SoldOutException()).effect());
    }

    private final AtomicInteger attempts = new AtomicInteger();

    private Void fail(Code code) throws KeeperException {
        attempts.incrementAndGet();
        throw KeeperException.create(code);
    }
}
