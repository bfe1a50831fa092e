package socket

import (
	"bytes"
	"encoding/binary"
	"testing"
	"testing/synctest"

	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/room/codec"
	"partita/engine/sim"
	"partita/web/live/host"
)

// command sends one command and returns its reply.
func (c *socketClient) command(token protocol.Token, cmd protocol.Command) protocol.Reply {
	c.t.Helper()
	packet := binary.LittleEndian.AppendUint64([]byte{room.ToCommand}, uint64(token))
	c.send(codec.AppendCommand(append(packet, 0), cmd)...)
	reply, err := codec.DecodeReply(c.read(room.FromReply)[1:])
	if err != nil {
		c.t.Fatal(err)
	}
	if reply.Token != token {
		c.t.Fatalf("got a reply with token %d, want %d", reply.Token, token)
	}
	return reply
}

// TestLargeRecords checks that a value of almost 1 MiB can be produced and fetched. A fetch returns only one such
// record, even if the tab asks for more. A larger value is rejected with an error code, and the socket stays open.
func TestLargeRecords(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := start(t)
		c := s.dial("main")
		defer c.conn.Close()
		c.hello(room.RoleTab, "large")
		var topic protocol.TopicID
		main, _ := s.rooms.Find(host.MainCode)
		main.Look(func(w *sim.World) {
			v, _ := w.Engine().Topic(host.TabsTopic)
			topic = v.ID
		})
		value := bytes.Repeat([]byte("v"), 1<<20-200)
		produce := func(token protocol.Token, value []byte) protocol.Reply {
			var b batch.Builder
			b.Reset(nil)
			b.Add(1, nil, value, nil)
			return c.command(token, &protocol.Produce{Topic: topic, Acks: -1, Batch: b.Finish()})
		}
		for token := range protocol.Token(3) {
			if r := produce(token+1, value); r.Code != protocol.None || r.Offset != protocol.Offset(token) {
				t.Fatalf("producing record %d: got %v at offset %d, want no error and the next offset", token, r.Code, r.Offset)
			}
		}
		if r := produce(9, bytes.Repeat(value, 2)[:1<<20+30<<10]); r.Code != protocol.MessageTooLarge {
			t.Errorf("producing a value larger than max.message.bytes: got %v, want MESSAGE_TOO_LARGE", r.Code)
		}
		r := c.command(10, &protocol.Fetch{MaxBytes: 1 << 30, MinBytes: 1, Parts: []protocol.FetchPart{{Topic: topic, MaxBytes: 1 << 30}}})
		part := r.Body.(*protocol.FetchReply).Parts[0]
		if part.Code != protocol.None || !bytes.Contains(part.Records, value) || len(part.Records) > 3<<19 {
			t.Errorf("the fetch returned %v and %d bytes, want exactly one record", part.Code, len(part.Records))
		}
	})
}
