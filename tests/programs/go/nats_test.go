package live

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"strings"
	"sync"
	"testing"
	"time"

	derrno "example.com/derrno/bindings/go"
	"example.com/derrno/bindings/go/derrnonats"
	"live/recipes"
	. "live/scenario"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

const (
	long    = time.Minute           // for calls that get a response
	short   = 20 * time.Millisecond // for calls that never do
	nowhere = "127.0.0.1:1"
	unknown = derrno.DoubtUnknown
	replica = derrno.DoubtOtherReplica
)

func within(t *testing.T, timeout time.Duration) context.Context {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	t.Cleanup(cancel)
	return ctx
}

func connect(t *testing.T) (*Proxy, *nats.Conn, jetstream.JetStream) {
	proxy := NewProxy(t, os.Getenv("NATS_URL"))
	nc := Must(nats.Connect(proxy.Address, nats.Timeout(long), nats.ReconnectWait(short)))
	t.Cleanup(nc.Close)
	return proxy, nc, Must(jetstream.New(nc))
}

func TestCoreNATS(t *testing.T) {
	_, nc, _ := connect(t)
	wrongPassword := "app:wrong@" + os.Getenv("NATS_URL")
	Expect(t, Err(nats.Connect(nowhere, nats.Timeout(long))), "unavailable", 0)
	Expect(t, Err(nats.Connect(wrongPassword, nats.Timeout(long))), "unauthenticated", 0)
	Expect(t, Err(nc.Request("nobody", nil, long)), "unavailable", 0)
	Expect(t, nc.Publish("", nil), "invalid_argument", 0)
	Expect(t, nc.Publish("big", make([]byte, nc.MaxPayload()+1)), "too_large", 0)
	Expect(t, Err(nc.Request("forbidden", nil, short)), "timeout", unknown)
	OK(nc.FlushTimeout(long))
	Expect(t, nc.LastError(), "permission_denied", 0)
	nc.Close()
	Expect(t, nc.Publish("late", nil), "closed", unknown)
}

func TestJetStream(t *testing.T) {
	proxy, _, js := connect(t)
	ctx := within(t, long)
	config := jetstream.StreamConfig{Name: "new", MaxMsgs: 1, Discard: jetstream.DiscardNew}
	stream := Must(js.CreateStream(ctx, config))
	Must(js.Publish(ctx, "new", nil))
	Expect(t, Err(js.Publish(ctx, "new", nil)), "quota_exceeded", replica)
	Expect(t, Err(js.Publish(ctx, "nobody", nil, jetstream.WithRetryAttempts(0))), "unavailable", 0)
	config.MaxMsgs++
	Expect(t, Err(js.CreateStream(ctx, config)), "already_exists", replica)
	Expect(t, Err(js.Stream(ctx, "missing")), "not_found", replica)
	Expect(t, Err(js.Stream(ctx, "a.b")), "invalid_argument", 0)
	Expect(t, Err(stream.Consumer(ctx, "missing")), "not_found", replica)
	consumer := Must(stream.CreateConsumer(ctx,
		jetstream.ConsumerConfig{Durable: "small", MaxRequestBatch: 1}))
	batch := Must(consumer.Fetch(2))
	<-batch.Messages()
	Expect(t, batch.Error(), "too_large", unknown)

	bucket := jetstream.KeyValueConfig{Bucket: "new"}
	kv := Must(js.CreateKeyValue(ctx, bucket))
	Must(kv.Create(ctx, "key", nil))
	bucket.History = 2
	Expect(t, Err(js.CreateKeyValue(ctx, bucket)), "already_exists", replica)
	Expect(t, Err(js.KeyValue(ctx, "missing")), "not_found", replica)
	Expect(t, Err(kv.Get(ctx, "missing")), "not_found", 0)
	Expect(t, Err(kv.Put(ctx, "a b", nil)), "invalid_argument", 0)
	Expect(t, Err(kv.Create(ctx, "key", nil)), "conflict", replica)
	Expect(t, derrno.WithFacts(Err(kv.Update(ctx, "key", nil, 9)), derrno.FactUnreplicated), "conflict", 0)
	Equal(t, Must(kv.Get(ctx, "key")).Revision(), 1)
	objects := Must(js.CreateObjectStore(ctx, jetstream.ObjectStoreConfig{Bucket: "new"}))
	Expect(t, Err(objects.GetBytes(ctx, "missing")), "not_found", 0)
	Expect(t, js.DeleteObjectStore(ctx, "missing"), "not_found", replica)

	proxy.Mute()
	for _, err := range []error{
		Err(js.Publish(within(t, short), "new", nil)),
		Err(js.CreateStream(within(t, short), config)),
		Err(kv.Get(within(t, short), "key")),
		Err(kv.Create(within(t, short), "other", nil)),
		Err(kv.Update(within(t, short), "key", nil, 1)),
		kv.Delete(within(t, short), "key"),
		Err(objects.PutString(within(t, short), "name", "")),
	} {
		Expect(t, err, "timeout", unknown)
	}
}

func TestLegacyJetStream(t *testing.T) {
	proxy, nc, _ := connect(t)
	js := Must(nc.JetStream(nats.MaxWait(long)))
	Must(js.AddStream(&nats.StreamConfig{Name: "old"}))
	Expect(t, Err(js.Publish("old", nil, nats.ExpectLastSequence(9))), "conflict", replica)
	Expect(t, Err(js.StreamInfo("missing")), "not_found", replica)
	Expect(t, Err(js.SubscribeSync("nobody")), "not_found", replica)
	// Unrecognized: the client formats this message on the spot, and gives it no type or code.
	Expect(t, Err(js.SubscribeSync("")), "unknown", unknown)
	kv := Must(js.CreateKeyValue(&nats.KeyValueConfig{Bucket: "old"}))
	Must(kv.Create("key", nil))
	Expect(t, Err(kv.Create("key", nil)), "conflict", replica)
	Expect(t, Err(kv.Update("key", nil, 9)), "conflict", replica)
	Expect(t, Err(kv.Get("missing")), "not_found", 0)
	objects := Must(js.CreateObjectStore(&nats.ObjectStoreConfig{Bucket: "old"}))
	Expect(t, Err(objects.GetBytes("missing")), "not_found", 0)
	proxy.Mute()
	Expect(t, Err(js.Publish("old", nil, nats.AckWait(short))), "timeout", unknown)
}

// These need an older server or lost messages, so they are not provoked.
func TestOtherNATSErrors(t *testing.T) {
	Equal(t, derrno.InDoubt(jetstream.ErrStreamSourceNotSupported), true)
	Equal(t, derrno.FromError(&nats.ErrConsumerSequenceMismatch{}).Kind(), derrno.KindOutOfSequence)
}

const ack = `"seq":`

func outcome(err error) (e *derrno.RequestError) {
	if !errors.As(err, &e) {
		panic(fmt.Sprint("not the error of a request: ", err))
	}
	return e
}

func TestPublishResendsAfterALostReply(t *testing.T) {
	t.Parallel()
	proxy, nc, client := connect(t)
	ctx := t.Context()
	stream := Must(client.CreateStream(ctx, jetstream.StreamConfig{Name: "orders", MaxMsgSize: 100}))
	retries := 0
	js := derrnonats.JetStream{Client: client, Timeout: long, OnRetry: func(attempts int, err error) {
		retries++
		Equal(t, attempts == retries && err != nil, true)
	}}
	sent := nc.Stats().OutMsgs
	Equal(t, Must(js.Publish(ctx, "orders", nil)).Sequence, 1)
	Equal(t, Must(js.Publish(ctx, "orders", nil)).Sequence, 2)
	Equal(t, nc.Stats().OutMsgs-sent, 2) // a healthy publish does not read the window
	err := Err(js.Publish(ctx, "orders", make([]byte, 100)))
	Equal(t, outcome(err).MissingFacts, derrno.FactUnreplicated)
	js.Facts = derrno.FactUnreplicated
	Expect(t, Err(js.Publish(ctx, "orders", make([]byte, 100))), "too_large", 0)

	proxy.Lose("lost", ack)
	Equal(t, Must(js.Publish(ctx, "orders", []byte("lost"))).Sequence, 3)
	Equal(t, retries > 0 && Must(stream.Info(ctx)).State.Msgs == 3, true)
}

func TestPublishSendsNothingAfterHalfOfTheWindow(t *testing.T) {
	t.Parallel()
	proxy, _, client := connect(t)
	ctx := t.Context()
	const window = time.Second // shorter than one attempt's timeout
	stream := Must(client.CreateStream(ctx, jetstream.StreamConfig{Name: "brief", Duplicates: window}))
	js := derrnonats.JetStream{Client: client, Timeout: long}
	proxy.Lose("order-1", ack)
	err := Err(js.Publish(ctx, "brief", nil, derrnonats.WithID("order-1")))
	Equal(t, outcome(err).StopReason, derrno.StopDedupWindow)
	Equal(t, outcome(err).Attempts, 1)
	resume, _ := derrnonats.ResumeFrom(err)
	var saved derrnonats.Resume
	OK(json.Unmarshal(Must(json.Marshal(resume)), &saved))
	Equal(t, saved.ID, "order-1")

	stated := derrnonats.JetStream{Client: client, DedupWindow: window}
	for _, firstSent := range []time.Time{saved.FirstSent, {}, time.Now().Add(time.Hour)} {
		for _, js := range []derrnonats.JetStream{js, stated} {
			resume := derrnonats.Resume{ID: saved.ID, FirstSent: firstSent}
			err = Err(js.Publish(ctx, "brief", nil, derrnonats.WithResume(resume)))
			again, _ := derrnonats.ResumeFrom(err)
			Equal(t, again, resume)
			Equal(t, outcome(err).Attempts, 0)
		}
	}
	Equal(t, Must(stream.Info(ctx)).State.Msgs, 1)
}

func TestPublishWithOnlyThePermissionToPublish(t *testing.T) {
	_, _, admin := connect(t)
	ctx := t.Context()
	stream := Must(admin.CreateStream(ctx, jetstream.StreamConfig{Name: "events"}))
	nc := Must(nats.Connect("writer:writer@"+os.Getenv("NATS_URL"), nats.Timeout(long)))
	defer nc.Close()
	js := derrnonats.JetStream{Client: Must(jetstream.New(nc))}
	resume := derrnonats.WithResume(derrnonats.Resume{ID: "event-1", FirstSent: time.Now()})
	Must(js.Publish(ctx, "events", nil, derrnonats.WithID("event-1")))
	Equal(t, derrno.InDoubt(Err(js.Publish(within(t, short), "events", nil, resume))), true)
	js.DedupWindow = 2 * long
	Equal(t, Must(js.Publish(ctx, "events", nil, resume)).Duplicate, true)
	Equal(t, Must(stream.Info(ctx)).State.Msgs, 1)
}

func TestCreate(t *testing.T) {
	t.Parallel()
	proxy, _, client := connect(t)
	ctx, mine := t.Context(), []byte("mine")
	bucket := Must(client.CreateKeyValue(ctx, jetstream.KeyValueConfig{Bucket: "owners"}))
	js := derrnonats.JetStream{Client: client, Timeout: long}
	kv := js.KeyValue(bucket)
	Equal(t, Must(kv.Create(ctx, "job", mine)), 1)
	Equal(t, Must(kv.Create(ctx, "job", mine)), 1)
	for _, kv := range []derrnonats.KeyValue{kv, kv.Resumed()} {
		err := Err(kv.Create(ctx, "job", []byte("rival")))
		Equal(t, errors.Is(err, jetstream.ErrKeyExists) && !derrno.InDoubt(err), true)
	}

	OK(bucket.Delete(ctx, "job"))
	Equal(t, derrno.InDoubt(Err(kv.Resumed().Create(ctx, "job", mine))), true)
	Equal(t, Must(kv.Create(ctx, "job", mine)), 3)

	// The key is created, and is updated while the reply is missing.
	js.OnRetry = func(int, error) { Must(bucket.Update(ctx, "updated", []byte("other"), 4)) }
	proxy.Lose("mine", ack)
	Equal(t, derrno.InDoubt(Err(js.KeyValue(bucket).Create(ctx, "updated", mine))), true)
	Equal(t, proxy.Lost(), 1)
}

// timingOut is a bucket whose first update runs a function instead, and then times out.
type timingOut struct {
	jetstream.KeyValue
	instead func()
}

func (b *timingOut) Update(ctx context.Context, key string, data []byte, n uint64) (uint64, error) {
	if b.instead == nil {
		return b.KeyValue.Update(ctx, key, data, n)
	}
	b.instead()
	b.instead = nil
	return 0, nats.ErrTimeout
}

func TestCreateWithATTL(t *testing.T) {
	t.Parallel()
	_, nc, client := connect(t)
	ctx, mine, theirs := within(t, long), []byte("mine"), []byte("theirs")
	js := derrnonats.JetStream{Client: client, Timeout: long}
	config := jetstream.KeyValueConfig{Bucket: "lasting", TTL: time.Hour}
	bucket := Must(client.CreateKeyValue(ctx, config))
	create := func(key string, instead func()) error {
		return Err(js.KeyValue(&timingOut{bucket, instead}).Create(ctx, key, mine))
	}
	sent := nc.Stats().OutMsgs
	OK(create("healthy", nil))
	Equal(t, nc.Stats().OutMsgs-sent, 2) // the TTL is not read
	OK(create("resent", func() {}))
	err := create("lost", func() { Must(bucket.Create(ctx, "lost", theirs)) })
	Equal(t, errors.Is(err, jetstream.ErrKeyExists) && !derrno.InDoubt(err), true)

	config = jetstream.KeyValueConfig{Bucket: "brief", TTL: 100 * time.Millisecond}
	bucket = Must(client.CreateKeyValue(ctx, config))
	js.Timeout = 800 * time.Millisecond
	for _, key := range []string{"expired", "taken"} {
		Equal(t, derrno.InDoubt(create(key, func() {
			Must(bucket.Create(ctx, key, mine))
			for !errors.Is(Err(bucket.Get(ctx, key)), jetstream.ErrKeyNotFound) {
				OK(ctx.Err())
			}
			if key == "taken" {
				Must(bucket.Create(ctx, key, theirs))
			}
		})), true)
	}
	js.Timeout = short
	Equal(t, derrno.InDoubt(Err(js.KeyValue(bucket).Resumed().Create(ctx, "expired", mine))), true)
	Equal(t, Must(client.Stream(ctx, "KV_brief")).CachedInfo().State.LastSeq, 3)
}

func TestIncrementRecipe(t *testing.T) {
	t.Parallel()
	_, _, js := connect(t)
	ctx := within(t, long)
	kv := Must(js.CreateKeyValue(ctx, jetstream.KeyValueConfig{Bucket: "counters"}))
	Must(kv.PutString(ctx, "n", "{}"))
	var workers sync.WaitGroup
	for worker := range 3 {
		proxy, _, js := connect(t)
		kv := Must(js.KeyValue(ctx, "counters"))
		proxy.Lose("tokens", "\n{\"stream\"") // a rejection begins with "error" instead
		workers.Go(func() {
			for token := range 4 {
				OK(recipes.Increment(ctx, kv, "n", fmt.Sprint(worker), fmt.Sprint(token)))
			}
			Equal(t, proxy.Lost(), 1)
		})
	}
	workers.Wait()
	count, _, _ := strings.Cut(string(Must(kv.Get(ctx, "n")).Value()), ",")
	Equal(t, count, `{"count":12`)
}
