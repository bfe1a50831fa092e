package broker

import (
	"context"
	"errors"
	"log/slog"
	"net"
	"runtime"
	"slices"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
	"partita/web/live/host"
)

// pipes returns a server that does not listen on the network. Tests connect to it through net.Pipe.
func pipes(t testing.TB) (*Server, *host.Rooms) { return pipesWith(t, host.Usual, Config{}) }

// pipesWith is like pipes, but with the given limits and config.
func pipesWith(t testing.TB, limits host.Limits, config Config) (*Server, *host.Rooms) {
	rooms, err := host.NewRoomsOf(host.Config{Log: slog.New(slog.DiscardHandler), Limits: &limits})
	if err != nil {
		t.Fatal(err)
	}
	s := New(rooms, config)
	if config.Users != nil {
		if s.users, err = newUsers(config.Users); err != nil {
			t.Fatal(err)
		}
	}
	t.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.Background(), testTimeout)
		defer cancel()
		if err := errors.Join(s.Close(ctx), rooms.Stop(ctx)); err != nil {
			t.Errorf("the server did not stop: %v", err)
		}
	})
	return s, rooms
}

// absurd returns encoded requests of every API that are well-formed but in a meaningless order.
func absurd() (all []byte) {
	for _, api := range apis {
		if api == nil {
			continue
		}
		for _, v := range []int16{api.max, api.min} {
			q := kmsg.RequestForKey(api.key)
			q.SetVersion(v)
			all = append(all, bytesOf(q, int32(v))...)
		}
	}
	sync := kmsg.NewPtrSyncGroupRequest()
	sync.Group, sync.Generation, sync.MemberID = "g", 7, "nobody"
	leave := kmsg.NewPtrLeaveGroupRequest()
	leave.Group = "g"
	fetch := kmsg.NewPtrFetchRequest()
	fetch.Version, fetch.SessionID, fetch.SessionEpoch = 12, 99, 5
	join := kmsg.NewPtrJoinGroupRequest()
	join.Group, join.ProtocolType, join.SessionTimeoutMillis, join.RebalanceTimeoutMillis = "g", "consumer", 10_000, 10_000
	for _, q := range []kmsg.Request{sync, leave, fetch, join, produceOf(1)} {
		all = append(all, bytesOf(q, 1)...)
	}
	return all
}

// produceOf returns a Produce request with one record.
func produceOf(acks int16) *kmsg.ProduceRequest {
	var b batch.Builder
	b.Reset(nil)
	b.Add(1, []byte("k"), []byte("v"), nil)
	q := kmsg.NewPtrProduceRequest()
	q.Version, q.Acks = 9, acks
	q.Topics = []kmsg.ProduceRequestTopic{{Topic: host.TabsTopic, Partitions: []kmsg.ProduceRequestTopicPartition{{Records: b.Finish()}}}}
	return q
}

// FuzzConn checks that after arbitrary bytes on one connection, the server still serves the next connection and
// the engine's invariants hold.
func FuzzConn(f *testing.F) {
	f.Add([]byte{})
	f.Add([]byte("GET / HTTP/1.1\r\nHost: kafka\r\n\r\n"))
	f.Add([]byte{0x16, 3, 1, 2, 0, 1, 0, 1, 0xfc, 3, 3}) // the start of a TLS handshake
	f.Add([]byte{0x7f, 0xff, 0xff, 0xff, 0, 0, 0, 0})    // a length prefix of 2 GiB
	f.Add([]byte{0xff, 0xff, 0xff, 0xff})
	f.Add([]byte{0, 0, 0, 0})
	whole := absurd()
	f.Add(whole)
	f.Add(whole[:len(whole)/2])
	good := bytesOf(produceOf(1), 1)
	f.Add(good)
	f.Add(good[:len(good)-5])
	broken := slices.Clone(good)
	broken[len(broken)-3] ^= 1 // flip a bit, so that the batch's CRC is wrong
	f.Add(broken)
	f.Add(append(slices.Clone(good), bytesOf(produceOf(0), 2)...))
	s, rooms := pipes(f)
	f.Fuzz(func(t *testing.T, data []byte) {
		sendBytes(t, s, data)
		a := kmsg.NewPtrApiVersionsResponse()
		q := kmsg.NewPtrApiVersionsRequest()
		ours, theirs := net.Pipe()
		go s.ServeConn(theirs, protocol.FirstBroker)
		ours.SetDeadline(time.Now().Add(10 * time.Second))
		if got := roundTrip(&raw{t: t, Conn: ours}, q, a); len(got.ApiKeys) == 0 {
			t.Error("ApiVersions on the next connection returned no APIs")
		}
		ours.Close()
		h, _ := rooms.Visit(host.MainCode)
		h.At(0, func(d host.Commands) {
			if err := d.Engine().Check(); err != nil {
				t.Error(err)
			}
		})
	})
}

// sendBytes sends data on a new connection, discards the responses and closes the connection.
func sendBytes(t *testing.T, s *Server, data []byte) {
	ours, theirs := net.Pipe()
	done := make(chan struct{})
	go func() { s.ServeConn(theirs, protocol.FirstBroker); close(done) }()
	ours.SetDeadline(time.Now().Add(300 * time.Millisecond)) // do not wait long for a request that blocks
	read := make(chan struct{})
	go func() {
		defer close(read)
		buffer := make([]byte, 4096)
		for {
			if _, err := ours.Read(buffer); err != nil {
				return
			}
		}
	}()
	ours.Write(data)
	select { // give the server a moment to answer the complete requests
	case <-read:
	case <-time.After(2 * time.Millisecond):
	}
	ours.Close()
	<-read
	select {
	case <-done:
	case <-time.After(testTimeout):
		t.Fatal("the server still serves the connection after the client closed it")
	}
}

// TestClaims checks that the server does not allocate memory for a huge length prefix before the data arrives.
func TestClaims(t *testing.T) {
	s, _ := pipes(t)
	for _, claim := range [][]byte{{0x7f, 0xff, 0xff, 0xff}, {0x80, 0, 0, 0}, {0x06, 0x3f, 0xff, 0xff, 0, 0, 0, 9}} {
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		ours, theirs := net.Pipe()
		done := make(chan struct{})
		go func() { s.ServeConn(theirs, protocol.FirstBroker); close(done) }()
		ours.Write(claim)
		ours.Close()
		<-done
		runtime.ReadMemStats(&after)
		if grown := after.TotalAlloc - before.TotalAlloc; grown > 2<<20 {
			t.Errorf("the length prefix %x made the server allocate %d bytes, want at most 2 MiB", claim, grown)
		}
	}
}
