package derrno;

/**
 * Implement this in your own exceptions to give them a status; see {@link Status#of}. Only a {@link
 * Fact} removes doubt, so the exception is in doubt if its cause is, or if derrno does not
 * recognize the cause. If you know that nothing was sent, add {@link Fact#NOT_SENT} to the status.
 */
public interface Classified {
    /**
     * Returns the exception's status.
     *
     * @return the status; a success or {@code null} counts as an unrecognized error
     */
    Status status();
}
