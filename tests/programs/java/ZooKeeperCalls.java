import static org.apache.zookeeper.CreateMode.*;
import static org.apache.zookeeper.ZooDefs.Ids.*;

import derrno.*;
import java.time.Duration;
import java.util.*;
import org.apache.zookeeper.*;
import org.apache.zookeeper.KeeperException.*;

/** The ready-made calls on a healthy server, for both clients. */
class ZooKeeperCalls {
    private static final byte[] MINE = {1};
    private static final byte[] THEIRS = {2};
    private static final int MAX_SIZE = 0xfffff;

    /** {@code raw} reads the server in another session, where the wrapper's root is {@code at}. */
    static void check(Driver test, RetryingZooKeeper zk, ZooKeeper raw, String at)
            throws Exception {
        badInput(test, zk, raw);
        test.same("/once", zk.createOnce("/once", MINE));
        test.same("/once", zk.createOnce("/once", MINE));
        test.same("/once", zk.resumed().createOnce("/once", MINE));
        test.throwsA(NodeExistsException.class, () -> zk.createOnce("/once", THEIRS));
        test.throwsA(NodeExistsException.class, () -> zk.resumed().claim("/once", THEIRS));
        test.throwsA(NoNodeException.class, () -> zk.createOnce("/absent/once", MINE));
        raw.setData(at + "/once", THEIRS, -1); // this hides who created it
        test.throwsA(NodeExistsException.class, () -> zk.createOnce("/once", MINE));
        test.throwsA(InDoubtException.class, () -> zk.resumed().createOnce("/once", MINE));

        zk.claim("/leader", MINE, EPHEMERAL);
        zk.claim("/leader", MINE, EPHEMERAL);
        test.throwsA(NodeExistsException.class, () -> zk.claim("/leader", MINE));
        raw.create(at + "/former", MINE, OPEN_ACL_UNSAFE, EPHEMERAL);
        test.throwsA(NodeExistsException.class, () -> zk.claim("/former", MINE, EPHEMERAL));
        test.throwsA(IllegalArgumentException.class, () -> zk.claim("/a", MINE, CONTAINER));

        zk.withAcl(READ_ACL_UNSAFE).createOnce("/guarded", MINE);
        test.same(READ_ACL_UNSAFE, raw.getACL(at + "/guarded", null));

        zk.createOnce("/jobs", MINE);
        String job = zk.createSequentialOnce("/jobs", MINE, "a").orElseThrow();
        raw.delete(at + job, -1); // as a consumer does
        test.same(Optional.empty(), zk.resumed().createSequentialOnce("/jobs", MINE, "a"));
        test.same(List.of(), raw.getChildren(at + "/jobs", false));
        test.throwsA(InDoubtException.class,
                () -> zk.resumed().createSequentialOnce("/jobs", MINE));
        test.throwsA(NoNodeException.class, () -> zk.createSequentialOnce("/absent", MINE));

        String lock = raw.create(at + "/lock-", null, OPEN_ACL_UNSAFE, EPHEMERAL_SEQUENTIAL)
                .substring(at.length());
        test.same(1, zk.setLocked(lock, "/jobs", THEIRS).getVersion());
        test.throwsA(IllegalArgumentException.class, () -> zk.setLocked("/once", "/jobs", MINE));
        sizeLimit(test, zk, raw, at, lock);
        raw.delete(at + lock, -1);
        test.throwsA(NoNodeException.class, () -> zk.setLocked(lock, "/jobs", MINE));
        test.same(1, raw.exists(at + "/jobs", false).getVersion());
    }

    private static void badInput(Driver test, RetryingZooKeeper zk, ZooKeeper raw)
            throws Exception {
        long before = lastTransaction(raw);
        for (BadInput bad : BadInput.load(false)) {
            test.throwsA(IllegalArgumentException.class, () -> call(zk, bad));
            test.throwsA(InDoubtException.class, () -> call(zk.resumed(), bad));
        }
        test.same(before + 1, lastTransaction(raw)); // a rejected write would have a number too
    }

    private static long lastTransaction(ZooKeeper raw) throws Exception {
        return raw.setData("/", null, -1).getMzxid();
    }

    private static void call(RetryingZooKeeper zk, BadInput bad) throws Exception {
        String path = bad.text("path", "/valid");
        switch (bad.call()) {
            case "create_once" -> zk.createOnce(path, bad.data());
            case "claim" -> zk.claim(path, bad.data());
            case "set_locked" -> zk.setLocked("/lock-0000000000", path, bad.data());
            case "create_sequential_once" ->
                    zk.createSequentialOnce(path, bad.data(), bad.text("id", "valid"));
            default -> throw new AssertionError("unknown case: " + bad);
        }
    }

    private interface Sized {
        void write(byte[] data) throws Exception;
    }

    /** The largest data that a call accepts is stored and readable. One more byte is too much. */
    private static void sizeLimit(Driver test, RetryingZooKeeper zk, ZooKeeper raw, String at,
            String lock) throws Exception {
        String longPath = "/" + "x".repeat(100);
        largest(data -> zk.createOnce("/s", data)); // limited by the response to a read
        raw.getData(at + "/s", false, null);
        largest(data -> zk.setLocked(lock, "/s", data));
        raw.getData(at + "/s", false, null);
        largest(data -> zk.createSequentialOnce("/s", data, "a"));
        int size = largest(data -> zk.createOnce(longPath, data)); // limited by the request
        test.throwsA(IllegalArgumentException.class,
                () -> zk.withMaxRequestSize(100).createOnce("/small", new byte[100]));
        var raised = zk.withMaxRequestSize(MAX_SIZE + 1).withTimeout(Duration.ZERO);
        test.throwsA(InDoubtException.class, // the server drops the connection
                () -> raised.createOnce(longPath.replace('x', 'y'), new byte[size + 1]));
        zk.createOnce("/reconnected", MINE);
    }

    private static int largest(Sized call) throws Exception {
        for (int size = MAX_SIZE; ; size--) {
            try {
                call.write(new byte[size]);
                return size;
            } catch (IllegalArgumentException tooLarge) {
                // Try one byte less.
            }
        }
    }
}
