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

    /** Returns a status for an error of your own, with the defaults of its kind and no message. */
    public static Status of(Kind kind) {
        return new Status(null, 0, kind.name(), "", kind.verdict, 0);
    }

    /** Returns the code's namespace, which is empty for an unrecognized error or your own. */
    public Optional<Domain> domain() { return Optional.ofNullable(domain); }

    /** Returns the code's number in its domain, or 0 if it has no domain. */
    public int number() { return number; }

    /** Returns the code's name, such as {@code NONODE}, or {@code UNLISTED}. */
    public String name() { return name; }

    /** Returns what happened and what to do. The wording may change. */
    public String message() { return message; }

    /** Returns what happened, in terms that are the same for every system. */
    public Kind kind() { return Kind.of(verdict); }

    /** Returns what could help. Use {@link #mayRetry} to find out whether a retry is also safe. */
    public Advice advice() { return Advice.of(verdict); }

    /** Returns whether the request was applied, assuming that it was a write. */
    public Effect effect() { return Effect.of(verdict); }

    /** Returns how severe the error is. */
    public Severity severity() { return Severity.of(verdict); }

    /** Returns which component reported the error. */
    public Origin origin() { return Origin.of(verdict); }

    /** Returns what must be replaced before the next attempt. */
    public Lost lost() { return Lost.of(verdict); }

    /** Returns whether the error is missing from the tables. Such an error is never retried. */
    public boolean isUnlisted() { return (verdict & UNLISTED) != 0; }

    /** Returns whether this is an error after which a write may be stored, fully or in part. */
    public boolean isInDoubt() { return kind() != Kind.OK && doubtBits() != 0; }

    /** Returns why the write is in doubt, or an empty set if it is not. */
    public Set<Doubt> doubt() {
        Set<Doubt> reasons = EnumSet.allOf(Doubt.class);
        reasons.removeIf(reason -> !isInDoubt() || (doubtBits() & reason.bits) == 0);
        return reasons;
    }

    /** Returns whether a first attempt that failed in this way may be retried. */
    public boolean mayRetry(Operation operation) {
        Safety request = new Safety(Objects.requireNonNull(operation, "operation"), 0, false);
        request.failed(this);
        return request.step == Safety.Step.SEND || request.step == Safety.Step.CONTINUE;
    }

    /**
     * Returns this status with more facts about the call. They change only the effect and the
     * doubt. If two facts contradict each other, the one that adds doubt wins.
     */
    public Status given(Fact... facts) {
        return given(bits(facts));
    }

    Status given(int more) {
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

    /** Keeps only the facts that add doubt, because the others may describe just one of the two. */
    Status withDoubtOf(Status cause) {
        return with(verdict, (facts | cause.facts) & ADDED_REASONS << ADDED_SHIFT)
                .withDoubt(doubtBits() | cause.doubtBits());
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
        return that != null && domain == that.domain && number == that.number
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
