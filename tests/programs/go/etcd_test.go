package live

import (
	"os"
	"strings"
	"testing"

	"derrno"
	_ "derrno/etcd"
	"live/recipes"
	. "live/scenario"

	etcd "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
	"go.uber.org/zap"
)

func TestEtcd(t *testing.T) {
	t.Parallel()
	proxy, ctx := NewProxy(t, os.Getenv("ETCD")), within(t, 2*long)
	client := Must(etcd.New(etcd.Config{Endpoints: []string{proxy.Address}, Logger: zap.NewNop()}))
	defer client.Close()
	ready := func() error { return Err(client.Get(ctx, "key")) }
	OK(recipes.Retry(ctx, &derrno.Request{Operation: derrno.OpRead, Send: ready}))

	const step = derrno.DoubtEarlierStep
	Must(client.Compact(ctx, Must(client.Put(ctx, "key", "before")).Header.Revision))
	Expect(t, Err(etcd.New(etcd.Config{})), "invalid_argument", step)
	Expect(t, Err(client.Put(ctx, "", "")), "invalid_argument", 0)
	Expect(t, Err(client.Put(ctx, "key", strings.Repeat("x", 1600<<10))), "too_large", 0)
	Expect(t, Err(client.Put(ctx, "key", strings.Repeat("x", 3<<20))), "too_large", unknown)
	Expect(t, Err(client.Revoke(ctx, 9)), "not_found", derrno.DoubtEarlierCopy)
	Expect(t, Err(client.Get(ctx, "key", etcd.WithRev(999))), "out_of_range", 0)
	Expect(t, Err(client.Get(ctx, "key", etcd.WithRev(1))), "out_of_range", step)
	watch := <-client.Watch(ctx, "key", etcd.WithRev(1))
	Expect(t, watch.Err(), "out_of_range", step)
	Expect(t, Err(client.UserDelete(ctx, "nobody")), "not_found", 0)
	lock := func() error {
		return concurrency.NewMutex(Must(concurrency.NewSession(client)), "lock").TryLock(ctx)
	}
	OK(lock())
	Expect(t, lock(), "busy", step)

	proxy.Lose("after", "before")
	Expect(t, Err(client.Put(ctx, "key", "after", etcd.WithPrevKV())), "unavailable", unknown)
	Equal(t, Must(client.Get(ctx, "key")).Kvs[0].Version, 2) // applied, and not resent
	proxy.Mute()
	Expect(t, Err(client.Put(within(t, short), "key", "")), "timeout", unknown)
}
