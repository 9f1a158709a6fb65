//go:build vectors

package derrno_test

// `cargo test --test verify go::` passes the lines that this test prints to `derrno scan`.

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"testing"
	"time"

	derrno "example.com/derrno/bindings/go"
	"example.com/derrno/bindings/go/internal/call"
)

func TestErrorsInDoubtAreLogged(t *testing.T) {
	failWith := func(err error) error {
		send := func(context.Context) error { return err }
		request := derrno.Request{Operation: derrno.OpSingleWrite, Timeout: time.Minute, Send: send}
		return request.Do(context.Background())
	}
	rejected := derrno.WithKind(errors.New("no tea"), derrno.KindInvalidArgument)
	for _, err := range []error{
		failWith(errors.New("no tea")),
		failWith(derrno.WithFacts(rejected, derrno.FactResent)),
		call.Invalid(true, derrno.KindInvalidArgument, "no tea"),
	} {
		status := derrno.FromError(err)
		object, _ := json.Marshal(status)
		if !derrno.InDoubt(err) {
			t.Errorf("not in doubt: %v", err)
		}
		fmt.Printf("logged: %v\nlogged: %v\nlogged: %s\n", err, status.Verdict, object)
	}
}
