package derrno

import "slices"

// This file mirrors core/src/retry/safety.rs, and vectors_test.go compares their decisions.

type step uint8

const (
	send   step = iota
	resume      // make the same call again, to continue an attempt that is still running
	verify
	stopped
	done
)

type stopReason string

const (
	stopNotRetryable  stopReason = "the error is not retryable"
	stopUnlisted      stopReason = "derrno does not recognize the error"
	stopNotIdempotent stopReason = "a retry could apply the request twice"
	stopSessionLost   stopReason = "a lost session is retried only with OpNewSession"
	stopConflict      stopReason = "a conflict is retried only with OpTransaction or OpRereads"
	stopInvalid       stopReason = "the request is invalid"
	stopDedupWindow   stopReason = "half of the deduplication window has passed"
	stopDeadline      stopReason = "no time is left before the deadline"
	stopCancelled     stopReason = "the request was cancelled"
	stopBudget        stopReason = "the retry budget is exhausted"
)

type history struct {
	op        Operation
	canVerify bool
	step      step
	doubt     Doubt      // why some attempt may have been applied
	obstacle  stopReason // why no further attempt may be made, regardless of doubt

	// An earlier call with the same key can have caused a rejection, and Verify has not answered.
	keyWasRejected bool
	wasVerified    bool // since the latest attempt
}

const options = OpTransaction | OpRereads | OpNewSession

func (op Operation) isValid() bool {
	base := op &^ options
	return base&(base-1) == 0 && (base != OpUnique || op&OpRereads == 0) &&
		(base != OpSeveralSteps || op&(OpTransaction|OpRereads) == 0)
}

// mistake returns what is wrong with the request's fields, or "" if they are valid.
func (r *Request) mistake() string {
	op, facts := r.Operation, r.Facts
	switch base := op &^ options; {
	case r.Send == nil:
		return "Send is nil"
	case !op.isValid():
		return "the flags in Operation contradict each other"
	case r.Verify != nil && (base == OpRead || base == OpSeveralSteps):
		return "Verify cannot be used with OpRead or OpSeveralSteps"
	case facts&FactNotSent != 0,
		facts&FactRead != 0 && base != OpRead,
		facts&FactSeveralSteps != 0 && base != OpSeveralSteps,
		facts&FactBeforeCommit != 0 && op&(OpTransaction|OpNewSession) != 0:
		return "Facts cannot be true of every attempt of this Operation"
	case min(r.Timeout, r.AttemptTimeout, r.DedupWindow) < 0:
		return "Timeout, AttemptTimeout and DedupWindow must not be negative"
	case r.DedupWindow != 0 && base != OpUnique:
		return "DedupWindow requires OpUnique"
	}
	return ""
}

func (r *Request) start() history {
	h := history{op: r.Operation, canVerify: r.Verify != nil}
	if r.mistake() != "" {
		h.stop(stopInvalid)
	} else if r.Facts&FactResent != 0 && h.op&(OpIdempotent|OpUnique) != 0 {
		h.doubt = DoubtEarlierCopy // even if this call never sends anything
	}
	return h
}

func (h *history) isPending() bool { return h.step != stopped && h.step != done }

// failed records an attempt, and returns its verdict. Each member of a joined error can add doubt
// or forbid a retry.
func (h *history) failed(err error, facts Facts) Verdict {
	var innerDoubt bool
	c := call{facts: facts, isTransaction: h.op&OpTransaction != 0, innerDoubt: &innerDoubt}
	causes := c.causes(make([]Status, 0, usualCauses), err)
	v := combine(causes).Verdict
	h.wasVerified = false
	switch isOneCall := len(causes) == 1 && h.op&(OpSeveralSteps|OpTransaction|OpRereads) == 0; {
	case innerDoubt: // this loop's operation cannot overrule that of the write itself
		h.doubt, h.obstacle = DoubtUnknown, stopNotIdempotent
	case !isOneCall || v.Unlisted():
	case v.Advice() == AdviceContinue:
		h.step = resume
		return v
	case v.Advice() == AdviceNone && v.Effect() == EffectApplied && !h.canVerify:
		h.step = done // the server dropped a duplicate
		return v
	}
	for _, s := range causes {
		if h.op&OpRead == 0 {
			h.doubt |= s.risk()
		}
		if h.op&OpUnique != 0 && h.canVerify && s.mayBeOwnWrite() {
			h.keyWasRejected = true
		}
		if h.obstacle == "" {
			h.obstacle = s.obstacle(h.op)
		}
	}
	if h.op&OpSeveralSteps != 0 {
		h.doubt |= DoubtEarlierStep
	}
	h.decide()
	return v
}

func (h *history) verified(answer Verification, failure Verdict) {
	h.wasVerified = true
	if failure.losesSession(h.op) {
		h.obstacle = stopSessionLost
	}
	switch {
	case failure.Kind() == KindNotFound: // many clients report a missing key as an error
	case failure != 0:
		return
	case answer == Found:
		h.step = done
		return
	case answer == RuledOut:
		h.doubt = 0
	}
	h.keyWasRejected = false
	h.decide()
}

// expire records that the next step would start after the deadline.
func (h *history) expire() {
	if h.step == resume {
		h.doubt = h.reasons() // the open call is abandoned
	}
	if h.wasVerified {
		h.stop(stopDeadline)
	} else if h.obstacle == "" {
		h.forbid(stopDeadline)
	}
}

// forbid rules out further attempts, but not verifications.
func (h *history) forbid(reason stopReason) {
	h.obstacle = reason
	h.decide()
}

func (h *history) stop(reason stopReason) {
	h.doubt = h.reasons()
	h.step, h.obstacle = stopped, reason
}

func (h *history) decide() {
	switch {
	case h.obstacle == "" && (h.doubt == 0 || h.op&(OpIdempotent|OpUnique) != 0):
		h.step = send
	case h.doubt != 0 && h.canVerify, h.keyWasRejected:
		h.step = verify
	case h.obstacle == "":
		h.step, h.obstacle = stopped, stopNotIdempotent
	default:
		h.step = stopped
	}
}

// reasons returns the doubt about all attempts, including one that is still running.
func (h *history) reasons() Doubt {
	if h.doubt&DoubtUnknown != 0 || h.step == resume && h.op&OpRead == 0 {
		return DoubtUnknown
	} else if h.keyWasRejected {
		return h.doubt | DoubtEarlierCopy
	}
	return h.doubt
}

// mayBeOwnWrite reports whether an earlier copy of the request can cause this failure.
func (v Verdict) mayBeOwnWrite() bool {
	return slices.Contains([]Kind{
		KindConstraint, KindNotFound, KindAlreadyExists, KindFailedPrecondition, KindConflict,
		KindAborted, KindFenced, KindOutOfSequence,
	}, v.Kind())
}

var retryable = []Advice{AdviceRetryNow, AdviceBackoff, AdviceRefresh, AdviceReconnect, AdviceRedo}

// obstacle returns why this failure must not be retried even if it was not applied.
func (v Verdict) obstacle(op Operation) stopReason {
	// A statement that is resent after a rollback would run outside its transaction.
	rolledBack := v.Lost() == LostTransaction && v.Kind() != KindBusy
	switch {
	case v.Unlisted():
		return stopUnlisted
	case !slices.Contains(retryable, v.Advice()):
		return stopNotRetryable
	case v.losesSession(op):
		return stopSessionLost
	case v.Advice() == AdviceRedo && op&(OpTransaction|OpRereads) == 0,
		rolledBack && op&OpTransaction == 0:
		return stopConflict
	}
	return ""
}

func (v Verdict) losesSession(op Operation) bool {
	return v.Lost().Includes(LostSession) && op&OpNewSession == 0
}

// rank is higher for a failure that fewer operations may retry.
func (v Verdict) rank() int {
	order := []stopReason{stopSessionLost, stopConflict, stopNotRetryable, stopUnlisted}
	return slices.Index(order, v.obstacle(OpWrite))
}
