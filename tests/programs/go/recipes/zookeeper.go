package recipes

import (
	"context"

	"example.com/derrno/bindings/go/derrnozk"

	"github.com/go-zookeeper/zk"
)

// Assign stores a job, and makes it the current one unless the caller has lost the lock.
func Assign(ctx context.Context, conn *zk.Conn, lock *zk.Lock, id string, job []byte) error {
	z := derrnozk.ZooKeeper{Client: conn}
	path, err := z.CreateOnce(ctx, "/jobs/"+id, job)
	if err != nil {
		return err
	}
	_, err = z.SetLocked(ctx, lock, "/current", []byte(path))
	return err
}
