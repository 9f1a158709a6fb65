import java.io.IOException;
import java.util.concurrent.Callable;
import org.apache.zookeeper.ZooKeeper;

/** A handle reconnects by itself, but must be replaced once its session has expired. */
class Sessions implements Callable<ZooKeeper> {
    private final String address;
    private final int sessionTimeoutMs;
    private ZooKeeper handle;

    Sessions(String address, int sessionTimeoutMs) {
        this.address = address;
        this.sessionTimeoutMs = sessionTimeoutMs;
    }

    @Override
    public synchronized ZooKeeper call() throws IOException {
        if (handle == null || !handle.getState().isAlive()) {
            handle = new ZooKeeper(address, sessionTimeoutMs, event -> {});
        }
        return handle;
    }
}
