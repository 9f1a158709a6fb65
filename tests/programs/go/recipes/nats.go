// Package recipes has the code of docs/GO.md.
package recipes

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"regexp"
	"time"

	derrno "example.com/derrno/bindings/go"
	_ "example.com/derrno/bindings/go/nats"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

// Append publishes a message that has no ID, so it is resent only if it was not stored.
func Append(ctx context.Context, js jetstream.JetStream, subject string, data []byte) error {
	return derrno.Request{
		Operation:      derrno.OpWrite | derrno.OpNewSession,
		Timeout:        time.Minute,
		AttemptTimeout: js.Options().DefaultTimeout,
		Send: func(ctx context.Context) error {
			_, err := js.Publish(ctx, subject, data)
			return err
		},
	}.Do(ctx)
}

var validID = regexp.MustCompile(`^[!-~]+$`) // any other ID could be ignored or changed

// Publish stores a message once. The window is the stream's Duplicates setting.
func Publish(ctx context.Context, js jetstream.JetStream, subject, id string, data []byte,
	window time.Duration, facts derrno.Facts) error {
	if !validID.MatchString(id) {
		return derrno.WithKind(fmt.Errorf("invalid message ID %q", id), derrno.KindInvalidArgument)
	}
	return derrno.Request{
		Operation: derrno.OpUnique, DedupWindow: window, Facts: facts,
		AttemptTimeout: js.Options().DefaultTimeout,
		Send: func(ctx context.Context) error {
			if js.Conn().IsReconnecting() { // a copy could wait in the buffer until the window ends
				return derrno.WithFacts(nats.ErrDisconnected, derrno.FactNotSent)
			}
			_, err := js.Publish(ctx, subject, data, jetstream.WithMsgID(id),
				jetstream.WithRetryAttempts(0))
			return err
		},
	}.Do(ctx)
}

// AttemptTimeout limits each attempt on a key-value bucket.
var AttemptTimeout = 5 * time.Second

// CreateKey creates a key that is never changed or deleted. The value must identify the caller.
func CreateKey(ctx context.Context, kv jetstream.KeyValue, key string, value []byte,
	facts derrno.Facts) error {
	return derrno.Request{
		Operation: derrno.OpUnique, Facts: facts, AttemptTimeout: AttemptTimeout,
		Send: func(ctx context.Context) error {
			_, err := kv.Create(ctx, key, value)
			return err
		},
		Verify: func(ctx context.Context) (derrno.Verification, error) {
			entry, err := kv.Get(ctx, key)
			if err != nil {
				return derrno.NotFound, err
			} else if bytes.Equal(entry.Value(), value) {
				return derrno.Found, nil
			}
			return derrno.RuledOut, nil // another client holds the key
		},
	}.Do(ctx)
}

// Increment adds 1 to a counter once. Each worker makes one call at a time, with a new token.
// Create the counter with the value {}.
func Increment(ctx context.Context, kv jetstream.KeyValue, key, worker, token string,
	facts derrno.Facts) error {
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
		Operation: derrno.OpIdempotent | derrno.OpRereads, Facts: facts,
		AttemptTimeout: AttemptTimeout, Send: send,
	}.Do(ctx)
}
