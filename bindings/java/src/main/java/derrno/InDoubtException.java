package derrno;

/**
 * The request may have been applied, or may still be. Treating this as a failure duplicates writes,
 * and treating it as a success loses them. The cause is the exception of the last attempt.
 */
public final class InDoubtException extends Exception {
    private static final long serialVersionUID = 1;

    private final transient Status status;

    InDoubtException(Status status, StopReason reason, Exception cause) {
        super("in doubt after " + status + ": " + reason.message + hint(status), cause);
        this.status = status;
    }

    private static String hint(Status status) {
        return status.doubtBits() == Doubt.EARLIER_COPY.bits
                ? ". An earlier copy may have been applied; see Fact.SENT_ONCE"
                : ". Reasons for doubt: " + status.doubt();
    }

    /** Returns the last attempt's status, with the doubt of all; unlisted after deserialization. */
    public Status status() {
        return status == null ? Status.UNRECOGNIZED : status;
    }
}
