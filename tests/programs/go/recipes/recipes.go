// Package recipes has the retry loops and exactly-once writes that docs/GO.md shows.
package recipes

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"regexp"
	"time"

	"derrno"
	_ "derrno/nats"

	"github.com/cenkalti/backoff/v5"
	"github.com/nats-io/nats.go/jetstream"
)

// Retry makes attempts until the request has finished or the context ends.
func Retry(ctx context.Context, request *derrno.Request) error {
	pause := 10 * time.Millisecond
	for ctx.Err() == nil && request.Attempt() != nil && request.Pending() {
		select {
		case <-ctx.Done():
		case <-time.After(rand.N(pause)): // math/rand/v2
		}
		pause = min(2*pause, time.Second)
	}
	return request.Err()
}

// RetryWithBackoff leaves the timing to github.com/cenkalti/backoff/v5.
func RetryWithBackoff(ctx context.Context, request *derrno.Request) error {
	backoff.Retry(ctx, func() (any, error) {
		err := request.Attempt()
		if !request.Pending() {
			err = backoff.Permanent(err)
		}
		return nil, err
	})
	return request.Err()
}

const attemptTimeout = 2 * time.Second

var validID = regexp.MustCompile(`^[!-~]+$`) // any other ID could be ignored or changed

// Publish stores a message once. Pass derrno.Resent if an earlier call ended in doubt, and otherwise 0.
func Publish(ctx context.Context, js jetstream.JetStream, subject, id string, data []byte,
	facts derrno.Facts) error {
	if !validID.MatchString(id) {
		return derrno.Wrap(fmt.Errorf("invalid message ID %q", id), derrno.NotSent)
	}
	return Retry(ctx, &derrno.Request{Operation: derrno.OpUnique, Facts: facts, Send: func() error {
		ctx, cancel := context.WithTimeout(ctx, attemptTimeout)
		defer cancel()
		ack, err := js.Publish(ctx, subject, data,
			jetstream.WithMsgID(id), jetstream.WithRetryAttempts(0))
		if err != nil || !ack.Duplicate {
			return err
		}
		return derrno.Wrap(confirm(ctx, js, ack, id), derrno.Resent)
	}})
}

// An older server can remember the ID of a message that it did not store.
func confirm(ctx context.Context, js jetstream.JetStream, ack *jetstream.PubAck, id string) error {
	stream, err := js.Stream(ctx, ack.Stream)
	if err != nil {
		return err
	}
	msg, err := stream.GetMsg(ctx, ack.Sequence)
	if err == nil && msg.Header.Get(jetstream.MsgIDHeader) != id {
		return fmt.Errorf("message %d is not %s", ack.Sequence, id)
	}
	return err
}

// Create creates a key that is never changed or deleted. The value must identify the caller.
func Create(ctx context.Context, kv jetstream.KeyValue, key string, value []byte,
	facts derrno.Facts) error {
	return Retry(ctx, &derrno.Request{
		Operation: derrno.OpUnique,
		Facts:     facts,
		Send: func() error {
			ctx, cancel := context.WithTimeout(ctx, attemptTimeout)
			defer cancel()
			_, err := kv.Create(ctx, key, value)
			return err
		},
		Verify: func() (derrno.Verification, error) {
			ctx, cancel := context.WithTimeout(ctx, attemptTimeout)
			defer cancel()
			entry, err := kv.Get(ctx, key)
			if err != nil {
				return derrno.NotFound, err
			} else if bytes.Equal(entry.Value(), value) {
				return derrno.Found, nil
			}
			return derrno.RuledOut, nil // another client holds the key
		},
	})
}

// Increment adds 1 to a counter once. Each worker makes one call at a time, with a new token.
func Increment(ctx context.Context, kv jetstream.KeyValue, key, worker, token string) error {
	send := func() error {
		ctx, cancel := context.WithTimeout(ctx, attemptTimeout)
		defer cancel()
		counter := struct {
			Count  int               `json:"count"`
			Tokens map[string]string `json:"tokens"`
		}{Tokens: map[string]string{}}
		entry, err := kv.Get(ctx, key)
		if err == nil {
			err = json.Unmarshal(entry.Value(), &counter)
		}
		if last, ok := counter.Tokens[worker]; err != nil || ok && last == token {
			return derrno.Wrap(err, derrno.Read)
		}
		counter.Count++
		counter.Tokens[worker] = token
		value, _ := json.Marshal(counter)
		_, err = kv.Update(ctx, key, value, entry.Revision())
		return err
	}
	operation := derrno.OpIdempotent | derrno.OpRereads
	return Retry(ctx, &derrno.Request{Operation: operation, Send: send})
}
