import java.io.IOException;
import java.util.concurrent.Callable;
import org.apache.zookeeper.ZooKeeper;

/** A handle reconnects by itself, but must be replaced once its session has expired. */
class Sessions implements Callable<ZooKeeper> {
    private final String address;
    private final int sessionTimeoutMs;
    private ZooKeeper handle;
    private boolean isClosed;

    Sessions(String address, int sessionTimeoutMs) {
        this.address = address;
        this.sessionTimeoutMs = sessionTimeoutMs;
    }

    @Override
    public synchronized ZooKeeper call() throws IOException {
        if (isClosed) {
            throw new IllegalStateException("the client is closed");
        } else if (handle == null || !handle.getState().isAlive()) {
            handle = new ZooKeeper(address, sessionTimeoutMs, event -> {});
        }
        return handle;
    }

    /** Closing only the handle would let the deletion of a receipt open another session. */
    synchronized void close() throws InterruptedException {
        isClosed = true;
        if (handle != null) {
            handle.close();
        }
    }
}
