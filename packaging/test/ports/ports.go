// Package ports gives tests addresses to listen on later.
package ports

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"sync"
)

// Systems take the ports of outgoing connections from 32768 on: one of those may
// be in use again when a test comes to listen.
const (
	first = 11_000
	many  = 7_000
)

// locks holds a UDP socket for each port that was given out, which keeps all test processes from giving it out again.
var locks sync.Map

// Free returns an address of this machine on which nobody listens. No other caller gets it while this process lives.
func Free() (address string, err error) {
	for range many {
		if address, err = reserve(first + rand.IntN(many)); err == nil {
			break
		}
	}
	return address, err
}

func reserve(port int) (string, error) {
	lock, err := net.ListenPacket("udp", fmt.Sprintf("127.0.0.1:%d", port+many)) // The caller may need the port itself for UDP.
	if err != nil {
		return "", err
	}
	l, err := net.Listen("tcp", fmt.Sprintf("127.0.0.1:%d", port))
	if err != nil {
		return "", errors.Join(err, lock.Close())
	}
	locks.Store(port, lock)
	return l.Addr().String(), l.Close()
}
