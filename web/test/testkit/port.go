package testkit

import (
	"net"
	"sync"
)

// reserved holds the connections that keep ports reserved. The garbage collector would close them otherwise.
var reserved struct {
	sync.Mutex
	conns []net.Conn
}

// ReservePort returns a port of 127.0.0.1 for a server that starts later. The port refuses connections until then.
//
// A port that is only closed can go to any other program that asks for a free port. ReservePort therefore keeps an
// accepted connection open until the process ends. The system never picks the port of an open connection. A server
// that names the port can still listen on it, because Go, Java and GLib set SO_REUSEADDR.
func ReservePort() (int, error) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return 0, err
	}
	defer listener.Close()
	client, err := net.Dial("tcp", listener.Addr().String())
	if err != nil {
		return 0, err
	}
	server, err := listener.Accept()
	if err != nil {
		client.Close()
		return 0, err
	}
	reserved.Lock()
	defer reserved.Unlock()
	reserved.conns = append(reserved.conns, client, server)
	return listener.Addr().(*net.TCPAddr).Port, nil
}
