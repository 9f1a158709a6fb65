// Package table holds the tables and error readers that each system's package registers.
package table

import (
	"reflect"
	"slices"
	"sync"
)

// A Row describes a number in one context. Context 0 is the number's base row.
type Row struct {
	Native        int32
	Context       uint16
	Verdict       uint32
	Name, Message string
}

// A Fallback is the verdict for unlisted numbers. Both ranges are inclusive.
type Fallback struct {
	Low, High               int32
	LowContext, HighContext uint16
	Verdict                 uint32
}

// A Rule selects a row if a message consists of Parts, with any text between them.
type Rule struct {
	Native  int32
	Context uint16
	Parts   []string
}

// A Domain is the table of one number space.
type Domain struct {
	Number      uint16
	Symbolic    bool  // upstream has only names, and derrno assigns the numbers
	TextOnly    bool  // rules ignore the number
	PrimaryMask int32 // an unlisted number falls back to the number with only these bits
	Rows        []Row // sorted by number and context
	Fallbacks   []Fallback
	Rules       []Rule   // in order of precedence
	index       []uint16 // for each number from the lowest, 1 + the position of its first row
	rulesFor    map[int32][]Rule
}

// A Match is the code of an error. The zero value means that the error is not recognized.
type Match struct {
	Domain, Context uint16
	Native          int32
	Unsent          bool  // the row's own doubt does not apply
	EndsSession     bool  // the session is lost, whatever the row says
	Doubt           uint8 // reasons for doubt that the client adds
}

// Doubting returns the match with another reason for doubt.
func (m Match) Doubting(reason uint8) Match {
	m.Doubt |= reason
	return m
}

// A Type describes the type of an error, so that readers need not import it.
type Type struct {
	Package, Name string
	fields        []string
}

var types sync.Map // reflection by name is slow, so each reflect.Type is described once

// TypeOf returns the type of err, or the type that it points to.
func TypeOf(err error) *Type {
	if known, ok := types.Load(reflect.TypeOf(err)); ok {
		return known.(*Type)
	}
	t := reflect.Indirect(reflect.ValueOf(err)).Type()
	described := &Type{Package: t.PkgPath(), Name: t.Name()}
	for i := 0; t.Kind() == reflect.Struct && i < t.NumField(); i++ {
		described.fields = append(described.fields, t.Field(i).Name)
	}
	types.Store(reflect.TypeOf(err), described)
	return described
}

// An Error is an error that wraps no other.
type Error struct {
	Err error
	*Type
}

// Field returns a field of a struct, and panics if there is none.
func (e Error) Field(name string) reflect.Value {
	return reflect.Indirect(reflect.ValueOf(e.Err)).Field(slices.Index(e.fields, name))
}

var (
	Domains [DomainLimit]*Domain // indexed by number; nil unless the package is imported
	readers []func(Error) Match
)

// Recognize returns the code of an error that wraps no other.
func Recognize(err error, t *Type) (none Match) {
	for i := len(readers) - 1; i >= 0; i-- { // the root package's reader is the slowest
		if m := readers[i](Error{err, t}); m.Domain != 0 {
			return m
		}
	}
	return none
}

// Register adds a system. It may only be called during initialization.
func Register(read func(Error) Match, domains ...*Domain) {
	readers = append(readers, read)
	for _, d := range domains {
		Domains[d.Number] = d
		d.index = make([]uint16, d.Rows[len(d.Rows)-1].Native-d.Rows[0].Native+1)
		for i := len(d.Rows); i > 0; i-- {
			d.index[d.Rows[i-1].Native-d.Rows[0].Native] = uint16(i)
		}
		d.rulesFor = map[int32][]Rule{}
		for _, rule := range d.Rules {
			d.rulesFor[rule.Native] = append(d.rulesFor[rule.Native], rule)
		}
	}
}

// Row returns the variant of a number for a context, or else its base row, or else nil.
func (d *Domain) Row(native int32, context uint16) (base *Row) {
	at := uint(uint32(native - d.Rows[0].Native))
	if at >= uint(len(d.index)) {
		return nil
	}
	for i := uint(d.index[at]) - 1; i < uint(len(d.Rows)) && d.Rows[i].Native == native; i++ {
		if row := &d.Rows[i]; row.Context == context {
			return row
		} else if row.Context == 0 {
			base = row
		}
	}
	return base
}

// Unlisted returns the verdict of a number that has no row.
func (d *Domain) Unlisted(native int32, context uint16) uint32 {
	if row := d.Row(native&d.PrimaryMask, 0); row != nil && !row.OK() {
		return row.Verdict | UnlistedBit
	}
	for _, f := range d.Fallbacks {
		inContext := f.LowContext <= context && context <= f.HighContext
		if inContext && f.Low <= native && native <= f.High {
			return f.Verdict
		}
	}
	return UnknownVerdict
}

// OK reports whether the row exists and means success.
func (r *Row) OK() bool { return r != nil && uint8(r.Verdict) == 0 }

// Code returns the match for a number in a context.
func (d *Domain) Code(native int32, context uint16) Match {
	return Match{Domain: d.Number, Native: native, Context: context}
}

// RulesFor returns the rules that apply to a number.
func (d *Domain) RulesFor(native int32) []Rule {
	if d.TextOnly {
		return d.Rules
	}
	return d.rulesFor[native]
}

// ByText returns the row that a message selects for a number, or else otherwise.
func (d *Domain) ByText(native int32, text string, otherwise Match) Match {
	for _, rule := range d.RulesFor(native) {
		if matches(text, rule.Parts) {
			return d.Code(rule.Native, rule.Context)
		}
	}
	return otherwise
}

func matches(text string, parts []string) bool {
	for i, part := range parts {
		if i > 0 && i == len(parts)-1 {
			text = text[max(0, len(text)-len(part)):]
		}
		for !hasPrefix(text, part) {
			if i == 0 || text == "" {
				return false
			}
			text = text[1:]
		}
		text = text[len(part):]
	}
	return text == ""
}

// hasPrefix ignores the case bit of every byte, as the Rust implementation does.
func hasPrefix(text, prefix string) bool {
	for i := 0; i < len(prefix); i++ {
		if i == len(text) || (text[i]^prefix[i])&^('a'-'A') != 0 {
			return false
		}
	}
	return true
}
