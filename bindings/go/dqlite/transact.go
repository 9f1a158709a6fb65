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
	"example.com/derrno/bindings/go/internal/stop"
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
	tx := &Tx{ctx: ctx, timeout: cmp.Or(db.StatementTimeout, defaultStatementTimeout)}
	connecting, cancel := context.WithTimeout(ctx, tx.timeout)
	defer cancel()
	conn, err := db.Client.Conn(connecting)
	if err != nil {
		return derrno.WithFacts(err, derrno.FactNotSent)
	}
	tx.conn = conn
	hasEnded := false
	defer func() { // also if body panics
		tx.closeRows()
		if !hasEnded {
			conn.Raw(func(any) error { return driver.ErrBadConn }) // disconnects, which rolls back
		}
		conn.Close()
	}()

	_, err = tx.Exec("BEGIN")
	if err != nil {
		return derrno.WithFacts(err, derrno.FactBeforeCommit)
	}
	err = body(tx)
	tx.closeRows()
	if failure := cmp.Or(tx.err, ctx.Err()); err != nil || failure != nil {
		_, rollbackErr := tx.exec("ROLLBACK", nil)
		hasEnded = rollbackErr == nil
		// What the body makes of a failed statement must not hide why it failed.
		err = derrno.WithFacts(withCause(err, failure), derrno.FactBeforeCommit)
		if failure == nil { // the body's own error can look like a lost connection, as io.EOF does
			return &stop.Error{
				Reason: string(derrno.StopNotRetryable), Description: "no statement failed", Cause: err,
			}
		}
		return err
	}

	_, err = tx.exec("COMMIT", nil)
	hasEnded = err == nil
	switch {
	case err == nil:
	case strings.Contains(err.Error(), "no transaction is active"): // the body has ended it
		return derrno.WithFacts(err, derrno.FactSeveralSteps)
	case op&derrno.OpIdempotent != 0 && derrno.InDoubt(err, derrno.FactSentOnce, derrno.FactSingleStep):
		// A failing leader can send a code that advises against a retry, but only a retry ends the doubt.
		return derrno.WithKind(err, derrno.KindConnectionLost)
	}
	return err
}

func withCause(err, cause error) error {
	if err == nil || cause == nil || errors.Is(err, cause) {
		return cmp.Or(err, cause)
	}
	return fmt.Errorf("%w, after %w", err, cause)
}

// A Tx runs the statements of one attempt. It is valid only until the body returns, and is not safe
// for concurrent use.
//
// Once a statement has failed, all later ones return its error, and the attempt is rolled back even
// if the body returns nil. The failure may have ended the transaction, and the later statements would
// then be committed one by one. To tolerate a constraint violation, use ON CONFLICT.
type Tx struct {
	ctx     context.Context
	timeout time.Duration
	conn    *sql.Conn
	err     error // of the first statement that failed

	rows     *sql.Rows // of the previous statement, if that was a query
	endQuery context.CancelFunc
}

// Exec is like [sql.Tx.Exec].
func (tx *Tx) Exec(statement string, arguments ...any) (sql.Result, error) {
	if tx.hasFailed() {
		return nil, tx.err
	}
	result, err := tx.exec(statement, arguments)
	tx.err = err
	return result, err
}

func (tx *Tx) exec(statement string, arguments []any) (sql.Result, error) {
	ctx, cancel := context.WithTimeout(tx.ctx, tx.timeout)
	defer cancel()
	return tx.conn.ExecContext(ctx, statement, arguments...)
}

// Query is like [sql.Tx.Query]. go-dqlite has one buffer for each connection, so the next statement
// fails unless the rows have been closed or read to their end.
func (tx *Tx) Query(statement string, arguments ...any) (*sql.Rows, error) {
	if tx.hasFailed() {
		return nil, tx.err
	}
	var ctx context.Context
	ctx, tx.endQuery = context.WithTimeout(tx.ctx, tx.timeout)
	tx.rows, tx.err = tx.conn.QueryContext(ctx, statement, arguments...)
	return tx.rows, tx.err
}

// QueryRow is like [sql.Tx.QueryRow].
func (tx *Tx) QueryRow(statement string, arguments ...any) Row {
	rows, err := tx.Query(statement, arguments...)
	return Row{rows, err}
}

// A Row is the result of [Tx.QueryRow].
type Row struct {
	rows *sql.Rows
	err  error
}

// Scan is like [sql.Row.Scan]. Its sql.ErrNoRows does not count as a failed statement.
func (r Row) Scan(destinations ...any) error {
	if r.err != nil {
		return r.err
	}
	defer r.rows.Close()
	if !r.rows.Next() {
		return cmp.Or(r.rows.Err(), sql.ErrNoRows)
	}
	return r.rows.Scan(destinations...)
}

var errOpenRows = derrno.WithKind(
	errors.New("derrno: close the rows of a query before the next statement"), derrno.KindMisuse)

// hasFailed ends the previous statement, and reports whether any has failed.
func (tx *Tx) hasFailed() bool {
	if tx.rows != nil {
		_, closed := tx.rows.Columns()
		if closed == nil {
			tx.err = errOpenRows
		}
	}
	tx.closeRows()
	return tx.err != nil
}

func (tx *Tx) closeRows() {
	if tx.rows != nil {
		closeErr := tx.rows.Close()
		tx.err = cmp.Or(tx.err, tx.rows.Err(), closeErr)
	}
	if tx.endQuery != nil {
		tx.endQuery()
	}
	tx.rows, tx.endQuery = nil, nil
}
