//go:build !js

package size_test

import (
	"context"
	"io"
	"log/slog"
	"net"
	"runtime"
	"testing"

	"partita/engine/base/size"
	"partita/web/broker"
	"partita/web/live/host"
)

// TestConnectionsAgreeWithTheHeap checks that a Kafka connection uses about size.Connection bytes after one
// request. Its read buffer makes it the most expensive kind of connection.
func TestConnectionsAgreeWithTheHeap(t *testing.T) {
	const count = 200
	rooms, err := host.NewRooms(slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	defer rooms.Stop(context.Background())
	server := broker.New(rooms, broker.Config{Addr: "127.0.0.1:0"})
	if err := server.Listen(); err != nil {
		t.Fatal(err)
	}
	go server.Serve()
	defer server.Close(context.Background())
	inUse := func() int64 {
		bytes := heap()
		var stats runtime.MemStats
		runtime.ReadMemStats(&stats)
		return bytes + int64(stats.StackInuse)
	}
	taken := inUse()
	for range count {
		conn, err := net.Dial("tcp", server.Addr())
		if err != nil {
			t.Fatal(err)
		}
		defer conn.Close()
		conn.Write([]byte{0, 0, 0, 14, 0, 3, 0, 1, 0, 0, 0, 1, 255, 255, 255, 255, 255, 255}) // a Metadata v1 request for all topics
		if _, err := io.ReadFull(conn, make([]byte, 4)); err != nil {
			t.Fatal(err)
		}
	}
	compare(t, "Connection", count*size.Connection, inUse()-taken)
}
