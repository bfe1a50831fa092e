package broker

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"

	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/group"
	"partita/engine/sim"
)

// reader returns a member of group g that polls in the background until the test ends.
func (p *testServer) reader(name, topic string) *kgo.Client {
	p.t.Helper()
	return p.readerWithSession(name, topic, testTimeout/2)
}

// readerWithSession is like reader, but with the given session timeout.
func (p *testServer) readerWithSession(name, topic string, session time.Duration) *kgo.Client {
	p.t.Helper()
	c := p.franz(kgo.ClientID(name), kgo.ConsumeTopics(topic), kgo.ConsumerGroup("g"), kgo.Balancers(kgo.RangeBalancer()),
		kgo.SessionTimeout(session), kgo.HeartbeatInterval(300*time.Millisecond), kgo.DefaultProduceTopic(topic))
	ctx, stop := context.WithCancel(within(p.t))
	done := make(chan struct{})
	p.t.Cleanup(func() { stop(); <-done })
	go func() {
		defer close(done)
		for ctx.Err() == nil && !c.PollFetches(ctx).IsClientClosed() {
		}
	}()
	return c
}

// membersShown returns the name, state and status text of each member of group g, as the stage shows them.
func (p *testServer) membersShown() (list []string) {
	p.main().Picture(20, func(f *frame.Frame) {
		for _, g := range f.Groups {
			for i := range g.Members {
				if m := &g.Members[i]; g.Name == "g" {
					list = append(list, fmt.Sprint(m.Name, " ", m.State, " ", texts.Plain(m.Status)))
				}
			}
		}
	})
	slices.Sort(list)
	return list
}

// TestFreeze checks that a presenter can freeze a real Kafka client. Its session times out, other members take its
// partitions, and it rejoins after it is unfrozen. Another client with the same client id is not affected.
func TestFreeze(t *testing.T) {
	p := start(t)
	p.topic("cold partitions=4")
	for _, name := range []string{"kgo", "kgo", "alone"} { // two clients have the same client id and address
		p.readerWithSession(name, "cold", 3*time.Second)
	}
	p.waitForOwners("cold", 4, 3)
	var twin group.MemberView
	p.main().Look(func(w *sim.World) {
		g, _ := w.Engine().Group("g")
		for _, m := range w.Engine().Members(g.ID, nil) {
			if w.Ledger.MemberName(m.ID) == "kgo 2" {
				twin = m
			}
		}
	})
	if got := p.refusal("consumer freeze alone"); got != "alone is run from elsewhere: what works on it is member freeze g alone, and member thaw" {
		t.Errorf("consumer freeze on a real client: got %q, want a hint to use member freeze", got)
	}
	p.script("member freeze g " + twin.Name)
	p.script("member freeze g alone")
	for _, name := range []string{"alone", "kgo 2"} {
		want := fmt.Sprint(name, " ", frame.MemberFrozen, " frozen: no heartbeat leaves it")
		if shown := p.membersShown(); !slices.Contains(shown, want) {
			t.Errorf("the stage shows %q, want it to include %q", shown, want)
		}
	}
	if got := p.refusal("member freeze g alone"); got != "alone is already frozen." {
		t.Errorf("freezing a frozen member: got %q, want an error that it is already frozen", got)
	}
	if got := p.waitForOwners("cold", 4, 1); got[0] != "kgo" {
		t.Errorf("the remaining member is %v, want kgo", got)
	}
	if shown := p.membersShown(); !slices.Contains(shown, fmt.Sprint("alone ", frame.MemberGone, " frozen, then its session timed out")) || len(shown) != 3 {
		t.Errorf("the stage shows %q, want 3 members, with the member alone shown as timed out", shown)
	}
	p.script("member thaw g alone")
	p.script(`member thaw g "kgo 2"`)
	p.waitForOwners("cold", 4, 3)
	if got := p.refusal("member thaw g alone"); got != "No frozen member is called alone. None exists yet." {
		t.Errorf("thawing a member twice: got %q, want an error that no such member is frozen", got)
	}
}

// refusal runs a script line that must fail, and returns its error message.
func (p *testServer) refusal(line string) string {
	p.t.Helper()
	results, err := p.main().Script(line)
	if err != nil || results[0].Error == "" {
		p.t.Errorf("%s: got %v, %v, want the line to fail", line, err, results)
		return ""
	}
	return results[0].Error
}

// TestFreezeEverything freezes a member that has a unique client id. It checks that all requests of that client,
// including Produce, are blocked until it is unfrozen. Other clients can still connect and produce.
func TestFreezeEverything(t *testing.T) {
	p := start(t)
	p.topic("cold partitions=1")
	r := p.reader("both", "cold")
	p.waitForOwners("cold", 1, 1)
	if err := r.ProduceSync(within(t), kgo.StringRecord("early")).FirstErr(); err != nil {
		t.Fatal(err)
	}
	p.script("member freeze g both")
	sent := make(chan error, 1)
	go func() { sent <- r.ProduceSync(within(t), kgo.StringRecord("late")).FirstErr() }()
	if n := p.records("cold"); n != 1 {
		t.Errorf("got %d records, want only the 1 from before the freeze", n)
	}
	if err := p.franz(kgo.ClientID("another"), kgo.DefaultProduceTopic("cold")).ProduceSync(within(t), kgo.StringRecord("from another")).FirstErr(); err != nil {
		t.Error(err)
	}
	if n := p.records("cold"); n != 2 {
		t.Errorf("got %d records, want 2, including the other client's record", n)
	}
	select {
	case err := <-sent:
		t.Errorf("a frozen client's record was acknowledged: %v", err)
	default:
	}
	p.script("member thaw g both")
	if err := <-sent; err != nil {
		t.Error(err)
	}
	if n := p.records("cold"); n != 3 {
		t.Errorf("got %d records, want 3, including the thawed client's record", n)
	}
}
