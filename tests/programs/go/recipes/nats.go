// Package recipes has the code of docs/GO.md.
package recipes

import (
	"context"
	"errors"
	"strconv"
	"time"

	derrno "example.com/derrno/bindings/go"
	"example.com/derrno/bindings/go/derrnonats"

	"github.com/nats-io/nats.go/jetstream"
)

// AddStock changes a counter exactly once, even if other workers change it too.
func AddStock(ctx context.Context, kv derrnonats.KeyValue, item string, amount int) error {
	for {
		entry, err := kv.Client.Get(ctx, item)
		if err != nil {
			return derrno.WithFacts(err, derrno.FactNotSent) // so that it is not in doubt
		}
		stock, _ := strconv.Atoi(string(entry.Value()))
		_, err = kv.Update(ctx, item, []byte(strconv.Itoa(stock+amount)), entry.Revision())
		if !errors.Is(err, jetstream.ErrKeyRevisionMismatch) {
			return err
		}
	}
}

// Lead holds a lease in a bucket that has this TTL. work must return when its context ends.
func Lead(ctx context.Context, kv derrnonats.KeyValue, ttl time.Duration, work func(context.Context)) error {
	term, cancel := context.WithTimeout(ctx, ttl/2) // starts before the write
	revision, err := kv.Create(term, "leader", nil) // jetstream.ErrKeyExists if another worker has it
	for err == nil {
		work(term)
		cancel()
		term, cancel = context.WithTimeout(ctx, ttl/2)
		revision, err = kv.Update(term, "leader", nil, revision)
	}
	cancel()
	return err
}

// Append publishes a message that has no ID, so it is resent only if it was not stored.
func Append(ctx context.Context, js jetstream.JetStream, subject string, data []byte,
	timeout time.Duration) error {
	return derrno.Request{
		Operation:      derrno.OpSingleWrite,
		Timeout:        timeout,
		AttemptTimeout: js.Options().DefaultTimeout,
		Send: func(ctx context.Context) error {
			_, err := js.Publish(ctx, subject, data)
			return err
		},
	}.Do(ctx)
}
