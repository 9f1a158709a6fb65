import static org.apache.zookeeper.CreateMode.*;
import static org.apache.zookeeper.ZooDefs.Ids.*;

import derrno.*;
import java.util.List;
import org.apache.zookeeper.*;

class ZooKeeperDriver extends Driver {
    private ZooKeeperWrites writes;
    private String root;
    private String lock;

    public static void main(String[] args) {
        new ZooKeeperDriver().run(args);
    }

    void open(String address, String name, int timeoutMs) throws Exception {
        var opened = writes = new ZooKeeperWrites(address, timeoutMs);
        client = () -> opened.handle().close();
        root = "/" + name;
        READ.run(() -> opened.handle().exists("/", false));
    }

    void lock() throws Exception {
        lock = create(root + "/lock/holder-", EPHEMERAL_SEQUENTIAL);
    }

    void write(String write, String key, Fact... facts) throws Exception {
        switch (write) {
            case "recipe" -> writes.create(root, key, key.getBytes(), facts);
            case "locked" -> writes.setLocked(lock, root + "/data", key.getBytes(), facts);
            default -> PLAIN.withFacts(Fact.SENT_ONCE)
                    .run(() -> create(root + "/" + key + "-", PERSISTENT_SEQUENTIAL));
        }
    }

    private String create(String path, CreateMode mode) throws Exception {
        return writes.handle().create(path, null, OPEN_ACL_UNSAFE, mode);
    }

    void everyday(String address, String nowhere) throws Exception {
        open(address, "", (int) PATIENCE.toMillis());
        ZooKeeper zk = writes.handle();
        create("/p", PERSISTENT);
        create("/p/ephemeral", EPHEMERAL);
        zk.create("/p/readonly", null, READ_ACL_UNSAFE, PERSISTENT);
        var before = zk.exists("/p", false);
        rejected("NONODE", () -> zk.setData("/none", null, -1));
        rejected("NODEEXISTS", () -> create("/p", PERSISTENT));
        rejected("BADVERSION", () -> zk.setData("/p", null, 7));
        rejected("BADVERSION",
                () -> zk.multi(List.of(Op.setData("/p", null, 0), Op.check("/", 7))));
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
        zk.close();
        inDoubt("SESSIONEXPIRED", () -> zk.setData("/p", null, -1));
    }
}
