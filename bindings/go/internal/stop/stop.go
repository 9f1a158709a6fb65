// Package stop lets the ready-made calls end a request for a reason that the loop cannot see.
package stop

// An Error ends a request at once, if Send or Verify returns it without a wrapper. The request keeps
// the doubt of its earlier attempts.
type Error struct {
	Reason      string // a derrno.StopReason
	Description string
	// Cause is the error of the attempt. If it is nil, the attempt has sent nothing, and does not
	// count.
	Cause error
}

func (e *Error) Error() string { return e.Description }
