// Times the path from a client's error to the retry decision. `make bench` runs it;
// ../lookup/program.rs describes the input and the output.
package main

import (
	"bufio"
	"errors"
	"fmt"
	"log"
	"math"
	"os"
	"time"

	derrno "example.com/derrno/bindings/go"
	_ "example.com/derrno/bindings/go/dqlite"
	_ "example.com/derrno/bindings/go/nats"
	_ "example.com/derrno/bindings/go/zookeeper"

	"github.com/canonical/go-dqlite/protocol"
	"github.com/nats-io/nats.go/jetstream"
)

// go-zookeeper has a text for the common codes, and reports a dead session as an error of its own.
var (
	zkCodes = map[int]string{
		-4: "zk: connection closed", -101: "zk: node does not exist", -110: "zk: node already exists",
	}
	zkStates = map[int]string{
		-112: "zk: session has been expired by the server", -113: "zk: client authentication failed",
	}
)

// clientError returns nil for a system that the module lacks.
func clientError(system string, number, detail int, text string) error {
	switch {
	case system == "dqlite":
		return protocol.Error{Code: number, Message: text}
	case system == "jetstream":
		return &jetstream.APIError{Code: detail, ErrorCode: uint16(number), Description: text}
	case system != "zookeeper":
		return nil
	case zkStates[detail] != "":
		return errors.New(zkStates[detail])
	case zkCodes[number] != "":
		return errors.New(zkCodes[number])
	}
	return fmt.Errorf("unknown error: %d", number)
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func main() {
	input := bufio.NewReader(os.Stdin)
	var system string
	var size, count, rounds, number, detail, index, retries int
	must(fmt.Fscan(input, &system, &size, &count, &rounds))
	all, calls := make([]error, size), make([]error, count)
	for i := range all {
		must(fmt.Fscan(input, &number, &detail))
		rest := must(input.ReadString('\n'))
		all[i] = clientError(system, number, detail, rest[1:len(rest)-1])
	}
	for i := range calls {
		must(fmt.Fscan(input, &index))
		calls[i] = all[index]
	}
	if all[0] == nil {
		return
	}
	best := time.Duration(math.MaxInt64)
	for range rounds {
		start := time.Now()
		retries = 0
		for _, err := range calls {
			if derrno.MayRetry(err, derrno.OpIdempotent|derrno.OpNewSession) {
				retries++
			}
		}
		best = min(best, time.Since(start))
	}
	fmt.Println(retries, float64(best.Nanoseconds())/float64(count))
}
