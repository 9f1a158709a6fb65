package derrno_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	derrno "example.com/derrno/bindings/go"
	_ "example.com/derrno/bindings/go/dqlite" // for the other tests, which cannot import it without a cycle
	_ "example.com/derrno/bindings/go/zookeeper"
)

// These stand in for go-zookeeper's errors.
var (
	errConnectionClosed = errors.New("zk: connection closed")
	errNodeExists       = errors.New("zk: node already exists")
)

func ExampleFromError() {
	status := derrno.FromError(fmt.Errorf("creating the node: %w", errConnectionClosed))
	fmt.Println(status, status.Effect())
	// Output: zookeeper:-4 CONNECTIONLOSS maybe_applied
}

func ExampleMayRetry() {
	for _, op := range []derrno.Operation{derrno.OpSingleWrite, derrno.OpRead} {
		fmt.Println(op, derrno.MayRetry(errConnectionClosed, op))
	}
	// Output:
	// single_write false
	// read true
}

func ExampleWithKind() {
	errQueueFull := derrno.WithKind(errors.New("the queue is full"), derrno.KindThrottled)
	fmt.Println(derrno.FromError(fmt.Errorf("adding a job: %w", errQueueFull)).Verdict)
	// Output: throttled (advice: backoff, effect: not_applied)
}

func ExampleVerdict_MarshalJSON() {
	text, _ := json.Marshal(derrno.FromError(context.DeadlineExceeded).Verdict)
	fmt.Println(string(text))
	// Output: {"kind":"timeout","advice":"backoff","effect":"maybe_applied","doubt":"unknown","lost":"nothing","severity":"warning","origin":"application"}
}

func ExampleClassify() {
	fmt.Println(derrno.Classify(derrno.DomainZooKeeper, -101))
	// Output: not_found (advice: fix_request, effect: not_applied)
}

// The second attempt is rejected, but the first one may be the reason.
func ExampleRequest() {
	exists := false
	send := func(context.Context) error {
		if exists {
			return errNodeExists
		}
		exists = true
		return errConnectionClosed
	}
	request := derrno.Request{Operation: derrno.OpUnique, Timeout: time.Minute, Send: send}
	err := request.Do(context.Background())
	fmt.Println(derrno.InDoubt(err), err)
	// Output: true zk: node already exists (in doubt; the error is not retryable)
}
