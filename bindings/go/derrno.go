// Package derrno reports what an error means, whether the failed write may have been applied, and
// whether it is safe to retry. Start with [FromError], [MayRetry] and [Request].
//
// It knows the errors of net, syscall and context. For a client's errors, also import the
// subpackage nats, zookeeper or dqlite for its side effect. For your own, see [WithKind].
//
// For common writes, use a ready-made call instead of a Request. They are in the package dqlite,
// and in the modules derrnonats and derrnozk.
package derrno

import (
	"encoding/json"
	"fmt"
	"strings"

	"example.com/derrno/bindings/go/internal/table"
)

// A Verdict classifies an error. It has the same bits as in Rust and C, and zero means success.
type Verdict uint32

const unknown Verdict = table.UnknownVerdict

// Classify returns the verdict for a system's own error number, in constant time. The verdict is
// unlisted if the number is not in the table, or if the system's package is not imported.
// [DomainErrno] uses Linux's numbers; pass a syscall.Errno to [FromError] instead.
//
// Do not pass the number from a dqlite response, which may be the column count of a write that was
// stored. Pass go-dqlite's error to [FromError], which also reads the message.
func Classify(domain Domain, native int32) Verdict {
	verdict, _ := lookup(domain, native, 0)
	return verdict
}

func lookup(domain Domain, native int32, context uint16) (Verdict, *table.Row) {
	if domain >= table.DomainLimit || table.Domains[domain] == nil {
		return unknown, nil
	} else if row := table.Domains[domain].Row(native, context); row != nil {
		return Verdict(row.Verdict), row
	}
	return Verdict(table.Domains[domain].Unlisted(native, context)), nil
}

// Unlisted reports whether the error is missing from the tables. Such an error is never retried.
func (v Verdict) Unlisted() bool { return v&table.UnlistedBit != 0 }

// InDoubt reports whether the effect is EffectMaybeApplied. For an error, use the function
// [InDoubt], which also covers a write that was applied in part.
func (v Verdict) InDoubt() bool { return v.Effect() == EffectMaybeApplied }

// Includes reports whether l is other or a larger resource. Do not compare the numbers: a later
// release may add a value anywhere.
func (l Lost) Includes(other Lost) bool { return l >= other }

// Doubt returns why the write may have been applied, or 0 unless the effect is EffectMaybeApplied.
func (v Verdict) Doubt() Doubt {
	if !v.InDoubt() {
		return 0
	} else if v&doubtMask == 0 {
		return DoubtUnknown
	}
	return Doubt(v & doubtMask >> doubtShift)
}

// String returns the kind, advice and effect.
func (v Verdict) String() string {
	return fmt.Sprintf("%v (advice: %v, effect: %v)", v.Kind(), v.Advice(), v.Effect())
}

// risk is like Doubt, but includes "applied" errors, which can describe a partial write.
func (v Verdict) risk() Doubt {
	if v.Effect() == EffectApplied || v.Effect() == EffectNone {
		return DoubtUnknown
	}
	return v.Doubt()
}

func (v Verdict) withDoubt(doubt Doubt) Verdict {
	v &^= effectMask | doubtMask
	if doubt == 0 {
		return v | Verdict(EffectNotApplied)<<effectShift
	} else if doubt&DoubtUnknown == 0 {
		v |= Verdict(doubt) << doubtShift
	}
	return v | Verdict(EffectMaybeApplied)<<effectShift
}

// given must receive all facts at once, so that the cautious one wins if two contradict.
func (v Verdict) given(facts Facts) Verdict {
	// The first four facts have the bit of the reason that they clear, and the next two add one.
	cleared := Doubt(facts & (FactSentOnce | FactSingleStep | FactUnreplicated | FactBeforeCommit))
	added := Doubt(facts & (FactResent | FactSeveralSteps) / FactResent)
	switch {
	case v.Effect() == EffectNone || v.Effect() == EffectApplied:
		return v
	case facts&FactRead != 0:
		return v.withDoubt(0)
	case facts >= FactRead<<1: // a fact of a later release
		return v.withDoubt(DoubtUnknown)
	case facts&FactNotSent != 0:
		return v.withDoubt(added)
	}
	return v.withDoubt(v.Doubt()&^cleared | added)
}

// losing returns the verdict with at least this resource lost.
func (v Verdict) losing(lost Lost) Verdict {
	if v.Lost().Includes(lost) {
		return v
	}
	return v&^lostMask | Verdict(lost)<<lostShift
}

// A Code identifies an error. Codes can be compared with ==. dqlite reports most failures with
// SQLite's numbers, so "database is locked" is Code{DomainSQLite, 5}.
type Code struct {
	Domain Domain // 0 for nil, a KindError and an unrecognized error
	Native int32  // the system's own number
}

// A Status is the result of a call: a code, and the verdict for all that is known about the call.
type Status struct {
	Verdict
	Code
	table   Domain // describes the status; for dqlite, not always the domain of the code
	context uint16
}

// newStatus derives the code as core/src/systems/dqlite.rs does.
func newStatus(v Verdict, table Domain, native int32, context uint16) Status {
	const firstOwn, notLeader, leadershipLost = 1001, 10250, 10506
	domain := table
	switch {
	case table == DomainSQLite && (native == notLeader || native == leadershipLost):
		domain = DomainDqlite
	case table != DomainDqlite || context == 0 || native >= firstOwn:
	case Classify(DomainSQLite, native).Kind() == KindOK:
		domain = 0 // a failure with the number 0 must not be SQLITE_OK
	default:
		domain = DomainSQLite
	}
	return Status{v, Code{domain, native}, table, context}
}

// Message says what happened and what to do. It is empty for nil and for a [KindError].
// It describes the code, and not the outcome of a request.
func (s Status) Message() string {
	if _, row := lookup(s.table, s.Native, s.context); row != nil {
		return row.Message
	} else if !s.Unlisted() {
		return ""
	}
	return stopMessages[StopUnlisted]
}

// String returns the code, such as "zookeeper:-101 NONODE", or else the kind.
func (s Status) String() string {
	if s.table == 0 {
		return s.Kind().String()
	}
	context := strings.TrimSuffix(fmt.Sprint("@", s.context), "@0")
	switch _, row := lookup(s.table, s.Native, s.context); {
	case row == nil:
		return fmt.Sprintf("%v:%d%s", s.table, s.Native, context)
	case table.Domains[s.table].Symbolic:
		return fmt.Sprintf("%v:%s%s", s.table, row.Name, context)
	default:
		return fmt.Sprintf("%v:%d%s %s", s.table, s.Native, context, row.Name)
	}
}

// MarshalJSON returns an object with the name of each field's value. It is meant for logs, and
// cannot be unmarshaled into a Verdict.
func (v Verdict) MarshalJSON() ([]byte, error) { return v.marshal("", "") }

// MarshalJSON is like [Verdict.MarshalJSON], and adds the code and the message if there are any.
func (s Status) MarshalJSON() ([]byte, error) {
	if s.table == 0 {
		return s.marshal("", s.Message())
	}
	return s.marshal(s.String(), s.Message())
}

// UnmarshalJSON always fails. Otherwise the status would silently remain zero, which is a success.
func (s *Status) UnmarshalJSON([]byte) error {
	return fmt.Errorf("derrno: cannot unmarshal a %T; use a struct with the fields you need", *s)
}

func (v Verdict) marshal(code, message string) ([]byte, error) {
	return json.Marshal(struct {
		Code     string   `json:"code,omitempty"`
		Kind     Kind     `json:"kind"`
		Advice   Advice   `json:"advice"`
		Effect   Effect   `json:"effect"`
		Doubt    Doubt    `json:"doubt,omitempty"`
		Lost     Lost     `json:"lost"`
		Severity Severity `json:"severity"`
		Origin   Origin   `json:"origin"`
		Unlisted bool     `json:"unlisted,omitempty"`
		Message  string   `json:"message,omitempty"`
	}{
		code, v.Kind(), v.Advice(), v.Effect(), v.Doubt(), v.Lost(), v.Severity(), v.Origin(),
		v.Unlisted(), message,
	})
}
