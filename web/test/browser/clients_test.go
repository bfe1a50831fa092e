package browser

import (
	"context"
	"os/exec"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"
)

// kcat starts kcat (librdkafka) as a member of the group "billing", with a short session timeout. The returned
// function kills it.
func (s *server) kcat(name string) (kill func()) {
	s.t.Helper()
	cmd := exec.Command("kcat", "-q", "-b", s.kafka, "-G", "billing", "-X", "client.id="+name, "-X", "session.timeout.ms=10000",
		"-X", "heartbeat.interval.ms=500", "-X", "auto.commit.interval.ms=500", "-X", "topic.metadata.refresh.interval.ms=1000", "orders")
	if err := cmd.Start(); err != nil {
		s.t.Fatal("cannot start kcat (install it with make install-clients): ", err)
	}
	ended := false
	kill = func() {
		if !ended {
			ended = true
			cmd.Process.Kill() // kill -9: kcat sends no LeaveGroup request
			cmd.Wait()
		}
	}
	s.t.Cleanup(kill)
	return kill
}

// franz starts a franz-go consumer in the group "billing". The returned function makes it leave the group.
func (s *server) franz(name string) (leave func()) {
	s.t.Helper()
	c, err := kgo.NewClient(kgo.SeedBrokers(strings.Split(s.kafka, ",")...), kgo.ClientID(name), kgo.ConsumerGroup("billing"), kgo.ConsumeTopics("orders"),
		kgo.Balancers(kgo.RangeBalancer()), kgo.HeartbeatInterval(500*time.Millisecond), kgo.AutoCommitInterval(500*time.Millisecond),
		kgo.MetadataMinAge(100*time.Millisecond))
	if err != nil {
		s.t.Fatal(err)
	}
	ctx, stop := context.WithCancel(context.Background())
	done := make(chan struct{})
	go func() {
		defer close(done)
		for ctx.Err() == nil {
			c.PollFetches(ctx)
		}
	}()
	ended := false
	leave = func() {
		if !ended {
			ended = true
			stop()
			<-done
			c.Close() // commits and leaves the group
		}
	}
	s.t.Cleanup(leave)
	return leave
}

// send uses kcat to produce one record to each partition of orders.
func (s *server) send(t *testing.T, value string) {
	t.Helper()
	for p := range 6 {
		cmd := exec.CommandContext(t.Context(), "kcat", "-q", "-b", s.kafka, "-P", "-t", "orders", "-p", strconv.Itoa(p), "-K:")
		cmd.Stdin = strings.NewReader("kcat-key:" + value + "\n")
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("kcat -P: %v\n%s", err, out)
		}
	}
}

// untilLeads opens the details of a member, and waits until they say that it leads its group.
func (b *tab) untilLeads(name string) {
	b.t.Helper()
	b.click(".member", name)
	b.until(name+" leads the group", `partitaTest.find(".drawer .panel", "group leader")`)
	b.click(".drawer > header button", "Close")
}

// TestTabAndRealClients runs kcat, franz-go and a browser tab in one group. Each partition must have one owner
// before and after a client is killed, with kcat or the tab as group leader. The stage must show all members. The
// group must also recover when the presenter freezes a client or crashes a broker.
func TestTabAndRealClients(t *testing.T) {
	t.Parallel()
	s := serveKafka(t, 3)
	stage := visit(t, s).open("/room/main")

	t.Log("kcat leads the group; a tab and franz-go join it")
	kill := s.kcat("kcat")
	s.untilShares(6)
	seat := visit(t, s).open(longSeat)
	s.untilShares(3, 3)
	leave := s.franz("franz-go")
	s.untilShares(2, 2, 2)
	tab := seat.seatName()
	s.untilMembers("franz-go", "kcat", tab)
	seat.untilText("You own 2 of 6 partitions.")
	stage.untilLeads("kcat")

	t.Log("the stage shows kcat with its client id and address, and what kcat sends")
	stage.until("all three stand at their partitions", shares(2, 2, 2))
	stage.click(".member[data-thing$=kcat]", "")
	stage.untilText("Somebody else's client")
	stage.untilText("/127.0.0.1")
	s.send(t, "first")
	stage.until("each log shows a record", `document.querySelectorAll(".picture .record").length === 6`)
	s.untilCommitted(6)

	t.Log("kcat is killed: the others share what it had")
	kill()
	s.untilShares(3, 3)
	s.untilMembers("franz-go", tab)
	seat.untilText("You own 3 of 6 partitions.")

	t.Log("franz-go leaves, and kcat comes back: now the tab leads")
	leave()
	s.untilShares(6)
	s.kcat("kcat")
	s.untilShares(3, 3)
	stage.untilLeads(tab)

	t.Log("the presenter freezes kcat: its session runs out, and the tab takes over")
	stage.until("both stand at their partitions", shares(3, 3))
	stage.click(".member", "kcat")
	stage.click("button", "Freeze")
	s.untilShares(6)
	stage.untilText("frozen, then its session timed out")
	stage.click("button", "go on")
	s.untilShares(3, 3)
	s.untilMembers("kcat", tab)

	t.Log("the presenter crashes the broker that coordinates the group: everything goes on")
	s.script("main", "broker crash "+s.coordinator())
	s.send(t, "while a broker is down")
	s.untilCommitted(12)
	s.untilShares(3, 3)
}

// coordinator returns the id of the broker that coordinates the group "billing".
func (s *server) coordinator() string {
	s.t.Helper()
	c, err := kgo.NewClient(kgo.SeedBrokers(strings.Split(s.kafka, ",")...))
	if err != nil {
		s.t.Fatal(err)
	}
	defer c.Close()
	found := kadm.NewClient(c).FindGroupCoordinators(context.Background(), "billing")["billing"]
	if found.Err != nil {
		s.t.Fatal(found.Err)
	}
	return strconv.Itoa(int(found.NodeID))
}
