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

// guards maps a guardKey to the check of a guard. It is global because a ZooKeeper is a plain value,
// which a program can build for each call. Forgetting an entry is always safe.
var guards sync.Map

type guardKey struct {
	quit     chan struct{} // identifies the client without keeping it alive
	session  int64
	receipts string
}

var errGuardRemoved = derrno.WithKind(errors.New("derrno: the session's guard node was removed"),
	derrno.KindUnavailable)

func (z ZooKeeper) newGuard() *zk.CheckVersionRequest {
	return &zk.CheckVersionRequest{Path: z.newReceipt() + guardSuffix, Version: anyVersion}
}

// guard returns the check of the session's guard, which it creates if there is none.
func (z ZooKeeper) guard(ctx context.Context, key guardKey) (any, error) {
	if check, ok := guards.Load(key); ok {
		return check, nil
	}
	created := z.newGuard()
	if _, err := z.cancel(ctx, created.Path, true); err != nil {
		return nil, err
	} else if z.Client.SessionID() != key.session { // the node may belong to the next session
		z.deleteSoon(created.Path)
		return nil, zk.ErrSessionExpired
	}
	check, hasRival := guards.LoadOrStore(key, created)
	if hasRival {
		z.deleteSoon(created.Path)
	}
	for each := range guards.Range {
		if old := each.(guardKey); isClosed(old.quit) || old.quit == key.quit && old.session != key.session {
			guards.Delete(old)
		}
	}
	return check, nil
}
