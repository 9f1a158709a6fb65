package derrno;

import java.util.Objects;

/** Classifies the errors of the ZooKeeper, Curator, Fluss, jnats and Kafka clients. */
public final class Derrno {
    /** The context of ZooKeeper's codes for the operations of a failed multi. */
    private static final int IN_MULTI = 1;

    private Derrno() {}

    /**
     * Classifies an exception, or the first of its causes that is recognized. Anything else is
     * {@linkplain Status#isUnlisted unlisted} and in doubt. The result includes the doubt of the
     * other causes and of the suppressed exceptions.
     *
     * <p>Curator and the Fluss and Kafka writers resend requests, and their exceptions do not show
     * it. Their rejections, and therefore every {@code KeeperException}, can be in doubt until you
     * state {@link Fact#SENT_ONCE}.
     *
     * @param error what a call threw
     * @param facts what you know about that call
     * @return the status, which is never a success
     * @throws NullPointerException if {@code error} is null
     */
    public static Status fromError(Throwable error, Fact... facts) {
        Objects.requireNonNull(error, "error is null; only a failed call can be classified");
        return Exceptions.classify(error).withFacts(facts);
    }

    /**
     * Classifies a system's own error number, such as the result code of a ZooKeeper callback, in
     * constant time. For an operation of a ZooKeeper multi, use {@link #fromMultiError}.
     *
     * @param domain the number's namespace
     * @param nativeCode the number
     * @return the status; a number that is not in the table is unlisted, and is never a success
     */
    public static Status classify(Domain domain, int nativeCode) {
        return Tables.ALL[domain.ordinal()].reported(nativeCode);
    }

    /**
     * Classifies one operation of a failed ZooKeeper multi. There, 0 means that the operation was
     * rolled back, and -2 that it did not run.
     *
     * @param err the result of {@code OpResult.ErrorResult.getErr()}
     * @param facts what you know about the multi
     * @return the status, which is never a success
     */
    public static Status fromMultiError(int err, Fact... facts) {
        Status status = Tables.ZOOKEEPER.asReported(Tables.ZOOKEEPER.find(err, IN_MULTI));
        return Status.asError(status).withFacts(facts);
    }

    /**
     * Returns whether {@link Retry} would make another attempt if this were the error of the first.
     * Use it as the predicate of Failsafe or resilience4j.
     *
     * <p>Those libraries do not remember that an earlier attempt is in doubt. After they retry an
     * idempotent or unique request, classify the last error with {@link Fact#RESENT}.
     *
     * @param error what the attempt threw
     * @param operation what an attempt does
     * @param facts what you know about the attempt
     * @return whether a retry is safe, and could succeed
     */
    public static boolean mayRetry(Throwable error, Operation operation, Fact... facts) {
        return fromError(error, facts).mayRetry(operation);
    }
}
