package room_test

import (
	"strings"
	"testing"

	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
	"partita/engine/room"
)

// TestClippedNamesAreOfUse checks that users can refer to a group with a very long name by the shortened name.
// This must work in questions, script lines and Kafka's tools. A shortened name that matches no group must be
// rejected.
func TestClippedNamesAreOfUse(t *testing.T) {
	h := newHall(t)
	guest := h.rawTab(room.Owner, "eve", "")
	long := func(end string) string { return strings.Repeat(`a "b" \c `, 3000) + end }
	for _, group := range []string{long("1"), long("2"), "odd\u202ename"} {
		guest.request(&protocol.JoinGroup{Group: group, ProtocolType: "consumer", SessionTimeoutMs: 6_000, RebalanceTimeoutMs: 6_000, Protocols: []protocol.JoinProtocol{{Name: "range"}}})
	}
	h.run(10_000) // the pending members expire, because they never rejoin with their ids
	f := h.r.Picture(24, "")
	if len(f.Groups) != 3 {
		t.Fatalf("got %d groups, want 3", len(f.Groups))
	}
	var shown []string
	for i := range f.Groups {
		shown = append(shown, f.Groups[i].Name)
	}
	for _, name := range shown {
		if text, err := h.r.Ask("why group " + texts.DoubleQuote(name)); err != nil || text == "" {
			t.Errorf("\"why group\" with a shortened name: got error %v or an empty answer, want an explanation", err)
		}
	}
	for i, line := range []string{"group delete " + texts.DoubleQuote(shown[0]), "kafka-consumer-groups --delete --group " + texts.DoubleQuote(shown[1]), "group delete " + texts.DoubleQuote(shown[2])} {
		h.script(line)
		if left := len(h.r.Picture(24, "").Groups); left != 2-i {
			t.Errorf("%d groups are left after delete command %d, want each command to delete one of 3 groups", left, i+1)
		}
	}
	if r := h.r.Script(h.now, "group delete "+texts.DoubleQuote(shown[0])); r[0].Error == "" || len(r[0].Error) > 2*texts.MaxNameBytes+200 {
		t.Errorf("deleting a group that no longer exists: want a short error, got %d bytes: %.300s", len(r[0].Error), r[0].Error)
	}
}
