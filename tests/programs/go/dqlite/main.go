// The fault matrix's program for go-dqlite.
package main

import (
	"context"
	"database/sql"
	sqldriver "database/sql/driver"
	"os"
	"strconv"
	"strings"
	"time"

	derrno "example.com/derrno/bindings/go"
	"example.com/derrno/bindings/go/dqlite"
	"live/dialog"
	. "live/scenario"

	"github.com/canonical/go-dqlite/client"
	"github.com/canonical/go-dqlite/driver"
)

func open(addresses, name string, options ...driver.Option) *sql.DB {
	var nodes []client.NodeInfo
	for _, address := range strings.Split(addresses, ",") {
		nodes = append(nodes, client.NodeInfo{Address: address})
	}
	store := client.NewInmemNodeStore()
	OK(store.Set(context.Background(), nodes))
	return sql.OpenDB(Must(Must(driver.New(store, options...)).OpenConnector(name)))
}

func main() {
	dialog.Serve(func(addresses, name string, timeout time.Duration) (c dialog.Client, _ error) {
		db := open(addresses, name)
		c.Close = func() { db.Close() }
		write := func(w dialog.Write) error {
			const plain = "INSERT INTO log VALUES (?)"
			ctx := context.Background()
			retrying := dqlite.DB{Client: db, Timeout: w.Timeout, StatementTimeout: timeout}
			if w.KeyAge != 0 {
				retrying = retrying.Resumed()
			}
			switch {
			case os.Getenv("MATRIX_DEFAULTS") != "":
				return Err(db.ExecContext(ctx, plain, w.Key))
			case w.Name == "recipe":
				const keyed = "INSERT INTO orders VALUES (?) ON CONFLICT (id) DO NOTHING"
				return retrying.TransactIdempotent(ctx, func(tx *dqlite.Tx) error {
					return Err(tx.Exec(keyed, Must(strconv.Atoi(w.Key))))
				})
			case w.Name == "returning":
				query := "INSERT INTO log VALUES (" + w.Key + ") RETURNING n, n, n, n, n"
				return autocommit(db, w, timeout, func(ctx context.Context, conn *sql.Conn) error {
					var n int
					return conn.QueryRowContext(ctx, query).Scan(&n, &n, &n, &n, &n)
				})
			case w.Name == "transaction":
				return retrying.Transact(ctx, func(tx *dqlite.Tx) error { return Err(tx.Exec(plain, w.Key)) })
			}
			return autocommit(db, w, timeout, func(ctx context.Context, conn *sql.Conn) error {
				return Err(conn.ExecContext(ctx, plain, w.Key))
			})
		}
		c.Write = func(w dialog.Write) (any, error) { return nil, write(w) }
		return c, db.Ping()
	})
}

// autocommit retries one statement outside a transaction, where only its error shows what happened.
func autocommit(db *sql.DB, w dialog.Write, timeout time.Duration,
	statement func(context.Context, *sql.Conn) error) error {
	return derrno.Request{
		Operation: derrno.OpTransaction | derrno.OpNewSession,
		Facts:     derrno.FactSentOnce | derrno.FactSingleStep,
		Timeout:   w.Timeout, AttemptTimeout: timeout,
		Send: func(ctx context.Context) error {
			conn, err := db.Conn(ctx)
			if err != nil {
				return derrno.WithFacts(err, derrno.FactNotSent)
			}
			defer conn.Close()
			err = statement(ctx, conn)
			if err != nil {
				conn.Raw(func(any) error { return sqldriver.ErrBadConn }) // discards the connection
			}
			return err
		},
	}.Do(context.Background())
}
