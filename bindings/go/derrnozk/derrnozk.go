// Package derrnozk makes exactly-once writes to ZooKeeper, with go-zookeeper.
//
// Each write is a transaction that also creates a small node, its receipt. After a lost response, the
// receipt shows whether the write was applied. The call deletes it in the background.
//
// A call is done if its error is nil. Otherwise it is in doubt if [derrno.InDoubt] says so, and else
// it was not applied. The error wraps the client's, and a [derrno.RequestError] unless the input was
// invalid. A call returns when its context ends, and is in doubt if it was waiting for a response; see
// [ZooKeeper.Settle]. Nothing is sent while the client reconnects, and a call on a closed client fails
// at once.
//
// If the session in which a call began expires, a write that only creates nodes continues in the
// next one. Any other write fails with zk.ErrSessionExpired, unless it was applied. To enforce that, the
// server checks an ephemeral node that the session's first such write creates among the receipts. The
// client can also replace its session between calls, so use [ZooKeeper.WithLock] for writes that rely
// on a lock.
package derrnozk

import (
	"bytes"
	"cmp"
	"context"
	"path"
	"reflect"
	"slices"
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
	// Client is required. Use it for reads, watches and locks.
	Client *zk.Conn
	// Receipts is required. It is the absolute path of a directory for nothing but receipts, which
	// clients can share. It is created when it is first needed. If its parent is missing, a write
	// fails with derrno.KindInvalidArgument.
	Receipts string
	// ACL is that of Receipts, if a call creates it. If it is nil, anyone may do anything with the
	// directory.
	ACL []zk.ACL
	// Timeout is the time after which a call starts no retry. Zero means 30 seconds.
	Timeout time.Duration
	// MaxRequestSize is the server's jute.maxbuffer, in bytes. Zero means its default, 0xfffff. A call
	// fails at once if its request, including paths, ACLs and the receipt, exceeds this. The server
	// would otherwise close the connection, without saying why.
	MaxRequestSize int
	// OnRetry is optional; see [derrno.Request].
	OnRetry func(attempts int, err error)

	locks []any // a check of each lock's node
}

const anyVersion = -1

// ErrLockLost means that a write was not applied because its lock had been released or lost; see
// [ZooKeeper.WithLock]. Its kind is derrno.KindFenced, and it does not match zk.ErrNoNode.
var ErrLockLost error = lockLost{}

type lockLost struct{} // the package zookeeper recognizes this name

func (lockLost) Error() string { return "derrno: the lock has been lost" }

// WithLock returns a copy of z whose writes are applied only while the lock is held. It fails with
// zk.ErrNotLocked if the lock has not been acquired.
//
// The server checks the lock's node in the same transaction as each write. Once the lock has been
// released or lost, a write fails with [ErrLockLost], even if the lock is acquired again.
func (z ZooKeeper) WithLock(lock *zk.Lock) (ZooKeeper, error) {
	node := unexported[string](lock, "lockPath")
	if node == "" { // the result has no client, so that nothing is written if the error is ignored
		return ZooKeeper{}, derrno.WithKind(zk.ErrNotLocked, derrno.KindMisuse)
	}
	z.locks = append(slices.Clip(z.locks), &zk.CheckVersionRequest{Path: node, Version: anyVersion})
	return z, nil
}

// Create is like [zk.Conn.Create]. The path of a sequential node is "" if the response was lost. If
// the session ends during the call, an ephemeral node is created in the next one.
func (z ZooKeeper) Create(ctx context.Context, path string, data []byte, flags int32,
	acl []zk.ACL) (string, error) {
	results, err := z.Multi(ctx, &zk.CreateRequest{Path: path, Data: data, Acl: acl, Flags: flags})
	switch {
	case err != nil || results == nil && flags&zk.FlagSequence != 0:
		return "", err
	case results == nil:
		return path, nil
	}
	return results[0].String, nil
}

// Set is like [zk.Conn.Set]. The stat is nil if the response was lost.
func (z ZooKeeper) Set(ctx context.Context, path string, data []byte, version int32) (*zk.Stat, error) {
	results, err := z.Multi(ctx, &zk.SetDataRequest{Path: path, Data: data, Version: version})
	if err != nil || results == nil {
		return nil, err
	}
	return results[0].Stat, nil
}

// Delete is like [zk.Conn.Delete]. Of several clients that delete one node, only one succeeds.
func (z ZooKeeper) Delete(ctx context.Context, path string, version int32) error {
	_, err := z.Multi(ctx, &zk.DeleteRequest{Path: path, Version: version})
	return err
}

// Multi is like [zk.Conn.Multi], and applies the operations exactly once. The results are nil if the
// response was lost. If an operation fails, the call returns its error, and the results show which
// one it was. It fails at once for an invalid path, flag or operation, and for too much data. The
// results are also nil if an operation creates a container, because the client cannot decode them.
//
// If the transaction creates an ephemeral node among other changes, and both its response and its
// session are lost, the call ends in doubt: only the other changes remain.
func (z ZooKeeper) Multi(ctx context.Context, operations ...any) ([]zk.MultiResponse, error) {
	if err := z.validate(false); err != nil {
		return nil, err
	}
	w := write{ZooKeeper: z, firstSession: z.lastSession()}
	w.isBoundToSession = slices.ContainsFunc(operations, func(operation any) bool {
		_, isCreate := operation.(*zk.CreateRequest)
		return !isCreate
	})
	own := []any{receiptFor(z.newReceipt(), false)}
	if w.isBoundToSession {
		own = append(own, z.newGuard())
	}
	size := headerSize + multiHeaderSize
	for _, operation := range slices.Concat(own, z.locks, operations) {
		operation, operationSize, err := checked(operation)
		if err != nil {
			return nil, err
		}
		w.operations, size = append(w.operations, operation), size+multiHeaderSize+operationSize
	}
	if limit := cmp.Or(z.MaxRequestSize, defaultMaxRequestSize); size > limit {
		return nil, call.Invalid(false, derrno.KindTooLarge,
			"the request has %d bytes, but the limit is %d; see MaxRequestSize", size, limit)
	}
	w.operations = w.operations[len(own):] // each attempt adds its receipt and guard
	return w.run(ctx)
}

// The sizes of the parts of a request, in bytes.
const (
	intSize         = 4 // also the length that precedes a string, a buffer or a list
	headerSize      = 2 * intSize
	multiHeaderSize = 2*intSize + 1

	defaultMaxRequestSize = 0xfffff
)

// checked validates an operation, and returns a copy and its size. The client can still have a
// request in its queue after the context has ended, when the caller may reuse its memory.
func checked(operation any) (_ any, size int, err error) {
	if value := reflect.ValueOf(operation); value.Kind() == reflect.Pointer && value.IsNil() {
		operation = nil
	}
	var node, suffix string
	switch o := operation.(type) {
	case *zk.CreateRequest:
		if o.Flags < 0 || o.Flags > zk.FlagContainer { // the others require a TTL
			return nil, 0, call.Invalid(false, derrno.KindInvalidArgument, "%w: %d", zk.ErrInvalidFlags, o.Flags)
		} else if o.Flags&zk.FlagSequence != 0 {
			suffix = "0"
		}
		operation = &zk.CreateRequest{
			Path: o.Path, Data: bytes.Clone(o.Data), Acl: slices.Clone(o.Acl), Flags: o.Flags,
		}
		node, size = o.Path, len(o.Data)+2*intSize
		for _, entry := range o.Acl {
			size += len(entry.Scheme) + len(entry.ID) + 3*intSize
		}
	case *zk.SetDataRequest:
		operation = &zk.SetDataRequest{Path: o.Path, Data: bytes.Clone(o.Data), Version: o.Version}
		node, size = o.Path, len(o.Data)+intSize
	case *zk.DeleteRequest:
		node, operation = o.Path, &zk.DeleteRequest{Path: o.Path, Version: o.Version}
	case *zk.CheckVersionRequest:
		node, operation = o.Path, &zk.CheckVersionRequest{Path: o.Path, Version: o.Version}
	default:
		return nil, 0, call.Invalid(false, derrno.KindInvalidArgument, "%T is not an operation", o)
	}
	if !isValid(node + suffix) {
		err = call.Invalid(false, derrno.KindInvalidArgument, "%w: %q", zk.ErrInvalidPath, node)
	}
	return operation, size + len(node) + 2*intSize, err // each ends with a version or with flags
}

func (z ZooKeeper) validate(isResumed bool) error {
	if z.Client == nil || z.Timeout < 0 {
		return call.Invalid(isResumed, derrno.KindInvalidArgument,
			"Client is required, and Timeout must not be negative")
	} else if !isValid(z.Receipts) || z.Receipts == "/" {
		return call.Invalid(isResumed, derrno.KindInvalidArgument,
			"Receipts must be the absolute path of a directory, not %q", z.Receipts)
	}
	return nil
}

// isValid reports whether the server accepts a path.
func isValid(node string) bool {
	return path.IsAbs(node) && path.Clean(node) == node && !strings.ContainsFunc(node, func(c rune) bool {
		return unicode.IsControl(c) || 0xd800 <= c && c <= 0xf8ff || c >= 0xfff0
	})
}

// unexported returns a field for which go-zookeeper has no method, or zero if it does not exist.
// The client may be replacing a channel meanwhile. That is one word, so Go's memory model
// guarantees that the result is the old or the new one.
//
//go:norace
func unexported[T, Owner any](owner *Owner, name string) (value T) {
	if owner != nil {
		field := reflect.ValueOf(owner).Elem().FieldByName(name)
		if field.IsValid() && field.Type() == reflect.TypeFor[T]() {
			value = *(*T)(field.Addr().UnsafePointer())
		}
	}
	return value
}
