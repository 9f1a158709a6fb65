// Package derrnozk makes exactly-once writes to ZooKeeper, with go-zookeeper.
//
// A call is done if its error is nil. Otherwise it is in doubt if [derrno.InDoubt] says so, and else
// it was not applied. The error wraps the client's, and a [derrno.RequestError] unless the input was
// invalid. go-zookeeper takes no context, so a context stops the retries, but not an attempt.
package derrnozk

import (
	"bytes"
	"cmp"
	"context"
	"path"
	"reflect"
	"strings"
	"time"
	"unicode"

	derrno "example.com/derrno/bindings/go"
	"example.com/derrno/bindings/go/internal/call"
	_ "example.com/derrno/bindings/go/zookeeper" // links the ZooKeeper table

	"github.com/go-zookeeper/zk"
)

// ZooKeeper makes exactly-once writes. It is safe for concurrent use.
type ZooKeeper struct {
	// Client is required.
	Client *zk.Conn
	// Timeout is the time after which a call starts no retry. Zero means 30 seconds.
	Timeout time.Duration
	// Facts must be true of every call.
	Facts derrno.Facts
	// ACL is that of new nodes. If it is nil, anyone may do anything with them.
	ACL []zk.ACL
	// MaxRequestSize is the server's jute.maxbuffer, in bytes. Zero means its default, 0xfffff. A call
	// fails at once if its request, including paths and ACL, exceeds this or the client's buffer of
	// 1.5 MiB. The server would otherwise close the connection, without saying why.
	MaxRequestSize int
	// OnRetry is optional; see [derrno.Request].
	OnRetry func(attempts int, err error)

	isResumed bool
}

// Resumed returns a copy of z for repeating a call that ended in doubt, with the same arguments.
func (z ZooKeeper) Resumed() ZooKeeper {
	z.isResumed = true
	return z
}

// The sizes of the parts of a request, in bytes.
const (
	intSize         = 4 // also the length that precedes a string, a buffer or a list
	headerSize      = 2 * intSize
	multiHeaderSize = 2*intSize + 1

	defaultMaxRequestSize = 0xfffff
	clientBufferSize      = 1536*1024 - intSize
)

var openACL = zk.WorldACL(zk.PermAll)

// CreateOnce creates a persistent node once, and returns its path. The parent must exist. A node
// that already has this data counts as created, so the path or the data must identify the request.
// If a rival has created the node, the call fails with zk.ErrNodeExists, even after a lost reply.
//
// It fails at once for an invalid path or too much data. A call in doubt finds out what happened by
// reading the node, so these limits apply:
//
//   - If the node is deleted before a resend, the call creates it again, or fails if a rival does.
//   - If the node's data has been changed, the call stays in doubt.
func (z ZooKeeper) CreateOnce(ctx context.Context, path string, data []byte) (string, error) {
	acl := z.ACL
	if acl == nil {
		acl = openACL
	}
	size := headerSize + len(path) + len(data) + 4*intSize
	for _, entry := range acl {
		size += len(entry.Scheme) + len(entry.ID) + 3*intSize
	}
	err := z.validate(path, size)
	if err != nil {
		return "", err
	}
	send := func(context.Context) (string, error) { return z.Client.Create(path, data, 0, acl) }
	verify := func(context.Context) (string, derrno.Verification, error) {
		_, err := z.Client.Sync(path) // this server may be behind the leader
		if err != nil {
			return "", derrno.NotFound, err
		}
		stored, stat, err := z.Client.Get(path)
		switch {
		case err != nil:
			return "", derrno.NotFound, err
		case stat.EphemeralOwner == 0 && bytes.Equal(stored, data):
			return path, derrno.Found, nil
		case stat.EphemeralOwner != 0 || stat.Version == 0:
			return "", derrno.RuledOut, nil
		}
		return "", derrno.NotFound, nil // a change hides who created the node
	}
	r := z.request(derrno.OpUnique)
	r.DedupWindow = derrno.Forever
	return derrno.DoValue(ctx, r, send, verify)
}

// SetLocked sets a node's data only while the lock is held, and returns the node's new stat. The
// server checks the lock in the same transaction, so a former holder cannot overwrite its successor.
// The error matches zk.ErrNoNode if the lock was lost or the node does not exist.
//
// It fails at once for an invalid path, too much data, or a lock that has not been acquired. These
// limits apply:
//
//   - After a lost reply, the data may be set twice, which also increases the node's version twice.
//   - If the lock is lost together with a reply, the call stays in doubt.
//   - Do not set one node from several goroutines, and do not unlock during a call.
func (z ZooKeeper) SetLocked(ctx context.Context, lock *zk.Lock, path string,
	data []byte) (*zk.Stat, error) {
	held := lockNode(lock)
	if held == "" {
		return nil, call.Invalid(z.isResumed, derrno.KindMisuse, "the lock has not been acquired")
	}
	err := z.validate(path, headerSize+3*multiHeaderSize+len(held)+len(path)+len(data)+5*intSize)
	if err != nil {
		return nil, err
	}
	return derrno.DoValue(ctx, z.request(derrno.OpIdempotent), func(context.Context) (*zk.Stat, error) {
		results, err := z.Client.Multi(&zk.CheckVersionRequest{Path: held, Version: -1},
			&zk.SetDataRequest{Path: path, Data: data, Version: -1})
		if err != nil {
			return nil, err
		}
		return results[1].Stat, nil
	}, nil)
}

// lockNode returns the path of the node that holds the lock, or "". A zk.Lock has no method for it.
func lockNode(lock *zk.Lock) string {
	if lock == nil {
		return ""
	}
	field := reflect.ValueOf(lock).Elem().FieldByName("lockPath")
	if field.Kind() != reflect.String {
		return ""
	}
	return field.String()
}

func (z ZooKeeper) request(op derrno.Operation) derrno.Request {
	return derrno.Request{
		Operation: op | derrno.OpNewSession, Facts: z.Facts | derrno.FactSingleStep,
		Timeout: cmp.Or(z.Timeout, call.DefaultTimeout), Resumed: z.isResumed, OnRetry: z.OnRetry,
	}
}

func (z ZooKeeper) validate(node string, size int) error {
	limit := min(cmp.Or(z.MaxRequestSize, defaultMaxRequestSize), clientBufferSize)
	isClean := strings.HasPrefix(node, "/") && node != "/" && path.Clean(node) == node
	switch {
	case z.Client == nil:
		return call.Invalid(z.isResumed, derrno.KindInvalidArgument, "Client is required")
	case !isClean || strings.ContainsFunc(node, isForbidden):
		return call.Invalid(z.isResumed, derrno.KindInvalidArgument,
			"%q is not an absolute path of valid node names", node)
	case size > limit:
		return call.Invalid(z.isResumed, derrno.KindTooLarge,
			"the request has %d bytes, but the limit is %d; see MaxRequestSize", size, limit)
	}
	return nil
}

// isForbidden reports whether the server rejects a path that has this character.
func isForbidden(c rune) bool {
	return unicode.IsControl(c) || 0xd800 <= c && c <= 0xf8ff || c >= 0xfff0
}
