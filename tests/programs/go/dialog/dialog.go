// Package dialog speaks the protocol of tests/suites/matrix/README.md.
package dialog

import (
	"bufio"
	"context"
	"fmt"
	"os"
	"strings"
	"time"

	derrno "example.com/derrno/bindings/go"
)

const deadline = time.Minute

// A Client is an open connection.
type Client struct {
	Write func(ctx context.Context, write, key string, facts derrno.Facts) error
	Lock  func() error
	Close func()
}

// Serve answers commands until the input ends.
func Serve(open func(addresses, name string, timeout time.Duration) (Client, error)) {
	var client Client
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var err error
		success, failure := "ok", "error"
		switch words := strings.Fields(lines.Text()); words[0] {
		case "open":
			timeout, _ := time.ParseDuration(words[3] + "ms")
			if client, err = open(words[1], words[2], timeout); err != nil {
				client.discard()
			}
		case "lock":
			err = client.Lock()
		case "close":
			client.discard()
		case "write":
			var facts derrno.Facts
			if words[len(words)-1] == "resent" {
				facts = derrno.FactResent
			}
			ctx, cancel := context.WithTimeout(context.Background(), deadline)
			err = client.Write(ctx, words[1], words[2], facts)
			cancel()
			if success, failure = "done", "failed"; derrno.InDoubt(err) {
				failure = "doubt"
			}
		}
		if err == nil {
			fmt.Println(success)
		} else {
			fmt.Printf("%s %v %q\n", failure, derrno.FromError(err), err)
		}
	}
}

func (c *Client) discard() {
	if c.Close != nil {
		c.Close()
	}
	*c = Client{}
}
