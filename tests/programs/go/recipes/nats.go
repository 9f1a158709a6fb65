// Package recipes has the code of docs/GO.md.
package recipes

import (
	"context"
	"encoding/json"
	"time"

	derrno "example.com/derrno/bindings/go"
	_ "example.com/derrno/bindings/go/nats"

	"github.com/nats-io/nats.go/jetstream"
)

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

// Increment adds 1 to a counter once. Each worker makes one call at a time, with a new token.
// Create the counter with the value {}.
func Increment(ctx context.Context, kv jetstream.KeyValue, key, worker, token string) error {
	send := func(ctx context.Context) error {
		counter := struct {
			Count  int               `json:"count"`
			Tokens map[string]string `json:"tokens"`
		}{Tokens: map[string]string{}}
		entry, err := kv.Get(ctx, key)
		if err == nil {
			err = json.Unmarshal(entry.Value(), &counter)
		}
		if last, ok := counter.Tokens[worker]; err != nil || ok && last == token {
			return derrno.WithFacts(err, derrno.FactRead)
		}
		counter.Count++
		counter.Tokens[worker] = token
		value, _ := json.Marshal(counter)
		_, err = kv.Update(ctx, key, value, entry.Revision())
		return err
	}
	return derrno.Request{
		Operation: derrno.OpIdempotent | derrno.OpRereads, Send: send,
		Timeout: time.Minute, AttemptTimeout: 5 * time.Second,
	}.Do(ctx)
}
