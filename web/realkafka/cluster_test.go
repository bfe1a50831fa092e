package realkafka

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/explain/frame"
	"partita/engine/kafka/protocol"
	"partita/web/broker"
	"partita/web/live/host"
	"partita/web/test/testkit"
)

// The demo of these tests has the topic "places" and the group "demo". Its cluster is a simulated room behind a Kafka
// port, so script lines can change it. web/test/conformance runs the demo on Apache Kafka.

// testCluster is a cluster with one broker. A proxy in front of the broker records all requests.
type testCluster struct {
	t    *testing.T
	room *host.Host
	addr string // the address of the proxy

	mu       sync.Mutex
	requests []request
}

type request struct {
	kmsg.Request
	clientID string
	bytes    []byte
}

func (q request) isOfTab() bool { return strings.HasSuffix(q.clientID, tabSuffix) }

var quiet = slog.New(slog.DiscardHandler)

// newCluster starts a cluster without topics, and runs a script in it.
func newCluster(t *testing.T, script string) *testCluster {
	t.Helper()
	// Short times, so that tests do not wait long for a new group, or for the removal of a frozen tab.
	settings := []protocol.ConfigEntry{{Name: "group.initial.rebalance.delay.ms", Value: "0"},
		{Name: "group.consumer.session.timeout.ms", Value: "6000"}, {Name: "group.consumer.heartbeat.interval.ms", Value: "500"}}
	rooms, err := host.NewRoomsOf(host.Config{Log: quiet, Bare: true, Settings: settings})
	if err != nil {
		t.Fatal(err)
	}
	proxy, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	c := &testCluster{t: t, addr: proxy.Addr().String()}
	server := broker.New(rooms, broker.Config{Addr: "127.0.0.1:0", Advertised: []string{c.addr}, Log: quiet})
	if err := server.Listen(); err != nil {
		t.Fatal(err)
	}
	server.Serve()
	go func() {
		for conn, err := proxy.Accept(); err == nil; conn, err = proxy.Accept() {
			go c.forward(conn, server.Addrs()[0])
		}
	}()
	t.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.Background(), testkit.WaitTimeout)
		defer cancel()
		if err := errors.Join(proxy.Close(), server.Close(ctx), rooms.Stop(ctx)); err != nil {
			t.Error(err)
		}
	})
	c.room, _ = rooms.Find(host.MainCode)
	c.run(script)
	return c
}

// forward connects a client to the broker, and records the client's requests.
func (c *testCluster) forward(client net.Conn, addr string) {
	defer client.Close()
	server, err := net.Dial("tcp", addr)
	if err != nil {
		return
	}
	defer server.Close()
	go func() {
		io.Copy(client, server)
		client.Close()
	}()
	for {
		size := make([]byte, 4)
		if _, err := io.ReadFull(client, size); err != nil {
			return
		}
		bytes := make([]byte, binary.BigEndian.Uint32(size))
		if _, err := io.ReadFull(client, bytes); err != nil {
			return
		}
		c.record(bytes)
		server.Write(append(size, bytes...))
	}
}

func (c *testCluster) record(bytes []byte) {
	q := request{Request: kmsg.RequestForKey(int16(binary.BigEndian.Uint16(bytes))), bytes: bytes}
	q.SetVersion(int16(binary.BigEndian.Uint16(bytes[2:])))
	end := 10 + int(binary.BigEndian.Uint16(bytes[8:]))
	q.clientID = string(bytes[10:end])
	if q.IsFlexible() {
		end++ // the header has no tagged fields
	}
	if err := q.ReadFrom(bytes[end:]); err != nil {
		panic(err)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.requests = append(c.requests, q)
}

// sent returns the recorded requests of the given types, or all requests if no type is given.
func (c *testCluster) sent(keys ...kmsg.Key) []request {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(c.requests), func(q request) bool { return keys != nil && !slices.Contains(keys, kmsg.Key(q.Key())) })
}

func (c *testCluster) run(script string) {
	c.t.Helper()
	if err := c.try(script); err != nil {
		c.t.Fatal(err)
	}
}

// try runs a script, and returns the error of its first failed line.
func (c *testCluster) try(script string) error {
	results, err := c.room.Script(script)
	for _, result := range results {
		if result.Error != "" {
			return errors.New(result.Error)
		}
	}
	return err
}

func (c *testCluster) config() Config {
	return Config{Connection: Connection{Servers: []string{c.addr}}, Topic: "places", Group: "demo", Log: quiet}
}

// open starts a server's demo in the cluster.
func (c *testCluster) open() *Room {
	c.t.Helper()
	r, err := Open(c.t.Context(), c.config())
	if err != nil {
		c.t.Fatal(err)
	}
	c.t.Cleanup(r.Stop)
	return r
}

// client returns a client that does not belong to Partita.
func (c *testCluster) client(options ...kgo.Opt) *kgo.Client {
	c.t.Helper()
	client, err := kgo.NewClient(append(options, kgo.SeedBrokers(c.addr), kgo.ClientID("app"))...)
	if err != nil {
		c.t.Fatal(err)
	}
	c.t.Cleanup(client.Close)
	return client
}

// members returns the members of the demo's group as the cluster knows them.
func (c *testCluster) members() (members []frame.Member, isStable bool) {
	c.t.Helper()
	err := c.room.Picture(24, func(f *frame.Frame) {
		for _, g := range f.Groups {
			if g.Name == "demo" {
				members = slices.DeleteFunc(slices.Clone(g.Members), func(m frame.Member) bool { return m.State == frame.MemberGone })
				isStable = g.State == "Stable"
			}
		}
		for i := range members {
			members[i].Chips = slices.Clone(members[i].Chips)
		}
	})
	if err != nil {
		c.t.Fatal(err)
	}
	return members, isStable
}

// waitForShares waits until the demo's group is stable with the given members and numbers of partitions, such as
// "ann 3, bob 3". Each of the rooms must then show the same.
func (c *testCluster) waitForShares(want string, rooms ...*Room) {
	c.t.Helper()
	testkit.Until(c.t, "the cluster has "+want, func() bool {
		members, isStable := c.members()
		return isStable && shares(members) == want
	})
	for _, r := range rooms {
		testkit.Until(c.t, "the room shows "+want, func() (shows bool) {
			r.Picture(24, func(f *frame.Frame) { shows = shares(f.Groups[0].Members) == want })
			return shows
		})
	}
}

func shares(members []frame.Member) string {
	var list []string
	for _, m := range members {
		name, _, _ := strings.Cut(m.Name, tabSuffix) // The cluster adds a number while the tab's old member exists.
		list = append(list, fmt.Sprint(name, " ", len(m.Chips)))
	}
	slices.Sort(list)
	return strings.Join(list, ", ")
}
