//go:build siege

package abuse

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/gorilla/websocket"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
	"github.com/twmb/franz-go/pkg/kversion"

	"partita/engine/cluster"
	"partita/engine/kafka/protocol"
	"partita/engine/room"
)

// This file has attacks that fill the memory of the room named "full". Each function of (n, i) returns the Kafka
// requests for step i of attempt n.

var long = strings.Repeat("x", 30_000)

func members(n, i int) []kmsg.Request {
	return []kmsg.Request{join(fmt.Sprint("members-", n, "-", i), nil, make([]byte, 1<<20))}
}

func join(group string, instance *string, metadata []byte) kmsg.Request {
	return &kmsg.JoinGroupRequest{Version: 5, Group: group, InstanceID: instance, ProtocolType: "consumer", SessionTimeoutMillis: 300_000, RebalanceTimeoutMillis: 300_000,
		Protocols: []kmsg.JoinGroupRequestProtocol{{Name: "range", Metadata: metadata}}}
}

func static(n, i int) []kmsg.Request {
	instance := fmt.Sprint(n, "-", i, long)
	return []kmsg.Request{join("static", &instance, make([]byte, 100_000))}
}

// offsets commits offsets for a new group with a long name. The commit includes the last partition and partitions
// that do not exist.
func offsets(n, i int) []kmsg.Request {
	commit := &kmsg.OffsetCommitRequest{Version: 7, Group: fmt.Sprint("offsets-", n, "-", i, long), Generation: -1}
	metadata := long[:4000]
	topic := kmsg.OffsetCommitRequestTopic{Topic: "orders"}
	for _, p := range []int32{0, 5, 6, math.MaxInt32} {
		topic.Partitions = append(topic.Partitions, kmsg.OffsetCommitRequestTopicPartition{Partition: p, Metadata: &metadata})
	}
	commit.Topics = append(commit.Topics, topic)
	return []kmsg.Request{commit}
}

func passing(n, i int) []kmsg.Request {
	all := offsets(-n, i)
	return append(all, &kmsg.DeleteGroupsRequest{Version: 1, Groups: []string{all[0].(*kmsg.OffsetCommitRequest).Group}})
}

func modern(n, i int) []kmsg.Request {
	member := fmt.Sprint(n, "-", i, long)
	return []kmsg.Request{
		&kmsg.ConsumerGroupHeartbeatRequest{Group: "modern-" + member, MemberID: member, RebalanceTimeoutMillis: 300_000, SubscribedTopicNames: []string{"orders", long}, Topics: []kmsg.ConsumerGroupHeartbeatRequestTopic{}},
		&kmsg.ShareGroupHeartbeatRequest{Version: 1, GroupID: "share-" + member, MemberID: member, SubscribedTopicNames: []string{"orders"}},
	}
}

func transactions(n, i int) []kmsg.Request {
	id := fmt.Sprint(n, "-", i, long)
	return []kmsg.Request{&kmsg.InitProducerIDRequest{Version: 3, TransactionalID: &id, TransactionTimeoutMillis: 60_000, ProducerID: -1, ProducerEpoch: -1}}
}

// fills returns an attack that pipelines requests and never reads the responses. The function `more` supplies the
// requests.
func fills(more func(n, i int) []kmsg.Request) func(*enemy, int) error {
	return func(e *enemy, n int) error {
		w, err := e.login(e.ctx, "full", password)
		if err != nil {
			return nil // the server may refuse connections under load
		}
		e.keepOpen(w)
		w.SetDeadline(time.Now().Add(5 * time.Second))
		for i := range 50 {
			for _, q := range more(n, i) {
				if w.send(q) != nil {
					return nil
				}
			}
		}
		return nil
	}
}

// tab acts as a browser tab that joins many groups and never reads the replies.
func tab(e *enemy, n int) error {
	conn, err := e.seat("full", "")
	if err != nil {
		return nil // the server may refuse connections under load
	}
	e.keepOpen(conn.NetConn())
	conn.SetWriteDeadline(time.Now().Add(5 * time.Second))
	for i := range 50 {
		if conn.WriteMessage(websocket.BinaryMessage, command(uint64(i+1), &protocol.JoinGroup{Group: fmt.Sprint("tab-", n, "-", i), ClientID: "tab", ProtocolType: "consumer", Version: 3,
			SessionTimeoutMs: 300_000, RebalanceTimeoutMs: 300_000, Protocols: []protocol.JoinProtocol{{Name: "range", Metadata: make([]byte, 1_000_000)}}})) != nil {
			break
		}
	}
	return nil
}

// TestFullRoom checks a room at its memory limit. The room must reject new state from Kafka clients, scripts and
// tabs, keep serving existing users, and accept new state again after memory is freed.
func TestFullRoom(t *testing.T) {
	s := start(t, "--max-room-memory", "64", "--max-memory", "128", "--max-request-memory", "64")
	p := s.person(1)
	viewer, err := p.watch("full", "")
	if err != nil {
		t.Fatal(err)
	}
	defer viewer.Close()
	client, err := p.client("full", kgo.MaxVersions(kversion.V3_7_0()))
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	ask := func(q kmsg.Request) kmsg.Response {
		t.Helper()
		a, err := client.Broker(int(protocol.FirstBroker)).Request(t.Context(), q)
		if err != nil {
			t.Fatalf("request %T failed: %v", q, err)
		}
		return a
	}
	commit := func(group string) int16 {
		q := offsets(0, 0)[0].(*kmsg.OffsetCommitRequest)
		q.Group, q.Topics[0].Partitions = group, q.Topics[0].Partitions[:1]
		return ask(q).(*kmsg.OffsetCommitResponse).Topics[0].Partitions[0].ErrorCode
	}
	if code := commit("there"); code != 0 {
		t.Fatalf("OffsetCommit in an empty room: got error code %d, want 0", code)
	}
	var groups []string
	lines := 0
	s.waitUntil("the room is full", func() bool {
		for code := int16(0); code == 0; {
			q := offsets(0, len(groups))[0].(*kmsg.OffsetCommitRequest)
			if code = ask(q).(*kmsg.OffsetCommitResponse).Topics[0].Partitions[0].ErrorCode; code == 0 {
				groups = append(groups, q.Group)
			} else if protocol.Code(code) != protocol.CoordinatorNotAvailable {
				t.Fatalf("OffsetCommit for a new group: got error code %d, want 0 or COORDINATOR_NOT_AVAILABLE", code)
			}
			if len(groups) > 5000 {
				t.Fatal("the room accepted 150 MB of groups, although its limit is 64 MB")
			}
		}
		lines++
		text, _ := p.script(t.Context(), "full", fmt.Sprintf("topic create more-%d partitions=1", lines))
		// Also wait for full=true in the server's log. Between exact memory counts, the room uses an estimate. It
		// stays full only if the next exact count confirms that estimate.
		return strings.Contains(text, cluster.NoMemory) && strings.Contains(s.recentOutput(), "full=true")
	})
	if err := awaitFrame(viewer); err != nil {
		t.Errorf("a viewer of the full room got no frame: %v", err)
	}
	if code := commit("there"); code != 0 {
		t.Errorf("OffsetCommit for an existing group in the full room: got error code %d, want 0", code)
	}
	seat, err := p.seat("full", "", asPresenter...)
	if err != nil {
		t.Fatal(err)
	}
	defer seat.Close()
	seat.WriteMessage(websocket.BinaryMessage, command(1, &protocol.ConsumerGroupHeartbeat{Group: "seats", Member: "me", RebalanceTimeoutMs: 1000, Subscribed: true, Topics: []string{"orders"}}))
	seat.SetReadDeadline(time.Now().Add(patience))
	for {
		_, packet, err := seat.ReadMessage()
		if err != nil {
			t.Fatal(err)
		}
		if packet[0] == room.FromReply {
			if !strings.Contains(string(packet), cluster.NoMemory) {
				t.Errorf("a tab joining a new group in the full room got %.200q, want engine.NoMemory", packet)
			}
			break
		}
	}
	for some := range slices.Chunk(groups, 20) {
		for _, a := range ask(&kmsg.DeleteGroupsRequest{Version: 1, Groups: some}).(*kmsg.DeleteGroupsResponse).Groups {
			if a.ErrorCode != 0 {
				t.Fatalf("DeleteGroups in the full room: got error code %d, want 0", a.ErrorCode)
			}
		}
	}
	s.waitUntil("there is room again", func() bool { return commit("new") == 0 })
	if now := s.metrics()["process_resident_memory_bytes"]; now > maxMemoryBytes {
		t.Errorf("the server uses %.0f MB of resident memory, more than maxMemoryBytes", now/1e6)
	}
}
