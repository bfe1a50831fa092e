package poller

import (
	"errors"
	"math"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/explain/frame"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/room/codec"
	"partita/web/broker"
	"partita/web/live/host"
	"partita/web/monitor/client"
	"partita/web/monitor/poller/pollertest"
)

const (
	quietCluster = "topic delete orders\ntopic create places partitions=2 replication=3\nsend places a partition=0\nsend places b partition=0"
	couldNotRead = "could not read the cluster"
)

// until polls the cluster until the frame meets a condition.
func (f *corruptedRoom) until(t *testing.T, what string, holds func(frame *frame.Frame) bool) {
	t.Helper()
	pollertest.Until(t, what, func() bool { return holds(f.pollOnce(t.Context())) })
}

// untilWhole polls the cluster until the frame is up to date and no longer reports an unreadable response.
func (f *corruptedRoom) untilWhole(t *testing.T) {
	t.Helper()
	f.until(t, "the picture is whole", func(frame *frame.Frame) bool {
		f.poller.unreadAt = f.poller.unreadAt.Add(-unreadFor)
		return frame.Trouble == "" && len(frame.Logs) == 2 && frame.Logs[0].HW == 2
	})
}

// TestNegativePartition checks that a response with a negative partition is reported to viewers, seats and the
// health check, and that the room recovers.
func TestNegativePartition(t *testing.T) {
	t.Parallel()
	f := newCorruptedRoom(t, newPair(t, Config{}, quietCluster), "demo", pollertest.WaitTimeout, broker.Open)
	seat, err := f.scope.Seat(t.Context(), "ann", f.scope.NewMember())
	if err != nil {
		t.Fatal(err)
	}
	defer seat.Close()
	seat.Ask(t.Context(), &protocol.OffsetFetch{Group: "demo", Partitions: []protocol.TopicPartition{{Topic: "places", Partition: -7}}})
	if frame := f.pollOnce(t.Context()); frame.Trouble != "" {
		t.Errorf("after a seat's invalid request, got the cluster problem %s, want none", frame.Trouble)
	}
	f.corrupter.Edit(func(a kmsg.Response) {
		if m, ok := a.(*kmsg.MetadataResponse); ok && len(m.Topics) > 0 {
			m.Topics[0].Partitions[0].Partition = -1
		}
	})
	pollertest.Until(t, "the seat's cached metadata expires, and the seat gets NetworkException", func() bool {
		return seat.Ask(t.Context(), &protocol.Metadata{Names: []string{"places"}}).Code == protocol.NetworkException
	})
	for range 2 {
		if frame := f.pollOnce(t.Context()); !strings.Contains(frame.Trouble, "Metadata: Partition is -1") || !strings.Contains(frame.Headline.Text, couldNotRead) {
			t.Errorf("got the headline %q and the problem %q, want both to report the invalid response", frame.Headline.Text, frame.Trouble)
		}
	}
	if _, err := Health(t.Context(), f.cluster, nil); !errors.Is(err, client.ErrUnreadable) {
		t.Errorf("the health check returned %v, want ErrUnreadable", err)
	}
	if log := f.log.String(); strings.Count(log, "\n") != 1 {
		t.Errorf("want exactly one line in the log, got:\n%s", log)
	}
	f.corrupter.Edit(nil)
	f.untilWhole(t)
}

// TestAnswersThatDisagree checks that the room handles responses that are each valid but contradict each other.
func TestAnswersThatDisagree(t *testing.T) {
	t.Parallel()
	w := newPair(t, Config{}, quietCluster)
	for name, edit := range map[string]func(kmsg.Response){
		"the log start lies above the high watermark": func(a kmsg.Response) {
			if list, ok := a.(*kmsg.ListOffsetsResponse); ok {
				for _, topic := range list.Topics {
					for i, p := range topic.Partitions {
						if p.Partition == 0 && p.Offset == 0 {
							topic.Partitions[i].Offset = 1000
						}
					}
				}
			}
		},
		"a batch lies far behind the high watermark": func(a kmsg.Response) {
			if fetch, ok := a.(*kmsg.FetchResponse); ok && len(fetch.Topics[0].Partitions[0].RecordBatches) > 0 {
				batch.Stamp(fetch.Topics[0].Partitions[0].RecordBatches, math.MaxInt32*1000, 0)
			}
		},
	} {
		f := newCorruptedRoom(t, w, "", pollertest.WaitTimeout, broker.Open)
		f.corrupter.Edit(edit)
		f.untilWhole(t)
		if log := f.log.String(); log != "" {
			t.Errorf("%s: want an empty log, got: %s", name, log)
		}
	}
}

// TestPanicEndsOneRound makes different goroutines of the room panic, twice each. It checks that the page reports
// the panic, that the panic is logged once, and that later polls work.
func TestPanicEndsOneRound(t *testing.T) {
	t.Parallel()
	w := newPair(t, Config{}, quietCluster)
	var broken atomic.Bool
	open := func(b []byte) []byte {
		if broken.Load() {
			panic("on purpose")
		}
		return b
	}
	for name, spoil := range map[string]func(f *corruptedRoom){
		"the poller": func(f *corruptedRoom) { f.poller.last = &snapshot{groups: map[string]*group{"g": nil}} },
		"a goroutine of a job": func(f *corruptedRoom) {
			if underWay := f.poller.whole.answer; underWay != nil {
				// Wait for the running job, because its goroutine still writes to the job's fields.
				<-underWay
			}
			f.poller.whole = job[clusterAnswer]{}
			f.poller.whole.start(func() (a clusterAnswer) {
				var all client.Goroutines
				all.Go(func() { panic("on purpose") })
				all.Wait()
				return a
			})
		},
		"a connection": func(f *corruptedRoom) { broken.Store(true); f.poller.last = nil },
	} {
		f := newCorruptedRoom(t, w, "", pollertest.WaitTimeout, open)
		for range 2 {
			f.untilWhole(t)
			spoil(f)
			f.until(t, name+" is reported", func(frame *frame.Frame) bool { return strings.Contains(frame.Trouble, couldNotRead) })
			broken.Store(false)
		}
		f.untilWhole(t)
		if log := f.log.String(); strings.Count(log, "has panicked") != 1 {
			t.Errorf("%s: want exactly one panic in the log, got\n%s", name, log)
		}
	}
}

// TestPanicUnderTheLock checks that the room recovers from a panic while it holds its lock. The test corrupts the
// snapshot, so that drawing or querying the snapshot causes a panic.
func TestPanicUnderTheLock(t *testing.T) {
	t.Parallel()
	f := newCorruptedRoom(t, newPair(t, Config{}, quietCluster), "", pollertest.WaitTimeout, broker.Open)
	f.mu.Lock()
	spoilt := *f.picture
	spoilt.groups = map[string]*group{"g": nil}
	f.picture = &spoilt
	f.mu.Unlock()
	f.Picture(24, func(frame *frame.Frame) {
		if !strings.Contains(frame.Headline.Text, couldNotRead) {
			t.Errorf("got the headline %q, want it to say that the cluster could not be read", frame.Headline.Text)
		}
	})
	pollertest.Enter(t, f.Room, room.RoleViewer, room.Owner, "").Pull("")
	f.untilWhole(t)
}

// panicsOnce is the client side of a session. It panics when it receives the first packet of a given type.
type panicsOnce struct {
	host.Peer
	kind     byte
	panicked atomic.Bool
	packets  chan []byte
}

func (p *panicsOnce) End(error) { p.packets <- nil }

func (p *panicsOnce) Send(packet []byte) {
	if packet[0] == p.kind && !p.panicked.Swap(true) {
		panic("on purpose")
	}
	p.packets <- packet
}

// TestPanicOfASeat checks two cases. A panic while a tab joins as a consumer ends its session. A panic in a
// request fails only that request.
func TestPanicOfASeat(t *testing.T) {
	t.Parallel()
	f := newCorruptedRoom(t, newPair(t, Config{}, quietCluster), "demo", pollertest.WaitTimeout, broker.Open)
	sit := func(kind byte) (room.Session, *panicsOnce) {
		peer := &panicsOnce{kind: kind, packets: make(chan []byte, 100)}
		id, err := f.Open(peer, room.Visitor{Standing: room.Participant})
		if err = errors.Join(err, f.Receive(id, room.AppendHello(nil, room.Hello{Role: room.RoleTab}))); err != nil {
			t.Fatal(err)
		}
		return id, peer
	}
	if _, peer := sit(room.FromWelcome); <-peer.packets != nil {
		t.Error("the session did not end after a panic while the seat joined")
	}
	id, peer := sit(room.FromReply)
	<-peer.packets // skip the welcome packet
	for _, want := range []protocol.Code{protocol.NetworkException, protocol.None} {
		packet := codec.AppendCommand(append([]byte{room.ToCommand}, make([]byte, 9)...), &protocol.Metadata{Names: []string{"places"}})
		if err := f.Receive(id, packet); err != nil {
			t.Fatal(err)
		}
		for packet = <-peer.packets; packet[0] != room.FromReply; packet = <-peer.packets {
		}
		if reply, err := codec.DecodeReply(packet[1:]); err != nil || reply.Code != want {
			t.Errorf("got the reply %v and the error %v, want the code %v", reply, err, want)
		}
	}
}
