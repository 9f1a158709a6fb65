package derrno

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"time"

	"example.com/derrno/bindings/go/internal/stop"
)

// Forever is a Timeout or a DedupWindow that never ends.
const Forever time.Duration = math.MaxInt64

// A Request describes a call that [Request.Do] retries. It has no state, so it can be copied,
// reused and shared.
type Request struct {
	// Operation says what Send does, and what a second copy of it would do. It is required.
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
	// Timeout is the time after which no retry starts, or Forever. It never interrupts an attempt.
	// It is required unless the context has a deadline, which does interrupt, and can thus leave a
	// write in doubt that the server was about to refuse.
	Timeout time.Duration
	// AttemptTimeout limits the context of each call to Send and Verify. If it is zero, Send has no
	// limit of its own, and Verify has ten seconds.
	AttemptTimeout time.Duration
	// DedupWindow is how long the server remembers the key of an OpUnique request: Forever for a
	// primary key or a path, and two minutes if it is zero. The window starts with the first attempt
	// that may have been applied, and nothing is sent in its second half.
	DedupWindow time.Duration
	// Resumed says that this request repeats an earlier call that may have been applied. It starts
	// in doubt, even if it is invalid. This requires OpIdempotent or OpUnique, and the latter also
	// requires KeyAge unless DedupWindow is Forever.
	Resumed bool
	// KeyAge is how long ago the key of a resumed request was first sent. It implies Resumed.
	KeyAge time.Duration
	// OnRetry, if set, is called immediately before each attempt but the first, with the number of
	// attempts so far and the error of the last one.
	OnRetry func(attempts int, err error)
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
// too late. It returns nil only if the request was applied. Otherwise it returns a [*RequestError],
// and [InDoubt] reports whether any attempt may have been applied.
//
// If none may have been, the request was not applied, provided that Operation describes Send
// correctly. For OpSingleWrite, Send must make one write, build it inside the attempt, and wait for
// its acknowledgment, and that write must be the last thing that can fail, including cleanup.
// Wrap the write's error with %w, never %v, which can hide its doubt.
//
// Nothing is sent once ctx has ended, or if fields are missing, negative or contradictory.
// No call starts after cancellation. A deadline is different: a request in doubt calls Verify at
// least once, and can overrun by that call. An expired context cannot be cancelled, so use Timeout
// instead of a deadline if cancellation must interrupt that call too.
func (r Request) Do(ctx context.Context) error { return r.do(ctx, r.mistake(ctx)) }

// DoValue is like [Request.Do] for a call that has a result. It returns the value of the attempt
// that succeeded, or the value that verify found, and the zero value with an error.
//
// The functions take the place of r.Send and r.Verify, which must be nil. verify may be nil too.
func DoValue[T any](ctx context.Context, r Request, send func(context.Context) (T, error),
	verify func(context.Context) (T, Verification, error)) (T, error) {
	if r.Send != nil || r.Verify != nil {
		return *new(T), r.do(ctx, "DoValue does not use the fields Send and Verify")
	}
	var value T
	if send != nil {
		r.Send = func(ctx context.Context) (err error) {
			value, err = send(ctx)
			return err
		}
	}
	if verify != nil {
		r.Verify = func(ctx context.Context) (answer Verification, err error) {
			value, answer, err = verify(ctx)
			return answer, err
		}
	}
	err := r.Do(ctx)
	if err != nil {
		return *new(T), err
	}
	return value, nil
}

// errNotResent stands in for the last error of a resumed request whose key is too old.
var errNotResent = errors.New("derrno: the request was not resent")

func (r Request) do(ctx context.Context, mistake string) error {
	l := loop{Request: r, history: r.start(mistake), clock: newClock(ctx, r.Timeout)}
	if mistake != "" {
		return l.outcome(WithKind(errors.New("derrno: "+mistake), KindMisuse), 0)
	}
	l.doubtSince = l.started
	for l.isPending() {
		if l.isInTime(l.readyAt) {
			l.checkWindow() // so as not to wait in vain
		}
		isLate := l.isPending() && !l.wait(ctx)
		switch isFirst := l.attempts == 0 && l.step == send; {
		case !l.isPending():
		case ctx.Err() == context.Canceled:
			l.stop(StopCancelled)
		case ctx.Err() != nil || isLate && !isFirst:
			l.expire()
		default:
			l.checkWindow()
		}
		if l.step == verify {
			l.check(ctx)
		} else if l.isPending() {
			l.attempt(ctx)
		}
	}
	if l.last == nil {
		l.last = cmp.Or(ctx.Err(), errNotResent)
	}
	return l.outcome(l.last, l.attempts)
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
	doubtSince time.Time // the start of the first attempt in doubt, when its key had the age KeyAge
}

// isStoppedBy ends the request if err is a stop.Error.
func (l *loop) isStoppedBy(err error) bool {
	s, ok := err.(*stop.Error)
	if !ok {
		return false
	}
	if s.Cause != nil {
		l.last, l.canVerify = s.Cause, false
		l.failed(s.Cause, l.Facts)
	} else if l.step == send {
		l.attempts--
	}
	l.stop(StopReason(s.Reason))
	l.whyStopped = s.Description
	return true
}

// checkWindow forbids the next attempt if the server may have forgotten the key by then.
func (l *loop) checkWindow() {
	if l.step != send || l.op&OpUnique == 0 || l.doubt == 0 || l.DedupWindow == Forever {
		return
	}
	age := max(time.Since(l.doubtSince), l.readyAt.Sub(l.doubtSince))
	if age >= cmp.Or(l.DedupWindow, defaultDedupWindow)/2-l.KeyAge {
		l.forbid(StopDedupWindow)
		l.readyAt = time.Time{}
	}
}

func (l *loop) attempt(parent context.Context) {
	if l.step == send {
		if l.attempts > 0 && l.OnRetry != nil {
			l.OnRetry(l.attempts, l.last)
		}
		l.attempts, l.followUps, l.notFound = l.attempts+1, 0, 0
		if l.doubt == 0 {
			l.doubtSince, l.KeyAge = time.Now(), 0
		}
	}
	ctx, cancel := withTimeout(parent, l.AttemptTimeout)
	defer cancel()
	err := l.Send(ctx)
	if l.isStoppedBy(err) {
		return
	}
	l.last = withContextError(ctx, err)
	if l.last == nil {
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
	if v.obstacle(l.op) == "" && !v.isContention() {
		isAllowed := l.Budget.recordFailure()
		if !isAllowed && l.isPending() {
			l.forbid(StopBudget)
		}
	}
	l.followUps, l.readyAt, l.resendAt = 0, time.Time{}, time.Time{}
	if v.Advice() != AdviceRetryNow || l.attempts > 1 {
		l.resendAt = afterPause(l.attempts, l.longestPause(v))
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
	if l.isStoppedBy(err) {
		return
	}
	v := FromError(withContextError(ctx, err)).Verdict
	l.verified(answer, v)
	if l.step != verify {
		l.readyAt = l.resendAt
		return
	}
	longest := outageCap
	if v.obstacle(l.op|OpTransaction) == "" {
		longest = l.longestPause(v)
	} else {
		l.notFound++
	}
	if l.notFound == maxNotFound {
		l.stop(cmp.Or(l.obstacle, StopNotIdempotent))
	}
	l.followUps++
	l.readyAt = afterPause(l.followUps, longest)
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
