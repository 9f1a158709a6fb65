// The fault matrix's program for nats.go and go-zookeeper. Its argument is the system.
package main

import (
	"context"
	"errors"
	"os"
	"strings"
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
	ctx := context.Background()
	bucket, err := derrnonats.JetStream{Client: js}.KeyValue(ctx, name)
	c.Write = func(w dialog.Write) (any, error) {
		once, kv := derrnonats.JetStream{Client: js, Timeout: w.Timeout}, bucket
		kv.JetStream = once
		if resume, ok := derrnonats.ResumeFrom(w.Doubt); ok {
			once, kv = once.Resumed(resume), kv.Resumed(resume)
		} else if w.KeyAge != 0 {
			once = once.Resumed(derrnonats.Resume{ID: w.Key, FirstSent: time.Now().Add(-w.KeyAge)})
		}
		subject, data := name+"."+w.Key, []byte(w.Key)
		switch w.Name {
		case "recipe":
			ack, err := once.Publish(ctx, subject, data, jetstream.WithMsgID(w.Key))
			if err != nil {
				return nil, err
			}
			return ack.Sequence, nil
		case "create":
			return kv.Create(ctx, w.Key, data)
		case "update":
			return kv.Update(ctx, w.Key, data, uint64(w.Revision))
		case "delete":
			return nil, kv.Delete(ctx, w.Key, uint64(w.Revision))
		}
		return nil, recipes.Append(ctx, js, subject, nil, w.Timeout)
	}
	return c, err
}

var errNotApplied = derrno.WithKind(errors.New("the write was not applied"), derrno.KindAborted)

func openZooKeeper(addresses, name string, timeout time.Duration) (c dialog.Client, err error) {
	conn, _, err := zk.Connect(strings.Split(addresses, ","), timeout, zk.WithLogInfo(false))
	if err != nil {
		return c, err
	}
	ctx, root, acl := context.Background(), "/"+name, zk.WorldACL(zk.PermAll)
	unlocked := derrnozk.ZooKeeper{Client: conn, Receipts: root + "-receipts"}
	var locked derrnozk.ZooKeeper
	c.Close, c.Lock = conn.Close, func() (err error) {
		lock := zk.NewLock(conn, root+"/lock", acl)
		if err = lock.Lock(); err == nil {
			locked, err = unlocked.WithLock(lock)
		}
		return err
	}
	c.Write = func(w dialog.Write) (any, error) {
		z := unlocked
		if w.Name == "locked" {
			z = locked
		}
		z.Timeout = w.Timeout
		if receipt, ok := derrnozk.ReceiptFrom(w.Doubt); ok {
			wasApplied, err := z.Settle(ctx, receipt)
			if err == nil && !wasApplied {
				err = errNotApplied
			}
			return nil, err
		}
		node, data, version := root+"/"+w.Key, []byte(w.Key), int32(w.Revision)
		create := func(path string, flags int32) (any, error) {
			path, err := z.Create(ctx, path, data, flags, acl)
			if path == "" {
				return nil, err
			}
			return path, err
		}
		setAndCreate := func(path string, flags int32) (any, error) {
			results, err := z.Multi(ctx,
				&zk.SetDataRequest{Path: root + "/data", Data: data, Version: version},
				&zk.CreateRequest{Path: path, Data: data, Acl: acl, Flags: flags})
			if err != nil || results == nil {
				return nil, err
			}
			return results[0].Stat.Version, nil
		}
		switch w.Name {
		case "create":
			return create(node, zk.FlagPersistent)
		case "sequential":
			return create(node+"-", zk.FlagSequence)
		case "ephemeral":
			return create(node, zk.FlagEphemeral)
		case "update", "locked":
			stat, err := z.Set(ctx, root+"/data", data, version)
			if stat == nil {
				return nil, err
			}
			return stat.Version, err
		case "delete":
			return nil, z.Delete(ctx, node, version)
		case "transaction":
			return setAndCreate(node+"-", zk.FlagSequence)
		case "mixed":
			return setAndCreate(node, zk.FlagEphemeral)
		}
		return nil, derrno.Request{
			Operation: derrno.OpSingleWrite | derrno.OpNewSession, Facts: derrno.FactSingleStep,
			Timeout: w.Timeout,
			Send: func(context.Context) error {
				return Err(conn.Create(node+"-", nil, zk.FlagSequence, acl))
			},
		}.Do(ctx)
	}
	_, _, err = conn.Exists(root)
	return c, err
}
