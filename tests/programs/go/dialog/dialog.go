// Package dialog speaks the protocol of tests/suites/matrix/README.md.
package dialog

import (
	"bufio"
	"fmt"
	"os"
	"strings"
	"time"

	derrno "example.com/derrno/bindings/go"
)

const usualTimeout = 55 * time.Second

// A Write is the arguments of the command `write`.
type Write struct {
	Name, Key string
	Timeout   time.Duration
	KeyAge    time.Duration // zero unless the write is resumed
}

// A Client is an open connection.
type Client struct {
	Write func(Write) error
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
			client, err = open(words[1], words[2], timeout)
			if err != nil {
				client.discard()
			}
		case "lock":
			err = client.Lock()
		case "close":
			client.discard()
		case "write":
			write := Write{Name: words[1], Key: words[2], Timeout: usualTimeout}
			if len(words) > 3 {
				option := map[string]*time.Duration{"timeout": &write.Timeout, "resumed": &write.KeyAge}
				*option[words[3]], _ = time.ParseDuration(words[4] + "ms")
			}
			err = client.Write(write)
			success, failure = "done", "failed"
			if derrno.InDoubt(err) {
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
