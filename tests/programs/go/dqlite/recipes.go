package main

import (
	"context"
	"database/sql"

	"example.com/derrno/bindings/go/dqlite"
)

// transfer moves an amount between two accounts once. Choose a new id for each transfer.
func transfer(ctx context.Context, db *sql.DB, id, from, to string, amount int) error {
	return dqlite.DB{Client: db}.TransactIdempotent(ctx, func(tx *dqlite.Tx) error {
		result, err := tx.Exec("INSERT INTO transfers VALUES (?) ON CONFLICT (id) DO NOTHING", id)
		if err != nil {
			return err
		}
		if inserted, err := result.RowsAffected(); inserted == 0 {
			return err // an earlier attempt was committed
		}
		tx.Exec("UPDATE accounts SET balance = balance - ? WHERE name = ?", amount, from)
		_, err = tx.Exec("UPDATE accounts SET balance = balance + ? WHERE name = ?", amount, to)
		return err // also reports a failure of the previous statement
	})
}
