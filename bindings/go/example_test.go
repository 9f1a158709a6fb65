package derrno_test

import (
	"errors"
	"fmt"
	"time"

	"derrno"
	_ "derrno/zookeeper"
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

func ExampleWrap() {
	err := derrno.Wrap(errNodeExists)
	fmt.Println(errors.Is(err, derrno.KindAlreadyExists), errors.Is(err, errNodeExists))
	// Output: true true
}

func ExampleClassify() {
	fmt.Println(derrno.Classify(derrno.DomainZooKeeper, -101))
	// Output: not_found (advice: fix_request, effect: not_applied)
}

// The second attempt is rejected, but the first one may be the reason.
func ExampleRequest() {
	exists := false
	request := derrno.Request{Operation: derrno.OpUnique, Send: func() error {
		if exists {
			return errNodeExists
		}
		exists = true
		return errConnectionClosed
	}}
	for n := 1; request.Attempt() != nil && request.Pending() && n < 5; n++ {
		time.Sleep(time.Millisecond << n)
	}
	fmt.Println(derrno.InDoubt(request.Err()), request.Err())
	// Output: true zk: node already exists (in doubt; the error is not retryable)
}
