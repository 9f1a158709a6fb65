// Package dqlite runs and retries transactions; see [DB]. Importing it also lets derrno recognize
// the errors of go-dqlite.
//
// go-dqlite hides leadership and network errors behind driver.ErrBadConn, after which sql.DB
// resends the statement. Every error is therefore in doubt unless you state derrno.FactSentOnce,
// which is true for a statement on a sql.Tx or sql.Conn.
//
// After a failed query, go-dqlite reports the number of columns as the code, even if a write with
// RETURNING was stored. A code from 2 to 2000 is therefore believed only with a message that dqlite
// or SQLite sends with it, and is otherwise in doubt.
//
// # Limits
//
//   - A count is still misread if it is above 2000, if it is 1811, with which a trigger sends any
//     message, or if the first column is named like one of the server's messages.
//   - A write with RETURNING is committed only when its last row has arrived, so read all rows and
//     check Rows.Err. dqlite 1.11.1 reports success for it, but does not store it.
//   - An error describes one statement. Add derrno.FactSeveralSteps for a text with several, and for
//     OR FAIL, ON CONFLICT FAIL and RAISE(FAIL).
//   - Inside a transaction, roll back after any error. A virtual table that runs its own SQL can
//     report a mistake such as "no such table" after the statement has changed rows.
package dqlite

import (
	"strings"

	"example.com/derrno/bindings/go/internal/table"
)

const (
	sqliteError       = 1
	constraintTrigger = 1811 // a trigger chooses its own message, so none can confirm this code
	maxColumns        = 2000 // the default of SQLITE_MAX_COLUMN
)

const eBadF, eNoData, eNotConn, noResponse = 9, 61, 107, 1100

// sqlErrors has the errno values that stand in for the errors of database/sql. All are in doubt:
// go-dqlite returns ErrBadConn after sending, and the others can follow a write or a commit.
var sqlErrors = map[string]int32{
	"driver: bad connection":                                     noResponse,
	"sql: connection is already closed":                          eNotConn,
	"sql: database is closed":                                    eBadF,
	"sql: no rows in result set":                                 eNoData,
	"sql: transaction has already been committed or rolled back": eBadF,
}

func read(e table.Error) (code table.Match) {
	switch isClient := strings.HasPrefix(e.Package, "github.com/canonical/go-dqlite"); {
	case e.Package == "errors":
		if number, ok := sqlErrors[e.Err.Error()]; ok {
			return table.Match{
				Domain: table.DomainErrno, Native: number, Doubt: table.DoubtUnknown,
				EndsSession: number == noResponse || number == eNotConn,
			}
		}
		code = messages[e.Err.Error()] // no leader was found while connecting
		code.Unsent = true
	case !isClient || !strings.HasSuffix(e.Package, "/protocol"):
	case e.Name == "Error":
		code = fromFailure(int32(e.Field("Code").Int()), e.Field("Message").String())
	case e.Name == "ErrRequest":
		code = fromFailure(int32(e.Field("Code").Uint()), e.Field("Description").String())
	}
	return code.Doubting(table.DoubtEarlierCopy)
}

// fromFailure mirrors dqlite::from_failure in Rust.
func fromFailure(number int32, text string) table.Match {
	code := sqliteTable.Code(number, 0)
	switch {
	case number == 0:
		code = dqliteTable.Code(number, contextWire)
	case number == sqliteError: // a failed membership change has raft's message
		code = raftTable.ByText(0, text, code)
	case number < 0 || number > maxColumns || number == constraintTrigger:
		if dqliteTable.Row(number, 0) != nil {
			code = dqliteTable.Code(number, 0)
		}
	case sqliteTable.ByText(number&sqliteTable.PrimaryMask, text, table.Match{}).Domain == 0:
		code = dqliteTable.Code(sqliteError, contextColumnCount)
	}
	return dqliteTable.ByText(number, text, code)
}
