package main

import (
	"context"
	"errors"
	"net"
	"os"
	"testing"

	derrno "example.com/derrno/bindings/go"
	_ "example.com/derrno/bindings/go/dqlite"
	. "live/scenario"

	"github.com/canonical/go-dqlite/client"
	"github.com/canonical/go-dqlite/driver"
)

func TestDqlite(t *testing.T) {
	const resent, unknown = derrno.DoubtEarlierCopy, derrno.DoubtUnknown
	ctx, address := context.Background(), os.Getenv("DQLITE")
	proxy := NewProxy(t, address)
	db := open(address, "test", driver.WithDialFunc(func(ctx context.Context, _ string) (net.Conn, error) {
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
	Expect(t, open("127.0.0.1:1", "test", driver.WithRetryLimit(1)).Ping(), "no_leader", resent)
	Expect(t, Err(client.New(ctx, "127.0.0.1:1")), "unavailable", resent)
	Expect(t, Must(client.New(ctx, address)).Remove(ctx, 9), "invalid_argument", resent)

	tx := Must(db.Begin())
	Must(tx.Exec("INSERT INTO jobs (name) VALUES ('holder')"))
	blocked := Err(Must(db.Conn(ctx)).ExecContext(ctx, "INSERT INTO jobs (name) VALUES ('blocked')"))
	Expect(t, derrno.WithFacts(blocked, derrno.FactSentOnce|derrno.FactSingleStep), "busy", 0)
	OK(tx.Commit())
	Expect(t, tx.Commit(), "misuse", unknown)
	Equal(t, count("blocked"), 0)

	// sql.DB resends after a lost response, and collides with its own first copy.
	proxy.Lose("keyed", "")
	Expect(t, Err(db.Exec("INSERT INTO jobs VALUES (99, 'keyed')")), "constraint", resent)
	Equal(t, count("keyed"), 1)

	OK(db.Close())
	Expect(t, db.Ping(), "misuse", unknown)
}

// This program does not import the zookeeper package.
func TestAForgottenImportLeavesErrorsInDoubt(t *testing.T) {
	Equal(t, derrno.InDoubt(errors.New("zk: node already exists")), true)
	Equal(t, derrno.Classify(derrno.DomainZooKeeper, 0).Unlisted(), true)
}
