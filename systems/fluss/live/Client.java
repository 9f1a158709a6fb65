import java.io.*;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import org.apache.fluss.client.*;
import org.apache.fluss.client.admin.*;
import org.apache.fluss.client.table.Table;
import org.apache.fluss.client.table.scanner.log.LogScanner;
import org.apache.fluss.client.table.writer.AppendWriter;
import org.apache.fluss.cluster.rebalance.*;
import org.apache.fluss.config.Configuration;
import org.apache.fluss.config.cluster.*;
import org.apache.fluss.exception.ApiException;
import org.apache.fluss.metadata.*;
import org.apache.fluss.row.*;
import org.apache.fluss.rpc.protocol.Errors;
import org.apache.fluss.security.acl.*;
import org.apache.fluss.types.DataTypes;

/**
 * Reads requests from standard input and runs them with the Java client. clients.py describes the
 * protocol.
 */
public class Client {
    private static final Map<String, Client> CLIENTS = new ConcurrentHashMap<>();
    private static String requestTimeout;

    private final Map<String, Table> tables = new ConcurrentHashMap<>();
    private final Map<String, AppendWriter> writers = new ConcurrentHashMap<>();
    private Connection connection;
    private Admin admin;

    public static void main(String[] arguments) {
        requestTimeout = arguments[0];
        ExecutorService threads = Executors.newCachedThreadPool();
        new BufferedReader(new InputStreamReader(System.in))
                .lines()
                .forEach(line -> threads.execute(() -> respond(line.split("\t", -1))));
        Runtime.getRuntime().halt(0);
    }

    private static void respond(String[] request) {
        String outcome = "\t";
        try {
            Client client = CLIENTS.computeIfAbsent(request[1], name -> new Client());
            client.run(request[2], Arrays.copyOfRange(request, 3, request.length))
                    .get();
        } catch (Throwable error) {
            StringWriter trace = new StringWriter();
            error.printStackTrace(new PrintWriter(trace));
            outcome = code(error) + "\t" + trace.toString().replace('\n', '\f');
        }
        System.out.println(request[0] + "\t" + outcome);
    }

    /** Returns the code of the outermost cause that has one, and the start of its message. */
    private static String code(Throwable error) {
        return error == null
                ? "?"
                : error instanceof ApiException
                        ? Errors.forException(error).code() + "="
                                + String.valueOf(error.getMessage()).split("[\t\n]", 2)[0]
                        : code(error.getCause());
    }

    private Future<?> run(String operation, String[] a) throws Exception {
        return switch (operation) {
            case "connect" -> connect(a[0], a[1], a[2], a[3], a[4]);
            case "create_database" -> admin.createDatabase(a[0], DatabaseDescriptor.EMPTY, false);
            case "drop_database" -> admin.dropDatabase(a[0], false, false);
            case "create_table" -> {
                Schema schema =
                        Schema.newBuilder().column("v", DataTypes.BIGINT()).build();
                TableDescriptor.Builder table = TableDescriptor.builder()
                        .schema(schema)
                        .distributedBy(Integer.valueOf(a[1]));
                yield admin.createTable(path(a[0]), table.property(a[2], a[3]).build(), false);
            }
            case "alter_table" ->
                admin.alterTable(path(a[0]), List.of(TableChange.set(a[1], a[2])), false);
            case "drop_table" -> admin.dropTable(path(a[0]), false);
            case "create_partition" ->
                admin.createPartition(path(a[0]), new PartitionSpec(Map.of(a[1], a[2])), false);
            case "drop_partition" ->
                admin.dropPartition(path(a[0]), new PartitionSpec(Map.of(a[1], a[2])), false);
            case "open" -> CompletableFuture.completedFuture(table(a[0]));
            case "append" ->
                writers.computeIfAbsent(a[0], name -> table(name).newAppend().createWriter())
                        .append(row(a));
            case "upsert" -> table(a[0]).newUpsert().createWriter().upsert(row(a));
            case "delete" ->
                table(a[0])
                        .newUpsert()
                        .createWriter()
                        .delete(GenericRow.of(Long.valueOf(a[1]), null));
            case "scan" -> scan(table(a[0]), Long.parseLong(a[1]));
            case "offset_at" ->
                admin.listOffsets(
                                path(a[0]),
                                List.of(0),
                                new OffsetSpec.TimestampSpec(Long.parseLong(a[1])))
                        .all();
            case "schema" -> admin.getTableSchema(path(a[0]), Integer.parseInt(a[1]));
            case "lake_snapshot" -> admin.getLatestLakeSnapshot(path(a[0]));
            case "kv_snapshots" -> admin.getLatestKvSnapshots(path(a[0]));
            case "kv_snapshot" ->
                admin.getKvSnapshotMetadata(
                        new TableBucket(table(a[0]).getTableInfo().getTableId(), 0),
                        Long.parseLong(a[1]));
            case "add_tag" -> admin.addServerTag(servers(a), ServerTag.valueOf(a[0]));
            case "remove_tag" -> admin.removeServerTag(servers(a), ServerTag.valueOf(a[0]));
            case "rebalance" -> admin.rebalance(List.of(GoalType.REPLICA_DISTRIBUTION));
            case "cancel_rebalance" -> admin.cancelRebalance(a[0]);
            case "register_offsets" ->
                admin.registerProducerOffsets(a[0], Map.of(new TableBucket(0, 0), 0L));
            case "configure" ->
                admin.alterClusterConfigs(
                        List.of(new AlterConfig(a[0], a[1], AlterConfigOpType.SET)));
            case "grant" -> {
                FlussPrincipal guest = new FlussPrincipal("guest", "User");
                AccessControlEntry entry = new AccessControlEntry(
                        guest, "*", OperationType.valueOf(a[1]), PermissionType.ALLOW);
                yield admin.createAcls(List.of(new AclBinding(Resource.table(path(a[0])), entry)))
                        .all();
            }
            default -> throw new AssertionError(operation);
        };
    }

    private Future<?> connect(
            String bootstrap, String retries, String idempotent, String acks, String password) {
        Configuration config = new Configuration();
        config.setString("bootstrap.servers", bootstrap);
        config.setString("client.writer.retries", retries);
        config.setString("client.writer.enable-idempotence", idempotent);
        config.setString("client.writer.acks", acks);
        config.setString("client.writer.batch-timeout", "10ms");
        config.setString("client.request-timeout", requestTimeout);
        config.setString("netty.client.num-network-threads", "1");
        if (!password.isEmpty()) {
            config.setString("client.security.protocol", "SASL");
            config.setString("client.security.sasl.username", "guest");
            config.setString("client.security.sasl.password", password);
        }
        connection = ConnectionFactory.createConnection(config);
        admin = connection.getAdmin();
        tables.clear();
        writers.clear();
        return CompletableFuture.completedFuture(null);
    }

    private Future<?> scan(Table table, long offset) throws Exception {
        try (LogScanner scanner = table.newScan().createLogScanner()) {
            scanner.subscribe(0, offset);
            while (scanner.poll(Duration.ofSeconds(1)).isEmpty()) {}
            return CompletableFuture.completedFuture(null);
        }
    }

    private Table table(String name) {
        return tables.computeIfAbsent(name, absent -> connection.getTable(path(name)));
    }

    private static TablePath path(String table) {
        return TablePath.of(table.split("\\.")[0], table.split("\\.")[1]);
    }

    private static GenericRow row(String[] a) {
        return GenericRow.of(Arrays.stream(a)
                .skip(1)
                .map(field -> field.matches("-?\\d+")
                        ? Long.valueOf(field)
                        : BinaryString.fromString(field))
                .toArray());
    }

    private static List<Integer> servers(String[] a) {
        return Arrays.stream(a).skip(1).map(Integer::valueOf).toList();
    }
}
