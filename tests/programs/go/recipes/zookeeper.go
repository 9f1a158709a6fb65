package recipes

import (
	"context"
	"errors"

	"example.com/derrno/bindings/go/derrnozk"

	"github.com/go-zookeeper/zk"
)

// Enqueue adds a job to the queue /jobs.
func Enqueue(ctx context.Context, conn *zk.Conn, job []byte) error {
	z := derrnozk.ZooKeeper{Client: conn, Receipts: "/receipts"}
	_, err := z.Create(ctx, "/jobs/job-", job, zk.FlagSequence, zk.WorldACL(zk.PermAll))
	return err
}

// Take reports whether this worker has removed a job that it found with conn.Children.
func Take(ctx context.Context, z derrnozk.ZooKeeper, name string) (bool, error) {
	err := z.Delete(ctx, "/jobs/"+name, -1)
	if receipt, ok := derrnozk.ReceiptFrom(err); ok { // in doubt
		return z.Settle(context.WithoutCancel(ctx), receipt)
	} else if errors.Is(err, zk.ErrNoNode) { // another worker has it
		return false, nil
	}
	return err == nil, err
}
