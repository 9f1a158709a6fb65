//go:build go1.25

package derrno

// These tests run on synctest's virtual clock, so nothing depends on the machine's speed.

import (
	"context"
	"errors"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

const ms = time.Millisecond

// take stands for a call that takes this long, unless its context ends.
func take(ctx context.Context, duration time.Duration) error {
	select {
	case <-ctx.Done():
	case <-time.After(duration):
	}
	return ctx.Err()
}

func failing(err error) func(context.Context) error {
	return func(context.Context) error { return err }
}

// A server stores the copies of one write, behind a network with random faults.
type server struct {
	*rand.Rand
	op              Operation
	stored, delayed int
	mayHaveWritten  bool // as far as the client can know
	needsRead       bool // no read has finished since the latest attempt
	lastSend        time.Time
}

func (s *server) within(limit time.Duration) time.Duration {
	return time.Duration(1 + s.Int64N(int64(limit)))
}

func (s *server) store() error {
	if s.op&OpUnique != 0 && s.stored > 0 {
		return rejected
	}
	s.stored++
	return nil
}

func (s *server) send(ctx context.Context) error {
	s.needsRead, s.lastSend = true, time.Now()
	fault := s.IntN(6)
	if fault == 0 && s.op&OpTransaction != 0 {
		return WithFacts(timeout, FactBeforeCommit)
	} else if fault <= 1 {
		return refused
	}
	s.mayHaveWritten = true
	switch fault {
	case 2:
		return s.store()
	case 3:
		s.store()
	case 4:
		s.delayed++
	}
	return errors.Join(timeout, take(ctx, s.within(time.Second)))
}

func (s *server) verify(ctx context.Context) (Verification, error) {
	if err := take(ctx, s.within(time.Second)); err != nil {
		return NotFound, err
	}
	switch s.needsRead = false; {
	case s.IntN(3) == 0:
		return RuledOut, timeout
	case s.stored > 0:
		return Found, nil
	case s.delayed == 0 && s.IntN(2) == 0:
		return RuledOut, nil
	}
	return NotFound, nil
}

// call makes a request with random limits, and checks when it acted.
func (s *server) call(t *testing.T, facts Facts) error {
	r := Request{Operation: s.op, Facts: facts, Send: s.send, Timeout: s.within(3 * time.Second)}
	if s.op&OpUnique != 0 || s.IntN(2) == 0 {
		r.Verify = s.verify
	}
	if s.IntN(3) == 0 {
		r.Budget = &Budget{spent: s.IntN(budgetCapacity)}
	}
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	deadline, cancelAt := time.Now().Add(r.Timeout), time.Now().Add(s.within(5*time.Second))
	defer time.AfterFunc(time.Until(cancelAt), cancel).Stop()
	if s.IntN(2) == 0 {
		expiring, release := context.WithDeadline(ctx, deadline)
		defer release()
		ctx, r.Timeout = expiring, 0
	}
	err := r.Do(ctx)
	switch isCancelled := ctx.Err() == context.Canceled; {
	case isCancelled && time.Now().After(cancelAt):
		t.Error("the request continued after it was cancelled")
	case !s.lastSend.Before(deadline), time.Since(deadline) > 2*time.Second:
		t.Error("the request overran by more than an attempt and a read")
	case InDoubt(err) && r.Verify != nil && s.needsRead && !isCancelled:
		t.Error("in doubt without a verification:", err)
	}
	return err
}

func TestEveryOutcomeAgreesWithTheServer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for seed := range uint64(10_000) {
			s := server{Rand: rand.New(rand.NewPCG(seed, 0))}
			s.op = []Operation{OpWrite, OpUnique}[s.IntN(2)] | OpTransaction*Operation(s.IntN(2))
			err := s.call(t, FactSentOnce)
			if InDoubt(err) && s.op&OpUnique != 0 {
				err = s.call(t, FactResent)
			}
			for range s.delayed {
				s.store()
			}
			if t.Failed() || s.stored > 1 || InDoubt(err) && !s.mayHaveWritten ||
				!InDoubt(err) && (err == nil) != (s.stored == 1) {
				t.Fatalf("seed %d, %v: %d stored, and the outcome is %v", seed, s.op, s.stored, err)
			}
		}
	})
}

func TestPausesFillTheirLimits(t *testing.T) {
	const requests, deadline = 100, 30 * time.Second
	caps := map[Kind][2]time.Duration{
		KindConflict: {100 * ms, 100 * ms}, KindBusy: {100 * ms, 100 * ms},
		KindThrottled: {10_000 * ms, 10_000 * ms}, KindUnavailable: {100 * ms, 1000 * ms},
	}
	synctest.Test(t, func(t *testing.T) {
		for kind, bounds := range caps {
			var fractions []float64
			for range requests {
				start, doubled := time.Now(), 10*ms
				var previous, limit time.Duration
				err := Request{Operation: OpRereads, Timeout: deadline, Send: func(context.Context) error {
					now := time.Since(start)
					if limit != 0 && previous+limit < deadline-20*ms {
						fractions = append(fractions, float64(now-previous)/float64(limit))
					}
					previous, limit = now, min(doubled, max(now/4, bounds[0]), bounds[1])
					doubled = min(2*doubled, time.Hour)
					return WithKind(mine, kind)
				}}.Do(t.Context())
				if previous < deadline-20*ms || InDoubt(err) || !errors.Is(err, context.DeadlineExceeded) {
					t.Fatalf("%v: the last attempt started at %v: %v", kind, previous, err)
				}
			}
			// With more than 1,000 uniform samples, the margins are over 7 standard deviations.
			slices.Sort(fractions)
			n := len(fractions)
			low, high, top := fractions[n/4], fractions[n*3/4], fractions[n-1]
			if low < 0.15 || low > 0.35 || high < 0.65 || high > 0.85 || top > 1 {
				t.Errorf("%v: the quartiles are %v and %v, and the maximum is %v", kind, low, high, top)
			}
		}
	})
}

func TestHowOftenVerifyIsCalled(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const outage = 50 // reads
		denied := WithKind(mine, KindPermissionDenied)
		for i, c := range []struct {
			op            Operation
			sent, read    error
			answer        Verification
			reads         int
			done, inDoubt bool
		}{
			{OpWrite, timeout, nil, NotFound, 10, false, true},
			{OpWrite, timeout, denied, NotFound, 10, false, true},
			{OpWrite, timeout, timeout, NotFound, outage, true, false},
			{OpUnique, rejected, nil, Found, 1, true, false},
			{OpUnique, rejected, nil, NotFound, 1, false, false},
			{OpUnique, rejected, nil, RuledOut, 1, false, false},
			{OpUnique, rejected, denied, NotFound, 10, false, true},
		} {
			reads := 0
			verify := func(ctx context.Context) (Verification, error) {
				<-ctx.Done() // even a read that hangs must end
				if reads++; reads == outage {
					return Found, nil
				}
				return c.answer, c.read
			}
			err := Request{Operation: c.op, Send: failing(c.sent), Verify: verify}.Do(t.Context())
			if reads != c.reads || (err == nil) != c.done || InDoubt(err) != c.inDoubt {
				t.Errorf("case %d: %d reads: %v", i, reads, err)
			}
		}
	})
}

func TestNoCopyIsSentAfterHalfOfTheDedupWindow(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for window, half := range map[time.Duration]time.Duration{0: time.Minute, 7000 * ms: 3500 * ms} {
			start, last := time.Now(), time.Duration(0)
			err := Request{
				Operation: OpUnique, DedupWindow: window, Timeout: time.Hour, AttemptTimeout: 100 * ms,
				Send: func(ctx context.Context) error { last = time.Since(start); return take(ctx, time.Hour) },
			}.Do(t.Context())
			if !InDoubt(err) || last >= half || last < half/2 {
				t.Error(window, last, err)
			}
		}
	})
}

func TestABudgetLimitsTheRetriesOfACrowd(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var budget Budget
		retries := func(clients int64, result, want error) int64 {
			var attempts atomic.Int64
			var crowd sync.WaitGroup
			send := func(context.Context) error { attempts.Add(1); return result }
			r := Request{Budget: &budget, Timeout: time.Second, Send: send}
			for range clients {
				crowd.Go(func() {
					if err := r.Do(t.Context()); !errors.Is(err, want) {
						t.Errorf("got %v, want %v", err, want)
					}
				})
			}
			crowd.Wait()
			return attempts.Load() - clients
		}
		retries(5, WithKind(mine, KindBusy), context.DeadlineExceeded) // neither is charged
		retries(5, rejected, rejected)
		for _, c := range []struct{ successes, retries int64 }{{0, 4}, {60, 0}, {61, 1}, {500, 4}} {
			retries(c.successes, nil, nil)
			if got := retries(50, unsent, ErrBudget); got != c.retries {
				t.Errorf("%d retries after %d successes", got, c.successes)
			}
		}
	})
}

func TestNothingIsSentIfTheRequestIsInvalidOrTheContextHasEnded(t *testing.T) {
	send := failing(nil)
	for i, r := range []Request{
		{}, {Send: send, Operation: OpRead | OpWrite}, {Send: send, DedupWindow: time.Hour},
		{Send: send, Operation: OpUnique, DedupWindow: -1}, {Send: send, Timeout: -1},
		{Send: send, AttemptTimeout: -1},
	} {
		if err := r.Do(t.Context()); FromError(err).Kind() != KindMisuse || InDoubt(err) {
			t.Errorf("case %d: got %v", i, err)
		}
	}
	for _, timeout := range []time.Duration{0, time.Hour} {
		ctx, cancel := context.WithTimeout(t.Context(), timeout)
		cancel()
		for _, facts := range []Facts{0, FactResent} {
			err := Request{Operation: OpUnique, Facts: facts, Send: send}.Do(ctx)
			if !errors.Is(err, ctx.Err()) || InDoubt(err) != (facts != 0) {
				t.Error(timeout, facts, err)
			}
		}
	}
	if err := once(OpRead, timeout); !errors.Is(err, context.Canceled) || !errors.Is(err, timeout) {
		t.Error(err)
	}
}

func TestAnOuterLoopDoesNotRepeatAWriteInDoubt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		inner := WithKind(once(OpWrite, timeout), KindUnavailable)
		for _, op := range []Operation{OpRead, OpWrite, OpIdempotent, OpUnique} {
			calls := 0
			send := func(context.Context) error { calls++; return inner }
			err := Request{Operation: op, Timeout: time.Second, Send: send}.Do(t.Context())
			if calls != 1 || !InDoubt(err) || MayRetry(inner, op) {
				t.Errorf("%v: %d calls: %v", op, calls, err)
			}
		}
	})
}

func TestTheCauseOfAContextIsNotTheResponse(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		send := func(ctx context.Context) error { <-ctx.Done(); return context.Cause(ctx) }
		for _, cause := range []error{rejected, unsent, WithFacts(context.DeadlineExceeded, FactRead)} {
			ctx, cancel := context.WithTimeoutCause(t.Context(), time.Second, cause)
			defer cancel()
			if err := (Request{Send: send}).Do(ctx); !InDoubt(err) || !errors.Is(err, cause) {
				t.Error(err)
			}
		}
	})
}
