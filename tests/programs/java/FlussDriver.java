import derrno.*;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.fluss.client.*;
import org.apache.fluss.client.admin.OffsetSpec;
import org.apache.fluss.client.table.writer.*;
import org.apache.fluss.config.Configuration;
import org.apache.fluss.metadata.*;
import org.apache.fluss.row.*;
import org.apache.fluss.types.DataTypes;

class FlussDriver extends Driver {
    private AppendWriter log;
    private UpsertWriter keyed;

    public static void main(String[] args) {
        if (args.length > 0 && args[0].equals("starting")) {
            System.setOut(System.err); // the client logs to standard output
            System.exit(isRetried(() -> connect(args[1])) ? 0 : 1);
        }
        new FlussDriver().run(args);
    }

    private static boolean isRetried(Retry.Action<Exception> call) {
        return Derrno.mayRetry(thrown(call), Operation.SINGLE_WRITE);
    }

    private static Connection connect(String address) {
        var settings = Configuration.fromMap(Map.of("bootstrap.servers", address));
        FlussWrites.SETTINGS.forEach(settings::setString);
        return ConnectionFactory.createConnection(settings);
    }

    void open(String address, String name, int timeoutMs) {
        Connection connection = connect(address);
        client = connection;
        log = connection.getTable(TablePath.of("fluss", "plain")).newAppend().createWriter();
        keyed = connection.getTable(TablePath.of("fluss", "recipe")).newUpsert().createWriter();
    }

    Object write(String write, String key, How how) throws Exception {
        var row = GenericRow.of(BinaryString.fromString(key));
        if (write.equals("recipe")) {
            Retry retry = how.isResumed() ? FlussWrites.INSERT.resumed() : FlussWrites.INSERT;
            FlussWrites.insert(retry, keyed, row);
        } else {
            how.plain().run(() -> log.append(row).get(PATIENCE.toSeconds(), TimeUnit.SECONDS));
        }
        return null;
    }

    /** systems/fluss/live/everyday.py has created the tables. */
    void everyday(String address, String nowhere) throws Exception {
        Connection connection = connect(address);
        var admin = connection.getAdmin();
        TablePath path = TablePath.of("everyday", "log");
        TablePath regions = TablePath.of("everyday", "regions");
        TablePath none = TablePath.of("everyday", "none");
        var schema = Schema.newBuilder().column("id", DataTypes.STRING()).build();
        var builder = TableDescriptor.builder().schema(schema).distributedBy(1);
        var north = new PartitionSpec(Map.of("t", "north"));
        var south = new PartitionSpec(Map.of("t", "south"));
        rejected(
                "DATABASE_NOT_EXIST",
                () -> admin.dropDatabase("none", false, false).get());
        rejected(
                "DATABASE_NOT_EMPTY",
                () -> admin.dropDatabase("everyday", false, false).join());
        inDoubt(
                "DATABASE_ALREADY_EXIST",
                () -> admin.createDatabase("everyday", DatabaseDescriptor.EMPTY, false)
                        .get());
        rejected("TABLE_NOT_EXIST", () -> admin.dropTable(none, false).get());
        inDoubt("TABLE_NOT_EXIST", () -> connection.getTable(none)); // unless it is known as a read
        rejected(
                "INVALID_TABLE_EXCEPTION",
                () -> admin.createTable(TablePath.of("a", "a b"), builder.build(), false)
                        .get());
        Retry.Action<Exception> createWide =
                () -> admin.createTable(none, builder.build().withReplicationFactor(9), false)
                        .get();
        rejected("INVALID_REPLICATION_FACTOR", createWide);
        same(true, isRetried(createWide));
        var unresolved = thrown(() -> connect("coordinator.invalid:9123"));
        same(true, Derrno.mayRetry(unresolved, Operation.SINGLE_WRITE));
        var fromWriter = new org.apache.fluss.exception.FlussRuntimeException(unresolved);
        same(false, Derrno.mayRetry(fromWriter, Operation.SINGLE_WRITE));
        var raced = admin.createTable(TablePath.of("everyday", "raced"), builder.build(), true);
        same(true, Derrno.mayRetry(thrown(raced::get), Operation.IDEMPOTENT));
        rejected(
                "TABLE_NOT_PARTITIONED_EXCEPTION",
                () -> admin.createPartition(path, north, false).get());
        inDoubt(
                "PARTITION_ALREADY_EXISTS",
                () -> admin.createPartition(regions, north, false).get());
        rejected(
                "PARTITION_NOT_EXISTS",
                () -> admin.dropPartition(regions, south, false).get());
        rejected("SCHEMA_NOT_EXIST", () -> admin.getTableSchema(path, 9).get());
        // To the client, a missing bucket looks like one that has yet to elect its first leader.
        var leaderless =
                thrown(() -> admin.listOffsets(path, List.of(9), new OffsetSpec.LatestSpec()));
        same(true, Derrno.mayRetry(leaderless, Operation.READ));
        rejected("NETWORK_EXCEPTION", () -> connect(nowhere));
        same(false, admin.tableExists(none).get());

        TablePath claimed = TablePath.of("everyday", "claimed");
        Retry create = FlussWrites.CREATE;
        FlussWrites.createTable(create, admin, claimed, builder, "first");
        FlussWrites.createTable(create.resumed(), admin, claimed, builder, "first");
        rejected(
                "TABLE_ALREADY_EXIST",
                () -> FlussWrites.createTable(create, admin, claimed, builder, "2"));

        var table = connection.getTable(path);
        var writer = table.newAppend().createWriter();
        rejected("CLIENT_ERROR", () -> writer.append(new GenericRow(9)));
        // This is a plain IllegalStateException, which is thrown before there is a writer.
        inDoubt("UNLISTED", () -> table.newUpsert());
        try (var scanner = table.newScan().createLogScanner()) {
            scanner.subscribe(0, 999);
            rejected("LOG_OFFSET_OUT_OF_RANGE_EXCEPTION", () -> {
                for (long end = System.nanoTime() + PATIENCE.toNanos(); System.nanoTime() < end; ) {
                    scanner.poll(Duration.ofSeconds(1));
                }
            });
        }
        connection.close();
        int columns = table.getTableInfo().getRowType().getFieldCount();
        rejected("CLIENT_ERROR", () -> writer.append(new GenericRow(columns)));

        var tiny = Configuration.fromMap(Map.of(
                "bootstrap.servers",
                address,
                "client.writer.buffer.memory-size",
                "512kb",
                "client.writer.buffer.per-request-memory-size",
                "128kb",
                "client.writer.batch-size",
                "128kb",
                "client.writer.buffer.wait-timeout",
                "0ms"));
        var flooded = ConnectionFactory.createConnection(tiny)
                .getTable(claimed)
                .newAppend()
                .createWriter();
        var large = GenericRow.of(BinaryString.fromString("x".repeat(100_000)));
        same(true, isRetried(() -> {
            for (long end = System.nanoTime() + PATIENCE.toNanos(); System.nanoTime() < end; ) {
                flooded.append(large);
            }
        }));
    }
}
