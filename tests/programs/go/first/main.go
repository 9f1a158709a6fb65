package main

import (
	"fmt"
	"log"
	"os"
	"time"

	derrno "example.com/derrno/bindings/go"
	_ "example.com/derrno/bindings/go/nats" // links the NATS tables

	"github.com/nats-io/nats.go"
)

func main() {
	nc, err := nats.Connect(os.Getenv("NATS_URL"), nats.Timeout(time.Minute))
	if err != nil {
		log.Fatal(err)
	}
	defer nc.Close()

	_, err = nc.Request("billing.charge", nil, time.Minute) // nobody is listening
	fmt.Println(derrno.FromError(err), "in doubt:", derrno.InDoubt(err))

	nc.Subscribe("billing.charge", func(*nats.Msg) {}) // a service that never replies
	_, err = nc.Request("billing.charge", nil, 100*time.Millisecond)
	fmt.Println(derrno.FromError(err), "in doubt:", derrno.InDoubt(err))
	fmt.Println("may retry:", derrno.MayRetry(err, derrno.OpSingleWrite))
}
