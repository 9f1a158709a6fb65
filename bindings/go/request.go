package derrno

import (
	"errors"
	"fmt"
	"time"
)

// A Request makes the attempts of one request, and remembers whether any of them is in doubt. It
// never waits: call [Request.Attempt] from a loop or a retry library, and return [Request.Err].
//
// Do not change a Request after its first attempt, or use it concurrently. A copy that is made
// after the first attempt refuses to send, and is in doubt.
type Request struct {
	// Operation says what a second copy of the request would do. The default is OpWrite.
	Operation Operation
	// Facts must be true of every attempt. Use Wrap for a fact about one error, such as NotSent.
	Facts Facts
	// Send sends the request once. It is required.
	//
	// With OpTransaction, Wrap the error of a statement that precedes the commit with BeforeCommit.
	// The attempt was then not applied. Send must roll back or close the connection before it returns.
	Send func() error
	// Verify, if set, checks whether a write in doubt was applied. It is called instead of Send
	// when the write cannot be resent, or when the key of an OpUnique request is rejected, so
	// calling again with the same key succeeds. It is invalid for OpRead and OpSeveralSteps.
	Verify func() (Verification, error)
	// DedupWindow is how long the server remembers the key of an OpUnique request. A write in doubt
	// is resent only during the first half of it. If it is zero, resends stop after one minute.
	DedupWindow time.Duration

	history
	last       error
	doubtSince time.Time
	self       *Request // detects a copy
}

// A Verification says whether a write in doubt was applied.
type Verification uint8

const (
	NotFound Verification = iota // the write is not there now, but may still arrive
	Found                        // this request's write is there
	RuledOut                     // the write was not applied, and never can be
)

const defaultDedupWindow = 2 * time.Minute

var (
	errNoResult = errors.New("derrno: no attempt has finished")
	errReused   = errors.New("derrno: the request is already done; create one for each write")
	errCopied   = errors.New("derrno: the request was copied after an attempt; use a pointer")
)

// Attempt calls Send if that is safe, or else Verify if that can help, and returns [Request.Err].
// It calls neither once the request has stopped, so a loop that retries every error cannot write
// twice. Contradictory fields stop the request before it is sent. Calling Attempt again after it
// has returned nil is an error, which Err then reports too.
func (r *Request) Attempt() error {
	window := r.DedupWindow
	if window == 0 {
		window = defaultDedupWindow
	}
	switch mistake := r.mistake(); {
	case r.step == done: // Err must not report the first write's success for a second write
		r.history, r.last = history{step: stopped, doubt: DoubtUnknown, obstacle: stopInvalid}, errReused
	case r.self != nil && r.self != r: // the original may have sent it again
		r.history, r.last = history{step: stopped, doubt: DoubtUnknown, obstacle: stopInvalid}, errCopied
	case mistake != "":
		r.step, r.obstacle, r.last = stopped, stopInvalid, errors.New("derrno: "+mistake)
	case r.doubt == 0:
		r.doubtSince = time.Now()
	case r.step == send && r.Operation&OpUnique != 0 && time.Since(r.doubtSince) >= window/2:
		r.obstacle = stopDedupWindow
		r.decide()
	}
	r.self = r
	switch r.step {
	case send, resume:
		r.step = sending // stays if Send panics
		if r.last = r.Send(); r.last == nil {
			r.step = done
		} else {
			r.failed(causes(r.last, call{facts: r.Facts, isTransaction: r.Operation&OpTransaction != 0}))
		}
	case verify:
		answer, err := r.Verify()
		r.verified(answer, FromError(err).Verdict)
	}
	return r.Err()
}

// Pending reports whether another call to [Request.Attempt] can change the outcome.
func (r *Request) Pending() bool { return r.step == send || r.step == resume || r.step == verify }

// Err returns the outcome so far. It is nil only if the request was applied. Otherwise [InDoubt]
// reports whether any attempt may have been applied. The error wraps the last error of Send.
func (r *Request) Err() error {
	if r.step == done {
		return nil
	}
	e := &requestError{last: Wrap(r.last), text: "not applied"}
	if r.last == nil {
		e.last = errNoResult
	}
	if doubt := r.reasons(); doubt != 0 {
		// The facts of an outer loop describe one attempt, so they must not clear this doubt.
		e.doubt, e.text = DoubtUnknown, "in doubt"
		if doubt != DoubtUnknown {
			e.text += ": " + doubt.String()
		}
	}
	if r.step == stopped {
		e.text += "; " + string(r.obstacle)
	}
	return e
}

type requestError struct {
	last  error
	doubt Doubt
	text  string
}

func (e *requestError) Error() string { return fmt.Sprintf("%v (%s)", e.last, e.text) }
func (e *requestError) Unwrap() error { return e.last }
