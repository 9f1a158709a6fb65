package derrno;

import static java.util.Objects.requireNonNull;

import java.io.Serializable;
import java.time.Instant;
import java.util.Objects;

/**
 * What a later call needs to continue a write that ended in doubt. Store both values to resume
 * after a restart. The clock of the machine that resumes must not be behind this one's.
 */
public final class Resume implements Serializable {
    private static final long serialVersionUID = 1;

    /** The write's ID. */
    private final String id;
    /** When it was first sent. */
    private final Instant firstSent;

    /**
     * Restores the values of {@link InDoubtException#resume}.
     *
     * @param id the write's ID
     * @param firstSent when the ID was first sent, or any earlier time
     */
    public Resume(String id, Instant firstSent) {
        this.id = requireNonNull(id, "id");
        this.firstSent = requireNonNull(firstSent, "firstSent");
    }

    /**
     * Returns the write's ID.
     *
     * @return the ID that was given or generated
     */
    public String id() { return id; }

    /**
     * Returns when the ID was first sent.
     *
     * @return the start of the first attempt that is in doubt
     */
    public Instant firstSent() { return firstSent; }

    @Override
    public boolean equals(Object other) {
        Resume that = other instanceof Resume ? (Resume) other : null;
        return that != null && id.equals(that.id) && firstSent.equals(that.firstSent);
    }

    @Override
    public int hashCode() {
        return Objects.hash(id, firstSent);
    }

    @Override
    public String toString() {
        return id + ", first sent at " + firstSent;
    }
}
