package derrno

import "slices"

// This file mirrors core/src/retry/safety.rs, and vectors_test.go compares their decisions.

type step uint8

const (
	send step = iota
	sending
	resume // make the same call again, to continue an attempt that is still running
	verify
	stopped
	done
)

type stopReason string

const (
	stopNotRetryable  stopReason = "the error is not retryable"
	stopUnlisted      stopReason = "the error is unknown; is its derrno package imported?"
	stopNotIdempotent stopReason = "a retry could apply the request twice"
	stopSessionLost   stopReason = "a lost session is retried only with OpNewSession"
	stopConflict      stopReason = "a conflict is retried only with OpTransaction or OpRereads"
	stopInvalid       stopReason = "the request is invalid"
	stopDedupWindow   stopReason = "half of the deduplication window has passed"
)

type history struct {
	step     step
	doubt    Doubt      // why some attempt may have been applied
	obstacle stopReason // why no further attempt may be made, regardless of doubt

	// An earlier call with the same key can have caused a rejection, and Verify has not answered.
	keyWasRejected bool
}

// mistake returns what is wrong with the request's fields, or "" if they are valid.
func (r *Request) mistake() string {
	op, facts := r.Operation, r.Facts
	switch base := op &^ (OpTransaction | OpRereads | OpNewSession); {
	case r.Send == nil:
		return "Send is nil"
	case base&(base-1) != 0,
		base == OpUnique && op&OpRereads != 0,
		base == OpSeveralSteps && op&(OpTransaction|OpRereads) != 0:
		return "the flags in Operation contradict each other"
	case r.Verify != nil && (base == OpRead || base == OpSeveralSteps):
		return "Verify cannot be used with OpRead or OpSeveralSteps"
	case facts&NotSent != 0,
		facts&Read != 0 && base != OpRead,
		facts&SeveralSteps != 0 && base != OpSeveralSteps,
		facts&BeforeCommit != 0 && op&(OpTransaction|OpNewSession) != 0:
		return "Facts cannot be true of every attempt of this Operation"
	case r.DedupWindow < 0, r.DedupWindow != 0 && base != OpUnique:
		return "DedupWindow must be positive, and requires OpUnique"
	}
	return ""
}

// failed records an attempt. Each member of a joined error can add doubt or forbid a retry.
func (r *Request) failed(causes []Status) {
	isOneCall := len(causes) == 1 && r.Operation&(OpSeveralSteps|OpTransaction|OpRereads) == 0
	switch s := causes[0]; {
	case !isOneCall || s.Unlisted():
	case s.Advice() == AdviceContinue:
		r.step = resume
		return
	case s.Advice() == AdviceNone && s.Effect() == EffectApplied && r.Verify == nil:
		r.step = done // the server dropped a duplicate
		return
	}
	for _, s := range causes {
		if r.Operation&OpRead == 0 {
			r.doubt |= s.risk()
		}
		if r.Operation&OpUnique != 0 && r.Verify != nil && s.mayBeOwnWrite() {
			r.keyWasRejected = true
		}
		if r.obstacle == "" {
			r.obstacle = s.obstacle(r.Operation)
		}
	}
	if r.Operation&OpSeveralSteps != 0 {
		r.doubt |= DoubtEarlierStep
	}
	r.decide()
}

func (r *Request) verified(answer Verification, failure Verdict) {
	if failure.losesSession(r.Operation) {
		r.obstacle = stopSessionLost
	}
	switch {
	case failure.Kind() == KindNotFound: // many clients report a missing key as an error
	case failure != 0:
		return
	case answer == Found:
		r.step = done
		return
	case answer == RuledOut:
		r.doubt = 0
	}
	r.keyWasRejected = false
	r.decide()
}

func (r *Request) decide() {
	switch {
	case r.obstacle == "" && (r.doubt == 0 || r.Operation&(OpIdempotent|OpUnique) != 0):
		r.step = send
	case r.doubt != 0 && r.Verify != nil, r.keyWasRejected:
		r.step = verify
	case r.obstacle == "":
		r.step, r.obstacle = stopped, stopNotIdempotent
	default:
		r.step = stopped
	}
}

// reasons returns the doubt about all attempts, including one that is still running.
func (r *Request) reasons() Doubt {
	isRunning := r.step == sending || r.step == resume
	if r.doubt&DoubtUnknown != 0 || isRunning && r.Operation&OpRead == 0 {
		return DoubtUnknown
	}
	// An earlier request may have stored this write, even if this one has not started.
	isResumed := r.Facts&Resent != 0 && r.Operation&(OpIdempotent|OpUnique) != 0
	if isResumed && r.last == nil {
		return DoubtEarlierCopy
	}
	if r.keyWasRejected {
		return r.doubt | DoubtEarlierCopy
	}
	return r.doubt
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
