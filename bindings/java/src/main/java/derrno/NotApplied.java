package derrno;

import java.util.Arrays;

/**
 * A suppressed exception that gives a client's own exception the fact {@link Fact#NOT_SENT}. The
 * ready-made calls use it, so that what they have settled is not doubted again.
 */
final class NotApplied extends Exception {
    private static final long serialVersionUID = 1;

    private NotApplied(String explanation) {
        super(explanation, null, false, false);
    }

    static <E extends Throwable> E mark(E error) {
        return mark(error, "this attempt was not applied");
    }

    static <E extends Throwable> E mark(E error, String explanation) {
        if (!marks(error)) {
            error.addSuppressed(new NotApplied(explanation));
        }
        return error;
    }

    static boolean marks(Throwable error) {
        return Arrays.stream(error.getSuppressed()).anyMatch(NotApplied.class::isInstance);
    }
}
