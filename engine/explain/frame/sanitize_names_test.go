package frame_test

import (
	"strings"
	"testing"

	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
	"partita/engine/sim/history"
)

// TestNamesFromOutside checks that control characters in a client id, a group name or a key never reach frames or
// event sentences. Such characters could reverse the text direction or break an SVG.
func TestNamesFromOutside(t *testing.T) {
	const evil = "a\u202eb\x05c\x01d\x03e\nf\u2066"
	w := sim.New(sim.Config{})
	var told []string
	w.History.OnNote = func(_ protocol.Time, _ history.Tone, text string) { told = append(told, text) }
	w.Call(&protocol.CreateTopic{Name: "orders", Partitions: 1, ReplicationFactor: 1}, nil)
	w.Submit(protocol.WireSessions, 1, &protocol.FindCoordinator{Key: evil})
	w.Advance(w.Now()+1000, 0)
	w.Submit(protocol.WireSessions, 2, &protocol.JoinGroup{Group: evil, ClientID: evil, Host: "/x", SessionTimeoutMs: 30_000, RebalanceTimeoutMs: 30_000,
		ProtocolType: "consumer", Protocols: []protocol.JoinProtocol{{Name: evil}}, Version: 3})
	w.Advance(w.Now()+5000, 0)
	var f frame.Frame
	frame.NewBuilder(w).Build(&f, frame.Viewport{Cells: 8})
	if len(f.Groups) == 0 || len(f.Groups[0].Members) == 0 || len(told) == 0 {
		t.Fatalf("got groups %+v and %d notes, want a group with a member and at least one note", f.Groups, len(told))
	}
	told = append(told, f.Groups[0].Name, f.Groups[0].Members[0].Name, f.Groups[0].Members[0].ID)
	for _, text := range told {
		if strings.ContainsAny(text, "\u202e\u2066\x05\n") {
			t.Errorf("%q still contains a control or text direction character", text)
		}
		if !strings.HasPrefix(text, texts.Words) && strings.ContainsAny(text, "\x01\x02\x03") {
			t.Errorf("%q contains the control bytes of a texts.Say phrase, want them removed", text)
		}
	}
	if c := frame.NewCell([]byte("\u202ek"), []byte("\x01v")); c.Key != "\ufffdk" || c.Value != "\ufffdv" {
		t.Errorf("got the cell %q with control characters, want them replaced", c)
	}
}
