package socket

import (
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/gorilla/websocket"

	"partita/web/limit"
)

// BenchmarkFanOut sends a 1 kB frame to many sockets over loopback TCP. It sends the next frame when all clients
// have received the previous one. The server and the clients run in this process.
func BenchmarkFanOut(b *testing.B) {
	for _, sockets := range []int{100, 1_000} {
		b.Run(fmt.Sprintf("sockets=%d", sockets), func(b *testing.B) { fanOut(b, sockets, 1<<10) })
	}
}

func fanOut(b *testing.B, count, size int) {
	d := limit.New(limit.Usual, slog.New(slog.DiscardHandler))
	opened := make(chan *socket, count)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		conn, err := New(nil, "", nil).upgrader.Upgrade(w, r, nil)
		if err != nil {
			b.Error(err)
			return
		}
		s := newSocket(conn, d, limit.Guest{})
		go s.write()
		opened <- s
	}))
	defer server.Close()

	frame := make([]byte, size)
	whole := int64(len(appendFrame(nil, websocket.BinaryMessage, frame)))
	var arrived atomic.Int64
	landed := make(chan struct{}, 1)
	var goal atomic.Int64
	listen := func(conn net.Conn) {
		buffer := make([]byte, 4<<10)
		for {
			n, err := conn.Read(buffer)
			if err != nil {
				return
			}
			if arrived.Add(int64(n)) == goal.Load() {
				landed <- struct{}{}
			}
		}
	}
	before := memory()
	list := make([]*socket, count)
	for i := range list {
		conn, _, err := websocket.DefaultDialer.Dial(strings.Replace(server.URL, "http", "ws", 1), nil)
		if err != nil {
			b.Fatal(err)
		}
		defer conn.Close()
		go listen(conn.NetConn())
		list[i] = <-opened
	}
	each := (memory() - before) / int64(count)

	var took []time.Duration
	for b.Loop() {
		began := time.Now()
		goal.Add(whole * int64(count))
		for _, s := range list {
			s.Show(frame)
		}
		<-landed
		took = append(took, time.Since(began))
	}
	slices.Sort(took)
	b.ReportMetric(float64(count)*float64(b.N)/b.Elapsed().Seconds(), "frames/s")
	b.ReportMetric(float64(took[len(took)*99/100].Microseconds())/1000, "p99-ms")
	b.ReportMetric(float64(each), "B/socket-both-ends")
	for _, s := range list {
		s.End(nil)
		<-s.done
	}
}

// memory returns the number of bytes in use by the heap and the stacks.
func memory() int64 {
	runtime.GC()
	var stats runtime.MemStats
	runtime.ReadMemStats(&stats)
	return int64(stats.HeapInuse + stats.StackInuse)
}
