// The fault matrix's program for go-dqlite.
package main

import (
	"context"
	"database/sql"
	"os"
	"strconv"
	"strings"
	"time"

	derrno "example.com/derrno/bindings/go"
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
		c.Close, attemptTimeout = func() { db.Close() }, timeout
		c.Write = func(ctx context.Context, how, key string, facts derrno.Facts) error {
			const plain = "INSERT INTO log VALUES (?)"
			if how == "recipe" {
				return insert(ctx, db, Must(strconv.Atoi(key)), facts)
			} else if os.Getenv("MATRIX_DEFAULTS") != "" {
				return Err(db.ExecContext(ctx, plain, key))
			}
			return write(ctx, db, derrno.OpWrite, 0, func(ctx context.Context, conn *sql.Conn) error {
				statement := func() error { return Err(conn.ExecContext(ctx, plain, key)) }
				if how == "transaction" {
					return transaction(ctx, conn, statement)
				}
				return statement()
			})
		}
		return c, db.Ping()
	})
}
