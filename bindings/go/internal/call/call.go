// Package call has what the ready-made calls share.
package call

import (
	"fmt"
	"time"

	derrno "example.com/derrno/bindings/go"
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
