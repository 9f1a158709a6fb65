package derrno;

import java.util.Objects;

/** Classifies the errors of the ZooKeeper, Curator, Fluss, jnats and Kafka clients. */
public final class Derrno {
    private Derrno() {}

    /**
     * Classifies an exception, or the first of its causes that is recognized. Anything else is
     * {@linkplain Status#isUnlisted unlisted} and in doubt. The result is never a success.
     *
     * <p>Curator and the Fluss and Kafka writers resend requests, and their exceptions do not show
     * it. Their rejections, and therefore every {@code KeeperException}, can be in doubt until you
     * state {@link Fact#SENT_ONCE}.
     *
     * @throws NullPointerException if {@code error} is null
     */
    public static Status classify(Throwable error, Fact... facts) {
        Objects.requireNonNull(error, "error is null; only a failed call can be classified");
        return Exceptions.classify(error).given(facts);
    }

    /**
     * Classifies a system's own error number, such as the result code of a ZooKeeper callback, in
     * constant time. A number that is not in the table is unlisted, and is never a success.
     */
    public static Status classify(Domain domain, int number) {
        return Tables.ALL[domain.ordinal()].reported(number);
    }

    /**
     * Returns whether {@link Retry} would make another attempt if this were the error of the first.
     * Use it as the predicate of Failsafe or resilience4j.
     *
     * <p>Those libraries do not remember that an earlier attempt is in doubt. After they retry an
     * idempotent or unique request, classify the last error with {@link Fact#RESENT}.
     */
    public static boolean mayRetry(Throwable error, Operation operation, Fact... facts) {
        return classify(error, facts).mayRetry(operation);
    }
}
