package dqlite

import (
	"cmp"
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"fmt"
	"strings"
	"time"

	derrno "example.com/derrno/bindings/go"
	"example.com/derrno/bindings/go/internal/call"
)

const defaultStatementTimeout = 5 * time.Second

// DB runs transactions on a dqlite database, and retries them. It is safe for concurrent use.
//
// A call is done if its error is nil. Otherwise it is in doubt if [derrno.InDoubt] says so, and else
// nothing was committed. The error wraps that of the statement or the body.
type DB struct {
	// Client is required. It must use the driver of go-dqlite, in any version.
	Client *sql.DB
	// Timeout is the time after which a call starts no retry. Zero means 30 seconds.
	Timeout time.Duration
	// StatementTimeout limits connecting, and each statement, including the time spent reading its
	// rows. Zero means 5 seconds.
	StatementTimeout time.Duration
	// Facts must be true of every transaction.
	Facts derrno.Facts
	// OnRetry is optional; see [derrno.Request].
	OnRetry func(attempts int, err error)

	isResumed bool
}

// Resumed returns a copy of db for repeating a [DB.TransactIdempotent] that ended in doubt.
func (db DB) Resumed() DB {
	db.isResumed = true
	return db
}

// Transact runs body in a transaction, and commits it at most once. If the database is locked, or the
// connection or the leader is lost before the commit, it runs body again. If body returns an error,
// nothing is committed, and it runs again only if one of its statements failed. Nothing is committed
// once ctx has ended. If the reply to the commit is lost, the call ends in doubt; use
// [DB.TransactIdempotent] to avoid that.
//
// Because it can run several times, body must have no effect except through tx. It must not execute
// COMMIT, END or ROLLBACK, after which its statements would be committed one by one.
func (db DB) Transact(ctx context.Context, body func(tx *Tx) error) error {
	return db.run(ctx, derrno.OpTransaction, body)
}

// TransactIdempotent is like [DB.Transact], but also runs body again if the commit is in doubt.
// body must therefore change nothing if it has already been committed. For example, it can insert a
// request ID with ON CONFLICT DO NOTHING, and return early if that affected no row.
func (db DB) TransactIdempotent(ctx context.Context, body func(tx *Tx) error) error {
	return db.run(ctx, derrno.OpIdempotent|derrno.OpTransaction, body)
}

func (db DB) run(ctx context.Context, op derrno.Operation, body func(*Tx) error) error {
	if db.Client == nil || body == nil || db.StatementTimeout < 0 {
		return call.Invalid(db.isResumed, derrno.KindInvalidArgument,
			"Client and the body are required, and StatementTimeout must not be negative")
	}
	return derrno.Request{
		Operation: op | derrno.OpNewSession,
		Facts:     db.Facts | derrno.FactSentOnce | derrno.FactSingleStep, // true on a sql.Conn
		Timeout:   cmp.Or(db.Timeout, call.DefaultTimeout),
		Resumed:   db.isResumed,
		OnRetry:   db.OnRetry,
		Send:      func(ctx context.Context) error { return db.attempt(ctx, op, body) },
	}.Do(ctx)
}

// attempt avoids sql.Tx, because go-dqlite's Commit and Rollback have no timeout.
func (db DB) attempt(ctx context.Context, op derrno.Operation, body func(*Tx) error) error {
	timeout := cmp.Or(db.StatementTimeout, defaultStatementTimeout)
	connecting, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	conn, err := db.Client.Conn(connecting)
	if err != nil {
		return call.Unsent(err)
	}
	defer conn.Close()
	err = call.Invalid(false, derrno.KindInvalidArgument, "Client must use the driver of go-dqlite")
	conn.Raw(func(raw any) error { // disconnects if body panics
		hasEnded := true
		if raw, ok := raw.(connection); ok {
			hasEnded, err = transact(&guard{ctx: ctx, timeout: timeout, conn: raw}, op, body)
		}
		if !hasEnded {
			return driver.ErrBadConn // disconnects, which rolls back
		}
		return nil
	})
	return err
}

// transact also reports whether the transaction is known to have ended.
func transact(g *guard, op derrno.Operation, body func(*Tx) error) (hasEnded bool, _ error) {
	err := g.control("BEGIN")
	if err != nil {
		return false, derrno.WithFacts(err, derrno.FactBeforeCommit)
	}
	err, failure := g.run(body)
	if failure = cmp.Or(failure, g.ctx.Err()); err != nil || failure != nil {
		// What the body makes of a failed statement must not hide why it failed.
		err = derrno.WithFacts(withCause(err, failure), derrno.FactBeforeCommit)
		if failure == nil { // the body's own error can look like a lost connection, as io.EOF does
			err = call.Stop(derrno.StopNotRetryable, "no statement failed", err)
		}
		return g.control("ROLLBACK") == nil, err
	}

	switch err = g.control("COMMIT"); {
	case err == nil:
		return true, nil
	case strings.Contains(err.Error(), "no transaction is active"): // the body has ended it
		return false, derrno.WithFacts(err, derrno.FactSeveralSteps)
	case op&derrno.OpIdempotent != 0 && derrno.InDoubt(err, derrno.FactSentOnce, derrno.FactSingleStep):
		// A failing leader can send a code that advises against a retry, but only a retry ends the doubt.
		return false, derrno.WithKind(err, derrno.KindConnectionLost)
	}
	return false, err
}

func withCause(err, cause error) error {
	if err == nil || cause == nil || errors.Is(err, cause) {
		return cmp.Or(err, cause)
	}
	return fmt.Errorf("%w, after %w", err, cause)
}
