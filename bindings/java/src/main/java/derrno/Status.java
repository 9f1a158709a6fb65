package derrno;

import java.util.EnumSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** An error code and its verdict: what happened, what to do, and what became of the write. */
public final class Status {
    static final int UNLISTED = 1 << 31;
    static final Status UNRECOGNIZED = unlisted(null, 0, Kind.UNKNOWN.verdict | UNLISTED);

    // The first four facts have the bit of the reason that they clear, and the next two add one.
    private static final int KNOWN_REASONS = 0b1111;
    private static final int ADDED_REASONS = 0b11;
    private static final int ADDED_SHIFT = 4;
    static final int FACTS_THAT_ADD_DOUBT = ADDED_REASONS << ADDED_SHIFT;
    private static final int DOUBT_SHIFT = 24;

    private final Domain domain;
    private final int number;
    private final String name;
    private final String message;
    final int verdict;
    final int facts;

    Status(Domain domain, int number, String name, String message, int verdict, int facts) {
        this.domain = domain;
        this.number = number;
        this.name = name;
        this.message = message;
        this.verdict = verdict;
        this.facts = facts;
    }

    static Status unlisted(Domain domain, int number, int verdict) {
        return new Status(domain, number, "UNLISTED", "the error is not recognized", verdict, 0);
    }

    /**
     * Creates a status for an error of your own.
     *
     * @param kind what happened
     * @return a status with the defaults of that kind, and no message
     */
    public static Status of(Kind kind) {
        return new Status(null, 0, kind.name(), "", kind.verdict, 0);
    }

    /**
     * Returns the code's namespace.
     *
     * @return the domain, or empty for an unrecognized error or your own
     */
    public Optional<Domain> domain() {
        return Optional.ofNullable(domain);
    }

    /**
     * Returns the number that the system itself uses for this code.
     *
     * @return the number in its domain, or 0 if it has no domain
     */
    public int nativeCode() {
        return number;
    }

    /**
     * Returns the code's name.
     *
     * @return a name such as {@code NONODE}, or {@code UNLISTED}
     */
    public String name() {
        return name;
    }

    /**
     * Returns what happened and what to do. It describes the code, and not the outcome of a
     * request.
     *
     * @return a sentence, whose wording may change
     */
    public String message() {
        return message;
    }

    /**
     * Returns what happened.
     *
     * @return a kind, which means the same for every system
     */
    public Kind kind() {
        return Kind.of(verdict);
    }

    /**
     * Returns what could help.
     *
     * @return the advice; {@link #mayRetry} says whether a retry is also safe
     */
    public Advice advice() {
        return Advice.of(verdict);
    }

    /**
     * Returns whether the request was applied.
     *
     * @return the effect, assuming that the request was a write
     */
    public Effect effect() {
        return Effect.of(verdict);
    }

    /**
     * Returns how severe the error is.
     *
     * @return the severity
     */
    public Severity severity() {
        return Severity.of(verdict);
    }

    /**
     * Returns which component reported the error.
     *
     * @return the component
     */
    public Origin origin() {
        return Origin.of(verdict);
    }

    /**
     * Returns what must be replaced before the next attempt.
     *
     * @return the resource, or {@link Lost#NOTHING}
     */
    public Lost lost() {
        return Lost.of(verdict);
    }

    /**
     * Returns whether the error is missing from the tables.
     *
     * @return true for an error that is therefore never retried
     */
    public boolean isUnlisted() {
        return (verdict & UNLISTED) != 0;
    }

    /**
     * Returns whether a write is in doubt.
     *
     * @return true for an error after which it may be stored, fully or in part
     */
    public boolean isInDoubt() {
        return kind() != Kind.OK && doubtBits() != 0;
    }

    /**
     * Returns why the write is in doubt.
     *
     * @return the reasons, or an empty set if it is not
     */
    public Set<Doubt> doubt() {
        Set<Doubt> reasons = EnumSet.allOf(Doubt.class);
        reasons.removeIf(reason -> !isInDoubt() || (doubtBits() & reason.bits) == 0);
        return reasons;
    }

    /**
     * Returns whether a first attempt that failed in this way may be retried.
     *
     * @param operation what an attempt does
     * @return whether a retry is safe, and could succeed; false for a contradictory operation
     */
    public boolean mayRetry(Operation operation) {
        Safety request = new Safety(operation, 0, false, false);
        request.failed(this);
        return operation.isValid()
                && (request.step == Safety.Step.SEND || request.step == Safety.Step.CONTINUE);
    }

    /**
     * Adds facts about the call. They change only the effect and the doubt. If two facts contradict
     * each other, the one that adds doubt wins.
     *
     * @param facts what you know about the call
     * @return a status with these facts and the earlier ones
     */
    public Status withFacts(Fact... facts) {
        return withFacts(bits(facts));
    }

    Status withFacts(int more) {
        int all = facts | more;
        if (all == 0) {
            return this;
        } else if (effect() == Effect.NONE || effect() == Effect.APPLIED) {
            return with(verdict, all);
        }
        int remaining = Fact.NOT_SENT.isIn(all) ? 0 : doubtBits() & ~(all & KNOWN_REASONS);
        int added = all >> ADDED_SHIFT & ADDED_REASONS;
        return with(verdict, all).withDoubt(Fact.READ.isIn(all) ? 0 : remaining | added);
    }

    static int bits(Fact... facts) {
        int bits = 0;
        for (Fact fact : facts) {
            bits |= fact.bits;
        }
        return bits;
    }

    /** An error with the effect "applied" can describe a partial write, so it counts as unknown. */
    int doubtBits() {
        int known = verdict >> DOUBT_SHIFT & KNOWN_REASONS;
        return effect() == Effect.NOT_APPLIED ? 0 : known == 0 ? Doubt.UNKNOWN.bits : known;
    }

    Status withDoubt(int doubt) {
        int known = Doubt.UNKNOWN.isIn(doubt) ? 0 : doubt << DOUBT_SHIFT;
        Effect effect = doubt == 0 ? Effect.NOT_APPLIED : Effect.MAYBE_APPLIED;
        return with(effect.into(verdict & ~(KNOWN_REASONS << DOUBT_SHIFT)) | known, facts);
    }

    /** Replaces the facts about one attempt, so that they cannot clear the doubt about another. */
    Status asOutcome(int doubt) {
        return with(verdict, (doubt & ADDED_REASONS) << ADDED_SHIFT).withDoubt(doubt);
    }

    /** Adds the doubt of another error. A fact that clears doubt may describe just one of them. */
    Status joinedWith(Status other) {
        return other.isInDoubt() ? withDoubtOf(other, facts & FACTS_THAT_ADD_DOUBT) : this;
    }

    /** Adds the doubt of the error that this status labels, unless its own facts clear that. */
    Status labeling(Status error) {
        Status stated = error.withFacts(facts);
        // Such a label only repeats that the call is a duplicate, or is still running.
        boolean agrees = advice() == error.advice()
                && effect() == error.effect()
                && (effect() == Effect.APPLIED || advice() == Advice.CONTINUE);
        return stated.isInDoubt() && !agrees ? withDoubtOf(stated, facts) : this;
    }

    private Status withDoubtOf(Status other, int ownFacts) {
        // The loop does not look at the doubt of a call that it continues.
        int safe = advice() == Advice.CONTINUE ? Advice.STOP.into(verdict) : verdict;
        return with(safe, ownFacts | other.facts & FACTS_THAT_ADD_DOUBT)
                .withDoubt(doubtBits() | other.doubtBits());
    }

    Status with(int newVerdict, int newFacts) {
        return new Status(domain, number, name, message, newVerdict, newFacts);
    }

    static Status asError(Status status) {
        return status == null || status.kind() == Kind.OK ? UNRECOGNIZED : status;
    }

    /** Returns whether the other status has the same code and verdict. */
    @Override
    public boolean equals(Object other) {
        Status that = other instanceof Status ? (Status) other : null;
        return that != null
                && domain == that.domain
                && number == that.number
                && verdict == that.verdict;
    }

    @Override
    public int hashCode() {
        return Objects.hash(domain, number, verdict);
    }

    /** Returns the code, such as {@code zookeeper:-101 NONODE}, or the name without a domain. */
    @Override
    public String toString() {
        return domain == null ? name : domain.id + ":" + number + " " + name;
    }
}
