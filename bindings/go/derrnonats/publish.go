// Package derrnonats stores JetStream messages and creates keys exactly once, with nats.go.
//
// A call is done if its error is nil. Otherwise it is in doubt if [derrno.InDoubt] says so, and else
// it was not applied. The error wraps the client's, and a [derrno.RequestError] unless the input was
// invalid. The calls are tested with nats-server 2.15.3. Older servers can remember the ID of a
// message that they did not store.
package derrnonats

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"strings"
	"time"

	derrno "example.com/derrno/bindings/go"
	"example.com/derrno/bindings/go/internal/call"
	_ "example.com/derrno/bindings/go/nats" // links the NATS tables

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

// JetStream publishes messages exactly once, and wraps buckets. It is safe for concurrent use.
type JetStream struct {
	// Client is required. Its default timeout limits each attempt.
	Client jetstream.JetStream
	// Timeout is the time after which a call starts no retry. Zero means 30 seconds.
	Timeout time.Duration
	// Facts must be true of every call. derrno.FactUnreplicated says that only one server and one
	// stream can receive a write, which is false if a second stream, such as one behind a leaf
	// node, captures the subject.
	Facts derrno.Facts
	// DedupWindow must not exceed the Duplicates setting of any stream. If it is zero, a call reads
	// that setting when it needs to resend a message in doubt. That requires permission to publish to
	// $JS.API.STREAM.NAMES and $JS.API.STREAM.INFO.*, without which the message stays in doubt.
	DedupWindow time.Duration
	// OnRetry is optional; see [derrno.Request].
	OnRetry func(attempts int, err error)
}

// A Resume identifies a message in doubt. It can be stored as JSON, and used by another process.
type Resume struct {
	ID        string    `json:"id"`
	FirstSent time.Time `json:"first_sent"` // when the first attempt in doubt started
}

// ResumeFrom returns what [WithResume] needs. It reports false unless err is, or wraps, the error of
// a [JetStream.Publish] that ended in doubt.
func ResumeFrom(err error) (Resume, bool) {
	var doubt *inDoubt
	if !errors.As(err, &doubt) {
		return Resume{}, false
	}
	return doubt.resume, true
}

type inDoubt struct {
	error
	resume Resume
}

func (e *inDoubt) Unwrap() error { return e.error }

// A PublishOption changes one call to [JetStream.Publish].
type PublishOption func(*publication)

// WithID sets the message ID, which must consist of printable ASCII characters without spaces. The
// stream drops a later message with the same ID during its duplicate window, and only then. To repeat
// a call that ended in doubt, use [WithResume] instead.
func WithID(id string) PublishOption {
	return func(p *publication) { p.ids = append(p.ids, id) }
}

// WithResume repeats a call that ended in doubt, and must come with the same subject and data. The
// call is then done or stays in doubt. It sends nothing once half of the duplicate window has passed
// since FirstSent, or if that time is in the future. Across machines, this relies on their clocks.
func WithResume(resume Resume) PublishOption {
	return func(p *publication) {
		p.ids = append(p.ids, resume.ID)
		p.firstSent, p.isInDoubt = resume.FirstSent, true
	}
}

// Publish stores a message once, and returns the stream's acknowledgment. Unless an option sets the
// message ID, it generates one. If the call ends in doubt, [ResumeFrom] tells how to repeat it.
//
// It fails at once for an invalid ID, for two different IDs, and for a subject that has white space,
// an empty token or a wildcard. These limits apply:
//
//   - After a restart, the server has forgotten the IDs of messages that were already removed, as in
//     a work queue or an interest stream. A publish to such a stream is not exactly-once.
//   - Nothing is sent while the client reconnects, but a copy that is already on its way can be held
//     up, in the client's buffer or by a partition. If it arrives after the window, it is stored again.
//   - A resent message can be stored after one that another goroutine published later.
func (js JetStream) Publish(ctx context.Context, subject string, data []byte,
	options ...PublishOption) (*jetstream.PubAck, error) {
	p := publication{JetStream: js, subject: subject, data: data}
	for _, option := range options {
		option(&p)
	}
	if p.ids == nil {
		p.ids = []string{rand.Text()}
	}
	err := p.validate()
	if err == nil {
		err = p.run(ctx)
	}
	var outcome *derrno.RequestError
	if errors.As(err, &outcome) {
		outcome.Attempts = p.attempts // of all loops together
	}
	if derrno.InDoubt(err) {
		return nil, &inDoubt{err, Resume{p.ids[0], p.firstSent}}
	}
	return p.ack, err
}

// A publication is the state of one call.
type publication struct {
	JetStream
	subject   string
	data      []byte
	ids       []string // all the same, if they are valid
	isInDoubt bool
	firstSent time.Time
	attempts  int
	last      error
	ack       *jetstream.PubAck
}

func (p *publication) validate() error {
	invalid := func(format string, arguments ...any) error {
		return call.Invalid(p.isInDoubt, derrno.KindInvalidArgument, format, arguments...)
	}
	if p.Client == nil || p.Timeout < 0 || p.DedupWindow < 0 {
		return invalid("Client is required, and Timeout and DedupWindow must not be negative")
	}
	for _, id := range p.ids {
		// The client or the server could ignore or change any other ID.
		if id == "" || strings.ContainsFunc(id, func(c rune) bool { return c < '!' || c > '~' }) {
			return invalid("the message ID %q must be printable ASCII without spaces", id)
		} else if id != p.ids[0] {
			return invalid("the message has two IDs, %q and %q", p.ids[0], id)
		}
	}
	for token := range strings.SplitSeq(p.subject, ".") {
		if token == "" || token == "*" || token == ">" ||
			strings.ContainsFunc(token, func(c rune) bool { return c <= ' ' }) {
			return invalid("the subject %q has white space, an empty token or a wildcard", p.subject)
		}
	}
	return nil
}

func (p *publication) run(ctx context.Context) error {
	started, timeout := time.Now(), cmp.Or(p.Timeout, call.DefaultTimeout)
	timeLeft := func() time.Duration { return timeout - time.Since(started) }
	if p.DedupWindow != 0 {
		return p.sendUnique(ctx, timeout, p.DedupWindow)
	}

	// The window matters only for a resend in doubt, so a healthy publish does not ask for it.
	var err error
	if !p.isInDoubt {
		err = p.request(derrno.OpSingleWrite, timeout).Do(ctx)
		var outcome *derrno.RequestError
		if !errors.As(err, &outcome) || outcome.StopReason != derrno.StopNotIdempotent ||
			timeLeft() <= 0 {
			return err
		}
	}
	window, readErr := p.readWindow(ctx, max(timeLeft(), 1))
	switch {
	case readErr != nil && err != nil:
		return fmt.Errorf("%w; %w", err, readErr)
	case readErr != nil:
		return readErr
	case err != nil && timeLeft() <= 0:
		return err
	}
	// A stream without a window remembers no ID, whereas a Request would assume two minutes.
	err = p.sendUnique(ctx, max(timeLeft(), 1), max(window, 1))
	if err != nil && p.last != nil && !errors.Is(err, p.last) { // nothing was resent
		return fmt.Errorf("%w, after %w", err, p.last)
	}
	return err
}

func (p *publication) request(op derrno.Operation, timeout time.Duration) derrno.Request {
	return derrno.Request{
		Operation: op, Facts: p.Facts, Send: p.send,
		Timeout: timeout, AttemptTimeout: p.Client.Options().DefaultTimeout,
	}
}

func (p *publication) sendUnique(ctx context.Context, timeout, window time.Duration) error {
	r := p.request(derrno.OpUnique, timeout)
	r.DedupWindow = window
	if p.isInDoubt {
		r.KeyAge = age(p.firstSent)
	}
	return r.Do(ctx)
}

// clockResolution is how far in the future a time can be after it has been rounded for storage.
const clockResolution = time.Millisecond

func age(firstSent time.Time) time.Duration {
	elapsed := time.Since(firstSent)
	if elapsed < -clockResolution {
		return derrno.Forever // a clock is wrong, so the age is unknown
	}
	return max(elapsed, clockResolution)
}

func (p *publication) send(ctx context.Context) error {
	if p.attempts > 0 && p.OnRetry != nil {
		p.OnRetry(p.attempts, p.last)
	}
	p.attempts++
	if !p.isInDoubt {
		p.firstSent = time.Now()
	}
	if p.Client.Conn().IsReconnecting() { // a copy could wait in the buffer until the window ends
		p.last = derrno.WithFacts(nats.ErrDisconnected, derrno.FactNotSent)
	} else {
		p.ack, p.last = p.Client.Publish(ctx, p.subject, p.data,
			jetstream.WithMsgID(p.ids[0]), jetstream.WithRetryAttempts(0))
	}
	p.isInDoubt = p.isInDoubt || derrno.InDoubt(p.last, p.Facts)
	return p.last
}

// readWindow is a step of a write in doubt, so its error is in doubt too.
func (p *publication) readWindow(ctx context.Context, timeout time.Duration) (time.Duration, error) {
	r := derrno.Request{
		Operation: derrno.OpIdempotent, Resumed: true,
		Timeout: timeout, AttemptTimeout: p.Client.Options().DefaultTimeout,
	}
	window, err := derrno.DoValue(ctx, r, func(ctx context.Context) (time.Duration, error) {
		name, err := p.Client.StreamNameBySubject(ctx, p.subject)
		if err != nil {
			return 0, err
		}
		stream, err := p.Client.Stream(ctx, name)
		if err != nil {
			return 0, err
		}
		return stream.CachedInfo().Config.Duplicates, nil
	}, nil)
	if err != nil {
		return 0, fmt.Errorf("reading the stream's duplicate window: %w", err)
	}
	return window, nil
}
