// Package scenario has the assertions and the faulty network that the live tests share.
package scenario

import (
	"bytes"
	"fmt"
	"net"
	"sync"
	"testing"

	"derrno"
)

// Must returns the value of a call that has to succeed.
func Must[T any](value T, err error) T {
	OK(err)
	return value
}

// OK panics unless err is nil.
func OK(err error) {
	if err != nil {
		panic(err)
	}
}

// Err returns the error of a call.
func Err[T any](_ T, err error) error { return err }

// Equal fails the test unless the values are equal.
func Equal[T comparable](t *testing.T, got, want T) {
	t.Helper()
	if got != want {
		t.Errorf("got %v, want %v", got, want)
	}
}

// Expect wraps a real error, and checks its kind and why it is in doubt.
func Expect(t *testing.T, err error, kind string, doubt derrno.Doubt) {
	t.Helper()
	s := derrno.FromError(fmt.Errorf("wrapped: %w", err))
	t.Logf("%q is %v", err, s)
	Equal(t, err != nil && s.Unlisted() == (kind == "unknown"), true)
	Equal(t, s.Kind().String(), kind)
	Equal(t, s.Doubt(), doubt)
}

// A Proxy forwards connections to a server, and loses responses on demand.
type Proxy struct {
	Address           string
	mutex             sync.Mutex
	request, response []byte
	armed, muted      bool
	lost              int
}

// NewProxy starts a proxy that accepts connections until the test ends.
func NewProxy(t *testing.T, address string) *Proxy {
	listener := Must(net.Listen("tcp", "127.0.0.1:0"))
	t.Cleanup(func() { listener.Close() })
	p := &Proxy{Address: listener.Addr().String()}
	go func() {
		for {
			client, err := listener.Accept()
			if err != nil {
				return
			}
			client.(*net.TCPConn).SetLinger(0) // closing resets the connection
			server := Must(net.Dial("tcp", address))
			go p.forward(client, server, true)
			go p.forward(server, client, false)
		}
	}()
	return p
}

// Lose waits for a request and then a response with these contents, and closes the connection
// instead of delivering the response. The server has therefore processed the request.
func (p *Proxy) Lose(request, response string) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	p.request, p.response = []byte(request), []byte(response)
}

// Lost returns how many responses Lose has caught.
func (p *Proxy) Lost() int {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	return p.lost
}

// Mute discards all further traffic.
func (p *Proxy) Mute() {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	p.muted = true
}

func (p *Proxy) forward(from, to net.Conn, isRequest bool) {
	defer to.Close()
	buffer := make([]byte, 1<<16)
	for {
		n, err := from.Read(buffer)
		p.mutex.Lock()
		lose := !isRequest && n > 0 && p.armed && bytes.Contains(buffer[:n], p.response)
		if lose {
			p.armed, p.lost = false, p.lost+1
		} else if isRequest && p.request != nil && bytes.Contains(buffer[:n], p.request) {
			p.armed, p.request = true, nil
		}
		muted := p.muted
		p.mutex.Unlock()
		if err != nil || lose {
			return
		} else if !muted {
			to.Write(buffer[:n])
		}
	}
}
