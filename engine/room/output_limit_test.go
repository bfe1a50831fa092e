package room

import (
	"strings"
	"testing"

	"partita/engine/console"
	"partita/engine/kafka/protocol"
	"partita/engine/room/codec"
)

// TestScriptsSaySoMuch checks that a live room limits the output of a line and of a script, and says that it did
// so. All lines must still run, and errors must still be reported.
func TestScriptsSaySoMuch(t *testing.T) {
	r, err := NewLive(Config{Features: Features{Console: console.New()}, Code: "main", Seed: 1, Start: 10_000})
	if err != nil {
		t.Fatal(err)
	}
	value := strings.Repeat("x", 50_000)
	r.Script(11_000, strings.Repeat("send orders "+value+"\n", 30))
	const read = "kafka-console-consumer --bootstrap-server localhost:9092 --topic orders --from-beginning --max-messages 500\n"
	results := r.Script(12_000, strings.Repeat(read, 100)+"topic create later\nsend nowhere hello")
	size, notes := 0, 0
	for i := range results {
		size += len(results[i].Output) + len(results[i].Error)
		if strings.Contains(results[i].Output, "from line ") {
			notes++
		}
	}
	if first := results[0].Output; len(first) < maxLineOutputBytes/2 || len(first) > maxLineOutputBytes+200 || !strings.HasSuffix(first, "Ask for less.") {
		t.Errorf("the first output has %d bytes and ends with %q, want about maxLineOutputBytes bytes and a truncation notice", len(first), first[max(0, len(first)-80):])
	}
	if size < maxScriptOutputBytes/2 || size > maxScriptOutputBytes+10_000 || notes != 1 {
		t.Errorf("got %d bytes of output and %d truncation notices, want about maxScriptOutputBytes bytes and 1 notice", size, notes)
	}
	if last := results[len(results)-1]; last.Error == "" {
		t.Error("the last line has no error, want errors to be reported beyond the output limit")
	}
	if _, there := r.World().Engine().Topic("later"); !there {
		t.Error("a line beyond the output limit was not run")
	}
	if results := r.Script(13_000, "show topics"); len(results) != 1 || !strings.Contains(results[0].Output, "later") {
		t.Errorf("the next script returned %+v, want the full list of topics", results)
	}
}

// TestLargeReplies checks that a reply that exceeds MaxPacket is replaced with POLICY_VIOLATION.
func TestLargeReplies(t *testing.T) {
	r, err := NewLive(Config{Features: Features{Console: console.New()}, Code: "main", Seed: 1, Start: 10_000})
	if err != nil {
		t.Fatal(err)
	}
	s := r.Open(Visitor{})
	r.Receive(10_000, s, AppendHello(nil, Hello{Role: RoleTab}))
	ask := func(names ...string) (reply protocol.Reply) {
		packet := append([]byte{ToCommand, 7, 0, 0, 0, 0, 0, 0, 0, 0}, codec.AppendCommand(nil, &protocol.DescribeGroups{Groups: names})...)
		if err := r.Receive(10_000, s, packet); err != nil {
			t.Fatal(err)
		}
		r.DrainOutbox(s, func(packet []byte) {
			if packet[0] != FromReply {
				return
			}
			if len(packet) > MaxPacket+1 {
				t.Errorf("a reply has %d bytes, want at most MaxPacket+1", len(packet))
			}
			if reply, err = codec.DecodeReply(packet[1:]); err != nil {
				t.Error(err)
			}
		})
		return reply
	}
	if reply := ask("g", "h", "g"); reply.Code != protocol.None || len(reply.Body.(*protocol.DescribeGroupsReply).Groups) != 2 {
		t.Errorf("got the reply %+v, want descriptions of 2 groups", reply)
	}
	var many []string
	for i := range 120_000 {
		many = append(many, itoa(int32(i)))
	}
	if reply := ask(many...); reply.Code != protocol.PolicyViolation || reply.Token != 7 || reply.Reason == "" {
		t.Errorf("got %v with token %d, want POLICY_VIOLATION with token 7 and a reason", reply.Code, reply.Token)
	}
}
