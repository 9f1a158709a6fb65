package live

import (
	"context"
	"os"
	"testing"

	derrno "example.com/derrno/bindings/go"
	_ "example.com/derrno/bindings/go/zookeeper"
	"live/recipes"
	. "live/scenario"

	"github.com/go-zookeeper/zk"
)

func TestZooKeeper(t *testing.T) {
	t.Parallel()
	conn, _, err := zk.Connect([]string{os.Getenv("ZOOKEEPER")}, long)
	OK(err)
	defer conn.Close()
	exists := func(path string) (found bool) {
		read := func(context.Context) (err error) { found, _, err = conn.Exists(path); return err }
		OK(derrno.Request{Operation: derrno.OpRead, Send: read}.Do(within(t, long)))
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

	OK(zk.NewLock(conn, "/lock", all).LockWithData([]byte("successor")))
	Equal(t, Err(recipes.LockNode(conn, "/lock", "former holder")), zk.ErrNoNode)

	down, _, err := zk.Connect([]string{nowhere}, long)
	OK(err)
	defer down.Close()
	Expect(t, down.Delete("/a", -1), "connection_lost", derrno.DoubtEarlierStep)
}
