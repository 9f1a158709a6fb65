package derrno

import (
	"cmp"
	"context"
	"fmt"
	"strings"
)

// A StopReason says why a request made no further attempt. Its value is the name that every
// language uses. It does not say whether the request was applied; see [InDoubt].
type StopReason string

const (
	StopNotRetryable   StopReason = "not_retryable"   // Another attempt would fail in the same way.
	StopUnlisted       StopReason = "unlisted"        // derrno does not recognize the error.
	StopNotIdempotent  StopReason = "not_idempotent"  // A retry could apply the request twice.
	StopSessionLost    StopReason = "session_lost"    // The operation lacks OpNewSession.
	StopConflict       StopReason = "conflict"        // The operation lacks OpTransaction or OpRereads.
	StopInvalidOptions StopReason = "invalid_options" // The Request is invalid, so nothing was sent.
	StopDedupWindow    StopReason = "dedup_window"    // The server might not recognize a resend.
	StopDeadline       StopReason = "deadline"        // No time was left for another attempt.
	StopCancelled      StopReason = "cancelled"       // The context was cancelled.
	StopBudget         StopReason = "budget"          // The Budget denied a retry.
)

var stopMessages = map[StopReason]string{
	StopNotRetryable:   "the error is not retryable",
	StopUnlisted:       "derrno does not recognize the error",
	StopNotIdempotent:  "a retry could apply the request twice",
	StopSessionLost:    "a lost session is retried only with OpNewSession",
	StopConflict:       "a conflict is retried only with OpTransaction or OpRereads",
	StopInvalidOptions: "the request is invalid",
	StopDedupWindow:    "the server might not recognize a resend",
	StopDeadline:       "no time is left before the deadline",
	StopCancelled:      "the request was cancelled",
	StopBudget:         "the retry budget is exhausted",
}

// A RequestError is the outcome of a request that is not done. Get it with errors.As, and use
// [InDoubt] to tell a request that failed from one that may have been applied.
//
// It wraps the error of the last attempt. It also matches context.Canceled for StopCancelled, and
// context.DeadlineExceeded for StopDeadline.
type RequestError struct {
	// StopReason says why no further attempt was made.
	StopReason StopReason
	// Attempts is how many attempts were started. It is 0 if nothing was sent.
	Attempts int
	// MissingFacts would have kept the request out of doubt. State them only if they are true. It is
	// 0 if the request is not in doubt, or if no fact would settle it.
	MissingFacts Facts

	last       error
	doubt      Doubt
	whyStopped string // replaces the usual description of StopReason
}

func (h *history) outcome(last error, attempts int) error {
	if h.step == done {
		return nil
	}
	return &RequestError{h.obstacle, attempts, h.missingFacts(), last, h.reasons(), h.whyStopped}
}

// Error describes the last error, the outcome, the stop reason and any missing facts.
func (e *RequestError) Error() string {
	outcome := "in doubt"
	if e.doubt == 0 {
		outcome = "not applied"
	} else if e.doubt != DoubtUnknown {
		outcome += ": " + e.doubt.String()
	}
	text := fmt.Sprintf("%v (%s; %s)", e.last, outcome, cmp.Or(e.whyStopped, stopMessages[e.StopReason]))
	if e.MissingFacts == 0 {
		return text
	}
	names := strings.ReplaceAll(e.MissingFacts.String(), flagSeparator, ", ")
	return text + ". Facts that would settle this, if true: " + names + "."
}

// Unwrap returns the error of the last attempt, or else an error that says why there was none.
func (e *RequestError) Unwrap() error { return e.last }

// Is reports whether target is the context error that corresponds to the stop reason.
func (e *RequestError) Is(target error) bool {
	if e.whyStopped != "" { // a client was closed, for example, but no context has ended
		return false
	}
	return e.StopReason == StopCancelled && target == context.Canceled ||
		e.StopReason == StopDeadline && target == context.DeadlineExceeded
}
