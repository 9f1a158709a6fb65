// Package protocol stands in for the package of go-dqlite.
package protocol

type Error struct {
	Code    int
	Message string
}

func (e Error) Error() string { return e.Message }
