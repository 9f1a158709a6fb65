// Package stop lets the ready-made calls end a request for a reason that the loop cannot see.
package stop

// An Error ends a request at once, if Send or Verify returns it without a wrapper. The request keeps
// the doubt of its earlier attempts.
type Error struct {
	Reason      string // a derrno.StopReason
	Description string
	// Cause is the error of the attempt. It is nil for Verify, and if the attempt has sent no write.
	Cause error
}

func (e *Error) Error() string { return e.Description }
