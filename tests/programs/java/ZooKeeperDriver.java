import static org.apache.zookeeper.CreateMode.*;
import static org.apache.zookeeper.ZooDefs.Ids.*;

import derrno.*;
import java.time.Duration;
import java.util.List;
import org.apache.zookeeper.*;

class ZooKeeperDriver extends Driver {
    private Sessions sessions;
    private RetryingZooKeeper calls;
    private String root;
    private String lock;

    public static void main(String[] args) {
        new ZooKeeperDriver().run(args);
    }

    void open(String address, String name, int timeoutMs) throws Exception {
        var opened = sessions = new Sessions(address, timeoutMs);
        calls = RetryingZooKeeper.of(opened).withTimeout(PATIENCE);
        client = () -> opened.call().close();
        root = "/" + name;
        READ.run(() -> opened.call().exists("/", false));
    }

    void lock() throws Exception {
        lock = create(root + "/lock/holder-", EPHEMERAL_SEQUENTIAL);
    }

    void write(String write, String key, How how) throws Exception {
        var zk = how.isResumed() ? calls.resumed() : calls;
        switch (write) {
            case "recipe" -> zk.createOnce(root + "/" + key, key.getBytes());
            case "sequential" -> zk.createSequentialOnce(root, key.getBytes(), key);
            case "locked" -> zk.setLocked(lock, root + "/data", key.getBytes());
            default -> how.plain().withFacts(Fact.SENT_ONCE)
                    .run(() -> create(root + "/" + key + "-", PERSISTENT_SEQUENTIAL));
        }
    }

    private String create(String path, CreateMode mode) throws Exception {
        return sessions.call().create(path, null, OPEN_ACL_UNSAFE, mode);
    }

    void everyday(String address, String nowhere) throws Exception {
        open(address, "", (int) PATIENCE.toMillis());
        ZooKeeper zk = sessions.call();
        create("/p", PERSISTENT);
        create("/p/ephemeral", EPHEMERAL);
        zk.create("/p/readonly", null, READ_ACL_UNSAFE, PERSISTENT);
        var before = zk.exists("/p", false);
        rejected("NONODE", () -> zk.setData("/none", null, -1));
        rejected("NODEEXISTS", () -> create("/p", PERSISTENT));
        rejected("BADVERSION", () -> zk.setData("/p", null, 7));
        rejected("BADVERSION",
                () -> zk.multi(List.of(Op.setData("/p", null, 0), Op.check("/", 7))));
        var ops = List.of(Op.setData("/p", null, 0), Op.check("/", 7), Op.delete("/p", -1));
        var statuses = throwsA(KeeperException.class, () -> zk.multi(ops)).getResults().stream()
                .map(result -> ((OpResult.ErrorResult) result).getErr())
                .map(code -> Derrno.fromMultiError(code, Fact.SENT_ONCE))
                .map(status -> status.kind() + " " + status.effect());
        same(List.of("ABORTED NOT_APPLIED", "CONFLICT NOT_APPLIED", "ABORTED NOT_APPLIED"),
                statuses.toList());
        rejected("NOTEMPTY", () -> zk.delete("/p", -1));
        rejected("NOCHILDRENFOREPHEMERALS", () -> create("/p/ephemeral/child", PERSISTENT));
        rejected("NOAUTH", () -> zk.setData("/p/readonly", null, -1));
        rejected("INVALIDACL", () -> zk.create("/p/acl", null, CREATOR_ALL_ACL, PERSISTENT));
        same(before, zk.exists("/p", false));
        // Other libraries throw an IllegalArgumentException with the same words.
        inDoubt("UNLISTED", () -> create("no-slash", PERSISTENT));
        inDoubt("CONNECTIONLOSS", () -> zk.setData("/p", new byte[2 << 20], -1));
        inDoubt("CONNECTIONLOSS", () -> new ZooKeeper(nowhere, 60_000, e -> {}).delete("/p", -1));
        READ.run(() -> zk.exists("/", false));

        var other = new Sessions(address, (int) PATIENCE.toMillis()).call();
        READ.run(() -> other.exists("/", false));
        var fixed = RetryingZooKeeper.of(zk);
        ZooKeeperCalls.check(this, fixed, other, "");
        other.close();
        var down = RetryingZooKeeper.of(new Sessions(nowhere, 60_000)).withTimeout(Duration.ZERO);
        rejected("CONNECTIONLOSS", () -> down.createOnce("/down", new byte[0]));
        zk.close();
        rejected("SESSIONEXPIRED", () -> fixed.createOnce("/closed", new byte[0]));
        calls.createOnce("/renewed", new byte[0]);
        sessions.call().close();
        inDoubt("SESSIONEXPIRED", () -> zk.setData("/p", null, -1));
    }
}
