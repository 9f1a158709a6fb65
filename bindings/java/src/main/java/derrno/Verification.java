package derrno;

/** The answer to the question of whether a request in doubt was applied. */
public enum Verification {
    /** This request's write is there, as opposed to an identical one from another client. */
    FOUND,
    /**
     * The write is not there now. This proves nothing, because it may still be on its way. The loop
     * asks again for about two seconds, and then stops in doubt.
     */
    NOT_FOUND,
    /** The write was not applied and never can be, for example because its key is taken. */
    RULED_OUT
}
