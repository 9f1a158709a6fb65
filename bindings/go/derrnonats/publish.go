package derrnonats

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"time"

	derrno "example.com/derrno/bindings/go"
	"example.com/derrno/bindings/go/internal/call"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

// Publish is [JetStream.PublishMsg] for a message without headers.
func (js JetStream) Publish(ctx context.Context, subject string, data []byte,
	options ...jetstream.PublishOpt) (*jetstream.PubAck, error) {
	return js.PublishMsg(ctx, &nats.Msg{Subject: subject, Data: data}, options...)
}

// PublishMsg stores a message exactly once, and returns the stream's acknowledgment. It takes the
// client's own options, but ignores those for retries, and does not modify the message.
//
// The message ID is random, unless jetstream.WithMsgID or the header Nats-Msg-Id sets it. The stream
// drops a second copy during its duplicate window, so a message is resent for half of that time. If
// the call ends in doubt, repeat it with [JetStream.Resumed].
//
// It fails at once for an ID that is not printable ASCII without spaces, for two different IDs, and
// for a subject that has white space, an empty token or a wildcard. These limits apply:
//
//   - After a restart, the server has forgotten the IDs of messages that were already removed, as in
//     a work queue or an interest stream. A publish to such a stream is not exactly-once.
//   - A copy that is already on its way can be held up, in the client's buffer or by a partition. If
//     it arrives after the window, it is stored again.
//   - A message in doubt is not resent if another header's name or value, or an option other than the
//     ID, contains the text Nats-Msg-Id, because nats-server 2.10 can then miss the ID. The call stops
//     with [derrno.StopDedupWindow].
//   - Concurrent calls can be stored in any order.
func (js JetStream) PublishMsg(ctx context.Context, message *nats.Msg,
	options ...jetstream.PublishOpt) (*jetstream.PubAck, error) {
	if err := cmp.Or(js.validate(), js.validateSubject(message)); err != nil {
		return nil, err
	}
	id, err := js.messageID(message, options)
	if err != nil {
		return nil, err
	}
	p := publication{copies: newCopies(js, id), began: time.Now()}
	p.message = &nats.Msg{Subject: message.Subject, Data: message.Data, Header: maps.Clone(message.Header)}
	p.options = append(slices.Clip(options), jetstream.WithMsgID(id))
	if js.resume != nil {
		if err := js.checkSameWrite(message.Data, message.Subject, p.headers()); err != nil {
			return nil, err
		}
	}
	ack, err := derrno.DoValue(ctx, p.request(), p.send, nil)
	var outcome *derrno.RequestError
	if errors.Is(err, errUnknownWindow) && errors.As(err, &outcome) &&
		outcome.StopReason != derrno.StopCancelled {
		outcome.StopReason = derrno.StopDedupWindow
	}
	return ack, p.withResume(err, 0)
}

func (js JetStream) validateSubject(message *nats.Msg) error {
	if message == nil {
		return js.invalid("the message is nil")
	}
	for token := range strings.SplitSeq(message.Subject, ".") {
		if token == "" || token == "*" || token == ">" ||
			strings.ContainsFunc(token, func(c rune) bool { return c <= ' ' }) {
			return js.invalid("the subject %q has white space, an empty token or a wildcard",
				message.Subject)
		}
	}
	return nil
}

// messageID returns the ID on which the header, the options and the resume agree, or a random one.
func (js JetStream) messageID(message *nats.Msg, options []jetstream.PublishOpt) (string, error) {
	ids := slices.Clone(message.Header.Values(jetstream.MsgIDHeader))
	for _, option := range options {
		const unchanged = "\x00unchanged" // an empty ID is a mistake, and must differ from none
		id, err := setting("id", jetstream.WithMsgID(unchanged), option)
		if err != nil {
			return "", js.invalid("%v", err)
		} else if id.String() != unchanged {
			ids = append(ids, id.String())
		}
	}
	if js.resume != nil {
		ids = append(ids, js.resume.ID)
	}
	switch ids = slices.Compact(ids); len(ids) {
	case 0:
		return rand.Text(), nil
	case 1:
		return ids[0], js.validateID(ids[0])
	}
	return "", js.invalid("the message has two IDs, %q and %q", ids[0], ids[1])
}

// A publication is the state of one call.
type publication struct {
	copies
	message   *nats.Msg
	options   []jetstream.PublishOpt
	began     time.Time
	window    time.Duration
	hasWindow bool
}

func (p *publication) send(ctx context.Context) (*jetstream.PubAck, error) {
	if p.isInDoubt && p.mayHideID() {
		return nil, call.Stop(derrno.StopDedupWindow,
			"another header contains the text Nats-Msg-Id, so the server could miss the ID", nil)
	}
	if err := cmp.Or(p.js.checkOpen(), p.js.checkConnected()); err != nil {
		return nil, err
	}
	if p.isInDoubt && !p.hasWindow { // a healthy publish does not need the window
		var err error
		if p.window, err = p.js.findWindow(ctx, p.message.Subject, p.began); err != nil {
			err = fmt.Errorf("derrno: the message was not resent (%[2]w): %[1]w", errUnknownWindow, err)
			return nil, call.Unsent(err)
		}
		p.hasWindow = true
	}
	if p.haveUsedHalfOf(p.window) {
		return nil, call.Stop(derrno.StopDedupWindow, "the stream may have forgotten the message's ID", nil)
	}
	return p.publish(ctx, p.message, p.options...)
}

// headers lists the headers other than the ID, and the options that the client turns into headers.
func (p *publication) headers() (all []any) {
	for _, name := range slices.Sorted(maps.Keys(p.message.Header)) {
		if name != jetstream.MsgIDHeader {
			all = append(all, name, p.message.Header[name])
		}
	}
	settings, _ := applied(p.options...) // messageID has checked them
	for field, value := range settings.Fields() {
		if !strings.HasPrefix(field.Name, "retry") {
			all = append(all, fmt.Sprint(reflect.Indirect(value)))
		}
	}
	return all
}

// mayHideID reports whether another header contains the name of the ID's header. nats-server 2.10
// looks only at the first occurrence of that text, and the client chooses the order of the headers.
func (p *publication) mayHideID() bool {
	hasName := func(text string) bool { return strings.Contains(text, jetstream.MsgIDHeader) }
	for name, values := range p.message.Header {
		if name != jetstream.MsgIDHeader && (hasName(name) || slices.ContainsFunc(values, hasName)) {
			return true
		}
	}
	// The client turns the options into headers.
	settings, err := applied(append(slices.Clip(p.options), jetstream.WithMsgID(""))...)
	if err != nil || !settings.IsValid() {
		return true
	}
	for i := range settings.NumField() {
		if field := settings.Field(i); field.Kind() == reflect.String && hasName(field.String()) {
			return true
		}
	}
	return false
}

var errUnknownWindow = errors.New("the stream's window could not be read; the server may be down; " +
	"if it was up, set `DedupWindow`, or, unless the subject is mapped, permit " +
	"$JS.API.STREAM.NAMES and $JS.API.STREAM.INFO.*")
