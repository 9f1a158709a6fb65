package derrno

import (
	"context"
	"slices"
)

// This file mirrors core/src/retry/safety.rs, and vectors_test.go compares their decisions.

type step uint8

const (
	send   step = iota
	resume      // make the same call again, to continue an attempt that is still running
	verify
	stopped
	done
)

type history struct {
	op        Operation
	canVerify bool
	step      step
	doubt     Doubt      // why some attempt may have been applied
	obstacle  StopReason // why no further attempt may be made, regardless of doubt

	// An earlier call with the same key can have caused a rejection, and Verify has not answered.
	keyWasRejected bool
	wasVerified    bool // since the latest attempt
	factAddedDoubt bool // no other fact clears such a reason

	whyStopped string // the description of a stop.Error
}

const options = OpTransaction | OpRereads | OpNewSession

// base returns the operation without its options. It is 0 for OpTransaction alone.
func (op Operation) base() Operation { return op &^ options }

func (op Operation) isValid() bool {
	switch op.base() {
	case OpSingleWrite, OpRead, OpIdempotent:
		return true
	case 0:
		return op&OpTransaction != 0
	case OpUnique:
		return op&OpRereads == 0
	case OpSeveralSteps:
		return op&(OpTransaction|OpRereads) == 0
	}
	return false
}

func (r *Request) isResumed() bool { return r.Resumed || r.KeyAge != 0 }

// mistake returns what is wrong with the request's fields, or "" if they are valid.
func (r *Request) mistake(ctx context.Context) string {
	op, facts := r.Operation, r.Facts
	_, hasDeadline := ctx.Deadline()
	switch base := op.base(); {
	case r.Send == nil:
		return "Send is nil"
	case op&^(OpRereads|OpNewSession) == 0:
		return "Operation must say what Send does, such as OpRead or OpSingleWrite"
	case !op.isValid():
		return "the flags in Operation contradict each other"
	case r.Timeout == 0 && !hasDeadline:
		return "set Timeout, or give the context a deadline"
	case r.Verify != nil && (base == OpRead || base == OpSeveralSteps):
		return "Verify cannot be used with OpRead or OpSeveralSteps"
	case facts&FactNotSent != 0,
		facts&FactRead != 0 && base != OpRead,
		facts&FactSeveralSteps != 0 && base != OpSeveralSteps,
		facts&FactBeforeCommit != 0 && op&(OpRead|OpTransaction|OpNewSession) != 0:
		return "Facts cannot be true of every attempt of this Operation"
	case min(r.Timeout, r.AttemptTimeout, r.DedupWindow, r.KeyAge) < 0:
		return "Timeout, AttemptTimeout, DedupWindow and KeyAge must not be negative"
	case r.DedupWindow != 0 && base != OpUnique:
		return "DedupWindow requires OpUnique"
	case r.isResumed() && base != OpIdempotent && base != OpUnique:
		return "only an idempotent or unique request can be resumed"
	case r.Resumed && base == OpUnique && r.DedupWindow != Forever && r.KeyAge == 0:
		return "resuming requires KeyAge, unless DedupWindow is Forever"
	}
	return ""
}

func (r *Request) start(mistake string) history {
	h := history{op: r.Operation, canVerify: r.Verify != nil}
	if r.isResumed() && h.op.base() != OpRead {
		h.doubt = DoubtUnknown // even if this call never sends anything
	}
	if mistake != "" {
		h.stop(StopInvalidOptions)
	}
	return h
}

func (h *history) isPending() bool { return h.step != stopped && h.step != done }

// failed records an attempt, and returns its verdict. Each member of a joined error can add doubt
// or forbid a retry.
func (h *history) failed(err error, facts Facts) Verdict {
	var seen findings
	c := call{facts: facts, isTransaction: h.op&OpTransaction != 0, seen: &seen}
	causes := c.causes(make([]Status, 0, usualCauses), err)
	if h.step == resume && seen.facts&FactNotSent != 0 { // the earlier calls of this attempt were sent
		for i := range causes {
			causes[i].Verdict = causes[i].withDoubt(DoubtUnknown)
		}
	}
	h.factAddedDoubt = h.factAddedDoubt || seen.facts&(FactResent|FactSeveralSteps) != 0
	v := combine(causes).Verdict
	h.wasVerified = false
	switch isOneCall := len(causes) == 1 && h.op&(OpSeveralSteps|OpTransaction|OpRereads) == 0; {
	case seen.requestInDoubt: // this loop's operation cannot overrule that of the write itself
		h.doubt, h.obstacle = DoubtUnknown, StopNotIdempotent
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
		h.obstacle = StopSessionLost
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
		h.stop(StopDeadline)
	} else if h.obstacle == "" {
		h.forbid(StopDeadline)
	}
}

// forbid rules out further attempts, but not verifications.
func (h *history) forbid(reason StopReason) {
	h.obstacle = reason
	h.decide()
}

func (h *history) stop(reason StopReason) {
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
		h.step, h.obstacle = stopped, StopNotIdempotent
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

// missingFacts returns the facts that would have cleared the doubt, if there are any.
func (h *history) missingFacts() Facts {
	doubt := h.reasons()
	if doubt == DoubtUnknown || h.factAddedDoubt || h.keyWasRejected || h.op&OpSeveralSteps != 0 {
		return 0
	}
	return Facts(doubt) // each fact has the bit of the reason that it clears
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
func (v Verdict) obstacle(op Operation) StopReason {
	// A statement that is resent after a rollback would run outside its transaction.
	rolledBack := v.Lost() == LostTransaction && v.Kind() != KindBusy
	switch {
	case v.Unlisted():
		return StopUnlisted
	case !slices.Contains(retryable, v.Advice()):
		return StopNotRetryable
	case v.losesSession(op):
		return StopSessionLost
	case v.Advice() == AdviceRedo && op&(OpTransaction|OpRereads) == 0,
		rolledBack && op&OpTransaction == 0:
		return StopConflict
	}
	return ""
}

func (v Verdict) losesSession(op Operation) bool {
	// A client can replace its session by itself, but only the caller can replace the client.
	isHarmless := op.base() == OpRead && v.Lost() == LostSession
	return v.Lost().Includes(LostSession) && op&OpNewSession == 0 && !isHarmless
}

// rank is higher for a failure that fewer operations may retry.
func (v Verdict) rank() int {
	order := []StopReason{StopSessionLost, StopConflict, StopNotRetryable, StopUnlisted}
	return slices.Index(order, v.obstacle(OpSingleWrite))
}
