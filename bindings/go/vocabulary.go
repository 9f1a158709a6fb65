package derrno

import (
	"bytes"
	"cmp"
	"fmt"
	"strings"
)

// A Kind says what happened, in terms that are the same for every system.
type Kind uint8

// Advice says what the caller should do. It does not say whether a retry is safe; see [MayRetry].
type Advice uint8

// An Effect says whether a write was applied.
type Effect uint8

// Severity says how severe an error is.
type Severity uint8

// An Origin says which component reported an error.
type Origin uint8

// Lost says which resource must be replaced before the next attempt.
type Lost uint8

// Doubt is a set of reasons why a failed write may have been applied. [Facts] rule reasons out.
type Doubt uint8

// Facts say what is known about a call, and combine with |. They change only the effect and the
// doubt. A false fact can make a retry duplicate a write.
type Facts uint16

// An Operation says what an attempt does, and what a second copy of it would do. Choose one of
// OpSingleWrite, OpRead, OpIdempotent, OpUnique, OpSeveralSteps and OpTransaction; zero is invalid.
// To retry after a conflict or a lost session, add OpTransaction, OpRereads or OpNewSession with |.
// OpUnique contradicts OpRereads, and OpSeveralSteps allows only OpNewSession.
type Operation uint16

// A Domain is a space of error numbers.
type Domain uint8

// Kind returns what happened.
func (v Verdict) Kind() Kind { return Kind(v & kindMask >> kindShift) }

// Advice returns what the caller should do.
func (v Verdict) Advice() Advice { return Advice(v & adviceMask >> adviceShift) }

// Effect returns whether a write was applied.
func (v Verdict) Effect() Effect { return Effect(v & effectMask >> effectShift) }

// Severity returns how severe the error is.
func (v Verdict) Severity() Severity { return Severity(v & severityMask >> severityShift) }

// Origin returns which component reported the error.
func (v Verdict) Origin() Origin { return Origin(v & originMask >> originShift) }

// Lost returns which resource must be replaced before the next attempt.
func (v Verdict) Lost() Lost { return Lost(v & lostMask >> lostShift) }

const unknownName, noFlags, flagSeparator = "unknown", "none", "|"

// An enum lists the name of each value of a type.
type enum[T ~uint8 | ~uint16] []struct {
	value T
	name  string
}

func (e enum[T]) format(value T) string {
	for _, each := range e {
		if each.value == value {
			return each.name
		}
	}
	return unknownName
}

func (e enum[T]) parse(value *T, text []byte) error {
	for _, each := range e {
		if each.name == string(text) {
			*value = each.value
			return nil
		}
	}
	return fmt.Errorf("derrno: %q is not a valid %T", text, *value)
}

// flags lists the name of each bit of a type.
type flags[T ~uint8 | ~uint16] enum[T]

func (f flags[T]) format(set T) string {
	var names []string
	for _, each := range f {
		if set&each.value != 0 {
			names, set = append(names, each.name), set&^each.value
		}
	}
	if set != 0 {
		names = append(names, unknownName)
	}
	return cmp.Or(strings.Join(names, flagSeparator), noFlags)
}

func (f flags[T]) parse(set *T, text []byte) error {
	var all, one T
	for _, name := range bytes.Split(text, []byte(flagSeparator)) {
		err := enum[T](f).parse(&one, name)
		if err != nil && string(text) != noFlags {
			return err
		}
		all |= one
	}
	*set = all
	return nil
}
