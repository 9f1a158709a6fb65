// The fault matrix's program for nats.go and go-zookeeper. Its argument is the system.
package main

import (
	"context"
	"crypto/rand"
	"os"
	"time"

	derrno "example.com/derrno/bindings/go"
	"live/dialog"
	"live/recipes"

	"github.com/go-zookeeper/zk"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

const dedupWindow = 2 * time.Minute

func main() {
	if os.Args[1] == "nats" {
		dialog.Serve(openNATS)
	} else {
		dialog.Serve(openZooKeeper)
	}
}

func openNATS(address, name string, timeout time.Duration) (c dialog.Client, err error) {
	nc, err := nats.Connect(address)
	if err != nil {
		return c, err
	}
	c.Close, recipes.AttemptTimeout = nc.Close, timeout
	js, err := jetstream.New(nc, jetstream.WithDefaultTimeout(timeout))
	if err != nil {
		return c, err
	}
	kv, err := js.KeyValue(context.Background(), name)
	c.Write = func(ctx context.Context, write, key string, facts derrno.Facts) error {
		switch write {
		case "recipe":
			return recipes.Publish(ctx, js, name+"."+key, key, nil, dedupWindow, facts)
		case "create":
			return recipes.CreateKey(ctx, kv, key, []byte(key), facts)
		}
		return recipes.Append(ctx, js, name+"."+key, nil)
	}
	return c, err
}

func openZooKeeper(address, name string, timeout time.Duration) (c dialog.Client, err error) {
	conn, _, err := zk.Connect([]string{address}, timeout)
	if err != nil {
		return c, err
	}
	root, acl, lockNode := "/"+name, zk.WorldACL(zk.PermAll), ""
	c.Close = conn.Close
	c.Lock = func() (err error) {
		token := rand.Text()
		if err = zk.NewLock(conn, root+"/lock", acl).LockWithData([]byte(token)); err == nil {
			lockNode, err = recipes.LockNode(conn, root+"/lock", token)
		}
		return err
	}
	c.Write = func(ctx context.Context, write, key string, facts derrno.Facts) error {
		switch write {
		case "recipe":
			return recipes.CreateNode(ctx, conn, root+"/"+key, []byte(key), acl, facts)
		case "locked":
			return recipes.SetLocked(ctx, conn, lockNode, root+"/data", []byte(key), facts)
		}
		return derrno.Request{
			Operation: derrno.OpWrite | derrno.OpNewSession, Facts: derrno.FactSingleStep,
			Send: func(context.Context) error {
				_, err := conn.Create(root+"/"+key+"-", nil, zk.FlagSequence, acl)
				return err
			},
		}.Do(ctx)
	}
	_, _, err = conn.Exists(root)
	return c, err
}
