//go:build siege

package abuse

import (
	"bytes"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/gorilla/websocket"
	"github.com/twmb/franz-go/pkg/kgo"

	"partita/engine/kafka/protocol"
	"partita/engine/room"
)

// clusterRoom is the room of the demo on a real cluster.
const clusterRoom = "cluster"

// fetchAll is a seat's command that reads the first partition of its first topic.
var fetchAll = command(1, &protocol.Fetch{MinBytes: math.MaxInt32, MaxBytes: math.MaxInt32, MaxWaitMs: math.MaxInt32,
	Parts: []protocol.FetchPart{{Topic: 1, LeaderEpoch: -1, MaxBytes: math.MaxInt32}}})

// clusterFloodKinds lists the raids of TestDoorOfRealCluster.
var clusterFloodKinds = []floodKind{
	{name: "requests for the cluster", room: clusterRoom, floodAttacks: []floodAttack{
		{"metadata that names a topic 150,000 times", 20, sendsFromSeat(command(1, &protocol.Metadata{Names: slices.Repeat([]string{"orders"}, 150_000)}))},
		{"joins with 100 kB of metadata", 5, sendsFromSeat(command(1, &protocol.JoinGroup{Group: "demo", ProtocolType: "consumer", SessionTimeoutMs: 1_800_000,
			RebalanceTimeoutMs: math.MaxInt32, Protocols: []protocol.JoinProtocol{{Name: "range", Metadata: make([]byte, 100_000)}}}))},
		{"fetches that name a partition 2,000 times", 5, sendsFromSeat(command(1, &protocol.Fetch{Parts: slices.Repeat([]protocol.FetchPart{{Topic: 1, MaxBytes: 1 << 20}}, 2000)}))},
	}},
	{name: "unmarked records", room: clusterRoom, check: checkSeesMarkedRecord, floodAttacks: []floodAttack{
		{"a seat's fetches", 5, sendsFromSeat(fetchAll)},
	}},
}

// TestDoorOfRealCluster raids a server that has seats in front of a real cluster. A second server is that cluster.
// The test is part of make test-slow-siege.
func TestDoorOfRealCluster(t *testing.T) {
	cluster := start(t)
	client, err := cluster.person(1).client("main", kgo.RecordPartitioner(kgo.ManualPartitioner()))
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	marked := &kgo.Record{Value: []byte("public"), Headers: []kgo.RecordHeader{{Key: "partita-demo"}}}
	if err := client.ProduceSync(t.Context(), kgo.StringRecord("secret"), marked).FirstErr(); err != nil {
		t.Fatal(err)
	}
	config := filepath.Join(t.TempDir(), "client.properties")
	text := "security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\nsasl.username=main\nsasl.password=" + password + "\n"
	if err := os.WriteFile(config, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	s := start(t, "--max-request-memory", "64", "--bootstrap-server", cluster.kafka, "--command-config", config,
		"--group", "demo", "--topic", "orders")
	for _, kind := range clusterFloodKinds {
		t.Run(kind.name, func(t *testing.T) { s.withstand(t, &kind, length(t)/12, 1) })
	}
	if err := checkAccess(cluster.person(9)); err != nil {
		t.Errorf("a client of the real cluster got an error: %v", err)
	}
}

// sendsFromSeat returns a raid in which a tab waits for its seat, and then repeats a command.
func sendsFromSeat(packet []byte) func(*raider, func()) {
	return func(r *raider, tried func()) {
		r.connect(room.Hello{Role: room.RoleTab}, func(conn *websocket.Conn) {
			if _, err := (&guest{conn: conn}).next(room.FromWelcome); err == nil {
				r.searchReplies(conn, tried, packet, room.FromReply)
			}
		})
	}
}

// searchReplies repeats a packet, and fails the test if a reply has the content of an unmarked record.
func (r *raider) searchReplies(conn *websocket.Conn, tried func(), packet []byte, reply byte) {
	for conn.WriteMessage(websocket.BinaryMessage, packet) == nil {
		got, err := (&guest{conn: conn}).next(reply)
		if err != nil {
			return
		}
		if bytes.Contains(got, []byte("secret")) {
			r.t.Errorf("a guest saw an unmarked record: %.300q", got)
			return
		}
		tried()
	}
}

// checkSeesMarkedRecord checks that an honest seat gets the marked record.
func checkSeesMarkedRecord(p *person, code string) error {
	g, err := p.takeSeat(code, "Ann")
	if err != nil {
		return err
	}
	defer g.conn.Close()
	g.conn.WriteMessage(websocket.BinaryMessage, fetchAll)
	got, err := g.next(room.FromReply)
	if err == nil && !bytes.Contains(got, []byte("public")) {
		err = fmt.Errorf("an honest seat fetched %.300q, want the marked record", got)
	}
	return err
}
