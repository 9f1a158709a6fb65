package derrno;

/**
 * Implement this in your own exceptions to give them a status; see {@link Status#of}. If the cause
 * is recognized and in doubt, the exception is in doubt too.
 */
public interface Classified {
    /** Returns the status. A success or {@code null} counts as an unrecognized error. */
    Status status();
}
