package derrno

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"
)

// A Request describes a call that [Request.Do] retries. It has no state, so it can be copied,
// reused and shared.
type Request struct {
	// Operation says what a second copy of the request would do. The default is OpWrite.
	Operation Operation
	// Facts must be true of every attempt. Use WithFacts for one error, as with FactNotSent.
	Facts Facts
	// Send sends the request once, and waits for its response. It is required. Its context ends
	// when it returns.
	//
	// With OpTransaction, add FactBeforeCommit to the error of a statement that precedes the
	// commit, and roll back or close the connection. The attempt was then not applied.
	Send func(context.Context) error
	// Verify, if set, checks whether a write in doubt was applied. It is called when the write
	// cannot be resent, or when the key of an OpUnique request is rejected. It is invalid for
	// OpRead and OpSeveralSteps.
	//
	// An error of KindNotFound counts as NotFound. After a retryable error, Verify is repeated
	// until the deadline. After NotFound or any other error, it is called at most ten times, in
	// about two seconds, and the request then ends in doubt.
	Verify func(context.Context) (Verification, error)
	// Timeout is the time after which no retry starts. Unlike the deadline of the context, it does
	// not interrupt an attempt. If it is zero, only the context limits the request.
	Timeout time.Duration
	// AttemptTimeout limits the context of each call to Send and Verify. If it is zero, Send has no
	// limit of its own, and Verify has ten seconds.
	AttemptTimeout time.Duration
	// DedupWindow is how long the server remembers the key of an OpUnique request. A write in doubt
	// is resent only during the first half of it. Zero means two minutes.
	DedupWindow time.Duration
	// Budget, if set, limits the retries of all requests that share it.
	Budget *Budget
}

// A Verification says whether a write in doubt was applied.
type Verification uint8

const (
	NotFound Verification = iota // The write is not there now, but may still arrive.
	Found                        // This request's write is there.
	RuledOut                     // The write was not applied, and never can be.
)

const (
	defaultDedupWindow   = 2 * time.Minute
	defaultVerifyTimeout = 10 * time.Second
	maxNotFound          = 10
)

// Do sends the request until it succeeds, or until another attempt would be pointless, unsafe or
// too late. It returns nil only if the request was applied. Otherwise [InDoubt] reports whether any
// attempt may have been. The error wraps the last error of Send, and also matches
// context.Canceled, context.DeadlineExceeded or [ErrBudget] if that ended the request.
//
// Nothing is sent once ctx has ended, or if fields are negative or contradict each other.
// No call starts after cancellation. A deadline is different: a request in doubt calls Verify at
// least once, and can overrun by that call. An expired context cannot be cancelled, so use Timeout
// instead of a deadline if cancellation must interrupt that call too.
func (r Request) Do(ctx context.Context) error {
	l := loop{Request: r, history: r.start(), clock: newClock(ctx, r.Timeout)}
	if l.step == stopped {
		return l.outcome(WithKind(errors.New("derrno: "+r.mistake()), KindMisuse))
	}
	l.doubtSince = l.started
	for l.isPending() {
		isLate := !l.wait(ctx)
		if ctx.Err() == context.Canceled {
			l.stop(stopCancelled)
		} else if ctx.Err() != nil || isLate && l.attempts > 0 {
			l.expire()
		} else if l.step == send && l.keyMayBeForgotten() {
			l.forbid(stopDedupWindow)
		}
		if l.step == verify {
			l.check(ctx)
		} else if l.isPending() {
			l.attempt(ctx)
		}
	}
	if l.last == nil {
		l.last = ctx.Err()
	}
	return l.outcome(l.last)
}

// A loop is the state of one call to Do. It mirrors core/src/retry/request.rs.
type loop struct {
	Request
	history
	clock
	last       error
	attempts   int
	followUps  int // verifications or continuations since the latest attempt
	notFound   int // how many of those found nothing
	resendAt   time.Time
	doubtSince time.Time // the start of the first attempt that is in doubt
}

func (l *loop) keyMayBeForgotten() bool {
	return l.op&OpUnique != 0 && l.doubt != 0 && l.attempts > 0 &&
		time.Since(l.doubtSince) >= cmp.Or(l.DedupWindow, defaultDedupWindow)/2
}

func (l *loop) attempt(parent context.Context) {
	if l.step == send {
		l.attempts, l.followUps, l.notFound = l.attempts+1, 0, 0
		if l.doubt == 0 {
			l.doubtSince = time.Now()
		}
	}
	ctx, cancel := withTimeout(parent, l.AttemptTimeout)
	defer cancel()
	if l.last = withContextError(ctx, l.Send(ctx)); l.last == nil {
		l.step = done
		l.Budget.recordSuccess()
		return
	}
	v := l.failed(l.last, l.Facts)
	if l.step == resume {
		l.readyAt = time.Now().Add(time.Millisecond << min(l.followUps, maxResumeDoublings))
		l.followUps++
		return
	}
	if v.obstacle(l.op) == "" && !v.isContention() && !l.Budget.recordFailure() && l.isPending() {
		l.forbid(stopBudget)
	}
	l.followUps, l.readyAt, l.resendAt = 0, time.Time{}, time.Time{}
	if v.Advice() != AdviceRetryNow || l.attempts > 1 {
		l.resendAt = l.after(l.attempts, l.longestPause(v))
	}
	if l.step == send {
		l.readyAt = l.resendAt
	}
}

func (l *loop) check(parent context.Context) {
	base := parent
	if !l.wasVerified { // the first read must outlast the deadline, but not a cancellation
		base = context.WithoutCancel(parent)
	}
	ctx, cancel := withTimeout(base, cmp.Or(l.AttemptTimeout, defaultVerifyTimeout))
	defer cancel()
	defer context.AfterFunc(parent, func() {
		if parent.Err() == context.Canceled {
			cancel()
		}
	})()
	answer, err := l.Verify(ctx)
	v := FromError(withContextError(ctx, err)).Verdict
	if l.verified(answer, v); l.step != verify {
		l.readyAt = l.resendAt
		return
	}
	longest := outageCap
	if v.obstacle(l.op|OpTransaction) == "" {
		longest = l.longestPause(v)
	} else if l.notFound++; l.notFound == maxNotFound {
		l.stop(cmp.Or(l.obstacle, stopNotIdempotent))
	}
	l.followUps++
	l.readyAt = l.after(l.followUps, longest)
}

// withContextError marks a call that returned context.Cause as interrupted. A cause is often the
// error of another request, as in an errgroup, and says nothing about this one.
func withContextError(ctx context.Context, err error) error {
	if ended := ctx.Err(); ended != nil && context.Cause(ctx) != ended &&
		errors.Is(err, context.Cause(ctx)) {
		return fmt.Errorf("%w: %w", ended, err)
	}
	return err
}

func withTimeout(ctx context.Context, timeout time.Duration) (context.Context, context.CancelFunc) {
	if timeout == 0 {
		return context.WithCancel(ctx)
	}
	return context.WithTimeout(ctx, timeout)
}

func (h *history) outcome(last error) error {
	if h.step == done {
		return nil
	}
	return &requestError{last, h.reasons(), h.obstacle}
}

type requestError struct {
	last   error
	doubt  Doubt
	reason stopReason
}

func (e *requestError) Error() string {
	outcome := "in doubt"
	if e.doubt == 0 {
		outcome = "not applied"
	} else if e.doubt != DoubtUnknown {
		outcome += ": " + e.doubt.String()
	}
	return fmt.Sprintf("%v (%s; %s)", e.last, outcome, e.reason)
}

func (e *requestError) Unwrap() error { return e.last }

func (e *requestError) Is(target error) bool {
	return e.reason == stopCancelled && target == context.Canceled ||
		e.reason == stopDeadline && target == context.DeadlineExceeded ||
		e.reason == stopBudget && target == ErrBudget
}
