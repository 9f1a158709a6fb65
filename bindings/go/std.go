package derrno

import (
	"context"
	"errors"
	"io"
	"net"
	"os"
	"runtime"
	"syscall"

	"derrno/internal/table"
)

// The tables' numbers for the codes that stand in for the standard library's errors.
const (
	eBadF, eNoData, eNotConn, eTimedOut, eCanceled, noResponse = 9, 61, 107, 110, 125, 1100
	eaiNoName, eaiAgain                                        = -2, -3
)

// sqlErrors is keyed by message, so that database/sql is not linked. All of them are in doubt:
// go-dqlite returns ErrBadConn after sending, and the others can follow a write or a commit.
var sqlErrors = map[string]int32{
	"driver: bad connection":                                     noResponse,
	"sql: connection is already closed":                          eNotConn,
	"sql: database is closed":                                    eBadF,
	"sql: no rows in result set":                                 eNoData,
	"sql: transaction has already been committed or rolled back": eBadF,
}

func read(e table.Error) (code table.Match) {
	switch err := e.Err.(type) {
	case syscall.Errno:
		return errnoTable.Code(fromErrno(runtime.GOOS, runtime.GOARCH, int32(err)), 0)
	case *net.DNSError:
		if err.IsNotFound {
			return gaiTable.Code(eaiNoName, 0)
		}
		return gaiTable.Code(eaiAgain, 0)
	}
	switch number := sqlErrors[e.Text]; {
	case errors.Is(e.Err, context.Canceled):
		return errnoTable.Code(eCanceled, 0)
	case os.IsTimeout(e.Err):
		return errnoTable.Code(eTimedOut, 0)
	case e.Err == io.EOF || e.Err == io.ErrUnexpectedEOF:
		return errnoTable.Code(noResponse, 0)
	case e.Err == net.ErrClosed:
		return errnoTable.Code(eNotConn, 0)
	case number != 0:
		code = errnoTable.Code(number, 0).Doubting(table.DoubtUnknown)
		code.EndsSession = number == noResponse || number == eNotConn
	}
	return code
}
