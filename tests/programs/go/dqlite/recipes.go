package main

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"time"

	derrno "example.com/derrno/bindings/go"
	_ "example.com/derrno/bindings/go/dqlite"
)

var attemptTimeout = 5 * time.Second

// insert stores an order once.
func insert(ctx context.Context, db *sql.DB, id int, facts derrno.Facts) error {
	return write(ctx, db, derrno.OpUnique, facts, func(ctx context.Context, conn *sql.Conn) error {
		_, err := conn.ExecContext(ctx, "INSERT INTO orders VALUES (?) ON CONFLICT (id) DO NOTHING", id)
		return err
	})
}

// write retries a body that runs one statement or one transaction.
func write(ctx context.Context, db *sql.DB, op derrno.Operation, facts derrno.Facts,
	body func(context.Context, *sql.Conn) error) error {
	return derrno.Request{
		Operation:      op | derrno.OpTransaction | derrno.OpNewSession,
		Facts:          facts | derrno.FactSentOnce | derrno.FactSingleStep,
		AttemptTimeout: attemptTimeout,
		Send: func(ctx context.Context) error {
			conn, err := db.Conn(ctx)
			if err != nil {
				return derrno.WithFacts(err, derrno.FactNotSent)
			}
			defer conn.Close()
			if err = body(ctx, conn); err != nil {
				conn.Raw(func(any) error { return driver.ErrBadConn }) // disconnects, which rolls back
			}
			return err
		},
	}.Do(ctx)
}

// transaction is a body for write. It avoids sql.Tx, because go-dqlite's Commit has no timeout.
func transaction(ctx context.Context, conn *sql.Conn, statements func() error) error {
	_, err := conn.ExecContext(ctx, "BEGIN")
	if err == nil {
		err = statements()
	}
	if err != nil {
		return derrno.WithFacts(err, derrno.FactBeforeCommit)
	}
	_, err = conn.ExecContext(ctx, "COMMIT")
	return err
}
