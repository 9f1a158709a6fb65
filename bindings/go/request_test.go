//go:build go1.25

package derrno

// These tests run on synctest's virtual clock, so nothing depends on the machine's speed.

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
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

func outcome(err error) (e *RequestError) {
	if !errors.As(err, &e) {
		return &RequestError{}
	}
	return e
}

// A server stores the copies of one write, behind a network with random faults.
type server struct {
	*rand.Rand
	op              Operation
	stored, delayed int
	mayHaveWritten  bool // as far as the client can know
	needsRead       bool // no read has finished since the latest attempt
	lastSend        time.Time
	window          time.Duration // for how long after storedAt a second copy is rejected
	storedAt        time.Time
}

func (s *server) within(limit time.Duration) time.Duration {
	return time.Duration(1 + s.Int64N(int64(limit)))
}

func (s *server) store() error {
	if s.op&OpUnique != 0 && s.stored > 0 && time.Since(s.storedAt) < s.window {
		return rejected
	}
	s.stored, s.storedAt = s.stored+1, time.Now()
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
	err := take(ctx, s.within(time.Second))
	if err != nil {
		return NotFound, err
	}
	s.needsRead = false
	switch {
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
func (s *server) call(t *testing.T, keyAge time.Duration) error {
	r := Request{Operation: s.op, Facts: FactSentOnce, KeyAge: keyAge, Send: s.send}
	r.Timeout = s.within(3 * time.Second)
	if s.op&OpUnique != 0 {
		r.DedupWindow = s.window
	}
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
			s.op = []Operation{OpSingleWrite, OpUnique}[s.IntN(2)] | OpTransaction*Operation(s.IntN(2))
			s.window = s.within(10 * time.Second)
			start := time.Now()
			err := s.call(t, 0)
			if InDoubt(err) && s.op&OpUnique != 0 {
				take(t.Context(), s.within(5*time.Second))
				err = s.call(t, time.Since(start))
			}
			s.window = Forever // no client can stop a copy that is delayed beyond the window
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
				err := Request{Operation: OpSingleWrite | OpRereads, Timeout: deadline, Send: func(context.Context) error {
					now := time.Since(start)
					if limit != 0 && previous+limit < deadline {
						fractions = append(fractions, float64(now-previous)/float64(limit))
					}
					previous, limit = now, min(doubled, max(now/4, bounds[0]), bounds[1])
					doubled = min(2*doubled, time.Hour)
					return WithKind(mine, kind)
				}}.Do(t.Context())
				if previous+limit < deadline || time.Since(start) != previous || InDoubt(err) ||
					!errors.Is(err, context.DeadlineExceeded) {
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
			{OpSingleWrite, timeout, nil, NotFound, 10, false, true},
			{OpSingleWrite, timeout, denied, NotFound, 10, false, true},
			{OpSingleWrite, timeout, timeout, NotFound, outage, true, false},
			{OpUnique, rejected, nil, Found, 1, true, false},
			{OpUnique, rejected, nil, NotFound, 1, false, false},
			{OpUnique, rejected, nil, RuledOut, 1, false, false},
			{OpUnique, rejected, denied, NotFound, 10, false, true},
		} {
			reads := 0
			verify := func(ctx context.Context) (Verification, error) {
				<-ctx.Done() // even a read that hangs must end
				reads++
				if reads == outage {
					return Found, nil
				}
				return c.answer, c.read
			}
			r := Request{Operation: c.op, Timeout: Forever, Send: failing(c.sent), Verify: verify}
			err := r.Do(t.Context())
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
			if !InDoubt(err) || last >= half || last < half/2 || time.Since(start) != last+100*ms ||
				outcome(err).StopReason != StopDedupWindow {
				t.Error(window, last, err)
			}
		}
	})
}

func TestABudgetLimitsTheRetriesOfACrowd(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var budget Budget
		retries := func(clients int64, result error, want StopReason) int64 {
			var attempts atomic.Int64
			var crowd sync.WaitGroup
			send := func(context.Context) error { attempts.Add(1); return result }
			r := Request{Operation: OpSingleWrite, Budget: &budget, Timeout: time.Second, Send: send}
			for range clients {
				crowd.Go(func() {
					err := r.Do(t.Context())
					if outcome(err).StopReason != want {
						t.Errorf("got %v, want %v", err, want)
					}
				})
			}
			crowd.Wait()
			return attempts.Load() - clients
		}
		retries(5, WithKind(mine, KindBusy), StopDeadline) // neither is charged
		retries(5, rejected, StopNotRetryable)
		for _, c := range []struct{ successes, retries int64 }{{0, 4}, {60, 0}, {61, 1}, {500, 4}} {
			retries(c.successes, nil, "")
			got := retries(50, unsent, StopBudget)
			if got != c.retries {
				t.Errorf("%d retries after %d successes", got, c.successes)
			}
		}
	})
}

func TestNothingIsSentIfTheRequestIsInvalidOrTheContextHasEnded(t *testing.T) {
	send := failing(nil)
	for i, spoil := range []func(*Request){
		func(r *Request) { r.Send = nil },
		func(r *Request) { r.Operation = 0 },
		func(r *Request) { r.Operation = OpNewSession },
		func(r *Request) { r.Operation |= OpRead },
		func(r *Request) { r.Timeout = 0 },
		func(r *Request) { r.Timeout = -1 },
		func(r *Request) { r.AttemptTimeout = -1 },
		func(r *Request) { r.DedupWindow = -1 },
		func(r *Request) { r.Operation, r.DedupWindow = OpIdempotent, time.Hour },
		func(r *Request) { r.Resumed = true },
		func(r *Request) { r.Resumed, r.KeyAge = true, -1 },
		func(r *Request) { r.Resumed, r.Operation = true, OpSingleWrite },
	} {
		r := Request{Operation: OpUnique, Timeout: time.Minute, Send: send}
		spoil(&r)
		err := r.Do(t.Context())
		if FromError(err).Kind() != KindMisuse || InDoubt(err) != r.Resumed ||
			outcome(err).StopReason != StopInvalidOptions {
			t.Errorf("case %d: got %v", i, err)
		}
	}
	for _, timeout := range []time.Duration{0, time.Hour} {
		ctx, cancel := context.WithTimeout(t.Context(), timeout)
		cancel()
		for _, age := range []time.Duration{0, ms} {
			err := Request{Operation: OpUnique, KeyAge: age, Send: send}.Do(ctx)
			if !errors.Is(err, ctx.Err()) || InDoubt(err) != (age != 0) {
				t.Error(timeout, age, err)
			}
		}
	}
	err := once(OpRead, timeout)
	if !errors.Is(err, context.Canceled) || !errors.Is(err, timeout) {
		t.Error(err)
	}
}

func TestTheSharedSettings(t *testing.T) {
	errs := map[string]error{
		"refused": unsent, "rejected": rejected, "lost_reply": errors.New("zk: connection closed"),
		"expired_session": WithFacts(errors.New("zk: session has been expired by the server"), FactNotSent),
	}
	duration := func(cell string) time.Duration {
		if cell == "forever" {
			return Forever
		}
		parsed, _ := time.ParseDuration(cell + "ms")
		return parsed
	}
	synctest.Test(t, func(t *testing.T) {
		for _, line := range cases(t, "settings") {
			cells := strings.Split(line, ",")
			r := Request{
				Timeout: duration(cells[1]), DedupWindow: duration(cells[2]),
				Resumed: cells[3] == "true", KeyAge: duration(cells[4]),
			}
			unknownOperation := r.Operation.UnmarshalText([]byte(cmp.Or(cells[0], noFlags)))
			if unknownOperation != nil || errs[cells[5]] == nil {
				t.Errorf("%s has an unknown name", line)
			}
			attempts := 0
			r.Send = func(ctx context.Context) error {
				take(ctx, 2*ms)
				attempts++
				if attempts == 1 {
					return errs[cells[5]]
				}
				return nil
			}
			err, result := r.Do(t.Context()), "failed"
			if err == nil {
				result = "done"
			} else if InDoubt(err) {
				result = "in_doubt"
			}
			want := strings.Join(cells[6:], ",")
			if r.Timeout == 0 { // in Go, zero means unset
				want = "failed,invalid_options,0"
			}
			if got := fmt.Sprintf("%s,%s,%d", result, outcome(err).StopReason, attempts); got != want {
				t.Errorf("%s: got %s", line, got)
			}
		}
	})
}

func TestRefusalsOverASlowLinkEndFailed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		send := func(ctx context.Context) error { return cmp.Or(take(ctx, 50*ms), unsent) }
		for range 100 {
			err := Request{Operation: OpSingleWrite, Timeout: time.Second, Send: send}.Do(t.Context())
			if InDoubt(err) || outcome(err).StopReason != StopDeadline {
				t.Fatal(err)
			}
		}
	})
}

func TestTheWindowStartsWithTheFirstAttemptInDoubt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		start, results := time.Now(), []error{timeout, nil}
		err := Request{
			Operation: OpUnique, DedupWindow: 10 * time.Second, Timeout: time.Hour,
			Send: func(context.Context) (err error) {
				if time.Since(start) < time.Minute {
					return unsent
				}
				err, results = results[0], results[1:]
				return err
			},
		}.Do(t.Context())
		if err != nil {
			t.Error(err)
		}
	})
}

func TestARequestThatIsResumedTooLateOnlyVerifies(t *testing.T) {
	r := Request{Operation: OpUnique, Timeout: time.Minute, KeyAge: time.Minute}
	send := func(context.Context) (string, error) { return "sent", nil }
	_, err := DoValue(t.Context(), r, send, nil)
	if e := outcome(err); !InDoubt(err) || e.Attempts != 0 || e.StopReason != StopDedupWindow {
		t.Error(err)
	}
	verify := func(context.Context) (string, Verification, error) { return "found", Found, nil }
	for window, want := range map[time.Duration]string{0: "found", Forever: "sent"} {
		r.DedupWindow = window
		got, err := DoValue(t.Context(), r, send, verify)
		if got != want || err != nil {
			t.Error(window, got, err)
		}
	}
}

func TestTheOutcomeCountsAttemptsAndNamesMissingFacts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		results, retries := []error{unsent, unsent, refused}, 0
		value, err := DoValue(t.Context(), Request{
			Operation: OpSingleWrite, Timeout: time.Minute,
			OnRetry: func(attempts int, err error) {
				retries++
				if attempts != retries || err != unsent {
					t.Error(attempts, err)
				}
			},
		}, func(context.Context) (int, error) { return 1, results[retries] }, nil)
		e := outcome(err)
		if value != 0 || retries != 2 || e.Attempts != 3 || e.MissingFacts != FactSentOnce ||
			!strings.HasSuffix(err.Error(), ": sent_once.") {
			t.Error(value, retries, err)
		}
	})
}

func TestAnOuterLoopDoesNotRepeatAWriteInDoubt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		inner := WithKind(once(OpSingleWrite, timeout), KindUnavailable)
		for _, op := range []Operation{OpRead, OpSingleWrite, OpIdempotent, OpUnique} {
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
			err := Request{Operation: OpSingleWrite, Send: send}.Do(ctx)
			if !InDoubt(err) || !errors.Is(err, cause) {
				t.Error(err)
			}
		}
	})
}
