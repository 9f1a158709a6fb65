package live

import (
	"context"
	"errors"
	"net/url"
	"os"
	"strings"
	"testing"

	derrno "example.com/derrno/bindings/go"
	"example.com/derrno/bindings/go/derrnonats"
	"example.com/derrno/bindings/go/derrnozk"
	"live/recipes"
	. "live/scenario"

	"github.com/go-zookeeper/zk"
	"github.com/nats-io/nats.go/jetstream"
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

	down, _, err := zk.Connect([]string{nowhere}, long)
	OK(err)
	defer down.Close()
	Expect(t, down.Delete("/a", -1), "connection_lost", derrno.DoubtEarlierStep)
}

// locked connects, and acquires a lock.
func locked(t *testing.T, path string) (derrnozk.ZooKeeper, *zk.Lock) {
	conn, _, err := zk.Connect([]string{os.Getenv("ZOOKEEPER")}, long)
	OK(err)
	t.Cleanup(conn.Close)
	z, lock := derrnozk.ZooKeeper{Client: conn, Timeout: long}, zk.NewLock(conn, path, zk.WorldACL(zk.PermAll))
	Must(z.CreateOnce(t.Context(), path, nil))
	OK(lock.Lock())
	return z, lock
}

func TestZooKeeperCalls(t *testing.T) {
	t.Parallel()
	z, lock := locked(t, "/leader")
	ctx, conn := t.Context(), z.Client
	failsWith := func(err, want error) bool { return errors.Is(err, want) && !derrno.InDoubt(err) }
	Equal(t, failsWith(recipes.Assign(ctx, conn, lock, "1", []byte("mine")), zk.ErrNoNode), true)
	Must(z.CreateOnce(ctx, "/jobs", nil))
	Must(z.CreateOnce(ctx, "/current", nil))
	for range 2 {
		OK(recipes.Assign(ctx, conn, lock, "1", []byte("mine")))
	}
	Equal(t, failsWith(Err(z.Resumed().CreateOnce(ctx, "/jobs/1", nil)), zk.ErrNodeExists), true)
	Must(conn.Create("/jobs/ephemeral", nil, zk.FlagEphemeral, zk.WorldACL(zk.PermAll)))
	Equal(t, failsWith(Err(z.CreateOnce(ctx, "/jobs/ephemeral", nil)), zk.ErrNodeExists), true)
	Equal(t, Must(z.SetLocked(ctx, lock, "/jobs/1", []byte("changed"))).Version, 1)
	Equal(t, failsWith(Err(z.CreateOnce(ctx, "/jobs/1", []byte("rival"))), zk.ErrNodeExists), true)
	Equal(t, derrno.InDoubt(Err(z.Resumed().CreateOnce(ctx, "/jobs/1", []byte("mine")))), true)

	holders, _, err := conn.Children("/leader")
	OK(err)
	OK(conn.Delete("/leader/"+holders[0], -1))
	Equal(t, failsWith(Err(z.SetLocked(ctx, lock, "/current", nil)), zk.ErrNoNode), true)
	Expect(t, Err(z.SetLocked(ctx, zk.NewLock(conn, "/leader", nil), "/current", nil)), "misuse", 0)
}

func TestTheSizeLimitIsThatOfTheServer(t *testing.T) {
	t.Parallel()
	z, lock := locked(t, "/sizes")
	const limit = 0xfffff
	data := make([]byte, limit)
	for _, write := range []func(derrnozk.ZooKeeper, int) error{
		func(z derrnozk.ZooKeeper, n int) error { return Err(z.CreateOnce(t.Context(), "/big", data[:n])) },
		func(z derrnozk.ZooKeeper, n int) error { return Err(z.SetLocked(t.Context(), lock, "/big", data[:n])) },
	} {
		size := limit
		for derrno.FromError(write(z, size)).Kind() == derrno.KindTooLarge {
			size--
		}
		_, stat, err := z.Client.Exists("/big")
		OK(err)
		Equal(t, int(stat.DataLength), size)

		// With one more byte, the server closes the connection.
		lenient := z
		lenient.MaxRequestSize, lenient.Timeout = limit+1, 1
		Equal(t, derrno.FromError(write(lenient, size+1)).Lost().Includes(derrno.LostLink), true)
		Must(z.CreateOnce(t.Context(), "/sizes", nil)) // waits for the new connection
	}
}

func TestBadInputFailsBeforeAnythingIsSent(t *testing.T) {
	_, nc, client := connect(t)
	z, lock := locked(t, "/input")
	z.MaxRequestSize = 1000
	ctx, js := t.Context(), derrnonats.JetStream{Client: client}
	kv := js.KeyValue(Must(client.CreateKeyValue(ctx, jetstream.KeyValueConfig{Bucket: "input"})))
	type arguments = map[string]string
	calls := map[string]func(arguments) error{
		"publish": func(a arguments) error {
			return Err(js.Publish(ctx, a["subject"], []byte(a["data"]), derrnonats.WithID(a["id"])))
		},
		"create":      func(a arguments) error { return Err(kv.Create(ctx, a["key"], []byte(a["data"]))) },
		"create_once": func(a arguments) error { return Err(z.CreateOnce(ctx, a["path"], []byte(a["data"]))) },
		"set_locked": func(a arguments) error {
			return Err(z.SetLocked(ctx, lock, a["path"], []byte(a["data"])))
		},
		"create_sequential_once": nil, "claim": nil, // Go does not have these calls
	}
	sent := nc.Stats().OutMsgs
	for _, line := range strings.Fields(string(Must(os.ReadFile("../../data/cases/bad-input.csv"))))[1:] {
		cells := strings.Split(line, ",")
		given := arguments{"id": "id", "subject": "input", "key": "key", "path": "/input/a", "data": "data"}
		call, isCall := calls[cells[0]]
		if !isCall || given[cells[1]] == "" {
			t.Errorf("%s has an unknown name", line)
		}
		if call == nil || cells[2] == "<wrong_type>" { // the wrong type does not compile
			continue
		}
		given[cells[1]] = Must(url.PathUnescape(cells[2]))
		want := derrno.KindInvalidArgument
		if cells[2] == "<over_limit>" {
			given[cells[1]], want = strings.Repeat("x", z.MaxRequestSize), derrno.KindTooLarge
		}
		err := call(given)
		hasStarted := errors.As(err, new(*derrno.RequestError))
		if derrno.FromError(err).Kind() != want || derrno.InDoubt(err) || hasStarted ||
			nc.Stats().OutMsgs != sent {
			t.Errorf("%s: %v", line, err)
		}
	}
	Equal(t, derrno.InDoubt(Err(z.Resumed().CreateOnce(ctx, "", nil))), true)
	Equal(t, derrno.InDoubt(Err(js.Publish(ctx, "input", nil, derrnonats.WithResume(derrnonats.Resume{})))), true)
}
