//go:build siege

package abuse

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/gorilla/websocket"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/room/codec"
)

// This file has attacks that send small requests to provoke large responses.
var smallQuestions = []*attack{
	{name: "patterns that grow when they are compiled", does: patterns, sees: checkAccess},
	{name: "questions that name one thing again and again", does: doubles, sees: checkAccess},
	{name: "questions about more than there could ever be", does: crowds, sees: checkAccess},
	{name: "scripts that say all that there is", does: talkative, sees: checkPages("/api/rooms/answers", "/room/answers", "/room/main")},
	{name: "large answers that nobody reads", does: unread, sees: checkAccess},
}

func init() { attacks = append(attacks, smallQuestions...) }

// TestSmallQuestions runs these attacks one at a time, so that high memory use can be attributed to one attack.
func TestSmallQuestions(t *testing.T) {
	s := start(t, "--max-room-memory", "64", "--max-memory", "256", "--max-request-memory", "64", "--max-answer-memory", "32")
	for i, a := range smallQuestions {
		e := &enemy{person: s.person(byte(2 + i)), ctx: t.Context()}
		for n := range 12 {
			if err := a.does(e, n); err != nil {
				t.Errorf("the server mishandled attack '%s': %v", a.name, err)
			}
		}
		if err := a.sees(s.person(1)); err != nil {
			t.Errorf("after attack '%s', an honest visitor got an error: %v", a.name, err)
		}
		now := s.metrics()["process_resident_memory_bytes"]
		if t.Logf("%4.0f MB after %s", now/1e6, a.name); now > maxMemoryBytes {
			t.Errorf("the server uses %.0f MB of resident memory, more than maxMemoryBytes", now/1e6)
		}
		for _, c := range e.holding {
			c.Close()
		}
		e.web.CloseIdleConnections()
	}
}

// maxResponseBytes is the largest acceptable response to these requests, in bytes.
const maxResponseBytes = 4 << 20

// roundTrip sends q and decodes the response into a. If no response arrives, it leaves a unchanged and returns
// nil.
func (e *enemy) roundTrip(q kmsg.Request, a kmsg.Response) error {
	w, err := e.login(e.ctx, "answers", password)
	if err != nil {
		return nil // the server may refuse connections under load
	}
	defer w.Close()
	if w.send(q) != nil {
		return nil
	}
	body, err := w.answer()
	if err != nil {
		return nil
	}
	if len(body) > maxResponseBytes {
		return fmt.Errorf("%s is answered with %d bytes", kmsg.NameForKey(q.Key()), len(body))
	}
	if a.SetVersion(q.GetVersion()); a.IsFlexible() {
		body = body[1:]
	}
	return a.ReadFrom(body)
}

func patterns(e *enemy, n int) error {
	text := []string{strings.Repeat("x{1000}", 3000), strings.Repeat("(", math.MaxInt16), "(" + strings.Repeat("(a?){30}", 100) + "){30}"}[n%3]
	list := &kmsg.ListTransactionsRequest{Version: 2, TransactionalIDPattern: &text}
	listed := kmsg.NewPtrListTransactionsResponse()
	if err := e.roundTrip(list, listed); err != nil || listed.ErrorCode == 0 && listed.TransactionStates != nil {
		return fmt.Errorf("transactions like %.20s: %+v, %v", text, listed, err)
	}
	beat := kmsg.NewPtrConsumerGroupHeartbeatRequest()
	beat.Version, beat.Group, beat.MemberID, beat.RebalanceTimeoutMillis, beat.SubscribedTopicRegex = 1, "evil", "evil", 1000, &text
	beaten := kmsg.NewPtrConsumerGroupHeartbeatResponse()
	if err := e.roundTrip(beat, beaten); err != nil || beaten.MemberEpoch > 0 {
		return fmt.Errorf("a subscription to %.20s: %+v, %v", text, beaten, err)
	}
	return nil
}

func doubles(e *enemy, n int) error {
	const times = 60_000
	name := "orders"
	switch n % 4 {
	case 0:
		q := &kmsg.DescribeConfigsRequest{Version: 2, IncludeSynonyms: true}
		q.Resources = slices.Repeat([]kmsg.DescribeConfigsRequestResource{{ResourceType: kmsg.ConfigResourceTypeBroker, ResourceName: "101"}}, times)
		return e.roundTrip(q, kmsg.NewPtrDescribeConfigsResponse())
	case 1:
		return e.roundTrip(&kmsg.MetadataRequest{Version: 7, Topics: slices.Repeat([]kmsg.MetadataRequestTopic{{Topic: &name}}, times)}, kmsg.NewPtrMetadataResponse())
	case 2:
		return e.roundTrip(&kmsg.DescribeGroupsRequest{Version: 4, Groups: slices.Repeat([]string{"billing"}, times)}, kmsg.NewPtrDescribeGroupsResponse())
	}
	conn, err := e.seat("answers", "")
	if err != nil {
		return nil
	}
	defer conn.Close()
	conn.WriteMessage(websocket.BinaryMessage, command(1, &protocol.Metadata{Names: slices.Repeat([]string{name}, times)}))
	for {
		_, packet, err := conn.ReadMessage()
		if err != nil {
			return nil
		}
		if packet[0] == room.FromReply {
			if len(packet) > maxResponseBytes {
				return fmt.Errorf("a tab is answered with %d bytes", len(packet))
			}
			return nil
		}
	}
}

// command returns the packet with which a tab sends a command. The reply carries the same token.
func command(token uint64, c protocol.Command) []byte {
	packet := binary.LittleEndian.AppendUint64([]byte{room.ToCommand}, token)
	return append(append(packet, 0), codec.AppendCommand(nil, c)...)
}

// crowds sends requests with huge arrays, whose elements are tiny on the wire but large in memory.
func crowds(e *enemy, n int) error {
	q := []kmsg.Request{
		&kmsg.ProduceRequest{Version: 9, Acks: 1, Topics: make([]kmsg.ProduceRequestTopic, 3_000_000)},
		&kmsg.OffsetFetchRequest{Version: 7, Group: "g", Topics: make([]kmsg.OffsetFetchRequestTopic, 600_000)},
		&kmsg.CreatePartitionsRequest{Version: 2, ValidateOnly: true, Topics: make([]kmsg.CreatePartitionsRequestTopic, 200_000)},
	}[n%3]
	w, err := e.login(e.ctx, "answers", password)
	if err != nil {
		return nil
	}
	defer w.Close()
	w.send(q)
	if body, err := w.answer(); err == nil && len(body) > maxResponseBytes {
		return fmt.Errorf("%s is answered with %d bytes", kmsg.NameForKey(q.Key()), len(body))
	}
	return nil
}

// talkative runs scripts that print large records many times.
func talkative(e *enemy, n int) error {
	if n == 0 {
		if err := e.open("answers"); err != nil {
			return err
		}
		client, err := e.client("answers", kgo.ProducerBatchMaxBytes(1<<20))
		if err != nil {
			return err
		}
		defer client.Close()
		for range 8 {
			client.ProduceSync(e.ctx, &kgo.Record{Value: bytes.Repeat([]byte("large "), 150_000)})
		}
	}
	line := []string{"kafka-console-consumer --bootstrap-server localhost:9092 --topic orders --from-beginning --max-messages 500", "kcat -C -t orders -o beginning", "show topics"}[n%3]
	text, _ := e.script(e.ctx, "answers", slices.Repeat([]string{line}, 60)...)
	if len(text) > maxResponseBytes {
		return fmt.Errorf("a script says %d bytes", len(text))
	}
	return nil
}

// unread creates a topic with 9,000 partitions, requests its metadata many times, and never reads the responses.
func unread(e *enemy, n int) error {
	if n == 0 {
		e.runScript("answers", "topic create wide partitions=9000")
	}
	if w, err := e.login(e.ctx, "answers", password); err == nil {
		w.SetDeadline(time.Now().Add(time.Second))
		for range 20 {
			w.send(&kmsg.MetadataRequest{Version: 7})
		}
		e.keepOpen(w)
	}
	if conn, err := e.seat("answers", ""); err == nil {
		conn.SetWriteDeadline(time.Now().Add(time.Second))
		for range 20 {
			conn.WriteMessage(websocket.BinaryMessage, command(1, &protocol.Metadata{All: true}))
		}
		e.keepOpen(conn.NetConn())
	}
	e.sendRaw(e.addr, bytes.Repeat([]byte("GET /api/rooms/answers HTTP/1.1\r\nHost: localhost\r\n\r\n"), 20))
	return nil
}
