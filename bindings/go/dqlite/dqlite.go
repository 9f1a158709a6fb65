// Package dqlite lets derrno recognize the errors of go-dqlite. Import it for its side effect.
//
// go-dqlite hides leadership and network errors behind driver.ErrBadConn, after which sql.DB
// resends the statement. Every error is therefore in doubt unless you state derrno.SentOnce, which
// is true for a statement on a sql.Tx or sql.Conn.
package dqlite

import (
	"slices"
	"strings"

	"derrno/internal/table"
)

const (
	sqliteError    = 1
	firstOwnNumber = 1001 // lower numbers in a FAILURE response are SQLite's
)

func read(e table.Error) (code table.Match) {
	field := e.Value.FieldByName
	switch isClient := strings.HasPrefix(e.Package, "github.com/canonical/go-dqlite"); {
	case e.Package == "errors": // no leader was found while connecting
		code = messages[e.Text]
		code.Unsent = true
	case !isClient || !strings.HasSuffix(e.Package, "/protocol"):
	case e.Type == "Error":
		code = fromFailure(int32(field("Code").Int()), field("Message").String())
	case e.Type == "ErrRequest":
		code = fromFailure(int32(field("Code").Uint()), field("Description").String())
	}
	return code.Doubting(table.DoubtEarlierCopy)
}

// fromFailure mirrors dqlite::from_failure in Rust.
func fromFailure(number int32, text string) table.Match {
	code, row := sqliteTable.Code(number, 0), dqliteTable.Row(number, contextWire)
	isSuccess := sqliteTable.Row(number, 0).OK()
	isForNumber := func(rule table.Rule) bool { return rule.Native == number }
	hasOtherText := text != "" && slices.ContainsFunc(dqliteTable.Rules, isForNumber)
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
