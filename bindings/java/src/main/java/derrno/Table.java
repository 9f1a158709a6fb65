package derrno;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntBinaryOperator;

/** The codes of one domain. {@link Tables} fills it while that class is initialized. */
final class Table {
    private static final int CASE_BIT = 'a' - 'A';

    private final Domain domain;
    private final int lowest;
    private final Status[] reported;
    private final IntBinaryOperator unlisted;
    private final Map<Integer, List<Map.Entry<String[], Status>>> wordings = new HashMap<>();
    final Map<Long, Status> rows = new HashMap<>();

    /** {@code unlisted} maps a number without a row, and its context, to a verdict. */
    Table(Domain domain, int lowest, int highest, IntBinaryOperator unlisted) {
        this.domain = domain;
        this.lowest = lowest;
        this.reported = new Status[highest - lowest + 1];
        this.unlisted = unlisted;
    }

    void row(int number, int context, int verdict, String name, String message) {
        Status row = new Status(domain, number, name, message, verdict, 0);
        rows.put(key(number, context), row);
        if (context == 0) {
            reported[number - lowest] = asReported(row);
        }
    }

    /** A callback's code, like a KeeperException, does not show whether Curator resent. */
    Status asReported(Status row) {
        boolean mayBeResent = domain == Domain.ZOOKEEPER && row.effect() == Effect.NOT_APPLIED;
        return mayBeResent ? row.withDoubt(Doubt.EARLIER_COPY.bits) : row;
    }

    void wording(int number, int context, String... parts) {
        Arrays.setAll(parts, i -> fold(parts[i]));
        wordings.computeIfAbsent(number, unused -> new ArrayList<>())
                .add(Map.entry(parts, find(number, context)));
    }

    /** Returns the status of a number that a client reports without a context. */
    Status reported(int number) {
        int at = number - lowest;
        return at >= 0 && at < reported.length && reported[at] != null
                ? reported[at]
                : find(number, 0);
    }

    Status find(int number, int context) {
        Status row = rows.getOrDefault(key(number, context), rows.get(key(number, 0)));
        return row != null
                ? row
                : Status.unlisted(domain, number, unlisted.applyAsInt(number, context));
    }

    /** Returns the variant of a number that the server's message selects, if there is one. */
    Status byText(int number, String message, Status otherwise) {
        String text = fold(message);
        for (var wording : wordings.getOrDefault(number, List.of())) {
            if (matches(text, wording.getKey())) {
                return wording.getValue();
            }
        }
        return otherwise;
    }

    /** Returns whether the whole text consists of the parts, with any text between them. */
    static boolean matches(String text, String[] parts) {
        int last = parts.length - 1;
        if (last == 0 || !text.startsWith(parts[0])) {
            return text.equals(parts[0]);
        }
        int at = parts[0].length();
        for (int i = 1; i < last; i++) {
            at = text.indexOf(parts[i], at);
            if (at < 0) {
                return false;
            }
            at += parts[i].length();
        }
        return text.length() - parts[last].length() >= at && text.endsWith(parts[last]);
    }

    /** Ignores case as the Rust implementation does. */
    private static String fold(String text) {
        char[] chars = text.toCharArray();
        for (int i = 0; i < chars.length; i++) {
            chars[i] |= CASE_BIT;
        }
        return new String(chars);
    }

    private static long key(int number, int context) {
        return (long) number << Character.SIZE | context;
    }
}
