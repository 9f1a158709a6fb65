package derrnozk

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"fmt"
	"path"
	"regexp"
	"slices"

	derrno "example.com/derrno/bindings/go"
	"example.com/derrno/bindings/go/internal/call"

	"github.com/go-zookeeper/zk"
)

// An empty receipt shows that its attempt was applied. One that has this data was created alone,
// which prevents its attempt from ever being applied.
const canceled = "canceled"

var (
	receiptName = regexp.MustCompile(`^[0-9a-f]{32}$`)
	// Nobody may change a receipt, and settling must not depend on the application's ACLs.
	receiptACL = zk.WorldACL(zk.PermRead)

	errRemoved = derrno.WithKind(errors.New("derrno: the receipt was removed while it was read"),
		derrno.KindTimeout)
	errOldSession = derrno.WithKind(errors.New("derrno: the session that made the write has not ended"),
		derrno.KindTimeout)
)

// ReceiptFrom returns what [ZooKeeper.Settle] needs. It reports false unless err is, or wraps, the
// error of a call of this package that ended in doubt.
func ReceiptFrom(err error) (string, bool) {
	var doubt *inDoubt
	if !errors.As(err, &doubt) {
		return "", false
	}
	return doubt.receipt, true
}

type inDoubt struct {
	error
	receipt string
}

func (e *inDoubt) Unwrap() error { return e.error }

// Settle reports whether the write that ended in doubt with this receipt was applied. If it was not,
// it never will be, and you can make it again.
//
// The call sends no write of yours and keeps the receipt, so it can be repeated, even by another
// process. Any error leaves the write in doubt, including that for a receipt that is not in Receipts.
func (z ZooKeeper) Settle(ctx context.Context, receipt string) (wasApplied bool, err error) {
	err = z.validate(true)
	if directory, name := path.Split(receipt); directory != z.Receipts+"/" || !receiptName.MatchString(name) {
		err = cmp.Or(err, call.Invalid(true, derrno.KindInvalidArgument,
			"%q is not a receipt in %s", receipt, z.Receipts))
	}
	if err == nil {
		r := z.request(derrno.OpIdempotent)
		r.Resumed = true
		wasApplied, err = derrno.DoValue(ctx, r, func(ctx context.Context) (bool, error) {
			if err := z.checkOpen(); err != nil {
				return false, err
			}
			return z.cancel(ctx, receipt, false)
		}, nil)
	}
	if err != nil {
		return false, &inDoubt{err, receipt}
	}
	return wasApplied, nil
}

// A write is one transaction, with the receipt, the session and the results of its latest attempt.
type write struct {
	ZooKeeper
	operations   []any // the checks of the locks come first
	hasEphemeral bool
	isEphemeral  bool // the end of the session undoes it all, so its receipt must go too
	// In a later session, a path and a version can belong to the node of the caller's successor.
	isBoundToSession bool
	firstSession     int64 // 0 until the call has seen one

	receipt string
	session int64
	results []zk.MultiResponse
}

func (w *write) run(ctx context.Context) ([]zk.MultiResponse, error) {
	hasOther := false
	for _, operation := range w.operations {
		if create, ok := operation.(*zk.CreateRequest); ok && create.Flags&zk.FlagEphemeral != 0 {
			w.hasEphemeral = true
		} else if _, isCheck := operation.(*zk.CheckVersionRequest); !isCheck {
			hasOther = true
		}
	}
	w.isEphemeral = w.hasEphemeral && !hasOther

	r := w.request(derrno.OpSingleWrite)
	r.Send = w.send
	// The loop's context for Verify would outlast the deadline.
	r.Verify = func(context.Context) (derrno.Verification, error) { return w.verify(ctx) }
	err := r.Do(ctx)
	if err == nil {
		w.deleteSoon(w.receipt)
	} else if derrno.InDoubt(err) {
		return nil, &inDoubt{err, w.receipt}
	}
	return w.results, err
}

func (w *write) send(ctx context.Context) error {
	w.results = nil
	if err := w.checkOpen(); err != nil {
		return err
	}
	results, err := w.multi(ctx)
	if len(results) > 0 && results[0].Error == zk.ErrNoNode {
		if err := w.createDirectory(ctx); err != nil {
			return call.Unsent(w.explained(err))
		}
		results, err = w.multi(ctx)
	}
	if errors.Is(err, errGuardRemoved) { // with its session, or with the old receipts
		results, err = w.multi(ctx)
	}
	failed := slices.IndexFunc(results, func(r zk.MultiResponse) bool { return r.Error != nil })
	switch own := 1 + len(w.locks); {
	case err != nil && failed < 0:
		return err
	case failed == 0:
		err = w.explained(err)
	case 0 < failed && failed < own && err == zk.ErrNoNode:
		err = fmt.Errorf("%w: %s", ErrLockLost, w.locks[failed-1].(*zk.CheckVersionRequest).Path)
	default:
		w.results = results[own:]
	}
	return call.Unsent(err) // the server has rolled the transaction back, whatever the error
}

// multi makes one attempt. The results are those of the receipt and of w.operations.
func (w *write) multi(ctx context.Context) ([]zk.MultiResponse, error) {
	session := w.Client.SessionID()
	w.firstSession = cmp.Or(w.firstSession, session)
	if w.isBoundToSession && session != w.firstSession {
		return nil, call.Stop(derrno.StopSessionLost, "only creates continue in a new session",
			call.Unsent(zk.ErrSessionExpired))
	}
	w.receipt, w.session = w.newReceipt(), session
	receipt := receiptFor(w.receipt, w.isEphemeral)
	if !w.isBoundToSession {
		return w.commit(ctx, receipt)
	}
	key := guardKey{w.quit(), session, w.Receipts}
	guard, err := w.guard(ctx, key)
	if err != nil {
		return nil, call.Unsent(err)
	}
	// The guard comes first, so that a former leader gets no error about its successor's nodes.
	results, err := w.commit(ctx, guard.check, receipt)
	if len(results) == 0 {
		return nil, err
	} else if results[0].Error == zk.ErrNoNode {
		guards.CompareAndDelete(key, guard)
		return nil, call.Unsent(errGuardRemoved)
	} else if results[0].Error != nil {
		return nil, call.Unsent(err)
	}
	return results[1:], err
}

// commit sends a transaction in which derrno's own operations precede w.operations.
func (w *write) commit(ctx context.Context, own ...any) ([]zk.MultiResponse, error) {
	session, operations := w.session, append(own, w.operations...)
	return ask(ctx, w.Client, func() ([]zk.MultiResponse, error) {
		if w.Client.SessionID() != session { // the client has connected since the attempt began
			return nil, call.Unsent(zk.ErrNoServer)
		}
		return w.Client.Multi(operations...)
	})
}

func (w *write) verify(ctx context.Context) (derrno.Verification, error) {
	if err := w.checkOpen(); err != nil {
		return derrno.NotFound, err
	}
	// The server rejects the requests of a session that has ended, so a cancellation has to last only
	// as long as the session that sent the attempt.
	switch wasApplied, err := w.cancel(ctx, w.receipt, w.Client.SessionID() == w.session); {
	case err == errRemoved:
		return derrno.NotFound, nil
	case err != nil:
		return derrno.NotFound, err
	case !wasApplied:
		return derrno.RuledOut, nil
	case w.hasEphemeral && !w.isEphemeral && w.Client.SessionID() != w.session:
		return derrno.NotFound,
			call.Stop(derrno.StopSessionLost, "the write was applied, but its ephemeral node is gone", nil)
	}
	return derrno.Found, nil
}

func (z ZooKeeper) newReceipt() string {
	var id [16]byte
	if _, err := rand.Read(id[:]); err != nil { // from Go 1.24 on, Read itself crashes
		panic(err)
	}
	return z.Receipts + "/" + hex.EncodeToString(id[:])
}

func receiptFor(receipt string, isEphemeral bool) *zk.CreateRequest {
	request := &zk.CreateRequest{Path: receipt, Data: []byte{}, Acl: receiptACL}
	if isEphemeral {
		request.Flags = zk.FlagEphemeral
	}
	return request
}

// cancel cancels an attempt unless it has been applied, and reports whether it has.
func (z ZooKeeper) cancel(ctx context.Context, receipt string, isEphemeral bool) (wasApplied bool, _ error) {
	request := receiptFor(receipt, isEphemeral)
	request.Data = []byte(canceled)
	err := z.create(ctx, request)
	if err == zk.ErrNoNode {
		if err = z.createDirectory(ctx); err == nil {
			err = z.create(ctx, request)
		}
	}
	if err == nil {
		return false, nil
	} else if err != zk.ErrNodeExists {
		return false, z.explained(err)
	}
	// A receipt never changes, so even a server that lags cannot give a wrong answer.
	stat, err := ask(ctx, z.Client, func() (*zk.Stat, error) {
		exists, stat, err := z.Client.Exists(receipt)
		if err == nil && !exists {
			err = errRemoved
		}
		return stat, err
	})
	switch {
	case err != nil || stat.DataLength > 0:
		return false, err
	case stat.EphemeralOwner != 0 && stat.EphemeralOwner != z.Client.SessionID():
		return false, errOldSession
	}
	return true, nil
}

func (z ZooKeeper) create(ctx context.Context, r *zk.CreateRequest) error {
	_, err := ask(ctx, z.Client, func() (string, error) { return z.Client.Create(r.Path, r.Data, r.Flags, r.Acl) })
	return err
}

// createDirectory leaves the parents to the application, which knows their data and ACLs.
func (z ZooKeeper) createDirectory(ctx context.Context) error {
	request := &zk.CreateRequest{Path: z.Receipts, Data: []byte{}, Acl: z.ACL}
	if z.ACL == nil {
		request.Acl = zk.WorldACL(zk.PermAll)
	}
	err := z.create(ctx, request)
	if err == zk.ErrNodeExists {
		return nil
	}
	return err
}

// explained names the directory, because the error would seem to be about the caller's node.
func (z ZooKeeper) explained(err error) error {
	if err == zk.ErrNoNode { // a handler for the caller's missing node must not match this
		return call.Invalid(false, derrno.KindInvalidArgument,
			"the directory for receipts, %s, is missing; create its parent first", z.Receipts)
	} else if errors.Is(err, context.Canceled) || derrno.MayRetry(err, derrno.OpRead, 0) {
		return err // an outage is unrelated to the directory
	}
	return fmt.Errorf("cannot create a receipt in %s: %w", z.Receipts, err)
}

// deleteSoon deletes a receipt in the background, and gives up silently: a leftover is harmless.
func (z ZooKeeper) deleteSoon(receipt string) {
	started := make(chan struct{})
	go func() {
		close(started)
		err := z.Client.Delete(receipt, anyVersion)
		r := z.request(derrno.OpIdempotent)
		if !derrno.MayRetry(err, r.Operation, r.Facts) {
			return
		}
		r.OnRetry, r.Send = nil, func(ctx context.Context) error {
			if err := z.checkOpen(); err != nil {
				return err
			}
			_, err := ask(ctx, z.Client, func() (any, error) { return nil, z.Client.Delete(receipt, anyVersion) })
			return err
		}
		r.Do(context.Background())
	}()
	<-started // so that the deletion is normally queued before the caller can close the client
}

func (z ZooKeeper) request(op derrno.Operation) derrno.Request {
	return derrno.Request{
		Operation: op | derrno.OpNewSession, Facts: derrno.FactSingleStep,
		Timeout: cmp.Or(z.Timeout, call.DefaultTimeout), OnRetry: z.OnRetry,
	}
}

// lastSession returns 0 only if the client has never had a session. SessionID is also 0 between an
// expiry and the next session, which is just when a former leader would clean up.
func (z ZooKeeper) lastSession() int64 {
	const expired = -1 // differs from the ID of any later session
	if hasConnected := unexported[chan struct{}](z.Client, "closeChan") != nil; hasConnected {
		return cmp.Or(z.Client.SessionID(), expired)
	}
	return z.Client.SessionID()
}

// checkOpen ends a call whose client has been closed. Its state is that of one that is reconnecting.
func (z ZooKeeper) checkOpen() error {
	if isClosed(z.quit()) {
		return call.Closed(zk.ErrConnectionClosed)
	}
	return nil
}

// quit returns a channel that is closed with the client.
func (z ZooKeeper) quit() chan struct{} { return unexported[chan struct{}](z.Client, "shouldQuit") }

func isClosed(channel chan struct{}) bool {
	select {
	case <-channel:
		return true
	default:
		return false
	}
}

// ask makes one request, and stops waiting for it when the context ends.
func ask[T any](ctx context.Context, client *zk.Conn, request func() (T, error)) (none T, _ error) {
	if err := ctx.Err(); err != nil {
		return none, call.Unsent(err)
	} else if client.State() != zk.StateHasSession { // the client would queue the request
		return none, call.Unsent(zk.ErrNoServer)
	} else if ctx.Done() == nil {
		return request()
	}
	var value T
	done := make(chan error, 1)
	go func() {
		var err error
		value, err = request()
		done <- err
	}()
	select {
	case err := <-done:
		return value, err
	case <-ctx.Done():
		return none, ctx.Err()
	}
}
