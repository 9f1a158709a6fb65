package derrnonats

import (
	"context"
	"errors"
	"runtime"
	"slices"
	"strings"
	"sync"
	"time"
	"weak"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

// windows reads the duplicate windows of streams, with one lookup at a time. When many replies are
// lost at once, the server is in trouble, and must not get two more requests for each of them.
type windows struct {
	mutex    sync.Mutex
	byStream map[string]*lookup // the latest that succeeded
	running  *lookup
}

type lookup struct {
	subject string
	done    chan struct{} // closed once the other fields are set
	config  jetstream.StreamConfig
	err     error
	ended   time.Time
}

// An api identifies the streams that a client can see.
type api struct {
	conn           weak.Pointer[nats.Conn]
	prefix, domain string
}

// allWindows maps an api to its *windows. A JetStream is a plain value that is often built for a
// single call, so it cannot hold what calls share.
var allWindows sync.Map

func windowsOf(client jetstream.JetStream) *windows {
	key := api{weak.Make(client.Conn()), client.Options().APIPrefix, client.Options().Domain}
	shared, existed := allWindows.LoadOrStore(key, &windows{byStream: map[string]*lookup{}})
	if !existed {
		runtime.AddCleanup(client.Conn(), func(key api) { allWindows.Delete(key) }, key)
	}
	return shared.(*windows)
}

// findWindow returns a window that was read after the call began, so that a change is not missed.
func (js JetStream) findWindow(ctx context.Context, subject string, began time.Time) (time.Duration, error) {
	if js.DedupWindow != 0 {
		return js.DedupWindow, nil
	}
	for shared := windowsOf(js.Client); ; {
		l := shared.join(ctx, js, subject, began)
		select {
		case <-ctx.Done():
			return 0, ctx.Err()
		case <-l.done:
		}
		isAboutAll := l.err != nil && !errors.Is(l.err, jetstream.ErrStreamNotFound)
		if l.subject == subject || isAboutAll || l.covers(subject) {
			return l.config.Duplicates, l.err
		}
	}
}

// join returns a lookup that has the answer, or else the one that is running, or else a new one.
func (w *windows) join(ctx context.Context, js JetStream, subject string, began time.Time) *lookup {
	w.mutex.Lock()
	defer w.mutex.Unlock()
	for _, l := range w.byStream {
		if l.ended.After(began) && l.covers(subject) {
			return l
		}
	}
	if w.running == nil {
		w.running = &lookup{subject: subject, done: make(chan struct{})}
		go w.run(context.WithoutCancel(ctx), js, w.running) // other calls may have more time
	}
	return w.running
}

func (w *windows) run(ctx context.Context, js JetStream, l *lookup) {
	var stream jetstream.Stream
	name, err := ask(ctx, js, func(ctx context.Context) (string, error) {
		return js.Client.StreamNameBySubject(ctx, l.subject)
	})
	if err == nil {
		stream, err = js.stream(ctx, name)
	}
	w.mutex.Lock()
	defer w.mutex.Unlock()
	if l.err = err; err == nil {
		l.config, l.ended, w.byStream[name] = stream.CachedInfo().Config, time.Now(), l
	}
	w.running = nil
	close(l.done)
}

func (js JetStream) stream(ctx context.Context, name string) (jetstream.Stream, error) {
	return ask(ctx, js, func(ctx context.Context) (jetstream.Stream, error) {
		return js.Client.Stream(ctx, name)
	})
}

func (l *lookup) covers(subject string) bool {
	return slices.ContainsFunc(l.config.Subjects, func(pattern string) bool {
		expected, tokens := strings.Split(pattern, "."), strings.Split(subject, ".")
		if expected[len(expected)-1] == ">" {
			tokens = tokens[:min(len(expected), len(tokens))]
		}
		return slices.EqualFunc(expected, tokens, func(expected, token string) bool {
			return expected == token || expected == "*" || expected == ">"
		})
	})
}
