package derrno

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"net/url"
	"os"
	"reflect"

	"example.com/derrno/bindings/go/internal/table"
)

// FromError classifies err, given any facts about the call. Only nil is a success. An unrecognized
// error, including a nil pointer in an error interface, is unlisted and in doubt.
//
// Wrappers are removed. For joined errors, the result is the member that is least fit to retry,
// with the doubt of all members and the largest lost resource. An unrecognized operand of
// fmt.Errorf only adds its doubt; use [WithKind] for a sentinel that is not a failure of its own.
func FromError(err error, facts ...Facts) Status {
	if err == nil {
		return Status{}
	}
	return combine(call{facts: union(facts)}.causes(make([]Status, 0, usualCauses), err))
}

// InDoubt reports whether the write that failed with err may have been applied, fully or in part.
// It is false for nil, and true for an unrecognized error and for the error of a context.
func InDoubt(err error, facts ...Facts) bool {
	return err != nil && FromError(err, facts...).risk() != 0
}

// MayRetry reports whether [Request.Do] would make another attempt if the first failed with err.
// It is false for nil, an unrecognized error, an invalid operation, and the error of a Request
// that ended in doubt.
//
// It sees one error at a time. If you retry an error that is [InDoubt], the request stays in doubt
// until an attempt succeeds, whatever the later errors say.
func MayRetry(err error, op Operation, facts ...Facts) bool {
	if err == nil || !op.isValid() {
		return false
	}
	h := history{op: op}
	h.failed(err, union(facts))
	return h.step == send || h.step == resume
}

// WithFacts returns an error that wraps err and carries the facts, or nil if err is nil.
func WithFacts(err error, facts Facts) error {
	if err == nil {
		return nil
	}
	return &withFacts{err, facts}
}

type withFacts struct {
	error
	facts Facts
}

func (w *withFacts) Unwrap() error { return w.error }

// A KindError is an error that classifies itself. It gets the default verdict of its kind, and no
// code. If it wraps another error, it keeps that error's doubt and lost resource, so it is in doubt
// if derrno does not recognize that error.
// KindOK, and a number that is no kind, count as KindUnknown.
type KindError interface {
	error
	ErrorKind() Kind
}

// WithKind returns a [KindError] that wraps err, or nil if err is nil.
//
// If err is unrecognized and wraps nothing, the kind identifies it, and also decides whether it is
// in doubt. Most kinds mean that nothing was written; use KindTimeout, KindConnectionLost or
// KindUnknown if something may have been. Any other error keeps its doubt.
func WithKind(err error, kind Kind) error {
	if err == nil {
		return nil
	}
	return &withKind{err, kind}
}

type withKind struct {
	error
	kind Kind
}

func (w *withKind) Unwrap() error   { return w.error }
func (w *withKind) ErrorKind() Kind { return w.kind }

func union(facts []Facts) (all Facts) {
	for _, each := range facts {
		all |= each
	}
	return all
}

func combine(causes []Status) Status {
	worst := causes[0]
	for _, s := range causes[1:] {
		if s.rank() > worst.rank() {
			worst, s = s, worst
		}
		if s.Verdict != worst.Verdict {
			worst.Verdict = worst.withDoubt(worst.risk() | s.risk()).losing(s.Lost())
		}
	}
	return worst
}

const (
	usualCauses = 2 // more than these are allocated on the heap
	maxDepth    = 1000
)

// A call collects what the wrappers around an error reveal.
type call struct {
	facts   Facts
	doubt   Doubt   // added by the wrappers
	own     Verdict // of the outermost KindError, or zero
	context uint16  // of an errno
	depth   uint16

	isIdentified  bool      // a kind describes this very error, and not a wrapper of it
	isTransaction bool      // the attempt is a whole transaction
	seen          *findings // may be nil
}

// findings are what the retry loop needs to know about an error, apart from its verdicts.
type findings struct {
	facts          Facts // of any cause
	requestInDoubt bool  // a nested Request ended in doubt
}

// causes appends a status for each innermost error. There is at least one, and none is a success.
func (c call) causes(buffer []Status, err error) (all []Status) {
	defer func() {
		if recover() != nil { // a nil pointer, a cycle, or a client whose types have changed
			all = []Status{{Verdict: unknown.given(c.facts)}}
		}
	}()
	return c.walk(buffer, err)
}

func (c call) walk(all []Status, err error) []Status {
	c.depth++
	if c.depth > maxDepth {
		panic("the error wraps itself")
	}
	first := len(all)
	switch e := err.(type) {
	case *withFacts:
		c.facts |= e.facts
	case *RequestError: // the request knows about all attempts, so its outcome overrides the last
		if e.doubt != 0 {
			c.doubt = DoubtUnknown // a fact about one attempt must not clear it
			if c.seen != nil && c.facts&FactNotSent == 0 {
				c.seen.requestInDoubt = true
			}
		}
		all = call{depth: c.depth, own: c.own}.walk(all, e.last)
		for i := first; i < len(all); i++ {
			all[i].Verdict = c.withFacts(all[i].withDoubt(c.doubt))
		}
		return all
	case *url.Error: // net/http follows redirects, and resends some requests
		c.doubt |= DoubtEarlierCopy
		if _, ok := e.Err.(*net.OpError); !ok {
			c.doubt |= DoubtUnknown // may be context.Cause, which is often another request's error
		}
	case *net.DNSError:
		c.doubt |= DoubtEarlierCopy // as for a dial
		return append(all, c.status(err))
	case *net.OpError:
		c.during(e.Op)
	case *fs.PathError:
		c.during(e.Op)
	case *os.SyscallError: // its Timeout method only asks the errno
	case interface{ Timeout() bool }:
		if e.Timeout() && wraps(err) { // what it wraps may be the error of an earlier try
			c.doubt |= DoubtUnknown
		}
	}
	if e, ok := err.(KindError); ok {
		c.classifyAs(e.ErrorKind())
		c.isIdentified = true
	}
	switch e := err.(type) {
	case *withKind:
		return c.walk(all, e.error)
	case *withFacts:
		return c.walk(all, e.error)
	case interface{ WrappedErrors() []error }: // an older convention; Unwrap returns only one
		all = append(all, c.walkMembers(err, e.WrappedErrors())...)
	case interface{ Unwrap() []error }:
		all = append(all, c.walkMembers(err, e.Unwrap())...)
	case interface{ Unwrap() error }:
		if inner := e.Unwrap(); inner != nil {
			c.isIdentified = false
			return c.walk(all, inner)
		}
	}
	if len(all) == first {
		return append(all, c.status(err))
	}
	return all
}

var errorfType = reflect.TypeOf(fmt.Errorf("%w%w", io.EOF, io.EOF))

// walkMembers lets the recognized operands of a fmt.Errorf decide its kind. An unrecognized one is
// usually a label, but could be a second failure, so it adds its doubt.
func (c call) walkMembers(parent error, members []error) (all []Status) {
	var doubt Doubt
	var label Status
	c.isIdentified = false
	for _, member := range members {
		if member == nil {
			continue
		}
		causes := c.walk(nil, member)
		if len(causes) > 1 || !causes[0].isUnrecognized() || reflect.TypeOf(parent) != errorfType {
			all = append(all, causes...)
			continue
		}
		label = causes[0]
		doubt |= label.risk()
	}
	if all == nil && label.isUnrecognized() {
		all = append(all, label)
	}
	for i := 0; i < len(all) && doubt != 0; i++ {
		all[i].Verdict = all[i].withDoubt(all[i].risk() | doubt)
	}
	return all
}

func wraps(err error) bool {
	_, isJoin := err.(interface{ Unwrap() []error })
	return isJoin || errors.Unwrap(err) != nil
}

func (s Status) isUnrecognized() bool { return s.table == 0 && s.Unlisted() }

func (c *call) classifyAs(kind Kind) {
	if kind == KindOK || int(kind) >= len(kindVerdicts) {
		kind = KindUnknown
	}
	v := kindVerdicts[kind]
	if c.own == 0 {
		c.own = v
	}
	c.own, c.doubt = c.own.losing(v.Lost()), c.doubt|v.risk()
}

func (c *call) during(operation string) {
	switch operation {
	case "dial": // a client such as sql.DB may be dialing in order to resend
		c.context, c.doubt = contextConnect, c.doubt|DoubtEarlierCopy
	case "sync":
		c.context = contextFsync
	case "close":
		c.context = contextClose
	case "read", "readfrom", "write", "writev", "writeto": // some data may have been sent before
		c.doubt |= DoubtUnknown
	}
}

func (c call) status(err error) Status {
	m := table.Recognize(err, table.TypeOf(err))
	isDial := c.context == contextConnect
	if m.Domain == table.DomainErrno {
		m.Context = c.context
		if isDial && m.Native == callerTimeout {
			m.Native = eTimedOut
		}
	}
	v, _ := lookup(Domain(m.Domain), m.Native, m.Context)
	if v.Kind() == KindOK {
		v = unknown &^ table.UnlistedBit // an error is never a success
	}
	if added := c.doubt | Doubt(m.Doubt); isDial || m.Unsent || c.isIdentified && m.Domain == 0 {
		v = v.withDoubt(added)
	} else if added != 0 {
		v = v.withDoubt(v.risk() | added)
	}
	if m.EndsSession {
		v = v.losing(LostSession)
	}
	if c.own != 0 {
		v, m = c.own.withDoubt(v.risk()).losing(v.Lost()), table.Match{}
	}
	return newStatus(c.withFacts(v), Domain(m.Domain), m.Native, m.Context)
}

func (c call) withFacts(v Verdict) Verdict {
	if c.seen != nil {
		c.seen.facts |= c.facts
	}
	if c.isTransaction && c.facts&FactBeforeCommit != 0 { // only a commit can apply the attempt
		v = v.withDoubt(0)
	}
	return v.given(c.facts)
}
