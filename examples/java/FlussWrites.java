import derrno.*;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.apache.fluss.client.admin.Admin;
import org.apache.fluss.client.table.writer.UpsertWriter;
import org.apache.fluss.metadata.*;
import org.apache.fluss.row.InternalRow;

/** Exactly-once writes with the Fluss client. docs/JAVA.md explains them. */
class FlussWrites {
    static void createTable(Admin admin, TablePath path, TableDescriptor.Builder table, String id,
            Fact... facts) throws Exception {
        var marked = table.customProperty("request", id).build();
        Retry.of(Duration.ofSeconds(60), Operation.UNIQUE).withFacts(facts).run(
                () -> admin.createTable(path, marked, false).get(20, TimeUnit.SECONDS),
                () -> {
                    var stored = admin.getTableInfo(path).get(20, TimeUnit.SECONDS);
                    boolean isOurs = id.equals(stored.getCustomProperties().toMap().get("request"));
                    return isOurs ? Verification.FOUND : Verification.NOT_FOUND;
                });
    }

    /** The table must have a primary key, and the merge engine first_row or versioned. */
    static void insert(UpsertWriter writer, InternalRow row, Fact... facts) throws Exception {
        Retry.of(Duration.ofMinutes(2), Operation.IDEMPOTENT.newSession()).withFacts(facts)
                .run(() -> writer.upsert(row).get(20, TimeUnit.SECONDS));
    }
}
