package live

import (
	"os"
	"testing"

	"derrno"
	_ "derrno/zookeeper"
	"live/recipes"
	. "live/scenario"

	"github.com/go-zookeeper/zk"
)

func TestZooKeeper(t *testing.T) {
	t.Parallel()
	proxy := NewProxy(t, os.Getenv("ZOOKEEPER"))
	conn, _, err := zk.Connect([]string{proxy.Address}, long)
	OK(err)
	defer conn.Close()
	exists := func(path string) (found bool) {
		read := func() (err error) { found, _, err = conn.Exists(path); return err }
		OK(recipes.Retry(within(t, long), &derrno.Request{Operation: derrno.OpRead, Send: read}))
		return found
	}
	all := zk.WorldACL(zk.PermAll)
	Equal(t, exists("/a"), false)
	Must(conn.Create("/a", nil, 0, all))
	Must(conn.Create("/a/ephemeral", nil, zk.FlagEphemeral, all))
	Must(conn.Create("/readonly", nil, 0, zk.WorldACL(zk.PermRead)))
	Expect(t, Err(conn.Create("/a", nil, 0, all)), "already_exists", 0)
	Expect(t, Err(conn.Create("/b/c", nil, 0, all)), "not_found", 0)
	Expect(t, Err(conn.Create("/a/ephemeral/c", nil, 0, all)), "failed_precondition", 0)
	Expect(t, Err(conn.Create("/b", nil, 0, nil)), "invalid_argument", 0)
	Expect(t, Err(conn.Create("b", nil, 0, all)), "invalid_argument", 0)
	Expect(t, Err(conn.Set("/readonly", nil, -1)), "permission_denied", 0)
	Expect(t, conn.Delete("/a", -1), "failed_precondition", 0)
	Expect(t, conn.Delete("/zookeeper", -1), "invalid_argument", unknown)
	Expect(t, Err(conn.CreateTTL("/b", nil, zk.FlagTTL, all, long)), "unsupported", unknown)
	Expect(t, Err(conn.Multi(&zk.CreateRequest{Path: "/b", Acl: all},
		&zk.CheckVersionRequest{Path: "/a", Version: 9})), "conflict", 0)
	Equal(t, exists("/b"), false)
	// Unrecognized: misuse of the lock recipe has no ZooKeeper code.
	Expect(t, zk.NewLock(conn, "/lock", all).Unlock(), "unknown", unknown)

	proxy.Lose("/lost", "/lost")
	Expect(t, Err(conn.Create("/lost", nil, 0, all)), "connection_lost", unknown)
	Equal(t, exists("/lost"), true)

	down, _, err := zk.Connect([]string{nowhere}, long)
	OK(err)
	defer down.Close()
	Expect(t, down.Delete("/a", -1), "connection_lost", derrno.DoubtEarlierStep)
}
