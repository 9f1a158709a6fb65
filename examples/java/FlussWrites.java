import derrno.*;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.fluss.client.admin.Admin;
import org.apache.fluss.client.table.writer.UpsertWriter;
import org.apache.fluss.metadata.*;
import org.apache.fluss.row.InternalRow;

/** Exactly-once writes with the Fluss client. docs/JAVA.md explains them. */
class FlussWrites {
    /** Add these to the connection's settings, or a full buffer blocks a write indefinitely. */
    static final Map<String, String> SETTINGS = Map.of("client.writer.buffer.wait-timeout", "20s");

    static final Retry CREATE = Retry.of(Duration.ofSeconds(60), Operation.UNIQUE)
            .withDedupWindow(ChronoUnit.FOREVER.getDuration()); // a table's name does not expire

    /** Pass {@code CREATE}, or {@code CREATE.resumed()} after a call that ended in doubt. */
    static void createTable(
            Retry retry, Admin admin, TablePath path, TableDescriptor.Builder table, String id)
            throws Exception {
        var marked = table.customProperty("request", id).build();
        retry.run(() -> admin.createTable(path, marked, false).get(20, TimeUnit.SECONDS), () -> {
            var stored = admin.getTableInfo(path).get(20, TimeUnit.SECONDS);
            boolean isOurs = id.equals(stored.getCustomProperties().toMap().get("request"));
            return isOurs ? Verification.found(null) : Verification.notFound();
        });
    }

    static final Retry INSERT = Retry.of(Duration.ofMinutes(2), Operation.IDEMPOTENT.newSession());

    /** The table must have a primary key, and the merge engine first_row or versioned. */
    static void insert(Retry retry, UpsertWriter writer, InternalRow row) throws Exception {
        retry.run(() -> writer.upsert(row).get(20, TimeUnit.SECONDS));
    }
}
