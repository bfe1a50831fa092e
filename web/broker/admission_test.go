package broker

import (
	"errors"
	"reflect"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
	"partita/engine/sim"
	"partita/web/live/host"
)

// TestClosedDoor checks that a closed door keeps out new Kafka clients. Known clients can still reconnect, and super
// users always pass.
func TestClosedDoor(t *testing.T) {
	p := startWith(t, 1, Config{Users: map[string]string{"main": "m", "main/ann": "a"}, Super: []string{"main"}})
	ctx := within(t)
	send := func(user, clientID string) error {
		return p.clientAs(user, kgo.ClientID(clientID)).ProduceSync(ctx, &kgo.Record{Topic: "orders", Value: []byte("x")}).FirstErr()
	}
	if err := send("main/ann", "known"); err != nil {
		t.Fatal(err)
	}
	p.script("class door close")
	if err := errors.Join(send("main/ann", "known"), send("main", "new")); err != nil {
		t.Errorf("a known client and a super user got %v, want no error", err)
	}
	if err := send("main/ann", "new"); !errors.Is(err, kerr.TopicAuthorizationFailed) {
		t.Errorf("a new client sends: got %v, want TOPIC_AUTHORIZATION_FAILED", err)
	}
	late := p.clientAs("main/ann", kgo.ClientID("new"))
	for _, q := range []kmsg.Request{
		joinOfTabs(), &kmsg.LeaveGroupRequest{Group: host.TabsGroup, Members: []kmsg.LeaveGroupRequestMember{{MemberID: "x"}}},
		&kmsg.ConsumerGroupHeartbeatRequest{Group: "g", MemberID: "x"}, &kmsg.ShareGroupHeartbeatRequest{GroupID: "g", MemberID: "x"},
	} {
		if a, err := late.Request(ctx, q); err != nil || refusals(reflect.ValueOf(a)) == 0 {
			t.Errorf("a new client sends %s: got %+v and error %v, want GROUP_AUTHORIZATION_FAILED", kmsg.NameForKey(q.Key()), a, err)
		}
	}
	p.script("class door open")
	if err := send("main/ann", "new"); err != nil {
		t.Errorf("after the door has opened: %v", err)
	}
}

// joinOfTabs returns the request of a static member that joins the group of the tabs with the longest timeouts.
func joinOfTabs() *kmsg.JoinGroupRequest {
	return &kmsg.JoinGroupRequest{Group: host.TabsGroup, InstanceID: new("stall"), ProtocolType: "consumer", SessionTimeoutMillis: 1_800_000,
		RebalanceTimeoutMillis: 1<<31 - 1, Protocols: []kmsg.JoinGroupRequestProtocol{{Name: "range"}}}
}

// TestRemovalOfAKafkaClient lets a client stall the group of the tabs and send a compressed record. The room must
// bound the client's timeouts. "class remove" must remove the member, mask the record and keep the client out.
func TestRemovalOfAKafkaClient(t *testing.T) {
	p := startWith(t, 1, Config{Users: map[string]string{"main/ann": "a"}})
	ctx, c := within(t), p.clientAs("main/ann", kgo.ProducerBatchCompression(kgo.GzipCompression()), kgo.RecordPartitioner(kgo.ManualPartitioner()))
	send := func() error {
		rude := []byte(strings.Repeat("rude ", 50))
		return c.ProduceSync(ctx, &kgo.Record{Topic: "orders", Key: rude, Value: rude, Headers: []kgo.RecordHeader{{Key: "rude", Value: rude}}}).FirstErr()
	}
	timeouts := func() (list []int32) {
		p.main().Look(func(w *sim.World) {
			g, _ := w.Engine().Group(host.TabsGroup)
			for _, m := range w.Engine().Members(g.ID, nil) {
				list = append(list, max(m.SessionTimeoutMs, m.RebalanceTimeoutMs))
			}
		})
		return list
	}
	if a, err := joinOfTabs().RequestWith(ctx, c); errors.Join(err, send()) != nil || a.ErrorCode != int16(protocol.None) {
		t.Fatalf("joining and sending: got %+v and error %v", a, err)
	}
	if got := timeouts(); len(got) != 1 || got[0] != 60_000 {
		t.Errorf("got members with the timeouts %v, want one member with 60,000 ms", got)
	}
	for range 2 {
		p.script("class remove 1h")
		if err := send(); len(timeouts()) > 0 || !errors.Is(err, kerr.TopicAuthorizationFailed) {
			t.Errorf("after class remove: got %d members and error %v, want no member and TOPIC_AUTHORIZATION_FAILED", len(timeouts()), err)
		}
	}
	results, _ := p.main().Script("show records orders-0\nwhy record orders-0 0\nkafka-console-consumer --topic orders --from-beginning --property print.headers=true")
	for _, r := range results {
		if strings.Contains(r.Output, "rude") || !strings.Contains(r.Output, "****") {
			t.Errorf("%s: got %.300q and error %q, want a masked record", r.Text, r.Output, r.Error)
		}
	}
}
