//go:build vectors

package derrno

// `cargo test --test verify go::` writes Rust's answers to a file, and runs this test.

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"example.com/derrno/bindings/go/internal/table"
)

func TestVectors(t *testing.T) {
	data, err := os.ReadFile(os.Getenv("DERRNO_VECTORS"))
	if err != nil {
		t.Fatal(err)
	}
	rows := 0
	for _, domain := range table.Domains {
		if domain != nil {
			rows += len(domain.Rows)
		}
	}
	registerScripted(t)
	asked, wrong := map[string]int{}, map[string]int{}
	for _, line := range strings.Split(strings.TrimSuffix(string(data), "\n"), "\n") {
		fields := strings.Split(line, "\t")
		var numbers []int64
		for _, word := range strings.Fields(fields[1]) {
			number, _ := strconv.ParseInt(word, 10, 64)
			numbers = append(numbers, number)
		}
		hasDomain := slices.Contains([]string{"number", "row", "text"}, fields[0])
		if hasDomain && Domain(numbers[0]).String() == unknownName {
			continue // Go has no table for it
		}
		asked[fields[0]]++
		got := answer(fields[0], numbers, fields[2])
		if got != fields[3] {
			wrong[fields[0]]++
			if wrong[fields[0]] <= 5 {
				t.Errorf("%q: Go answers %q", line, got)
			}
		}
	}
	if asked["row"] != rows {
		t.Errorf("Go has %d rows, but Rust has %d", rows, asked["row"])
	}
	t.Log(asked)
}

func answer(question string, n []int64, text string) string {
	var m table.Match
	switch question {
	case "number":
		v, _ := lookup(Domain(n[0]), int32(n[1]), uint16(n[2]))
		if n[2] == 0 {
			v = Classify(Domain(n[0]), int32(n[1]))
		}
		return fmt.Sprint(uint32(v))
	case "row":
		v, _ := lookup(Domain(n[0]), int32(n[1]), uint16(n[2]))
		s := newStatus(v, Domain(n[0]), int32(n[1]), uint16(n[2]))
		return fmt.Sprint(s, s.Kind(), s.Advice(), s.Effect(), s.Severity(), s.Origin(), s.Lost(),
			" ", s.Message(), " ", uint8(s.Domain))
	case "facts":
		return fmt.Sprint(uint32(Verdict(n[0]).given(Facts(n[1]))))
	case "message":
		return FromError(errors.New(text)).Kind().String()
	case "errno":
		system, arch, _ := strings.Cut(text, "/")
		if row := errnoTable.Row(fromErrno(system, arch, int32(n[0])), 0); row != nil {
			return row.Name
		}
		return ""
	case "history":
		r := Request{Operation: Operation(n[0]), Facts: Facts(n[1]), Timeout: Forever}
		r.Send = func(context.Context) error { return nil }
		if n[2]&verifyFlag != 0 {
			r.Verify = func(context.Context) (Verification, error) { return NotFound, nil }
		}
		r.Resumed = n[2]&resumedFlag != 0
		if r.Operation&OpUnique != 0 {
			r.DedupWindow = Forever
		}
		return replay(r.start(r.mistake(context.Background())), r.Facts, n[3:])
	case "may_retry":
		return fmt.Sprint(MayRetry(scripted(n[0]), Operation(n[1])))
	case "text":
		domain := table.Domains[n[0]]
		m = domain.ByText(int32(n[1]), text, domain.Code(int32(n[1]), 0))
	case "dqlite":
		m = fromStruct("github.com/canonical/go-dqlite/v3/internal/protocol", "Error", struct {
			error
			Code    int64
			Message string
		}{mine, n[1], text})
	case "jetstream":
		m = fromStruct("github.com/nats-io/nats.go", "APIError", struct {
			error
			Code        int64
			ErrorCode   uint16
			Description string
		}{mine, n[0], uint16(n[1]), text})
	}
	return fmt.Sprint(m.Domain, m.Native, m.Context)
}

func fromStruct(path, name string, err error) table.Match {
	t := *table.TypeOf(err)
	t.Package, t.Name = path, name
	return table.Recognize(err, &t)
}

// A scripted error has any verdict, including one from a system that Go has no table for.
type scripted uint32

func (scripted) Error() string { return "scripted" }

func registerScripted(t *testing.T) {
	domain := &table.Domain{Number: 1, Rows: make([]table.Row, 1)}
	for table.Domains[domain.Number] != nil {
		domain.Number++
	}
	t.Cleanup(func() { table.Domains[domain.Number] = nil })
	table.Register(func(e table.Error) (none table.Match) {
		verdict, ok := e.Err.(scripted)
		if !ok {
			return none
		}
		domain.Rows[0].Verdict = uint32(verdict)
		return domain.Code(0, 0)
	}, domain)
}

const (
	ruledOutEvent = -3
	deadlineEvent = -4
	factsShift    = 32

	verifyFlag, resumedFlag = 1, 2
)

var answers = map[int64]Verification{-1: Found, -2: NotFound, ruledOutEvent: RuledOut}

// replay records each event, and describes the state as the vectors do.
func replay(h history, facts Facts, events []int64) string {
	isLate := false
	for _, event := range events {
		failure := WithFacts(scripted(event), Facts(event>>factsShift))
		switch {
		case event == deadlineEvent:
			isLate = true
		case h.step == verify && event < 0:
			h.verified(answers[event], 0)
		case h.step == verify: // an answer that comes with an error must be ignored
			h.verified(Found, FromError(failure).Verdict)
		case event < 0:
			h.step = done
		default:
			h.failed(failure, facts)
		}
		if isLate && h.isPending() {
			h.expire()
		}
	}
	switch doubt := fmt.Sprintf("%d %d", h.reasons(), h.missingFacts()); {
	case h.step == done:
		return "done"
	case InDoubt(h.outcome(mine, 0)) != (h.reasons() != 0):
		return "the error disagrees with the request"
	case h.step == stopped:
		return fmt.Sprint(h.obstacle, " ", doubt)
	case h.step == verify:
		return fmt.Sprint("verify ", doubt, " ", replay(h, facts, []int64{ruledOutEvent}))
	case h.step == resume:
		return fmt.Sprint("continue ", doubt)
	default:
		return fmt.Sprint("send ", doubt)
	}
}
