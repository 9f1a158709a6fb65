// Package etcd lets derrno recognize the errors of etcd's client and of grpc-go. Import it for its
// side effect.
package etcd

import (
	"strings"

	"derrno/internal/table"
)

func read(e table.Error) (none table.Match) {
	switch {
	case e.Package == "google.golang.org/grpc/internal/status":
		status := e.Value.Addr().MethodByName("GRPCStatus").Call(nil)[0]
		number := int32(status.MethodByName("Code").Call(nil)[0].Uint())
		text := status.MethodByName("Message").Call(nil)[0].String()
		return etcdTable.ByText(0, text, grpcTable.ByText(number, text, grpcTable.Code(number, 0)))
	case strings.HasPrefix(e.Package, "go.etcd.io/"):
		return etcdTable.ByText(0, e.Text, none)
	case e.Package == "errors": // mostly from the concurrency package, whose calls have steps
		return etcdTable.ByText(0, e.Text, none).Doubting(table.DoubtEarlierStep)
	}
	return none
}
