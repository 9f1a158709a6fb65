// Package dqlite lets derrno recognize the errors of go-dqlite. Import it for its side effect.
//
// go-dqlite hides leadership and network errors behind driver.ErrBadConn, after which sql.DB
// resends the statement. Every error is therefore in doubt unless you state derrno.FactSentOnce,
// which is true for a statement on a sql.Tx or sql.Conn.
package dqlite

import (
	"strings"

	"example.com/derrno/bindings/go/internal/table"
)

const (
	sqliteError    = 1
	firstOwnNumber = 1001 // lower numbers in a FAILURE response are SQLite's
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
	code, row := sqliteTable.Code(number, 0), dqliteTable.Row(number, contextWire)
	isSuccess := sqliteTable.Row(number, 0).OK()
	hasOtherText := text != "" && len(dqliteTable.RulesFor(number)) > 0
	switch {
	case number == sqliteError: // a failed membership change has raft's message
		code = raftTable.ByText(0, text, code)
	case number >= firstOwnNumber:
		if dqliteTable.Row(number, 0) != nil {
			code = dqliteTable.Code(number, 0)
		}
	case row != nil && row.Context == contextWire && (isSuccess || !hasOtherText):
		code = dqliteTable.Code(number, contextWire)
	case isSuccess:
		code = dqliteTable.Code(number, 0)
	}
	return dqliteTable.ByText(number, text, code)
}
