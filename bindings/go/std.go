package derrno

import (
	"context"
	"errors"
	"io"
	"net"
	"os"
	"runtime"
	"syscall"

	"example.com/derrno/bindings/go/internal/table"
)

// The tables' numbers for the codes that stand in for the standard library's errors.
const (
	eNotConn, eTimedOut, eCanceled = 107, 110, 125
	noResponse, callerTimeout      = 1100, 1101
	eaiNoName, eaiAgain            = -2, -3
)

func read(e table.Error) (none table.Match) {
	switch err := e.Err.(type) {
	case syscall.Errno:
		return errnoTable.Code(fromErrno(runtime.GOOS, runtime.GOARCH, int32(err)), 0)
	case *net.DNSError:
		if err.IsNotFound {
			return gaiTable.Code(eaiNoName, 0)
		}
		return gaiTable.Code(eaiAgain, 0)
	}
	switch {
	case e.Err == io.EOF || e.Err == io.ErrUnexpectedEOF:
		return errnoTable.Code(noResponse, 0)
	case e.Err == net.ErrClosed:
		return errnoTable.Code(eNotConn, 0)
	case errors.Is(e.Err, context.Canceled):
		return errnoTable.Code(eCanceled, 0)
	case errors.Is(e.Err, context.DeadlineExceeded):
		return errnoTable.Code(callerTimeout, 0)
	case os.IsTimeout(e.Err): // a socket's deadline, which can interrupt a message
		return errnoTable.Code(eTimedOut, 0)
	}
	return none
}
