package host

import (
	"runtime"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"partita/engine/console"
	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/room/codec"
	"partita/engine/room/full"
)

// TestOneNameForAll checks that choosing a name for a new tab takes linear time in the number of tabs, even if all
// tabs ask for the same name.
func TestOneNameForAll(t *testing.T) {
	const tabs = 300
	keys := 0
	r, err := room.NewLive(room.Config{Features: full.Features(), Start: 1e6, NameKey: func(name string) string { keys++; return NameKey(name) }})
	if err != nil {
		t.Fatal(err)
	}
	var last room.Session
	for range tabs {
		keys, last = 0, r.Open(room.Visitor{})
		if err := r.Receive(1e6, last, room.AppendHello(nil, room.Hello{Role: room.RoleTab, Name: "Kim"})); err != nil {
			t.Fatal(err)
		}
	}
	if name, _ := r.Tab(last); name != "Kim 300" || keys > 3*tabs {
		t.Errorf("the last tab got the name %q after %d comparisons, want Kim 300 after at most %d", name, keys, 3*tabs)
	}
}

// TestNotesOfACrowd lets the sessions of 300 members expire at once. Each expiry has an event sentence, and a tab
// must get none of them.
func TestNotesOfACrowd(t *testing.T) {
	const tabs = 300
	r, err := room.NewLive(room.Config{Features: full.Features(), Start: 1e6})
	if err != nil {
		t.Fatal(err)
	}
	var last room.Session
	for i := range tabs {
		last = r.Open(room.Visitor{})
		join := &protocol.ConsumerGroupHeartbeat{Group: TabsGroup, Member: strconv.Itoa(i), RebalanceTimeoutMs: 60_000, Subscribed: true, Topics: []string{TabsTopic}, Owns: true}
		r.Receive(1e6, last, room.AppendHello(nil, room.Hello{Role: room.RoleTab}))
		r.Receive(1e6, last, codec.AppendCommand([]byte{room.ToCommand, 1, 0, 0, 0, 0, 0, 0, 0, 0}, join))
	}
	r.DrainOutbox(last, func([]byte) {})
	r.Advance(1e6+60_000, 0)
	r.DrainOutbox(last, func(packet []byte) {
		t.Errorf("a tab got the packet %q, want nothing about other members", packet)
	})
}

// TestOddViewports connects viewers with unusual window sizes and nonexistent topics. They must share a few
// rendered frames. A viewer of the whole room must get every frame, and no viewer of a single topic may starve.
func TestOddViewports(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const topics, viewers, rounds = 20, 300, 12
		rooms, _ := open(t)
		h := visit(t, rooms, "main")
		for i := range topics {
			h.Script("topic create t" + strconv.Itoa(i) + " partitions=1")
		}
		h.Script("producer add p1 topic=orders rate=100/s")
		peers := make([]*guestPeer, viewers)
		for i := range peers {
			peers[i] = enter(t, h, room.RoleViewer)
		}
		for range rounds {
			for i, p := range peers {
				topic := []string{"", "t" + strconv.Itoa(i%topics), "invented-" + strconv.Itoa(i)}[i%3]
				p.sendPacket(t, append([]byte{room.ToPull, byte(24 + i%17), 0}, topic...)...)
			}
			time.Sleep(frameInterval + time.Millisecond)
			synctest.Wait()
		}
		distinct := map[*byte]bool{}
		for i, p := range peers {
			if len(p.received().frames) == 0 || i%3 == 0 && len(p.received().frames) < rounds-1 {
				t.Errorf("viewer %d got %d frames in %d rounds", i, len(p.received().frames), rounds)
			}
			for _, frame := range p.received().frames {
				distinct[&frame[0]] = true
			}
		}
		if maximum := (rounds + 2) * (maxTopicViewports + 3); len(distinct) > maximum {
			t.Errorf("the room built %d frames, want at most %d", len(distinct), maximum)
		}
	})
}

// TestLinesOverManyPartitions checks that participants' script lines do no quadratic work in a room with 6,000
// partitions. It measures allocated bytes, because quadratic string building shows up there.
func TestLinesOverManyPartitions(t *testing.T) {
	const maxAllocated = 24 << 20
	r, err := room.NewLive(room.Config{Features: full.Features(), Start: 1e6, Script: "topic create wide partitions=6000\nconsumer add c1 group=g topics=wide\n"})
	if err != nil {
		t.Fatal(err)
	}
	r.Advance(1e6+6000, 0)
	for line := range strings.Lines(wideLines) {
		var before, after runtime.MemStats
		s := room.NewScript(line, console.New())
		runtime.ReadMemStats(&before)
		r.Run(1e6+6000, &room.Visitor{Standing: room.Participant}, s, nil)
		runtime.ReadMemStats(&after)
		if bytes := after.TotalAlloc - before.TotalAlloc; bytes > maxAllocated || s.Results[0].Error != "" {
			t.Errorf("%s allocated %d MB and reported %.100q, want success within %d MB. Do not build a text with += in a loop", strings.TrimSpace(line), bytes>>20, s.Results[0].Error, maxAllocated>>20)
		}
	}
}

const wideLines = `kafka-log-dirs --describe
kafka-log-dirs --describe --topic-list wide
kafka-topics --describe
kafka-get-offsets --topic wide
kafka-consumer-groups --describe --all-groups
kafka-consumer-groups --describe --group g --members --verbose
kafka-consumer-groups --reset-offsets --group other --topic wide --to-earliest --dry-run --export
kcat -L
show topics
show topic wide
show groups
show group g
show consumer c1
show brokers
show ledger
show replicas wide
show broker 101
kafka-console-consumer --topic wide --from-beginning
kcat -C -t wide -e
kafka-reassign-partitions --list
kafka-transactions find-hanging --broker-id 101
digest
why group g
why member c1
why topic wide
`
