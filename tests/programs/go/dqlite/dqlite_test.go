package dqlite

import (
	"context"
	"database/sql"
	sqldriver "database/sql/driver"
	"errors"
	"net"
	"os"
	"testing"

	"derrno"
	_ "derrno/dqlite"
	. "live/scenario"

	"github.com/canonical/go-dqlite/client"
	"github.com/canonical/go-dqlite/driver"
)

// insert returns a request that adds a row. Unlike sql.DB, a sql.Conn never resends a statement.
func insert(ctx context.Context, db *sql.DB, name string) *derrno.Request {
	return &derrno.Request{
		Operation: derrno.OpWrite | derrno.OpTransaction | derrno.OpNewSession,
		Facts:     derrno.SentOnce | derrno.SingleStep,
		Send: func() error {
			conn, err := db.Conn(ctx)
			if err != nil {
				return derrno.Wrap(err, derrno.NotSent)
			}
			defer conn.Close()
			_, err = conn.ExecContext(ctx, "INSERT INTO jobs (name) VALUES (?)", name)
			return err
		},
	}
}

func open(address string, options ...driver.Option) *sql.DB {
	store := client.NewInmemNodeStore()
	OK(store.Set(context.Background(), []client.NodeInfo{{Address: address}}))
	return sql.OpenDB(Must(Must(driver.New(store, options...)).OpenConnector("test")))
}

func TestDqlite(t *testing.T) {
	const resent, unknown = derrno.DoubtEarlierCopy, derrno.DoubtUnknown
	ctx, address := context.Background(), os.Getenv("DQLITE")
	proxy := NewProxy(t, address)
	db := open(address, driver.WithDialFunc(func(ctx context.Context, _ string) (net.Conn, error) {
		return client.DefaultDialFunc(ctx, proxy.Address)
	}))
	count := func(name string) (n int) {
		OK(db.QueryRow("SELECT count(*) FROM jobs WHERE name = ?", name).Scan(&n))
		return n
	}
	Must(db.Exec("CREATE TABLE jobs (id INTEGER PRIMARY KEY, name TEXT)"))
	Expect(t, Err(db.Exec("DELETE FROM missing")), "not_found", resent)
	Expect(t, Err(db.Exec("NONSENSE")), "invalid_argument", resent)
	Expect(t, db.QueryRow("SELECT id FROM jobs").Scan(new(int)), "not_found", unknown)
	Expect(t, open("127.0.0.1:1", driver.WithRetryLimit(1)).Ping(), "no_leader", resent)
	Expect(t, Err(client.New(ctx, "127.0.0.1:1")), "unavailable", 0)
	Expect(t, Must(client.New(ctx, address)).Remove(ctx, 9), "invalid_argument", resent)

	tx := Must(db.Begin())
	Must(tx.Exec("INSERT INTO jobs (name) VALUES ('holder')"))
	blocked := insert(ctx, db, "blocked")
	Expect(t, blocked.Attempt(), "busy", 0)
	OK(tx.Commit())
	Expect(t, tx.Commit(), "misuse", unknown)
	OK(blocked.Attempt())
	Equal(t, count("blocked"), 1)

	// sql.DB resends after a lost response. It writes twice, or collides with its own first copy.
	proxy.Lose("twice", "")
	Must(db.Exec("INSERT INTO jobs (name) VALUES ('twice')"))
	Equal(t, count("twice"), 2)
	proxy.Lose("keyed", "")
	Expect(t, Err(db.Exec("INSERT INTO jobs VALUES (99, 'keyed')")), "constraint", resent)
	Equal(t, count("keyed"), 1)

	proxy.Lose("once", "")
	once := insert(ctx, db, "once")
	Equal(t, errors.Is(once.Attempt(), sqldriver.ErrBadConn), true)
	Expect(t, once.Attempt(), "connection_lost", unknown)
	Equal(t, count("once"), 1)

	OK(db.Close())
	Expect(t, db.Ping(), "misuse", unknown)
}

// This program does not import derrno/zookeeper.
func TestAForgottenImportLeavesErrorsInDoubt(t *testing.T) {
	Equal(t, derrno.InDoubt(errors.New("zk: node already exists")), true)
	Equal(t, derrno.Classify(derrno.DomainZooKeeper, 0).Unlisted(), true)
}
