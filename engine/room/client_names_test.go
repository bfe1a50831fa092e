package room_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/kafka/protocol"
	"partita/engine/room"
)

// joinClient lets a real client join a KIP-848 group. All other texts of the client are the same as its id.
func (h *hall) joinClient(group, clientID string) {
	wire := h.r.OpenWire()
	h.r.Submit(h.now, 0, wire, 1, &protocol.Authenticate{Principal: "User:ANONYMOUS", ClientID: clientID})
	h.r.Submit(h.now, 0, wire, 2, &protocol.ConsumerGroupHeartbeat{Group: group, Member: fmt.Sprint("m", wire), ClientID: clientID, Rack: clientID, Instance: fmt.Sprint(clientID, wire),
		RebalanceTimeoutMs: 60_000, Subscribed: true, Topics: []string{"orders"}, Owns: true})
	h.run(1000)
}

// TestClientsTextsAreCleaned looks for a real client's text in all that a page gets.
func TestClientsTextsAreCleaned(t *testing.T) {
	for _, name := range []string{"evil\u202eevil", "\x01" + strings.Repeat("evil", 500)} {
		for _, group := range []string{"billing", "g" + name} {
			h := newHall(t)
			h.joinClient("\x01evil", name) // refused
			h.r.Submit(h.now, 0, h.r.OpenWire(), 1, &protocol.OffsetCommit{Group: "\x01evil", Generation: -1, Offsets: []protocol.CommitOffset{{Topic: "orders"}}})
			h.joinClient(group, name)
			h.r.Submit(h.now, 0, h.r.OpenWire(), 1, &protocol.InitProducerID{TransactionalID: name, TimeoutMs: 1000, ProducerID: -1, Epoch: -1})
			h.script("producer add p1 topic=orders rate=5/s")
			for _, ms := range []int64{1000, 12_000} { // while the client is a member, and after its session timeout
				h.run(ms)
				for _, scene := range []string{"topic", "brokers", "replay:1:1"} {
					f := h.r.Picture(24, "\n1200 480 "+scene+" ")
					packet := string(frame.AppendFrame(nil, f))
					for _, question := range []string{"why group " + texts.DoubleQuote(f.Groups[0].Name), "why topic orders", "why record orders-0 0", "why rebalance " + texts.DoubleQuote(f.Groups[0].Name) + " 1"} {
						answer, err := h.r.Ask(question)
						packet += fmt.Sprint(answer, err)
					}
					if !strings.Contains(packet, "evil") {
						t.Fatalf("the view %s does not name the client", scene)
					}
					for _, harm := range []string{"\u202e", "\x01evil", strings.Repeat("evil", 70)} {
						if at := strings.Index(packet, harm); at >= 0 {
							t.Errorf("group %.10q, view %s: the frame has %.90q", group, scene, packet[max(0, at-40):])
						}
					}
				}
			}
		}
	}
}

// TestNamesAreUnique checks that the frame and the group's history give each member the same name, and no name twice.
func TestNamesAreUnique(t *testing.T) {
	const modern = "\ngroup.protocol=consumer"
	h := newHall(t)
	early := h.rawTab(room.Participant, "kcat", "")
	h.takeSeat("name=Anna" + modern)
	h.run(1000)
	for _, name := range []string{"rdkafka", "rdkafka", "Anna", "kcat"} {
		h.joinClient("billing", name)
	}
	h.takeSeat("name=rdkafka" + modern)
	early.request(&protocol.ConsumerGroupHeartbeat{Group: "billing", Member: "early", RebalanceTimeoutMs: 1000, Subscribed: true, Owns: true})
	h.run(500)
	var inFrame, inHistory []string
	for _, m := range h.r.Picture(24, "").Groups[0].Members {
		inFrame = append(inFrame, m.Name)
	}
	for _, c := range h.r.World().Ledger.GroupHistory("billing").Consumers {
		inHistory = append(inHistory, c.Name)
	}
	slices.Sort(inFrame)
	slices.Sort(inHistory)
	if want := []string{"Anna", "Anna 2", "kcat", "kcat 2", "rdkafka", "rdkafka 2", "rdkafka 3"}; !slices.Equal(inFrame, want) || !slices.Equal(inHistory, want) {
		t.Errorf("got %q in the frame and %q in the history, want %q", inFrame, inHistory, want)
	}
	if r := h.r.Script(h.now, "member freeze billing \"rdkafka 2\"\nconsumer add kcat group=billing topics=orders"); r[0].Error != "" || r[1].Error == "" {
		t.Errorf("got %+v, want a line to find a client by its name, and to refuse that name for a new consumer", r)
	}
}
