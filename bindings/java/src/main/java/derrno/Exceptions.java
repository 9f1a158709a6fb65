package derrno;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Recognizes exceptions by name, so that no client has to be on the class path. */
final class Exceptions {
    /** Ends a chain of causes that contains itself. */
    private static final int MAX_DEPTH = 100;
    private static final int MIN_HTTP_ERROR = 400;
    private static final int MAX_HTTP_ERROR = 599;
    private static final int RAFT_GENERAL = 10041;

    /** These clients fail one request with the exception of another as its cause. */
    private static final List<String> BATCHING = List.of("org.apache.fluss.", "org.apache.kafka.");
    private static final Map<String, List<Rule>> RULES = new HashMap<>();

    static {
        Tables.exceptions();
    }

    /** An entry of systems/clients.toml. Without a status, it describes a wrapper. */
    private static final class Rule {
        String[] message;
        Status status;
    }

    private Exceptions() {}

    static void rule(String classes, Status row, int verdict, String... message) {
        Rule rule = new Rule();
        rule.message = message;
        rule.status = row == null ? null : row.with(verdict, 0);
        for (String name : classes.split(" ")) {
            RULES.computeIfAbsent(name, unused -> new ArrayList<>()).add(rule);
        }
    }

    static Status classify(Throwable error) {
        try {
            return Status.asError(read(error, 0));
        } catch (ReflectiveOperationException | RuntimeException clientHasChanged) {
            return Status.UNRECOGNIZED;
        }
    }

    /** Returns the outcome of an inner loop among an error and its causes, or null. */
    static InDoubtException innerDoubt(Throwable error) {
        for (int depth = 0; error != null && depth < MAX_DEPTH; depth++, error = error.getCause()) {
            if (error instanceof InDoubtException) {
                return (InDoubtException) error;
            }
        }
        return null;
    }

    private static Status read(Throwable error, int depth) throws ReflectiveOperationException {
        if (error == null || depth == MAX_DEPTH) {
            return Status.UNRECOGNIZED;
        } else if (error instanceof InDoubtException) {
            return ((InDoubtException) error).status();
        } else if (error instanceof Classified) {
            Status own = Status.asError(((Classified) error).status());
            Status cause = read(error.getCause(), depth + 1);
            boolean addsDoubt = cause != Status.UNRECOGNIZED && cause.isInDoubt();
            return addsDoubt ? own.withDoubtOf(cause) : own;
        }
        // Superclasses are ignored: Kafka's TLS failure extends "invalid configuration".
        String name = name(error.getClass());
        String message = Objects.toString(error.getMessage(), "");
        for (Rule rule : RULES.getOrDefault(name, List.of())) {
            if (Table.matches(message, rule.message)) {
                Status status = rule.status;
                return status != null ? status : read(error.getCause(), depth + 1).withDoubt(0);
            }
        }
        if (name.equals("io.nats.client.JetStreamApiException")) {
            int number = Math.max(0, (int) get(error, "getApiErrorCode")); // -1 if there is none
            String description = (String) get(error, "getErrorDescription");
            return jetStream(number, (int) get(error, "getErrorCode"), description);
        } else if (name.equals("io.nats.client.JetStreamStatusException")) {
            Object header = get(error, "getStatus");
            int number = (int) get(header, "getCode");
            Status base = Tables.NATS_STATUS.find(number, 0);
            return Tables.NATS_STATUS.byText(number, (String) get(header, "getMessage"), base);
        }
        Status cause = read(error.getCause(), depth + 1);
        return name.contains("*") ? cause.asOutcome(Doubt.UNKNOWN.bits) : cause;
    }

    static Status jetStream(int number, int httpStatus, String description) {
        boolean isContext = httpStatus >= MIN_HTTP_ERROR && httpStatus <= MAX_HTTP_ERROR;
        Status base = Tables.JETSTREAM.find(number, isContext ? httpStatus : 0);
        // A publish acknowledgment reports an error from Raft without its number.
        return Tables.JETSTREAM.byText(number == 0 ? RAFT_GENERAL : number, description, base);
    }

    /** Returns the name in the rules, which omit the subpackages of the batching clients. */
    private static String name(Class<?> type) {
        // Flink and Fluss relocate ZooKeeper and Curator by adding a prefix.
        String full = type.getName();
        String name = full.substring(Math.max(0, full.lastIndexOf("org.apache.")));
        for (String root : BATCHING) {
            if (name.startsWith(root) && !name.contains(".shaded.")) {
                return root + "*" + name.substring(name.lastIndexOf('.'));
            }
        }
        return name;
    }

    private static Object get(Object target, String getter) throws ReflectiveOperationException {
        return target.getClass().getMethod(getter).invoke(target);
    }
}
