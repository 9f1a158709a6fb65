package derrno;

import static derrno.Operation.NEW_SESSION;
import static derrno.Operation.REREADS;
import static derrno.Operation.TRANSACTION;

import java.util.EnumSet;
import java.util.Set;

/**
 * Decides whether another attempt is safe, and what the outcome is. Nothing here reads a clock.
 * This is a port of core/src/retry/safety.rs, and the test vectors compare every decision with it.
 */
final class Safety {
    enum Step { SEND, CONTINUE, VERIFY, DONE, STOP }

    private static final Set<Advice> TRANSIENT =
            EnumSet.of(Advice.RETRY_NOW, Advice.BACKOFF, Advice.REFRESH, Advice.RECONNECT);

    private final Operation operation;
    private final int facts;
    private final boolean canVerify;

    Step step = Step.SEND;
    /** Why no further attempt may be made, regardless of doubt, or null. */
    StopReason obstacle;
    /** Why some attempt may have been applied. */
    private int doubt;
    /** An earlier call with the same key can have caused a rejection that is not yet verified. */
    private boolean keyWasRejected;
    /** A verification has followed the latest attempt. */
    private boolean wasVerified;

    Safety(Operation operation, int facts, boolean canVerify) {
        boolean isRead = operation.is(Operation.READ);
        boolean hasSteps = operation.is(Operation.SEVERAL_STEPS);
        Retry.refuse(canVerify && (isRead || hasSteps), "only a single write can be verified");
        Retry.refuse(Fact.NOT_SENT.isIn(facts), "NOT_SENT cannot hold for every attempt");
        Retry.refuse(Fact.READ.isIn(facts) && !isRead, "use Operation.READ");
        Retry.refuse(Fact.SEVERAL_STEPS.isIn(facts) && !hasSteps, "use Operation.SEVERAL_STEPS");
        Retry.refuse(Fact.BEFORE_COMMIT.isIn(facts) && operation.hasAny(TRANSACTION | NEW_SESSION),
                "BEFORE_COMMIT describes one statement of a transaction that stays open");
        this.operation = operation;
        this.facts = facts;
        this.canVerify = canVerify;
        if (Fact.RESENT.isIn(facts) && operation.copyIsHarmless()) {
            doubt = Doubt.EARLIER_COPY.bits; // even if this call never sends anything
        }
    }

    /** Returns why the request would be in doubt if it stopped now, or 0. */
    int doubt() {
        if (Doubt.UNKNOWN.isIn(doubt) || step == Step.CONTINUE && !operation.is(Operation.READ)) {
            return Doubt.UNKNOWN.bits;
        }
        return keyWasRejected ? doubt | Doubt.EARLIER_COPY.bits : doubt;
    }

    void failed(Status error) {
        Status status = error.kind() == Kind.OK ? Status.of(Kind.UNKNOWN) : forAttempt(error);
        boolean describesAttempt = operation.isOneCall() && !status.isUnlisted();
        boolean isDuplicate = status.advice() == Advice.NONE && status.effect() == Effect.APPLIED;
        wasVerified = false;
        if (describesAttempt && status.advice() == Advice.CONTINUE) {
            step = Step.CONTINUE;
        } else if (describesAttempt && isDuplicate && !canVerify) {
            step = Step.DONE; // verify is preferred: a server can remember an unstored ID
        } else {
            doubt |= operation.is(Operation.READ) ? 0 : status.doubtBits();
            doubt |= operation.is(Operation.SEVERAL_STEPS) ? Doubt.EARLIER_STEP.bits : 0;
            keyWasRejected |=
                    canVerify && operation.is(Operation.UNIQUE) && status.kind().mayBeOwnWrite;
            obstacle = obstacle(operation, status);
            decide();
        }
    }

    void verified(Verification answer) {
        doubt = answer == Verification.RULED_OUT ? 0 : doubt;
        keyWasRejected = false;
        wasVerified = true;
        decide();
        step = answer == Verification.FOUND ? Step.DONE : step;
    }

    void readFailed(Status status) {
        obstacle = losesSession(operation, status) ? StopReason.SESSION_LOST : obstacle;
        keyWasRejected &= status.kind() != Kind.NOT_FOUND; // many clients throw for a missing key
        wasVerified = true;
        decide();
    }

    /** The next step would start after the deadline. Only a first verification still may. */
    void deadline() {
        doubt = step == Step.CONTINUE ? doubt() : doubt;
        obstacle = wasVerified || obstacle == null ? StopReason.DEADLINE : obstacle;
        decide();
        step = wasVerified ? Step.STOP : step;
    }

    void stop() {
        obstacle = obstacle == null ? StopReason.NOT_IDEMPOTENT : obstacle;
        step = Step.STOP;
    }

    private void decide() {
        if (obstacle == null && (doubt == 0 || operation.copyIsHarmless())) {
            step = Step.SEND;
        } else if (doubt != 0 && canVerify || keyWasRejected) {
            step = Step.VERIFY;
        } else {
            stop();
        }
    }

    /** Only a commit can apply a whole transaction. The facts that add doubt still do. */
    private Status forAttempt(Status status) {
        if (operation.hasAny(TRANSACTION) && Fact.BEFORE_COMMIT.isIn(status.facts)) {
            return status.withDoubt(0).given(facts);
        }
        return status.given(facts);
    }

    /** Returns why a failure must not be retried even if it was not applied, or null. */
    static StopReason obstacle(Operation operation, Status status) {
        boolean isConflict = status.advice() == Advice.REDO;
        // Waiting for a lock can leave a transaction unable to proceed, but does not end it.
        boolean rolledBack = status.lost() == Lost.TRANSACTION && status.kind() != Kind.BUSY;
        if (status.isUnlisted()) {
            return StopReason.UNLISTED;
        } else if (!isConflict && !TRANSIENT.contains(status.advice())) {
            return StopReason.NOT_RETRYABLE;
        } else if (losesSession(operation, status)) {
            return StopReason.SESSION_LOST;
        } else if (isConflict && !operation.hasAny(TRANSACTION | REREADS)
                || rolledBack && !operation.hasAny(TRANSACTION)) {
            return StopReason.CONFLICT;
        }
        return null;
    }

    private static boolean losesSession(Operation operation, Status status) {
        return status.lost().endsSession && !operation.hasAny(NEW_SESSION);
    }
}
