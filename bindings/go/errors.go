package derrno

import (
	"io/fs"
	"net"
	"net/url"
	"reflect"
	"slices"

	"derrno/internal/table"
)

// FromError classifies err, given any facts about the call. Only nil is a success. An unrecognized
// error, including a nil pointer in an error interface, is unlisted and in doubt.
//
// Wrappers are removed, and their text is ignored. For joined errors, the result is the member that
// is least fit to retry, with the doubt of all members and the largest lost resource.
func FromError(err error, facts ...Facts) Status {
	if err == nil {
		return Status{}
	}
	all := causes(err, call{facts: union(facts)})
	worst := slices.MaxFunc(all, func(a, b Status) int { return a.rank() - b.rank() })
	for _, s := range all {
		if s.Verdict != worst.Verdict {
			lost := worst.Verdict & lostMask
			if s.Lost().Includes(worst.Lost()) {
				lost = s.Verdict & lostMask
			}
			worst.Verdict = worst.withDoubt(worst.risk()|s.risk())&^lostMask | lost
		}
	}
	return worst
}

// InDoubt reports whether the write that failed with err may have been applied, fully or in part.
// It is false for nil, and true for an unrecognized error and for the error of a context.
func InDoubt(err error, facts ...Facts) bool {
	return err != nil && FromError(err, facts...).risk() != 0
}

// Wrap returns an error that wraps err, carries the facts, and matches its [Kind] in errors.Is.
// It returns nil if err is nil.
func Wrap(err error, facts ...Facts) error {
	if err == nil {
		return nil
	}
	return &wrapped{err, union(facts)}
}

type wrapped struct {
	error
	facts Facts
}

func (w *wrapped) Unwrap() error { return w.error }

func (w *wrapped) Is(target error) bool {
	kind, ok := target.(Kind)
	return ok && slices.ContainsFunc(causes(w, call{}), func(s Status) bool { return s.Kind() == kind })
}

func union(facts []Facts) (all Facts) {
	for _, each := range facts {
		all |= each
	}
	return all
}

// causes returns a status for each innermost error. There is at least one, and none is a success.
func causes(err error, c call) (all []Status) {
	defer func() {
		if recover() != nil { // a nil pointer, a cycle, or a client whose types have changed
			all = []Status{{Verdict: unknown.given(c.facts)}}
		}
	}()
	return c.walk(err)
}

const maxDepth = 1000

// A call collects what the wrappers around an error reveal.
type call struct {
	facts   Facts
	settled bool   // the errors below add no doubt
	doubt   Doubt  // added by the wrappers
	context uint16 // of an errno
	depth   int

	isTransaction bool // the attempt is a whole transaction
}

func (c call) walk(err error) (all []Status) {
	if c.depth++; c.depth > maxDepth {
		panic("the error wraps itself")
	}
	switch e := err.(type) {
	case *wrapped:
		c.facts |= e.facts
	case *requestError: // the request knows about all attempts, so its outcome overrides the last
		all = call{depth: c.depth}.walk(e.last)
		for i := range all {
			all[i].Verdict = all[i].withDoubt(c.doubt | e.doubt).given(c.facts)
		}
		return all
	case *url.Error: // net/http follows redirects, and resends some requests
		c.doubt |= DoubtEarlierCopy
		if _, ok := e.Err.(*net.OpError); !ok {
			c.doubt |= DoubtUnknown // may be context.Cause, which is often another request's error
		}
	case *net.DNSError:
		return []Status{c.status(err)}
	case *net.OpError:
		c.during(e.Op)
	case *fs.PathError:
		c.during(e.Op)
	}
	for _, member := range members(err) {
		if member != nil {
			all = append(all, c.walk(member)...)
		}
	}
	if all == nil {
		return []Status{c.status(err)}
	}
	return all
}

func (c *call) during(operation string) {
	switch operation {
	case "dial":
		c.context, c.settled = contextConnect, true
	case "sync":
		c.context = contextFsync
	case "close":
		c.context = contextClose
	case "read", "readfrom", "write", "writev", "writeto": // some data may have been sent before
		c.doubt |= DoubtUnknown
	}
}

func members(err error) []error {
	switch e := err.(type) {
	case interface{ WrappedErrors() []error }: // an older convention; Unwrap returns only one
		return e.WrappedErrors()
	case interface{ Unwrap() []error }:
		return e.Unwrap()
	case interface{ Unwrap() error }:
		return []error{e.Unwrap()}
	}
	return nil
}

func (c call) status(err error) Status {
	value := reflect.Indirect(reflect.ValueOf(err))
	t := value.Type()
	m := recognize(table.Error{
		Err: err, Package: t.PkgPath(), Type: t.Name(), Text: err.Error(), Value: value,
	})
	if Domain(m.Domain) == DomainErrno {
		m.Context = c.context
	}
	v, _ := lookup(Domain(m.Domain), m.Native, m.Context)
	if v.Kind() == KindOK {
		v = unknown &^ table.UnlistedBit // an error is never a success
	}
	if added := c.doubt | Doubt(m.Doubt); c.settled || m.Unsent {
		v = v.withDoubt(added)
	} else if added != 0 {
		v = v.withDoubt(v.risk() | added)
	}
	if c.isTransaction && c.facts&BeforeCommit != 0 { // only a commit can apply the attempt
		v = v.withDoubt(0)
	}
	if m.EndsSession {
		v = v&^lostMask | Verdict(LostSession)<<lostShift
	}
	return newStatus(v.given(c.facts), Domain(m.Domain), m.Native, m.Context)
}

func recognize(e table.Error) table.Match {
	for _, read := range table.Readers {
		if m := read(e); m.Domain != 0 {
			return m
		}
	}
	return table.Match{}
}
