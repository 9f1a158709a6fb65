// Package dialog speaks the protocol of tests/suites/matrix/README.md.
package dialog

import (
	"bufio"
	"cmp"
	"errors"
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"

	derrno "example.com/derrno/bindings/go"
)

const usualTimeout = 55 * time.Second

// A Write is the arguments of the command `write`.
type Write struct {
	Name, Key string
	Timeout   time.Duration
	Revision  int64         // -1 unless it is given
	KeyAge    time.Duration // zero unless the option `resumed` is given
	Doubt     error         // the outcome that the command `resume` resumes, or nil
}

// A Client is an open connection.
type Client struct {
	Write func(Write) (result any, err error) // the result is nil if it is unknown
	Lock  func() error
	Close func()
}

// Serve answers commands until the input ends.
func Serve(open func(addresses, name string, timeout time.Duration) (Client, error)) {
	var client Client
	var inDoubt Write
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var err error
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
			write := parse(words[1:])
			if write.Doubt = client.answer(write); derrno.InDoubt(write.Doubt) {
				inDoubt, inDoubt.Timeout = write, usualTimeout
			}
			continue
		case "resume":
			client.answer(inDoubt)
			continue
		}
		if err == nil {
			fmt.Println("ok")
		} else {
			fmt.Printf("error %q\n", err)
		}
	}
}

func parse(words []string) Write {
	write := Write{Name: words[0], Key: words[1], Timeout: usualTimeout, Revision: -1}
	for options := words[2:]; len(options) > 0; options = options[2:] {
		switch number, _ := strconv.ParseInt(options[1], 10, 64); options[0] {
		case "timeout":
			write.Timeout = time.Duration(number) * time.Millisecond
		case "resumed":
			write.KeyAge = time.Duration(number) * time.Millisecond
		case "revision":
			write.Revision = number
		}
	}
	return write
}

// answer makes a write, and prints and returns its outcome.
func (c *Client) answer(write Write) error {
	result, err := c.Write(write)
	switch outcome := new(derrno.RequestError); {
	case err == nil:
		fmt.Println("done", cmp.Or(result, any("unknown")))
	case derrno.InDoubt(err):
		errors.As(err, &outcome)
		fmt.Printf("doubt %s %v %q\n", outcome.StopReason, derrno.FromError(err), err)
	default:
		fmt.Printf("failed %v %q\n", derrno.FromError(err), err)
	}
	return err
}

func (c *Client) discard() {
	if c.Close != nil {
		c.Close()
	}
	*c = Client{}
}
