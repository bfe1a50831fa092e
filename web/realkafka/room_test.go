package realkafka

import (
	"bytes"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/explain/frame"
	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/web/test/testkit"
)

// isLeave reports whether a tab leaves its group with a request.
func isLeave(q request) bool {
	heartbeat, ok := q.Request.(*kmsg.ConsumerGroupHeartbeatRequest)
	return q.isOfTab() && (kmsg.Key(q.Key()) == kmsg.LeaveGroup || ok && heartbeat.MemberEpoch == leaveEpoch)
}

// waitForFrame keeps a viewer in the room until a frame meets a condition.
func waitForFrame(t *testing.T, r *Room, what string, so func(f *frame.Frame) bool) {
	t.Helper()
	viewer := testkit.Enter(t, r, room.RoleViewer, "")
	defer viewer.Leave()
	testkit.Until(t, what, func() (holds bool) {
		r.Picture(24, func(f *frame.Frame) { holds = so(f) })
		return holds
	})
}

// TestDemoStartsAndRestarts checks that the demo creates its topic and fills it, and that it accepts the topic and the
// group at its next start, although somebody else has written to the topic too.
func TestDemoStartsAndRestarts(t *testing.T) {
	t.Parallel()
	c := newCluster(t, "")
	r := c.open()
	testkit.Sit(t, r, "ann", "demo", "places", quick["classic"]+"\nauto.commit.interval.ms=100", nil)
	waitForFrame(t, r, "records flow, and the tab commits", func(f *frame.Frame) bool { return len(f.Logs) == 6 && f.Marks[0].Committed > 0 })
	described, err := kadm.NewClient(c.client()).DescribeTopicConfigs(t.Context(), "places")
	if err != nil {
		t.Fatal(err)
	}
	retention := ""
	for _, setting := range described[0].Configs {
		if setting.Key == "retention.ms" {
			retention = setting.MaybeValue()
		}
	}
	if retention != "600000" {
		t.Errorf("got retention.ms=%s, want ten minutes", retention)
	}
	r.Stop()
	c.run("send places foreign")
	c.open()
}

func TestDemoRefusesWhatOthersUse(t *testing.T) {
	t.Parallel()
	for _, test := range []struct{ name, script, until, want string }{
		{"records", "topic create places\nsend places secret", "expect topic places records=1", "the topic places has records that Partita did not write"},
		{"commits", "topic create bills\ngroup reset demo bills-0 0", "", `the group demo reads the topic "bills"`},
		{"members", "topic create bills\nconsumer add app group=demo topics=bills commit=none", "expect group demo members=1 state=Stable", `the group demo reads the topic "bills"`},
	} {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			c := newCluster(t, test.script)
			testkit.Until(t, test.until, func() bool { return c.try(test.until) == nil })
			_, err := Open(t.Context(), c.config())
			if err == nil || !strings.Contains(err.Error(), test.want) {
				t.Errorf("got the error %v, want: %s", err, test.want)
			}
			if changes := c.sent(kmsg.CreateTopics, kmsg.Produce); len(changes) > 0 {
				t.Errorf("the refused demo has sent a %T", changes[0].Request)
			}
		})
	}
}

// TestDemoTouchesNothingElse checks that no request names another topic or group, or asks for all of them.
func TestDemoTouchesNothingElse(t *testing.T) {
	t.Parallel()
	c := newCluster(t, "topic create secret\nconsumer add app group=billing topics=secret")
	r := c.open()
	ann := testkit.Sit(t, r, "ann", "demo", "places", quick["classic"], nil)
	testkit.Until(t, "the tab reads", func() bool { return len(ann.Records()) > 3 })
	for _, q := range c.sent() {
		metadata, isMetadata := q.Request.(*kmsg.MetadataRequest)
		switch {
		case bytes.Contains(q.bytes, []byte("secret")), bytes.Contains(q.bytes, []byte("billing")):
			t.Errorf("a %T names another topic or group", q.Request)
		case kmsg.Key(q.Key()) == kmsg.ListGroups, isMetadata && (metadata.Topics == nil || metadata.AllowAutoTopicCreation):
			t.Errorf("%+v asks for all topics or groups, or can create a topic", q.Request)
		}
	}
}

// TestUnmarkedRecordsAreHidden writes a marked and an unmarked record into one compressed batch. Neither a tab nor a
// viewer may get any part of the unmarked record.
func TestUnmarkedRecordsAreHidden(t *testing.T) {
	t.Parallel()
	c := newCluster(t, "")
	r := c.open()
	secret := &kgo.Record{Topic: "places", Key: []byte("secret key"), Value: bytes.Repeat([]byte("secret value"), 20),
		Headers: []kgo.RecordHeader{{Key: "secret header", Value: []byte(markHeader)}}}
	public := &kgo.Record{Topic: "places", Key: []byte("public key"), Value: []byte("public value"), Headers: []kgo.RecordHeader{{Key: markHeader}}}
	client := c.client(kgo.RecordPartitioner(kgo.ManualPartitioner()), kgo.ProducerBatchCompression(kgo.GzipCompression()))
	if err := client.ProduceSync(t.Context(), secret, public).FirstErr(); err != nil {
		t.Fatal(err)
	}
	tab := sit(t, r)
	reply := tab.ask(&protocol.Fetch{Parts: []protocol.FetchPart{{Topic: topicNumber, Offset: protocol.Offset(secret.Offset)}}})
	got := string(reply.Body.(*protocol.FetchReply).Parts[0].Records)
	if strings.Contains(got, "secret") || !strings.Contains(got, hidden) || !strings.Contains(got, "public value") {
		t.Errorf("the tab got %q, want only the marked record's contents", got)
	}

	testkit.Until(t, "the picture has the marked record", func() bool { return r.tail.cells(0, public.Offset, public.Offset+1)[0].Kind != frame.CellUnknown })
	if cell := r.tail.cells(0, secret.Offset, secret.Offset+1)[0]; cell != (frame.Cell{}) {
		t.Errorf("the unmarked record has the cell %v, which shows its content", cell)
	}
}

func TestRoomTellsOfTrouble(t *testing.T) {
	t.Parallel()
	c := newCluster(t, "")
	r := c.open()
	for _, step := range []struct{ script, want string }{
		{"broker crash 101", "does not answer"},
		{"broker start 101", ""},
		{"topic delete places", "has been deleted"},
	} {
		c.run(step.script)
		waitForFrame(t, r, "the warning after "+step.script, func(f *frame.Frame) bool {
			return strings.Contains(f.Trouble, step.want) && (f.Trouble == "") == (step.want == "")
		})
	}
}

func TestParticipantsGetNoAddress(t *testing.T) {
	t.Parallel()
	c := newCluster(t, "")
	r := c.open()
	if name := r.ClusterName(room.Presenter); !strings.Contains(name, c.addr) {
		t.Errorf("a presenter gets the name %q, want the address", name)
	}
	if name := r.ClusterName(room.Participant); name == "" || strings.Contains(name, "127.0.0.1") {
		t.Errorf("a participant gets the name %q, want only the cluster's id", name)
	}
}
