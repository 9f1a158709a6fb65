package derrno

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"fmt"
	"io"
	"math/rand"
	"net"
	"net/url"
	"os"
	"syscall"
	"testing"
	"time"

	_ "derrno/dqlite"
	_ "derrno/etcd"
	"derrno/internal/table"
	_ "derrno/nats"
	_ "derrno/zookeeper"
)

var (
	timeout  = errors.New("nats: timeout")
	rejected = errors.New("zk: node already exists")
	refused  = &net.OpError{Op: "dial", Err: os.NewSyscallError("connect", syscall.ECONNREFUSED)}
)

type cycle struct{}

func (c cycle) Error() string   { return "cycle" }
func (c cycle) Unwrap() []error { return []error{c, c} }

// A list cannot be compared, and its Unwrap hides all but the last member.
type list []error

func (l list) Error() string          { return "list" }
func (l list) Unwrap() error          { return l[len(l)-1] }
func (l list) WrappedErrors() []error { return l }

type userText string

func (u userText) Error() string { return string(u) }

func TestFromError(t *testing.T) {
	canceled, cancel := context.WithCancel(context.Background())
	cancel()
	_, dialCanceled := new(net.Dialer).DialContext(canceled, "tcp", "127.0.0.1:1")
	_, dialTimeout := net.DialTimeout("tcp", "127.0.0.1:1", -time.Second)
	for i, c := range []struct {
		err   error
		code  string
		doubt Doubt
	}{
		{nil, "ok", 0},
		{Wrap(nil), "ok", 0},
		{refused, "errno:111@1 ECONNREFUSED", 0},
		{dialCanceled, "errno:125@1 ECANCELED", 0},
		{dialTimeout, "errno:110@1 ETIMEDOUT", 0},
		{syscall.ECONNREFUSED, "errno:111 ECONNREFUSED", DoubtUnknown},
		{syscall.Errno(0), "errno:0 OK", DoubtUnknown},
		{&url.Error{Err: refused}, "errno:111@1 ECONNREFUSED", DoubtEarlierCopy},
		{&url.Error{Err: &url.Error{Err: refused}}, "errno:111@1 ECONNREFUSED", DoubtUnknown},
		{&net.OpError{Op: "read", Err: syscall.EBADF}, "errno:9 EBADF", DoubtUnknown},
		{&os.PathError{Op: "sync", Err: syscall.ENOSPC}, "errno:28@3 ENOSPC", DoubtUnknown},
		{&net.DNSError{IsNotFound: true}, "gai:-2 EAI_NONAME", 0},
		{&net.DNSError{IsTimeout: true}, "gai:-3 EAI_AGAIN", 0},
		{net.ErrClosed, "errno:107 ENOTCONN", DoubtUnknown},
		{io.EOF, "errno:1100 NO_RESPONSE", DoubtUnknown},
		{context.Canceled, "errno:125 ECANCELED", DoubtUnknown},
		{context.DeadlineExceeded, "errno:110 ETIMEDOUT", DoubtUnknown},
		{driver.ErrBadConn, "errno:1100 NO_RESPONSE", DoubtUnknown},
		{sql.ErrConnDone, "errno:107 ENOTCONN", DoubtUnknown},
		{errors.New("invalid arguments"), "zookeeper:-8 BADARGUMENTS", DoubtUnknown},
		{fmt.Errorf("%v: %w", rejected, timeout), "nats:26 NATS_TIMEOUT", DoubtUnknown},
		{list{timeout, nil, rejected}, "zookeeper:-110 NODEEXISTS", DoubtUnknown},
		{Wrap(timeout, NotSent), "nats:26 NATS_TIMEOUT", 0},
		{Wrap(Wrap(rejected, Resent), SentOnce), "zookeeper:-110 NODEEXISTS", DoubtEarlierCopy},
	} {
		if s := FromError(c.err); s.String() != c.code || s.Doubt() != c.doubt {
			t.Errorf("case %d: got %v (%v), want %s (%v)", i, s, s.Doubt(), c.code, c.doubt)
		}
	}
}

func TestUnknownErrorsAreInDoubtAndNotRetried(t *testing.T) {
	for i, err := range []error{
		(*net.OpError)(nil), (*userText)(nil), fmt.Errorf("%w", (*os.PathError)(nil)),
		cycle{}, list{}, errors.New(""), userText(rejected.Error()), KindOK,
		fmt.Errorf("key %v", rejected), fmt.Errorf("%v, then %v", rejected, timeout),
		errors.Join(refused, errors.New("other")),
	} {
		r := after(OpIdempotent, err)
		if !FromError(err).Unlisted() || !InDoubt(err) || !InDoubt(r.Err()) || r.Pending() {
			t.Errorf("case %d: got %v", i, FromError(err))
		}
	}
}

// after returns a request whose attempts had these results, as far as they were made.
func after(op Operation, results ...error) *Request {
	var result error
	r := &Request{Operation: op, Send: func() error { return result }}
	for _, result = range results {
		r.Attempt()
	}
	return r
}

func TestAJoinIsExactlyAsSafeAsAllOfItsMembers(t *testing.T) {
	errs := []error{
		timeout, rejected, refused, driver.ErrBadConn, Wrap(timeout, Read), errors.New("other"),
		errors.New("zk: version conflict"), errors.New("nats: message was already acknowledged"),
	}
	for _, a := range errs {
		for _, b := range errs {
			both := errors.Join(a, b)
			if InDoubt(both) != (InDoubt(a) || InDoubt(b)) ||
				FromError(both).Lost() != max(FromError(a).Lost(), FromError(b).Lost()) ||
				!errors.Is(Wrap(both), FromError(b).Kind()) || errors.Is(Wrap(both), KindCorrupt) {
				t.Errorf("%q is %v", both, FromError(both).Verdict)
			}
			for op := Operation(0); op <= OpWrite; op++ {
				if after(op, both).Pending() != (after(op, a).Pending() && after(op, b).Pending()) {
					t.Errorf("%q with operation %d", both, op)
				}
			}
		}
	}
}

func TestMisuseNeitherResendsNorLosesDoubt(t *testing.T) {
	inner := after(OpUnique, Wrap(refused, Resent), Wrap(rejected, NotSent)).Err()
	panicked := Request{Send: func() error { panic("after sending") }}
	func() {
		defer func() { recover() }()
		panicked.Attempt()
	}()
	late := after(OpUnique, timeout)
	late.doubtSince = late.doubtSince.Add(-time.Minute)
	late.Send = func() error { return nil }
	for name, err := range map[string]error{
		"a loop that ignores Pending":       after(OpWrite, timeout, nil).Err(),
		"an outer loop":                     after(OpWrite, Wrap(inner, SentOnce), nil).Err(),
		"a recovered panic":                 panicked.Attempt(),
		"a resumed request never attempted": (&Request{Operation: OpUnique, Facts: Resent}).Err(),
		"a reused request":                  after(OpWrite, nil, nil).Err(),
		"a loop that outlasts the window":   late.Attempt(),
		"a lost session without the option": after(OpIdempotent, driver.ErrBadConn, nil).Err(),
	} {
		if !InDoubt(err) {
			t.Errorf("%s: got %v", name, err)
		}
	}
}

func TestInvalidRequestsFailWithoutSending(t *testing.T) {
	send := func() error { return nil }
	for i, r := range []Request{
		{}, {Send: send, Operation: OpRead | OpWrite}, {Send: send, DedupWindow: time.Hour},
		{Send: send, Operation: OpUnique, DedupWindow: -1},
	} {
		if r.Err() == nil || r.Attempt() == nil || InDoubt(r.Err()) || r.Pending() {
			t.Errorf("case %d: got %v", i, r.Err())
		}
	}
}

func TestRequestFactsApplyToEachAttempt(t *testing.T) {
	r := Request{Facts: SentOnce, Send: func() error { return &url.Error{Err: refused} }}
	if InDoubt(r.Attempt()) || !r.Pending() {
		t.Error(r.Err())
	}
}

func TestACopyOfAStartedRequestDoesNotSend(t *testing.T) {
	sent := 0
	original := Request{Send: func() error { sent++; return refused }}
	original.Attempt()
	copied := original
	if !InDoubt(copied.Attempt()) || copied.Pending() || sent != 1 || !original.Pending() {
		t.Error(sent, copied.Err())
	}
}

var sink Verdict

func BenchmarkLookup(b *testing.B) {
	rows, byNumber := table.Domains[DomainJetStream].Rows, map[int32]Verdict{}
	var numbers [4096]int32
	random := rand.New(rand.NewSource(1))
	for i := range numbers {
		numbers[i] = rows[random.Intn(len(rows))].Native
		byNumber[numbers[i]] = Classify(DomainJetStream, numbers[i])
	}
	b.Run("Classify", func(b *testing.B) {
		for i := 0; i < b.N; i++ {
			sink = Classify(DomainJetStream, numbers[i%len(numbers)])
		}
	})
	b.Run("map", func(b *testing.B) {
		for i := 0; i < b.N; i++ {
			sink = byNumber[numbers[i%len(numbers)]]
		}
	})
}

func BenchmarkFromError(b *testing.B) {
	err := fmt.Errorf("publishing: %w", timeout)
	b.ReportAllocs()
	for i := 0; i < b.N; i++ {
		sink = FromError(err).Verdict
	}
}
