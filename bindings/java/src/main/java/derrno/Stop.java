package derrno;

/**
 * Ends a ready-made call that is in doubt, with a reason of its own. It is thrown by a
 * verification, or by an attempt that has sent no write.
 */
final class Stop extends Exception {
    private static final long serialVersionUID = 1;

    final StopReason reason;
    /** What kept the attempt from sending, or null. The call goes on if this is retryable. */
    final Exception failure;

    Stop(StopReason reason, String description) {
        this(reason, description, null);
    }

    Stop(StopReason reason, String description, Exception failure) {
        super(description, null, false, false);
        this.reason = reason;
        this.failure = failure;
    }
}
