package derrnozk

import (
	"context"
	"errors"
	"sync"

	derrno "example.com/derrno/bindings/go"

	"github.com/go-zookeeper/zk"
)

// The client keeps its queue of unsent requests when it replaces its session, so only the server can
// bind a write to a session. Such a write checks a guard: an ephemeral node of that session, which is
// kept with the receipts. A guard's name is sent in only one successful create, so a request in that
// queue cannot revive it.
const guardSuffix = "-guard"

// guards maps a guardKey to a *guard. It is global because a ZooKeeper is a plain value,
// which a program can build for each call. Forgetting an entry is always safe.
var guards sync.Map

type guardKey struct {
	quit     chan struct{} // identifies the client without keeping it alive
	session  int64
	receipts string
}

// Writers share one create, which outlasts their contexts. If each made its own, a stall could leave
// more ephemeral nodes than the servers can delete when the session ends.
type guard struct {
	once  sync.Once
	check *zk.CheckVersionRequest
	err   error
}

var errGuardRemoved = derrno.WithKind(errors.New("derrno: the session's guard node was removed"),
	derrno.KindUnavailable)

func (z ZooKeeper) newGuard() *zk.CheckVersionRequest {
	return &zk.CheckVersionRequest{Path: z.newReceipt() + guardSuffix, Version: anyVersion}
}

// guard returns the session's guard, which it creates if there is none.
func (z ZooKeeper) guard(ctx context.Context, key guardKey) (*guard, error) {
	return ask(ctx, z.Client, func() (*guard, error) {
		entry, _ := guards.LoadOrStore(key, new(guard))
		g := entry.(*guard)
		g.once.Do(func() {
			if g.check, g.err = z.createGuard(key); g.err != nil {
				guards.CompareAndDelete(key, g)
			}
		})
		return g, g.err
	})
}

func (z ZooKeeper) createGuard(key guardKey) (*zk.CheckVersionRequest, error) {
	check := z.newGuard()
	if _, err := z.cancel(context.Background(), check.Path, true); err != nil {
		return nil, err
	} else if z.Client.SessionID() != key.session { // the node may belong to the next session
		z.deleteSoon(check.Path)
		return nil, zk.ErrSessionExpired
	}
	for each := range guards.Range {
		if old := each.(guardKey); isClosed(old.quit) || old.quit == key.quit && old.session != key.session {
			guards.Delete(old)
		}
	}
	return check, nil
}
