package derrno;

import java.util.Optional;

/** How a request stopped. A request that failed adds this to the client's own exception. */
final class Stopped extends Exception {
    private static final long serialVersionUID = 1;

    volatile StopReason reason;
    volatile int attempts;
    /** Replaces the reason's message, unless it is null. */
    private final String description;

    Stopped(StopReason reason, int attempts, String description) {
        super(null, null, false, false);
        this.reason = reason;
        this.attempts = attempts;
        this.description = description;
    }

    static Optional<Stopped> of(Throwable thrown) {
        if (thrown instanceof InDoubtException) {
            return Optional.of(((InDoubtException) thrown).stopped);
        }
        for (Throwable suppressed : thrown.getSuppressed()) {
            if (suppressed instanceof Stopped) {
                return Optional.of((Stopped) suppressed);
            }
        }
        return Optional.empty();
    }

    /** Reuses an earlier note, because some clients throw the same object again and again. */
    static <E extends Throwable> E note(E error, StopReason reason, int attempts) {
        Optional<Stopped> earlier = of(error);
        if (earlier.isPresent()) {
            earlier.get().reason = reason;
            earlier.get().attempts = attempts;
        } else {
            error.addSuppressed(new Stopped(reason, attempts, null));
        }
        return error;
    }

    @Override
    public String getMessage() {
        String unit = attempts == 1 ? " attempt" : " attempts";
        String why = description == null ? reason.message : description;
        return "after " + attempts + unit + " (" + why + ")";
    }
}
