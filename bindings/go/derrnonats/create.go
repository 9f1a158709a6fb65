package derrnonats

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"regexp"
	"strconv"
	"time"

	derrno "example.com/derrno/bindings/go"
	"example.com/derrno/bindings/go/internal/call"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

// KeyValue creates keys exactly once; see [JetStream.KeyValue]. It is safe for concurrent use.
type KeyValue struct {
	js        JetStream
	bucket    jetstream.KeyValue
	isResumed bool
}

// KeyValue wraps a bucket that belongs to js.Client and is not a mirror. The calls use the settings
// of js, except for DedupWindow.
func (js JetStream) KeyValue(bucket jetstream.KeyValue) KeyValue {
	return KeyValue{js: js, bucket: bucket}
}

// Resumed returns a copy of kv for repeating a call that ended in doubt, with the same arguments.
func (kv KeyValue) Resumed() KeyValue {
	kv.isResumed = true
	return kv
}

var validKey = regexp.MustCompile(`^[-/=\w]+(\.[-/=\w]+)*$`)

// Create creates a key once, and returns its revision. The data must identify the caller, because a
// key that has this data counts as created. If a rival holds the key, the call fails with
// jetstream.ErrKeyExists, even in a cluster and after a lost reply.
//
// It first reads the key from the stream's leader, which takes a round trip and requires permission
// to publish to $JS.API.STREAM.MSG.GET.*. It fails at once for empty data or an invalid key. These
// limits apply:
//
//   - If the key is updated or deleted after the write was sent and before its outcome is known, the
//     call ends in doubt. A key that is removed without a marker, as by a purge of the stream,
//     looks as if it had never been created.
//   - A deleted key can be created again, but not by a resumed call, which stays in doubt.
//   - A write in doubt reads the bucket's TTL from $JS.API.STREAM.INFO.*. Once half of the TTL has
//     passed, nothing is resent, and the call stays in doubt unless it finds its data. In a bucket
//     with a TTL, that is true of a resumed call from the start.
func (kv KeyValue) Create(ctx context.Context, key string, data []byte) (uint64, error) {
	mistake := ""
	switch {
	case kv.js.Client == nil || kv.bucket == nil:
		mistake = "Client and the bucket are required"
	case !validKey.MatchString(key):
		mistake = fmt.Sprintf("the key %q must be letters, digits and -/_=, joined by dots", key)
	case len(data) == 0:
		mistake = "the data must identify the caller, but it is empty"
	}
	if mistake != "" {
		return 0, call.Invalid(kv.isResumed, derrno.KindInvalidArgument, "%s", mistake)
	}
	// The marker of a deletion may hide an earlier call's write, so a resumed call expects none.
	c := creation{KeyValue: kv, key: key, data: data, hasRead: kv.isResumed,
		isInDoubt: kv.isResumed}
	return derrno.DoValue(ctx, derrno.Request{
		Operation:      derrno.OpUnique,
		DedupWindow:    derrno.Forever, // send checks the TTL, which a healthy call does not read
		Resumed:        kv.isResumed,
		Timeout:        cmp.Or(kv.js.Timeout, call.DefaultTimeout),
		AttemptTimeout: kv.js.Client.Options().DefaultTimeout,
		Facts:          kv.js.Facts,
		OnRetry:        kv.js.OnRetry,
	}, c.send, c.verify)
}

// A creation is the state of one call.
type creation struct {
	KeyValue
	key      string
	data     []byte
	hasRead  bool
	expected uint64 // every copy replaces only this revision, so at most one is stored

	isInDoubt bool
	firstSent time.Time // when the first attempt in doubt started, or zero if that is unknown
}

var errMayHaveExpired = derrno.WithKind(
	errors.New("derrno: the key is not created again, because an earlier copy may have expired"),
	derrno.KindFailedPrecondition)

func (c *creation) send(ctx context.Context) (uint64, error) {
	if !c.hasRead { // this proves that a rival's key is not ours, whatever happens to it later
		latest, err := c.latest(ctx)
		switch {
		case errors.Is(err, nats.ErrMsgNotFound):
		case err != nil:
			return 0, derrno.WithFacts(err, derrno.FactNotSent)
		case isDeletion(latest):
			c.expected = latest.Sequence
		case bytes.Equal(latest.Data, c.data):
			return latest.Sequence, nil
		default:
			return 0, derrno.WithFacts(exists(jetstream.ErrKeyExists), derrno.FactNotSent)
		}
		c.hasRead = true
	}
	if isLate, err := c.mayHaveExpired(ctx); isLate {
		return 0, derrno.WithFacts(cmp.Or(err, errMayHaveExpired), derrno.FactNotSent)
	}
	if !c.isInDoubt {
		c.firstSent = time.Now()
	}
	revision, err := c.bucket.Update(ctx, c.key, c.data, c.expected)
	c.isInDoubt = c.isInDoubt || derrno.InDoubt(err, c.js.Facts)
	if derrno.FromError(err).Kind() == derrno.KindConflict {
		return 0, exists(err)
	}
	return revision, err
}

// exists says that a conflict is final, because a create has no newer revision to try.
func exists(conflict error) error {
	if !errors.Is(conflict, jetstream.ErrKeyExists) { // a cluster has a second code for it
		conflict = fmt.Errorf("%w: %w", conflict, jetstream.ErrKeyExists)
	}
	return derrno.WithKind(conflict, derrno.KindAlreadyExists)
}

func (c *creation) verify(ctx context.Context) (uint64, derrno.Verification, error) {
	if !c.hasRead { // nothing has been written
		return 0, derrno.RuledOut, nil
	}
	latest, err := c.latest(ctx)
	switch {
	case err != nil || isDeletion(latest):
		return 0, derrno.NotFound, err
	case bytes.Equal(latest.Data, c.data):
		return latest.Sequence, derrno.Found, nil
	case latest.Header.Get(jetstream.ExpectedLastSubjSeqHeader) == strconv.FormatUint(c.expected, 10):
		if isLate, err := c.mayHaveExpired(ctx); isLate { // the rival may have come after that
			return 0, derrno.NotFound, err
		}
		return 0, derrno.RuledOut, nil // it replaced the revision that ours expects, so ours cannot
	}
	return 0, derrno.NotFound, nil
}

// mayHaveExpired treats the bucket's TTL as a deduplication window, of which a write in doubt may
// use the first half. It also reports true if it cannot read the TTL.
func (c *creation) mayHaveExpired(ctx context.Context) (bool, error) {
	if !c.isInDoubt {
		return false, nil
	}
	// The bucket's own Status changes state that concurrent calls share.
	stream, err := c.js.Client.Stream(ctx, "KV_"+c.bucket.Bucket())
	if err != nil {
		return true, err
	}
	ttl := stream.CachedInfo().Config.MaxAge
	return ttl > 0 && time.Since(c.firstSent) >= ttl/2, nil
}

// latest asks the leader. The package jetstream may ask a replica that is behind, and hides headers.
func (c *creation) latest(ctx context.Context) (*nats.RawStreamMsg, error) {
	options := c.js.Client.Options()
	api, err := c.js.Client.Conn().JetStream(nats.APIPrefix(options.APIPrefix), nats.Domain(options.Domain))
	if err != nil {
		return nil, err
	}
	name := c.bucket.Bucket()
	return api.GetLastMsg("KV_"+name, "$KV."+name+"."+c.key, nats.Context(ctx))
}

func isDeletion(message *nats.RawStreamMsg) bool {
	return message.Header.Get("KV-Operation") != "" ||
		message.Header.Get(jetstream.MarkerReasonHeader) != "" // it has expired
}
