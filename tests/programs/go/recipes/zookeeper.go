package recipes

import (
	"context"
	"errors"

	derrno "example.com/derrno/bindings/go"
	_ "example.com/derrno/bindings/go/zookeeper"

	"github.com/go-zookeeper/zk"
)

// CreateNode creates a node once. Its path must contain an ID that only this request uses.
func CreateNode(ctx context.Context, conn *zk.Conn, path string, data []byte, acl []zk.ACL,
	facts derrno.Facts) error {
	return derrno.Request{
		Operation: derrno.OpIdempotent | derrno.OpNewSession, Facts: facts | derrno.FactSingleStep,
		Send: func(context.Context) error {
			if _, err := conn.Create(path, data, 0, acl); !errors.Is(err, zk.ErrNodeExists) {
				return err
			}
			return nil // an earlier copy created it
		},
	}.Do(ctx)
}

// SetLocked sets a node's data, or returns zk.ErrNoNode if the lock is no longer held.
func SetLocked(ctx context.Context, conn *zk.Conn, lockNode, path string, data []byte,
	facts derrno.Facts) error {
	return derrno.Request{
		Operation: derrno.OpIdempotent | derrno.OpNewSession, Facts: facts | derrno.FactSingleStep,
		Send: func(context.Context) error {
			_, err := conn.Multi(&zk.CheckVersionRequest{Path: lockNode},
				&zk.SetDataRequest{Path: path, Data: data, Version: -1})
			return err
		},
	}.Do(ctx)
}

// LockNode returns the node of a zk.Lock that was acquired with LockWithData and a random token,
// or zk.ErrNoNode if the lock is no longer held.
func LockNode(conn *zk.Conn, lockPath, token string) (string, error) {
	children, _, err := conn.Children(lockPath)
	if err != nil {
		return "", err
	}
	for _, child := range children {
		data, _, err := conn.Get(lockPath + "/" + child)
		if err == nil && string(data) == token {
			return lockPath + "/" + child, nil
		} else if err != nil && !errors.Is(err, zk.ErrNoNode) { // a waiter may have left
			return "", err
		}
	}
	return "", zk.ErrNoNode
}
