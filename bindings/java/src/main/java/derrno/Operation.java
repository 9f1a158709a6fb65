package derrno;

/**
 * Describes what a second copy of a request would do. Pick a constant, and add options to continue
 * after a conflict or a lost session. An option that contradicts the operation throws {@link
 * IllegalArgumentException}.
 */
public final class Operation {
    private static final int BASE = 0b1111;
    static final int TRANSACTION = 16;
    static final int REREADS = 32;
    static final int NEW_SESSION = 64;

    /** A second copy would be applied again. */
    public static final Operation WRITE = new Operation(0);
    /** The request changes nothing, so it is never in doubt. */
    public static final Operation READ = new Operation(1);
    /** A second copy is harmless, even if it arrives after later writes. */
    public static final Operation IDEMPOTENT = new Operation(2);
    /** The server rejects or drops a second copy, because of a key chosen before the loop. */
    public static final Operation UNIQUE = new Operation(4);
    /** The steps are not rolled back together, so any failure leaves the request in doubt. */
    public static final Operation SEVERAL_STEPS = new Operation(8);

    private final int bits;

    private Operation(int bits) {
        this.bits = bits;
    }

    /** States that each attempt is a whole transaction, so conflicts and rollbacks are retried. */
    public Operation transaction() {
        Retry.refuse(is(SEVERAL_STEPS), "SEVERAL_STEPS cannot be a transaction");
        return new Operation(bits | TRANSACTION);
    }

    /** States that each attempt reads the current version first, so conflicts are retried. */
    public Operation rereads() {
        Retry.refuse(is(UNIQUE) || is(SEVERAL_STEPS), "UNIQUE and SEVERAL_STEPS cannot reread");
        return new Operation(bits | REREADS);
    }

    /** States that the request relies on no lock, ephemeral node or transaction of its session. */
    public Operation newSession() {
        return new Operation(bits | NEW_SESSION);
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

    /** Returns whether an attempt is a single call, so that its error describes all of it. */
    boolean isOneCall() {
        return !is(SEVERAL_STEPS) && !hasAny(TRANSACTION | REREADS);
    }
}
