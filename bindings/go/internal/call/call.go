// Package call has what the ready-made calls share.
//
// The modules derrnonats and derrnozk import it, and a build can combine them with any newer version
// of this module. Its exported API is therefore frozen like a public one: it may only grow.
package call

import (
	"fmt"
	"time"

	derrno "example.com/derrno/bindings/go"
	"example.com/derrno/bindings/go/internal/stop"
)

// DefaultTimeout is the time after which a call starts no retry.
const DefaultTimeout = 30 * time.Second

// Invalid returns the error for bad input. A call that resumes an earlier one stays in doubt.
func Invalid(isResumed bool, kind derrno.Kind, format string, arguments ...any) error {
	err := derrno.WithKind(fmt.Errorf("derrno: "+format, arguments...), kind)
	if isResumed {
		return derrno.WithFacts(fmt.Errorf("%w; the earlier call is still in doubt", err),
			derrno.FactResent)
	}
	return err
}

// Stop returns an error that ends a request at once; see [stop.Error].
func Stop(reason derrno.StopReason, description string, cause error) error {
	return &stop.Error{Reason: string(reason), Description: description, Cause: cause}
}

// Unsent marks an error that precedes the write.
func Unsent(err error) error { return derrno.WithFacts(err, derrno.FactNotSent) }

// Closed ends a request whose client will never connect again. cause is the client's error for that.
func Closed(cause error) error {
	return Stop(derrno.StopCancelled, "the client has been closed", Unsent(cause))
}
