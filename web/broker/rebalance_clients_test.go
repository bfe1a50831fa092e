package broker

import (
	"context"
	"encoding/csv"
	"errors"
	"fmt"
	"net"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/client"
	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/sim"
	"partita/web/live/host"
)

// This file has the three kinds of consumers that play the stories of rebalance_stories_test.go. They all run in the
// virtual time of package synctest, and each keeps its own log of what it processed.

const storyTopic = "rides"

// storyRoom is the room in which a story is played.
type storyRoom struct {
	*testing.T
	server   *Server
	host     *host.Host
	protocol string // eager, cooperative or consumer
	static   bool
	pass     func(time.Duration) // lets virtual time pass

	mu        sync.Mutex
	processed []processedRecord // by the clients' own account
}

type processedRecord struct {
	by        string
	at        protocol.Time
	partition protocol.Partition
	offset    protocol.Offset
}

// storyMember is one process of a consumer.
type storyMember struct{ close, crash func() }

// storyClients has the function that starts a consumer, for each kind of client.
var storyClients = map[string]func(r *storyRoom, name string) storyMember{
	"simulated": (*storyRoom).startSimulated, "tab": (*storyRoom).startTab, "franz-go": (*storyRoom).startFranz,
}

func wallTime() protocol.Time { return protocol.Time(time.Now().UnixMilli()) }

func (r *storyRoom) note(p processedRecord) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.processed = append(r.processed, p)
}

func (r *storyRoom) must(err error) {
	r.Helper()
	if err != nil {
		r.Fatal(err)
	}
}

func (r *storyRoom) script(line string) {
	r.Helper()
	results, err := r.host.Script(line)
	if r.must(err); results[0].Error != "" {
		r.Fatalf("%s: %s", line, results[0].Error)
	}
}

// settings returns the settings of a simulated consumer or a tab.
func (r *storyRoom) settings(name string) []string {
	list := []string{"topics=" + storyTopic, "auto.offset.reset=earliest", "group.protocol=consumer"}
	if assignor := map[string]string{"eager": "range", "cooperative": "cooperative-sticky"}[r.protocol]; assignor != "" {
		list = append(list[:2], "group.protocol=classic", "partition.assignment.strategy="+assignor, "session.timeout.ms=10000", "heartbeat.interval.ms=500")
	}
	if r.static {
		list = append(list, "group.instance.id="+name)
	}
	return list
}

// logSimulated makes the simulated consumers report what they process.
func (r *storyRoom) logSimulated(w *sim.World) {
	w.OnFact = func(c *sim.Consumer, f *client.Fact) {
		for o := f.Offset; f.Kind == client.FactProcessed && o < f.End; o++ {
			r.note(processedRecord{c.Name, f.At, f.Partition, o})
		}
	}
}

func (r *storyRoom) startSimulated(name string) storyMember {
	if results, _ := r.host.Script("consumer restart " + name); results[0].Error != "" {
		r.script("consumer add " + name + " group=" + host.TabsGroup + " " + strings.Join(r.settings(name), " "))
	}
	return storyMember{close: func() { r.script("consumer leave " + name) }, crash: func() { r.script("consumer crash " + name) }}
}

// tabPeer passes the room's packets to the goroutine of a tab.
type tabPeer chan []byte

func (p tabPeer) Send(packet []byte) { p <- slices.Clone(packet) }
func (tabPeer) Show([]byte)          {}
func (tabPeer) End(error)            {}

func (r *storyRoom) startTab(name string) storyMember {
	seat, err := room.NewSeat(strings.Join(append(r.settings(name), "name="+name, "key=the-key-of-the-tab-"+name, "group.id="+host.TabsGroup), "\n"))
	r.must(err)
	inbox, orders, done := make(tabPeer, 1000), make(chan string), make(chan struct{})
	session, err := r.host.Open(inbox, room.Visitor{Host: "/tab"})
	r.must(err)
	go func() {
		defer close(done)
		for logged := 1; ; { // The first line of the history is its header.
			next := seat.Tick(wallTime())
			for packet := seat.Output(); packet != nil; packet = seat.Output() {
				if packet[0] < room.ToPage {
					r.host.Receive(session, slices.Clone(packet))
				}
			}
			select {
			case packet := <-inbox:
				seat.Receive(wallTime(), packet)
			case <-time.After(time.Duration(next-wallTime()) * time.Millisecond):
			case order := <-orders:
				if order == "" {
					return
				}
				seat.Order(wallTime(), order)
				logged = r.logTab(name, seat, logged)
			}
		}
	}()
	orders <- "online"
	end := func(order string, polite bool) {
		orders <- order
		r.pass(time.Second / 10)
		close(orders)
		<-done
		r.host.Close(session, polite)
	}
	return storyMember{close: func() { end("leave", true) }, crash: func() { end("crash", false) }}
}

// logTab copies a tab's history from the given line on, and returns the number of lines.
func (r *storyRoom) logTab(name string, seat *room.Seat, from int) int {
	rows, _ := csv.NewReader(strings.NewReader(string(seat.AppendHistory(nil)))).ReadAll()
	for _, row := range rows[from:] {
		p := processedRecord{by: name}
		fmt.Sscan(row[0]+" "+row[2]+" "+row[3], &p.at, &p.partition, &p.offset)
		r.note(p)
	}
	return len(rows)
}

// pipeToBroker is the server's end of a pipe. The server advertises the address at which a client has reached it.
type pipeToBroker struct{ net.Conn }

func (pipeToBroker) LocalAddr() net.Addr { return &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: 9092} }

func (r *storyRoom) startFranz(name string) storyMember {
	alive, kill := context.WithCancel(context.Background())
	dial := func(context.Context, string, string) (net.Conn, error) {
		if alive.Err() != nil {
			return nil, errors.New("the process has crashed")
		}
		ours, theirs := net.Pipe()
		context.AfterFunc(alive, func() { ours.Close() })
		go r.server.ServeConn(pipeToBroker{theirs}, protocol.FirstBroker)
		return ours, nil
	}
	options := []kgo.Opt{kgo.Dialer(dial), kgo.ClientID(name), kgo.ConsumerGroup(host.TabsGroup), kgo.ConsumeTopics(storyTopic),
		kgo.SessionTimeout(10 * time.Second), kgo.HeartbeatInterval(time.Second / 2), kgo.FetchMaxWait(time.Second / 2),
		map[string]kgo.Opt{"eager": kgo.Balancers(kgo.RangeBalancer()), "cooperative": kgo.Balancers(kgo.CooperativeStickyBalancer()),
			"consumer": kgo.ServerSideBalancer()}[r.protocol]}
	// An automatic commit during a rebalance waits for a mutex, and virtual time then stands still. With this interval,
	// no commit falls into a rebalance of the stories.
	options = append(options, kgo.AutoCommitInterval(9*time.Second))
	if r.static {
		options = append(options, kgo.InstanceID(name))
	}
	c, err := kgo.NewClient(options...)
	r.must(err)
	go func() {
		for fetches := (kgo.Fetches{}); !fetches.IsClientClosed(); {
			fetches = c.PollFetches(context.Background())
			fetches.EachRecord(func(record *kgo.Record) {
				r.note(processedRecord{name, wallTime(), protocol.Partition(record.Partition), protocol.Offset(record.Offset)})
			})
		}
	}()
	r.Cleanup(func() { kill(); c.Close() })
	return storyMember{crash: kill, close: func() {
		member, _ := c.GroupMetadata()
		if c.Close(); r.static && r.protocol == "consumer" {
			// franz-go 1.22 leaves the instance id out of its last heartbeat, which Kafka refuses as invalid.
			last, _ := pipe(r.T, r.server)
			roundTrip(last, &kmsg.ConsumerGroupHeartbeatRequest{Version: 1, Group: host.TabsGroup, MemberID: member, MemberEpoch: -2,
				InstanceID: &name, RebalanceTimeoutMillis: -1}, kmsg.NewPtrConsumerGroupHeartbeatResponse())
		}
	}}
}
