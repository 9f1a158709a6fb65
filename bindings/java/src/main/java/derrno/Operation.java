package derrno;

/**
 * Describes what an attempt does, and what a second copy of it would do. An exception describes one
 * call, so only you can say what else the attempt has done. Pick a constant, and add options to
 * continue after a conflict or a lost session. {@link Retry} refuses an option that contradicts the
 * operation.
 */
public final class Operation {
    private static final int BASE = 0b1000_1111;
    static final int IS_TRANSACTION = 16;
    static final int REREADS = 32;
    static final int NEW_SESSION = 64;

    /**
     * The attempt makes one write, builds it inside the attempt, and waits for its acknowledgment,
     * and that write is the last thing that can fail, including cleanup. Only then does "failed"
     * mean "not applied".
     */
    public static final Operation SINGLE_WRITE = new Operation(128);
    /** The request changes nothing, so it is never in doubt, and continues in a new session. */
    public static final Operation READ = new Operation(1);
    /** A second copy is harmless, even if it arrives after later writes. */
    public static final Operation IDEMPOTENT = new Operation(2);
    /** The server rejects or drops a second copy, because of a key chosen before the loop. */
    public static final Operation UNIQUE = new Operation(4);
    /** The steps are not rolled back together, so any failure leaves the request in doubt. */
    public static final Operation SEVERAL_STEPS = new Operation(8);
    /**
     * The attempt runs one whole transaction, and its commit is the last thing that can fail,
     * including cleanup.
     */
    public static final Operation TRANSACTION = SINGLE_WRITE.transaction();

    private final int bits;

    private Operation(int bits) {
        this.bits = bits;
    }

    /**
     * States that each attempt is a whole transaction. This contradicts {@link #SEVERAL_STEPS}.
     *
     * @return an operation that is also retried after a conflict or a rollback
     */
    public Operation transaction() {
        return new Operation(bits | IS_TRANSACTION);
    }

    /**
     * States that each attempt reads the current version first, as a compare-and-set does. This
     * contradicts {@link #UNIQUE} and {@link #SEVERAL_STEPS}.
     *
     * @return an operation that is also retried after a conflict
     */
    public Operation rereads() {
        return new Operation(bits | REREADS);
    }

    /**
     * States that the request relies on no lock, ephemeral node or transaction of its session.
     *
     * @return an operation that is also retried after the session or the client object is lost
     */
    public Operation newSession() {
        return new Operation(bits | NEW_SESSION);
    }

    boolean isValid() {
        return !(is(SEVERAL_STEPS) && hasAny(IS_TRANSACTION | REREADS))
                && !(is(UNIQUE) && hasAny(REREADS));
    }

    boolean is(Operation base) {
        return (bits & BASE) == base.bits;
    }

    boolean hasAny(int options) {
        return (bits & options) != 0;
    }

    boolean copyIsHarmless() {
        return is(IDEMPOTENT) || is(UNIQUE);
    }

    boolean acceptsNewSession() {
        return hasAny(NEW_SESSION) || is(READ);
    }

    /** Returns whether an attempt is a single call, so that its error describes all of it. */
    boolean isOneCall() {
        return !is(SEVERAL_STEPS) && !hasAny(IS_TRANSACTION | REREADS);
    }
}
