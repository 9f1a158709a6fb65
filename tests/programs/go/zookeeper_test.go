package live

import (
	"context"
	"encoding/binary"
	"errors"
	"net"
	"net/url"
	"os"
	"reflect"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	derrno "example.com/derrno/bindings/go"
	"example.com/derrno/bindings/go/derrnonats"
	"example.com/derrno/bindings/go/derrnozk"
	"live/recipes"
	. "live/scenario"

	"github.com/go-zookeeper/zk"
	"github.com/nats-io/nats.go/jetstream"
)

var all = zk.WorldACL(zk.PermAll)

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
	err = derrnozk.ZooKeeper{Client: down, Receipts: "/receipts", Timeout: 1}.Delete(t.Context(), "/a", -1)
	failsWith(t, err, zk.ErrNoServer)
	Equal(t, strings.Contains(err.Error(), "/receipts"), false)
}

// session connects, and waits for the session.
func session(t *testing.T, address string) derrnozk.ZooKeeper {
	conn, _, err := zk.Connect([]string{address}, long)
	OK(err)
	t.Cleanup(conn.Close)
	z := derrnozk.ZooKeeper{Client: conn, Receipts: "/receipts", Timeout: long}
	// This write is bound to a session, and usually begins before there is one.
	Must(z.Multi(t.Context(), &zk.CheckVersionRequest{Path: "/"}))
	return z
}

// eventually polls until the condition holds.
func eventually(t *testing.T, condition func() bool) {
	t.Helper()
	for patience, ticks := within(t, long), time.Tick(short); !condition(); <-ticks {
		if patience.Err() != nil {
			t.Fatal("the condition did not become true in time")
		}
	}
}

// locked connects, and acquires a lock.
func locked(t *testing.T, path string) (derrnozk.ZooKeeper, *zk.Lock) {
	z := session(t, os.Getenv("ZOOKEEPER"))
	lock := zk.NewLock(z.Client, path, all)
	OK(lock.Lock())
	return Must(z.WithLock(lock)), lock
}

func TestTheCallsHaveTheClientsResultsAndErrors(t *testing.T) {
	t.Parallel()
	z, _ := locked(t, "/results")
	ctx := t.Context()
	stored := func() string {
		data, _, err := z.Client.Get("/node")
		OK(err)
		return string(data)
	}
	Equal(t, Must(z.Create(ctx, "/node", []byte("old"), 0, all)), "/node")
	Equal(t, stored(), "old")
	Equal(t, Must(z.Create(ctx, "/node/", nil, zk.FlagEphemeralSequential, all)), "/node/0000000000")
	Equal(t, Must(z.Set(ctx, "/node", []byte("new"), 0)).Version, 1)
	Equal(t, stored(), "new")
	failsWith(t, Err(z.Set(ctx, "/node", nil, 0)), zk.ErrBadVersion)
	failsWith(t, z.Delete(ctx, "/node/0000000000", 1), zk.ErrBadVersion)
	failsWith(t, Err(z.Create(ctx, "/node", nil, 0, all)), zk.ErrNodeExists)
	failsWith(t, Err(z.Create(ctx, "/node/a", nil, 0, nil)), zk.ErrInvalidACL)
	failsWith(t, Err(z.Create(ctx, "/node/a", nil, zk.FlagTTL, all)), zk.ErrInvalidFlags)
	failsWith(t, Err(z.Set(ctx, "node", nil, -1)), zk.ErrInvalidPath)
	failsWith(t, z.Delete(ctx, "/node", -1), zk.ErrNotEmpty)
	failsWith(t, z.Delete(ctx, "/zookeeper", -1), zk.ErrBadArguments)
	Expect(t, Err(z.Multi(ctx, zk.DeleteRequest{Path: "/node"})), "invalid_argument", 0)
	Expect(t, Err(z.Multi(ctx, (*zk.DeleteRequest)(nil))), "invalid_argument", 0)
	Equal(t, Must(z.Create(ctx, "/container", nil, zk.FlagContainer, all)), "/container")
	container := &zk.CreateRequest{Path: "/container/inner", Acl: all, Flags: zk.FlagContainer}
	Equal(t, len(Must(z.Multi(ctx, container))), 0) // the client cannot decode the result
	OK(z.Delete(ctx, Must(z.Create(ctx, "/container/inner/child", nil, 0, all)), -1))
	eventually(t, func() bool { // the server deletes a container after its last child
		exists, _, err := z.Client.Exists("/container")
		return !Must(exists, err)
	})
	results, err := z.Multi(ctx, &zk.SetDataRequest{Path: "/node", Version: 1}, &zk.CheckVersionRequest{Path: "/node"})
	failsWith(t, err, zk.ErrBadVersion)
	Equal(t, len(results) == 2 && results[0].Error == nil && results[1].Error == zk.ErrBadVersion, true)

	z.Client.Close()
	err = z.Delete(ctx, "/node", -1)
	failsWith(t, err, zk.ErrConnectionClosed)
	Equal(t, outcome(err).Attempts, 1)
}

func TestAFormerHolderOfALockCannotWrite(t *testing.T) {
	t.Parallel()
	former, lock := locked(t, "/leader")
	ctx, z := t.Context(), derrnozk.ZooKeeper{Client: former.Client, Receipts: former.Receipts}
	OK(lock.Unlock())
	unheld, err := z.WithLock(lock)
	failsWith(t, err, zk.ErrNotLocked)
	Expect(t, Err(unheld.Set(ctx, "/leader", nil, -1)), "invalid_argument", 0)
	OK(lock.Lock())
	for _, z := range []derrnozk.ZooKeeper{former, Must(former.WithLock(lock))} {
		err := Err(z.Set(ctx, "/leader", nil, -1))
		failsWith(t, err, derrnozk.ErrLockLost)
		Expect(t, err, "fenced", 0)
		Equal(t, derrno.FromError(err).Code, derrno.FromError(zk.ErrNoNode).Code)
		Equal(t, outcome(err).Attempts, 1)
		failsWith(t, Err(recipes.Take(ctx, z, "job")), derrnozk.ErrLockLost)
		Equal(t, strings.Contains(err.Error(), "/leader/"), true)
	}
	Equal(t, Must(Must(z.WithLock(lock)).Set(ctx, "/leader", nil, -1)).Version, 1)
	failsWith(t, Must(z.WithLock(lock)).Delete(ctx, "/leader/missing", -1), zk.ErrNoNode)
}

// The explorer covers the calls that begin while the client is connected.
func TestOnlyCreatesContinueInANewSession(t *testing.T) {
	t.Parallel()
	proxy := NewProxy(t, os.Getenv("ZOOKEEPER"))
	var hasExpired atomic.Bool
	mayReconnect := make(chan struct{})
	conn, _, err := zk.Connect([]string{proxy.Address}, long, zk.WithEventCallback(func(e zk.Event) {
		if e.State == zk.StateExpired {
			hasExpired.Store(true)
		} else if hasExpired.Load() {
			<-mayReconnect
		}
	}))
	OK(err)
	defer conn.Close()
	ctx, z := t.Context(), derrnozk.ZooKeeper{Client: conn, Receipts: "/receipts", Timeout: long}
	Must(z.Create(ctx, "/term", nil, 0, all))
	lock := zk.NewLock(z.Client, "/term", all)
	OK(lock.Lock())
	former := Must(z.WithLock(lock))
	OK(lock.Unlock())
	proxy.Mute()
	proxy.Cut()
	eventually(t, func() bool { return z.Client.State() != zk.StateHasSession })

	var begun, ended sync.WaitGroup
	start := func(z derrnozk.ZooKeeper, want error, operations ...any) {
		begun.Add(1)
		hasBegun := sync.OnceFunc(begun.Done)
		z.OnRetry = func(int, error) { hasBegun() }
		ended.Go(func() {
			defer hasBegun()
			err := Err(z.Multi(ctx, operations...))
			failsWith(t, err, want)
			if errors.Is(err, zk.ErrSessionExpired) {
				Equal(t, outcome(err).StopReason, derrno.StopSessionLost)
			}
		})
	}
	create := &zk.CreateRequest{Path: "/term/", Acl: all, Flags: zk.FlagSequence}
	start(z, nil, create)
	start(z, zk.ErrSessionExpired, &zk.DeleteRequest{Path: "/term"})
	start(z, zk.ErrSessionExpired, &zk.SetDataRequest{Path: "/term"})
	start(z, zk.ErrSessionExpired, create, &zk.CheckVersionRequest{Path: "/term"})
	start(former, derrnozk.ErrLockLost, create)
	start(former, zk.ErrSessionExpired, &zk.SetDataRequest{Path: "/term"})
	begun.Wait()
	// The server reports a session that it does not know as expired.
	proxy.Replace(binary.BigEndian.AppendUint64(nil, uint64(z.Client.SessionID())), []byte("stranger"))
	proxy.Unmute()
	proxy.Cut()
	eventually(t, hasExpired.Load)
	start(z, nil, create)
	start(z, zk.ErrSessionExpired, &zk.SetDataRequest{Path: "/term"})
	begun.Wait()
	close(mayReconnect)
	ended.Wait()
	Equal(t, Must(z.Set(ctx, "/term", nil, 0)).NumChildren, 2)
}

// A pausingConn calls pause before each write.
type pausingConn struct {
	net.Conn
	pause func() error
}

func (c pausingConn) Write(data []byte) (int, error) {
	if err := c.pause(); err != nil {
		return 0, err
	}
	return c.Conn.Write(data)
}

func TestAQueuedWriteSparesASuccessor(t *testing.T) {
	t.Parallel()
	const sessionTimeout = 6 * time.Second
	address, isPaused, resume := os.Getenv("ZOOKEEPER"), make(chan struct{}), make(chan struct{})
	pause := func() error {
		select {
		case isPaused <- struct{}{}:
			<-resume
			return net.ErrClosed
		default:
			return nil
		}
	}
	// The client discards its queue only after it has tried all of its addresses.
	conn, _, err := zk.Connect(slices.Repeat([]string{address}, 3), sessionTimeout,
		zk.WithDialer(func(network, address string, limit time.Duration) (net.Conn, error) {
			conn, err := net.DialTimeout(network, address, limit)
			return pausingConn{conn, pause}, err
		}))
	OK(err)
	defer conn.Close()
	ctx, z := t.Context(), derrnozk.ZooKeeper{Client: conn, Receipts: "/receipts", Timeout: long}
	Must(z.Create(ctx, "/paused", nil, zk.FlagEphemeral, all))
	Must(z.Set(ctx, "/paused", nil, -1))
	withoutGuard := z
	withoutGuard.Receipts = "/paused-receipts"
	Must(conn.Create(withoutGuard.Receipts, nil, 0, all))

	<-isPaused // at the next ping
	var calls sync.WaitGroup
	for _, z := range []derrnozk.ZooKeeper{z, withoutGuard} {
		calls.Go(func() { failsWith(t, z.Delete(ctx, "/paused", -1), zk.ErrSessionExpired) })
		calls.Go(func() { failsWith(t, Err(z.Set(ctx, "/paused", nil, 1)), zk.ErrSessionExpired) })
	}
	queue := reflect.ValueOf(conn).Elem().FieldByName("sendChan")
	eventually(t, func() bool { return queue.Len() >= 3 })
	successor := session(t, address).Client
	eventually(t, func() bool { return Err(successor.Create("/paused", nil, zk.FlagEphemeral, all)) == nil })
	Equal(t, queue.Len(), 3) // two writes, and one guard for the other two
	close(resume)
	calls.Wait()
	Equal(t, z.Delete(ctx, "/paused", 0), nil) // the node is intact, and the new session can write
}

func TestWritersShareAGuardThatMayBeDeleted(t *testing.T) {
	t.Parallel()
	const writers = 100
	ctx, z := t.Context(), session(t, os.Getenv("ZOOKEEPER"))
	Must(z.Create(ctx, "/shared", nil, 0, all))
	z.Receipts, z.OnRetry = "/shared/receipts", func(_ int, err error) { t.Error(err) }
	for range 2 {
		var calls sync.WaitGroup
		for range writers {
			calls.Go(func() { Must(z.Set(ctx, "/shared", nil, -1)) })
		}
		calls.Wait()
		eventually(t, func() bool {
			names, _, err := z.Client.Children(z.Receipts)
			return len(Must(names, err)) == 1 && z.Client.Delete(z.Receipts+"/"+names[0], -1) == nil
		})
	}
	OK(z.Client.Delete(z.Receipts, -1))
	Must(z.Set(ctx, "/shared", nil, 2*writers))
}

func TestTheDirectoryForReceipts(t *testing.T) {
	t.Parallel()
	ctx, z := t.Context(), session(t, os.Getenv("ZOOKEEPER"))
	Must(z.Create(ctx, "/forbidden", nil, 0, zk.WorldACL(zk.PermRead)))
	for _, z.Receipts = range []string{"/forbidden", "/forbidden/a"} {
		err := Err(z.Create(ctx, "/written", nil, 0, all))
		failsWith(t, err, zk.ErrNoAuth)
		Equal(t, strings.Contains(err.Error(), z.Receipts), true)
	}
	z.Receipts, z.ACL = "/deep/receipts", zk.WorldACL(zk.PermAll&^zk.PermWrite)
	for doubt, err := range map[derrno.Doubt]error{
		0:       Err(z.Create(ctx, "/deep", nil, 0, all)),
		unknown: Err(z.Settle(ctx, z.Receipts+"/"+strings.Repeat("0", 32))),
	} {
		Expect(t, err, "invalid_argument", doubt)
		Equal(t, strings.Contains(err.Error(), z.Receipts) && !errors.Is(err, zk.ErrNoNode), true)
	}
	Must(z.Client.Create("/deep", nil, 0, all))
	Must(z.Create(ctx, "/written", nil, 0, all))
	failsWith(t, Err(z.Set(ctx, z.Receipts, nil, -1)), zk.ErrNoAuth)

	name := "/" + strings.Repeat("0", 32)
	for _, receipt := range []string{"", z.Receipts + "/a", "/deep" + name, "/chroot" + z.Receipts + name} {
		err := Err(z.Settle(ctx, receipt))
		Expect(t, err, "invalid_argument", derrno.DoubtEarlierCopy)
		again, ok := derrnozk.ReceiptFrom(err)
		Equal(t, ok && again == receipt, true)
	}
}

func TestAZooKeeperCallReturnsAtTheDeadline(t *testing.T) {
	t.Parallel()
	proxy := NewProxy(t, os.Getenv("ZOOKEEPER"))
	z, receipt := session(t, proxy.Address), ""
	proxy.Mute()
	interrupted(t, func(ctx context.Context) error {
		err := z.Delete(ctx, "/silent", -1)
		receipt, _ = derrnozk.ReceiptFrom(err)
		return err
	})
	Equal(t, z.Client.State(), zk.StateHasSession) // the client is still waiting for the response
	Equal(t, Must(session(t, os.Getenv("ZOOKEEPER")).Settle(t.Context(), receipt)), false)
}

func TestTheRecipesForAQueue(t *testing.T) {
	t.Parallel()
	proxy := NewProxy(t, os.Getenv("ZOOKEEPER"))
	ctx, z := t.Context(), session(t, proxy.Address)
	Must(z.Create(ctx, "/jobs", nil, 0, all))
	OK(recipes.Enqueue(ctx, z.Client, []byte("tea")))
	names, _, err := z.Client.Children("/jobs")
	OK(err)
	Equal(t, len(names), 1)
	proxy.Lose(names[0], "")
	Equal(t, Must(recipes.Take(ctx, z, names[0])), true)
	Equal(t, Must(recipes.Take(ctx, z, names[0])), false)
	Equal(t, proxy.Lost(), 1)
}

func TestTheSizeLimitIsThatOfTheServer(t *testing.T) {
	t.Parallel()
	z, _ := locked(t, "/sizes")
	const limit = 0xfffff
	ctx, data := t.Context(), make([]byte, limit)
	write := func(z derrnozk.ZooKeeper, size int) error {
		return Err(z.Multi(ctx, &zk.CreateRequest{Path: "/big", Acl: all},
			&zk.SetDataRequest{Path: "/big", Data: data[:size]}, &zk.DeleteRequest{Path: "/big", Version: 1}))
	}
	size := limit
	for derrno.FromError(write(z, size)).Kind() == derrno.KindTooLarge {
		size--
	}
	OK(write(z, size))

	// With one more byte, the server closes the connection.
	z.MaxRequestSize, z.Timeout = limit+1, 1
	Equal(t, derrno.FromError(write(z, size+1)).Lost().Includes(derrno.LostLink), true)
}

func TestBadInputFailsBeforeAnythingIsSent(t *testing.T) {
	ctx, client, z := t.Context(), patient(t), session(t, os.Getenv("ZOOKEEPER"))
	z.MaxRequestSize = 1000
	nc, kv := client.Conn(), bucket(t, client, jetstream.KeyValueConfig{Bucket: "input"})
	type arguments = map[string]string
	calls := map[string]func(arguments) error{
		"publish": func(a arguments) error {
			return Err(kv.JetStream.Publish(ctx, a["subject"], []byte(a["data"]), jetstream.WithMsgID(a["id"])))
		},
		"create": func(a arguments) error { return Err(kv.Create(ctx, a["key"], []byte(a["data"]))) },
		"update": func(a arguments) error { return Err(kv.Update(ctx, a["key"], []byte(a["data"]), 1)) },
		"multi": func(a arguments) error {
			z.Receipts = a["receipts"]
			return Err(z.Create(ctx, a["path"], []byte(a["data"]), 0, all))
		},
	}
	sent := nc.Stats().OutMsgs
	for _, line := range strings.Fields(string(Must(os.ReadFile("../../data/cases/bad-input.csv"))))[1:] {
		cells := strings.Split(line, ",")
		given := arguments{
			"id": "id", "subject": "input", "key": "key", "receipts": "/receipts", "path": "/input", "data": "data",
		}
		call := calls[cells[0]]
		if call == nil || given[cells[1]] == "" {
			t.Fatalf("%s has an unknown name", line)
		}
		if cells[2] == "<wrong_type>" { // that does not compile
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
	Equal(t, derrno.InDoubt(Err(kv.Resumed(derrnonats.Resume{}).Create(ctx, "key", nil))), true)
}
