// The fault matrix's program for nats.go and go-zookeeper. Its argument is the system.
package main

import (
	"context"
	"os"
	"time"

	derrno "example.com/derrno/bindings/go"
	"example.com/derrno/bindings/go/derrnonats"
	"example.com/derrno/bindings/go/derrnozk"
	"live/dialog"
	"live/recipes"
	. "live/scenario"

	"github.com/go-zookeeper/zk"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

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
	c.Close = nc.Close
	js, err := jetstream.New(nc, jetstream.WithDefaultTimeout(timeout))
	if err != nil {
		return c, err
	}
	kv, err := js.KeyValue(context.Background(), name)
	c.Write = func(w dialog.Write) error {
		ctx, subject := context.Background(), name+"."+w.Key
		once := derrnonats.JetStream{Client: js, Timeout: w.Timeout}
		switch w.Name {
		case "recipe":
			option := derrnonats.WithID(w.Key)
			if w.KeyAge != 0 {
				resume := derrnonats.Resume{ID: w.Key, FirstSent: time.Now().Add(-w.KeyAge)}
				option = derrnonats.WithResume(resume)
			}
			return Err(once.Publish(ctx, subject, nil, option))
		case "create":
			bucket := once.KeyValue(kv)
			if w.KeyAge != 0 {
				bucket = bucket.Resumed()
			}
			return Err(bucket.Create(ctx, w.Key, []byte(w.Key)))
		}
		return recipes.Append(ctx, js, subject, nil, w.Timeout)
	}
	return c, err
}

func openZooKeeper(address, name string, timeout time.Duration) (c dialog.Client, err error) {
	conn, _, err := zk.Connect([]string{address}, timeout)
	if err != nil {
		return c, err
	}
	root, acl := "/"+name, zk.WorldACL(zk.PermAll)
	lock := zk.NewLock(conn, root+"/lock", acl)
	c.Close, c.Lock = conn.Close, lock.Lock
	c.Write = func(w dialog.Write) error {
		ctx, z := context.Background(), derrnozk.ZooKeeper{Client: conn, Timeout: w.Timeout}
		if w.KeyAge != 0 {
			z = z.Resumed()
		}
		switch w.Name {
		case "recipe":
			return Err(z.CreateOnce(ctx, root+"/"+w.Key, []byte(w.Key)))
		case "locked":
			return Err(z.SetLocked(ctx, lock, root+"/data", []byte(w.Key)))
		}
		return derrno.Request{
			Operation: derrno.OpSingleWrite | derrno.OpNewSession, Facts: derrno.FactSingleStep,
			Timeout: w.Timeout,
			Send: func(context.Context) error {
				return Err(conn.Create(root+"/"+w.Key+"-", nil, zk.FlagSequence, acl))
			},
		}.Do(ctx)
	}
	_, _, err = conn.Exists(root)
	return c, err
}
