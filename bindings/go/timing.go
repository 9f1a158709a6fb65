package derrno

import (
	"context"
	"math/rand"
	"sync"
	"time"
)

// This file mirrors backoff.rs and budget.rs in core/src/retry.

const (
	firstLimit         = 10 * time.Millisecond
	maxDoublings       = 10 // enough to exceed every cap
	maxResumeDoublings = 5
	minCap             = 100 * time.Millisecond
	outageCap          = time.Second
	overloadCap        = 10 * time.Second
)

// A clock times the steps of one request.
type clock struct {
	started  time.Time
	deadline time.Time // zero if there is none
	readyAt  time.Time // when the next step may start
}

func newClock(ctx context.Context, timeout time.Duration) clock {
	now := time.Now()
	deadline, ok := ctx.Deadline()
	if timeout != 0 && timeout != Forever && (!ok || timeout < deadline.Sub(now)) {
		deadline = now.Add(timeout)
	}
	return clock{started: now, deadline: deadline}
}

func (c *clock) isInTime(t time.Time) bool { return c.deadline.IsZero() || t.Before(c.deadline) }

// wait reports whether the next step starts before the deadline. It does not wait in vain.
func (c *clock) wait(ctx context.Context) bool {
	if !c.isInTime(c.readyAt) {
		return false
	}
	if pause := time.Until(c.readyAt); pause > 0 {
		select {
		case <-ctx.Done():
		case <-time.After(pause):
		}
	}
	return c.isInTime(time.Now())
}

// isContention reports whether the request lost a race with another one, on a server that works.
func (v Verdict) isContention() bool { return v.Advice() == AdviceRedo || v.Kind() == KindBusy }

func (c *clock) longestPause(v Verdict) time.Duration {
	if v.Kind() == KindThrottled || v.Kind() == KindExhausted {
		return overloadCap
	} else if v.isContention() {
		return minCap
	}
	return min(max(time.Since(c.started)/4, minCap), outageCap)
}

// afterPause returns the end of the random pause that follows this many failures.
func afterPause(failures int, longest time.Duration) time.Time {
	limit := min(firstLimit<<min(failures-1, maxDoublings), longest)
	return time.Now().Add(time.Duration(rand.Int63n(int64(limit))))
}

// A Budget keeps a crowd of clients from overloading a server with retries. Share one between all
// requests to that server. The zero value is a full budget, and is safe for concurrent use.
//
// It is gRPC's retry throttle. It holds 10 tokens, each retryable failure takes one, and each
// success returns a tenth. Retries are allowed only while more than 5 remain, so requests give up
// during an outage. First attempts, verifications, conflicts and lock waits are exempt.
type Budget struct {
	mutex sync.Mutex
	spent int
}

// The unit is what one success earns.
const (
	budgetToken    = 10
	budgetCapacity = 10 * budgetToken
)

func (b *Budget) recordSuccess() { b.spend(-1) }

// recordFailure reports whether the failure may be retried.
func (b *Budget) recordFailure() bool { return b.spend(budgetToken) < budgetCapacity/2 }

func (b *Budget) spend(amount int) (total int) {
	if b == nil {
		return 0
	}
	b.mutex.Lock()
	defer b.mutex.Unlock()
	b.spent = min(max(b.spent+amount, 0), budgetCapacity)
	return b.spent
}
